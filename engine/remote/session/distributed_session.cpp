// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/distributed_session.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/remote/session/final_round.h"
#include "engine/remote/session/outage_recovery.h"
#include "engine/remote/session/run_synchronizer.h"
#include "engine/remote/session/snapshot_collector.h"
#include "engine/remote/session/status_reports.h"
#include "engine/run/evaluation_interval.h"
#include "engine/study/study_network.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {

using transport::steadyS;

namespace {

constexpr std::chrono::milliseconds kSessionPollInterval{20};

bool hasPeerNamed(const std::map<ProcessId, transport::PeerInfo>& peers, const std::string& name)
{
    return std::ranges::any_of(peers, [&name](const auto& each) { return each.second.name == name; });
}

EventKind eventKindOfPresence(Presence state)
{
    if (state == Presence::up) {
        return EventKind::nodeUp;
    }
    return state == Presence::dead ? EventKind::nodeDead : EventKind::nodeSilent;
}

}  // namespace

struct DistributedSession::Parts : AttachedRun {
    Parts(RunEngine& attached, const Roster& roster, MessageSender& sender)
        : AttachedRun{attached},
          synchronizer(roster, *this),
          reports(roster, *this),
          recovery(roster, *this),
          // Sketches last for half an interval, so the requests of one evaluation share them and the next
          // gets new ones.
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
      m_channel({*m_wire, m_commandLog->run.id}, m_commandLog->rankByReplica(), spec().inboxModels),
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
    // The replicas of a process that has joined late or restarted count as crashed until join() lets them rejoin.
    const bool isLate = !m_roster.isInitialNode();
    m_run->withChannelContext([isLate](const ReliableChannel::CallContext& context) {
        context.group.lifecycle().setAway(isLate, context.nowS, context.outbox);
    });
    const WeightBalance first = computeBalance();
    m_initialWeight = first.held.weight + first.gone;
    if (isOfStudy()) {
        keepSitesAbreast();
    }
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
    for (int rank = 0; rank < m_roster.nodeCount(); ++rank) {
        // setPresence() logs nothing before the run begins, so the missing nodes are logged here. A node that the
        // leader hears is not missing; it only has no link to this one.
        const bool isHeardAnywhere = m_roster.nodeAt(rank).isUp() || m_roster.isHeardByLeader(rank);
        if (rank != m_role.rank && !isHeardAnywhere) {
            m_run->logEvent(EventKind::nodeSilent, m_roster.nameOf(rank));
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
    if (from.isRecorder) {
        return handleObserverMessage(from.process, payload);
    }
    const std::optional<int> rank = m_commandLog->findRank(from.name);
    if (!rank || *rank == m_role.rank) {
        return kNotAllowed;
    }
    return handleNodeMessage(*rank, from.process, payload, body);
}

RejectReason DistributedSession::handleObserverMessage(ProcessId from, const Payload& payload)
{
    if (const auto* report = std::get_if<StatusReport>(&payload)) {
        handleObserverReport(from, *report);
        return nullptr;
    }
    const auto* request = std::get_if<SnapshotRequest>(&payload);
    if (request == nullptr || (request->wantsModels && spec().evaluation != Evaluator::observer)) {
        return kNotAllowed;
    }
    recordCut(request->cut);
    answerSnapshotRequest(from, *request);
    return nullptr;
}

RejectReason DistributedSession::handleNodeMessage(int rank, ProcessId from, const Payload& payload,
                                                   const MessageBody& body)
{
    if (const auto* request = std::get_if<SnapshotRequest>(&payload)) {
        // Only observers get whole models, and only their requests take a cut.
        if (request->wantsModels) {
            return kNotAllowed;
        }
        answerSnapshotRequest(from, *request);
        return nullptr;
    }
    if (const auto* report = std::get_if<StatusReport>(&payload)) {
        if (!m_run->reports.isValid(rank, *report)) {
            return kMalformed;
        }
        handleNodeReport(rank, from, *report);
        return nullptr;
    }
    if (const auto* reply = std::get_if<SnapshotReply>(&payload)) {
        if (reply->replica && !m_roster.holds(rank, *reply->replica)) {
            return kMalformed;
        }
        return m_run->snapshots.handleReply(from, *reply, body);
    }
    if (const auto* message = std::get_if<ChannelMessage>(&payload)) {
        return handleChannelMessage(rank, from, *message, body);
    }
    if (!m_run->engine.setup().net) {
        return kMalformed;  // Only a training run has a final round.
    }
    return m_run->finalRound.handleMessage(rank, payload, body);
}

RejectReason DistributedSession::handleChannelMessage(int rank, ProcessId from, const ChannelMessage& message,
                                                      const MessageBody& body)
{
    if (const auto* push = std::get_if<Push>(&message)) {
        // The cut must be taken before the push is accepted; see SnapshotRequest::cut.
        recordCut(push->cut);
    }
    RejectReason refusal = nullptr;
    m_run->withChannelContext([&](const ReliableChannel::CallContext& context) {
        refusal = m_channel.handleMessage(rank, from, message, body, context);
    });
    return refusal;
}

void DistributedSession::answerSnapshotRequest(ProcessId from, const SnapshotRequest& request)
{
    // A sketch reveals a small model, so there are none of a site's own data.
    const bool mayHaveSketches = !isOfStudy();
    m_run->snapshots.answerRequest(from, request, mayHaveSketches);
}

void DistributedSession::handleObserverReport(ProcessId from, const StatusReport& report)
{
    if (report.phase == SessionPhase::left) {
        m_roster.observers.erase(from);
        return;
    }
    // After all nodes have resumed from checkpoints, the recorder's clock is ahead by the time they lost.
    m_run->synchronizer.catchUpWith(report);
    RemoteProcess& observer = m_roster.observers[from];
    observer.lastReportS = steadyS();
    m_wasObserved = true;
    // An observer's report is not validated, and only two of its fields are needed: the stamp for the echo, and the
    // source, by which it asks this node for the common model.
    observer.report.stampS = report.stampS;
    observer.report.final.source = report.final.source;
}

void DistributedSession::handleNodeReport(int rank, ProcessId from, const StatusReport& report)
{
    RemoteProcess& node = m_roster.nodeAt(rank);
    if (node.process == from && report.stampS < node.report.stampS) {
        return;  // A newer report has already arrived.
    }
    // A node that has restarted goes down first, so that what was tied to its old process is released.
    if (node.isUp() && (node.process != from || report.phase == SessionPhase::left)) {
        setPresence(rank, Presence::silent);
    }
    if (report.phase == SessionPhase::left) {
        m_run->group().directory().markRankLeft(rank, m_run->scheduler.now());
        return;
    }
    const double arrivedS = steadyS();
    // Before join() has finished, a first report ends no outage. A late process gets its models by rejoining. The sites
    // of a study stay abreast, so none has to recover.
    if (m_phase != SessionPhase::waiting && !isOfStudy()) {
        m_run->recovery.handleReport(rank, from, report, arrivedS);
    }
    node.process = from;
    node.lastReportS = arrivedS;
    node.report = report;
    node.heardRanks |= ~report.unreachableRanks;
    m_run->synchronizer.synchronizeClock(node, m_phase);
    if (!node.clockSamples.empty()) {
        m_channel.setRoundTrip(rank, 2.0 * std::ranges::min(node.clockSamples).errorS);
    }
    if (!node.isUp()) {
        setPresence(rank, Presence::up);
    }
    m_run->group().directory().setMissedRanks(rank, report.missedRanks);
    m_run->reports.applyReport(node);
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
        // A push can cause the cut before the observer's request arrives, so this predicts what it will ask for.
        const bool withModels = !m_roster.observers.empty() && spec().evaluation == Evaluator::observer;
        m_run->snapshots.recordCut(number, computeBalance(), withModels);
    }
}

void DistributedSession::tick(const std::map<ProcessId, transport::PeerInfo>& peers)
{
    const Lock lock(m_mutex);
    if (!m_run || m_isAbandoned) {
        return;
    }
    const double nowS = steadyS();
    updatePresence(peers, nowS);
    // A study never adjusts its loss, and reports so often that some report is always late.
    if (!isObserver() && !isOfStudy() &&
        m_run->group().directory().setMissedRanks(m_role.rank, m_roster.missedRanks(nowS))) {
        m_run->reports.reportSoon();
    }
    if (isObserver() && m_phase == SessionPhase::running) {
        detectPartition();
    }
    m_run->synchronizer.applyNewEntries();
    m_run->recovery.requestModelsIfDue();
    m_run->withChannelContext(
        [this](const ReliableChannel::CallContext& context) { m_channel.processOutgoing(context); });
    if (isOfStudy()) {
        keepSitesAbreast();
    }
    if (nowS - m_lastHeartbeatS >= 1e-3 * spec().heartbeatMs) {
        m_lastHeartbeatS = nowS;
        m_channel.resendControlMessages();
        m_run->group().directory().setPushFactor(m_roster.pushFactor());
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
        report.balance = m_finalBalance;
        report.final = m_reportedFinal;
    });
    m_ticked.notifyAll();
}

