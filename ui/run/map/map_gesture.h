// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLineF>
#include <QPointF>
#include <QRectF>

#include <map>
#include <set>

namespace gossip::ui {

/// The state of a mouse drag on the map. All points are in scene coordinates.
struct MapGesture {
    enum class Kind { none, pressed, moving, rubberBand, cutting, linking };

    Kind kind = Kind::none;
    int node = -1;  ///< The node that was pressed, or -1 for the background.
    QPointF from;
    QPointF to;
    std::map<int, QPointF> startPositions;  ///< When moving: the original positions of the dragged nodes.
    std::set<int> initialSelection;         ///< For a rubber band: the selection that it extends.

    [[nodiscard]] QLineF line() const { return {from, to}; }
    [[nodiscard]] QRectF area() const { return QRectF(from, to).normalized(); }
};

}  // namespace gossip::ui
