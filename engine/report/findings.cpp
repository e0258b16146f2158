// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/findings.h"

#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/experiment/race_conditions.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <utility>

namespace gossip::report {

namespace {

constexpr double kNegligibleAccuracyGap = 0.02;  // Smaller differences in accuracy are not reported.
constexpr double kFullStepRateRatio = 0.9;
constexpr double kStalledStepRateRatio = 0.1;
constexpr double kHotSpotFactor = 2.0;  // Multiple of a node's share under evenly spread traffic.
constexpr std::uint64_t kSmallTestSetSize = 300;

}  // namespace

std::vector<LocalizedText> sentencesOf(std::vector<Finding> findings)
{
    std::stable_partition(findings.begin(), findings.end(), [](const Finding& finding) { return finding.isNegative; });
    std::vector<LocalizedText> sentences;
    std::transform(findings.begin(), findings.end(), std::back_inserter(sentences),
                   [](const Finding& finding) { return finding.sentence; });
    return sentences;
}

Finding describeTarget(const TargetMetrics& metrics)
{
    const std::string goal = formatCompactPercent(metrics.targetAccuracy);
    if (!metrics.accuracy) {
        return {{GOSSIP_TEXT("The run ended before anything was measured."), {}}, true};
    }
    const std::string accuracy = formatPercent(*metrics.accuracy);
    if (metrics.targetAccuracy <= 0.0) {
        return {{metrics.metric == Metric::balancedAccuracy
                     ? GOSSIP_TEXT("The final balanced accuracy is %1.")
                     : GOSSIP_TEXT("At the end %1 of the test pictures are recognised."),
                 {accuracy}}};
    }
    if (!metrics.reachedS) {
        return {{GOSSIP_TEXT("The goal of %1 was not reached within %2 s: the model came to %3."),
                 {goal, formatSeconds(metrics.durationS), accuracy}},
                true};
    }
    return {
        {metrics.isVirtualTime
             ? GOSSIP_TEXT("The goal of %1 was reached after %2 s of virtual time; at the end %3 of the test pictures "
                           "are recognised.")
             : GOSSIP_TEXT("The goal of %1 was reached after %2 s; at the end %3 of the test pictures are recognised."),
         {goal, formatSeconds(*metrics.reachedS), accuracy}}};
}

std::optional<Finding> describeConsensus(std::optional<double> first, std::optional<double> last)
{
    if (!first || !last || *first <= 0.0) {
        return std::nullopt;
    }
    const double left = *last / *first;
    if (left >= 1.0) {
        return Finding{
            {GOSSIP_TEXT("The machines have not come closer: at the end they are %1 times as far apart as at "
                         "first."),
             {formatFixed(left, 1)}},
            true};
    }
    return Finding{{GOSSIP_TEXT("The machines have come closer: at the end %1 of their first differences is left."),
                    {left < 0.001 ? "< 0.1 %" : formatPercent(left)}}};
}

std::optional<Finding> describeTraffic(double bytes, double allReduceBytes)
{
    if (bytes <= 0.0 || allReduceBytes <= 0.0) {
        return std::nullopt;
    }
    const std::string ratio = formatRatio(bytes / allReduceBytes);
    const std::string sent = formatBytes(bytes);
    const std::string other = formatBytes(allReduceBytes);
    if (ratio == "1") {
        return Finding{
            {GOSSIP_TEXT("The machines sent %1, as much as if all had been averaged after every step."), {sent}}, true};
    }
    if (ratio.starts_with("1/")) {
        return Finding{{GOSSIP_TEXT("The machines sent %1. Averaging all of them after every step (all-reduce) would "
                                    "have taken %2, so this is %3 of it."),
                        {sent, other, ratio}}};
    }
    return Finding{{GOSSIP_TEXT("The machines sent %1, which is %3 times what averaging all of them after every step "
                                "(all-reduce) would have taken (%2)."),
                    {sent, other, ratio}},
                   true};
}

std::optional<Finding> describeLocalModels(std::optional<double> averaged, std::optional<double> mean,
                                           std::optional<double> least)
{
    if (!averaged || !mean || !least || *averaged - *mean < kNegligibleAccuracyGap) {
        return std::nullopt;
    }
    return Finding{{GOSSIP_TEXT("What a single machine holds is weaker than the model made of all: %1 on average and "
                                "%2 at worst, against %3."),
                    {formatPercent(*mean), formatPercent(*least), formatPercent(*averaged)}}};
}

Finding describeInspectionErrors(const Proportion& misses, const Proportion& falseAlarms)
{
    if (misses.count == 0) {
        return {{GOSSIP_TEXT("None of the %1 defects was missed; %2 of %3 good pieces (%4) would be looked at again."),
                 {formatCount(misses.total), formatCount(falseAlarms.count), formatCount(falseAlarms.total),
                  formatPercent(falseAlarms.rate())}}};
    }
    return {{GOSSIP_TEXT("Of %1 defects %2 were missed (%3); %4 of %5 good pieces (%6) would be looked at again."),
             {formatCount(misses.total), formatCount(misses.count), formatPercent(misses.rate()),
              formatCount(falseAlarms.count), formatCount(falseAlarms.total), formatPercent(falseAlarms.rate())}}};
}

std::optional<LocalizedText> describeTopConfusion(const std::vector<std::vector<std::uint64_t>>& confusion,
                                                  const std::vector<TextArgument>& names)
{
    std::uint64_t most = 0;
    std::size_t truth = 0;
    std::size_t predicted = 0;
    for (std::size_t row = 0; row < confusion.size(); ++row) {
        for (std::size_t column = 0; column < confusion[row].size(); ++column) {
            if (row != column && confusion[row][column] > most) {
                most = confusion[row][column];
                truth = row;
                predicted = column;
            }
        }
    }
    if (most == 0 || names.size() < confusion.size()) {
        return std::nullopt;
    }
    const std::uint64_t of = std::accumulate(confusion[truth].begin(), confusion[truth].end(), std::uint64_t(0));
    return LocalizedText{GOSSIP_TEXT("The most frequent mistake: “%1” taken for “%2”, %3 times of %4."),
                         {names[truth], names[predicted], formatCount(most), formatCount(of)}};
}

std::optional<Finding> describeFaults(const std::vector<FaultImpact>& effects)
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
        return Finding{
            {GOSSIP_TEXT(
                 "Nobody had to wait: while machines or lines were disturbed, the others learnt on at full pace."),
             {}}};
    }
    return Finding{
        {GOSSIP_TEXT(
             "The others were held up, too: while machines or lines were disturbed, they fell to %1 of their pace."),
         {formatCompactPercent(*least)}},
        true};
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
        return LocalizedText{GOSSIP_TEXT("stood still, too"), {}};
    }
    return LocalizedText{GOSSIP_TEXT("slowed down: %1 steps a second before, %2 meanwhile"), {before, during}};
}

