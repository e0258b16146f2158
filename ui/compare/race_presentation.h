// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/race_curves.h"

#include <gossip/experiment/race_result.h>

#include <QString>

#include <vector>

/// Converts the engine's data into what RacePage displays. Contains no widgets.
namespace gossip::ui {

/// Returns one accuracy curve per lane. Only the first lane of each protocol is labeled.
std::vector<RaceCurves::Line> raceLines(RaceAxis axis, const std::vector<gossip::TrialResult>& lanes);

/// Returns one line per protocol that has effective settings.
QString effectiveSettingsText(const std::vector<gossip::ArmResult>& standings);

}  // namespace gossip::ui
