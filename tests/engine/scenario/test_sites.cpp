// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/scenario_document.h"

#include <QTest>

namespace test_sites {

using namespace gossip;

/// Tests how a scenario gives each site a link and a PC.
class TestSites : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theWorseValueHoldsBetweenTwoSites();
    void aChangeForAllSitesOverridesTheirOwnValuesWhileItLasts();
    void aSettingForAllSitesReplacesTheirOwnValues();
    void theUploadLimitsOneDirection();
    void aWorkerWithSeveralSitesHasTheWorst();
    void theServerIsAlwaysOn();
    void aSettingReachesOneValueOfOneSite();
    void aSiteKeepsItsLinkWhenTheWorkersChange();
    void conditionsAreNamedInAFewWords();
};

namespace {

ScenarioDocument threeSites(const Settings& settings = {})
{
    return *ScenarioDocument::parse(R"({"workload": "random-walk", "network": {"latency_ms": 10, "bandwidth_mbps": 100},
        "workers": {"count": 5, "groups": {"A": [0], "No. 2": [1, 2], "C": [3, 4]}},
        "sites": {"No. 2": {"latency_ms": 2, "bandwidth_mbps": 20}, "C": {"latency_ms": 60, "packet_loss": 0.01}}})",
                                    settings);
}

/// Returns the latency, the bandwidth and the packet loss, which must be the same in both directions.
QList<double> linkOf(const ActiveInterventions& active, int a, int b)
{
    const Link link = active.link(a, b);
    return link == active.link(b, a) ? QList{link.latencyMs, link.bandwidthMbps, link.packetLoss} : QList<double>();
}

}  // namespace

void TestSites::theWorseValueHoldsBetweenTwoSites()
{
    const ActiveInterventions active(threeSites().scenario(), true);
    QCOMPARE(linkOf(active, 0, 1), (QList{10.0, 20.0, 0.0}));
    QCOMPARE(linkOf(active, 0, 3), (QList{60.0, 100.0, 0.01}));
    QCOMPARE(linkOf(active, 2, 4), (QList{60.0, 20.0, 0.01}));
    QCOMPARE(linkOf(active, 3, 4), (QList{0.0, 0.0, 0.0}));  // Within a site, messages bypass its link.
    QCOMPARE(linkOf(active, 1, kServerReplica), (QList{10.0, 20.0, 0.0}));
}

void TestSites::aChangeForAllSitesOverridesTheirOwnValuesWhileItLasts()
{
    const Scenario scenario = threeSites({R"(faults=[{"kind": "network", "latency_ms": 10},
        {"kind": "site", "site": "A", "latency_ms": 30, "for_s": 1}, {"kind": "link", "workers": [3], "latency_ms": 5}])"})
                                  .scenario();
    ActiveInterventions active(scenario, false);
    const ActiveInterventions::Change ofAll = active.apply(scenario.interventions[0], 0.0);
    QCOMPARE(linkOf(active, 1, 3), (QList{10.0, 20.0, 0.01}));
    const ActiveInterventions::Change ofA = active.apply(scenario.interventions[1], 1.0);
    QCOMPARE(active.link(0, 1).latencyMs, 30.0);
    active.end(ofA.begun, 2.0);
    QCOMPARE(active.link(0, 1).latencyMs, 10.0);
    active.end(ofAll.begun, 2.5);
    active.apply(scenario.interventions[2], 3.0);
    QCOMPARE(linkOf(active, 0, 3), (QList{5.0, 100.0, 0.01}));
    QCOMPARE(active.link(0, 4).latencyMs, 60.0);
}

