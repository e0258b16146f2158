// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/active_interventions.h"

#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/spec/site_change.h"
#include "engine/core/spec/worker_sites.h"

#include <algorithm>
#include <array>
#include <functional>
#include <numeric>
#include <span>
#include <utility>

namespace gossip {

namespace {

bool changesLinkSettings(const Intervention& intervention, const Link& link)
{
    Link changed = link;
    changeLink(changed, intervention);
    return changed != link;
}

/// Returns true if \p later specifies every link setting that \p before does.
bool coversLinkSettings(const Intervention& later, const Intervention& before)
{
    const auto isCovered = [&](const LinkField& field) { return later.*field.change || !(before.*field.change); };
    return std::ranges::all_of(linkFields(), isCovered) && (later.pc || !before.pc);
}

bool affectsLinks(InterventionKind kind)
{
    return interventionKindInfo(kind).target == InterventionTarget::links;
}

/// Returns true for a change of a protocol setting that lists no workers.
bool affectsAllWorkers(const Intervention& intervention)
{
    return interventionKindInfo(intervention.kind).target == InterventionTarget::protocol &&
           intervention.workers.empty();
}

bool affectsReplica(const Intervention& intervention, int replica)
{
    return std::ranges::contains(intervention.workers, replica) || affectsAllWorkers(intervention);
}

/// Returns true if \p before has no visible effect while \p later is active.
bool fullyOverrides(const Intervention& later, const Intervention& before)
{
    if (later.kind != before.kind) {
        return false;
    }
    if (later.kind == InterventionKind::partition) {
        return true;
    }
    if (affectsLinks(later.kind)) {
        const bool hasSameLinks = later.workers == before.workers && later.from == before.from &&
                                  later.to == before.to && later.site == before.site;
        return hasSameLinks && coversLinkSettings(later, before);
    }
    if (affectsAllWorkers(later)) {
        return true;
    }
    const auto isListedLater = [&](int replica) { return std::ranges::contains(later.workers, replica); };
    return !before.workers.empty() && std::ranges::all_of(before.workers, isListedLater);
}

}  // namespace

std::optional<double> InterventionInstance::lastingS() const
{
    if (intervention.kind == InterventionKind::dropout) {
        return silence.untilS - intervention.atS;
    }
    return intervention.forS;
}

double InterventionInstance::untilS() const
{
    const std::optional<double> forS = lastingS();
    return isActive() && forS ? intervention.atS + *forS : endedS;
}

ActiveInterventions::ActiveInterventions(const Scenario& scenario, bool hasServer)
    : ActiveInterventions(scenario.network, scenario.workers.count, hasServer,
                          initialExchangeProbability(scenario.protocol).value_or(0.0))
{
    const Groups sites = allSites(scenario.workers);
    m_scenarioSites = std::make_shared<const Sites>(Sites{{sites.begin(), sites.end()}, scenario.sites});
    m_pc = scenario.pc;
    std::map<int, int> firstOfGroup;
    const std::vector<int> groups = scenario.groupOfWorker();
    for (std::size_t worker = 0; worker < groups.size(); ++worker) {
        if (groups[worker] >= 0) {
            m_firstOfSite[worker] = firstOfGroup.try_emplace(groups[worker], int(worker)).first->second;
        }
        if (m_firstOfSite[worker] != int(worker)) {
            ++m_workersAtSharedSite.try_emplace(m_firstOfSite[worker], 1).first->second;
        }
    }
    refresh();
}

ActiveInterventions::ActiveInterventions(const NetworkSpec& network, int workers, bool hasServer, double probability)
    : m_network(network),
      m_probability(probability),
      m_workers(workers),
      m_hasServer(hasServer),
      m_firstOfSite(std::size_t(workers) + 1),
      m_replicas(std::size_t(workers) + 1),
      m_sides(std::size_t(workers) + (hasServer ? 1 : 0), 0)
{
    std::iota(m_firstOfSite.begin(), m_firstOfSite.end(), 0);
    refresh();
}

ActiveInterventions::Change ActiveInterventions::apply(const Intervention& intervention, double nowS)
{
    pruneEnded();
    Change change;
    const InterventionKindInfo& info = interventionKindInfo(intervention.kind);
    if (isRecovery(intervention)) {
        for (const InterventionKind ended : info.ends) {
            if (info.takes(InterventionField::workers)) {
                endFor(ended, intervention.workers, nowS, change);
            } else {
                endIf([ended](const Intervention& other) { return other.kind == ended; }, nowS, change);
            }
        }
    } else {
        begin(intervention, nowS, change);
    }
    refresh();
    if (affectsLinks(intervention.kind)) {
        endLapsedRandomFaults(nowS, change);
    }
    return change;
}

/// Ends the random faults of the sites that no longer have such faults. They could otherwise outlast their setting.
void ActiveInterventions::endLapsedRandomFaults(double nowS, Change& change)
{
    const auto hasLapsed = [this](const Intervention& fault) {
        if (!fault.isRandom || fault.workers.empty()) {
            return false;
        }
        const ReplicaInterventions& site = at(fault.workers.front());
        if (fault.kind == InterventionKind::dropout) {
            return site.link.dropouts == 0.0;
        }
        return site.pc != (fault.kind == InterventionKind::crash ? PcKind::switchedOff : PcKind::busy);
    };
    endIf(hasLapsed, nowS, change);
    refresh();
}

/// Forgets the ended random faults, and the oldest other ones beyond kMaxEnded. It is called before a change rather
/// than after it, so that the interventions that the change reports as ended can still be found.
void ActiveInterventions::pruneEnded()
{
    // The one with the latest ID stays, because restore() continues the numbers from it.
    const auto isForgotten = [this](const InterventionInstance& each) {
        return each.intervention.isRandom && !each.isActive() && each.id != m_lastId;
    };
    if (std::erase_if(m_all, isForgotten) > 0) {
        refresh();
    }
    while (m_all.size() > m_activeIndices.size() + kMaxEnded) {
        m_all.erase(std::ranges::min_element(m_all, std::less<>(), &InterventionInstance::endedS));
        refresh();
    }
}

void ActiveInterventions::begin(const Intervention& intervention, double nowS, Change& change)
{
    if (!intervention.forS) {
        // Only an intervention without a duration ends others, because the previous state must return after a timed
        // one.
        endIf([&](const Intervention& other) { return !other.forS && fullyOverrides(intervention, other); }, nowS,
              change);
        refresh();
        if (isRedundant(intervention)) {
            return;
        }
    }
    ++m_lastId;
    m_all.push_back({.id = m_lastId, .intervention = intervention});
    m_all.back().intervention.atS = nowS;
    if (intervention.kind == InterventionKind::dropout && !intervention.workers.empty()) {
        m_all.back().silence =
            at(intervention.workers.front())
                .silence.withDropout(nowS, intervention.forS.value_or(0.0), 2e-3 * m_worstSiteLink.latencyMs);
    }
    change.begun.push_back(m_lastId);
}

/// Returns true if an intervention without a duration changes nothing, either now or when an underlying timed
/// intervention ends.
bool ActiveInterventions::isRedundant(const Intervention& intervention) const
{
    if (overlapsTimedIntervention(intervention)) {
        return false;
    }
    switch (intervention.kind) {
    case InterventionKind::network:
        // Even with unchanged settings, it would override the earlier values of sites and of individual links.
        return !hasLinkFaults() && !changesLinkSettings(intervention, m_globalSpec) &&
               intervention.pc.value_or(m_globalPc) == m_globalPc;
    case InterventionKind::link:
        return !changesAnyLink(intervention);
    case InterventionKind::probability:
        return !changesAnyProbability(intervention);
    default:
        return false;
    }
}

/// Returns true if an active intervention with a duration concerns the same kind of setting as \p intervention.
bool ActiveInterventions::overlapsTimedIntervention(const Intervention& intervention) const
{
    return std::ranges::any_of(m_activeIndices, [&](std::size_t place) {
        const Intervention& other = m_all[place].intervention;
        const bool isRelated =
            other.kind == intervention.kind || (affectsLinks(other.kind) && affectsLinks(intervention.kind));
        return other.forS && isRelated;
    });
}

/// Returns true if an InterventionKind::link intervention differs from the current settings of any link that it
/// affects.
bool ActiveInterventions::changesAnyLink(const Intervention& intervention) const
{
    if (intervention.workers.empty()) {
        return changesLinkSettings(intervention, link(intervention.from, intervention.to));
    }
    for (const int worker : intervention.workers) {
        for (int peer = 0; peer < replicaCount(); ++peer) {
            if (changesLinkSettings(intervention, link(worker, peer)) ||
                changesLinkSettings(intervention, link(peer, worker))) {
                return true;
            }
        }
    }
    return false;
}

/// Returns true if an InterventionKind::probability intervention differs from the probability of any replica that it
/// affects.
bool ActiveInterventions::changesAnyProbability(const Intervention& intervention) const
{
    for (int replica = 0; replica < replicaCount(); ++replica) {
        if (affectsReplica(intervention, scenarioId(replica)) && probability(replica) != intervention.probability) {
            return true;
        }
    }
    return false;
}

ActiveInterventions::Change ActiveInterventions::end(const std::vector<std::uint64_t>& ids, double nowS)
{
    Change change;
    bool changesLinks = false;
    for (const std::uint64_t id : ids) {
        const auto found = std::ranges::find(m_all, id, &InterventionInstance::id);
        if (found != m_all.end() && found->isActive()) {
            found->endedS = nowS;
            change.ended.push_back(id);
            changesLinks |= affectsLinks(found->intervention.kind);
        }
    }
    refresh();
    if (changesLinks) {
        endLapsedRandomFaults(nowS, change);
    }
    return change;
}

ActiveInterventions::Change ActiveInterventions::replay(const Event& event)
{
    if (!event.intervention) {
        return {};
    }
    if (event.phase == Event::Phase::ends) {
        return end({event.id}, event.timeS);
    }
    const std::optional<Intervention> intervention = restrictedToExistingReplicas(*event.intervention);
    if (!intervention) {
        return {};
    }
    return apply(*intervention, event.timeS);
}

/// Returns true if \p id, numbered as in Intervention, names a worker or the server of this run.
bool ActiveInterventions::exists(int id) const
{
    if (id == kServerReplica) {
        return m_hasServer;
    }
    return id >= 0 && id < m_workers;
}

std::optional<Intervention> ActiveInterventions::restrictedToExistingReplicas(const Intervention& intervention) const
{
    const auto isMissing = [this](int replica) { return !exists(replica); };
    Intervention fitted = intervention;
    std::erase_if(fitted.workers, isMissing);
    for (std::vector<int>& group : fitted.groups) {
        std::erase_if(group, isMissing);
    }
    std::erase(fitted.groups, std::vector<int>());
    if (!intervention.groups.empty() && fitted.groups.empty()) {
        return std::nullopt;
    }
    if (!intervention.workers.empty() && fitted.workers.empty()) {
        return std::nullopt;
    }
    if (intervention.kind == InterventionKind::site && !m_scenarioSites->workers.contains(intervention.site)) {
        return std::nullopt;
    }
    const bool namesOneLink =
        intervention.workers.empty() && interventionKindInfo(intervention.kind).takes(InterventionField::direction);
    if (namesOneLink && (isMissing(intervention.from) || isMissing(intervention.to))) {
        return std::nullopt;
    }
    return fitted;
}

template <class Predicate>
void ActiveInterventions::endIf(const Predicate& shouldEnd, double nowS, Change& change)
{
    for (const std::size_t place : m_activeIndices) {
        if (m_all[place].isActive() && shouldEnd(m_all[place].intervention)) {
            m_all[place].endedS = nowS;
            change.ended.push_back(m_all[place].id);
        }
    }
}

/// Ends interventions of one kind for the given workers. An intervention that continues for other workers is split, and
/// the ended part gets a new ID.
void ActiveInterventions::endFor(InterventionKind kind, const std::vector<int>& workers, double nowS, Change& change)
{
    const auto staysAffected = [&](int worker) { return !std::ranges::contains(workers, worker); };
    std::vector<std::pair<std::size_t, InterventionInstance>>
        endedParts;  // Each has the index at which it is to be inserted.
    for (const std::size_t place : m_activeIndices) {
        InterventionInstance& instance = m_all[place];
        if (instance.intervention.kind != kind) {
            continue;
        }
        std::vector<int>& affected = instance.intervention.workers;
        const auto firstRecovered = std::stable_partition(affected.begin(), affected.end(), staysAffected);
        if (firstRecovered == affected.end()) {
            continue;
        }
        if (firstRecovered == affected.begin()) {
            instance.endedS = nowS;
            change.ended.push_back(instance.id);
            continue;
        }
        InterventionInstance part = instance;
        part.id = ++m_lastId;
        part.endedS = nowS;
        part.intervention.workers.assign(firstRecovered, affected.end());
        affected.erase(firstRecovered, affected.end());
        change.ended.push_back(part.id);
        endedParts.emplace_back(place + 1, std::move(part));
    }
    // Inserting from the back keeps the remaining indices valid.
    for (auto part = endedParts.rbegin(); part != endedParts.rend(); ++part) {
        m_all.insert(m_all.begin() + std::ptrdiff_t(part->first), std::move(part->second));
    }
    refresh();
}

void ActiveInterventions::restore(std::vector<InterventionInstance> all)
{
    m_all = std::move(all);
    m_lastId = 0;
    for (const InterventionInstance& instance : m_all) {
        m_lastId = std::max(m_lastId, instance.id);
    }
    refresh();
}

/// Recomputes the cached values used by the queries.
void ActiveInterventions::refresh()
{
    ReplicaInterventions baseline;
    baseline.probability = m_probability;
    std::fill(m_replicas.begin(), m_replicas.end(), baseline);
    std::fill(m_sides.begin(), m_sides.end(), 0);
    m_globalOverrides = {};
    m_links.clear();
    m_hasCutBetweenPair = false;
    m_hasDropouts = false;
    m_globalPc = m_pc.kind;
    m_activeIndices.clear();
    m_sites.clear();
    for (const auto& [site, own] : m_scenarioSites->own) {
        applySiteChange(changeOfSite(site, own));
    }
    for (std::size_t place = 0; place < m_all.size(); ++place) {
        if (!m_all[place].isActive()) {
            continue;
        }
        m_activeIndices.push_back(place);
        overlay(m_all[place]);
    }
    m_globalSpec = m_network;
    changeLink(m_globalSpec, m_globalOverrides.values);
    applySiteSettings();
    findWorstSiteLink();
    m_hasPlainLinks = m_sites.empty() && m_workersAtSharedSite.empty() && m_globalSpec.uploadMbps == 0.0;
}

/// Applies one intervention on top of the cached replica and link state.
void ActiveInterventions::overlay(const InterventionInstance& instance)
{
    const Intervention& intervention = instance.intervention;
    switch (intervention.kind) {
    case InterventionKind::crash:
        for (const int worker : intervention.workers) {
            at(worker).isDown = true;
            at(worker).switchedOffS = intervention.isRandom ? std::optional(intervention.atS) : at(worker).switchedOffS;
        }
        break;
    case InterventionKind::slow:
        for (const int worker : intervention.workers) {
            // A busy spell does not speed up a worker that a fault has slowed further.
            at(worker).slowFactor = std::max(intervention.factor, intervention.isRandom ? at(worker).slowFactor : 0.0);
        }
        break;
    case InterventionKind::corrupt:
        for (const int worker : intervention.workers) {
            at(worker).corruption = intervention.mode;
        }
        break;
    case InterventionKind::probability:
        applyProbability(intervention);
        break;
    case InterventionKind::partition:
        m_sides = sidesOf(intervention);
        break;
    case InterventionKind::network:
        overrideSettings(m_globalOverrides, intervention);
        m_globalPc = intervention.pc.value_or(m_globalPc);
        for (auto& [site, own] : m_sites) {
            changeLink(own, intervention);
            own.pc = intervention.pc ? intervention.pc : own.pc;
        }
        break;
    case InterventionKind::site:
        applySiteChange(intervention);
        break;
    case InterventionKind::dropout:
        m_hasDropouts = true;
        for (const int worker : intervention.workers) {
            at(worker).dropout = instance.id;
            at(worker).silence = at(worker).silence.joinedWith(instance.silence);
        }
        break;
    case InterventionKind::link:
        applyLinkFault(intervention);
        break;
    case InterventionKind::rejoin:
    case InterventionKind::heal:
        break;  // Recoveries are never active.
    }
}

/// Sets the exchange probability of the listed workers or, if none is listed, of all replicas.
void ActiveInterventions::applyProbability(const Intervention& intervention)
{
    if (intervention.workers.empty()) {
        for (ReplicaInterventions& replica : m_replicas) {
            replica.probability = intervention.probability;
        }
    }
    for (const int worker : intervention.workers) {
        at(worker).probability = intervention.probability;
    }
}

/// Unlisted workers form one additional side. An unlisted server stays with worker 0.
std::vector<int> ActiveInterventions::sidesOf(const Intervention& partition) const
{
    std::vector<int> sides(m_sides.size(), 0);
    bool serverListed = false;
    for (std::size_t side = 0; side < partition.groups.size(); ++side) {
        for (const int replica : partition.groups[side]) {
            if (replica == kServerReplica) {
                serverListed = true;
            }
            sides[std::size_t(replicaOf(replica))] = int(side) + 1;
        }
    }
    if (m_hasServer && !serverListed) {
        sides.back() = sides.front();
    }
    return sides;
}

std::vector<InterventionInstance> ActiveInterventions::active() const
{
    std::vector<InterventionInstance> found;
    for (const std::size_t place : m_activeIndices) {
        found.push_back(m_all[place]);
    }
    return found;
}

const InterventionInstance* ActiveInterventions::find(std::uint64_t id) const
{
    const auto found = std::ranges::find(m_all, id, &InterventionInstance::id);
    return found == m_all.end() ? nullptr : &*found;
}

double ActiveInterventions::highestProbability() const
{
    double highest = 0.0;
    for (int worker = 0; worker < m_workers; ++worker) {
        highest = std::max(highest, probability(worker));
    }
    return highest;
}

bool ActiveInterventions::isPartitioned() const
{
    return std::adjacent_find(m_sides.begin(), m_sides.end(), std::not_equal_to<>()) != m_sides.end();
}

}  // namespace gossip
