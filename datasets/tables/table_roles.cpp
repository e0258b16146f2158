// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_roles.h"

#include "datasets/tables/row_dependence.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

namespace gossip::datasets {

namespace {

using Role = ColumnReport::Role;
using OptionalColumnIndex = std::optional<std::size_t>;

/// A numeric column with no more distinct values than this is never taken for serial numbers.
constexpr std::size_t kMaxGuessedClasses = 20;

/// Returns true if a text column whose values hardly repeat may hold measurements in a form that was not understood.
bool mayHoldMeasurements(const CsvTable& table, std::size_t column, std::size_t filled)
{
    std::size_t withDigits = 0;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        withDigits += table.cell(row, column).find_first_of("0123456789") != std::string_view::npos ? 1U : 0U;
    }
    return withDigits * 2 > filled && keywordScore(table.columns[column], ColumnKeyword::identifier) == 0;
}

/// Implements chooseColumnRoles().
class RoleChooser {
public:
    RoleChooser(const CsvTable& table, const std::string& source, const DatasetSpec& spec)
        : m_table(table),
          m_source(source),
          m_spec(spec),
          m_assigned(table.columns.size())
    {
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            m_chosen.stats.push_back(computeColumnStats(table, column));
            m_chosen.roles.push_back(m_chosen.stats.back().isNumber ? Role::number : Role::category);
        }
    }

    Result<ColumnRoles> choose()
    {
        GOSSIP_TRY(applyConfiguredRoles());
        GOSSIP_TRY(applyListedFeatures());
        detectGroupAndSplitColumns();
        GOSSIP_TRY(assignLotColumn());
        GOSSIP_TRY(assignTimeColumns());
        if (!m_hasLabel) {
            GOSSIP_TRY(detectLabelColumn());
        }
        detectPartColumn();
        excludeUninformativeColumns();
        if (m_chosen.featureColumns().empty()) {
            return error(GOSSIP_TEXT("%1: no feature columns are left; these are excluded or unusable: %2"),
                         {m_source, formatNameList(m_table.columns)});
        }
        return std::move(m_chosen);
    }

private:
    Result<OptionalColumnIndex> findConfiguredColumn(const std::string& name, const char* key) const;
    Result<void> applyConfiguredRoles();
    Result<void> applyListedFeatures();
    Result<void> assignLotColumn();
    Result<void> assignTimeColumns();
    void detectPartColumn();
    void detectGroupAndSplitColumns();
    Result<void> detectLabelColumn();
    void excludeUninformativeColumns();

    void assignRole(std::size_t column, Role role)
    {
        m_chosen.roles[column] = role;
        m_assigned[column] = true;
    }
    void assignLabel(LabelColumns columns)
    {
        m_chosen.label = columns;
        m_hasLabel = true;
        for (std::size_t column = columns.first; column <= columns.last; ++column) {
            assignRole(column, Role::label);
        }
    }
    void addWarning(DataWarning::Kind kind, LocalizedText text)
    {
        m_chosen.warnings.push_back({kind, false, std::move(text)});
    }

    const CsvTable& m_table;
    const std::string& m_source;
    const DatasetSpec& m_spec;
    std::vector<bool> m_assigned;  ///< True for the columns whose role is final.
    bool m_hasLabel = false;
    ColumnRoles m_chosen;
};

/// Returns nullopt for an empty name and fails for an unknown one.
Result<OptionalColumnIndex> RoleChooser::findConfiguredColumn(const std::string& name, const char* key) const
{
    const OptionalColumnIndex column = m_table.columnNamed(name);
    if (!column && !name.empty()) {
        return error(GOSSIP_TEXT("%1: there is no column \"%2\" in %3; the columns are %4"),
                     {key, name, m_source, formatNameList(m_table.columns)});
    }
    return column;
}

Result<void> RoleChooser::applyConfiguredRoles()
{
    const ImportSpec& options = m_spec.import;
    for (const std::string& name : options.leaveOut) {
        const Result<OptionalColumnIndex> column = findConfiguredColumn(name, "dataset.import.leave_out");
        GOSSIP_TRY(column);
        assignRole(**column, Role::excluded);
    }
    for (const auto& [name, key, place, role] :
         {std::tuple(&options.groupColumn, "dataset.import.group_column", &m_chosen.group, Role::group),
          std::tuple(&options.splitColumn, "dataset.import.split_column", &m_chosen.split, Role::split)}) {
        const Result<OptionalColumnIndex> column = findConfiguredColumn(*name, key);
        GOSSIP_TRY(column);
        if (*column) {
            *place = *column;
            assignRole(**column, role);
        }
    }
    if (const std::optional<LabelColumns> label = findLabelColumns(m_table, options.labelColumn)) {
        assignLabel(*label);
    } else {
        GOSSIP_TRY(findConfiguredColumn(options.labelColumn, "dataset.import.label_column"));
    }
    return {};
}

