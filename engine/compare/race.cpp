// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/race.h"

#include "engine/compare/plan/comparison_plan.h"
#include "engine/compare/plan/setting_notes.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/run/larger_model_run.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/run_settings.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace gossip {

bool racesInTurn(const Scenario& scenario)
{
    return paceOf(scenario) == RunPace::fullSpeed;
}

Result<std::array<Scenario, 2>> raceScenarios(const ScenarioDocument& scenario, const std::string& rival,
                                              const DatasetPtr& data)
{
    // A comparison with a larger model would not train, but a race does, like a single run.
    GOSSIP_TRY_ASSIGN(const ScenarioDocument simulated, scenario.with({"clock=simulated", "network.model_mb=0"}));
    const Scenario& own = simulated.scenario();
    // A study gives training alone the same steps, and its fold must replay exactly.
    const bool isRaceOfStudy = own.dataset.split.fold > 0 && rival == "isolated";
    const ComparisonRequest request{.scenario = simulated,
                                    .protocols = {own.protocol.id, rival},
                                    .seeds = {own.seed},
                                    .hasEqualTime = !isRaceOfStudy};
    const DataLoader load = [&data](const Scenario&) { return data; };
    GOSSIP_TRY_ASSIGN(const ComparisonPlan plan, planComparison(request, load));
    GOSSIP_TRY_ASSIGN(const Scenario second, trialScenario(plan, plan.runs.back()));
    GOSSIP_TRY(checkRuleOf(second.protocol));
    std::array racers{plan.firstScenario, second};
    for (Scenario& racer : racers) {
        racer.clock = paceOf(scenario.scenario()) == RunPace::slowed ? Clock::live : Clock::simulated;
        racer.network.modelMb = scenario.scenario().network.modelMb;
    }
    return racers;
}

std::vector<LocalizedText> raceNotes(const std::array<Scenario, 2>& racers)
{
    std::vector<LocalizedText> notes;
    for (std::size_t i = 0; i < racers.size(); ++i) {
        const Scenario& rival = racers[1 - i];
        std::vector<std::string> keys;
        for (const UnusedSetting& unused : unusedSettings(racers[i])) {
            if (hasEffect(rival, unused.path)) {
                keys.push_back(unused.path);
            }
        }
        // A protocol that sends nothing needs no note that it ignores the network.
        const std::string& id = racers[i].protocol.id;
        if (!keys.empty() && findProtocol(id)->exchanges) {
            notes.push_back({kUnusedSettingsNote, {translatable(findProtocol(id)->label), settingLabels(id, keys)}});
        }
    }
    std::ranges::copy(compare::protocolDifferenceNotes({racers[0], racers[1]}), std::back_inserter(notes));
    if (racers[0].protocol.id == compare::kUpdateGossipId || racers[1].protocol.id == compare::kUpdateGossipId) {
        notes.push_back({compare::kUpdateGossipNote, {}});
    }
    if (const std::optional<LocalizedText> note = largerModelNote(racers[0])) {
        notes.push_back(*note);
    }
    return notes;
}

void Race::setPace(double timesRealTime)
{
    // Without any pace, the clock of a stalled run would stop, and hold back the other run.
    constexpr double kFastestPace = 1000.0;
    m_pace = timesRealTime > 0.0 ? timesRealTime : kFastestPace;
    for (const std::shared_ptr<Run>& run : m_runs) {
        run->setPace(m_pace);
    }
}

void Race::advance(const std::array<const RunStatus*, 2>& statuses)
{
    // A larger lead lets the runs go further between two calls, but lets them drift apart and delays commands.
    const double leadS = 0.15 * std::clamp(m_pace, 1.0, 16.0);
    constexpr double kRoundingS = 1e-10;
    double slowestS = HUGE_VAL;
    bool areAbreast = true;
    std::vector<std::size_t> racing;
    for (std::size_t i = 0; i < m_runs.size(); ++i) {
        const RunState state = statuses[i]->state;
        if (state == RunState::running || state == RunState::stalled || state == RunState::paused) {
            racing.push_back(i);
            slowestS = std::min(slowestS, statuses[i]->timeS);
            const bool hasHalted = state == RunState::paused || statuses[i]->timeS > m_horizonS - kRoundingS;
            areAbreast = areAbreast && hasHalted;
        }
    }
    // While commands wait, the horizon stays, so that both runs come to a halt there.
    const bool mustWait = !m_actions.empty() && !areAbreast;
    if (racing.empty() || mustWait) {
        return;
    }
    m_horizonS = std::max(m_horizonS, slowestS + leadS);
    for (const std::size_t i : racing) {
        for (const Action& action : m_actions) {
            action(*m_runs[i], *statuses[i]);
        }
        m_runs[i]->setHorizon(m_horizonS);
    }
    m_actions.clear();
}

}  // namespace gossip
