// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/fault_impact.h"

#include <gossip/experiment/race_result.h>
#include <gossip/metrics/inspection.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Functions that interpret metrics as sentences for a report. They are pure functions and read no files.
namespace gossip::report {

/// One sentence of a report's summary.
struct Finding {
    LocalizedText sentence;
    bool isNegative = false;  ///< True if the finding speaks against the protocol. Such findings are listed first.
};
/// Returns the sentences of the findings: negative ones first, otherwise in the given order.
std::vector<LocalizedText> sentencesOf(std::vector<Finding> findings);

/// How a run performed relative to its target accuracy.
struct TargetMetrics {
    double targetAccuracy = 0.0;  ///< 0 if the run has no target.
    std::optional<double> reachedS;
    double durationS = 0.0;
    std::optional<double> accuracy;  ///< Final attainable accuracy; nullopt if the model was never evaluated.
    bool isVirtualTime = true;
    Metric metric = Metric::accuracy;  ///< The metric of `accuracy`.
    bool usedValidation = false;       ///< True if the target was judged on the validation set.
};
/// Describes whether and when the target accuracy was reached.
Finding describeTarget(const TargetMetrics& metrics);

/// Describes how the consensus distance changed from \p first to \p last, for workloads that only average.
std::optional<Finding> describeConsensus(std::optional<double> first, std::optional<double> last);

/// Compares the bytes sent with what ring all-reduce would have sent in the same number of steps. Returns nullopt if
/// either is zero.
std::optional<Finding> describeTraffic(double bytes, double allReduceBytes);

/// Compares the mean and the lowest accuracy of the local models with that of the averaged model. Returns nullopt if
/// they are about as accurate.
std::optional<Finding> describeLocalModels(std::optional<double> averaged, std::optional<double> mean,
                                           std::optional<double> least);

/// Describes the missed defects and the false alarms of an inspection.
Finding describeInspectionErrors(const Proportion& misses, const Proportion& falseAlarms);

/// Names the most frequently confused pair of classes. Returns nullopt if there are no misclassifications.
std::optional<LocalizedText> describeTopConfusion(const std::vector<std::vector<std::uint64_t>>& confusion,
                                                  const std::vector<TextArgument>& names);

/// States whether faults slowed down the unaffected workers. Returns nullopt if there were no faults or their impact
/// could not be measured.
std::optional<Finding> describeFaults(const std::vector<FaultImpact>& effects);
/// Describes one fault's impact on the unaffected workers for a table cell, such as "did not wait".
std::optional<LocalizedText> describeFaultImpact(const FaultImpact& effect);

/// The step rate that one protocol of a race retained during worker or link faults.
struct RetainedStepRate {
    std::string protocol;
    double share = 1.0;  ///< Fraction of the step rate before the fault.
};
/// States which protocols kept their step rate and which were slowed down. Returns nullopt for fewer than two
/// protocols.
std::optional<LocalizedText> describeRetainedStepRates(std::vector<RetainedStepRate> paces);

/// The node that sent and received the most messages.
struct BusiestNode {
    int node = 0;
    double share = 0.0;  ///< Fraction of all messages that this node sent or received.
};
/// States whether the busiest node is a bottleneck.
Finding describeBusiestNode(const BusiestNode& busiest, int nodes, const Scenario& scenario);

/// States the 95 % confidence interval of a score that was measured on the given number of test images.
LocalizedText describeSampleSize(Metric metric, std::uint64_t images, const ConfidenceInterval& interval);
/// States what the number of seeds implies about run-to-run variance.
LocalizedText describeSeedCount(int seeds);

}  // namespace gossip::report
