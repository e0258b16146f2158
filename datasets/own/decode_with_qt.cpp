// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/decode.h"

#include "datasets/own/decode_parts.h"

#include <QBuffer>
#include <QByteArray>
#include <QImage>
#include <QImageReader>
#include <QLoggingCategory>
#include <QPixelFormat>
#include <QThread>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

/// Large photographs are decoded to fewer pixels than this, which takes a third of the time. Depends on the picture
/// only, not on what becomes of it: copies stay copies.
constexpr std::uint64_t kEnoughPixels = std::uint64_t{4} << 20U;

/// Qt's name for each kind; other kinds that it may read are not asked for.
const char* formatName(PictureKind kind)
{
    switch (kind) {
    case PictureKind::jpeg:
        return "jpeg";
    case PictureKind::png:
        return "png";
    case PictureKind::bmp:
        return "bmp";
    case PictureKind::netpbm:
        return "ppm";
    case PictureKind::tiff:
        return "tiff";
    case PictureKind::webp:
        return "webp";
    default:
        return "";
    }
}

/// Qt takes the first thread that uses it for the one that outlives all others, and leaves its plug-ins to that: it
/// must be the program's own, not one that decodes.
[[maybe_unused]] const QThread* const kOwnThread = QThread::currentThread();

/// The kinds that Qt's plug-ins on this machine read. Sets Qt up on the first call.
const QList<QByteArray>& readableKinds()
{
    static const QList<QByteArray> kinds = [] {
        // Sizes are checked here, before anything is decoded. Qt counts 4 bytes for each grey pixel, which takes one.
        QImageReader::setAllocationLimit(int(4 * (Picture::kMostMemory >> 20U)));
        // A damaged file is told once, by its name; the plug-ins know no names.
        QLoggingCategory::setFilterRules(QStringLiteral("qt.gui.imageio*=false\nqt.imageformats*=false"));
        return QImageReader::supportedImageFormats();
    }();
    return kinds;
}

/// How a large photograph is made smaller while it is decoded: by 1, 2, 4 or 8.
QSize decodedSizeOf(QSize size)
{
    const std::uint64_t pixels = std::uint64_t(size.width()) * std::uint64_t(size.height());
    int by = 1;
    while (by < 8 && pixels / std::uint64_t(by * by) > kEnoughPixels) {
        by *= 2;
    }
    return {std::max(1, size.width() / by), std::max(1, size.height() / by)};
}

template <class Colour>
void intoPlanes(const Colour* pixels, std::size_t width, std::uint32_t white, std::span<std::uint16_t> planes)
{
    for (std::size_t x = 0; x < width; ++x) {
        const Colour colour = pixels[x];
        const auto onWhite = [&](std::uint32_t value) {
            return std::uint16_t((value * colour.alpha() + white * (white - colour.alpha()) + white / 2) / white);
        };
        planes[x] = onWhite(colour.red());
        planes[width + x] = onWhite(colour.green());
        planes[2 * width + x] = onWhite(colour.blue());
    }
}

/// QRgb with the names of QRgba64.
struct Rgb {
    QRgb value;
    [[nodiscard]] std::uint32_t red() const { return std::uint32_t(qRed(value)); }
    [[nodiscard]] std::uint32_t green() const { return std::uint32_t(qGreen(value)); }
    [[nodiscard]] std::uint32_t blue() const { return std::uint32_t(qBlue(value)); }
    [[nodiscard]] std::uint32_t alpha() const { return std::uint32_t(qAlpha(value)); }
};

bool isDeepFormat(QImage::Format format)
{
    return format == QImage::Format_Grayscale16 || QImage::toPixelFormat(format).bitsPerPixel() >= 64;
}

class QtPicture final : public Picture {
public:
    QtPicture(PictureKind kind, Bytes file)
        : m_kind(kind),
          m_file(QByteArray::fromRawData(reinterpret_cast<const char*>(file.data()), qsizetype(file.size())))
    {
        if (kind == PictureKind::jpeg) {
            m_layout = jpegLayout(file);
        }
        // Qt 6.8 refuses a WebP file that is shorter than its idea of a header, as that of a plain colour is.
        if (constexpr qsizetype kLeastBytes = 64; kind == PictureKind::webp && m_file.size() < kLeastBytes) {
            m_file = m_file.leftJustified(kLeastBytes, '\0');
        }
    }

    /// Reads the header.
    Result<void> open();
    [[nodiscard]] PictureSize size() const override { return m_size; }
    [[nodiscard]] std::uint64_t memory() const override { return m_memory; }
    Result<void> decode() override;
    [[nodiscard]] PictureSize decodedSize() const override { return {m_image.height(), m_image.width()}; }
    [[nodiscard]] bool isDeep() const override { return isDeepFormat(m_image.format()); }
    void readRow(int row, std::span<std::uint16_t> planes) const override;

private:
    [[nodiscard]] QImage read(const QByteArray& file) const;
    [[nodiscard]] QImage readWithEnd(char filling) const;

