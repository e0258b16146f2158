// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/distributed_session.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/remote/session/final_round.h"
#include "engine/remote/session/outage_recovery.h"
#include "engine/remote/session/run_synchronizer.h"
#include "engine/remote/session/snapshot_collector.h"
#include "engine/remote/session/status_reports.h"
#include "engine/run/evaluation_interval.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace gossip::remote {

using transport::steadyS;

namespace {

constexpr std::chrono::milliseconds kSessionPollInterval{20};

}  // namespace

struct DistributedSession::Parts : AttachedRun {
    Parts(RunEngine& attached, const Roster& roster, MessageSender& sender)
        : AttachedRun{attached},
          synchronizer(roster, *this),
          reports(roster, *this),
          recovery(roster, *this),
          snapshots(sender, group(), codec, evaluationIntervalS(roster.log.run.scenario, {}, 0.0) / 2),
          finalRound(roster, *this, sender)
    {}

    RunSynchronizer synchronizer;
    StatusReports reports;
    OutageRecovery recovery;
    SnapshotCollector snapshots;
    FinalRound finalRound;  ///< It never begins for a workload without a network.
};

DistributedSession::DistributedSession(std::shared_ptr<transport::Wire> wire, std::shared_ptr<CommandLog> commandLog,
                                       const SessionRole& role)
    : m_wire(std::move(wire)),
      m_commandLog(std::move(commandLog)),
      m_role(role),
      m_channel({*m_wire, m_commandLog->run.id}, m_commandLog->hostByReplica(), spec().inboxModels),
      m_sender{*m_wire, m_commandLog->run.id},
      m_roster{*m_commandLog, role}
{}

DistributedSession::~DistributedSession() = default;

// --- Starting ---

std::set<std::uint64_t> DistributedSession::appliedCommandIds() const
{
    const Lock lock(m_mutex);
    return m_run->synchronizer.appliedIds();
}

