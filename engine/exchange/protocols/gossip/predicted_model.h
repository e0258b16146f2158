// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/archive.h"
#include "engine/exchange/protocols/common/sparse_code.h"

#include <span>
#include <vector>

namespace gossip {

/// The model that all workers of update gossip share, as far as one of them knows it. With the first model x₀ and the
/// sums S_j of the updates that have arrived from each worker j, it predicts
///     x₀ + (Σ_j S_j + Σ_j h_j v_j) / M.
/// The slope v_j is a moving average of j's update per beat, and h_j is the number of beats whose updates are missing.
/// The real update later replaces its prediction, so no error stays.
///
/// Threading: one thread at a time.
class PredictedModel {
public:
    explicit PredictedModel(int workers) : m_slopes(std::size_t(workers)) {}

    [[nodiscard]] bool isEmpty() const { return m_sum.empty(); }
    /// Begins anew from \p model, which may be empty.
    void reset(std::span<const float> model);
    /// Returns the model without any prediction.
    [[nodiscard]] std::span<float> sum() { return m_sum; }
    [[nodiscard]] std::span<const float> sum() const { return m_sum; }

    void add(const SparseVector& update);
    /// Moves the slope of \p worker toward its \p update, which counts for so many \p beats.
    void followSlope(int worker, const SparseVector& update, float beats);
    /// Adds \p beats times the predicted update of \p worker to \p model.
    void addPrediction(std::span<float> model, int worker, float beats) const;

    void serialize(Archive& archive);

private:
    FlatArray m_sum;
    std::vector<FlatArray> m_slopes;  ///< By worker; empty if none of its updates is known.
};

}  // namespace gossip
