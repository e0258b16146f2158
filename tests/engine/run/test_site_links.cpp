// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/compare/comparison.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"
#include "tests/support/simulated_rig.h"

#include <QTest>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <format>
#include <map>
#include <random>

namespace test_site_links {

using namespace gossip;
using namespace gossip::test;
using Json = nlohmann::json;

namespace {

constexpr double kSeconds = 60.0;
/// Besides its payload, a packet carries 66 bytes of headers.
constexpr double kPayloadShare = 1448.0 / (1448.0 + 66.0);

/// Returns sites that are called "0", "1" and so on, with these numbers of workers.
Json workersAt(const std::vector<int>& sizes)
{
    Json workers{{"count", 0}, {"step_ms", 50}};
    for (std::size_t site = 0; site < sizes.size(); ++site) {
        for (int i = 0; i < sizes[site]; ++i) {
            workers["groups"][std::to_string(site)].push_back(workers["count"]);
            workers["count"] = workers["count"].get<int>() + 1;
        }
    }
    return workers;
}

/// Every worker pushes 0.1 MB after each step, which is far more than the narrow links can carry.
Scenario floodOf(const std::vector<int>& sizes, const Settings& settings)
{
    const Json scenario{{"clock", "simulated"},
                        {"workload", "averaging"},
                        {"workers", workersAt(sizes)},
                        {"protocol", {{"id", "gosgd"}, {"probability", 1}}},
                        {"network", {{"model_mb", 0.1}, {"bandwidth_mbps", 1000}}},
                        {"stop", {{"seconds", kSeconds}}}};
    return scenarioFrom(scenario.dump(), settings);
}

/// What has crossed the link of one site, and what has stayed within it.
struct SiteTraffic {
    double upMbps = 0.0;
    double downMbps = 0.0;
    std::uint64_t sentInside = 0;
    std::uint64_t deliveredInside = 0;
};

SiteTraffic trafficOf(const std::vector<ExchangeRow>& links, const std::vector<int>& workers)
{
    SiteTraffic traffic;
    for (const ExchangeRow& link : links) {
        const bool isFrom = std::ranges::contains(workers, link.from);
        const bool isTo = std::ranges::contains(workers, link.to);
        // What the receiver has not got yet may have left the sender, so only whole messages count on the downlink.
        const double mbps = 8e-6 * double(link.payloadBytes) / kPayloadShare / kSeconds;
        if (isFrom && isTo) {
            traffic.sentInside += link.sent;
            traffic.deliveredInside += link.delivered;
        } else if (isFrom) {
            traffic.upMbps += mbps;
        } else if (isTo) {
            traffic.downMbps += 8e-6 * 1e5 * double(link.delivered) / kPayloadShare / kSeconds;
        }
    }
    return traffic;
}

SiteTraffic trafficOf(const Scenario& scenario, std::size_t site)
{
    SimulatedRig rig(scenario);
    rig.runTo(kSeconds);
    return trafficOf(rig.group.network().exchanges(kSeconds), scenario.workers.groups.at(site).second);
}

/// Draws a training run with two to four sites, each with its own link and PC.
Json randomSites(std::mt19937_64& random)
{
    const auto oneOf = [&random](const Json& values) { return values[random() % values.size()]; };
    std::vector<int> sizes(2 + random() % 3);
    std::ranges::generate(sizes, [&random] { return int(1 + random() % 3); });
    Json scenario{
        {"clock", "simulated"},
        {"dataset", {{"id", "stripes"}}},
        {"model", {{"id", "softmax"}}},
        {"training", {{"batch", 2}}},
        {"workers", workersAt(sizes)},
        {"network", {{"dropout_s", oneOf({0.2, 2, 30, 600})}}},
        {"pc",
         {{"off_s", oneOf({0.5, 5, 600})}, {"off_share", oneOf({0.2, 0.5, 0.9})}, {"busy_s", oneOf({0.1, 3, 600})}}},
        {"evaluation", {{"every_s", 20}, {"samples", 20}}},
        {"stop", {{"seconds", kSeconds}}},
        {"seed", 1 + random() % 100'000}};
    scenario["workers"]["step_ms"] = 200;
    for (std::size_t site = 0; site < sizes.size(); ++site) {
        scenario["sites"][std::to_string(site)] = {
            {"latency_ms", oneOf({0, 5, 60})},
            {"bandwidth_mbps", oneOf({0.05, 0.2, 10})},
            {"upload_mbps", oneOf({0, 0, 0.02, 1})},
            {"dropouts", oneOf({0, 0.1, 0.6})},
            {"pc", oneOf({"always-on", "slow", "busy", "switched-off", "switched-off"})}};
    }
    return scenario;
}

/// Compares the time that random faults of one kind have taken with the time that they were to take.
struct ShareAccount {
    double takenS = 0.0;
    double wantedS = 0.0;
    double variance = 0.0;  ///< At most that of a site that is down for all of a run or for none of it.

    void expect(double share)
    {
        wantedS += share * kSeconds;
        variance += share * (1.0 - share) * kSeconds * kSeconds;
    }
};

}  // namespace

/// Tests that a run has the links and the PCs that were set.
class TestSiteLinks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theWorkersOfASiteShareItsLink()
    {
        for (const int size : {1, 8}) {
            const SiteTraffic traffic = trafficOf(floodOf({size, size}, {"sites.1.bandwidth_mbps=1"}), 1);
            QCOMPARE_LT(std::abs(traffic.upMbps - 1.0), 0.03);
            QCOMPARE_LT(std::abs(traffic.downMbps - 1.0), 0.05);
            // Seven of a worker's fifteen peers are at its site, and the full uplink holds up no push to them.
            QCOMPARE_GE(double(traffic.sentInside), size == 1 ? 0.0 : 0.95 * 8 * 1200 * 7 / 15);
            QCOMPARE(traffic.deliveredInside, traffic.sentInside);
        }
    }

    void theUploadCanBeNarrowerThanTheDownload()
    {
        const SiteTraffic traffic = trafficOf(floodOf({1, 1, 1, 1, 1}, {"sites.4.upload_mbps=1"}), 4);
        QCOMPARE_LT(std::abs(traffic.upMbps - 1.0), 0.03);
        QCOMPARE_GT(traffic.downMbps, 15.0);
    }

    void aFaultOnOneWorkerLeavesItsSiteTheRestOfTheLink()
    {
        const Scenario scenario = floodOf(
            {2, 2}, {"sites.1.upload_mbps=4", R"(faults=[{"kind": "link", "workers": [2], "bandwidth_mbps": 1}])"});
        SimulatedRig rig(scenario);
        rig.runTo(kSeconds);
        const std::vector<ExchangeRow> links = rig.group.network().exchanges(kSeconds);
        QCOMPARE_LT(trafficOf(links, {2}).upMbps, 1.03);
        QCOMPARE_GT(trafficOf(links, {2, 3}).upMbps, 3.0);
        QCOMPARE_LT(trafficOf(links, {2, 3}).upMbps, 4.03);
    }

    void aSweepForAllSitesReachesOneWithItsOwnValue()
    {
        const ComparisonPlan plan =
            *planComparison({.scenario = ScenarioDocument(floodOf({1, 1}, {"sites.1.dropouts=0.3"})),
                             .vary = {{"network.dropouts", {"0", "0.2"}}},
                             .seeds = {1}});
        QCOMPARE(conditionsOf(*trialScenario(plan, plan.runs.at(0)), "1").dropouts, 0.0);
        QCOMPARE(conditionsOf(*trialScenario(plan, plan.runs.at(1)), "1").dropouts, 0.2);
        QVERIFY(plan.scenario.scenario().sites.empty());
    }

    void aWarningAboutUndeliveredMessagesNamesTheDropouts()
    {
        const Scenario scenario =
            floodOf({1, 1}, {"protocol.id=gossip-average", "network.bandwidth_mbps=0",
                             R"(faults=[{"at_s": 0.2, "kind": "dropout", "workers": [1], "for_s": 99}])"});
        QCOMPARE(startRun(scenario, {.folder = {}, .threads = 1})->wait().deliveryObstacle, DeliveryObstacle::dropout);
    }

    void randomSitesGetWhatWasSetAndAScore()
    {
        std::map<InterventionKind, ShareAccount> accounts;
        for (int seed = 1; seed <= seeds(10); ++seed) {
            std::mt19937_64 random{std::uint64_t(seed)};
            for (const ProtocolInfo& protocol : protocols()) {
                for (int repeat = 0; repeat < 4 && protocol.id != "pooled"; ++repeat) {
                    const std::string json = randomSites(random).dump();
                    const Scenario scenario = scenarioFrom(json, {"protocol.id=" + protocol.id});
                    const std::unique_ptr<Run> run = startRun(scenario, {.folder = {}, .threads = 1});
                    const Summary summary = run->wait();
                    const std::string context = protocol.id + " " + json;
                    QVERIFY2(summary.score, context.c_str());
                    QVERIFY2(run->trainedModel({}), context.c_str());

                    for (const auto& [name, workers] : scenario.workers.groups) {
                        const SiteConditions site = conditionsOf(scenario, name);
                        QVERIFY2(trafficOf(summary.exchanges, workers).upMbps <= 1.05 * uplinkMbps(site),
                                 context.c_str());
                        accounts[InterventionKind::dropout].expect(protocol.exchanges ? site.dropouts : 0.0);
                        accounts[InterventionKind::slow].expect(site.pc == PcKind::busy ? scenario.pc.busyShare : 0.0);
                        accounts[InterventionKind::crash].expect(site.pc == PcKind::switchedOff ? scenario.pc.offShare
                                                                                                : 0.0);
                    }
                    RunUpdate update;
                    run->drain(update);
                    for (const Event& event : update.delta.events) {
                        if (event.intervention && event.phase == Event::Phase::begins) {
                            accounts[event.intervention->kind].takenS +=
                                std::min(*event.intervention->forS, kSeconds - event.timeS);
                        }
                    }
                }
            }
        }
        for (const auto& [kind, account] : accounts) {
            QCOMPARE_LT(std::abs(account.takenS - account.wantedS), 3.0 * std::sqrt(account.variance));
        }
    }
};

QTEST_GUILESS_MAIN(TestSiteLinks)

}  // namespace test_site_links

#include "test_site_links.moc"
