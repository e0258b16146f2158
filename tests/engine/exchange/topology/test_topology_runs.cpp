// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/exchange/topology/topology.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/metrics/consensus_rate.h"
#include "engine/run/metrics/predicted_contraction.h"
#include "engine/scenario/parser.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/protocol_rig.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>
#include <set>

namespace test_topology_runs {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr int kReplicas = 6;

std::optional<double> predictedContraction(const Scenario& scenario)
{
    const Result<Topology> topology = Topology::make(scenario.topology, scenario.workers.count, scenario.seed);
    const std::optional<SpectralGap> gap = topology ? spectralGap(*topology, scenario.protocol) : std::nullopt;
    return gap ? metrics::predictedContraction(scenario, *topology, *gap) : std::nullopt;
}

Scenario scenarioOnTopology(const std::string& id, std::vector<std::pair<int, int>> edges = {})
{
    Scenario scenario = vectorScenario(Workload::averaging, kReplicas, 8, 1.0, 5);
    scenario.topology.id = id;
    scenario.topology.edges = std::move(edges);
    return scenario;
}

std::optional<double> consensusDistanceOf(SerialRig& rig)
{
    const GroupSnapshot snapshot = rig.group.snapshot(0.0);
    std::vector<std::size_t> all(snapshot.living.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    return metrics::consensus(snapshot.parameters, metrics::averageModels(snapshot.parameters, all)).distance;
}

/// Measures the factor by which the distance shrinks per round, from round \p first until rounding errors dominate.
std::optional<double> measuredRate(SerialRig& rig, int first, int every)
{
    metrics::ConsensusRate rate;
    MetricsRow row;
    for (int round = 0; round <= 40'000 && !(row.consensusDistance && *row.consensusDistance < 1e-5); ++round) {
        if (round >= first && round % every == 0) {
            const int workers = rig.scenario.workers.count;
            row.steps = std::uint64_t(round) * std::uint64_t(workers);
            row.consensusDistance = consensusDistanceOf(rig);
            rate.add(row, workers);
        }
        rig.serial.round(nullptr);
    }
    return rate.perRound();
}

}  // namespace

/// Tests that runs follow their topology and converge at the predicted rate.
class TestTopologyRuns : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void messagesFollowTheLinks_data();
    void messagesFollowTheLinks();
    void onePeerTakesTurns();
    void theTopologyChangesOverTime();
    void islandsFollowTheLinks();
    void islandsRespectOneWayLinks();
    void rejoiningWorkersAskTheirInNeighbors();
    void workersAgreeAboutAsFastAsPredicted_data();
    void workersAgreeAboutAsFastAsPredicted();
    void pushGapsRankTopologiesAsRunsDo();
    void dPsgdConvergesAtTheSpectralGapRate_data();
    void dPsgdConvergesAtTheSpectralGapRate();
    void aRateIsPredictedOnlyWhereTheTheoryApplies();
};

void TestTopologyRuns::messagesFollowTheLinks_data()
{
    QTest::addColumn<QString>("id");
    for (const char* id : {"complete", "ring", "torus", "exponential", "one-peer-exponential", "star"}) {
        QTest::addRow("%s", id) << id;
    }
}

void TestTopologyRuns::messagesFollowTheLinks()
{
    QFETCH(QString, id);
    SerialRig rig(scenarioOnTopology(id.toStdString()));
    const Topology topology = *Topology::make(rig.scenario.topology, kReplicas, rig.scenario.seed);
    for (int round = 0; round < 200; ++round) {
        rig.serial.round(nullptr);
    }
    std::set<std::pair<int, int>> used;
    for (const MessageTrace& trace : rig.listener.traces) {
        QVERIFY2(topology.linked(trace.from, trace.to),
                 qPrintable(QStringLiteral("%1 → %2").arg(trace.from).arg(trace.to)));
        used.emplace(trace.from, trace.to);
    }
    QCOMPARE(used.size(), std::size_t(topology.linkCount()));  // Every link was used.
    QVERIFY(std::abs(rig.totalWeight() - 1.0) < 1e-12);
}

void TestTopologyRuns::onePeerTakesTurns()
{
    SerialRig rig(scenarioOnTopology("one-peer-exponential"));
    for (int round = 0; round < 30; ++round) {
        rig.serial.round(nullptr);
    }
    std::vector<std::vector<int>> hops(kReplicas);
    std::set<std::uint64_t> seen;
    for (const MessageTrace& trace : rig.listener.traces) {
        if (seen.insert(trace.id).second) {
            hops[std::size_t(trace.from)].push_back((trace.to - trace.from + kReplicas) % kReplicas);
        }
    }
    for (const std::vector<int>& own : hops) {
        QVERIFY(own.size() >= 29);
        for (std::size_t k = 3; k < own.size(); ++k) {
            QCOMPARE(own[k], own[k - 3]);
        }
        QCOMPARE((std::set<int>(own.begin(), own.begin() + 3)), (std::set<int>{1, 2, 4}));
    }
}