/// A training of a study may last only seconds, so an outage or a slow link could leave a site out of most of it.
/// Therefore every site makes the same number of steps, none gets far ahead of the slowest (bounded staleness; Ho et
/// al. 2013), and a site waits for its link instead of skipping pushes. A fault then costs time, but not accuracy.
void DistributedSession::keepSitesAbreast()
{
    const int ownWorker = m_role.rank;
    const std::vector<std::uint64_t> steps = m_run->group().directory().steps();
    const std::uint64_t allowed = std::min(stepsPerSite(sharedScenario()), std::ranges::min(steps) + kMaxLeadSteps);
    const bool isLinkFull = m_channel.queuedCount(ownWorker) > 1;
    m_run->scheduler.allowStepsUpTo(isLinkFull ? 0 : allowed);
}

/// Notices the processes that have disconnected or stopped reporting.
void DistributedSession::updatePresence(const std::map<ProcessId, transport::PeerInfo>& peers, double nowS)
{
    const auto isOverdue = [&](const RemoteProcess& partner) { return nowS - partner.lastReportS > spec().deadAfterS; };
    for (int rank = 0; rank < m_roster.nodeCount(); ++rank) {
        RemoteProcess& node = m_roster.nodeAt(rank);
        if (m_phase == SessionPhase::waiting) {
            node.isLinked = hasPeerNamed(peers, m_roster.nameOf(rank));
        }
        if (node.isUp() && (!peers.contains(node.process) || isOverdue(node))) {
            setPresence(rank, Presence::silent);
        } else if (node.state == Presence::silent && isOverdue(node)) {
            setPresence(rank, Presence::dead);
        }
    }
    std::erase_if(m_roster.observers,
                  [&](const auto& each) { return !peers.contains(each.first) || isOverdue(each.second); });
}

