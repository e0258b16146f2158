// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/run/metrics/consensus.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <cmath>

namespace test_adaptation {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr double kConsensus = 1.0;
constexpr double kNetwork = 2.0;
constexpr double kTokens = 3.0;

std::vector<WorkerRow> rowsAfter(SerialRig& rig, int rounds)
{
    for (int round = 0; round < rounds; ++round) {
        rig.serial.round(nullptr);
    }
    return rig.group.snapshot(rig.serial.now()).rows;
}

double relativeDistance(const SerialRig& rig)
{
    const std::vector<FlatArray> now = models(rig);
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < now.size(); ++i) {
        all.push_back(i);
    }
    return metrics::consensus(now, metrics::averageModels(now, all)).relative;
}

}  // namespace

/// Tests the adaptive exchange probability of each worker: its equilibrium, its bounds, commands, and what is recorded.
class TestAdaptation : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void withoutAdaptationTheProbabilityStaysFixed();
    void consensusModeHoldsTheTargetDistance_data();
    void consensusModeHoldsTheTargetDistance();
    void networkModeFillsEachWorkersLink();
    void networkModeUsesTheMaximumOnAnIdleLink();
    void adaptationContinuesFromCommandedValues();
    void onlyProtocolsWithAProbabilityRecordOne();
    void namedChoicesAreParsedAndWritten();
};

void TestAdaptation::withoutAdaptationTheProbabilityStaysFixed()
{
    SerialRig rig(scenarioOf("gosgd", {{"probability", 0.3}, {"p_min", 0.4}}, Workload::randomWalk, 1));
    for (const WorkerRow& row : rowsAfter(rig, 200)) {
        QCOMPARE(row.probability, std::optional(0.3));
    }
}

void TestAdaptation::consensusModeHoldsTheTargetDistance_data()
{
    QTest::addColumn<double>("target");
    QTest::newRow("a fifth") << 0.2;
    QTest::newRow("a half") << 0.5;
}

void TestAdaptation::consensusModeHoldsTheTargetDistance()
{
    // The random walk moves away from 0, so the same relative distance needs fewer and fewer exchanges.
    QFETCH(double, target);
    const auto distances = [&](double adapt) {
        SerialRig rig(scenarioOf(
            "gosgd", {{"probability", 0.05}, {"adapt", adapt}, {"target", target}, {"p_min", 0.001}, {"p_max", 0.9}},
            Workload::randomWalk, 2));
        double early = 0.0;
        double late = 0.0;
        for (int round = 0; round < 4000; ++round) {
            rig.serial.round(nullptr);
            if (round >= 2000) {
                late += relativeDistance(rig) / 2000.0;
            } else if (round >= 1000) {
                early += relativeDistance(rig) / 1000.0;
            }
        }
        return std::pair(early, late);
    };
    const auto [early, late] = distances(kConsensus);
    qInfo("wanted %.3f, found %.3f and %.3f", target, early, late);
    QVERIFY(early > 0.6 * target);
    QVERIFY(early < 1.6 * target);
    QVERIFY(late > 0.6 * target);
    QVERIFY(late < 1.6 * target);
    const auto [fixedEarly, fixedLate] = distances(0.0);
    QVERIFY(fixedLate < 0.85 * fixedEarly);
}

void TestAdaptation::networkModeFillsEachWorkersLink()
{
    Scenario scenario =
        scenarioOf("gosgd", {{"probability", 0.02}, {"adapt", kNetwork}, {"p_max", 1.0}}, Workload::randomWalk, 3);
    scenario.network.bandwidthMbps = 0.002;  // With 66 of headers, 96 + 8 + 310 bytes take 1.92 s. A step takes one.
    SerialRig rig(scenario);
    for (const WorkerRow& row : rowsAfter(rig, 300)) {
        QVERIFY2(std::abs(*row.probability - 0.8 / 1.92) < 0.01, qPrintable(QString::number(*row.probability)));
    }
    // One worker's link is four times slower. That worker lowers its probability, and the others hardly change theirs.
    Intervention narrow = faultOf(InterventionKind::link);
    narrow.workers = {2};
    narrow.bandwidthMbps = 0.0005;
    rig.serial.applyCommand(narrow);
    const std::vector<WorkerRow> rows = rowsAfter(rig, 600);
    QVERIFY2(std::abs(*rows[2].probability - 0.2 / 1.92) < 0.02, qPrintable(QString::number(*rows[2].probability)));
    QVERIFY(*rows[0].probability > 0.3);
}

