// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "report/findings.h"
#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/distributed/node_agent.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/metrics/threshold.h>
#include <gossip/report/curves.h>
#include <gossip/report/dash_pattern.h>
#include <gossip/run_store/cluster_result_text.h>
#include <gossip/spec/fault_kinds.h>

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
        if (const auto score = attainableValidationScore(record)) {
            validation.push_back({record.metrics.timeS, *score});
        }
        if (const auto accuracy = attainableAccuracy(record, scenario.evaluation.metric)) {
            averaged.push_back({record.metrics.timeS, *accuracy});
        }
        if (const auto local = meanLocalScore(record.metrics, run.metric())) {
            own.push_back({record.metrics.timeS, *local});
        }
    }
    LineFigure figure{
        .title = {GOSSIP_TEXT("%1 over time"), {translatable(metricTitle(run.metric()))}},
        .x = timeAxis(scenario),
        .y = accuracyAxis(scenario),
        .lines = {{{trainsAlone(scenario) ? GOSSIP_TEXT("Local only (mean)") : GOSSIP_TEXT("Averaged model"), {}},
                   colorRoleOf(scenario.protocol.id),
                   downsamplePoints(averaged),
                   false,
                   dashPatternOf(scenario.protocol.id)}},
        .faultSpans = faultSpansOf(run)};
    if (!own.empty() && scenario.workers.count > 1) {
        figure.lines.push_back({{GOSSIP_TEXT("Local models (mean)"), {}}, ColorRole::running, downsamplePoints(own)});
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

BarFigure trafficBars(const RunReportData& run)
{
    const auto bar = [](LocalizedText name, ColorRole tone, double bytes) {
        return Bar{.name = std::move(name), .colorRole = tone, .value = bytes, .label = bytesMessage(bytes)};
    };
    const std::string& protocol = run.scenario().protocol.id;
    BarFigure bars{.title = {GOSSIP_TEXT("Data sent for the same number of steps"), {}},
                   .x = {},
                   .bars = {bar(nameMessage(protocolLabel(protocol)), colorRoleOf(protocol), run.bytesSent())}};
    if (const double other = run.allReduceBytes(); other > 0.0 && colorRoleOf(protocol) != ColorRole::allReduce) {
        bars.bars.push_back(bar({GOSSIP_TEXT("All-reduce (calculated)"), {}}, ColorRole::allReduce, other));
    }
    useByteUnit(bars);
    return bars;
}

/// Returns one row of the metrics table.
Table::Row metricRow(LocalizedText what, LocalizedText value, LocalizedText how = {"", {}})
{
    return {{std::move(what), std::move(value), std::move(how)}};
}

LocalizedText compareWithAllReduce(double trafficRatio)
{
    const std::string ratio = formatRatio(trafficRatio);
    return {ratio.starts_with("1/") ? GOSSIP_TEXT("%1 of all-reduce (calculated)")
                                    : GOSSIP_TEXT("%1 × all-reduce (calculated)"),
            {ratio}};
}

LocalizedText finalScoreLabel(Metric metric)
{
    return {GOSSIP_TEXT("%1 (final)"), {translatable(metricTitle(metric))}};
}

LocalizedText scoreNote(const RunScore& score)
{
    return score.interval ? LocalizedText{GOSSIP_TEXT("95 % CI %1, on %2 test images"),
                                          {formatPercentRange(score.interval->low, score.interval->high),
                                           formatCount(score.samples)}}
                          : verbatim("");
}

void addInspectionRows(const Inspection& inspection, std::vector<Table::Row>& rows)
{
    const auto share = [](const Proportion& of) {
        return LocalizedText{GOSSIP_TEXT("%1 of %2 (%3)"),
                             {formatCount(of.count), formatCount(of.total), formatPercent(of.rate())}};
    };
    const LocalizedText threshold{GOSSIP_TEXT("at threshold %1"), {formatThreshold(inspection.point().threshold)}};
    rows.push_back(
        metricRow({GOSSIP_TEXT("Missed defects"), {}}, share(inspection.misses(inspection.point())), threshold));
    rows.push_back(
        metricRow({GOSSIP_TEXT("False alarms"), {}}, share(inspection.falseAlarms(inspection.point())), threshold));
}

Table runMetricsTable(const RunReportData& run)
{
    const Scenario& scenario = run.scenario();
    const MetricsRow& last = run.lastMetrics();
    const auto atGoal = run.targetPoint();
    const LocalizedText clock{scenario.clock == Clock::simulated
                                  ? GOSSIP_TEXT("simulated time; confirmed by the next evaluation; %1")
                                  : GOSSIP_TEXT("real time; confirmed by the next evaluation; %1"),
                              {targetSplitNote(hasValidationScores(run.files.records))}};
    std::vector<Table::Row> rows;
    if (run.targetAccuracy() > 0.0) {
        rows.push_back(metricRow({GOSSIP_TEXT("Time to %1"), {formatCompactPercent(run.targetAccuracy())}},
                                 atGoal ? secondsMessage(atGoal->timeS) : LocalizedText{GOSSIP_TEXT("not reached"), {}},
                                 clock));
    }
    if (communicates(scenario.protocol) || run.bytesSent() > 0.0) {
        if (atGoal) {
            rows.push_back(metricRow({GOSSIP_TEXT("Traffic to target"), {}},
                                     verbatim(formatBytes(double(atGoal->bytes))),
                                     {GOSSIP_TEXT("including headers and retransmissions"), {}}));
        }
        const LocalizedText messages{GOSSIP_TEXT("%1 messages, of which %2 were lost"),
                                     {formatCount(last.messagesSent), formatCount(last.messagesLost)}};
        rows.push_back(metricRow({GOSSIP_TEXT("Total data sent"), {}}, verbatim(formatBytes(run.bytesSent())),
                                 run.extraTransferNote().value_or(messages)));
    }
    if (const auto score = run.score()) {
        rows.push_back(
            metricRow(finalScoreLabel(score->metric), verbatim(formatPercent(score->value)), scoreNote(*score)));
    }
    const std::optional<double> localMean = meanLocalScore(last, run.metric());
    const std::optional<double> localMin = lowestLocalScore(last, run.metric());
    if (localMean && localMin && scenario.workers.count > 1) {
        rows.push_back(metricRow({GOSSIP_TEXT("Local models"), {}}, verbatim(formatPercent(*localMean)),
                                 {GOSSIP_TEXT("mean; lowest: %1"), {formatPercent(*localMin)}}));
    }
    if (run.inspection) {
        addInspectionRows(*run.inspection, rows);
    }
    return {.title = {},
            .columns = {{{GOSSIP_TEXT("Metric"), {}}},
                        {{GOSSIP_TEXT("Result"), {}}, true},
                        {{GOSSIP_TEXT("How it was measured"), {}}}},
            .rows = std::move(rows)};
}

}  // namespace

