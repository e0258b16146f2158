// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/comparison.h"
#include "tests/support/race_lanes.h"

#include <gossip/core/format.h>
#include <gossip/experiment/race_conditions.h>
#include <gossip/experiment/race_progress.h>
#include <gossip/experiment/race_result.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/parser.h>

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <limits>
#include <random>

namespace test_race {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns a finished run that reached the target accuracy at \p timeS (0 for never) after \p bytes and ended at
/// \p accuracy.
TrialResult ended(const std::string& protocol, std::uint64_t seed, double timeS, std::uint64_t bytes, double accuracy)
{
    TrialResult raceRun;
    raceRun.protocol = protocol;
    raceRun.seed = seed;
    raceRun.state = TrialResult::State::ended;
    raceRun.outcome = RunState::finished;
    raceRun.timeS = 100.0;
    raceRun.stoppedBy = "seconds";
    raceRun.bytesSent = double(bytes);
    raceRun.messages = 1;
    if (timeS > 0.0) {
        raceRun.timeToTargetS = timeS;
        raceRun.bytesToTarget = double(bytes);
    }
    raceRun.score = accuracy;
    return raceRun;
}

struct RaceAnalysis {
    std::vector<ArmResult> standings;
    RaceVerdict verdict;
    [[nodiscard]] std::string headline() const { return verdict.headline.str(); }
    [[nodiscard]] bool containsSentence(const std::string& sentence) const
    {
        for (const auto* part : {&verdict.details, &verdict.warnings, &verdict.notes}) {
            if (std::any_of(part->begin(), part->end(), [&](const LocalizedText& m) { return m.str() == sentence; })) {
                return true;
            }
        }
        return false;
    }
};

RaceAnalysis analyzeRuns(const std::vector<std::string>& protocols, const std::vector<TrialResult>& raceRuns,
                         const Scenario& scenario = {})
{
    RaceAnalysis all;
    all.standings = raceStandings(protocols, raceRuns);
    all.verdict = raceVerdict(scenario, all.standings, false);
    return all;
}

/// Returns one run per entry of \p timesS, with the seeds 1, 2, …
std::vector<TrialResult> seedsOf(const std::string& protocol, const std::vector<double>& timesS,
                                 std::uint64_t bytes = 1000, double accuracy = 0.8)
{
    std::vector<TrialResult> runs;
    for (const double timeS : timesS) {
        runs.push_back(ended(protocol, runs.size() + 1, timeS, bytes, accuracy));
    }
    return runs;
}

RaceAnalysis analyzeArms(const std::vector<std::vector<TrialResult>>& arms, const Scenario& scenario = {})
{
    std::vector<std::string> ids;
    std::vector<TrialResult> runs;
    for (const std::vector<TrialResult>& arm : arms) {
        ids.push_back(arm.front().protocol);
        runs.insert(runs.end(), arm.begin(), arm.end());
    }
    return analyzeRuns(ids, runs, scenario);
}

/// Returns the share of simulated races with a winner in final accuracy. All protocols are equally good, except that
/// the first is better by \p advantage; the noise has a standard deviation of 0.01.
double shareWithWinner(std::size_t protocolCount, int seeds, double advantage)
{
    constexpr int kTrials = 600;
    std::mt19937_64 random(28);
    std::normal_distribution<double> noise(0.0, 0.01);
    Scenario scenario;
    scenario.evaluation.goal = 0.0;
    int wins = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        std::vector<std::vector<TrialResult>> arms(protocolCount);
        for (int seed = 1; seed <= seeds; ++seed) {
            const double shared = 0.8 + 3.0 * noise(random);  // Some seeds are better for all protocols.
            for (std::size_t arm = 0; arm < protocolCount; ++arm) {
                arms[arm].push_back(ended(protocols()[arm].id, std::uint64_t(seed), 0, 0,
                                          shared + noise(random) + (arm == 0 ? advantage : 0.0)));
            }
        }
        const RaceRanking quality = analyzeArms(arms, scenario).verdict.quality;
        wins += quality.hasWinner && (advantage == 0.0 || quality.order.front() == protocols().front().id) ? 1 : 0;
    }
    return double(wins) / kTrials;
}

const std::string kGossip = "GoSGD";
const std::string kServer = "EASGD";

using Names = std::vector<std::string>;
using RaceRunState = TrialResult::State;

}  // namespace

