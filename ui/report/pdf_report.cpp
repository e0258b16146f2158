// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/pdf_report.h"

#include "engine/scenario/provenance.h"
#include "ui/report/figures.h"
#include "ui/report/formula.h"
#include "ui/report/miss_rate_cards.h"
#include "ui/report/pagination.h"
#include "ui/report/pdf_updates.h"
#include "ui/report/study_layout.h"
#include "ui/report/table_layout.h"

#include <QBuffer>
#include <QPageLayout>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>

#include <algorithm>
#include <iterator>
#include <utility>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr QSizeF kPageSize(595.28, 841.89);  // A4
constexpr double kPageSideMargin = 54.0;
constexpr double kPageTopMargin = 62.0;
constexpr double kPageBottomMargin = 58.0;
constexpr double kPageContentWidth = kPageSize.width() - 2.0 * kPageSideMargin;
constexpr double kPageContentHeight = kPageSize.height() - kPageTopMargin - kPageBottomMargin;
constexpr double kBetweenFigures = 22.0;
constexpr double kBulletIndent = 11.0;

bool isParagraphOfKind(const rep::Block& block, rep::Paragraph::Kind kind)
{
    const auto* paragraph = std::get_if<rep::Paragraph>(&block);
    return paragraph != nullptr && paragraph->kind == kind;
}

/// Returns true if two blocks must stay on one page: a paragraph introduces the block after it, and a note explains the
/// table or figure before it.
bool belongTogether(const rep::Block& block, const rep::Block& next)
{
    using Kind = rep::Paragraph::Kind;
    if (!std::holds_alternative<rep::Paragraph>(block)) {
        return isParagraphOfKind(next, Kind::note);
    }
    const bool standsAlone = isParagraphOfKind(block, Kind::listItem) || isParagraphOfKind(block, Kind::warning);
    return !standsAlone && !isParagraphOfKind(next, Kind::heading);
}

/// The texts of one item of a MetricGroup, from top to bottom.
struct MetricColumnLayout {
    TextLayout name;
    TextLayout value;
    TextLayout note;
};

/// Returns how far below the upper rule the values stand, which leaves room for a name of several lines.
double metricValueOffset(const std::vector<MetricColumnLayout>& columns)
{
    double offset = 23.0;
    for (const MetricColumnLayout& column : columns) {
        offset = std::max(offset, 10.0 + column.name.height());
    }
    return offset;
}

/// Draws the columns side by side between two rules.
void drawMetricColumns(const std::vector<MetricColumnLayout>& columns, double columnWidth, const QRectF& rect,
                       Canvas& canvas)
{
    canvas.drawPolyline({rect.topLeft(), rect.topRight()}, {QStringLiteral("ink"), 0.7});
    canvas.drawPolyline({rect.bottomLeft(), rect.bottomRight()}, {QStringLiteral("grid"), 0.7});
    const double valueTop = rect.top() + metricValueOffset(columns);
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const double left = rect.left() + columnWidth * double(i);
        columns[i].name.draw({left, rect.top() + 9.0}, canvas);
        columns[i].value.draw({left, valueTop}, canvas);
        columns[i].note.draw({left, valueTop + 31.0}, canvas);
    }
}

/// Converts a document into layout items.
class PdfComposer {
public:
    PdfComposer(const rep::Document& document, const ReportLanguage& language)
        : m_document(document),
          m_language(language)
    {}

