// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/model_codec.h"

#include "engine/core/archive.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>

namespace gossip::remote {

ModelCodec::ModelCodec(const Scenario& scenario, std::shared_ptr<const nn::Net> net)
    : m_net(std::move(net)),
      m_flatSize(m_net ? m_net->flatSize() : std::size_t(scenario.dimension)),
      m_parameters(m_net ? m_net->parameterCount() : m_flatSize),
      m_replicas(scenario.workers.count + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0)),
      m_headerTypes(headerTypesOf(scenario.protocol)),
      m_seed(scenario.seed),
      m_compression(scenario.network.compression),
      m_usesMemoryLayout(findProtocol(scenario.protocol.id)->sendsFragments || m_compression == Compression::int8)
{}

std::uint32_t ModelCodec::layout() const
{
    return m_usesMemoryLayout && m_net ? m_net->layoutChecksum() : 0;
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
    return compression == Compression::none ? bytes : encodeValues(values, compression);
}

void ModelCodec::decodePlain(std::string_view bytes, Compression compression, std::span<float> x) const
{
    if (!m_net) {
        return unpack(bytes, compression, x);
    }
    FlatArray unpacked;
    if (compression != Compression::none) {
        unpacked.resize(m_parameters);
        unpack(bytes, compression, unpacked);
    }
    nn::useOneThread();
    m_net->importPlain(
        {unpacked.empty() ? reinterpret_cast<const float*>(bytes.data()) : unpacked.data(), m_parameters}, x);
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
    return m_usesMemoryLayout ? encodeValues(message.values(), m_compression)
                              : encodeModel(message.values(), m_compression);
}

std::optional<RoutedMessage> ModelCodec::decodeMessage(std::string_view header, const MessageBody& body,
                                                       ArrayPool& arrays) const
{
    RoutedMessage message;
    Archive archive = Archive::forLoading(header);
    serializeHeader(archive, message);
    // The sender's array may be padded differently.
    message.count = m_usesMemoryLayout || message.count == 0 ? message.count : m_flatSize;
    const bool isWhole = message.count == m_flatSize;
    const bool fits = message.count <= m_flatSize && message.offset <= m_flatSize - message.count &&
                      (isWhole || message.content != MessageContent::model);
    const std::size_t values = isWhole && !m_usesMemoryLayout ? m_parameters : message.count;
    const bool isEncoded = message.content == MessageContent::encoded;
    const bool hasItsBody = isEncoded ? values == 0 && body && body->size() <= maxBodyBytes()
                                      : (body ? body->size() : 0) == wireBytes(values, m_compression);
    if (!archive.end() || !fits || message.weight.value() > m_replicas || !hasItsBody) {
        return std::nullopt;
    }
    if (isEncoded) {  // The protocol validates the code. A copy does not keep the transport's large buffer in use.
        message.code = std::make_shared<const std::string>(*body);
    }
    if (values > 0) {
        message.parameters = arrays.acquire();
        const auto carried = message.rawValues().first(message.count);
        m_usesMemoryLayout ? unpack(*body, m_compression, carried) : decodePlain(*body, m_compression, carried);
    }
    return message;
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
    FlatArray values(m_parameters);
    unpack(*encodeModel(x), Compression::none, values);
    FlatArray sums(kSketchSize, 0.0F);
    RandomStream random(m_seed, RandomPurpose::noise,
                        std::uint32_t(m_replicas));  // This stream index belongs to no replica.
    for (std::size_t first = 0; first < values.size(); first += kSketchSize) {
        const std::size_t rotation = random.below(kSketchSize);
        std::uint32_t signs = 0;
        for (std::size_t i = first; i < std::min(values.size(), first + kSketchSize); ++i) {
            signs = i % 32 == 0 ? random() : signs >> 1U;
            sums[(i + rotation) % kSketchSize] += (float(signs & 1U) * 2.0F - 1.0F) * values[i];
        }
    }
    return sums;
}

}  // namespace gossip::remote
