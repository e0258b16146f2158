// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/run/map/map_layout.h"
#include "ui/run/map/message_animator.h"

#include <QColor>
#include <QGraphicsItem>
#include <QLineF>

#include <vector>

namespace gossip::ui {

/// Paints a message marker centered on \p at. The map and its legends share these functions.
/// \param size Half the marker's width, in px.
void paintMessageMarker(QPainter& painter, MessageMarker marker, const QPointF& at, double size, const QColor& color);
void paintLostMarker(QPainter& painter, const QPointF& at);
void paintRejectedMarker(QPainter& painter, const QPointF& at);

/// A single graphics item that covers the map and paints all messages in flight.
class MessageLayer : public QGraphicsItem {
public:
    /// \p animator and \p layout must outlive the item.
    MessageLayer(const MessageAnimator& animator, const MapLayout& layout);

    void setBounds(const QRectF& bounds);
    void setColor(const QColor& color) { m_color = color; }
    void setWalls(const std::vector<QLineF>& walls);
    /// Sets the time on the animation clock for which fading markers are drawn.
    void setNow(double nowS) { m_nowS = nowS; }
    /// Returns the center of a message's marker.
    [[nodiscard]] QPointF position(const AnimatedMessage& message) const;

    [[nodiscard]] QRectF boundingRect() const override { return m_bounds; }
    void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget* widget) override;

private:
    [[nodiscard]] double pathFraction(const AnimatedMessage& message, const QLineF& path) const;
    void paintInFlight(QPainter& painter, const AnimatedMessage& message) const;
    void paintLost(QPainter& painter, const AnimatedMessage& message) const;
    void paintRejected(QPainter& painter, const AnimatedMessage& message) const;
    void paintArrival(QPainter& painter, const AnimatedMessage& message) const;

    const MessageAnimator& m_animator;
    const MapLayout& m_layout;
    QRectF m_bounds;
    std::vector<QLineF> m_walls;
    QColor m_color;
    double m_nowS = 0.0;
};

}  // namespace gossip::ui
