// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/event_format.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/remote/session/distributed_session.h"
#include "engine/run/clocks/live_scheduler.h"

#include <algorithm>
#include <bit>

namespace gossip::distributed {

namespace {

constexpr double kDetailsEveryS = 0.1;
constexpr std::size_t kMaxDetailItems = 1024;  // Per kind and report. The items are only used for display.
constexpr std::size_t kMaxClockSamples = 16;

bool isValidMessageTime(double seconds)
{
    return seconds >= 0.0 && seconds <= kMaxMessageTimeS;
}

/// Returns true for the events that are forwarded to observers. Every process logs all other events itself.
bool isWorkerEvent(const Event& event)
{
    return event.worker && (event.kind == EventKind::rejoined || event.kind == EventKind::diverged ||
                            event.kind == EventKind::rejected || (event.kind == EventKind::counted && event.counted));
}

template <class Item>
void appendUpToLimit(std::vector<Item>& kept, const std::vector<Item>& more)
{
    kept.insert(kept.end(), more.begin(),
                more.begin() + std::ptrdiff_t(std::min(more.size(), kMaxDetailItems - kept.size())));
}

}  // namespace

// --- Sending reports ---

void DistributedSession::forwardToObservers(const RunDelta& delta)
{
    const Lock lock(m_mutex);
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
                         [this](const MessageTrace& trace) { return holds(m_role.host, trace.from); });
    if (!m_observers.empty()) {
        appendUpToLimit(m_pendingDetails.events, events);
        appendUpToLimit(m_pendingDetails.messages, messages);
    }
}

ObserverDetails DistributedSession::takeDetails()
{
    ObserverDetails details = std::exchange(m_pendingDetails, {});
    m_pendingDetails.accuracies = details.accuracies;
    details.exchanges = cluster().network().exchanges();
    for (ExchangeRow& row : details.exchanges) {
        for (int* node : {&row.from, &row.to}) {
            *node = *node == kServerNode ? cluster().workers() : *node;
        }
    }
    details.bytesByNode = cluster().network().bytesByNode();
    details.rejected = cluster().rejectedCount();
    return details;
}

std::uint64_t DistributedSession::unreachableHosts() const
{
    std::uint64_t mask = 0;
    for (std::size_t host = 0; host < m_hosts.size(); ++host) {
        mask |= std::uint64_t(!m_hosts[host].isUp() && int(host) != m_role.host) << host;
    }
    return mask;
}

StatusReport DistributedSession::makeReport() const
{
    StatusReport report;
    report.phase = m_phase;
    report.nodes = cluster().directory().localReports(m_run->scheduler.now());
    report.steps = cluster().directory().steps();
    report.timeS = m_run->scheduler.now();
    report.stampS = transport::steadyS();
    report.logDigest = m_commandLog->digest();
    report.cut = m_channel.cutNumber;
    report.balance = m_balance;
    report.final = m_reportedFinal;
    report.unreachableHosts = unreachableHosts();
    return report;
}

/// Reports to the other nodes on every heartbeat and whenever a node or host comes or goes. Observers get reports more
/// often.
void DistributedSession::sendReports(const std::map<ProcessId, transport::PeerInfo>& peers, bool isHeartbeatDue)
{
    std::vector<bool> living(m_hostOf.size());
    for (std::size_t node = 0; node < living.size(); ++node) {
        living[node] = cluster().isLocal(int(node)) && cluster().isAlive(int(node));
    }
    const bool isForAll = std::exchange(m_reportedLiving, living) != living || isHeartbeatDue;
    if (!isForAll && (m_observers.empty() || transport::steadyS() - m_lastDetailsS < kDetailsEveryS)) {
        return;
    }
    StatusReport outgoing = makeReport();
    const auto send = [&](ProcessId to, const RemoteProcess& partner) GOSSIP_REQUIRES(m_mutex) {
        outgoing.echoS = partner.lastReportS > 0.0
                             ? std::optional(partner.report.stampS + outgoing.stampS - partner.lastReportS)
                             : std::nullopt;
        m_sender.send(to, outgoing);
    };
    for (const auto& [process, contact] : peers) {
        if (const auto host = m_commandLog->findHost(contact.name);
            isForAll && contact.isNode && host && host != m_role.host) {
            send(process, m_hosts[std::size_t(*host)]);
        }
    }
    m_lastDetailsS = outgoing.stampS;
    outgoing.details = takeDetails();
    for (const auto& [process, observer] : m_observers) {
        send(process, observer);
    }
}

// --- Receiving reports ---

