// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/paper_table.h"

#include <QStringList>

#include <algorithm>
#include <numeric>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kTableText = 8.5;
constexpr double kHeadText = 7.5;
constexpr double kBetweenMany = 8.0;
constexpr std::size_t kMany = 6;
constexpr std::size_t kShort = 10;  // rows
constexpr double kColumnGap = 12.0;
constexpr double kPadding = 3.6;        // above and below a row's text
constexpr double kSample = 16.0;        // of a method's line, before its name
constexpr double kLeastJapanese = 5.0;  // letters that a column holds without looking torn

/// The longest part of a text that must not be torn apart.
double leastWidth(const QString& text, double size)
{
    double least = 0.0;
    for (const QString& word : text.split(QLatin1Char(' '))) {
        const bool canBreak = std::any_of(word.begin(), word.end(), [](QChar c) { return c.unicode() >= 0x3000; });
        const double width = widthOf(word, size);
        least = std::max(least, canBreak ? std::min(width, kLeastJapanese * size) : width);
    }
    return least;
}

/// A table set in type.
struct SetTable {
    std::vector<double> lefts;
    std::vector<double> widths;
    bool hasSamples = false;
};

SetTable columnsOf(const rep::Table& table, double width, const ReportLanguage& language)
{
    SetTable set;
    const std::size_t columns = table.columns.size();
    set.hasSamples = std::any_of(table.rows.begin(), table.rows.end(), [](const auto& row) { return row.tone; });
    std::vector<double> least(columns);
    std::vector<double> natural(columns);
    const auto measure = [&](std::size_t column, const QString& text, double size, double indent) {
        for (const QString& line : text.split(QLatin1Char('\n'))) {
            least[column] = std::max(least[column], leastWidth(line, size) + indent);
            natural[column] = std::max(natural[column], widthOf(line, size) + indent + 0.5);
        }
    };
    for (std::size_t column = 0; column < columns; ++column) {
        measure(column, language.text(table.columns[column].title), kHeadText, 0.0);
        for (const rep::Table::Row& row : table.rows) {
            measure(column, language.text(row.cells[column]), kTableText,
                    column == 0 && set.hasSamples ? kSample + 5.0 : 0.0);
        }
    }
    const double between = columns > kMany ? kBetweenMany : kColumnGap;
    const double room = width - between * double(columns - 1);
    const double sumLeast = std::accumulate(least.begin(), least.end(), 0.0);
    const double sumNatural = std::accumulate(natural.begin(), natural.end(), 0.0);
    double left = 0.0;
    for (std::size_t column = 0; column < columns; ++column) {
        // All have what they want and share the rest; or each as much beyond its least as there is room for.
        const double own = sumNatural <= room ? natural[column] + (room - sumNatural) / double(columns)
                           : sumNatural > sumLeast
                               ? least[column] + std::max(0.0, room - sumLeast) * (natural[column] - least[column]) /
                                                     (sumNatural - sumLeast)
                               : least[column] * room / sumLeast;
        set.lefts.push_back(left);
        set.widths.push_back(own);
        left += own + between;
    }
    return set;
}

struct SetRow {
    std::vector<SetText> cells;
    double height = 0.0;
};

SetRow rowOf(const rep::Table& table, const SetTable& set, const QStringList& texts, const SetText::Style& style,
             double indent)
{
    SetRow row;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        SetText::Style own = style;
        own.side = table.columns[column].isNumber ? Qt::AlignRight : Qt::AlignLeft;
        row.cells.emplace_back(texts[int(column)], set.widths[column] - (column == 0 ? indent : 0.0), own);
        row.height = std::max(row.height, row.cells.back().height() + 2.0 * kPadding);
    }
    return row;
}

/// \param fromBelow  the texts stand at the row's bottom, as heads do
void drawRow(const SetRow& row, const SetTable& set, const QRectF& place, double indent, bool fromBelow, Paper& paper)
{
    for (std::size_t column = 0; column < row.cells.size(); ++column) {
        const double top = fromBelow ? place.bottom() - kPadding - row.cells[column].height() : place.top() + kPadding;
        row.cells[column].draw({place.left() + set.lefts[column] + (column == 0 ? indent : 0.0), top}, paper);
    }
}

}  // namespace

std::vector<Piece> tablePieces(const rep::Table& table, double width, const ReportLanguage& language)
{
    const SetTable set = columnsOf(table, width, language);
    QStringList titles;
    for (const rep::Table::Column& column : table.columns) {
        titles << language.text(column.title);
    }
    const SetRow head =
        rowOf(table, set, titles, {.size = kHeadText, .colour = QStringLiteral("muted"), .leading = 1.3}, 0.0);
    const auto drawHead = [head, set, width](const QRectF& place, Paper& paper) {
        drawRow(head, set, place, 0.0, true, paper);
        paper.line({place.bottomLeft(), place.bottomLeft() + QPointF(width, 0.0)}, {QStringLiteral("ink"), 0.7});
    };
    std::vector<Piece> pieces;
    pieces.push_back({.height = head.height, .gap = 8.0, .staysWithNext = true, .draw = drawHead});
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        const rep::Table::Row& each = table.rows[i];
        QStringList texts;
        for (const gossip::Message& cell : each.cells) {
            texts << language.text(cell);
        }
        const double indent = set.hasSamples ? kSample + 5.0 : 0.0;
        const SetRow row = rowOf(table, set, texts, {.size = kTableText, .leading = 1.4}, indent);
        const auto draw = [row, set, width, indent, tone = each.tone, dashes = each.dashes](const QRectF& place,
                                                                                            Paper& paper) {
            if (tone) {
                const double middle = place.top() + kPadding + 0.58 * kTableText;
                paper.line({{place.left(), middle}, {place.left() + kSample, middle}}, strokeOf(*tone, dashes));
            }
            drawRow(row, set, place, indent, false, paper);
            paper.line({place.bottomLeft(), place.bottomLeft() + QPointF(width, 0.0)}, {QStringLiteral("grid"), 0.5});
        };
        // Short tables stay whole; of others neither the first nor the last rows stand alone on a page.
        const bool isTied = table.rows.size() <= kShort || i < 3 || i + 3 >= table.rows.size();
        const bool staysWithNext = isTied && i + 1 < table.rows.size();
        pieces.push_back({.height = row.height,
                          .staysWithNext = staysWithNext,
                          .draw = draw,
                          .head = drawHead,
                          .headHeight = head.height});
    }
    return pieces;
}

}  // namespace gossip::ui
