// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <string>
#include <vector>

namespace gossip {

/// Returns the default memory limit of a node: half of this PC's memory, in units of 10^6 bytes.
std::uint64_t defaultMemoryLimitMb();

/// The limits that a site sets on what other members can make its node do ("policy" in node.json). The limits on
/// batches, steps and columns apply only to runs on the site's own data. They make it harder to recover samples from a
/// model, but they are not differential privacy.
struct SitePolicy {
    /// The members whose runs the node takes part in. If empty, all members with the controller role.
    std::vector<std::string> controllers = {};
    /// The smallest batch, and the fewest samples that each local worker may learn from.
    int minBatch = 8;
    /// The steps that each local worker takes before any parameters leave the node.
    std::uint64_t minSteps = 20;
    /// The table columns that may be inputs. If empty, all.
    std::vector<std::string> columns = {};
    /// The columns that may be the label, group, lot or split column. If empty, only the label column that is detected
    /// with default settings. Group and split columns that are detected in this way are always allowed as such.
    std::vector<std::string> labelColumns = {};
    std::uint64_t memoryMb = defaultMemoryLimitMb();  ///< For the whole process, in units of 10^6 bytes.
    /// Whether a study may fetch the model that this site has trained alone, and test those of other sites here.
    bool sharesLoneModel = false;
};

/// Describes \p policy in one line, by the keys of node.json.
LocalizedText describePolicy(const SitePolicy& policy);

}  // namespace gossip
