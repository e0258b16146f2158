// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/value_scale.h"
#include "ui/run/map/map_gesture.h"
#include "ui/run/map/map_layout.h"
#include "ui/run/map/map_links.h"
#include "ui/run/map/map_placement.h"
#include "ui/run/map/message_animator.h"

#include <gossip/data/dataset.h>

#include <QElapsedTimer>
#include <QGraphicsView>
#include <QTimer>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>

class QMenu;
class QToolButton;

namespace gossip::ui {

class MessageLayer;
class WorkerItem;

/// An interactive map of a run's workers, their states and the messages between them.
///
/// Every moving marker is a real message, and nothing else moves by itself. The animation timer runs only while a
/// marker is on the map and the map is visible. The user can select one or several nodes (click, Ctrl+click, rubber
/// band, keyboard), move them, cut links by drawing a line across them (Shift+drag) and, before a run, edit links
/// (Alt+drag, or in link mode).
///
/// Commands apply to all selected nodes; one of them is the current node. A parameter server is numbered after the
/// workers.
class ClusterMap : public QGraphicsView {
    Q_OBJECT
public:
    explicit ClusterMap(QWidget* parent = nullptr);
    ~ClusterMap() override;

    /// Discards the previous state and shows the scenario's workers as not started.
    void setScenario(const gossip::Scenario& scenario);
    /// Sets the dataset whose sample images the sites show until a run starts. Pass null to show none.
    void setSampleImages(const gossip::DatasetPtr& dataset);
    void setTopology(const gossip::TopologySpec& topology);  ///< Shows an edited topology and keeps all other state.
    void apply(const gossip::RunUpdate& update);
    /// Shows a past moment of the run, or the present again. \p moment must contain everything that led up to it. The
    /// markers of messages in flight are removed.
    void showMoment(const gossip::RunUpdate& moment);
    void clear();  ///< Resets all workers to "not started".

    /// Returns -1 only before the first scenario is set.
    [[nodiscard]] int selectedWorker() const { return m_currentWorker; }
    /// Returns selectedWorker() if the user has selected it, or -1 while it is only the default target of commands.
    [[nodiscard]] int highlightedWorker() const { return m_showsSelection ? m_currentWorker : -1; }
    void selectWorker(int worker);
    /// The nodes that commands apply to.
    [[nodiscard]] const std::set<int>& selectedNodes() const { return m_selection; }
    /// Replaces the selection. The current node is kept if it is in \p nodes; otherwise the highest node becomes
    /// current. An empty set selects only the current node.
    void setSelectedNodes(std::set<int> nodes);
    [[nodiscard]] MapArrangement arrangement() const { return m_placement.arrangement(); }
    void setArrangement(MapArrangement arrangement);  ///< Repositions all nodes, including those moved by hand.
    void setReduceMotion(bool reduce);                ///< Shows counters on the links instead of moving markers.
    void setLinksEditable(bool editable);  ///< Allows editing the topology, which is possible only between runs.
    /// Creates the context menu, with the actions for the selected nodes, the links and the arrangement.
    [[nodiscard]] std::unique_ptr<QMenu> makeMenu();

    void setScale(double scale);  ///< Sets the zoom factor: 1 in the normal window, larger in presenter mode.

    [[nodiscard]] const MapLayout& mapLayout() const { return m_layout; }  ///< In px at scale 1.
    [[nodiscard]] const MapLinks& links() const { return m_links; }
    [[nodiscard]] const MessageAnimator& messageAnimator() const { return m_animator; }
    [[nodiscard]] const WorkerItem& workerItem(int node) const { return *m_items[std::size_t(node)]; }
    [[nodiscard]] const MapBackdrop& backdrop() const { return *m_backdrop; }
    [[nodiscard]] bool isAnimating() const { return m_animation.isActive(); }
    /// Sets the number of test images behind the workers' accuracies, or 0 if it is unknown.
    void setTestImageCount(int images) { m_testImageCount = images; }
    [[nodiscard]] QString headerNote() const;  ///< Returns the header's note about the messages or the current gesture.

Q_SIGNALS:
    void workerSelected(int worker);
    void highlightChanged(int worker);  ///< Passes highlightedWorker().
    void commandRequested(const gossip::Fault& command);
    /// Several commands that form one user action.
    void commandsRequested(const std::vector<gossip::Fault>& commands);
    /// Asks to end the link faults and partitions with these IDs.
    void restoreRequested(const std::vector<std::uint64_t>& faultIds);
    void topologyEdited(const gossip::TopologySpec& topology);
    void valueStepped(int worker, int steps);  ///< The mouse wheel changed an initial value before an `averaging` run.
    void hintRequested(const QString& hint);

protected:
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    [[nodiscard]] double pxScale() const;  ///< Screen pixels per scene unit.
    enum class Action { crash, rejoin, slow, fullSpeed, isolate, corrupt, noise, cutOff, partition, heal };