/// Tests how the standings and the verdict of a race are computed from given runs.
class TestRace : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void progressGrowsUntilTheTargetIsReached();
    void withSeveralSeedsProgressNeverShrinks();
    void theScenariosOwnGossipIsRacedByDefault();
    void aMeanHasItsTInterval();
    void aWinnerIsNamedWithItsPairedDifference();
    void equalProtocolsRarelyHaveAWinner();
    void aBetterProtocolIsUsuallyFound();
    void manyCandidatesNeedStrongerEvidence();
    void withFewerThanThreeSeedsOnlyValuesAreGiven();
    void aMissedTargetIsALowerBound();
    void eachMissNamesWhatStoppedIt();
    void aTargetReachedAtTheFirstEvaluationIsExplained();
    void aFallAfterTheTargetIsFlagged();
    void stoppedRunsAndIncompleteSeedsDoNotCount();
    void aProtocolThatDidNotLearnIsNotBeaten();
    void aProtocolWithoutMessagesIsFlagged();
    void untunedLearningRatesAreMentioned();
    void theSummaryHasTheEvidenceAndOneCaveat();
    void theBarsScoreAlsoTheSeedsThatMissedTheTarget();
    void effectiveSettingsAreListedPerProtocol();
    void anUnreachableTargetDoesNotSuggestMoreEpochs();
    void localModelsHaveTheirOwnMetric();
    void noProtocolReachesTheTarget();
    void withoutATargetTheMostAccurateIsNamed();
    void tuningChoosesOnValidationDataAndLosersDoNotCount();
    void anInterruptedRaceComparesEqualSeeds();
    void thereIsNoWinnerUntilEveryProtocolHasRun();
    void timesWithinOneEvaluationIntervalAreATie();
    void centralizedTrainingHasTrafficAndTrainingAloneHasNone();
    void reasonsComeFromWaitingAndBusyLinks();
    void divergedOrStoppedRunsHaveNoMetrics();
    void duringAPartitionAccuracyIsAveragedOverIslands();
    void standingsAreATableOfTheirOwn();
    void shippedScenariosCanBeRacedWithEveryProtocol();
};

void TestRace::progressGrowsUntilTheTargetIsReached()
{
    QVERIFY(progressOf({laneOf("gosgd", RaceRunState::queued, 0.0)}).state == RaceProgress::State::waiting);
    const RaceProgress early = progressOf({laneOf("gosgd", RaceRunState::running, 4.0)});
    QVERIFY(early.state == RaceProgress::State::running);
    QVERIFY(early.seconds == 4.0);
    QVERIFY(early.waitedShare == 0.5);
    QVERIFY(early.bytes == 4'000'000);
    const RaceProgress later = progressOf({laneOf("gosgd", RaceRunState::running, 30.0, 12.0)});
    QVERIFY(later.state == RaceProgress::State::reached);
    QVERIFY(later.seconds == 12.0);
    QVERIFY(later.bytes == 12'000'000);
    QCOMPARE(later.accuracy, std::optional(0.7));  // This is the latest accuracy, not that at the target.
    QCOMPARE(later.localAccuracy, std::optional(0.6));
    QVERIFY(progressOf({laneOf("gosgd", RaceRunState::ended, 40.0)}).state == RaceProgress::State::missed);
}

void TestRace::withSeveralSeedsProgressNeverShrinks()
{
    std::vector<TrialResult> raceRuns = {laneOf("gosgd", RaceRunState::ended, 30.0, 12.0),
                                         laneOf("gosgd", RaceRunState::queued, 0.0)};
    QCOMPARE(progressOf(raceRuns).seconds, 12.0);
    raceRuns[1] = laneOf("gosgd", RaceRunState::running, 2.0);
    QCOMPARE(progressOf(raceRuns).seconds, 12.0);
    raceRuns[1] = laneOf("gosgd", RaceRunState::running, 20.0, 16.0);
    const RaceProgress both = progressOf(raceRuns);
    QVERIFY(both.seconds == 14.0);
    QVERIFY(!both.interval);  // That takes three seeds.
    const RaceProgress three = progressOf({raceRuns[0], raceRuns[1], laneOf("gosgd", RaceRunState::ended, 30.0, 14.0)});
    QVERIFY(three.interval);
    QVERIFY(std::abs(three.interval->high - 18.968) < 1e-3);  // 14 + 4.303 · 2 / √3
    QVERIFY(both.reached == 2);
    QVERIFY(both.seeds == 2);
    raceRuns[1] = laneOf("gosgd", RaceRunState::ended, 40.0);
    const RaceProgress half = progressOf(raceRuns);
    QVERIFY(half.state == RaceProgress::State::reached);
    QVERIFY(half.seconds == 12.0);
    QVERIFY(half.reached == 1);
    QVERIFY(half.seeds == 2);
}

