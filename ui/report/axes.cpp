// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/axes.h"

#include "engine/core/text/format.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/report/figure_parts.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>

namespace gossip::ui {

namespace {

using AxisScale = report::Axis::Scale;

constexpr double kMaxDecades = 8.0;
constexpr int kMaxLinearTicks = 6;

struct TickLabel {
    double value = 0.0;
    QString text;
};

double onScale(AxisScale scale, double value)
{
    return scale == AxisScale::logarithmic ? std::log(value) : value;
}

/// Returns the range of an axis that has to show \p values.
AxisMap rangeOf(const report::Axis& axis, const std::vector<double>& values, bool hasRoundEnds)
{
    const bool isLogarithmic = axis.scale == report::Axis::Scale::logarithmic;
    AxisMap map{axis.scale, isLogarithmic ? std::numeric_limits<double>::max() : 0.0, axis.isPercent ? 1.0 : 0.0};
    for (const double value : values) {
        if (std::isfinite(value) && !axis.isPercent && (!isLogarithmic || value > 0.0)) {
            map.low = std::min(map.low, value);
            map.high = std::max(map.high, value);
        }
    }
    if (isLogarithmic && hasRoundEnds) {
        // The limits keep both ends finite and positive, whatever a damaged file holds.
        const double top = map.high > 0.0 ? std::clamp(std::ceil(std::log10(map.high)), -290.0, 290.0) : 1.0;
        const double bottom = map.high > 0.0 ? std::floor(std::log10(map.low)) : -1.0;
        map = {axis.scale, std::pow(10.0, std::clamp(bottom, top - kMaxDecades, top - 1.0)), std::pow(10.0, top)};
    } else if (isLogarithmic && map.low >= map.high) {
        map = {.high = map.high};
    }
    if (hasRoundEnds && !isLogarithmic && !axis.isPercent && map.high > map.low) {
        const auto [low, high] = roundedRange(map.low, map.high);
        map = {axis.scale, low, high};
    }
    map.low = axis.minimum.value_or(map.low);
    map.high = axis.maximum.value_or(map.high);
    map.high = map.high > map.low ? map.high : map.low + 1.0;
    return map;
}

std::vector<TickLabel> ticksOf(const report::Axis& axis, const AxisMap& map, const TextOf& text)
{
    std::vector<double> values =
        map.scale == AxisScale::logarithmic ? logTicks(map.low, map.high, map.maxTicks) : std::vector<double>();
    if (values.size() < 2) {
        values = linearTicks(map.low, map.high, std::min(map.maxTicks, kMaxLinearTicks));
    }
    std::vector<TickLabel> ticks;
    for (const double value : values) {
        const QString label = axisValueText(axis, value, 6, text);
        ticks.push_back({value, value == values.back() ? text({axis.lastTick, {label.toStdString()}}) : label});
    }
    return ticks;
}

/// Draws the ticks below \p y, and as many of their labels as fit inside \p bounds without touching.
void drawTicksBelow(const std::vector<TickLabel>& ticks, const AxisMap& map, double y, const QRectF& bounds,
                    Canvas& canvas)
{
    double freeFrom = bounds.left() - 1.0;
    for (const TickLabel& tick : ticks) {
        const double x = map.position(tick.value);
        canvas.drawPolyline({{x, y}, {x, y + 2.0}}, {QStringLiteral("border"), 0.5});
        const double width = labelWidth(tick.text);
        const double center = centerWithin(x, width, bounds.left(), bounds.right());
        if (center - width / 2.0 >= freeFrom) {
            drawLabel({center, y + 7.0}, tick.text, width, Qt::AlignHCenter, canvas, "muted");
            freeFrom = center + width / 2.0 + 4.0;
        }
    }
}

void drawFaultSpans(const std::vector<report::FaultSpan>& spans, const Axes& axes, Canvas& canvas)
{
    constexpr double kMomentWidth = 0.7;
    std::map<report::ColorRole, std::vector<QRectF>> periods;
    for (const report::FaultSpan& span : spans) {
        const QRectF box(axes.at(span.from, axes.y.high), axes.at(span.to, axes.y.low));
        if (box.width() > kMomentWidth) {
            periods[span.colorRole].push_back(box);
        } else if (span.to >= axes.x.low && span.from <= axes.x.high) {
            canvas.drawPolyline({box.topLeft(), box.bottomLeft()}, {colorName(span.colorRole), kMomentWidth, {}, 0.55});
        }
    }
    for (const auto& [color, boxes] : periods) {
        canvas.fillUnion(boxes, colorName(color), 0.09);
    }
}

}  // namespace

double AxisMap::share(double value) const
{
    const double start = onScale(scale, low);
    return (onScale(scale, std::max(value, low)) - start) / (onScale(scale, high) - start);
}

double AxisMap::position(double value) const
{
    return std::lerp(from, to, share(std::min(value, high)));
}

void Axes::fit(const report::LineFigure& figure)
{
    std::vector<double> xs;
    std::vector<double> ys;
    double highestInFront = 0.0;
    for (const report::Line& line : figure.lines) {
        for (const report::Point& point : line.points) {
            xs.push_back(point.x);
            // A very wide interval is cut off, so that it does not flatten the lines.
            ys.push_back(point.interval ? std::min(point.interval->high, 2.0 * point.y) : point.y);
            highestInFront = line.isBackground ? highestInFront : std::max(highestInFront, ys.back());
        }
    }
    if (highestInFront > 0.0) {
        const double limit = highestInFront * (figure.y.scale == AxisScale::logarithmic ? 100.0 : 3.0);
        std::ranges::replace_if(
            ys, [limit](double value) { return value > limit; }, limit);
    }
    x = rangeOf(figure.x, xs, false);
    y = rangeOf(figure.y, ys, true);
}

void Axes::place(const QRectF& area)
{
    const auto stretch = [](AxisMap& map, double from, double to) {
        map.from = from;
        map.to = to;
        map.maxTicks = std::clamp(int(std::abs(to - from) / 14.0), 3, kMaxLinearTicks);
        map.maxTicks += map.scale == AxisScale::logarithmic ? 3 : 0;  // Such a scale is harder to read between ticks.
    };
    plot = {area.topLeft(), area.size().expandedTo({1.0, 1.0})};
    stretch(x, plot.left(), plot.right());
    stretch(y, plot.bottom(), plot.top());
}

bool Axes::canShow(const report::Point& point) const
{
    return std::isfinite(point.y) && (point.x > 0.0 || x.scale != AxisScale::logarithmic);
}

void drawAxes(const report::LineFigure& figure, const Axes& axes, const TickLabeling& labeling, const TextOf& text,
              Canvas& canvas)
{
    const QRectF& plot = axes.plot;
    const auto drawAcross = [&](double y, const Stroke& stroke) {
        canvas.drawPolyline({{plot.left(), y}, {plot.right(), y}}, stroke);
    };
    double freeBelow = plot.bottom() + 1.0;
    for (const TickLabel& tick : ticksOf(figure.y, axes.y, text)) {
        const double y = axes.y.position(tick.value);
        drawAcross(y, {QStringLiteral("grid"), 0.5});
        if (labeling.hasY && y <= freeBelow) {
            drawLabel({plot.left() - 4.0, y}, tick.text, plot.right(), Qt::AlignRight, canvas, "muted");
            freeBelow = y - kFigureFontSize;
        }
    }
    drawAcross(plot.bottom(), {QStringLiteral("border"), 0.5});
    if (labeling.hasX) {
        drawTicksBelow(ticksOf(figure.x, axes.x, text), axes.x, plot.bottom(),
                       plot.adjusted(-4.0, 0.0, labeling.overhang, 0.0), canvas);
    }
    drawFaultSpans(figure.faultSpans, axes, canvas);
    if (figure.targetLine) {
        drawAcross(axes.y.position(figure.targetLine->at), {QStringLiteral("ink"), 0.6, {2.0, 2.0}});
    }
}

FaultLabels::FaultLabels(const report::LineFigure& figure, double width, const TextOf& text)
    : m_spans(figure.faultSpans),
      m_width(width)
{
    constexpr qsizetype kMaxKeyRows = 3;
    std::ranges::stable_sort(m_spans, {}, &report::FaultSpan::from);
    for (std::size_t i = 0; i < m_spans.size(); ++i) {
        const QString entry = QStringLiteral("(%1) %2").arg(i + 1).arg(text(m_spans[i].name));
        const QString longer = m_key.value(m_key.size() - 1) + QStringLiteral("   ") + entry;
        if (m_key.isEmpty() || labelWidth(longer) > width) {
            m_key << entry;
        } else {
            m_key.back() = longer;
        }
    }
    m_key = m_key.last(std::min(m_key.size(), kMaxKeyRows));
}

double FaultLabels::height() const
{
    return m_key.isEmpty() ? 0.0 : kFigureTextRow * double(m_key.size() + 1);
}

std::vector<FaultLabels::Number> FaultLabels::numbers(const AxisMap& x) const
{
    std::vector<Number> placed;
    std::size_t first = 0;
    for (std::size_t i = 0; i < m_spans.size(); ++i) {
        const double left = x.position(m_spans[i].from) - 4.0;
        if (placed.empty() || left >= placed.back().left + labelWidth(placed.back().text)) {
            first = i;
            placed.push_back({left, QStringLiteral("(%1)").arg(i + 1)});
        } else {
            placed.back().text = QStringLiteral("(%1–%2)").arg(first + 1).arg(i + 1);
        }
    }
    return placed;
}

void FaultLabels::draw(const Axes& axes, Canvas& canvas) const
{
    double y = axes.plot.top() - height() + kFigureTextRow / 2.0;
    for (const QString& row : m_key) {
        drawLabel({axes.plot.left(), y}, row, m_width, Qt::AlignLeft, canvas, "muted");
        y += kFigureTextRow;
    }
    for (const Number& number : numbers(axes.x)) {
        drawLabel({number.left, y}, number.text, m_width, Qt::AlignLeft, canvas);
    }
}

void drawBand(const report::Line& line, const Axes& axes, Canvas& canvas)
{
    std::vector<QPointF> band;
    std::vector<QPointF> lower;
    for (const report::Point& point : line.points) {
        if (axes.canShow(point) && point.interval) {
            band.push_back(axes.at(point.x, point.interval->high));
            lower.push_back(axes.at(point.x, point.interval->low));
        }
    }
    if (!band.empty()) {
        band.insert(band.end(), lower.rbegin(), lower.rend());
        canvas.fillPolygon(band, colorName(line.colorRole), 0.16);
    }
}

double widestTick(const report::Axis& axis, const AxisMap& map, const TextOf& text)
{
    double widest = 0.0;
    for (const TickLabel& tick : ticksOf(axis, map, text)) {
        widest = std::max(widest, labelWidth(tick.text));
    }
    return widest;
}

QString axisValueText(const report::Axis& axis, double value, int digits, const TextOf& text)
{
    value += 0.0;          // Turns a negative zero into zero.
    if (axis.isPercent) {  // The language decides whether a space precedes the sign.
        return text({"%1", {formatSignificant(100.0 * value, digits) + " %"}});
    }
    if (axis.isBytes) {
        const ByteUnit unit = byteUnit(std::abs(value));
        return QString::fromStdString(formatSignificant(value / unit.bytes, digits) + " " + unit.name);
    }
    // Seconds and steps in the thousands would otherwise be written with an exponent.
    const bool isWhole = std::abs(value) >= std::pow(10.0, digits - 1) && std::abs(value) < 1e9;
    return QString::fromStdString(isWhole ? formatFixed(value, 0) : formatSignificant(value, digits));
}

}  // namespace gossip::ui
