// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/checksum.h"

#include <zlib.h>

#include <array>
#include <cstdio>

namespace gossip {

std::uint32_t checksum(std::string_view bytes, std::uint32_t previous)
{
    if (bytes.empty()) {
        return previous;  // zlib would reset the checksum for a null pointer.
    }
    return std::uint32_t(::crc32_z(previous, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

std::string formatChecksum(std::uint32_t sum)
{
    std::array<char, 9> digits{};
    std::snprintf(digits.data(), digits.size(), "%08x", unsigned(sum));
    return digits.data();
}

}  // namespace gossip
