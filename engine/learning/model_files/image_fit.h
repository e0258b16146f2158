// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/trained_model.h"

#include <optional>

namespace gossip {

/// The rows or the columns that a crop keeps, as fractions of the image.
struct CropRange {
    double from = 0.0;
    double to = 1.0;

    [[nodiscard]] bool isWhole() const { return from == 0.0 && to == 1.0; }
};

/// How an 8-bit image of any size becomes a model's sample.
struct ImageFit {
    ImageShape sample;  ///< It has one or three channels.
    ImportFit fit = {};
    CropRange rows = {};
    CropRange columns = {};
};

/// Returns nullopt unless all training images are known to have had 8 bits.
std::optional<ImageFit> imageFitOf(const TrainedModel& model);

}  // namespace gossip
