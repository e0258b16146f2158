// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/cluster_map.h"

#include "engine/exchange/protocols/catalog.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kMapFrameMs = 33;
constexpr std::uint64_t kMaxDrawnLinks = 260;  // Directed links; all those of 16 workers.
constexpr int kMaxWorkersForGap = 128;

}  // namespace

ClusterMap::ClusterMap(const LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_nodes(lab.shownScenario(), nullptr)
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
    connect(&lab, &LabSession::runsChanged, this, &ClusterMap::rebuild);
    connect(&lab, &LabSession::updated, this, &ClusterMap::addMessages);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ClusterMap::rebuild);
    rebuild();
}

void ClusterMap::rebuild()
{
    const Scenario& scenario = m_lab.shownScenario();
    m_nodes = NodePainter(scenario, m_lab.shownDataset());
    m_layout = layOutMap(effectiveWorkerCount(scenario), findProtocol(scenario.protocol.id)->hasServer,
                         m_nodes.hasCards(), QRectF(rect()).adjusted(4.0, 4.0, -4.0, -4.0), Px(17));
    m_animator.clear();
    m_marked.reset();
    m_keyboardNode = std::min(m_keyboardNode, int(m_layout.nodes.size()) - 1);
    findLinks(0.0);
    refresh();
}

void ClusterMap::findLinks(double timeS)
{
    const Scenario& scenario = m_lab.shownScenario();
    const int workers = effectiveWorkerCount(scenario);
    m_links.clear();
    m_gap.reset();
    m_topologyChanges = scenario.topologyChangeCountAt(timeS);
    if (int(m_layout.nodes.size()) > workers) {
        for (int worker = 0; worker < workers && std::uint64_t(workers) <= kMaxDrawnLinks / 2; ++worker) {
            m_links.emplace(worker, workers);
        }
        return;
    }
    const Result<Topology> topology = Topology::make(
        m_topologyChanges == 0 ? scenario.topology : scenario.topologyChanges[m_topologyChanges - 1].topology, workers,
        scenario.seed);
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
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

void ClusterMap::refresh(std::optional<double> momentS)
{
    m_momentS = momentS;
    const LabMoment* shown = moment();
    if (shown != nullptr && m_lab.shownScenario().topologyChangeCountAt(shown->status.timeS) != m_topologyChanges) {
        findLinks(shown->status.timeS);
    }
    m_nodeLayer = {};
    update();
}

void ClusterMap::setMarkedNode(std::optional<int> node)
{
    m_marked = node;
    update();
}

void ClusterMap::addMessages(const RunUpdate& update)
{
    if (isVisible() && m_lab.runInProgress()) {
        m_animator.add(update.delta.messages, animationS());
        if (!m_frameTimer.isActive() && !m_animator.dots().empty()) {
            m_frameTimer.start();
        }
    }
}

const LabMoment* ClusterMap::moment() const
{
    const LabRunPtr& run = m_lab.selected();
    if (!run || !run->hasStarted()) {
        return nullptr;
    }
    return m_momentS ? &run->momentAt(*m_momentS) : &run->latest();
}

void ClusterMap::paintEvent(QPaintEvent*)
{
    if (m_nodeLayer.isNull()) {
        paintNodes();
    }
    QPainter painter(this);
    painter.fillRect(rect(), theme().panel);
    painter.setRenderHint(QPainter::Antialiasing);
    paintLinks(painter);
    if (!m_momentS) {
        paintDots(painter);
    }
    painter.drawPixmap(0, 0, m_nodeLayer);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().primary, 2.0));
    for (const std::optional<int> node : {m_marked, hasFocus() ? std::optional(m_keyboardNode) : std::nullopt}) {
        if (node) {
            const QRectF ring = nodeRect(*node).adjusted(-3.0, -3.0, 3.0, 3.0);
            const double rounding = ring.width() / (hasCards() ? 14.0 : 2.0);
            painter.drawRoundedRect(ring, rounding, rounding);
        }
    }
}

