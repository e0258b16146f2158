// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/protocols/protocol.h>

#include "protocols/common/checkpoint_helpers.h"

namespace gossip {

void Membership::save(StateWriter& out) const
{
    out.integer(version);
    out.integer(rank);
    nodes.save(out);
}

void Membership::load(StateReader& in, int nodeCount)
{
    version = in.integer<std::uint32_t>();
    rank = in.integer<std::uint32_t>();
    nodes.load(in, nodeCount);
}

void MixingBalance::save(StateWriter& out) const
{
    saveFlat(out, change);
    out.integer(skippedCount);
}

void MixingBalance::load(StateReader& in, ArrayPool& arrays)
{
    loadFlat(in, arrays, change);
    skippedCount = in.integer<std::uint64_t>();
}

void ModelMessage::save(StateWriter& out) const
{
    out.integer(std::int32_t(from));
    out.integer(std::int32_t(to));
    out.flag(bool(parameters));
    out.integer(std::uint64_t(offset));
    out.integer(std::uint64_t(count));
    if (parameters) {
        out.floats(values());  // The rest of the array holds stale data.
    }
    weight.save(out);
    out.integer(std::uint8_t(content));
    out.integer(kind);
    out.integer(round);
    out.integer(tag);
    out.integer(std::uint8_t(mergePolicy));
    saveMembership(out, members);
    out.integer(std::uint64_t(payloadBytes));
    out.integer(senderStep);
    out.integer(senderIncarnation);
    out.integer(id);
    for (const double value : {sentS, deadlineS, retryS}) {
        out.number(value);
    }
    out.integer(attempts);
}

void ModelMessage::load(StateReader& in, ArrayPool& arrays, int nodes)
{
    from = in.integer<std::int32_t>(0, nodes - 1);
    to = in.integer<std::int32_t>(0, nodes - 1);
    parameters = in.flag() ? arrays.acquire() : ArrayPool::PooledArray();
    const std::uint64_t size = parameters ? parameters->size() : 0;
    offset = in.integer<std::uint64_t>(0, size);
    count = in.integer<std::uint64_t>(0, size - offset);
    if (parameters && !in.failed()) {
        in.floats(std::span<float>(*parameters).subspan(offset, count));
    }
    weight.load(in);
    content = MessageContent(in.integer<std::uint8_t>(0, std::uint8_t(MessageContent::stateRequest)));
    if (content == MessageContent::model && (!parameters || count != size)) {  // restoreState() copies the whole array.
        in.fail();
    }
    kind = in.integer<std::uint8_t>();
    round = in.integer<std::uint32_t>();
    tag = in.integer<std::uint32_t>();
    mergePolicy = MergePolicy(in.integer<std::uint8_t>(0, std::uint8_t(MergePolicy::bySum)));
    members = loadMembership(in, nodes);
    payloadBytes = in.integer<std::uint64_t>();
    senderStep = in.integer<std::uint64_t>();
    senderIncarnation = in.integer<std::uint64_t>();
    id = in.integer<std::uint64_t>();
    for (double* value : {&sentS, &deadlineS, &retryS}) {
        *value = in.number(0.0, kMaxTimeS);
    }
    attempts = in.integer<std::uint32_t>();
}

}  // namespace gossip
