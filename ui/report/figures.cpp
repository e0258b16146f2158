// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figures.h"

#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <cmath>
#include <type_traits>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kBarRowHeight = 27.0;
constexpr double kMinBarRowHeight = 22.5;
constexpr double kBarFooterHeight = 28.0;
constexpr double kBarLegendHeight = 12.0;
constexpr double kBarThickness = 9.0;
constexpr double kBarNameBaseline = 10.5;  // Distance below the top of the row.
constexpr int kBarTicks = 5;

/// Returns the space below the bars, for the axis and the legend.
double barFooterHeight(const rep::BarFigure& figure)
{
    return kBarFooterHeight + (figure.hatchingLabel.text.empty() ? 0.0 : kBarLegendHeight);
}

/// Fills a rectangle with diagonal hatching.
void hatch(const QRectF& box, const QString& color, Canvas& canvas)
{
    constexpr double kGap = 3.5;
    for (double from = box.left() - box.height(); from < box.right(); from += kGap) {
        const double left = std::max(from, box.left());
        const double right = std::min(from + box.height(), box.right());
        if (right > left) {
            canvas.drawPolyline({{left, box.bottom() - (left - from)}, {right, box.bottom() - (right - from)}},
                                {color, 0.6});
        }
    }
}

void drawBar(const rep::Bar& bar, const QRectF& row, double perUnit, const ReportLanguage& language, Canvas& canvas)
{
    const QString color = colorName(bar.colorRole);
    const double top = row.top() + kBarNameBaseline + 3.0;
    const double middle = top + kBarThickness / 2.0;
    const QString name = elideToWidth(language.text(bar.name), kFigureFontSize + 0.5, row.width());
    canvas.fillRect(
        QRectF(row.left(), row.top() + 2.0, reportTextWidth(name, kFigureFontSize + 0.5) + 2.0, kBarNameBaseline + 1.0),
        QStringLiteral("panel"));  // Keeps grid lines from running through the name.
    canvas.drawText({row.left(), row.top() + kBarNameBaseline}, name, {kFigureFontSize + 0.5});
    const QString label = language.text(bar.label);
    if (!bar.value) {
        canvas.drawPolyline({{row.left(), top}, {row.left(), top + kBarThickness}}, {QStringLiteral("border")});
        canvas.drawText({row.left() + 5.0, middle + 2.7}, label, {kFigureFontSize, QStringLiteral("muted")});
        return;
    }
    const double waited = std::clamp(bar.waited, 0.0, *bar.value) * perUnit;
    const QRectF all(row.left(), top, std::max(0.6, *bar.value * perUnit), kBarThickness);
    canvas.fillRect(QRectF(all.left(), top, all.width() - waited, kBarThickness), color);
    if (waited > 0.5) {
        const QRectF end(all.right() - waited, top, waited, kBarThickness);
        canvas.fillRect(end, color, 0.18);
        hatch(end, color, canvas);
    }
    double right = all.right();
    if (bar.seedRange.second > bar.seedRange.first) {
        const double low = row.left() + bar.seedRange.first * perUnit;
        const double high = row.left() + bar.seedRange.second * perUnit;
        canvas.drawPolyline({{low, middle}, {high, middle}}, {QStringLiteral("ink"), 0.9});
        for (const double x : {low, high}) {
            canvas.drawPolyline({{x, middle - 2.5}, {x, middle + 2.5}}, {QStringLiteral("ink"), 0.9});
        }
        right = std::max(right, high);
    }
    canvas.drawText({right + 4.0, middle + 2.9}, label, {kFigureFontSize + 0.5, QStringLiteral("ink"), true});
}

}  // namespace

QString elideToWidth(const QString& text, double size, double width)
{
    if (reportTextWidth(text, size) <= width) {
        return text;
    }
    // The middle goes, because long names often differ only at the end.
    const auto keeping = [&text](qsizetype count) {
        QString start = text.left(count - count / 2);
        QString end = text.right(count / 2);
        start.chop(!start.isEmpty() && start.back().isHighSurrogate() ? 1 : 0);
        end.remove(0, !end.isEmpty() && end.front().isLowSurrogate() ? 1 : 0);
        return QString(start + QChar(0x2026) + end);
    };
    qsizetype count = 0;
    while (count < text.size() && reportTextWidth(keeping(count + 1), size) <= width) {
        ++count;
    }
    return keeping(count);
}

