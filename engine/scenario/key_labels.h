// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/scenario/fields.h"

#include <string>
#include <string_view>

/// Display labels for scenario keys and their values, as used in forms, messages and tables. The texts are marked with
/// GOSSIP_TEXT for translation.
namespace gossip {

/// Describes any key that a comparison can vary: a scenario key, a parameter of any protocol or topology, a site's
/// value such as "sites.A.latency_ms", or a per-protocol override such as "protocol_overrides.easgd.tau". For the last
/// two, the returned path is that of the overridden key. A key without a label uses its path as the label. Lists and
/// objects have no range.
FieldInfo describeKey(const std::string& path);
/// Returns the label of a key, such as "Gossip probability". The label of a per-protocol override is prefixed with
/// the protocol's name.
LocalizedText keyLabel(const std::string& path);

/// Like keyLabel(), but a parameter such as "protocol.alpha" gets the label that it has in \p protocol.
LocalizedText settingLabel(const std::string& protocol, const std::string& path);

/// Returns the settingLabel() of each of \p paths, separated by commas. There must be at least one.
LocalizedText settingLabels(const std::string& protocol, const std::vector<std::string>& paths);

/// Returns the label of a choice value, such as the one for "iid" of "dataset.partition.kind", or \p choice itself if
/// it has no label.
std::string choiceLabel(std::string_view path, const std::string& choice);
/// Formats a key's value for display, for example as "10 %", "20 ms" or the label of a choice.
/// \param json  The value as JSON text, such as `0.1`, `20` or `"iid"`.
LocalizedText valueLabel(const std::string& path, const std::string& json);

}  // namespace gossip
