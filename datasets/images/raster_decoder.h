// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_decoder.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <variant>
#include <vector>

namespace gossip::datasets {

/// What the stored values of an image mean.
struct RasterLayout {
    enum class Number { unsignedInteger, signedInteger, floatingPoint };
    enum class Alpha { none, straight, premultiplied };

    ImageSize size;       ///< As stored, before the orientation is applied.
    int orientation = 1;  ///< As in EXIF, from 1 to 8.
    Number number = Number::unsignedInteger;
    int bits = 8;               ///< Per value.
    std::size_t channels = 1;   ///< Values per pixel: the colors, then alpha, then any others.
    std::size_t colors = 1;     ///< 1 or 3.
    Alpha alpha = Alpha::none;  ///< The meaning of the channel after the colors.
    bool isInverted = false;    ///< True if the lowest value is white.
    /// If not empty, it has 2^bits colors, and the first channel is an index into it.
    std::vector<std::array<std::uint8_t, 3>> palette;
    bool hasMorePages = false;
};

/// The base of the decoders that deliver a file's values unchanged. It turns them into upright rows of colors.
class RasterDecoder : public ImageDecoder {
public:
    [[nodiscard]] ImageSize size() const final;
    [[nodiscard]] std::uint64_t requiredMemory() const final { return m_memory; }
    Result<void> decode() final;
    [[nodiscard]] ImageSize decodedSize() const final { return size(); }
    [[nodiscard]] PixelProperties properties() const final { return m_properties; }
    void readRow(int row, std::span<double> planes) const final;

protected:
    /// Height × width × channels, interleaved, in the smallest of these types that holds the values exactly.
    using Values =
        std::variant<std::vector<std::uint8_t>, std::vector<std::uint16_t>, std::vector<float>, std::vector<double>>;

    /// Stores the layout, or fails if decoding would need too much memory.
    /// \param scratchBytes  The memory that readValues() needs for itself.
    Result<void> setLayout(RasterLayout layout, double scratchBytes = 0.0);
    [[nodiscard]] const RasterLayout& layout() const { return m_layout; }
    /// Fills \p values, which have their full size and are all zero.
    virtual Result<void> readValues(Values& values) = 0;

private:
    static Values emptyValuesFor(const RasterLayout& layout);
    template <class Value>
    Result<void> replaceMissingValues(std::vector<Value>& values);
    template <class Value>
    void convertRow(const std::vector<Value>& values, int row, std::span<double> planes) const;

    RasterLayout m_layout;
    std::uint64_t m_memory = 0;
    Values m_values;
    PixelProperties m_properties;
    double m_white = 0.0;  ///< The background of transparent pixels.
};

}  // namespace gossip::datasets
