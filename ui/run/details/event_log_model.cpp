// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/event_log_model.h"

#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <gossip/network/event_format.h>
#include <gossip/spec/fault_kinds.h>

#include <QCoreApplication>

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

QString faultEventText(const gossip::Fault& fault, gossip::Event::Phase phase)
{
    const gossip::FaultKindInfo& info = gossip::faultKindInfo(fault.kind);
    const gossip::FaultTexts texts = gossip::faultTextsOf(fault);
    const QString settings = info.takes(FaultField::factor)        ? numberText(fault.factor)
                             : info.takes(FaultField::probability) ? percentText(fault.probability, 0)
                                                                   : networkChangeText(fault);
    return filledFaultText(phase == gossip::Event::Phase::ends ? texts.ended : texts.began, {settings});
}

QString eventKindText(const gossip::Event& event)
{
    switch (event.kind) {
    case EventKind::started:
        return EventLogTr::tr("Run started");
    case EventKind::rejoined:
        return EventLogTr::tr("Rejoined and resumed training");
    case EventKind::diverged:
        return EventLogTr::tr("Diverged and stopped; the others continue");
    case EventKind::rejected:
        return EventLogTr::tr("Rejected a corrupt model");
    case EventKind::pcUp:
        return EventLogTr::tr("PC connected");
    case EventKind::pcSilent:
        return EventLogTr::tr("PC not responding");
    case EventKind::pcDead:
        return EventLogTr::tr("PC unreachable for a long time; it can still rejoin");
    case EventKind::pcCut:
        return EventLogTr::tr("Some PCs cannot reach each other");
    case EventKind::pcHealed:
        return EventLogTr::tr("All responding PCs can reach each other");
    case EventKind::paused:
        return EventLogTr::tr("Paused");
    case EventKind::resumed:
        return EventLogTr::tr("Resumed");
    case EventKind::step:
        return EventLogTr::tr("Advanced by one step");
    case EventKind::replanned:
        return EventLogTr::tr("Fault schedule changed");
    case EventKind::finished:
        return EventLogTr::tr("Run finished");
    case EventKind::stopped:
        return EventLogTr::tr("Run stopped");
    case EventKind::stalled:
        return EventLogTr::tr("Run stalled: no worker can proceed");
    case EventKind::failed:
        return EventLogTr::tr("Run failed");
    case EventKind::unknown:
    case EventKind::fault:
    case EventKind::counted:
        break;  // These have no fixed text.
    }
    return QString::fromStdString(gossip::eventKindName(event));
}

}  // namespace

QString eventText(const gossip::Event& event)
{
    if (event.counted) {
        return EventLogTr::tr("Workers now included in its average: %1").arg(*event.counted);
    }
    return event.fault ? faultEventText(*event.fault, event.phase) : eventKindText(event);
}

QString eventSubject(const gossip::Event& event, const gossip::Scenario& scenario)
{
    if (event.fault && !event.fault->workers.empty()) {
        return workerListText(scenario, event.fault->workers);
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
    return isNumber && !gossip::isPcEvent(event) ? workerText(scenario, worker) : subject;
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
        return QString::fromStdString(gossip::eventKindName(event) + (event.detail.empty() ? "" : ": " + event.detail));
    }
    if (role == Qt::ForegroundRole &&
        (event.kind == gossip::EventKind::diverged || event.kind == gossip::EventKind::failed)) {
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
    const QString titles[ColumnCount] = {tr("Time"), tr("Event"), tr("Source")};
    return titles[section];
}

}  // namespace gossip::ui
