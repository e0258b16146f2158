// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/nn/model_catalog.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace gossip::nn {

/// Describes the position and shape of one parameter tensor in a worker's parameter array.
struct ParameterView {
    std::string name;        ///< "layer0.weight", "layer0.bias"
    std::vector<int> dims;   ///< logical: linear [out][in], convolution [out][in][kh][kw], bias [out]
    std::size_t offset = 0;  ///< Index of the first float in the array.
    int fanIn = 1;           ///< Fan-in of the layer, for both weights and bias.
    Initialization init = Initialization::uniform;

    [[nodiscard]] std::size_t count() const;  ///< product of dims
};

/// Options for Net::compile().
struct NetOptions {
    std::vector<LayerSpec> layers;  ///< Resolved layers; the last linear layer has one unit per class.
    ImageShape input;
    int batch = 32;  ///< Images per training step.
    /// Maximum number of images per inference call. The default keeps the activations in the L2 cache between layers.
    int inferenceBatch = 50;
    std::vector<float> classWeights = {};  ///< Training loss weight of each class. If empty, all weights are 1.
    double labelSmoothing = 0.0;           ///< See TrainingSpec.

    [[nodiscard]] bool isPatchHead() const { return layers.front().kind == LayerKind::patchHead; }
    /// Returns the size of one sample in the input buffers of a slot.
    [[nodiscard]] std::size_t inputFloats() const { return isPatchHead() ? 0 : input.size(); }
};

/// A network compiled for fixed batch sizes: its kernels and the shapes of the parameters, but no values.
///
/// A parameter array holds the row-major tensors of parameters() one after the other, without padding. This plain order
/// is the same on every processor, and only a pass knows the blocked layouts of its kernels.
/// Threading: immutable and shared by all slots. Every thread that calls compile() or uses an ExecutionSlot must call
/// useOneThread() first.
class Net {
public:
    /// Fails if the layers do not fit the input.
    static Result<std::shared_ptr<const Net>> compile(const NetOptions& options);
    ~Net();

    [[nodiscard]] const NetOptions& options() const;
    [[nodiscard]] int classes() const;
    [[nodiscard]] const std::vector<ParameterView>& parameters() const;
    [[nodiscard]] std::size_t parameterCount() const;
    /// Returns the memory that one ExecutionSlot needs for the inputs, activations and scratchpads of both passes.
    [[nodiscard]] std::size_t slotBytes() const;

    /// Fills a parameter array with the initial values that LayerSpec::init selects. They depend only on \p seed, so
    /// all workers start out identical.
    void initialize(std::uint64_t seed, std::span<float> x) const;

    /// For tests: lists the implementation of every pass of each convolution and linear layer, e.g. "layer0 forward:
    /// jit:avx2". The engine's custom kernels are reported as "own", "own, Winograd" or "own, sparse".
    [[nodiscard]] std::vector<std::string> implementations() const;

private:
    friend class ExecutionSlot;
    struct Impl;
    explicit Net(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

/// Key of the dropout mask of one step; the same key gives the same mask.
struct DropoutKey {
    std::uint64_t seed = 0;
    std::uint32_t worker = 0;
    std::uint64_t step = 0;
};

/// Executes a Net and holds the activations and scratchpads of one thread. It allocates nothing after construction.
///
/// Threading: use from one thread at a time. A slot can process the parameters of any worker.
class ExecutionSlot {
public:
    explicit ExecutionSlot(std::shared_ptr<const Net> net);
    ~ExecutionSlot();
    ExecutionSlot(ExecutionSlot&&) noexcept;

    /// The buffers into which the caller writes the next batch, as standardized values in plain N × C × H × W order. N
    /// is NetOptions::batch for training and NetOptions::inferenceBatch for inference.
    [[nodiscard]] std::span<float> trainingInput();
    [[nodiscard]] std::span<float> inferenceInput();
    /// For a patch head, this takes the place of both buffers. The arguments must last until the next pass has run.
    void setPatches(const LabeledSamples& split, std::span<const std::uint32_t> samples,
                    const data::Standardization& scaling);

    /// Runs the forward and backward pass over trainingInput().
    /// \param parameters, gradient  arrays of parameterCount() floats. The gradient is overwritten.
    /// \param labels  the class of each sample in the batch
    /// \param classRatios  If not empty, each class is this many times as frequent in training as it should be. The
    /// loss
    ///     then adds their logarithms to the logits (Menon et al., arXiv 2007.07314). All must be positive.
    /// \return mean cross-entropy of the batch in nats
    float gradient(std::span<const float> parameters, std::span<float> gradient, std::span<const std::uint16_t> labels,
                   const DropoutKey& dropout, std::span<const float> classRatios = {});

    /// Forward pass over the first \p count images of inferenceInput(), dropout off.
    /// Except for a patch head, the whole inference batch is computed, so a smaller \p count saves no time.
    /// \return logits, count × classes, row-major; valid until the next call
    std::span<const float> infer(std::span<const float> parameters, int count);
    /// Gathers the center crops, rows or patches of \p samples, and calls infer().
    std::span<const float> infer(std::span<const float> parameters, const data::BatchGatherer& gather,
                                 const LabeledSamples& split, std::span<const std::uint32_t> samples);
    /// After infer(), returns the log-odds of a defect for each patch of the last image, row by row. It is empty unless
    /// the network is a patch head with a good class.
    [[nodiscard]] std::span<const float> heatMap() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

/// Restricts oneDNN's OpenMP runtime to the calling thread. The setting is per thread, so call this on every thread
/// that compiles a Net or uses an ExecutionSlot.
void useOneThread();

}  // namespace gossip::nn
