// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/protocols/catalog.h>

#include "network/compression.h"
#include "network/network.h"
#include "protocols/entries.h"

#include <algorithm>

namespace gossip {

namespace {

using protocol::CatalogEntry;

const std::vector<CatalogEntry>& registry()
{
    static const std::vector<CatalogEntry> entries = [] {
        std::vector<CatalogEntry> all;
        for (auto& some : {protocol::gossipEntries(), protocol::synchronousEntries(), protocol::serverEntries(),
                           protocol::outerStepEntries(), protocol::referenceEntries()}) {
            all.insert(all.end(), some.begin(), some.end());
        }
        return all;
    }();
    return entries;
}

}  // namespace

const std::vector<ProtocolInfo>& protocols()
{
    static const std::vector<ProtocolInfo> infos = [] {
        std::vector<ProtocolInfo> all;
        std::transform(registry().begin(), registry().end(), std::back_inserter(all),
                       [](const CatalogEntry& e) { return e.info; });
        return all;
    }();
    return infos;
}

const ProtocolInfo* findProtocol(const std::string& id)
{
    const auto found =
        std::find_if(protocols().begin(), protocols().end(), [&](const ProtocolInfo& p) { return p.id == id; });
    return found == protocols().end() ? nullptr : &*found;
}

double effectiveTimeout(const ProtocolSpec& spec)
{
    constexpr double kDefaultTimeoutS = 1.0;
    return spec.timeoutS.value_or(findProtocol(spec.id)->barrier ? 0.0 : kDefaultTimeoutS);
}

bool isReliable(Delivery delivery, const ProtocolSpec& spec)
{
    return delivery == Delivery::protocolDefault ? findProtocol(spec.id)->reliable : delivery == Delivery::reliable;
}

bool isPooled(const ProtocolSpec& spec)
{
    const ProtocolInfo* info = findProtocol(spec.id);
    return info != nullptr && info->family == ProtocolFamily::pooled;
}

int effectiveWorkerCount(const Scenario& scenario)
{
    return isPooled(scenario.protocol) ? 1 : scenario.workers.count;
}

namespace {

const CatalogEntry& entryOf(const ProtocolSpec& spec)
{
    return *std::find_if(registry().begin(), registry().end(),
                         [&](const CatalogEntry& e) { return e.info.id == spec.id; });
}

}  // namespace

void applyProtocolOverrides(Scenario& scenario)
{
    if (const CatalogEntry& entry = entryOf(scenario.protocol); entry.applyOverrides) {
        entry.applyOverrides(scenario);
    }
}

ExpectedTraffic expectedTraffic(const Scenario& scenario, std::size_t modelParameters)
{
    const int workers = effectiveWorkerCount(scenario);
    const Result<Topology> topology = Topology::make(scenario.topology, workers, scenario.seed);
    const CatalogEntry& entry = entryOf(scenario.protocol);
    if (workers < 2 || !topology || !entry.traffic) {
        return {};
    }
    std::map<std::string, double> given = scenario.protocol.parameters;
    for (const ParameterInfo& parameter : entry.info.parameters) {
        given.emplace(parameter.key, parameter.defaultValue);
    }
    const double allNeighbors = double(topology->linkCount()) / workers;
    const auto cappedNeighbors = [&](double most) {
        double sum = 0.0;
        for (int worker = 0; worker < workers; ++worker) {
            sum += std::min(most, double(topology->out(worker, 0).size()));
        }
        return sum / workers;
    };
    ExpectedTraffic sent =
        entry.traffic({.parameters = given,
                       .workers = workers,
                       .neighbors = allNeighbors / topology->period(),
                       .allNeighbors = allNeighbors,
                       .modelParameters = modelParameters,
                       .modelBytes = double(wireBytes(modelParameters, scenario.network.compression)),
                       .stepS = scenario.workers.stepMs * 1e-3,
                       .cappedNeighbors = cappedNeighbors});
    sent.bytes += sent.messages * double(kHeaderBytes);
    return sent;
}

std::unique_ptr<Protocol> makeProtocol(const ProtocolSpec& spec, int workers)
{
    return entryOf(spec).make(spec, workers);
}

std::unique_ptr<Protocol> makeServer(const ProtocolSpec& spec, int workers)
{
    const CatalogEntry& entry = entryOf(spec);
    return entry.makeServer ? entry.makeServer(spec, workers) : nullptr;
}

}  // namespace gossip
