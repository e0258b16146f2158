// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/gossip/gosgd.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// Returns the worker to which \p sender sends in \p round, or \p sender itself if it has no out-neighbor.
int pushTarget(const Topology& topology, int sender, std::uint32_t round)
{
    const int workers = topology.workers();
    if (topology.isComplete() && workers > 1) {
        return (sender + 1 + int(round % std::uint32_t(workers - 1))) % workers;
    }
    std::vector<int> hops;
    for (const int to : topology.out(sender, round)) {
        hops.push_back((to - sender + workers) % workers);
    }
    if (hops.empty()) {
        return sender;
    }
    std::ranges::sort(hops);
    return (sender + hops[round % hops.size()]) % workers;
}

/// Stochastic Gradient Push (Assran, Loizou, Ballas, Rabbat: "Stochastic Gradient Push for Distributed Deep Learning",
/// ICML 2019, arXiv 1811.10792, algorithm 1) with one peer per step. It inherits the push and the weighted merge from
/// GoSGD, and adds rounds. The rule is stated below the class.
///
/// With overlap = 0 (SGP), a step waits for the in-neighbors' pushes of the same round, or until the timeout. Late
/// pushes are mixed when they arrive, so nothing is lost. Without a timeout, messages are retransmitted until they
/// arrive, and a restarted worker agrees with its neighbors on which rounds will never arrive. With overlap = 1 (OSGP,
/// section 3 of the paper), no worker waits, and pushes are mixed at the start of the next step. Unless workers wait
/// indefinitely, nothing is sent to unreachable workers.
class PushSum : public GoSgd {
public:
    struct Options {
        bool overlap = false;

        void describe(OptionKeys& keys)
        {
            keys.add(overlap, {.key = "overlap",
                               .label = GOSSIP_TEXT("Overlap communication"),
                               .help = GOSSIP_TEXT(
                                   "1 (OSGP) mixes incoming models at the next step without waiting. 0 (SGP) waits for "
                                   "the incoming push at every step.")});
        }
    };
    enum class Kind : std::uint8_t {
        push,
        rejoinState,  ///< Parameters and weight for a rejoining worker, outside any round.
        greeting,     ///< A restarted worker announces its first round and asks for the neighbor's.
        firstRound,   ///< The reply to a greeting.
    };
    using Header = RoundHeader<Kind::firstRound>;
    using Headers = HeaderTypes<Header>;

    PushSum(const Options& options, int workers) : GoSgd({.probability = 1.0}, workers), m_overlap(options.overlap) {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] ProtocolState state() const override;
    void serialize(Archive& archive) override;

private:
    static Header headerOf(const Message& message) { return message.header.as<Header>(); }

    [[nodiscard]] bool waitsForever(const Worker& worker) const { return !m_overlap && worker.timeoutS() <= 0.0; }

    /// Multiplies the update that the optimizer has just applied to z by 1/(M w).
    void rescaleUpdate(Worker& worker) const;
    void pushToNextPeer(Worker& worker);

    /// Notes that a push has arrived, so that its round no longer waits for it.
    void markReceived(const Message& message);
    void tryFinishRound(Worker& worker);
    /// Returns the workers whose pushTarget() is this worker in the current round.
    [[nodiscard]] std::vector<int> expectedSenders(const Worker& worker) const;
    /// Returns true if the neighbor's push of the current round has not arrived, but is still expected.
    [[nodiscard]] bool isMissing(const Worker& worker, int neighbor) const;
    /// Releases the pushes of earlier rounds for mixing and resumes the worker.
    void advanceToRound(Worker& worker, std::uint32_t round);
    /// Returns the highest round that a sender can reach while it waits for this worker. One that is further ahead has
    /// continued without it after a partition or a crash.
    [[nodiscard]] std::uint32_t maxExpectedRound(const Worker& worker) const;

    void announceRestart(Worker& worker);
    /// Notes from which round on a neighbor will send, and replies if the message is a greeting.
    void onFirstRound(Worker& worker, const Message& message);
    /// Sends the round of this worker's next push.
    void sendNextRound(Worker& worker, int to, Kind kind);

    bool m_overlap;
    std::uint32_t m_round = 0;
    bool m_waiting = false;
    std::vector<Message> m_heldPushes;  ///< Pushes of the current or later rounds, held until their round ends.
    /// (round, in-neighbor) of each push received for those rounds.
    std::set<std::pair<std::uint32_t, int>> m_received;
    std::map<int, std::uint32_t> m_firstRounds;  ///< Per in-neighbor, the first round for which it will still send.
    FlatArray m_before;                          ///< z at the start of the step; empty while w = 1/M.
};

// --- The algorithm ---
// Each worker has a numerator u and a weight w, and takes its gradient at z = u/w. At every step:
//     u_i ← Σ_j P_ij (u_j − η g_j(z_j))
//     w_i ← Σ_j P_ij w_j
// The column-stochastic P keeps one half and sends the other to one out-neighbor, cycling through them in order of
// distance. On complete, ring and exponential graphs every worker receives exactly one push, so w stays constant.
// Messages: one per step, with parameters and weight.
//
// Here the worker's parameters are z, and w is normalized (Σ w = 1, initially 1/M each), so receiving is GoSGD's
// weighted merge and preserves Σ w and Σ w z. The paper applies the update to u, which scales the update of z by the
// factor 1/(M w). Here it is capped at 10, so that workers with little weight (the leaves of a star, or after message
// loss) do not jump.

