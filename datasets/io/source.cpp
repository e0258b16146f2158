// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/source.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

std::size_t countImagesIn(const FileTree& tree)
{
    return std::size_t(std::ranges::count_if(tree.listing().files, looksLikeImage, &TreeFile::name));
}

/// Returns true if a cell at the beginning of a text file ends with the extension of an image.
bool mentionsImages(const std::string& path)
{
    std::string head(16384, '\0');
    std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head));
    std::erase(head, '\0');
    std::ranges::replace_if(
        head, [](char c) { return std::string_view(",;\t\r\n\"").find(c) != std::string_view::npos; }, '/');
    return std::ranges::any_of(pathComponents(head), [](std::string_view cell) {
        return !lowercaseExtension(cell).empty() && looksLikeImage(cell);
    });
}

Result<Source> openTableOrList(const std::filesystem::path& path, const LoadProgress& progress)
{
    const std::string folder = path.has_parent_path() ? path.parent_path().string() : ".";
    const std::string file = path.filename().string();
    std::shared_ptr<const FileTree> alone = openSingleFile(folder, file);
    const std::string name = alone->listing().files.front().name;
    if (mentionsImages(path.string())) {
        GOSSIP_TRY_ASSIGN(std::unique_ptr<FileTree> tree, openFolderTree(folder, progress));
        if (countImagesIn(*tree) > 0) {
            return Source{std::move(tree), true, name};
        }
    }
    return Source{std::move(alone), false, name};
}

}  // namespace

Result<Source> openSource(const std::string& path, const LoadProgress& progress)
{
    constexpr std::size_t kMaxSiteTables = 100;
    if (const Result<FileKind> kind = kindOfFile(path); kind && *kind == FileKind::table) {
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
    return Source{std::move(tree), images > std::min(tables, kMaxSiteTables)};
}

std::optional<DataWarning> findUnusedFiles(const FileListing& listing)
{
    if (!listing.folderErrors.empty()) {
        return DataWarning{DataWarning::Kind::unusedSamples, true, listing.folderErrors.front()};
    }
    const std::set<std::string> packed{"zip", "tar", "tgz", "gz", "7z", "rar", "xz", "bz2", "zst", "lzh"};
    std::vector<std::string> archives = listing.otherFiles;
    std::erase_if(archives, [&packed](const std::string& name) { return !packed.contains(lowercaseExtension(name)); });
    if (!archives.empty()) {
        const char* text =
            GOSSIP_TEXT("Archives inside the data are not read: %1. Unpack them, or move them elsewhere");
        return DataWarning{DataWarning::Kind::unusedSamples, true, {text, {formatNameList(archives)}}};
    }
    std::set<std::string> extensions{"", "md", "pdf", "docx", "pptx", "html", "py", "ipynb"};  // These hold no data.
    std::vector<std::string> examples;  // One per type, so that a list does not disappear among annotations.
    for (const std::string& name : listing.otherFiles) {
        const std::string file = toLowerAscii(fileNameOf(name));
        const bool isNotice = file.starts_with("readme") || file.starts_with("licen");
        if (!isNotice && extensions.insert(lowercaseExtension(file)).second) {
            examples.push_back(name);
        }
    }
    if (examples.empty()) {
        return std::nullopt;
    }
    return DataWarning{DataWarning::Kind::unusedData,
                       false,
                       {GOSSIP_TEXT("Files such as %1 are not used. If they hold samples or classes, unpack them, or "
                                    "convert them to PNG images or CSV tables"),
                        {formatNameList(examples)}}};
}

}  // namespace gossip::datasets
