// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_preprocessing.h"

#include "datasets/tables/cell_numbers.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip::datasets {

bool isMissingCell(const TableRows& rows, std::size_t row, std::size_t column, Column::Role role)
{
    if (role == Column::Role::number) {
        return !rows.number(row, column) && isMissingNumber(rows.cell(row, column));
    }
    return rows.code(row, column) == TableColumn::kEmpty;
}

bool isErrorCode(double number)
{
    constexpr std::array kCodes{999.0, 999.9, 999.99, 9999.0, 9999.9, 99999.0, 999999.0, 32767.0, 32768.0, 65535.0};
    return std::abs(number) >= kCodes.front() && std::ranges::contains(kCodes, std::abs(number));
}

std::optional<double> readCell(const FeatureColumn& column, std::string_view cell, std::optional<double> number)
{
    // An empty cell of a category takes this branch too, because it is no number and so gives nullopt.
    if (column.isNumeric() || cell.empty()) {
        return number;
    }
    return double(std::ranges::find(column.categories, cell) - column.categories.begin());
}

void encodeCell(const FeatureColumn& column, std::optional<double> value, std::vector<float>& values)
{
    if (column.isNumeric()) {
        values.push_back(float(value.value_or(column.usual) - column.offset));
        return;
    }
    // Without a slot for others, an unknown category is encoded as all zeros.
    for (std::size_t slot = 0; slot < column.width(); ++slot) {
        values.push_back(double(slot) == value.value_or(column.usual) ? 1.0F : 0.0F);
    }
}

}  // namespace gossip::datasets
