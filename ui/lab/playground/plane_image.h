// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"

#include <QImage>

#include <memory>
#include <vector>

class QPainter;

namespace gossip {
struct DecisionMap;
}

namespace gossip::ui {

/// Returns where \p square, which stands for the plane from -1 to 1, shows \p point.
QPointF placeInSquare(const LabeledPoint& point, const QRectF& square);
void paintPoint(QPainter& painter, const QPointF& center, double radius, int label);

/// The playground's plane: some points, on top of a model's predictions as colors. The image is cached, because the
/// window paints more often than models are evaluated. The object must therefore be replaced when the theme changes.
class PlaneImage {
public:
    /// \param points  A small image shows only the first ones, so their order should be random.
    explicit PlaneImage(std::vector<LabeledPoint> points = {}) : m_points(std::move(points)) {}

    /// \param map  If null, the points stand on a plain background.
    void paint(QPainter& painter, const QRect& square, const std::shared_ptr<const DecisionMap>& map) const;

private:
    std::vector<LabeledPoint> m_points;
    mutable QImage m_pointLayer;
    mutable std::shared_ptr<const DecisionMap> m_map;  ///< The one that m_image shows.
    mutable QImage m_image;
};

}  // namespace gossip::ui
