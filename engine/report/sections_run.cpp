// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "race/figures.h"
#include "report/findings.h"
#include "report/words.h"

#include <gossip/catalogue.h>
#include <gossip/dashes.h>
#include <gossip/findings.h>
#include <gossip/station.h>
#include <gossip/traffic.h>

#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMostLinePoints = 400;  // of a line: more cannot be told apart on paper

std::vector<Point> thinned(std::vector<Point> points)
{
    const std::size_t every = points.size() / kMostLinePoints + 1;
    std::vector<Point> kept;
    for (std::size_t i = 0; i < points.size(); ++i) {
        if (i % every == 0 || i + 1 == points.size()) {
            kept.push_back(points[i]);
        }
    }
    return kept;
}

Lines accuracyLines(const RunView& run)
{
    const Scenario& scenario = run.scenario();
    std::vector<Point> together;
    std::vector<Point> own;
    for (const Record& record : run.files.records) {
        if (const auto accuracy = attainableAccuracy(record, scenario.evaluation.metric)) {
            together.push_back({record.metrics.timeS, *accuracy});
        }
        if (record.metrics.workerAccuracyMean) {
            own.push_back({record.metrics.timeS, *record.metrics.workerAccuracyMean});
        }
    }
    Lines figure{.title = {GOSSIP_TEXT("Accuracy over time"), {}},
                 .x = timeAxis(scenario),
                 .y = accuracyAxis(scenario),
                 .lines = {{{GOSSIP_TEXT("Model made of all"), {}},
                            toneOf(scenario.protocol.id),
                            thinned(together),
                            false,
                            dashesOf(scenario.protocol.id)}},
                 .stretches = stretchesOf(run)};
    if (!own.empty() && scenario.workers.count > 1) {
        figure.lines.push_back({{GOSSIP_TEXT("A machine's own"), {}}, Tone::running, thinned(std::move(own))});
    }
    if (run.goal() > 0.0) {
        figure.level = {goalName(scenario), run.goal()};
    }
    return figure;
}

/// Of workloads that only average.
Lines distanceLines(const RunView& run)
{
    std::vector<Point> distances;
    for (const Record& record : run.files.records) {
        if (record.metrics.consensusDistance) {
            distances.push_back({record.metrics.timeS, *record.metrics.consensusDistance});
        }
    }
    return {.title = {GOSSIP_TEXT("How far the machines are apart"), {}},
            .x = timeAxis(run.scenario()),
            .y = {{GOSSIP_TEXT("Consensus distance"), {}}},
            .lines = {{{GOSSIP_TEXT("Consensus distance"), {}},
                       toneOf(run.scenario().protocol.id),
                       thinned(std::move(distances)),
                       false,
                       dashesOf(run.scenario().protocol.id)}},
            .stretches = stretchesOf(run)};
}

Bars trafficBars(const RunView& run)
{
    const auto bar = [](Message name, Tone tone, double bytes) {
        return Bar{.name = std::move(name), .tone = tone, .value = bytes, .label = bytesMessage(bytes)};
    };
    const std::string& protocol = run.scenario().protocol.id;
    Bars bars{.title = {GOSSIP_TEXT("Data sent for as many steps"), {}},
              .x = {},
              .bars = {bar(plain(labelOf(protocol)), toneOf(protocol), double(run.last().bytesSent))}};
    if (const double other = run.allReduceBytes(); other > 0.0 && toneOf(protocol) != Tone::allReduce) {
        bars.bars.push_back(bar({GOSSIP_TEXT("All-reduce (computed)"), {}}, Tone::allReduce, other));
    }
    useByteUnit(bars);
    return bars;
}

/// One line of the table of measures.
Table::Row row(Message what, Message value, Message how = {"", {}})
{
    return {{std::move(what), std::move(value), std::move(how)}};
}

Message picturesBehind(std::uint64_t pictures)
{
    return pictures > 0 ? Message{GOSSIP_TEXT("on %1 test pictures"), {countText(pictures)}} : plain("");
}

