// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/worker_map.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/traffic.h"
#include "ui/common/cluster/node_session.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/map/condition_labels.h"
#include "ui/lab/session/lab_session.h"

#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kMapFrameMs = 33;
constexpr int kFullSpeedMapFrameMs = 66;           // The frames are then taken from the workers.
constexpr std::uint64_t kMaxDrawnLinks = 260;      // Directed links; all those of 16 workers.
constexpr std::size_t kMaxLinksBetweenCards = 66;  // Of more, only fragments would show in the gaps.
constexpr std::size_t kMaxThickLinks = 24;
constexpr int kMaxWorkersForGap = 128;

/// Returns the topology along which the protocol sends, after a number of the scenario's topology changes.
TopologySpec drawnTopology(const Scenario& scenario, std::size_t changeCount)
{
    if (findProtocol(scenario.protocol.id)->followsTopology) {
        if (changeCount == 0) {
            return scenario.topology;
        }
        return scenario.topologyChanges[changeCount - 1].topology;
    }
    // A protocol without a topology sends to all workers, unless it averages around a ring.
    TopologySpec spec;
    if (averagesAroundRing(scenario)) {
        spec.id = "ring";
    }
    return spec;
}

bool isPoorLink(const Link& link)
{
    constexpr double kNoticeableLatencyMs = 10.0;
    constexpr double kAmpleBandwidthMbps = 100.0;
    const bool isNarrow = link.bandwidthMbps > 0.0 && link.bandwidthMbps < kAmpleBandwidthMbps;
    const bool isLossy = link.packetLoss > 0.0 || link.loss > 0.0 || link.dropouts > 0.0;
    return isNarrow || isLossy || link.latencyMs >= kNoticeableLatencyMs;
}

/// The patterns differ too, so that the states do not depend on color vision.
QPen mapLinkPen(WorkerMap::LinkState state, double width, bool isIdle)
{
    QPen pen(theme().dark ? theme().muted : theme().border, width);
    float opacity = 0.5F;
    if (state == WorkerMap::LinkState::poor) {
        pen = QPen(theme().slowText, width, Qt::DashLine, Qt::FlatCap);
        opacity = 0.7F;
    } else if (state == WorkerMap::LinkState::down) {
        pen = QPen(theme().cut, 1.5 * width, Qt::SolidLine, Qt::RoundCap);
        pen.setDashPattern({0.1, 3.0});
        opacity = 0.9F;
    }
    QColor color = pen.color();
    color.setAlphaF(isIdle ? 0.15F : opacity);
    pen.setColor(color);
    return pen;
}

}  // namespace

WorkerMap::WorkerMap(const LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_replicas(lab.shownScenario(), nullptr)
{
    setAccessibleName(tr("Map of the workers"));
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setMinimumSize(160, 160);
    setAttribute(Qt::WA_OpaquePaintEvent);
    m_clock.start();
    connect(&m_frameTimer, &QTimer::timeout, this, [this] {
        m_animator.advance(animationS());
        if (m_animator.dots().empty()) {
            m_frameTimer.stop();
        }
        update();
    });
    connect(&lab, &LabSession::runsChanged, this, &WorkerMap::rebuild);
    connect(&lab, &LabSession::updated, this, &WorkerMap::addMessages);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &WorkerMap::rebuild);
    rebuild();
}

void WorkerMap::rebuild()
{
    const Scenario& scenario = m_lab.shownScenario();
    m_replicas = ReplicaPainter(scenario, m_lab.shownDataset(), m_lab.isLoadingPreview());
    placeReplicas();
    m_frameTimer.setInterval(paceOf(scenario) == RunPace::fullSpeed ? kFullSpeedMapFrameMs : kMapFrameMs);
    m_animator.clear();
    m_marked.reset();
    const bool isEnlargedWorkerGone = m_enlarged && *m_enlarged >= effectiveWorkerCount(scenario);
    if (shape() != MapLayout::Shape::boundaryCard || isEnlargedWorkerGone) {
        m_enlarged.reset();
    }
    m_keyboardReplica = std::min(m_keyboardReplica, replicaCount() - 1);
    findLinks(0.0);
    refresh();
}

