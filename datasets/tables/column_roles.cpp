// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/column_roles.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/column_summary.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/list_search.h"
#include "engine/core/text/string_utils.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <set>
#include <span>
#include <tuple>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxSites = 64;
constexpr std::size_t kMaxChoices = 4;  ///< The number of columns that a question offers.

/// A key under `dataset.import` that names the column for a role.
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
/// Every column begins as Role::number, which until settleInputRole() only means that it has no other role yet.
class RoleChooser {
public:
    RoleChooser(const TableRows& rows, const ImportSpec& options) : m_rows(rows), m_options(options)
    {
        for (std::size_t column = 0; column < rows.columns().size(); ++column) {
            m_roles.columns.push_back({rows.columns()[column]});
            m_open.push_back(column);
        }
    }

    Result<ColumnRoles> choose(const LoadProgress& progress)
    {
        GOSSIP_TRY(summarize(/*label=*/std::nullopt, progressSubrange(progress, 0.0, 0.5)));
        applySettings();
        leaveOutRemarks();
        proposeSplit();
        proposeSite();
        proposeLabel();
        // Rows without a class, such as units and footers, must not decide what a column holds.
        GOSSIP_TRY(summarize(m_roles.find(Role::label), progressSubrange(progress, 0.5, 1.0)));
        propose(m_options.partColumn, Role::part, [this](std::size_t column) { return isLot(column); });
        proposeProduct();
        proposePart();
        for (std::size_t column = 0; column < m_cells.size(); ++column) {
            settleInputRole(column);
            if (!m_roles.hasTimeColumn && m_cells[column].distinct > 1 && isTime(column)) {
                m_roles.hasTimeColumn = true;
            }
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
        return std::ranges::find(names, nameOf(column)) != names.end();
    }
    [[nodiscard]] bool hasListedCategories(std::size_t column) const
    {
        return std::ranges::any_of(m_options.categories,
                                   [&](const auto& each) { return each.first == nameOf(column); });
    }
    /// Returns true if the column's name is, or ends in, one of the usual words.
    [[nodiscard]] bool nameEndsIn(std::size_t column, ColumnWord word) const
    {
        return match(column, word) >= WordMatch::last;
    }
    /// Returns true if the settings list the inputs. Several PCs can then share them, and must arrive at the same roles
    /// whatever their rows are.
    [[nodiscard]] bool hasListedInputs() const { return !m_options.columns.empty(); }
    [[nodiscard]] bool isOpen(std::size_t column) const { return std::ranges::find(m_open, column) != m_open.end(); }
    [[nodiscard]] bool identifies(std::size_t column, ColumnWord word) const;
    [[nodiscard]] bool holdsNames(std::size_t column) const;
    [[nodiscard]] bool isIdentifier(std::size_t column) const;
    [[nodiscard]] bool isLot(std::size_t column) const;
    [[nodiscard]] bool mayBePart(std::size_t column) const;
    [[nodiscard]] bool mayBeProduct(std::size_t column) const;
    [[nodiscard]] bool mayBeSite(std::size_t column) const;
    [[nodiscard]] bool isCategory(std::size_t column) const;
    [[nodiscard]] bool isConstant(std::size_t column) const;
    [[nodiscard]] bool followsTheClass(std::size_t column) const;
    [[nodiscard]] double explainedVarianceShare(std::size_t column) const;
    [[nodiscard]] double scoreAsUnnamedProduct(std::size_t column) const;
    [[nodiscard]] bool isMostlyFilled(std::size_t column) const
    {
        return 10 * m_cells[column].filled >= 9 * m_used.size();
    }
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
    /// Summarizes the columns over the rows that have no problem and, if \p label is given, a class in that column.
    Result<void> summarize(std::optional<std::size_t> label, const LoadProgress& progress);
    void applySettings();
    void leaveOutRemarks();
    void proposeSplit();
    void proposeSite();
    void proposeLabel();
    void proposeProduct();
    void proposePart();
    /// Decides whether a column without a special role is a number, a category or unused.
    void settleInputRole(std::size_t column);
    void offerSiteColumns();

    const TableRows& m_rows;
    const ImportSpec& m_options;
    std::vector<std::size_t> m_used;   ///< The rows that are summarized.
    std::vector<CellSummary> m_cells;  ///< One for each column.
    std::vector<std::size_t> m_open;   ///< The columns that the rules may still give a role.
    ColumnRoles m_roles;
};

Result<void> RoleChooser::summarize(std::optional<std::size_t> label, const LoadProgress& progress)
{
    m_used.clear();
    for (std::size_t row = 0; row < m_rows.count(); ++row) {
        const bool lacksClass = label && isBlank(m_rows.cell(row, *label));
        if (!m_rows.hasProblem(row) && !lacksClass) {
            m_used.push_back(row);
        }
    }
    // The second call can only drop rows. If it still uses all of them, so did the first.
    const bool isUpToDate = !m_cells.empty() && m_used.size() == m_rows.count();
    if (isUpToDate) {
        return {};
    }
    m_cells.clear();
    for (std::size_t column = 0; column < m_rows.columns().size(); ++column) {
        GOSSIP_TRY(reportProgress(progress, double(column) / double(m_rows.columns().size())));
        m_cells.push_back(summarizeCells(m_rows, m_used, column));
    }
    return {};
}

void RoleChooser::applySettings()
{
    for (std::size_t column = 0; column < m_cells.size(); ++column) {
        const bool isListedInput = isIn(m_options.columns, column) || hasListedCategories(column);
        // A lot column stays open even if it is confirmed, so that it can still become the part column.
        const bool isConfirmedInput = isIn(m_options.confirmed, column) && !isLot(column);
        if (isIn(m_options.leaveOut, column)) {
            assign(column, Role::unused);
        } else if (isListedInput || isConfirmedInput) {
            assign(column, Role::number);  // settleInputRole() may still make it a category.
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
    if (!setting.empty()) {
        return std::nullopt;
    }
    const auto found = std::ranges::find_if(m_open, fits);
    if (found == m_open.end()) {
        return std::nullopt;
    }
    const std::size_t column = *found;
    assign(column, role);
    return column;
}

/// Remarks are often written after the inspection, so they would give the class away.
void RoleChooser::leaveOutRemarks()
{
    for (std::size_t column = 0; column < m_cells.size(); ++column) {
        const CellSummary& cells = m_cells[column];
        const bool isClassInDisguise = cells.hasVerdicts && isMostlyFilled(column);
        if (isOpen(column) && nameEndsIn(column, ColumnWord::remark) && !cells.isNumeric() && !isClassInDisguise) {
            assign(column, Role::unused);
            m_roles.columns[column].reason.text = kRemarksReason;
        }
    }
}

void RoleChooser::proposeSplit()
{
    propose(m_options.splitColumn, Role::split, [this](std::size_t column) {
        const CellSummary& cells = m_cells[column];
        const bool holdsSplitNames = 2 * cells.splitNames > cells.filled;
        const bool isCalledSplit = match(column, ColumnWord::split) == WordMatch::whole;
        return cells.distinct > 1 && (holdsSplitNames || isCalledSplit);
    });
}

void RoleChooser::proposeSite()
{
    if (m_options.filesAreSites == Answer::yes) {
        return;
    }
    const auto site = propose(m_options.siteColumn, Role::site, [this](std::size_t column) {
        const CellSummary& cells = m_cells[column];
        const bool hasFewValues = cells.distinct > 1 && cells.distinct <= kMaxSites && !cells.hasFractions;
        return hasFewValues && match(column, ColumnWord::site) != WordMatch::none;
    });
    if (site && match(*site, ColumnWord::site) != WordMatch::whole) {
        m_roles.questions.push_back(
            {.kind = Question::Kind::sites,
             .text = {GOSSIP_TEXT("Does the column \"%1\" name the site?"), {nameOf(*site)}},
             .detail = {GOSSIP_TEXT("Each site trains on its own rows. Without sites, only one model is trained."), {}},
             .choices =
                 yesOrNoChoices(tableSetting("site_column", nameOf(*site)), tableSetting("site_column", kNone))});
    }
}

void RoleChooser::proposeLabel()
{
    if (!m_options.labelColumn.empty()) {
        return;
    }
    // The order is reversed, so that the last column wins among those with equally good names.
    std::vector<std::size_t> candidates(m_open.rbegin(), m_open.rend());
    std::erase_if(candidates, [this](std::size_t column) {
        const CellSummary& cells = m_cells[column];
        const bool hasFewValues =
            cells.distinct > 1 && cells.distinct <= kMaxCategories && !cells.hasFractions && !cells.isDate();
        return !hasFewValues && match(column, ColumnWord::label) != WordMatch::whole;
    });
    if (candidates.empty()) {
        return;
    }
    const auto evidence = [this](std::size_t column) { return match(column, ColumnWord::label); };
    const auto isNamed = [&](std::size_t column) { return evidence(column) >= WordMatch::last; };
    const auto hasVerdicts = [this](std::size_t column) {
        return m_cells[column].hasVerdicts && isMostlyFilled(column);
    };
    // Tuples compare from the left, so a name such as "result" counts most.
    std::ranges::stable_sort(candidates, std::greater<>(), [&](std::size_t column) {
        const bool hasClearName = evidence(column) == WordMatch::whole;
        return std::tuple(hasClearName, isNamed(column), hasVerdicts(column), isMostlyFilled(column), evidence(column));
    });
    assign(candidates.front(), Role::label);
    const bool hasOneClearName = std::ranges::count(candidates, WordMatch::whole, evidence) == 1;
    if (candidates.size() == 1 || hasOneClearName) {
        return;
    }
    Question question{.kind = Question::Kind::classColumn,
                      .text = {GOSSIP_TEXT("Which column holds the class?"), {}},
                      .detail = {GOSSIP_TEXT("The model learns to predict this column from the others."), {}},
                      .choices = {}};
    const auto hasNoLabelWord = [&](std::size_t column) { return evidence(column) == WordMatch::none; };
    const std::span others = std::span(candidates).subspan(1);
    const bool hasOnlyVerdicts = hasVerdicts(candidates.front()) && std::ranges::none_of(others, hasVerdicts);
    question.isSafe = (isNamed(candidates.front()) || hasOnlyVerdicts) && std::ranges::all_of(others, hasNoLabelWord);
    candidates.resize(std::min(candidates.size(), kMaxChoices));
    for (const std::size_t column : candidates) {
        question.choices.push_back({{"%1", {nameOf(column)}}, {tableSetting("label_column", nameOf(column))}});
    }
    m_roles.questions.insert(m_roles.questions.begin(), std::move(question));
}

/// Returns true if the column's name says that each cell identifies a \p word, such as a machine. That holds for
/// "machine", "machine no" and "molding machine", but not for numbers such as "time in machine".
bool RoleChooser::identifies(std::size_t column, ColumnWord word) const
{
    const WordMatch found = match(column, word);
    if (found == WordMatch::none) {
        return false;
    }
    const bool endsInCodeWord = nameEndsIn(column, ColumnWord::identifier) || nameEndsIn(column, ColumnWord::code);
    if (found == WordMatch::whole || endsInCodeWord) {
        return true;
    }
    return found == WordMatch::last && !m_cells[column].isNumeric();
}

/// Returns true if the cells are names rather than quantities: text, or whole numbers under a name such as "machine
/// no".
bool RoleChooser::holdsNames(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    if (!cells.isNumeric()) {
        return true;
    }
    if (cells.hasFractions) {
        return false;
    }
    const bool isCode = nameEndsIn(column, ColumnWord::code) && cells.distinct <= kMaxCategories;
    return isCode || isLot(column) || identifies(column, ColumnWord::product) || identifies(column, ColumnWord::kind) ||
           identifies(column, ColumnWord::identifier);
}

/// Recognizes "job no", and also "job number" and "job code" if they have too many values for a category.
bool RoleChooser::isIdentifier(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    const bool hasManyNumbers = cells.isNumeric() && cells.distinct > kMaxCategories;
    return nameEndsIn(column, ColumnWord::identifier) || (hasManyNumbers && nameEndsIn(column, ColumnWord::code));
}

bool RoleChooser::isLot(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    const bool isCalledLot = identifies(column, ColumnWord::lot) || nameEndsIn(column, ColumnWord::lot);
    const bool groupsRows = cells.distinct > 1 && cells.hasRepeats() && !cells.hasFractions;
    return isCalledLot && groupsRows && !identifies(column, ColumnWord::kind);
}

bool RoleChooser::mayBePart(std::size_t column) const
{
    constexpr std::size_t kMinParts = 10;
    constexpr std::size_t kMinRuns = 5;
    const CellSummary& cells = m_cells[column];
    if (!cells.hasRepeats() || cells.hasFractions || identifies(column, ColumnWord::kind)) {
        return false;
    }
    const bool isCalledPart = nameEndsIn(column, ColumnWord::part) || isIdentifier(column);
    const bool hasManyNames = cells.isFreeText() && cells.distinct > kMaxCategories && !cells.isDate();
    if ((isCalledPart || hasManyNames) && cells.distinct >= kMinParts) {
        return true;
    }
    // If each name has one block of rows and never returns, new rows will have new names. So it is useless as an input.
    const bool neverReturns = cells.runs == cells.distinct && cells.runs >= kMinRuns;
    return neverReturns && holdsNames(column) && !cells.isDate() && match(column, ColumnWord::label) == WordMatch::none;
}

bool RoleChooser::mayBeProduct(std::size_t column) const
{
    if (m_roles.columns[column].role != Role::number) {
        return false;
    }
    if (hasListedInputs()) {
        return hasListedCategories(column);
    }
    constexpr std::size_t kMinRowsPerProduct = 4;
    const CellSummary& cells = m_cells[column];
    const bool hasFewValues =
        cells.distinct > 1 && cells.distinct <= kMaxProducts && kMinRowsPerProduct * cells.distinct <= cells.filled;
    return hasFewValues && isMostlyFilled(column) && !isTime(column) && !isLot(column);
}

/// Returns true if nearly every value comes with only one class, as the values of a part or of a defect type do.
bool RoleChooser::followsTheClass(std::size_t column) const
{
    // Without a class column, the column is compared with itself, and the result is true.
    const std::size_t label = m_roles.find(Role::label).value_or(column);
    std::set<std::array<TableColumn::Code, 2>> valueClassPairs;
    for (const std::size_t row : m_used) {
        valueClassPairs.insert({m_rows.code(row, column), m_rows.code(row, label)});
    }
    return 4 * valueClassPairs.size() <= 5 * m_cells[column].distinct;  // At most 1.25 classes per value.
}

/// Returns the largest share of a measurement's variance within the sites that the column explains.
/// That is 1 − (variance among rows of one site and one value of the column) / (variance among rows of one site).
double RoleChooser::explainedVarianceShare(std::size_t column) const
{
    std::vector<std::size_t> bySite;
    if (const std::optional<std::size_t> site = m_roles.find(Role::site)) {
        bySite.push_back(*site);
    }
    std::vector<std::size_t> bySiteAndColumn = bySite;
    bySiteAndColumn.push_back(column);
    double best = 0.0;
    for (std::size_t other = 0; other < m_cells.size(); ++other) {
        const bool hasMoreValues = m_cells[other].distinct > 2 * m_cells[column].distinct;
        if (m_roles.columns[other].role != Role::number || !hasMoreValues) {
            continue;
        }
        const bool isMeasurement = !holdsNames(other) && reasonToSkip(other).text.empty();
        if (isMeasurement) {
            const double unexplained = varianceWithin(m_rows, m_used, other, bySiteAndColumn);
            const double total = varianceWithin(m_rows, m_used, other, bySite);
            best = std::fmax(best, 1.0 - unexplained / total);  // Unlike std::max, this ignores NaN.
        }
    }
    return best;
}

/// Returns explainedVarianceShare() if it is large enough to suggest a product, and otherwise 0.
double RoleChooser::scoreAsUnnamedProduct(std::size_t column) const
{
    constexpr double kMinShareForNames = 1.0 / 3.0;
    constexpr double kMinShareForOthers = 0.9;  // For numbers, and for names that may be those of parts.
    // A defect type also divides the measurements into ranges. A study centers each product on its own values, so such
    // a column must not become the product.
    if (followsTheClass(column)) {
        return 0.0;
    }
    const bool holdsPlainNames = holdsNames(column) && !mayBePart(column);
    const double minShare = holdsPlainNames ? kMinShareForNames : kMinShareForOthers;
    const double share = explainedVarianceShare(column);
    if (share < minShare) {
        return 0.0;
    }
    return share;
}

/// Chooses the column with the highest score, and the last one in a tie. A column that is named like a product scores
/// 1 or more, and any other at most 1.
void RoleChooser::proposeProduct()
{
    constexpr std::size_t kMaxUnnamedCodes = 12;
    constexpr int kMaxUnnamedCandidates = 8;  // Each takes a pass over the table.
    if (!m_options.productColumn.empty()) {
        return;
    }
    int unnamedCandidates = 0;
    std::optional<std::size_t> best;
    double bestScore = 0.0;
    for (std::size_t column = 0; column < m_cells.size(); ++column) {
        if (!mayBeProduct(column)) {
            continue;
        }
        const std::size_t values = m_cells[column].distinct;
        const bool looksForUnnamed = !hasListedInputs() && bestScore < 1.0 && unnamedCandidates < kMaxUnnamedCandidates;
        double score = 0.0;
        if (identifies(column, ColumnWord::product)) {
            // Of several such columns, the one with the most values wins. With listed inputs, the choice must not
            // depend on the rows; see hasListedInputs().
            score = hasListedInputs() ? 1.0 : double(values);
        } else if (looksForUnnamed && (holdsNames(column) || values <= kMaxUnnamedCodes)) {
            ++unnamedCandidates;
            score = scoreAsUnnamedProduct(column);
        }
        if (score > 0.0 && score >= bestScore) {
            best = column;
            bestScore = score;
        }
    }
    if (best) {
        m_roles.columns[*best].role = Role::product;  // It stays open, because it could also name the site.
    }
}

void RoleChooser::proposePart()
{
    if (!m_roles.find(Role::part)) {
        propose(m_options.partColumn, Role::part, [this](std::size_t column) {
            return m_roles.columns[column].role == Role::number && mayBePart(column);
        });
    }
    const std::optional<std::size_t> part = m_roles.find(Role::part);
    if (part && m_options.partColumn.empty()) {
        m_roles.questions.push_back(
            {.kind = Question::Kind::part,
             .text = {GOSSIP_TEXT("Does the column \"%1\" name the part or lot?"), {nameOf(*part)}},
             .detail = {GOSSIP_TEXT("Its values repeat. The rows of one part must stay in one split, or the test "
                                    "result is too good."),
                        {}},
             .choices = yesOrNoChoices(tableSetting("part_column", nameOf(*part)), tableSetting("part_column", kNone)),
             .isSafe = true});
    }
}

bool RoleChooser::isTime(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    // A duration has the same names as a point in time, but it does not keep rising.
    const bool keepsRising = 10 * cells.rises > 9 * cells.filled;
    const bool isRisingTime = keepsRising && match(column, ColumnWord::time) != WordMatch::none;
    return cells.isDate() || nameEndsIn(column, ColumnWord::date) || isRisingTime;
}

bool RoleChooser::isConstant(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    // A column with one value and blanks, such as a check mark, still tells the rows apart.
    const std::size_t label = m_roles.find(Role::label).value_or(column);
    const bool hasBlanks = cells.filled < m_cells[label].filled;
    return cells.distinct == 0 || (cells.distinct == 1 && !hasBlanks);
}

/// Returns why a column should not be an input, or an empty text if it may be one.
LocalizedText RoleChooser::reasonToSkip(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    if (isConstant(column)) {
        return {GOSSIP_TEXT("it is the same in all rows"), {}};
    }
    if (isTime(column)) {
        return {GOSSIP_TEXT("it holds dates or times"), {}};
    }
    if (cells.isRowCounter()) {
        return {GOSSIP_TEXT("it counts the rows"), {}};
    }
    const bool hasManyValues =
        !cells.hasRepeats() || (cells.distinct > kMaxCategories && !identifies(column, ColumnWord::kind));
    const bool isCalledIdentifier = isIdentifier(column) || identifies(column, ColumnWord::lot);
    const bool isSerialNumber = isCalledIdentifier && hasManyValues && !cells.hasFractions;
    if (isSerialNumber || isLot(column) || cells.isFreeText()) {
        return {GOSSIP_TEXT("it holds identifiers or free text"), {}};
    }
    return {};
}

bool RoleChooser::isCategory(std::size_t column) const
{
    const CellSummary& cells = m_cells[column];
    if (hasListedCategories(column)) {
        return true;
    }
    if (cells.filled == 0) {
        return false;
    }
    if (hasListedInputs()) {
        return !cells.isNumeric();
    }
    return holdsNames(column);
}

void RoleChooser::settleInputRole(std::size_t column)
{
    Column& chosen = m_roles.columns[column];
    if (chosen.role != Role::number) {
        return;
    }
    if (hasListedInputs() && !isIn(m_options.columns, column)) {
        chosen.role = Role::unused;
        return;
    }
    if (isOpen(column) && !isIn(m_options.confirmed, column)) {
        chosen.reason = reasonToSkip(column);
    }
    if (!chosen.reason.text.empty()) {
        chosen.role = Role::unused;
    } else if (isCategory(column)) {
        chosen.role = Role::category;
    }
}

bool RoleChooser::mayBeSite(std::size_t column) const
{
    const std::size_t values = m_cells[column].distinct;
    const Role role = m_roles.columns[column].role;
    const bool isUnnamedProduct = role == Role::product && !identifies(column, ColumnWord::product);
    return (role == Role::category || isUnnamedProduct) && values > 1 && values <= kMaxSites;
}

void RoleChooser::offerSiteColumns()
{
    const bool areSitesSettled =
        !m_options.siteColumn.empty() || m_options.filesAreSites == Answer::yes || m_roles.find(Role::site).has_value();
    if (areSitesSettled) {
        return;
    }
    std::vector<Question::Choice> choices;
    for (const std::size_t column : m_open) {
        if (mayBeSite(column) && choices.size() < kMaxChoices) {
            choices.push_back({{"%1", {nameOf(column)}}, {tableSetting("site_column", nameOf(column))}});
        }
    }
    if (choices.empty()) {
        return;
    }
    const Question::Choice none{{GOSSIP_TEXT("No such column"), {}}, {tableSetting("site_column", kNone)}};
    choices.insert(choices.begin(), none);
    m_roles.questions.push_back(
        {.kind = Question::Kind::sites,
         .text = {GOSSIP_TEXT("Does a column name the site?"), {}},
         .detail = {GOSSIP_TEXT("Each site trains on its own rows. Without sites, only one model is trained."), {}},
         .choices = std::move(choices),
         .isSafe = true});
}

/// Returns each column name that the settings have, with its key.
std::vector<std::pair<const char*, std::string>> columnsNamedIn(const ImportSpec& options)
{
    std::vector<std::pair<const char*, std::string>> named;
    for (const RoleSetting& setting : kRoleSettings) {
        const std::string& name = options.*setting.member;
        if (!name.empty() && name != kNone) {
            named.emplace_back(setting.key, name);
        }
    }
    const auto addList = [&named](const char* key, const std::vector<std::string>& names) {
        for (const std::string& name : names) {
            named.emplace_back(key, name);
        }
    };
    addList("leave_out", options.leaveOut);
    addList("confirmed", options.confirmed);
    addList("columns", options.columns);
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
    return findIndex(columns, role, &Column::role);
}

std::vector<std::size_t> ColumnRoles::features(const ImportSpec& options) const
{
    std::vector<std::size_t> indices;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        if (columns[column].isInput()) {
            indices.push_back(column);
        }
    }
    const auto positionInList = [&](std::size_t column) {
        return std::ranges::find(options.columns, columns[column].name) - options.columns.begin();
    };
    std::ranges::stable_sort(indices, {}, positionInList);
    return indices;
}

Result<ColumnRoles> chooseColumnRoles(const TableRows& rows, const ImportSpec& options, const LoadProgress& progress)
{
    return RoleChooser(rows, options).choose(progress);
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
        // If the named column exists but lacks the role, a later setting has given it another one.
        const std::string& name = options.*setting.member;
        if (file.table.columnNamed(name) && !roles.find(setting.role)) {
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

std::vector<Question::Choice> yesOrNoChoices(const std::string& settingForYes, const std::string& settingForNo)
{
    return {{.label = {GOSSIP_TEXT("Yes"), {}}, .settings = {settingForYes}},
            {.label = {GOSSIP_TEXT("No"), {}}, .settings = {settingForNo}}};
}

}  // namespace gossip::datasets
