// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/replica_painter.h"

#include "engine/core/spec/import_spec.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/partition.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/decision_map.h"
#include "engine/run/initial_values.h"
#include "engine/run/metrics/primary_metric.h"
#include "ui/common/display_text.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_interventions.h"
#include "ui/lab/session/run_texts.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::ui {

namespace {

// A card is drawn at MapLayout::kImageCardSize and scaled as a whole.
constexpr double kCardPadding = 10.0;
constexpr double kTileSide = 46.0;
constexpr double kTileGap = 5.0;
constexpr double kTileNameHeight = 14.0;
constexpr double kTilesTop = 52.0;
constexpr std::size_t kTilesPerRow = 3;

constexpr double kDownCardOpacity = 0.25;  // For the contents of the card of a worker that is down.

/// Draws a check or a cross on a disk. The shapes differ so that the marks do not depend on color vision.
void paintCheckOrCross(QPainter& painter, const QPointF& center, bool isRight)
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

/// Writes \p title, smaller if need be, or else \p name. Eliding "Factories B + C" would leave the name of one factory.
void paintCardTitle(QPainter& painter, const QRectF& place, const QString& title, const QString& name)
{
    constexpr int kFullSize = 13;
    constexpr int kSmallestSize = 10;
    for (int size = kFullSize; size >= kSmallestSize; --size) {
        painter.setFont(unscaledFont(size, true));
        if (painter.fontMetrics().horizontalAdvance(title) <= place.width()) {
            painter.drawText(place, Qt::AlignVCenter, title);
            return;
        }
    }
    painter.setFont(unscaledFont(kFullSize, true));
    drawElided(painter, place, Qt::AlignVCenter, name, Qt::ElideMiddle);
}

/// Returns true if one image per class says more about a worker's data than bars do.
bool suitsClassImages(const Scenario& scenario, const Dataset& dataset)
{
    constexpr std::size_t kMaxClassImages = 10;
    const PartitionKind kind = scenario.dataset.partition.kind;
    const bool isDividedByClass = kind == PartitionKind::groups || kind == PartitionKind::labels;
    return isDividedByClass && dataset.classNames.size() <= kMaxClassImages;
}

/// Returns the first test image of each class, by label.
std::map<std::size_t, QImage> firstImagePerClass(const Dataset& dataset)
{
    std::map<std::size_t, QImage> images;
    for (std::size_t sample = 0; sample < dataset.test.count(); ++sample) {
        QImage& image = images[dataset.test.labels[sample]];
        if (image.isNull()) {
            image = sampleImage(dataset.test, dataset.shape, sample);
        }
    }
    return images;
}

/// Says which classes a worker has, apart from the good one.
/// \param counts  The worker's number of samples of each class.
QString heldClassesText(const std::vector<std::uint32_t>& counts, const std::vector<std::string>& classes,
                        std::optional<int> goodClass)
{
    if (std::ranges::count(counts, 0U) == 0) {
        return ReplicaPainter::tr("Has all classes");
    }
    QStringList held;
    for (std::size_t label = 0; label < classes.size(); ++label) {
        if (counts[label] > 0 && int(label) != goodClass) {
            held << classText(classes[label], classes);
        }
    }
    if (held.isEmpty()) {
        return ReplicaPainter::tr("Has no defects");
    }
    const QString separator = ReplicaPainter::tr(", ", "between the names of classes");
    return ReplicaPainter::tr("Has seen: %1").arg(held.join(separator));
}

/// Returns the speed of a worker, where 1 is full speed.
double relativeSpeedOf(const Scenario& scenario, std::size_t worker, const LabMoment* moment)
{
    if (moment != nullptr && worker < moment->status.workers.size()) {
        return moment->status.workers[worker].speed;
    }
    const std::vector<double>& speeds = scenario.workers.speed;
    if (worker < speeds.size()) {
        return speeds[worker] / std::ranges::max(speeds);
    }
    return 1.0;
}

/// Returns the row of \p worker in \p record, or null if there is no such record or row.
const WorkerRow* workerRowIn(const std::shared_ptr<const Record>& record, std::size_t worker)
{
    if (!record || worker >= record->workers.size()) {
        return nullptr;
    }
    return &record->workers[worker];
}

QString outputModelTitle(const Scenario& scenario, const Record& record)
{
    if (findProtocol(scenario.protocol.id)->hasServer) {
        return ReplicaPainter::tr("Server’s model");
    }
    if (record.averagedModelAttainable) {
        return ReplicaPainter::tr("Averaged model");
    }
    return ReplicaPainter::tr("Largest group");
}

/// Draws one bar per class. Its height is the square root of the class's share, which keeps a rare class visible.
void paintClassBars(QPainter& painter, const QRectF& area, const std::vector<std::uint32_t>& counts)
{
    const double pitch = area.width() / double(counts.size());
    const double total = std::max(1.0, std::accumulate(counts.begin(), counts.end(), 0.0));
    for (std::size_t label = 0; label < counts.size(); ++label) {
        const double bar = std::max(0.5, area.height() * std::sqrt(counts[label] / total));
        painter.fillRect(QRectF(area.left() + double(label) * pitch, area.bottom() - bar, 0.8 * pitch, bar),
                         theme().resting);
    }
}

/// Draws the image of each class of which \p counts has samples, in one or two rows.
void paintClassImages(QPainter& painter, const QRectF& area, const std::vector<std::uint32_t>& counts,
                      const std::map<std::size_t, QImage>& images)
{
    constexpr double kMaxImagesInOneRow = 5.0;
    const auto held = double(std::ssize(counts) - std::ranges::count(counts, 0U));
    const double rows = held > kMaxImagesInOneRow ? 2.0 : 1.0;
    const double columns = std::max(1.0, std::ceil(held / rows));
    const double side = std::min(area.height() / rows, area.width() / columns);
    int drawn = 0;
    QRectF tile(area.center() - side * QPointF(columns, rows) / 2.0, QSizeF(side - 1.0, side - 1.0));
    for (std::size_t label = 0; label < counts.size(); ++label) {
        if (counts[label] == 0 || !images.contains(label)) {
            continue;
        }
        painter.drawImage(tile, images.at(label));
        ++drawn;
        if (drawn == int(columns)) {
            tile.translate(side * QPointF(1.0 - columns, 1.0));  // This is the start of the second row.
        } else {
            tile.translate(side, 0.0);
        }
    }
}

/// Writes the digits of which \p counts has samples. Their images of 8 × 8 pixels cannot be read on a card.
void paintHeldDigits(QPainter& painter, const QRectF& area, const std::vector<std::uint32_t>& counts)
{
    QStringList digits;
    for (std::size_t digit = 0; digit < counts.size(); ++digit) {
        if (counts[digit] > 0) {
            digits << QString::number(digit);
        }
    }
    painter.setFont(unscaledFont(digits.size() > 6 ? 11 : 15));
    painter.setPen(theme().ink);
    painter.drawText(area, Qt::AlignCenter | Qt::TextWordWrap, digits.join(u' '));
}

/// Makes a card of \p unscaledSize that is drawn at the origin fill \p place.
void scaleCardTo(QPainter& painter, const QRectF& place, const QSizeF& unscaledSize)
{
    const double scale = place.width() / unscaledSize.width();
    painter.translate(place.topLeft());
    painter.scale(scale, scale);
}

}  // namespace

