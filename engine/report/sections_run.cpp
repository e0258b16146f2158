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

/// The top of a run report.
struct RunAnswer {
    std::vector<LocalizedText> sentences;
    MetricGroup metrics;
};

/// Returns what the sites found on their own test data, or nullopt if none of them tested on its own data.
std::optional<RunAnswer> answerOfSites(const RunReportData& run)
{
    if (!run.clusterResult || !run.clusterResult->usesUserDataset) {
        return std::nullopt;
    }
    std::vector<SiteMetrics> sites = siteMetrics(*run.clusterResult);
    const SiteMetrics total = sites.back();
    sites.pop_back();
    std::erase_if(sites, [](const SiteMetrics& site) { return site.testSamples == 0; });
    if (sites.empty()) {
        return std::nullopt;
    }
    const auto score = [&run](const SiteMetrics& site) {
        return (run.metric() == Metric::balancedAccuracy ? site.balancedAccuracy : site.accuracy).value_or(0.0);
    };
    const SiteMetrics& lowest = *std::ranges::min_element(sites, {}, score);
    const std::string coverage = formatCount(sites.size()) + " / " + formatCount(run.clusterResult->sites.size());
    RunAnswer answer;
    answer.sentences.push_back(
        {run.clusterResult->isOfSeparateModels
             ? GOSSIP_TEXT(
                   "Each site tested its own model (%1 sites): the %2 is %3 overall and lowest at \"%4\", with %5.")
             : GOSSIP_TEXT(
                   "On the sites' own test data (%1 sites), the %2 is %3 overall and lowest at \"%4\", with %5."),
         {coverage, translatable(metricName(run.metric())), formatPercent(score(total)), lowest.site,
          formatPercent(score(lowest))}});
    answer.metrics.items = {{{metricTitle(run.metric()), {}},
                             percentOrDash(score(total)),
                             {GOSSIP_TEXT("on the test data of %1 sites"), {coverage}}},
                            {{GOSSIP_TEXT("Lowest site"), {}}, percentOrDash(score(lowest)), verbatim(lowest.site)}};
    return answer;
}

RunAnswer answerOfThisPc(const RunReportData& run)
{
    constexpr std::size_t kMaxKeyMetrics = 3;
    RunAnswer answer{{}, std::get<MetricGroup>(runMetrics(run.scenario(), run.summary).front())};
    answer.metrics.items.resize(std::min(answer.metrics.items.size(), kMaxKeyMetrics));
    if (const auto note = singlePcTestNote(run.scenario())) {
        answer.sentences.push_back(*note);
    }
    answer.sentences.push_back(runHeadline(run.scenario(), run.summary));
    return answer;
}

/// Puts all metrics into one table, which the other blocks follow.
Blocks withMetricsAsTable(const Blocks& blocks)
{
    Blocks result{Table{.title = {},
                        .columns = {{{GOSSIP_TEXT("Metric"), {}}},
                                    {{GOSSIP_TEXT("Result"), {}}, true},
                                    {{GOSSIP_TEXT("How it was measured"), {}}}},
                        .rows = {}}};
    for (const Block& block : blocks) {
        if (const auto* group = std::get_if<MetricGroup>(&block)) {
            for (const auto& [name, value, note] : group->items) {
                std::get<Table>(result.front()).rows.push_back({{name, value, note}});
            }
        } else {
            result.push_back(block);
        }
    }
    return result;
}

}  // namespace

void addAnswer(const RunReportData& run, Blocks& blocks)
{
    RunAnswer answer = answerOfSites(run).value_or(answerOfThisPc(run));
    if (const auto faults = describeFaults(run.faultImpacts)) {
        answer.sentences.push_back(*faults);
    }
    addParagraph(blocks, Paragraph::Kind::headline, answer.sentences);
    blocks.emplace_back(answer.metrics);
}

Section withSinglePcNote(Section section, const RunReportData& run)
{
    if (const auto note = singlePcTestNote(run.scenario()); note && !section.blocks.empty()) {
        section.blocks.insert(section.blocks.begin(), Paragraph{Paragraph::Kind::plain, {*note}});
    }
    return section;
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
    Section section{{GOSSIP_TEXT("Time, traffic and accuracy"), {}},
                    withMetricsAsTable(runMetrics(run.scenario(), run.summary))};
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
    for (const FaultImpact& effect : run.faultImpacts) {
        table.rows.push_back(
            {{faultLabel(effect.fault, run.scenario()), verbatim(formatSeconds(effect.fromS)),
              effect.hasEnded ? verbatim(formatSeconds(effect.toS)) : LocalizedText{GOSSIP_TEXT("end"), {}},
              percentOrDash(effect.accuracyBefore), percentOrDash(effect.accuracyAfter),
              describeFaultImpact(effect).value_or(verbatim("–"))}});
    }
    Section section{{GOSSIP_TEXT("Impact of faults"), {}}, {}};
    if (!table.rows.empty()) {
        section.blocks.emplace_back(std::move(table));
    }
    return section;
}

}  // namespace gossip::report
