// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_values.h"

#include "datasets/tables/cell_numbers.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <ranges>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxQuotedCharacters = 60;
constexpr std::size_t kMaxListedRows = 20;

/// Returns the index in \p table of each column of \p encoding.
Result<std::vector<std::size_t>> findFeatureColumns(const TablePreprocessing& encoding, const CsvTable& table)
{
    std::vector<std::size_t> places;
    for (const FeatureColumn& column : encoding.columns) {
        const std::optional<std::size_t> place = table.columnNamed(column.name);
        const std::string shown = truncateForDisplay(column.name, kMaxQuotedCharacters);
        if (!place) {
            return error(GOSSIP_TEXT("The column \"%1\" is missing; the model was trained with it"), {shown});
        }
        const std::string duplicate = column.name + " (2)";  // This is how CsvTable renames a repeated column.
        const bool wasDuplicateInTraining =
            std::ranges::find(encoding.columns, duplicate, &FeatureColumn::name) != encoding.columns.end();
        if (table.columnNamed(duplicate) && !wasDuplicateInTraining) {
            return error(GOSSIP_TEXT("Several columns are called \"%1\"; rename those that the model should not use"),
                         {shown});
        }
        places.push_back(*place);
    }
    return places;
}

/// Reads a table. The header row of the training data applies only if no row has the names of the columns, as where
/// they had none.
Result<CsvTable> readForPrediction(const TablePreprocessing& encoding, std::span<const std::uint8_t> bytes,
                                   const std::string& source, const LoadProgress& progress)
{
    Result<CsvTable> table = readCsv(bytes, source, {}, progress, &encoding);
    if (table && !findFeatureColumns(encoding, *table) && table->format.headerRow != encoding.headerRow) {
        Result<CsvTable> asTrained = readCsv(bytes, source, {.headerRow = encoding.headerRow}, progress, &encoding);
        if (asTrained && findFeatureColumns(encoding, *asTrained)) {
            return asTrained;
        }
    }
    return table;
}

LocalizedText cellText(const char* text, std::string_view column, std::string_view cell)
{
    return {text, {truncateForDisplay(column, kMaxQuotedCharacters), truncateForDisplay(cell, kMaxQuotedCharacters)}};
}

struct CellProblem {
    const char* text = nullptr;  ///< It takes the column and the cell as arguments.
    bool isRejection = false;    ///< False if it is only a warning.
};

/// \param value  The result of readCell().
/// \param input  The index of the column's first model input.
std::optional<CellProblem> findCellProblem(const CsvTable& table, const FeatureColumn& column, std::string_view cell,
                                           std::optional<double> value, const InputStatistics& training,
                                           std::size_t input)
{
    constexpr double kMaxDeviations = 6.0;
    if (!value) {
        if (isMissingNumber(cell)) {
            return CellProblem{GOSSIP_TEXT("\"%1\" is missing, so a typical value was used")};
        }
        if (table.isAmbiguous(cell)) {
            return CellProblem{
                .text = GOSSIP_TEXT("\"%1\" is \"%2\", which can have a decimal separator or a thousands separator"),
                .isRejection = true};
        }
        return CellProblem{.text = GOSSIP_TEXT("\"%1\" is \"%2\", which is no number or is an overload code"),
                           .isRejection = true};
    }
    if (!column.isNumeric()) {
        // An unknown category has the index categories.size(), which equals width() unless there is a slot for others.
        const bool hasNoSlot = *value == double(column.width());
        if (hasNoSlot) {
            return CellProblem{GOSSIP_TEXT("\"%1\" is \"%2\", which did not occur in training")};
        }
        return std::nullopt;
    }
    if (input >= training.mean.size() || input >= training.deviation.size()) {
        return std::nullopt;
    }
    const double distance = std::abs(*value - column.offset - double(training.mean[input]));
    if (distance <= kMaxDeviations * double(training.deviation[input])) {
        return std::nullopt;
    }
    if (isErrorCode(*value)) {
        return CellProblem{.text = GOSSIP_TEXT("\"%1\" is \"%2\", which is an overload or error code"),
                           .isRejection = true};
    }
    return CellProblem{GOSSIP_TEXT("\"%1\" is \"%2\", which is far from the usual values")};
}

/// Encodes the rows of one table for prediction. Each object can be used once.
class RowPreparer {
public:
    /// \param places  The result of findFeatureColumns().
    RowPreparer(const TablePreprocessing& encoding, const CsvTable& table, std::span<const std::size_t> places)
        : m_encoding(encoding),
          m_table(table),
          m_places(places)
    {}

