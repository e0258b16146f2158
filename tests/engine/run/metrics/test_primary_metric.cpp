// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/inspection.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/primary_metric.h"

#include <QtTest>

#include <cmath>
#include <cstdint>
#include <memory>
#include <numeric>
#include <random>
#include <vector>

namespace test_primary_metric {

using namespace gossip;

namespace {

using Counts = std::vector<std::uint64_t>;
constexpr Metric kBalanced = Metric::balancedAccuracy;

ClassScore classOf(const char* name, std::uint64_t samples, double localRecall)
{
    ClassScore score;
    score.name = name;
    score.samples = samples;
    score.localRecall = localRecall;
    return score;
}

/// Returns a confusion matrix in which every mistake is an answer for the next class.
std::vector<Counts> confusionOf(const Counts& correct, const Counts& sizes)
{
    std::vector<Counts> confusion(sizes.size(), Counts(sizes.size()));
    for (std::size_t k = 0; k < sizes.size(); ++k) {
        confusion[k][k] = correct[k];
        confusion[k][(k + 1) % sizes.size()] = sizes[k] - correct[k];
    }
    return confusion;
}

ConfidenceInterval balancedInterval(const std::vector<std::vector<std::uint64_t>>& confusion)
{
    std::vector<std::pair<double, double>> counts;
    for (std::size_t i = 0; i < confusion.size(); ++i) {
        counts.emplace_back(confusion[i][i], std::reduce(confusion[i].begin(), confusion[i].end()));
    }
    return meanOfRatesInterval(counts);
}

}  // namespace

/// Tests the values and intervals of a run's primary metric.
class TestPrimaryMetric : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theIntervalCoversTheTrueBalancedAccuracy_data();
    void theIntervalCoversTheTrueBalancedAccuracy();
    void twoDefectsMakeAWideIntervalHoweverManyGoodSamplesThereAre();
    void theIntervalIsAsWideAsTheSpreadOfLargeClasses();
    void recallsOfZeroAndOneLeaveAnInterval();
    void theResultIsThatOfTheLocalModels();
    void theIntervalCoversAllTestSamples();
    void sitesAreScoredInThePrimaryMetric();
    void theLimitOfOneSiteIsInThePrimaryMetric();
};

void TestPrimaryMetric::theIntervalCoversTheTrueBalancedAccuracy_data()
{
    QTest::addColumn<Counts>("sizes");
    QTest::addColumn<std::vector<double>>("recalls");
    QTest::newRow("two defects") << Counts{2, 200} << std::vector{0.7, 0.99};
    QTest::newRow("one defect") << Counts{1, 50} << std::vector{0.5, 0.9};
    QTest::newRow("imbalanced") << Counts{30, 170} << std::vector{0.4, 0.8};
    QTest::newRow("nearly constant") << Counts{10, 100} << std::vector{0.02, 1.0};
    QTest::newRow("nearly perfect") << Counts{20, 20} << std::vector{0.99, 0.97};
    QTest::newRow("many tiny classes") << Counts(20, 2) << std::vector(20, 0.8);
    QTest::newRow("one sample per class") << Counts(12, 1) << std::vector(12, 0.5);
}

void TestPrimaryMetric::theIntervalCoversTheTrueBalancedAccuracy()
{
    QFETCH(Counts, sizes);
    QFETCH(std::vector<double>, recalls);
    constexpr int kTrials = 2000;
    double truth = 0.0;
    for (const double recall : recalls) {
        truth += recall / double(recalls.size());
    }
    std::mt19937 random(1);
    int covered = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        Counts correct(sizes.size());
        for (std::size_t k = 0; k < sizes.size(); ++k) {
            for (std::uint64_t sample = 0; sample < sizes[k]; ++sample) {
                correct[k] += double(random()) < recalls[k] * double(std::mt19937::max()) ? 1 : 0;
            }
        }
        const ConfidenceInterval interval = balancedInterval(confusionOf(correct, sizes));
        covered += interval.low <= truth && truth <= interval.high ? 1 : 0;
    }
    QVERIFY2(covered >= 0.94 * kTrials, qPrintable(QString::number(covered)));  // Two standard errors below 95 %.
}

void TestPrimaryMetric::twoDefectsMakeAWideIntervalHoweverManyGoodSamplesThereAre()
{
    const auto confusion = confusionOf({2, 100'000}, {2, 100'000});
    // Two hits in two trials have a chance of 2.5 % if the recall is the square root of that.
    QVERIFY(std::abs(balancedInterval(confusion).low - (std::sqrt(0.025) + 1.0) / 2.0) < 1e-3);
}

