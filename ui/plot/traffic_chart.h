// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/time_chart.h"

#include <gossip/data/dataset.h>

namespace gossip::ui {

/// Plots the total data sent, together with the calculated amount that all-reduce would have sent for the same steps.
class TrafficChart : public TimeChart {
    Q_OBJECT
public:
    explicit TrafficChart(TimeAxis* axis, QWidget* parent = nullptr);

    /// Sets the dataset, which determines the model's size. If it is null, the size is inferred from the messages.
    void setDataset(const gossip::DatasetPtr& dataset) { m_dataset = dataset; }

protected:
    void configure() override;
    void appendData(const gossip::RunUpdate& update) override;
    [[nodiscard]] QString title() const override;
    [[nodiscard]] QString emptyText() const override;
    [[nodiscard]] QString valueText(double value) const override;
    [[nodiscard]] QStringList labelsToReserve() const override;

private:
    gossip::DatasetPtr m_dataset;
    ChartLine& m_allReduce;
    ChartLine& m_sent;
};

}  // namespace gossip::ui
