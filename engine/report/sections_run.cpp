// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/fault_kinds.h"
#include "engine/core/text/format.h"
#include "engine/report/curves.h"
#include "engine/report/dash_pattern.h"
#include "engine/report/findings.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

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
    LineFigure figure{.title = {GOSSIP_TEXT("%1 over time"), {translatable(metricTitle(run.metric()))}},
                      .x = timeAxis(scenario),
                      .y = accuracyAxis(scenario),
                      .lines = {{{GOSSIP_TEXT("Local models (mean)"), {}},
                                 colorRoleOf(scenario.protocol.id),
                                 downsamplePoints(own),
                                 dashPatternOf(scenario.protocol.id)}},
                      .faultSpans = faultSpansOf(run)};
    if (!averaged.empty() && scenario.workers.count > 1) {
        figure.lines.push_back({{GOSSIP_TEXT("Averaged model"), {}}, ColorRole::running, downsamplePoints(averaged)});
    }
    if (run.targetAccuracy() > 0.0) {
        figure.targetLine = {targetAccuracyLabel(run.targetAccuracy()), run.targetAccuracy()};
        if (!validation.empty()) {  // This is the curve that reaches the target.
            figure.lines.push_back(
                {{GOSSIP_TEXT("Validation set"), {}}, ColorRole::muted, downsamplePoints(validation)});
        }
    }
    return figure;
}

LineFigure runCurve(const RunReportData& run, CurveMetric metric)
{
    const CurveGroup group{{}, run.scenario().protocol.id, {curveOf(run.files.records, run.metric())}};
    LineFigure figure =
        curveFigure({.groups = {group}, .isSimulated = run.scenario().clock == Clock::simulated}, metric);
    figure.faultSpans = faultSpansOf(run);
    return figure;
}

Table figureTable(const RunPage& page)
{
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Metric"), {}}},
                            {{GOSSIP_TEXT("Result"), {}}, true},
                            {{GOSSIP_TEXT("How it was measured"), {}}}},
                .rows = {}};
    for (const std::vector<KeyMetric>* figures : {&page.keyFigures, &page.errorFigures, &page.otherFigures}) {
        for (const KeyMetric& figure : *figures) {
            table.rows.push_back({{figure.name, figure.value, figure.note}});
        }
    }
    return table;
}

}  // namespace

std::vector<LocalizedText> conclusionsOf(const RunReportData& run, const RunPage& page)
{
    std::vector<LocalizedText> sentences = siteConclusionsOf(run);
    if (sentences.empty()) {
        if (const auto note = singlePcTestNote(run.scenario())) {
            sentences.push_back(*note);
        }
        sentences.push_back(page.headline);
    }
    if (const auto faults = describeFaults(run.faultImpacts)) {
        sentences.push_back(*faults);
    }
    return sentences;
}

std::vector<KeyMetric> keyMetricsOf(const RunReportData& run, const RunPage& page)
{
    constexpr std::size_t kMaxKeyMetrics = 3;
    std::vector<KeyMetric> metrics = siteKeyMetricsOf(run);
    if (metrics.empty()) {
        metrics = page.keyFigures;
        metrics.resize(std::min(metrics.size(), kMaxKeyMetrics));
    }
    return metrics;
}

std::vector<FaultSpan> faultSpansOf(const RunReportData& run)
{
    std::vector<FaultSpan> stretches;
    for (const FaultImpact& effect : run.faultImpacts) {
        if (faultKindInfo(effect.fault.kind).target != FaultTarget::protocol) {  // A changed setting is no failure.
            stretches.push_back(
                {faultLabel(effect.fault, run.scenario()), colorRoleOf(effect.fault.kind), effect.fromS, effect.toS});
        }
    }
    return stretches;
}

Section metricsSection(const RunReportData& run, const RunPage& page)
{
    Section section{{GOSSIP_TEXT("Time, traffic and accuracy"), {}}, {}};
    section.blocks.emplace_back(figureTable(page));
    if (!page.notes.empty()) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::note, page.notes});
    }
    if (run.score()) {
        section.blocks.emplace_back(FigureRow{{accuracyLines(run)}});
        section.blocks.emplace_back(
            FigureRow{{runCurve(run, CurveMetric::loss), runCurve(run, CurveMetric::consensusDistance)}});
    } else if (!run.isTraining()) {
        section.blocks.emplace_back(FigureRow{{runCurve(run, CurveMetric::consensusDistance)}});
    }
    return section;
}

Section faultsSection(const RunReportData& run)
{
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Fault"), {}}},
                            {{GOSSIP_TEXT("From [s]"), {}}, true},
                            {{GOSSIP_TEXT("To [s]"), {}}, true},
                            {{GOSSIP_TEXT("%1 before"), {translatable(metricTitle(run.metric()))}}, true},
                            {{GOSSIP_TEXT("At end of fault"), {}}, true},
                            {{GOSSIP_TEXT("Other workers"), {}}}},
                .rows = {}};
    const auto share = [](std::optional<double> value) { return verbatim(value ? formatPercent(*value) : "–"); };
    for (const FaultImpact& effect : run.faultImpacts) {
        table.rows.push_back(
            {{faultLabel(effect.fault, run.scenario()), verbatim(formatSeconds(effect.fromS)),
              effect.hasEnded ? verbatim(formatSeconds(effect.toS)) : LocalizedText{GOSSIP_TEXT("end"), {}},
              share(effect.accuracyBefore), share(effect.accuracyAfter),
              describeFaultImpact(effect).value_or(verbatim("–"))}});
    }
    Section section{{GOSSIP_TEXT("Impact of faults"), {}}, {}};
    if (!table.rows.empty()) {
        section.blocks.emplace_back(std::move(table));
    }
    return section;
}

}  // namespace gossip::report
