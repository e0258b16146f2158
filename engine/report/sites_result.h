// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/blocks.h"
#include "engine/run/folder/cluster_result.h"

/// The result of a run on several PCs, for the window, the terminal, the report and the workbook.
namespace gossip::report {

/// Returns a table with one row per entry of siteMetrics().
Section sitesSection(const ClusterResult& result);

/// Returns sitesSection(), after an alert if the model is partial.
Blocks sitesResult(const ClusterResult& result);

}  // namespace gossip::report
