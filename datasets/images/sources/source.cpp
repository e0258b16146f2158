// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/sources/source.h"

#include "datasets/images/sources/listed_folder.h"
#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

std::size_t countImagesIn(const FileTree& tree)
{
    return std::size_t(std::ranges::count_if(tree.listing().files, looksLikeImage, &TreeFile::name));
}

Result<Source> openTableOrList(const std::filesystem::path& path, const LoadProgress& progress)
{
    const std::string folder = path.has_parent_path() ? path.parent_path().string() : ".";
    std::shared_ptr<const FileTree> singleFile = openSingleFile(folder, path.filename().string());
    if (const std::optional<std::string> images = findFolderOfListedImages(path)) {
        GOSSIP_TRY_ASSIGN(std::unique_ptr<FileTree> tree, openFolderTree(*images, progress));
        if (countImagesIn(*tree) > 0) {
            return Source{.tree = std::move(tree), .holdsImages = true, .list = std::move(singleFile)};
        }
    }
    return Source{.tree = std::move(singleFile), .holdsImages = false};
}

std::vector<std::string> findNestedArchives(const FileListing& listing)
{
    const std::set<std::string> extensions{"zip", "tar", "tgz", "gz", "7z", "rar", "xz", "bz2", "zst", "lzh"};
    std::vector<std::string> archives;
    for (const std::string& name : listing.otherFiles) {
        if (extensions.contains(lowercaseExtension(name))) {
            archives.push_back(name);
        }
    }
    return archives;
}

/// Returns one example of each type of unused file that may hold data. With more, a single list could go unnoticed
/// among thousands of annotations.
std::vector<std::string> examplesOfUnusedData(const FileListing& listing)
{
    const std::set<std::string> documentExtensions{"", "md", "pdf", "docx", "pptx", "html", "py", "ipynb"};
    std::set<std::string> seenExtensions;
    std::vector<std::string> examples;
    for (const std::string& name : listing.otherFiles) {
        const std::string file = toLowerAscii(fileNameOf(name));
        const std::string extension = lowercaseExtension(file);
        const bool isNotice = file.starts_with("readme") || file.starts_with("licen");
        if (isNotice || documentExtensions.contains(extension) || seenExtensions.contains(extension)) {
            continue;
        }
        seenExtensions.insert(extension);
        examples.push_back(name);
    }
    return examples;
}

}  // namespace

Result<Source> openSource(const std::string& path, const LoadProgress& progress)
{
    // Tables come with a few stray images, such as a chart for each site, and images may come with a table of
    // annotations each. So the majority decides only up to this number, and more images always count as the data.
    constexpr std::size_t kMaxSiteTables = 100;
    const Result<FileKind> kind = kindOfFile(path);
    if (kind && *kind == FileKind::table) {
        return openTableOrList(path, progress);
    }
    GOSSIP_TRY_ASSIGN(std::unique_ptr<FileTree> tree, openFileTree(path, progress));
    const std::size_t images = countImagesIn(*tree);
    const std::size_t tables = tree->listing().files.size() - images;
    if (images + tables == 0) {
        return error(GOSSIP_TEXT("%1 holds neither images nor tables (CSV, .xlsx); unpack or convert its files, or "
                                 "choose another folder"),
                     {path});
    }
    return Source{.tree = std::move(tree), .holdsImages = images > std::min(tables, kMaxSiteTables)};
}

std::optional<DataWarning> findUnusedFiles(const FileListing& listing)
{
    if (!listing.folderErrors.empty()) {
        return DataWarning{
            .kind = DataWarning::Kind::unusedSamples, .serious = true, .text = listing.folderErrors.front()};
    }
    const std::vector<std::string> archives = findNestedArchives(listing);
    if (!archives.empty()) {
        return DataWarning{
            .kind = DataWarning::Kind::unusedSamples,
            .serious = true,
            .text = {GOSSIP_TEXT("Archives inside the data are not read: %1. Unpack them, or move them elsewhere"),
                     {formatNameList(archives)}}};
    }
    const std::vector<std::string> examples = examplesOfUnusedData(listing);
    if (examples.empty()) {
        return std::nullopt;
    }
    return DataWarning{
        .kind = DataWarning::Kind::unusedData,
        .text = {GOSSIP_TEXT("Files such as %1 are not used. If they hold samples or classes, unpack them, or "
                             "convert them to PNG images or CSV tables"),
                 {formatNameList(examples)}}};
}

}  // namespace gossip::datasets
