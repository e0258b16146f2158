// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/checksum.h"

#include <cstdint>
#include <cstring>
#include <string>

namespace gossip::fuzz {

/// Overwrites the end of \p bytes with the checksum of what follows \p start. Hardly any input would be read without
/// it.
inline std::string withChecksum(std::string bytes, std::size_t start = 0)
{
    if (bytes.size() >= start + sizeof(std::uint32_t)) {
        const std::size_t end = bytes.size() - sizeof(std::uint32_t);
        const std::uint32_t sum = checksum(std::string_view(bytes).substr(start, end - start));
        std::memcpy(bytes.data() + end, &sum, sizeof sum);
    }
    return bytes;
}

}  // namespace gossip::fuzz
