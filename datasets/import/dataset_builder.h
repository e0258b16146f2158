// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/row_dependence.h"

#include <gossip/data/dataset.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Turns the samples of a source (images or table rows) into a dataset and a report of where each sample went.
namespace gossip::datasets {

/// Source information about a sample that complements its SampleReport.
struct SampleOrigin {
    std::string group;                ///< The sample's site; empty if it has none.
    std::string lot;                  ///< The workpiece or lot, which stays on one side of the split; empty if unknown.
    std::optional<Split> givenSplit;  ///< The split that the source specifies, if any.
    std::uint64_t contentHash = 0;    ///< Equal for duplicates.
    std::uint64_t sourceBytes = 0;    ///< The size of the sample's file, or a row's share of its table.
};

using SamplePair = std::pair<std::size_t, std::size_t>;  ///< Two indices into SourceSamples::samples.

/// The samples of a user dataset before splitting; the input of buildDataset().
struct SourceSamples {
    /// The caller sets name, foundClass and, for unusable samples, reason. buildDataset() fills in the
    /// rest.
    std::vector<SampleReport> samples;
    std::vector<SampleOrigin> origins;      ///< One entry per sample.
    std::vector<std::string> foundClasses;  ///< In display order; some classes may have no samples.
    ImageShape shape;
    std::vector<std::uint8_t> pixels;  ///< samples × shape for images; empty for a table, whose values are added later.
    std::string preprocessing;         ///< See Dataset::preprocessing.
    std::vector<SamplePair> nearDuplicates;  ///< Images that derive from one original, by their content or names.
    std::optional<RowOrder> rowOrder;        ///< For tables only.
};

/// The result of buildDataset().
struct BuiltDataset {
    ImportReport report;
    Dataset data;
};

/// Splits the samples, merges classes, and drops samples that the scenario excludes or that are unusable.
/// Fills in the report's class and group lists, its samples and the related warnings; `kind`, `source`, `sizes` and
/// `columns` are left to the caller. Fails if fewer than two classes remain or the training or test split is empty.
Result<BuiltDataset> buildDataset(SourceSamples input, const DatasetSpec& spec);

}  // namespace gossip::datasets
