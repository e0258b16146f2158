// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <QStringList>

#include <cstdint>
#include <vector>

namespace gossip::ui {

/// A bar chart of the number of images per class, with the count after each bar. If there are more than kMaxBars
/// classes, the largest get bars and the rest are summarized in one line.
class ClassBars : public PlotView {
    Q_OBJECT
public:
    static constexpr int kMaxBars = 20;

    explicit ClassBars(QWidget* parent);

    /// Sets the counts per class.
    /// \param fullScale The count that a full bar represents, so that different workers' charts are comparable.
    void setCounts(const std::vector<std::uint32_t>& counts, const QStringList& classes, std::uint32_t fullScale);
};

}  // namespace gossip::ui
