// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

/// Removes "." and empty components. Returns nullopt if the path leads out of the source or refers to a junk file.
std::optional<std::string> sanitizeEntryPath(std::string name, bool allowBackslashes)
{
    if (allowBackslashes) {
        std::replace(name.begin(), name.end(), '\\', '/');
    }
    std::string tidy;
    for (const std::string_view part : pathComponents(name)) {
        if (part.empty() || part == ".") {
            continue;
        }
        if (isJunkFileName(part)) {  // Also matches "..".
            return std::nullopt;
        }
        tidy.append(tidy.empty() ? "" : "/").append(part);
    }
    return tidy.empty() ? std::nullopt : std::optional(tidy);
}

/// Takes out the subfolders that hold a study, a run or a comparison, because their tables are results and not data.
void removeResultFolders(FileListing& listing)
{
    const auto has = [&listing](const std::string& name) {
        return std::ranges::binary_search(listing.otherFiles, name) ||
               std::ranges::binary_search(listing.files, name, {}, &TreeFile::name);
    };
    std::set<std::string, std::less<>> folders;
    for (const std::string& name : listing.otherFiles) {
        const std::string folder = name.substr(0, name.rfind('/') + 1);
        if (name.ends_with("/scenario.json") ? has(folder + "study.json") || has(folder + "metrics.csv")
                                             : name.ends_with("/experiment.json") && has(folder + "runs.csv")) {
            folders.insert(folder);
        }
    }
    const auto isResult = [&folders](std::string_view name) {
        std::size_t slash = name.find('/');
        while (slash != std::string_view::npos && !folders.contains(name.substr(0, slash + 1))) {
            slash = name.find('/', slash + 1);
        }
        return slash != std::string_view::npos;
    };
    std::erase_if(listing.otherFiles, isResult);
    std::erase_if(listing.files, [&isResult](const TreeFile& file) { return isResult(file.name); });
}

}  // namespace

Error fileTooLargeError()
{
    return error(GOSSIP_TEXT("it is larger than %1 bytes"), {std::to_string(kMaxSourceFileBytes)});
}

Result<void> ListingBuilder::addFile(const std::string& place, std::uint64_t bytes, std::int64_t modifiedNs,
                                     std::size_t entry, std::int64_t changeTime)
{
    if (m_entries.size() >= kMaxEntries) {
        return error(GOSSIP_TEXT("There are more than %1 files; choose a folder that contains only the images"),
                     {std::to_string(kMaxEntries)});
    }
    m_entries.push_back({place, bytes, modifiedNs, entry, changeTime});
    return {};
}

FileListing ListingBuilder::finish(const std::string& source, bool allowBackslashes)
{
    std::vector<std::string> names;
    names.reserve(m_entries.size());
    for (TreeFile& found : m_entries) {
        names.push_back(std::move(found.name));
    }
    normalizeNames(names, source);
    FileListing listing;
    listing.folderErrors = std::move(m_folderErrors);
    for (std::size_t i = 0; i < names.size(); ++i) {
        std::optional<std::string> name = sanitizeEntryPath(std::move(names[i]), allowBackslashes);
        if (name && (looksLikeImage(*name) || looksLikeTable(*name))) {
            m_entries[i].name = std::move(*name);
            listing.files.push_back(std::move(m_entries[i]));
        } else if (name) {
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
    return kind == FileKind::zip   ? openZipTree(path)
           : kind == FileKind::tar ? openTarTree(path, progress)
                                   : openFolderTree(path, progress);
}

Result<std::vector<std::uint8_t>> readTreeFile(const FileTree& tree, std::size_t number)
{
    Result<std::vector<std::uint8_t>> content = std::vector<std::uint8_t>();
    const Result<void> visited = tree.visit(std::span(&number, 1), [&](std::size_t, auto bytes) {
        content = std::move(bytes);
        return true;
    });
    return visited ? std::move(content) : visited.error();
}

}  // namespace gossip::datasets
