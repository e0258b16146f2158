// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/timeline/run_editor.h"

#include "ui/common/engine_text.h"
#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/plot/value_scale.h"

#include <gossip/data/start_values.h>

#include <QUndoCommand>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::ui {

namespace {

// Slider moves per undo step. The engine can undo only the latest 1,000 commands.
constexpr std::size_t kMaxMergedCommands = 500;

/// Values of QUndoCommand::id(): consecutive actions with the same ID merge into one undo step.
enum MergeId { none = -1, probability, latency, loss, restoring };

/// Returns the merge ID of the slider that produces \p fault, or `none` if it is not a slider command.
int mergeIdOf(const gossip::Fault& fault)
{
    if (fault.kind == gossip::FaultKind::probability && fault.workers.empty()) {
        return MergeId::probability;
    }
    const bool slider =
        fault.kind == gossip::FaultKind::network && fault.loss.has_value() != fault.latencyMs.has_value();
    return !slider ? MergeId::none : fault.loss ? MergeId::loss : MergeId::latency;
}

/// An undo step for commands that were already posted to the run. Undo asks the engine to revert them, and redo reverts
/// that reversal.
class RunUndoCommand : public QUndoCommand {
public:
    RunUndoCommand(RunSession* run, std::vector<std::uint64_t> commands, int mergeId, const QString& description)
        : QUndoCommand(description),
          m_run(run),
          m_commands(std::move(commands)),
          m_mergeId(mergeId)
    {}
    void undo() override { revert(); }
    void redo() override
    {
        if (std::exchange(m_pushed, true)) {
            revert();
        }
    }
    [[nodiscard]] int id() const override { return m_mergeId; }
    bool mergeWith(const QUndoCommand* newer) override
    {
        const auto& more = static_cast<const RunUndoCommand*>(newer)->m_commands;
        if (m_commands.size() + more.size() > kMaxMergedCommands) {
            return false;
        }
        m_commands.insert(m_commands.end(), more.begin(), more.end());
        setText(newer->text());
        return true;
    }

private:
    void revert()
    {
        std::reverse(m_commands.begin(), m_commands.end());
        for (std::uint64_t& command : m_commands) {
            command = m_run->undo(command);
        }
    }
    RunSession* m_run;
    std::vector<std::uint64_t> m_commands;  ///< The engine's command IDs, in the order of execution.
    int m_mergeId;
    bool m_pushed = false;  ///< Skips the redo() call that QUndoStack::push() makes.
};

/// An undo step for an edit of the run's pending timeline entries. It becomes obsolete once the time of a changed entry
/// has passed.
class TimelineUndoCommand : public QUndoCommand {
public:
    using Faults = std::vector<gossip::Fault>;
    using Apply = std::function<bool(const Faults& from, const Faults& to)>;
    TimelineUndoCommand(Apply apply, Faults before, Faults after, const QString& description)
        : QUndoCommand(description),
          m_apply(std::move(apply)),
          m_before(std::move(before)),
          m_after(std::move(after))
    {}
    void undo() override { setObsolete(!m_apply(m_after, m_before)); }
    void redo() override
    {
        if (std::exchange(m_pushed, true)) {
            setObsolete(!m_apply(m_before, m_after));
        }
    }

private:
    Apply m_apply;
    Faults m_before;
    Faults m_after;
    bool m_pushed = false;  ///< Skips the redo() call that QUndoStack::push() makes.
};

/// Returns the time of the earliest entry that is in only one of the two timelines, or infinity if there is none.
double firstChangeS(const std::vector<gossip::Fault>& a, const std::vector<gossip::Fault>& b)
{
    double firstS = std::numeric_limits<double>::infinity();
    for (const auto& [some, others] : {std::pair(&a, &b), std::pair(&b, &a)}) {
        for (const gossip::Fault& fault : *some) {
            if (std::find(others->begin(), others->end(), fault) == others->end()) {
                firstS = std::min(firstS, fault.atS);
            }
        }
    }
    return firstS;
}

/// Returns the scenario key that a slider edits.
const char* scenarioKeyOfSlider(int slider)
{
    return slider == MergeId::probability ? "protocol.probability"
           : slider == MergeId::latency   ? "network.latency_ms"
                                          : "network.loss";
}

}  // namespace

