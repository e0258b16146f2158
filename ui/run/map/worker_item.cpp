// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/worker_item.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QFontMetricsF>
#include <QLocale>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <numbers>

namespace gossip::ui {
namespace {

using gossip::WorkerState;

constexpr double kRingGap = 6.0;  // Distance from the outline to the selection ring, in px.
constexpr double kCurrentRingWidth = 2.0;
constexpr double kSelectedRingWidth = 1.2;
constexpr double kNameLabelHeight = 20.0;
constexpr double kQueueMarkerSize = 6.0;      // Size of one queued message, in px.
constexpr int kMaxQueueMarkers = 12;          // The caption always gives the exact number.
constexpr int kReferenceDigitPx = 20;         // Font size at which the text width is measured.
constexpr int kMinDigitPx = 7;                // Smaller digits are illegible.
constexpr double kMaxDigitHeightRatio = 0.7;  // Relative to the node's radius.
constexpr double kMaxValueWidthRatio = 1.7;   // Relative to the node's radius.

bool isSlowOrWaiting(WorkerState state)
{
    return state == WorkerState::slow || state == WorkerState::waiting;
}

bool equalOrBothNan(double a, double b)
{
    return a == b || (std::isnan(a) && std::isnan(b));
}

/// Returns \p pen with a dash pattern given in px, independent of the pen width.
QPen withDashPattern(QPen pen, std::initializer_list<double> px)
{
    QList<qreal> pattern;
    for (const double length : px) {
        pattern.append(length / pen.widthF());
    }
    pen.setDashPattern(pattern);
    return pen;
}

}  // namespace

bool WorkerAppearance::operator==(const WorkerAppearance& other) const
{
    return name == other.name && state == other.state && started == other.started && cutOff == other.cutOff &&
           current == other.current && focused == other.focused && detailed == other.detailed &&
           showsName == other.showsName && multiSelected == other.multiSelected && corrupt == other.corrupt &&
           server == other.server && queueLength == other.queueLength && equalOrBothNan(accuracy, other.accuracy) &&
           equalOrBothNan(value, other.value) && radius == other.radius && maxNameWidth == other.maxNameWidth;
}

WorkerItem::WorkerItem(int worker) : m_worker(worker)
{
    setCacheMode(QGraphicsItem::DeviceCoordinateCache);  // Passing messages repaint the map many times a second.
}

void WorkerItem::setAppearance(const WorkerAppearance& newAppearance)
{
    if (newAppearance == m_appearance) {
        return;
    }
    if (newAppearance.radius != m_appearance.radius || newAppearance.name != m_appearance.name ||
        newAppearance.queueLength != m_appearance.queueLength ||
        newAppearance.maxNameWidth != m_appearance.maxNameWidth) {
        prepareGeometryChange();
    }
    m_appearance = newAppearance;
    update();
}

QRectF WorkerItem::boundingRect() const
{
    const double own = m_appearance.radius + kRingGap + kCurrentRingWidth + 1.0;
    const double reach = m_appearance.server ? own + kQueueMarkerSize + 2.0 : own;
    const double nameReach = m_appearance.showsName ? std::max(reach, nameWidth() / 2.0 + 2.0) : reach;
    return QRectF(-nameReach, -reach, 2.0 * nameReach, 2.0 * reach + (m_appearance.showsName ? kNameLabelHeight : 0.0));
}

double WorkerItem::nameWidth() const
{
    return std::min(QFontMetricsF(unscaledFont()).horizontalAdvance(caption()), m_appearance.maxNameWidth);
}

QPainterPath WorkerItem::shape() const
{
    return outlinePath(m_appearance.radius);
}

/// Returns a circle for a worker and a rounded square for a server.
QPainterPath WorkerItem::outlinePath(double radius) const
{
    QPainterPath path;
    if (m_appearance.server) {
        path.addRoundedRect(QRectF(-radius, -radius, 2.0 * radius, 2.0 * radius), 0.3 * radius, 0.3 * radius);
    } else {
        path.addEllipse(QPointF(), radius, radius);
    }
    return path;
}

QString WorkerItem::caption() const
{
    return m_appearance.server && m_appearance.queueLength > 0
               ? tr("%1: %n waiting", nullptr, m_appearance.queueLength).arg(m_appearance.name)
               : m_appearance.name;
}

bool WorkerItem::isEmpty() const
{
    const bool notStarted = !m_appearance.started && std::isnan(m_appearance.value);
    return notStarted || m_appearance.state == WorkerState::crashed || m_appearance.state == WorkerState::diverged ||
           std::isnan(m_appearance.accuracy);
}

QPen WorkerItem::outline() const
{
    const Theme& t = theme();
    const double width = std::clamp(m_appearance.radius / 9.0, 1.5, 4.0);
    if (!m_appearance.started || m_appearance.state == WorkerState::rejoining) {
        QPen pen = withDashPattern(QPen(t.resting, width), {0.1, 2.2 * width});
        pen.setCapStyle(Qt::RoundCap);
        return pen;
    }
    if (m_appearance.state == WorkerState::crashed || m_appearance.state == WorkerState::diverged) {
        return QPen(t.failed, width);
    }
    QPen pen(isSlowOrWaiting(m_appearance.state) ? t.slow : m_appearance.cutOff ? t.cut : t.running, width);
    if (m_appearance.cutOff) {
        pen = withDashPattern(pen, {2.4 * width, 1.6 * width});
        pen.setCapStyle(Qt::FlatCap);
    }
    return pen;
}

void WorkerItem::paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*)
{
    painter->setRenderHint(QPainter::Antialiasing);
    paintGauge(*painter);
    paintBadge(*painter);
    if (m_appearance.current || m_appearance.multiSelected) {
        const double pen = m_appearance.current ? (m_appearance.focused ? kCurrentRingWidth + 0.8 : kCurrentRingWidth)
                                                : kSelectedRingWidth;
        painter->strokePath(outlinePath(m_appearance.radius + std::min(kRingGap, 0.4 * m_appearance.radius)),
                            QPen(theme().ink, pen));
    }
    if (m_appearance.server) {
        paintQueue(*painter);
    }
    if (m_appearance.showsName) {
        paintName(*painter);
    }
}

