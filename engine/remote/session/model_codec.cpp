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

}  // namespace

ModelCodec::ModelCodec(const Scenario& scenario, std::size_t parameterCount)
    : m_parameterCount(parameterCount),
      m_replicas(countReplicasOf(scenario)),
      m_headerTypes(headerTypesOf(scenario.protocol)),
      m_seed(scenario.seed),
      m_compression(scenario.network.compression)
{}

std::size_t ModelCodec::maxBodyBytes() const
{
    return sizeof(float) * std::max(m_parameterCount, kSketchSize);
}

MessageBody ModelCodec::encodeValues(std::span<const float> values, Compression compression) const
{
    const std::shared_ptr<std::string> bytes = m_buffers.acquire();
    pack(values, compression, *bytes);
    return bytes;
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
    if (message.content == MessageContent::model && archive.flag(message.code != nullptr)) {
        serializeCode(archive, message.code);
    }
}

std::string ModelCodec::encodeHeader(const RoutedMessage& message) const
{
    Archive archive = Archive::forSaving();
    serializeHeader(archive, const_cast<RoutedMessage&>(message));  // Saving only reads, and ignores the bounds.
    return archive.finish();
}

MessageBody ModelCodec::encodeBody(const RoutedMessage& message) const
{
    return message.parameters ? encodeValues(message.values(), m_compression) : message.code;
}

std::optional<RoutedMessage> ModelCodec::decodeMessage(std::string_view header, const MessageBody& body,
                                                       ArrayPool& arrays) const
{
    RoutedMessage message;
    Archive archive = Archive::forLoading(header);
    serializeHeader(archive, message);
    if (!archive.end() || !fitsParameterArray(message) || message.weight.value() > m_replicas ||
        !isBodyOf(message, body)) {
        return std::nullopt;
    }
    if (message.content == MessageContent::encoded) {
        // The protocol validates the code. A copy does not keep the transport's large buffer in use.
        message.code = std::make_shared<const std::string>(*body);
    }
    if (message.count > 0) {
        message.parameters = arrays.acquire();
        unpack(*body, m_compression, message.rawValues().first(message.count));
    }
    return message;
}

/// Returns true if the values of \p message lie within the parameter array. A model must fill it.
bool ModelCodec::fitsParameterArray(const RoutedMessage& message) const
{
    if (message.content == MessageContent::model && message.count != m_parameterCount) {
        return false;
    }
    return message.count <= m_parameterCount && message.offset <= m_parameterCount - message.count;
}

/// Returns true if \p body has the size that the header of \p message calls for.
bool ModelCodec::isBodyOf(const RoutedMessage& message, const MessageBody& body) const
{
    if (message.content == MessageContent::encoded) {
        return message.count == 0 && body && body->size() <= maxBodyBytes();
    }
    const std::size_t bodyBytes = body ? body->size() : 0;
    return bodyBytes == wireBytes(message.count, m_compression);
}

std::optional<FlatArray> ModelCodec::decodeModel(const MessageBody& body) const
{
    if (!body || body->size() != sizeof(float) * m_parameterCount) {
        return std::nullopt;
    }
    FlatArray x(m_parameterCount);
    unpack(*body, Compression::none, x);
    return x;
}

FlatArray ModelCodec::sketch(std::span<const float> values) const
{
    constexpr std::size_t kSignsPerDraw = 32;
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
