// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/formats/table_finder.h"
#include "datasets/tables/formats/workbook.h"

#include <gossip/core/result.h>

#include <span>
#include <string>
#include <vector>

namespace gossip::datasets {

struct ChosenTable {
    const Worksheet* sheet = nullptr;
    FoundTable table;
    std::vector<DataWarning> warnings;  ///< About the sheets and tables that are not read.
};

/// Chooses the largest table among the sheets of a workbook, or in a text file, which is one sheet without a name.
/// Hidden sheets come last. Fails if there is no sheet, or if a column consists of formulas without results.
/// \param inputs  For prediction, the columns of the model. Only a table that has them is chosen, and there must not
/// be two, because the rows of the other would get no answer.
Result<ChosenTable> chooseTable(std::span<const Worksheet> sheets, const std::string& source,
                                std::span<const std::string> inputs);

}  // namespace gossip::datasets
