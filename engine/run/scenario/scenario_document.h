// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"
#include "engine/core/spec/scenario.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

/// Converts between a Scenario and its JSON document, and edits the document by key path.
namespace gossip::scenario {

struct Key;

std::vector<std::string> splitPath(std::string_view path);
/// Returns the value at a dotted path such as "a.b", or nullptr.
const Json* findValue(const Json& document, std::string_view path);
/// Stores \p value at a dotted path and creates missing sections. Sections that already exist must be objects.
void setValueAtPath(Json& document, std::string_view path, Json value);
/// Removes the value at a dotted path, if there is one.
void eraseValue(Json& document, std::string_view path);

/// Returns an error if \p document contains a key that is not in the key table.
Result<void> checkKeys(const Json& document);

/// Sets the value at \p path and removes what conflicts with it: the parameters of another protocol (see
/// switchProtocol()) or topology, the other one of `model.id` and `model.layers`, and what `protocol_overrides` says
/// about the key.
Result<void> overrideValue(Json& document, const std::string& path, const Json& value);
/// Like overrideValue(), for settings of the form "a.b=value".
Result<void> applySettings(Json& document, const std::vector<std::string>& settings);

/// Returns the document that holds every key of the table, or every wanted one, with its value in \p scenario.
Json documentOf(const Scenario& scenario, const std::function<bool(const Key&)>& isWanted = {});
/// Returns the scenario that \p document describes, validated and with all defaults filled in.
Result<Scenario> resolve(Json document);
/// Recursively converts floating-point values that are whole numbers to integers, so that they are written without
/// ".0".
void normalizeWholeNumbers(Json& json);

}  // namespace gossip::scenario
