// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/import/parts.h"

#include <span>

namespace gossip::datasets {

/// Gives the images the parts that their names suggest, unless folders or a list have given them parts, and says so in
/// the layout. How the images look never keeps them from being grouped.
///
/// Of several findPartCandidates(), the first of these that tells them apart decides: their classes, a word such as
/// "SN", their place in the name, how many images they group, and which of them joins images that look alike. If
/// several are left, or only a few large groups, or if a whole class would be one part, it adds a question that blocks.
/// A site that names its images in its own way gets its own fields. They are the first answer of a question, which
/// blocks only in doubt. The images that no field groups may still come in bursts; see proposeBursts().
/// Any thread may call it.
/// \param report  Its samples have their content hashes.
/// \param similar  A result of findSimilarImages().
void proposeParts(ImportReport& report, std::span<const SamplePair> similar);

}  // namespace gossip::datasets
