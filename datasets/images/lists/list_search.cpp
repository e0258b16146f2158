// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/lists/list_search.h"

#include "datasets/common/warning_answers.h"
#include "datasets/io/file_names.h"
#include "datasets/io/unicode_normalization.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {
namespace {

/// Returns the files that may be lists, as ascending indices into the listing.
std::vector<std::size_t> findListCandidates(const FileListing& listing)
{
    constexpr std::size_t kMaxPerFolder = 50;
    constexpr std::size_t kMaxLists = 2000;
    constexpr std::size_t kMinSidecars = 3;
    std::unordered_set<std::string_view> imageStems;
    std::map<std::string_view, std::vector<std::size_t>> folders;
    for (std::size_t i = 0; i < listing.files.size(); ++i) {
        const std::string_view name = listing.files[i].name;
        const std::string stem = toLowerAscii(stemOf(name));
        if (!looksLikeTable(name)) {
            imageStems.insert(stemOf(name));
        } else if (!stem.starts_with("readme") && stem.find("submission") == std::string::npos) {
            // The sample submission of a competition has the form of a list, with made-up labels.
            folders[folderPartOf(name)].push_back(i);
        }
    }
    std::vector<std::size_t> candidates;
    for (auto& [folder, files] : folders) {
        // Files that are named after an image, such as YOLO's labels, describe that image only.
        const auto isSidecar = [&](std::size_t i) {
            const std::string_view stem = stemOf(listing.files[i].name);
            return imageStems.contains(stem) || imageStems.contains(stemOf(stem));
        };
        if (std::size_t(std::ranges::count_if(files, isSidecar)) >= kMinSidecars) {
            std::erase_if(files, isSidecar);
        }
        // Among very many files, such as logs, a list is most likely one of the largest.
        std::ranges::stable_sort(files, std::greater(), [&](std::size_t i) { return listing.files[i].bytes; });
        files.resize(std::min({files.size(), kMaxPerFolder, kMaxLists - candidates.size()}));
        candidates.insert(candidates.end(), files.begin(), files.end());
    }
    std::ranges::sort(candidates);
    return candidates;
}

Result<std::vector<std::size_t>> findNamedList(const FileListing& listing, std::string wanted)
{
    std::ranges::replace(wanted, '\\', '/');
    wanted = normalizeNfc(wanted.substr(wanted.starts_with("./") ? 2 : 0));
    for (std::size_t i = 0; i < listing.files.size(); ++i) {
        if (listing.files[i].name == wanted) {
            return std::vector{i};
        }
    }
    std::vector<std::string> names;
    std::ranges::transform(findListCandidates(listing), std::back_inserter(names),
                           [&listing](std::size_t i) { return listing.files[i].name; });
    return error(GOSSIP_TEXT("dataset.import.list: there is no list \"%1\" in the data; the lists are %2"),
                 {wanted, names.empty() ? "–" : formatNameList(names)});
}

/// Removes the parts that name splits from the path of a folder, so that train/images and test/images are one.
std::string withoutSplitFolders(std::string_view folder)
{
    std::vector<std::string_view> parts = pathComponents(folder);
    std::erase_if(parts, [](std::string_view part) { return splitInWordsOf(part).has_value(); });
    return joinPathComponents(parts);
}

/// Returns the folders that hold images, without the parts that name splits.
std::set<std::string> findImageFolders(const FileListing& listing)
{
    std::set<std::string_view> paths;
    for (const TreeFile& file : listing.files) {
        if (!looksLikeTable(file.name)) {
            paths.insert(folderPartOf(file.name));
        }
    }
    std::set<std::string> folders;
    std::ranges::transform(paths, std::inserter(folders, folders.end()), withoutSplitFolders);
    folders.erase("");
    return folders;
}

/// Returns true if a file that cannot be read as a table names images. A plain text must name more than a note would.
bool mentionsImageFiles(const std::vector<std::uint8_t>& bytes, std::string_view name)
{
    constexpr std::size_t kProbedBytes = 65536;
    constexpr std::size_t kMinInPlainText = 10;
    const std::string head =
        toLowerAscii({reinterpret_cast<const char*>(bytes.data()), std::min(bytes.size(), kProbedBytes)});
    std::size_t count = 0;
    for (const char* ending : {".png", ".jpg", ".jpeg", ".bmp", ".tif", ".pgm", ".webp"}) {
        for (std::size_t at = head.find(ending); at != std::string::npos; at = head.find(ending, at + 1)) {
            ++count;
        }
    }
    return count >= (looksLikePlainText(name) && !looksLikeJson(name) ? kMinInPlainText : 1);
}

/// Reads the lists in one pass, which matters for archives. Likely lists that cannot be read go to \p failures, by
/// name.
Result<std::vector<LabelList>> readLabelLists(const FileTree& tree, const std::vector<std::size_t>& candidates,
                                              const DatasetSpec& spec, bool isNamed, bool needsList,
                                              std::map<std::string, LocalizedText>& failures)
{
    const FileFinder finder(tree.listing().files);
    std::vector<LabelList> lists;
    const Result<void> visited =
        tree.visit(candidates, [&](std::size_t number, Result<std::vector<std::uint8_t>> bytes) {
            const std::string& name = tree.listing().files[number].name;
            Result<std::optional<LabelList>> list = bytes ? readLabelList(*bytes, name, finder, spec)
                                                          : error(GOSSIP_TEXT("%1: %2"), {name, bytes.error().message});
            // A plain text beside the images is seldom meant as their list.
            const bool isMeant = isNamed || (needsList && candidates.size() == 1 && !looksLikePlainText(name));
            if (list && *list) {
                lists.push_back(std::move(**list));
            } else if (!list && (!bytes || isMeant || mentionsImageFiles(*bytes, name))) {
                failures[name] = list.error().message;
            }
            return true;
        });
    GOSSIP_TRY(visited);
    return lists;
}

/// Takes lists for as long as they mostly name images that the earlier ones do not, and reports the others.
void chooseAmongLists(std::vector<LabelList> lists, ChosenLists& chosen)
{
    std::set<Split> splits;
    for (const LabelList& list : lists) {
        if (list.split) {
            splits.insert(*list.split);
        }
    }
    const auto isOfSplit = [&splits](const LabelList& list) { return list.split && splits.size() > 1; };
    const auto rankOf = [&](const LabelList& list) {
        return std::tuple(!list.isEvident, !isOfSplit(list), isOfSplit(list) ? *list.split : Split::training,
                          -std::ssize(list.rows), std::string_view(list.name));
    };
    std::ranges::sort(lists, {}, rankOf);
    std::unordered_map<std::size_t, std::string> labels;  // The class key of each file in the chosen lists.
    for (LabelList& list : lists) {
        std::size_t known = 0;
        std::size_t added = 0;
        bool differs = false;
        for (const ListRow& row : list.rows) {
            if (row.match.file) {
                const auto label = labels.find(*row.match.file);
                ++(label == labels.end() ? added : known);
                differs = differs || label == labels.end() || label->second != classKey(row.label.name);
            }
        }
        const LabelList* first = chosen.lists.empty() ? nullptr : &chosen.lists.front();
        const bool isAlike = first != nullptr && list.isEvident == first->isEvident &&
                             (isOfSplit(list) || labelColumnsName(list.columns) == labelColumnsName(first->columns) ||
                              stemOf(list.name) == stemOf(first->name) ||
                              (list.isEvident && folderPartOf(list.name) != folderPartOf(first->name)));
        if (first == nullptr || (isAlike && added > known)) {
            for (const ListRow& row : list.rows) {
                if (row.match.file) {
                    labels.emplace(*row.match.file, classKey(row.label.name));
                }
            }
            chosen.lists.push_back(std::move(list));
        } else {
            chosen.warnings.push_back(withAnswers(
                {DataWarning::Kind::ambiguous,
                 differs,
                 {differs ? GOSSIP_TEXT("The list %1 is used, and not %2, which labels the images differently. Confirm "
                                        "this with %3, or choose the other with %4")
                          : GOSSIP_TEXT("The list %1 is used, and not %2, which gives the same labels. Confirm this "
                                        "with %3, or choose the other with %4"),
                  {first->name, list.name}}},
                {answerThatUses("dataset.import.list", first->name),
                 answerThatUses("dataset.import.list", list.name)}));
        }
    }
}

/// If the lists lie in folders of their own that are no splits, these are sites, as folders above class folders are.
void takeSitesFromFolders(ChosenLists& chosen)
{
    std::set<std::string> sites;
    bool mixesClasses = false;  // Otherwise the folders are those of the classes.
    for (const LabelList& list : chosen.lists) {
        sites.insert(withoutSplitFolders(folderPartOf(list.name)));
        mixesClasses = mixesClasses || std::ranges::any_of(list.rows, [&list](const ListRow& row) {
                           return row.label.name != list.rows.front().label.name;
                       });
    }
    if (sites.size() < 2 || sites.contains("") || !mixesClasses) {
        return;
    }
    for (LabelList& list : chosen.lists) {
        const std::string site = withoutSplitFolders(folderPartOf(list.name));
        for (ListRow& row : list.rows) {
            row.group = row.group.empty() ? site : row.group;
        }
    }
}

}  // namespace

