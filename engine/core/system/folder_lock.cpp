// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/folder_lock.h"

#include "engine/core/system/file_handle.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <thread>
#include <utility>

#ifdef _WIN32
#define NOMINMAX
#include <windows.h>
#else
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace gossip::platform {

namespace {

constexpr int kLockRetries = 5;  ///< Retries when the lock is held, 10 ms apart.

#ifdef _WIN32

/// Opens the file with read-only sharing, which acts as a lock on Windows.
/// \return kNoHandle if the lock is already held or on failure
Handle openLocked(const std::string& path, bool& isTaken)
{
    const Handle handle = openNew(path, true);
    isTaken = handle == kNoHandle && ::GetLastError() == ERROR_SHARING_VIOLATION;
    return handle;
}

bool isLocked(const std::string& path)
{
    const Handle handle = openExisting(path);
    const bool isTaken = handle == kNoHandle && ::GetLastError() == ERROR_SHARING_VIOLATION;
    if (handle != kNoHandle) {
        close(handle);
    }
    return isTaken;
}

/// Windows cannot delete an open file, so it is closed first. A process that locks it in between keeps the lock.
void unlockAndRemove(Handle handle, const std::string& path)
{
    close(handle);
    ::DeleteFileW(std::filesystem::u8path(path).c_str());
}

std::string programName()
{
    std::array<wchar_t, MAX_PATH> path{};
    ::GetModuleFileNameW(nullptr, path.data(), DWORD(path.size()));
    return std::filesystem::path(path.data()).stem().u8string();
}

long processNumber()
{
    return long(::GetCurrentProcessId());
}

std::tm localTime(std::time_t time)
{
    std::tm parts{};
    ::localtime_s(&parts, &time);
    return parts;
}

#else

/// Opens and locks the file. This uses flock because fcntl record locks do not exclude the same process and are
/// released as soon as it closes any descriptor of the file.
/// \return kNoHandle if the lock is already held or on failure
Handle openLocked(const std::string& path, bool& isTaken)
{
    for (;;) {
        const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
        // Other errors indicate a file system without locks. An unguarded run is better than no run.
        isTaken = file >= 0 && ::flock(file, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
        struct stat opened {};
        struct stat named {};
        const bool isGone = !isTaken && file >= 0 && ::fstat(file, &opened) == 0 &&
                            (::stat(path.c_str(), &named) != 0 || named.st_ino != opened.st_ino);
        if (file < 0 || (!isTaken && !isGone)) {
            return file;
        }
        ::close(file);
        if (isTaken) {
            return kNoHandle;
        }
        // The previous owner removed the file after it was opened here. Retry with a new file of the same name.
    }
}

bool isLocked(const std::string& path)
{
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool isTaken = file >= 0 && ::flock(file, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
    if (file >= 0) {
        ::close(file);
    }
    return isTaken;
}

void unlockAndRemove(Handle handle, const std::string& path)
{
    ::unlink(path.c_str());  // Unlink while still locked, so that another owner's file cannot be removed.
    ::close(int(handle));
}

std::string programName()
{
#ifdef __linux__
    return ::program_invocation_short_name;
#else
    return ::getprogname();
#endif
}

long processNumber()
{
    return long(::getpid());
}

std::tm localTime(std::time_t time)
{
    std::tm parts{};
    ::localtime_r(&time, &parts);
    return parts;
}

#endif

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
    writeAll(handle, programName() + "\n" + std::to_string(processNumber()) + "\n" + since.data() + "\n");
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
