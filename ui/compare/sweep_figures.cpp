// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/sweep_figures.h"

#include "ui/plot/plot_view.h"

#include <gossip/report/dash_pattern.h>

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace gossip::ui {

// lupdate takes a qualified return type for the context of the texts in a function.
using report::HeatMap;
using report::LineFigure;

namespace {

struct SweepFiguresTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::SweepFiguresTr)
};

using WorstAndBest = std::pair<double, double>;

/// Returns zeros if no setting has a value.
WorstAndBest sweepRange(const SweepTable& table, int metric)
{
    std::vector<double> values;
    for (const SweepPoint& point : table.points) {
        if (const std::optional<double> value = sweepValue(point, metric)) {
            values.push_back(*value);
        }
    }
    if (values.empty()) {
        return {};
    }
    const auto [low, high] = std::ranges::minmax(values);
    return table.metrics[std::size_t(metric)].moreIsBetter ? WorstAndBest(low, high) : WorstAndBest(high, low);
}

/// Returns the best setting for each value of `down` and of `across`. With a single axis, the first index is 0.
std::map<int, std::map<int, int>> bestByPlace(const SweepTable& table, const SweepChartOptions& choice)
{
    const double sign = table.metrics[std::size_t(choice.metric)].moreIsBetter ? 1.0 : -1.0;
    std::map<int, std::map<int, int>> places;
    for (std::size_t i = 0; i < table.points.size(); ++i) {
        const SweepPoint& point = table.points[i];
        const int column = point.valueIndices[std::size_t(choice.across)];
        const int row = choice.down == choice.across ? 0 : point.valueIndices[std::size_t(choice.down)];
        if (row >= 0 && column >= 0) {
            int& best = places[row].try_emplace(column, int(i)).first->second;
            const std::optional<double> value = sweepValue(point, choice.metric);
            const std::optional<double> before = sweepValue(table.points[std::size_t(best)], choice.metric);
            best = value && (!before || sign * *value > sign * *before) ? int(i) : best;
        }
    }
    return places;
}

report::Axis sweepMetricAxis(const SweepChartMetric& metric)
{
    return {literalText(metric.isSeconds ? metric.name + QLatin1String(" [s]") : metric.name), metric.isPercent,
            metric.isBytes};
}

HeatMap sweepHeatMap(const SweepTable& table, const SweepChartOptions& choice)
{
    const SweepAxis& across = table.axes[std::size_t(choice.across)];
    const SweepAxis& down = table.axes[std::size_t(choice.down)];
    const SweepChartMetric& metric = table.metrics[std::size_t(choice.metric)];
    const auto [worst, best] = sweepRange(table, choice.metric);
    HeatMap map{literalText(metric.name), literalText(down.name), literalText(across.name), {}, {}, {}};
    for (const QString& value : across.values) {
        map.columnNames.push_back(literalText(value));
    }
    for (const QString& value : down.values) {
        map.rowNames.push_back(literalText(value));
        map.cells.emplace_back(map.columnNames.size());
    }
    for (const auto& [row, columns] : bestByPlace(table, choice)) {
        for (const auto& [column, index] : columns) {
            const SweepPoint& point = table.points[std::size_t(index)];
            const std::optional<gossip::SeedStats>& stats = point.metrics[std::size_t(choice.metric)];
            HeatMap::Cell& cell = map.cells[std::size_t(row)][std::size_t(column)];
            cell = {.isBest = point.isBest, .item = index};
            if (const std::optional<double> value = sweepValue(point, choice.metric)) {
                cell.text = literalText(sweepStatsText(*stats, metric));
                cell.score = report::sharePosition(worst, best, *value);
                map.legend = {literalText(metric.text(worst)), literalText(metric.text(best))};
            } else {
                cell.text = literalText(!table.hasTargetMetrics ? QStringLiteral("–")
                                        : stats ? SweepFiguresTr::tr("%1 of %2 seeds").arg(stats->count).arg(point.runs)
                                                : SweepFiguresTr::tr("not reached"));
            }
        }
    }
    return map;
}

/// Returns an empty line for one value of an axis. Protocols keep their usual style.
report::Line sweepLine(const SweepAxis& axis, std::size_t value)
{
    using report::ColorRole;
    constexpr std::array kColors{ColorRole::gossip, ColorRole::allReduce, ColorRole::server, ColorRole::localSgd};
    const std::vector<double> dashes[] = {{}, {4, 2}, {1, 2}};
    const QString& text = axis.values[qsizetype(value)];
    if (!axis.protocols.empty()) {
        return {literalText(text),
                report::colorRoleOf(axis.protocols[value]),
                {},
                false,
                dashPatternOf(axis.protocols[value])};
    }
    return {literalText(axis.name + QLatin1Char(' ') + text),
            kColors[value % kColors.size()],
            {},
            false,
            dashes[value % 3]};
}

