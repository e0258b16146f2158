// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

namespace gossip::platform {

/// Returns true for hidden files and the clutter of operating systems and file servers, such as Thumbs.db and @eaDir.
/// \param name  A single file or folder name without its parent folders.
bool isJunkFileName(std::string_view name);

}  // namespace gossip::platform
