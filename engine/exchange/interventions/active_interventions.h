// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/interventions/dropout.h"
#include "engine/exchange/interventions/events.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

/// The single source of truth for which interventions are active in a run. The worker group acts on it, run updates
/// carry it, and replaying the events of a run folder reproduces it.
namespace gossip {

/// One occurrence of an intervention, from its start to its end.
struct InterventionInstance {
    std::uint64_t id = 0;       ///< Assigned in order of creation, starting at 1.
    Intervention intervention;  ///< The kind, targets and settings; `atS` is the actual start time.
    double endedS = std::numeric_limits<double>::infinity();  ///< Infinite while the intervention is active.
    Silence silence = {};  ///< For a dropout, which lasts until messages cross again.

    /// Returns how long the intervention lasts by itself, if it has a duration.
    [[nodiscard]] std::optional<double> lastingS() const;
    [[nodiscard]] bool isActive() const { return endedS == std::numeric_limits<double>::infinity(); }
    /// Returns the time at which the intervention ended or will expire, or infinity if it lasts until it is ended
    /// explicitly.
    [[nodiscard]] double untilS() const;

    bool operator==(const InterventionInstance&) const = default;
};

/// The active and past interventions of a run, and their combined effect on replicas and links.
///
/// One rule applies to every kind: among the active interventions that affect the same worker or link, the latest wins,
/// and when it ends the previous state returns. Link and network settings are overlaid key by key. `rejoin` ends the
/// crashes and corruption of its workers, `heal` ends all partitions, and `slow` with factor 1 ends slowdowns. An
/// intervention without a duration ends earlier such interventions that it completely overrides, so that moving a
/// slider does not pile them up, and it is not recorded if it changes nothing.
///
/// Beneath the faults on links lie the sites. A site has the link and the PC of all sites, except for the values that
/// `sites` or a `site` intervention gives it. Between two sites, the worse of each value holds. The workers of one site
/// share its link, and their messages to each other bypass it. The server has the link of all sites.
///
/// Workers are numbered as in Intervention (kServerReplica is the server); queries by replica also accept the server's
/// replica number, which follows the workers'. This is a plain value type without synchronization. Queries by replica
/// or link take constant time.
///
/// To observe a run in progress, use the instance in RunStatus. To reconstruct the past, construct one from the
/// scenario and replay the events in order:
///
///     ActiveInterventions interventions(files.scenario, findProtocol(files.scenario.protocol.id)->hasServer);
///     for (const Event& event : files.events) { interventions.replay(event); }
class ActiveInterventions {
public:
    ActiveInterventions() = default;
    /// \param hasServer  Whether the protocol has a server (see ProtocolInfo).
    ActiveInterventions(const Scenario& scenario, bool hasServer);
    /// \param probability  Initial exchange probability of every worker.
    ActiveInterventions(const NetworkSpec& network, int workers, bool hasServer, double probability = 0.0);

    /// The IDs of the interventions that an operation started and ended.
    struct Change {
        std::vector<std::uint64_t> begun;  ///< The caller must end those that have a duration (`forS`) at untilS().
        std::vector<std::uint64_t> ended;
        [[nodiscard]] bool isEmpty() const { return begun.empty() && ended.empty(); }
    };
    /// Applies an intervention at time \p nowS.
    /// \param intervention  Must name only existing replicas; see restrictedToExistingReplicas().
    Change apply(const Intervention& intervention, double nowS);
    /// Ends those of \p ids that are still active.
    Change end(const std::vector<std::uint64_t>& ids, double nowS);
    /// Applies a recorded event; events unrelated to interventions are ignored. Replaying all events of a run in order
    /// reproduces its interventions.
    Change replay(const Event& event);

    /// Returns \p intervention without the replicas that do not exist, or nullopt if none of its targets exists.
    [[nodiscard]] std::optional<Intervention> restrictedToExistingReplicas(const Intervention& intervention) const;

    /// Returns all instances in ascending precedence. Of the ended ones, only the most recent kMaxEnded are kept,
    /// and hardly any of the random ones, because they are many and the events have them all.
    [[nodiscard]] const std::vector<InterventionInstance>& all() const { return m_all; }
    [[nodiscard]] std::vector<InterventionInstance> active() const;
    /// Returns the instance with \p id, or null if it is not among all().
    [[nodiscard]] const InterventionInstance* find(std::uint64_t id) const;

    // --- Combined effect ---

