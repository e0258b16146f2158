// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/weight_sums.h"
#include "distributed/chronicle.h"
#include "distributed/courier.h"
#include "distributed/gallery.h"

#include <deque>
#include <functional>

namespace gossip {
class LiveScheduler;
}

namespace gossip::distributed {

/// What is known of all workers where their models are not at hand.
struct Glance {
    std::map<int, FlatArray> sketches;
    std::map<int, double> accuracies;  ///< as their own PCs found last
    std::optional<WeightAccount> weights = {};
    std::optional<double> valueMean = {};  ///< see MetricsRow
};

/// One process's part in a run on several PCs: between its Run, which holds some of the workers or none, and its
/// Station, which brings letters. Keeps the cluster's directory by reports, its clock with the others', and has the
/// run obey what the chronicle says.
///
/// Threading: safe from every thread; only take() and tick() send. Its lock comes before the scheduler's.
class Part {
public:
    struct Role {
        ProcessId process = 0;
        int host = Placement::kObserver;
        bool controls = false;
    };
    Part(std::shared_ptr<transport::Wire> wire, std::shared_ptr<Chronicle> chronicle, const Role& role);

    [[nodiscard]] PcShare share() const { return m_chronicle->shareOf(m_role.host); }
    [[nodiscard]] const Role& role() const { return m_role; }

    // --- for the Run ---

    [[nodiscard]] Placement placement() { return {m_hostOf, m_role.host, &m_courier}; }
    struct Attachment {
        LiveScheduler& scheduler;
        ClusterListener& listener;
        const WeightSums& ledger;
        Codec codec;
        std::function<void(const Order&)> obey;
    };
    /// \param ordersInState  of the checkpoint that the run was loaded from: they are not obeyed again
    void attach(Attachment run, std::set<std::uint64_t> ordersInState);
    [[nodiscard]] std::set<std::uint64_t> ordersInState() const;
    /// Before the scheduler dies. Nothing happens any more.
    void detach();
    /// Waits for the others, or until it is known that they do not come. Workers that are late rejoin.
    void join();
    /// For all PCs, this one too. \return its id; 0: not taken
    std::uint64_t order(Instruction what);
    /// An observer is there who evaluates all models, so that this node need not.
    [[nodiscard]] bool isEvaluatedElsewhere() const;
    /// Asks the others for models or sketches, unless it has. Empty: they are not there yet.
    std::optional<Glance> glance();
    /// After the last step: waits until what is under way is settled. The next glance has the last ledger, unless the
    /// run goes on without this process.
    void settle();
    /// Messages that other PCs have rejected, as an observer knows.
    [[nodiscard]] std::uint64_t rejectedElsewhere() const;
    [[nodiscard]] std::vector<PcStatus> pcs() const;

    // --- for the Station ---

    Refusal take(const transport::Contact& from, const Text& text, const Body& body);
    void tick(const std::map<ProcessId, transport::Contact>& contacts);
    /// What a node's Run has produced, for observers.
    void pass(const RunNews& news);
    /// No letter will come any more: the Run ends here.
    void abandon();
    /// Fills in time and bytes.
    void describe(Presence& presence) const;
    /// Fills in what only it knows, and keeps all for pcs().
    void complete(std::vector<PcStatus>& pcs);
    [[nodiscard]] std::size_t largestBody() const;
    [[nodiscard]] Phase phase() const;

private:
    /// Another process in the run.
    struct Partner {
        ProcessId process = 0;            ///< 0: never heard of
        PcState state = PcState::absent;  ///< running: it is there
        double heardS = 0.0;
        Report report;
        std::optional<Details> counted;
        ProcessId countedOf = 0;
        std::deque<std::pair<double, double>> clocks;  ///< error and offset [s], of the newest reports

        [[nodiscard]] bool isUp() const { return state == PcState::running; }
    };

