// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/command_log.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/parser.h"

#include <algorithm>

namespace gossip::remote {

namespace {

bool endsRun(const LogEntry& entry)
{
    const FlowCommand* flow = std::get_if<FlowCommand>(&entry.command);
    return flow && *flow >= FlowCommand::stop;
}

}  // namespace

Result<std::shared_ptr<CommandLog>> CommandLog::create(std::uint64_t id, RunManifest runManifest)
{
    GOSSIP_TRY_ASSIGN(Scenario scenario, parseScenario(runManifest.scenario));
    if (id == 0 || scenario.clock != Clock::distributed || scenario.nodes.hosts.empty()) {
        return error(GOSSIP_TEXT("This run is not set up for several PCs."));
    }
    SharedRun run{id, std::move(scenario)};
    return std::shared_ptr<CommandLog>(new CommandLog(std::move(runManifest), std::move(run)));
}

std::optional<int> CommandLog::findHost(const std::string& name) const
{
    const Groups& hosts = run.scenario.nodes.hosts;
    const auto found =
        std::find_if(hosts.begin(), hosts.end(), [&name](const auto& host) { return host.first == name; });
    return found == hosts.end() ? std::nullopt : std::optional(int(found - hosts.begin()));
}

std::vector<int> CommandLog::hostByReplica() const
{
    const Scenario& scenario = run.scenario;
    std::vector<int> hosts(std::size_t(scenario.workers.count) + 1, 0);
    for (std::size_t host = 0; host < scenario.nodes.hosts.size(); ++host) {
        for (const int replica : scenario.nodes.hosts[host].second) {
            hosts[std::size_t(replica == kServerReplica ? scenario.workers.count : replica)] = int(host);
        }
    }
    if (!findProtocol(scenario.protocol.id)->hasServer) {
        hosts.pop_back();
    }
    return hosts;
}

NodeShare CommandLog::shareOf(int host) const
{
    NodeShare share{
        {}, manifest.usesOwnData, manifest.data.scaling, manifest.data.samples, manifest.data.pixelStatistics};
    if (host != Placement::kObserver) {
        share.workers = run.scenario.nodes.hosts[std::size_t(host)].second;
        std::erase(share.workers, kServerReplica);
    }
    return share;
}

Result<void> CommandLog::validateFault(Fault& fault) const
{
    Scenario scenario = run.scenario;
    scenario.faults = {fault};
    GOSSIP_TRY_ASSIGN(const Scenario checked, checkScenario(scenario));
    fault = checked.faults.front();
    return {};
}

Result<void> CommandLog::issue(double atS, RunCommand command)
{
    const Lock lock(m_mutex);
    return append({transport::randomId(), atS, std::move(command)});
}

RejectReason CommandLog::add(const LogEntries& received)
{
    const Lock lock(m_mutex);
    RejectReason refusal = nullptr;
    for (const LogEntry& entry : received) {
        // A full log must not keep a later entry from ending the run.
        refusal = m_ids.contains(entry.id) || append(entry) ? refusal : kMalformed;
    }
    return refusal;
}

Result<void> CommandLog::append(LogEntry entry)
{
    const std::size_t bytes = encodeEnvelope({run.id, LogEntries{entry}}).size();
    const bool isFirstStop = endsRun(entry) && !m_isStopped;
    if (!isFirstStop && (m_entries.size() >= kMaxEntries || m_bytes + bytes > kMaxBytes)) {
        return error(GOSSIP_TEXT("This run has reached the limit of %1 commands."), {std::to_string(m_entries.size())});
    }
    if (auto* fault = std::get_if<Fault>(std::get_if<Command>(&entry.command))) {
        GOSSIP_TRY(validateFault(*fault));
    }
    m_ids.insert(entry.id);
    m_digest += entry.id;
    m_bytes += bytes;
    m_isStopped = m_isStopped || isFirstStop;
    entry.atS = std::clamp(entry.atS, 0.0, kMaxMessageTimeS);
    m_entries.push_back(std::move(entry));
    return {};
}

LogEntries CommandLog::entries(std::size_t skipped) const
{
    const Lock lock(m_mutex);
    return {m_entries.begin() + std::ptrdiff_t(skipped), m_entries.end()};
}

std::uint64_t CommandLog::digest() const
{
    const Lock lock(m_mutex);
    return m_digest;
}

}  // namespace gossip::remote
