// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"
#include "engine/core/spec/intervention.h"
#include "engine/core/spec/network_spec.h"
#include "engine/core/spec/protocol_spec.h"
#include "engine/core/spec/site_spec.h"
#include "engine/core/spec/training_spec.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The Scenario type, which holds everything that defines a run. Its JSON form is the interface shared by the GUI and
/// the command line.
namespace gossip {

/// What the workers do in a step. Only `training` needs data; the others work on a plain vector of numbers. With
/// `averaging`, only exchanges change it. With `randomWalk`, every step also adds noise to it.
enum class Workload { training, averaging, randomWalk };
/// The initial values for averaging: independent normal ones, a high one at the first worker, two opposed halves, or
/// values that rise evenly from the first worker to the last.
enum class StartPattern { random, spike, camps, ramp };
/// Balanced accuracy is the mean of the recalls of the classes. The detection rate is the share of the defects that a
/// model finds at EvaluationSpec::falseAlarmRate.
enum class Metric { accuracy, balancedAccuracy, detectionRate };
/// Whether a run takes place in real time on one PC, in simulated time, or in real time on several PCs.
enum class Clock { live, simulated, distributed };
/// Where the models of a distributed run are evaluated: by an observer, which records the run and has no workers of its
/// own, or by each PC for its own workers.
enum class Evaluator { observer, local };

/// The number, speed, names and grouping of the workers (`workers`).
struct WorkersSpec {
    int count = 8;
    std::vector<double> speed;  ///< Relative speed of each worker. If empty, all speeds are 1.
    /// The duration of a step, without waiting: its minimum on the live clock, and its mean on the simulated clock.
    double stepMs = 0.0;
    bool measureStep = false;        ///< Simulated clock: measure stepMs when the run starts.
    double stepJitter = 0.0;         ///< Simulated clock: σ of the log-normal step durations.
    std::vector<std::string> names;  ///< If empty, the workers are named "0", "1", …
    Groups groups;                   ///< Maps a site to worker indices. A worker may be in several. May be empty.
};

/// Stop conditions. The run ends when the first one is met; a value of 0 disables a condition.
struct StopSpec {
    double epochs = 0.0;
    double seconds = 0.0;         ///< On the run's clock, excluding pauses.
    std::uint64_t steps = 0;      ///< Summed over all workers.
    double targetAccuracy = 0.0;  ///< From 0 to 1. It must be confirmed by the next evaluation.
};

/// How often and on how many test images the models are evaluated (`evaluation`).
struct EvaluationSpec {
    double everyS = 0.0;  ///< 0 fits the interval to the length of the run, for at least 40 evaluations.
    int samples = 500;    ///< The number of test samples during the run; 0 uses all, as the final evaluation does.
    double goal = 0.8;    ///< Target accuracy (0 to 1) that is plotted and timed but does not stop the run.
    Metric metric = Metric::accuracy;  ///< The metric used for target accuracies and comparisons.
    double falseAlarmRate = 0.05;      ///< For Metric::detectionRate: the share of good parts that may be rejected.
};

/// The largest number of members (PCs and observers) of a distributed cluster.
inline constexpr int kMaxMembers = 64;

/// Settings of a distributed run on several PCs (`nodes`).
struct NodesSpec {
    /// Maps a PC to its workers and possibly kServerReplica. If empty, they are distributed over the PCs present at the
    /// start.
    Groups hosts;
    int minPeers = 0;  ///< Number of PCs required at the start; with 0, those that are connected begin.
    double heartbeatMs = 500.0;
    double silentS = kSilenceS;  ///< Nothing is sent to a PC that has been silent for this long.
    double deadAfterS = 30.0;    ///< After this long a silent PC is considered dead, although it may still rejoin.
    int inboxModels = 2;         ///< Number of large models that a PC accepts concurrently.
    Evaluator evaluation = Evaluator::observer;  ///< With `local`, no model is sent to an observer.

    bool operator==(const NodesSpec&) const = default;
};

/// The complete definition of a run, as it follows from a ScenarioDocument. The fields mirror the keys.
struct Scenario {
    std::string name = "untitled";
    std::uint64_t seed = 1;
    Workload workload = Workload::training;
    int dimension = 60;  ///< For averaging and random-walk: length of each worker's vector.
    /// For averaging: the pattern of the workers' initial values.
    StartPattern start = StartPattern::random;
    std::vector<double> startValues;  ///< Explicit initial values, one per worker. If empty, `start` applies.
    DatasetSpec dataset;
    ModelSpec model;
    TrainingSpec training;
    WorkersSpec workers;
    ProtocolSpec protocol;
    TopologySpec topology;
    std::vector<TopologyChange> topologyChanges;  ///< In chronological order.
    NetworkSpec network;
    PcSpec pc;
    std::map<std::string, SiteSpec> sites;    ///< By the names of allSites().
    std::vector<Intervention> interventions;  ///< The timeline, whose key is `faults`.
    Clock clock = Clock::live;
    NodesSpec nodes;  ///< Used only with the distributed clock.
    StopSpec stop;
    double recordingEveryS = 0.5;
    EvaluationSpec evaluation;
    double checkpointEveryS = 30.0;            ///< In real time; 0 writes a checkpoint only when the run ends.
    std::map<std::string, std::string> title;  ///< Display name, keyed by language ("en", "ja"). Defaults to `name`.
    std::map<std::string, std::string> description;  ///< What the scenario demonstrates, keyed by language.

    /// Returns the group index of every worker (-1 for a worker in no group, and the last for one in several), or an
    /// empty vector if there are no groups.
    [[nodiscard]] std::vector<int> groupOfWorker() const;
    /// Returns how many of `topologyChanges` have taken effect at \p timeS.
    [[nodiscard]] std::size_t topologyChangeCountAt(double timeS) const;
    /// Returns the worker's name. Without one, that is its sites if it has several, and otherwise its index.
    /// kServerReplica is "server".
    [[nodiscard]] std::string workerName(int worker) const;
    [[nodiscard]] bool usesRunningAverage() const { return workload == Workload::training && training.runningAverage; }
    /// Returns the test accuracy (0 to 1) for which the time to target is measured: stop.target_accuracy if it is set,
    /// otherwise evaluation.goal. 0 means that there is no target.
    [[nodiscard]] double effectiveTargetAccuracy() const
    {
        return stop.targetAccuracy > 0.0 ? stop.targetAccuracy : evaluation.goal;
    }
};

/// Returns the name of \p clock as it is written in the key `clock`.
std::string clockName(Clock clock);

/// Returns the number of workers that train: the scenario's count, or 1 for centralized (pooled) training.
int effectiveWorkerCount(const Scenario& scenario);

}  // namespace gossip
