// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <string_view>
#include <vector>

/// Reads, validates and writes the JSON form of a Scenario.
namespace gossip {

/// Parses and validates a scenario and fills in all defaults. The result is called a resolved scenario.
/// Unknown keys, wrong types and out-of-range values yield an error that states the key path, the value and what is
/// allowed.
/// \param json  UTF-8 text of at most 1 MiB.
Result<Scenario> parseScenario(std::string_view json);

/// Like the other overload, but first applies overrides of the form "a.b=value" (`--set`) to the document. A value that
/// is not JSON is taken as a string. A value for all protocols replaces what the document's `protocol_overrides` say
/// about its key.
Result<Scenario> parseScenario(std::string_view json, const std::vector<std::string>& overrides);

/// Returns what `run` trains: \p scenario, which was parsed with \p overrides. If these choose the protocol, its
/// `protocol_overrides` are applied, as in a comparison.
Result<Scenario> scenarioForSingleRun(const Scenario& scenario, const std::vector<std::string>& overrides);

/// Validates a scenario that was built in memory with the same rules as parseScenario(), and returns it resolved.
Result<Scenario> checkScenario(const Scenario& scenario);

/// Serializes a resolved scenario as indented JSON. parseScenario() reads it back unchanged.
std::string toJson(const Scenario& scenario);

}  // namespace gossip
