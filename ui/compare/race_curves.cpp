// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/race_curves.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/race_bars.h"
#include "ui/plot/chart_decor.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/plot_layout/label_layout.h"

#include <QEvent>
#include <QFontMetricsF>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kLeft = 52.0;  // Margins around the plot, in pixels.
constexpr double kTop = 34.0;
constexpr double kBottom = 44.0;
constexpr double kCurveLabelGap = 18.0;
constexpr double kCurveSampleLength = 28.0;  // Length of a line sample; long enough for every dash pattern to repeat.
constexpr double kCurveMargin = 6.0;
constexpr int kCurveTicks = 6;
constexpr int kLogTicks = 9;           // Enough for 1, 2, 5, 10, … over three decades.
constexpr double kAutoLogRatio = 5.0;  // Ratio of the longest to the shortest line above which the axis is logarithmic.
constexpr double kMinVisibleFraction = 0.01;
constexpr double kZoomPerNotch = 0.8;
constexpr double kNotch = 120.0;  // One wheel notch, in eighths of a degree.
constexpr double kMaxCurveLabelWidth = 300.0;

QPen faded(QPen pen, double width, float alpha)
{
    QColor color = pen.color();
    color.setAlphaF(alpha);
    pen.setColor(color);
    pen.setWidthF(width);
    return pen;
}

}  // namespace

QPen RaceCurves::Line::pen() const
{
    QPen pen = theme().protocolPen(protocol);
    if (reusesColor) {
        pen.setStyle(Qt::DashDotDotLine);
    }
    return pen;
}

RaceCurves::RaceCurves(QWidget* parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("raceCurves"));
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(400, 220);
    setMouseTracking(true);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, qOverload<>(&QWidget::update));
}

void RaceCurves::setLines(RaceAxis axis, double targetAccuracy, std::vector<Line> lines)
{
    if (axis != m_axis) {
        setVisibleRange(0.0, 1.0);
    }
    m_axis = axis;
    m_targetAccuracy = targetAccuracy;
    m_lines = std::move(lines);
    updateRanges();
    update();
}

void RaceCurves::setMetric(gossip::Metric metric)
{
    m_metric = metric;
    update();
}

void RaceCurves::setQuantity(const QString& title)
{
    m_quantity = title;
    updateRanges();
    update();
}

QSizeF RaceCurves::logicalSize() const
{
    return QSizeF(size()) / textScale();
}

void RaceCurves::updateRanges()
{
    double shortest = 0.0;
    m_minPositiveX = m_maxX = 0.0;
    m_maxY = m_quantity.isEmpty() ? 1.0 : 0.0;
    for (const Line& line : m_lines) {
        for (const QPointF& point : line.points) {
            m_maxY = std::max(m_maxY, point.y());
        }
        const double end = line.points.empty() ? 0.0 : line.points.back().x();
        shortest = end > 0.0 && (shortest == 0.0 || end < shortest) ? end : shortest;
        m_maxX = std::max(m_maxX, end);
        const auto first =
            std::find_if(line.points.begin(), line.points.end(), [](const QPointF& point) { return point.x() > 0.0; });
        if (first != line.points.end() && (m_minPositiveX == 0.0 || first->x() < m_minPositiveX)) {
            m_minPositiveX = first->x();
        }
    }
    m_maxX = m_maxX > 0.0 ? m_maxX : 1.0;
    m_maxY = m_maxY > 0.0 ? m_maxY : 1.0;
    m_minPositiveX = m_minPositiveX > 0.0 && m_minPositiveX < m_maxX ? m_minPositiveX : m_maxX / 10.0;
    if (!m_isScaleExplicit) {
        m_logarithmic = shortest > 0.0 && m_maxX > kAutoLogRatio * shortest;
    }
}

void RaceCurves::setLogarithmic(bool logarithmic)
{
    m_isScaleExplicit = true;
    m_logarithmic = logarithmic;
    setVisibleRange(0.0, 1.0);
}

