// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// CHOCO-SGD (Koloskova, Stich, Jaggi: "Decentralized Stochastic Optimization and Gossip Algorithms with Compressed
/// Communication", ICML 2019, arXiv 1902.00340, algorithm 2): synchronous gossip in which workers send only compressed
/// differences, from which their neighbors maintain copies of their models. The rule is stated below the class.
///
/// At the end of a step, a worker waits for its neighbors' differences of the same round, or until the timeout. The
/// first message, and the first after a crash, a partition, a busy link or a gap, carries the full copy; differences
/// that overtake it are buffered. A neighbor that is skipped after a timeout is asked for its full copy and is waited
/// for again once it is heard from. A sender that adds noise to its differences leaves its neighbors' copies corrupt
/// until it restarts after a crash. In topologies with one peer per round, differences still go to all peers, because
/// their copies must stay current. Memory: one array per neighbor.
class Choco : public Protocol {
public:
    enum class Compressor { none, topK, int8 };
    struct Options {
        double gamma = 0.3;  ///< Consensus step size γ, 0–1.
        Compressor compressor = Compressor::topK;
        double keep = 0.1;  ///< Fraction of the values that top-k sends.

        void describe(OptionKeys& keys)
        {
            keys.add(gamma, {.key = "gamma",
                             .minimum = 0.001,
                             .label = GOSSIP_TEXT("Consensus step size γ"),
                             .help = GOSSIP_TEXT(
                                 "How far a worker moves toward its neighbors' public copies at each step. Stronger "
                                 "compression requires a smaller value.")});
            keys.add(compressor,
                     {.key = "compressor",
                      .label = GOSSIP_TEXT("Compression operator"),
                      .help = GOSSIP_TEXT(
                          "How model differences are compressed: none sends them in full, top-k sends only the "
                          "largest, and int8 quantizes them to 8 bits."),
                      .choices = {"none", "top-k", "int8"}});
            keys.add(
                keep,
                {.key = "keep",
                 .minimum = 0.0001,
                 .label = GOSSIP_TEXT("Top-k fraction"),
                 .help = GOSSIP_TEXT(
                     "Fraction of the parameters sent at each step: those that differ most from the neighbors' copy."),
                 .onlyFor = {"top-k"}});
        }

        /// Returns the size of a compressed difference on the wire.
        [[nodiscard]] std::size_t messageBytes(std::size_t parameterCount) const
        {
            constexpr std::size_t kTopKEntryBytes = sizeof(float) + sizeof(std::uint32_t);  // A value and its index.
            if (compressor == Compressor::topK) {
                return topKCount(parameterCount, keep) * kTopKEntryBytes;
            }
            return wireBytes(parameterCount, compressor == Compressor::int8 ? Compression::int8 : Compression::none);
        }
    };
    enum class Kind : std::uint8_t {
        difference,   ///< The compressed difference q.
        fullCopy,     ///< The sender's whole x̂.
        greeting,     ///< The whole x̂ of a worker that has restarted, which also asks for the receiver's.
        request,      ///< Asks for the receiver's whole x̂.
        rejoinState,  ///< The parameters for a rejoining worker.
    };
    struct Header {
        Kind kind = Kind::difference;
        std::uint32_t round = 0;
        std::uint32_t baseRound = 0;  ///< For a difference: the round of the copy to which it applies.

        void serialize(Archive& archive)
        {
            archive.enumeration(kind, Kind::rejoinState);
            archive(round, baseRound);
        }
    };
    using Headers = HeaderTypes<Header>;

    explicit Choco(const Options& options) : m_options(options) {}

    void afterStep(Worker& worker) override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] ProtocolState state() const override;
    void serialize(Archive& archive) override;

