// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/mutated_json.h"

#include <QTest>

#include <fstream>
#include <set>

namespace test_network_trace {

using namespace gossip;
using namespace gossip::test;

namespace {

const std::string kSites = R"(workers.groups={"A": [0, 1, 2, 3], "B": [4, 5, 6]})";

}  // namespace

/// Tests measured networks: tables of links and speeds, and links that change over time.
class TestNetworkTrace : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void messagesTakeAsLongAsTheTablesSay();
    void stepsTakeAsLongAsTheTraceSays();
    void theTopologyChangesOverTime();
    void aFileBecomesPartOfTheScenario();
    void errorsIncludeTheLineNumber();
    void damagedTablesAreRefusedOrSound();
};

void TestNetworkTrace::messagesTakeAsLongAsTheTablesSay()
{
    const DriftingRig rig({kSites, "protocol.probability=1", "network.latency_ms=1",
                           R"(network.matrix=["from,to,latency_ms,bandwidth_mbps", "A,B,20,0.96", "0,4,5,", "4,0,7,"])",
                           R"(network.trace=["time_s,from,to,latency_ms", "0.605,7,,90", "0.305,7,,50", "9,,7,3"])",
                           R"(faults=[{"at_s": 0.805, "kind": "network", "latency_ms": 2, "for_s": 0.1}])"});
    QVERIFY(rig.sent().size() > 700);
    for (const MessageTrace& m : rig.sent()) {
        const bool ofLast = m.from == 7 || m.to == 7;
        const bool crosses = !ofLast && (m.from < 4) != (m.to < 4);
        double latencyMs = m.from == 0 && m.to == 4 ? 5 : m.from == 4 && m.to == 0 ? 7 : crosses ? 20 : 1;
        latencyMs = ofLast && m.sentS > 0.305 ? (m.sentS > 0.605 ? 90 : 50) : latencyMs;
        latencyMs = m.sentS > 0.805 && m.sentS < 0.905 ? 2 : latencyMs;
        QVERIFY(std::abs(1e3 * (m.arrivesS - m.sentS) - latencyMs - (crosses ? 1.0 : 0.0)) < 1e-6);  // 120 bytes
    }
}

void TestNetworkTrace::stepsTakeAsLongAsTheTraceSays()
{
    const DriftingRig rig({kSites, R"(workers.trace=["time_s,worker,speed", "0.2,B,0.25", "0.6,B,1", "0,6,0.5"])"});
    QCOMPARE(rig.stepsOf(0), 100);
    QCOMPARE(rig.stepsOf(4), 20 + 10 + 40);
    QCOMPARE(rig.stepsOf(6), 50);
}

void TestNetworkTrace::theTopologyChangesOverTime()
{
    const std::string changes =
        R"(topology_changes=[{"at_s": 0.305, "id": "star"}, {"at_s": 0.605, "id": "complete"}])";
    const DriftingRig rig({"protocol.probability=1", "topology.id=ring", changes});
    std::array<std::set<std::pair<int, int>>, 3> used;
    for (const MessageTrace& m : rig.sent()) {
        used[m.sentS < 0.305 ? 0 : m.sentS < 0.605 ? 1 : 2].insert(std::minmax(m.from, m.to));
    }
    QVERIFY(used[0].size() == 8);
    QVERIFY(used[1].size() == 7);
    QVERIFY(used[2].size() == 28);
    QCOMPARE(toJson(*parseScenario(toJson(rig.scenario))), toJson(rig.scenario));
    QVERIFY(!parseScenario("{}", {changes, "protocol.id=d-psgd"}));
    QVERIFY(!parseScenario(R"({"topology_changes": [{"at_s": 1, "id": "edges", "edges": [[0, 1]]}]})"));
}

void TestNetworkTrace::aFileBecomesPartOfTheScenario()
{
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    std::ofstream(folder + "/lines.csv") << "\xEF\xBB\xBF"
                                            "from, to,\"loss\"\r\n0,server,0.5\r\n,,\r\n";
    const std::string json = R"({"network": {"matrix": "lines.csv"}})";
    const Scenario read = *parseScenario(toJson(*parseScenario(json, {}, folder)));
    QCOMPARE(NetworkTrace::read(read)->link(8, 0, 0.0).loss, 0.5);
    QVERIFY(!parseScenario(json));  // Embedded scenarios must not read files.
    QVERIFY(!parseScenario(R"({"network": {"matrix": "/dev/zero"}})", {}, folder));
}

void TestNetworkTrace::errorsIncludeTheLineNumber()
{
    for (const auto& [lines, expectedError] :
         std::map<std::string, std::string>{{R"("from;to")", "line 1: the column \"from;to\" is unknown"},
                                            {R"("loss,loss")", "line 1: the column \"loss\""},
                                            {R"("from,loss", "", "1")", "line 3: the line has 1 cells"},
                                            {R"("from,loss", "8,0")", "line 2: \"8\" is unknown"},
                                            {R"("loss", "nan")", "line 2: loss = nan is not valid"},
                                            {R"("latency_ms", "5ms")", "line 2: latency_ms = 5ms is not valid"}}) {
        const std::string errorText = parseScenario("{}", {"network.matrix=[" + lines + "]"}).error().str();
        QVERIFY2(errorText.starts_with("network.matrix, " + expectedError), errorText.c_str());
    }
}

void TestNetworkTrace::damagedTablesAreRefusedOrSound()
{
    const std::string valid =
        R"({"network": {"trace": ["time_s,from,to,loss,latency_ms", "0,1,2,0.5,3", "2.5,,server,,40"]},
        "topology_changes": [{"at_s": 1, "id": "small-world", "degree": 4}]})";
    for (std::uint64_t seed = 0; seed < 1000; ++seed) {
        tests::RandomScenario random(seed);
        const auto read =
            parseScenario(seed % 2 == 0 ? tests::mutateBytes(valid, random)
                                        : tests::mutateStructure(nlohmann::ordered_json::parse(valid), random));
        QVERIFY(!read || (NetworkTrace::read(*read)->link(1, 2, 3.0).latencyMs >= 0.0 && checkScenario(*read)));
    }
}

QTEST_GUILESS_MAIN(TestNetworkTrace)

}  // namespace test_network_trace

#include "test_network_trace.moc"
