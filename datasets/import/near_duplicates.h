// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/dataset_builder.h"
#include "datasets/import/shortcut_detection.h"

#include <span>
#include <vector>

namespace gossip::datasets {

/// The result of findSimilarImages().
struct SimilarImages {
    std::vector<SamplePair> nearDuplicates;  ///< Enough pairs to connect the images of each group.
    std::vector<SimilarPair> closest;        ///< See ImportReport::similarPairs.
};

/// Finds the usable images that show the same thing, despite exposure, noise, compression, size, small shifts and
/// rotations, flips and quarter turns. Two images are near duplicates if their fine detail correlates, and if they
/// explain each other far better than other images of the set explain either. So a fixture or an outline that many
/// share does not count.
///
/// The search is exhaustive for a few thousand images. For more it is approximate and takes O(n log n). Repeating the
/// last search costs next to nothing. The result does not depend on the order of the samples. Of exact duplicates, only
/// one takes part.
/// \param traits  One entry per sample. With \p fit, it tells which part of a sample is padding.
/// \param progress  Is asked only whether to cancel.
Result<SimilarImages> findSimilarImages(const SourceSamples& input, std::span<const ImageTraits> traits, ImportFit fit,
                                        const LoadProgress& progress);

}  // namespace gossip::datasets
