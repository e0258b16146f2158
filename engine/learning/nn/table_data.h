// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

/// Helpers for tabular datasets, whose samples are rows of values without spatial structure.
namespace gossip {

/// Returns true if the samples are table rows. Their shape is then columns × 1 × 1.
[[nodiscard]] inline bool isTable(const Dataset& dataset)
{
    return !dataset.train.values.empty();
}

/// Fails if the scenario uses features that need images: convolution, pooling or augmentation.
Result<void> checkTableCompatibility(const Scenario& scenario);

/// Fails unless a backbone and the patch head come together, and without augmentation.
Result<void> checkHeadCompatibility(const Scenario& scenario);

}  // namespace gossip
