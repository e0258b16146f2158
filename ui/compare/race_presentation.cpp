// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/race_presentation.h"

#include <algorithm>

namespace gossip::ui {

std::vector<RaceCurves::Line> raceLines(RaceAxis axis, const std::vector<gossip::RaceRun>& lanes)
{
    std::vector<RaceCurves::Line> lines;
    for (const gossip::RaceRun& lane : lanes) {
        RaceCurves::Line line;
        line.protocol = lane.protocol;
        line.isLabeled = std::none_of(lines.begin(), lines.end(),
                                      [&](const RaceCurves::Line& other) { return other.protocol == lane.protocol; });
        for (const gossip::RacePoint& point : lane.curve) {
            const double x = axis == RaceAxis::time      ? point.timeS
                             : axis == RaceAxis::traffic ? double(point.bytes)
                                                         : double(point.steps);
            line.points.emplace_back(x, point.accuracy);
        }
        lines.push_back(std::move(line));
    }
    return lines;
}

}  // namespace gossip::ui