private:
    struct NeighborState {
        FlatArray copy;                 ///< The neighbor's x̂; empty if not received yet or invalidated.
        std::uint32_t round = 0;        ///< Round of the latest applied or discarded message; 0 if there was none.
        std::uint64_t senderStep = 0;   ///< The sender's step count when that message was sent.
        std::vector<Message> buffered;  ///< Differences of later rounds or after a gap.
        bool absent = false;            ///< True if the neighbor is skipped until it is heard from again.
    };

    static Header headerOf(const Message& message) { return message.header.as<Header>(); }

    /// Computes q = Q(x − x̂) in m_difference, and adds it to x̂.
    void advancePublicCopy(Worker& worker);
    /// Sends q to all neighbors. One that has missed an earlier difference gets the full copy instead.
    void sendDifference(Worker& worker, std::uint32_t baseRound);
    /// Keeps a difference, in the order of the rounds. Asks for the full copy if the differences can no longer be
    /// applied.
    static void bufferDifference(Worker& worker, NeighborState& neighbor, Message message);
    /// Mixes and resumes the worker, if it is waiting and the copies of all present neighbors are up to date.
    void tryFinishRound(Worker& worker);
    /// Applies buffered differences to the neighbor's copy, up to the current round.
    void applyDifferences(NeighborState& neighbor) const;
    void mixWithCopies(Worker& worker, const std::vector<Topology::Weight>& row);

    void sendFullCopy(Worker& worker, int to, Kind kind);
    /// Sends the full copy now or, if the link is busy, in place of the next difference.
    void sendOrQueueFullCopy(Worker& worker, int to);
    static void requestFullCopy(Worker& worker, int from);
    static void adoptFullCopy(NeighborState& neighbor, const Message& message);
    /// Returns true if messages to neighbors that have timed out are still in flight.
    [[nodiscard]] bool isBusy(const Worker& worker) const;

    /// Returns the next round, or the round of neighbors that have left this worker behind.
    [[nodiscard]] std::uint32_t nextRound(const Worker& worker) const;
    void skipLateNeighbors(Worker& worker);
    void onRejected(Worker& worker, const Message& message);
    void announceRestart(Worker& worker);

    Options m_options;
    FlatArray m_publicCopy;     ///< This worker's x̂; empty before its first step.
    std::uint32_t m_round = 0;  ///< Round of the latest difference applied to m_publicCopy.
    bool m_waiting = false;
    std::set<int> m_needFullCopy;  ///< Neighbors that missed a difference and get the full copy next.
    std::map<int, NeighborState> m_neighbors;
    FlatArray m_difference;  ///< q
    MixingBalance m_balance;
};

// --- The algorithm ---
// Every worker keeps a public copy x̂ of its own parameters and of each neighbor's. After its update, at worker i:
//     q_i = Q(x_i − x̂_i)                       it sends q_i to all neighbors
//     x̂_j ← x̂_j + q_j                          for itself and for each neighbor j
//     x_i ← x_i + γ Σ_j W_ij (x̂_j − x̂_i)
// The compressor Q is top-k, 8-bit quantization or the identity. What it drops remains in x − x̂ and is sent later.
// Matrix form: X ← X + γ (W − I) X̂, which preserves the mean for any Q. Messages: one per neighbor and step.

void Choco::afterStep(Worker& worker)
{
    const std::uint32_t baseRound = m_round;
    m_round = nextRound(worker);
    const std::span<const float> x = worker.parameters();
    if (m_publicCopy.empty()) {
        m_publicCopy.assign(x.begin(), x.end());
        for (const int to : worker.topology().out(worker.id())) {
            sendFullCopy(worker, to, Kind::fullCopy);
        }
    } else {
        advancePublicCopy(worker);
        sendDifference(worker, baseRound);
    }
    m_waiting = true;
    worker.wait(m_round);
    tryFinishRound(worker);
}

void Choco::advancePublicCopy(Worker& worker)
{
    const std::span<const float> x = worker.parameters();
    m_difference.assign(x.begin(), x.end());
    addScaled(m_difference, m_publicCopy, -1.0F);
    if (m_options.compressor == Compressor::topK) {
        keepTopK(m_difference, topKCount(worker.run().parameterCount, m_options.keep));
    } else if (m_options.compressor == Compressor::int8) {
        quantizeInPlace(m_difference, Compression::int8);
    }
    addScaled(m_publicCopy, m_difference, 1.0F);
}

