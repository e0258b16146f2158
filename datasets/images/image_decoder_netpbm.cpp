// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_decoder.h"

#include "datasets/images/image_decoder_backends.h"
#include "datasets/images/raster_decoder.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <utility>

// https://netpbm.sourceforge.net/doc/pgm.html
namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

struct NetpbmHeader {
    std::size_t channels = 1;
    bool isText = false;  ///< True if the values are decimal numbers instead of pairs of bytes.
    ImageSize size;
    std::uint32_t maxValue = 0;   ///< The value that represents white.
    std::size_t pixelOffset = 0;  ///< Byte offset of the pixel data.
};

bool isSpace(std::uint8_t character)
{
    return character == ' ' || (character >= '\t' && character <= '\r');
}

/// Parses the next decimal number, skipping whitespace and comments, and advances \p at past it.
std::optional<std::uint32_t> nextNetpbmNumber(Bytes file, std::size_t& at)
{
    constexpr std::uint32_t kMax = 1000000;
    while (at < file.size() && (isSpace(file[at]) || file[at] == '#')) {
        if (file[at] == '#') {
            at = std::size_t(std::find(file.begin() + std::ptrdiff_t(at), file.end(), '\n') - file.begin());
        } else {
            ++at;
        }
    }
    const std::size_t first = at;
    std::uint32_t value = 0;
    while (at < file.size() && file[at] >= '0' && file[at] <= '9') {
        value = 10 * value + (file[at] - '0');
        ++at;
        if (value > kMax) {
            return std::nullopt;
        }
    }
    if (at == first) {
        return std::nullopt;
    }
    return value;
}

/// Returns nullopt if the file is damaged or is not a PGM or PPM file.
std::optional<NetpbmHeader> readNetpbmHeader(Bytes file)
{
    // The file begins with P1 (bitmap), P2 (gray) or P3 (color) as text, or with P4, P5 or P6 for the same in binary.
    if (file.size() < 3 || file[1] == '1' || file[1] == '4') {
        return std::nullopt;
    }
    NetpbmHeader header;
    const bool isGray = file[1] == '2' || file[1] == '5';
    header.channels = isGray ? 1 : 3;
    header.isText = file[1] < '4';
    std::size_t at = 2;
    std::array<std::uint32_t, 3> numbers{};
    for (std::uint32_t& number : numbers) {
        const std::optional<std::uint32_t> found = nextNetpbmNumber(file, at);
        if (!found || *found == 0) {
            return std::nullopt;
        }
        number = *found;
    }
    const auto [width, height, maxValue] = numbers;
    header.size = {int(height), int(width)};
    header.maxValue = maxValue;
    // The format puts exactly one whitespace character between the header and the pixels.
    header.pixelOffset = at + 1;
    return header;
}

/// Decoder for 16-bit PGM and PPM files. It scales the values so that the file's white becomes 65535.
class Netpbm16Decoder final : public RasterDecoder {
public:
    explicit Netpbm16Decoder(Bytes file) : m_header(*readNetpbmHeader(file)), m_file(file) {}

    Result<void> open()
    {
        RasterLayout layout;
        layout.size = m_header.size;
        layout.bits = 16;
        layout.channels = m_header.channels;
        layout.colors = m_header.channels;
        const std::size_t count = layout.channels * std::size_t(layout.size.height) * std::size_t(layout.size.width);
        // As text, a value takes at least two bytes too, except for the last.
        std::size_t minFileBytes = m_header.pixelOffset + 2 * count;
        if (m_header.isText) {
            --minFileBytes;
        }
        if (m_file.size() < minFileBytes) {
            return truncatedImageError();
        }
        return setLayout(std::move(layout));
    }

private:
    /// Reads one value, and advances \p at past it.
    std::optional<std::uint32_t> nextValue(std::size_t& at) const
    {
        if (m_header.isText) {
            return nextNetpbmNumber(m_file, at);
        }
        const std::uint32_t value = (std::uint32_t(m_file[at]) << 8U) | m_file[at + 1];
        at += 2;
        return value;
    }

    Result<void> readValues(Values& values) override
    {
        constexpr std::uint32_t kWhite = 0xFFFF;
        std::size_t at = m_header.pixelOffset;
        for (std::uint16_t& value : std::get<std::vector<std::uint16_t>>(values)) {
            const std::optional<std::uint32_t> stored = nextValue(at);
            if (!stored) {
                return at < m_file.size() ? damagedImageError() : truncatedImageError();
            }
            value = std::uint16_t(std::min(*stored, m_header.maxValue) * kWhite / m_header.maxValue);
        }
        return {};
    }

    NetpbmHeader m_header;
    Bytes m_file;
};

}  // namespace

bool isNetpbm16(Bytes file)
{
    const std::optional<NetpbmHeader> header = readNetpbmHeader(file);
    return header && header->maxValue > 0xFF && header->maxValue <= 0xFFFF;
}

Result<std::unique_ptr<ImageDecoder>> openNetpbm16(Bytes file)
{
    auto image = std::make_unique<Netpbm16Decoder>(file);
    GOSSIP_TRY(image->open());
    return std::unique_ptr<ImageDecoder>(std::move(image));
}

}  // namespace gossip::datasets