ReplicaPainter::ReplicaPainter(const Scenario& scenario, const DatasetPtr& dataset, bool isLoading)
    : m_scenario(scenario),
      m_isLoading(isLoading),
      m_initialValues(initialValues(scenario))
{
    if (!m_initialValues.empty()) {
        m_valueRange = std::ranges::minmax(m_initialValues);
    }
    if (hasDecisionMaps(scenario, dataset.get())) {
        m_boundaries.emplace(scenario, dataset);
        return;
    }
    // What is prepared here decides shape(). A few workers with images get image cards, up to kMaxClassCards workers
    // with known class counts get class cards, and all others are circles.
    const int workers = effectiveWorkerCount(scenario);
    if (!dataset || workers > MapLayout::kMaxClassCards) {
        return;
    }
    const Result<ClassMatrix> counts = classCounts(scenario, *dataset);
    if (counts && !isCentralized(scenario.protocol)) {
        m_counts = *counts;
    }
    if (dataset->test.pixels.empty()) {
        return;
    }
    if (workers <= MapLayout::kMaxImageCards) {
        prepareImageCards(*dataset);
    } else if (suitsClassImages(scenario, *dataset)) {
        m_classImages = firstImagePerClass(*dataset);
    }
}

void ReplicaPainter::prepareImageCards(const Dataset& dataset)
{
    const std::vector<std::string>& classes = dataset.classNames;
    for (const std::uint32_t sample : exampleSamples(dataset)) {
        const int label = dataset.test.labels[sample];
        m_tiles.push_back({.sample = sample,
                           .label = label,
                           .image = sampleImage(dataset.test, dataset.shape, sample),
                           .name = classText(classes[std::size_t(label)], classes)});
    }
    const std::optional<int> goodClass = findGoodClass(classes, m_scenario.dataset.import->goodClass);
    for (const std::vector<std::uint32_t>& counts : m_counts) {
        m_heldClasses << heldClassesText(counts, classes, goodClass);
    }
}

