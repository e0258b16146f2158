// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace gossip {

/// "0.2.0", as the top CMakeLists.txt says.
std::string programVersion();

}  // namespace gossip
