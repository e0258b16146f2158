// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/station.h>

#include "distributed/part.h"
#include "transport/mesh.h"

#include <thread>

namespace gossip {

/// The thread that reads a member's letters, and what it knows by them: who is there, the newest run, the proposal of
/// the next. What others lack it says again with every heartbeat, so no letter has to arrive.
///
/// Threading: safe from every thread. Its lock comes before a Part's.
class Station::Impl {
public:
    using ChroniclePtr = std::shared_ptr<distributed::Chronicle>;
    using Answers = std::map<std::string, std::pair<transport::ProcessId, distributed::Answer>>;

    explicit Impl(std::shared_ptr<transport::Mesh> mesh);
    ~Impl();

    [[nodiscard]] ClusterStatus status() const;
    /// Of the newest run; null: none is known.
    [[nodiscard]] ChroniclePtr chronicle() const;
    /// Unless a newer one is known. \param announces  tells it to nodes, as else only those do that take part
    void adopt(const ChroniclePtr& chronicle, bool announces = false);
    /// All nodes that are there know what is known here, and the other way round.
    [[nodiscard]] bool isInStep() const;
    [[nodiscard]] double runTimeS() const;
    [[nodiscard]] std::uint64_t nextSerial() const;
    /// It is given the letters of its run, until there is another.
    std::shared_ptr<distributed::Part> partIn(const ChroniclePtr& chronicle, int host, bool controls);

    [[nodiscard]] distributed::Charter withSignature(std::uint64_t run, distributed::Charter charter) const;
    /// Of a controller. Null: no more.
    void propose(ChroniclePtr proposal);
    [[nodiscard]] Answers answers() const;

    /// Of a node: one that is still to be answered, or null.
    [[nodiscard]] ChroniclePtr proposal() const;
    void answer(distributed::Answer answer);
    void setState(PcState state, Message problem = {});

private:
    struct Heard {
        transport::Contact contact;
        std::uint64_t run = 0;
        distributed::Presence presence;
        double atS = 0.0;
    };

    void turn();
    distributed::Refusal take(const transport::Contact& from, const transport::Letter& letter) REQUIRES(m_mutex);
    void hear(const Heard& other) REQUIRES(m_mutex);
    distributed::Refusal read(const transport::Contact& from, std::uint64_t run, const distributed::Charter& charter)
        REQUIRES(m_mutex);
    distributed::Refusal read(const distributed::Orders& orders) REQUIRES(m_mutex);
    void replace(const ChroniclePtr& chronicle) REQUIRES(m_mutex);
    void beat() REQUIRES(m_mutex);
    void bringUpToDate(const Heard& other) REQUIRES(m_mutex);
    void send(transport::ProcessId to, const ChroniclePtr& about, distributed::Text text);
    void tellSoon() REQUIRES(m_mutex);
    [[nodiscard]] bool isThere(const Heard& node) const REQUIRES(m_mutex)
    {
        return m_contacts.contains(node.contact.process);
    }
    [[nodiscard]] bool isNewest(std::uint64_t run) const REQUIRES(m_mutex)
    {
        return m_chronicle && m_chronicle->run.id == run;
    }
    [[nodiscard]] NodesSpec spec() const REQUIRES(m_mutex)
    {
        return m_chronicle ? m_chronicle->run.scenario.nodes : NodesSpec();
    }
    [[nodiscard]] std::vector<PcStatus> pcs() const REQUIRES(m_mutex);

    const std::shared_ptr<transport::Mesh> m_mesh;  ///< the thread's alone, but for what never changes
    const transport::Member m_self;
    const std::string m_cluster;
    const transport::Signer m_signer;

    mutable Mutex m_mutex;
    std::vector<transport::Member> m_members GUARDED_BY(m_mutex);
    std::map<std::string, std::string> m_otherVersions GUARDED_BY(m_mutex);
    transport::Mesh::ClosedDoors m_closedDoors GUARDED_BY(m_mutex);
    std::map<transport::ProcessId, transport::Contact> m_contacts GUARDED_BY(m_mutex);
    std::map<std::string, Heard> m_nodes GUARDED_BY(m_mutex);  ///< the one process that counts as each
    distributed::Presence m_own GUARDED_BY(m_mutex);
    double m_beatS GUARDED_BY(m_mutex) = 0.0;
    double m_takenUntilS GUARDED_BY(m_mutex) = 0.0;
    double m_announcesUntilS GUARDED_BY(m_mutex) = 0.0;
    ChroniclePtr m_chronicle GUARDED_BY(m_mutex);
    std::size_t m_ordersSent GUARDED_BY(m_mutex) = 0;
    std::shared_ptr<distributed::Part> m_part GUARDED_BY(m_mutex);
    ChroniclePtr m_proposal GUARDED_BY(m_mutex);
    transport::ProcessId m_proposer GUARDED_BY(m_mutex) = 0;  ///< who is still to be answered
    Answers m_answers GUARDED_BY(m_mutex);                    ///< to it: a node's own, or all that a controller has
    std::jthread m_thread;
};

/// Of this PC's data as they would be in a run; where that has begun, fails unless they fit it.
/// \param host  or Placement::kObserver
Result<distributed::DataFacts> examine(const distributed::Chronicle& chronicle, const std::string& name, int host,
                                       DatasetPtr dataset);

}  // namespace gossip