/// Reports a partition only after a delay, because nodes notice a node joining or leaving at slightly different times.
void DistributedSession::detectPartition()
{
    if (!m_roster.hasLostLink()) {
        m_lastFullyConnectedS = steadyS();
    }
    const bool isPartitioned = steadyS() - m_lastFullyConnectedS > spec().silentS / 2;
    if (isPartitioned != m_isPartitioned) {
        m_isPartitioned = isPartitioned;
        m_run->logEvent(isPartitioned ? EventKind::nodeCut : EventKind::nodeHealed, "network");
    }
}

void DistributedSession::setPresence(int rank, Presence state)
{
    RemoteProcess& node = m_roster.nodeAt(rank);
    node.state = state;
    m_run->withChannelContext([&](const ReliableChannel::CallContext& context) {
        if (!node.isUp()) {
            context.group.directory().markRankDown(rank);
            m_channel.onNodeDown(rank, context);
        } else if (!isObserver()) {
            // An observer has no replicas, so it has no pushes. The nodes would reject the Fence that this sends.
            m_channel.onNodeUp(rank, node.process, context);
        }
    });
    // This matters when the node goes down, because a snapshot would wait for its reply until the timeout.
    m_run->snapshots.removeProcess(node.process);
    if (isObserver()) {  // Otherwise a run without any remaining node would appear to reach its end.
        m_run->scheduler.setClockStopped(std::ranges::none_of(m_roster.nodes, &RemoteProcess::isUp));
    }
    m_run->reports.reportSoon();
    if (m_phase == SessionPhase::running) {
        m_run->logEvent(eventKindOfPresence(state), m_roster.nameOf(rank));
    }
}

bool DistributedSession::isEvaluatedElsewhere() const
{
    const Lock lock(m_mutex);
    // A collection that began while no observer was connected is still finished here, since only
    // pollSnapshot() ends it.
    return !m_roster.observers.empty() && spec().evaluation == Evaluator::observer && !m_run->snapshots.isCollecting();
}