void Choco::sendDifference(Worker& worker, std::uint32_t baseRound)
{
    const bool busy = isBusy(worker);
    for (const int to : worker.topology().out(worker.id())) {
        const bool isSkipped = busy || (worker.timeoutS() > 0.0 && !worker.canReach(to));
        if (isSkipped) {
            m_needFullCopy.insert(to);
        } else if (m_needFullCopy.contains(to)) {
            m_needFullCopy.erase(to);
            sendFullCopy(worker, to, Kind::fullCopy);
        } else {
            worker.send({.to = to,
                         .values = m_difference,
                         .content = MessageContent::part,
                         .header = Header{Kind::difference, m_round, baseRound},
                         .bytes = m_options.messageBytes(worker.run().parameterCount),
                         .exact = true,
                         .deliveryTimeoutS = worker.timeoutS()});
        }
    }
}

void Choco::receive(Worker& worker, Message message)
{
    const Kind kind = headerOf(message).kind;
    const bool wantsFullCopy = kind == Kind::request || kind == Kind::greeting;
    if (wantsFullCopy && !m_publicCopy.empty()) {
        sendOrQueueFullCopy(worker, message.from);
    }
    if (kind == Kind::rejoinState) {
        return;  // The reply is obsolete: the state was restored from another peer.
    }
    if (kind == Kind::request || !message.hasValues()) {
        return;
    }
    NeighborState& neighbor = m_neighbors[message.from];
    neighbor.absent = false;
    if (kind == Kind::difference) {
        bufferDifference(worker, neighbor, std::move(message));
    } else {
        adoptFullCopy(neighbor, message);
    }
    tryFinishRound(worker);
}

void Choco::bufferDifference(Worker& worker, NeighborState& neighbor, Message message)
{
    // A first copy that is merely late will still arrive, so only an invalidated one is requested.
    const bool isCopyInvalidated = neighbor.copy.empty() && neighbor.round > 0;
    // With one peer per round, differences are buffered until their turn, so only a long queue means a gap.
    const bool hasGap = neighbor.buffered.size() > 2 * std::size_t(maxRoundsAhead(worker.topology()));
    if (isCopyInvalidated || hasGap) {
        neighbor.buffered.clear();
        requestFullCopy(worker, message.from);
    }
    const auto isBefore = [](std::uint32_t round, const Message& kept) { return round < headerOf(kept).round; };
    const auto place =
        std::upper_bound(neighbor.buffered.begin(), neighbor.buffered.end(), headerOf(message).round, isBefore);
    neighbor.buffered.insert(place, std::move(message));
}

void Choco::tryFinishRound(Worker& worker)
{
    if (!m_waiting) {
        return;
    }
    const std::vector<Topology::Weight> row = neighborWeights(worker, m_round);
    for (const Topology::Weight& column : row) {
        NeighborState& neighbor = m_neighbors[column.worker];
        applyDifferences(neighbor);
        if (neighbor.round < m_round && !neighbor.absent) {
            return;
        }
    }
    mixWithCopies(worker, row);
    m_waiting = false;
    worker.resume();
}

void Choco::applyDifferences(NeighborState& neighbor) const
{
    std::ptrdiff_t used = 0;
    for (const Message& message : neighbor.buffered) {
        const Header header = headerOf(message);
        const bool isNewerThanCopy = header.round > neighbor.round;
        if (isNewerThanCopy) {
            const bool fitsCopy = !neighbor.copy.empty() && header.baseRound == neighbor.round;
            // The copy stops at this worker's round, because mixing with a later copy would make the mean drift.
            if (!fitsCopy || neighbor.round >= m_round) {
                break;
            }
            addScaled(neighbor.copy, message.rawValues(), 1.0F);
            neighbor.round = header.round;
            neighbor.senderStep = message.senderStep;
        }
        ++used;
    }
    neighbor.buffered.erase(neighbor.buffered.begin(), neighbor.buffered.begin() + used);
}

