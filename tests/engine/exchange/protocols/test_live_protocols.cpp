// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property threads long
#include "engine/exchange/protocols/protocol_catalog.h"
#include "tests/support/live_rig.h"

#include <QTest>

namespace test_live_protocols {

using namespace gossip;
using namespace gossip::test;

/// Tests every protocol on the live clock: it learns, sends the expected traffic, and recovers from faults.
class TestLiveProtocols : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyProtocolLearns_data();
    void everyProtocolLearns();
    void everyProtocolRecoversFromFaults_data() { everyProtocolLearns_data(); }
    void everyProtocolRecoversFromFaults();
    void noWorkerRejoinsAFailedRun();
};

void TestLiveProtocols::everyProtocolLearns_data()
{
    QTest::addColumn<QString>("id");
    for (const ProtocolInfo& info : protocols()) {
        QTest::newRow(info.id.c_str()) << QString::fromStdString(info.id);
    }
}

void TestLiveProtocols::everyProtocolLearns()
{
    QFETCH(QString, id);
    Scenario scenario = liveScenario(id.toStdString());
    scenario.protocol.timeoutS = 10.0;  // No timeouts on a busy computer.
    scenario.stop.epochs = 0.0;
    scenario.stop.steps = 1280;
    // The server's model consists of what it has merged, so the run needs many rounds and time for the server's timers.
    scenario.workers.stepMs = 2.0;
    if (const auto tau = scenario.protocol.parameters.find("tau"); tau != scenario.protocol.parameters.end()) {
        tau->second = std::min(tau->second, 10.0);
    }
    const auto run = startRun(scenario, {.folder = {}, .threads = 3});
    const Summary& summary = run->wait();
    const MetricsRow& end = summary.final.metrics;
    QCOMPARE(summary.outcome, RunState::finished);
    QVERIFY2(*end.testAccuracy > 0.4, qPrintable(QString::number(*end.testAccuracy)));  // Chance is 0.25.
    QCOMPARE(end.messagesSent > 0, findProtocol(id.toStdString())->exchanges);
    QCOMPARE(end.messagesDelivered, end.messagesSent);  // a faultless network
}

void TestLiveProtocols::everyProtocolRecoversFromFaults()
{
    QFETCH(QString, id);
    const QString trouble = surviveLiveFaults(id.toStdString(), 1, 40);
    QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
}

void TestLiveProtocols::noWorkerRejoinsAFailedRun()
{
    Scenario scenario = liveScenario("eamsgd");
    scenario.training.learningRate = 10.0;
    scenario.training.weightDecay = 1.0;  // every step multiplies the parameters by −9
    const auto run = startRun(scenario, {.folder = {}, .threads = 3});
    QCOMPARE(run->wait().outcome, RunState::failed);
    recoverFromAllFaults(*run, true);
    RunUpdate update;
    run->drain(update);
    for (const WorkerStatus& worker : update.status.workers) {
        QCOMPARE(worker.state, WorkerState::diverged);
    }
}

QTEST_GUILESS_MAIN(TestLiveProtocols)

}  // namespace test_live_protocols

#include "test_live_protocols.moc"
