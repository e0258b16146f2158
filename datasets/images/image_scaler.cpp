// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_scaler.h"

#include <algorithm>
#include <cassert>
#include <cmath>

namespace gossip::datasets {

/// Interpolates between the two source pixels whose centers are nearest to that of the output pixel.
ImageScaler::Taps ImageScaler::interpolationTaps(double from, double step, int sourceSize)
{
    if (sourceSize == 1) {
        return {0, {1.0}};
    }
    // The center of source pixel i lies at i + 0.5, so subtracting 0.5 turns a position into a fractional index.
    const double middle = std::clamp(from + 0.5 * step - 0.5, 0.0, double(sourceSize - 1));
    const int first = std::min(int(middle), std::max(0, sourceSize - 2));
    const double secondWeight = middle - double(first);
    return {first, {1.0 - secondWeight, secondWeight}};
}

/// Weights each source pixel by the share of the output pixel that it covers.
ImageScaler::Taps ImageScaler::averagingTaps(double from, double step, int sourceSize)
{
    const double to = std::min(from + step, double(sourceSize));
    Taps taps;
    taps.first = std::min(int(from), sourceSize - 1);
    int pixel = taps.first;
    do {
        const double covered = std::min(to, double(pixel + 1)) - std::max(from, double(pixel));
        taps.weights.push_back(covered / (to - from));
        ++pixel;
    } while (double(pixel) < to);
    return taps;
}

std::vector<ImageScaler::Taps> ImageScaler::computeTaps(const AxisScaling& scaling)
{
    const double step = (scaling.sourceRange.to - scaling.sourceRange.from) / double(scaling.targetSize);
    std::vector<Taps> taps(std::size_t(scaling.targetSize));
    for (std::size_t i = 0; i < taps.size(); ++i) {
        const double from = scaling.sourceRange.from + double(i) * step;
        if (step < 1.0) {
            taps[i] = interpolationTaps(from, step, scaling.sourceSize);
        } else {
            taps[i] = averagingTaps(from, step, scaling.sourceSize);
        }
    }
    return taps;
}

ImageScaler::ImageScaler(const AxisScaling& rows, const AxisScaling& columns, int planes)
    : m_rows(computeTaps(rows)),
      m_columns(computeTaps(columns)),
      m_planes(std::size_t(planes)),
      m_width(std::size_t(columns.sourceSize)),
      m_line(m_planes * m_columns.size()),
      m_values(m_line.size() * m_rows.size())
{}

void ImageScaler::addRow(int row, std::span<const double> planes)
{
    assert(row >= 0);
    assert(planes.size() == m_width || planes.size() >= m_planes * m_width);
    const auto endOf = [](const Taps& source) { return source.first + int(source.weights.size()); };
    while (m_firstRow < m_rows.size() && endOf(m_rows[m_firstRow]) <= row) {
        ++m_firstRow;
    }
    if (m_firstRow == m_rows.size() || m_rows[m_firstRow].first > row) {
        return;
    }
    // The row is first scaled horizontally, and then added with its weight to each output row that it contributes to.
    const std::size_t width = m_columns.size();
    const std::size_t given = planes.size() == m_width ? 1 : m_planes;
    for (std::size_t plane = 0; plane < given; ++plane) {
        for (std::size_t x = 0; x < width; ++x) {
            const Taps& source = m_columns[x];
            const double* pixels = planes.data() + plane * m_width + source.first;
            double sum = 0.0;
            for (std::size_t k = 0; k < source.weights.size(); ++k) {
                sum += source.weights[k] * pixels[k];
            }
            m_line[plane * width + x] = sum;
        }
    }
    for (std::size_t y = m_firstRow; y < m_rows.size() && m_rows[y].first <= row; ++y) {
        const double weight = m_rows[y].weights[std::size_t(row - m_rows[y].first)];
        for (std::size_t plane = 0; plane < m_planes; ++plane) {
            double* values = m_values.data() + (plane * m_rows.size() + y) * width;
            const double* line = m_line.data() + plane % given * width;
            for (std::size_t x = 0; x < width; ++x) {
                values[x] += weight * line[x];
            }
        }
    }
}

}  // namespace gossip::datasets
