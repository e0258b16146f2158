// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/replica_painter.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/partition.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/decision_map.h"
#include "engine/run/initial_values.h"
#include "engine/run/metrics/primary_metric.h"
#include "ui/common/display_text.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_faults.h"
#include "ui/lab/session/run_texts.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::ui {

namespace {

// A card is drawn at MapLayout::kCardSize and scaled as a whole.
constexpr double kCardPadding = 10.0;
constexpr double kTileSide = 46.0;
constexpr double kTileGap = 5.0;
constexpr double kTileNameHeight = 14.0;
constexpr double kTilesTop = 52.0;
constexpr std::size_t kTilesPerRow = 3;

/// Draws a check or a cross on a disk. The shapes differ so that the marks do not depend on color vision.
void paintVerdict(QPainter& painter, const QPointF& center, bool isRight)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(isRight ? theme().running : theme().failed);
    painter.drawEllipse(center, 7.5, 7.5);
    painter.setPen(QPen(theme().panel, 1.7, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (isRight) {
        painter.drawPolyline(QPolygonF({{-3.2, 0.2}, {-1.0, 2.5}, {3.2, -2.3}}).translated(center));
    } else {
        painter.drawLine(center + QPointF(-2.7, -2.7), center + QPointF(2.7, 2.7));
        painter.drawLine(center + QPointF(-2.7, 2.7), center + QPointF(2.7, -2.7));
    }
}

void drawElided(QPainter& painter, const QRectF& place, int alignment, const QString& text,
                Qt::TextElideMode mode = Qt::ElideRight)
{
    painter.drawText(place, alignment, painter.fontMetrics().elidedText(text, mode, int(place.width())));
}

}  // namespace

ReplicaPainter::ReplicaPainter(const Scenario& scenario, const DatasetPtr& dataset, bool isLoading)
    : m_scenario(scenario),
      m_isLoading(isLoading),
      m_initialValues(initialValues(scenario))
{
    constexpr std::size_t kMaxClassImages = 10;
    if (!m_initialValues.empty()) {
        m_valueRange = std::ranges::minmax(m_initialValues);
    }
    if (hasDecisionMaps(scenario, dataset.get())) {
        m_boundaries.emplace(scenario, dataset);
        return;
    }
    if (!dataset || effectiveWorkerCount(scenario) > MapLayout::kMaxClassCards) {
        return;
    }
    if (const Result<ClassMatrix> counts = classCounts(scenario, *dataset); counts && !isPooled(scenario.protocol)) {
        m_counts = *counts;
    }
    if (dataset->test.pixels.empty()) {
        return;
    }
    if (effectiveWorkerCount(scenario) > MapLayout::kMaxCards) {
        const PartitionKind kind = scenario.dataset.partition.kind;
        const bool showsImages = (kind == PartitionKind::groups || kind == PartitionKind::labels ||
                                  (kind == PartitionKind::iid && scenario.dataset.id == "digits")) &&
                                 dataset->classNames.size() <= kMaxClassImages;
        for (std::size_t sample = 0; showsImages && sample < dataset->test.count(); ++sample) {
            if (QImage& image = m_classImages[dataset->test.labels[sample]]; image.isNull()) {
                image = sampleImage(dataset->test, dataset->shape, sample);
            }
        }
        return;
    }
    const std::vector<std::string>& classes = dataset->classNames;
    for (const std::uint32_t sample : exampleSamples(*dataset)) {
        const int label = dataset->test.labels[sample];
        m_tiles.push_back({sample, label, sampleImage(dataset->test, dataset->shape, sample),
                           classText(classes[std::size_t(label)], classes)});
    }
    const std::optional<int> goodClass = findGoodClass(classes, scenario.dataset.import.goodClass);
    for (const std::vector<std::uint32_t>& ofWorker : m_counts) {
        QStringList held;
        for (std::size_t label = 0; label < classes.size(); ++label) {
            if (ofWorker[label] > 0 && int(label) != goodClass) {
                held << classText(classes[label], classes);
            }
        }
        const bool hasAll = std::ranges::count(ofWorker, 0U) == 0;
        m_holdings << (hasAll           ? tr("Has all classes")
                       : held.isEmpty() ? tr("Has no defects")
                                        : tr("Has seen: %1").arg(held.join(tr(", ", "between the names of classes"))));
    }
}

MapLayout::Shape ReplicaPainter::shape() const
{
    using Shape = MapLayout::Shape;
    if (m_boundaries) {
        return Shape::boundaryCard;
    }
    if (const int workers = effectiveWorkerCount(m_scenario); m_isLoading && workers <= MapLayout::kMaxClassCards) {
        return workers <= MapLayout::kMaxCards ? Shape::imageCard : Shape::classCard;
    }
    return !m_tiles.empty() ? Shape::imageCard : m_counts.empty() ? Shape::circle : Shape::classCard;
}

void ReplicaPainter::showValue(double value, Look& look) const
{
    look.number = numberText(value, 3);
    if (const auto [low, high] = m_valueRange; high > low && std::isfinite(value)) {
        look.fill = heatColor(std::clamp((value - low) / (high - low), 0.0, 1.0));
    }
}

ReplicaPainter::Look ReplicaPainter::lookOf(int replica, const LabMoment* moment) const
{
    Look look;
    const auto index = std::size_t(replica);
    const std::vector<double>& speeds = m_scenario.workers.speed;
    const double speed = moment != nullptr && index < moment->status.workers.size()
                             ? moment->status.workers[index].speed
                         : index < speeds.size() ? speeds[index] / std::ranges::max(speeds)
                                                 : 1.0;
    if (speed < 1.0) {
        look.trouble = tr("slow (1/%1)").arg(numberText(1.0 / speed, 2));
        look.color = theme().slowText;
    }
    if (moment == nullptr) {
        if (index < m_initialValues.size()) {
            showValue(m_initialValues[index], look);
        }
        return look;
    }
    const RunStatus& status = moment->status;
    const WorkerState state = index < status.workers.size() ? status.workers[index].state : WorkerState::running;
    look.isDown = isAffected(status, LabFault::crash, replica);
    if (look.isDown) {
        look.trouble = workerStateText(state == WorkerState::diverged ? state : WorkerState::crashed);
        look.color = theme().failedText;
        return look;
    }
    if (isAffected(status, LabFault::disconnect, replica)) {
        look.trouble = tr("disconnected");
        look.color = theme().cut;
    }
    if (moment->scored && index < moment->scored->workers.size() && moment->scored->workers[index].testAccuracy) {
        look.scored = &moment->scored->workers[index];
        look.number = percentText(scoreOf(*look.scored, m_scenario.evaluation.metric), 0);
    } else if (moment->measured && index < moment->measured->workers.size() && moment->measured->workers[index].value) {
        const WorkerRow& row = moment->measured->workers[index];
        const WorkerStatus& now = status.workers[index];  // It is newer than the record, which single stepping needs.
        showValue(now.value.value_or(*row.value), look);
        if (const double weight = std::exp2(now.log2SumWeight); std::isfinite(weight)) {
            look.weight = numberText(weight, weight < 0.01 ? 2 : 3);  // Leading zeros take room.
        }
    } else if (!moment->measured && index < m_initialValues.size()) {
        showValue(m_initialValues[index], look);
    }
    return look;
}

void ReplicaPainter::paint(QPainter& painter, const MapLayout& layout, int replica, const LabMoment* moment) const
{
    const QRectF& place = layout.replicas[std::size_t(replica)];
    const Look look = lookOf(replica, moment);
    painter.save();
    if (m_boundaries && replica < effectiveWorkerCount(m_scenario)) {
        m_boundaries->paintWorker(painter, place.toRect(), replica, boundaryCard(replica, look));
    } else if (layout.shape != MapLayout::Shape::circle && replica < effectiveWorkerCount(m_scenario)) {
        const bool hasTiles = layout.shape == MapLayout::Shape::imageCard;
        const double scale = place.width() / (hasTiles ? MapLayout::kCardSize : MapLayout::kClassCardSize).width();
        painter.translate(place.topLeft());
        painter.scale(scale, scale);
        hasTiles ? paintCard(painter, replica, look) : paintClassCard(painter, replica, look);
    } else {
        paintCircle(painter, place, layout.nameHeight, replica, look);
    }
    painter.restore();
}

BoundaryCards::Card ReplicaPainter::boundaryCard(int worker, const Look& look) const
{
    return {.title = RunTexts::replicaTitle(m_scenario, worker),
            .shortTitle = workerText(m_scenario, worker),
            .trouble = look.trouble,
            .troubleColor = look.color,
            .score = look.number,
            .map = look.scored != nullptr ? look.scored->decisionMap : nullptr,
            .isDown = look.isDown};
}

void ReplicaPainter::paintEnlarged(QPainter& painter, const std::array<QRect, 2>& places, int worker,
                                   const LabMoment* moment) const
{
    m_boundaries->paintWorker(painter, places[0], worker, boundaryCard(worker, lookOf(worker, moment)));
    BoundaryCards::Card output;
    output.title = tr("Test points");
    if (const Record* record = moment != nullptr ? moment->scored.get() : nullptr;
        record && record->averagedDecisionMap) {
        output.title = findProtocol(m_scenario.protocol.id)->hasServer ? tr("Server’s model")
                       : record->averagedModelAttainable               ? tr("Averaged model")
                                                                       : tr("Largest group");
        output.score = percentText(averagedScore(record->metrics, m_scenario.evaluation.metric), 0);
        output.map = record->averagedDecisionMap;
    }
    output.shortTitle = output.title;
    m_boundaries->paintWithTestPoints(painter, places[1], output);
}

void ReplicaPainter::paintCard(QPainter& painter, int worker, const Look& look) const
{
    const double width = MapLayout::kCardSize.width();
    const bool isHealthy = look.trouble.isEmpty();
    painter.setPen(isHealthy ? QPen(theme().grid.darker(theme().dark ? 70 : 108), 1.0) : QPen(look.color, 1.8));
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(QRectF({}, MapLayout::kCardSize), 10.0, 10.0);

    const QRectF heading(kCardPadding, 7.0, width - 2.0 * kCardPadding, 26.0);
    painter.setFont(unscaledFont(18, true));
    painter.setPen(theme().primary);
    painter.drawText(heading, Qt::AlignRight | Qt::AlignVCenter, look.number);
    const double numberWidth = painter.fontMetrics().horizontalAdvance(look.number) + 4.0;
    painter.setFont(unscaledFont(13, true));
    painter.setPen(theme().ink);
    drawElided(painter, heading.adjusted(0.0, 2.0, -numberWidth, 0.0), Qt::AlignVCenter,
               RunTexts::replicaTitle(m_scenario, worker));
    painter.setFont(unscaledFont(11, !isHealthy));
    painter.setPen(isHealthy ? theme().muted : look.color);
    drawElided(painter, QRectF(kCardPadding, 31.0, heading.width(), 17.0), Qt::AlignVCenter,
               isHealthy ? m_holdings.value(worker) : look.trouble);

    painter.setOpacity(look.isDown ? 0.25 : 1.0);
    for (std::size_t i = 0; i < m_tiles.size(); ++i) {
        const std::size_t row = i / kTilesPerRow;
        const auto inRow = double(std::min(kTilesPerRow, m_tiles.size() - row * kTilesPerRow));
        const double left = (width - inRow * (kTileSide + kTileGap) + kTileGap) / 2.0;
        const QPointF corner(left + double(i % kTilesPerRow) * (kTileSide + kTileGap),
                             kTilesTop + double(row) * (kTileSide + kTileNameHeight + 3.0));
        paintTile(painter, {corner, QSizeF(kTileSide, kTileSide)}, m_tiles[i], look.scored);
    }
}

void ReplicaPainter::paintClassCard(QPainter& painter, int worker, const Look& look) const
{
    const QRectF card({}, MapLayout::kClassCardSize);
    painter.setPen(look.trouble.isEmpty() ? QPen(theme().border, 0.7) : QPen(look.color, 2.0));
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(card, 7.0, 7.0);
    painter.setFont(unscaledFont(12, true));
    painter.drawText(card.translated(0.0, card.height()), Qt::AlignHCenter | Qt::TextDontClip, look.trouble);
    const QRectF heading(6.0, 3.0, card.width() - 12.0, 22.0);
    painter.setFont(unscaledFont(15, true));
    painter.setPen(theme().primary);
    painter.drawText(heading, Qt::AlignRight | Qt::AlignVCenter, look.number);
    const double numberWidth = painter.fontMetrics().horizontalAdvance(look.number);
    painter.setFont(unscaledFont(12));
    painter.setPen(theme().muted);
    drawElided(painter, heading.adjusted(0.0, 0.0, -numberWidth, 0.0), Qt::AlignVCenter,
               workerText(m_scenario, worker));
    if (m_isLoading) {
        return;
    }

    painter.setOpacity(look.isDown ? 0.25 : 1.0);
    const std::vector<std::uint32_t>& counts = m_counts[std::size_t(worker)];
    const QRectF area = card.adjusted(5.0, 27.0, -5.0, -5.0);
    const double pitch = area.width() / double(counts.size());
    const double total = std::max(1.0, std::accumulate(counts.begin(), counts.end(), 0.0));
    const auto held = double(std::ssize(counts) - std::ranges::count(counts, 0U));
    const double rows = held > 5.0 ? 2.0 : 1.0;
    const double columns = std::max(1.0, std::ceil(held / rows));
    const double side = std::min(area.height() / rows, area.width() / columns);
    int drawn = 0;
    QRectF tile(area.center() - side * QPointF(columns, rows) / 2.0, QSizeF(side - 1.0, side - 1.0));
    for (std::size_t label = 0; label < counts.size(); ++label) {
        if (m_classImages.empty()) {  // The root keeps a rare class visible.
            const double bar = std::max(0.5, area.height() * std::sqrt(counts[label] / total));
            painter.fillRect(QRectF(area.left() + double(label) * pitch, area.bottom() - bar, 0.8 * pitch, bar),
                             theme().resting);
        } else if (counts[label] > 0 && m_classImages.contains(label)) {
            painter.drawImage(tile, m_classImages.at(label));
            tile.translate(++drawn == int(columns) ? side * QPointF(1.0 - columns, 1.0) : QPointF(side, 0.0));
        }
    }
}

void ReplicaPainter::paintTile(QPainter& painter, const QRectF& place, const Tile& tile, const WorkerRow* scored) const
{
    QBrush brush(tile.image);
    brush.setTransform(QTransform::fromTranslate(place.left(), place.top())
                           .scale(place.width() / tile.image.width(), place.height() / tile.image.height()));
    const bool isAnswered = scored != nullptr && scored->exampleAnswers.contains(tile.sample);
    const bool isWrong = isAnswered && scored->exampleAnswers.at(tile.sample) != tile.label;
    painter.setBrush(brush);
    painter.setPen(isWrong ? QPen(theme().failed, 2.2) : QPen(Qt::NoPen));
    painter.drawRoundedRect(place, 4.0, 4.0);
    if (isAnswered) {
        paintVerdict(painter, place.bottomRight() - QPointF(6.5, 6.5), !isWrong);
    }
    painter.setFont(unscaledFont(10));
    painter.setPen(isWrong ? theme().failedText : theme().muted);
    drawElided(painter, QRectF(place.left() - 2.0, place.bottom() + 1.0, place.width() + 4.0, kTileNameHeight),
               Qt::AlignCenter, tile.name);
}

void ReplicaPainter::paintCircle(QPainter& painter, const QRectF& place, double nameHeight, int replica,
                                 const Look& look) const
{
    constexpr double kMinDiameterForName = 18.0;
    constexpr double kMinDiameterForText = 30.0;
    constexpr double kMinDiameterForWeight = 50.0;
    const bool isHealthy = look.trouble.isEmpty();
    const bool isServer = replica == effectiveWorkerCount(m_scenario);
    // The circle fills like a gauge as the worker's score rises.
    QLinearGradient gauge(place.bottomLeft(), place.topLeft());
    const double level =
        look.scored != nullptr ? scoreOf(*look.scored, m_scenario.evaluation.metric).value_or(0.0) : 0.0;
    const QColor empty = look.isDown ? theme().grid : theme().background;
    gauge.setStops({{0.999 * level, level > 0.0 ? theme().gauge : empty}, {0.999 * level + 0.001, empty}});
    painter.setBrush(look.fill.isValid() ? QBrush(look.fill) : QBrush(gauge));
    painter.setPen(QPen(isHealthy ? theme().border : look.color, isHealthy ? 1.0 : std::min(2.5, place.width() / 5.0)));
    if (m_scenario.workload == Workload::training && isHealthy && !isServer && look.scored == nullptr) {
        painter.setPen(Qt::NoPen);  // An untested worker must not look like an empty gauge.
        painter.setBrush(theme().grid);
    }
    const double rounding = isServer ? place.width() / 6.0 : place.width() / 2.0;
    painter.drawRoundedRect(place, rounding, rounding);
    if (look.isDown) {
        const double inset = place.width() * 0.33;
        const QRectF cross = place.adjusted(inset, inset, -inset, -inset);
        painter.drawLine(cross.topLeft(), cross.bottomRight());
        painter.drawLine(cross.bottomLeft(), cross.topRight());
    } else if (place.width() >= kMinDiameterForText) {
        painter.setFont(unscaledFont(int(place.width() / (isServer ? 4.4 : 3.7)), true));
        painter.setPen(look.fill.isValid() ? heatTextColor(look.fill) : theme().ink);
        const bool hasWeight = !look.weight.isEmpty() && place.width() >= kMinDiameterForWeight;
        const double shift = hasWeight ? place.height() / 7.0 : 0.0;
        painter.drawText(place.translated(0.0, -shift), Qt::AlignCenter,
                         isServer ? RunTexts::replicaTitle(m_scenario, m_scenario.workers.count) : look.number);
        if (hasWeight) {
            painter.setFont(unscaledFont(int(place.width() / 5.5)));
            painter.drawText(place.translated(0.0, shift), Qt::AlignCenter, QStringLiteral("w %1").arg(look.weight));
        }
    }
    if (nameHeight > 0.0 && !isServer) {
        const QString name = workerText(m_scenario, replica);
        painter.setFont(uiFont(11));
        painter.setPen(isHealthy ? theme().muted : look.color);
        drawElided(painter,
                   QRectF(place.left() - place.width() / 3.0, place.bottom(), place.width() * 5.0 / 3.0, nameHeight),
                   Qt::AlignCenter, isHealthy ? name : name + u' ' + look.trouble, Qt::ElideMiddle);
    } else if (!isServer && (place.width() >= kMinDiameterForName || !isHealthy)) {
        // Sentences name workers, so each needs its name. Only the corner between the circles has room for it.
        painter.setFont(unscaledFont(9));
        painter.setPen(isHealthy ? theme().muted : look.color);
        painter.drawText(QRectF(place.topLeft(), QSizeF()), Qt::AlignCenter | Qt::TextDontClip,
                         workerText(m_scenario, replica));
    }
}

QStringList ReplicaPainter::describe(int replica, const LabMoment* moment) const
{
    const Look look = lookOf(replica, moment);
    const QString title = RunTexts::replicaTitle(m_scenario, replica);
    QStringList lines{look.trouble.isEmpty() ? title : tr("%1: %2").arg(title, look.trouble)};
    if (moment == nullptr || std::size_t(replica) >= moment->status.workers.size()) {
        return lines;
    }
    const WorkerStatus& worker = moment->status.workers[std::size_t(replica)];
    const bool isTraining = m_scenario.workload == Workload::training;
    if (!look.number.isEmpty()) {
        lines << tr("%1: %2").arg(isTraining ? metricTitleText(m_scenario.evaluation.metric) : tr("Value"),
                                  look.number);
    }
    if (!look.weight.isEmpty()) {
        lines << tr("Weight w: %1").arg(look.weight);
    }
    if (isTraining) {
        lines << tr("Training loss: %1").arg(numberText(worker.trainLoss));
    }
    lines << tr("Steps: %1").arg(fixedText(double(worker.steps), 0));
    if (moment->measured && std::size_t(replica) < moment->measured->workers.size()) {
        lines << tr("Distance from the mean: %1")
                     .arg(numberText(moment->measured->workers[std::size_t(replica)].distanceToMean));
    }
    return lines;
}

}  // namespace gossip::ui
