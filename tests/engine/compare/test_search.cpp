// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the search and its report on invented runs, whose best settings are known from a formula.
#include "engine/compare/result/comparison_result.h"
#include "engine/compare/search/search.h"
#include "engine/report/comparison_report.h"
#include "engine/run/folder/predictions.h"
#include "tests/support/comparisons.h"
#include "tests/support/run_files.h"

#include <nlohmann/json.hpp>

#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <filesystem>
#include <fstream>
#include <functional>
#include <set>

namespace test_search {

using namespace gossip;
using namespace gossip::test;

class TestSearch : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachPointGetsItsOwnBestValues();
    void theLeastTrafficAtAboutTheBestTimeIsRecommended();
    void eachProtocolGetsTheRunningAverageIfItHelps();
    void aSearchOfVersion3KeepsItsRuns();
    void theRangeWidensAtBothEnds();
    void tuningNeverSeesTheSeedsOfTheResults();
    void hopelessRunsAreCutOffAndHopelessPointsLeftOut();
    void lowerRatesEndWithTheFirstThatIsTooLow();
    void aRateThatFullLinksSkipIsLeftOut();
    void aLostTargetDoesNotCount();
    void ifNothingReachesTheTargetQualityDecides();
    void averagingHasNoLearningRate();
    void aTieGoesToLessTraffic();
    void rivalsInTheLabKeepTheirOwnValues();
    void pointsAppearAsTheyFinish();
    void oneVariedNumberIsTheHorizontalAxis();
    void aRaceHasABand();
};

namespace {

constexpr double kLimitS = 100.0;
constexpr const char* kInvented = R"({"clock": "simulated", "dataset": {"id": "digits"}, "model": {"id": "softmax"},
    "training": {"learning_rate": 0.1}, "protocol": {"id": "gosgd", "probability": 0.2}, "workers": {"step_ms": 20},
    "stop": {"seconds": 100, "epochs": 0}, "evaluation": {"goal": 0.9}})";

/// What an invented run would do if it were not cut off.
struct Fate {
    double timeS = HUGE_VAL;  ///< To the target.
    double quality = 0.9;     ///< The validation score, or the averaging error.
    double blockedShare = 0.0;
    bool losesTarget = false;
};
using World = std::function<Fate(const Trial&)>;

/// Is 1 at \p best, and grows by a third with each doubling or halving.
double penalty(std::optional<double> value, double best)
{
    return 1.0 + std::abs(std::log2(*value / best)) / 3.0;
}

/// Returns the exchanges per step.
double frequencyOf(const Trial& run)
{
    const double rate = run.tuned.exchangeRate.value_or(1.0);
    return exchangeRateKey(run.protocol) == "protocol.tau" ? 1.0 / rate : rate;
}

/// A run sends a megabyte per second if it exchanges at every step.
TrialResult rowOf(const ComparisonPlan& plan, std::size_t index, const Fate& fate)
{
    const Trial& run = plan.runs[index];
    TrialResult row;
    row.run = index;
    row.protocol = run.protocol;
    row.seed = run.seed;
    row.timeS = std::min(fate.timeS, run.cutoffS.value_or(kLimitS));
    row.messages = 1;
    row.bytesSent = 1e6 * frequencyOf(run) * row.timeS;
    row.blockedShare = fate.blockedShare;
    row.hasLostTarget = fate.losesTarget;
    if (fate.timeS <= row.timeS) {
        row.timeToTargetS = fate.timeS;
        row.bytesToTarget = row.bytesSent;
    }
    if (plan.firstScenario.workload == Workload::training) {
        row.score = fate.quality;
    }
    if (run.isTuning) {
        row.validationScore = row.score;
    }
    for (int i = 0; i <= 100; ++i) {
        row.curve.push_back(
            {.timeS = row.timeS * i / 100.0, .accuracy = fate.quality * i / 100.0, .averagingError = fate.quality});
    }
    return row;
}

