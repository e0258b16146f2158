// SPDX-License-Identifier: GPL-3.0-or-later
// Format (https://github.com/huggingface/safetensors, "Format"): the header length (64 bits, little-endian), the JSON
// header, and then the values of all tensors.
#include "engine/learning/nn/weights.h"

#include "engine/core/little_endian.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <utility>

namespace gossip::nn {
namespace {

/// A parsed JSON document can take sixty times as much memory as its text.
constexpr std::size_t kMaxSafetensorsHeaderBytes = std::size_t{8} << 20U;
constexpr std::size_t kMaxStoredDims = 8;
constexpr double kBatchNormEpsilon = 1e-5;  // PyTorch's default.

std::string shownTensorName(const std::string& name)
{
    constexpr std::size_t kMaxLength = 80;
    return truncateForDisplay(name, kMaxLength);
}

/// Decodes an IEEE 754 binary16 number, which has a sign bit, 5 bits of exponent and 10 bits of fraction.
float decodeHalf(std::uint64_t bits)
{
    const auto exponent = int((bits >> 10U) & 31U);
    const auto fraction = float(bits & 1023U);
    float magnitude = 0.0F;
    if (exponent == 0) {
        magnitude = std::ldexp(fraction, -24);  // The number is subnormal.
    } else if (exponent < 31) {
        magnitude = std::ldexp(1024.0F + fraction, exponent - 25);  // The bias is 15, and the fraction has 10 bits.
    } else {
        magnitude = fraction > 0.0F ? std::numeric_limits<float>::quiet_NaN() : std::numeric_limits<float>::infinity();
    }
    return (bits & 0x8000U) != 0 ? -magnitude : magnitude;
}

struct StoredFloatType {
    std::size_t bytes;
    float (*decode)(std::uint64_t bits);
};

std::optional<StoredFloatType> storedFloatType(const std::string& dtype)
{
    static const std::map<std::string, StoredFloatType> types{
        {"F16", {2, decodeHalf}},
        {"BF16", {2, [](std::uint64_t bits) { return std::bit_cast<float>(std::uint32_t(bits << 16U)); }}},
        {"F32", {4, [](std::uint64_t bits) { return std::bit_cast<float>(std::uint32_t(bits)); }}},
        {"F64", {8, [](std::uint64_t bits) { return float(std::bit_cast<double>(bits)); }}}};
    const auto found = types.find(dtype);
    if (found == types.end()) {
        return std::nullopt;
    }
    return found->second;
}

/// A tensor as the header describes it.
struct TensorEntry {
    std::string name;
    StoredFloatType type;
    std::vector<int> dims = {};
    std::size_t begin = 0;  ///< In bytes, from the end of the header.
    std::size_t end = 0;
};

/// Reads the shape and the range into \p entry. Returns false unless they agree and lie within \p dataBytes.
bool readExtent(const nlohmann::json& json, std::size_t dataBytes, TensorEntry& entry)
{
    const auto areAtMost = [](const nlohmann::json& list, std::size_t limit) {
        return list.is_array() && std::all_of(list.begin(), list.end(), [&](const nlohmann::json& number) {
                   return number.is_number_unsigned() && number.get<std::uint64_t>() <= limit;
               });
    };
    const nlohmann::json& shape = json.at("shape");
    const nlohmann::json& offsets = json.at("data_offsets");
    const bool isShapeValid = areAtMost(shape, std::numeric_limits<int>::max()) && shape.size() <= kMaxStoredDims;
    const bool areOffsetsValid = areAtMost(offsets, dataBytes) && offsets.size() == 2;
    if (!isShapeValid || !areOffsetsValid) {
        return false;
    }
    shape.get_to(entry.dims);
    offsets[0].get_to(entry.begin);
    offsets[1].get_to(entry.end);
    auto bytes = double(entry.type.bytes);  // A double cannot overflow here, and it is exact for any file size.
    for (const int side : entry.dims) {
        bytes *= side;
    }
    return bytes == double(entry.end) - double(entry.begin);
}

Error damagedSafetensors(const std::string& source)
{
    return error(GOSSIP_TEXT("%1 is not a safetensors file, or it is damaged. In PyTorch, save the weights with "
                             "safetensors.torch.save_file()."),
                 {source});
}

/// Returns the floating-point tensors in the order of their values, which do not overlap.
Result<std::vector<TensorEntry>> tensorEntries(const nlohmann::json& header, std::size_t dataBytes,
                                               const std::string& source)
{
    std::vector<TensorEntry> entries;
    for (const auto& item : header.items()) {
        const auto dtype = item.value().at("dtype").get<std::string>();
        if (dtype.starts_with('I') || dtype.starts_with('U') || dtype == "BOOL") {
            continue;
        }
        const std::optional<StoredFloatType> type = storedFloatType(dtype);
        if (!type) {
            return error(
                GOSSIP_TEXT("%1: the tensor %2 has the unsupported type %3. Save it as F32, F16, BF16 or F64."),
                {source, shownTensorName(item.key()), shownTensorName(dtype)});
        }
        entries.push_back({item.key(), *type});
        if (!readExtent(item.value(), dataBytes, entries.back())) {
            return damagedSafetensors(source);
        }
    }
    std::ranges::sort(entries, {}, [](const TensorEntry& entry) { return std::pair(entry.begin, entry.end); });
    // Tensors that share their bytes would let a small file claim any amount of memory.
    const auto overlap = [](const TensorEntry& a, const TensorEntry& b) { return a.end > b.begin; };
    if (std::ranges::adjacent_find(entries, overlap) != entries.end()) {
        return damagedSafetensors(source);
    }
    return entries;
}

/// Returns the length of what wrappers such as DataParallel ("module.") have put before all names. Each name keeps its
/// last two parts, the layer and the tensor.
std::size_t wrapperPrefixLength(const std::vector<TensorEntry>& entries)
{
    if (entries.empty()) {
        return 0;
    }
    std::string_view shared = entries.front().name;
    for (const TensorEntry& entry : entries) {
        const std::size_t lastDot = entry.name.rfind('.');
        const std::string_view layer(entry.name.data(), lastDot == std::string::npos ? 0 : lastDot);
        shared = shared.substr(0, std::size_t(std::ranges::mismatch(shared, layer).in1 - shared.begin()));
    }
    const std::size_t end = shared.rfind('.');
    return end == std::string_view::npos ? 0 : end + 1;
}

std::string formatDims(const std::vector<int>& dims)
{
    std::vector<std::string> sides;
    for (const int side : dims) {
        sides.push_back(std::to_string(side));
    }
    return "[" + commaSeparated(sides) + "]";
}

/// The scheme by which a file names the tensors of each layer.
class StoredNames {
public:
    StoredNames(const StoredWeights& stored, const std::vector<LayerSpec>& layers)
    {
        const auto startsWithLayer = [](const auto& tensor) { return tensor.first.starts_with("layer"); };
        if (std::ranges::any_of(stored.tensors, startsWithLayer)) {
            m_stem = "layer";
        }
        const auto hasWeight = [&](std::size_t index) {
            return stored.tensors.contains(m_stem + std::to_string(index) + ".weight");
        };
        // resolveModel() inserts a flatten layer, which a torch.nn.Sequential for a table does not have.
        const bool lacksFlatten = !hasWeight(layers.size() - 1) && hasWeight(layers.size() - 2);
        if (lacksFlatten) {
            const auto flatten = std::ranges::find(layers, LayerKind::flatten, &LayerSpec::kind);
            m_uncountedLayer = std::size_t(flatten - layers.begin());
        }
    }

