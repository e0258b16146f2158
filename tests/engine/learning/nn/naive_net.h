// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/dataset.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <functional>
#include <limits>
#include <span>
#include <vector>

/// A reference implementation of the networks in plain loops and double precision, for checking the optimized one.
namespace gossip::test {

/// N × C × H × W, row-major. A vector has height and width 1.
struct Values {
    int n = 0;
    ImageShape shape;
    std::vector<double> v;

    Values(int count, const ImageShape& size) : n(count), shape(size), v(std::size_t(count) * size.size(), 0.0) {}
    [[nodiscard]] std::size_t at(int i, int c, int y, int x) const
    {
        return ((std::size_t(i) * std::size_t(shape.channels) + std::size_t(c)) * std::size_t(shape.height) +
                std::size_t(y)) *
                   std::size_t(shape.width) +
               std::size_t(x);
    }
    [[nodiscard]] bool holds(int y, int x) const { return y >= 0 && y < shape.height && x >= 0 && x < shape.width; }
};

class NaiveNet {
public:
    /// \param plain  parameters in the order weight, bias of each layer, row-major
    NaiveNet(std::vector<LayerSpec> layers, std::span<const float> plain)
        : m_layers(std::move(layers)),
          m_plain(plain.begin(), plain.end())
    {}

    std::vector<double> logits(const Values& input)
    {
        m_inputs = {input};
        m_firstParameter.clear();
        std::size_t next = 0;
        for (const LayerSpec& layer : m_layers) {
            m_firstParameter.push_back(next);
            m_inputs.push_back(forward(layer, m_inputs.back(), next));
        }
        return m_inputs.back().v;
    }

    /// \param weights  factor on the loss of each class' samples; empty: all 1
    /// \return mean cross-entropy; gradient() then holds its derivative by every parameter
    double train(const Values& input, std::span<const std::uint16_t> labels, const std::vector<float>& weights = {})
    {
        const std::vector<double> z = logits(input);
        Values diff = m_inputs.back();
        const std::size_t classes = std::size_t(diff.shape.channels);
        double loss = 0.0;
        for (std::size_t s = 0; s < labels.size(); ++s) {
            const double share = (weights.empty() ? 1.0 : double(weights[labels[s]])) / double(labels.size());
            double sum = 0.0;
            for (std::size_t c = 0; c < classes; ++c) {
                sum += std::exp(z[s * classes + c]);
            }
            for (std::size_t c = 0; c < classes; ++c) {
                const double hit = c == labels[s] ? 1.0 : 0.0;
                diff.v[s * classes + c] = (std::exp(z[s * classes + c]) / sum - hit) * share;
            }
            loss += (std::log(sum) - z[s * classes + labels[s]]) * share;
        }
        m_gradient.assign(m_plain.size(), 0.0);
        for (std::size_t l = m_layers.size(); l-- > 0;) {
            diff = backward(m_layers[l], m_inputs[l], diff, m_firstParameter[l]);
        }
        return loss;
    }
    [[nodiscard]] const std::vector<double>& gradient() const { return m_gradient; }

private:
    static int stride(const LayerSpec& layer) { return layer.stride == 0 ? layer.kernel : layer.stride; }
    /// branches() marks the convolutions of a block with group normalization by passing on its groups.
    static bool hasBias(const LayerSpec& convolution) { return convolution.groups == 0; }
    static int side(const LayerSpec& layer, int pixels)
    {
        return (pixels + 2 * layer.padding - layer.kernel) / stride(layer) + 1;
    }

    /// Calls what(sample, output channel, oy, ox, ky, kx, input y, input x) for every place of the window, padding
    /// included.
    template <class What>
    static void overWindows(const LayerSpec& layer, const Values& dst, What what)
    {
        for (int i = 0; i < dst.n; ++i) {
            for (int c = 0; c < dst.shape.channels; ++c) {
                for (int oy = 0; oy < dst.shape.height; ++oy) {
                    for (int ox = 0; ox < dst.shape.width; ++ox) {
                        for (int ky = 0; ky < layer.kernel; ++ky) {
                            for (int kx = 0; kx < layer.kernel; ++kx) {
                                what(i, c, oy, ox, ky, kx, oy * stride(layer) + ky - layer.padding,
                                     ox * stride(layer) + kx - layer.padding);
                            }
                        }
                    }
                }
            }
        }
    }