std::vector<LocalizedText> conclusionsOf(const RunReportData& run)
{
    const Scenario& scenario = run.scenario();
    const auto atGoal = run.targetPoint();
    const std::optional<RunScore> score = run.score();
    const std::optional<double> accuracy = score ? std::optional(score->value) : std::nullopt;
    std::vector<LocalizedText> sentences = siteConclusionsOf(run);
    const bool usesLocalTest = sentences.empty();
    if (const auto note = singlePcTestNote(scenario); note && usesLocalTest) {
        sentences.push_back(*note);
    }
    std::vector<Finding> findings;
    if (run.hasNotLearned()) {  // A constant answer can reach a target accuracy, which is no success.
        sentences.insert(
            sentences.begin(),
            LocalizedText{GOSSIP_TEXT("The model is not fit for use, whatever its accuracy suggests."), {}});
    } else if (run.isTraining() && usesLocalTest) {
        findings.push_back(describeTarget({.targetAccuracy = run.targetAccuracy(),
                                           .reachedS = atGoal ? std::optional(atGoal->timeS) : std::nullopt,
                                           .durationS = run.durationS(),
                                           .accuracy = accuracy,
                                           .isVirtualTime = scenario.clock == Clock::simulated,
                                           .metric = scenario.evaluation.metric,
                                           .usedValidation = hasValidationScores(run.files.records)}));
    }
    if (const auto late = lateRecordingNote(scenario, run.files.records.front().metrics.timeS)) {
        findings.push_back({*late, true});
    }
    const auto add = [&findings](std::optional<Finding> finding) {
        if (finding) {
            findings.push_back(std::move(*finding));
        }
    };
    if (!run.isTraining()) {
        add(describeConsensus(run.files.records.front().metrics.consensusDistance,
                              run.lastMetrics().consensusDistance));
    }
    if (run.inspection && usesLocalTest) {
        const ThresholdPoint& at = run.inspection->point();
        add(describeInspectionErrors(run.inspection->misses(at), run.inspection->falseAlarms(at)));
    }
    if (colorRoleOf(scenario.protocol.id) != ColorRole::allReduce) {
        add(describeTraffic(run.bytesSent(), run.allReduceBytes()));
    }
    add(describeFaults(run.faultImpacts));
    if (usesLocalTest) {
        add(describeLocalModels(accuracy, meanLocalScore(run.lastMetrics(), run.metric()),
                                lowestLocalScore(run.lastMetrics(), run.metric())));
    }
    for (LocalizedText& sentence : sentencesOf(std::move(findings))) {
        sentences.push_back(std::move(sentence));
    }
    if (const auto note = run.files.summary ? evaluatedWorkerNote(scenario, *run.files.summary) : std::nullopt) {
        sentences.push_back(*note);
    }
    return sentences;
}

