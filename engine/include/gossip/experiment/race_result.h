// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/arm_outcome.h>
#include <gossip/metrics/records.h>
#include <gossip/scenario/effective_settings.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The intermediate and final results of a race.
namespace gossip {

/// One evaluation of one run. Counts are cumulative.
struct RacePoint {
    double timeS = 0.0;
    std::uint64_t steps = 0;
    double epochs = 0.0;
    std::uint64_t messages = 0;  ///< Messages sent.
    std::uint64_t bytes = 0;
    double waitedS = 0.0;   ///< Time spent waiting, averaged over the workers.
    double accuracy = 0.0;  ///< attainableAccuracy() in the scenario's `evaluation.metric`.
    std::optional<double> workerAccuracyMin;
    std::optional<double> workerAccuracyMean;
    std::optional<double> consensusDistance;
};

/// The progress or result of one run of a race: one protocol with one seed.
struct RaceRun {
    enum class State { queued, running, ended };
    std::string protocol;
    std::uint64_t seed = 0;
    State state = State::queued;
    RunState outcome = RunState::running;  ///< Once ended: finished, stopped, stalled or failed.
    LocalizedText reason;                  ///< Once ended: why the run ended.
    double progress = 0.0;                 ///< Fraction of the stop limits used up, from 0 to 1.
    double timeS = 0.0;                    ///< On the run's clock. The computing time is timeS minus waitedS.
    double waitedS = 0.0;  ///< Time spent waiting for others, averaged over the workers, as of the newest record.
    std::uint64_t steps = 0;
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0;
    std::vector<RacePoint> curve;  ///< In chronological order.
    /// The point at which the target accuracy was reached, once the next evaluation has confirmed it.
    std::optional<RacePoint> target;

    // The following fields are set when the run ends.
    std::string stoppedBy;       ///< Summary::stoppedBy
    bool hasNotLearned = false;  ///< RunWarning::notLearned
    double epochs = 0.0;
    Transfer extraTransfer;   ///< Summary::extraTransfer
    std::string busiestNode;  ///< The node that handled the most bytes: a worker's index or "server".
    std::uint64_t busiestNodeBytes = 0;
    /// The node whose busiest resource (uplink, downlink or a server's message handling) was in use the longest.
    std::string bottleneckNode;
    double bottleneckShare = 0.0;  ///< Fraction of the run's time for which that resource was in use.
};

/// The results of one protocol, aggregated over its completed runs. A metric is nullopt if no run has it.
struct RaceStanding : ArmOutcome {
    std::string protocol;
    EffectiveSettings settings;  ///< Set by concludeRace().
    std::optional<SeedStats> messagesToTarget;
    std::optional<SeedStats> stepsToTarget;
    std::optional<SeedStats> workerAccuracyMean;  ///< Final mean accuracy of the workers' local models.
    std::optional<SeedStats> workerAccuracyMin;
    std::optional<SeedStats> waitedShare;  ///< Fraction of the run's time spent waiting.
    std::optional<SeedStats> bottleneckShare;
    std::optional<SeedStats> busiestNodeBytes;
};

enum class RaceMeasure { time, traffic, quality };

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
    RaceRanking traffic;                  ///< By bytes sent until the target. Protocols that never send are omitted.
    RaceRanking quality;                  ///< By final accuracy.
    LocalizedText headline;               ///< The result in time to the target or, without a target, in final accuracy.
    std::vector<LocalizedText> details;   ///< The paired differences, their causes, and the other measures.
    std::vector<LocalizedText> warnings;  ///< The protocols that get no verdict or never communicated.
    std::vector<LocalizedText> notes;     ///< Caveats.
    LocalizedText conditions;             ///< A one-line summary of the race's conditions.
};

/// The final result of a race.
struct RaceResult {
    std::vector<RaceRun> runs;            ///< Ordered by seed, then as in RaceOptions::protocols.
    std::vector<RaceStanding> standings;  ///< Ordered as in RaceOptions::protocols.
    RaceVerdict verdict;
    double goal = 0.0;             ///< The target accuracy for which time is measured, or 0 if there is none.
    bool isComplete = false;       ///< False if the race was stopped early.
    std::optional<Error> failure;  ///< Set if the folder could not be written. No run was started after that.
    double wallSeconds = 0.0;
};

/// Aggregates the runs of each protocol over the seeds. Runs that have not ended or were stopped by the user are
/// ignored.
std::vector<RaceStanding> raceStandings(const std::vector<std::string>& protocols, const std::vector<RaceRun>& runs);
/// Ranks the protocols and writes the conclusions.
/// \param isTuned  Whether the learning rate was tuned for every protocol.
RaceVerdict raceVerdict(const Scenario& scenario, const std::vector<RaceStanding>& standings, bool isTuned);
/// Computes the standings, with their effective settings, and the verdict of \p result from its runs.
/// \param tunedRates  The learning rate that tuning chose, by protocol. Empty if the race was not tuned.
void concludeRace(RaceResult& result, const Scenario& scenario, const std::vector<std::string>& protocols,
                  const std::map<std::string, double>& tunedRates);

/// Returns the completed fraction of the whole race, from 0 to 1.
double raceFractionDone(const std::vector<RaceRun>& runs);

/// Returns the contents of standings.csv: one row per protocol with the mean, minimum and maximum of each metric over
/// the seeds. The cells are empty if no seed has the metric.
std::string standingsCsv(const std::vector<RaceStanding>& standings);
/// Returns the contents of race.json.
std::string raceJson(const Scenario& scenario, const RaceResult& result);

}  // namespace gossip
