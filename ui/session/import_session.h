// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"
#include "ui/common/background_job.h"

#include <gossip/spec/scenario.h>

#include <QElapsedTimer>
#include <QObject>
#include <QString>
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
/// Threading: lives on the GUI thread. Inspections run on a background thread, one at a time, and are canceled when
/// their settings become outdated.
/// Ownership: the destructor stops and joins that thread.
class ImportSession : public QObject {
    Q_OBJECT
public:
    /// Has the signature of gossip::datasets::inspect().
    using Inspect = std::function<gossip::Result<gossip::datasets::ImportResult>(
        const gossip::Scenario&, const gossip::datasets::LoadProgress&, gossip::datasets::ValidationPolicy)>;
    using ImportPtr = std::shared_ptr<const gossip::datasets::ImportResult>;
    using Overrides = std::map<std::string, std::string>;  ///< Maps a scenario key to its value as JSON.

    explicit ImportSession(Inspect inspect, QObject* parent = nullptr);

    /// Starts importing another dataset. The `dataset` section of \p asked specifies the data and how to read it; the
    /// rest is the base of the proposed scenario.
    /// \param holding  If `proposed`, the inspection chooses the validation fraction until the user enters another.
    void open(const gossip::Scenario& asked,
              gossip::datasets::ValidationPolicy holding = gossip::datasets::ValidationPolicy::fromScenario);
    /// Returns true if \p dataset is the data being imported, read in the same way.
    [[nodiscard]] bool isImporting(const gossip::DatasetSpec& dataset) const;
    [[nodiscard]] bool isEmpty() const { return m_settings.revision == 0; }  ///< True if no dataset has been opened.

    /// Returns the most recently requested scenario.
    [[nodiscard]] const gossip::Scenario& requested() const { return m_settings.requested; }
    /// Returns the values that the user has set in place of the proposed ones.
    [[nodiscard]] const Overrides& overrides() const { return m_settings.overrides; }
    /// Returns the result of the latest successful inspection, or null if there is none yet.
    [[nodiscard]] const ImportPtr& found() const { return m_found; }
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

Q_SIGNALS:
    void changed();
    void progressed(double share);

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
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