void WorkerMap::placeReplicas()
{
    const double top = 4.0 + (m_hasCommonLabel ? conditionLabelHeight() : 0.0);
    m_layout =
        layOutMap(m_lab.shownScenario(), m_replicas.shape(), QRectF(rect()).adjusted(4.0, top, -4.0, -4.0), Px(17));
}

void WorkerMap::findLinks(double timeS)
{
    const Scenario& scenario = m_lab.shownScenario();
    const int workers = effectiveWorkerCount(scenario);
    m_links.clear();
    m_gap.reset();
    m_topologyChanges = scenario.topologyChangeCountAt(timeS);
    const bool hasServer = replicaCount() > workers;
    if (hasServer) {
        if (std::uint64_t(workers) <= kMaxDrawnLinks / 2) {
            const int server = workers;
            for (int worker = 0; worker < workers; ++worker) {
                m_links.emplace(worker, server);
            }
        }
        return;
    }
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    const Result<Topology> topology =
        Topology::make(drawnTopology(scenario, m_topologyChanges), workers, scenario.seed);
    if (!topology) {
        return;
    }
    const bool onlyMixes = scenario.workload == Workload::averaging && protocol.mixing == MixingModel::neighbors;
    if (onlyMixes && topology->period() == 1 && workers <= kMaxWorkersForGap) {
        m_gap = spectralGap(*topology).gap;
    }
    if (topology->linkCount() <= kMaxDrawnLinks && protocol.exchanges) {
        for (int worker = 0; worker < workers; ++worker) {
            for (const int peer : topology->out(worker)) {
                m_links.insert(std::minmax(worker, peer));
            }
        }
    }
}

void WorkerMap::refresh(std::optional<double> momentS)
{
    m_momentS = momentS;
    if (const LabRunPtr& run = m_lab.history().selected(); run && momentS) {
        m_pastMoment = run->momentAt(*momentS);
    }
    const LabMoment* shown = moment();
    if (shown != nullptr && m_lab.shownScenario().topologyChangeCountAt(shown->status.timeS) != m_topologyChanges) {
        findLinks(shown->status.timeS);
    }
    if (shown == nullptr) {
        const Scenario& scenario = m_lab.shownScenario();
        m_beforeRun = ActiveInterventions(scenario, findProtocol(scenario.protocol.id)->hasServer);
    }
    // The room stays during a run, so that the replicas do not jump whenever the network changes.
    const bool hasCommonLabel = !commonConditionsText(shownInterventions()).isEmpty();
    if (hasCommonLabel != m_hasCommonLabel && (hasCommonLabel || shown == nullptr)) {
        m_hasCommonLabel = hasCommonLabel;
        placeReplicas();
    }
    m_replicaLayer = {};
    update();
}

void WorkerMap::setMarkedReplica(std::optional<int> replica)
{
    m_marked = replica;
    update();
}

void WorkerMap::setEnlargedWorker(std::optional<int> worker)
{
    m_enlarged = worker;
    m_keyboardReplica = worker.value_or(m_keyboardReplica);
    refresh(m_momentS);
    Q_EMIT enlargedWorkerChanged();
}

/// Returns the places of the enlarged worker's card and of the output model's card beside it.
std::array<QRect, 2> WorkerMap::enlargedPlaces() const
{
    constexpr int kMargin = 6;
    const int cardWidth = std::min(width() / 2 - 2 * kMargin, int((height() - kMargin) / BoundaryCards::kAspect));
    const QSize card(cardWidth, int(cardWidth * BoundaryCards::kAspect));
    const QPoint top(width() / 2, (height() - card.height()) / 2);
    return {QRect(top - QPoint(cardWidth + kMargin, 0), card), QRect(top + QPoint(kMargin, 0), card)};
}

