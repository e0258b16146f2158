// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// CHOCO-SGD (Koloskova, Stich, Jaggi: "Decentralized Stochastic Optimization and Gossip Algorithms with Compressed
/// Communication", ICML 2019, arXiv 1902.00340, algorithm 2). Every worker keeps a public copy x̂ of its own parameters
/// and of each neighbor's. After an update it sends q_i = Q(x_i − x̂_i) to all neighbors, and every copy is advanced,
/// x̂_i ← x̂_i + q_i. Then x_i ← x_i + γ Σ_j W_ij (x̂_j − x̂_i). The compressor Q is top-k, 8-bit quantization or the
/// identity; whatever it drops remains in the difference and is sent later.
/// Matrix form: X ← X + γ (W − I) X̂, which preserves the mean for any Q. Messages: one compressed message per neighbor
/// and step.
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

        /// Returns the size of a compressed difference on the wire. Padding is never sent.
        [[nodiscard]] std::size_t messageBytes(std::size_t parameterCount) const
        {
            constexpr std::size_t kTopKEntryBytes = sizeof(float) + sizeof(std::uint32_t);  // A value and its index.
            if (compressor == Compressor::topK) {
                return topKCount(parameterCount, keep) * kTopKEntryBytes;
            }
            return wireBytes(parameterCount, compressor == Compressor::int8 ? Compression::int8 : Compression::none);
        }
    };
    enum class Kind : std::uint8_t { difference, fullCopy, greeting, request, rejoinState };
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

    void afterStep(Worker& worker) override
    {
        const std::uint32_t before = std::exchange(m_round, nextRound(worker));
        const std::span<const float> x = worker.parameters();
        if (m_publicCopy.empty()) {
            m_publicCopy.assign(x.begin(), x.end());
            for (const int to : worker.topology().out(worker.id())) {
                sendFullCopy(worker, to, Kind::fullCopy);
            }
        } else {
            m_difference.assign(x.begin(), x.end());
            addScaled(m_difference, m_publicCopy, -1.0F);
            publish(worker, before);
        }
        m_waiting = true;
        worker.wait(m_round);
        tryFinishRound(worker);
    }

    void receive(Worker& worker, Message message) override
    {
        const Kind kind = headerOf(message).kind;
        if ((kind == Kind::request || kind == Kind::greeting) && !m_publicCopy.empty()) {
            sendOrQueueFullCopy(worker, message.from);
        }
        if (kind == Kind::request || kind == Kind::rejoinState || !message.hasValues()) {
            return;  // A rejoin reply is obsolete: the state was restored from another peer.
        }
        NeighborState& link = m_neighbors[message.from];
        link.absent = false;
        if (kind == Kind::difference) {
            // A first copy that is merely late will still arrive, and with one peer per round, differences are buffered
            // until their turn.
            const bool lost = (link.copy.empty() && link.round > 0) ||
                              link.early.size() > 2 * std::size_t(maxRoundsAhead(worker.topology()));
            if (lost) {
                link.early.clear();
                requestFullCopy(worker, message.from);
            }
            const auto later = [](std::uint32_t round, const Message& m) { return round < headerOf(m).round; };
            link.early.insert(std::upper_bound(link.early.begin(), link.early.end(), headerOf(message).round, later),
                              std::move(message));
        } else if (message.senderStep < link.senderStep) {
            // The copy was overtaken by a later message.
        } else if (kind == Kind::greeting || link.copy.empty() || headerOf(message).round >= link.round) {
            link.copy.assign(message.rawValues().begin(), message.rawValues().end());
            link.round = headerOf(message).round;
            link.senderStep = message.senderStep;
            if (kind == Kind::greeting) {
                std::erase_if(link.early, [&](const Message& m) { return m.senderStep <= message.senderStep; });
            }
        }
        tryFinishRound(worker);
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        if (notice.kind == Notice::timer && m_waiting && notice.token == m_round) {
            skipLateNeighbors(worker);
        } else if (notice.kind == Notice::rejected) {
            onRejected(worker, *notice.message);
        } else if (notice.kind == Notice::rejoined) {
            m_round = notice.message ? std::max(m_round, headerOf(*notice.message).round) : m_round;
            announceRestart(worker);
        } else if (notice.kind == Notice::crashed) {
            m_waiting = false;
            m_neighbors.clear();
            m_needFullCopy.clear();
        }
    }

    void sendState(Worker& worker, int rejoiner) override
    {
        worker.send({.to = rejoiner, .values = worker.parameters(), .header = Header{Kind::rejoinState, m_round}});
    }

    [[nodiscard]] ProtocolState state() const override
    {
        const auto addEarly = [](int sum, const auto& link) { return sum + int(link.second.early.size()); };
        return {.inbox = std::accumulate(m_neighbors.begin(), m_neighbors.end(), 0, addEarly), .balance = &m_balance};
    }

    void serialize(Archive& archive) override
    {
        archive.parameters(m_publicCopy);
        archive(m_round, m_waiting);
        archive.require(!m_waiting || !m_publicCopy.empty());
        archive.boundedSequence(m_needFullCopy, 0, archive.replicaCount() - 1);
        archive.map(m_neighbors, [&](int& from, NeighborState& link) {
            archive.replica(from);
            archive.parameters(link.copy);
            archive(link.round, link.senderStep);
            serializeMessagesWithValues(archive, link.early);
            archive(link.absent);
        });
        archive(m_balance);
    }

