// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/html_report.h"

#include "ui/report/figures.h"
#include "ui/report/image_grid_layout.h"
#include "ui/report/svg_canvas.h"

#include <gossip/model_io/provenance.h>

#include <QBuffer>

#include <algorithm>
#include <variant>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kHtmlFigureWidth = 487.0;  // Points, as in the PDF.
constexpr double kHtmlFigureGap = 22.0;

constexpr auto kStyle = R"(
body{margin:0;background:var(--background);color:var(--ink);font:15px/1.65 "Noto Sans CJK JP","Noto Sans JP","Hiragino Sans","Yu Gothic UI",Meiryo,"Noto Sans",sans-serif}
main{max-width:820px;margin:0 auto;padding:40px 48px 64px;background:var(--panel);overflow-wrap:break-word}
h1{font-size:34px;line-height:1.25;margin:4px 0 8px}
h2{font-size:21px;line-height:1.3;margin:44px 0 10px;break-after:avoid}
h3{font-size:15px;margin:26px 0 4px;break-after:avoid}
p{margin:10px 0}
.ruled{padding-top:10px;border-bottom:1px solid var(--border)}
.small{color:var(--muted);font-size:13px;line-height:1.55}
.question{color:var(--primary);font-size:18px;margin:26px 0 6px}
.answer{font-size:20px;line-height:1.5;font-weight:700;margin:6px 0}
.framed{background:var(--background);border-left:4px solid var(--border);padding:10px 16px;break-inside:avoid}
.warning{border-color:var(--slow)}
pre{white-space:pre-wrap;overflow-wrap:anywhere;font:13px/1.5 "Noto Sans Mono","DejaVu Sans Mono",monospace}
.facts{display:flex;gap:24px;border-top:1px solid var(--ink);border-bottom:1px solid var(--grid);padding:12px 0;margin:26px 0;break-inside:avoid}
.facts div{flex:1;min-width:0}.facts span{display:block}.facts b{display:block;font-size:32px;line-height:1.3}
.headline{color:var(--primary);margin-top:28px}.advice{border-color:var(--primary);font-size:17px;margin-top:24px}
.study{table-layout:fixed;min-width:480px;font-size:16px;border-bottom:1px solid var(--ink)}
.study th,.study td,.study th:last-child,.study td:last-child{padding:8px;text-align:center;vertical-align:middle;font-size:inherit;color:inherit;border:0;overflow-wrap:anywhere}
.study thead th{font-weight:700;border-bottom:1px solid var(--ink)}.study tr>:first-child{width:31%;padding-left:0;text-align:left}
.study tr+tr{border-top:1px solid var(--grid)}.study .small{font-weight:400;white-space:nowrap}
.study .recommended{background:color-mix(in srgb,var(--primary) 10%,transparent);font-weight:700}
.study .detail{border:0;color:var(--muted);font-size:13.5px}.study .detail>*{padding-top:0;font-weight:400}.study .detail>:first-child{padding-left:18px}
.summary{break-after:page}
.wide{overflow-x:auto}
table{border-collapse:collapse;width:100%;font-size:14px;line-height:1.45;margin:14px 0 8px}
th{text-align:left;vertical-align:bottom;color:var(--muted);font-weight:400;font-size:12.5px;border-bottom:1px solid var(--ink)}
td:not(.number){max-width:22em}
td{vertical-align:top;border-bottom:1px solid var(--grid)}
th,td{padding:6px 18px 6px 0}th:last-child,td:last-child{padding-right:0}
.number{text-align:right;font-variant-numeric:tabular-nums}
tr{break-inside:avoid}td svg{width:26px;height:8px;margin-right:8px;vertical-align:middle}
figure{margin:22px 0 8px;break-inside:avoid}
.row{display:flex;flex-wrap:wrap;align-items:flex-start;gap:22px 36px}.row>svg{flex:1 1 300px;min-width:0;max-width:100%}
svg{display:block}td svg{display:inline}
ul{padding-left:20px}li{margin:8px 0}li::marker{color:var(--primary)}
.pictures{display:grid;grid-template-columns:repeat(auto-fill,minmax(105px,1fr));gap:16px}
.pictures img{width:100%;image-rendering:pixelated}.pictures b,.pictures span{overflow-wrap:anywhere;display:block;font-size:12px;line-height:1.4}
@media(max-width:600px){main{padding:24px 18px}.facts{flex-direction:column}}
@page{size:A4;margin:18mm}
@media print{body,main{background:none}main{max-width:none;padding:0}body{font-size:10.5pt}}
)";