void WorkerMap::addMessages()
{
    if (isVisible() && !m_enlarged && m_lab.runInProgress()) {
        m_animator.add(m_lab.history().selected()->newMessages(), animationS());
        if (!m_frameTimer.isActive() && !m_animator.dots().empty()) {
            m_frameTimer.start();
        }
    }
}

/// Returns the state that the map shows, or null before a run.
const LabMoment* WorkerMap::moment() const
{
    const LabRunPtr& run = m_lab.history().selected();
    if (!run || !run->hasStarted()) {
        return nullptr;
    }
    return m_momentS ? &m_pastMoment : &run->latest();
}

const ActiveInterventions& WorkerMap::shownInterventions() const
{
    const LabMoment* shown = moment();
    return shown != nullptr ? *shown->status.interventions : m_beforeRun;
}

QStringList WorkerMap::describe(int replica) const
{
    QStringList lines = m_replicas.describe(replica, moment());
    if (replica < effectiveWorkerCount(m_lab.shownScenario())) {
        lines.insert(1, ownConditionsText(shownInterventions(), replica));
        lines.removeAll(QString());
    }
    return lines;
}

void WorkerMap::paintEvent(QPaintEvent*)
{
    if (m_replicaLayer.isNull()) {
        paintLayers();
    }
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_linkLayer);
    if (m_enlarged) {
        painter.drawPixmap(0, 0, m_replicaLayer);
        return;
    }
    painter.setRenderHint(QPainter::Antialiasing);
    if (!m_momentS) {
        paintDots(painter);
    }
    const Mix* mix = m_lab.shownMix();
    if (mix != nullptr) {
        painter.setPen(QPen(theme().slow, 4.0));
        for (const int sender : mix->senders) {
            painter.drawLine(replicaRect(sender).center(), replicaRect(mix->worker).center());
        }
    }
    painter.drawPixmap(0, 0, m_replicaLayer);
    paintHighlights(painter, mix != nullptr ? mix->worker : m_marked);
    if (mix != nullptr && mix->partner) {
        paintHighlights(painter, mix->senders.front());
    }
}

/// Draws a ring around \p marked, the replica with the keyboard focus, and the replicas on this PC.
void WorkerMap::paintHighlights(QPainter& painter, std::optional<int> marked) const
{
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().primary, 2.0));
    for (int replica = 0; replica < replicaCount(); ++replica) {
        const ClusterNodeStatus* node = nodeOf(replica);
        const bool isOnThisPc = node != nullptr && node->name == m_lab.pcs().status().self;
        const bool isFocused = hasFocus() && replica == m_keyboardReplica;
        if (replica == marked || isFocused || isOnThisPc) {
            const QRectF ring = replicaRect(replica).adjusted(-3.0, -3.0, 3.0, 3.0);
            const double rounding = hasCards() ? ring.width() / 14.0 : ring.width() / 2.0;
            painter.drawRoundedRect(ring, rounding, rounding);
        }
    }
}

/// Returns the real PC that holds \p replica, or null.
const ClusterNodeStatus* WorkerMap::nodeOf(int replica) const
{
    if (m_lab.pcs().place() == LabPlace::thisPc) {
        return nullptr;
    }
    const Scenario& scenario = m_lab.shownScenario();
    const int engineReplica = replica == scenario.workers.count ? kServerReplica : replica;
    const auto& nodes = m_lab.pcs().status().nodes;
    for (const auto& [name, held] : scenario.nodes.hosts) {
        if (std::ranges::find(held, engineReplica) != held.end()) {
            const auto found = std::ranges::find(nodes, name, &ClusterNodeStatus::name);
            return found == nodes.end() ? nullptr : &*found;
        }
    }
    return nullptr;
}

