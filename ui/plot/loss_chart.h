// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/workers_chart.h"

namespace gossip::ui {

/// Plots the training loss of each worker, their mean, and the test loss of the averaged model. The test loss has a gap
/// during a network partition, when no worker can have that model.
class LossChart : public WorkersChart {
    Q_OBJECT
public:
    explicit LossChart(TimeAxis* axis, QWidget* parent = nullptr);

protected:
    void configure() override;
    void appendData(const gossip::RunUpdate& update) override;
    [[nodiscard]] QString meanLabel() const override;
    [[nodiscard]] std::optional<double> meanOf(const gossip::MetricsRow& row) const override { return row.trainLoss; }
    [[nodiscard]] std::optional<double> valueOf(const gossip::WorkerRow& row) const override { return row.trainLoss; }
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] bool isMeasured() const override { return scenario().workload == gossip::Workload::training; }
    [[nodiscard]] QString valueText(double value) const override;

private:
    ChartLine& m_test;
};

}  // namespace gossip::ui
