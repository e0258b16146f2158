// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/compare/race.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/remote/session/run_view.h"
#include "engine/run/failure.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/metrics/records.h"
#include "engine/run/run.h"
#include "ui/common/background_job.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <cstdint>
#include <memory>
#include <optional>
#include <stop_token>
#include <utility>
#include <variant>
#include <vector>

namespace gossip {
class Node;
struct JoinedRun;
}  // namespace gossip

namespace gossip::ui {

class DatasetLoader;

/// Describes why a run failed or could not start, for failures that have a known remedy (see FailureKind), or why its
/// result cannot be trusted (see RunWarning).
struct RunFailure {
    std::variant<gossip::FailureKind, gossip::RunWarning> kind;
    gossip::LocalizedText what;
    std::vector<gossip::Remedy> remedies;
    QString folder;    ///< Empty if the run had no folder.
    int ruleLine = 0;  ///< See Summary::ruleLine.

    [[nodiscard]] bool isInRule() const { return kind == decltype(kind)(gossip::FailureKind::rule); }
    [[nodiscard]] bool isWarning() const { return std::holds_alternative<gossip::RunWarning>(kind); }
};

/// Returns the workers that the timeline shows: all of them, or an even sample of many.
std::vector<int> timelineWorkers(const Scenario& scenario);

/// The run being displayed: in progress, ended, or loaded from a run folder. All three emit the same signals, so views
/// need not distinguish them: started(), then updated() from the beginning of the run, then ended().
///
/// Threading: lives on the GUI thread. Datasets and folders are read on a background thread.
/// Ownership: the destructor cancels loading. A run on this PC ends in the background when its last owner lets go.
class RunSession : public QObject {
    Q_OBJECT
public:
    /// `idle` means that no run has started, and `loading` that data or files are being
    /// read. The other phases correspond to the engine's run states.
    enum class Phase { idle, loading, running, paused, stopping, ended };
    Q_ENUM(Phase)

    /// \param data  Must outlive the session.
    explicit RunSession(DatasetLoader& data, QObject* parent = nullptr);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isActive() const { return m_phase != Phase::idle && m_phase != Phase::ended; }
    /// Returns true if the run is running or paused, and therefore accepts commands.
    [[nodiscard]] bool isInProgress() const { return m_phase == Phase::running || m_phase == Phase::paused; }
    /// True if the active run spans several PCs.
    [[nodiscard]] bool isDistributed() const { return isActive() && (m_writer || m_reader); }

    // The following accessors refer to the current or last run.
    [[nodiscard]] const gossip::Scenario& scenario() const { return m_scenario; }
    /// Returns what the user set up. scenario() follows from it, as do those of a race and of a run on several PCs.
    [[nodiscard]] const ScenarioDocument& document() const { return m_document; }
    [[nodiscard]] const gossip::RunUpdate& latest() const { return m_latest; }
    /// Null until the run has ended.
    [[nodiscard]] const gossip::Summary* summary() const { return m_summary ? &*m_summary : nullptr; }
    [[nodiscard]] const gossip::DatasetPtr& dataset() const { return m_dataset; }  ///< May be null.
    [[nodiscard]] const QString& folder() const { return m_folder; }
    /// Returns the failure or warning of the last run or start attempt, or nullopt if it had none with a known remedy.
    [[nodiscard]] const std::optional<RunFailure>& failure() const { return m_failure; }
    /// Returns the engine's run, which holds the models, or null for a run loaded from a folder. It stays available
    /// after the run has ended. Code that uses it on another thread must copy the pointer, because the next run
    /// replaces it.
    [[nodiscard]] const std::shared_ptr<gossip::Run>& engineRun() const { return m_run; }

    /// The second run of a race.
    struct Rival {
        std::shared_ptr<gossip::Run> run;  ///< Null if there is no race.
        QString folder;
        gossip::RunUpdate latest;  ///< Is renewed with every updated().
    };
    [[nodiscard]] const Rival& rival() const { return m_rival; }

    /// Limits the simulated clock to this many virtual seconds per real second; 0 means as fast as possible. The
    /// setting carries over to later runs. Without one, only the playground, which is there to be watched, has a limit.
    void setPace(std::optional<double> timesRealTime);
    /// While this is on, as in the demo and in lessons, new runs get temporary folders, which are deleted with them.
    void setRunsTemporary(bool isOn);
    /// See Run::setSingleStepping(). It also applies to the next run.
    void setSingleStepping(bool isOn);

