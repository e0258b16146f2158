// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/command_log.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/run/scenario/parser.h"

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
    Result<Scenario> scenario = parseScenario(runManifest.scenario);
    GOSSIP_TRY(scenario);
    // A dataset path is refused: it would let another PC make this one read any folder. So are excluded files and
    // a list, with which it could probe for their names or single out samples, and the paths of corrections
    // and of a backbone.
    const std::string& backbone = scenario->model.backbone;
    if (id == 0 || scenario->clock != Clock::distributed || scenario->nodes.hosts.empty() ||
        !scenario->dataset.path.empty() || !scenario->dataset.import.exclude.empty() ||
        !scenario->dataset.import.corrections.empty() || scenario->dataset.import.namesList() ||
        !(backbone.empty() || findPretrainedBackbone(backbone))) {
        return error(GOSSIP_TEXT("This run is not set up for several PCs."));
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
        {}, manifest.usesUserDataset, manifest.data.scaling, manifest.data.samples, manifest.data.pixelStatistics};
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
    const Result<Scenario> checked = checkScenario(scenario);
    GOSSIP_TRY(checked);
    fault = checked->faults.front();
    return {};
}

void CommandLog::setIssuer(const Issuer& issuer)
{
    const Lock lock(m_mutex);
    m_issuer = issuer;
}

Result<std::uint64_t> CommandLog::issue(double atS, RunCommand command)
{
    const Lock lock(m_mutex);
    LogEntry entry{transport::randomId(), atS, std::move(command)};
    if (!m_signedEntries.empty() && !endsRun(entry)) {
        entry.predecessor = m_signedEntries.back().id;
    }
    GOSSIP_TRY(append(m_issuer ? m_issuer->sign(run.id, entry) : entry, true));
    return entry.id;
}

RejectReason CommandLog::add(const LogEntries& received, const std::vector<transport::Member>& members)
{
    const Lock lock(m_mutex);
    RejectReason refusal = nullptr;
    for (const LogEntry& entry : received) {
        if (m_ids.contains(entry.id) || (entry.predecessor != 0 && !m_ids.contains(entry.predecessor))) {
            continue;
        }
        const SignedBy signedBy = checkIssuer(run.id, entry, members);
        if (signedBy == SignedBy::nobodyEntitled) {
            return kNotAllowed;
        }
        // A full log must not keep a later entry from ending the run.
        refusal = append(entry, signedBy == SignedBy::controller) ? refusal : kMalformed;
    }
    return refusal;
}

void CommandLog::addTrusted(const LogEntries& received)
{
    const Lock lock(m_mutex);
    for (const LogEntry& entry : received) {
        (void)append(entry, true);  // The controller's log has accepted the same entries.
    }
}

Result<void> CommandLog::append(const LogEntry& signedEntry, bool hasEffect)
{
    const std::size_t bytes = encodeEnvelope({run.id, LogEntries{signedEntry}}).size();
    const bool isFirstStop = hasEffect && endsRun(signedEntry) && !m_isStopped;
    if (!isFirstStop && (m_signedEntries.size() >= kMaxEntries || m_bytes + bytes > kMaxBytes)) {
        return error(GOSSIP_TEXT("This run has reached the limit of %1 commands."),
                     {std::to_string(m_signedEntries.size())});
    }
    LogEntry entry = signedEntry;
    if (auto* fault = std::get_if<Fault>(std::get_if<Command>(&entry.command))) {
        GOSSIP_TRY(validateFault(*fault));
    }
    m_ids.insert(entry.id);
    m_digest += entry.id;
    m_bytes += bytes;
    m_isStopped = m_isStopped || isFirstStop;
    m_signedEntries.push_back(signedEntry);
    if (hasEffect) {
        entry.atS = std::clamp(entry.atS, 0.0, kMaxMessageTimeS);
        m_entries.push_back(std::move(entry));
    }
    return {};
}

LogEntries CommandLog::entries(std::size_t skipped) const
{
    const Lock lock(m_mutex);
    return {m_entries.begin() + std::ptrdiff_t(skipped), m_entries.end()};
}

LogEntries CommandLog::signedEntries(std::size_t skipped) const
{
    const Lock lock(m_mutex);
    return {m_signedEntries.begin() + std::ptrdiff_t(skipped), m_signedEntries.end()};
}

bool CommandLog::isStopped() const
{
    const Lock lock(m_mutex);
    return m_isStopped;
}

bool CommandLog::isPaused() const
{
    const Lock lock(m_mutex);
    for (auto entry = m_entries.rbegin(); entry != m_entries.rend(); ++entry) {
        if (const FlowCommand* flow = std::get_if<FlowCommand>(&entry->command)) {
            return *flow == FlowCommand::pause;
        }
    }
    return false;
}

std::uint64_t CommandLog::digest() const
{
    const Lock lock(m_mutex);
    return m_digest;
}

}  // namespace gossip::remote