    std::vector<LayoutItem> compose()
    {
        if (m_document.studyPage) {
            addStudyPage(*m_document.studyPage);
        } else {
            addTitle();
        }
        const rep::Blocks& blocks = m_document.blocks;
        for (std::size_t i = 0; i < blocks.size(); ++i) {
            std::visit([this](const auto& each) { add(each); }, blocks[i]);
            m_items.back().keepWithNext = i + 1 < blocks.size() && belongTogether(blocks[i], blocks[i + 1]);
        }
        return std::move(m_items);
    }

private:
    void addStudyPage(const StudyPage& page)
    {
        const TextLayout::Style muted{.size = 9.0, .color = QStringLiteral("muted"), .leading = 1.3};
        addText(m_language.titleOf(m_document), {.size = 12.0, .isBold = true, .leading = 1.3}, 0.0);
        m_items.back().bookmark = m_language.titleOf(m_document);
        addText(m_language.text(m_document.kind), muted, 4.0);
        addText(m_language.text(m_document.conditions), muted, 2.0);
        if (!page.warning.text.empty()) {
            addText(m_language.text(page.warning), {.color = QStringLiteral("slowText")}, 14.0);
        }
        addText(m_language.text(page.headline), {.size = 17.0, .isBold = true, .leading = 1.35, .isBalanced = true},
                20.0);
        addText(m_language.text(page.explanation), {.size = 10.5, .color = QStringLiteral("muted")}, 8.0);
        std::ranges::move(layoutStudyPanels(page, kPageContentWidth, m_language), std::back_inserter(m_items));
        addText(m_language.text(std::vector{page.kinds.title, page.kinds.text}),
                {.boldPrefixLength = int(m_language.text(page.kinds.title).size())}, 8.0);
        if (!page.nextStep.text.empty()) {
            const LocalizedText heading{QT_TRANSLATE_NOOP("engine", "Next step."), {}};
            addFramed(m_language.text(std::vector{heading, page.nextStep}),
                      {.size = 11.0, .boldPrefixLength = int(m_language.text(heading).size())},
                      QStringLiteral("primary"));
        }
        std::ranges::move(layoutStudyImages(page, m_document.studyImages, kPageContentWidth, m_language),
                          std::back_inserter(m_items));
    }

    void addTitle()
    {
        addText(m_language.text(m_document.kind), {.size = 9.5, .color = QStringLiteral("muted")}, 0.0, true);
        addText(m_language.text(m_document.title), {.size = 23.0, .isBold = true, .leading = 1.25}, 5.0, true);
        addText(m_language.text(m_document.conditions), {.size = 8.5, .color = QStringLiteral("muted")}, 8.0);
    }

    void addHeadline(const std::vector<LocalizedText>& sentences)
    {
        addText(m_language.text(sentences.front()), {.size = 13.0, .isBold = true, .leading = 1.45, .isBalanced = true},
                13.0);
        if (sentences.size() > 1) {
            addText(m_language.text(std::vector(sentences.begin() + 1, sentences.end())), {.size = 10.0}, 7.0);
        }
    }

    void add(const rep::Description& description)
    {
        if (const QString text = m_language.text(description.text); !text.isEmpty()) {
            addText(text, {.size = 9.0, .color = QStringLiteral("muted")}, 12.0);
        }
    }

    /// \param gap  The space above the text.
    void addText(const QString& text, const TextLayout::Style& style, double gap, bool keepWithNext = false,
                 double indent = 0.0)
    {
        const TextLayout layout(text, kPageContentWidth - indent, style);
        const auto draw = [layout, indent](const QRectF& rect, Canvas& canvas) {
            layout.draw(rect.topLeft() + QPointF(indent, 0.0), canvas);
        };
        m_items.push_back({.height = layout.height(), .gap = gap, .keepWithNext = keepWithNext, .draw = draw});
    }

    void add(const rep::MetricGroup& group)
    {
        if (group.items.empty()) {
            return;
        }
        const double width = kPageContentWidth / double(group.items.size());
        const double textWidth = width - 14.0;
        std::vector<MetricColumnLayout> columns;
        double noteHeight = 0.0;
        for (const rep::MetricGroup::Item& metric : group.items) {
            const TextLayout name(m_language.text(metric.name), textWidth,
                                  {.size = 8.5, .color = QStringLiteral("muted")});
            const TextLayout value(m_language.text(metric.value), textWidth, {.size = 23.0, .isBold = true});
            const TextLayout note(m_language.text(metric.note), textWidth,
                                  {.size = 8.0, .color = QStringLiteral("muted"), .leading = 1.35});
            columns.push_back({name, value, note});
            noteHeight = std::max(noteHeight, note.height());
        }
        const auto draw = [columns, width](const QRectF& rect, Canvas& canvas) {
            drawMetricColumns(columns, width, rect, canvas);
        };
        m_items.push_back({.height = metricValueOffset(columns) + 39.0 + noteHeight, .gap = 18.0, .draw = draw});
    }

