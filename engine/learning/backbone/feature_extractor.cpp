// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/bilinear.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/onednn.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>
#include <mutex>
#include <span>

namespace gossip {

namespace {

constexpr dnnl::prop_kind kInference = dnnl::prop_kind::forward_inference;

nn::Layout matrixLayout(int rows, int columns, dnnl::memory::format_tag order = dnnl::memory::format_tag::ab)
{
    return {{rows, columns}, nn::Type::f32, order};
}

/// A linear layer whose weights are copied to the layout that oneDNN multiplies fastest.
class PackedLayer {
public:
    /// What happens to the product, in the same pass over the memory. It overwrites the output, is added to it as a
    /// residual connection needs, or overwrites it after passing through GELU.
    enum class Output { stored, added, activated };

    PackedLayer(const Backbone::Dense& layer, int rows, Output output, const dnnl::engine& engine)
    {
        using Order = dnnl::memory::format_tag;
        dnnl::post_ops operations;
        if (output == Output::added) {
            operations.append_sum();
        } else if (output == Output::activated) {
            nn::appendActivation(operations, dnnl::algorithm::eltwise_gelu_erf);
        }
        dnnl::primitive_attr attributes;
        attributes.set_post_ops(operations);
        m_biases = {{{layer.outputs}, nn::Type::f32, Order::a}, engine, const_cast<float*>(layer.biases.data())};
        m_product =
            nn::describe<dnnl::inner_product_forward>(engine, attributes, kInference, matrixLayout(rows, layer.inputs),
                                                      matrixLayout(layer.outputs, layer.inputs, Order::any),
                                                      m_biases.get_desc(), matrixLayout(rows, layer.outputs));
        m_weights = {m_product.weights_desc(), engine};
        dnnl::memory plain(matrixLayout(layer.outputs, layer.inputs, Order::ba), engine,
                           const_cast<float*>(layer.weights.data()));
        dnnl::stream stream(engine);
        dnnl::reorder(plain, m_weights).execute(stream, plain, m_weights);
        stream.wait();
    }

    /// Each call has its own primitive, whose scratchpad belongs to the calling thread. oneDNN caches the code.
    void apply(float* in, float* out, dnnl::stream& stream) const
    {
        dnnl::inner_product_forward(m_product).execute(
            stream, {{DNNL_ARG_SRC, {m_product.src_desc(), stream.get_engine(), in}},
                     {DNNL_ARG_WEIGHTS, m_weights},
                     {DNNL_ARG_BIAS, m_biases},
                     {DNNL_ARG_DST, {m_product.dst_desc(), stream.get_engine(), out}}});
        stream.wait();
    }

private:
    dnnl::inner_product_forward::primitive_desc m_product;
    dnnl::memory m_weights;
    dnnl::memory m_biases;
};

/// The activations of one image on its way through the blocks. All matrices have one row per token.
class Transformer {
public:
    Transformer(const std::vector<float>& positions, int width, const dnnl::engine& engine)
        : m_stream(engine),
          m_width(width),
          m_count(int(positions.size()) / width),
          m_tokens(newMatrix(width))
    {
        std::ranges::copy(positions, m_tokens);
    }

    /// Adds the embedded patches to the positions of all tokens but the first, which is the class token.
    void embed(const PackedLayer& layer, std::vector<float> pixels)
    {
        layer.apply(pixels.data(), m_tokens + m_width, m_stream);
    }

    /// \param layers  Begin with those of the block, in the order of Backbone::Role.
    void runBlock(std::span<const PackedLayer> layers)
    {
        runAttention(layers);
        layers[Backbone::expansion].apply(normalize(), m_hidden, m_stream);
        layers[Backbone::contraction].apply(m_hidden, m_tokens, m_stream);
    }

    /// Returns the tokens with a mean of 0 and a variance of 1 each.
    float* normalize()
    {
        const nn::Layout tokens = matrixLayout(m_count, m_width);
        run<dnnl::layer_normalization_forward>(m_tokens, m_normalized, tokens, tokens, tokens, Backbone::kEpsilon,
                                               dnnl::normalization_flags::none);
        return m_normalized;
    }

private:
    /// Adds the multi-head self-attention of the tokens to them.
    void runAttention(std::span<const PackedLayer> layers)
    {
        normalize();
        for (const auto role : {Backbone::query, Backbone::key, Backbone::value}) {
            layers[role].apply(m_normalized, m_attention[role], m_stream);
        }
        const auto [queries, keys, values] = m_attention;
        const nn::Layout scores = matrixLayout(m_count, m_count);
        for (int first = 0; first < m_width; first += Backbone::kHeadWidth) {
            // Each head computes softmax(Q Kᵀ) V. The factor 1/√(head width) is folded into the query layer.
            dnnl::sgemm('N', 'T', m_count, m_count, Backbone::kHeadWidth, 1.0F, queries + first, m_width, keys + first,
                        m_width, 0.0F, m_hidden, m_count);
            run<dnnl::softmax_forward>(m_hidden, m_hidden, scores, dnnl::algorithm::softmax_accurate, scores, scores,
                                       1);
            // The head's output replaces its queries.
            dnnl::sgemm('N', 'N', m_count, Backbone::kHeadWidth, m_count, 1.0F, m_hidden, m_count, values + first,
                        m_width, 0.0F, queries + first, m_width);
        }
        layers[Backbone::projection].apply(queries, m_tokens, m_stream);
    }

