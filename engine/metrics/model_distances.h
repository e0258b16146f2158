// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/aligned.h>
#include <gossip/metrics/records.h>

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace gossip::metrics {

/// The range of one layer within a flat parameter array. The range may include padding, which is zero in every model
/// and therefore does not affect distances.
struct LayerSpan {
    std::string name;
    std::size_t offset = 0;
    std::size_t length = 0;      ///< Number of floats in the array, including padding.
    std::size_t parameters = 0;  ///< Number of parameters, excluding padding.
};

/// Returns the consensus distance √((1/M) Σ‖xᵢ − x̄‖²) of each layer separately. Their squares sum to the squared
/// consensus distance of the whole model.
std::vector<LayerDistance> layerDistances(std::span<const FlatArray> models, std::span<const float> mean,
                                          std::span<const LayerSpan> layers);

/// Returns the row-major matrix of all pairwise distances ‖xᵢ − xⱼ‖. The rows and columns of null models are NaN.
std::vector<float> pairDistances(std::span<const FlatArray* const> models);

/// Selects the workers to compare: all of them, or \p maxCount evenly spaced indices if there are more.
std::vector<int> comparedWorkers(int workers, int maxCount);

}  // namespace gossip::metrics
