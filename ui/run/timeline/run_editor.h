// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/workspace.h"

#include <QObject>
#include <QUndoStack>

#include <cstdint>
#include <functional>
#include <vector>

namespace gossip::ui {

/// Applies the user's actions, with undo, to the current run or, between runs, to the scenario of the next one.
///
/// During a run, commands are posted to the engine, and undo asks the engine to revert them. Timeline entries that are
/// still pending can be edited, and such an edit can be undone until its time has passed. Between runs, the timeline,
/// the links and the sliders edit the scenario, whose document has its own undo stack.
class RunEditor : public QObject {
    Q_OBJECT
public:
    explicit RunEditor(Workspace* workspace, QObject* parent = nullptr);

    /// Directs undo and redo to the stack of a form in the foreground, even during a run. Pass null to end the
    /// override.
    void setForegroundStack(QUndoStack* history);
    [[nodiscard]] bool canUndo() const;
    [[nodiscard]] bool canRedo() const;
    [[nodiscard]] QString undoText() const;  ///< Describes the action that undo() would revert.
    [[nodiscard]] QString redoText() const;
    /// True if the user has intervened in the latest run.
    [[nodiscard]] bool hasManualEdits() const { return m_runStack->count() > 0; }
    /// Returns true if, as far as is known, the run has an active fault or a diverged worker.
    [[nodiscard]] bool canRestore() const { return m_canRestore; }

public Q_SLOTS:
    /// Posts a command to the run. Between runs, a change of latency, loss rate or exchange probability edits the
    /// scenario instead, and any other command only emits a hint.
    void applyCommand(const gossip::Fault& fault);
    void applyCommands(const std::vector<gossip::Fault>& faults);  ///< Posts several commands as one undo step.
    /// Ends the link faults and partitions with the given IDs.
    void restoreLinks(const std::vector<std::uint64_t>& faultIds);
    /// Ends all active faults of the run.
    void restoreAll();
    /// Replaces the planned faults: the scenario's whole timeline between runs, or the pending entries during a run.
    /// \param description The text of the undo step.
    /// \return False if the change was rejected. A validation error is reported through hintRequested().
    bool setPlannedFaults(const std::vector<gossip::Fault>& faults, const QString& description);
    void setTopology(const gossip::TopologySpec& topology);
    /// Sets a worker's initial value for the `averaging` workload. Has no effect during a run.
    void setInitialValue(int worker, double value);
    void stepInitialValue(int worker, int steps);  ///< Changes it in small steps; consecutive steps form one edit.
    void undo();
    void redo();

Q_SIGNALS:
    void changed();    ///< The available undo or redo action has changed.
    void runEdited();  ///< An action on the run was done, undone or redone.
    void canRestoreChanged(bool available);
    void hintRequested(const QString& hint);

private:
    [[nodiscard]] QUndoStack* activeStack() const;
    void setCanRestore(bool can);
    bool replan(const std::vector<gossip::Fault>& faults);
    [[nodiscard]] std::vector<gossip::Fault> pendingFaults() const;
    void editInitialValue(int worker, const std::function<double(double)>& change, const std::string& field);
    bool editScenario(const ScenarioEdit& edit, const std::function<void(gossip::Scenario&)>& change);

    Workspace* m_workspace;
    QUndoStack* m_runStack;  ///< The undo stack of the latest run.
    QUndoStack* m_foregroundStack = nullptr;
    bool m_canRestore = false;
};

}  // namespace gossip::ui
