// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/result.h>

#include <string>

namespace gossip::platform {

enum class Readers { anybody, owner };

/// Writes a whole file so that a kill at any moment leaves the old or the new content: temporary file beside it, fsync,
/// rename.
Result<void> writeFileAtomically(const std::string& path, const std::string& bytes, Readers readers = Readers::anybody);

}  // namespace gossip::platform
