// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/value_format.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <vector>

/// The JSON form of an intervention, and of the values that it shares with other scenario keys.
namespace gossip {

inline constexpr int kMaxWorkers = 100000;
inline constexpr double kMaxSeconds = 1e7;  ///< Latest time and longest duration of a scheduled event.

/// A non-empty list of distinct integers from 0 to \p maximum.
ValueFormat<std::vector<int>> indicesFormat(int maximum);
/// A non-empty list of distinct replicas: worker indices from 0 to \p lastWorker, or "server" for kServerReplica.
ValueFormat<std::vector<int>> replicasFormat(int lastWorker);

/// The intervention schedule. An entry may refer to \p workers by index and to their groups by name. \p workers must
/// outlive the result.
ValueFormat<std::vector<Intervention>> interventionsFormat(const WorkersSpec& workers);

/// The share of the time for which something fails at random.
ValueFormat<double> faultShareFormat();
/// Fails unless \p name is one of allSites().
Result<void> requireSite(const WorkersSpec& workers, const std::string& name, const std::string& path);

/// Reads a bandwidth in Mbit/s: either 0 (unlimited) or a value large enough for every transfer to finish in finite
/// time.
Result<double> readBandwidth(const Json& json, const std::string& path);

ValueFormat<double> linkValueFormat(LinkUnit unit);

/// Returns the keys of those linkFields() that \p isWanted selects, for a struct that is a LinkChange.
template <class Struct>
ObjectFields<Struct> linkKeys(bool (*isWanted)(const LinkField&))
{
    ObjectFields<Struct> keys;
    for (const LinkField& field : linkFields()) {
        if (isWanted(field)) {
            keys.emplace_back(field.key, field.change, optionalOf(linkValueFormat(field.unit)));
        }
    }
    return keys;
}

}  // namespace gossip
