// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/value_format.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <vector>

/// The limits and formats that several scenario keys share.
namespace gossip::scenario {

inline constexpr int kMaxWorkers = 100000;
inline constexpr int kMaxTrainingWorkers = 1024;
inline constexpr std::size_t kMaxGroups = 1000;
inline constexpr std::size_t kMaxNameLength = 100;  ///< Of a scenario, worker, site or PC, in characters.
inline constexpr double kMaxSeconds = 1e7;          ///< Latest time and longest duration of a scheduled event.

/// A non-empty list of distinct integers from 0 to \p maximum.
ValueFormat<std::vector<int>> indicesFormat(int maximum);
/// A worker index from 0 to \p lastWorker, or "server" for kServerNode.
ValueFormat<int> nodeFormat(int lastWorker);
/// A non-empty list of distinct nodes.
ValueFormat<std::vector<int>> nodesFormat(int lastWorker);
/// Groups are named lists in the format \p members.
ValueFormat<Groups> groupsFormat(const ValueFormat<std::vector<int>>& members);

/// A list of at most \p maxCount distinct names (of workers, files or columns, for example), each at most \p maxLength
/// characters long.
ValueFormat<std::vector<std::string>> namesFormat(std::size_t maxCount, std::size_t maxLength);

/// The fault schedule. An entry may refer to \p workers by index and to their groups by name. \p workers must outlive
/// the result.
ValueFormat<std::vector<Fault>> faultsFormat(const WorkersSpec& workers);

/// Reads a bandwidth in Mbit/s: either 0 (unlimited) or a value large enough for every transfer to finish in finite
/// time.
Result<double> readBandwidth(const Json& json, const std::string& path);

}  // namespace gossip::scenario
