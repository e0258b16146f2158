// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/compare/result/comparison_result.h"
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

Result<ComparisonOutcome> run(const ComparisonRequest& request, const QTemporaryDir& dir, bool resume = false)
{
    const Result<ComparisonPlan> plan = planComparison(request, load);
    GOSSIP_TRY(plan);
    const auto running = Comparison::start(*plan, load, {.folder = dir.path().toStdString(), .resume = resume});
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
QString verdictOfPlan(const ComparisonPlan& plan, const std::vector<std::vector<double>>& times)
{
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    ComparisonOutcome outcome;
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
    void aLeadThatDoesNotWinHasNoFactor();
    void anOverrideNamesOnlyTheVariantsOfItsProtocol();
    void theFastestVariantLeadsInWhateverOrderTheyAreListed();
    void protocolsMeetOnTheLastNetworkThatHasResults();
    void allVariantsGetTheSameTime();
    void matchedTrafficAccountsForWaiting();
    void aSmallChangeOfTheBudgetKeepsTheWinner();
    void aSearchTimesItsResultsOnTheTestData();
    void aSearchCapsItsStepsAndRunsItsFinalistsOn();
    void theAdviceHoldsOnNewSeeds_data();
    void theAdviceHoldsOnNewSeeds();
    void theTargetWaitsForTheNextRound();
    void linksThatCarryNextToNothingGetNoAdvice();
    void seedsCanBeAdded();
};

void TestFairComparison::theVerdictLeadsWithTime()
{
    QCOMPARE(verdictOn({4, 4, 4}, {7.2, 8, 8.8}),
             "GoSGD wins: it reaches 90 % in 4.00 s, 2.0 times as fast as Local SGD (8.00 s).");
    QCOMPARE(verdictOn({2, 2, 2}, {0, 0, 0}),
             "GoSGD wins: it reaches 90 % in 2.00 s, while Local SGD misses it in 3 of 3 runs.");
    QCOMPARE(verdictOn({5, 7, 9}, {0, 0, 0}),
             "GoSGD reaches 90 % in 7.00 s and Local SGD does not, but a winner needs more seeds or longer runs.");
    QVERIFY(verdictOn({9, 9, 0}, {2, 2, 2}).endsWith("while GoSGD misses it in 1 of 3 runs."));
    QCOMPARE(verdictOn({1, 1, 0}, {6, 6, 6}), "The runs are too short to name a winner: the time to 90 % is at least "
                                              "4.00 s for GoSGD and 6.00 s for Local SGD.");
    QCOMPARE(verdictOn({0, 0, 0}, {0, 0, 0}),
             "Too close to call in 3 runs: the accuracy is 100.0 % for GoSGD and 100.0 % for Local SGD.");
}

void TestFairComparison::aLeadThatDoesNotWinHasNoFactor()
{
    QCOMPARE(verdictOn({1, 1, 1}, {1.1, 1.1, 1.1}),  // The lead is one evaluation.
             "Too close to call in 3 runs: the time to 90 % is 1.00 s for GoSGD and 1.10 s for Local SGD.");
    QVERIFY(verdictOn({1, 2, 3}, {3, 2, 1}).startsWith("Too close to call"));
    // The times differ by 0 and ±d of their mean, so by hand the lead of ln 2, less one evaluation, is significant
    // while ln 2 − ln 1.025 > 4.303 d / √3, which is up to d = 0.269.
    QVERIFY(verdictOn({4, 4, 4}, {6, 8, 10}).startsWith("GoSGD wins"));
    QVERIFY(verdictOn({4, 4, 4}, {5.7, 8, 10.3}).startsWith("Too close to call"));
}

void TestFairComparison::anOverrideNamesOnlyTheVariantsOfItsProtocol()
{
    const ComparisonPlan plan = planOf(smallComparison(R"("variants": [
        {"set": {"protocol.id": "update-gossip", "protocol_overrides.update-gossip.density": 0.3}},
        {"set": {"protocol.id": "easgd", "protocol_overrides.easgd.learning_rate": 0.1}},
        {"set": {"protocol.id": "easgd", "protocol_overrides.easgd.learning_rate": 0.2}}])"));
    ComparisonOutcome outcome;
    outcome.plan = plan;
    const ComparisonResult result = comparisonResult(outcome, "");
    QCOMPARE(result.variants[0].name.str(), "Update gossip");
    QCOMPARE(result.variants[2].name.str(), "EASGD, Learning rate 0.2");
    for (const ComparisonPlan& each : {plan, planOf(storedPlanJson(plan, "."))}) {
        QCOMPARE(each.notes.size(), std::size_t(1));
        QCOMPARE(each.notes[0].str(), "Update gossip sends to all peers and relays nothing.");
    }
}

void TestFairComparison::theFastestVariantLeadsInWhateverOrderTheyAreListed()
{
    const std::array<std::string, 3> variants = {
        R"({"name": "0", "set": {"protocol.id": "gosgd"}})", R"({"name": "1", "set": {"protocol.id": "d-psgd"}})",
        R"({"name": "2", "set": {"protocol.id": "gosgd", "network.loss": 0.3}})"};
    std::array<std::size_t, 3> order = {0, 1, 2};
    do {
        const ComparisonPlan plan = planOf(smallComparison(R"("seeds": [0], "variants": [)" + variants[order[0]] + "," +
                                                           variants[order[1]] + "," + variants[order[2]] + "]"));
        for (std::size_t fastest = 0; fastest < order.size(); ++fastest) {
            std::vector<std::vector<double>> times(order.size(), {4.0});
            times[fastest] = {2.0};
            const QString verdict = verdictOfPlan(plan, times);
            QVERIFY2(verdict.contains(QStringLiteral(" is 2.0 s for %1 and 4.0 s").arg(order[fastest])),
                     qPrintable(verdict));
        }
    } while (std::ranges::next_permutation(order).found);
}

void TestFairComparison::protocolsMeetOnTheLastNetworkThatHasResults()
{
    // With one varied number, this would be a sweep, whose verdict is about that number.
    const ComparisonPlan plan = planOf(smallComparison(R"("seeds": [0], "protocols": ["gosgd", "d-psgd"], "variants": [
        {"set": {"network.loss": 0, "network.latency_ms": 0}}, {"set": {"network.loss": 0.3, "network.latency_ms": 5}}])"));
    const auto verdictIf = [&plan](double lossyS) {
        std::vector<std::vector<double>> times;
        for (const auto& variant : plan.variants) {
            const double gossipS = variant.values[0] == "0.3" ? lossyS : 1.0;
            times.push_back({gossipS * (variant.protocol == "gosgd" ? 1.0 : 2.0)});
        }
        return verdictOfPlan(plan, times);
    };
    QCOMPARE(verdictIf(3.0),
             "Dropped messages 30 %, Latency 5 ms — A winner needs at least three seeds: the time to 50 % is 3.0 s for "
             "GoSGD and 6.0 s for D-PSGD.");
    QVERIFY2(verdictIf(-1.0).startsWith("Dropped messages 0 %, Latency 0 ms — "), qPrintable(verdictIf(-1.0)));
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
    for (const double budget : {264e3, 272e3}) {
        const ComparisonResult result = compared(
            {.scenario = documentFrom(kDigitRun), .protocols = {"gosgd-rr", "local-sgd"}, .trafficBudgets = {budget}});
        QVERIFY(result.hasWinner);
        QVERIFY(result.leader == 1U);
        QVERIFY(std::abs(result.variants[1].score->mean - 0.82) < 0.025);
    }
}

void TestFairComparison::aSearchTimesItsResultsOnTheTestData()
{
    const QTemporaryDir dir;
    const Settings settings{"training.learning_rate=0.01", "stop.steps=800", "evaluation.goal=0.8",
                            "evaluation.every_s=0.1", "dataset.split.validation_share=0.2"};
    const ComparisonOutcome outcome = *run(
        {.scenario = documentFrom(kDigitRun, settings), .protocols = {"allreduce"}, .seeds = {1, 2}, .tunes = true},
        dir);
    const ComparisonResult result = comparisonResult(outcome, dir.path().toStdString());
    QVERIFY(result.isComplete);
    QVERIFY(result.variants[0].firstRun.tuned.learningRate > 0.01);
    for (const TrialResult& row : outcome.rows) {
        QCOMPARE(row.validationScore.has_value(), outcome.plan.runs[row.run].isTuning);
    }
    // A plain comparison with the recommended settings and without a validation set trains the same models.
    // It tests them at other times, so its time is only about the same.
    Settings plain = settingsOfFinalist(result, -1);
    plain.emplace_back("dataset.split.validation_share=0");
    const ComparisonResult repeated =
        compared({.scenario = *documentFrom(kDigitRun, settings).with(plain), .seeds = {1, 2}});
    QCOMPARE(result.variants[0].reached, 2);
    QVERIFY(std::abs(result.variants[0].timeToTargetS->mean - repeated.variants[0].timeToTargetS->mean) <= 0.1);
}

void TestFairComparison::aSearchCapsItsStepsAndRunsItsFinalistsOn()
{
    const QTemporaryDir dir;
    const Settings settings{"stop.steps=0", "stop.seconds=10000", "evaluation.goal=0.7"};
    const ComparisonOutcome outcome = *run({.scenario = documentFrom(kDigitRun, settings),
                                            .protocols = {"isolated", "allreduce"},
                                            .seeds = {1},
                                            .tunes = true},
                                           dir);
    QVERIFY(outcome.isComplete);
    for (const TrialResult& row : outcome.rows) {
        if (row.protocol == "isolated" && row.outcome == RunState::finished) {  // Each knows three of ten digits.
            QVERIFY(row.stoppedBy == StoppedBy::steps);
            QVERIFY(row.steps >= 4000);
            QVERIFY(row.steps <= 4400);
        } else if (!outcome.plan.runs[row.run].isTuning) {
            QVERIFY(row.timeS >= 2.0 * row.timeToTargetS.value());
        }
    }
}

void TestFairComparison::theAdviceHoldsOnNewSeeds_data()
{
    QTest::addColumn<Settings>("settings");
    QTest::newRow("few digits each, far apart")
        << Settings{"evaluation.goal=0.8", "network.latency_ms=120", "network.packet_loss=0.005"};
    QTest::newRow("unequal digits, narrow links")
        << Settings{"evaluation.goal=0.85", R"(dataset.partition={"kind": "dirichlet", "alpha": 0.3})",
                    "network.latency_ms=10", "network.bandwidth_mbps=0.2"};
    QTest::newRow("a straggler") << Settings{"evaluation.goal=0.8", "dataset.partition.labels_per_worker=5",
                                             "network.latency_ms=30", "workers.speed=[0.1, 1, 1, 1]"};
}

void TestFairComparison::theAdviceHoldsOnNewSeeds()
{
    QFETCH(const Settings, settings);
    const ScenarioDocument scenario = *documentFrom(kDigitRun, {"stop.steps=2400"}).with(settings);
    const ComparisonResult search =
        compared({.scenario = scenario, .protocols = {"gosgd", "local-sgd", "allreduce"}, .tunes = true});
    QVERIFY(search.ranksByTime);
    Settings advised = settingsOfFinalist(search, -1);
    advised.insert(advised.end(),
                   {"stop.steps=0", "stop.seconds=" + std::to_string(2.0 * search.advice->scores.front().timeS)});
    const QTemporaryDir dir;
    const ComparisonOutcome runOn =
        *run({.scenario = *scenario.with(advised), .seeds = {101, 102, 103, 104, 105, 106, 107, 108, 109, 110}}, dir);
    const double target = scenario.scenario().evaluation.goal;
    QVERIFY(std::ranges::count_if(runOn.rows, [&](const TrialResult& row) { return row.score >= target - 0.05; }) >= 9);
}

void TestFairComparison::theTargetWaitsForTheNextRound()
{
    // A round takes 1.5 s. It ends at an evaluation in the first case, and mostly at a record without one in the
    // second.
    for (const char* interval : {"evaluation.every_s=0.1", "evaluation.every_s=0.7"}) {
        const QTemporaryDir dir;
        const Settings settings{"protocol.id=local-sgd", "protocol.tau=50", "network.latency_ms=1000",
                                "stop.steps=0",          "stop.seconds=20", "stop.target_accuracy=0.7",
                                "recording.every_s=0.1", interval};
        const ComparisonOutcome outcome =
            *run({.scenario = documentFrom(kDigitRun, settings), .seeds = {1, 2, 3}}, dir);
        for (const TrialResult& row : outcome.rows) {
            const double heldS = row.timeS - row.timeToTargetS.value();
            QVERIFY2(heldS > 1.3, qPrintable(QString::number(heldS)));
            QVERIFY2(heldS < 2.2, qPrintable(QString::number(heldS)));
        }
    }
}

void TestFairComparison::linksThatCarryNextToNothingGetNoAdvice()
{
    const Settings settings{"stop.steps=0", "stop.seconds=2", "network.bandwidth_mbps=0.001", "evaluation.goal=0.8"};
    const ComparisonResult result = compared({.scenario = documentFrom(kDigitRun, settings),
                                              .protocols = {"gosgd", "update-gossip"},
                                              .seeds = {1},
                                              .tunes = true});
    QVERIFY2(!result.advice, result.verdict.str().c_str());
}

void TestFairComparison::seedsCanBeAdded()
{
    for (const bool tunes : {false, true}) {
        const QTemporaryDir extended;
        const QTemporaryDir atOnce;
        ComparisonRequest request{.scenario = documentFrom(kDigitRun, {"stop.steps=200"}),
                                  .protocols = {"isolated", "allreduce"},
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
