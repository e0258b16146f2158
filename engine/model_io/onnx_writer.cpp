// SPDX-License-Identifier: GPL-3.0-or-later
#include "model_io/onnx_writer.h"

#include "core/version.h"
#include "model_io/onnx_metadata.h"

#include <onnx/checker.h>
#include <onnx/onnx_pb.h>
#include <onnx/shape_inference/implementation.h>

#include <cstdint>
#include <exception>
#include <functional>
#include <numeric>
#include <optional>
#include <span>
#include <utility>

namespace gossip::exporters {

namespace {

using Dims = std::vector<std::int64_t>;

constexpr int kIrVersion = 8;  // The IR version of ONNX 1.10 to 1.12.
constexpr int kOpset = 13;     // Supported by every runtime since 2020.
constexpr const char* kImageInputName = "pictures";
constexpr const char* kTableInputName = "rows";
constexpr const char* kLogitsOutputName = "logits";
constexpr const char* kProbabilitiesOutputName = "probabilities";

Error onnxExportError(const std::string& what)
{
    return error(GOSSIP_TEXT("The model cannot be written as ONNX: %1"), {what});
}

/// Builds the ONNX graph as a chain in which every node consumes the output of the previous one.
class GraphBuilder {
public:
    GraphBuilder(onnx::GraphProto& graph, const TrainedModel& model)
        : m_graph(graph),
          m_model(model),
          m_current(model.isTable ? kTableInputName : kImageInputName),
          m_shape(model.input),
          m_flat(model.isTable)
    {}

    Result<void> build();

private:
    void addInputsAndOutputs();
    void addCenterCrop();
    void addNormalization();
    Result<void> addLayer(const LayerSpec& layer);
    Result<void> addLinear(const LayerSpec& layer);
    Result<void> addConvolution(const LayerSpec& layer);
    Result<void> addPooling(const LayerSpec& layer);
    bool applyWindowToShape(int kernel, int stride, int padding);
    void flattenOnce();

    onnx::NodeProto& addNode(const char* type, std::initializer_list<std::string> constants = {});
    void addInitializer(const std::string& name, const Dims& dims, std::span<const float> values);
    void addInitializer(const std::string& name, const Dims& values);
    /// Adds the next weight and bias tensors as initializers, after checking them against the shape \p weight. Returns
    /// their names.
    Result<std::pair<std::string, std::string>> addParameters(const Dims& weight);
    std::optional<std::span<const float>> nextTensor(const Dims& dims);

