// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"

#include <gossip/core/result.h>

#include <string>
#include <string_view>

/// Splits the text of a table file into cells.
namespace gossip::datasets {

struct TextGrid {
    CellGrid cells;
    char separator = ',';       ///< A space stands for any run of spaces and tabs.
    std::size_t joinedRow = 0;  ///< The number of the first row in which quotes seem to join several rows, or 0.
};

/// Splits UTF-8 text. Fails on an unclosed quote (with the line number) or if a limit is exceeded.
/// \param separator  As in TextFormat. With "auto", a first line such as "sep=;" decides, or else the content.
/// \param source  Name of the table in error messages.
Result<TextGrid> splitIntoCells(std::string_view text, const std::string& separator, const std::string& source);

/// Returns the name that TextFormat has for a separator.
std::string separatorName(char separator);

}  // namespace gossip::datasets
