// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "report/findings.h"
#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/protocols/catalog.h>
#include <gossip/report/curves.h>
#include <gossip/report/dash_pattern.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace gossip::report {

namespace {

using StandingField = std::optional<SeedStats> ArmResult::*;
using ValueFormatter = std::string (*)(double);
using StandingMetric = std::function<std::optional<SeedStats>(const ArmResult&)>;

/// Returns the bytes that a protocol sent until it reached the target accuracy, or in total if no protocol reached it.
std::optional<SeedStats> bytesSentBy(const RaceFolder& race, const ArmResult& standing)
{
    return race.result.verdict.time.order.empty() ? standing.bytesSent : standing.bytesToTarget;
}

/// Returns a chart with one bar per protocol, the shortest first.
/// \param waited Returns the hatched part of a protocol's bar.
BarFigure protocolBars(const RaceFolder& race, const StandingMetric& figure, ValueFormatter text, LocalizedText title,
                       LocalizedText axis, const std::function<double(const std::string&)>& waited = {})
{
    BarFigure bars{.title = std::move(title), .x = {std::move(axis)}, .bars = {}};
    for (const ArmResult& standing : race.result.standings) {
        const std::optional<SeedStats> spread = figure(standing);
        Bar bar{.name = nameMessage(protocolLabel(standing.protocol)),
                .colorRole = colorRoleOf(standing.protocol),
                .value = {},
                .label = {}};
        if (spread) {
            bar.value = spread->mean;
            bar.waited = waited ? waited(standing.protocol) : 0.0;
            bar.interval = spread->interval;
            bar.label = verbatim(text(spread->mean));
        } else {
            bar.label = standing.runs == 0 ? LocalizedText{GOSSIP_TEXT("no run finished"), {}}
                                           : LocalizedText{GOSSIP_TEXT("not reached"), {}};
        }
        bars.bars.push_back(std::move(bar));
    }
    std::stable_sort(bars.bars.begin(), bars.bars.end(),
                     [](const Bar& a, const Bar& b) { return a.value && (!b.value || *a.value < *b.value); });
    return bars;
}

BarFigure timeBars(const RaceFolder& race)
{
    const auto waited = [&race](const std::string& protocol) {
        const ArmResult& arm = *std::ranges::find(race.result.standings, protocol, &ArmResult::protocol);
        return arm.waitedShare ? arm.waitedShare->mean * arm.timeToTargetS->mean : 0.0;
    };
    BarFigure bars = protocolBars(
        race, [](const ArmResult& each) { return each.timeToTargetS; }, formatSeconds,
        {GOSSIP_TEXT("Time to %1"), {formatCompactPercent(race.result.goal)}}, timeAxis(race.result.scenario).title,
        waited);
    if (std::any_of(bars.bars.begin(), bars.bars.end(), [](const Bar& bar) { return bar.waited > 0.0; })) {
        bars.hatchingLabel = {GOSSIP_TEXT("hatched: share of the run spent waiting"), {}};
    }
    return bars;
}

LineFigure raceCurves(const RaceReportData& view, CurveMetric metric)
{
    LineFigure figure = curveFigure(protocolCurves(view.race.result.scenario, view.race.result.runs), metric);
    if (!view.runs.empty()) {
        figure.faultSpans = faultSpansOf(view.runs.front());
    }
    return figure;
}

Table standingsTable(const RaceReportData& view)
{
    const RaceFolder& race = view.race;
    const bool isReached = !race.result.verdict.time.order.empty();  // By at least one protocol.
    std::vector<std::optional<SeedStats>> sent;
    std::transform(race.result.standings.begin(), race.result.standings.end(), std::back_inserter(sent),
                   [&race](const ArmResult& standing) { return bytesSentBy(race, standing); });
    const ByteFormatter bytes = makeByteFormatter(sent);
    Table table = makeMetricsTable(race.result.scenario.evaluation.metric, race.result.goal, isReached, bytes);
    for (const ArmResult& standing : race.result.standings) {
        table.rows.push_back(makeMetricsRow(standing, sent[table.rows.size()], isReached, bytes));
    }
    return table;
}

/// Returns the lowest relative step rate of a run's unaffected workers over all faults.
std::optional<double> minRelativeStepRate(const RunReportData& run)
{
    std::optional<double> least;
    for (const FaultImpact& effect : run.faultImpacts) {
        if (const auto kept = effect.relativeStepRate(); kept && (!least || *kept < *least)) {
            least = kept;
        }
    }
    return least;
}

}  // namespace