    /// oneDNN aligns the memory to cache lines, which a vector does not.
    float* newMatrix(int columns)
    {
        return static_cast<float*>(
            m_memory.emplace_back(matrixLayout(m_count, columns), m_stream.get_engine()).get_data_handle());
    }

    template <class Primitive>
    void run(float* in, float* out, const nn::Layout& layout, const auto&... settings)
    {
        const dnnl::engine engine = m_stream.get_engine();
        Primitive(nn::describe<Primitive>(engine, {}, kInference, settings...))
            .execute(m_stream, {{DNNL_ARG_SRC, {layout, engine, in}}, {DNNL_ARG_DST, {layout, engine, out}}});
        m_stream.wait();
    }

    dnnl::stream m_stream;
    int m_width;
    int m_count;
    std::vector<dnnl::memory> m_memory;  ///< Owns the matrices below.
    float* m_tokens;
    float* m_normalized = newMatrix(m_width);
    std::array<float*, 3> m_attention{newMatrix(m_width), newMatrix(m_width), newMatrix(m_width)};
    /// Holds one head's scores, tokens × tokens, during the attention, and then the MLP's 4 × width hidden values.
    float* m_hidden = newMatrix(std::max(4 * m_width, m_count));
};

/// Returns the standardized pixels, by patch, channel, row and column.
std::vector<float> patchPixels(std::span<const std::uint8_t> image, const ImageShape& shape, const ImageShape& grid)
{
    constexpr int kSide = Backbone::kPatchSide;
    const ImageShape resized{shape.channels, kSide * grid.height, kSide * grid.width};
    const std::size_t planeStride = shape.channels == 1 ? 0 : image.size() / 3;  // A gray plane is read three times.
    std::vector<float> pixels;
    pixels.reserve(3 * resized.size() / std::size_t(shape.channels));
    for (int patch = 0; patch < grid.height * grid.width; ++patch) {
        for (std::size_t channel = 0; channel < 3; ++channel) {
            const std::uint8_t* plane = &image[channel * planeStride];
            for (int i = 0; i < kSide * kSide; ++i) {
                const int y = patch / grid.width * kSide + i / kSide;
                const int x = patch % grid.width * kSide + i % kSide;
                const float pixel =
                    shape == resized ? plane[y * shape.width + x] : resizedPixel(plane, shape, resized, y, x);
                pixels.push_back((pixel - kBackboneMean[channel]) / kBackboneDeviation[channel]);
            }
        }
    }
    return pixels;
}

}  // namespace

/// The backbone as it is prepared for one shape of images.
class FeatureExtractor::Network {
public:
    Network(BackbonePtr source, const ImageShape& images)
        : backbone(std::move(source)),
          positions(backbone->positions(images))
    {}

    /// Packs the weights on first use, because a study whose features are all cached needs no copy of them.
    std::span<const PackedLayer> layers()
    {
        std::call_once(m_isPacked, [this] { m_layers = packLayers(); });
        return m_layers;
    }

    const BackbonePtr backbone;
    const std::vector<float> positions;
    const dnnl::engine engine{dnnl::engine::kind::cpu, 0};

private:
    [[nodiscard]] std::vector<PackedLayer> packLayers() const
    {
        using enum PackedLayer::Output;
        // In the order of Backbone::Role, the projection and the contraction end the two residual branches, and GELU
        // follows the expansion.
        constexpr std::array kOutputOfRole{stored, stored, stored, added, activated, added};
        const std::vector<Backbone::Dense> plain = backbone->layers();
        const int tokens = int(positions.size()) / backbone->grid.channels;
        std::vector<PackedLayer> packed;
        packed.emplace_back(plain.front(), tokens - 1, added, engine);  // The class token has no patch to embed.
        for (std::size_t i = 1; i < plain.size(); ++i) {
            packed.emplace_back(plain[i], tokens, kOutputOfRole[(i - 1) % Backbone::roleCount], engine);
        }
        return packed;
    }

    std::once_flag m_isPacked;
    std::vector<PackedLayer> m_layers;
};

FeatureExtractor::FeatureExtractor(BackbonePtr backbone, const ImageShape& images)
    : m_images(images),
      m_features(backbone->featureShape(images)),
      m_network(std::make_shared<Network>(std::move(backbone), images))
{}

PatchFeatures FeatureExtractor::extract(std::span<const std::uint8_t> image) const
{
    nn::useOneThread();
    const auto width = std::size_t(m_network->backbone->grid.channels);
    const auto features = std::size_t(m_features.channels);
    const std::size_t patches = m_features.size() / features;
    // The storage holds each feature's mean, then its mean square, and then the quantized patches × features.
    const std::shared_ptr<char> storage(new char[storageBytes()](), std::default_delete<char[]>());
    auto* moments = reinterpret_cast<float*>(storage.get());
    auto* values = reinterpret_cast<std::int16_t*>(moments + 2 * features);

    const std::span<const PackedLayer> layers = m_network->layers();
    Transformer transformer(m_network->positions, int(width), m_network->engine);
    transformer.embed(layers.front(), patchPixels(image, m_images, m_features));
    std::size_t block = 0;
    for (std::size_t tap = 0; tap < Backbone::kTaps.size(); ++tap) {
        for (; int(block) < Backbone::kTaps[tap]; ++block) {
            transformer.runBlock(layers.subspan(1 + block * Backbone::roleCount));
        }
        const float* value = transformer.normalize() + width;  // The class token is not used.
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
    const std::span values(reinterpret_cast<const std::int16_t*>(moments.data() + moments.size()), m_features.size());
    return {std::move(storage), moments, values};
}

}  // namespace gossip
