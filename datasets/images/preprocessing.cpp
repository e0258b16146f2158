// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/preprocessing.h"

#include "datasets/images/image_sample.h"
#include "datasets/io/json_numbers.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

namespace gossip::datasets {
namespace {

template <class E>
std::optional<E> enumeratorIn(const nlohmann::json& name)
{
    return name.is_string() ? enumFromName<E>(name.get<std::string>()) : std::nullopt;
}

nlohmann::json levelToJson(double level)
{
    return level == std::round(level) ? nlohmann::json(std::llround(level)) : nlohmann::json(level);
}

nlohmann::json imagePreprocessingToJson(const ImagePreprocessing& settings)
{
    nlohmann::json document{{"kind", "images"},
                            {"height", settings.shape.height},
                            {"width", settings.shape.width},
                            {"colour", settings.shape.channels == 1 ? "grey" : "rgb"},
                            {"fit", nameOf(settings.fit)},
                            {"range", {levelToJson(settings.levels.black), levelToJson(settings.levels.white)}}};
    for (const PixelType type : settings.types) {
        document["pixel_types"].push_back(nameOf(type));
    }
    if (settings.hasMissingPixels) {
        document["missing_pixels"] = true;
    }
    if (const ImageArea& crop = settings.crop; !crop.isWhole()) {
        document["crop"] = {crop.left, crop.top, crop.right, crop.bottom};
    }
    return document;
}

bool isValidImagePreprocessing(const ImagePreprocessing& settings)
{
    const auto isSide = [](int pixels) { return pixels > 0 && pixels <= kMaxSampleSide; };
    return isSide(settings.shape.height) && isSide(settings.shape.width) && settings.levels.black >= -kMaxPixelValue &&
           settings.levels.black < settings.levels.white && settings.levels.white <= kMaxPixelValue &&
           settings.crop.isValid();
}

/// Throws if a field is missing or has the wrong type.
ImagePreprocessing imagePreprocessingFromJson(const nlohmann::json& document)
{
    ImagePreprocessing settings;
    settings.shape.channels = document.at("colour") == "rgb" ? 3 : 1;
    settings.shape.height = int(jsonUnsigned(document.at("height")));
    settings.shape.width = int(jsonUnsigned(document.at("width")));
    settings.fit = enumeratorIn<ImportFit>(document.at("fit")).value_or(settings.fit);
    settings.levels = {document.at("range").at(0).get<double>(), document.at("range").at(1).get<double>()};
    for (const nlohmann::json& name : document.value("pixel_types", nlohmann::json::array())) {
        if (const std::optional<PixelType> type = enumeratorIn<PixelType>(name)) {
            settings.types.insert(*type);
        }
    }
    settings.hasMissingPixels = document.value("missing_pixels", false);
    const auto [left, top, right, bottom] = document.value("crop", std::array{0.0, 0.0, 1.0, 1.0});
    settings.crop = {left, top, right, bottom};
    return settings;
}

/// Returns true if the image's bit depth is not one that the model was trained on.
bool hasUnfamiliarType(const ProcessedImage& image, const ImagePreprocessing& settings)
{
    const PixelType type = image.scaled.type;
    if (!settings.types.empty()) {
        return !settings.types.contains(type);
    }
    // Without the types, the levels tell: the default ones belong to 8-bit images or to ones that fill 16 bits.
    if (settings.levels != PixelLevels()) {
        return type == PixelType::uint8;
    }
    constexpr double kMax12Bit = 4095.0;
    return type != PixelType::uint8 && (type != PixelType::uint16 || image.extremes.bright.solid <= kMax12Bit);
}

const char* describePixelType(PixelType type)
{
    switch (type) {
    case PixelType::uint8:
        return GOSSIP_TEXT("8 bits");
    case PixelType::uint16:
        return GOSSIP_TEXT("10 to 16 bits");
    case PixelType::uint32:
        return GOSSIP_TEXT("32 bits");
    case PixelType::int16:
        return GOSSIP_TEXT("16 bits, signed");
    case PixelType::int32:
        return GOSSIP_TEXT("32 bits, signed");
    case PixelType::floatingPoint:
        return GOSSIP_TEXT("floating-point numbers");
    }
    return "";
}

/// Returns true if many adjacent rows or columns of one channel have a single value that is rare in training. A region
/// that is usual, such as a black background, is part of the training variance, so it cannot exceed that variance.
/// \param frame  The part of \p plane that is not padding.
bool hasBlankBand(std::span<const std::uint8_t> plane, int width, const ImagePlacement& frame, double mean,
                  double deviation)
{
    const double average = std::accumulate(plane.begin(), plane.end(), 0.0) / double(plane.size());
    for (const bool inRows : {true, false}) {
        const int lines = inRows ? frame.size.height : frame.size.width;
        const int length = inRows ? frame.size.width : frame.size.height;
        const auto at = [&](int line, int along) {
            const int index = (frame.top + (inRows ? line : along)) * width + frame.left + (inRows ? along : line);
            return plane[std::size_t(index)];
        };
        int run = 0;
        for (int line = 0; line < lines; ++line) {
            int same = 1;
            while (same < length && at(line, same) == at(line, 0)) {
                ++same;
            }
            run = same < length ? 0 : run > 0 && at(line - 1, 0) == at(line, 0) ? run + 1 : 1;
            const double value = at(line, 0);
            const double variance = double(run * length) / double(plane.size()) * (value - mean) * (value - mean);
            // An image that is blank as a whole is a matter of lighting.
            if (8 * run >= lines && variance > 2.0 * deviation * deviation &&
                std::abs(value - average) > deviation / 2.0) {
                return true;
            }
        }
    }
    return false;
}

/// Returns a warning for a thumbnail or an incomplete frame, or an empty text.
LocalizedText describeIncompleteImage(ImageSize size, std::span<const std::uint8_t> sample,
                                      const ImagePreprocessing& settings, const TrainingBrightness& usual)
{
    constexpr int kMaxEnlargement = 4;  // The import proposes to enlarge small images up to twofold.
    const ImageShape& shape = settings.shape;
    if (kMaxEnlargement * size.height < shape.height && kMaxEnlargement * size.width < shape.width) {
        return {GOSSIP_TEXT("The image has only %1 × %2 pixels, far fewer than the model's input of %3 × %4; check "
                            "that it is not a thumbnail"),
                {std::to_string(size.width), std::to_string(size.height), std::to_string(shape.width),
                 std::to_string(shape.height)}};
    }
    const ImagePlacement frame = placementFor(size, {shape.height, shape.width}, settings.fit);
    const auto channels = std::size_t(shape.channels);
    const std::size_t area = sample.size() / channels;
    for (std::size_t c = 0; c < std::min({channels, usual.mean.size(), usual.deviation.size()}); ++c) {
        if (hasBlankBand(sample.subspan(c * area, area), shape.width, frame, double(usual.mean[c]),
                         double(usual.deviation[c]))) {
            return {GOSSIP_TEXT("A large part of the image has one constant value, unlike the training images; check "
                                "for an incomplete frame or a covered lens"),
                    {}};
        }
    }
    return {};
}

/// Returns why a prediction for the image may be unreliable, or an empty text.
LocalizedText describeUnfamiliarImage(const ProcessedImage& image, const ImagePreprocessing& settings)
{
    const PixelProperties& properties = image.metadata.pixels;
    if (hasUnfamiliarType(image, settings)) {
        return {GOSSIP_TEXT("The image is saved with another bit depth (%1) than the training images; set the camera "
                            "or its software to the pixel format that was used for training"),
                {translatable(describePixelType(properties.type))}};
    }
    if (properties.type != PixelType::uint8) {
        // Hot pixels and a remote constant for saturation or "no data" are clipped, as they were in training.
        const PixelLevels& levels = settings.levels;
        const auto end = [&levels](const PixelPeaks& peaks) {
            const bool isRemote =
                peaks.nextSolid != PixelPeaks::kNone && peaks.solid - peaks.nextSolid > 2.0 * levels.width();
            return isRemote ? peaks.nextSolid : peaks.solid;
        };
        const double dark = -end(image.extremes.dark);
        const double bright = end(image.extremes.bright);
        const double margin = levels.width() / 2.0;
        const bool isAllOutside = std::max(image.extremes.bright.solid, -image.extremes.dark.solid) < levels.black ||
                                  std::min(image.extremes.bright.solid, -image.extremes.dark.solid) > levels.white;
        if (isAllOutside || dark < levels.black - margin || bright > levels.white + margin) {
            return {GOSSIP_TEXT("The pixel values, %1 to %2, lie far outside the range of the training images, %3 to "
                                "%4; check the exposure and the unit"),
                    {formatPixelValue(-image.extremes.dark.highest), formatPixelValue(image.extremes.bright.highest),
                     formatPixelValue(levels.black), formatPixelValue(levels.white)}};
        }
    }
    if (properties.hasUnusedContent) {
        return {GOSSIP_TEXT("The file has further pages, frames or channels; only its first image was judged"), {}};
    }
    if (properties.hasMissingPixels && !settings.hasMissingPixels) {
        return {GOSSIP_TEXT("Some pixels have no value (NaN or infinite)"), {}};
    }
    return {};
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
    return error(GOSSIP_TEXT("The image preprocessing is stored in a format that this version cannot read"));
}

Result<std::vector<std::uint8_t>> applyPreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> file,
                                                     LocalizedText* warning, const TrainingBrightness& usual,
                                                     std::uint64_t* contentHash)
{
    GOSSIP_TRY_ASSIGN(const ImagePreprocessing settings, parseImagePreprocessing(preprocessing));
    GOSSIP_TRY_ASSIGN(const ProcessedImage processed,
                      processImage(file, {settings.shape.height, settings.shape.width}, settings.fit, settings.crop));
    std::vector<std::uint8_t> sample(settings.shape.size());
    writeSample(processed.scaled, settings, sample);
    if (contentHash != nullptr) {
        *contentHash = processed.metadata.contentHash;
    }
    if (warning != nullptr) {
        *warning = describeUnfamiliarImage(processed, settings);
        if (warning->text.empty()) {
            *warning =
                describeIncompleteImage({processed.metadata.height, processed.metadata.width}, sample, settings, usual);
        }
    }
    return sample;
}

std::string defaultPreprocessing(const ImageShape& shape)
{
    ImagePreprocessing settings;
    settings.shape = shape;
    settings.types = {PixelType::uint8};
    return toJson(settings);
}

}  // namespace gossip::datasets