std::optional<LocalizedText> describeRetainedStepRates(std::vector<RetainedStepRate> paces)
{
    if (paces.size() < 2) {
        return std::nullopt;
    }
    std::stable_sort(paces.begin(), paces.end(),
                     [](const RetainedStepRate& a, const RetainedStepRate& b) { return a.share > b.share; });
    const RetainedStepRate& best = paces.front();
    const RetainedStepRate& worst = paces.back();
    if (worst.share >= kFullStepRateRatio) {
        return LocalizedText{GOSSIP_TEXT("No method had to wait for the disturbed machines or lines."), {}};
    }
    if (best.share < kFullStepRateRatio) {
        return LocalizedText{GOSSIP_TEXT("Every method was held up: %1 least, at %2 of its pace, %3 most, at %4."),
                             {protocolLabel(best.protocol), formatCompactPercent(best.share),
                              protocolLabel(worst.protocol), formatCompactPercent(worst.share)}};
    }
    // Among the protocols that kept their step rate, prefer to name a gossip protocol, as gossip is the report's
    // subject.
    const auto gossip = std::find_if(paces.begin(), paces.end(), [](const RetainedStepRate& pace) {
        return pace.share >= kFullStepRateRatio && isGossip(pace.protocol);
    });
    const TextArgument first = protocolLabel(gossip != paces.end() ? gossip->protocol : best.protocol);
    if (worst.share <= kStalledStepRateRatio) {
        return LocalizedText{
            GOSSIP_TEXT("With %1 the other machines learnt on at full pace; with %2 they stood still."),
            {first, protocolLabel(worst.protocol)}};
    }
    return LocalizedText{
        GOSSIP_TEXT("With %1 the other machines learnt on at full pace; with %2 they fell to %3 of it."),
        {first, protocolLabel(worst.protocol), formatCompactPercent(worst.share)}};
}

std::vector<LocalizedText> conclusionsOf(const RaceResult& race)
{
    std::vector<LocalizedText> answer{race.verdict.headline};
    answer.insert(answer.end(), race.verdict.details.begin(), race.verdict.details.end());
    return answer;
}

Finding describeBusiestNode(const BusiestNode& busiest, int nodes, const Scenario& scenario)
{
    const TextArgument name = nodeName(scenario, busiest.node);
    const std::string share = formatCompactPercent(busiest.share);
    const double even = 2.0 / double(std::max(nodes, 2));  // Every message involves two nodes.
    if (busiest.node == kServerNode) {
        return {{GOSSIP_TEXT("Everything goes through the server: it takes part in %1 of all messages."), {share}}};
    }
    if (busiest.share >= kHotSpotFactor * even) {
        return {{GOSSIP_TEXT("Traffic piles up at one machine (%1), which takes part in %2 of all messages."),
                 {name, share}},
                true};
    }
    return {{GOSSIP_TEXT("Nobody is a bottleneck: the busiest machine (%1) takes part in %2 of all messages."),
             {name, share}}};
}

LocalizedText describeSampleSize(double accuracy, std::uint64_t images)
{
    const auto right = std::uint64_t(std::llround(accuracy * double(images)));
    const ConfidenceInterval limits = gossip::confidenceIntervalOf({std::min(right, images), images});
    const std::string range = formatPercentRange(limits.low, limits.high);
    return {
        images < kSmallTestSetSize
            ? GOSSIP_TEXT("Only %1 test pictures stand behind the accuracy. On others like them it may be anything "
                          "from %2 (95 % certain).")
            : GOSSIP_TEXT("%1 test pictures stand behind the accuracy. On others like them it is %2 (95 % certain)."),
        {formatCount(images), range}};
}

LocalizedText describeSeedCount(int seeds)
{
    return {seeds <= 1 ? GOSSIP_TEXT("Only one seed was run. Another one, with other first steps and other partners, "
                                     "gives other figures; how far apart they lie is not known.")
            : seeds < kMinSeedsForClaim
                ? GOSSIP_TEXT("Only %1 seeds were run, which is too few to estimate the run-to-run variance.")
                : GOSSIP_TEXT("%1 seeds were run. Tables show their mean with its 95 % confidence interval (CI), and "
                              "the thin lines on bars their range."),
            {std::to_string(seeds)}};
}

}  // namespace gossip::report
