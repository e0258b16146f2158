// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTabWidget>

namespace gossip::ui {

/// The Compare page (比較), with tabs for a race of protocols and the comparison of finished runs.
class ComparePages : public QTabWidget {
    Q_OBJECT
public:
    ComparePages(QWidget* race, QWidget* finished, QWidget* parent = nullptr);

private:
    void retranslate();
};

}  // namespace gossip::ui
