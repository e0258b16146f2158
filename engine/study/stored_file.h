// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

/// Reads the untrusted files of a study. One that exists but cannot be used is an error, and never counts as empty,
/// because the next write would replace it. All functions block.
namespace gossip::study {

/// Returns nullopt if there is no such file.
Result<std::optional<std::string>> readIfPresent(const std::string& path, std::size_t maxBytes);

/// Returns the error for a file that a study can do without.
Error damagedFileError(const std::string& path);
/// Says why fromBytes() has refused the \p bytes of the file \p path.
Error refusedArchiveError(const std::string& path, std::string_view bytes);

/// Reads what toBytes() has saved. Returns an empty value if there is no such file.
template <class T>
Result<T> readArchiveFile(const std::string& path, std::size_t maxBytes)
{
    GOSSIP_TRY_ASSIGN(const std::optional<std::string> bytes, readIfPresent(path, maxBytes));
    if (!bytes) {
        return T();
    }
    std::optional<T> value = fromBytes<T>(*bytes);
    if (!value) {
        return refusedArchiveError(path, *bytes);
    }
    return std::move(*value);
}

}  // namespace gossip::study
