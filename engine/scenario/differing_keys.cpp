// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/scenario/differing_keys.h>

#include "scenario/keys.h"
#include "scenario/scenario_document.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace gossip {

namespace {

using scenario::Json;

/// Keys that do not affect a single run: descriptive texts and settings that only comparisons use.
constexpr auto kIgnoredKeys = std::to_array<std::string_view>({"name", "title", "description", "protocol_overrides"});

/// Appends the path of every leaf value. An object that the key table defines as a single key counts as a leaf, except
/// for "protocol" and "topology".
void addLeafPaths(const Json& section, const std::string& path, std::vector<std::string>& paths)
{
    for (const auto& [name, value] : section.items()) {
        const std::string where = scenario::pathTo(path, name);
        const bool hasParameters = where == "protocol" || where == "topology";
        if (value.is_object() && (hasParameters || scenario::findKey(where) == nullptr)) {
            addLeafPaths(value, where, paths);
        } else {
            paths.push_back(where);
        }
    }
}

bool valuesDiffer(const std::vector<Json>& documents, const std::string& path)
{
    const Json none;
    const auto valueIn = [&](const Json& document) -> const Json& {
        const Json* value = scenario::findValue(document, path);
        return value != nullptr ? *value : none;
    };
    return std::any_of(documents.begin(), documents.end(),
                       [&](const Json& document) { return valueIn(document) != valueIn(documents.front()); });
}

/// Returns true if every scenario leaves this key at its protocol's default. The timeout and the delivery mode vary
/// with the protocol even though the user did not set them.
bool isProtocolDefault(const std::vector<Scenario>& scenarios, const std::string& path)
{
    return std::all_of(scenarios.begin(), scenarios.end(), [&path](const Scenario& each) {
        return (path == "protocol.timeout_s" && !each.protocol.timeoutS) ||
               (path == "network.delivery" && each.network.delivery == Delivery::protocolDefault);
    });
}

}  // namespace

std::vector<std::string> differingKeys(const std::vector<Scenario>& scenarios)
{
    std::vector<Json> documents;
    std::vector<std::string> paths;
    for (const Scenario& each : scenarios) {
        documents.push_back(scenario::documentOf(each));
        std::vector<std::string> own;
        addLeafPaths(documents.back(), "", own);
        std::size_t next = 0;
        for (const std::string& path : own) {  // Insert a new path after its predecessor in its own document.
            auto at = std::find(paths.begin(), paths.end(), path);
            if (at == paths.end()) {
                at = paths.insert(paths.begin() + std::ptrdiff_t(next), path);
            }
            next = std::size_t(at - paths.begin()) + 1;
        }
    }
    std::erase_if(paths, [&](const std::string& path) {
        return std::find(kIgnoredKeys.begin(), kIgnoredKeys.end(), path) != kIgnoredKeys.end() ||
               !valuesDiffer(documents, path) || isProtocolDefault(scenarios, path);
    });
    return paths;
}

}  // namespace gossip