void Choco::mixWithCopies(Worker& worker, const std::vector<Topology::Weight>& row)
{
    const std::span<float> x = worker.parameters();
    if (worker.timeoutS() > 0.0) {
        m_balance.begin(x);
    }
    for (const Topology::Weight& column : row) {
        NeighborState& neighbor = m_neighbors[column.worker];
        if (neighbor.round < m_round || neighbor.copy.empty()) {
            ++m_balance.skippedCount;
            continue;
        }
        const auto pull = float(m_options.gamma * column.weight);
        worker.recordMix(column.worker, neighbor.senderStep, double(pull));
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] += pull * (neighbor.copy[i] - m_publicCopy[i]);
        }
    }
    if (worker.timeoutS() > 0.0) {
        m_balance.end(x);
    }
}

// --- Full copies ---

void Choco::sendFullCopy(Worker& worker, int to, Kind kind)
{
    worker.send({.to = to,
                 .values = m_publicCopy,
                 .content = MessageContent::part,
                 .header = Header{kind, m_round},
                 .exact = true,
                 .deliveryTimeoutS = worker.timeoutS()});
}

void Choco::sendOrQueueFullCopy(Worker& worker, int to)
{
    if (isBusy(worker)) {
        m_needFullCopy.insert(to);
    } else {
        sendFullCopy(worker, to, Kind::fullCopy);
    }
}

void Choco::requestFullCopy(Worker& worker, int from)
{
    worker.send({.to = from,
                 .content = MessageContent::headerOnly,
                 .header = Header{Kind::request},
                 .deliveryTimeoutS = worker.timeoutS()});
}

void Choco::adoptFullCopy(NeighborState& neighbor, const Message& message)
{
    if (message.senderStep < neighbor.senderStep) {
        return;  // The copy was overtaken by a later message.
    }
    const Header header = headerOf(message);
    const bool hasRestarted = header.kind == Kind::greeting;
    const bool hasNewerCopy = !neighbor.copy.empty() && header.round < neighbor.round;
    // A greeting counts whatever its round: its sender has replaced its x̂, so no later difference fits the old copy.
    if (hasNewerCopy && !hasRestarted) {
        return;
    }
    neighbor.copy.assign(message.rawValues().begin(), message.rawValues().end());
    neighbor.round = header.round;
    neighbor.senderStep = message.senderStep;
    if (hasRestarted) {  // Differences from before the restart do not apply to the new copy.
        std::erase_if(neighbor.buffered, [&](const Message& kept) { return kept.senderStep <= message.senderStep; });
    }
}

bool Choco::isBusy(const Worker& worker) const
{
    return worker.timeoutS() > 0.0 && !worker.linkIsFree(worker.topology().out(worker.id()).size());
}

// --- Faults and measurements ---

void Choco::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer && m_waiting && notice.token == m_round) {
        skipLateNeighbors(worker);
    } else if (notice.kind == Notice::rejected) {
        onRejected(worker, *notice.message);
    } else if (notice.kind == Notice::rejoined) {
        if (notice.message != nullptr) {
            m_round = std::max(m_round, headerOf(*notice.message).round);
        }
        announceRestart(worker);
    } else if (notice.kind == Notice::crashed) {
        m_waiting = false;
        m_neighbors.clear();
        m_needFullCopy.clear();
    }
}

std::uint32_t Choco::nextRound(const Worker& worker) const
{
    const std::uint32_t next = m_round + 1;
    std::uint32_t newest = next;
    for (const auto& [from, neighbor] : m_neighbors) {
        newest = std::max(newest, neighbor.round);
        if (!neighbor.buffered.empty()) {
            newest = std::max(newest, headerOf(neighbor.buffered.back()).round);
        }
    }
    const bool isLeftBehind = worker.timeoutS() > 0.0 && newest > next + maxRoundsAhead(worker.topology());
    return isLeftBehind ? newest : next;
}

