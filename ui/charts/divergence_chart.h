// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/charts/time_chart.h"

namespace gossip::ui {

/// How far the workers' models are apart (consensus distance), on a logarithmic scale. Where they only exchange, what
/// the spectral gap predicts lies over it, until somebody disturbs them.
class DivergenceChart : public TimeChart {
    Q_OBJECT
public:
    explicit DivergenceChart(TimeAxis* axis, QWidget* parent = nullptr);

protected:
    void configure() override;
    void take(const gossip::RunUpdate& update) override;
    void forget() override { m_first.reset(); }
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] QString valueText(double value) const override;

private:
    void predict(const gossip::MetricsRow& row);

    ChartLine& m_distance;
    ChartLine& m_predicted;
    std::optional<double> m_factor;  ///< on the distance, a round
    std::optional<double> m_first;   ///< distance
};

}  // namespace gossip::ui
