// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

/// Derives a Scenario from its JSON form, and writes it as a record of a run. ScenarioDocument is for editing.
namespace gossip {

namespace scenario {

struct Key;

/// Returns the scenario that the object \p document describes, validated and with all defaults filled in. This is
/// called a resolved scenario. It is a pure function, and the only place that applies `protocol_overrides`.
Result<Scenario> resolve(nlohmann::ordered_json document);

/// Returns the document that holds every key of the table, or every wanted one, with its value in \p scenario.
nlohmann::ordered_json documentOf(const Scenario& scenario, const std::function<bool(const Key&)>& isWanted = {});

/// Returns true if \p scenario leaves \p key to its protocol. A file must not spell out such a value, because it would
/// then count as the user's choice for other protocols too.
bool isLeftToProtocol(const Key& key, const Scenario& scenario);

}  // namespace scenario

/// Returns the scenario of ScenarioDocument::parse().
Result<Scenario> parseScenario(std::string_view json, const std::vector<std::string>& settings = {});

/// Validates a scenario that was built in memory with the same rules as parseScenario(), and returns it resolved.
Result<Scenario> checkScenario(const Scenario& scenario);

/// Serializes a resolved scenario as indented JSON. parseScenario() reads it back unchanged.
std::string toJson(const Scenario& scenario);

}  // namespace gossip
