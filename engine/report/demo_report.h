// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/demo.h"
#include "engine/report/report.h"

#include <array>
#include <optional>
#include <vector>

/// What the guided demo says about its measurements, on the screen and in its handout.
namespace gossip::report {

/// Returns the verdicts on update gossip against each of its rivals.
LocalizedText raceHeadline(const MeasuredRaces& races);
/// Explains the outcome of the races, in words for people who do not know the protocols.
LocalizedText raceCause(const MeasuredRaces& races);
/// Returns how many races update gossip won against each rival.
LocalizedText raceWinCounts(const MeasuredRaces& races);
/// Describes the network, and what the protocols send.
LocalizedText raceConditions(const MeasuredRaces& races);
/// Returns the accuracy in percent over the mean seconds that it takes, with one line per protocol.
LineFigure measuredRacesFigure(const MeasuredRaces& races);

/// What gossip has gained and cost in the demo.
struct DemoEnding {
    LocalizedText headline;
    LocalizedText explanation;
    MissRateCards cards;
    MetricGroup costs;  ///< The time, the traffic and the false alarms.
};

DemoEnding demoEnding(const DemoOutcome& alone, const DemoOutcome& together);

/// Says when gossip does not help. Each block is a list item with a heading and one more sentence.
Section gossipLimits(const DemoRaces& races);

/// Returns \p ending and the limits of gossip as a document of one page.
Document demoHandout(const DemoEnding& ending, const DemoRaces& races);

}  // namespace gossip::report
