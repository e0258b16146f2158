// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace gossip {

/// Returns the versions of the engine and its compute libraries, e.g. "gossiplab 0.1.0, oneDNN 2.6.3, TBB 2021.8".
std::string versions();

}  // namespace gossip