void PushSum::beforeStep(Worker& worker)
{
    GoSgd::beforeStep(worker);
    m_before.clear();
    constexpr double kTolerance = 1e-9;
    const bool needsRescaling = std::abs(worker.workers() * weight().value() - 1.0) > kTolerance;
    if (needsRescaling) {
        const std::span<const float> z = worker.parameters();
        m_before.assign(z.begin(), z.end());
    }
}

void PushSum::afterStep(Worker& worker)
{
    rescaleUpdate(worker);
    pushToNextPeer(worker);
    if (m_overlap) {
        advanceToRound(worker, m_round + 1);
        return;
    }
    m_waiting = true;
    worker.wait(m_round);
    tryFinishRound(worker);
}

void PushSum::rescaleUpdate(Worker& worker) const
{
    constexpr double kMaxScale = 10.0;
    const std::span<float> z = worker.parameters();
    const auto scale = float(std::min(kMaxScale, 1.0 / (worker.workers() * weight().value())));
    for (std::size_t i = 0; i < m_before.size(); ++i) {
        z[i] = m_before[i] + scale * (z[i] - m_before[i]);
    }
}

void PushSum::pushToNextPeer(Worker& worker)
{
    const int to = pushTarget(worker.topology(), worker.id(), m_round);
    if (to == worker.id()) {
        return;
    }
    // Without a timeout, the receiver would wait forever for a skipped push. Otherwise skipping is harmless, because
    // the sender keeps the weight.
    const bool shouldSend = waitsForever(worker) || (worker.canReach(to) && worker.linkIsFreeTo(to));
    if (!shouldSend) {
        return;
    }
    OutgoingMessage outgoing{.to = to, .header = Header{Kind::push, m_round}};
    if (m_overlap) {  // These pushes never expire, so merging has to bound the memory of lost ones.
        outgoing.mergePolicy = MergePolicy::byWeight;
    } else {
        outgoing.deliveryTimeoutS = worker.timeoutS();
    }
    push(worker, std::move(outgoing));
}

void PushSum::receive(Worker& worker, Message message)
{
    const auto [kind, round] = headerOf(message);
    if (kind == Kind::greeting || kind == Kind::firstRound) {
        onFirstRound(worker, message);
        return;
    }
    markReceived(message);
    // A push is held until its round ends, so that an early one cannot enter the gradient or the push of that round. A
    // late reply to a rejoin belongs to no round, but must be mixed too, because it carries sum-weight.
    const bool canMixAtOnce = m_overlap || round < m_round || kind == Kind::rejoinState;
    if (canMixAtOnce) {
        GoSgd::receive(worker, std::move(message));
    } else {
        m_heldPushes.push_back(std::move(message));
    }
    // A worker that was left behind jumps to the sender's round. It must not if its peers wait without a timeout,
    // because they would never get the pushes of the skipped rounds.
    if (!waitsForever(worker) && round > maxExpectedRound(worker)) {
        advanceToRound(worker, round);
    }
    tryFinishRound(worker);
}

// --- Rounds ---

void PushSum::markReceived(const Message& message)
{
    const auto [kind, round] = headerOf(message);
    if (!m_overlap && kind == Kind::push && round >= m_round) {
        m_received.insert({round, message.from});
    }
}

void PushSum::tryFinishRound(Worker& worker)
{
    if (!m_waiting) {
        return;
    }
    const std::vector<int> senders = expectedSenders(worker);
    if (std::ranges::none_of(senders, [&](int sender) { return isMissing(worker, sender); })) {
        advanceToRound(worker, m_round + 1);
    }
}

std::vector<int> PushSum::expectedSenders(const Worker& worker) const
{
    const Topology& topology = worker.topology();
    const int workers = worker.workers();
    if (topology.isComplete() && workers > 1) {
        return {(worker.id() + workers - 1 - int(m_round % std::uint32_t(workers - 1))) % workers};
    }
    std::vector<int> found;
    for (const int from : topology.in(worker.id(), m_round)) {
        if (pushTarget(topology, from, m_round) == worker.id()) {
            found.push_back(from);
        }
    }
    return found;
}

bool PushSum::isMissing(const Worker& worker, int neighbor) const
{
    const auto firstRound = m_firstRounds.find(neighbor);
    const bool startsLater = firstRound != m_firstRounds.end() && firstRound->second > m_round;
    if (startsLater || m_received.contains({m_round, neighbor})) {
        return false;
    }
    return waitsForever(worker) || worker.canReach(neighbor);
}