void WorkerItem::paintGauge(QPainter& painter) const
{
    const Theme& t = theme();
    const double r = m_appearance.radius;
    const QPainterPath body = outlinePath(r);
    const bool holdsValue = !isEmpty() && !std::isnan(m_appearance.value);
    const QColor background = holdsValue ? heatColor(m_appearance.accuracy) : t.panel;
    painter.fillPath(body, background);
    if (!isEmpty() && !holdsValue) {
        const double level = std::clamp(m_appearance.accuracy, 0.0, 1.0);
        QPainterPath fill;
        if (m_appearance.server) {
            QPainterPath below;
            below.addRect(QRectF(-r, r - 2.0 * r * level, 2.0 * r, 2.0 * r * level));
            fill = body.intersected(below);
        } else {  // Fill the circular segment below the level.
            const double angle = std::acos(1.0 - 2.0 * level) * 180.0 / std::numbers::pi;
            fill.arcMoveTo(-r, -r, 2 * r, 2 * r, 270.0 - angle);
            fill.arcTo(-r, -r, 2 * r, 2 * r, 270.0 - angle, 2.0 * angle);
            fill.closeSubpath();
        }
        painter.fillPath(fill, t.gauge);
    }
    painter.strokePath(body, outline());
    if (holdsValue) {
        return paintValue(painter, background);
    }
    if (isEmpty() || !m_appearance.detailed) {
        return;
    }
    painter.setPen(t.ink);
    painter.setFont(unscaledFont(std::max(10, int(r * 0.56)), true));
    painter.drawText(QRectF(-r, -r, 2 * r, 2 * r), Qt::AlignCenter,
                     QString::number(std::lround(100.0 * m_appearance.accuracy)));
}

/// Paints the node's value as large as it fits.
void WorkerItem::paintValue(QPainter& painter, const QColor& background) const
{
    const double r = m_appearance.radius;
    const double shown = std::round(100.0 * m_appearance.value) / 100.0 + 0.0;  // Adding 0.0 turns -0 into 0.
    const double size = std::abs(shown);
    QString text = fixedText(shown, size < 10.0 ? 2 : size < 99.95 ? 1 : 0);
    while (text.contains(QLocale().decimalPoint()) && (text.endsWith(u'0') || !text.back().isDigit())) {
        text.chop(1);
    }
    const double width = QFontMetricsF(unscaledFont(kReferenceDigitPx, true)).horizontalAdvance(text);
    const int px = int(std::min(kMaxDigitHeightRatio * r, kReferenceDigitPx * kMaxValueWidthRatio * r / width));
    if (px >= kMinDigitPx) {
        painter.setPen(heatTextColor(background));
        painter.setFont(unscaledFont(px, true));
        painter.drawText(QRectF(-r, -r, 2 * r, 2 * r), Qt::AlignCenter, text);
    }
}

