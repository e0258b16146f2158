// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

/// The version is always 0, because D-PSGD compares groups only by their precedence and their workers.
std::shared_ptr<const Membership> groupOf(const WorkerSet& workers)
{
    return Membership::make(0, Membership::precedenceOf(workers), workers);
}

/// D-PSGD (Lian, Zhang, Zhang, Hsieh, Zhang, Liu: "Can Decentralized Algorithms Outperform Centralized Algorithms?",
/// NIPS 2017, arXiv 1705.09056, algorithm 1): synchronous averaging with all neighbors at every step. The rule is
/// stated below the class.
///
/// With a timeout, partitioned workers continue with the workers that they can reach, and their state then belongs to
/// that group. A worker that receives a state from a group with higher precedence (see Membership::precedenceOf())
/// adopts it along with its round, and its neighbors in turn adopt it from that worker.
class DPsgd : public Protocol {
public:
    /// The header of the state for a rejoining worker.
    struct StateHeader {
        std::uint32_t round = 0;
        void serialize(Archive& archive) { archive(round); }
    };
    using Headers = HeaderTypes<NeighborRounds::Header, StateHeader>;

    DPsgd(const Options&, int workers) : m_group(groupOf(WorkerSet::allWorkers(workers))), m_reachable(m_group->workers)
    {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] ProtocolState state() const override { return m_rounds.state(); }
    void serialize(Archive& archive) override;

private:
    void tryFinishRound(Worker& worker);

    /// If a worker has become unreachable, the state from now on belongs to the remaining workers.
    void updateGroup(Worker& worker);
    /// Returns true if the sender's state belongs to another group than this worker's.
    [[nodiscard]] bool isFromOtherGroup(const Worker& worker, const Message& message) const;
    /// Returns true if the state of the group \p other prevails over that of this worker's group.
    [[nodiscard]] bool yieldsTo(const Membership& other) const;
    /// Adopts the sender's group, round and parameters. During a step, the parameters wait until it ends.
    void joinSendersGroup(Worker& worker, Message message);
    void adoptPendingState(Worker& worker);

    void onRejected(Worker& worker, Message message);
    void rejoin(Worker& worker, const Message* reply);

    std::uint32_t m_round = 0;
    bool m_waiting = false;                     ///< True while waiting for neighbors at the end of a step.
    std::shared_ptr<const Membership> m_group;  ///< The workers with which the state was last shared.
    WorkerSet m_reachable;     ///< Workers reachable at the start of the last step; tracked only with a timeout.
    FlatArray m_pendingState;  ///< Another group's state, to be adopted when the step ends; empty if there is none.
    NeighborRounds m_rounds;
};

// --- The algorithm ---
// At every step, with the topology's mixing matrix W:
//     x_i ← Σ_j W_ij x_j − η g_i(x_i)
// Parameters are sent at the start of a step, so they travel while the gradient is computed. At the end of the step,
// the worker waits for its neighbors' parameters, which NeighborRounds mixes in.
// Matrix form: X ← W X − η G; on the complete graph W takes the mean. Messages: one per neighbor and step.

void DPsgd::beforeStep(Worker& worker)
{
    updateGroup(worker);
    m_round = m_rounds.catchUpRound(worker, m_round);
    m_rounds.begin(worker, m_round, m_group);
}

void DPsgd::afterStep(Worker& worker)
{
    if (!m_pendingState.empty()) {
        adoptPendingState(worker);
        return;
    }
    m_waiting = true;
    m_rounds.startWaiting(worker);
    tryFinishRound(worker);
}

void DPsgd::receive(Worker& worker, Message message)
{
    if (!NeighborRounds::handles(message) || !message.members || !message.hasValues()) {
        return;  // A late reply to a rejoin that has already completed.
    }
    if (isFromOtherGroup(worker, message)) {
        // A sender whose group has the lower precedence will adopt this group's state instead.
        if (yieldsTo(*message.members)) {
            joinSendersGroup(worker, std::move(message));
        }
        return;
    }
    worker.seePeerModel(message.rawValues());
    m_rounds.receive(worker, std::move(message));
    tryFinishRound(worker);
}

void DPsgd::tryFinishRound(Worker& worker)
{
    if (m_waiting && m_rounds.tryMix(worker)) {
        m_waiting = false;
        ++m_round;
        worker.resume();
    }
}

// --- Groups that a partition has separated ---

