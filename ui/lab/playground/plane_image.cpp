// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/playground/plane_image.h"

#include "engine/run/decision_map.h"
#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

/// Returns the color of each value of a cell. It fades as the model's confidence does, so the boundary is a pale line.
QList<QRgb> cellColors()
{
    QList<QRgb> colors;
    for (int cell = 0; cell < 256; ++cell) {
        // A cell is one byte that holds the log-odds of class 1 in fixed steps. A nat is one unit of their natural
        // logarithm.
        const double logOdds = (cell - DecisionMap::kUndecided) / DecisionMap::kStepsPerNat;
        const double confidence = std::tanh(std::abs(logOdds) / 2.0);  // The difference of the two probabilities.
        const std::size_t predicted = logOdds > 0.0 ? 1 : 0;
        colors << blendColors(theme().panel, theme().classArea[predicted], confidence).rgb();
    }
    return colors;
}

/// Scales the map up to \p side pixels. Interpolating the log-odds, and not their colors, keeps the boundary sharp.
QImage colorsOfMap(const DecisionMap& map, int side)
{
    const QImage cells(map.cells.data(), map.side, map.side, map.side, QImage::Format_Grayscale8);
    QImage image =
        cells.convertToFormat(QImage::Format_RGB32).scaled(side, side, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
    const QList<QRgb> colors = cellColors();
    for (QRgb& pixel : std::span(reinterpret_cast<QRgb*>(image.bits()), std::size_t(side) * std::size_t(side))) {
        pixel = colors[qBlue(pixel)];  // The pixel is gray, so any channel holds the value of the cell.
    }
    return image;
}

/// \param ratio  Device pixels per logical pixel.
QImage pointLayer(std::span<const LabeledPoint> points, int side, double ratio)
{
    constexpr double kPixelsPerPoint = 220.0;  // More points would hide the colors.
    constexpr double kMinSideForAllPoints = 200.0;
    QImage layer(side, side, QImage::Format_ARGB32_Premultiplied);
    layer.fill(Qt::transparent);
    QPainter painter(&layer);
    painter.setRenderHint(QPainter::Antialiasing);
    std::size_t shownCount = points.size();
    if (side < kMinSideForAllPoints * ratio) {
        shownCount = std::min(shownCount, std::size_t(std::pow(side / ratio, 2) / kPixelsPerPoint));
    }
    const double radius = std::clamp(side / 56.0, 1.8 * ratio, 3.0 * ratio);
    for (const LabeledPoint& point : points.first(shownCount)) {
        paintPoint(painter, placeInSquare(point, layer.rect()), radius, point.label);
    }
    return layer;
}

}  // namespace

QPointF placeInSquare(const LabeledPoint& point, const QRectF& square)
{
    return square.center() + QPointF(point.x, -point.y) * square.width() / 2.0;
}

void paintPoint(QPainter& painter, const QPointF& center, double radius, int label)
{
    painter.setPen(QPen(theme().panel, radius / 4.0));
    painter.setBrush(theme().classPoint[std::size_t(label)]);
    painter.drawEllipse(center, radius, radius);
}

void PlaneImage::paint(QPainter& painter, const QRect& square, const std::shared_ptr<const DecisionMap>& map) const
{
    const double ratio = painter.device()->devicePixelRatioF();
    const int side = std::max(1, qRound(square.width() * ratio));
    if (m_pointLayer.width() != side) {
        m_pointLayer = pointLayer(m_points, side, ratio);
    }
    if (m_image.width() != side || m_map != map) {
        m_map = map;
        if (map) {
            m_image = colorsOfMap(*map, side);
        } else {
            m_image = QImage(side, side, QImage::Format_RGB32);
            m_image.fill(theme().background);
        }
        QPainter(&m_image).drawImage(0, 0, m_pointLayer);
    }
    painter.drawImage(square, m_image);
}

}  // namespace gossip::ui
