// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/lists/label_list.h"

#include "datasets/common/warning_answers.h"
#include "datasets/images/lists/json_list.h"
#include "datasets/io/file_names.h"
#include "datasets/io/unicode_normalization.h"
#include "datasets/tables/labels.h"
#include "datasets/tables/table_columns.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {
namespace {

using OptionalColumn = std::optional<std::size_t>;

/// The columns of an image list by role.
struct ListColumns {
    OptionalColumn file;
    std::optional<LabelColumns> label;
    OptionalColumn group;
    OptionalColumn split;
    OptionalColumn lot;          ///< The grouping column that SplitSpec requests.
    OptionalColumn detectedLot;  ///< It gets no role, because the roles must agree among PCs whose lists differ.
};

/// Returns the column that names the most files, judged by some evenly spread rows.
/// \param finder  If null, only names with the extension of an image count.
OptionalColumn detectFileColumn(const CsvTable& table, const FileFinder* finder, std::string_view folder)
{
    constexpr std::size_t kProbedRows = 200;
    constexpr std::size_t kMinNumbers =
        10;  // A few numbers, as in YOLO's boxes or a log, match 0.png and 1.png by chance.
    const std::size_t rows = std::min(kProbedRows, table.rowCount());
    OptionalColumn best;
    std::tuple<bool, std::size_t> bestFit;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        std::size_t withExtension = 0;
        std::unordered_set<std::string_view> found;  // Distinct, because the labels 0 and 1 also match 0.png and 1.png.
        for (std::size_t k = 0; k < rows; ++k) {
            const std::string_view cell = table.cell(k * table.rowCount() / rows, column);
            withExtension += namesImageFile(cell) ? 1 : 0;
            if (finder != nullptr && !cell.empty() && finder->find(cell, {folder}).closeness > 0) {
                found.insert(cell);
            }
        }
        if (found.size() < kMinNumbers &&
            std::ranges::all_of(found, [](auto cell) { return parseCsvNumber(cell).has_value(); })) {
            found.clear();
        }
        const bool hasExtensions = withExtension * 2 > rows;
        const std::tuple fit(hasExtensions && !found.empty(), found.size());
        if ((hasExtensions || found.size() * 3 > rows) && (!best || fit > bestFit)) {
            best = column;
            bestFit = fit;
        }
    }
    return best;
}

/// Returns the column whose name best matches the keyword, or nullopt if none matches.
OptionalColumn findColumnByKeyword(const CsvTable& table, ColumnKeyword word)
{
    OptionalColumn best;
    int most = 0;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        if (const int fits = keywordScore(table.columns[column], word); fits > most) {
            most = fits;
            best = column;
        }
    }
    return best;
}

/// Finds the split column by its name and first value, or else by holding nothing but split names, "train" among them.
OptionalColumn detectSplitColumn(const CsvTable& table)
{
    if (const OptionalColumn named = findColumnByKeyword(table, ColumnKeyword::split);
        named && splitFromName(table.cell(0, *named))) {
        return named;
    }
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        std::set<std::optional<Split>> splits;
        for (std::size_t row = 0; row < table.rowCount() && !splits.contains(std::nullopt); ++row) {
            splits.insert(splitFromName(table.cell(row, column)));
        }
        if (!splits.contains(std::nullopt) && splits.contains(Split::training)) {
            return column;
        }
    }
    return std::nullopt;
}

/// Returns the name of a column without case and punctuation.
std::string plainColumnName(const std::string& name)
{
    std::string plain = classKey(name);
    std::erase_if(plain, [](char c) { return c == '_' || c == '-' || c == '.'; });
    return plain;
}

/// Returns true for the columns that annotation tools add, which often have few values but are never labels.
bool isBookkeepingColumn(const std::string& name)
{
    static constexpr auto kNames =
        std::to_array<std::string_view>({"annotator", "annotationid", "leadtime", "createdat", "updatedat", "width",
                                         "height", "channels", "fold", "kfold", "bbox"});
    return std::ranges::count(kNames, plainColumnName(name)) > 0;
}

/// Returns true if the rows describe boxes or other regions within the images.
bool describesRegions(const CsvTable& table)
{
    std::set<std::string> names;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        names.insert(plainColumnName(table.columns[column]));
        if (const std::string_view cell = table.cell(0, column);
            cell.starts_with("[{") && cell.find("original_width") != std::string_view::npos) {
            return true;  // Label Studio writes regions as JSON.
        }
    }
    const auto has = [&names](std::string_view part) {
        return std::ranges::any_of(names,
                                   [part](const std::string& name) { return name.find(part) != std::string::npos; });
    };
    const bool hasSize = (names.contains("w") && names.contains("h")) || (has("width") && has("height"));
    return has("bbox") || has("boundingbox") || has("encodedpixels") || has("regionshape") ||
           (has("xmin") && has("ymax")) || (has("x1") && has("y2")) ||
           (names.contains("x") && names.contains("y") && hasSize);
}

