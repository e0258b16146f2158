// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sweep_report.h"

#include "experiment/sweep_runs.h"
#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/scenario/key_labels.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxListedValues = 8;

/// Formats values as "1 %, 10 %, 100 %", or many numbers as their range and count: "1–20 (20)".
LocalizedText formatValueList(const std::string& key, const std::vector<std::string>& values, bool areNumbers = true)
{
    const auto text = [&key](const std::string& value) {
        const LocalizedText label = valueLabel(key, value);
        return label.text == "%1" ? label.arguments.front() : translatable(label.str());
    };
    if (areNumbers && values.size() > kMaxListedValues) {
        return {"%1–%2 (%3)", {text(values.front()), text(values.back()), std::to_string(values.size())}};
    }
    LocalizedText list;
    for (std::size_t i = 0; i < std::min(values.size(), kMaxListedValues); ++i) {
        list.text += (i == 0 ? "%" : ", %") + std::to_string(i + 1);
        list.arguments.push_back(text(values[i]));
    }
    list.text += values.size() > kMaxListedValues ? ", …" : "";
    return list;
}

std::vector<std::string> seedTextsOf(const ExperimentPlan& plan)
{
    std::vector<std::string> seeds;
    std::transform(plan.seeds.begin(), plan.seeds.end(), std::back_inserter(seeds),
                   [](std::uint64_t seed) { return std::to_string(seed); });
    return seeds;
}

/// Returns the table row for a constraint of the sweep, identified by its column in sweep.csv.
Table::Row limitRow(const std::string& column, double most)
{
    const auto row = [&](const char* name, const LocalizedText& value) {
        return Table::Row{{{name, {}}, {GOSSIP_TEXT("at most %1"), {value.str()}}, verbatim("goal.at_most." + column)}};
    };
    return column == "time_to_target_s"  ? row(GOSSIP_TEXT("Time to target"), secondsMessage(most))
           : column == "bytes_to_target" ? row(GOSSIP_TEXT("Traffic to target"), bytesMessage(most))
           : column == "bytes_sent"      ? row(GOSSIP_TEXT("Total data sent"), bytesMessage(most))
           : column == "waited_share" ? row(GOSSIP_TEXT("Share of time spent waiting"), verbatim(formatPercent(most)))
                                      : row(GOSSIP_TEXT("Consensus distance"), verbatim(formatDistance(most)));
}

}  // namespace

std::size_t SweepReportData::settingCount() const
{
    return std::size_t(std::count_if(plan().runs.begin(), plan().runs.end(),
                                     [this](const Trial& each) { return each.seed == plan().seeds.front(); }));
}

LocalizedText SweepReportData::nameOf(std::size_t settingIndex) const
{
    return nameMessage(translatable(sweep::settingName(plan(), runOf(settingIndex))));
}

std::string bestRunFolder(const SweepReportData& view, const std::string& folder)
{
    return (std::filesystem::path(folder) / "runs" / view.runOf(view.order.front()).name).string();
}

Result<SweepReportData> readSweepReportData(const std::string& folder)
{
    Result<ExperimentOutcome> sweep = readExperimentFolder(folder);
    GOSSIP_TRY(sweep);
    if (sweep->rows.empty()) {
        return error(GOSSIP_TEXT("No run of the sweep in %1 has finished yet; there is nothing to report."), {folder});
    }
    const ExperimentPlan& plan = sweep->plan;
    SweepReportData view{.sweep = {},
                         .settings = sweepSettings(plan, sweep->rows),
                         .differences = sweepDimensions(plan, sweep->rows),
                         .order = {},
                         .withinLimits = 0,
                         .scenario = plan.firstScenario,
                         .run = {}};
    std::set<std::string> names;
    std::vector<bool> isRanked(view.settings.size());
    const auto addToOrder = [&](std::size_t settingIndex) {
        isRanked[settingIndex] = true;
        if (names.insert(sweep::settingName(plan, plan.runs[view.settings[settingIndex].run])).second) {
            view.order.push_back(settingIndex);
        }
    };
    for (const std::size_t settingIndex : sweep::rankSettings(plan, view.settings, plan.goal.best)) {
        addToOrder(settingIndex);
    }
    view.withinLimits = view.order.size();
    for (std::size_t settingIndex = 0; settingIndex < isRanked.size(); ++settingIndex) {
        if (!isRanked[settingIndex]) {
            addToOrder(settingIndex);
        }
    }
    if (Result<Scenario> first = trialScenario(plan, plan.runs[view.settings[view.order.front()].run])) {
        view.scenario = std::move(*first);
    }
    view.sweep = std::move(*sweep);
    if (Result<RunReportData> run = readRun(bestRunFolder(view, folder))) {
        view.run = std::move(*run);
    }
    return view;
}

