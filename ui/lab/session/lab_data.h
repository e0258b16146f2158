// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"

#include <optional>
#include <string>
#include <vector>

/// The data that the Lab offers. Each comes with a recipe: a scenario whose network, training settings, target and
/// sites suit the data.
namespace gossip::ui {

/// Returns a recipe for each built-in dataset that is installed, and then for the data that the user has imported.
std::vector<ScenarioDocument> dataRecipes();

/// Adds the user's data of \p scenario to dataRecipes(), also for later starts of the program.
void rememberImportedData(const Scenario& scenario);

/// Returns what tells the recipes apart: the id of a built-in dataset, the path of the user's data, or an empty string
/// for a workload without data.
std::string dataIdOf(const Scenario& scenario);

/// Returns \p recipe with the protocol, the workers, the network, the faults and the pace of \p current.
Result<ScenarioDocument> withExperimentOf(const ScenarioDocument& recipe, const Scenario& current);

}  // namespace gossip::ui
