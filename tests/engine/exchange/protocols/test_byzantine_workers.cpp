// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/exchange/protocols/server/server_client.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/protocol_rig.h"

#include <QTest>

namespace test_byzantine_workers {

using namespace gossip;
using namespace gossip::test;

namespace {

std::string byzantineFaultSetting(const std::string& mode)
{
    return "faults=[{\"kind\": \"corrupt\", \"workers\": [0], \"mode\": \"" + mode + "\"}]";
}

}  // namespace

/// Tests workers that send or learn wrong things.
class TestByzantineWorkers : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void downpourSurvivesAReplyBeforeItsFirstStep();
    void theServerRefusesACorruptPush();
    void aCorruptAnswerEndsTheWait();
    void byzantineWorkersSendAccordingToTheirMode();
    void swappedLabelsAreLearnedByAdamw();
};

void TestByzantineWorkers::downpourSurvivesAReplyBeforeItsFirstStep()
{
    SerialRig rig(scenarioOf("downpour", {}, Workload::averaging, 1));
    RoutedMessage reply;
    reply.from = kWorkers;
    reply.header = ServerClient::Header{ServerClient::Kind::answer};
    reply.parameters = rig.group.arrays().acquire();
    reply.count = reply.parameters->size();
    const FlatArray sent = *reply.parameters;
    Outbox outbox;
    QVERIFY(rig.group.receive(reply, 0.0, outbox));
    QVERIFY(models(rig).front() == sent);
}

void TestByzantineWorkers::theServerRefusesACorruptPush()
{
    Scenario scenario = scenarioOf("easgd", {{"tau", 1.0}}, Workload::averaging, 1);
    scenario.protocol.timeoutS = 0.0;
    SerialRig rig(scenario);
    rig.serial.applyCommand(faultOf(InterventionKind::corrupt, {0}));
    for (int round = 0; round < 10; ++round) {
        rig.serial.round(nullptr);
    }
    QCOMPARE(rig.group.statuses().front().steps, std::uint64_t(10));
}

void TestByzantineWorkers::aCorruptAnswerEndsTheWait()
{
    Scenario scenario = scenarioOf("easgd", {{"tau", 1.0}}, Workload::averaging, 1);
    scenario.protocol.timeoutS = 0.0;
    scenario.network.latencyMs = 5000.0;
    SerialRig rig(scenario);
    rig.serial.round(nullptr);
    QVERIFY(!rig.group.isRunnable(0));
    RoutedMessage answer;
    answer.from = kWorkers;
    answer.header = ServerClient::Header{ServerClient::Kind::answer, 1};
    answer.parameters = rig.group.arrays().acquire();
    answer.count = answer.parameters->size();
    answer.rawValues().front() = NAN;
    Outbox outbox;
    QVERIFY(rig.group.receive(answer, rig.serial.now(), outbox));
    QVERIFY(rig.group.isRunnable(0));
}

void TestByzantineWorkers::byzantineWorkersSendAccordingToTheirMode()
{
    for (const auto& [mode, factor] :
         {std::pair("sign-flip", -1.0), std::pair("scale", 10.0), std::pair("label-flip", 1.0)}) {
        const DriftingRig rig({"workload=averaging", "workers.count=2", "protocol.id=gossip-average",
                               "protocol.probability=1", byzantineFaultSetting(mode)});
        QVERIFY(std::abs(rig.at(1, 1) - (rig.at(1, 0) + factor * rig.at(0, 0)) / 2.0) < 1e-5);
    }
}

void TestByzantineWorkers::swappedLabelsAreLearnedByAdamw()
{
    const auto run = startRun(scenarioFrom(
        R"({"clock": "simulated", "dataset": {"id": "stripes"}, "workers": {"count": 1}, "stop": {"steps": 400},
        "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
        "training": {"optimizer": "adamw", "learning_rate": 0.003}})",
        {byzantineFaultSetting("label-flip")}));
    run->wait();
    const auto confusion = run->evaluate({})->confusion;
    for (std::size_t truth = 0; truth < 4; ++truth) {
        QVERIFY(confusion[truth][3 - truth] > 10 * confusion[truth][truth] + 10);
    }
}

QTEST_GUILESS_MAIN(TestByzantineWorkers)

}  // namespace test_byzantine_workers

#include "test_byzantine_workers.moc"