void RaceCurves::setVisibleRange(double from, double to)
{
    const double width = std::clamp(to - from, kMinVisibleFraction, 1.0);
    m_from = std::clamp(from, 0.0, 1.0 - width);
    m_to = m_from + width;
    update();
}

double RaceCurves::axisFractionOf(double value) const
{
    const double whole =
        m_logarithmic ? std::log(std::max(value, m_minPositiveX) / m_minPositiveX) / std::log(m_maxX / m_minPositiveX)
                      : value / m_maxX;
    return (whole - m_from) / (m_to - m_from);
}

double RaceCurves::valueAt(double share) const
{
    const double whole = m_from + share * (m_to - m_from);
    return m_logarithmic ? m_minPositiveX * std::pow(m_maxX / m_minPositiveX, whole) : whole * m_maxX;
}

QPointF RaceCurves::mapToPlot(const QPointF& point, const QRectF& plot) const
{
    return {plot.left() + plot.width() * axisFractionOf(point.x()), plot.bottom() - plot.height() * point.y() / m_maxY};
}

QPolygonF RaceCurves::path(const std::vector<QPointF>& points, const QRectF& plot) const
{
    QPolygonF path;
    for (const QPointF& point : points) {
        if (point.x() > 0.0 || !m_logarithmic) {
            path << mapToPlot(point, plot);
        }
    }
    return path;
}

QString RaceCurves::nameOf(const Line& line) const
{
    const QString name = line.name.isEmpty() ? protocolText(line.protocol) : line.name;
    return QFontMetricsF(unscaledFont(12)).elidedText(name, Qt::ElideMiddle, kMaxCurveLabelWidth);
}

QString RaceCurves::valueText(double value) const
{
    return m_quantity.isEmpty() ? percentText(value) : numberText(value);
}

void RaceCurves::wheelEvent(QWheelEvent* event)
{
    const QRectF plot = plotRect(logicalSize());
    const double at = m_from + (m_to - m_from) * (event->position().x() / textScale() - plot.left()) / plot.width();
    const double factor = std::pow(kZoomPerNotch, event->angleDelta().y() / kNotch);
    const double width = std::clamp(factor * (m_to - m_from), kMinVisibleFraction, 1.0);
    const double before = (at - m_from) / (m_to - m_from);
    setVisibleRange(at - before * width, at + (1.0 - before) * width);
    event->accept();
}

void RaceCurves::mousePressEvent(QMouseEvent* event)
{
    m_dragX = event->position().x() / textScale();
}

void RaceCurves::mouseMoveEvent(QMouseEvent* event)
{
    const QRectF plot = plotRect(logicalSize());
    const double x = event->position().x() / textScale();
    if (event->buttons().testFlag(Qt::LeftButton)) {
        const double by = (m_dragX - x) / plot.width() * (m_to - m_from);
        m_dragX = x;
        return setVisibleRange(m_from + by, m_to + by);
    }
    m_hover = x >= plot.left() && x <= plot.right() ? std::optional(x) : std::nullopt;
    update();
}

void RaceCurves::mouseDoubleClickEvent(QMouseEvent*)
{
    setVisibleRange(0.0, 1.0);
}

void RaceCurves::leaveEvent(QEvent*)
{
    m_hover.reset();
    update();
}

void RaceCurves::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.scale(textScale(), textScale());
    draw(painter, logicalSize());
    const QRectF plot = plotRect(logicalSize());
    if (m_hover && !m_lines.empty()) {
        const double value = valueAt((*m_hover - plot.left()) / plot.width());
        drawHoverReadout(*m_hover, plot, 1.0, painter, hoverText(value), valuesAt(value, plot), {});
    }
}

QRectF RaceCurves::plotRect(const QSizeF& size) const
{
    double widest = 60.0;
    for (const Line& line : m_lines) {
        widest = std::max(widest, QFontMetricsF(unscaledFont(12)).horizontalAdvance(nameOf(line)));
    }
    return QRectF(QPointF(kLeft, kTop),
                  QPointF(size.width() - widest - kCurveSampleLength - 3 * kCurveMargin, size.height() - kBottom));
}

