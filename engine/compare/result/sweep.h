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

/// Returns true if ComparisonResult::sweptKey is the bandwidth of all sites or of one.
bool sweepsBandwidth(const ComparisonResult& result);

/// Returns true if ComparisonResult::sweptKey cannot change the runs of \p variant, which is then only a reference.
bool ignoresSweptKey(const ComparisonResult& result, const VariantResult& variant);

}  // namespace gossip::compare
