// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/column_roles.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/column_summary.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/text/string_utils.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxSites = 64;
constexpr std::size_t kMaxChoices = 4;

struct RoleSetting {
    const char* key;
    std::string ImportSpec::*member;
    Column::Role role;
};

constexpr auto kRoleSettings =
    std::to_array<RoleSetting>({{"split_column", &ImportSpec::splitColumn, Column::Role::split},
                                {"site_column", &ImportSpec::siteColumn, Column::Role::site},
                                {"part_column", &ImportSpec::partColumn, Column::Role::part},
                                {"product_column", &ImportSpec::productColumn, Column::Role::product},
                                {"label_column", &ImportSpec::labelColumn, Column::Role::label}});

/// Implements chooseColumnRoles(). Each object can be used once.
class RoleChooser {
public:
    RoleChooser(const TableRows& rows, const ImportSpec& options) : m_rows(rows), m_options(options)
    {
        for (std::size_t column = 0; column < rows.columns().size(); ++column) {
            m_roles.columns.push_back({rows.columns()[column]});
            m_open.push_back(column);
        }
    }

    ColumnRoles choose()
    {
        summarize(std::nullopt);
        applySettings();
        proposeSplit();
        proposeSite();
        proposeLabel();
        // Rows without a class, such as units and footers, must not decide what a column holds.
        summarize(m_roles.find(Role::label));
        propose(m_options.partColumn, Role::part, [this](std::size_t column) { return isLot(column); });
        proposeProduct();
        proposePart();
        for (std::size_t column = 0; column < m_cells.size(); ++column) {
            finish(column);
        }
        offerSiteColumns();
        return std::move(m_roles);
    }

private:
    using Role = Column::Role;

    [[nodiscard]] const std::string& nameOf(std::size_t column) const { return m_rows.columns()[column]; }
    [[nodiscard]] WordMatch match(std::size_t column, ColumnWord word) const
    {
        return matchColumnName(nameOf(column), word);
    }
    [[nodiscard]] bool isIn(const std::vector<std::string>& names, std::size_t column) const
    {
        return std::ranges::count(names, nameOf(column)) > 0;
    }
    [[nodiscard]] bool hasListedCategories(std::size_t column) const
    {
        return std::ranges::any_of(m_options.categories,
                                   [&](const auto& each) { return each.first == nameOf(column); });
    }
    [[nodiscard]] bool names(std::size_t column, ColumnWord word) const;
    [[nodiscard]] bool holdsNames(std::size_t column) const;
    [[nodiscard]] bool isIdentifier(std::size_t column) const;
    [[nodiscard]] bool isLot(std::size_t column) const;
    [[nodiscard]] bool mayBePart(std::size_t column) const;
    [[nodiscard]] double separation(std::size_t column) const;
    [[nodiscard]] bool isTime(std::size_t column) const;
    [[nodiscard]] LocalizedText reasonToSkip(std::size_t column) const;

    void assign(std::size_t column, Role role)
    {
        m_roles.columns[column].role = role;
        std::erase(m_open, column);
    }
    /// Gives \p role to the first open column that fits, if \p setting leaves the role open.
    std::optional<std::size_t> propose(const std::string& setting, Role role,
                                       const std::function<bool(std::size_t)>& fits);
    void summarize(std::optional<std::size_t> label);
    void applySettings();
    void proposeSplit();
    void proposeSite();
    void proposeLabel();
    void proposeProduct();
    void proposePart();
    void finish(std::size_t column);
    void offerSiteColumns();

    const TableRows& m_rows;
    const ImportSpec& m_options;
    std::vector<std::size_t> m_used;  ///< The rows that are summarized.
    std::vector<CellSummary> m_cells;
    std::vector<std::size_t> m_open;  ///< The columns that the rules may still give a role.
    ColumnRoles m_roles;
};

void RoleChooser::summarize(std::optional<std::size_t> label)
{
    m_used.clear();
    for (std::size_t row = 0; row < m_rows.count(); ++row) {
        if (m_rows.problemOf(row).text.empty() && !(label && isBlank(m_rows.cell(row, *label)))) {
            m_used.push_back(row);
        }
    }
    if (m_cells.empty() || m_used.size() < m_rows.count()) {
        m_cells.clear();
        for (std::size_t column = 0; column < m_rows.columns().size(); ++column) {
            m_cells.push_back(summarizeCells(m_rows, m_used, column));
        }
    }
}

