// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/qimage_decoder.h"

#include "datasets/images/image_decoder_backends.h"

#include <QTransform>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace gossip::datasets {
namespace {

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

}  // namespace

Result<void> QImageDecoder::setImage(QImage image, int orientation)
{
    m_image = turnedUpright(std::move(image), orientation);
    if (m_image.isNull()) {
        return damagedImageError();
    }
    return {};
}

void QImageDecoder::readRow(int row, std::span<double> planes) const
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
    line.convertTo(m_image.hasAlphaChannel() ? QImage::Format_ARGB32 : QImage::Format_RGB32);
    const auto* colors = reinterpret_cast<const QRgb*>(line.constScanLine(0));
    if (!m_image.hasAlphaChannel()) {
        for (std::size_t x = 0; x < width; ++x) {
            planes[x] = qRed(colors[x]);
            planes[width + x] = qGreen(colors[x]);
            planes[2 * width + x] = qBlue(colors[x]);
        }
        return;
    }
    for (std::size_t x = 0; x < width; ++x) {
        const int alpha = qAlpha(colors[x]);
        const auto onWhite = [alpha](int value) { return (value * alpha + 255 * (255 - alpha) + 127) / 255; };
        planes[x] = onWhite(qRed(colors[x]));
        planes[width + x] = onWhite(qGreen(colors[x]));
        planes[2 * width + x] = onWhite(qBlue(colors[x]));
    }
}

}  // namespace gossip::datasets
