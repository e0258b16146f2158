// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/status_reports.h"

#include "engine/exchange/network/event_format.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace gossip::remote {

namespace {

constexpr double kDetailsEveryS = 0.1;
constexpr std::size_t kMaxDetailItems = 1024;  // Per kind and report. The items are only used for display.

/// Returns true for the events that are forwarded to observers. Every process logs all other events itself.
bool isWorkerEvent(const Event& event)
{
    return event.worker && (event.kind == EventKind::rejoined || event.kind == EventKind::diverged ||
                            event.kind == EventKind::rejected);
}

template <class Item>
void appendUpToLimit(std::vector<Item>& kept, const std::vector<Item>& more)
{
    kept.insert(kept.end(), more.begin(),
                more.begin() + std::ptrdiff_t(std::min(more.size(), kMaxDetailItems - kept.size())));
}

}  // namespace

// --- Sending reports ---

void StatusReports::forwardToObservers(const RunDelta& delta)
{
    for (const Record& record : delta.records) {
        for (const WorkerRow& row : record.workers) {
            if (row.testAccuracy && row.balancedAccuracy) {
                m_pendingDetails.accuracies[row.worker] = {*row.testAccuracy, *row.balancedAccuracy};
            }
        }
    }
    std::vector<Event> events;
    std::copy_if(
        delta.events.begin(), delta.events.end(), std::back_inserter(events),
        [resumedS = m_resumedS](const Event& event) { return isWorkerEvent(event) && event.timeS >= resumedS; });
    // Only the sender's host reports a message, so it never appears to arrive before it was sent.
    std::vector<MessageTrace> messages;
    std::ranges::copy_if(delta.messages, std::back_inserter(messages),
                         [this](const MessageTrace& trace) { return m_roster.holds(m_roster.role.host, trace.from); });
    if (!m_roster.observers.empty()) {
        appendUpToLimit(m_pendingDetails.events, events);
        appendUpToLimit(m_pendingDetails.messages, messages);
    }
}

ObserverDetails StatusReports::takeDetails()
{
    ObserverDetails details = std::exchange(m_pendingDetails, {});
    m_pendingDetails.accuracies = details.accuracies;
    details.exchanges = m_run.group().network().exchanges();
    for (ExchangeRow& row : details.exchanges) {
        for (int* replica : {&row.from, &row.to}) {
            *replica = *replica == kServerReplica ? m_run.group().workers() : *replica;
        }
    }
    details.bytesByReplica = m_run.group().network().bytesByReplica();
    details.rejected = m_run.group().rejectedCount();
    return details;
}

StatusReport StatusReports::makeReport() const
{
    StatusReport report;
    report.replicas = m_run.group().directory().localReports(m_run.scheduler.now());
    report.steps = m_run.group().directory().steps();
    report.timeS = m_run.scheduler.now();
    report.stampS = transport::steadyS();
    report.logDigest = m_roster.log.digest();
    report.unreachableHosts = m_roster.unreachableHosts();
    return report;
}

void StatusReports::sendReports(MessageSender& sender, const std::map<ProcessId, transport::PeerInfo>& peers,
                                const std::function<void(StatusReport&)>& complete)
{
    std::vector<bool> living(m_roster.hostOf.size());
    for (std::size_t replica = 0; replica < living.size(); ++replica) {
        living[replica] = m_run.group().isLocal(int(replica)) && m_run.group().isAlive(int(replica));
    }
    const bool isForAll = std::exchange(m_reportedLiving, living) != living;
    if (!isForAll && (m_roster.observers.empty() || transport::steadyS() - m_lastDetailsS < kDetailsEveryS)) {
        return;
    }
    StatusReport outgoing = makeReport();
    complete(outgoing);
    const auto send = [&](ProcessId to, const RemoteProcess& partner) {
        outgoing.echoS = partner.lastReportS > 0.0
                             ? std::optional(partner.report.stampS + outgoing.stampS - partner.lastReportS)
                             : std::nullopt;
        sender.send(to, outgoing);
    };
    for (const auto& [process, contact] : peers) {
        if (const auto host = m_roster.log.findHost(contact.name);
            isForAll && !contact.isRecorder && host && host != m_roster.role.host) {
            send(process, m_roster.hosts[std::size_t(*host)]);
        }
    }
    m_lastDetailsS = outgoing.stampS;
    outgoing.details = takeDetails();
    for (const auto& [process, observer] : m_roster.observers) {
        send(process, observer);
    }
}

// --- Receiving reports ---

