// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "run_store/csv_builder.h"

#include <gossip/metrics/records.h>

namespace gossip::exporters {

/// Appends one line of instruments.csv.
void appendDiagnosticsRow(CsvBuilder& csv, const Diagnostics& diagnostics);
/// Appends the lines of layers.csv, one per layer.
void appendLayerRows(CsvBuilder& csv, const Diagnostics& diagnostics);
/// Appends all lines of pairs.csv: one per ordered pair of compared workers.
void appendPairRows(CsvBuilder& csv, const Diagnostics& diagnostics);
/// Appends all lines of paths.csv: the complete projected trajectories, without the points at which a worker was down.
void appendTrajectoryRows(CsvBuilder& csv, const Diagnostics& diagnostics);

}  // namespace gossip::exporters
