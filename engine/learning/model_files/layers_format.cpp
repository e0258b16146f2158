// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/layers_format.h"

#include "engine/learning/nn/layer_descriptor.h"
#include "engine/learning/nn/shapes.h"

#include <variant>

namespace gossip {

namespace {

ObjectFields<LayerSpec> layerFields(const nn::LayerDescriptor& descriptor)
{
    struct NamedInitialization {
        Initialization kind;
        const char* name;
    };
    static const std::vector<NamedInitialization> kInitializations{
        {Initialization::uniform, "uniform"}, {Initialization::he, "he"}, {Initialization::zeros, "zeros"}};
    ObjectFields<LayerSpec> fields{{"kind", &LayerSpec::kind, kindFrom(nn::layerDescriptors())}};
    for (const nn::LayerField& field : descriptor.fields) {
        const auto add = [&]<class T>(T LayerSpec::*member) {
            fields.emplace_back(field.key, member, numberIn<T>(field.minimum, field.maximum));
        };
        std::visit(add, field.member);
    }
    if (descriptor.hasParameters) {
        // The default is left out to keep lists of layers short.
        fields.emplace_back("init", &LayerSpec::init, kindFrom(kInitializations).omittedAt(Initialization::uniform));
    }
    return fields;
}

Json writeLayer(const LayerSpec& layer)
{
    return writeFields(layerFields(nn::descriptorOf(layer.kind)), layer);
}

Result<LayerSpec> readLayer(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    GOSSIP_TRY_ASSIGN(const auto kind,
                      kindFrom(nn::layerDescriptors()).read(json.value("kind", Json()), pathTo(path, "kind")));
    const nn::LayerDescriptor& descriptor = nn::descriptorOf(kind);
    LayerSpec layer;
    // A field whose default is another field starts at 0, which withDefaults() replaces.
    for (const nn::LayerField& field : descriptor.fields) {
        if (field.defaultsTo != nullptr) {
            layer.*std::get<int LayerSpec::*>(field.member) = 0;
        }
    }
    GOSSIP_TRY(readFields(layerFields(descriptor), json, path, layer));
    for (const nn::LayerField& field : descriptor.fields) {
        const double value = std::visit([&](auto member) { return double(layer.*member); }, field.member);
        if (value < field.minimum) {
            return error(GOSSIP_TEXT("%1: this key is required for a %2 layer; it must be between %3 and %4"),
                         {pathTo(path, field.key), descriptor.name, formatForError(field.minimum),
                          formatForError(field.maximum)});
        }
        if (field.atMostHalfOf != nullptr) {
            const int half = layer.*field.atMostHalfOf / 2;
            if (value > half) {
                return outOfRange(pathTo(path, field.key), int(value), field.minimum, half);
            }
        }
    }
    // The defaults are spelled out, so that a scenario survives a write/read round trip unchanged.
    return nn::withDefaults(layer);
}

Result<void> requireLayers(const std::vector<LayerSpec>& layers, const std::string& path)
{
    if (layers.empty()) {
        return error(GOSSIP_TEXT("%1: the list is empty; specify 1 to %2 layers, or use a model id instead"),
                     {path, std::to_string(nn::kMaxLayers)});
    }
    return {};
}

}  // namespace

ValueFormat<std::vector<LayerSpec>> layersFormat()
{
    return listOf<LayerSpec>({readLayer, writeLayer}, nn::kMaxLayers).checkedBy(requireLayers).omittedIfEmpty();
}

}  // namespace gossip
