// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/audit_log.h"
#include "engine/remote/session/command_log.h"
#include "engine/remote/session/wire_messages.h"
#include "engine/remote/transport/member_list.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace gossip::remote {

/// Decides which of the messages that a node receives are requests, and describes them for its AuditLog. Models, status
/// reports and heartbeats that nodes exchange in a run are not requests.
/// Threading: log() is thread-safe. Call the other members only from the thread that receives the messages.
class RequestAudit {
public:
    [[nodiscard]] AuditLog& log() { return m_log; }

    /// Records a message after it has been handled.
    /// \param envelope  Absent if the message is malformed.
    /// \param why  The reason for which it was rejected, or null.
    /// \param newestRun  Null if no run is known.
    void recordMessage(const transport::PeerInfo& from, const std::optional<Envelope>& envelope, RejectReason why,
                       const CommandLog* newestRun);
    /// Records changes of the member list and the connections that were refused, and ends expired windows.
    /// \param refused  The rejections since the process started, including those passed to recordMessage().
    void recordMeshState(const transport::MemberList& list, const std::map<std::string, std::uint64_t>& refused);

private:
    void record(const transport::PeerInfo& from, const char* request, RejectReason why,
                nlohmann::ordered_json details = nlohmann::ordered_json::object());
    void recordManifest(const transport::PeerInfo& from, std::uint64_t run, const RunManifest& manifest,
                        RejectReason why);
    void recordNewCommands(const transport::PeerInfo& from, const LogEntries& received, const CommandLog& runLog);

    AuditLog m_log;
    std::uint64_t m_run = 0;
    std::size_t m_knownCommands = 0;  ///< Of the run m_run.
    std::uint64_t m_listDigest = 0;
    std::map<std::string, std::uint64_t> m_recordedRejections;
};

/// Returns "proposal" or "start".
const char* requestKindOf(const RunManifest& manifest);
/// Returns the id of a run, its issuer, and the settings that matter most to a site.
nlohmann::ordered_json auditDetailsOf(const CommandLog& runLog);

}  // namespace gossip::remote
