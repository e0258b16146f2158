// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figure_parts.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kMaxBarNameShare = 0.4;  // Of the width. Longer names stand above their bars.
constexpr double kMaxBarRow = 44.0;

/// The room that the parts around the bars need.
struct BarMargins {
    BarMargins(const report::BarFigure& figure, double width, const TextOf& text)
        : top(figure.columns.empty() ? 0.0 : kFigureTextRow),
          bottom(2.0 * rowFor(figure.x.title) + 2.0)
    {
        for (const report::Bar& bar : figure.bars) {
            left = std::max(left, labelWidth(text(bar.name)) + 6.0);
        }
        if (left > kMaxBarNameShare * width) {
            left = 0.0;
            nameRow = kFigureTextRow;
        }
    }
    double top;
    double bottom;
    double left = 0.0;
    double nameRow = 0.0;
};

void drawBar(const report::Bar& bar, const QRectF& row, const AxisMap& x, const FigureContext& context)
{
    Canvas& canvas = context.canvas;
    const QString color = colorName(bar.colorRole);
    const double middle = row.center().y();
    const double thickness = std::min(0.65 * row.height(), 20.0);
    const QRectF all(x.from, middle - thickness / 2.0, x.position(bar.value.value_or(0.0)) - x.from, thickness);
    canvas.fillRect(all, color);
    canvas.drawPolyline({all.topLeft(), all.bottomLeft()}, {QStringLiteral("border")});
    double right = all.right();
    if (bar.interval && bar.interval->high > bar.interval->low) {
        const Stroke whisker{QStringLiteral("ink"), 0.9};
        const double low = x.position(bar.interval->low);
        right = x.position(bar.interval->high);
        canvas.drawPolyline({{low, middle}, {right, middle}}, whisker);
        for (const double end : {low, right}) {
            canvas.drawPolyline({{end, middle - 2.5}, {end, middle + 2.5}}, whisker);
        }
    }
    drawLabel({right + 4.0, middle}, context.text(bar.label), row.right() - right - 4.0, Qt::AlignLeft, canvas,
              bar.value ? "ink" : "muted");
}

/// Draws the columns of numbers at the right edge of \p rows, and returns their left edge.
double drawBarColumns(const report::BarFigure& figure, const QRectF& rows, const FigureContext& context)
{
    double right = rows.right();
    for (std::size_t column = figure.columns.size(); column-- > 0;) {
        const QString title = context.text(figure.columns[column]);
        const double width = std::max(labelWidth(title), 36.0);
        drawLabel({right, rows.top() - kFigureTextRow / 2.0}, title, width, Qt::AlignRight, context.canvas, "muted");
        for (std::size_t i = 0; i < figure.bars.size(); ++i) {
            drawLabel({right, rows.top() + rows.height() * (double(i) + 0.5) / double(figure.bars.size())},
                      context.text(figure.bars[i].cells[column]), width, Qt::AlignRight, context.canvas, "ink", true);
        }
        right -= width + 12.0;
    }
    return right;
}

void drawBarAxis(const report::BarFigure& figure, const QRectF& rect, const FigureLayout& layout, bool hasGrid,
                 const FigureContext& context)
{
    Canvas& canvas = context.canvas;
    const QRectF& plot = layout.plot;
    double y = plot.bottom();
    if (!figure.x.title.text.empty()) {
        const std::vector<TickLabel> ticks = ticksOf(figure.x, layout.x, context.text);
        for (std::size_t i = 0; hasGrid && i < ticks.size(); ++i) {
            const double x = layout.x.position(ticks[i].value);
            canvas.drawPolyline({{x, plot.top()}, {x, y}}, {QStringLiteral("grid"), 0.5});
        }
        canvas.drawPolyline({plot.bottomLeft(), plot.bottomRight()}, {QStringLiteral("border"), 0.5});
        drawTicksBelow(ticks, layout.x, y, rect, canvas);
        y += 2.0 * kFigureTextRow + 1.0;
        drawTitleBelow(context.text(figure.x.title), QRectF(rect.topLeft(), QPointF(rect.right(), y)), plot, canvas);
    }
}

}  // namespace

FigureHeight bodyHeight(const report::BarFigure& figure, double width, const TextOf& text)
{
    const BarMargins margins(figure, width, text);
    const auto withRows = [&](double row) {
        return margins.top + (margins.nameRow + row) * double(figure.bars.size()) + margins.bottom;
    };
    return {withRows(figure.x.title.text.empty() ? 12.0 : 16.0), withRows(kFigureTextRow)};
}

FigureLayout drawBody(const report::BarFigure& figure, const QRectF& rect, const FigureContext& context)
{
    const BarMargins margins(figure, rect.width(), context.text);
    const auto count = double(std::max<std::size_t>(1, figure.bars.size()));
    const double rowHeight = std::clamp((rect.height() - margins.top - margins.bottom) / count, 1.0, kMaxBarRow);
    QRectF rows(rect.left() + margins.left, rect.top() + margins.top, rect.width() - margins.left, rowHeight * count);
    rows.setRight(drawBarColumns(figure, rows, context));

    double longest = 0.0;
    double labels = 0.0;
    for (const report::Bar& bar : figure.bars) {
        if (bar.value) {
            longest = std::max({longest, *bar.value, bar.interval ? bar.interval->high : 0.0});
            labels = std::max(labels, labelWidth(context.text(bar.label)) + 5.0);
        }
    }
    longest = std::max(longest, figure.x.maximum.value_or(0.0));
    FigureLayout layout;
    layout.plot = rows.adjusted(0.0, 0.0, -std::min(labels, rows.width() / 2.0), 0.0);
    layout.x = {.high = longest > 0.0 ? longest : 1.0, .from = layout.plot.left(), .to = layout.plot.right()};
    drawBarAxis(figure, rect, layout, margins.nameRow == 0.0, context);  // A grid would run through names above bars.

    QRectF row(rows.left(), rows.top() + margins.nameRow, rows.width(), rowHeight - margins.nameRow);
    for (const report::Bar& bar : figure.bars) {
        const QString name = context.text(bar.name);
        if (margins.nameRow > 0.0) {
            drawLabel({row.left(), row.top() - 3.5}, name, row.width(), Qt::AlignLeft, context.canvas);
        } else {
            drawLabel({row.left() - 5.0, row.center().y()}, name, margins.left, Qt::AlignRight, context.canvas);
        }
        drawBar(bar, row, layout.x, context);
        row.translate(0.0, rowHeight);
    }
    return layout;
}

}  // namespace gossip::ui