MapLayout::Shape ReplicaPainter::shape() const
{
    using Shape = MapLayout::Shape;
    if (m_boundaries) {
        return Shape::boundaryCard;
    }
    const int workers = effectiveWorkerCount(m_scenario);
    if (m_isLoading && workers <= MapLayout::kMaxClassCards) {
        return workers <= MapLayout::kMaxImageCards ? Shape::imageCard : Shape::classCard;
    }
    if (!m_tiles.empty()) {
        return Shape::imageCard;
    }
    if (!m_counts.empty()) {
        return Shape::classCard;
    }
    return Shape::circle;
}

QColor ReplicaPainter::Appearance::captionColor() const
{
    return isHealthy() ? theme().muted : faultColor;
}

void ReplicaPainter::showValue(double value, Appearance& appearance) const
{
    appearance.number = numberText(value, 3);
    const auto [low, high] = m_valueRange;
    if (high > low && std::isfinite(value)) {
        appearance.fill = heatColor(std::clamp((value - low) / (high - low), 0.0, 1.0));
    }
}

void ReplicaPainter::showInitialValue(std::size_t worker, Appearance& appearance) const
{
    if (worker < m_initialValues.size()) {
        showValue(m_initialValues[worker], appearance);
    }
}

/// Gives \p appearance the worker's score or, in a workload without data, its value and sum-weight.
void ReplicaPainter::showMeasurement(std::size_t worker, const LabMoment& moment, Appearance& appearance) const
{
    const WorkerRow* scored = workerRowIn(moment.scored, worker);
    const WorkerRow* measured = workerRowIn(moment.measured, worker);
    if (scored != nullptr && scored->testAccuracy) {
        appearance.scored = scored;
        appearance.number = percentText(scoreOf(*scored, m_scenario.evaluation.metric), 0);
    } else if (measured != nullptr && measured->value) {
        const WorkerStatus& now = moment.status.workers[worker];  // Single stepping needs this newer state.
        showValue(now.value.value_or(*measured->value), appearance);
        const double weight = std::exp2(now.log2SumWeight);
        if (std::isfinite(weight)) {
            const int digits = weight < 0.01 ? 2 : 3;  // Leading zeros take room.
            appearance.weight = numberText(weight, digits);
        }
    } else if (!moment.measured) {
        showInitialValue(worker, appearance);
    }
}

