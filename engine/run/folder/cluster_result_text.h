// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/folder/cluster_result.h"

#include <optional>
#include <string>
#include <vector>

/// The wording of a result on several PCs, which the command line, the window and the report share.
namespace gossip {

/// A ClusterResult as people read it.
struct ClusterResultText {
    std::optional<LocalizedText> warning;  ///< Set if the model is partial. It is shown first, and prominently.
    LocalizedText title;
    std::vector<LocalizedText> header;
    std::vector<std::vector<LocalizedText>> rows;  ///< One per entry of siteMetrics(), each as long as `header`.
    std::vector<LocalizedText> notes;              ///< What was tested, and which sites and classes were not.
};

ClusterResultText describeClusterResult(const ClusterResult& result);

/// Returns the warning for a model whose final averaging lacked \p missingSites, or nullopt if there are none.
std::optional<LocalizedText> partialModelWarning(const std::vector<std::string>& missingSites);

/// Returns the note that must precede the test results of a run on each site's own data, because the summary, the
/// metrics and the inspection of such a run cover only one PC's test data. Returns nullopt for other runs.
std::optional<LocalizedText> singlePcTestNote(const Scenario& resolved);

/// Tells the user of a node, after its run has ended, which model the run folder \p folder holds and where.
std::vector<LocalizedText> describeNodeModel(const std::string& folder);

}  // namespace gossip