/// Generates the HTML body of one document.
class HtmlBodyWriter {
public:
    HtmlBodyWriter(const rep::Document& document, const ReportLanguage& language)
        : m_document(document),
          m_language(language)
    {}

    QString body()
    {
        addParagraph("small", m_language.text(m_document.kind));
        m_text += QStringLiteral("<h1>%1</h1>\n").arg(m_language.titleOf(m_document).toHtmlEscaped());
        addParagraph("small", m_language.datedConditionsOf(m_document));
        if (m_document.studyPage) {
            addStudyPage(*m_document.studyPage);
        } else {
            addSummary();
        }
        for (const rep::Section& section : m_document.sections) {
            m_text += QStringLiteral("<section>") + tag("h2", section.title);
            for (const rep::Block& block : section.blocks) {
                const auto* paragraph = std::get_if<rep::Paragraph>(&block);
                setInList(paragraph != nullptr && paragraph->kind == rep::Paragraph::Kind::listItem);
                std::visit([this](const auto& each) { add(each); }, block);
            }
            setInList(false);
            m_text += QStringLiteral("</section>\n");
        }
        return m_text;
    }

private:
    [[nodiscard]] QString escaped(const gossip::LocalizedText& message) const
    {
        return m_language.text(message).toHtmlEscaped();
    }
    /// Returns the HTML of a table cell. Text after a line feed is set in small type below.
    [[nodiscard]] QString cell(const gossip::LocalizedText& message) const
    {
        const QString text = escaped(message);
        const int small = int(text.indexOf(QLatin1Char('\n')));
        return small < 0 ? text
                         : text.left(small) + QStringLiteral("<br><span class=\"small\">") + text.mid(small + 1) +
                               QStringLiteral("</span>");
    }
    [[nodiscard]] QString tag(const char* name, const gossip::LocalizedText& message) const
    {
        return QStringLiteral("<%1>%2</%1>").arg(QLatin1String(name), escaped(message));
    }
    void addParagraph(const char* kind, const QString& text)
    {
        if (!text.isEmpty()) {
            m_text += QStringLiteral("<p class=\"%1\">%2</p>\n").arg(QLatin1String(kind), text.toHtmlEscaped());
        }
    }

    /// Opens or closes a list so that consecutive list items share one.
    void setInList(bool isListItem)
    {
        if (isListItem != m_isInList) {
            m_text += isListItem ? QStringLiteral("<ul>") : QStringLiteral("</ul>\n");
            m_isInList = isListItem;
        }
    }

    void addStudyPage(const StudyPage& page)
    {
        m_text += QStringLiteral("<section class=\"summary\">");
        addParagraph("answer headline", m_language.text(page.headline));
        if (!page.rows.empty()) {
            addStudyTable(page);
        }
        addParagraph("framed advice", m_language.text(page.recommendation));
        for (const LocalizedText& warning : page.warnings) {
            addParagraph("framed warning", m_language.text(warning));
        }
        addParagraph("small", m_language.text(page.notes));
        m_text += QStringLiteral("</section>\n");
    }

