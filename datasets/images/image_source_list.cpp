// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/common/warning_answers.h"
#include "datasets/folders/name_hints.h"
#include "datasets/images/lists/json_list.h"
#include "datasets/images/lists/list_search.h"
#include "datasets/images/unused_files.h"
#include "datasets/io/file_names.h"
#include "datasets/tables/table_reader.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <unordered_set>

namespace gossip::datasets {
namespace {

/// What the lists say about one file.
struct ListedFile {
    const ListRow* row = nullptr;  ///< Null if no list names the file.
    std::optional<Split> split;
    bool hasTwoLabels = false;
    bool hasTwoSplits = false;
};

/// Counts the cases of one problem and remembers the first.
struct ListFindings {
    std::size_t count = 0;
    std::string example;

    void add(const std::string& name) { example = count++ == 0 ? name : example; }
    void report(DataWarning::Kind kind, bool serious, const char* text, std::vector<DataWarning>& warnings) const
    {
        if (count > 0) {
            warnings.push_back({kind, serious, {text, {std::to_string(count), example}}});
        }
    }
};

std::vector<std::string_view> foldersOfListedFile(std::string_view name)
{
    return pathComponents(folderPartOf(name));
}

/// Returns the split of a row without a split cell: that of its list, or else that of its file's folder.
std::optional<Split> impliedSplit(const LabelList& list, const ListRow& row, const std::string& file, bool isOnlyList)
{
    std::optional<Split> split = isOnlyList ? std::nullopt : list.split;
    const std::vector<std::string_view> folders = foldersOfListedFile(file);
    for (auto folder = folders.rbegin(); folder != folders.rend() && !split; ++folder) {
        split = classKey(*folder) == classKey(row.label.name) ? std::nullopt : splitFromName(*folder);
    }
    return split;
}

/// Returns one entry per file of the listing.
std::vector<ListedFile> matchRowsToFiles(const std::vector<LabelList>& lists, const std::vector<TreeFile>& files,
                                         std::vector<DataWarning>& warnings)
{
    // A row whose own file is missing must not claim a file of the same name that another row names more fully.
    std::vector<std::size_t> closest(files.size(), 0);
    for (const LabelList& list : lists) {
        for (const ListRow& row : list.rows) {
            if (row.match.file) {
                closest[*row.match.file] = std::max(closest[*row.match.file], row.match.closeness);
            }
        }
    }
    std::vector<ListedFile> listed(files.size());
    ListFindings missing;
    ListFindings ambiguous;
    std::set<std::optional<Split>> splits;
    for (const LabelList& list : lists) {
        for (const ListRow& row : list.rows) {
            if (!row.match.file || row.match.closeness < closest[*row.match.file]) {
                (!row.match.file && row.match.closeness > 0 ? ambiguous : missing).add(row.reference);
                continue;
            }
            ListedFile& file = listed[*row.match.file];
            const std::optional<Split> split =
                row.split ? row.split : impliedSplit(list, row, files[*row.match.file].name, lists.size() == 1);
            splits.insert(split);
            if (file.row != nullptr) {
                file.hasTwoLabels = file.hasTwoLabels || classKey(file.row->label.name) != classKey(row.label.name);
                file.hasTwoSplits = file.hasTwoSplits || (file.split && split && file.split != split);
            }
            file.row = file.row != nullptr ? file.row : &row;
            file.split = std::max(file.split, split);  // The held-out splits come later in the enumeration.
        }
    }
    for (ListedFile& file : listed) {
        if (splits.size() == 1 && file.row != nullptr) {
            file.split = file.row->split;  // A folder that holds everything is no split.
        }
    }
    missing.report(DataWarning::Kind::unreadable, true, GOSSIP_TEXT("Listed files that were not found: %1, such as %2"),
                   warnings);
    ambiguous.report(DataWarning::Kind::ambiguous, true,
                     GOSSIP_TEXT("Rows of the list that match several files are left out: %1, such as %2. Give the "
                                 "folder and the extension in the list"),
                     warnings);
    return listed;
}

/// Warns about files that are listed twice, and about images that no list names.
void warnAboutCoverage(const std::vector<ListedFile>& listed, const std::vector<TreeFile>& files,
                       const ImportSpec& options, std::vector<DataWarning>& warnings)
{
    const std::unordered_set<std::string> excluded = excludedNames(options);
    ListFindings twoLabels;
    ListFindings twoSplits;
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (listed[i].row == nullptr || excluded.contains(files[i].name)) {
            continue;
        }
        if (listed[i].hasTwoLabels || listed[i].hasTwoSplits) {
            (listed[i].hasTwoLabels ? twoLabels : twoSplits).add(files[i].name);
        }
    }
    ListFindings unlisted;
    std::size_t unexpected = 0;
    // Public datasets often come with masks, or with test images that have no classes.
    const auto needsNoLabels = [](std::string_view folder) {
        return suggests(folder, NameHint::mask) || splitFromFolderName(folder) == Split::test;
    };
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (listed[i].row == nullptr && !looksLikeTable(files[i].name) && !excluded.contains(files[i].name)) {
            unlisted.add(files[i].name);
            unexpected += std::ranges::any_of(foldersOfListedFile(files[i].name), needsNoLabels) ? 0 : 1;
        }
    }
    twoLabels.report(DataWarning::Kind::conflict, true,
                     GOSSIP_TEXT("Images that are listed twice with different classes are left out: %1, such as %2"),
                     warnings);
    twoSplits.report(DataWarning::Kind::leak, true,
                     GOSSIP_TEXT("Images that are listed for two splits are kept out of training: %1, such as %2"),
                     warnings);
    unlisted.report(DataWarning::Kind::ignoredData, unexpected >= kMinOmittedImages,
                    GOSSIP_TEXT("Images that are not in the list are left out: %1, such as %2. If they are the good "
                                "ones, add them to the list"),
                    warnings);
}

