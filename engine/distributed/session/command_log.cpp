// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/session/command_log.h"

#include <gossip/protocols/catalog.h>
#include <gossip/scenario/parser.h>

#include <algorithm>

namespace gossip::distributed {

Result<std::shared_ptr<CommandLog>> CommandLog::create(std::uint64_t id, RunManifest runManifest)
{
    Result<Scenario> scenario = parseScenario(runManifest.scenario);
    GOSSIP_TRY(scenario);
    // A dataset path is refused: it would let another PC make this one read any folder. So are excluded files, with
    // which it could probe for their names or single out samples.
    if (id == 0 || scenario->clock != Clock::distributed || scenario->nodes.hosts.empty() ||
        !scenario->dataset.path.empty() || !scenario->dataset.import.exclude.empty()) {
        return error(GOSSIP_TEXT("This is no run for several PCs."));
    }
    SharedRun run{id, std::move(*scenario), runManifest.usesUserDataset};
    return std::shared_ptr<CommandLog>(new CommandLog(std::move(runManifest), std::move(run)));
}

std::optional<int> CommandLog::findHost(const std::string& name) const
{
    const Groups& hosts = run.scenario.nodes.hosts;
    const auto found =
        std::find_if(hosts.begin(), hosts.end(), [&name](const auto& host) { return host.first == name; });
    return found == hosts.end() ? std::nullopt : std::optional(int(found - hosts.begin()));
}

std::vector<int> CommandLog::hostByNode() const
{
    const Scenario& scenario = run.scenario;
    std::vector<int> hosts(std::size_t(scenario.workers.count) + 1, 0);
    for (std::size_t host = 0; host < scenario.nodes.hosts.size(); ++host) {
        for (const int node : scenario.nodes.hosts[host].second) {
            hosts[std::size_t(node == kServerNode ? scenario.workers.count : node)] = int(host);
        }
    }
    if (!findProtocol(scenario.protocol.id)->hasServer) {
        hosts.pop_back();
    }
    return hosts;
}

NodeShare CommandLog::shareOf(int host) const
{
    NodeShare share{{}, manifest.usesUserDataset, manifest.data.scaling, manifest.data.samples};
    if (host != Placement::kObserver) {
        share.workers = run.scenario.nodes.hosts[std::size_t(host)].second;
        std::erase(share.workers, kServerNode);
    }
    return share;
}

Result<void> CommandLog::validateFaults(std::span<Fault> faults) const
{
    Scenario scenario = run.scenario;
    scenario.faults.assign(faults.begin(), faults.end());
    const Result<Scenario> checked = checkScenario(scenario);
    GOSSIP_TRY(checked);
    std::copy(checked->faults.begin(), checked->faults.end(), faults.begin());
    return {};
}

Result<std::uint64_t> CommandLog::issue(double atS, RunCommand command)
{
    LogEntry entry{transport::randomId(), atS, std::move(command)};
    if (const Lock lock(m_mutex); !m_entries.empty()) {
        entry.predecessor = m_entries.back().id;
    }
    const Result<void> added = add(entry);
    return added ? Result<std::uint64_t>(entry.id) : added.error();
}

Result<void> CommandLog::add(LogEntry entry)
{
    const Lock lock(m_mutex);
    if (m_ids.contains(entry.id) || (entry.predecessor != 0 && !m_ids.contains(entry.predecessor))) {
        return {};
    }
    const FlowCommand* flow = std::get_if<FlowCommand>(&entry.command);
    if (m_entries.size() >= kMaxEntries + (flow && *flow >= FlowCommand::stop ? kMaxMembers : 0)) {
        return error(GOSSIP_TEXT("This run has had %1 commands and takes no more."), {std::to_string(kMaxEntries)});
    }
    Result<void> checked;
    if (auto* timeline = std::get_if<std::vector<Fault>>(&entry.command)) {
        checked = validateFaults(*timeline);
    } else if (auto* fault = std::get_if<Fault>(std::get_if<Command>(&entry.command))) {
        checked = validateFaults({fault, 1});
    }
    if (checked) {
        entry.atS = std::clamp(entry.atS, 0.0, kMaxMessageTimeS);
        m_ids.insert(entry.id);
        m_digest += entry.id;
        m_entries.push_back(std::move(entry));
    }
    return checked;
}

LogEntries CommandLog::entries(std::size_t skipped) const
{
    const Lock lock(m_mutex);
    return {m_entries.begin() + std::ptrdiff_t(skipped), m_entries.end()};
}

bool CommandLog::isPaused() const
{
    const Lock lock(m_mutex);
    for (auto entry = m_entries.rbegin(); entry != m_entries.rend(); ++entry) {
        if (const FlowCommand* flow = std::get_if<FlowCommand>(&entry->command)) {
            return *flow == FlowCommand::pause || *flow == FlowCommand::step;
        }
    }
    return false;
}

std::uint64_t CommandLog::digest() const
{
    const Lock lock(m_mutex);
    return m_digest;
}

}  // namespace gossip::distributed
