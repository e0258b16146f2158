// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <string>
#include <vector>

/// The settings with which the arms of a comparison really train.
namespace gossip {

struct EffectiveSetting {
    std::string key;    ///< For example "training.learning_rate".
    std::string value;  ///< JSON text, as valueLabel() takes it.
};
using EffectiveSettings = std::vector<EffectiveSetting>;

/// Returns for each arm its value of every key in which any arm differs from \p common, followed by its protocol's
/// parameters. What a protocol changes itself, such as a larger batch or no compression, is included.
/// \param arms  Resolved scenarios.
std::vector<EffectiveSettings> effectiveSettings(const Scenario& common, std::vector<Scenario> arms);

/// Returns the keys of the protocol's parameters, such as "protocol.tau", without the variants that are left at their
/// default and the parameters that only other variants have.
std::vector<std::string> activeParameterKeys(const ProtocolSpec& spec);

}  // namespace gossip
