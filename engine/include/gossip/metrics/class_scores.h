// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <cstdint>
#include <string>
#include <vector>

namespace gossip {

/// Per-class scores from a confusion matrix.
std::vector<ClassScore> classScores(const std::vector<std::vector<std::uint64_t>>& confusion,
                                    const std::vector<std::string>& classNames);

}  // namespace gossip
