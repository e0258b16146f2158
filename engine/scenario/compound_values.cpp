// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/compound_values.h"

#include "nn/layer_descriptor.h"

#include <gossip/core/philox.h>
#include <gossip/core/utf8.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <variant>

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxScheduleEpochs = 100;

/// The values of a layer's key "init", in the order of Initialization.
const std::vector<std::string>& initializationNames()
{
    static const std::vector<std::string> names{"uniform", "he", "zeros"};
    return names;
}

Json writeLayer(const LayerSpec& layer)
{
    const nn::LayerDescriptor& descriptor = nn::descriptorOf(layer.kind);
    Json json{{"kind", descriptor.name}};
    for (const nn::LayerField& field : descriptor.fields) {
        std::visit([&](auto member) { json[field.key] = layer.*member; }, field.member);
    }
    // The default is left out to keep lists of layers short.
    if (descriptor.hasParameters && layer.init != Initialization::uniform) {
        json["init"] = initializationNames()[std::size_t(layer.init)];
    }
    return json;
}

Result<const nn::LayerDescriptor*> readLayerKind(const Json& name, const std::string& path)
{
    std::vector<std::string> allowed;
    for (const nn::LayerDescriptor& descriptor : nn::layerDescriptors()) {
        if (name == descriptor.name) {
            return &descriptor;
        }
        allowed.emplace_back(descriptor.name);
    }
    return notAllowed(path, name, allowed);
}

Result<void> readInitialization(const Json& value, const std::string& path, LayerSpec& layer)
{
    const std::vector<std::string>& names = initializationNames();
    const auto found = std::ranges::find(names, value.is_string() ? value.get<std::string>() : std::string());
    if (found == names.end()) {
        return notAllowed(path, value, names);
    }
    layer.init = Initialization(found - names.begin());
    return {};
}

Result<void> readLayerValue(const Json& value, const std::string& path, const std::string& name, LayerSpec& layer)
{
    std::vector<std::string> allowed{"kind"};
    for (const nn::LayerField& field : nn::descriptorOf(layer.kind).fields) {
        allowed.emplace_back(field.key);
        if (name != field.key) {
            continue;
        }
        if (const auto* member = std::get_if<int LayerSpec::*>(&field.member)) {
            const Result<std::int64_t> number = readInteger(value, pathTo(path, name), field.minimum, field.maximum);
            GOSSIP_TRY(number);
            layer.*(*member) = static_cast<int>(*number);
        } else {
            const Result<double> number = readNumber(value, pathTo(path, name), field.minimum, field.maximum);
            GOSSIP_TRY(number);
            layer.*std::get<double LayerSpec::*>(field.member) = *number;
        }
        return {};
    }
    if (nn::descriptorOf(layer.kind).hasParameters) {
        if (name == "init") {
            return readInitialization(value, pathTo(path, name), layer);
        }
        allowed.emplace_back("init");
    }
    return unknownKey(pathTo(path, name), name, allowed);
}

Result<LayerSpec> readLayer(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    const auto kind = readLayerKind(json.value("kind", Json()), pathTo(path, "kind"));
    GOSSIP_TRY(kind);
    const nn::LayerDescriptor& descriptor = **kind;
    LayerSpec layer;
    layer.kind = descriptor.kind;
    for (const nn::LayerField& field : descriptor.fields) {
        if (field.defaultsTo != nullptr) {
            layer.*std::get<int LayerSpec::*>(field.member) = 0;
        }
    }
    for (const auto& [name, value] : json.items()) {
        if (name == "kind") {
            continue;
        }
        GOSSIP_TRY(readLayerValue(value, path, name, layer));
    }
    for (const nn::LayerField& field : descriptor.fields) {
        const double value = std::visit([&](auto member) { return double(layer.*member); }, field.member);
        if (value < field.minimum) {
            return error(GOSSIP_TEXT("%1: this key is required for a %2 layer; it must be between %3 and %4"),
                         {pathTo(path, field.key), descriptor.name, formatForError(field.minimum),
                          formatForError(field.maximum)});
        }
        if (field.lessThan != nullptr && value >= layer.*field.lessThan) {
            return outOfRange(pathTo(path, field.key), int(value), field.minimum, layer.*field.lessThan - 1);
        }
    }
    // The defaults are spelled out, so that a scenario survives a write/read round trip unchanged.
    return nn::withDefaults(layer);
}

Result<std::vector<double>> readNumberList(const Json& list, const std::string& path, double minimum, double maximum)
{
    std::vector<double> numbers;
    for (std::size_t i = 0; i < list.size(); ++i) {
        const Result<double> number = readNumber(list[i], pathTo(path, i), minimum, maximum);
        GOSSIP_TRY(number);
        numbers.push_back(*number);
    }
    return numbers;
}

}  // namespace

