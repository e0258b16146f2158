// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset_info.h"
#include "engine/run/run_setup.h"

#include <string>

/// Estimates the memory that a node needs for its part of a distributed run. All sizes are in bytes.
namespace gossip::remote {

/// Returns the memory that a loaded dataset and its indices occupy during a run; 0 for null.
double datasetBytes(const DatasetPtr& dataset);

/// Returns the peak memory for loading the built-in data of \p scenario and computing their features.
double estimateLoadBytes(const Scenario& scenario, const DatasetInfo& info);

/// Prepares the part of \p scenario that the node \p nodeName has, without allocating any model. Compiling the network
/// only lays it out.
Result<RunSetup> layOutRun(const Scenario& scenario, const std::string& nodeName, const DatasetPtr& dataset);

/// Returns the peak memory of that part, not counting the dataset. Measured peaks were 30 to 70 % of it.
/// Messages that a fault holds back are not included, because there is no bound on them.
/// \param layout  The result of layOutRun() for \p scenario.
/// \param threads  0 means one per core.
double estimateRunBytes(const Scenario& scenario, const RunSetup& layout, const std::string& nodeName, int threads);

}  // namespace gossip::remote
