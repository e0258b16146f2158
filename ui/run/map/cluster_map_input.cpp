// SPDX-License-Identifier: GPL-3.0-or-later
// Mouse and keyboard handling of ClusterMap: selecting and moving nodes, and drawing cuts and links.
//
// The arrow keys select a node; with Shift they extend the selection, and with Ctrl they move it. K crashes the
// selected nodes, L slows them down four times, R brings them back, I isolates them and D corrupts their messages. X
// partitions the network and H reconnects it. E toggles link mode, N links or unlinks the selected nodes, and ? shows
// the legend.
#include "ui/run/map/cluster_map.h"

#include "ui/common/format.h"
#include "ui/run/map/worker_item.h"

#include <QApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLocale>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

using Kind = MapGesture::Kind;

constexpr double kKeyMoveStep = 8.0;  // px

std::optional<QPointF> arrowKeyDirection(int key)
{
    switch (key) {
    case Qt::Key_Left:
        return QPointF(-1, 0);
    case Qt::Key_Right:
        return QPointF(1, 0);
    case Qt::Key_Up:
        return QPointF(0, -1);
    case Qt::Key_Down:
        return QPointF(0, 1);
    default:
        return std::nullopt;
    }
}

}  // namespace

void ClusterMap::selectWorker(int worker)
{
    if (worker < 0 || worker >= m_scenario.workers.count || (m_showsSelection && worker == m_currentNode)) {
        return;
    }
    m_selection = {worker};
    setCurrentNode(worker);
}

void ClusterMap::setSelectedNodes(std::set<int> nodes)
{
    std::erase_if(nodes, [this](int node) { return node < 0 || node >= m_links.nodeCount(); });
    if (nodes.empty() && m_currentNode >= 0) {
        nodes.insert(m_currentNode);
    }
    m_selection = std::move(nodes);
    if (!m_selection.empty()) {
        setCurrentNode(m_selection.contains(m_currentNode) ? m_currentNode : *m_selection.rbegin());
    }
}

void ClusterMap::setCurrentNode(int node)
{
    m_currentNode = node;
    m_showsSelection = true;
    updateAppearances();
    updateLinks();
    viewport()->update();  // The header shows the number of selected nodes.
    setAccessibleDescription(toolTipOf(node));
    if (node != m_currentWorker && node != m_links.server()) {
        m_currentWorker = node;
        Q_EMIT workerSelected(node);
    }
    Q_EMIT highlightChanged(highlightedWorker());
}

void ClusterMap::hideSelection()
{
    m_currentNode = m_currentWorker;  // Commands must not go to a server that no longer looks selected.
    m_selection = {m_currentNode};
    m_showsSelection = false;
    updateAppearances();
    updateLinks();
    viewport()->update();
    Q_EMIT highlightChanged(highlightedWorker());
}

void ClusterMap::keyPressEvent(QKeyEvent* event)
{
    if (m_currentNode < 0 || event->modifiers().testFlag(Qt::AltModifier)) {
        return QGraphicsView::keyPressEvent(event);
    }
    const bool control = event->modifiers().testFlag(Qt::ControlModifier);
    if (const auto direction = arrowKeyDirection(event->key())) {
        if (control) {
            moveSelection(kKeyMoveStep * *direction);
        } else {
            selectTowards(*direction, event->modifiers().testFlag(Qt::ShiftModifier));
        }
        return;
    }
    if (control && event->key() == Qt::Key_A) {
        std::set<int> all;
        for (int worker = 0; worker < m_scenario.workers.count; ++worker) {
            all.insert(worker);
        }
        return setSelectedNodes(std::move(all));
    }
    if (control) {
        return QGraphicsView::keyPressEvent(event);
    }
    switch (event->key()) {
    case Qt::Key_K:
        return perform(Action::crash);
    case Qt::Key_L:
        return perform(Action::slow);
    case Qt::Key_X:
        return perform(m_selection.size() > 1 ? Action::cutOff : Action::partition);
    case Qt::Key_R:
        return perform(Action::rejoin);
    case Qt::Key_I:
        return perform(Action::isolate);
    case Qt::Key_D:
        return perform(Action::corrupt);
    case Qt::Key_H:
        return perform(Action::heal);
    case Qt::Key_E:
        return setLinkMode(!m_linkMode);
    case Qt::Key_N:
        return toggleSelectionLinks();
    case Qt::Key_Question:
        return showLegend();
    case Qt::Key_Escape:
        m_gesture = {};
        setLinkMode(false);
        return hideSelection();
    default:
        QGraphicsView::keyPressEvent(event);
    }
}

