// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/demo.h"
#include "engine/report/report.h"

#include <array>
#include <optional>
#include <vector>

/// What the guided demo says about its measurements, on the screen and in its handout.
namespace gossip::report {

/// Returns the network, and the verdicts on gossip against each of its rivals.
LocalizedText raceHeadline(const MeasuredRaces& races);
/// Explains the outcome of the races, in words for people who do not know the protocols.
LocalizedText raceCause(const MeasuredRaces& races);
/// Returns how many races gossip won against each rival.
LocalizedText raceWinCounts(const MeasuredRaces& races);
/// Says how the protocols were set up, and which one is called gossip.
LocalizedText raceConditions(const MeasuredRaces& races);
/// Returns the accuracy in percent over the mean seconds that it takes, with one line per protocol.
LineFigure measuredRacesFigure(const MeasuredRaces& races);

LocalizedText howGossipWorks();  ///< One sentence.

/// What gossip has gained and cost in the demo.
struct DemoEnding {
    LocalizedText headline;
    LocalizedText explanation;
    MissRateCards cards;
    LocalizedText costsTitle;
    MetricGroup costs;  ///< The PCs, the time, the traffic and the false alarms.
};

DemoEnding demoEnding(const DemoOutcome& alone, const DemoOutcome& together);

/// Says why to choose gossip and not other joint training, and then when gossip does not help. Each block is a list
/// item with a heading and its explanation.
std::array<Section, 2> gossipProsAndCons(const DemoRaces& races);

/// Returns \p ending and gossipProsAndCons() as a document of one page.
Document demoHandout(const DemoEnding& ending, const DemoRaces& races);

}  // namespace gossip::report