Result<ListColumns> findConfiguredColumns(const CsvTable& table, const DatasetSpec& spec)
{
    const ImportSpec& options = spec.import;
    const auto missing = [&table](const char* key, const std::string& name) {
        return error(GOSSIP_TEXT("%1: there is no column \"%2\"; the columns are %3"),
                     {key, name, formatNameList(table.columns)});
    };
    const bool byColumn = spec.split.groupFrom == GroupSource::column;
    const std::string& named = spec.split.pattern;
    const std::string together =
        byColumn && (spec.split.kind == SplitKind::group || table.columnNamed(named)) ? named : "";
    ListColumns columns;
    for (const auto& [column, name, key] :
         {std::tuple(&columns.file, &options.fileColumn, "dataset.import.file_column"),
          std::tuple(&columns.group, &options.groupColumn, "dataset.import.group_column"),
          std::tuple(&columns.split, &options.splitColumn, "dataset.import.split_column"),
          std::tuple(&columns.lot, &together, "dataset.split.pattern")}) {
        *column = table.columnNamed(*name);
        if (!*column && !name->empty()) {
            return missing(key, *name);
        }
    }
    columns.label = findLabelColumns(table, options.labelColumn);
    if (!columns.label && !options.labelColumn.empty()) {
        return missing("dataset.import.label_column", options.labelColumn);
    }
    return columns;
}

ColumnReport::Role listColumnRole(std::size_t column, const ListColumns& columns)
{
    using Role = ColumnReport::Role;
    return column == columns.file                             ? Role::file
           : columns.label && columns.label->contains(column) ? Role::label
           : column == columns.group || column == columns.lot ? Role::group
           : column == columns.split                          ? Role::split
                                                              : Role::excluded;
}

/// Returns the number of parts, patients or lots that a column names, or 0 if it holds something else. A camera or a
/// shot number has few values that occur in every class, and a class number has one value for each class.
std::size_t countListedLots(const CsvTable& table, std::size_t column, LabelColumns label)
{
    constexpr std::size_t kMinLots = 5;  // With fewer, one lot is more than the usual test set.
    constexpr std::size_t kManyLots = 20;
    constexpr std::size_t kMaxImagesPerPart = 32;
    std::unordered_map<std::string_view, std::set<std::string>> lots;  // The classes of each.
    std::set<std::string> classes;
    std::size_t filled = 0;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        if (const std::string_view cell = table.cell(row, column); !isBlankLabel(cell)) {
            lots[cell].insert(*classes.insert(classKey(readRowLabel(table, row, label, {}).name)).first);
            ++filled;
        }
    }
    const std::string& name = table.columns[column];
    const bool isInOneClass = std::ranges::all_of(lots, [](const auto& lot) { return lot.second.size() == 1; });
    if (lots.size() < kMinLots || lots.size() == filled || (isInOneClass && lots.size() < 3 * classes.size()) ||
        keywordScore(name, ColumnKeyword::label) > 0) {
        return 0;
    }
    const bool isNumber =
        std::ranges::all_of(lots, [](const auto& lot) { return parseCsvNumber(lot.first).has_value(); });
    const bool isIdentifier = keywordScore(name, ColumnKeyword::identifier) > 0;
    const bool hasManySmall = lots.size() > kManyLots && filled <= kMaxImagesPerPart * lots.size();
    const bool namesLots = keywordScore(name, ColumnKeyword::part) > (isNumber && !isIdentifier ? 1 : 0) ||
                           (isIdentifier && (isInOneClass || hasManySmall)) ||
                           (!isNumber && isInOneClass && hasManySmall && filled >= 2 * lots.size());
    return namesLots ? lots.size() : 0;
}

/// A lot contains its parts, so the column with the fewest values keeps both together.
OptionalColumn detectLotColumn(const CsvTable& table, const std::vector<bool>& taken, LabelColumns label)
{
    OptionalColumn best;
    std::size_t fewest = table.rowCount();
    for (std::size_t column = 0; column < taken.size(); ++column) {
        const std::size_t lots = taken[column] || label.contains(column) ? 0 : countListedLots(table, column, label);
        if (lots > 0 && lots < fewest) {
            fewest = lots;
            best = column;
        }
    }
    return best;
}