void RoleChooser::applySettings()
{
    for (std::size_t column = 0; column < m_cells.size(); ++column) {
        if (isIn(m_options.leaveOut, column)) {
            assign(column, Role::unused);
        } else if (isIn(m_options.columns, column) || hasListedCategories(column) ||
                   (isIn(m_options.confirmed, column) && !isLot(column))) {
            assign(column, Role::number);
        }
        for (const RoleSetting& setting : kRoleSettings) {
            if (m_options.*setting.member == nameOf(column)) {
                assign(column, setting.role);
            }
        }
    }
}

std::optional<std::size_t> RoleChooser::propose(const std::string& setting, Role role,
                                                const std::function<bool(std::size_t)>& fits)
{
    const auto found = setting.empty() ? std::ranges::find_if(m_open, fits) : m_open.end();
    if (found == m_open.end()) {
        return std::nullopt;
    }
    const std::size_t column = *found;
    assign(column, role);
    return column;
}

void RoleChooser::proposeSplit()
{
    propose(m_options.splitColumn, Role::split, [this](std::size_t column) {
        const CellSummary& cells = m_cells[column];
        return cells.distinct > 1 &&
               (2 * cells.splitNames > cells.filled || match(column, ColumnWord::split) == WordMatch::whole);
    });
}

void RoleChooser::proposeSite()
{
    const auto site = propose(m_options.siteColumn, Role::site, [this](std::size_t column) {
        const CellSummary& cells = m_cells[column];
        const WordMatch name = match(column, ColumnWord::site);
        const bool hasFewValues = cells.distinct <= kMaxSites && !cells.hasFractions;
        return m_options.filesAreSites != Answer::yes && name != WordMatch::none && cells.distinct > 1 && hasFewValues;
    });
    if (site && match(*site, ColumnWord::site) != WordMatch::whole) {
        m_roles.questions.push_back(
            {Question::Kind::sites,
             {GOSSIP_TEXT("Does the column \"%1\" name the site?"), {nameOf(*site)}},
             {GOSSIP_TEXT("Each site trains on its own rows. Without sites, only one model is trained."), {}},
             {{{GOSSIP_TEXT("Yes"), {}}, {tableSetting("site_column", nameOf(*site))}},
              {{GOSSIP_TEXT("No"), {}}, {tableSetting("site_column", kNone)}}}});
    }
}

void RoleChooser::proposeLabel()
{
    std::vector<std::size_t> candidates(m_open.rbegin(), m_open.rend());
    std::erase_if(candidates, [this](std::size_t column) {
        const CellSummary& cells = m_cells[column];
        const bool hasFewValues =
            cells.distinct > 1 && cells.distinct <= kMaxCategories && !cells.hasFractions && !cells.isDate();
        return !hasFewValues && match(column, ColumnWord::label) != WordMatch::whole;
    });
    if (!m_options.labelColumn.empty() || candidates.empty()) {
        return;
    }
    const auto evidence = [this](std::size_t column) { return match(column, ColumnWord::label); };
    std::ranges::stable_sort(candidates, std::greater<>(), evidence);
    assign(candidates.front(), Role::label);
    if (candidates.size() == 1 || std::ranges::count(candidates, WordMatch::whole, evidence) == 1) {
        return;
    }
    Question question{Question::Kind::classes,
                      {GOSSIP_TEXT("Which column holds the class?"), {}},
                      {GOSSIP_TEXT("The model learns to predict this column from the others."), {}},
                      {}};
    question.isSafe = evidence(candidates.front()) == WordMatch::last && evidence(candidates[1]) == WordMatch::none;
    candidates.resize(std::min(candidates.size(), kMaxChoices));
    for (const std::size_t column : candidates) {
        question.choices.push_back({{"%1", {nameOf(column)}}, {tableSetting("label_column", nameOf(column))}});
    }
    m_roles.questions.insert(m_roles.questions.begin(), std::move(question));
}

/// Recognizes "machine", "machine no" and "molding machine", but no numbers such as "time in machine".
bool RoleChooser::names(std::size_t column, ColumnWord word) const
{
    const WordMatch found = match(column, word);
    const bool isCoded =
        std::max(match(column, ColumnWord::identifier), match(column, ColumnWord::code)) >= WordMatch::last;
    return found == WordMatch::whole || (found != WordMatch::none && isCoded) ||
           (found == WordMatch::last && !m_cells[column].isNumeric());
}

