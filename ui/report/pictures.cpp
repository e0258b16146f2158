// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/pictures.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kAbreast = 6;
constexpr double kBetweenPictures = 12.0;
constexpr double kCaption = 34.0;
constexpr double kCaptionSize = 7.0;

}  // namespace

QImage imageOf(const gossip::report::Pictures& pictures, std::size_t number)
{
    const std::vector<std::uint8_t>& pixels = pictures.pictures[number].pixels;
    const gossip::ImageShape& shape = pictures.shape;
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

std::vector<Piece> picturePieces(const gossip::report::Pictures& pictures, double width, const ReportLanguage& language)
{
    const double side = (width - kBetweenPictures * double(kAbreast - 1)) / double(kAbreast);
    std::vector<Piece> pieces;
    for (std::size_t first = 0; first < pictures.pictures.size(); first += kAbreast) {
        const auto draw = [&pictures, &language, first, side](const QRectF& place, Paper& paper) {
            const std::size_t end = std::min(first + kAbreast, pictures.pictures.size());
            for (std::size_t i = first; i < end; ++i) {
                const QImage image = imageOf(pictures, i);
                const double scale = side / double(std::max(image.width(), image.height()));
                const QPointF corner(place.left() + double(i - first) * (side + kBetweenPictures), place.top());
                paper.painter().drawImage(QRectF(kUnits * corner, kUnits * scale * QSizeF(image.size())), image);
                SetText(language.text(pictures.pictures[i].truth), side,
                        {.size = kCaptionSize, .isBold = true, .leading = 1.3})
                    .draw(corner + QPointF(0.0, side + 4.0), paper);
                SetText(language.text(pictures.pictures[i].taken), side,
                        {.size = kCaptionSize, .colour = QStringLiteral("muted"), .leading = 1.3})
                    .draw(corner + QPointF(0.0, side + 14.0), paper);
            }
        };
        pieces.push_back({.height = side + kCaption, .gap = 10.0, .draw = draw});
    }
    return pieces;
}

}  // namespace gossip::ui
