// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/exchange/interventions/events.h"
#include "ui/common/plot/plot_view.h"

#include <QStringList>

#include <vector>

namespace gossip::ui {

/// A heat map of how many messages each replica has sent to each other replica. With many workers, a row or column
/// sums several consecutive workers.
class ExchangeMatrix : public PlotView {
    Q_OBJECT
public:
    static constexpr int kMaxWorkerRows = 25;

    ExchangeMatrix(const std::vector<ExchangeRow>& exchanges, const Scenario& scenario, QWidget* parent = nullptr);

    [[nodiscard]] const std::vector<double>& counts() const { return m_counts; }  ///< Row by row.

private:
    [[nodiscard]] report::HeatMap heatMap() const;

    QStringList m_rows;
    QStringList m_columns;
    std::vector<double> m_counts;
};

}  // namespace gossip::ui
