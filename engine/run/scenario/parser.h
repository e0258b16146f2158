// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads, validates and writes the JSON form of a Scenario.
namespace gossip {

/// Parses and validates a scenario and fills in all defaults. The result is called a resolved scenario.
/// Unknown keys, wrong types and out-of-range values yield an error that states the key path, the value and what is
/// allowed.
/// \param json  UTF-8 text of at most 1 MiB.
/// \param overrides  Settings of the form "a.b=value" (`--set`), which are applied to the document first. A value that
/// is not JSON is taken as a string. A value for all protocols replaces what `protocol_overrides` says about its key.
Result<Scenario> parseScenario(std::string_view json, const std::vector<std::string>& overrides = {});

/// The values that the user chose for protocol parameters, as JSON texts by path and label. It holds no defaults.
using ChosenParameters = std::map<std::pair<std::string, std::string>, std::string>;

/// Returns \p scenario with the protocol \p id, as setting `protocol.id` does. An editor passes the same \p chosen
/// each time, so that a value survives a visit to a protocol that does not have its parameter.
Result<Scenario> withProtocol(const Scenario& scenario, const std::string& id, ChosenParameters& chosen);

/// Returns what `run` trains: \p scenario, which was parsed with \p overrides. If these choose the protocol, its
/// `protocol_overrides` are applied, as in a comparison.
Result<Scenario> scenarioForSingleRun(const Scenario& scenario, const std::vector<std::string>& overrides);

/// Validates a scenario that was built in memory with the same rules as parseScenario(), and returns it resolved.
Result<Scenario> checkScenario(const Scenario& scenario);

/// Serializes a resolved scenario as indented JSON. parseScenario() reads it back unchanged.
std::string toJson(const Scenario& scenario);

}  // namespace gossip
