// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "run_store/csv_table.h"

#include <gossip/experiment/race_result.h>

#include <cstdint>
#include <string>
#include <vector>

namespace gossip::race {

/// One row of curves.csv.
struct CurveRow : RacePoint {
    std::string protocol;
    std::uint64_t seed = 0;
};

/// The format of race.csv. A row that was read has no curve, and its state is not set.
const io::CsvTable<RaceRun>& runsTable();
const io::CsvTable<CurveRow>& curvesTable();

/// Returns the contents of race.csv: one row per run that has ended, in the given order.
std::string runsCsv(const std::vector<RaceRun>& runs);
/// Returns the contents of curves.csv: one row per evaluation.
std::string curvesCsv(const std::vector<RaceRun>& runs);

}  // namespace gossip::race
