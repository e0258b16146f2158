// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/request_audit.h"

#include "engine/core/spec/fault_kinds.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace gossip::remote {

namespace {

using AuditJson = nlohmann::ordered_json;

/// Ids are written as text, because many readers of JSON round large numbers.
AuditJson runDetails(std::uint64_t run)
{
    return {{"run", std::to_string(run)}};
}

std::string claimedName(const std::string& name)
{
    constexpr std::size_t kMaxLength = 100;
    return truncateForDisplay(name, kMaxLength);
}

std::string commandName(const RunCommand& command)
{
    constexpr std::array kFlowNames{"pause", "resume", "stop", "target-reached"};
    if (const auto* flow = std::get_if<FlowCommand>(&command)) {
        return kFlowNames[std::size_t(*flow)];
    }
    const auto* action = std::get_if<Command>(&command);
    if (const auto* fault = std::get_if<Fault>(action)) {
        return std::string("fault ") + faultKindInfo(fault->kind).name;
    }
    return "end-faults";
}

}  // namespace

const char* requestKindOf(const RunManifest& manifest)
{
    return manifest.initialNodes.empty() ? "proposal" : "start";
}

AuditJson auditDetailsOf(const CommandLog& runLog)
{
    const Scenario& scenario = runLog.run.scenario;
    const StopSpec& stop = scenario.stop;
    AuditJson details = runDetails(runLog.run.id);
    details.update(AuditJson{{"issuer", claimedName(runLog.manifest.issuer)},
                             {"scenario", scenario.name},
                             {"own_data", runLog.run.usesUserDataset},
                             {"protocol", scenario.protocol.id},
                             {"workers", scenario.workers.count},
                             {"batch", scenario.training.batch},
                             {"label_column", scenario.dataset.import.labelColumn},
                             {"columns", scenario.dataset.import.columns},
                             {"stop",
                              {{"epochs", stop.epochs},
                               {"steps", stop.steps},
                               {"seconds", stop.seconds},
                               {"target_accuracy", stop.targetAccuracy}}}});
    return details;
}

void RequestAudit::record(const transport::PeerInfo& from, const char* request, RejectReason why, AuditJson details)
{
    if (why != nullptr) {
        details["reason"] = why;
    }
    m_log.record({from.name, from.host, request, why != nullptr ? "refused" : "received", std::move(details)},
                 transport::steadyS());
}

void RequestAudit::recordMessage(const transport::PeerInfo& from, const std::optional<Envelope>& envelope,
                                 RejectReason why, const CommandLog* newestRun)
{
    if (why != nullptr) {
        ++m_recordedRejections[why];
    }
    const Payload* payload = envelope ? &envelope->payload : nullptr;
    const auto* snapshots = std::get_if<SnapshotRequest>(payload);
    const auto* entries = std::get_if<LogEntries>(payload);
    if (const auto* manifest = std::get_if<RunManifest>(payload)) {
        recordManifest(from, envelope->run, *manifest, why);
    } else if (entries != nullptr) {
        if (newestRun != nullptr && newestRun->run.id == envelope->run) {
            recordNewCommands(from, *entries, *newestRun);
        }
        if (why != nullptr) {
            record(from, "command", why, runDetails(envelope->run));
        }
    } else if (snapshots != nullptr && (snapshots->wantsModels || !from.isNode)) {
        record(from, snapshots->wantsModels ? "models" : "sketches", why, runDetails(envelope->run));
    } else if (const auto* result = std::get_if<ResultRequest>(payload)) {
        record(from, "result", why, {{"model", result->wantsModel}});
    } else if (!from.isNode && std::get_if<StatusReport>(payload) != nullptr) {
        record(from, "observe", why, runDetails(envelope->run));
    } else if (!from.isNode && std::get_if<Heartbeat>(payload) != nullptr) {
        record(from, "status", why);
    } else if (why != nullptr) {
        record(from, "message", why);
    }
}

void RequestAudit::recordManifest(const transport::PeerInfo& from, std::uint64_t run, const RunManifest& manifest,
                                  RejectReason why)
{
    AuditJson details = runDetails(run);
    details["issuer"] = claimedName(manifest.issuer);
    // The scenario of a sender without the right to start runs is not even parsed.
    if (why == nullptr) {
        const auto runLog = CommandLog::create(run, manifest);
        details = runLog ? auditDetailsOf(**runLog) : details;
    }
    record(from, requestKindOf(manifest), why, std::move(details));
}

/// Processes send each other whole logs, so only the entries that have just been added are recorded.
void RequestAudit::recordNewCommands(const transport::PeerInfo& from, const LogEntries& received,
                                     const CommandLog& runLog)
{
    const LogEntries all = runLog.entries();
    if (std::exchange(m_run, runLog.run.id) != runLog.run.id || m_knownCommands > all.size()) {
        m_knownCommands = 0;
    }
    std::set<std::uint64_t> ids;
    for (const LogEntry& entry : received) {
        ids.insert(entry.id);
    }
    for (; m_knownCommands < all.size(); ++m_knownCommands) {
        if (const LogEntry& entry = all[m_knownCommands]; ids.contains(entry.id)) {
            AuditJson details = runDetails(m_run);
            details["issuer"] = claimedName(entry.issuer);
            details["command"] = commandName(entry.command);
            details["number"] = m_knownCommands + 1;
            record(from, "command", nullptr, std::move(details));
        }
    }
}

void RequestAudit::recordMeshState(const transport::MemberList& list,
                                   const std::map<std::string, std::uint64_t>& refused)
{
    const double nowS = transport::steadyS();
    // The list has no sender of interest: any member passes it on, and only the owner's signature makes it count.
    if (std::exchange(m_listDigest, list.digest) != list.digest) {
        AuditJson details{{"version", list.version}};
        for (const transport::Member& member : list.members) {
            const bool isActive = !member.isRevokedOrExpired();
            for (const auto& [key, applies] : {std::pair("workers", isActive && member.roles.worker),
                                               {"observers", isActive && member.roles.observer},
                                               {"controllers", isActive && member.roles.controller},
                                               {"revoked", !isActive}}) {
                if (applies) {
                    details[key].push_back(member.name);
                }
            }
        }
        m_log.record({{}, {}, "member-list", "accepted", std::move(details)}, nowS);
    }
    for (const auto& [why, count] : refused) {
        for (std::uint64_t& recorded = m_recordedRejections[why]; recorded < count; ++recorded) {
            m_log.record({{}, {}, "connection", "refused", {{"reason", why}}}, nowS);
        }
    }
    m_log.closeWindows(nowS);
}

}  // namespace gossip::remote
