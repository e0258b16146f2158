// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/weighted_inbox.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace gossip {

void WeightedInbox::add(Message message)
{
    recordOrigin(message);
    if (m_merged) {
        m_merged->merge(message, MergePolicy::byWeight);
    } else {
        m_merged = std::move(message);
    }
}

void WeightedInbox::recordOrigin(const Message& message)
{
    const auto known = std::ranges::find(m_origins, message.from, &Origin::from);
    if (known == m_origins.end()) {
        m_origins.push_back({message.from, double(message.senderStep), message.weight});
        return;
    }
    const double share = SumWeight::share(message.weight, known->weight);
    known->senderStep += share * (double(message.senderStep) - known->senderStep);
    known->weight += message.weight;
}

SumWeight WeightedInbox::mixInto(Worker& worker, const SumWeight& own)
{
    assert(m_merged.has_value());
    const SumWeight received = m_merged->weight;
    gossip::mixInto(worker.parameters(), m_merged->rawValues(), float(SumWeight::share(received, own)));
    for (const Origin& origin : m_origins) {
        SumWeight others = own;
        for (const Origin& other : m_origins) {
            if (&other != &origin) {
                others += other.weight;
            }
        }
        worker.recordMix(origin.from, std::uint64_t(origin.senderStep), SumWeight::share(origin.weight, others));
    }
    clear();
    return received;
}

void WeightedInbox::clear()
{
    m_merged.reset();
    m_origins.clear();
}

void WeightedInbox::serialize(Archive& archive)
{
    constexpr double kMaxStep = 1e18;  // A step count up to this fits into 64 bits.
    archive(m_merged);
    archive.require(!m_merged || m_merged->hasValues());
    archive.sequence(m_origins, [&](Origin& origin) {
        archive.replica(origin.from);
        archive.bounded(origin.senderStep, 0.0, kMaxStep);
        archive(origin.weight);
    });
}

}  // namespace gossip
