// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/event_log_model.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QCoreApplication>
#include <QHash>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

/// Provides the translation context for the free functions in this file.
struct EventLogTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::EventLogTr)
};

QString networkChangeText(const gossip::Fault& fault)
{
    QStringList changes;
    if (fault.latencyMs) {
        changes << EventLogTr::tr("latency %1 ms").arg(numberText(fault.latencyMs));
    }
    if (fault.jitterMs) {
        changes << EventLogTr::tr("jitter %1 ms").arg(numberText(fault.jitterMs));
    }
    if (fault.bandwidthMbps) {
        changes << (*fault.bandwidthMbps > 0.0
                        ? EventLogTr::tr("bandwidth %1 Mbit/s").arg(numberText(fault.bandwidthMbps))
                        : EventLogTr::tr("bandwidth unlimited"));
    }
    if (fault.loss) {
        changes << EventLogTr::tr("message loss %1").arg(percentText(fault.loss, 0));
    }
    return changes.join(EventLogTr::tr(", "));
}

QString faultStartText(const gossip::Fault& fault)
{
    switch (fault.kind) {
    case FaultKind::crash:
        return EventLogTr::tr("Went down");
    case FaultKind::rejoin:
        return EventLogTr::tr("Told to come back");
    case FaultKind::slow:
        return fault.factor > 1.0 ? EventLogTr::tr("Slowed down to 1/%1").arg(numberText(fault.factor))
                                  : EventLogTr::tr("Back at normal speed");
    case FaultKind::partition:
        return EventLogTr::tr("The line was cut");
    case FaultKind::heal:
        return EventLogTr::tr("The line was repaired");
    case FaultKind::link:
        return EventLogTr::tr("Link changed: %1").arg(networkChangeText(fault));
    case FaultKind::network:
        return EventLogTr::tr("Network changed: %1").arg(networkChangeText(fault));
    case FaultKind::corrupt:
        return EventLogTr::tr("Sends damaged data");
    case FaultKind::probability:
        return EventLogTr::tr("Exchange frequency set to %1").arg(percentText(fault.probability, 0));
    }
    return {};
}

/// Describes the end of a fault. It has no parameters, because the previous state is simply restored.
QString faultEndText(gossip::FaultKind kind)
{
    switch (kind) {
    case FaultKind::crash:
        return EventLogTr::tr("The outage is over");
    case FaultKind::slow:
        return EventLogTr::tr("No longer slowed down");
    case FaultKind::partition:
        return EventLogTr::tr("The cut is over");
    case FaultKind::link:
        return EventLogTr::tr("The link is as before");
    case FaultKind::network:
        return EventLogTr::tr("The network is as before");
    case FaultKind::corrupt:
        return EventLogTr::tr("No longer sends damaged data");
    case FaultKind::probability:
        return EventLogTr::tr("Exchange frequency as before");
    case FaultKind::rejoin:
    case FaultKind::heal:
        break;  // These have no duration.
    }
    return {};
}

