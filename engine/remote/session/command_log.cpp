// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/command_log.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/parser.h"

#include <algorithm>

namespace gossip::remote {

Result<std::shared_ptr<CommandLog>> CommandLog::create(std::uint64_t id, RunManifest runManifest)
{
    GOSSIP_TRY_ASSIGN(Scenario scenario, parseScenario(runManifest.scenario));
    if (id == 0 || scenario.clock != Clock::distributed || scenario.nodes.hosts.empty()) {
        return error(GOSSIP_TEXT("This run is not set up for several PCs."));
    }
    SharedRun run{id, std::move(scenario)};
    return std::shared_ptr<CommandLog>(new CommandLog(std::move(runManifest), std::move(run)));
}

std::optional<int> CommandLog::findRank(const std::string& name) const
{
    const Groups& nodes = run.scenario.nodes.hosts;
    const auto found = std::ranges::find(nodes, name, &Groups::value_type::first);
    if (found == nodes.end()) {
        return std::nullopt;
    }
    return int(found - nodes.begin());
}

std::vector<int> CommandLog::rankByReplica() const
{
    const Scenario& scenario = run.scenario;
    const auto serverIndex = std::size_t(scenario.workers.count);
    std::vector<int> ranks(serverIndex + 1, 0);
    for (std::size_t rank = 0; rank < scenario.nodes.hosts.size(); ++rank) {
        for (const int replica : scenario.nodes.hosts[rank].second) {
            const std::size_t index = replica == kServerReplica ? serverIndex : std::size_t(replica);
            ranks[index] = int(rank);
        }
    }
    if (!findProtocol(scenario.protocol.id)->hasServer) {
        ranks.pop_back();
    }
    return ranks;
}

NodeShare CommandLog::shareOf(int rank) const
{
    NodeShare share{.workers = {},
                    .usesLocalDataset = manifest.usesOwnData,
                    .scaling = manifest.data.scaling,
                    .samples = manifest.data.samples,
                    .pixelStatistics = manifest.data.pixelStatistics};
    if (rank != Placement::kObserver) {
        share.workers = run.scenario.nodes.hosts[std::size_t(rank)].second;
        std::erase(share.workers, kServerReplica);
    }
    return share;
}

Result<void> CommandLog::validateIntervention(Intervention& intervention) const
{
    Scenario scenario = run.scenario;
    scenario.interventions = {intervention};
    GOSSIP_TRY_ASSIGN(const Scenario checked, checkScenario(scenario));
    intervention = checked.interventions.front();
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
        if (m_ids.contains(entry.id)) {
            continue;
        }
        if (!append(entry)) {
            refusal = kMalformed;  // The loop goes on, because a later entry may end the run even if the log is full.
        }
    }
    return refusal;
}

Result<void> CommandLog::append(LogEntry entry)
{
    const std::size_t bytes = encodeEnvelope({run.id, LogEntries{entry}}).size();
    const bool isFirstStop = entry.endsRun() && !m_isStopped;
    const bool isFull = m_entries.size() >= kMaxEntries || m_bytes + bytes > kMaxBytes;
    if (isFull && !isFirstStop) {
        return error(GOSSIP_TEXT("This run has reached the limit of %1 commands."), {std::to_string(m_entries.size())});
    }
    if (auto* intervention = std::get_if<Intervention>(std::get_if<InterventionCommand>(&entry.command))) {
        GOSSIP_TRY(validateIntervention(*intervention));
    }
    m_ids.insert(entry.id);
    // The ids are random, so their sum identifies the set of entries, in whatever order they have arrived.
    m_digest += entry.id;
    m_bytes += bytes;
    if (isFirstStop) {
        m_isStopped = true;
    }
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
