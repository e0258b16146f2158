// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/worker_map.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/traffic.h"
#include "ui/common/cluster/pc_session.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kMapFrameMs = 33;
constexpr std::uint64_t kMaxDrawnLinks = 260;      // Directed links; all those of 16 workers.
constexpr std::size_t kMaxLinksBetweenCards = 66;  // Of more, only fragments would show in the gaps.
constexpr int kMaxWorkersForGap = 128;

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
    m_frameTimer.setInterval(kMapFrameMs);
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
    m_layout = layOutMap(scenario, m_replicas.shape(), QRectF(rect()).adjusted(4.0, 4.0, -4.0, -4.0), Px(17));
    m_animator.clear();
    m_marked.reset();
    if (shape() != MapLayout::Shape::boundaryCard || m_enlarged >= effectiveWorkerCount(scenario)) {
        m_enlarged.reset();
    }
    m_keyboardReplica = std::min(m_keyboardReplica, int(m_layout.replicas.size()) - 1);
    findLinks(0.0);
    refresh();
}

void WorkerMap::findLinks(double timeS)
{
    const Scenario& scenario = m_lab.shownScenario();
    const int workers = effectiveWorkerCount(scenario);
    m_links.clear();
    m_gap.reset();
    m_topologyChanges = scenario.topologyChangeCountAt(timeS);
    if (int(m_layout.replicas.size()) > workers) {
        for (int worker = 0; worker < workers && std::uint64_t(workers) <= kMaxDrawnLinks / 2; ++worker) {
            m_links.emplace(worker, workers);
        }
        return;
    }
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    const TopologySpec& current =
        m_topologyChanges == 0 ? scenario.topology : scenario.topologyChanges[m_topologyChanges - 1].topology;
    // A protocol without a topology sends to all workers, unless it averages around a ring.
    const TopologySpec own = averagesAroundRing(scenario) ? TopologySpec{"ring", {}, {}} : TopologySpec();
    const Result<Topology> topology = Topology::make(protocol.followsTopology ? current : own, workers, scenario.seed);
    const bool onlyMixes = scenario.workload == Workload::averaging && protocol.mixing == MixingModel::neighbors;
    if (onlyMixes && topology && topology->period() == 1 && workers <= kMaxWorkersForGap) {
        m_gap = spectralGap(*topology).gap;
    }
    if (topology && topology->linkCount() <= kMaxDrawnLinks && protocol.exchanges) {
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
    const LabMoment* shown = moment();
    if (shown != nullptr && m_lab.shownScenario().topologyChangeCountAt(shown->status.timeS) != m_topologyChanges) {
        findLinks(shown->status.timeS);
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
        m_animator.add(m_lab.selected()->newMessages(), animationS());
        if (!m_frameTimer.isActive() && !m_animator.dots().empty()) {
            m_frameTimer.start();
        }
    }
}

const LabMoment* WorkerMap::moment() const
{
    const LabRunPtr& run = m_lab.selected();
    if (!run || !run->hasStarted()) {
        return nullptr;
    }
    return m_momentS ? &run->momentAt(*m_momentS) : &run->latest();
}

void WorkerMap::paintEvent(QPaintEvent*)
{
    if (m_replicaLayer.isNull()) {
        paintReplicas();
    }
    QPainter painter(this);
    painter.fillRect(rect(), theme().panel);
    if (m_enlarged) {
        return painter.drawPixmap(0, 0, m_replicaLayer);
    }
    painter.setRenderHint(QPainter::Antialiasing);
    paintLinks(painter);
    if (!m_momentS) {
        paintDots(painter);
    }
    const Mix* mix = m_lab.shownMix();
    painter.setPen(QPen(theme().slow, 4.0));
    for (const int sender : mix != nullptr ? mix->senders : std::vector<int>()) {
        painter.drawLine(replicaRect(sender).center(), replicaRect(mix->worker).center());
    }
    painter.drawPixmap(0, 0, m_replicaLayer);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().primary, 2.0));
    const std::optional<int> marked = mix != nullptr ? mix->worker : m_marked;
    for (int replica = 0; replica < int(m_layout.replicas.size()); ++replica) {
        const PcStatus* pc = pcOf(replica);
        if (replica == marked || (hasFocus() && replica == m_keyboardReplica) ||
            (pc != nullptr && pc->name == m_lab.pcs().self)) {
            const QRectF ring = replicaRect(replica).adjusted(-3.0, -3.0, 3.0, 3.0);
            const double rounding = ring.width() / (hasCards() ? 14.0 : 2.0);
            painter.drawRoundedRect(ring, rounding, rounding);
        }
    }
}

/// Returns the real PC that holds \p replica, or null.
const PcStatus* WorkerMap::pcOf(int replica) const
{
    const Scenario& scenario = m_lab.shownScenario();
    for (const auto& [name, held] : scenario.nodes.hosts) {
        if (m_lab.place() != LabPlace::thisPc &&
            std::ranges::count(held, replica == scenario.workers.count ? kServerReplica : replica) > 0) {
            const auto found = std::ranges::find(m_lab.pcs().pcs, name, &PcStatus::name);
            return found == m_lab.pcs().pcs.end() ? nullptr : &*found;
        }
    }
    return nullptr;
}

