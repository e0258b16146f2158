// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_decoder.h"

#include "datasets/images/image_decoder_backends.h"

#include <QBuffer>
#include <QByteArray>
#include <QImage>
#include <QImageReader>
#include <QPixelFormat>
#include <QThread>
#include <QTransform>

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdlib>
#include <limits>
#include <utility>

namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

/// Large JPEG images are downscaled towards this many pixels while decoding, which takes a third of the time. The
/// factor does not depend on the sample size, so duplicates keep equal hashes.
constexpr std::uint64_t kJpegDownscalePixels = std::uint64_t{4} << 20U;

/// Returns Qt's name for a format. Other formats that Qt supports are never requested.
const char* qtFormatName(ImageFileFormat kind)
{
    switch (kind) {
    case ImageFileFormat::jpeg:
        return "jpeg";
    case ImageFileFormat::bmp:
        return "bmp";
    case ImageFileFormat::netpbm:
        return "ppm";
    case ImageFileFormat::webp:
        return "webp";
    default:
        return "";
    }
}

/// Qt treats the first thread that uses it as the main thread and ties its plugins to it. Static initialization ensures
/// that this is the program's main thread and not a decoding thread.
[[maybe_unused]] const QThread* const kQtMainThread = QThread::currentThread();

/// Drops Qt's messages on this thread while it exists: a damaged file is reported once with its name, which the plugins
/// do not know. Logging rules would not do, because some of the messages have no category.
class QtSilence {
public:
    QtSilence()
    {
        [[maybe_unused]] static const bool isInstalled = installHandler();  // Runs only once.
        s_current = this;
    }
    ~QtSilence() { s_current = nullptr; }
    QtSilence(const QtSilence&) = delete;
    QtSilence& operator=(const QtSilence&) = delete;

    /// Returns true if libjpeg has run out of valid data. It then only warns, and makes up the remaining pixels.
    [[nodiscard]] bool hasLostPixels() const { return m_hasLostPixels; }

private:
    static bool installHandler()
    {
        s_next = qInstallMessageHandler(handle);
        return true;
    }
    static void handle(QtMsgType type, const QMessageLogContext& context, const QString& text)
    {
        if (s_current != nullptr && type != QtFatalMsg) {
            s_current->m_hasLostPixels |= text.contains(u"premature end of data") || text.contains(u"bad Huffman");
        } else if (const QtMessageHandler next = s_next) {
            next(type, context, text);
        }
    }

    static inline std::atomic<QtMessageHandler> s_next = nullptr;
    static inline thread_local QtSilence* s_current = nullptr;
    bool m_hasLostPixels = false;
};

/// Returns the formats that the installed Qt plugins can read. The first call configures Qt's image reader.
const QList<QByteArray>& supportedQtFormats()
{
    static const QList<QByteArray> kinds = [] {
        // Sizes are checked here before decoding. Qt's own limit is four times ours, because it counts 4 bytes for a
        // 1-byte gray pixel.
        QImageReader::setAllocationLimit(int(4 * (ImageDecoder::kMaxMemory >> 20U)));
        return QImageReader::supportedImageFormats();
    }();
    return kinds;
}

/// Returns the size to decode a JPEG image at: its size divided by 1, 2, 4 or 8.
QSize decodedSizeOf(QSize size)
{
    const std::uint64_t pixels = std::uint64_t(size.width()) * std::uint64_t(size.height());
    int divisor = 1;
    while (divisor < 8 && pixels / std::uint64_t(divisor * divisor) > kJpegDownscalePixels) {
        divisor *= 2;
    }
    return {std::max(1, size.width() / divisor), std::max(1, size.height() / divisor)};
}

/// Applies an EXIF orientation.
QImage turnedUpright(QImage image, int orientation)
{
    // The codes are listed at swapsAxes(). Each is done as a mirroring, which for 5 to 8 is followed by a clockwise
    // quarter turn.
    const bool flipsColumns = orientation == 2 || orientation == 3 || orientation == 7 || orientation == 8;
    const bool flipsRows = orientation == 3 || orientation == 4 || orientation == 5 || orientation == 8;
    image = std::move(image).mirrored(flipsColumns, flipsRows);
    return swapsAxes(orientation) ? image.transformed(QTransform().rotate(90)) : image;
}