LineFigure sweepLines(const SweepTable& table, const SweepChartOptions& choice)
{
    const SweepAxis& across = table.axes[std::size_t(choice.across)];
    const SweepChartMetric& metric = table.metrics[std::size_t(choice.metric)];
    LineFigure chart{literalText(metric.name),
                     {.title = literalText(across.name), .minimum = -0.03, .maximum = 1.03},
                     sweepMetricAxis(metric),
                     {}};
    for (qsizetype i = 0; i < across.values.size(); ++i) {
        const double at = across.numbers.empty() ? double(i) / double(std::max<qsizetype>(1, across.values.size() - 1))
                                                 : report::sharePosition(across.numbers.front(), across.numbers.back(),
                                                                         across.numbers[std::size_t(i)]);
        chart.x.ticks.push_back({at, literalText(across.values[i])});
    }
    for (const auto& [row, columns] : bestByPlace(table, choice)) {
        report::Line line = choice.down == choice.across
                                ? report::Line{{}, report::ColorRole::primary, {}}
                                : sweepLine(table.axes[std::size_t(choice.down)], std::size_t(row));
        for (const auto& [column, index] : columns) {
            const SweepPoint& point = table.points[std::size_t(index)];
            if (const std::optional<double> value = sweepValue(point, choice.metric)) {
                const double x = chart.x.ticks[std::size_t(column)].at;
                line.points.push_back({x, *value, point.metrics[std::size_t(choice.metric)]->interval});
                chart.marks.push_back({.x = x,
                                       .y = *value,
                                       .shape = point.isBest ? report::Mark::Shape::ring : report::Mark::Shape::dot,
                                       .colorRole = line.colorRole,
                                       .item = index,
                                       .line = int(chart.lines.size())});
            }
        }
        chart.lines.push_back(std::move(line));
    }
    return chart;
}

/// Plots traffic against time, with accuracy as color. The settings on the Pareto front are ringed and labeled.
LineFigure sweepParetoChart(const SweepTable& table)
{
    enum { time, traffic, accuracy };
    const auto axisOf = [&table](int metric) {
        const auto [high, low] = sweepRange(table, metric);
        const double margin = 0.15 * std::max(high - low, 0.1 * high);
        report::Axis axis = sweepMetricAxis(table.metrics[std::size_t(metric)]);
        axis.minimum = std::max(0.0, low - margin);
        axis.maximum = high + margin;
        return axis;
    };
    const auto [worst, best] = sweepRange(table, accuracy);
    const SweepChartMetric& color = table.metrics[accuracy];
    LineFigure chart{literalText(SweepFiguresTr::tr("Time, traffic and accuracy (ringed: Pareto front)")),
                     axisOf(time),
                     axisOf(traffic),
                     {}};
    chart.legend = {literalText(color.name + QLatin1Char(' ') + color.text(worst)), literalText(color.text(best))};
    for (std::size_t i = 0; i < table.points.size(); ++i) {
        const SweepPoint& point = table.points[i];
        if (!sweepValue(point, time) || !sweepValue(point, traffic) || !sweepValue(point, accuracy)) {
            continue;
        }
        QStringList values;
        for (std::size_t axis = 0; point.isOnFront && axis < table.axes.size(); ++axis) {
            if (point.valueIndices[axis] >= 0) {
                values << table.axes[axis].values[point.valueIndices[axis]];
            }
        }
        chart.marks.insert(point.isOnFront ? chart.marks.end() : chart.marks.begin(),
                           {.x = *sweepValue(point, time),
                            .y = *sweepValue(point, traffic),
                            .shape = point.isOnFront ? report::Mark::Shape::ring : report::Mark::Shape::dot,
                            .heat = report::sharePosition(worst, best, *sweepValue(point, accuracy)),
                            .label = literalText(values.join(QStringLiteral(" · "))),
                            .item = int(i)});
    }
    return chart;
}

}  // namespace

std::optional<double> sweepValue(const SweepPoint& point, int metric)
{
    const std::optional<gossip::SeedStats>& stats = point.metrics[std::size_t(metric)];
    return stats && stats->count >= point.runs ? std::optional(stats->mean) : std::nullopt;
}

QString sweepStatsText(const gossip::SeedStats& stats, const SweepChartMetric& metric)
{
    return stats.interval && stats.maximum > stats.minimum
               ? QStringLiteral("%1 ± %2").arg(metric.text(stats.mean), metric.text(stats.interval->high - stats.mean))
               : metric.text(stats.mean);
}

report::Figure sweepFigure(const SweepTable& table, const SweepChartOptions& choice)
{
    if (choice.chart == SweepChart::map) {
        return sweepHeatMap(table, choice);
    }
    return choice.chart == SweepChart::lines ? sweepLines(table, choice) : sweepParetoChart(table);
}

}  // namespace gossip::ui
