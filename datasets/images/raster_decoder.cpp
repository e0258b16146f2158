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
    const std::size_t used = layout.colors + (layout.alpha == RasterLayout::Alpha::none ? 0 : 1);
    for (std::size_t channel = used; channel < layout.channels; ++channel) {
        for (std::size_t at = channel; at < values.size(); at += layout.channels) {
            if (values[at] != values[channel]) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace

ImageSize RasterDecoder::size() const
{
    return swapsAxes(m_layout.orientation) ? ImageSize{m_layout.size.width, m_layout.size.height} : m_layout.size;
}

Result<void> RasterDecoder::setLayout(RasterLayout layout, double scratchBytes)
{
    constexpr double kRowBytesPerPixel = 88.0;  // The buffers of processImage(), which matter for extreme shapes.
    constexpr double kMaxCountedBytes = 1e18;
    m_layout = std::move(layout);
    if (m_layout.number == RasterLayout::Number::unsignedInteger && m_layout.bits <= 16) {
        m_values = m_layout.bits <= 8 ? Values(std::vector<std::uint8_t>()) : Values(std::vector<std::uint16_t>());
    } else {
        const int exactBits = m_layout.number == RasterLayout::Number::floatingPoint ? 32 : 24;
        m_values = m_layout.bits <= exactBits ? Values(std::vector<float>()) : Values(std::vector<double>());
    }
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
    forEachColor([&](Value& value) { value = isValid(value) ? value : Value(value > 0 ? highest : lowest); });
    if (m_layout.number != RasterLayout::Number::unsignedInteger) {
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
    // An upright row is a stored row or column, which is read forward or backward.
    const int orientation = layout.orientation;
    const bool isBackward = orientation == 2 || orientation == 3 || orientation == 6 || orientation == 7;
    const bool isFromEnd = orientation == 3 || orientation == 4 || orientation == 7 || orientation == 8;
    const auto width = std::size_t(size().width);
    const std::size_t storedRow = layout.channels * std::size_t(layout.size.width);
    const std::size_t step = swapsAxes(orientation) ? storedRow : layout.channels;
    const Value* first = values.data() + std::size_t(isFromEnd ? size().height - 1 - row : row) *
                                             (swapsAxes(orientation) ? layout.channels : storedRow);

    const bool isUnsigned = layout.number == RasterLayout::Number::unsignedInteger;
    const double full = layout.number == RasterLayout::Number::floatingPoint
                            ? 1.0
                            : std::ldexp(1.0, layout.bits - (isUnsigned ? 0 : 1)) - 1.0;
    for (std::size_t channel = 0; channel < 3; ++channel) {
        double* plane = planes.data() + channel * width;
        if (channel >= layout.colors && layout.palette.empty()) {
            std::copy_n(planes.data(), width, plane);
            continue;
        }
        for (std::size_t x = 0; x < width; ++x) {
            const Value* pixel = first + (isBackward ? width - 1 - x : x) * step;
            double value = 0.0;
            if (layout.palette.empty()) {
                value = double(pixel[channel]);
                value = layout.isInverted ? (isUnsigned ? full : 0.0) - value : value;
                value = isUnsigned && layout.bits < 8 ? std::round(value * 255.0 / full) : value;
            } else {
                value = layout.palette[std::size_t(pixel[0])][channel];
            }
            if (layout.alpha != RasterLayout::Alpha::none && double(pixel[layout.colors]) < full) {
                const double opacity = std::max(0.0, double(pixel[layout.colors]) / full);
                value *= layout.alpha == RasterLayout::Alpha::straight ? opacity : 1.0;
                value = std::min(value + m_white * (1.0 - opacity), m_white);
                value = isUnsigned ? std::round(value) : value;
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
