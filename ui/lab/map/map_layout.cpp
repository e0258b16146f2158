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
constexpr int kMaxBoundaryCardsInRing = 12;

QRectF centeredAt(const QPointF& center, const QSizeF& size)
{
    return {center - QPointF(size.width(), size.height()) / 2.0, size};
}

std::vector<QRectF> cardPlaces(int workers, const QRectF& bounds)
{
    // The centers of the cards, as fractions of the area in which a center can lie.
    const std::vector<QPointF> centers[MapLayout::kMaxCards] = {
        {{0.5, 0.5}},
        {{0.0, 0.5}, {1.0, 0.5}},
        {{0.5, 0.0}, {0.0, 1.0}, {1.0, 1.0}},
        {{0.0, 0.0}, {1.0, 0.0}, {1.0, 1.0}, {0.0, 1.0}},
        {{0.5, 0.0}, {1.0, 0.5}, {0.9, 1.0}, {0.1, 1.0}, {0.0, 0.5}},
        {{0.1, 0.0}, {0.9, 0.0}, {1.0, 0.5}, {0.9, 1.0}, {0.1, 1.0}, {0.0, 0.5}}};
    const double heightInCards = workers <= 2 ? 1.5 : workers <= 4 ? 2.35 : 3.15;
    const double widthInCards = workers == 1 ? 1.5 : 2.5;
    const QSizeF& unit = MapLayout::kCardSize;
    const QSizeF card =
        unit * std::min(bounds.width() / widthInCards / unit.width(), bounds.height() / heightInCards / unit.height());
    const QSizeF used(std::min(bounds.width(), 3.0 * card.width()),
                      std::min(bounds.height(), 1.1 * heightInCards * card.height()));
    const QRectF area = centeredAt(bounds.center(), used - card);
    std::vector<QRectF> places;
    for (const QPointF& at : centers[workers - 1]) {
        places.push_back(centeredAt(area.topLeft() + QPointF(at.x() * area.width(), at.y() * area.height()), card));
    }
    return places;
}

std::vector<QRectF> ringPlaces(int workers, const QRectF& bounds, double nameHeight)
{
    const double side = std::min(bounds.width(), bounds.height() - nameHeight);
    const double diameter = std::clamp(1.7 * side / workers, 4.0, std::max(4.0, side / 6.5));
    const double radius = workers == 1 ? 0.0 : (side - diameter) / 2.0 - 4.0;
    const QPointF center = bounds.center() - QPointF(0.0, nameHeight / 2.0);
    std::vector<QRectF> places;
    for (int worker = 0; worker < workers; ++worker) {
        // The first half of the workers stands on the left, so that two sites face each other.
        const double angle = 2.0 * std::numbers::pi * (worker + 0.5) / workers;
        places.push_back(centeredAt(center - radius * QPointF(std::sin(angle), std::cos(angle)), {diameter, diameter}));
    }
    return places;
}

/// Two sites stand in two columns, and other workers on an ellipse.
std::vector<QRectF> classCardPlaces(int workers, const Groups& sites, const QRectF& bounds, double nameHeight)
{
    const QSizeF& unit = MapLayout::kClassCardSize;
    const bool hasTwoSites = sites.size() == 2 && std::ranges::all_of(sites, [workers](const auto& site) {
                                 return 2 * int(site.second.size()) == workers;
                             });
    const double across = workers > 8 ? 5.5 : 4.8;
    const double down = workers > 8 ? 5.0 : 4.1;
    const QSizeF card =
        unit * std::min(bounds.width() / across / unit.width(), (bounds.height() / down - nameHeight) / unit.height());
    const QSizeF radii = (bounds.size() - card - QSizeF(0.0, nameHeight)) / 2.0;
    std::vector<QRectF> places;
    std::array<int, 2> placed = {};
    for (int worker = 0; worker < workers; ++worker) {
        const double angle = 2.0 * std::numbers::pi * worker / workers;
        QPointF at(std::sin(angle), -std::cos(angle));
        if (hasTwoSites) {
            const auto site = std::size_t(std::ranges::count(sites.back().second, worker));
            at = {site == 0 ? -0.8 : 0.8, workers == 2 ? 0.0 : 4.0 * placed[site]++ / (workers - 2) - 1.0};
        }
        places.push_back(centeredAt(
            bounds.center() + QPointF(at.x() * radii.width(), at.y() * radii.height() - nameHeight / 2.0), card));
    }
    return places;
}

std::vector<QRectF> gridPlaces(int replicas, const QRectF& bounds, bool isTorus, bool hasNames = false)
{
    const bool isSquare = std::pow(std::round(std::sqrt(replicas)), 2) == replicas;
    const int columns = isTorus || isSquare
                            ? replicas / topology::torusRows(replicas)
                            : std::max(1, int(std::ceil(std::sqrt(replicas * bounds.width() / bounds.height()))));
    const int rows = (replicas + columns - 1) / columns;
    const double cell = std::min(bounds.width() / columns, bounds.height() / rows);
    const QPointF first = bounds.center() - cell * QPointF(columns - 1, rows - 1) / 2.0;
    std::vector<QRectF> places;
    for (int replica = 0; replica < replicas; ++replica) {
        const int row = replica / columns;
        places.push_back(centeredAt(first + cell * QPointF(replica % columns, row),
                                    (isTorus || hasNames ? 0.55 : 0.76) * QSizeF(cell, cell)));
    }
    return places;
}

