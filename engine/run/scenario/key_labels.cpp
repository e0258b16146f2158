// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/key_labels.h"

#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/model_label.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace gossip {

namespace {

constexpr std::string_view kOverridesPrefix = "protocol_overrides.";
constexpr std::size_t kMaxValueLabelLength = 100;

constexpr std::array<std::string_view, 12> kPercentPaths = {"network.loss",
                                                            "dataset.label_noise",
                                                            "dataset.split.test_share",
                                                            "dataset.split.validation_share",
                                                            "evaluation.goal",
                                                            "stop.target_accuracy",
                                                            "protocol.probability",
                                                            "protocol.quorum",
                                                            "training.augment.brightness",
                                                            "training.augment.contrast",
                                                            "training.schedule.decay_share",
                                                            "training.schedule.warmup_share"};

using LabelEntry = std::pair<std::string_view, const char*>;

constexpr auto kPartitionLabels = std::to_array<LabelEntry>({
    {"iid", GOSSIP_TEXT("IID (uniform)")},
    {"dirichlet", GOSSIP_TEXT("non-IID (Dirichlet)")},
    {"shards", GOSSIP_TEXT("non-IID (shards)")},
    {"labels", GOSSIP_TEXT("non-IID (few classes each)")},
    {"quantity", GOSSIP_TEXT("quantity skew")},
    {"groups", GOSSIP_TEXT("classes by site")},
    {"sites", GOSSIP_TEXT("by site of origin")},
});

constexpr auto kChoiceLabels = std::to_array<LabelEntry>({
    {"training", GOSSIP_TEXT("model training")},
    {"averaging", GOSSIP_TEXT("averaging (no data)")},
    {"random-walk", GOSSIP_TEXT("random walk (no data)")},
    {"constant", GOSSIP_TEXT("constant")},
    {"step", GOSSIP_TEXT("step decay")},
    {"cosine", GOSSIP_TEXT("cosine decay")},
    {"linear", GOSSIP_TEXT("linear decay")},
    {"wsd", GOSSIP_TEXT("warmup-stable-decay (WSD)")},
    {"shuffle", GOSSIP_TEXT("shuffle")},
    {"default", GOSSIP_TEXT("protocol default")},
    {"best-effort", GOSSIP_TEXT("best-effort")},
    {"reliable", GOSSIP_TEXT("reliable (retransmit)")},
    {"complete", GOSSIP_TEXT("fully connected")},
    {"ring", GOSSIP_TEXT("ring")},
    {"torus", GOSSIP_TEXT("torus")},
    {"exponential", GOSSIP_TEXT("exponential graph")},
    {"one-peer-exponential", GOSSIP_TEXT("one-peer exponential graph")},
    {"star", GOSSIP_TEXT("star")},
    {"erdos-renyi", GOSSIP_TEXT("random (Erdős–Rényi)")},
    {"small-world", GOSSIP_TEXT("small world")},
    {"edges", GOSSIP_TEXT("custom edge list")},
    {"none", GOSSIP_TEXT("none")},
    {"auto", GOSSIP_TEXT("auto-detect")},
    {",", GOSSIP_TEXT(", (comma)")},
    {";", GOSSIP_TEXT("; (semicolon)")},
    {".", GOSSIP_TEXT(". (period)")},
    {"tab", GOSSIP_TEXT("tab")},
    {"ask", GOSSIP_TEXT("not answered")},
    {"yes", GOSSIP_TEXT("yes")},
    {"no", GOSSIP_TEXT("no")},
    {"grey", GOSSIP_TEXT("grayscale")},
    {"rgb", GOSSIP_TEXT("color")},
    {"pad", GOSSIP_TEXT("pad")},
    {"stretch", GOSSIP_TEXT("stretch")},
    {"cut", GOSSIP_TEXT("crop")},
    {"fill", GOSSIP_TEXT("impute")},
    {"drop", GOSSIP_TEXT("drop the row")},
    {"random", GOSSIP_TEXT("random")},
    {"bf16", GOSSIP_TEXT("16-bit (bf16)")},
    {"int8", GOSSIP_TEXT("8-bit (int8)")},
    {"top-k", GOSSIP_TEXT("top-k sparsification")},
    {"consensus", GOSSIP_TEXT("by consensus distance")},
    {"network", GOSSIP_TEXT("by network capacity")},
    {"schedule", GOSSIP_TEXT("by schedule")},
    {"tokens", GOSSIP_TEXT("by traffic budget (tokens)")},
    {"clip", GOSSIP_TEXT("clipping")},
    {"trimmed", GOSSIP_TEXT("trimmed mean")},
    {"median", GOSSIP_TEXT("median")},
    {"local", GOSSIP_TEXT("per sender (EL-Local)")},
    {"oracle", GOSSIP_TEXT("coordinated (EL-Oracle)")},
    {"pairs", GOSSIP_TEXT("random pairs")},
    {"neighbours", GOSSIP_TEXT("neighbors")},
    {"sgd", GOSSIP_TEXT("SGD")},
    {"adamw", GOSSIP_TEXT("AdamW")},
    {"live", GOSSIP_TEXT("real time (this PC)")},
    {"simulated", GOSSIP_TEXT("simulated time")},
    {"distributed", GOSSIP_TEXT("real time (multiple PCs)")},
    {"softmax", GOSSIP_TEXT("softmax regression")},
    {"mlp", GOSSIP_TEXT("MLP (256, 128)")},
    {"lenet5", GOSSIP_TEXT("LeNet-5")},
    {"easgd-cnn", GOSSIP_TEXT("EASGD-CNN (7 layers, slower)")},
    {"small-cnn", GOSSIP_TEXT("small CNN (any image size)")},
    {"compact-cnn", GOSSIP_TEXT("compact CNN (for your images)")},
    {"resnet20", GOSSIP_TEXT("ResNet-20 (slow)")},
    {"balanced", GOSSIP_TEXT("balanced")},
    {"accuracy", GOSSIP_TEXT("accuracy")},
    {"balanced_accuracy", GOSSIP_TEXT("balanced accuracy")},
    {"spike", GOSSIP_TEXT("spike")},
    {"camps", GOSSIP_TEXT("two clusters")},
    {"ramp", GOSSIP_TEXT("ramp")},
    {"true", GOSSIP_TEXT("yes")},
    {"false", GOSSIP_TEXT("no")},
});

/// Labels of the lists and objects that have none in the key table.
constexpr auto kCompoundKeyLabels = std::to_array<LabelEntry>({
    {"workers.speed", GOSSIP_TEXT("Worker speeds")},
    {"model.layers", GOSSIP_TEXT("Model layers")},
    {"topology.edges", GOSSIP_TEXT("Links")},
    {"topology_changes", GOSSIP_TEXT("Topology changes")},
    {"faults", GOSSIP_TEXT("Scheduled faults")},
});

template <class LabelTable>
std::string lookUpLabel(const LabelTable& table, const std::string& choice)
{
    const auto found =
        std::find_if(table.begin(), table.end(), [&choice](const LabelEntry& each) { return each.first == choice; });
    return found != table.end() ? found->second : choice;
}

/// Returns the parameter \p name of the first protocol or topology in \p all that has it, or nullptr.
template <class Described>
const ParameterInfo* findParameterInfo(const std::vector<Described>& all, const std::string& name)
{
    for (const Described& each : all) {
        const auto found = std::find_if(each.parameters.begin(), each.parameters.end(),
                                        [&name](const ParameterInfo& info) { return info.key == name; });
        if (found != each.parameters.end()) {
            return &*found;
        }
    }
    return nullptr;
}

/// Returns "easgd" for "protocol_overrides.easgd.tau", or an empty string if \p path is not a per-protocol override.
std::string overriddenProtocolId(const std::string& path)
{
    const std::size_t end = path.rfind('.');
    return path.starts_with(kOverridesPrefix) && end > kOverridesPrefix.size()
               ? path.substr(kOverridesPrefix.size(), end - kOverridesPrefix.size())
               : "";
}

}  // namespace

