// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/session/issuer.h"
#include "engine/remote/session/wire_messages.h"
#include "engine/run/run_setup.h"

#include <set>

namespace gossip::remote {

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

    /// Returns the index of the PC \p name in `nodes.hosts`, or nullopt if that PC holds no workers.
    [[nodiscard]] std::optional<int> findHost(const std::string& name) const;
    /// Returns the workers and data settings of one host.
    /// \param host  Index in `nodes.hosts`, or Placement::kObserver.
    [[nodiscard]] NodeShare shareOf(int host) const;
    /// Returns the host index of each replica (the workers, then the server if there is one); see Placement.
    [[nodiscard]] std::vector<int> hostByReplica() const;

    /// Sets the member who signs the entries of issue(). Without one, no other process accepts them.
    void setIssuer(const Issuer& issuer);
    /// Creates a new entry and adds it. It follows the newest known one, unless it ends the run: that must work even
    /// on a node that lacks some entries.
    /// \return The id of the entry.
    Result<std::uint64_t> issue(double atS, RunCommand command);
    /// Adds entries from another process or from a file, if a controller among \p members has signed them. An entry
    /// that is already known, or whose predecessor is unknown, is ignored. That of a former controller is kept for the
    /// sake of its successors, but has no effect.
    /// \return Why an entry was rejected: a wrong signature, a full log, or a fault that is invalid for the scenario.
    RejectReason add(const LogEntries& received, const std::vector<transport::Member>& members);
    /// Adds entries that need no signature, because they arrive once and in order from the same job's controller.
    void addTrusted(const LogEntries& received);
    /// Returns the entries to apply, in the order in which they were added, leaving out the first \p skipped.
    [[nodiscard]] LogEntries entries(std::size_t skipped = 0) const;
    /// Like entries(), but returns all entries exactly as they were signed, for passing them on.
    [[nodiscard]] LogEntries signedEntries(std::size_t skipped = 0) const;
    [[nodiscard]] bool isStopped() const;  ///< Returns true if an entry ends the run.
    [[nodiscard]] bool isPaused() const;
    /// Returns a value that is equal for all logs with the same set of entries.
    [[nodiscard]] std::uint64_t digest() const;

private:
    CommandLog(RunManifest givenManifest, SharedRun sharedRun)
        : manifest(std::move(givenManifest)),
          run(std::move(sharedRun))
    {}
    Result<void> validateFault(Fault& fault) const;
    Result<void> append(const LogEntry& signedEntry, bool hasEffect) GOSSIP_REQUIRES(m_mutex);

    mutable Mutex m_mutex;
    std::optional<Issuer> m_issuer GOSSIP_GUARDED_BY(m_mutex);
    LogEntries m_entries GOSSIP_GUARDED_BY(m_mutex);
    LogEntries m_signedEntries GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_bytes GOSSIP_GUARDED_BY(m_mutex) = 0;
    bool m_isStopped GOSSIP_GUARDED_BY(m_mutex) = false;
    std::set<std::uint64_t> m_ids GOSSIP_GUARDED_BY(m_mutex);
    std::uint64_t m_digest GOSSIP_GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip::remote
