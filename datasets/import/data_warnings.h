// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "engine/learning/data/dataset.h"

/// The checks that end every import, whether of images or of tables.
namespace gossip::datasets {

/// Adds the warnings about conflicting labels, too few samples, and sites that do not train, share no class or copy
/// each other. It then brings the warnings and questions into the order that ImportReport describes, and writes the
/// summary.
void finishReport(ImportReport& report, bool hasGivenTest);

/// Returns what casts doubt on a study of the data. The open questions that are not safe must be fixed. The warnings
/// are the serious ones, those of few samples, and any sign that a model could score well without seeing the defects.
DataWarnings warningsAbout(const ImportReport& report, const DatasetSpec& spec);

}  // namespace gossip::datasets
