// SPDX-License-Identifier: GPL-3.0-or-later
// The figure and the table that compare the settings of a sweep.
#include "report/sweep_report.h"

#include "experiment/sweep_runs.h"
#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/report/dash_pattern.h>
#include <gossip/scenario/key_labels.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxTableRows = 25;
constexpr std::size_t kMaxBars = 12;
constexpr std::size_t kMaxHeatMapColumns = 16;
constexpr std::size_t kMaxHeatMapRows = 24;
constexpr std::size_t kMaxParameterColumns = 3;  // More swept parameters than this share a single column.

/// Returns the metric that the sweep optimized, or the accuracy if no setting reached the target.
SweepMetricInfo displayedSweepMetric(const SweepReportData& view)
{
    const std::vector<SweepMetricInfo> all = sweepMetricsFor(view.scenario);
    const auto wanted = std::find_if(
        all.begin(), all.end(), [&](const SweepMetricInfo& each) { return each.measure == view.plan().goal.best; });
    const SweepMetricInfo& measure = wanted != all.end() ? *wanted : all.front();
    const bool isThere = std::any_of(view.order.begin(), view.order.end(), [&](std::size_t settingIndex) {
        return settingStats(view, settingIndex, measure).has_value();
    });
    return isThere ? measure : all.back();
}

/// Returns the heat map of a grid over two parameters, shaded from the worst to the best value.
HeatMap heatMapOf(const SweepReportData& view, const SweepMetricInfo& measure)
{
    const SweepDimension& across = view.differences[0];
    const SweepDimension& down = view.differences[1];
    const auto names = [](const SweepDimension& difference) {
        std::vector<LocalizedText> all;
        std::transform(difference.values.begin(), difference.values.end(), std::back_inserter(all),
                       [&](const std::string& value) { return valueLabel(difference.key, value); });
        return all;
    };
    HeatMap map{.title = measure.title,
                .rowTitle = keyLabel(down.key),
                .columnTitle = keyLabel(across.key),
                .rowNames = names(down),
                .columnNames = names(across),
                .cells = {down.values.size(), std::vector<HeatMap::Cell>(across.values.size())}};
    double low = std::numeric_limits<double>::infinity();
    double high = -low;
    for (std::size_t settingIndex = 0; settingIndex < view.settings.size(); ++settingIndex) {
        if (const std::optional<SeedStats> figure = settingStats(view, settingIndex, measure)) {
            low = std::min(low, figure->mean);
            high = std::max(high, figure->mean);
        }
    }
    const std::optional<std::size_t> winner = bestSetting(view.plan(), view.settings);
    const bool lessIsBetter = sweep::rankingMetric(view.plan(), measure.measure).sign > 0.0;
    for (std::size_t settingIndex = 0; settingIndex < view.settings.size(); ++settingIndex) {
        if (across.valueIndices[settingIndex] < 0 || down.valueIndices[settingIndex] < 0) {
            continue;
        }
        HeatMap::Cell& cell =
            map.cells[std::size_t(down.valueIndices[settingIndex])][std::size_t(across.valueIndices[settingIndex])];
        cell.text = settingMetricText(view, settingIndex, measure);
        if (const std::optional<SeedStats> figure = settingStats(view, settingIndex, measure)) {
            cell.score = lessIsBetter ? sharePosition(high, low, figure->mean) : sharePosition(low, high, figure->mean);
            cell.isBest = settingIndex == winner;
        }
    }
    return map;
}

