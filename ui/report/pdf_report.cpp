// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/pdf_report.h"

#include "ui/report/figures.h"
#include "ui/report/pages.h"
#include "ui/report/paper_table.h"
#include "ui/report/pdf_outline.h"
#include "ui/report/pictures.h"

#include <gossip/provenance.h>

#include <QBuffer>
#include <QPageLayout>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>

#include <algorithm>
#include <optional>
#include <type_traits>
#include <utility>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr QSizeF kPage(595.28, 841.89);  // A4
constexpr double kSide = 54.0;
constexpr double kTop = 62.0;
constexpr double kBottom = 58.0;
constexpr double kPaperWidth = kPage.width() - 2.0 * kSide;
constexpr double kHeight = kPage.height() - kTop - kBottom;
constexpr double kBetweenFigures = 22.0;
constexpr double kBullet = 11.0;

/// Sentences before a table or a figure speak of it, and so does a note behind it.
bool belongTogether(const rep::Block& block, const rep::Block& next)
{
    const auto kindOf = [](const rep::Block& each) {
        const auto* text = std::get_if<rep::Paragraph>(&each);
        return text != nullptr ? std::optional(text->kind) : std::nullopt;
    };
    return (kindOf(block) && kindOf(block) != rep::Paragraph::Kind::point) ||
           (!kindOf(block) && kindOf(next) == rep::Paragraph::Kind::note);
}

/// Turns a document into pieces.
class Composer {
public:
    Composer(const rep::Document& document, const ReportLanguage& language) : m_document(document), m_language(language)
    {}

    std::vector<Piece> pieces()
    {
        addOpening();
        for (const rep::Section& section : m_document.sections) {
            addText(m_language.text(section.title), {.size = 14.0, .isBold = true, .leading = 1.3}, 24.0, true);
            m_pieces.back().bookmark = m_language.text(section.title);
            for (std::size_t i = 0; i < section.blocks.size(); ++i) {
                std::visit([this](const auto& each) { add(each); }, section.blocks[i]);
                m_pieces.back().staysWithNext =
                    i + 1 < section.blocks.size() && belongTogether(section.blocks[i], section.blocks[i + 1]);
            }
        }
        return std::move(m_pieces);
    }

private:
    void addOpening()
    {
        addText(m_language.text(m_document.kind), {.size = 9.5, .colour = QStringLiteral("muted")}, 0.0, true);
        addText(m_language.text(m_document.title), {.size = 23.0, .isBold = true, .leading = 1.25}, 5.0, true);
        addText(m_language.text(m_document.conditions), {.size = 8.5, .colour = QStringLiteral("muted")}, 8.0);
        if (!m_document.warnings.empty()) {
            add(rep::Paragraph{rep::Paragraph::Kind::warning, m_document.warnings});
        }
        addText(m_language.text(m_document.question),
                {.size = 12.0, .colour = QStringLiteral("primary"), .isBalanced = true}, 18.0, true);
        if (!m_document.answer.empty()) {
            addText(m_language.text(m_document.answer.front()),
                    {.size = 13.0, .isBold = true, .leading = 1.45, .isBalanced = true}, 7.0);
            const std::vector<gossip::Message> rest(m_document.answer.begin() + 1, m_document.answer.end());
            if (!rest.empty()) {
                addText(m_language.text(rest), {.size = 10.0}, 7.0);
            }
        }
        addFacts();
        if (const QString background = m_language.text(m_document.background); !background.isEmpty()) {
            addText(background, {.size = 9.0, .colour = QStringLiteral("muted")}, 12.0);
        }
    }

    void addText(const QString& text, const SetText::Style& style, double gap, bool staysWithNext = false,
                 double indent = 0.0)
    {
        const SetText set(text, kPaperWidth - indent, style);
        m_pieces.push_back({.height = set.height(),
                            .gap = gap,
                            .staysWithNext = staysWithNext,
                            .draw = [set, indent](const QRectF& place, Paper& paper) {
                                set.draw(place.topLeft() + QPointF(indent, 0.0), paper);
                            }});
    }

