// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/model_codec.h"

#include "engine/core/archive.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>

namespace gossip::remote {

namespace {

int countReplicasOf(const Scenario& scenario)
{
    const bool hasServer = findProtocol(scenario.protocol.id)->hasServer;
    return hasServer ? scenario.workers.count + 1 : scenario.workers.count;
}

/// A workload without a network has a plain vector of parameters.
std::size_t countParametersOf(const nn::Net* net, const Scenario& scenario)
{
    return net != nullptr ? net->parameterCount() : std::size_t(scenario.dimension);
}

}  // namespace

ModelCodec::ModelCodec(const Scenario& scenario, std::shared_ptr<const nn::Net> net)
    : m_net(std::move(net)),
      m_flatSize(m_net ? m_net->flatSize() : std::size_t(scenario.dimension)),
      m_parameters(countParametersOf(m_net.get(), scenario)),
      m_replicas(countReplicasOf(scenario)),
      m_headerTypes(headerTypesOf(scenario.protocol)),
      m_seed(scenario.seed),
      m_compression(scenario.network.compression),
      m_usesMemoryLayout(findProtocol(scenario.protocol.id)->sendsFragments || m_compression == Compression::int8)
{}

std::uint32_t ModelCodec::layout() const
{
    if (!m_usesMemoryLayout || !m_net) {
        return 0;
    }
    return m_net->layoutChecksum();
}

std::size_t ModelCodec::maxBodyBytes() const
{
    return sizeof(float) * std::max(m_flatSize, kSketchSize);
}

MessageBody ModelCodec::encodeValues(std::span<const float> values, Compression compression) const
{
    const std::shared_ptr<std::string> bytes = m_buffers.acquire();
    pack(values, compression, *bytes);
    return bytes;
}

MessageBody ModelCodec::encodeModel(std::span<const float> x, Compression compression) const
{
    if (!m_net) {
        return encodeValues(x, compression);
    }
    const std::shared_ptr<std::string> bytes = m_buffers.acquire();
    bytes->resize(sizeof(float) * m_parameters);
    const std::span values(reinterpret_cast<float*>(bytes->data()), m_parameters);
    nn::useOneThread();
    m_net->exportPlain(x, values);
    if (compression == Compression::none) {
        return bytes;
    }
    return encodeValues(values, compression);
}

void ModelCodec::decodePlain(std::string_view bytes, Compression compression, std::span<float> x) const
{
    if (!m_net) {
        unpack(bytes, compression, x);
        return;
    }
    const auto* values = reinterpret_cast<const float*>(bytes.data());
    FlatArray unpacked;
    if (compression != Compression::none) {
        unpacked.resize(m_parameters);
        unpack(bytes, compression, unpacked);
        values = unpacked.data();
    }
    nn::useOneThread();
    m_net->importPlain({values, m_parameters}, x);
}

/// Saves or loads the fields of a RoutedMessage that its receiver needs.
void ModelCodec::serializeHeader(Archive& archive, RoutedMessage& message) const
{
    archive.setReplicaCount(m_replicas);
    archive.setHeaderTypes(m_headerTypes);
    archive.replica(message.from);
    archive.replica(message.to);
    archive(message.offset, message.count, message.weight, message.header);
    archive.enumeration(message.content, MessageContent::stateRequest);
    archive.enumeration(message.mergePolicy, MergePolicy::bySum);
    archive.bounded(message.senderStep, 0, kMaxReportedSteps);
    archive(message.id, message.sentS, message.attempts);
    serializeMembership(archive, message.members);
}

std::string ModelCodec::encodeHeader(const RoutedMessage& message) const
{
    Archive archive = Archive::forSaving();
    serializeHeader(archive, const_cast<RoutedMessage&>(message));  // Saving only reads, and ignores the bounds.
    return archive.finish();
}

MessageBody ModelCodec::encodeBody(const RoutedMessage& message) const
{
    if (!message.parameters) {
        return message.code;
    }
    if (m_usesMemoryLayout) {
        return encodeValues(message.values(), m_compression);
    }
    return encodeModel(message.values(), m_compression);
}

std::optional<RoutedMessage> ModelCodec::decodeMessage(std::string_view header, const MessageBody& body,
                                                       ArrayPool& arrays) const
{
    RoutedMessage message;
    Archive archive = Archive::forLoading(header);
    serializeHeader(archive, message);
    if (!m_usesMemoryLayout && message.count != 0) {
        message.count = m_flatSize;  // The sender's array may be padded differently.
    }
    if (!archive.end() || !fitsParameterArray(message) || message.weight.value() > m_replicas ||
        !isBodyOf(message, body)) {
        return std::nullopt;
    }
    if (message.content == MessageContent::encoded) {
        // The protocol validates the code. A copy does not keep the transport's large buffer in use.
        message.code = std::make_shared<const std::string>(*body);
    }
    if (valuesOnWire(message) > 0) {
        message.parameters = arrays.acquire();
        const auto carried = message.rawValues().first(message.count);
        if (m_usesMemoryLayout) {
            unpack(*body, m_compression, carried);
        } else {
            decodePlain(*body, m_compression, carried);
        }
    }
    return message;
}

/// Returns true if the values of \p message lie within the parameter array. A model must fill it.
bool ModelCodec::fitsParameterArray(const RoutedMessage& message) const
{
    if (message.content == MessageContent::model && message.count != m_flatSize) {
        return false;
    }
    return message.count <= m_flatSize && message.offset <= m_flatSize - message.count;
}

/// Plain tensors are sent without the padding of the parameter array.
std::size_t ModelCodec::valuesOnWire(const RoutedMessage& message) const
{
    const bool isPlain = !m_usesMemoryLayout && message.count == m_flatSize;
    return isPlain ? m_parameters : message.count;
}

/// Returns true if \p body has the size that the header of \p message calls for.
bool ModelCodec::isBodyOf(const RoutedMessage& message, const MessageBody& body) const
{
    const std::size_t values = valuesOnWire(message);
    if (message.content == MessageContent::encoded) {
        return values == 0 && body && body->size() <= maxBodyBytes();
    }
    const std::size_t bodyBytes = body ? body->size() : 0;
    return bodyBytes == wireBytes(values, m_compression);
}

std::optional<FlatArray> ModelCodec::decodeModel(const MessageBody& body) const
{
    if (!body || body->size() != sizeof(float) * m_parameters) {
        return std::nullopt;
    }
    FlatArray x(m_flatSize);
    decodePlain(*body, Compression::none, x);
    return x;
}

FlatArray ModelCodec::sketch(std::span<const float> x) const
{
    constexpr std::size_t kSignsPerDraw = 32;
    FlatArray values(m_parameters);
    unpack(*encodeModel(x), Compression::none, values);
    FlatArray sums(kSketchSize, 0.0F);
    // Each block of kSketchSize values is rotated at random, and each value is added with a random sign. All processes
    // draw the same numbers, from a stream that belongs to no replica.
    RandomStream random(m_seed, RandomPurpose::noise, std::uint32_t(m_replicas));
    for (std::size_t first = 0; first < values.size(); first += kSketchSize) {
        const std::size_t rotation = random.below(kSketchSize);
        std::uint32_t signs = 0;
        for (std::size_t i = first; i < std::min(values.size(), first + kSketchSize); ++i) {
            if (i % kSignsPerDraw == 0) {
                signs = random();
            }
            const float sign = float(signs & 1U) * 2.0F - 1.0F;
            signs >>= 1U;
            sums[(i + rotation) % kSketchSize] += sign * values[i];
        }
    }
    return sums;
}

}  // namespace gossip::remote