bool RoleChooser::holdsNames(std::size_t column) const
{
    constexpr std::array kWords{ColumnWord::product, ColumnWord::kind, ColumnWord::identifier};
    const bool isCode =
        match(column, ColumnWord::code) >= WordMatch::last && m_cells[column].distinct <= kMaxCategories;
    const bool isNamed =
        isCode || isLot(column) || std::ranges::any_of(kWords, [&](ColumnWord word) { return names(column, word); });
    return !m_cells[column].isNumeric() || (isNamed && !m_cells[column].hasFractions);
}

/// Recognizes "job no", and also "job number" and "job code" if they have too many values for a category.
bool RoleChooser::isIdentifier(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    const bool hasManyNumbers = cells.isNumeric() && cells.distinct > kMaxCategories;
    return match(column, ColumnWord::identifier) >= WordMatch::last ||
           (hasManyNumbers && match(column, ColumnWord::code) >= WordMatch::last);
}

bool RoleChooser::isLot(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    return (names(column, ColumnWord::lot) || match(column, ColumnWord::lot) == WordMatch::last) &&
           !names(column, ColumnWord::kind) && cells.distinct > 1 && cells.hasRepeats() && !cells.hasFractions;
}

bool RoleChooser::mayBePart(std::size_t column) const
{
    constexpr std::size_t kMinParts = 10;
    constexpr std::size_t kMinRuns = 5;
    const CellSummary& cells = m_cells[column];
    const bool isNamed = match(column, ColumnWord::part) >= WordMatch::last || isIdentifier(column);
    const bool hasManyValues = cells.isFreeText() && cells.distinct > kMaxCategories && !cells.isDate();
    // A name that never returns tells nothing about new rows.
    const bool neverReturns = cells.runs == cells.distinct && cells.runs >= kMinRuns && holdsNames(column) &&
                              !cells.isDate() && match(column, ColumnWord::label) == WordMatch::none;
    return (neverReturns || ((isNamed || hasManyValues) && cells.distinct >= kMinParts)) && cells.hasRepeats() &&
           !cells.hasFractions && !names(column, ColumnWord::kind);
}

/// Returns the largest share of a measurement's variance within the sites that the column explains. It is 0 if the
/// values come with one class each, as those of a part or of a kind of defect do.
double RoleChooser::separation(std::size_t column) const
{
    std::set<std::array<std::string_view, 2>> pairs;
    for (const std::size_t row : m_used) {
        pairs.insert({m_rows.cell(row, column), m_rows.cell(row, m_roles.find(Role::label).value_or(column))});
    }
    const std::size_t values = m_cells[column].distinct;
    const std::vector site(m_roles.find(Role::site) ? 1 : 0, m_roles.find(Role::site).value_or(0));
    std::vector both = site;
    both.push_back(column);
    double best = 0.0;
    for (std::size_t other = 0; other < m_cells.size() && 4 * pairs.size() > 5 * values; ++other) {
        if (m_roles.columns[other].role == Role::number && m_cells[other].distinct > 2 * values && !holdsNames(other) &&
            reasonToSkip(other).text.empty()) {
            best = std::fmax(best, 1.0 - varianceWithin(m_rows, m_used, other, both) /
                                             varianceWithin(m_rows, m_used, other, site));
        }
    }
    return best;
}

void RoleChooser::proposeProduct()
{
    constexpr std::size_t kMaxUnnamedCodes = 12;
    int trials = 8;  // Each takes a pass over the table.
    std::pair best{0.0, std::size_t{0}};
    for (std::size_t column = 0; column < m_cells.size() && m_options.productColumn.empty(); ++column) {
        const CellSummary& cells = m_cells[column];
        // Several PCs share listed columns, and must come to the same roles whatever their rows are.
        const bool fits = m_options.columns.empty()
                              ? cells.distinct > 1 && cells.distinct <= kMaxProducts &&
                                    4 * cells.distinct <= cells.filled && 10 * cells.filled >= 9 * m_used.size() &&
                                    !isTime(column) && !isLot(column)
                              : hasListedCategories(column);
        if (!fits || m_roles.columns[column].role != Role::number) {
            continue;
        }
        if (names(column, ColumnWord::product)) {
            best = std::max(best, {m_options.columns.empty() ? double(cells.distinct) : 1.0, column});
        } else if (m_options.columns.empty() && best.first < 1.0 &&
                   (holdsNames(column) || cells.distinct <= kMaxUnnamedCodes) && trials-- > 0) {
            const double share = separation(column);
            const double needed = holdsNames(column) && !mayBePart(column) ? 1.0 / 3.0 : 0.9;
            best = share < needed ? best : std::max(best, {share, column});
        }
    }
    if (best.first > 0.0) {
        m_roles.columns[best.second].role = Role::product;  // It stays open, because it could also name the site.
    }
}

