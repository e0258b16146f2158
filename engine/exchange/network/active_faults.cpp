// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/active_faults.h"

#include "engine/core/spec/fault_kinds.h"

#include <algorithm>
#include <array>
#include <functional>
#include <span>
#include <utility>

namespace gossip {

namespace {

using Setting = std::optional<double> Fault::*;
constexpr std::array<std::pair<Setting, double NetworkSpec::*>, 4> kLinkSettings = {
    {{&Fault::latencyMs, &NetworkSpec::latencyMs},
     {&Fault::jitterMs, &NetworkSpec::jitterMs},
     {&Fault::bandwidthMbps, &NetworkSpec::bandwidthMbps},
     {&Fault::loss, &NetworkSpec::loss}}};

bool changesLinkSettings(const Fault& fault, const NetworkSpec& spec)
{
    return std::any_of(kLinkSettings.begin(), kLinkSettings.end(), [&](const auto& setting) {
        return (fault.*setting.first).value_or(spec.*setting.second) != spec.*setting.second;
    });
}

bool affectsLinks(FaultKind kind)
{
    return faultKindInfo(kind).target == FaultTarget::links;
}

bool containsReplica(const std::vector<int>& replicas, int replica)
{
    return std::find(replicas.begin(), replicas.end(), replica) != replicas.end();
}

/// Returns true for a change of a protocol setting that lists no workers.
bool affectsAllWorkers(const Fault& fault)
{
    return faultKindInfo(fault.kind).target == FaultTarget::protocol && fault.workers.empty();
}

bool affectsReplica(const Fault& fault, int replica)
{
    return containsReplica(fault.workers, replica) || affectsAllWorkers(fault);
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
        const bool same = later.workers == before.workers && later.from == before.from && later.to == before.to;
        return same && std::all_of(kLinkSettings.begin(), kLinkSettings.end(), [&](const auto& setting) {
                   return (later.*setting.first).has_value() || !(before.*setting.first).has_value();
               });
    }
    return affectsAllWorkers(later) ||
           (!before.workers.empty() && std::all_of(before.workers.begin(), before.workers.end(), [&](int replica) {
               return containsReplica(later.workers, replica);
           }));
}

}  // namespace

