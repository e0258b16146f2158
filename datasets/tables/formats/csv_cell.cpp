// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/csv_cell.h"

#include <gossip/core/string_utils.h>

namespace gossip::datasets {

std::string csvCell(const std::string& text)
{
    // Prevent CSV injection: a file name from an untrusted archive must not run as a spreadsheet formula.
    return csvField(text);
}

}  // namespace gossip::datasets
