// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"
#include "ui/common/background_job.h"
#include "ui/lab/session/lab_run.h"
#include "ui/lab/session/rule_session.h"
#include "ui/lab/session/run_session.h"

#include <QObject>

#include <string>
#include <vector>

namespace gossip {
struct NodeStatus;
}

namespace gossip::ui {

class PcSession;

/// Where the Lab runs. A PC that is `following` shows its leader's run, and cannot change it.
enum class LabPlace { thisPc, leading, following };

/// The state of the Lab: one experiment, with the settings of its next run and its last few runs. It outlives the
/// widgets that show it.
///
/// Threading: GUI thread only.
class LabSession : public QObject {
    Q_OBJECT
public:
    static constexpr std::size_t kMaxRuns = 4;  ///< A lesson keeps one run per step instead.

    /// \param loader  Must outlive the session.
    explicit LabSession(DatasetLoader& loader, QObject* parent = nullptr);

    /// Begins another experiment. The active run is stopped and saved, and the earlier runs are forgotten. An example
    /// gets its rival.
    void load(const ScenarioDocument& experiment);
    /// Like load(), but the runs that have ended stay. Until the next load(), each new run gets the number \p step,
    /// which counts from 1, and replaces the earlier run of that step.
    void loadLessonStep(int step, const std::vector<LessonStep>& steps);
    [[nodiscard]] bool isInLesson() const { return m_lessonStep > 0; }
    /// Like load(), and then shows the run in \p folder. Errors are reported by RunSession::failed().
    void openFolder(const QString& folder);
    /// An experiment that is set aside, for example during a lesson.
    struct Snapshot {
        ScenarioDocument experiment;
        ScenarioDocument document;
        std::vector<LabRunPtr> runs;  ///< Only those that have ended.
        std::string rival = {};
    };
    [[nodiscard]] Snapshot snapshot() const;
    void restore(const Snapshot& snapshot);  ///< Like load().
    /// Loads the experiment and settings that were last saved, or else the default example.
    void restoreSettings();
    void saveSettings() const;

    [[nodiscard]] const ScenarioDocument& experiment() const { return m_experiment; }  ///< As it was loaded.
    [[nodiscard]] const ScenarioDocument& document() const { return m_document; }      ///< With the user's changes.
    [[nodiscard]] const Scenario& settings() const { return m_document.scenario(); }   ///< What start() would run.
    /// Replaces the settings of the next run. The active run is not affected.
    void setDocument(const ScenarioDocument& document);
    /// Like setDocument(), for a change that the map does not depend on. The selected run stays on it.
    void adjustDocument(const ScenarioDocument& document);
    [[nodiscard]] RuleSession& rules() { return m_rules; }
    [[nodiscard]] const RuleSession& rules() const { return m_rules; }
    /// Returns why neither the next run nor its rival can use the key \p path, translated. It is empty if one can.
    [[nodiscard]] QString whyNoEffect(const std::string& path) const;
    /// Changes one key; see withField(). The gossip probability and the network's loss, latency and bandwidth also
    /// act on the run in progress.
    /// \return A translated error, or an empty string on success.
    QString setField(const std::string& path, const std::string& json);

    /// Starts a run of settings(). A run that is stopping is evaluated and saved meanwhile.
    void start();
    /// Returns the protocol that start() races against, or an empty string.
    [[nodiscard]] std::string rivalProtocol() const
    {
        return m_rivalProtocol == settings().protocol.id || place() == LabPlace::leading ? "" : m_rivalProtocol;
    }
    void setRivalProtocol(const std::string& id);
    /// Starts, pauses or resumes, and ends single stepping.
    void startOrPause();
    /// Stops the active run and starts another. It does nothing on a PC that follows its leader.
    void restart();
    /// Shows the next exchange, for which the run starts or proceeds if necessary.
    void nextExchange();
    /// Returns the exchange at which the run has paused, or null.
    [[nodiscard]] const Mix* shownMix() const;
    [[nodiscard]] bool canReplay() const;
    /// Runs the selected run or race again, with everything that the user did during it.
    void replay();
    /// Returns the selected run and its opponent in a race, in the order of runs().
    [[nodiscard]] std::vector<LabRunPtr> shownRuns() const;
    /// What the Lab has set up, for repeating it elsewhere.
    struct Setup {
        Result<ScenarioDocument> document;
        std::string rival;  ///< The protocol that the document's races against, or an empty string.
        LabRunPtr run;      ///< The run that it repeats, or null if it is the next run's.
    };
    /// Returns the selected run or race with everything that the user did during it, unless the user has set up
    /// something else since then.
    [[nodiscard]] Setup shownSetup() const;
    /// Gives access to the phase and failures of the active run, and pauses, stops and disturbs it.
    [[nodiscard]] RunSession& control() { return m_control; }
    [[nodiscard]] const RunSession& control() const { return m_control; }

