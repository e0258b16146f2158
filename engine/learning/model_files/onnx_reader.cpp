// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/onnx_reader.h"

#include "engine/learning/model_files/onnx_metadata.h"
#include "engine/learning/nn/shapes.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <cerrno>
#include <cmath>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

// Field numbers from onnx.proto.
constexpr std::uint32_t kModelGraph = 7;
constexpr std::uint32_t kModelMetadata = 14;
constexpr std::uint32_t kGraphInitializer = 5;
constexpr std::uint32_t kEntryKey = 1;
constexpr std::uint32_t kTensorDims = 1;
constexpr std::uint32_t kTensorFloats = 4;
constexpr std::uint32_t kTensorName = 8;

/// An upper bound for the file of any model that a run can train: its parameters plus space for the names and the
/// scenario.
constexpr std::size_t kMaxModelFileBytes = sizeof(float) * nn::kMaxParameters + (std::size_t{16} << 20U);
constexpr std::size_t kMaxDims = 4;
constexpr std::size_t kProducerSearchBytes = 32;  // The producer name must appear this close to the start of the file.

/// Iterates over the fields of one Protocol Buffers message without copying. The library's generated classes would
/// allocate an object for everything that a file claims to contain, about forty bytes for every two bytes of input.
class ProtobufFieldReader {
public:
    explicit ProtobufFieldReader(std::string_view message)
        : m_message(message),
          m_in(reinterpret_cast<const std::uint8_t*>(message.data()), int(message.size()))
    {}

    /// Advances to the next field. Returns false at the end of the message or if it is malformed.
    bool next()
    {
        constexpr std::uint32_t kVarint = 0;
        constexpr std::uint32_t kFixed64 = 1;
        constexpr std::uint32_t kLengthDelimited = 2;
        constexpr std::uint32_t kFixed32 = 5;
        const std::uint32_t tag = m_in.ReadTag();
        number = tag >> 3U;  // The three lowest bits are the wire type.
        switch (tag & 7U) {
        case kVarint:
            return tag != 0 && m_in.ReadVarint64(&value);
        case kFixed64:
            return m_in.Skip(8);
        case kLengthDelimited:
            return readLengthDelimited();
        case kFixed32:
            return m_in.Skip(4);
        default:
            return false;
        }
    }

    std::uint32_t number = 0;
    std::uint64_t value = 0;  ///< The value of a varint field.
    std::string_view bytes;   ///< The payload of a length-delimited field. Other fields leave it unchanged.

private:
    bool readLengthDelimited()
    {
        std::uint32_t size = 0;
        if (!m_in.ReadVarint32(&size) || size > m_message.size() - std::size_t(m_in.CurrentPosition())) {
            return false;
        }
        bytes = m_message.substr(std::size_t(m_in.CurrentPosition()), size);
        return m_in.Skip(int(size));
    }

    std::string_view m_message;
    google::protobuf::io::CodedInputStream m_in;
};

struct OnnxTensorView {
    std::string_view name;
    std::vector<int> dims;
    std::string_view floats;  ///< Little-endian.
};

OnnxTensorView parseTensor(std::string_view message)
{
    OnnxTensorView tensor;
    for (ProtobufFieldReader fields(message); fields.next();) {
        // One dimension too many is kept, so that isConsistentModel() refuses the tensor while memory stays bounded.
        if (fields.number == kTensorDims && tensor.dims.size() <= kMaxDims) {
            tensor.dims.push_back(int(fields.value));
        } else if (fields.number == kTensorFloats) {
            tensor.floats = fields.bytes;
        } else if (fields.number == kTensorName) {
            tensor.name = fields.bytes;
        }
    }
    return tensor;
}

void appendFloats(std::string_view bytes, std::vector<float>& values)
{
    if (const std::size_t count = bytes.size() / sizeof(float); count > 0) {
        values.resize(values.size() + count);
        std::memcpy(&values[values.size() - count], bytes.data(), count * sizeof(float));
    }
}

/// Appends the layers' parameter tensors to \p network, and those of a PatchInput to \p patches. The other
/// initializers are constants that follow from the metadata.
void readGraphParameters(std::string_view graph, TrainedNetwork& network, PatchTensors& patches)
{
    const std::string backboneLayer = std::string(kBackboneTensorPrefix) + "layer";
    for (ProtobufFieldReader fields(graph); fields.next();) {
        if (fields.number != kGraphInitializer) {
            continue;
        }
        OnnxTensorView tensor = parseTensor(fields.bytes);
        if (tensor.name.starts_with("layer") && network.dims.size() < nn::kMaxLayerTensors * nn::kMaxLayers) {
            appendFloats(tensor.floats, network.parameters);
            network.dims.push_back(std::move(tensor.dims));
        } else if (tensor.name.starts_with(backboneLayer)) {
            appendFloats(tensor.floats, patches.backbone);
        } else if (tensor.name == kWhiteningTensorName) {
            appendFloats(tensor.floats, patches.whitening);
        } else if (tensor.name.starts_with(kPrototypesTensorPrefix)) {
            appendFloats(tensor.floats, patches.prototypes);
        }
    }
}