Table makeMetricsTable(Metric metric, double goal, bool isReached, const ByteFormatter& bytes)
{
    Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Protocol"), {}}}}, .rows = {}};
    if (isReached) {
        table.columns.push_back({{GOSSIP_TEXT("Time to %1 [s]"), {formatCompactPercent(goal)}}, true});
    }
    table.columns.push_back(
        {{isReached ? GOSSIP_TEXT("Traffic to target [%1]") : GOSSIP_TEXT("Total data sent [%1]"), {bytes.unit}},
         true});
    table.columns.push_back({{GOSSIP_TEXT("%1 (final) [%]"), {translatable(metricTitle(metric))}}, true});
    table.columns.push_back({{GOSSIP_TEXT("Local models [%]"), {}}, true});
    return table;
}

Table::Row makeMetricsRow(const ArmResult& standing, const std::optional<SeedStats>& sent, bool isReached,
                          const ByteFormatter& bytes)
{
    Table::Row row{{nameMessage(protocolLabel(standing.protocol))},
                   colorRoleOf(standing.protocol),
                   dashPatternOf(standing.protocol)};
    if (isReached) {
        row.cells.push_back(standing.timeToTargetS ? seedStatsMessage(standing.timeToTargetS, formatSeconds)
                            : standing.runs == 0   ? verbatim("–")
                                                   : LocalizedText{GOSSIP_TEXT("not reached"), {}});
    }
    const bool mayHaveTraffic = findProtocol(standing.protocol)->family != ProtocolFamily::isolated;
    row.cells.push_back(mayHaveTraffic ? seedStatsMessage(sent, bytes.text)
                                       : LocalizedText{GOSSIP_TEXT("nothing"), {}});
    row.cells.push_back(seedStatsMessage(standing.accuracy, formatPercentagePoints));
    row.cells.push_back(seedStatsMessage(standing.localScore, formatPercentagePoints));
    return row;
}

std::vector<KeyMetric> keyMetricsOf(const RaceFolder& race)
{
    const RaceVerdict& verdict = race.result.verdict;
    std::vector<KeyMetric> facts;
    const auto add = [&](const RaceRanking& ranking, StandingField field, LocalizedText (*value)(double),
                         LocalizedText name) {
        if (ranking.order.empty()) {
            return;
        }
        const auto best = std::find_if(race.result.standings.begin(), race.result.standings.end(),
                                       [&](const ArmResult& each) { return each.protocol == ranking.order.front(); });
        facts.push_back({std::move(name), value(((*best).*field)->mean),
                         leaderNote(protocolLabel(best->protocol), ranking.hasWinner)});
    };
    const std::string goal = formatCompactPercent(race.result.goal);
    if (race.result.goal > 0.0 && verdict.time.order.empty()) {
        facts.push_back({{GOSSIP_TEXT("Time to %1"), {goal}},
                         {GOSSIP_TEXT("not reached"), {}},
                         {GOSSIP_TEXT("by any protocol"), {}}});
    }
    add(verdict.time, &ArmResult::timeToTargetS, secondsMessage, {GOSSIP_TEXT("Time to %1"), {goal}});
    add(verdict.traffic, &ArmResult::bytesToTarget, bytesMessage, {GOSSIP_TEXT("Traffic to target"), {}});
    add(verdict.quality, &ArmResult::accuracy, [](double share) { return verbatim(formatPercent(share)); },
        {GOSSIP_TEXT("%1 (final)"), {translatable(metricTitle(race.result.scenario.evaluation.metric))}});
    return facts;
}