void RoleChooser::proposePart()
{
    if (!m_roles.find(Role::part)) {
        propose(m_options.partColumn, Role::part, [this](std::size_t column) {
            return m_roles.columns[column].role == Role::number && mayBePart(column);
        });
    }
    if (const auto part = m_roles.find(Role::part); part && m_options.partColumn.empty()) {
        m_roles.questions.push_back(
            {Question::Kind::part,
             {GOSSIP_TEXT("Does the column \"%1\" name the part or lot?"), {nameOf(*part)}},
             {GOSSIP_TEXT(
                  "Its values repeat. The rows of one part must stay in one split, or the test result is too good."),
              {}},
             {{{GOSSIP_TEXT("Yes"), {}}, {tableSetting("part_column", nameOf(*part))}},
              {{GOSSIP_TEXT("No"), {}}, {tableSetting("part_column", kNone)}}},
             true});
    }
}

bool RoleChooser::isTime(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    const bool isCalledDate = match(column, ColumnWord::date) >= WordMatch::last;
    // A duration has the same names as a point in time, but it does not keep rising.
    const bool isRisingTime = match(column, ColumnWord::time) != WordMatch::none && 10 * cells.rises > 9 * cells.filled;
    return cells.isDate() || isCalledDate || isRisingTime;
}

LocalizedText RoleChooser::reasonToSkip(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    const bool hasManyValues =
        !cells.hasRepeats() || (cells.distinct > kMaxCategories && !names(column, ColumnWord::kind));
    const bool isNumbered = isIdentifier(column) || names(column, ColumnWord::lot);
    const bool isSerial = (isNumbered && hasManyValues && !cells.hasFractions) || isLot(column);
    // A column with one value and blanks, such as a check mark, still tells the rows apart.
    const bool isConstant =
        cells.distinct == 0 ||
        (cells.distinct == 1 && cells.filled >= m_cells[m_roles.find(Role::label).value_or(column)].filled);
    if (isConstant) {
        return {GOSSIP_TEXT("it is the same in all rows"), {}};
    }
    if (isTime(column)) {
        return {GOSSIP_TEXT("it holds dates or times"), {}};
    }
    if (cells.isRowCounter()) {
        return {GOSSIP_TEXT("it counts the rows"), {}};
    }
    if (isSerial || cells.isFreeText()) {
        return {GOSSIP_TEXT("it holds identifiers or free text"), {}};
    }
    return {};
}

void RoleChooser::finish(std::size_t column)
{
    Column& chosen = m_roles.columns[column];
    const CellSummary& cells = m_cells[column];
    if (m_roles.timeColumn.empty() && cells.distinct > 1 && isTime(column)) {
        m_roles.timeColumn = chosen.name;
    }
    if (chosen.role != Role::number) {
        return;
    }
    if (!m_options.columns.empty() && !isIn(m_options.columns, column)) {
        chosen.role = Role::unused;
        return;
    }
    if (std::ranges::count(m_open, column) > 0 && !isIn(m_options.confirmed, column)) {
        chosen.reason = reasonToSkip(column);
    }
    if (!chosen.reason.text.empty()) {
        chosen.role = Role::unused;
    } else if (hasListedCategories(column) ||
               (cells.filled > 0 && (m_options.columns.empty() ? holdsNames(column) : !cells.isNumeric()))) {
        chosen.role = Role::category;
    }
}

