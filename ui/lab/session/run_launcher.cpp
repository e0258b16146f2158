// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_launcher.h"

#include "engine/compare/race.h"
#include "engine/remote/node/node.h"
#include "engine/scenario/effective_settings.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/lab/session/lab_lesson.h"
#include "ui/lab/session/lab_pcs.h"
#include "ui/lab/session/lab_settings.h"
#include "ui/lab/session/run_history.h"
#include "ui/lab/session/run_recorder.h"
#include "ui/lab/session/run_session.h"

#include <array>
#include <utility>

namespace gossip::ui {

RunLauncher::RunLauncher(RunSession& control, RunRecorder& recorder, const LabSettings& settings,
                         const LabLesson& lesson, const RunHistory& history)
    : m_control(control),
      m_recorder(recorder),
      m_settings(settings),
      m_pcs(settings.pcs()),
      m_lesson(lesson),
      m_history(history)
{}

void RunLauncher::launchFromSettings()
{
    m_recorder.setOrigin({});
    const ScenarioDocument& document = m_settings.document();
    const std::string rival = m_settings.rivalProtocol();
    m_secondTurn.reset();
    if (m_pcs.place() == LabPlace::leading) {
        if (!rival.empty()) {
            m_secondTurn = SecondTurn{document, rival, m_pcs.status().connectedNames()};
        }
        m_control.startOnPcs(document, m_pcs.node());
    } else if (const std::optional<int> rivalStep = m_lesson.rivalStepNumber()) {
        launchRace(document, document.scenario(), m_lesson.step(*rivalStep).scenario());
    } else if (rival.empty()) {
        m_control.start(document);
    } else if (racesInTurn(document.scenario())) {
        m_secondTurn = SecondTurn{document, rival};
        m_control.start(document);
    } else {
        m_control.startRace(document, std::bind_front(raceScenarios, document, rival));
    }
}

/// The rival meets the faults and the slider changes of the \p first run at the same times.
void RunLauncher::launchSecondTurn(const SecondTurn& turn, const LabRun& first)
{
    const bool isOnPcs = !turn.pcs.empty();
    if (isOnPcs && m_pcs.status().connectedNames() != turn.pcs) {
        Q_EMIT m_control.failed(tr("%1 was not started, because a race needs the same PCs for both runs.")
                                    .arg(protocolText(turn.protocol)));
        return;
    }
    const std::vector<Intervention> interventions = first.repeatedScenario().interventions;
    Result<ScenarioDocument> rival = turn.document.with({"protocol.id=" + turn.protocol});
    if (rival && !isOnPcs) {
        Scenario repeated = rival->scenario();
        repeated.interventions = interventions;
        rival = rival->withInterventions(withoutUnusedInterventions(repeated).interventions);
    }
    if (!rival) {
        Q_EMIT m_control.failed(engineText(rival.error()));
        return;
    }
    m_recorder.setOrigin({.isReplay = first.isReplay, .racesLastRun = true});
    if (isOnPcs) {
        m_control.startOnPcs(*rival, m_pcs.node(), interventions);
    } else {
        m_control.start(*rival);
    }
}

/// Starts a race whose scenarios are known without the data.
void RunLauncher::launchRace(const ScenarioDocument& document, const Scenario& first, const Scenario& second)
{
    const std::array scenarios = {first, second};
    m_control.startRace(document, [scenarios](const DatasetPtr&) { return scenarios; });
}

bool RunLauncher::canReplay() const
{
    if (m_control.isActive() || m_pcs.place() != LabPlace::thisPc) {
        return false;
    }
    const LabRunPtr& selected = m_history.selected();
    return selected && selected->hasStarted() && selected->scenario.clock != Clock::distributed;
}

void RunLauncher::replay()
{
    const std::vector<LabRunPtr> shown = m_history.shownRuns();
    const LabRun& first = *shown.front();
    const Result<ScenarioDocument> document = first.repeatedDocument();
    if (!document) {
        Q_EMIT m_control.failed(engineText(document.error()));
        return;
    }
    m_recorder.setOrigin({.isReplay = true});
    m_secondTurn.reset();
    if (shown.size() == 2 && racesInTurn(first.scenario)) {
        m_secondTurn = SecondTurn{*document, shown.back()->scenario.protocol.id};
    } else if (shown.size() == 2) {
        launchRace(*document, first.repeatedScenario(), shown.back()->repeatedScenario());
        return;
    }
    // If this run was the rival in a race whose other run has left the history, the document describes that other run.
    const Result<ScenarioDocument> ownDocument = document->withValuesOf(first.repeatedScenario());
    m_control.start(ownDocument ? *ownDocument : *document);
}

std::function<void()> RunLauncher::takeSecondTurn(const LabRunPtr& first)
{
    const std::optional<SecondTurn> turn = std::exchange(m_secondTurn, std::nullopt);
    if (!turn || first->summary->outcome != RunState::finished) {
        return {};
    }
    return [this, turn, first] { launchSecondTurn(*turn, *first); };
}

}  // namespace gossip::ui
