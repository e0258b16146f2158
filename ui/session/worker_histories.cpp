// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/worker_histories.h"

#include <gossip/metrics/primary_metric.h>

#include <cmath>

namespace gossip::ui {

namespace {

constexpr std::size_t kValuesPerWorker = 3;

void fillMissingValues(std::vector<float>& kept, const std::vector<float>& dropped)
{
    for (std::size_t i = 0; i < kept.size(); ++i) {
        if (std::isnan(kept[i])) {
            kept[i] = dropped[i];
        }
    }
}

}  // namespace

void WorkerHistories::reset(int workers, gossip::Metric metric)
{
    m_metric = metric;
    m_workers = workers;
    m_samples.clear();
}

void WorkerHistories::apply(const gossip::RunUpdate& update)
{
    const auto count = std::size_t(m_workers);
    for (const gossip::Record& record : update.delta.records) {
        Sample sample{record.metrics.timeS, std::vector<float>(count, NAN), std::vector<float>(count, NAN),
                      std::vector<float>(count, NAN), std::vector<bool>(count, true)};
        for (const gossip::WorkerRow& row : record.workers) {
            if (row.worker < 0 || row.worker >= m_workers) {
                continue;
            }
            const auto i = std::size_t(row.worker);
            sample.accuracy[i] = float(gossip::scoreOf(row, m_metric).value_or(NAN));
            sample.loss[i] = float(row.trainLoss.value_or(NAN));
            sample.probability[i] = float(row.probability.value_or(NAN));
            sample.alive[i] = row.alive;
        }
        m_samples.push_back(std::move(sample));
        if (m_samples.size() * count * kValuesPerWorker > kMaxValues && m_samples.size() > 2) {
            downsample();
        }
    }
}

void WorkerHistories::downsample()
{
    std::vector<Sample> kept;
    for (std::size_t i = 0; i < m_samples.size(); ++i) {
        if (i % 2 == 0) {
            kept.push_back(std::move(m_samples[i]));
        } else {
            fillMissingValues(kept.back().accuracy, m_samples[i].accuracy);
            fillMissingValues(kept.back().loss, m_samples[i].loss);
        }
    }
    m_samples = std::move(kept);
}

std::vector<QPointF> WorkerHistories::series(std::vector<float> Sample::*quantity, int worker, bool withGaps) const
{
    std::vector<QPointF> points;
    if (worker < 0 || worker >= m_workers) {
        return points;
    }
    for (const Sample& sample : m_samples) {
        const float value = (sample.*quantity)[std::size_t(worker)];
        const bool gap = withGaps && !sample.alive[std::size_t(worker)];
        if (gap || !std::isnan(value)) {
            points.emplace_back(sample.timeS, gap ? NAN : double(value));
        }
    }
    return points;
}

}  // namespace gossip::ui
