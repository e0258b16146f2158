// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/net.h"
#include "engine/remote/session/wire_messages.h"
#include "engine/remote/transport/buffer_pool.h"

namespace gossip::remote {

/// Encodes and decodes model parameters for transmission between nodes. Whole models are sent as plain tensors, whose
/// layout is the same on every processor. Slices of the parameter array and int8 blocks are sent in their in-memory
/// layout, and what a protocol has encoded itself is sent as it is.
/// Threading: thread-safe.
class ModelCodec {
public:
    static constexpr std::size_t kSketchSize = 1024;  ///< Number of floats in a sketch.

    /// \param net  The network, or null for workloads that have none.
    ModelCodec(const Scenario& scenario, std::shared_ptr<const nn::Net> net);

    /// Returns the checksum of the in-memory parameter layout, or 0 if the layout does not matter; see
    /// DatasetProfile::layout.
    [[nodiscard]] std::uint32_t layout() const;
    /// Returns the size in bytes of the largest valid message body.
    [[nodiscard]] std::size_t maxBodyBytes() const;

    [[nodiscard]] std::string encodeHeader(const RoutedMessage& message) const;
    [[nodiscard]] MessageBody encodeBody(const RoutedMessage& message) const;
    /// Decodes the output of encodeHeader() and encodeBody(). Returns nullopt if they do not form a valid message.
    [[nodiscard]] std::optional<RoutedMessage> decodeMessage(std::string_view header, const MessageBody& body,
                                                             ArrayPool& arrays) const;

    [[nodiscard]] MessageBody encodeValues(std::span<const float> values,
                                           Compression compression = Compression::none) const;
    /// Encodes a whole model without loss, for an observer or for the final averaging.
    [[nodiscard]] MessageBody encodeModel(std::span<const float> x) const { return encodeModel(x, Compression::none); }
    /// Decodes the output of encodeModel(). Returns nullopt if the body has the wrong size.
    [[nodiscard]] std::optional<FlatArray> decodeModel(const MessageBody& body) const;
    /// Computes a count sketch of a model (Charikar et al. 2002): kSketchSize sums of its parameters with random signs,
    /// which are sent in place of the model. The sketch is linear, so the squared distance of two sketches estimates
    /// that of their models. The relative standard deviation is at most √(2 / kSketchSize) = 4.4 %.
    [[nodiscard]] FlatArray sketch(std::span<const float> x) const;

private:
    void serializeHeader(Archive& archive, RoutedMessage& message) const;
    [[nodiscard]] MessageBody encodeModel(std::span<const float> x, Compression compression) const;
    [[nodiscard]] bool fitsParameterArray(const RoutedMessage& message) const;
    [[nodiscard]] std::size_t valuesOnWire(const RoutedMessage& message) const;
    [[nodiscard]] bool isBodyOf(const RoutedMessage& message, const MessageBody& body) const;
    void decodePlain(std::string_view bytes, Compression compression, std::span<float> x) const;

    std::shared_ptr<const nn::Net> m_net;
    std::size_t m_flatSize;    ///< Length of the parameter array, with its padding.
    std::size_t m_parameters;  ///< Number of parameters, without the padding.
    int m_replicas;
    std::span<const HeaderType* const> m_headerTypes;
    std::uint64_t m_seed;
    Compression m_compression;
    bool m_usesMemoryLayout;  ///< True if pushes carry the parameter array as it is in memory, not as plain tensors.
    transport::BufferPool m_buffers;
};

}  // namespace gossip::remote
