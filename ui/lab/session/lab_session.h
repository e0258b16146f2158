// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"
#include "ui/common/forms/network_dialog.h"
#include "ui/lab/session/dataset_preview.h"
#include "ui/lab/session/lab_lesson.h"
#include "ui/lab/session/lab_pcs.h"
#include "ui/lab/session/lab_run.h"
#include "ui/lab/session/lab_settings.h"
#include "ui/lab/session/rule_session.h"
#include "ui/lab/session/run_history.h"
#include "ui/lab/session/run_launcher.h"
#include "ui/lab/session/run_recorder.h"
#include "ui/lab/session/run_session.h"

#include <QObject>

#include <deque>
#include <functional>
#include <string>
#include <vector>

namespace gossip::ui {

/// The state of the Lab, which outlives the widgets that show it. Each of its parts has one job: settings() says what
/// to run, pcs() where, control() runs it, and history() keeps the runs. This class does what involves several of
/// them, such as loading an experiment or starting a run, and it tells the views when to refresh.
///
/// Threading: GUI thread only.
class LabSession : public QObject {
    Q_OBJECT
public:
    /// \param loader  Must outlive the session.
    explicit LabSession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] LabSettings& settings() { return m_settings; }
    [[nodiscard]] const LabSettings& settings() const { return m_settings; }
    [[nodiscard]] RuleSession& rules() { return m_rules; }
    [[nodiscard]] const RuleSession& rules() const { return m_rules; }
    [[nodiscard]] DatasetLoader& loader() const { return m_loader; }
    [[nodiscard]] LabPcs& pcs() { return m_pcs; }
    [[nodiscard]] const LabPcs& pcs() const { return m_pcs; }
    /// Gives access to the phase and the failures of the active run, and pauses it, stops it and injects faults.
    [[nodiscard]] RunSession& control() { return m_control; }
    [[nodiscard]] const RunSession& control() const { return m_control; }
    [[nodiscard]] RunHistory& history() { return m_history; }
    [[nodiscard]] const RunHistory& history() const { return m_history; }
    [[nodiscard]] const LabLesson& lesson() const { return m_lesson; }
    [[nodiscard]] NetworkDialog::Target networkTarget();  ///< Lets "My network…" change settings().

    // --- Experiments ---

    /// Begins another experiment. The active run is stopped and saved, and temporary runs are forgotten. An example
    /// gets its rival.
    void load(const ScenarioDocument& experiment);
    /// Like load(), but the temporary runs that have ended stay. Until the next load(), each new run gets the number \p
    /// step, which counts from 1, and replaces the earlier run of that step.
    void loadLessonStep(int step, const std::vector<LessonStep>& steps);
    /// Like load(), and then adds the run in \p folder to the list. Errors are reported by RunSession::failed().
    void openFolder(const QString& folder);
    /// Like load(), for settings that were set aside.
    void restore(const LabSettings::State& state);
    /// Loads what LabSettings::save() last wrote, or else the default example.
    void restoreSettings();
    /// Makes the settings of \p run, with its faults and its rival, those of the next run.
    /// \return A translated error, or an empty string on success.
    QString restoreSettingsOf(const LabRunPtr& run);
    /// While this is on, as in the demo and in lessons, the user's list of runs is set aside. New runs are not added to
    /// it, and their folders are deleted with them.
    void setRunsTemporary(bool isOn);

    // --- Running ---

    /// Starts a run of settings(), or a race if they have a rival. A run that is stopping is evaluated and saved
    /// meanwhile. It does nothing while a run of this experiment is loading, running or paused; see restart().
    void start();
    /// For the leader: ends the active run, and starts this and all later ones on the connected PCs.
    void startOnPcs();
    /// Starts, pauses or resumes, and ends single stepping.
    void startOrPause();
    /// Stops the active run and starts another. It does nothing on a PC that follows its leader.
    void restart();
    /// Shows the next exchange, for which the run starts or proceeds if necessary.
    void nextExchange();
    [[nodiscard]] bool canReplay() const { return m_launcher.canReplay(); }
    void replay() { m_launcher.replay(); }

    // --- What the views show ---

