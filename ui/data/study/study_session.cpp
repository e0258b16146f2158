// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_session.h"

#include "datasets/catalog/inspect.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/prices/price_store.h"
#include "ui/common/session/dataset_loader.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace gossip::ui {

namespace {

/// Loads the data, leaves it in \p loader for the runs, and plans the study. Blocks.
gossip::Result<gossip::ExperimentPlan> loadAndPlanStudy(const gossip::Scenario& scenario, DatasetLoader& loader,
                                                        const gossip::datasets::LoadProgress& progress)
{
    if (scenario.workload != gossip::Workload::training) {
        return gossip::planStudy(scenario, nullptr, {});  // It explains why there is nothing to study.
    }
    const auto loaded = gossip::datasets::loadWithWarnings(scenario.dataset, progress);
    GOSSIP_TRY(loaded);
    loader.store(scenario.dataset, loaded->data);
    const gossip::Result<gossip::DatasetPtr> data = loader.load(scenario, progress);
    GOSSIP_TRY(data);
    return gossip::planStudy(scenario, *data, gossip::datasets::warningsAboutResults(loaded->report));
}

}  // namespace

StudySession::StudySession(DatasetLoader& loader, QObject* parent)
    : QObject(parent),
      m_loader(loader),
      m_experiment(loader)
{
    connect(&m_experiment, &ExperimentController::phaseChanged, this, &StudySession::onPhaseChanged);
    connect(&m_experiment, &ExperimentController::updated, this, &StudySession::onUpdated);
    connect(&m_experiment, &ExperimentController::failed, this, [this](const QString& message) {
        m_resumesAfterOpening = false;
        Q_EMIT failed(message);
    });
    connect(&PriceStore::instance(), &PriceStore::changed, this, [this] {
        if (hasOtherPrices()) {
            m_savesPrices = true;
            requestRead();
        }
    });
}

QString StudySession::title() const
{
    return m_study ? titleWithDataNote(m_study->scenario) : m_started ? titleWithDataNote(*m_started) : QString();
}

void StudySession::reset(const QString& folder)
{
    m_folder = folder;
    m_started.reset();
    m_study.reset();
    m_finishedRuns = 0;
    m_isReadRequested = false;
    m_isOutdated = false;
    m_savesPrices = folder.isEmpty();
    Q_EMIT replaced();
}

bool StudySession::start(const gossip::Scenario& scenario)
{
    if (isActive()) {
        return false;
    }
    reset({});
    m_started = gossip::studyScenario(scenario);
    m_experiment.planAndStart([studied = *m_started, &loader = m_loader](const auto& progress) {
        return loadAndPlanStudy(studied, loader, progress);
    });
    return true;
}

void StudySession::cancel()
{
    m_resumesAfterOpening = false;
    m_experiment.stop();
}

void StudySession::resume()
{
    if (canResume()) {
        m_resumesAfterOpening = true;
        m_experiment.open(m_folder);
    }
}

bool StudySession::open(const QString& folder)
{
    const QString absolute = QDir::cleanPath(QFileInfo(folder).absoluteFilePath());
    if (isActive()) {
        return absolute == QDir::cleanPath(m_folder);
    }
    reset(absolute);
    m_isOutdated = true;
    requestRead();
    Q_EMIT changed();
    return true;
}

void StudySession::onPhaseChanged()
{
    if (m_experiment.phase() == ExperimentController::Phase::running) {
        m_folder = m_experiment.folder();
    }
    // The last runs may have ended since the latest update.
    if (!m_folder.isEmpty() && m_experiment.phase() != ExperimentController::Phase::preparing) {
        m_isOutdated = true;
        requestRead();
    }
    Q_EMIT changed();
}

void StudySession::onUpdated()
{
    if (!m_experiment.isActive() && std::exchange(m_resumesAfterOpening, false)) {
        m_experiment.runRemaining();
    } else if (const std::size_t finished = m_experiment.rows().size(); finished != m_finishedRuns) {
        m_finishedRuns = finished;
        requestRead();
    }
}

/// Prices matter only to data with a good class.
bool StudySession::hasOtherPrices() const
{
    const gossip::ProductionAssumptions prices = PriceStore::assumptions();
    return m_study && m_study->data.goodClass && m_study->prices != prices &&
           !(prices.isBlank() && m_study->prices.isBlank());
}

void StudySession::requestRead()
{
    m_isReadRequested = !m_folder.isEmpty();
    readIfRequested();
}

/// Reads run one at a time, and the requests that arrive meanwhile are answered by one more.
void StudySession::readIfRequested()
{
    if (m_reading.isBusy() || !std::exchange(m_isReadRequested, false)) {
        return;
    }
    const gossip::ProductionAssumptions own = PriceStore::assumptions();
    const auto prices = m_savesPrices || !own.isBlank() ? std::optional(own) : std::nullopt;
    const bool saves = m_savesPrices && (m_study ? hasOtherPrices() : !own.isBlank());
    m_reading.start([this, folder = m_folder, prices, saves]() -> BackgroundJob::Completion {
        const std::string path = QDir::toNativeSeparators(folder).toStdString();
        auto study = saves ? gossip::setStudyPrices(path, *prices) : gossip::readStudy(path, prices);
        if (saves && !study) {  // The folder may be read-only.
            study = gossip::readStudy(path, prices);
        }
        return [this, folder, study] {
            if (folder == m_folder) {
                onRead(study);
            }
            readIfRequested();
        };
    });
}

void StudySession::onRead(const gossip::Result<gossip::Study>& study)
{
    m_isOutdated = m_isOutdated && m_isReadRequested;
    if (!study) {
        Q_EMIT failed(engineText(study.error()));
        return Q_EMIT changed();
    }
    const bool isFirst = !m_study;
    m_study = *study;
    if (isFirst && hasOtherPrices() && PriceStore::assumptions().isBlank()) {
        PriceStore::setAssumptions(m_study->prices);
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui
