// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/measured_network.h"

#include <QTest>

namespace test_measured_network {

using namespace gossip;

namespace {

Result<ScenarioDocument> documentOn(const MeasuredNetwork& network)
{
    const ScenarioDocument document =
        *ScenarioDocument().with({"workers.step_ms=100", "stop.seconds=40", "evaluation.every_s=1"});
    return document.with(settingsFor(network, document.scenario()));
}

}  // namespace

class TestMeasuredNetwork : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void pingCoversBothDirections()
    {
        // If nine in ten packets arrive, 81 in 100 pings are answered.
        const Scenario scenario =
            documentOn({.roundTripMs = 61, .pingLoss = 0.19, .bandwidthMbps = 20, .workers = 3, .stepMs = 100})
                ->scenario();
        QCOMPARE(scenario.network.latencyMs, 30.5);
        QCOMPARE(scenario.network.packetLoss, 0.1);
        QCOMPARE(scenario.network.bandwidthMbps, 20.0);
        QCOMPARE(scenario.workers.count, 3);
        QCOMPARE(scenario.stop.seconds, 40.0);
        QCOMPARE(measuredNetworkOf(scenario).roundTripMs, 61.0);
        QCOMPARE(measuredNetworkOf(scenario).pingLoss, 0.19);
        QCOMPARE(documentOn({.pingLoss = 1.0, .stepMs = 100})->scenario().network.packetLoss, 1.0);
    }

    void slowerStepsGetMoreTime()
    {
        const Scenario scenario = documentOn({.stepMs = 500})->scenario();
        QCOMPARE(scenario.workers.stepMs, 500.0);
        QCOMPARE(scenario.stop.seconds, 200.0);
        QCOMPARE(scenario.evaluation.everyS, 5.0);
    }

    void impossibleValuesAreRefused()
    {
        QVERIFY(!documentOn({.roundTripMs = -1, .stepMs = 100}));
        QVERIFY(!documentOn({.pingLoss = 1.5, .stepMs = 100}));
        QVERIFY(!documentOn({.pingLoss = -0.1, .stepMs = 100}));
    }
};

QTEST_APPLESS_MAIN(TestMeasuredNetwork)

}  // namespace test_measured_network

#include "test_measured_network.moc"