/// Runs a comparison in an invented world.
class InventedComparison {
public:
    InventedComparison(const ComparisonRequest& request, const World& world)
    {
        outcome.plan = *planComparison(request);
        ComparisonPlan& plan = outcome.plan;
        do {
            while (outcome.rows.size() < plan.runs.size()) {
                const Trial& run = plan.runs[outcome.rows.size()];
                outcome.rows.push_back(rowOf(plan, outcome.rows.size(), world(run)));
                writePredictions(run, world(run).quality);
            }
        } while (plan.searches && compare::addSearchRound(plan, outcome.rows));
        outcome.isComplete = outcome.rows.size() == plan.totalRuns;
    }

    [[nodiscard]] ComparisonResult result() const { return comparisonResult(outcome, m_dir.path().toStdString()); }

    ComparisonOutcome outcome;

private:
    void writePredictions(const Trial& run, double accuracy) const
    {
        if (run.isTuning) {
            return;
        }
        ModelPredictions model;
        for (int i = 0; i < 100; ++i) {
            model.test.labels.push_back(0);
            model.test.predicted.push_back(i < std::lround(100.0 * accuracy) ? 0 : 1);
        }
        const std::string folder = trialFolder(m_dir.path().toStdString(), run);
        std::filesystem::create_directories(folder);
        std::ofstream(folder + "/predictions.csv") << predictionsCsv({model});
    }

    QTemporaryDir m_dir;
};

ComparisonRequest searchOf(const std::vector<std::string>& protocols, const Settings& settings = {})
{
    return {.scenario = documentFrom(kInvented, settings), .protocols = protocols, .seeds = {1, 2, 3}, .tunes = true};
}

/// Returns a world in which the best learning rate is 0.4, and the time depends on the exchange rate as \p timesS say.
/// Other rates never reach the target.
World worldOf(const std::map<double, double>& timesS)
{
    return [timesS](const Trial& run) {
        const auto found = timesS.find(*run.tuned.exchangeRate);
        return found == timesS.end() ? Fate() : Fate{.timeS = found->second * penalty(run.tuned.learningRate, 0.4)};
    };
}

std::set<double> ratesOfPoints(const ComparisonResult& result)
{
    std::set<double> rates;
    for (const VariantResult& point : result.points) {
        rates.insert(*point.firstRun.tuned.exchangeRate);
    }
    return rates;
}

double recommendedRate(const ComparisonResult& result)
{
    return *result.variants.at(result.recommended.value()).firstRun.tuned.exchangeRate;
}

report::LineFigure chartOf(const ComparisonResult& result)
{
    return std::get<report::LineFigure>(report::variantFigures(result).front());
}

}  // namespace

void TestSearch::eachPointGetsItsOwnBestValues()
{
    // The longer the period, the lower the best learning rate and the stronger the best coupling.
    const std::map<double, std::pair<double, double>> best{
        {1, {6.4, 0.0625}}, {3, {3.2, 0.125}}, {10, {1.6, 0.25}}, {30, {0.4, 0.5}}, {100, {0.2, 1.0}}};
    const World world = [&best](const Trial& run) {
        const auto [rate, coupling] = best.at(*run.tuned.exchangeRate);
        const double bestS = 10.0 + *run.tuned.exchangeRate / 20.0;
        const double timeS = bestS * penalty(run.tuned.learningRate, rate) * penalty(run.tuned.coupling, coupling);
        return Fate{.timeS = timeS, .quality = 1.0 - timeS / 1000.0};  // The quality guides runs that are cut off.
    };
    const ComparisonResult result = InventedComparison(searchOf({"easgd"}), world).result();
    QCOMPARE(result.points.size(), best.size());
    for (const VariantResult& point : result.points) {
        const TunedValues& tuned = point.firstRun.tuned;
        QCOMPARE(std::pair(*tuned.learningRate, *tuned.coupling), best.at(*tuned.exchangeRate));
    }
    QCOMPARE(settingsOfPoint(result, -1), (Settings{"protocol.id=easgd", "protocol.tau=10", "protocol.alpha=0.25",
                                                    "training.learning_rate=1.6", "training.running_average=false"}));
}

