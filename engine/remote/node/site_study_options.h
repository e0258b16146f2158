// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"
#include "engine/remote/node/node_agent.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// What a new study on several PCs is about.
struct NewSiteStudy {
    /// It must have a `dataset.path`, which need not exist on this PC. Every PC gets one worker. Unless `nodes.hosts`
    /// names the PCs, all invited ones take part.
    Scenario scenario;
    DatasetPtr localData = {};              ///< See StartOptions::localData.
    DataDoubts doubts = {};                 ///< About this PC's data.
    std::vector<std::uint64_t> seeds = {};  ///< If empty, kStudySeeds seeds are used.
    ProductionAssumptions prices = {};      ///< The thresholds are chosen at these prices.
};

/// Settings for NodeAgent::runStudy(). The functions are required, and are called on the calling thread.
struct SiteStudyOptions {
    std::string folder;
    std::optional<NewSiteStudy> newStudy;  ///< If set, the folder must be new or empty. Otherwise its study resumes.
    /// Loads this PC's images. If they are those of a site, the study shows some of them. It may fail.
    std::function<Result<DatasetPtr>(const DatasetSpec&)> load;
    /// Called whenever the folder has been updated, with the number of finished runs and the fewest runs in all.
    std::function<void(std::size_t finished, std::size_t total)> onProgress;
    ContinuePredicate shouldContinue;
};

}  // namespace gossip
