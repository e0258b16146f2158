// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/theme.h"

#include <QSlider>
#include <QtCharts/QChartView>

#include <optional>
#include <vector>

namespace gossip::ui {

class TimeAxis;

/// A marker that the student drags over a 0–100 % chart, with the mouse or the keys, to make a guess. The measured
/// value is later shown next to it.
/// It is a QSlider so that screen readers can operate it. It follows the chart's plot area and passes input outside the
/// marker on to the chart.
class GuessMark : public QSlider {
    Q_OBJECT
public:
    /// \param view A chart whose vertical axis runs from 0 to 100. Its viewport becomes the parent.
    GuessMark(QChartView* view, const TimeAxis* time);

    /// Makes the guess a curve that the student draws from time 0 to \p untilS. The curve is flat at first, and value()
    /// is its end. An \p untilS of 0 selects a single marker.
    void setCurveDuration(double untilS);
    /// Percentages at evenly spaced times; empty for a single marker.
    [[nodiscard]] const std::vector<int>& curve() const { return m_curve; }

    void setColor(QColor Theme::*color) { m_color = color; }  ///< Sets the theme color of the chart line being guessed.
    /// A locked guess can be seen but no longer moved.
    void setLocked(bool locked);
    /// Shows the measured value, in percent, or hides it if \p percent is nullopt.
    void setMeasuredValue(std::optional<double> percent);
    /// Returns the rectangle of the flag by which the guess is dragged, in widget coordinates.
    [[nodiscard]] QRect flag() const { return m_flag; }

protected:
    void sliderChange(SliderChange change) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    void onPlotAreaChanged(const QRectF& plot);
    void updateFlags();
    void drawTo(const QPointF& position);
    [[nodiscard]] QPolygonF line() const;
    [[nodiscard]] double xOf(std::size_t point) const;
    [[nodiscard]] int percentAt(double y) const;
    [[nodiscard]] double yOf(double percent) const;
    [[nodiscard]] QRect flagAt(double percent, const QString& text, bool above) const;
    [[nodiscard]] QString guessText() const;
    [[nodiscard]] QString measuredText() const;

    const TimeAxis* m_time;
    QColor Theme::*m_color = &Theme::primary;
    double m_untilS = 0.0;
    std::vector<int> m_curve;
    QPointF m_pen;  ///< The last pointer position while drawing.
    std::optional<double> m_measured;
    QRect m_flag;
    QRect m_measuredFlag;
    double m_grabOffset = 0.0;  ///< Vertical distance between the pointer and the line, in pixels.
};

}  // namespace gossip::ui