ReplicaPainter::Appearance ReplicaPainter::appearanceOf(int replica, const LabMoment* moment) const
{
    Appearance appearance;
    const auto index = std::size_t(replica);
    const double speed = relativeSpeedOf(m_scenario, index, moment);
    if (speed < 1.0) {
        appearance.fault = tr("slow (1/%1)").arg(numberText(1.0 / speed, 2));
        appearance.faultColor = theme().slowText;
    }
    if (moment == nullptr) {
        showInitialValue(index, appearance);
        return appearance;
    }
    const RunStatus& status = moment->status;
    appearance.isDown = isAffected(status, LabFault::crash, replica);
    if (appearance.isDown) {
        const bool hasDiverged = index < status.workers.size() && status.workers[index].state == WorkerState::diverged;
        appearance.fault = workerStateText(hasDiverged ? WorkerState::diverged : WorkerState::crashed);
        if (isOutOfContact(m_scenario, status, replica)) {
            appearance.fault = tr("no contact");
        }
        appearance.faultColor = theme().failedText;
        return appearance;
    }
    if (isAffected(status, LabFault::disconnect, replica)) {
        appearance.fault = tr("disconnected");
        appearance.faultColor = theme().cut;
    } else if (status.interventions->isInDropout(replica)) {
        appearance.fault = tr("link down");
        appearance.faultColor = theme().cut;
    } else if (index < status.workers.size() && status.workers[index].state == WorkerState::rejoining) {
        appearance.fault = workerStateText(WorkerState::rejoining);  // On a poor link, fetching a model takes a while.
        appearance.faultColor = theme().muted;
    }
    showMeasurement(index, *moment, appearance);
    return appearance;
}

void ReplicaPainter::paint(QPainter& painter, const MapLayout& layout, int replica, const LabMoment* moment) const
{
    const QRectF& place = layout.replicas[std::size_t(replica)];
    const Appearance appearance = appearanceOf(replica, moment);
    const bool isWorker = replica < effectiveWorkerCount(m_scenario);
    painter.save();
    if (!isWorker) {
        paintServer(painter, place, appearance);
    } else if (m_boundaries) {
        m_boundaries->paintWorker(painter, place.toRect(), replica, boundaryCard(replica, appearance));
    } else if (layout.shape == MapLayout::Shape::circle) {
        paintCircle(painter, place, layout.nameHeight, replica, appearance);
    } else if (layout.shape == MapLayout::Shape::imageCard) {
        scaleCardTo(painter, place, MapLayout::kImageCardSize);
        paintImageCard(painter, replica, appearance);
    } else {
        scaleCardTo(painter, place, MapLayout::kClassCardSize);
        paintClassCard(painter, replica, appearance);
    }
    painter.restore();
}

BoundaryCards::Card ReplicaPainter::boundaryCard(int worker, const Appearance& appearance) const
{
    return {.title = RunTexts::replicaTitle(m_scenario, worker),
            .shortTitle = workerText(m_scenario, worker),
            .fault = appearance.fault,
            .faultColor = appearance.faultColor,
            .score = appearance.number,
            .map = appearance.scored != nullptr ? appearance.scored->decisionMap : nullptr,
            .isDown = appearance.isDown};
}

void ReplicaPainter::paintBackdrop(QPainter& painter, const MapLayout& layout) const
{
    if (m_boundaries && !layout.freeCenter.isEmpty()) {
        m_boundaries->paintWholePattern(painter, layout.freeCenter.toRect());
    }
}

void ReplicaPainter::paintEnlarged(QPainter& painter, const std::array<QRect, 2>& places, int worker,
                                   const LabMoment* moment) const
{
    m_boundaries->paintWorker(painter, places[0], worker, boundaryCard(worker, appearanceOf(worker, moment)));
    BoundaryCards::Card output;
    output.title = tr("Test points");
    if (moment != nullptr && moment->scored && moment->scored->averagedDecisionMap) {
        const Record& record = *moment->scored;
        output.title = outputModelTitle(m_scenario, record);
        output.score = percentText(averagedScore(record.metrics, m_scenario.evaluation.metric), 0);
        output.map = record.averagedDecisionMap;
    }
    output.shortTitle = output.title;
    m_boundaries->paintWithTestPoints(painter, places[1], output);
}

