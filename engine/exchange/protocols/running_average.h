// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/archive.h"

#include <cstdint>
#include <span>

namespace gossip {

/// The running average z of the models that one worker has seen (`training.running_average`). On non-IID data, a
/// worker's latest model leans toward its own classes, whereas z is close to the mean of all workers. Of all that
/// trains or sends, only ClassMemory reads z.
///
/// Adding a model v with the weight a means W ← W + a and z ← z + (a/W)(v − z). With M workers and r exchanges per
/// step:
/// - A peer's model has the weight 1.
/// - At the worker's step t, all weights first shrink by the share d = max(r/(2(M − 1)), 4/(t + 3)). The window thus
///   holds about two models of each peer, and at most about the last quarter of the steps.
/// - The worker's own model then has the weight d · max(1, P/(M − 1)), where P is the part of W that came from peers.
///   Over the window, it so counts as much as one peer, and at least as much as one model.
/// - Once models have stopped arriving, z begins anew from the worker's own model.
///
/// Without peers, this is polynomial-decay averaging with η = 3 (Shamir and Zhang, arXiv 1212.1824, section 5) until
/// the window is full, and an exponential moving average from then on.
///
/// All models are flat parameter arrays of the same length, with finite values.
/// Threading: one thread at a time.
class RunningAverage {
public:
    explicit RunningAverage(int workers);

    /// Returns z, which is empty until the first addOwnModel().
    [[nodiscard]] std::span<const float> model() const { return m_model; }

    /// Advances by one step, and adds the worker's own \p model.
    /// \param exchangeRate  r, from 0 to 1. A protocol that adds only its shared models counts in rounds, and passes 1.
    void addOwnModel(std::span<const float> model, double exchangeRate);
    /// Adds a model that has come from another replica: \p model, plus \p factor · \p shift if that is not empty.
    void addPeerModel(std::span<const float> model, std::span<const float> shift = {}, float factor = 1.0F);
    /// Adds the \p mean that an exchange with so many \p peers has produced. It weighs as much as their models would.
    void addMeanOfPeers(std::span<const float> mean, int peers);
    /// Forgets all models.
    void clear();
    void serialize(Archive& archive);

private:
    [[nodiscard]] bool haveModelsStopped(double exchangeRate) const;
    /// Returns the share of z that \p model has then, which is 0 if it was left out.
    float addFromPeers(std::span<const float> model, double weight);

    double m_peers;  ///< M − 1, but at least 1.
    FlatArray m_model;
    double m_ownWeight = 0.0;
    double m_peerWeight = 0.0;
    std::uint64_t m_steps = 0;
    double m_missedModels = 0.0;  ///< The number of models that were to be expected since the latest one.
};

}  // namespace gossip
