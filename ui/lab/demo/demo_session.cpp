// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_session.h"

#include "ui/common/engine_text.h"

#include <algorithm>

namespace gossip::ui {

DemoSession::DemoSession(DatasetLoader& loader, ScenarioDocument threeFactories, QObject* parent)
    : QObject(parent),
      m_scenario(std::move(threeFactories))
{
    for (const DemoRun run : {DemoRun::alone, DemoRun::together, DemoRun::badRace, DemoRun::goodRace}) {
        LabSession& own = m_parts.try_emplace(run, loader).first->second.lab;
        own.control().setRunsTemporary(true);
        connect(&own, &LabSession::updated, this, [this, run] { watch(run); });
        connect(&own, &LabSession::runEnded, this, [this, run] { watch(run); });
        connect(&own.control(), &RunSession::failed, this, &DemoSession::failed);
    }
    lab(DemoRun::alone).load(m_scenario);
}

void DemoSession::goTo(Scene wanted)
{
    m_scene = wanted;
    for (const auto& [run, firstNeeded] : {std::pair(DemoRun::alone, Scene::alone),
                                           {DemoRun::together, Scene::together},
                                           {DemoRun::badRace, Scene::race},
                                           {DemoRun::goodRace, Scene::result}}) {
        if (wanted >= firstNeeded && m_parts.at(run).starts == 0) {
            start(run);
        }
    }
    const LabRunPtr race = lab(DemoRun::badRace).selected();
    if (wanted == Scene::result && decided(DemoRun::badRace).empty() && race && !race->faults().empty()) {
        start(DemoRun::badRace);  // A cut would flatter gossip.
    }
    Q_EMIT changed();
}

void DemoSession::startRace(DemoRun race)
{
    m_race = race;
    start(race);
    Q_EMIT changed();
}

void DemoSession::start(DemoRun run)
{
    Result<ScenarioDocument> scenario = demoScenario(m_scenario, run);
    if (scenario) {
        scenario = scenario->with({"seed=" + std::to_string(scenario->scenario().seed + m_parts.at(run).starts++)});
    }
    if (!scenario) {
        return Q_EMIT failed(engineText(scenario.error()));
    }
    lab(run).load(*scenario);
    lab(run).setRivalProtocol(run >= DemoRun::badRace ? kDemoRival : "");
    lab(run).start();
}

void DemoSession::watch(DemoRun run)
{
    Part& part = m_parts.at(run);
    const LabRunPtr own = part.lab.selected();
    if (run >= DemoRun::badRace) {
        const auto isDone = [](const LabRunPtr& each) { return each->toTarget() || each->summary; };
        if (own->faults().empty() && std::ranges::all_of(part.lab.runs(), isDone)) {
            part.decided = part.lab.runs();
        }
    } else if (part.errors) {  // From now on, the factories train only while they are watched.
        m_scene == Scene::together || m_scene == Scene::breakIt ? part.lab.control().resume()
                                                                : part.lab.control().pause();
    } else if (own->latest().status.steps >= kDemoSteps && !part.testing.isBusy()) {
        part.testing.start([this, &part, engine = own->engine]() -> BackgroundJob::Completion {
            return [this, &part, tested = demoErrors(*engine)] {
                if (!tested) {
                    return Q_EMIT failed(engineText(tested.error()));
                }
                part.errors = *tested;
            };
        });
    }
}

}  // namespace gossip::ui
