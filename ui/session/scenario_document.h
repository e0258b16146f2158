// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"

#include <gossip/scenario/parser.h>
#include <gossip/spec/scenario.h>

#include <QObject>
#include <QString>
#include <QUndoStack>

#include <optional>
#include <string>

namespace gossip::ui {

/// The kind of change made to the scenario being edited.
enum class ScenarioChange {
    replaced,          ///< An unrelated scenario has replaced it.
    edited,            ///< An ordinary edit, or its undo or redo.
    faultsOrTopology,  ///< An edit of the faults or the topology.
    /// An edit that affects only how results are interpreted, so the last run still matches the scenario.
    analysisOnly,
};

/// Describes an edit for the undo stack.
struct ScenarioEdit {
    QString description;  ///< The text shown for undo and redo.
    /// Consecutive edits of the same field merge into one undo step. If empty, the edit is never merged.
    std::string field;
    ScenarioChange kind = ScenarioChange::edited;
};

/// The scenario being edited, together with its file path and the undo history since it was opened.
///
/// Threading: GUI thread only.
class ScenarioDocument : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    [[nodiscard]] const gossip::Scenario& scenario() const { return m_content.scenario; }
    [[nodiscard]] bool isModified() const { return gossip::toJson(scenario()) != m_content.savedJson; }
    [[nodiscard]] QString path() const { return m_content.path; }  ///< Empty if the scenario is unsaved or bundled.
    /// Applies an undoable edit. An edit that changes nothing is ignored.
    void edit(const gossip::Scenario& scenario, const ScenarioEdit& edit);
    /// Like open(), but undoable: undo restores the previous scenario and its file path.
    bool replaceWith(const QString& path, QString* error);
    /// Replaces the scenario with one that the application proposes, as an undoable step. It has no file and counts as
    /// unmodified until it is edited.
    void replaceWith(const gossip::Scenario& scenario, const QString& description);
    /// Returns the undo stack. setScenario(), open() and makeNew() clear it.
    [[nodiscard]] QUndoStack* history() { return &m_history; }
    /// Sets the content without an undo step; the document becomes modified.
    void setScenario(const gossip::Scenario& scenario);
    bool open(const QString& path, QString* error);  ///< Opens a scenario file or a run folder.
    void makeNew();  ///< Turns the current content into a new scenario without name, title, description or file.
    bool save(const QString& path, QString* error);

    /// Returns the kind of the latest change, for use in handlers of changed().
    [[nodiscard]] ScenarioChange lastChange() const { return m_change; }

Q_SIGNALS:
    void changed();  ///< The content has changed, and possibly the path and modified flag.
    void saved();    ///< Only the path and modified flag have changed.

private:
    struct Content {
        gossip::Scenario scenario;
        std::string savedJson = gossip::toJson(gossip::Scenario());  ///< The scenario as last saved or loaded.
        QString path;
    };
    class EditCommand;
    [[nodiscard]] static std::optional<Content> read(const QString& path, QString* error);
    void setContent(Content content, ScenarioChange change = ScenarioChange::replaced);

    Content m_content;
    QUndoStack m_history;
    ScenarioChange m_change = ScenarioChange::replaced;
};

}  // namespace gossip::ui
