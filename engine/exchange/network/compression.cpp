// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/compression.h"

#include "engine/core/rounding.h"

#include <algorithm>
#include <bit>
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

void roundToBf16(std::span<float> values)
{
    for (float& value : values) {
        if (!std::isnan(value)) {
            const auto bits = std::bit_cast<std::uint32_t>(value);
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
    return std::transform(block.begin(), block.end(), to + sizeof step,
                          [step](float value) { return char(std::isnormal(step) ? std::lrint(value / step) : 0); });
}

char* packBf16(std::span<const float> block, char* to)
{
    for (float value : block) {
        value = std::isnan(value) ? std::numeric_limits<float>::quiet_NaN() : value;
        roundToBf16({&value, 1});
        to = std::copy_n(reinterpret_cast<const char*>(&value) + 2, 2, to);
    }
    return to;
}

}  // namespace

void quantizeInPlace(std::span<float> values, Compression compression)
{
    if (compression == Compression::bf16) {
        roundToBf16(values);
    } else if (compression == Compression::int8) {
        for (std::size_t first = 0; first < values.size(); first += kQuantizationBlock) {
            roundToInt8(values.subspan(first, std::min(kQuantizationBlock, values.size() - first)));
        }
    }
}

std::size_t wireBytes(std::size_t numbers, Compression compression)
{
    switch (compression) {
    case Compression::bf16:
        return numbers * sizeof(std::uint16_t);
    case Compression::int8:
        return numbers + (numbers + kQuantizationBlock - 1) / kQuantizationBlock * sizeof(float);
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
        const auto block = values.subspan(first, std::min(kQuantizationBlock, values.size() - first));
        to = compression == Compression::bf16 ? packBf16(block, to) : packInt8(block, to);
    }
}

void unpack(std::string_view bytes, Compression compression, std::span<float> values)
{
    if (compression == Compression::none) {
        std::copy(bytes.begin(), bytes.end(), reinterpret_cast<char*>(values.data()));
        return;
    }
    const auto next = [&bytes](auto value) {
        std::memcpy(&value, bytes.data(), sizeof value);
        bytes.remove_prefix(sizeof value);
        return value;
    };
    float step = 0.0F;
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (compression == Compression::bf16) {
            values[i] = std::bit_cast<float>(std::uint32_t(next(std::uint16_t())) << 16U);
        } else {
            step = i % kQuantizationBlock == 0 ? next(step) : step;
            values[i] = step * float(next(std::int8_t()));
        }
    }
}

std::size_t topKCount(std::size_t values, double fraction)
{
    return std::clamp<std::size_t>(ceilWithTolerance(fraction * double(values)), 1, values);
}

void keepTopK(std::span<float> values, std::size_t kept)
{
    std::vector<float> magnitudes(values.size());
    std::transform(values.begin(), values.end(), magnitudes.begin(), magnitudeOf);
    const auto last = magnitudes.begin() + std::ptrdiff_t(kept - 1);
    std::nth_element(magnitudes.begin(), last, magnitudes.end(), std::greater<>());
    const float threshold = *last;
    auto tiesLeft = kept - std::size_t(std::count_if(magnitudes.begin(), last, [&](float m) { return m > threshold; }));
    for (float& value : values) {
        const float magnitude = magnitudeOf(value);
        if (magnitude == threshold && tiesLeft > 0) {
            --tiesLeft;
        } else if (!(magnitude > threshold)) {
            value = 0.0F;
        }
    }
}

}  // namespace gossip
