// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/tables/table_rows.h"
#include "engine/learning/data/preprocessing.h"

#include <optional>
#include <string_view>
#include <vector>

/// Turns the cells of a table into a model's inputs, in training and in prediction alike.
namespace gossip::datasets {

/// Returns true if a cell of a number or a category has no value. In a category, a marker such as "-" is a value.
bool isMissingCell(const TableRows& rows, std::size_t row, std::size_t column, Column::Role role);

/// Returns true for the numbers that instruments write instead of a result, such as -9999 and 65535. They can also be
/// real values, so they are distrusted only far from the others.
bool isErrorCode(double number);

/// Returns the cell's number or category index; an unknown category gives the number of categories. Returns nullopt for
/// an empty cell and for a cell of a numeric column that is no \p number.
std::optional<double> readCell(const FeatureColumn& column, std::string_view cell, std::optional<double> number);

/// Appends FeatureColumn::width() values for a result of readCell().
void encodeCell(const FeatureColumn& column, std::optional<double> value, std::vector<float>& values);

}  // namespace gossip::datasets
