// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/class_scores.h"
#include "engine/run/metrics/learning_check.h"

#include <QTest>

#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace test_learning_check {

using namespace gossip;

namespace {

using Matrix = std::vector<std::vector<std::uint64_t>>;

/// Simulates tests of a classifier that knows the class of a sample with probability \p skill and otherwise guesses
/// with the odds \p guesses. Returns the share of tests after which it is said not to have learned.
double warnedShare(const std::vector<int>& samples, const std::vector<double>& guesses, double skill)
{
    constexpr int kTrials = 1000;
    std::mt19937 random(1);
    std::discrete_distribution<std::size_t> guess(guesses.begin(), guesses.end());
    std::bernoulli_distribution knows(skill);
    int warned = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        Matrix confusion(samples.size(), std::vector<std::uint64_t>(samples.size()));
        for (std::size_t truth = 0; truth < samples.size(); ++truth) {
            for (int i = 0; i < samples[truth]; ++i) {
                ++confusion[truth][knows(random) ? truth : guess(random)];
            }
        }
        warned += failedToLearn(confusion) ? 1 : 0;
    }
    return double(warned) / kTrials;
}

std::string describe(const Matrix& confusion)
{
    Summary summary;
    summary.evaluation = Evaluation{0.0, 0.0, confusion};
    summary.classes = classScores(confusion, {"good", "dent"});
    return describeWarning(RunWarning::notLearned, {}, summary).str();
}

}  // namespace

/// Tests the rule behind the warning `not-learned` on clear cases, and its error rates by simulation.
class TestLearningCheck : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void uselessModelsAreRecognized();
    void usefulModelsAreNotBlamed();
    void oneClassInTheTestSetProvesNothing();
    void guessingIsRarelyMissed();
    void skillRarelyRaisesAnAlarm();
    void theWarningGivesTheNumbers();
};

void TestLearningCheck::uselessModelsAreRecognized()
{
    QVERIFY(failedToLearn({{60, 0}, {1, 0}}));             // 98 % by calling everything good.
    QVERIFY(failedToLearn({{0, 970}, {0, 30}}));           // Misses no defect by rejecting everything.
    QVERIFY(failedToLearn({{9000, 0}, {920, 80}}));        // Beats the majority class, but lets 92 % of defects pass.
    QVERIFY(failedToLearn({{12, 8}, {8, 12}}));            // 60 % of 40 is luck.
    QVERIFY(failedToLearn({{50, 10}, {0, 1}}));            // So is one hit with eleven attempts.
    QVERIFY(failedToLearn({{5150, 4850}, {4850, 5150}}));  // Significant, but negligible.
    QVERIFY(failedToLearn({{5400, 4300}, {125, 175}}));    // Far below the majority class, for little gain.
    QVERIFY(failedToLearn({{0, 50}, {50, 0}}));
    QVERIFY(failedToLearn({{0, 20, 0}, {0, 20, 0}, {0, 19, 1}}));
}

void TestLearningCheck::usefulModelsAreNotBlamed()
{
    QVERIFY(!failedToLearn({{903, 67}, {3, 27}}));  // 93 % is below the majority class, but finds 90 % of the defects.
    QVERIFY(!failedToLearn({{978, 2}, {3, 17}}));   // Answers "good" for 98 %, and is right.
    QVERIFY(!failedToLearn({{1925, 7}, {48, 20}}));
    QVERIFY(!failedToLearn({{59, 1}, {0, 1}}));
    QVERIFY(!failedToLearn({{2, 0}, {0, 2}}));
    QVERIFY(!failedToLearn({{30, 0, 0}, {0, 30, 0}, {15, 15, 0}}));  // A site that knows two of three classes.
}

void TestLearningCheck::oneClassInTheTestSetProvesNothing()
{
    QVERIFY(!failedToLearn({{60, 0}, {0, 0}}));
    QVERIFY(!failedToLearn({{55, 5}, {0, 0}}));
    QVERIFY(!failedToLearn({}));
}

void TestLearningCheck::guessingIsRarelyMissed()
{
    const std::vector<std::vector<int>> testSets{{10, 10}, {100, 100},         {60, 1},
                                                 {291, 9}, {2, 2, 2, 2, 2, 2}, {90, 15, 15, 15, 15, 15, 15}};
    for (const std::vector<int>& samples : testSets) {
        const std::vector<double> evenly(samples.size(), 1.0);
        const std::vector<double> byFrequency(samples.begin(), samples.end());
        for (const std::vector<double>& guesses : {evenly, byFrequency}) {
            const double missed = 1.0 - warnedShare(samples, guesses, 0.0);
            qInfo("%d samples in the first of %zu classes: %.1f %% missed", samples[0], samples.size(), 100.0 * missed);
            QVERIFY(missed <= 0.06);
        }
    }
}

void TestLearningCheck::skillRarelyRaisesAnAlarm()
{
    struct Case {
        std::vector<int> samples;
        double skill;
    };
    // With two classes, a skill of 0.8 means recalls of 90 %.
    for (const Case& each : {Case{{10, 10}, 0.9}, Case{{100, 100}, 0.4}, Case{{291, 9}, 0.8},
                             Case{{2, 2, 2, 2, 2, 2}, 0.8}, Case{{90, 15, 15, 15, 15, 15, 15}, 0.4}}) {
        const double alarms = warnedShare(each.samples, std::vector<double>(each.samples.size(), 1.0), each.skill);
        qInfo("%d samples in the first of %zu classes: %.1f %% false alarms", each.samples[0], each.samples.size(),
              100.0 * alarms);
        QVERIFY(alarms <= 0.01);
    }
}

void TestLearningCheck::theWarningGivesTheNumbers()
{
    QCOMPARE(
        describe({{60, 0}, {1, 0}}),
        std::string(
            "The model has not learned: it predicts “good” for 61 of 61 test samples, regardless of their class."));
    QCOMPARE(
        describe({{18, 12}, {5, 5}}),
        std::string("The model has not learned: on 40 test samples it is not clearly better than always predicting the "
                    "majority class (accuracy 57.5 % vs. 75.0 %, balanced accuracy 55.0 % vs. 50.0 %)."));
    QCOMPARE(describe({}), std::string("The model has not learned."));
}

QTEST_GUILESS_MAIN(TestLearningCheck)

}  // namespace test_learning_check

#include "test_learning_check.moc"