void TestRace::theScenariosOwnGossipIsRacedByDefault()
{
    Scenario scenario;
    QCOMPARE(defaultRaceProtocols(scenario), (Names{"gosgd", "easgd", "allreduce", "isolated"}));
    scenario.protocol.id = "gosgd-rr";
    QCOMPARE(defaultRaceProtocols(scenario), (Names{"gosgd-rr", "gosgd", "easgd", "allreduce", "isolated"}));
    scenario.protocol.id = "easgd";
    QCOMPARE(defaultRaceProtocols(scenario), (Names{"gosgd", "easgd", "allreduce", "isolated"}));
}

void TestRace::aMeanHasItsTInterval()
{
    const RaceAnalysis race = analyzeArms({seedsOf("gosgd", {10, 13, 10})});
    const SeedStats& time = *race.standings[0].timeToTargetS;
    QCOMPARE(time.values, (SeedValues{{1, 10.0}, {2, 13.0}, {3, 10.0}}));
    QCOMPARE(time.minimum, 10.0);
    QCOMPARE(time.maximum, 13.0);
    // The standard error is 1, and the tabulated t for two degrees of freedom is 4.303.
    QCOMPARE(race.headline(), "Time to target (80 %): 11.0 s ± 4.30 s for " + kGossip + ".");
    QVERIFY(!race.verdict.time.hasWinner);
}

void TestRace::aWinnerIsNamedWithItsPairedDifference()
{
    // The ranges overlap, but every seed shows nearly the same difference.
    const RaceAnalysis race =
        analyzeArms({seedsOf("easgd", {20, 33, 40}, 1'000'000, 0.85), seedsOf("gosgd", {10, 20, 30}, 3'000'000)});
    QCOMPARE(race.verdict.time.order, (Names{"gosgd", "easgd"}));
    QVERIFY(race.verdict.time.hasWinner);
    QVERIFY(race.verdict.time.tiedWithFirst.empty());
    QCOMPARE(race.headline(), "Time to target (80 %): " + kGossip + " is best, with 20.0 s ± 24.8 s.");
    QVERIFY(race.containsSentence(kGossip + " leads " + kServer + " by 11.0 s (95 % CI 6.70 s to 15.3 s, n = 3)."));
    QVERIFY(race.containsSentence("Traffic to target (80 %): " + kServer + " is best, with 1.0 MB ± 0 B."));
    QVERIFY(race.containsSentence("Final accuracy: " + kServer + " is best, with 85 % ± 0 %."));

    const RaceAnalysis noisy = analyzeArms(
        {seedsOf("easgd", {11, 23, 35}), seedsOf("gosgd", {10, 19, 30}), seedsOf("allreduce", {90, 100, 110})});
    QVERIFY(noisy.headline().starts_with("Time to target (80 %): no clear winner"));
    QCOMPARE(noisy.verdict.time.tiedWithFirst, (Names{"easgd"}));
    QVERIFY(
        noisy.containsSentence(kGossip + " and " + kServer +
                               " cannot be told apart: the difference is 3.33 s (95 % CI −1.84 s to 8.50 s, n = 3)."));
}

void TestRace::equalProtocolsRarelyHaveAWinner()
{
    for (const std::size_t count : {2U, 4U, 9U}) {
        const double share = shareWithWinner(count, 3, 0.0);
        QVERIFY2(share <= 0.07, qPrintable(QString::number(share)));  // 5 % and two standard errors.
        qInfo("%zu equal protocols: %.3f", count, share);
    }
}

void TestRace::aBetterProtocolIsUsuallyFound()
{
    for (const double share : {shareWithWinner(2, 3, 0.05), shareWithWinner(4, 5, 0.05)}) {
        QVERIFY2(share >= 0.75, qPrintable(QString::number(share)));
        qInfo("found: %.3f", share);
    }
}

void TestRace::manyCandidatesNeedStrongerEvidence()
{
    // t = 6 gives p = 0.027, which is significant alone but not as one of three comparisons.
    const auto first = seedsOf("gosgd", {10, 10, 10});
    const auto second = seedsOf("easgd", {15, 18, 15});
    QVERIFY(analyzeArms({first, second}).verdict.time.hasWinner);
    const RaceAnalysis race = analyzeArms({first, second, seedsOf("allreduce", {15, 15, 18})});
    QVERIFY(!race.verdict.time.hasWinner);
    QVERIFY(race.verdict.details.front().str().ends_with("Holm's correction for multiple comparisons."));
}

