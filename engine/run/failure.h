// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"

#include <cstddef>
#include <string>
#include <vector>

/// Explanations and suggested remedies for a run that could not start, that failed or that ended with a warning.
namespace gossip {

/// Describes why a run failed, with the relevant numbers. The text is derived from the summary's metrics, so a saved
/// run can be explained in any language.
LocalizedText describeFailure(const Scenario& scenario, const Summary& summary);

/// An action that the user can try after a failure or a warning.
struct Remedy {
    enum class Action {
        change,        ///< Restart with different settings.
        resume,        ///< Resume from the latest checkpoint.
        chooseFolder,  ///< Restart, writing to another folder.
        findData       ///< Inspect the data or specify its new location.
    };
    Action action = Action::change;
    LocalizedText title;   ///< Button label that names the action.
    LocalizedText reason;  ///< Explains what the action changes, with numbers.
    /// For `change`: the settings for ScenarioDocument::with().
    std::vector<std::string> settings = {};
};

inline constexpr std::size_t kMaxRemedies = 4;

/// Returns at most kMaxRemedies remedies, the most promising first. The result is empty if none is known.
/// \param folder  The run's folder, or empty if it had none.
std::vector<Remedy> remediesFor(FailureKind kind, const Scenario& scenario, const std::string& folder);

/// Returns at most kMaxRemedies changes of \p scenario that may remove a warning of \p summary, the most promising
/// first.
std::vector<Remedy> remediesFor(RunWarning warning, const Scenario& scenario, const Summary& summary);

}  // namespace gossip
