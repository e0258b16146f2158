// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/records.h>
#include <gossip/scenario.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <unordered_map>
#include <vector>

/// What disturbs a run: the one place that says what is in force. The cluster acts by it, a run's updates carry it, and
/// whoever replays the events of a run folder gets the same value back.
namespace gossip {

/// Something that lasts, from when it acted until it ends.
struct Disturbance {
    std::uint64_t id = 0;  ///< in the order of acting, from 1
    Fault fault;           ///< kind, whom, and the values in force because of it; `atS` is when it acted
    double endedS = std::numeric_limits<double>::infinity();  ///< infinite: in force

    /// The one whose end was taken back, or of which this is a part that ended earlier; 0: none.
    std::uint64_t continues = 0;

    [[nodiscard]] bool inForce() const { return endedS == std::numeric_limits<double>::infinity(); }
    /// When it ended or will end by itself; infinite: lasts until somebody ends it.
    [[nodiscard]] double untilS() const;

    bool operator==(const Disturbance&) const = default;
};

/// All disturbances of a run and what follows from them.
///
/// One rule for every kind: of those in force that touch the same worker or link the latest wins, and when it ends,
/// what was before it is back. Link and network settings lie over each other key by key. `rejoin` ends crashes and
/// corruption of its workers, `heal` every cut, `slow` with factor 1 slowness. A lasting one ends earlier lasting ones
/// that it hides wholly, so that sliders do not pile up, and one that says what is so anyway disturbs nothing.
///
/// Workers are numbered as in Fault (kServerNode is the server); queries by node also take the server's number behind
/// the workers. A plain value without threads of its own; queries by node or link take constant time.
///
/// Somebody who watches a run takes the newest from RunStatus::disturbances. Somebody who looks back starts with one of
/// the scenario and hands it the events in their order:
///
///     Disturbances then(files.scenario, findProtocol(files.scenario.protocol.id)->hasServer);
///     for (const Event& event : files.events) { then.take(event); }
class Disturbances {
public:
    Disturbances() = default;
    /// \param hasServer  the protocol has one (ProtocolInfo)
    Disturbances(const Scenario& scenario, bool hasServer);
    /// \param probability  exchange probability of every worker
    Disturbances(const NetworkSpec& network, int workers, bool hasServer, double probability = 0.0);

    /// What an act began and ended, by id.
    struct Change {
        std::vector<std::uint64_t> begun;  ///< those with `forS` are to be ended at untilS()
        std::vector<std::uint64_t> ended;
        [[nodiscard]] bool isNothing() const { return begun.empty() && ended.empty(); }
    };
    /// \param fault  of nodes that there are: see fitted()
    Change act(const Fault& fault, double nowS);
    /// Ends those of \p ids that are still in force.
    Change end(const std::vector<std::uint64_t>& ids, double nowS);
    /// Ends everything: what remains is the scenario as it was written, without its timeline.
    Change endAll(double nowS);
    /// Takes the end of disturbances back: they are in force again, for the time that they would still have had.
    Change again(const std::vector<std::uint64_t>& ids, double nowS);
    /// Takes an act back: ends what it began, and what it ended is in force again. The result can be taken back too.
    Change undo(const Change& change, double nowS);
    /// Does what an event of a run tells; events that tell of no disturbance change nothing. In the order of the
    /// events, from the first on, this gives what the run itself had.
    Change take(const Event& event);

    /// Without the nodes that do not exist; empty when none of those that it names does.
    [[nodiscard]] std::optional<Fault> fitted(const Fault& fault) const;

    /// Later ones win; of those that are over the newest kMostEnded are kept.
    [[nodiscard]] const std::vector<Disturbance>& all() const { return m_all; }
    [[nodiscard]] std::vector<Disturbance> inForce() const;
    [[nodiscard]] const Disturbance* find(std::uint64_t id) const;

    // --- what follows ---

