// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figures.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kMaxMatrixLabelWidth = 72.0;
constexpr double kOverhang = 1.3;  // Column labels up to this many cell widths stay horizontal.
constexpr double kAxisTitleHeight = 11.0;
constexpr double kMinLegibleFontSize = 5.0;
constexpr int kHeatLevels = 6;
constexpr double kMaxHeatRowLabelWidth = 130.0;
constexpr double kMaxHeatCellWidth = 95.0;

/// Returns n such that labeling only every n-th row and column keeps the labels from overlapping.
std::size_t labelStride(double cell)
{
    return std::size_t(std::max(1.0, std::ceil((kMinLegibleFontSize + 1.5) / cell)));
}

double nameSize(double cell)
{
    return std::clamp(cell * 0.62, kMinLegibleFontSize, kFigureFontSize);
}

struct CellPaint {
    QString color;
    double opacity = 1.0;
    bool isDark = false;  ///< True if light text is more legible on this color.
};

/// Returns the fill of a cell.
/// \param share The count as a fraction of the largest count or, in a confusion matrix, of the row's sum.
CellPaint paintOf(double share, bool isMistake)
{
    if (isMistake) {
        return {QStringLiteral("failed"), 0.12 + 0.88 * std::min(1.0, 1.6 * share), share > 0.3};
    }
    const int heat = std::clamp(int(std::ceil(share * kHeatLevels)) - 1, 0, kHeatLevels - 1);
    return {QStringLiteral("heat%1").arg(heat), 1.0, heat >= 3};
}

void drawOutline(const QRectF& box, const Stroke& stroke, Canvas& canvas)
{
    canvas.drawPolyline({box.topLeft(), box.topRight(), box.bottomRight(), box.bottomLeft(), box.topLeft()}, stroke);
}

void drawCell(const rep::HeatMap::Cell& cell, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
{
    const CellPaint paint = cell.score ? paintOf(*cell.score, false) : CellPaint{QStringLiteral("background")};
    canvas.fillRect(rect, paint.color);
    const QString text = language.text(cell.text);
    if (reportTextWidth(text, kFigureFontSize, cell.isBest) < rect.width()) {
        canvas.drawText(rect.center() + QPointF(0.0, 0.36 * kFigureFontSize), text,
                        {kFigureFontSize, paint.isDark ? QStringLiteral("panel") : QStringLiteral("ink"), cell.isBest,
                         Qt::AlignHCenter});
    }
}

}  // namespace

MatrixLayout layoutMatrix(const rep::MatrixFigure& figure, double width, double largest, const ReportLanguage& language)
{
    double longest = 0.0;
    for (const gossip::LocalizedText& name : figure.names) {
        longest = std::max(longest, reportTextWidth(language.text(name), kFigureFontSize));
    }
    longest = std::min(longest, kMaxMatrixLabelWidth);
    MatrixLayout layout;
    layout.left = kAxisTitleHeight + longest + 5.0;
    const double room = (width - layout.left) / double(std::max<std::size_t>(1, figure.names.size()));
    layout.cell = std::min(largest, room);
    const bool isNumbered =
        longest <= kOverhang * std::min(kMaxMatrixCellSize, room) &&
        reportTextWidth(language.text(figure.names.front()), kFigureFontSize) <= std::min(kMaxMatrixCellSize, room);
    layout.above = kAxisTitleHeight + (isNumbered ? 10.0 : longest + 5.0);
    return layout;
}

