// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_session.h"

#include "engine/study/review/review.h"
#include "ui/common/engine_text.h"
#include "ui/common/recent_files.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/data/earlier_studies.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace gossip::ui {

StudySession::StudySession(DatasetLoader& loader, PcSession& pcs) : m_loader(loader), m_pcs(pcs) {}

void StudySession::start(const Scenario& scenario, double falseAlarmRate, const std::optional<Consent>& consent)
{
    begin({{}, scenario, falseAlarmRate, findLatestPrices(QString::fromStdString(scenario.dataset.path))}, consent);
}

void StudySession::repeat(Scenario scenario)
{
    if (review() && review()->canRepeat() && review()->hasCorrections()) {
        scenario = withCorrectionsOf(scenario, *study(), m_folder.toStdString());
    }
    begin({{}, scenario, study()->falseAlarmRate, study()->prices}, std::nullopt);
}

void StudySession::begin(const StudyOptions& options, const std::optional<Consent>& consent)
{
    close();
    m_folder = reserveRunFolder(m_reservation, *options.scenario, "study-");
    run(options, consent.has_value(), consent);
}

void StudySession::run(StudyOptions options, bool usesPcs, const std::optional<Consent>& consent)
{
    m_usesPcs = usesPcs;
    options.folder = QDir::toNativeSeparators(m_folder).toStdString();
    m_progress = {};
    m_stageClock.invalidate();
    m_failure = m_running.startCancelable([this, options, consent, node = usesPcs ? m_pcs.node() : nullptr,
                                           path = m_folder](const std::stop_token& stop) mutable {
        const auto report = [this, stop](Progress::Stage stage, double share) {
            m_running.post([this, stage, share] { setProgress(stage, share); });
            return !stop.stop_requested();
        };
        options.load = [&](const Scenario& scenario) {
            const auto tellOthers = [&node](std::optional<double> share) { node ? node->setProgress(share) : void(); };
            Result<DatasetPtr> loaded = m_loader.load(scenario, [&](double share) {
                tellOthers(share);
                return report(Progress::Stage::reading, share);
            });
            tellOthers({});
            return loaded;
        };
        options.onProgress = std::bind_front(report, Progress::Stage::training);
        options.shouldContinue = [stop] { return !stop.stop_requested(); };
        const Result<Study> outcome = consent ? node->takePart(*consent, options)
                                      : node  ? node->resumeStudy(options)
                                              : runStudy(options);
        return readFolder(path, !outcome && stop.stop_requested() ? Error() : outcome);
    });
    Q_EMIT changed();
}

void StudySession::setProgress(Progress::Stage stage, double share)
{
    constexpr double kMinShareForEstimate = 0.15;
    if (stage < m_progress.stage) {
        return;
    }
    if (stage != m_progress.stage) {
        addRecentFile(RecentKind::experiments, m_folder);
    }
    if (stage != m_progress.stage || !m_stageClock.isValid()) {
        m_stageClock.start();
        m_firstShare = share;
    }
    m_progress = {stage, share};
    if (share - m_firstShare > kMinShareForEstimate) {
        m_progress.secondsLeft = double(m_stageClock.elapsed()) / 1000.0 * (1.0 - share) / (share - m_firstShare);
    }
    Q_EMIT progressed();
}

/// Blocks. After a failure, it shows what the folder still has.
BackgroundJob::Completion StudySession::readFolder(const QString& path, const Result<Study>& outcome)
{
    Contents contents;
    if (const Result<Study> read = outcome ? outcome : readStudy(path.toStdString())) {
        contents = {*read, readStudyImages(path.toStdString()), studyModels(*read, path.toStdString())};
    }
    if (!contents.models.empty()) {
        contents.review = std::make_shared<Review>(*contents.study, path.toStdString());
    }
    return [this, path, contents, outcome]() mutable {
        if (path == m_folder) {
            m_reservation.release();
            contents.review = review() && contents.review ? review() : contents.review;  // New prices do not end it.
            m_contents = contents;
            m_folder = contents.study ? path : QString();
            m_failure = outcome ? QString() : engineText(outcome.error());
            Q_EMIT changed();
        }
    };
}

void StudySession::open(const QString& folder)
{
    close();
    m_usesPcs = m_usesPcs && isActive();
    m_folder = QDir::cleanPath(QFileInfo(folder).absoluteFilePath());
    m_failure = m_reading.startCancelable(
        [this, path = m_folder](const std::stop_token&) { return readFolder(path, readStudy(path.toStdString())); });
    Q_EMIT changed();
}

void StudySession::close()
{
    m_folder.clear();
    m_failure.clear();
    m_contents = {};
    Q_EMIT replaced();
    Q_EMIT changed();
}

void StudySession::cancel()
{
    m_running.requestStop();
    m_progress = {Progress::Stage::stopping, m_progress.share};
    Q_EMIT progressed();
}

bool StudySession::isApproved() const
{
    const QString approved = QString::fromStdString(m_pcs.status().approvedFolder);
    return !approved.isEmpty() && QFileInfo(m_folder) == QFileInfo(approved);
}

bool StudySession::canResume() const
{
    return !isActive() && study() && !hasResults() && (!study()->data.isOnSeveralPcs() || isApproved());
}

void StudySession::resume()
{
    if (canResume()) {
        run({}, study()->data.isOnSeveralPcs());
    }
}

void StudySession::resumeOnPcs()
{
    if (!isApproved()) {
        close();
        m_folder = QDir::fromNativeSeparators(QString::fromStdString(m_pcs.status().approvedFolder));
    }
    run({}, true);
}

void StudySession::setPrices(const ProductionAssumptions& prices)
{
    m_failure = m_reading.startCancelable([this, path = m_folder, prices](const std::stop_token&) {
        return readFolder(path, setStudyPrices(path.toStdString(), prices));
    });
    Q_EMIT changed();
}

}  // namespace gossip::ui
