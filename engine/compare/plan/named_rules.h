// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/core/json/json_document.h"

#include <vector>

/// Enters the user's rules into a comparison file.
namespace gossip::compare {

/// Adds \p rules to a comparison \p file that lists no variants, as rivals of its `protocols`. Only listed variants
/// have names, and `protocols` would multiply them, so both become listed variants.
inline void addRules(Json& file, const std::vector<NamedRule>& rules)
{
    if (rules.empty()) {
        return;
    }
    for (const Json& id : file.value("protocols", Json::array())) {
        file["variants"].push_back(Json{{"set", {{"protocol.id", id}}}});
    }
    file.erase("protocols");
    for (const auto& [name, script] : rules) {
        file["variants"].push_back(
            Json{{"name", name}, {"set", {{"protocol.id", kRuleId}, {"protocol.script", script}}}});
    }
}

}  // namespace gossip::compare
