// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/series_buffer.h"

#include <QColor>
#include <QString>
#include <QtCharts/QAreaSeries>
#include <QtCharts/QChart>
#include <QtCharts/QLineSeries>
#include <QtCharts/QValueAxis>

#include <functional>
#include <memory>

namespace gossip::ui {

/// The appearance of a curve. The color is queried on every redraw, so that theme changes take effect.
struct LineStyle {
    std::function<QColor()> color;
    double width = 2.0;  ///< Pixels at scale 1.
    Qt::PenStyle pen = Qt::SolidLine;
    double opacity = 1.0;
};

/// The chart and coordinate mapping that a curve is drawn with. The axes stay fixed at 0…1 and points are mapped to
/// that range, because changing an axis would make Qt Charts recompute every series.
struct DrawContext {
    QChart* chart = nullptr;
    QValueAxis* timeAxis = nullptr;
    QValueAxis* valueAxis = nullptr;
    double fromS = 0.0;
    double toS = 1.0;
    double scale = 1.0;
    /// Limited to the plot's width in pixels; more points would add no detail.
    int maxPoints = SeriesBuffer::kMaxPoints;
    std::function<double(double)> toHeight;  ///< Maps a value to 0…1, or to NaN if it cannot be drawn.
};

/// One curve of a chart: its data and the Qt Charts series that display it, one per gap-free segment.
class ChartLine {
public:
    ChartLine(QString column, QString label, LineStyle style);

    SeriesBuffer buffer;
    QString column;  ///< The column heading in CSV exports and the table view.
    QString label;   ///< Shown at the curve's end and in the hover readout; may be empty.
    LineStyle style;
    bool showEndLabel = true;
    int maxPoints = SeriesBuffer::kMaxPoints;

    /// Adds the curve to the chart, in front of everything attached earlier.
    void attach(const DrawContext& context) { segmentSeries(0, context); }
    /// Updates the series with one replace() per segment. Series that are no longer needed are emptied and kept for
    /// reuse.
    void draw(const DrawContext& context);
    [[nodiscard]] QPen pen(double scale) const;

private:
    QLineSeries* segmentSeries(std::size_t index, const DrawContext& context);

    std::vector<QLineSeries*> m_series;  // Owned by the chart.
};

/// A tinted area between a lower and an upper curve.
class ChartBand {
public:
    ChartBand(std::function<QColor()> color, double opacity);

    SeriesBuffer low;
    SeriesBuffer high;  ///< Has the same times and gaps as `low`.
    int maxPoints = SeriesBuffer::kMaxPoints;

    void append(double timeS, double lowest, double highest);
    void clear();
    void attach(const DrawContext& context) { segmentSeries(0, context); }
    void draw(const DrawContext& context);

private:
    QAreaSeries* segmentSeries(std::size_t index, const DrawContext& context);

    std::function<QColor()> m_color;
    double m_opacity;
    std::vector<QAreaSeries*> m_series;  // Owned by the chart.
};

}  // namespace gossip::ui