    [[nodiscard]] bool isObserver() const { return m_role.host == Placement::kObserver; }
    [[nodiscard]] const NodesSpec& spec() const { return m_chronicle->run.scenario.nodes; }
    [[nodiscard]] const std::string& nameOf(int host) const { return spec().hosts[std::size_t(host)].first; }
    [[nodiscard]] bool holds(int host, int node) const;
    [[nodiscard]] bool isFounder() const;
    [[nodiscard]] Cluster& cluster() const REQUIRES(m_mutex);
    void inTurn(const std::function<void(const Courier::Turn&)>& act) REQUIRES(m_mutex);
    void obeyOrders() REQUIRES(m_mutex);
    void change(int host, PcState state) REQUIRES(m_mutex);
    void enter(Phase phase) REQUIRES(m_mutex);
    [[nodiscard]] bool isLeaving() const REQUIRES(m_mutex);
    [[nodiscard]] bool mayJoin(double waitedS) const REQUIRES(m_mutex);
    [[nodiscard]] bool allHaveReached(Phase phase) const REQUIRES(m_mutex);
    [[nodiscard]] Balance weigh() REQUIRES(m_mutex);
    [[nodiscard]] std::map<ProcessId, Balance> lastBalances() const REQUIRES(m_mutex);
    void cut(std::uint64_t number) REQUIRES(m_mutex);
    void watchLines() REQUIRES(m_mutex);
    void beginGlance() REQUIRES(m_mutex);

    // part_reports.cpp
    void report(const std::map<ProcessId, transport::Contact>& contacts, bool isBeat) REQUIRES(m_mutex);
    [[nodiscard]] Report ownReport() const REQUIRES(m_mutex);
    [[nodiscard]] Details takeDetails() REQUIRES(m_mutex);
    [[nodiscard]] bool isSound(int host, const Report& report) const;
    [[nodiscard]] bool isSound(int host, const Details& details) const;
    void hear(int host, ProcessId from, const Report& report) REQUIRES(m_mutex);
    bool catchUpWith(const Report& report) REQUIRES(m_mutex);
    void keepTime(Partner& host) REQUIRES(m_mutex);
    void count(Partner& host, const Details& details) REQUIRES(m_mutex);
    void retell(const Details& details) REQUIRES(m_mutex);

    const std::shared_ptr<transport::Wire> m_wire;
    const std::shared_ptr<Chronicle> m_chronicle;
    const Role m_role;
    const std::vector<int> m_hostOf;
    Courier m_courier;  ///< under the lock, but as a Transport

    mutable Mutex m_mutex;
    Condition m_ticked;
    Post m_post GUARDED_BY(m_mutex);
    std::optional<Attachment> m_run GUARDED_BY(m_mutex);
    std::optional<Gallery> m_gallery GUARDED_BY(m_mutex);
    std::vector<Partner> m_hosts GUARDED_BY(m_mutex);
    std::map<ProcessId, Partner> m_observers GUARDED_BY(m_mutex);
    Phase m_phase GUARDED_BY(m_mutex) = Phase::waiting;
    bool m_isAbandoned GUARDED_BY(m_mutex) = false;
    bool m_isStopped GUARDED_BY(m_mutex) = false;  ///< by an order
    std::size_t m_obeyed GUARDED_BY(m_mutex) = 0;
    std::set<std::uint64_t> m_inState GUARDED_BY(m_mutex);
    double m_resumedS GUARDED_BY(m_mutex) = 0.0;
    double m_weightAtFirst GUARDED_BY(m_mutex) = 0.0;
    std::optional<Balance> m_balance GUARDED_BY(m_mutex);
    Details m_news GUARDED_BY(m_mutex);
    std::vector<bool> m_toldLiving GUARDED_BY(m_mutex);  ///< by node; empty: there is news for everybody
    double m_beatS GUARDED_BY(m_mutex) = 0.0;
    double m_glancedS GUARDED_BY(m_mutex) = 0.0;
    std::uint64_t m_cutAskedFor GUARDED_BY(m_mutex) = 0;
    double m_allHeardS GUARDED_BY(m_mutex) = 0.0;  ///< when the PCs that are there last heard each other
    bool m_areApart GUARDED_BY(m_mutex) = false;
    double m_detailedS GUARDED_BY(m_mutex) = 0.0;
    std::vector<PcStatus> m_pcs GUARDED_BY(m_mutex);
};

}  // namespace gossip::distributed
