// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/failure.h"
#include "ui/common/background_job.h"
#include "ui/lab/session/sources/race_source.h"
#include "ui/lab/session/sources/run_source.h"

#include <QObject>
#include <QString>
#include <QTimer>

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace gossip {
class Node;
struct JoinedRun;
}  // namespace gossip

namespace gossip::ui {

class DatasetLoader;
class SavedSource;

/// Describes why a run failed or could not start, for failures that have a known remedy (see FailureKind), or why its
/// result cannot be trusted (see RunWarning).
struct RunFailure {
    std::variant<FailureKind, RunWarning> kind;
    LocalizedText what;
    std::vector<Remedy> remedies = {};
    QString folder = {};  ///< Empty if the run had no folder.
    int ruleLine = 0;     ///< See Summary::ruleLine.

    [[nodiscard]] bool isInRule() const { return kind == decltype(kind)(FailureKind::rule); }
    [[nodiscard]] bool isWarning() const { return std::holds_alternative<RunWarning>(kind); }
};

/// Takes one RunSource at a time through its phases, and turns what it yields into signals. Every source gives the
/// same signals, so views need not tell them apart: started(), then updated() from the beginning of the run, then
/// ended().
///
/// Threading: lives on the GUI thread. Datasets and folders are read on a background thread.
/// Ownership: the destructor cancels loading. A run on this PC ends in the background when its last owner lets go.
class RunSession : public QObject {
    Q_OBJECT
public:
    /// `idle` means that no run has started, and `loading` that data or files are being read. The other phases
    /// correspond to the engine's run states.
    enum class Phase { idle, loading, running, paused, stopping, ended };
    Q_ENUM(Phase)

    /// \param loader  Must outlive the session.
    explicit RunSession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isActive() const { return m_phase != Phase::idle && m_phase != Phase::ended; }
    /// Returns true if the run is running or paused, and therefore accepts commands.
    [[nodiscard]] bool isInProgress() const { return m_phase == Phase::running || m_phase == Phase::paused; }
    /// Returns true if the active run spans several PCs.
    [[nodiscard]] bool isDistributed() const { return activePlace() != LabPlace::thisPc; }

    /// Returns the source that started() was last emitted for. Before that, it has one empty run.
    [[nodiscard]] const RunSource& source() const { return *m_source; }
    /// Returns the run that the user set up, which is the only one except in a race.
    [[nodiscard]] const SourceRun& mainRun() const { return m_source->runs().front(); }
    /// Returns the failure or warning of the last run or start attempt, or nullopt if it had none with a known remedy.
    [[nodiscard]] const std::optional<RunFailure>& failure() const { return m_failure; }
    /// Clears failure(), whose remedy does not apply to another scenario.
    void clearFailure() { setFailure({}); }

    /// The limited paces that the user can choose, in ascending order.
    static constexpr std::array kPaces{0.01, 0.05, 0.25, 1.0, 4.0, 16.0};
    /// Limits the simulated clock to this many virtual seconds per real second; 0 means as fast as possible. The
    /// setting carries over to later runs. Without one, paceFor() chooses.
    void setPace(std::optional<double> timesRealTime);
    /// Returns the pace that was set. By default, only races and examples, which are there to be watched, have a limit.
    [[nodiscard]] double paceFor(const Scenario& scenario, bool isRace) const;
    /// While this is on, as in the demo and in lessons, new runs get temporary folders, which are deleted with them.
    void setRunsTemporary(bool isOn);
    /// See Run::setSingleStepping(). It also applies to the next run.
    void setSingleStepping(bool isOn);

    /// Loads the data if necessary and starts a run. This and the next five functions must not be called while a run
    /// is active.
    void start(const ScenarioDocument& document);
    /// Starts two runs on the data of \p document. All commands go to both, and the session ends when both have.
    void startRace(const ScenarioDocument& document, const RaceSource::Planner& plan);
    /// Resumes the run in \p folder from its latest checkpoint. Its earlier history is emitted first.
    void resumeFromCheckpoint(const QString& folder, const ScenarioDocument& document);
    /// Starts \p document on the PCs that \p leader leads, and sends them the live view.
    /// \param interventions  If given, they replace those of the document once it has a worker for each PC.
    void startOnPcs(const ScenarioDocument& document, const std::shared_ptr<Node>& leader,
                    const std::optional<std::vector<Intervention>>& interventions = {});
    /// Shows the leader's view of a run in which \p member trains.
    void follow(const JoinedRun& joined, const std::shared_ptr<Node>& member);
    /// Loads and displays the run in \p folder. Emits failed() if it cannot be read.
    void open(const QString& folder);
    /// Becomes idle at once if runs on this PC are only being evaluated and saved, which they go on doing. No further
    /// signal is about them, but source() stays until the next start.
    /// \return False if the session is in any other state, which is then unchanged.
    bool releaseEndingRuns();

    // These forward to the corresponding functions of gossip::Run. If no run is in progress, they do nothing, except
    // that a run that is still loading its data gets the commands of post() when it starts.
    void post(const Intervention& command);
    void endInterventions(const std::function<bool(const Intervention&)>& shouldEnd);

public Q_SLOTS:
    void pause();
    void resume();
    void stop();
    void leave();  ///< Like stop(), but a member of a run on several PCs stops only its own workers.

Q_SIGNALS:
    void phaseChanged(gossip::ui::RunSession::Phase phase);
    void loadProgress(double share);
    void started();  ///< Emitted before the first updated().
    /// Emitted at most 30 times a second, when every run of source() has a new update. \p update is the main run's.
    void updated(const gossip::RunUpdate& update);
    void ended();                         ///< Emitted after the last updated(), when the runs have their summaries.
    void failed(const QString& message);  ///< The run could not start, or has failed.
    void failureChanged();                ///< Emitted before ended() and failed().

private:
    using LoadHandler = std::function<void(const Result<void>& outcome)>;

    [[nodiscard]] LabPlace activePlace() const;
    void applyPace();
    [[nodiscard]] static double paceWithTimeToClick(const Scenario& scenario);
    [[nodiscard]] LaunchRequest launchRequest(const ScenarioDocument& document) const;
    void launch(const std::shared_ptr<LaunchedSource>& launched);
    void load(const std::shared_ptr<RunSource>& next, const LoadHandler& onLoaded);
    void abandonLoading();
    void onLaunched(const Result<void>& outcome);
    void onFolderRead(const SavedSource& saved, const Result<void>& outcome);
    void beginPolling();
    void poll();
    void followRunStates(bool isOver);
    void emitUpdate();
    void emitEnd();
    void releaseTemporaryRuns();
    void setPhase(Phase next);
    void setFailure(std::optional<RunFailure> failure);

    DatasetLoader& m_loader;
    Phase m_phase = Phase::idle;
    std::shared_ptr<RunSource> m_source;         ///< Never null.
    std::shared_ptr<RunSource> m_loadingSource;  ///< Replaces m_source if it loads successfully. Otherwise null.
    std::vector<Intervention> m_earlyCommands;   ///< Those that were posted during loading.
    std::optional<RunFailure> m_failure;
    std::optional<double> m_pace;
    bool m_isSingleStepping = false;
    bool m_areRunsTemporary = false;
    QTimer m_pollTimer;
    BackgroundJob m_loading;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
