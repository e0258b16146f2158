// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/net.h"

#include <cstdint>
#include <span>
#include <vector>

namespace gossip {

/// The predictions of a playground model on a grid over the square from -1 to 1.
struct DecisionMap {
    static constexpr int kMaxWorkers = 64;  ///< A run with more workers has no maps.
    static constexpr int kUndecided = 128;  ///< The value of a cell in which both classes are equally probable.
    static constexpr double kStepsPerNat = 8.0;

    int side = 0;
    /// side × side cells, row by row from the top. Each is kUndecided + kStepsPerNat × the log-odds of class 1 at its
    /// center, clipped. Unlike probabilities, log-odds can be interpolated to a sharp boundary of any size.
    std::vector<std::uint8_t> cells;
};

/// Returns true if the runs of \p scenario can draw decision maps: it trains few enough workers on points in a plane.
/// \param data  The loaded dataset, or null if it is not known yet. On several PCs, the sites' own data can take its
/// place.
bool hasDecisionMaps(const Scenario& scenario, const Dataset* data = nullptr);

/// Evaluates \p parameters, those of a network with two inputs and two classes, on a grid of \p side × \p side points.
/// Where the model's outputs are not finite, the map is undecided.
/// Threading: no other thread may use \p slot meanwhile.
DecisionMap computeDecisionMap(const nn::Net& net, nn::ExecutionSlot& slot, const data::BatchGatherer& gather,
                               std::span<const float> parameters, int side);

}  // namespace gossip
