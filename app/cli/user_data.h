// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"
#include "engine/core/result.h"
#include "engine/experiment/proposal/model_decision.h"

#include <string>
#include <vector>

namespace gossip::cli {

/// The user's data with the proposal, and why it has that model.
struct UserData {
    datasets::ImportResult import;
    datasets::ModelDecision decision = {};  ///< Empty if the user has set the model.
};

/// Returns true for an override that chooses the model, so that the backbone is not proposed. Augmentation
/// counts, because it rules out a backbone.
bool isModelSetting(const std::string& setting);

/// Returns the reason for \p decision and, if it is an offer, the command that accepts it. The text may be empty.
std::string decisionText(const datasets::ModelDecision& decision);

/// Imports the user's data at \p path and proposes a scenario for them. Shows progress unless \p quiet is set. Ctrl-C
/// aborts with an error, if the signal handlers are installed.
/// \param settings  Scenario overrides of the form "a.b=value" that apply to the import or choose the model.
Result<UserData> inspectUserData(const std::string& path, const std::vector<std::string>& settings, bool quiet);

}  // namespace gossip::cli
