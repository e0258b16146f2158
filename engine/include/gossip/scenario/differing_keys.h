// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <string>
#include <vector>

namespace gossip {

/// Returns the keys whose values differ between the scenarios, such as "protocol.probability", in document order. Omits
/// keys that do not affect a run (such as the title) and keys that every scenario leaves at its protocol's default.
std::vector<std::string> differingKeys(const std::vector<Scenario>& scenarios);

}  // namespace gossip
