// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/topology/topology.h"
#include "engine/remote/session/cluster_node_status.h"
#include "ui/lab/map/message_animator.h"
#include "ui/lab/map/replica_painter.h"

#include <QElapsedTimer>
#include <QPainterPath>
#include <QPixmap>
#include <QTimer>
#include <QWidget>

#include <optional>
#include <set>

namespace gossip::ui {

class LabSession;

/// The map of the Lab's selected run, or of its settings: the replicas, their links and the messages that travel on
/// them. Replicas are numbered like workers, and the server follows the last of them.
class WorkerMap : public QWidget {
    Q_OBJECT
public:
    explicit WorkerMap(const LabSession& lab, QWidget* parent = nullptr);

    /// Shows the state of the replicas as it is now or, if \p momentS is set, as it was then.
    void refresh(std::optional<double> momentS = {});
    /// Draws a ring around \p replica, or around none.
    void setMarkedReplica(std::optional<int> replica);

    /// In the playground, shows only the card of \p worker, beside the averaged model; or all cards again.
    void setEnlargedWorker(std::optional<int> worker);
    [[nodiscard]] std::optional<int> enlargedWorker() const { return m_enlarged; }
    [[nodiscard]] QString problem() const { return m_replicas.problem(); }  ///< See ReplicaPainter::problem().

    [[nodiscard]] MapLayout::Shape shape() const { return m_layout.shape; }
    [[nodiscard]] bool hasCards() const { return shape() != MapLayout::Shape::circle; }
    [[nodiscard]] QRectF replicaRect(int replica) const
    {
        return replica == m_enlarged ? enlargedPlaces()[0] : m_layout.replicas[std::size_t(replica)];
    }
    [[nodiscard]] QStringList describe(int replica) const;  ///< See ReplicaPainter::describe().
    enum class LinkState { good, poor, down };
    /// A link is poor if it loses anything, drops out or is slower than an office's. It is down if a fault or a dropout
    /// separates two replicas, or their real PCs cannot reach each other.
    [[nodiscard]] LinkState linkState(int a, int b) const;
    /// Returns the links of the topology, as pairs with the lower number first. It is empty if there are too many.
    [[nodiscard]] const std::set<std::pair<int, int>>& links() const { return m_links; }
    /// Returns 1 − |λ₂| of the mixing matrix if it alone decides how fast the workers agree: they only average, and
    /// apply the same matrix in every step. It is also nullopt if there are too many workers to compute it at once.
    [[nodiscard]] std::optional<double> gap() const { return m_gap; }

Q_SIGNALS:
    void replicaActivated(int replica);  ///< By a click, or by the arrow keys and Return.
    void enlargedWorkerChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void rebuild();
    void findLinks(double timeS);
    void addMessages();
    void paintLinks(QPainter& painter) const;
    void paintDots(QPainter& painter) const;
    void paintLayers();
    void placeReplicas();
    void paintHighlights(QPainter& painter, std::optional<int> marked) const;
    [[nodiscard]] int replicaCount() const { return int(m_layout.replicas.size()); }
    [[nodiscard]] bool isGossipOff() const;
    [[nodiscard]] bool arePcsApart(int a, int b) const;
    [[nodiscard]] const ActiveInterventions& shownInterventions() const;
    [[nodiscard]] QPainterPath linkPath(int a, int b) const;
    [[nodiscard]] const ClusterNodeStatus* nodeOf(int replica) const;
    [[nodiscard]] std::array<QRect, 2> enlargedPlaces() const;
    [[nodiscard]] const LabMoment* moment() const;
    [[nodiscard]] std::optional<int> replicaAt(const QPointF& position) const;
    [[nodiscard]] QLineF visiblePath(int from, int to) const;
    [[nodiscard]] double animationS() const { return double(m_clock.elapsed()) / 1000.0; }

    const LabSession& m_lab;
    ReplicaPainter m_replicas;
    MapLayout m_layout;
    std::set<std::pair<int, int>> m_links;
    std::optional<double> m_gap;
    std::size_t m_topologyChanges = 0;  ///< How many of the scenario's changes m_links includes.
    std::optional<double> m_momentS;
    LabMoment m_pastMoment;  ///< The state at m_momentS.
    std::optional<int> m_marked;
    std::optional<int> m_enlarged;
    int m_keyboardReplica = 0;
    ActiveInterventions m_beforeRun;  ///< The links and PCs of the shown scenario, while there is no moment().
    bool m_hasCommonLabel = false;    ///< True if m_layout leaves room for the label of all sites.
    // The links and the replicas change less often than the dots move between them.
    QPixmap m_linkLayer;
    QPixmap m_replicaLayer;  ///< Null if both must be drawn again.
    MessageAnimator m_animator;
    QElapsedTimer m_clock;
    QTimer m_frameTimer;
};

}  // namespace gossip::ui
