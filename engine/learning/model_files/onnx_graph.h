// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/onnx_any_size.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <onnx/onnx_pb.h>
#include <optional>
#include <span>

namespace gossip {

using Dims = std::vector<std::int64_t>;

void addAttribute(onnx::NodeProto& node, const char* name, std::int64_t value);
void addAttribute(onnx::NodeProto& node, const char* name, const Dims& values);
void addTextAttribute(onnx::NodeProto& node, const char* name, const char* text);
/// Declares a float tensor with the dynamic batch dimension "N" followed by \p dims.
void declareFloatTensor(onnx::ValueInfoProto& value, const char* name, const Dims& dims);

/// Builds the ONNX graph as a chain in which every layer consumes the output of the previous one.
///
/// Tensors are known by their names. The current tensor, m_current, is the implicit first input of the next ONNX node,
/// and a function "continues with" the tensor that it leaves there. To branch, save m_current and assign it again
/// later.
class GraphBuilder {
public:
    GraphBuilder(onnx::GraphProto& graph, const TrainedModel& model, const OnnxOptions& options)
        : m_graph(graph),
          m_model(model),
          m_options(options),
          m_current(model.table() != nullptr ? kTableInputName : kImageInputName),
          m_flat(model.table() != nullptr),
          m_remaining(model.network.parameters)
    {}

    Result<void> build();

private:
    void addInputsAndOutputs();
    void addCenterCrop();
    void addBackbone();
    void addBackbonePreprocessing();
    void addTransformerBlock(std::size_t firstLayer, std::int64_t tokens);
    void addDense(std::size_t layer);
    void addBias(const std::string& bias);
    void addPrecisionGuard();
    void addGaussian();
    std::string addPrototypes(std::span<const float> prototypes);
    void addNearestPrototype(std::span<const float> prototypes);
    void addPatchHead(const LayerSpec& head, std::span<const std::string> parameters);
    void addGoodClassLogit(const LayerSpec& head, const std::string& defect);
    std::string addLogSumExp(int values);
    void addHinges();
    void addInstanceNorm(std::int64_t channels, float epsilon);
    void addSlice(std::int64_t first, std::int64_t end);  ///< Along the axis after the batch.
    void addConcat(const std::vector<std::string>& inputs);
    /// Adds a node whose second input is a constant, by default a scalar.
    onnx::NodeProto& addWithConstant(const char* type, const std::vector<float>& values, const Dims& dims = {});
    void addBackbonePlaceholder();
    void addNormalization(std::span<const float> mean, std::span<const float> deviation);
    void addLayer(const LayerSpec& layer, const nn::LayerShape& shape);
    void addNodes(const LayerSpec& layer, const ImageShape& in, std::span<const std::string> parameters);
    void addGroupNorm(int groups, const ImageShape& in, std::span<const std::string> parameters);
    void addResidualBlock(const LayerSpec& block, const ImageShape& in, std::span<const std::string> parameters);
    void addReshape(const Dims& dims);
    /// Returns a name for a constant of the next node. It stays the same until that node is added.
    [[nodiscard]] std::string constantName() const { return "constant_" + std::to_string(m_graph.node_size()); }
    void flattenOnce();
    void renameLatestOutput(const char* name);

    /// Adds a node whose inputs are the current tensor and then \p constants. Its output becomes the current tensor.
    onnx::NodeProto& addNode(const char* type, const std::vector<std::string>& constants = {});
    void addInitializer(const std::string& name, const Dims& dims, std::span<const float> values);
    void addInitializer(const std::string& name, const Dims& values);  ///< Adds a list of 64-bit integers.

    onnx::GraphProto& m_graph;
    const TrainedModel& m_model;
    OnnxOptions m_options;
    std::string m_current;                // Name of the latest node's output.
    bool m_flat;                          // True once the output has the shape N × values.
    std::span<const float> m_remaining;   // The parameters of the layers that have not been added yet.
    std::string m_prefix;                 // Precedes the names of tensors.
    std::optional<FittedImage> m_fitted;  // Set if the graph takes an image of any size.
};

}  // namespace gossip
