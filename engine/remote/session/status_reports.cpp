// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/status_reports.h"

#include "engine/exchange/network/event_format.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace gossip::remote {

namespace {

constexpr double kDetailsEveryS = 0.25;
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
    const std::size_t count = std::min(more.size(), kMaxDetailItems - kept.size());
    kept.insert(kept.end(), more.begin(), more.begin() + std::ptrdiff_t(count));
}

/// Returns StatusReport::echoS for a report to \p partner that is sent at \p stampS.
std::optional<double> echoFor(const RemoteProcess& partner, double stampS)
{
    const bool hasReported = partner.lastReportS > 0.0;
    if (!hasReported) {
        return std::nullopt;
    }
    return partner.report.stampS + stampS - partner.lastReportS;
}

}  // namespace

// --- Sending reports ---

void StatusReports::forwardToObservers(const RunDelta& delta)
{
    // The latest accuracies are kept even without an observer, for one that connects later. Events and messages are
    // shown as they arrive, so old ones are of no use to it.
    for (const Record& record : delta.records) {
        for (const WorkerRow& row : record.workers) {
            if (row.testAccuracy && row.balancedAccuracy) {
                m_pendingDetails.accuracies[row.worker] = {*row.testAccuracy, *row.balancedAccuracy};
            }
        }
    }
    if (m_roster.observers.empty()) {
        return;
    }
    std::vector<Event> events;
    std::ranges::copy_if(delta.events, std::back_inserter(events),
                         [this](const Event& event) { return isWorkerEvent(event) && event.timeS >= m_resumedS; });
    // Only the sender's node reports a message, so it never appears to arrive before it was sent.
    std::vector<MessageTrace> messages;
    std::ranges::copy_if(delta.messages, std::back_inserter(messages),
                         [this](const MessageTrace& trace) { return m_roster.holds(m_roster.role.rank, trace.from); });
    appendUpToLimit(m_pendingDetails.events, events);
    appendUpToLimit(m_pendingDetails.messages, messages);
}

ObserverDetails StatusReports::takeDetails()
{
    ObserverDetails details = std::exchange(m_pendingDetails, {});
    // Every report repeats the latest accuracies.
    m_pendingDetails.accuracies = details.accuracies;
    details.exchanges = m_run.group().network().exchanges();
    const int serverIndex = m_run.group().workers();
    for (ExchangeRow& row : details.exchanges) {
        if (row.from == kServerReplica) {
            row.from = serverIndex;
        }
        if (row.to == kServerReplica) {
            row.to = serverIndex;
        }
    }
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
    report.unreachableRanks = m_roster.unreachableRanks();
    report.missedRanks = m_roster.missedRanks(report.stampS);
    return report;
}

void StatusReports::sendReports(MessageSender& sender, const std::map<ProcessId, transport::PeerInfo>& peers,
                                const std::function<void(StatusReport&)>& complete)
{
    std::vector<bool> living(m_roster.rankOf.size());
    for (std::size_t replica = 0; replica < living.size(); ++replica) {
        living[replica] = m_run.group().isLocal(int(replica)) && m_run.group().isAlive(int(replica));
    }
    const bool isDueForNodes = living != m_reportedLiving;
    const bool isDueForObservers =
        !m_roster.observers.empty() && transport::steadyS() - m_lastDetailsS >= kDetailsEveryS;
    if (!isDueForNodes && !isDueForObservers) {
        return;
    }
    m_reportedLiving = std::move(living);
    StatusReport outgoing = makeReport();
    complete(outgoing);
    const auto send = [&](ProcessId to, const RemoteProcess& partner) {
        outgoing.echoS = echoFor(partner, outgoing.stampS);
        sender.send(to, outgoing);
    };
    if (isDueForNodes) {
        // This goes by the connections and not by the roster, because a node comes up only through a report.
        for (const auto& [process, peer] : peers) {
            const std::optional<int> rank = m_roster.log.findRank(peer.name);
            if (!peer.isRecorder && rank && *rank != m_roster.role.rank) {
                send(process, m_roster.nodeAt(*rank));
            }
        }
    }
    m_lastDetailsS = outgoing.stampS;
    outgoing.details = takeDetails();
    for (const auto& [process, observer] : m_roster.observers) {
        send(process, observer);
    }
}

// --- Receiving reports ---

