// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/outer_step/outer_step.h"
#include "engine/exchange/protocols/synchronous/local_sgd.h"

#include <utility>

namespace gossip {

/// DiLoCo (Douillard et al.: "DiLoCo: Distributed Low-Communication Training of Language Models", arXiv 2311.08105):
/// local SGD whose mean is passed through an OuterStep. Each worker keeps its own inner optimizer state.
/// Matrix form: U = Θ + η (11ᵀX/M − Θ), Θ' = U + γ (U − U_before). Messages: as for LocalSgd.
///
/// A worker that adopts another worker's parameters starts without outer momentum; the gap between its θ and the
/// others' then shrinks by a factor of about √(γ (1 − η)) per round.
class Diloco : public LocalSgd {
public:
    Diloco(int tau, OuterStep outer, int workers, double timeoutS)
        : LocalSgd(tau, workers, timeoutS),
          m_outer(std::move(outer))
    {}

    void mix(NodeContext& context) override;
    void serialize(Archive& archive) override;

private:
    void onAveraged(NodeContext& context) override;
    void onStateReplaced(NodeContext&) override { m_outer.reset(); }

    OuterStep m_outer;
};

}  // namespace gossip
