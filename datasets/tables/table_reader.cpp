// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_reader.h"

#include "datasets/io/byte_source.h"
#include "datasets/io/fast_hash.h"
#include "datasets/io/file_names.h"
#include "datasets/tables/labels.h"
#include "datasets/tables/odd_cells.h"
#include "datasets/tables/table_columns.h"
#include "datasets/tables/table_roles.h"
#include "datasets/tables/target_leakage.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <iterator>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {

namespace {

std::string rowName(const CsvTable& table, std::size_t row)
{
    return "row " + std::to_string(table.rowNumber(row));
}

std::vector<std::string> sortedDistinctValues(const CsvTable& table, std::size_t column)
{
    std::set<std::string, std::less<>> found;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        if (const std::string_view cell = table.cell(row, column); !cell.empty() && !found.contains(cell)) {
            found.emplace(cell);
        }
    }
    std::vector<std::string> names(found.begin(), found.end());
    sortClasses(names, table.decimal);
    return names;
}

/// Maps the distinct values of a column to indices.
class ValueIndex {
public:
    ValueIndex() = default;
    explicit ValueIndex(std::vector<std::string> texts) : names(std::move(texts))
    {
        for (std::size_t i = 0; i < names.size(); ++i) {
            m_indices.emplace(names[i], int(i));
        }
    }
    [[nodiscard]] int indexOf(std::string_view text) const
    {
        const auto number = m_indices.find(text);
        return number == m_indices.end() ? -1 : number->second;
    }
    std::vector<std::string> names;

private:
    std::map<std::string, int, std::less<>> m_indices;
};

/// Implements analyzeTable() once the column roles are known.
class TableSampleBuilder {
public:
    TableSampleBuilder(const CsvTable& table, const std::string& source, const DatasetSpec& spec, ColumnRoles roles);
    Result<TableSamples> build();

private:
    [[nodiscard]] Result<void> checkLabelsAreClasses() const;
    void findClasses();
    [[nodiscard]] LocalizedText rejectionOf(std::size_t row, const RowLabel& label) const;
    void validateRows();
    void describeRows();
    [[nodiscard]] bool canRepeatByChance(std::size_t row) const;
    [[nodiscard]] std::uint64_t hashRow(std::size_t row) const;
    void describeColumns();
    void warnAboutAssumptions();
    void warnAboutMalformedData();
    void warnAboutFeatures();
    void addWarning(DataWarning::Kind kind, bool serious, LocalizedText text)
    {
        m_result.warnings.push_back({kind, serious, std::move(text)});
    }
    [[nodiscard]] std::string_view cell(std::size_t row, std::optional<std::size_t> column) const
    {
        return column ? m_table.cell(row, *column) : std::string_view();
    }

    const CsvTable& m_table;
    const std::string& m_source;
    const DatasetSpec& m_spec;
    const ImportSpec& m_options;
    ColumnRoles m_roles;
    std::vector<FeatureColumn> m_columns;  ///< Fitted to all rows, which is sufficient for validation.
    ValueIndex m_classes;
    ValueIndex m_groups;
    std::vector<std::size_t> m_used;  ///< The table rows that become samples.
    TableSamples m_result;
};

TableSampleBuilder::TableSampleBuilder(const CsvTable& table, const std::string& source, const DatasetSpec& spec,
                                       ColumnRoles roles)
    : m_table(table),
      m_source(source),
      m_spec(spec),
      m_options(spec.import),
      m_roles(std::move(roles))
{
    const std::vector<std::size_t> rows = allRows(table);
    for (const std::size_t column : m_roles.featureColumns()) {
        FeatureColumn& feature = m_columns.emplace_back();
        feature.name = table.columns[column];
        feature.place = column;
        if (m_roles.roles[column] == ColumnReport::Role::number) {
            feature.format = m_roles.stats[column].numbers.format;
            feature.unit = m_roles.stats[column].numbers.unit;
            fitNumbers(feature, table, rows);
        } else {
            fitCategories(feature, table, rows);
        }
    }
}

Result<void> TableSampleBuilder::checkLabelsAreClasses() const
{
    constexpr std::size_t kMaxNumericClasses = 20;  // More distinct numbers suggest a continuous quantity.
    const ColumnStats& stats = m_roles.stats[m_roles.label.first];
    const bool isAmount = stats.isNumber && stats.distinct > kMaxNumericClasses && stats.distinct * 2 > stats.filled;
    if (stats.distinct > kMaxTableClasses || stats.isIdentifier() || isAmount) {
        return error(GOSSIP_TEXT("%1: the column \"%2\" has %3 distinct values in %4 rows. Gossip Lab predicts "
                                 "classes, not quantities; add a column that assigns each row to one of a few classes"),
                     {m_source, m_table.columns[m_roles.label.first], std::to_string(stats.distinct),
                      std::to_string(stats.filled)});
    }
    return {};
}