void addInspection(const Inspection& inspection, std::vector<Table::Row>& rows)
{
    const auto share = [](const Share& of) {
        return Message{GOSSIP_TEXT("%1 of %2 (%3)"), {countText(of.count), countText(of.of), shareText(of.rate())}};
    };
    const Message threshold{GOSSIP_TEXT("at threshold %1"), {race::fixedText(inspection.point().threshold, 2)}};
    rows.push_back(row({GOSSIP_TEXT("Missed defects"), {}}, share(inspection.misses(inspection.point())), threshold));
    rows.push_back(
        row({GOSSIP_TEXT("False alarms"), {}}, share(inspection.falseAlarms(inspection.point())), threshold));
}

Table measureTable(const RunView& run)
{
    const Scenario& scenario = run.scenario();
    const MetricsRow& last = run.last();
    const auto atGoal = run.atGoal();
    const Message clock{scenario.clock == Clock::simulated ? GOSSIP_TEXT("virtual time; confirmed by the next test")
                                                           : GOSSIP_TEXT("real time; confirmed by the next test"),
                        {}};
    std::vector<Table::Row> rows;
    if (run.goal() > 0.0) {
        rows.push_back(row({GOSSIP_TEXT("Time to %1"), {race::percentText(run.goal())}},
                           atGoal ? secondsMessage(atGoal->timeS) : Message{GOSSIP_TEXT("not reached"), {}}, clock));
    }
    if (exchanges(scenario.protocol)) {
        if (atGoal) {
            rows.push_back(row({GOSSIP_TEXT("Data sent until then"), {}}, plain(race::bytesText(double(atGoal->bytes))),
                               {GOSSIP_TEXT("headers and repeats included"), {}}));
        }
        rows.push_back(row({GOSSIP_TEXT("Data sent in all"), {}}, plain(race::bytesText(double(last.bytesSent))),
                           {GOSSIP_TEXT("%1 messages, of which %2 were lost"),
                            {countText(last.messagesSent), countText(last.messagesLost)}}));
    }
    if (const auto accuracy = run.accuracy()) {
        rows.push_back(row({GOSSIP_TEXT("Accuracy at the end"), {}}, plain(shareText(*accuracy)),
                           picturesBehind(run.testPictures())));
    }
    if (last.workerAccuracyMean && last.workerAccuracyMin && scenario.workers.count > 1) {
        rows.push_back(row({GOSSIP_TEXT("Machines' own models"), {}}, plain(shareText(*last.workerAccuracyMean)),
                           {GOSSIP_TEXT("on average; the weakest %1"), {shareText(*last.workerAccuracyMin)}}));
    }
    if (run.inspection) {
        addInspection(*run.inspection, rows);
    }
    return {.title = {},
            .columns = {{{GOSSIP_TEXT("Measure"), {}}},
                        {{GOSSIP_TEXT("Result"), {}}, true},
                        {{GOSSIP_TEXT("How it was measured"), {}}}},
            .rows = std::move(rows)};
}

}  // namespace

std::vector<Message> answerOf(const RunView& run)
{
    const Scenario& scenario = run.scenario();
    const auto atGoal = run.atGoal();
    std::vector<Finding> findings;
    if (run.trains()) {
        findings.push_back(ofGoal({.goal = run.goal(),
                                   .reachedS = atGoal ? std::optional(atGoal->timeS) : std::nullopt,
                                   .lengthS = run.lengthS(),
                                   .accuracy = run.accuracy(),
                                   .isVirtual = scenario.clock == Clock::simulated}));
    }
    if (const auto late = lateNote(scenario, run.files.records.front().metrics.timeS)) {
        findings.push_back({*late, true});
    }
    const auto add = [&findings](std::optional<Finding> finding) {
        if (finding) {
            findings.push_back(std::move(*finding));
        }
    };
    if (!run.trains()) {
        add(ofDistance(run.files.records.front().metrics.consensusDistance, run.last().consensusDistance));
    }
    if (run.inspection) {
        const ThresholdPoint& at = run.inspection->point();
        add(ofMistakes(run.inspection->misses(at), run.inspection->falseAlarms(at)));
    }
    if (toneOf(scenario.protocol.id) != Tone::allReduce) {
        add(ofTraffic(double(run.last().bytesSent), run.allReduceBytes()));
    }
    add(ofDisturbances(run.effects));
    add(ofOwnModels(run.accuracy(), run.last().workerAccuracyMean, run.last().workerAccuracyMin));
    return sentencesOf(std::move(findings));
}

