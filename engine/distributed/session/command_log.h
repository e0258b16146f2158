// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "distributed/session/wire_messages.h"
#include "run/run_setup.h"

#include <gossip/core/mutex.h>

#include <set>

namespace gossip::distributed {

/// The manifest of a distributed run and the commands issued since it started. A process that joins late or was
/// disconnected reconstructs the current state (active faults, pause) from these two.
/// Threading: thread-safe.
class CommandLog {
public:
    static constexpr std::size_t kMaxEntries = 10000;  ///< A full log accepts only commands that end the run.

    /// Creates an empty log for the run \p id. Fails if the manifest does not describe a valid distributed run.
    static Result<std::shared_ptr<CommandLog>> create(std::uint64_t id, RunManifest runManifest);

    const RunManifest manifest;
    const SharedRun run;

    /// Returns the index of the PC \p name in `nodes.hosts`, or nullopt if that PC holds no workers.
    [[nodiscard]] std::optional<int> findHost(const std::string& name) const;
    /// Returns the workers and data settings of one host.
    /// \param host  Index in `nodes.hosts`, or Placement::kObserver.
    [[nodiscard]] NodeShare shareOf(int host) const;
    /// Returns the host index of each node (the workers, then the server if there is one); see Placement.
    [[nodiscard]] std::vector<int> hostByNode() const;

    /// Creates a new entry that follows the newest known one, and adds it.
    /// \return The id of the entry.
    Result<std::uint64_t> issue(double atS, RunCommand command);
    /// Adds an entry. An entry that is already known, or whose predecessor is unknown, is ignored. Fails if the log is
    /// full or the entry contains a fault that is invalid for the scenario.
    Result<void> add(LogEntry entry);
    /// Returns the entries in the order in which they were added, leaving out the first \p skipped.
    [[nodiscard]] LogEntries entries(std::size_t skipped = 0) const;
    [[nodiscard]] bool isPaused() const;
    /// Returns a value that is equal for all logs with the same set of entries.
    [[nodiscard]] std::uint64_t digest() const;

private:
    CommandLog(RunManifest givenManifest, SharedRun sharedRun)
        : manifest(std::move(givenManifest)),
          run(std::move(sharedRun))
    {}
    Result<void> validateFaults(std::span<Fault> faults) const;

    mutable Mutex m_mutex;
    LogEntries m_entries GOSSIP_GUARDED_BY(m_mutex);
    std::set<std::uint64_t> m_ids GOSSIP_GUARDED_BY(m_mutex);
    std::uint64_t m_digest GOSSIP_GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip::distributed