void TestSites::aSettingForAllSitesReplacesTheirOwnValues()
{
    const auto ownValuesAfter = [](const Settings& settings) {
        return QString::fromStdString(fieldValue(threeSites(settings).scenario(), "sites"));
    };
    // The packet loss of all sites is 0 already.
    QCOMPARE(ownValuesAfter({"network.latency_ms=200", "network.packet_loss=0"}), R"({"No. 2":{"bandwidth_mbps":20}})");
    QCOMPARE(ownValuesAfter({R"(network={"latency_ms": 5, "bandwidth_mbps": 1})"}), R"({"C":{"packet_loss":0.01}})");
    QCOMPARE(ownValuesAfter({"sites.C.latency_ms=7", "network.latency_ms=200", "network.bandwidth_mbps=1"}),
             R"({"C":{"latency_ms":7,"packet_loss":0.01}})");
    const ScenarioDocument busy = threeSites({"sites.No. 2.pc=busy"});
    QCOMPARE(conditionsOf(busy.with({"pc.kind=slow"})->scenario(), "No. 2").pc, PcKind::slow);
    QCOMPARE(conditionsOf(busy.with({"seed=2"})->scenario(), "No. 2").pc, PcKind::busy);
}

void TestSites::theUploadLimitsOneDirection()
{
    const ActiveInterventions active(threeSites({"sites.C.upload_mbps=4"}).scenario(), false);
    QCOMPARE(active.link(3, 0).bandwidthMbps, 4.0);
    QCOMPARE(active.link(0, 3).bandwidthMbps, 100.0);
    QCOMPARE(active.worstSiteLink().bandwidthMbps, 2.0);  // Two workers share it.
}

void TestSites::aWorkerWithSeveralSitesHasTheWorst()
{
    const ActiveInterventions active(threeSites({"workers.count=1", "sites.C.pc=slow"}).scenario(), false);
    QVERIFY(active.conditionsOf(0) ==
            (SiteConditions{{.latencyMs = 60.0, .bandwidthMbps = 20.0, .packetLoss = 0.01}, PcKind::slow}));
    QCOMPARE(active.slowFactor(0), 4.0);
}

void TestSites::theServerIsAlwaysOn()
{
    const ActiveInterventions active(threeSites({"pc.kind=switched-off", "sites.A.pc=always-on"}).scenario(), true);
    QCOMPARE(active.conditionsOf(0).pc, PcKind::alwaysOn);
    QCOMPARE(active.conditionsOf(1).pc, PcKind::switchedOff);
    QCOMPARE(active.conditionsOf(kServerReplica).pc, PcKind::alwaysOn);
}

void TestSites::aSettingReachesOneValueOfOneSite()
{
    const ScenarioDocument document = threeSites({"sites.No. 2.latency_ms=7"});
    QCOMPARE(fieldValue(document.scenario(), "sites.No. 2.latency_ms"), std::string("7"));
    QCOMPARE(fieldValue(document.scenario(), "sites.No. 2.bandwidth_mbps"), std::string("20"));
    QCOMPARE(fieldValue(document.scenario(), "sites.A.latency_ms"), std::string("10"));
    QCOMPARE(keyLabel("sites.No. 2.latency_ms").str(), std::string("No. 2: Latency"));
    QVERIFY(ScenarioDocument::parse(document.fileText())->scenario().sites == document.scenario().sites);
}

void TestSites::aSiteKeepsItsLinkWhenTheWorkersChange()
{
    const Scenario renamed = threeSites({R"(workers.groups={"A": [0, 1, 2], "Osaka": [3, 4]})"}).scenario();
    QCOMPARE(fieldValue(renamed, "sites"), std::string(R"({"Osaka":{"latency_ms":60,"packet_loss":0.01}})"));
    const Result<ScenarioDocument> fewer =
        ScenarioDocument::parse(R"({"workers": {"count": 8}, "sites": {"7": {"pc": "busy"}}})", {"workers.count=3"});
    QCOMPARE(fieldValue(fewer->scenario(), "sites"), std::string(R"({"2":{"pc":"busy"}})"));
}

void TestSites::conditionsAreNamedInAFewWords()
{
    QCOMPARE(conditionsLabel({{.latencyMs = 60.0, .bandwidthMbps = 5.0, .packetLoss = 0.01, .dropouts = 0.1}}).str(),
             std::string("Mobile, dropouts 10 %"));
    QCOMPARE(conditionsLabel({{.latencyMs = 25.0}, PcKind::busy}).str(), std::string("25 ms, busy PC"));
    QCOMPARE(conditionsLabel({{.latencyMs = 25.0}}, {{.latencyMs = 25.0}}).str(), std::string());
}

QTEST_GUILESS_MAIN(TestSites)

}  // namespace test_sites

#include "test_sites.moc"
