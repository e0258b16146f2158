// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/model_files/trained_model.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Converts the rows of a new table to the inputs of a trained model. engine/learning/model_files/predict.py repeats
/// this for exported models, so the two must be changed together.
namespace gossip::datasets {

/// The mean and the standard deviation of each model input over the training rows. Every model has them for its
/// standardization, and they reveal no cell, unlike a minimum or maximum.
struct InputStatistics {
    std::span<const float> mean = {};
    std::span<const float> deviation = {};
    /// A study's model has them for each site and product instead.
    std::span<const SiteCalibration> sites = {};
    std::string_view site = {};  ///< The one of `sites` for rows that name none.
};

/// Table rows encoded for prediction. Each list but the notes has one entry per row.
struct PreparedRows {
    LabeledSamples samples;                 ///< All labels are 0.
    std::vector<std::size_t> rowNumbers;    ///< As in a spreadsheet.
    std::vector<LocalizedText> rejections;  ///< Why the row must get no prediction; empty if it may get one.
    std::vector<LocalizedText> warnings;    ///< Why its prediction may be unreliable; empty if there is no reason.
    std::vector<LocalizedText> notes = {};  ///< About the whole file, such as which of its sheets is read.
    std::vector<const SiteCalibration*> sites = {};  ///< Pointers into InputStatistics::sites; empty without sites.
    std::vector<std::string> siteNames = {};         ///< The cells of the site column; empty if the table has none.
    std::vector<std::string> classNames = {};        ///< The same for the class column.
};

/// Encodes the rows of another table exactly like the training data, in order. Totals and rows without any input are
/// only named in a note. The format is proposed anew, as by readCsv(), and columns are matched by name. A row is
/// rejected if it has the wrong number of cells, text in a numeric column or an error code. A missing value, an unknown
/// site, product or category, or a number far out of range gives a warning. Fails if the file cannot be read or lacks a
/// column. \param source  Name of the table in error messages. \param training  Without it, ranges are not checked.
Result<PreparedRows> applyTablePreprocessing(const TablePreprocessing& encoding, std::span<const std::uint8_t> bytes,
                                             const std::string& source, const InputStatistics& training = {},
                                             const LoadProgress& progress = {});

}  // namespace gossip::datasets