    PictureKind m_kind;
    QByteArray m_file;
    JpegLayout m_layout;
    QSize m_scaled;  ///< empty: as it is
    PictureSize m_size;
    std::uint64_t m_memory = 0;
    QImage m_image;
};

Result<void> QtPicture::open()
{
    QBuffer buffer(&m_file);
    buffer.open(QIODevice::ReadOnly);
    QImageReader reader(&buffer, formatName(m_kind));
    const QSize size = reader.size();
    if (size.isEmpty()) {
        return damaged();
    }
    const bool isTurned = reader.transformation().testFlag(QImageIOHandler::TransformationRotate90);
    m_size = isTurned ? PictureSize{size.width(), size.height()} : PictureSize{size.height(), size.width()};

    const std::uint64_t pixels = std::uint64_t(size.width()) * std::uint64_t(size.height());
    const QImage::Format format = reader.imageFormat();
    const auto bits =
        std::uint64_t(format == QImage::Format_Invalid ? 32 : QImage::toPixelFormat(format).bitsPerPixel());
    m_memory = pixels * bits / 8;
    if (m_kind == PictureKind::jpeg) {
        if (const QSize decoded = decodedSizeOf(size); decoded != size) {
            m_scaled = decoded;
            m_memory = m_memory * std::uint64_t(decoded.width()) * std::uint64_t(decoded.height()) / pixels;
        }
        m_memory += m_layout.inPasses ? 2 * pixels * std::uint64_t(m_layout.channels) : 0;
    }
    // Whoever turns it makes another one, and so does who finds out whether what is missing matters (decode).
    const bool isTransformed = reader.transformation() != QImageIOHandler::TransformationNone;
    const bool isCut = m_kind == PictureKind::jpeg && !m_layout.isWhole;
    m_memory *= 1U + (isTransformed ? 1U : 0U) + (isCut ? 1U : 0U);
    return checkMemory(m_size, m_memory);
}

QImage QtPicture::read(const QByteArray& file) const
{
    QBuffer buffer;
    buffer.setData(file);
    buffer.open(QIODevice::ReadOnly);
    QImageReader reader(&buffer, formatName(m_kind));
    reader.setAutoTransform(true);
    if (!m_scaled.isEmpty()) {
        reader.setScaledSize(m_scaled);
    }
    return reader.read();
}

/// With values that the picture does not have in place of its end.
QImage QtPicture::readWithEnd(char filling) const
{
    constexpr qsizetype kEnough = 4096;
    return read(m_file + QByteArray(kEnough, filling) + QByteArrayLiteral("\xFF\xD9"));
}

Result<void> QtPicture::decode()
{
    if (m_kind == PictureKind::jpeg && !m_layout.isWhole) {
        // Qt fills up with grey what is missing and says nothing. Some cameras leave out the end's marker only: then
        // all pixels are there, and it does not matter what comes behind them.
        m_image = readWithEnd('\x55');
        if (m_image != readWithEnd('\x2A')) {
            return cutOff();
        }
    } else {
        m_image = read(m_file);
    }
    return m_image.isNull() ? Result<void>(damaged()) : Result<void>();
}

void QtPicture::readRow(int row, std::span<std::uint16_t> planes) const
{
    const auto width = std::size_t(m_image.width());
    const uchar* pixels = m_image.constScanLine(row);
    const auto allFrom = [&](const auto* grey) {
        for (std::size_t plane = 0; plane < 3; ++plane) {
            std::copy_n(grey, width, planes.begin() + std::ptrdiff_t(plane * width));
        }
    };
    switch (m_image.format()) {
    case QImage::Format_Grayscale8:
        allFrom(pixels);
        return;
    case QImage::Format_Grayscale16:
        allFrom(reinterpret_cast<const quint16*>(pixels));
        return;
    default:
        break;
    }
    // One row at a time: a copy of the whole picture in another format may be four times its size.
    QImage line(pixels, m_image.width(), 1, m_image.bytesPerLine(), m_image.format());
    line.setColorTable(m_image.colorTable());
    if (isDeep()) {
        line.convertTo(QImage::Format_RGBA64);
        intoPlanes(reinterpret_cast<const QRgba64*>(line.constScanLine(0)), width, 0xFFFF, planes);
    } else {
        line.convertTo(QImage::Format_ARGB32);
        intoPlanes(reinterpret_cast<const Rgb*>(line.constScanLine(0)), width, 0xFF, planes);
    }
}

}  // namespace

Result<std::string> pictureReader()
{
    return "Qt " + std::string(qVersion()) + ": " + readableKinds().join(' ').toStdString();
}

Result<std::unique_ptr<Picture>> openByQt(PictureKind kind, Bytes file)
{
    if (!readableKinds().contains(formatName(kind))) {
        return error(GOSSIP_TEXT("It is a %1 picture, and Qt's plug-in for those is missing: install "
                                 "qt6-image-formats-plugins"),
                     {formatName(kind)});
    }
    auto picture = std::make_unique<QtPicture>(kind, file);
    if (const Result<void> opened = picture->open(); !opened) {
        return opened.error();
    }
    return std::unique_ptr<Picture>(std::move(picture));
}

}  // namespace gossip::datasets
