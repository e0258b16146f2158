// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/measured_network.h"

#include "engine/core/spec/site_conditions.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/core/text/format.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/scenario_validation.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

/// Nobody measures more digits than these, and they keep the files readable.
constexpr int kMeasuredDigits = 6;

std::string measuredSetting(const std::string& key, double value)
{
    return key + "=" + formatSignificant(value, kMeasuredDigits);
}

bool givesStepTime(const WorkersSpec& workers)
{
    return workers.stepMs > 0.0 && !workers.measureStep;
}

/// Adds the settings that make the times of \p scenario \p factor times as long. A time of 0 is none, and stays.
void addStretchedTimes(Settings& settings, const Scenario& scenario, double factor)
{
    for (const auto& [key, seconds] :
         {std::pair("stop.seconds", scenario.stop.seconds), std::pair("evaluation.every_s", scenario.evaluation.everyS),
          std::pair("recording.every_s", scenario.recordingEveryS)}) {
        if (seconds > 0.0) {
            const FieldInfo field = describeKey(key);
            settings.push_back(measuredSetting(key, std::clamp(factor * seconds, field.minimum, field.maximum)));
        }
    }
    Scenario stretched = scenario;
    const auto stretch = [factor](double& seconds) { seconds = std::round(factor * seconds * 1e6) / 1e6; };
    for (Intervention& intervention : stretched.interventions) {
        stretch(intervention.atS);
        if (intervention.forS) {
            stretch(*intervention.forS);
        }
    }
    for (TopologyChange& change : stretched.topologyChanges) {
        stretch(change.atS);
    }
    for (const std::string key : {"faults", "topology_changes"}) {
        if (fieldValue(stretched, key) != fieldValue(scenario, key)) {
            settings.push_back(key + "=" + fieldValue(stretched, key));
        }
    }
}

double pingLossOf(double packetLoss)
{
    return 1.0 - (1.0 - packetLoss) * (1.0 - packetLoss);
}

/// Returns the value of `sites` with the links of \p network.
std::string sitesWithLinksOf(const MeasuredNetwork& network, Scenario scenario)
{
    for (auto& [name, own] : scenario.sites) {
        own = {{}, own.pc};
    }
    for (const MeasuredSite& site : network.sites) {
        if (workersOfSite(scenario.workers, site.name).empty()) {
            continue;
        }
        SiteSpec& own = scenario.sites[site.name];
        changeLink(own, site.bothWays);
        if (own.latencyMs) {
            *own.latencyMs /= 2.0;
        }
        if (own.packetLoss) {
            own.packetLoss = std::round(shareOfEachOfTwo(*own.packetLoss) * 1e7) / 1e7;
        }
    }
    return fieldValue(scenario, "sites");
}

}  // namespace

double shareOfEachOfTwo(double share)
{
    return 1.0 - std::sqrt(1.0 - share);
}

MeasuredNetwork measuredNetworkOf(const Scenario& scenario)
{
    const WorkersSpec& workers = scenario.workers;
    MeasuredNetwork network{.bothWays = conditionsOf(scenario),
                            .workers = workers.count,
                            .stepMs =
                                givesStepTime(workers) ? workers.stepMs : scenario::defaultStepMs(Clock::simulated),
                            .dropoutS = scenario.network.dropoutS};
    network.bothWays.latencyMs *= 2.0;
    network.bothWays.packetLoss = pingLossOf(network.bothWays.packetLoss);
    for (const auto& [name, own] : scenario.sites) {
        MeasuredSite site{name, own};
        site.bothWays.latencyMs = own.latencyMs.transform([](double oneWayMs) { return 2.0 * oneWayMs; });
        site.bothWays.packetLoss = own.packetLoss.transform(pingLossOf);
        if (site != MeasuredSite{name}) {
            network.sites.push_back(site);
        }
    }
    return network;
}

Settings settingsFor(const MeasuredNetwork& network, const Scenario& scenario, double shortestStepMs)
{
    Link oneWay = network.bothWays;
    oneWay.latencyMs /= 2.0;
    oneWay.packetLoss = shareOfEachOfTwo(oneWay.packetLoss);
    Settings settings;
    for (const LinkField& field : linkFields()) {
        if (field.isOfSites()) {
            settings.push_back(measuredSetting(field.keyOfAllSites(), oneWay.*field.value));
        }
    }
    settings.push_back(measuredSetting("network.dropout_s", network.dropoutS));
    if (const std::string sites = sitesWithLinksOf(network, scenario);
        sites != fieldValue(Scenario(), "sites") || !scenario.sites.empty()) {
        settings.push_back("sites=" + sites);
    }
    if (network.stepMs != measuredNetworkOf(scenario).stepMs) {
        settings.push_back(measuredSetting("workers.step_ms", network.stepMs));
    }
    if (network.workers != scenario.workers.count) {
        settings.push_back("workers.count=" + std::to_string(network.workers));
    }
    const double newMs = std::max(network.stepMs, shortestStepMs);
    const double oldMs = std::max(scenario.workers.stepMs, shortestStepMs);
    if (givesStepTime(scenario.workers) && newMs != oldMs) {
        addStretchedTimes(settings, scenario, newMs / oldMs);
    }
    return settings;
}

}  // namespace gossip
