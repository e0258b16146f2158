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

constexpr double kMaxScale = 10.0;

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
    std::sort(hops.begin(), hops.end());
    return hops.empty() ? sender : (sender + hops[round % hops.size()]) % workers;
}

/// Stochastic Gradient Push (Assran, Loizou, Ballas, Rabbat: "Stochastic Gradient Push for Distributed Deep Learning",
/// ICML 2019, arXiv 1811.10792, algorithm 1) with one peer per step: u_i ← Σ_j P_ij (u_j − η g_j(z_j)), w_i ← Σ_j P_ij
/// w_j, z = u/w. The column-stochastic P keeps one half and sends the other to one out-neighbor, cycling through them
/// in order of distance. On complete, ring and exponential graphs every worker receives exactly one push, so w stays
/// constant.
/// Messages: one per step, with parameters and weight.
///
/// The worker's parameters are z, and w is normalized (Σ w = 1, initially 1/M each), so receiving is GoSGD's weighted
/// merge and preserves Σ w and Σ w z. The paper applies the update to u, which scales the update of z by 1/(M w). Here
/// that factor is capped at 10, so that workers with little weight (the leaves of a star, or after message loss) do not
/// jump.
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

    void beforeStep(Worker& worker) override
    {
        GoSgd::beforeStep(worker);
        m_before.clear();
        if (std::abs(worker.workers() * weight().value() - 1.0) > 1e-9) {
            const std::span<const float> z = worker.parameters();
            m_before.assign(z.begin(), z.end());
        }
    }

    void afterStep(Worker& worker) override
    {
        rescaleUpdate(worker);
        const int to = pushTarget(worker.topology(), worker.id(), m_round);
        if (to != worker.id() && (waitsForever(worker) || (worker.canReach(to) && worker.linkIsFree()))) {
            push(worker,
                 {.to = to,
                  .header = Header{Kind::push, m_round},
                  .deliveryTimeoutS = m_overlap ? 0.0 : worker.timeoutS(),  // With overlap, pushes never expire.
                  .mergePolicy = m_overlap ? MergePolicy::byWeight : MergePolicy::never});
        }
        if (m_overlap) {
            advanceToRound(worker, m_round + 1);
            return;
        }
        m_waiting = true;
        worker.wait(m_round);
        tryFinishRound(worker);
    }

    [[nodiscard]] bool accepts(const Message& message, std::size_t) const override
    {
        const Kind kind = headerOf(message).kind;
        return kind == Kind::greeting || kind == Kind::firstRound ? !message.hasValues() : message.isWhole();
    }

    void receive(Worker& worker, Message message) override
    {
        const auto [kind, round] = headerOf(message);
        if (kind == Kind::greeting || kind == Kind::firstRound) {
            std::uint32_t& first = m_firstRounds[message.from];
            first = std::max(first, round);  // An older greeting may have been overtaken.
            if (kind == Kind::greeting) {
                sendNextRound(worker, message.from, Kind::firstRound);
            }
            tryFinishRound(worker);
            return;
        }
        markReceived(message);
        if (m_overlap || round < m_round || kind == Kind::rejoinState) {
            GoSgd::receive(worker, std::move(message));
        } else {
            m_early.push_back(std::move(message));
        }
        if (!waitsForever(worker) && round > maxExpectedRound(worker)) {
            advanceToRound(worker, round);
        }
        tryFinishRound(worker);
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        GoSgd::handle(worker, notice);
        if (notice.kind == Notice::timer && m_waiting && notice.token == m_round) {
            advanceToRound(worker, m_round + 1);
        } else if (notice.kind == Notice::rejected) {
            markReceived(*notice.message);
            tryFinishRound(worker);
        } else if (notice.kind == Notice::rejoined) {
            m_round = notice.message ? headerOf(*notice.message).round : m_round;
            announceRestart(worker);
        } else if (notice.kind == Notice::crashed) {
            m_waiting = false;
            m_received.clear();
            m_firstRounds.clear();
            m_early.clear();
        }
    }

    void sendState(Worker& worker, int rejoiner) override
    {
        push(worker, {.to = rejoiner, .header = Header{Kind::rejoinState, m_round}});
    }

    [[nodiscard]] ProtocolState state() const override
    {
        ProtocolState result = GoSgd::state();
        result.probability.reset();
        result.inbox += int(m_early.size());
        for (const Message& message : m_early) {
            result.conserved.push_back(&message);
        }
        return result;
    }

    void serialize(Archive& archive) override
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
        serializeMessagesWithValues(archive, m_early);
    }

