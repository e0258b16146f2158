// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>

namespace gossip {

/// Returns the version set in the top-level CMakeLists.txt, e.g. "1.0.0".
std::string programVersion();

/// Returns the refusal of \p name, a file or folder whose format is newer than this program's.
Error newerVersionError(const std::string& name);

/// The name under which an exported file embeds the version and the scenario that produced it.
inline constexpr const char* kProvenanceName = "gossiplab";

}  // namespace gossip