/// Returns the centers of \p count cards around the edge of the square from -1 to 1, clockwise from the top.
std::vector<QPointF> ringCenters(int count)
{
    std::vector<QPointF> centers;
    QPolygonF ring;
    for (int card = 0; card < count; ++card) {
        const double angle = 2.0 * std::numbers::pi * card / count;
        ring << QPointF(std::sin(angle), -std::cos(angle));
    }
    const QRectF extent = ring.boundingRect();
    for (const QPointF& place : ring) {
        const QPointF at = 2.0 * (place - extent.center());
        centers.emplace_back(count > 2 ? QPointF(at.x() / extent.width(), at.y() / extent.height())
                                       : QPointF(at.y() / 2.0, 0.0));
    }
    return centers;
}

/// Returns the fewest columns in which \p count squares get the largest size.
int roomiestColumns(int count, const QSizeF& room)
{
    const auto sideWith = [&](int columns) {
        const int rows = (count + columns - 1) / columns;
        return std::min(room.width() / columns, room.height() / rows);
    };
    int best = 1;
    for (int columns = 2; columns <= count; ++columns) {
        best = sideWith(columns) > sideWith(best) ? columns : best;
    }
    return best;
}

std::vector<QPointF> gridCenters(int count, int columns)
{
    const int rows = (count + columns - 1) / columns;
    const auto spread = [](int index, int of) { return of > 1 ? 2.0 * index / (of - 1) - 1.0 : 0.0; };
    std::vector<QPointF> centers;
    for (int card = 0; card < count; ++card) {
        centers.emplace_back(spread(card % columns, columns), spread(card / columns, rows));
    }
    return centers;
}

/// Makes the playground's cards as large as they can be, with room for the messages between them.
std::vector<QRectF> boundaryCardPlaces(int workers, bool hasServer, const std::string& graph, const QRectF& bounds)
{
    const int replicas = workers + (hasServer ? 1 : 0);
    const bool isGrid = workers > kMaxBoundaryCardsInRing || graph == "torus";
    const QSizeF room(bounds.width(), bounds.height() / BoundaryCards::kAspect);  // In it, the cards are square.
    std::vector<QPointF> centers;
    if (isGrid) {
        centers = gridCenters(replicas, graph == "torus" ? workers / topology::torusRows(workers)
                                                         : roomiestColumns(replicas, room));
    } else {
        centers = ringCenters(graph == "star" ? workers - 1 : workers);
        if (bounds.width() > 1.3 * bounds.height()) {  // A low map, as in a lesson, needs its corners too.
            for (QPointF& at : centers) {
                at.setY(std::clamp(1.4 * at.y(), -1.0, 1.0));
            }
        }
        if (graph == "star") {
            centers.insert(centers.begin(), QPointF());
        } else if (hasServer) {
            centers.push_back(workers == 1 ? QPointF(-1.0, 0.0) : QPointF());
        }
    }
    const double pitch = isGrid ? 1.1 : 1.15;  // The least distance of two centers, in cards.
    double width = std::min(room.width(), room.height());
    for (auto a = centers.begin(); a != centers.end(); ++a) {
        for (auto b = centers.begin(); b != a; ++b) {
            const auto fitting = [pitch](double length, double apart) {
                return length * apart / (apart + 2.0 * pitch);
            };
            width = std::min(width, std::max(fitting(room.width(), std::abs(a->x() - b->x())),
                                             fitting(room.height(), std::abs(a->y() - b->y()))));
        }
    }
    const QSizeF card(std::floor(width), std::floor(width * BoundaryCards::kAspect));
    const QSizeF reach = (bounds.size() - card) / 2.0;
    std::vector<QRectF> places;
    for (const QPointF& at : centers) {
        const bool isServer = std::ssize(places) == workers;
        places.push_back(centeredAt(bounds.center() + QPointF(at.x() * reach.width(), at.y() * reach.height()),
                                    isServer ? QSizeF(1.0, 1.0) * std::min(width, bounds.width() / 9.0) : card));
    }
    return places;
}

}  // namespace

MapLayout layOutMap(const Scenario& scenario, MapLayout::Shape shape, const QRectF& bounds, double nameHeight)
{
    using Shape = MapLayout::Shape;
    const int workers = effectiveWorkerCount(scenario);
    const bool hasServer = findProtocol(scenario.protocol.id)->hasServer;
    const std::string graph = hasServer || workers < 3 || shape == Shape::imageCard ? "" : scenario.topology.id;
    if (shape == Shape::boundaryCard) {
        return {shape, boundaryCardPlaces(workers, hasServer, graph, bounds), 0.0};
    }
    // Each student of a class looks for the name of their own PC.
    const bool isClass = !scenario.nodes.hosts.empty() && workers > kMaxRingWorkers / 2 && workers <= kMaxMembers;
    if (workers > kMaxRingWorkers || graph == "torus" || isClass) {
        return {Shape::circle, gridPlaces(workers + (hasServer ? 1 : 0), bounds, graph == "torus", isClass),
                isClass ? nameHeight : 0.0};
    }
    MapLayout layout{shape, {}, workers <= kMaxRingWorkers / 2 ? nameHeight : 0.0};
    const int around = graph == "star" ? workers - 1 : workers;
    layout.replicas = shape == Shape::imageCard   ? cardPlaces(workers, bounds)
                      : shape == Shape::classCard ? classCardPlaces(around, scenario.workers.groups, bounds, nameHeight)
                                                  : ringPlaces(around, bounds, layout.nameHeight);
    if (around < workers) {
        layout.replicas.insert(layout.replicas.begin(), centeredAt(bounds.center(), layout.replicas.front().size()));
    }
    if (hasServer) {
        const double diameter = std::min(bounds.width(), bounds.height()) / 9.0;
        const QPointF center =
            workers == 1 ? QPointF(bounds.left() + diameter / 2.0, bounds.center().y()) : bounds.center();
        layout.replicas.push_back(centeredAt(center, {diameter, diameter}));
    }
    return layout;
}

}  // namespace gossip::ui