    /// Returns the start of the stored names of a layer's tensors, such as "layer3." or "3.".
    [[nodiscard]] std::string prefixOf(std::size_t index) const
    {
        const bool isShifted = m_uncountedLayer && index > *m_uncountedLayer;
        const std::size_t storedIndex = isShifted ? index - 1 : index;
        return m_stem + std::to_string(storedIndex) + ".";
    }

private:
    std::string m_stem;                           ///< The text before the index.
    std::optional<std::size_t> m_uncountedLayer;  ///< The layer that the stored indices leave out.
};

/// Hands out the stored tensors by name, and keeps track of those that nothing has asked for.
class TensorSupply {
public:
    TensorSupply(const StoredWeights& stored, std::string source) : m_source(std::move(source))
    {
        for (const auto& [name, tensor] : stored.tensors) {
            m_unused[name] = &tensor;
        }
    }

    [[nodiscard]] bool has(const std::string& name) const { return m_unused.contains(name); }

    Result<std::span<const float>> take(const std::string& name, const std::vector<int>& dims)
    {
        if (!has(name)) {
            return error(GOSSIP_TEXT("%1 has no tensor %2, which the model needs with the shape %3. Tensors must be "
                                     "named by their layer's index, as in a torch.nn.Sequential."),
                         {m_source, name, formatDims(dims)});
        }
        const StoredTensor& tensor = *m_unused.extract(name).mapped();
        if (tensor.dims != dims) {
            return error(GOSSIP_TEXT("%1: the tensor %2 has the shape %3, but the model needs %4. Use the layers and "
                                     "the input size that the weights were trained with."),
                         {m_source, name, formatDims(tensor.dims), formatDims(dims)});
        }
        GOSSIP_TRY(checkFinite(tensor.values, name));
        return std::span<const float>(tensor.values);
    }

