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
constexpr double kMinTickSpacing = 14.0;

struct TickLabel {
    double value = 0.0;
    QString text;
};

double onScale(AxisScale scale, double value)
{
    return scale == AxisScale::logarithmic ? std::log(value) : value;
}

/// Returns the range from zero to all finite \p values.
AxisMap linearRangeOf(const report::Axis& axis, const std::vector<double>& values, bool hasRoundEnds)
{
    if (axis.isPercent) {
        return {.low = 0.0, .high = 1.0};
    }
    double low = 0.0;
    double high = 0.0;
    for (const double value : values) {
        if (std::isfinite(value)) {
            low = std::min(low, value);
            high = std::max(high, value);
        }
    }
    if (hasRoundEnds && high > low) {
        const auto [roundLow, roundHigh] = roundedRange(low, high);
        return {.low = roundLow, .high = roundHigh};
    }
    return {.low = low, .high = high};
}

/// Returns the powers of ten around \p low and \p high. If \p high is 0, there are no values to show.
AxisMap wholeDecadesAround(double low, double high)
{
    double top = 1.0;  // This and `bottom` are exponents.
    double bottom = -1.0;
    if (high > 0.0) {
        // The limits keep both ends finite and positive, whatever a damaged file holds.
        top = std::clamp(std::ceil(std::log10(high)), -290.0, 290.0);
        bottom = std::floor(std::log10(low));
    }
    bottom = std::clamp(bottom, top - kMaxDecades, top - 1.0);
    return {.scale = AxisScale::logarithmic, .low = std::pow(10.0, bottom), .high = std::pow(10.0, top)};
}

/// Returns the range of the positive \p values. If that is empty and not to be rounded, the axis becomes linear.
AxisMap logarithmicRangeOf(const report::Axis& axis, const std::vector<double>& values, bool hasRoundEnds)
{
    double low = std::numeric_limits<double>::max();
    double high = axis.isPercent ? 1.0 : 0.0;
    for (const double value : values) {
        if (!axis.isPercent && std::isfinite(value) && value > 0.0) {
            low = std::min(low, value);
            high = std::max(high, value);
        }
    }
    if (hasRoundEnds) {
        return wholeDecadesAround(low, high);
    }
    if (low >= high) {
        return {.scale = AxisScale::linear, .low = 0.0, .high = high};
    }
    return {.scale = AxisScale::logarithmic, .low = low, .high = high};
}

/// Returns the range of an axis that has to show \p values. The limits of \p axis take precedence.
AxisMap rangeOf(const report::Axis& axis, const std::vector<double>& values, bool hasRoundEnds)
{
    AxisMap map;
    if (axis.scale == AxisScale::logarithmic) {
        map = logarithmicRangeOf(axis, values, hasRoundEnds);
    } else {
        map = linearRangeOf(axis, values, hasRoundEnds);
    }
    map.low = axis.minimum.value_or(map.low);
    map.high = axis.maximum.value_or(map.high);
    const bool hasLength = map.high > map.low;
    if (!hasLength) {
        map.high = map.low + 1.0;
    }
    return map;
}

/// Widens \p map, so that the outermost markers do not lie on its ends. Zero and the limits of \p axis stay.
AxisMap withMargins(AxisMap map, const report::Axis& axis)
{
    constexpr double kMarginShare = 0.07;
    if (map.scale == AxisScale::logarithmic) {
        const double factor = std::pow(map.high / map.low, kMarginShare);
        map.low = axis.minimum.value_or(map.low / factor);
        map.high = axis.maximum.value_or(map.high * factor);
    } else if (!axis.isPercent) {
        map.high = axis.maximum.value_or(map.high + kMarginShare * (map.high - map.low));
    }
    return map;
}

/// Returns the y value up to which \p point needs room. A very wide interval is cut off, so that it does not flatten
/// the lines.
double topToShow(const report::Point& point)
{
    if (!point.interval) {
        return point.y;
    }
    return std::min(point.interval->high, 2.0 * point.y);
}

