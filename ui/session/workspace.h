// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/dataset_loader.h"
#include "ui/session/experiment_controller.h"
#include "ui/session/run_session.h"
#include "ui/session/scenario_document.h"

#include <QPointer>

#include <set>
#include <vector>

namespace gossip::ui {

/// The application's central state: the scenario being edited, the run being displayed, and the logic that starts a run
/// from the scenario.
///
/// Threading: GUI thread only.
class Workspace : public QObject {
    Q_OBJECT
public:
    explicit Workspace(QObject* parent = nullptr);

    [[nodiscard]] ScenarioDocument* document() { return &m_document; }
    [[nodiscard]] RunSession* run() { return &m_run; }
    [[nodiscard]] DatasetLoader& datasetLoader() { return m_datasetLoader; }
    /// Returns the scenario of the active run or, if no run is active, the scenario being edited.
    [[nodiscard]] const gossip::Scenario& scenario() const;

    /// Keeps Blocker::experiment set whenever \p experiment is active.
    void track(ExperimentController* experiment);
    /// Returns those of the tracked controllers that are active. One may open a folder while another runs.
    [[nodiscard]] std::vector<ExperimentController*> activeExperiments() const;

    /// A condition that prevents a run from starting:
    /// - invalidEntry: a form field is invalid. This also blocks studies and saving.
    /// - experiment: a study is in progress. This also blocks the others.
    /// - data: the user dataset being shown is not ready for training.
    /// - guess: the student has not yet made the lesson's prediction.
    enum class Blocker { invalidEntry, experiment, data, guess };
    Q_ENUM(Blocker)
    void setBlocker(Blocker blocker, bool active);
    [[nodiscard]] bool hasBlocker(Blocker blocker) const { return m_blockers.contains(blocker); }
    /// Commits pending edits, then returns true and emits refused() if \p blocker is active.
    [[nodiscard]] bool checkBlocked(Blocker blocker);
    /// Returns true if no run is active and no blocker is set. Emits refused() for the first active blocker.
    [[nodiscard]] bool checkCanStart();

public Q_SLOTS:
    void start();  ///< Runs the scenario being edited.
    void step();   ///< Advances every worker by one step. If no run is active, starts one in the paused state.
    /// Resumes the interrupted run in \p folder from its checkpoint and opens its scenario for editing.
    void resumeFromCheckpoint(const QString& folder);

Q_SIGNALS:
    /// Asks all forms to commit the text being typed to the document, or to set a blocker if it is invalid.
    void commitRequested();
    void refused(gossip::ui::Workspace::Blocker why);
    void blockerSet(gossip::ui::Workspace::Blocker blocker);
    void blockerCleared(gossip::ui::Workspace::Blocker blocker);

private:
    std::set<Blocker> m_blockers;
    std::vector<QPointer<ExperimentController>> m_experiments;
    DatasetLoader m_datasetLoader;
    ScenarioDocument m_document;
    RunSession m_run{m_datasetLoader};
};

}  // namespace gossip::ui
