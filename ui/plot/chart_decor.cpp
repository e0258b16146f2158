// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/chart_decor.h"

#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/plot_layout/label_layout.h"

#include <gossip/spec/fault_kinds.h>

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr int kChartLabelFontPx = 12;      // Tick labels and curve labels.
constexpr double kChartLabelMargin = 4.0;  // Pixels between plot, line sample and label.
constexpr double kPxPerTick = 90.0;
constexpr int kStripFontPx = 11;
constexpr double kMinStripLabelWidth = 24.0;  // Pixels; a narrower label would show no letter.

QFont chartFont(int px, double scale, bool bold = false)
{
    return unscaledFont(int(std::lround(px * scale)), bold);
}

QColor colorWithAlpha(QColor color, double alpha)
{
    color.setAlphaF(float(alpha));
    return color;
}

QColor faultColor(FaultStyle style)
{
    switch (style) {
    case FaultStyle::failure:
        return theme().failed;
    case FaultStyle::slowdown:
        return theme().slow;
    case FaultStyle::cut:
        return theme().cut;
    case FaultStyle::neutral:
        break;
    }
    return theme().resting;
}

}  // namespace

double ChartFrame::heightFraction(double value) const
{
    if (range->scale() == SteppedRange::Scale::linear) {
        return (value - range->low()) / (range->high() - range->low());
    }
    if (!(value > 0.0)) {
        return NAN;
    }
    return std::log(value / range->low()) / std::log(range->high() / range->low());
}

void drawHoverReadout(double x, const QRectF& plot, double scale, QPainter& painter, const QString& heading,
                      const std::vector<HoverValue>& values, const QStringList& notes)
{
    painter.setPen(QPen(theme().muted, 1));
    painter.drawLine(QPointF(x, plot.top()), QPointF(x, plot.bottom()));
    for (const HoverValue& value : values) {
        painter.setBrush(theme().panel);
        painter.setPen(QPen(value.pen.color(), 1.6 * scale));
        painter.drawEllipse(value.at, 3.5 * scale, 3.5 * scale);
    }
    painter.setFont(chartFont(kChartLabelFontPx, scale));
    const QFontMetricsF metrics(painter.font());
    const double textLeft = (ChartDecor::kLineSampleLength + 6) * scale;
    double width = metrics.horizontalAdvance(heading);
    for (const HoverValue& value : values) {
        width = std::max(width, metrics.horizontalAdvance(value.text) + textLeft);
    }
    for (const QString& note : notes) {
        width = std::max(width, metrics.horizontalAdvance(note));
    }
    const double row = 17 * scale;
    const QSizeF size(width + 16 * scale, row * double(1 + values.size() + notes.size()) + 8 * scale);
    const bool onLeft = x + 10 * scale + size.width() > plot.right();
    QRectF box(QPointF(onLeft ? x - 10 * scale - size.width() : x + 10 * scale, plot.top() + 6 * scale), size);
    painter.setPen(QPen(theme().border, 1));
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(box, 4, 4);
    QRectF line(box.left() + 8 * scale, box.top() + 4 * scale, width, row);
    const auto write = [&](const QRectF& where, const QColor& color, const QString& text) {
        painter.setPen(color);
        painter.drawText(where, Qt::AlignLeft | Qt::AlignVCenter, text);
        line.translate(0, row);
    };
    write(line, theme().muted, heading);
    for (const HoverValue& value : values) {
        painter.setPen(value.pen);
        painter.drawLine(QPointF(line.left(), line.center().y()),
                         QPointF(line.left() + ChartDecor::kLineSampleLength * scale, line.center().y()));
        write(line.adjusted(textLeft, 0, 0, 0), theme().ink, value.text);
    }
    for (const QString& note : notes) {
        write(line, theme().muted, note);
    }
}

void ChartDecor::drawBackground()
{
    m_painter.fillRect(m_frame.viewRect, theme().panel);
}

