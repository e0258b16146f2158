// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/time_chart.h"

#include <gossip/data/dataset.h>

#include <array>

namespace gossip::ui {

/// Plots the run's primary metric over time: the mean and the range of the local models and, during a network
/// partition, the mean of each island. The averaged model is a thin line, with a gap while the workers could not form
/// it.
class AccuracyChart : public TimeChart {
    Q_OBJECT
public:
    /// The pen styles of the island curves. Each curve's label shows a sample of its style.
    static constexpr std::array kIslandPens{Qt::DashLine, Qt::DotLine, Qt::DashDotLine, Qt::DashDotDotLine};

    explicit AccuracyChart(TimeAxis* axis, QWidget* parent = nullptr);

    /// Sets the dataset whose test images determine the single-site limit. If it is null, all classes have equal
    /// weight.
    void setDataset(const gossip::DatasetPtr& dataset);
    /// Shows or hides the target and single-site limit lines. They are hidden while a student makes a prediction.
    void setReferencesShown(bool shown);

protected:
    void configure() override;
    void appendData(const gossip::RunUpdate& update) override;
    void clearData() override;
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] bool isMeasured() const override { return scenario().workload == gossip::Workload::training; }
    [[nodiscard]] QString valueText(double value) const override;
    [[nodiscard]] QStringList labelsToReserve() const override;

private:
    void appendAveraged(const gossip::Record& record);
    void appendValidation(const gossip::Record& record);
    void appendWorkers(const gossip::Record& record);
    void appendIslands(const gossip::Record& record);
    void nameColumns();
    void updateReferences();
    [[nodiscard]] gossip::Metric primaryMetric() const { return scenario().evaluation.metric; }
    [[nodiscard]] QString islandLabel(const std::string& name) const;

    gossip::DatasetPtr m_dataset;
    bool m_referencesShown = true;
    ChartBand& m_workerBand;
    ChartLine& m_local;
    ChartLine& m_averaged;
    ChartLine& m_validation;  ///< Used only if a target is judged on the validation set.
    std::vector<ChartLine*> m_islands;
    std::vector<std::string> m_islandNames;  // The island that each curve in m_islands shows.
};

}  // namespace gossip::ui
