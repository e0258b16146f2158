// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/image_signature.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <numeric>
#include <vector>

namespace gossip::datasets {
namespace {

constexpr int kDetailCells = kDetailSide * kDetailSide;
constexpr int kDetailMargin = 2;    ///< The largest shift, in cells.
constexpr int kDetailLimit = 100;   ///< The largest magnitude in an ImageDetail.
constexpr int kStepsPerLevel = 64;  ///< The fixed-point resolution of a Thumbnail.

/// A gray image of kDetailSide × kDetailSide cells, row by row.
using Thumbnail = std::array<std::int32_t, kDetailCells>;

Thumbnail thumbnailOf(std::span<const std::uint8_t> sample, const ImageShape& shape, PixelRange rows,
                      PixelRange columns)
{
    ImageScaler scaler({rows, shape.height, kDetailSide}, {columns, shape.width, kDetailSide}, 1);
    const auto width = std::size_t(shape.width);
    std::vector<double> line(width);
    for (int y = 0; y < shape.height; ++y) {
        std::ranges::fill(line, 0.0);
        for (int channel = 0; channel < shape.channels; ++channel) {
            const std::uint8_t* from = sample.data() + std::size_t(channel * shape.height + y) * width;
            for (std::size_t x = 0; x < width; ++x) {
                line[x] += from[x];
            }
        }
        scaler.addRow(y, line);
    }
    Thumbnail thumbnail{};
    std::ranges::transform(scaler.values(), thumbnail.begin(),
                           [&](double sum) { return std::int32_t(sum * kStepsPerLevel) / shape.channels; });
    return thumbnail;
}

/// Filters both axes with \p kernel, repeating the border.
template <std::size_t N>
Thumbnail smoothed(Thumbnail image, const std::array<int, N>& kernel)
{
    constexpr int kRadius = int(N) / 2;
    const int total = std::accumulate(kernel.begin(), kernel.end(), 0);
    for (int pass = 0; pass < 2; ++pass) {
        Thumbnail next{};
        for (int y = 0; y < kDetailSide; ++y) {
            std::array<std::int32_t, kDetailSide> sums{};
            std::int32_t* sum = sums.data();
            for (int k = 0; k < int(N); ++k) {
                const int from = std::clamp(y + k - kRadius, 0, kDetailSide - 1) * kDetailSide;
                const std::int32_t* row = image.data() + from;
                const int weight = kernel[std::size_t(k)];
                for (int x = 0; x < kDetailSide; ++x) {
                    sum[x] += weight * row[x];
                }
            }
            std::int32_t* column = next.data() + y;  // Transposing makes the second pass filter the other axis.
            for (std::ptrdiff_t x = 0; x < kDetailSide; ++x) {
                column[x * kDetailSide] = pass == 0 ? sum[x] : sum[x] / (total * total);
            }
        }
        image = next;
    }
    return image;
}

/// Subtracts the mean of the N × N neighborhood, and clips and scales the result to ±kDetailLimit.
template <std::size_t N>
Thumbnail clippedHighPass(const Thumbnail& image)
{
    // The limit is the 40 % quantile of the magnitudes. Most cells thus keep only their sign, so that strong edges
    // count no more than faint texture.
    constexpr int kUnclippedCells = kDetailCells * 2 / 5;
    constexpr int kMinLimit = kStepsPerLevel / 4;  // Anything weaker is the rounding of the pixels.
    std::array<int, N> box{};
    box.fill(1);
    Thumbnail result = smoothed(image, box);
    Thumbnail magnitudes{};
    for (std::size_t i = 0; i < result.size(); ++i) {
        result[i] = image[i] - result[i];
        magnitudes[i] = std::abs(result[i]);
    }
    std::nth_element(magnitudes.begin(), magnitudes.begin() + kUnclippedCells, magnitudes.end());
    const int limit = std::max(magnitudes[kUnclippedCells], kMinLimit);
    for (std::int32_t& value : result) {
        value = std::clamp(value, -limit, limit) * kDetailLimit / limit;
    }
    return result;
}

/// Sums the coarse structure of \p image over blocks of 4 × 4 cells, and scales the sums to the length kSketchNorm. The
/// dot product of two sketches is then kSketchNorm² times their cosine similarity.
ImageSketch sketchOf(const Thumbnail& image)
{
    constexpr std::size_t kBlock = kDetailSide / kSketchSide;
    // The high-pass removes the lighting and, with its wide box, keeps coarser structure than that of the detail. The
    // triangular blur keeps a small shift from changing the sums of the blocks much.
    const Thumbnail soft = smoothed(clippedHighPass<13>(image), std::array{1, 2, 3, 2, 1});
    ImageSketch sketch{};
    for (std::size_t i = 0; i < soft.size(); ++i) {
        const std::size_t row = i / kDetailSide / kBlock;
        const std::size_t column = i % kDetailSide / kBlock;
        std::int16_t& cell = sketch[row * kSketchSide + column];
        cell = std::int16_t(cell + soft[i]);
    }
    const double length = std::max(1.0, std::sqrt(double(dotProduct(sketch, sketch))));
    for (std::int16_t& cell : sketch) {
        cell = std::int16_t(cell * kSketchNorm / length);
    }
    return sketch;
}

/// Copies a square of Side × Side cells in one of the kSymmetries.
template <int Side, class Value>
void transformSquare(const Value* from, int symmetry, std::int16_t* to)
{
    const bool flipsX = symmetry % 2 == 1;
    const bool flipsY = symmetry / 2 % 2 == 1;
    const bool transposes = symmetry >= 4;
    const int strideX = transposes ? Side : 1;
    const int strideY = transposes ? 1 : Side;
    for (int y = 0; y < Side; ++y) {
        const int sourceY = flipsY ? Side - 1 - y : y;
        for (int x = 0; x < Side; ++x) {
            const int sourceX = flipsX ? Side - 1 - x : x;
            to[y * Side + x] = std::int16_t{from[sourceY * strideY + sourceX * strideX]};
        }
    }
}

/// Returns the window whose cells are \p valueAt their index.
template <class ValueAt>
DetailWindow makeWindow(const ValueAt& valueAt)
{
    DetailWindow window{};
    std::int16_t* cells = window.data();
    for (int y = kDetailMargin; y < kDetailSide - kDetailMargin; ++y) {
        for (int i = y * kDetailSide + kDetailMargin; i < (y + 1) * kDetailSide - kDetailMargin; ++i) {
            cells[i] = std::int16_t(valueAt(i));
        }
    }
    return window;
}

/// A position between a cell and its neighbor along one axis.
struct CellFraction {
    int neighborOffset = 0;  ///< From the index of the cell to that of the neighbor.
    int weight = 0;          ///< Of the neighbor, in fixed point.
};

/// Interpolates bilinearly between \p cell and three of its neighbors. A weight of \p One selects the neighbor alone.
template <int One>
int interpolateCells(const std::int16_t* cell, CellFraction x, CellFraction y)
{
    const std::int16_t* nextRow = cell + y.neighborOffset;
    const int inRow = (One - x.weight) * cell[0] + x.weight * cell[x.neighborOffset];
    const int inNextRow = (One - x.weight) * nextRow[0] + x.weight * nextRow[x.neighborOffset];
    return ((One - y.weight) * inRow + y.weight * inNextRow) / (One * One);
}

constexpr int kShiftsPerAxis = 2 * kDetailMargin + 1;
constexpr int kFirstWindowCell = kDetailMargin * kDetailSide + kDetailMargin;
constexpr int kFractionsPerCell = 8;

/// The cross-correlation of two windows for each shift by whole cells, row by row.
using ShiftScores = std::array<std::int32_t, std::size_t{kShiftsPerAxis} * kShiftsPerAxis>;

/// Returns the index of the cell that a shift moves to kFirstWindowCell.
int firstCellOfShift(int shift)
{
    return shift / kShiftsPerAxis * kDetailSide + shift % kShiftsPerAxis;
}

ShiftScores scoreShifts(const DetailWindow& turned, const DetailWindow& target)
{
    ShiftScores scores{};
    // Each sum runs over the rows as one sequence. A shift wraps cells into the next row only where the margin of the
    // target is zero, so they add nothing.
    const std::int16_t* fixed = target.data() + kFirstWindowCell;
    for (std::size_t shift = 0; shift < scores.size(); ++shift) {
        const std::int16_t* moved = turned.data() + firstCellOfShift(int(shift));
        std::int32_t sum = 0;
        for (int i = 0; i < kDetailCells - 2 * kFirstWindowCell; ++i) {
            sum += fixed[i] * moved[i];
        }
        scores[shift] = sum;
    }
    return scores;
}

/// Refines the best shift along one axis to a fraction of a cell, by the vertex of a parabola through three scores.
/// \param peak  The highest of the ShiftScores.
/// \param position  Its position along the axis.
/// \param scoreStride  The distance between neighboring scores along the axis.
/// \param cellStride  The same for the cells of a window.
CellFraction refineShift(const std::int32_t* peak, int position, int scoreStride, int cellStride)
{
    if (position == 0 || position == kShiftsPerAxis - 1) {
        return {};
    }
    const std::int32_t before = peak[-scoreStride];
    const std::int32_t after = peak[scoreStride];
    const int curvature = 2 * *peak - before - after;
    if (curvature == 0) {
        return {};
    }
    // The vertex lies (after − before) / (2 × curvature) cells from the peak, which is at most half a cell.
    const int fraction = kFractionsPerCell * (after - before) / (2 * curvature);
    if (fraction == 0) {
        return {};
    }
    return {.neighborOffset = fraction > 0 ? cellStride : -cellStride, .weight = std::abs(fraction)};
}

/// Returns the window of \p turned that fits \p target best.
DetailWindow shiftedWindow(const DetailWindow& turned, const DetailWindow& target)
{
    const ShiftScores scores = scoreShifts(turned, target);
    const std::int32_t* peak = &*std::ranges::max_element(scores);
    const int best = int(peak - scores.data());
    const CellFraction x = refineShift(peak, best % kShiftsPerAxis, 1, 1);
    const CellFraction y = refineShift(peak, best / kShiftsPerAxis, kShiftsPerAxis, kDetailSide);
    const int offset = firstCellOfShift(best) - kFirstWindowCell;
    const std::int16_t* cells = turned.data();
    return makeWindow([=](int i) { return interpolateCells<kFractionsPerCell>(cells + (i + offset), x, y); });
}

/// Rotates about the center by about 4° per step. What comes in from outside is zero.
DetailWindow rotatedBy(const DetailWindow& image, int steps)
{
    constexpr int kOne = 256;  // The fixed-point unit.
    constexpr int kCenter = (kDetailSide - 1) * kOne / 2;
    // sin 4° is about 18 / 256. For small angles, the sine grows linearly and the cosine is about 1 − sin² / 2.
    const int sine = 18 * steps;
    const int cosine = kOne - sine * sine / (2 * kOne);
    DetailWindow result{};
    std::int16_t* to = result.data();
    for (int row = 0; row < kDetailSide; ++row) {
        // (x, y) is the position in the source, in fixed point: center + rotation × (target cell − center).
        int x = kCenter + (-cosine * kCenter - sine * (row * kOne - kCenter)) / kOne;
        int y = kCenter + (-sine * kCenter + cosine * (row * kOne - kCenter)) / kOne;
        for (int column = 0; column < kDetailSide; ++column) {
            if (x >= 0 && y >= 0 && x < 2 * kCenter && y < 2 * kCenter) {
                const std::int16_t* from = image.data() + (y / kOne * kDetailSide + x / kOne);
                *to = std::int16_t(interpolateCells<kOne>(from, {1, x % kOne}, {kDetailSide, y % kOne}));
            }
            ++to;
            x += cosine;
            y += sine;
        }
    }
    return result;
}

}  // namespace

ImageSignature signatureOf(std::span<const std::uint8_t> sample, const ImageShape& shape, PixelRange rows,
                           PixelRange columns)
{
    const Thumbnail image = smoothed(thumbnailOf(sample, shape, rows, columns), std::array{1, 2, 1});
    ImageSignature signature{sketchOf(image), {}};
    std::ranges::transform(clippedHighPass<5>(image), signature.detail.begin(),
                           [](std::int32_t value) { return std::int8_t(value); });
    return signature;
}

ImageSketch transformed(const ImageSketch& sketch, int symmetry)
{
    ImageSketch result{};
    transformSquare<kSketchSide>(sketch.data(), symmetry, result.data());
    return result;
}

DetailWindow windowOf(const ImageDetail& detail)
{
    return makeWindow([cells = detail.data()](int i) { return cells[i]; });
}

double correlationOf(const DetailWindow& a, const DetailWindow& b)
{
    return dotProduct(a, b) / std::max(1.0, std::sqrt(double(dotProduct(a, a)) * dotProduct(b, b)));
}

DetailWindow alignedWindow(const ImageDetail& detail, int symmetry, const DetailWindow& target)
{
    constexpr double kMinCorrelationToRotate = 0.25;  // Rotating unrelated images would only cost time.
    constexpr int kMaxSteps = 4;
    DetailWindow turned{};
    transformSquare<kDetailSide>(detail.data(), symmetry, turned.data());
    DetailWindow best = shiftedWindow(turned, target);
    double bestCorrelation = correlationOf(best, target);
    // The rotation grows while it improves the fit. The other direction is tried only if the first does not help.
    bool isRotated = false;
    for (const int direction : {1, -1}) {
        for (int steps = 1; steps <= kMaxSteps && bestCorrelation >= kMinCorrelationToRotate; ++steps) {
            const DetailWindow next = shiftedWindow(rotatedBy(turned, direction * steps), target);
            const double correlation = correlationOf(next, target);
            if (correlation <= bestCorrelation) {
                break;
            }
            best = next;
            bestCorrelation = correlation;
            isRotated = true;
        }
        if (isRotated) {
            break;
        }
    }
    return best;
}

}  // namespace gossip::datasets