bool DistributedSession::isValid(int host, const StatusReport& report) const
{
    using std::ranges::all_of;
    return isValidMessageTime(report.timeS) && report.steps.size() == m_hostOf.size() &&
           all_of(report.steps, [](std::uint64_t steps) { return steps <= kMaxReportedSteps; }) &&
           all_of(report.nodes, [&](const NodeReport& node) { return holds(host, node.node); }) &&
           std::size_t(std::bit_width(report.final.contributors.value_or(0))) <= m_hosts.size() &&
           (!report.details || (isObserver() && isValid(host, *report.details)));
}

bool DistributedSession::isValid(int host, const ObserverDetails& details) const
{
    using std::ranges::all_of;
    const int workers = m_commandLog->run.scenario.workers.count;
    const auto isNode = [this](int node) { return std::size_t(node) < m_hostOf.size(); };
    const auto isNamed = [&](int node) {
        return node == kServerNode ? isNode(workers) : isNode(node) && node < workers;
    };
    const auto isItsWorker = [&](int node) { return holds(host, node) && node < workers; };
    const auto isScore = [](double value) { return value >= 0.0 && value <= 1.0; };
    return details.bytesByNode.size() == m_hostOf.size() &&
           all_of(details.exchanges, [&](const ExchangeRow& row) { return holds(host, row.from) && isNode(row.to); }) &&
           all_of(details.accuracies,
                  [&](const auto& each) {
                      return isItsWorker(each.first) && isScore(each.second.plain) && isScore(each.second.balanced);
                  }) &&
           all_of(details.events,
                  [&](const Event& event) {
                      return isWorkerEvent(event) && isNamed(*event.worker) && isNamed(event.from.value_or(0));
                  }) &&
           all_of(details.messages, [&](const MessageTrace& trace) {
               return isNode(trace.from) && isNode(trace.to) && isValidMessageTime(trace.sentS) &&
                      isValidMessageTime(trace.arrivesS);
           });
}

void DistributedSession::handleReport(int hostIndex, ProcessId from, const StatusReport& report)
{
    RemoteProcess& host = m_hosts[std::size_t(hostIndex)];
    if (host.process == from && report.stampS < host.report.stampS) {
        return;  // A newer report has already arrived.
    }
    if (host.isUp() && (host.process != from || report.phase == SessionPhase::left)) {
        setHostState(hostIndex, PcState::silent);
    }
    if (report.phase == SessionPhase::left) {
        return;
    }
    const bool wasOutage = host.process != from || report.stampS - host.report.stampS > spec().silentS;
    const std::uint64_t ourSide = ~unreachableHosts() & ~(std::uint64_t{1} << hostIndex);
    const bool isBehind = wasOutage && hasFallenBehind(host, ourSide, report);
    const bool adopts =
        isBehind && report.phase == SessionPhase::running && m_run->scheduler.endReason() == ClusterEnd::none;
    host.process = from;
    host.lastReportS = transport::steadyS();
    host.report = report;
    if (isBehind) {
        m_fellBehindS = host.lastReportS;
        m_endsBehind = !adopts;
    }
    if (adopts) {  // This must precede the first message to that host.
        withChannelContext([&](const auto& turn) { turn.cluster.lifecycle().discardModels(ourSide, turn.nowS); });
        m_outdatedHosts = ourSide;
    }
    synchronizeClock(host);
    if (!host.isUp()) {
        setHostState(hostIndex, PcState::running);
    }
    withChannelContext([&](const ReliableChannel::CallContext& turn) {
        for (const NodeReport& node : report.nodes) {
            turn.cluster.directory().updateProxy(node, report.unreachableHosts, turn.nowS);
        }
        for (std::size_t node = 0; node < report.steps.size(); ++node) {
            turn.cluster.directory().updateSteps(int(node), report.steps[node], turn.nowS);
        }
        turn.cluster.lifecycle().repeatStateRequests(0, turn.nowS, turn.outbox);
    });
    host.stepsAtReport = cluster().directory().steps();
    if (report.details) {
        addTrafficCounts(host, *report.details);
        forwardToListener(*report.details);
    }
}

/// A request for a model is answered only by a host that hears this one, so requests follow the changes of that set.
void DistributedSession::requestModelsIfDue()
{
    if (isObserver() || m_run->scheduler.endReason() != ClusterEnd::none) {
        return;
    }
    std::uint64_t up = 0;
    std::uint64_t listening = 0;
    for (std::size_t index = 0; index < m_hosts.size(); ++index) {
        const RemoteProcess& host = m_hosts[index];
        up |= std::uint64_t(host.isUp()) << index;
        listening |= std::uint64_t(host.isUp() && (host.report.unreachableHosts >> m_role.host & 1U) == 0) << index;
    }
    if (const std::uint64_t changed = std::exchange(m_listeningHosts, listening) ^ listening; changed != 0) {
        withChannelContext([changed](const auto& turn) {
            turn.cluster.lifecycle().repeatStateRequests(changed, turn.nowS, turn.outbox);
        });
    }
    if (m_outdatedHosts != 0 && ((listening & ~m_outdatedHosts) != 0 || (up & ~m_outdatedHosts) == 0)) {
        m_outdatedHosts = 0;
        withChannelContext([](const auto& turn) { turn.cluster.lifecycle().adoptModels(turn.nowS, turn.outbox); });
    }
}

