// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/run_page.h"

#include <QWidget>

namespace gossip::ui {

/// Shows the result of a run: its headline, warnings, key metrics and small print.
class RunPageView : public QWidget {
    Q_OBJECT
public:
    /// \param headline  Translated.
    RunPageView(const QString& headline, const report::RunPage& page, QWidget* parent = nullptr);
};

}  // namespace gossip::ui
