// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/learning/data/dataset.h"
#include "engine/run/metrics/records.h"
#include "engine/run/metrics/run_status.h"
#include "engine/run/run_command.h"
#include "engine/scenario/scenario_document.h"

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

class RunEngine;
struct TrainedModel;

/// How a search keeps one of its runs short. None of this changes the training or its learning rate schedule.
/// The limits are checked at each record, and the evaluations follow searchIntervalS().
struct SearchLimits {
    /// A run that has not reached `stop.target_accuracy` is given up at this time on its clock.
    std::optional<double> cutoffS = {};
    std::optional<std::uint64_t> maxSteps = {};  ///< Likewise, for the steps of all workers.
    /// If true, the run does not end at `stop.target_accuracy`, but at twice the time that it took to get there.
    bool runsOn = false;
};

/// Options for executing a run that are not part of its scenario.
struct RunOptions {
    std::string folder;  ///< Run folder to create and fill. If empty, nothing is written.
    int threads = 0;     ///< Number of training threads, or 0 for one per core.
    /// If no worker can step, wait for a command that restores workers instead of ending the run.
    bool waitWhenStalled = false;
    /// Resume from the checkpoint in the folder. The stop limits and the location of the data may differ from the
    /// original run.
    bool resume = false;
    bool writesCheckpoints = true;   ///< Whether checkpoints are written to the folder.
    bool writesPredictions = false;  ///< Whether predictions.csv is written to the folder at the end.
    /// Whether the local models that are scored at the end are written to the folder; see localModelFile().
    bool writesLocalModels = true;
    /// Whether the model files in the folder contain the backbone. If not, they hold the head and name the backbone.
    bool writesBackbone = true;
    /// If true and there is a validation set, the evaluations before the final one measure nothing but
    /// MetricsRow::validationScore. That is all that tuning needs, at a fraction of the cost.
    bool testsOnlyAtEnd = false;
    std::optional<SearchLimits> search = {};  ///< Only for a run on one PC.
    /// Simulated clock only: time stops at this value until runUntil() moves it.
    double horizonS = std::numeric_limits<double>::infinity();
    double pace = 0.0;  ///< Initial value for setPace(), effective from the first step.
    LogLevel logLevel = LogLevel::info;
    /// The few workers whose steps and waits are reported as RunDelta::activities.
    std::vector<int> tracedWorkers = {};
    /// Whether the records of a run on the playground's points carry decision maps. No result depends on this.
    bool drawsDecisionMaps = false;
    /// Whether a run on one PC with `training.running_average` also measures MetricsRow::latestScore. That doubles the
    /// cost of an evaluation, and no other result depends on it.
    bool testsLatestModels = false;
    /// The document from which the scenario was made. The folder's scenario.json keeps what only the document holds.
    std::optional<ScenarioDocument> document = {};
};

/// Selects one of the models of a run for export or evaluation.
struct ModelChoice {
    /// The output model: the server's if there is one, and otherwise the average of the largest set of live workers
    /// that can reach each other. For training alone, that is the model of the first live worker.
    static constexpr int kOutput = -1;
    static constexpr int kBest = -2;        ///< The output model with the best validation score so far.
    static constexpr int kBeforeLoss = -3;  ///< The output model from just before workers were lost.
    /// Only for the folder of a run: the one of those three that does best on the validation set or, if there is none,
    /// on training samples of all sites.
    static constexpr int kDefault = -4;
    int worker = kOutput;  ///< A worker index, or one of the constants above.
};

/// Returns the error for ModelChoice::kBest in a run without a validation set. The test set must not choose a model.
Error noBestModelError();
Error noModelBeforeLossError();  ///< For ModelChoice::kBeforeLoss in a run that has none.

/// Returns how long one training step of \p scenario takes on one core of this PC [ms], as `workers.step_ms` =
/// "measure" would find. Blocks for some steps. \p dataset is as for Run::start().
Result<double> measureStepMs(Scenario scenario, DatasetPtr dataset);

/// Returns the indices of the test samples on which every evaluation reports each worker's answer: the first of each
/// class in the order of evaluation, for at most six evenly spaced classes. They depend only on the data.
std::vector<std::uint32_t> exampleSamples(const Dataset& dataset);

/// Returns true if a run of \p scenario does what RunOptions::testsLatestModels asks for.
inline bool testsLatestModels(const Scenario& scenario, const RunOptions& options)
{
    return options.testsLatestModels && scenario.usesRunningAverage() && scenario.clock != Clock::distributed;
}

