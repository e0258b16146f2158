// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/dataset.h>
#include <gossip/disturbances.h>
#include <gossip/records.h>
#include <gossip/result.h>
#include <gossip/scenario.h>

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

namespace distributed {
class Part;
}

struct RunOptions {
    std::string folder;  ///< run folder to create and fill; empty: nothing is written
    int threads = 0;     ///< training threads; 0: one per core
    /// When nobody can step: wait for somebody who brings workers back, instead of ending
    bool waitWhenStalled = false;
    /// Go on from the folder's checkpoint; stop limits and the place of the data may differ from the run's
    bool resume = false;
    bool keepsState = true;  ///< writes checkpoints into the folder
    /// Simulated clock: time stands there until goUntil() moves it
    double horizonS = std::numeric_limits<double>::infinity();
    double pace = 0.0;  ///< as setPace(), from the first step on
    LogLevel logLevel = LogLevel::info;
    /// Distributed clock: what this process is of the run; a Station sets it (gossip/station.h)
    std::shared_ptr<distributed::Part> part = {};
};

/// How a run stands at one instant. Cheap to copy: workers and islands, no history.
struct RunStatus {
    RunState state = RunState::running;
    double timeS = 0.0;
    std::uint64_t steps = 0;
    double epochs = 0.0;
    double paceShare = 1.0;  ///< achieved ÷ asked pace (live: of paced workers' steps), over the last seconds
    std::vector<WorkerStatus> workers;      ///< one per worker
    std::optional<ServerStatus> server;     ///< of protocols that have one
    std::vector<std::vector<int>> islands;  ///< living workers that can reach each other; one entry: all can
    /// What is and was disturbed, and what is in force because of it: all() for bands and lists, isDown(), link(),
    /// sides() and so on for what is drawn. The same pointer as long as nothing has changed; never null in a run's own
    /// updates.
    std::shared_ptr<const Disturbances> disturbances;
    NetworkSpec network;       ///< `disturbances->network()`
    double probability = 0.0;  ///< `disturbances->highestProbability()`
    /// [s] How long everybody has been waiting for others while no message arrived; 0: somebody can step. Grows on a
    /// standstill that may still end (a cut with an end, a retry on its way), too.
    double standstillS = 0.0;
    std::uint64_t messagesSent = 0;
    std::uint64_t bytesSent = 0;
};

/// What happened between two looks at a run.
struct RunNews {
    std::vector<Record> records;         ///< never lost
    std::vector<Event> events;           ///< never lost
    std::vector<LossSample> losses;      ///< newest refused when nobody drains, and counted
    std::vector<MessageTrace> messages;  ///< as losses
    std::uint64_t lossesSkipped = 0;     ///< since the start
    std::uint64_t messagesSkipped = 0;   ///< since the start
};

/// How a run stands, and what happened since the last call of Run::drain().
struct RunUpdate {
    RunStatus now;
    RunNews news;
};

/// Which model to take out of a run.
struct ModelChoice {
    static constexpr int kOutput = -1;  ///< the protocol's output model (for gossip: the mean of the living workers)
    static constexpr int kBest = -2;    ///< the same as it was at the best evaluation so far
    int worker = kOutput;               ///< or one of these
};

/// How to evaluate a model by hand.
struct EvaluateOptions {
    int samples = 0;   ///< test pictures, with the classes in the whole set's proportions; 0: all
    int mistakes = 0;  ///< of the first pictures that are wrong, tell so many
    /// Told the share that is done after every few hundred pictures, on the calling thread; false gives up.
    std::function<bool(double share)> progress = {};
    bool onValidation = false;   ///< on the validation part instead of the test part
    bool probabilities = false;  ///< fills Evaluation::probabilities and `looked`
};

/// One execution of a scenario: worker replicas, network, recorder.
///
/// Threading: all members may be called from any one controlling thread; drain(), post() and the
/// flow controls never wait for training. Ownership: the destructor stops the run and joins its
/// threads; it may block for up to one minibatch per thread.
class Run {
public:
    /// Checks the scenario against the data and starts the workers.
    /// Fails when they do not fit together or the folder cannot be written (or is not empty). With `resume` the
    /// folder's run goes on; fails when it has no readable checkpoint, had another scenario or is finished. \param
    /// dataset  may be null for workloads without data
    static Result<std::unique_ptr<Run>> start(const Scenario& scenario, DatasetPtr dataset, const RunOptions& options);

