// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <gossip/data/partition.h>

#include <QStringList>

#include <optional>

namespace gossip::ui {

/// An editable heat map of how many images of each class (column) each worker (row) receives.
///
/// Dragging a class, by its header or any of its cells, onto a worker assigns it exclusively to that worker or, with
/// Shift, to the worker's site. Clicking a cell toggles whether the worker holds the class. With the keyboard, the
/// arrow keys select a cell, Enter acts as a drop and Space as a click.
class DataDistributionView : public PlotView {
    Q_OBJECT
public:
    explicit DataDistributionView(QWidget* parent = nullptr);

    /// Sets the data to display. With empty \p counts the view is not editable.
    void setCounts(const gossip::ClassMatrix& counts, const QStringList& workers, const QStringList& classes);
    /// Returns the center of a cell in widget coordinates.
    [[nodiscard]] QPoint cellCenter(int label, int worker) const;

Q_SIGNALS:
    void toggleRequested(int label, int worker);  ///< The user toggled whether the worker holds the class.
    /// The user assigned the class to this worker or to its whole site.
    void assignRequested(int label, int worker, bool toSite);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;

private:
    static constexpr int kHeaderRow = -1;
    struct Cell {
        int worker = 0;  ///< kHeaderRow for the header with the class numbers.
        int label = 0;
        bool operator==(const Cell&) const = default;
    };
    [[nodiscard]] Cell nearestCell(const QPointF& position) const;
    [[nodiscard]] Cell cellOf(int item) const { return {item / m_classCount, item % m_classCount}; }
    [[nodiscard]] int itemOf(const Cell& cell) const { return cell.worker * m_classCount + cell.label; }

    int m_workerCount = 0;
    int m_classCount = 0;
    std::optional<Cell> m_dragSource;  ///< The cell in which the mouse button was pressed.
};

}  // namespace gossip::ui
