// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/sweep_drawing.h"

#include "ui/common/theme/theme.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kWideSpan = 20.0;  // Above this ratio of maximum to minimum, a scale is logarithmic.
constexpr double kBox = 20.0;       // Pixels.
constexpr double kLine = 20.0;

/// Returns the position of \p value between \p from (0) and \p to (1), or 1 if these are equal.
double shareBetween(double from, double to, double value)
{
    const double low = std::min(from, to);
    const bool isWide = low > 0.0 && std::max(from, to) > kWideSpan * low;
    const auto placeOf = [isWide](double each) { return isWide ? std::log(each) : each; };
    const double width = placeOf(to) - placeOf(from);
    return width == 0.0 ? 1.0 : (placeOf(value) - placeOf(from)) / width;
}

}  // namespace

double sweepAxisPosition(const SweepAxis& axis, int valueIndex)
{
    const auto count = double(axis.values.size());
    if (count < 2) {
        return 0.5;
    }
    return axis.numbers.empty()
               ? double(valueIndex) / (count - 1.0)
               : shareBetween(axis.numbers.front(), axis.numbers.back(), axis.numbers[std::size_t(valueIndex)]);
}

std::optional<double> sweepValue(const SweepPoint& point, int metric)
{
    const std::optional<gossip::SeedStats>& spread = point.metrics[std::size_t(metric)];
    return spread && spread->count >= point.runs ? std::optional(spread->mean) : std::nullopt;
}

int bestSweepPoint(const SweepTable& table, const std::vector<int>& points, int metric)
{
    const double sign = table.metrics[std::size_t(metric)].moreIsBetter ? 1.0 : -1.0;
    int best = -1;
    for (const int each : points) {
        const std::optional<double> value = sweepValue(table.points[std::size_t(each)], metric);
        const std::optional<double> before =
            best >= 0 ? sweepValue(table.points[std::size_t(best)], metric) : std::nullopt;
        if (best < 0 || (value && (!before || sign * *value > sign * *before))) {
            best = each;
        }
    }
    return best;
}

std::optional<std::pair<double, double>> sweepRange(const SweepTable& table, int metric)
{
    std::optional<std::pair<double, double>> range;
    for (const SweepPoint& point : table.points) {
        if (const std::optional<double> value = sweepValue(point, metric)) {
            range = range ? std::pair(std::min(range->first, *value), std::max(range->second, *value))
                          : std::pair(*value, *value);
        }
    }
    if (range && !table.metrics[std::size_t(metric)].moreIsBetter) {
        std::swap(range->first, range->second);
    }
    return range;
}

QColor sweepColor(double value, const std::pair<double, double>& range)
{
    return heatColor(shareBetween(range.first, range.second, value));
}

double drawSweepScale(const SweepPaintContext& context, int metric, double top)
{
    const auto range = sweepRange(context.table, metric);
    if (!range) {
        return context.size.width();
    }
    QPainter& painter = context.painter;
    painter.setFont(unscaledFont(12));
    painter.setPen(theme().muted);
    const QFontMetricsF metrics(painter.font());
    const SweepChartMetric& shown = context.table.metrics[std::size_t(metric)];
    const QString worst = shown.text(range->first);
    const QString best = shown.text(range->second);
    double x = context.size.width() - metrics.horizontalAdvance(best) - 2.0;
    painter.drawText(QRectF(x, top, context.size.width() - x, kLine), int(Qt::AlignLeft | Qt::AlignVCenter), best);
    x -= 6.0 + kBox * double(theme().heat.size());
    for (std::size_t i = 0; i < theme().heat.size(); ++i) {
        painter.fillRect(QRectF(x + kBox * double(i), top + 4.0, kBox, kLine - 8.0), theme().heat[i]);
    }
    const double width = metrics.horizontalAdvance(worst) + 6.0;
    painter.drawText(QRectF(x - width, top, width, kLine), int(Qt::AlignLeft | Qt::AlignVCenter), worst);
    return x - width;
}

void drawSweepTitle(const SweepPaintContext& context, const QString& title, double width)
{
    context.painter.setFont(unscaledFont(13, true));
    context.painter.setPen(theme().ink);
    context.painter.drawText(QRectF(0, 0, width, kLine), int(Qt::AlignLeft | Qt::AlignVCenter),
                             QFontMetricsF(context.painter.font()).elidedText(title, Qt::ElideRight, width));
}

}  // namespace gossip::ui
