// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRectF>

#include <vector>

namespace gossip::ui {

/// Where the map draws the replicas. It depends only on their number and the available area, so replicas never move.
struct MapLayout {
    static constexpr int kMaxCards = 6;
    static constexpr QSizeF kCardSize{168.0, 182.0};  ///< Before scaling.

    bool hasCards = false;  ///< If true, the workers are cards. Otherwise they are circles, as a server always is.
    std::vector<QRectF> replicas;  ///< The workers, followed by the server.
    double nameHeight = 0.0;       ///< The room for a name below each circle, which is 0 if there are too many.
};

/// Arranges up to six cards in rows, up to 24 circles in a ring, and more in a grid.
/// \param nameHeight  The height that a name needs, in pixels.
MapLayout layOutMap(int workers, bool hasServer, bool hasCards, const QRectF& bounds, double nameHeight);

}  // namespace gossip::ui
