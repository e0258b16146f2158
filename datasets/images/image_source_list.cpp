// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/io/file_names.h"
#include "datasets/io/unicode_normalization.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_columns.h"
#include "datasets/tables/table_reader.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <limits>
#include <unordered_map>
#include <unordered_set>

namespace gossip::datasets {
namespace {

using OptionalColumn = std::optional<std::size_t>;

constexpr std::size_t kFileColumnProbeRows = 200;  ///< Rows inspected to find the column of file names.
constexpr std::size_t kMaxListsTried = 20;
constexpr std::size_t kListExampleCount = 3;  ///< Example values reported per column.
constexpr std::size_t kNoIndex = std::numeric_limits<std::size_t>::max();

/// Resolves the file references found in lists: a path relative to the list or the source, with / or \, in any letter
/// case, a bare name with or without extension, or a path from another computer.
class FileFinder {
public:
    explicit FileFinder(const std::vector<TreeFile>& files)
    {
        for (std::size_t i = 0; i < files.size(); ++i) {
            if (looksLikeTable(files[i].name)) {
                continue;
            }
            const std::string path = toLowerAscii(files[i].name);
            const std::string name = path.substr(path.rfind('/') + 1);
            m_paths.emplace(files[i].name, i);
            for (const std::string& key : {path, name, name.substr(0, name.rfind('.'))}) {
                const auto [place, isNew] = m_looseKeys.emplace(key, i);
                if (!isNew && place->second != i) {
                    place->second = kNoIndex;  // The key is ambiguous.
                }
            }
        }
    }

    /// Returns the file's index, or kNoIndex if no file or several files match.
    [[nodiscard]] std::size_t find(std::string_view cell, const std::string& folder) const
    {
        std::string path = normalizeNfc(cell);
        std::replace(path.begin(), path.end(), '\\', '/');
        path.erase(0, path.starts_with("./") ? 2 : 0);
        for (const std::string& exact : {folder + path, path}) {
            if (const auto found = m_paths.find(exact); found != m_paths.end()) {
                return found->second;
            }
        }
        const std::string small = toLowerAscii(path);
        for (const std::string& key : {toLowerAscii(folder) + small, small, small.substr(small.rfind('/') + 1)}) {
            if (const auto found = m_looseKeys.find(key); found != m_looseKeys.end()) {
                return found->second;
            }
        }
        return kNoIndex;
    }

private:
    std::unordered_map<std::string, std::size_t> m_paths;
    std::unordered_map<std::string, std::size_t> m_looseKeys;  ///< Lower-case paths, names and stems.
};

/// The columns of an image list by role.
struct ListColumns {
    OptionalColumn file;
    OptionalColumn label;
    OptionalColumn group;
    OptionalColumn split;
    OptionalColumn lot;  ///< The grouping column that SplitSpec requests.
};

std::string joinColumnNames(const CsvTable& table)
{
    std::string names;
    for (const std::string& name : table.columns) {
        names += (names.empty() ? "" : ", ") + name;
    }
    return names;
}

/// Looks up a column that the scenario names. Returns nullopt for an empty name and fails for an unknown one.
Result<OptionalColumn> findConfiguredColumn(const CsvTable& table, const std::string& name, const char* key)
{
    if (name.empty()) {
        return OptionalColumn();
    }
    if (const OptionalColumn column = table.columnNamed(name)) {
        return column;
    }
    return error(GOSSIP_TEXT("%1: there is no column \"%2\"; there are: %3"), {key, name, joinColumnNames(table)});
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

/// Returns the column whose first rows name the most files.
template <class IsFile>
OptionalColumn detectFileColumn(const CsvTable& table, const IsFile& isFile)
{
    const std::size_t rows = std::min(kFileColumnProbeRows, table.rowCount());
    std::size_t most = rows / 2;  // More than half of the rows must match.
    OptionalColumn best;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        std::size_t hits = 0;
        for (std::size_t row = 0; row < rows; ++row) {
            hits += isFile(table.cell(row, column)) ? 1 : 0;
        }
        if (hits > most) {
            most = hits;
            best = column;
        }
    }
    return best;
}

std::size_t countDistinctValues(const CsvTable& table, std::size_t column)
{
    std::unordered_set<std::string_view> values;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        values.insert(table.cell(row, column));
    }
    values.erase(std::string_view());
    return values.size();
}

/// Finds the class column by name. Otherwise, if the table is known to be a list or has two columns, picks the column
/// with the fewest distinct values.
OptionalColumn detectLabelColumn(const CsvTable& table, const ListColumns& others, bool surelyList)
{
    if (const OptionalColumn named = findColumnByKeyword(table, ColumnKeyword::label); named && named != others.file) {
        return named;
    }
    OptionalColumn best;
    std::size_t fewest = table.rowCount() / 2 + 1;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        const bool taken = column == others.file || column == others.group || column == others.split;
        const std::size_t values = taken ? 0 : countDistinctValues(table, column);
        if (values > 1 && values < fewest) {
            fewest = values;
            best = column;
        }
    }
    return surelyList || table.columns.size() == 2 ? best : std::nullopt;
}