    /// The measures that decide, side by side.
    void addFacts()
    {
        const std::size_t count = m_document.facts.size();
        if (count == 0) {
            return;
        }
        const double width = kPaperWidth / double(count);
        std::vector<SetText> texts;
        double noteHeight = 0.0;
        for (const rep::Fact& fact : m_document.facts) {
            texts.emplace_back(m_language.text(fact.name), width - 14.0,
                               SetText::Style{.size = 8.5, .colour = QStringLiteral("muted")});
            texts.emplace_back(m_language.text(fact.value), width - 14.0, SetText::Style{.size = 23.0, .isBold = true});
            texts.emplace_back(m_language.text(fact.note), width - 14.0,
                               SetText::Style{.size = 8.0, .colour = QStringLiteral("muted"), .leading = 1.35});
            noteHeight = std::max(noteHeight, texts.back().height());
        }
        const auto draw = [texts, width](const QRectF& place, Paper& paper) {
            paper.line({place.topLeft(), place.topRight()}, {QStringLiteral("ink"), 0.7});
            paper.line({place.bottomLeft(), place.bottomRight()}, {QStringLiteral("grid"), 0.7});
            for (std::size_t i = 0; i < texts.size(); i += 3) {
                const double left = place.left() + width * double(i / 3);
                texts[i].draw({left, place.top() + 9.0}, paper);
                texts[i + 1].draw({left, place.top() + 23.0}, paper);
                texts[i + 2].draw({left, place.top() + 54.0}, paper);
            }
        };
        m_pieces.push_back({.height = 62.0 + noteHeight, .gap = 18.0, .draw = draw});
    }

    void add(const rep::Paragraph& paragraph)
    {
        const QString text = m_language.text(paragraph.sentences);
        switch (paragraph.kind) {
        case rep::Paragraph::Kind::note:
            return addText(text, {.size = 8.0, .colour = QStringLiteral("muted"), .leading = 1.45}, 6.0);
        case rep::Paragraph::Kind::point:
            return addPoint(paragraph, text);
        case rep::Paragraph::Kind::warning:
            return addFramed(text, {.size = 9.5}, QStringLiteral("slow"));
        case rep::Paragraph::Kind::command:
            return addFramed(text, {.size = 8.0, .isFixed = true}, QStringLiteral("border"));
        case rep::Paragraph::Kind::ruled:
            return addRuled(text);
        case rep::Paragraph::Kind::plain:
            break;
        }
        addText(text, {}, 8.0);
    }

    void addPoint(const rep::Paragraph& paragraph, const QString& text)
    {
        const bool hasHeading = paragraph.sentences.size() > 1;
        addText(text, {.boldStart = hasHeading ? int(m_language.text(paragraph.sentences.front()).size()) : 0}, 6.0,
                false, kBullet);
        const auto inner = m_pieces.back().draw;
        m_pieces.back().draw = [inner](const QRectF& place, Paper& paper) {
            paper.box(QRectF(place.left() + 1.0, place.top() + 4.2, 3.2, 3.2), QStringLiteral("primary"));
            inner(place, paper);
        };
    }

    void addRuled(const QString& text)
    {
        m_pieces.push_back(
            {.height = 24.0, .gap = 0.0, .draw = [text](const QRectF& place, Paper& paper) {
                 paper.text(place.bottomLeft() - QPointF(0.0, 4.0), text, {8.0, QStringLiteral("muted")});
                 paper.line({place.bottomLeft(), place.bottomRight()}, {QStringLiteral("border"), 0.5});
             }});
    }

    /// On a ground of its own, with a bar at its left.
    void addFramed(const QString& text, const SetText::Style& style, const QString& colour)
    {
        const SetText set(text, kPaperWidth - 24.0, style);
        m_pieces.push_back(
            {.height = set.height() + 15.0, .gap = 10.0, .draw = [set, colour](const QRectF& place, Paper& paper) {
                 paper.box(place, QStringLiteral("background"));
                 paper.box(QRectF(place.left(), place.top(), 2.5, place.height()), colour);
                 set.draw(place.topLeft() + QPointF(13.0, 7.5), paper);
             }});
    }

    void add(const rep::Table& table)
    {
        if (!table.title.text.empty()) {
            addText(m_language.text(table.title), {.size = 9.0, .isBold = true}, 16.0, true);
        }
        for (Piece& piece : tablePieces(table, kPaperWidth, m_language)) {
            m_pieces.push_back(std::move(piece));
        }
        if (!table.note.text.empty()) {
            m_pieces.back().staysWithNext = true;
            add(rep::Paragraph{rep::Paragraph::Kind::note, {table.note}});
        }
    }

