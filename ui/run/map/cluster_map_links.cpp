// SPDX-License-Identifier: GPL-3.0-or-later
// The links, site frames and partition walls of ClusterMap, and the editing of links.
#include "ui/run/map/cluster_map.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/mistake_gallery.h"
#include "ui/common/theme/theme.h"
#include "ui/run/map/message_layer.h"

#include <gossip/metrics/derived_metrics.h>
#include <gossip/nn/table_data.h>

#include <QFontMetricsF>
#include <QLocale>

#include <algorithm>
#include <map>
#include <set>

namespace gossip::ui {
namespace {

constexpr qsizetype kSampleImagesPerSite = 3;
constexpr std::size_t kMaxSingleLinkCuts = 64;  // Each link that is cut individually costs a lookup for every message.

/// Returns true if a partition is drawn as crossed-out links. The walls between three or more parts of a small cluster
/// would cross each other and the sites.
bool crossesOutLinks(const std::vector<int>& sides)
{
    constexpr std::size_t kMaxNodes = 6;
    return sides.size() <= kMaxNodes && std::set<int>(sides.begin(), sides.end()).size() > 2;
}

/// Widens each frame that is too narrow for its name, if there is space beside it.
void widenFramesToNames(std::vector<MapBackdrop::SiteFrame>& sites, const QRectF& bounds)
{
    constexpr double kNamePadding = 16.0;
    const QFontMetricsF metrics(unscaledFont(12, true));
    for (MapBackdrop::SiteFrame& site : sites) {
        const double extra = (metrics.horizontalAdvance(site.name) + kNamePadding - site.frame.width()) / 2.0;
        const QRectF wider = site.frame.adjusted(-extra, 0.0, extra, 0.0);
        const auto isInTheWay = [&](const auto& other) { return &other != &site && other.frame.intersects(wider); };
        if (extra > 0.0 && bounds.contains(wider) && std::none_of(sites.begin(), sites.end(), isInTheWay)) {
            site.frame = wider;
        }
    }
}

}  // namespace

void ClusterMap::updateLinks()
{
    using LinkState = MapBackdrop::LinkState;
    std::vector<MapBackdrop::Link> links;
    if (m_layout.centers.size() != m_items.size()) {
        return;  // Not laid out yet.
    }
    const bool sparse = m_links.isSparse();
    const bool all = sparse || m_scenario.workers.count <= MapLayout::kMaxDetailedWorkers;
    const std::vector<int>& part = m_links.sides();
    const bool crossesOut = crossesOutLinks(part);
    for (int i = 0; i < m_links.nodeCount(); ++i) {
        for (int j = i + 1; j < m_links.nodeCount(); ++j) {
            const bool touchesCurrent = m_showsSelection && (i == m_currentNode || j == m_currentNode);
            const bool shown = touchesCurrent || all || m_links.hasLinkFaults();
            const bool isAcross = part[std::size_t(i)] != part[std::size_t(j)];
            if (!shown || (isAcross && !crossesOut)) {
                continue;  // A wall stands for the links across it.
            }
            if (!m_links.linked(i, j)) {
                continue;
            }
            MapBackdrop::Link link;
            link.state = isAcross ? LinkState::cut : m_links.state(i, j);
            if (!touchesCurrent && !all && link.state == LinkState::normal) {
                continue;
            }
            link.line = QLineF(m_layout.centers[std::size_t(i)], m_layout.centers[std::size_t(j)]);
            link.highlighted = touchesCurrent && all;
            link.faint = !sparse;
            if (m_reduceMotion && (touchesCurrent || (sparse && m_layout.showsNames)) &&
                m_links.messageCount(i, j) > 0) {
                link.count = QLocale().toString(qulonglong(m_links.messageCount(i, j)));
            }
            links.push_back(link);
        }
    }
    m_backdrop->setLinks(std::move(links));
}

/// Returns a few training images for a site: images that originate from it, or one image of each of its first classes.
/// Returns none once a run has started, or if the sites share their classes.
QList<QImage> ClusterMap::sampleImagesOf(const std::string& site) const
{
    QList<QImage> images;
    if (!m_started && m_sampleImages != nullptr && m_scenario.dataset.partition.kind == gossip::PartitionKind::sites) {
        const std::vector<std::string>& sites = m_sampleImages->groupNames;
        const auto& origins = m_sampleImages->train.groups;
        const auto number = std::find(sites.begin(), sites.end(), site) - sites.begin();
        for (std::size_t i = 0; i < origins.size() && images.size() < kSampleImagesPerSite; ++i) {
            if (origins[i] == number) {
                images << sampleImage(m_sampleImages->train, m_sampleImages->shape, i);
            }
        }
        return images;
    }
    const gossip::Groups& sites = m_scenario.workers.groups;
    const auto own = std::find_if(sites.begin(), sites.end(), [&](const auto& each) { return each.first == site; });
    const bool byClass = !m_scenario.dataset.partition.classes.empty() && own != sites.end();
    if (m_started || m_sampleImages == nullptr || gossip::isTable(*m_sampleImages) || !byClass) {
        return images;
    }
    const std::vector<std::uint16_t>& labels = m_sampleImages->train.labels;
    const std::set<int> held = gossip::classesOfGroups(m_scenario)[std::size_t(own - sites.begin())];
    for (const int wanted : held) {
        const auto found = std::find(labels.begin(), labels.end(), wanted);
        if (found != labels.end() && images.size() < kSampleImagesPerSite) {
            images << sampleImage(m_sampleImages->train, m_sampleImages->shape, std::size_t(found - labels.begin()));
        }
    }
    return images;
}

/// Draws a frame around each site. If workers of different sites are intermixed, frames would mislead, so none is
/// drawn.
void ClusterMap::updateSiteFrames()
{
    std::vector<MapBackdrop::SiteFrame> sites;
    if (m_layout.centers.size() != m_items.size()) {
        return;  // Not laid out yet.
    }
    for (const auto& [name, workers] : m_scenario.workers.groups) {
        const QRectF frame = m_layout.frameAround(workers);
        for (int node = 0; node < m_links.nodeCount(); ++node) {
            const bool inside = frame.intersects(m_layout.footprint(node));
            if (inside && std::find(workers.begin(), workers.end(), node) == workers.end()) {
                return m_backdrop->setSiteFrames({});
            }
        }
        sites.push_back({frame, siteText(name), sampleImagesOf(name)});
    }
    widenFramesToNames(sites, m_scene.sceneRect());
    m_backdrop->setSiteFrames(std::move(sites));
}

void ClusterMap::updateWalls()
{
    std::vector<QLineF> walls;
    m_cutOff.assign(m_items.size(), false);
    const std::vector<int>& part = m_links.sides();
    std::map<int, std::size_t> sizes;
    for (const int one : part) {
        ++sizes[one];
    }
    if (m_links.isPartitioned() && sizes.size() > 1 && !crossesOutLinks(part) &&
        m_layout.centers.size() == m_items.size()) {
        const auto smaller = [](const auto& a, const auto& b) { return a.second < b.second; };
        const int largest = std::max_element(sizes.begin(), sizes.end(), smaller)->first;
        bool mixed = false;
        for (const auto& [one, size] : sizes) {
            if (sizes.size() == 2 && one == largest) {
                continue;  // One wall is enough for two parts.
            }
            std::vector<QPointF> inside;
            std::vector<QPointF> outside;
            for (std::size_t i = 0; i < part.size(); ++i) {
                (part[i] == one ? inside : outside).push_back(m_layout.centers[i]);
            }
            const auto wall = wallBetween(inside, outside, m_backdrop->boundingRect(), m_layout.radius + 2.0);
            if (wall) {
                walls.push_back(*wall);
            }
            mixed |= !wall;
        }
        // If no straight wall separates the parts, all nodes outside the largest part get a dashed outline.
        for (std::size_t i = 0; mixed && i < part.size(); ++i) {
            m_cutOff[i] = part[i] != largest;
        }
    }
    m_messages->setWalls(walls);
    m_backdrop->setWalls(std::move(walls), tr("Disconnected at %1").arg(timeText(m_links.partitionStartS())));
}

void ClusterMap::cutAlong(const QLineF& line)
{
    std::vector<NodePair> crossed = m_links.crossedBy(line, m_layout.centers);
    if (crossed.empty()) {
        return Q_EMIT hintRequested(tr("No link was crossed.\nHold Shift and drag across the links to disconnect."));
    }
    std::erase_if(crossed, [this](const NodePair& link) { return !m_links.canCommunicate(link.first, link.second); });
    if (crossed.empty()) {
        return Q_EMIT hintRequested(tr("These links are already disconnected.\nPress H to reconnect them."));
    }
    const std::vector<gossip::Fault> cuts =
        cutLinksCommands(m_scenario, m_links.sides(), m_links.undirectedLinks(), crossed);
    if (cuts.size() > 2 * kMaxSingleLinkCuts) {
        return Q_EMIT hintRequested(
            tr("Too many links to disconnect one by one.\nDrag across the whole map to partition the network."));
    }
    if (cuts.size() == 1) {
        Q_EMIT commandRequested(cuts.front());
    } else {
        Q_EMIT commandsRequested(cuts);
    }
}

void ClusterMap::setLinksEditable(bool editable)
{
    m_linksEditable = editable;
    if (!editable) {
        setLinkMode(false);
    }
}

void ClusterMap::setLinkMode(bool on)
{
    if (on && !m_links.hasTopology()) {
        return Q_EMIT hintRequested(tr("This protocol has no topology to edit.\nChoose a peer-to-peer protocol."));
    }
    if (on && !m_linksEditable) {
        return Q_EMIT hintRequested(
            tr("The topology cannot be edited during a run.\nStop the run first, or disconnect links instead."));
    }
    m_linkMode = on;
    viewport()->setCursor(on ? Qt::CrossCursor : Qt::ArrowCursor);
    viewport()->update();
}

void ClusterMap::toggleSelectionLinks()
{
    std::vector<NodePair> pairs;
    for (const int a : m_selection) {
        for (const int b : m_selection) {
            if (a < b) {
                pairs.emplace_back(a, b);
            }
        }
    }
    if (pairs.empty()) {
        return Q_EMIT hintRequested(
            tr("Select at least two workers first.\nUse Ctrl+click or Shift+arrow, or drag a box."));
    }
    toggleLinks(pairs);
}

void ClusterMap::toggleLinks(const std::vector<NodePair>& toggled)
{
    if (!m_linksEditable || !m_links.hasTopology()) {
        return setLinkMode(true);  // Emits the hint that explains why links cannot be edited.
    }
    gossip::Scenario edited = m_scenario;
    edited.topology = topologyWithToggledLinks(m_links.directedLinks(), toggled);
    const auto checked = gossip::Topology::make(edited.topology, edited.workers.count, edited.seed);
    if (!checked) {
        return Q_EMIT hintRequested(engineText(checked.error()));
    }
    Q_EMIT topologyEdited(edited.topology);
}

}  // namespace gossip::ui
