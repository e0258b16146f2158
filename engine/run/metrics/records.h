// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/interventions/events.h"
#include "engine/learning/scores/evaluation.h"
#include "engine/learning/scores/statistics.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// The values that a running engine outputs: the rows of the CSV files and the data that the GUI draws. They are plain
/// values that do not point into the engine. Times are seconds on the run's clock since the start, excluding pauses.
/// Accuracies and message loss rates range from 0 to 1.
namespace gossip {

struct DecisionMap;

/// The major version of the program that last changed the format of run folders, or what their numbers mean. The
/// traffic and the time to the target of different versions must not be added up or ranked together.
inline constexpr int kResultVersion = 5;

/// Returns \p text, followed by \p version unless that is kResultVersion.
LocalizedText markedWithVersion(LocalizedText text, int version);

/// One row of metrics.csv. An unset optional means that the value was not measured. Unless their names say otherwise,
/// the test loss and the scores are means over the local models of the honest workers.
struct MetricsRow {
    double timeS = 0.0;
    std::uint64_t steps = 0;  ///< Summed over all workers.
    double epochs = 0.0;
    std::optional<double> trainLoss;  ///< Mean cross-entropy, in nats, of the steps since the previous row.
    std::optional<double> testLoss;
    std::optional<double> testAccuracy;
    std::optional<double> workerAccuracyMin;
    /// Accuracy of the output model; see ModelChoice::kOutput. Unset if the workers train alone.
    std::optional<double> averagedAccuracy;
    std::optional<double> consensusDistance;  ///< √((1/M) Σ‖xᵢ − x̄‖²) over the live workers.
    std::optional<double> relativeConsensusDistance;
    std::uint64_t messagesSent = 0;  ///< Cumulative, like all message and byte counts in this row.
    std::uint64_t messagesDelivered = 0;
    std::uint64_t messagesLost = 0;
    std::uint64_t bytesSent = 0;  ///< The traffic: what the messages have put on the links; see link_traffic.h.
    /// The part of the traffic that is parameters, updates and weights. Runs of version 3 lack it.
    std::optional<double> payloadBytes;
    /// Mean staleness, in local steps of the sender, of the models mixed since the previous row.
    std::optional<double> stalenessMean;
    int workersAlive = 0;
    std::optional<double> samplesPerSecond;  ///< Since the previous row.
    std::optional<double> balancedAccuracy;  ///< Like testAccuracy, but the mean of the per-class recalls.
    /// For workloads without data: the mean of the first element of the workers' vectors, including messages in flight.
    /// This is the quantity that communication conserves. It is weighted for protocols with sum-weights.
    std::optional<double> valueMean;
    std::optional<double> workerBalancedAccuracyMin;
    std::optional<double> averagedBalancedAccuracy;
    std::optional<double> detectionRate;  ///< This and the next two are measured only for Metric::detectionRate.
    std::optional<double> workerDetectionRateMin;
    std::optional<double> averagedDetectionRate;
    /// `evaluation.metric` on the validation set, if the data have one. Models and settings are selected by it.
    std::optional<double> validationScore;
    /// `evaluation.metric` of the models that the running averages hide; see RunOptions::testsLatestModels. It is
    /// written to latest_models.csv instead.
    std::optional<double> latestScore;
    /// Only in metrics.csv, where a row without an evaluation repeats the latest one so that a plot has no gaps.
    bool repeatsScores = false;
    int version = kResultVersion;  ///< The version by whose rules the row was measured.
};

/// Returns \p row with the test loss and the scores of \p source, not marked as repeated.
MetricsRow withScoresOf(MetricsRow row, const MetricsRow& source);

/// One row of workers.csv.
struct WorkerRow {
    double timeS = 0.0;
    int worker = 0;
    std::uint64_t steps = 0;
    std::optional<double> trainLoss;       ///< Mean over this worker's steps since the previous row.
    std::optional<double> distanceToMean;  ///< ‖xᵢ − x̄‖
    std::optional<double> sumWeight;       ///< The weight w of GoSGD.
    int inbox = 0;                         ///< Number of models waiting to be mixed (0 or 1 for GoSGD).
    std::optional<double> staleness;
    bool alive = true;
    double speed = 1.0;  ///< Relative speed; a straggler that is 4 times slower has 0.25.
    std::optional<double> log2SumWeight;
    std::optional<double> testAccuracy;      ///< Measured at evaluations, on evaluation.samples samples.
    double waitedS = 0.0;                    ///< Cumulative time spent waiting for other replicas.
    std::optional<double> probability;       ///< Current exchange probability, if the protocol has one.
    std::optional<double> value;             ///< For workloads without data: the first element of the worker's vector.
    std::optional<double> balancedAccuracy;  ///< Like testAccuracy, but the mean of the per-class recalls.
    /// Measured at evaluations, and not written to the file: the class that the worker's model predicts for each of
    /// exampleSamples(), by the sample's index in the test set.
    std::map<std::uint32_t, int> exampleAnswers = {};
    /// Set at evaluations with RunOptions::drawsDecisionMaps, and not written to the file.
    std::shared_ptr<const DecisionMap> decisionMap = {};
    /// False for a Byzantine worker, whose model enters no mean score as long as an honest worker is alive. It is not
    /// written to the file.
    bool isScored = true;
    std::optional<double> detectionRate = {};  ///< Measured only for Metric::detectionRate.
};

/// One row of groups.csv: a set of workers that can currently reach each other, and the mean over their local models.
struct GroupRow {
    double timeS = 0.0;
    std::string group;  ///< A group's name, or the workers' names joined by "+".
    std::vector<int> workers;
    std::optional<double> testAccuracy = {};      ///< Unset if none of its workers was evaluated.
    std::optional<double> balancedAccuracy = {};  ///< The mean of the per-class recalls.
    std::optional<double> detectionRate = {};
};

/// The distribution of the total sum-weight in a distributed run. The four parts add up to 1.
struct WeightAccount {
    double living = 0.0;    ///< Held by the PCs that have replied.
    double inFlight = 0.0;  ///< In transit between those PCs.
    double givenUp = 0.0;   ///< Written off by those PCs: lost, rejected or destroyed by a worker's crash.
    double vanished = 0.0;  ///< Held by processes that have not replied. Its amount is known, but not its fate.
};

/// Everything that was measured at one point in time.
struct Record {
    MetricsRow metrics;
    std::vector<WorkerRow> workers;
    std::vector<GroupRow> groups;         ///< Empty while all workers can reach each other.
    bool averagedModelAttainable = true;  ///< False if no replica could have computed the average over all workers.
    /// One row of ledger.csv. Set in distributed runs, at an observer's evaluations and at the end.
    std::optional<WeightAccount> weights = {};
    /// Like WorkerRow::decisionMap, for the model of MetricsRow::averagedAccuracy.
    std::shared_ptr<const DecisionMap> averagedDecisionMap = {};
};

/// Returns true if the run that made \p records used a validation set. Unlike Summary::usedValidation, this is also
/// known for a run that has not ended.
bool hasValidationScores(const std::vector<Record>& records);

/// The minimum severity of the entries written to a run's log.jsonl.
enum class LogLevel { debug, info, warning, error, off };

/// What a worker is doing. `slow` is a straggler, and `waiting` is blocked until a message arrives.
enum class WorkerState { running, slow, crashed, rejoining, diverged, waiting };

/// The latest known status of a worker.
struct WorkerStatus {
    WorkerState state = WorkerState::running;
    std::uint64_t steps = 0;
    double trainLoss = std::numeric_limits<double>::quiet_NaN();  ///< Loss of the latest step.
    double speed = 1.0;
    int inbox = 0;
    double log2SumWeight = std::numeric_limits<double>::quiet_NaN();
    double probability = std::numeric_limits<double>::quiet_NaN();  ///< Current exchange probability.
    std::optional<double> value = {};  ///< See WorkerRow::value. Only on the simulated clock.
};

/// The latest known status of a server.
struct ServerStatus {
    bool alive = true;
    int waiting = 0;  ///< Number of received messages that it has not handled yet.
};

/// The first three states are those of a run in progress, and the others are outcomes. A run in progress can also be
/// `stalled`, while none of its workers can continue.
enum class RunState { running, paused, stopping, finished, stopped, stalled, failed };

/// What has ended a run.
enum class StoppedBy {
    unknown,  ///< The run has not ended, or its summary.json does not say.
    epochs,   ///< This and the next three are the limits of StopSpec.
    seconds,
    steps,
    targetAccuracy,
    user,
    stall,       ///< No worker could continue.
    divergence,  ///< The parameters overflowed.
    rule,        ///< The user's rule failed. Like divergence, that is a result of the run.
    error        ///< Any other failure, such as a full disk.
};

/// A reason not to trust the result of a run that did not fail. describeWarning() explains it.
enum class RunWarning {
    undelivered,        ///< Most of the messages that were sent did not arrive.
    partialAveraging,   ///< The network did not connect all live workers for the final averaging.
    notLearned,         ///< The final model is no better than guessing, or answers one class for nearly everything.
    seenTestImages,     ///< The model of `model.init` was trained on some of the test images.
    droppedClasses,     ///< The model of `model.init` has classes that the data lacks.
    classOrder,         ///< The outputs of `model.init` have no names, and other programs sort the classes differently.
    ruleWithoutEffect,  ///< Messages arrived, but the user's rule never changed a model.
    forgetting          ///< The model was better before workers were lost; see Summary::beforeLoss.
};

/// Why a message has not arrived.
enum class DeliveryObstacle {
    partition,
    dropout,
    crash,  ///< Its receiver was down, or its sender has restarted since.
    loss,
    delay  ///< It is still on its way.
};

/// How often protocols were about to send, and how often a full link prevented that; see Worker::linkIsFree().
struct SendAttempts {
    std::uint64_t all = 0;
    std::uint64_t blocked = 0;
};

/// Communication besides the protocol's own messages. It is computed, not simulated.
struct Transfer {
    double seconds = 0.0;
    std::uint64_t bytes = 0;
};

/// One of the models that a run saves for all workers.
enum class KeptModel { mean, best, beforeLoss };

/// Describes the model that a run has kept because it lost workers for good, by a crash or a partition.
struct BeforeLoss {
    double timeS = 0.0;  ///< That of the last record before the loss, from which the model is.
    int lostWorkers = 0;
    double score = 0.0;       ///< Its `evaluation.metric` on the test set.
    double finalScore = 0.0;  ///< That of the final output model, on the same samples.
};

/// The results of a finished or stopped run, as stored in summary.json.
struct Summary {
    RunState outcome = RunState::finished;
    LocalizedText reason;  ///< Why the run ended, for display.
    StoppedBy stoppedBy = StoppedBy::unknown;
    FailureKind failure = FailureKind::other;  ///< Meaningful only if the run failed.
    int ruleLine = 0;  ///< For FailureKind::rule: the line of the rule that failed, from 1, or 0 if it is unknown.
    std::vector<RunWarning> warnings;         ///< Each at most once. Empty if the run failed.
    std::size_t seenTestImages = 0;           ///< The count that RunWarning::seenTestImages reports.
    std::vector<std::string> droppedClasses;  ///< The names that RunWarning::droppedClasses reports.
    /// The classes that the outputs of `model.init` were taken for, if they were matched by position and not by name.
    std::vector<std::string> assumedClasses;
    Record final;
    /// What the links have carried besides the traffic: heartbeats and, on real PCs, what serves the charts.
    std::optional<std::uint64_t> monitoringBytes;
    std::vector<ExchangeRow> exchanges;
    std::vector<std::uint64_t> bytesByReplica;  ///< Bytes sent plus bytes received, per worker and then for the server.
    /// In the same order: how long the replica's busiest resource (uplink, downlink or the server's message handling)
    /// was in use.
    std::vector<double> busySByReplica;
    /// True if the evaluations included a validation set. The target is then judged on it, and there is a best model.
    bool usedValidation = false;
    double target = 0.0;  ///< The target accuracy that was timed; see TargetAccuracyMonitor.
    /// Confirmed by the following evaluation. Unset if the target was not reached.
    std::optional<double> timeToTargetS;
    std::optional<std::uint64_t> bytesToTarget;
    std::optional<std::uint64_t> stepsToTarget;
    std::optional<std::uint64_t> messagesToTarget;
    /// The version that measured these four. It is older than that of `final` if an earlier version's run was resumed.
    int targetVersion = kResultVersion;
    std::optional<Evaluation> evaluation;  ///< Of the final output model, on the whole test set.
    /// Set if the workers trained alone. They then have no common model, so `evaluation`, `classes` and the exported
    /// model are those of this worker.
    std::optional<int> evaluatedWorker;
    std::vector<ClassScore> classes;
    std::optional<BeforeLoss> beforeLoss;      ///< Set if there is a ModelChoice::kBeforeLoss.
    KeptModel defaultModel = KeptModel::mean;  ///< See ModelChoice::kDefault.
    double evaluationShare = 0.0;              ///< Fraction of the cores' time spent on evaluations (live clock).
    double wallSeconds = 0.0;
    std::uint64_t rejectedMessages = 0;
    std::optional<DeliveryObstacle> deliveryObstacle;  ///< The main reason for RunWarning::undelivered, if it is known.
    SendAttempts sendAttempts;                         ///< On several PCs, those of this process.
    int unscoredAttackers = 0;   ///< The live Byzantine workers that `score` leaves out; see WorkerRow::isScored.
    double sumWeightLost = 0.0;  ///< GoSGD: weight that was lost, rejected or destroyed by a crash.
    std::optional<WeightAccount> weights;  ///< Set for protocols with sum-weights in distributed runs.
    double sumWeightWaiting = 0.0;         ///< GoSGD: weight that is waiting at its senders for retransmission.
    /// For pairwise protocols: the number of exchanges that only one side has applied, because the reply was lost or is
    /// waiting for retransmission.
    std::uint64_t halfExchanges = 0;
    /// How far the averaged model drifted because workers mixed without neighbors that timed out, in the units of
    /// consensus_distance. Unset if no neighbor was left out.
    std::optional<double> meanMoved;
    /// For the averaging workload: the factor by which the consensus distance shrank per round (see ConsensusRate).
    std::optional<double> consensusContraction;
    std::size_t modelParameters = 0;
    double expectedMessages = 0.0;  ///< Computed: the messages that the same number of steps would send without faults.
    double expectedBytes = 0.0;
    /// Computed: singleSiteAccuracyLimit(), if the data are partitioned by groups or sites.
    std::optional<double> groupLimit;
    /// Fingerprint of the dataset (sizes and checksums), independent of its location. Empty without a dataset.
    std::string data;
    int threads = 0;
    /// What is sent before the training: the source files for centralized training, and otherwise the sums from which
    /// the sites of a study pool their Gaussian. The time and traffic to the target include this.
    Transfer dataUpload;
    /// What it takes to form the output model after the run. No other time or traffic includes this.
    Transfer finalAveraging;
    int averagedWorkers = 0;  ///< How many workers the final averaging reached; 0 if the run needs none.
    /// The run's result: the mean `evaluation.metric` of the local models on the whole test set, before the final
    /// averaging. It equals that of `final`, but is unset if the run failed.
    std::optional<double> score;
    std::optional<double> validationScore;  ///< Like `score`, on the validation set if there is one.

    /// These return the time and the traffic of the run, including `dataUpload`.
    [[nodiscard]] double totalSeconds() const { return final.metrics.timeS + dataUpload.seconds; }
    [[nodiscard]] std::uint64_t totalBytes() const { return final.metrics.bytesSent + dataUpload.bytes; }

    [[nodiscard]] bool hasWarning(RunWarning warning) const
    {
        return std::find(warnings.begin(), warnings.end(), warning) != warnings.end();
    }

    /// Returns true if an error has prevented the final evaluation, so that `final` is merely the latest record.
    [[nodiscard]] bool isCutShort() const
    {
        return (stoppedBy == StoppedBy::error || stoppedBy == StoppedBy::rule) && !evaluation;
    }
};

}  // namespace gossip
