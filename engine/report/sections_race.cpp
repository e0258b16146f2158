// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "race/figures.h"
#include "report/findings.h"
#include "report/words.h"

#include <gossip/catalogue.h>
#include <gossip/dashes.h>

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace gossip::report {

namespace {

using Field = std::optional<Spread> RaceStanding::*;
using Text = std::string (*)(double);
using FigureOf = std::function<std::optional<Spread>(const RaceStanding&)>;

const RunView* runOf(const RaceView& view, const std::string& protocol)
{
    const auto found = std::find_if(view.runs.begin(), view.runs.end(),
                                    [&](const RunView& run) { return run.scenario().protocol.id == protocol; });
    return found != view.runs.end() ? &*found : nullptr;
}

/// What a protocol sent until the goal or, where nobody got there, in all.
std::optional<Spread> sentBy(const RaceFolder& race, const RaceStanding& standing)
{
    if (!race.result.verdict.time.order.empty()) {
        return standing.bytesToTarget;
    }
    std::vector<double> sent;
    for (const RaceLane& lane : race.result.lanes) {
        if (lane.protocol == standing.protocol && lane.state == RaceLane::State::ended) {
            sent.push_back(double(lane.bytes));
        }
    }
    return race::spreadOf(std::move(sent));
}

/// A bar for each protocol, the shortest first.
/// \param waited  part of a protocol's bar that is hatched
Bars barsOf(const RaceFolder& race, const FigureOf& figure, Text text, Message title, Message axis,
            const std::function<double(const std::string&)>& waited = {})
{
    Bars bars{.title = std::move(title), .x = {std::move(axis)}, .bars = {}};
    for (const RaceStanding& standing : race.result.standings) {
        const std::optional<Spread> spread = figure(standing);
        Bar bar{.name = plain(labelOf(standing.protocol)), .tone = toneOf(standing.protocol), .value = {}, .label = {}};
        if (spread) {
            bar.value = spread->mean;
            bar.waited = waited ? waited(standing.protocol) : 0.0;
            if (spread->count > 1) {
                bar.spread = {spread->minimum, spread->maximum};
            }
            bar.label = plain(text(spread->mean));
        } else {
            bar.label = standing.runs == 0 ? Message{GOSSIP_TEXT("no run came to its end"), {}}
                                           : Message{GOSSIP_TEXT("not reached"), {}};
        }
        bars.bars.push_back(std::move(bar));
    }
    std::stable_sort(bars.bars.begin(), bars.bars.end(),
                     [](const Bar& a, const Bar& b) { return a.value && (!b.value || *a.value < *b.value); });
    return bars;
}

Bars timeBars(const RaceFolder& race)
{
    const auto waited = [&race](const std::string& protocol) {
        double sum = 0.0;
        double seeds = 0.0;
        for (const RaceLane& lane : race.result.lanes) {
            if (lane.target && lane.protocol == protocol) {
                sum += lane.target->waitedS;
                seeds += 1.0;
            }
        }
        return seeds > 0.0 ? sum / seeds : 0.0;
    };
    Bars bars = barsOf(
        race, [](const RaceStanding& each) { return each.timeToTargetS; }, race::secondsText,
        {GOSSIP_TEXT("Time to %1"), {race::percentText(race.result.goal)}}, timeAxis(race.scenario).title, waited);
    if (std::any_of(bars.bars.begin(), bars.bars.end(), [](const Bar& bar) { return bar.waited > 0.0; })) {
        bars.hatching = {GOSSIP_TEXT("hatched: waited for others"), {}};
    }
    return bars;
}

/// The first seed of each protocol drawn out, the others thin.
Lines accuracyCurves(const RaceView& view)
{
    const Scenario& scenario = view.race.scenario;
    Lines figure{.title = {GOSSIP_TEXT("Accuracy over time"), {}},
                 .x = timeAxis(scenario),
                 .y = accuracyAxis(scenario),
                 .lines = {},
                 .level = Level{goalName(scenario), scenario.goalInForce()}};
    std::set<std::string> drawn;
    for (const RaceLane& lane : view.race.result.lanes) {
        Line line{plain(labelOf(lane.protocol)),
                  toneOf(lane.protocol),
                  {},
                  !drawn.insert(lane.protocol).second,
                  dashesOf(lane.protocol)};
        for (const RacePoint& point : lane.curve) {
            line.points.push_back({point.timeS, point.accuracy});
        }
        if (!line.points.empty()) {
            figure.lines.push_back(std::move(line));
        }
    }
    if (!view.runs.empty()) {
        figure.stretches = stretchesOf(view.runs.front());
    }
    return figure;
}

/// Of the runs that are shown: misses and false alarms, where a class is known to be good.
void addInspections(const RaceView& view, Table& table)
{
    if (std::none_of(view.runs.begin(), view.runs.end(), [](const RunView& run) { return run.inspection; })) {
        return;
    }
    table.columns.push_back({{GOSSIP_TEXT("Missed defects"), {}}, true});
    table.columns.push_back({{GOSSIP_TEXT("False alarms"), {}}, true});
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        const RunView* run = runOf(view, view.race.result.standings[i].protocol);
        const bool isKnown = run != nullptr && run->inspection;
        const auto share = [&](Share (Inspection::*of)(const ThresholdPoint&) const) {
            return plain(isKnown ? shareText(((*run->inspection).*of)(run->inspection->point()).rate()) : "–");
        };
        table.rows[i].cells.push_back(share(&Inspection::misses));
        table.rows[i].cells.push_back(share(&Inspection::falseAlarms));
    }
}

Table standingsTable(const RaceView& view)
{
    const RaceFolder& race = view.race;
    const bool isReached = !race.result.verdict.time.order.empty();  // by anybody
    std::vector<std::optional<Spread>> sent;
    std::transform(race.result.standings.begin(), race.result.standings.end(), std::back_inserter(sent),
                   [&race](const RaceStanding& standing) { return sentBy(race, standing); });
    const ByteTexts bytes = byteTexts(sent);
    Table table = tableOfMeasures(race.result.goal, isReached, bytes);
    for (const RaceStanding& standing : race.result.standings) {
        table.rows.push_back(rowOfMeasures(standing, sent[table.rows.size()], isReached, bytes));
    }
    addInspections(view, table);
    return table;
}

/// The least that a run's undisturbed workers kept of their pace.
std::optional<double> keptPaceOf(const RunView& run)
{
    std::optional<double> least;
    for (const Effect& effect : run.effects) {
        if (const auto kept = effect.keptPace(); kept && (!least || *kept < *least)) {
            least = kept;
        }
    }
    return least;
}

}  // namespace

