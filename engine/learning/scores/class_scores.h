// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/scores/evaluation.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// Returns the precision and recall of each class. \p confusion is indexed by true and then predicted class. A class
/// beyond \p classNames is named by its index.
std::vector<ClassScore> classScores(const std::vector<std::vector<std::uint64_t>>& confusion,
                                    const std::vector<std::string>& classNames);

/// Returns the size of the largest class over that of the smallest if it is at least 3, from which plain accuracy
/// flatters a model that ignores the rare classes. Returns nullopt otherwise. Empty classes do not count.
std::optional<double> classImbalance(std::vector<std::uint64_t> classSizes);

}  // namespace gossip
