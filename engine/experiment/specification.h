// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "experiment/axes.h"

#include <gossip/experiment/experiment_plan.h>

#include <cstdint>
#include <string>
#include <vector>

namespace gossip::sweep {

/// A parsed sweep specification. Each key has been validated individually, but not the scenarios that result.
struct Specification {
    SweepKind kind = SweepKind::grid;
    Json scenario;  ///< The scenario document, with an absolute `dataset.path`.
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds;
    std::vector<Axis> axes;
    std::vector<std::string> listedKeys;  ///< For SweepKind::list: every key that occurs in `listed`.
    std::vector<Setting> listed;          ///< For SweepKind::list. A value is empty if the entry does not set that key.
    int budgetRuns = 0;
    SweepGoal goal;
    bool keepsFolders = true;
    Json resolved;  ///< The whole specification as JSON, with defaults filled in and absolute paths.
};

/// Read the lists under `protocols` and `seeds`. Both reject duplicates.
Result<std::vector<std::string>> readProtocolIds(const Json& given);
Result<std::vector<std::uint64_t>> readSeedList(const Json& given);

/// Parses a sweep specification. The parameters are those of readSweep().
Result<Specification> readSpecification(std::string_view json, const std::string& folder,
                                        const ScenarioResolver& resolver);

Result<ExperimentPlan> planSweep(Specification read);

}  // namespace gossip::sweep
