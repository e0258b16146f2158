// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>

namespace gossip::cli {

/// Does what `models download` does, including its question. Returns true if the default backbone is then installed.
bool offerBackboneDownload(const std::function<void(double share)>& onProgress);

}  // namespace gossip::cli
