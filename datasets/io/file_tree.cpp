// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/format.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

using FolderSet = std::set<std::string, std::less<>>;  ///< Each path ends with a slash.

/// Returns the subfolders that hold a study, a run or a comparison.
FolderSet findResultFolders(const FileListing& listing)
{
    const auto has = [&listing](const std::string& name) {
        return std::ranges::binary_search(listing.otherFiles, name) ||
               std::ranges::binary_search(listing.files, name, {}, &TreeFile::name);
    };
    FolderSet folders;
    for (const std::string& name : listing.otherFiles) {
        const std::string folder(folderPartOf(name));
        const bool marksStudyOrRun =
            name.ends_with("/scenario.json") && (has(folder + "study.json") || has(folder + "metrics.csv"));
        const bool marksComparison = name.ends_with("/experiment.json") && has(folder + "runs.csv");
        if (marksStudyOrRun || marksComparison) {
            folders.insert(folder);
        }
    }
    return folders;
}

/// Returns true if the file \p path lies in or below one of the \p folders.
bool isInAnyFolder(std::string_view path, const FolderSet& folders)
{
    for (std::size_t slash = path.find('/'); slash != std::string_view::npos; slash = path.find('/', slash + 1)) {
        if (folders.contains(path.substr(0, slash + 1))) {
            return true;
        }
    }
    return false;
}

/// Removes the folders that this program has written, because their tables are results and not data.
void removeResultFolders(FileListing& listing)
{
    const FolderSet folders = findResultFolders(listing);
    std::erase_if(listing.otherFiles, [&](const std::string& name) { return isInAnyFolder(name, folders); });
    std::erase_if(listing.files, [&](const TreeFile& file) { return isInAnyFolder(file.name, folders); });
}

}  // namespace

Error fileTooLargeError(std::uint64_t maxBytes)
{
    return error(GOSSIP_TEXT("it is larger than %1 bytes"), {formatCount(maxBytes)});
}

Error tooManyFilesError()
{
    return error(GOSSIP_TEXT("There are more than %1 files; choose a folder that contains only the images"),
                 {std::to_string(kMaxEntries)});
}

Result<void> ListingBuilder::addFile(const std::string& path, std::uint64_t bytes, std::int64_t modifiedNs,
                                     std::size_t entry, std::int64_t changeTime)
{
    if (m_entries.size() >= kMaxEntries) {
        return tooManyFilesError();
    }
    m_entries.push_back(
        {.name = path, .bytes = bytes, .modifiedNs = modifiedNs, .entry = entry, .changeTime = changeTime});
    return {};
}

FileListing ListingBuilder::finish(bool allowBackslashes)
{
    std::vector<std::string> names;
    names.reserve(m_entries.size());
    for (TreeFile& found : m_entries) {
        names.push_back(std::move(found.name));
    }
    // Decoding comes first, because the second byte of a Shift_JIS character can equal a backslash.
    normalizeNames(names);
    FileListing listing;
    listing.folderErrors = std::move(m_folderErrors);
    for (std::size_t i = 0; i < names.size(); ++i) {
        std::optional<std::string> name = sanitizeEntryPath(std::move(names[i]), allowBackslashes);
        if (!name) {
            continue;
        }
        if (looksLikeImage(*name) || looksLikeTable(*name)) {
            m_entries[i].name = std::move(*name);
            listing.files.push_back(std::move(m_entries[i]));
        } else {
            listing.otherFiles.push_back(std::move(*name));
        }
    }
    std::ranges::sort(listing.otherFiles);
    // Names that differ only in Unicode normalization are equal here; the container's order breaks the tie.
    std::ranges::stable_sort(listing.files, {}, &TreeFile::name);
    removeResultFolders(listing);
    m_entries.clear();
    return listing;
}

Result<std::unique_ptr<FileTree>> openFileTree(const std::string& path, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const FileKind kind, kindOfFile(path));
    if (kind == FileKind::image || kind == FileKind::table) {
        return error(GOSSIP_TEXT("%1 is a single image; choose the folder that contains the class folders"), {path});
    }
    if (kind == FileKind::zip) {
        return openZipTree(path);
    }
    if (kind == FileKind::tar) {
        return openTarTree(path, progress);
    }
    return openFolderTree(path, progress);
}

Result<std::vector<std::uint8_t>> readTreeFile(const FileTree& tree, std::size_t number)
{
    Result<std::vector<std::uint8_t>> content = std::vector<std::uint8_t>();
    const auto keepContent = [&content](std::size_t, Result<std::vector<std::uint8_t>> bytes) {
        content = std::move(bytes);
        return true;
    };
    GOSSIP_TRY(tree.visit(std::span(&number, 1), keepContent));
    return content;
}

}  // namespace gossip::datasets
