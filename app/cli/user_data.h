// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/scenario_file.h"
#include "datasets/import/import.h"
#include "datasets/proposal/model_decision.h"
#include "engine/core/result.h"

#include <string>
#include <vector>

namespace gossip::cli {

/// The user's imported data, the scenario that is proposed for them, and the reason for its model.
struct UserData {
    datasets::ImportResult import;
    ScenarioDocument document = {};  ///< The proposal, which the report also has.
    ModelDecision decision = {};     ///< Empty if the user has set the model.
};

/// Returns true for a setting that chooses the model, so that the backbone is not proposed. Augmentation
/// counts, because it rules out a backbone.
bool isModelSetting(const std::string& setting);

/// Returns true for a setting that decides how the data are read.
bool isImportSetting(const std::string& setting);

/// Returns the reason for \p decision and, if it is an offer, the command that accepts it. The text may be empty.
std::string decisionText(const ModelDecision& decision);

/// Imports the user's data at \p path and proposes a scenario for them. Shows progress unless \p quiet is set. Ctrl-C
/// aborts with an error, if the signal handlers are installed.
/// \param settings  Those that are about the import or the model decide how the data are read. All apply to the
/// proposal, and one that would have no effect is refused.
Result<UserData> inspectUserData(const std::string& path, const Settings& settings, bool quiet,
                                 const UnusedFinder& findUnused = unusedSettings);

/// Like inspectUserData(). On a terminal, it asks the open questions first, and adds the answers to \p settings.
Result<UserData> inspectAfterQuestions(const std::string& path, Settings& settings, bool quiet,
                                       const UnusedFinder& findUnused = unusedSettings);

}  // namespace gossip::cli
