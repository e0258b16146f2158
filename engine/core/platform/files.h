// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/atomic_file.h"
#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

/// File access that leaves files consistent even if the program is killed.
namespace gossip::platform {

/// Reads a file. At most \p maxBytes + 1 bytes are read, so that the caller can detect an oversized file. Returns
/// nullopt if the file cannot be opened.
std::optional<std::string> readFile(const std::string& path, std::size_t maxBytes);

/// Reads \p size bytes at \p offset, or fewer at the end of the file or after an error.
std::string readAt(std::istream& file, std::uint64_t offset, std::size_t size);

/// Fails if \p output exists and is the file \p input, or lies in the folder \p input.
Result<void> checkKeepsInput(const std::string& output, const std::string& input);

/// Maps a file of exactly \p size bytes for reading, or returns null. While it is mapped, the file may be removed or
/// replaced, but not shortened.
std::shared_ptr<const char> mapFile(const std::string& path, std::size_t size);

/// Identifies the contents of a file up to a given offset.
struct FileMark {
    std::uint64_t size = 0;      ///< Length of the prefix in bytes.
    std::uint32_t checksum = 0;  ///< CRC-32 of the prefix.
};

/// An append-only file that is written in whole chunks.
///
/// Each chunk is passed to the operating system in one call, so killing the process can tear only the last chunk (at a
/// page boundary). If the disk fills up during a write, the partial chunk is removed.
/// Threading: use from one thread at a time.
class AppendFile {
public:
    /// Fails when the file exists already or cannot be created.
    static Result<AppendFile> create(const std::string& path);
    /// Verifies that the beginning of the file still matches \p mark. Does not modify the file.
    static Result<void> verify(const std::string& path, const FileMark& mark);
    /// Reopens an existing file to append after \p mark, which verify() must have accepted. Later contents are
    /// truncated.
    static Result<AppendFile> resume(const std::string& path, const FileMark& mark);
    ~AppendFile();
    AppendFile(AppendFile&& other) noexcept;
    AppendFile& operator=(AppendFile&& other) noexcept;

    /// Fails without writing if checkSoleWriter() does.
    Result<void> append(std::string_view bytes);
    /// Flushes everything appended so far to disk, so that it survives a power failure.
    Result<void> sync();
    /// Fails if the file has a length that this object did not give it.
    [[nodiscard]] Result<void> checkSoleWriter() const;
    [[nodiscard]] const FileMark& mark() const { return m_mark; }  ///< The end of the last completely written chunk.

private:
    AppendFile(std::string path, std::intptr_t handle, const FileMark& mark = {});

    std::string m_path;
    std::intptr_t m_handle;  ///< Operating system file handle.
    FileMark m_mark;
};

}  // namespace gossip::platform