void WorkerMap::paintLayers()
{
    m_linkLayer = QPixmap(size() * devicePixelRatioF());
    m_linkLayer.setDevicePixelRatio(devicePixelRatioF());
    m_linkLayer.fill(theme().panel);
    m_replicaLayer = QPixmap(size() * devicePixelRatioF());
    m_replicaLayer.setDevicePixelRatio(devicePixelRatioF());
    m_replicaLayer.fill(Qt::transparent);
    QPainter painter(&m_replicaLayer);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    if (m_enlarged) {
        m_replicas.paintEnlarged(painter, enlargedPlaces(), *m_enlarged, moment());
        return;
    }
    for (int replica = 0; replica < replicaCount(); ++replica) {
        m_replicas.paint(painter, m_layout, replica, moment());
    }
    paintConditionLabels(painter, rect(), m_layout, effectiveWorkerCount(m_lab.shownScenario()), shownInterventions());
    QPainter linkPainter(&m_linkLayer);
    linkPainter.setRenderHint(QPainter::Antialiasing);
    m_replicas.paintBackdrop(linkPainter, m_layout);
    paintLinks(linkPainter);
}

/// Returns true if the protocol exchanges with a probability, and that is 0 at the moment shown.
bool WorkerMap::isGossipOff() const
{
    const std::optional<double> initial = initialExchangeProbability(m_lab.shownScenario().protocol);
    if (!initial) {
        return false;
    }
    const LabMoment* shown = moment();
    const double probability = shown != nullptr ? shown->status.probability : *initial;
    return probability == 0.0;
}

WorkerMap::LinkState WorkerMap::linkState(int a, int b) const
{
    const ActiveInterventions& state = shownInterventions();
    if (!state.canDeliver(a, b) || state.silenceBetween(a, b).exists() || arePcsApart(a, b)) {
        return LinkState::down;
    }
    return isPoorLink(state.link(a, b)) || isPoorLink(state.link(b, a)) ? LinkState::poor : LinkState::good;
}

bool WorkerMap::arePcsApart(int a, int b) const
{
    const ClusterNodeStatus* first = nodeOf(a);
    const ClusterNodeStatus* second = nodeOf(b);
    if (first == nullptr || second == nullptr) {
        return false;
    }
    return std::ranges::find(first->unreachable, second->name) != first->unreachable.end();
}

/// A link that wraps around a torus bends, or it would hide behind the others of its row.
QPainterPath WorkerMap::linkPath(int a, int b) const
{
    const QLineF link(replicaRect(a).center(), replicaRect(b).center());
    const double replicaWidth = replicaRect(a).width();
    const bool wrapsAround = m_lab.shownScenario().topology.id == "torus" && link.length() > 2.0 * replicaWidth;
    double bend = 0.0;
    if (wrapsAround) {
        bend = 1.6 * replicaWidth / link.length();
    }
    QPainterPath path(link.p1());
    // (dy, −dx) is perpendicular to the link and as long, so the control point lies 1.6 replica widths to the side.
    path.quadTo(link.center() + bend * QPointF(link.dy(), -link.dx()), link.p2());
    return path;
}

void WorkerMap::paintLinks(QPainter& painter) const
{
    const bool hasTooManyLinks = hasCards() && m_links.size() > kMaxLinksBetweenCards;
    if (isGossipOff() || hasTooManyLinks) {
        return;
    }
    const bool isThin = m_links.size() > kMaxThickLinks || shape() == MapLayout::Shape::boundaryCard;
    const double lineWidth = isThin ? 1.0 : 2.0;
    const ActiveInterventions& state = shownInterventions();
    for (const auto& [a, b] : m_links) {
        painter.setPen(mapLinkPen(linkState(a, b), lineWidth, state.isDown(a) || state.isDown(b)));
        painter.drawPath(linkPath(a, b));
    }
}

