// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/axes.h"

#include <QChartView>

#include <optional>
#include <vector>

class QLineSeries;
class QValueAxis;

namespace gossip::ui {

/// Returns the color of \p role in the current theme.
QColor curveColor(report::ColorRole role);

/// A live chart of values over time. Qt Charts draws the lines, which must have no gaps, in front of the axes that all
/// charts share. The names of the lines follow their ends, and move apart if they collide. If the plot is too low for
/// all names, those of the last lines are left out.
class TimeChart : public QChartView {
    Q_OBJECT
public:
    /// \param labelWidth  The room for the labels of lines, in pixels at the default text size.
    /// \param magnification  Enlarges texts and lines beyond the window's text size.
    TimeChart(const QString& name, int labelWidth, double magnification = 1.0, QWidget* parent = nullptr);

    /// \param emptyText  Is shown if the figure has no line.
    void setFigure(report::LineFigure figure, const QString& emptyText = {});
    /// Puts the names beside the plot instead of at the ends of their lines, where they could cover longer lines.
    void setLabelsBeside(bool isBeside) { m_hasLabelsBeside = isBeside; }
    void hideFaultLabels() { m_labelsFaults = false; }  ///< For a chart below another that has them.
    [[nodiscard]] const report::LineFigure& figure() const { return m_figure; }
    /// Draws a vertical line at \p timeS, or removes it.
    void setCursorTime(std::optional<double> timeS);
    /// Returns the name, the value and the time of the point nearest to \p position. It is empty outside the plot.
    [[nodiscard]] QString toolTipAt(const QPointF& position) const;

Q_SIGNALS:
    /// The user has pointed at a time by dragging or with the arrow keys, or has let go of it.
    void timePicked(std::optional<double> timeS);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& exposed) override;
    void drawForeground(QPainter* painter, const QRectF& exposed) override;
    bool viewportEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void placeAxes();
    void updateSeries();
    void showToolTipAt(const QPoint& position);
    [[nodiscard]] FaultLabels faultLabels() const;
    [[nodiscard]] QList<QPointF> seriesPoints(const report::Line& line) const;
    [[nodiscard]] bool hasLabels() const { return m_labelWidth > 0; }
    void drawTargetLabel(QPainter& painter) const;
    void drawOnBackdrop(QPainter& painter, const QPointF& leftCenter, const QString& text) const;
    void drawLineLabels(QPainter& painter) const;
    void drawLineLabel(QPainter& painter, const report::Line& line, double centerY) const;
    [[nodiscard]] double scaled(double pixels) const;
    [[nodiscard]] double pixelsPerPoint() const;
    [[nodiscard]] QRectF plotRect() const;  ///< In pixels.

    int m_labelWidth;
    bool m_hasLabelsBeside = false;
    bool m_labelsFaults = true;
    double m_magnification;
    report::LineFigure m_figure;
    QString m_emptyText;
    Axes m_axes;  ///< Its positions are in points, as in reports. pixelsPerPoint() converts them.
    std::optional<double> m_cursorS;
    QValueAxis* m_timeAxis;
    QValueAxis* m_valueAxis;
    std::vector<QLineSeries*> m_series;
};

}  // namespace gossip::ui