    Values forward(const LayerSpec& layer, const Values& src, std::size_t& next) const
    {
        switch (layer.kind) {
        case LayerKind::linear:
            return linear(layer, src, next);
        case LayerKind::convolution:
            return convolution(layer, src, next);
        case LayerKind::maxPool:
        case LayerKind::averagePool:
            return pool(layer, src);
        case LayerKind::subtractMean:
            return subtractMean(layer, src);
        case LayerKind::globalAveragePool:
        case LayerKind::globalMaxPool:
        case LayerKind::globalAverageMaxPool:
            return globalPool(layer, src);
        case LayerKind::hinges:  // These two have tests of their own.
        case LayerKind::patchHead:
        case LayerKind::flatten: {
            Values dst(src.n, {int(src.shape.size()), 1, 1});
            dst.v = src.v;
            return dst;
        }
        case LayerKind::relu: {
            Values dst = src;
            std::transform(dst.v.begin(), dst.v.end(), dst.v.begin(), [](double x) { return std::max(x, 0.0); });
            return dst;
        }
        case LayerKind::groupNorm:
            return groupNorm(layer, src, next);
        case LayerKind::residual:
            return residual(layer, src, next);
        case LayerKind::frozenBatchNorm:
        case LayerKind::dropout:
            break;  // as in inference
        }
        return src;
    }

    Values linear(const LayerSpec& layer, const Values& src, std::size_t& next) const
    {
        const std::size_t in = src.shape.size();
        Values dst(src.n, {layer.units, 1, 1});
        const double* bias = m_plain.data() + next + in * std::size_t(layer.units);
        for (std::size_t i = 0; i < std::size_t(src.n); ++i) {
            for (std::size_t o = 0; o < std::size_t(layer.units); ++o) {
                double sum = bias[o];
                for (std::size_t k = 0; k < in; ++k) {
                    sum += m_plain[next + o * in + k] * src.v[i * in + k];
                }
                dst.v[i * std::size_t(layer.units) + o] = sum;
            }
        }
        next += (in + 1) * std::size_t(layer.units);
        return dst;
    }

    static std::size_t weightAt(const LayerSpec& layer, const Values& src, int o, int c, int ky, int kx)
    {
        return std::size_t(((o * src.shape.channels + c) * layer.kernel + ky) * layer.kernel + kx);
    }

    Values convolution(const LayerSpec& layer, const Values& src, std::size_t& next) const
    {
        Values dst(src.n, {layer.filters, side(layer, src.shape.height), side(layer, src.shape.width)});
        const std::size_t weights = weightAt(layer, src, layer.filters, 0, 0, 0);
        overWindows(layer, dst, [&](int i, int o, int oy, int ox, int ky, int kx, int y, int x) {
            double& sum = dst.v[dst.at(i, o, oy, ox)];
            if (ky == 0 && kx == 0 && hasBias(layer)) {
                sum += m_plain[next + weights + std::size_t(o)];
            }
            for (int c = 0; c < src.shape.channels && src.holds(y, x); ++c) {
                sum += m_plain[next + weightAt(layer, src, o, c, ky, kx)] * src.v[src.at(i, c, y, x)];
            }
        });
        next += weights + (hasBias(layer) ? std::size_t(layer.filters) : 0);
        return dst;
    }

    static Values pool(const LayerSpec& layer, const Values& src)
    {
        const bool isMax = layer.kind == LayerKind::maxPool;
        Values dst(src.n, {src.shape.channels, side(layer, src.shape.height), side(layer, src.shape.width)});
        std::fill(dst.v.begin(), dst.v.end(), isMax ? -std::numeric_limits<double>::infinity() : 0.0);
        overWindows(layer, dst, [&](int i, int c, int oy, int ox, int, int, int y, int x) {
            double& value = dst.v[dst.at(i, c, oy, ox)];
            if (src.holds(y, x)) {
                const double seen = src.v[src.at(i, c, y, x)];
                value = isMax ? std::max(value, seen) : value + seen / (layer.kernel * layer.kernel);
            }
        });
        return dst;
    }