void PushSum::advanceToRound(Worker& worker, std::uint32_t round)
{
    m_round = round;
    m_received.erase(m_received.begin(), m_received.lower_bound({m_round, 0}));
    std::erase_if(m_firstRounds, [this](const auto& each) { return each.second <= m_round; });
    const auto due = std::partition(m_heldPushes.begin(), m_heldPushes.end(),
                                    [this](const Message& message) { return headerOf(message).round >= m_round; });
    // Sort so that the result does not depend on the order of arrival.
    std::sort(due, m_heldPushes.end(), [](const Message& a, const Message& b) {
        return std::pair(headerOf(a).round, a.from) < std::pair(headerOf(b).round, b.from);
    });
    for (auto message = due; message != m_heldPushes.end(); ++message) {
        GoSgd::receive(worker, std::move(*message));
    }
    m_heldPushes.erase(due, m_heldPushes.end());
    m_waiting = false;
    worker.resume();
}

std::uint32_t PushSum::maxExpectedRound(const Worker& worker) const
{
    const Topology& topology = worker.topology();
    if (m_overlap || topology.isComplete()) {
        return m_round + std::uint32_t(worker.workers());
    }
    // An in-neighbor with k links sends to this worker once every k rounds, and the return path may be long.
    return m_round + std::uint32_t(topology.linkCount());
}

// --- Faults and measurements ---

bool PushSum::accepts(const Message& message, std::size_t) const
{
    const Kind kind = headerOf(message).kind;
    if (kind == Kind::greeting || kind == Kind::firstRound) {
        return !message.hasValues();
    }
    return message.isWhole();
}

void PushSum::handle(Worker& worker, const Notice& notice)
{
    GoSgd::handle(worker, notice);
    if (notice.kind == Notice::timer && m_waiting && notice.token == m_round) {
        advanceToRound(worker, m_round + 1);
    } else if (notice.kind == Notice::rejected) {
        markReceived(*notice.message);
        tryFinishRound(worker);
    } else if (notice.kind == Notice::rejoined) {
        if (notice.message != nullptr) {
            m_round = headerOf(*notice.message).round;
        }
        announceRestart(worker);
    } else if (notice.kind == Notice::crashed) {
        m_waiting = false;
        m_received.clear();
        m_firstRounds.clear();
        m_heldPushes.clear();
    }
}

void PushSum::announceRestart(Worker& worker)
{
    if (!m_overlap) {
        for (const int peer : inAndOutNeighbors(worker)) {
            sendNextRound(worker, peer, Kind::greeting);
        }
    }
}

void PushSum::onFirstRound(Worker& worker, const Message& message)
{
    const auto [kind, round] = headerOf(message);
    std::uint32_t& first = m_firstRounds[message.from];
    first = std::max(first, round);  // An older greeting may have been overtaken.
    if (kind == Kind::greeting) {
        sendNextRound(worker, message.from, Kind::firstRound);
    }
    tryFinishRound(worker);
}

void PushSum::sendNextRound(Worker& worker, int to, Kind kind)
{
    // A waiting worker has already made the push of the current round.
    const std::uint32_t nextRound = m_waiting ? m_round + 1 : m_round;
    worker.send({.to = to,
                 .content = MessageContent::headerOnly,
                 .header = Header{kind, nextRound},
                 .deliveryTimeoutS = worker.timeoutS()});
}

void PushSum::sendState(Worker& worker, int rejoiner)
{
    push(worker, {.to = rejoiner, .header = Header{Kind::rejoinState, m_round}});
}

ProtocolState PushSum::state() const
{
    ProtocolState result = GoSgd::state();
    result.probability.reset();  // Unlike GoSGD, this protocol pushes at every step.
    result.inbox += int(m_heldPushes.size());
    for (const Message& message : m_heldPushes) {
        result.conserved.push_back(&message);
    }
    return result;
}

void PushSum::serialize(Archive& archive)
{
    GoSgd::serialize(archive);
    archive(m_round, m_waiting);
    archive.sequence(m_received, [&](std::pair<std::uint32_t, int>& roundAndSender) {
        archive(roundAndSender.first);
        archive.replica(roundAndSender.second);
    });
    archive.map(m_firstRounds, [&](int& from, std::uint32_t& round) {
        archive.replica(from);
        archive(round);
    });
    archive.parameters(m_before);
    serializeMessagesWithValues(archive, m_heldPushes);
}

}  // namespace

ProtocolEntry pushSumEntry()
{
    const auto traffic = [](const PushSum::Options& options, const TrafficInputs& run) {
        const ExpectedTraffic push = trafficOf(1.0, double(run.modelBytes) + double(kWeightBytes));
        return options.overlap ? withoutWaiting(push, run) : push;
    };
    return makeEntry<PushSum>(
        {.id = "push-sum",
         .label = GOSSIP_TEXT("SGP (push-sum)"),
         .help = GOSSIP_TEXT("Stochastic Gradient Push: at every step, each worker pushes half of its push-sum weight "
                             "to the next peer in turn, which keeps the average unbiased on directed graphs. It sends "
                             "one model per step and waits briefly unless communication is overlapped."),
         .source = "Assran, Loizou, Ballas, Rabbat 2019, arXiv 1811.10792",
         .reliable = true,
         .needsFixedLinks = true},
        traffic);
}

}  // namespace gossip
