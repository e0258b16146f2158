// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/run/metrics/records.h"
#include "engine/run/worker_sample.h"

#include <algorithm>
#include <optional>
#include <vector>

/// Computes the parts of a Record that combine several workers. The Recorder decides when a record is taken.
namespace gossip {

class Scheduler;
struct GroupSnapshot;
struct RemoteSnapshot;
struct Scenario;

/// The weighted mean and the minimum of the values that were measured.
class MeanAndLowest {
public:
    void add(std::optional<double> value, double weight)
    {
        if (!value) {
            return;
        }
        m_totalWeight += weight;
        // Unlike a sum divided by the count, the running mean of equal values is exactly that value.
        const double previous = mean.value_or(0.0);
        mean = previous + (*value - previous) * weight / m_totalWeight;
        lowest = std::min(lowest.value_or(*value), *value);
    }
    std::optional<double> mean;
    std::optional<double> lowest;

private:
    double m_totalWeight = 0.0;
};

/// Writes the consensus metrics into \p record.
/// \param models  One per entry of \p workers; must not be empty.
void measureConsensus(const std::vector<int>& workers, const std::vector<FlatArray>& models, Record& record);

/// Computes the scores of the whole run and of each island from those of the workers that were evaluated.
/// \param sample  Their weights. A worker that it does not list has the weight 1.
void summarizeWorkerScores(Record& record, const WorkerSample& sample);

/// Fills in the consensus metrics and the scores of a distributed run from what the other nodes have reported.
void estimateFromSketches(const RemoteSnapshot& remote, Record& record);

/// Returns the conserved mean of the workers' first values; see MetricsRow::valueMean.
/// \param taken  Must have a live worker, and come from the same Scheduler::runQuiesced() as this call.
[[nodiscard]] double conservedMean(const GroupSnapshot& taken, Scheduler& scheduler);

/// Gives \p record one group per island, if there are several.
void listIslands(const GroupSnapshot& snapshot, const Scenario& scenario, Record& record);

}  // namespace gossip
