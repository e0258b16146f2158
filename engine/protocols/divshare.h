// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/epidemic.h"

namespace gossip {

/// DivShare (Biswas et al.: "Boosting Asynchronous Decentralized Learning with Model Fragmentation", WWW 2025, arXiv
/// 2410.12918): Epidemic Learning by fragments. Every tau local steps the parameters are cut into F random fragments,
/// the same for all workers, and each is queued for J random neighbours, in random order. The line takes what it can;
/// what is left when the next model is ready is dropped. So a slow line carries a little to many instead of all to few.
/// Matrix form: Epidemic's, another for each fragment; with one fragment and lines without limit it is EL-Local.
/// Messages: at most J F/tau a step, of 1/F of the parameters.
class DivShare : public Epidemic {
public:
    DivShare(int tau, int receivers, int fragments, int workers)
        : Epidemic(tau, receivers, Draw::local, workers),
          m_fragments(std::uint32_t(fragments))
    {}

    void mix(Peer& peer) override;
    void afterStep(Peer& peer) override;
    void receive(Peer& peer, ModelMessage message) override;
    void leave(Peer& peer) override;
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

private:
    struct Queued {
        int to = 0;
        std::uint32_t fragment = 0;
    };
    void share(Peer& peer) override;
    /// A stretch of the parameters in the order in which fragments are stretches.
    FlatArray shuffled(Peer& peer, Stretch stretch);

    std::uint32_t m_fragments;
    std::vector<std::uint32_t> m_places;  ///< of that order in the parameters; follows from the seed
    FlatArray m_model;                    ///< that is being sent, shuffled
    std::vector<Queued> m_queue;          ///< the last one next
    std::uint32_t m_queued = 0;           ///< at the round's end
    double m_stepBeganS = 0.0;
};

}  // namespace gossip
