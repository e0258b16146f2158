// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_session.h"

#include "datasets/catalog/catalog.h"
#include "engine/experiment/demo.h"
#include "engine/run/scenario/fields.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr auto kProbabilityKey = "protocol.probability";
constexpr std::size_t kEvaluationsPerLevel = 5;

}  // namespace

DemoSession::DemoSession(DatasetLoader& loader, const Scenario& together, QObject* parent)
    : QObject(parent),
      m_lab(loader),
      m_probability(fieldValue(together, kProbabilityKey)),
      m_study(shippedDemoStudy())
{
    m_lab.load(demoScenario(together));
    connect(&m_lab, &LabSession::updated, this, &DemoSession::watchTrainingAlone);
    if (m_study) {
        loadImages();
    }
}

/// The shared loader is not used, because it holds one dataset, which the run needs.
void DemoSession::loadImages()
{
    m_loading.startCancelable([this, shipped = *m_study](const std::stop_token& stop) -> BackgroundJob::Completion {
        const Result<DatasetPtr> images =
            datasets::load(shipped.scenario.dataset, [&stop](double) { return !stop.stop_requested(); });
        return [this, made = images ? studyImages(shipped, **images) : StudyImages()] {
            m_images = made;
            Q_EMIT changed();
        };
    });
}

void DemoSession::advance()
{
    m_isWaiting = m_scene == Scene::alone && !m_levelAlone;
    if (m_scene == Scene::result) {
        Q_EMIT finished();
        return;
    }
    if (m_scene == Scene::problem) {
        m_lab.start();
    } else if (m_scene == Scene::alone && !m_isWaiting) {
        m_lab.setField(kProbabilityKey, m_probability);
        m_lab.control().resume();
    } else if (m_scene == Scene::breakIt) {
        m_lab.control().pause();
    }
    m_scene = m_isWaiting ? m_scene : Scene(int(m_scene) + 1);
    Q_EMIT changed();
}

/// The scene ends after a number of steps and not of seconds, so that a slow PC reaches the same level. The run then
/// pauses, so that the presenter can talk for any length of time.
void DemoSession::watchTrainingAlone()
{
    const LabRunPtr run = m_lab.runInProgress();
    if (m_levelAlone || !run || run->latest().status.steps < kDemoAloneSteps) {
        return;
    }
    const SeriesBuffer& scores = run->curves().score;
    if (m_lab.control().phase() != RunSession::Phase::paused || scores.isEmpty()) {
        return m_lab.control().pause();
    }
    const std::size_t count = std::min(kEvaluationsPerLevel, scores.size());
    double sum = 0.0;
    for (std::size_t i = scores.size() - count; i < scores.size(); ++i) {
        sum += scores.at(i).y();
    }
    m_levelAlone = QPointF(run->latest().status.timeS, sum / double(count));
    if (m_isWaiting) {
        advance();
    } else {
        Q_EMIT changed();
    }
}

}  // namespace gossip::ui
