// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/folders/name_rules.h"
#include "datasets/images/lists/image_list.h"
#include "datasets/io/file_names.h"
#include "datasets/io/unicode_normalization.h"
#include "engine/core/spec/import_spec.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxTriedLists = 10;

/// The files of a tree whose names look like those of images.
class TreeImageFiles : public ImageFiles {
public:
    /// \param only  See ImportSpec::only.
    TreeImageFiles(std::shared_ptr<const FileTree> tree, const std::set<std::string>& only) : m_tree(std::move(tree))
    {
        const std::vector<TreeFile>& all = m_tree->listing().files;
        for (std::size_t i = 0; i < all.size(); ++i) {
            const bool isWanted = only.empty() || only.contains(all[i].name);
            if (isWanted && looksLikeImage(all[i].name)) {
                m_treeIndices.push_back(i);
                m_files.push_back({all[i].name, all[i].bytes, all[i].modifiedNs, all[i].changeTime});
            }
        }
    }

    [[nodiscard]] const std::vector<ImageFile>& files() const override { return m_files; }

    Result<void> visit(std::span<const std::size_t> wanted, const Visitor& visitor) const override
    {
        std::vector<std::size_t> inTree;
        for (const std::size_t number : wanted) {
            inTree.push_back(m_treeIndices[number]);
        }
        return m_tree->visit(inTree, [&](std::size_t place, Result<std::vector<std::uint8_t>> content) {
            const auto number = std::ranges::lower_bound(m_treeIndices, place) - m_treeIndices.begin();
            return visitor(std::size_t(number), std::move(content));
        });
    }

private:
    std::shared_ptr<const FileTree> m_tree;
    std::vector<std::size_t> m_treeIndices;  ///< For each file, its index in the tree.
    std::vector<ImageFile> m_files;
};

/// Reads the \p tables of \p tree, and keeps those that are lists.
Result<void> readLists(ImageScan& scan, const FileTree& tree, const std::vector<std::size_t>& tables,
                       const TextFormat& format)
{
    const auto finder = std::make_shared<const FileFinder>(scan.files->files());
    return tree.visit(tables, [&](std::size_t number, const Result<std::vector<std::uint8_t>>& bytes) {
        const std::string& name = tree.listing().files[number].name;
        if (!bytes) {
            scan.listProblem = {GOSSIP_TEXT("%1: %2"), {name, bytes.error().message}};
            return true;
        }
        Result<CsvTable> table = readCsv(*bytes, name, format);
        if (!table) {
            scan.listProblem = table.error().message;
            return true;
        }
        auto list = std::make_shared<const ImageList>(ImageList{name, std::move(*table), finder});
        if (scan.isListChosen || findFileColumn(*list)) {
            scan.lists.push_back(std::move(list));
        } else {
            scan.listProblem = {
                GOSSIP_TEXT("%1 is not used as a list, because no column names the images. Write "
                            "their file names into one column, or choose the file to read it as a table"),
                {name}};
        }
        return true;
    });
}

/// Drops the submission templates of competitions, whose classes are placeholders.
void dropSubmissionTemplates(ImageScan& scan)
{
    const auto isTemplate = [](const std::shared_ptr<const ImageList>& list) {
        return hasWordAmong(stemOf(list->name), "submission/submit/提出");
    };
    if (!scan.lists.empty() && std::ranges::all_of(scan.lists, isTemplate)) {
        scan.listProblem = {
            GOSSIP_TEXT("%1 is not used as a list, because it is named like the form for the answers to a "
                        "competition. If its classes are real, rename it"),
            {scan.lists.front()->name}};
    }
    std::erase_if(scan.lists, isTemplate);
}

/// Puts the list of the training images first, or else the longest. Lists of names alone are dropped if there is
/// another.
void rankLists(std::vector<std::shared_ptr<const ImageList>>& lists)
{
    const auto hasOnlyNames = [](const std::shared_ptr<const ImageList>& list) {
        return list->table.columns.size() < 2;
    };
    if (!std::ranges::all_of(lists, hasOnlyNames)) {
        std::erase_if(lists, hasOnlyNames);
    }
    std::ranges::stable_sort(lists, std::greater(), [](const auto& list) {
        return std::pair(splitOfFolder(stemOf(list->name)) == Split::training, list->table.rowCount());
    });
}

}  // namespace

Result<ImageScan> scanImages(const Source& source, const DatasetSpec& spec)
{
    std::string chosen = normalizeNfc(spec.import->list);
    std::shared_ptr<const FileTree> lists = chosen.empty() && source.list ? source.list : source.tree;
    const std::filesystem::path outside(spec.import->list);
    if (std::error_code unreadable; outside.is_absolute() && std::filesystem::is_regular_file(outside, unreadable)) {
        lists = openSingleFile(outside.parent_path().string(), outside.filename().string());
    }
    if (lists != source.tree) {
        chosen = lists->listing().files.front().name;
    }
    ImageScan scan{.path = spec.path,
                   .tree = source.tree,
                   .files = std::make_shared<const TreeImageFiles>(source.tree, spec.import->only),
                   .lists = {}};
    if (chosen == kNone) {
        return scan;
    }
    scan.isListChosen = !chosen.empty();
    const std::vector<TreeFile>& files = lists->listing().files;
    std::vector<std::size_t> tables;
    for (std::size_t i = 0; i < files.size() && tables.size() < kMaxTriedLists; ++i) {
        const bool isCandidate = scan.isListChosen ? files[i].name == chosen : looksLikeTable(files[i].name);
        if (isCandidate) {
            tables.push_back(i);
        }
    }
    if (scan.isListChosen && tables.empty()) {
        return error(GOSSIP_TEXT("%1 has no list %2; choose a CSV file in it (dataset.import.list)"),
                     {spec.path, chosen});
    }
    if (!tables.empty()) {
        GOSSIP_TRY(readLists(scan, *lists, tables, spec.import->text));
    }
    if (!scan.isListChosen) {
        dropSubmissionTemplates(scan);
        rankLists(scan.lists);
    }
    if (scan.isListChosen && scan.lists.empty()) {
        return Error{scan.listProblem};
    }
    return scan;
}

}  // namespace gossip::datasets
