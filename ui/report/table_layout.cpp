// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/table_layout.h"

#include <QStringList>

#include <algorithm>
#include <numeric>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kTableFontSize = 8.5;
constexpr double kTableHeaderFontSize = 7.5;
constexpr double kNarrowColumnGap = 8.0;
constexpr std::size_t kWideTableColumns = 6;
constexpr std::size_t kShortTableRows = 10;
constexpr double kColumnGap = 12.0;
constexpr double kPadding = 3.6;                 // Above and below a row's text.
constexpr double kMinJapaneseColumnChars = 5.0;  // Narrower columns of Japanese text look ragged.

/// Returns the width of the longest part of \p text that must not be broken.
double minUnbrokenWidth(const QString& text, double size)
{
    double least = 0.0;
    for (const QString& word : text.split(QLatin1Char(' '))) {
        const bool canBreak = std::any_of(word.begin(), word.end(), [](QChar c) { return c.unicode() >= 0x3000; });
        const double width = reportTextWidth(word, size);
        least = std::max(least, canBreak ? std::min(width, kMinJapaneseColumnChars * size) : width);
    }
    return least;
}

/// The positions and widths of a table's columns.
struct TableColumnLayout {
    std::vector<double> lefts;
    std::vector<double> widths;
};

TableColumnLayout layoutTableColumns(const rep::Table& table, double width, const ReportLanguage& language)
{
    TableColumnLayout layout;
    const std::size_t columns = table.columns.size();
    std::vector<double> least(columns);
    std::vector<double> natural(columns);
    const auto measure = [&](std::size_t column, const QString& text, double size) {
        for (const QString& line : text.split(QLatin1Char('\n'))) {
            least[column] = std::max(least[column], minUnbrokenWidth(line, size));
            natural[column] = std::max(natural[column], reportTextWidth(line, size) + 0.5);
        }
    };
    for (std::size_t column = 0; column < columns; ++column) {
        measure(column, language.text(table.columns[column].title), kTableHeaderFontSize);
        for (const rep::Table::Row& row : table.rows) {
            measure(column, language.text(row.cells[column]), kTableFontSize);
        }
    }
    const double between = columns > kWideTableColumns ? kNarrowColumnGap : kColumnGap;
    const double room = width - between * double(columns - 1);
    if (std::accumulate(least.begin(), least.end(), 0.0) > room) {  // Break long words rather than leave the page.
        for (double& each : least) {
            each = std::min(each, room / double(columns));
        }
    }
    const double sumLeast = std::accumulate(least.begin(), least.end(), 0.0);
    const double sumNatural = std::accumulate(natural.begin(), natural.end(), 0.0);
    double left = 0.0;
    for (std::size_t column = 0; column < columns; ++column) {
        // If all columns fit at their natural width, they share the remaining space equally. Otherwise each gets its
        // minimum width plus a proportional part of the space that is left.
        const double own = sumNatural <= room ? natural[column] + (room - sumNatural) / double(columns)
                           : sumNatural > sumLeast
                               ? least[column] + std::max(0.0, room - sumLeast) * (natural[column] - least[column]) /
                                                     (sumNatural - sumLeast)
                               : least[column] * room / sumLeast;
        layout.lefts.push_back(left);
        layout.widths.push_back(own);
        left += own + between;
    }
    return layout;
}

struct TableRowLayout {
    std::vector<TextLayout> cells;
    double height = 0.0;
};

TableRowLayout layoutTableRow(const rep::Table& table, const TableColumnLayout& layout,
                              const std::vector<LocalizedText>& cells, const ReportLanguage& language,
                              const TextLayout::Style& style)
{
    TableRowLayout row;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        TextLayout::Style own = style;
        own.alignment = table.columns[column].isNumber ? Qt::AlignRight : Qt::AlignLeft;
        row.cells.emplace_back(language.text(cells[column]), layout.widths[column], own);
        row.height = std::max(row.height, row.cells.back().height() + 2.0 * kPadding);
    }
    return row;
}

/// \param alignBottom Aligns the texts with the bottom of the row, as in the header.
void drawRow(const TableRowLayout& row, const TableColumnLayout& layout, const QRectF& rect, bool alignBottom,
             Canvas& canvas)
{
    for (std::size_t column = 0; column < row.cells.size(); ++column) {
        const double top = alignBottom ? rect.bottom() - kPadding - row.cells[column].height() : rect.top() + kPadding;
        row.cells[column].draw({rect.left() + layout.lefts[column], top}, canvas);
    }
}

}  // namespace

std::vector<LayoutItem> layoutTable(const rep::Table& table, double width, const ReportLanguage& language)
{
    const TableColumnLayout layout = layoutTableColumns(table, width, language);
    const TableRowLayout head =
        layoutTableRow(table, layout, table.header(), language,
                       {.size = kTableHeaderFontSize, .color = QStringLiteral("muted"), .leading = 1.3});
    const auto drawHead = [head, layout, width](const QRectF& rect, Canvas& canvas) {
        drawRow(head, layout, rect, true, canvas);
        canvas.drawPolyline({rect.bottomLeft(), rect.bottomLeft() + QPointF(width, 0.0)}, {QStringLiteral("ink"), 0.7});
    };
    std::vector<LayoutItem> items;
    items.push_back({.height = head.height, .gap = 8.0, .keepWithNext = true, .draw = drawHead});
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        const TableRowLayout row =
            layoutTableRow(table, layout, table.rows[i].cells, language, {.size = kTableFontSize, .leading = 1.4});
        const auto draw = [row, layout, width](const QRectF& rect, Canvas& canvas) {
            drawRow(row, layout, rect, false, canvas);
            canvas.drawPolyline({rect.bottomLeft(), rect.bottomLeft() + QPointF(width, 0.0)},
                                {QStringLiteral("grid"), 0.5});
        };
        // Keep short tables on one page. In longer ones, never leave the first or last few rows alone on a page.
        const bool isTied = table.rows.size() <= kShortTableRows || i < 3 || i + 3 >= table.rows.size();
        const bool keepWithNext = isTied && i + 1 < table.rows.size();
        items.push_back({.height = row.height,
                         .keepWithNext = keepWithNext,
                         .draw = draw,
                         .drawHeader = drawHead,
                         .headerHeight = head.height});
    }
    return items;
}

}  // namespace gossip::ui
