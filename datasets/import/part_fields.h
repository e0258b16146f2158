// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/import/parts.h"

#include <span>

namespace gossip::datasets {

/// Returns the fields of the names that identify the part, or none. Names alone prove nothing, because times and
/// counters repeat too. So a field is proposed only if most of the images that share a value of it look alike.
///
/// Numbers often restart in each folder, lot or day. The folder and the earlier fields are therefore added where they
/// separate only images that do not look alike. Fields that would make one part of nearly a whole class are never
/// proposed. It has no state, so any thread may call it.
/// \param samples  They have their content hashes, and neither parts nor views.
/// \param similar  A result of findSimilarImages().
FieldNumbers proposePartFields(std::span<const Sample> samples, std::span<const SamplePair> similar);

}  // namespace gossip::datasets