class QtImageDecoder final : public ImageDecoder {
public:
    QtImageDecoder(ImageFileFormat kind, Bytes file)
        : m_kind(kind),
          m_file(QByteArray::fromRawData(reinterpret_cast<const char*>(file.data()), qsizetype(file.size()))),
          m_container(containerProperties(kind, file))
    {
        if (kind == ImageFileFormat::jpeg) {
            m_layout = jpegLayout(file);
        }
        // Qt 6.8 rejects a WebP file that is shorter than its header structure, which happens for single-color images.
        constexpr qsizetype kMinBytes = 64;
        if (kind == ImageFileFormat::webp && m_file.size() < kMinBytes) {
            m_file = m_file.leftJustified(kMinBytes, '\0');
        }
    }

    /// Reads the header.
    Result<void> open(bool mayDownscale);
    Result<void> keepFullSize() override { return open(false); }
    [[nodiscard]] ImageSize size() const override { return m_size; }
    [[nodiscard]] std::uint64_t requiredMemory() const override { return m_memory; }
    Result<void> decode() override;
    [[nodiscard]] ImageSize decodedSize() const override { return {m_image.height(), m_image.width()}; }
    [[nodiscard]] PixelProperties properties() const override { return {.hasUnusedContent = m_container.isAnimated}; }
    void readRow(int row, std::span<double> planes) const override;

private:
    [[nodiscard]] std::uint64_t estimateMemory(const QImageReader& reader, QSize storedSize) const;
    [[nodiscard]] QImage read(const QByteArray& file) const;
    [[nodiscard]] QImage readWithPadding(char filling) const;

    ImageFileFormat m_kind;
    QByteArray m_file;
    ContainerProperties m_container;
    JpegLayout m_layout;
    QSize m_scaled;  ///< Size to decode at; empty for the original size.
    ImageSize m_size;
    std::uint64_t m_memory = 0;
    QImage m_image;
};

Result<void> QtImageDecoder::open(bool mayDownscale)
{
    QtSilence silence;
    QBuffer buffer(&m_file);
    buffer.open(QIODevice::ReadOnly);
    QImageReader reader(&buffer, qtFormatName(m_kind));
    QSize size = reader.size();
    if (m_kind == ImageFileFormat::bmp && size.width() > 0 && size.height() > std::numeric_limits<int>::min()) {
        size.setHeight(std::abs(size.height()));  // Qt passes on the negative height that marks top-down rows.
    }
    if (size.isEmpty()) {
        return damagedImageError();
    }
    const bool isTurned =
        swapsAxes(m_container.orientation) || reader.transformation().testFlag(QImageIOHandler::TransformationRotate90);
    m_size = isTurned ? ImageSize{size.width(), size.height()} : ImageSize{size.height(), size.width()};

    m_scaled = {};
    if (m_kind == ImageFileFormat::jpeg && mayDownscale && decodedSizeOf(size) != size) {
        m_scaled = decodedSizeOf(size);
    }
    m_memory = estimateMemory(reader, size);
    return checkDecodeMemory(m_size, m_memory);
}

/// Returns the number of bytes that decode() needs.
std::uint64_t QtImageDecoder::estimateMemory(const QImageReader& reader, QSize storedSize) const
{
    const std::uint64_t pixels = std::uint64_t(storedSize.width()) * std::uint64_t(storedSize.height());
    const QImage::Format format = reader.imageFormat();
    const int bitsPerPixel = format == QImage::Format_Invalid ? 32 : QImage::toPixelFormat(format).bitsPerPixel();
    std::uint64_t bytes = pixels * std::uint64_t(bitsPerPixel) / 8;
    if (!m_scaled.isEmpty()) {
        bytes = bytes * std::uint64_t(m_scaled.width()) * std::uint64_t(m_scaled.height()) / pixels;
    }
    const bool isJpeg = m_kind == ImageFileFormat::jpeg;
    if (isJpeg && m_layout.isMultiScan) {
        // libjpeg keeps a 16-bit DCT coefficient for every value until the last scan, even when it downscales.
        bytes += 2 * pixels * std::uint64_t(m_layout.channels);
    }
    std::uint64_t copies = 1;
    if (m_container.orientation != 1 || reader.transformation() != QImageIOHandler::TransformationNone) {
        ++copies;  // Applying the orientation makes a copy.
    }
    if (isJpeg && !m_layout.hasEndMarker) {
        ++copies;  // The truncation check in decode() reads the image twice.
    }
    return bytes * copies;
}

