// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"

#include <QDialog>
#include <QRandomGenerator>

#include <optional>
#include <vector>

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace gossip::ui {

/// A square on which the mouse, or the arrow keys and the space bar, spray and erase points.
class PointCanvas : public QWidget {
    Q_OBJECT
public:
    explicit PointCanvas(std::vector<LabeledPoint> points, QWidget* parent = nullptr);

    [[nodiscard]] const std::vector<LabeledPoint>& points() const { return m_points; }
    void setBrush(std::optional<int> label) { m_label = label; }  ///< Without a class, the brush erases.
    void clear();
    void undo();  ///< Takes back the last stroke or clear().

Q_SIGNALS:
    void changed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] QPointF placeInPlane(const QPointF& pixel) const;
    void beginStroke();
    void dab();
    void spray(int label);

    std::vector<LabeledPoint> m_points;
    std::vector<std::vector<LabeledPoint>> m_undoStack;
    std::optional<int> m_label = 0;
    QPointF m_brush;  ///< In the coordinates of the plane.
    QRandomGenerator m_random;
};

/// Lets the user draw the playground's points. It can be accepted only with points that can be trained on.
class DrawingDialog : public QDialog {
    Q_OBJECT
public:
    explicit DrawingDialog(std::vector<LabeledPoint> points, QWidget* parent = nullptr);

    [[nodiscard]] const std::vector<LabeledPoint>& points() const { return m_canvas->points(); }

Q_SIGNALS:
    void changed();
    void canceled();  ///< The user has clicked Cancel. Closing the dialog in another way keeps the strokes for later.

private:
    void addTools(QHBoxLayout* tools);
    void refresh();

    PointCanvas* m_canvas;
    QLabel* m_hint = nullptr;
    QPushButton* m_accept = nullptr;
};

}  // namespace gossip::ui