void DistributedSession::attach(RunEngine& engine)
{
    const Lock lock(m_mutex);
    m_run = std::make_unique<Parts>(engine, m_roster, m_sender);
    const bool isLate = !m_roster.isInitialNode();
    m_run->withChannelContext([isLate](const ReliableChannel::CallContext& context) {
        context.group.lifecycle().setAway(isLate, context.nowS, context.outbox);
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
    m_run.reset();
}

void DistributedSession::join()
{
    const Lock lock(m_mutex);
    const double sinceS = steadyS();
    // Wait for all processes even if the run is over, or its result would cover only some of them.
    while (!m_run->synchronizer.isLeaving() && !m_roster.mayJoin(steadyS() - sinceS, m_run->isEnding())) {
        m_ticked.waitFor(m_mutex, kSessionPollInterval);
    }
    if (!m_run->isEnding()) {
        m_run->withChannelContext([](const ReliableChannel::CallContext& context) {
            context.group.lifecycle().setAway(false, context.nowS, context.outbox);
        });
    }
    setPhase(SessionPhase::running);
    m_lastFullyConnectedS = steadyS();
    for (int host = 0; host < int(m_roster.hosts.size()); ++host) {
        if (host != m_role.host && !m_roster.hosts[std::size_t(host)].isUp() && !m_roster.isHeardByLeader(host)) {
            m_run->logEvent(EventKind::pcSilent, m_roster.nameOf(host));
        }
    }
}

void DistributedSession::setPhase(SessionPhase phase)
{
    m_phase = phase;
    m_run->reports.reportSoon();
    m_wire->wake();
}

// --- Running ---

void DistributedSession::issueCommand(RunCommand command)
{
    const Lock lock(m_mutex);
    if (!m_run || m_run->isEnding() || !isObserver()) {
        return;
    }
    (void)m_commandLog->issue(m_run->scheduler.now(), std::move(command));
    m_run->synchronizer.applyNewEntries();
    m_wire->wake();
}

RejectReason DistributedSession::handleMessage(const transport::PeerInfo& from, const Payload& payload,
                                               const MessageBody& body)
{
    const Lock lock(m_mutex);
    if (!m_run || m_isAbandoned) {
        return nullptr;
    }
    const std::optional<int> host = from.isRecorder ? std::nullopt : m_commandLog->findHost(from.name);
    const bool isHost = host && *host != m_role.host;
    const bool observes = from.isRecorder;
    const auto* report = std::get_if<StatusReport>(&payload);
    const auto* request = std::get_if<SnapshotRequest>(&payload);
    RejectReason refusal = nullptr;
    if (report && observes && report->phase == SessionPhase::left) {
        m_roster.observers.erase(from.process);
    } else if (report && observes) {
        // After all nodes have resumed from checkpoints, the recorder's clock is ahead by the time they lost.
        m_run->synchronizer.catchUpWith(*report);
        RemoteProcess& observer = m_roster.observers[from.process];
        observer.lastReportS = steadyS();
        observer.report.stampS = report->stampS;
        observer.report.final.source = report->final.source;
    } else if (request &&
               (request->wantsModels ? observes && spec().evaluation == Evaluator::observer : observes || isHost)) {
        // Only observers take cuts. A sketch reveals a small model, so there are none of a site's own data.
        recordCut(observes ? request->cut : 0);
        m_run->snapshots.answerRequest(from.process, *request, !m_commandLog->manifest.usesOwnData);
    } else if (request || !isHost) {
        refusal = kNotAllowed;
    } else if (report && m_run->reports.isValid(*host, *report)) {
        handleReport(*host, from.process, *report);
    } else if (const auto* reply = std::get_if<SnapshotReply>(&payload);
               reply && (!reply->replica || m_roster.holds(*host, *reply->replica))) {
        refusal = m_run->snapshots.handleReply(from.process, *reply, body);
    } else if (const auto* channelMessage = std::get_if<ChannelMessage>(&payload)) {
        if (const auto* push = std::get_if<Push>(channelMessage)) {
            recordCut(push->cut);
        }
        m_run->withChannelContext([&](const ReliableChannel::CallContext& context) {
            refusal = m_channel.handleMessage(*host, from.process, *channelMessage, body, context);
        });
    } else {
        refusal = m_run->engine.setup().net ? m_run->finalRound.handleMessage(*host, payload, body) : kMalformed;
    }
    return refusal;
}

void DistributedSession::handleReport(int hostIndex, ProcessId from, const StatusReport& report)
{
    RemoteProcess& host = m_roster.hosts[std::size_t(hostIndex)];
    if (host.process == from && report.stampS < host.report.stampS) {
        return;  // A newer report has already arrived.
    }
    if (host.isUp() && (host.process != from || report.phase == SessionPhase::left)) {
        setHostState(hostIndex, Presence::silent);
    }
    if (report.phase == SessionPhase::left) {
        return;
    }
    const double arrivedS = steadyS();
    if (m_phase != SessionPhase::waiting) {
        m_run->recovery.handleReport(hostIndex, from, report, arrivedS);
    }
    host.process = from;
    host.lastReportS = arrivedS;
    host.report = report;
    host.heardHosts |= ~report.unreachableHosts;
    m_run->synchronizer.synchronizeClock(host, m_phase);
    if (!host.isUp()) {
        setHostState(hostIndex, Presence::up);
    }
    m_run->reports.applyReport(host);
}

void DistributedSession::forwardToObservers(const RunDelta& delta)
{
    const Lock lock(m_mutex);
    if (m_run) {
        m_run->reports.forwardToObservers(delta);
    }
}

void DistributedSession::recordCut(std::uint64_t number)
{
    if (number > m_channel.cutNumber) {
        m_channel.cutNumber = number;
        m_run->snapshots.recordCut(number, computeBalance(),
                                   !m_roster.observers.empty() && spec().evaluation == Evaluator::observer);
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
    for (int hostIndex = 0; hostIndex < int(m_roster.hosts.size()); ++hostIndex) {
        RemoteProcess& host = m_roster.hosts[std::size_t(hostIndex)];
        if (m_phase == SessionPhase::waiting) {
            host.isLinked =
                std::ranges::count(
                    peers, m_roster.nameOf(hostIndex), [](const auto& each) -> auto& { return each.second.name; }) > 0;
        }
        if (host.isUp() && isGone(host.process, host)) {
            setHostState(hostIndex, Presence::silent);
        } else if (host.state == Presence::silent && nowS - host.lastReportS > spec().deadAfterS) {
            setHostState(hostIndex, Presence::dead);
        }
    }
    std::erase_if(m_roster.observers, [&](const auto& each) { return isGone(each.first, each.second); });
    if (isObserver() && m_phase == SessionPhase::running) {
        detectPartition();
    }
    m_run->synchronizer.applyNewEntries();
    m_run->recovery.requestModelsIfDue();
    m_run->withChannelContext(
        [this](const ReliableChannel::CallContext& context) { m_channel.processOutgoing(context); });
    if (nowS - m_lastHeartbeatS >= 1e-3 * spec().heartbeatMs) {
        m_lastHeartbeatS = nowS;
        m_channel.resendControlMessages();
        m_run->reports.reportSoon();
    }
    m_run->snapshots.sendRequests();
    m_run->finalRound.advance();
    if (m_run->finalRound.averaging.status() != m_reportedFinal) {
        m_reportedFinal = m_run->finalRound.averaging.status();
        m_run->reports.reportSoon();
    }
    m_run->reports.sendReports(m_sender, peers, [this](StatusReport& report) GOSSIP_REQUIRES(m_mutex) {
        report.phase = m_phase;
        report.cut = m_channel.cutNumber;
        report.balance = m_balance;
        report.final = m_reportedFinal;
    });
    m_ticked.notifyAll();
}

/// Reports a partition only after a delay, because hosts notice a PC joining or leaving at slightly different times.
void DistributedSession::detectPartition()
{
    m_lastFullyConnectedS = m_roster.hasLostLink() ? m_lastFullyConnectedS : steadyS();
    if (const bool apart = steadyS() - m_lastFullyConnectedS > spec().silentS / 2;
        std::exchange(m_isPartitioned, apart) != apart) {
        m_run->logEvent(apart ? EventKind::pcCut : EventKind::pcHealed, "network");
    }
}

void DistributedSession::setHostState(int hostIndex, Presence state)
{
    RemoteProcess& host = m_roster.hosts[std::size_t(hostIndex)];
    const bool isNews = m_phase == SessionPhase::running;
    host.state = state;
    m_run->withChannelContext([&](const ReliableChannel::CallContext& context) {
        if (!host.isUp()) {
            context.group.directory().markHostDown(hostIndex);
            m_channel.onHostDown(hostIndex, context);
        } else if (!isObserver()) {
            m_channel.onHostUp(hostIndex, host.process, context);
        }
    });
    m_run->snapshots.removeProcess(host.process);
    if (isObserver()) {  // Otherwise a run without any remaining host would appear to reach its end.
        m_run->scheduler.setClockStopped(std::ranges::none_of(m_roster.hosts, &RemoteProcess::isUp));
    }
    m_run->reports.reportSoon();
    if (isNews) {
        const EventKind kind = host.isUp()               ? EventKind::pcUp
                               : state == Presence::dead ? EventKind::pcDead
                                                         : EventKind::pcSilent;
        m_run->logEvent(kind, m_roster.nameOf(hostIndex));
    }
}

bool DistributedSession::isEvaluatedElsewhere() const
{
    const Lock lock(m_mutex);
    return !m_roster.observers.empty() && spec().evaluation == Evaluator::observer && !m_run->snapshots.isCollecting();
}

void DistributedSession::beginSnapshot()
{
    std::set<ProcessId> there;
    for (const RemoteProcess& host : m_roster.hosts) {
        if (host.isUp()) {
            there.insert(host.process);
            m_requestedCut = std::max(m_requestedCut, host.report.cut);
        }
    }
    m_run->snapshots.beginCollecting(there, isObserver() && spec().evaluation == Evaluator::observer,
                                     isObserver() && !m_balance ? ++m_requestedCut : 0, 1e-3 * spec().heartbeatMs);
    m_snapshotStartS = steadyS();
    m_wire->wake();
}

std::optional<RemoteSnapshot> DistributedSession::pollSnapshot()
{
    constexpr double kSnapshotTimeoutS = 600.0;  // Covers a host that keeps reporting but never answers the request.
    const Lock lock(m_mutex);
    if (!m_run->snapshots.isCollecting()) {
        beginSnapshot();
    }
    const double timeoutS = m_phase == SessionPhase::left ? spec().silentS
                            : isObserver()                ? kSnapshotTimeoutS
                                                          : spec().deadAfterS;
    if (!m_run->snapshots.isComplete() && !m_isAbandoned && steadyS() - m_snapshotStartS < timeoutS) {
        return std::nullopt;
    }
    RemoteSnapshot snapshot{m_run->snapshots.finish(), {}};
    const Scenario& scenario = m_commandLog->run.scenario;
    const std::map<ProcessId, WeightBalance> balances =
        m_balance ? m_roster.finalBalances(*m_balance) : m_run->snapshots.balances();
    // The weight of a PC that only others reach would seem to have vanished.
    if (!balances.empty() && (isObserver() || m_roster.hearsAllThatOthersHear()) &&
        makeProtocol(scenario.protocol, scenario.workers.count)->state().weight) {
        snapshot.weights = computeWeightAccount(balances);
        snapshot.valueMean = scenario.workload == Workload::training ? std::nullopt : computeValueMean(balances);
    }
    for (const RemoteProcess& host : m_roster.hosts) {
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
        run.scheduler.group().visitWeights(
            [&](const SumWeight& weight, auto x) { balance.held.add(weight.value(), x); });
        run.scheduler.visitMessages(
            [&](const RoutedMessage& each) { balance.held.add(each.weight.value(), each.values()); });
        m_channel.addToBalance(balance);
        balance.gone = run.engine.ledger().lostWeight();
    });
    // A late process contributes no weight: the weight that its workers were created or loaded with belongs to its
    // predecessor.
    balance.initial = m_roster.isInitialNode() ? m_initialWeight : 0.0;
    balance.gone -= m_initialWeight - balance.initial;
    if (sharedScenario().workload == Workload::training) {  // The values are of no use then, and reveal a parameter.
        balance.held.value = 0.0;
        for (auto& [process, mass] : balance.netSent) {
            mass.value = 0.0;
        }
    }
    return balance;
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
    const bool leaves = m_run->synchronizer.isLeaving();
    double untilS = steadyS() + (leaves ? spec().silentS : spec().deadAfterS);
    const auto waitFor = [&](SessionPhase ofOthers) GOSSIP_REQUIRES(m_mutex) {
        waitUntil([&]() GOSSIP_REQUIRES(m_mutex) { return m_channel.isIdle() && m_roster.allHaveReached(ofOthers); },
                  untilS);
    };
    waitFor(SessionPhase::waiting);
    setPhase(leaves ? SessionPhase::left : SessionPhase::drained);
    if (leaves) {
        return;
    }
    waitFor(SessionPhase::drained);
    m_balance = computeBalance();
    m_run->snapshots.invalidateSketches();
    setPhase(SessionPhase::ended);
    untilS += spec().silentS;  // If the time ran out for all PCs, they still have to hear that from each other.
    waitFor(SessionPhase::ended);
    beginSnapshot();  // A snapshot that is already being collected predates the end.
}

void DistributedSession::withdraw()
{
    const Lock lock(m_mutex);
    if (m_run) {
        setPhase(SessionPhase::left);
    }
}

/// Returns how long to wait for a PC that is still connected. It may be sending a large model over a slow link.
double DistributedSession::finalTimeoutS() const
{
    constexpr double kTimeoutFactor = 10.0;
    return kTimeoutFactor * spec().deadAfterS;
}

std::optional<FlatArray> DistributedSession::averageFinalModels()
{
    const Lock lock(m_mutex);
    if (m_run->group().isTrainingAlone() || (isObserver() && spec().evaluation == Evaluator::local)) {
        m_run->finalRound.averaging.finishAlone();
        return std::nullopt;
    }
    if (!isObserver()) {
        m_run->finalRound.contribute(m_run->recovery.endsBehind());
    }
    if (m_phase == SessionPhase::ended) {
        // A PC that has just returned may reach only some of the others yet, and must not average without the rest.
        // The leader collects the average for as long as it is there.
        constexpr double kReconnectFactor = 3.0;
        waitUntil([this]() GOSSIP_REQUIRES(
                      m_mutex) { return m_roster.hosts.front().isUp() || m_roster.hearsAllThatOthersHear(); },
                  steadyS() + kReconnectFactor * spec().silentS);
        const double deadlineS = steadyS() + finalTimeoutS();
        m_run->finalRound.begin(deadlineS);
        m_wire->wake();
        // The collector gives up first, so that the others still get its result.
        waitUntil([this]() GOSSIP_REQUIRES(m_mutex) { return m_run->finalRound.averaging.isFinished(); },
                  deadlineS + finalTimeoutS());
    }
    m_run->finalRound.averaging.finishAlone();
    return m_run->finalRound.averaging.model();
}

std::vector<SiteResult> DistributedSession::exchangeTestCounts(std::vector<ClassCounts> counts)
{
    const Lock lock(m_mutex);
    if (!isObserver()) {
        m_run->finalRound.averaging.setCounts(std::move(counts));
        m_wire->wake();
    }
    const auto allHaveTested = [this]() GOSSIP_REQUIRES(m_mutex) {
        // This process may exit right after its run, so its own counts must have been sent.
        return m_reportedFinal == m_run->finalRound.averaging.status() && m_run->finalRound.haveOthersTested();
    };
    if (m_phase == SessionPhase::ended) {
        waitUntil(allHaveTested, steadyS() + finalTimeoutS());
    } else if (isObserver()) {
        return {};
    }
    return m_run->finalRound.siteResults();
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

void DistributedSession::fillByteCounts(PcMetrics& metrics) const
{
    const Lock lock(m_mutex);
    metrics.exchangeBytes = m_channel.bytesSent();
    metrics.measuringBytes = m_sender.bytes;
}

void DistributedSession::setPcStatus(std::vector<PcStatus> pcs)
{
    const Lock lock(m_mutex);
    m_roster.completePcStatus(pcs);
    m_pcs = std::move(pcs);
}

std::vector<PcStatus> DistributedSession::pcs() const
{
    const Lock lock(m_mutex);
    std::vector<PcStatus> all = m_pcs;
    for (PcStatus& pc : all) {  // The PCs report the end only after their files are written.
        const std::optional<int> host = m_commandLog->findHost(pc.name);
        if (host &&
            (host == m_role.host ? m_phase : m_roster.hosts[std::size_t(*host)].report.phase) == SessionPhase::ended) {
            pc.metrics.state = PcState::ended;
        }
    }
    return all;
}

std::uint64_t DistributedSession::rejectedElsewhere() const
{
    const Lock lock(m_mutex);
    std::uint64_t sum = 0;
    for (const RemoteProcess& host : m_roster.hosts) {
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

}  // namespace gossip::remote
