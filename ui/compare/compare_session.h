// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/sweep_figure.h"
#include "ui/common/background_job.h"
#include "ui/compare/compare_form.h"
#include "ui/compare/comparison_controller.h"

#include <QDeadlineTimer>
#include <QObject>

#include <memory>
#include <optional>

namespace gossip::ui {

/// The state of the Compare page: its form, the comparison in progress and the result. It outlives the widgets that
/// show it.
///
/// Threading: GUI thread only. No member blocks; errors are reported by failed().
class CompareSession : public QObject {
    Q_OBJECT
public:
    /// \param loader  Must outlive the session.
    explicit CompareSession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] CompareForm& form() { return m_form; }

    /// Compares the variants of \p scenario that form() describes, in a new folder under runsFolder(). It
    /// starts nothing while isActive().
    /// \param original  The document as it was opened; see ComparisonRequest::original.
    void start(const ScenarioDocument& scenario, const ScenarioDocument& original);
    /// Shows the comparison in \p folder. Fails while another one runs.
    void open(const QString& folder);
    void stop() { m_comparison.stop(); }  ///< The runs that have ended are kept and shown.
    /// Continues the comparison of result(). Does nothing unless canResume().
    void resume();
    [[nodiscard]] bool canResume() const { return canExport() && !m_result->isComplete && !isReading(); }
    [[nodiscard]] bool isActive() const { return m_comparison.isActive(); }
    [[nodiscard]] const ComparisonController& comparison() const { return m_comparison; }

    /// Returns the comparison as far as it has run, or null if there is none. It is read from the folder in the
    /// background from time to time, so it can lag behind comparison(), even after the end.
    [[nodiscard]] const std::shared_ptr<const ComparisonResult>& result() const { return m_result; }
    [[nodiscard]] bool isReading() const { return m_reading.isBusy(); }
    [[nodiscard]] const QString& folder() const { return m_resultFolder; }  ///< The folder of result().

    /// What the user has chosen for the chart of a sweep, if anything. It holds for later sweeps too.
    [[nodiscard]] std::optional<report::SweepMeasure> sweepMeasure() const { return m_sweepMeasure; }
    void setSweepMeasure(report::SweepMeasure measure) { m_sweepMeasure = measure; }

    /// Saves result() in the format that the extension of \p path names: the report as .pdf, the chart as .png or .svg,
    /// or the numbers as .csv or .xlsx. A sweep's .csv has one row per variant, and any other one per run. It is queued
    /// behind earlier exports. Does nothing unless canExport().
    void exportTo(const QString& path);
    [[nodiscard]] bool canExport() const { return m_result && !isActive(); }
    [[nodiscard]] bool isExporting() const { return m_export.isBusy(); }

Q_SIGNALS:
    void changed();  ///< The phase, the progress or result() has changed.
    void exported(const QString& path);
    void failed(const QString& message);

private:
    void onPhaseChanged();
    void onUpdated();
    void read(const QString& folder);
    void onRead(const QString& folder, const Result<ComparisonResult>& found);

    DatasetLoader& m_loader;
    CompareForm m_form;
    ComparisonController m_comparison;
    std::shared_ptr<const ComparisonResult> m_result;
    std::optional<report::SweepMeasure> m_sweepMeasure;
    QString m_resultFolder;
    QString m_runningFolder;        ///< Empty unless runs are being executed.
    QString m_nextToRead;           ///< A folder that waits for m_reading.
    std::size_t m_endedRuns = 0;    ///< As of the last reading of m_runningFolder.
    QDeadlineTimer m_readingPause;  ///< Until it expires, m_runningFolder is not read again.
    BackgroundJob m_reading;
    BackgroundJob m_export;
};

}  // namespace gossip::ui
