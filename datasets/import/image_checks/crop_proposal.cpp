// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/image_checks/crop_proposal.h"

#include "datasets/images/image_sample.h"
#include "engine/core/text/format.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>

namespace gossip::datasets {

namespace {

/// The images are averaged over this many cells in each direction, which removes noise and dust.
constexpr int kCropCells = 32;
using CellMeans = std::array<std::array<float, kCropCells>, kCropCells>;

CellMeans cellMeansOf(const DecodedImages& images, std::size_t index)
{
    const std::span<const std::uint8_t> plane = images.grayPlane(index);
    const auto [channels, height, width] = images.shape;
    CellMeans sums{};
    CellMeans counts{};
    for (int row = 0; row < height; ++row) {
        for (int column = 0; column < width; ++column) {
            sums[row * kCropCells / height][column * kCropCells / width] += float(plane[row * width + column]);
            ++counts[row * kCropCells / height][column * kCropCells / width];
        }
    }
    for (int row = 0; row < kCropCells; ++row) {
        std::ranges::transform(sums[row], counts[row], sums[row].begin(), std::divides());
    }
    return sums;
}

/// Returns the smallest rectangle of the sample that holds all edges with a good share of the strongest one's contrast.
ImageArea areaOfEdges(const CellMeans& cells)
{
    constexpr float kShareOfStrongest = 0.15F;
    const auto contrastAt = [&cells](int row, int column) {
        return std::max(std::abs(cells[row][column] - cells[row - 1][column]),
                        std::abs(cells[row][column] - cells[row][column - 1]));
    };
    float strongest = 0.0F;
    for (int row = 1; row < kCropCells; ++row) {
        for (int column = 1; column < kCropCells; ++column) {
            strongest = std::max(strongest, contrastAt(row, column));
        }
    }
    ImageArea area{1.0, 1.0, 0.0, 0.0};
    for (int row = 1; row < kCropCells; ++row) {
        for (int column = 1; column < kCropCells; ++column) {
            if (contrastAt(row, column) >= kShareOfStrongest * strongest) {
                area = {std::min(area.left, (column - 1.0) / kCropCells), std::min(area.top, (row - 1.0) / kCropCells),
                        std::max(area.right, (column + 1.0) / kCropCells),
                        std::max(area.bottom, (row + 1.0) / kCropCells)};
            }
        }
    }
    return area;
}

/// Returns the area that holds the part in each of \p samples, in fractions of the files.
ImageArea areaOfParts(const DecodedImages& images, const std::vector<std::size_t>& samples)
{
    ImageArea all{1.0, 1.0, 0.0, 0.0};
    for (const std::size_t sample : samples) {
        const ImageArea edges = areaOfEdges(cellMeansOf(images, sample));
        const ImageMetadata& file = images.metadata[sample];
        const ImageArea covered = sampleArea({file.height, file.width}, images.preprocessing);
        all = {std::min(all.left, std::lerp(covered.left, covered.right, edges.left)),
               std::min(all.top, std::lerp(covered.top, covered.bottom, edges.top)),
               std::max(all.right, std::lerp(covered.left, covered.right, edges.right)),
               std::max(all.bottom, std::lerp(covered.top, covered.bottom, edges.bottom))};
    }
    // A margin allows for new parts, and whole percent keep the setting short.
    constexpr double kMarginPercent = 2.0;
    const auto below = [](double edge) { return std::max(0.0, std::floor(100.0 * edge) - kMarginPercent) / 100.0; };
    const auto above = [](double edge) { return std::min(100.0, std::ceil(100.0 * edge) + kMarginPercent) / 100.0; };
    return {below(all.left), below(all.top), above(all.right), above(all.bottom)};
}

}  // namespace

std::optional<Question> proposeCrop(const ImportReport& report, const DecodedImages& images)
{
    constexpr std::size_t kMaxExamined = 500;
    constexpr double kMaxKeptShare = 0.65;
    std::vector<std::size_t> samples;
    const std::size_t stride = images.metadata.size() / kMaxExamined + 1;
    for (std::size_t i = 0; i < images.metadata.size(); i += stride) {
        if (report.samples[i].isUsed()) {
            samples.push_back(i);
        }
    }
    if (samples.empty() || std::min(images.shape.height, images.shape.width) < kCropCells) {
        return std::nullopt;
    }
    const ImageArea area = areaOfParts(images, samples);
    const double kept = (area.right - area.left) * (area.bottom - area.top);
    if (!area.isValid() || kept > kMaxKeptShare) {
        return std::nullopt;
    }
    const std::string setting = "dataset.import.crop=[" + formatShortest(area.left) + "," + formatShortest(area.top) +
                                "," + formatShortest(area.right) + "," + formatShortest(area.bottom) + "]";
    return Question{
        .kind = Question::Kind::crop,
        .text = {GOSSIP_TEXT("Crop the images to the part?"), {}},
        .detail =
            {GOSSIP_TEXT(
                 "It lies within %1 % of the image. The model would see it in more detail, and nothing around it."),
             {std::to_string(std::lround(100.0 * kept))}},
        .choices = {{{GOSSIP_TEXT("Whole images"), {}}, {"dataset.import.crop=[0,0,1,1]"}},
                    {{GOSSIP_TEXT("Crop to the part"), {}}, {setting}}},
        .isSafe = true,
        .samples = {samples.front()},
        .assumption = {GOSSIP_TEXT("The images are not cropped, although much of them is background."), {}},
        .area = area};
}

}  // namespace gossip::datasets
