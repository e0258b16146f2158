// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/image_checks/image_warnings.h"

#include "datasets/images/image_sample.h"
#include "datasets/import/image_checks/crop_proposal.h"
#include "datasets/import/image_checks/shortcut_detection.h"
#include "engine/core/text/format.h"
#include "engine/core/text/key_hint.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

namespace gossip::datasets {
namespace {

/// A property of at least this share of one class is more than an exception.
constexpr double kNotableShare = 0.1;

/// The used images that have some property.
struct AffectedImages {
    std::vector<std::size_t> samples;
    double lowestShare = 1.0;  ///< Their share of the class in which they are rarest.
    double highestShare = 0.0;
    double highestDefectShare = 0.0;  ///< Without the good class.

    [[nodiscard]] std::string count() const { return formatCount(samples.size()); }
    /// Returns true if the property says much about the class.
    [[nodiscard]] bool marksAClass() const { return highestShare - lowestShare >= 0.5; }
};

template <class Predicate>
AffectedImages findAffectedImages(const ImportReport& report, const DecodedImages& images, const Predicate& has)
{
    AffectedImages found;
    struct Counts {
        double affected = 0.0;
        double all = 0.0;
    };
    std::map<int, Counts> countsByLabel;
    for (std::size_t i = 0; i < images.metadata.size(); ++i) {
        if (!report.samples[i].isUsed()) {
            continue;
        }
        Counts& counts = countsByLabel[report.samples[i].label];
        ++counts.all;
        if (has(images.metadata[i].pixels)) {
            ++counts.affected;
            found.samples.push_back(i);
        }
    }
    for (const auto& [label, counts] : countsByLabel) {
        const double share = counts.affected / counts.all;
        found.lowestShare = std::min(found.lowestShare, share);
        found.highestShare = std::max(found.highestShare, share);
        if (report.classes[std::size_t(label)].name != report.goodClass) {
            found.highestDefectShare = std::max(found.highestDefectShare, share);
        }
    }
    return found;
}

void addMixedTypeWarning(ImportReport& report, const DecodedImages& images, const ImportSpec& options)
{
    std::map<PixelType, std::size_t> counts;
    for (std::size_t i = 0; i < images.metadata.size(); ++i) {
        if (report.samples[i].isUsed()) {
            ++counts[images.metadata[i].pixels.type];
        }
    }
    if (counts.size() < 2) {
        return;
    }
    std::string list;
    for (const auto& [type, count] : counts) {
        if (!list.empty()) {
            list += ", ";
        }
        list += formatCount(count) + " × " + nameOf(type);
    }
    const PixelType usual = std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; })->first;
    AffectedImages others = findAffectedImages(
        report, images, [usual](const PixelProperties& properties) { return properties.type != usual; });
    // A range that the user has chosen may make the types match, whereas a measured one hardly ever does.
    const bool isChosen = options.range == ImportRange::full || !options.pixelRange.empty();
    const bool isSerious = isChosen ? others.marksAClass() : others.highestShare >= kNotableShare;
    const auto kind = isSerious ? DataWarning::Kind::shortcut : DataWarning::Kind::changedData;
    report.warnings.push_back(
        {kind,
         isSerious,
         {GOSSIP_TEXT("The images differ in bit depth: %1. Their brightness is scaled differently, so the model may "
                      "learn the file format instead of the defect. Save all images with the same bit depth"),
          {list}},
         std::move(others.samples)});
}

AffectedImages findImagesWith(const ImportReport& report, const DecodedImages& images, bool PixelProperties::*property)
{
    return findAffectedImages(report, images, [property](const PixelProperties& pixels) { return pixels.*property; });
}

void warnIfAffected(ImportReport& report, DataWarning::Kind kind, bool serious, LocalizedText text,
                    const AffectedImages& affected)
{
    if (!affected.samples.empty()) {
        report.warnings.push_back({kind, serious, std::move(text), affected.samples});
    }
}

