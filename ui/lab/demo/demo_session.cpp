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
        m_sceneRuns.try_emplace(run, loader);
        LabSession* session = &lab(run);
        sessions.push_back(session);
        connect(session, &LabSession::updated, this, [this, run] { onProgress(run); });
        connect(session, &LabSession::runEnded, this, [this, run] { onProgress(run); });
    }
    for (LabSession* session : sessions) {
        session->control().setRunsTemporary(true);
        connect(&session->control(), &RunSession::failed, this, &DemoSession::failed);
    }
    // The first scene shows the factories' images before any run, so their preview is loaded now.
    lab(DemoRun::alone).load(m_scenario);
}

void DemoSession::goTo(Scene wanted)
{
    const Scene previous = std::exchange(m_scene, wanted);
    // The last scene reports the errors of the first two runs, even if the presenter has skipped their scenes.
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

report::DemoSummary DemoSession::summary() const
{
    return report::demoSummary(m_races, errors(DemoRun::alone), errors(DemoRun::together));
}

void DemoSession::saveHandout(const QString& path)
{
    m_saving.start([this, path, handout = report::demoHandout(summary(), m_races.withLoss),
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

void DemoSession::onProgress(DemoRun run)
{
    SceneRun& sceneRun = m_sceneRuns.at(run);
    const bool needsErrors = !sceneRun.errors && run != DemoRun::broken;
    if (needsErrors) {
        measureErrorsWhenDue(sceneRun);
        return;
    }
    // With nothing left to measure, a run trains only while it is shown.
    if (&sceneRun.lab == &shownLab()) {
        sceneRun.lab.control().resume();
    } else {
        sceneRun.lab.control().pause();
    }
}

void DemoSession::measureErrorsWhenDue(SceneRun& sceneRun)
{
    const LabRunPtr run = sceneRun.lab.history().selected();
    if (run->latest().status.steps < kDemoSteps || sceneRun.testing.isBusy()) {
        return;
    }
    sceneRun.testing.start([this, &sceneRun, engine = run->engine]() -> BackgroundJob::Completion {
        return [this, &sceneRun, tested = demoErrors(*engine)] {
            if (tested) {
                sceneRun.errors = *tested;
                Q_EMIT changed();
            } else {
                Q_EMIT failed(engineText(tested.error()));
            }
        };
    });
}

}  // namespace gossip::ui
