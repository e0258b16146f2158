// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/race_report.h"

#include "cli/common/terminal_format.h"
#include "cli/report.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>

#include <algorithm>

namespace gossip::cli {
namespace {

std::string wholePercent(double share)
{
    return formatFixed(100.0 * share, 0);
}

/// Formats the time to the target accuracy and, if some seeds missed it, how many reached it.
std::string timeCell(const ArmResult& standing, int width)
{
    if (standing.runs == 0) {
        return padded("no run ended", width, true);
    }
    if (standing.reached == 0) {
        return padded("not reached (" + formatSeconds(standing.endS->maximum) + ")", width, true);
    }
    const std::string some = standing.reached < standing.runs ? " (" + std::to_string(standing.reached) + " of " +
                                                                    std::to_string(standing.runs) + ")"
                                                              : "";
    return padded(seedStatsCell(standing.timeToTargetS, formatSeconds, 0) + some, width, true);
}

/// Without a target accuracy, the time and the traffic are those of the whole run.
std::string standingRow(const ArmResult& standing, bool hasTarget)
{
    return padded(standing.protocol, 16) +
           (hasTarget ? timeCell(standing, 22) : seedStatsCell(standing.endS, formatSeconds, 22)) +
           seedStatsCell(hasTarget ? standing.bytesToTarget : standing.bytesSent, formatBytes, 22) +
           seedStatsCell(standing.accuracy, formatPercentagePoints, 21) +
           seedStatsCell(standing.localScore, formatPercentagePoints, 15) +
           seedStatsCell(standing.lowestLocalScore, formatPercentagePoints, 13) +
           seedStatsCell(
               standing.consensusDistance, [](double value) { return formatFixed(value, 2); }, 15) +
           seedStatsCell(standing.waitedShare, wholePercent, 12) +
           seedStatsCell(standing.bottleneckShare, wholePercent, 12) +
           seedStatsCell(standing.busiestNodeBytes, formatBytes, 22) + "\n";
}

std::string standingsHeading(double goal, Metric metric)
{
    return padded("", 16) + padded(goal > 0.0 ? formatPercent(goal) + " after [s]" : "time [s]", 22, true) +
           padded(goal > 0.0 ? "traffic until then" : "traffic", 22, true) +
           padded(std::string(metricName(metric)) + " %", 21, true) + padded("own models %", 15, true) +
           padded("worst one %", 13, true) + padded("divergence", 15, true) + padded("waiting %", 12, true) +
           padded("busiest %", 12, true) + padded("busiest machine", 22, true) + "\n";
}

std::string effectiveSettingsText(const std::vector<ArmResult>& standings)
{
    std::string text;
    for (const ArmResult& standing : standings) {
        std::string line;
        for (const EffectiveSetting& setting : standing.settings) {
            line += " " + setting.key + "=" + setting.value;
        }
        text += line.empty() ? "" : padded(standing.protocol, 16) + line + "\n";
    }
    return text.empty() ? text : "Effective settings:\n" + text + "\n";
}

}  // namespace

std::string raceText(const RaceResult& result, const std::string& folder)
{
    std::string text = titleText(result.scenario) + "\n" + result.verdict.conditions.str() + "\n\n";
    text += standingsHeading(result.goal, result.scenario.evaluation.metric);
    for (const ArmResult& standing : result.standings) {
        text += standingRow(standing, result.goal > 0.0);
    }
    const bool hasSpread = std::any_of(result.standings.begin(), result.standings.end(),
                                       [](const ArmResult& s) { return s.runs >= kMinSeedsForClaim; });
    text += hasSpread ? "Mean over the seeds ± its 95 % confidence interval (CI).\n\n" : "\n";
    text += effectiveSettingsText(result.standings);
    text += result.verdict.headline.str() + "\n";
    for (const auto* part : {&result.verdict.details, &result.verdict.warnings, &result.verdict.notes}) {
        for (const LocalizedText& sentence : *part) {
            text += sentence.str() + "\n";
        }
    }
    return text + "Written to " + folder + "\n";
}

}  // namespace gossip::cli
