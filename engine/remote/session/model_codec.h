// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"
#include "engine/remote/transport/buffer_pool.h"

namespace gossip::remote {

/// Encodes and decodes model parameters for transmission between nodes. What a protocol has encoded itself is sent as
/// it is.
/// Threading: thread-safe.
class ModelCodec {
public:
    static constexpr std::size_t kSketchSize = 1024;  ///< Number of floats in a sketch.

    ModelCodec(const Scenario& scenario, std::size_t parameterCount);

    /// Returns the size in bytes of the largest valid message body.
    [[nodiscard]] std::size_t maxBodyBytes() const;

    [[nodiscard]] std::string encodeHeader(const RoutedMessage& message) const;
    [[nodiscard]] MessageBody encodeBody(const RoutedMessage& message) const;
    /// Decodes the output of encodeHeader() and encodeBody(). Returns nullopt if they do not form a valid message.
    [[nodiscard]] std::optional<RoutedMessage> decodeMessage(std::string_view header, const MessageBody& body,
                                                             ArrayPool& arrays) const;

    [[nodiscard]] MessageBody encodeValues(std::span<const float> values,
                                           Compression compression = Compression::none) const;
    /// Decodes a whole model that was encoded without compression. Returns nullopt if the body has the wrong size.
    [[nodiscard]] std::optional<FlatArray> decodeModel(const MessageBody& body) const;
    /// Computes a count sketch of a model (Charikar et al. 2002): kSketchSize sums of its parameters with random signs,
    /// which are sent in place of the model. The sketch is linear, so the squared distance of two sketches estimates
    /// that of their models. The relative standard deviation is at most √(2 / kSketchSize) = 4.4 %.
    [[nodiscard]] FlatArray sketch(std::span<const float> values) const;

private:
    void serializeHeader(Archive& archive, RoutedMessage& message) const;
    [[nodiscard]] bool fitsParameterArray(const RoutedMessage& message) const;
    [[nodiscard]] bool isBodyOf(const RoutedMessage& message, const MessageBody& body) const;

    std::size_t m_parameterCount;
    int m_replicas;
    std::span<const HeaderType* const> m_headerTypes;
    std::uint64_t m_seed;
    Compression m_compression;
    transport::BufferPool m_buffers;
};

}  // namespace gossip::remote
