// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/table_roles.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace gossip::datasets {

namespace {

using Role = ColumnReport::Role;
using Place = std::optional<std::size_t>;

constexpr std::size_t kFewClasses =
    20;  ///< a column without a telling name has no more where it is taken for the class

std::string listed(const std::vector<std::string>& names)
{
    constexpr std::size_t kShown = 20;
    std::string list;
    for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i) {
        list += (i == 0 ? "\"" : ", \"") + names[i] + '"';
    }
    return names.size() > kShown ? list + ", …" : list;
}

class RoleChooser {
public:
    RoleChooser(const CsvTable& table, const std::string& source, const DatasetSpec& spec)
        : m_table(table),
          m_source(source),
          m_spec(spec),
          m_taken(table.columns.size())
    {
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            m_chosen.facts.push_back(examine(table, column));
            m_chosen.roles.push_back(m_chosen.facts.back().isNumber ? Role::number : Role::category);
        }
    }

    Result<ColumnRoles> choose()
    {
        Result<void> done = takeNamed();
        if (done) {
            recogniseSides();
            done = takeTogether();
        }
        if (done) {
            done = m_hasLabel ? Result<void>() : recogniseLabel();
        }
        if (!done) {
            return done.error();
        }
        leaveOutUseless();
        if (m_chosen.learnt().empty()) {
            return error(GOSSIP_TEXT("%1: no column is left to learn from; left out or of no use are %2"),
                         {m_source, listed(m_table.columns)});
        }
        return std::move(m_chosen);
    }

private:
    Result<Place> columnCalled(const std::string& name, const char* key) const;
    Result<void> takeNamed();
    Result<void> takeTogether();
    void recogniseSides();
    Result<void> recogniseLabel();
    void leaveOutUseless();

    void take(std::size_t column, Role role)
    {
        m_chosen.roles[column] = role;
        m_taken[column] = true;
    }
    void takeLabel(std::size_t column)
    {
        m_chosen.label = column;
        m_hasLabel = true;
        take(column, Role::label);
    }
    void tell(Concern::Kind kind, Message text) { m_chosen.concerns.push_back({kind, false, std::move(text)}); }

    const CsvTable& m_table;
    const std::string& m_source;
    const DatasetSpec& m_spec;
    std::vector<bool> m_taken;  ///< its role is settled
    bool m_hasLabel = false;
    ColumnRoles m_chosen;
};

/// Nothing for an empty name.
Result<Place> RoleChooser::columnCalled(const std::string& name, const char* key) const
{
    const Place column = m_table.columnNamed(name);
    if (!column && !name.empty()) {
        return error(GOSSIP_TEXT("%1: there is no column \"%2\" in %3; there are %4"),
                     {key, name, m_source, listed(m_table.columns)});
    }
    return column;
}

Result<void> RoleChooser::takeNamed()
{
    const ImportSpec& how = m_spec.import;
    for (const std::string& name : how.leaveOut) {
        const Result<Place> column = columnCalled(name, "dataset.import.leave_out");
        if (!column) {
            return column.error();
        }
        take(**column, Role::leftOut);
    }
    for (const auto& [name, key, place, role] :
         {std::tuple(&how.groupColumn, "dataset.import.group_column", &m_chosen.group, Role::group),
          std::tuple(&how.splitColumn, "dataset.import.split_column", &m_chosen.split, Role::split)}) {
        const Result<Place> column = columnCalled(*name, key);
        if (!column) {
            return column.error();
        }
        if (*column) {
            *place = *column;
            take(**column, role);
        }
    }
    const Result<Place> label = columnCalled(how.labelColumn, "dataset.import.label_column");
    if (!label) {
        return label.error();
    }
    if (*label) {
        takeLabel(**label);
    }
    return {};
}

