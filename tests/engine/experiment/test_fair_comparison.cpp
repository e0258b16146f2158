// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/experiment/comparison/comparison_result.h"
#include "engine/run/folder/predictions.h"
#include "tests/support/comparisons.h"
#include "tests/support/digit_runs.h"

#include <QtTest>

#include <cmath>
#include <filesystem>
#include <fstream>

namespace test_fair_comparison {

using namespace gossip;
using namespace gossip::test;

namespace {

Result<DatasetPtr> load(const Scenario& scenario)
{
    return datasets::loadForTraining(scenario);
}

Result<ExperimentOutcome> run(const ComparisonRequest& request, const QTemporaryDir& dir, bool resume = false)
{
    const Result<ExperimentPlan> plan = planComparison(request, load);
    GOSSIP_TRY(plan);
    const auto running = Experiment::start(*plan, load, {.folder = dir.path().toStdString(), .resume = resume});
    GOSSIP_TRY(running);
    return (*running)->wait();
}

ComparisonResult compared(const ComparisonRequest& request)
{
    const QTemporaryDir dir;
    return comparisonResult(*run(request, dir), dir.path().toStdString());
}

/// Returns the verdict on perfect models with these times to the target, by variant and seed. 0 means not within the
/// 10 s, and a negative time that the run has no result.
QString verdictOfPlan(const ExperimentPlan& plan, const std::vector<std::vector<double>>& times)
{
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    ExperimentOutcome outcome;
    outcome.plan = plan;
    outcome.isComplete = true;
    for (const Trial& trial : outcome.plan.runs) {
        ModelPredictions model;
        model.test.labels = model.test.predicted = {0, 1, 0, 1};
        std::filesystem::create_directories(trialFolder(folder, trial));
        std::ofstream(trialFolder(folder, trial) + "/predictions.csv") << predictionsCsv({model});
        TrialResult& row = outcome.rows.emplace_back();
        row.run = outcome.rows.size() - 1;
        row.protocol = trial.protocol;
        row.seed = trial.seed;
        row.messages = 1;
        for (int tenth = 0; tenth <= 100; ++tenth) {
            row.curve.push_back({.timeS = tenth / 10.0});
        }
        const double timeS = times[trial.variant][trial.seed];
        row.score = timeS >= 0.0 ? std::optional(1.0) : std::nullopt;
        row.timeToTargetS = timeS > 0.0 ? std::optional(timeS) : std::nullopt;
    }
    return QString::fromStdString(comparisonResult(outcome, folder).verdict.str());
}

QString verdictOn(const std::vector<double>& gossip, const std::vector<double>& rival)
{
    return verdictOfPlan(
        *planComparison({.scenario = documentFrom(kDigitRun, {"evaluation.goal=0.9", "stop.steps=4000"}),
                         .protocols = {"gosgd", "local-sgd"},
                         .seeds = {0, 1, 2}}),
        {gossip, rival});
}

}  // namespace

/// Tests what makes a comparison a fair race: equal time, the verdict on time, tuning and matched traffic.
class TestFairComparison : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theVerdictLeadsWithTime();
    void theFastestVariantLeadsInWhateverOrderTheyAreListed();
    void protocolsMeetOnTheLastNetworkThatHasResults();
    void allVariantsGetTheSameTime();
    void matchedTrafficAccountsForWaiting();
    void aSmallChangeOfTheBudgetKeepsTheWinner();
    void tuningGoesOnUntilTheBestIsSurrounded();
    void seedsCanBeAdded();
};

void TestFairComparison::theVerdictLeadsWithTime()
{
    // By hand, the relative differences are 0 and ±0.1, so the interval is 2 exp(±4.303 × 0.1 / √3).
    QCOMPARE(verdictOn({4, 4, 4}, {7.2, 8, 8.8}), "Time to 90 %: GoSGD is 2.00 (1.56–2.56) times as fast as Local SGD. "
                                                  "It sends 0 B to get there, against 0 B. It is the clear winner.");
    QVERIFY(verdictOn({7, 7, 0}, {2, 2, 2}).contains("Local SGD is at least 4.00 ("));
    QVERIFY(verdictOn({2, 2, 2}, {0, 0, 0}).contains("GoSGD is at least 5.00 ("));
    QVERIFY(verdictOn({1, 1, 0}, {6, 6, 6})
                .endsWith("too short to decide between GoSGD (at least 4.00 s) and Local SGD (6.00 s)."));
    QVERIFY(verdictOn({1, 1, 1}, {1.1, 1.1, 1.1}).contains("no clear winner"));  // The lead is one evaluation.
    QVERIFY(verdictOn({1, 2, 3}, {3, 2, 1}).endsWith("are equal."));
    QCOMPARE(verdictOn({0, 0, 0}, {0, 0, 0}), "Accuracy: GoSGD (100.0 %) and Local SGD (100.0 %) are equal.");
}

void TestFairComparison::theFastestVariantLeadsInWhateverOrderTheyAreListed()
{
    const std::array<std::string, 3> variants = {
        R"({"name": "0", "set": {"protocol.id": "gosgd"}})", R"({"name": "1", "set": {"protocol.id": "d-psgd"}})",
        R"({"name": "2", "set": {"protocol.id": "gosgd", "network.loss": 0.3}})"};
    std::array<std::size_t, 3> order = {0, 1, 2};
    do {
        const ExperimentPlan plan = planOf(smallComparison(R"("seeds": [0], "variants": [)" + variants[order[0]] + "," +
                                                           variants[order[1]] + "," + variants[order[2]] + "]"));
        for (std::size_t fastest = 0; fastest < order.size(); ++fastest) {
            std::vector<std::vector<double>> times(order.size(), {4.0});
            times[fastest] = {2.0};
            const QString verdict = verdictOfPlan(plan, times);
            QVERIFY2(verdict.contains(QStringLiteral(": %1 is 2.00 times").arg(order[fastest])), qPrintable(verdict));
        }
    } while (std::ranges::next_permutation(order).found);
}

