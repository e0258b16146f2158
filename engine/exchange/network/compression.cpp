// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/compression.h"

#include "engine/core/rounding.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <functional>
#include <limits>
#include <vector>

namespace gossip {

namespace {

constexpr std::size_t kQuantizationBlock = 256;
constexpr float kInt8Levels = 127.0F;  // Quantization levels on each side of zero.

static_assert(std::endian::native == std::endian::little, "values are packed as they lie in memory");

/// Returns the block of \p values that starts at index \p first. The last block may be shorter than the others.
template <class T>
std::span<T> quantizationBlockAt(std::span<T> values, std::size_t first)
{
    return values.subspan(first, std::min(kQuantizationBlock, values.size() - first));
}

/// Keeps the upper 16 bits of each float, rounding to the nearest value and ties to even.
void roundToBf16(std::span<float> values)
{
    for (float& value : values) {
        if (!std::isnan(value)) {
            const auto bits = std::bit_cast<std::uint32_t>(value);
            // Adding 0x7FFF carries into the upper half if the lower half is above the midpoint. An odd upper half adds
            // one more, so that a tie carries too and makes it even.
            const std::uint32_t toEven = 0x7FFFU + ((bits >> 16U) & 1U);
            value = std::bit_cast<float>((bits + toEven) & 0xFFFF0000U);
        }
    }
}

void roundToInt8(std::span<float> block)
{
    float largest = 0.0F;
    for (const float value : block) {
        largest = std::max(largest, std::abs(value));
    }
    const float step = largest / kInt8Levels;
    if (step > 0.0F) {
        for (float& value : block) {
            value = std::nearbyint(value / step) * step;
        }
    }
}

/// Returns |value|, treating NaN as infinite so that it is not silently dropped.
float magnitudeOf(float value)
{
    return std::isnan(value) ? std::numeric_limits<float>::infinity() : std::abs(value);
}

/// Writes the quantization step as a float, followed by each value as a signed multiple of that step.
char* packInt8(std::span<const float> block, char* to)
{
    float largest = 0.0F;
    for (const float value : block) {
        largest = std::max(largest, magnitudeOf(value));
    }
    const float step = largest / kInt8Levels;
    std::memcpy(to, &step, sizeof step);
    to += sizeof step;
    if (!std::isnormal(step)) {  // The block is all but zero, or has a non-finite value.
        return std::fill_n(to, block.size(), char(0));
    }
    return std::transform(block.begin(), block.end(), to,
                          [step](float value) { return char(std::lrint(value / step)); });
}

/// Writes the upper two bytes of each rounded value.
char* packBf16(std::span<const float> block, char* to)
{
    for (float value : block) {
        if (std::isnan(value)) {  // The upper bytes of some NaNs would read as infinity.
            value = std::numeric_limits<float>::quiet_NaN();
        }
        roundToBf16({&value, 1});
        to = std::copy_n(reinterpret_cast<const char*>(&value) + 2, 2, to);
    }
    return to;
}

/// Reads a value from the front of \p bytes and removes it there.
template <class T>
T takePacked(std::string_view& bytes)
{
    T value{};
    std::memcpy(&value, bytes.data(), sizeof value);
    bytes.remove_prefix(sizeof value);
    return value;
}

void unpackBf16(std::string_view bytes, std::span<float> values)
{
    for (float& value : values) {
        const std::uint32_t upperBits = takePacked<std::uint16_t>(bytes);
        value = std::bit_cast<float>(upperBits << 16U);
    }
}

void unpackInt8(std::string_view bytes, std::span<float> values)
{
    for (std::size_t first = 0; first < values.size(); first += kQuantizationBlock) {
        const auto step = takePacked<float>(bytes);
        for (float& value : quantizationBlockAt(values, first)) {
            value = step * float(takePacked<std::int8_t>(bytes));
        }
    }
}

}  // namespace

void quantizeInPlace(std::span<float> values, Compression compression)
{
    if (compression == Compression::bf16) {
        roundToBf16(values);
    } else if (compression == Compression::int8) {
        for (std::size_t first = 0; first < values.size(); first += kQuantizationBlock) {
            roundToInt8(quantizationBlockAt(values, first));
        }
    }
}

std::size_t wireBytes(std::size_t numbers, Compression compression)
{
    switch (compression) {
    case Compression::bf16:
        return numbers * sizeof(std::uint16_t);
    case Compression::int8: {
        const std::size_t blocks = (numbers + kQuantizationBlock - 1) / kQuantizationBlock;
        return numbers + blocks * sizeof(float);
    }
    case Compression::none:
        break;
    }
    return numbers * sizeof(float);
}

void pack(std::span<const float> values, Compression compression, std::string& bytes)
{
    if (compression == Compression::none) {
        bytes.assign(reinterpret_cast<const char*>(values.data()), values.size_bytes());
        return;
    }
    bytes.resize(wireBytes(values.size(), compression));
    char* to = bytes.data();
    for (std::size_t first = 0; first < values.size(); first += kQuantizationBlock) {
        const std::span<const float> block = quantizationBlockAt(values, first);
        if (compression == Compression::bf16) {
            to = packBf16(block, to);
        } else {
            to = packInt8(block, to);
        }
    }
}

void unpack(std::string_view bytes, Compression compression, std::span<float> values)
{
    assert(bytes.size() == wireBytes(values.size(), compression));
    switch (compression) {
    case Compression::none:
        std::copy(bytes.begin(), bytes.end(), reinterpret_cast<char*>(values.data()));
        break;
    case Compression::bf16:
        unpackBf16(bytes, values);
        break;
    case Compression::int8:
        unpackInt8(bytes, values);
        break;
    }
}

std::size_t topKCount(std::size_t values, double fraction)
{
    assert(values >= 1);
    return std::clamp<std::size_t>(ceilWithTolerance(fraction * double(values)), 1, values);
}

void keepTopK(std::span<float> values, std::size_t kept)
{
    assert(kept >= 1);
    assert(kept <= values.size());
    std::vector<float> magnitudes(values.size());
    std::transform(values.begin(), values.end(), magnitudes.begin(), magnitudeOf);
    const auto last = magnitudes.begin() + std::ptrdiff_t(kept - 1);
    std::nth_element(magnitudes.begin(), last, magnitudes.end(), std::greater<>());
    const float threshold = *last;
    const auto aboveThreshold =
        std::count_if(magnitudes.begin(), last, [threshold](float magnitude) { return magnitude > threshold; });
    std::size_t tiesLeft = kept - std::size_t(aboveThreshold);
    for (float& value : values) {
        const float magnitude = magnitudeOf(value);
        if (magnitude == threshold && tiesLeft > 0) {
            --tiesLeft;
        } else if (magnitude <= threshold) {
            value = 0.0F;
        }
    }
}

}  // namespace gossip
