// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_result.h>

#include "experiment/race_metrics.h"
#include "scenario/protocol_overrides.h"

#include <gossip/scenario/parser.h>

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace gossip {

namespace {

using RunMetric = std::function<std::optional<double>(const RaceRun&)>;

std::optional<SeedStats> statsOverRuns(const std::vector<const RaceRun*>& runs, const RunMetric& metric)
{
    SeedValues values;
    for (const RaceRun* run : runs) {
        if (const std::optional<double> value = metric(*run)) {
            values[run->seed] = *value;
        }
    }
    return race::computeSeedStats(std::move(values));
}

RunMetric metricAtTarget(double (*metric)(const RacePoint&))
{
    return [metric](const RaceRun& run) { return run.target ? std::optional(metric(*run.target)) : std::nullopt; };
}

/// A failed (diverged) run has no final metrics.
RunMetric metricAtEnd(std::optional<double> (*metric)(const RacePoint&))
{
    return [metric](const RaceRun& run) {
        return run.outcome == RunState::failed || run.curve.empty() ? std::nullopt : metric(run.curve.back());
    };
}

bool countsInStandings(const RaceRun& run)
{
    return run.state == RaceRun::State::ended && run.outcome != RunState::stopped;
}

/// Selects the runs to compare, so that an interrupted race compares all protocols on the same seeds. A seed for which
/// any protocol's run is missing is left out, unless no seed is complete.
std::vector<const RaceRun*> selectComparableRuns(const std::vector<RaceRun>& runs)
{
    std::set<std::uint64_t> incompleteSeeds;
    std::vector<const RaceRun*> ended;
    for (const RaceRun& run : runs) {
        if (countsInStandings(run)) {
            ended.push_back(&run);
        } else {
            incompleteSeeds.insert(run.seed);
        }
    }
    std::vector<const RaceRun*> whole;
    std::copy_if(ended.begin(), ended.end(), std::back_inserter(whole),
                 [&](const RaceRun* run) { return !incompleteSeeds.contains(run->seed); });
    return whole.empty() ? ended : whole;
}

}  // namespace

RaceStanding race::computeStanding(const std::string& protocol, const std::vector<const RaceRun*>& runs)
{
    RaceStanding standing;
    standing.protocol = protocol;
    for (const RaceRun* run : runs) {
        countRun(standing, *run, protocol, run->target.has_value());
    }
    standing.timeToTargetS = statsOverRuns(runs, metricAtTarget([](const RacePoint& p) { return p.timeS; }));
    standing.bytesToTarget = statsOverRuns(runs, metricAtTarget([](const RacePoint& p) { return double(p.bytes); }));
    standing.messagesToTarget =
        statsOverRuns(runs, metricAtTarget([](const RacePoint& p) { return double(p.messages); }));
    standing.stepsToTarget = statsOverRuns(runs, metricAtTarget([](const RacePoint& p) { return double(p.steps); }));
    standing.accuracy = statsOverRuns(runs, metricAtEnd([](const RacePoint& p) { return std::optional(p.accuracy); }));
    standing.workerAccuracyMean =
        statsOverRuns(runs, metricAtEnd([](const RacePoint& p) { return p.workerAccuracyMean; }));
    standing.workerAccuracyMin =
        statsOverRuns(runs, metricAtEnd([](const RacePoint& p) { return p.workerAccuracyMin; }));
    standing.consensusDistance =
        statsOverRuns(runs, metricAtEnd([](const RacePoint& p) { return p.consensusDistance; }));
    standing.waitedShare = statsOverRuns(runs, [](const RaceRun& run) {
        return run.timeS > 0.0 ? std::optional(run.waitedS / run.timeS) : std::nullopt;
    });
    standing.bottleneckShare =
        statsOverRuns(runs, [](const RaceRun& run) { return std::optional(run.bottleneckShare); });
    standing.busiestNodeBytes =
        statsOverRuns(runs, [](const RaceRun& run) { return std::optional(double(run.busiestNodeBytes)); });
    standing.endS = statsOverRuns(runs, [](const RaceRun& run) { return std::optional(run.timeS); });
    standing.bytesSent = statsOverRuns(
        runs, [](const RaceRun& run) { return std::optional(double(run.bytes + run.extraTransfer.bytes)); });
    return standing;
}

double raceFractionDone(const std::vector<RaceRun>& runs)
{
    double done = 0.0;
    for (const RaceRun& run : runs) {
        done += run.state == RaceRun::State::ended ? 1.0 : run.progress;
    }
    return runs.empty() ? 0.0 : done / double(runs.size());
}

std::vector<RaceStanding> raceStandings(const std::vector<std::string>& protocols, const std::vector<RaceRun>& runs)
{
    const std::vector<const RaceRun*> all = selectComparableRuns(runs);
    std::vector<RaceStanding> standings;
    for (const std::string& protocol : protocols) {
        std::vector<const RaceRun*> own;
        std::copy_if(all.begin(), all.end(), std::back_inserter(own),
                     [&](const RaceRun* run) { return run->protocol == protocol; });
        standings.push_back(race::computeStanding(protocol, own));
    }
    return standings;
}

void concludeRace(RaceResult& result, const Scenario& scenario, const std::vector<std::string>& protocols,
                  const std::map<std::string, double>& tunedRates)
{
    result.standings = raceStandings(protocols, result.runs);
    result.verdict = raceVerdict(scenario, result.standings, !tunedRates.empty());
    std::vector<Scenario> arms;
    for (const std::string& protocol : protocols) {
        Result<Scenario> arm = checkScenario(scenario::withProtocol(scenario, protocol));
        if (!arm) {
            return;  // Only a folder that was edited by hand names a protocol that its scenario cannot run.
        }
        if (const auto tuned = tunedRates.find(protocol); tuned != tunedRates.end()) {
            arm->training.learningRate = tuned->second;
        }
        arms.push_back(std::move(*arm));
    }
    std::vector<EffectiveSettings> settings = effectiveSettings(scenario, std::move(arms));
    for (std::size_t i = 0; i < settings.size(); ++i) {
        result.standings[i].settings = std::move(settings[i]);
    }
}

}  // namespace gossip
