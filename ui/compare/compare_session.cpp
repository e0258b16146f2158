// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_session.h"

#include "datasets/catalog/catalog.h"
#include "datasets/proposal/import_assumptions.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/comparison_report.h"
#include "engine/report/export/run_export.h"
#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/recent_files.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/report/report_file.h"

#include <QElapsedTimer>
#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <cassert>
#include <utility>

namespace gossip::ui {

namespace {

// A search has hundreds of short runs, and reading their results takes processor time from the others. So each reading
// is followed by a pause, which is several times as long.
constexpr qint64 kMinReadingPauseMs = 500;
constexpr qint64 kPausePerReadingTime = 10;

/// \param running  What a running comparison has so far, which saves reading all its runs.
Result<ComparisonResult> readComparisonResult(const std::string& folder,
                                              const std::optional<ComparisonOutcome>& running)
{
    if (running) {
        return comparisonResult(*running, folder);
    }
    GOSSIP_TRY_ASSIGN(const ComparisonOutcome outcome, readComparisonFolder(folder));
    return comparisonResult(outcome, folder);
}

Result<void> writeComparisonFile(const ComparisonResult& result, const std::string& folder, const QString& path,
                                 const std::string& language, std::optional<report::SweepMeasure> measure)
{
    const std::string suffix = lowercaseExtension(path.toStdString());
    if (suffix == "csv" && result.isSweep()) {
        return exportTable(folder, path.toStdString(), comparisonCsv(result));
    }
    if (suffix == "csv" || suffix == "xlsx") {
        GOSSIP_TRY(exportFolder(folder, path.toStdString()));
        return {};
    }
    const bool isChart = suffix == "png" || suffix == "svg";
    if (!isChart && suffix != "pdf") {
        return error(QT_TRANSLATE_NOOP("engine", "%1: the file extension selects the format; use one of %2"),
                     {path.toStdString(), ".pdf, .csv, .xlsx, .png, .svg"});
    }
    GOSSIP_TRY_ASSIGN(report::Document document, report::buildReport(folder, datasets::infoOf));
    if (isChart) {  // An image has the report's caption, but only the chart that the page shows.
        document.blocks = report::comparisonOverview(result, measure);
    }
    return writeReport(document, path.toStdString(), language);
}

}  // namespace

CompareSession::CompareSession(DatasetLoader& loader, QObject* parent)
    : QObject(parent),
      m_loader(loader),
      m_comparison(loader)
{
    connect(&m_comparison, &ComparisonController::phaseChanged, this, &CompareSession::onPhaseChanged);
    connect(&m_comparison, &ComparisonController::failed, this, &CompareSession::failed);
    connect(&m_comparison, &ComparisonController::updated, this, &CompareSession::onUpdated);
    connect(&m_export, &BackgroundJob::busyChanged, this, &CompareSession::changed);
}

void CompareSession::start(const ScenarioDocument& scenario, const ScenarioDocument& original)
{
    assert(QThread::currentThread() == thread());
    Result<ComparisonRequest> request = comparisonRequest(m_form, scenario);
    if (!request) {
        Q_EMIT failed(engineText(request.error()));
        return;
    }
    request->original = original;
    m_comparison.planAndStart([wanted = *request, &loader = m_loader](
                                  const std::function<bool(double)>& progress) -> Result<ComparisonPlan> {
        ComparisonRequest stored = wanted;
        GOSSIP_TRY_ASSIGN(stored.scenario, wanted.scenario.with(assumedSettings(wanted.scenario.scenario(), progress)));
        return planComparison(stored, [&](const Scenario& variant) -> Result<DatasetPtr> {
            if (variant.workload != Workload::training) {
                return DatasetPtr();
            }
            return loader.load(variant, progress);
        });
    });
}

void CompareSession::open(const QString& folder)
{
    assert(QThread::currentThread() == thread());
    if (isActive()) {
        Q_EMIT failed(tr("A comparison is running. Stop it before you open another."));
    } else {
        read(QFileInfo(folder).absoluteFilePath());
        Q_EMIT changed();
    }
}

void CompareSession::resume()
{
    if (canResume()) {
        m_comparison.resume(m_resultFolder);
    }
}

void CompareSession::onUpdated()
{
    const std::size_t ended = m_comparison.progress().ended;
    const bool mayRead = !m_runningFolder.isEmpty() && !m_reading.isBusy() && m_readingPause.hasExpired();
    if (mayRead && ended != m_endedRuns) {
        m_endedRuns = ended;
        read(m_runningFolder);
    }
    Q_EMIT changed();
}

void CompareSession::onPhaseChanged()
{
    // The earlier result stays until the runs begin, so that a mistake in the form does not remove it.
    if (m_comparison.phase() == ComparisonController::Phase::running) {
        m_runningFolder = m_comparison.folder();
        m_endedRuns = 0;
        if (m_runningFolder != m_resultFolder) {
            m_result.reset();
        }
        addRecentFile(RecentKind::experiments, m_runningFolder);  // From there it can be resumed after a restart.
        read(m_runningFolder);
    } else if (!isActive() && !m_runningFolder.isEmpty()) {
        read(std::exchange(m_runningFolder, {}));
    }
    Q_EMIT changed();
}

/// Only one folder is read at a time. Of the requests that arrive meanwhile, only the latest is answered.
void CompareSession::read(const QString& folder)
{
    if (m_reading.isBusy()) {
        m_nextToRead = folder;
        return;
    }
    m_reading.start([this, folder, running = m_comparison.outcomeSoFar()]() -> BackgroundJob::Completion {
        QElapsedTimer readingTime;
        readingTime.start();
        Result<ComparisonResult> result = readComparisonResult(folder.toStdString(), running);
        const qint64 pauseMs = std::max(kMinReadingPauseMs, kPausePerReadingTime * readingTime.elapsed());
        return [this, folder, pauseMs, found = std::move(result)] {
            m_readingPause.setRemainingTime(pauseMs);
            onRead(folder, found);
        };
    });
}

void CompareSession::onRead(const QString& folder, const Result<ComparisonResult>& found)
{
    // A result is dropped if another folder was requested meanwhile. One of the same folder is shown until the newer
    // one arrives.
    const QString next = std::exchange(m_nextToRead, {});
    if (!next.isEmpty()) {
        read(next);
        if (next != folder) {
            return;
        }
    }
    if (!found) {
        Q_EMIT changed();
        Q_EMIT failed(engineText(found.error()));
        return;
    }
    m_result = std::make_shared<const ComparisonResult>(*found);
    m_resultFolder = folder;
    Q_EMIT changed();
}

void CompareSession::exportTo(const QString& path)
{
    if (!canExport()) {
        return;
    }
    m_export.start([this, path, shown = m_result, measure = m_sweepMeasure, source = m_resultFolder.toStdString(),
                    language = Language::current().toStdString()]() -> BackgroundJob::Completion {
        return [this, path, written = writeComparisonFile(*shown, source, path, language, measure)] {
            if (written) {
                Q_EMIT exported(path);
            } else {
                Q_EMIT failed(engineText(written.error()));
            }
        };
    });
}

}  // namespace gossip::ui