void TestSearch::theLeastTrafficAtAboutTheBestTimeIsRecommended()
{
    const ComparisonResult result =
        InventedComparison(searchOf({"gosgd"}), worldOf({{1, 10.9}, {0.3, 10}, {0.1, 10.9}, {0.03, 11.1}})).result();
    QCOMPARE(result.verdict.str(), std::string("Use GoSGD: it reaches 90 % in 10.9 s, and sends 1.1 MB."));
    QCOMPARE(result.explanation.str(), std::string("With GoSGD, p = 10 % is enough. At p = 100 % it sends 10 times as "
                                                   "much, and is not clearly faster."));
    QCOMPARE(report::variantTable(result).rows.at(0).cells.at(1).str(), std::string("p = 10 %, learning rate 0.4"));
    const report::LineFigure chart = chartOf(result);
    QCOMPARE(chart.markers.size(), std::size_t(4));
    for (const report::Marker& marker : chart.markers) {
        const bool isTenPercent = settingsOfPoint(result, marker.item).at(1) == "protocol.probability=0.1";
        QCOMPARE(marker.isRinged, isTenPercent);
        QCOMPARE(marker.label.str() == "p = 10 %", isTenPercent);
    }
}

void TestSearch::eachProtocolGetsTheRunningAverageIfItHelps()
{
    const World world = [](const Trial& run) {
        const bool suitsIt = *run.tuned.runningAverage == (run.protocol == "allreduce");
        return Fate{.timeS = (suitsIt ? 10.0 : 12.0) * penalty(run.tuned.learningRate, 0.4)};
    };
    for (const char* start : {"training.running_average=false", "training.running_average=true"}) {
        const InventedComparison search(searchOf({"gosgd", "allreduce"}, {start}), world);
        for (const VariantResult& variant : search.result().variants) {
            const Scenario run = *trialScenario(search.outcome.plan, variant.firstRun);
            QCOMPARE(run.training.runningAverage, run.protocol.id == "allreduce");
            QCOMPARE(variant.timeToTargetS->mean, 10.0);
        }
    }
}

void TestSearch::aSearchOfVersion3KeepsItsRuns()
{
    const std::string stored = storedPlanJson(*planComparison(searchOf({"gosgd"})), "/nowhere");
    QVERIFY(planOf(stored).runs.front().tuned.runningAverage.has_value());
    nlohmann::json older = nlohmann::json::parse(stored);
    QCOMPARE(older.erase("tune_running_average"), std::size_t(1));
    QVERIFY(!planOf(older.dump()).runs.front().tuned.runningAverage);
}

void TestSearch::theRangeWidensAtBothEnds()
{
    const World rarely = worldOf({{1, 10}, {0.3, 10}, {0.1, 10}, {0.03, 10}, {0.01, 10}, {0.003, 20}, {0.001, 20}});
    const ComparisonResult sparse = InventedComparison(searchOf({"gosgd"}), rarely).result();
    QCOMPARE(recommendedRate(sparse), 0.01);
    QCOMPARE(*ratesOfPoints(sparse).begin(), 0.003);

    const World often = worldOf({{1, 5}, {3, 8}, {10, 10}, {30, 12}, {100, 14}});
    QCOMPARE(recommendedRate(InventedComparison(searchOf({"local-sgd"}), often).result()), 1.0);
}

void TestSearch::tuningNeverSeesTheSeedsOfTheResults()
{
    ComparisonRequest request = searchOf({"gosgd"});
    request.seeds = {};
    QCOMPARE(planComparison(request)->seeds.size(), std::size_t(10));

    // On the seeds of the results, p = 3 % would be best. One of them is a seed that tuning usually takes.
    request.seeds = {1, planComparison(request)->runs.front().seed};
    const InventedComparison search(request, [&](const Trial& run) {
        const bool isResultSeed = std::ranges::count(request.seeds, run.seed) > 0;
        return Fate{.timeS = 10.0 * penalty(run.tuned.exchangeRate, isResultSeed ? 0.03 : 0.3)};
    });
    QCOMPARE(recommendedRate(search.result()), 0.3);
    for (const Trial& run : search.outcome.plan.runs) {
        QCOMPARE(std::ranges::count(request.seeds, run.seed) == 0, run.isTuning);
    }
    QCOMPARE(search.result().variants[0].timeToTargetS->mean, 10.0 * penalty(0.3, 0.03));
}

