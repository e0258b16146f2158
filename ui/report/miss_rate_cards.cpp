// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/miss_rate_cards.h"

#include "ui/report/canvas.h"
#include "ui/report/study_painting.h"

#include <QImage>
#include <QPainter>

namespace gossip::ui {

namespace {

// The lengths are in points.
constexpr double kMissCardHeight = 152.0;
constexpr double kMissCardGap = 14.0;
constexpr double kMissCardPadding = 11.0;
constexpr double kMissExampleSide = 48.0;
constexpr double kMissExamplePitch = 70.0;

void drawMissExample(const report::MissRateCards::Example& example, const QPointF& corner,
                     const ReportLanguage& language, Canvas& canvas)
{
    const QSizeF size(kMissExampleSide, kMissExampleSide);
    canvas.painter().drawImage(QRectF(kUnitsPerPoint * corner, kUnitsPerPoint * size),
                               planarImage(example.pixels, example.shape));
    const QString color = example.isFound ? QStringLiteral("primary") : QStringLiteral("slowText");
    QPointF baseline = corner + QPointF(0.0, kMissExampleSide + 10.0);
    for (const QString& line : language.text(example.answer).split(u'\n')) {
        canvas.drawText(baseline, line, {.size = 7.0, .color = color, .isBold = true});
        baseline.ry() += 8.5;
    }
}

void drawMissCard(const report::MissRateCards& cards, const report::MissRateCards::Card& card, const QRectF& rect,
                  const ReportLanguage& language, Canvas& canvas)
{
    const QString color = &card == &cards.alone ? QStringLiteral("slowText") : QStringLiteral("primary");
    const QPointF left = rect.topLeft() + QPointF(kMissCardPadding, 0.0);
    canvas.fillRect(rect, QStringLiteral("background"));
    canvas.drawText(left + QPointF(0.0, 18.0), language.text(card.title),
                    {.size = 10.0, .color = color, .isBold = true});
    canvas.drawText(left + QPointF(0.0, 56.0), language.text(card.missRate),
                    {.size = 34.0, .color = color, .isBold = true});
    const double rateWidth = reportTextWidth(language.text(card.missRate), 34.0, true);
    canvas.drawText(left + QPointF(rateWidth + 8.0, 56.0), language.text(cards.rateCaption), {.size = 9.0});
    canvas.drawText(left + QPointF(0.0, 74.0), language.text(cards.examplesCaption),
                    {.size = 7.0, .color = QStringLiteral("muted")});
    QPointF corner = left + QPointF(0.0, 80.0);
    for (const report::MissRateCards::Example& example : card.examples) {
        drawMissExample(example, corner, language, canvas);
        corner.rx() += kMissExamplePitch;
    }
}

}  // namespace

LayoutItem layoutMissRateCards(const report::MissRateCards& cards, const ReportLanguage& language)
{
    const auto draw = [&cards, &language](const QRectF& rect, Canvas& canvas) {
        const QRectF left(rect.topLeft(), QSizeF((rect.width() - kMissCardGap) / 2.0, kMissCardHeight));
        drawMissCard(cards, cards.alone, left, language, canvas);
        drawMissCard(cards, cards.together, left.translated(left.width() + kMissCardGap, 0.0), language, canvas);
    };
    return {.height = kMissCardHeight, .gap = 14.0, .draw = draw};
}

}  // namespace gossip::ui
