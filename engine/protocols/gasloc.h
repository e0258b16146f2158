// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/meetings.h"
#include "protocols/outer_step.h"

#include <utility>

namespace gossip {

/// DiLoCo's OuterStep over gossip. After tau local steps from Θ to X, with the mixing matrix W of the topology or of
/// random pairs:
///
///   after GASLoC (arXiv 2606.11081; its rule as others report it):  U = Θ + η (X − Θ),  Θ' = W U + γ (U − U_before)
///   NoLoCo (Kolehmainen et al., arXiv 2506.10911):                  Θ' = Θ + η (W X − Θ) + γ (Θ − Θ_before)
///
/// Where W is doubly stochastic the mean of the workers follows Nesterov's recursion in the first, whatever the graph,
/// and the heavy ball's in the second. NoLoCo's pairs send θ and the drift; only their sum counts, so that is sent.
/// Messages: 1/tau a step to each partner. Of an odd number of workers one has no pair in each round.
class Gasloc : public Meetings {
public:
    enum class Partners { pairs, neighbours };
    enum class Momentum { nesterov, heavyBall };
    struct Options {
        int tau;
        Partners partners;
        Momentum momentum;
        int workers;
        double timeoutS;
    };
    Gasloc(const Options& options, OuterStep outer)
        : Meetings(options.tau, options.workers, options.timeoutS),
          m_partners(options.partners),
          m_momentum(options.momentum),
          m_outer(std::move(outer))
    {}

    void mix(Peer& peer) override { m_outer.begin(peer.parameters()); }
    void leave(Peer& peer) override;
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

private:
    [[nodiscard]] std::vector<int> senders(const Peer& peer) const override;
    void offer(Peer& peer) override;
    void combine(Peer& peer, std::vector<ModelMessage> heard) override;
    [[nodiscard]] std::vector<Topology::Weight> row(const Peer& peer) const;  ///< of W, without the worker itself

    Partners m_partners;
    Momentum m_momentum;
    OuterStep m_outer;
};

}  // namespace gossip