    [[nodiscard]] bool isDown(int replica) const { return at(replica).isDown; }  ///< True if the replica is crashed.
    /// Returns since when the replica is down because its PC is of the kind that is switched off at times.
    [[nodiscard]] std::optional<double> switchedOffS(int replica) const { return at(replica).switchedOffS; }
    [[nodiscard]] double slowFactor(int replica) const { return at(replica).slowFactor; }  ///< 1 means no slowdown.
    [[nodiscard]] bool isSlowed(int replica) const { return slowFactor(replica) > 1.0; }
    [[nodiscard]] std::optional<CorruptMode> corruption(int replica) const { return at(replica).corruption; }
    /// Returns the worker's exchange probability, or 0 if the protocol has none.
    [[nodiscard]] double probability(int worker) const { return at(worker).probability; }
    [[nodiscard]] double highestProbability() const;  ///< The maximum over all workers.
    /// Returns the settings common to all links, ignoring interventions on individual links.
    [[nodiscard]] const NetworkSpec& network() const { return m_globalSpec; }
    /// Returns what is set for all sites.
    [[nodiscard]] SiteConditions conditions() const { return gossip::conditionsOf(m_globalSpec, m_globalPc); }
    /// Returns what the site of \p replica has. A worker that holds several sites has the worst of them.
    [[nodiscard]] SiteConditions conditionsOf(int replica) const
    {
        return gossip::conditionsOf(at(replica).link, at(replica).pc);
    }
    /// Returns true if every site has the dropouts and the PC that it has in \p other.
    [[nodiscard]] bool hasSameRandomFaults(const ActiveInterventions& other) const;
    /// Returns network() with the worst of each value that any site has. Its bandwidth is the least that a worker gets
    /// of its site's uplink or downlink.
    [[nodiscard]] const NetworkSpec& worstSiteLink() const { return m_worstSiteLink; }
    /// Returns the replica number of the first worker at the site of \p replica. The server is a site by itself.
    [[nodiscard]] int firstOfSite(int replica) const { return m_firstOfSite[std::size_t(replicaOf(replica))]; }
    [[nodiscard]] bool areAtOneSite(int a, int b) const { return a != b && firstOfSite(a) == firstOfSite(b); }
    [[nodiscard]] const Link& linkOfSite(int replica) const { return at(replica).link; }
    /// Returns the bandwidth that a fault has given to all links of \p replica together, if one has.
    [[nodiscard]] std::optional<double> portMbps(int replica) const;
    [[nodiscard]] bool hasDropouts() const { return m_hasDropouts; }
    [[nodiscard]] bool isInDropout(int replica) const { return at(replica).dropout != 0; }
    /// Returns the time for which the active dropouts silence the link between \p a and \p b.
    [[nodiscard]] Silence silenceBetween(int a, int b) const
    {
        return at(a).dropout == at(b).dropout ? Silence() : at(a).silence.joinedWith(at(b).silence);
    }
    /// Returns the current settings of the link from \p from to \p to.
    [[nodiscard]] Link link(int from, int to) const;
    /// Returns each replica's side of the network partition, with the server last. All are 0 if there is no partition.
    [[nodiscard]] const std::vector<int>& sides() const { return m_sides; }
    /// Returns what sides() is while \p partition is the latest one.
    [[nodiscard]] std::vector<int> sidesOf(const Intervention& partition) const;
    [[nodiscard]] bool isPartitioned() const;
    [[nodiscard]] bool isPartitionedBetween(int a, int b) const
    {
        return m_sides[std::size_t(a)] != m_sides[std::size_t(b)];
    }
    /// Returns true if a message could arrive: the replicas are not partitioned and their link does not lose
    /// everything.
    [[nodiscard]] bool canDeliver(int from, int to) const
    {
        return !isPartitionedBetween(from, to) && !link(from, to).losesEverything();
    }
    /// Returns since when the link between \p a and \p b has lost everything in some direction, or else infinity.
    [[nodiscard]] double cutSinceS(int a, int b) const;
    /// Returns true if a single link may be cut, so that two replicas can reach a third one but not each other.
    [[nodiscard]] bool hasCutBetweenPair() const { return m_hasCutBetweenPair; }
    /// Returns true if links, and the two directions of a link, may differ.
    [[nodiscard]] bool hasLinkFaults() const { return !m_links.empty() || !m_sites.empty(); }

    [[nodiscard]] int replicaCount() const { return int(m_sides.size()); }
    /// Returns the number by which an Intervention refers to \p replica.
    [[nodiscard]] int scenarioId(int replica) const { return replica == m_workers ? kServerReplica : replica; }

    static constexpr std::size_t kMaxEnded = 2000;

