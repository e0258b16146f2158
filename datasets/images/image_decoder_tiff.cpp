// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's TIFF plugin is not used because it ignores the tag PlanarConfiguration for 16-bit color: it reads the red plane
// into the first third of each row of a new QImage, and returns the rest as uninitialized memory.
#include "datasets/images/image_decoder_backends.h"
#include "datasets/images/raster_decoder.h"

#include <tiffio.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdarg>
#include <cstdio>
#include <cstring>
#include <limits>
#include <string_view>
#include <utility>

namespace gossip::datasets {
namespace {

/// A file in memory for libtiff, and the problems that libtiff has reported about it.
struct TiffStream {
    std::span<const std::uint8_t> file;
    std::uint64_t position = 0;
    bool hasError = false;
    bool isUnsupported = false;  ///< True if an error says that libtiff lacks a feature.
};

tmsize_t readTiffStream(thandle_t handle, void* to, tmsize_t bytes)
{
    TiffStream& stream = *static_cast<TiffStream*>(handle);
    const auto rest = stream.file.subspan(std::min<std::uint64_t>(stream.position, stream.file.size()));
    const std::size_t count = std::min(rest.size(), std::size_t(bytes));
    std::copy_n(rest.begin(), count, static_cast<std::uint8_t*>(to));
    stream.position += count;
    return tmsize_t(count);
}

toff_t seekTiffStream(thandle_t handle, toff_t offset, int from)
{
    TiffStream& stream = *static_cast<TiffStream*>(handle);
    stream.position = offset + (from == SEEK_SET ? 0 : from == SEEK_CUR ? stream.position : stream.file.size());
    return stream.position;
}

int mapTiffStream(thandle_t handle, void** base, toff_t* size)
{
    const TiffStream& stream = *static_cast<TiffStream*>(handle);
    *base = const_cast<std::uint8_t*>(stream.file.data());  // libtiff only reads it.
    *size = stream.file.size();
    return 1;
}

/// Like noteTiffWarning(), it returns 1 so that libtiff does not call its global handler, which prints the message.
int noteTiffError(TIFF* /*tiff*/, void* handle, const char* /*module*/, const char* format, va_list /*arguments*/)
{
    TiffStream& stream = *static_cast<TiffStream*>(handle);
    stream.hasError = true;
    for (const char* words : {"not supported", "not implemented", "not handle"}) {  // libtiff has no error codes.
        stream.isUnsupported = stream.isUnsupported || std::strstr(format, words) != nullptr;
    }
    return 1;
}

int noteTiffWarning(TIFF* /*tiff*/, void* handle, const char* module, const char* /*format*/, va_list /*arguments*/)
{
    // libjpeg only warns about corrupt data, and makes up the pixels.
    if (module != nullptr && std::string_view(module) == "JPEGLib") {
        static_cast<TiffStream*>(handle)->hasError = true;
    }
    return 1;
}

template <class Number>
double tiffNumberAt(const std::uint8_t* row, std::size_t index)
{
    Number number{};
    std::memcpy(&number, row + index * sizeof number, sizeof number);
    return double(number);
}

/// Converts IEEE 754 binary16.
double fromHalfPrecision(std::uint64_t bits)
{
    const auto exponent = int(bits >> 10U & 31U);
    const auto fraction = double(bits & 1023U);
    double magnitude = std::ldexp(fraction + (exponent == 0 ? 0.0 : 1024.0), std::max(exponent, 1) - 25);
    if (exponent == 31) {
        magnitude = fraction == 0.0 ? std::numeric_limits<double>::infinity() : std::nan("");
    }
    return (bits & 0x8000U) != 0 ? -magnitude : magnitude;
}

/// Returns one value of a decompressed row. libtiff has put values of whole bytes into this computer's byte order,
/// which is little-endian. All others are packed, the most significant bit first.
double tiffValueAt(const std::uint8_t* row, std::size_t index, const RasterLayout& layout)
{
    const auto bits = std::size_t(layout.bits);
    const bool isFloat = layout.number == RasterLayout::Number::floatingPoint;
    const bool isSigned = layout.number == RasterLayout::Number::signedInteger;
    if (isFloat && bits > 16) {
        return bits == 32 ? tiffNumberAt<float>(row, index) : tiffNumberAt<double>(row, index);
    }
    if (bits == 64) {
        return isSigned ? tiffNumberAt<std::int64_t>(row, index) : tiffNumberAt<std::uint64_t>(row, index);
    }
    const std::size_t firstByte = index * bits / 8;
    const std::size_t endBit = (index + 1) * bits;
    const std::size_t bytes = (endBit + 7) / 8 - firstByte;
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < bytes; ++i) {
        value = value << 8U | row[firstByte + (bits % 8 == 0 ? bytes - 1 - i : i)];
    }
    const std::uint64_t limit = std::uint64_t{1} << bits;
    value = value >> (8 - endBit % 8) % 8 & (limit - 1);
    if (isFloat) {
        return fromHalfPrecision(value);
    }
    return double(value) - (isSigned && value >= limit / 2 ? double(limit) : 0.0);
}

class TiffDecoder final : public RasterDecoder {
public:
    explicit TiffDecoder(std::span<const std::uint8_t> file) : m_stream{file} {}

