// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/text/format.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/curves.h"
#include "engine/report/dash_pattern.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/outage_tracker.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/random_fault_log.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxKeyMetrics = 3;

/// Replays the events of a run to find out when each fault or outage began and ended.
std::vector<FaultSpan> faultSpansOf(const RunFiles& run)
{
    const ProtocolInfo* protocol = findProtocol(run.scenario.protocol.id);
    ActiveInterventions interventions(run.scenario, protocol != nullptr && protocol->hasServer);
    OutageTracker outages(run.scenario);
    for (const Event& event : run.events) {
        interventions.replay(event);
        outages.update(event);
    }
    std::vector<FaultSpan> spans;
    for (const InterventionInstance& each : outages.combinedWith(interventions)) {
        const Intervention& intervention = each.intervention;
        const double endS = std::min(each.endedS, run.records.back().metrics.timeS);
        // A changed setting of the protocol is no failure.
        const bool isFailure = interventionKindInfo(intervention.kind).target != InterventionTarget::protocol;
        if (endS > intervention.atS && isFailure && !intervention.isRandom) {
            spans.push_back({interventionLabel(intervention, run.scenario), colorRoleOf(intervention.kind),
                             intervention.atS, endS});
        }
    }
    return spans;
}

std::vector<FaultSpan> randomFaultsOf(const RunFiles& run)
{
    RandomFaultLog log;
    for (const Event& event : run.events) {
        log.add(event);
    }
    std::vector<FaultSpan> spans;
    for (const auto& [kind, fromS, untilS] : log.all()) {
        spans.push_back({{}, colorRoleOf(kind), fromS, untilS});
    }
    std::ranges::stable_sort(spans, {}, &FaultSpan::from);
    return spans;
}

LineFigure accuracyLines(const RunReportData& run)
{
    const Scenario& scenario = run.scenario();
    std::vector<Point> averaged;
    std::vector<Point> own;
    std::vector<Point> validation;
    for (const Record& record : run.files.records) {
        if (const auto score = record.metrics.validationScore) {
            validation.push_back({record.metrics.timeS, *score});
        }
        if (const auto accuracy = averagedScore(record.metrics, run.metric())) {
            averaged.push_back({record.metrics.timeS, *accuracy});
        }
        if (const auto local = scoreOf(record.metrics, run.metric())) {
            own.push_back({record.metrics.timeS, *local});
        }
    }
    const bool hasSeveralModels = effectiveWorkerCount(scenario) > 1;
    const Line ownLine{.name = {hasSeveralModels ? GOSSIP_TEXT("Local models (mean)") : GOSSIP_TEXT("Test set"), {}},
                       .colorRole = colorRoleOf(scenario.protocol.id),
                       .points = downsamplePoints(own),
                       .dashes = dashPatternOf(scenario.protocol.id)};
    LineFigure figure{.title = {GOSSIP_TEXT("%1 over time"), {translatable(metricTitle(run.metric()))}},
                      .x = timeAxis(scenario),
                      .y = accuracyAxis(scenario),
                      .lines = {ownLine},
                      .faultSpans = run.faultSpans,
                      .randomFaults = run.randomFaults};
    if (!averaged.empty() && hasSeveralModels) {
        figure.lines.push_back({{GOSSIP_TEXT("Averaged model"), {}}, ColorRole::running, downsamplePoints(averaged)});
    }
    if (const double target = scenario.effectiveTargetAccuracy(); target > 0.0) {
        figure.targetLine = {targetAccuracyLabel(target), target};
        if (!validation.empty()) {  // This is the curve that reaches the target.
            figure.lines.push_back(
                {{GOSSIP_TEXT("Validation set"), {}}, ColorRole::muted, downsamplePoints(validation)});
        }
    }
    return figure;
}

LineFigure runCurve(const RunReportData& run, CurveMetric metric)
{
    const CurveGroup group{
        .name = {}, .protocol = run.scenario().protocol.id, .seeds = {curveOf(run.files.records, run.metric())}};
    LineFigure figure =
        curveFigure({.groups = {group}, .isSimulated = run.scenario().clock == Clock::simulated}, metric);
    figure.faultSpans = run.faultSpans;
    figure.randomFaults = run.randomFaults;
    return figure;
}