    /// Returns the selected run if it accepts commands, and otherwise null.
    [[nodiscard]] LabRunPtr runInProgress() const;
    /// These return the scenario and the data of the selected run, or else of the settings. The data may be null.
    [[nodiscard]] const Scenario& shownScenario() const;
    [[nodiscard]] DatasetPtr shownDataset() const;
    [[nodiscard]] bool isLoadingPreview() const;  ///< True while shownDataset() is on its way.
    /// Returns the runs that can be compared with the selected one, or else with the next, because their data are the
    /// same. In a lesson, those are all of its steps.
    [[nodiscard]] std::vector<LabRunPtr> comparableRuns() const;
    [[nodiscard]] std::vector<LabRunPtr> checkedRuns() const;  ///< Those of comparableRuns() that are checked.
    /// Returns checkedRuns() or, of more than kMaxDrawnRuns, the selected and the newest.
    [[nodiscard]] std::vector<LabRunPtr> drawnRuns() const;
    /// Returns why \p scenario cannot train on its data, or an empty string if it can or the data are not loaded yet.
    [[nodiscard]] QString whyCannotTrain(const Scenario& scenario) const;
    /// Returns the worker whose own curves are drawn, if the shown scenario has it.
    [[nodiscard]] std::optional<int> pickedWorker() const;
    /// Has the curves of \p worker drawn, and its model tested from now on.
    void pickWorker(std::optional<int> worker);
    [[nodiscard]] std::string waitingRival() const { return m_launcher.waitingRival(); }
    /// Returns the exchange at which the run has paused, or null.
    [[nodiscard]] const Mix* shownMix() const;
    /// Returns true if further exchanges have happened at the same instant. The map shows their effect already.
    [[nodiscard]] bool hasFurtherMixes() const { return m_pendingMixes.size() > 1; }
    /// What the Lab has set up, for repeating it elsewhere.
    struct Setup {
        Result<ScenarioDocument> document;
        std::string rival;  ///< The protocol that the document's protocol races against, or an empty string.
        LabRunPtr run;      ///< The run that it repeats, or null if these are the settings of the next run.
    };
    /// Returns the selected run or race with everything that the user did during it, unless the user has set up
    /// something else since then.
    [[nodiscard]] Setup shownSetup() const;

Q_SIGNALS:
    void settingsChanged();  ///< settings() or the place of pcs() has changed.
    /// A run has started or ended, or the selected run, shownScenario() or shownDataset() has changed.
    void runsChanged();
    /// The newest run has received \p update. Emitted at most 30 times a second.
    void updated(const gossip::RunUpdate& update);
    void pickedWorkerChanged();
    void runEnded(const gossip::ui::LabRunPtr& run);  ///< Only for the newest run of this experiment.

private:
    void connectControl();
    void connectSettings();
    void connectPcs();
    void connectHistory();
    void whenIdle(std::function<void()> action);
    void leaveExperiment();
    void chooseList();
    void requestShownCurves();
    void follow(const JoinedRun& joined);
    void leavePlace(bool changesExperiment);
    void onStarted();
    void onUpdated(const RunUpdate& update);
    void onEnded();

    DatasetLoader& m_loader;
    RunSession m_control;
    LabLesson m_lesson;
    LabPcs m_pcs{m_lesson};
    LabSettings m_settings{m_pcs};
    RuleSession m_rules{*this};
    RunHistory m_history;
    DatasetPreview m_preview;
    RunRecorder m_recorder{m_history, m_lesson, m_rules};
    RunLauncher m_launcher{m_control, m_recorder, m_settings, m_lesson, m_history};
    bool m_areRunsTemporary = false;
    std::string m_dataKeyOfSettings;  ///< See dataKeyOf().
    std::optional<int> m_pickedWorker;
    std::deque<Mix> m_pendingMixes;  ///< The exchanges of one instant, which nextExchange() shows one by one.
    /// True if the settings have changed since a run was last selected, so that shownSetup() prefers them to that run.
    /// Every change sets it, except one that the run in progress takes over. Each new run is selected, which clears it.
    bool m_hasNewSettings = false;
    std::function<void()> m_nextAction;  ///< Waits for the active run to end.
};

}  // namespace gossip::ui
