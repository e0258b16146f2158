// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/inference/folder_scanner.h"

#include "datasets/io/fast_hash.h"
#include "datasets/io/file_names.h"
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/junk_files.h"
#include "engine/core/platform/system_info.h"

#include <algorithm>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

std::optional<FileVersion> versionOfFile(const fs::path& path)
{
    std::error_code failure;
    const std::uint64_t bytes = fs::file_size(path, failure);
    if (failure) {
        return std::nullopt;
    }
    const fs::file_time_type modified = fs::last_write_time(path, failure);
    if (failure) {
        return std::nullopt;
    }
    const std::chrono::nanoseconds sinceEpoch = std::chrono::file_clock::to_sys(modified).time_since_epoch();
    FastHash stamp;
    stamp.add(bytes);
    stamp.add(std::uint64_t(sinceEpoch.count()));
    stamp.add(std::uint64_t(platform::changeTime(path.string())));
    return FileVersion{.modifiedNs = sinceEpoch.count(), .stamp = stamp.value()};
}

FolderScanner::FolderScanner(fs::path folder, WatchClock clock, Visitor visitor)
    : m_root(std::move(folder)),
      m_clock(std::move(clock)),
      m_visitor(std::move(visitor))
{
    m_folders.try_emplace("");
}

Result<void> FolderScanner::scanChanged()
{
    Result<void> outcome;
    // A new subfolder sorts after its parent, so the same pass reaches it.
    for (auto next = m_folders.begin(); next != m_folders.end();) {
        const auto current = next;
        const std::error_code failure = listIfChanged(current->first, current->second);
        ++next;
        if (!failure) {
            continue;
        }
        current->second = {};
        const Error unreachable = error(GOSSIP_TEXT("%1 cannot be read (%2). Its images are judged as soon as it can."),
                                        {(m_root / current->first).string(), failure.message()});
        if (current->first.empty()) {
            m_isEmpty = false;
            return unreachable;
        }
        if (failure == std::errc::no_such_file_or_directory || failure == std::errc::not_a_directory) {
            m_folders.erase(current);
        } else if (outcome) {
            outcome = unreachable;
        }
    }
    return outcome;
}

std::error_code FolderScanner::listIfChanged(const std::string& name, Folder& folder)
{
    // FAT counts in steps of two seconds, so a further file may arrive without changing the time of its folder.
    constexpr std::chrono::seconds kCoarsestTime(2);
    std::error_code failure;
    const fs::file_time_type modified = fs::last_write_time(m_root / name, failure);
    if (failure) {
        return failure;
    }
    const bool hasChanged = folder.modified != modified;
    if (!hasChanged && m_clock() < folder.recheck) {
        return {};
    }
    const bool isNew = !folder.modified;
    folder.modified = modified;
    folder.recheck = hasChanged ? m_clock() + kCoarsestTime : WatchTime::max();
    return list(name, isNew);
}

void FolderScanner::sweep()
{
    constexpr int kPausePerWork = 50;
    constexpr std::chrono::milliseconds kMaxSavedPause(200);
    constexpr WatchTime::duration kMaxPause = std::chrono::minutes(1);  // A drive that hung must not end the sweeps.
    m_nextSweep = std::max(m_nextSweep, m_clock() - kMaxSavedPause);
    for (std::size_t left = m_folders.size(); left > 0 && m_nextSweep <= m_clock(); --left) {
        const auto next = m_folders.upper_bound(m_lastSwept);
        m_lastSwept = next == m_folders.end() ? "" : next->first;
        const WatchTime began = m_clock();
        list(m_lastSwept, /*isThorough=*/true);  // scanChanged() reports the folders that cannot be read.
        m_nextSweep += std::min(kMaxPause, kPausePerWork * (m_clock() - began));
    }
}

std::error_code FolderScanner::list(const std::string& name, bool isThorough)
{
    std::error_code failure;
    fs::directory_iterator entry(m_root / name, failure);
    if (name.empty()) {
        m_isEmpty = !failure && entry == fs::directory_iterator();
    }
    for (; !failure && entry != fs::directory_iterator(); entry.increment(failure)) {
        const std::string own = entry->path().filename().string();
        if (platform::isJunkFileName(own)) {
            continue;
        }
        std::error_code vanished;
        if (entry->is_directory(vanished) && !platform::isLink(entry->path())) {
            m_folders.try_emplace(name + own + '/');
        } else if (looksLikeImage(own)) {
            m_visitor(name + own, isThorough);
        }
    }
    return failure;
}

}  // namespace gossip::datasets
