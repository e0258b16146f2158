// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/meetings.h"

namespace gossip {

/// RelaySGD (Vogels et al.: "RelaySum for Decentralized Deep Learning on Heterogeneous Data", NeurIPS 2021, arXiv
/// 2110.04175) on a tree: the topology if that is one, else the binary tree in which i hangs below (i − 1)/2. After its
/// step from x to h a worker sends each neighbour j the sum of h and of what the others sent in the round before, with
/// the number of models in it; then x ← (h + Σ sums)/(1 + Σ counts). So, as soon as everybody's has come through,
/// xᵢ(t) = (1/M) Σⱼ hⱼ(t − max(distance(i, j) − 1, 0)): the exact mean, of delayed models. Messages: 2(M − 1)/M a step.
///
/// A tree has no second way: behind a cut or a crash the counts stay below M, which is logged (Peer::noteCounted).
class Relay : public Meetings {
public:
    Relay(int workers, double timeoutS) : Meetings(1, workers, timeoutS), m_logged(std::uint32_t(workers)) {}

    void leave(Peer& peer) override;
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

private:
    [[nodiscard]] std::vector<int> senders(const Peer& peer) const override;
    void offer(Peer& peer) override;
    void combine(Peer& peer, std::vector<ModelMessage> heard) override;

    std::vector<ModelMessage> m_heard;  ///< in the round before; `mark` is the count
    std::uint32_t m_count = 0;          ///< of the round before
    std::uint32_t m_logged;
};

}  // namespace gossip
