// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

namespace gossip::datasets {

/// Adds the warnings about conflicting labels and too few samples, brings the warnings and questions into the order
/// that ImportReport describes, and writes the summary.
void finishReport(ImportReport& report);

}  // namespace gossip::datasets
