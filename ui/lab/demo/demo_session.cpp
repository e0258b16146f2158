// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_session.h"

#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/report/report_file.h"

#include <QDir>
#include <QRandomGenerator>

#include <utility>

namespace gossip::ui {

DemoSession::DemoSession(DatasetLoader& loader, ScenarioDocument threeFactories, DemoRaces races, QObject* parent)
    : QObject(parent),
      m_scenario(std::move(threeFactories)),
      m_races(std::move(races)),
      m_race(loader)
{
    std::vector<LabSession*> sessions = {&m_race};
    for (const DemoRun run : {DemoRun::alone, DemoRun::together, DemoRun::broken}) {
        sessions.push_back(&m_parts.try_emplace(run, loader).first->second.lab);
        connect(sessions.back(), &LabSession::updated, this, [this, run] { watch(run); });
        connect(sessions.back(), &LabSession::runEnded, this, [this, run] { watch(run); });
    }
    for (LabSession* session : sessions) {
        session->control().setRunsTemporary(true);
        connect(&session->control(), &RunSession::failed, this, &DemoSession::failed);
    }
    lab(DemoRun::alone).load(m_scenario);
}

void DemoSession::goTo(Scene wanted)
{
    const Scene left = std::exchange(m_scene, wanted);
    // The last scene reports the errors of the first two runs, even if the presenter has skipped their scenes.
    for (const auto& [run, isNeeded] : {std::pair(DemoRun::alone, wanted >= Scene::alone),
                                        {DemoRun::together, wanted >= Scene::together},
                                        {DemoRun::broken, wanted == Scene::breakIt}}) {
        if (isNeeded && !std::exchange(m_parts.at(run).hasStarted, true)) {
            start(lab(run), demoScenario(m_scenario, run));
        }
    }
    if (wanted == Scene::race && left != wanted) {
        setLoss(true);
    }
    Q_EMIT changed();
}

LabSession& DemoSession::shownLab()
{
    return m_scene >= Scene::race ? m_race
                                  : lab(m_scene == Scene::breakIt    ? DemoRun::broken
                                        : m_scene == Scene::together ? DemoRun::together
                                                                     : DemoRun::alone);
}

void DemoSession::runAgain()
{
    const std::string seed = "seed=" + std::to_string(QRandomGenerator::global()->generate());
    start(shownLab(), shownLab().experiment().with({seed}));
}

void DemoSession::setLoss(bool hasLoss)
{
    m_hasLoss = hasLoss;
    start(m_race, races().typicalRace);
}

report::DemoSummary DemoSession::summary() const
{
    return report::demoSummary(m_races, errors(DemoRun::alone), errors(DemoRun::together));
}

void DemoSession::saveHandout(const QString& path)
{
    m_saving.start([this, path, handout = report::demoHandout(summary(), m_races.withLoss),
                    language = Language::current().toStdString()]() -> BackgroundJob::Completion {
        return [this, path, written = writeReport(handout, path.toStdString(), language)] {
            Q_EMIT handoutFinished(written ? tr("Saved %1").arg(QDir::toNativeSeparators(path))
                                           : engineText(written.error()));
        };
    });
}

void DemoSession::start(LabSession& session, const Result<ScenarioDocument>& scenario)
{
    if (!scenario) {
        return Q_EMIT failed(engineText(scenario.error()));
    }
    session.load(*scenario);
    session.setRivalProtocol(&session == &m_race ? races().allReduce.protocol : "");
    session.start();
    Q_EMIT changed();
}

void DemoSession::watch(DemoRun run)
{
    Part& part = m_parts.at(run);
    const LabRunPtr own = part.lab.selected();
    if (part.errors || run == DemoRun::broken) {  // With nothing left to measure, they train only while watched.
        &part.lab == &shownLab() ? part.lab.control().resume() : part.lab.control().pause();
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
