// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/checksum.h"

#include <fmt/format.h>
#include <zlib.h>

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
    return fmt::format("{:08x}", sum);
}

}  // namespace gossip