void ReplicaPainter::paintImageCard(QPainter& painter, int worker, const Appearance& appearance) const
{
    const double width = MapLayout::kImageCardSize.width();
    // A factor below 100 makes darker() lighten the color, so the outline gains contrast in both themes.
    const QColor healthyOutline = theme().grid.darker(theme().dark ? 70 : 108);
    painter.setPen(appearance.isHealthy() ? QPen(healthyOutline, 1.0) : QPen(appearance.faultColor, 1.8));
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(QRectF({}, MapLayout::kImageCardSize), 10.0, 10.0);

    const QRectF heading(kCardPadding, 7.0, width - 2.0 * kCardPadding, 26.0);
    painter.setFont(unscaledFont(18, true));
    painter.setPen(theme().primary);
    painter.drawText(heading, Qt::AlignRight | Qt::AlignVCenter, appearance.number);
    const double numberWidth = painter.fontMetrics().horizontalAdvance(appearance.number) + 4.0;
    painter.setPen(theme().ink);
    paintCardTitle(painter, heading.adjusted(0.0, 2.0, -numberWidth, 0.0), RunTexts::replicaTitle(m_scenario, worker),
                   workerText(m_scenario, worker));
    const QString subtitle = appearance.isHealthy() ? m_heldClasses.value(worker) : appearance.fault;
    painter.setFont(unscaledFont(11, !appearance.isHealthy()));
    painter.setPen(appearance.captionColor());
    drawElided(painter, QRectF(kCardPadding, 31.0, heading.width(), 17.0), Qt::AlignVCenter, subtitle);
    if (m_isLoading) {
        painter.drawText(QRectF({}, MapLayout::kImageCardSize), Qt::AlignCenter, tr("Preparing…"));
    }

    if (appearance.isDown) {
        painter.setOpacity(kDownCardOpacity);
    }
    for (std::size_t i = 0; i < m_tiles.size(); ++i) {
        const std::size_t row = i / kTilesPerRow;
        const auto tilesInRow = double(std::min(kTilesPerRow, m_tiles.size() - row * kTilesPerRow));
        const double left = (width - tilesInRow * (kTileSide + kTileGap) + kTileGap) / 2.0;
        const QPointF corner(left + double(i % kTilesPerRow) * (kTileSide + kTileGap),
                             kTilesTop + double(row) * (kTileSide + kTileNameHeight + 3.0));
        paintTile(painter, {corner, QSizeF(kTileSide, kTileSide)}, m_tiles[i], appearance.scored);
    }
}

void ReplicaPainter::paintClassCard(QPainter& painter, int worker, const Appearance& appearance) const
{
    const QRectF card({}, MapLayout::kClassCardSize);
    painter.setPen(appearance.isHealthy() ? QPen(theme().border, 0.7) : QPen(appearance.faultColor, 2.0));
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(card, 7.0, 7.0);
    painter.setFont(unscaledFont(12, true));
    painter.drawText(card.translated(0.0, card.height()), Qt::AlignHCenter | Qt::TextDontClip, appearance.fault);
    const QRectF heading(6.0, 3.0, card.width() - 12.0, 22.0);
    painter.setFont(unscaledFont(15, true));
    painter.setPen(theme().primary);
    painter.drawText(heading, Qt::AlignRight | Qt::AlignVCenter, appearance.number);
    const double numberWidth = painter.fontMetrics().horizontalAdvance(appearance.number);
    painter.setFont(unscaledFont(12));
    painter.setPen(theme().muted);
    drawElided(painter, heading.adjusted(0.0, 0.0, -numberWidth, 0.0), Qt::AlignVCenter,
               workerText(m_scenario, worker));
    if (m_isLoading) {
        painter.drawText(card.adjusted(0.0, heading.height(), 0.0, 0.0), Qt::AlignCenter, tr("Preparing…"));
        return;
    }

    if (appearance.isDown) {
        painter.setOpacity(kDownCardOpacity);
    }
    const std::vector<std::uint32_t>& counts = m_counts[std::size_t(worker)];
    const QRectF area = card.adjusted(5.0, 27.0, -5.0, -5.0);
    if (m_classImages.empty()) {
        paintClassBars(painter, area, counts);
    } else if (m_scenario.dataset.id == "digits") {
        paintHeldDigits(painter, area, counts);
    } else {
        paintClassImages(painter, area, counts, m_classImages);
    }
}

