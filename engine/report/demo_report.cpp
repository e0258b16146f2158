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

/// Compares the errors of training alone and together, as soon as both are known.
LocalizedText demoErrorsText(const std::optional<DemoErrors>& alone, const std::optional<DemoErrors>& together)
{
    if (!alone || !together) {
        return {GOSSIP_TEXT("The factories are still training…"), {}};
    }
    return {GOSSIP_TEXT("Defects taken for good: %1 alone, %2 together, out of %5. False alarms: %3 and %4."),
            {formatPercent(alone->missed), formatPercent(together->missed), formatPercent(alone->falseAlarms),
             formatPercent(together->falseAlarms), formatCount(together->defects)}};
}

}  // namespace

LocalizedText raceHeadline(const MeasuredRaces& races)
{
    // The weaker rival is the one against which gossip did better. After equal verdicts, it is all-reduce.
    const auto [weaker, stronger] =
        std::ranges::minmax(races.allReduce, races.localSgd, std::greater(), verdictAgainst);
    const std::string loss = formatCompactPercent(races.typicalRace.scenario().network.packetLoss);
    if (verdictAgainst(stronger) == GossipVerdict::lost) {
        return {GOSSIP_TEXT("At %1 packet loss, update gossip loses to %2."), {loss, racerName(stronger)}};
    }
    const std::vector<TextArgument> arguments{loss, racerName(weaker), racerName(stronger)};
    if (verdictAgainst(stronger) == GossipVerdict::won) {
        return {GOSSIP_TEXT("At %1 packet loss, update gossip beats %2 and %3."), arguments};
    }
    if (verdictAgainst(weaker) == GossipVerdict::won) {
        return {GOSSIP_TEXT("At %1 packet loss, update gossip beats %2 but not %3."), arguments};
    }
    return {GOSSIP_TEXT("At %1 packet loss, update gossip does not beat %2 or %3."), arguments};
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
    return {GOSSIP_TEXT("All-reduce still waits at every step, but needs fewer steps. Its small lead over update "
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
    return {GOSSIP_TEXT("Update gossip %1, and %2."), {against(races.allReduce), against(races.localSgd)}};
}

LocalizedText raceConditions(const MeasuredRaces& races)
{
    const NetworkSpec& network = races.typicalRace.scenario().network;
    return {GOSSIP_TEXT(
                "Simulated with %1 ms of latency and %2 packet loss, each protocol tuned. Update gossip sends to all "
                "peers and relays nothing. GoSGD, the original gossip, sends to one peer at a time."),
            {formatShortest(network.latencyMs), formatCompactPercent(network.packetLoss)}};
}

LineFigure measuredRacesFigure(const MeasuredRaces& races)
{
    const double target = races.typicalRace.scenario().effectiveTargetAccuracy();
    LineFigure figure{.title = {GOSSIP_TEXT("Correct answers [%]: the mean of %1 races, measured beforehand"),
                                {std::to_string(races.count)}},
                      .x = {.lastTick = GOSSIP_TEXT("%1 s")},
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

DemoSummary demoSummary(const DemoRaces& races, const std::optional<DemoErrors>& alone,
                        const std::optional<DemoErrors>& together)
{
    const auto item = [](const char* heading, const char* text) {
        return DemoSummary::Item{{heading, {}}, {text, {}}};
    };
    DemoSummary summary{
        .headline = {GOSSIP_TEXT("Gossip shares what the factories know, but not their images."), {}},
        .explanation = {GOSSIP_TEXT("These numbers come from synthetic images. Real ones are harder, so try your own."),
                        {}},
        .drawing = {.sites = {},
                    .siteCaption = {GOSSIP_TEXT("The images stay here"), {}},
                    .linkCaption = {GOSSIP_TEXT("Only learning travels"), {}}},
        .lists = {}};
    for (std::size_t i = 0; i < summary.drawing.sites.size(); ++i) {
        summary.drawing.sites[i] = {GOSSIP_TEXT("PC of Factory %1"), {std::string(1, char('A' + i))}};
    }
    summary.lists[0] = {
        {GOSSIP_TEXT("What gossip is for"), {}},
        {{{GOSSIP_TEXT("Shared knowledge."), {}}, demoErrorsText(alone, together)},
         item(GOSSIP_TEXT("No images moved."), GOSSIP_TEXT("The PCs send only what their models have learned.")),
         item(GOSSIP_TEXT("No server."), GOSSIP_TEXT("One ordinary PC per factory is enough, without a GPU. A study "
                                                     "still needs its leading PC, and waits for it to come back.")),
         {{GOSSIP_TEXT("No waiting."), {}}, raceHeadline(races.withLoss)}}};
    summary.lists[1] = {
        {GOSSIP_TEXT("What it is not for"), {}},
        {{{GOSSIP_TEXT("Speed, if the PCs are alike and the network is good."), {}}, raceHeadline(races.withoutLoss)},
         item(GOSSIP_TEXT("Images that you may collect in one place."),
              GOSSIP_TEXT("Training there is simpler, and at least as accurate.")),
         item(GOSSIP_TEXT("Partners whom you do not trust."),
              GOSSIP_TEXT("A model can reveal something about the images from which it has learned."))}};
    return summary;
}

Document demoHandout(const DemoSummary& summary, const MeasuredRaces& races)
{
    const Scenario& scenario = races.typicalRace.scenario();
    Document document{.title = scenario.title,
                      .kind = {GOSSIP_TEXT("Handout of Gossip Lab’s guided demo"), {}},
                      .conditions = summary.explanation,
                      .blocks = {Paragraph{Paragraph::Kind::headline, {summary.headline}}, summary.drawing},
                      .date = formatLocalDate(std::chrono::system_clock::now()),
                      .scenario = scenario};
    for (const DemoSummary::List& list : summary.lists) {
        addParagraph(document.blocks, Paragraph::Kind::heading, {list.title});
        for (const DemoSummary::Item& item : list.items) {
            addParagraph(document.blocks, Paragraph::Kind::listItem, {item.heading, item.text});
        }
    }
    addParagraph(document.blocks, Paragraph::Kind::headline, {raceHeadline(races)});
    document.blocks.emplace_back(FigureRow{{measuredRacesFigure(races)}});
    addParagraph(document.blocks, Paragraph::Kind::note, {raceCause(races), raceConditions(races)});
    return document;
}

}  // namespace gossip::report
