// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QCoreApplication>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

class LabLesson;
class LabPcs;
class LabSettings;
class RunHistory;
class RunRecorder;
class RunSession;

/// Decides how the Lab's next run begins: alone, as a race side by side or in turn, or as the replay of an earlier one.
/// Nothing may be launched while a run is active.
///
/// Threading: GUI thread only.
class RunLauncher {
    Q_DECLARE_TR_FUNCTIONS(RunLauncher)
public:
    /// All arguments must outlive the launcher.
    RunLauncher(RunSession& control, RunRecorder& recorder, const LabSettings& settings, const LabLesson& lesson,
                const RunHistory& history);

    void launchFromSettings();
    [[nodiscard]] bool canReplay() const;
    /// Runs the selected run or race again, with everything that the user did during it. It requires canReplay().
    void replay();

    /// Returns the protocol that runs next in a race whose runs take turns, or an empty string.
    [[nodiscard]] std::string waitingRival() const { return m_secondTurn ? m_secondTurn->protocol : std::string(); }
    /// Returns the function that launches the waitingRival() now that \p first has ended. It is empty if no rival
    /// waits, or if \p first has not finished.
    [[nodiscard]] std::function<void()> takeSecondTurn(const LabRunPtr& first);
    void cancelSecondTurn() { m_secondTurn.reset(); }

private:
    /// The rival of a race whose runs take turns. On real PCs they would otherwise compete for the links, and at full
    /// speed for the processor.
    struct SecondTurn {
        ScenarioDocument document;  ///< The settings as they were when the first run began.
        std::string protocol;
        std::vector<std::string> pcs = {};  ///< Empty for a race on this PC.
    };

    void launchSecondTurn(const SecondTurn& turn, const LabRun& first);
    void launchRace(const ScenarioDocument& document, const Scenario& first, const Scenario& second);

    RunSession& m_control;
    RunRecorder& m_recorder;
    const LabSettings& m_settings;
    const LabPcs& m_pcs;
    const LabLesson& m_lesson;
    const RunHistory& m_history;
    std::optional<SecondTurn> m_secondTurn;  ///< Set while the first run of such a race is under way.
};

}  // namespace gossip::ui
