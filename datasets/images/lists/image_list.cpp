// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/lists/image_list.h"

#include "datasets/common/label_names.h"
#include "datasets/folders/name_rules.h"
#include "datasets/io/file_names.h"
#include "datasets/io/unicode_normalization.h"
#include "datasets/tables/column_summary.h"
#include "engine/core/list_search.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxListedClasses = 1000;
constexpr std::size_t kMaxListedSites = 64;
constexpr std::size_t kMinListedParts = 10;
constexpr std::size_t kMaxOfferedColumns = 5;

std::set<std::string_view> valuesOfListColumn(const CsvTable& table, std::size_t column)
{
    std::set<std::string_view> values;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        values.insert(table.cell(row, column));
    }
    values.erase("");
    return values;
}

bool hasClassWord(std::string_view name)
{
    return hasWordAmong(name, "label/class/category/result/verdict/choice/defect/ラベル/クラス/判定/分類");
}

}  // namespace

std::optional<std::size_t> findFileColumn(const ImageList& list)
{
    constexpr std::size_t kMaxTriedRows = 500;
    const std::size_t rows = list.table.rowCount();
    const std::size_t step = rows / kMaxTriedRows + 1;
    std::optional<std::size_t> best;
    std::pair<bool, std::size_t> bestRank;
    for (std::size_t column = 0; column < list.table.columns.size(); ++column) {
        std::set<std::size_t> files;
        bool hasExtension = false;  // It tells the names from a running number that happens to fit.
        for (std::size_t row = 0; row < rows; row += step) {
            const std::string_view cell = list.table.cell(row, column);
            if (const std::optional<std::size_t> file = list.finder->find(cell, list.name)) {
                files.insert(*file);
                hasExtension |= cell.find('.') != std::string_view::npos;
            }
        }
        const std::pair rank(hasExtension, files.size());
        const bool coversATenth = 10 * step * files.size() >= rows;
        if (coversATenth && rank > bestRank) {
            best = column;
            bestRank = rank;
        }
    }
    return best;
}

ListColumns::ListColumns(const ImageList& list, const ImportSpec& options) : m_list(list), m_options(options)
{
    for (const std::string& name : list.table.columns) {
        m_columns.push_back({name, Role::unused});
    }
    assignGivenRole(Role::file, options.fileColumn);
    assignGivenRole(Role::label, options.labelColumn);
    assignGivenRole(Role::site, options.siteColumn);
    assignGivenRole(Role::part, options.partColumn);
    assignGivenRole(Role::split, options.splitColumn);
    proposeByNameAndCells();
    if (options.viewPattern != kNone) {
        proposeViews();
    }
    if (options.labelColumn.empty()) {
        proposeClass();
    }
    if (options.siteColumn.empty() && !columnOf(Role::site)) {
        ask({Question::Kind::sites, {GOSSIP_TEXT("Does a column of the list name the sites?"), {}}, {}, {}},
            "site_column", repeatingColumns(2, kMaxListedSites));
    }
    if (options.partColumn.empty() && options.partPattern.empty() && !columnOf(Role::part)) {
        // A column can name the parts if each of its values has at least 1.5 rows on average, as in
        // findPartColumnFor().
        ask({Question::Kind::part, {GOSSIP_TEXT("Does a column of the list name the part or lot?"), {}}, {}, {}},
            "part_column", repeatingColumns(kMinListedParts, list.table.rowCount() * 2 / 3));
    }
}

/// Gives \p role to the column that a setting names, if it names one.
void ListColumns::assignGivenRole(Role role, const std::string& columnName)
{
    if (columnName.empty() || columnName == kNone) {
        return;
    }
    const std::optional<std::size_t> column = m_list.table.columnNamed(columnName);
    if (column && m_columns[*column].role == Role::unused) {
        m_columns[*column].role = role;
    } else {
        m_status = error(GOSSIP_TEXT("%1 has no column \"%2\", or it has two roles; choose among %3"),
                         {m_list.name, columnName, formatNameList(m_list.table.columns)});
    }
}

std::optional<std::size_t> ListColumns::columnOf(Role role) const
{
    return findIndex(m_columns, role, &Column::role);
}

/// Returns the columns without a role that have this many distinct values, and fewer than there are rows.
std::vector<std::size_t> ListColumns::repeatingColumns(std::size_t minValues, std::size_t maxValues) const
{
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < m_columns.size(); ++i) {
        const bool isAvailable = m_columns[i].role == Role::unused && m_columns[i].reason.text.empty();
        const bool isInRange = m_distinct[i] >= minValues && m_distinct[i] <= maxValues;
        const bool repeats = m_distinct[i] < m_list.table.rowCount();
        if (isAvailable && isInRange && repeats) {
            found.push_back(i);
        }
    }
    return found;
}