    void add(const rep::Paragraph& paragraph)
    {
        const QString text = m_language.text(paragraph.sentences);
        switch (paragraph.kind) {
        case rep::Paragraph::Kind::heading:
            addText(text, {.size = 14.0, .isBold = true, .leading = 1.3}, 24.0);
            m_items.back().bookmark = text;
            return;
        case rep::Paragraph::Kind::question:
            return addText(text, {.size = 12.0, .color = QStringLiteral("primary"), .isBalanced = true}, 18.0);
        case rep::Paragraph::Kind::headline:
            return addHeadline(paragraph.sentences);
        case rep::Paragraph::Kind::note:
            return addText(text, {.size = 8.0, .color = QStringLiteral("muted"), .leading = 1.45}, 6.0);
        case rep::Paragraph::Kind::listItem:
            return addListItem(paragraph, text);
        case rep::Paragraph::Kind::warning:
        case rep::Paragraph::Kind::alert:
            return addFramed(text, {.size = 9.5}, QStringLiteral("slow"));
        case rep::Paragraph::Kind::code:
            return addFramed(text, {.size = 8.0, .leading = 1.35, .isMonospace = true}, QStringLiteral("border"));
        case rep::Paragraph::Kind::ruled:
            return addRuled(text);
        case rep::Paragraph::Kind::formula:
            return addFormula(text);
        case rep::Paragraph::Kind::plain:
            break;
        }
        addText(text, {}, 8.0);
    }

    void addListItem(const rep::Paragraph& paragraph, const QString& text)
    {
        int headingLength = 0;
        if (paragraph.sentences.size() > 1) {
            headingLength = int(m_language.text(paragraph.sentences.front()).size());
        }
        addText(text, {.boldPrefixLength = headingLength}, 6.0, false, kBulletIndent);
        const auto drawItemText = m_items.back().draw;
        m_items.back().draw = [drawItemText](const QRectF& rect, Canvas& canvas) {
            canvas.fillRect(QRectF(rect.left() + 1.0, rect.top() + 4.2, 3.2, 3.2), QStringLiteral("primary"));
            drawItemText(rect, canvas);
        };
    }

    void addRuled(const QString& text)
    {
        const auto draw = [text](const QRectF& rect, Canvas& canvas) {
            canvas.drawText(rect.bottomLeft() - QPointF(0.0, 4.0), text, {8.0, QStringLiteral("muted")});
            canvas.drawPolyline({rect.bottomLeft(), rect.bottomRight()}, {QStringLiteral("border"), 0.5});
        };
        m_items.push_back({.height = 24.0, .gap = 0.0, .draw = draw});
    }

    void addFormula(const QString& text)
    {
        const auto draw = [text](const QRectF& rect, Canvas& canvas) {
            const QRectF place(kUnitsPerPoint * rect.topLeft(), kUnitsPerPoint * rect.size());
            canvas.painter().setPen(reportColor(QStringLiteral("ink")));
            drawFormula(canvas.painter(), place, text, 10.0 * kUnitsPerPoint);
        };
        m_items.push_back({.height = 32.0, .gap = 6.0, .draw = draw});
    }

    /// Adds text on a shaded background with a colored bar on its left.
    void addFramed(const QString& text, const TextLayout::Style& style, const QString& color)
    {
        const TextLayout layout(text, kPageContentWidth - 24.0, style);
        const auto draw = [layout, color](const QRectF& rect, Canvas& canvas) {
            canvas.fillRect(rect, QStringLiteral("background"));
            canvas.fillRect(QRectF(rect.left(), rect.top(), 2.5, rect.height()), color);
            layout.draw(rect.topLeft() + QPointF(13.0, 7.5), canvas);
        };
        m_items.push_back({.height = layout.height() + 15.0, .gap = 10.0, .draw = draw});
    }

    void add(const rep::Table& table)
    {
        if (!table.title.text.empty()) {
            addText(m_language.text(table.title), {.size = 9.0, .isBold = true}, 16.0, true);
        }
        std::ranges::move(layoutTable(table, kPageContentWidth, m_language), std::back_inserter(m_items));
        if (!table.note.text.empty()) {
            m_items.back().keepWithNext = true;
            add(rep::Paragraph{rep::Paragraph::Kind::note, {table.note}});
        }
    }

    void add(const rep::FigureRow& row)
    {
        const auto count = double(row.figures.size());
        const double width = (kPageContentWidth - kBetweenFigures * (count - 1.0)) / count;
        FigureHeight height;
        for (const rep::Figure& figure : row.figures) {
            const FigureHeight own = figureHeight(figure, width, m_language.textFunction());
            height = {std::max(height.preferred, own.preferred), std::max(height.minimum, own.minimum)};
        }
        const auto draw = [&language = m_language, &row, width](const QRectF& rect, Canvas& canvas) {
            QRectF place(rect.topLeft(), QSizeF(width, rect.height()));
            for (const rep::Figure& figure : row.figures) {
                drawFigure(figure, place, {canvas, language.textFunction()});
                place.translate(width + kBetweenFigures, 0.0);
            }
        };
        m_items.push_back({.height = height.preferred, .minHeight = height.minimum, .gap = 16.0, .draw = draw});
    }