FieldInfo describeKey(const std::string& path)
{
    const std::string name = path.substr(path.rfind('.') + 1);
    const bool isOverride = !overriddenProtocolId(path).empty();
    const bool isTopologyKey = path.starts_with("topology.");
    if (const scenario::Key* key = scenario::findKey(path); key != nullptr && !key->info.label.empty()) {
        return key->info;
    }
    if (isOverride || isTopologyKey || path.starts_with("protocol.")) {
        if (const ParameterInfo* info =
                isTopologyKey ? findParameterInfo(topologies(), name) : findParameterInfo(protocols(), name)) {
            using Type = FieldInfo::Type;
            FieldInfo field;
            field.path = (isTopologyKey ? "topology." : "protocol.") + name;
            field.type = !info->choices.empty() ? Type::choice : info->integer ? Type::integer : Type::number;
            field.minimum = info->minimum;
            field.maximum = info->maximum;
            field.unit = info->unit;
            field.label = info->label;
            return field;
        }
    }
    if (isOverride) {
        return describeKey("training." + name);
    }
    FieldInfo field;
    field.path = path;
    field.label = lookUpLabel(kCompoundKeyLabels, path);
    return field;
}

LocalizedText keyLabel(const std::string& path)
{
    const std::string label = describeKey(path).label;
    const ProtocolInfo* owner = findProtocol(overriddenProtocolId(path));
    return owner != nullptr ? LocalizedText{GOSSIP_TEXT("%1: %2"), {translatable(owner->label), translatable(label)}}
                            : LocalizedText{label, {}};
}

