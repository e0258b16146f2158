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

/// The demo's last scene.
struct DemoSummary {
    struct Item {
        LocalizedText heading;
        LocalizedText text;
    };
    struct List {
        LocalizedText title;
        std::vector<Item> items;
    };
    LocalizedText headline;
    LocalizedText explanation;
    GossipDrawing drawing;
    std::array<List, 2> lists;  ///< What gossip is for, and what it is not for.
};

/// Returns the texts of the last scene.
/// \param alone, together  Nullopt while they are still being measured.
DemoSummary demoSummary(const DemoRaces& races, const std::optional<DemoErrors>& alone,
                        const std::optional<DemoErrors>& together);

/// Returns \p summary and the chart of \p races as a document of one page.
Document demoHandout(const DemoSummary& summary, const MeasuredRaces& races);

}  // namespace gossip::report
