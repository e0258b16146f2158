// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"

#include <span>
#include <vector>

/// Measures how far the models of the workers are from agreeing.
namespace gossip::metrics {

/// Returns the unweighted average of a subset of \p models, which must all have the same size. \p members holds the
/// indices of the subset and must not be empty.
FlatArray averageModels(std::span<const FlatArray> models, std::span<const std::size_t> members);

/// The distances of a set of models from their average x̄.
struct Consensus {
    std::vector<double> distances;  ///< ‖xᵢ − x̄‖ for each model.
    double distance = 0.0;          ///< Consensus distance √((1/M) Σ‖xᵢ − x̄‖²) (Kong et al. 2021).
    double relative = 0.0;          ///< distance / ‖x̄‖, or 0 if the distance is 0.
};
Consensus consensus(std::span<const FlatArray> models, std::span<const float> mean);

}  // namespace gossip::metrics
