// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/time_chart.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/plot_layout/label_layout.h"

#include <QGraphicsLayout>
#include <QKeyEvent>
#include <QLineSeries>
#include <QPainterPath>
#include <QValueAxis>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kChartTextSize = 11;
constexpr double kChartRowHeight = 17.0;
constexpr double kValueLabelWidth = 38.0;
constexpr double kMaxDecades = 8.0;

QColor translucent(QColor color, float alpha)
{
    color.setAlphaF(alpha);
    return color;
}

}  // namespace

TimeChart::TimeChart(const QString& name, int labelWidth, double magnification, QWidget* parent)
    : QChartView(parent),
      m_labelWidth(labelWidth),
      m_magnification(magnification),
      m_timeAxis(new QValueAxis(this)),
      m_valueAxis(new QValueAxis(this))
{
    chart()->setBackgroundVisible(false);
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->legend()->hide();
    m_timeAxis->setVisible(false);
    m_valueAxis->setVisible(false);
    chart()->addAxis(m_timeAxis, Qt::AlignBottom);
    chart()->addAxis(m_valueAxis, Qt::AlignLeft);
    setAccessibleName(name);
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    setMinimumSize(120, 70);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setFocusPolicy(Qt::TabFocus);
    viewport()->setAcceptDrops(false);  // Otherwise the view would swallow files that are dropped on the window.
}

void TimeChart::setContent(ChartContent content)
{
    m_content = std::move(content);
    fitRange();
    updateSeries();
    viewport()->update();
}

void TimeChart::setCursorTime(std::optional<double> timeS)
{
    m_cursorS = timeS;
    viewport()->update();
}

void TimeChart::fitRange()
{
    const bool isLogarithmic = m_content.scale == ChartContent::Scale::logarithmic;
    double low = isLogarithmic ? INFINITY : 0.0;
    double high = 0.0;
    double highInFront = 0.0;
    for (const ChartContent::Line& line : m_content.lines) {
        for (const QPointF& point : line.points) {
            low = std::min(low, point.y());
            high = std::max(high, point.y());
            highInFront = line.isBackground ? highInFront : std::max(highInFront, point.y());
        }
    }
    if (highInFront > 0.0) {
        high = std::min(high, highInFront * (isLogarithmic ? 100.0 : 3.0));
    }
    if (m_content.scale == ChartContent::Scale::percent) {
        m_low = 0.0;
        m_high = 100.0;
    } else if (isLogarithmic) {
        m_high = high > 0.0 ? std::ceil(std::log10(high)) : 1.0;
        m_low = std::clamp(high > 0.0 ? std::floor(std::log10(low)) : -1.0, m_high - kMaxDecades, m_high - 1.0);
    } else {
        std::tie(m_low, m_high) = roundedRange(low, high > low ? high : 1.0);
    }
}

void TimeChart::updateSeries()
{
    chart()->setPlotArea(plotRect().adjusted(0.0, -2.0, 0.0, 0.0));  // Leaves room for a line at the very top.
    m_timeAxis->setRange(0.0, m_content.endS);
    m_valueAxis->setRange(m_low, m_high + (m_high - m_low) * 2.0 / plotRect().height());
    while (m_series.size() < m_content.lines.size()) {
        QLineSeries* series = m_series.emplace_back(new QLineSeries);
        chart()->addSeries(series);
        series->attachAxis(m_timeAxis);
        series->attachAxis(m_valueAxis);
    }
    for (std::size_t i = 0; i < m_series.size(); ++i) {
        QList<QPointF> points;
        if (i < m_content.lines.size()) {
            QPen pen = m_content.lines[i].pen;
            pen.setWidthF(scaled(pen.widthF()));
            m_series[i]->setPen(pen);
            for (const QPointF& point : m_content.lines[i].points) {
                points.append({point.x(), axisValue(point.y())});
            }
        }
        if (points != m_series[i]->points()) {  // Replacing the points is expensive, and most lines do not change.
            m_series[i]->replace(points);
        }
    }
}

double TimeChart::scaled(double pixels) const
{
    return pixels * m_magnification * textScale();
}

