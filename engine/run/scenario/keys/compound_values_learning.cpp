// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/utf8.h"
#include "engine/run/scenario/keys/compound_values.h"

#include <charconv>
#include <optional>

namespace gossip::scenario {

namespace {

constexpr const char* kOtherWorkersKey = "others";
constexpr const char* kClassWeightsNone = "none";
constexpr const char* kClassWeightsBalanced = "balanced";

/// Parses a JSON key as a worker or class index. Only canonical decimal notation is accepted (no sign, no leading
/// zeros).
std::optional<int> parseIndexKey(const std::string& key)
{
    int number = -1;
    const auto [end, code] = std::from_chars(key.data(), key.data() + key.size(), number);
    const bool isNumber = code == std::errc() && number >= 0 && std::to_string(number) == key;
    return isNumber ? std::optional(number) : std::nullopt;
}

}  // namespace

Json writeLabelNoise(const DatasetSpec& dataset)
{
    if (dataset.labelNoiseByWorker.empty()) {
        return Json(dataset.labelNoise);
    }
    Json json = Json::object();
    for (const auto& [worker, share] : dataset.labelNoiseByWorker) {
        json[std::to_string(worker)] = share;
    }
    if (dataset.labelNoise > 0.0) {
        json[kOtherWorkersKey] = dataset.labelNoise;
    }
    return json;
}

Result<void> readLabelNoise(const Json& json, const std::string& path, DatasetSpec& dataset)
{
    dataset.labelNoise = 0.0;
    dataset.labelNoiseByWorker.clear();
    const bool hasWorkers = json.is_object() && !json.empty();
    const Json shares = hasWorkers ? json : Json{{kOtherWorkersKey, json}};
    for (const auto& [key, value] : shares.items()) {
        const std::optional<int> worker = parseIndexKey(key);
        if (!worker && key != kOtherWorkersKey) {
            return error(GOSSIP_TEXT("%1: %2 is not a worker index; use a number starting from 0, or \"others\""),
                         {path, formatForError(Json(truncateForDisplay(key, 100)))});
        }
        const Result<double> share = readNumber(value, hasWorkers ? pathTo(path, key) : path, 0.0, 1.0);
        GOSSIP_TRY(share);
        (worker ? dataset.labelNoiseByWorker[*worker] : dataset.labelNoise) = *share;
    }
    return {};
}

Json writeClassWeights(const TrainingSpec& training)
{
    if (training.classWeights == ClassWeights::byName) {
        return Json(training.classWeightsByName);
    }
    return training.classWeights == ClassWeights::balanced ? kClassWeightsBalanced : kClassWeightsNone;
}

Result<void> readClassWeights(const Json& json, const std::string& path, TrainingSpec& training)
{
    constexpr double kMin = 0.001;
    constexpr double kMax = 1000.0;
    training.classWeightsByName.clear();
    if (json == kClassWeightsNone || json == kClassWeightsBalanced) {
        training.classWeights = json == kClassWeightsNone ? ClassWeights::none : ClassWeights::balanced;
        return {};
    }
    if (!json.is_object() || json.empty()) {
        return notAllowed(path, json, {kClassWeightsNone, kClassWeightsBalanced, "{\"class\": 3, …}"});
    }
    training.classWeights = ClassWeights::byName;
    const auto weights = mapOf<std::map<std::string, double>>(numberIn<double>(kMin, kMax), 200).read(json, path);
    GOSSIP_TRY(weights);
    training.classWeightsByName = *weights;
    return {};
}

}  // namespace gossip::scenario
