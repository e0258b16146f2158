// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <map>
#include <string>
#include <vector>

/// The `model` and `training` sections of a scenario.
namespace gossip {

enum class LayerKind {
    linear,
    convolution,
    relu,
    maxPool,
    averagePool,
    flatten,
    dropout,
    subtractMean,
    globalAveragePool,
    globalMaxPool,
    globalAverageMaxPool,
    groupNorm,
    frozenBatchNorm,
    residual,
    hinges,    ///< Expands each input into piecewise linear features, so that a linear layer can learn tolerances.
    patchHead  ///< Classifies an image from the features that a backbone gives each of its patches.
};
/// The initial values of a layer's parameters.
enum class Initialization {
    uniform,  ///< Weights and biases from U(±1/√fan_in), which is PyTorch's default.
    he,       ///< Weights from N(0, 2/fan_in) and zero biases (He et al., arXiv 1502.01852, equation 10).
    zeros,
    ones  ///< For the scale of a normalization. A scenario cannot choose it.
};
enum class ClassWeights { none, balanced, byName };
enum class Schedule { constant, step, cosine, linear, wsd };
enum class Optimizer { sgd, adamw };
enum class Sampling { shuffle, balanced };
enum class Precision { int8, float32 };

/// How a backbone is run.
struct BackboneSpec {
    int blocks = 12;                        ///< It stops after this many, which is 9 or 12.
    Precision precision = Precision::int8;  ///< Of the products in its linear layers.

    [[nodiscard]] bool isValid() const { return blocks == 9 || blocks == 12; }

    bool operator==(const BackboneSpec&) const = default;
};

/// Describes one layer of a neural network. Which fields apply depends on `kind`.
struct LayerSpec {
    LayerKind kind = LayerKind::linear;
    int units = 0;       ///< Linear: number of outputs.
    int filters = 0;     ///< Convolution and residual block: number of output channels.
    int kernel = 0;      ///< Convolution and pooling: side of the square window, in pixels.
    int stride = 1;      ///< For pooling, 0 or a missing key means the kernel size.
    int padding = 0;     ///< Convolution and pooling: pixels added on each side.
    double rate = 0.5;   ///< Dropout: fraction of values that are dropped.
    double share = 1.0;  ///< Mean subtraction: fraction of each image's mean that is subtracted.
    Initialization init = Initialization::uniform;  ///< Linear, convolution and residual block.
    /// Group normalization: the number of channel groups. In a residual block, 0 selects frozen batch normalization.
    int groups = 0;
    int goodUnit = 0;  ///< Patch head: the output of the good class, counted from 1, or 0 if there is none.
    bool operator==(const LayerSpec&) const = default;
};

/// The neural network to train: either a built-in model or an explicit list of layers.
struct ModelSpec {
    std::string id = "lenet5";      ///< A built-in model. Empty if `layers` is given.
    std::vector<LayerSpec> layers;  ///< The last linear layer must have one output per class.
    /// A frozen feature extractor: the id of a pretrained backbone, or the path of a safetensors file with its weights.
    /// If it is set, the model is the patch head, which is all that the workers train and exchange.
    std::string backbone = {};
    /// The path of the initial weights: a safetensors file, an exported model or a run folder. If empty, they are
    /// random.
    std::string init = {};
    BackboneSpec backboneSpec = {};
};

/// The learning rate schedule (`training.schedule`).
struct ScheduleSpec {
    Schedule kind = Schedule::constant;
    std::vector<double> atEpochs;  ///< For `step`: the epochs at which the learning rate is multiplied by `factor`.
    double factor = 0.1;
    double warmupEpochs = 0.0;  ///< Length of the linear warm-up, which applies to every kind.
    /// The length of the schedule. If 0, it ends with the run, at stop.epochs or stop.steps, whichever comes first.
    /// A run without these limits has a schedule in time, which ends at stop.seconds.
    double epochs = 0.0;
    double warmupShare = 0.0;  ///< The warm-up as a fraction of the length. It excludes `warmupEpochs`.
    /// For `wsd` (warm-up, stable, decay): the last fraction of the length, in which the rate falls linearly to 0.
    double decayShare = 0.3;

    /// Returns true if the learning rate reaches 0 at the end of the schedule.
    [[nodiscard]] bool decaysToZero() const { return kind != Schedule::constant && kind != Schedule::step; }
    /// Returns true if the learning rate depends on the length of the schedule.
    [[nodiscard]] bool needsLength() const { return decaysToZero() || warmupShare > 0.0; }
};

/// Data augmentation, applied anew each time a training image is drawn. It depends only on the seed, the worker and the
/// step.
struct AugmentSpec {
    int crop = 0;       ///< Side of the square crop: random for training, centered for testing. 0 disables cropping.
    bool flip = false;  ///< Flips images horizontally with probability 1/2.
    bool flipVertical = false;
    bool quarterTurns = false;  ///< Rotates by 0, 90, 180 or 270 degrees. Requires square images.
    int shift = 0;  ///< Maximum translation in pixels in each direction. Uncovered pixels take the color of the edge.
    double brightness = 0.0;  ///< Maximum brightness offset (±), as a fraction of full brightness.
    double contrast = 0.0;    ///< Scales the contrast around the mid-level by a factor within 1 ± this value.
};

/// The optimizer and the other hyperparameters of training (`training`).
struct TrainingSpec {
    int batch = 32;
    double learningRate = 0.1;
    Optimizer optimizer = Optimizer::sgd;
    double momentum = 0.0;  ///< For SGD only, like `nesterov`.
    bool nesterov = false;
    double weightDecay = 0.0;
    /// Limits the global L2 norm of each mini-batch gradient, as PyTorch's clip_grad_norm_ does. 0 disables clipping.
    /// It is on by default, because without it one large early step often leaves a network at chance for good.
    double clipNorm = 2.0;
    /// The fraction of each label that is spread evenly over all classes (Szegedy et al., arXiv 1512.00567, section 7).
    double labelSmoothing = 0.0;
    /// With `shuffle`, a worker visits each of its samples once per epoch. With `balanced`, it draws rare classes more
    /// often.
    Sampling sampling = Sampling::shuffle;
    AugmentSpec augment;
    ScheduleSpec schedule;
    /// Per-class loss weights, normalized so that their mean over the samples is 1.
    ClassWeights classWeights = ClassWeights::none;
    std::map<std::string, double> classWeightsByName;
    /// If true, a worker's model is the running average of the models that it has seen.
    bool runningAverage = false;
    /// If true, a worker's loss allows for the sites that it has lost, so that it does not unlearn their classes.
    bool remembersAbsentSites = true;
};

}  // namespace gossip
