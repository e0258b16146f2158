// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/onnx_graph.h"

#include <array>
#include <cmath>
#include <numbers>
#include <numeric>
#include <ranges>
#include <span>
#include <utility>

namespace gossip {

// The backbone and its head, from operators that OpenCV 4 supports too. Tokens have the shape N × tokens × width, so
// that an instance normalization is a layer normalization.

namespace {

constexpr std::int64_t kKeepBatch = 0;  // In a Reshape, 0 keeps the size that the input has on this axis.

std::string backboneTensorName(std::size_t layer, const char* part)
{
    return kBackboneTensorPrefix + ("layer" + std::to_string(layer)) + part;
}

}  // namespace

void GraphBuilder::addSlice(std::int64_t first, std::int64_t end)
{
    const std::vector<std::string> names{constantName() + "_starts", constantName() + "_ends",
                                         constantName() + "_axes"};
    addInitializer(names[0], {first});
    addInitializer(names[1], {end});
    addInitializer(names[2], {1});
    addNode("Slice", names);
}

void GraphBuilder::addDense(std::size_t layer)
{
    addNode("MatMul", {backboneTensorName(layer, ".weight")});
    addBias(backboneTensorName(layer, ".bias"));
}

/// Adds x += attention(norm(x)) and then x += MLP(norm(x)). The normalizations have no gains or shifts, and the
/// branches no scales, because loadBackbone() has folded them into the linear layers.
void GraphBuilder::addTransformerBlock(std::size_t firstLayer, std::int64_t tokens)
{
    const std::int64_t width = m_model.patches()->backbone->grid.channels;
    const std::string input = m_current;
    addInstanceNorm(tokens, Backbone::kEpsilon);
    const std::string normalized = m_current;
    const auto addHeads = [&](Backbone::Role role, const Dims& order) {
        m_current = normalized;
        addDense(firstLayer + role);
        addReshape({kKeepBatch, tokens, width / Backbone::kHeadWidth, Backbone::kHeadWidth});
        addAttribute(addNode("Transpose"), "perm", order);
        return m_current;
    };
    // Each head computes softmax(Q Kᵀ) V. The usual factor 1/√(head width) is folded into the query layer too.
    // Q and V are N × heads × tokens × head width, and Kᵀ has the last two axes exchanged. Q is added last, because
    // the current tensor is the left factor of a MatMul.
    const std::string values = addHeads(Backbone::value, {0, 2, 1, 3});
    const std::string keys = addHeads(Backbone::key, {0, 2, 3, 1});
    addHeads(Backbone::query, {0, 2, 1, 3});
    addNode("MatMul", {keys});
    addAttribute(addNode("Softmax"), "axis", 3);
    addNode("MatMul", {values});
    addAttribute(addNode("Transpose"), "perm", {0, 2, 1, 3});
    addReshape({kKeepBatch, tokens, width});
    addDense(firstLayer + Backbone::projection);
    const std::string attended = addNode("Add", {input}).output(0);

    addInstanceNorm(tokens, Backbone::kEpsilon);
    addDense(firstLayer + Backbone::expansion);
    const std::string hidden = m_current;  // GELU(x) = x · (1 + erf(x / √2)) / 2
    addWithConstant("Mul", {1.0F / std::numbers::sqrt2_v<float>});
    addNode("Erf");
    addWithConstant("Add", {1.0F});
    addNode("Mul", {hidden});
    addWithConstant("Mul", {0.5F});
    addDense(firstLayer + Backbone::contraction);
    addNode("Add", {attended});
}

/// Turns the images into three standardized channels that consist of whole patches.
void GraphBuilder::addBackbonePreprocessing()
{
    constexpr int kSide = Backbone::kPatchSide;
    const ImageShape images = m_model.sampleShape();
    const int rows = m_model.network.input.height;
    const int columns = m_model.network.input.width;
    if (images.channels == 1) {
        // This convolution copies the gray channel three times.
        addAttribute(addWithConstant("Conv", {1.0F, 1.0F, 1.0F}, {3, 1, 1, 1}), "kernel_shape", {1, 1});
    }
    m_prefix = kBackboneTensorPrefix;
    addNormalization(kBackboneMean, kBackboneDeviation);
    m_prefix.clear();
    if (images.height != kSide * rows || images.width != kSide * columns) {
        // Resize rounds pixels × factor down, so a factor that is slightly too small would lose a pixel.
        const auto factor = [](int patches, int pixels) {
            return std::nextafter(float(kSide * patches) / float(pixels), HUGE_VALF);
        };
        addInitializer("enlargement", {4},
                       std::array{1.0F, 1.0F, factor(rows, images.height), factor(columns, images.width)});
        onnx::NodeProto& resize = addNode("Resize", {"", "enlargement"});
        addTextAttribute(resize, "mode", "linear");
        // Interpolating between pixel centers is the default, but OpenCV refuses an ONNX node that does not say so.
        addTextAttribute(resize, "coordinate_transformation_mode", "half_pixel");
    }
}

/// Reads the images, and continues with their features, N × features × rows × columns, as FeatureExtractor does.
void GraphBuilder::addBackbone()
{
    constexpr int kSide = Backbone::kPatchSide;
    const Backbone& backbone = *m_model.patches()->backbone;
    const ImageShape images = m_model.sampleShape();
    const auto [features, rows, columns] = m_model.network.input;
    const int tokens = 1 + rows * columns;
    // The order matters, because fromOnnx() concatenates these tensors to restore Backbone::parameters.
    const std::vector<Backbone::Dense> layers = backbone.layers();
    for (std::size_t i = 0; i < layers.size(); ++i) {
        addInitializer(backboneTensorName(i, ".weight"), {layers[i].inputs, layers[i].outputs}, layers[i].weights);
        addInitializer(backboneTensorName(i, ".bias"), {layers[i].outputs}, layers[i].biases);
    }
    const std::string positions = backboneTensorName(0, ".positions");
    addInitializer(positions, {1, tokens, backbone.grid.channels}, backbone.positions(images));

    addBackbonePreprocessing();
    // The images are cut into N × patches × (3 · kSide · kSide) values.
    addReshape({kKeepBatch, 3, rows, kSide, columns, kSide});
    addAttribute(addNode("Transpose"), "perm", {0, 2, 4, 1, 3, 5});
    addReshape({kKeepBatch, tokens - 1, layers.front().inputs});
    addDense(0);
    // A token of zeros is put first. It becomes the class token, which is the first row of the positions.
    addInitializer("class_token_pads", {0, 1, 0, 0, 0, 0});
    addNode("Pad", {"class_token_pads"});
    addNode("Add", {positions});

    std::vector<std::string> taps;
    for (std::size_t block = 0; taps.size() < backbone.taps().size(); ++block) {
        addTransformerBlock(1 + block * Backbone::roleCount, tokens);
        if (int(block) + 1 == backbone.taps()[taps.size()]) {
            // A side branch drops the class token and gives N × width × patches. The next block reads `output`.
            const std::string output = m_current;
            addSlice(1, tokens);
            addInstanceNorm(tokens - 1, Backbone::kEpsilon);
            addAttribute(addNode("Transpose"), "perm", {0, 2, 1});
            taps.push_back(std::exchange(m_current, output));
        }
    }
    addConcat(taps);
    addReshape({kKeepBatch, features, rows, columns});
}

/// Adds the \p prototypes of one block as the weights of a convolution, and returns their name.
std::string GraphBuilder::addPrototypes(std::span<const float> prototypes)
{
    const auto width = std::int64_t(m_model.gaussian()->width());
    std::string name = kPrototypesTensorPrefix + std::to_string(m_graph.initializer_size());
    addInitializer(name, {std::ssize(prototypes) / width, width, 1, 1}, prototypes);
    return name;
}

/// Reads the whitened features y of one block, and continues with the least ‖p‖² − 2 p · y of its \p prototypes p.
void GraphBuilder::addNearestPrototype(std::span<const float> prototypes)
{
    std::vector<float> biases;
    for (const auto prototype : prototypes | std::views::chunk(m_model.gaussian()->width())) {
        biases.push_back(float(-std::inner_product(prototype.begin(), prototype.end(), prototype.begin(), 0.0) / 2.0));
    }
    addAttribute(addNode("Conv", {addPrototypes(prototypes)}), "kernel_shape", {1, 1});
    const std::string bias = constantName();
    addInitializer(bias, {1, std::ssize(biases), 1, 1}, biases);
    addBias(bias);
    addAttribute(addNode("ReduceMax"), "axes", Dims{1});
    addWithConstant("Mul", {-2.0F});
}

/// Reads the standardized features, and continues with the Gaussian's heat map, N × 1 × rows × columns.
/// A patch with the features z gets gain · log(‖whitening · z − prototype‖² + kLeastDistance) + offset, as in
/// logDistances() and withGaussian(). The grouped convolution applies each block's matrix, and the one with weights of
/// 1 sums the squares.
void GraphBuilder::addGaussian()
{
    const data::PatchGaussian& gaussian = *m_model.gaussian();
    const std::int64_t features = m_model.network.input.channels;
    const auto width = std::int64_t(gaussian.width());
    addInitializer(kWhiteningTensorName, {features, width, 1, 1}, gaussian.whitening);
    onnx::NodeProto& whitening = addNode("Conv", {kWhiteningTensorName});
    addAttribute(whitening, "kernel_shape", {1, 1});
    addAttribute(whitening, "group", features / width);
    const std::string whitened = m_current;
    addWithConstant("Pow", {2.0F});
    addAttribute(addWithConstant("Conv", std::vector(std::size_t(features), 1.0F), {1, features, 1, 1}), "kernel_shape",
                 {1, 1});
    for (std::int64_t block = 0; block < features / width; ++block) {
        if (const std::span prototypes = gaussian.prototypesOf(std::size_t(block)); !prototypes.empty()) {
            const std::string distances = std::exchange(m_current, whitened);
            addSlice(block * width, (block + 1) * width);
            addNearestPrototype(prototypes);
            addNode("Add", {distances});
        }
    }
    // No node reads those of other sites. The order matters, because fromOnnx() concatenates all prototypes.
    for (const SiteCalibration& site : m_model.sites()) {
        for (const std::vector<float>& prototypes : site.prototypes) {
            addPrototypes(prototypes);
        }
    }
    addNode("Relu");
    addWithConstant("Add", {data::PatchGaussian::kLeastDistance});
    addNode("Log");
    addWithConstant("Mul", {gaussian.heatScale.gain});
    addWithConstant("Add", {gaussian.heatScale.offset});
}

/// Returns the name of the softmax of N × \p values, and continues with the logarithm of the sum of their exponentials,
/// N × 1.
///
/// With the shares p = softmax(x), every i satisfies x[i] − log p[i] = log Σ exp(x). The ONNX nodes take the mean of
/// these equal terms, weighted by p, so a term whose share has underflowed to 0 does no harm. Unlike Σ exp(x), this
/// cannot overflow. The product with a column of ones is the sum.
std::string GraphBuilder::addLogSumExp(int values)
{
    constexpr float kLeastShare = 1e-30F;  // It keeps the logarithm finite.
    const std::string logits = m_current;
    addAttribute(addNode("Softmax"), "axis", 1);
    std::string shares = m_current;
    addWithConstant("Add", {kLeastShare});
    addNode("Log");
    addNode("Neg");
    addNode("Add", {logits});
    addNode("Mul", {shares});
    addWithConstant("MatMul", std::vector(std::size_t(values), 1.0F), {values, 1});
    return shares;
}

/// Reads the standardized features, N × features × rows × columns, and continues with the logits, N × classes. They
/// give the same probabilities as patchHeadProgram(), whose comment explains the head.
void GraphBuilder::addPatchHead(const LayerSpec& head, std::span<const std::string> parameters)
{
    const int patches = m_model.network.input.height * m_model.network.input.width;
    const std::string standardized = m_current;
    // The scores, N × classes × rows × columns, are W z + k b with k = kPatchBiasInput. They are computed as
    // k (W z/k + b), so that the file holds the trained parameters unchanged.
    addWithConstant("Mul", {1.0F / nn::kPatchBiasInput});
    addAttribute(addNode("Conv", {parameters.begin(), parameters.end()}), "kernel_shape", {1, 1});
    const std::string scores = addWithConstant("Mul", {nn::kPatchBiasInput}).output(0);
    if (head.goodUnit == 0) {  // Without a good class, all patches count equally.
        addNode("GlobalAveragePool");
        flattenOnce();
        return;
    }
    // The heat map, N × 1 × rows × columns, is the score of the good class, plus the Gaussian's heat if there is one.
    // Despite its name, that output scores a defect; see addGoodClassLogit(). goodUnit is counted from 1.
    addSlice(head.goodUnit - 1, head.goodUnit);
    if (m_model.gaussian() != nullptr) {
        const std::string correction = std::exchange(m_current, standardized);
        addGaussian();
        addNode("Add", {correction});
    }
    if (m_options.outputsHeatMap) {
        renameLatestOutput(kHeatMapOutputName);
        declareFloatTensor(*m_graph.add_output(), kHeatMapOutputName,
                           {1, m_model.network.input.height, m_model.network.input.width});
    }
    // The log-odds of a defect, N × 1, are those of the patches' mean odds: log Σ exp(heat − log(patches)).
    flattenOnce();
    addWithConstant("Add", {-std::log(float(patches))});
    const std::string patchShares = addLogSumExp(patches);
    const std::string defect = std::exchange(m_current, patchShares);
    // Each class gets the mean of its scores, weighted by the patches' shares of the odds. The scores are affine in the
    // features, so this equals scoring the pooled features.
    addReshape({kKeepBatch, patches, 1});
    const std::string pooling = std::exchange(m_current, scores);
    addReshape({kKeepBatch, head.units, patches});
    addNode("MatMul", {pooling});
    addReshape({kKeepBatch, head.units});

    addGoodClassLogit(head, defect);
}

/// Replaces the logit of the good class such that the odds of all other classes together are those of a defect.
/// It becomes log Σ exp(other logits) − defect. Masks of 0 and 1 select the columns of the current N × classes tensor.
/// \param defect  The name of the log-odds of a defect, N × 1.
void GraphBuilder::addGoodClassLogit(const LayerSpec& head, const std::string& defect)
{
    constexpr float kExcludedLogit = -1e4F;  // Its exponential is 0.
    const auto perClass = [&head](float ofGood, float ofOthers) {
        std::vector<float> values(std::size_t(head.units), ofOthers);
        values[std::size_t(head.goodUnit - 1)] = ofGood;
        return values;
    };
    const std::string defectLogits = addWithConstant("Mul", perClass(0.0F, 1.0F), {1, head.units}).output(0);
    addWithConstant("Add", perClass(kExcludedLogit, 0.0F), {1, head.units});
    addLogSumExp(head.units);
    addNode("Sub", {defect});
    // OpenVINO would take a second MatMul here for attention, which it computes in bfloat16 if it has few threads.
    addWithConstant("Mul", perClass(1.0F, 0.0F), {1, head.units});
    addNode("Add", {defectLogits});
}

}  // namespace gossip
