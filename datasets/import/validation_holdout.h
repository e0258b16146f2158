// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"
#include "engine/learning/data/dataset.h"

namespace gossip::datasets {

/// Moves `validationShare` of the training images of each class to the validation set, for a standard dataset, whose
/// test set is predefined. The sites of a class contribute in proportion, and the images keep their order. The choice
/// depends only on the labels, the sites and the split's seed.
///
/// A class gives at least one image and keeps at least one. Nothing is moved if fewer than two classes could give one,
/// because a constant answer would be perfect on such a validation set.
void holdOutValidationSet(Dataset& data, const SplitSpec& split);

}  // namespace gossip::datasets
