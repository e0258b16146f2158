// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/partner_rounds.h"

namespace gossip {

/// RelaySGD (Vogels et al.: "RelaySum for Decentralized Deep Learning on Heterogeneous Data", NeurIPS 2021, arXiv
/// 2110.04175). It runs on the topology if that is a tree, and otherwise on the binary tree in which the parent of i is
/// (i − 1)/2. After stepping from x to h, a worker sends each neighbor the sum of h and of what its other neighbors
/// sent in the previous round, together with the number of models in that sum. Then x ← (h + Σ sums)/(1 + Σ counts).
/// Once all models have propagated, xᵢ(t) = (1/M) Σⱼ hⱼ(t − max(distance(i, j) − 1, 0)), the exact mean of delayed
/// models.
/// Messages: 2(M − 1)/M per step.
///
/// A tree has no redundant paths, so after a partition or a crash the counts stay below M. This is logged with
/// NodeContext::reportContributorCount().
class Relay : public PartnerRounds {
public:
    Relay(int workers, double timeoutS) : PartnerRounds(1, workers, timeoutS), m_loggedCount(std::uint32_t(workers)) {}

    void onCrash(NodeContext& context) override;
    void serialize(Archive& archive) override;

private:
    [[nodiscard]] std::vector<int> senders(const NodeContext& context) const override;
    void sendToPartners(NodeContext& context) override;
    void combine(NodeContext& context, std::vector<ModelMessage> received) override;

    std::vector<ModelMessage> m_received;  ///< Messages of the previous round; `tag` holds the model count.
    std::uint32_t m_count = 0;             ///< Total model count of the previous round.
    std::uint32_t m_loggedCount;
};

}  // namespace gossip