void TestTopologyRuns::theTopologyChangesOverTime()
{
    const std::string changes =
        R"(topology_changes=[{"at_s": 0.305, "id": "star"}, {"at_s": 0.605, "id": "complete"}])";
    const DriftingRig rig({"protocol.probability=1", "topology.id=ring", changes});
    std::array<std::set<std::pair<int, int>>, 3> used;
    for (const MessageTrace& m : rig.sent()) {
        std::size_t phase = 2;
        if (m.sentS < 0.305) {
            phase = 0;
        } else if (m.sentS < 0.605) {
            phase = 1;
        }
        used[phase].insert(std::minmax(m.from, m.to));
    }
    QVERIFY(used[0].size() == 8);
    QVERIFY(used[1].size() == 7);
    QVERIFY(used[2].size() == 28);
    QCOMPARE(toJson(*parseScenario(toJson(rig.scenario))), toJson(rig.scenario));
    QVERIFY(!parseScenario("{}", {changes, "protocol.id=d-psgd"}));
    QVERIFY(!parseScenario(R"({"topology_changes": [{"at_s": 1, "id": "edges", "edges": [[0, 1]]}]})"));
}

void TestTopologyRuns::islandsFollowTheLinks()
{
    SerialRig ring(scenarioOnTopology("ring"));
    QCOMPARE(ring.group.islands().size(), std::size_t(1));
    ring.serial.applyCommand(faultOf(InterventionKind::crash, {0, 3}));
    QCOMPARE(ring.group.islands(), (std::vector<std::vector<int>>{{1, 2}, {4, 5}}));
    SerialRig star(scenarioOnTopology("star"));
    star.serial.applyCommand(faultOf(InterventionKind::crash, {0}));
    QCOMPARE(star.group.islands().size(), std::size_t(kReplicas - 1));
}

void TestTopologyRuns::islandsRespectOneWayLinks()
{
    // A directed cycle with one bidirectional pair. Without worker 3, only that pair is still strongly connected.
    SerialRig rig(scenarioOnTopology("edges", {{0, 1}, {1, 2}, {2, 3}, {3, 4}, {4, 5}, {5, 0}, {1, 0}}));
    QCOMPARE(rig.group.islands().size(), std::size_t(1));
    rig.serial.applyCommand(faultOf(InterventionKind::crash, {3}));
    QCOMPARE(rig.group.islands(), (std::vector<std::vector<int>>{{0, 1}, {2}, {4}, {5}}));
}

void TestTopologyRuns::rejoiningWorkersAskTheirInNeighbors()
{
    SerialRig rig(scenarioOnTopology("edges", {{0, 1}, {1, 2}, {2, 3}, {3, 4}, {4, 5}, {5, 0}}));
    rig.serial.applyCommand(faultOf(InterventionKind::crash, {2}));
    rig.serial.round(nullptr);
    rig.listener.traces.clear();
    rig.serial.applyCommand(faultOf(InterventionKind::rejoin, {2}));
    for (int round = 0; round < 5; ++round) {
        rig.serial.round(nullptr);
    }
    bool asked = false;
    for (const MessageTrace& trace : rig.listener.traces) {
        if (trace.request) {
            QCOMPARE(trace.from, 2);
            QCOMPARE(trace.to, 1);
            asked = true;
        }
    }
    QVERIFY(asked);
}

void TestTopologyRuns::workersAgreeAboutAsFastAsPredicted_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<int>("workers");
    QTest::newRow("complete 8") << "complete" << 8;
    QTest::newRow("ring 8") << "ring" << 8;
    QTest::newRow("ring 16") << "ring" << 16;
    QTest::newRow("torus 4 x 4") << "torus" << 16;
    QTest::newRow("exponential 16") << "exponential" << 16;
}

