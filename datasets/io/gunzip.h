// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace gossip::datasets {

/// Decompresses gzip data, which may have several members. Returns nullopt if the data is damaged or truncated, or
/// expands to more than \p maxBytes (a decompression bomb).
std::optional<std::vector<std::uint8_t>> gunzip(std::span<const std::uint8_t> data, std::size_t maxBytes);

}  // namespace gossip::datasets
