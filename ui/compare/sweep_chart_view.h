// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/sweep_drawing.h"

#include <QWidget>

namespace gossip::ui {

/// Displays one of the four charts of a sweep. The pointer or the arrow keys highlight a setting, and a click or Enter
/// activates it.
class SweepChartView : public QWidget {
    Q_OBJECT
public:
    explicit SweepChartView(QWidget* parent = nullptr);

    void setTable(SweepTable table);
    void setChoice(const SweepChartOptions& choice);
    [[nodiscard]] const SweepTable& table() const { return m_table; }
    void draw(QPainter& painter, const QSizeF& size) const;
    /// Returns the bounding rectangle of a setting in widget coordinates, or an empty rectangle if this chart does not
    /// show it.
    [[nodiscard]] QRectF pointRect(int point) const;

Q_SIGNALS:
    void pointHovered(int point);  ///< \p point is an index into SweepTable::points, or -1 for none.
    void pointActivated(int point);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    SweepHitAreas paint(QPainter& painter, const QSizeF& size, int hoveredPoint) const;
    [[nodiscard]] int pointAt(const QPointF& position) const;
    void moveHover(int by);
    void setHoveredPoint(int index);

    SweepTable m_table;
    SweepChartOptions m_choice;
    SweepHitAreas m_hitAreas;  ///< From the last paint, in unscaled pixels.
    int m_hoveredPoint = -1;
};

}  // namespace gossip::ui
