// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/time_chart.h"

#include <optional>

namespace gossip::ui {

/// The base class of charts that plot one metric for every worker, and its mean. Up to 16 workers are drawn as thin
/// curves; with more, two bands show the range and the quartiles. The selected worker is highlighted in both cases.
class WorkersChart : public TimeChart {
    Q_OBJECT
public:
    static constexpr int kMaxWorkerCurves = 16;

public Q_SLOTS:
    void selectWorker(int worker);  ///< -1 clears the selection.

protected:
    /// \param mean  The CSV and table heading of the mean.
    /// \param single  The suffix of the heading for the selected worker's values.
    WorkersChart(TimeAxis* axis, const QString& mean, const QString& single, QWidget* parent);

    void configure() override;
    void appendMeasurement(const gossip::Record& record, const gossip::RunStatus& status) override;
    void clearData() override;
    [[nodiscard]] virtual QString meanLabel() const = 0;
    [[nodiscard]] virtual std::optional<double> meanOf(const gossip::MetricsRow& row) const = 0;
    [[nodiscard]] virtual std::optional<double> valueOf(const gossip::WorkerRow& row) const = 0;

private:
    void appendBands(double timeS, std::vector<double> values);

    ChartBand& m_range;
    ChartBand& m_quartiles;
    std::vector<ChartLine*> m_workerLines;  // One per worker, used if there are few workers.
    ChartLine& m_mean;
    ChartLine& m_selectedLine;
    std::vector<SeriesBuffer> m_histories;  // One per worker.
    int m_selected = -1;
};

}  // namespace gossip::ui
