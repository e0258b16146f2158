// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/metrics/records.h>
#include <gossip/metrics/run_status.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
#include <optional>
#include <vector>

namespace gossip::ui {

/// The state of a run as shown by the metric cards and the status sentence: the latest value of each metric and the
/// times of key events. Times are seconds on the run's clock; accuracies range from 0 to 1 and are in `metric` unless
/// their name says otherwise.
struct RunOverview {
    gossip::RunState state = gossip::RunState::running;
    double timeS = 0.0;
    int workers = 0;
    std::optional<double> accuracy;          ///< The latest mean over the local models.
    std::optional<double> averagedAccuracy;  ///< That of the output model.
    std::optional<double> balancedAccuracy;  ///< Like `accuracy`.
    std::optional<double> workerAccuracyMin;
    std::optional<double> consensusDistance;
    std::optional<double> relativeDistance;
    std::optional<double> valueMean;  ///< The mean of the workers' values, for workloads without data.
    std::optional<double> samplesPerSecond;
    /// True if the workers could really have formed the model that `averagedAccuracy` refers to.
    bool averagedModelAttainable = true;
    /// Per-island results of the latest evaluation; empty while all workers are connected.
    std::vector<gossip::GroupRow> islands;
    std::vector<std::vector<int>> components;  ///< The current sets of live workers that can reach each other.
    std::vector<int> down;                     ///< Workers that have crashed or diverged.
    std::vector<int> diverged;
    std::vector<int> slow;
    std::uint64_t steps = 0;
    std::uint64_t bytesSent = 0;
    std::uint64_t messagesSent = 0;
    double messageLoss = 0.0;     ///< The network's current message loss probability.
    bool hasLinkFaults = false;   ///< True if individual links are degraded or down.
    bool exchanges = true;        ///< True if the protocol communicates and its current probability is not zero.
    int testImages = 0;           ///< The number behind the accuracies during the run; 0 if unknown.
    double targetAccuracy = 0.0;  ///< 0 if there is no target.
    gossip::Metric metric = gossip::Metric::accuracy;  ///< The run's primary metric.
    std::optional<gossip::RunScore> result;            ///< Set once the run has ended with an evaluation.
    /// True once an evaluation has included the validation set, on which the target is then judged.
    bool usedValidation = false;
    /// The time of the first of two consecutive evaluations that meet the target.
    std::optional<double> targetReachedS;
    /// The best accuracy possible with one site's classes; set only if classes are partitioned by site.
    std::optional<double> singleSiteLimit;
    std::optional<double> singleSiteLimitPassedS;
    std::optional<double> partitionedSinceS;  ///< Set while the live workers cannot all reach each other.
    std::optional<double> healedS;            ///< The time at which the latest partition ended.
    /// The last value before the partition ended; set once a later evaluation exists.
    std::optional<double> accuracyAtHeal;
    bool hasNotLearned = false;  ///< True once the run has ended with RunWarning::notLearned.

    [[nodiscard]] int alive() const { return workers - int(down.size()); }
};

/// Updates \p overview with the metrics that \p record contains.
void applyRecord(const gossip::Record& record, RunOverview& overview);

/// Maintains a RunOverview from a run's updates. It has no GUI dependencies and is used on the GUI thread.
class RunOverviewTracker {
public:
    /// Resets the tracker for a new run.
    /// \param dataset  May be null, in which case all classes have equal weight in the single-site limit.
    void start(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void apply(const gossip::RunUpdate& update);
    void finish(const gossip::Scenario& scenario, const gossip::Summary& summary);
    [[nodiscard]] const RunOverview& overview() const { return m_overview; }

private:
    void applyRecord(const gossip::Record& record);
    void applyWorkers(const gossip::RunUpdate& update);
    void applyPartition(const gossip::RunUpdate& update);

    RunOverview m_overview;
    bool m_protocolSends = true;
    bool m_hasProbability = false;
    gossip::TargetAccuracyMonitor m_targetTracker;
};

}  // namespace gossip::ui
