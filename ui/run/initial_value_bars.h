// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"
#include "ui/plot/value_scale.h"
#include "ui/plot_layout/axis_steps.h"

#include <gossip/spec/scenario.h>

#include <vector>

namespace gossip::ui {

/// An editable bar chart of the workers' initial values for the `averaging` workload, with a line at their mean.
///
/// The user drags a bar, or changes the selected bar in small steps with the mouse wheel or the Up and Down keys. Left
/// and Right select another bar.
class InitialValueBars : public PlotView {
    Q_OBJECT
public:
    explicit InitialValueBars(QWidget* parent = nullptr);

    void setScenario(const gossip::Scenario& scenario);
    void setScale(double text) { setMagnification(text); }  ///< 1 in the normal window, larger in presenter mode.
    /// Returns the center of the end of a worker's bar, in widget coordinates.
    [[nodiscard]] QPointF barTop(int worker) const;

Q_SIGNALS:
    void valueDragged(int worker, double value);  ///< Emitted once, when the drag ends.
    /// Emitted for the wheel and the Up and Down keys; \p steps is +1 or -1.
    void valueStepped(int worker, int steps);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void showValues();
    void dragTo(double y);
    [[nodiscard]] int workerCount() const { return int(m_values.size()); }
    [[nodiscard]] int workerAt(double x) const;

    gossip::Scenario m_scenario;
    std::vector<double> m_values;
    ValueScale m_colors;
    SteppedRange m_range;
    bool m_dragging = false;
};

}  // namespace gossip::ui
