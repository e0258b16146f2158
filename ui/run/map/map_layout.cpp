// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/map_layout.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <numbers>

namespace gossip::ui {
namespace {

constexpr double kMaxNodeRadius = 64.0;  // px
constexpr double kMinNodeRadius = 0.5;
constexpr double kNodeGap = 6.0;    // Between neighbors, in addition to ring and name, in px.
constexpr double kGroupGap = 28.0;  // Between sites, in px; leaves space for a wall.
constexpr double kCircleSiteGap = 12.0;
constexpr std::size_t kMaxSitesOnCircle = 6;  // More would leave too little space for their workers.
constexpr double kMarginBelowName = 4.0;
constexpr double kFrameMargin = MapLayout::kRingMargin + 2.0;
// Small cells need no full ring margin: only one node at a time has a ring.
constexpr double kSmallCellMarginFraction = 0.14;
constexpr double kMinNamedRadius = 13.0;
constexpr double kNameGap = 6.0;         // px between names
constexpr double kMinRingSpacing = 2.9;  // Between the centers of neighbors, in radii, so that their link is visible.

struct NodeGrid {
    int columns = 1;
    int rows = 1;
    double radius = 0.0;
};

double radiusInCell(double width, double height, double nameHeight)
{
    const auto half = [](double length) {
        return 0.5 * length - std::min(MapLayout::kRingMargin + 0.5 * kNodeGap, kSmallCellMarginFraction * length);
    };
    return std::min({kMaxNodeRadius, half(width), half(height - nameHeight)});
}

/// Returns the grid of `count` cells that allows the largest node radius.
NodeGrid bestGrid(int count, const QSizeF& bounds, double nameHeight)
{
    NodeGrid best{1, count, -std::numeric_limits<double>::infinity()};
    for (int columns = 1; columns <= count; ++columns) {
        const int rows = (count + columns - 1) / columns;
        const double radius = radiusInCell(bounds.width() / columns, bounds.height() / rows, nameHeight);
        if (radius > best.radius + 1e-9) {
            best = {columns, rows, radius};
        }
    }
    return best;
}

std::vector<QPointF> gridCenters(int count, const NodeGrid& grid, const QRectF& bounds, double nameHeight)
{
    std::vector<QPointF> centers;
    const double width = bounds.width() / grid.columns;
    const double height = bounds.height() / grid.rows;
    for (int i = 0; i < count; ++i) {
        const int row = i / grid.columns;
        const int inRow = std::min(grid.columns, count - row * grid.columns);
        const double indent = 0.5 * (grid.columns - inRow) * width;  // Center an incomplete last row.
        centers.emplace_back(bounds.left() + indent + (i % grid.columns + 0.5) * width,
                             bounds.top() + (row + 0.5) * height - nameHeight / 2.0);
    }
    return centers;
}

/// Returns points spaced evenly along an ellipse, clockwise from the top.
std::vector<QPointF> ovalCenters(int count, const QPointF& middle, double a, double b)
{
    constexpr int kPieces = 720;
    const auto at = [&](int i) {
        const double angle = 2.0 * std::numbers::pi * i / kPieces - std::numbers::pi / 2.0;
        return middle + QPointF(a * std::cos(angle), b * std::sin(angle));
    };
    std::vector<double> length{0.0};
    for (int i = 1; i <= kPieces; ++i) {
        length.push_back(length.back() + QLineF(at(i - 1), at(i)).length());
    }
    std::vector<QPointF> centers;
    for (int i = 0; i < count; ++i) {
        const auto found = std::lower_bound(length.begin(), length.end(), length.back() * i / count);
        centers.push_back(at(int(found - length.begin())));
    }
    return centers;
}

/// Returns the number of workers on each concentric circle, innermost first. A leading 1 stands for the center.
std::vector<int> workersPerCircle(int workers, bool middleIsTaken)
{
    constexpr int kFirstCircleCapacity = 8;
    std::vector<int> circles;
    int left = workers;
    if (!middleIsTaken && left > kFirstCircleCapacity) {
        circles.push_back(1);
        --left;
    }
    int count = 1;
    while (kFirstCircleCapacity * count * (count + 1) / 2 < left) {
        ++count;
    }
    const int capacity = kFirstCircleCapacity * count * (count + 1) / 2;
    for (int k = 1, placed = 0, share = 0; k <= count; ++k) {  // Fill all circles to the same degree.
        share += kFirstCircleCapacity * k;
        const int upTo = left * share / capacity;
        circles.push_back(upTo - placed);
        placed = upTo;
    }
    return circles;
}

/// Computes all node centers for a given radius. Returns an empty vector if the nodes do not fit.
using PlacementFunction = std::function<std::vector<QPointF>(double radius)>;

/// Returns the layout with the largest radius at which no two nodes overlap.
MapLayout largestThatFits(const PlacementFunction& place, double upTo, double nameHeight)
{
    MapLayout layout;
    layout.nameHeight = nameHeight;
    const auto fits = [&](double radius) {
        layout.radius = radius;
        layout.centers = place(radius);
        for (int i = 0; i < int(layout.centers.size()); ++i) {
            for (int j = 0; j < i; ++j) {
                if (layout.footprint(i).intersects(layout.footprint(j))) {
                    return false;
                }
            }
        }
        return !layout.centers.empty();
    };
    double radius = upTo;
    while (radius > kMinNodeRadius && !fits(radius)) {
        radius -= 0.5;
    }
    if (radius <= kMinNodeRadius) {
        (void)fits(kMinNodeRadius);
    }
    return layout;
}

/// Places the workers on an ellipse along the edge of the area, and a server at its center.
MapLayout layOutRing(const MapContent& content, const QRectF& bounds, double nameHeight)
{
    const double shorter = std::min(bounds.width(), bounds.height());
    const QPointF middle = bounds.center() - QPointF(0, nameHeight / 2.0);
    const auto place = [&](double radius) {
        const double reach = radius + MapLayout::kRingMargin;
        if (2.0 * reach + nameHeight > shorter && radius > kMinNodeRadius) {
            return std::vector<QPointF>();
        }
        auto centers = ovalCenters(content.workers, middle, bounds.width() / 2.0 - reach,
                                   (bounds.height() - nameHeight) / 2.0 - reach);
        if (content.workers > 2 && content.workers <= MapLayout::kMaxDetailedWorkers && radius > kMinNamedRadius &&
            QLineF(centers[0], centers[1]).length() < kMinRingSpacing * radius) {
            return std::vector<QPointF>();
        }
        if (content.server) {
            centers.push_back(middle);
        }
        return centers;
    };
    // Larger nodes would leave no space in the center for the messages.
    const bool alone = content.workers == 1 && !content.server;
    return largestThatFits(place, alone ? kMaxNodeRadius : std::min(kMaxNodeRadius, 0.095 * shorter), nameHeight);
}

/// Places the workers on concentric circles around a central worker or the server.
MapLayout layOutCircles(const MapContent& content, const QRectF& bounds, double nameHeight)
{
    const std::vector<int> sizes = workersPerCircle(content.workers, content.server);
    const bool filled = content.server || (!sizes.empty() && sizes.front() == 1 && content.workers > 1);
    const QPointF middle = bounds.center() - QPointF(0, nameHeight / 2.0);
    const int around = int(sizes.size()) - (filled && !content.server ? 1 : 0);
    const auto place = [&](double radius) {
        const double reach = radius + MapLayout::kRingMargin;
        const double a = bounds.width() / 2.0 - reach;
        const double b = (bounds.height() - nameHeight) / 2.0 - reach;
        std::vector<QPointF> centers;
        if (std::min(a, b) < 0.0) {
            return centers;
        }
        if (filled && !content.server) {
            centers.push_back(middle);
        }
        for (int k = 1; k <= around; ++k) {
            const int count = sizes[sizes.size() - std::size_t(around - k) - 1];
            const double share = double(k) / around;
            const auto circle = content.workers == 1 && !content.server
                                    ? std::vector{middle}
                                    : ovalCenters(count, middle, a * share, b * share);
            centers.insert(centers.end(), circle.begin(), circle.end());
        }
        if (content.server) {
            centers.push_back(middle);
        }
        return centers;
    };
    return largestThatFits(place, std::min(kMaxNodeRadius, 0.12 * std::min(bounds.width(), bounds.height())),
                           nameHeight);
}

/// Returns the members of each site in worker order. Workers without a site form one more group at the end.
std::vector<std::vector<int>> groupMembers(int workers, const std::vector<int>& groupOfWorker)
{
    std::map<int, std::vector<int>> byGroup;
    for (int i = 0; i < workers; ++i) {
        const int group = groupOfWorker.empty() ? 0 : groupOfWorker[std::size_t(i)];
        byGroup[group < 0 ? std::numeric_limits<int>::max() : group].push_back(i);
    }
    std::vector<std::vector<int>> members;
    for (auto& [group, list] : byGroup) {
        members.push_back(std::move(list));
    }
    return members;
}

QRectF groupArea(int index, const NodeGrid& grid, const QRectF& bounds, const QSizeF& size)
{
    const int row = index / grid.columns;
    return QRectF(bounds.left() + (index % grid.columns) * (size.width() + kGroupGap),
                  bounds.top() + row * (size.height() + kGroupGap), size.width(), size.height());
}

MapLayout layOutGrids(int workers, const std::vector<std::vector<int>>& members, const QRectF& bounds,
                      double nameHeight)
{
    std::size_t largest = 0;
    for (const auto& list : members) {
        largest = std::max(largest, list.size());
    }
    const int count = int(members.size());
    const double name = count > 1 ? MapLayout::kSiteNameHeight : 0.0;
    NodeGrid outer{count, 1, -std::numeric_limits<double>::infinity()};
    NodeGrid inner;
    QSizeF size;
    for (int columns = count; columns >= 1; --columns) {  // Prefer side by side unless the nodes get clearly smaller.
        const int rows = (count + columns - 1) / columns;
        const QSizeF part((bounds.width() - kGroupGap * (columns - 1)) / columns,
                          (bounds.height() - kGroupGap * (rows - 1)) / rows - name);
        const NodeGrid grid = bestGrid(int(largest), part, nameHeight);
        if (grid.radius > outer.radius * 1.15 + 1e-9 || size.isEmpty()) {
            outer = {columns, rows, grid.radius};
            inner = grid;
            size = part;
        }
    }
    MapLayout layout;
    layout.radius = std::max(1.0, inner.radius);
    layout.nameHeight = nameHeight;
    layout.centers.resize(std::size_t(workers));
    for (int g = 0; g < count; ++g) {
        const auto& list = members[std::size_t(g)];
        const QRectF area = groupArea(g, outer, bounds, size + QSizeF(0.0, name)).adjusted(0.0, name, 0.0, 0.0);
        const auto places = gridCenters(int(list.size()), inner, area, nameHeight);
        for (std::size_t i = 0; i < list.size(); ++i) {
            layout.centers[std::size_t(list[i])] = places[i];
        }
    }
    return layout;
}

/// Places the sites on a circle, so that none stands between the others like a server.
MapLayout layOutSitesOnCircle(int workers, const std::vector<std::vector<int>>& members, const QRectF& bounds,
                              double nameHeight)
{
    // The corners of a regular polygon with a horizontal base, stretched to fill the unit square.
    const std::size_t count = members.size();
    QPolygonF corners;
    std::size_t largest = 0;
    for (std::size_t site = 0; site < count; ++site) {
        const double angle = 2.0 * std::numbers::pi * (double(site) - (count % 2 == 0 ? 0.5 : 0.0)) / double(count);
        corners << QPointF(std::sin(angle), -std::cos(angle));
        largest = std::max(largest, members[site].size());
    }
    const QRectF box = corners.boundingRect();
    for (QPointF& corner : corners) {
        corner = QPointF((corner.x() - box.left()) / box.width(), (corner.y() - box.top()) / box.height());
    }
    double nearest = 1.0;
    for (qsizetype i = 0; i < corners.size(); ++i) {
        const QPointF apart = corners[i] - corners[(i + 1) % corners.size()];
        nearest = std::min(nearest, std::max(std::abs(apart.x()), std::abs(apart.y())));
    }
    // Cells of this size just touch their nearest neighbors.
    const QSizeF gap(kCircleSiteGap, kCircleSiteGap);
    const QSizeF cell = (bounds.size() + gap) * (nearest / (1.0 + nearest)) - gap;
    const QSizeF inside = cell - QSizeF(0.0, MapLayout::kSiteNameHeight);
    const NodeGrid grid = bestGrid(int(largest), inside, nameHeight);
    MapLayout layout;
    layout.radius = std::max(1.0, grid.radius);
    layout.nameHeight = nameHeight;
    layout.centers.resize(std::size_t(workers));
    for (std::size_t site = 0; site < count; ++site) {
        const QPointF corner = corners[qsizetype(site)];
        const QPointF topLeft(bounds.left() + corner.x() * (bounds.width() - cell.width()),
                              bounds.top() + corner.y() * (bounds.height() - cell.height()) +
                                  MapLayout::kSiteNameHeight);
        const auto places = gridCenters(int(members[site].size()), grid, QRectF(topLeft, inside), nameHeight);
        for (std::size_t i = 0; i < places.size(); ++i) {
            layout.centers[std::size_t(members[site][i])] = places[i];
        }
    }
    return layout;
}

/// Places a server above the workers, dividing the area so that the common node radius is as large as possible.
MapLayout layOutGridsBelowServer(const MapContent& content, const std::vector<std::vector<int>>& members,
                                 const QRectF& bounds, double nameHeight)
{
    MapLayout best;
    for (double share = 0.08; share < 0.5; share += 0.02) {
        const double strip = share * bounds.height();
        MapLayout layout = layOutGrids(content.workers, members, bounds.adjusted(0, strip, 0, 0), nameHeight);
        layout.radius = std::min(layout.radius, radiusInCell(bounds.width(), strip, nameHeight));
        if (layout.radius <= best.radius) {
            continue;
        }
        layout.centers.emplace_back(bounds.center().x(), bounds.top() + (strip - nameHeight) / 2.0);
        best = std::move(layout);
    }
    return best;
}

MapArrangement resolveArrangement(const MapContent& content, std::size_t groups)
{
    if (content.arrangement != MapArrangement::automatic) {
        return content.arrangement;
    }
    if (groups > 1) {
        return MapArrangement::groups;
    }
    return content.workers <= MapLayout::kMaxDetailedWorkers ? MapArrangement::ring : MapArrangement::grid;
}

}  // namespace

QRectF MapLayout::footprint(int node) const
{
    const QPointF& center = centers[std::size_t(node)];
    const double reach = radius;
    return QRectF(center.x() - reach, center.y() - reach, 2.0 * reach, 2.0 * reach + nameHeight);
}

QRectF MapLayout::frameAround(const std::vector<int>& nodes) const
{
    QRectF frame;
    for (const int node : nodes) {
        frame |= footprint(node);
    }
    return frame.adjusted(-kFrameMargin, -kFrameMargin - kSiteNameHeight, kFrameMargin,
                          nameHeight > 0.0 ? kMarginBelowName : kFrameMargin);
}

double MapLayout::maxNameWidth(int node, const QRectF& bounds) const
{
    const QPointF& own = centers[std::size_t(node)];
    const double top = own.y() + radius;
    double half = std::min(own.x() - bounds.left(), bounds.right() - own.x());
    for (std::size_t other = 0; other < centers.size(); ++other) {
        const QPointF& center = centers[other];
        const double aside = std::abs(center.x() - own.x());
        if (int(other) == node) {
            continue;
        }
        if (top + nameHeight > center.y() - radius && top < center.y() + radius) {
            half = std::min(half, aside - radius - kNameGap);
        }
        if (std::abs(center.y() - own.y()) < nameHeight) {
            half = std::min(half, (aside - kNameGap) / 2.0);
        }
    }
    return 2.0 * std::max(half, radius);  // Nodes that were moved by hand may overlap.
}

MapLayout layOutMap(const MapContent& content, const QRectF& bounds, double nameHeight)
{
    const auto groups = groupMembers(content.workers, content.groupOfWorker);
    const MapArrangement arrangement = resolveArrangement(content, groups.size());
    const auto members = arrangement == MapArrangement::groups ? groups : groupMembers(content.workers, {});
    const auto attempt = [&](double height) {
        if (arrangement == MapArrangement::ring) {
            return layOutRing(content, bounds, height);
        }
        if (arrangement == MapArrangement::circle) {
            return layOutCircles(content, bounds, height);
        }
        if (!content.server && members.size() > 2 && members.size() <= kMaxSitesOnCircle) {
            return layOutSitesOnCircle(content.workers, members, bounds, height);
        }
        return content.server ? layOutGridsBelowServer(content, members, bounds, height)
                              : layOutGrids(content.workers, members, bounds, height);
    };
    MapLayout layout = attempt(nameHeight);
    layout.showsNames = layout.radius >= kMinNamedRadius;
    if (!layout.showsNames) {
        layout = attempt(0.0);  // Names would leave too little space for the nodes.
    }
    return layout;
}

std::optional<QLineF> wallBetween(const std::vector<QPointF>& one, const std::vector<QPointF>& other,
                                  const QRectF& bounds, double clearance)
{
    if (one.empty() || other.empty()) {
        return std::nullopt;
    }
    constexpr int kDirections = 180;
    double widest = 2.0 * clearance;
    std::optional<QLineF> wall;
    for (int i = 0; i < kDirections; ++i) {
        const double angle = 2.0 * std::numbers::pi * i / kDirections;
        const QPointF normal(std::cos(angle), std::sin(angle));
        const auto along = [&](const QPointF& a, const QPointF& b) {
            return QPointF::dotProduct(a, normal) < QPointF::dotProduct(b, normal);
        };
        const double left = QPointF::dotProduct(*std::max_element(one.begin(), one.end(), along), normal);
        const double right = QPointF::dotProduct(*std::min_element(other.begin(), other.end(), along), normal);
        if (right - left < widest + 1e-6) {
            continue;
        }
        widest = right - left;
        const QPointF foot = normal * (0.5 * (left + right));
        const QPointF direction(-normal.y(), normal.x());
        const QPointF near = foot + direction * QPointF::dotProduct(bounds.center() - foot, direction);
        const double reach = bounds.width() + bounds.height();
        wall = QLineF(near - direction * reach, near + direction * reach);
    }
    return wall;
}

}  // namespace gossip::ui