    void add(const rep::Figures& figures)
    {
        const std::size_t abreast = figures.figures.size() == 1 ? 1 : 2;
        const double width = (kPaperWidth - kBetweenFigures * double(abreast - 1)) / double(abreast);
        for (std::size_t first = 0; first < figures.figures.size(); first += abreast) {
            const std::size_t end = std::min(first + abreast, figures.figures.size());
            FigureHeight height;
            for (std::size_t i = first; i < end; ++i) {
                const FigureHeight own = heightOf(figures.figures[i], width, m_language);
                height = {std::max(height.wanted, own.wanted), std::max(height.least, own.least)};
            }
            m_pieces.push_back(
                {.height = height.wanted,
                 .least = height.least,
                 .gap = 16.0,
                 .draw = [&language = m_language, &figures, first, end, width](const QRectF& place, Paper& paper) {
                     for (std::size_t i = first; i < end; ++i) {
                         const double left = place.left() + double(i - first) * (width + kBetweenFigures);
                         gossip::ui::draw(figures.figures[i], QRectF(left, place.top(), width, place.height()),
                                          language, paper);
                     }
                 }});
        }
        if (!figures.note.text.empty()) {
            m_pieces.back().staysWithNext = true;
            add(rep::Paragraph{rep::Paragraph::Kind::note, {figures.note}});
        }
    }

    void add(const rep::Pictures& pictures)
    {
        addText(m_language.text(pictures.title), {.size = 9.0, .isBold = true}, 16.0, true);
        for (Piece& piece : picturePieces(pictures, kPaperWidth, m_language)) {
            m_pieces.push_back(std::move(piece));
        }
    }

    const rep::Document& m_document;
    const ReportLanguage& m_language;
    std::vector<Piece> m_pieces;
};

/// What stands around a page's text.
void drawFrame(const rep::Document& document, const ReportLanguage& language, int page, int pages, Paper& paper)
{
    const Lettering small{7.5, QStringLiteral("muted")};
    Lettering right = small;
    right.side = Qt::AlignRight;
    const double end = kPage.width() - kSide;
    if (page > 1) {
        paper.text({kSide, 36.0}, fitting(language.text(document.title), small.size, 0.7 * kPaperWidth), small);
        paper.text({end, 36.0}, QStringLiteral("Gossip Lab"), right);
        paper.line({{kSide, 42.0}, {end, 42.0}}, {QStringLiteral("grid"), 0.5});
    }
    const double foot = kPage.height() - 30.0;
    paper.text({kSide, foot}, QString::fromStdString(document.day), small);
    const gossip::Message number{QT_TRANSLATE_NOOP("engine", "Page %1 of %2"),
                                 {std::to_string(page), std::to_string(pages)}};
    paper.text({end, foot}, language.text(number), right);
}

}  // namespace

QByteArray pdfOf(const rep::Document& document, const ReportLanguage& language, const std::string& provenance)
{
    QByteArray pdf;
    QBuffer buffer(&pdf);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setPageLayout(QPageLayout(QPageSize(QPageSize::A4), QPageLayout::Portrait, {}));
    writer.setResolution(72 * kUnits);
    writer.setTitle(language.text(document.title));
    writer.setCreator(QStringLiteral("Gossip Lab"));
    writer.setDocumentXmpMetadata(QByteArray::fromStdString(gossip::provenanceXmp(provenance)));
    const std::vector<Piece> pieces = Composer(document, language).pieces();
    const std::vector<std::vector<Placed>> pages = tidied(pieces, kHeight);
    QPainter painter;
    if (!painter.begin(&writer)) {
        return {};
    }
    Paper paper(painter);
    std::vector<Bookmark> bookmarks;
    for (std::size_t page = 0; page < pages.size(); ++page) {
        if (page > 0 && !writer.newPage()) {
            return {};
        }
        drawFrame(document, language, int(page) + 1, int(pages.size()), paper);
        for (const Placed& placed : pages[page]) {
            const double top = kTop + placed.top;
            if (!placed.piece->bookmark.isEmpty()) {
                bookmarks.push_back({placed.piece->bookmark, int(page), kPage.height() - top + 8.0});
            }
            if (placed.hasHead) {
                placed.piece->head(QRectF(kSide, top - placed.piece->headHeight, kPaperWidth, placed.piece->headHeight),
                                   paper);
            }
            placed.piece->draw(QRectF(kSide, top, kPaperWidth, placed.height), paper);
        }
    }
    return painter.end() ? withOutline(pdf, bookmarks, language.code()) : QByteArray();
}

}  // namespace gossip::ui
