// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/heat_map.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr Px kHeatLineHeight(16);  // One line of text.
constexpr Px kMaxRowLabelWidth(72);
constexpr Px kMaxHeatCellSide(26);
constexpr double kMinCellSideForGap = 6.0;  // Cells of at least this many pixels are separated by a gap.
constexpr Px kMaxScaleSwatchWidth(16);

/// Returns n such that labeling every n-th row leaves a line of text for each label.
int rowLabelStride(double side)
{
    return std::max(1, int(std::ceil(kHeatLineHeight * 0.8 / side)));
}

}  // namespace

HeatMap::HeatMap(QWidget* parent)
    : QWidget(parent),
      m_cellText([](int, int) { return QString(); }),
      m_valueText([](double value) { return numberText(value); })
{
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    setFocusPolicy(Qt::TabFocus);
    updateOnThemeChange(this);
}

void HeatMap::setValues(HeatValues values)
{
    const bool sameShape =
        values.rows.size() == m_values.rows.size() && values.columns.size() == m_values.columns.size();
    m_values = std::move(values);
    m_values.cells.resize(std::size_t(rows()) * std::size_t(columns()), NAN);
    setCurrentCell(m_row, m_column);
    if (!sameShape) {
        updateGeometry();
    }
    update();
}

void HeatMap::setTexts(const QString& axes, CellText cellText, std::function<QString(double)> valueText)
{
    if (axes.isEmpty() != m_axes.isEmpty()) {
        updateGeometry();
    }
    m_axes = axes;
    m_cellText = std::move(cellText);
    m_valueText = std::move(valueText);
    setCurrentCell(m_row, m_column);
    update();
}

void HeatMap::setMarked(int index)
{
    m_marked = index;
    update();
}

QString HeatMap::cellText(int row, int column) const
{
    const bool inside = row >= 0 && row < rows() && column >= 0 && column < columns();
    return inside ? m_cellText(row, column) : QString();
}

double HeatMap::scaleMaximum() const
{
    double largest = m_values.maxValue;
    for (const double cell : m_values.cells) {
        largest = m_values.maxValue > 0.0 || !std::isfinite(cell) ? largest : std::max(largest, cell);
    }
    return largest;
}

double HeatMap::rowLabelWidth() const
{
    const QFontMetricsF metrics(uiFont(11));
    double widest = 0.0;
    for (const QString& name : m_values.rows) {
        widest = std::max(widest, metrics.horizontalAdvance(name));
    }
    return std::min<double>(kMaxRowLabelWidth, widest) + 6;
}

double HeatMap::cellSide(double width) const
{
    return std::min<double>(kMaxHeatCellSide, (width - rowLabelWidth() - 2) / std::max(1, columns()));
}

/// Returns the height of the column labels and the axes caption.
double HeatMap::headerHeight() const
{
    return (m_axes.isEmpty() ? 1 : 2) * kHeatLineHeight + 2;
}

QRectF HeatMap::matrixRect() const
{
    const double side = cellSide(width());
    return {rowLabelWidth(), headerHeight(), side * columns(), side * rows()};
}

int HeatMap::heightForWidth(int width) const
{
    return int(std::ceil(headerHeight() + cellSide(width) * rows() + 2 * kHeatLineHeight + 8));
}

QSize HeatMap::sizeHint() const
{
    return {260, heightForWidth(260)};
}

QSize HeatMap::minimumSizeHint() const
{
    return {100, heightForWidth(100)};
}

void HeatMap::paintCells(QPainter& painter) const
{
    const QRectF all = matrixRect();
    const double side = cellSide(width());
    const double gap = side >= kMinCellSideForGap ? 1.0 : 0.0;
    const double largest = scaleMaximum();
    for (int row = 0; row < rows(); ++row) {
        for (int column = 0; column < columns(); ++column) {
            const double value = m_values.cells[std::size_t(row) * std::size_t(columns()) + std::size_t(column)];
            const QRectF cell(all.left() + column * side, all.top() + row * side, side - gap, side - gap);
            // Cells that touch are aligned to whole pixels, so that no background shows between them.
            painter.fillRect(gap > 0.0 ? cell : QRectF(cell.toAlignedRect()),
                             std::isnan(value) ? theme().background : heatColor(largest > 0.0 ? value / largest : 0.0));
        }
    }
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().ink, 1.4));
    if (m_marked >= 0 && m_marked < rows()) {
        painter.drawRect(QRectF(all.left() - 1, all.top() + m_marked * side - 1, all.width(), side));
    }
    if (hasFocus()) {
        painter.setPen(QPen(theme().primary, 2));
        painter.drawRect(QRectF(all.left() + m_column * side - 1, all.top() + m_row * side - 1, side + 1, side + 1));
    }
}