    PreparedRows prepare(const InputStatistics& training)
    {
        const auto defaultSite = std::ranges::find(training.sites, training.site, &SiteCalibration::name);
        std::vector<std::string> passedOver;
        for (std::size_t row = 0; row < m_table.rowCount(); ++row) {
            if (!isSample(row)) {
                passedOver.push_back(std::to_string(m_table.rowNumber(row)));
                continue;
            }
            m_rows.samples.labels.push_back(0);
            m_rows.rowNumbers.push_back(m_table.rowNumber(row));
            m_rows.rejections.push_back(m_table.problemOf(row));
            m_rows.warnings.emplace_back();
            if (const std::optional<std::size_t> place = m_table.columnNamed(m_encoding.siteColumn)) {
                m_rows.siteNames.emplace_back(m_table.cell(row, *place));
            }
            if (const std::optional<std::size_t> place = m_table.columnNamed(m_encoding.labelColumn)) {
                m_rows.classNames.emplace_back(m_table.cell(row, *place));
            }
            // Only a study's model has sites. Any other has one set of statistics for all rows.
            if (defaultSite == training.sites.end()) {
                appendValues(row, training);
                continue;
            }
            const SiteCalibration& site = siteOf(row, *defaultSite, training.sites);
            const std::uint16_t product = productOf(row, site);
            m_rows.sites.push_back(&site);
            m_rows.samples.origins.push_back({.product = product});
            appendValues(row, {.mean = site.scaling.of(product).mean, .deviation = site.scaling.of(product).deviation});
        }
        if (passedOver.size() > kMaxListedRows) {
            passedOver.resize(kMaxListedRows);
            passedOver.emplace_back("…");
        }
        if (!passedOver.empty()) {
            m_rows.notes.push_back({GOSSIP_TEXT("These rows get no verdict, because they are totals or headings, or "
                                                "have none of the model's inputs: %1"),
                                    {commaSeparated(passedOver)}});
        }
        return std::move(m_rows);
    }

private:
    /// A word such as "max" marks no statistic if the model knows it as a category.
    [[nodiscard]] bool isSample(std::size_t row) const
    {
        if (const std::optional<std::size_t> place = m_table.summaryCellOf(row)) {
            const auto column = std::ranges::find(m_encoding.columns, m_table.columns[*place], &FeatureColumn::name);
            return column != m_encoding.columns.end() &&
                   std::ranges::contains(column->categories, m_table.cell(row, *place));
        }
        return std::ranges::any_of(std::views::zip(m_encoding.columns, m_places), [&](const auto& input) {
            const auto& [column, place] = input;
            const std::string_view cell = m_table.cell(row, place);
            return column.isNumeric() ? m_table.number(row, place) || !isMissingNumber(cell) : !cell.empty();
        });
    }

    /// Records a problem with a cell of the latest row. Each row keeps only its first rejection and its first warning.
    void report(const CellProblem& problem, std::size_t row, std::size_t place)
    {
        LocalizedText& message = problem.isRejection ? m_rows.rejections.back() : m_rows.warnings.back();
        if (message.text.empty()) {
            message = cellText(problem.text, m_table.columns[place], m_table.cell(row, place));
        }
    }

    /// Returns the site that a row names, or else \p defaultSite. An unknown name gives a warning.
    const SiteCalibration& siteOf(std::size_t row, const SiteCalibration& defaultSite,
                                  std::span<const SiteCalibration> sites)
    {
        const std::optional<std::size_t> place = m_table.columnNamed(m_encoding.siteColumn);
        if (!place || defaultSite.name.empty()) {
            return defaultSite;
        }
        const auto named = std::ranges::find(sites, m_table.cell(row, *place), &SiteCalibration::name);
        if (named == sites.end()) {
            report({GOSSIP_TEXT("\"%1\" is \"%2\", a site for which this model has no settings")}, row, *place);
            return defaultSite;
        }
        return *named;
    }

    /// Returns the index of a row's product, which is 0 without a product column. One that \p site does not know gives
    /// a warning.
    std::uint16_t productOf(std::size_t row, const SiteCalibration& site)
    {
        const auto column = std::ranges::find(m_encoding.columns, m_encoding.productColumn, &FeatureColumn::name);
        if (column == m_encoding.columns.end() || column->isNumeric()) {
            return 0;
        }
        const std::size_t place = *m_table.columnNamed(column->name);
        const std::optional<double> value = readCell(*column, m_table.cell(row, place), {});
        const auto product = std::uint16_t(value.value_or(column->usual));
        if (!value || !site.scaling.has(product)) {
            report({GOSSIP_TEXT("\"%1\" is \"%2\", a product whose nominal values are not known here")}, row, place);
        }
        return product;
    }

    void appendValues(std::size_t row, const InputStatistics& statistics)
    {
        std::vector<float>& values = m_rows.samples.values;
        const std::size_t start = values.size();
        for (std::size_t i = 0; i < m_places.size(); ++i) {
            const FeatureColumn& column = m_encoding.columns[i];
            const std::string_view cell = m_table.cell(row, m_places[i]);
            const std::optional<double> value = readCell(column, cell, m_table.number(row, m_places[i]));
            const std::size_t input = values.size() - start;
            if (const std::optional<CellProblem> problem =
                    findCellProblem(m_table, column, cell, value, statistics, input)) {
                report(*problem, row, m_places[i]);
            }
            encodeCell(column, value, values);
            // For a study's model, the mean of the row's own site and product replaces a missing number.
            const bool isMissingNumber = column.isNumeric() && !value;
            if (isMissingNumber && !m_rows.sites.empty() && input < statistics.mean.size()) {
                values.back() = statistics.mean[input];
            }
        }
    }

    const TablePreprocessing& m_encoding;
    const CsvTable& m_table;
    std::span<const std::size_t> m_places;
    PreparedRows m_rows;
};

}  // namespace

Result<PreparedRows> applyTablePreprocessing(const TablePreprocessing& encoding, std::span<const std::uint8_t> bytes,
                                             const std::string& source, const InputStatistics& training,
                                             const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const CsvTable table, readForPrediction(encoding, bytes, source, progress));
    GOSSIP_TRY_ASSIGN(const std::vector<std::size_t> places, findFeatureColumns(encoding, table));
    PreparedRows rows = RowPreparer(encoding, table, places).prepare(training);
    if (rows.rowNumbers.empty()) {
        return error(GOSSIP_TEXT("%1 has no rows below its header"), {source});
    }
    if (table.likelySheets.size() > 1) {
        rows.notes.push_back({GOSSIP_TEXT("Only the sheet \"%1\" is read"), {table.format.sheet}});
    }
    return rows;
}

}  // namespace gossip::datasets