    static Values subtractMean(const LayerSpec& layer, const Values& src)
    {
        const std::size_t size = src.shape.size();
        Values dst = src;
        for (std::size_t k = 0; k < src.v.size(); ++k) {
            for (std::size_t other = k / size * size; other < (k / size + 1) * size; ++other) {
                dst.v[k] -= layer.share * src.v[other] / double(size);
            }
        }
        return dst;
    }

    /// Calls what(sample, output channel, input index, weight) for every term of the outputs of a global pooling.
    template <class What>
    static void overGlobalTerms(const LayerSpec& layer, const Values& src, What what)
    {
        const int pixels = src.shape.height * src.shape.width;
        for (int i = 0; i < src.n; ++i) {
            int out = 0;
            for (int c = 0; c < src.shape.channels && layer.kind != LayerKind::globalMaxPool; ++c, ++out) {
                for (int pixel = 0; pixel < pixels; ++pixel) {
                    what(i, out, src.at(i, c, 0, pixel), 1.0 / pixels);
                }
            }
            for (int c = 0; c < src.shape.channels && layer.kind != LayerKind::globalAveragePool; ++c, ++out) {
                const double* first = &src.v[src.at(i, c, 0, 0)];
                what(i, out, std::size_t(std::max_element(first, first + pixels) - src.v.data()), 1.0);
            }
        }
    }

    static Values globalPool(const LayerSpec& layer, const Values& src)
    {
        Values dst(src.n, {src.shape.channels * (layer.kind == LayerKind::globalAverageMaxPool ? 2 : 1), 1, 1});
        overGlobalTerms(layer, src, [&](int i, int out, std::size_t in, double weight) {
            dst.v[dst.at(i, out, 0, 0)] += weight * src.v[in];
        });
        return dst;
    }

    /// Calls what(first index, end index, mean, deviation) for every group of every sample.
    template <class What>
    static void overGroups(const LayerSpec& layer, const Values& src, What what)
    {
        const std::size_t size = src.shape.size() / std::size_t(layer.groups);
        for (std::size_t begin = 0; begin < src.v.size(); begin += size) {
            double mean = 0.0;
            double variance = 0.0;
            for (std::size_t k = begin; k < begin + size; ++k) {
                mean += src.v[k] / double(size);
            }
            for (std::size_t k = begin; k < begin + size; ++k) {
                variance += (src.v[k] - mean) * (src.v[k] - mean) / double(size);
            }
            what(begin, begin + size, mean, std::sqrt(variance + 1e-5));
        }
    }

    static std::size_t channelAt(const Values& values, std::size_t k)
    {
        return k % values.shape.size() / std::size_t(values.shape.height * values.shape.width);
    }

    Values groupNorm(const LayerSpec& layer, const Values& src, std::size_t& next) const
    {
        const auto channels = std::size_t(src.shape.channels);
        Values dst = src;
        overGroups(layer, src, [&](std::size_t begin, std::size_t end, double mean, double deviation) {
            for (std::size_t k = begin; k < end; ++k) {
                const std::size_t scale = next + channelAt(src, k);
                dst.v[k] = m_plain[scale] * (src.v[k] - mean) / deviation + m_plain[scale + channels];
            }
        });
        next += 2 * channels;
        return dst;
    }

    /// Returns the layers of the main branch and of the shortcut.
    static std::array<std::vector<LayerSpec>, 2> branches(const LayerSpec& block, const Values& src)
    {
        const auto convolution = [&](int kernel, int stride) {
            return LayerSpec{.kind = LayerKind::convolution,
                             .filters = block.filters,
                             .kernel = kernel,
                             .stride = stride,
                             .padding = kernel / 2,
                             .groups = block.groups};
        };
        const LayerSpec norm{.kind = block.groups > 0 ? LayerKind::groupNorm : LayerKind::frozenBatchNorm,
                             .groups = block.groups};
        const std::vector<LayerSpec> main{
            convolution(3, block.stride), norm, {.kind = LayerKind::relu}, convolution(3, 1), norm};
        if (block.stride == 1 && block.filters == src.shape.channels) {
            return {main, {}};
        }
        return {main, {convolution(1, block.stride), norm}};
    }

