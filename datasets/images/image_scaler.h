// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace gossip::datasets {

/// A range within a row or column, measured between pixel edges: {0, n} covers all n pixels.
struct PixelRange {
    double from = 0.0;
    double to = 0.0;
};

/// Scaling parameters for one axis.
struct AxisScaling {
    PixelRange sourceRange;  ///< The part of the source that is used.
    int sourceSize = 0;      ///< In pixels.
    int targetSize = 0;      ///< Number of pixels that sourceRange is scaled to.
};

/// Resizes an image that is streamed row by row. Each axis is scaled independently, down by area averaging and up by
/// linear interpolation. An image that already has the target size is unchanged.
class ImageScaler {
public:
    ImageScaler(const AxisScaling& rows, const AxisScaling& columns, int planes);

    /// Adds a source row. All rows must be added, in ascending order.
    /// \param planes  The row's pixels for each plane, concatenated, or one plane that stands for all.
    void addRow(int row, std::span<const double> planes);

    /// Returns the result, planes × target rows × target columns. Valid after the last row has been added.
    [[nodiscard]] std::span<const double> values() const { return m_values; }

private:
    /// The source pixels that contribute to one output pixel.
    struct Taps {
        int first = 0;
        std::vector<double> weights;  ///< Weights of the pixels from `first` on; they sum to 1.
    };
    // In these two functions, the output pixel covers the source from `from` to `from + step`.
    static Taps interpolationTaps(double from, double step, int sourceSize);
    static Taps averagingTaps(double from, double step, int sourceSize);
    static std::vector<Taps> computeTaps(const AxisScaling& scaling);

    std::vector<Taps> m_rows;
    std::vector<Taps> m_columns;
    std::size_t m_planes;
    std::size_t m_width;         ///< Of the source.
    std::size_t m_firstRow = 0;  ///< The first output row that is not finished yet.
    std::vector<double> m_line;  ///< The current source row, scaled to the target width.
    std::vector<double> m_values;
};

}  // namespace gossip::datasets
