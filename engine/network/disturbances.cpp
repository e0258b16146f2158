// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/disturbances.h>

#include <gossip/catalogue.h>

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

bool changes(const Fault& fault, const NetworkSpec& spec)
{
    return std::any_of(kLinkSettings.begin(), kLinkSettings.end(), [&](const auto& setting) {
        return (fault.*setting.first).value_or(spec.*setting.second) != spec.*setting.second;
    });
}

bool isOfLinks(FaultKind kind)
{
    return kind == FaultKind::link || kind == FaultKind::network;
}

bool lists(const std::vector<int>& nodes, int node)
{
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

/// Whether a worker's fault touches a node; an exchange probability without workers is everybody's.
bool touches(const Fault& fault, int node)
{
    return lists(fault.workers, node) || (fault.kind == FaultKind::probability && fault.workers.empty());
}

/// Whether nothing of \p before would show while \p later is in force.
bool hides(const Fault& later, const Fault& before)
{
    if (later.kind != before.kind) {
        return false;
    }
    if (later.kind == FaultKind::partition) {
        return true;
    }
    if (isOfLinks(later.kind)) {
        const bool same = later.workers == before.workers && later.from == before.from && later.to == before.to;
        return same && std::all_of(kLinkSettings.begin(), kLinkSettings.end(), [&](const auto& setting) {
                   return (later.*setting.first).has_value() || !(before.*setting.first).has_value();
               });
    }
    const bool everybody = later.kind == FaultKind::probability && later.workers.empty();
    return everybody || (!before.workers.empty() && std::all_of(before.workers.begin(), before.workers.end(),
                                                                [&](int node) { return lists(later.workers, node); }));
}

}  // namespace

double Disturbance::untilS() const
{
    return inForce() && fault.forS ? fault.atS + *fault.forS : endedS;
}

Disturbances::Disturbances(const Scenario& scenario, bool hasServer)
    : Disturbances(scenario.network, scenario.workers.count, hasServer,
                   startProbability(scenario.protocol).value_or(0.0))
{}

Disturbances::Disturbances(const NetworkSpec& network, int workers, bool hasServer, double probability)
    : m_network(network),
      m_probability(probability),
      m_workers(workers),
      m_hasServer(hasServer),
      m_nodes(std::size_t(workers) + 1),
      m_sides(std::size_t(workers) + (hasServer ? 1 : 0), 0)
{
    refresh();
}

Disturbances::Change Disturbances::act(const Fault& fault, double nowS)
{
    forgetOldest();
    Change change;
    switch (fault.kind) {
    case FaultKind::rejoin:
        endFor(FaultKind::crash, fault.workers, nowS, change);
        endFor(FaultKind::corrupt, fault.workers, nowS, change);
        break;
    case FaultKind::heal:
        endIf([](const Fault& other) { return other.kind == FaultKind::partition; }, nowS, change);
        break;
    case FaultKind::slow:
        if (fault.factor <= 1.0) {
            endFor(FaultKind::slow, fault.workers, nowS, change);
            break;
        }
        [[fallthrough]];
    default:
        begin(fault, nowS, change);
    }
    refresh();
    return change;
}

/// Before a change, not after it: whoever is told of what has ended finds it.
void Disturbances::forgetOldest()
{
    while (m_all.size() > m_inForce.size() + kMostEnded) {
        m_all.erase(std::min_element(m_all.begin(), m_all.end(),
                                     [](const Disturbance& a, const Disturbance& b) { return a.endedS < b.endedS; }));
        refresh();
    }
}

void Disturbances::begin(const Fault& fault, double nowS, Change& change)
{
    if (!fault.forS) {
        endIf([&](const Fault& other) { return !other.forS && hides(fault, other); }, nowS, change);
        refresh();
        if (saysWhatIsSo(fault)) {
            return;
        }
    }
    m_all.push_back({++m_lastId, fault});
    m_all.back().fault.atS = nowS;
    change.begun.push_back(m_lastId);
}