    /// Restores the instances from a checkpoint of all().
    void restore(std::vector<InterventionInstance> all);

private:
    /// The cached effect of the active interventions on one replica.
    struct ReplicaInterventions {
        double slowFactor = 1.0;
        double probability = 0.0;
        std::optional<CorruptMode> corruption;
        bool isDown = false;
        std::optional<double> switchedOffS;
        Link link;  ///< That of its site, like the next.
        PcKind pc = PcKind::alwaysOn;
        std::uint64_t dropout = 0;  ///< The ID of the latest active dropout, or 0.
        Silence silence;
    };
    [[nodiscard]] const ReplicaInterventions& at(int replica) const
    {
        return m_replicas[std::size_t(replicaOf(replica))];
    }
    [[nodiscard]] ReplicaInterventions& at(int replica) { return m_replicas[std::size_t(replicaOf(replica))]; }
    /// The values that interventions have given to a link.
    struct LinkSettings {
        LinkChange values;
        /// For each value, the 1-based position among the active interventions of the one that set it, or else 0.
        Link precedence;
    };
    static constexpr int kAnyReplica = -1;
    /// Returns the map key of one link or, if \p to is kAnyReplica, of all links to and from a replica.
    static std::uint64_t keyOf(int from, int to)
    {
        return std::uint64_t(std::uint32_t(from)) << 32 | std::uint32_t(to);
    }
    /// The inverse of scenarioId(): maps kServerReplica to the server's replica number.
    [[nodiscard]] int replicaOf(int id) const { return id == kServerReplica ? m_workers : id; }
    [[nodiscard]] bool exists(int id) const;
    void overrideSettings(LinkSettings& settings, const Intervention& intervention) const;
    [[nodiscard]] LinkSettings overridesOf(int from, int to) const;
    [[nodiscard]] bool isRedundant(const Intervention& intervention) const;
    [[nodiscard]] bool overlapsTimedIntervention(const Intervention& intervention) const;
    [[nodiscard]] bool changesAnyLink(const Intervention& intervention) const;
    [[nodiscard]] bool changesAnyProbability(const Intervention& intervention) const;
    void begin(const Intervention& intervention, double nowS, Change& change);
    void endFor(InterventionKind kind, const std::vector<int>& workers, double nowS, Change& change);
    template <class Predicate>
    void endIf(const Predicate& shouldEnd, double nowS, Change& change);
    void endLapsedRandomFaults(double nowS, Change& change);
    void pruneEnded();
    void refresh();
    void overlay(const InterventionInstance& instance);
    void applySiteSettings();
    void findWorstSiteLink();
    void applySiteChange(const Intervention& change);
    void applyProbability(const Intervention& intervention);
    void applyLinkFault(const Intervention& intervention);

    NetworkSpec m_network;       ///< The scenario's settings, without any intervention.
    double m_probability = 0.0;  ///< The scenario's exchange probability.
    int m_workers = 0;
    bool m_hasServer = false;
    PcSpec m_pc;
    /// The parts of the scenario that may be large, which all copies share.
    struct Sites {
        std::map<std::string, std::vector<int>> workers;  ///< The entries of allSites().
        std::map<std::string, SiteSpec> own;
    };
    std::shared_ptr<const Sites> m_scenarioSites = std::make_shared<const Sites>();
    std::vector<int> m_firstOfSite;            ///< The server is last.
    std::map<int, int> m_workersAtSharedSite;  ///< By the first worker, for the sites that have several.
    std::vector<InterventionInstance> m_all;
    std::uint64_t m_lastId = 0;

    // The fields below are derived from those above by refresh().
    std::vector<std::size_t> m_activeIndices;      ///< Indices into m_all, ascending.
    std::vector<ReplicaInterventions> m_replicas;  ///< The server is last.
    LinkSettings m_globalOverrides{};
    NetworkSpec m_globalSpec;  ///< m_network with m_globalOverrides applied.
    PcKind m_globalPc = PcKind::alwaysOn;
    std::map<std::string, SiteSpec> m_sites;  ///< What each site has of its own.
    NetworkSpec m_worstSiteLink;
    bool m_hasPlainLinks = true;  ///< True if m_globalSpec holds between any two replicas, unless a fault changes it.
    bool m_hasDropouts = false;
    /// Overrides for individual links and replicas, keyed by keyOf().
    std::unordered_map<std::uint64_t, LinkSettings> m_links;
    std::vector<int> m_sides;
    bool m_hasCutBetweenPair = false;
};

/// Returns the network of \p scenario with the worst of each value that any site has at the start. Estimates that know
/// only one link use this one, because the slowest site sets the pace.
NetworkSpec worstSiteLinkOf(const Scenario& scenario);

}  // namespace gossip
