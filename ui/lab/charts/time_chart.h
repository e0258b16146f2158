// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/run_texts.h"

#include <QChartView>
#include <QPen>

#include <optional>
#include <vector>

class QLineSeries;
class QValueAxis;

namespace gossip::ui {

/// Everything that a TimeChart draws. Times are seconds on the run's clock.
struct ChartContent {
    struct Line {
        QList<QPointF> points;
        QPen pen;
        QString label;  ///< Written at the end of the line. If labels collide, those of later lines have priority.
        bool isBackground = false;  ///< If true, the line may leave the chart instead of flattening the others.
        bool hasKey = false;  ///< If true, a sample of the pen precedes the label, for lines that end close together.
    };
    enum class Scale { percent, linear, logarithmic };

    Scale scale = Scale::linear;
    double endS = 1.0;
    std::vector<Line> lines;  ///< Later lines are drawn on top.
    QPolygonF band;           ///< A shaded area behind the lines.
    std::vector<RunMark> marks;
    QString emptyText;  ///< Shown if there is no line.
};

/// A live chart of values over time. Qt Charts draws the lines, and this class adds the axes, marks and labels.
class TimeChart : public QChartView {
    Q_OBJECT
public:
    /// \param labelWidth  The room for the labels of lines and, if it is not 0, a row for those of marks. It is in
    /// pixels at the default text size.
    /// \param magnification  Enlarges texts and lines beyond the window's text size.
    TimeChart(const QString& name, int labelWidth, double magnification = 1.0, QWidget* parent = nullptr);

    void setContent(ChartContent content);
    [[nodiscard]] const ChartContent& content() const { return m_content; }
    void setCursorTime(std::optional<double> timeS);

Q_SIGNALS:
    /// The user has pointed at a time by dragging or with the arrow keys, or has let go of it.
    void timePicked(std::optional<double> timeS);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& exposed) override;
    void drawForeground(QPainter* painter, const QRectF& exposed) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void fitRange();
    void updateSeries();
    void drawAxes(QPainter& painter) const;
    void drawMarks(QPainter& painter) const;
    void drawLineLabels(QPainter& painter) const;
    [[nodiscard]] double scaled(double pixels) const;
    [[nodiscard]] QRectF plotRect() const;
    [[nodiscard]] double axisValue(double value) const;
    [[nodiscard]] QPointF positionOf(const QPointF& point) const;

    int m_labelWidth;
    double m_magnification;
    ChartContent m_content;
    double m_low = 0.0;
    double m_high = 1.0;
    std::optional<double> m_cursorS;
    QValueAxis* m_timeAxis;
    QValueAxis* m_valueAxis;
    std::vector<QLineSeries*> m_series;
};

}  // namespace gossip::ui
