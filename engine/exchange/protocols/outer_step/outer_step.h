// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

namespace gossip {

/// The outer optimizer of DiLoCo and related protocols. It treats the result x of a round of local steps as a
/// pseudo-gradient at the round's starting point θ:
///   u = θ + η (x − θ),   θ' = u + γ (u − u_before).
/// With u_before = θ initially, this equals PyTorch's SGD with Nesterov momentum γ and learning rate η on the gradient
/// θ − x. Functions that take an \c offset can work on a slice of the parameters that starts there.
class OuterStep {
public:
    OuterStep(double learningRate, double momentum) : m_learningRate(float(learningRate)), m_momentum(float(momentum))
    {}

    /// Sets θ ← x with zero momentum. Does nothing if already initialized.
    void initializeOnce(std::span<const float> x);
    void reset();                                                             ///< Returns to the uninitialized state.
    [[nodiscard]] std::span<const float> anchor() const { return m_anchor; }  ///< θ
    /// Applies the outer learning rate: x ← θ + η (x − θ).
    void applyLearningRate(std::span<float> x, std::size_t offset = 0) const;
    /// Applies the momentum and moves the anchor: θ ← x ← x + γ (u − u_before). \p u may alias x or θ.
    /// \param share  Fraction of γ to use.
    void applyMomentum(std::span<float> x, std::span<const float> u, std::size_t offset = 0, float share = 1.0F);

    void serialize(Archive& archive);

private:
    float m_learningRate;
    float m_momentum;
    FlatArray m_anchor;
    FlatArray m_previousU;
};

}  // namespace gossip
