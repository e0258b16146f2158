// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"

#include "engine/core/mutex.h"
#include "engine/core/text/ascii.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/network/network.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace gossip {

namespace {

/// The entries as registerProtocol() collects them.
struct Registrations {
    Mutex mutex;
    std::vector<ProtocolEntry> entries GOSSIP_GUARDED_BY(mutex) = builtInEntries();
    bool isClosed GOSSIP_GUARDED_BY(mutex) = false;
};

Registrations& registrations()
{
    static Registrations all;
    return all;
}

/// Returns the final list of entries. The first call ends registration.
const std::vector<ProtocolEntry>& registry()
{
    static const std::vector<ProtocolEntry> entries = [] {
        Registrations& all = registrations();
        const Lock lock(all.mutex);
        all.isClosed = true;
        return all.entries;
    }();
    return entries;
}

/// Returns the entry of a protocol, which must be registered.
const ProtocolEntry& entryOf(const ProtocolSpec& spec)
{
    return *std::ranges::find_if(registry(), [&](const ProtocolEntry& entry) { return entry.info.id == spec.id; });
}

bool isWellFormedName(const std::string& name, char separator)
{
    constexpr std::size_t kMaxLength = 40;
    const auto isAllowed = [&](char c) { return isAsciiLower(c) || isAsciiDigit(c) || c == separator; };
    return !name.empty() && name.size() <= kMaxLength && isAsciiLower(name.front()) &&
           std::all_of(name.begin(), name.end(), isAllowed);
}

// The errors of registration are for programmers, so they are not translated.
Result<void> checkEntry(const ProtocolEntry& entry)
{
    const ProtocolInfo& info = entry.info;
    if (!isWellFormedName(info.id, '-')) {
        return error("\"%1\" is not a protocol id; use a lowercase letter, then up to 39 more, digits or hyphens",
                     {info.id});
    }
    if (info.label.empty() || !entry.make) {
        return error("Protocol \"%1\" needs a label and the factory make", {info.id});
    }
    if (info.hasServer != bool(entry.makeServer)) {
        return error("Protocol \"%1\" must set both hasServer and makeServer, or neither", {info.id});
    }
    // The scenario itself uses these keys, so they count as taken from the start.
    std::set<std::string> takenKeys = {"id",       "timeout_s",    "learning_rate",  "momentum",
                                       "nesterov", "weight_decay", "running_average"};
    for (const ParameterInfo& parameter : info.parameters) {
        const bool isNewKey = takenKeys.insert(parameter.key).second;
        if (!isNewKey || !isWellFormedName(parameter.key, '_')) {
            return error("Protocol \"%1\": the parameter key \"%2\" is malformed, reserved or repeated",
                         {info.id, parameter.key});
        }
        const bool isDefaultInRange =
            parameter.minimum <= parameter.defaultValue && parameter.defaultValue <= parameter.maximum;
        if (!isDefaultInRange) {
            return error("Protocol \"%1\": the default of \"%2\" is out of its range", {info.id, parameter.key});
        }
    }
    return {};
}

}  // namespace

Result<void> registerProtocol(ProtocolEntry entry)
{
    GOSSIP_TRY(checkEntry(entry));
    const std::string& id = entry.info.id;
    Registrations& all = registrations();
    const Lock lock(all.mutex);
    if (std::ranges::any_of(all.entries, [&](const ProtocolEntry& other) { return other.info.id == id; })) {
        return error("Protocol \"%1\" is already registered", {id});
    }
    if (all.isClosed) {
        return error("Protocol \"%1\" must be registered before the catalog is first read, at the start of main()",
                     {id});
    }
    all.entries.push_back(std::move(entry));
    return {};
}

const std::vector<ProtocolInfo>& protocols()
{
    static const std::vector<ProtocolInfo> infos = [] {
        std::vector<ProtocolInfo> all;
        std::ranges::transform(registry(), std::back_inserter(all), &ProtocolEntry::info);
        return all;
    }();
    return infos;
}

const ProtocolInfo* findProtocol(const std::string& id)
{
    const auto found = std::ranges::find(protocols(), id, &ProtocolInfo::id);
    return found == protocols().end() ? nullptr : &*found;
}

double effectiveTimeout(const ProtocolSpec& spec)
{
    return spec.timeoutS.value_or(kLeastDefaultTimeoutS);
}

bool isReliable(Delivery delivery, const ProtocolSpec& spec)
{
    if (delivery == Delivery::protocolDefault) {
        return findProtocol(spec.id)->reliable;
    }
    return delivery == Delivery::reliable;
}

const ParameterInfo* exchangeRateParameter(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    if (info == nullptr || !info->exchanges) {
        return nullptr;
    }
    for (const char* key : {"probability", "tau", "period", "density"}) {
        const auto found = std::ranges::find(info->parameters, key, &ParameterInfo::key);
        if (found != info->parameters.end()) {
            return &*found;
        }
    }
    return nullptr;
}

