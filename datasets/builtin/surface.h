// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/core/spec/dataset_spec.h"
#include "engine/learning/data/dataset.h"

#include <string>
#include <vector>

namespace gossip::datasets {

inline constexpr ImageShape kSurfaceShape{1, 64, 64};
inline constexpr int kSurfaceMaxSites = 3;

/// Returns the class names: "good" and four defect types.
std::vector<std::string> surfaceClassNames();

/// Returns the number of training images. The remaining fifth of `spec.count` is the test set.
inline int surfaceTrainCount(const SurfaceSpec& spec)
{
    return spec.count - spec.count / 5;
}

/// Generates the synthetic surface inspection dataset: brushed metal as seen by the cameras of up to three sites,
/// either good or with a scratch, a dent, a stain or pits.
/// The sites differ in lighting, and each mostly sees its own defect types, so the data is non-IID. Only sums, products
/// and square roots are used, which makes the images identical on every platform.
/// Fails only if \p progress cancels.
Result<Dataset> makeSurface(const SurfaceSpec& spec, const LoadProgress& progress);

}  // namespace gossip::datasets
