// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/plot/plot_view.h"

#include "engine/report/report.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/theme.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QLineF>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::ui {

namespace {

constexpr double kPlotPixelsPerPoint = 1.6;  // Makes the labels 12 px high.
constexpr double kPlotHoverReach = 18.0;     // In points.
constexpr double kMinPlotHeight = 140.0;     // In points. Eight labels fit beside a line chart of this height.

QString figureText(const LocalizedText& text)
{
    return text.text.empty() ? QString() : engineText(text);
}

/// Returns the ID of the topmost area that contains \p at, or -1.
int areaAt(const std::vector<FigureLayout::Area>& areas, const QPointF& at)
{
    for (auto area = areas.rbegin(); area != areas.rend(); ++area) {
        if (area->rect.contains(at)) {
            return area->id;
        }
    }
    return -1;
}

}  // namespace

PlotView::PlotView(QWidget* parent, Height height) : QWidget(parent), m_figure(report::HeatMap()), m_height(height)
{
    QSizePolicy policy(QSizePolicy::Expanding,
                       height == Height::fitted ? QSizePolicy::Preferred : QSizePolicy::Expanding);
    policy.setHeightForWidth(height == Height::fitted);
    setSizePolicy(policy);
    setMouseTracking(true);
    updateOnThemeChange(this);
}

void PlotView::setFigure(report::Figure figure)
{
    const QSize before = minimumSizeHint();
    m_figure = std::move(figure);
    m_layoutSize.reset();
    if (minimumSizeHint() != before) {
        updateGeometry();
    }
    update();
}

void PlotView::setItemText(std::function<QString(int)> itemText)
{
    m_itemText = std::move(itemText);
}

void PlotView::setCurrentItem(int item)
{
    m_currentItem = item;
    if (m_itemText) {
        setAccessibleDescription(item >= 0 ? m_itemText(item) : QString());
    }
    update();
}

double PlotView::pixelsPerPoint() const
{
    return kPlotPixelsPerPoint * textScale();
}

void PlotView::draw(Canvas& canvas) const
{
    const int item = m_hoveredItem >= 0 || !hasFocus() ? m_hoveredItem : m_currentItem;
    m_layoutSize = QSizeF(size()) / pixelsPerPoint();
    m_layout = drawFigure(m_figure, {QPointF(), *m_layoutSize}, {canvas, figureText, item, m_hoveredLine});
}

const FigureLayout& PlotView::figureLayout() const
{
    if (m_layoutSize != QSizeF(size()) / pixelsPerPoint()) {
        m_layoutSize = QSizeF(size()) / pixelsPerPoint();
        m_layout = layoutFigure(m_figure, *m_layoutSize, figureText);
    }
    return m_layout;
}

void PlotView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(pixelsPerPoint() / kUnitsPerPoint, pixelsPerPoint() / kUnitsPerPoint);
    Canvas canvas(painter, theme().dark);
    draw(canvas);
}

int PlotView::heightForWidth(int width) const
{
    if (m_height != Height::fitted) {
        return -1;
    }
    return int(std::ceil(figureHeight(m_figure, width / pixelsPerPoint(), figureText).preferred * pixelsPerPoint()));
}

QSize PlotView::sizeHint() const
{
    const int wanted = Px(260).rounded();
    return {wanted, m_height == Height::fitted ? heightForWidth(wanted) : minimumSizeHint().height()};
}

QSize PlotView::minimumSizeHint() const
{
    constexpr int kMinWidth = 100;
    if (m_height == Height::fitted) {
        const int wanted = heightForWidth(Px(260).rounded());
        return {kMinWidth, std::min(wanted, heightForWidth(kMinWidth))};
    }
    return {kMinWidth, int(kMinPlotHeight * pixelsPerPoint())};
}

QRectF PlotView::itemRect(int item) const
{
    for (const FigureLayout::Area& area : figureLayout().items) {
        if (area.id == item) {
            return {area.rect.topLeft() * pixelsPerPoint(), area.rect.size() * pixelsPerPoint()};
        }
    }
    return {};
}

