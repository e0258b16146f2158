// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"

#include <cstdint>
#include <span>
#include <string>

namespace gossip::datasets {

/// Reads JSON records as a table with one column per field. Accepted are an array of objects (Label Studio's JSON and
/// JSON-MIN), one object per line (Hugging Face's metadata.jsonl), an object whose values are such records, and an
/// object that maps file names to labels. Regions drawn on an image yield a column "bbox". Input is untrusted.
/// \param source  Name of the file in error messages.
Result<CsvTable> readJsonList(std::span<const std::uint8_t> bytes, const std::string& source);

}  // namespace gossip::datasets