/// Detects the roles that the scenario leaves open, except that of the files.
void detectOtherColumns(const CsvTable& table, const SplitSpec& split, ListColumns& columns, LabelList& list)
{
    columns.group = columns.group ? columns.group : findColumnByKeyword(table, ColumnKeyword::group);
    columns.split = columns.split ? columns.split : detectSplitColumn(table);
    if (split.kind == SplitKind::group && split.groupFrom == GroupSource::column && !columns.lot) {
        columns.lot = columns.group;
    }
    list.isEvident = columns.label.has_value();
    std::vector<bool> taken;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        taken.push_back(listColumnRole(column, columns) != ColumnReport::Role::excluded ||
                        isBookkeepingColumn(table.columns[column]));
    }
    std::optional<LabelChoice> choice =
        columns.label ? std::nullopt : detectLabelColumns(table, taken, SourceKind::list);
    if (choice) {
        columns.label = choice->columns;
    }
    if (columns.label && !columns.lot && split.keepSimilarTogether && split.kind != SplitKind::group &&
        split.pattern.empty()) {
        columns.detectedLot = detectLotColumn(table, taken, *columns.label);
    }
    if (columns.detectedLot) {
        list.warnings.push_back(withAnswers(
            {DataWarning::Kind::assumed,
             false,
             {GOSSIP_TEXT("The column \"%1\" is taken to name parts or lots: images with the same value stay in one "
                          "split. To turn this off, use %2"),
              {table.columns[*columns.detectedLot]}}},
            {{{GOSSIP_TEXT("Do not group"), {}}, {"dataset.split.keep_similar_together=false"}}}));
        taken[*columns.detectedLot] = true;  // It is no rival of the label column.
        choice = choice ? detectLabelColumns(table, taken, SourceKind::list) : std::nullopt;
    }
    if (choice) {
        columns.label = choice->columns;
        list.isEvident = choice->isEvident || table.columns.size() == 2;
        if (choice->ambiguity) {
            list.warnings.push_back(std::move(*choice->ambiguity));
        }
    }
}

std::vector<ColumnReport> describeListColumns(const CsvTable& table, const ListColumns& columns)
{
    constexpr std::size_t kExamples = 3;
    std::vector<ColumnReport> reports;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        ColumnReport report;
        report.name = table.columns[column];
        report.role = listColumnRole(column, columns);
        std::unordered_set<std::string_view> values;
        for (std::size_t row = 0; row < table.rowCount(); ++row) {
            const std::string_view cell = table.cell(row, column);
            values.insert(cell);
            report.missing += cell.empty() ? 1 : 0;
            if (row < kExamples) {
                report.examples.emplace_back(cell);
            }
        }
        report.distinct = values.size() - values.count({});
        reports.push_back(std::move(report));
    }
    return reports;
}

std::optional<Split> splitOfList(std::string_view name)
{
    const std::vector<std::string_view> parts = pathComponents(name);
    std::optional<Split> split;
    for (auto part = parts.rbegin(); part != parts.rend() && !split; ++part) {
        split = splitInWordsOf(*part);
    }
    return split;
}

void readListRows(const CsvTable& table, const ListColumns& columns, const FileFinder& finder, const DatasetSpec& spec,
                  LabelList& list)
{
    const std::string blankClass = blankClassName(spec);
    for (std::size_t number = 0; number < table.rowCount(); ++number) {
        const auto cell = [&](const OptionalColumn& column) {
            return column ? normalizeNfc(table.cell(number, *column)) : std::string();
        };
        ListRow& row = list.rows.emplace_back();
        row.reference = cell(columns.file);
        row.label = readRowLabel(table, number, *columns.label, blankClass);
        row.group = cell(columns.group);
        row.lot = cell(columns.lot ? columns.lot : columns.detectedLot);
        if (columns.detectedLot && isBlankLabel(row.lot)) {
            row.lot.clear();
        }
        row.split = splitFromName(cell(columns.split));
        row.match =
            finder.find(row.reference, {folderPartOf(list.name), row.split ? row.split : list.split, row.label.name});
    }
}

/// Sets LabelList::problem, or warns, if the list is made for object detection.
void checkForRegions(const CsvTable& table, const ListColumns& columns, const ImportSpec& options, LabelList& list)
{
    constexpr std::size_t kColumnsOfBox = 6;  // The file, four coordinates and the class.
    std::unordered_set<std::string_view> files;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        files.insert(table.cell(row, *columns.file));
    }
    const bool repeats = files.size() < table.rowCount();
    const bool hasUnnamedBoxes = repeats && !table.hasHeader && table.columns.size() >= kColumnsOfBox;
    if (!options.labelColumn.empty() || !(hasUnnamedBoxes || describesRegions(table))) {
        return;
    }
    if (repeats || !list.isEvident) {
        list.problem = {
            GOSSIP_TEXT("%1 marks boxes or regions in the images: it is data for object detection. Gossip Lab "
                        "classifies whole images. Crop the regions into one folder per class, or list one "
                        "class per image"),
            {list.name}};
    } else {
        list.warnings.push_back({DataWarning::Kind::ignoredData,
                                 true,
                                 {GOSSIP_TEXT("%1 has bounding boxes, as for object detection. They are not used: each "
                                              "whole image gets the class of its box"),
                                  {list.name}}});
    }
}

