// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/table_choice.h"

#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMinRivalRows = 10;  ///< A table with other columns and fewer rows is a summary or a legend.

struct TableCandidate {
    const Worksheet* sheet = nullptr;
    FoundTable table;
    std::vector<std::string> names;
    bool hasInputs = false;

    [[nodiscard]] auto rank() const
    {
        const bool isTable = table.width > 1 && !table.rows.empty();
        return std::tuple(hasInputs, isTable && !sheet->isHidden, table.rows.size() * table.width);
    }
};

/// Returns true if the user may well have meant \p other, or both tables together.
bool isRivalTable(const TableCandidate& other, const TableCandidate& chosen)
{
    const std::size_t rows = other.table.rows.size();
    if (rows == 0 || other.table.width < 2 || (other.sheet->isHidden && !chosen.sheet->isHidden)) {
        return false;
    }
    const std::set<std::string> names(chosen.names.begin(), chosen.names.end());
    const auto shared = std::size_t(
        std::ranges::count_if(other.names, [&](const auto& name) { return !name.empty() && names.contains(name); }));
    // A preamble of settings can be long, but it has only two columns or stands above a much longer table.
    const bool isAbove = other.table.rows.front() < chosen.table.rows.front();
    const bool isSubstantial = other.sheet != chosen.sheet || (!isAbove && other.table.width >= chosen.table.width) ||
                               (other.table.width > 2 && rows * 2 >= chosen.table.rows.size());
    return (rows >= kMinRivalRows && isSubstantial) ||
           (shared > 1 && shared * 2 > names.size() && other.table.width >= chosen.table.width - 1);
}

void warnAboutOtherTables(ChosenTable& chosen, const std::vector<const TableCandidate*>& rivals)
{
    const CellGrid& grid = chosen.sheet->cells;
    const auto inSameSheet = std::ranges::find(rivals, chosen.sheet, &TableCandidate::sheet);
    if (inSameSheet != rivals.end()) {
        const FoundTable& other = (*inSameSheet)->table;
        chosen.warnings.push_back(
            {DataWarning::Kind::ambiguous,
             true,
             {GOSSIP_TEXT(
                  "There are several tables. Only the largest is read, rows %1 to %2; another begins in row %3. "
                  "Give them the same columns, or save the one that you mean in a file of its own"),
              {std::to_string(grid.number(chosen.table.rows.front())),
               std::to_string(grid.number(chosen.table.rows.back())),
               std::to_string(grid.number(other.header.value_or(other.rows.front())))}}});
    }
    std::vector<std::string> sheets;
    for (const TableCandidate* rival : rivals) {
        if (rival->sheet != chosen.sheet && (sheets.empty() || sheets.back() != rival->sheet->name)) {
            sheets.push_back(rival->sheet->name);
        }
    }
    if (!sheets.empty()) {
        chosen.warnings.push_back({DataWarning::Kind::ambiguous,
                                   true,
                                   {GOSSIP_TEXT("Several sheets hold tables. Only \"%1\" is read, not %2; choose one "
                                                "with dataset.import.sheet, or copy all rows into one sheet"),
                                    {chosen.sheet->name, formatNameList(sheets)}}});
    }
}

Result<void> checkFormulaResults(ChosenTable& chosen, const std::vector<std::string>& names, const std::string& source,
                                 std::span<const std::string> inputs)
{
    constexpr std::size_t kShownCharacters = 60;
    const std::vector<std::uint32_t>& rows = chosen.table.rows;
    const auto numberOf = [&chosen](std::uint32_t row) { return std::uint32_t(chosen.sheet->cells.number(row)); };
    std::map<std::size_t, std::size_t> perColumn;
    std::size_t count = 0;
    for (const Worksheet::Place& place : chosen.sheet->uncomputed) {
        const bool matters =
            inputs.empty() || (place.column < names.size() && std::ranges::count(inputs, names[place.column]) > 0);
        if (!matters || !std::ranges::binary_search(rows, place.rowNumber, {}, numberOf)) {
            continue;
        }
        ++count;
        if (++perColumn[place.column] * 2 > rows.size() || !inputs.empty()) {
            return error(GOSSIP_TEXT("%1: column %2 has formulas whose results were not saved; open the workbook in "
                                     "Excel or LibreOffice, recalculate it and save it again"),
                         {source, std::to_string(place.column + 1) +
                                      (place.column < names.size()
                                           ? " (" + truncateForDisplay(names[place.column], kShownCharacters) + ")"
                                           : "")});
        }
    }
    if (count > 0) {
        chosen.warnings.push_back({DataWarning::Kind::oddCells,
                                   true,
                                   {GOSSIP_TEXT("Formulas whose results were not saved: %1. Open the workbook in Excel "
                                                "or LibreOffice, recalculate it and save it again"),
                                    {std::to_string(count)}}});
    }
    return {};
}

}  // namespace

Result<ChosenTable> chooseTable(std::span<const Worksheet> sheets, const std::string& source,
                                std::span<const std::string> inputs)
{
    std::vector<TableCandidate> candidates;
    for (const Worksheet& sheet : sheets) {
        for (FoundTable& table : findTables(sheet.cells, inputs)) {
            std::vector<std::string> names = headerNames(sheet.cells, table);
            const auto isNamed = [&names](const std::string& input) { return std::ranges::count(names, input) > 0; };
            const bool hasInputs = !inputs.empty() && !table.rows.empty() && std::ranges::all_of(inputs, isNamed);
            if (table.header || !table.rows.empty()) {
                candidates.push_back({&sheet, std::move(table), std::move(names), hasInputs});
            }
        }
    }
    if (candidates.empty()) {
        return error(GOSSIP_TEXT("%1 is empty"), {source});
    }
    const TableCandidate& best = *std::ranges::max_element(candidates, {}, &TableCandidate::rank);
    std::vector<const TableCandidate*> rivals;
    for (const TableCandidate& other : candidates) {
        if (&other != &best && !best.table.rows.empty() && other.hasInputs == best.hasInputs &&
            (best.hasInputs ? !other.sheet->isHidden : isRivalTable(other, best))) {
            rivals.push_back(&other);
        }
    }
    if (!inputs.empty() && (!rivals.empty() || best.table.isInterrupted)) {
        return error(GOSSIP_TEXT("%1 holds several tables or sheets with data; save each in a file of its own, so that "
                                 "every row gets a prediction"),
                     {source});
    }
    ChosenTable chosen{best.sheet, best.table, {}};
    GOSSIP_TRY(checkFormulaResults(chosen, best.names, source, inputs));
    warnAboutOtherTables(chosen, rivals);
    if (sheets.size() > 1 && std::ranges::count(rivals, best.sheet, &TableCandidate::sheet) == std::ssize(rivals)) {
        chosen.warnings.push_back(
            {DataWarning::Kind::assumed,
             false,
             {inputs.empty() ? GOSSIP_TEXT("Only the sheet \"%1\" is read; dataset.import.sheet can name another")
                             : GOSSIP_TEXT("Only the sheet \"%1\" is read"),
              {best.sheet->name}}});
    }
    return chosen;
}

}  // namespace gossip::datasets