void TableSampleBuilder::findClasses()
{
    std::set<std::string> found;
    for (const SampleReport& sample : m_result.samples) {
        found.insert(sample.foundClass);
    }
    found.erase("");
    std::vector<std::string> names(found.begin(), found.end());
    sortClasses(names, m_table.decimal);
    unifyClassSpellings(m_result.samples, names, m_spec, m_result.warnings);
    m_classes = ValueIndex(std::move(names));
}

/// Returns the reason for excluding a row, or an empty text if the row is usable.
LocalizedText TableSampleBuilder::rejectionOf(std::size_t row, const RowLabel& label) const
{
    if (m_table.cellsInFile(row) > m_table.columns.size()) {
        return {GOSSIP_TEXT("it has %1 cells, but the table has %2 columns"),
                {std::to_string(m_table.cellsInFile(row)), std::to_string(m_table.columns.size())}};
    }
    if (label.problem != nullptr) {
        return {label.problem, {}};
    }
    if (m_roles.group && m_table.cell(row, *m_roles.group).empty()) {
        return {GOSSIP_TEXT("it has no site"), {}};
    }
    if (m_options.missing == MissingValues::drop) {
        for (const FeatureColumn& column : m_columns) {
            if (!column.read(m_table.cell(row, column.place))) {
                return {GOSSIP_TEXT("\"%1\" is missing"), {column.name}};
            }
        }
    }
    return {};
}

void TableSampleBuilder::validateRows()
{
    const std::string blankClass = blankClassName(m_spec);
    for (std::size_t row = 0; row < m_table.rowCount(); ++row) {
        SampleReport report;
        report.name = rowName(m_table, row);
        const RowLabel label = readRowLabel(m_table, row, m_roles.label, blankClass);
        report.foundClass = label.name;
        report.reason = rejectionOf(row, label);
        report.group = m_groups.indexOf(cell(row, m_roles.group));
        if (report.reason.text.empty()) {
            m_used.push_back(row);
        }
        m_result.samples.push_back(std::move(report));
    }
}

/// Returns true if the values that a row has allow so few combinations that an equal row is no sign of a duplicate.
bool TableSampleBuilder::canRepeatByChance(std::size_t row) const
{
    constexpr double kMuchMore = 100.0;
    double possible = 1.0;
    for (std::size_t i = 0; i < m_columns.size() && possible < kMuchMore * double(m_used.size()); ++i) {
        if (const FeatureColumn& column = m_columns[i]; column.read(m_table.cell(row, column.place))) {
            possible *= double(m_roles.stats[column.place].distinct);
        }
    }
    return possible < kMuchMore * double(m_used.size());
}

std::uint64_t TableSampleBuilder::hashRow(std::size_t row) const
{
    FastHash hash;
    for (const FeatureColumn& column : m_columns) {
        const std::string_view cell = m_table.cell(row, column.place);
        if (column.categories.empty()) {
            const double missing = std::numeric_limits<double>::quiet_NaN();
            hash.add(std::bit_cast<std::uint64_t>(column.read(cell).value_or(missing)));
        } else {
            hash.add(std::as_bytes(std::span(cell)));
        }
    }
    return hash.value();
}

void TableSampleBuilder::describeRows()
{
    for (const std::size_t row : m_used) {
        m_result.sample.push_back(row);
        m_result.splitNames.emplace_back(cell(row, m_roles.split));
        m_result.lots.emplace_back(cell(row, m_roles.lot));
        m_result.contentHashes.push_back(canRepeatByChance(row) ? row : hashRow(row));
    }
}

void TableSampleBuilder::describeColumns()
{
    constexpr std::size_t kFirstRows = 10;
    for (std::size_t column = 0; column < m_table.columns.size(); ++column) {
        const ColumnStats& stats = m_roles.stats[column];
        ColumnReport report{m_table.columns[column], m_roles.roles[column], stats.missing, stats.distinct, {}};
        for (std::size_t row = 0; row < std::min(kFirstRows, m_table.rowCount()); ++row) {
            report.examples.emplace_back(m_table.cell(row, column));
        }
        m_result.columns.push_back(std::move(report));
    }
}

void TableSampleBuilder::warnAboutAssumptions()
{
    if (m_table.encodingAssumed) {
        addWarning(DataWarning::Kind::assumed, false,
                   {GOSSIP_TEXT("If the text looks garbled, set the file's encoding in dataset.import.encoding"), {}});
    }
    m_result.warnings.insert(m_result.warnings.end(), m_table.warnings.begin(), m_table.warnings.end());
}

void TableSampleBuilder::warnAboutMalformedData()
{
    const std::unordered_set<std::string> excluded = excludedNames(m_options);
    std::vector<std::size_t> overlongRows;
    for (std::size_t row = 0; row < m_table.rowCount(); ++row) {
        if (m_table.cellsInFile(row) > m_table.columns.size() && !excluded.contains(rowName(m_table, row))) {
            overlongRows.push_back(row);
        }
    }
    if (!overlongRows.empty()) {
        m_result.warnings.push_back(
            {DataWarning::Kind::unreadable,
             true,
             {GOSSIP_TEXT("Rows with more cells than the table has columns are left out: %1. Text that "
                          "holds a separator needs quotes"),
              {std::to_string(overlongRows.size())}},
             overlongRows});
    }
}

