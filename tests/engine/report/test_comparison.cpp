// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/report_folders.h"

#include <gossip/report/comparison.h>
#include <gossip/report/comparison_report.h>
#include <gossip/report/report.h>

#include <QDir>

#include <algorithm>

namespace test_comparison {

using namespace gossip;
using namespace gossip::test;

namespace {

using Keys = std::vector<std::string>;

Scenario small(const std::vector<std::string>& settings = {})
{
    return scenarioFrom(R"({"schema_version": 1, "dataset": {"id": "stripes"}, "model": {"id": "softmax"}})", settings);
}

/// Returns a fake run whose accuracy rises by 0.1 per second.
ComparedRun runOf(const Scenario& scenario, double seconds = 9.0, const std::string& testData = "100 (CRC 1)")
{
    ComparedRun run{.folder = "/runs/a",
                    .scenario = scenario,
                    .records = {},
                    .outcome = RunState::finished,
                    .testSetId = testData,
                    .fileWarnings = {}};
    for (double timeS = 0.0; timeS <= seconds; timeS += 1.0) {
        Record record;
        record.metrics.timeS = timeS;
        record.metrics.bytesSent = std::uint64_t(1e6 * timeS);
        record.metrics.testAccuracy = 0.1 * timeS;
        run.records.push_back(record);
    }
    return run;
}

std::string cell(const Comparison& comparison, std::size_t run, const char* column)
{
    const auto& columns = comparison.table.columns;
    const auto found =
        std::find_if(columns.begin(), columns.end(), [column](const auto& each) { return each.title.str() == column; });
    return found == columns.end() ? "no such column"
                                  : comparison.table.rows.at(run).cells.at(std::size_t(found - columns.begin())).str();
}

bool hasCaveat(const Comparison& comparison, const char* beginning)
{
    return std::any_of(comparison.caveats.begin(), comparison.caveats.end(),
                       [beginning](const LocalizedText& caution) { return caution.str().starts_with(beginning); });
}

}  // namespace

/// Tests the comparison of finished runs.
class TestComparison : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keysThatDifferAreFound_data();
    void keysThatDifferAreFound();
    void runsAreFoundOnceWhereverTheyLie();
    void anInterruptedRunIsComparedAsFarAsItGot();
    void theNumberOfComparedRunsIsLimited();
    void aComparisonHasTheSameScoresRunByRun();
    void allRunsAreTimedToTheLowestTarget();
    void allRunsAreTimedOnTheSameSplit();
    void incomparableRunsGetACaveat();
    void averagingRunsShowTheirConsensusDistance();
};

void TestComparison::keysThatDifferAreFound_data()
{
    QTest::addColumn<Keys>("one");
    QTest::addColumn<Keys>("other");
    QTest::addColumn<Keys>("keys");
    QTest::newRow("nothing") << Keys{} << Keys{} << Keys{};
    QTest::newRow("without effect") << Keys{R"(title={"en": "One"})", "name=one"} << Keys{"name=two"} << Keys{};
    QTest::newRow("in the document's order") << Keys{"network.loss=0.1", "seed=2"} << Keys{"training.batch=8"}
                                             << Keys{"seed", "training.batch", "network.loss"};
    QTest::newRow("parameters one by one")
        << Keys{"protocol.probability=0.3"} << Keys{"protocol.probability=0.2", "protocol.p_min=0.01"}
        << Keys{"protocol.p_min", "protocol.probability"};
    QTest::newRow("lists as a whole") << Keys{R"(workers.groups={"A": [0, 1]})"} << Keys{R"(workers.groups={"A": [0]})"}
                                      << Keys{"workers.groups"};
    QTest::newRow("as usual for each") << Keys{"protocol.id=gossip-average"}
                                       << Keys{"protocol.id=elastic-gossip", "protocol.rho=0.5"}
                                       << Keys{"protocol.id", "protocol.rho"};
    QTest::newRow("chosen") << Keys{"network.delivery=reliable"} << Keys{} << Keys{"network.delivery"};
    QTest::newRow("only one has it") << Keys{"protocol.id=gossip-average"} << Keys{"protocol.id=isolated"}
                                     << Keys{"protocol.id",          "protocol.clip_radius",
                                             "protocol.merge",       "protocol.merge_senders",
                                             "protocol.probability", "protocol.trim"};
}

void TestComparison::keysThatDifferAreFound()
{
    QFETCH(Keys, one);
    QFETCH(Keys, other);
    QFETCH(Keys, keys);
    QCOMPARE(differingKeys({small(one), small(other), small(one)}), keys);
    QVERIFY(differingKeys({small(one)}).empty());
}

void TestComparison::runsAreFoundOnceWhereverTheyLie()
{
    const QTemporaryDir dir;
    const std::string run = runIn(dir, crashing());
    const std::string compared = protocolsComparedIn(dir, {"gosgd", "isolated"}, {1});
    QVERIFY(QFile::link(QString::fromStdString(run), dir.filePath(QStringLiteral("link"))));
    const std::string link = dir.filePath(QStringLiteral("link")).toStdString();
    const FoundRuns found = findRuns({run, compared, link, run + "/", dir.path().toStdString()});
    QCOMPARE(found.runs.size(), std::size_t(3));
    QCOMPARE(found.runs[1].scenario.protocol.id, std::string("gosgd"));
    QVERIFY(found.runs[0].outcome == RunState::finished);
    QVERIFY(!found.runs[0].testSetId.empty());
    QCOMPARE(found.errors.size(), std::size_t(1));  // The parent folder is not a run.
    QVERIFY(found.errors[0].str().starts_with(dir.path().toStdString()));
    QVERIFY(findRuns({link}, {found.runs[0].folder}).runs.empty());
}