void ClusterMap::selectTowards(const QPointF& direction, bool extend)
{
    int best = -1;
    double lowestCost = 0.0;
    const QPointF from = m_layout.centers[std::size_t(m_currentNode)];
    for (int i = 0; i < int(m_layout.centers.size()); ++i) {
        const QPointF way = m_layout.centers[std::size_t(i)] - from;
        const double ahead = QPointF::dotProduct(way, direction);
        if (i == m_currentNode || ahead < 1.0) {
            continue;
        }
        const double aside = std::abs(way.x() * direction.y() - way.y() * direction.x());
        const double cost = ahead + 2.0 * aside;  // Prefer a node straight ahead to a nearer one off to the side.
        if (best >= 0 && cost >= lowestCost) {
            continue;
        }
        best = i;
        lowestCost = cost;
    }
    if (best < 0) {
        return;
    }
    if (!extend) {
        m_selection.clear();
    }
    m_selection.insert(best);
    setCurrentNode(best);
}

void ClusterMap::moveSelection(const QPointF& by)
{
    const QRectF area = nodeArea();
    const double reach = m_layout.radius;
    const QRectF inside = area.adjusted(reach, reach, -reach, -reach - m_layout.nameHeight);
    if (inside.width() <= 0.0 || inside.height() <= 0.0) {
        return;
    }
    for (const int node : m_selection) {
        QPointF& center = m_layout.centers[std::size_t(node)];
        center = QPointF(std::clamp(center.x() + by.x(), inside.left(), inside.right()),
                         std::clamp(center.y() + by.y(), inside.top(), inside.bottom()));
        m_placement.moveNode(
            node, QPointF((center.x() - area.left()) / area.width(), (center.y() - area.top()) / area.height()));
    }
    m_placement.save();
    placeItems();
}

void ClusterMap::setArrangement(MapArrangement arrangement)
{
    m_placement.setArrangement(arrangement);
    m_animator.clear();
    layOut();
}

int ClusterMap::nodeAt(const QPointF& at) const
{
    for (std::size_t i = 0; i < m_layout.centers.size(); ++i) {
        if (QLineF(at, m_layout.centers[i]).length() <= m_layout.radius + MapLayout::kRingMargin / 2.0) {
            return int(i);
        }
    }
    return -1;
}

void ClusterMap::mousePressEvent(QMouseEvent* event)
{
    const QPointF at = mapToScene(event->pos());
    const int node = nodeAt(at);
    if (event->button() != Qt::LeftButton || m_items.empty()) {
        return QGraphicsView::mousePressEvent(event);
    }
    m_gesture = {};
    m_gesture.kind = Kind::pressed;
    m_gesture.node = node;
    m_gesture.from = m_gesture.to = at;
    const bool control = event->modifiers().testFlag(Qt::ControlModifier);
    if (node >= 0 && (m_linkMode || event->modifiers().testFlag(Qt::AltModifier))) {
        m_gesture.kind = Kind::linking;
    } else if (node >= 0 && control) {
        std::set<int> selection = m_showsSelection ? m_selection : std::set<int>();
        if (!selection.insert(node).second && selection.size() > 1) {
            selection.erase(node);
        } else {
            m_currentNode = node;
        }
        setSelectedNodes(std::move(selection));
    } else if (node >= 0 && m_selection.contains(node)) {
        setCurrentNode(node);  // Keep the selection, so that it can be dragged as a whole.
    } else if (node >= 0) {
        m_selection = {node};
        setCurrentNode(node);
    } else if (event->modifiers().testFlag(Qt::ShiftModifier)) {
        m_gesture.kind = Kind::cutting;
    } else if (control && m_showsSelection) {
        m_gesture.initialSelection = m_selection;
    }
    event->accept();
}

void ClusterMap::mouseMoveEvent(QMouseEvent* event)
{
    if (m_gesture.kind == Kind::none || !event->buttons().testFlag(Qt::LeftButton)) {
        return QGraphicsView::mouseMoveEvent(event);
    }
    const QPointF at = mapToScene(event->pos());
    if (m_gesture.kind == Kind::pressed) {
        if ((at - m_gesture.from).manhattanLength() < QApplication::startDragDistance()) {
            return;
        }
        m_gesture.kind = m_gesture.node >= 0 ? Kind::moving : Kind::rubberBand;
        for (const int node : m_selection) {
            m_gesture.startPositions[node] = m_layout.centers[std::size_t(node)];
        }
    }
    continueGesture(at);
}