FigureHeight figureHeight(const rep::Figure& figure, double width, const ReportLanguage& language)
{
    return std::visit(
        [&](const auto& each) -> FigureHeight {
            using Kind = std::decay_t<decltype(each)>;
            if constexpr (std::is_same_v<Kind, rep::LineFigure>) {
                return {std::clamp(0.46 * width, 170.0, 225.0), 165.0};
            } else if constexpr (std::is_same_v<Kind, rep::BarFigure>) {
                const double rest = kFigureTitleHeight + barFooterHeight(each);
                return {rest + kBarRowHeight * double(each.bars.size()),
                        rest + kMinBarRowHeight * double(each.bars.size())};
            } else if constexpr (std::is_same_v<Kind, rep::HeatMap>) {
                const double rest = kFigureTitleHeight + kHeatLabelHeight + 2.0;
                return {rest + kMaxHeatCellHeight * double(each.cells.size()),
                        rest + kMinHeatCellHeight * double(each.cells.size())};
            } else {
                const auto height = [&](const MatrixLayout& measure) {
                    return kFigureTitleHeight + measure.above + measure.cell * double(each.names.size()) + 2.0;
                };
                return {height(layoutMatrix(each, width, kMaxMatrixCellSize, language)),
                        height(layoutMatrix(each, width, kCompactMatrixCellSize, language))};
            }
        },
        figure);
}

void drawFigure(const rep::Figure& figure, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
{
    std::visit(
        [&](const auto& each) {
            using Kind = std::decay_t<decltype(each)>;
            canvas.drawText({rect.left(), rect.top() + 9.0}, elideToWidth(language.text(each.title), 9.0, rect.width()),
                            {9.0, QStringLiteral("ink"), true});
            const QRectF rest = rect.adjusted(0.0, kFigureTitleHeight, 0.0, 0.0);
            if constexpr (std::is_same_v<Kind, rep::LineFigure>) {
                drawLines(each, rest, language, canvas);
            } else if constexpr (std::is_same_v<Kind, rep::BarFigure>) {
                drawBars(each, rest, language, canvas);
            } else if constexpr (std::is_same_v<Kind, rep::HeatMap>) {
                drawHeatMap(each, rest, language, canvas);
            } else {
                drawMatrix(each, rest, language, canvas);
            }
        },
        figure);
}

void drawBars(const rep::BarFigure& figure, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
{
    double longest = 0.0;
    double endText = 0.0;
    for (const rep::Bar& bar : figure.bars) {
        if (bar.value) {
            longest = std::max({longest, *bar.value, bar.seedRange.second});
            endText = std::max(endText, reportTextWidth(language.text(bar.label), kFigureFontSize + 0.5, true));
        }
    }
    const double perUnit = longest > 0.0 ? (rect.width() - endText - 8.0) / longest : 0.0;
    const double row =
        std::clamp((rect.height() - barFooterHeight(figure)) / double(std::max<std::size_t>(1, figure.bars.size())),
                   kMinBarRowHeight, kBarRowHeight);
    const double foot = rect.top() + row * double(figure.bars.size()) + 4.0;
    if (longest > 0.0) {
        for (const double tick : linearTicks(0.0, longest, kBarTicks)) {
            const double x = rect.left() + tick * perUnit;
            canvas.drawPolyline({{x, rect.top() + 2.0}, {x, foot}}, {QStringLiteral("grid"), 0.5});
            canvas.drawText({x, foot + 8.0}, QString::number(tick),
                            {kFigureFontSize - 0.5, QStringLiteral("muted"), false,
                             tick == 0.0 ? Qt::AlignLeft : Qt::AlignHCenter});
        }
    }
    double top = rect.top();
    for (const rep::Bar& bar : figure.bars) {
        drawBar(bar, QRectF(rect.left(), top, rect.width(), row), perUnit, language, canvas);
        top += row;
    }
    canvas.drawText({rect.left(), foot + 18.0}, language.text(figure.x.title),
                    {kFigureFontSize, QStringLiteral("muted")});
    if (!figure.hatchingLabel.text.empty()) {
        const QRectF sample(rect.left(), foot + 23.5, 14.0, 7.0);
        canvas.fillRect(sample, QStringLiteral("muted"), 0.18);
        hatch(sample, QStringLiteral("muted"), canvas);
        canvas.drawText({sample.right() + 4.0, foot + 30.0}, language.text(figure.hatchingLabel),
                        {kFigureFontSize, QStringLiteral("muted")});
    }
}

}  // namespace gossip::ui