/// Warns of pages, frames and channels that are not used, and of pixels without a value.
void addLostContentWarnings(ImportReport& report, const DecodedImages& images)
{
    using Kind = DataWarning::Kind;
    const AffectedImages unused = findImagesWith(report, images, &PixelProperties::hasUnusedContent);
    warnIfAffected(
        report, Kind::unusedData, unused.highestShare >= kNotableShare,
        {GOSSIP_TEXT("Files with further pages, frames or channels that are not used: %1. Only the first image of each "
                     "file is read. If a defect shows in the others, save those as files of their own"),
         {unused.count()}},
        unused);
    const AffectedImages missing = findImagesWith(report, images, &PixelProperties::hasMissingPixels);
    warnIfAffected(
        report, Kind::changedData, false,
        {GOSSIP_TEXT("Images with pixels that have no value (NaN or infinite): %1. These pixels get the lowest value "
                     "of their image, or the highest for positive infinity"),
         {missing.count()}},
        missing);
}

/// Says how images of more than 8 bits are reduced to 8, and warns if that clips them or takes their contrast.
void addLevelWarnings(ImportReport& report, const DecodedImages& images)
{
    using Kind = DataWarning::Kind;
    const std::string black = formatPixelValue(images.levels.black);
    const std::string white = formatPixelValue(images.levels.white);
    report.warnings.push_back(
        {Kind::changedData,
         false,
         {GOSSIP_TEXT("In images of more than 8 bits, the value %1 becomes black and %2 becomes white"),
          {black, white}}});
    const AffectedImages clipped = findImagesWith(report, images, &PixelProperties::isClipped);
    warnIfAffected(
        report, Kind::changedData, clipped.marksAClass(),
        {GOSSIP_TEXT("Images with values outside %2 to %3, such as hot pixels or tiny defects: %1. These values are "
                     "clipped to black or white. If the differences among them matter, widen the pixel range%4"),
         {clipped.count(), black, white, keyHint("dataset.import.pixel_range")}},
        clipped);
    // In dark-field images, good parts look blank and defects are a few extreme pixels. If every class has such pixels,
    // they are rather a reflection or a flaw of the sensor.
    const AffectedImages dominated = findImagesWith(report, images, &PixelProperties::isDominated);
    const bool isUsualInEveryClass = dominated.lowestShare >= 0.5;
    const AffectedImages flattened =
        isUsualInEveryClass ? dominated : findImagesWith(report, images, &PixelProperties::isFlattened);
    warnIfAffected(
        report, Kind::changedData, flattened.highestDefectShare >= 0.5,
        {GOSSIP_TEXT("Images with almost no contrast in the range %2 to %3: %1. Faint defects in them are lost. Check "
                     "that all images use the same unit and offset, or set the pixel range%4"),
         {flattened.count(), black, white, keyHint("dataset.import.pixel_range")}},
        flattened);
}

/// Returns ImageTraits::corners for squares of an eighth of each side.
std::array<float, kCornerTraits> cornersOf(const DecodedImages& images, std::size_t index)
{
    const ImageShape& shape = images.shape;
    const ImageMetadata& file = images.metadata[index];
    std::array<float, kCornerTraits> corners{};
    if (file.height == 0) {
        return corners;
    }
    const auto [top, left, size] =
        placementFor({file.height, file.width}, {shape.height, shape.width}, images.preprocessing.fit);
    const int rows = std::max(1, size.height / 8);
    const int columns = std::max(1, size.width / 8);
    const std::uint8_t* plane = images.grayPlane(index).data();
    auto next = corners.begin();
    for (const int firstRow : {top, top + size.height - rows}) {
        for (const int firstColumn : {left, left + size.width - columns}) {
            double sum = 0.0;
            double squares = 0.0;
            for (int row = firstRow; row < firstRow + rows; ++row) {
                for (const int pixel : std::span(plane + std::ptrdiff_t(row) * shape.width + firstColumn, columns)) {
                    sum += pixel;
                    squares += pixel * pixel;
                }
            }
            const double mean = sum / (rows * columns);
            *next++ = float(mean);
            *next++ = float(std::log1p(std::max(0.0, squares / (rows * columns) - mean * mean)));
        }
    }
    return corners;
}

