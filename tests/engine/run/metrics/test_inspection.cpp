// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/inspection.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/metrics/primary_metric.h"

#include <QTest>

#include <cmath>

namespace test_inspection {

using namespace gossip;

namespace {

bool isNear(double value, double wanted, double within)
{
    return std::abs(value - wanted) <= within;
}

}  // namespace

/// Tests the visual inspection metrics: misses, false alarms and their confidence intervals.
class TestInspection : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void wilsonLimitsSolveTheirEquation();
    void theGoodClassIsFoundByItsName();
    void aPieceIsAsDefectiveAsAllOtherClassesTogether();
    void missesAndFalseAlarmsFollowFromTheConfusionMatrix();
    void theSurestMistakesComeFirst();
    void anOldSummaryIsCountedFromItsMatrixAndNotAtItsThreshold();
};

/// Wilson's limits solve (p̂ − p)² = z² p (1 − p) / n.
void TestInspection::wilsonLimitsSolveTheirEquation()
{
    constexpr double kSquare = 1.959964 * 1.959964;
    for (const Proportion share :
         {Proportion{1, 7}, Proportion{3, 50}, Proportion{25, 50}, Proportion{999, 1000}, Proportion{7, 7}}) {
        const ConfidenceInterval limits = wilsonInterval(share.rate(), double(share.total));
        QVERIFY(limits.low < share.rate());
        QVERIFY((limits.high > share.rate() || share.count == share.total));
        for (const double p : {limits.low, limits.high}) {
            const double distance = share.rate() - p;
            QVERIFY(isNear(distance * distance, kSquare * p * (1.0 - p) / double(share.total), 1e-7));
        }
    }
    const std::pair<std::uint64_t, double> ofNone[] = {{5, 43.4},  {10, 27.8},  {20, 16.1}, {30, 11.4},
                                                       {50, 7.13}, {100, 3.70}, {300, 1.26}};
    for (const auto& [of, percent] : ofNone) {
        QVERIFY(isNear(100.0 * wilsonInterval(0.0, double(of)).high, percent, 0.06));
        QCOMPARE(wilsonInterval(0.0, double(of)).low, 0.0);
    }
}

void TestInspection::theGoodClassIsFoundByItsName()
{
    const std::vector<std::string> surface{"scratch", "Good", "dent"};
    QCOMPARE(findGoodClass(surface, ""), std::optional(1));
    QCOMPARE(findGoodClass(surface, "dent"), std::optional(2));
    QVERIFY(!findGoodClass(surface, "stain"));
    QCOMPARE(findGoodClass({"Cell", "No-Anomaly"}, ""), std::optional(1));
    QCOMPARE(findGoodClass({"不良", "良品"}, ""), std::optional(1));
    QVERIFY(!findGoodClass({"Sandal", "Sneaker"}, ""));
    QVERIFY(!findGoodClass({"good", "OK"}, ""));  // Ambiguous.
    QVERIFY(!findGoodClass({}, ""));
}

void TestInspection::aPieceIsAsDefectiveAsAllOtherClassesTogether()
{
    const std::vector<float> even{0.25F, 0.5F, 0.25F};
    QCOMPARE(defectProbability(even, 1), 0.5);
    const std::vector<float> sure{1e-9F, 1.0F, 2e-9F};
    QVERIFY(isNear(defectProbability(sure, 1), 3e-9, 1e-15));  // 1 − p would be 0
    const std::vector<float> broken{NAN, NAN, NAN};
    QCOMPARE(defectProbability(broken, 1), 1.0);
    const std::vector logits{30.0F, -30.0F, 30.0F};
    QVERIFY(isNear(defectScore(logits, 1), 60.0 + std::log(2.0), 1e-12));
}

void TestInspection::missesAndFalseAlarmsFollowFromTheConfusionMatrix()
{
    const auto errorsOf = [](const std::vector<std::vector<std::uint64_t>>& confusion, std::optional<int> good) {
        return countInspectionErrors(classCountsOf(confusion, good), good);
    };
    // The 3 + 4 defects that are taken for the other kind are no misses.
    const InspectionErrors errors = errorsOf({{10, 2, 3}, {5, 80, 6}, {4, 1, 20}}, 1);
    QVERIFY((errors.misses == Proportion{3, 40}));
    QVERIFY((errors.falseAlarms == Proportion{11, 91}));
    QVERIFY(!errorsOf({{9, 1}, {0, 0}}, 0).misses);
    QVERIFY(!errorsOf({{9, 1}, {0, 0}}, 1).falseAlarms);
    QVERIFY(!errorsOf({{9, 1}, {2, 8}}, std::nullopt).misses);
    QVERIFY(!errorsOf({{9, 1}, {UINT64_MAX, 2}}, 0).misses);  // The sum overflows.
}

void TestInspection::theSurestMistakesComeFirst()
{
    LabeledSamples images;
    images.labels = {0, 1, 0, 1, 0};
    Evaluation answers;
    answers.sampleIndices = {4, 3, 2, 1, 0};
    answers.probabilities = {0.4F, 0.6F, 0.1F, 0.9F, 0.05F, 0.95F, 0.6F, 0.4F, NAN, NAN};
    const std::vector<ConfidentMistake> found = mistakesByConfidence(answers, images);
    QCOMPARE(found.size(), std::size_t(3));
    QCOMPARE(found[0].mistake, (Mistake{2, 0, 1}));
    QCOMPARE(found[0].probability, 0.95F);
    QCOMPARE(found[1].mistake, (Mistake{4, 0, 1}));
    QCOMPARE(found[2].mistake, (Mistake{1, 1, 0}));
}

void TestInspection::anOldSummaryIsCountedFromItsMatrixAndNotAtItsThreshold()
{
    const auto file = parseSummary(R"({"outcome": "finished", "class_names": ["good", "dent"],
        "evaluation": {"test_accuracy": 0.92, "balanced_accuracy": 0.86}, "confusion_matrix": [[100, 0], [11, 29]],
        "inspection": {"good_class": "good", "threshold": 0.2, "misses": {"count": 4, "of": 40}}})");
    QVERIFY(file);
    QVERIFY((inspectionErrorsOf({}, file->summary).misses == Proportion{11, 40}));
}

QTEST_GUILESS_MAIN(TestInspection)

}  // namespace test_inspection

#include "test_inspection.moc"
