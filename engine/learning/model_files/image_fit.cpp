// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/image_fit.h"

#include "engine/core/spec/import_spec.h"

#include <nlohmann/json.hpp>

#include <array>
#include <string>
#include <vector>

namespace gossip {

std::optional<ImageFit> imageFitOf(const TrainedModel& model)
{
    const ImageShape sample = model.sampleShape();
    if (model.table() != nullptr || (sample.channels != 1 && sample.channels != 3)) {
        return std::nullopt;
    }
    if (model.preprocessing.empty()) {
        return ImageFit{sample, ImportFit::pad};  // The models of built-in datasets take padded images.
    }
    try {
        using Names = std::vector<std::string>;
        const nlohmann::json stored = nlohmann::json::parse(model.preprocessing);
        const auto [left, top, right, bottom] = stored.value("crop", std::array{0.0, 0.0, 1.0, 1.0});
        const ImageArea crop{left, top, right, bottom};
        const std::optional<ImportFit> fit = enumFromName<ImportFit>(stored.at("fit").get<std::string>());
        if (!fit || !crop.isValid() || stored.at("pixel_types").get<Names>() != Names{"uint8"}) {
            return std::nullopt;
        }
        return ImageFit{.sample = sample, .fit = *fit, .rows = {top, bottom}, .columns = {left, right}};
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    }
}

}  // namespace gossip
