// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/run_status.h>
#include <gossip/spec/scenario.h>

#include <QPointF>

#include <vector>

namespace gossip::ui {

/// Stores each worker's metrics at every record of a run. When there are more than kMaxValues values, every second
/// sample is dropped, and missing values in the remaining samples are filled from their dropped neighbors. The class
/// has no GUI dependencies and is used on the GUI thread.
class WorkerHistories {
public:
    static constexpr std::size_t kMaxValues = 6'000'000;  ///< 24 MB of floats.

    void reset(int workers, gossip::Metric metric);  ///< accuracy() is then in \p metric.
    void apply(const gossip::RunUpdate& update);

    /// Returns (seconds, value) points in time order. NaN means that the worker was down.
    [[nodiscard]] std::vector<QPointF> accuracy(int worker) const { return series(&Sample::accuracy, worker, true); }
    [[nodiscard]] std::vector<QPointF> loss(int worker) const { return series(&Sample::loss, worker, true); }
    [[nodiscard]] std::vector<QPointF> probability(int worker) const
    {
        return series(&Sample::probability, worker, false);
    }
    [[nodiscard]] double newestS() const { return m_samples.empty() ? 0.0 : m_samples.back().timeS; }
    [[nodiscard]] std::size_t sampleCount() const { return m_samples.size(); }

private:
    /// The metrics at one record. Each vector has one entry per worker; NaN means not measured.
    struct Sample {
        double timeS = 0.0;
        std::vector<float> accuracy;
        std::vector<float> loss;
        std::vector<float> probability;
        std::vector<bool> alive;
    };
    [[nodiscard]] std::vector<QPointF> series(std::vector<float> Sample::*quantity, int worker, bool withGaps) const;
    void downsample();

    int m_workers = 0;
    gossip::Metric m_metric = gossip::Metric::accuracy;
    std::vector<Sample> m_samples;
};

}  // namespace gossip::ui
