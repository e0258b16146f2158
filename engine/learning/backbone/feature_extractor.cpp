// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/bilinear.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/onednn.h"

#include <array>
#include <cmath>
#include <memory>
#include <numeric>
#include <span>

namespace gossip {

namespace {

/// The activations of one image on its way through the blocks. All matrices have one row per token.
class Transformer {
public:
    Transformer(std::vector<float> positions, int width)
        : m_width(width),
          m_count(int(positions.size()) / width),
          m_tokens(std::move(positions)),
          m_normalized(m_tokens.size())
    {}

    void embed(const Backbone::Dense& layer, const std::vector<float>& pixels)
    {
        addProduct(layer, pixels, std::span(m_tokens).subspan(std::size_t(m_width)));
    }

    void runBlock(std::span<const Backbone::Dense> layers)
    {
        normalize();
        for (const auto role : {Backbone::query, Backbone::key, Backbone::value}) {
            m_attention[role].assign(m_tokens.size(), 0.0F);
            addProduct(layers[role], m_normalized, m_attention[role]);
        }
        auto& [queries, keys, values] = m_attention;
        m_hidden.resize(std::size_t(m_count * m_count));
        for (int first = 0; first < m_width; first += Backbone::kHeadWidth) {
            dnnl::sgemm('N', 'T', m_count, m_count, Backbone::kHeadWidth, 1.0F, queries.data() + first, m_width,
                        keys.data() + first, m_width, 0.0F, m_hidden.data(), m_count);
            activate<dnnl::softmax_forward>(dnnl::algorithm::softmax_accurate, 1);
            // The head's output replaces its queries.
            dnnl::sgemm('N', 'N', m_count, Backbone::kHeadWidth, m_count, 1.0F, m_hidden.data(), m_count,
                        values.data() + first, m_width, 0.0F, queries.data() + first, m_width);
        }
        addProduct(layers[Backbone::projection], queries, m_tokens);

        m_hidden.assign(4 * m_tokens.size(), 0.0F);
        addProduct(layers[Backbone::expansion], normalize(), m_hidden);
        activate<dnnl::eltwise_forward>(dnnl::algorithm::eltwise_gelu_erf);
        addProduct(layers[Backbone::contraction], m_hidden, m_tokens);
    }

    /// Returns the tokens with a mean of 0 and a variance of 1 each.
    const std::vector<float>& normalize()
    {
        for (auto in = m_tokens.begin(), out = m_normalized.begin(); in != m_tokens.end();
             in += m_width, out += m_width) {
            const float mean = std::reduce(in, in + m_width) / float(m_width);
            std::transform(in, in + m_width, out, [mean](float value) { return value - mean; });
            const float variance = std::transform_reduce(out, out + m_width, out, 0.0F) / float(m_width);
            const float scale = 1.0F / std::sqrt(variance + Backbone::kEpsilon);
            std::transform(out, out + m_width, out, [scale](float value) { return value * scale; });
        }
        return m_normalized;
    }

private:
    static void addProduct(const Backbone::Dense& layer, std::span<const float> in, std::span<float> out)
    {
        dnnl::sgemm('N', 'N', std::ssize(out) / layer.outputs, layer.outputs, layer.inputs, 1.0F, in.data(),
                    layer.inputs, layer.weights.data(), layer.outputs, 1.0F, out.data(), layer.outputs);
        for (auto row = out.begin(); row != out.end(); row += layer.outputs) {
            std::transform(layer.biases.begin(), layer.biases.end(), row, row, std::plus());
        }
    }

    /// Applies a primitive to m_hidden in place. oneDNN caches the primitives that it has compiled.
    template <class Primitive>
    void activate(dnnl::algorithm algorithm, auto... axis)
    {
        const nn::Layout layout({m_count, std::ssize(m_hidden) / m_count}, nn::Type::f32, dnnl::memory::format_tag::ab);
        const dnnl::memory hidden(layout, m_engine, m_hidden.data());
        Primitive(nn::describe<Primitive>(m_engine, {}, dnnl::prop_kind::forward_inference, algorithm, layout, layout,
                                          axis...))
            .execute(m_stream, {{DNNL_ARG_SRC, hidden}, {DNNL_ARG_DST, hidden}});
        m_stream.wait();
    }

