// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/map_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace gossip::ui {

namespace {

constexpr int kMaxRingWorkers = 24;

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

std::vector<QRectF> gridPlaces(int replicas, const QRectF& bounds)
{
    const int columns = std::max(1, int(std::ceil(std::sqrt(replicas * bounds.width() / bounds.height()))));
    const int rows = (replicas + columns - 1) / columns;
    const double cell = std::min(bounds.width() / columns, bounds.height() / rows);
    const QPointF first = bounds.center() - cell * QPointF(columns - 1, rows - 1) / 2.0;
    std::vector<QRectF> places;
    for (int replica = 0; replica < replicas; ++replica) {
        const int row = replica / columns;
        places.push_back(centeredAt(first + cell * QPointF(replica % columns, row), 0.76 * QSizeF(cell, cell)));
    }
    return places;
}

}  // namespace

MapLayout layOutMap(int workers, bool hasServer, bool hasCards, const QRectF& bounds, double nameHeight)
{
    if (workers > kMaxRingWorkers) {
        return {false, gridPlaces(workers + (hasServer ? 1 : 0), bounds), 0.0};
    }
    MapLayout layout{hasCards, {}, workers <= kMaxRingWorkers / 2 ? nameHeight : 0.0};
    layout.replicas = hasCards ? cardPlaces(workers, bounds) : ringPlaces(workers, bounds, layout.nameHeight);
    if (hasServer) {
        const double diameter = std::min(bounds.width(), bounds.height()) / 9.0;
        const QPointF center =
            workers == 1 ? QPointF(bounds.left() + diameter / 2.0, bounds.center().y()) : bounds.center();
        layout.replicas.push_back(centeredAt(center, {diameter, diameter}));
    }
    return layout;
}

}  // namespace gossip::ui
