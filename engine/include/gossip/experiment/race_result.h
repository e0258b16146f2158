// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/metrics/records.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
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
    std::string busiestNode;  ///< The node that handled the most bytes: a worker's index or "server".
    std::uint64_t busiestNodeBytes = 0;
    /// The node whose busiest resource (uplink, downlink or a server's message handling) was in use the longest.
    std::string bottleneckNode;
    double bottleneckShare = 0.0;  ///< Fraction of the run's time for which that resource was in use.
};

/// Statistics of one metric over the seeds of one protocol or setting.
struct SeedStats {
    int count = 0;  ///< Number of seeds that have a value.
    double mean = 0.0;
    double minimum = 0.0;
    double maximum = 0.0;
    /// Returns the largest distance of any seed from the mean, so that mean ± this value covers all seeds.
    [[nodiscard]] double maxDeviation() const;
};

/// The results of one protocol, aggregated over its completed runs. A metric is nullopt if no run has it.
struct RaceStanding {
    std::string protocol;
    int runs = 0;
    int reached = 0;  ///< Number of runs that reached the target accuracy. The next four metrics cover only these runs.
    std::optional<SeedStats> timeToTargetS;
    std::optional<SeedStats> bytesToTarget;
    std::optional<SeedStats> messagesToTarget;
    std::optional<SeedStats> stepsToTarget;
    /// Final attainable accuracy; for gossip protocols, that of the averaged model.
    std::optional<SeedStats> accuracy;
    std::optional<SeedStats> workerAccuracyMean;  ///< Final mean accuracy of the workers' local models.
    std::optional<SeedStats> workerAccuracyMin;
    std::optional<SeedStats> consensusDistance;
    std::optional<SeedStats> waitedShare;  ///< Fraction of the run's time spent waiting.
    std::optional<SeedStats> bottleneckShare;
    std::optional<SeedStats> busiestNodeBytes;
    std::optional<SeedStats> endS;
    std::optional<SeedStats> bytesSent;  ///< Until the end of the run.
};

enum class RaceMeasure { time, traffic, quality };

/// The ranking of the protocols in one measure.
struct RaceRanking {
    std::vector<std::string> order;  ///< Protocol ids, best first. Protocols without a value are omitted.
    /// Protocols whose range over the seeds overlaps the winner's. If there are any, the winner is not clear.
    std::vector<std::string> tiedWithFirst;
};

/// The conclusions of a race as rankings and sentences for users. Protocol labels among the sentences' arguments are
/// themselves translatable (GOSSIP_TEXT).
struct RaceVerdict {
    RaceRanking time;
    RaceRanking traffic;  ///< By bytes sent until the target. Protocols that never send are omitted.
    RaceRanking quality;  ///< By final accuracy.
    /// Names the fastest protocol; if gossip lost, it says that first. Without a target, it names the most accurate.
    LocalizedText headline;
    std::vector<LocalizedText> reasons;  ///< Explanations, as far as the metrics provide them.
    /// The measures in which the fastest protocol lost, or a statement that there are none.
    std::vector<LocalizedText> tradeOffs;
    std::vector<LocalizedText> otherWinners;  ///< The winners in traffic and in final accuracy.
    std::vector<LocalizedText> notes;         ///< Caveats.
    LocalizedText conditions;                 ///< A one-line summary of the race's conditions.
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
RaceVerdict raceVerdict(const Scenario& scenario, const std::vector<RaceStanding>& standings);

/// Returns the completed fraction of the whole race, from 0 to 1.
double raceFractionDone(const std::vector<RaceRun>& runs);

/// Returns the contents of standings.csv: one row per protocol with the mean, minimum and maximum of each metric over
/// the seeds. The cells are empty if no seed has the metric.
std::string standingsCsv(const std::vector<RaceStanding>& standings);
/// Returns the contents of race.json.
std::string raceJson(const Scenario& scenario, const RaceResult& result);

}  // namespace gossip