void drawHeatMap(const rep::HeatMap& figure, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
{
    const TextStyle muted{kFigureFontSize - 0.5, QStringLiteral("muted")};
    const QString rowTitle = language.text(figure.rowTitle) + QStringLiteral(" ↓");
    double names = reportTextWidth(rowTitle, muted.size);
    for (const gossip::LocalizedText& name : figure.rowNames) {
        names = std::max(names, reportTextWidth(language.text(name), kFigureFontSize));
    }
    names = std::min(names, kMaxHeatRowLabelWidth);
    const QPointF origin = rect.topLeft() + QPointF(names + 6.0, kHeatLabelHeight);
    canvas.drawText({rect.left(), origin.y() - 4.0}, elideToWidth(rowTitle, muted.size, names), muted);
    canvas.drawText({origin.x(), rect.top() + 7.0}, language.text(figure.columnTitle) + QStringLiteral(" →"), muted);
    const auto rows = double(figure.rowNames.size());
    const auto columns = double(figure.columnNames.size());
    const QSizeF cell(std::min(kMaxHeatCellWidth, (rect.right() - origin.x()) / columns),
                      std::min(kMaxHeatCellHeight, (rect.bottom() - origin.y() - 1.0) / rows));
    for (std::size_t column = 0; column < figure.columnNames.size(); ++column) {
        canvas.drawText(origin + QPointF((double(column) + 0.5) * cell.width(), -4.0),
                        elideToWidth(language.text(figure.columnNames[column]), kFigureFontSize, cell.width() - 2.0),
                        {kFigureFontSize, QStringLiteral("ink"), false, Qt::AlignHCenter});
    }
    std::optional<QRectF> best;
    for (std::size_t row = 0; row < figure.cells.size(); ++row) {
        canvas.drawText({rect.left(), origin.y() + (double(row) + 0.5) * cell.height() + 0.35 * kFigureFontSize},
                        elideToWidth(language.text(figure.rowNames[row]), kFigureFontSize, names + 1.0),
                        {kFigureFontSize});
        for (std::size_t column = 0; column < figure.cells[row].size(); ++column) {
            const QRectF at(origin + QPointF(double(column) * cell.width(), double(row) * cell.height()), cell);
            drawCell(figure.cells[row][column], at.adjusted(0.5, 0.5, -0.5, -0.5), language, canvas);
            best = figure.cells[row][column].isBest ? std::optional(at) : best;
        }
    }
    if (best) {
        drawOutline(*best, {QStringLiteral("ink"), 1.6}, canvas);
        drawOutline(best->adjusted(1.5, 1.5, -1.5, -1.5), {QStringLiteral("panel"), 1.2}, canvas);
    }
}

void drawMatrix(const rep::MatrixFigure& figure, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
{
    // Make the cells as large as the rectangle allows. The space for the labels does not depend on the cell size.
    const double names = layoutMatrix(figure, rect.width(), kMaxMatrixCellSize, language).above;
    const double room = (rect.height() - names - 1.0) / double(std::max<std::size_t>(1, figure.names.size()));
    const MatrixLayout layout = layoutMatrix(figure, rect.width(), std::min(room, kMaxMatrixCellSize), language);
    const double cell = layout.cell;
    const QPointF origin = rect.topLeft() + QPointF(layout.left, layout.above);
    const std::size_t size = figure.names.size();
    const double side = cell * double(size);
    const double letters = nameSize(cell);
    const bool hasLongNames = std::count_if(figure.names.begin(), figure.names.end(), [&](const auto& name) {
                                  return reportTextWidth(language.text(name), letters) > cell;
                              }) > 1;  // A single long name is the server among numbered workers.
    for (std::size_t i = 0; i < size; i += labelStride(cell)) {
        const QString name = elideToWidth(language.text(figure.names[i]), letters, kMaxMatrixLabelWidth);
        const bool isUpright = hasLongNames || reportTextWidth(name, letters) > kOverhang * cell;
        const double middle = (double(i) + 0.5) * cell;
        canvas.drawText(origin + QPointF(-4.0, middle + 0.35 * letters), name,
                        {letters, QStringLiteral("ink"), false, Qt::AlignRight});
        canvas.drawText(
            origin + QPointF(middle + (isUpright ? 0.35 * letters : 0.0), -4.0), name,
            {letters, QStringLiteral("ink"), false, isUpright ? Qt::AlignLeft : Qt::AlignHCenter, isUpright});
    }
    std::uint64_t most = 1;
    for (const auto& row : figure.counts) {
        most = std::max(most, *std::max_element(row.begin(), row.end()));
    }
    const double digits = std::min(kFigureFontSize, 0.42 * cell);
    for (std::size_t row = 0; row < size; ++row) {
        const std::uint64_t all =
            std::accumulate(figure.counts[row].begin(), figure.counts[row].end(), std::uint64_t(0));
        for (std::size_t column = 0; column < size; ++column) {
            const std::uint64_t count = figure.counts[row][column];
            if (count == 0) {
                continue;
            }
            const double share = double(count) / double(figure.marksDiagonal ? all : most);
            const CellPaint paint = paintOf(share, figure.marksDiagonal && row != column);
            const QRectF at(origin + QPointF(double(column) * cell, double(row) * cell), QSizeF(cell, cell));
            const double gap = cell > 8.0 ? 0.4 : 0.0;
            canvas.fillRect(at.adjusted(gap, gap, -gap, -gap), paint.color, paint.opacity);
            const QString text = QString::number(count);
            if (digits >= kMinLegibleFontSize && reportTextWidth(text, digits) < cell - 1.0) {
                canvas.drawText(
                    at.center() + QPointF(0.0, 0.36 * digits), text,
                    {digits, paint.isDark ? QStringLiteral("panel") : QStringLiteral("ink"), false, Qt::AlignHCenter});
            }
        }
    }
    drawOutline(QRectF(origin, QSizeF(side, side)), {QStringLiteral("border"), 0.5}, canvas);
    canvas.drawText({origin.x(), rect.top() + 7.0}, language.text(figure.columnTitle) + QStringLiteral(" →"),
                    {kFigureFontSize - 0.5, QStringLiteral("muted")});
    canvas.drawText({rect.left() + 7.0, origin.y() + side}, QStringLiteral("← ") + language.text(figure.rowTitle),
                    {kFigureFontSize - 0.5, QStringLiteral("muted"), false, Qt::AlignLeft, true});
}

}  // namespace gossip::ui
