// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

namespace gossip {

/// The outer optimiser of DiLoCo and its kin, which takes what a round of local steps came to, x, for a gradient at the
/// round's start θ:   u = θ + η (x − θ),   θ' = u + γ (u − u_before).
/// With u_before = θ at first that is PyTorch's SGD with Nesterov momentum γ and rate η on the gradient θ − x.
/// Every call may be of a part of the parameters, from \c offset on.
class OuterStep {
public:
    OuterStep(double rate, double momentum) : m_rate(float(rate)), m_momentum(float(momentum)) {}

    /// θ ← x without momentum, unless it has begun already.
    void begin(std::span<const float> x);
    void forget();                                                            ///< it has to begin again
    [[nodiscard]] std::span<const float> anchor() const { return m_anchor; }  ///< θ
    /// x ← θ + η (x − θ).
    void scale(std::span<float> x, std::size_t offset = 0) const;
    /// θ ← x ← x + γ (u − u_before). \p u may be x or θ itself. \param share  of γ that is used
    void carry(std::span<float> x, std::span<const float> u, std::size_t offset = 0, float share = 1.0F);

    void save(StateWriter& out) const;
    void load(StateReader& in, ArrayPool& arrays);

private:
    float m_rate;
    float m_momentum;
    FlatArray m_anchor;
    FlatArray m_before;
};

}  // namespace gossip
