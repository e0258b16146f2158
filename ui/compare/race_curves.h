// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QPen>
#include <QPointF>
#include <QString>
#include <QWidget>

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

struct HoverValue;

/// The quantity on the x axis of RaceCurves.
enum class RaceAxis { time, traffic, steps, epochs };

/// A line chart of each protocol's accuracy over time, data sent, steps or epochs. Each seed has a line: the first is
/// labeled at its end and the others are thin. It can also show named runs and other quantities.
/// The wheel zooms, dragging pans, a double click resets the view, and hovering shows the values under the pointer.
class RaceCurves : public QWidget {
    Q_OBJECT
public:
    /// One curve of the chart.
    struct Line {
        std::string protocol;  ///< Determines the color and the dash pattern.
        bool isLabeled = true;
        std::vector<QPointF> points;    ///< x ascends in seconds, bytes, steps or epochs; an accuracy y is from 0 to 1.
        QString name = {};              ///< If empty, the protocol's name is used.
        std::vector<QPointF> raw = {};  ///< The raw measurements if `points` is smoothed; drawn faintly behind it.
        bool reusesColor = false;       ///< Another line has the same color, so this one is drawn dash-dotted.

        [[nodiscard]] QPen pen() const;
    };

    explicit RaceCurves(QWidget* parent = nullptr);
    void setLines(RaceAxis axis, double targetAccuracy, std::vector<Line> lines);
    /// Sets the accuracy metric of the lines and the target.
    void setMetric(gossip::Metric metric);
    /// Plots a quantity other than accuracy, on an axis from 0 to its maximum.
    /// \param title The quantity with its unit. An empty title selects accuracy.
    void setQuantity(const QString& title);
    /// Switches between a logarithmic and a linear x axis. Until this is called, the axis becomes logarithmic
    /// automatically when the lines differ so much in length that the short ones would be squeezed.
    void setLogarithmic(bool logarithmic);
    [[nodiscard]] bool isLogarithmic() const { return m_logarithmic; }
    void draw(QPainter& painter, const QSizeF& size) const;
    /// Returns the rectangles of the line labels in a widget of the given size, in pixels, for checking overlaps.
    [[nodiscard]] std::vector<QRectF> labelRects(const QSizeF& size) const;
    /// Returns the x value at a fraction of the visible axis, from 0 (left) to 1 (right).
    [[nodiscard]] double valueAt(double share) const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    struct Label {
        const Line* line;
        double y = 0.0;  ///< Vertical center, in pixels.
    };

    [[nodiscard]] QSizeF logicalSize() const;  ///< The widget's size divided by the text scale.
    [[nodiscard]] QRectF plotRect(const QSizeF& size) const;
    void updateRanges();
    void setVisibleRange(double from, double to);
    [[nodiscard]] double axisFractionOf(double value) const;
    [[nodiscard]] QPointF mapToPlot(const QPointF& point, const QRectF& plot) const;
    [[nodiscard]] QPolygonF path(const std::vector<QPointF>& points, const QRectF& plot) const;
    [[nodiscard]] QString nameOf(const Line& line) const;
    [[nodiscard]] QString valueText(double value) const;
    [[nodiscard]] std::vector<Label> labels(const QRectF& plot) const;
    [[nodiscard]] std::vector<HoverValue> valuesAt(double value, const QRectF& plot) const;
    void drawGrid(QPainter& painter, const QRectF& plot) const;
    void drawTicks(QPainter& painter, const QRectF& plot) const;
    void drawLines(QPainter& painter, const QRectF& plot) const;
    void drawLabels(QPainter& painter, const QRectF& plot) const;
    [[nodiscard]] QString tickText(double value) const;
    [[nodiscard]] QString hoverText(double value) const;
    [[nodiscard]] QString axisTitle() const;

    RaceAxis m_axis = RaceAxis::time;
    double m_targetAccuracy = 0.0;
    gossip::Metric m_metric = gossip::Metric::accuracy;
    QString m_quantity;  ///< Empty if accuracy is plotted.
    double m_maxY = 1.0;
    std::vector<Line> m_lines;
    double m_minPositiveX = 1.0;
    double m_maxX = 1.0;
    bool m_logarithmic = false;
    bool m_isScaleExplicit = false;
    double m_from = 0.0;  ///< m_from to m_to is the visible part of the x axis, as fractions from 0 to 1.
    double m_to = 1.0;
    std::optional<double> m_hover;  ///< The pointer's x position, in pixels.
    double m_dragX = 0.0;
};

}  // namespace gossip::ui