void TestSearch::hopelessRunsAreCutOffAndHopelessPointsLeftOut()
{
    const InventedComparison search(searchOf({"gosgd"}), worldOf({{1, 5}, {0.3, 5}, {0.1, 10}, {0.03, 80}}));
    QCOMPARE(ratesOfPoints(search.result()), (std::set{0.1, 0.3, 1.0}));
    for (const TrialResult& row : search.outcome.rows) {
        const Trial& run = search.outcome.plan.runs[row.run];
        QVERIFY(row.timeS < 15.1);
        QVERIFY(run.isTuning || !run.cutoffS);
    }
}

void TestSearch::lowerRatesEndWithTheFirstThatIsTooLow()
{
    // These times are too close to the limit for a cutoff.
    const InventedComparison search(searchOf({"gosgd"}), worldOf({{1, 40}, {0.3, 50}}));
    QCOMPARE(ratesOfPoints(search.result()), (std::set{0.3, 1.0}));
    for (const Trial& run : search.outcome.plan.runs) {
        QVERIFY(run.tuned.exchangeRate >= 0.1);
    }

    // On a slow link, it is the higher rates that miss the target.
    QCOMPARE(recommendedRate(InventedComparison(searchOf({"local-sgd"}), worldOf({{100, 40}})).result()), 100.0);
}

void TestSearch::aRateThatFullLinksSkipIsLeftOut()
{
    // The link carries the pushes of this probability, and more are always a little faster.
    const auto searchOnLink = [](double carried) {
        return InventedComparison(searchOf({"gosgd"}),
                                  [carried](const Trial& run) {
                                      const double p = *run.tuned.exchangeRate;
                                      return Fate{.timeS = 10.0 - 2.0 * std::log10(p),
                                                  .blockedShare = std::max(0.0, 1.0 - carried / p)};
                                  })
            .result();
    };
    QCOMPARE(*ratesOfPoints(searchOnLink(0.04)).rbegin(), 0.03);
    QCOMPARE(*ratesOfPoints(searchOnLink(0.002)).rbegin(), 0.003);
    QCOMPARE(ratesOfPoints(searchOnLink(1e-5)), std::set{0.001});
}

void TestSearch::aLostTargetDoesNotCount()
{
    const InventedComparison search(
        searchOf({"allreduce"}, {R"(faults=[{"at_s": 50, "kind": "crash", "workers": [1]}])"}), [](const Trial& run) {
            return Fate{.timeS = 1.0 / *run.tuned.learningRate, .losesTarget = run.tuned.learningRate > 0.3};
        });
    QCOMPARE(search.outcome.plan.recommended.at(0)->learningRate, std::optional(0.2));
    QCOMPARE(search.outcome.plan.firstScenario.stop.targetAccuracy, 0.0);
    QCOMPARE(planComparison(searchOf({"allreduce"}))->firstScenario.stop.targetAccuracy, 0.9);
}

void TestSearch::ifNothingReachesTheTargetQualityDecides()
{
    const std::map<double, double> scores{{1, 0.805}, {0.3, 0.8}, {0.1, 0.78}, {0.03, 0.7}};
    const ComparisonResult result = InventedComparison(searchOf({"allreduce", "gosgd"}), [&](const Trial& run) {
                                        const double best =
                                            run.tuned.exchangeRate ? scores.at(*run.tuned.exchangeRate) : 0.5;
                                        return Fate{.quality = best / penalty(run.tuned.learningRate, 0.05)};
                                    }).result();
    QCOMPARE(result.verdict.str(),
             std::string("Nothing reaches 90 %. Use GoSGD: its accuracy is 80.0 %, and it sends 30.0 MB."));
    QCOMPARE(report::variantTable(result).rows.at(0).cells.at(0).str(), std::string("GoSGD"));
    QVERIFY(chartOf(result).y.isPercent);
}