QRectF TimeChart::plotRect() const
{
    const QMarginsF margins(scaled(kValueLabelWidth), scaled(m_labelWidth > 0 ? kChartRowHeight : 7.0),
                            scaled(m_labelWidth + 14.0), scaled(kChartRowHeight + 3.0));
    const QRectF inner = QRectF(viewport()->rect()).marginsRemoved(margins);
    return {inner.topLeft(), inner.size().expandedTo({1.0, 1.0})};
}

double TimeChart::axisValue(double value) const
{
    const double farAbove = 2.0 * m_high - m_low;
    return std::clamp(m_content.scale == ChartContent::Scale::logarithmic ? std::log10(value) : value, m_low, farAbove);
}

QPointF TimeChart::positionOf(const QPointF& point) const
{
    const QRectF plot = plotRect();
    return {plot.left() + plot.width() * point.x() / m_content.endS,
            plot.bottom() - plot.height() * (axisValue(point.y()) - m_low) / (m_high - m_low)};
}

void TimeChart::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    updateSeries();
}

void TimeChart::drawBackground(QPainter* painter, const QRectF& exposed)
{
    painter->fillRect(exposed, theme().panel);
    painter->setFont(uiFont(int(kChartTextSize * m_magnification)));
    drawAxes(*painter);
    drawMarks(*painter);
    QPolygonF band;
    for (const QPointF& point : m_content.band) {
        band << positionOf(point);
    }
    painter->setPen(Qt::NoPen);
    painter->setBrush(translucent(theme().primary, 0.14F));
    painter->drawPolygon(band);
    if (m_content.lines.empty()) {
        painter->setPen(theme().muted);
        const QRectF upperHalf = plotRect().adjusted(0.0, 0.0, 0.0, -plotRect().height() / 2.0);
        painter->drawText(upperHalf, Qt::AlignCenter | Qt::TextWordWrap, m_content.emptyText);
    }
}

void TimeChart::drawAxes(QPainter& painter) const
{
    const QRectF plot = plotRect();
    const double row = scaled(kChartRowHeight);
    const int maxLines = std::clamp(int(plot.height() / (2.0 * row)), 3, 5);
    std::vector<double> ticks = linearTicks(m_low, m_high, maxLines);
    if (m_content.scale == ChartContent::Scale::percent) {
        ticks = {0.0, 50.0, 100.0};
    } else if (m_content.scale == ChartContent::Scale::logarithmic) {
        ticks.clear();
        for (double decade = m_high; decade >= m_low; decade -= std::ceil((m_high - m_low + 1.0) / maxLines)) {
            ticks.push_back(std::pow(10.0, decade));
        }
    }
    for (const double value : ticks) {
        const double y = std::floor(positionOf({0.0, value}).y()) + 0.5;
        painter.setPen(theme().grid);
        painter.drawLine(QLineF(plot.left(), y, plot.right(), y));
        painter.setPen(theme().muted);
        const bool isLong = value != 0.0 && (std::abs(value) < 0.0005 || std::abs(value) >= 1e4);
        painter.drawText(QRectF(0.0, y - row / 2.0, plot.left() - scaled(5.0), row), Qt::AlignRight | Qt::AlignVCenter,
                         isLong ? QString::number(value, 'e', 0) : numberText(value));
    }
    const std::vector<double> times =
        linearTicks(0.0, m_content.endS, std::clamp(int(plot.width() / scaled(50)), 2, 6));
    for (const double timeS : times) {
        const QRectF place(positionOf({timeS, 1.0}).x() - 2.0 * row, plot.bottom() + scaled(3.0), 4.0 * row, row);
        painter.drawText(place, Qt::AlignCenter,
                         timeS == times.back() ? tr("%1 s").arg(numberText(timeS, 5)) : numberText(timeS, 5));
    }
}