void Choco::skipLateNeighbors(Worker& worker)
{
    for (const Topology::Weight& column : neighborWeights(worker, m_round)) {
        NeighborState& neighbor = m_neighbors[column.worker];
        // tryFinishRound() stops at the first late neighbor, so the differences of the others may still be buffered.
        applyDifferences(neighbor);
        if (neighbor.round < m_round) {
            neighbor.absent = true;
            neighbor.buffered.clear();
            requestFullCopy(worker, column.worker);
        }
    }
    tryFinishRound(worker);
}

void Choco::onRejected(Worker& worker, const Message& message)
{
    NeighborState& neighbor = m_neighbors[message.from];
    // Buffered differences are lost too. Their rounds are skipped, because they will not be sent again.
    const Message& newest = neighbor.buffered.empty() ? message : neighbor.buffered.back();
    neighbor.round = std::max({neighbor.round, headerOf(message).round, headerOf(newest).round});
    neighbor.senderStep = std::max({neighbor.senderStep, message.senderStep, newest.senderStep});
    neighbor.copy.clear();  // The next difference will not apply, which triggers a request for the full copy.
    neighbor.buffered.clear();
    // Even a corrupt greeting is answered, because its sender has lost its copies in the crash.
    if (headerOf(message).kind == Kind::greeting && !m_publicCopy.empty()) {
        sendOrQueueFullCopy(worker, message.from);
    }
    tryFinishRound(worker);
}

void Choco::announceRestart(Worker& worker)
{
    const std::span<const float> x = worker.parameters();
    m_publicCopy.assign(x.begin(), x.end());
    for (const int peer : inAndOutNeighbors(worker)) {
        sendFullCopy(worker, peer, Kind::greeting);
    }
}

void Choco::sendState(Worker& worker, int rejoiner)
{
    worker.send({.to = rejoiner, .values = worker.parameters(), .header = Header{Kind::rejoinState, m_round}});
}

ProtocolState Choco::state() const
{
    int count = 0;
    for (const auto& [from, neighbor] : m_neighbors) {
        count += int(neighbor.buffered.size());
    }
    return {.inbox = count, .balance = &m_balance};
}

void Choco::serialize(Archive& archive)
{
    archive.parameters(m_publicCopy);
    archive(m_round, m_waiting);
    archive.require(!m_waiting || !m_publicCopy.empty());
    archive.boundedSequence(m_needFullCopy, 0, archive.replicaCount() - 1);
    archive.map(m_neighbors, [&](int& from, NeighborState& neighbor) {
        archive.replica(from);
        archive.parameters(neighbor.copy);
        archive(neighbor.round, neighbor.senderStep);
        serializeMessagesWithValues(archive, neighbor.buffered);
        archive(neighbor.absent);
    });
    archive(m_balance);
}

}  // namespace

ProtocolEntry chocoEntry()
{
    const auto traffic = [](const Choco::Options& options, const TrafficInputs& run) {
        return trafficOf(run.allNeighbors, double(run.chargedBytes(options.messageBytes(run.parameterCount))));
    };
    ProtocolEntry entry = makeEntry<Choco>(
        {.id = "choco",
         .label = GOSSIP_TEXT("CHOCO-SGD"),
         .help = GOSSIP_TEXT(
             "Synchronous gossip with compressed model differences. What is left out is sent later, so the average is "
             "preserved with a fraction of the traffic. Each worker stores a copy of every neighbor's model."),
         .source = "Koloskova, Stich, Jaggi 2019, arXiv 1902.00340",
         .reliable = true,
         .mixing = MixingModel::neighborsInPart,
         .needsFixedLinks = true,
         .singleNodeReason = GOSSIP_TEXT("CHOCO-SGD (choco) runs on one PC only: between real PCs, its sparse updates "
                                         "would be sent as full models. Try d-psgd with network.compression.")},
        traffic);
    // The differences have their own compressor.
    entry.adaptScenario = [](Scenario& scenario) { scenario.network.compression = Compression::none; };
    return entry;
}

}  // namespace gossip