    Values residual(const LayerSpec& layer, const Values& src, std::size_t& next) const
    {
        std::vector<Values> outputs;
        for (const std::vector<LayerSpec>& branch : branches(layer, src)) {
            outputs.push_back(src);
            for (const LayerSpec& part : branch) {
                outputs.back() = forward(part, outputs.back(), next);
            }
        }
        for (std::size_t k = 0; k < outputs[0].v.size(); ++k) {
            outputs[0].v[k] = std::max(outputs[0].v[k] + outputs[1].v[k], 0.0);
        }
        return outputs[0];
    }

    /// Multiplies by the whole Jacobian of each group.
    void groupNormBackward(const LayerSpec& layer, const Values& src, const Values& diffDst, std::size_t first,
                           Values& diffSrc)
    {
        overGroups(layer, src, [&](std::size_t begin, std::size_t end, double mean, double deviation) {
            for (std::size_t k = begin; k < end; ++k) {
                const std::size_t scale = first + channelAt(src, k);
                const double normalized = (src.v[k] - mean) / deviation;
                m_gradient[scale] += diffDst.v[k] * normalized;
                m_gradient[scale + std::size_t(src.shape.channels)] += diffDst.v[k];
                const double diff = diffDst.v[k] * m_plain[scale] / deviation;
                diffSrc.v[k] += diff;
                for (std::size_t other = begin; other < end; ++other) {
                    diffSrc.v[other] -=
                        diff * (1.0 + normalized * (src.v[other] - mean) / deviation) / double(end - begin);
                }
            }
        });
    }

    void residualBackward(const LayerSpec& layer, const Values& src, const Values& diffDst, std::size_t first,
                          Values& diffSrc)
    {
        std::size_t end = first;
        const Values diffSum = backward({.kind = LayerKind::relu}, residual(layer, src, end), diffDst, 0);
        for (const std::vector<LayerSpec>& branch : branches(layer, src)) {
            std::vector<Values> inputs{src};
            std::vector<std::size_t> firsts;
            for (const LayerSpec& part : branch) {
                firsts.push_back(first);
                inputs.push_back(forward(part, inputs.back(), first));
            }
            Values diff = diffSum;
            for (std::size_t l = branch.size(); l-- > 0;) {
                diff = backward(branch[l], inputs[l], diff, firsts[l]);
            }
            std::transform(diff.v.begin(), diff.v.end(), diffSrc.v.begin(), diffSrc.v.begin(), std::plus<>());
        }
    }

    Values backward(const LayerSpec& layer, const Values& src, const Values& diffDst, std::size_t first)
    {
        Values diffSrc(src.n, src.shape);
        switch (layer.kind) {
        case LayerKind::linear:
            linearBackward(layer, src, diffDst, first, diffSrc);
            return diffSrc;
        case LayerKind::convolution:
            convolutionBackward(layer, src, diffDst, first, diffSrc);
            return diffSrc;
        case LayerKind::maxPool:
        case LayerKind::averagePool:
            poolBackward(layer, src, diffDst, diffSrc);
            return diffSrc;
        case LayerKind::subtractMean:
            subtractMeanBackward(layer, diffDst, diffSrc);
            return diffSrc;
        case LayerKind::globalAveragePool:
        case LayerKind::globalMaxPool:
        case LayerKind::globalAverageMaxPool:
            overGlobalTerms(layer, src, [&](int i, int out, std::size_t in, double weight) {
                diffSrc.v[in] += weight * diffDst.v[diffDst.at(i, out, 0, 0)];
            });
            return diffSrc;
        case LayerKind::relu:
            for (std::size_t k = 0; k < src.v.size(); ++k) {
                diffSrc.v[k] = src.v[k] > 0.0 ? diffDst.v[k] : 0.0;
            }
            return diffSrc;
        case LayerKind::groupNorm:
            groupNormBackward(layer, src, diffDst, first, diffSrc);
            return diffSrc;
        case LayerKind::residual:
            residualBackward(layer, src, diffDst, first, diffSrc);
            return diffSrc;
        case LayerKind::frozenBatchNorm:
        case LayerKind::hinges:  // These two have tests of their own.
        case LayerKind::patchHead:
        case LayerKind::flatten:
        case LayerKind::dropout:
            break;
        }
        diffSrc.v = diffDst.v;
        return diffSrc;
    }