void ChartDecor::drawTitle(const QString& quantity, const QString& clock)
{
    const double scale = m_frame.scale;
    const QFont bold = chartFont(13, scale, true);
    const QRectF line(m_frame.viewRect.left() + 12 * scale, m_frame.viewRect.top() + 6 * scale,
                      m_frame.viewRect.width() - 24 * scale, 20 * scale);
    m_painter.setFont(bold);
    m_painter.setPen(theme().ink);
    m_painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, quantity);
    const QRectF rest = line.adjusted(QFontMetricsF(bold).horizontalAdvance(quantity) + 10 * scale, 0, 0, 0);
    m_painter.setFont(chartFont(kChartLabelFontPx, scale));
    m_painter.setPen(theme().muted);
    const QFontMetricsF metrics(m_painter.font());
    // A note that does not fit is left out, so that the unit of the axis stays readable.
    const QString text =
        metrics.horizontalAdvance(clock) <= rest.width() ? clock : clock.section(QStringLiteral(" · "), 0, 0);
    m_painter.drawText(rest, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(text, Qt::ElideRight, rest.width()));
}

void ChartDecor::drawTitleWithLegend(const QString& quantity, const std::vector<EndLabel>& labels)
{
    drawTitle(quantity, {});
    const double scale = m_frame.scale;
    const double y = m_frame.viewRect.top() + 16 * scale;
    double x =
        m_frame.viewRect.left() + 24 * scale + QFontMetricsF(chartFont(13, scale, true)).horizontalAdvance(quantity);
    for (const EndLabel& label : labels) {
        const double width = labelWidth(label.text, scale);
        if (x + width > m_frame.viewRect.right()) {
            return;
        }
        m_painter.setPen(label.pen);
        m_painter.drawLine(QPointF(x, y), QPointF(x + kLineSampleLength * scale, y));
        m_painter.setPen(theme().ink);
        m_painter.drawText(
            QRectF(x + (kLineSampleLength + kChartLabelMargin) * scale, y - 10 * scale, width, 20 * scale),
            Qt::AlignLeft | Qt::AlignVCenter, label.text);
        x += width;
    }
}

void ChartDecor::drawFaults(const std::vector<FaultBand>& bands, const std::vector<FaultMark>& marks,
                            const std::function<QString(int)>& workerName)
{
    m_painter.save();
    const double above = kStripHeight * m_frame.scale;
    m_painter.setClipRect(m_frame.plot.adjusted(-1, -above, 1, 0));
    for (const ChartFaultStrip& one : layOutFaultStrips(bands, m_frame.newestS)) {
        if (one.endS < m_frame.fromS || one.beginS > m_frame.toS) {
            continue;
        }
        QStringList workers;
        for (const int worker : one.workers) {
            workers << workerName(worker);
        }
        drawStrip(one, faultName(one.kind, workers.join(tr(", ", "between names"))));
    }
    for (const FaultMark& one : marks) {
        drawMark(one);
    }
    m_painter.restore();
}

void ChartDecor::drawStrip(const ChartFaultStrip& stretch, const QString& name)
{
    const double scale = m_frame.scale;
    const FaultStyle style = faultKindInfo(stretch.kind).style;
    const QColor color = faultColor(style);
    const double left = std::max(m_frame.x(stretch.beginS), m_frame.plot.left() - 1.0);
    const double right = std::max(left + 2.0, m_frame.x(stretch.endS));
    const QRectF place(left, m_frame.plot.top() + (stretch.row - 1) * kStripHeight * scale, right - left,
                       (kStripHeight - 1.0) * scale);
    m_painter.fillRect(place, theme().panel);  // An opaque base keeps curves and grid from showing through the label.
    m_painter.fillRect(place, colorWithAlpha(color, theme().dark ? 0.30 : 0.18));
    m_painter.fillRect(QRectF(place.topLeft(), QSizeF(std::min(3.0 * scale, place.width()), place.height())), color);
    if (style == FaultStyle::cut) {
        m_painter.setPen(QPen(color, 2.0 * scale, Qt::DashLine, Qt::FlatCap));
        m_painter.drawLine(place.bottomLeft(), QPointF(left, m_frame.plot.bottom()));
    } else {
        drawHairline(left, place.bottom(), colorWithAlpha(color, 0.6));
    }
    if (stretch.endS < m_frame.newestS) {
        drawHairline(right, place.bottom(), colorWithAlpha(color, 0.6));
    }
    const QRectF textRect = place.adjusted(6.0 * scale, 0, -2.0 * scale, 0);
    m_painter.setFont(chartFont(kStripFontPx, scale));
    const QFontMetricsF metrics(m_painter.font());
    if (textRect.width() > kMinStripLabelWidth * scale) {
        m_painter.setPen(theme().ink);
        m_painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter,
                           metrics.elidedText(name, Qt::ElideRight, textRect.width()));
    }
}