void TestComparison::anInterruptedRunIsComparedAsFarAsItGot()
{
    const QTemporaryDir dir;
    const std::string folder = runIn(dir, crashing());
    const std::size_t whole = findRuns({folder}).runs.at(0).records.size();
    QVERIFY(QFile::remove(QString::fromStdString(folder + "/summary.json")));
    QFile metrics(QString::fromStdString(folder + "/metrics.csv"));
    QVERIFY(metrics.resize(metrics.size() / 2));
    const FoundRuns found = findRuns({folder});
    QCOMPARE(found.runs.size(), std::size_t(1));
    QVERIFY(!found.runs[0].outcome);
    QVERIFY(found.runs[0].records.size() < whole);
    QVERIFY(cell(compareRuns(found.runs), 0, "Accuracy (final) [%]") != "–");
}

void TestComparison::theNumberOfComparedRunsIsLimited()
{
    const QTemporaryDir dir;
    const std::string run = runIn(dir, crashing());
    Keys known;
    for (std::size_t i = 0; i < kMaxComparedRuns; ++i) {
        known.push_back("/runs/" + std::to_string(i));
    }
    const FoundRuns found = findRuns({run}, known);
    QVERIFY(found.runs.empty());
    QVERIFY(found.skippedCount == 1);
    known.pop_back();
    QCOMPARE(findRuns({run}, known).runs.size(), std::size_t(1));
}

void TestComparison::aComparisonHasTheSameScoresRunByRun()
{
    const QTemporaryDir dir;
    const std::string folder = protocolsComparedIn(dir, {"allreduce", "gosgd"}, {1});  // Listed in folder order.
    const report::Table arms = report::armTable(comparisonResult(*readExperimentFolder(folder), folder));
    const report::Table runs = compareRuns(findRuns({folder}).runs).table;
    QCOMPARE(runs.rows.size(), std::size_t(2));
    QCOMPARE(runs.columns.at(3).title.str(), std::string("Accuracy (final) [%]"));
    for (std::size_t row = 0; row < runs.rows.size(); ++row) {
        QCOMPARE(runs.rows[row].cells[3].str(), arms.rows[row].cells[1].str());
    }
}

void TestComparison::allRunsAreTimedToTheLowestTarget()
{
    const Comparison comparison = compareRuns(
        {runOf(small({"evaluation.goal=0.75"})), runOf(small({"evaluation.goal=0.55"})), runOf(small(), 3.0)});
    QCOMPARE(comparison.targetAccuracy, 0.55);
    QCOMPARE(cell(comparison, 0, "Time to 55 % [s]"), std::string("6.00"));
    QCOMPARE(cell(comparison, 1, "Traffic to target [MB]"), std::string("6.00"));
    QCOMPARE(cell(comparison, 2, "Time to 55 % [s]"), std::string("not reached"));
    QCOMPARE(cell(comparison, 2, "Total data sent [MB]"), std::string("3.00"));
}

void TestComparison::allRunsAreTimedOnTheSameSplit()
{
    const ComparedRun plain = runOf(small({"evaluation.goal=0.55"}));
    ComparedRun validated = plain;
    for (Record& record : validated.records) {
        record.metrics.validationScore = *record.metrics.testAccuracy - 0.2;
    }
    QCOMPARE(cell(compareRuns({validated, validated}), 0, "Time to 55 % [s]"), std::string("8.00"));
    QCOMPARE(cell(compareRuns({validated, plain}), 0, "Time to 55 % [s]"), std::string("6.00"));
    ComparedRun balanced = validated;  // Its validation scores are not in the metric of the comparison.
    balanced.scenario.evaluation.metric = Metric::balancedAccuracy;
    QCOMPARE(cell(compareRuns({balanced, validated}), 0, "Time to 55 % [s]"), std::string("6.00"));
}

void TestComparison::incomparableRunsGetACaveat()
{
    const ComparedRun live = runOf(small());
    const ComparedRun simulated = runOf(small({"clock=simulated"}));
    ComparedRun other = runOf(small({"clock=simulated"}), 9.0, "100 (CRC 2)");
    QVERIFY(compareRuns({live}).caveats.empty());
    QVERIFY(compareRuns({simulated, simulated}).caveats.empty());
    QVERIFY(hasCaveat(compareRuns({live, live}), "These times do not compare speed"));
    QVERIFY(hasCaveat(compareRuns({simulated, live}), "Times cannot be compared"));
    QVERIFY(hasCaveat(compareRuns({simulated, other}), "Accuracy cannot be compared"));
    other.testSetId.clear();  // Interrupted, but on the same dataset.
    QVERIFY(compareRuns({simulated, other}).caveats.empty());
    other.scenario.dataset.id = "digits";
    QVERIFY(hasCaveat(compareRuns({simulated, other}), "Accuracy cannot be compared"));
}

void TestComparison::averagingRunsShowTheirConsensusDistance()
{
    ComparedRun run = runOf(small({"workload=averaging", "clock=simulated"}));
    for (Record& record : run.records) {
        record.metrics.testAccuracy.reset();
    }
    run.records.back().metrics.consensusDistance = 0.125;
    const Comparison comparison = compareRuns({run, run});
    QCOMPARE(cell(comparison, 0, "Consensus distance"), std::string("0.125"));
    QCOMPARE(cell(comparison, 0, "Accuracy (final) [%]"), std::string("–"));
    QVERIFY(comparison.targetAccuracy == 0.0);
    QVERIFY(comparison.caveats.empty());
}

QTEST_GUILESS_MAIN(TestComparison)

}  // namespace test_comparison

#include "test_comparison.moc"