/// Whether a lasting fault changes nothing, now or when a timed one below it ends.
bool Disturbances::saysWhatIsSo(const Fault& fault) const
{
    const bool ofLinks = isOfLinks(fault.kind);
    const bool willChange = std::any_of(m_inForce.begin(), m_inForce.end(), [&](std::size_t place) {
        const Fault& other = m_all[place].fault;
        return other.forS && (ofLinks ? isOfLinks(other.kind) : other.kind == fault.kind);
    });
    if (willChange) {
        return false;
    }
    if (fault.kind == FaultKind::network) {
        return !disturbsSingleLinks() && !changes(fault, m_everywhere);
    }
    const auto everyNode = [this](const auto& isSo) {
        for (int node = 0; node < int(m_sides.size()); ++node) {
            if (!isSo(node)) {
                return false;
            }
        }
        return true;
    };
    if (fault.kind == FaultKind::link && fault.workers.empty()) {
        return !changes(fault, link(fault.from, fault.to));
    }
    if (fault.kind == FaultKind::link) {
        return std::all_of(fault.workers.begin(), fault.workers.end(), [&](int worker) {
            return everyNode(
                [&](int node) { return !changes(fault, link(worker, node)) && !changes(fault, link(node, worker)); });
        });
    }
    return fault.kind == FaultKind::probability &&
           everyNode([&](int node) { return !touches(fault, named(node)) || probability(node) == fault.probability; });
}

Disturbances::Change Disturbances::end(const std::vector<std::uint64_t>& ids, double nowS)
{
    Change change;
    for (const std::uint64_t id : ids) {
        const auto found = std::find_if(m_all.begin(), m_all.end(), [id](const Disturbance& d) { return d.id == id; });
        if (found != m_all.end() && found->inForce()) {
            found->endedS = nowS;
            change.ended.push_back(id);
        }
    }
    refresh();
    return change;
}

Disturbances::Change Disturbances::endAll(double nowS)
{
    Change change;
    endIf([](const Fault&) { return true; }, nowS, change);
    refresh();
    return change;
}

Disturbances::Change Disturbances::again(const std::vector<std::uint64_t>& ids, double nowS)
{
    Change change;
    for (const std::uint64_t id : ids) {
        const auto found = std::find_if(m_all.begin(), m_all.end(), [id](const Disturbance& d) { return d.id == id; });
        if (found == m_all.end() || found->inForce()) {
            continue;
        }
        Disturbance next{m_lastId + 1, found->fault};
        next.continues = id;
        next.fault.atS = nowS;
        if (next.fault.forS) {
            next.fault.forS = found->fault.atS + *found->fault.forS - nowS;
        }
        if (next.fault.forS.value_or(1.0) > 0.0) {
            m_lastId = next.id;
            m_all.insert(found + 1, next);  // in its old place, so that whatever won over it still does
            change.begun.push_back(next.id);
        }
    }
    refresh();
    return change;
}

Disturbances::Change Disturbances::undo(const Change& change, double nowS)
{
    // What the act began may have ended and been taken up again since: it goes on under other numbers.
    std::vector<std::uint64_t> itsOwn;
    for (const std::size_t place : m_inForce) {
        if (stemsFrom(m_all[place], change.begun)) {
            itsOwn.push_back(m_all[place].id);
        }
    }
    Change undone = end(itsOwn, nowS);
    undone.begun = again(change.ended, nowS).begun;
    return undone;
}

bool Disturbances::stemsFrom(const Disturbance& disturbance, const std::vector<std::uint64_t>& ids) const
{
    const Disturbance* at = &disturbance;
    while (at != nullptr && std::find(ids.begin(), ids.end(), at->id) == ids.end()) {
        at = at->continues > 0 ? find(at->continues) : nullptr;
    }
    return at != nullptr;
}

