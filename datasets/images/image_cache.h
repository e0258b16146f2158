// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_store.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

/// Disk cache of decoded images, with one file per source in the user's cache folder. Deleting a file only costs time.
/// Several processes may use the cache at once: files are replaced atomically, and a checksum detects damage from a
/// power failure or a bad disk.
namespace gossip::datasets {

/// Returns the cached images of \p source, or nullopt if the entry is missing, damaged or stale.
/// \param key  Hash of everything that the pixels depend on.
/// \param files  Number of files in the source.
std::optional<DecodedImages> readImageCache(const std::string& source, std::uint64_t key, std::size_t files);

/// Replaces the cache entry of \p source, then evicts the least recently used entries until the cache fits into
/// \p maxBytes. Fails without leaving a partial file if the disk is full or not writable.
Result<void> writeImageCache(const std::string& source, std::uint64_t key, const DecodedImages& images,
                             std::uint64_t maxBytes = std::uint64_t{4} << 30U);

}  // namespace gossip::datasets
