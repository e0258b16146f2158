// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/class_scores.h"
#include "engine/learning/scores/score_accumulator.h"

#include <QtTest>

#include <limits>

namespace test_class_scores {

using namespace gossip;

/// Tests the per-class metrics and the balanced accuracy.
class TestClassScores : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void countsOneClassAgainstAllOthers();
    void undefinedMetricsStayEmpty();
    void emptyMatrixGivesNoScores();
    void balancedAccuracyCountsEveryClassTheSame();
};

void TestClassScores::countsOneClassAgainstAllOthers()
{
    // Rows are true classes. For "b": 3 correct, 1 + 3 + 2 = 6 predicted and 5 actual.
    const auto scores = classScores({{4, 1, 0}, {1, 3, 1}, {2, 2, 2}}, {"a", "b", "c"});
    QCOMPARE(scores.size(), std::size_t(3));
    QCOMPARE(scores[1].name, std::string("b"));
    QCOMPARE(scores[1].samples, std::uint64_t(5));
    QCOMPARE(*scores[1].precision, 3.0 / 6.0);
    QCOMPARE(*scores[1].recall, 3.0 / 5.0);
    QCOMPARE(*scores[0].precision, 4.0 / 7.0);
}

void TestClassScores::undefinedMetricsStayEmpty()
{
    // Class 1 has no images and is never predicted. All images belong to class 0.
    const auto scores = classScores({{5, 0}, {0, 0}}, {"only"});
    QCOMPARE(*scores[0].recall, 1.0);
    QCOMPARE(scores[1].name, std::string("1"));
    QVERIFY(!scores[1].precision);
    QVERIFY(!scores[1].recall);
}

void TestClassScores::emptyMatrixGivesNoScores()
{
    QVERIFY(classScores({}, {"a"}).empty());
}

void TestClassScores::balancedAccuracyCountsEveryClassTheSame()
{
    // 7 of 8 good parts and 1 of 2 scratched ones are correct. There are no dented parts.
    ScoreAccumulator scoring(3);
    const std::vector<float> good{2.0F, 1.0F, 0.0F};
    const std::vector<float> scratched{1.0F, 2.0F, 0.0F};
    for (int i = 0; i < 8; ++i) {
        scoring.add(i < 7 ? good : scratched, 0);
    }
    ScoreAccumulator more(3);
    more.add(good, 1);
    more.add(scratched, 1);
    scoring.add(more);
    QCOMPARE(scoring.result().accuracy, 0.8);
    QCOMPARE(scoring.result().balancedAccuracy, (7.0 / 8.0 + 1.0 / 2.0) / 2.0);
    // Invalid outputs count as wrong.
    ScoreAccumulator broken(2);
    broken.add(std::vector<float>(2, std::numeric_limits<float>::quiet_NaN()), 0);
    QCOMPARE(broken.result().balancedAccuracy, 0.0);
}

QTEST_GUILESS_MAIN(TestClassScores)

}  // namespace test_class_scores

#include "test_class_scores.moc"
