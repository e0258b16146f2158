// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/cluster_map.h"

#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/run/map/map_backdrop.h"
#include "ui/run/map/map_legend.h"
#include "ui/run/map/message_layer.h"
#include "ui/run/map/worker_item.h"

#include <gossip/data/start_values.h>
#include <gossip/metrics/primary_metric.h>

#include <QFontMetricsF>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <limits>
#include <utility>

namespace gossip::ui {
namespace {

using gossip::WorkerState;

constexpr int kFrameMs = 16;                // 60 frames a second
constexpr int kMaxFullFrameRateNodes = 64;  // With more nodes, half the frame rate looks just as smooth.
constexpr double kMapHeaderHeight = 30.0;   // In px; holds the title and the note.
constexpr double kMapMargin = 12.0;
constexpr Px kLegendButtonSize(24);
constexpr double kNameHeight = 24.0;  // In px below the outline, including the selection ring.

/// Returns true if every worker is alone at a site of the same name, so that the site's frame already names it.
bool sitesNameTheWorkers(const gossip::Scenario& scenario)
{
    const gossip::Groups& sites = scenario.workers.groups;
    return int(sites.size()) == scenario.workers.count &&
           std::all_of(sites.begin(), sites.end(), [&](const auto& site) {
               return site.second.size() == 1 && scenario.workerName(site.second.front()) == site.first;
           });
}

}  // namespace

ClusterMap::ClusterMap(QWidget* parent)
    : QGraphicsView(parent),
      m_backdrop(new MapBackdrop),
      m_messages(new MessageLayer(m_animator, m_layout)),
      m_legendButton(new QToolButton(this))
{
    m_scene.setItemIndexMethod(QGraphicsScene::NoIndex);
    m_scene.addItem(m_backdrop);
    m_scene.addItem(m_messages);
    setScene(&m_scene);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(220, 140);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);  // The current scene size must not become a size hint.
    m_legendButton->setObjectName(QStringLiteral("mapSigns"));
    m_legendButton->setAutoRaise(true);
    connect(m_legendButton, &QToolButton::clicked, this, &ClusterMap::showLegend);
    m_animation.setTimerType(Qt::PreciseTimer);
    connect(&m_animation, &QTimer::timeout, this, &ClusterMap::animate);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] {
        layOut();
        restyle();
    });
    onLanguageChange(this, [this] {
        updateSiteFrames();
        updateWalls();
        restyle();
    });
}

ClusterMap::~ClusterMap()
{
    // Detaching the scene moves the focus, and those events must not reach a half-destroyed map.
    setScene(nullptr);
}

void ClusterMap::setScenario(const gossip::Scenario& scenario)
{
    const int shown = int(m_items.size());
    m_scenario = scenario;
    m_links.setScenario(scenario);
    const bool sameNodes = m_links.nodeCount() == shown && m_currentWorker >= 0;
    m_gesture = {};
    m_placement.load(scenario);
    m_animator.setServer(m_links.server());
    if (!sameNodes) {
        makeItems();
    }
    clear();
    layOut();
    if (!sameNodes && m_currentWorker >= 0) {
        Q_EMIT workerSelected(m_currentWorker);
    }
}

void ClusterMap::setSampleImages(const gossip::DatasetPtr& dataset)
{
    m_sampleImages = dataset;
    updateSiteFrames();
}

void ClusterMap::setTopology(const gossip::TopologySpec& topology)
{
    const gossip::TopologySpec& shown = m_scenario.topology;
    if (topology.id == shown.id && topology.parameters == shown.parameters && topology.edges == shown.edges) {
        return;  // The faults of the previous run stay in sight.
    }
    m_scenario.topology = topology;
    m_links.setScenario(m_scenario);
    layOut();  // A star has its own layout.
    updateWalls();
    updateLinks();
}

void ClusterMap::makeItems()
{
    for (WorkerItem* item : m_items) {
        delete item;
    }
    m_items.clear();
    m_maxNameWidths.assign(std::size_t(m_links.nodeCount()), 0.0);
    for (int i = 0; i < m_links.nodeCount(); ++i) {
        m_items.push_back(new WorkerItem(i));
        m_scene.addItem(m_items.back());
    }
    m_animation.setInterval(m_links.nodeCount() <= kMaxFullFrameRateNodes + 1 ? kFrameMs : 2 * kFrameMs);
    // Commands go to the second worker until the user selects one, because the first can be the hub of a star.
    m_showsSelection = false;
    m_currentWorker = m_currentNode = std::min(1, m_scenario.workers.count - 1);
    m_selection = m_currentNode < 0 ? std::set<int>() : std::set{m_currentNode};
}

