// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the findings of a report at the thresholds where their wording changes.
#include "engine/learning/scores/class_scores.h"
#include "engine/report/findings.h"
#include "engine/report/report_format.h"
#include "engine/report/run_result.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/scenario/parser.h"

#include <QTest>

namespace test_report_findings {

using namespace gossip;
using namespace gossip::report;

namespace {

FaultImpact effectWith(double before, double during)
{
    FaultImpact effect;
    effect.stepRateBefore = before;
    effect.stepRateDuring = during;
    return effect;
}

bool containsText(const LocalizedText& message, const char* part)
{
    return QString::fromStdString(message.str()).contains(QString::fromUtf8(part));
}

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

class TestReportFindings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void thePageSaysWhetherTheTargetWasReached();
    void thePageKeepsTheFinalAveragingApart();
    void thePageCountsErrorsFromTheConfusionMatrix();
    void aSlowdownOfUpToATenthIsNotWaiting();
    void withoutFaultsThereIsNoFaultFinding();
    void aHotSpotIsOneFromTwiceTheEvenShare();
    void fewImagesAreCalledFew();
    void oneSeedIsNotASpread();
};

void TestReportFindings::thePageSaysWhetherTheTargetWasReached()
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

void TestReportFindings::thePageKeepsTheFinalAveragingApart()
{
    Summary summary;
    summary.final.metrics.bytesSent = 21'500'000;
    summary.finalAveraging = {1.0, 3'300'000};
    const Blocks page = runMetrics({}, summary);
    QCOMPARE(figureOf(page, "Data sent"), std::string("21.5 MB|"));
    QVERIFY(figureOf(page, "Final averaging").starts_with("3.3 MB|"));
}

void TestReportFindings::thePageCountsErrorsFromTheConfusionMatrix()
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

void TestReportFindings::aSlowdownOfUpToATenthIsNotWaiting()
{
    QVERIFY(containsText(*describeFaults({effectWith(10.0, 9.0)}), "at full speed"));
    const auto slower = describeFaults({effectWith(10.0, 10.0), effectWith(10.0, 8.9)});
    QVERIFY(containsText(*slower, "89 %"));
    QVERIFY(containsText(*describeFaultImpact(effectWith(10.0, 9.0)), "did not wait"));
    QVERIFY(containsText(*describeFaultImpact(effectWith(10.0, 5.0)), "slowed from"));
    QVERIFY(containsText(*describeFaultImpact(effectWith(10.0, 1.0)), "stalled"));
}

void TestReportFindings::withoutFaultsThereIsNoFaultFinding()
{
    QVERIFY(!describeFaults({}));
    QVERIFY(!describeFaults({FaultImpact{}}));  // Too short to measure step rates.
    QVERIFY(!describeFaultImpact(FaultImpact{}));
}

void TestReportFindings::aHotSpotIsOneFromTwiceTheEvenShare()
{
    const Scenario scenario = *parseScenario(R"({"schema_version": 1})");
    QVERIFY(containsText(describeBusiestReplica({3, 0.49}, 8, scenario), "no bottleneck"));
    QVERIFY(containsText(describeBusiestReplica({3, 0.5}, 8, scenario), "hot spot"));
    QVERIFY(containsText(describeBusiestReplica({kServerReplica, 1.0}, 9, scenario), "server"));
}

void TestReportFindings::fewImagesAreCalledFew()
{
    const auto sentence = [](std::uint64_t images) {
        return describeSampleSize(Metric::accuracy, images, wilsonInterval(0.9, 2000.0));
    };
    QVERIFY(containsText(sentence(299), "only 299"));
    QVERIFY(!containsText(sentence(300), "only"));
    QVERIFY(containsText(sentence(2000), "88.6–91.2 %"));
}

void TestReportFindings::oneSeedIsNotASpread()
{
    QVERIFY(containsText(describeSeedCount(1), "Only one seed"));
    QVERIFY(containsText(describeSeedCount(2), "2 seeds"));
}

QTEST_GUILESS_MAIN(TestReportFindings)

}  // namespace test_report_findings

#include "test_report_findings.moc"