void ListColumns::proposeByNameAndCells()
{
    const std::optional<std::size_t> fileColumn = findFileColumn(m_list);
    for (std::size_t i = 0; i < m_columns.size(); ++i) {
        const auto propose = [&](Role role, const std::string& given, bool fits) {
            if (fits && given.empty() && m_columns[i].role == Role::unused && !columnOf(role)) {
                m_columns[i].role = role;
            }
        };
        const std::set<std::string_view> values = valuesOfListColumn(m_list.table, i);
        const std::string& name = m_columns[i].name;
        const auto isSplit = [](std::string_view value) { return splitFromName(value).has_value(); };
        m_distinct.push_back(values.size());
        const bool isNamedAsRemarks = matchColumnName(name, ColumnWord::remark) >= WordMatch::last;
        if (isNamedAsRemarks && m_columns[i].role == Role::unused && !holdsBothVerdicts(values)) {
            m_columns[i].reason.text = kRemarksReason;
            continue;
        }
        propose(Role::file, m_options.fileColumn, fileColumn == i);
        propose(Role::split, m_options.splitColumn, values.size() > 1 && std::ranges::all_of(values, isSplit));
        propose(Role::site, m_options.siteColumn,
                hasSiteWord(name) && !values.empty() && values.size() <= kMaxListedSites);
        propose(Role::part, m_options.partColumn,
                hasWordAmong(name, "part/lot/serial/ロット/シリアル") && values.size() >= kMinListedParts);
    }
}

/// Returns the first column that can name the parts whose views are in the column \p view. Its values must repeat, but
/// no part may have a view twice.
std::optional<std::size_t> ListColumns::findPartColumnFor(std::size_t view) const
{
    const CsvTable& table = m_list.table;
    const std::optional<std::size_t> siteColumn = columnOf(Role::site);
    for (std::size_t part = 0; part < m_columns.size(); ++part) {
        const bool repeatsOften = 3 * m_distinct[part] <= 2 * table.rowCount();
        if (!repeatsOften) {
            continue;
        }
        std::set<std::array<std::string_view, 3>> distinct;
        for (std::size_t row = 0; row < table.rowCount(); ++row) {
            const std::string_view site = siteColumn ? table.cell(row, *siteColumn) : "";
            distinct.insert({site, table.cell(row, part), table.cell(row, view)});
        }
        if (distinct.size() == table.rowCount()) {
            return part;
        }
    }
    return std::nullopt;
}

void ListColumns::proposeViews()
{
    constexpr std::size_t kMaxViews = 16;
    for (const std::size_t view : repeatingColumns(2, kMaxViews)) {
        if (!hasWordAmong(m_columns[view].name, "camera/cam/view/side/face/angle/カメラ/面/視点")) {
            continue;
        }
        if (const std::optional<std::size_t> part = findPartColumnFor(view)) {
            useViewColumns({view, *part});
            return;
        }
    }
}

void ListColumns::useViewColumns(ViewColumns views)
{
    if (m_options.partColumn == kNone) {
        const LocalizedText unused{GOSSIP_TEXT("views need a part column, and there is none"), {}};
        m_columns[views.view].reason = unused;
        if (m_columns[views.part].role == Role::unused) {
            m_columns[views.part].reason = unused;
        }
        return;
    }
    const LocalizedText reason{GOSSIP_TEXT("it only tells which images are views of one part"), {}};
    m_views = views;
    m_columns[views.view].reason = reason;
    Column& part = m_columns[views.part];
    if (!columnOf(Role::part)) {
        part.role = Role::part;
    }
    part.reason = part.role == Role::unused ? reason : LocalizedText();
}

void ListColumns::proposeClass()
{
    std::vector<std::size_t> candidates = repeatingColumns(1, kMaxListedClasses);
    const auto isNamed = [this](std::size_t i) { return hasClassWord(m_columns[i].name); };
    // Columns that are named like a class come first, then those with verdicts, and then those with several values.
    std::ranges::stable_sort(candidates, {}, [&](std::size_t i) {
        return std::tuple(!isNamed(i), !holdsBothVerdicts(valuesOfListColumn(m_list.table, i)), m_distinct[i] < 2);
    });
    if (candidates.empty()) {
        return;
    }
    m_columns[candidates.front()].role = Role::label;
    if (candidates.size() > 1 && std::ranges::count_if(candidates, isNamed) != 1) {
        ask({.kind = Question::Kind::classes,
             .text = {GOSSIP_TEXT("Which column of the list is the class?"), {}},
             .detail =
                 {GOSSIP_TEXT(
                      "One column must hold the name of the class. If each class has a column of its own, add such "
                      "a column to %1."),
                  {m_list.name}},
             .choices = {}},
            "label_column", candidates);
    }
}