std::vector<SweepMetricInfo> sweepMetricsFor(const Scenario& scenario)
{
    if (scenario.workload != Workload::training) {
        const LocalizedText distance{GOSSIP_TEXT("Consensus distance"), {}};
        return {{SweepMeasure::timeToTarget, distance, distance,
                 [](double value) { return verbatim(formatDistance(value)); }}};
    }
    const TextArgument metric = translatable(metricTitle(scenario.evaluation.metric));
    const SweepMetricInfo accuracy{SweepMeasure::accuracy,
                                   {GOSSIP_TEXT("%1 (final)"), {metric}},
                                   {GOSSIP_TEXT("%1 (final) [%]"), {metric}},
                                   [](double share) { return verbatim(formatPercent(share)); },
                                   0.01};
    if (scenario.effectiveTargetAccuracy() <= 0.0) {
        return {accuracy};
    }
    const std::string goal = formatCompactPercent(scenario.effectiveTargetAccuracy());
    return {{SweepMeasure::timeToTarget, {GOSSIP_TEXT("Time to %1"), {goal}}, timeAxis(scenario).title, secondsMessage},
            {SweepMeasure::bytesToTarget, {GOSSIP_TEXT("Traffic to %1"), {goal}}, {}, bytesMessage},
            accuracy};
}

LocalizedText missingMetricText(const std::optional<SeedStats>& figure, int runs)
{
    return figure ? LocalizedText{GOSSIP_TEXT("%1 of %2 seeds"), {std::to_string(figure->count), std::to_string(runs)}}
                  : LocalizedText{GOSSIP_TEXT("not reached"), {}};
}

std::optional<SeedStats> settingStats(const SweepReportData& view, std::size_t settingIndex,
                                      const SweepMetricInfo& measure)
{
    const ArmResult& setting = view.settings[settingIndex];
    const std::optional<SeedStats>& figure = setting.*sweep::rankingMetric(view.plan(), measure.measure).metric;
    return figure && figure->count == setting.runs ? figure : std::nullopt;
}

LocalizedText settingMetricText(const SweepReportData& view, std::size_t settingIndex, const SweepMetricInfo& measure)
{
    if (const std::optional<SeedStats> figure = settingStats(view, settingIndex, measure)) {
        return measure.value(figure->mean);
    }
    if (view.scenario.effectiveTargetAccuracy() <= 0.0) {
        return verbatim("–");  // A run of this setting diverged.
    }
    const ArmResult& setting = view.settings[settingIndex];
    return missingMetricText(setting.*sweep::rankingMetric(view.plan(), measure.measure).metric, setting.runs);
}

LocalizedText conditionsOf(const SweepReportData& view)
{
    const ExperimentPlan& plan = view.plan();
    const Scenario& scenario = view.scenario;
    std::string workers = std::to_string(scenario.workers.count);
    for (const SweepDimension& difference : view.differences) {
        if (difference.key == "workers.count") {
            workers = formatValueList(difference.key, difference.values).str();
        }
    }
    const bool areSeveral = plan.protocols.size() > 1;
    return {areSeveral ? GOSSIP_TEXT("%1 protocols · %2 workers · %3 · seeds: %4")
                       : GOSSIP_TEXT("%1 · %2 workers · %3 · seeds: %4"),
            {areSeveral ? std::to_string(plan.protocols.size()) : protocolLabel(scenario.protocol.id), workers,
             translatable(clockName(scenario)), formatValueList("seed", seedTextsOf(plan)).str()}};
}

LocalizedText questionOf(const SweepReportData& view)
{
    const std::string settings = std::to_string(view.settingCount());
    const std::string goal = formatCompactPercent(view.scenario.effectiveTargetAccuracy());
    if (view.scenario.workload != Workload::training) {
        return {GOSSIP_TEXT("Which of %1 settings gives the smallest consensus distance?"), {settings}};
    }
    switch (view.plan().goal.best) {
    case SweepMeasure::timeToTarget:
        return {GOSSIP_TEXT("Which of %1 settings reaches %2 fastest?"), {settings, goal}};
    case SweepMeasure::bytesToTarget:
        return {GOSSIP_TEXT("Which of %1 settings reaches %2 with the least traffic?"), {settings, goal}};
    case SweepMeasure::accuracy:
        break;
    }
    return {GOSSIP_TEXT("Which of %1 settings gives the most accurate model?"), {settings}};
}

std::vector<KeyMetric> factsOf(const SweepReportData& view)
{
    std::vector<KeyMetric> facts;
    for (const SweepMetricInfo& measure : sweepMetricsFor(view.scenario)) {
        const ranking::Ranking ranked = sweep::sweepRanking(view.plan(), view.settings, measure.measure);
        if (ranked.order.empty()) {  // No setting satisfies the constraints.
            continue;
        }
        const std::size_t best = ranked.order.front();
        if (settingStats(view, best, measure) || view.settings[best].reached > 0) {
            facts.push_back({measure.title, settingMetricText(view, best, measure),
                             leaderNote(view.nameOf(best).arguments.front(), ranked.winner().has_value())});
        } else if (measure.measure == SweepMeasure::timeToTarget) {
            facts.push_back(
                {measure.title, settingMetricText(view, best, measure), {GOSSIP_TEXT("by any setting"), {}}});
        }
    }
    return facts;
}

std::vector<Table::Row> sweptParameterRows(const SweepReportData& view)
{
    std::vector<Table::Row> rows;
    for (const SweepDimension& difference : view.differences) {
        rows.push_back(
            {{keyLabel(difference.key), formatValueList(difference.key, difference.values, !difference.numbers.empty()),
              verbatim(difference.key)}});
    }
    rows.push_back({{keyLabel("seed"), formatValueList("seed", seedTextsOf(view.plan())), verbatim("seed")}});
    for (const auto& [column, most] : view.plan().goal.atMost) {
        rows.push_back(limitRow(column, most));
    }
    return rows;
}

}  // namespace gossip::report