void TestSearch::averagingHasNoLearningRate()
{
    ComparisonRequest request = searchOf({"gosgd"});
    request.scenario = documentFrom(R"({"workload": "averaging", "clock": "simulated", "stop": {"steps": 800}})");
    const std::map<double, double> errors{{1, 0.003}, {0.3, 0.0032}, {0.1, 0.5}, {0.03, 3.5}};
    const ComparisonResult result = InventedComparison(request, [&](const Trial& run) {
                                        return Fate{.quality = errors.at(*run.tuned.exchangeRate)};
                                    }).result();
    QCOMPARE(settingsOfPoint(result, -1), (Settings{"protocol.id=gosgd", "protocol.probability=0.3"}));
}

void TestSearch::aTieGoesToLessTraffic()
{
    // All-reduce takes 10 s, and GoSGD this much longer on average, with a wide scatter.
    const auto searchWithDelay = [](double delayS, double scatterS) {
        return InventedComparison(searchOf({"allreduce", "gosgd"}),
                                  [=](const Trial& run) {
                                      if (run.protocol == "allreduce") {
                                          return Fate{.timeS = 10.0};
                                      }
                                      const double luckS = run.isTuning ? 0.0 : scatterS * (double(run.seed) - 2.0);
                                      return Fate{.timeS =
                                                      (10.0 + delayS + luckS) * penalty(run.tuned.exchangeRate, 0.1)};
                                  })
            .result();
    };
    const ComparisonResult tie = searchWithDelay(1.0, 4.0);
    QVERIFY(tie.verdict.str().starts_with("Use GoSGD: it reaches 90 % in 11"));
    QCOMPARE(tie.explanation.str(),
             std::string(
                 "If traffic does not matter, use All-reduce SGD: it sends 10.0 MB, and has a lead that may be luck."));
    const report::Table table = report::variantTable(tie);
    QVERIFY(table.rows.at(0).isBold && !table.rows.at(1).isBold);
    QCOMPARE(std::ranges::count(table.header(), "Accuracy", &LocalizedText::str), 0);
    QVERIFY(!tie.hasWinner);

    const ComparisonResult farBehind = searchWithDelay(4.0, 8.0);
    QVERIFY(farBehind.verdict.str().starts_with("Use All-reduce SGD"));
    QCOMPARE(farBehind.explanation.str(), std::string("Its lead over GoSGD is too close to call in 3 runs."));

    const ComparisonResult clear = searchWithDelay(1.0, 0.01);
    QVERIFY(clear.hasWinner && clear.verdict.str().starts_with("Use All-reduce SGD"));
}

void TestSearch::rivalsInTheLabKeepTheirOwnValues()
{
    const World world = [](const Trial& run) {
        if (run.protocol == "allreduce") {
            return Fate{.timeS = 20.0 * penalty(run.tuned.learningRate, 0.8)};
        }
        return Fate{.timeS = 5.0 * penalty(run.tuned.learningRate, 0.2) * penalty(run.tuned.exchangeRate, 0.3)};
    };
    ComparisonRequest request = searchOf({"allreduce", "gosgd"}, {"protocol_overrides.easgd.learning_rate=0.03",
                                                                  "protocol_overrides.allreduce.learning_rate=0.4"});
    const ScenarioDocument lab =
        *request.scenario.with(settingsForRace(InventedComparison(request, world).result(), -1));
    QCOMPARE(lab.scenario().protocol.parameters.at("probability"), 0.3);
    QCOMPARE(lab.scenario().training.learningRate, 0.2);
    QCOMPARE(lab.with({"protocol.id=allreduce"})->scenario().training.learningRate, 0.8);
    QCOMPARE(lab.with({"protocol.id=easgd"})->scenario().training.learningRate, 0.03);
    QCOMPARE(lab.with({"protocol.id=isolated"})->scenario().training.learningRate, 0.1);

    // A second search does not complain that the first has replaced the scenario's tuning.
    request.original = std::exchange(request.scenario, lab);
    QVERIFY(planComparison(request)->notes.empty());
}

