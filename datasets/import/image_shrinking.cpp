// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/image_shrinking.h"

#include "datasets/images/image_sample.h"

#include <png.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <new>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

constexpr double kHarmlessShrinkFactor = 4.0;
constexpr double kMinWarnedShrinkFactor = 4.5;     ///< The smallest factor that is printed as more than fourfold.
constexpr double kMaxOfferedPixels = 512.0 * 512;  ///< Per image. Larger images take hours to train on a CPU.
constexpr double kMaxOfferedBytes = 1e9;           ///< For all images together, which are held in memory.
constexpr double kMinOfferedGain = 1.25;           ///< An offer must divide the shrink factor by at least this.
constexpr int kOfferedSideStep = 8;                ///< Strided layers can halve such a side three times.
constexpr int kMinOfferedSide = 16;
constexpr int kMaxExampleSide = 2 * kMaxSampleSide;

/// Returns the number of original pixels per sample pixel along the axis that loses more.
double shrinkFactor(ImageSize original, ImageSize sample, ImportFit fit)
{
    const double vertical = double(original.height) / double(sample.height);
    const double horizontal = double(original.width) / double(sample.width);
    return fit == ImportFit::cut ? std::min(vertical, horizontal) : std::max(vertical, horizontal);
}

/// Returns the size in the aspect ratio of \p original that shrinks it fourfold, or else the largest practical one.
/// \param planes  The number of images times their channels.
ImageSize offeredSampleSize(ImageSize original, std::size_t planes)
{
    const double pixels = std::min(kMaxOfferedPixels, kMaxOfferedBytes / double(planes));
    const double maxScale = std::min(std::sqrt(pixels / (double(original.height) * double(original.width))),
                                     double(kMaxSampleSide) / double(std::max(original.height, original.width)));
    const auto side = [maxScale](int length) {
        const double steps = double(length) / kOfferedSideStep;
        const double allowed = std::floor(steps * maxScale + 1e-9);  // A side exactly at its limit is allowed.
        return std::max(kMinOfferedSide,
                        kOfferedSideStep * int(std::min(std::ceil(steps / kHarmlessShrinkFactor), allowed)));
    };
    return {side(original.height), side(original.width)};
}

std::string pixelSizeText(int height, int width)
{
    return std::to_string(width) + " × " + std::to_string(height);
}

/// Finds the sample pixel whose block of original pixels varies most, because scaling replaces it with its mean.
void locateLostDetail(ShrinkExample& example)
{
    const auto zoom = std::size_t(example.zoom);
    const auto height = std::size_t(example.shape.height);
    const auto width = std::size_t(example.shape.width);
    std::vector<double> loss(height * width, 0.0);
    for (std::size_t block = 0; block < example.scaled.size(); ++block) {
        const std::size_t corner = (block / width * zoom * width + block % width) * zoom;
        double sum = 0.0;
        double squares = 0.0;
        for (std::size_t y = 0; y < zoom; ++y) {
            for (std::size_t x = 0; x < zoom; ++x) {
                const double value = example.original[corner + y * zoom * width + x];
                sum += value;
                squares += value * value;
            }
        }
        loss[block % loss.size()] += squares - sum * sum / double(zoom * zoom);
    }
    const auto worst = std::size_t(std::max_element(loss.begin(), loss.end()) - loss.begin());
    example.detailRow = int(worst / width);
    example.detailColumn = int(worst % width);
}

/// \param pixels  Row by row, with interleaved channels of 8 bits.
std::string encodePng(const std::vector<std::uint8_t>& pixels, std::size_t height, std::size_t width, bool isColor)
{
    png_image image{};
    image.version = PNG_IMAGE_VERSION;
    image.width = png_uint_32(width);
    image.height = png_uint_32(height);
    image.format = isColor ? PNG_FORMAT_RGB : PNG_FORMAT_GRAY;
    png_alloc_size_t size = PNG_IMAGE_PNG_SIZE_MAX(image);
    std::string file(size, '\0');
    if (png_image_write_to_memory(&image, file.data(), &size, 0, pixels.data(), 0, nullptr) == 0) {
        throw std::bad_alloc();  // With a buffer of this size, libpng can fail only for lack of memory.
    }
    file.resize(size);
    return file;
}

}  // namespace