/// Returns the part of the line between two replicas that neither of them covers.
QLineF WorkerMap::visiblePath(int from, int to) const
{
    const QLineF whole(replicaRect(from).center(), replicaRect(to).center());
    // This is the fraction of the line from a replica's center to its edge. The line leaves a card through whichever
    // side it reaches first.
    const auto coveredShare = [&](int replica) {
        const QSizeF half = replicaRect(replica).size() / 2.0;
        if (hasCards()) {
            return std::min(half.width() / std::abs(whole.dx()), half.height() / std::abs(whole.dy()));
        }
        return half.width() / whole.length();
    };
    return {whole.pointAt(coveredShare(from)), whole.pointAt(1.0 - coveredShare(to))};
}

void WorkerMap::paintDots(QPainter& painter) const
{
    const double radiiPerReplica = hasCards() ? 24.0 : 12.0;
    const double radius = std::clamp(replicaRect(0).width() / radiiPerReplica, 2.5, 10.0);
    for (const MessageAnimator::Dot& dot : m_animator.dots()) {
        if (dot.trace.from == dot.trace.to || std::max(dot.trace.from, dot.trace.to) >= replicaCount()) {
            continue;
        }
        const QLineF path = visiblePath(dot.trace.from, dot.trace.to);
        if (dot.isLost()) {
            const QPointF at = path.pointAt(MessageAnimator::kLostAt);
            painter.setPen(QPen(theme().failed, radius / 2.5, Qt::SolidLine, Qt::RoundCap));
            painter.drawLine(at - 0.8 * QPointF(radius, radius), at + 0.8 * QPointF(radius, radius));
            painter.drawLine(at - 0.8 * QPointF(radius, -radius), at + 0.8 * QPointF(radius, -radius));
        } else {
            painter.setPen(Qt::NoPen);
            painter.setBrush(curveColor(m_lab.history().selected()->color));
            painter.drawEllipse(path.pointAt(dot.progress), radius, radius);
        }
    }
}

void WorkerMap::resizeEvent(QResizeEvent*)
{
    rebuild();
}

std::optional<int> WorkerMap::replicaAt(const QPointF& position) const
{
    if (m_enlarged) {
        const bool isOnCard = enlargedPlaces()[0].contains(position.toPoint());
        return isOnCard ? m_enlarged : std::nullopt;
    }
    for (int replica = replicaCount() - 1; replica >= 0; --replica) {
        if (replicaRect(replica).contains(position)) {
            return replica;
        }
    }
    return std::nullopt;
}

void WorkerMap::mousePressEvent(QMouseEvent* event)
{
    if (const std::optional<int> replica = replicaAt(event->position())) {
        Q_EMIT replicaActivated(*replica);
    } else if (m_enlarged) {
        setEnlargedWorker({});
    }
}

void WorkerMap::mouseMoveEvent(QMouseEvent* event)
{
    const bool isInteractive = focusPolicy() != Qt::NoFocus;  // The maps of the demo are not.
    const bool isClickable = isInteractive && replicaAt(event->position());
    setCursor(isClickable ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void WorkerMap::keyPressEvent(QKeyEvent* event)
{
    const int count = m_enlarged ? effectiveWorkerCount(m_lab.shownScenario()) : replicaCount();
    switch (event->key()) {
    case Qt::Key_Right:
    case Qt::Key_Down:
        m_keyboardReplica = (m_keyboardReplica + 1) % count;
        break;
    case Qt::Key_Left:
    case Qt::Key_Up:
        m_keyboardReplica = (m_keyboardReplica + count - 1) % count;
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        Q_EMIT replicaActivated(m_keyboardReplica);
        break;
    case Qt::Key_Escape:
        if (m_enlarged) {
            setEnlargedWorker({});
        } else {
            event->ignore();
        }
        return;
    default:
        event->ignore();
        return;
    }
    if (m_enlarged) {
        setEnlargedWorker(m_keyboardReplica);
    }
    setAccessibleDescription(describe(m_keyboardReplica).join(u'\n'));
    update();
}

}  // namespace gossip::ui