    [[nodiscard]] bool isDown(int node) const { return at(node).isDown; }            ///< by a crash
    [[nodiscard]] double slowFactor(int node) const { return at(node).slowFactor; }  ///< 1: as fast as it is
    [[nodiscard]] bool isSlowed(int node) const { return slowFactor(node) > 1.0; }
    [[nodiscard]] std::optional<CorruptMode> corruption(int node) const { return at(node).corruption; }
    /// Exchange probability; 0 for protocols without.
    [[nodiscard]] double probability(int worker) const { return at(worker).probability; }
    [[nodiscard]] double highestProbability() const;  ///< of all workers
    /// For all links; faults of single ones left out.
    [[nodiscard]] const NetworkSpec& network() const { return m_everywhere; }
    [[nodiscard]] NetworkSpec link(int from, int to) const
    {
        return m_links.empty() ? m_everywhere : link(from, to, m_network);
    }
    /// The same of a link that is like \p calm while nothing disturbs it.
    [[nodiscard]] NetworkSpec link(int from, int to, const NetworkSpec& calm) const;
    /// Side of the cut of every node, the server behind the workers; all 0: no cut.
    [[nodiscard]] const std::vector<int>& sides() const { return m_sides; }
    [[nodiscard]] bool isCut() const;
    [[nodiscard]] bool isCutBetween(int a, int b) const { return m_sides[std::size_t(a)] != m_sides[std::size_t(b)]; }
    /// Whether a message could arrive: no cut between them, and a loss below 1.
    [[nodiscard]] bool passes(int from, int to) const { return !isCutBetween(from, to) && link(from, to).loss < 1.0; }
    /// Whether links may differ from each other, also in their two directions.
    [[nodiscard]] bool disturbsSingleLinks() const { return !m_links.empty(); }

    static constexpr std::size_t kMostEnded = 2000;

    /// For checkpoints: goes on from what all() said.
    void restore(std::vector<Disturbance> all);

private:
    /// What is in force for one node, kept ready.
    struct Node {
        double slowFactor = 1.0;
        double probability = 0.0;
        std::optional<CorruptMode> corruption;
        bool isDown = false;
    };
    [[nodiscard]] const Node& at(int node) const { return m_nodes[std::size_t(nodeOf(node))]; }
    [[nodiscard]] int named(int node) const { return node == m_workers ? kServerNode : node; }
    /// One setting of links and which disturbance in force it is of, counted from 1; 0: the scenario's own.
    struct LinkSetting {
        std::size_t since = 0;
        double value = 0.0;
    };
    using LinkSettings = std::array<LinkSetting, 4>;  ///< latency, jitter, bandwidth, loss
    static constexpr int kEverybody = -1;
    /// Of a link, or of all links of a node: to and from kEverybody.
    static std::uint64_t keyOf(int from, int to)
    {
        return std::uint64_t(std::uint32_t(from)) << 32 | std::uint32_t(to);
    }
    [[nodiscard]] int nodeOf(int name) const { return name == kServerNode ? m_workers : name; }
    void set(LinkSettings& settings, const Fault& fault) const;
    [[nodiscard]] static NetworkSpec networkWith(NetworkSpec spec, const LinkSettings& settings);
    [[nodiscard]] bool saysWhatIsSo(const Fault& fault) const;
    [[nodiscard]] bool stemsFrom(const Disturbance& disturbance, const std::vector<std::uint64_t>& ids) const;
    [[nodiscard]] std::vector<std::uint64_t> timedLike(const Fault& fault) const;
    void begin(const Fault& fault, double nowS, Change& change);
    void endFor(FaultKind kind, const std::vector<int>& workers, double nowS, Change& change);
    template <class Which>
    void endIf(const Which& which, double nowS, Change& change);
    void forgetOldest();
    void refresh();
    void lay(const Fault& fault);
    void divide(const Fault& cut);

    NetworkSpec m_network;
    double m_probability = 0.0;
    int m_workers = 0;
    bool m_hasServer = false;
    std::vector<Disturbance> m_all;
    std::uint64_t m_lastId = 0;

    // Follows from what stands above; refresh() works it out.
    std::vector<std::size_t> m_inForce;  ///< places in m_all, ascending
    std::vector<Node> m_nodes;           ///< the server behind the workers
    LinkSettings m_ofAllLinks{};
    NetworkSpec m_everywhere;                                 ///< the same, with what no fault changes
    std::unordered_map<std::uint64_t, LinkSettings> m_links;  ///< by keyOf(), what single links and nodes differ in
    std::vector<int> m_sides;
};

}  // namespace gossip