void ReplicaPainter::paintServer(QPainter& painter, const QRectF& place, const Appearance& appearance) const
{
    painter.setPen(appearance.isHealthy() ? QPen(theme().border, 1.0) : QPen(appearance.faultColor, 2.0));
    painter.setBrush(appearance.isDown ? theme().grid : theme().panel);
    painter.drawRoundedRect(place, place.height() / 6.0, place.height() / 6.0);
    const int fontSize = std::clamp(int(place.width() / 4.6), 1, 15);
    const QPointF halfLine(0.0, appearance.isHealthy() ? 0.0 : 0.6 * fontSize);
    painter.setFont(unscaledFont(fontSize, true));
    painter.setPen(theme().ink);
    painter.drawText(place.translated(-halfLine), Qt::AlignCenter,
                     RunTexts::replicaTitle(m_scenario, m_scenario.workers.count));
    painter.setFont(unscaledFont(std::max(1, fontSize - 2), true));
    painter.setPen(appearance.captionColor());
    drawElided(painter, place.translated(halfLine), Qt::AlignCenter, appearance.fault);
}

void ReplicaPainter::paintTile(QPainter& painter, const QRectF& place, const Tile& tile, const WorkerRow* scored) const
{
    // The image is painted as a brush, so that it gets the rounded corners of the tile.
    QBrush brush(tile.image);
    brush.setTransform(QTransform::fromTranslate(place.left(), place.top())
                           .scale(place.width() / tile.image.width(), place.height() / tile.image.height()));
    const bool isAnswered = scored != nullptr && scored->exampleAnswers.contains(tile.sample);
    const bool isWrong = isAnswered && scored->exampleAnswers.at(tile.sample) != tile.label;
    painter.setBrush(brush);
    painter.setPen(isWrong ? QPen(theme().failed, 2.2) : QPen(Qt::NoPen));
    painter.drawRoundedRect(place, 4.0, 4.0);
    if (isAnswered) {
        paintCheckOrCross(painter, place.bottomRight() - QPointF(6.5, 6.5), !isWrong);
    }
    painter.setFont(unscaledFont(10));
    painter.setPen(isWrong ? theme().failedText : theme().muted);
    drawElided(painter, QRectF(place.left() - 2.0, place.bottom() + 1.0, place.width() + 4.0, kTileNameHeight),
               Qt::AlignCenter, tile.name);
}

/// A circle has the color of the worker's value, or fills like a gauge as the worker's score rises.
QBrush ReplicaPainter::circleBrush(const QRectF& place, const Appearance& appearance) const
{
    if (appearance.fill.isValid()) {
        return appearance.fill;
    }
    double level = 0.0;
    if (appearance.scored != nullptr) {
        level = scoreOf(*appearance.scored, m_scenario.evaluation.metric).value_or(0.0);
    }
    const QColor empty = appearance.isDown ? theme().grid : theme().background;
    const QColor filled = level > 0.0 ? theme().gauge : empty;
    // Two stops that are close together make a sharp edge.
    QLinearGradient gauge(place.bottomLeft(), place.topLeft());
    gauge.setStops({{0.999 * level, filled}, {0.999 * level + 0.001, empty}});
    return gauge;
}

void ReplicaPainter::paintCircle(QPainter& painter, const QRectF& place, double nameHeight, int replica,
                                 const Appearance& appearance) const
{
    constexpr double kMinDiameterForText = 30.0;
    const bool isUntestedWorker = m_scenario.workload == Workload::training && appearance.scored == nullptr;
    if (!appearance.isHealthy()) {
        painter.setPen(QPen(appearance.faultColor, std::min(2.5, place.width() / 5.0)));
        painter.setBrush(circleBrush(place, appearance));
    } else if (isUntestedWorker) {
        painter.setPen(Qt::NoPen);  // An untested worker must not look like an empty gauge.
        painter.setBrush(theme().grid);
    } else {
        painter.setPen(QPen(theme().border, 1.0));
        painter.setBrush(circleBrush(place, appearance));
    }
    painter.drawEllipse(place);
    if (appearance.isDown) {
        const double inset = place.width() * 0.33;
        const QRectF cross = place.adjusted(inset, inset, -inset, -inset);
        painter.drawLine(cross.topLeft(), cross.bottomRight());
        painter.drawLine(cross.bottomLeft(), cross.topRight());
    } else if (place.width() >= kMinDiameterForText) {
        paintCircleText(painter, place, appearance);
    }
    paintCircleName(painter, place, nameHeight, replica, appearance);
}