double FaultInstance::untilS() const
{
    return isActive() && fault.forS ? fault.atS + *fault.forS : endedS;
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

/// Called before a change rather than after it, so that the faults that it reports as ended can still be found.
void ActiveFaults::pruneEnded()
{
    while (m_all.size() > m_activeIndices.size() + kMaxEnded) {
        m_all.erase(std::min_element(m_all.begin(), m_all.end(), [](const FaultInstance& a, const FaultInstance& b) {
            return a.endedS < b.endedS;
        }));
        refresh();
    }
}

void ActiveFaults::begin(const Fault& fault, double nowS, Change& change)
{
    if (!fault.forS) {
        endIf([&](const Fault& other) { return !other.forS && fullyOverrides(fault, other); }, nowS, change);
        refresh();
        if (isRedundant(fault)) {
            return;
        }
    }
    m_all.push_back({++m_lastId, fault});
    m_all.back().fault.atS = nowS;
    change.begun.push_back(m_lastId);
}

/// Returns true if a fault without a duration changes nothing, either now or when an underlying timed fault ends.
bool ActiveFaults::isRedundant(const Fault& fault) const
{
    const bool ofLinks = affectsLinks(fault.kind);
    const bool willChange = std::any_of(m_activeIndices.begin(), m_activeIndices.end(), [&](std::size_t place) {
        const Fault& other = m_all[place].fault;
        return other.forS && (ofLinks ? affectsLinks(other.kind) : other.kind == fault.kind);
    });
    if (willChange) {
        return false;
    }
    if (fault.kind == FaultKind::network) {
        return !hasLinkFaults() && !changesLinkSettings(fault, m_globalSpec);
    }
    const auto everyReplica = [this](const auto& isSo) {
        for (int replica = 0; replica < int(m_sides.size()); ++replica) {
            if (!isSo(replica)) {
                return false;
            }
        }
        return true;
    };
    if (fault.kind == FaultKind::link && fault.workers.empty()) {
        return !changesLinkSettings(fault, link(fault.from, fault.to));
    }
    if (fault.kind == FaultKind::link) {
        return std::all_of(fault.workers.begin(), fault.workers.end(), [&](int worker) {
            return everyReplica([&](int replica) {
                return !changesLinkSettings(fault, link(worker, replica)) &&
                       !changesLinkSettings(fault, link(replica, worker));
            });
        });
    }
    return fault.kind == FaultKind::probability && everyReplica([&](int replica) {
               return !affectsReplica(fault, scenarioId(replica)) || probability(replica) == fault.probability;
           });
}

ActiveFaults::Change ActiveFaults::end(const std::vector<std::uint64_t>& ids, double nowS)
{
    Change change;
    for (const std::uint64_t id : ids) {
        const auto found =
            std::find_if(m_all.begin(), m_all.end(), [id](const FaultInstance& d) { return d.id == id; });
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
    return fault ? apply(*fault, event.timeS) : Change();
}

std::optional<Fault> ActiveFaults::restrictedToExistingReplicas(const Fault& fault) const
{
    const auto missing = [this](int replica) {
        return replica >= m_workers || (replica < 0 && !(m_hasServer && replica == kServerReplica));
    };
    Fault fitted = fault;
    std::erase_if(fitted.workers, missing);
    for (std::vector<int>& group : fitted.groups) {
        std::erase_if(group, missing);
    }
    std::erase(fitted.groups, std::vector<int>());
    if (!fault.groups.empty() && fitted.groups.empty()) {
        return std::nullopt;
    }
    const bool named = !fault.workers.empty();
    const bool oneLink = faultKindInfo(fault.kind).takes(FaultField::direction) && !named;
    if ((named && fitted.workers.empty()) || (oneLink && (missing(fault.from) || missing(fault.to)))) {
        return std::nullopt;
    }
    return fitted;
}

template <class Which>
void ActiveFaults::endIf(const Which& which, double nowS, Change& change)
{
    for (const std::size_t place : m_activeIndices) {
        if (m_all[place].isActive() && which(m_all[place].fault)) {
            m_all[place].endedS = nowS;
            change.ended.push_back(m_all[place].id);
        }
    }
}

/// Ends faults of one kind for the given workers. A fault that continues for other workers is split, and the ended part
/// gets a new ID.
void ActiveFaults::endFor(FaultKind kind, const std::vector<int>& workers, double nowS, Change& change)
{
    std::vector<std::pair<std::size_t, FaultInstance>> parts;
    for (const std::size_t place : m_activeIndices) {
        FaultInstance& instance = m_all[place];
        if (instance.fault.kind != kind) {
            continue;
        }
        std::vector<int>& touched = instance.fault.workers;
        const auto over =
            std::stable_partition(touched.begin(), touched.end(), [&](int w) { return !containsReplica(workers, w); });
        if (over == touched.end()) {
            continue;
        }
        if (over == touched.begin()) {
            instance.endedS = nowS;
            change.ended.push_back(instance.id);
            continue;
        }
        FaultInstance part = instance;
        part.id = ++m_lastId;
        part.endedS = nowS;
        part.fault.workers.assign(over, touched.end());
        touched.erase(over, touched.end());
        change.ended.push_back(part.id);
        parts.emplace_back(place + 1, std::move(part));
    }
    for (auto part = parts.rbegin(); part != parts.rend(); ++part) {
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
    const auto each = [&](const auto& change) {
        for (const int worker : fault.workers) {
            change(m_replicas[std::size_t(worker == kServerReplica ? m_workers : worker)]);
        }
    };
    switch (fault.kind) {
    case FaultKind::crash:
        return each([](ReplicaFaults& replica) { replica.isDown = true; });
    case FaultKind::slow:
        return each([&](ReplicaFaults& replica) { replica.slowFactor = fault.factor; });
    case FaultKind::corrupt:
        return each([&](ReplicaFaults& replica) { replica.corruption = fault.mode; });
    case FaultKind::probability:
        for (ReplicaFaults& replica : fault.workers.empty() ? std::span(m_replicas) : std::span<ReplicaFaults>()) {
            replica.probability = fault.probability;
        }
        return each([&](ReplicaFaults& replica) { replica.probability = fault.probability; });
    case FaultKind::partition:
        return applyPartition(fault);
    case FaultKind::network:
        return set(m_globalOverrides, fault);
    case FaultKind::link:
        for (const int worker : fault.workers) {
            set(m_links[keyOf(replicaOf(worker), kAnyReplica)], fault);
        }
        if (fault.workers.empty()) {
            set(m_links[keyOf(replicaOf(fault.from), replicaOf(fault.to))], fault);
        }
        return;
    case FaultKind::rejoin:
    case FaultKind::heal:
        return;  // Recoveries are never active.
    }
}

/// Unlisted workers form one additional side. An unlisted server stays with worker 0.
void ActiveFaults::applyPartition(const Fault& partition)
{
    std::fill(m_sides.begin(), m_sides.end(), 0);
    bool serverListed = false;
    for (std::size_t side = 0; side < partition.groups.size(); ++side) {
        for (const int replica : partition.groups[side]) {
            serverListed = serverListed || replica == kServerReplica;
            m_sides[std::size_t(replica == kServerReplica ? m_workers : replica)] = int(side) + 1;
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
    const auto found = std::find_if(m_all.begin(), m_all.end(), [id](const FaultInstance& d) { return d.id == id; });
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
void ActiveFaults::set(LinkSettings& settings, const Fault& fault) const
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (const std::optional<double>& given = fault.*kLinkSettings[i].first) {
            settings[i] = {m_activeIndices.size(), *given};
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
        for (std::size_t i = 0; found != m_links.end() && i < latest.size(); ++i) {
            latest[i] = found->second[i].since > latest[i].since ? found->second[i] : latest[i];
        }
    }
    return networkWith(m_network, latest);
}

NetworkSpec ActiveFaults::networkWith(NetworkSpec spec, const LinkSettings& settings)
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (settings[i].since > 0) {
            spec.*kLinkSettings[i].second = settings[i].value;
        }
    }
    return spec;
}

bool ActiveFaults::isPartitioned() const
{
    return std::adjacent_find(m_sides.begin(), m_sides.end(), std::not_equal_to<>()) != m_sides.end();
}

}  // namespace gossip
