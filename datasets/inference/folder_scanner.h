// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <system_error>

namespace gossip::datasets {

using WatchTime = std::chrono::steady_clock::time_point;
using WatchClock = std::function<WatchTime()>;

/// What the file system tells about the content of a file without reading it.
struct FileVersion {
    std::int64_t modifiedNs = 0;  ///< Since 1970.
    std::uint64_t stamp = 0;      ///< A hash of the size and the times, which changes whenever the file is written.
    bool operator==(const FileVersion&) const = default;
};

/// Returns nullopt if \p path is no regular file, or cannot be reached.
std::optional<FileVersion> versionOfFile(const std::filesystem::path& path);

/// Lists the images in and below a folder again and again, at a cost that hardly depends on how many old ones it holds.
/// It polls, because network drives do not report their changes reliably. It leaves out junk files, and does not follow
/// links to folders, because one such as "today" would show its images a second time.
/// Threading: use from one thread at a time. The calls block for as long as the drive does.
class FolderScanner {
public:
    /// Receives the path of an image relative to the folder, with forward slashes. If \p isThorough is set, the
    /// receiver should also check whether an image that it knows has been overwritten.
    using Visitor = std::function<void(const std::string& name, bool isThorough)>;

    FolderScanner(std::filesystem::path folder, WatchClock clock, Visitor visitor);

    /// Lists the folders that are new or have changed. Returns an error for the first one that cannot be read.
    Result<void> scanChanged();
    /// Lists the next few folders thoroughly, within a fiftieth of the time. Overwriting a file does not change its
    /// folder, and some drives never report a change of a folder.
    void sweep();
    /// Returns true if the folder had no entry at all, as a mount point has without its drive.
    [[nodiscard]] bool isEmpty() const { return m_isEmpty; }

private:
    struct Folder {
        std::optional<std::filesystem::file_time_type> modified;  ///< As of its last listing.
        WatchTime recheck = WatchTime::max();                     ///< When it is listed even without a change.
    };
    std::error_code listIfChanged(const std::string& name, Folder& folder);
    std::error_code list(const std::string& name, bool isThorough);

    std::filesystem::path m_root;
    WatchClock m_clock;
    Visitor m_visitor;
    std::map<std::string, Folder> m_folders;  ///< By relative path with a final slash. That of the root is empty.
    std::string m_lastSwept;
    WatchTime m_nextSweep;
    bool m_isEmpty = false;
};

}  // namespace gossip::datasets
