// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/group_rig.h"

#include <QTest>

namespace test_group_faults {

using namespace gossip;
using namespace gossip::test;

/// Tests that a worker group resolves the replica numbers in a scenario's faults.
class TestGroupFaults : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPartitionMayNameTheServer();
};

void TestGroupFaults::aPartitionMayNameTheServer()
{
    constexpr int kServer = 4;  // The server's replica number.
    Scenario scenario = vectorScenario(Workload::averaging, kServer, 6, 0.5, 3);
    scenario.protocol.id = "easgd";
    scenario.protocol.parameters.clear();
    SerialRig rig(*checkScenario(scenario));
    Intervention cut;
    cut.kind = InterventionKind::partition;
    cut.groups = {{0, 1}, {2, 3, kServerReplica}};
    rig.serial.applyCommand(cut);
    const Network& network = rig.group.network();
    QVERIFY(network.connected(2, kServer));
    QVERIFY(network.connected(kServer, 3));
    QVERIFY(!network.connected(0, kServer));
    QVERIFY(!network.connected(1, kServer));
    QCOMPARE(rig.listener.events.back().detail, std::string(R"({"groups":[[0,1],[2,3,"server"]],"id":1})"));
}

QTEST_GUILESS_MAIN(TestGroupFaults)

}  // namespace test_group_faults

#include "test_group_faults.moc"
