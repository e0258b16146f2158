// SPDX-License-Identifier: GPL-3.0-or-later
// Editing the plan on the Timeline with the mouse, the keyboard and the context menu.
#include "ui/run/timeline/timeline.h"

#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/menu_heading.h"
#include "ui/run/map/map_commands.h"
#include "ui/run/timeline/fault_editor.h"

#include <gossip/spec/fault_kinds.h>

#include <QApplication>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>
#include <cmath>
#include <optional>

namespace gossip::ui {

namespace {

using gossip::Fault;
using gossip::FaultKind;

constexpr double kMarkHitRadius = 9.0;  // Around an icon or the end of a band, in px.
constexpr double kKeyStepS = 1.0;
constexpr double kMinLeadTimeS = 0.5;  // During a run, an entry cannot be dragged closer to the current time.
constexpr double kInsertLeadTimeS = 5.0;
constexpr double kDefaultFaultDurationS = 10.0;
constexpr double kMinFaultDurationS = 0.1;

/// Returns true if the menu offers \p kind for the selected worker rather than for the whole cluster.
bool isPlannedForOneWorker(FaultKind kind)
{
    const FaultKindInfo& info = faultKindInfo(kind);
    return info.takes(FaultField::workers) && info.target != FaultTarget::protocol;
}

/// Returns a fault with typical settings, or nullopt if \p kind does not apply to the scenario's protocol.
std::optional<Fault> makePlannedFault(FaultKind kind, double atS, int worker, const gossip::Scenario& scenario)
{
    const FaultKindInfo& info = faultKindInfo(kind);
    Fault fault;
    fault.kind = kind;
    fault.atS = atS;
    if (isPlannedForOneWorker(kind)) {
        fault.workers = {worker};
    }
    if (info.takes(FaultField::groups)) {
        fault.groups = defaultPartitionCommand(scenario).groups;
    }
    if (info.takes(FaultField::duration) && info.target != FaultTarget::protocol) {
        fault.forS = kDefaultFaultDurationS;
    }
    if (info.takes(FaultField::factor)) {
        fault.factor = 4.0;
    }
    if (info.takes(FaultField::linkSettings) && isPlannedForOneWorker(kind)) {
        fault.loss = 1.0;
    } else if (info.takes(FaultField::linkSettings)) {
        fault.latencyMs = 200.0;
    }
    if (info.takes(FaultField::probability)) {
        const std::optional<double> initial = gossip::initialExchangeProbability(scenario.protocol);
        if (!initial) {
            return std::nullopt;
        }
        fault.probability = *initial;
    }
    return fault;
}

}  // namespace

int Timeline::markAt(const QPointF& position) const
{
    if (position.y() > axisY() - 4.0) {
        return -1;
    }
    const std::vector<double> places = iconPositions();
    for (int i = int(m_marks.size()) - 1; i >= 0; --i) {
        if (std::abs(places[std::size_t(i)] - position.x()) <= kMarkHitRadius) {
            return i;
        }
    }
    return -1;
}

/// Returns the index of the entry whose band ends at \p position, or -1.
int Timeline::markEndAt(const QPointF& position) const
{
    if (std::abs(position.y() - axisY()) > kMarkHitRadius) {
        return -1;
    }
    for (int i = int(m_marks.size()) - 1; i >= 0; --i) {
        const Fault& fault = m_marks[std::size_t(i)].fault;
        if (fault.forS && std::abs(xOf(fault.atS + *fault.forS) - position.x()) <= kMarkHitRadius / 2.0) {
            return i;
        }
    }
    return -1;
}

void Timeline::setCurrent(int index)
{
    m_current = index;
    setAccessibleDescription(index >= 0 ? textOf(m_marks[std::size_t(index)]) : QString());
    update();
}

bool Timeline::canEdit(int index) const
{
    return m_editable == Editable::all || (m_editable == Editable::pending && !m_marks[std::size_t(index)].past);
}

bool Timeline::canPlan(double timeS) const
{
    return m_editable == Editable::all || (m_editable == Editable::pending && timeS > m_nowS);
}

/// Returns true, and emits a hint with the reason, if the entry cannot be edited now.
bool Timeline::rejectIfLocked(int index)
{
    const bool refused = !canEdit(index);
    if (refused) {
        Q_EMIT hintRequested(m_editable == Editable::none
                                 ? tr("The schedule cannot be edited right now.")
                                 : tr("Past faults cannot be edited.\nUndo reverses their effect."));
    }
    return refused;
}

bool Timeline::rejectIfUnplannable(double timeS)
{
    const bool refused = !canPlan(timeS);
    if (refused) {
        Q_EMIT hintRequested(m_editable == Editable::none
                                 ? tr("The schedule cannot be edited right now.")
                                 : tr("This time has already passed.\nFaults can only be scheduled in the future."));
    }
    return refused;
}

void Timeline::emitPlanEdited(const QString& description)
{
    std::vector<Fault> plan;
    for (const Mark& mark : m_marks) {
        if (m_editable == Editable::all || !mark.past) {
            plan.push_back(mark.fault);
        }
    }
    std::stable_sort(plan.begin(), plan.end(), [](const Fault& a, const Fault& b) { return a.atS < b.atS; });
    // The receiver sends back the new plan, or the old one if it rejects the edit.
    Q_EMIT planEdited(plan, description);
}

void Timeline::addMark(const Fault& fault)
{
    if (rejectIfUnplannable(fault.atS)) {
        return;
    }
    m_marks.push_back({fault, false});
    setCurrent(int(m_marks.size()) - 1);
    emitPlanEdited(tr("Schedule: %1").arg(faultText(fault, m_scenario)));
}

void Timeline::changeMark(int index, const Fault& fault, const QString& description)
{
    m_marks[std::size_t(index)] = {fault, false};
    setCurrent(index);
    emitPlanEdited(description.arg(faultText(fault, m_scenario)));
}

void Timeline::removeMark(int index)
{
    if (index < 0 || rejectIfLocked(index)) {
        return;
    }
    const QString description = faultText(m_marks[std::size_t(index)].fault, m_scenario);
    m_marks.erase(m_marks.begin() + index);
    setCurrent(m_marks.empty() ? -1 : std::min(index, int(m_marks.size()) - 1));
    emitPlanEdited(tr("Delete: %1").arg(description));
}

void Timeline::editMark(int index)
{
    if (index < 0 || rejectIfLocked(index)) {
        return;
    }
    auto* editor = new FaultEditor(m_scenario, m_marks[std::size_t(index)].fault, window());
    editor->setAttribute(Qt::WA_DeleteOnClose);
    connect(editor, &QDialog::accepted, this, [this, editor, before = m_marks[std::size_t(index)].fault] {
        const auto found =
            std::find_if(m_marks.begin(), m_marks.end(), [&](const Mark& mark) { return mark.fault == before; });
        const int foundIndex = found == m_marks.end() ? -1 : int(found - m_marks.begin());
        if (foundIndex < 0) {
            Q_EMIT hintRequested(tr("This fault has already started.\nPast faults cannot be edited."));
        } else if (!rejectIfLocked(foundIndex) && !rejectIfUnplannable(editor->fault().atS)) {
            changeMark(foundIndex, editor->fault(), tr("Edit: %1"));
        }
    });
    editor->open();
}

void Timeline::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton) {
        return QWidget::mousePressEvent(event);
    }
    const int end = markEndAt(event->position());
    const int mark = end >= 0 ? end : markAt(event->position());
    m_dragTarget = end >= 0 ? DragTarget::end : mark >= 0 ? DragTarget::mark : DragTarget::empty;
    m_pressedX = event->position().x();
    setCurrent(mark);
    m_faultBeforeDrag = mark >= 0 ? std::optional(m_marks[std::size_t(mark)].fault) : std::nullopt;
}

