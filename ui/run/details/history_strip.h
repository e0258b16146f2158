// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <QPointF>

#include <functional>
#include <optional>
#include <vector>

namespace gossip::ui {

/// A small line chart of one metric of one worker over the run, with its name, its current value and two labeled axes.
/// Points are (run time in seconds, value) in ascending time; NaN marks a gap.
class HistoryStrip : public PlotView {
    Q_OBJECT
public:
    /// \param highest The top of the value axis. If nullopt, it grows with the data in 1-2-5 steps.
    HistoryStrip(report::ColorRole color, std::optional<double> highest, QWidget* parent);

    void setTexts(const QString& title, const QString& whatsThis, std::function<QString(double)> valueText);
    void setPoints(std::vector<QPointF> points, double toS);
    /// Marks a time and displays the value at that time. With nullopt, the latest value is displayed.
    void setMarker(std::optional<double> timeS);
    /// Returns the text displayed in the title: the value at the marker or the latest value, or a dash if there is
    /// none.
    [[nodiscard]] QString shownValue() const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

private:
    [[nodiscard]] std::optional<QPointF> shownPoint() const;
    void showPoints();

    report::ColorRole m_color;
    std::function<QString(double)> m_valueText;
    std::optional<double> m_highest;
    QString m_title;
    std::vector<QPointF> m_points;
    double m_toS = 10.0;
    std::optional<double> m_markerS;
};

}  // namespace gossip::ui