    ~Run();
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;

    void pause();
    void resume();
    /// One step of every living worker, then paused again.
    void singleStep();
    /// Ends the run after the steps in flight; evaluates and writes everything. Does not block.
    void requestStop();
    /// The same of this process alone: on other PCs the run goes on.
    void leave();
    /// Simulated clock: so many virtual seconds in a second of real time at most; 0, as it starts: as fast as possible.
    void setPace(double timesRealTime);
    /// Blocks until the run's time is \p untilS and everything due by then is done, or the run has ended. A simulated
    /// clock stands from there on until the next call; the live clock goes on. Not while paused. \return false when the
    /// run has ended
    bool goUntil(double untilS);
    /// Applies a disturbance now; `atS` is ignored. Recorded in events.csv. \return the command's number, for
    /// takeBack()
    std::uint64_t post(const Fault& command);
    /// Takes one of the newest 1,000 commands back, exactly: what it began ends, what it ended is in force again for
    /// the time that it would still have had; a command that changed nothing leaves nothing to take back. Several are
    /// taken back in reverse order. In events.csv, too. \return this command's own number: taking that back does the
    /// earlier one again
    std::uint64_t takeBack(std::uint64_t number);
    /// Ends disturbances before their time, by Disturbance::id; those that are over already stay so. What was before
    /// them is back. \return as post()
    std::uint64_t end(const std::vector<std::uint64_t>& disturbances);
    /// Ends all that disturbs and brings everybody back, the diverged too: what remains is the scenario without its
    /// timeline so far; what is still to come of that stays planned. \return as post()
    std::uint64_t restoreAll();
    /// Puts \p faults in place of what is still to come of the timeline; those whose time is over are left out. Logged
    /// as "replanned". Fails, and changes nothing, when the scenario would not take them.
    Result<void> setTimeline(const std::vector<Fault>& faults);

    /// Whether records are to have instruments although the scenario does not record them; they cost some milliseconds
    /// each.
    void watch(bool on);

    /// Moves out what was produced since the last call; of a resumed run, first the records and events of before. The
    /// vectors of \p update are replaced.
    void drain(RunUpdate& update);

    /// Blocks until the run has ended and all files are written.
    const Summary& wait();
    /// True once wait() would not block.
    [[nodiscard]] bool hasEnded() const;
    /// The scenario with every default filled in.
    [[nodiscard]] const Scenario& scenario() const;
    /// How its precision was settled; empty: f32 was asked for.
    [[nodiscard]] const std::optional<PrecisionFinding>& precision() const;
    /// The scenario with the disturbances that acted so far, and what is still to come, on its timeline, for replaying.
    /// Once something was taken back or restored, disturbances that are over have their real duration as `for_s`.
    [[nodiscard]] Scenario recordedScenario() const;

    /// Writes a model as ONNX (input: 0–255 floats, N×C×H×W) or, by the file's ending, as safetensors; while running
    /// too, of the newest step boundary. Blocks until the workers reached one. Atomic: a half-written file never
    /// appears under \p path.
    Result<void> exportModel(const std::string& path, ModelChoice choice);
    /// The same from the newest state that a run has saved in its folder, while it goes on or after its end.
    /// \param scenario  the run's own. \return the time of that state
    static Result<double> exportSavedModel(const std::string& folder, const Scenario& scenario, DatasetPtr dataset,
                                           const std::string& path, ModelChoice choice);
    /// Evaluates a model on test pictures; same moment as exportModel would take. Blocks; safe from any thread, also
    /// after the end. Fails for workloads without pictures, and when `progress` gave up.
    Result<Evaluation> evaluate(ModelChoice choice, const EvaluateOptions& options = {});

private:
    struct Impl;
    explicit Run(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

/// Per-class scores from a confusion matrix.
std::vector<ClassScore> classScores(const std::vector<std::vector<std::uint64_t>>& confusion,
                                    const std::vector<std::string>& classNames);

}  // namespace gossip
