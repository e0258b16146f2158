// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "distributed/letters.h"
#include "nn/net.h"
#include "transport/buffers.h"

namespace gossip::distributed {

/// Parameters as they travel. Whole models do so as plain tensors, which are the same on every processor; parts of the
/// array, and int8's blocks, as they lie in memory. Threading: safe from every thread.
class Codec {
public:
    static constexpr std::size_t kSketch = 1024;  ///< numbers

    /// \param net  null for workloads without
    Codec(const Scenario& scenario, std::shared_ptr<const nn::Net> net);

    /// See DataFacts.
    [[nodiscard]] std::uint32_t layout() const;
    [[nodiscard]] std::size_t largestBody() const;

    [[nodiscard]] static std::string headOf(const ModelMessage& message);
    [[nodiscard]] Body bodyOf(const ModelMessage& message) const;
    /// Empty: they are of no message.
    [[nodiscard]] std::optional<ModelMessage> messageOf(std::string_view head, const Body& body,
                                                        ArrayPool& arrays) const;

    [[nodiscard]] Body packed(std::span<const float> values, Compression compression = Compression::none) const;
    /// A model for an observer, exactly.
    [[nodiscard]] Body plain(std::span<const float> x) const { return plain(x, Compression::none); }
    [[nodiscard]] std::optional<FlatArray> modelOf(const Body& body) const;
    /// A count sketch (Charikar et al. 2002): linear, so that the squared distance of two sketches is that of their
    /// models, with a standard deviation of at most √(2 / kSketch) = 4.4 %.
    [[nodiscard]] FlatArray sketch(std::span<const float> x) const;

private:
    [[nodiscard]] Body plain(std::span<const float> x, Compression compression) const;
    void fromPlain(std::string_view bytes, Compression compression, std::span<float> x) const;

    std::shared_ptr<const nn::Net> m_net;
    std::size_t m_flatSize;
    std::size_t m_parameters;
    int m_nodes;
    std::uint64_t m_seed;
    Compression m_compression;
    bool m_isFlat;
    transport::Buffers m_buffers;
};

}  // namespace gossip::distributed
