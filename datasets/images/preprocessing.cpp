// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/preprocessing.h"

#include "datasets/images/image_sample.h"
#include "datasets/io/json_numbers.h"

#include <nlohmann/json.hpp>

namespace gossip::datasets {
namespace {

const char* fitName(ImportFit fit)
{
    switch (fit) {
    case ImportFit::stretch:
        return "stretch";
    case ImportFit::cut:
        return "cut";
    default:
        return "pad";
    }
}

nlohmann::json imagePreprocessingToJson(const ImagePreprocessing& settings)
{
    return {{"kind", "pictures"},
            {"height", settings.shape.height},
            {"width", settings.shape.width},
            {"colour", settings.shape.channels == 1 ? "grey" : "rgb"},
            {"fit", fitName(settings.fit)},
            {"range", {settings.black, settings.white}}};
}

bool isValidImagePreprocessing(const ImagePreprocessing& settings)
{
    const auto isSide = [](int pixels) { return pixels > 0 && pixels <= kMaxSampleSide; };
    return isSide(settings.shape.height) && isSide(settings.shape.width) && settings.black >= 0 &&
           settings.black < settings.white && settings.white <= 0xFFFF;
}

/// Throws if a field is missing or has the wrong type.
ImagePreprocessing imagePreprocessingFromJson(const nlohmann::json& document)
{
    ImagePreprocessing settings;
    settings.shape.channels = document.at("colour") == "rgb" ? 3 : 1;
    settings.shape.height = int(jsonUnsigned(document.at("height")));
    settings.shape.width = int(jsonUnsigned(document.at("width")));
    for (const ImportFit fit : {ImportFit::stretch, ImportFit::cut}) {
        settings.fit = document.at("fit") == fitName(fit) ? fit : settings.fit;
    }
    settings.black = int(jsonUnsigned(document.at("range").at(0)));
    settings.white = int(jsonUnsigned(document.at("range").at(1)));
    return settings;
}

}  // namespace

std::string toJson(const ImagePreprocessing& preprocessing)
{
    return imagePreprocessingToJson(preprocessing).dump();
}

Result<ImagePreprocessing> parseImagePreprocessing(std::string_view text)
{
    try {
        const nlohmann::json document = nlohmann::json::parse(text);
        // The settings must serialize to the same document, which rejects unknown, misspelled and rounded values.
        if (const ImagePreprocessing settings = imagePreprocessingFromJson(document);
            isValidImagePreprocessing(settings) && imagePreprocessingToJson(settings) == document) {
            return settings;
        }
    } catch (const nlohmann::json::exception&) {  // Reported below.
    }
    return error(GOSSIP_TEXT("How the pictures were prepared is written in a way that this version does not know"));
}

Result<std::vector<std::uint8_t>> applyPreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> file)
{
    const Result<ImagePreprocessing> settings = parseImagePreprocessing(preprocessing);
    GOSSIP_TRY(settings);
    const Result<ProcessedImage> processed =
        processImage(file, {settings->shape.height, settings->shape.width}, settings->fit);
    GOSSIP_TRY(processed);
    std::vector<std::uint8_t> sample(settings->shape.size());
    writeSample(processed->scaled, *settings, sample);
    return sample;
}

std::string defaultPreprocessing(const ImageShape& shape)
{
    ImagePreprocessing settings;
    settings.shape = shape;
    return toJson(settings);
}

}  // namespace gossip::datasets