void TestFairComparison::protocolsMeetOnTheLastNetworkThatHasResults()
{
    const ExperimentPlan plan = planOf(
        smallComparison(R"("seeds": [0], "protocols": ["gosgd", "d-psgd"], "vary": {"network.loss": [0, 0.3]})"));
    const auto verdictIf = [&plan](double lossyS) {
        std::vector<std::vector<double>> times;
        for (const auto& variant : plan.variants) {
            times.push_back({(variant.values[0] == "0.3" ? lossyS : 1.0) * (variant.protocol == "gosgd" ? 1.0 : 2.0)});
        }
        return verdictOfPlan(plan, times);
    };
    QVERIFY2(verdictIf(3.0).startsWith("Time to 50 %: GoSGD, Message loss 30 % is 2.00 times"),
             qPrintable(verdictIf(3.0)));
    QVERIFY2(verdictIf(-1.0).startsWith("Time to 50 %: GoSGD, Message loss 0 % is"), qPrintable(verdictIf(-1.0)));
}

void TestFairComparison::allVariantsGetTheSameTime()
{
    ComparisonRequest request{.scenario =
                                  documentFrom(kDigitRun, {"network.latency_ms=30", "stop.steps=0", "stop.epochs=5"}),
                              .protocols = {"isolated", "allreduce"},
                              .seeds = {1}};
    const ComparisonResult byTime = compared(request);
    QCOMPARE(byTime.variants[1].timeS->mean, byTime.variants[0].timeS->mean);
    QVERIFY(std::abs(byTime.variants[1].waitedShare->mean - 0.75) < 0.02);
    request.hasEqualTime = false;
    const ComparisonResult byEpochs = compared(request);
    QCOMPARE(byEpochs.variants[0].timeS->mean, byTime.variants[0].timeS->mean);
    QVERIFY(byEpochs.variants[1].timeS->mean > 3.5 * byTime.variants[1].timeS->mean);
}

void TestFairComparison::matchedTrafficAccountsForWaiting()
{
    for (const char* cause : {"network.latency_ms=50", "workers.speed=[1,1,1,0.3]", "network.bandwidth_mbps=0.4",
                              R"(faults=[{"at_s":0,"kind":"slow","workers":[1],"factor":3}])"}) {
        const ComparisonResult result = compared({.scenario = documentFrom(kDigitRun, {cause}),
                                                  .protocols = {"gosgd-rr", "local-sgd", "easgd"},
                                                  .trafficBudgets = {250e3},
                                                  .seeds = {1}});
        for (const VariantResult& variant : result.variants) {
            QVERIFY2(std::abs(variant.bytesSent->mean / 250e3 - 1.0) < kTrafficTolerance,
                     (variant.name.str() + ", " + cause).c_str());
        }
    }
}

void TestFairComparison::aSmallChangeOfTheBudgetKeepsTheWinner()
{
    for (const double budget : {100e3, 103e3}) {
        const ComparisonResult result = compared(
            {.scenario = documentFrom(kDigitRun), .protocols = {"gosgd-rr", "local-sgd"}, .trafficBudgets = {budget}});
        QVERIFY(result.hasWinner && result.leader == 1U && std::abs(result.variants[1].score->mean - 0.82) < 0.025);
    }
}

void TestFairComparison::tuningGoesOnUntilTheBestIsSurrounded()
{
    const ComparisonResult result =
        compared({.scenario = documentFrom(kDigitRun, {"training.learning_rate=0.001", "stop.steps=400"}),
                  .protocols = {"gosgd-rr"},
                  .seeds = {1, 2},
                  .tunes = true});
    const Trial& best = result.variants[0].firstRun;
    QVERIFY(result.isComplete && best.learningRate > 0.01 && best.exchangeRate > 0.1);
    QVERIFY(std::ranges::max(result.plan.runs, {}, &Trial::learningRate).learningRate > best.learningRate);
    const Scenario second = *trialScenario(result.plan, result.plan.runs.back());
    QVERIFY(second.seed == 2 && second.training.learningRate == best.learningRate &&
            second.protocol.parameters.at("probability") == best.exchangeRate);
}

void TestFairComparison::seedsCanBeAdded()
{
    for (const bool tunes : {false, true}) {
        const QTemporaryDir extended;
        const QTemporaryDir atOnce;
        ComparisonRequest request{.scenario = documentFrom(kDigitRun, {"stop.steps=200"}),
                                  .protocols = {"gosgd", "allreduce"},
                                  .seeds = {1, 2},
                                  .tunes = tunes};
        const std::string kept =
            trialFolder(extended.path().toStdString(), run(request, extended)->plan.runs.back()) + "/summary.json";
        const auto written = std::filesystem::last_write_time(kept);
        request.seeds = {3, 2};
        QVERIFY(!run(request, extended));
        QVERIFY(run(request, extended, true)->isComplete);
        QVERIFY(std::filesystem::last_write_time(kept) == written);
        request.seeds = {1, 2, 3};
        QVERIFY(run(request, atOnce));
        for (const char* name : {"comparison.csv", "runs.csv", "experiment.json"}) {
            QCOMPARE(contentOf(extended.filePath(name).toStdString()), contentOf(atOnce.filePath(name).toStdString()));
        }
    }
}

QTEST_GUILESS_MAIN(TestFairComparison)

}  // namespace test_fair_comparison

#include "test_fair_comparison.moc"
