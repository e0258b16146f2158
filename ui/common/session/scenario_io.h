// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"

#include <QString>

#include <optional>

namespace gossip::ui {

/// Reads the scenario from a file or run folder and makes the paths in it absolute. Unsuitable input (a folder without
/// a scenario, a pipe, a huge file) is rejected without blocking or reading it all. So is a file with a value that has
/// no effect. On failure, returns nullopt and sets \p error to the problem and its remedy.
std::optional<ScenarioDocument> readScenario(const QString& path, QString* error);

/// Writes the scenario atomically. Where possible, paths are stored in a form that does not reveal the user's name.
/// On failure, returns false and sets \p error.
bool writeScenario(const ScenarioDocument& scenario, const QString& path, QString* error);

}  // namespace gossip::ui
