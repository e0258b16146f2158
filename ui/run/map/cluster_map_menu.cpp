// SPDX-License-Identifier: GPL-3.0-or-later
// The actions of ClusterMap that its keys trigger, and the context menu that lists them.
#include "ui/run/map/cluster_map.h"

#include "ui/common/theme/menu_heading.h"

#include <QActionGroup>
#include <QContextMenuEvent>
#include <QMenu>

#include <algorithm>

namespace gossip::ui {
namespace {

using gossip::FaultKind;
using gossip::WorkerState;

constexpr double kSlowFactor = 4.0;

}  // namespace

bool ClusterMap::isDown(int node) const
{
    const WorkerState state = m_status[std::size_t(node)].state;
    return state == WorkerState::crashed || state == WorkerState::diverged;
}

/// Returns the selected nodes that the action would change.
std::vector<int> ClusterMap::targets(Action mapAction) const
{
    const auto wanted = [&](int node) {
        const bool server = node == m_links.server();
        const bool slow = m_links.isSlowed(node);
        switch (mapAction) {
        case Action::crash:
            return !isDown(node);
        case Action::rejoin:
            return isDown(node) || m_links.isCorrupt(node);
        case Action::slow:
            return !server && !isDown(node) && !slow;
        case Action::fullSpeed:
            return slow;
        case Action::corrupt:
        case Action::noise:
            return !isDown(node) && !m_links.isCorrupt(node);
        default:
            return true;
        }
    };
    std::vector<int> nodes;
    std::copy_if(m_selection.begin(), m_selection.end(), std::back_inserter(nodes), wanted);
    return nodes;
}

/// Returns true if \p node cannot exchange messages with any node outside \p together.
bool ClusterMap::isCutOff(int node, const std::set<int>& together) const
{
    for (int other = 0; other < m_links.nodeCount(); ++other) {
        if (other != node && !together.contains(other) && m_links.canCommunicate(node, other)) {
            return false;
        }
    }
    return true;
}

/// Returns true if the action would change anything.
bool ClusterMap::canPerform(Action mapAction) const
{
    switch (mapAction) {
    case Action::partition:
        return !m_links.isPartitioned();
    case Action::heal:
        return !m_links.linkFaultIds().empty();
    case Action::cutOff:
    case Action::isolate:
        return std::any_of(m_selection.begin(), m_selection.end(), [&](int node) {
            return !isCutOff(node, mapAction == Action::cutOff ? m_selection : std::set<int>());
        });
    default:
        return !targets(mapAction).empty();
    }
}

void ClusterMap::perform(Action mapAction)
{
    // With no node to bring back, the R key ends slowdowns or link faults instead.
    if (mapAction == Action::rejoin && !canPerform(mapAction)) {
        mapAction = canPerform(Action::fullSpeed) ? Action::fullSpeed : Action::heal;
    }
    if (!canPerform(mapAction)) {
        return;
    }
    const std::vector<int> nodes = targets(mapAction);
    switch (mapAction) {
    case Action::crash:
        return requestFault(FaultKind::crash, nodes);
    case Action::rejoin:
        return requestFault(FaultKind::rejoin, nodes);
    case Action::slow:
        return requestFault(FaultKind::slow, nodes, kSlowFactor);
    case Action::fullSpeed:
        return requestFault(FaultKind::slow, nodes, 1.0);
    case Action::corrupt:
        return requestFault(FaultKind::corrupt, nodes);
    case Action::noise:
        return requestFault(FaultKind::corrupt, nodes, 1.0, gossip::CorruptMode::noise);
    case Action::isolate:
        return Q_EMIT commandRequested(isolateCommand(m_scenario, m_links.sides(), nodes));
    case Action::cutOff:
        return Q_EMIT commandRequested(cutOffCommand(m_scenario, m_links.sides(), nodes));
    case Action::partition:
        return Q_EMIT commandRequested(defaultPartitionCommand(m_scenario));
    case Action::heal:
        return Q_EMIT restoreRequested(m_links.linkFaultIds());
    }
}

void ClusterMap::requestFault(FaultKind kind, const std::vector<int>& nodes, double factor, gossip::CorruptMode mode)
{
    gossip::Fault fault;
    fault.kind = kind;
    for (const int node : nodes) {
        fault.workers.push_back(node == m_links.server() ? gossip::kServerNode : node);
    }
    fault.factor = factor;
    fault.mode = mode;
    Q_EMIT commandRequested(fault);
}

void ClusterMap::addMenuActions(QMenu& menu, std::initializer_list<std::pair<Action, QString>> entries)
{
    for (const auto& [mapAction, text] : entries) {
        menu.addAction(text, this, [this, what = mapAction] { perform(what); })->setEnabled(canPerform(mapAction));
    }
}

std::unique_ptr<QMenu> ClusterMap::makeMenu()
{
    auto menu = std::make_unique<QMenu>(this);
    const int count = int(m_selection.size());
    addMenuHeading(*menu, count == 1 ? nameOf(*m_selection.begin()) : tr("%n workers selected", nullptr, count));
    addMenuActions(*menu, {{Action::crash, tr("Crash\tK")},
                           {Action::rejoin, tr("Restart\tR")},
                           {Action::slow, tr("Slow down 4×\tL")},
                           {Action::fullSpeed, tr("Restore speed")},
                           {Action::corrupt, tr("Send corrupt data\tD")},
                           {Action::noise, tr("Send noise instead of the model")},
                           {Action::isolate, count == 1 ? tr("Isolate\tI") : tr("Isolate each\tI")}});
    if (count > 1) {
        addMenuActions(*menu, {{Action::cutOff, tr("Isolate as a group\tX")}});
    }
    menu->addSeparator();
    addMenuActions(*menu, {{Action::partition, count > 1 ? tr("Disconnect") : tr("Disconnect\tX")},
                           {Action::heal, tr("Reconnect\tH")}});
    menu->addSeparator();
    QAction* mode = menu->addAction(tr("Edit links by dragging\tE"), this, [this] { setLinkMode(!m_linkMode); });
    mode->setCheckable(true);
    mode->setChecked(m_linkMode);
    mode->setEnabled(m_linksEditable && m_links.hasTopology());
    menu->addAction(tr("Link or unlink selection\tN"), this, &ClusterMap::toggleSelectionLinks)
        ->setEnabled(mode->isEnabled() && count > 1);
    menu->addAction(tr("Legend\t?"), this, &ClusterMap::showLegend);
    addArrangements(*menu->addMenu(tr("Layout")));
    return menu;
}

void ClusterMap::addArrangements(QMenu& menu)
{
    const std::initializer_list<std::pair<MapArrangement, QString>> all{{MapArrangement::automatic, tr("Automatic")},
                                                                        {MapArrangement::groups, tr("By site")},
                                                                        {MapArrangement::ring, tr("Ring")},
                                                                        {MapArrangement::circle, tr("Circles")},
                                                                        {MapArrangement::grid, tr("Grid")}};
    auto* choice = new QActionGroup(&menu);
    for (const auto& [arrangement, text] : all) {
        QAction* action = menu.addAction(text, this, [this, what = arrangement] { setArrangement(what); });
        action->setActionGroup(choice);
        action->setCheckable(true);
        action->setChecked(arrangement == m_placement.arrangement());
    }
    menu.addSeparator();
    menu.addAction(tr("Reset positions"), this, [this] { setArrangement(m_placement.arrangement()); })
        ->setEnabled(!m_placement.movedNodes().empty());
}

void ClusterMap::contextMenuEvent(QContextMenuEvent* event)
{
    if (m_items.empty()) {
        return;
    }
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const int node = byKey ? -1 : nodeAt(mapToScene(event->pos()));
    if (node >= 0 && !m_selection.contains(node)) {
        setSelectedNodes({node});
    }
    setCurrentNode(m_currentNode);  // Shows which nodes the menu applies to.
    const QPoint at = byKey ? viewport()->mapToGlobal(mapFromScene(m_layout.centers[std::size_t(m_currentNode)]))
                            : event->globalPos();
    QMenu* menu = makeMenu().release();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->popup(at);  // Non-blocking: training and the window keep running.
}

}  // namespace gossip::ui