Result<ChosenLists> findLabelLists(const SourceTree& source, const DatasetSpec& spec)
{
    constexpr std::size_t kMaxWarnings = 5;
    const FileListing& listing = source.tree->listing();
    const std::string& named = source.list.empty() ? spec.import.list : source.list;
    const Result<std::vector<std::size_t>> candidates =
        named.empty() ? findListCandidates(listing) : findNamedList(listing, named);
    GOSSIP_TRY(candidates);
    ChosenLists chosen;
    if (candidates->empty()) {
        return chosen;
    }
    const std::set<std::string> folders = findImageFolders(listing);
    const bool needsList = !named.empty() || spec.import.kind == ImportKind::list || !spec.import.labelColumn.empty() ||
                           folders.size() < 2;
    std::map<std::string, LocalizedText> failures;
    Result<std::vector<LabelList>> lists =
        readLabelLists(*source.tree, *candidates, spec, !named.empty(), needsList, failures);
    GOSSIP_TRY(lists);
    if (!named.empty() && lists->empty()) {
        return failures.empty() ? error(GOSSIP_TEXT("No column of %1 names images that are in its folder or below. If "
                                                    "one does, name it in dataset.import.file_column"),
                                        {named})
                                : Error{failures.begin()->second};
    }
    // A note on a few images must not take the place of the class folders.
    std::size_t rows = 0;
    for (const LabelList& list : *lists) {
        rows += list.rows.size();
        chosen.names.insert(list.name);
    }
    const bool namesFew =
        rows * 10 < std::size_t(std::ranges::count_if(listing.files, looksLikeImage, &TreeFile::name));
    std::vector<LabelList> usable;
    std::vector<DataWarning> unused;
    for (LabelList& list : *lists) {
        if (!list.problem.text.empty()) {
            unused.push_back(
                {DataWarning::Kind::ignoredData, spec.import.kind == ImportKind::automatic, std::move(list.problem)});
        } else if (namesFew && !needsList) {
            unused.push_back(
                withAnswers({DataWarning::Kind::ambiguous,
                             true,
                             {GOSSIP_TEXT("The list %1 is not used, because it names few of the images. To take the "
                                          "classes from it, use %2; to confirm the folders, use %3"),
                              {list.name}}},
                            {answerThatUses("dataset.import.list", list.name), answerThatUsesFolders()}));
        } else if (list.isEvident || needsList) {
            usable.push_back(std::move(list));
        } else {
            unused.push_back(
                withAnswers({DataWarning::Kind::ambiguous,
                             true,
                             {GOSSIP_TEXT("The list %1 is not used, because none of its columns is named like a label. "
                                          "To take the classes from it, use %2; to confirm the folders, use %3"),
                              {list.name}}},
                            {answerThatUses("dataset.import.label_column", labelColumnsName(list.columns)),
                             answerThatUsesFolders()}));
        }
    }
    // A file of names alone, such as an ImageSets file, leaves open that the file names give the classes.
    const bool hasNamesOnly =
        std::ranges::all_of(*lists, [](const LabelList& list) { return list.columns.size() == 1; });
    if (usable.empty() && needsList && !hasNamesOnly) {
        return Error{unused.front().text};
    }
    for (auto& [name, failure] : failures) {
        chosen.names.insert(name);
        unused.push_back({DataWarning::Kind::unreadable, true, std::move(failure)});
    }
    chooseAmongLists(std::move(usable), chosen);
    takeSitesFromFolders(chosen);
    chosen.warnings.insert(chosen.warnings.end(), unused.begin(), unused.end());
    std::ranges::stable_sort(chosen.warnings, std::greater(), &DataWarning::serious);
    chosen.warnings.resize(std::min(chosen.warnings.size(), kMaxWarnings));
    return chosen;
}

}  // namespace gossip::datasets
