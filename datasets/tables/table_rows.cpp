// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_rows.h"

#include "datasets/io/file_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <numeric>
#include <unordered_map>
#include <unordered_set>

namespace gossip::datasets {

namespace {

Result<void> checkRowsFitHeader(const TableFile& file)
{
    const CsvTable& table = file.table;
    if (table.rowCount() == 0) {
        return error(GOSSIP_TEXT("%1 has no rows below its header"), {file.name});
    }
    std::vector<std::size_t> misfits;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        if (!table.problemOf(row).text.empty()) {
            misfits.push_back(row);
        }
    }
    if (2 * misfits.size() > table.rowCount()) {
        const std::size_t misfit = misfits.front();
        return error(
            GOSSIP_TEXT("%1: most rows do not have as many cells as row %2. Row %3 is an example: %4. Add any missing "
                        "name, such as that of a first column with row names, or set the header row "
                        "(dataset.import.header_row) to the row that names all columns"),
            {file.name, std::to_string(table.format.headerRow), std::to_string(table.rowNumber(misfit)),
             table.problemOf(misfit)});
    }
    if (table.columns.size() < 2 && !table.sheets.empty()) {
        return error(GOSSIP_TEXT("%1: the sheet \"%2\" holds no table with several columns. The sheets are %3"),
                     {file.name, table.format.sheet, formatNameList(table.sheets)});
    }
    if (table.columns.size() < 2) {
        return error(GOSSIP_TEXT("%1 has only one column. Save it with commas, semicolons or tabs between the cells"),
                     {file.name});
    }
    return {};
}

Result<void> checkHasColumnsOf(const TableFile& file, const TableFile& other)
{
    for (const std::string& name : other.table.columns) {
        if (!file.table.columnNamed(name)) {
            return error(
                GOSSIP_TEXT(
                    "%1 lacks the column \"%2\", which %3 has. Keep only tables with the same columns in the folder"),
                {file.name, name, other.name});
        }
    }
    return {};
}

}  // namespace

TableRows::TableRows(const TableScan& scan, const ImportSpec& options)
    : m_first(&scan.files.front()),
      m_hasSeveralFiles(scan.files.size() > 1)
{
    const std::unordered_set<std::string> excluded = excludedNames(options);
    for (const TableFile& file : scan.files) {
        if (!excluded.contains(file.name)) {
            addFile(file, excluded, options.only);
        }
    }
    for (const std::string& name : columns()) {
        addColumn(name);
    }
}

void TableRows::addFile(const TableFile& file, const std::unordered_set<std::string>& excluded,
                        const std::set<std::string>& only)
{
    const std::size_t rowsBefore = count();
    m_files.push_back(&file);
    for (std::size_t row = 0; row < file.table.rowCount(); ++row) {
        m_rows.push_back({.file = std::uint32_t(m_files.size() - 1), .inFile = std::uint32_t(row)});
        const std::string name = nameOf(count() - 1);
        LocalizedText problem = file.table.problemOf(row);
        if (!only.empty() && !only.contains(name)) {
            m_rows.pop_back();
            continue;
        }
        if (excluded.contains(name)) {
            problem = {GOSSIP_TEXT("excluded manually"), {}};
        } else if (file.table.summaryCellOf(row)) {
            problem = {kSummaryReason, {}};
        }
        if (!problem.text.empty()) {
            m_rows.back().problem = std::uint32_t(m_problems.size());
            m_problems.push_back(std::move(problem));
        }
    }
    if (!only.empty() && count() == rowsBefore) {
        m_files.pop_back();
        return;
    }
    m_first = m_files.front();
}

void TableRows::addColumn(const std::string& name)
{
    std::unordered_map<std::string_view, TableColumn::Code> codes{{"", TableColumn::kEmpty}};
    std::vector<Place>& places = m_places.emplace_back();
    for (const TableFile* file : m_files) {
        const std::optional<std::size_t> index = file->table.columnNamed(name);
        Place& place = places.emplace_back(index ? &file->table.column(*index) : nullptr);
        for (TableColumn::Code own = 0; m_files.size() > 1 && index && own < place.cells->codeCount(); ++own) {
            place.codes.push_back(codes.try_emplace(place.cells->text(own), codes.size()).first->second);
        }
    }
    m_codeCounts.push_back(m_files.size() == 1 ? places.front().cells->codeCount() : codes.size());
}

std::string TableRows::numberOf(std::size_t row) const
{
    return std::to_string(tableOf(row).rowNumber(m_rows[row].inFile));
}

std::string TableRows::nameOf(std::size_t row) const
{
    if (m_hasSeveralFiles) {
        return m_files[fileOf(row)]->name + ", row " + numberOf(row);
    }
    return "row " + numberOf(row);
}

void TableRows::blank(std::size_t row, std::size_t column)
{
    Place& place = m_places[column][fileOf(row)];
    if (place.codes.empty()) {
        place.codes.resize(place.cells->codeCount());
        std::ranges::iota(place.codes, 0U);
    }
    place.codes[place.cells->codeOf(m_rows[row].inFile)] = TableColumn::kEmpty;
}

Result<void> TableRows::checkHeaders() const
{
    for (const TableFile* file : m_files) {
        GOSSIP_TRY(checkRowsFitHeader(*file));
        GOSSIP_TRY(checkHasColumnsOf(*file, *m_first));
        GOSSIP_TRY(checkHasColumnsOf(*m_first, *file));
    }
    return {};
}

}  // namespace gossip::datasets
