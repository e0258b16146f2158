// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/compound_values.h"

#include "engine/core/philox.h"

#include <algorithm>
#include <cmath>

namespace gossip::scenario {

namespace {

Result<std::vector<double>> drawLognormalSpeeds(const Json& json, const std::string& path, int workers,
                                                std::uint64_t seed)
{
    GOSSIP_TRY(requireObject(json, path, {"kind", "sigma"}));
    if (json.value("kind", Json()) != Json("lognormal")) {
        return notAllowed(pathTo(path, "kind"), json.value("kind", Json()), {"lognormal"});
    }
    const Result<double> sigma = readNumber(json.value("sigma", Json()), pathTo(path, "sigma"), 0.0, 2.0);
    GOSSIP_TRY(sigma);
    std::vector<double> speed;
    for (int worker = 0; worker < workers; ++worker) {
        RandomStream random(seed, RandomPurpose::speed, static_cast<std::uint32_t>(worker));
        speed.push_back(std::clamp(std::exp(*sigma * random.normal()), kMinSpeed, kMaxSpeed));
    }
    return speed;
}

Result<std::vector<double>> readSpeed(const Json& json, const std::string& path, int workers, std::uint64_t seed)
{
    if (json.is_object()) {
        return drawLognormalSpeeds(json, path, workers, seed);
    }
    if (!json.is_array()) {
        const Result<double> all = readNumber(json, path, kMinSpeed, kMaxSpeed);
        GOSSIP_TRY(all);
        return *all == 1.0 ? std::vector<double>{} : std::vector<double>(std::size_t(workers), *all);
    }
    if (json.size() != std::size_t(workers)) {
        return error(
            GOSSIP_TEXT(
                "%1: the list has %2 entries for %3 workers; specify one per worker, or a single number for all"),
            {path, std::to_string(json.size()), std::to_string(workers)});
    }
    return listOf(numberIn<double>(kMinSpeed, kMaxSpeed), kMaxWorkers).read(json, path);
}

Result<void> requireEpochsInOrder(const std::vector<double>& epochs, const std::string& path)
{
    for (std::size_t i = 1; i < epochs.size(); ++i) {
        if (epochs[i] <= epochs[i - 1]) {
            return error(GOSSIP_TEXT("%1: %2 is not greater than %3; the epochs must be in ascending order"),
                         {pathTo(path, i), formatForError(epochs[i]), formatForError(epochs[i - 1])});
        }
    }
    return {};
}

Result<void> requireLanguageCodes(const TextsByLanguage& texts, const std::string& path)
{
    const auto isCodeCharacter = [](char c) { return (c >= 'a' && c <= 'z') || c == '-'; };
    for (const auto& [language, text] : texts) {
        if (language.size() < 2 || language.size() > 8 || !std::ranges::all_of(language, isCodeCharacter)) {
            return unknownKey(pathTo(path, language), language, {"en", "ja"});
        }
    }
    return {};
}

constexpr const char* kNoNumbersMessage = GOSSIP_TEXT("%1: the list is empty; it must contain at least one number");
constexpr std::size_t kMaxGroupNameLength = 100;

}  // namespace

ValueFormat<TextsByLanguage> textsFormat(std::size_t maxLength, LineMode lines)
{
    return mapOf<TextsByLanguage>(textOf(1, maxLength, lines), kMaxGroupNameLength).checkedBy(requireLanguageCodes);
}

ValueFormat<std::vector<int>> indicesFormat(int maximum)
{
    return distinctListOf(numberIn<int>(0, maximum), kMaxWorkers).nonEmpty(kNoNumbersMessage);
}

ValueFormat<int> nodeFormat(int lastWorker)
{
    return {[index = numberIn<int>(0, lastWorker)](const Json& json, const std::string& path) {
                return json == "server" || json == kServerNode ? Result<int>(kServerNode) : index.read(json, path);
            },
            [](int node) { return node == kServerNode ? Json("server") : Json(node); }};
}

ValueFormat<std::vector<int>> nodesFormat(int lastWorker)
{
    return distinctListOf(nodeFormat(lastWorker), kMaxWorkers).nonEmpty(kNoNumbersMessage);
}

ValueFormat<Groups> groupsFormat(const ValueFormat<std::vector<int>>& members)
{
    return mapOf<Groups>(members, kMaxGroupNameLength);
}

ValueFormat<std::vector<double>> epochsFormat()
{
    constexpr std::size_t kMaxEpochs = 100;
    return listOf(numberIn<double>(0, 1e6), kMaxEpochs).checkedBy(requireEpochsInOrder);
}

ValueFormat<std::vector<std::string>> namesFormat(std::size_t maxCount, std::size_t maxLength)
{
    return distinctListOf(textOf(1, maxLength), maxCount);
}

ValueFormat<std::vector<double>> speedFormat(int workers, std::uint64_t seed)
{
    return {[=](const Json& json, const std::string& path) { return readSpeed(json, path, workers, seed); },
            [](const std::vector<double>& speed) { return speed.empty() ? Json(1.0) : Json(speed); }};
}

Result<double> readParameter(const Json& value, const std::string& path, const ParameterInfo& info)
{
    if (!info.choices.empty()) {
        const Result<std::size_t> index = readChoice(value, path, info.choices);
        GOSSIP_TRY(index);
        return double(*index);
    }
    if (!info.integer) {
        return readNumber(value, path, info.minimum, info.maximum);
    }
    const Result<std::int64_t> number = readInteger(value, path, info.minimum, info.maximum);
    GOSSIP_TRY(number);
    return static_cast<double>(*number);
}

Json writeParameter(double value, const ParameterInfo& info)
{
    const bool isChoice = value >= 0.0 && value < double(info.choices.size());
    return isChoice ? Json(info.choices[std::size_t(value)]) : Json(value);
}

Result<std::map<std::string, double>> readParameters(const Json& json, const std::string& section,
                                                     std::vector<std::string> allowed,
                                                     const std::vector<ParameterInfo>& infos)
{
    std::map<std::string, double> parameters;
    for (const ParameterInfo& parameter : infos) {
        allowed.push_back(parameter.key);
        parameters[parameter.key] = parameter.defaultValue;
        if (!json.contains(parameter.key)) {
            continue;
        }
        const Result<double> value = readParameter(json[parameter.key], pathTo(section, parameter.key), parameter);
        GOSSIP_TRY(value);
        parameters[parameter.key] = *value;
    }
    GOSSIP_TRY(requireObject(json, section, allowed));
    return parameters;
}

Result<double> readBandwidth(const Json& json, const std::string& path)
{
    constexpr double kMin = 0.001;
    constexpr double kMax = 1e6;
    const Result<double> bandwidth = readNumber(json, path, 0.0, kMax);
    if (bandwidth && *bandwidth > 0.0 && *bandwidth < kMin) {
        return error(GOSSIP_TEXT("%1: %2 is out of range; it must be 0 (unlimited) or between %3 and %4"),
                     {path, formatForError(json), formatForError(kMin), formatForError(kMax)});
    }
    return bandwidth;
}

}  // namespace gossip::scenario