    void addStudyTable(const StudyPage& page)
    {
        const auto classOf = [&page](StudyArm arm) {
            return arm == page.recommended ? QStringLiteral(" class=\"recommended\"") : QString();
        };
        m_text += QStringLiteral("<div class=\"wide\"><table class=\"study\"><thead><tr><th></th>");
        for (const StudyArm arm : kStudyArms) {
            m_text += QStringLiteral("<th scope=\"col\"%1>%2</th>")
                          .arg(classOf(arm), escaped(page.columns[std::size_t(arm)]));
        }
        m_text += QStringLiteral("</tr></thead><tbody>\n");
        for (const StudyPage::Row& row : page.rows) {
            m_text += QStringLiteral("<tr%1><th scope=\"row\">%2</th>")
                          .arg(row.isDetail ? QStringLiteral(" class=\"detail\"") : QString(), escaped(row.label));
            for (const StudyArm arm : kStudyArms) {
                const StudyPage::Cell& each = row.cells[std::size_t(arm)];
                const QString interval =
                    each.interval.text.empty()
                        ? QString()
                        : QStringLiteral(" <span class=\"small\">%1</span>").arg(escaped(each.interval));
                m_text += QStringLiteral("<td%1>%2%3</td>").arg(classOf(arm), escaped(each.text), interval);
            }
            m_text += QStringLiteral("</tr>\n");
        }
        m_text += QStringLiteral("</tbody></table></div>\n");
    }

    void addSummary()
    {
        addParagraph("framed warning", m_language.text(m_document.warnings));
        addParagraph("question", m_language.text(m_document.question));
        if (!m_document.answer.empty()) {
            addParagraph("answer", m_language.text(m_document.answer.front()));
            addParagraph("", m_language.text(std::vector<gossip::LocalizedText>(m_document.answer.begin() + 1,
                                                                                m_document.answer.end())));
        }
        m_text += QStringLiteral("<div class=\"facts\">");
        for (const rep::KeyMetric& fact : m_document.keyMetrics) {
            m_text +=
                QStringLiteral("<div><span class=\"small\">%1</span><b>%2</b><span class=\"small\">%3</span></div>")
                    .arg(escaped(fact.name), escaped(fact.value), escaped(fact.note));
        }
        m_text += QStringLiteral("</div>\n");
        addParagraph("small", m_language.text(m_document.background));
    }

    void add(const rep::Paragraph& paragraph)
    {
        const QString text = m_language.text(paragraph.sentences);
        switch (paragraph.kind) {
        case rep::Paragraph::Kind::listItem:
            return addListItem(paragraph);
        case rep::Paragraph::Kind::command:
            m_text += QStringLiteral("<pre class=\"framed\">%1</pre>\n").arg(text.toHtmlEscaped());
            return;
        case rep::Paragraph::Kind::note:
            return addParagraph("small", text);
        case rep::Paragraph::Kind::warning:
            return addParagraph("framed warning", text);
        case rep::Paragraph::Kind::ruled:
            return addParagraph("small ruled", text);
        case rep::Paragraph::Kind::plain:
            break;
        }
        addParagraph("", text);
    }

    void addListItem(const rep::Paragraph& paragraph)
    {
        m_text += QStringLiteral("<li>");
        for (std::size_t i = 0; i < paragraph.sentences.size(); ++i) {
            const bool isHeading = i == 0 && paragraph.sentences.size() > 1;
            m_text += (i == 0 ? QString() : m_language.sentenceSeparator()) +
                      (isHeading ? tag("b", paragraph.sentences[i]) : escaped(paragraph.sentences[i]));
        }
        m_text += QStringLiteral("</li>\n");
    }

    void add(const rep::Table& table)
    {
        if (!table.title.text.empty()) {
            m_text += tag("h3", table.title);
        }
        const auto classOf = [&table](std::size_t column) {
            return table.columns[column].isNumber ? QStringLiteral(" class=\"number\"") : QString();
        };
        m_text += QStringLiteral("<div class=\"wide\"><table><thead><tr>");
        for (std::size_t i = 0; i < table.columns.size(); ++i) {
            m_text += QStringLiteral("<th scope=\"col\"%1>%2</th>").arg(classOf(i), escaped(table.columns[i].title));
        }
        m_text += QStringLiteral("</tr></thead><tbody>\n");
        for (const rep::Table::Row& row : table.rows) {
            m_text += QStringLiteral("<tr>");
            for (std::size_t i = 0; i < row.cells.size(); ++i) {
                m_text += QStringLiteral("<td%1>").arg(classOf(i)) +
                          (i == 0 && row.colorRole ? sampleOf(strokeOf(*row.colorRole, row.dashes)) : QString()) +
                          cell(row.cells[i]) + QStringLiteral("</td>");
            }
            m_text += QStringLiteral("</tr>\n");
        }
        m_text += QStringLiteral("</tbody></table></div>\n");
        addParagraph("small", m_language.text(table.note));
    }