    /// Reads the header.
    Result<void> open();

private:
    /// Returns a tag of the current page, or else its default value, or else \p otherwise.
    template <class Number>
    [[nodiscard]] Number tag(std::uint32_t id, Number otherwise = 0) const
    {
        TIFFGetFieldDefaulted(m_tiff.get(), id, &otherwise);
        return otherwise;
    }
    [[nodiscard]] bool isCameraRaw() const;
    [[nodiscard]] Error unsupportedVariant() const;
    [[nodiscard]] Error failure() const;
    Result<bool> selectFirstPage();
    Result<void> describeColors(RasterLayout& layout);
    Result<void> readValues(Values& values) override;
    template <class Value>
    bool readBlocks(std::vector<Value>& values);
    bool readConverted(std::vector<std::uint8_t>& values);

    TiffStream m_stream;
    std::unique_ptr<TIFF, decltype(&TIFFClose)> m_tiff{nullptr, TIFFClose};
    bool m_isConverted = false;  ///< True for color spaces such as CMYK, which libtiff converts to 8-bit RGB.
};

/// Camera RAW files are TIFF files whose first page is a preview of the sensor data in a subdirectory.
bool TiffDecoder::isCameraRaw() const
{
    constexpr std::uint16_t kLinearRaw = 34892;
    std::uint16_t count = 0;
    const std::uint64_t* offsets = nullptr;
    const std::uint8_t* version = nullptr;
    const auto photometric = tag<std::uint16_t>(TIFFTAG_PHOTOMETRIC);
    return photometric == PHOTOMETRIC_CFA || photometric == kLinearRaw ||
           TIFFGetField(m_tiff.get(), TIFFTAG_DNGVERSION, &version) != 0 ||
           ((tag<std::uint32_t>(TIFFTAG_SUBFILETYPE) & FILETYPE_REDUCEDIMAGE) != 0 &&
            TIFFGetField(m_tiff.get(), TIFFTAG_SUBIFD, &count, &offsets) != 0);
}

Error TiffDecoder::unsupportedVariant() const
{
    if (!m_tiff) {
        return unsupportedVariantError("TIFF");
    }
    const auto text = [this](std::uint32_t id) { return std::to_string(tag<std::uint16_t>(id)); };
    return unsupportedVariantError("TIFF, BitsPerSample " + text(TIFFTAG_BITSPERSAMPLE) + ", SampleFormat " +
                                   text(TIFFTAG_SAMPLEFORMAT) + ", Photometric " + text(TIFFTAG_PHOTOMETRIC) +
                                   ", Compression " + text(TIFFTAG_COMPRESSION));
}

/// Returns the reason why libtiff has failed.
Error TiffDecoder::failure() const
{
    if (m_stream.isUnsupported) {
        return unsupportedVariant();
    }
    TIFF* tiff = m_tiff.get();
    if (tiff != nullptr) {
        const std::uint32_t last = (TIFFIsTiled(tiff) != 0 ? TIFFNumberOfTiles(tiff) : TIFFNumberOfStrips(tiff)) - 1;
        if (TIFFGetStrileOffset(tiff, last) + TIFFGetStrileByteCount(tiff, last) > m_stream.file.size()) {
            return truncatedImageError();
        }
    }
    return damagedImageError();
}

/// Moves to the first page that is neither a thumbnail nor a mask. Returns true if there is another such page.
Result<bool> TiffDecoder::selectFirstPage()
{
    constexpr tdir_t kMaxDirectories = 100;
    std::vector<tdir_t> pages;
    tdir_t directory = 0;
    do {
        if ((tag<std::uint32_t>(TIFFTAG_SUBFILETYPE) & (FILETYPE_REDUCEDIMAGE | FILETYPE_MASK)) == 0) {
            pages.push_back(directory);
        }
    } while (pages.size() < 2 && ++directory < kMaxDirectories && TIFFReadDirectory(m_tiff.get()) != 0);
    if (TIFFSetDirectory(m_tiff.get(), pages.empty() ? 0 : pages.front()) == 0) {
        return damagedImageError();
    }
    return pages.size() > 1 || tag<std::uint32_t>(TIFFTAG_IMAGEDEPTH) > 1;
}

Result<void> TiffDecoder::describeColors(RasterLayout& layout)
{
    TIFF* tiff = m_tiff.get();
    auto photometric =
        tag<std::uint16_t>(TIFFTAG_PHOTOMETRIC, layout.channels >= 3 ? PHOTOMETRIC_RGB : PHOTOMETRIC_MINISBLACK);
    if (photometric == PHOTOMETRIC_YCBCR && tag<std::uint16_t>(TIFFTAG_COMPRESSION) == COMPRESSION_JPEG &&
        tag<std::uint16_t>(TIFFTAG_PLANARCONFIG) == PLANARCONFIG_CONTIG) {
        TIFFSetField(tiff, TIFFTAG_JPEGCOLORMODE, JPEGCOLORMODE_RGB);
        photometric = PHOTOMETRIC_RGB;
    }
    const bool isUnsigned = layout.number == RasterLayout::Number::unsignedInteger;
    if (photometric > PHOTOMETRIC_PALETTE) {
        std::array<char, 1024> reason{};
        TIFFRGBAImage converter{};
        if (!isUnsigned || layout.bits != 8 || TIFFRGBAImageBegin(&converter, tiff, 1, reason.data()) == 0) {
            return unsupportedVariant();
        }
        TIFFRGBAImageEnd(&converter);
        m_isConverted = true;
        layout.channels = layout.colors = 3;
        return {};
    }
    layout.colors = photometric == PHOTOMETRIC_RGB && layout.channels >= 3 ? 3 : 1;
    layout.isInverted = photometric == PHOTOMETRIC_MINISWHITE;
    std::uint16_t extras = 0;
    const std::uint16_t* meanings = nullptr;
    if (TIFFGetField(tiff, TIFFTAG_EXTRASAMPLES, &extras, &meanings) != 0 && extras > 0 &&
        layout.channels > layout.colors && meanings[0] != EXTRASAMPLE_UNSPECIFIED) {
        layout.alpha =
            meanings[0] == EXTRASAMPLE_ASSOCALPHA ? RasterLayout::Alpha::premultiplied : RasterLayout::Alpha::straight;
    }
    if (photometric == PHOTOMETRIC_PALETTE) {
        std::array<const std::uint16_t*, 3> maps{};
        if (!isUnsigned || layout.bits > 16 ||
            TIFFGetField(tiff, TIFFTAG_COLORMAP, maps.data(), &maps[1], &maps[2]) == 0) {
            return unsupportedVariant();
        }
        layout.palette.resize(std::size_t{1} << unsigned(layout.bits));
        // The colors should have 16 bits, but some programs write 8.
        const bool isWide = std::ranges::any_of(
            maps, [&](const std::uint16_t* map) { return *std::max_element(map, map + layout.palette.size()) > 0xFF; });
        for (std::size_t i = 0; i < layout.palette.size(); ++i) {
            for (std::size_t channel = 0; channel < 3; ++channel) {
                layout.palette[i][channel] = std::uint8_t(maps[channel][i] >> (isWide ? 8U : 0U));
            }
        }
    }
    return {};
}

Result<void> TiffDecoder::open()
{
    const std::unique_ptr<TIFFOpenOptions, decltype(&TIFFOpenOptionsFree)> options(TIFFOpenOptionsAlloc(),
                                                                                   TIFFOpenOptionsFree);
    TIFFOpenOptionsSetMaxSingleMemAlloc(options.get(), tmsize_t(kMaxMemory));
    TIFFOpenOptionsSetErrorHandlerExtR(options.get(), noteTiffError, &m_stream);
    TIFFOpenOptionsSetWarningHandlerExtR(options.get(), noteTiffWarning, &m_stream);
    m_tiff.reset(TIFFClientOpenExt(
        "image", "r", &m_stream, readTiffStream, [](thandle_t, void*, tmsize_t) { return tmsize_t{0}; }, seekTiffStream,
        [](thandle_t) { return 0; },
        [](thandle_t handle) { return toff_t(static_cast<TiffStream*>(handle)->file.size()); }, mapTiffStream,
        [](thandle_t, void*, toff_t) {}, options.get()));
    if (!m_tiff) {
        return failure();
    }
    if (isCameraRaw()) {
        return unsupportedFormatError("RAW");
    }
    GOSSIP_TRY_ASSIGN(const bool hasMorePages, selectFirstPage());

    RasterLayout layout;
    layout.hasMorePages = hasMorePages;
    layout.size = {int(tag<std::uint32_t>(TIFFTAG_IMAGELENGTH)), int(tag<std::uint32_t>(TIFFTAG_IMAGEWIDTH))};
    layout.orientation = tag<std::uint16_t>(TIFFTAG_ORIENTATION);
    layout.bits = tag<std::uint16_t>(TIFFTAG_BITSPERSAMPLE);
    layout.channels = tag<std::uint16_t>(TIFFTAG_SAMPLESPERPIXEL);
    if (layout.size.height <= 0 || layout.size.width <= 0 || layout.bits == 0 || layout.channels == 0) {
        return damagedImageError();
    }
    const auto format = tag<std::uint16_t>(TIFFTAG_SAMPLEFORMAT);
    layout.number = format == SAMPLEFORMAT_IEEEFP ? RasterLayout::Number::floatingPoint
                    : format == SAMPLEFORMAT_INT  ? RasterLayout::Number::signedInteger
                                                  : RasterLayout::Number::unsignedInteger;
    const bool hasKnownBits =
        layout.bits == 64 ||
        (format == SAMPLEFORMAT_IEEEFP ? layout.bits == 16 || layout.bits == 32 : layout.bits <= 32);
    const auto compression = tag<std::uint16_t>(TIFFTAG_COMPRESSION);
    if (!hasKnownBits || format > SAMPLEFORMAT_VOID || TIFFIsCODECConfigured(compression) == 0 ||
        (compression == COMPRESSION_JPEG && layout.bits != 8)) {
        return unsupportedVariant();
    }
    GOSSIP_TRY(describeColors(layout));
    TIFF* tiff = m_tiff.get();
    const auto blockBytes = double(TIFFIsTiled(tiff) != 0 ? TIFFTileSize64(tiff) : TIFFStripSize64(tiff));
    const double scratchBytes =
        m_isConverted ? 4.0 * (blockBytes + double(layout.size.height) * layout.size.width) : blockBytes;
    return setLayout(std::move(layout), scratchBytes);
}

/// Reads the strips or tiles. Each holds all channels of its pixels or, in a planar file, one channel.
template <class Value>
bool TiffDecoder::readBlocks(std::vector<Value>& values)
{
    TIFF* tiff = m_tiff.get();
    const RasterLayout& raster = layout();
    const auto height = std::size_t(raster.size.height);
    const auto width = std::size_t(raster.size.width);
    const bool isTiled = TIFFIsTiled(tiff) != 0;
    const std::size_t blockWidth = isTiled ? tag<std::uint32_t>(TIFFTAG_TILEWIDTH) : width;
    const std::size_t blockHeight = tag<std::uint32_t>(isTiled ? TIFFTAG_TILELENGTH : TIFFTAG_ROWSPERSTRIP);
    const std::size_t together =
        tag<std::uint16_t>(TIFFTAG_PLANARCONFIG) == PLANARCONFIG_SEPARATE ? 1 : raster.channels;
    const std::size_t rowBytes = (blockWidth * together * std::size_t(raster.bits) + 7) / 8;
    std::vector<std::uint8_t> block(isTiled ? TIFFTileSize64(tiff) : TIFFStripSize64(tiff));
    if (blockWidth == 0 || blockHeight == 0) {
        return false;
    }
    const auto readBlock = [&](std::size_t channel, std::size_t top, std::size_t left) {
        const auto y = std::uint32_t(top);
        const auto plane = std::uint16_t(channel);
        const tmsize_t bytes =
            isTiled ? TIFFReadEncodedTile(tiff, TIFFComputeTile(tiff, std::uint32_t(left), y, 0, plane), block.data(),
                                          std::ssize(block))
                    : TIFFReadEncodedStrip(tiff, TIFFComputeStrip(tiff, y, plane), block.data(), std::ssize(block));
        const std::size_t rows = std::min(blockHeight, height - top);
        if (bytes < 0 || m_stream.hasError || std::size_t(bytes) / rowBytes < rows) {
            return false;
        }
        const std::size_t count = std::min(blockWidth, width - left) * together;
        for (std::size_t row = 0; row < rows; ++row) {
            const std::uint8_t* from = block.data() + row * rowBytes;
            Value* to = values.data() + ((top + row) * width + left) * raster.channels + channel;
            const std::size_t step = raster.channels / together;
            if (step == 1 && sizeof(Value) <= 2 && std::size_t(raster.bits) == 8 * sizeof(Value)) {
                std::memcpy(to, from, count * sizeof(Value));
                continue;
            }
            for (std::size_t i = 0; i < count; ++i) {
                to[i * step] = Value(tiffValueAt(from, i, raster));
            }
        }
        return true;
    };
    for (std::size_t channel = 0; channel < raster.channels; channel += together) {
        for (std::size_t top = 0; top < height; top += blockHeight) {
            for (std::size_t left = 0; left < width; left += blockWidth) {
                if (!readBlock(channel, top, left)) {
                    return false;
                }
            }
        }
    }
    return true;
}

bool TiffDecoder::readConverted(std::vector<std::uint8_t>& values)
{
    std::vector<std::uint32_t> pixels(values.size() / 3);
    // Asking for the file's own orientation keeps the pixels in their stored order.
    if (TIFFReadRGBAImageOriented(m_tiff.get(), std::uint32_t(layout().size.width), std::uint32_t(layout().size.height),
                                  pixels.data(), layout().orientation, 1) == 0) {
        return false;
    }
    for (std::size_t i = 0; i < values.size(); ++i) {
        values[i] = std::uint8_t(pixels[i / 3] >> (8 * (i % 3)));
    }
    return !m_stream.hasError;
}

Result<void> TiffDecoder::readValues(Values& values)
{
    m_stream.hasError = m_stream.isUnsupported = false;  // Errors in tags that are not needed do no harm.
    const bool isRead = m_isConverted ? readConverted(std::get<std::vector<std::uint8_t>>(values))
                                      : std::visit([this](auto& typed) { return readBlocks(typed); }, values);
    return isRead ? Result<void>() : failure();
}

}  // namespace

Result<std::unique_ptr<ImageDecoder>> openTiff(std::span<const std::uint8_t> file)
{
    auto image = std::make_unique<TiffDecoder>(file);
    GOSSIP_TRY(image->open());
    return std::unique_ptr<ImageDecoder>(std::move(image));
}

std::string tiffLibraryVersion()
{
    return TIFFGetVersion();
}

}  // namespace gossip::datasets
