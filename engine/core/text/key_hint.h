// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

namespace gossip {

/// The template of keyHint(), by which a report for management finds the hints and leaves them out.
inline constexpr const char* kKeyHint = GOSSIP_TEXT(" (%1)");

/// Returns an argument that names a scenario key in brackets. Its sentence must also be complete without it.
/// \param key  A key, or an assignment as `--set` takes it.
[[nodiscard]] inline TextArgument keyHint(const std::string& key)
{
    return LocalizedText{kKeyHint, {key}};
}

}  // namespace gossip