void ClusterMap::clear()
{
    const auto count = m_items.size();
    m_status.assign(count, {});
    m_levels.assign(count, std::numeric_limits<double>::quiet_NaN());
    m_valueScale = {};
    const std::vector<double> numbers = gossip::startValues(m_scenario);
    std::copy(numbers.begin(), numbers.end(), m_levels.begin());
    std::for_each(numbers.begin(), numbers.end(), [this](double number) { m_valueScale.include(number); });
    m_cutOff.assign(count, false);
    m_links.clear();
    m_serverQueue = 0;
    m_animator.clear();
    m_started = false;
    m_paused = false;
    updateSiteFrames();
    updateWalls();
    updateAppearances();
    updateLinks();
    updateAnimation();
    restyle();
}

void ClusterMap::apply(const gossip::RunUpdate& update)
{
    if (!std::exchange(m_started, true)) {
        updateSiteFrames();
    }
    m_paused = update.status.state == gossip::RunState::paused;
    for (std::size_t i = 0; i < std::min(update.status.workers.size(), m_status.size()); ++i) {
        m_status[i] = update.status.workers[i];
    }
    for (const gossip::Record& record : update.delta.records) {
        recordLevels(record);
        const std::optional<double> score = gossip::averagedScore(record.metrics, m_scenario.evaluation.metric);
        if (m_links.server() >= 0 && score) {
            m_levels.back() = *score;  // The score of the server's model.
        }
    }
    if (update.status.server && m_links.server() >= 0) {
        m_status.back().state = update.status.server->alive ? WorkerState::running : WorkerState::crashed;
        m_serverQueue = update.status.server->waiting;
    }
    if (const bool hasMoved = m_links.updateTopology(m_scenario, update.status.timeS);
        m_links.updateFaults(update.status) || hasMoved) {
        updateWalls();
        updateLinks();
    }
    m_animator.setSteps(update.status.workers);
    addMessages(update.delta.messages);
    updateAppearances();
    updateAnimation();
}

void ClusterMap::recordLevels(const gossip::Record& record)
{
    for (const gossip::WorkerRow& row : record.workers) {
        const std::optional<double> level =
            showsValues() ? row.value : gossip::scoreOf(row, m_scenario.evaluation.metric);
        if (level && row.worker >= 0 && std::size_t(row.worker) < m_levels.size()) {
            m_levels[std::size_t(row.worker)] = *level;
            m_valueScale.include(*level);
        }
    }
}

void ClusterMap::showMoment(const gossip::RunUpdate& moment)
{
    std::fill(m_levels.begin(), m_levels.end(), std::numeric_limits<double>::quiet_NaN());
    m_links.clear();
    m_animator.clear();
    apply(moment);
    updateWalls();
    updateAppearances();
    updateLinks();
    viewport()->update();
}

void ClusterMap::addMessages(const std::vector<gossip::MessageTrace>& traces)
{
    std::vector<gossip::MessageTrace> shown;
    const auto isNode = [&](int node) { return node >= 0 && std::size_t(node) < m_items.size(); };
    for (const gossip::MessageTrace& trace : traces) {
        if (!isNode(trace.from) || !isNode(trace.to) || trace.from == trace.to) {
            continue;
        }
        if (trace.status == gossip::MessageStatus::delivered) {
            m_links.countMessage(trace.from, trace.to);
        }
        shown.push_back(trace);
    }
    if (m_reduceMotion) {
        return updateLinks();
    }
    if (isVisible()) {
        m_animator.add(shown, m_animationS);
    }
}

void ClusterMap::updateAppearances()
{
    for (std::size_t i = 0; i < m_items.size(); ++i) {
        WorkerAppearance appearance;
        appearance.name = nameOf(int(i));
        appearance.state = m_status[i].state;
        appearance.started = m_started;
        appearance.cutOff = m_cutOff[i];
        appearance.current = m_showsSelection && int(i) == m_currentNode;
        appearance.multiSelected = m_selection.size() > 1 && m_selection.contains(int(i));
        appearance.focused = hasFocus();
        appearance.detailed = m_scenario.workers.count <= MapLayout::kMaxDetailedWorkers;
        appearance.server = int(i) == m_links.server();
        appearance.corrupt = m_links.isCorrupt(int(i));
        appearance.queueLength = appearance.server ? m_serverQueue : 0;
        appearance.showsName = m_layout.showsNames && m_layout.nameHeight > 0.0;
        appearance.accuracy = m_levels[i];
        if (showsValues() && !appearance.server && !std::isnan(m_levels[i])) {
            appearance.value = m_levels[i];
            appearance.accuracy = m_valueScale.fraction(m_levels[i]);
        }
        appearance.radius = std::max(1.0, m_layout.radius);
        appearance.maxNameWidth = m_maxNameWidths[i];
        m_items[i]->setAppearance(appearance);
    }
}

