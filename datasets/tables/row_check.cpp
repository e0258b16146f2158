// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/row_check.h"

#include <gossip/core/utf8.h>

#include <cmath>
#include <string>
#include <string_view>
#include <utility>

namespace gossip::datasets {

namespace {

/// Checks one cell of a column. \p input is the index of the column's first model input.
RowCheck checkCell(const FeatureColumn& column, std::string_view cell, const InputStatistics& training,
                   std::size_t input)
{
    constexpr double kMaxDeviations = 6.0;
    const auto about = [&](const char* text) {
        constexpr std::size_t kMaxLength = 60;
        return LocalizedText{text, {truncateForDisplay(column.name, kMaxLength), truncateForDisplay(cell, kMaxLength)}};
    };
    const char* const missing = GOSSIP_TEXT("\"%1\" is missing, so a typical value was used");
    const char* const overload = GOSSIP_TEXT("\"%1\" is \"%2\", which is an overload or error code");
    if (!column.categories.empty()) {
        return {.warning = cell.empty() ? about(missing)
                           : column.read(cell) == double(column.width())
                               ? about(GOSSIP_TEXT("\"%1\" is \"%2\", which did not occur in training"))
                               : LocalizedText()};
    }
    const Measurement number = column.format.read(cell);
    switch (number.kind) {
    case Measurement::Kind::missing:
        return {.warning = about(missing)};
    case Measurement::Kind::text:
        return {.rejection = about(GOSSIP_TEXT("\"%1\" is \"%2\", which is not a number"))};
    case Measurement::Kind::overload:
        return {.rejection = about(overload)};
    case Measurement::Kind::otherUnit:
        return {.rejection = about(GOSSIP_TEXT("\"%1\" is \"%2\", but the model was not trained with that unit"))};
    case Measurement::Kind::limit:
        return {.warning = about(GOSSIP_TEXT("\"%1\" is \"%2\", so the limit was used instead of the true value"))};
    case Measurement::Kind::number:
        break;
    }
    if (input >= training.mean.size() || input >= training.deviation.size()) {
        return {};
    }
    const double mean = column.offset + double(training.mean[input]);
    const double deviations = std::abs(number.value - mean) / double(training.deviation[input]);
    if (deviations <= kMaxDeviations) {
        return {};
    }
    if (looksLikeOverload(number.value, mean)) {
        return {.rejection = about(overload)};
    }
    return {.warning = about(GOSSIP_TEXT("\"%1\" is \"%2\", which is far outside the training range"))};
}

}  // namespace

RowCheck checkRow(const TablePreprocessing& encoding, const InputStatistics& training, const CsvTable& table,
                  std::span<const std::size_t> places, std::size_t row)
{
    if (table.isShort(row) || table.cellsInFile(row) > table.columns.size()) {
        return {.rejection = {GOSSIP_TEXT("it has %1 cells, but the table has %2 columns"),
                              {std::to_string(table.cellsInFile(row)), std::to_string(table.columns.size())}}};
    }
    RowCheck result;
    for (std::size_t i = 0, input = 0; i < encoding.columns.size(); input += encoding.columns[i++].width()) {
        const FeatureColumn& column = encoding.columns[i];
        const std::string_view cell = table.cell(row, places[i]);
        RowCheck check = checkCell(column, cell, training, input);
        if (!check.rejection.text.empty()) {
            return check;
        }
        if (check.warning.text.empty() && column.categories.empty() && encoding.text.decimal == "auto" &&
            table.decimalOf(places[i]).basis == ColumnDecimal::Basis::ambiguous &&
            cell.find_first_of(".,") != std::string_view::npos) {
            check.warning = {GOSSIP_TEXT("\"%1\" is \"%2\", in which \"%3\" was read as the decimal separator"),
                             {column.name, std::string(cell), std::string(1, column.format.decimal)}};
        }
        if (result.warning.text.empty()) {
            result.warning = std::move(check.warning);
        }
    }
    return result;
}

}  // namespace gossip::datasets
