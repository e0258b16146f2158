// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/decision_map.h"

#include "engine/learning/nn/table_data.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip {

namespace {

/// Returns the centers of \p side × \p side cells in the square from -1 to 1, row by row from the top.
LabeledSamples decisionMapGrid(int side)
{
    const auto center = [side](int cell) { return float(2 * cell + 1 - side) / float(side); };
    LabeledSamples grid;
    for (int row = 0; row < side; ++row) {
        for (int column = 0; column < side; ++column) {
            grid.values.push_back(center(column));
            grid.values.push_back(-center(row));
        }
    }
    return grid;
}

/// Encodes the log-odds of class 1; see DecisionMap::cells.
std::uint8_t decisionMapCell(float logOdds)
{
    const double steps = DecisionMap::kStepsPerNat * double(logOdds);
    if (!std::isfinite(steps)) {
        return DecisionMap::kUndecided;
    }
    return std::uint8_t(std::lround(std::clamp(DecisionMap::kUndecided + steps, 0.0, 255.0)));
}

}  // namespace

bool hasDecisionMaps(const Scenario& scenario, const Dataset* data)
{
    const bool isPlane =
        data == nullptr || (isTable(*data) && data->modelInputs().shape.size() == 2 && data->classNames.size() == 2);
    return scenario.workload == Workload::training && scenario.dataset.isPoints() && isPlane &&
           effectiveWorkerCount(scenario) <= DecisionMap::kMaxWorkers;
}

DecisionMap computeDecisionMap(const nn::Net& net, nn::ExecutionSlot& slot, const data::BatchGatherer& gather,
                               std::span<const float> parameters, int side)
{
    const LabeledSamples grid = decisionMapGrid(side);
    std::vector<std::uint32_t> order(std::size_t(side) * std::size_t(side));
    std::iota(order.begin(), order.end(), 0U);

    DecisionMap map{side, {}};
    map.cells.reserve(order.size());
    while (map.cells.size() < order.size()) {
        const std::size_t count = std::min(std::size_t(net.options().inferenceBatch), order.size() - map.cells.size());
        const std::span<const float> logits =
            slot.infer(parameters, gather, grid, std::span(order).subspan(map.cells.size(), count));
        for (std::size_t i = 0; i < count; ++i) {
            map.cells.push_back(decisionMapCell(logits[2 * i + 1] - logits[2 * i]));
        }
    }
    return map;
}

}  // namespace gossip
