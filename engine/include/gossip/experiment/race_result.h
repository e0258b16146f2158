// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/arm_result.h>
#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/trial_result.h>
#include <gossip/spec/scenario.h>

#include <map>
#include <string>
#include <vector>

/// A race compares several protocols under one scenario. Every protocol runs with every seed, on the same data, initial
/// parameters, fault times and clock. planComparison() plans it, and Experiment runs it.
namespace gossip {

/// The ranking of the protocols in one measure.
struct RaceRanking {
    /// Protocol ids, best first. Protocols without a value or without a verdict are omitted.
    std::vector<std::string> order;
    std::vector<std::string> tiedWithFirst;   ///< The protocols that the first has not been shown to beat.
    std::map<std::string, Difference> leads;  ///< By rival: how much better the first is. Empty with too few seeds.
    bool hasWinner = false;                   ///< True if the first is significantly better than all others.
};

/// The conclusions of a race as rankings and sentences for users. Protocol labels among the sentences' arguments are
/// themselves translatable (GOSSIP_TEXT).
struct RaceVerdict {
    RaceRanking time;
    RaceRanking traffic;     ///< By bytes sent until the target. Protocols that never send are omitted.
    RaceRanking quality;     ///< By final accuracy.
    LocalizedText headline;  ///< The result in time to the target or, without a target, in final accuracy.
    /// At most two sentences to show below the headline: the evidence for it and its main caveat. They are repeated in
    /// `details` or `notes`.
    std::vector<LocalizedText> summary;
    std::vector<LocalizedText> details;   ///< The paired differences, their causes, and the other measures.
    std::vector<LocalizedText> warnings;  ///< The protocols that get no verdict or never communicated.
    std::vector<LocalizedText> notes;     ///< Caveats.
    LocalizedText conditions;             ///< A one-line summary of the race's conditions.
};

/// The result of a race, as far as it has run.
struct RaceResult {
    Scenario scenario;                 ///< See comparisonScenario().
    std::vector<TrialResult> runs;     ///< See raceRuns().
    std::vector<ArmResult> standings;  ///< One per protocol, in the order of the plan.
    RaceVerdict verdict;
    double goal = 0.0;  ///< The target accuracy for which time is measured, or 0 if there is none.
    bool isComplete = false;
    double wallSeconds = 0.0;  ///< Summed over the runs, including those that lost the tuning.
};

/// Returns one entry for each of the chosenTrials(), by seed and then by protocol. A run without a row is queued.
/// \param rows  May include runs in progress. Of two rows of one run, the first counts.
std::vector<TrialResult> raceRuns(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// Computes the standings and the verdict from the rows of the ended runs.
RaceResult raceResult(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// Returns the runs that count in a result: those that ended by themselves. An interrupted race compares all protocols
/// on the same seeds, so the runs of an incomplete seed count only if no seed is complete.
std::vector<TrialResult> countedRaceRuns(std::vector<TrialResult> runs);

/// Aggregates the countedRaceRuns() of each protocol over the seeds.
std::vector<ArmResult> raceStandings(const std::vector<std::string>& protocols, const std::vector<TrialResult>& runs);
/// Ranks the protocols and writes the conclusions.
/// \param isTuned  Whether the learning rate was tuned for every protocol.
RaceVerdict raceVerdict(const Scenario& scenario, const std::vector<ArmResult>& standings, bool isTuned);

/// Returns the contents of standings.csv: one row per protocol with the mean, minimum and maximum of each metric over
/// the seeds. The cells are empty if no seed has the metric.
std::string standingsCsv(const std::vector<ArmResult>& standings);
/// Returns the contents of race.json.
std::string raceJson(const RaceResult& result);

}  // namespace gossip
