// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/model_decision.h"
#include "datasets/import/import.h"
#include "ui/common/background_job.h"

#include <gossip/spec/scenario.h>

#include <QElapsedTimer>
#include <QObject>
#include <QStringList>
#include <QTimer>
#include <QUndoStack>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

/// The state of importing a user dataset before training: the user's import settings, the result of the latest
/// inspection of the data, and the undo history of the settings.
///
/// For newly opened data, the session also decides between a pretrained backbone and training from scratch. It decides
/// again when the classes or the split change, until the user chooses the model or edits its training settings.
///
/// Threading: lives on the GUI thread. Inspections run on a background thread, one at a time, and are canceled when
/// their settings become outdated. The comparison of the models runs on another.
/// Ownership: the destructor stops and joins these threads.
class ImportSession : public QObject {
    Q_OBJECT
public:
    /// Has the signature of gossip::datasets::inspect().
    using Inspect = std::function<gossip::Result<gossip::datasets::ImportResult>(
        const gossip::Scenario&, const gossip::datasets::LoadProgress&, gossip::datasets::ValidationPolicy)>;
    using ImportPtr = std::shared_ptr<const gossip::datasets::ImportResult>;
    using Overrides = std::map<std::string, std::string>;  ///< Maps a scenario key to its value as JSON.

    /// \param backbone  The backbone to try or to offer. If it is empty, the session never decides on the model.
    explicit ImportSession(Inspect inspect, QObject* parent = nullptr, std::string backbone = {});

    /// Starts importing another dataset. The `dataset` section of \p asked specifies the data and how to read it; the
    /// rest is the base of the proposed scenario.
    /// \param holding  If `proposed`, the inspection chooses the validation fraction until the user enters another,
    ///                 and the session decides on the model.
    void open(const gossip::Scenario& asked,
              gossip::datasets::ValidationPolicy holding = gossip::datasets::ValidationPolicy::fromScenario);
    /// Starts importing the data at \p path with proposed settings.
    /// \param folders  The subfolders to use as classes; empty for all.
    void openPath(const QString& path, const QStringList& folders = {});
    [[nodiscard]] bool isEmpty() const { return m_settings.revision == 0; }  ///< True if no dataset has been opened.

    /// Returns the most recently requested scenario.
    [[nodiscard]] const gossip::Scenario& requested() const { return m_settings.requested; }
    /// Returns the values that the user has set in place of the proposed ones.
    [[nodiscard]] const Overrides& overrides() const { return m_settings.overrides; }
    /// Returns the result of the latest successful inspection, or null if there is none yet.
    [[nodiscard]] const ImportPtr& found() const { return m_found; }
    /// Returns the proposal with the user's overrides applied. There must be a found().
    [[nodiscard]] gossip::Scenario scenario() const;
    /// Returns the folder levels of found() or, if no inspection has succeeded, those of the source as proposed.
    [[nodiscard]] const std::vector<gossip::datasets::FolderLevelReport>& folderLevels() const
    {
        return m_found ? m_found->report.levels : m_surveyedLevels;
    }
    [[nodiscard]] bool isInspecting() const;
    /// Returns why the data cannot be used with the current settings, or an empty string if no problem is known.
    [[nodiscard]] QString failure() const;
    /// True if found() matches the current import settings.
    [[nodiscard]] bool isReady() const { return !isEmpty() && m_settings.revision == m_foundRevision; }
    /// Estimates the remaining time of the inspection from its elapsed time and the completed fraction \p share.
    /// Returns nullopt if it is too early to estimate.
    [[nodiscard]] std::optional<double> secondsLeft(double share) const;

    /// Changes how the data is read, as an undoable step, and schedules a new inspection.
    /// \param field  Consecutive changes to the same field merge into one undo step. If empty, the step is never
    /// merged.
    void setDatasetSpec(const gossip::DatasetSpec& dataset, const QString& description, const std::string& field = {});
    void setOverrides(const Overrides& choices, const QString& description, const std::string& field);
    void reinspect();  ///< Inspects the data again, in case the files have changed.
    /// Cancels the running inspection or discards a failed one. The settings revert to those of the latest successful
    /// inspection; if there is none, the session becomes empty.
    void cancel();
    [[nodiscard]] QUndoStack* history() { return &m_history; }

    /// Returns the latest decision on the model for the current classes and split. It is empty if there is none.
    [[nodiscard]] const gossip::datasets::ModelDecision& decision() const { return m_decision; }
    [[nodiscard]] bool isComparing() const { return m_isComparing; }
    /// Returns true if found() matches the settings and no comparison is about to change them.
    [[nodiscard]] bool canTrain() const { return isReady() && !m_isComparing; }
    /// Switches the whole recipe to \p backbone, or to training from scratch if it is empty, as an undoable step. There
    /// must be a found().
    void setBackbone(const std::string& backbone);
    void skipComparison();     ///< Stops a running comparison and keeps the model that is shown.
    void proposeModelAgain();  ///< Decides on the model anew, such as after the backbone has been installed.

Q_SIGNALS:
    void opened();  ///< Other data has been opened.
    void changed();
    void progressed(double share);
    void comparisonProgressed(int percent);

private:
    struct Settings {
        gossip::Scenario requested;
        Overrides overrides;
        gossip::datasets::ValidationPolicy holding = gossip::datasets::ValidationPolicy::fromScenario;
        std::uint64_t revision = 0;  ///< Changes whenever the data must be inspected again; 0 if no dataset is open.
    };
    class EditCommand;
    void applySettings(const Settings& settings);
    void applyProposedValidationShare();  ///< Uses the validation fraction that the latest inspection proposes.
    void startInspection();
    void finish(std::uint64_t revision, bool wasStopped, gossip::Result<gossip::datasets::ImportResult> outcome);
    [[nodiscard]] Settings withDataset(const gossip::DatasetSpec& dataset);
    void switchRecipe(const std::string& backbone);
    void updateDecision();
    void stopComparison();
    void leaveModelToUser();

    Inspect m_inspect;
    Settings m_settings;
    std::uint64_t m_lastRevision = 0;  ///< The highest revision number assigned so far.
    ImportPtr m_found;
    std::vector<gossip::datasets::FolderLevelReport> m_surveyedLevels;
    std::uint64_t m_foundRevision = 0;
    std::uint64_t m_failedRevision = 0;
    QString m_failure;                    ///< The error message for m_failedRevision.
    std::uint64_t m_runningRevision = 0;  ///< The revision that the thread is inspecting.
    QUndoStack m_history;
    QTimer m_debounce;  ///< Coalesces a burst of edits into one inspection.
    QElapsedTimer m_inspectionTimer;
    std::string m_backbone;
    bool m_decidesModel = false;
    bool m_isComparing = false;
    gossip::datasets::ModelDecision m_decision;
    std::optional<gossip::DatasetSpec> m_decidedFor;  ///< The problem that m_decision or the comparison is about.
    // Declared last, so that their tasks end before the other members are destroyed.
    BackgroundJob m_job;
    BackgroundJob m_comparison;
};

}  // namespace gossip::ui
