// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/csv_header.h"

#include "engine/core/text/string_utils.h"

namespace gossip {

std::string csvHeader(const std::vector<std::string>& columns)
{
    std::string line(kByteOrderMark);
    std::string_view separator;
    for (const std::string& column : columns) {
        line.append(separator).append(csvField(column));
        separator = ",";
    }
    return line + '\n';
}

}  // namespace gossip
