// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/value_format.h"
#include "engine/core/spec/parameter_info.h"
#include "engine/core/spec/scenario.h"

#include <map>
#include <string>
#include <vector>

/// The formats of the scenario keys whose values are lists or objects. Each reader takes the key's path, which it uses
/// in error messages.
namespace gossip::scenario {

inline constexpr int kMaxWorkers = 100000;
inline constexpr int kMaxTrainingWorkers = 1024;
inline constexpr int kMaxLabel = 65534;  ///< Labels are stored in 16 bits.
inline constexpr std::size_t kMaxGroups = 1000;
inline constexpr double kMinSpeed = 0.01;
inline constexpr double kMaxSpeed = 100.0;
inline constexpr double kMaxStartValue = 1000.0;  ///< Largest magnitude of a worker's initial value.
inline constexpr double kMaxSeconds = 1e7;        ///< Latest time and longest duration of a scheduled event.

/// Translations of one text, keyed by language code: {"en": "…", "ja": "…"}.
using TextsByLanguage = std::map<std::string, std::string>;
ValueFormat<TextsByLanguage> textsFormat(std::size_t maxLength, LineMode lines);

/// A non-empty list of distinct integers from 0 to \p maximum.
ValueFormat<std::vector<int>> indicesFormat(int maximum);
/// A worker index from 0 to \p lastWorker, or "server" for kServerNode.
ValueFormat<int> nodeFormat(int lastWorker);
/// A non-empty list of distinct nodes.
ValueFormat<std::vector<int>> nodesFormat(int lastWorker);
/// Groups are named lists in the format \p members.
ValueFormat<Groups> groupsFormat(const ValueFormat<std::vector<int>>& members);

/// Label noise is either one fraction for all images or an object with fractions per worker: {"3": 0.4, "others": 0.1}.
Json writeLabelNoise(const DatasetSpec& dataset);
/// Fills `labelNoise` and `labelNoiseByWorker`.
Result<void> readLabelNoise(const Json& json, const std::string& path, DatasetSpec& dataset);

/// Class weights are "none", "balanced", or an object that maps class names to weights.
Json writeClassWeights(const TrainingSpec& training);
/// Fills `classWeights` and `classWeightsByName`.
Result<void> readClassWeights(const Json& json, const std::string& path, TrainingSpec& training);

/// A strictly increasing list of epochs.
ValueFormat<std::vector<double>> epochsFormat();

/// A list of at most \p maxCount distinct names (of workers, files or columns, for example), each at most \p maxLength
/// characters long.
ValueFormat<std::vector<std::string>> namesFormat(std::size_t maxCount, std::size_t maxLength);

/// Worker speeds are one number for all workers, a list with one number per worker, or {"kind": "lognormal", "sigma":
/// …}, which draws them from the seed with median 1. An empty vector means that all workers have speed 1.
ValueFormat<std::vector<double>> speedFormat(int workers, std::uint64_t seed);

/// Reads the parameters described by \p infos from one section of the document. Missing parameters get their defaults.
/// \param allowed  The other keys that the section may contain. Any further key is an error.
Result<std::map<std::string, double>> readParameters(const Json& json, const std::string& section,
                                                     std::vector<std::string> allowed,
                                                     const std::vector<ParameterInfo>& infos);
/// Reads a single parameter. A choice parameter is returned as the index of the chosen value.
Result<double> readParameter(const Json& value, const std::string& path, const ParameterInfo& info);
Json writeParameter(double value, const ParameterInfo& info);

/// Writes the topology's parameters and edges, without its id. readTopology() takes the document's whole topology
/// section.
Json writeTopology(const TopologySpec& topology);
Result<TopologySpec> readTopology(const Json& json, const std::string& id);

/// Topology changes are a list of topologies in chronological order, each with `at_s` in addition to its own keys.
ValueFormat<std::vector<TopologyChange>> topologyChangesFormat();

/// The fault schedule. An entry may refer to \p workers by index and to their groups by name. \p workers must outlive
/// the result.
ValueFormat<std::vector<Fault>> faultsFormat(const WorkersSpec& workers);

/// Reads a bandwidth in Mbit/s: either 0 (unlimited) or a value large enough for every transfer to finish in finite
/// time.
Result<double> readBandwidth(const Json& json, const std::string& path);

}  // namespace gossip::scenario
