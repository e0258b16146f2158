// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_decoder.h"

#include "datasets/images/image_decoder_backends.h"
#include "datasets/images/qimage_decoder.h"

#include <QBuffer>
#include <QByteArray>
#include <QImage>
#include <QImageReader>
#include <QPixelFormat>
#include <QThread>

#include <atomic>
#include <cstdlib>
#include <limits>
#include <utility>

namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

/// Returns Qt's name for a format. Other formats that Qt supports are never requested.
const char* qtFormatName(ImageFileFormat kind)
{
    switch (kind) {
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
        s_isActive = true;
    }
    ~QtSilence() { s_isActive = false; }
    QtSilence(const QtSilence&) = delete;
    QtSilence& operator=(const QtSilence&) = delete;

private:
    static bool installHandler()
    {
        s_next = qInstallMessageHandler(handle);
        return true;
    }
    static void handle(QtMsgType type, const QMessageLogContext& context, const QString& text)
    {
        const QtMessageHandler next = s_next;
        if (next != nullptr && (!s_isActive || type == QtFatalMsg)) {
            next(type, context, text);
        }
    }

    static inline std::atomic<QtMessageHandler> s_next = nullptr;
    static inline thread_local bool s_isActive = false;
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

class QtImageDecoder final : public QImageDecoder {
public:
    QtImageDecoder(ImageFileFormat kind, Bytes file)
        : m_kind(kind),
          m_file(QByteArray::fromRawData(reinterpret_cast<const char*>(file.data()), qsizetype(file.size()))),
          m_container(containerProperties(kind, file))
    {
        // Qt 6.8 rejects a WebP file that is shorter than its header structure, which happens for single-color images.
        constexpr qsizetype kMinBytes = 64;
        if (kind == ImageFileFormat::webp && m_file.size() < kMinBytes) {
            m_file = m_file.leftJustified(kMinBytes, '\0');
        }
        // Photoshop counts the color masks as part of the header. They lie where Qt expects them after a short one.
        constexpr qsizetype kHeaderSizeAt = 14;
        const QByteArray headerSize = m_file.mid(kHeaderSizeAt, 4).toHex();
        constexpr qsizetype kBitsAt = 28;
        const bool hasPalette = m_file.size() <= kBitsAt || m_file.at(kBitsAt) < 16;
        if (kind == ImageFileFormat::bmp && !hasPalette && (headerSize == "34000000" || headerSize == "38000000")) {
            m_file[kHeaderSizeAt] = 40;
        }
    }

    /// Reads the header.
    Result<void> open();
    [[nodiscard]] ImageSize size() const override { return m_size; }
    [[nodiscard]] std::uint64_t requiredMemory() const override { return m_memory; }
    Result<void> decode() override;
    [[nodiscard]] PixelProperties properties() const override { return {.hasUnusedContent = m_container.isAnimated}; }

private:
    ImageFileFormat m_kind;
    QByteArray m_file;
    ContainerProperties m_container;
    ImageSize m_size;
    std::uint64_t m_memory = 0;
};

Result<void> QtImageDecoder::open()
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
    m_size = {size.height(), size.width()};
    if (swapsAxes(m_container.orientation)) {
        std::swap(m_size.height, m_size.width);
    }
    const QImage::Format format = reader.imageFormat();
    const int bitsPerPixel = format == QImage::Format_Invalid ? 32 : QImage::toPixelFormat(format).bitsPerPixel();
    const std::uint64_t bytes =
        std::uint64_t(size.width()) * std::uint64_t(size.height()) * std::uint64_t(bitsPerPixel) / 8;
    m_memory = m_container.orientation == 1 ? bytes : 2 * bytes;  // Applying the orientation makes a copy.
    return checkDecodeMemory(m_size, m_memory);
}

Result<void> QtImageDecoder::decode()
{
    QtSilence silence;
    QBuffer buffer(&m_file);
    buffer.open(QIODevice::ReadOnly);
    return setImage(QImageReader(&buffer, qtFormatName(m_kind)).read(), m_container.orientation);
}

}  // namespace

Result<std::string> imageDecoderVersion()
{
    return "Qt " + std::string(qVersion()) + ": " + supportedQtFormats().join(' ').toStdString() + "; " +
           tiffLibraryVersion() + "; " + jpegLibraryVersion();
}

Result<std::unique_ptr<ImageDecoder>> openWithQt(ImageFileFormat kind, Bytes file)
{
    if (!supportedQtFormats().contains(qtFormatName(kind))) {
        return error(GOSSIP_TEXT("The Qt plug-in for %1 images is missing: install qt6-image-formats-plugins"),
                     {qtFormatName(kind)});
    }
    auto image = std::make_unique<QtImageDecoder>(kind, file);
    GOSSIP_TRY(image->open());
    return std::unique_ptr<ImageDecoder>(std::move(image));
}

}  // namespace gossip::datasets
