// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/map_layout.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/graphs.h"
#include "ui/lab/playground/boundary_cards.h"

#include <QPolygonF>

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace gossip::ui {

namespace {

constexpr int kMaxRingWorkers = 24;
constexpr int kMaxNamedRingWorkers = 12;  // In a larger ring, the names below the circles would overlap.
constexpr int kMaxBoundaryCardsInRing = 12;

/// The topologies that have an arrangement of their own. The hub of a star is worker 0.
enum class MapGraph { other, star, torus };

MapGraph mapGraphOf(const Scenario& scenario, bool hasServer, MapLayout::Shape shape)
{
    const bool showsTopology =
        !hasServer && effectiveWorkerCount(scenario) >= 3 && shape != MapLayout::Shape::imageCard;
    if (showsTopology && scenario.topology.id == "star") {
        return MapGraph::star;
    }
    if (showsTopology && scenario.topology.id == "torus") {
        return MapGraph::torus;
    }
    return MapGraph::other;
}

QRectF centeredAt(const QPointF& center, const QSizeF& size)
{
    return {center - QPointF(size.width(), size.height()) / 2.0, size};
}

int gridRowCount(int count, int columns)
{
    return (count + columns - 1) / columns;
}

/// Returns one of \p count evenly spaced coordinates from -1 to 1. A single one lies in the middle.
double spreadEvenly(int index, int count)
{
    if (count <= 1) {
        return 0.0;
    }
    return 2.0 * index / (count - 1) - 1.0;
}

/// Returns one of \p count evenly spaced points on the unit circle, counted clockwise from the top.
QPointF unitCirclePoint(int index, int count)
{
    const double angle = 2.0 * std::numbers::pi * index / count;
    return {std::sin(angle), -std::cos(angle)};
}

// --- Cards with test images ---

/// Returns the size that the image cards of \p workers need together with their gaps, measured in cards.
QSizeF imageCardsExtent(int workers, bool hasServer)
{
    if (workers == 1) {
        return {1.5, 1.5};
    }
    if (workers == 2) {
        return {2.5, 1.5};
    }
    if (workers <= 4) {
        return {2.5, hasServer ? 2.6 : 2.35};  // The server stands between the two rows.
    }
    return {2.5, 3.15};
}

std::vector<QRectF> imageCardPlaces(int workers, bool hasServer, const QRectF& bounds)
{
    // For each number of workers, the centers of the cards, as fractions of the area in which a center can lie.
    const std::vector<QPointF> centers[MapLayout::kMaxImageCards] = {
        {{0.5, 0.5}},
        {{0.0, 0.5}, {1.0, 0.5}},
        {{0.5, 0.0}, {0.0, 1.0}, {1.0, 1.0}},
        {{0.0, 0.0}, {1.0, 0.0}, {1.0, 1.0}, {0.0, 1.0}},
        {{0.5, 0.0}, {1.0, 0.5}, {0.9, 1.0}, {0.1, 1.0}, {0.0, 0.5}},
        {{0.1, 0.0}, {0.9, 0.0}, {1.0, 0.5}, {0.9, 1.0}, {0.1, 1.0}, {0.0, 0.5}}};
    const QSizeF extent = imageCardsExtent(workers, hasServer);
    const QSizeF& unit = MapLayout::kImageCardSize;
    const double scale =
        std::min(bounds.width() / extent.width() / unit.width(), bounds.height() / extent.height() / unit.height());
    const QSizeF card = unit * scale;
    // In a very wide or high map, these limits keep the cards together instead of pushing them to the edges.
    const QSizeF used(std::min(bounds.width(), (hasServer ? 3.8 : 3.0) * card.width()),
                      std::min(bounds.height(), 1.1 * extent.height() * card.height()));
    const QRectF area = centeredAt(bounds.center(), used - card);
    std::vector<QRectF> places;
    for (const QPointF& at : centers[workers - 1]) {
        places.push_back(centeredAt(area.topLeft() + QPointF(at.x() * area.width(), at.y() * area.height()), card));
    }
    return places;
}

// --- Cards with classes ---

bool hasTwoEqualSites(int workers, const Groups& sites)
{
    const auto hasHalfOfTheWorkers = [workers](const auto& site) { return 2 * int(site.second.size()) == workers; };
    return sites.size() == 2 && std::ranges::all_of(sites, hasHalfOfTheWorkers);
}

/// Returns centers in the square from -1 to 1: a column on the left for the first site, and one for the second.
std::vector<QPointF> twoSiteCenters(int workers, const Groups& sites)
{
    constexpr std::array kColumnX = {-0.8, 0.8};
    const auto& secondSite = sites.back().second;
    std::array<int, 2> placedInColumn = {};
    std::vector<QPointF> centers;
    for (int worker = 0; worker < workers; ++worker) {
        const bool isInSecondSite = std::ranges::find(secondSite, worker) != secondSite.end();
        const std::size_t column = isInSecondSite ? 1 : 0;
        centers.emplace_back(kColumnX[column], spreadEvenly(placedInColumn[column], workers / 2));
        ++placedInColumn[column];
    }
    return centers;
}

/// Two sites of equal size stand in two columns, and other workers on an ellipse.
std::vector<QRectF> classCardPlaces(int workers, const Groups& sites, const QRectF& bounds, double nameHeight)
{
    std::vector<QPointF> centers;
    if (hasTwoEqualSites(workers, sites)) {
        centers = twoSiteCenters(workers, sites);
    } else {
        for (int worker = 0; worker < workers; ++worker) {
            centers.push_back(unitCirclePoint(worker, workers));
        }
    }
    const QSizeF extent = workers > 8 ? QSizeF(5.5, 5.0) : QSizeF(4.8, 4.1);  // Measured in cards.
    const QSizeF& unit = MapLayout::kClassCardSize;
    const double scale = std::min(bounds.width() / extent.width() / unit.width(),
                                  (bounds.height() / extent.height() - nameHeight) / unit.height());
    const QSizeF card = unit * scale;
    const QSizeF radii = (bounds.size() - card - QSizeF(0.0, nameHeight)) / 2.0;
    std::vector<QRectF> places;
    for (const QPointF& at : centers) {
        const QPointF offset(at.x() * radii.width(), at.y() * radii.height() - nameHeight / 2.0);
        places.push_back(centeredAt(bounds.center() + offset, card));
    }
    return places;
}

// --- Circles ---

std::vector<QRectF> ringPlaces(int workers, const QRectF& bounds, double nameHeight)
{
    const double side = std::min(bounds.width(), bounds.height() - nameHeight);
    // The circumference is nearly π · side, so the circles cover a little more than half of it.
    const double diameter = std::clamp(1.7 * side / workers, 4.0, std::max(4.0, side / 6.5));
    double radius = 0.0;  // A single worker stands in the middle.
    if (workers != 1) {
        radius = (side - diameter) / 2.0 - 4.0;
    }
    const QPointF center = bounds.center() - QPointF(0.0, nameHeight / 2.0);
    std::vector<QRectF> places;
    for (int worker = 0; worker < workers; ++worker) {
        // The first half of the workers stands on the left, so that two sites face each other.
        const double angle = 2.0 * std::numbers::pi * (worker + 0.5) / workers;
        places.push_back(centeredAt(center - radius * QPointF(std::sin(angle), std::cos(angle)), {diameter, diameter}));
    }
    return places;
}

/// A torus and a square number keep their own shape. Other grids take the shape of \p bounds.
int gridColumnCount(int replicas, const QRectF& bounds, bool isTorus)
{
    const bool isSquare = std::pow(std::round(std::sqrt(replicas)), 2) == replicas;
    if (isTorus || isSquare) {
        return replicas / topology::torusRows(replicas);
    }
    // Square cells need columns / rows = width / height, with columns · rows = replicas.
    return std::max(1, int(std::ceil(std::sqrt(replicas * bounds.width() / bounds.height()))));
}

std::vector<QRectF> gridPlaces(int replicas, const QRectF& bounds, bool isTorus, bool hasNames)
{
    const int columns = gridColumnCount(replicas, bounds, isTorus);
    const int rows = gridRowCount(replicas, columns);
    const double cell = std::min(bounds.width() / columns, bounds.height() / rows);
    // The links of a torus and the names need room between the circles.
    const double filledShare = isTorus || hasNames ? 0.55 : 0.76;
    const QPointF first = bounds.center() - cell * QPointF(columns - 1, rows - 1) / 2.0;
    std::vector<QRectF> places;
    for (int replica = 0; replica < replicas; ++replica) {
        const int row = replica / columns;
        places.push_back(centeredAt(first + cell * QPointF(replica % columns, row), filledShare * QSizeF(cell, cell)));
    }
    return places;
}

/// The server's card stands in the middle, unless a single worker does. It is as large as \p workers leave room for.
QRectF serverPlace(const std::vector<QRectF>& workers, const QRectF& bounds)
{
    constexpr double kAspect = 0.5;
    constexpr double kMargin = 5.0;
    const double side = std::min(bounds.width(), bounds.height());
    QPointF center = bounds.center();
    double width = side / 3.5;
    if (workers.size() == 1) {
        center.setX((bounds.left() + workers.front().left()) / 2.0);
    }
    for (const QRectF& worker : workers) {
        const double besideIt = std::abs(worker.center().x() - center.x()) - worker.width() / 2.0 - kMargin;
        const double aboveIt = std::abs(worker.center().y() - center.y()) - worker.height() / 2.0 - kMargin;
        width = std::min(width, 2.0 * std::max(besideIt, aboveIt / kAspect));
    }
    width = std::max(width, side / 8.0);
    return centeredAt(center, {width, kAspect * width});
}

// --- The playground's cards. Their centers are first placed in the square from -1 to 1. ---

/// Returns the centers of \p count cards around the edge of the square, clockwise from the top.
std::vector<QPointF> ringCenters(int count)
{
    QPolygonF ring;
    for (int card = 0; card < count; ++card) {
        ring << unitCirclePoint(card, count);
    }
    // A few points on a circle need not reach all four sides of the square, so they are stretched until they do.
    const QRectF extent = ring.boundingRect();
    std::vector<QPointF> centers;
    for (const QPointF& place : ring) {
        const QPointF at = 2.0 * (place - extent.center());
        if (count > 2) {
            centers.emplace_back(at.x() / extent.width(), at.y() / extent.height());
        } else {
            centers.emplace_back(at.y() / 2.0, 0.0);  // Two cards stand side by side.
        }
    }
    return centers;
}

/// Returns the centers of a ring of cards, and of the server or the hub of a star in its middle.
std::vector<QPointF> boundaryRingCenters(int workers, bool hasServer, MapGraph graph, const QRectF& bounds)
{
    const bool isStar = graph == MapGraph::star;
    std::vector<QPointF> centers = ringCenters(isStar ? workers - 1 : workers);
    if (bounds.width() > 1.3 * bounds.height()) {  // A low map, as in a lesson, needs its corners too.
        for (QPointF& at : centers) {
            at.setY(std::clamp(1.4 * at.y(), -1.0, 1.0));
        }
    }
    const QPointF middle(0.0, 0.0);
    const QPointF leftEdge(-1.0, 0.0);
    if (isStar) {
        centers.insert(centers.begin(), middle);
    } else if (hasServer) {
        centers.push_back(workers == 1 ? leftEdge : middle);
    }
    return centers;
}

/// Returns the fewest columns in which \p count squares get the largest size.
int roomiestColumns(int count, const QSizeF& room)
{
    const auto sideWith = [&](int columns) {
        return std::min(room.width() / columns, room.height() / gridRowCount(count, columns));
    };
    int best = 1;
    for (int columns = 2; columns <= count; ++columns) {
        if (sideWith(columns) > sideWith(best)) {
            best = columns;
        }
    }
    return best;
}

std::vector<QPointF> gridCenters(int count, int columns)
{
    const int rows = gridRowCount(count, columns);
    std::vector<QPointF> centers;
    for (int card = 0; card < count; ++card) {
        centers.emplace_back(spreadEvenly(card % columns, columns), spreadEvenly(card / columns, rows));
    }
    return centers;
}

/// Returns the largest side of squares at \p centers that fit into \p room.
/// \param pitch  The least distance of two centers, horizontally or vertically, as a multiple of the side.
double largestCardSide(const std::vector<QPointF>& centers, const QSizeF& room, double pitch)
{
    // Two centers are distance · (length − side) / 2 pixels apart, which must be at least pitch · side.
    const auto fittingSide = [pitch](double length, double distance) {
        return length * distance / (distance + 2.0 * pitch);
    };
    double side = std::min(room.width(), room.height());
    for (auto a = centers.begin(); a != centers.end(); ++a) {
        for (auto b = centers.begin(); b != a; ++b) {
            const double sideBySide = fittingSide(room.width(), std::abs(a->x() - b->x()));
            const double stacked = fittingSide(room.height(), std::abs(a->y() - b->y()));
            side = std::min(side, std::max(sideBySide, stacked));
        }
    }
    return side;
}

/// Makes the playground's cards as large as they can be, with room for the messages between them.
std::vector<QRectF> boundaryCardPlaces(int workers, bool hasServer, MapGraph graph, const QRectF& bounds)
{
    constexpr double kGridPitch = 1.1;
    constexpr double kRingPitch = 1.15;
    const int replicas = hasServer ? workers + 1 : workers;
    const QSizeF room(bounds.width(), bounds.height() / BoundaryCards::kAspect);  // In it, the cards are square.
    std::vector<QPointF> centers;
    double pitch = kGridPitch;
    if (graph == MapGraph::torus) {
        centers = gridCenters(replicas, workers / topology::torusRows(workers));
    } else if (workers > kMaxBoundaryCardsInRing) {
        centers = gridCenters(replicas, roomiestColumns(replicas, room));
    } else {
        centers = boundaryRingCenters(workers, hasServer, graph, bounds);
        pitch = kRingPitch;
    }
    const double width = largestCardSide(centers, room, pitch);
    const QSizeF card(std::floor(width), std::floor(width * BoundaryCards::kAspect));
    const double serverSide = std::min(width, bounds.width() / 9.0);
    const QSizeF reach = (bounds.size() - card) / 2.0;
    std::vector<QRectF> places;
    for (const QPointF& at : centers) {
        const bool isServer = std::ssize(places) == workers;
        const QPointF offset(at.x() * reach.width(), at.y() * reach.height());
        places.push_back(centeredAt(bounds.center() + offset, isServer ? QSizeF(serverSide, serverSide) : card));
    }
    return places;
}

/// Returns a square around \p center that keeps clear of \p cards, and is no larger than they are.
QRectF freeSquareAmid(const std::vector<QRectF>& cards, const QPointF& center)
{
    constexpr double kMargin = 8.0;
    constexpr double kMinSide = 60.0;
    double side = cards.front().width();
    for (const QRectF& card : cards) {
        const double besideIt = std::abs(card.center().x() - center.x()) - card.width() / 2.0;
        const double aboveIt = std::abs(card.center().y() - center.y()) - card.height() / 2.0;
        side = std::min(side, 2.0 * (std::max(besideIt, aboveIt) - kMargin));
    }
    return side < kMinSide ? QRectF() : centeredAt(center, {side, side});
}

}  // namespace

MapLayout layOutMap(const Scenario& scenario, MapLayout::Shape shape, const QRectF& bounds, double nameHeight)
{
    using Shape = MapLayout::Shape;
    const int workers = effectiveWorkerCount(scenario);
    const bool hasServer = findProtocol(scenario.protocol.id)->hasServer;
    const MapGraph graph = mapGraphOf(scenario, hasServer, shape);
    if (shape == Shape::boundaryCard) {
        const std::vector<QRectF> cards = boundaryCardPlaces(workers, hasServer, graph, bounds);
        return {.shape = shape, .replicas = cards, .freeCenter = freeSquareAmid(cards, bounds.center())};
    }

    // In a classroom, each student looks for the name of their own PC. A grid has room for more names than a ring.
    const bool isClassroom = !scenario.nodes.hosts.empty() && workers > kMaxNamedRingWorkers && workers <= kMaxMembers;
    const bool isTorus = graph == MapGraph::torus;
    if (workers > kMaxRingWorkers || isTorus || isClassroom) {
        const int replicas = hasServer ? workers + 1 : workers;
        MapLayout grid{.shape = Shape::circle, .replicas = gridPlaces(replicas, bounds, isTorus, isClassroom)};
        if (isClassroom) {
            grid.nameHeight = nameHeight;
        }
        return grid;
    }

    MapLayout layout{.shape = shape, .replicas = {}};
    if (workers <= kMaxNamedRingWorkers) {
        layout.nameHeight = nameHeight;
    }
    const bool isStar = graph == MapGraph::star;
    const int outerWorkers = isStar ? workers - 1 : workers;
    if (shape == Shape::imageCard) {
        layout.replicas = imageCardPlaces(workers, hasServer, bounds);
    } else if (shape == Shape::classCard) {
        layout.replicas = classCardPlaces(outerWorkers, scenario.workers.groups, bounds, nameHeight);
    } else {
        layout.replicas = ringPlaces(outerWorkers, bounds, layout.nameHeight);
    }
    if (isStar) {
        const QRectF hub = centeredAt(bounds.center(), layout.replicas.front().size());
        layout.replicas.insert(layout.replicas.begin(), hub);
    }
    if (hasServer) {
        layout.replicas.push_back(serverPlace(layout.replicas, bounds));
    }
    return layout;
}

}  // namespace gossip::ui
