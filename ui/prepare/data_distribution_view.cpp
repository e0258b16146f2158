// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/prepare/data_distribution_view.h"

#include "ui/common/theme/theme.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kWorkerLabelWidth(48);   // px
constexpr Px kClassHeaderHeight(18);  // px
constexpr Px kLegendHeight(30);       // px
constexpr Px kRowHeight(20);          // px
constexpr int kMaxLabeledRows = 16;   // With more rows, there is no space for labels.
constexpr Px kClassNumberWidth(16);

}  // namespace

DataDistributionView::DataDistributionView(QWidget* parent) : QWidget(parent)
{
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setSizePolicy(policy);
    setAccessibleName(tr("Picture of how the data are spread over the workers"));
}

void DataDistributionView::setCounts(const gossip::ClassMatrix& counts, const QStringList& workers,
                                     const QStringList& classes)
{
    m_counts = counts;
    m_workers = workers;
    m_classes = classes;
    m_maxCount = 0;
    for (const auto& row : counts) {
        for (const std::uint32_t count : row) {
            m_maxCount = std::max(m_maxCount, count);
        }
    }
    m_dragSource.reset();
    setFocusPolicy(counts.empty() ? Qt::NoFocus : Qt::StrongFocus);
    setCursor(counts.empty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    updateGeometry();
    update();
}

bool DataDistributionView::showsRowLabels() const
{
    return m_counts.size() <= std::size_t(kMaxLabeledRows);
}

double DataDistributionView::rowHeight() const
{
    return showsRowLabels() ? kRowHeight : kRowHeight * kMaxLabeledRows / double(m_counts.size());
}

QSize DataDistributionView::sizeHint() const
{
    return {280, int(kClassHeaderHeight + kLegendHeight + rowHeight() * double(m_counts.size()))};
}

QSize DataDistributionView::minimumSizeHint() const
{
    return {180, sizeHint().height()};
}

QRectF DataDistributionView::gridRect() const
{
    const double left = showsRowLabels() ? kWorkerLabelWidth : 0.0;
    return {left, kClassHeaderHeight, width() - left, rowHeight() * double(m_counts.size())};
}

void DataDistributionView::paintCells(QPainter& painter) const
{
    const QRectF area = gridRect();
    const double columnWidth = area.width() / double(std::max<qsizetype>(1, m_classes.size()));
    const double gap = showsRowLabels() ? 1.0 : 0.0;
    for (std::size_t worker = 0; worker < m_counts.size(); ++worker) {
        const double top = area.top() + double(worker) * rowHeight();
        for (std::size_t label = 0; label < m_counts[worker].size(); ++label) {
            const std::uint32_t count = m_counts[worker][label];
            const QRectF cell(area.left() + double(label) * columnWidth, top, columnWidth - gap, rowHeight() - gap);
            painter.fillRect(cell, count == 0 ? theme().background : heatColor(double(count) / double(m_maxCount)));
        }
        if (showsRowLabels() && int(worker) < m_workers.size()) {
            painter.setPen(theme().muted);
            const QString name =
                painter.fontMetrics().elidedText(m_workers[int(worker)], Qt::ElideRight, int(kWorkerLabelWidth) - 6);
            painter.drawText(QRectF(0, top, kWorkerLabelWidth - 6, rowHeight()), int(Qt::AlignRight | Qt::AlignVCenter),
                             name);
        }
    }
}

void DataDistributionView::paintEvent(QPaintEvent*)
{
    if (m_counts.empty()) {
        return;
    }
    QPainter painter(this);
    painter.setFont(uiFont(11));
    const QRectF area = gridRect();
    const double columnWidth = area.width() / double(std::max<qsizetype>(1, m_classes.size()));
    painter.setPen(theme().muted);
    // Columns are labeled with class numbers because names would not fit. The tooltip and help text give the names.
    const int every = std::max(1, int(kClassNumberWidth / std::max(1.0, columnWidth)) + 1);
    for (int label = 0; label < m_classes.size(); label += columnWidth < kClassNumberWidth ? every : 1) {
        painter.drawText(QRectF(area.left() + label * columnWidth - 10, 0, columnWidth + 20, kClassHeaderHeight),
                         int(Qt::AlignCenter), QString::number(label));
    }
    paintCells(painter);
    paintMarks(painter);
    painter.setPen(theme().muted);

    const double top = area.bottom() + 8;
    const double boxes = double(theme().heat.size());
    painter.drawText(QRectF(0, top, width(), 18), int(Qt::AlignLeft | Qt::AlignVCenter), tr("none"));
    const double left = painter.fontMetrics().horizontalAdvance(tr("none")) + 6.0;
    painter.fillRect(QRectF(left, top + 4, 14, 10), theme().background);
    for (int i = 0; i < int(boxes); ++i) {
        painter.fillRect(QRectF(left + 16.0 + i * 14.0, top + 4, 14, 10), theme().heat[std::size_t(i)]);
    }
    painter.drawText(QRectF(left + 22.0 + boxes * 14.0, top, width(), 18), int(Qt::AlignLeft | Qt::AlignVCenter),
                     tr("%1 pictures").arg(QLocale().toString(m_maxCount)));
}

std::optional<DataDistributionView::Cell> DataDistributionView::cellAt(const QPoint& position) const
{
    const bool isIn = !m_counts.empty() && !m_classes.isEmpty() && gridRect().contains(position);
    return isIn ? std::optional(nearestCell(position)) : std::nullopt;
}

/// Returns the cell nearest to any position. Positions above the grid map to the header row.
DataDistributionView::Cell DataDistributionView::nearestCell(const QPoint& position) const
{
    const QRectF area = gridRect();
    const double row = (position.y() - area.top()) / rowHeight();
    const double column = (position.x() - area.left()) / area.width() * double(m_classes.size());
    return {row < 0.0 ? kHeaderRow : std::min(int(row), int(m_counts.size()) - 1),
            std::clamp(int(column), 0, int(m_classes.size()) - 1)};
}

QRectF DataDistributionView::rectOf(const Cell& cell) const
{
    const QRectF area = gridRect();
    const double width = area.width() / double(std::max<qsizetype>(1, m_classes.size()));
    return {area.left() + cell.label * width, area.top() + cell.worker * rowHeight(), width, rowHeight()};
}

QPoint DataDistributionView::cellCenter(int label, int worker) const
{
    return rectOf({worker, label}).center().toPoint();
}

/// Outlines the drop target during a drag, and otherwise the cell with keyboard focus.
void DataDistributionView::paintMarks(QPainter& painter) const
{
    painter.setBrush(Qt::NoBrush);
    if (m_dragSource && m_dragSource->worker != m_dragTarget.worker && m_dragTarget.worker != kHeaderRow) {
        painter.setPen(QPen(theme().primary, 2.0));
        painter.drawRect(rectOf({m_dragTarget.worker, m_dragSource->label}));
    } else if (hasFocus()) {
        painter.setPen(QPen(theme().primary, 1.6));
        painter.drawRect(rectOf(m_current));
    }
}

void DataDistributionView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || m_counts.empty()) {
        return;
    }
    const Cell pressed = nearestCell(event->pos());
    if (pressed.worker != kHeaderRow && !cellAt(event->pos())) {
        return;
    }
    m_dragSource = m_dragTarget = pressed;
    if (pressed.worker != kHeaderRow) {
        m_current = pressed;
    }
    update();
}