void WorkerMap::paintReplicas()
{
    m_replicaLayer = QPixmap(size() * devicePixelRatioF());
    m_replicaLayer.setDevicePixelRatio(devicePixelRatioF());
    m_replicaLayer.fill(Qt::transparent);
    QPainter painter(&m_replicaLayer);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    if (m_enlarged) {
        return m_replicas.paintEnlarged(painter, enlargedPlaces(), *m_enlarged, moment());
    }
    for (int replica = 0; replica < int(m_layout.replicas.size()); ++replica) {
        m_replicas.paint(painter, m_layout, replica, moment());
    }
}

void WorkerMap::paintLinks(QPainter& painter) const
{
    const LabMoment* shown = moment();
    const std::optional<double> probability = initialExchangeProbability(m_lab.shownScenario().protocol);
    if (probability && (shown != nullptr ? shown->status.probability : *probability) == 0.0) {
        return;  // The workers train alone.
    }
    if (hasCards() && m_links.size() > kMaxLinksBetweenCards) {
        return;
    }
    const double width = m_links.size() > 24 || shape() == MapLayout::Shape::boundaryCard ? 1.0 : 2.0;
    const Scenario& scenario = m_lab.shownScenario();
    const double latencyMs = (shown != nullptr ? shown->status.network : scenario.network).latencyMs;
    const bool isSlow = scenario.workers.stepMs > 0.0 && latencyMs > scenario.workers.stepMs;
    for (const auto& [a, b] : m_links) {
        const PcStatus* first = pcOf(a);
        const PcStatus* second = pcOf(b);
        const bool isCut = (shown != nullptr && !shown->status.faults->canDeliver(a, b)) ||
                           (first && second && std::ranges::count(first->unreachable, second->name) > 0);
        const bool isIdle = shown != nullptr && (shown->status.faults->isDown(a) || shown->status.faults->isDown(b));
        QColor color = isCut ? theme().cut : isSlow ? theme().slow : theme().dark ? theme().muted : theme().border;
        color.setAlphaF(isIdle ? 0.15F : 0.5F);
        painter.setPen(QPen(color, width, isCut ? Qt::DotLine : Qt::SolidLine));
        const QLineF link(replicaRect(a).center(), replicaRect(b).center());
        // A link that wraps around a torus bends, or it would hide behind the others of its row.
        const double size = replicaRect(a).width();
        const double bend =
            scenario.topology.id == "torus" && link.length() > 2.0 * size ? 1.6 * size / link.length() : 0.0;
        QPainterPath path(link.p1());
        path.quadTo(link.center() + bend * QPointF(link.dy(), -link.dx()), link.p2());
        painter.drawPath(path);
    }
    if (isSlow && !m_links.empty()) {
        painter.setFont(uiFont(13, true));
        painter.setPen(theme().slowText);
        painter.drawText(rect(), Qt::AlignTop, tr("Slow links: %1").arg(RunTexts::latency(latencyMs)));
    }
}

/// Returns the part of the line between two replicas that neither of them covers.
QLineF WorkerMap::visiblePath(int from, int to) const
{
    const QLineF whole(replicaRect(from).center(), replicaRect(to).center());
    const auto covered = [&](int replica) {
        const QSizeF half = replicaRect(replica).size() / 2.0;
        return hasCards() ? std::min(half.width() / std::abs(whole.dx()), half.height() / std::abs(whole.dy()))
                          : half.width() / whole.length();
    };
    return {whole.pointAt(covered(from)), whole.pointAt(1.0 - covered(to))};
}

void WorkerMap::paintDots(QPainter& painter) const
{
    const double radius = std::clamp(replicaRect(0).width() / (hasCards() ? 24.0 : 12.0), 2.5, 10.0);
    for (const MessageAnimator::Dot& dot : m_animator.dots()) {
        if (dot.trace.from == dot.trace.to || std::max(dot.trace.from, dot.trace.to) >= int(m_layout.replicas.size())) {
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
            painter.setBrush(curveColor(m_lab.selected()->color));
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
        return enlargedPlaces()[0].contains(position.toPoint()) ? m_enlarged : std::nullopt;
    }
    for (int replica = int(m_layout.replicas.size()) - 1; replica >= 0; --replica) {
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
    setCursor(replicaAt(event->position()) && focusPolicy() != Qt::NoFocus ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void WorkerMap::keyPressEvent(QKeyEvent* event)
{
    const int count = m_enlarged ? effectiveWorkerCount(m_lab.shownScenario()) : int(m_layout.replicas.size());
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
        return m_enlarged ? setEnlargedWorker({}) : event->ignore();
    default:
        return event->ignore();
    }
    if (m_enlarged) {
        setEnlargedWorker(m_keyboardReplica);
    }
    setAccessibleDescription(describe(m_keyboardReplica).join(u'\n'));
    update();
}

}  // namespace gossip::ui
