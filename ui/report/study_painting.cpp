// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/study_painting.h"

#include "ui/report/image_grid_layout.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

void paintStudyChart(QPainter& painter, const QRectF& rect, const StudyPage::Chart& chart,
                     std::optional<StudyArm> recommended, const StudyPaintStyle& style)
{
    const double size = style.textSize;
    double left = rect.left();
    double valueWidth = 3.0 * size;  // Every percentage fits, so that charts of rates get the same scale.
    for (const StudyPage::Bar& bar : chart.bars) {
        left = std::max(left, rect.left() + reportTextWidth(style.text(bar.label), size, true) + size);
        valueWidth = std::max(valueWidth, chart.isCost ? reportTextWidth(style.text(bar.text), size, true) : 0.0);
    }
    const double length = std::max(0.0, rect.right() - left - valueWidth - size);
    const auto xOf = [&](double value) { return left + length * std::clamp(value / chart.axisMax, 0.0, 1.0); };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(1.0 / kUnitsPerPoint, 1.0 / kUnitsPerPoint);
    Canvas canvas(painter, style.isDark);
    const double rowHeight = rect.height() / double(kStudyArms.size());
    for (const StudyPage::Bar& bar : chart.bars) {
        const bool isRecommended = bar.arm == recommended;
        const QString ink = QStringLiteral("ink");
        const QString primary = QStringLiteral("primary");
        const double y = rect.top() + (double(bar.arm) + 0.5) * rowHeight;
        const double baseline = y + 0.36 * size;
        canvas.drawText({rect.left(), baseline}, style.text(bar.label), {size, ink, isRecommended});
        canvas.fillRect({left, y - 0.3 * rowHeight, xOf(bar.value.mean) - left, 0.6 * rowHeight},
                        isRecommended ? primary : QStringLiteral("isolated"),
                        bar.arm == StudyArm::centralized && !isRecommended ? 0.5 : 1.0);
        const auto [low, high] = bar.value.interval.value_or(ConfidenceInterval{bar.value.mean, bar.value.mean});
        canvas.drawPolyline({{xOf(low), y}, {xOf(high), y}}, {ink, 0.1 * size, {}, 0.7});
        canvas.drawText({xOf(std::max(high, bar.value.mean)) + 0.6 * size, baseline}, style.text(bar.text),
                        {size, isRecommended ? primary : ink, true});
    }
    painter.restore();
}

void paintStudyImages(QPainter& painter, const QRectF& rect, const std::vector<StudyImage>& images, bool areFound,
                      bool isDark)
{
    const double side = std::min(rect.height(), rect.width() / 3.12);
    const QColor color = reportColor(areFound ? QStringLiteral("running") : QStringLiteral("failed"), isDark);
    // The marks are drawn in a circle of radius 1, because a font may lack their glyphs.
    const QList<QLineF> check{{-0.45, 0.0, -0.1, 0.35}, {-0.1, 0.35, 0.45, -0.35}};
    const QList<QLineF> cross{{-0.35, -0.35, 0.35, 0.35}, {-0.35, 0.35, 0.35, -0.35}};
    for (std::size_t i = 0; i < std::min<std::size_t>(images.size(), 3); ++i) {
        const QImage image = planarImage(images[i].pixels, images[i].shape);
        const QRectF box(rect.topLeft() + QPointF(1.06 * side * double(i), 0.0),
                         QSizeF(image.size()).scaled(side, side, Qt::KeepAspectRatio));
        painter.save();
        painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
        painter.drawImage(box, image);
        painter.translate(box.bottomRight() - 0.11 * QPointF(side, side));
        painter.scale(0.085 * side, 0.085 * side);
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawEllipse(QPointF(), 1.0, 1.0);
        painter.setPen(QPen(reportColor(QStringLiteral("panel"), isDark), 0.22, Qt::SolidLine, Qt::RoundCap));
        painter.drawLines(areFound ? check : cross);
        painter.restore();
    }
}

}  // namespace gossip::ui