private:
    struct NeighborState {
        FlatArray copy;                ///< The neighbor's x̂; empty if not received yet or invalidated.
        std::uint32_t round = 0;       ///< Round of the latest applied or discarded message; 0 if there was none.
        std::uint64_t senderStep = 0;  ///< The sender's step count when that message was sent.
        std::vector<Message> early;    ///< Buffered differences of later rounds or after a gap.
        bool absent = false;           ///< True if the neighbor is skipped until it is heard from again.
    };

    static Header headerOf(const Message& message) { return message.header.as<Header>(); }

    /// Returns the next round, or the round of neighbors that have left this worker behind.
    [[nodiscard]] std::uint32_t nextRound(const Worker& worker) const
    {
        const std::uint32_t next = m_round + 1;
        std::uint32_t newest = next;
        for (const auto& [from, link] : m_neighbors) {
            newest = std::max({newest, link.round, link.early.empty() ? 0 : headerOf(link.early.back()).round});
        }
        return worker.timeoutS() > 0.0 && newest > next + maxRoundsAhead(worker.topology()) ? newest : next;
    }

    void publish(Worker& worker, std::uint32_t before)
    {
        const std::size_t parameterCount = worker.run().parameterCount;
        if (m_options.compressor == Compressor::topK) {
            keepTopK(m_difference, topKCount(parameterCount, m_options.keep));
        } else if (m_options.compressor == Compressor::int8) {
            quantizeInPlace(m_difference, Compression::int8);
        }
        addScaled(m_publicCopy, m_difference, 1.0F);
        const bool busy = isBusy(worker);
        for (const int to : worker.topology().out(worker.id())) {
            if (busy || (worker.timeoutS() > 0.0 && !worker.canReach(to))) {
                m_needFullCopy.insert(to);
            } else if (m_needFullCopy.erase(to) > 0) {
                sendFullCopy(worker, to, Kind::fullCopy);
            } else {
                worker.send({.to = to,
                             .values = m_difference,
                             .content = MessageContent::part,
                             .header = Header{Kind::difference, m_round, before},
                             .bytes = m_options.messageBytes(parameterCount),
                             .exact = true,
                             .deliveryTimeoutS = worker.timeoutS()});
            }
        }
    }

    void sendFullCopy(Worker& worker, int to, Kind kind)
    {
        worker.send({.to = to,
                     .values = m_publicCopy,
                     .content = MessageContent::part,
                     .header = Header{kind, m_round},
                     .exact = true,
                     .deliveryTimeoutS = worker.timeoutS()});
    }

    /// Sends the full copy now or, if the link is busy, in place of the next difference.
    void sendOrQueueFullCopy(Worker& worker, int to)
    {
        if (isBusy(worker)) {
            m_needFullCopy.insert(to);
        } else {
            sendFullCopy(worker, to, Kind::fullCopy);
        }
    }

    /// Returns true if messages to neighbors that have timed out are still in flight.
    [[nodiscard]] bool isBusy(const Worker& worker) const
    {
        return worker.timeoutS() > 0.0 && !worker.linkIsFree(worker.topology().out(worker.id()).size());
    }

    void requestFullCopy(Worker& worker, int from)
    {
        worker.send({.to = from,
                     .content = MessageContent::headerOnly,
                     .header = Header{Kind::request},
                     .deliveryTimeoutS = worker.timeoutS()});
    }

    void announceRestart(Worker& worker)
    {
        const std::span<const float> x = worker.parameters();
        m_publicCopy.assign(x.begin(), x.end());
        for (const int peer : inAndOutNeighbors(worker)) {
            sendFullCopy(worker, peer, Kind::greeting);
        }
    }

    /// Applies buffered differences to the neighbor's copy, up to the current round.
    void applyDifferences(NeighborState& link) const
    {
        std::size_t used = 0;
        for (; used < link.early.size(); ++used) {
            const Message& message = link.early[used];
            if (headerOf(message).round > link.round) {
                if (link.copy.empty() || headerOf(message).baseRound != link.round || link.round >= m_round) {
                    break;
                }
                addScaled(link.copy, message.rawValues(), 1.0F);
                link.round = headerOf(message).round;
                link.senderStep = message.senderStep;
            }
        }
        link.early.erase(link.early.begin(), link.early.begin() + std::ptrdiff_t(used));
    }

    void tryFinishRound(Worker& worker)
    {
        if (!m_waiting) {
            return;
        }
        const std::vector<Topology::Weight> row = neighborWeights(worker, m_round);
        for (const Topology::Weight& column : row) {
            NeighborState& link = m_neighbors[column.worker];
            applyDifferences(link);
            if (link.round < m_round && !link.absent) {
                return;
            }
        }
        const std::span<float> x = worker.parameters();
        if (worker.timeoutS() > 0.0) {
            m_balance.begin(x);
        }
        for (const Topology::Weight& column : row) {
            NeighborState& link = m_neighbors[column.worker];
            if (link.round < m_round || link.copy.empty()) {
                ++m_balance.skippedCount;
                continue;
            }
            const auto pull = float(m_options.gamma * column.weight);
            worker.recordMix(column.worker, link.senderStep, double(pull));
            for (std::size_t i = 0; i < x.size(); ++i) {
                x[i] += pull * (link.copy[i] - m_publicCopy[i]);
            }
        }
        if (worker.timeoutS() > 0.0) {
            m_balance.end(x);
        }
        m_waiting = false;
        worker.resume();
    }

    void skipLateNeighbors(Worker& worker)
    {
        for (const Topology::Weight& column : neighborWeights(worker, m_round)) {
            if (NeighborState& link = m_neighbors[column.worker]; link.round < m_round) {
                link.absent = true;
                link.early.clear();
                requestFullCopy(worker, column.worker);
            }
        }
        tryFinishRound(worker);
    }

    void onRejected(Worker& worker, const Message& message)
    {
        // The next difference will not apply, which triggers a request for the full copy.
        NeighborState& link = m_neighbors[message.from];
        // Buffered differences are lost too. Their rounds are skipped, because nobody will send them again.
        const Message& newest = link.early.empty() ? message : link.early.back();
        link.round = std::max({link.round, headerOf(message).round, headerOf(newest).round});
        link.senderStep = std::max({link.senderStep, message.senderStep, newest.senderStep});
        link.copy.clear();
        link.early.clear();
        if (headerOf(message).kind == Kind::greeting && !m_publicCopy.empty()) {
            sendOrQueueFullCopy(worker, message.from);
        }
        tryFinishRound(worker);
    }

    Options m_options;
    FlatArray m_publicCopy;     ///< This worker's x̂; empty before its first step.
    std::uint32_t m_round = 0;  ///< Round of the latest difference applied to m_publicCopy.
    bool m_waiting = false;
    std::set<int> m_needFullCopy;  ///< Neighbors that missed a difference and get the full copy next.
    std::map<int, NeighborState> m_neighbors;
    FlatArray m_difference;
    MixingBalance m_balance;
};

}  // namespace

ProtocolEntry chocoEntry()
{
    const auto traffic = [](const Choco::Options& options, const TrafficInputs& run) {
        return trafficOf(run.allNeighbors, double(options.messageBytes(run.parameterCount)));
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
