// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/demo_report.h"

#include "engine/core/text/format.h"
#include "engine/report/report_format.h"

#include <algorithm>
#include <chrono>
#include <functional>

namespace gossip::report {

namespace {

TextArgument racerName(const MeasuredRaces::Racer& racer)
{
    // Beside "Local SGD" and "GoSGD", a third name with "SGD" would be hard to tell apart.
    if (racer.protocol == "allreduce") {
        return translatable(GOSSIP_TEXT("All-reduce"));
    }
    if (racer.protocol == "update-gossip") {
        return translatable(GOSSIP_TEXT("Gossip"));
    }
    return protocolLabel(racer.protocol);
}

/// The verdict on update gossip against one rival, from the worst to the best.
enum class GossipVerdict { lost, undecided, won };

GossipVerdict verdictAgainst(const MeasuredRaces::Rival& rival)
{
    if (rival.winner.empty()) {
        return GossipVerdict::undecided;
    }
    return rival.winner == rival.protocol ? GossipVerdict::lost : GossipVerdict::won;
}

const char* endingHeadline(const DemoOutcome& alone, const DemoOutcome& together)
{
    constexpr double kNoticeable = 0.02;  // On a few hundred test images, a smaller difference may be chance.
    constexpr double kFewLeft = 0.1;      // As a share of the defects that are missed alone.
    if (together.missed > alone.missed - kNoticeable) {
        return GOSSIP_TEXT("In this run, gossip did not help the factories find more defects.");
    }
    if (together.falseAlarms > alone.falseAlarms + kNoticeable) {
        return GOSSIP_TEXT("Together, the factories miss fewer defects, but reject more good parts.");
    }
    if (together.missed > kFewLeft * alone.missed) {
        return GOSSIP_TEXT("Together, the factories miss fewer defects.");
    }
    return GOSSIP_TEXT("Together, the factories find the defects that each would miss.");
}

MissRateCards::Example answeredExample(const DemoOutcome::Example& example, const Dataset& data)
{
    const auto nameOf = [&data](std::size_t label) { return classLabel(data.classNames[label], /*isBuiltIn=*/true); };
    const std::size_t truth = data.test.labels[example.sample];
    const char* answer = GOSSIP_TEXT("%1: found\n(as %2)");
    if (example.answer == 0) {
        answer = GOSSIP_TEXT("%1: missed");
    } else if (example.answer == truth) {
        answer = GOSSIP_TEXT("%1: found");
    }
    const std::uint8_t* pixels = data.test.pixels.data() + example.sample * data.shape.size();
    return {.pixels = {pixels, pixels + data.shape.size()},
            .shape = data.shape,
            .answer = {answer, {nameOf(truth), nameOf(example.answer)}},
            .isFound = example.answer != 0};
}

MissRateCards::Card missRateCard(const char* title, const DemoOutcome& outcome)
{
    MissRateCards::Card card{
        .title = {title, {}}, .missRate = verbatim(formatCompactPercent(outcome.missed)), .examples = {}};
    for (const DemoOutcome::Example& example : outcome.examples) {
        card.examples.push_back(answeredExample(example, *outcome.data));
    }
    return card;
}

MetricGroup gossipCosts(const DemoOutcome& alone, const DemoOutcome& together)
{
    const char* const time =
        together.wasSlowed ? GOSSIP_TEXT("Training time, slowed for viewing") : GOSSIP_TEXT("Training time");
    const std::string falseAlarms = formatCompactPercent(together.falseAlarms);
    const std::string falseAlarmsAlone = formatCompactPercent(alone.falseAlarms);
    const char* const comparison = falseAlarms == falseAlarmsAlone ? GOSSIP_TEXT("False alarms, %1 either way")
                                                                   : GOSSIP_TEXT("False alarms, against %1 alone");
    return {.items = {{{time, {}}, localizedSeconds(together.seconds, 1.0)},
                      {{GOSSIP_TEXT("Sent in all, and no images"), {}}, localizedBytes(double(together.bytesSent))},
                      {{comparison, {falseAlarmsAlone}}, verbatim(falseAlarms)}}};
}

}  // namespace

LocalizedText raceHeadline(const MeasuredRaces& races)
{
    // The weaker rival is the one against which gossip did better. After equal verdicts, it is all-reduce.
    const auto [weaker, stronger] =
        std::ranges::minmax(races.allReduce, races.localSgd, std::greater(), verdictAgainst);
    const std::string loss = formatCompactPercent(races.typicalRace.scenario().network.packetLoss);
    if (verdictAgainst(stronger) == GossipVerdict::lost) {
        return {GOSSIP_TEXT("At %1 packet loss, gossip loses to %2."), {loss, racerName(stronger)}};
    }
    const std::vector<TextArgument> arguments{loss, racerName(weaker), racerName(stronger)};
    if (verdictAgainst(stronger) == GossipVerdict::won) {
        return {GOSSIP_TEXT("At %1 packet loss, gossip beats %2 and %3."), arguments};
    }
    if (verdictAgainst(weaker) == GossipVerdict::won) {
        return {GOSSIP_TEXT("At %1 packet loss, gossip beats %2 but not %3."), arguments};
    }
    return {GOSSIP_TEXT("At %1 packet loss, gossip does not beat %2 or %3."), arguments};
}

// These fixed sentences describe the demo's races, which were measured beforehand. Unlike the headline, they do not
// follow the results, so check them whenever the races are measured again.
LocalizedText raceCause(const MeasuredRaces& races)
{
    if (races.typicalRace.scenario().network.packetLoss > 0.0) {
        return {GOSSIP_TEXT("All-reduce waits for the others at every step, so lost packets slow it more than Local "
                            "SGD, which waits only now and then."),
                {}};
    }
    return {GOSSIP_TEXT("All-reduce still waits at every step, but needs fewer steps. Its small lead over "
                        "gossip may be chance."),
            {}};
}

LocalizedText raceWinCounts(const MeasuredRaces& races)
{
    const auto against = [&races](const MeasuredRaces::Rival& rival) {
        return LocalizedText{GOSSIP_TEXT("won %2, lost %3 and tied %4 against %1"),
                             {racerName(rival), std::to_string(rival.gossipWon), std::to_string(rival.gossipLost),
                              std::to_string(races.count - rival.gossipWon - rival.gossipLost)}};
    };
    return {GOSSIP_TEXT("Gossip %1, and %2."), {against(races.allReduce), against(races.localSgd)}};
}

LocalizedText raceConditions(const MeasuredRaces& races)
{
    const NetworkSpec& network = races.typicalRace.scenario().network;
    return {GOSSIP_TEXT("Simulated with %1 ms of latency and %2 packet loss, each protocol tuned. GoSGD is an older "
                        "kind of gossip, which sends to one peer at a time."),
            {formatShortest(network.latencyMs), formatCompactPercent(network.packetLoss)}};
}

LineFigure measuredRacesFigure(const MeasuredRaces& races)
{
    const double target = races.typicalRace.scenario().effectiveTargetAccuracy();
    LineFigure figure{.title = {GOSSIP_TEXT("Correct answers [%]: the mean of %1 races, measured beforehand"),
                                {std::to_string(races.count)}},
                      .x = {.withUnit = GOSSIP_TEXT("%1 s")},
                      .y = {.maximum = 100.0},
                      .lines = {},
                      .targetLine = TargetLine{targetAccuracyLabel(target), 100.0 * target}};
    // All curves end at the target, so only their order can put the name of the fastest on top.
    std::vector<MeasuredRaces::Racer> racers{races.gossip, races.allReduce, races.localSgd, races.goSgd};
    std::ranges::stable_sort(racers, {}, &MeasuredRaces::Racer::timeToTargetS);
    figure.x.maximum = 1.05 * racers.back().timeToTargetS();
    for (const MeasuredRaces::Racer& racer : racers) {
        // GoSGD belongs to the same family as update gossip, and would otherwise have the same color.
        const ColorRole color =
            racer.protocol == races.goSgd.protocol ? ColorRole::resting : colorRoleOf(racer.protocol);
        const double arrivalS = racer.timeToTargetS();
        LocalizedText time{GOSSIP_TEXT("%1 s"), {formatFixed(arrivalS, 1)}};
        if (racer.reached < races.count) {
            time = {GOSSIP_TEXT("at least %1"), {time}};
        }
        const Line arrivalMark{.name = {},
                               .colorRole = color,
                               .points = {{arrivalS, 0.0}, {arrivalS, 100.0 * target}},
                               .dashes = {2, 2},
                               .width = 0.8};
        Line curve{
            .name = {GOSSIP_TEXT("%1: %2"), {racerName(racer), time}}, .colorRole = color, .points = {}, .width = 1.8};
        for (const auto& [timeS, accuracy] : racer.curve) {
            curve.points.push_back({timeS, 100.0 * accuracy});
        }
        figure.lines.push_back(arrivalMark);
        figure.lines.push_back(curve);
    }
    return figure;
}

DemoEnding demoEnding(const DemoOutcome& alone, const DemoOutcome& together)
{
    const std::string factory(1, char('A' + kDemoShownWorker));
    return {
        .headline = {endingHeadline(alone, together), {}},
        .explanation =
            {GOSSIP_TEXT(
                 "Trained without faults, and tested on %1 synthetic defects. Real ones are harder, so try your own."),
             {formatCount(together.defects)}},
        .cards = {.alone = missRateCard(GOSSIP_TEXT("Each factory alone"), alone),
                  .together = missRateCard(GOSSIP_TEXT("With gossip"), together),
                  .rateCaption = {GOSSIP_TEXT("of the defects missed"), {}},
                  .examplesCaption = {GOSSIP_TEXT("What Factory %1 says about the other factories’ defects"),
                                      {factory}}},
        .costs = gossipCosts(alone, together)};
}

Section gossipLimits(const DemoRaces& races)
{
    Section limits{{GOSSIP_TEXT("When gossip does not help"), {}}, {}};
    const auto add = [&limits](const char* heading, const LocalizedText& text) {
        addParagraph(limits.blocks, Paragraph::Kind::listItem, {{heading, {}}, text});
    };
    add(GOSSIP_TEXT("You may collect the images in one place."),
        {GOSSIP_TEXT("Training there is simpler, and at least as accurate."), {}});
    add(GOSSIP_TEXT("You do not trust your partners."),
        {GOSSIP_TEXT("A model can reveal something about the images from which it has learned."), {}});
    if (verdictAgainst(races.withoutLoss.allReduce) != GossipVerdict::won) {
        add(GOSSIP_TEXT("You want speed, and have equal PCs on a good network."),
            {GOSSIP_TEXT(
                 "In %1 such races, gossip was no faster than the usual method, in which the PCs wait for each other."),
             {std::to_string(races.withoutLoss.count)}});
    }
    return limits;
}

Document demoHandout(const DemoEnding& ending, const DemoRaces& races)
{
    const Scenario& scenario = races.withLoss.typicalRace.scenario();
    Document document{.title = scenario.title,
                      .kind = {GOSSIP_TEXT("Handout of Gossip Lab’s guided demo"), {}},
                      .conditions = ending.explanation,
                      .blocks = {Paragraph{Paragraph::Kind::headline, {ending.headline}}, ending.cards, ending.costs},
                      .date = formatLocalDate(std::chrono::system_clock::now()),
                      .scenario = scenario};
    addParagraph(document.blocks, Paragraph::Kind::heading, {{GOSSIP_TEXT("How it works"), {}}});
    addParagraph(document.blocks, Paragraph::Kind::plain,
                 {{GOSSIP_TEXT("Each factory trains on its own images, and tells the others what its model has just "
                               "learned. This variant is called update gossip."),
                   {}},
                  {GOSSIP_TEXT("One ordinary PC per factory is enough, without a GPU."), {}}});
    addSection(document.blocks, gossipLimits(races));
    return document;
}

}  // namespace gossip::report