/// Makes features of the columns that the scenario lists, unless it gives them another role. They stay features even if
/// they are constant or blank in this table, because they need not be so at another site.
Result<void> RoleChooser::applyListedFeatures()
{
    const ImportSpec& options = m_spec.import;
    for (const auto& [name, categories] : options.categories) {
        const Result<OptionalColumnIndex> column = findConfiguredColumn(name, "dataset.import.categories");
        GOSSIP_TRY(column);
        if (!m_assigned[**column] && (options.columns.empty() || std::ranges::count(options.columns, name) > 0)) {
            assignRole(**column, Role::category);
        }
    }
    for (const std::string& name : options.columns) {
        const Result<OptionalColumnIndex> column = findConfiguredColumn(name, "dataset.import.columns");
        GOSSIP_TRY(column);
        if (const ColumnStats& stats = m_chosen.stats[**column]; !m_assigned[**column]) {
            assignRole(**column, stats.isNumber || stats.isBlank ? Role::number : Role::category);
        }
    }
    for (const auto& [name, value] : options.fill) {
        GOSSIP_TRY(findConfiguredColumn(name, "dataset.import.fill"));
    }
    return {};
}

/// Detects the site and split columns by their names.
void RoleChooser::detectGroupAndSplitColumns()
{
    constexpr std::size_t kMaxGroupValues = 64;
    constexpr std::size_t kParts = 3;
    for (std::size_t column = 0; column < m_assigned.size(); ++column) {
        const ColumnStats& columnStats = m_chosen.stats[column];
        const auto isCalled = [&](ColumnKeyword word) { return keywordScore(m_table.columns[column], word) == 2; };
        if (m_assigned[column] || columnStats.distinct < 2) {
            continue;
        }
        if (!m_chosen.group && columnStats.distinct <= kMaxGroupValues && columnStats.missing == 0 &&
            isCalled(ColumnKeyword::group)) {
            m_chosen.group = column;
            assignRole(column, Role::group);
            addWarning(DataWarning::Kind::assumed,
                       {GOSSIP_TEXT("The column \"%1\" is used as the site of each row"), {m_table.columns[column]}});
        } else if (!m_chosen.split && columnStats.distinct <= kParts && !columnStats.isNumber &&
                   isCalled(ColumnKeyword::split)) {
            m_chosen.split = column;
            assignRole(column, Role::split);
        }
    }
}

/// For a split by group, uses the column that the scenario names, or else the site column.
Result<void> RoleChooser::assignLotColumn()
{
    if (m_spec.split.kind != SplitKind::group) {
        return {};
    }
    const Result<OptionalColumnIndex> column = findConfiguredColumn(m_spec.split.pattern, "dataset.split.pattern");
    GOSSIP_TRY(column);
    m_chosen.lot = *column ? *column : m_chosen.group;
    if (!m_chosen.lot) {
        return error(GOSSIP_TEXT("dataset.split.pattern: name the column, such as the lot, whose rows must stay in the "
                                 "same split; the columns are %1"),
                     {formatNameList(m_table.columns)});
    }
    if (*column) {
        assignRole(**column, Role::group);
    }
    return {};
}

/// Finds the time columns. They are no features unless the scenario lists them, because their values never recur.
Result<void> RoleChooser::assignTimeColumns()
{
    const Result<OptionalColumnIndex> named =
        findConfiguredColumn(m_spec.split.timeColumn, "dataset.split.time_column");
    GOSSIP_TRY(named);
    for (std::size_t column = 0; column < m_assigned.size(); ++column) {
        const bool isChosen = column == *named;
        const bool isPossible = m_chosen.stats[column].distinct > 1 && m_chosen.roles[column] != Role::label;
        std::optional<TimeColumn> time = isPossible ? readTimeColumn(m_table, column, isChosen) : std::nullopt;
        if (!time && isChosen) {
            return error(GOSSIP_TEXT("dataset.split.time_column: the column \"%1\" cannot order the rows; it needs "
                                     "numbers, or times such as 2026-03-01 14:30:00"),
                         {m_table.columns[column]});
        }
        if (time && !isChosen && !m_chosen.stats[column].isNumber && looksLikeDuration(m_table, *time)) {
            if (!m_assigned[column]) {
                assignRole(column, Role::excluded);
                m_chosen.warnings.push_back(
                    {DataWarning::Kind::oddCells,
                     true,
                     {GOSSIP_TEXT("The column \"%1\" seems to hold durations, which are not read as numbers, so it is "
                                  "not used. To learn from it, write it in seconds, such as 62.5 for 01:02.5; "
                                  "otherwise leave it out (dataset.import.leave_out)"),
                      {m_table.columns[column]}}});
            }
            continue;
        }
        if (time) {
            m_chosen.times.insert(isChosen ? m_chosen.times.begin() : m_chosen.times.end(), std::move(*time));
        }
        if (time && !m_assigned[column]) {
            assignRole(column, Role::excluded);
            addWarning(DataWarning::Kind::rowNumber,
                       {GOSSIP_TEXT("The column \"%1\" holds the time of each row; it is not used as a feature"),
                        {m_table.columns[column]}});
        }
    }
    return {};
}

