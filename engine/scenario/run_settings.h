// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <map>
#include <string>
#include <vector>

/// Tells in which settings runs differ. All functions are pure.
namespace gossip {

/// How time passes in a run. It follows from the clock and the step time.
enum class RunPace {
    slowed,     ///< In real time, with every step stretched to the step time.
    fullSpeed,  ///< In real time, as fast as this PC can.
    simulated,
    severalPcs
};
RunPace paceOf(const Scenario& scenario);

/// The settings that take effect in a run, as JSON texts by their scenario keys. Whatever merely follows from the
/// number of workers is left out: their names, their assignment to sites, and in `workers.speed` those of normal speed.
/// Three keys stand for several others:
/// - kDataSetting is the id of a built-in dataset, the path of the user's, or the workload if that has no data;
/// - kModelSetting is the id of a built-in model, or the list of layers;
/// - kPaceSetting is the name of the RunPace.
using RunSettings = std::map<std::string, std::string>;
inline constexpr const char* kDataSetting = "data";
inline constexpr const char* kModelSetting = "model";
inline constexpr const char* kPaceSetting = "pace";

RunSettings settingsInEffect(const Scenario& scenario);

/// The settings that describe an experiment best, with the most telling one first.
const std::vector<std::string>& mainSettings();

/// Returns the keys that have more than one value among the \p runs in which they take effect. The mainSettings() come
/// first.
std::vector<std::string> differingSettings(const std::vector<const RunSettings*>& runs);

/// Returns the \p differing keys that name \p run among the \p runs: its unusual mainSettings(), and as few others as
/// it takes to tell it apart. The most common value of a key goes without saying. A run with only such values is named
/// by the key that tells it from the run that is most like it.
/// \param differing  The differingSettings() of \p runs.
std::vector<std::string> distinguishingSettings(const RunSettings& run, const std::vector<const RunSettings*>& runs,
                                                const std::vector<std::string>& differing);

}  // namespace gossip
