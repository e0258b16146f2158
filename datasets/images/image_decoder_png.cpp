// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's PNG reader is not used because it lets libpng print its errors to stderr.
#include "datasets/images/image_decoder_backends.h"
#include "datasets/images/raster_decoder.h"

#include <png.h>

#include <algorithm>
#include <csetjmp>
#include <utility>

namespace gossip::datasets {
namespace {

class PngDecoder final : public RasterDecoder {
public:
    explicit PngDecoder(std::span<const std::uint8_t> file) : m_unread(file) {}
    ~PngDecoder() override { png_destroy_read_struct(&m_png, &m_info, nullptr); }
    PngDecoder(const PngDecoder&) = delete;
    PngDecoder& operator=(const PngDecoder&) = delete;

    /// Reads the header.
    Result<void> open();

private:
    /// Runs calls of libpng, and returns false if one fails. libpng then jumps out of \p calls, which must therefore
    /// not own anything.
    template <class Calls>
    bool attempt(const Calls& calls)
    {
        if (setjmp(png_jmpbuf(m_png)) != 0) {
            return false;
        }
        calls();
        return true;
    }
    static void readBytes(png_structp png, png_bytep to, std::size_t count);
    Result<void> readValues(Values& values) override;

    std::span<const std::uint8_t> m_unread;
    png_structp m_png = nullptr;
    png_infop m_info = nullptr;
    int m_passes = 1;  ///< An interlaced image has seven.
};

void PngDecoder::readBytes(png_structp png, png_bytep to, std::size_t count)
{
    std::span<const std::uint8_t>& unread = static_cast<PngDecoder*>(png_get_io_ptr(png))->m_unread;
    if (count > unread.size()) {
        png_longjmp(png, 1);
    }
    std::copy_n(unread.begin(), count, to);
    unread = unread.subspan(count);
}

Result<void> PngDecoder::open()
{
    const ContainerProperties container = containerProperties(ImageFileFormat::png, m_unread);
    const auto jumpOnError = [](png_structp png, png_const_charp) { png_longjmp(png, 1); };
    const auto ignoreWarning = [](png_structp, png_const_charp) {};
    m_png = png_create_read_struct(PNG_LIBPNG_VER_STRING, nullptr, jumpOnError, ignoreWarning);
    m_info = png_create_info_struct(m_png);
    const auto readHeader = [this] {
        constexpr png_uint_32 kMaxSide = 1U << 24U;  // libpng's own limit of a million is too low for line scans.
        png_set_read_fn(m_png, this, readBytes);
        png_set_user_limits(m_png, kMaxSide, kMaxSide);
        png_set_keep_unknown_chunks(m_png, PNG_HANDLE_CHUNK_NEVER, nullptr, -1);  // Skips profiles and texts.
        png_read_info(m_png, m_info);
        png_set_expand(m_png);  // Resolves palettes, transparent colors and depths below 8 bits.
        png_set_swap(m_png);    // Makes 16-bit values little-endian.
        m_passes = png_set_interlace_handling(m_png);
        png_read_update_info(m_png, m_info);
    };
    if (m_info == nullptr || !attempt(readHeader)) {
        return damagedImageError();
    }
    RasterLayout layout;
    layout.size = {int(png_get_image_height(m_png, m_info)), int(png_get_image_width(m_png, m_info))};
    layout.orientation = container.orientation;
    layout.bits = png_get_bit_depth(m_png, m_info);
    layout.channels = png_get_channels(m_png, m_info);
    layout.colors = layout.channels >= 3 ? 3 : 1;
    if (layout.channels > layout.colors) {
        layout.alpha = RasterLayout::Alpha::straight;
    }
    layout.hasMorePages = container.isAnimated;
    return setLayout(std::move(layout));
}

Result<void> PngDecoder::readValues(Values& values)
{
    png_bytep first = std::visit([](auto& typed) { return reinterpret_cast<png_bytep>(typed.data()); }, values);
    const std::size_t rowBytes = png_get_rowbytes(m_png, m_info);
    const bool isRead = attempt([&] {
        for (int pass = 0; pass < m_passes; ++pass) {
            for (int row = 0; row < layout().size.height; ++row) {
                png_read_row(m_png, first + std::size_t(row) * rowBytes, nullptr);
            }
        }
    });
    if (!isRead) {
        return damagedImageError();
    }
    return {};
}

}  // namespace

Result<std::unique_ptr<ImageDecoder>> openPng(std::span<const std::uint8_t> file)
{
    auto image = std::make_unique<PngDecoder>(file);
    GOSSIP_TRY(image->open());
    return std::unique_ptr<ImageDecoder>(std::move(image));
}

}  // namespace gossip::datasets