Json writeTexts(const TextsByLanguage& texts)
{
    return texts.empty() ? Json(Json::value_t::discarded) : Json(texts);
}

Result<TextsByLanguage> readTexts(const Json& json, const std::string& path, std::size_t maxLength, LineMode lines)
{
    GOSSIP_TRY(requireObject(json, path));
    TextsByLanguage texts;
    for (const auto& [language, value] : json.items()) {
        const bool code =
            language.size() >= 2 && language.size() <= 8 &&
            std::all_of(language.begin(), language.end(), [](char c) { return (c >= 'a' && c <= 'z') || c == '-'; });
        if (!code) {
            return unknownKey(pathTo(path, language), language, {"en", "ja"});
        }
        const Result<std::string> text = readText(value, pathTo(path, language), 1, maxLength, lines);
        GOSSIP_TRY(text);
        texts[language] = *text;
    }
    return texts;
}

Json writeGroups(const Groups& groups)
{
    Json json = Json::object();
    for (const auto& [name, members] : groups) {
        json[name] = members;
    }
    return json;
}

Result<Groups> readGroups(const Json& json, const std::string& path, int maximum)
{
    GOSSIP_TRY(requireObject(json, path));
    Groups groups;
    for (const auto& [name, members] : json.items()) {
        const std::string where = pathTo(path, truncateForDisplay(name, 100));
        GOSSIP_TRY(readText(name, where, 1, 100));
        GOSSIP_TRY(requireList(members, where, std::size_t(kMaxLabel) + 1));
        if (members.empty()) {
            return error(GOSSIP_TEXT("%1: the list is empty; it must contain at least one number"), {where});
        }
        const Result<std::vector<int>> numbers = readDistinctIntegers(members, where, maximum);
        GOSSIP_TRY(numbers);
        groups.emplace_back(name, *numbers);
    }
    return groups;
}

Json writeLayers(const std::vector<LayerSpec>& layers)
{
    if (layers.empty()) {
        return Json(Json::value_t::discarded);
    }
    Json json = Json::array();
    for (const LayerSpec& layer : layers) {
        json.push_back(writeLayer(layer));
    }
    return json;
}

Result<std::vector<LayerSpec>> readLayers(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireList(json, path, kMaxLayers));
    if (json.empty()) {
        return error(GOSSIP_TEXT("%1: the list is empty; specify 1 to %2 layers, or use a model id instead"),
                     {path, std::to_string(kMaxLayers)});
    }
    std::vector<LayerSpec> layers;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const Result<LayerSpec> layer = readLayer(json[i], pathTo(path, i));
        GOSSIP_TRY(layer);
        layers.push_back(*layer);
    }
    return layers;
}

Result<std::vector<double>> readStartValues(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireList(json, path, kMaxWorkers));
    return readNumberList(json, path, -kMaxStartValue, kMaxStartValue);
}

Result<std::vector<double>> readEpochs(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireList(json, path, kMaxScheduleEpochs));
    std::vector<double> epochs;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const Result<double> epoch = readNumber(json[i], pathTo(path, i), 0.0, 1e6);
        GOSSIP_TRY(epoch);
        if (!epochs.empty() && *epoch <= epochs.back()) {
            return error(GOSSIP_TEXT("%1: %2 is not greater than %3; the epochs must be in ascending order"),
                         {pathTo(path, i), formatForError(*epoch), formatForError(epochs.back())});
        }
        epochs.push_back(*epoch);
    }
    return epochs;
}

Result<std::vector<std::string>> readNames(const Json& json, const std::string& path, std::size_t maxCount,
                                           std::size_t maxLength)
{
    GOSSIP_TRY(requireList(json, path, maxCount));
    std::vector<std::string> isChoice;
    std::set<std::string> seen;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const Result<std::string> name = readText(json[i], pathTo(path, i), 1, maxLength);
        GOSSIP_TRY(name);
        if (!seen.insert(*name).second) {
            return listedTwice(pathTo(path, i), json[i]);
        }
        isChoice.push_back(*name);
    }
    return isChoice;
}

Json writeSpeed(const std::vector<double>& speed)
{
    return speed.empty() ? Json(1.0) : Json(speed);
}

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

}  // namespace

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
    return readNumberList(json, path, kMinSpeed, kMaxSpeed);
}

Result<double> readParameter(const Json& value, const std::string& path, const ParameterInfo& info)
{
    if (!info.choices.empty()) {
        const auto word = value.is_string()
                              ? std::find(info.choices.begin(), info.choices.end(), value.get_ref<const std::string&>())
                              : info.choices.end();
        if (word == info.choices.end()) {
            return notAllowed(path, value, info.choices);
        }
        return double(word - info.choices.begin());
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
    for (const auto& [key, value] : json.items()) {
        if (std::find(allowed.begin(), allowed.end(), key) == allowed.end()) {
            return unknownKey(pathTo(section, key), key, allowed);
        }
    }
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