    [[nodiscard]] static QString sampleOf(const Stroke& stroke)
    {
        SvgCanvas svg;
        svg.drawPolyline({{0.0, 2.5}, {16.0, 2.5}}, stroke);
        return svg.element({16.0, 5.0}, QString());
    }

    void add(const rep::FigureRow& figures)
    {
        const double width = figures.figures.size() == 1 ? kHtmlFigureWidth : (kHtmlFigureWidth - kHtmlFigureGap) / 2.0;
        m_text += QStringLiteral("<figure><div class=\"row\">");
        for (const rep::Figure& figure : figures.figures) {
            const QSizeF size(width, figureHeight(figure, width, m_language.textFunction()).preferred);
            SvgCanvas svg;
            drawFigure(figure, QRectF({0.0, 0.0}, size), {svg, m_language.textFunction()});
            const QString name = std::visit([this](const auto& each) { return m_language.text(each.title); }, figure);
            m_text += svg.element(size, name);
        }
        m_text += QStringLiteral("</div>");
        if (!figures.note.text.empty()) {
            m_text += QStringLiteral("<figcaption class=\"small\">%1</figcaption>").arg(escaped(figures.note));
        }
        m_text += QStringLiteral("</figure>\n");
    }

    void add(const rep::ImageGrid& images)
    {
        m_text += tag("h3", images.title) + QStringLiteral("<div class=\"pictures\">");
        for (std::size_t i = 0; i < images.images.size(); ++i) {
            QByteArray png;
            QBuffer buffer(&png);
            buffer.open(QIODevice::WriteOnly);
            gridImageAt(images, i).save(&buffer, "PNG");
            m_text +=
                QStringLiteral("<div><img alt=\"\" src=\"data:image/png;base64,%1\"><b>%2</b><span>%3</span></div>")
                    .arg(QString::fromLatin1(png.toBase64()), escaped(images.images[i].trueLabel),
                         escaped(images.images[i].prediction));
        }
        m_text += QStringLiteral("</div>\n");
    }

    const rep::Document& m_document;
    const ReportLanguage& m_language;
    QString m_text;
    bool m_isInList = false;
};

}  // namespace

QByteArray renderHtml(const rep::Document& document, const ReportLanguage& language, const std::string& provenance)
{
    const QString title = language.titleOf(document).toHtmlEscaped();
    const QString head =
        QStringLiteral("<!DOCTYPE html>\n<html lang=\"%1\">\n<head>\n<meta charset=\"utf-8\">\n"
                       "<meta name=\"viewport\" content=\"width=device-width\">\n<title>")
            .arg(language.code()) +
        title + QStringLiteral("</title>\n<script type=\"application/json\" id=\"") +
        QLatin1String(gossip::kProvenanceName) + QStringLiteral("\">") + QString::fromStdString(provenance) +
        QStringLiteral("</script>\n<style>\n:root{color-scheme:light dark;") + cssColorVariables(false) +
        QStringLiteral("}\n@media screen and (prefers-color-scheme:dark){:root{") + cssColorVariables(true) +
        QStringLiteral("}}") + QLatin1String(kStyle) + QStringLiteral("</style>\n</head>\n<body>\n<main>\n");
    return (head + HtmlBodyWriter(document, language).body() + QStringLiteral("</main>\n</body>\n</html>\n")).toUtf8();
}

}  // namespace gossip::ui