/// Options for an on-demand evaluation with Run::evaluate().
struct EvaluateOptions {
    int samples = 0;   ///< Number of test images, stratified by class, or 0 for all.
    int mistakes = 0;  ///< Number of misclassified images to report, starting with the first.
    /// Called on the calling thread every few hundred images with the completed fraction. Return false to cancel.
    std::function<bool(double share)> progress = {};
    bool onValidation = false;   ///< Use the validation split instead of the test split.
    bool probabilities = false;  ///< Also fill Evaluation::probabilities and the sample index of each of its rows.
};

/// One execution of a scenario: worker replicas, network, recorder.
///
/// Threading: all members may be called from any one controlling thread; drain(), post() and the
/// flow controls never wait for training. Ownership: the destructor stops the run and joins its
/// threads, so it blocks until the run is evaluated and written.
class Run {
public:
    /// Validates the scenario against the data and starts the workers. Fails if they do not fit together, or if the
    /// folder cannot be written or is not empty.
    /// With RunOptions::resume, continues the run in the folder. That fails if the run has no readable checkpoint, used
    /// a different scenario or has finished (FailureKind::alreadyFinished).
    /// \param dataset  may be null for workloads without data
    static Result<std::unique_ptr<Run>> start(const Scenario& scenario, DatasetPtr dataset, const RunOptions& options);

    virtual ~Run();
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;

    void pause();
    void resume();
    /// Ends the run after the steps in flight, evaluates it briefly, and writes everything. Does not block.
    void requestStop();
    /// Like requestStop(), but other nodes continue, and a final evaluation that has begun is not cut short.
    void leave();
    /// Simulated clock only: limits the speed to this many virtual seconds per real second. 0, the default, means as
    /// fast as possible. With a pace, time also passes while the run is stalled.
    void setPace(double timesRealTime);
    /// Blocks until the run's time reaches \p untilS and all events due by then are processed, or until the run ends.
    /// The simulated clock then stops until the next call; the live clock keeps running. Must not be called while
    /// paused.
    /// \return false if the run has ended
    bool runUntil(double untilS);
    void setHorizon(double untilS);  ///< Like runUntil(), but returns at once, and may be called while paused.
    /// Simulated clock only: while this is on, the run reports its WholeExchanges, and pauses after each instant that
    /// has one.
    void setSingleStepping(bool isOn);
    /// Applies a fault or a new setting immediately; its `atS` is ignored. It is recorded in events.csv.
    /// One that concerns only replicas that this run does not have is dropped silently.
    void post(const Intervention& command);
    /// Ends interventions early, given their IDs, and restores the conditions that applied before them. Those that have
    /// already ended are ignored.
    void endInterventions(const std::vector<std::uint64_t>& interventionIds);
    /// From now on, tests the model of \p worker at every evaluation and at the end, so that its WorkerRow has scores
    /// while it is alive. If an evaluation would have left it out, it enters no mean and no minimum. Does not block.
    /// It has no effect for a worker that the run does not have, or on several PCs, where 64 workers are tested anyway.
    void keepEvaluating(int worker);

    /// Moves everything produced since the last call into \p update, replacing its vectors. A resumed run first
    /// delivers its earlier records and events.
    void drain(RunUpdate& update);

    /// Blocks until the run has ended and all files are written.
    const Summary& wait();
    /// True once wait() would not block.
    [[nodiscard]] bool hasEnded() const;
    /// The scenario with every default filled in.
    [[nodiscard]] const Scenario& scenario() const;

    /// Writes a model as ONNX or, depending on the file extension, as safetensors. See writeModel() for the model's
    /// input, and for the files that are written beside it.
    /// During a run, the workers keep training, and each one's parameters are copied between two of its updates. Each
    /// write is atomic: a partial file never appears.
    /// \param site  If not empty, the model is set to this site; see selectSite().
    Result<void> exportModel(const std::string& path, ModelChoice choice, const std::string& site = {});
    Result<TrainedModel> trainedModel(ModelChoice choice);  ///< Returns what exportModel() would write.
    /// Evaluates a model on the test images, with its parameters copied as exportModel() does. Fails for workloads
    /// without images and if `progress` cancels.
    /// Threading: blocks; may be called from any thread, also after the run has ended.
    Result<Evaluation> evaluate(ModelChoice choice, const EvaluateOptions& options = {});

protected:
    /// The subclass owns the control thread, which takes \p engine through its stages.
    explicit Run(std::unique_ptr<RunEngine> engine);
    /// Issues a command to the whole run, across all of its processes.
    virtual void submit(RunCommand command) = 0;

    std::unique_ptr<RunEngine> m_engine;
};

}  // namespace gossip