Disturbances::Change Disturbances::take(const Event& event)
{
    if (!event.fault) {
        return {};
    }
    switch (event.course) {
    case Event::Course::acts: {
        const std::optional<Fault> fault = fitted(*event.fault);
        return fault ? act(*fault, event.timeS) : Change();
    }
    case Event::Course::ends:
        return end(event.id > 0 ? std::vector{event.id} : timedLike(*event.fault), event.timeS);
    case Event::Course::goesOn:
        return again({event.continues}, event.timeS);
    }
    return {};
}

/// What an end without a number means, as run folders of earlier versions have it: the oldest timed one of the same
/// nodes.
std::vector<std::uint64_t> Disturbances::timedLike(const Fault& fault) const
{
    const auto found = std::find_if(m_inForce.begin(), m_inForce.end(), [&](std::size_t place) {
        const Fault& other = m_all[place].fault;
        return other.forS && other.kind == fault.kind && other.workers == fault.workers && other.from == fault.from &&
               other.to == fault.to;
    });
    return found == m_inForce.end() ? std::vector<std::uint64_t>() : std::vector{m_all[*found].id};
}

std::optional<Fault> Disturbances::fitted(const Fault& fault) const
{
    const auto missing = [this](int node) {
        return node >= m_workers || (node < 0 && !(m_hasServer && node == kServerNode));
    };
    Fault fitted = fault;
    std::erase_if(fitted.workers, missing);
    for (std::vector<int>& group : fitted.groups) {
        std::erase_if(group, missing);
    }
    const bool named = !fault.workers.empty();
    const bool oneLink = fault.kind == FaultKind::link && !named;
    if ((named && fitted.workers.empty()) || (oneLink && (missing(fault.from) || missing(fault.to)))) {
        return std::nullopt;
    }
    return fitted;
}

template <class Which>
void Disturbances::endIf(const Which& which, double nowS, Change& change)
{
    for (const std::size_t place : m_inForce) {
        if (m_all[place].inForce() && which(m_all[place].fault)) {
            m_all[place].endedS = nowS;
            change.ended.push_back(m_all[place].id);
        }
    }
}