/// Adds \p question with a choice for each candidate, if there are any. Only the class column cannot be missing.
void ListColumns::ask(Question question, const char* key, const std::vector<std::size_t>& candidates)
{
    if (candidates.empty()) {
        return;
    }
    if (question.kind != Question::Kind::classes) {
        question.detail = {GOSSIP_TEXT("%1 has further columns whose values repeat. They are not used so far."),
                           {m_list.name}};
        question.isSafe = question.kind == Question::Kind::sites;  // Without sites, a study claims nothing about them.
        question.choices.push_back({{GOSSIP_TEXT("No such column"), {}}, {importTextSetting(key, kNone)}});
    }
    for (std::size_t k = 0; k < std::min(candidates.size(), kMaxOfferedColumns); ++k) {
        const std::string& name = m_columns[candidates[k]].name;
        question.choices.push_back({{GOSSIP_TEXT("Column \"%1\""), {name}}, {importTextSetting(key, name)}});
    }
    m_questions.push_back(std::move(question));
}

Sample ListColumns::readRow(std::size_t row) const
{
    const auto cellOf = [&](Role role) {
        const std::optional<std::size_t> column = columnOf(role);
        return column ? m_list.table.cell(row, *column) : std::string_view();
    };
    Sample sample{.name = std::string(cellOf(Role::file)),
                  .foundClass = cleanName(normalizeNfc(cellOf(Role::label))),
                  .site = cleanName(cellOf(Role::site)),
                  .part = cleanName(cellOf(Role::part)),
                  .givenSplit = splitFromName(cellOf(Role::split))};
    if (m_views) {
        sample.view = m_list.table.cell(row, m_views->view);
        sample.viewOf = m_list.table.cell(row, m_views->part);
    }
    LocalizedText problem = m_list.table.problemOf(row);
    if (!problem.text.empty()) {
        sample.reason = std::move(problem);
    } else if (sample.foundClass.empty()) {
        sample.reason.text = kNoClassReason;
    } else if (columnOf(Role::site) && sample.site.empty()) {
        sample.reason.text = kNoSiteReason;
    } else if (columnOf(Role::split) && !sample.givenSplit) {
        sample.reason.text = GOSSIP_TEXT("its split is not train, validation or test");
    }
    return sample;
}

/// Returns the Sample::reason of an image that has no row.
const char* ListColumns::reasonForUnlisted(const Sample& sample) const
{
    if (!columnOf(Role::split) && splitOfFolder(folderPartOf(sample.name)) == Split::test) {
        return kUnlabeledTestReason;
    }
    return GOSSIP_TEXT("it is not in the list; add a row for it");
}

Result<void> ListColumns::checkRoles() const
{
    GOSSIP_TRY(m_status);
    if (!columnOf(Role::file)) {
        return error(GOSSIP_TEXT("%1: no column names the images in or below its folder. Write their file names into "
                                 "one column, exactly as the files are called"),
                     {m_list.name});
    }
    if (!columnOf(Role::label)) {
        return error(GOSSIP_TEXT("%1: no column seems to hold classes. Choose one of %2 as the class column "
                                 "(dataset.import.label_column)"),
                     {m_list.name, formatNameList(m_list.table.columns)});
    }
    return {};
}

Result<void> ListColumns::applyTo(std::vector<Sample>& samples) const
{
    GOSSIP_TRY(checkRoles());
    const auto labelsOf = [](const Sample& each) {
        return std::tuple(classKey(each.foundClass), each.site, each.givenSplit);
    };
    std::vector<bool> isListed(samples.size());
    for (std::size_t row = 0; row < m_list.table.rowCount(); ++row) {
        Sample listed = readRow(row);
        const std::optional<std::size_t> file = m_list.finder->find(listed.name, m_list.name);
        if (!file) {
            listed.reason = {GOSSIP_TEXT("no image, or more than one, is named \"%1\"; correct the name in the list"),
                             {listed.name}};
            if (m_list.table.summaryCellOf(row)) {
                listed.reason = {kSummaryReason, {}};
            }
            listed.name = m_list.name + ':' + std::to_string(m_list.table.rowNumber(row));
            samples.push_back(std::move(listed));
        } else if (!isListed[*file] && samples[*file].isUsable()) {
            listed.name = std::move(samples[*file].name);
            listed.bytes = samples[*file].bytes;
            samples[*file] = std::move(listed);
            isListed[*file] = true;
        } else if (isListed[*file] && labelsOf(listed) != labelsOf(samples[*file])) {
            samples[*file].reason.text = kContradictionReason;
        }
    }
    for (std::size_t i = 0; i < isListed.size(); ++i) {
        if (!isListed[i] && samples[i].isUsable()) {
            samples[i].reason.text = reasonForUnlisted(samples[i]);
        }
    }
    return {};
}

}  // namespace gossip::datasets
