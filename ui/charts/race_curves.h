// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPen>
#include <QPointF>
#include <QString>
#include <QWidget>

#include <gossip/scenario.h>

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

struct HoverValue;

/// What a race's curves run over.
enum class RaceAxis { time, traffic, steps, epochs };

/// Accuracy of every protocol over virtual time, data sent or steps; one line a seed, thin, and named at the end of the
/// first. Wheel zooms, drag pans, double click shows all again; the pointer tells the values below it. The same of runs
/// that have names of their own, and of other quantities.
class RaceCurves : public QWidget {
    Q_OBJECT
public:
    struct Line {
        std::string protocol;  ///< whose colour and dashes it has
        bool named = true;
        std::vector<QPointF> points;    ///< seconds, bytes, steps or epochs, ascending; accuracy 0–1
        QString name = {};              ///< empty: the protocol's
        std::vector<QPointF> raw = {};  ///< as measured, where `points` are smoothed: pale behind them
        bool isSecond = false;          ///< another line has this colour: dots and dashes tell them apart

        [[nodiscard]] QPen pen() const;
    };

    explicit RaceCurves(QWidget* parent = nullptr);
    void setLines(RaceAxis axis, double goal, std::vector<Line> lines);
    /// What lines and goal are measured in.
    void setMetric(gossip::Metric metric);
    /// Another quantity than accuracy, from 0 to the largest there is. \param title  with its unit; empty: accuracy
    void setQuantity(const QString& title);
    /// Equal ways along the axis are equal factors. Until somebody chooses, they are as soon as the lines' lengths
    /// differ so much that the short ones would be squeezed.
    void setLogarithmic(bool logarithmic);
    [[nodiscard]] bool isLogarithmic() const { return m_logarithmic; }
    void draw(QPainter& painter, const QSizeF& size) const;
    /// Places of the lines' names, for what overlaps; px of a widget of this size.
    [[nodiscard]] std::vector<QRectF> labelPlaces(const QSizeF& size) const;
    /// What stands at a place of the axis between 0 (left) and 1, as shown now.
    [[nodiscard]] double valueAt(double share) const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    struct Label {
        const Line* line;
        double y = 0.0;  ///< middle [px]
    };

    [[nodiscard]] QSizeF ownSize() const;  ///< of the widget, in px of the drawing
    [[nodiscard]] QRectF plotIn(const QSizeF& size) const;
    void measure();
    void show(double from, double to);
    [[nodiscard]] double shareOf(double value) const;
    [[nodiscard]] QPointF place(const QPointF& point, const QRectF& plot) const;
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
    double m_goal = 0.0;
    gossip::Metric m_metric = gossip::Metric::accuracy;
    QString m_quantity;     ///< empty: accuracy
    double m_height = 1.0;  ///< value at the plot's top
    std::vector<Line> m_lines;
    double m_least = 1.0;  ///< positive value that a line has, and the largest of all
    double m_most = 1.0;
    bool m_logarithmic = false;
    bool m_isChosen = false;
    double m_from = 0.0;  ///< shown part of the whole, 0–1
    double m_to = 1.0;
    std::optional<double> m_hover;  ///< px
    double m_dragX = 0.0;
};

}  // namespace gossip::ui
