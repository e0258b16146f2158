// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/distributed_session.h"

#include "engine/run/clocks/live_scheduler.h"
#include "engine/run/evaluation_interval.h"

#include <algorithm>
#include <numeric>

namespace gossip::distributed {

using transport::steadyS;

namespace {

constexpr std::chrono::milliseconds kSessionPollInterval{20};

}  // namespace

DistributedSession::DistributedSession(std::shared_ptr<transport::Wire> wire, std::shared_ptr<CommandLog> commandLog,
                                       const Role& role)
    : m_wire(std::move(wire)),
      m_commandLog(std::move(commandLog)),
      m_role(role),
      m_hostOf(m_commandLog->hostByNode()),
      m_channel({*m_wire, m_commandLog->run.id}, m_hostOf, spec().inboxModels),
      m_sender{*m_wire, m_commandLog->run.id},
      m_hosts(spec().hosts.size())
{}

bool DistributedSession::holds(int host, int node) const
{
    return std::size_t(node) < m_hostOf.size() && m_hostOf[std::size_t(node)] == host;
}

bool DistributedSession::isInitialNode() const
{
    const auto& founders = m_commandLog->manifest.initialNodes;
    return std::any_of(founders.begin(), founders.end(),
                       [this](const auto& each) { return each.second == m_role.process; });
}

Cluster& DistributedSession::cluster() const
{
    return m_run->scheduler.cluster();
}

void DistributedSession::withChannelContext(const std::function<void(const ReliableChannel::CallContext&)>& act)
{
    const AttachedRun& run = *m_run;
    run.scheduler.runOnCluster([&](Outbox& outbox) {
        act({run.scheduler.cluster(), run.codec, run.scheduler.now(), outbox});
    });
}

// --- Starting ---

std::set<std::uint64_t> DistributedSession::appliedCommandIds() const
{
    const Lock lock(m_mutex);
    return m_appliedIds;
}

void DistributedSession::attach(RunEngine& engine)
{
    const Lock lock(m_mutex);
    m_appliedIds = {engine.savedCommandIds().begin(), engine.savedCommandIds().end()};
    m_run.emplace(AttachedRun{engine, static_cast<LiveScheduler&>(engine.scheduler()),
                              ModelCodec(engine.setup().effective, engine.setup().net)});
    m_snapshots.emplace(m_sender, cluster(), m_run->codec,
                        evaluationIntervalS(m_commandLog->run.scenario, {}, 0.0) / 2);
    if (engine.setup().net) {
        m_averaging.emplace(m_sender, m_run->codec, m_role.host);
    }
    m_resumedS = m_run->scheduler.now();
    withChannelContext([this](const ReliableChannel::CallContext& context) {
        context.cluster.lifecycle().setAway(!isInitialNode(), context.nowS, context.outbox);
    });
    const WeightBalance first = computeBalance();
    m_initialWeight = first.held.weight + first.gone;
    if (m_isAbandoned) {
        m_run->scheduler.requestStop();
    }
}

void DistributedSession::detach()
{
    const Lock lock(m_mutex);
    m_channel.close();
    m_snapshots.reset();
    m_averaging.reset();
    m_run.reset();
}

void DistributedSession::join()
{
    const Lock lock(m_mutex);
    const double sinceS = steadyS();
    // Wait for all processes even if the run is over, or its result would cover only some of them.
    while (!isLeaving() && !mayJoin(steadyS() - sinceS)) {
        m_ticked.waitFor(m_mutex, kSessionPollInterval);
    }
    if (m_run->scheduler.endReason() == ClusterEnd::none) {
        withChannelContext([](const ReliableChannel::CallContext& context) {
            context.cluster.lifecycle().setAway(false, context.nowS, context.outbox);
        });
    }
    setPhase(SessionPhase::running);
    m_lastFullyConnectedS = steadyS();
    for (int host = 0; host < int(m_hosts.size()); ++host) {
        if (host != m_role.host && !m_hosts[std::size_t(host)].isUp()) {
            m_run->engine.updates().onEvent({m_run->scheduler.now(), EventKind::pcSilent, nameOf(host), {}});
        }
    }
}

bool DistributedSession::isLeaving() const
{
    return m_run->scheduler.endReason() == ClusterEnd::requested && !m_isStopped;
}

bool DistributedSession::mayJoin(double waitedS) const
{
    // Initial nodes wait longer, because the others have agreed to take part.
    constexpr double kInitialNodeTimeoutFactor = 5.0;
    bool allAreHeard = true;
    bool hasBegun = false;
    bool yields = false;  // If all hosts restart at once, the one with the lowest index goes first.
    for (int hostIndex = 0; hostIndex < int(m_hosts.size()); ++hostIndex) {
        const RemoteProcess& host = m_hosts[std::size_t(hostIndex)];
        const bool isHeard = host.isUp() && host.report.logDigest == m_commandLog->digest();
        const bool isExpected =
            hostIndex != m_role.host && m_commandLog->manifest.initialNodes.contains(nameOf(hostIndex));
        allAreHeard = allAreHeard && (isHeard || !isExpected);
        hasBegun = hasBegun || (isHeard && host.report.phase != SessionPhase::waiting);
        yields = yields || (isHeard && hostIndex < m_role.host);
    }
    if (isInitialNode()) {
        return allAreHeard || waitedS > kInitialNodeTimeoutFactor * spec().silentS;
    }
    const bool mayBeFirst = (!isObserver() && !yields) || m_run->scheduler.endReason() != ClusterEnd::none;
    return (hasBegun && allAreHeard) || (waitedS > spec().silentS && (hasBegun || mayBeFirst));
}

void DistributedSession::setPhase(SessionPhase phase)
{
    m_phase = phase;
    m_reportedLiving.clear();
    m_wire->wake();
}

// --- Running ---

void DistributedSession::issueCommand(RunCommand command)
{
    const Lock lock(m_mutex);
    if (!m_run || m_run->scheduler.endReason() != ClusterEnd::none || !m_role.isController) {
        return;
    }
    (void)m_commandLog->issue(m_run->scheduler.now(), std::move(command));
    applyNewEntries();
    m_wire->wake();
}

void DistributedSession::applyNewEntries()
{
    for (const LogEntry& entry : m_commandLog->entries(m_appliedCount)) {
        ++m_appliedCount;
        const FlowCommand* flow = std::get_if<FlowCommand>(&entry.command);
        if (m_run->scheduler.endReason() == ClusterEnd::none && (flow || m_appliedIds.insert(entry.id).second)) {
            m_isStopped = flow && *flow >= FlowCommand::stop;
            m_run->scheduler.catchUp(entry.atS);
            m_run->engine.apply(entry.command, entry.atS);
        }
    }
}

RejectReason DistributedSession::handleMessage(const transport::PeerInfo& from, const Payload& payload,
                                               const MessageBody& body)
{
    const Lock lock(m_mutex);
    if (!m_run || m_isAbandoned) {
        return nullptr;
    }
    const std::optional<int> host = from.isNode ? m_commandLog->findHost(from.name) : std::nullopt;
    const bool isHost = host && *host != m_role.host;
    const bool observes = !from.isNode && from.roles.observer;
    const auto* report = std::get_if<StatusReport>(&payload);
    const auto* request = std::get_if<SnapshotRequest>(&payload);
    RejectReason refusal = nullptr;
    if (report && observes && report->phase == SessionPhase::left) {
        m_observers.erase(from.process);
    } else if (report && observes) {
        // After all nodes have resumed from checkpoints, the controller's clock is ahead by the time they lost.
        if (from.roles.controller) {
            catchUpWith(*report);
        }
        RemoteProcess& observer = m_observers[from.process];
        observer.lastReportS = steadyS();
        observer.report.stampS = report->stampS;
        observer.report.final.source = report->final.source;
    } else if (request &&
               (request->wantsModels ? observes && spec().evaluation == Evaluator::observer : observes || isHost)) {
        // Only observers take cuts. A sketch reveals a small model, so on private data it goes only where models may.
        const bool mayHaveModels = observes && spec().evaluation == Evaluator::observer;
        recordCut(observes ? request->cut : 0);
        m_snapshots->answerRequest(from.process, *request, mayHaveModels || m_role.privateSteps == 0);
    } else if (request || !isHost) {
        refusal = kNotAllowed;
    } else if (report && isValid(*host, *report)) {
        handleReport(*host, from.process, *report);
    } else if (const auto* reply = std::get_if<SnapshotReply>(&payload);
               reply && (!reply->node || holds(*host, *reply->node))) {
        refusal = m_snapshots->handleReply(from.process, *reply, body);
    } else if (const auto* channelMessage = std::get_if<ChannelMessage>(&payload)) {
        if (const auto* push = std::get_if<Push>(channelMessage)) {
            recordCut(push->cut);
        }
        withChannelContext([&](const ReliableChannel::CallContext& context) {
            refusal = m_channel.handleMessage(*host, from.process, *channelMessage, body, context);
        });
    } else {
        refusal = handleFinalModel(*host, payload, body);
    }
    return refusal;
}

void DistributedSession::recordCut(std::uint64_t hostIndex)
{
    if (hostIndex > m_channel.cutNumber) {
        m_channel.cutNumber = hostIndex;
        m_snapshots->recordCut(hostIndex, computeBalance(),
                               !m_observers.empty() && spec().evaluation == Evaluator::observer);
    }
}

void DistributedSession::tick(const std::map<ProcessId, transport::PeerInfo>& peers)
{
    const Lock lock(m_mutex);
    if (!m_run || m_isAbandoned) {
        return;
    }
    const double nowS = steadyS();
    const auto isGone = [&](ProcessId process, const RemoteProcess& partner) {
        return !peers.contains(process) || nowS - partner.lastReportS > spec().deadAfterS;
    };
    for (int hostIndex = 0; hostIndex < int(m_hosts.size()); ++hostIndex) {
        const RemoteProcess& host = m_hosts[std::size_t(hostIndex)];
        if (host.isUp() && isGone(host.process, host)) {
            setHostState(hostIndex, PcState::silent);
        } else if (host.state == PcState::silent && nowS - host.lastReportS > spec().deadAfterS) {
            setHostState(hostIndex, PcState::dead);
        }
    }
    std::erase_if(m_observers, [&](const auto& each) { return isGone(each.first, each.second); });
    if (isObserver() && m_phase == SessionPhase::running) {
        detectPartition();
    }
    applyNewEntries();
    requestModelsIfDue();
    withChannelContext([this](const ReliableChannel::CallContext& context) { m_channel.processOutgoing(context); });
    const bool isHeartbeatDue = nowS - m_lastHeartbeatS >= 1e-3 * spec().heartbeatMs;
    if (isHeartbeatDue) {
        m_lastHeartbeatS = nowS;
        m_channel.resendControlMessages();
    }
    m_snapshots->sendRequests();
    advanceFinalAveraging();
    sendReports(peers, isHeartbeatDue);
    m_ticked.notifyAll();
}

/// Reports a partition only after a delay, because hosts notice a PC joining or leaving at slightly different times.
void DistributedSession::detectPartition()
{
    std::uint64_t there = 0;
    std::uint64_t unheard = 0;
    for (std::size_t hostIndex = 0; hostIndex < m_hosts.size(); ++hostIndex) {
        if (const RemoteProcess& host = m_hosts[hostIndex]; host.isUp() && host.report.phase == SessionPhase::running) {
            there |= std::uint64_t{1} << hostIndex;
            unheard |= host.report.unreachableHosts;
        }
    }
    m_lastFullyConnectedS = (there & unheard) == 0 ? steadyS() : m_lastFullyConnectedS;
    if (const bool apart = steadyS() - m_lastFullyConnectedS > spec().silentS / 2;
        std::exchange(m_isPartitioned, apart) != apart) {
        m_run->engine.updates().onEvent(
            {m_run->scheduler.now(), apart ? EventKind::pcCut : EventKind::pcHealed, "network", {}});
    }
}

void DistributedSession::setHostState(int hostIndex, PcState state)
{
    RemoteProcess& host = m_hosts[std::size_t(hostIndex)];
    const bool isNews = m_phase == SessionPhase::running;
    host.state = state;
    withChannelContext([&](const ReliableChannel::CallContext& context) {
        if (!host.isUp()) {
            context.cluster.directory().markHostDown(hostIndex);
            m_channel.onHostDown(hostIndex, context);
        } else if (!isObserver()) {
            m_channel.onHostUp(hostIndex, host.process, context);
        }
    });
    m_snapshots->removeProcess(host.process);
    if (isObserver()) {  // Otherwise a run without any remaining host would appear to reach its end.
        m_run->scheduler.setClockStopped(std::ranges::none_of(m_hosts, &RemoteProcess::isUp));
    }
    m_reportedLiving.clear();
    if (isNews) {
        const EventKind kind = host.isUp()              ? EventKind::pcUp
                               : state == PcState::dead ? EventKind::pcDead
                                                        : EventKind::pcSilent;
        m_run->engine.updates().onEvent({m_run->scheduler.now(), kind, nameOf(hostIndex), {}});
    }
}

bool DistributedSession::isEvaluatedElsewhere() const
{
    const Lock lock(m_mutex);
    return !m_observers.empty() && spec().evaluation == Evaluator::observer && !m_snapshots->isCollecting();
}

void DistributedSession::beginSnapshot()
{
    std::set<ProcessId> there;
    for (const RemoteProcess& host : m_hosts) {
        if (host.isUp()) {
            there.insert(host.process);
            m_requestedCut = std::max(m_requestedCut, host.report.cut);
        }
    }
    m_snapshots->beginCollecting(there, isObserver() && spec().evaluation == Evaluator::observer,
                                 isObserver() && !m_balance ? ++m_requestedCut : 0, 1e-3 * spec().heartbeatMs);
    m_snapshotStartS = steadyS();
    m_wire->wake();
}

std::optional<RemoteSnapshot> DistributedSession::pollSnapshot()
{
    constexpr double kSnapshotTimeoutS = 600.0;  // Covers a host that keeps reporting but never answers the request.
    const Lock lock(m_mutex);
    if (!m_snapshots->isCollecting()) {
        beginSnapshot();
    }
    const double timeoutS = m_phase == SessionPhase::left ? spec().silentS
                            : isObserver()                ? kSnapshotTimeoutS
                                                          : spec().deadAfterS;
    if (!m_snapshots->isComplete() && !m_isAbandoned && steadyS() - m_snapshotStartS < timeoutS) {
        return std::nullopt;
    }
    RemoteSnapshot snapshot{m_snapshots->finish(), {}};
    const Scenario& scenario = m_commandLog->run.scenario;
    const std::map<ProcessId, WeightBalance> balances = m_balance ? finalBalances() : m_snapshots->balances();
    if (!balances.empty() && makeProtocol(scenario.protocol, scenario.workers.count)->sumWeight()) {
        snapshot.weights = computeWeightAccount(balances);
        snapshot.valueMean = scenario.workload == Workload::training ? std::nullopt : computeValueMean(balances);
    }
    for (const RemoteProcess& host : m_hosts) {
        if (host.lastDetails && spec().evaluation == Evaluator::local) {
            snapshot.accuracies.insert(host.lastDetails->accuracies.begin(), host.lastDetails->accuracies.end());
        }
    }
    return snapshot;
}

// --- Ending ---

WeightBalance DistributedSession::computeBalance()
{
    WeightBalance balance;
    const AttachedRun& run = *m_run;
    run.scheduler.runFrozen([&] {
        run.scheduler.cluster().visitWeights(
            [&](const SumWeight& weight, auto x) { balance.held.add(weight.value(), x); });
        run.scheduler.visitMessages(
            [&](const ModelMessage& each) { balance.held.add(each.weight.value(), each.values()); });
        m_channel.addToBalance(balance);
        balance.gone = run.engine.ledger().lostWeight();
    });
    // A late process contributes no weight: the weight that its workers were created or loaded with belongs to its
    // predecessor.
    balance.initial = isInitialNode() ? m_initialWeight : 0.0;
    balance.gone -= m_initialWeight - balance.initial;
    if (sharedScenario().workload == Workload::training) {  // The values are of no use then, and reveal a parameter.
        balance.held.value = 0.0;
        for (auto& [process, mass] : balance.netSent) {
            mass.value = 0.0;
        }
    }
    return balance;
}

bool DistributedSession::allHaveReached(SessionPhase phase) const
{
    return std::all_of(m_hosts.begin(), m_hosts.end(),
                       [phase](const RemoteProcess& host) { return !host.isUp() || host.report.phase >= phase; });
}

void DistributedSession::waitUntil(const std::function<bool()>& isDone, double untilS)
{
    while (!isDone() && !m_isAbandoned && steadyS() < std::min(untilS, m_lastWaitEndsS.value_or(untilS))) {
        m_ticked.waitFor(m_mutex, kSessionPollInterval);
    }
}

void DistributedSession::drain()
{
    const Lock lock(m_mutex);
    const bool leaves = isLeaving();
    double untilS = steadyS() + (leaves ? spec().silentS : spec().deadAfterS);
    const auto waitFor = [&](SessionPhase ofOthers) GOSSIP_REQUIRES(m_mutex) {
        waitUntil([&]() GOSSIP_REQUIRES(m_mutex) { return m_channel.isIdle() && allHaveReached(ofOthers); }, untilS);
    };
    waitFor(SessionPhase::waiting);
    setPhase(leaves ? SessionPhase::left : SessionPhase::drained);
    if (leaves) {
        return;
    }
    waitFor(SessionPhase::drained);
    m_balance = computeBalance();
    m_snapshots->invalidateSketches();
    setPhase(SessionPhase::ended);
    untilS += spec().silentS;  // If the time ran out for all PCs, they still have to hear that from each other.
    waitFor(SessionPhase::ended);
    beginSnapshot();  // A snapshot that is already being collected predates the end.
}

std::map<ProcessId, WeightBalance> DistributedSession::finalBalances() const
{
    std::map<ProcessId, WeightBalance> balances{{m_role.process, *m_balance}};
    for (const RemoteProcess& host : m_hosts) {
        if (host.report.balance) {
            balances[host.process] = *host.report.balance;
        }
    }
    return balances;
}

void DistributedSession::abandon()
{
    const Lock lock(m_mutex);
    m_isAbandoned = true;
    if (m_run) {
        m_run->scheduler.requestStop();
    }
}

void DistributedSession::hurry()
{
    constexpr double kGraceS = 10.0;
    const Lock lock(m_mutex);
    m_lastWaitEndsS = steadyS() + kGraceS;
}

// --- Status ---

void DistributedSession::fillHeartbeat(Heartbeat& heartbeat) const
{
    const Lock lock(m_mutex);
    heartbeat.timeS = m_run ? m_run->scheduler.now() : 0.0;
    const std::vector<std::uint64_t> steps = m_run ? cluster().directory().steps() : std::vector<std::uint64_t>();
    heartbeat.steps = std::accumulate(steps.begin(), steps.end(), std::uint64_t{0});
    heartbeat.metrics.exchangeBytes = m_channel.bytesSent();
    heartbeat.metrics.measuringBytes = m_sender.bytes;
}

void DistributedSession::completePcStatus(std::vector<PcStatus>& pcs)
{
    const Lock lock(m_mutex);
    for (PcStatus& pc : pcs) {
        const std::optional<int> hostIndex = m_commandLog->findHost(pc.name);
        const RemoteProcess* host = hostIndex ? &m_hosts[std::size_t(*hostIndex)] : nullptr;
        if (host && !host->clockSamples.empty()) {
            const auto [errorS, offsetS] = *std::min_element(host->clockSamples.begin(), host->clockSamples.end());
            pc.clockErrorMs = 1e3 * errorS;
            pc.clockOffsetMs = 1e3 * offsetS;
        }
        if (host && host->lastDetails) {
            pc.modelledBytes = 0;
            for (const ExchangeRow& row : host->lastDetails->exchanges) {
                *pc.modelledBytes += holds(*hostIndex, row.to) ? 0 : row.bytes;
            }
        }
    }
    m_pcs = pcs;
}

std::vector<PcStatus> DistributedSession::pcs() const
{
    const Lock lock(m_mutex);
    std::vector<PcStatus> all = m_pcs;
    for (PcStatus& pc : all) {  // The agents of the PCs report the end only after their files are written.
        const std::optional<int> host = m_commandLog->findHost(pc.name);
        if (host && (host == m_role.host ? m_phase : m_hosts[std::size_t(*host)].report.phase) == SessionPhase::ended) {
            pc.metrics.state = PcState::ended;
        }
    }
    return all;
}

std::uint64_t DistributedSession::rejectedElsewhere() const
{
    const Lock lock(m_mutex);
    std::uint64_t sum = 0;
    for (const RemoteProcess& host : m_hosts) {
        sum += host.lastDetails ? host.lastDetails->rejected : 0;
    }
    return sum;
}

std::size_t DistributedSession::maxBodyBytes() const
{
    const Lock lock(m_mutex);
    return m_run ? m_run->codec.maxBodyBytes() : 0;
}

SessionPhase DistributedSession::phase() const
{
    const Lock lock(m_mutex);
    return m_phase;
}

}  // namespace gossip::distributed