void TestAdaptation::networkModeUsesTheMaximumOnAnIdleLink()
{
    SerialRig rig(scenarioOf("gosgd", {{"adapt", kNetwork}, {"p_max", 0.7}}, Workload::randomWalk, 3));
    for (const WorkerRow& row : rowsAfter(rig, 50)) {
        QCOMPARE(row.probability, std::optional(0.7));
    }
}

void TestAdaptation::adaptationContinuesFromCommandedValues()
{
    SerialRig rig(
        scenarioOf("gosgd", {{"probability", 0.1}, {"adapt", kNetwork}, {"p_max", 0.5}}, Workload::randomWalk, 5));
    QCOMPARE(rowsAfter(rig, 5)[0].probability, std::optional(0.5));
    Intervention crash = faultOf(InterventionKind::crash);  // Does not affect p.
    crash.workers = {7};
    rig.serial.applyCommand(crash);
    QCOMPARE(rig.group.statuses()[0].probability, 0.5);
    Intervention off = faultOf(InterventionKind::probability);
    off.workers = {0};
    off.forS = 10.0;
    rig.serial.applyCommand(off);
    QCOMPARE(rowsAfter(rig, 5)[0].probability, std::optional(0.0));  // A probability of 0 is not adapted.
    QCOMPARE(rowsAfter(rig, 10)[0].probability, std::optional(0.5));
}

void TestAdaptation::onlyProtocolsWithAProbabilityRecordOne()
{
    for (const ProtocolInfo& info : protocols()) {
        const bool has = std::any_of(info.parameters.begin(), info.parameters.end(),
                                     [](const ParameterInfo& p) { return p.key == "probability"; });
        SerialRig rig(scenarioOf(info.id, {}, Workload::randomWalk, 6, info.id == "pooled" ? 1 : kWorkers));
        QCOMPARE(rowsAfter(rig, 3)[0].probability.has_value(), has);
        QCOMPARE(std::isnan(rig.group.statuses()[0].probability), !rowsAfter(rig, 1)[0].probability.has_value());
    }
}

void TestAdaptation::namedChoicesAreParsedAndWritten()
{
    const Result<Scenario> scenario =
        parseScenario(R"({"schema_version": 1, "protocol": {"id": "gosgd", "adapt": "network"}})");
    QVERIFY(scenario);
    QCOMPARE(scenario->protocol.parameters.at("adapt"), kNetwork);
    QVERIFY(toJson(*scenario).find("\"adapt\": \"network\"") != std::string::npos);
    QCOMPARE(fieldValue(*scenario, "protocol.adapt"), std::string("\"network\""));
    Scenario changed = *scenario;
    QVERIFY(setKey(changed, "protocol.adapt", "\"tokens\""));
    QCOMPARE(changed.protocol.parameters.at("adapt"), kTokens);
    QVERIFY(!setKey(changed, "protocol.adapt", "2"));
    QVERIFY(!setKey(changed, "protocol.adapt", "\"often\""));
    changed.protocol.parameters["adapt"] = 7.0;  // Bypasses the parser.
    QVERIFY(!checkScenario(changed));
    changed.protocol.parameters["adapt"] = std::nan("");
    QVERIFY(!checkScenario(changed));
    const Result<Scenario> compared =
        parseScenario(R"({"protocol_overrides": {"gosgd": {"adapt": "tokens"}, "choco": {"compressor": "int8"}}})");
    QVERIFY(compared);
    QCOMPARE(compared->protocol.parameters.at("adapt"), kTokens);
    QVERIFY(!parseScenario(R"({"schema_version": 1, "network": {"compression": "zip"}})"));
    const Result<Scenario> packed = parseScenario(R"({"schema_version": 1, "network": {"compression": "int8"}})");
    QVERIFY(packed);
    QVERIFY(packed->network.compression == Compression::int8);
    QVERIFY(toJson(*packed).find("\"compression\": \"int8\"") != std::string::npos);
}

QTEST_GUILESS_MAIN(TestAdaptation)

}  // namespace test_adaptation

#include "test_adaptation.moc"
