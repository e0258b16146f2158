// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/file_names.h"
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/junk_files.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

namespace gossip::datasets {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxFolderDepth = 64;
constexpr std::size_t kFolderCancelCheckInterval = 1000;  ///< Number of files between checks for cancellation.

std::int64_t modificationTimeNs(const fs::path& path)
{
    std::error_code vanished;
    const fs::file_time_type time = fs::last_write_time(path, vanished);
    if (vanished) {
        return 0;
    }
    return std::chrono::nanoseconds(std::chrono::file_clock::to_sys(time).time_since_epoch()).count();
}

/// Lists a folder recursively. Names are kept as the raw bytes that the system returns.
class FolderWalker {
public:
    FolderWalker(fs::path root, const LoadProgress& progress) : m_root(std::move(root)), m_progress(progress) {}

    Result<void> run() { return enter(fs::path()); }

    ListingBuilder builder;
    std::vector<std::string> filePaths;  ///< Relative to the root.

private:
    Result<void> enter(const fs::path& folder)
    {
        std::error_code failure;
        const fs::path real = fs::canonical(m_root / folder, failure);
        // A link to an ancestor folder would cause endless recursion.
        const bool isCycle = std::find(m_ancestors.begin(), m_ancestors.end(), real) != m_ancestors.end();
        if (isCycle) {
            return {};
        }
        if (m_ancestors.size() > kMaxFolderDepth) {
            builder.addFolderError({GOSSIP_TEXT("The folder %1 is not read, because it exceeds the limit of %2 levels"),
                                    {folder.string(), std::to_string(kMaxFolderDepth)}});
            return {};
        }
        fs::directory_iterator entries(m_root / folder, failure);
        m_ancestors.push_back(real);
        for (; !failure && entries != fs::directory_iterator(); entries.increment(failure)) {
            GOSSIP_TRY(addEntry(*entries, folder / entries->path().filename()));
        }
        m_ancestors.pop_back();
        if (!failure) {
            return {};
        }
        if (folder.empty()) {
            return error(GOSSIP_TEXT("Cannot read %1: %2"), {m_root.string(), failure.message()});
        }
        builder.addFolderError({GOSSIP_TEXT("The folder %1 cannot be read: %2"), {folder.string(), failure.message()}});
        return {};
    }

    Result<void> addEntry(const fs::directory_entry& entry, const fs::path& relativePath)
    {
        ++m_seen;  // Folders count too, because links can multiply them.
        if (m_seen > kMaxEntries) {
            return tooManyFilesError();
        }
        // The total is unknown, so the call only checks for cancellation.
        if (m_seen % kFolderCancelCheckInterval == 0 && m_progress && !m_progress(0.0)) {
            return loadCancelled();
        }
        std::error_code vanished;
        if (entry.is_directory(vanished)) {
            if (platform::isJunkFileName(relativePath.filename().string())) {
                return {};
            }
            return enter(relativePath);
        }
        const std::uint64_t bytes = entry.file_size(vanished);  // Fails for special files.
        if (vanished) {
            return {};
        }
        filePaths.push_back(relativePath.generic_string());
        return builder.addFile(filePaths.back(), bytes, modificationTimeNs(entry.path()), filePaths.size() - 1,
                               platform::changeTime(entry.path().string()));
    }

    fs::path m_root;
    const LoadProgress& m_progress;
    std::vector<fs::path> m_ancestors;  ///< Canonical paths of the folders being walked.
    std::size_t m_seen = 0;
};

class FolderTree : public FileTree {
public:
    FolderTree(std::string root, std::vector<std::string> filePaths, FileListing listing)
        : FileTree(std::move(listing)),
          m_root(std::move(root)),
          m_filePaths(std::move(filePaths))
    {}

    Result<void> visit(std::span<const std::size_t> wanted, const ImageFiles::Visitor& visitor) const override
    {
        for (const std::size_t number : wanted) {
            const TreeFile& file = m_listing.files[number];
            const fs::path path = m_root / m_filePaths[file.entry];
            Result<std::vector<std::uint8_t>> content = readSourceFile(path.string());
            // A file that changed since it was listed may be half written, and would be cached as the listed version.
            if (content && (content->size() != file.bytes || modificationTimeNs(path) != file.modifiedNs)) {
                content = error(GOSSIP_TEXT("it was changed while the folder was read; open the folder again"));
            }
            if (!visitor(number, std::move(content))) {
                break;
            }
        }
        return {};
    }

private:
    fs::path m_root;
    std::vector<std::string> m_filePaths;  ///< Indexed by TreeFile::entry.
};

}  // namespace

Result<std::unique_ptr<FileTree>> openFolderTree(const std::string& path, const LoadProgress& progress)
{
    FolderWalker walk(path, progress);
    GOSSIP_TRY(walk.run());
    return std::unique_ptr<FileTree>(
        std::make_unique<FolderTree>(path, std::move(walk.filePaths), walk.builder.finish()));
}

std::unique_ptr<FileTree> openSingleFile(const std::string& folder, const std::string& file)
{
    const fs::path path = fs::path(folder) / file;
    std::vector<std::string> name{file};
    normalizeNames(name);
    std::error_code vanished;  // Reading the file reports it.
    FileListing listing;
    listing.files.push_back(
        {.name = name.front(), .bytes = fs::file_size(path, vanished), .modifiedNs = modificationTimeNs(path)});
    return std::make_unique<FolderTree>(folder, std::vector{file}, std::move(listing));
}

Result<std::vector<std::uint8_t>> readSourceFile(const std::string& path)
{
    const auto refused = [](const std::string& why) { return error(GOSSIP_TEXT("it cannot be read: %1"), {why}); };
    std::error_code failure;
    const std::uint64_t size = fs::file_size(path, failure);  // Fails for special files, which could block when read.
    if (failure) {
        return refused(failure.message());
    }
    if (size > kMaxSourceFileBytes) {
        return fileTooLargeError();
    }
    std::ifstream file(path, std::ios::binary);
    if (!file) {
        return refused(std::generic_category().message(errno));
    }
    std::vector<std::uint8_t> bytes(std::size_t{size});
    file.read(reinterpret_cast<char*>(bytes.data()), std::streamsize(bytes.size()));
    if (file.bad()) {
        return refused(std::generic_category().message(errno));
    }
    bytes.resize(std::size_t(file.gcount()));  // The file may have shrunk in the meantime.
    return bytes;
}

}  // namespace gossip::datasets