/// Paints one marker per queued message, stacked upward beside the server.
void WorkerItem::paintQueue(QPainter& painter) const
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().slow);
    const double left = m_appearance.radius + kRingGap + 2.0;
    const double step = std::min(kQueueMarkerSize + 2.0, 2.0 * m_appearance.radius / kMaxQueueMarkers);
    for (int i = 0; i < std::min(m_appearance.queueLength, kMaxQueueMarkers); ++i) {
        painter.drawRect(
            QRectF(left, m_appearance.radius - (i + 1) * step, kQueueMarkerSize, std::max(1.0, step - 1.5)));
    }
}

void WorkerItem::paintBadge(QPainter& painter) const
{
    if (!m_appearance.started) {
        return;
    }
    const Theme& t = theme();
    const double r = m_appearance.radius;
    if (m_appearance.corrupt && !isEmpty()) {  // The same symbol as for a rejected message.
        const double half = std::clamp(0.24 * r, 3.0, 9.0);
        const QPointF at(0.72 * r, 0.72 * r);
        painter.setPen(QPen(t.failed, std::clamp(half / 4.0, 1.0, 2.0)));
        painter.setBrush(t.panel);
        painter.drawRect(QRectF(at.x() - half, at.y() - half, 2.0 * half, 2.0 * half));
        painter.drawLine(at - QPointF(0.55 * half, 0), at + QPointF(0.55 * half, 0));
    }
    painter.setBrush(Qt::NoBrush);
    if (m_appearance.state == WorkerState::crashed) {
        painter.setPen(QPen(t.failed, std::clamp(r / 9.0, 1.5, 4.0), Qt::SolidLine, Qt::RoundCap));
        const double arm = 0.42 * r;
        painter.drawLine(QPointF(-arm, -arm), QPointF(arm, arm));
        painter.drawLine(QPointF(arm, -arm), QPointF(-arm, arm));
    } else if (m_appearance.state == WorkerState::diverged) {
        const double side = 0.62 * r;
        painter.setPen(QPen(t.failed, std::clamp(r / 12.0, 1.2, 3.0), Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawPolygon(QPolygonF({{0.0, -0.9 * side}, {side, 0.75 * side}, {-side, 0.75 * side}}));
        painter.drawLine(QPointF(0, -0.3 * side), QPointF(0, 0.25 * side));
        painter.drawPoint(QPointF(0, 0.52 * side));
    } else if (isSlowOrWaiting(m_appearance.state)) {
        const double size = std::clamp(0.32 * r, 4.0, 11.0);
        const QPointF center(0.72 * r, -0.72 * r);
        painter.setPen(QPen(t.slow, std::clamp(size / 4.5, 1.0, 2.0), Qt::SolidLine, Qt::RoundCap));
        painter.setBrush(t.panel);
        painter.drawEllipse(center, size, size);
        if (m_appearance.state == WorkerState::waiting) {  // A pause symbol.
            painter.setPen(QPen(t.slow, 0.36 * size, Qt::SolidLine, Qt::FlatCap));
            for (const double x : {-0.32 * size, 0.32 * size}) {
                painter.drawLine(center + QPointF(x, -0.5 * size), center + QPointF(x, 0.5 * size));
            }
        } else {
            painter.drawLine(center, center + QPointF(0, -0.62 * size));
            painter.drawLine(center, center + QPointF(0.5 * size, 0));
        }
    }
}

void WorkerItem::paintName(QPainter& painter) const
{
    painter.setPen(theme().ink);
    painter.setFont(unscaledFont());
    const QRectF bounds = boundingRect();
    // Stay clear of the selection ring, so that selecting a node does not move its name.
    // Elide in the middle: names within a site share a prefix and differ at the end.
    painter.drawText(QRectF(bounds.left(), m_appearance.radius + kRingGap, bounds.width(), kNameLabelHeight),
                     Qt::AlignHCenter | Qt::AlignVCenter,
                     QFontMetricsF(painter.font()).elidedText(caption(), Qt::ElideMiddle, m_appearance.maxNameWidth));
}

}  // namespace gossip::ui