void ClusterMap::paintNodes()
{
    m_nodeLayer = QPixmap(size() * devicePixelRatioF());
    m_nodeLayer.setDevicePixelRatio(devicePixelRatioF());
    m_nodeLayer.fill(Qt::transparent);
    QPainter painter(&m_nodeLayer);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    for (int node = 0; node < int(m_layout.nodes.size()); ++node) {
        m_nodes.paint(painter, m_layout, node, moment());
    }
}

void ClusterMap::paintLinks(QPainter& painter) const
{
    const LabMoment* shown = moment();
    const std::optional<double> probability = initialExchangeProbability(m_lab.shownScenario().protocol);
    if (probability && (shown != nullptr ? shown->status.probability : *probability) == 0.0) {
        return;  // The workers train alone.
    }
    const double width = m_links.size() > 24 ? 1.0 : 2.0;
    for (const auto& [a, b] : m_links) {
        const bool isCut = shown != nullptr && !shown->status.faults->canDeliver(a, b);
        const bool isIdle = shown != nullptr && (shown->status.faults->isDown(a) || shown->status.faults->isDown(b));
        QColor color = isCut ? theme().cut : theme().border;
        color.setAlphaF(isIdle ? 0.15F : 0.5F);
        painter.setPen(QPen(color, width, isCut ? Qt::DotLine : Qt::SolidLine));
        painter.drawLine(nodeRect(a).center(), nodeRect(b).center());
    }
}

/// Returns the part of the line between two nodes that neither of them covers.
QLineF ClusterMap::visiblePath(int from, int to) const
{
    const QLineF whole(nodeRect(from).center(), nodeRect(to).center());
    const auto covered = [&](int node) {
        const QSizeF half = nodeRect(node).size() / 2.0;
        return hasCards() ? std::min(half.width() / std::abs(whole.dx()), half.height() / std::abs(whole.dy()))
                          : half.width() / whole.length();
    };
    return {whole.pointAt(covered(from)), whole.pointAt(1.0 - covered(to))};
}

void ClusterMap::paintDots(QPainter& painter) const
{
    const double radius = std::clamp(nodeRect(0).width() / (hasCards() ? 28.0 : 12.0), 2.5, 10.0);
    for (const MessageAnimator::Dot& dot : m_animator.dots()) {
        if (dot.trace.from == dot.trace.to || std::max(dot.trace.from, dot.trace.to) >= int(m_layout.nodes.size())) {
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
            painter.setBrush(theme().primary);
            painter.drawEllipse(path.pointAt(dot.progress), radius, radius);
        }
    }
}

void ClusterMap::resizeEvent(QResizeEvent*)
{
    rebuild();
}

std::optional<int> ClusterMap::nodeAt(const QPointF& position) const
{
    for (int node = int(m_layout.nodes.size()) - 1; node >= 0; --node) {
        if (nodeRect(node).contains(position)) {
            return node;
        }
    }
    return std::nullopt;
}

void ClusterMap::mousePressEvent(QMouseEvent* event)
{
    if (const std::optional<int> node = nodeAt(event->position())) {
        Q_EMIT nodeActivated(*node);
    }
}

void ClusterMap::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(nodeAt(event->position()) && focusPolicy() != Qt::NoFocus ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void ClusterMap::keyPressEvent(QKeyEvent* event)
{
    const int count = int(m_layout.nodes.size());
    switch (event->key()) {
    case Qt::Key_Right:
    case Qt::Key_Down:
        m_keyboardNode = (m_keyboardNode + 1) % count;
        break;
    case Qt::Key_Left:
    case Qt::Key_Up:
        m_keyboardNode = (m_keyboardNode + count - 1) % count;
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        Q_EMIT nodeActivated(m_keyboardNode);
        break;
    default:
        return event->ignore();
    }
    setAccessibleDescription(describe(m_keyboardNode).join(u'\n'));
    update();
}

}  // namespace gossip::ui