/// Draws a vertical line down to the time axis. It is aligned to whole pixels because an antialiased long line costs
/// fifty times as much.
void ChartDecor::drawHairline(double x, double top, const QColor& color)
{
    const int width = std::max(1, int(std::lround(m_frame.scale)));
    m_painter.fillRect(QRect(int(std::lround(x)) - width / 2, int(top), width, int(m_frame.plot.bottom() - top)),
                       color);
}

void ChartDecor::drawMark(const FaultMark& mark)
{
    const double x = m_frame.x(mark.timeS);
    const double size = 5 * m_frame.scale;
    m_painter.setPen(QPen(theme().failed, 1.2 * m_frame.scale));
    m_painter.drawLine(QPointF(x, m_frame.plot.top()), QPointF(x, m_frame.plot.bottom()));
    const QPointF top(x, m_frame.plot.top() + 1);
    m_painter.setBrush(theme().failed);
    m_painter.drawPolygon(QPolygonF({top, top + QPointF(size, 1.8 * size), top + QPointF(-size, 1.8 * size)}));
}

void ChartDecor::drawGrid(const std::vector<double>& ticks, const std::function<QString(double)>& text)
{
    const QRectF& plot = m_frame.plot;
    m_painter.setFont(chartFont(kChartLabelFontPx, m_frame.scale));
    for (const double tick : ticks) {
        const double y = std::round(m_frame.y(tick)) + 0.5;  // Centered on a pixel to keep the line sharp.
        m_painter.setPen(QPen(theme().grid, 1));
        m_painter.drawLine(QPointF(plot.left(), y), QPointF(plot.right(), y));
        m_painter.setPen(theme().muted);
        m_painter.drawText(QRectF(m_frame.viewRect.left(), y - 10 * m_frame.scale,
                                  plot.left() - m_frame.viewRect.left() - 6, 20 * m_frame.scale),
                           Qt::AlignRight | Qt::AlignVCenter, text(tick));
    }
}

void ChartDecor::drawTimeTicks()
{
    const QRectF& plot = m_frame.plot;
    const int maxTicks = std::max(2, int(plot.width() / (kPxPerTick * m_frame.scale)));
    m_painter.setFont(chartFont(kChartLabelFontPx, m_frame.scale));
    for (const double tick : linearTicks(m_frame.fromS, m_frame.toS, maxTicks)) {
        const double x = std::round(m_frame.x(tick)) + 0.5;
        m_painter.setPen(QPen(theme().border, 1));
        m_painter.drawLine(QPointF(x, plot.bottom()), QPointF(x, plot.bottom() + 3));
        m_painter.setPen(theme().muted);
        m_painter.drawText(QRectF(x - 40 * m_frame.scale, plot.bottom() + 3, 80 * m_frame.scale, 16 * m_frame.scale),
                           Qt::AlignHCenter | Qt::AlignTop, numberText(tick, 6));
    }
}

void ChartDecor::drawReferenceLine(double value, const QPen& pen)
{
    const double y = m_frame.y(value);
    if (!m_frame.plot.adjusted(0, -1, 0, 1).contains(m_frame.plot.left(), y)) {
        return;
    }
    m_painter.setPen(pen);
    m_painter.drawLine(QPointF(m_frame.plot.left(), y), QPointF(m_frame.plot.right(), y));
}

