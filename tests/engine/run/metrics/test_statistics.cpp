// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/statistics.h"

#include <QtTest>

#include <cmath>
#include <random>

namespace test_statistics {

using namespace gossip;

namespace {

constexpr int kTrials = 4000;

bool isNear(double value, double expected)
{
    return std::abs(value - expected) < 1e-6;
}

/// Returns the results of a method: \p mean, plus what the seed does to every method, plus noise of its own.
SeedValues drawMethod(std::mt19937& random, const std::vector<double>& seedEffects, double mean)
{
    std::normal_distribution noise(0.0, 0.01);
    SeedValues values;
    for (std::size_t seed = 0; seed < seedEffects.size(); ++seed) {
        values[seed] = mean + seedEffects[seed] + noise(random);
    }
    return values;
}

std::vector<double> drawSeedEffects(std::mt19937& random, int seeds)
{
    std::normal_distribution effect(0.0, 0.05);
    std::vector<double> effects(std::size_t(seeds), 0.0);
    std::ranges::generate(effects, [&] { return effect(random); });
    return effects;
}

}  // namespace

/// Tests the statistics against SciPy's values and by simulation.
class TestStatistics : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPairedTestAgreesWithSciPy();
    void fewerThanThreeSeedsSupportNoClaim();
    void onlyCommonSeedsArePaired();
    void aDifferenceWithinTheResolutionIsATie();
    void equalRoundedDifferencesAreNotCertain();
    void holmsCorrectionAgreesWithATextbookExample();
    void identicalMethodsRarelyDiffer_data();
    void identicalMethodsRarelyDiffer();
    void aRealDifferenceIsFoundDespiteLargeSeedEffects();
    void aLuckyTestSetDoesNotMakeADifference();
    void theIntervalOfARateIsNeverAPoint();
};

void TestStatistics::aPairedTestAgreesWithSciPy()
{
    const Difference found = pairedDifference({{1, 0.81}, {2, 0.86}, {3, 0.84}}, {{1, 0.78}, {2, 0.80}, {3, 0.80}});
    QCOMPARE(found.count, 3);
    QVERIFY(isNear(found.pValue, 0.0390123));
    QVERIFY(isNear(found.interval->low, 0.0053875));
    QVERIFY(isNear(found.interval->high, 0.0812792));
    QVERIFY(found.isSignificant);
    // More uncertainty never strengthens a claim, although it brings more degrees of freedom.
    for (const double testVariance : {1e-5, 1e-4, 1e-3}) {
        const Difference wider =
            pairedDifference({{1, 0.81}, {2, 0.86}, {3, 0.84}}, {{1, 0.78}, {2, 0.80}, {3, 0.80}}, testVariance);
        QVERIFY(wider.pValue >= found.pValue);
        QVERIFY(wider.interval->low <= found.interval->low);
    }
}

void TestStatistics::fewerThanThreeSeedsSupportNoClaim()
{
    const Difference found = pairedDifference({{1, 0.9}, {2, 0.9}}, {{1, 0.1}, {2, 0.1}});
    QVERIFY(isNear(found.mean, 0.8));
    QVERIFY(!found.interval);
    QVERIFY(!found.isSignificant);
    QVERIFY(!estimateMean({{1, 0.5}, {2, 0.6}}).interval);
}

void TestStatistics::onlyCommonSeedsArePaired()
{
    const Difference found = pairedDifference({{1, 5.0}, {2, 7.0}}, {{2, 4.0}, {3, 0.0}});
    QCOMPARE(found.count, 1);
    QCOMPARE(found.mean, 3.0);
    QCOMPARE(pairedDifference({{1, 5.0}}, {}).count, 0);
}

void TestStatistics::equalRoundedDifferencesAreNotCertain()
{
    const Difference lead = pairedDifference({{1, 3.0}, {2, 4.0}, {3, 5.0}}, {{1, 1.0}, {2, 2.0}, {3, 3.0}}, 0.0, 1.0);
    QVERIFY(std::abs(lead.interval->high - (2.0 + 4.302653 / std::sqrt(18.0))) < 1e-5);
    QVERIFY(lead.pValue > 0.01);
}

