// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_cell.h"

#include <gossip/core/string_utils.h>

#include <cmath>
#include <optional>
#include <string_view>

namespace gossip::datasets {

std::string csvCell(const std::string& text)
{
    // Prevent CSV injection: a file name from an untrusted archive must not run as a spreadsheet formula.
    const std::optional<double> number = parseCsvNumber(text);
    const bool isNumber = number && std::isfinite(*number);
    const bool formula =
        !isNumber && !text.empty() && std::string_view("=+-@").find(text.front()) != std::string_view::npos;
    return csvField(formula ? '\'' + text : text);
}

}  // namespace gossip::datasets
