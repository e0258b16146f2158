// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figure_parts.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kMaxSquareCell = 22.0;
constexpr QSizeF kMaxHeatCell(200.0, 90.0);
constexpr double kMaxUprightName = 72.0;
constexpr double kMinHeatFontSize = 5.0;

double widestOf(const std::vector<LocalizedText>& names, const TextOf& text)
{
    double widest = 0.0;
    for (const LocalizedText& name : names) {
        widest = std::max(widest, labelWidth(text(name)));
    }
    return widest;
}

/// The room that the parts around the cells need.
struct HeatMargins {
    HeatMargins(const report::HeatMap& figure, double width, const TextOf& text)
        : rowNames(std::min(widestOf(figure.rowNames, text), 0.3 * width)),
          columnNames(widestOf(figure.columnNames, text)),
          left(rowFor(figure.rowTitle) + rowNames + 4.0),
          cellWidth(std::clamp((width - left - 1.0) / double(std::max<std::size_t>(1, figure.columnNames.size())), 0.01,
                               figure.hasSquareCells ? kMaxSquareCell : kMaxHeatCell.width())),
          areNamesUpright(cellWidth < 45.0 && columnNames > std::max(cellWidth - 2.0, 20.0)),
          top(rowFor(figure.columnTitle) +
              (areNamesUpright ? std::min(columnNames, kMaxUprightName) + 4.0 : kFigureTextRow)),
          bottom(rowFor(figure.legend.high) + 3.0)
    {}
    double rowNames;
    double columnNames;
    double left;
    double cellWidth;
    bool areNamesUpright;
    double top;
    double bottom;
};

void drawHeatCell(const report::HeatMap::Cell& cell, const QRectF& rect, const FigureContext& context)
{
    bool isStrong = false;
    if (cell.score && cell.isMistake) {
        context.canvas.fillRect(rect, QStringLiteral("failed"), 0.12 + 0.88 * std::min(1.0, 1.6 * *cell.score));
        isStrong = *cell.score > 0.3;
    } else if (cell.score) {
        fillWithHeat(cornersOf(rect), *cell.score, context.canvas);
        isStrong = *cell.score > 0.55;
    }
    const double size = std::min({kFigureFontSize + 1.5, 0.42 * rect.width(), 0.6 * rect.height()});
    if (cell.text.text.empty() || size < kMinHeatFontSize) {
        return;
    }
    const QString text = context.text(cell.text);
    const double fitting = std::min(size, size * (rect.width() - 2.0) / reportTextWidth(text, size, cell.isBest));
    if (fitting >= kMinHeatFontSize) {
        context.canvas.drawText(rect.center() + QPointF(0.0, 0.36 * fitting), text,
                                {fitting, QLatin1String(isStrong ? "panel" : "ink"), cell.isBest, Qt::AlignHCenter});
    }
}

/// Labels only every n-th row or column if they are too narrow for their names.
void drawHeatNames(const report::HeatMap& figure, const HeatMargins& margins, const QRectF& plot, const QSizeF& cell,
                   const FigureContext& context)
{
    const auto stride = [](double needed, double side) { return std::size_t(std::max(1.0, std::ceil(needed / side))); };
    for (std::size_t i = 0; i < figure.rowNames.size(); i += stride(kFigureFontSize, cell.height())) {
        drawLabel({plot.left() - 4.0, plot.top() + (double(i) + 0.5) * cell.height()}, context.text(figure.rowNames[i]),
                  margins.rowNames, Qt::AlignRight, context.canvas);
    }
    const double room = margins.areNamesUpright ? kFigureFontSize : std::min(margins.columnNames, 20.0) + 2.0;
    const std::size_t step = stride(room, cell.width());
    for (std::size_t i = 0; i < figure.columnNames.size(); i += step) {
        const QString name = context.text(figure.columnNames[i]);
        const double x = plot.left() + (double(i) + 0.5) * cell.width();
        if (margins.areNamesUpright) {
            context.canvas.drawText({x + 0.36 * kFigureFontSize, plot.top() - 3.0},
                                    elideToWidth(name, kFigureFontSize, kMaxUprightName),
                                    {kFigureFontSize, QStringLiteral("ink"), false, Qt::AlignLeft, true});
        } else {
            drawLabel({x, plot.top() - kFigureTextRow / 2.0}, name, double(step) * cell.width() - 2.0, Qt::AlignHCenter,
                      context.canvas);
        }
    }
}

}  // namespace

