// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLineF>
#include <QPointF>
#include <QRectF>

#include <optional>
#include <vector>

namespace gossip::ui {

/// How the nodes are arranged. `automatic` means by site if there are several sites, otherwise a ring for up to 16
/// workers, otherwise a grid.
enum class MapArrangement { automatic, groups, ring, circle, grid };

/// The positions and the size of the nodes. The layout depends only on the scenario, the arrangement and the available
/// area, so nodes never move by themselves.
struct MapLayout {
    static constexpr int kMaxDetailedWorkers = 16;   ///< Up to this many workers, accuracies and all links are drawn.
    static constexpr double kRingMargin = 8.0;       ///< Space around a node for the selection ring, in px.
    static constexpr double kSiteNameHeight = 28.0;  ///< Space above a site's workers for its name, in px.

    std::vector<QPointF> centers;  ///< The workers' centers, followed by the server's.
    double radius = 0.0;
    bool showsNames = false;  ///< True if there is space for a name below each node.
    double nameHeight = 0.0;

    /// Returns the rectangle of a node and its name, which no other node may overlap.
    [[nodiscard]] QRectF footprint(int node) const;
    /// Returns a frame that encloses the nodes with their rings and names, plus one line at the top for a title.
    [[nodiscard]] QRectF frameAround(const std::vector<int>& nodes) const;
    /// Returns the maximum width of a name centered below \p node, such that it touches neither another node, nor that
    /// node's name, nor an edge of \p bounds.
    [[nodiscard]] double maxNameWidth(int node, const QRectF& bounds) const;
};

/// The input of layOutMap(): which nodes there are and how to arrange them.
struct MapContent {
    int workers = 0;
    bool server = false;             ///< Adds a server node, numbered after the workers.
    std::vector<int> groupOfWorker;  ///< Each worker's site, or -1 for none. Empty if there are no sites.
    MapArrangement arrangement = MapArrangement::automatic;
};

/// Positions the nodes within \p bounds, with the largest radius that fits.
///
/// `groups` keeps each site together (three to six sites stand on a circle, others in rows), `ring` follows the edge of
/// the area, `circle` uses concentric circles and `grid` uses rows. A server is placed at the center of a ring or of
/// circles, and above the workers otherwise.
/// \param nameHeight The height that a name needs below its node, in px.
MapLayout layOutMap(const MapContent& content, const QRectF& bounds, double nameHeight);

/// Returns the straight line across \p bounds that separates two point sets with the widest margin. Returns nullopt if
/// no line separates them with at least \p clearance on either side.
std::optional<QLineF> wallBetween(const std::vector<QPointF>& one, const std::vector<QPointF>& other,
                                  const QRectF& bounds, double clearance);

}  // namespace gossip::ui
