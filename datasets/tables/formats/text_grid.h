// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/tables/formats/cell_grid.h"
#include "engine/core/result.h"

#include <string>
#include <string_view>

/// Splits the text of a CSV or TSV file into cells.
namespace gossip::datasets {

/// Returns whichever of ",", ";" and "tab" divides most of the first rows into equally many cells.
/// \param headerRow  The rows above it are skipped.
std::string proposeSeparator(std::string_view text, int headerRow);

/// Splits UTF-8 text into cells (RFC 4180). Fails with the row if a quote is not closed or seems to join several rows.
/// The error does not name the file.
/// \param separator  ",", ";" or "tab".
Result<CellGrid> splitIntoCells(std::string_view text, const std::string& separator, const LoadProgress& progress);

}  // namespace gossip::datasets
