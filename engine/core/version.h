// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace gossip {

/// Returns the version set in the top-level CMakeLists.txt, e.g. "1.0.0".
std::string programVersion();

}  // namespace gossip
