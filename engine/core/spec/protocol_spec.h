// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <map>
#include <optional>
#include <string>

/// The `protocol` section of a scenario.
namespace gossip {

/// The communication protocol and its parameters (`protocol`).
struct ProtocolSpec {
    std::string id = "gosgd";
    /// Timeout for waiting on other replicas, and for retransmitting to them; 0 means never. If unset, the protocol's
    /// default applies.
    std::optional<double> timeoutS;
    /// For example {"probability", 0.02}. A resolved scenario has all of the protocol's parameters.
    std::map<std::string, double> parameters;
    std::string script = {};  ///< For the protocol kRuleId: the rule's Lua 5.4 text. Empty means the default.
};

/// Returns the exchange probability at the start of a run, or nullopt if the protocol has none.
std::optional<double> initialExchangeProbability(const ProtocolSpec& spec);

/// The id of centralized training, in which one worker has all the data.
inline constexpr const char* kCentralizedId = "pooled";
bool isCentralized(const ProtocolSpec& spec);

/// The id of the protocol that the user writes, in ProtocolSpec::script.
inline constexpr const char* kRuleId = "rule";

}  // namespace gossip
