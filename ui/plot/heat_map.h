// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <QWidget>

#include <functional>
#include <vector>

namespace gossip::ui {

/// The matrix that a HeatMap displays, with its row and column labels.
struct HeatValues {
    QStringList rows;
    QStringList columns;
    std::vector<double> cells;  ///< Row-major; NaN marks an empty cell.
    double maxValue = 0.0;      ///< The value of the strongest color; 0 means the largest cell value.
};

/// Displays a matrix as square colored cells with a color scale below. A cell's description appears in a tooltip and,
/// during keyboard navigation with the arrow keys, below the matrix. If space is short, only some rows and columns are
/// labeled.
class HeatMap : public QWidget {
    Q_OBJECT
public:
    /// Returns the description of a cell, such as "A-1 to B-2: 0.42".
    using CellText = std::function<QString(int row, int column)>;

    explicit HeatMap(QWidget* parent);

    void setValues(HeatValues values);
    /// \param axes  A short caption above the matrix that explains rows and columns; may be empty.
    void setTexts(const QString& axes, CellText cellText, std::function<QString(double)> valueText);
    /// Outlines the row \p index; -1 removes the outline.
    void setMarked(int index);
    [[nodiscard]] const HeatValues& values() const { return m_values; }
    [[nodiscard]] QString cellText(int row, int column) const;
    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    [[nodiscard]] int rows() const { return int(m_values.rows.size()); }
    [[nodiscard]] int columns() const { return int(m_values.columns.size()); }
    [[nodiscard]] double scaleMaximum() const;
    [[nodiscard]] double rowLabelWidth() const;
    [[nodiscard]] double cellSide(double width) const;
    [[nodiscard]] double headerHeight() const;
    [[nodiscard]] QRectF matrixRect() const;
    void paintCells(QPainter& painter) const;
    void paintNames(QPainter& painter) const;
    void paintScale(QPainter& painter) const;
    void setCurrentCell(int row, int column);

    HeatValues m_values;
    QString m_axes;
    CellText m_cellText;
    std::function<QString(double)> m_valueText;
    int m_marked = -1;
    int m_row = 0;
    int m_column = 0;
};

}  // namespace gossip::ui