LocalizedText settingLabel(const std::string& protocol, const std::string& path)
{
    if (const ProtocolInfo* info = findProtocol(protocol)) {
        for (const ParameterInfo& parameter : info->parameters) {
            if (path == "protocol." + parameter.key) {
                return {parameter.label, {}};
            }
        }
    }
    return keyLabel(path);
}

bool isPercent(std::string_view path)
{
    return std::find(kPercentPaths.begin(), kPercentPaths.end(), path) != kPercentPaths.end();
}

std::string choiceLabel(std::string_view path, const std::string& choice)
{
    if (path == "protocol.id") {
        const ProtocolInfo* protocol = findProtocol(choice);
        return protocol != nullptr ? protocol->label : choice;
    }
    if (path == "model.backbone") {
        return choice.empty() ? GOSSIP_TEXT("none (from scratch)") : backboneLabel(choice);
    }
    return path == "dataset.partition.kind" ? lookUpLabel(kPartitionLabels, choice)
                                            : lookUpLabel(kChoiceLabels, choice);
}

LocalizedText valueLabel(const std::string& path, const std::string& json)
{
    const FieldInfo key = describeKey(path);
    const Result<scenario::Json> value = scenario::parseStrictJson(json);
    if (value && value->is_number() && isPercent(key.path)) {
        return {"%1", {formatSignificant(100.0 * value->get<double>(), 4) + " %"}};
    }
    if (value && *value == 0 && key.path == "network.bandwidth_mbps") {
        return {GOSSIP_TEXT("unlimited"), {}};
    }
    if (value && value->is_string() && key.path == "model.backbone") {
        const std::string label = choiceLabel(key.path, value->get<std::string>());
        return {"%1", {translatable(truncateForDisplay(label, kMaxValueLabelLength))}};
    }
    if (value && (value->is_string() || value->is_boolean())) {
        const std::string word =
            truncateForDisplay(value->is_string() ? value->get<std::string>() : json, kMaxValueLabelLength);
        const bool isFreeText = key.type == FieldInfo::Type::text;
        return {"%1", {isFreeText ? word : translatable(choiceLabel(key.path, word))}};
    }
    const std::string text = truncateForDisplay(json, kMaxValueLabelLength);
    return key.unit.empty() ? LocalizedText{"%1", {text}} : LocalizedText{"%1 %2", {text, translatable(key.unit)}};
}

}  // namespace gossip
