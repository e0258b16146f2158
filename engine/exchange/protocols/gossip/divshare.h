// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/gossip/epidemic.h"

namespace gossip {

/// DivShare (Biswas et al.: "Boosting Asynchronous Decentralized Learning with Model Fragmentation", WWW 2025, arXiv
/// 2410.12918): Epidemic Learning on fragments. Every tau local steps, the parameters are split into F random
/// fragments, identical for all workers, and each is queued for J random neighbors in random order. The link sends as
/// much as it can; whatever is still queued when the next model is ready is dropped. A slow link thus carries a little
/// to many workers instead of everything to a few.
/// Matrix form: that of Epidemic, separately for each fragment; with one fragment and unlimited bandwidth it is
/// EL-Local. Messages: at most J F/tau per step, each 1/F of the parameters.
class DivShare : public Epidemic {
public:
    DivShare(int tau, int receivers, int fragments, int workers)
        : Epidemic(tau, receivers, Draw::local, workers),
          m_fragments(std::uint32_t(fragments))
    {}

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onCrash(NodeContext& context) override;
    void serialize(Archive& archive) override;

private:
    struct QueuedFragment {
        int to = 0;
        std::uint32_t fragment = 0;
    };
    void share(NodeContext& context) override;
    /// Returns a slice of the permuted parameters. Fragments are contiguous in the permuted order.
    FlatArray shuffled(NodeContext& context, ParameterSlice slice);

    std::uint32_t m_fragments;
    std::vector<std::uint32_t> m_permutation;  ///< Maps permuted positions to parameter indices; derived from the seed.
    FlatArray m_model;                         ///< The model being sent, permuted.
    std::vector<QueuedFragment> m_queue;       ///< Consumed from the back.
    std::uint32_t m_queued = 0;                ///< Length of the queue when it was filled.
    double m_stepBeganS = 0.0;
};

}  // namespace gossip
