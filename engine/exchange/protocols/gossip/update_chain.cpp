// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/update_chain.h"

#include "engine/core/checksum.h"
#include "engine/exchange/protocols/message.h"

#include <iterator>
#include <utility>

namespace gossip {

namespace {

std::size_t memoryOf(const UpdateChain::Update& update)
{
    constexpr std::size_t kBookkeepingBytes = 160;
    return update.code->size() + kBookkeepingBytes;
}

}  // namespace

void UpdateChain::Prefix::serialize(Archive& archive)
{
    archive.bounded(count, 0, kMaxCount);
    archive(digest);
}

const UpdateChain::Update* UpdateChain::find(std::uint32_t number) const
{
    const auto found = m_log.find(number);
    return found == m_log.end() ? nullptr : &found->second;
}

bool UpdateChain::hasAllAfter(const Prefix& prefix) const
{
    return prefix.count >= m_applied.count ||
           std::distance(m_log.upper_bound(prefix.count), m_log.upper_bound(m_applied.count)) ==
               m_applied.count - prefix.count;
}

bool UpdateChain::contradicts(const Prefix& prefix) const
{
    if (prefix.count >= m_applied.count) {
        return prefix.count == m_applied.count && prefix.digest != m_applied.digest;
    }
    const Update* next = find(prefix.count + 1);
    return next != nullptr && next->previousDigest != prefix.digest;
}

bool UpdateChain::announce(std::uint32_t number)
{
    // Messages overtake each other, but not by so many. The higher number was false, and must not count for ever.
    if (number + kLeastLogged < m_newest) {
        closeGap();
    }
    m_newest = std::max(m_newest, number);
    return number == m_newest;
}

void UpdateChain::keep(std::uint32_t number, Update update, std::size_t maxBytes)
{
    if (number <= m_applied.count || m_log.contains(number)) {
        return;
    }
    m_logBytes += memoryOf(update);
    m_log.emplace(number, std::move(update));
    while (m_log.size() > kLeastLogged && m_logBytes > maxBytes) {
        erase(m_log.begin(), std::next(m_log.begin()));
    }
}

const UpdateChain::Update* UpdateChain::takeNext()
{
    const auto next = m_log.find(m_applied.count + 1);
    if (next == m_log.end()) {
        return nullptr;
    }
    if (next->second.previousDigest != m_applied.digest) {
        erase(next, std::next(next));
        return nullptr;
    }
    m_applied = {next->first, checksum(*next->second.code, m_applied.digest)};
    return &next->second;
}

void UpdateChain::closeGap()
{
    m_newest = m_applied.count;
    erase(m_log.upper_bound(m_applied.count), m_log.end());
}

void UpdateChain::erase(Log::iterator first, Log::iterator last)
{
    for (auto each = first; each != last; ++each) {
        m_logBytes -= memoryOf(each->second);
    }
    m_log.erase(first, last);
}

void UpdateChain::serialize(Archive& archive)
{
    archive(m_applied, m_newest);
    m_logBytes = 0;
    archive.map(m_log, [&](std::uint32_t& number, Update& update) {
        archive.bounded(number, 1, kMaxCount);
        archive(update.previousDigest, update.stamp);
        serializeCode(archive, update.code);
        m_logBytes += memoryOf(update);
    });
}

}  // namespace gossip