/// Where a disturbance goes on for others it is divided: those for whom it ends get a number of their own.
void Disturbances::endFor(FaultKind kind, const std::vector<int>& workers, double nowS, Change& change)
{
    std::vector<std::pair<std::size_t, Disturbance>> parts;
    for (const std::size_t place : m_inForce) {
        Disturbance& disturbance = m_all[place];
        if (disturbance.fault.kind != kind) {
            continue;
        }
        std::vector<int>& touched = disturbance.fault.workers;
        const auto over =
            std::stable_partition(touched.begin(), touched.end(), [&](int w) { return !lists(workers, w); });
        if (over == touched.end()) {
            continue;
        }
        if (over == touched.begin()) {
            disturbance.endedS = nowS;
            change.ended.push_back(disturbance.id);
            continue;
        }
        Disturbance part = disturbance;
        part.id = ++m_lastId;
        part.continues = disturbance.id;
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

void Disturbances::restore(std::vector<Disturbance> all)
{
    m_all = std::move(all);
    m_lastId = 0;
    for (const Disturbance& disturbance : m_all) {
        m_lastId = std::max(m_lastId, disturbance.id);
    }
    refresh();
}

/// Works out anew what is kept ready for queries.
void Disturbances::refresh()
{
    Node calm;
    calm.probability = m_probability;
    std::fill(m_nodes.begin(), m_nodes.end(), calm);
    std::fill(m_sides.begin(), m_sides.end(), 0);
    m_ofAllLinks = {};
    m_links.clear();
    m_inForce.clear();
    for (std::size_t place = 0; place < m_all.size(); ++place) {
        if (!m_all[place].inForce()) {
            continue;
        }
        m_inForce.push_back(place);
        lay(m_all[place].fault);
    }
    m_everywhere = networkWith(m_network, m_ofAllLinks);
}

/// Lays a fault over what is in force for nodes and for all links.
void Disturbances::lay(const Fault& fault)
{
    const auto each = [&](const auto& change) {
        for (const int worker : fault.workers) {
            change(m_nodes[std::size_t(worker == kServerNode ? m_workers : worker)]);
        }
    };
    switch (fault.kind) {
    case FaultKind::crash:
        return each([](Node& node) { node.isDown = true; });
    case FaultKind::slow:
        return each([&](Node& node) { node.slowFactor = fault.factor; });
    case FaultKind::corrupt:
        return each([&](Node& node) { node.corruption = fault.mode; });
    case FaultKind::probability:
        for (Node& node : fault.workers.empty() ? std::span(m_nodes) : std::span<Node>()) {
            node.probability = fault.probability;
        }
        return each([&](Node& node) { node.probability = fault.probability; });
    case FaultKind::partition:
        return divide(fault);
    case FaultKind::network:
        return set(m_ofAllLinks, fault);
    case FaultKind::link:
        for (const int worker : fault.workers) {
            set(m_links[keyOf(nodeOf(worker), kEverybody)], fault);
        }
        if (fault.workers.empty()) {
            set(m_links[keyOf(nodeOf(fault.from), nodeOf(fault.to))], fault);
        }
        return;
    default:
        return;
    }
}

/// Workers of no list form one more side, a server of no list stays with worker 0.
void Disturbances::divide(const Fault& cut)
{
    std::fill(m_sides.begin(), m_sides.end(), 0);
    bool serverListed = false;
    for (std::size_t side = 0; side < cut.groups.size(); ++side) {
        for (const int node : cut.groups[side]) {
            serverListed = serverListed || node == kServerNode;
            m_sides[std::size_t(node == kServerNode ? m_workers : node)] = int(side) + 1;
        }
    }
    if (m_hasServer && !serverListed) {
        m_sides.back() = m_sides.front();
    }
}

std::vector<Disturbance> Disturbances::inForce() const
{
    std::vector<Disturbance> found;
    for (const std::size_t place : m_inForce) {
        found.push_back(m_all[place]);
    }
    return found;
}

const Disturbance* Disturbances::find(std::uint64_t id) const
{
    const auto found = std::find_if(m_all.begin(), m_all.end(), [id](const Disturbance& d) { return d.id == id; });
    return found == m_all.end() ? nullptr : &*found;
}

double Disturbances::highestProbability() const
{
    double highest = 0.0;
    for (int worker = 0; worker < m_workers; ++worker) {
        highest = std::max(highest, probability(worker));
    }
    return highest;
}

/// The newest disturbance in force says so.
void Disturbances::set(LinkSettings& settings, const Fault& fault) const
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (const std::optional<double>& given = fault.*kLinkSettings[i].first) {
            settings[i] = {m_inForce.size(), *given};
        }
    }
}

NetworkSpec Disturbances::link(int from, int to, const NetworkSpec& calm) const
{
    LinkSettings latest = m_ofAllLinks;
    for (const std::uint64_t key :
         {keyOf(nodeOf(from), nodeOf(to)), keyOf(nodeOf(from), kEverybody), keyOf(nodeOf(to), kEverybody)}) {
        const auto found = m_links.find(key);
        for (std::size_t i = 0; found != m_links.end() && i < latest.size(); ++i) {
            latest[i] = found->second[i].since > latest[i].since ? found->second[i] : latest[i];
        }
    }
    return networkWith(calm, latest);
}

NetworkSpec Disturbances::networkWith(NetworkSpec spec, const LinkSettings& settings)
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (settings[i].since > 0) {
            spec.*kLinkSettings[i].second = settings[i].value;
        }
    }
    return spec;
}

bool Disturbances::isCut() const
{
    return std::adjacent_find(m_sides.begin(), m_sides.end(), std::not_equal_to<>()) != m_sides.end();
}

}  // namespace gossip
