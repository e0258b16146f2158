// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/message.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <cassert>
#include <utility>
#include <vector>

namespace gossip {

std::uint32_t Membership::precedenceOf(const WorkerSet& workers)
{
    const std::uint32_t tieBreaker = workers.contains(0) ? 1 : 0;
    return 2 * std::uint32_t(workers.size()) + tieBreaker;
}

std::shared_ptr<const Membership> Membership::make(std::uint32_t version, std::uint32_t precedence, WorkerSet workers)
{
    return std::make_shared<const Membership>(Membership{version, precedence, std::move(workers)});
}

void MessageHeader::merge(const MessageHeader& other)
{
    if (m_type != nullptr) {
        m_type->merge(*this, other);
    }
}

void MessageHeader::serialize(Archive& archive)
{
    // The type is saved as its index in the list of header types. The index past the end stands for an empty header.
    const std::span<const HeaderType* const> types = archive.headerTypes();
    auto number = std::uint8_t(std::ranges::find(types, m_type) - types.begin());
    archive.bounded(number, 0, std::uint8_t(types.size()));
    if (number < types.size()) {
        types[number]->serialize(*this, archive);
    } else if (archive.isLoading()) {
        *this = MessageHeader();
    }
}

void Message::dropValues()
{
    parameters.reset();
    offset = 0;
    count = 0;
    content = MessageContent::headerOnly;
}

void Message::merge(const Message& other, MergePolicy policy)
{
    assert(hasValues());
    assert(other.hasValues());
    double share = 1.0;  // The other message's share in the merged step count. A sum takes it over entirely.
    if (policy == MergePolicy::byWeight) {
        share = SumWeight::share(other.weight, weight);
        mixInto(*parameters, *other.parameters, float(share));
    } else {
        addScaled(*parameters, *other.parameters, 1.0F);
    }
    weight += other.weight;
    header.merge(other.header);
    const double step = double(senderStep);
    senderStep = std::uint64_t(step + share * (double(other.senderStep) - step));
}

void Message::serialize(Archive& archive)
{
    archive.replica(from);
    archive.replica(to);
    const bool carriesValues = archive.flag(hasValues());
    if (archive.isLoading()) {
        parameters = carriesValues ? archive.arrayPool().acquire() : nullptr;
    }
    const std::size_t size = parameters ? parameters.get_deleter().pool->arraySize() : 0;
    archive.bounded(offset, 0, size);
    archive.bounded(count, 0, size - offset);
    if (parameters) {
        archive.floatsFrom(from, rawValues().first(count));  // The rest of the array holds stale data.
    }
    archive.enumeration(content, MessageContent::stateRequest);
    archive.require(content != MessageContent::model || isWhole());  // A rejoining worker copies the whole array.
    if (content == MessageContent::encoded || archive.flag(code != nullptr)) {
        serializeCode(archive, code);
    }
    archive(senderStep, weight, header);
    serializeMembership(archive, members);
}

void serializeMembership(Archive& archive, std::shared_ptr<const Membership>& members)
{
    // A shared membership is immutable, so the archive works on a copy.
    std::optional<Membership> copy;
    if (members) {
        copy = *members;
    }
    archive.optional(copy, [&](Membership& each) {
        archive(each.version, each.precedence);
        each.workers.serialize(archive, archive.replicaCount());
    });
    if (!archive.isLoading()) {
        return;
    }
    if (copy) {
        members = std::make_shared<const Membership>(std::move(*copy));
    } else {
        members.reset();
    }
}

void serializeCode(Archive& archive, std::shared_ptr<const std::string>& code)
{
    std::string bytes;
    if (!archive.isLoading()) {
        bytes = *code;
    }
    archive(bytes);
    if (archive.isLoading()) {
        code = std::make_shared<const std::string>(std::move(bytes));
    }
}

void serializeMessagesWithValues(Archive& archive, std::vector<Message>& messages)
{
    archive(messages);
    archive.require(std::ranges::all_of(messages, &Message::hasValues));
}

}  // namespace gossip
