// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/raster_decoder.h"

#include "datasets/images/image_decoder_backends.h"

#include <algorithm>
#include <cmath>
#include <type_traits>
#include <utility>

namespace gossip::datasets {
namespace {

PixelType pixelTypeOf(const RasterLayout& layout)
{
    if (layout.number == RasterLayout::Number::floatingPoint) {
        return PixelType::floatingPoint;
    }
    if (layout.number == RasterLayout::Number::signedInteger) {
        return layout.bits <= 16 ? PixelType::int16 : PixelType::int32;
    }
    if (layout.bits <= 8 || !layout.palette.empty()) {
        return PixelType::uint8;
    }
    return layout.bits <= 16 ? PixelType::uint16 : PixelType::uint32;
}

/// Returns true if a channel that is neither a color nor alpha holds more than padding.
template <class Value>
bool hasUnusedChannel(const std::vector<Value>& values, const RasterLayout& layout)
{
    std::size_t used = layout.colors;
    if (layout.alpha != RasterLayout::Alpha::none) {
        ++used;
    }
    for (std::size_t channel = used; channel < layout.channels; ++channel) {
        for (std::size_t at = channel; at < values.size(); at += layout.channels) {
            if (values[at] != values[channel]) {
                return true;
            }
        }
    }
    return false;
}

/// Returns the stored value of full intensity, which is also that of an opaque pixel's alpha.
double fullScaleOf(const RasterLayout& layout)
{
    if (layout.number == RasterLayout::Number::floatingPoint) {
        return 1.0;
    }
    if (layout.number == RasterLayout::Number::signedInteger) {
        return std::ldexp(1.0, layout.bits - 1) - 1.0;
    }
    return std::ldexp(1.0, layout.bits) - 1.0;
}

/// Where the pixels of an upright row lie among the stored values. They are a stored row or column.
struct StoredLine {
    std::ptrdiff_t first = 0;  ///< The index of the first value of the leftmost pixel.
    std::ptrdiff_t step = 0;   ///< From one pixel to the next; negative if the line is read backward.
};

StoredLine storedLineOf(const RasterLayout& layout, ImageSize upright, int row)
{
    const int orientation = layout.orientation;
    // The codes are listed at swapsAxes(). The first flag reverses the pixels within a stored line, and the second
    // reverses the order of the lines.
    const bool isBackward = orientation == 2 || orientation == 3 || orientation == 6 || orientation == 7;
    const bool isFromEnd = orientation == 3 || orientation == 4 || orientation == 7 || orientation == 8;
    auto pixelStep = std::ptrdiff_t(layout.channels);
    std::ptrdiff_t lineStep = pixelStep * layout.size.width;
    if (swapsAxes(orientation)) {
        std::swap(pixelStep, lineStep);
    }
    const int line = isFromEnd ? upright.height - 1 - row : row;
    if (isBackward) {
        return {line * lineStep + (upright.width - 1) * pixelStep, -pixelStep};
    }
    return {line * lineStep, pixelStep};
}

/// Returns one color channel of a stored \p pixel, without regard to its alpha.
/// \param fullScale  The result of fullScaleOf().
template <class Value>
inline double colorOfPixel(const Value* pixel, std::size_t channel, const RasterLayout& layout, double fullScale)
{
    if (!layout.palette.empty()) {
        return layout.palette[std::size_t(pixel[0])][channel];
    }
    const bool isUnsigned = layout.number == RasterLayout::Number::unsignedInteger;
    auto value = double(pixel[channel]);
    if (layout.isInverted) {
        const double highest = isUnsigned ? fullScale : 0.0;
        value = highest - value;
    }
    if (isUnsigned && layout.bits < 8) {
        value = std::round(value * 255.0 / fullScale);
    }
    return value;
}

/// Composites a color \p value with an \p opacity from 0 to 1 over the background \p white.
double compositeOverWhite(double value, double opacity, double white, const RasterLayout& layout)
{
    if (layout.alpha == RasterLayout::Alpha::straight) {
        value *= opacity;
    }
    value = std::min(value + white * (1.0 - opacity), white);
    if (layout.number == RasterLayout::Number::unsignedInteger) {
        return std::round(value);
    }
    return value;
}

}  // namespace

RasterDecoder::Values RasterDecoder::emptyValuesFor(const RasterLayout& layout)
{
    const bool isUnsigned = layout.number == RasterLayout::Number::unsignedInteger;
    if (isUnsigned && layout.bits <= 8) {
        return std::vector<std::uint8_t>();
    }
    if (isUnsigned && layout.bits <= 16) {
        return std::vector<std::uint16_t>();
    }
    // The significand of a float holds whole numbers of up to 24 bits exactly.
    const int maxBitsInFloat = layout.number == RasterLayout::Number::floatingPoint ? 32 : 24;
    if (layout.bits <= maxBitsInFloat) {
        return std::vector<float>();
    }
    return std::vector<double>();
}

ImageSize RasterDecoder::size() const
{
    if (swapsAxes(m_layout.orientation)) {
        return {m_layout.size.width, m_layout.size.height};
    }
    return m_layout.size;
}

Result<void> RasterDecoder::setLayout(RasterLayout layout, double scratchBytes)
{
    // The first value is an estimate: three row buffers of three doubles per pixel, and a few smaller ones. The second
    // keeps the sum for an absurd header within the range of std::uint64_t.
    constexpr double kRowBytesPerPixel = 88.0;  // The buffers of processImage(), which matter for extreme shapes.
    constexpr double kMaxCountedBytes = 1e18;
    m_layout = std::move(layout);
    m_values = emptyValuesFor(m_layout);
    const auto valueBytes = double(std::visit([](const auto& values) { return sizeof(values[0]); }, m_values));
    const double bytes = double(size().height) * size().width * double(m_layout.channels) * valueBytes;
    m_memory = std::uint64_t(
        std::min(bytes + kRowBytesPerPixel * std::max(size().height, size().width) + scratchBytes, kMaxCountedBytes));
    return checkDecodeMemory(size(), m_memory);
}

/// Height maps mark pixels without a measurement with NaN, infinity or the largest number. They get the lowest value of
/// the image, or the highest if they are positive, so that they stay visible and do not widen the range.
template <class Value>
Result<void> RasterDecoder::replaceMissingValues(std::vector<Value>& values)
{
    const auto forEachColor = [&](const auto& use) {
        for (std::size_t pixel = 0; pixel < values.size(); pixel += m_layout.channels) {
            std::for_each_n(values.begin() + std::ptrdiff_t(pixel), m_layout.colors, use);
        }
    };
    const auto isValid = [](Value value) { return std::abs(double(value)) <= kMaxPixelValue; };
    double lowest = kMaxPixelValue;
    double highest = -kMaxPixelValue;
    forEachColor([&](Value value) {
        if (isValid(value)) {
            lowest = std::min(lowest, double(value));
            highest = std::max(highest, double(value));
        } else {
            m_properties.hasMissingPixels = true;
        }
    });
    if (lowest > highest) {
        return error(GOSSIP_TEXT("No pixel of the image has a value: all are NaN or infinite. Check the measurement"));
    }
    forEachColor([&](Value& value) {
        if (!isValid(value)) {
            value = Value(value > 0 ? highest : lowest);
        }
    });
    if (m_layout.number != RasterLayout::Number::unsignedInteger) {
        // These types have no fixed white, so the brightest pixel serves. colorOfPixel() inverts them by negation.
        m_white = m_layout.isInverted ? -lowest : highest;
    }
    return {};
}

Result<void> RasterDecoder::decode()
{
    const std::size_t count = std::size_t(size().height) * std::size_t(size().width) * m_layout.channels;
    std::visit([count](auto& values) { values.assign(count, 0); }, m_values);
    GOSSIP_TRY(readValues(m_values));
    m_properties.type = pixelTypeOf(m_layout);
    m_white = m_properties.type == PixelType::uint8 ? 255.0 : std::ldexp(1.0, m_layout.bits) - 1.0;
    return std::visit(
        [this]<class Value>(std::vector<Value>& values) -> Result<void> {
            m_properties.hasUnusedContent = m_layout.hasMorePages || hasUnusedChannel(values, m_layout);
            if constexpr (std::is_floating_point_v<Value>) {
                return replaceMissingValues(values);
            } else {
                return {};
            }
        },
        m_values);
}

template <class Value>
void RasterDecoder::convertRow(const std::vector<Value>& values, int row, std::span<double> planes) const
{
    const RasterLayout& layout = m_layout;
    const auto width = std::size_t(size().width);
    const StoredLine line = storedLineOf(layout, size(), row);
    const Value* first = values.data() + line.first;
    const double fullScale = fullScaleOf(layout);
    const bool isGray = layout.colors == 1 && layout.palette.empty();
    const bool hasAlpha = layout.alpha != RasterLayout::Alpha::none;
    for (std::size_t channel = 0; channel < 3; ++channel) {
        double* plane = planes.data() + channel * width;
        if (isGray && channel > 0) {
            std::copy_n(planes.data(), width, plane);
            continue;
        }
        for (std::size_t x = 0; x < width; ++x) {
            const Value* pixel = first + std::ptrdiff_t(x) * line.step;
            double value = colorOfPixel(pixel, channel, layout, fullScale);
            if (hasAlpha && double(pixel[layout.colors]) < fullScale) {
                const double opacity = std::max(0.0, double(pixel[layout.colors]) / fullScale);
                value = compositeOverWhite(value, opacity, m_white, layout);
            }
            plane[x] = value;
        }
    }
}

void RasterDecoder::readRow(int row, std::span<double> planes) const
{
    std::visit([&](const auto& values) { convertRow(values, row, planes); }, m_values);
}

}  // namespace gossip::datasets