void TestRace::withFewerThanThreeSeedsOnlyValuesAreGiven()
{
    const RaceAnalysis race = analyzeArms({seedsOf("gosgd", {10, 10}, 10, 0.9), seedsOf("easgd", {90, 90})});
    QCOMPARE(race.headline(), "Time to target (80 %): from 10.0 s for " + kGossip + " to 90.0 s for " + kServer + ".");
    QVERIFY(!race.standings[0].timeToTargetS->interval);
    for (const RaceRanking& ranking : {race.verdict.time, race.verdict.traffic, race.verdict.quality}) {
        QVERIFY(!ranking.hasWinner);
    }
    QVERIFY(
        race.containsSentence("With fewer than three seeds, run-to-run variance is unknown, so no winner is named."));
}

void TestRace::aMissedTargetIsALowerBound()
{
    const auto steady = seedsOf("easgd", {9, 9, 9});
    const RaceAnalysis once = analyzeArms({seedsOf("gosgd", {5, 5, 0}), steady});
    QCOMPARE(once.verdict.time.order, (Names{"easgd", "gosgd"}));  // The mean of its lucky seeds does not count.
    QVERIFY(!once.verdict.time.hasWinner);

    auto never = seedsOf("gosgd", {0, 0, 0});
    QVERIFY(analyzeArms({never, steady})
                .containsSentence(kServer + " leads " + kGossip +
                                  ", which missed the target, by at least 91.0 s (95 % CI 89.0 s to 93.0 s, n = 3)."));
    for (TrialResult& run : never) {
        run.timeS = 3.0;  // It might have arrived before the other protocol if it had not been stopped.
    }
    QVERIFY(!analyzeArms({never, steady}).verdict.time.hasWinner);
    QCOMPARE(analyzeArms({never, seedsOf("easgd", {9, 9, 0})}).headline(),
             std::string("Time to target (80 %): no winner, because none has a result with every seed."));
}

void TestRace::eachMissNamesWhatStoppedIt()
{
    TrialResult slow = ended("easgd", 1, 0, 10, 0.5);
    slow.epochs = 0.2;
    TrialResult fast = ended("gosgd", 1, 0, 10, 0.7);
    fast.stoppedBy = "epochs";
    fast.timeS = 4.0;
    fast.epochs = 1.4;
    const RaceAnalysis race = analyzeArms({{fast}, {slow}});
    QVERIFY(race.containsSentence(
        kServer + " missed the target in 1 of 1 runs: the time limit stopped it after 100 s, at epoch 0.2."));
    QVERIFY(race.containsSentence(
        kGossip + " missed the target in 1 of 1 runs: the epoch limit stopped it after 4.00 s, at epoch 1.4."));
}

void TestRace::aTargetReachedAtTheFirstEvaluationIsExplained()
{
    Scenario scenario;
    scenario.evaluation.everyS = 2.0;
    const RaceAnalysis race = analyzeArms({seedsOf("gosgd", {2, 2, 2}), seedsOf("easgd", {2, 2, 2})}, scenario);
    QVERIFY(race.headline().ends_with("all had reached the target by the first evaluation."));
    QVERIFY(race.verdict.summary.at(0).str().starts_with("To compare them, shorten the evaluation interval"));
}

void TestRace::aFallAfterTheTargetIsFlagged()
{
    const RaceAnalysis race = analyzeArms({seedsOf("gosgd", {9}), seedsOf("easgd", {5}, 1000, 0.57)});
    QCOMPARE(race.verdict.warnings.size(), std::size_t(1));
    QCOMPARE(race.verdict.warnings[0].str(), kServer + " reached the target, but then fell to 57 %.");
}

void TestRace::stoppedRunsAndIncompleteSeedsDoNotCount()
{
    std::vector runs{ended("gosgd", 1, 5, 1, 0.9), ended("easgd", 1, 5, 1, 0.85), ended("gosgd", 2, 5, 1, 0.8),
                     ended("easgd", 2, 0, 1, 0.3)};
    runs.back().outcome = RunState::stopped;
    const std::vector<RaceProgress> bars = raceProgress({"gosgd", "easgd"}, countedRaceRuns(runs));
    QCOMPARE(*bars[0].accuracy, 0.9);
    QCOMPARE(*bars[1].accuracy, 0.85);
    QCOMPARE(bars[1].reached, bars[1].seeds);
}

void TestRace::aProtocolThatDidNotLearnIsNotBeaten()
{
    auto idle = seedsOf("easgd", {0, 0, 0}, 1000, 0.1);
    idle[1].hasNotLearned = true;
    const RaceAnalysis race = analyzeArms({seedsOf("gosgd", {10, 10, 10}), idle});
    QVERIFY(!race.verdict.time.hasWinner);
    QVERIFY(!race.verdict.quality.hasWinner);
    QCOMPARE(race.verdict.quality.order, (Names{"gosgd"}));
    QVERIFY(race.containsSentence(kServer + " gets no verdict: it failed to learn in 1 of 3 runs."));
}

