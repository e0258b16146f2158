// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <map>
#include <optional>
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
///
/// A key such as "sites.A.latency_ms" is there only if the site's value is not that of all sites.
using RunSettings = std::map<std::string, std::string>;
inline constexpr const char* kDataSetting = "data";
inline constexpr const char* kModelSetting = "model";
inline constexpr const char* kPaceSetting = "pace";
inline constexpr const char* kSiteSettingPrefix = "sites.";

RunSettings settingsInEffect(const Scenario& scenario);
/// Returns the value of \p key in \p run, or nullopt if it has no effect. A site without its own has that of all sites.
std::optional<std::string> settingValue(const RunSettings& run, const std::string& key);

/// The settings that describe an experiment best, with the most telling one first.
const std::vector<std::string>& mainSettings();

/// Returns the keys that have more than one value among the \p runs in which they take effect. The mainSettings() come
/// first.
std::vector<std::string> differingSettings(const std::vector<const RunSettings*>& runs);

}  // namespace gossip
