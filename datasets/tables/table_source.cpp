// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_source.h"

#include "datasets/common/label_names.h"
#include "datasets/folders/name_rules.h"
#include "datasets/io/fast_hash.h"
#include "datasets/io/file_names.h"
#include "datasets/tables/column_roles.h"
#include "datasets/tables/table_checks.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <bit>
#include <set>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {

namespace {

/// What the path of a table says about its rows.
struct TableOrigin {
    std::string site;
    std::optional<Split> split;
};

/// Takes the split from a folder or file called "train" or "data_train", and the site from the rest of the path.
/// Names that all paths share are dropped, so the sites are empty if nothing else differs.
std::vector<TableOrigin> originsOf(const std::vector<const TableFile*>& files)
{
    std::vector<TableOrigin> origins(files.size());
    std::vector<std::vector<std::string_view>> paths;
    for (std::size_t i = 0; i < files.size(); ++i) {
        std::vector<std::string_view>& names = paths.emplace_back(pathComponents(files[i]->name));
        names.back() = stemOf(lowercaseExtension(names.back()) == "gz" ? stemOf(names.back()) : names.back());
        for (std::string_view& name : names) {
            const std::size_t lastWord = splitFromName(name) ? 0 : name.find_last_of("_- ") + 1;
            if (const std::optional<Split> split = splitFromName(name.substr(lastWord))) {
                origins[i].split = split;
                name = name.substr(0, lastWord == 0 ? 0 : lastWord - 1);
            }
        }
    }
    const bool hasSplits =
        std::ranges::all_of(origins, [](const TableOrigin& each) { return each.split.has_value(); }) &&
        std::ranges::any_of(origins, [&](const TableOrigin& each) { return each.split != origins.front().split; });
    for (std::size_t i = 0; i < files.size(); ++i) {
        std::string& site = origins[i].site;
        for (const std::string_view name : paths[i]) {
            const auto hasName = [name](const auto& path) { return std::ranges::count(path, name) > 0; };
            if (!name.empty() && !std::ranges::all_of(paths, hasName)) {
                site.append(site.empty() ? "" : "/").append(trimmed(name));
            }
        }
        origins[i].split = hasSplits ? origins[i].split : std::nullopt;
    }
    return origins;
}

/// Decides whether the files are sites, and asks unless the settings or their names say so. Otherwise their sites are
/// cleared.
void settleFileSites(std::vector<TableOrigin>& origins, const TableRows& rows, Answer answer, Manifest& manifest)
{
    const bool areDistinct = std::ranges::any_of(origins, [](const TableOrigin& each) { return !each.site.empty(); });
    std::set<std::string> sites;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        std::string& site = origins[i].site;
        if (!areDistinct || answer == Answer::no) {
            site.clear();
        } else {
            site = site.empty() ? rows.files()[i]->name : site;
            sites.insert(site);
        }
    }
    if (answer == Answer::unanswered && !std::ranges::all_of(sites, hasSiteWord)) {
        manifest.questions.push_back({Question::Kind::sites,
                                      {GOSSIP_TEXT("Is each file one site?"), {}},
                                      {GOSSIP_TEXT("The sites would be %1. Otherwise the rows are combined."),
                                       {formatNameList(std::vector<std::string>(sites.begin(), sites.end()))}},
                                      {{{GOSSIP_TEXT("Yes"), {}}, {"dataset.import.files_are_sites=yes"}},
                                       {{GOSSIP_TEXT("No"), {}}, {"dataset.import.files_are_sites=no"}}}});
    }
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
    if (sample.foundClass.empty() || (site && sample.site.empty())) {
        sample.reason = {sample.foundClass.empty() ? kNoClassReason : kNoSiteReason, {}};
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
void readFeatureCells(std::vector<Sample>& samples, const TableRows& rows, const ColumnRoles& roles,
                      const ImportSpec& options)
{
    constexpr double kCombinationsPerRow = 100.0;
    std::vector<FastHash> hashes(samples.size());
    std::vector<double> combinations(samples.size(), 1.0);
    for (const std::size_t column : roles.features(options)) {
        std::unordered_set<std::string_view> values;
        for (std::size_t row = 0; row < samples.size(); ++row) {
            values.insert(rows.cell(row, column));
        }
        for (std::size_t row = 0; row < samples.size(); ++row) {
            const std::string_view cell = rows.cell(row, column);
            if (const std::optional<double> number = rows.number(row, column)) {
                hashes[row].add(std::bit_cast<std::uint64_t>(*number));
            } else {
                hashes[row].add(std::as_bytes(std::span(cell)));
            }
            if (!isMissingCell(cell, roles.columns[column].role)) {
                combinations[row] *= double(values.size());
            } else if (samples[row].isUsable() && (options.missing == MissingValues::drop ||
                                                   roles.columns[column].role == Column::Role::product)) {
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
}

}  // namespace

Result<TableScan> scanTables(const FileTree& tree, const TextFormat& format)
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
        GOSSIP_TRY_ASSIGN(CsvTable table, readCsv(*bytes, name, format));
        scan.files.push_back({name, std::move(table)});
    }
    if (scan.files.empty()) {
        return error(GOSSIP_TEXT("There is no table. Choose a CSV or .xlsx file"));
    }
    return scan;
}

Layout layoutOf(const TableScan& scan, const ImportSpec& options)
{
    const TableRows rows(scan, options);
    const CsvTable& first = rows.firstFile().table;
    return {.kind = SourceKind::table,
            .columns = chooseColumnRoles(rows, options).columns,
            .text = first.format,
            .sheets = first.sheets,
            .preview = first.preview};
}

Result<Manifest> manifestOf(const TableScan& scan, const DatasetSpec& spec)
{
    TableRows rows(scan, spec.import);
    GOSSIP_TRY(rows.checkHeaders());
    const ColumnRoles roles = chooseColumnRoles(rows, spec.import);
    GOSSIP_TRY(checkColumnRoles(rows, roles, spec.import));
    Manifest manifest{{}, roles.questions, blankErrorCodes(rows, roles, spec.import)};
    std::vector<TableOrigin> origins = originsOf(rows.files());
    settleFileSites(origins, rows, roles.find(Column::Role::site) ? Answer::no : spec.import.filesAreSites, manifest);
    for (std::size_t row = 0; row < rows.count(); ++row) {
        const TableOrigin& origin = origins[rows.fileOf(row)];
        // The shares are rounded so that they add up to the size of the file.
        const CsvTable& file = rows.tableOf(row);
        Sample sample{.name = rows.nameOf(row),
                      .site = origin.site,
                      .givenSplit = origin.split,
                      .reason = rows.problemOf(row),
                      .bytes = file.fileBytes * (row + 1) / file.rowCount() - file.fileBytes * row / file.rowCount()};
        if (sample.isUsable()) {
            GOSSIP_TRY(readRoleCells(sample, rows, row, roles));
        }
        manifest.samples.push_back(std::move(sample));
    }
    readFeatureCells(manifest.samples, rows, roles, spec.import);
    GOSSIP_TRY(checkTableCells(rows, roles, manifest));
    unifySpellings(manifest);
    reviewTable(manifest, rows, roles, spec);
    return manifest;
}

}  // namespace gossip::datasets
