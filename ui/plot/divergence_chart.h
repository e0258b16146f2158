// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/time_chart.h"

namespace gossip::ui {

/// Plots the consensus distance between the workers' models on a logarithmic scale. For workloads that only
/// communicate, it also shows the decay predicted by the spectral gap, up to the first fault.
class DivergenceChart : public TimeChart {
    Q_OBJECT
public:
    explicit DivergenceChart(TimeAxis* axis, QWidget* parent = nullptr);

protected:
    void configure() override;
    void appendMeasurement(const gossip::Record& record, const gossip::RunStatus& status) override;
    void clearData() override { m_initialDistance.reset(); }
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString note() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] QString valueText(double value) const override;
    [[nodiscard]] QStringList labelsToReserve() const override;

private:
    void predict(const gossip::MetricsRow& row);

    ChartLine& m_distance;
    ChartLine& m_predicted;
    std::optional<double> m_contractionFactor;  ///< The predicted factor by which the distance shrinks per round.
    std::optional<double> m_initialDistance;
};

}  // namespace gossip::ui