std::vector<TickLabel> ticksOf(const report::Axis& axis, const AxisMap& map, const TextOf& text)
{
    std::vector<double> values;
    if (map.scale == AxisScale::logarithmic) {
        values = logTicks(map.low, map.high, map.maxTicks);
    }
    if (values.size() < 2) {  // A very short logarithmic axis also gets linear ticks.
        values = linearTicks(map.low, map.high, std::min(map.maxTicks, kMaxLinearTicks));
    }
    std::vector<TickLabel> ticks;
    for (const double value : values) {
        QString label = axisValueText(axis, value, 6, text);
        if (value == values.back()) {
            label = text({axis.withUnit, {label.toStdString()}});
        }
        ticks.push_back({value, label});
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
            canvas.drawPolyline({box.topLeft(), box.bottomLeft()},
                                {.color = colorName(span.colorRole), .width = kMomentWidth, .opacity = 0.55});
        }
    }
    for (const auto& [color, boxes] : periods) {
        canvas.fillUnion(boxes, colorName(color), 0.09);
    }
}

/// Joins the faults that touch on the canvas, so that thousands of them take only as many boxes as can be seen.
void drawFaultStrip(const std::vector<report::FaultSpan>& spans, const Axes& axes, Canvas& canvas)
{
    constexpr double kHeight = 3.5;
    constexpr double kMinWidth = 0.5;
    std::map<report::ColorRole, std::vector<QRectF>> boxesByColor;
    for (const report::FaultSpan& span : spans) {
        if (span.to < axes.x.low || span.from > axes.x.high) {
            continue;
        }
        const double left = axes.x.position(span.from);
        const double right = std::max(axes.x.position(span.to), left + kMinWidth);
        std::vector<QRectF>& boxes = boxesByColor[span.colorRole];
        if (boxes.empty() || left > boxes.back().right()) {
            boxes.emplace_back(left, axes.plot.bottom() - kHeight, 0.0, kHeight);
        }
        boxes.back().setRight(std::max(boxes.back().right(), right));
    }
    for (const auto& [color, boxes] : boxesByColor) {
        for (const QRectF& box : boxes) {
            canvas.fillRect(box, colorName(color), 0.7);
        }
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
            ys.push_back(topToShow(point));
            if (!line.isBackground) {
                highestInFront = std::max(highestInFront, ys.back());
            }
        }
    }
    for (const report::Marker& marker : figure.markers) {
        xs.push_back(marker.point.x);
        ys.push_back(topToShow(marker.point));
        highestInFront = std::max(highestInFront, ys.back());
    }
    if (highestInFront > 0.0) {  // Lines in the background may extend the y axis only by a limited factor.
        // A larger factor shows more of an earlier run that went far higher, but flattens the lines in front.
        const double factor = figure.y.scale == AxisScale::logarithmic ? 100.0 : 3.0;
        const double limit = highestInFront * factor;
        std::ranges::replace_if(
            ys, [limit](double value) { return value > limit; }, limit);
    }
    x = rangeOf(figure.x, xs, false);
    y = rangeOf(figure.y, ys, true);
    if (!figure.markers.empty()) {
        x = withMargins(x, figure.x);
    }
}

void Axes::place(const QRectF& area)
{
    const auto stretch = [](AxisMap& map, double from, double to) {
        map.from = from;
        map.to = to;
        map.maxTicks = std::clamp(int(std::abs(to - from) / kMinTickSpacing), 3, kMaxLinearTicks);
        if (map.scale == AxisScale::logarithmic) {  // Such a scale is harder to read between ticks.
            map.maxTicks += 3;
        }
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
    // The ticks go upward, toward a smaller y. A label is left out if it would overlap the one below it.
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
    drawFaultStrip(figure.randomFaults, axes, canvas);
    if (figure.targetLine) {
        drawAcross(axes.y.position(figure.targetLine->at), {QStringLiteral("ink"), 0.6, {2.0, 2.0}});
    }
}

FaultLabels::FaultLabels(const report::LineFigure& figure, double width, const TextOf& text)
    : m_spans(figure.faultSpans),
      m_width(width)
{
    constexpr qsizetype kMaxKeyRows = 3;
    if (m_spans.size() == 1) {  // A single fault needs no number, because its name can stand above it.
        m_key << text(m_spans.front().name);
        return;
    }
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
    if (m_key.isEmpty()) {
        return 0.0;
    }
    if (m_spans.size() == 1) {
        return kFigureTextRow;
    }
    return kFigureTextRow * double(m_key.size() + 1);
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
    if (m_spans.size() == 1) {
        const double rightmost = std::max(axes.plot.left(), axes.plot.right() - labelWidth(m_key.front()));
        const double left = std::min(axes.x.position(m_spans.front().from), rightmost);
        drawLabel({left, y}, m_key.front(), m_width, Qt::AlignLeft, canvas, "muted");
        return;
    }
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
