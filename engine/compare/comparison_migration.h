// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/core/json/json_document.h"

#include <optional>
#include <string>

/// Reads the comparisons of earlier versions. They are shown as they ran, and are never continued in their own folder,
/// because today's runs cannot be ranked beside theirs.
namespace gossip::compare {

/// From this version on, the rounds of a stored search follow from its results by today's rules.
inline constexpr int kFirstVersionOfTodaysSearch = 5;

/// Returns the version that wrote the \p stored plan.
int versionOfPlan(const Json& stored);

/// Removes the keys that only earlier versions stored from a comparison \p file. Fails if it is from a newer version.
/// \param folder  Names it in that error.
Result<void> migratePlanKeys(Json& file, const std::string& folder);

/// Returns the text of the \p stored plan with the part rule of the scenario in \p folder, if that is an earlier
/// version's. Such a plan may hold the scenario as its user wrote it, which does not tell that version's split.
std::optional<std::string> withEarlierPartRule(Json stored, const std::string& folder);

/// Turns \p plan, which was read from the \p stored plan of an earlier version in \p folder, into what that version
/// ran. The rounds of a search cannot be planned again, so its runs and its choices are those of runs.csv.
Result<void> migratePlan(ComparisonPlan& plan, const Json& stored, const std::string& folder);

}  // namespace gossip::compare
