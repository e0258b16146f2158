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

constexpr int kLockRetries = 5;
constexpr std::chrono::milliseconds kLockRetryDelay{10};

std::string lockFilePath(const std::string& folder)
{
    return (std::filesystem::path(folder) / FolderLock::kLockFileName).string();
}

/// Writes the program's name, its process number and the time into the lock file, one per line, for
/// folderLockedError(). The lock works even if this fails.
void recordLockOwner(Handle handle)
{
    const std::tm now = localTime(std::time(nullptr));
    std::array<char, 32> since{};
    std::strftime(since.data(), since.size(), "%Y-%m-%d %H:%M", &now);
    const std::string program = executablePath().stem().string();
    truncateTo(handle, 0);
    writeAll(handle, program + "\n" + std::to_string(processNumber()) + "\n" + since.data() + "\n");
}

/// Returns the error that names the owner of the lock on \p folder.
Error folderLockedError(const std::string& folder)
{
    std::ifstream file(lockFilePath(folder));
    const auto nextLine = [&file]() -> std::string {
        std::string line;
        if (!std::getline(file, line)) {
            return "?";
        }
        return line;
    };
    const std::string program = nextLine();
    const std::string process = nextLine();
    const std::string since = nextLine();
    return error(
        GOSSIP_TEXT("%1 is being written by %2 (process %3, since %4); wait for it to finish or choose another folder"),
        {folder, program, process, since});
}

}  // namespace

Result<FolderLock> FolderLock::acquire(const std::string& folder)
{
    const std::string path = lockFilePath(folder);
    bool isTaken = false;
    Handle handle = openLocked(path, isTaken);
    // isHeld() takes the lock for a moment, so retry a few times.
    for (int attempt = 0; isTaken && attempt < kLockRetries; ++attempt) {
        std::this_thread::sleep_for(kLockRetryDelay);
        handle = openLocked(path, isTaken);
    }
    if (isTaken) {
        return folderLockedError(folder);
    }
    if (handle == kNoHandle) {
        return fileError(folder, lastError());
    }
    recordLockOwner(handle);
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
    // openLocked() also succeeds on a file system without locks. Locks work only if a second attempt is now refused.
    if (!isLocked(path)) {
        return error(GOSSIP_TEXT("%1 is on a file system without working file locks; choose a folder on another one"),
                     {path}, FailureKind::folder);
    }
    return Result<std::optional<FolderLock>>(std::move(lock));
}

bool FolderLock::isHeld(const std::string& folder)
{
    return isLocked(lockFilePath(folder));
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
    if (m_handle == kNoHandle) {
        return;
    }
    if (m_path.empty()) {
        (void)close(m_handle);
    } else {
        unlockAndRemove(m_handle, m_path);
    }
}

}  // namespace gossip::platform
