// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/record_metrics.h"

#include "engine/core/spec/worker_sites.h"
#include "engine/run/clocks/scheduler.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/remote_snapshot.h"

#include <cassert>
#include <cmath>
#include <numeric>
#include <span>
#include <string>

namespace gossip {

namespace {

/// Accumulates MetricsRow::valueMean from the first element of each model and of each message. With sum-weights, it is
/// Σ wᵢxᵢ / Σ wᵢ over both. Without them, it is (Σ models + Σ corrections) / M for M live workers. The mean is updated
/// by shares, because sum-weights can be too small for a double.
class ConservedMean {
public:
    /// \param isWeighted  True if the protocol uses sum-weights.
    explicit ConservedMean(bool isWeighted) : m_isWeighted(isWeighted) {}

    void addModel(const SumWeight& weight, std::span<const float> values)
    {
        m_mean += SumWeight::share(weight, m_totalWeight) * (double(values.front()) - m_mean);
        m_totalWeight += weight;
    }

    /// Adds what a worker or a message holds. With sum-weights, that is a weighted model. Without them, it is a
    /// correction that has yet to be added to a model.
    void addHeld(const SumWeight& weight, std::span<const float> values)
    {
        if (weight.isZero() || values.empty() || !std::isfinite(values.front())) {
            return;
        }
        if (m_isWeighted) {
            addModel(weight, values);
        } else {
            m_corrections += double(values.front());
        }
    }

    [[nodiscard]] double result(std::size_t liveWorkers) const { return m_mean + m_corrections / double(liveWorkers); }

private:
    bool m_isWeighted;
    double m_mean = 0.0;
    SumWeight m_totalWeight;
    double m_corrections = 0.0;
};

/// Returns the messages in flight, ordered by their IDs. Floating-point sums depend on the order, which the calendar of
/// a resumed run does not preserve.
std::vector<const RoutedMessage*> messagesInFlight(Scheduler& scheduler)
{
    std::vector<const RoutedMessage*> messages;
    scheduler.visitMessages([&](const RoutedMessage& message) { messages.push_back(&message); });
    std::sort(messages.begin(), messages.end(), [](const auto* a, const auto* b) { return a->id < b->id; });
    return messages;
}

std::string nameOfIsland(const std::vector<int>& island, const Scenario& scenario)
{
    const auto hasOneSite = [&scenario](int worker) { return sitesOfWorker(scenario.workers, worker).size() == 1; };
    for (const auto& [name, members] : scenario.workers.groups) {
        if (std::ranges::is_permutation(island, members) && std::ranges::all_of(island, hasOneSite)) {
            return name;
        }
    }
    std::string joined;
    for (const int worker : island) {
        if (!joined.empty()) {
            joined += '+';
        }
        joined += scenario.workerName(worker);
    }
    return joined;
}

}  // namespace

void measureConsensus(const std::vector<int>& workers, const std::vector<FlatArray>& models, Record& record)
{
    assert(!models.empty());
    assert(models.size() == workers.size());
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    const FlatArray mean = metrics::averageModels(models, all);
    const metrics::Consensus consensus = metrics::consensus(models, mean);
    record.metrics.consensusDistance = consensus.distance;
    record.metrics.relativeConsensusDistance = consensus.relative;
    for (std::size_t i = 0; i < workers.size(); ++i) {
        record.workers[std::size_t(workers[i])].distanceToMean = consensus.distances[i];
    }
}

void summarizeWorkerScores(Record& record, const WorkerSample& sample)
{
    const auto summarize = [&](const std::vector<int>& workers, Metric metric) {
        MeanAndLowest scores;
        for (const int worker : workers) {
            if (const WorkerRow& row = record.workers[std::size_t(worker)]; row.isScored) {
                scores.add(scoreOf(row, metric), sample.contains(worker) ? sample.at(worker) : 1.0);
            }
        }
        return scores;
    };
    std::vector<int> all(record.workers.size());
    std::iota(all.begin(), all.end(), 0);
    const MeanAndLowest plain = summarize(all, Metric::accuracy);
    const MeanAndLowest balanced = summarize(all, Metric::balancedAccuracy);
    const MeanAndLowest detected = summarize(all, Metric::detectionRate);
    record.metrics.testAccuracy = plain.mean;
    record.metrics.workerAccuracyMin = plain.lowest;
    record.metrics.balancedAccuracy = balanced.mean;
    record.metrics.workerBalancedAccuracyMin = balanced.lowest;
    record.metrics.detectionRate = detected.mean;
    record.metrics.workerDetectionRateMin = detected.lowest;
    for (GroupRow& island : record.groups) {
        island.testAccuracy = summarize(island.workers, Metric::accuracy).mean;
        island.balancedAccuracy = summarize(island.workers, Metric::balancedAccuracy).mean;
        island.detectionRate = summarize(island.workers, Metric::detectionRate).mean;
    }
}

void estimateFromSketches(const RemoteSnapshot& remote, Record& record)
{
    std::vector<int> workers;
    std::vector<FlatArray> sketches;
    for (WorkerRow& row : record.workers) {
        if (!row.alive) {
            continue;
        }
        if (remote.sketches.contains(row.worker)) {
            workers.push_back(row.worker);
            sketches.push_back(remote.sketches.at(row.worker));
        }
        if (remote.accuracies.contains(row.worker)) {
            row.testAccuracy = remote.accuracies.at(row.worker).plain;
            row.balancedAccuracy = remote.accuracies.at(row.worker).balanced;
        }
    }
    if (!workers.empty() && int(workers.size()) == record.metrics.workersAlive) {
        measureConsensus(workers, sketches, record);
    }
    summarizeWorkerScores(record, {});
}

double conservedMean(const GroupSnapshot& taken, Scheduler& scheduler)
{
    const bool isWeighted = taken.rows[std::size_t(taken.living.front())].sumWeight.has_value();
    ConservedMean mean(isWeighted);
    scheduler.group().visitWeights(
        [&](const SumWeight& weight, std::span<const float> values) { mean.addHeld(weight, values); });
    for (const RoutedMessage* message : messagesInFlight(scheduler)) {
        const SumWeight weight = message->mergePolicy == MergePolicy::bySum ? SumWeight(1.0) : message->weight;
        mean.addHeld(weight, message->values());
    }
    if (!isWeighted) {
        for (const FlatArray& model : taken.parameters) {
            mean.addModel(SumWeight(1.0), model);
        }
    }
    return mean.result(taken.living.size());
}

void listIslands(const GroupSnapshot& snapshot, const Scenario& scenario, Record& record)
{
    if (snapshot.islands.size() <= 1) {
        return;
    }
    for (const std::vector<int>& island : snapshot.islands) {
        record.groups.push_back({.timeS = snapshot.timeS, .group = nameOfIsland(island, scenario), .workers = island});
    }
}

}  // namespace gossip