int PlotView::itemAt(const QPointF& position) const
{
    return areaAt(figureLayout().items, position / pixelsPerPoint());
}

const FigureLayout::Sample* PlotView::sampleAt(const QPointF& position) const
{
    const FigureLayout::Sample* nearest = nullptr;
    double reach = kPlotHoverReach;
    for (const FigureLayout::Sample& sample : figureLayout().samples) {
        if (const double distance = QLineF(sample.at, position / pixelsPerPoint()).length(); distance < reach) {
            nearest = &sample;
            reach = distance;
        }
    }
    return nearest;
}

QString PlotView::toolTipAt(const QPointF& position) const
{
    if (const int item = itemAt(position); item >= 0) {
        return m_itemText ? m_itemText(item) : QString();
    }
    const auto* chart = std::get_if<report::LineFigure>(&m_figure);
    if (const int line = areaAt(figureLayout().labels, position / pixelsPerPoint()); line >= 0) {
        return figureText(chart->lines[std::size_t(line)].name);  // The label may be shortened.
    }
    const FigureLayout::Sample* sample = sampleAt(position);
    if (sample == nullptr) {
        return {};
    }
    const report::Line& line = chart->lines[sample->line];
    const report::Point& point = line.points[sample->point];
    const auto row = [](const report::Axis& axis, double value) {
        return tr("%1: %2").arg(figureText(axis.title), axisValueText(axis, value, 3, figureText));
    };
    QStringList rows{figureText(line.name), row(chart->y, point.y)};
    if (point.interval) {
        rows << tr("95 % confidence interval: %1 to %2")
                    .arg(axisValueText(chart->y, point.interval->low, 3, figureText),
                         axisValueText(chart->y, point.interval->high, 3, figureText));
    }
    rows << row(chart->x, point.x);
    return rows.join(QLatin1Char('\n'));
}

bool PlotView::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const QString text = toolTipAt(help->pos()); !text.isEmpty()) {
            QToolTip::showText(help->globalPos(), text, this);
            return true;
        }
    }
    return QWidget::event(event);
}

void PlotView::hover(int item, int line)
{
    const bool isOtherItem = std::exchange(m_hoveredItem, item) != item;
    if (std::exchange(m_hoveredLine, line) != line || isOtherItem) {
        update();
    }
}

void PlotView::mouseMoveEvent(QMouseEvent* event)
{
    const int label = areaAt(figureLayout().labels, event->position() / pixelsPerPoint());
    const FigureLayout::Sample* sample = sampleAt(event->position());
    hover(itemAt(event->position()), label < 0 && sample != nullptr ? int(sample->line) : label);
}

void PlotView::leaveEvent(QEvent*)
{
    hover(-1, -1);
}

/// Moves to the nearest item in a direction, preferring those in line with the current one.
void PlotView::moveCurrentItem(const QPointF& direction)
{
    const QRectF from = itemRect(m_currentItem);
    int next = m_currentItem;
    double least = std::numeric_limits<double>::infinity();
    for (const FigureLayout::Area& area : figureLayout().items) {
        const QPointF way = area.rect.center() * pixelsPerPoint() - from.center();
        const double along = QPointF::dotProduct(way, direction);
        const double cost = 3.0 * way.manhattanLength() - 2.0 * along;
        if ((from.isEmpty() || along > 0.01) && cost < least) {
            next = area.id;
            least = cost;
        }
    }
    m_hoveredItem = -1;
    setCurrentItem(next);
}

void PlotView::keyPressEvent(QKeyEvent* event)
{
    const std::pair<int, QPointF> arrows[] = {
        {Qt::Key_Left, {-1, 0}}, {Qt::Key_Right, {1, 0}}, {Qt::Key_Up, {0, -1}}, {Qt::Key_Down, {0, 1}}};
    for (const auto& [key, direction] : arrows) {
        if (event->key() == key && !figureLayout().items.empty()) {
            return moveCurrentItem(direction);
        }
    }
    QWidget::keyPressEvent(event);
}

}  // namespace gossip::ui
