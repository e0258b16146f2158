// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"
#include "engine/core/result.h"

#include <string>
#include <string_view>

/// Splits the text of a CSV or TSV file into cells.
namespace gossip::datasets {

/// Returns whichever of ",", ";" and "tab" the header has most often outside quotes.
/// \param headerRow  Counted from 1.
std::string proposeSeparator(std::string_view text, int headerRow);

/// Splits UTF-8 text into cells (RFC 4180). Fails with the row if a quote is not closed or seems to join several rows.
/// \param separator  ",", ";" or "tab".
/// \param source  Name of the text in error messages.
Result<CellGrid> splitIntoCells(std::string_view text, const std::string& separator, const std::string& source);

}  // namespace gossip::datasets
