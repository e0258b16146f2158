// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/workers_chart.h"

namespace gossip::ui {

/// Plots the training loss of each worker and the mean.
class LossChart : public WorkersChart {
    Q_OBJECT
public:
    explicit LossChart(TimeAxis* axis, QWidget* parent = nullptr);

protected:
    [[nodiscard]] std::optional<double> meanOf(const gossip::MetricsRow& row) const override { return row.trainLoss; }
    [[nodiscard]] std::optional<double> valueOf(const gossip::WorkerRow& row) const override { return row.trainLoss; }
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] bool isMeasured() const override { return scenario().workload == gossip::Workload::training; }
    [[nodiscard]] QString valueText(double value) const override;
};

}  // namespace gossip::ui
