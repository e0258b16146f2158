// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of a sweep beside each other: as a figure, and as a table.
#include "report/sweep_view.h"

#include "race/figures.h"
#include "report/words.h"
#include "sweep/runs.h"

#include <gossip/dashes.h>
#include <gossip/labels.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>
#include <limits>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMostTableRows = 25;  // of the table
constexpr std::size_t kMostBars = 12;       // of a figure
constexpr std::size_t kMostAcross = 16;     // of a heat map
constexpr std::size_t kMostDown = 24;       // the same
constexpr double kWideSpan = 20.0;          // largest beside least value from which on colours go by factors
constexpr std::size_t kMostColumns = 3;     // of what differs: more stand together in one

/// What the sweep was for; the accuracy where nobody reached the goal.
Measure shownMeasure(const SweepView& view)
{
    const std::vector<Measure> all = measuresFor(view.scenario);
    const auto wanted = std::find_if(all.begin(), all.end(),
                                     [&](const Measure& each) { return each.measure == view.plan().goal.best; });
    const Measure& measure = wanted != all.end() ? *wanted : all.front();
    const bool isThere = std::any_of(view.order.begin(), view.order.end(),
                                     [&](std::size_t place) { return figureOf(view, place, measure).has_value(); });
    return isThere ? measure : all.back();
}

/// Shaded from the worst to the best value.
HeatMap heatMapOf(const SweepView& view, const Measure& measure)
{
    const SweepDifference& across = view.differences[0];
    const SweepDifference& down = view.differences[1];
    const auto names = [](const SweepDifference& difference) {
        std::vector<Message> all;
        std::transform(difference.values.begin(), difference.values.end(), std::back_inserter(all),
                       [&](const std::string& value) { return valueLabel(difference.key, value); });
        return all;
    };
    HeatMap map{.title = measure.title,
                .rows = keyLabel(down.key),
                .columns = keyLabel(across.key),
                .rowNames = names(down),
                .columnNames = names(across),
                .cells = {down.values.size(), std::vector<HeatMap::Cell>(across.values.size())}};
    double low = std::numeric_limits<double>::infinity();
    double high = -low;
    for (std::size_t place = 0; place < view.settings.size(); ++place) {
        if (const std::optional<Spread> figure = figureOf(view, place, measure)) {
            low = std::min(low, figure->mean);
            high = std::max(high, figure->mean);
        }
    }
    const bool isWide = low > 0.0 && high > kWideSpan * low;
    const auto scaled = [isWide](double value) { return isWide ? std::log(value) : value; };
    const bool lessIsBetter = sweep::measured(view.plan(), measure.measure).sign > 0.0;
    for (std::size_t place = 0; place < view.settings.size(); ++place) {
        if (across.places[place] < 0 || down.places[place] < 0) {
            continue;
        }
        HeatMap::Cell& cell = map.cells[std::size_t(down.places[place])][std::size_t(across.places[place])];
        cell.text = valueOf(view, place, measure);
        if (const std::optional<Spread> figure = figureOf(view, place, measure)) {
            const double share = high > low ? (scaled(figure->mean) - scaled(low)) / (scaled(high) - scaled(low)) : 0.0;
            cell.merit = lessIsBetter || high == low ? 1.0 - share : share;
            cell.isBest = view.withinLimits > 0 && place == view.order.front();
        }
    }
    return map;
}

/// Of the best settings; where one thing differs, in its order.
Bars barsOf(const SweepView& view, const Measure& measure)
{
    std::vector<std::size_t> shown = view.order;
    shown.resize(std::min(shown.size(), kMostBars));
    if (view.differences.size() == 1) {
        const std::vector<int>& places = view.differences.front().places;
        std::sort(shown.begin(), shown.end(), [&](std::size_t a, std::size_t b) { return places[a] < places[b]; });
    }
    Bars bars{.title = measure.title, .x = {measure.axis}, .bars = {}};
    for (const std::size_t place : shown) {
        const std::optional<Spread> figure = figureOf(view, place, measure);
        Bar bar{.name = view.nameOf(place), .tone = toneOf(view.runOf(place).protocol), .value = {}, .label = {}};
        if (figure) {
            bar.value = figure->mean / measure.unit;
            if (figure->count > 1) {
                bar.spread = {figure->minimum / measure.unit, figure->maximum / measure.unit};
            }
        }
        bar.label = valueOf(view, place, measure);
        bars.bars.push_back(std::move(bar));
    }
    if (measure.measure == SweepMeasure::bytesToTarget) {
        useByteUnit(bars);
    }
    return bars;
}

void addFigure(const SweepView& view, std::vector<Block>& blocks)
{
    const std::vector<SweepDifference>& differences = view.differences;
    const Measure measure = shownMeasure(view);
    Paragraph note{Paragraph::Kind::note, {}};
    const bool isMap = view.plan().kind == SweepKind::grid && differences.size() == 2 &&
                       differences[0].values.size() <= kMostAcross && differences[1].values.size() <= kMostDown;
    if (isMap) {
        blocks.emplace_back(Figures{{heatMapOf(view, measure)}});
        note.sentences.push_back({GOSSIP_TEXT("The stronger the colour, the better; the best has a frame."), {}});
    } else {
        blocks.emplace_back(Figures{{barsOf(view, measure)}});
        if (view.order.size() > kMostBars) {
            note.sentences.push_back({GOSSIP_TEXT("The best %1 of %2 settings."),
                                      {std::to_string(kMostBars), std::to_string(view.order.size())}});
        }
    }
    if (view.plan().seeds.size() > 1) {
        note.sentences.push_back(
            {isMap ? GOSSIP_TEXT("Each value is the mean over the seeds.")
                   : GOSSIP_TEXT(
                         "Each bar is the mean over the seeds; the thin line goes from the least to the largest."),
             {}});
    }
    if (!note.sentences.empty()) {
        blocks.emplace_back(std::move(note));
    }
}

