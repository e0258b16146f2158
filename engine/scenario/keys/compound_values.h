// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/intervention_format.h"
#include "engine/core/json/value_format.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <vector>

/// The limits and formats that several scenario keys share.
namespace gossip::scenario {

inline constexpr int kMaxTrainingWorkers = 1024;
inline constexpr std::size_t kMaxGroups = 1000;
inline constexpr std::size_t kMaxNameLength = 100;  ///< Of a scenario, worker, site or PC, in characters.

/// Groups are named lists in the format \p members.
ValueFormat<Groups> groupsFormat(const ValueFormat<std::vector<int>>& members);

/// A list of at most \p maxCount distinct names (of workers, files or columns, for example), each at most \p maxLength
/// characters long.
ValueFormat<std::vector<std::string>> namesFormat(std::size_t maxCount, std::size_t maxLength);

}  // namespace gossip::scenario