std::optional<ShrinkReport> findShrinking(const ImportReport& report, std::span<const ImageTraits> traits,
                                          const ImageShape& shape, ImportFit fit)
{
    const auto sizeOf = [traits](std::size_t i) { return ImageSize{traits[i].height, traits[i].width}; };
    const auto factorOf = [&](std::size_t i) { return shrinkFactor(sizeOf(i), {shape.height, shape.width}, fit); };
    std::vector<std::size_t> used;
    for (std::size_t i = 0; i < traits.size(); ++i) {
        if (report.samples[i].label >= 0) {
            used.push_back(i);
        }
    }
    if (used.empty()) {
        return std::nullopt;
    }
    // The upper quartile notices one site with a finer camera, which the median would not, and ignores stray files.
    std::ranges::stable_sort(used, {}, factorOf);
    const std::size_t typical = used[used.size() * 3 / 4];
    if (factorOf(typical) < kMinWarnedShrinkFactor) {
        return std::nullopt;
    }
    const ImageSize original = sizeOf(typical);
    ShrinkReport shrinking;
    shrinking.height = original.height;
    shrinking.width = original.width;
    shrinking.factor = factorOf(typical);
    shrinking.example = *std::ranges::max_element(used, {}, [&](std::size_t i) {
        const bool isDefect = report.classNames[std::size_t(report.samples[i].label)] != report.goodClass;
        return std::tuple(factorOf(i) >= kMinWarnedShrinkFactor, isDefect, sizeOf(i) == original);
    });
    // Excluded files count too, because they are decoded before they are dropped.
    const ImageSize offered = offeredSampleSize(original, report.samples.size() * std::size_t(shape.channels));
    if (const double factor = shrinkFactor(original, offered, fit); factor * kMinOfferedGain <= shrinking.factor) {
        shrinking.offer = SizeOffer{offered.height, offered.width, factor,
                                    double(offered.height * offered.width) / double(shape.height * shape.width)};
    }
    return shrinking;
}

LocalizedText describeShrinking(const ShrinkReport& shrinking, const ImageShape& shape)
{
    std::vector<TextArgument> arguments{pixelSizeText(shrinking.height, shrinking.width),
                                        pixelSizeText(shape.height, shape.width),
                                        std::to_string(std::lround(shrinking.factor))};
    if (!shrinking.offer) {
        return {GOSSIP_TEXT("Images are shrunk from %1 to %2 pixels, %3-fold, so a defect smaller than about %3 pixels "
                            "may vanish. If yours are that small, crop the images to the area that matters; a much "
                            "larger image size is not practical"),
                std::move(arguments)};
    }
    arguments.emplace_back(pixelSizeText(shrinking.offer->height, shrinking.offer->width));
    if (shrinking.offer->factor < kMinWarnedShrinkFactor) {
        return {GOSSIP_TEXT("Images are shrunk from %1 to %2 pixels, %3-fold, so a defect smaller than about %3 pixels "
                            "may vanish. If yours are that small, use the image size %4"),
                std::move(arguments)};
    }
    arguments.emplace_back(std::to_string(std::lround(shrinking.offer->factor)));
    return {GOSSIP_TEXT("Images are shrunk from %1 to %2 pixels, %3-fold, so a defect smaller than about %3 pixels may "
                        "vanish. If yours are that small, crop the images to the area that matters; the largest "
                        "practical image size, %4, still shrinks them %5-fold"),
            std::move(arguments)};
}

std::optional<ShrinkExample> readShrinkExample(const ShrinkReport& shrinking, const ImageFiles& files,
                                               const Dataset& data)
{
    std::vector<std::uint8_t> file;
    const std::array wanted{shrinking.example};
    const Result<void> visited =
        files.visit(wanted, [&file](std::size_t /*number*/, Result<std::vector<std::uint8_t>> content) {
            if (content) {
                file = std::move(*content);
            }
            return true;
        });
    const Result<ImagePreprocessing> preprocessing = parseImagePreprocessing(data.preprocessing);
    if (!visited || file.empty() || !preprocessing) {
        return std::nullopt;
    }
    const auto pixelsAt = [&](int zoom) {
        ImagePreprocessing zoomed = *preprocessing;
        zoomed.shape.height *= zoom;
        zoomed.shape.width *= zoom;
        std::vector<std::uint8_t> pixels;
        if (const auto image = processImage(file, {zoomed.shape.height, zoomed.shape.width}, zoomed.fit)) {
            pixels.resize(zoomed.shape.size());
            writeSample(image->scaled, zoomed, pixels);
        }
        return pixels;
    };
    ShrinkExample example;
    example.shape = data.shape;
    example.zoom =
        std::min(int(std::ceil(shrinking.factor)), kMaxExampleSide / std::max(data.shape.height, data.shape.width));
    example.original = pixelsAt(example.zoom);
    example.scaled = pixelsAt(1);
    if (example.original.empty() || example.scaled.empty()) {
        return std::nullopt;
    }
    locateLostDetail(example);
    return example;
}

std::string toPng(const ShrinkExample& example)
{
    constexpr std::size_t kGap = 16;  // White pixels between the two images.
    const auto zoom = std::size_t(example.zoom);
    const auto channels = std::size_t(example.shape.channels);
    const std::size_t height = zoom * std::size_t(example.shape.height);
    const std::size_t width = zoom * std::size_t(example.shape.width);
    std::vector<std::uint8_t> rows;
    const auto appendRow = [&](const std::vector<std::uint8_t>& image, std::size_t y, std::size_t repeat) {
        for (std::size_t x = 0; x < width; ++x) {
            for (std::size_t c = 0; c < channels; ++c) {
                rows.push_back(image[(c * height + y) / repeat * (width / repeat) + x / repeat]);
            }
        }
    };
    for (std::size_t y = 0; y < height; ++y) {
        appendRow(example.original, y, 1);
        rows.insert(rows.end(), kGap * channels, 255);
        appendRow(example.scaled, y, zoom);
    }
    return encodePng(rows, height, 2 * width + kGap, channels == 3);
}

}  // namespace gossip::datasets