double ClusterMap::headerHeight() const
{
    return m_scale == 1.0 ? kMapHeaderHeight : 0.0;  // In presenter mode the names need the space.
}

QRectF ClusterMap::nodeArea() const
{
    // Leave one line above the workers for the partition label.
    return QRectF(QPointF(), QSizeF(viewport()->size()) / pxScale())
        .adjusted(kMapMargin, headerHeight() + 18, -kMapMargin, -kMapMargin);
}

void ClusterMap::layOut()
{
    const QRectF all(QPointF(), QSizeF(viewport()->size()) / pxScale());
    const QRectF area = nodeArea();
    m_legendButton->setFixedSize(kLegendButtonSize.rounded(), kLegendButtonSize.rounded());
    m_legendButton->move(width() - m_legendButton->width() - 8, 4);
    setTransform(QTransform::fromScale(pxScale(), pxScale()));
    m_scene.setSceneRect(all);
    if (m_items.empty() || area.width() < 20 || area.height() < 20) {
        return;
    }
    m_backdrop->setBounds(all.adjusted(2, headerHeight(), -2, -2));
    m_messages->setBounds(all);
    const bool server = m_links.server() >= 0;
    // Other arrangements and moved nodes may leave no space for the frames.
    const bool namedByFrames = !server && m_placement.arrangement() == MapArrangement::automatic &&
                               m_placement.movedNodes().empty() && sitesNameTheWorkers(m_scenario);
    const int workers = m_scenario.workers.count;
    if (m_links.hasTopology() && m_scenario.topology.id == "star" && m_scenario.workers.groups.empty() &&
        m_placement.arrangement() == MapArrangement::automatic && workers > 3 &&
        workers <= MapLayout::kMaxDetailedWorkers) {
        // The hub, which is worker 0, takes the place that a server would have.
        m_layout = layOutMap({workers - 1, true, {}, MapArrangement::ring}, area, kNameHeight);
        std::rotate(m_layout.centers.rbegin(), m_layout.centers.rbegin() + 1, m_layout.centers.rend());
    } else {
        m_layout = layOutMap({workers, server, m_scenario.groupOfWorker(), m_placement.arrangement()}, area,
                             namedByFrames ? 0.0 : kNameHeight);
    }
    for (const auto& [node, share] : m_placement.movedNodes()) {
        if (std::size_t(node) >= m_layout.centers.size()) {
            continue;
        }
        m_layout.centers[std::size_t(node)] =
            area.topLeft() + QPointF(share.x() * area.width(), share.y() * area.height());
    }
    placeItems();
}

void ClusterMap::placeItems()
{
    const QRectF all(QPointF(), QSizeF(viewport()->size()) / pxScale());
    for (std::size_t i = 0; i < m_items.size(); ++i) {
        m_items[i]->setPos(m_layout.centers[i]);
        m_maxNameWidths[i] = m_layout.maxNameWidth(int(i), all.adjusted(2, 0, -2, 0));
    }
    updateSiteFrames();
    updateWalls();
    updateAppearances();
    updateLinks();
}

void ClusterMap::setScale(double scale)
{
    m_scale = scale;
    m_legendButton->setVisible(scale == 1.0);
    layOut();
}

double ClusterMap::pxScale() const
{
    return m_scale * textScale();
}

void ClusterMap::restyle()
{
    setAccessibleName(tr("Cluster map"));
    m_legendButton->setText(tr("?"));
    m_legendButton->setAccessibleName(tr("Legend"));
    m_legendButton->setToolTip(tr("Legend (?)"));
    m_messages->setColor(theme().protocolColor(m_scenario.protocol.id));
    setBackgroundBrush(theme().panel);
    for (WorkerItem* item : m_items) {
        item->update();
    }
    m_backdrop->update();
    viewport()->update();
}

void ClusterMap::setReduceMotion(bool reduce)
{
    m_reduceMotion = reduce;
    m_animator.clear();
    updateLinks();
    updateAnimation();
    viewport()->update();
}

