// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/partition.h"
#include "ui/lab/map/map_layout.h"
#include "ui/lab/playground/boundary_cards.h"
#include "ui/lab/session/lab_run.h"

#include <algorithm>
#include <map>

#include <QBrush>
#include <QCoreApplication>
#include <QImage>
#include <QStringList>

class QPainter;

namespace gossip::ui {

/// Draws the workers and the server of one scenario, as cards with test images, classes or decision maps, or as
/// circles.
class ReplicaPainter {
    Q_DECLARE_TR_FUNCTIONS(ReplicaPainter)
public:
    /// \param dataset  May be null, and then there are no cards.
    /// \param isLoading  True if the dataset is on its way. Until then, the cards say so.
    ReplicaPainter(const Scenario& scenario, const DatasetPtr& dataset, bool isLoading = false);

    [[nodiscard]] MapLayout::Shape shape() const;
    /// \param moment  Null before a run.
    void paint(QPainter& painter, const MapLayout& layout, int replica, const LabMoment* moment) const;
    /// In the playground, draws the whole pattern amid the cards, of which each has only a part.
    void paintBackdrop(QPainter& painter, const MapLayout& layout) const;
    /// Draws one card of the playground large, beside the run's output model with all test points.
    void paintEnlarged(QPainter& painter, const std::array<QRect, 2>& places, int worker,
                       const LabMoment* moment) const;
    /// Returns why the playground's cards have no points, translated, or an empty string.
    [[nodiscard]] QString problem() const { return m_boundaries ? m_boundaries->problem() : QString(); }
    /// Returns the numbers of a replica, one per line.
    [[nodiscard]] QStringList describe(int replica, const LabMoment* moment) const;

private:
    /// One of the test images that every image card shows.
    struct Tile {
        std::uint32_t sample = 0;
        int label = 0;
        QImage image;
        QString name;
    };
    /// What a card and a circle both show of a replica.
    struct Appearance {
        const WorkerRow* scored = nullptr;  ///< Null if the replica has no current score.
        QString number;                     ///< The score or, in a workload without data, the value.
        QString weight;     ///< The sum-weight that goes with a plain number. Empty if the protocol has none.
        QString fault;      ///< Empty if the replica is healthy.
        QColor faultColor;  ///< For the fault's text and the outline.
        bool isDown = false;
        QColor fill;  ///< Stands for the value in averaging, and is invalid otherwise.

        [[nodiscard]] bool isHealthy() const { return fault.isEmpty(); }
        [[nodiscard]] QColor captionColor() const;
    };

    void prepareImageCards(const Dataset& dataset);

    [[nodiscard]] Appearance appearanceOf(int replica, const LabMoment* moment) const;
    void showValue(double value, Appearance& appearance) const;
    void showInitialValue(std::size_t worker, Appearance& appearance) const;
    void showMeasurement(std::size_t worker, const LabMoment& moment, Appearance& appearance) const;

    [[nodiscard]] BoundaryCards::Card boundaryCard(int worker, const Appearance& appearance) const;
    void paintImageCard(QPainter& painter, int worker, const Appearance& appearance) const;
    void paintClassCard(QPainter& painter, int worker, const Appearance& appearance) const;
    void paintServer(QPainter& painter, const QRectF& place, const Appearance& appearance) const;
    void paintTile(QPainter& painter, const QRectF& place, const Tile& tile, const WorkerRow* scored) const;

    [[nodiscard]] QBrush circleBrush(const QRectF& place, const Appearance& appearance) const;
    void paintCircle(QPainter& painter, const QRectF& place, double nameHeight, int replica,
                     const Appearance& appearance) const;
    void paintCircleText(QPainter& painter, const QRectF& place, const Appearance& appearance) const;
    void paintCircleName(QPainter& painter, const QRectF& place, double nameHeight, int worker,
                         const Appearance& appearance) const;

    Scenario m_scenario;
    bool m_isLoading;
    std::vector<double> m_initialValues;
    std::ranges::minmax_result<double> m_valueRange = {};
    ClassMatrix m_counts;
    std::map<std::size_t, QImage> m_classImages;  ///< Empty if bars say more about the classes than images.
    std::vector<Tile> m_tiles;
    std::optional<BoundaryCards> m_boundaries;  ///< Set in the playground.
    QStringList m_heldClasses;                  ///< For each card: which classes the worker has.
};

}  // namespace gossip::ui
