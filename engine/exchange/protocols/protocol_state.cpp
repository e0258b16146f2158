// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/checkpoint_helpers.h"
#include "engine/exchange/protocols/protocol.h"

namespace gossip {

void Membership::serialize(Archive& archive, int nodeCount)
{
    archive(version, rank);
    nodes.serialize(archive, nodeCount);
}

void MixingBalance::serialize(Archive& archive)
{
    archive.parameters(change);
    archive(skippedCount);
}

void ModelMessage::serialize(Archive& archive, int nodes)
{
    archive.bounded(from, 0, nodes - 1);
    archive.bounded(to, 0, nodes - 1);
    const bool hasValues = archive.flag(parameters != nullptr);
    if (archive.isLoading()) {
        parameters = hasValues ? archive.arrayPool().acquire() : nullptr;
    }
    const std::size_t size = parameters ? parameters->size() : 0;
    archive.bounded(offset, 0, size);
    archive.bounded(count, 0, size - offset);
    if (parameters) {
        archive.floats(std::span(*parameters).subspan(offset, count));  // The rest of the array holds stale data.
    }
    archive(weight);
    archive.enumeration(content, MessageContent::stateRequest);
    archive.require(content != MessageContent::model || isWhole());  // restoreState() copies the whole array.
    if (content == MessageContent::encoded) {
        serializeCode(archive, code);
    }
    archive(kind, round, tag);
    archive.enumeration(mergePolicy, MergePolicy::bySum);
    serializeMembership(archive, members, nodes);
    archive(payloadBytes, senderStep, senderIncarnation, id);
    archive.seconds(sentS, deadlineS, retryS);
    archive(attempts);
}

}  // namespace gossip
