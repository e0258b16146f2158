// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/plot/plot_view.h"

#include <QStringList>

#include <functional>
#include <vector>

namespace gossip::ui {

/// The matrix that a HeatMapView displays, with its row and column labels.
struct HeatValues {
    QStringList rows;
    QStringList columns;
    std::vector<double> cells;  ///< Row-major; NaN marks an empty cell.
    double maxValue = 0.0;      ///< The value of the strongest color; 0 means the largest cell value.
};

/// Displays a matrix as square colored cells with a color scale below. A tooltip describes each cell.
class HeatMapView : public PlotView {
    Q_OBJECT
public:
    /// Returns the description of a cell, such as "A-1 to B-2: 0.42".
    using CellText = std::function<QString(int row, int column)>;

    explicit HeatMapView(QWidget* parent);

    void setValues(HeatValues values);
    /// \param axes  A short caption above the matrix that explains rows and columns; may be empty.
    void setTexts(const QString& axes, CellText cellText, std::function<QString(double)> valueText);
    [[nodiscard]] const HeatValues& values() const { return m_values; }
    [[nodiscard]] QString cellText(int row, int column) const;

private:
    void showValues();

    HeatValues m_values;
    QString m_axes;
    CellText m_cellText;
    std::function<QString(double)> m_valueText;
};

}  // namespace gossip::ui
