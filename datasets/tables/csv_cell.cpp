// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_cell.h"

#include <gossip/core/string_utils.h>

#include <string_view>

namespace gossip::datasets {

std::string csvCell(const std::string& text)
{
    // Prevent CSV injection: a file name from an untrusted archive must not run as a spreadsheet formula.
    const bool formula = !text.empty() && std::string_view("=+@").find(text.front()) != std::string_view::npos;
    return csvField(formula ? '\'' + text : text);
}

}  // namespace gossip::datasets
