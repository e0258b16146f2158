// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_source.h"

#include "datasets/common/label_names.h"
#include "datasets/folders/name_rules.h"
#include "datasets/io/fast_hash.h"
#include "datasets/io/file_names.h"
#include "datasets/tables/table_checks.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <bit>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

/// What the path of a table says about its rows.
struct TableOrigin {
    std::string site;
    std::optional<Split> split;
};

using TablePath = std::vector<std::string_view>;  ///< The folders of a table, and then its name without extensions.

TablePath tablePathOf(const TableFile& file)
{
    TablePath path = pathComponents(file.name);
    std::string_view& name = path.back();
    if (lowercaseExtension(name) == "gz") {
        name = stemOf(name);
    }
    name = stemOf(name);
    return path;
}

/// If \p name is the name of a split or ends in one, as "data_train" does, removes that word and returns the split.
std::optional<Split> takeSplitWord(std::string_view& name)
{
    if (const std::optional<Split> split = splitFromName(name)) {
        name = {};
        return split;
    }
    const std::size_t delimiter = name.find_last_of("_- ");
    if (delimiter == std::string_view::npos) {
        return std::nullopt;
    }
    const std::optional<Split> split = splitFromName(name.substr(delimiter + 1));
    if (split) {
        name = name.substr(0, delimiter);
    }
    return split;
}

/// Joins the names in \p path that not all paths share. The result is empty if there are none.
std::string distinctivePartOf(const TablePath& path, const std::vector<TablePath>& allPaths)
{
    std::string joined;
    for (const std::string_view name : path) {
        const auto hasName = [name](const TablePath& other) { return std::ranges::find(other, name) != other.end(); };
        if (name.empty() || std::ranges::all_of(allPaths, hasName)) {
            continue;
        }
        if (!joined.empty()) {
            joined += '/';
        }
        joined += trimmed(name);
    }
    return joined;
}

/// Takes the split from a folder or file called "train" or "data_train", and the site from the rest of the path. The
/// splits count only if every file has one and they are not all the same.
std::vector<TableOrigin> originsOf(const std::vector<const TableFile*>& files)
{
    std::vector<TableOrigin> origins(files.size());
    std::vector<TablePath> paths;
    for (std::size_t i = 0; i < files.size(); ++i) {
        paths.push_back(tablePathOf(*files[i]));
        for (std::string_view& name : paths.back()) {
            if (const std::optional<Split> split = takeSplitWord(name)) {
                origins[i].split = split;
            }
        }
    }
    const auto hasSplit = [](const TableOrigin& each) { return each.split.has_value(); };
    const auto differsFromFirst = [&](const TableOrigin& each) { return each.split != origins.front().split; };
    const bool pathsGiveSplits =
        std::ranges::all_of(origins, hasSplit) && std::ranges::any_of(origins, differsFromFirst);
    for (std::size_t i = 0; i < files.size(); ++i) {
        origins[i].site = distinctivePartOf(paths[i], paths);
        if (!pathsGiveSplits) {
            origins[i].split.reset();
        }
    }
    return origins;
}

/// Clears the sites of the \p origins if the files are not sites, and otherwise gives every file one. Asks the user
/// unless \p filesAreSites or the names settle it.
void settleFileSites(std::vector<TableOrigin>& origins, const TableRows& rows, Answer filesAreSites, Manifest& manifest)
{
    const bool areDistinct = std::ranges::any_of(origins, [](const TableOrigin& each) { return !each.site.empty(); });
    if (!areDistinct || filesAreSites == Answer::no) {
        for (TableOrigin& origin : origins) {
            origin.site.clear();
        }
        return;
    }
    std::set<std::string> sites;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        if (origins[i].site.empty()) {
            origins[i].site = rows.files()[i]->name;
        }
        sites.insert(origins[i].site);
    }
    if (filesAreSites == Answer::unanswered && !std::ranges::all_of(sites, hasSiteWord)) {
        manifest.questions.push_back(
            {.kind = Question::Kind::sites,
             .text = {GOSSIP_TEXT("Is each file one site?"), {}},
             .detail = {GOSSIP_TEXT("The sites would be %1. Otherwise the rows are combined."),
                        {formatNameList(std::vector<std::string>(sites.begin(), sites.end()))}},
             .choices = yesOrNoChoices("dataset.import.files_are_sites=yes", "dataset.import.files_are_sites=no")});
    }
}

