// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_source.h"
#include "datasets/tables/csv_table.h"

#include <gossip/data/data_outline.h>

/// Tells which columns and how much memory the import of a source would use, without importing it.
namespace gossip::datasets {

Result<DataOutline> outlineImages(const ImageSource& source, const DatasetSpec& spec);
Result<DataOutline> outlineTable(const CsvTable& table, const DatasetSpec& spec);

}  // namespace gossip::datasets
