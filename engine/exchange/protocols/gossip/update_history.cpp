// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/update_history.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace gossip {

std::uint64_t Tally::updateCount() const
{
    const auto countOf = [](const Entry& entry) { return entry.applied.count; };
    return std::ranges::fold_left(workers | std::views::transform(countOf), std::uint64_t{0}, std::plus());
}

std::string Tally::encode()
{
    Archive archive = Archive::forSaving();
    for (Entry& entry : workers) {
        archive(entry);
    }
    return archive.finish();
}

std::optional<Tally> Tally::decode(std::string_view code, std::size_t workerCount)
{
    Tally tally{std::vector<Entry>(workerCount)};
    Archive archive = Archive::forLoading(code);
    for (Entry& entry : tally.workers) {
        archive(entry);
    }
    return archive.end() ? std::optional(std::move(tally)) : std::nullopt;
}

std::uint64_t UpdateHistory::updateCount() const
{
    const auto countOf = [](const UpdateChain& chain) { return chain.applied().count; };
    return std::ranges::fold_left(m_chains | std::views::transform(countOf), std::uint64_t{0}, std::plus());
}

bool UpdateHistory::contradicts(const Tally& tally, int maker) const
{
    return chainOf(maker).contradicts(tally.workers[std::size_t(maker)].applied);
}

void UpdateHistory::begin(std::span<const float> firstModel)
{
    m_id = checksumOfModel(firstModel);
    m_model.reset(firstModel);
}

void UpdateHistory::fork(std::uint32_t id)
{
    m_id = id;
    std::ranges::for_each(m_chains, &UpdateChain::closeGap);
}

void UpdateHistory::add(int maker, std::uint32_t number, UpdateChain::Update update, bool followsSlope)
{
    // The log of a maker thus takes half as much memory as its slope.
    m_chains[std::size_t(maker)].keep(number, std::move(update), m_model.sum().size_bytes() / 2);
    applyLogged(maker, followsSlope);
}

void UpdateHistory::applyLogged(int maker, bool followsSlope)
{
    while (const UpdateChain::Update* next = m_chains[std::size_t(maker)].takeNext()) {
        const SparseVector update = decodeSparse(*next->code, m_model.sum().size()).value_or(SparseVector());
        m_model.add(update);
        if (followsSlope) {
            m_model.followSlope(maker, update, next->stamp.beats);
        }
    }
}

bool UpdateHistory::merge(std::span<const float> sum, const Tally& tally)
{
    for (const auto& [chain, theirs] : std::views::zip(m_chains, tally.workers)) {
        if (!chain.hasAllAfter(theirs.applied) || chain.contradicts(theirs.applied)) {
            return false;
        }
    }
    std::ranges::copy(sum, m_model.sum().begin());
    for (std::size_t maker = 0; maker < m_chains.size(); ++maker) {
        m_chains[maker].moveTo(tally.workers[maker].applied);
        applyLogged(int(maker), false);
    }
    return true;
}

void UpdateHistory::replace(std::uint32_t id, std::span<const float> sum, const Tally& tally)
{
    m_id = id;
    m_model.reset(sum);
    for (auto&& [chain, theirs] : std::views::zip(m_chains, tally.workers)) {
        chain = {};
        chain.moveTo(theirs.applied);
    }
}

void UpdateHistory::serialize(Archive& archive)
{
    archive(m_id, m_model);
    for (UpdateChain& chain : m_chains) {
        archive(chain);
    }
}

}  // namespace gossip
