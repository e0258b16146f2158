// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string_view>

/// Reads numbers as spreadsheets show them.
/// engine/learning/model_files/predict.py repeats this for exported models, so the two must be changed together.
namespace gossip::datasets {

/// Parses a number, which may have full-width characters, thousands separators, a currency sign or φ, ▲ for a minus,
/// and an exponent or a percent sign. Returns nullopt for anything else, such as a unit, and for magnitudes of 1e30 or
/// more, which instruments write for an overload. \param decimal  '.' or ','. The other one can separate thousands.
std::optional<double> parseShownNumber(std::string_view cell, char decimal);

/// Returns true if a cell of a numeric column has no value: it isBlank(), is a dash or a slash, or is one of Excel's
/// errors, such as #DIV/0!.
bool isMissingNumber(std::string_view cell);

}  // namespace gossip::datasets