void TimeChart::drawMarks(QPainter& painter) const
{
    const QRectF plot = plotRect();
    double labelLimit = viewport()->width();
    QPainterPath periods;  // They are filled together, so that overlapping faults do not darken the chart.
    periods.setFillRule(Qt::WindingFill);
    // The latest marks come first, because they keep their labels if there is not room for all.
    for (auto mark = m_content.marks.rbegin(); mark != m_content.marks.rend(); ++mark) {
        const double left = positionOf({mark->fromS, 1.0}).x();
        const double width = mark->untilS ? positionOf({*mark->untilS, 1.0}).x() - left : 0.0;
        if (width > 1.0) {
            periods.addRect(left, plot.top(), width, plot.height());
        } else {
            painter.fillRect(QRectF(left, plot.top(), 1.0, plot.height()), translucent(theme().cut, 0.55F));
        }
        const double labelWidth = painter.fontMetrics().horizontalAdvance(mark->label) + scaled(8.0);
        const double labelLeft = std::min(left, labelLimit - labelWidth);
        if (m_labelWidth > 0 && labelLeft + labelWidth - scaled(8.0) >= left && labelLeft >= 0.0) {
            painter.setPen(theme().cut);
            painter.drawText(QRectF(labelLeft, 0.0, labelWidth, plot.top()), Qt::AlignVCenter, mark->label);
            labelLimit = labelLeft;
        }
    }
    painter.fillPath(periods, translucent(theme().cut, 0.10F));
}

void TimeChart::drawForeground(QPainter* painter, const QRectF&)
{
    if (m_labelWidth > 0) {
        drawLineLabels(*painter);
    }
    if (m_cursorS) {
        const double x = positionOf({*m_cursorS, 1.0}).x();
        painter->setPen(theme().ink);
        painter->drawLine(QLineF(x, plotRect().top(), x, plotRect().bottom()));
    }
    if (hasFocus()) {
        painter->setPen(theme().primary);
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(QRectF(viewport()->rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4.0, 4.0);
    }
}

void TimeChart::drawLineLabels(QPainter& painter) const
{
    std::vector<const ChartContent::Line*> labeled;
    std::vector<double> wanted;
    for (auto line = m_content.lines.rbegin(); line != m_content.lines.rend(); ++line) {
        if (!line->label.isEmpty() && !line->points.isEmpty()) {
            labeled.push_back(&*line);
            wanted.push_back(positionOf(line->points.back()).y());
        }
    }
    const double row = scaled(kChartRowHeight - 3.0);
    const std::vector<double> centers = placeLabels(wanted, row, plotRect().top() + row / 3.0, plotRect().bottom());
    for (std::size_t i = 0; i < centers.size(); ++i) {
        const QPen& pen = labeled[i]->pen;
        double left = positionOf(labeled[i]->points.back()).x() + scaled(6.0);
        if (labeled[i]->hasKey) {
            painter.setPen(QPen(pen.color(), scaled(pen.widthF()), pen.style(), Qt::FlatCap));
            painter.drawLine(QLineF(left, centers[i], left + scaled(20.0), centers[i]));
            left += scaled(23.0);
        }
        const QRectF place(left, centers[i] - row, viewport()->width() - left, 2.0 * row);
        painter.setFont(uiFont(int(kChartTextSize * m_magnification), pen.widthF() > 1.0));
        painter.setPen(pen.color() == theme().primary ? theme().primary : theme().muted);
        painter.drawText(place, Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(labeled[i]->label, Qt::ElideRight, int(place.width())));
    }
}

void TimeChart::mousePressEvent(QMouseEvent* event)
{
    mouseMoveEvent(event);
}

void TimeChart::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons().testFlag(Qt::LeftButton)) {
        const QRectF plot = plotRect();
        Q_EMIT timePicked(m_content.endS * std::clamp((event->position().x() - plot.left()) / plot.width(), 0.0, 1.0));
    }
}

void TimeChart::mouseReleaseEvent(QMouseEvent*)
{
    Q_EMIT timePicked(std::nullopt);
}

void TimeChart::keyPressEvent(QKeyEvent* event)
{
    constexpr double kKeyStepsPerAxis = 40.0;
    if (event->key() == Qt::Key_Left || event->key() == Qt::Key_Right) {
        const double stepS = m_content.endS / kKeyStepsPerAxis * (event->key() == Qt::Key_Left ? -1.0 : 1.0);
        Q_EMIT timePicked(std::clamp(m_cursorS.value_or(m_content.endS) + stepS, 0.0, m_content.endS));
    } else if (event->key() == Qt::Key_Escape && m_cursorS) {
        Q_EMIT timePicked(std::nullopt);
    } else {
        event->ignore();
    }
}

void TimeChart::focusOutEvent(QFocusEvent* event)
{
    QChartView::focusOutEvent(event);
    Q_EMIT timePicked(std::nullopt);
}

}  // namespace gossip::ui
