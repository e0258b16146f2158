// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/spec/training_spec.h>

namespace gossip {

/// Returns the shape of the network input for images of the given shape, after applying `training.augment.crop`. Fails
/// if the crop is larger than the images or another augmentation does not fit the cropped shape.
Result<ImageShape> networkInputShape(const AugmentSpec& augment, const ImageShape& images);

}  // namespace gossip
