// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_session.h"

#include "engine/experiment/proposal/inspect.h"
#include "ui/common/engine_text.h"
#include "ui/common/recent_files.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace gossip::ui {

namespace {

/// Loads the data, leaves it in \p loader for the runs, and plans the study. Blocks.
Result<ExperimentPlan> loadAndPlanStudy(const Scenario& scenario, const datasets::LoadProgress& progress)
{
    const auto loaded = datasets::loadWithWarnings(scenario.dataset, progress);
    GOSSIP_TRY(loaded);
    const Result<DatasetPtr> withFeatures = datasets::withFeatures(loaded->data, scenario.model, progress);
    GOSSIP_TRY(withFeatures);
    return planStudy(scenario, *withFeatures, datasets::doubtsAbout(loaded->report, scenario.dataset));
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
        m_failure = message;
        Q_EMIT changed();
    });
}

void StudySession::start(const Scenario& scenario)
{
    close();
    m_dataPath = scenario.dataset.path;
    if (const auto earlier = m_pricesByDataPath.find(m_dataPath); earlier != m_pricesByDataPath.end()) {
        m_unsavedPrices = earlier->second;
    }
    m_experiment.planAndStart(
        [studied = studyScenario(scenario)](const auto& progress) { return loadAndPlanStudy(studied, progress); });
}

ProductionAssumptions StudySession::earlierPrices(const Scenario& scenario) const
{
    const auto earlier = m_pricesByDataPath.find(scenario.dataset.path);
    return earlier == m_pricesByDataPath.end() ? ProductionAssumptions() : earlier->second;
}

void StudySession::startOnPcs(std::shared_ptr<NodeAgent> agent, NewSiteStudy wanted)
{
    close();
    m_pricesByDataPath[wanted.scenario.dataset.path] = wanted.prices;
    Scenario named = wanted.scenario;
    named.name = agent->status().name;  // The folder names the report, which is not about this PC's data alone.
    const QString target = reserveRunFolder(m_reservation, named, "study-");
    runOnPcs(std::move(agent), target, std::move(wanted));
}

void StudySession::runOnPcs(std::shared_ptr<NodeAgent> agent, const QString& target, std::optional<NewSiteStudy> wanted)
{
    const auto work = [this, nodes = std::move(agent), target,
                       newStudy = std::move(wanted)](const std::stop_token& stop) -> BackgroundJob::Completion {
        const auto load = [&](const DatasetSpec& spec) {
            return m_loader.load(spec, [&stop](double) { return !stop.stop_requested(); });
        };
        const auto onProgress = [&](std::size_t finished, std::size_t total) {
            m_onPcs.post([this, target, done = Proportion{finished, total}] { onSavedOnPcs(target, done); });
        };
        const Result<void> outcome = nodes->runStudy({QDir::toNativeSeparators(target).toStdString(), newStudy, load,
                                                      onProgress, [&stop] { return !stop.stop_requested(); }});
        return [this, outcome, isCanceled = stop.stop_requested()] {
            m_reservation.release();
            m_failure = outcome || isCanceled ? QString() : engineText(outcome.error());
            Q_EMIT changed();
        };
    };
    m_runsDoneOnPcs = {};
    m_failure = m_onPcs.startCancelable(work);
    Q_EMIT changed();
}

/// The folder holds a study only from the end of its first run.
void StudySession::onSavedOnPcs(const QString& target, Proportion runsDone)
{
    if (std::exchange(m_folder, target) != target) {
        addRecentFile(RecentKind::experiments, target);
    }
    m_runsDoneOnPcs = runsDone;
    requestRead();
}

void StudySession::open(const QString& folder)
{
    close();
    m_folder = QDir::cleanPath(QFileInfo(folder).absoluteFilePath());
    requestRead();
    Q_EMIT changed();
}

void StudySession::close()
{
    m_folder.clear();
    m_failure.clear();
    m_contents = {};
    m_dataPath.clear();
    m_unsavedPrices.reset();
    m_finishedRuns = 0;
    m_isReadRequested = false;
    Q_EMIT replaced();
    Q_EMIT changed();
}

void StudySession::cancel()
{
    m_resumesAfterOpening = false;
    m_experiment.stop();
    m_onPcs.requestStop();
}

void StudySession::resume()
{
    if (canResume() && study()->data.isOnSeveralPcs) {
        Q_EMIT pcsRequested();
    } else if (canResume()) {
        m_failure.clear();
        m_resumesAfterOpening = true;
        m_experiment.open(m_folder);
    }
}

void StudySession::setPrices(const ProductionAssumptions& prices)
{
    if (!m_dataPath.empty()) {
        m_pricesByDataPath[m_dataPath] = prices;
    }
    m_failure.clear();
    m_unsavedPrices = prices;
    requestRead();
    Q_EMIT changed();
}

void StudySession::onPhaseChanged()
{
    if (m_experiment.phase() == ExperimentController::Phase::running) {
        m_folder = m_experiment.folder();
    }
    // The last runs may have ended since the latest update.
    if (m_experiment.phase() != ExperimentController::Phase::preparing) {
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
    m_reading.start(
        [this, read = m_folder, prices = std::exchange(m_unsavedPrices, std::nullopt)]() -> BackgroundJob::Completion {
            Contents contents;
            const Result<void> outcome = readFolder(QDir::toNativeSeparators(read).toStdString(), prices, contents);
            return [this, read, contents, outcome] {
                if (read == m_folder && contents.study) {
                    m_contents = contents;
                }
                if (read == m_folder && !outcome) {
                    m_failure = engineText(outcome.error());
                }
                readIfRequested();
                Q_EMIT changed();
            };
        });
}

/// Blocks. After an error, \p contents has what could be read.
Result<void> StudySession::readFolder(const std::string& folder, const std::optional<ProductionAssumptions>& newPrices,
                                      Contents& contents)
{
    const Result<Study> read = newPrices ? setStudyPrices(folder, *newPrices) : readStudy(folder);
    GOSSIP_TRY(read);
    contents.study = *read;
    if (read->seeds.empty()) {
        return {};
    }
    contents.images = readStudyImages(*read, folder);
    for (const StudyArm arm : kStudyArms) {
        if (armToExport(*read).value_or(arm) == arm && !read->arm(arm).hasDiverged) {
            const Result<std::vector<StudyModel>> ofArm = readStudyModels(*read, folder, arm);
            if (!ofArm && read->data.isOnSeveralPcs) {
                continue;  // The sites have kept these models.
            }
            GOSSIP_TRY(ofArm);
            contents.models.insert(contents.models.end(), ofArm->begin(), ofArm->end());
        }
    }
    return {};
}

}  // namespace gossip::ui
