// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <gossip/metrics/records.h>
#include <gossip/spec/scenario.h>

#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// Plots the trajectories of the workers' models, projected onto a plane. Both axes have the same
/// scale. Up to 16 workers are labeled; with more, only the selected one is.
class TrajectoryView : public PlotView {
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

private:
    void showPaths();
    void addPath(std::size_t number, report::LineFigure& chart) const;

    gossip::Scenario m_scenario;
    std::vector<int> m_groups;
    std::shared_ptr<const gossip::TrajectoryProjection> m_plane;
    std::vector<int> m_workers;
    std::optional<double> m_untilS;
    int m_selected = -1;
};

}  // namespace gossip::ui