void DistributedSession::beginSnapshot()
{
    std::set<ProcessId> reachable;
    for (const RemoteProcess& node : m_roster.nodes) {
        if (node.isUp()) {
            reachable.insert(node.process);
            // A node ignores a cut unless its number is higher than any that it has taken.
            m_requestedCut = std::max(m_requestedCut, node.report.cut);
        }
    }
    // After the end, the final balances are known and nothing is in flight, so no cut is needed.
    std::uint64_t cut = 0;
    if (isObserver() && !m_finalBalance) {
        cut = ++m_requestedCut;
    }
    const bool wantsModels = isObserver() && spec().evaluation == Evaluator::observer;
    m_run->snapshots.beginCollecting(reachable, wantsModels, cut, 1e-3 * spec().heartbeatMs);
    m_snapshotStartS = steadyS();
    m_wire->wake();
}

double DistributedSession::snapshotTimeoutS() const
{
    constexpr double kObserverTimeoutS = 600.0;  // Covers a node that keeps reporting but never answers the request.
    if (m_phase == SessionPhase::left) {
        return spec().silentS;
    }
    return isObserver() ? kObserverTimeoutS : spec().deadAfterS;
}

std::optional<RemoteSnapshot> DistributedSession::pollSnapshot()
{
    const Lock lock(m_mutex);
    if (!m_run->snapshots.isCollecting()) {
        beginSnapshot();
    }
    const bool hasTimedOut = steadyS() - m_snapshotStartS >= snapshotTimeoutS();
    if (!m_run->snapshots.isComplete() && !m_isAbandoned && !hasTimedOut) {
        return std::nullopt;
    }
    RemoteSnapshot snapshot{m_run->snapshots.finish(), {}};
    addWeightAccount(snapshot);
    if (spec().evaluation == Evaluator::local) {
        for (const RemoteProcess& node : m_roster.nodes) {
            if (node.lastDetails) {
                snapshot.accuracies.insert(node.lastDetails->accuracies.begin(), node.lastDetails->accuracies.end());
            }
        }
    }
    return snapshot;
}

