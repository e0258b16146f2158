// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_preprocessing.h"

#include <gossip/core/result.h>

#include <cstddef>
#include <span>

namespace gossip::datasets {

/// The mean and the standard deviation of each model input over the training rows. Every model has them for its
/// standardization, and they reveal no cell, unlike a minimum or maximum.
struct InputStatistics {
    std::span<const float> mean = {};
    std::span<const float> deviation = {};
};

/// The first reason of each kind; a text is empty if there is none.
struct RowCheck {
    LocalizedText rejection = {};  ///< An unreadable cell, an overload, another unit, or a wrong number of cells.
    LocalizedText warning = {};    ///< A missing value, a limit, an unknown category, or a value far out of range.
};

/// Checks whether a model can be trusted with a row of \p table.
/// \param training  Without it, ranges are not checked.
/// \param places  The result of TablePreprocessing::columnIndicesIn().
RowCheck checkRow(const TablePreprocessing& encoding, const InputStatistics& training, const CsvTable& table,
                  std::span<const std::size_t> places, std::size_t row);

}  // namespace gossip::datasets
