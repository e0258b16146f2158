// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/message_layer.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {
namespace {

constexpr double kMaxMarkerRadius = 5.0;  // px
constexpr double kMinMarkerRadius = 3.0;
constexpr double kDiamondScale = 1.3;  // A diamond must extend farther than a disc to look equally large.

}  // namespace

void paintMessageMarker(QPainter& painter, MessageMarker marker, const QPointF& at, double size, const QColor& color)
{
    const bool hollow =
        marker == MessageMarker::late || marker == MessageMarker::stale || marker == MessageMarker::request;
    const QColor line = marker == MessageMarker::stale ? theme().slow : color;
    painter.setPen(QPen(line, 1.8, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
    painter.setBrush(hollow ? theme().panel : line);
    switch (marker) {
    case MessageMarker::request:
    case MessageMarker::reply:
        size *= kDiamondScale;
        painter.drawPolygon(
            QPolygonF({at + QPointF(0, -size), at + QPointF(size, 0), at + QPointF(0, size), at - QPointF(size, 0)}));
        break;
    case MessageMarker::stale:
        painter.drawPolygon(
            QPolygonF({at + QPointF(-size, -0.8 * size), at + QPointF(size, -0.8 * size), at + QPointF(0, size)}));
        break;
    case MessageMarker::late:
        painter.drawEllipse(at, size - 0.5, size - 0.5);
        break;
    case MessageMarker::model:
        painter.drawEllipse(at, size - 0.9, size - 0.9);
        break;
    }
}

void paintLostMarker(QPainter& painter, const QPointF& at)
{
    painter.setPen(QPen(theme().failed, 2.0, Qt::SolidLine, Qt::RoundCap));
    const double arm = kMaxMarkerRadius;
    painter.drawLine(at + QPointF(-arm, -arm), at + QPointF(arm, arm));
    painter.drawLine(at + QPointF(-arm, arm), at + QPointF(arm, -arm));
}

void paintRejectedMarker(QPainter& painter, const QPointF& at)
{
    const double half = kMaxMarkerRadius + 0.5;
    painter.setPen(QPen(theme().failed, 1.8));
    painter.setBrush(theme().panel);
    painter.drawRect(QRectF(at.x() - half, at.y() - half, 2 * half, 2 * half));
    painter.drawLine(at - QPointF(0.55 * half, 0), at + QPointF(0.55 * half, 0));
}

MessageLayer::MessageLayer(const MessageAnimator& animator, const MapLayout& layout)
    : m_animator(animator),
      m_layout(layout)
{
    setZValue(2.0);
    setAcceptedMouseButtons(Qt::NoButton);
}

void MessageLayer::setBounds(const QRectF& bounds)
{
    prepareGeometryChange();
    m_bounds = bounds;
}

void MessageLayer::setWalls(const std::vector<QLineF>& walls)
{
    m_walls = walls;
}

/// Returns how far along \p path the marker is. A message lost to a partition stops at the wall.
double MessageLayer::pathFraction(const AnimatedMessage& message, const QLineF& path) const
{
    if (message.trace.status != gossip::MessageStatus::lost) {
        return message.progress;
    }
    double end = MessageAnimator::kLostAtProgress;
    for (const QLineF& wall : m_walls) {
        QPointF crossing;
        if (path.intersects(wall, &crossing) == QLineF::BoundedIntersection) {
            end = std::min(end, QLineF(path.p1(), crossing).length() / path.length());
        }
    }
    return message.progress / MessageAnimator::kLostAtProgress * end;
}

QPointF MessageLayer::position(const AnimatedMessage& message) const
{
    const QPointF from = m_layout.centers[std::size_t(message.trace.from)];
    const QPointF to = m_layout.centers[std::size_t(message.trace.to)];
    const QLineF path(from, to);
    // The path runs from outline to outline. Each direction has its own lane, so that opposing markers do not overlap.
    const double edge = std::min(m_layout.radius / std::max(1.0, path.length()), 0.45);
    const QLineF normal = path.normalVector().unitVector();
    const QPointF lane = 3.0 * QPointF(normal.dx(), normal.dy());
    const QLineF gap(path.pointAt(edge), path.pointAt(1.0 - edge));
    return gap.pointAt(pathFraction(message, gap)) + lane;
}

void MessageLayer::paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*)
{
    painter->setRenderHint(QPainter::Antialiasing);
    for (const AnimatedMessage& message : m_animator.messages()) {
        switch (message.phase) {
        case AnimatedMessage::Phase::flying:
        case AnimatedMessage::Phase::waiting:
            paintInFlight(*painter, message);
            break;
        case AnimatedMessage::Phase::lost:
            paintLost(*painter, message);
            break;
        case AnimatedMessage::Phase::rejected:
            paintRejected(*painter, message);
            break;
        case AnimatedMessage::Phase::arrived:
            paintArrival(*painter, message);
            break;
        }
    }
    painter->setOpacity(1.0);
}

void MessageLayer::paintInFlight(QPainter& painter, const AnimatedMessage& message) const
{
    paintMessageMarker(painter, message.marker, position(message),
                       std::clamp(0.2 * m_layout.radius, kMinMarkerRadius, kMaxMarkerRadius), m_color);
}

void MessageLayer::paintLost(QPainter& painter, const AnimatedMessage& message) const
{
    painter.setOpacity(std::clamp(1.0 - (m_nowS - message.phaseStartS) / MessageAnimator::kFadeS, 0.0, 1.0));
    paintLostMarker(painter, position(message));
    painter.setOpacity(1.0);
}

void MessageLayer::paintRejected(QPainter& painter, const AnimatedMessage& message) const
{
    paintRejectedMarker(painter, position(message));
}

void MessageLayer::paintArrival(QPainter& painter, const AnimatedMessage& message) const
{
    const double share = std::clamp((m_nowS - message.phaseStartS) / MessageAnimator::kArrivalS, 0.0, 1.0);
    const double reach = m_layout.radius + 1.0 + 3.0 * share;
    painter.setOpacity(1.0 - 0.7 * share);
    painter.setPen(QPen(m_color, 2.0));
    painter.setBrush(Qt::NoBrush);
    const QPointF center = m_layout.centers[std::size_t(message.trace.to)];
    if (message.trace.to == m_animator.server()) {
        painter.drawRoundedRect(QRectF(center.x() - reach, center.y() - reach, 2 * reach, 2 * reach), 0.3 * reach,
                                0.3 * reach);
    } else {
        painter.drawEllipse(center, reach, reach);
    }
    painter.setOpacity(1.0);
    if (message.marker == MessageMarker::stale) {
        paintInFlight(painter, message);  // Most messages are known to be stale only on arrival.
    }
}

}  // namespace gossip::ui
