// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/event_log.h"

#include "engine/exchange/network/event_format.h"
#include "engine/report/report_format.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/intervention_text.h"
#include "ui/common/theme/theme.h"

#include <QHeaderView>

#include <set>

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
    if (event.intervention && !event.intervention->site.empty()) {
        return titleOfSite(scenario, event.intervention->site);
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

/// Returns true if \p event belongs to a random fault, as the restart after a switch-off does.
/// \param switchedOff  The workers whose restart is still to come. It is updated.
bool isOfRandomFault(const Event& event, std::set<int>& switchedOff)
{
    if (event.kind == EventKind::rejoined && event.worker) {
        return switchedOff.erase(*event.worker) > 0;
    }
    const bool isRandom = event.intervention && event.intervention->isRandom;
    if (isRandom && event.intervention->kind == InterventionKind::crash) {
        switchedOff.insert(event.intervention->workers.begin(), event.intervention->workers.end());
    }
    return isRandom;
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
    QList<QTreeWidgetItem*> randomRows;
    std::set<int> switchedOff;
    for (const Event& logged : events) {
        const QString what = loggedEventText(logged);
        auto* row =
            new QTreeWidgetItem(QStringList{secondsText(logged.timeS), loggedEventSubject(logged, scenario), what});
        row->setToolTip(kEventTextColumn, what);
        if (logged.kind == EventKind::diverged || logged.kind == EventKind::failed) {
            row->setForeground(kEventTextColumn, theme().failedText);
        }
        (isOfRandomFault(logged, switchedOff) ? randomRows : rows) << row;
    }
    addTopLevelItems(rows);
    if (!randomRows.isEmpty()) {
        const QString title = tr("Random faults: the latest %1 events").arg(fixedText(double(randomRows.size()), 0));
        auto* folded = new QTreeWidgetItem(this, QStringList{title});
        folded->addChildren(randomRows);
        folded->setFirstColumnSpanned(true);
        setRootIsDecorated(true);
        header()->resizeSection(kEventTimeColumn, kEventTimeWidth.rounded() + 2 * indentation());
    }
}

}  // namespace gossip::ui
