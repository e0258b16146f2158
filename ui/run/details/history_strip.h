// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QPointF>
#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

namespace gossip::ui {

/// A small line chart of one metric of one worker over the run, with its name, its current value and two labeled axes.
/// Points are (run time in seconds, value) in ascending time; NaN marks a gap.
class HistoryStrip : public QWidget {
    Q_OBJECT
public:
    /// \param lowest The bottom of the value axis.
    /// \param highest The top of the value axis. If nullopt, it grows with the data in 1-2-5 steps.
    HistoryStrip(std::function<QColor()> color, double lowest, std::optional<double> highest, QWidget* parent);

    void setTexts(const QString& title, const QString& whatsThis, std::function<QString(double)> valueText);
    void setPoints(std::vector<QPointF> points, double toS);
    /// Marks a time and displays the value at that time. With nullopt, the latest value is displayed.
    void setMarker(std::optional<double> timeS);
    /// Returns the text displayed at the right: the value at the marker or the latest value, or a dash if there is
    /// none.
    [[nodiscard]] QString shownValue() const;
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] std::optional<QPointF> shownPoint() const;
    [[nodiscard]] double axisMaximum() const;
    void paintAxes(QPainter& painter, const QRectF& plot) const;
    void paintLine(QPainter& painter, const QRectF& plot) const;
    [[nodiscard]] QPointF mapToPlot(const QPointF& point, const QRectF& plot) const;
    void updateAccessibleDescription();

    std::function<QColor()> m_color;
    std::function<QString(double)> m_valueText;
    double m_lowest;
    std::optional<double> m_highest;
    QString m_title;
    std::vector<QPointF> m_points;
    double m_toS = 10.0;
    std::optional<double> m_markerS;
};

}  // namespace gossip::ui