    /// Loads the data if necessary and starts a run. This and the next five functions must not be called while a run
    /// is active.
    void start(const ScenarioDocument& document);
    /// Makes the scenarios of a race once the data are loaded. It is called on a background thread.
    using RacePlanner = std::function<Result<std::array<Scenario, 2>>(const DatasetPtr&)>;
    /// Starts two runs on the data of \p document. All commands go to both, and the session ends when both have.
    void startRace(const ScenarioDocument& document, const RacePlanner& plan);
    /// Resumes the run in \p folder from its latest checkpoint. Its earlier history is emitted first.
    void resumeFromCheckpoint(const QString& folder, const ScenarioDocument& document);
    /// Starts \p document on the PCs that \p leader leads, and sends them the live view.
    void startOnPcs(const ScenarioDocument& document, const std::shared_ptr<Node>& leader);
    /// Shows the leader's view of a run in which \p member trains. The summary and the models are the member's own.
    void follow(const JoinedRun& joined, const std::shared_ptr<Node>& member);
    /// Loads and displays the run in \p folder. Emits failed() if it cannot be read.
    void open(const QString& folder);
    /// Becomes idle at once if runs on this PC are only being evaluated and saved, which they go on doing. No further
    /// signal is about them, but engineRun() and rival() stay until the next start.
    /// \return False if the session is in any other state, which is then unchanged.
    bool releaseEndingRuns();
    /// Clears failure(), whose remedy does not apply to another scenario.
    void clearFailure() { setFailure({}); }

    // These forward to the corresponding functions of gossip::Run. If no run is in progress, they do nothing, except
    // that a run that is still loading its data gets the commands of post() when it starts.
    void post(const gossip::Fault& command);
    void endFaults(const std::function<bool(const Fault&)>& shouldEnd);

public Q_SLOTS:
    void pause();
    void resume();
    void stop();
    void leave();  ///< Like stop(), but a member of a run on several PCs stops only its own workers.

Q_SIGNALS:
    void phaseChanged(gossip::ui::RunSession::Phase phase);
    void loadProgress(double share);
    void started();                                 ///< Emitted before the first updated().
    void updated(const gossip::RunUpdate& update);  ///< Emitted with one complete update, at most 30 times a second.
    void ended();                                   ///< Emitted after the last updated(); summary() is available.
    void failed(const QString& message);            ///< The run could not start, or has failed.
    void failureChanged();                          ///< Emitted before ended() and failed().

private:
    struct PreparedRun;
    void setPhase(Phase next);
    [[nodiscard]] double pace() const { return m_pace.value_or(m_scenario.dataset.isPoints() ? 1.0 : 0.0); }
    void begin(const ScenarioDocument& document, const QString& folder, bool resume, const RacePlanner& plan = {});
    QString reserveFolder(FolderReservation& reservation, const Scenario& scenario, const std::string& prefix) const;
    void submit(const Race::Action& action);
    void end(void (Run::*request)());
    /// Enters the loading phase and runs \p work on the preparation thread.
    void load(const BackgroundJob::CancelableWork& work);
    Result<std::shared_ptr<Run>> launch(const DatasetPtr& dataset, const RunOptions& options,
                                        const std::stop_token& stop);
    void restorePreviousRun();
    BackgroundJob::Completion prepare(const std::stop_token& stop, const gossip::RunOptions& options,
                                      const RacePlanner& plan, const QString& rivalFolder);
    Result<void> launchRace(const RacePlanner& plan, RunOptions options, PreparedRun& prepared) const;
    void onPrepared(PreparedRun prepared);
    void showRunFiles(gossip::RunFiles files);
    void emitHistory(gossip::RunFiles past, gossip::RunState end);
    void poll();
    [[nodiscard]] bool drainRuns();
    [[nodiscard]] bool drainLeadersView();
    void finish();
    void releaseTemporaryRuns();
    void setSummary(gossip::Summary summary);
    void setFailure(std::optional<RunFailure> failure);

    DatasetLoader& m_datasetLoader;
    Phase m_phase = Phase::idle;
    ScenarioDocument m_document;
    gossip::Scenario m_scenario;
    gossip::RunUpdate m_latest;
    std::optional<gossip::Summary> m_summary;
    std::optional<RunFailure> m_failure;
    gossip::DatasetPtr m_dataset;
    QString m_folder;
    /// The scenario and folder of the run before the one being loaded.
    std::pair<gossip::Scenario, QString> m_previous;
    gossip::FolderReservation m_reservation;
    std::optional<double> m_pace;
    bool m_isSingleStepping = false;
    bool m_areRunsTemporary = false;
    bool m_isFolderTemporary = false;  ///< For the latest run, or the one that is starting.
    bool m_stopRequested = false;
    bool m_historyPending = false;  ///< True if the history of a resumed run has not been emitted yet.
    std::vector<Fault> m_earlyCommands;
    QTimer m_timer;
    std::weak_ptr<Node> m_node;
    std::optional<RunViewWriter> m_writer;  ///< Set while this PC leads a run.
    std::optional<RunViewReader> m_reader;  ///< Set while it follows one.
    QDeadlineTimer m_nextFrameDeadline;
    std::shared_ptr<gossip::Run> m_run;
    gossip::FolderReservation m_rivalReservation;
    Rival m_rival;
    std::optional<Race> m_race;
    BackgroundJob m_preparation;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