    void makeItems();
    void layOut();
    void placeItems();
    void updateAppearances();
    void updateLinks();
    void updateWalls();
    void updateSiteFrames();
    [[nodiscard]] QList<QImage> sampleImagesOf(const std::string& site) const;
    void restyle();
    void recordLevels(const gossip::Record& record);
    [[nodiscard]] bool showsValues() const { return m_scenario.workload != gossip::Workload::training; }
    [[nodiscard]] bool canEditValues() const;
    void addMessages(const std::vector<gossip::MessageTrace>& traces);
    void drawGesture(QPainter& painter) const;
    void animate();
    void updateAnimation();
    void showLegend();
    void perform(Action mapAction);
    [[nodiscard]] bool canPerform(Action mapAction) const;
    [[nodiscard]] std::vector<int> targets(Action mapAction) const;
    [[nodiscard]] bool isCutOff(int node, const std::set<int>& together) const;
    void addMenuActions(QMenu& menu, std::initializer_list<std::pair<Action, QString>> entries);
    void addArrangements(QMenu& menu);
    void requestFault(gossip::FaultKind kind, const std::vector<int>& nodes, double factor = 1.0,
                      gossip::CorruptMode mode = gossip::CorruptMode::nan);
    void setCurrentNode(int node);
    void hideSelection();
    void selectTowards(const QPointF& direction, bool extend);
    void moveSelection(const QPointF& by);
    void setLinkMode(bool on);
    void toggleSelectionLinks();
    void toggleLinks(const std::vector<NodePair>& toggled);
    void continueGesture(const QPointF& to);
    void finishGesture();
    void cutAlong(const QLineF& line);
    [[nodiscard]] int nodeAt(const QPointF& scenePosition) const;
    [[nodiscard]] double headerHeight() const;  ///< Height above the partition label, in px.
    [[nodiscard]] QRectF nodeArea() const;      ///< The scene rectangle available for nodes.
    [[nodiscard]] QString nameOf(int node) const;
    [[nodiscard]] QString toolTipOf(int node) const;
    [[nodiscard]] bool isDown(int node) const;

    gossip::Scenario m_scenario;
    gossip::DatasetPtr m_sampleImages;
    MapLinks m_links;
    std::vector<gossip::WorkerStatus> m_status;
    int m_serverQueue = 0;
    /// Per node: the accuracy (0–1) or, for workloads without training, the node's value.
    std::vector<double> m_levels;
    ValueScale m_valueScale;  ///< Color scale of the nodes' values.
    int m_testImageCount = 0;
    MapPlacement m_placement;
    MapLayout m_layout;
    MessageAnimator m_animator;
    QGraphicsScene m_scene;
    MapBackdrop* m_backdrop;
    MessageLayer* m_messages;
    std::vector<WorkerItem*> m_items;     ///< Owned by the scene.
    std::vector<double> m_maxNameWidths;  ///< Per node, in px.
    QToolButton* m_legendButton;
    std::vector<bool> m_cutOff;  ///< Per node: true if it is partitioned off and no wall can show that.
    QTimer m_animation;
    QElapsedTimer m_sinceFrame;
    double m_animationS = 0.0;
    MapGesture m_gesture;
    std::set<int> m_selection;
    int m_currentNode = -1;         ///< The selected node that has the thick ring.
    int m_currentWorker = -1;       ///< The worker that was current most recently; never the server.
    bool m_showsSelection = false;  ///< False until the user selects a node.
    bool m_started = false;
    bool m_paused = false;
    bool m_reduceMotion = false;
    bool m_linksEditable = false;
    bool m_linkMode = false;
    double m_scale = 1.0;  ///< Zoom factor, applied on top of the window's text scale.
};

}  // namespace gossip::ui
