// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/formula.h"

#include "ui/report/canvas.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QRegularExpression>

#include <algorithm>
#include <vector>

namespace gossip::ui {

namespace {

constexpr double kFormulaEm = 200.0;  // The font size of the layout, at which whole pixels are fine enough.
constexpr double kScriptScale = 0.7;

/// A typeset part of a formula. Its origin is the left end of its baseline, and y grows downward, so `top` is
/// negative for a part that reaches above the baseline.
struct FormulaBox {
    struct Word {
        QPointF at;
        QString text;
        QFont font;
    };
    std::vector<Word> words = {};
    std::vector<QRectF> bars = {};
    double width = 0.0;
    double top = 0.0;
    double bottom = 0.0;

    /// Adds \p part with its origin at \p at, and grows to enclose it.
    void place(const FormulaBox& part, const QPointF& at)
    {
        for (const Word& word : part.words) {
            words.push_back({word.at + at, word.text, word.font});
        }
        for (const QRectF& bar : part.bars) {
            bars.push_back(bar.translated(at));
        }
        width = std::max(width, at.x() + part.width);
        top = std::min(top, at.y() + part.top);
        bottom = std::max(bottom, at.y() + part.bottom);
    }
};

/// Returns true for a single lowercase letter or Latin capital. As in TeX, Greek capitals stay upright.
bool isFormulaVariable(const QString& text)
{
    if (text.size() != 1) {
        return false;
    }
    const QChar letter = text[0];
    return letter.isLower() || (letter >= u'A' && letter <= u'Z');
}

FormulaBox wordBox(const QString& text, double size)
{
    QFont font = reportFont(std::max(size, 1.0));
    font.setFamilies({QStringLiteral("Cambria"), QStringLiteral("DejaVu Serif"), font.family()});
    font.setItalic(isFormulaVariable(text));
    // Every word gets the same nominal ascent and descent, whatever its letters and whichever font is installed.
    const FormulaBox::Word word{.at = {}, .text = text, .font = font};
    return {.words = {word},
            .width = QFontMetricsF(font).horizontalAdvance(text),
            .top = -0.8 * size,
            .bottom = 0.25 * size};
}

/// Typesets the next word, character, group in braces or command with its arguments, and removes it from \p rest.
FormulaBox takeFormulaPart(QString& rest, double size)
{
    static const QRegularExpression next(QStringLiteral(R"(^(\\?[A-Za-z][A-Za-z-]*|.))"));
    const QString token = next.match(rest).captured();
    rest.remove(0, std::max<qsizetype>(token.size(), 1));
    // The factors below are fractions of the font size, and negative heights lie above the baseline. A bar is 0.05
    // thick. It lies just above a lowercase letter, or for a fraction at about the height of a minus sign.
    FormulaBox box;
    if (token == u"{") {
        while (!rest.isEmpty() && !rest.startsWith(u'}')) {
            box.place(takeFormulaPart(rest, size), {box.width, 0.0});
        }
        rest.remove(0, 1);
    } else if (token == u"_" || token == u"^") {
        const double baselineShift = token == u"_" ? 0.22 : -0.42;
        box.place(takeFormulaPart(rest, kScriptScale * size), {0.0, baselineShift * size});
    } else if (token == u"\\bar") {
        box = takeFormulaPart(rest, size);
        box.bars.emplace_back(0.1 * size, -0.7 * size, box.width - 0.1 * size, 0.05 * size);
    } else if (token == u"\\frac") {
        const FormulaBox above = takeFormulaPart(rest, size);
        const FormulaBox below = takeFormulaPart(rest, size);
        const QRectF bar(0.0, -0.34 * size, std::max(above.width, below.width) + 0.3 * size, 0.05 * size);
        box = {.bars = {bar}, .width = bar.width()};
        box.place(above, {(bar.width() - above.width) / 2.0, bar.top() - 0.08 * size - above.bottom});
        box.place(below, {(bar.width() - below.width) / 2.0, bar.bottom() + 0.08 * size - below.top});
    } else {
        box = wordBox(token, size);
    }
    return box;
}

}  // namespace

void drawFormula(QPainter& painter, const QRectF& rect, const QString& text, double size)
{
    QString rest = u'{' + text + u'}';
    const FormulaBox box = takeFormulaPart(rest, kFormulaEm);
    const double scale =
        std::min({size / kFormulaEm, rect.width() / box.width, rect.height() / (box.bottom - box.top)});
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(rect.center());
    painter.scale(scale, scale);
    painter.translate(-box.width / 2.0, -(box.top + box.bottom) / 2.0);
    for (const FormulaBox::Word& word : box.words) {
        painter.setFont(word.font);
        painter.drawText(word.at, word.text);
    }
    for (const QRectF& bar : box.bars) {
        painter.fillRect(bar, painter.pen().color());
    }
    painter.restore();
}

}  // namespace gossip::ui
