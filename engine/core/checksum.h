// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace gossip {

/// Returns the CRC-32 of \p bytes, as used by zip and PNG.
/// \param previous  checksum of the preceding bytes, for incremental computation
[[nodiscard]] std::uint32_t checksum(std::string_view bytes, std::uint32_t previous = 0);

/// Formats a checksum as it is written in files: eight hexadecimal digits, e.g. "0a1b2c3d".
[[nodiscard]] std::string formatChecksum(std::uint32_t sum);

}  // namespace gossip