private:
    static Header headerOf(const Message& message) { return message.header.as<Header>(); }

    void rescaleUpdate(Worker& worker) const
    {
        const std::span<float> z = worker.parameters();
        const auto scale = float(std::min(kMaxScale, 1.0 / (worker.workers() * weight().value())));
        for (std::size_t i = 0; i < m_before.size(); ++i) {
            z[i] = m_before[i] + scale * (z[i] - m_before[i]);
        }
    }

    void markReceived(const Message& message)
    {
        if (const auto [kind, round] = headerOf(message); !m_overlap && kind == Kind::push && round >= m_round) {
            m_received.insert({round, message.from});
        }
    }

    /// Sends the round of this worker's next push.
    void sendNextRound(Worker& worker, int to, Kind kind)
    {
        worker.send({.to = to,
                     .content = MessageContent::headerOnly,
                     .header = Header{kind, m_round + (m_waiting ? 1 : 0)},
                     .deliveryTimeoutS = worker.timeoutS()});
    }

    void announceRestart(Worker& worker)
    {
        if (!m_overlap) {
            for (const int peer : inAndOutNeighbors(worker)) {
                sendNextRound(worker, peer, Kind::greeting);
            }
        }
    }

    [[nodiscard]] bool waitsForever(const Worker& worker) const { return !m_overlap && worker.timeoutS() <= 0.0; }

    [[nodiscard]] bool isMissing(const Worker& worker, int neighbor) const
    {
        const auto beginning = m_firstRounds.find(neighbor);
        const bool comes = beginning == m_firstRounds.end() || beginning->second <= m_round;
        return comes && m_received.count({m_round, neighbor}) == 0 &&
               (waitsForever(worker) || worker.canReach(neighbor));
    }

    /// A sender beyond this round has continued without this worker after a partition or a crash.
    [[nodiscard]] std::uint32_t maxExpectedRound(const Worker& worker) const
    {
        // An in-neighbor with k links sends to this worker once every k rounds, and the return path may be long.
        const Topology& topology = worker.topology();
        return m_round + std::uint32_t(m_overlap || topology.isComplete() ? std::uint64_t(worker.workers())
                                                                          : topology.linkCount());
    }

    void tryFinishRound(Worker& worker)
    {
        if (!m_waiting) {
            return;
        }
        const std::vector<int> from = sources(worker);
        if (std::none_of(from.begin(), from.end(), [&](int peer) { return isMissing(worker, peer); })) {
            advanceToRound(worker, m_round + 1);
        }
    }

    /// Releases the pushes of earlier rounds for mixing and resumes the worker.
    void advanceToRound(Worker& worker, std::uint32_t round)
    {
        m_round = round;
        m_received.erase(m_received.begin(), m_received.lower_bound({m_round, 0}));
        std::erase_if(m_firstRounds, [this](const auto& each) { return each.second <= m_round; });
        // Sort so that the result does not depend on the order of arrival.
        const auto due = std::partition(m_early.begin(), m_early.end(),
                                        [this](const Message& message) { return headerOf(message).round >= m_round; });
        std::sort(due, m_early.end(), [](const Message& a, const Message& b) {
            return std::pair(headerOf(a).round, a.from) < std::pair(headerOf(b).round, b.from);
        });
        for (auto message = due; message != m_early.end(); ++message) {
            GoSgd::receive(worker, std::move(*message));
        }
        m_early.erase(due, m_early.end());
        m_waiting = false;
        worker.resume();
    }

    [[nodiscard]] std::vector<int> sources(const Worker& worker) const
    {
        const Topology& topology = worker.topology();
        if (const int workers = worker.workers(); topology.isComplete() && workers > 1) {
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

    bool m_overlap;
    std::uint32_t m_round = 0;
    bool m_waiting = false;
    std::vector<Message> m_early;  ///< Pushes of the current or later rounds, held until their round ends.
    /// (round, in-neighbor) of each push received for those rounds.
    std::set<std::pair<std::uint32_t, int>> m_received;
    std::map<int, std::uint32_t> m_firstRounds;  ///< Per in-neighbor, the first round for which it will still send.
    FlatArray m_before;                          ///< z at the start of the step; empty while w = 1/M.
};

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