/// Returns bars for the best settings. If only one parameter varies, they are ordered by its value.
BarFigure settingBars(const SweepReportData& view, const SweepMetricInfo& measure)
{
    std::vector<std::size_t> shown = view.order;
    shown.resize(std::min(shown.size(), kMaxBars));
    if (view.differences.size() == 1) {
        const std::vector<int>& places = view.differences.front().valueIndices;
        std::sort(shown.begin(), shown.end(), [&](std::size_t a, std::size_t b) { return places[a] < places[b]; });
    }
    BarFigure bars{.title = measure.title, .x = {measure.axis}, .bars = {}};
    for (const std::size_t settingIndex : shown) {
        const std::optional<SeedStats> figure = settingStats(view, settingIndex, measure);
        Bar bar{.name = view.nameOf(settingIndex),
                .colorRole = colorRoleOf(view.runOf(settingIndex).protocol),
                .value = {},
                .label = {}};
        if (figure) {
            bar.value = figure->mean / measure.unit;
            if (figure->interval) {
                bar.interval = {figure->interval->low / measure.unit, figure->interval->high / measure.unit};
            }
        }
        bar.label = settingMetricText(view, settingIndex, measure);
        bars.bars.push_back(std::move(bar));
    }
    if (measure.measure == SweepMeasure::bytesToTarget) {
        useByteUnit(bars);
    }
    return bars;
}

void addFigure(const SweepReportData& view, std::vector<Block>& blocks)
{
    const std::vector<SweepDimension>& differences = view.differences;
    const SweepMetricInfo measure = displayedSweepMetric(view);
    Paragraph note{Paragraph::Kind::note, {}};
    const bool isMap = view.plan().kind == SweepKind::grid && differences.size() == 2 &&
                       differences[0].values.size() <= kMaxHeatMapColumns &&
                       differences[1].values.size() <= kMaxHeatMapRows;
    if (isMap) {
        blocks.emplace_back(FigureRow{{heatMapOf(view, measure)}});
        note.sentences.push_back({GOSSIP_TEXT("Stronger colors are better; a clear winner is outlined."), {}});
    } else {
        blocks.emplace_back(FigureRow{{settingBars(view, measure)}});
        if (view.order.size() > kMaxBars) {
            note.sentences.push_back({GOSSIP_TEXT("The best %1 of %2 settings."),
                                      {std::to_string(kMaxBars), std::to_string(view.order.size())}});
        }
    }
    if (view.plan().seeds.size() > 1) {
        note.sentences.push_back({isMap ? GOSSIP_TEXT("Each value is the mean over the seeds.")
                                        : GOSSIP_TEXT("Bars show the mean over seeds. With three or more seeds, "
                                                      "whiskers show its 95 % confidence interval."),
                                  {}});
    }
    if (!note.sentences.empty()) {
        blocks.emplace_back(std::move(note));
    }
}

/// A metric column of the settings table.
struct SettingMetricColumn {
    LocalizedText title;
    std::optional<SeedStats> ArmResult::*metric;
    std::function<std::string(double)> text;
};

std::vector<SettingMetricColumn> settingColumns(const SweepReportData& view)
{
    using Setting = ArmResult;
    const auto bytes = [&view](const char* title, std::optional<SeedStats> Setting::*figure) {
        std::vector<std::optional<SeedStats>> amounts;
        std::transform(view.settings.begin(), view.settings.end(), std::back_inserter(amounts),
                       [figure](const Setting& setting) { return setting.*figure; });
        const ByteFormatter texts = makeByteFormatter(amounts);
        return SettingMetricColumn{{title, {texts.unit}}, figure, texts.text};
    };
    if (view.scenario.workload != Workload::training) {
        return {{{GOSSIP_TEXT("Consensus distance"), {}}, &Setting::consensusDistance, formatDistance},
                bytes(GOSSIP_TEXT("Total data sent [%1]"), &Setting::bytesSent)};
    }
    const SettingMetricColumn accuracy{
        {GOSSIP_TEXT("%1 (final) [%]"), {translatable(metricTitle(view.scenario.evaluation.metric))}},
        &Setting::accuracy,
        formatPercentagePoints};
    if (std::none_of(view.settings.begin(), view.settings.end(),
                     [](const Setting& each) { return each.reached > 0; })) {
        return {accuracy, bytes(GOSSIP_TEXT("Total data sent [%1]"), &Setting::bytesSent)};
    }
    return {{{GOSSIP_TEXT("Time to %1 [s]"), {formatCompactPercent(view.scenario.effectiveTargetAccuracy())}},
             &Setting::timeToTargetS,
             formatSeconds},
            bytes(GOSSIP_TEXT("Traffic to target [%1]"), &Setting::bytesToTarget),
            accuracy};
}