FigureHeight bodyHeight(const report::HeatMap& figure, double width, const TextOf& text)
{
    const HeatMargins margins(figure, width, text);
    const auto rows = double(figure.cells.size());
    const double rest = margins.top + margins.bottom;
    if (figure.hasSquareCells) {
        return {rest + rows * margins.cellWidth, rest + rows * std::min(margins.cellWidth, 14.0)};
    }
    const bool hasTexts = std::ranges::any_of(figure.cells, [](const auto& row) {
        return std::ranges::any_of(row, [](const report::HeatMap::Cell& cell) { return !cell.text.text.empty(); });
    });
    const double compact = hasTexts ? 13.0 * rows : std::min(13.0 * rows, 200.0);
    return {rest + (hasTexts ? 2.0 * compact : compact), rest + compact};
}

FigureLayout drawBody(const report::HeatMap& figure, const QRectF& rect, const FigureContext& context)
{
    FigureLayout layout;
    if (figure.cells.empty()) {
        return layout;
    }
    Canvas& canvas = context.canvas;
    const HeatMargins margins(figure, rect.width(), context.text);
    const auto rows = double(figure.cells.size());
    QSizeF cell(margins.cellWidth,
                std::clamp((rect.height() - margins.top - margins.bottom) / rows, 0.01, kMaxHeatCell.height()));
    if (figure.hasSquareCells) {
        cell = cell.boundedTo(cell.transposed());
    }
    const QRectF plot(rect.left() + margins.left, rect.top() + margins.top,
                      cell.width() * double(figure.columnNames.size()), cell.height() * rows);
    layout.plot = plot;
    canvas.fillRect(plot, QStringLiteral("background"));  // Shows through where a cell has no value.
    drawTitleLeft(context.text(figure.rowTitle), rect, plot, canvas);
    drawTitleBelow(context.text(figure.columnTitle), {rect.topLeft(), QSizeF(rect.width(), kFigureTextRow)}, plot,
                   canvas);
    drawHeatNames(figure, margins, plot, cell, context);
    drawHeatLegend(figure.legend, {rect.topLeft(), QPointF(rect.right(), plot.bottom() + margins.bottom)}, context);

    // Tiny cells overlap instead of having a gap, so that no background shows between them.
    const double gap = std::min(cell.width(), cell.height()) > 5.0 ? 0.6 : -0.3;
    std::vector<std::pair<QRectF, bool>> outlined;  // The second member is true for the highlighted cell.
    for (std::size_t row = 0; row < figure.cells.size(); ++row) {
        for (std::size_t column = 0; column < figure.cells[row].size(); ++column) {
            const report::HeatMap::Cell& each = figure.cells[row][column];
            const QRectF at(plot.topLeft() + QPointF(double(column) * cell.width(), double(row) * cell.height()), cell);
            drawHeatCell(each, at.adjusted(0.0, 0.0, -gap, -gap), context);
            if (each.item >= 0) {
                layout.items.push_back({at, each.item});
            }
            if (const bool isHighlighted = each.item >= 0 && each.item == context.highlightedItem;
                isHighlighted || each.isBest) {
                outlined.emplace_back(at, isHighlighted);
            }
        }
    }
    for (const auto& [at, isHighlighted] : outlined) {
        drawOutline(at, {QStringLiteral("panel"), 3.0}, canvas);
        drawOutline(at, {QLatin1String(isHighlighted ? "primary" : "ink"), 1.5}, canvas);
    }
    return layout;
}

}  // namespace gossip::ui
