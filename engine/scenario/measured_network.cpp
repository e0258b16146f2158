// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/measured_network.h"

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
        own = {.latencyMs = {}, .bandwidthMbps = {}, .packetLoss = {}, .dropouts = {}, .pc = own.pc};
    }
    for (const MeasuredSite& site : network.sites) {
        if (workersOfSite(scenario.workers, site.name).empty()) {
            continue;
        }
        SiteSpec& own = scenario.sites[site.name];
        if (site.roundTripMs) {
            own.latencyMs = *site.roundTripMs / 2.0;
        }
        if (site.pingLoss) {
            own.packetLoss = std::round(shareOfEachOfTwo(*site.pingLoss) * 1e7) / 1e7;
        }
        own.bandwidthMbps = site.bandwidthMbps;
        own.dropouts = site.dropouts;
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
    MeasuredNetwork network{.roundTripMs = 2.0 * scenario.network.latencyMs,
                            .pingLoss = pingLossOf(scenario.network.packetLoss),
                            .bandwidthMbps = scenario.network.bandwidthMbps,
                            .workers = workers.count,
                            .stepMs =
                                givesStepTime(workers) ? workers.stepMs : scenario::defaultStepMs(Clock::simulated),
                            .dropouts = scenario.network.dropouts,
                            .dropoutS = scenario.network.dropoutS};
    for (const auto& [name, own] : scenario.sites) {
        MeasuredSite site{.name = name, .bandwidthMbps = own.bandwidthMbps, .dropouts = own.dropouts};
        if (own.latencyMs) {
            site.roundTripMs = 2.0 * *own.latencyMs;
        }
        if (own.packetLoss) {
            site.pingLoss = pingLossOf(*own.packetLoss);
        }
        if (site != MeasuredSite{name}) {
            network.sites.push_back(site);
        }
    }
    return network;
}

Settings settingsFor(const MeasuredNetwork& network, const Scenario& scenario, double shortestStepMs)
{
    Settings settings = {measuredSetting("network.latency_ms", network.roundTripMs / 2.0),
                         measuredSetting("network.packet_loss", shareOfEachOfTwo(network.pingLoss)),
                         measuredSetting("network.bandwidth_mbps", network.bandwidthMbps),
                         measuredSetting("network.dropouts", network.dropouts),
                         measuredSetting("network.dropout_s", network.dropoutS)};
    if (const std::string sites = sitesWithLinksOf(network, scenario); sites != fieldValue(scenario, "sites")) {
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
