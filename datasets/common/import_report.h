// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <cstddef>
#include <string>
#include <vector>

/// What an import found in a user's images or table, and what became of each sample.
namespace gossip::datasets {

/// The number of samples of one class.
struct ClassReport {
    std::string name;
    std::size_t training = 0;
    std::size_t validation = 0;
    std::size_t test = 0;
    std::vector<std::size_t> bySite = {};  ///< Over all splits; one entry per site.

    [[nodiscard]] std::size_t total() const { return training + validation + test; }
};

/// The number of images that have one size, in pixels.
struct SizeReport {
    int height = 0;
    int width = 0;
    std::size_t count = 0;
};

inline constexpr std::size_t kMaxShownWarnings = 3;

/// Everything that an import found in a source and decided about it.
struct ImportReport {
    std::string source;     ///< The path as given in the scenario.
    LocalizedText summary;  ///< One or two short sentences on what was found.
    Layout layout;
    std::vector<std::string> foundClasses;  ///< Before merging.
    std::vector<ClassReport> classes;       ///< After merging.
    std::string goodClass;                  ///< The defect-free class; empty if there is none.
    std::vector<std::string> sites;         ///< Empty if the data name none.
    std::vector<SizeReport> sizes;          ///< Image sizes after cropping and before scaling, most frequent first.
    bool hasSpareDetail = false;            ///< See DataWarnings::hasSpareDetail.
    std::vector<Sample> samples;
    /// Those that are open. The one about a table's class column comes first, and then the ones that block.
    std::vector<Question> questions;
    /// At most one per kind, the most harmful first. No more than kMaxShownWarnings are shown at once.
    std::vector<DataWarning> warnings;
    Scenario proposal;  ///< A scenario that is ready to run; see proposeScenario().

    /// Returns the number of used samples outside the good class. Without a good class, these are all used samples.
    [[nodiscard]] std::size_t defectCount() const
    {
        std::size_t count = 0;
        for (const ClassReport& each : classes) {
            if (each.name != goodClass) {
                count += each.total();
            }
        }
        return count;
    }
};

}  // namespace gossip::datasets