void TestRace::aProtocolWithoutMessagesIsFlagged()
{
    TrialResult silent = ended("gosgd", 1, 5, 0, 0.8);
    TrialResult alone = ended("isolated", 1, 5, 0, 0.8);
    silent.messages = alone.messages = 0;
    const std::vector<LocalizedText> warnings = analyzeArms({{silent}, {alone}}).verdict.warnings;
    QCOMPARE(warnings.size(), std::size_t(1));
    QVERIFY(warnings[0].str().starts_with(kGossip + " never communicated in 1 of 1 runs"));
}

void TestRace::theSummaryHasTheEvidenceAndOneCaveat()
{
    const RaceVerdict verdict =
        analyzeArms({seedsOf("gosgd", {5, 5, 5}), seedsOf("easgd", {9, 9, 9}), seedsOf("allreduce", {15, 15, 15})})
            .verdict;
    QVERIFY(verdict.details.size() > 2);
    QCOMPARE(verdict.summary.size(), std::size_t(2));
    QCOMPARE(verdict.summary[0].str(), verdict.details[0].str());
    QVERIFY(verdict.summary[1].str().starts_with("The learning rates were not tuned"));
    const RaceVerdict single = analyzeArms({seedsOf("gosgd", {5}), seedsOf("easgd", {9})}).verdict;
    QCOMPARE(single.summary.size(), std::size_t(2));
    QVERIFY(single.summary[0].str().starts_with("With fewer than three seeds"));
}

void TestRace::untunedLearningRatesAreMentioned()
{
    const RaceAnalysis race = analyzeArms({seedsOf("gosgd", {5, 5, 5}), seedsOf("easgd", {9, 9, 9})});
    const auto mentionsTuning = [](const LocalizedText& note) {
        return note.str().find("--tune") != std::string::npos;
    };
    QVERIFY(std::ranges::any_of(race.verdict.notes, mentionsTuning));
    QVERIFY(std::ranges::none_of(raceVerdict({}, race.standings, true).notes, mentionsTuning));
}

void TestRace::theBarsScoreAlsoTheSeedsThatMissedTheTarget()
{
    const RaceProgress bar =
        raceProgress({"gosgd"}, {ended("gosgd", 1, 5, 1, 0.9), ended("gosgd", 2, 0, 1, 0.6)}).front();
    QCOMPARE(bar.seconds, 5.0);
    QCOMPARE(*bar.accuracy, 0.75);
}

void TestRace::effectiveSettingsAreListedPerProtocol()
{
    const Scenario scenario = *parseScenario(R"({"network": {"compression": "int8"},
        "protocol_overrides": {"pooled": {"learning_rate": 0.02, "batch_multiple": 4}}})");
    const RaceResult result =
        raceResult(*planComparison({.scenario = scenario, .protocols = {"gosgd", "pooled", "allreduce"}}), {});
    const auto settingsOf = [&](std::size_t arm) {
        std::string text;
        for (const EffectiveSetting& setting : result.standings[arm].settings) {
            text += setting.key + "=" + setting.value + " ";
        }
        return text;
    };
    QCOMPARE(QString::fromStdString(settingsOf(0)),
             QStringLiteral("training.batch=32 training.learning_rate=0.1 workers.count=8 network.compression=\"int8\" "
                            "protocol.probability=0.02 "));
    QVERIFY(settingsOf(1).starts_with("training.batch=128 training.learning_rate=0.02 "));
    QVERIFY(settingsOf(2).find("network.compression=\"none\"") != std::string::npos);
    QVERIFY(raceJson(result).find("\"training.learning_rate\": 0.02") != std::string::npos);

    const EffectiveSettings elastic =
        raceResult(*planComparison({.scenario = scenario, .protocols = {"easgd"}}), {}).standings[0].settings;
    QCOMPARE(std::ranges::count(elastic, "protocol.rho", &EffectiveSetting::key), 0);
    const auto alpha = std::ranges::find(elastic, "protocol.alpha", &EffectiveSetting::key);
    QVERIFY(alpha != elastic.end());
    QCOMPARE(alpha->value, std::string("0.1125"));
}

