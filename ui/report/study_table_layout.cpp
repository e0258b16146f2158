// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/study_table_layout.h"

#include "ui/report/figures.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace gossip::ui {

namespace {

constexpr double kStudyLabelShare = 0.31;    // Of the table's width.
constexpr double kStudySiteNameShare = 0.5;  // Longer names than about two lines are shortened.
constexpr double kStudyDetailIndent = 12.0;
constexpr double kStudyCellMargin = 5.0;
constexpr double kStudyShadeOpacity = 0.09;

/// Collects the texts and rules of the table, from the top.
struct StudyTableLayout {
    struct Text {
        TextLayout layout;
        QPointF topLeft;
    };
    struct Rule {
        double y = 0.0;
        Stroke stroke;
    };

    double width = 0.0;
    std::optional<StudyArm> recommended;
    double height = 0.0;
    std::vector<Text> texts = {};
    std::vector<Rule> rules = {};

    [[nodiscard]] double armWidth() const { return width * (1.0 - kStudyLabelShare) / double(kStudyArms.size()); }
    [[nodiscard]] double leftOf(StudyArm arm) const { return width * kStudyLabelShare + armWidth() * double(arm); }

    void addRule(const Stroke& stroke) { rules.push_back({height, stroke}); }

    /// Appends a row whose texts are centered vertically.
    template <class TextOf>
    void addRow(const QString& label, double indent, const TextLayout::Style& style, double padding,
                const TextOf& textOf)
    {
        std::vector<Text> row{{{label, width * kStudyLabelShare - indent - kStudyCellMargin, style}, {indent, 0.0}}};
        for (const StudyArm arm : kStudyArms) {
            TextLayout::Style own = style;
            own.alignment = Qt::AlignHCenter;
            own.isBold = style.isBold || (arm == recommended && indent == 0.0);
            row.push_back(
                {{textOf(arm), armWidth() - 2.0 * kStudyCellMargin, own}, {leftOf(arm) + kStudyCellMargin, 0.0}});
        }
        double rowHeight = 0.0;
        for (const Text& text : row) {
            rowHeight = std::max(rowHeight, text.layout.height() + 2.0 * padding);
        }
        for (Text& text : row) {
            text.topLeft.setY(height + (rowHeight - text.layout.height()) / 2.0);
            texts.push_back(text);
        }
        height += rowHeight;
    }

    void operator()(const QRectF& rect, PainterCanvas& canvas) const
    {
        if (recommended) {
            canvas.fillRect(QRectF(rect.left() + leftOf(*recommended), rect.top(), armWidth(), height),
                            QStringLiteral("primary"), kStudyShadeOpacity);
        }
        for (const Rule& rule : rules) {
            canvas.drawPolyline({{rect.left(), rect.top() + rule.y}, {rect.right(), rect.top() + rule.y}}, rule.stroke);
        }
        for (const Text& text : texts) {
            text.layout.draw(rect.topLeft() + text.topLeft, canvas);
        }
    }
};

}  // namespace

LayoutItem layoutStudyTable(const StudyPage& page, double width, const ReportLanguage& language)
{
    const Stroke strong{QStringLiteral("ink"), 0.7};
    StudyTableLayout table{width, page.recommended};
    table.addRow({}, 0.0, {.size = 10.0, .isBold = true, .leading = 1.3}, 7.0,
                 [&](StudyArm arm) { return language.text(page.columns[std::size_t(arm)]); });
    table.addRule(strong);
    for (const StudyPage::Row& row : page.rows) {
        const auto textOf = [&](StudyArm arm) {
            const StudyPage::Cell& cell = row.cells[std::size_t(arm)];
            const QString interval = language.text(cell.interval);
            return language.text(cell.text) + (interval.isEmpty() ? QString() : QLatin1Char('\n') + interval);
        };
        if (row.isDetail) {
            const TextLayout::Style style{.size = 8.5, .color = QStringLiteral("muted"), .leading = 1.3};
            const QString site = elideToWidth(language.text(row.label), style.size, kStudySiteNameShare * width);
            table.addRow(site, kStudyDetailIndent, style, 3.0, textOf);
            continue;
        }
        if (&row != &page.rows.front()) {
            table.addRule({QStringLiteral("grid"), 0.5});
        }
        table.addRow(language.text(row.label), 0.0, {.size = 10.0, .leading = 1.3}, 6.0, textOf);
    }
    table.addRule(strong);
    return {.height = table.height, .gap = 18.0, .draw = table};
}

}  // namespace gossip::ui
