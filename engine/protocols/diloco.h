// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/local_sgd.h"
#include "protocols/outer_step.h"

#include <utility>

namespace gossip {

/// DiLoCo (Douillard et al.: "DiLoCo: Distributed Low-Communication Training of Language Models", arXiv 2311.08105):
/// local SGD whose mean goes through an OuterStep. It is Gasloc on the complete graph, with the mean taken by the ring,
/// which needs 2/M of the traffic. The inner optimiser's state stays with each worker.
/// Matrix form: U = Θ + η (11ᵀX/M − Θ), Θ' = U + γ (U − U_before). Messages: as LocalSgd.
///
/// Who takes over another's parameters has no momentum; its θ then comes to the others' by about √(γ (1 − η)) a round.
class Diloco : public LocalSgd {
public:
    Diloco(int tau, OuterStep outer, int workers, double timeoutS)
        : LocalSgd(tau, workers, timeoutS),
          m_outer(std::move(outer))
    {}

    void mix(Peer& peer) override;
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

private:
    void averaged(Peer& peer) override;
    void replaced(Peer&) override { m_outer.forget(); }

    OuterStep m_outer;
};

}  // namespace gossip
