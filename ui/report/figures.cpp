// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figures.h"

#include "ui/report/figure_parts.h"

#include <QImage>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace gossip::ui {

namespace {

constexpr double kFigureTitleSize = 8.5;
constexpr int kHeatLevels = 6;

double titleHeightOf(const LocalizedText& title)
{
    return title.text.empty() ? 0.0 : 15.0;
}

/// Keeps \p count UTF-16 units from both ends of \p text, and puts "…" between them. It never splits a surrogate pair.
QString elideMiddle(const QString& text, qsizetype count)
{
    QString start = text.left(count - count / 2);
    if (!start.isEmpty() && start.back().isHighSurrogate()) {
        start.chop(1);
    }
    QString end = text.right(count / 2);
    if (!end.isEmpty() && end.front().isLowSurrogate()) {
        end.remove(0, 1);
    }
    return start + QChar(0x2026) + end;
}

}  // namespace

double centerWithin(double wanted, double length, double low, double high)
{
    return std::max(low + length / 2.0, std::min(wanted, high - length / 2.0));
}

QString elideToWidth(const QString& text, double size, double width)
{
    if (reportTextWidth(text, size) <= width) {
        return text;
    }
    // The middle is removed, because long names often differ only at the end.
    qsizetype count = 0;
    while (count < text.size() && reportTextWidth(elideMiddle(text, count + 1), size) <= width) {
        ++count;
    }
    return elideMiddle(text, count);
}

FigureHeight figureHeight(const report::Figure& figure, double width, const TextOf& text)
{
    return std::visit(
        [&](const auto& each) -> FigureHeight {
            const FigureHeight body = bodyHeight(each, width, text);
            return {titleHeightOf(each.title) + body.preferred, titleHeightOf(each.title) + body.minimum};
        },
        figure);
}

FigureLayout drawFigure(const report::Figure& figure, const QRectF& rect, const FigureContext& context)
{
    return std::visit(
        [&](const auto& each) {
            if (!each.title.text.empty()) {
                context.canvas.drawText({rect.left(), rect.top() + 9.0},
                                        elideToWidth(context.text(each.title), kFigureTitleSize, rect.width()),
                                        {.size = kFigureTitleSize, .isBold = true});
            }
            return drawBody(each, rect.adjusted(0.0, titleHeightOf(each.title), 0.0, 0.0), context);
        },
        figure);
}

FigureLayout layoutFigure(const report::Figure& figure, const QSizeF& size, const TextOf& text)
{
    QImage scratch(1, 1, QImage::Format_RGB32);
    QPainter painter(&scratch);
    Canvas canvas(painter);
    return drawFigure(figure, {QPointF(), size}, {canvas, text});
}

double labelWidth(const QString& text)
{
    return reportTextWidth(text, kFigureFontSize);
}

void drawLabel(const QPointF& at, const QString& text, double width, Qt::AlignmentFlag alignment, Canvas& canvas,
               const char* color, bool isBold)
{
    // Callers often pass the measured width of the text. The extra 0.1 keeps a rounding error from shortening it.
    if (!text.isEmpty()) {
        canvas.drawText(
            at + QPointF(0.0, kBaselineBelowMiddle * kFigureFontSize), elideToWidth(text, kFigureFontSize, width + 0.1),
            {.size = kFigureFontSize, .color = QLatin1String(color), .isBold = isBold, .alignment = alignment});
    }
}

double textRowHeight(const LocalizedText& text)
{
    return text.text.empty() ? 0.0 : kFigureTextRow;
}

void drawTitleBelow(const QString& title, const QRectF& rect, const QRectF& plot, Canvas& canvas)
{
    const double x =
        centerWithin(plot.center().x(), std::min(labelWidth(title), rect.width()), rect.left(), rect.right());
    drawLabel({x, rect.bottom() - kFigureTextRow / 2.0}, title, rect.width(), Qt::AlignHCenter, canvas, "muted");
}

void drawTitleLeft(const QString& title, const QRectF& rect, const QRectF& plot, Canvas& canvas)
{
    if (!title.isEmpty()) {
        const QString shown = elideToWidth(title, kFigureFontSize, rect.height());
        const double y = centerWithin(plot.center().y(), labelWidth(shown), rect.top(), rect.bottom());
        canvas.drawText({rect.left() + kFigureFontSize, y}, shown,
                        {.size = kFigureFontSize,
                         .color = QStringLiteral("muted"),
                         .alignment = Qt::AlignHCenter,
                         .isVertical = true});
    }
}

std::vector<QPointF> cornersOf(const QRectF& box)
{
    return {box.topLeft(), box.topRight(), box.bottomRight(), box.bottomLeft(), box.topLeft()};
}

std::vector<QPointF> circleAround(const QPointF& center, double radius)
{
    constexpr int kCorners = 20;
    std::vector<QPointF> points;
    for (int i = 0; i <= kCorners; ++i) {
        const double angle = 2.0 * std::numbers::pi * i / kCorners;
        points.push_back(center + radius * QPointF(std::cos(angle), std::sin(angle)));
    }
    return points;
}

void drawOutline(const QRectF& box, const Stroke& stroke, Canvas& canvas)
{
    canvas.drawPolyline(cornersOf(box), stroke);
}

void fillWithHeat(const std::vector<QPointF>& polygon, double share, Canvas& canvas)
{
    // A canvas knows only named colors, so two neighboring ones are blended.
    const double clamped = share > 0.0 ? std::min(share, 1.0) : 0.0;  // Unlike std::clamp(), this turns NaN into 0.
    const double place = clamped * (kHeatLevels - 1);
    const int level = int(place);
    canvas.fillPolygon(polygon, QStringLiteral("heat%1").arg(level));
    if (place - level > 0.02) {
        canvas.fillPolygon(polygon, QStringLiteral("heat%1").arg(level + 1), place - level);
    }
}

void drawHeatLegend(const report::HeatLegend& legend, const QRectF& rect, const FigureContext& context)
{
    if (legend.high.text.empty()) {
        return;
    }
    const QString low = context.text(legend.low);
    const QString high = context.text(legend.high);
    const double y = rect.bottom() - kFigureTextRow / 2.0;
    const double swatch = std::clamp((rect.width() - labelWidth(low + high) - 8.0) / kHeatLevels, 2.0, 10.0);
    drawLabel({rect.left(), y}, low, rect.width(), Qt::AlignLeft, context.canvas, "muted");
    double x = rect.left() + labelWidth(low) + 3.0;
    for (int level = 0; level < kHeatLevels; ++level) {
        context.canvas.fillRect({x, y - 3.0, swatch, 6.0}, QStringLiteral("heat%1").arg(level));
        x += swatch;
    }
    drawLabel({x + 3.0, y}, high, rect.right() - x - 3.0, Qt::AlignLeft, context.canvas, "muted");
}

}  // namespace gossip::ui
