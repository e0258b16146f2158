// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

/// Reads a scenario that is installed with the program, or returns nullopt if it is missing.
std::optional<ScenarioDocument> bundledScenario(const char* name);

/// Reads the Lab's examples, beginning with the default. The description of each is the question that it asks. A file
/// that is missing from the installation is left out, and the result is never empty.
std::vector<ScenarioDocument> labExamples();

bool isLabExample(const Scenario& scenario);

/// Returns the protocol that an example races against, or an empty string if it has none or is no example.
std::string exampleRival(const Scenario& scenario);

}  // namespace gossip::ui