void ChartDecor::drawEndLabels(std::vector<EndLabel> labels)
{
    const double scale = m_frame.scale;
    const QRectF& plot = m_frame.plot;
    const auto ended =
        std::stable_partition(labels.begin(), labels.end(), [](const EndLabel& l) { return l.isOngoing; });
    drawEndedCurveLabels({ended, labels.end()});
    labels.erase(ended, labels.end());
    std::vector<double> wanted;
    for (const EndLabel& label : labels) {
        wanted.push_back(label.anchor.y());
    }
    const std::vector<double> places = placeLabels(wanted, kLabelGap * scale, plot.top(), plot.bottom());
    m_painter.setFont(chartFont(kChartLabelFontPx, scale));
    const QFontMetricsF metrics(m_painter.font());
    for (std::size_t i = 0; i < places.size(); ++i) {
        const EndLabel& label = labels[i];
        const double left = plot.right() + kChartLabelMargin * scale;
        // A leader across the plot would look like data, so only a curve that reaches the edge gets one.
        if (std::abs(places[i] - label.anchor.y()) > 3 && plot.right() - label.anchor.x() <= 6) {
            m_painter.setPen(QPen(colorWithAlpha(theme().muted, 0.6), 1));
            m_painter.drawLine(QPointF(plot.right(), label.anchor.y()), QPointF(left, places[i]));
        }
        m_painter.setPen(label.pen);
        m_painter.drawLine(QPointF(left, places[i]), QPointF(left + kLineSampleLength * scale, places[i]));
        const double textLeft = left + (kLineSampleLength + kChartLabelMargin) * scale;
        m_painter.setPen(theme().ink);
        m_painter.drawText(QRectF(textLeft, places[i] - 10 * scale, m_frame.viewRect.right() - textLeft, 20 * scale),
                           Qt::AlignLeft | Qt::AlignVCenter,
                           metrics.elidedText(label.text, Qt::ElideRight, m_frame.viewRect.right() - textLeft));
    }
}

/// Draws the labels of curves that have ended, next to their last points.
void ChartDecor::drawEndedCurveLabels(const std::vector<EndLabel>& labels)
{
    const double scale = m_frame.scale;
    const QRectF& plot = m_frame.plot;
    std::vector<double> wanted;
    for (const EndLabel& label : labels) {
        wanted.push_back(label.anchor.y());
    }
    const std::vector<double> places = placeLabels(wanted, kLabelGap * scale, plot.top(), plot.bottom());
    m_painter.setFont(chartFont(kChartLabelFontPx, scale));
    const QFontMetricsF metrics(m_painter.font());
    for (std::size_t i = 0; i < places.size(); ++i) {
        const QSizeF size(metrics.horizontalAdvance(labels[i].text) + 4 * scale, metrics.height());
        const double right = labels[i].anchor.x() + kChartLabelMargin * scale;
        const double left = right + size.width() <= plot.right()
                                ? right
                                : labels[i].anchor.x() - kChartLabelMargin * scale - size.width();
        if (left < plot.left()) {
            continue;  // The label would cover the axis.
        }
        const QRectF box(QPointF(left, places[i] - size.height() / 2), size);
        m_painter.fillRect(box, colorWithAlpha(theme().panel, 0.75));
        m_painter.setPen(theme().muted);
        m_painter.drawText(box, Qt::AlignCenter, labels[i].text);
    }
}

void ChartDecor::drawHover(double timeS, const std::vector<HoverValue>& values, const QStringList& notes)
{
    drawHoverReadout(m_frame.x(timeS), m_frame.plot, m_frame.scale, m_painter, tr("%1 s").arg(fixedText(timeS, 1)),
                     values, notes);
}

void ChartDecor::drawMomentMarker(double timeS)
{
    const double size = 5 * m_frame.scale;
    const QPointF top(m_frame.x(timeS), m_frame.plot.top());
    m_painter.setPen(QPen(theme().ink, 1.6 * m_frame.scale));
    m_painter.drawLine(top, QPointF(top.x(), m_frame.plot.bottom()));
    m_painter.setBrush(theme().ink);
    m_painter.drawPolygon(QPolygonF({top, top + QPointF(size, -1.4 * size), top + QPointF(-size, -1.4 * size)}));
}

void ChartDecor::drawPlaceholder(const QString& text)
{
    m_painter.setFont(chartFont(13, m_frame.scale));
    constexpr int kFlags = Qt::AlignCenter | Qt::TextWordWrap;
    const QRectF textRect = m_frame.plot.adjusted(12, 0, -12, 0);
    m_painter.fillRect(m_painter.boundingRect(textRect, kFlags, text).adjusted(-8, -2, 8, 2),
                       theme().panel);  // Hides the grid behind the text.
    m_painter.setPen(theme().muted);
    m_painter.drawText(textRect, kFlags, text);
}

double ChartDecor::labelWidth(const QString& text, double scale)
{
    return QFontMetricsF(chartFont(kChartLabelFontPx, scale)).horizontalAdvance(text) +
           (kLineSampleLength + 3 * kChartLabelMargin) * scale;
}

QString ChartDecor::faultName(FaultKind kind, const QString& workers)
{
    return filledFaultText(faultKindInfo(kind).texts.band, {workers});
}

}  // namespace gossip::ui
