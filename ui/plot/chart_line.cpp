// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/chart_line.h"

#include <QPen>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {
namespace {

/// Maps a segment to the plot's 0…1 coordinates. Points that the scale cannot show, such as zero on a logarithmic
/// scale, are omitted.
QList<QPointF> toPlotCoordinates(const QList<QPointF>& points, const DrawContext& context)
{
    QList<QPointF> mapped;
    mapped.reserve(points.size());
    for (const QPointF& point : points) {
        const double height = context.toHeight(point.y());
        if (!std::isnan(height)) {
            mapped.append({(point.x() - context.fromS) / (context.toS - context.fromS), height});
        }
    }
    return mapped;
}

void attachSeries(const DrawContext& context, QAbstractSeries* series)
{
    context.chart->addSeries(series);
    series->attachAxis(context.timeAxis);
    series->attachAxis(context.valueAxis);
}

}  // namespace

ChartLine::ChartLine(QString columnName, QString shownLabel, LineStyle lineStyle)
    : column(std::move(columnName)),
      label(std::move(shownLabel)),
      style(std::move(lineStyle))
{}

QPen ChartLine::pen(double scale) const
{
    QColor color = style.color();
    color.setAlphaF(float(style.opacity));
    QPen pen(color, style.width * scale, style.pen, Qt::FlatCap, Qt::BevelJoin);
    return pen;
}

QLineSeries* ChartLine::segmentSeries(std::size_t index, const DrawContext& context)
{
    while (m_series.size() <= index) {
        auto* series = new QLineSeries;
        series->setPen(pen(context.scale));
        attachSeries(context, series);
        m_series.push_back(series);
    }
    return m_series[index];
}

void ChartLine::draw(const DrawContext& context)
{
    const auto segments = buffer.window(context.fromS, context.toS, std::min(maxPoints, context.maxPoints));
    for (std::size_t i = 0; i < segments.size(); ++i) {
        segmentSeries(i, context)->replace(toPlotCoordinates(segments[i], context));
    }
    for (std::size_t i = segments.size(); i < m_series.size(); ++i) {
        if (m_series[i]->count() > 0) {
            m_series[i]->clear();
        }
    }
    const QPen wanted = pen(context.scale);
    for (QLineSeries* series : m_series) {
        if (series->pen() != wanted) {
            series->setPen(wanted);
        }
    }
}

ChartBand::ChartBand(std::function<QColor()> color, double opacity) : m_color(std::move(color)), m_opacity(opacity) {}

void ChartBand::append(double timeS, double lowest, double highest)
{
    const bool gap = std::isnan(lowest) || std::isnan(highest);
    low.append(timeS, gap ? NAN : lowest);
    high.append(timeS, gap ? NAN : highest);
}

void ChartBand::clear()
{
    low.clear();
    high.clear();
}

QAreaSeries* ChartBand::segmentSeries(std::size_t index, const DrawContext& context)
{
    while (m_series.size() <= index) {
        auto* series = new QAreaSeries;
        series->setPen(Qt::NoPen);
        series->setUpperSeries(new QLineSeries(series));
        series->setLowerSeries(new QLineSeries(series));
        attachSeries(context, series);
        m_series.push_back(series);
    }
    return m_series[index];
}

void ChartBand::draw(const DrawContext& context)
{
    const auto lower = low.window(context.fromS, context.toS, std::min(maxPoints, context.maxPoints));
    const auto upper = high.window(context.fromS, context.toS, std::min(maxPoints, context.maxPoints));
    QColor tint = m_color();
    tint.setAlphaF(float(m_opacity));
    for (std::size_t i = 0; i < lower.size(); ++i) {
        QAreaSeries* series = segmentSeries(i, context);
        series->lowerSeries()->replace(toPlotCoordinates(lower[i], context));
        series->upperSeries()->replace(toPlotCoordinates(upper[i], context));
    }
    for (std::size_t i = 0; i < m_series.size(); ++i) {
        m_series[i]->setVisible(i < lower.size());
        if (m_series[i]->color() != tint) {
            m_series[i]->setColor(tint);
        }
    }
}

}  // namespace gossip::ui