void TestRace::anUnreachableTargetDoesNotSuggestMoreEpochs()
{
    Scenario scenario;
    scenario.stop.epochs = 2.5;
    scenario.workers.groups = {{"A", {0, 1, 2, 3}}, {"B", {4, 5, 6, 7}}};
    scenario.dataset.partition.kind = PartitionKind::groups;
    scenario.dataset.partition.classes = {{"A", {0, 1, 2, 3, 4}}, {"B", {5, 6, 7, 8, 9}}};
    const RaceAnalysis race =
        analyzeArms({{ended("gosgd", 1, 9, 30, 0.8)}, {ended("isolated", 1, 0, 0, 0.47)}}, scenario);
    QVERIFY(race.containsSentence(
        "Local only cannot reach 80 % however long it trains: a site alone reaches 50 % at most."));
    QVERIFY(std::ranges::none_of(race.verdict.notes, [](const LocalizedText& note) {
        return note.str().find("stopped it") != std::string::npos;
    }));
}

void TestRace::localModelsHaveTheirOwnMetric()
{
    TrialResult raceRun = ended("gosgd", 1, 9, 30, 0.824);
    raceRun.localScore = 0.678;
    const RaceAnalysis race = analyzeRuns({"gosgd"}, {raceRun});
    QCOMPARE(race.standings[0].accuracy->mean, 0.824);
    QCOMPARE(race.standings[0].localScore->mean, 0.678);
}

void TestRace::noProtocolReachesTheTarget()
{
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 0, 3000, 0.7), ended("easgd", 1, 0, 1000, 0.75)});
    QCOMPARE(race.headline(), std::string("No run held the target accuracy of 80 % for two consecutive evaluations."));
    QVERIFY(race.containsSentence("All runs missed the target: the time limit stopped them."));
    QVERIFY(race.verdict.time.order.empty());
    QVERIFY(race.verdict.traffic.order.empty());
    QVERIFY(race.containsSentence("Final accuracy: from 75 % for " + kServer + " to 70 % for " + kGossip + "."));
    const RaceAnalysis none = analyzeRuns({"gosgd", "easgd"}, {});
    QCOMPARE(none.headline(), std::string("No run has finished yet."));
    QVERIFY(raceVerdict(Scenario(), {}, false).headline.str().empty());
    TrialResult diverged = ended("gosgd", 1, 0, 3000, 0.1);
    diverged.outcome = RunState::failed;
    QCOMPARE(analyzeRuns({"gosgd"}, {diverged}).headline(),
             std::string("There is no verdict: each candidate diverged or did not learn."));
}

void TestRace::withoutATargetTheMostAccurateIsNamed()
{
    Scenario scenario;
    scenario.evaluation.goal = 0.0;
    scenario.stop.epochs = 3.0;
    const auto gossip = seedsOf("gosgd", {0, 0, 0}, 0, 0.85);
    const RaceAnalysis race = analyzeArms({seedsOf("easgd", {0, 0, 0}, 0, 0.65), gossip}, scenario);
    QCOMPARE(race.verdict.quality.order, (Names{"gosgd", "easgd"}));
    QCOMPARE(race.headline(), "Final accuracy: " + kGossip + " is best, with 85 % ± 0 %.");
    QCOMPARE(race.verdict.details.size(), std::size_t(1));
    QCOMPARE(race.verdict.notes.size(), std::size_t(2));  // The learning rates were not tuned, and how to tune them.
    QVERIFY(raceProgress({"gosgd"}, gossip, false).front().state == RaceProgress::State::finished);
}

