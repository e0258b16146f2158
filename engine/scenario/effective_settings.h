// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The settings that take effect in a run, or in the variants of a comparison.
namespace gossip {

/// Returns false if the scenario's other keys make the key \p path irrelevant, as `dataset.path` does to `dataset.id`
/// and AdamW does to `training.momentum`. The value of such a key cannot change a run. Neither can a
/// parameter of another protocol.
bool hasEffect(const Scenario& scenario, std::string_view path);
/// Returns the sentence that says why hasEffect() is false, or nullopt if it is true.
std::optional<LocalizedText> whyNoEffect(const Scenario& scenario, std::string_view path);

/// A value that cannot change the run.
struct UnusedSetting {
    std::string path;      ///< A key, a section, or an element of a list such as "faults[0]".
    LocalizedText reason;  ///< A whole sentence.
    /// True if a scenario may keep the value for its other uses, as it keeps the latency for the protocols that send.
    bool isKept = false;

    /// Returns the sentences that name the key and give the reason.
    [[nodiscard]] LocalizedText text() const;
};
/// Returns the unused values of \p scenario that differ from their defaults, in document order.
std::vector<UnusedSetting> unusedSettings(const Scenario& scenario);

/// Returns \p scenario without the faults that cannot change its run.
Scenario withoutUnusedInterventions(const Scenario& scenario);

/// Returns the paths of the keys that differ from their defaults, within the sections or keys \p paths.
std::vector<std::string> changedKeysWithin(const Scenario& scenario, const std::vector<std::string>& paths);

/// The sentence with which the result of a comparison or race names a protocol and the settings that it cannot use.
inline constexpr const char* kUnusedSettingsNote = GOSSIP_TEXT("%1 does not use: %2.");

/// Like toJson(), but without the keys that have no effect and are not kept, and without the import settings that are
/// left at their defaults. parseScenario() reads it back as a scenario that gives the same run. Exports embed this
/// form; the protocol between PCs uses toJson(), which loses nothing.
std::string toEffectiveJson(const Scenario& scenario);

/// A key with the value that it has in a run.
struct EffectiveSetting {
    std::string key;    ///< For example "training.learning_rate".
    std::string value;  ///< JSON text, as valueLabel() takes it.
};
using EffectiveSettings = std::vector<EffectiveSetting>;

/// Returns for each variant its value of every key in which any variant differs from \p common, followed by its
/// protocol's parameters. What a protocol changes itself, such as a larger batch or no compression, is included.
/// \param variants  Resolved scenarios.
std::vector<EffectiveSettings> effectiveSettings(const Scenario& common, std::vector<Scenario> variants);

/// Returns the keys of the protocol's parameters, such as "protocol.tau", without those that have no effect and
/// those that are left at a default choice or at a default of 0.
std::vector<std::string> activeParameterKeys(const ProtocolSpec& spec);

/// Like toEffectiveJson(), but converts the paths with portablePath().
std::string toPortableJson(Scenario scenario, const std::string& folder);

}  // namespace gossip
