// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_decoder.h"

#include "datasets/images/image_decoder_backends.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>

// https://netpbm.sourceforge.net/doc/pgm.html
namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

struct NetpbmHeader {
    int channels = 1;
    ImageSize size;
    std::uint32_t maxValue = 0;   ///< The value that represents white.
    std::size_t pixelOffset = 0;  ///< Byte offset of the pixel data.
};

bool isSpace(std::uint8_t character)
{
    return character == ' ' || (character >= '\t' && character <= '\r');
}

/// Parses the next header number, skipping whitespace and comments, and advances \p at past it.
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
    for (; at < file.size() && file[at] >= '0' && file[at] <= '9' && value <= kMax; ++at) {
        value = 10 * value + (file[at] - '0');
    }
    return at == first || value > kMax ? std::nullopt : std::optional(value);
}

/// Returns nullopt if the file is damaged or is not a binary PGM or PPM file.
std::optional<NetpbmHeader> readNetpbmHeader(Bytes file)
{
    if (file.size() < 3 || (file[1] != '5' && file[1] != '6')) {
        return std::nullopt;
    }
    NetpbmHeader header;
    header.channels = file[1] == '5' ? 1 : 3;
    std::size_t at = 2;
    std::array<std::uint32_t, 3> numbers{};
    for (std::uint32_t& number : numbers) {
        const std::optional<std::uint32_t> found = nextNetpbmNumber(file, at);
        if (!found || *found == 0) {
            return std::nullopt;
        }
        number = *found;
    }
    header.size = {int(numbers[1]), int(numbers[0])};
    header.maxValue = numbers[2];
    header.pixelOffset = at + 1;
    return header;
}

/// Decoder for 16-bit PGM and PPM files. It reads rows directly from the file's content.
class Netpbm16Decoder final : public ImageDecoder {
public:
    Netpbm16Decoder(const NetpbmHeader& header, Bytes file)
        : m_header(header),
          m_pixels(file.subspan(header.pixelOffset))
    {}

    [[nodiscard]] ImageSize size() const override { return m_header.size; }
    [[nodiscard]] std::uint64_t requiredMemory() const override { return 0; }
    Result<void> decode() override { return {}; }
    [[nodiscard]] ImageSize decodedSize() const override { return m_header.size; }
    [[nodiscard]] bool is16Bit() const override { return true; }
    void readRow(int row, std::span<std::uint16_t> planes) const override
    {
        const auto width = std::size_t(m_header.size.width);
        const auto channels = std::size_t(m_header.channels);
        const std::uint8_t* value = m_pixels.data() + 2 * channels * width * std::size_t(row);
        for (std::size_t x = 0; x < width; ++x) {
            for (std::size_t channel = 0; channel < channels; ++channel, value += 2) {
                planes[channel * width + x] = scaleToFullRange(std::uint32_t(value[0]) << 8U | value[1]);
            }
        }
        for (std::size_t channel = channels; channel < 3; ++channel) {
            std::copy_n(planes.begin(), width, planes.begin() + std::ptrdiff_t(channel * width));
        }
    }

private:
    [[nodiscard]] std::uint16_t scaleToFullRange(std::uint32_t value) const
    {
        constexpr std::uint32_t kWhite = 0xFFFF;
        return std::uint16_t(std::min(value, m_header.maxValue) * kWhite / m_header.maxValue);
    }

    NetpbmHeader m_header;
    Bytes m_pixels;
};

}  // namespace

bool isNetpbm16(Bytes file)
{
    const std::optional<NetpbmHeader> header = readNetpbmHeader(file);
    return header && header->maxValue > 0xFF && header->maxValue <= 0xFFFF;
}

Result<std::unique_ptr<ImageDecoder>> openNetpbm16(Bytes file)
{
    const NetpbmHeader header = *readNetpbmHeader(file);
    const std::uint64_t bytes =
        std::uint64_t(2 * header.channels) * std::uint64_t(header.size.height) * std::uint64_t(header.size.width);
    if (header.pixelOffset > file.size() || file.size() - header.pixelOffset < bytes) {
        return truncatedImageError();
    }
    return std::unique_ptr<ImageDecoder>(std::make_unique<Netpbm16Decoder>(header, file));
}

}  // namespace gossip::datasets
