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

/// Returns the formats of the bold prefix and of the small print after the first line feed, in this order.
QList<QTextLayout::FormatRange> formatRangesOf(const QString& text, const TextLayout::Style& style)
{
    QList<QTextLayout::FormatRange> formats;
    if (style.boldPrefixLength > 0) {
        QTextLayout::FormatRange bold{0, style.boldPrefixLength, {}};
        bold.format.setFont(reportFont(style.size * kUnitsPerPoint, true));
        formats << bold;
    }
    const int lineFeed = int(text.indexOf(QLatin1Char('\n')));
    if (lineFeed >= 0 && !style.isMonospace) {
        QTextLayout::FormatRange rest{lineFeed, int(text.size()) - lineFeed, {}};
        rest.format.setFont(reportFont(kSecondaryTextScale * style.size * kUnitsPerPoint));
        rest.format.setForeground(reportColor(QStringLiteral("muted")));
        formats << rest;
    }
    return formats;
}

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
    m_layout->setFormats(formatRangesOf(text, style));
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
    // The widest setting wins whose last line fills 12% of the width. If that would take another line, or more than 15%
    // of the width, the short last line is accepted.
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
    double bestShare = 1.0;
    BreakQuality bestQuality = BreakQuality::insideWord;
    for (double share = 1.0; share > 0.5; share -= 0.02) {
        breakLines(share * width);
        if (m_layout->lineCount() > lines) {
            break;
        }
        const double lastLineShare =
            m_layout->lineAt(m_layout->lineCount() - 1).naturalTextWidth() / (width * kUnitsPerPoint);
        const BreakQuality quality = worstBreak();
        // Breaks after punctuation follow the sense of the heading, so they may leave the lines less even.
        const double minLastLineShare = quality == BreakQuality::afterPunctuation ? 0.25 : 0.4;
        // Any acceptable narrowing is better than the full width.
        const bool isBetter = quality > bestQuality || bestShare == 1.0;
        if (lastLineShare >= minLastLineShare && isBetter) {
            bestShare = share;
            bestQuality = quality;
        }
    }
    breakLines(bestShare * width);
}

TextLayout::BreakQuality TextLayout::qualityOfBreak(const QString& text, int lineStart)
{
    const QChar before = text.left(lineStart).trimmed().back();
    if (QStringLiteral("、。：;:,.?").contains(before)) {
        return BreakQuality::afterPunctuation;
    }
    // In Japanese, a new word usually begins where another script follows hiragana.
    const bool endsHiragana =
        before.script() == QChar::Script_Hiragana && text[lineStart].script() != QChar::Script_Hiragana;
    if (text[lineStart - 1].isSpace() || endsHiragana) {
        return BreakQuality::betweenWords;
    }
    return BreakQuality::insideWord;
}

TextLayout::BreakQuality TextLayout::worstBreak() const
{
    const QString text = m_layout->text();
    BreakQuality worst = BreakQuality::afterPunctuation;
    for (int i = 1; i < m_layout->lineCount(); ++i) {
        worst = std::min(worst, qualityOfBreak(text, m_layout->lineAt(i).textStart()));
    }
    return worst;
}

double TextLayout::height() const
{
    // The first line takes 1.15 font sizes: kBaseLine above its baseline, and the rest for descenders.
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
