// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/folder_lock.h"

#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/system_info.h"

#include <array>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <thread>
#include <utility>

namespace gossip::platform {

namespace {

constexpr int kLockRetries = 5;  ///< Retries when the lock is held, 10 ms apart.

}  // namespace

Result<FolderLock> FolderLock::acquire(const std::string& folder)
{
    const std::string path = (std::filesystem::path(folder) / kLockFileName).string();
    bool isTaken = false;
    Handle handle = openLocked(path, isTaken);
    // isHeld() takes the lock for a moment, so retry a few times.
    for (int attempt = 0; isTaken && attempt < kLockRetries; ++attempt) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
        handle = openLocked(path, isTaken);
    }
    if (isTaken) {
        std::ifstream file(path);
        std::array<std::string, 3> owner;
        for (std::string& line : owner) {
            if (!std::getline(file, line)) {
                line = "?";
            }
        }
        return error(
            GOSSIP_TEXT(
                "%1 is being written by %2 (process %3, since %4); wait for it to finish or choose another folder"),
            {folder, owner[0], owner[1], owner[2]});
    }
    if (handle == kNoHandle) {
        return fileError(folder, lastError());
    }
    const std::tm now = localTime(std::time(nullptr));
    std::array<char, 32> since{};
    std::strftime(since.data(), since.size(), "%Y-%m-%d %H:%M", &now);
    // Record the owner for error messages. This is best effort; the lock works without it.
    truncateTo(handle, 0);
    writeAll(handle,
             executablePath().stem().string() + "\n" + std::to_string(processNumber()) + "\n" + since.data() + "\n");
    return FolderLock(path, handle);
}

Result<std::optional<FolderLock>> FolderLock::tryLockFile(const std::string& path)
{
    bool isTaken = false;
    const Handle handle = openLocked(path, isTaken);
    if (isTaken) {
        return std::optional<FolderLock>();
    }
    if (handle == kNoHandle) {
        return fileError(path, lastError());
    }
    std::optional<FolderLock> lock = FolderLock({}, handle);
    if (!isLocked(path)) {
        return error(GOSSIP_TEXT("%1 is on a file system without working file locks; choose a folder on another one"),
                     {path}, FailureKind::folder);
    }
    return Result<std::optional<FolderLock>>(std::move(lock));
}

bool FolderLock::isHeld(const std::string& folder)
{
    return isLocked((std::filesystem::path(folder) / kLockFileName).string());
}

FolderLock::FolderLock(std::string path, Handle handle) : m_path(std::move(path)), m_handle(handle) {}

FolderLock::FolderLock(FolderLock&& other) noexcept
    : m_path(std::move(other.m_path)),
      m_handle(std::exchange(other.m_handle, kNoHandle))
{}

FolderLock& FolderLock::operator=(FolderLock&& other) noexcept
{
    std::swap(m_path, other.m_path);
    std::swap(m_handle, other.m_handle);
    return *this;
}

FolderLock::~FolderLock()
{
    if (m_handle != kNoHandle && m_path.empty()) {
        (void)close(m_handle);
    } else if (m_handle != kNoHandle) {
        unlockAndRemove(m_handle, m_path);
    }
}

}  // namespace gossip::platform