RunEditor::RunEditor(Workspace* workspace, QObject* parent)
    : QObject(parent),
      m_workspace(workspace),
      m_runStack(new QUndoStack(this))
{
    RunSession* run = m_workspace->run();
    connect(m_runStack, &QUndoStack::indexChanged, this, &RunEditor::changed);
    connect(m_runStack, &QUndoStack::indexChanged, this, &RunEditor::runEdited);
    connect(m_workspace->document()->history(), &QUndoStack::indexChanged, this, &RunEditor::changed,
            Qt::UniqueConnection);
    connect(run, &RunSession::phaseChanged, this, &RunEditor::changed);
    connect(run, &RunSession::started, m_runStack, &QUndoStack::clear);
    // Assume that the command just posted activates a fault; the next update corrects this.
    connect(m_runStack, &QUndoStack::indexChanged, this, [this, run] { setCanRestore(run->isInProgress()); });
    const auto updateCanRestore = [this, run] {
        const gossip::RunStatus& now = run->latest().status;
        const bool hasFaults = now.faults && !now.faults->active().empty();
        setCanRestore(run->isInProgress() &&
                      (hasFaults || std::any_of(now.workers.begin(), now.workers.end(), [](const auto& worker) {
                           return worker.state == gossip::WorkerState::diverged;
                       })));
    };
    connect(run, &RunSession::updated, this, updateCanRestore);
    connect(run, &RunSession::phaseChanged, this, updateCanRestore);
}

void RunEditor::setCanRestore(bool can)
{
    if (std::exchange(m_canRestore, can) != can) {
        Q_EMIT canRestoreChanged(can);
    }
}

void RunEditor::setForegroundStack(QUndoStack* history)
{
    m_foregroundStack = history;
    if (history != nullptr) {
        connect(history, &QUndoStack::indexChanged, this, &RunEditor::changed, Qt::UniqueConnection);
    }
    Q_EMIT changed();
}

QUndoStack* RunEditor::activeStack() const
{
    const RunSession& run = *m_workspace->run();
    return m_foregroundStack != nullptr ? m_foregroundStack
           : !run.isActive()            ? m_workspace->document()->history()
           : run.isInProgress()         ? m_runStack
                                        : nullptr;
}

bool RunEditor::canUndo() const
{
    return activeStack() && activeStack()->canUndo();
}
bool RunEditor::canRedo() const
{
    return activeStack() && activeStack()->canRedo();
}
QString RunEditor::undoText() const
{
    return canUndo() ? activeStack()->undoText() : QString();
}
QString RunEditor::redoText() const
{
    return canRedo() ? activeStack()->redoText() : QString();
}

void RunEditor::undo()
{
    if (canUndo()) {
        activeStack()->undo();
    }
}

void RunEditor::redo()
{
    if (canRedo()) {
        activeStack()->redo();
    }
}

void RunEditor::applyCommand(const gossip::Fault& fault)
{
    if (m_workspace->run()->isInProgress()) {
        return applyCommands({fault});
    }
    const int slider = mergeIdOf(fault);
    if (slider == MergeId::none) {
        Q_EMIT hintRequested(tr("No run is in progress.\nStart a run to inject faults."));
        return;
    }
    const QString description = faultText(fault, m_workspace->document()->scenario());
    editScenario({description, scenarioKeyOfSlider(slider), ScenarioChange::faultsOrTopology},
                 [&fault](gossip::Scenario& scenario) {
                     if (fault.kind == gossip::FaultKind::probability) {
                         scenario.protocol.parameters["probability"] = fault.probability;
                     }
                     scenario.network.latencyMs = fault.latencyMs.value_or(scenario.network.latencyMs);
                     scenario.network.loss = fault.loss.value_or(scenario.network.loss);
                 });
}

void RunEditor::applyCommands(const std::vector<gossip::Fault>& faults)
{
    RunSession* run = m_workspace->run();
    if (!run->isInProgress()) {
        return applyCommand(faults.front());  // Emits the hint that no run is in progress.
    }
    std::vector<std::uint64_t> commandIds;
    for (const gossip::Fault& fault : faults) {
        commandIds.push_back(run->post(fault));
    }
    const QString first = faultText(faults.front(), run->scenario());
    const int more = int(faults.size()) - 1;
    m_runStack->push(new RunUndoCommand(run, std::move(commandIds),
                                        more == 0 ? mergeIdOf(faults.front()) : int(MergeId::none),
                                        more == 0 ? first : tr("%1 and %n more", nullptr, more).arg(first)));
}

