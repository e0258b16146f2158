// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/session/wire_messages.h"
#include "engine/run/run_setup.h"

#include <set>

namespace gossip::remote {

/// The id and the scenario of a distributed run, which are the same in all of its processes.
struct SharedRun {
    std::uint64_t id = 0;
    Scenario scenario;
};

/// The manifest of a distributed run and the commands issued since it started. A process that joins late or was
/// disconnected reconstructs the current state (active faults, pause) from these two.
/// Threading: thread-safe.
class CommandLog {
public:
    /// A log with this many entries or bytes accepts only commands that end the run. It always fits into one message.
    static constexpr std::size_t kMaxEntries = 10000;
    static constexpr std::size_t kMaxBytes = std::size_t{2} << 20U;

    /// Creates an empty log for the run \p id. Fails if the manifest does not describe a valid distributed run.
    static Result<std::shared_ptr<CommandLog>> create(std::uint64_t id, RunManifest runManifest);

    const RunManifest manifest;
    const SharedRun run;

    /// Returns the rank of the node \p name, which is its index in `nodes.hosts`, or nullopt if it holds no workers.
    [[nodiscard]] std::optional<int> findRank(const std::string& name) const;
    /// Returns the workers and data settings of one node.
    /// \param rank  Index in `nodes.hosts`, or Placement::kObserver.
    [[nodiscard]] NodeShare shareOf(int rank) const;
    /// Returns the rank of each replica (the workers, then the server if there is one); see Placement.
    [[nodiscard]] std::vector<int> rankByReplica() const;

    /// Creates a new entry and adds it. Only the observer does that; see SessionRole.
    Result<void> issue(double atS, RunCommand command);
    /// Adds the leader's entries, except for those that are known.
    /// \return Why an entry was rejected: a full log, or a fault that is invalid for the scenario.
    RejectReason add(const LogEntries& received);
    /// Returns the entries in the order in which they were added, leaving out the first \p skipped.
    [[nodiscard]] LogEntries entries(std::size_t skipped = 0) const;
    /// Returns a value that is equal for all logs with the same set of entries.
    [[nodiscard]] std::uint64_t digest() const;

private:
    CommandLog(RunManifest givenManifest, SharedRun sharedRun)
        : manifest(std::move(givenManifest)),
          run(std::move(sharedRun))
    {}
    /// Also replaces \p intervention with the form that it has in a checked scenario.
    Result<void> validateIntervention(Intervention& intervention) const;
    Result<void> append(LogEntry entry) GOSSIP_REQUIRES(m_mutex);

    mutable Mutex m_mutex;
    LogEntries m_entries GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_bytes GOSSIP_GUARDED_BY(m_mutex) = 0;
    bool m_isStopped GOSSIP_GUARDED_BY(m_mutex) = false;
    std::set<std::uint64_t> m_ids GOSSIP_GUARDED_BY(m_mutex);
    std::uint64_t m_digest GOSSIP_GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip::remote
