// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/codec.h"

#include "core/compression.h"
#include "protocols/saving.h"
#include "transport/form.h"

#include <gossip/catalogue.h>

#include <algorithm>

namespace gossip {

static constexpr Content lastOf(Content)
{
    return Content::request;
}
static constexpr Merging lastOf(Merging)
{
    return Merging::bySum;
}

}  // namespace gossip

namespace gossip::distributed {

namespace {

/// What its receiver needs of a message.
template <class Any>
auto travelling(Any& m)
{
    return std::tie(m.from, m.to, m.offset, m.count, m.weight, m.content, m.kind, m.round, m.mark, m.merging,
                    m.senderStep, m.id, m.sentS, m.tries);
}

}  // namespace

Codec::Codec(const Scenario& scenario, std::shared_ptr<const nn::Net> net)
    : m_net(std::move(net)),
      m_flatSize(m_net ? m_net->flatSize() : std::size_t(scenario.dimension)),
      m_parameters(m_net ? m_net->parameterCount() : m_flatSize),
      m_nodes(scenario.workers.count + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0)),
      m_seed(scenario.seed),
      m_compression(scenario.network.compression),
      m_isFlat(findProtocol(scenario.protocol.id)->sendsParts || m_compression == Compression::int8)
{}

std::uint32_t Codec::layout() const
{
    return m_isFlat && m_net ? m_net->layoutChecksum() : 0;
}

std::size_t Codec::largestBody() const
{
    return sizeof(float) * std::max(m_flatSize, kSketch);
}

Body Codec::packed(std::span<const float> values, Compression compression) const
{
    const std::shared_ptr<std::string> bytes = m_buffers.take();
    pack(values, compression, *bytes);
    return bytes;
}

Body Codec::plain(std::span<const float> x, Compression compression) const
{
    if (!m_net) {
        return packed(x, compression);
    }
    const std::shared_ptr<std::string> bytes = m_buffers.take();
    bytes->resize(sizeof(float) * m_parameters);
    const std::span values(reinterpret_cast<float*>(bytes->data()), m_parameters);
    nn::useOneThread();
    m_net->exportPlain(x, values);
    return compression == Compression::none ? bytes : packed(values, compression);
}

void Codec::fromPlain(std::string_view bytes, Compression compression, std::span<float> x) const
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

std::string Codec::headOf(const ModelMessage& message)
{
    StateWriter out;
    transport::put(out, travelling(message));
    saveMembership(out, message.members);
    return out.finish();
}

Body Codec::bodyOf(const ModelMessage& message) const
{
    if (!message.parameters) {
        return {};
    }
    return m_isFlat ? packed(message.values(), m_compression) : plain(message.values(), m_compression);
}

std::optional<ModelMessage> Codec::messageOf(std::string_view head, const Body& body, ArrayPool& arrays) const
{
    ModelMessage message;
    StateReader in(head);
    auto fields = travelling(message);
    transport::take(in, fields);
    message.members = loadMembership(in, m_nodes);
    message.count =
        m_isFlat || message.count == 0 ? message.count : m_flatSize;  // the sender's array is padded otherwise
    const bool isWhole = message.count == m_flatSize;
    const bool isOfNodes = std::min(message.from, message.to) >= 0 && std::max(message.from, message.to) < m_nodes;
    const bool fits = message.count <= m_flatSize && message.offset <= m_flatSize - message.count &&
                      (isWhole || message.content != Content::model);
    const std::size_t values = isWhole && !m_isFlat ? m_parameters : message.count;
    if (!in.end() || !isOfNodes || !fits || message.weight.value() > m_nodes || message.senderStep > kMostSteps ||
        (body ? body->size() : 0) != wireBytes(values, m_compression)) {
        return std::nullopt;
    }
    if (values > 0) {
        message.parameters = arrays.take();
        const auto carried = std::span(*message.parameters).subspan(message.offset, message.count);
        m_isFlat ? unpack(*body, m_compression, carried) : fromPlain(*body, m_compression, carried);
    }
    return message;
}

std::optional<FlatArray> Codec::modelOf(const Body& body) const
{
    if (!body || body->size() != sizeof(float) * m_parameters) {
        return std::nullopt;
    }
    FlatArray x(m_flatSize);
    fromPlain(*body, Compression::none, x);
    return x;
}

FlatArray Codec::sketch(std::span<const float> x) const
{
    FlatArray values(m_parameters);
    unpack(*plain(x), Compression::none, values);
    FlatArray sums(kSketch, 0.0F);
    RandomStream random(m_seed, Purpose::noise, std::uint32_t(m_nodes));  // no node's stream
    for (std::size_t first = 0; first < values.size(); first += kSketch) {
        const std::size_t turn = random.below(kSketch);
        std::uint32_t signs = 0;
        for (std::size_t i = first; i < std::min(values.size(), first + kSketch); ++i) {
            signs = i % 32 == 0 ? random() : signs >> 1U;
            sums[(i + turn) % kSketch] += (float(signs & 1U) * 2.0F - 1.0F) * values[i];
        }
    }
    return sums;
}

}  // namespace gossip::distributed
