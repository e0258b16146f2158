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
constexpr std::size_t kRowsKeptTogether = 3;
constexpr double kColumnGap = 12.0;
constexpr double kPadding = 3.6;                 // Above and below a row's text.
constexpr double kMinJapaneseColumnChars = 5.0;  // Narrower columns of Japanese text look ragged.

/// Returns the width of the longest part of \p text that must not be broken.
double minUnbrokenWidth(const QString& text, double size, bool isBold)
{
    double least = 0.0;
    for (const QString& word : text.split(QLatin1Char(' '))) {
        // Japanese punctuation begins at U+3000, and kana and kanji follow it.
        const bool isJapanese = std::any_of(word.begin(), word.end(), [](QChar c) { return c.unicode() >= 0x3000; });
        double width = reportTextWidth(word, size, isBold);
        if (isJapanese) {  // Japanese has no spaces, and can be broken almost anywhere.
            width = std::min(width, kMinJapaneseColumnChars * size);
        }
        least = std::max(least, width);
    }
    return least;
}

/// The positions and widths of a table's columns.
struct TableColumnLayout {
    std::vector<double> lefts;
    std::vector<double> widths;
};

/// The widths that each column needs.
struct ColumnWidthNeeds {
    std::vector<double> least;    ///< With this width, no word is broken.
    std::vector<double> natural;  ///< With this width, no line is broken.
};

ColumnWidthNeeds measureTableColumns(const rep::Table& table, const ReportLanguage& language)
{
    const std::size_t columns = table.columns.size();
    ColumnWidthNeeds needs{std::vector<double>(columns), std::vector<double>(columns)};
    const auto measure = [&needs](std::size_t column, const QString& text, double size, bool isBold) {
        for (const QString& line : text.split(QLatin1Char('\n'))) {
            needs.least[column] = std::max(needs.least[column], minUnbrokenWidth(line, size, isBold));
            needs.natural[column] = std::max(needs.natural[column], reportTextWidth(line, size, isBold) + 0.5);
        }
    };
    for (std::size_t column = 0; column < columns; ++column) {
        measure(column, language.text(table.columns[column].title), kTableHeaderFontSize, false);
        for (const rep::Table::Row& row : table.rows) {
            measure(column, language.text(row.cells[column]), kTableFontSize, row.isBold);
        }
    }
    return needs;
}

/// Divides \p room among the columns. If all fit at their natural width, they share the remaining space equally.
/// Otherwise each gets its least width plus a proportional part of the space that is left.
std::vector<double> distributeColumnWidths(const ColumnWidthNeeds& needs, double room)
{
    const std::vector<double>& natural = needs.natural;
    std::vector<double> least = needs.least;
    const std::size_t columns = least.size();
    if (std::accumulate(least.begin(), least.end(), 0.0) > room) {  // Break long words rather than leave the page.
        for (double& each : least) {
            each = std::min(each, room / double(columns));
        }
    }
    const double sumLeast = std::accumulate(least.begin(), least.end(), 0.0);
    const double sumNatural = std::accumulate(natural.begin(), natural.end(), 0.0);
    const double spare = std::max(0.0, room - sumLeast);
    std::vector<double> widths(columns);
    for (std::size_t column = 0; column < columns; ++column) {
        if (sumNatural <= room) {
            widths[column] = natural[column] + (room - sumNatural) / double(columns);
        } else if (sumNatural > sumLeast) {
            widths[column] = least[column] + spare * (natural[column] - least[column]) / (sumNatural - sumLeast);
        } else {
            widths[column] = least[column] * room / sumLeast;
        }
    }
    return widths;
}

TableColumnLayout layoutTableColumns(const rep::Table& table, double width, const ReportLanguage& language)
{
    const std::size_t columns = table.columns.size();
    const double gap = columns > kWideTableColumns ? kNarrowColumnGap : kColumnGap;
    const double room = width - gap * double(columns - 1);
    TableColumnLayout layout;
    layout.widths = distributeColumnWidths(measureTableColumns(table, language), room);
    double left = 0.0;
    for (const double columnWidth : layout.widths) {
        layout.lefts.push_back(left);
        left += columnWidth + gap;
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
        double top = rect.top() + kPadding;
        if (alignBottom) {
            top = rect.bottom() - kPadding - row.cells[column].height();
        }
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
            layoutTableRow(table, layout, table.rows[i].cells, language,
                           {.size = kTableFontSize, .isBold = table.rows[i].isBold, .leading = 1.4});
        const auto draw = [row, layout, width](const QRectF& rect, Canvas& canvas) {
            drawRow(row, layout, rect, false, canvas);
            canvas.drawPolyline({rect.bottomLeft(), rect.bottomLeft() + QPointF(width, 0.0)},
                                {QStringLiteral("grid"), 0.5});
        };
        // Keep short tables on one page. In longer ones, never leave the first or last few rows alone on a page.
        const bool isShortTable = table.rows.size() <= kShortTableRows;
        const bool isNearAnEnd = i < kRowsKeptTogether || i + kRowsKeptTogether >= table.rows.size();
        const bool isLast = i + 1 == table.rows.size();
        const bool keepWithNext = (isShortTable || isNearAnEnd) && !isLast;
        items.push_back({.height = row.height,
                         .keepWithNext = keepWithNext,
                         .draw = draw,
                         .drawHeader = drawHead,
                         .headerHeight = head.height});
    }
    return items;
}

}  // namespace gossip::ui
