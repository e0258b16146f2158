// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <QCoreApplication>
#include <QGraphicsItem>
#include <QString>

#include <cmath>

namespace gossip::ui {

/// Everything that determines how a node is drawn on the map.
struct WorkerAppearance {
    QString name;
    gossip::WorkerState state = gossip::WorkerState::running;
    bool started = false;  ///< False before a run; the node is then drawn as a dotted outline.
    bool cutOff = false;   ///< The node is partitioned off and no wall shows that.
    bool current = false;  ///< The node is the map's current node and gets the thick ring.
    bool focused = false;  ///< The map has the keyboard focus.
    bool detailed = true;  ///< The accuracy is written inside the node.
    bool showsName = true;
    bool multiSelected = false;  ///< The node is one of several selected nodes.
    bool corrupt = false;        ///< The node sends corrupt data.
    bool server = false;         ///< The node is a server, drawn as a square with its queue.
    int queueLength = 0;         ///< Number of messages in the server's queue.
    double accuracy = NAN;       ///< Fill level, 0–1. NaN if not measured.
    /// The node's value in workloads without training; `accuracy` is then its position on the heat scale.
    double value = NAN;
    double radius = 20.0;       ///< px
    double maxNameWidth = 1e4;  ///< px

    bool operator==(const WorkerAppearance& other) const;
};

/// A node on the map. It is a gauge filled up to the local model's accuracy or, without training, the node's value on a
/// heat color. The outline and a badge show its state.
class WorkerItem : public QGraphicsItem {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::WorkerItem)
public:
    explicit WorkerItem(int worker);

    [[nodiscard]] int worker() const { return m_worker; }
    [[nodiscard]] const WorkerAppearance& appearance() const { return m_appearance; }
    /// Sets the appearance and repaints only if it has changed.
    void setAppearance(const WorkerAppearance& newAppearance);

    [[nodiscard]] QRectF boundingRect() const override;
    [[nodiscard]] QPainterPath shape() const override;
    void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget* widget) override;

private:
    [[nodiscard]] bool isEmpty() const;
    [[nodiscard]] QPen outline() const;
    [[nodiscard]] QPainterPath outlinePath(double radius) const;
    [[nodiscard]] QString caption() const;
    [[nodiscard]] double nameWidth() const;
    void paintQueue(QPainter& painter) const;
    void paintGauge(QPainter& painter) const;
    void paintValue(QPainter& painter, const QColor& background) const;
    void paintBadge(QPainter& painter) const;
    void paintName(QPainter& painter) const;

    int m_worker;
    WorkerAppearance m_appearance;
};

}  // namespace gossip::ui