/// Names the unused columns whose values repeat, since those can say more about the images than the program understood.
void warnAboutUnusedColumns(const ListColumns& columns, const ImportSpec& options, LabelList& list)
{
    std::vector<std::string> unused;
    for (std::size_t i = 0; i < list.columns.size(); ++i) {
        const ColumnReport& column = list.columns[i];
        const bool varies = column.distinct + (column.missing > 0 ? 1 : 0) > 1;
        if (column.role == ColumnReport::Role::excluded && i != columns.detectedLot && varies &&
            column.distinct + column.missing < list.rows.size() && !isBookkeepingColumn(column.name)) {
            unused.push_back(column.name);
        }
    }
    if (!unused.empty()) {
        list.warnings.push_back(withAnswers(
            {DataWarning::Kind::ignoredData,
             options.labelColumn.empty(),
             {GOSSIP_TEXT("These columns of %1 are not used: %2. If one gives the class, the site, the split or the "
                          "part, name it in dataset.import.label_column, group_column or split_column, or in "
                          "dataset.split.pattern. Otherwise confirm with %3"),
              {list.name, formatNameList(unused)}}},
            {answerThatUses("dataset.import.label_column", labelColumnsName(list.columns))}));
    }
}

LabelList interpretList(const CsvTable& table, std::size_t fileColumn, const std::string& name,
                        const FileFinder& finder, const DatasetSpec& spec)
{
    LabelList list;
    list.name = name;
    list.split = splitOfList(name);
    list.text = formatOf(table);
    Result<ListColumns> columns = findConfiguredColumns(table, spec);
    if (!columns) {
        list.problem = columns.error().message;
        return list;
    }
    columns->file = fileColumn;
    detectOtherColumns(table, spec.split, *columns, list);
    checkForRegions(table, *columns, spec.import, list);
    if (!list.problem.text.empty()) {
        return list;
    }
    list.columns = describeListColumns(table, *columns);
    if (!columns->label) {
        list.problem = {
            GOSSIP_TEXT("%1 names images, but none of its columns looks like a class: %2. If one is, name it "
                        "in dataset.import.label_column"),
            {name, formatNameList(table.columns)}};
        return list;
    }
    readListRows(table, *columns, finder, spec, list);
    warnAboutUnusedColumns(*columns, spec.import, list);
    if (std::ranges::none_of(list.rows, [](const ListRow& row) { return row.match.file.has_value(); })) {
        list.problem = {
            GOSSIP_TEXT("%1 names images that are not there, or whose names occur in several folders, such as "
                        "%2. Choose a folder that holds both the list and the images, and give their paths "
                        "in the list"),
            {name, list.rows.front().reference}};
    }
    return list;
}

}  // namespace

Result<std::optional<LabelList>> readLabelList(std::span<const std::uint8_t> bytes, const std::string& name,
                                               const FileFinder& finder, const DatasetSpec& spec)
{
    TextFormat format = spec.import.text;
    Result<CsvTable> table = looksLikeJson(name) ? readJsonList(bytes, name) : readCsv(bytes, name, format);
    GOSSIP_TRY(table);
    OptionalColumn files = table->columnNamed(spec.import.fileColumn);
    files = files ? files : detectFileColumn(*table, &finder, folderPartOf(name));
    if (!files || table->rowCount() == 0) {
        return std::optional<LabelList>();
    }
    // The file names show better than the types of the cells whether the first row is a header.
    const bool startsWithFile = namesImageFile(table->hasHeader ? table->columns[*files] : table->cell(0, *files));
    if (format.header == "auto" && !looksLikeJson(name) && startsWithFile == table->hasHeader &&
        namesImageFile(table->cell(table->rowCount() - 1, *files))) {
        format.header = startsWithFile ? "no" : "yes";
        Result<CsvTable> again = readCsv(bytes, name, format);
        if (again && again->rowCount() > 0 && *files < again->columns.size()) {
            table = std::move(again);
        }
    }
    LabelList list = interpretList(*table, *files, name, finder, spec);
    list.warnings.insert(list.warnings.end(), table->warnings.begin(), table->warnings.end());
    return std::optional(std::move(list));
}

bool looksLikeImageList(const CsvTable& table)
{
    // With only a name and a class there is nothing else to learn from, even if the names have no extension.
    const auto isOfImages = [](const std::string& column) {
        const std::string name = plainColumnName(column);
        return name.starts_with("image") || name.starts_with("file") || name.starts_with("画像") ||
               name.starts_with("ファイル") || name == "id";
    };
    return detectFileColumn(table, nullptr, {}) || (table.columns.size() == 2 && isOfImages(table.columns.front()));
}

}  // namespace gossip::datasets
