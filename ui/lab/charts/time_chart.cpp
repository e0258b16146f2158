// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/time_chart.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/theme.h"
#include "ui/plot_layout/label_layout.h"
#include "ui/report/figure_parts.h"

#include <QGraphicsLayout>
#include <QKeyEvent>
#include <QLineSeries>
#include <QValueAxis>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kChartTextSize = 11;
constexpr double kChartRowHeight = 17.0;
constexpr double kValueLabelWidth = 38.0;
constexpr double kHeadroom = 2.0;  // In pixels, for a line at the very top.

const TextOf kWindowText = [](const LocalizedText& text) { return engineText(text); };

}  // namespace

QColor curveColor(report::ColorRole role)
{
    return reportColor(colorName(role), theme().dark);
}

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

void TimeChart::setFigure(report::LineFigure figure, const QString& emptyText)
{
    m_figure = std::move(figure);
    m_emptyText = emptyText;
    m_axes.fit(m_figure);
    updateSeries();
    viewport()->update();
}

void TimeChart::setCursorTime(std::optional<double> timeS)
{
    m_cursorS = timeS;
    viewport()->update();
}

/// The margins depend on the labels only if these are very long, so that the chart stands still while its lines grow.
void TimeChart::placeAxes()
{
    const double tickWidth = widestTick(m_figure.y, m_axes.y, kWindowText) * pixelsPerPoint() + scaled(6.0);
    const QMarginsF margins(
        std::max(scaled(kValueLabelWidth), tickWidth),
        std::max(scaled(m_labelWidth > 0 ? kChartRowHeight : 7.0), faultLabels().height() * pixelsPerPoint()),
        scaled(m_labelWidth + 14.0), scaled(kChartRowHeight + 3.0));
    m_axes.place(QRectF(QPointF(), QSizeF(viewport()->size()) / pixelsPerPoint()) - margins / pixelsPerPoint());
    m_axes.x.maxTicks = std::clamp(int(plotRect().width() / scaled(50.0)), 2, 6);
    m_axes.y.maxTicks = std::clamp(int(plotRect().height() / scaled(2.0 * kChartRowHeight)), 3, 5);
}

