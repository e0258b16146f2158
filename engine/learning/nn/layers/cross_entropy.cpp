// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layers/cross_entropy.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::nn {
namespace {

class CrossEntropy final : public Kernel {
public:
    CrossEntropy(const Tensor& logits, const Tensor& gradient, std::vector<float> weights, double smoothing)
        : m_logits(logits.location),
          m_gradient(gradient.location),
          m_batch(std::size_t(dimsOf(logits.layout)[0])),
          m_classes(std::size_t(dimsOf(logits.layout)[1])),
          m_weights(std::move(weights)),
          m_smoothing(smoothing)
    {
        m_weights.resize(m_classes, 1.0F);
    }

    void run(Frame& frame) const override
    {
        const float* logits = frame.at(m_logits);
        float* gradient = frame.at(m_gradient);
        double loss = 0.0;
        for (std::size_t n = 0; n < m_batch; ++n, logits += m_classes, gradient += m_classes) {
            loss += frame.classRatios.empty() ? sampleLoss(logits, gradient, frame.labels[n])
                                              : adjustedLoss(logits, gradient, frame.labels[n], frame.classRatios);
        }
        frame.loss = loss / double(m_batch);
    }

private:
    /// Returns the loss of one sample, −weight · Σ target · log softmax(logits), and writes its gradient. The largest
    /// logit is subtracted to avoid overflow.
    double sampleLoss(const float* logits, float* gradient, std::size_t label) const
    {
        const float largest = *std::max_element(logits, logits + m_classes);
        double sum = 0.0;
        double logitSum = 0.0;
        for (std::size_t c = 0; c < m_classes; ++c) {
            gradient[c] = std::exp(logits[c] - largest);
            sum += double(gradient[c]);
            logitSum += double(logits[c] - largest);
        }
        const float weight = m_weights[label];
        const float scale = float(double(weight) / (sum * double(m_batch)));
        const float sampleWeight = weight / float(m_batch);
        const double evenTarget = m_smoothing / double(m_classes);
        const double labelTarget = 1.0 - m_smoothing;  // In addition to the even part.
        for (std::size_t c = 0; c < m_classes; ++c) {
            gradient[c] = gradient[c] * scale - float(evenTarget) * sampleWeight;
        }
        gradient[label] -= float(labelTarget) * sampleWeight;
        return double(weight) * (std::log(sum) - labelTarget * double(logits[label] - largest) - evenTarget * logitSum);
    }

    /// Like sampleLoss(), with log(ratio) added to each logit. The smoothed part of the target follows the ratios too,
    /// because it would otherwise raise the logit of a missing class without bound.
    double adjustedLoss(const float* logits, float* gradient, std::size_t label, std::span<const float> ratios) const
    {
        const float largest = *std::max_element(logits, logits + m_classes);
        double sum = 0.0;
        double ratioSum = 0.0;
        for (std::size_t c = 0; c < m_classes; ++c) {
            gradient[c] = ratios[c] * std::exp(logits[c] - largest);
            sum += double(gradient[c]);
            ratioSum += double(ratios[c]);
        }
        const auto weight = double(m_weights[label]);
        double loss = std::log(sum);
        for (std::size_t c = 0; c < m_classes; ++c) {
            const double target = m_smoothing * double(ratios[c]) / ratioSum + (c == label ? 1.0 - m_smoothing : 0.0);
            loss -= target * double(logits[c] - largest + std::log(ratios[c]));
            gradient[c] = float(weight * (double(gradient[c]) / sum - target) / double(m_batch));
        }
        return weight * loss;
    }

    MemoryLocation m_logits;
    MemoryLocation m_gradient;
    std::size_t m_batch;
    std::size_t m_classes;
    std::vector<float> m_weights;
    double m_smoothing;
};

}  // namespace

Tensor appendCrossEntropy(ProgramBuilder& builder, const Tensor& logits, std::vector<float> weights, double smoothing)
{
    Tensor gradient = builder.allocate(logits.layout);
    builder.addStep(std::make_shared<CrossEntropy>(logits, gradient, std::move(weights), smoothing));
    return gradient;
}

}  // namespace gossip::nn
