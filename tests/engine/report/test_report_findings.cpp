// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the findings of a report at the thresholds where their wording changes.
#include "report/findings.h"
#include "report/report_format.h"

#include <gossip/metrics/primary_metric.h>
#include <gossip/scenario/parser.h>

#include <QTest>

namespace test_report_findings {

using namespace gossip;
using namespace gossip::report;

namespace {

SeedStats spread(double mean, double minimum, double maximum)
{
    return {{3, mean, {}}, minimum, maximum, {}};
}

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

}  // namespace

class TestReportFindings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMissedTargetIsANegativeFinding();
    void trafficIsANegativeFindingUnlessItIsLower();
    void localModelsAreMentionedOnlyIfWeaker();
    void aSlowdownOfUpToATenthIsNotWaiting();
    void withoutFaultsThereIsNoFaultFinding();
    void protocolsThatWaitAreNamed();
    void aHotSpotIsOneFromTwiceTheEvenShare();
    void fewImagesAreCalledFew();
    void oneSeedIsNotASpread();
    void aPerfectModelHasNoTopConfusion();
    void averagingIsJudgedByItsDistance();
    void anAxisOfBytesHasAUnitThatSuitsIt();
};

void TestReportFindings::aMissedTargetIsANegativeFinding()
{
    TargetMetrics targetMetrics{.targetAccuracy = 0.8, .reachedS = 2.5, .durationS = 4.0, .accuracy = 0.85};
    QVERIFY(!describeTarget(targetMetrics).isNegative);
    QCOMPARE(describeTarget(targetMetrics).sentence.str(),
             std::string("The target of 80 % was reached after 2.50 s of simulated time; "
                         "the final accuracy is 85.0 %."));
    targetMetrics.reachedS.reset();
    QVERIFY(describeTarget(targetMetrics).isNegative);
    QVERIFY(containsText(describeTarget(targetMetrics).sentence, "not reached within 4.00 s"));
    targetMetrics.usedValidation = true;
    QVERIFY(containsText(describeTarget(targetMetrics).sentence, "not reached on the validation set"));
    targetMetrics.targetAccuracy = 0.0;
    QVERIFY(!describeTarget(targetMetrics).isNegative);
    targetMetrics.accuracy.reset();
    QVERIFY(containsText(describeTarget(targetMetrics).sentence, "before anything was measured"));
}

void TestReportFindings::trafficIsANegativeFindingUnlessItIsLower()
{
    QVERIFY(!describeTraffic(0.0, 5e6));
    QVERIFY(!describeTraffic(5e6, 0.0));
    QVERIFY(!describeTraffic(1e6, 5e6)->isNegative);
    QVERIFY(containsText(describeTraffic(1e6, 5e6)->sentence, "1/5"));
    QVERIFY(describeTraffic(5e6, 5e6)->isNegative);
    QVERIFY(describeTraffic(10e6, 5e6)->isNegative);
    QVERIFY(containsText(describeTraffic(10e6, 5e6)->sentence, "2 times"));
}

void TestReportFindings::localModelsAreMentionedOnlyIfWeaker()
{
    QVERIFY(!describeLocalModels(0.8, 0.79, 0.7));
    QVERIFY(describeLocalModels(0.8, 0.775, 0.7));
    QVERIFY(!describeLocalModels(0.8, std::nullopt, std::nullopt));
}

void TestReportFindings::aSlowdownOfUpToATenthIsNotWaiting()
{
    QVERIFY(!describeFaults({effectWith(10.0, 9.0)})->isNegative);
    const auto slower = describeFaults({effectWith(10.0, 10.0), effectWith(10.0, 8.9)});
    QVERIFY(slower->isNegative);
    QVERIFY(containsText(slower->sentence, "89 %"));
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

void TestReportFindings::protocolsThatWaitAreNamed()
{
    QVERIFY(!describeRetainedStepRates({{"gosgd", 1.0}}));
    QVERIFY(containsText(*describeRetainedStepRates({{"gosgd", 1.0}, {"easgd", 0.9}}), "No protocol had to wait"));
    QVERIFY(
        containsText(*describeRetainedStepRates({{"allreduce", 0.1}, {"easgd", 1.1}, {"gosgd", 0.9}}),
                     "With GoSGD, the other workers kept training at full speed; with All-reduce SGD, they stalled"));
    QVERIFY(containsText(*describeRetainedStepRates({{"allreduce", 0.11}, {"gosgd", 0.9}}), "slowed to 11 %"));
    QVERIFY(
        containsText(*describeRetainedStepRates({{"allreduce", 0.1}, {"gosgd", 0.8}}), "Every protocol slowed down"));
}

void TestReportFindings::aHotSpotIsOneFromTwiceTheEvenShare()
{
    const Scenario scenario = *parseScenario(R"({"schema_version": 1})");
    QVERIFY(!describeBusiestNode({3, 0.49}, 8, scenario).isNegative);
    QVERIFY(describeBusiestNode({3, 0.5}, 8, scenario).isNegative);
    QVERIFY(containsText(describeBusiestNode({kServerNode, 1.0}, 9, scenario).sentence, "server"));
}

void TestReportFindings::fewImagesAreCalledFew()
{
    const auto sentence = [](std::uint64_t images) {
        return describeSampleSize(Metric::accuracy, images, scoreInterval({{1800, 200}, {0, 0}}, Metric::accuracy));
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

void TestReportFindings::aPerfectModelHasNoTopConfusion()
{
    QVERIFY(!describeTopConfusion({{5, 0}, {0, 5}}, {"good", "bad"}));
    QCOMPARE(describeTopConfusion({{5, 0}, {2, 3}}, {"good", "bad"})->str(),
             std::string("The most frequent error is “bad” predicted as “good” (2 of 5 samples)."));
    QVERIFY(containsText(describeInspectionErrors({0, 20}, {1, 10}).sentence, "None of the 20 defects"));
    QVERIFY(containsText(describeInspectionErrors({1, 20}, {1, 10}).sentence, "Of 20 defects, 1"));
}

void TestReportFindings::averagingIsJudgedByItsDistance()
{
    QVERIFY(!describeConsensus(std::nullopt, 1.0));
    QVERIFY(!describeConsensus(0.0, 1.0));
    QVERIFY(describeConsensus(2.0, 2.0)->isNegative);
    QVERIFY(!describeConsensus(2.0, 1.0)->isNegative);
    QVERIFY(containsText(describeConsensus(2.0, 1.0)->sentence, "50.0 %"));
}

void TestReportFindings::anAxisOfBytesHasAUnitThatSuitsIt()
{
    BarFigure bars{.title = {},
                   .x = {},
                   .bars = {{.name = {}, .value = 50e9, .label = {}}, {.name = {}, .value = 4e7, .label = {}}}};
    useByteUnit(bars);
    QCOMPARE(bars.x.title.str(), std::string("Data sent [GB]"));
    QCOMPARE(*bars.bars[0].value, 50.0);
    const ByteFormatter texts = makeByteFormatter({spread(3e6, 2e6, 999.6e6), std::nullopt});
    QCOMPARE(texts.unit, std::string("GB"));
    QCOMPARE(texts.text(3e6), std::string("0.003"));
    QCOMPARE(texts.text(999.6e6), std::string("1.00"));
    QCOMPARE(makeByteFormatter({spread(3e6, 2e6, 999.4e6)}).unit, std::string("MB"));
}

QTEST_GUILESS_MAIN(TestReportFindings)

}  // namespace test_report_findings

#include "test_report_findings.moc"
