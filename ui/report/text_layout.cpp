// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/text_layout.h"

#include <QFontDatabase>
#include <QPainter>
#include <QTextOption>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kBaseLine = 0.88;  // Baseline below the top of a line without leading, as a fraction of the font size.
constexpr double kSecondaryTextScale = 0.85;  // For the text after a line feed in a table cell.

}  // namespace

TextLayout::TextLayout(const QString& text, double width, const Style& style)
    : m_layout(std::make_shared<QTextLayout>(QString(text).replace(QLatin1Char('\n'), QChar::LineSeparator))),
      m_style(style)
{
    QFont font = reportFont(style.size * kUnitsPerPoint, style.isBold);
    if (style.isMonospace) {
        font.setFamilies({QStringLiteral("Noto Sans Mono"), QStringLiteral("DejaVu Sans Mono"),
                          QFontDatabase::systemFont(QFontDatabase::FixedFont).family(), font.family()});
    }
    m_layout->setFont(font);
    QTextOption option(style.alignment);
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setUseDesignMetrics(true);
    m_layout->setTextOption(option);
    QList<QTextLayout::FormatRange> formats;
    if (style.boldPrefixLength > 0) {
        QTextLayout::FormatRange bold{0, style.boldPrefixLength, {}};
        bold.format.setFont(reportFont(style.size * kUnitsPerPoint, true));
        formats << bold;
    }
    if (const int small = int(text.indexOf(QLatin1Char('\n'))); small >= 0 && !style.isMonospace) {
        QTextLayout::FormatRange rest{small, int(text.size()) - small, {}};
        rest.format.setFont(reportFont(kSecondaryTextScale * style.size * kUnitsPerPoint));
        rest.format.setForeground(reportColor(QStringLiteral("muted")));
        formats << rest;
    }
    m_layout->setFormats(formats);
    breakLines(width);
    avoidWidow(width);
}

void TextLayout::breakLines(double width)
{
    m_layout->beginLayout();
    for (double top = 0.0;; top += m_style.leading * m_style.size * kUnitsPerPoint) {
        QTextLine line = m_layout->createLine();
        if (!line.isValid()) {
            break;
        }
        line.setLineWidth(width * kUnitsPerPoint);
        // Fonts with Japanese glyphs have a large line height, so position each line by its baseline.
        line.setPosition({0.0, top + kBaseLine * m_style.size * kUnitsPerPoint - line.ascent()});
    }
    m_layout->endLayout();
}

/// Narrows the paragraph slightly if its last line would otherwise hold only a word or two characters.
void TextLayout::avoidWidow(double width)
{
    const int lines = m_layout->lineCount();
    if (lines < 2 || m_style.alignment != Qt::AlignLeft || m_style.isMonospace) {
        return;
    }
    if (m_style.isBalanced) {
        return balance(width);
    }
    for (double share = 1.0; share > 0.85; share -= 0.02) {
        breakLines(share * width);
        if (m_layout->lineCount() > lines) {
            break;
        }
        if (m_layout->lineAt(lines - 1).naturalTextWidth() >= 0.12 * width * kUnitsPerPoint) {
            return;
        }
    }
    breakLines(width);
}

/// Balances the lines of a heading, preferring breaks after punctuation and then breaks between words.
void TextLayout::balance(double width)
{
    const int lines = m_layout->lineCount();
    double found = 1.0;
    BreakQuality ends = BreakQuality::insideWord;
    for (double share = 1.0; share > 0.5; share -= 0.02) {
        breakLines(share * width);
        const double last = m_layout->lineAt(m_layout->lineCount() - 1).naturalTextWidth() / (width * kUnitsPerPoint);
        if (m_layout->lineCount() > lines) {
            break;
        }
        const BreakQuality own = worstBreak();
        if (last >= (own == BreakQuality::afterPunctuation ? 0.25 : 0.4) && (own > ends || found == 1.0)) {
            found = share;
            ends = own;
        }
    }
    breakLines(found * width);
}

TextLayout::BreakQuality TextLayout::worstBreak() const
{
    const QString text = m_layout->text();
    BreakQuality worst = BreakQuality::afterPunctuation;
    for (int i = 1; i < m_layout->lineCount(); ++i) {
        const int begin = m_layout->lineAt(i).textStart();
        const QChar before = text.left(begin).trimmed().back();
        const bool isPause = QStringLiteral("、。：;:,.?").contains(before);
        // In Japanese, a new word usually begins where another script follows hiragana.
        const bool isWord = text[begin - 1].isSpace() || (before.script() == QChar::Script_Hiragana &&
                                                          text[begin].script() != QChar::Script_Hiragana);
        worst = std::min(worst, isPause  ? BreakQuality::afterPunctuation
                                : isWord ? BreakQuality::betweenWords
                                         : BreakQuality::insideWord);
    }
    return worst;
}

double TextLayout::height() const
{
    return m_style.size * (1.15 + m_style.leading * double(std::max(1, m_layout->lineCount()) - 1));
}

void TextLayout::draw(const QPointF& topLeft, Canvas& canvas) const
{
    QPainter& painter = canvas.painter();
    const QString text = m_layout->text();
    const QList<QTextLayout::FormatRange> formats = m_layout->formats();
    for (int i = 0; i < m_layout->lineCount(); ++i) {
        const QTextLine line = m_layout->lineAt(i);
        const int end = line.textStart() + line.textLength();
        const auto xOf = [&](int character) { return kUnitsPerPoint * topLeft.x() + line.cursorToX(character); };
        const double baseLine = kUnitsPerPoint * topLeft.y() + line.y() + line.ascent();
        int begin = line.textStart();
        const auto drawTo = [&](int stop, const QFont& font, const QColor& color) {
            painter.setFont(font);
            painter.setPen(color);
            drawWithSeparateDigits(painter, text, begin, std::max(begin, stop), xOf, baseLine);
            begin = std::max(begin, stop);
        };
        for (const QTextLayout::FormatRange& format : formats) {  // The ranges are sorted by position.
            const QBrush own = format.format.foreground();
            drawTo(std::min(format.start, end), m_layout->font(), reportColor(m_style.color));
            drawTo(std::min(format.start + format.length, end), format.format.font(),
                   own.style() == Qt::NoBrush ? reportColor(m_style.color) : own.color());
        }
        drawTo(end, m_layout->font(), reportColor(m_style.color));
    }
}

}  // namespace gossip::ui
