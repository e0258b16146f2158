// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <QRectF>

#include <vector>

namespace gossip::ui {

/// Where the map draws the replicas. It depends only on the scenario and the available area, so replicas never move.
struct MapLayout {
    static constexpr int kMaxImageCards = 6;
    static constexpr QSizeF kImageCardSize{168.0, 182.0};  ///< Before scaling.

    static constexpr int kMaxClassCards = 10;
    static constexpr QSizeF kClassCardSize{92.0, 62.0};

    enum class Shape {
        circle,
        classCard,    ///< Shows which classes the worker has.
        imageCard,    ///< Shows the worker's predictions for a few test images.
        boundaryCard  ///< Shows the worker's points and decision map, in the playground.
    };

    Shape shape = Shape::circle;   ///< Of the workers.
    std::vector<QRectF> replicas;  ///< The workers, followed by the server.
    double nameHeight = 0.0;       ///< The room for a name below each circle, which is 0 if there are too many.
    QRectF freeCenter = {};        ///< A square amid the playground's cards. It is empty if they leave too little room.
};

/// Arranges up to six image cards in rows, and up to 24 other workers in a ring, a star or two sites. A torus and
/// larger numbers form a grid, as do more than twelve cards of the playground or workers on real PCs.
/// \param nameHeight  The height that a name needs, in pixels.
MapLayout layOutMap(const Scenario& scenario, MapLayout::Shape shape, const QRectF& bounds, double nameHeight);

}  // namespace gossip::ui