bool StatusReports::isValid(int rank, const StatusReport& report) const
{
    using std::ranges::all_of;
    const bool areStepsValid = report.steps.size() == m_roster.rankOf.size() &&
                               all_of(report.steps, [](std::uint64_t steps) { return steps <= kMaxReportedSteps; });
    const bool areReplicasItsOwn =
        all_of(report.replicas, [&](const ReplicaReport& replica) { return m_roster.holds(rank, replica.replica); });
    const bool doContributorsExist =
        std::size_t(std::bit_width(report.final.contributors.value_or(0))) <= m_roster.nodes.size();
    const bool areDetailsValid = !report.details || (m_roster.isObserver() && isValid(rank, *report.details));
    return isValidMessageTime(report.timeS) && areStepsValid && areReplicasItsOwn && doContributorsExist &&
           areDetailsValid;
}

bool StatusReports::isValid(int rank, const ObserverDetails& details) const
{
    const int workers = m_roster.log.run.scenario.workers.count;
    const auto isReplica = [this](int replica) { return std::size_t(replica) < m_roster.rankOf.size(); };
    // Events name the server by kServerReplica, and all other items by the index after the last worker.
    const auto isReplicaOfEvent = [&](int replica) {
        return replica == kServerReplica ? isReplica(workers) : isReplica(replica) && replica < workers;
    };
    const auto isScore = [](double value) { return value >= 0.0 && value <= 1.0; };

    const auto isValidExchange = [&](const ExchangeRow& row) {
        return m_roster.holds(rank, row.from) && isReplica(row.to);
    };
    const auto isValidAccuracy = [&](const auto& each) {
        const auto& [worker, accuracies] = each;
        const bool isItsWorker = m_roster.holds(rank, worker) && worker < workers;
        return isItsWorker && isScore(accuracies.plain) && isScore(accuracies.balanced);
    };
    const auto isValidEvent = [&](const Event& event) {
        return isWorkerEvent(event) && isReplicaOfEvent(*event.worker) && isReplicaOfEvent(event.from.value_or(0));
    };
    const auto isValidTrace = [&](const MessageTrace& trace) {
        return isReplica(trace.from) && isReplica(trace.to) && isValidMessageTime(trace.sentS) &&
               isValidMessageTime(trace.arrivesS);
    };
    using std::ranges::all_of;
    return all_of(details.exchanges, isValidExchange) && all_of(details.accuracies, isValidAccuracy) &&
           all_of(details.events, isValidEvent) && all_of(details.messages, isValidTrace);
}

void StatusReports::applyReport(RemoteProcess& node)
{
    const StatusReport& report = node.report;
    m_run.withChannelContext([&](const ReliableChannel::CallContext& context) {
        for (const ReplicaReport& replica : report.replicas) {
            context.group.directory().updateProxy(replica, report.unreachableRanks, context.nowS);
        }
        for (std::size_t replica = 0; replica < report.steps.size(); ++replica) {
            context.group.directory().updateSteps(int(replica), report.steps[replica], context.nowS);
        }
        // No connection has changed, but the report may show that a replica that was asked for its model has crashed.
        context.group.lifecycle().repeatStateRequests(0, context.nowS, context.outbox);
    });
    node.stepsAtReport = m_run.group().directory().steps();
    if (report.details) {
        addTrafficCounts(node, *report.details);
        forwardToListener(*report.details);
    }
}

/// The counts in \p details are cumulative, so only their increase since the previous report is added.
void StatusReports::addTrafficCounts(RemoteProcess& node, const ObserverDetails& details)
{
    const bool isOfNewProcess = node.lastDetailsProcess != node.process;
    node.lastDetailsProcess = node.process;
    if (isOfNewProcess && node.lastDetails) {
        // First report of a restarted process: the counts from its checkpoint are already included.
        node.lastDetails = details;
    }
    const ObserverDetails before = std::exchange(node.lastDetails, details).value_or(ObserverDetails());
    std::map<std::pair<int, int>, ExchangeRow> rows;
    for (const ExchangeRow& row : before.exchanges) {
        rows[{row.from, row.to}] = row;
    }
    Network& network = m_run.group().network();
    for (const ExchangeRow& now : details.exchanges) {
        const ExchangeRow& was = rows[{now.from, now.to}];
        network.add({.from = now.from,
                     .to = now.to,
                     .sent = now.sent - was.sent,
                     .delivered = now.delivered - was.delivered,
                     .lost = now.lost - was.lost,
                     .bytes = now.bytes - was.bytes,
                     .payloadBytes = now.payloadBytes - was.payloadBytes});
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
