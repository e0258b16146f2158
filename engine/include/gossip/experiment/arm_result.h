// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/statistics.h>
#include <gossip/scenario/effective_settings.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

/// The results over the seeds of one arm of an experiment: a protocol of a race or a setting of a sweep.
namespace gossip {

/// Statistics of one metric over the seeds that have a value.
struct SeedStats : Estimate {
    double minimum = 0.0;
    double maximum = 0.0;
    SeedValues values;
};

/// Formats the mean and, if there is one, half the width of its 95 % confidence interval: "21.0 ± 1.3".
std::string formatSeedStats(const SeedStats& stats, const std::function<std::string(double)>& format);

/// The runs of an arm that one cause stopped before they reached the target accuracy.
struct TargetMisses {
    int count = 0;
    double meanTimeS = 0.0;  ///< When they were stopped.
    double meanEpochs = 0.0;
};

/// One arm, aggregated over its ended runs. A metric is nullopt if no run has it; TrialResult explains the metrics.
struct ArmResult {
    std::string protocol;
    std::size_t run = 0;                        ///< Index of its first ended run in ExperimentPlan::runs.
    EffectiveSettings settings;                 ///< Set by raceResult().
    std::map<std::uint64_t, std::string> data;  ///< Summary::data, by seed.
    int runs = 0;                               ///< Number of its runs that have ended.
    int reached = 0;  ///< Number of runs that reached the target accuracy. The metrics to the target cover only these.
    int diverged = 0;
    int notLearned = 0;  ///< Number of runs with RunWarning::notLearned.
    int silent = 0;      ///< Number of runs in which a protocol that should communicate sent no message.
    std::map<std::string, TargetMisses> misses;  ///< By Summary::stoppedBy.
    std::optional<SeedStats> timeToTargetS;
    std::optional<SeedStats> bytesToTarget;
    std::optional<SeedStats> messagesToTarget;
    std::optional<SeedStats> stepsToTarget;
    std::optional<SeedStats> accuracy;         ///< The final test score in the scenario's `evaluation.metric`.
    std::optional<SeedStats> validationScore;  ///< The same on the validation set.
    std::optional<SeedStats> consensusDistance;
    std::optional<SeedStats> workerAccuracyMean;
    std::optional<SeedStats> workerAccuracyMin;
    std::optional<SeedStats> localScore;
    std::optional<SeedStats> lowestLocalScore;
    std::optional<SeedStats> waitedShare;
    std::optional<SeedStats> bottleneckShare;
    std::optional<SeedStats> busiestNodeBytes;
    std::optional<SeedStats> endS;
    std::optional<SeedStats> bytesSent;  ///< Until the end of the run, including Summary::extraTransfer.

    /// Returns false if any run diverged or did not learn. Such an arm neither wins nor counts as beaten.
    [[nodiscard]] bool getsVerdict() const { return diverged == 0 && notLearned == 0; }
};

}  // namespace gossip
