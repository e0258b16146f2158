// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/column_roles.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

/// Detects target leakage: inputs that reveal the class because they were recorded after it was known.
namespace gossip::datasets {

/// The names of the columns that give the class away.
struct TargetLeakage {
    /// Columns with few values or one usual value. They are often filled in after the class is known, which makes the
    /// model useless in production. If there are several, adjacent columns with two values, one of them rare, are
    /// included.
    std::vector<std::string> suspects;
    /// Columns whose values are spread out. A measurement with a tolerance may legitimately decide the class.
    std::vector<std::string> measurements;
};

/// Finds the features that alone predict the class of nearly all rows, or that have a value which identifies many rows
/// of one class. Ignores confirmed columns and what chance could produce in a small table. Fails only if it is
/// canceled. \param samples  One per row; only the usable ones count.
Result<TargetLeakage> findTargetLeakage(const TableRows& rows, const ColumnRoles& roles, const ImportSpec& options,
                                        std::span<const Sample> samples, const LoadProgress& progress);

}  // namespace gossip::datasets