void HeatMap::paintNames(QPainter& painter) const
{
    const QRectF all = matrixRect();
    const double side = cellSide(width());
    const int step = rowLabelStride(side);
    painter.setFont(uiFont(11));
    const QFontMetricsF metrics(painter.font());
    painter.setPen(theme().muted);
    painter.drawText(QRectF(0, 0, width(), kHeatLineHeight), int(Qt::AlignLeft | Qt::AlignVCenter),
                     metrics.elidedText(m_axes, Qt::ElideRight, width()));
    for (int row = 0; row < rows(); row += step) {
        painter.drawText(
            QRectF(0, all.top() + row * side + side / 2 - kHeatLineHeight / 2, all.left() - 6, kHeatLineHeight),
            int(Qt::AlignRight | Qt::AlignVCenter),
            metrics.elidedText(m_values.rows[row], Qt::ElideRight, all.left() - 6));
    }
    double freeFrom = 0.0;
    for (int column = 0; column < columns(); ++column) {
        const double wanted = metrics.horizontalAdvance(m_values.columns[column]);
        const double center = all.left() + (column + 0.5) * side;
        if (center - wanted / 2 < freeFrom || center + wanted / 2 > width()) {
            continue;
        }
        painter.drawText(
            QRectF(center - wanted / 2 - 1, headerHeight() - kHeatLineHeight - 2, wanted + 2, kHeatLineHeight),
            int(Qt::AlignCenter), m_values.columns[column]);
        freeFrom = center + wanted / 2 + 4;
    }
}

void HeatMap::paintScale(QPainter& painter) const
{
    const double top = matrixRect().bottom() + 5;
    painter.setPen(theme().muted);
    const QString low = m_valueText(0.0);
    const QString high = m_valueText(scaleMaximum());
    const double lowWidth = painter.fontMetrics().horizontalAdvance(low) + 6.0;
    const double highWidth = painter.fontMetrics().horizontalAdvance(high) + 8.0;
    const double box =
        std::clamp<double>((width() - lowWidth - highWidth) / double(theme().heat.size()), 4.0, kMaxScaleSwatchWidth);
    double x = std::max(
        0.0, std::min(matrixRect().left(), width() - lowWidth - highWidth - box * double(theme().heat.size())));
    painter.drawText(QRectF(x, top, lowWidth, kHeatLineHeight), int(Qt::AlignLeft | Qt::AlignVCenter), low);
    x += lowWidth;
    for (const QColor& color : theme().heat) {
        painter.fillRect(QRectF(x, top + 3, box, 10), color);
        x += box;
    }
    painter.drawText(QRectF(x + 6, top, width() - x - 6, kHeatLineHeight), int(Qt::AlignLeft | Qt::AlignVCenter), high);
    if (hasFocus()) {
        painter.setPen(theme().ink);
        painter.drawText(QRectF(0, top + kHeatLineHeight, width(), kHeatLineHeight),
                         int(Qt::AlignLeft | Qt::AlignVCenter),
                         QFontMetricsF(painter.font()).elidedText(cellText(m_row, m_column), Qt::ElideRight, width()));
    }
}

void HeatMap::paintEvent(QPaintEvent*)
{
    if (m_values.cells.empty()) {
        return;
    }
    QPainter painter(this);
    paintNames(painter);
    paintCells(painter);
    paintScale(painter);
}

void HeatMap::setCurrentCell(int row, int column)
{
    m_row = std::clamp(row, 0, std::max(0, rows() - 1));
    m_column = std::clamp(column, 0, std::max(0, columns() - 1));
    setAccessibleDescription(cellText(m_row, m_column));
    update();
}

void HeatMap::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return setCurrentCell(m_row, m_column - 1);
    case Qt::Key_Right:
        return setCurrentCell(m_row, m_column + 1);
    case Qt::Key_Up:
        return setCurrentCell(m_row - 1, m_column);
    case Qt::Key_Down:
        return setCurrentCell(m_row + 1, m_column);
    default:
        QWidget::keyPressEvent(event);
    }
}

void HeatMap::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    update();
}

void HeatMap::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    update();
}

bool HeatMap::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const QRectF all = matrixRect();
    const double side = cellSide(width());
    const bool inside = all.contains(help->pos());
    const auto at = [side](double px) { return int(px / side); };
    QToolTip::showText(help->globalPos(),
                       inside ? cellText(at(help->pos().y() - all.top()), at(help->pos().x() - all.left())) : QString(),
                       this);
    return true;
}

}  // namespace gossip::ui