/// Assigns roles to the columns. Returns nullopt if the table is not an image list.
Result<std::optional<ListColumns>> detectListColumns(const CsvTable& table, const FileFinder& finder,
                                                     const std::string& folder, const DatasetSpec& spec,
                                                     bool surelyList)
{
    const ImportSpec& options = spec.import;
    const bool byGroups = spec.split.kind == SplitKind::group;
    const bool byColumn = spec.split.groupFrom == GroupSource::column;
    const std::string& named = spec.split.pattern;
    const std::string together = byColumn && (byGroups || table.columnNamed(named)) ? named : "";
    ListColumns columns;
    struct Wanted {
        OptionalColumn& column;
        const std::string& name;
        const char* key;
    };
    for (const Wanted& wanted : {Wanted{columns.file, options.fileColumn, "dataset.import.file_column"},
                                 Wanted{columns.label, options.labelColumn, "dataset.import.label_column"},
                                 Wanted{columns.group, options.groupColumn, "dataset.import.group_column"},
                                 Wanted{columns.split, options.splitColumn, "dataset.import.split_column"},
                                 Wanted{columns.lot, together, "dataset.split.pattern"}}) {
        const Result<OptionalColumn> column = findConfiguredColumn(table, wanted.name, wanted.key);
        if (!column) {
            return surelyList ? Result<std::optional<ListColumns>>(column.error()) : std::optional<ListColumns>();
        }
        wanted.column = *column;
    }
    if (!columns.file) {
        columns.file =
            detectFileColumn(table, [&](std::string_view cell) { return finder.find(cell, folder) != kNoIndex; });
    }
    if (!columns.group) {
        columns.group = findColumnByKeyword(table, ColumnKeyword::group);
    }
    if (!columns.split) {
        columns.split = findColumnByKeyword(table, ColumnKeyword::split);
    }
    if (columns.split && options.splitColumn.empty() &&
        (table.rowCount() == 0 || !splitFromName(table.cell(0, *columns.split)))) {
        columns.split.reset();  // The name matches, but the values are not split names.
    }
    if (!columns.label) {
        columns.label = detectLabelColumn(table, columns, surelyList);
    }
    if (byGroups && byColumn && !columns.lot) {
        columns.lot = columns.group;
    }
    return columns.file && columns.label ? std::optional(columns) : std::nullopt;
}

ColumnReport::Role listColumnRole(std::size_t column, const ListColumns& columns)
{
    using Role = ColumnReport::Role;
    return column == columns.file                             ? Role::file
           : column == columns.label                          ? Role::label
           : column == columns.group || column == columns.lot ? Role::group
           : column == columns.split                          ? Role::split
                                                              : Role::excluded;
}

std::vector<ColumnReport> describeListColumns(const CsvTable& table, const ListColumns& columns)
{
    std::vector<ColumnReport> reports;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        ColumnReport report;
        report.name = table.columns[column];
        report.role = listColumnRole(column, columns);
        report.distinct = countDistinctValues(table, column);
        for (std::size_t row = 0; row < table.rowCount(); ++row) {
            const std::string_view cell = table.cell(row, column);
            report.missing += cell.empty() ? 1 : 0;
            if (row < kListExampleCount) {
                report.examples.emplace_back(cell);
            }
        }
        reports.push_back(std::move(report));
    }
    return reports;
}

/// The result of matching the rows of a list to files.
struct RowMatches {
    std::vector<std::size_t> rowOfFile;  ///< kNoIndex for a file that is not listed.
    std::size_t withoutFile = 0;
    std::string firstWithoutFile;
    std::size_t contradictions = 0;  ///< Rows that list a file again with a different class.
};

RowMatches matchRowsToFiles(const CsvTable& table, const ListColumns& columns, const FileFinder& finder,
                            const std::string& folder, std::size_t files)
{
    RowMatches rows;
    rows.rowOfFile.assign(files, kNoIndex);
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const std::string_view cell = table.cell(row, *columns.file);
        const std::size_t file = finder.find(cell, folder);
        if (file == kNoIndex) {
            rows.firstWithoutFile = rows.withoutFile++ == 0 ? std::string(cell) : rows.firstWithoutFile;
        } else if (rows.rowOfFile[file] == kNoIndex) {
            rows.rowOfFile[file] = row;
        } else if (table.cell(rows.rowOfFile[file], *columns.label) != table.cell(row, *columns.label)) {
            ++rows.contradictions;
        }
    }
    return rows;
}