    void linearBackward(const LayerSpec& layer, const Values& src, const Values& diffDst, std::size_t first,
                        Values& diffSrc)
    {
        const std::size_t in = src.shape.size();
        const std::size_t units = std::size_t(layer.units);
        for (std::size_t i = 0; i < std::size_t(src.n); ++i) {
            for (std::size_t o = 0; o < units; ++o) {
                const double diff = diffDst.v[i * units + o];
                m_gradient[first + in * units + o] += diff;
                for (std::size_t k = 0; k < in; ++k) {
                    m_gradient[first + o * in + k] += diff * src.v[i * in + k];
                    diffSrc.v[i * in + k] += diff * m_plain[first + o * in + k];
                }
            }
        }
    }

    void convolutionBackward(const LayerSpec& layer, const Values& src, const Values& diffDst, std::size_t first,
                             Values& diffSrc)
    {
        const std::size_t weights = weightAt(layer, src, layer.filters, 0, 0, 0);
        overWindows(layer, diffDst, [&](int i, int o, int oy, int ox, int ky, int kx, int y, int x) {
            const double diff = diffDst.v[diffDst.at(i, o, oy, ox)];
            if (ky == 0 && kx == 0 && hasBias(layer)) {
                m_gradient[first + weights + std::size_t(o)] += diff;
            }
            for (int c = 0; c < src.shape.channels && src.holds(y, x); ++c) {
                const std::size_t weight = first + weightAt(layer, src, o, c, ky, kx);
                m_gradient[weight] += diff * src.v[src.at(i, c, y, x)];
                diffSrc.v[src.at(i, c, y, x)] += diff * m_plain[weight];
            }
        });
    }

    static void subtractMeanBackward(const LayerSpec& layer, const Values& diffDst, Values& diffSrc)
    {
        const std::size_t size = diffDst.shape.size();
        for (std::size_t k = 0; k < diffDst.v.size(); ++k) {
            diffSrc.v[k] += diffDst.v[k];
            for (std::size_t other = k / size * size; other < (k / size + 1) * size; ++other) {
                diffSrc.v[other] -= layer.share * diffDst.v[k] / double(size);
            }
        }
    }

    static void poolBackward(const LayerSpec& layer, const Values& src, const Values& diffDst, Values& diffSrc)
    {
        const Values dst = pool(layer, src);
        std::vector<bool> given(dst.v.size(), false);  // The first of equal maxima gets the gradient.
        overWindows(layer, diffDst, [&](int i, int c, int oy, int ox, int, int, int y, int x) {
            const std::size_t out = dst.at(i, c, oy, ox);
            if (!src.holds(y, x)) {
                return;
            }
            if (layer.kind == LayerKind::averagePool) {
                diffSrc.v[src.at(i, c, y, x)] += diffDst.v[out] / (layer.kernel * layer.kernel);
            } else if (!given[out] && src.v[src.at(i, c, y, x)] == dst.v[out]) {
                given[out] = true;
                diffSrc.v[src.at(i, c, y, x)] += diffDst.v[out];
            }
        });
    }

    std::vector<LayerSpec> m_layers;
    std::vector<double> m_plain;
    std::vector<double> m_gradient;
    std::vector<Values> m_inputs;               ///< of each layer; last: the logits
    std::vector<std::size_t> m_firstParameter;  ///< of each layer
};

}  // namespace gossip::test