void Timeline::mouseMoveEvent(QMouseEvent* event)
{
    const bool dragged = m_dragTarget == DragTarget::mark || m_dragTarget == DragTarget::end;
    if (!dragged) {
        const int end = markEndAt(event->position());
        const int mark = markAt(event->position());
        const bool overEnd = end >= 0 && canEdit(end);
        const bool overMark = mark >= 0 && canEdit(mark);
        return setCursor(overEnd ? Qt::SizeHorCursor : overMark ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    const double by = event->position().x() - m_pressedX;
    if (!m_faultBeforeDrag || !canEdit(m_current) ||
        (std::abs(by) < QApplication::startDragDistance() &&
         m_marks[std::size_t(m_current)].fault.atS == m_faultBeforeDrag->atS)) {
        return;
    }
    Fault& fault = m_marks[std::size_t(m_current)].fault;
    if (m_dragTarget == DragTarget::mark) {
        fault.atS = std::max(timeAt(xOf(m_faultBeforeDrag->atS) + by),
                             m_editable == Editable::pending ? m_nowS + kMinLeadTimeS : 0.0);
    } else {
        fault.forS = std::max(kMinFaultDurationS, timeAt(event->position().x()) - fault.atS);
    }
    setCurrent(m_current);
}

void Timeline::mouseReleaseEvent(QMouseEvent* event)
{
    const DragTarget grip = std::exchange(m_dragTarget, DragTarget::none);
    if (grip == DragTarget::empty && m_editable != Editable::none &&
        std::abs(event->position().x() - m_pressedX) < QApplication::startDragDistance()) {
        return showMenu(timeAt(event->position().x()), event->globalPosition().toPoint());
    }
    const std::optional<Fault> before = std::exchange(m_faultBeforeDrag, std::nullopt);
    if (!before || m_current < 0) {
        return;
    }
    const Fault now = m_marks[std::size_t(m_current)].fault;
    if (!canEdit(m_current) && std::abs(event->position().x() - m_pressedX) >= QApplication::startDragDistance()) {
        (void)rejectIfLocked(m_current);
    } else if (now.atS != before->atS) {
        changeMark(m_current, now, tr("Move: %1"));
    } else if (now.forS != before->forS) {
        changeMark(m_current, now, tr("Duration: %1"));
    }
}

void Timeline::mouseDoubleClickEvent(QMouseEvent* event)
{
    cancelDrag();
    editMark(markAt(event->position()));
}

void Timeline::contextMenuEvent(QContextMenuEvent* event)
{
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    if (!byKey) {
        setCurrent(markAt(event->pos()));
    }
    const double timeS = !byKey           ? timeAt(event->pos().x())
                         : m_current >= 0 ? m_marks[std::size_t(m_current)].fault.atS
                                          : m_nowS;
    const QPoint at = byKey ? mapToGlobal(QPoint(int(xOf(timeS)), int(axisY()))) : event->globalPos();
    showMenu(timeS, at);
}

void Timeline::showMenu(double timeS, const QPoint& globalPosition)
{
    if (m_current >= 0 ? rejectIfLocked(m_current) : rejectIfUnplannable(timeS)) {
        return;
    }
    QMenu* menu = makeMenu(timeS).release();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_menu = menu;
    menu->popup(globalPosition);
}

std::unique_ptr<QMenu> Timeline::makeMenu(double timeS)
{
    auto menu = std::make_unique<QMenu>(this);
    if (m_current >= 0) {
        addMenuHeading(*menu, textOf(m_marks[std::size_t(m_current)]).section(u'\n', 0, 0));
        menu->addAction(tr("Edit…\tEnter"), this, [this] { editMark(m_current); });
        menu->addAction(tr("Delete\tDel"), this, [this] { removeMark(m_current); });
        menu->addSeparator();
    }
    addMenuHeading(*menu, tr("Schedule at %1").arg(timeText(timeS)));
    std::vector<FaultKind> kinds = faultKindsByTarget();
    std::stable_partition(kinds.begin(), kinds.end(), isPlannedForOneWorker);
    for (const FaultKind kind : kinds) {
        if (const std::optional<Fault> fault = makePlannedFault(kind, timeS, m_worker, m_scenario)) {
            const QString text = filledFaultText(faultKindInfo(kind).texts.menu, {workerText(m_scenario, m_worker)});
            menu->addAction(text, this, [this, fault] { addMark(*fault); });
        }
    }
    return menu;
}

void Timeline::keyPressEvent(QKeyEvent* event)
{
    const int by = event->key() == Qt::Key_Left ? -1 : event->key() == Qt::Key_Right ? 1 : 0;
    const bool control = event->modifiers().testFlag(Qt::ControlModifier);
    if (by != 0 && control && m_current >= 0) {
        Fault fault = m_marks[std::size_t(m_current)].fault;
        fault.atS = std::clamp(fault.atS + by * kKeyStepS, 0.0, m_endS);
        if (rejectIfLocked(m_current) || rejectIfUnplannable(fault.atS)) {
            return;
        }
        return changeMark(m_current, fault, tr("Move: %1"));
    }
    if (by != 0 && !m_marks.empty()) {
        return setCurrent(std::clamp(m_current + by, 0, int(m_marks.size()) - 1));
    }
    switch (event->key()) {
    case Qt::Key_Delete:
        return removeMark(m_current);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return editMark(m_current);
    case Qt::Key_Insert: {
        setCurrent(-1);
        const double timeS = m_editable == Editable::pending ? m_nowS + kInsertLeadTimeS : m_nowS;
        return showMenu(timeS, mapToGlobal(QPoint(int(xOf(timeS)), int(axisY()))));
    }
    case Qt::Key_Escape:
        return setCurrent(-1);
    default:
        QWidget::keyPressEvent(event);
    }
}

}  // namespace gossip::ui