double exchangesPerStep(const ProtocolSpec& spec)
{
    if (!findProtocol(spec.id)->exchanges) {
        return 0.0;
    }
    const ParameterInfo* rate = exchangeRateParameter(spec.id);
    if (rate == nullptr || rate->key == "density") {
        return 1.0;
    }
    const auto given = spec.parameters.find(rate->key);
    const double value = given == spec.parameters.end() ? rate->defaultValue : given->second;
    return rate->integer ? 1.0 / value : value;
}

bool isGossip(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && info->exchanges && !info->waitsInEveryRound();
}

int batchMultipleOf(const ProtocolSpec& spec)
{
    const auto found = spec.parameters.find(kBatchMultipleKey);
    return found == spec.parameters.end() ? 1 : int(found->second);
}

double effectiveStepMs(const Scenario& scenario)
{
    return scenario.workers.stepMs * batchMultipleOf(scenario.protocol);
}

void adaptToProtocol(Scenario& scenario)
{
    if (!findProtocol(scenario.protocol.id)->followsTopology) {
        scenario.topology = {};  // A worker that rejoins would otherwise ask only its neighbors for a model.
        scenario.topologyChanges.clear();
    }
    if (const int multiple = batchMultipleOf(scenario.protocol); multiple > 1) {
        scenario.training.batch *= multiple;
        scenario.workers.stepMs *= multiple;
        scenario.protocol.parameters[kBatchMultipleKey] = 1.0;  // Adapting the scenario again must not multiply again.
    }
    const ProtocolEntry& entry = entryOf(scenario.protocol);
    if (entry.adaptScenario) {
        entry.adaptScenario(scenario);
    }
}

RunConstants runConstantsOf(const Scenario& scenario, std::size_t parameterCount)
{
    RunConstants run{.workers = scenario.workers.count,
                     .parameterCount = parameterCount,
                     .network = worstSiteLinkOf(scenario),
                     .isDistributed = scenario.clock == Clock::distributed,
                     .stepS = 1e-3 * scenario.workers.stepMs,
                     .hasIidData = scenario.dataset.partition.kind == PartitionKind::iid};
    // The default timeout cannot know how slow a real link gets. Giving up on a late message puts further ones behind
    // it, which are then late too. Heartbeats reveal a real failure long before this patience ends.
    constexpr int kPatienceOnRealPcs = 30;
    if (run.isDistributed && !scenario.protocol.timeoutS) {
        run.patience = kPatienceOnRealPcs;
    }
    if (parameterCount > 0) {
        const auto realBytes = double(wireBytes(parameterCount, Compression::none));
        run.payloadScale = chargedModelBytes(scenario.network, realBytes) / realBytes;
    }
    run.modelBytes = run.chargedBytes(wireBytes(parameterCount, scenario.network.compression));
    return run;
}

ExpectedTraffic expectedTraffic(const Scenario& scenario, std::size_t modelParameters)
{
    const int workers = effectiveWorkerCount(scenario);
    const Result<Topology> topology = Topology::make(scenario.topology, workers, scenario.seed);
    const ProtocolEntry& entry = entryOf(scenario.protocol);
    if (workers < 2 || !topology || !entry.traffic) {
        return {};
    }
    Scenario effective = scenario;
    adaptToProtocol(effective);
    const double allNeighbors = double(topology->linkCount()) / workers;
    const double neighborsPerRound = allNeighbors / topology->period();
    const TrafficInputs inputs{runConstantsOf(effective, modelParameters), neighborsPerRound, allNeighbors};
    return entry.traffic(effective.protocol, inputs);
}

double ExpectedTraffic::trafficBytes(const NetworkSpec& network) const
{
    if (messages <= 0.0 || network.losesEverything()) {
        return 0.0;
    }
    return messages * messageTrafficBytes(bytes / messages, network.packetLoss);
}

double heartbeatBytesPerS(const Scenario& scenario)
{
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    const int replicas = effectiveWorkerCount(scenario) + (protocol.hasServer ? 1 : 0);
    if (scenario.clock == Clock::distributed) {
        return heartbeatBytesPerS(scenario.nodes, int(scenario.nodes.hosts.size()), replicas);
    }
    const int pcs = protocol.exchanges ? std::min(replicas, kMaxMembers) : 0;
    return heartbeatBytesPerS(scenario.nodes, pcs, pcs);
}

std::span<const HeaderType* const> headerTypesOf(const ProtocolSpec& spec)
{
    return entryOf(spec).headerTypes;
}

std::unique_ptr<Protocol> makeProtocol(const ProtocolSpec& spec, int workers)
{
    return entryOf(spec).make(spec, workers);
}

std::unique_ptr<Protocol> makeServer(const ProtocolSpec& spec, int workers)
{
    const ProtocolEntry& entry = entryOf(spec);
    if (!entry.makeServer) {
        return nullptr;
    }
    return entry.makeServer(spec, workers);
}

}  // namespace gossip