/// Adds nothing unless the protocol has sum-weights and all balances are known.
void DistributedSession::addWeightAccount(RemoteSnapshot& snapshot) const
{
    const std::map<ProcessId, WeightBalance> balances =
        m_finalBalance ? m_roster.finalBalances(*m_finalBalance) : m_run->snapshots.balances();
    // The weight of a node that only others reach would seem to have vanished.
    const bool seesAllNodes = isObserver() || m_roster.hearsAllThatOthersHear();
    if (balances.empty() || !seesAllNodes) {
        return;
    }
    const Scenario& scenario = sharedScenario();
    const bool hasSumWeights = makeProtocol(scenario.protocol, scenario.workers.count)->state().weight.has_value();
    if (!hasSumWeights) {
        return;
    }
    snapshot.weights = computeWeightAccount(balances);
    if (scenario.workload != Workload::training) {
        snapshot.valueMean = computeValueMean(balances);
    }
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
    if (sharedScenario().workload == Workload::training) {  // The values would only reveal a parameter.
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

void DistributedSession::waitForOthers(SessionPhase phase, double untilS)
{
    const auto isDone = [&]() GOSSIP_REQUIRES(m_mutex) { return m_channel.isIdle() && m_roster.allHaveReached(phase); };
    waitUntil(isDone, untilS);
}

void DistributedSession::drain()
{
    const Lock lock(m_mutex);
    // The final balances are computed between two barriers. Once all nodes are `drained`, their pushes are settled, and
    // once all are `ended`, their balances have arrived. A process that leaves skips both, because the others go on
    // training, and only tries briefly to settle its own pushes.
    const bool leaves = m_run->synchronizer.isLeaving();
    double untilS = steadyS() + (leaves ? spec().silentS : spec().deadAfterS);
    waitUntil([this] { return m_channel.isIdle(); }, untilS);
    if (leaves) {
        setPhase(SessionPhase::left);
        return;
    }
    setPhase(SessionPhase::drained);
    waitForOthers(SessionPhase::drained, untilS);
    m_finalBalance = computeBalance();
    m_run->snapshots.invalidateSketches();
    setPhase(SessionPhase::ended);
    untilS += spec().silentS;  // If the time ran out for all nodes, they still have to hear that from each other.
    waitForOthers(SessionPhase::ended, untilS);
    beginSnapshot();  // A snapshot that is already being collected predates the end.
}

void DistributedSession::withdraw()
{
    const Lock lock(m_mutex);
    if (m_run) {
        setPhase(SessionPhase::left);
    }
}

/// Returns how long to wait for a node that is still connected. It may be sending a large model over a slow link.
double DistributedSession::finalTimeoutS() const
{
    constexpr double kTimeoutFactor = 10.0;
    return kTimeoutFactor * spec().deadAfterS;
}

std::optional<FlatArray> DistributedSession::averageFinalModels()
{
    const Lock lock(m_mutex);
    const bool isObserverWithoutModels = isObserver() && spec().evaluation == Evaluator::local;
    // This averaging would go on without a node that is silent. A study needs all, and so does it itself; see NodeSite.
    if (m_run->group().isLocalOnlyTraining() || isObserverWithoutModels || isOfStudy()) {
        m_run->finalRound.averaging.finishLocally();
        return std::nullopt;
    }
    if (!isObserver()) {
        // A node that has left does this too, because finishLocally() makes the contribution its result.
        m_run->finalRound.contribute(m_run->recovery.endsBehind());
    }
    if (m_phase == SessionPhase::ended) {
        // A node that has just returned may reach only some of the others yet, and must not average without the rest.
        // The leader collects the average for as long as it is there.
        constexpr double kReconnectFactor = 3.0;
        const auto hasReconnected = [this]() GOSSIP_REQUIRES(m_mutex) {
            return m_roster.nodes.front().isUp() || m_roster.hearsAllThatOthersHear();
        };
        waitUntil(hasReconnected, steadyS() + kReconnectFactor * spec().silentS);
        const double deadlineS = steadyS() + finalTimeoutS();
        m_run->finalRound.begin(deadlineS);
        m_wire->wake();
        // The collector gives up first, so that the others still get its result.
        waitUntil([this]() GOSSIP_REQUIRES(m_mutex) { return m_run->finalRound.averaging.isFinished(); },
                  deadlineS + finalTimeoutS());
    }
    // This has an effect only if the averaging has not finished, as after leaving the run or after a timeout.
    m_run->finalRound.averaging.finishLocally();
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

std::uint64_t DistributedSession::sumOfMonitoringBytes() const
{
    std::uint64_t sum = 0;
    for (const ClusterNodeStatus& node : m_nodes) {
        sum += node.metrics.monitoringBytes;
    }
    return sum;
}

std::uint64_t DistributedSession::monitoringBytes() const
{
    const Lock lock(m_mutex);
    return sumOfMonitoringBytes();
}

bool DistributedSession::isSnapshotTooCostly(std::uint64_t trainingBytes) const
{
    // The margin is for this snapshot, for the one at the end, and for what the heartbeats have not told yet.
    constexpr double kMaxShare = 0.7;
    const Lock lock(m_mutex);
    return !m_run->snapshots.isCollecting() && double(sumOfMonitoringBytes()) > kMaxShare * double(trainingBytes);
}

void DistributedSession::setNodeStatus(std::vector<ClusterNodeStatus> nodes)
{
    const Lock lock(m_mutex);
    m_roster.completeNodeStatus(nodes);
    m_nodes = std::move(nodes);
}

std::vector<ClusterNodeStatus> DistributedSession::nodes() const
{
    const Lock lock(m_mutex);
    std::vector<ClusterNodeStatus> statuses = m_nodes;
    // A node's heartbeat reports the end only after its files are written, but its session reports it earlier.
    for (ClusterNodeStatus& status : statuses) {
        const std::optional<int> rank = m_commandLog->findRank(status.name);
        if (!rank) {
            continue;
        }
        const SessionPhase itsPhase = *rank == m_role.rank ? m_phase : m_roster.nodeAt(*rank).report.phase;
        if (itsPhase == SessionPhase::ended) {
            status.metrics.state = NodeState::ended;
        }
    }
    return statuses;
}

std::uint64_t DistributedSession::rejectedElsewhere() const
{
    const Lock lock(m_mutex);
    std::uint64_t sum = 0;
    for (const RemoteProcess& node : m_roster.nodes) {
        if (node.lastDetails) {
            sum += node.lastDetails->rejected;
        }
    }
    return sum;
}

std::size_t DistributedSession::maxBodyBytes() const
{
    const Lock lock(m_mutex);
    return m_run ? m_run->codec.maxBodyBytes() : 0;
}

bool DistributedSession::hasLostObserver() const
{
    const Lock lock(m_mutex);
    return m_wasObserved && m_roster.observers.empty();
}

SessionPhase DistributedSession::phase() const
{
    const Lock lock(m_mutex);
    return m_phase;
}

}  // namespace gossip::remote