void DataDistributionView::mouseMoveEvent(QMouseEvent* event)
{
    if (m_dragSource) {
        m_dragTarget = nearestCell(event->pos());
        update();
    }
}

void DataDistributionView::mouseReleaseEvent(QMouseEvent* event)
{
    if (const auto dragged = std::exchange(m_dragSource, std::nullopt); dragged && event->button() == Qt::LeftButton) {
        if (m_dragTarget == *dragged && m_dragTarget.worker != kHeaderRow) {
            Q_EMIT toggleRequested(dragged->label, dragged->worker);
        } else if (m_dragTarget.worker != dragged->worker && m_dragTarget.worker != kHeaderRow) {
            Q_EMIT assignRequested(dragged->label, m_dragTarget.worker, event->modifiers().testFlag(Qt::ShiftModifier));
        }
        update();
    }
}

void DataDistributionView::keyPressEvent(QKeyEvent* event)
{
    const std::pair<int, Cell> steps[] = {
        {Qt::Key_Left, {0, -1}}, {Qt::Key_Right, {0, 1}}, {Qt::Key_Up, {-1, 0}}, {Qt::Key_Down, {1, 0}}};
    for (const auto& [key, step] : steps) {
        if (event->key() == key) {
            m_current = {std::clamp(m_current.worker + step.worker, 0, std::max(0, int(m_counts.size()) - 1)),
                         std::clamp(m_current.label + step.label, 0, std::max(0, int(m_classes.size()) - 1))};
            setAccessibleDescription(cellText(cellCenter(m_current.label, m_current.worker)));
            return update();
        }
    }
    if (event->key() == Qt::Key_Space && !m_counts.empty()) {
        return Q_EMIT toggleRequested(m_current.label, m_current.worker);
    }
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && !m_counts.empty()) {
        return Q_EMIT assignRequested(m_current.label, m_current.worker,
                                      event->modifiers().testFlag(Qt::ShiftModifier));
    }
    QWidget::keyPressEvent(event);
}

void DataDistributionView::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    update();
}

void DataDistributionView::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    update();
}

QString DataDistributionView::cellText(const QPoint& position) const
{
    const std::optional<Cell> cell = cellAt(position);
    return !cell ? QString()
                 : tr("%1: %2 pictures of %3 (class %4)")
                       .arg(m_workers.value(cell->worker),
                            QLocale().toString(m_counts[std::size_t(cell->worker)][std::size_t(cell->label)]),
                            m_classes.value(cell->label))
                       .arg(cell->label);
}

bool DataDistributionView::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space) {
        event->accept();  // Here Space toggles a class instead of pausing the run.
        return true;
    }
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), cellText(help->pos()), this);
    return true;
}

}  // namespace gossip::ui
