// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/result.h>
#include <gossip/whole_file.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>

/// What files and locks need of the operating system: the calls that differ.
namespace gossip::platform {

/// A file that the operating system has opened; kNoHandle: it has not.
using Handle = std::intptr_t;
inline constexpr Handle kNoHandle = -1;

/// Why the last of these calls failed.
std::error_code lastError();
/// What the system said about a file, and what a person can do about it.
Error fileError(const std::string& path, const std::error_code& code);

/// For writing, empty. \param mayExist  false: fails when there is such a file
Handle openNew(const std::string& path, bool mayExist, Readers readers = Readers::anybody);
/// For writing at its end.
Handle openExisting(const std::string& path);
bool writeAll(Handle handle, std::string_view bytes);
void truncateTo(Handle handle, std::uint64_t size);
/// What was written survives a power cut from here on.
bool flush(Handle handle);
bool close(Handle handle);

}  // namespace gossip::platform
