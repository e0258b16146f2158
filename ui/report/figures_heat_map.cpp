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

/// The room that the parts around the cells need, and the width that remains for each cell.
struct HeatMargins {
    double rowNames = 0.0;     ///< The width that a row's name may take.
    double columnNames = 0.0;  ///< The length of the longest name of a column.
    double left = 0.0;
    double cellWidth = 0.0;
    bool areNamesUpright = false;  ///< True if the names of the columns are rotated.
    double top = 0.0;
    double bottom = 0.0;
};

HeatMargins heatMarginsOf(const report::HeatMap& figure, double width, const TextOf& text)
{
    HeatMargins margins;
    margins.rowNames = std::min(widestOf(figure.rowNames, text), 0.3 * width);
    margins.columnNames = widestOf(figure.columnNames, text);
    margins.left = textRowHeight(figure.rowTitle) + margins.rowNames + 4.0;

    const auto columns = double(std::max<std::size_t>(1, figure.columnNames.size()));
    const double maxCellWidth = figure.hasSquareCells ? kMaxSquareCell : kMaxHeatCell.width();
    margins.cellWidth = std::clamp((width - margins.left - 1.0) / columns, 0.01, maxCellWidth);

    // Column names are rotated only above narrow cells; above wide ones they are shortened. Names of up to 20 points
    // always stay horizontal, because drawHeatNames() makes room for them by skipping columns.
    const bool areCellsNarrow = margins.cellWidth < 45.0;
    const bool areNamesTooLong = margins.columnNames > std::max(margins.cellWidth - 2.0, 20.0);
    margins.areNamesUpright = areCellsNarrow && areNamesTooLong;
    double namesHeight = kFigureTextRow;
    if (margins.areNamesUpright) {
        namesHeight = std::min(margins.columnNames, kMaxUprightName) + 4.0;
    }
    margins.top = textRowHeight(figure.columnTitle) + namesHeight;
    margins.bottom = textRowHeight(figure.legend.high) + 3.0;
    return margins;
}

/// Fills a cell that has a score. Returns true if the color is so strong that the text on it must be inverted.
bool fillHeatCell(const report::HeatMap::Cell& cell, const QRectF& rect, Canvas& canvas)
{
    if (!cell.score) {
        return false;
    }
    if (cell.isMistake) {
        // The score is the share of a class that got this wrong answer. The base opacity keeps a single mistake
        // visible, and the factor 1.6 tells small shares apart at the cost of the largest, which all get the full
        // color.
        const double opacity = 0.12 + 0.88 * std::min(1.0, 1.6 * *cell.score);
        canvas.fillRect(rect, QStringLiteral("failed"), opacity);
        return *cell.score > 0.3;
    }
    fillWithHeat(cornersOf(rect), *cell.score, canvas);
    return *cell.score > 0.55;
}

void drawHeatCell(const report::HeatMap::Cell& cell, const QRectF& rect, const FigureContext& context)
{
    const bool isStrong = fillHeatCell(cell, rect, context.canvas);
    const double size = std::min({kFigureFontSize + 1.5, 0.42 * rect.width(), 0.6 * rect.height()});
    if (cell.text.text.empty() || size < kMinHeatFontSize) {
        return;
    }
    const QString text = context.text(cell.text);
    const double fittingSize = std::min(size, size * (rect.width() - 2.0) / reportTextWidth(text, size, cell.isBest));
    if (fittingSize >= kMinHeatFontSize) {
        const TextStyle style{.size = fittingSize,
                              .color = QLatin1String(isStrong ? "panel" : "ink"),
                              .isBold = cell.isBest,
                              .alignment = Qt::AlignHCenter};
        context.canvas.drawText(rect.center() + QPointF(0.0, kBaselineBelowMiddle * fittingSize), text, style);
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
    const double horizontalNameWidth = std::min(margins.columnNames, 20.0) + 2.0;
    const double room = margins.areNamesUpright ? kFigureFontSize : horizontalNameWidth;
    const std::size_t step = stride(room, cell.width());
    for (std::size_t i = 0; i < figure.columnNames.size(); i += step) {
        const QString name = context.text(figure.columnNames[i]);
        const double x = plot.left() + (double(i) + 0.5) * cell.width();
        if (margins.areNamesUpright) {
            context.canvas.drawText({x + kBaselineBelowMiddle * kFigureFontSize, plot.top() - 3.0},
                                    elideToWidth(name, kFigureFontSize, kMaxUprightName),
                                    {.size = kFigureFontSize, .isVertical = true});
        } else {
            drawLabel({x, plot.top() - kFigureTextRow / 2.0}, name, double(step) * cell.width() - 2.0, Qt::AlignHCenter,
                      context.canvas);
        }
    }
}

}  // namespace

FigureHeight bodyHeight(const report::HeatMap& figure, double width, const TextOf& text)
{
    const HeatMargins margins = heatMarginsOf(figure, width, text);
    const auto rows = double(figure.cells.size());
    const double rest = margins.top + margins.bottom;
    if (figure.hasSquareCells) {
        return {.preferred = rest + rows * margins.cellWidth,
                .minimum = rest + rows * std::min(margins.cellWidth, 14.0)};
    }
    const bool hasTexts = std::ranges::any_of(figure.cells, [](const auto& row) {
        return std::ranges::any_of(row, [](const report::HeatMap::Cell& cell) { return !cell.text.text.empty(); });
    });
    const double compact = 13.0 * rows;
    if (hasTexts) {
        return {.preferred = rest + 2.0 * compact, .minimum = rest + compact};
    }
    const double height = rest + std::min(compact, 200.0);
    return {.preferred = height, .minimum = height};
}

FigureLayout drawBody(const report::HeatMap& figure, const QRectF& rect, const FigureContext& context)
{
    FigureLayout layout;
    if (figure.cells.empty()) {
        return layout;
    }
    Canvas& canvas = context.canvas;
    const HeatMargins margins = heatMarginsOf(figure, rect.width(), context.text);
    const auto rows = double(figure.cells.size());
    QSizeF cell(margins.cellWidth,
                std::clamp((rect.height() - margins.top - margins.bottom) / rows, 0.01, kMaxHeatCell.height()));
    if (figure.hasSquareCells) {
        // Both sides become the shorter one.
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
            const bool isHighlighted = each.item >= 0 && each.item == context.highlightedItem;
            if (isHighlighted || each.isBest) {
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
