// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/prepare/data_distribution_view.h"

#include <QKeyEvent>
#include <QLocale>
#include <QMouseEvent>

#include <algorithm>
#include <cstdint>
#include <utility>

namespace gossip::ui {

DataDistributionView::DataDistributionView(QWidget* parent) : PlotView(parent, Height::fitted)
{
    setAccessibleName(tr("Distribution of the classes over the workers"));
}

void DataDistributionView::setCounts(const gossip::ClassMatrix& counts, const QStringList& workers,
                                     const QStringList& classes)
{
    m_workerCount = int(counts.size());
    m_classCount = counts.empty() ? 0 : int(counts.front().size());
    std::uint32_t most = 0;
    for (const auto& row : counts) {
        for (const std::uint32_t count : row) {
            most = std::max(most, count);
        }
    }
    report::HeatMap map;
    map.legend = {{"%1", {"0"}}, literalText(tr("%1 images").arg(QLocale().toString(most)))};
    for (int label = 0; label < m_classCount; ++label) {  // Names would not fit; the tooltip gives them.
        map.columnNames.push_back({"%1", {std::to_string(label)}});
    }
    for (int worker = 0; worker < m_workerCount; ++worker) {
        map.rowNames.push_back(literalText(workers.value(worker)));
        std::vector<report::HeatMap::Cell>& cells = map.cells.emplace_back();
        for (const std::uint32_t count : counts[std::size_t(worker)]) {
            cells.push_back({.score = count > 0 ? std::optional(double(count) / most) : std::nullopt,
                             .item = itemOf({worker, int(cells.size())})});
        }
    }
    setFigure(std::move(map));
    setItemText([this, counts, workers, classes](int item) {
        const Cell cell = cellOf(item);
        return tr("%1: %2 images of %3 (class %4)")
            .arg(workers.value(cell.worker),
                 QLocale().toString(counts[std::size_t(cell.worker)][std::size_t(cell.label)]),
                 classes.value(cell.label), QString::number(cell.label));
    });
    if (m_classCount > 0) {  // The grid is emptied before each update, which must not move the cursor.
        setCurrentItem(std::clamp(currentItem(), 0, m_workerCount * m_classCount - 1));
    }
    m_dragSource.reset();
    setFocusPolicy(counts.empty() ? Qt::NoFocus : Qt::StrongFocus);
    setCursor(counts.empty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
}

/// Returns the cell nearest to any position. Positions above the grid map to the header row.
DataDistributionView::Cell DataDistributionView::nearestCell(const QPointF& position) const
{
    const QRectF& grid = figureLayout().plot;
    const QPointF at = position / pixelsPerPoint() - grid.topLeft();
    return {at.y() < 0.0 ? kHeaderRow : std::min(int(at.y() / grid.height() * m_workerCount), m_workerCount - 1),
            std::clamp(int(at.x() / grid.width() * m_classCount), 0, m_classCount - 1)};
}

QPoint DataDistributionView::cellCenter(int label, int worker) const
{
    const QRectF& grid = figureLayout().plot;
    const QPointF at(grid.width() * (label + 0.5) / m_classCount, grid.height() * (worker + 0.5) / m_workerCount);
    return ((grid.topLeft() + at) * pixelsPerPoint()).toPoint();
}

void DataDistributionView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || m_classCount == 0) {
        return;
    }
    const Cell pressed = nearestCell(event->position());
    if (pressed.worker == kHeaderRow) {
        m_dragSource = pressed;
    } else if (figureLayout().plot.contains(event->position() / pixelsPerPoint())) {
        m_dragSource = pressed;
        setCurrentItem(itemOf(pressed));
    }
}

void DataDistributionView::mouseReleaseEvent(QMouseEvent* event)
{
    if (const auto dragged = std::exchange(m_dragSource, std::nullopt); dragged && event->button() == Qt::LeftButton) {
        const Cell target = nearestCell(event->position());
        if (target == *dragged && target.worker != kHeaderRow) {
            Q_EMIT toggleRequested(dragged->label, dragged->worker);
        } else if (target.worker != dragged->worker && target.worker != kHeaderRow) {
            Q_EMIT assignRequested(dragged->label, target.worker, event->modifiers().testFlag(Qt::ShiftModifier));
        }
    }
}

void DataDistributionView::keyPressEvent(QKeyEvent* event)
{
    if (m_classCount > 0) {
        const Cell cell = cellOf(currentItem());
        if (event->key() == Qt::Key_Space) {
            return Q_EMIT toggleRequested(cell.label, cell.worker);
        }
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
            return Q_EMIT assignRequested(cell.label, cell.worker, event->modifiers().testFlag(Qt::ShiftModifier));
        }
    }
    PlotView::keyPressEvent(event);
}

bool DataDistributionView::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space) {
        event->accept();  // Here Space toggles a class instead of pausing the run.
        return true;
    }
    return PlotView::event(event);
}

}  // namespace gossip::ui