void addListWarnings(const std::string& list, const CsvTable& table, const ListColumns& columns, const RowMatches& rows,
                     std::vector<DataWarning>& warnings)
{
    warnings.push_back({DataWarning::Kind::assumed,
                        false,
                        {GOSSIP_TEXT("Classes are taken from the list %1, column \"%2\"; its text is read as %3"),
                         {list, table.columns[*columns.label], table.encoding}}});
    warnings.insert(warnings.end(), table.warnings.begin(), table.warnings.end());
    if (rows.withoutFile > 0) {
        warnings.push_back(
            {DataWarning::Kind::unreadable,
             true,
             {GOSSIP_TEXT("Files that the list names and that are not there, or several times: %1, such as %2"),
              {std::to_string(rows.withoutFile), rows.firstWithoutFile}}});
    }
    if (rows.contradictions > 0) {
        warnings.push_back(
            {DataWarning::Kind::conflict,
             true,
             {GOSSIP_TEXT("Pictures that the list names twice with different classes: %1; the first one counts"),
              {std::to_string(rows.contradictions)}}});
    }
}

/// Returns a file's folder path without the folders that name its class or split, because a lot or day spans several
/// classes.
std::string lotFromPath(const std::string& name, const std::string& foundClass)
{
    std::vector<std::string_view> folders = pathComponents(name);
    folders.pop_back();
    std::erase_if(folders, [&foundClass](std::string_view folder) {
        return splitFromName(folder) || toLowerAscii(folder) == toLowerAscii(foundClass);
    });
    return joinPathComponents(folders);
}

ImageSource buildListSource(const SourceTree& named, const std::string& list, const CsvTable& table,
                            const ListColumns& columns, const RowMatches& rows, const SplitSpec& split)
{
    ImageSource source;
    source.kind = SourceKind::list;
    source.columns = describeListColumns(table, columns);
    source.text = formatOf(table);
    ImageFilesBuilder builder;
    const std::vector<TreeFile>& files = named.tree->listing().files;
    for (std::size_t i = 0; i < files.size(); ++i) {
        const TreeFile& file = files[i];
        if (looksLikeTable(file.name)) {
            source.skippedCount += file.name == list ? 0 : 1;
            continue;
        }
        const std::size_t row = rows.rowOfFile[i];
        const auto cell = [&](const OptionalColumn& column) {
            return column && row != kNoIndex ? normalizeNfc(table.cell(row, *column)) : std::string();
        };
        const std::string foundClass = cell(columns.label);
        if (foundClass.empty()) {
            source.unlabeled.emplace_back(file.name,
                                          LocalizedText{row == kNoIndex ? GOSSIP_TEXT("it is not in the list")
                                                                        : GOSSIP_TEXT("the list gives it no class"),
                                                        {}});
            continue;
        }
        const bool byFolder = split.kind == SplitKind::group && split.groupFrom == GroupSource::folder;
        source.lots.push_back(byFolder ? lotFromPath(file.name, foundClass) : cell(columns.lot));
        builder.add(i, {file.name, foundClass, cell(columns.group), splitFromName(cell(columns.split)), file.bytes,
                        file.modifiedNs});
    }
    source.files = builder.finish(named.tree);
    addListWarnings(list, table, columns, rows, source.warnings);
    return source;
}

Result<std::optional<ImageSource>> openImageList(const SourceTree& named, const DatasetSpec& spec)
{
    const std::vector<TreeFile>& files = named.tree->listing().files;
    const bool surelyList = !named.list.empty() || spec.import.kind == ImportKind::list;
    std::optional<FileFinder> finder;
    std::size_t tried = 0;
    for (std::size_t i = 0; i < files.size() && tried < kMaxListsTried; ++i) {
        const std::string& name = files[i].name;
        if (!looksLikeTable(name) || (!named.list.empty() && name != named.list)) {
            continue;
        }
        ++tried;
        const Result<std::vector<std::uint8_t>> bytes = readTreeFile(*named.tree, i);
        if (!bytes) {
            return error(GOSSIP_TEXT("%1: %2"), {name, translatable(bytes.error().str())});
        }
        const Result<CsvTable> table = readCsv(*bytes, name, spec.import.text);
        if (!table) {
            if (surelyList) {
                return table.error();
            }
            continue;
        }
        if (!finder) {
            finder.emplace(files);
        }
        const std::string folder = name.substr(0, name.rfind('/') + 1);
        const auto columns = detectListColumns(*table, *finder, folder, spec, surelyList);
        GOSSIP_TRY(columns);
        if (*columns) {
            const RowMatches rows = matchRowsToFiles(*table, **columns, *finder, folder, files.size());
            return std::optional(buildListSource(named, name, *table, **columns, rows, spec.split));
        }
    }
    return std::optional<ImageSource>();
}

}  // namespace

const SourceLayout kImageListLayout{ImportKind::list, openImageList};

Result<bool> isImageList(const std::string& path, const ImportSpec& options)
{
    if (options.kind != ImportKind::automatic) {
        return options.kind == ImportKind::list;
    }
    if (!options.fileColumn.empty()) {
        return true;
    }
    const Result<CsvTable> table = readTable(path, options.text, {});
    GOSSIP_TRY(table);
    return detectFileColumn(
               *table,
               [](std::string_view cell) { return cell.find('.') != std::string_view::npos && looksLikeImage(cell); })
        .has_value();
}

}  // namespace gossip::datasets
