// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/playground/boundary_cards.h"

#include "datasets/builtin/points.h"
#include "engine/learning/data/labels.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <numeric>
#include <random>

namespace gossip::ui {

namespace {

/// \param values  The x and y of each point of a dataset, from which \p samples selects.
PlaneImage planeImageOf(std::span<const float> values, std::span<const std::uint16_t> labels,
                        std::vector<std::uint32_t> samples)
{
    // A small card shows only the first points. The fixed seed makes them the same ones every time.
    std::ranges::shuffle(samples, std::minstd_rand());
    std::vector<LabeledPoint> points;
    for (const std::size_t sample : samples) {
        points.push_back({values[2 * sample], values[2 * sample + 1], labels[sample]});
    }
    return PlaneImage(std::move(points));
}

/// Returns the most informative heading of \p card that fits into \p room pixels.
QString fittingCardTitle(const BoundaryCards::Card& card, const QFontMetrics& metrics, int room)
{
    for (const QString& name : {card.title, card.shortTitle}) {
        QString withFault = card.fault.isEmpty() ? name : name + QStringLiteral(": ") + card.fault;
        if (metrics.horizontalAdvance(withFault) <= room) {
            return withFault;
        }
    }
    return metrics.elidedText(card.shortTitle, Qt::ElideMiddle, room);
}

void paintBoundaryCard(QPainter& painter, const QRect& place, const PlaneImage& image, const BoundaryCards::Card& card)
{
    const int padding = std::clamp(place.width() / 20, 2, 10);
    const int headingHeight = std::clamp(place.width() / 6, 14, Px(30).rounded());
    const bool isHealthy = card.fault.isEmpty();
    painter.save();
    painter.setPen(isHealthy ? QPen(theme().border, 0.6) : QPen(card.faultColor, 2.0));
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(place, padding, padding);

    const QRect heading(place.left() + padding, place.top(), place.width() - 2 * padding, headingHeight);
    painter.setFont(unscaledFont(std::max(10, int(0.54 * headingHeight)), true));
    painter.setPen(theme().primary);
    painter.drawText(heading, Qt::AlignRight | Qt::AlignVCenter, card.score);
    const int room = heading.width() - painter.fontMetrics().horizontalAdvance(card.score) - 2;
    const QString title = fittingCardTitle(card, painter.fontMetrics(), room);
    painter.setPen(isHealthy ? theme().ink : card.faultColor);
    painter.drawText(heading, Qt::AlignVCenter, title);

    const int side = std::min(heading.width(), place.height() - headingHeight - padding);
    painter.setOpacity(card.isDown ? 0.35 : 1.0);
    const QRect square(place.left() + (place.width() - side) / 2, heading.bottom() + 1, side, side);
    image.paint(painter, square, card.map);
    painter.restore();
}

}  // namespace

BoundaryCards::BoundaryCards(const Scenario& scenario, const DatasetPtr& dataset)
    : m_workers(std::size_t(effectiveWorkerCount(scenario)))
{
    if (const Result<void> divided = dividePoints(scenario, dataset); !divided) {
        m_problem = engineText(divided.error());
    }
}

Result<void> BoundaryCards::dividePoints(const Scenario& scenario, const DatasetPtr& dataset)
{
    if (!dataset) {
        const PointsSpec& points = scenario.dataset.points;
        if (points.shape == PointsShape::drawn) {
            return datasets::checkDrawing(points.drawn);
        }
        return {};
    }
    GOSSIP_TRY_ASSIGN(const data::WorkerParts parts, data::partition(scenario, *dataset, int(m_workers.size())));
    GOSSIP_TRY_ASSIGN(const std::vector<std::uint16_t> labels, data::trainingLabels(scenario, *dataset));
    for (std::size_t worker = 0; worker < m_workers.size(); ++worker) {
        m_workers[worker] = planeImageOf(dataset->train.values, labels, parts[worker]);
    }
    std::vector<std::uint32_t> all(dataset->test.count());
    std::iota(all.begin(), all.end(), 0U);
    m_test = planeImageOf(dataset->test.values, dataset->test.labels, all);
    return {};
}

void BoundaryCards::paintWorker(QPainter& painter, const QRect& place, int worker, const Card& card) const
{
    paintBoundaryCard(painter, place, m_workers[std::size_t(worker)], card);
}

void BoundaryCards::paintWholePattern(QPainter& painter, const QRect& square) const
{
    // A small image would leave out most points, so a large one is scaled down.
    constexpr int kSide = 220;
    painter.save();
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.translate(square.topLeft());
    painter.scale(double(square.width()) / kSide, double(square.height()) / kSide);
    m_test.paint(painter, QRect(0, 0, kSide, kSide), nullptr);
    painter.restore();
}

void BoundaryCards::paintWithTestPoints(QPainter& painter, const QRect& place, const Card& card) const
{
    paintBoundaryCard(painter, place, m_test, card);
}

}  // namespace gossip::ui
