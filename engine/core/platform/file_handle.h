// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/atomic_file.h"
#include "engine/core/result.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>

/// Thin wrappers around the file calls of the operating system; see linux.cpp and windows.cpp. A call that acts on a
/// file returns false or kNoHandle if it fails, and lastError() then has the reason.
namespace gossip::platform {

/// An operating system file handle, or kNoHandle if no file is open.
using Handle = std::intptr_t;
inline constexpr Handle kNoHandle = -1;

/// Returns the reason why the last of these calls failed.
std::error_code lastError();
/// Builds an error from a system error code, including advice on how to fix the problem.
Error fileError(const std::string& path, const std::error_code& code);

/// Opens an empty file for writing. Returns kNoHandle on failure; see lastError().
/// \param mayExist  if true, an existing file is truncated; if false, the call fails for an existing file
Handle openNew(const std::string& path, bool mayExist, FileReaders readers = FileReaders::everyone);
/// Opens an existing file for appending. Returns kNoHandle on failure; see lastError().
Handle openExisting(const std::string& path);
bool writeAll(Handle handle, std::string_view bytes);
/// Shortens the file if possible. Errors are ignored.
void truncateTo(Handle handle, std::uint64_t size);
/// Flushes written data to disk, so that it survives a power failure.
bool flush(Handle handle);
bool close(Handle handle);

/// Renames a file, replacing \p to, in a way that survives a power failure.
bool replaceFile(const std::string& from, const std::string& to);
/// Returns a number that changes whenever a file is written or replaced, or 0 if that is unknown. Unlike the
/// modification time, it is not preserved by copying.
std::int64_t changeTime(const std::string& path);

/// Creates or opens a file and locks it. Returns kNoHandle on failure, and sets \p isTaken if it is locked already.
Handle openLocked(const std::string& path, bool& isTaken);
/// Returns true if any process, including this one, holds the lock of openLocked().
bool isLocked(const std::string& path);
/// Closes a \p handle from openLocked() and removes its file.
void unlockAndRemove(Handle handle, const std::string& path);

}  // namespace gossip::platform
