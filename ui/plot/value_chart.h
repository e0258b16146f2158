// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/workers_chart.h"

namespace gossip::ui {

/// Plots the workers' values and their mean, for workloads without data. The mean stays constant as long as the
/// exchanges preserve it; once it drifts, a dashed line marks the true mean.
class ValueChart : public WorkersChart {
    Q_OBJECT
public:
    explicit ValueChart(TimeAxis* axis, QWidget* parent = nullptr);

protected:
    void configure() override;
    void appendData(const gossip::RunUpdate& update) override;
    void clearData() override;
    [[nodiscard]] std::optional<double> meanOf(const gossip::MetricsRow& row) const override { return row.valueMean; }
    [[nodiscard]] std::optional<double> valueOf(const gossip::WorkerRow& row) const override { return row.value; }
    [[nodiscard]] QString meanLabel() const override { return tr("Mean"); }
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] bool isMeasured() const override { return scenario().workload != gossip::Workload::training; }
    [[nodiscard]] QString valueText(double value) const override;

private:
    void updateTrueMean();

    std::optional<double> m_trueMean;
    bool m_hasDrifted = false;
};

}  // namespace gossip::ui