void ReplicaPainter::paintCircleText(QPainter& painter, const QRectF& place, const Appearance& appearance) const
{
    constexpr double kMinDiameterForWeight = 50.0;
    const QString& text = appearance.number;
    painter.setFont(unscaledFont(int(place.width() / 3.7), true));
    painter.setPen(appearance.fill.isValid() ? heatTextColor(appearance.fill) : theme().ink);
    const bool showsWeight = !appearance.weight.isEmpty() && place.width() >= kMinDiameterForWeight;
    if (!showsWeight) {
        painter.drawText(place, Qt::AlignCenter, text);
        return;
    }
    const double shift = place.height() / 7.0;
    painter.drawText(place.translated(0.0, -shift), Qt::AlignCenter, text);
    painter.setFont(unscaledFont(int(place.width() / 5.5)));
    painter.drawText(place.translated(0.0, shift), Qt::AlignCenter, QStringLiteral("w %1").arg(appearance.weight));
}

void ReplicaPainter::paintCircleName(QPainter& painter, const QRectF& place, double nameHeight, int worker,
                                     const Appearance& appearance) const
{
    constexpr double kMinDiameterForName = 18.0;
    if (nameHeight > 0.0) {
        QString caption = workerText(m_scenario, worker);
        if (!appearance.isHealthy()) {
            caption = tr("%1: %2").arg(caption, appearance.fault);
        }
        const QRectF below(place.left() - place.width() / 3.0, place.bottom(), place.width() * 5.0 / 3.0, nameHeight);
        painter.setFont(uiFont(11));
        painter.setPen(appearance.captionColor());
        drawElided(painter, below, Qt::AlignCenter, caption, Qt::ElideMiddle);
    } else if (place.width() >= kMinDiameterForName || !appearance.isHealthy()) {
        // The Lab's messages refer to workers by name. Only the corner between the circles has room for it.
        painter.setFont(unscaledFont(9));
        painter.setPen(appearance.captionColor());
        painter.drawText(QRectF(place.topLeft(), QSizeF()), Qt::AlignCenter | Qt::TextDontClip,
                         workerText(m_scenario, worker));
    }
}

QStringList ReplicaPainter::describe(int replica, const LabMoment* moment) const
{
    const Appearance appearance = appearanceOf(replica, moment);
    const QString title = RunTexts::replicaTitle(m_scenario, replica);
    QStringList lines;
    if (appearance.isHealthy()) {
        lines << title;
    } else {
        lines << tr("%1: %2").arg(title, appearance.fault);
    }
    if (moment == nullptr || std::size_t(replica) >= moment->status.workers.size()) {
        return lines;
    }
    const WorkerStatus& worker = moment->status.workers[std::size_t(replica)];
    const bool isTraining = m_scenario.workload == Workload::training;
    if (!appearance.number.isEmpty()) {
        const QString quantity = isTraining ? metricTitleText(m_scenario.evaluation.metric) : tr("Value");
        lines << tr("%1: %2").arg(quantity, appearance.number);
    }
    if (!appearance.weight.isEmpty()) {
        lines << tr("Weight w: %1").arg(appearance.weight);
    }
    if (isTraining) {
        lines << tr("Training loss: %1").arg(numberText(worker.trainLoss));
    }
    lines << tr("Steps: %1").arg(fixedText(double(worker.steps), 0));
    if (const WorkerRow* measured = workerRowIn(moment->measured, std::size_t(replica))) {
        lines << tr("Distance from the mean: %1").arg(numberText(measured->distanceToMean));
    }
    return lines;
}

}  // namespace gossip::ui