    /// Lets the Lab run on the PCs of \p pcs, and follow the runs of their leader. \p pcs must outlive the session.
    void setPcs(const PcSession& pcs);
    [[nodiscard]] const NodeStatus& pcs() const;  ///< Only after setPcs().
    [[nodiscard]] LabPlace place() const { return isInLesson() ? LabPlace::thisPc : m_place; }
    /// For the leader: ends the active run, and starts this and all later ones on the connected PCs.
    void startOnPcs();
    void returnToThisPc();  ///< Ends this PC's part in the active run.

    [[nodiscard]] const std::vector<LabRunPtr>& runs() const { return m_runs; }  ///< The newest is last.
    /// Returns the run that is shown, inspected and exported. It is null while the settings are shown instead.
    [[nodiscard]] const LabRunPtr& selected() const { return m_selected; }
    void select(const LabRunPtr& run);
    /// Returns the selected run if it accepts commands, and otherwise null.
    [[nodiscard]] LabRunPtr runInProgress() const;
    /// These return the scenario and the data of the selected run, or else of the settings. The data may be null.
    [[nodiscard]] const Scenario& shownScenario() const { return m_selected ? m_selected->scenario : settings(); }
    [[nodiscard]] DatasetPtr shownDataset() const;
    [[nodiscard]] bool isLoadingPreview() const;  ///< True while shownDataset() is on its way.

Q_SIGNALS:
    void settingsChanged();
    /// A run has started or ended, or selected(), shownScenario() or shownDataset() has changed.
    void runsChanged();
    /// The newest run has received \p update. Emitted at most 30 times a second.
    void updated(const gossip::RunUpdate& update);
    void runEnded(const gossip::ui::LabRunPtr& run);  ///< Only for the newest run of this experiment.
    void pcsChanged();      ///< Is emitted several times a second while the Lab is on several PCs.
    void leaderRunBegan();  ///< The Lab is about to follow it. A lesson must end at once.

private:
    void setPlace(LabPlace place);
    void onPcsChanged();
    void onStarted();
    std::shared_ptr<LabRun> addRun(int step, const Scenario& scenario, const QString& folder,
                                   std::shared_ptr<Run> engine);
    [[nodiscard]] int rivalStep() const;  ///< Counts from 1, and is 0 if there is none.
    void forgetSupersededRuns();
    void onEnded();
    void awaitEnd(const std::shared_ptr<Run>& engine, const std::weak_ptr<LabRun>& shown);
    void whenIdle(std::function<void()> action);
    void loadPreview();

    DatasetLoader& m_loader;
    RunSession m_control;
    const PcSession* m_pcs = nullptr;
    LabPlace m_place = LabPlace::thisPc;
    std::optional<std::uint64_t> m_followedRun;
    ScenarioDocument m_experiment;
    ScenarioDocument m_document;
    RuleSession m_rules{*this};
    std::vector<LabRunPtr> m_runs;
    int m_lessonStep = 0;  ///< 0 outside a lesson.
    std::vector<LessonStep> m_steps;
    std::deque<Mix> m_mixes;  ///< Those of one instant are shown one after the other.
    LabRunPtr m_selected;
    bool m_hasNewSettings = false;       ///< True if the next run has been changed since m_selected was selected.
    std::shared_ptr<LabRun> m_active;    ///< Receives the updates. Null if they belong to an earlier experiment.
    std::function<void()> m_nextAction;  ///< Waits for the active run to end.
    std::string m_rivalProtocol;
    std::shared_ptr<LabRun> m_activeRival;
    std::vector<std::string> m_changedKeys;  ///< For the run that is starting.
    bool m_isReplaying = false;
    DatasetSpec m_previewSpec;
    DatasetPtr m_preview;  ///< The data of m_previewSpec, loaded so that the map has images before the first run.
    BackgroundJob m_previewJob;
    BackgroundJob m_endings;  ///< Waits for the runs that were still ending when the next one started.
};

}  // namespace gossip::ui
