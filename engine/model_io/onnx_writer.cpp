// SPDX-License-Identifier: GPL-3.0-or-later
#include "model_io/onnx_writer.h"

#include "core/version.h"
#include "model_io/onnx_metadata.h"
#include "nn/shapes.h"

#include <onnx/checker.h>
#include <onnx/onnx_pb.h>
#include <onnx/shape_inference/implementation.h>

#include <algorithm>
#include <cstdint>
#include <exception>
#include <span>
#include <utility>

namespace gossip::io {

namespace {

using Dims = std::vector<std::int64_t>;

constexpr int kIrVersion = 8;  // The IR version of ONNX 1.10 to 1.12.
constexpr int kOpset = 13;     // Supported by every runtime since 2020.

Error onnxExportError(const std::string& what)
{
    return error(GOSSIP_TEXT("The model cannot be exported to ONNX: %1"), {what});
}

/// Builds the ONNX graph as a chain in which every layer consumes the output of the previous one.
class GraphBuilder {
public:
    GraphBuilder(onnx::GraphProto& graph, const TrainedModel& model)
        : m_graph(graph),
          m_model(model),
          m_current(model.isTable ? kTableInputName : kImageInputName),
          m_flat(model.isTable),
          m_remaining(model.parameters)
    {}

    Result<void> build();

private:
    void addInputsAndOutputs();
    void addCenterCrop();
    void addNormalization();
    void addLayer(const LayerSpec& layer, const nn::LayerShape& shape);
    void flattenOnce();

    onnx::NodeProto& addNode(const char* type, const std::vector<std::string>& constants = {});
    void addInitializer(const std::string& name, const Dims& dims, std::span<const float> values);
    void addInitializer(const std::string& name, const Dims& values);

    onnx::GraphProto& m_graph;
    const TrainedModel& m_model;
    std::string m_current;               // Name of the latest node's output.
    bool m_flat;                         // True once the output has the shape N × values.
    std::span<const float> m_remaining;  // The parameters of the layers that have not been added yet.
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

void addAttributes(onnx::NodeProto& node, const std::vector<nn::OnnxAttribute>& attributes, const LayerSpec& layer)
{
    for (const nn::OnnxAttribute& attribute : attributes) {
        if (attribute.member != nullptr) {
            addAttribute(node, attribute.name, Dims(std::size_t(attribute.repeats), layer.*attribute.member));
        } else if (!attribute.list.empty()) {
            addAttribute(node, attribute.name, Dims(attribute.list.begin(), attribute.list.end()));
        } else {
            addAttribute(node, attribute.name, attribute.value);
        }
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

onnx::NodeProto& GraphBuilder::addNode(const char* type, const std::vector<std::string>& constants)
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

void GraphBuilder::addInputsAndOutputs()
{
    const ImageShape& shape = m_model.sampleShape;
    declareFloatTensor(*m_graph.add_input(), m_current.c_str(),
                       m_flat ? Dims{shape.channels} : Dims{shape.channels, shape.height, shape.width});
    for (const char* output : {kProbabilitiesOutputName, kLogitsOutputName}) {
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
    }
}

void GraphBuilder::addLayer(const LayerSpec& layer, const nn::LayerShape& shape)
{
    const nn::LayerDescriptor& descriptor = nn::descriptorOf(layer.kind);
    if (descriptor.input == nn::LayerInput::flat) {
        flattenOnce();
    }
    std::vector<std::string> names;
    for (const nn::ParameterShape& parameter : shape.parameters) {
        addInitializer(parameter.name, Dims(parameter.dims.begin(), parameter.dims.end()),
                       m_remaining.first(parameter.count()));
        m_remaining = m_remaining.subspan(parameter.count());
        names.push_back(parameter.name);
    }
    std::vector<std::string> values{m_current};
    for (const nn::OnnxOperator& onnxOperator : descriptor.onnx) {
        std::vector<std::string> others;
        for (const std::size_t input : std::span(onnxOperator.inputs).subspan(1)) {
            others.push_back(values[input]);
        }
        if (onnxOperator.constant != nullptr) {
            const auto constant = float(layer.*onnxOperator.constant);
            others.push_back("constant_" + std::to_string(m_graph.node_size()));
            addInitializer(others.back(), {}, {&constant, 1});
        }
        others.insert(others.end(), names.begin(), names.end());
        m_current = values[onnxOperator.inputs.front()];
        addAttributes(addNode(onnxOperator.type, others), onnxOperator.attributes, layer);
        values.push_back(m_current);
    }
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
    const auto shapes = nn::layerShapes(m_model.layers, cropped);
    if (!shapes) {
        return onnxExportError(shapes.error().str());
    }
    if (!hasParameters(m_model, nn::parameterShapes(*shapes))) {
        return onnxExportError("its parameters do not fit its layers");
    }
    addInputsAndOutputs();
    addCenterCrop();
    addNormalization();
    for (std::size_t i = 0; i < shapes->size(); ++i) {
        addLayer(nn::withDefaults(m_model.layers[i]), (*shapes)[i]);
    }
    m_graph.mutable_node()->rbegin()->set_output(0, kLogitsOutputName);
    m_current = kLogitsOutputName;
    onnx::NodeProto& softmax = addNode("Softmax");
    addAttribute(softmax, "axis", 1);
    softmax.set_output(0, kProbabilitiesOutputName);
    return {};
}

}  // namespace

bool hasParameters(const TrainedModel& model, const std::vector<nn::ParameterShape>& expected)
{
    return std::ranges::equal(model.dims, expected, {}, {}, &nn::ParameterShape::dims) &&
           model.parameters.size() == nn::totalCount(expected);
}

Result<std::string> toOnnx(const TrainedModel& model)
{
    onnx::ModelProto proto;
    proto.set_ir_version(kIrVersion);
    proto.set_producer_name("gossiplab");
    proto.set_producer_version(programVersion());
    proto.set_doc_string(model.isTable ? "Rows of a table as floats, N x columns; the graph normalizes them."
                                       : "Resized images as 0-255 floats, N x C x H x W; the graph normalizes them.");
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

}  // namespace gossip::io
