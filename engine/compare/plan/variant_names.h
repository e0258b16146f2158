// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"

#include <cstddef>
#include <vector>

namespace gossip::compare {

/// Numbers the variants whose variantName() would otherwise be that of an earlier one, as in "GoSGD (2)".
void makeVariantNamesUnique(ComparisonPlan& plan);

/// Returns the name of a variant in all results, such as "GoSGD, Latency 20 ms".
LocalizedText variantName(const ComparisonPlan& plan, const Variant& variant);

/// Names a variant by what distinguishes it from the others, apart from its traffic budget.
/// \param omittedKeys  Indices into `plan.keys` that are left out too.
LocalizedText seriesName(const ComparisonPlan& plan, const Variant& variant,
                         const std::vector<std::size_t>& omittedKeys);

/// Appends \p second to the comma-separated name \p first, which may be empty.
LocalizedText joinedName(const LocalizedText& first, TextArgument second);

}  // namespace gossip::compare