Section metricsSection(const RaceReportData& view)
{
    Section section{{GOSSIP_TEXT("Time, traffic and accuracy"), {}}, {}};
    section.blocks.emplace_back(standingsTable(view));
    if (!view.race.result.verdict.notes.empty()) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::note, view.race.result.verdict.notes});
    }
    const bool isReached = !view.race.result.verdict.time.order.empty();
    FigureRow bars;
    if (isReached) {
        bars.figures.emplace_back(timeBars(view.race));
    }
    BarFigure sent =
        protocolBars(view.race, [&view](const ArmResult& each) { return bytesSentBy(view.race, each); }, formatBytes,
                     {isReached ? GOSSIP_TEXT("Traffic to target") : GOSSIP_TEXT("Total data sent"), {}}, {});
    std::erase_if(sent.bars, [](const Bar& bar) { return bar.value == 0.0; });  // Omit protocols that send nothing.
    if (!sent.bars.empty()) {
        useByteUnit(sent);
        bars.figures.emplace_back(std::move(sent));
    }
    FigureRow curves{{raceCurves(view, CurveMetric::accuracy)}};
    if (!isReached) {
        std::swap(bars, curves);  // Put the more informative figure first.
    }
    for (FigureRow* figures : {&bars, &curves}) {
        if (!figures->figures.empty()) {
            section.blocks.emplace_back(std::move(*figures));
        }
    }
    for (const CurveMetric metric : {CurveMetric::loss, CurveMetric::consensusDistance}) {
        section.blocks.emplace_back(FigureRow{{raceCurves(view, metric)}});
    }
    return section;
}

Section faultsSection(const RaceReportData& view)
{
    Section section{{GOSSIP_TEXT("Impact of faults"), {}}, {}};
    std::vector<RetainedStepRate> paces;
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Protocol"), {}}},
                            {{GOSSIP_TEXT("Relative speed of other workers"), {}}, true},
                            {{GOSSIP_TEXT("Accuracy before"), {}}, true},
                            {{GOSSIP_TEXT("At end of fault"), {}}, true}},
                .rows = {}};
    const auto share = [](std::optional<double> value) { return verbatim(value ? formatPercent(*value) : "–"); };
    for (const RunReportData& run : view.runs) {
        if (run.faultImpacts.empty()) {
            continue;
        }
        const std::string& protocol = run.scenario().protocol.id;
        const std::optional<double> kept = minRelativeStepRate(run);
        if (kept) {
            paces.push_back({protocol, *kept});
        }
        table.rows.push_back(
            {{nameMessage(protocolLabel(protocol)), verbatim(kept ? formatCompactPercent(*kept) : "–"),
              share(run.faultImpacts.front().accuracyBefore), share(run.faultImpacts.front().accuracyAfter)},
             colorRoleOf(protocol),
             dashPatternOf(protocol)});
    }
    if (table.rows.empty()) {
        return section;
    }
    Paragraph what{Paragraph::Kind::plain, {}};
    for (const FaultImpact& effect : view.runs.front().faultImpacts) {
        what.sentences.push_back(faultLabel(effect.fault, view.race.result.scenario));
        what.sentences.push_back(
            {GOSSIP_TEXT("(from %1 s to %2 s)."), {formatSeconds(effect.fromS), formatSeconds(effect.toS)}});
    }
    section.blocks.emplace_back(std::move(what));
    if (const auto sentence = describeRetainedStepRates(std::move(paces))) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, {*sentence}});
    }
    table.note = seedNote(view.runs);
    section.blocks.emplace_back(std::move(table));
    return section;
}

}  // namespace gossip::report
