// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_session.h"

#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/report/report_file.h"

#include <QDir>
#include <QRandomGenerator>
#include <QThread>

#include <cassert>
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
        m_sceneRuns.try_emplace(run, loader);
        sessions.push_back(&lab(run));
    }
    for (const DemoRun run : {DemoRun::alone, DemoRun::together}) {
        connect(&lab(run), &LabSession::runEnded, this,
                [this, run](const LabRunPtr& ended) { testModels(run, *ended); });
    }
    connect(&lab(DemoRun::broken), &LabSession::updated, this, &DemoSession::pauseBrokenRunUnlessShown);
    for (LabSession* session : sessions) {
        session->setRunsTemporary(true);
        connect(&session->control(), &RunSession::failed, this, &DemoSession::failed);
    }
    // The first scene shows the factories' images before any run, so their preview is loaded now.
    lab(DemoRun::alone).load(m_scenario);
}

void DemoSession::goTo(Scene wanted)
{
    assert(QThread::currentThread() == thread());
    const Scene previous = std::exchange(m_scene, wanted);
    // The result compares the first two runs, even if the presenter has skipped their scenes.
    if (wanted >= Scene::alone) {
        startOnce(DemoRun::alone);
    }
    if (wanted >= Scene::together) {
        startOnce(DemoRun::together);
    }
    if (wanted == Scene::breakIt) {
        startOnce(DemoRun::broken);
    }
    if (wanted == Scene::race && previous != wanted) {
        setLoss(true);
    }
    Q_EMIT changed();
}

LabSession& DemoSession::shownLab()
{
    switch (m_scene) {
    case Scene::problem:
    case Scene::alone:
        return lab(DemoRun::alone);
    case Scene::together:
        return lab(DemoRun::together);
    case Scene::breakIt:
        return lab(DemoRun::broken);
    case Scene::race:
    case Scene::result:
    case Scene::why:
        break;
    }
    return m_race;
}

void DemoSession::runAgain()
{
    const std::string seed = "seed=" + std::to_string(QRandomGenerator::global()->generate());
    start(shownLab(), shownLab().settings().experiment().with({seed}));
}

void DemoSession::setLoss(bool hasLoss)
{
    m_hasLoss = hasLoss;
    start(m_race, races().typicalRace);
}

std::optional<report::DemoEnding> DemoSession::ending() const
{
    if (!outcome(DemoRun::alone) || !outcome(DemoRun::together)) {
        return std::nullopt;
    }
    return report::demoEnding(*outcome(DemoRun::alone), *outcome(DemoRun::together));
}

void DemoSession::saveHandout(const QString& path)
{
    assert(ending().has_value());
    m_saving.start([this, path, handout = report::demoHandout(*ending(), m_races),
                    language = Language::current().toStdString()]() -> BackgroundJob::Completion {
        return [this, path, written = writeReport(handout, path.toStdString(), language)] {
            if (written) {
                Q_EMIT handoutFinished(tr("Saved %1").arg(QDir::toNativeSeparators(path)));
            } else {
                Q_EMIT handoutFinished(engineText(written.error()));
            }
        };
    });
}

void DemoSession::startOnce(DemoRun run)
{
    SceneRun& sceneRun = m_sceneRuns.at(run);
    if (!sceneRun.hasStarted) {
        sceneRun.hasStarted = true;
        start(sceneRun.lab, demoScenario(m_scenario, run));
    }
}

void DemoSession::start(LabSession& session, const Result<ScenarioDocument>& scenario)
{
    if (!scenario) {
        Q_EMIT failed(engineText(scenario.error()));
        return;
    }
    session.load(*scenario);
    const bool isRace = &session == &m_race;
    session.settings().setRivalProtocol(isRace ? races().allReduce.protocol : "");
    session.start();
    Q_EMIT changed();
}

void DemoSession::pauseBrokenRunUnlessShown()
{
    RunSession& control = lab(DemoRun::broken).control();
    if (m_scene == Scene::breakIt) {
        control.resume();
    } else {
        control.pause();
    }
}

void DemoSession::testModels(DemoRun run, const LabRun& ended)
{
    SceneRun& sceneRun = m_sceneRuns.at(run);
    sceneRun.testing.start(
        [this, &sceneRun, engine = ended.engine, data = ended.dataset]() -> BackgroundJob::Completion {
            return [this, &sceneRun, tested = demoOutcome(*engine, data)] {
                if (tested) {
                    sceneRun.outcome = *tested;
                    Q_EMIT changed();
                } else {
                    Q_EMIT failed(engineText(tested.error()));
                }
            };
        });
}

}  // namespace gossip::ui
