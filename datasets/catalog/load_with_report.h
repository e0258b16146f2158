// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/user_dataset.h"
#include "engine/core/result.h"
#include "engine/core/spec/dataset_spec.h"

namespace gossip::datasets {

/// Like load(), but returns the dataset by value together with its report.
/// \param source  Reads a user dataset, and keeps what a later call can use again.
Result<LoadedData> loadWithReport(const DatasetSpec& spec, UserSource& source, const LoadProgress& progress);

}  // namespace gossip::datasets
