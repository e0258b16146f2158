// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"

#include <cstddef>
#include <optional>

/// A sweep is a comparison that asks what happens if one numeric setting changes.
namespace gossip::compare {

/// See ComparisonResult::sweptKey.
std::optional<std::size_t> sweptKeyOf(const ComparisonPlan& plan);

/// If \p result sweeps the bandwidth and the target is reached, replaces its verdict by how much each protocol needs.
void adviseOnBandwidth(ComparisonResult& result);

}  // namespace gossip::compare
