// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"

#include <optional>
#include <string>

/// A sweep is a comparison that asks what happens if one numeric setting changes.
namespace gossip::compare {

/// See ComparisonResult::sweptKey.
std::optional<std::string> sweptKeyOf(const ComparisonPlan& plan);

/// Returns the value of ComparisonResult::sweptKey with its unit. \p variant must have one.
LocalizedText sweptValueLabel(const ComparisonResult& result, const VariantResult& variant);

/// If \p result sweeps the bandwidth and the target is reached, replaces its verdict by how much each protocol needs.
void adviseOnBandwidth(ComparisonResult& result);

}  // namespace gossip::compare
