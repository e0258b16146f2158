// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: stress
#include "tests/support/protocol_rig.h"
#include "tests/support/seeds.h"

#include <QTest>

namespace test_fault_schedules {

using namespace gossip;
using namespace gossip::test;

/// Runs 10,000 seeded schedules of random faults for every protocol. Afterwards all workers must step again, all values
/// must be finite, and every message must be accounted for.
class TestFaultSchedules : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void workersSurviveRandomFaultSchedules_data();
    void workersSurviveRandomFaultSchedules();
};

void TestFaultSchedules::workersSurviveRandomFaultSchedules_data()
{
    QTest::addColumn<QString>("id");
    for (const ProtocolInfo& info : protocols()) {
        if (info.exchanges) {
            QTest::newRow(info.id.c_str()) << QString::fromStdString(info.id);
        }
    }
}

void TestFaultSchedules::workersSurviveRandomFaultSchedules()
{
    QFETCH(QString, id);
    for (std::uint64_t seed = 1001; seed <= 1000 + std::uint64_t(seeds(10000)); ++seed) {
        Scenario scenario = scenarioOf(id.toStdString(), often(id), Workload::averaging, seed, kWorkers, 8);
        if (seed % 2 == 0) {
            scenario.protocol.timeoutS = 3.0;  // Barriers time out too.
        }
        const QString trouble = surviveRandomFaults(scenario, 60);
        QVERIFY2(trouble.isEmpty(), qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(trouble)));
    }
}

QTEST_GUILESS_MAIN(TestFaultSchedules)

}  // namespace test_fault_schedules

#include "test_fault_schedules.moc"
