// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/dataset.h>
#include <gossip/records.h>
#include <gossip/run.h>
#include <gossip/run_files.h>
#include <gossip/scenario.h>
#include <gossip/time_left.h>

#include <QObject>
#include <QString>
#include <QTimer>

#include <cstdint>
#include <memory>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

namespace gossip {
class Station;
}

namespace gossip::ui {

class DatasetLoader;

/// Why a run failed or could not begin, where something is known to help (gossip/failure.h).
struct RunFailure {
    gossip::FailureKind kind = gossip::FailureKind::other;
    gossip::Message what;
    gossip::Scenario scenario;
    QString folder;  ///< empty: it had none
};

/// The run that is watched: one under way, one that has ended, or one that a folder holds. All are told alike, so that
/// views need not know which it is: started(), updated() from the run's beginning on, ended().
///
/// Threading: lives on the window's thread; reads data and folders on a thread of its own.
/// Ownership: the destructor cancels reading, stops the run and joins both.
class RunSession : public QObject {
    Q_OBJECT
public:
    /// idle: nothing was run yet with the scenario being edited; loading: data or files are read; then as the engine's
    /// run states.
    enum class Phase { idle, loading, running, paused, stopping, ended };
    Q_ENUM(Phase)

    /// \param data  must outlive the session
    explicit RunSession(DatasetLoader& data, QObject* parent = nullptr);
    ~RunSession() override;

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isActive() const { return m_phase != Phase::idle && m_phase != Phase::ended; }
    /// Running or paused: something can be done to it.
    [[nodiscard]] bool isUnderWay() const { return m_phase == Phase::running || m_phase == Phase::paused; }
    [[nodiscard]] bool isShared() const { return isActive() && m_station != nullptr; }  ///< with other PCs
    /// Whether there is a run to look at: one that was started here, or a folder's.
    [[nodiscard]] bool hasRun() const { return m_hasRun; }

    // Of the current or last run.
    [[nodiscard]] const gossip::Scenario& scenario() const { return m_scenario; }
    [[nodiscard]] const gossip::RunUpdate& latest() const { return m_latest; }
    [[nodiscard]] const gossip::Summary* summary() const { return m_summary ? &*m_summary : nullptr; }  ///< at the end
    [[nodiscard]] const gossip::DatasetPtr& dataset() const { return m_dataset; }                       ///< may be null
    [[nodiscard]] const QString& folder() const { return m_folder; }
    /// Of the last run or start; empty: it did not fail, or nothing is known to help.
    [[nodiscard]] const std::optional<RunFailure>& failure() const { return m_failure; }
    /// The engine's, with its models: null for a folder's. Kept after its end; whoever works with it on another thread
    /// keeps it alive when the next run replaces it.
    [[nodiscard]] const std::shared_ptr<gossip::Run>& live() const { return m_run; }

    /// Of real time, until it is over by itself; empty: nobody knows, or nothing goes on.
    [[nodiscard]] std::optional<double> secondsLeft() const;
    /// It was ended by somebody, and its folder has all that it needs to go on.
    [[nodiscard]] bool canGoOn() const;

    /// Its scenario with what was disturbed on its timeline; it repeats the disturbances.
    bool saveReplay(const QString& path, QString* why) const;

    /// Simulated clock: virtual seconds in a second of real time at most; 0: as fast as possible. Kept for the next
    /// runs.
    [[nodiscard]] double pace() const { return m_pace; }
    void setPace(double timesRealTime);

    /// Reads the data if need be, then runs. Like the next two, not while a run is active.
    /// \param paused  one step of every worker, then it stands
    void start(const gossip::Scenario& scenario, bool paused = false);
    /// Goes on with the run of a folder, from its newest checkpoint. What it did before is told first.
    void goOn(const QString& folder, const gossip::Scenario& scenario);
    /// Watches a run on several PCs. \param begins  it is started there first; else \p scenario is of the one there is
    void share(std::shared_ptr<gossip::Station> station, const gossip::Scenario& scenario, bool begins);
    /// Shows the run that a folder holds. failed() when it cannot be read.
    void open(const QString& folder);
    /// Another scenario is being edited: nothing was run with that yet.
    void rest();
    /// What helped the last run does not help another scenario.
    void forgetFailure() { setFailure({}); }

    // As the engine's functions of these names. Nothing happens, and they return 0, when no run goes on.
    std::uint64_t post(const gossip::Fault& command);
    std::uint64_t takeBack(std::uint64_t command);
    std::uint64_t end(const std::vector<std::uint64_t>& disturbances);
    std::uint64_t restoreAll();
    /// Puts \p faults in place of what the run's timeline still has to come; scenario() has them from then on.
    /// \return false: no run goes on, or it would not take them
    bool setTimeline(const std::vector<gossip::Fault>& faults, QString* why);

public Q_SLOTS:
    void pause();
    void resume();
    void step();  ///< one step of every worker
    void stop();
    void leave();  ///< as stop(), but other PCs go on

Q_SIGNALS:
    void phaseChanged(gossip::ui::RunSession::Phase phase);
    void loadProgress(double share);
    void started();                                 ///< before the first updated()
    void updated(const gossip::RunUpdate& update);  ///< at most 30 times a second; one complete update
    void timelineChanged();                         ///< of the run that goes on
    void paceChanged();
    void ended();                          ///< after the last updated(); summary() is set
    void failed(const QString& sentence);  ///< could not start, or the run failed
    void failureChanged();                 ///< before ended() and failed()

private:
    struct Prepared;
    void setPhase(Phase next);
    void begin(const gossip::Scenario& scenario, const QString& folder, bool resume);
    /// Does \p work on the preparation thread.
    template <class Work>
    void load(Work&& work);
    [[nodiscard]] bool mayCommand();
    gossip::Result<std::unique_ptr<gossip::Run>> launch(const gossip::DatasetPtr& dataset,
                                                        const gossip::RunOptions& options, const std::stop_token& stop);
    void backToLastRun();
    void prepare(const std::stop_token& stop, const gossip::RunOptions& options);
    void adopt(Prepared prepared);
    void show(gossip::RunFiles files);
    void tell(gossip::RunFiles past, gossip::RunState end);
    void poll();
    void finish();
    void keepSummary(gossip::Summary summary);
    void setFailure(std::optional<RunFailure> failure);

    DatasetLoader& m_data;
    Phase m_phase = Phase::idle;
    bool m_hasRun = false;
    gossip::Scenario m_scenario;
    gossip::RunUpdate m_latest;
    std::optional<gossip::Summary> m_summary;
    std::optional<RunFailure> m_failure;
    gossip::DatasetPtr m_dataset;
    QString m_folder;
    std::pair<gossip::Scenario, QString> m_last;  ///< scenario and folder of the run before the one being loaded
    double m_pace = 0.0;
    bool m_startsPaused = false;
    bool m_stopAsked = false;
    gossip::TimeLeft m_left;
    bool m_hasPast = false;  ///< what the run did before it was resumed is still to be told
    QTimer m_timer;
    std::shared_ptr<gossip::Station> m_station;  ///< while a run on several PCs is active
    bool m_beginsThere = false;
    std::shared_ptr<gossip::Run> m_run;
    std::jthread m_preparation;  // last: joined before what it reports to is gone
};

}  // namespace gossip::ui