void readMetadataEntry(std::string_view message, Metadata& metadata)
{
    std::string_view key;
    std::string_view value;
    for (ProtobufFieldReader fields(message); fields.next();) {
        if (fields.number == kEntryKey) {
            key = fields.bytes;
        } else {
            value = fields.bytes;
        }
    }
    metadata[std::string(key)] = value;
}

/// Returns true if the layers, classes and parameters are consistent and within the size limits of a run.
bool isConsistentModel(const TrainedModel& model)
{
    const auto shapes = nn::layerShapes(model.network.layers, model.network.input);
    return shapes && model.hasConsistentInput() && model.network.hasParameters(nn::parameterShapes(*shapes)) &&
           std::size_t(shapes->back().out.channels) == model.classNames.size();
}

bool hasFiniteWeights(const TrainedModel& model)
{
    const auto isFinite = [](float value) { return std::isfinite(value); };
    if (model.patches() != nullptr && !std::ranges::all_of(model.patches()->backbone->parameters, isFinite)) {
        return false;
    }
    if (model.gaussian() != nullptr && !std::ranges::all_of(model.gaussian()->whitening, isFinite)) {
        return false;
    }
    return std::ranges::all_of(model.network.parameters, isFinite);
}

}  // namespace

Result<std::string> readModelBytes(const std::string& path)
{
    std::error_code unknown;  // Ignored: the read below reports a better error.
    if (std::filesystem::is_directory(path, unknown)) {
        return error(GOSSIP_TEXT("%1 is a folder, not a model. Write its model to a file first: %2"),
                     {path, "gossiplab-cli export FOLDER model.onnx"});
    }
    if (std::filesystem::is_other(path, unknown)) {
        return error(GOSSIP_TEXT("%1 is not a file"), {path});  // Opening a pipe could block forever.
    }
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    const std::streamoff size = file ? std::streamoff(file.tellg()) : -1;
    if (size > std::streamoff(kMaxModelFileBytes)) {
        return error(GOSSIP_TEXT("%1 is too large to be a Gossip Lab model."), {path});
    }
    std::string bytes(std::size_t(std::max<std::streamoff>(size, 0)), '\0');
    if (size < 0 || !file.seekg(0) || !file.read(bytes.data(), std::streamsize(bytes.size()))) {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
    }
    return bytes;
}

Result<TrainedModel> fromOnnx(std::string_view bytes, const std::string& source)
{
    if (bytes.substr(0, kProducerSearchBytes).find("gossiplab") == std::string_view::npos) {
        return error(GOSSIP_TEXT("%1 is not a Gossip Lab model. Only models exported by Gossip Lab can be used here, "
                                 "because they include their preprocessing."),
                     {source});
    }
    const std::size_t payloadSize = bytes.size() - std::min(bytes.size(), checksumTrailer({}).size());
    if (bytes.substr(payloadSize) != checksumTrailer(bytes.substr(0, payloadSize))) {
        return error(GOSSIP_TEXT("%1 was modified or truncated. Export the model again."), {source});
    }
    TrainedModel model;
    Metadata metadata;
    PatchTensors patchTensors;
    for (ProtobufFieldReader fields(bytes); fields.next();) {
        if (fields.number == kModelGraph) {
            readGraphParameters(fields.bytes, model.network, patchTensors);
        } else if (fields.number == kModelMetadata) {
            readMetadataEntry(fields.bytes, metadata);
        }
    }
    GOSSIP_TRY(checkModelVersion(metadata, source));
    std::string invalidEntry = applyMetadata(metadata, model, std::move(patchTensors));
    if (invalidEntry.empty() && !isConsistentModel(model)) {
        invalidEntry = "parameters";
    }
    if (!invalidEntry.empty()) {
        return error(GOSSIP_TEXT("The model %1 uses a feature that this version of Gossip Lab does not support (%2). "
                                 "Use the version that exported it."),
                     {source, invalidEntry});
    }
    if (!hasFiniteWeights(model)) {
        return error(GOSSIP_TEXT("The model %1 diverged during training and cannot make predictions. Retrain it with a "
                                 "lower learning rate."),
                     {source});
    }
    return model;
}

Result<void> embedBackbone(TrainedModel& model, const std::string& source)
{
    if (!model.lacksBackbone()) {
        return {};
    }
    PatchInput& input = *model.patches();
    const Result<BackbonePtr> loaded = loadBackbone(input.backboneSource, input.backbone->spec);
    if (!loaded) {
        return error(GOSSIP_TEXT("%1 holds only the head of a model and needs its backbone. %2"),
                     {source, loaded.error().message});
    }
    const std::string path = std::exchange(input.backboneSource, {});
    const std::string trainedChecksum = input.backbone->checksum;
    input.backbone = *loaded;
    if (input.backbone->checksum != trainedChecksum || !model.hasConsistentInput()) {
        return error(GOSSIP_TEXT("%1 was trained with a different version of the backbone %2. Restore that version, or "
                                 "train the model again."),
                     {source, path});
    }
    return {};
}

Result<TrainedModel> readModel(const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const std::string bytes, readModelBytes(path));
    return fromOnnx(bytes, path);
}

}  // namespace gossip