void TestPrimaryMetric::theIntervalIsAsWideAsTheSpreadOfLargeClasses()
{
    const ConfidenceInterval interval = balancedInterval(confusionOf({120, 1600}, {300, 2000}));
    const double margin = 1.96 * std::sqrt(0.4 * 0.6 / 300.0 + 0.8 * 0.2 / 2000.0) / 2.0;
    QVERIFY(std::abs(interval.low - (0.6 - margin)) < 0.05 * margin);
    QVERIFY(std::abs(interval.high - (0.6 + margin)) < 0.05 * margin);
}

void TestPrimaryMetric::recallsOfZeroAndOneLeaveAnInterval()
{
    const Counts sizes{5, 50};
    const ConfidenceInterval perfect = balancedInterval(confusionOf(sizes, sizes));
    QVERIFY(perfect.low > 0.5);
    QVERIFY(perfect.low < 0.8);
    QVERIFY(perfect.high == 1.0);
    const ConfidenceInterval wrong = balancedInterval(confusionOf({0, 0}, sizes));
    QVERIFY(wrong.low == 0.0);
    QVERIFY(wrong.high > 0.2);
    QVERIFY(wrong.high < 0.5);
    const auto constant = confusionOf({0, 50}, sizes);
    QCOMPARE(scoreOf(constant, kBalanced), 0.5);
    QVERIFY(balancedInterval(constant).low < 0.5);
    QVERIFY(balancedInterval(constant).high > 0.7);
}

void TestPrimaryMetric::theResultIsThatOfTheLocalModels()
{
    Scenario scenario;
    scenario.evaluation.metric = kBalanced;
    Summary summary;
    QVERIFY(!finalScore(scenario, summary));

    // The averaged model is far better than the models that the workers hold.
    summary.evaluation = Evaluation{.confusion = confusionOf({10, 90}, {10, 100})};
    summary.classes = {classOf("dent", 10, 0.4), classOf("good", 100, 0.8)};
    summary.final.metrics.testAccuracy = 84.0 / 110.0;
    summary.final.metrics.balancedAccuracy = 0.6;
    const RunScore score = *finalScore(scenario, summary);
    QCOMPARE(score.value, 0.6);
    QCOMPARE(score.otherValue, summary.final.metrics.testAccuracy);
    QCOMPARE(score.worstClass->name, "dent");
    QVERIFY(score.interval->low < 0.5);
    QVERIFY(score.interval->high > 0.7);
    QVERIFY(score.interval->high < 0.9);
}

void TestPrimaryMetric::theIntervalCoversAllTestSamples()
{
    Summary summary;
    summary.classes = {classOf("dent", 400, 0.25), classOf("good", 600, 500.0 / 600.0)};
    summary.final.metrics.testAccuracy = 0.6;
    const RunScore score = *finalScore(Scenario(), summary);
    QVERIFY(score.value == 0.6);
    QVERIFY(score.samples == 1000);
    QVERIFY(std::abs(score.interval->low - 0.5693) < 1e-4);
}

void TestPrimaryMetric::sitesAreScoredInThePrimaryMetric()
{
    Dataset dataset;
    dataset.groupNames = {"A", "unused", "B"};
    dataset.test.labels = {0, 0, 0, 1, 0, 1};
    dataset.test.groups = {0, 0, 0, 0, 2, 2};
    Evaluation evaluation{.confusion = confusionOf({4, 1}, {4, 2})};
    evaluation.sampleIndices = {0, 1, 2, 3, 4, 5};
    evaluation.probabilities = {1, 0, 1, 0, 1, 0, 1, 0, 1, 0, 0, 1};  // Only site B's defect is found.
    QCOMPARE(siteScores(evaluation, dataset, Metric::accuracy).front().value, 0.75);
    const std::vector<SiteScore> sites = siteScores(evaluation, dataset, kBalanced);
    QCOMPARE(sites.size(), std::size_t(2));
    QVERIFY(sites[0].value == 0.5);
    QVERIFY(sites[0].samples == 4);
    QVERIFY(sites[1].value == 1.0);
    QVERIFY(sites[1].site == "B");
}

void TestPrimaryMetric::theLimitOfOneSiteIsInThePrimaryMetric()
{
    Scenario scenario;
    scenario.workers.groups = {{"A", {0}}, {"B", {1}}};
    scenario.dataset.partition.kind = PartitionKind::groups;
    scenario.dataset.partition.classes = {{"A", {0}}, {"B", {1}}};
    auto dataset = std::make_shared<Dataset>();
    dataset->test.labels = {0, 0, 0, 1};
    QCOMPARE(*singleSiteAccuracyLimit(scenario, dataset), 0.75);
    scenario.evaluation.metric = kBalanced;
    QCOMPARE(*singleSiteAccuracyLimit(scenario, dataset), 0.5);
}

QTEST_GUILESS_MAIN(TestPrimaryMetric)

}  // namespace test_primary_metric

#include "test_primary_metric.moc"