void ClusterMap::continueGesture(const QPointF& to)
{
    if (m_gesture.kind == Kind::moving) {
        for (const auto& [node, place] : m_gesture.startPositions) {
            m_layout.centers[std::size_t(node)] = place + to - m_gesture.from;
        }
        placeItems();
    } else if (m_gesture.kind == Kind::rubberBand) {
        std::set<int> inside = m_gesture.initialSelection;
        m_gesture.to = to;
        for (int node = 0; node < m_links.nodeCount(); ++node) {
            if (m_gesture.area().contains(m_layout.centers[std::size_t(node)])) {
                inside.insert(node);
            }
        }
        if (!inside.empty() && (!m_showsSelection || inside != m_selection)) {
            setSelectedNodes(std::move(inside));
        }
    }
    m_gesture.to = to;
    viewport()->update();
}

void ClusterMap::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || m_gesture.kind == Kind::none) {
        return QGraphicsView::mouseReleaseEvent(event);
    }
    m_gesture.to = mapToScene(event->pos());
    if (m_gesture.kind == Kind::pressed && !event->modifiers().testFlag(Qt::ControlModifier)) {
        if (m_gesture.node >= 0) {
            setSelectedNodes({m_gesture.node});
        } else {
            hideSelection();
        }
    }
    finishGesture();
    viewport()->update();
}

/// Returns true if the user can currently edit the workers' initial values.
bool ClusterMap::canEditValues() const
{
    return m_scenario.workload == gossip::Workload::averaging && !m_started && m_linksEditable;
}

void ClusterMap::wheelEvent(QWheelEvent* event)
{
    const int node = nodeAt(mapToScene(event->position().toPoint()));
    if (!canEditValues() || node < 0 || node == m_links.server() || event->angleDelta().y() == 0) {
        return QGraphicsView::wheelEvent(event);
    }
    Q_EMIT valueStepped(node, event->angleDelta().y() > 0 ? 1 : -1);
}

void ClusterMap::finishGesture()
{
    const MapGesture done = std::exchange(m_gesture, {});
    if (done.kind == Kind::moving) {
        moveSelection({});  // Clamps the nodes to the available area and saves their positions.
    } else if (done.kind == Kind::cutting) {
        cutAlong(done.line());
    } else if (done.kind == Kind::linking) {
        const int other = nodeAt(done.to);
        const bool workers = other >= 0 && done.node != m_links.server() && other != m_links.server();
        if (workers && other != done.node) {
            toggleLinks({NodePair(std::min(done.node, other), std::max(done.node, other))});
        }
    }
}

QString ClusterMap::nameOf(int node) const
{
    return node == m_links.server() ? tr("Server") : QString::fromStdString(m_scenario.workerName(node));
}

QString ClusterMap::toolTipOf(int node) const
{
    const gossip::WorkerStatus& status = m_status[std::size_t(node)];
    const double level = m_levels[std::size_t(node)];
    const QString name = nameOf(node);
    const QString number =
        showsValues() && !std::isnan(level) ? u'\n' + tr("value: %1").arg(numberText(level, 4)) : QString();
    if (!m_started) {
        return tr("%1: not started").arg(name) + number;
    }
    QString text = tr("%1: %2").arg(name, workerStateText(status.state));
    if (node == m_links.server()) {
        text += u'\n' + tr("%n message(s) waiting", nullptr, m_serverQueue);
    } else {
        text += u'\n' + tr("%1 steps").arg(QLocale().toString(qulonglong(status.steps)));
    }
    if (m_links.isCorrupt(node)) {
        text += u'\n' + tr("sending corrupt data");
    }
    if (!std::isnan(level) && !showsValues()) {
        text += u'\n' + withTestCount(tr("local model: %1").arg(scoreText(level, m_scenario.evaluation.metric)),
                                      m_testImageCount);
    }
    return text + number;
}

bool ClusterMap::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const int node = nodeAt(mapToScene(help->pos()));
        if (node >= 0) {
            QToolTip::showText(help->globalPos(), toolTipOf(node), this);
        } else {
            QToolTip::hideText();
        }
        return true;
    }
    return QGraphicsView::viewportEvent(event);
}

void ClusterMap::focusInEvent(QFocusEvent* event)
{
    QGraphicsView::focusInEvent(event);
    updateAppearances();
}

void ClusterMap::focusOutEvent(QFocusEvent* event)
{
    QGraphicsView::focusOutEvent(event);
    updateAppearances();
}

}  // namespace gossip::ui
