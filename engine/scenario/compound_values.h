// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "scenario/simple_values.h"

#include <gossip/spec/parameter_info.h>
#include <gossip/spec/scenario.h>

#include <map>
#include <string>
#include <vector>

/// JSON readers and writers for the scenario keys whose values are lists or objects. Each reader takes the key's path,
/// which it uses in error messages. A writer returns a discarded value if the key is to be omitted.
namespace gossip::scenario {

inline constexpr int kMaxWorkers = 100000;
inline constexpr int kMaxTrainingWorkers = 1024;
inline constexpr int kMaxLabel = 65534;  ///< Labels are stored in 16 bits.
inline constexpr std::size_t kMaxLayers = 100;
inline constexpr std::size_t kMaxGroups = 1000;
inline constexpr double kMinSpeed = 0.01;
inline constexpr double kMaxSpeed = 100.0;
inline constexpr double kMaxStartValue = 1000.0;  ///< Largest magnitude of a worker's initial value.
inline constexpr double kMaxSeconds = 1e7;        ///< Latest time and longest duration of a scheduled event.

/// Translations of one text, keyed by language code: {"en": "…", "ja": "…"}.
using TextsByLanguage = std::map<std::string, std::string>;
Json writeTexts(const TextsByLanguage& texts);
Result<TextsByLanguage> readTexts(const Json& json, const std::string& path, std::size_t maxLength, LineMode lines);

/// Groups are named, non-empty lists of distinct integers from 0 to `maximum`.
Json writeGroups(const Groups& groups);
Result<Groups> readGroups(const Json& json, const std::string& path, int maximum);

/// Holders assign classes to workers manually, as a map from class index to worker indices: {"3": [0, 5]}.
Json writeHolders(const std::map<int, std::vector<int>>& holders);
Result<std::map<int, std::vector<int>>> readHolders(const Json& json, const std::string& path);

Json writeLayers(const std::vector<LayerSpec>& layers);
Result<std::vector<LayerSpec>> readLayers(const Json& json, const std::string& path);

/// Label noise is either one fraction for all images or an object with fractions per worker: {"3": 0.4, "others": 0.1}.
Json writeLabelNoise(const DatasetSpec& dataset);
/// Fills `labelNoise` and `labelNoiseByWorker`.
Result<void> readLabelNoise(const Json& json, const std::string& path, DatasetSpec& dataset);

/// Class weights are "none", "balanced", or an object that maps class names to weights.
Json writeClassWeights(const TrainingSpec& training);
/// Fills `classWeights` and `classWeightsByName`.
Result<void> readClassWeights(const Json& json, const std::string& path, TrainingSpec& training);

/// Reads the list of initial values, one per worker.
Result<std::vector<double>> readStartValues(const Json& json, const std::string& path);

/// Reads a strictly increasing list of epochs.
Result<std::vector<double>> readEpochs(const Json& json, const std::string& path);

/// Reads a list of at most \p maxCount distinct names (of workers, files or columns, for example), each at most
/// \p maxLength characters long.
Result<std::vector<std::string>> readNames(const Json& json, const std::string& path, std::size_t maxCount,
                                           std::size_t maxLength);

/// Worker speeds are one number for all workers, a list with one number per worker, or {"kind": "lognormal", "sigma":
/// …}, which draws them from the seed with median 1. An empty vector means that all workers have speed 1.
Json writeSpeed(const std::vector<double>& speed);
Result<std::vector<double>> readSpeed(const Json& json, const std::string& path, int workers, std::uint64_t seed);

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
Json writeTopologyChanges(const std::vector<TopologyChange>& changes);
Result<std::vector<TopologyChange>> readTopologyChanges(const Json& json, const std::string& path);

Json writeFaults(const std::vector<Fault>& faults);
/// Reads the fault schedule. An entry may refer to \p workers by index and to their groups by name.
Result<std::vector<Fault>> readFaults(const Json& json, const std::string& path, const WorkersSpec& workers);

Json writeScenes(const std::vector<Scene>& scenes);
/// Reads the scenes, which are captions at strictly increasing times.
Result<std::vector<Scene>> readScenes(const Json& json, const std::string& path);

/// Reads a bandwidth in Mbit/s: either 0 (unlimited) or a value large enough for every transfer to finish in finite
/// time.
Result<double> readBandwidth(const Json& json, const std::string& path);

}  // namespace gossip::scenario
