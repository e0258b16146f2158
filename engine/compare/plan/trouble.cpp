// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/plan/trouble.h"

#include "engine/compare/plan/plan_draft.h"
#include "engine/core/json/simple_values.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/text/format.h"
#include "engine/scenario/fields.h"

#include <algorithm>

namespace gossip {

namespace {

constexpr double kTroubleLatencyMs = 30.0;
constexpr double kTroublePacketLoss = 0.01;
constexpr double kTroubleSlowdown = 4.0;
constexpr double kTroubleDropouts = 0.1;
constexpr double kTroubleDropoutS = 1.0;

/// Raises a value of all links to \p least, also at the sites that have their own.
void raiseOnAllLinks(Scenario& scenario, double NetworkSpec::*ofAll, std::optional<double> SiteSpec::*own, double least)
{
    scenario.network.*ofAll = std::max(scenario.network.*ofAll, least);
    for (auto& [name, site] : scenario.sites) {
        if (site.*own) {
            site.*own = std::max(*(site.*own), least);
        }
    }
}

Scenario withTrouble(Scenario scenario, Trouble trouble)
{
    if (trouble == Trouble::lossyLinks) {
        raiseOnAllLinks(scenario, &NetworkSpec::latencyMs, &SiteSpec::latencyMs, kTroubleLatencyMs);
        raiseOnAllLinks(scenario, &NetworkSpec::packetLoss, &SiteSpec::packetLoss, kTroublePacketLoss);
    } else if (trouble == Trouble::slowPc) {
        std::vector<double>& speeds = scenario.workers.speed;
        speeds.resize(std::size_t(scenario.workers.count), 1.0);
        double& slowest = *std::ranges::min_element(speeds);
        slowest = std::min(slowest, std::ranges::max(speeds) / kTroubleSlowdown);
    } else if (trouble == Trouble::dropouts) {
        if (!hasRandomDropouts(scenario)) {
            scenario.network.dropoutS = kTroubleDropoutS;
        }
        raiseOnAllLinks(scenario, &NetworkSpec::dropouts, &SiteSpec::dropouts, kTroubleDropouts);
    }
    return scenario;
}

}  // namespace

const char* troubleId(Trouble trouble)
{
    return std::array{"none", "lossy-links", "slow-pc", "dropouts"}[std::size_t(trouble)];
}

const char* troubleLabel(Trouble trouble)
{
    return std::array{GOSSIP_TEXT("Nothing goes wrong"), GOSSIP_TEXT("Lossy links"), GOSSIP_TEXT("One slow PC"),
                      GOSSIP_TEXT("Links drop out")}[std::size_t(trouble)];
}

LocalizedText troubleConditions(Trouble trouble)
{
    switch (trouble) {
    case Trouble::none:
        break;
    case Trouble::lossyLinks:
        return {GOSSIP_TEXT("%1 ms of latency and %2 packet loss"),
                {formatShortest(kTroubleLatencyMs), formatCompactPercent(kTroublePacketLoss)}};
    case Trouble::slowPc:
        return {GOSSIP_TEXT("It takes %1 times as long per step"), {formatShortest(kTroubleSlowdown)}};
    case Trouble::dropouts:
        return {GOSSIP_TEXT("Each is down for %1 of the time"), {formatCompactPercent(kTroubleDropouts)}};
    }
    return {GOSSIP_TEXT("The links and PCs as they are set"), {}};
}

Result<Trouble> compare::readTrouble(const Json& id, const std::string& path)
{
    std::vector<std::string> ids;
    for (const Trouble trouble : kTroubles) {
        if (id == troubleId(trouble)) {
            return trouble;
        }
        ids.emplace_back(troubleId(trouble));
    }
    return notAllowed(path, id, ids);
}

Json compare::troubleSettings(const Scenario& scenario, Trouble trouble)
{
    const Scenario troubled = withTrouble(scenario, trouble);
    Json settings = Json::object();
    for (const char* key : {"network.latency_ms", "network.packet_loss", "network.dropouts", "network.dropout_s",
                            "workers.speed", "sites"}) {
        if (fieldValue(troubled, key) != fieldValue(scenario, key)) {
            settings[key] = Json::parse(fieldValue(troubled, key));
        }
    }
    // A value for all sites would replace their own, even those that are worse.
    if (!scenario.sites.empty() && troubled.network != scenario.network) {
        settings["sites"] = Json::parse(fieldValue(troubled, "sites"));
    }
    return settings;
}

}  // namespace gossip
