// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/gossip/gosgd.h"

#include <cstdint>
#include <optional>

namespace gossip {

/// GoSGD with regular pushes to peers in turn. No paper defines this variant; it is our own. It borrows the merge and
/// the sum-weights from GoSGD, and the order of receivers from the one-peer exponential graph of Assran et al. (arXiv
/// 1811.10792), without their synchronous rounds. Every worker receives about as often as it sends, so the sum-weights,
/// and with them the influence of each worker's data, vary much less than with random pushes.
///
/// Time: a credit starts uniform in [0, 1) and grows by p at each step. When it reaches 1, it loses 1 and a push is
/// due. As in GoSGD, a push that finds the link busy is dropped; its receiver keeps its turn.
///
/// Receiver: on the complete graph, push number t of worker i goes to i + 2^(t mod ⌈log₂M⌉) mod M. On other graphs the
/// out-neighbors take turns in the order i + 1, i + 2, … mod M, and unreachable ones are skipped. The latter order also
/// supplies a substitute for an unreachable receiver on the complete graph. A worker that has lost one of its regular
/// receivers therefore pushes to all remaining workers in time, which keeps the survivors connected.
class GoSgdRoundRobin : public GoSgd {
public:
    using GoSgd::GoSgd;

    void serialize(Archive& archive) override;

private:
    std::optional<int> nextReceiver(NodeContext& context, double probability) override;
    std::optional<int> nextReachableNeighbor(const NodeContext& context);

    std::optional<double> m_credit;    ///< Drawn at the first step.
    std::uint64_t m_hopTurn = 0;       ///< Number of turns taken on the complete graph.
    std::uint64_t m_neighborTurn = 0;  ///< Number of neighbors that were chosen or skipped.
};

}  // namespace gossip
