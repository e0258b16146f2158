// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "ui/lab/playground/plane_image.h"

#include <QColor>
#include <QString>

namespace gossip::ui {

/// Draws the playground's cards, of any size: a model's decision map with a heading, and the points that go with it.
class BoundaryCards {
public:
    static constexpr double kAspect = 1.1;  ///< The height of a card divided by its width.

    struct Card {
        QString title;
        QString shortTitle;  ///< For a card that is too narrow for the title and the fault.
        QString fault;       ///< Empty if the worker is healthy.
        QColor faultColor;
        QString score;
        std::shared_ptr<const DecisionMap> map;  ///< Null if the model has not been evaluated.
        bool isDown = false;
    };

    /// \param dataset  If null, the cards have no points.
    BoundaryCards(const Scenario& scenario, const DatasetPtr& dataset);

    /// Returns why the points cannot be given to the workers, translated, or an empty string.
    [[nodiscard]] const QString& problem() const { return m_problem; }
    void paintWorker(QPainter& painter, const QRect& place, int worker, const Card& card) const;
    /// Draws the test points without a card, which would look like a server.
    void paintWholePattern(QPainter& painter, const QRect& square) const;
    void paintWithTestPoints(QPainter& painter, const QRect& place, const Card& card) const;

private:
    Result<void> dividePoints(const Scenario& scenario, const DatasetPtr& dataset);

    std::vector<PlaneImage> m_workers;
    PlaneImage m_test;
    QString m_problem;
};

}  // namespace gossip::ui