void addShortcutWarning(ImportReport& report, const ImageFiles& files, const DecodedImages& images)
{
    std::vector<ImageTraits> traits;
    for (std::size_t i = 0; i < images.metadata.size(); ++i) {
        const ImageMetadata& image = images.metadata[i];
        traits.push_back({image.brightness, image.sharpness, image.height, image.width, files.files()[i].modifiedNs,
                          cornersOf(images, i)});
    }
    const std::optional<ShortcutFinding> shortcut = findShortcut(report, traits);
    if (!shortcut) {
        return;
    }
    const auto percent = [](double share) { return std::to_string(std::lround(100.0 * share)); };
    // Real defects change brightness and sharpness too, so a partial success is only worth a note.
    constexpr double kSeriousShareOfGap = 0.75;
    const bool isSerious =
        shortcut->balancedAccuracy - shortcut->chance >= kSeriousShareOfGap * (1.0 - shortcut->chance);
    const LocalizedText text{shortcut->text, {percent(shortcut->balancedAccuracy), percent(shortcut->chance)}};
    report.warnings.push_back({DataWarning::Kind::shortcut, isSerious, text});
}

/// Notes whether at least a quarter of the used images are shrunk, and warns if that is more than about fourfold.
void addShrinkingWarning(ImportReport& report, const DecodedImages& images, ImportFit fit)
{
    constexpr double kMinSpareFactor = 1.4;
    constexpr double kMinWarnedFactor = 4.5;  // The smallest factor that is printed as more than fourfold.
    std::vector<std::pair<double, std::size_t>> factors;
    for (std::size_t i = 0; i < images.metadata.size(); ++i) {
        const double vertical = double(images.metadata[i].height) / images.shape.height;
        const double horizontal = double(images.metadata[i].width) / images.shape.width;
        const double factor = fit == ImportFit::cut ? std::min(vertical, horizontal) : std::max(vertical, horizontal);
        if (report.samples[i].isUsed()) {
            factors.emplace_back(factor, i);
        }
    }
    // The upper quartile notices one site with a finer camera, which the median would not, and ignores stray files.
    std::ranges::sort(factors);
    const auto [factor, typical] = factors[factors.size() * 3 / 4];
    report.hasSpareDetail = factor >= kMinSpareFactor;
    if (factor < kMinWarnedFactor) {
        return;
    }
    const auto sizeText = [](const auto& size) {
        return std::to_string(size.width) + " × " + std::to_string(size.height);
    };
    const LocalizedText text{
        GOSSIP_TEXT("Images are shrunk from %1 to %2 pixels, so a defect smaller than about %3 pixels may vanish. If "
                    "yours are that small, choose a larger image size or crop the images to the area that matters"),
        {sizeText(images.metadata[typical]), sizeText(images.shape), std::to_string(std::lround(factor))}};
    report.warnings.push_back({DataWarning::Kind::shrunkImages, true, text, {typical}});
}

}  // namespace

void addImageWarnings(ImportReport& report, const ImageFiles& files, const DecodedImages& images,
                      const ImportSpec& options)
{
    addMixedTypeWarning(report, images, options);
    addLostContentWarnings(report, images);
    if (images.has16BitImages) {
        addLevelWarnings(report, images);
    }
    addShortcutWarning(report, files, images);
    addShrinkingWarning(report, images, options.fit);
    if (report.hasSpareDetail && options.crop.isWhole()) {
        if (std::optional<Question> question = proposeCrop(report, images)) {
            report.questions.push_back(std::move(*question));
        }
    }
    if (!images.cacheWarning.text.empty()) {
        report.warnings.push_back({DataWarning::Kind::unusedData, false, images.cacheWarning});
    }
}

}  // namespace gossip::datasets