void TimeChart::updateSeries()
{
    placeAxes();
    chart()->setPlotArea(plotRect().adjusted(0.0, -kHeadroom, 0.0, 0.0));
    m_timeAxis->setRange(m_axes.x.low, m_axes.x.high);
    m_valueAxis->setRange(0.0, 1.0 + kHeadroom / plotRect().height());
    while (m_series.size() < m_figure.lines.size()) {
        QLineSeries* series = m_series.emplace_back(new QLineSeries);
        chart()->addSeries(series);
        series->attachAxis(m_timeAxis);
        series->attachAxis(m_valueAxis);
    }
    for (std::size_t i = 0; i < m_series.size(); ++i) {
        QList<QPointF> points;
        if (i < m_figure.lines.size()) {
            QPen pen = penOf(strokeOf(m_figure.lines[i]), pixelsPerPoint(), theme().dark);
            pen.setJoinStyle(Qt::BevelJoin);  // Round joins are slower.
            m_series[i]->setPen(pen);
            for (const report::Point& point : m_figure.lines[i].points) {
                constexpr double kFarAbove = 2.0;
                points.append({point.x, std::min(m_axes.y.share(point.y), kFarAbove)});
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

double TimeChart::pixelsPerPoint() const
{
    return scaled(kChartTextSize / kFigureFontSize);
}

QRectF TimeChart::plotRect() const
{
    return {m_axes.plot.topLeft() * pixelsPerPoint(), m_axes.plot.size() * pixelsPerPoint()};
}

void TimeChart::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    updateSeries();
}

void TimeChart::drawBackground(QPainter* painter, const QRectF& exposed)
{
    painter->fillRect(exposed, theme().panel);
    painter->save();
    painter->scale(pixelsPerPoint() / kUnitsPerPoint, pixelsPerPoint() / kUnitsPerPoint);
    Canvas canvas(*painter, theme().dark);
    canvas.setSharp(true);
    drawAxes(m_figure, m_axes, {.overhang = viewport()->width() / pixelsPerPoint() - m_axes.plot.right()}, kWindowText,
             canvas);
    faultLabels().draw(m_axes, canvas);
    canvas.setSharp(false);
    for (const report::Line& line : m_figure.lines) {
        drawBand(line, m_axes, canvas);
    }
    painter->restore();
    painter->setFont(uiFont(int(kChartTextSize * m_magnification)));
    if (m_figure.lines.empty()) {
        painter->setPen(theme().muted);
        const QRectF upperHalf = plotRect().adjusted(0.0, 0.0, 0.0, -plotRect().height() / 2.0);
        painter->drawText(upperHalf, Qt::AlignCenter | Qt::TextWordWrap, m_emptyText);
    }
}

FaultLabels TimeChart::faultLabels() const
{
    static const report::LineFigure withoutFaults;  // The small charts share the labels of the large one.
    return {m_labelWidth > 0 ? m_figure : withoutFaults,
            (viewport()->width() - scaled(kValueLabelWidth)) / pixelsPerPoint(), kWindowText};
}

void TimeChart::drawForeground(QPainter* painter, const QRectF&)
{
    if (m_labelWidth > 0) {
        drawLineLabels(*painter);
    }
    if (m_cursorS) {
        const double x = m_axes.x.position(*m_cursorS) * pixelsPerPoint();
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
    std::vector<const report::Line*> labeled;
    std::vector<double> wanted;
    for (const report::Line& line : m_figure.lines) {
        if (!line.name.text.empty() && !line.points.empty()) {
            labeled.push_back(&line);
            wanted.push_back(m_axes.y.position(line.points.back().y) * pixelsPerPoint());
        }
    }
    const double row = scaled(kChartRowHeight - 3.0);
    if (m_figure.targetLine) {
        const double y = m_axes.y.position(m_figure.targetLine->at) * pixelsPerPoint();
        painter.setPen(theme().muted);
        // Curves begin far below the target, and their names are at their ends.
        painter.drawText(QRectF(plotRect().left() + scaled(4.0), y - row, plotRect().width(), row),
                         Qt::AlignBottom | Qt::TextDontClip,
                         tr("target %1").arg(compactPercentText(m_figure.targetLine->at / 100.0)));
    }
    const std::vector<double> centers = placeLabels(wanted, row, plotRect().top() + row / 3.0, plotRect().bottom());
    for (std::size_t i = 0; i < centers.size(); ++i) {
        const report::Line& line = *labeled[i];
        const QPen pen = penOf(strokeOf(line), pixelsPerPoint(), theme().dark);
        const bool isSolid = line.dashes.empty() && line.colorRole != report::ColorRole::resting;
        const double end = m_hasLabelsBeside ? m_axes.plot.right() : m_axes.x.position(line.points.back().x);
        double left = end * pixelsPerPoint() + scaled(6.0);
        // A name that does not have the color of its line needs a sample of the line.
        if (!isSolid && line.colorRole != report::ColorRole::resting) {
            painter.setPen(pen);
            painter.drawLine(QLineF(left, centers[i], left + scaled(20.0), centers[i]));
            left += scaled(23.0);
        }
        const QRectF place(left, centers[i] - row, viewport()->width() - left, 2.0 * row);
        painter.setFont(uiFont(int(kChartTextSize * m_magnification), pen.widthF() > scaled(1.0)));
        painter.setPen(isSolid ? pen.color() : theme().muted);
        const QString name =
            painter.fontMetrics().elidedText(engineText(line.name), Qt::ElideRight, int(place.width()));
        QColor veil = theme().panel;  // It keeps the target line from striking the name through.
        veil.setAlphaF(0.85F);
        painter.fillRect(QRectF(left, centers[i] - row / 2.0, painter.fontMetrics().horizontalAdvance(name), row),
                         veil);
        painter.drawText(place, Qt::AlignVCenter, name);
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
        Q_EMIT timePicked(m_axes.x.high * std::clamp((event->position().x() - plot.left()) / plot.width(), 0.0, 1.0));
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
        const double stepS = m_axes.x.high / kKeyStepsPerAxis * (event->key() == Qt::Key_Left ? -1.0 : 1.0);
        Q_EMIT timePicked(std::clamp(m_cursorS.value_or(m_axes.x.high) + stepS, 0.0, m_axes.x.high));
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