void TestSearch::pointsAppearAsTheyFinish()
{
    const World world = worldOf({{1, 10}, {0.3, 10}, {0.1, 10}, {0.03, 20}});
    InventedComparison search(searchOf({"gosgd"}), world);
    const std::vector<TrialResult> rows = search.outcome.rows;
    ComparisonPlan& plan = search.outcome.plan = *planComparison(searchOf({"gosgd"}));
    const double firstEstimate = double(plan.totalRuns) / double(rows.size());
    QVERIFY(firstEstimate > 0.75 && firstEstimate < 1.25);

    search.outcome.isComplete = false;
    do {
        search.outcome.rows.assign(rows.begin(), rows.begin() + std::ssize(plan.runs));
        QVERIFY(compare::addSearchRound(plan, search.outcome.rows));
    } while (search.result().pointsOf(0).empty());
    const ComparisonResult early = search.result();
    QVERIFY(early.verdict.str().starts_with("Nothing is decided yet"));
    QVERIFY(settingsOfPoint(early, -1).empty());
    const auto chart = std::get<report::FigureRow>(report::comparisonOverview(early).at(1)).figures.at(0);
    QCOMPARE(std::get<report::LineFigure>(chart).markers.size(), std::size_t(1));
    QCOMPARE(std::get<report::LineFigure>(chart).markers[0].point.y, 10.0);
}

void TestSearch::oneVariedNumberIsTheHorizontalAxis()
{
    // The variants are GoSGD and then all-reduce, each at these bandwidths.
    const std::vector<double> timesS{30, 10.5, 10, 10, 90, 40, 12, 10};
    const ComparisonResult result =
        InventedComparison({.scenario = documentFrom(kInvented),
                            .protocols = {"gosgd", "allreduce"},
                            .vary = {{"network.bandwidth_mbps", {"0.1", "1", "10", "0"}}},
                            .seeds = {1}},
                           [&](const Trial& run) { return Fate{.timeS = timesS.at(run.variant)}; })
            .result();
    QVERIFY(result.verdict.str().ends_with(": 1 Mbit/s for GoSGD; unlimited for All-reduce SGD."));
    const report::LineFigure chart = chartOf(result);
    QCOMPARE(chart.x.scale, report::Axis::Scale::logarithmic);
    QCOMPARE(chart.lines.size(), std::size_t(2));
    QCOMPARE(chart.lines[1].points.back().x, 100.0);
    QCOMPARE(chart.lines[1].points.back().y, 10.0);
    QCOMPARE(chart.markers.at(0).label.str(), std::string("unlimited"));

    // All-reduce has no gossip probability, so its one variant is a level line.
    const report::LineFigure level =
        chartOf(InventedComparison({.scenario = documentFrom(kInvented),
                                    .protocols = {"gosgd", "allreduce"},
                                    .vary = {{"protocol.probability", {"0.2", "0.5"}}},
                                    .seeds = {1}},
                                   [&](const Trial& run) { return Fate{.timeS = timesS.at(run.variant)}; })
                    .result());
    QCOMPARE(level.x.scale, report::Axis::Scale::linear);
    QCOMPARE(level.lines.at(0).name.str(), std::string("GoSGD"));
    QCOMPARE(level.lines.at(1).points.at(0).x, 20.0);
    QCOMPARE(level.lines.at(1).points.at(1).x, 50.0);
}

void TestSearch::aRaceHasABand()
{
    // The accuracy rises evenly, and the times 9, 10 and 11 s have the interval 10 ± 4.303 / √3 s.
    const report::LineFigure race =
        chartOf(InventedComparison({.scenario = documentFrom(kInvented), .seeds = {9, 10, 11}}, [](const Trial& run) {
                    return Fate{.timeS = double(run.seed)};
                }).result());
    QCOMPARE(race.lines.size(), std::size_t(1));
    const report::Point middle = race.lines[0].points.at(8);
    QCOMPARE(middle.y, 0.45);
    const double margin = 4.303 / std::sqrt(3.0) / 10.0;
    QVERIFY(std::abs(middle.interval->low - middle.y / (1.0 + margin)) < 0.01);
    QVERIFY(std::abs(middle.interval->high - middle.y / (1.0 - margin)) < 0.01);
}

QTEST_GUILESS_MAIN(TestSearch)

}  // namespace test_search

#include "test_search.moc"