/// Returns true if, during the outage that \p report ends, the other side has trained clearly more than this one: this
/// PC was frozen, or cut off with a minority. Mixing its models in would then undo part of the others' progress. Sides
/// of similar size merge as their protocol has it.
/// \param ourSide  Bit mask of this host and the others that it is already connected to.
bool DistributedSession::hasFallenBehind(const RemoteProcess& host, std::uint64_t ourSide,
                                         const StatusReport& report) const
{
    constexpr double kClearlyMore = 1.4;
    const Scenario& scenario = sharedScenario();
    // Workers that wait for each other indefinitely cannot get ahead.
    if (!m_averaging || isObserver() || m_phase == SessionPhase::waiting || m_fellBehindS > host.lastReportS ||
        effectiveTimeout(scenario.protocol) == 0.0 || cluster().isTrainingAlone() ||
        std::ranges::none_of(report.nodes,
                             [](const NodeReport& node) { return node.state == ReplicaState::running; })) {
        return false;
    }
    const std::vector<std::uint64_t> known = cluster().directory().steps();
    double ours = 0.0;
    double theirs = 0.0;
    for (std::size_t node = 0; node < known.size(); ++node) {
        const bool isOurSide = (ourSide >> m_hostOf[node] & 1U) != 0;
        const auto before =
            double(host.stepsAtReport.empty() ? std::min(known[node], report.steps[node]) : host.stepsAtReport[node]);
        (isOurSide ? ours : theirs) += std::max(0.0, double(isOurSide ? known[node] : report.steps[node]) - before);
    }
    return theirs > kClearlyMore * ours + scenario.workers.count;
}

/// Advances the local clock to the time in \p report, so that no clock stays behind another. Log entries are applied
/// first, each at its own time. Returns false if the logs differ, the time is invalid or the run has ended.
bool DistributedSession::catchUpWith(const StatusReport& report)
{
    applyNewEntries();
    const bool may = report.logDigest == m_commandLog->digest() && isValidMessageTime(report.timeS) &&
                     m_run->scheduler.endReason() == ClusterEnd::none;
    if (may) {
        m_run->scheduler.catchUp(report.timeS);
    }
    return may;
}

void DistributedSession::synchronizeClock(RemoteProcess& host)
{
    const StatusReport& report = host.report;
    if (catchUpWith(report) && report.echoS && report.phase == SessionPhase::running &&
        m_phase == SessionPhase::running) {
        const double oneWayS = std::abs(host.lastReportS - *report.echoS) / 2;
        host.clockSamples.emplace_back(oneWayS, report.timeS + oneWayS - m_run->scheduler.now());
        if (host.clockSamples.size() > kMaxClockSamples) {
            host.clockSamples.pop_front();
        }
    }
}

void DistributedSession::addTrafficCounts(RemoteProcess& host, const ObserverDetails& details)
{
    if (std::exchange(host.lastDetailsProcess, host.process) != host.process && host.lastDetails) {
        // First report of a restarted process: the counts from its checkpoint are already included.
        host.lastDetails = details;
    }
    ObserverDetails before = std::exchange(host.lastDetails, details).value_or(ObserverDetails());
    before.bytesByNode.resize(details.bytesByNode.size());
    std::map<std::pair<int, int>, ExchangeRow> rows;
    for (const ExchangeRow& row : before.exchanges) {
        rows[{row.from, row.to}] = row;
    }
    Network& network = cluster().network();
    for (const ExchangeRow& now : details.exchanges) {
        const ExchangeRow& was = rows[{now.from, now.to}];
        network.add({now.from, now.to, now.sent - was.sent, now.delivered - was.delivered, now.lost - was.lost,
                     now.bytes - was.bytes});
    }
    for (std::size_t node = 0; node < details.bytesByNode.size(); ++node) {
        network.addBytes(int(node), details.bytesByNode[node] - before.bytesByNode[node]);
    }
}

void DistributedSession::forwardToListener(const ObserverDetails& details)
{
    ClusterListener& listener = m_run->engine.updates();
    const double nowS = m_run->scheduler.now();  // Use the time of arrival, so that events stay in order.
    for (const Event& event : details.events) {
        listener.onEvent(event.counted ? makeCountedEvent(nowS, *event.worker, *event.counted)
                                       : makeWorkerEvent(nowS, event.kind, *event.worker, event.from));
    }
    for (const MessageTrace& trace : details.messages) {
        listener.onMessage(trace);
    }
}

}  // namespace gossip::distributed
