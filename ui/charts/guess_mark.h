// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/look/theme.h"

#include <QSlider>
#include <QtCharts/QChartView>

#include <optional>
#include <vector>

namespace gossip::ui {

class TimeAxis;

/// A guess that is dragged over a chart of 0–100 %, by mouse or keys; later what was measured stands beside it.
///
/// A slider for whoever cannot see it. Lies over the plot, wherever that goes, and leaves the rest of the chart to the
/// chart.
class GuessMark : public QSlider {
    Q_OBJECT
public:
    /// \param view  whose vertical axis goes from 0 to 100; becomes the parent
    GuessMark(QChartView* view, const TimeAxis* time);

    /// From now on the guess is a line that is drawn from 0 to \p untilS, level at first; value() is its end. 0: a
    /// mark.
    void setDrawn(double untilS);
    [[nodiscard]] const std::vector<int>& course() const { return m_course; }  ///< [%] at even times; empty: a mark

    void setColor(QColor Theme::*color) { m_color = color; }  ///< that of the line which is guessed
    /// A locked guess can be seen but no longer moved.
    void setLocked(bool locked);
    /// \param percent  what was measured; empty: not yet
    void setTruth(std::optional<double> percent);
    /// Where the guess is taken hold of, in this widget.
    [[nodiscard]] QRect flag() const { return m_flag; }

protected:
    void sliderChange(SliderChange change) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void follow(const QRectF& plot);
    void arrange();
    void drawTo(const QPointF& place);
    [[nodiscard]] QPolygonF line() const;
    [[nodiscard]] double xOf(std::size_t point) const;
    [[nodiscard]] int percentAt(double y) const;
    [[nodiscard]] double yOf(double percent) const;
    [[nodiscard]] QRect flagAt(double percent, const QString& text, bool above) const;
    [[nodiscard]] QString guessText() const;
    [[nodiscard]] QString truthText() const;

    const TimeAxis* m_time;
    QColor Theme::*m_color = &Theme::primary;
    double m_untilS = 0.0;
    std::vector<int> m_course;
    QPointF m_pen;  ///< where drawing has got to
    std::optional<double> m_truth;
    QRect m_flag;
    QRect m_truthFlag;
    double m_grabbed = 0.0;  ///< px between the pointer and the line
};

}  // namespace gossip::ui
