// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/event_log.h"

#include "engine/exchange/network/event_format.h"
#include "engine/report/report_format.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/theme.h"

#include <QHeaderView>

namespace gossip::ui {

namespace {

constexpr Px kEventLogHeight(240);
constexpr Px kEventTimeWidth(70);
constexpr Px kEventSourceWidth(110);

enum EventLogColumn { kEventTimeColumn, kEventSourceColumn, kEventTextColumn };

QString loggedEventKindText(const Event& event)
{
    switch (event.kind) {
    case EventKind::started:
        return EventLog::tr("Run started");
    case EventKind::rejoined:
        return EventLog::tr("Rejoined and resumed training");
    case EventKind::diverged:
        return EventLog::tr("Diverged and stopped; the others continue");
    case EventKind::rejected:
        return EventLog::tr("Rejected a corrupt model");
    case EventKind::printed:
        return QString::fromStdString(event.text);
    case EventKind::nodeUp:
        return EventLog::tr("PC connected");
    case EventKind::nodeSilent:
        return EventLog::tr("PC not responding");
    case EventKind::nodeDead:
        return EventLog::tr("PC unreachable for a long time; it can still rejoin");
    case EventKind::nodeCut:
        return EventLog::tr("A direct link between PCs was lost");
    case EventKind::nodeHealed:
        return EventLog::tr("The lost links between PCs work again");
    case EventKind::paused:
        return EventLog::tr("Paused");
    case EventKind::resumed:
        return EventLog::tr("Resumed");
    case EventKind::finished:
        return EventLog::tr("Run finished");
    case EventKind::stopped:
        return EventLog::tr("Run stopped");
    case EventKind::stalled:
        return EventLog::tr("Run stalled: no worker can proceed");
    case EventKind::failed:
        return EventLog::tr("Run failed");
    case EventKind::unknown:
    case EventKind::intervention:
        break;  // These have no fixed text.
    }
    return QString::fromStdString(eventKindName(event));
}

QString loggedEventText(const Event& event)
{
    if (event.intervention) {
        return engineText(report::describeIntervention(*event.intervention, event.phase));
    }
    return loggedEventKindText(event);
}

QString loggedEventSubject(const Event& event, const Scenario& scenario)
{
    if (event.intervention && !event.intervention->workers.empty()) {
        return workerListText(scenario, event.intervention->workers);
    }
    const QString subject = QString::fromStdString(event.subject);
    if (subject == QLatin1String("network")) {
        return EventLog::tr("network");
    }
    if (subject == QLatin1String("run")) {
        return EventLog::tr("run");
    }
    bool isNumber = false;
    const int worker = subject.toInt(&isNumber);
    const bool isWorker = isNumber && !isNodeEvent(event);  // The name of a PC may be a number too.
    return isWorker ? workerText(scenario, worker) : subject;
}

}  // namespace

EventLog::EventLog(const std::vector<Event>& events, const Scenario& scenario, QWidget* parent) : QTreeWidget(parent)
{
    setAccessibleName(tr("Event log"));
    setHeaderLabels({tr("Time"), tr("Source"), tr("Event")});
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setMinimumHeight(kEventLogHeight.rounded());
    header()->resizeSection(kEventTimeColumn, kEventTimeWidth.rounded());
    header()->resizeSection(kEventSourceColumn, kEventSourceWidth.rounded());
    QList<QTreeWidgetItem*> rows;
    for (const Event& logged : events) {
        const QString what = loggedEventText(logged);
        auto* row =
            new QTreeWidgetItem(QStringList{secondsText(logged.timeS), loggedEventSubject(logged, scenario), what});
        row->setToolTip(kEventTextColumn, what);
        if (logged.kind == EventKind::diverged || logged.kind == EventKind::failed) {
            row->setForeground(kEventTextColumn, theme().failedText);
        }
        rows << row;
    }
    addTopLevelItems(rows);
}

}  // namespace gossip::ui