/// A column of the table of settings with what was measured.
struct Column {
    Message title;
    std::optional<Spread> SweepSetting::*figure;
    std::function<std::string(double)> text;
};

std::vector<Column> settingColumns(const SweepView& view)
{
    using Setting = SweepSetting;
    const auto bytes = [&view](const char* title, std::optional<Spread> Setting::*figure) {
        std::vector<std::optional<Spread>> amounts;
        std::transform(view.settings.begin(), view.settings.end(), std::back_inserter(amounts),
                       [figure](const Setting& setting) { return setting.*figure; });
        const ByteTexts texts = byteTexts(amounts);
        return Column{{title, {texts.unit}}, figure, texts.text};
    };
    if (view.scenario.workload != Workload::training) {
        return {{{GOSSIP_TEXT("Consensus distance"), {}}, &Setting::consensusDistance, race::digitsText},
                bytes(GOSSIP_TEXT("Data sent in all [%1]"), &Setting::bytesSent)};
    }
    const Column accuracy{{GOSSIP_TEXT("Accuracy at the end [%]"), {}}, &Setting::accuracy, race::pointsText};
    if (std::none_of(view.settings.begin(), view.settings.end(),
                     [](const Setting& each) { return each.reached > 0; })) {
        return {accuracy, bytes(GOSSIP_TEXT("Data sent in all [%1]"), &Setting::bytesSent)};
    }
    return {{{GOSSIP_TEXT("Time to %1 [s]"), {race::percentText(view.scenario.goalInForce())}},
             &Setting::timeToTargetS,
             race::secondsText},
            bytes(GOSSIP_TEXT("Data sent until then [%1]"), &Setting::bytesToTarget),
            accuracy};
}

Message cellOf(const SweepSetting& setting, const Column& column)
{
    const std::optional<Spread>& figure = setting.*column.figure;
    if (figure && figure->count == setting.runs) {
        return spreadMessage(figure, column.text);
    }
    return column.figure == &SweepSetting::timeToTargetS ? whereMissing(figure, setting.runs) : plain("–");
}

/// What one thing that differs is set to.
Message valueIn(const SweepView& view, const SweepDifference& difference, std::size_t place)
{
    const bool counts =
        difference.key == "protocol.id" || sweep::heeds(view.plan(), view.runOf(place).protocol, difference.key);
    const int value = difference.places[place];
    return counts && value >= 0 ? valueLabel(difference.key, difference.values[std::size_t(value)]) : plain("–");
}

/// The best first.
Table settingsTable(const SweepView& view)
{
    std::vector<SweepDifference> differences = view.differences;
    std::stable_partition(differences.begin(), differences.end(),
                          [](const SweepDifference& each) { return each.key == "protocol.id"; });  // as they are called
    const bool areFew = !differences.empty() && differences.size() <= kMostColumns;
    Table table{.title = {}, .columns = {}, .rows = {}};
    if (areFew) {
        for (const SweepDifference& difference : differences) {
            table.columns.push_back({keyLabel(difference.key)});
        }
    } else {
        table.columns.push_back({{GOSSIP_TEXT("Setting"), {}}});
    }
    const std::vector<Column> columns = settingColumns(view);
    for (const Column& column : columns) {
        table.columns.push_back({column.title, true});
    }
    const bool areSeveral = view.plan().protocols.size() > 1;
    for (const std::size_t place : view.order) {
        if (table.rows.size() == kMostTableRows) {
            table.note = {GOSSIP_TEXT("And %1 more in sweep.csv."),
                          {std::to_string(view.order.size() - kMostTableRows)}};
            break;
        }
        Table::Row row{{},
                       areSeveral ? std::optional(toneOf(view.runOf(place).protocol)) : std::nullopt,
                       dashesOf(view.runOf(place).protocol)};
        if (areFew) {
            for (const SweepDifference& difference : differences) {
                row.cells.push_back(valueIn(view, difference, place));
            }
        } else {
            row.cells.push_back(view.nameOf(place));
        }
        for (const Column& column : columns) {
            row.cells.push_back(cellOf(view.settings[place], column));
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

}  // namespace

Section measuresOf(const SweepView& view)
{
    Section section{{GOSSIP_TEXT("The settings compared"), {}}, {}};
    if (view.order.size() > 1) {
        addFigure(view, section.blocks);
    }
    section.blocks.emplace_back(settingsTable(view));
    if (view.withinLimits < view.order.size()) {
        section.blocks.emplace_back(
            Paragraph{Paragraph::Kind::note,
                      {{GOSSIP_TEXT("%1 of these settings exceed the limits of the search; they stand last."),
                        {std::to_string(view.order.size() - view.withinLimits)}}}});
    }
    return section;
}

}  // namespace gossip::report