void TestRace::tuningChoosesOnValidationDataAndLosersDoNotCount()
{
    Scenario scenario;
    scenario.protocolOverrides["easgd"]["learning_rate"] = 0.7;
    ExperimentPlan plan =
        *planComparison({.scenario = scenario, .protocols = {"gosgd", "easgd", "isolated"}, .tunesLearningRate = true});
    QCOMPARE(plan.learningRates, (std::vector{0.1, 0.03, 0.3}));
    QCOMPARE(plan.seeds, (std::vector<std::uint64_t>{1, 2, 3}));
    QCOMPARE(plan.totalRuns, std::size_t(15));
    QCOMPARE(plan.runs[1].name, std::string("easgd-1-lr0.1"));
    QCOMPARE(trialScenario(plan, plan.runs[1])->training.learningRate, 0.1);
    QCOMPARE(plan.firstScenario.dataset.split.validationShare, 0.1);

    std::vector<TrialResult> rows;
    for (const double validationScore : {0.6, 0.9, 0.5, 0.8, 0.7, 0.5, 0.7, 0.7, 0.5}) {
        QVERIFY(!sweep::addTunedRound(plan, rows));
        QCOMPARE(chosenTrials(plan, rows)[0].runs, std::vector<std::size_t>{0});
        // The test score points the other way.
        rows.push_back(ended(plan.runs[rows.size()].protocol, 1, 0, 0, 1.0 - validationScore));
        rows.back().run = rows.size() - 1;
        rows.back().validationScore = validationScore;
    }
    rows[1].outcome = RunState::failed;
    const RaceResult race = raceResult(plan, rows);
    QVERIFY(!race.isComplete);
    QCOMPARE(race.standings[0].runs, 1);
    QCOMPARE(race.standings[0].accuracy->mean, 1.0 - 0.8);
    QCOMPARE(race.standings[0].settings.at(0).value, std::string("0.03"));
    QCOMPARE(race.standings[1].diverged, 0);
    QVERIFY(sweep::addTunedRound(plan, rows));
    QCOMPARE(plan.runs.size(), plan.totalRuns);
    QCOMPARE(plan.runs[9].name, std::string("gosgd-2-lr0.03"));
    QCOMPARE(plan.runs[10].name, std::string("easgd-2-lr0.03"));
    QCOMPARE(plan.runs[14].name, std::string("isolated-3-lr0.1"));
    QCOMPARE(chosenTrials(plan, rows)[1].runs, (std::vector<std::size_t>{4, 10, 13}));
    QVERIFY(!sweep::addTunedRound(plan, rows));
}

void TestRace::anInterruptedRaceComparesEqualSeeds()
{
    TrialResult stopped = ended("easgd", 2, 11, 10, 0.8);
    stopped.outcome = RunState::stopped;
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 30, 0.8), ended("easgd", 1, 20, 10, 0.8),
                                         ended("gosgd", 2, 40, 30, 0.8), stopped});
    QVERIFY(race.standings[0].runs == 1);
    QVERIFY(race.standings[1].runs == 1);
    QCOMPARE(race.headline(), "Time to target (80 %): from 10.0 s for " + kGossip + " to 20.0 s for " + kServer + ".");
}

void TestRace::thereIsNoWinnerUntilEveryProtocolHasRun()
{
    TrialResult stopped = ended("isolated", 1, 5, 0, 0.8);
    stopped.outcome = RunState::stopped;
    const RaceAnalysis race = analyzeRuns({"gosgd", "isolated"}, {ended("gosgd", 1, 10, 30, 0.8), stopped});
    QCOMPARE(race.headline(), std::string("Nothing is decided yet: only 1 of 2 protocols have finished a run."));
    QVERIFY(race.verdict.time.order.empty());
    QVERIFY(race.verdict.details.empty());
}

void TestRace::timesWithinOneEvaluationIntervalAreATie()
{
    // Evaluations are 2 s apart, in which each protocol sends a fiftieth of its traffic.
    const auto first = seedsOf("gosgd", {10, 10, 10}, 990);
    const RaceAnalysis race = analyzeArms({first, seedsOf("easgd", {12, 12, 12}, 1000)});
    QCOMPARE(race.verdict.time.tiedWithFirst, (Names{"easgd"}));
    QCOMPARE(race.verdict.traffic.tiedWithFirst, (Names{"easgd"}));
    QVERIFY(race.verdict.details.front().str().ends_with("is within one evaluation interval."));
    const RaceAnalysis apart = analyzeArms({first, seedsOf("easgd", {14, 14, 14}, 1100)});
    QVERIFY(apart.verdict.time.hasWinner);
    QVERIFY(apart.verdict.traffic.hasWinner);
}

void TestRace::centralizedTrainingHasTrafficAndTrainingAloneHasNone()
{
    const RaceAnalysis race =
        analyzeArms({seedsOf("gosgd", {10}, 2000), seedsOf("isolated", {20}, 0), seedsOf("pooled", {20}, 500)});
    QCOMPARE(race.verdict.traffic.order, (Names{"pooled", "gosgd"}));
}

void TestRace::reasonsComeFromWaitingAndBusyLinks()
{
    auto waits = seedsOf("allreduce", {40, 40, 40});
    auto busy = seedsOf("easgd", {30, 30, 30});
    auto winner = seedsOf("gosgd", {10, 10, 10});
    for (std::size_t i = 0; i < 3; ++i) {
        waits[i].waitedShare = 0.6;
        busy[i].bottleneckShare = 0.97;
        winner[i].waitedShare = 0.01;
    }
    const RaceAnalysis race = analyzeArms({winner, busy, waits});
    QVERIFY(race.containsSentence("All-reduce SGD spent 60 % of its time waiting for other workers; GoSGD spent 1 %."));
    QVERIFY(race.containsSentence("With EASGD the server's link was in use for 97 % of the time."));
    for (TrialResult& run : winner) {
        run.waitedShare = 0.5;
    }
    QVERIFY(std::ranges::none_of(analyzeArms({winner, waits}).verdict.details, [](const LocalizedText& each) {
        return each.str().find("waiting") != std::string::npos;
    }));
}

