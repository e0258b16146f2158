// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/preprocessing.h"

#include "datasets/images/image_sample.h"
#include "engine/core/spec/import_spec.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::datasets {
namespace {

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
    if (type == PixelType::uint16) {
        // Values this low suggest 10 or 12 bits in a 16-bit file, which the default levels would make nearly black.
        return image.extremes.bright.solid <= kMax12Bit;
    }
    return type != PixelType::uint8;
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

/// The rows or the columns of one channel of a sample, without the padding.
struct PixelLines {
    int first = 0;  ///< The index of the first pixel of the first line.
    int count = 0;
    int length = 0;  ///< In pixels.
    int lineStride = 0;
    int pixelStride = 0;
};

/// Returns the value that all pixels of a line have, or nullopt if they differ.
std::optional<std::uint8_t> constantValueOf(std::span<const std::uint8_t> plane, const PixelLines& lines, int line)
{
    const int start = lines.first + line * lines.lineStride;
    const std::uint8_t value = plane[std::size_t(start)];
    for (int pixel = 1; pixel < lines.length; ++pixel) {
        const int index = start + pixel * lines.pixelStride;
        if (plane[std::size_t(index)] != value) {
            return std::nullopt;
        }
    }
    return value;
}

/// Returns true if at least an eighth of the \p lines are adjacent and have a single value that is rare in training.
/// Such a band contributes (its share of the pixels) × (value − mean)² to the variance. If it were usual, like a black
/// background, that would be part of the training variance. So it counts as rare if it contributes over twice as much.
/// \param mean  The mean of the training samples.
/// \param deviation  Their standard deviation.
bool hasBlankBand(std::span<const std::uint8_t> plane, const PixelLines& lines, double mean, double deviation)
{
    const double average = std::accumulate(plane.begin(), plane.end(), 0.0) / double(plane.size());
    std::optional<std::uint8_t> bandValue;
    int bandLines = 0;
    for (int line = 0; line < lines.count; ++line) {
        const std::optional<std::uint8_t> lineValue = constantValueOf(plane, lines, line);
        if (lineValue != bandValue) {
            bandValue = lineValue;
            bandLines = 0;
        }
        if (!bandValue) {
            continue;
        }
        ++bandLines;
        const double value = *bandValue;
        const double variance =
            double(bandLines * lines.length) / double(plane.size()) * (value - mean) * (value - mean);
        const bool isWide = 8 * bandLines >= lines.count;
        const bool isRare = variance > 2.0 * deviation * deviation;
        // An image that is blank as a whole is a matter of lighting.
        const bool standsOut = std::abs(value - average) > deviation / 2.0;
        if (isWide && isRare && standsOut) {
            return true;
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
    const int corner = frame.top * shape.width + frame.left;
    const PixelLines rows{.first = corner,
                          .count = frame.size.height,
                          .length = frame.size.width,
                          .lineStride = shape.width,
                          .pixelStride = 1};
    const PixelLines columns{.first = corner,
                             .count = frame.size.width,
                             .length = frame.size.height,
                             .lineStride = 1,
                             .pixelStride = shape.width};
    const auto channels = std::size_t(shape.channels);
    const std::size_t area = sample.size() / channels;
    for (std::size_t c = 0; c < std::min({channels, usual.mean.size(), usual.deviation.size()}); ++c) {
        const std::span<const std::uint8_t> plane = sample.subspan(c * area, area);
        const auto mean = double(usual.mean[c]);
        const auto deviation = double(usual.deviation[c]);
        if (hasBlankBand(plane, rows, mean, deviation) || hasBlankBand(plane, columns, mean, deviation)) {
            return {GOSSIP_TEXT("A large part of the image has one constant value, unlike the training images; check "
                                "for an incomplete frame or a covered lens"),
                    {}};
        }
    }
    return {};
}

/// Returns true if an image of more than 8 bits has values far outside the \p levels of the training images.
bool isFarOutsideLevels(const PixelExtremes& extremes, const PixelLevels& levels)
{
    // The dark peaks are stored negated. Either solid value can be the higher one, because they are swapped if every
    // block of 2 × 2 pixels holds both dark and bright ones; see PixelPeaks.
    const bool isAllTooDark = std::max(extremes.bright.solid, -extremes.dark.solid) < levels.black;
    const bool isAllTooBright = std::min(extremes.bright.solid, -extremes.dark.solid) > levels.white;
    if (isAllTooDark || isAllTooBright) {
        return true;
    }
    // Hot pixels and a remote constant for saturation or "no data" are clipped, as they were in training.
    const auto ordinaryPeak = [&levels](const PixelPeaks& peaks) {
        const bool isRemote =
            peaks.nextSolid != PixelPeaks::kNone && peaks.solid - peaks.nextSolid > 2.0 * levels.width();
        return isRemote ? peaks.nextSolid : peaks.solid;
    };
    const double dark = -ordinaryPeak(extremes.dark);
    const double bright = ordinaryPeak(extremes.bright);
    const double margin = levels.width() / 2.0;
    return dark < levels.black - margin || bright > levels.white + margin;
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
    if (properties.type != PixelType::uint8 && isFarOutsideLevels(image.extremes, settings.levels)) {
        return {GOSSIP_TEXT("The pixel values, %1 to %2, lie far outside the range of the training images, %3 to "
                            "%4; check the exposure and the unit"),
                {formatPixelValue(-image.extremes.dark.highest), formatPixelValue(image.extremes.bright.highest),
                 formatPixelValue(settings.levels.black), formatPixelValue(settings.levels.white)}};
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

Result<std::vector<std::uint8_t>> applyPreprocessing(const ImagePreprocessing& settings,
                                                     std::span<const std::uint8_t> file, LocalizedText* warning,
                                                     const TrainingBrightness& usual, std::uint64_t* contentHash)
{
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

}  // namespace gossip::datasets
