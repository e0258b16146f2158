// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"
#include "engine/run/folder/summary_writer.h"
#include "ui/common/background_job.h"

#include <QObject>
#include <QString>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>

namespace gossip::ui {

class DatasetLoader;

/// Plans, starts, polls, stops and resumes a comparison for the GUI.
///
/// Threading: lives on the GUI thread. Planning and loading run on a background thread.
/// Ownership: the destructor stops the comparison, which can be continued later, and joins all threads.
class ComparisonController : public QObject {
    Q_OBJECT
public:
    enum class Phase { idle, preparing, running, stopping };
    Q_ENUM(Phase)

    /// \param loader  Must outlive this object.
    explicit ComparisonController(DatasetLoader& loader, QObject* parent = nullptr);
    ~ComparisonController() override;

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isActive() const { return phase() != Phase::idle; }
    [[nodiscard]] const ComparisonProgress& progress() const { return m_progress; }
    /// Returns the plan and the runs that have ended, or nullopt unless the runs are being executed.
    [[nodiscard]] std::optional<ComparisonOutcome> outcomeSoFar() const;
    [[nodiscard]] const QString& folder() const { return m_folder; }

    /// Makes a plan on a background thread. It reports the fraction done, and gives up when that call returns false.
    using Planner = std::function<Result<ComparisonPlan>(const std::function<bool(double)>& progress)>;
    /// Makes a plan and starts it in a new folder under runsFolder(). Does nothing while isActive().
    void planAndStart(const Planner& planner);
    /// Continues the comparison in \p folder. Does nothing while isActive().
    void resume(const QString& folder);

public Q_SLOTS:
    void stop();

Q_SIGNALS:
    void phaseChanged(gossip::ui::ComparisonController::Phase phase);
    /// Emitted several times a second while the comparison runs, and at its end.
    void updated();
    void failed(const QString& message);

private:
    void prepare(const BackgroundJob::CancelableWork& work);
    void onPlanned(const Result<ComparisonPlan>& plan, const QString& resumedFolder);
    void onStarted(Result<std::unique_ptr<Comparison>> started);
    void failPreparation(const Error& problem);
    void poll();
    void finish();
    void setPhase(Phase next);

    DatasetLoader& m_loader;
    Phase m_phase = Phase::idle;
    ComparisonProgress m_progress;
    QString m_folder;
    FolderReservation m_reservation;
    QTimer m_pollTimer;
    std::unique_ptr<Comparison> m_comparison;  ///< Null unless its runs are being executed.
    BackgroundJob m_preparation;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