void RoleChooser::offerSiteColumns()
{
    Question question{Question::Kind::sites,
                      {GOSSIP_TEXT("Does a column name the site?"), {}},
                      {GOSSIP_TEXT("Each site trains on its own rows. Without sites, only one model is trained."), {}},
                      {{{GOSSIP_TEXT("No such column"), {}}, {tableSetting("site_column", kNone)}}}};
    question.isSafe = true;
    for (const std::size_t column : m_open) {
        const std::size_t values = m_cells[column].distinct;
        const Role role = m_roles.columns[column].role;
        if ((role == Role::category || (role == Role::product && !names(column, ColumnWord::product))) && values > 1 &&
            values <= kMaxSites && question.choices.size() <= kMaxChoices) {
            question.choices.push_back({{"%1", {nameOf(column)}}, {tableSetting("site_column", nameOf(column))}});
        }
    }
    const bool isOpen = m_options.siteColumn.empty() && m_options.filesAreSites != Answer::yes;
    if (isOpen && !m_roles.find(Role::site) && question.choices.size() > 1) {
        m_roles.questions.push_back(std::move(question));
    }
}

/// Returns each column name that the settings have, with its key.
std::vector<std::pair<const char*, std::string>> columnsNamedIn(const ImportSpec& options)
{
    std::vector<std::pair<const char*, std::string>> named;
    for (const RoleSetting& setting : kRoleSettings) {
        if (const std::string& name = options.*setting.member; !name.empty() && name != kNone) {
            named.emplace_back(setting.key, name);
        }
    }
    for (const auto& [key, names] :
         {std::pair("leave_out", &options.leaveOut), std::pair("confirmed", &options.confirmed),
          std::pair("columns", &options.columns)}) {
        for (const std::string& name : *names) {
            named.emplace_back(key, name);
        }
    }
    for (const auto& each : options.categories) {
        named.emplace_back("categories", each.first);
    }
    for (const auto& each : options.fill) {
        named.emplace_back("fill", each.first);
    }
    return named;
}

}  // namespace

std::optional<std::size_t> ColumnRoles::find(Column::Role role) const
{
    const auto found = std::ranges::find(columns, role, &Column::role);
    return found == columns.end() ? std::nullopt : std::optional(std::size_t(found - columns.begin()));
}

std::vector<std::size_t> ColumnRoles::features(const ImportSpec& options) const
{
    std::vector<std::size_t> indices;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        if (columns[column].isInput()) {
            indices.push_back(column);
        }
    }
    std::ranges::stable_sort(
        indices, {}, [&](std::size_t column) { return std::ranges::find(options.columns, columns[column].name); });
    return indices;
}

ColumnRoles chooseColumnRoles(const TableRows& rows, const ImportSpec& options)
{
    return RoleChooser(rows, options).choose();
}

Result<void> checkColumnRoles(const TableRows& rows, const ColumnRoles& roles, const ImportSpec& options)
{
    const TableFile& file = rows.firstFile();
    for (const auto& [key, name] : columnsNamedIn(options)) {
        if (!file.table.columnNamed(name)) {
            return error(GOSSIP_TEXT("%1: there is no column \"%2\" in %3; the columns are %4"),
                         {std::string("dataset.import.") + key, name, file.name, formatNameList(rows.columns())});
        }
    }
    for (const RoleSetting& setting : kRoleSettings) {
        if (const std::string& name = options.*setting.member;
            file.table.columnNamed(name) && !roles.find(setting.role)) {
            return error(GOSSIP_TEXT("The column \"%1\" has two roles. Choose another one for dataset.import.%2"),
                         {name, setting.key});
        }
    }
    if (!roles.find(Column::Role::label)) {
        return error(GOSSIP_TEXT("%1: no column seems to hold classes. Choose one of %2 as the class column "
                                 "(dataset.import.label_column)"),
                     {file.name, formatNameList(rows.columns())});
    }
    if (roles.features(options).empty()) {
        return error(GOSSIP_TEXT("%1: no feature columns are left; these are excluded or unusable: %2"),
                     {file.name, formatNameList(rows.columns())});
    }
    return {};
}

std::string tableSetting(const char* key, const std::string& value)
{
    // As JSON, a name with brackets or quotation marks is read back unchanged.
    return std::string("dataset.import.") + key + '=' +
           nlohmann::json(value).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string tableListSetting(const char* key, const std::vector<std::string>& values)
{
    return std::string("dataset.import.") + key + '=' + nlohmann::json(values).dump();
}

}  // namespace gossip::datasets
