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
#include <QTextDocument>
#include <QToolTip>
#include <QValueAxis>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kChartTextSize = 11;
constexpr double kChartRowHeight = 17.0;
constexpr double kLineLabelHeight = kChartRowHeight - 3.0;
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
    viewport()->setMouseTracking(true);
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
    const double minTop = scaled(hasLabels() ? kChartRowHeight : 7.0);
    const double left = std::max(scaled(kValueLabelWidth), tickWidth);
    const double top = std::max(minTop, faultLabels().height() * pixelsPerPoint());
    const double right = scaled(m_labelWidth + 14.0);
    const double bottom = scaled(kChartRowHeight + 3.0);
    const QMarginsF margins(left, top, right, bottom);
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
            if (m_figure.lines[i].dashes.empty()) {
                // Qt Charts draws each segment of a solid line by itself, so flat ends would leave seams.
                pen.setCapStyle(Qt::RoundCap);
            }
            m_series[i]->setPen(pen);
            points = seriesPoints(m_figure.lines[i]);
        }
        if (points != m_series[i]->points()) {  // Replacing the points is expensive, and most lines do not change.
            m_series[i]->replace(points);
        }
    }
}

/// Returns the points of \p line with each value as a fraction of the plot's height, whatever the scale of the axis.
QList<QPointF> TimeChart::seriesPoints(const report::Line& line) const
{
    constexpr double kFarAbove = 2.0;
    QList<QPointF> points;
    for (const report::Point& point : line.points) {
        points.append({point.x, std::min(m_axes.y.share(point.y), kFarAbove)});
    }
    return points;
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
    static const report::LineFigure withoutFaults;
    const report::LineFigure& labeled = m_labelsFaults ? m_figure : withoutFaults;
    const double widthInPoints = (viewport()->width() - scaled(kValueLabelWidth)) / pixelsPerPoint();
    return {labeled, widthInPoints, kWindowText};
}

void TimeChart::drawForeground(QPainter* painter, const QRectF&)
{
    if (hasLabels()) {
        drawTargetLabel(*painter);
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

/// The label stands at the left, where the curves are still far below the target and have no names.
void TimeChart::drawTargetLabel(QPainter& painter) const
{
    if (!m_figure.targetLine) {
        return;
    }
    const double rowHeight = scaled(kLineLabelHeight);
    const double y = m_axes.y.position(m_figure.targetLine->at) * pixelsPerPoint();
    painter.setFont(uiFont(int(kChartTextSize * m_magnification)));
    painter.setPen(theme().muted);
    drawOnBackdrop(painter, {plotRect().left() + scaled(4.0), y - rowHeight / 2.0 - 1.0},
                   tr("target %1").arg(compactPercentText(m_figure.targetLine->at / 100.0)));
}

/// The backdrop keeps lines from striking the text through.
void TimeChart::drawOnBackdrop(QPainter& painter, const QPointF& leftCenter, const QString& text) const
{
    const double height = scaled(kLineLabelHeight);
    const QRectF place(leftCenter.x(), leftCenter.y() - height / 2.0, painter.fontMetrics().horizontalAdvance(text),
                       height);
    QColor backdrop = theme().panel;
    backdrop.setAlphaF(0.85F);
    painter.fillRect(place, backdrop);
    painter.drawText(place, Qt::AlignVCenter | Qt::TextDontClip, text);
}

void TimeChart::drawLineLabels(QPainter& painter) const
{
    std::vector<const report::Line*> labeled;
    std::vector<double> wantedCenters;
    for (const report::Line& line : m_figure.lines) {
        if (!line.name.text.empty() && !line.points.empty()) {
            labeled.push_back(&line);
            wantedCenters.push_back(m_axes.y.position(line.points.back().y) * pixelsPerPoint());
        }
    }
    const double rowHeight = scaled(kLineLabelHeight);
    const std::vector<double> centers =
        placeLabels(wantedCenters, rowHeight, plotRect().top() + rowHeight / 3.0, plotRect().bottom());
    for (std::size_t i = 0; i < centers.size(); ++i) {
        drawLineLabel(painter, *labeled[i], centers[i]);
    }
}

void TimeChart::drawLineLabel(QPainter& painter, const report::Line& line, double centerY) const
{
    const QPen pen = penOf(strokeOf(line), pixelsPerPoint(), theme().dark);
    const bool isGray = line.colorRole == report::ColorRole::resting;
    const bool isDashed = !line.dashes.empty();
    const double end = m_hasLabelsBeside ? m_axes.plot.right() : m_axes.x.position(line.points.back().x);
    double left = end * pixelsPerPoint() + scaled(6.0);
    // The name of a dashed line is gray, so it needs a sample of the line unless that is gray too.
    if (isDashed && !isGray) {
        painter.setPen(pen);
        painter.drawLine(QLineF(left, centerY, left + scaled(20.0), centerY));
        left += scaled(23.0);
    }
    const int room = int(viewport()->width() - left);
    // The pen's width stands for the importance of a line, so only the thinnest lines have a name in regular type.
    const bool isBold = pen.widthF() > scaled(1.0);
    painter.setFont(uiFont(int(kChartTextSize * m_magnification), isBold));
    painter.setPen(isDashed || isGray ? theme().muted : pen.color());
    const QString name = painter.fontMetrics().elidedText(engineText(line.name), Qt::ElideRight, room);
    drawOnBackdrop(painter, {left, centerY}, name);
}

QString TimeChart::toolTipAt(const QPointF& position) const
{
    const report::Line* nearestLine = nullptr;
    report::Point nearest;
    double least = HUGE_VAL;
    for (const report::Line& line : m_figure.lines) {
        for (const report::Point& point : line.points) {
            const double distance = QLineF(m_axes.at(point.x, point.y) * pixelsPerPoint(), position).length();
            if (distance < least) {
                nearestLine = &line;
                nearest = point;
                least = distance;
            }
        }
    }
    if (nearestLine == nullptr || !plotRect().contains(position)) {
        return {};
    }
    const std::string number = axisValueText(m_figure.y, nearest.y, 3, kWindowText).toStdString();
    const QString value = tr("%1 at %2 s").arg(kWindowText({m_figure.y.withUnit, {number}}), numberText(nearest.x));
    return Qt::convertFromPlainText((engineText(nearestLine->name) + u'\n' + value).trimmed());
}

void TimeChart::showToolTipAt(const QPoint& position)
{
    QToolTip::showText(viewport()->mapToGlobal(position), toolTipAt(position), this);
}

/// When the pointer comes to rest, the scene would replace the value under it with its own, empty tooltip.
bool TimeChart::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QChartView::viewportEvent(event);
    }
    showToolTipAt(static_cast<QHelpEvent*>(event)->pos());
    return true;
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
    } else {
        showToolTipAt(event->pos());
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
        const double direction = event->key() == Qt::Key_Left ? -1.0 : 1.0;
        const double stepS = m_axes.x.high / kKeyStepsPerAxis * direction;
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
