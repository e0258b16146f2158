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
