// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layers/patch_head.h"

#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/layer_table.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <span>

namespace gossip::nn {

namespace {

/// Adds the dot product of each patch's features with \p weights to its score. \p values is patches × features.
/// Separate partial sums let the compiler vectorize without reordering additions.
GOSSIP_KERNEL void scorePatches(const std::int16_t* values, std::span<const float> weights, std::span<float> scores)
{
    constexpr std::size_t kLanes = 32;  // It divides the number of features.
    constexpr std::ptrdiff_t kAhead = 1024;
    const std::int16_t* end = values + weights.size() * scores.size();
    for (float& score : scores) {
        float sums[kLanes] = {};
        for (std::size_t i = 0; i < weights.size(); i += kLanes, values += kLanes) {
            // The processor's own prefetching stops at the end of each page.
            __builtin_prefetch(values + std::min(kAhead, end - values));
            for (std::size_t lane = 0; lane < kLanes; ++lane) {
                sums[lane] += float(values[lane]) * weights[i + lane];
            }
        }
        score += PatchFeatures::kUnit * std::reduce(sums, sums + kLanes);
    }
}

GOSSIP_KERNEL void addPatch(const std::int16_t* values, float share, std::span<float> pooled)
{
    for (std::size_t i = 0; i < pooled.size(); ++i) {
        pooled[i] += share * float(values[i]);
    }
}

float logSumOfExponentials(std::span<const float> values)
{
    const float largest = std::ranges::max(values);
    float sum = 0.0F;
    for (const float value : values) {
        sum += std::exp(value - largest);
    }
    return largest + std::log(sum);
}

/// The one step of patchHeadProgram(). Its memory holds the logits, the heat map and the pooled features, in this
/// order. The patches are read where they are, because standardizing a copy would take longer than the whole step.
class PatchHead final : public Kernel {
public:
    PatchHead(const NetOptions& options, bool isTraining, const Tensor& weights, const Tensor& biases,
              const Tensor& memory)
        : m_options(options),
          m_isTraining(isTraining),
          m_features(std::size_t(options.input.channels)),
          m_patches(options.input.size() / m_features),
          m_classes(std::size_t(options.layers.front().units)),
          m_goodClass(std::size_t(options.layers.front().goodUnit - 1)),
          m_weights(weights.location),
          m_biases(biases.location),
          m_memory(memory.location)
    {
        m_options.classWeights.resize(m_classes, 1.0F);
    }

    void run(Frame& frame) const override
    {
        const std::span heat(frame.at(m_memory) + frame.samples.size() * m_classes, m_patches);
        const std::span pooled(heat.data() + m_patches, m_features);
        if (m_isTraining) {
            std::fill_n(frame.at({MemoryRegion::gradient, m_weights.offset}), m_classes * m_features, 0.0F);
            std::fill_n(frame.at({MemoryRegion::gradient, m_biases.offset}), m_classes, 0.0F);
            frame.loss = 0.0;
        }
        for (std::size_t n = 0; n < frame.samples.size(); ++n) {
            const float defectLogOdds = pool(frame, frame.patches[frame.samples[n]], heat, pooled);
            const std::span logits(frame.at(m_memory) + n * m_classes, m_classes);
            for (std::size_t k = 0; k < m_classes; ++k) {
                if (k == m_goodClass) {
                    logits[k] = -HUGE_VALF;  // The good class takes no part in the softmax over the defect types.
                } else {
                    logits[k] =
                        std::transform_reduce(pooled.begin(), pooled.end(), frame.at(m_weights) + k * m_features,
                                              kPatchBiasInput * frame.at(m_biases)[k]);
                }
            }
            const float total = logSumOfExponentials(logits);
            for (std::size_t k = 0; k < m_classes; ++k) {
                // The exponentials of the defect types now add up to 1. A softmax over all logits therefore gives
                // P(good), and P(defect) · P(type given a defect) for each type.
                logits[k] = k == m_goodClass ? -defectLogOdds : logits[k] - total;
            }
            if (m_isTraining) {
                addGradient(frame, frame.labels[n], logits, pooled);
            }
        }
    }

private:
    [[nodiscard]] bool hasGoodClass() const { return m_goodClass < m_classes; }