/// Returns each labeled line's last raw value at or before x = \p value. A line that ends earlier keeps its final
/// value.
std::vector<HoverValue> RaceCurves::valuesAt(double value, const QRectF& plot) const
{
    std::vector<HoverValue> values;
    for (const Line& line : m_lines) {
        const std::vector<QPointF>& points = line.raw.empty() ? line.points : line.raw;
        const auto after = std::upper_bound(points.begin(), points.end(), value,
                                            [](double x, const QPointF& point) { return x < point.x(); });
        if (!line.isLabeled || after == points.begin()) {
            continue;
        }
        const QPointF& point = *std::prev(after);
        //: %1 is a protocol, %2 its accuracy at the pointer
        values.push_back({tr("%1: %2").arg(nameOf(line), valueText(point.y())), line.pen(), mapToPlot(point, plot)});
    }
    return values;
}

void RaceCurves::draw(QPainter& painter, const QSizeF& size) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF plot = plotRect(size);
    drawGrid(painter, plot);
    drawLines(painter, plot);
    drawLabels(painter, plot);
}

QString RaceCurves::axisTitle() const
{
    switch (m_axis) {
    case RaceAxis::time:
        return tr("Time [s]");
    case RaceAxis::traffic:
        return tr("Data sent");
    case RaceAxis::epochs:
        return tr("Epochs");
    case RaceAxis::steps:
        break;
    }
    return tr("Steps of all workers");
}

QString RaceCurves::tickText(double value) const
{
    return m_axis == RaceAxis::traffic ? byteCountText(std::uint64_t(value)) : numberText(value, 6);
}

QString RaceCurves::hoverText(double value) const
{
    return m_axis == RaceAxis::time ? secondsText(value)
                                    : tickText(m_axis == RaceAxis::steps ? std::round(value) : value);
}

void RaceCurves::drawGrid(QPainter& painter, const QRectF& plot) const
{
    painter.setPen(theme().ink);
    painter.setFont(unscaledFont(13, true));
    painter.drawText(QRectF(kCurveMargin, 6, plot.right(), 20), int(Qt::AlignLeft | Qt::AlignVCenter),
                     !m_quantity.isEmpty()                          ? m_quantity
                     : m_metric == gossip::Metric::balancedAccuracy ? tr("Balanced accuracy [%]")
                                                                    : tr("Accuracy [%]"));
    painter.setFont(unscaledFont(12));
    const bool isShare = m_quantity.isEmpty();
    for (const double tick : isShare ? std::vector{0.0, 0.25, 0.5, 0.75, 1.0} : linearTicks(0.0, m_maxY, kCurveTicks)) {
        const double y = mapToPlot({0.0, tick}, plot).y();
        painter.setPen(QPen(theme().grid, 1.0));
        painter.drawLine(QPointF(plot.left(), y), QPointF(plot.right(), y));
        painter.setPen(theme().muted);
        painter.drawText(QRectF(0, y - 10, kLeft - kCurveMargin, 20), int(Qt::AlignRight | Qt::AlignVCenter),
                         isShare ? QLocale().toString(100.0 * tick) : numberText(tick));
    }
    drawTicks(painter, plot);
    painter.drawText(QRectF(plot.left(), plot.bottom() + 20, plot.width(), 20), int(Qt::AlignRight | Qt::AlignVCenter),
                     axisTitle());
    if (m_targetAccuracy > 0.0) {
        const double y = mapToPlot({0.0, m_targetAccuracy}, plot).y();
        painter.setPen(QPen(theme().muted, 1.4, Qt::DashDotLine, Qt::FlatCap));
        painter.drawLine(QPointF(plot.left(), y), QPointF(plot.right(), y));
        // Label the target where curves are least likely to be: they rise steeply on the left and end above the target.
        painter.drawText(QRectF(plot.right() - 200 - kCurveMargin, y + 1, 200, 18),
                         int(Qt::AlignRight | Qt::AlignVCenter), tr("Goal %1").arg(percentText(m_targetAccuracy, 0)));
    }
}

