// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/chart_decor.h"
#include "ui/plot/value_scale.h"

#include <gossip/spec/scenario.h>

#include <QWidget>

#include <vector>

namespace gossip::ui {

/// An editable bar chart of the workers' initial values for the `averaging` workload, with a line at their mean.
///
/// The user drags a bar, or changes the selected bar in small steps with the mouse wheel or the Up and Down keys. Left
/// and Right select another bar.
class InitialValueBars : public QWidget {
    Q_OBJECT
public:
    explicit InitialValueBars(QWidget* parent = nullptr);

    void setScenario(const gossip::Scenario& scenario);
    void setScale(double text);  ///< Sets the text scale: 1 in the normal window, larger in presentation mode.
    /// Returns the center of the end of a worker's bar, in widget coordinates.
    [[nodiscard]] QPointF barTop(int worker) const;

Q_SIGNALS:
    void valueDragged(int worker, double value);  ///< Emitted once, when the drag ends.
    /// Emitted for the wheel and the Up and Down keys; \p steps is +1 or -1.
    void valueStepped(int worker, int steps);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void layOut();
    void selectBar(int worker);
    void dragTo(double y);
    void paintBar(QPainter& painter, int worker) const;
    [[nodiscard]] int workerCount() const { return int(m_values.size()); }
    [[nodiscard]] int workerAt(double x) const;
    /// Width per bar, in px.
    [[nodiscard]] double slotWidth() const { return m_frame.plot.width() / std::max(1, workerCount()); }
    [[nodiscard]] double mean() const;
    [[nodiscard]] QString meanText() const;

    gossip::Scenario m_scenario;
    std::vector<double> m_values;
    ValueScale m_colors;
    SteppedRange m_range;
    ChartFrame m_frame;
    int m_selected = 0;
    double m_scale = 1.0;  ///< Text scale, applied on top of the window's.
    bool m_dragging = false;
};

}  // namespace gossip::ui