    /// Fills \p heat, and \p pooled with the standardized features, weighted by the odds of their patches.
    /// \return The log-odds of a defect.
    float pool(const Frame& frame, const PatchFeatures& image, std::span<float> heat, std::span<float> pooled) const
    {
        const data::Standardization& scaling = image.siteScaling ? *image.siteScaling : *frame.scaling;
        if (!hasGoodClass()) {
            // All patches count equally, and their mean is known.
            for (std::size_t i = 0; i < m_features; ++i) {
                pooled[i] = (image.moments[i] - scaling.mean[i]) / scaling.deviation[i];
            }
            return 0.0F;
        }
        // The heat w · (x − mean) / deviation + bias is rewritten as (w / deviation) · x + offset, so that it can be
        // computed from the stored features x. `pooled` holds the scaled weights until the heat map is complete.
        const std::span<float> scaledWeights = pooled;
        const float* weights = frame.at(m_weights) + m_goodClass * m_features;
        std::ranges::transform(std::span(weights, m_features), scaling.deviation, scaledWeights.begin(),
                               std::divides());
        const float offset =
            kPatchBiasInput * frame.at(m_biases)[m_goodClass] -
            std::transform_reduce(scaledWeights.begin(), scaledWeights.end(), scaling.mean.begin(), 0.0F);
        for (std::size_t patch = 0; patch < m_patches; ++patch) {
            heat[patch] = offset + (image.siteScaling ? image.heat[patch] : 0.0F);
        }
        vectorized<scorePatches>()(image.values.data(), scaledWeights, heat);
        const float total = logSumOfExponentials(heat);
        std::ranges::fill(pooled, 0.0F);
        // A few hot patches have nearly all the weight. A gradient can do without those that add up to less than 1 %.
        const float leastShare = m_isTraining ? 0.01F / float(m_patches) : 0.0F;
        float pooledShare = 0.0F;
        for (std::size_t patch = 0; patch < m_patches; ++patch) {
            if (const float share = std::exp(heat[patch] - total); share >= leastShare) {
                vectorized<addPatch>()(&image.values[patch * m_features], share, pooled);
                pooledShare += share;
            }
        }
        for (std::size_t i = 0; i < m_features; ++i) {
            pooled[i] = (pooled[i] * (PatchFeatures::kUnit / pooledShare) - scaling.mean[i]) / scaling.deviation[i];
        }
        return total - std::log(float(m_patches));
    }

    /// Adds the loss and the gradient of one sample to those of the batch.
    /// \param logits  The log-odds of the good class, and the log-probabilities of the defect types given a defect.
    void addGradient(Frame& frame, std::size_t label, std::span<const float> logits,
                     std::span<const float> pooled) const
    {
        const std::size_t defectTypes = hasGoodClass() ? m_classes - 1 : m_classes;
        const auto smoothing = float(m_options.labelSmoothing);
        const float weight = m_options.classWeights[label] / float(frame.samples.size());
        for (std::size_t k = 0; k < m_classes; ++k) {
            // Label smoothing spreads only over the defect types. On "good or not", it would teach the head to
            // suppress the heat of clear defects.
            const float spread = k == m_goodClass ? 0.0F : smoothing;
            const float target = (k == label ? 1.0F - spread : 0.0F) + spread / float(defectTypes);
            float diffLogit = 0.0F;
            if (k == m_goodClass) {
                // This is the binary cross-entropy. The sign of its gradient is reversed, because this row scores
                // defects and the logit is the negated score. The score's gradient for the row's weights is `pooled`.
                const float total = logSumOfExponentials(std::array{logits[k], 0.0F});
                diffLogit = weight * (target - std::exp(logits[k] - total));
                frame.loss += double(weight * (total - target * logits[k]));
            } else if (label != m_goodClass) {
                diffLogit = weight * (std::exp(logits[k]) - target);
                frame.loss -= double(weight * target * logits[k]);
            }
            float* row = frame.at({MemoryRegion::gradient, m_weights.offset}) + k * m_features;
            for (std::size_t i = 0; i < m_features; ++i) {
                row[i] += diffLogit * pooled[i];
            }
            frame.at({MemoryRegion::gradient, m_biases.offset})[k] += diffLogit * kPatchBiasInput;
        }
    }

    NetOptions m_options;
    bool m_isTraining;
    std::size_t m_features;
    std::size_t m_patches;
    std::size_t m_classes;
    std::size_t m_goodClass;  ///< Beyond the classes if there is no good class.
    MemoryLocation m_weights;
    MemoryLocation m_biases;
    MemoryLocation m_memory;
};

Result<LayerShape> patchHeadShape(const LayerContext& context)
{
    const int units = context.spec.units;
    GOSSIP_TRY(context.checkRange("units", units, 2, kMaxChannels));
    GOSSIP_TRY(context.checkRange("good_unit", context.spec.goodUnit, 0, units));
    return LayerShape{context.in,
                      {units, 1, 1},
                      weightAndBias(context.name(), {units, context.in.channels, 1, 1}, Initialization::zeros)};
}

}  // namespace

Program patchHeadProgram(ProgramBuilder builder, const NetOptions& options, const Tensor& weights, const Tensor& biases)
{
    const std::int64_t batch = builder.isTraining() ? options.batch : options.inferenceBatch;
    const auto [features, rows, columns] = options.input;
    const Tensor memory =
        builder.allocate(plainLayout({batch * options.layers.front().units + rows * columns + features}));
    builder.addStep(std::make_shared<PatchHead>(options, builder.isTraining(), weights, biases, memory));
    return builder.finish(memory.location);
}

LayerDescriptor patchHeadDescriptor()
{
    return {
        .kind = LayerKind::patchHead,
        .name = "patch-head",
        .fields = {{"units", &LayerSpec::units, 2, kMaxChannels}, {"good_unit", &LayerSpec::goodUnit, 0, kMaxChannels}},
        .input = LayerInput::image,
        .shape = patchHeadShape};
}

}  // namespace gossip::nn