void RunEditor::restoreLinks(const std::vector<std::uint64_t>& faultIds)
{
    RunSession* run = m_workspace->run();
    if (run->isInProgress()) {
        m_runStack->push(new RunUndoCommand(run, {run->endFaults(faultIds)}, MergeId::none, tr("Reconnect")));
    }
}

void RunEditor::restoreAll()
{
    RunSession* run = m_workspace->run();
    if (run->isInProgress()) {
        m_runStack->push(new RunUndoCommand(run, {run->restoreAll()}, MergeId::restoring, tr("Restore all")));
    }
}

std::vector<gossip::Fault> RunEditor::pendingFaults() const
{
    std::vector<gossip::Fault> faults = m_workspace->run()->scenario().faults;
    std::erase_if(faults, [nowS = m_workspace->run()->latest().status.timeS](const gossip::Fault& fault) {
        return fault.atS <= nowS;
    });
    return faults;
}

bool RunEditor::replan(const std::vector<gossip::Fault>& faults)
{
    QString error;
    const bool accepted = m_workspace->run()->setTimeline(faults, &error);
    if (!accepted) {
        Q_EMIT hintRequested(error);
    }
    return accepted;
}

bool RunEditor::setPlannedFaults(const std::vector<gossip::Fault>& faults, const QString& description)
{
    if (m_workspace->run()->isInProgress()) {
        const std::vector<gossip::Fault> before = pendingFaults();
        if (faults == before) {
            return true;
        }
        if (!replan(faults)) {
            return false;
        }
        const auto reapply = [this](const TimelineUndoCommand::Faults& from, const TimelineUndoCommand::Faults& to) {
            const bool inTime = firstChangeS(from, to) > m_workspace->run()->latest().status.timeS;
            if (!inTime) {
                Q_EMIT hintRequested(tr("This fault has already started.\nPast faults cannot be edited."));
            }
            return inTime && replan(to);
        };
        m_runStack->push(new TimelineUndoCommand(reapply, before, faults, description));
        return true;
    }
    return editScenario({description, {}, ScenarioChange::faultsOrTopology},
                        [&faults](gossip::Scenario& scenario) { scenario.faults = faults; });
}

void RunEditor::setTopology(const gossip::TopologySpec& topology)
{
    editScenario({tr("Edit topology"), {}, ScenarioChange::faultsOrTopology},
                 [&topology](gossip::Scenario& scenario) { scenario.topology = topology; });
}

void RunEditor::setInitialValue(int worker, double value)
{
    editInitialValue(worker, [value](double) { return value; }, {});
}

void RunEditor::stepInitialValue(int worker, int steps)
{
    ValueScale scale;
    for (const double value : gossip::startValues(m_workspace->document()->scenario())) {
        scale.include(value);
    }
    const double step = scale.step();
    editInitialValue(
        worker, [=](double value) { return step * std::round(value / step + steps); },
        "start of " + std::to_string(worker));
}

void RunEditor::editInitialValue(int worker, const std::function<double(double)>& change, const std::string& field)
{
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    std::vector<double> values = gossip::startValues(scenario);
    double& value = values[std::size_t(worker)];
    value = change(value);
    editScenario({tr("Set initial value of %1 to %2").arg(workerText(scenario, worker), numberText(value, 4)), field},
                 [&values](gossip::Scenario& changed) { changed.startValues = values; });
}

bool RunEditor::editScenario(const ScenarioEdit& edit, const std::function<void(gossip::Scenario&)>& change)
{
    if (m_workspace->run()->isActive()) {
        return false;
    }
    gossip::Scenario after = m_workspace->document()->scenario();
    change(after);
    const auto checked = gossip::checkScenario(after);
    if (!checked) {
        Q_EMIT hintRequested(engineText(checked.error()));
        return false;
    }
    m_workspace->document()->edit(*checked, edit);
    return true;
}

}  // namespace gossip::ui