Table tableOfMeasures(double goal, bool isReached, const ByteTexts& bytes)
{
    Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Method"), {}}}}, .rows = {}};
    if (isReached) {
        table.columns.push_back({{GOSSIP_TEXT("Time to %1 [s]"), {race::percentText(goal)}}, true});
    }
    table.columns.push_back(
        {{isReached ? GOSSIP_TEXT("Data sent until then [%1]") : GOSSIP_TEXT("Data sent in all [%1]"), {bytes.unit}},
         true});
    table.columns.push_back({{GOSSIP_TEXT("Accuracy at the end [%]"), {}}, true});
    table.columns.push_back({{GOSSIP_TEXT("Machines' own models [%]"), {}}, true});
    return table;
}

Table::Row rowOfMeasures(const RaceStanding& standing, const std::optional<Spread>& sent, bool isReached,
                         const ByteTexts& bytes)
{
    Table::Row row{{plain(labelOf(standing.protocol))}, toneOf(standing.protocol), dashesOf(standing.protocol)};
    if (isReached) {
        row.cells.push_back(standing.timeToTargetS ? spreadMessage(standing.timeToTargetS, race::secondsText)
                            : standing.runs == 0   ? plain("–")
                                                   : Message{GOSSIP_TEXT("not reached"), {}});
    }
    row.cells.push_back(findProtocol(standing.protocol)->exchanges ? spreadMessage(sent, bytes.text)
                                                                   : Message{GOSSIP_TEXT("nothing"), {}});
    row.cells.push_back(spreadMessage(standing.accuracy, race::pointsText));
    row.cells.push_back(spreadMessage(standing.workerAccuracyMean, race::pointsText));
    return row;
}