void TestRace::divergedOrStoppedRunsHaveNoMetrics()
{
    TrialResult diverged = ended("easgd", 1, 5, 100, 0.1);
    diverged.outcome = RunState::failed;
    diverged.timeToTargetS = diverged.score = std::nullopt;
    TrialResult wild = ended("gosgd", 3, 20, 100, 0.8);
    // The parameters are close to overflowing.
    wild.consensusDistance = std::numeric_limits<double>::quiet_NaN();
    TrialResult stopped = ended("gosgd", 2, 5, 100, 0.9);
    stopped.outcome = RunState::stopped;
    TrialResult queued = ended("easgd", 2, 5, 100, 0.9);
    queued.state = TrialResult::State::queued;
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 100, 0.8), diverged, stopped, queued, wild});
    QCOMPARE(race.standings[0].runs, 2);
    QVERIFY(!race.standings[0].consensusDistance);
    QCOMPARE(race.standings[1].runs, 1);
    QVERIFY(!race.standings[1].accuracy);
    QCOMPARE(race.verdict.quality.order, (Names{"gosgd"}));
}

void TestRace::duringAPartitionAccuracyIsAveragedOverIslands()
{
    Record record;
    QVERIFY(!attainableAccuracy(record, Metric::accuracy));
    record.metrics.testAccuracy = 0.9;
    QCOMPARE(*attainableAccuracy(record, Metric::accuracy), 0.9);
    QVERIFY(!attainableAccuracy(record, Metric::balancedAccuracy));
    record.metrics.balancedAccuracy = 0.7;
    QCOMPARE(*attainableAccuracy(record, Metric::balancedAccuracy), 0.7);
    record.averagedModelAttainable = false;
    record.groups = {{1.0, "A", {0, 1, 2}, 0.6, 0.4}, {1.0, "B", {3}, 0.2, 0.0}};
    QCOMPARE(*attainableAccuracy(record, Metric::accuracy), 0.5);  // (3 · 0.6 + 0.2) / 4
    QVERIFY(qFuzzyCompare(*attainableAccuracy(record, Metric::balancedAccuracy), 0.3));
}

void TestRace::standingsAreATableOfTheirOwn()
{
    const auto standings =
        raceStandings({"gosgd", "isolated"}, {ended("gosgd", 1, 10.0, 1000, 0.5), ended("gosgd", 2, 20.0, 3000, 0.75),
                                              ended("isolated", 1, 0.0, 0, 0.25)});
    const QStringList rows = QString::fromStdString(standingsCsv(standings)).split(QLatin1Char('\n'));
    QCOMPARE(rows.size(), 4);  // The last line ends with a newline.
    QVERIFY2(rows[0].startsWith(QStringLiteral("protocol,runs,reached,time_to_target_s_mean,time_to_target_s_min,"
                                               "time_to_target_s_max,bytes_to_target_mean,")),
             qPrintable(rows[0]));
    QVERIFY2(rows[1].startsWith(QStringLiteral("gosgd,2,2,15,10,20,2000,1000,3000,")), qPrintable(rows[1]));
    QVERIFY2(rows[2].startsWith(QStringLiteral("isolated,1,0,,,,,,,")), qPrintable(rows[2]));
    QCOMPARE(rows[1].count(QLatin1Char(',')), rows[0].count(QLatin1Char(',')));
}

void TestRace::shippedScenariosCanBeRacedWithEveryProtocol()
{
    const QDir folder(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios"));
    int races = 0;
    for (const QString& name : folder.entryList({QStringLiteral("*.json")})) {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const Result<Scenario> scenario = parseScenario(file.readAll().toStdString());
        QVERIFY2(scenario, qPrintable(name));
        for (const ProtocolInfo& protocol : protocols()) {
            if (scenario->workload == Workload::training) {
                const Result<ExperimentPlan> own = planComparison({.scenario = *scenario, .protocols = {protocol.id}});
                QVERIFY2(own,
                         own ? ""
                             : qPrintable(name + QStringLiteral(": ") + QString::fromStdString(own.error().str())));
                ++races;
            }
        }
    }
    QVERIFY(races >= 10 * int(protocols().size()));
}

QTEST_GUILESS_MAIN(TestRace)

}  // namespace test_race

#include "test_race.moc"
