// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/images/unused_files.h"
#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace gossip::datasets {
namespace {

/// A list carries more information than folders, so it is tried first.
constexpr std::array<const SourceLayout*, 2> kSourceLayouts{&kImageListLayout, &kClassFoldersLayout};

class TreeImageFiles : public ImageFiles {
public:
    TreeImageFiles(std::shared_ptr<const FileTree> tree, std::vector<std::size_t> numbers, std::vector<ImageFile> files)
        : m_tree(std::move(tree)),
          m_treeIndices(std::move(numbers)),
          m_files(std::move(files))
    {}

    [[nodiscard]] const std::vector<ImageFile>& files() const override { return m_files; }

    Result<void> visit(std::span<const std::size_t> wanted, const Visitor& visitor) const override
    {
        std::vector<std::size_t> inTree;
        inTree.reserve(wanted.size());
        std::transform(wanted.begin(), wanted.end(), std::back_inserter(inTree),
                       [this](std::size_t number) { return m_treeIndices[number]; });
        return m_tree->visit(inTree, [&](std::size_t place, Result<std::vector<std::uint8_t>> content) {
            const auto number =
                std::lower_bound(m_treeIndices.begin(), m_treeIndices.end(), place) - m_treeIndices.begin();
            return visitor(std::size_t(number), std::move(content));
        });
    }

private:
    std::shared_ptr<const FileTree> m_tree;
    std::vector<std::size_t> m_treeIndices;  ///< For each file, its index in the tree.
    std::vector<ImageFile> m_files;
};

Result<SourceTree> openSourceTree(const std::string& path, const LoadProgress& progress)
{
    const std::filesystem::path file(path);
    const bool list = isTableFile(path);
    Result<std::unique_ptr<FileTree>> tree = openFileTree(list ? file.parent_path().string() : path, progress);
    GOSSIP_TRY(tree);
    std::vector<std::string> name{list ? file.filename().string() : ""};
    normalizeNames(name, path);
    return SourceTree{std::move(*tree), name.front()};
}

}  // namespace

void ImageFilesBuilder::add(std::size_t number, ImageFile file)
{
    m_numbers.push_back(number);
    m_files.push_back(std::move(file));
}

std::unique_ptr<ImageFiles> ImageFilesBuilder::finish(std::shared_ptr<const FileTree> tree)
{
    return std::make_unique<TreeImageFiles>(std::move(tree), std::move(m_numbers), std::move(m_files));
}

Result<ImageSource> openImageSource(const DatasetSpec& spec, const LoadProgress& progress)
{
    const Result<SourceTree> source = openSourceTree(spec.path, progress);
    GOSSIP_TRY(source);
    std::vector<DataWarning> passedOver;  // Why an earlier layout was not used.
    std::set<std::string> lists;
    // Roles or a class pattern say that the names give the classes, even if a list lies among the images.
    const bool readsNames = (!spec.import.levels.empty() || !spec.import.classPattern.empty()) && source->list.empty();
    const ImportKind kind =
        spec.import.kind == ImportKind::automatic && readsNames ? ImportKind::folders : spec.import.kind;
    for (const SourceLayout* layout : kSourceLayouts) {
        if (kind != ImportKind::automatic && kind != layout->kind) {
            continue;
        }
        Result<std::optional<ImageSource>> found = layout->open(*source, spec);
        GOSSIP_TRY(found);
        if (*found) {
            lists.merge((*found)->lists);
        }
        if (*found && !(*found)->files->files().empty()) {
            const FileListing& listing = source->tree->listing();
            (*found)->skippedCount += listing.skippedCount;
            for (const LocalizedText& closed : listing.folderErrors) {
                (*found)->warnings.push_back({DataWarning::Kind::unreadable, true, closed});
            }
            (*found)->warnings.insert((*found)->warnings.end(), passedOver.begin(), passedOver.end());
            if (std::optional<DataWarning> unused = findUnusedFiles(listing, lists, layout->kind, spec.import)) {
                (*found)->warnings.push_back(std::move(*unused));
            }
            return std::move(**found);
        }
        if (*found) {
            passedOver = std::move((*found)->warnings);
        }
    }
    if (!passedOver.empty()) {
        return Error{passedOver.front().text};
    }
    return error(
        GOSSIP_TEXT("dataset.path: %1 contains no recognizable dataset. Put the images of each class into a folder of "
                    "its own, or add a list (CSV or .xlsx) with a column of file names and one of classes"),
        {spec.path});
}

}  // namespace gossip::datasets
