// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/file_handle.h"

#include "engine/core/system/files.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>

#ifdef _WIN32
#define NOMINMAX
#include <windows.h>
#else
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>
#endif

namespace gossip::platform {

Error fileError(const std::string& path, const std::error_code& code)
{
    const char* text = GOSSIP_TEXT("%1: %2; choose another location");
    FailureKind kind = FailureKind::folder;
    if (code == std::errc::no_space_on_device || code == std::errc::file_too_large) {
        text = GOSSIP_TEXT("%1: %2; free up space or choose another disk");
        kind = FailureKind::diskFull;
    } else if (code == std::errc::permission_denied || code == std::errc::read_only_file_system ||
               code == std::errc::operation_not_permitted) {
        text = GOSSIP_TEXT("%1: %2; choose a folder that you can write to");
    } else if (code == std::errc::no_such_file_or_directory) {
        std::error_code ignored;
        const std::filesystem::path folder = std::filesystem::path(path).parent_path();
        text = folder.empty() || std::filesystem::exists(folder, ignored)
                   ? GOSSIP_TEXT("%1: %2; the file was removed")
                   : GOSSIP_TEXT("%1: %2; its folder does not exist or was removed");
    }
    return error(text, {path, code.message()}, kind);
}

#ifdef _WIN32

std::error_code lastError()
{
    return {int(::GetLastError()), std::system_category()};
}

Handle openNew(const std::string& path, bool mayExist, FileReaders /*as the folder says*/)
{
    const std::filesystem::path native = std::filesystem::u8path(path);
    HANDLE handle = ::CreateFileW(native.c_str(), GENERIC_WRITE, FILE_SHARE_READ, nullptr,
                                  mayExist ? CREATE_ALWAYS : CREATE_NEW, FILE_ATTRIBUTE_NORMAL, nullptr);
    return reinterpret_cast<Handle>(handle);
}

Handle openExisting(const std::string& path)
{
    const std::filesystem::path native = std::filesystem::u8path(path);
    HANDLE handle = ::CreateFileW(native.c_str(), GENERIC_WRITE, FILE_SHARE_READ, nullptr, OPEN_EXISTING,
                                  FILE_ATTRIBUTE_NORMAL, nullptr);
    return reinterpret_cast<Handle>(handle);
}

bool writeAll(Handle handle, std::string_view bytes)
{
    while (!bytes.empty()) {
        DWORD written = 0;
        const DWORD part = DWORD(std::min<std::size_t>(bytes.size(), 1U << 30));
        if (!::WriteFile(reinterpret_cast<HANDLE>(handle), bytes.data(), part, &written, nullptr)) {
            return false;
        }
        bytes.remove_prefix(written);
    }
    return true;
}

void truncateTo(Handle handle, std::uint64_t size)
{
    LARGE_INTEGER position;
    position.QuadPart = LONGLONG(size);
    ::SetFilePointerEx(reinterpret_cast<HANDLE>(handle), position, nullptr, FILE_BEGIN);
    ::SetEndOfFile(reinterpret_cast<HANDLE>(handle));
}

bool flush(Handle handle)
{
    return ::FlushFileBuffers(reinterpret_cast<HANDLE>(handle)) != 0;
}

bool close(Handle handle)
{
    return ::CloseHandle(reinterpret_cast<HANDLE>(handle)) != 0;
}

std::shared_ptr<const char> mapFile(const std::string& path, std::size_t size)
{
    const HANDLE file =
        CreateFileW(std::filesystem::path(path).c_str(), GENERIC_READ,
                    FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr, OPEN_EXISTING, 0, nullptr);
    LARGE_INTEGER length{};
    const bool fits = GetFileSizeEx(file, &length) && std::size_t(length.QuadPart) == size;
    const HANDLE mapping = fits ? CreateFileMappingW(file, nullptr, PAGE_READONLY, 0, 0, nullptr) : nullptr;
    const auto* bytes = static_cast<const char*>(MapViewOfFile(mapping, FILE_MAP_READ, 0, 0, 0));
    CloseHandle(mapping);
    CloseHandle(file);
    return {bytes, UnmapViewOfFile};
}

#else

std::error_code lastError()
{
    return {errno, std::generic_category()};
}

Handle openNew(const std::string& path, bool mayExist, FileReaders readers)
{
    // With O_APPEND, the next write starts at the new end of the file after a failed chunk has been truncated.
    return ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | (mayExist ? O_TRUNC : O_EXCL),
                  readers == FileReaders::owner ? 0600 : 0666);
}

Handle openExisting(const std::string& path)
{
    return ::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
}

bool writeAll(Handle handle, std::string_view bytes)
{
    while (!bytes.empty()) {
        const ssize_t written = ::write(int(handle), bytes.data(), bytes.size());
        if (written < 0 && errno != EINTR) {
            return false;
        }
        bytes.remove_prefix(std::size_t(std::max<ssize_t>(written, 0)));
    }
    return true;
}

void truncateTo(Handle handle, std::uint64_t size)
{
    // Best effort: a reader drops a torn last line anyway.
    [[maybe_unused]] const int ignored = ::ftruncate(int(handle), off_t(size));
}

bool flush(Handle handle)
{
    return ::fsync(int(handle)) == 0;
}

bool close(Handle handle)
{
    return ::close(int(handle)) == 0;
}

std::shared_ptr<const char> mapFile(const std::string& path, std::size_t size)
{
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0) {
        return nullptr;
    }
    void* bytes =
        ::lseek(file, 0, SEEK_END) == off_t(size) ? ::mmap(nullptr, size, PROT_READ, MAP_SHARED, file, 0) : MAP_FAILED;
    ::close(file);
    if (bytes == MAP_FAILED) {
        return nullptr;
    }
    return {static_cast<const char*>(bytes), [bytes, size](const char*) { ::munmap(bytes, size); }};
}

#endif

}  // namespace gossip::platform
