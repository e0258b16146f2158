// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_progress.h>
#include <gossip/experiment/race_result.h>
#include <gossip/report/figure.h>

#include <QString>

#include <vector>

/// Converts the engine's data into what RacePage displays. Contains no widgets.
namespace gossip::ui {

/// Returns the main chart of a race: one bar per protocol for its time to the target accuracy, the fastest on top, with
/// its accuracy and traffic beside it. Without a target, the bars cover the whole runs and the most accurate is on top.
report::BarFigure raceBars(std::vector<gossip::RaceProgress> protocols, const gossip::Scenario& scenario);

/// Returns one line per protocol that has effective settings.
QString effectiveSettingsText(const std::vector<gossip::ArmResult>& standings);

}  // namespace gossip::ui