void TestTopologyRuns::workersAgreeAboutAsFastAsPredicted()
{
    QFETCH(QString, id);
    QFETCH(int, workers);
    constexpr double kP = 0.2;
    Scenario scenario = vectorScenario(Workload::averaging, workers, 60, kP, 3);
    scenario.topology.id = id.toStdString();
    const Topology topology = *Topology::make(scenario.topology, workers, scenario.seed);
    const auto predicted = predictedContraction(scenario);
    QVERIFY(predicted);
    QVERIFY(std::abs(*predicted - std::pow(1.0 - pushSpectralGap(topology)->gap, kP)) < 1e-12);

    SerialRig rig(scenario);
    const std::optional<double> measured = measuredRate(rig, 0, 20);
    QVERIFY(measured);
    const double ratio = std::log(*measured) / std::log(*predicted);
    QVERIFY2(ratio > 0.6, qPrintable(QString::number(ratio)));
    QVERIFY2(ratio < 2.0, qPrintable(QString::number(ratio)));
}

/// The gaps of the mixing matrices would put the star ahead of the ring.
void TestTopologyRuns::pushGapsRankTopologiesAsRunsDo()
{
    double previousGap = 0.0;
    double previousDistance = std::numeric_limits<double>::infinity();
    for (const char* id : {"star", "ring", "exponential", "complete"}) {
        constexpr int kSeeds = 10;
        Scenario scenario;
        double logDistances = 0.0;
        for (int seed = 1; seed <= kSeeds; ++seed) {
            scenario = vectorScenario(Workload::averaging, 16, 60, 0.1, std::uint64_t(seed));
            scenario.topology.id = id;
            SerialRig rig(scenario);
            for (int round = 0; round < 200; ++round) {
                rig.serial.round(nullptr);
            }
            logDistances += std::log(*consensusDistanceOf(rig));
        }
        const double gap = spectralGap(*Topology::make(scenario.topology, 16, 1), scenario.protocol)->gap;
        QVERIFY2(gap > previousGap, id);
        QVERIFY2(logDistances < previousDistance, id);
        previousGap = gap;
        previousDistance = logDistances;
    }
}

void TestTopologyRuns::dPsgdConvergesAtTheSpectralGapRate_data()
{
    QTest::addColumn<QString>("id");
    for (const char* id : {"ring", "torus", "star", "exponential", "erdos-renyi", "edges"}) {
        QTest::newRow(id) << id;
    }
}

void TestTopologyRuns::dPsgdConvergesAtTheSpectralGapRate()
{
    QFETCH(QString, id);
    Scenario scenario = scenarioOf("d-psgd", {}, Workload::averaging, 3, 16, 60);
    scenario.topology.id = id.toStdString();
    if (id == QStringLiteral("edges")) {  // A ring with two links across it, as a student would draw them.
        scenario.topology.edges = {{0, 8}, {8, 0}, {4, 12}, {12, 4}};
        for (int i = 0; i < 16; ++i) {
            scenario.topology.edges.insert(scenario.topology.edges.end(), {{i, (i + 1) % 16}, {(i + 1) % 16, i}});
        }
    }
    scenario = *checkScenario(scenario);  // with the topology's own defaults
    const auto predicted = predictedContraction(scenario);
    QVERIFY(predicted);
    QVERIFY(*predicted > 0.0);
    SerialRig rig(scenario);
    const std::optional<double> measured = measuredRate(rig, 8, 1);  // Only the slowest mode remains.
    QVERIFY(measured);
    const double ratio = std::log(*measured) / std::log(*predicted);
    QVERIFY2(ratio > 0.95, qPrintable(QString::number(ratio)));
    QVERIFY2(ratio < 1.1, qPrintable(QString::number(ratio)));
}

void TestTopologyRuns::aRateIsPredictedOnlyWhereTheTheoryApplies()
{
    const auto predicted = [](const Scenario& scenario) { return predictedContraction(scenario); };
    for (const char* id : {"ring", "star", "exponential"}) {
        QVERIFY2(predicted(scenarioOnTopology(id)), id);
    }
    QVERIFY(!predicted(scenarioOnTopology("one-peer-exponential")));
    Scenario other = scenarioOnTopology("ring");
    other.workload = Workload::randomWalk;
    QVERIFY(!predicted(other));
    other = scenarioOnTopology("ring");
    other.network.loss = 0.1;
    QVERIFY(!predicted(other));
    other = scenarioOnTopology("ring");
    other.interventions = {faultOf(InterventionKind::crash, {0})};
    QVERIFY(!predicted(other));
    other = scenarioOnTopology("ring");
    other.protocol = {"isolated", other.protocol.timeoutS, {}};
    QVERIFY(!predicted(other));
    other = scenarioOnTopology("complete");
    other.workers.count = 1;
    QVERIFY(!predicted(other));
}

QTEST_GUILESS_MAIN(TestTopologyRuns)

}  // namespace test_topology_runs

#include "test_topology_runs.moc"
