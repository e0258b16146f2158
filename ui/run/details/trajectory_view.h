// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>
#include <gossip/spec/scenario.h>

#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// Plots the trajectories of the workers' models, projected onto a plane. Both axes have the same scale, and a scale
/// bar shows the distance between models. Up to 16 workers are labeled; with more, only the selected one is.
class TrajectoryView : public QWidget {
    Q_OBJECT
public:
    explicit TrajectoryView(QWidget* parent);

    void setScenario(const gossip::Scenario& scenario);
    /// Sets the trajectories.
    /// \param workers The sampled workers, in the order of the plane's points.
    /// \param untilS The time up to which the trajectories are drawn, or nullopt for all.
    void setPaths(const std::shared_ptr<const gossip::TrajectoryProjection>& plane, const std::vector<int>& workers,
                  std::optional<double> untilS);
    void setSelected(int worker);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] std::size_t shownInstants() const;
    [[nodiscard]] QRectF extent() const;
    [[nodiscard]] QColor colorOf(int worker) const;
    /// Paints one worker's trajectory.
    /// \return The worker's current screen position, or nullopt if it is not alive.
    std::optional<QPointF> paintPath(QPainter& painter, std::size_t number, const QTransform& toScreen) const;
    void paintName(QPainter& painter, int worker, const QPointF& at, std::vector<QRectF>& occupied) const;
    void paintAxes(QPainter& painter, const QRectF& plot, double pxPerUnit) const;
    void updateAccessibleDescription();

    gossip::Scenario m_scenario;
    std::vector<int> m_groups;
    std::shared_ptr<const gossip::TrajectoryProjection> m_plane;
    std::vector<int> m_workers;
    std::optional<double> m_untilS;
    int m_selected = -1;
};

}  // namespace gossip::ui