/// Returns a row's share of the size of its file. The shares are rounded so that they add up to that size.
std::uint64_t bytesOfRow(const TableRows& rows, std::size_t row)
{
    const CsvTable& table = rows.tableOf(row);
    // `row` counts across all files. That does no harm, because any rowCount() consecutive shares have the same sum.
    const std::uint64_t start = table.fileBytes * row / table.rowCount();
    const std::uint64_t end = table.fileBytes * (row + 1) / table.rowCount();
    return end - start;
}

/// Fills in the class, site, part and split from the cells of a row. Fails if its split has an unknown name.
Result<void> readRoleCells(Sample& sample, const TableRows& rows, std::size_t row, const ColumnRoles& roles)
{
    sample.foundClass = cleanName(rows.cell(row, *roles.find(Column::Role::label)));
    const std::optional<std::size_t> site = roles.find(Column::Role::site);
    if (site) {
        sample.site = cleanName(rows.cell(row, *site));
    }
    if (const std::optional<std::size_t> part = roles.find(Column::Role::part)) {
        sample.part = cleanName(rows.cell(row, *part));
    }
    if (sample.foundClass.empty()) {
        sample.reason = {kNoClassReason, {}};
    } else if (site && sample.site.empty()) {
        sample.reason = {kNoSiteReason, {}};
    } else if (const std::optional<std::size_t> split = roles.find(Column::Role::split)) {
        sample.givenSplit = splitFromName(rows.cell(row, *split));
        if (!sample.givenSplit) {
            return error(
                GOSSIP_TEXT(
                    "%1, row %2: the column \"%3\" names no split. Write train, validation or test in all its cells"),
                {rows.files()[rows.fileOf(row)]->name, rows.numberOf(row), rows.columns()[*split]});
        }
    }
    return {};
}

/// Hashes the features of each row, and leaves out incomplete rows if the settings say so or the product is missing.
/// Where the features allow few combinations, equal rows are no sign of duplicates, and each row gets a hash of its
/// own.
Result<void> readFeatureCells(std::vector<Sample>& samples, const TableRows& rows, const ColumnRoles& roles,
                              const ImportSpec& options, const LoadProgress& progress)
{
    // With this many equally likely combinations per row, about 1 % of the rows would equal another one by chance.
    constexpr double kCombinationsPerRow = 100.0;
    std::vector<FastHash> hashes(samples.size());
    // For each row, this is the product of the numbers of distinct values in the columns that it fills.
    std::vector<double> combinations(samples.size(), 1.0);
    for (const std::size_t column : roles.features(options)) {
        const Column::Role role = roles.columns[column].role;
        const bool isRequired = options.missing == MissingValues::drop || role == Column::Role::product;
        GOSSIP_TRY(reportProgress(progress, double(column) / double(roles.columns.size())));
        std::vector<std::uint8_t> occurs(rows.codeCount(column));
        for (std::size_t row = 0; row < samples.size(); ++row) {
            occurs[rows.code(row, column)] = 1;
        }
        const auto values = double(std::ranges::count(occurs, 1));
        for (std::size_t row = 0; row < samples.size(); ++row) {
            if (const std::optional<double> number = rows.number(row, column)) {
                hashes[row].add(std::bit_cast<std::uint64_t>(*number));
            } else {
                hashes[row].add(std::as_bytes(std::span(rows.cell(row, column))));
            }
            if (!isMissingCell(rows, row, column, role)) {
                combinations[row] *= values;
            } else if (isRequired && samples[row].isUsable()) {
                samples[row].reason = {GOSSIP_TEXT("\"%1\" is missing"), {rows.columns()[column]}};
            }
        }
    }
    for (std::size_t row = 0; row < samples.size(); ++row) {
        samples[row].cellHash = hashes[row].value();
        if (combinations[row] < kCombinationsPerRow * double(samples.size())) {
            hashes[row].add(std::as_bytes(std::span(samples[row].name)));
        }
        samples[row].contentHash = hashes[row].value();
    }
    return {};
}

}  // namespace

