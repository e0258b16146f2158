// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <map>
#include <string>
#include <vector>

namespace gossip::cli {

/// Returns the JSON text for the SCENARIO argument, which is a file, "-" or the name of a built-in scenario such as
/// "two-plants".
Result<std::string> readScenarioText(const std::string& nameOrPath);

/// Returns the folder that paths inside the scenario are relative to.
std::string scenarioFolder(const std::string& nameOrPath);

/// Reads a scenario and applies the command-line overrides \p settings ("a.b=value").
Result<Scenario> readScenario(const std::string& nameOrPath, const std::vector<std::string>& settings);

/// Selects whether loadData() prints the open questions and serious warnings about a user dataset to stderr, which
/// `quiet` does not prevent.
enum class DataWarnings { omit, print };

/// Loads the scenario's dataset, or returns null for workloads without one. Shows progress on a terminal unless
/// \p quiet is set. Ctrl-C aborts loading with an error.
Result<DatasetPtr> loadData(const Scenario& scenario, bool quiet, DataWarnings warnings = DataWarnings::omit);

/// Returns the files of the built-in scenarios by name, or nothing if their folder was not found.
std::map<std::string, std::string> builtInScenarioFiles();
/// Likewise for the ready comparisons.
std::map<std::string, std::string> readyComparisonFiles();

}  // namespace gossip::cli