    /// Folds the batch normalization whose names start with \p prefix into a convolution, if it is stored.
    Result<void> fold(const std::string& prefix, std::span<float> weights, std::span<float> bias)
    {
        if (!has(prefix + "weight") && !has(prefix + "running_mean")) {
            return {};
        }
        const std::vector<int> dims{int(bias.size())};
        GOSSIP_TRY_ASSIGN(const std::span<const float> gamma, take(prefix + "weight", dims));
        GOSSIP_TRY_ASSIGN(const std::span<const float> beta, take(prefix + "bias", dims));
        GOSSIP_TRY_ASSIGN(const std::span<const float> mean, take(prefix + "running_mean", dims));
        GOSSIP_TRY_ASSIGN(const std::span<const float> variance, take(prefix + "running_var", dims));
        const std::size_t perFilter = weights.size() / bias.size();
        for (std::size_t filter = 0; filter < bias.size(); ++filter) {
            const double scale = double(gamma[filter]) / std::sqrt(double(variance[filter]) + kBatchNormEpsilon);
            for (float& weight : weights.subspan(filter * perFilter, perFilter)) {
                weight = float(scale * double(weight));
            }
            bias[filter] = float(double(beta[filter]) + scale * (double(bias[filter]) - double(mean[filter])));
        }
        GOSSIP_TRY(checkFinite(weights, prefix + "running_var"));
        return checkFinite(bias, prefix + "running_mean");
    }

    [[nodiscard]] Result<void> checkAllTaken() const
    {
        if (m_unused.empty()) {
            return {};
        }
        return error(GOSSIP_TEXT("%1: the tensor %2 belongs to no layer of the model. Use the layers that the weights "
                                 "were trained with."),
                     {m_source, shownTensorName(m_unused.begin()->first)});
    }

private:
    [[nodiscard]] Result<void> checkFinite(std::span<const float> values, const std::string& name) const
    {
        if (std::ranges::all_of(values, [](float value) { return std::isfinite(value); })) {
            return {};
        }
        return error(GOSSIP_TEXT("%1: the tensor %2 has invalid values, such as NaN or infinity. Use weights from "
                                 "before the training diverged."),
                     {m_source, name});
    }

