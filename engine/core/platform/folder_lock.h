// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <optional>
#include <string>

namespace gossip::platform {

/// An advisory lock that reserves a folder for one writer. Other attempts to lock it, from this or another process,
/// fail with an error that names the owner.
///
/// The lock is released when the object is destroyed or the process ends for any reason; child processes do not inherit
/// it. On file systems without locks (some network shares) it excludes nothing.
class FolderLock {
public:
    /// Name of the lock file, which exists in the folder while the lock is held.
    static constexpr const char* kLockFileName = ".lock";

    /// Locks \p folder. Fails if it is already locked or cannot be written.
    static Result<FolderLock> acquire(const std::string& folder);
    /// Locks the file \p path, which stands for some part of a folder, or returns nullopt if it is locked already. The
    /// file is created if necessary and never removed, because other computers may notice a removal late. Unlike
    /// acquire(), this fails on a file system without locks.
    static Result<std::optional<FolderLock>> tryLockFile(const std::string& path);
    /// Returns true if \p folder is currently locked.
    static bool isHeld(const std::string& folder);
    ~FolderLock();
    FolderLock(FolderLock&& other) noexcept;
    FolderLock& operator=(FolderLock&& other) noexcept;

private:
    FolderLock(std::string path, std::intptr_t handle);
    std::string m_path;      ///< The file to remove on release, or empty.
    std::intptr_t m_handle;  ///< Operating system handle of the lock file.
};

}  // namespace gossip::platform