LocalizedText cellOf(const ArmResult& setting, const SettingMetricColumn& column)
{
    const std::optional<SeedStats>& figure = setting.*column.metric;
    if (figure && figure->count == setting.runs) {
        return seedStatsMessage(figure, column.text);
    }
    return column.metric == &ArmResult::timeToTargetS ? missingMetricText(figure, setting.runs) : verbatim("–");
}

/// Returns the value of one swept parameter in a setting, or a dash if the setting's protocol ignores it.
LocalizedText sweptValueText(const SweepReportData& view, const SweepDimension& difference, std::size_t settingIndex)
{
    const bool counts = difference.key == "protocol.id" ||
                        sweep::keyAppliesTo(view.plan(), view.runOf(settingIndex).protocol, difference.key);
    const int value = difference.valueIndices[settingIndex];
    return counts && value >= 0 ? valueLabel(difference.key, difference.values[std::size_t(value)]) : verbatim("–");
}

/// Returns the table of settings, the best first.
Table sweepSettingsTable(const SweepReportData& view)
{
    std::vector<SweepDimension> differences = view.differences;
    std::stable_partition(differences.begin(), differences.end(), [](const SweepDimension& each) {
        return each.key == "protocol.id";
    });  // The protocol comes first, as in the settings' names.
    const bool areFew = !differences.empty() && differences.size() <= kMaxParameterColumns;
    Table table{.title = {}, .columns = {}, .rows = {}};
    if (areFew) {
        for (const SweepDimension& difference : differences) {
            table.columns.push_back({keyLabel(difference.key)});
        }
    } else {
        table.columns.push_back({{GOSSIP_TEXT("Setting"), {}}});
    }
    const std::vector<SettingMetricColumn> columns = settingColumns(view);
    for (const SettingMetricColumn& column : columns) {
        table.columns.push_back({column.title, true});
    }
    const bool areSeveral = view.plan().protocols.size() > 1;
    for (const std::size_t settingIndex : view.order) {
        if (table.rows.size() == kMaxTableRows) {
            table.note = {GOSSIP_TEXT("And %1 more in sweep.csv."),
                          {std::to_string(view.order.size() - kMaxTableRows)}};
            break;
        }
        Table::Row row{{},
                       areSeveral ? std::optional(colorRoleOf(view.runOf(settingIndex).protocol)) : std::nullopt,
                       dashPatternOf(view.runOf(settingIndex).protocol)};
        if (areFew) {
            for (const SweepDimension& difference : differences) {
                row.cells.push_back(sweptValueText(view, difference, settingIndex));
            }
        } else {
            row.cells.push_back(view.nameOf(settingIndex));
        }
        for (const SettingMetricColumn& column : columns) {
            row.cells.push_back(cellOf(view.settings[settingIndex], column));
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

}  // namespace

Section measuresOf(const SweepReportData& view)
{
    Section section{{GOSSIP_TEXT("Comparison of settings"), {}}, {}};
    if (view.order.size() > 1) {
        addFigure(view, section.blocks);
    }
    section.blocks.emplace_back(sweepSettingsTable(view));
    if (view.withinLimits < view.order.size()) {
        section.blocks.emplace_back(
            Paragraph{Paragraph::Kind::note,
                      {{GOSSIP_TEXT("%1 of these settings exceed the constraints of the sweep and are listed last."),
                        {std::to_string(view.order.size() - view.withinLimits)}}}});
    }
    return section;
}

}  // namespace gossip::report
