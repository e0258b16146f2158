// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/race_report.h"

#include "cli/common/terminal_format.h"
#include "cli/report.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <utility>

namespace gossip::cli {
namespace {

std::string wholePercent(double share)
{
    return formatFixed(100.0 * share, 0);
}

/// Formats the time to the target accuracy and, if some seeds missed it, how many reached it.
std::string timeCell(const ArmResult& standing)
{
    if (standing.runs == 0) {
        return "no finished run";
    }
    if (standing.reached == 0) {
        return "not reached (" + formatSeconds(standing.endS->maximum) + ")";
    }
    const std::string some = standing.reached < standing.runs ? " (" + std::to_string(standing.reached) + " of " +
                                                                    std::to_string(standing.runs) + ")"
                                                              : "";
    return seedStatsCell(standing.timeToTargetS, formatSeconds) + some;
}

/// Returns the standings by time to the target, and then by final accuracy.
std::vector<ArmResult> rankedStandings(const RaceResult& result)
{
    std::vector<ArmResult> standings = result.standings;
    std::ranges::stable_sort(standings, {}, [&result](const ArmResult& standing) {
        const auto placeIn = [&standing](const RaceRanking& ranking) {
            return std::ranges::find(ranking.order, standing.protocol) - ranking.order.begin();
        };
        return std::pair(standing.reached > 0 ? placeIn(result.verdict.time) : std::ssize(result.standings),
                         placeIn(result.verdict.quality));
    });
    return standings;
}

/// Formats the results and, in a second table, what explains them. Without a target accuracy, the time and the traffic
/// are those of the whole run.
std::string standingsText(const RaceResult& result)
{
    const bool hasTarget = result.goal > 0.0;
    std::vector<TableRow> results{
        {"protocol", hasTarget ? "time to " + formatPercent(result.goal) + " [s]" : "time [s]",
         hasTarget ? "traffic to target" : "traffic", std::string(metricName(result.scenario.evaluation.metric)) + " %",
         "local models %", "worst model %"}};
    std::vector<TableRow> details{{"protocol", "consensus distance", "waiting %", "busiest link %", "busiest node"}};
    for (const ArmResult& standing : rankedStandings(result)) {
        const ProtocolInfo* protocol = findProtocol(standing.protocol);
        const std::string name = protocol != nullptr ? protocol->label : standing.protocol;
        const std::optional<SeedStats>& traffic = hasTarget ? standing.bytesToTarget : standing.bytesSent;
        results.push_back({name, hasTarget ? timeCell(standing) : seedStatsCell(standing.endS, formatSeconds),
                           seedStatsCell(traffic, bytesFormatter(traffic)),
                           seedStatsCell(standing.accuracy, formatPercentagePoints),
                           seedStatsCell(standing.localScore, formatPercentagePoints),
                           seedStatsCell(standing.lowestLocalScore, formatPercentagePoints)});
        details.push_back({name, seedStatsCell(standing.consensusDistance, formatDistance),
                           seedStatsCell(standing.waitedShare, wholePercent),
                           seedStatsCell(standing.bottleneckShare, wholePercent),
                           seedStatsCell(standing.busiestNodeBytes, bytesFormatter(standing.busiestNodeBytes))});
    }
    return tableText(results) + "\n" + tableText(details);
}

std::string effectiveSettingsText(const std::vector<ArmResult>& standings)
{
    std::string text;
    for (const ArmResult& standing : standings) {
        std::string line;
        for (const EffectiveSetting& setting : standing.settings) {
            line += (line.empty() ? "" : " ") + setting.key + "=" + setting.value;
        }
        text += line.empty() ? "" : labeledText(standing.protocol, line, 17);
    }
    return text.empty() ? text : "Effective settings:\n" + text + "\n";
}

}  // namespace

std::string raceText(const RaceResult& result, const std::string& folder)
{
    std::string text = titleText(result.scenario) + "\n" + paragraphText(result.verdict.conditions.str()) + "\n";
    text += standingsText(result);
    const bool hasSpread = std::any_of(result.standings.begin(), result.standings.end(),
                                       [](const ArmResult& s) { return s.runs >= kMinSeedsForClaim; });
    text += hasSpread ? "Mean over seeds ± 95 % confidence interval.\n\n" : "\n";
    text += effectiveSettingsText(result.standings);
    text += paragraphText(result.verdict.headline.str());
    const std::vector<LocalizedText>& summary = result.verdict.summary;
    for (const LocalizedText& sentence : summary) {
        text += paragraphText(sentence.str());
    }
    text += "\n";
    for (const auto* part : {&result.verdict.warnings, &result.verdict.details, &result.verdict.notes}) {
        for (const LocalizedText& sentence : *part) {
            if (std::ranges::count(summary, sentence.str(), &LocalizedText::str) == 0) {
                text += paragraphText(sentence.str());
            }
        }
    }
    return text + "Results in " + folder + "\n";
}

}  // namespace gossip::cli