std::vector<Fact> factsOf(const RaceFolder& race)
{
    const RaceVerdict& verdict = race.result.verdict;
    std::vector<Fact> facts;
    const auto add = [&](const RaceRanking& ranking, Field field, Message (*value)(double), Message name) {
        if (ranking.order.empty()) {
            return;
        }
        const auto best =
            std::find_if(race.result.standings.begin(), race.result.standings.end(),
                         [&](const RaceStanding& each) { return each.protocol == ranking.order.front(); });
        const std::string label = labelOf(best->protocol);
        facts.push_back(
            {std::move(name), value(((*best).*field)->mean),
             ranking.equals.empty() ? plain(label) : Message{GOSSIP_TEXT("%1; others within the spread"), {label}}});
    };
    const std::string goal = race::percentText(race.result.goal);
    if (verdict.time.order.empty()) {
        facts.push_back(
            {{GOSSIP_TEXT("Time to %1"), {goal}}, {GOSSIP_TEXT("not reached"), {}}, {GOSSIP_TEXT("by no method"), {}}});
    }
    add(verdict.time, &RaceStanding::timeToTargetS, secondsMessage, {GOSSIP_TEXT("Soonest at %1"), {goal}});
    add(verdict.traffic, &RaceStanding::bytesToTarget, bytesMessage, {GOSSIP_TEXT("Least data until then"), {}});
    add(verdict.quality, &RaceStanding::accuracy, [](double share) { return plain(shareText(share)); },
        {GOSSIP_TEXT("Best accuracy at the end"), {}});
    return facts;
}

Section measuresOf(const RaceView& view)
{
    Section section{{GOSSIP_TEXT("Time, traffic, quality"), {}}, {}};
    section.blocks.emplace_back(standingsTable(view));
    if (!view.race.result.verdict.others.empty()) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, view.race.result.verdict.others});
    }
    if (!view.race.result.verdict.notes.empty()) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::note, view.race.result.verdict.notes});
    }
    const bool isReached = !view.race.result.verdict.time.order.empty();
    Figures bars;
    if (isReached) {
        bars.figures.emplace_back(timeBars(view.race));
    }
    Bars sent =
        barsOf(view.race, [&view](const RaceStanding& each) { return sentBy(view.race, each); }, race::bytesText,
               {isReached ? GOSSIP_TEXT("Data sent until then") : GOSSIP_TEXT("Data sent in all"), {}}, {});
    std::erase_if(sent.bars, [](const Bar& bar) { return bar.value == 0.0; });  // who never sends
    if (!sent.bars.empty()) {
        useByteUnit(sent);
        bars.figures.emplace_back(std::move(sent));
    }
    Figures curves{{accuracyCurves(view)}};
    if (!isReached) {
        std::swap(bars, curves);  // what there is to see comes first
    }
    for (Figures* figures : {&bars, &curves}) {
        if (!figures->figures.empty()) {
            section.blocks.emplace_back(std::move(*figures));
        }
    }
    return section;
}

Section disturbancesOf(const RaceView& view)
{
    Section section{{GOSSIP_TEXT("What the disturbances did"), {}}, {}};
    std::vector<KeptPace> paces;
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Method"), {}}},
                            {{GOSSIP_TEXT("Pace that the others kept"), {}}, true},
                            {{GOSSIP_TEXT("Accuracy before"), {}}, true},
                            {{GOSSIP_TEXT("at its end"), {}}, true}},
                .rows = {}};
    const auto share = [](std::optional<double> value) { return plain(value ? shareText(*value) : "–"); };
    for (const RunView& run : view.runs) {
        if (run.effects.empty()) {
            continue;
        }
        const std::string& protocol = run.scenario().protocol.id;
        const std::optional<double> kept = keptPaceOf(run);
        if (kept) {
            paces.push_back({protocol, *kept});
        }
        table.rows.push_back({{plain(labelOf(protocol)), plain(kept ? race::percentText(*kept) : "–"),
                               share(run.effects.front().accuracyBefore), share(run.effects.front().accuracyAfter)},
                              toneOf(protocol),
                              dashesOf(protocol)});
    }
    if (table.rows.empty()) {
        return section;
    }
    Paragraph what{Paragraph::Kind::plain, {}};
    for (const Effect& effect : view.runs.front().effects) {
        what.sentences.push_back(nameOf(effect.fault, view.race.scenario));
        what.sentences.push_back(
            {GOSSIP_TEXT("(from %1 s to %2 s)."), {race::secondsText(effect.fromS), race::secondsText(effect.toS)}});
    }
    section.blocks.emplace_back(std::move(what));
    if (const auto sentence = ofKeptPaces(std::move(paces))) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, {*sentence}});
    }
    table.note = seedOf(view.runs);
    section.blocks.emplace_back(std::move(table));
    return section;
}

}  // namespace gossip::report
