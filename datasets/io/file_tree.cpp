// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <set>
#include <system_error>
#include <utility>

#ifdef __linux__
#include <sys/stat.h>
#endif

namespace gossip::datasets {
namespace {

constexpr std::array<const ContainerFormat*, 3> kContainerFormats{&kFolderFormat, &kZipFormat, &kTarFormat};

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

}  // namespace

std::int64_t changeTimeNs([[maybe_unused]] const std::string& path)
{
#ifdef __linux__
    if (struct stat status{}; ::stat(path.c_str(), &status) == 0) {
        return std::int64_t(status.st_ctim.tv_sec) * 1'000'000'000 + status.st_ctim.tv_nsec;
    }
#endif
    return 0;
}

Error fileTooLargeError()
{
    return error(GOSSIP_TEXT("it is larger than %1 bytes"), {std::to_string(kMaxSourceFileBytes)});
}

Result<void> ListingBuilder::add(RawEntry found)
{
    if (m_entries.size() >= kMaxEntries) {
        return error(GOSSIP_TEXT("There are more than %1 files; choose a folder that contains only the images"),
                     {std::to_string(kMaxEntries)});
    }
    m_entries.push_back(std::move(found));
    return {};
}

Result<void> ListingBuilder::addFile(const std::string& place, std::uint64_t bytes, std::int64_t modifiedNs,
                                     std::size_t entry, std::int64_t changedNs)
{
    return add({place, false, {{}, bytes, modifiedNs, entry, changedNs}});
}

Result<void> ListingBuilder::addFolder(const std::string& place)
{
    return add({place, true, {}});
}

FileListing ListingBuilder::finish(const std::string& source, bool allowBackslashes)
{
    std::vector<std::string> names;
    names.reserve(m_entries.size());
    for (RawEntry& found : m_entries) {
        names.push_back(std::move(found.path));
    }
    normalizeNames(names, source);
    FileListing listing;
    listing.folderErrors = std::move(m_folderErrors);
    std::set<std::string> folders;
    for (std::size_t i = 0; i < names.size(); ++i) {
        std::optional<std::string> name = sanitizeEntryPath(std::move(names[i]), allowBackslashes);
        const std::string file = name ? name->substr(name->rfind('/') + 1) : "";
        if (name && !m_entries[i].folder && looksLikeSidecar(file)) {
            listing.sidecars.push_back(*name);
        }
        if (name && m_entries[i].folder) {
            folders.insert(std::move(*name));
        } else if (name && (looksLikeImage(file) || looksLikeTable(file))) {
            listing.files.push_back(std::move(m_entries[i].file));
            listing.files.back().name = std::move(*name);
        } else if (!m_entries[i].folder) {
            ++m_skippedCount;
            if (name) {
                listing.otherFiles.push_back(std::move(*name));
            }
        }
    }
    listing.skippedCount = m_skippedCount;
    listing.folders.assign(folders.begin(), folders.end());
    std::ranges::sort(listing.sidecars);
    std::ranges::sort(listing.otherFiles);
    // Names that differ only in Unicode normalization are equal here; the container's order breaks the tie.
    std::stable_sort(listing.files.begin(), listing.files.end(),
                     [](const TreeFile& a, const TreeFile& b) { return a.name < b.name; });
    m_entries.clear();
    return listing;
}

Result<std::unique_ptr<FileTree>> openFileTree(const std::string& path, const LoadProgress& progress)
{
    std::array<char, 512> head{};
    std::size_t known = 0;
    std::error_code unreadable;
    if (!std::filesystem::is_directory(path, unreadable)) {
        std::ifstream file(path, std::ios::binary);
        if (!file) {
            return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
        }
        if (const std::optional<Error> refusal = refusalOfFile(path)) {
            return *refusal;
        }
        file.read(head.data(), head.size());
        known = std::size_t(file.gcount());
    }
    const std::span bytes(reinterpret_cast<const std::uint8_t*>(head.data()), known);
    for (const ContainerFormat* container : kContainerFormats) {
        if (container->recognize(path, bytes)) {
            return container->open(path, progress);
        }
    }
    return error(GOSSIP_TEXT("%1 is in an unsupported format; choose a folder, an archive (zip, tar, tar.gz) or a "
                             "table (CSV, text, .xlsx)"),
                 {path});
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
