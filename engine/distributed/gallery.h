// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/cluster.h"
#include "distributed/codec.h"

#include <map>
#include <set>

namespace gossip::distributed {

/// Models for measuring: shows those of this process to who asks, and collects those of others, whole or as sketches.
/// Threading: one thread at a time.
class Gallery {
public:
    /// \param freshS  so long all who ask for sketches get the same ones
    Gallery(Post& post, Cluster& cluster, const Codec& codec, double freshS)
        : m_post(post),
          m_cluster(cluster),
          m_codec(codec),
          m_freshS(freshS)
    {}

    /// Keeps how things stand now for who will ask for that cut, or for one that was passed over.
    void cut(std::uint64_t number, Balance balance, bool withModels);
    void show(ProcessId to, const Look& look);
    /// The workers do not change any more: older sketches are of no use.
    void refresh() { m_sketchedS.reset(); }

    /// Begins to collect from these; ask() says so to them, again with every heartbeat.
    void begin(std::set<ProcessId> from, bool wantsModels, std::uint64_t cut);
    void ask(bool again);
    /// \param sight  of a node that the sender holds
    Refusal take(ProcessId from, const Sight& sight, const Body& body);
    /// A process is not there any more.
    void forget(ProcessId process);
    [[nodiscard]] bool isCollecting() const { return m_look.has_value(); }
    [[nodiscard]] bool isComplete() const { return m_awaited.empty(); }
    /// At the cut, of all who were asked and are there; else of none.
    [[nodiscard]] std::map<ProcessId, Balance> balances() const;
    /// Models go to their stand-ins. \return else the sketches, by worker, this process's too
    std::map<int, FlatArray> finish();

private:
    const std::map<int, FlatArray>& sketches();
    [[nodiscard]] std::map<int, Body> models() const;

    Post& m_post;
    Cluster& m_cluster;
    const Codec& m_codec;
    const double m_freshS;
    std::map<int, FlatArray> m_sketches;
    std::optional<double> m_sketchedS;
    struct Shown {
        std::uint64_t look = 0;
        std::weak_ptr<const std::string> last;  ///< lives while it waits for the line
    };
    std::map<ProcessId, Shown> m_shown;
    struct Cut {
        std::uint64_t before = 0;
        std::uint64_t number = 0;
        Balance balance;
        std::map<int, Body> models;  ///< until they are shown
    } m_cut;

    std::optional<Look> m_look;
    bool m_hasAsked = false;
    std::set<ProcessId> m_awaited;
    std::map<int, FlatArray> m_collected;
    std::map<ProcessId, std::optional<Balance>> m_balances;
};

}  // namespace gossip::distributed
