// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <string>
#include <string_view>
#include <vector>

/// The settings that take effect in a run, or in the arms of a comparison.
namespace gossip {

/// Returns false if the scenario's other keys make the key \p path irrelevant, as `dataset.path` does to `dataset.id`
/// and AdamW does to `training.momentum`. The value of such a key cannot change a run.
bool hasEffect(const Scenario& scenario, std::string_view path);

/// Like toJson(), but without the keys that have no effect and the import settings that are left at their defaults.
/// parseScenario() reads it back as a scenario that gives the same run. Files for users hold this form; editors and
/// the protocol between PCs use toJson(), which loses nothing.
std::string toEffectiveJson(const Scenario& scenario);

/// Returns \p scenario without its `protocol_overrides`, which only comparisons use.
Scenario withoutProtocolOverrides(Scenario scenario);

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

/// Like toEffectiveJson(), but converts the paths with portablePath().
std::string toPortableJson(Scenario scenario, const std::string& folder);

}  // namespace gossip