bool StatusReports::isValid(int host, const StatusReport& report) const
{
    using std::ranges::all_of;
    return isValidMessageTime(report.timeS) && report.steps.size() == m_roster.hostOf.size() &&
           all_of(report.steps, [](std::uint64_t steps) { return steps <= kMaxReportedSteps; }) &&
           all_of(report.replicas,
                  [&](const ReplicaReport& replica) { return m_roster.holds(host, replica.replica); }) &&
           std::size_t(std::bit_width(report.final.contributors.value_or(0))) <= m_roster.hosts.size() &&
           (!report.details || (m_roster.isObserver() && isValid(host, *report.details)));
}

bool StatusReports::isValid(int host, const ObserverDetails& details) const
{
    using std::ranges::all_of;
    const int workers = m_roster.log.run.scenario.workers.count;
    const auto isReplica = [this](int replica) { return std::size_t(replica) < m_roster.hostOf.size(); };
    const auto isNamed = [&](int replica) {
        return replica == kServerReplica ? isReplica(workers) : isReplica(replica) && replica < workers;
    };
    const auto isItsWorker = [&](int replica) { return m_roster.holds(host, replica) && replica < workers; };
    const auto isScore = [](double value) { return value >= 0.0 && value <= 1.0; };
    return details.bytesByReplica.size() == m_roster.hostOf.size() &&
           all_of(details.exchanges,
                  [&](const ExchangeRow& row) { return m_roster.holds(host, row.from) && isReplica(row.to); }) &&
           all_of(details.accuracies,
                  [&](const auto& each) {
                      return isItsWorker(each.first) && isScore(each.second.plain) && isScore(each.second.balanced);
                  }) &&
           all_of(details.events,
                  [&](const Event& event) {
                      return isWorkerEvent(event) && isNamed(*event.worker) && isNamed(event.from.value_or(0));
                  }) &&
           all_of(details.messages, [&](const MessageTrace& trace) {
               return isReplica(trace.from) && isReplica(trace.to) && isValidMessageTime(trace.sentS) &&
                      isValidMessageTime(trace.arrivesS);
           });
}

void StatusReports::applyReport(RemoteProcess& host)
{
    const StatusReport& report = host.report;
    m_run.withChannelContext([&](const ReliableChannel::CallContext& turn) {
        for (const ReplicaReport& replica : report.replicas) {
            turn.group.directory().updateProxy(replica, report.unreachableHosts, turn.nowS);
        }
        for (std::size_t replica = 0; replica < report.steps.size(); ++replica) {
            turn.group.directory().updateSteps(int(replica), report.steps[replica], turn.nowS);
        }
        turn.group.lifecycle().repeatStateRequests(0, turn.nowS, turn.outbox);
    });
    host.stepsAtReport = m_run.group().directory().steps();
    if (report.details) {
        addTrafficCounts(host, *report.details);
        forwardToListener(*report.details);
    }
}

void StatusReports::addTrafficCounts(RemoteProcess& host, const ObserverDetails& details)
{
    if (std::exchange(host.lastDetailsProcess, host.process) != host.process && host.lastDetails) {
        // First report of a restarted process: the counts from its checkpoint are already included.
        host.lastDetails = details;
    }
    ObserverDetails before = std::exchange(host.lastDetails, details).value_or(ObserverDetails());
    before.bytesByReplica.resize(details.bytesByReplica.size());
    std::map<std::pair<int, int>, ExchangeRow> rows;
    for (const ExchangeRow& row : before.exchanges) {
        rows[{row.from, row.to}] = row;
    }
    Network& network = m_run.group().network();
    for (const ExchangeRow& now : details.exchanges) {
        const ExchangeRow& was = rows[{now.from, now.to}];
        network.add({now.from, now.to, now.sent - was.sent, now.delivered - was.delivered, now.lost - was.lost,
                     now.bytes - was.bytes});
    }
    for (std::size_t replica = 0; replica < details.bytesByReplica.size(); ++replica) {
        network.addBytes(int(replica), details.bytesByReplica[replica] - before.bytesByReplica[replica]);
    }
}

void StatusReports::forwardToListener(const ObserverDetails& details)
{
    GroupListener& listener = m_run.engine.updates();
    const double nowS = m_run.scheduler.now();  // Use the time of arrival, so that events stay in order.
    for (const Event& event : details.events) {
        listener.onEvent(makeWorkerEvent(nowS, event.kind, *event.worker, event.from));
    }
    for (const MessageTrace& trace : details.messages) {
        listener.onMessage(trace);
    }
}

}  // namespace gossip::remote
