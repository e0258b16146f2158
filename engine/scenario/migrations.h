// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/dataset_spec.h"

#include <nlohmann/json_fwd.hpp>

/// The versions of the scenario format, and all that brings an older document up to date.
/// - 1: Gossip Lab up to 4.0. It did not store which field of the file names the import took for the part.
/// - 2: An empty `dataset.import.part_pattern` means the field that the names suggest, and a proposal stores it.
///   A backbone computes with 8-bit integers unless `model.backbone_precision` says otherwise.
namespace gossip {

/// As `dataset.import.part_pattern`, these stand for the pattern that the rule of that version finds in the data.
inline constexpr const char* kPartRuleOf31 = "(3.1)";
inline constexpr const char* kPartRuleOf40 = "(4.0)";

bool hasEarlierPartRule(const DatasetSpec& dataset);
/// Leaves the part open if an earlier version's rule would decide it. Those rules can miss parts, so they only serve to
/// reproduce stored work, and never a new study.
void dropEarlierPartRule(DatasetSpec& dataset);

namespace scenario {

inline constexpr int kSchemaVersion = 2;

/// Rewrites the object \p document, which need not be valid, in the current version. A file that an earlier version
/// wrote keeps its meaning, whereas one that a user wrote gets today's defaults. Fails if its version is newer.
Result<void> migrate(nlohmann::ordered_json& document);

}  // namespace scenario

}  // namespace gossip
