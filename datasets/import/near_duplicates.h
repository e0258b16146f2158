// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/common/manifest.h"
#include "datasets/images/image_store.h"
#include "datasets/import/parts.h"
#include "engine/core/spec/import_spec.h"

#include <span>
#include <vector>

namespace gossip::datasets {

/// Finds the usable images that show the same thing, despite exposure, noise, compression, size, small shifts and
/// rotations, flips and quarter turns. Two images are near duplicates if their fine detail correlates, and if they
/// explain each other far better than other images of the set explain either. So a fixture or an outline that many
/// share does not count. Each site is searched by itself, so that its folds do not depend on the others.
///
/// The search is exhaustive for a few thousand images. For more it is approximate and takes O(n log n). The result does
/// not depend on the order of the samples. Of exact duplicates, only one takes part.
/// \param samples  Sample i is image i. Only its name, its class, its site and whether it is usable matter.
/// \param fit  Tells which part of an image is padding.
/// \param progress  Is asked only whether to cancel.
/// \return Enough pairs to connect the images of each group.
Result<std::vector<SamplePair>> findSimilarImages(std::span<const Sample> samples, const DecodedImages& images,
                                                  ImportFit fit, const LoadProgress& progress);

}  // namespace gossip::datasets
