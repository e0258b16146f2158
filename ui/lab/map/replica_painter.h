// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/map/map_layout.h"
#include "ui/lab/session/lab_run.h"

#include <QCoreApplication>
#include <QImage>
#include <QStringList>

class QPainter;

namespace gossip::ui {

/// Draws the workers and the server of one scenario, as cards with test images or as circles.
class ReplicaPainter {
    Q_DECLARE_TR_FUNCTIONS(ReplicaPainter)
public:
    /// \param dataset  May be null, and then there are no cards.
    ReplicaPainter(const Scenario& scenario, const DatasetPtr& dataset);

    [[nodiscard]] bool hasCards() const { return !m_tiles.empty(); }
    /// \param moment  Null before a run.
    void paint(QPainter& painter, const MapLayout& layout, int replica, const LabMoment* moment) const;
    /// Returns the numbers of a replica, one per line.
    [[nodiscard]] QStringList describe(int replica, const LabMoment* moment) const;

private:
    struct Tile {
        std::uint32_t sample = 0;
        int label = 0;
        QImage image;
        QString name;
    };
    /// What a card and a circle both show of a replica.
    struct Look {
        const WorkerRow* scored = nullptr;  ///< Null if the replica has no current score.
        QString number;
        QString weight;   ///< The sum-weight that goes with a plain number. Empty if the protocol has none.
        QString trouble;  ///< Empty if the replica is healthy.
        QColor color;     ///< Of the outline.
        bool isDown = false;
    };
    [[nodiscard]] Look lookOf(int replica, const LabMoment* moment) const;
    void paintCard(QPainter& painter, int worker, const Look& look) const;
    void paintTile(QPainter& painter, const QRectF& place, const Tile& tile, const WorkerRow* scored) const;
    void paintCircle(QPainter& painter, const QRectF& place, double nameHeight, int replica, const Look& look) const;

    Scenario m_scenario;
    std::vector<Tile> m_tiles;
    QStringList m_holdings;  ///< For each card: which classes the worker has.
};

}  // namespace gossip::ui