void TableSampleBuilder::warnAboutFeatures()
{
    std::vector<std::uint16_t> labels;
    for (const std::size_t row : m_used) {
        labels.push_back(std::uint16_t(m_classes.indexOf(m_result.samples[row].foundClass)));
    }
    const LabeledRows samples{m_table, m_used, labels, m_classes.names, m_columns.size()};
    const std::optional<LabelFlags> flags = findLabelFlags(samples, m_columns);
    if (flags) {
        m_result.warnings.push_back(flags->warning);
    }
    for (std::size_t column = 0; column < m_table.columns.size(); ++column) {
        const ColumnStats& stats = m_roles.stats[column];
        if (stats.isNumber || stats.distinct > kMaxCategories || m_roles.roles[column] == ColumnReport::Role::label) {
            continue;
        }
        if (std::optional<DataWarning> warning = findMixedUnits(samples, column, m_columns)) {
            m_result.warnings.push_back(std::move(*warning));
        }
    }
    for (FeatureColumn& column : m_columns) {
        if (column.categories.empty()) {
            std::ranges::move(findOddCells(samples, column.place, m_roles.stats[column.place].numbers),
                              std::back_inserter(m_result.warnings));
        }
        if (flags && std::ranges::count(flags->places, column.place) > 0) {
            column.isPartOfLabel = m_result.columns[column.place].isPartOfLabel = true;
        } else if (std::optional<DataWarning> warning = findTargetLeakage(samples, column)) {
            m_result.warnings.push_back(std::move(*warning));
        }
    }
}

Result<TableSamples> TableSampleBuilder::build()
{
    GOSSIP_TRY(checkLabelsAreClasses());
    if (m_roles.group) {
        m_groups = ValueIndex(sortedDistinctValues(m_table, *m_roles.group));
    }
    validateRows();
    findClasses();
    if (m_used.empty()) {
        return error(GOSSIP_TEXT("%1: no row can be used. Each lacks its class, its site or, as dataset.import.missing "
                                 "is \"drop\", a value"),
                     {m_source});
    }
    describeRows();
    describeColumns();
    warnAboutAssumptions();
    m_result.warnings.insert(m_result.warnings.end(), m_roles.warnings.begin(), m_roles.warnings.end());
    warnAboutMalformedData();
    warnAboutFeatures();
    m_result.features = std::move(m_columns);
    m_result.foundClasses = std::move(m_classes.names);
    m_result.groupNames = std::move(m_groups.names);
    return std::move(m_result);
}

/// Reads a whole file and decompresses it if necessary.
Result<std::vector<std::uint8_t>> readTableBytes(const std::string& path, const LoadProgress& progress)
{
    constexpr std::size_t kPiece = std::size_t{1} << 20U;
    const auto file = ByteSource::open(path);
    GOSSIP_TRY(file);
    std::vector<std::uint8_t> bytes;
    for (std::size_t got = kPiece; got == kPiece && bytes.size() <= kMaxCsvBytes;) {
        const std::size_t before = bytes.size();
        bytes.resize(before + kPiece);
        const Result<std::size_t> read = (*file)->read(std::span(bytes).subspan(before));
        GOSSIP_TRY(read);
        got = *read;
        bytes.resize(before + got);
        const double share = double(bytes.size()) / double(std::max<std::uint64_t>(1, (*file)->maxContentSize()));
        if (progress && !progress(std::min(1.0, share) / 2.0)) {
            return loadCancelled();
        }
    }
    return bytes;
}

}  // namespace

Result<TableSamples> analyzeTable(const CsvTable& table, const std::string& source, const DatasetSpec& spec)
{
    if (table.rowCount() == 0) {
        return error(GOSSIP_TEXT("%1 has no rows below its header"), {source});
    }
    Result<ColumnRoles> roles = chooseColumnRoles(table, source, spec);
    GOSSIP_TRY(roles);
    RowOrder order = findRowOrder(table, *roles, !spec.split.timeColumn.empty());
    if (!order.isSeries && !roles->lot) {
        if (std::optional<DataWarning> parts = findPartsInIdentifiers(table, *roles)) {
            roles->warnings.push_back(std::move(*parts));
        } else if (std::optional<DataWarning> copies = findNearDuplicateRows(table, *roles)) {
            roles->warnings.push_back(std::move(*copies));
        }
    }
    Result<TableSamples> samples = TableSampleBuilder(table, source, spec, std::move(*roles)).build();
    if (samples) {
        samples->order = std::move(order);
    }
    return samples;
}

Result<CsvTable> readTable(const std::string& path, const TextFormat& options, const LoadProgress& progress)
{
    const Result<std::vector<std::uint8_t>> bytes = readTableBytes(path, progress);
    return bytes ? readCsv(*bytes, path, options) : bytes.error();
}

}  // namespace gossip::datasets
