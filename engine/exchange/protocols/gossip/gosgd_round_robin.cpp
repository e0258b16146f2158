// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/gosgd.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <tuple>

namespace gossip {

namespace {

/// Returns ⌈log₂M⌉, the number of powers of two below M.
unsigned exponentialHopCount(int workers)
{
    return unsigned(std::bit_width(unsigned(workers - 1)));
}

/// Returns the position of the first out-neighbor with a number above \p worker, or their count if there is none.
std::size_t positionOfSuccessor(const Topology& topology, int worker)
{
    if (topology.isComplete()) {  // This avoids a search through all workers.
        return std::size_t(worker);
    }
    const Neighbors all = topology.out(worker);
    const auto successor = std::find_if(all.begin(), all.end(), [worker](int to) { return to > worker; });
    return std::size_t(std::distance(all.begin(), successor));
}

/// GoSGD with regular pushes to peers in turn. No paper defines this variant; it is our own. It borrows the merge and
/// the sum-weights from GoSGD, and the order of receivers from the one-peer exponential graph of Assran et al. (arXiv
/// 1811.10792), without their synchronous rounds. Every worker receives about as often as it sends, so the sum-weights,
/// and with them the influence of each worker's data, vary much less than with random pushes.
///
/// The algorithm: as in GoSGD, a push carries x and half of w, and the receiver mixes by weight:
///     x ← (w x + w_s x_s)/(w + w_s),  w ← w + w_s
/// Only the time and the receiver of a push differ.
///
/// Time: a credit starts uniform in [0, 1) and grows by p at each step. When it reaches 1, it loses 1 and a push is
/// due. As in GoSGD, a push that finds the link busy is dropped. Its receiver keeps its turn if the uplink
/// is busy. Otherwise only that receiver is slow, and must not hold up the pushes to the others.
///
/// Receiver: on the complete graph, push number t of worker i goes to i + 2^(t mod ⌈log₂M⌉) mod M. On other graphs the
/// out-neighbors take turns in the order i + 1, i + 2, … mod M, and unreachable ones are skipped. The latter order also
/// supplies a substitute for an unreachable receiver on the complete graph. A worker that has lost one of its regular
/// receivers therefore pushes to all remaining workers in time, which keeps the survivors connected.
class GoSgdRoundRobin : public GoSgd {
public:
    using GoSgd::GoSgd;

    void serialize(Archive& archive) override
    {
        GoSgd::serialize(archive);
        archive.optional(m_credit, [&](double& credit) { archive.bounded(credit, 0.0, 1.0); });
        archive(m_hopTurn, m_neighborTurn);
    }

private:
    std::optional<int> nextReceiver(Worker& worker, double probability) override
    {
        if (!m_credit) {
            m_credit = worker.random().uniform();
        }
        *m_credit += probability;
        if (*m_credit < 1.0) {
            return std::nullopt;
        }
        *m_credit -= 1.0;
        const std::pair turns(m_hopTurn, m_neighborTurn);
        const std::optional<int> to = worker.workers() > 1 ? takeTurn(worker) : std::nullopt;
        if (!to || worker.linkIsFreeTo(*to)) {
            return to;
        }
        if (worker.uplinkBusyS() > 0.0) {
            std::tie(m_hopTurn, m_neighborTurn) = turns;
        }
        return std::nullopt;
    }

    std::optional<int> takeTurn(const Worker& worker)
    {
        if (worker.topology().isComplete()) {
            const int hop = 1 << (m_hopTurn % exponentialHopCount(worker.workers()));
            ++m_hopTurn;
            const int to = (worker.id() + hop) % worker.workers();
            if (worker.canReach(to)) {
                return to;
            }
        }
        return nextReachableNeighbor(worker);
    }

    std::optional<int> nextReachableNeighbor(const Worker& worker)
    {
        // Worker::neighbors() would not do: on a graph that changes with every step, regular pushes could always fall
        // on the same link.
        const Neighbors all = worker.topology().out(worker.id());
        const std::size_t first = positionOfSuccessor(worker.topology(), worker.id());
        for (std::size_t tried = 0; tried < all.size(); ++tried) {
            const int to = all[(first + m_neighborTurn) % all.size()];
            ++m_neighborTurn;
            if (worker.canReach(to)) {
                return to;
            }
        }
        return std::nullopt;
    }

    std::optional<double> m_credit;    ///< Drawn at the first step.
    std::uint64_t m_hopTurn = 0;       ///< Number of turns taken on the complete graph.
    std::uint64_t m_neighborTurn = 0;  ///< Number of neighbors that were chosen or skipped.
};

}  // namespace

ProtocolEntry goSgdRoundRobinEntry()
{
    ProtocolEntry entry = makeEntry<GoSgdRoundRobin>(
        {.id = "gosgd-rr",
         .label = GOSSIP_TEXT("Round-robin GoSGD"),
         .help = GOSSIP_TEXT("Gossip Lab's variant of GoSGD: each worker pushes its model to its peers in turn, at "
                             "regular intervals. This evens out the workers' influence, which helps on non-IID "
                             "data. No worker waits and there is no server."),
         .source = "Gossip Lab, after arXiv 1611.09726 and arXiv 1811.10792",
         .mixing = MixingModel::pushesInTurn},
        GoSgd::traffic);
    // The first key is `probability`, which here sets a regular interval.
    entry.info.parameters.front().help =
        GOSSIP_TEXT("How often a worker sends its model, at regular intervals: 25 % (p = 0.25) means every fourth "
                    "step. Higher values keep the models closer but use more bandwidth.");
    return entry;
}

}  // namespace gossip
