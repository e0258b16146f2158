// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/plot/heat_map_view.h"

#include "ui/common/format.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

HeatMapView::HeatMapView(QWidget* parent)
    : PlotView(parent, Height::fitted),
      m_cellText([](int, int) { return QString(); }),
      m_valueText([](double value) { return numberText(value); })
{
    setFocusPolicy(Qt::TabFocus);
    setItemText([this](int item) {
        const int columns = int(m_values.columns.size());
        return cellText(item / columns, item % columns);
    });
}

void HeatMapView::setValues(HeatValues values)
{
    if (values.rows.size() != m_values.rows.size() || values.columns.size() != m_values.columns.size()) {
        setCurrentItem(-1);  // In a matrix of another shape, its number would mean another cell.
    }
    m_values = std::move(values);
    m_values.cells.resize(std::size_t(m_values.rows.size() * m_values.columns.size()), NAN);
    showValues();
}

void HeatMapView::setTexts(const QString& axes, CellText cellText, std::function<QString(double)> valueText)
{
    m_axes = axes;
    m_cellText = std::move(cellText);
    m_valueText = std::move(valueText);
    showValues();
}

QString HeatMapView::cellText(int row, int column) const
{
    const bool inside = row >= 0 && row < m_values.rows.size() && column >= 0 && column < m_values.columns.size();
    return inside ? m_cellText(row, column) : QString();
}

void HeatMapView::showValues()
{
    double largest = m_values.maxValue;
    for (const double cell : m_values.cells) {
        largest = m_values.maxValue > 0.0 || !std::isfinite(cell) ? largest : std::max(largest, cell);
    }
    report::HeatMap map;
    map.columnTitle = literalText(m_axes);
    map.hasSquareCells = true;
    map.legend = {literalText(m_valueText(0.0)), literalText(m_valueText(largest))};
    for (const QString& name : m_values.columns) {
        map.columnNames.push_back(literalText(name));
    }
    int item = 0;
    for (const QString& name : m_values.rows) {
        map.rowNames.push_back(literalText(name));
        for (report::HeatMap::Cell& cell : map.cells.emplace_back(map.columnNames.size())) {
            if (const double value = m_values.cells[std::size_t(item)]; !std::isnan(value)) {
                cell.score = largest > 0.0 ? value / largest : 0.0;
            }
            cell.item = item++;
        }
    }
    setFigure(std::move(map));
    setCurrentItem(std::min(std::max(currentItem(), 0), item - 1));
}

}  // namespace gossip::ui
