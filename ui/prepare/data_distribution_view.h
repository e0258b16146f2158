// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/partition.h>

#include <QStringList>
#include <QWidget>

#include <cstdint>
#include <optional>

namespace gossip::ui {

/// An editable heat map of how many images of each class (column) each worker (row) receives.
///
/// Dragging a class, by its header or any of its cells, onto a worker assigns it exclusively to that worker or, with
/// Shift, to the worker's site. Clicking a cell toggles whether the worker holds the class. With the keyboard, the
/// arrow keys select a cell, Enter acts as a drop and Space as a click.
class DataDistributionView : public QWidget {
    Q_OBJECT
public:
    explicit DataDistributionView(QWidget* parent = nullptr);

    /// Sets the data to display. With empty \p counts the view is not editable.
    void setCounts(const gossip::ClassMatrix& counts, const QStringList& workers, const QStringList& classes);
    /// Returns the center of a cell in widget coordinates.
    [[nodiscard]] QPoint cellCenter(int label, int worker) const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void toggleRequested(int label, int worker);  ///< The user toggled whether the worker holds the class.
    /// The user assigned the class to this worker or to its whole site.
    void assignRequested(int label, int worker, bool toSite);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    static constexpr int kHeaderRow = -1;
    struct Cell {
        int worker = 0;  ///< kHeaderRow for the header with the class numbers.
        int label = 0;
        bool operator==(const Cell&) const = default;
    };
    [[nodiscard]] std::optional<Cell> cellAt(const QPoint& position) const;
    [[nodiscard]] Cell nearestCell(const QPoint& position) const;
    [[nodiscard]] QRectF rectOf(const Cell& cell) const;
    void paintMarks(QPainter& painter) const;
    [[nodiscard]] QRectF gridRect() const;
    [[nodiscard]] double rowHeight() const;
    [[nodiscard]] bool showsRowLabels() const;
    [[nodiscard]] QString cellText(const QPoint& position) const;
    void paintCells(QPainter& painter) const;

    gossip::ClassMatrix m_counts;
    QStringList m_workers;
    QStringList m_classes;
    std::uint32_t m_maxCount = 0;
    Cell m_current;                    ///< The cell with keyboard focus.
    std::optional<Cell> m_dragSource;  ///< The cell in which the mouse button was pressed.
    Cell m_dragTarget;                 ///< The cell under the mouse during a drag.
};

}  // namespace gossip::ui
