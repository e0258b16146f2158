// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/image_grid_layout.h"

#include "ui/report/figures.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kImagesPerRow = 6;
constexpr double kBetweenImages = 12.0;
constexpr double kCaptionHeight = 34.0;
constexpr double kCaptionSize = 7.0;
// The lengths to which captions are shortened, in image widths, so that they do not run into each other.
constexpr double kBoldRoom = 0.9;
constexpr double kTwoLinesRoom = 2.0;

}  // namespace

QImage planarImage(const std::vector<std::uint8_t>& pixels, const gossip::ImageShape& shape)
{
    const std::size_t plane = std::size_t(shape.width) * std::size_t(shape.height);
    QImage image(shape.width, shape.height, QImage::Format_RGB32);
    for (int row = 0; row < shape.height; ++row) {
        for (int column = 0; column < shape.width; ++column) {
            const std::size_t at = std::size_t(row) * std::size_t(shape.width) + std::size_t(column);
            const auto value = [&](int channel) { return int(pixels[plane * std::size_t(channel) + at]); };
            image.setPixel(column, row,
                           shape.channels >= 3 ? qRgb(value(0), value(1), value(2))
                                               : qRgb(value(0), value(0), value(0)));
        }
    }
    return image;
}

std::vector<LayoutItem> layoutImageGrid(const gossip::report::ImageGrid& images, double width,
                                        const ReportLanguage& language)
{
    const double side = (width - kBetweenImages * double(kImagesPerRow - 1)) / double(kImagesPerRow);
    std::vector<LayoutItem> items;
    for (std::size_t first = 0; first < images.images.size(); first += kImagesPerRow) {
        const auto draw = [&images, &language, first, side](const QRectF& rect, Canvas& canvas) {
            const std::size_t end = std::min(first + kImagesPerRow, images.images.size());
            for (std::size_t i = first; i < end; ++i) {
                const QImage image = planarImage(images.images[i].pixels, images.shape);
                const double scale = side / double(std::max(image.width(), image.height()));
                const QPointF corner(rect.left() + double(i - first) * (side + kBetweenImages), rect.top());
                canvas.painter().drawImage(
                    QRectF(kUnitsPerPoint * corner, kUnitsPerPoint * scale * QSizeF(image.size())), image);
                TextLayout(elideToWidth(language.text(images.images[i].trueLabel), kCaptionSize, kBoldRoom * side),
                           side, {.size = kCaptionSize, .isBold = true, .leading = 1.3})
                    .draw(corner + QPointF(0.0, side + 4.0), canvas);
                TextLayout(elideToWidth(language.text(images.images[i].prediction), kCaptionSize, kTwoLinesRoom * side),
                           side, {.size = kCaptionSize, .color = QStringLiteral("muted"), .leading = 1.3})
                    .draw(corner + QPointF(0.0, side + 14.0), canvas);
            }
        };
        items.push_back({.height = side + kCaptionHeight, .gap = 10.0, .draw = draw});
    }
    return items;
}

}  // namespace gossip::ui