QString eventKindText(const QString& kind)
{
    static const QHash<QString, const char*> kTexts = {
        {QStringLiteral("started"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The run started")},
        {QStringLiteral("rejoined"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Is back and learns again")},
        {QStringLiteral("diverged"),
         QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Diverged: its numbers left all bounds; the others go on")},
        {QStringLiteral("rejected"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Refused a damaged model")},
        {QStringLiteral("pc-up"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The PC answers and takes part")},
        {QStringLiteral("pc-silent"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The PC does not answer any more")},
        {QStringLiteral("pc-dead"),
         QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The PC has been away for long; it may still come back")},
        {QStringLiteral("pc-cut"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Some PCs do not hear each other")},
        {QStringLiteral("pc-healed"),
         QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The PCs that answer hear each other")},
        {QStringLiteral("paused"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Paused")},
        {QStringLiteral("resumed"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Went on")},
        {QStringLiteral("step"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "One step of every worker")},
        {QStringLiteral("replanned"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The plan of faults was changed")},
        {QStringLiteral("finished"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The run finished")},
        {QStringLiteral("stopped"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The run ended")},
        {QStringLiteral("stalled"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "Nobody can go on")},
        {QStringLiteral("failed"), QT_TRANSLATE_NOOP("gossip::ui::EventLogTr", "The run broke off")},
    };
    const char* text = kTexts.value(kind);
    return text ? EventLogTr::tr(text) : kind;
}

QString joinWorkerNames(const std::vector<int>& workers, const gossip::Scenario& scenario)
{
    QStringList list;
    for (int worker : workers) {
        list << workerText(scenario, worker);
    }
    return list.join(EventLogTr::tr(", "));
}

}  // namespace

QString eventText(const gossip::Event& event)
{
    const QString kind = QString::fromStdString(event.kind);
    if (event.counted) {
        return EventLogTr::tr("Workers in its average from now on: %1").arg(*event.counted);
    }
    if (!event.fault) {
        return eventKindText(kind);
    }
    return event.phase == gossip::Event::Phase::ends ? faultEndText(event.fault->kind) : faultStartText(*event.fault);
}

QString eventSubject(const gossip::Event& event, const gossip::Scenario& scenario)
{
    if (event.fault && !event.fault->workers.empty()) {
        return joinWorkerNames(event.fault->workers, scenario);
    }
    const QString subject = QString::fromStdString(event.subject);
    if (subject == QLatin1String("network")) {
        return EventLogTr::tr("network");
    }
    if (subject == QLatin1String("run")) {
        return EventLogTr::tr("run");
    }
    bool isNumber = false;
    const int worker = subject.toInt(&isNumber);
    return isNumber && !event.kind.starts_with("pc-") ? workerText(scenario, worker) : subject;
}

void EventLogModel::begin(const gossip::Scenario& scenario)
{
    beginResetModel();
    m_scenario = scenario;
    m_events.clear();
    endResetModel();
}

void EventLogModel::append(const std::vector<gossip::Event>& events)
{
    if (events.empty()) {
        return;
    }
    const int before = int(m_events.size());
    beginInsertRows({}, before, before + int(events.size()) - 1);
    m_events.insert(m_events.end(), events.begin(), events.end());
    endInsertRows();
    const int surplus = int(m_events.size()) - kMaxEvents;
    if (surplus <= 0) {
        return;
    }
    beginRemoveRows({}, 0, surplus - 1);
    m_events.erase(m_events.begin(), m_events.begin() + surplus);
    endRemoveRows();
}

int EventLogModel::rowAt(double timeS) const
{
    const auto nearest =
        std::min_element(m_events.begin(), m_events.end(), [timeS](const gossip::Event& a, const gossip::Event& b) {
            return std::abs(a.timeS - timeS) < std::abs(b.timeS - timeS);
        });
    return nearest == m_events.end() ? -1 : int(nearest - m_events.begin());
}

void EventLogModel::retranslate()
{
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    if (!m_events.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(int(m_events.size()) - 1, ColumnCount - 1));
    }
}

int EventLogModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_events.size());
}

int EventLogModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant EventLogModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || std::size_t(index.row()) >= m_events.size()) {
        return {};
    }
    const gossip::Event& event = m_events[std::size_t(index.row())];
    if (role == Qt::ToolTipRole) {
        return QString::fromStdString(event.kind + (event.detail.empty() ? "" : ": " + event.detail));
    }
    if (role == Qt::ForegroundRole && (event.kind == "diverged" || event.kind == "failed")) {
        return theme().failedText;
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    switch (index.column()) {
    case Time:
        return timeText(event.timeS);
    case What:
        return eventText(event);
    case Subject:
        return eventSubject(event, m_scenario);
    default:
        return {};
    }
}

QVariant EventLogModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole) {
        return int(Qt::AlignLeft | Qt::AlignVCenter);
    }
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole || section < 0 || section >= ColumnCount) {
        return {};
    }
    const QString titles[ColumnCount] = {tr("Time"), tr("What happened"), tr("Where")};
    return titles[section];
}

}  // namespace gossip::ui
