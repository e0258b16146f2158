// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/image_fit.h"

namespace gossip {

std::optional<ImageFit> imageFitOf(const TrainedModel& model)
{
    const ImageShape sample = model.sampleShape();
    if (model.table() != nullptr || (sample.channels != 1 && sample.channels != 3)) {
        return std::nullopt;
    }
    const ImagePreprocessing stored = model.imagePreprocessing();
    if (!stored.hasOnly8Bits()) {
        return std::nullopt;
    }
    const auto [left, top, right, bottom] = stored.crop;
    return ImageFit{.sample = sample, .fit = stored.fit, .rows = {top, bottom}, .columns = {left, right}};
}

}  // namespace gossip