std::vector<KeyMetric> keyMetricsOf(const RunReportData& run)
{
    const Scenario& scenario = run.scenario();
    const auto atGoal = run.targetPoint();
    std::vector<KeyMetric> facts = siteKeyMetricsOf(run);
    const bool usesLocalTest = facts.empty();
    const auto addTestResult = [&](KeyMetric fact) {
        if (singlePcTestNote(scenario)) {
            fact.note = {GOSSIP_TEXT("on this PC's test data only"), {}};
        }
        if (usesLocalTest) {
            facts.push_back(std::move(fact));
        }
    };
    if (run.hasNotLearned()) {
        facts = {{{GOSSIP_TEXT("Result"), {}}, {GOSSIP_TEXT("not learned"), {}}, verbatim("")}};
    } else if (run.targetAccuracy() > 0.0) {
        addTestResult({{GOSSIP_TEXT("Time to %1"), {formatCompactPercent(run.targetAccuracy())}},
                       atGoal ? secondsMessage(atGoal->timeS) : LocalizedText{GOSSIP_TEXT("not reached"), {}},
                       {scenario.clock == Clock::simulated ? GOSSIP_TEXT("simulated time") : clockName(scenario), {}}});
    }
    const double other = run.allReduceBytes();
    const double sent = run.bytesSent();
    facts.push_back({{GOSSIP_TEXT("Data sent"), {}},
                     verbatim(formatBytes(sent)),
                     other > 0.0 && sent > 0.0
                         ? compareWithAllReduce(sent / other)
                         : run.extraTransferNote().value_or(LocalizedText{
                               GOSSIP_TEXT("%1 messages"), {formatCount(run.lastMetrics().messagesSent)}})});
    if (run.inspection) {
        const ThresholdPoint& at = run.inspection->point();
        addTestResult({{GOSSIP_TEXT("Missed defects"), {}},
                       verbatim(formatPercent(run.inspection->misses(at).rate())),
                       {GOSSIP_TEXT("false alarms: %1"), {formatPercent(run.inspection->falseAlarms(at).rate())}}});
    } else if (const auto score = run.score()) {
        addTestResult({finalScoreLabel(score->metric), verbatim(formatPercent(score->value)), scoreNote(*score)});
    }
    return facts;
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

Section metricsSection(const RunReportData& run)
{
    Section section{{GOSSIP_TEXT("Time, traffic and accuracy"), {}}, {}};
    section.blocks.emplace_back(runMetricsTable(run));
    if (run.score()) {
        section.blocks.emplace_back(FigureRow{{accuracyLines(run)}});
        section.blocks.emplace_back(
            FigureRow{{runCurve(run, CurveMetric::loss), runCurve(run, CurveMetric::consensusDistance)}});
    } else if (!run.isTraining()) {
        section.blocks.emplace_back(FigureRow{{runCurve(run, CurveMetric::consensusDistance)}});
    }
    if (run.lastMetrics().bytesSent > 0) {
        section.blocks.emplace_back(FigureRow{{trafficBars(run)}});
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
