// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/import.h"

#include <gossip/core/result.h>
#include <gossip/spec/scenario.h>

#include <vector>

namespace gossip::datasets {

/// Scans the source, decodes it (or reads it from the cache) and splits it. Calling load() with the proposal's
/// `dataset` gives the same data.
/// Threading: blocks, so do not call it on the GUI thread.
/// \param scenario  Its `dataset` specifies what to read and how; the rest is the basis of the proposal. With
///                  `model.backbone`, the recipe for a backbone is proposed; see requestModel().
Result<ImportResult> inspectDataset(const Scenario& scenario, const LoadProgress& progress = {},
                                    ValidationPolicy policy = ValidationPolicy::fromScenario);

/// Loads the same data as load(), with the warnings that inspectDataset() would give. The result has no proposal and no
/// example image, and its report is empty unless the data is a user dataset.
/// Threading: blocks, so do not call it on the GUI thread.
Result<ImportResult> loadWithWarnings(const DatasetSpec& spec, const LoadProgress& progress = {});

/// Returns the texts of the warnings in \p report that cast doubt on results: the serious ones, and any sign that a
/// model could score well without looking at the defects.
std::vector<LocalizedText> warningsAboutResults(const ImportReport& report);

}  // namespace gossip::datasets