/// Warns about images that lie in the folder of another class. Where folders and labels use different words, such as
/// OK and 0, the images of one label must at least agree in whether their folder is that of the good class.
void warnAboutContradictedFolders(const std::vector<ImageFile>& files, std::vector<DataWarning>& warnings)
{
    std::map<std::string_view, bool> isGoodFolder;
    const auto liesInGoodFolder = [&isGoodFolder](const ImageFile& file) {
        return std::ranges::any_of(foldersOfListedFile(file.name), [&isGoodFolder](std::string_view folder) {
            const auto [place, isNew] = isGoodFolder.try_emplace(folder);
            place->second = isNew ? meaningOfClassName(folder) == ClassMeaning::good : place->second;
            return place->second;
        });
    };
    std::map<std::string, std::array<std::size_t, 2>> counts;  // By class key: outside and inside good folders.
    for (const ImageFile& file : files) {
        ++counts[classKey(file.foundClass)][liesInGoodFolder(file) ? 1 : 0];
    }
    ListFindings contradicted;
    std::size_t confirmed = 0;
    std::size_t byNumber = 0;
    for (const ImageFile& file : files) {
        const std::string key = classKey(file.foundClass);
        std::set<std::string> folderClasses;
        for (const std::string_view folder : foldersOfListedFile(file.name)) {
            if (counts.contains(classKey(folder)) && !splitFromName(folder)) {
                folderClasses.insert(classKey(folder));
            }
        }
        const auto [outside, inside] = counts.at(key);
        const bool isOdd = liesInGoodFolder(file) ? inside <= outside : outside < inside;
        if (folderClasses.contains(key)) {
            ++confirmed;
        } else if (!folderClasses.empty() || isOdd) {
            contradicted.add(file.name);
            byNumber += !isOdd && parseCsvNumber(*folderClasses.begin()) ? 1 : 0;
        }
    }
    // Numbered folders that often differ from numbered classes are lots or cameras.
    if (contradicted.count > 0 && (byNumber < contradicted.count || byNumber * 4 < confirmed)) {
        warnings.push_back(withAnswers(
            {DataWarning::Kind::conflict,
             true,
             {GOSSIP_TEXT(
                  "Images whose folder contradicts the list: %1, such as %2. The list takes precedence; to take "
                  "the classes from the folders, use %3"),
              {std::to_string(contradicted.count), contradicted.example}}},
            {answerThatUsesFolders()}));
    }
}

/// Returns a file's folder path without the folders that name its class or split, because a lot or day spans several
/// classes.
std::string lotFromPath(const std::string& name, const std::string& foundClass)
{
    std::vector<std::string_view> folders = foldersOfListedFile(name);
    std::erase_if(folders, [&foundClass](std::string_view folder) {
        return splitFromName(folder) || classKey(folder) == classKey(foundClass);
    });
    return joinPathComponents(folders);
}

