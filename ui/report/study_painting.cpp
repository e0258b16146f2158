// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/study_painting.h"

#include "ui/report/figures.h"

#include <QPainter>

#include <algorithm>
#include <array>

namespace gossip::ui {

void paintStudyChart(QPainter& painter, const QRectF& rect, const StudyPage::Chart& chart, StudyArm mainArm,
                     const StudyPaintStyle& style)
{
    const double size = style.textSize;
    double left = rect.left();
    const double valueWidth = 8.0 * size;  // Every label fits, so that charts of rates get the same scale.
    for (const StudyPage::Bar& bar : chart.bars) {
        left = std::max(left, rect.left() + reportTextWidth(style.text(bar.label), size, true) + size);
    }
    const double length = std::max(0.0, rect.right() - left - valueWidth - size);
    const auto xOf = [&](double value) { return left + length * std::clamp(value / chart.axisMax, 0.0, 1.0); };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(1.0 / kUnitsPerPoint, 1.0 / kUnitsPerPoint);
    Canvas canvas(painter, style.isDark);
    const double rowHeight = rect.height() / double(kStudyArms.size());
    for (std::size_t row = 0; row < chart.bars.size(); ++row) {
        const StudyPage::Bar& bar = chart.bars[row];
        const bool isMain = bar.arm == mainArm;
        const QString ink = QStringLiteral("ink");
        const QString primary = QStringLiteral("primary");
        const double y = rect.top() + (double(row) + 0.5) * rowHeight;
        const double baseline = y + kBaselineBelowMiddle * size;
        canvas.drawText({rect.left(), baseline}, style.text(bar.label), {.size = size, .color = ink, .isBold = isMain});
        const QString barColor = isMain ? primary : QStringLiteral("isolated");
        const bool isPale = bar.arm == StudyArm::centralized && !isMain;
        canvas.fillRect({left, y - 0.3 * rowHeight, xOf(bar.value.mean) - left, 0.6 * rowHeight}, barColor,
                        isPale ? 0.5 : 1.0);
        const auto [low, high] = bar.value.interval.value_or(ConfidenceInterval{bar.value.mean, bar.value.mean});
        canvas.drawPolyline({{xOf(low), y}, {xOf(high), y}}, {.color = ink, .width = 0.1 * size, .opacity = 0.7});
        canvas.drawText({xOf(std::max(high, bar.value.mean)) + 0.6 * size, baseline},
                        style.text(bar.textWithInterval()),
                        {.size = size, .color = isMain ? primary : ink, .isBold = true});
    }
    painter.restore();
}

QImage planarImage(const std::vector<std::uint8_t>& pixels, const ImageShape& shape)
{
    const std::size_t plane = std::size_t(shape.width) * std::size_t(shape.height);
    QImage image(shape.width, shape.height, QImage::Format_RGB32);
    for (int row = 0; row < shape.height; ++row) {
        for (int column = 0; column < shape.width; ++column) {
            const std::size_t at = std::size_t(row) * std::size_t(shape.width) + std::size_t(column);
            const auto value = [&](int channel) { return int(pixels[plane * std::size_t(channel) + at]); };
            if (shape.channels >= 3) {
                image.setPixel(column, row, qRgb(value(0), value(1), value(2)));
            } else {
                image.setPixel(column, row, qRgb(value(0), value(0), value(0)));
            }
        }
    }
    return image;
}

std::vector<QRectF> studyImagePlaces(const StudyImages& images, double width, double textSize)
{
    const double pitch = width / 9.3;  // There are at most nine images, and two gaps between their groups.
    // Each outcome's group starts at a fixed multiple of the pitch, so that its title has room even above few images.
    constexpr std::array kGroupStarts{0.0, 3.15, 6.3};
    std::vector<QRectF> places;
    double left = 0.0;
    for (const StudyImage& image : images) {
        left = std::max(left, pitch * kGroupStarts[std::size_t(image.outcome)]);
        const QSizeF size =
            QSizeF(image.shape.width, image.shape.height).scaled(0.96 * pitch, 1.2 * pitch, Qt::KeepAspectRatio);
        places.emplace_back(QPointF(left, 1.9 * textSize), size);
        left += pitch;
    }
    return places;
}

void paintStudyImages(QPainter& painter, double width, const StudyImages& images, const StudyPage& page,
                      const StudyPaintStyle& style)
{
    const double size = style.textSize;
    const std::vector<QRectF> places = studyImagePlaces(images, width, size);
    for (std::size_t i = 0; i < images.size(); ++i) {
        painter.save();
        painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
        painter.drawImage(places[i], planarImage(images[i].pixels, images[i].shape));
        painter.scale(1.0 / kUnitsPerPoint, 1.0 / kUnitsPerPoint);
        Canvas canvas(painter, style.isDark);
        if (i == 0 || images[i].outcome != images[i - 1].outcome) {
            canvas.drawText({places[i].left(), 1.1 * size},
                            style.text(page.imageTitles[std::size_t(images[i].outcome)]),
                            {.size = 1.1 * size, .isBold = true});
        }
        canvas.drawText(places[i].bottomLeft() + QPointF(0.0, 1.3 * size),
                        elideToWidth(QString::fromStdString(images[i].caption), 0.95 * size, width / 9.5),
                        {0.95 * size, QStringLiteral("muted")});
        painter.restore();
    }
}

}  // namespace gossip::ui