    onnx::GraphProto& m_graph;
    const TrainedModel& m_model;
    std::string m_current;     // Name of the latest node's output.
    ImageShape m_shape;        // Shape of that output for one sample; values × 1 × 1 once flattened.
    bool m_flat;               // True once the output has the shape N × values.
    std::size_t m_tensor = 0;  // Index of the next parameter tensor.
    std::size_t m_offset = 0;  // Offset of that tensor in the parameters.
    int m_layer = 0;
};

void addAttribute(onnx::NodeProto& node, const char* name, std::int64_t value)
{
    onnx::AttributeProto& attribute = *node.add_attribute();
    attribute.set_name(name);
    attribute.set_type(onnx::AttributeProto::INT);
    attribute.set_i(value);
}

void addAttribute(onnx::NodeProto& node, const char* name, const Dims& values)
{
    onnx::AttributeProto& attribute = *node.add_attribute();
    attribute.set_name(name);
    attribute.set_type(onnx::AttributeProto::INTS);
    for (const std::int64_t value : values) {
        attribute.add_ints(value);
    }
}

/// Declares a float tensor with the dynamic batch dimension "N" followed by \p dims.
void declareFloatTensor(onnx::ValueInfoProto& value, const char* name, const Dims& dims)
{
    value.set_name(name);
    onnx::TypeProto::Tensor& tensor = *value.mutable_type()->mutable_tensor_type();
    tensor.set_elem_type(onnx::TensorProto::FLOAT);
    tensor.mutable_shape()->add_dim()->set_dim_param("N");
    for (const std::int64_t dim : dims) {
        tensor.mutable_shape()->add_dim()->set_dim_value(dim);
    }
}

onnx::NodeProto& GraphBuilder::addNode(const char* type, std::initializer_list<std::string> constants)
{
    onnx::NodeProto& node = *m_graph.add_node();
    node.set_op_type(type);
    node.set_name(std::string(type) + "_" + std::to_string(m_graph.node_size()));
    node.add_input(m_current);
    for (const std::string& constant : constants) {
        node.add_input(constant);
    }
    m_current = node.name() + "_output";
    node.add_output(m_current);
    return node;
}

void GraphBuilder::addInitializer(const std::string& name, const Dims& dims, std::span<const float> values)
{
    onnx::TensorProto& tensor = *m_graph.add_initializer();
    tensor.set_name(name);
    tensor.set_data_type(onnx::TensorProto::FLOAT);
    for (const std::int64_t dim : dims) {
        tensor.add_dims(dim);
    }
    tensor.mutable_float_data()->Add(values.begin(), values.end());
}

void GraphBuilder::addInitializer(const std::string& name, const Dims& values)
{
    onnx::TensorProto& tensor = *m_graph.add_initializer();
    tensor.set_name(name);
    tensor.set_data_type(onnx::TensorProto::INT64);
    tensor.add_dims(std::int64_t(values.size()));
    tensor.mutable_int64_data()->Add(values.begin(), values.end());
}

std::optional<std::span<const float>> GraphBuilder::nextTensor(const Dims& dims)
{
    if (m_tensor >= m_model.dims.size() || Dims(m_model.dims[m_tensor].begin(), m_model.dims[m_tensor].end()) != dims) {
        return std::nullopt;
    }
    const auto count = std::size_t(std::accumulate(dims.begin(), dims.end(), std::int64_t{1}, std::multiplies<>()));
    if (m_offset + count > m_model.parameters.size()) {
        return std::nullopt;
    }
    const std::span<const float> values(m_model.parameters.data() + m_offset, count);
    ++m_tensor;
    m_offset += count;
    return values;
}

Result<std::pair<std::string, std::string>> GraphBuilder::addParameters(const Dims& weight)
{
    const std::string prefix = "layer" + std::to_string(m_layer);
    const auto weights = nextTensor(weight);
    const auto biases = weights ? nextTensor({weight[0]}) : std::nullopt;
    if (!biases) {
        return onnxExportError("the parameters of layer " + std::to_string(m_layer) + " do not fit its shape");
    }
    addInitializer(prefix + ".weight", weight, *weights);
    addInitializer(prefix + ".bias", {weight[0]}, *biases);
    return std::pair(prefix + ".weight", prefix + ".bias");
}

void GraphBuilder::addInputsAndOutputs()
{
    const ImageShape& shape = m_model.sampleShape;
    declareFloatTensor(*m_graph.add_input(), m_current.c_str(),
                       m_flat ? Dims{shape.channels} : Dims{shape.channels, shape.height, shape.width});
    for (const char* output : {kLogitsOutputName, kProbabilitiesOutputName}) {
        declareFloatTensor(*m_graph.add_output(), output, {std::int64_t(m_model.classNames.size())});
    }
}

void GraphBuilder::addCenterCrop()
{
    const ImageShape& full = m_model.sampleShape;
    const ImageShape& cropped = m_model.input;
    if (full == cropped) {
        return;
    }
    const std::int64_t top = (full.height - cropped.height) / 2;
    const std::int64_t left = (full.width - cropped.width) / 2;
    addInitializer("crop_starts", {top, left});
    addInitializer("crop_ends", {top + cropped.height, left + cropped.width});
    addInitializer("crop_axes", {2, 3});
    addNode("Slice", {"crop_starts", "crop_ends", "crop_axes"});
}

void GraphBuilder::addNormalization()
{
    const Dims perChannel = m_flat ? Dims{1, m_model.input.channels} : Dims{1, m_model.input.channels, 1, 1};
    addInitializer("pixel_mean", perChannel, m_model.mean);
    addInitializer("pixel_deviation", perChannel, m_model.deviation);
    addNode("Sub", {"pixel_mean"});
    addNode("Div", {"pixel_deviation"});
}

void GraphBuilder::flattenOnce()
{
    if (!std::exchange(m_flat, true)) {
        addAttribute(addNode("Flatten"), "axis", 1);
        m_shape = {int(m_shape.size()), 1, 1};
    }
}

Result<void> GraphBuilder::addLinear(const LayerSpec& layer)
{
    flattenOnce();
    const auto names = addParameters({layer.units, m_shape.channels});
    GOSSIP_TRY(names);
    addAttribute(addNode("Gemm", {names->first, names->second}), "transB", 1);
    m_shape.channels = layer.units;
    return {};
}

/// Updates the current shape for a sliding window. Returns false if the window does not fit.
bool GraphBuilder::applyWindowToShape(int kernel, int stride, int padding)
{
    const int height = m_shape.height + 2 * padding - kernel;
    const int width = m_shape.width + 2 * padding - kernel;
    if (m_flat || kernel < 1 || stride < 1 || height < 0 || width < 0) {
        return false;
    }
    m_shape.height = height / stride + 1;
    m_shape.width = width / stride + 1;
    return true;
}

Result<void> GraphBuilder::addConvolution(const LayerSpec& layer)
{
    const auto names = addParameters({layer.filters, m_shape.channels, layer.kernel, layer.kernel});
    GOSSIP_TRY(names);
    if (!applyWindowToShape(layer.kernel, layer.stride, layer.padding)) {
        return onnxExportError("layer " + std::to_string(m_layer) + " does not fit its input");
    }
    onnx::NodeProto& node = addNode("Conv", {names->first, names->second});
    addAttribute(node, "kernel_shape", Dims(2, layer.kernel));
    addAttribute(node, "strides", Dims(2, layer.stride));
    addAttribute(node, "pads", Dims(4, layer.padding));
    m_shape.channels = layer.filters;
    return {};
}

Result<void> GraphBuilder::addPooling(const LayerSpec& layer)
{
    const int stride = layer.stride > 0 ? layer.stride : layer.kernel;
    if (!applyWindowToShape(layer.kernel, stride, layer.padding)) {
        return onnxExportError("layer " + std::to_string(m_layer) + " does not fit its input");
    }
    const bool average = layer.kind == LayerKind::averagePool;
    onnx::NodeProto& node = addNode(average ? "AveragePool" : "MaxPool");
    addAttribute(node, "kernel_shape", Dims(2, layer.kernel));
    addAttribute(node, "strides", Dims(2, stride));
    addAttribute(node, "pads", Dims(4, layer.padding));
    if (average) {
        addAttribute(node, "count_include_pad", 1);
    }
    return {};
}

Result<void> GraphBuilder::addLayer(const LayerSpec& layer)
{
    switch (layer.kind) {
    case LayerKind::linear:
        return addLinear(layer);
    case LayerKind::convolution:
        return addConvolution(layer);
    case LayerKind::relu:
        addNode("Relu");
        break;
    case LayerKind::maxPool:
    case LayerKind::averagePool:
        return addPooling(layer);
    case LayerKind::flatten:
        flattenOnce();
        break;
    case LayerKind::dropout:
        break;  // Dropout is active only during training.
    }
    return {};
}

Result<void> GraphBuilder::build()
{
    const auto channels = std::size_t(m_model.input.channels);
    if (m_model.mean.size() != channels || m_model.deviation.size() != channels) {
        return onnxExportError("its scaling does not fit " + std::to_string(channels) + " channels");
    }
    const ImageShape& full = m_model.sampleShape;
    const ImageShape& cropped = m_model.input;
    if (full.channels != cropped.channels || full.height < cropped.height || full.width < cropped.width) {
        return onnxExportError("its first layer takes more than the pictures hold");
    }
    addInputsAndOutputs();
    addCenterCrop();
    addNormalization();
    for (const LayerSpec& layer : m_model.layers) {
        const Result<void> added = addLayer(layer);
        GOSSIP_TRY(added);
        ++m_layer;
    }
    if (m_tensor != m_model.dims.size() || m_offset != m_model.parameters.size()) {
        return onnxExportError("it has more parameters than its layers take");
    }
    flattenOnce();
    m_graph.mutable_node()->rbegin()->set_output(0, kLogitsOutputName);
    m_current = kLogitsOutputName;
    onnx::NodeProto& softmax = addNode("Softmax");
    addAttribute(softmax, "axis", 1);
    softmax.set_output(0, kProbabilitiesOutputName);
    return {};
}

}  // namespace

Result<std::string> toOnnx(const TrainedModel& model)
{
    onnx::ModelProto proto;
    proto.set_ir_version(kIrVersion);
    proto.set_producer_name("gossiplab");
    proto.set_producer_version(programVersion());
    proto.set_doc_string(model.isTable ? "Rows of a table as floats, N x columns; scaling is inside the graph."
                                       : "Pictures as 0-255 floats, N x C x H x W; scaling is inside the graph.");
    onnx::OperatorSetIdProto& opset = *proto.add_opset_import();
    opset.set_domain("");
    opset.set_version(kOpset);
    proto.mutable_graph()->set_name("gossiplab");
    const Result<void> built = GraphBuilder(*proto.mutable_graph(), model).build();
    GOSSIP_TRY(built);
    for (const auto& [key, value] : metadataOf(model)) {
        onnx::StringStringEntryProto& entry = *proto.add_metadata_props();
        entry.set_key(key);
        entry.set_value(value);
    }
    try {
        onnx::checker::check_model(proto);
        // Strict mode (1) also verifies that the outputs have the declared shapes.
        onnx::shape_inference::InferShapes(proto, onnx::OpSchemaRegistry::Instance(),
                                           onnx::ShapeInferenceOptions(true, 1));
    } catch (const std::exception& exception) {
        return onnxExportError(exception.what());
    }
    std::string bytes;
    if (!proto.SerializeToString(&bytes)) {
        return onnxExportError("it is larger than the 2 GB that the format allows");
    }
    return bytes + checksumTrailer(bytes);
}

}  // namespace gossip::exporters