std::vector<Fact> factsOf(const RunView& run)
{
    const Scenario& scenario = run.scenario();
    const auto atGoal = run.atGoal();
    std::vector<Fact> facts;
    if (run.goal() > 0.0) {
        facts.push_back({{GOSSIP_TEXT("Time to %1"), {race::percentText(run.goal())}},
                         atGoal ? secondsMessage(atGoal->timeS) : Message{GOSSIP_TEXT("not reached"), {}},
                         {scenario.clock == Clock::simulated ? GOSSIP_TEXT("virtual time") : clockName(scenario), {}}});
    }
    const double other = run.allReduceBytes();
    const auto sent = double(run.last().bytesSent);
    facts.push_back({{GOSSIP_TEXT("Data sent"), {}},
                     plain(race::bytesText(sent)),
                     other > 0.0 && sent > 0.0
                         ? Message{GOSSIP_TEXT("%1 of all-reduce (computed)"), {ratioText(sent / other)}}
                         : Message{GOSSIP_TEXT("%1 messages"), {countText(run.last().messagesSent)}}});
    if (run.inspection) {
        const ThresholdPoint& at = run.inspection->point();
        facts.push_back({{GOSSIP_TEXT("Missed defects"), {}},
                         plain(shareText(run.inspection->misses(at).rate())),
                         {GOSSIP_TEXT("false alarms: %1"), {shareText(run.inspection->falseAlarms(at).rate())}}});
    } else if (const auto accuracy = run.accuracy()) {
        facts.push_back({{GOSSIP_TEXT("Accuracy at the end"), {}},
                         plain(shareText(*accuracy)),
                         picturesBehind(run.testPictures())});
    }
    return facts;
}

std::vector<Stretch> stretchesOf(const RunView& run)
{
    std::vector<Stretch> stretches;
    for (const Effect& effect : run.effects) {
        if (effect.fault.kind != FaultKind::probability) {  // a setting
            stretches.push_back(
                {nameOf(effect.fault, run.scenario()), toneOf(effect.fault.kind), effect.fromS, effect.toS});
        }
    }
    return stretches;
}

Section measuresOf(const RunView& run)
{
    Section section{{GOSSIP_TEXT("Time, traffic, quality"), {}}, {}};
    section.blocks.emplace_back(measureTable(run));
    if (run.accuracy()) {
        section.blocks.emplace_back(Figures{{accuracyLines(run)}});
    } else if (!run.trains()) {
        section.blocks.emplace_back(Figures{{distanceLines(run)}});
    }
    if (run.last().bytesSent > 0) {
        section.blocks.emplace_back(Figures{{trafficBars(run)}});
    }
    return section;
}

Section disturbancesOf(const RunView& run)
{
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Disturbance"), {}}},
                            {{GOSSIP_TEXT("From [s]"), {}}, true},
                            {{GOSSIP_TEXT("To [s]"), {}}, true},
                            {{GOSSIP_TEXT("Accuracy before"), {}}, true},
                            {{GOSSIP_TEXT("at its end"), {}}, true},
                            {{GOSSIP_TEXT("The other machines"), {}}}},
                .rows = {}};
    const auto share = [](std::optional<double> value) { return plain(value ? shareText(*value) : "–"); };
    for (const Effect& effect : run.effects) {
        table.rows.push_back(
            {{nameOf(effect.fault, run.scenario()), plain(race::secondsText(effect.fromS)),
              effect.hasEnded ? plain(race::secondsText(effect.toS)) : Message{GOSSIP_TEXT("end"), {}},
              share(effect.accuracyBefore), share(effect.accuracyAfter), ofEffect(effect).value_or(plain("–"))}});
    }
    Section section{{GOSSIP_TEXT("What the disturbances did"), {}}, {}};
    if (!table.rows.empty()) {
        section.blocks.emplace_back(std::move(table));
    }
    return section;
}

}  // namespace gossip::report