void RaceCurves::drawTicks(QPainter& painter, const QRectF& plot) const
{
    const double from = valueAt(0.0);
    const double to = valueAt(1.0);
    std::vector<double> ticks = m_logarithmic ? logTicks(from, to, kLogTicks) : std::vector<double>();
    if (ticks.size() < 2) {  // The visible range spans less than a factor of two.
        ticks = linearTicks(from, to, kCurveTicks);
    }
    for (const double tick : ticks) {
        const double x = mapToPlot({tick, 0.0}, plot).x();
        painter.setPen(QPen(theme().border, 1.0));
        painter.drawLine(QPointF(x, plot.bottom()), QPointF(x, plot.bottom() + 3));
        painter.setPen(theme().muted);
        painter.drawText(QRectF(x - 60, plot.bottom() + 3, 120, 16), int(Qt::AlignHCenter | Qt::AlignTop),
                         tickText(tick));
    }
}

void RaceCurves::drawLines(QPainter& painter, const QRectF& plot) const
{
    painter.save();
    painter.setClipRect(plot.adjusted(0, -4, 4, 4), Qt::IntersectClip);
    for (const Line& line : m_lines) {
        painter.setPen(faded(QPen(line.pen().color()), 1.0, 0.35F));
        painter.drawPolyline(path(line.raw, plot));
    }
    for (const Line& line : m_lines) {
        const QPolygonF points = path(line.points, plot);
        painter.setBrush(line.pen().color());
        painter.setPen(Qt::NoPen);
        if (line.isLabeled && !points.isEmpty()) {
            painter.drawEllipse(points.back(), 3.5, 3.5);  // Marks the end point that the label refers to.
        }
        painter.setBrush(Qt::NoBrush);
        painter.setPen(line.isLabeled ? line.pen() : faded(line.pen(), 1.2, 0.45F));
        painter.drawPolyline(points);
    }
    painter.restore();
}

std::vector<RaceCurves::Label> RaceCurves::labels(const QRectF& plot) const
{
    std::vector<Label> labels;
    std::vector<double> wanted;
    for (const Line& line : m_lines) {
        if (!line.isLabeled || line.points.empty()) {
            continue;
        }
        labels.push_back({&line, 0.0});
        wanted.push_back(mapToPlot(line.points.back(), plot).y());
    }
    const std::vector<double> places = placeLabels(wanted, kCurveLabelGap, plot.top(), plot.bottom());
    labels.resize(places.size());
    for (std::size_t i = 0; i < places.size(); ++i) {
        labels[i].y = places[i];
    }
    return labels;
}

std::vector<QRectF> RaceCurves::labelRects(const QSizeF& size) const
{
    const QRectF plot = plotRect(size);
    std::vector<QRectF> places;
    for (const Label& label : labels(plot)) {
        places.emplace_back(plot.right() + kCurveMargin, label.y - kCurveLabelGap / 2,
                            size.width() - plot.right() - kCurveMargin, kCurveLabelGap);
    }
    return places;
}

void RaceCurves::drawLabels(QPainter& painter, const QRectF& plot) const
{
    painter.setFont(unscaledFont(12));
    for (const Label& label : labels(plot)) {
        const double left = plot.right() + kCurveMargin;
        painter.setPen(label.line->pen());
        painter.drawLine(QPointF(left, label.y), QPointF(left + kCurveSampleLength, label.y));
        painter.setPen(theme().ink);
        painter.drawText(QRectF(left + kCurveSampleLength + kCurveMargin, label.y - 10, 400, 20),
                         int(Qt::AlignLeft | Qt::AlignVCenter), nameOf(*label.line));
    }
}

}  // namespace gossip::ui