void TestStatistics::aDifferenceWithinTheResolutionIsATie()
{
    const SeedValues first{{1, 2.0}, {2, 3.0}, {3, 4.0}};
    const SeedValues second{{1, 2.5}, {2, 3.5}, {3, 4.5}};
    QVERIFY(pairedDifference(first, second).isSignificant);
    QVERIFY(!pairedDifference(first, second, 0.0, 0.5).isSignificant);
    QVERIFY(!pairedDifference(first, first).isSignificant);
}

void TestStatistics::holmsCorrectionAgreesWithATextbookExample()
{
    std::vector<Difference> differences(4);
    const std::array raw{0.01, 0.04, 0.03, 0.005};
    const std::array adjusted{0.03, 0.06, 0.06, 0.02};
    for (std::size_t i = 0; i < raw.size(); ++i) {
        differences[i].pValue = raw[i];
    }
    applyHolmCorrection(differences);
    for (std::size_t i = 0; i < raw.size(); ++i) {
        QVERIFY(isNear(differences[i].pValue, adjusted[i]));
        QCOMPARE(differences[i].isSignificant, adjusted[i] < 0.05);
    }
}

void TestStatistics::identicalMethodsRarelyDiffer_data()
{
    QTest::addColumn<int>("seeds");
    QTest::addColumn<int>("methods");
    QTest::newRow("two methods") << 3 << 2;
    QTest::newRow("two methods, ten seeds") << 10 << 2;
    QTest::newRow("six methods") << 3 << 6;
}

void TestStatistics::identicalMethodsRarelyDiffer()
{
    QFETCH(int, seeds);
    QFETCH(int, methods);
    std::mt19937 random(1);
    int falseClaims = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        const std::vector<double> effects = drawSeedEffects(random, seeds);
        std::vector<SeedValues> results;
        std::vector<Difference> pairs;
        for (int method = 0; method < methods; ++method) {
            const SeedValues own = drawMethod(random, effects, 0.8);
            for (const SeedValues& other : results) {
                pairs.push_back(pairedDifference(own, other));
            }
            results.push_back(own);
        }
        applyHolmCorrection(pairs);
        falseClaims += std::ranges::any_of(pairs, &Difference::isSignificant) ? 1 : 0;
    }
    const double rate = double(falseClaims) / kTrials;
    QVERIFY2(rate > 0.03, qPrintable(QString::number(rate)));
    QVERIFY2(rate < 0.06, qPrintable(QString::number(rate)));
}

void TestStatistics::aRealDifferenceIsFoundDespiteLargeSeedEffects()
{
    std::mt19937 random(2);
    int found = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        const std::vector<double> effects = drawSeedEffects(random, 3);
        const SeedValues better = drawMethod(random, effects, 0.86);
        found += pairedDifference(better, drawMethod(random, effects, 0.8)).isSignificant ? 1 : 0;
    }
    QVERIFY(found > kTrials * 0.9);
}

void TestStatistics::aLuckyTestSetDoesNotMakeADifference()
{
    constexpr double kLuck = 0.03;  // The standard deviation of what one test set does to all seeds alike.
    std::mt19937 random(3);
    std::normal_distribution luck(0.0, kLuck);
    int withoutTestVariance = 0;
    int withTestVariance = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        const std::vector<double> effects = drawSeedEffects(random, 3);
        const SeedValues first = drawMethod(random, effects, 0.8 + luck(random));
        const SeedValues second = drawMethod(random, effects, 0.8);
        withoutTestVariance += pairedDifference(first, second).isSignificant ? 1 : 0;
        withTestVariance += pairedDifference(first, second, kLuck * kLuck).isSignificant ? 1 : 0;
    }
    QVERIFY(withoutTestVariance > kTrials * 0.25);
    QVERIFY(withTestVariance < kTrials * 0.06);
}

void TestStatistics::theIntervalOfARateIsNeverAPoint()
{
    const Estimate none = estimateRate({{1, 0.0}, {2, 0.0}, {3, 0.0}}, 0.0, 12.0);
    QCOMPARE(none.interval->low, 0.0);
    QVERIFY(isNear(none.interval->high, 0.220922));  // The exact one-sided bound for 0 of 12.
    const Estimate erratic = estimateRate({{1, 0.2}, {2, 0.5}, {3, 0.8}}, 0.0, 10000.0);
    QVERIFY(erratic.interval->low < 0.2);
    QVERIFY(erratic.interval->high > 0.8);
    QVERIFY(erratic.interval->high < 1.0);
}

QTEST_APPLESS_MAIN(TestStatistics)

}  // namespace test_statistics

#include "test_statistics.moc"