    dnnl::engine m_engine{dnnl::engine::kind::cpu, 0};
    dnnl::stream m_stream{m_engine};
    int m_width;
    int m_count;
    std::vector<float> m_tokens;
    std::vector<float> m_normalized;
    std::array<std::vector<float>, 3> m_attention;
    std::vector<float> m_hidden;
};

}  // namespace

FeatureExtractor::FeatureExtractor(BackbonePtr backbone, const ImageShape& images)
    : m_backbone(std::move(backbone)),
      m_images(images),
      m_features(m_backbone->featureShape(images)),
      m_positions(m_backbone->positions(images))
{}

/// Returns the standardized pixels, by patch, channel, row and column.
std::vector<float> FeatureExtractor::patchPixels(std::span<const std::uint8_t> image) const
{
    constexpr int kSide = Backbone::kPatchSide;
    const ImageShape resized{3, kSide * m_features.height, kSide * m_features.width};
    std::vector<float> pixels;
    for (int patch = 0; patch < m_features.height * m_features.width; ++patch) {
        for (std::size_t channel = 0; channel < 3; ++channel) {
            const std::uint8_t* plane = &image[m_images.channels == 1 ? 0 : channel * image.size() / 3];
            for (int i = 0; i < kSide * kSide; ++i) {
                const float pixel = resizedPixel(plane, m_images, resized, patch / m_features.width * kSide + i / kSide,
                                                 patch % m_features.width * kSide + i % kSide);
                pixels.push_back((pixel - kBackboneMean[channel]) / kBackboneDeviation[channel]);
            }
        }
    }
    return pixels;
}

PatchFeatures FeatureExtractor::extract(std::span<const std::uint8_t> image) const
{
    nn::useOneThread();
    const auto width = std::size_t(m_backbone->grid.channels);
    const auto features = std::size_t(m_features.channels);
    const std::size_t patches = m_features.size() / features;
    const std::shared_ptr<char> storage(new char[storageBytes()](), std::default_delete<char[]>());
    auto* moments = reinterpret_cast<float*>(storage.get());
    auto* values = reinterpret_cast<std::int16_t*>(moments + 2 * features);

    const std::vector<Backbone::Dense> layers = m_backbone->layers();
    Transformer transformer(m_positions, int(width));
    transformer.embed(layers.front(), patchPixels(image));
    for (std::size_t tap = 0, block = 0; tap < Backbone::kTaps.size(); ++tap) {
        for (; int(block) < Backbone::kTaps[tap]; ++block) {
            transformer.runBlock(std::span(layers).subspan(1 + block * Backbone::roleCount));
        }
        const float* value = transformer.normalize().data() + width;  // The class token is not used.
        for (std::size_t patch = 0; patch < patches; ++patch) {
            for (std::size_t i = tap * width; i < (tap + 1) * width; ++i, ++value) {
                values[patch * features + i] = std::int16_t(std::lrint(*value / PatchFeatures::kUnit));
                moments[i] += *value / float(patches);
                moments[features + i] += *value * *value / float(patches);
            }
        }
    }
    return featuresIn(storage);
}

std::size_t FeatureExtractor::storageBytes() const
{
    return 2 * sizeof(float) * std::size_t(m_features.channels) + sizeof(std::int16_t) * m_features.size();
}

PatchFeatures FeatureExtractor::featuresIn(std::shared_ptr<const char> storage) const
{
    const std::span moments(reinterpret_cast<const float*>(storage.get()), 2 * std::size_t(m_features.channels));
    return {std::move(storage),
            moments,
            {reinterpret_cast<const std::int16_t*>(moments.data() + moments.size()), m_features.size()}};
}

}  // namespace gossip