void RoleChooser::detectPartColumn()
{
    if (m_chosen.lot) {
        return;
    }
    m_chosen.lot = findPartColumn(m_table, m_chosen);
    if (m_chosen.lot && !m_assigned[*m_chosen.lot]) {
        assignRole(*m_chosen.lot, Role::excluded);
        addWarning(DataWarning::Kind::rowNumber,
                   {GOSSIP_TEXT("The column \"%1\" names parts or lots with several similar rows; it is not used as a "
                                "feature"),
                    {m_table.columns[*m_chosen.lot]}});
    }
}

Result<void> RoleChooser::detectLabelColumn()
{
    const std::optional<LabelChoice> best = detectLabelColumns(m_table, m_assigned, SourceKind::table);
    if (!best) {
        return error(
            GOSSIP_TEXT("%1: no column looks like a class. Name it in dataset.import.label_column; the columns are %2"),
            {m_source, formatNameList(m_table.columns)});
    }
    assignLabel(best->columns);
    LocalizedText taken{
        GOSSIP_TEXT("The column \"%1\" is used as the class; dataset.import.label_column can name another"),
        {m_table.columns[best->columns.first]}};
    if (best->columns.isOneHot()) {
        taken.text = GOSSIP_TEXT("The columns \"%1\" to \"%2\" are used as the classes, one per column; "
                                 "dataset.import.label_column can name others");
        taken.arguments.emplace_back(m_table.columns[best->columns.last]);
    }
    m_chosen.warnings.push_back(
        best->ambiguity.value_or(DataWarning{DataWarning::Kind::assumed, false, std::move(taken)}));
    return {};
}

/// Excludes identifiers, which do not generalize to other rows, and constant columns.
void RoleChooser::excludeUninformativeColumns()
{
    std::vector<std::string> constant;
    for (std::size_t column = 0; column < m_assigned.size(); ++column) {
        if (m_assigned[column]) {
            continue;
        }
        const std::string& name = m_table.columns[column];
        const ColumnStats& columnStats = m_chosen.stats[column];
        const bool isSerial = columnStats.isInteger && columnStats.distinct == columnStats.filled &&
                              columnStats.filled > kMaxGuessedClasses &&
                              keywordScore(name, ColumnKeyword::identifier) > 0;
        if (!m_spec.import.columns.empty()) {
            assignRole(column, Role::excluded);  // Only the listed columns are features.
            continue;
        }
        if (columnStats.distinct < 2) {
            constant.push_back(name);
        } else if (columnStats.isCounter) {
            addWarning(DataWarning::Kind::rowNumber,
                       {GOSSIP_TEXT("The column \"%1\" is only a row number; it is left out"), {name}});
        } else if (columnStats.isIdentifier() && mayHoldMeasurements(m_table, column, columnStats.filled)) {
            m_chosen.warnings.push_back(
                {DataWarning::Kind::oddCells,
                 true,
                 {GOSSIP_TEXT("The column \"%1\" may hold measurements, but they cannot be read as numbers, so it "
                              "is not used. To learn from it, write one plain number in each cell; otherwise leave it "
                              "out (dataset.import.leave_out)"),
                  {name}}});
        } else if (columnStats.isIdentifier() || isSerial) {
            addWarning(
                DataWarning::Kind::rowNumber,
                {GOSSIP_TEXT("Nearly every row has its own value in the column \"%1\"; it is left out"), {name}});
        } else {
            continue;
        }
        assignRole(column, Role::excluded);
    }
    if (!constant.empty()) {
        addWarning(DataWarning::Kind::assumed,
                   {GOSSIP_TEXT("Constant columns are left out: %1"), {formatNameList(constant)}});
    }
}

}  // namespace

std::vector<std::size_t> ColumnRoles::featureColumns() const
{
    std::vector<std::size_t> columns;
    for (std::size_t column = 0; column < roles.size(); ++column) {
        if (roles[column] == Role::number || roles[column] == Role::category) {
            columns.push_back(column);
        }
    }
    return columns;
}

Result<ColumnRoles> chooseColumnRoles(const CsvTable& table, const std::string& source, const DatasetSpec& spec)
{
    return RoleChooser(table, source, spec).choose();
}

}  // namespace gossip::datasets