Result<TableScan> scanTables(const FileTree& tree, const TextFormat& format, const LoadProgress& progress)
{
    const std::vector<TreeFile>& files = tree.listing().files;
    TableScan scan;
    for (std::size_t number = 0; number < files.size(); ++number) {
        const std::string& name = files[number].name;
        if (files.size() > 1 && !looksLikeTable(name)) {
            continue;
        }
        const Result<std::vector<std::uint8_t>> bytes = readTreeFile(tree, number);
        if (!bytes) {
            return error(GOSSIP_TEXT("%1: %2"), {name, bytes.error().message});
        }
        GOSSIP_TRY_ASSIGN(CsvTable table, readCsv(*bytes, name, format,
                                                  progressSubrange(progress, double(number) / double(files.size()),
                                                                   double(number + 1) / double(files.size()))));
        scan.files.push_back({name, std::move(table)});
    }
    if (scan.files.empty()) {
        return error(GOSSIP_TEXT("There is no table. Choose a CSV or .xlsx file"));
    }
    return scan;
}

Result<AnalyzedTable> analyzeTable(const TableScan& scan, const ImportSpec& options, const LoadProgress& progress)
{
    TableRows rows(scan, options);
    GOSSIP_TRY_ASSIGN(ColumnRoles roles, chooseColumnRoles(rows, options, progress));
    std::vector<DataWarning> errorCodes = blankErrorCodes(rows, roles, options);
    return AnalyzedTable{std::move(rows), std::move(roles), std::move(errorCodes)};
}

Layout layoutOf(const AnalyzedTable& table)
{
    const CsvTable& first = table.rows.firstFile().table;
    return {.kind = SourceKind::table,
            .columns = table.roles.columns,
            .text = first.format,
            .sheets = first.sheets,
            .preview = first.preview};
}

Result<Manifest> manifestOf(const AnalyzedTable& table, const DatasetSpec& spec, const LoadProgress& progress)
{
    const auto& [rows, roles, errorCodes] = table;
    GOSSIP_TRY(rows.checkHeaders());
    GOSSIP_TRY(checkColumnRoles(rows, roles, *spec.import));
    Manifest manifest;
    manifest.questions = roles.questions;
    manifest.warnings = errorCodes;
    manifest.samples.reserve(rows.count());
    std::vector<TableOrigin> origins = originsOf(rows.files());
    const Answer filesAreSites = roles.find(Column::Role::site) ? Answer::no : spec.import->filesAreSites;
    settleFileSites(origins, rows, filesAreSites, manifest);
    for (std::size_t row = 0; row < rows.count(); ++row) {
        const TableOrigin& origin = origins[rows.fileOf(row)];
        Sample sample{.name = rows.nameOf(row),
                      .site = origin.site,
                      .givenSplit = origin.split,
                      .reason = rows.problemOf(row),
                      .bytes = bytesOfRow(rows, row)};
        if (sample.isUsable()) {
            GOSSIP_TRY(readRoleCells(sample, rows, row, roles));
        }
        manifest.samples.push_back(std::move(sample));
    }
    GOSSIP_TRY(readFeatureCells(manifest.samples, rows, roles, *spec.import, progressSubrange(progress, 0.0, 0.5)));
    GOSSIP_TRY(checkTableCells(rows, roles, manifest));
    unifySpellings(manifest);
    GOSSIP_TRY(reviewTable(manifest, rows, roles, spec, progressSubrange(progress, 0.5, 1.0)));
    return manifest;
}

}  // namespace gossip::datasets