/// Columns for plants and for the parts of the split, by their names.
void RoleChooser::recogniseSides()
{
    constexpr std::size_t kMostGroupValues = 64;
    constexpr std::size_t kParts = 3;
    for (std::size_t column = 0; column < m_taken.size(); ++column) {
        const ColumnFacts& facts = m_chosen.facts[column];
        const auto isCalled = [&](ColumnWord word) { return fit(m_table.columns[column], word) == 2; };
        if (m_taken[column] || facts.distinct < 2) {
            continue;
        }
        if (!m_chosen.group && facts.distinct <= kMostGroupValues && facts.missing == 0 &&
            isCalled(ColumnWord::group)) {
            m_chosen.group = column;
            take(column, Role::group);
            tell(Concern::Kind::assumed, {GOSSIP_TEXT("The column \"%1\" is taken for the plant that a row comes from"),
                                          {m_table.columns[column]}});
        } else if (!m_chosen.split && facts.distinct <= kParts && !facts.isNumber && isCalled(ColumnWord::split)) {
            m_chosen.split = column;
            take(column, Role::split);
        }
    }
}

/// For a split by group: the column that the scenario names, or else the plants.
Result<void> RoleChooser::takeTogether()
{
    if (m_spec.split.kind != SplitKind::group) {
        return {};
    }
    const Result<Place> column = columnCalled(m_spec.split.pattern, "dataset.split.pattern");
    if (!column) {
        return column.error();
    }
    m_chosen.together = *column ? *column : m_chosen.group;
    if (!m_chosen.together) {
        return error(
            GOSSIP_TEXT("dataset.split.pattern: name the column whose rows must stay on one side together, such as "
                        "that of the lot; there are %1"),
            {listed(m_table.columns)});
    }
    if (*column) {
        take(**column, Role::group);
    }
    return {};
}

/// The last column that is called so, or else the last one with few values.
Result<void> RoleChooser::recogniseLabel()
{
    Place best;
    int bestFit = -1;
    for (std::size_t column = 0; column < m_taken.size(); ++column) {
        const ColumnFacts& facts = m_chosen.facts[column];
        const int fits = fit(m_table.columns[column], ColumnWord::label);
        const std::size_t most = fits > 0 && !facts.isNumber ? kMostTableClasses : kFewClasses;
        const bool isPossible =
            !m_taken[column] && facts.distinct >= 2 && facts.distinct <= most && !facts.isIdentifier();
        if (isPossible && fits >= bestFit) {
            best = column;
            bestFit = fits;
        }
    }
    if (!best) {
        return error(
            GOSSIP_TEXT("%1: no column looks like a class. Name it in dataset.import.label_column; there are %2"),
            {m_source, listed(m_table.columns)});
    }
    takeLabel(*best);
    tell(Concern::Kind::assumed,
         {GOSSIP_TEXT("The column \"%1\" is taken for the class; dataset.import.label_column can name another"),
          {m_table.columns[*best]}});
    return {};
}

/// What identifies a row tells nothing about the next one; what is the same everywhere tells nothing at all.
void RoleChooser::leaveOutUseless()
{
    std::vector<std::string> constant;
    for (std::size_t column = 0; column < m_taken.size(); ++column) {
        if (m_taken[column]) {
            continue;
        }
        const std::string& name = m_table.columns[column];
        const ColumnFacts& facts = m_chosen.facts[column];
        const bool isSerial = facts.isNumber && facts.distinct == facts.filled && facts.filled > kFewClasses &&
                              fit(name, ColumnWord::identifier) > 0;
        if (facts.distinct < 2) {
            constant.push_back(name);
        } else if (facts.isCounter) {
            tell(Concern::Kind::rowNumber,
                 {GOSSIP_TEXT("The column \"%1\" only counts the rows; it is left out"), {name}});
        } else if (facts.isIdentifier() || isSerial) {
            tell(Concern::Kind::rowNumber,
                 {GOSSIP_TEXT("Nearly every row has its own value in the column \"%1\"; it is left out"), {name}});
        } else {
            continue;
        }
        take(column, Role::leftOut);
    }
    if (!constant.empty()) {
        tell(Concern::Kind::assumed,
             {GOSSIP_TEXT("Left out, as every row says the same there: %1"), {listed(constant)}});
    }
}

}  // namespace

std::vector<std::size_t> ColumnRoles::learnt() const
{
    std::vector<std::size_t> columns;
    for (std::size_t column = 0; column < roles.size(); ++column) {
        if (roles[column] == Role::number || roles[column] == Role::category) {
            columns.push_back(column);
        }
    }
    return columns;
}

Result<ColumnRoles> chooseRoles(const CsvTable& table, const std::string& source, const DatasetSpec& spec)
{
    return RoleChooser(table, source, spec).choose();
}

}  // namespace gossip::datasets