/// Shades each count by its share of the true class.
HeatMap confusionFigure(const Summary& summary, bool isBuiltIn)
{
    HeatMap matrix{.title = {GOSSIP_TEXT("Confusion matrix"), {}},
                   .rowTitle = {GOSSIP_TEXT("True class"), {}},
                   .columnTitle = {GOSSIP_TEXT("Predicted class"), {}},
                   .rowNames = {},
                   .columnNames = {},
                   .cells = {},
                   .hasSquareCells = true};
    for (std::size_t truth = 0; truth < summary.classes.size(); ++truth) {
        matrix.rowNames.push_back(localizedName(classLabel(summary.classes[truth].name, isBuiltIn)));
        std::vector<HeatMap::Cell>& cells = matrix.cells.emplace_back(summary.classes.size());
        for (std::size_t predicted = 0; predicted < cells.size(); ++predicted) {
            const std::uint64_t count = summary.evaluation->confusion[truth][predicted];
            if (count > 0) {
                cells[predicted] = {.text = verbatim(std::to_string(count)),
                                    .score = double(count) / double(std::max(count, summary.classes[truth].samples)),
                                    .isMistake = truth != predicted};
            }
        }
    }
    matrix.columnNames = matrix.rowNames;
    return matrix;
}

/// Puts all metrics into one table, which the other blocks follow.
Blocks withMetricsAsTable(const Blocks& blocks)
{
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Metric"), {}}},
                            {{GOSSIP_TEXT("Result"), {}}, true},
                            {{GOSSIP_TEXT("How it was measured"), {}}}},
                .rows = {}};
    Blocks result;
    for (const Block& block : blocks) {
        if (const auto* group = std::get_if<MetricGroup>(&block)) {
            for (const auto& [name, value, note] : group->items) {
                table.rows.push_back({{name, value, note}});
            }
        } else {
            result.push_back(block);
        }
    }
    if (!table.rows.empty()) {
        result.insert(result.begin(), std::move(table));
    }
    return result;
}

}  // namespace

Result<RunReportData> readRun(const std::string& folder)
{
    GOSSIP_TRY_ASSIGN(RunFiles files, readRunFolder(folder));
    if (files.records.empty()) {
        return error(
            GOSSIP_TEXT("The run in %1 was interrupted before anything was recorded; there is nothing to report."),
            {folder});
    }
    GOSSIP_TRY(requireWholeRunFolder(files.scenario, folder));
    Summary summary = files.summary ? *files.summary : summarySoFar(files);
    std::vector<FaultSpan> spans = faultSpansOf(files);
    std::vector<FaultSpan> randomFaults = randomFaultsOf(files);
    return RunReportData{.folder = folder,
                         .files = std::move(files),
                         .summary = std::move(summary),
                         .faultSpans = std::move(spans),
                         .randomFaults = std::move(randomFaults),
                         .clusterResult = readClusterResult(folder)};
}

Blocks runAnswer(const RunReportData& run)
{
    MetricGroup metrics = std::get<MetricGroup>(runMetrics(run.scenario(), run.summary).front());
    metrics.items.resize(std::min(metrics.items.size(), kMaxKeyMetrics));
    return {Paragraph{Paragraph::Kind::headline, {runHeadline(run.scenario(), run.summary)}}, metrics};
}

Section summarySection(const RunReportData& run)
{
    Blocks metrics = runMetrics(run.scenario(), run.summary);
    // The key metrics already stand in large type above this section.
    std::vector<MetricGroup::Item>& key = std::get<MetricGroup>(metrics.front()).items;
    key.erase(key.begin(), key.begin() + std::ptrdiff_t(std::min(key.size(), kMaxKeyMetrics)));
    return {{GOSSIP_TEXT("Summary"), {}}, withMetricsAsTable(metrics)};
}

Section curvesSection(const RunReportData& run)
{
    Section section{{GOSSIP_TEXT("Curves"), {}}, {}};
    const auto isEvaluated = [](const Record& record) { return record.metrics.testAccuracy.has_value(); };
    if (run.scenario().workload != Workload::training) {
        section.blocks = {FigureRow{{runCurve(run, CurveMetric::consensusDistance)}}};
    } else if (std::ranges::any_of(run.files.records, isEvaluated)) {
        FigureRow details{{runCurve(run, CurveMetric::loss)}};
        if (effectiveWorkerCount(run.scenario()) > 1) {
            details.figures.emplace_back(runCurve(run, CurveMetric::consensusDistance));
        }
        section.blocks = {FigureRow{{accuracyLines(run)}}, details};
    }
    return section;
}

Section classesSection(const RunReportData& run, const DatasetInfo& dataset)
{
    constexpr std::size_t kMaxClassRows = 24;
    if (!run.summary.evaluation) {
        return {};
    }
    const bool isBuiltIn = run.files.classNames == dataset.classNames;
    return {{GOSSIP_TEXT("The final model, by class"), {}},
            {classTable(run.summary.classes, isBuiltIn, kMaxClassRows),
             FigureRow{{confusionFigure(run.summary, isBuiltIn)}}}};
}

}  // namespace gossip::report