/// Returns a null image if \p file is damaged.
QImage QtImageDecoder::read(const QByteArray& file) const
{
    QtSilence silence;
    QBuffer buffer;
    buffer.setData(file);
    buffer.open(QIODevice::ReadOnly);
    QImageReader reader(&buffer, qtFormatName(m_kind));
    reader.setAutoTransform(true);
    if (!m_scaled.isEmpty()) {
        reader.setScaledSize(m_scaled);
    }
    QImage image = reader.read();
    // A file without an end marker is checked by decode().
    if (silence.hasLostPixels() && m_layout.hasEndMarker) {
        return {};
    }
    return turnedUpright(std::move(image), m_container.orientation);
}

/// Decodes the file with filler bytes and an end marker appended.
QImage QtImageDecoder::readWithPadding(char filling) const
{
    constexpr qsizetype kFillerBytes = 4096;
    return read(m_file + QByteArray(kFillerBytes, filling) + QByteArrayLiteral("\xFF\xD9"));
}

Result<void> QtImageDecoder::decode()
{
    if (m_kind == ImageFileFormat::jpeg && !m_layout.hasEndMarker) {
        // A progressive file is a blurred image after any of its scans. A writer that sets the file's size first leaves
        // zeros, which pass for pixels.
        if (m_layout.isMultiScan || m_file.endsWith(QByteArray(2, '\0'))) {
            return truncatedImageError();
        }
        // Qt silently fills missing pixels with gray. Some cameras omit only the end marker, so decode with two
        // different fillers: if the results are equal, no pixels are missing.
        m_image = readWithPadding('\x55');
        if (m_image != readWithPadding('\x2A')) {
            return truncatedImageError();
        }
    } else {
        m_image = read(m_file);
    }
    if (m_image.isNull()) {
        return damagedImageError();
    }
    return {};
}

void QtImageDecoder::readRow(int row, std::span<double> planes) const
{
    const auto width = std::size_t(m_image.width());
    const uchar* pixels = m_image.constScanLine(row);
    if (m_image.format() == QImage::Format_Grayscale8) {
        for (std::size_t plane = 0; plane < 3; ++plane) {
            std::copy_n(pixels, width, planes.begin() + std::ptrdiff_t(plane * width));
        }
        return;
    }
    // Convert one row at a time, because a converted copy of the whole image could be four times its size.
    QImage line(pixels, m_image.width(), 1, m_image.bytesPerLine(), m_image.format());
    line.setColorTable(m_image.colorTable());
    line.convertTo(QImage::Format_ARGB32);
    const auto* colors = reinterpret_cast<const QRgb*>(line.constScanLine(0));
    for (std::size_t x = 0; x < width; ++x) {
        const int alpha = qAlpha(colors[x]);
        const auto onWhite = [alpha](int value) { return (value * alpha + 255 * (255 - alpha) + 127) / 255; };
        planes[x] = onWhite(qRed(colors[x]));
        planes[width + x] = onWhite(qGreen(colors[x]));
        planes[2 * width + x] = onWhite(qBlue(colors[x]));
    }
}

}  // namespace

Result<std::string> imageDecoderVersion()
{
    return "Qt " + std::string(qVersion()) + ": " + supportedQtFormats().join(' ').toStdString() + "; " +
           tiffLibraryVersion();
}

Result<std::unique_ptr<ImageDecoder>> openWithQt(ImageFileFormat kind, Bytes file)
{
    if (!supportedQtFormats().contains(qtFormatName(kind))) {
        return error(GOSSIP_TEXT("The Qt plug-in for %1 images is missing: install qt6-image-formats-plugins"),
                     {qtFormatName(kind)});
    }
    auto image = std::make_unique<QtImageDecoder>(kind, file);
    GOSSIP_TRY(image->open(true));
    return std::unique_ptr<ImageDecoder>(std::move(image));
}

}  // namespace gossip::datasets
