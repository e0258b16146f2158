// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/common/load_progress.h"
#include "datasets/import/parts.h"
#include "engine/learning/data/dataset.h"

#include <span>

/// The last step of an import, which images and tables share.
namespace gossip::datasets {

/// Splits the samples of \p report, gives them their labels and applies the exclusions and limits of \p spec. It fills
/// in the classes and sites of the report, and adds the questions and warnings that arise.
/// \param report  Has its layout, and the samples, questions and warnings of the manifest.
/// \param similar  The pairs of near duplicates.
/// \return The dataset without its shape, pixels and values. Fails if fewer than two classes remain, or if the training
/// or the test set is empty.
Result<Dataset> buildDataset(ImportReport& report, std::span<const SamplePair> similar, const DatasetSpec& spec,
                             const LoadProgress& progress);

/// Returns the samples of \p data that belong to \p split, which must not be Split::excluded.
LabeledSamples& samplesIn(Dataset& data, Split split);

}  // namespace gossip::datasets