void describeLists(const std::vector<LabelList>& lists, ImageSource& source)
{
    constexpr std::size_t kShown = 5;
    const LabelList& first = lists.front();
    source.columns = first.columns;
    source.text = first.text;
    std::string names = first.name;
    for (std::size_t i = 1; i < std::min(lists.size(), kShown + 1); ++i) {
        names += ", " + (i < kShown ? lists[i].name : "…");
    }
    source.warnings.push_back(
        {DataWarning::Kind::assumed,
         false,
         {GOSSIP_TEXT("Classes are taken from the list %1, column \"%2\"; its text is read as %3"),
          {names, labelColumnsName(first.columns), first.text.encoding}}});
    std::set<std::string> told;  // Lists of the same form raise the same warnings.
    for (const LabelList& list : lists) {
        for (const DataWarning& warning : list.warnings) {
            if (told.insert(warning.text.text).second) {
                source.warnings.push_back(warning);
            }
        }
    }
}

Result<std::optional<ImageSource>> openImageList(const SourceTree& named, const DatasetSpec& spec)
{
    const Result<ChosenLists> chosen = findLabelLists(named, spec);
    GOSSIP_TRY(chosen);
    ImageSource source;
    source.kind = SourceKind::list;
    source.warnings = chosen->warnings;
    source.lists = chosen->names;
    ImageFilesBuilder builder;
    if (chosen->lists.empty()) {
        source.files = builder.finish(named.tree);
        return std::optional(std::move(source));
    }
    describeLists(chosen->lists, source);
    const std::vector<TreeFile>& files = named.tree->listing().files;
    const std::vector<ListedFile> listed = matchRowsToFiles(chosen->lists, files, source.warnings);
    const bool byFolder = spec.split.kind == SplitKind::group && spec.split.groupFrom == GroupSource::folder;
    for (std::size_t i = 0; i < files.size(); ++i) {
        const TreeFile& file = files[i];
        const ListRow* row = listed[i].row;
        if (looksLikeTable(file.name)) {
            source.skippedCount += std::ranges::count(chosen->lists, file.name, &LabelList::name) > 0 ? 0 : 1;
        } else if (const char* problem = row == nullptr           ? GOSSIP_TEXT("it is not in the list")
                                         : listed[i].hasTwoLabels ? GOSSIP_TEXT("it is listed with different classes")
                                                                  : row->label.problem) {
            source.unlabeled.emplace_back(file.name, LocalizedText{problem, {}});
        } else {
            source.lots.push_back(byFolder ? lotFromPath(file.name, row->label.name) : row->lot);
            builder.add(i, {file.name, row->label.name, row->group, listed[i].split, file.bytes, file.modifiedNs,
                            file.changedNs});
        }
    }
    source.files = builder.finish(named.tree);
    warnAboutCoverage(listed, files, spec.import, source.warnings);
    warnAboutContradictedFolders(source.files->files(), source.warnings);
    if (source.files->files().empty()) {
        return error(GOSSIP_TEXT("The list %1 gives no image a class; the first image: %2"),
                     {chosen->lists.front().name, translatable(source.unlabeled.front().second.text)});
    }
    return std::optional(std::move(source));
}

}  // namespace

const SourceLayout kImageListLayout{ImportKind::list, openImageList};

Result<std::optional<CsvTable>> readTableUnlessImageList(const std::string& path, const ImportSpec& options,
                                                         const LoadProgress& progress)
{
    const bool detects = options.kind == ImportKind::automatic;
    if (options.kind == ImportKind::list || (detects && !options.fileColumn.empty())) {
        return std::optional<CsvTable>();
    }
    if (detects && looksLikeJson(path)) {  // If it is no list, the table reader says why it is refused.
        const Result<std::vector<std::uint8_t>> bytes = readSourceFile(path);
        if (const Result<CsvTable> records = bytes ? readJsonList(*bytes, path) : bytes.error();
            records && looksLikeImageList(*records)) {
            return std::optional<CsvTable>();
        }
    }
    Result<CsvTable> table = readTable(path, options.text, progress);
    GOSSIP_TRY(table);
    return detects && !looksLikeJson(path) && looksLikeImageList(*table) ? std::nullopt
                                                                         : std::optional(std::move(*table));
}

}  // namespace gossip::datasets