    void add(const rep::MissRateCards& cards) { m_items.push_back(layoutMissRateCards(cards, m_language)); }
    void add(const rep::GossipDrawing& drawing) { m_items.push_back(layoutGossipDrawing(drawing, m_language)); }

    const rep::Document& m_document;
    const ReportLanguage& m_language;
    std::vector<LayoutItem> m_items;
};

/// Draws the header and footer of a page.
void drawHeaderAndFooter(const rep::Document& document, const ReportLanguage& language, int page, int pages,
                         Canvas& canvas)
{
    const TextStyle small{7.5, QStringLiteral("muted")};
    TextStyle right = small;
    right.alignment = Qt::AlignRight;
    const double end = kPageSize.width() - kPageSideMargin;
    if (page > 1) {
        canvas.drawText({kPageSideMargin, 36.0},
                        elideToWidth(language.titleOf(document), small.size, 0.7 * kPageContentWidth), small);
        canvas.drawText({end, 36.0}, QStringLiteral("Gossip Lab"), right);
        canvas.drawPolyline({{kPageSideMargin, 42.0}, {end, 42.0}}, {QStringLiteral("grid"), 0.5});
    }
    const double foot = kPageSize.height() - 30.0;
    canvas.drawText({kPageSideMargin, foot}, QString::fromStdString(document.date), small);
    const gossip::LocalizedText number{QT_TRANSLATE_NOOP("engine", "Page %1 of %2"),
                                       {std::to_string(page), std::to_string(pages)}};
    canvas.drawText({end, foot}, language.text(number), right);
}

void drawPlacedItem(const PlacedItem& placed, Canvas& canvas)
{
    const LayoutItem& item = *placed.item;
    const double top = kPageTopMargin + placed.top;
    if (placed.hasHeader) {
        item.drawHeader(QRectF(kPageSideMargin, top - item.headerHeight, kPageContentWidth, item.headerHeight), canvas);
    }
    item.draw(QRectF(kPageSideMargin, top, kPageContentWidth, placed.height), canvas);
}

/// Returns a bookmark slightly above each item that begins a section.
std::vector<Bookmark> bookmarksOf(const std::vector<std::vector<PlacedItem>>& pages)
{
    std::vector<Bookmark> bookmarks;
    for (std::size_t page = 0; page < pages.size(); ++page) {
        for (const PlacedItem& placed : pages[page]) {
            if (!placed.item->bookmark.isEmpty()) {
                const double top = kPageTopMargin + placed.top;
                bookmarks.push_back(
                    {.title = placed.item->bookmark, .page = int(page), .top = kPageSize.height() - top + 8.0});
            }
        }
    }
    return bookmarks;
}

}  // namespace

QByteArray renderPdf(const rep::Document& document, const ReportLanguage& language, const std::string& provenance)
{
    QByteArray pdf;
    QBuffer buffer(&pdf);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setPageLayout(QPageLayout(QPageSize(QPageSize::A4), QPageLayout::Portrait, {}));
    writer.setResolution(72 * kUnitsPerPoint);
    writer.setTitle(language.titleOf(document));
    writer.setCreator(QStringLiteral("Gossip Lab"));
    writer.setDocumentXmpMetadata(QByteArray::fromStdString(gossip::provenanceXmp(provenance)));
    const std::vector<LayoutItem> items = PdfComposer(document, language).compose();
    const std::vector<std::vector<PlacedItem>> pages = paginateCompactly(items, kPageContentHeight);
    QPainter painter;
    if (!painter.begin(&writer)) {
        return {};
    }
    Canvas canvas(painter);
    for (std::size_t page = 0; page < pages.size(); ++page) {
        if (page > 0 && !writer.newPage()) {
            return {};
        }
        drawHeaderAndFooter(document, language, int(page) + 1, int(pages.size()), canvas);
        for (const PlacedItem& placed : pages[page]) {
            drawPlacedItem(placed, canvas);
        }
    }
    if (!painter.end()) {
        return {};
    }
    return addPdfOutline(makePdfSearchable(pdf), bookmarksOf(pages), language.code());
}

}  // namespace gossip::ui