    std::string m_source;
    std::map<std::string, const StoredTensor*> m_unused;
};

/// Returns the prefix of the batch normalization that may be folded into a convolution of layer \p index, if \p part
/// names the bias of such a convolution.
std::optional<std::string> normalizationAfterBias(const StoredNames& names, const std::vector<LayerSpec>& layers,
                                                  std::size_t index, const std::string& part)
{
    // The biases of a residual block's convolutions, each with the normalization that follows it in torchvision.
    static const std::map<std::string, std::string> blockNormalizations{
        {"conv1.bias", "bn1."}, {"conv2.bias", "bn2."}, {"downsample.0.bias", "downsample.1."}};
    if (blockNormalizations.contains(part)) {
        return names.prefixOf(index) + blockNormalizations.at(part);
    }
    const bool isConvolutionBias = layers[index].kind == LayerKind::convolution && part == "bias";
    const bool isNormalized = index + 1 < layers.size() && layers[index + 1].kind == LayerKind::frozenBatchNorm;
    if (isConvolutionBias && isNormalized) {
        return names.prefixOf(index + 1);
    }
    return std::nullopt;
}

}  // namespace

Result<StoredWeights> parseSafetensors(std::string_view bytes, const std::string& source)
{
    constexpr std::size_t kLengthBytes = 8;
    const std::uint64_t headerBytes = fromLittleEndian(bytes, 0, kLengthBytes);
    if (headerBytes > kMaxSafetensorsHeaderBytes || kLengthBytes + headerBytes > bytes.size()) {
        return damagedSafetensors(source);
    }
    const std::string_view data = bytes.substr(kLengthBytes + headerBytes);
    try {
        nlohmann::json header = nlohmann::json::parse(bytes.substr(kLengthBytes, headerBytes));
        StoredWeights stored;
        if (header.contains("__metadata__") && !header["__metadata__"].is_null()) {
            header["__metadata__"].get_to(stored.metadata);
        }
        header.erase("__metadata__");  // This throws unless the header is an object.
        GOSSIP_TRY_ASSIGN(const std::vector<TensorEntry> entries, tensorEntries(header, data.size(), source));
        const std::size_t prefixLength = wrapperPrefixLength(entries);
        for (const TensorEntry& entry : entries) {
            const std::size_t width = entry.type.bytes;
            std::vector<float> values((entry.end - entry.begin) / width);
            for (std::size_t i = 0; i < values.size(); ++i) {
                values[i] = entry.type.decode(fromLittleEndian(data, entry.begin + i * width, width));
            }
            stored.tensors[entry.name.substr(prefixLength)] = {entry.dims, std::move(values)};
        }
        return stored;
    } catch (const nlohmann::json::exception&) {
        return damagedSafetensors(source);
    }
}

int storedOutputCount(const StoredWeights& stored, const std::vector<LayerSpec>& layers)
{
    const std::string name = StoredNames(stored, layers).prefixOf(layers.size() - 1) + "weight";
    const auto found = stored.tensors.find(name);
    if (found == stored.tensors.end() || found->second.dims.size() != 2) {
        return 0;
    }
    return found->second.dims[0];
}

Result<std::vector<float>> importWeights(const StoredWeights& stored, const std::vector<LayerSpec>& layers,
                                         const std::vector<LayerShape>& shapes, const std::string& source)
{
    const StoredNames names(stored, layers);
    TensorSupply supply(stored, source);
    std::vector<float> plain;
    std::size_t previous = 0;  // Where the previous tensor starts. Before a bias, it holds the weights.
    for (std::size_t i = 0; i < layers.size(); ++i) {
        const bool isConvolutionOrLinear =
            layers[i].kind == LayerKind::convolution || layers[i].kind == LayerKind::linear;
        for (const ParameterShape& parameter : shapes[i].parameters) {
            const std::string part = parameter.name.substr(parameter.name.find('.') + 1);
            const std::string storedName = names.prefixOf(i) + part;
            const std::optional<std::string> normalization = normalizationAfterBias(names, layers, i, part);
            const bool isOptionalBias = normalization.has_value() || (isConvolutionOrLinear && part == "bias");
            const std::size_t start = plain.size();
            if (isOptionalBias && !supply.has(storedName)) {
                plain.resize(start + parameter.count());
            } else {
                GOSSIP_TRY_ASSIGN(const std::span<const float> values, supply.take(storedName, parameter.dims));
                plain.insert(plain.end(), values.begin(), values.end());
            }
            if (normalization) {
                const std::span<float> weights = std::span(plain).subspan(previous, start - previous);
                const std::span<float> bias = std::span(plain).subspan(start);
                GOSSIP_TRY(supply.fold(*normalization, weights, bias));
            }
            previous = start;
        }
    }
    GOSSIP_TRY(supply.checkAllTaken());
    return plain;
}

}  // namespace gossip::nn
