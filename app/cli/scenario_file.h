// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/scenario/scenario_document.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

/// Reading the scenario that a command names, and loading its data.
namespace gossip::cli {

/// Returns the JSON text for the SCENARIO argument, which is a file, "-" for standard input, the name of a built-in
/// scenario such as "two-plants", or a step of a lesson as LESSON/STEP. They are tried in that order.
Result<std::string> readScenarioText(const std::string& nameOrPath);

/// Returns the folder that paths inside the scenario are relative to.
std::string scenarioFolder(const std::string& nameOrPath);

/// Tells which values of a scenario a command cannot use.
using UnusedFinder = std::function<std::vector<UnusedSetting>(const Scenario&)>;

/// Reads a scenario and applies the \p settings of the command line. A choice that would have no effect is refused.
Result<ScenarioDocument> readScenario(const std::string& nameOrPath, const Settings& settings,
                                      const UnusedFinder& findUnused = unusedSettings);

/// Returns unusedSettings() of \p scenario as it runs on several PCs.
std::vector<UnusedSetting> unusedOnSeveralNodes(Scenario scenario);

/// Prints a note on the values that are tuned for the protocol, and on each unused one.
void printSettingNotes(const ScenarioDocument& document);

/// Selects whether loadData() prints the open questions and serious warnings about a user dataset to stderr, which
/// `quiet` does not prevent.
enum class WarningOutput { omit, print };

/// Loads the scenario's dataset, or returns null for workloads without one. Shows progress on a terminal unless
/// \p quiet is set. Ctrl-C aborts loading with an error.
Result<DatasetPtr> loadData(const Scenario& scenario, bool quiet, WarningOutput warnings = WarningOutput::omit);

/// Returns the files of the built-in scenarios by name, or nothing if their folder was not found.
std::map<std::string, std::string> builtInScenarioFiles();
/// Returns the files of the bundled comparisons by name, or nothing if their folder was not found.
std::map<std::string, std::string> readyComparisonFiles();

}  // namespace gossip::cli
