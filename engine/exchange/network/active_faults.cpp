// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/active_faults.h"

#include "engine/core/list_search.h"
#include "engine/core/spec/fault_kinds.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

namespace gossip {

namespace {

/// A link setting as a member of Fault, which may override it, and of NetworkSpec.
struct LinkField {
    std::optional<double> Fault::*inFault;
    double NetworkSpec::*inSpec;
};

/// The fields in the order of ActiveFaults::LinkSettings.
constexpr std::array<LinkField, 5> kLinkFields = {{{&Fault::latencyMs, &NetworkSpec::latencyMs},
                                                   {&Fault::jitterMs, &NetworkSpec::jitterMs},
                                                   {&Fault::bandwidthMbps, &NetworkSpec::bandwidthMbps},
                                                   {&Fault::packetLoss, &NetworkSpec::packetLoss},
                                                   {&Fault::loss, &NetworkSpec::loss}}};

bool changesLinkSettings(const Fault& fault, const NetworkSpec& spec)
{
    return std::ranges::any_of(kLinkFields, [&](const LinkField& field) {
        const std::optional<double>& given = fault.*field.inFault;
        return given && *given != spec.*field.inSpec;
    });
}

/// Returns true if \p later specifies every link setting that \p before does.
bool coversLinkSettings(const Fault& later, const Fault& before)
{
    return std::ranges::all_of(kLinkFields, [&](const LinkField& field) {
        return (later.*field.inFault).has_value() || !(before.*field.inFault).has_value();
    });
}

bool affectsLinks(FaultKind kind)
{
    return faultKindInfo(kind).target == FaultTarget::links;
}

/// Returns true for a change of a protocol setting that lists no workers.
bool affectsAllWorkers(const Fault& fault)
{
    return faultKindInfo(fault.kind).target == FaultTarget::protocol && fault.workers.empty();
}

bool affectsReplica(const Fault& fault, int replica)
{
    return contains(fault.workers, replica) || affectsAllWorkers(fault);
}

/// Returns true if \p before has no visible effect while \p later is active.
bool fullyOverrides(const Fault& later, const Fault& before)
{
    if (later.kind != before.kind) {
        return false;
    }
    if (faultKindInfo(later.kind).target == FaultTarget::connectivity) {
        return true;
    }
    if (affectsLinks(later.kind)) {
        const bool hasSameLinks = later.workers == before.workers && later.from == before.from && later.to == before.to;
        return hasSameLinks && coversLinkSettings(later, before);
    }
    if (affectsAllWorkers(later)) {
        return true;
    }
    const auto isListedLater = [&](int replica) { return contains(later.workers, replica); };
    return !before.workers.empty() && std::ranges::all_of(before.workers, isListedLater);
}

}  // namespace

double FaultInstance::untilS() const
{
    if (isActive() && fault.forS) {
        return fault.atS + *fault.forS;
    }
    return endedS;
}

ActiveFaults::ActiveFaults(const Scenario& scenario, bool hasServer)
    : ActiveFaults(scenario.network, scenario.workers.count, hasServer,
                   initialExchangeProbability(scenario.protocol).value_or(0.0))
{}

ActiveFaults::ActiveFaults(const NetworkSpec& network, int workers, bool hasServer, double probability)
    : m_network(network),
      m_probability(probability),
      m_workers(workers),
      m_hasServer(hasServer),
      m_replicas(std::size_t(workers) + 1),
      m_sides(std::size_t(workers) + (hasServer ? 1 : 0), 0)
{
    refresh();
}

ActiveFaults::Change ActiveFaults::apply(const Fault& fault, double nowS)
{
    pruneEnded();
    Change change;
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    if (isRecovery(fault)) {
        for (const FaultKind ended : info.ends) {
            if (info.takes(FaultField::workers)) {
                endFor(ended, fault.workers, nowS, change);
            } else {
                endIf([ended](const Fault& other) { return other.kind == ended; }, nowS, change);
            }
        }
    } else {
        begin(fault, nowS, change);
    }
    refresh();
    return change;
}

/// Forgets the oldest ended faults beyond kMaxEnded. It is called before a change rather than after it, so that the
/// faults that the change reports as ended can still be found.
void ActiveFaults::pruneEnded()
{
    while (m_all.size() > m_activeIndices.size() + kMaxEnded) {
        m_all.erase(std::ranges::min_element(m_all, std::less<>(), &FaultInstance::endedS));
        refresh();
    }
}

void ActiveFaults::begin(const Fault& fault, double nowS, Change& change)
{
    if (!fault.forS) {
        // Only a fault without a duration ends others, because the previous state must return after a timed one.
        endIf([&](const Fault& other) { return !other.forS && fullyOverrides(fault, other); }, nowS, change);
        refresh();
        if (isRedundant(fault)) {
            return;
        }
    }
    ++m_lastId;
    m_all.push_back({.id = m_lastId, .fault = fault});
    m_all.back().fault.atS = nowS;
    change.begun.push_back(m_lastId);
}

/// Returns true if a fault without a duration changes nothing, either now or when an underlying timed fault ends.
bool ActiveFaults::isRedundant(const Fault& fault) const
{
    if (overlapsTimedFault(fault)) {
        return false;
    }
    switch (fault.kind) {
    case FaultKind::network:
        // Even with unchanged settings, it would override the earlier faults on individual links.
        return !hasLinkFaults() && !changesLinkSettings(fault, m_globalSpec);
    case FaultKind::link:
        return !changesAnyLink(fault);
    case FaultKind::probability:
        return !changesAnyProbability(fault);
    default:
        return false;
    }
}

/// Returns true if an active fault with a duration concerns the same kind of setting as \p fault.
bool ActiveFaults::overlapsTimedFault(const Fault& fault) const
{
    return std::ranges::any_of(m_activeIndices, [&](std::size_t place) {
        const Fault& other = m_all[place].fault;
        const bool isRelated = other.kind == fault.kind || (affectsLinks(other.kind) && affectsLinks(fault.kind));
        return other.forS && isRelated;
    });
}

/// Returns true if a FaultKind::link fault differs from the current settings of any link that it affects.
bool ActiveFaults::changesAnyLink(const Fault& fault) const
{
    if (fault.workers.empty()) {
        return changesLinkSettings(fault, link(fault.from, fault.to));
    }
    for (const int worker : fault.workers) {
        for (int peer = 0; peer < replicaCount(); ++peer) {
            if (changesLinkSettings(fault, link(worker, peer)) || changesLinkSettings(fault, link(peer, worker))) {
                return true;
            }
        }
    }
    return false;
}

/// Returns true if a FaultKind::probability fault differs from the probability of any replica that it affects.
bool ActiveFaults::changesAnyProbability(const Fault& fault) const
{
    for (int replica = 0; replica < replicaCount(); ++replica) {
        if (affectsReplica(fault, scenarioId(replica)) && probability(replica) != fault.probability) {
            return true;
        }
    }
    return false;
}

ActiveFaults::Change ActiveFaults::end(const std::vector<std::uint64_t>& ids, double nowS)
{
    Change change;
    for (const std::uint64_t id : ids) {
        const auto found = std::ranges::find(m_all, id, &FaultInstance::id);
        if (found != m_all.end() && found->isActive()) {
            found->endedS = nowS;
            change.ended.push_back(id);
        }
    }
    refresh();
    return change;
}

ActiveFaults::Change ActiveFaults::replay(const Event& event)
{
    if (!event.fault) {
        return {};
    }
    if (event.phase == Event::Phase::ends) {
        return end({event.id}, event.timeS);
    }
    const std::optional<Fault> fault = restrictedToExistingReplicas(*event.fault);
    if (!fault) {
        return {};
    }
    return apply(*fault, event.timeS);
}

/// Returns true if \p id, numbered as in Fault, names a worker or the server of this run.
bool ActiveFaults::exists(int id) const
{
    if (id == kServerReplica) {
        return m_hasServer;
    }
    return id >= 0 && id < m_workers;
}

std::optional<Fault> ActiveFaults::restrictedToExistingReplicas(const Fault& fault) const
{
    const auto isMissing = [this](int replica) { return !exists(replica); };
    Fault fitted = fault;
    std::erase_if(fitted.workers, isMissing);
    for (std::vector<int>& group : fitted.groups) {
        std::erase_if(group, isMissing);
    }
    std::erase(fitted.groups, std::vector<int>());
    if (!fault.groups.empty() && fitted.groups.empty()) {
        return std::nullopt;
    }
    if (!fault.workers.empty() && fitted.workers.empty()) {
        return std::nullopt;
    }
    const bool namesOneLink = fault.workers.empty() && faultKindInfo(fault.kind).takes(FaultField::direction);
    if (namesOneLink && (isMissing(fault.from) || isMissing(fault.to))) {
        return std::nullopt;
    }
    return fitted;
}

template <class Predicate>
void ActiveFaults::endIf(const Predicate& shouldEnd, double nowS, Change& change)
{
    for (const std::size_t place : m_activeIndices) {
        if (m_all[place].isActive() && shouldEnd(m_all[place].fault)) {
            m_all[place].endedS = nowS;
            change.ended.push_back(m_all[place].id);
        }
    }
}

/// Ends faults of one kind for the given workers. A fault that continues for other workers is split, and the ended part
/// gets a new ID.
void ActiveFaults::endFor(FaultKind kind, const std::vector<int>& workers, double nowS, Change& change)
{
    const auto staysAffected = [&](int worker) { return !contains(workers, worker); };
    std::vector<std::pair<std::size_t, FaultInstance>> endedParts;  // Each has the index at which it is to be inserted.
    for (const std::size_t place : m_activeIndices) {
        FaultInstance& instance = m_all[place];
        if (instance.fault.kind != kind) {
            continue;
        }
        std::vector<int>& affected = instance.fault.workers;
        const auto firstRecovered = std::stable_partition(affected.begin(), affected.end(), staysAffected);
        if (firstRecovered == affected.end()) {
            continue;
        }
        if (firstRecovered == affected.begin()) {
            instance.endedS = nowS;
            change.ended.push_back(instance.id);
            continue;
        }
        FaultInstance part = instance;
        part.id = ++m_lastId;
        part.endedS = nowS;
        part.fault.workers.assign(firstRecovered, affected.end());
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

void ActiveFaults::restore(std::vector<FaultInstance> all)
{
    m_all = std::move(all);
    m_lastId = 0;
    for (const FaultInstance& instance : m_all) {
        m_lastId = std::max(m_lastId, instance.id);
    }
    refresh();
}

/// Recomputes the cached values used by the queries.
void ActiveFaults::refresh()
{
    ReplicaFaults baseline;
    baseline.probability = m_probability;
    std::fill(m_replicas.begin(), m_replicas.end(), baseline);
    std::fill(m_sides.begin(), m_sides.end(), 0);
    m_globalOverrides = {};
    m_links.clear();
    m_activeIndices.clear();
    for (std::size_t place = 0; place < m_all.size(); ++place) {
        if (!m_all[place].isActive()) {
            continue;
        }
        m_activeIndices.push_back(place);
        overlay(m_all[place].fault);
    }
    m_globalSpec = networkWith(m_network, m_globalOverrides);
}

/// Applies one fault on top of the cached replica and link state.
void ActiveFaults::overlay(const Fault& fault)
{
    switch (fault.kind) {
    case FaultKind::crash:
        for (const int worker : fault.workers) {
            at(worker).isDown = true;
        }
        break;
    case FaultKind::slow:
        for (const int worker : fault.workers) {
            at(worker).slowFactor = fault.factor;
        }
        break;
    case FaultKind::corrupt:
        for (const int worker : fault.workers) {
            at(worker).corruption = fault.mode;
        }
        break;
    case FaultKind::probability:
        applyProbability(fault);
        break;
    case FaultKind::partition:
        applyPartition(fault);
        break;
    case FaultKind::network:
        overrideSettings(m_globalOverrides, fault);
        break;
    case FaultKind::link:
        applyLinkFault(fault);
        break;
    case FaultKind::rejoin:
    case FaultKind::heal:
        break;  // Recoveries are never active.
    }
}

/// Sets the exchange probability of the listed workers or, if none is listed, of all replicas.
void ActiveFaults::applyProbability(const Fault& fault)
{
    if (fault.workers.empty()) {
        for (ReplicaFaults& replica : m_replicas) {
            replica.probability = fault.probability;
        }
    }
    for (const int worker : fault.workers) {
        at(worker).probability = fault.probability;
    }
}

/// Overrides all links of the listed workers or, if none is listed, the one link that the fault names.
void ActiveFaults::applyLinkFault(const Fault& fault)
{
    if (fault.workers.empty()) {
        overrideSettings(m_links[keyOf(replicaOf(fault.from), replicaOf(fault.to))], fault);
    }
    for (const int worker : fault.workers) {
        overrideSettings(m_links[keyOf(replicaOf(worker), kAnyReplica)], fault);
    }
}

/// Unlisted workers form one additional side. An unlisted server stays with worker 0.
void ActiveFaults::applyPartition(const Fault& partition)
{
    std::fill(m_sides.begin(), m_sides.end(), 0);
    bool serverListed = false;
    for (std::size_t side = 0; side < partition.groups.size(); ++side) {
        for (const int replica : partition.groups[side]) {
            if (replica == kServerReplica) {
                serverListed = true;
            }
            m_sides[std::size_t(replicaOf(replica))] = int(side) + 1;
        }
    }
    if (m_hasServer && !serverListed) {
        m_sides.back() = m_sides.front();
    }
}

std::vector<FaultInstance> ActiveFaults::active() const
{
    std::vector<FaultInstance> found;
    for (const std::size_t place : m_activeIndices) {
        found.push_back(m_all[place]);
    }
    return found;
}

const FaultInstance* ActiveFaults::find(std::uint64_t id) const
{
    const auto found = std::ranges::find(m_all, id, &FaultInstance::id);
    return found == m_all.end() ? nullptr : &*found;
}

double ActiveFaults::highestProbability() const
{
    double highest = 0.0;
    for (int worker = 0; worker < m_workers; ++worker) {
        highest = std::max(highest, probability(worker));
    }
    return highest;
}

/// Overwrites the settings that \p fault specifies. It must be the latest entry in m_activeIndices.
void ActiveFaults::overrideSettings(LinkSettings& settings, const Fault& fault) const
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (const std::optional<double>& given = fault.*kLinkFields[i].inFault) {
            settings[i] = {.precedence = m_activeIndices.size(), .value = *given};
        }
    }
}

NetworkSpec ActiveFaults::link(int from, int to) const
{
    if (m_links.empty()) {
        return m_globalSpec;
    }
    LinkSettings latest = m_globalOverrides;
    for (const std::uint64_t key : {keyOf(replicaOf(from), replicaOf(to)), keyOf(replicaOf(from), kAnyReplica),
                                    keyOf(replicaOf(to), kAnyReplica)}) {
        const auto found = m_links.find(key);
        if (found == m_links.end()) {
            continue;
        }
        const LinkSettings& overrides = found->second;
        for (std::size_t i = 0; i < latest.size(); ++i) {
            if (overrides[i].precedence > latest[i].precedence) {
                latest[i] = overrides[i];
            }
        }
    }
    return networkWith(m_network, latest);
}

NetworkSpec ActiveFaults::networkWith(NetworkSpec spec, const LinkSettings& settings)
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (settings[i].precedence > 0) {
            spec.*kLinkFields[i].inSpec = settings[i].value;
        }
    }
    return spec;
}

bool ActiveFaults::isPartitioned() const
{
    return std::adjacent_find(m_sides.begin(), m_sides.end(), std::not_equal_to<>()) != m_sides.end();
}

}  // namespace gossip
