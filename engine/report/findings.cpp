// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/findings.h"

#include "engine/core/text/format.h"
#include "engine/report/report_format.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::report {

namespace {

constexpr double kFullStepRateRatio = 0.9;
constexpr double kStalledStepRateRatio = 0.1;
constexpr double kHotSpotFactor = 2.0;  // Multiple of a replica's share under evenly spread traffic.
constexpr std::uint64_t kSmallTestSetSize = 300;

}  // namespace

std::optional<LocalizedText> describeFaults(const std::vector<FaultImpact>& effects)
{
    std::optional<double> least;
    for (const FaultImpact& effect : effects) {
        if (const auto kept = effect.relativeStepRate(); kept && (!least || *kept < *least)) {
            least = kept;
        }
    }
    if (!least) {
        return std::nullopt;
    }
    if (*least >= kFullStepRateRatio) {
        return LocalizedText{GOSSIP_TEXT("During the faults, the unaffected workers kept training at full speed."), {}};
    }
    return LocalizedText{
        GOSSIP_TEXT("During the faults, even the unaffected workers slowed to %1 of their normal speed."),
        {formatCompactPercent(*least)}};
}

std::optional<LocalizedText> describeFaultImpact(const FaultImpact& effect)
{
    const std::optional<double> kept = effect.relativeStepRate();
    if (!kept) {
        return std::nullopt;
    }
    const std::string before = formatFixed(*effect.stepRateBefore, 1);
    const std::string during = formatFixed(*effect.stepRateDuring, 1);
    if (*kept >= kFullStepRateRatio) {
        return LocalizedText{GOSSIP_TEXT("did not wait"), {}};
    }
    if (*kept <= kStalledStepRateRatio) {
        return LocalizedText{GOSSIP_TEXT("stalled"), {}};
    }
    return LocalizedText{GOSSIP_TEXT("slowed from %1 to %2 steps/s"), {before, during}};
}

LocalizedText describeBusiestReplica(const BusiestReplica& busiest, int replicas, const Scenario& scenario)
{
    const TextArgument name = replicaName(scenario, busiest.replica);
    const std::string share = formatCompactPercent(busiest.share);
    const double even = 2.0 / double(std::max(replicas, 2));  // Every message involves two replicas.
    if (busiest.replica == kServerReplica) {
        return {GOSSIP_TEXT("Traffic goes through the server, which sends or receives %1 of all messages."), {share}};
    }
    if (busiest.share >= kHotSpotFactor * even) {
        return {GOSSIP_TEXT("One worker (%1) is a hot spot: it sends or receives %2 of all messages."), {name, share}};
    }
    return {GOSSIP_TEXT("There is no bottleneck: the busiest worker (%1) sends or receives %2 of all messages."),
            {name, share}};
}

LocalizedText describeSampleSize(Metric metric, std::uint64_t images, const ConfidenceInterval& interval)
{
    return {images < kSmallTestSetSize
                ? GOSSIP_TEXT("The %2 was measured on only %1 test samples. Its 95 % confidence interval is %3.")
                : GOSSIP_TEXT("The %2 was measured on %1 test samples. Its 95 % confidence interval is %3."),
            {formatCount(images), translatable(metricName(metric)), formatPercentRange(interval.low, interval.high)}};
}

LocalizedText describeSeedCount(int seeds)
{
    return {seeds <= 1 ? GOSSIP_TEXT("Only one seed was run, so the run-to-run variance is unknown.")
            : seeds < kMinSeedsForClaim
                ? GOSSIP_TEXT("Only %1 seeds were run, which is too few to estimate the run-to-run variance.")
                : GOSSIP_TEXT(
                      "%1 seeds were run. Tables and whiskers show the mean with its 95 % confidence interval (CI)."),
            {std::to_string(seeds)}};
}

}  // namespace gossip::report
