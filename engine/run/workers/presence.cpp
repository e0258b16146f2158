// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/presence.h"

#include <algorithm>
#include <ranges>

namespace gossip {

Presence::Presence(const GroupState& shared) : m_shared(shared)
{
    const bool hasClassesToLose = shared.work->hasData() && shared.exchanges && !shared.constants.hasIidData;
    if (!hasClassesToLose || !shared.scenario.training.remembersAbsentSites || shared.work->isOfStudy()) {
        return;
    }
    for (int worker = 0; worker < shared.workers(); ++worker) {
        m_classShares.push_back(shared.work->classShares(worker));
    }
    m_views.resize(m_classShares.size());
}

std::span<const float> Presence::classRatiosOf(int worker, double nowS, const WorkerSet* present)
{
    if (!adjusts()) {
        return {};
    }
    View& view = m_views[std::size_t(worker)];
    if (present != nullptr && *present != view.present) {
        view.present = *present;
        const auto isPresent = [present](int other) { return present->contains(other); };
        view.ratios =
            ratiosOf({std::from_range, std::views::iota(0, m_shared.workers()) | std::views::transform(isPresent)},
                     std::vector(m_views.size(), true));
    } else if (present == nullptr && !holds(view.validity, nowS)) {
        const Lock lock(m_mutex);
        if (!holds(m_validity, nowS)) {
            refresh(nowS);
        }
        if (!m_ratios[std::size_t(worker)]) {
            findRatiosOfIsland(worker);
        }
        view.validity = m_validity;
        view.ratios = m_ratios[std::size_t(worker)];
    }
    return *view.ratios;
}

bool Presence::holds(const Validity& validity, double nowS) const
{
    return nowS < validity.untilS && validity.changeCount == m_shared.changeCount.load(std::memory_order_acquire);
}

void Presence::refresh(double nowS)
{
    const Scenario& scenario = m_shared.scenario;
    const std::size_t topology = scenario.topologyChangeCountAt(nowS);
    m_validity = {m_shared.changeCount,
                  topology < scenario.topologyChanges.size() ? scenario.topologyChanges[topology].atS : HUGE_VAL};
    m_nowS = nowS;
    m_faults = m_shared.activeInterventions();

    const std::vector<int> oneSide(m_shared.replicas.size(), 0);
    m_noticedSides = oneSide;
    for (const InterventionInstance& each : m_faults->all()) {
        if (each.intervention.kind == InterventionKind::partition && isNoticed(each.intervention.atS) &&
            !isNoticed(each.endedS)) {
            m_noticedSides = m_faults->sidesOf(each.intervention);
        }
    }
    std::vector<bool> living;
    for (const auto& replica : m_shared.replicas) {
        living.push_back(seemsAlive(*replica));
    }
    const auto works = [this](int from, int to) {
        m_mutex.assertHeld();
        return seemsToWork(from, to);
    };
    const auto always = [](int, int) { return true; };
    m_withFaults.emplace(m_shared.topologies[topology], m_shared.workers(),
                         Reachability::Links{living, oneSide, works});
    m_withoutFaults.emplace(m_shared.topologies[topology], m_shared.workers(),
                            Reachability::Links{std::vector(living.size(), true), oneSide, always});
    // Workers that exchange nothing train as in Local only.
    const bool exchanges = m_shared.doesAnyWorkerExchange(*m_faults);
    m_ratios.assign(m_views.size(), exchanges ? nullptr : std::make_shared<const std::vector<float>>());
}

bool Presence::isNoticed(double sinceS)
{
    const double noticedS = sinceS + noticeDelayS(m_shared.scenario);
    if (m_nowS < noticedS) {
        m_validity.untilS = std::min(m_validity.untilS, noticedS);
    }
    return m_nowS >= noticedS;
}

bool Presence::misses(int replica, int other) const
{
    const Placement& placement = m_shared.placement;
    return hasRank(m_shared.missedRanks[std::size_t(placement.rank(replica))], placement.rank(other));
}

bool Presence::isMissedHere(int replica) const
{
    const Placement& placement = m_shared.placement;
    return hasRank(m_shared.missedRanks[std::size_t(placement.localRank)], placement.rank(replica));
}

bool Presence::seemsAlive(const Replica& replica)
{
    // A node that is not heard here may still be heard by others, as behind a firewall. Its links then decide.
    if (isMissedHere(replica.id)) {
        return !m_faults->isDown(replica.id);
    }
    return replica.isAlive() || !isNoticed(replica.downSinceS);
}

bool Presence::seemsToWork(int from, int to)
{
    const bool isHeard = !isMissedHere(to) && !misses(to, from);  // Only a node that is heard tells whom it hears.
    const bool isPartitioned = m_faults->isPartitionedBetween(from, to) &&
                               m_noticedSides[std::size_t(from)] != m_noticedSides[std::size_t(to)];
    return isHeard && !isPartitioned && !isNoticed(m_faults->silenceBetween(from, to).sinceS) &&
           !(m_faults->link(from, to).losesEverything() && isNoticed(m_faults->cutSinceS(from, to)));
}

/// Workers that reach each other are reached by the same others, so one search serves them all.
void Presence::findRatiosOfIsland(int worker)
{
    using enum Reachability::Direction;
    const std::vector<bool> present = m_withFaults->search(worker, backward);
    const std::vector<bool> reached = m_withFaults->search(worker, forward);
    const Ratios ratios = ratiosOf(present, m_withoutFaults->search(worker, backward));
    for (std::size_t other = 0; other < m_ratios.size(); ++other) {
        if (present[other] && reached[other]) {
            m_ratios[other] = ratios;
        }
    }
}

Presence::Ratios Presence::ratiosOf(const std::vector<bool>& present, const std::vector<bool>& usual) const
{
    constexpr double kLeastShare = 1e-4;  // This is ε, which keeps the logit of a missing class finite.
    const auto shareAmong = [this](const std::vector<bool>& workers, std::size_t label) {
        double sum = 0.0;
        for (const auto& [isAmong, shares] : std::views::zip(workers, m_classShares)) {
            sum += isAmong ? shares[label] : 0.0;
        }
        return sum / double(std::ranges::count(workers, true)) + kLeastShare;
    };
    std::vector<float> ratios(present == usual ? 0 : m_classShares.front().size());
    for (std::size_t label = 0; label < ratios.size(); ++label) {
        ratios[label] = float(shareAmong(present, label) / shareAmong(usual, label));
    }
    return std::make_shared<const std::vector<float>>(std::move(ratios));
}

}  // namespace gossip
