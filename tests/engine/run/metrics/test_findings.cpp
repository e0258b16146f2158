// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <memory>

namespace test_findings {

using namespace gossip;

namespace {

/// Workers 0 to 3 in site A with classes 0 to 4, 4 to 7 in site B with the others.
Scenario twoSites()
{
    Scenario scenario;
    scenario.workers.count = 8;
    scenario.workers.names = {"A-1", "A-2", "A-3", "A-4", "B-1", "B-2", "B-3", "B-4"};
    scenario.workers.groups = {{"A", {0, 1, 2, 3}}, {"B", {4, 5, 6, 7}}};
    scenario.dataset.partition.kind = PartitionKind::groups;
    scenario.dataset.partition.classes = {{"A", {0, 1, 2, 3, 4}}, {"B", {5, 6, 7, 8, 9}}};
    return scenario;
}

Record evaluatedAt(double timeS, double accuracy)
{
    Record record;
    record.metrics.timeS = timeS;
    record.metrics.testAccuracy = accuracy;
    return record;
}

}  // namespace

/// Tests the conclusions drawn from a scenario and its records, such as accuracy limits and reaching the target.
class TestFindings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void protocolsBelongToTheFamilyOfWhatTheyDo();
    void theLimitOfOneSiteCountsTestImages();
    void aSiteKnowsTheClassesAmongItsOwnSamples();
    void theTargetIsReachedWhenTheNextEvaluationConfirmsIt();
    void theTargetMustHoldThroughAnExchange();
    void aHighPacketLossIsBeyondTheForecast();
    void theTargetUsesTheChosenMetric();
    void aDisabledTargetIsNeverReached();
    void aFieldsRangeIsTheOneThatTheScenarioTakes();
};

void TestFindings::protocolsBelongToTheFamilyOfWhatTheyDo()
{
    for (const ProtocolInfo& info : protocols()) {
        const bool never = info.family == ProtocolFamily::localOnly || info.family == ProtocolFamily::centralized;
        QVERIFY2(info.exchanges != never, info.id.c_str());
        QVERIFY2(info.hasServer == (info.family == ProtocolFamily::server), info.id.c_str());
    }
}

void TestFindings::theLimitOfOneSiteCountsTestImages()
{
    Scenario scenario = twoSites();
    QCOMPARE(*singleSiteAccuracyLimit(scenario, nullptr), 0.5);
    auto dataset = std::make_shared<Dataset>();
    dataset->test.labels = {0, 1, 2, 3, 5, 5, 6, 7, 8, 9};  // four of site A's classes, six of site B's
    QCOMPARE(*singleSiteAccuracyLimit(scenario, dataset), 0.6);
    Scenario joined = scenario;
    joined.workers.groups = {{"A", {0}}, {"B", {0}}};
    QVERIFY(!singleSiteAccuracyLimit(joined, dataset));
    scenario.dataset.partition.kind = PartitionKind::iid;
    QVERIFY(!singleSiteAccuracyLimit(scenario, dataset));
}

void TestFindings::aSiteKnowsTheClassesAmongItsOwnSamples()
{
    Scenario scenario = twoSites();
    scenario.dataset.partition.kind = PartitionKind::sites;
    QVERIFY(!singleSiteAccuracyLimit(scenario, nullptr));
    auto dataset = std::make_shared<Dataset>();
    dataset->groupNames = {"A", "B"};
    dataset->train.labels = {0, 1, 0, 2, 1, 0};
    dataset->train.groups = {0, 0, 0, 1, 0, 1};
    dataset->test.labels = {0, 0, 1, 2, 2, 2, 2, 2, 0, 0};  // A knows 0 and 1, B 0 and 2
    QCOMPARE(*singleSiteAccuracyLimit(scenario, dataset), 0.9);
    dataset->train.groups[3] = 0;  // now A has seen everything
    QVERIFY(!singleSiteAccuracyLimit(scenario, dataset));
}

void TestFindings::theTargetIsReachedWhenTheNextEvaluationConfirmsIt()
{
    TargetAccuracyMonitor watch(twoSites());
    QCOMPARE(watch.target(), 0.8);
    watch.add(evaluatedAt(10, 0.81));
    QVERIFY(!watch.reached());
    watch.add(evaluatedAt(12, 0.79));
    watch.add(evaluatedAt(14, 0.82));
    watch.add(Record());  // no evaluation
    QVERIFY(!watch.reached());
    watch.add(evaluatedAt(16, 0.8));
    watch.add(evaluatedAt(18, 0.5));
    QCOMPARE(watch.reached()->timeS, 14.0);
}