void DPsgd::updateGroup(Worker& worker)
{
    if (worker.timeoutS() <= 0.0) {
        return;
    }
    WorkerSet reachable = reachableWorkers(worker);
    // Workers that become reachable again do not enlarge the group. Both sides of a healed partition would otherwise
    // name the same group, and mix their states instead of choosing one.
    if (!reachable.includes(m_reachable)) {
        m_group = groupOf(reachable);
    }
    m_reachable = std::move(reachable);
}

bool DPsgd::isFromOtherGroup(const Worker& worker, const Message& message) const
{
    // Two members of one group that detect a crash at different times still list each other.
    const bool listEachOther =
        message.members->workers.contains(worker.id()) && m_group->workers.contains(message.from);
    return !listEachOther && message.members->workers != m_group->workers;
}

bool DPsgd::yieldsTo(const Membership& other) const
{
    if (other.precedence != m_group->precedence) {
        return other.precedence > m_group->precedence;
    }
    return other.workers < m_group->workers;
}

void DPsgd::joinSendersGroup(Worker& worker, Message message)
{
    m_group = message.members;
    m_round = message.header.as<NeighborRounds::Header>().round;
    m_pendingState.assign(message.rawValues().begin(), message.rawValues().end());
    m_rounds.restart(m_round);
    // The message is also the sender's contribution to the adopted round, and will not be sent again.
    m_rounds.receive(worker, std::move(message));
    if (!worker.isStepping()) {
        adoptPendingState(worker);
    }
}

void DPsgd::adoptPendingState(Worker& worker)
{
    std::copy(m_pendingState.begin(), m_pendingState.end(), worker.parameters().begin());
    m_pendingState.clear();
    m_waiting = false;
    worker.resume();
}

// --- Faults and checkpoints ---

void DPsgd::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer) {
        m_rounds.onTimer(worker, notice.token);
        tryFinishRound(worker);
    } else if (notice.kind == Notice::rejected) {
        onRejected(worker, std::move(*notice.message));
    } else if (notice.kind == Notice::rejoined) {
        rejoin(worker, notice.message);
    } else if (notice.kind == Notice::crashed) {
        m_waiting = false;
        m_pendingState.clear();
        m_rounds.restart(m_round);
    }
}

void DPsgd::onRejected(Worker& worker, Message message)
{
    if (NeighborRounds::handles(message) && message.members && !isFromOtherGroup(worker, message)) {
        message.dropValues();
        m_rounds.receive(worker, std::move(message));
        tryFinishRound(worker);
    }
}

void DPsgd::rejoin(Worker& worker, const Message* reply)
{
    // A peer's state belongs to that peer's group, so workers that were lost during the downtime must not make
    // updateGroup() replace it. Without a reply, the worker keeps its own state, for which those losses do count.
    if (reply != nullptr) {
        m_round = reply->header.as<StateHeader>().round;
        if (reply->members) {
            m_group = reply->members;
        }
        m_reachable = reachableWorkers(worker);
    } else {
        updateGroup(worker);
    }
    m_rounds.announceRestart(worker, m_round, m_group);
}

void DPsgd::sendState(Worker& worker, int rejoiner)
{
    worker.send({.to = rejoiner, .values = worker.parameters(), .header = StateHeader{m_round}, .members = m_group});
}

void DPsgd::serialize(Archive& archive)
{
    archive(m_round, m_waiting);
    serializeMembership(archive, m_group);
    archive.require(m_group != nullptr);
    m_reachable.serialize(archive, archive.replicaCount());
    archive.parameters(m_pendingState);
    archive(m_rounds);
}

}  // namespace

ProtocolEntry dPsgdEntry()
{
    const auto traffic = [](const DPsgd::Options&, const TrafficInputs& run) {
        return trafficOf(run.neighbors, double(run.modelBytes));
    };
    return makeEntry<DPsgd>(
        {.id = "d-psgd",
         .label = GOSSIP_TEXT("D-PSGD"),
         .help = GOSSIP_TEXT("Decentralized parallel SGD: at every step, each worker takes a weighted average of its "
                             "neighbors' models. It preserves the average without a server, but neighbors wait for "
                             "each other, and one crash soon stalls all workers."),
         .source = "Lian et al. 2017, arXiv 1705.09056",
         .reliable = true,
         .barrier = true,
         .mixing = MixingModel::neighbors,
         .needsFixedLinks = true},
        traffic);
}

}  // namespace gossip
