// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the result of a run as the window, the terminal and the report word it.
#include "engine/learning/scores/class_scores.h"
#include "engine/report/run_result.h"
#include "engine/run/folder/summary_json.h"
#include "tests/engine/learning/data/labeled_dataset.h"

#include <QTest>

namespace test_run_result {

using namespace gossip;
using namespace gossip::report;

namespace {

/// Returns the value and the note of a metric, or an empty string if there is none of that name.
std::string figureOf(const Blocks& blocks, const std::string& name)
{
    for (const Block& block : blocks) {
        if (const auto* group = std::get_if<MetricGroup>(&block)) {
            for (const MetricGroup::Item& metric : group->items) {
                if (metric.name.str() == name) {
                    return metric.value.str() + "|" + metric.note.str();
                }
            }
        }
    }
    return {};
}

}  // namespace

class TestRunResult : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void thePageSaysWhetherTheTargetWasReached();
    void thePageKeepsTheFinalAveragingApart();
    void thePageCountsErrorsFromTheConfusionMatrix();
    void theNotesSayWhatDidNotHappenAlsoForASavedRun();
    void theNotesWarnOfWorkersWithHardlyAnyData();
};

void TestRunResult::thePageSaysWhetherTheTargetWasReached()
{
    Summary summary;
    QCOMPARE(runHeadline({}, summary).str(), std::string("The run has no test result."));
    summary.final.metrics.testAccuracy = 0.85;
    summary.final.metrics.workerAccuracyMin = 0.6;
    summary.target = 0.8;
    QCOMPARE(runHeadline({}, summary).str(),
             std::string("The mean accuracy of the workers' own models is 85.0 % (lowest: 60.0 %)."));
    QCOMPARE(figureOf(runMetrics({}, summary), "Time to 80 %"), std::string("not reached|"));
    summary.timeToTargetS = 2.5;
    summary.bytesToTarget = 3'000'000;
    QCOMPARE(figureOf(runMetrics({}, summary), "Time to 80 %"), std::string("2.50 s|after 3.0 MB sent"));
}

void TestRunResult::thePageKeepsTheFinalAveragingApart()
{
    Summary summary;
    summary.final.metrics.bytesSent = 21'500'000;
    summary.finalAveraging = {1.0, 3'300'000};
    const Blocks page = runMetrics({}, summary);
    QCOMPARE(figureOf(page, "Data sent"), std::string("21.5 MB|"));
    QVERIFY(figureOf(page, "Final averaging").starts_with("3.3 MB|"));
    summary = {};
    summary.dataUpload = {1.0, 13'100'000};
    QCOMPARE(figureOf(runMetrics({}, summary), "Data sent"), std::string("13.1 MB|13.1 MB of it before the training"));
}

void TestRunResult::thePageCountsErrorsFromTheConfusionMatrix()
{
    Summary summary;
    summary.evaluation = Evaluation{.confusion = {{98, 2}, {11, 29}}};
    summary.classes = classScores(summary.evaluation->confusion, {"good", "dent"});
    summary.classes[0].localRecall = 0.9;
    summary.classes[1].localRecall = 0.6;
    summary.final.metrics.testAccuracy = 0.81;
    QCOMPARE(figureOf(runMetrics({}, summary), "Worst class"),
             std::string("60.0 %|recall of “dent” in the local models"));
    QVERIFY(figureOf(runMetrics({}, summary), "Missed defects").starts_with("11 of 40 "));
    QVERIFY(figureOf(runMetrics({}, summary), "False alarms").starts_with("2 of 100 "));
}

void TestRunResult::theNotesSayWhatDidNotHappenAlsoForASavedRun()
{
    Summary summary;
    summary.final.metrics.messagesSent = 138;
    QVERIFY(runNotes({}, summary).empty());
    summary.final.metrics.messagesDelivered = 20;
    summary.warnings = {RunWarning::undelivered};
    summary.sendAttempts = {.all = 500, .blocked = 362};
    const Summary saved = parseSummary(summaryJson({}, summary, {})).value().summary;
    for (const Summary& each : {summary, saved}) {
        const std::vector<LocalizedText> notes = runNotes({}, each);
        QCOMPARE(notes.size(), std::size_t{2});
        QCOMPARE(notes[0].str(), std::string("20 of 138 messages were delivered."));
        QVERIFY(notes[1].str().starts_with("Full links allowed only 138 of 500 attempts to send"));
        const Paragraph smallPrint = std::get<Paragraph>(runMetrics({}, each).back());
        QCOMPARE(smallPrint.sentences.size(), std::size_t{1});
        QCOMPARE(smallPrint.sentences[0].str(), notes[1].str());
    }
}

void TestRunResult::theNotesWarnOfWorkersWithHardlyAnyData()
{
    Scenario scenario;
    scenario.dataset.partition.kind = PartitionKind::quantity;
    scenario.dataset.partition.exponent = 5.0;
    Summary summary;
    summary.final.metrics.messagesSent = 1;
    const auto data = std::make_shared<Dataset>(test::labeledDataset(std::vector<std::uint16_t>(1000, 0), 2));
    const std::vector<LocalizedText> notes = runNotes(scenario, summary, data);
    QCOMPARE(notes.size(), std::size_t{1});
    QVERIFY(notes[0].str().starts_with("7 of 8 workers have only"));
}

QTEST_GUILESS_MAIN(TestRunResult)

}  // namespace test_run_result

#include "test_run_result.moc"