void ClusterMap::showLegend()
{
    auto* legend = new MapLegend(theme().protocolColor(m_scenario.protocol.id), this);
    const QPoint corner = m_legendButton->isVisible() ? m_legendButton->geometry().bottomRight() : rect().topRight();
    const QRect area = screen()->availableGeometry();
    const QPoint below = mapToGlobal(corner) - QPoint(legend->width() - 1, -2);
    legend->move(std::max(area.left(), std::min(below.x(), area.right() + 1 - legend->width())),
                 std::max(area.top(), std::min(below.y(), area.bottom() + 1 - legend->height())));
    legend->show();
}

void ClusterMap::updateAnimation()
{
    const bool wanted = isVisible() && !m_paused && !m_reduceMotion && !m_animator.isEmpty();
    if (wanted == m_animation.isActive()) {
        return;
    }
    if (!wanted) {
        return m_animation.stop();
    }
    m_sinceFrame.start();
    m_animation.start();
}

void ClusterMap::animate()
{
    m_animationS += double(m_sinceFrame.nsecsElapsed()) * 1e-9;
    m_sinceFrame.start();
    m_animator.advance(m_animationS);
    m_messages->setNow(m_animationS);
    m_messages->update();
    updateAnimation();
}

QString ClusterMap::headerNote() const
{
    if (m_gesture.kind == MapGesture::Kind::cutting) {
        return tr("disconnects %n link(s)", nullptr, int(m_links.crossedBy(m_gesture.line(), m_layout.centers).size()));
    }
    if (m_linkMode) {
        return tr("drag between workers to add or remove a link");
    }
    if (m_selection.size() > 1) {
        return tr("%n workers selected", nullptr, int(m_selection.size()));
    }
    if (m_reduceMotion) {
        return tr("numbers: messages delivered");
    }
    if (canEditValues()) {
        return tr("scroll to change a value");
    }
    if (!m_started || !m_links.exchanges()) {
        return {};
    }
    const QString slowed = tr("messages in slow motion");
    if (m_animator.samplingInterval() <= 1) {
        return slowed;
    }
    const QString sampled = tr("1 of %n shown", nullptr, int(m_animator.samplingInterval()));
    return sampled + QStringLiteral(" · ") + slowed;
}

void ClusterMap::drawForeground(QPainter* painter, const QRectF&)
{
    drawGesture(*painter);
    if (headerHeight() == 0.0) {
        return;
    }
    const QRectF line(12, 6, m_legendButton->x() / pxScale() - 18, 20);
    const QString title = tr("Cluster map");
    painter->setFont(unscaledFont(13, true));
    painter->setPen(theme().ink);
    painter->drawText(line, Qt::AlignLeft | Qt::AlignVCenter, title);
    const double left = QFontMetricsF(painter->font()).horizontalAdvance(title) + 12;
    painter->setFont(unscaledFont(12));
    painter->setPen(theme().muted);
    const QString note = QFontMetricsF(painter->font()).elidedText(headerNote(), Qt::ElideRight, line.width() - left);
    painter->drawText(line.adjusted(left, 0, 0, 0), Qt::AlignRight | Qt::AlignVCenter, note);
}

void ClusterMap::drawGesture(QPainter& painter) const
{
    const Theme& t = theme();
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_gesture.kind == MapGesture::Kind::rubberBand) {
        QColor inside = t.ink;
        inside.setAlpha(24);
        painter.setPen(QPen(t.ink, 1.0, Qt::DashLine));
        painter.setBrush(inside);
        painter.drawRect(m_gesture.area());
    } else if (m_gesture.kind == MapGesture::Kind::cutting) {
        painter.setPen(QPen(t.cut, 3.0, Qt::DashLine, Qt::FlatCap));
        painter.drawLine(m_gesture.line());
    } else if (m_gesture.kind == MapGesture::Kind::linking) {
        painter.setPen(QPen(t.ink, 2.0));
        painter.drawLine(m_gesture.line());
    }
}

void ClusterMap::resizeEvent(QResizeEvent* event)
{
    QGraphicsView::resizeEvent(event);
    layOut();
}

void ClusterMap::showEvent(QShowEvent* event)
{
    QGraphicsView::showEvent(event);
    updateAnimation();
}

void ClusterMap::hideEvent(QHideEvent* event)
{
    QGraphicsView::hideEvent(event);
    m_animator.clear();  // A message must not appear halfway when the map is shown again.
    updateAnimation();
}

}  // namespace gossip::ui