void TestFindings::theTargetMustHoldThroughAnExchange()
{
    // Each evaluation comes a second later, with its accuracy and the number of the three workers that have just mixed.
    using Evaluations = std::vector<std::pair<double, int>>;
    const auto reachedS = [](const Evaluations& evaluations, const std::function<void(Record&)>& edit = {}) {
        TargetAccuracyMonitor watch(twoSites());
        double timeS = 0.0;
        for (const auto& [accuracy, mixed] : evaluations) {
            Record record = evaluatedAt(++timeS, accuracy);
            record.metrics.workersAlive = 3;
            record.workers.resize(3);
            for (int worker = 0; worker < mixed; ++worker) {
                record.workers[std::size_t(worker)].staleness = 0.0;
            }
            if (edit) {
                edit(record);
            }
            watch.add(record);
        }
        return watch.reached() ? watch.reached()->timeS : 0.0;
    };
    QCOMPARE(reachedS({{0.9, 3}, {0.9, 0}, {0.9, 2}, {0.5, 1}}), 0.0);
    QCOMPARE(reachedS({{0.9, 3}, {0.9, 0}, {0.9, 2}, {0.9, 1}}), 1.0);
    QCOMPARE(reachedS({{0.9, 3}, {0.7, 0}, {0.85, 0}, {0.95, 3}}), 3.0);

    // Where there are no exchanges, the next evaluation is enough.
    const Evaluations silent{{0.5, 3}, {0.9, 0}, {0.9, 0}};
    QCOMPARE(reachedS(silent), 0.0);
    QCOMPARE(reachedS({{0.5, 0}, {0.9, 0}, {0.9, 0}}), 2.0);
    QCOMPARE(reachedS(silent, [](Record& record) { record.groups.resize(3); }), 2.0);
    const auto stopGossip = [](Record& record) {
        for (WorkerRow& worker : record.workers) {
            worker.probability = 0.0;
        }
    };
    QCOMPARE(reachedS(silent, stopGossip), 2.0);
}

void TestFindings::aHighPacketLossIsBeyondTheForecast()
{
    const auto notesOn = [](double packetLoss) {
        Scenario scenario;
        Intervention& fault = scenario.interventions.emplace_back();
        fault.kind = InterventionKind::network;
        fault.packetLoss = packetLoss;
        return shortfallNotes(scenario, Summary());
    };
    QVERIFY(notesOn(0.5).at(0).str().starts_with("The forecast does not hold for a packet loss of 50 %"));
    QVERIFY(notesOn(0.2).empty());
    QVERIFY(notesOn(1.0).empty());
}

void TestFindings::theTargetUsesTheChosenMetric()
{
    Scenario scenario = twoSites();
    scenario.evaluation.metric = Metric::balancedAccuracy;
    TargetAccuracyMonitor watch(scenario);
    const auto add = [&watch](double timeS, double accuracy, double balanced) {
        Record record = evaluatedAt(timeS, accuracy);
        record.metrics.balancedAccuracy = balanced;
        watch.add(record);
    };
    add(1, 0.95, 0.5);
    add(2, 0.95, 0.5);
    QVERIFY(!watch.reached());
    add(3, 0.7, 0.8);
    add(4, 0.7, 0.8);
    QCOMPARE(watch.reached()->timeS, 3.0);
}

void TestFindings::aDisabledTargetIsNeverReached()
{
    Scenario scenario = twoSites();
    scenario.evaluation.goal = 0.0;
    TargetAccuracyMonitor none(scenario);
    none.add(evaluatedAt(1, 0.9));
    none.add(evaluatedAt(2, 0.9));
    QVERIFY(!none.reached());
    scenario = Scenario();
    scenario.workload = Workload::averaging;  // has no accuracy
    QCOMPARE(TargetAccuracyMonitor(scenario).target(), 0.0);
}

void TestFindings::aFieldsRangeIsTheOneThatTheScenarioTakes()
{
    Scenario scenario = *checkScenario(Scenario());
    const auto maxWorkers = [&scenario] {
        const std::vector<FieldInfo> fields = editableFields(scenario);
        return std::ranges::find(fields, std::string("workers.count"), &FieldInfo::path)->maximum;
    };
    const double most = maxWorkers();
    QVERIFY(test::setKey(scenario, "workers.count", std::to_string(int(most))));
    QVERIFY(!test::setKey(scenario, "workers.count", std::to_string(int(most) + 1)));
    scenario.workload = Workload::averaging;
    QVERIFY(maxWorkers() > most);
}

QTEST_GUILESS_MAIN(TestFindings)

}  // namespace test_findings

#include "test_findings.moc"
