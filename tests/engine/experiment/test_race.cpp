// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/race_lanes.h"

#include <gossip/core/format.h>
#include <gossip/experiment/race.h>
#include <gossip/experiment/race_conditions.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/parser.h>

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>
#include <limits>

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns a finished run that reached the target accuracy at \p timeS (0 for never) after \p bytes and ended at
/// \p accuracy.
RaceRun ended(const std::string& protocol, std::uint64_t seed, double timeS, std::uint64_t bytes, double accuracy)
{
    RaceRun raceRun;
    raceRun.protocol = protocol;
    raceRun.seed = seed;
    raceRun.state = RaceRun::State::ended;
    raceRun.outcome = RunState::finished;
    raceRun.timeS = 100.0;
    RacePoint point;
    point.timeS = timeS;
    point.bytes = bytes;
    if (timeS > 0.0) {
        raceRun.target = point;
    }
    point.accuracy = accuracy;
    raceRun.curve = {point};
    return raceRun;
}

struct RaceAnalysis {
    std::vector<RaceStanding> standings;
    RaceVerdict verdict;
    [[nodiscard]] std::string headline() const { return verdict.headline.str(); }
    [[nodiscard]] bool containsSentence(const std::string& sentence) const
    {
        for (const auto* part : {&verdict.reasons, &verdict.tradeOffs, &verdict.otherWinners, &verdict.notes}) {
            if (std::any_of(part->begin(), part->end(), [&](const LocalizedText& m) { return m.str() == sentence; })) {
                return true;
            }
        }
        return false;
    }
};

RaceAnalysis analyzeRuns(const std::vector<std::string>& protocols, const std::vector<RaceRun>& raceRuns,
                         const Scenario& scenario = {})
{
    RaceAnalysis all;
    all.standings = raceStandings(protocols, raceRuns);
    all.verdict = raceVerdict(scenario, all.standings);
    return all;
}

using Names = std::vector<std::string>;
using RaceRunState = RaceRun::State;

}  // namespace

/// Tests how the standings and the verdict of a race are computed from given runs.
class TestRace : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void progressGrowsUntilTheTargetIsReached();
    void withSeveralSeedsProgressNeverShrinks();
    void defaultConditionsHaveOneStragglerAndOrdinaryLinks();
    void aSpreadCoversAllSeeds();
    void aClearWinnerIsNamedWithWhatItLost();
    void overlappingRangesHaveNoClearWinner();
    void theHeadlineReportsWhenGossipLoses();
    void notReachedIsWorseThanAnyTime();
    void aMissedTargetSuggestsMoreEpochs();
    void anUnreachableTargetDoesNotSuggestMoreEpochs();
    void localModelsHaveTheirOwnMetric();
    void noProtocolReachesTheTarget();
    void withoutATargetTheMostAccurateIsNamed();
    void aBudgetInStepsIsKept();
    void anInterruptedRaceComparesEqualSeeds();
    void thereIsNoWinnerUntilEveryProtocolHasRun();
    void equalTimesAreATie();
    void reasonsComeFromWaitingAndBusyLinks();
    void divergedOrStoppedRunsHaveNoMetrics();
    void duringAPartitionAccuracyIsAveragedOverIslands();
    void standingsAreATableOfTheirOwn();
    void runsThatEndedEarlyAreDone();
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
    QVERIFY(later.waitedShare == 0.25);
    QVERIFY(later.bytes == 12'000'000);
    QCOMPARE(later.accuracy, std::optional(0.7));  // This is the latest accuracy, not that at the target.
    QCOMPARE(later.localAccuracy, std::optional(0.6));
    QVERIFY(progressOf({laneOf("gosgd", RaceRunState::ended, 40.0)}).state == RaceProgress::State::missed);
}

void TestRace::withSeveralSeedsProgressNeverShrinks()
{
    std::vector<RaceRun> raceRuns = {laneOf("gosgd", RaceRunState::ended, 30.0, 12.0),
                                     laneOf("gosgd", RaceRunState::queued, 0.0)};
    QCOMPARE(progressOf(raceRuns).seconds, 12.0);
    raceRuns[1] = laneOf("gosgd", RaceRunState::running, 2.0);
    QCOMPARE(progressOf(raceRuns).seconds, 12.0);
    raceRuns[1] = laneOf("gosgd", RaceRunState::running, 20.0, 16.0);
    const RaceProgress both = progressOf(raceRuns);
    QVERIFY(both.seconds == 14.0);
    QVERIFY(both.minS == 12.0);
    QVERIFY(both.maxS == 16.0);
    QVERIFY(both.reached == 2);
    QVERIFY(both.seeds == 2);
    raceRuns[1] = laneOf("gosgd", RaceRunState::ended, 40.0);
    const RaceProgress half = progressOf(raceRuns);
    QVERIFY(half.state == RaceProgress::State::reached);
    QVERIFY(half.seconds == 12.0);
    QVERIFY(half.reached == 1);
    QVERIFY(half.seeds == 2);
}

void TestRace::defaultConditionsHaveOneStragglerAndOrdinaryLinks()
{
    Scenario scenario;
    scenario.clock = Clock::live;
    scenario.workers.count = 4;
    scenario.stop.epochs = 20.0;
    const Scenario race = withDefaultRaceConditions(scenario);
    QCOMPARE(race.clock, Clock::simulated);
    QCOMPARE(race.workers.speed, (std::vector<double>{1.0, 1.0, 1.0, 0.25}));
    QVERIFY(race.network.bandwidthMbps == 100.0);
    QVERIFY(race.network.latencyMs == 20.0);
    QCOMPARE(race.stop.epochs, 8.0);
    QVERIFY(checkScenario(race));
    QCOMPARE(defaultRaceProtocols(scenario), (Names{"gosgd", "easgd", "allreduce", "isolated"}));
    scenario.protocol.id = "gosgd-rr";
    QCOMPARE(defaultRaceProtocols(scenario), (Names{"gosgd-rr", "gosgd", "easgd", "allreduce", "isolated"}));
    scenario.protocol.id = "easgd";
    QCOMPARE(defaultRaceProtocols(scenario), (Names{"gosgd", "easgd", "allreduce", "isolated"}));
}

void TestRace::aSpreadCoversAllSeeds()
{
    const RaceAnalysis race = analyzeRuns(
        {"gosgd"}, {ended("gosgd", 1, 10, 100, 0.8), ended("gosgd", 2, 13, 100, 0.8), ended("gosgd", 3, 10, 100, 0.8)});
    const SeedStats& time = *race.standings[0].timeToTargetS;
    QCOMPARE(time.count, 3);
    QCOMPARE(time.mean, 11.0);
    QCOMPARE(time.minimum, 10.0);
    QCOMPARE(time.maximum, 13.0);
    QCOMPARE(time.maxDeviation(), 2.0);
    QCOMPARE(race.standings[0].accuracy->maxDeviation(), 0.0);  // All values equal the mean.
    QCOMPARE(race.headline(), std::string("Only Gossip (GoSGD) reached 80 %, after 11.0 s."));
}

void TestRace::aClearWinnerIsNamedWithWhatItLost()
{
    const RaceAnalysis race =
        analyzeRuns({"easgd", "gosgd"}, {ended("gosgd", 1, 10, 3000000, 0.81), ended("gosgd", 2, 12, 3000000, 0.82),
                                         ended("easgd", 1, 20, 1000000, 0.84), ended("easgd", 2, 24, 1000000, 0.85)});
    QCOMPARE(race.verdict.time.order, (Names{"gosgd", "easgd"}));
    QVERIFY(race.verdict.time.tiedWithFirst.empty());
    QCOMPARE(race.headline(), std::string("Gossip (GoSGD) was the fastest: 80 % after 11.0 s, 2 times as fast as "
                                          "Elastic server (EASGD), with 3 times its traffic."));
    QVERIFY(race.containsSentence("For that Gossip (GoSGD) sent 3.0 MB, 3 times as much as Elastic server (EASGD)."));
    QVERIFY(race.containsSentence("Gossip (GoSGD) ends at 81.5 %, 3.0 points below Elastic server (EASGD)."));
    QVERIFY(race.containsSentence("Least traffic until then: Elastic server (EASGD) with 1.0 MB."));
    QVERIFY(race.containsSentence("Best final accuracy: Elastic server (EASGD) with 84.5 %."));
    const RaceAnalysis best =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 1000, 0.9), ended("easgd", 1, 20, 2000, 0.8)});
    QVERIFY(best.headline().ends_with("with 1/2 of its traffic."));
    QVERIFY(best.containsSentence("Gossip (GoSGD) lost neither in traffic nor in final accuracy."));
    QVERIFY(best.containsSentence("One seed only: what others would give is not known."));
}

void TestRace::overlappingRangesHaveNoClearWinner()
{
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd", "allreduce"},
                    {ended("gosgd", 1, 10, 3000, 0.80), ended("gosgd", 2, 16, 3000, 0.84),
                     ended("easgd", 1, 15, 1000, 0.83), ended("easgd", 2, 17, 1000, 0.85),
                     ended("allreduce", 1, 30, 3000, 0.86), ended("allreduce", 2, 31, 3000, 0.88)});
    QCOMPARE(race.verdict.time.order, (Names{"gosgd", "easgd", "allreduce"}));
    QCOMPARE(race.verdict.time.tiedWithFirst, (Names{"easgd"}));
    QCOMPARE(race.headline(), std::string("Gossip (GoSGD) was the fastest on average, 80 % after 13.0 s, but the "
                                          "difference to Elastic server (EASGD) (16.0 s) is "
                                          "within the spread of the seeds."));
    QVERIFY(race.verdict.quality.tiedWithFirst.empty());  // All-reduce's worst seed beats all other runs.
    const RaceAnalysis once = analyzeRuns(
        {"gosgd", "easgd"}, {ended("gosgd", 1, 10, 30, 0.8), ended("gosgd", 2, 16, 30, 0.8),
                             ended("easgd", 1, 12, 10, 0.8), ended("easgd", 2, 0, 0, 0.79)});  // Missed the target.
    QCOMPARE(once.headline(), std::string("Gossip (GoSGD) got to 80 % with more seeds than anybody, after 13.0 s; "
                                          "Elastic server (EASGD) with 1 of 2, after 12.0 s."));
    QCOMPARE(race.verdict.quality.order.front(), std::string("allreduce"));
    QVERIFY(!race.containsSentence("Gossip (GoSGD) lost neither in traffic nor in final accuracy."));
    const RaceAnalysis close =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 10, 0.80), ended("gosgd", 2, 11, 10, 0.84),
                                         ended("easgd", 1, 20, 20, 0.83), ended("easgd", 2, 21, 20, 0.85)});
    QCOMPARE(close.verdict.quality.tiedWithFirst, (Names{"gosgd"}));
    QVERIFY(close.containsSentence(
        "Gossip (GoSGD) lost neither in traffic nor in final accuracy."));  // A tie is not a loss.
    QVERIFY(close.containsSentence(
        "Best final accuracy: Elastic server (EASGD) with 84 %, but Gossip (GoSGD) (82 %) is within the "
        "spread of the seeds."));
    const RaceAnalysis three = analyzeRuns({"gosgd", "easgd", "downpour"},
                                           {ended("gosgd", 1, 10, 10, 0.8), ended("gosgd", 2, 30, 10, 0.8),
                                            ended("easgd", 1, 21, 20, 0.8), ended("easgd", 2, 23, 20, 0.8),
                                            ended("downpour", 1, 25, 20, 0.8), ended("downpour", 2, 26, 20, 0.8)});
    QCOMPARE(three.verdict.time.tiedWithFirst, (Names{"easgd", "downpour"}));
    QVERIFY(
        three.headline().find(
            "but the differences to 2 others, first of all Elastic server (EASGD) (22.0 s), are within the spread") !=
        std::string::npos);
    for (const LocalizedText& sentence : once.verdict.otherWinners) {  // One EASGD seed missed the target.
        QVERIFY(!sentence.str().starts_with("Least traffic"));
    }
}

void TestRace::theHeadlineReportsWhenGossipLoses()
{
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 3000, 0.8), ended("easgd", 1, 9, 1000, 0.8)});
    QCOMPARE(race.headline(), std::string("Gossip was not the fastest: Elastic server (EASGD) reached 80 % after 9.00 "
                                          "s, the best gossip, Gossip (GoSGD), after 10.0 s."));
    const RaceAnalysis never =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 0, 3000, 0.7), ended("easgd", 1, 9, 1000, 0.8)});
    QCOMPARE(never.headline(),
             std::string("Gossip did not get there: Elastic server (EASGD) reached 80 % after 9.00 s, no gossip did."));
    const RaceAnalysis without =
        analyzeRuns({"allreduce", "easgd"}, {ended("allreduce", 1, 10, 3000, 0.8), ended("easgd", 1, 5, 1500, 0.8)});
    QCOMPARE(without.headline(), std::string("Elastic server (EASGD) was the fastest: 80 % after 5.00 s, 2 times as "
                                             "fast as All in step (all-reduce), with 1/2 of its traffic."));
}

void TestRace::notReachedIsWorseThanAnyTime()
{
    // A protocol that is fast with two seeds but misses the target with the third ranks behind one that always reaches
    // it, and its range is unbounded.
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"},
                    {ended("gosgd", 1, 5, 30, 0.8), ended("gosgd", 2, 5, 30, 0.8), ended("gosgd", 3, 0, 30, 0.6),
                     ended("easgd", 1, 9, 10, 0.8), ended("easgd", 2, 9, 10, 0.8), ended("easgd", 3, 9, 10, 0.8)});
    QCOMPARE(race.verdict.time.order, (Names{"easgd", "gosgd"}));
    QCOMPARE(race.verdict.time.tiedWithFirst, (Names{"gosgd"}));
    QCOMPARE(race.standings[0].reached, 2);
    QCOMPARE(race.standings[0].runs, 3);
    const RaceAnalysis both =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 5, 30, 0.8), ended("gosgd", 2, 0, 30, 0.6),
                                         ended("easgd", 1, 9, 10, 0.8), ended("easgd", 2, 0, 10, 0.8)});
    QCOMPARE(both.verdict.time.tiedWithFirst, (Names{"easgd"}));
    QVERIFY(both.containsSentence("Gossip (GoSGD) got there with 1 of 2 seeds only."));
}

void TestRace::aMissedTargetSuggestsMoreEpochs()
{
    Scenario scenario;
    scenario.stop.epochs = 2.5;
    const std::string sentence = "Everybody stopped at epoch 2.5: with more epochs, others may reach the goal, too.";
    QVERIFY(analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 0, 30, 0.7), ended("easgd", 1, 9, 10, 0.8)}, scenario)
                .containsSentence(sentence));
    QVERIFY(!analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 5, 30, 0.8), ended("easgd", 1, 9, 10, 0.8)}, scenario)
                 .containsSentence(sentence));
}

void TestRace::anUnreachableTargetDoesNotSuggestMoreEpochs()
{
    Scenario scenario;
    scenario.stop.epochs = 2.5;
    scenario.workers.groups = {{"A", {0, 1, 2, 3}}, {"B", {4, 5, 6, 7}}};
    scenario.dataset.partition.kind = PartitionKind::groups;
    scenario.dataset.partition.classes = {{"A", {0, 1, 2, 3, 4}}, {"B", {5, 6, 7, 8, 9}}};
    const std::string more = "Everybody stopped at epoch 2.5: with more epochs, others may reach the goal, too.";
    const RaceRun alone = ended("isolated", 1, 0, 0, 0.47);
    const RaceAnalysis race = analyzeRuns({"gosgd", "isolated"}, {ended("gosgd", 1, 9, 30, 0.8), alone}, scenario);
    QVERIFY(!race.containsSentence(more));
    QVERIFY(race.containsSentence(
        "No exchange (isolated) cannot reach 80 % however long it learns: a plant alone comes to 50 % at "
        "most."));
    QVERIFY(
        analyzeRuns({"gosgd", "isolated"}, {ended("gosgd", 1, 0, 30, 0.7), alone}, scenario).containsSentence(more));
}

void TestRace::localModelsHaveTheirOwnMetric()
{
    RaceRun raceRun = ended("gosgd", 1, 9, 30, 0.824);
    raceRun.curve.back().workerAccuracyMean = 0.678;
    const RaceAnalysis race = analyzeRuns({"gosgd"}, {raceRun});
    QCOMPARE(race.standings[0].accuracy->mean, 0.824);
    QCOMPARE(race.standings[0].workerAccuracyMean->mean, 0.678);
    RaceRun alone = ended("isolated", 1, 0, 0, 0.1);  // The average of isolated models.
    alone.curve.back().workerAccuracyMean = 0.45;
    RaceRun pooled = ended("pooled", 1, 9, 0, 0.9);
    pooled.curve.back().workerAccuracyMean = 0.9;
    QVERIFY(analyzeRuns({"pooled", "isolated", "gosgd"}, {raceRun, alone, pooled})
                .containsSentence(
                    "On average a machine that learns alone is right on 45 % of the test pictures, with its own "
                    "model; with Gossip (GoSGD) on 67.8 %."));
}

void TestRace::noProtocolReachesTheTarget()
{
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 0, 3000, 0.7), ended("easgd", 1, 0, 1000, 0.75)});
    QCOMPARE(race.headline(), std::string("Nobody reached 80 %. Elastic server (EASGD) came closest, with 75 %."));
    QVERIFY(race.verdict.time.order.empty());
    QVERIFY(race.verdict.traffic.order.empty());
    QVERIFY(race.verdict.tradeOffs.empty());
    const RaceAnalysis none = analyzeRuns({"gosgd", "easgd"}, {});
    QCOMPARE(none.headline(), std::string("No run has come to its end yet."));
    QVERIFY(raceVerdict(Scenario(), {}).headline.str().empty());
    RaceRun diverged = ended("gosgd", 1, 0, 3000, 0.1);
    diverged.outcome = RunState::failed;
    QCOMPARE(analyzeRuns({"gosgd"}, {diverged}).headline(), std::string("Nobody reached 80 %: all runs failed."));
}

void TestRace::withoutATargetTheMostAccurateIsNamed()
{
    Scenario scenario;
    scenario.evaluation.goal = 0.0;
    scenario.stop.epochs = 3.0;
    std::vector<RaceRun> raceRuns = {ended("easgd", 1, 0, 0, 0.6), ended("gosgd", 1, 0, 0, 0.9),
                                     ended("easgd", 2, 0, 0, 0.7), ended("gosgd", 2, 0, 0, 0.8)};
    const auto analyze = [&] { return analyzeRuns({"easgd", "gosgd"}, raceRuns, scenario); };
    const RaceAnalysis clear = analyze();
    QCOMPARE(clear.verdict.quality.order, (Names{"gosgd", "easgd"}));
    QCOMPARE(clear.headline(),
             "Best final accuracy: " + findProtocol("gosgd")->label + " with " + formatCompactPercent(0.85) + ".");
    QVERIFY(clear.verdict.otherWinners.empty());
    QVERIFY(clear.verdict.notes.empty());
    QVERIFY(raceProgress({"gosgd"}, raceRuns, false).front().state == RaceProgress::State::finished);

    raceRuns[2] = ended("easgd", 2, 0, 0, 0.82);
    QVERIFY(analyze().headline().ends_with("is within the spread of the seeds."));
    for (RaceRun& raceRun : raceRuns) {
        raceRun.outcome = RunState::failed;
    }
    QCOMPARE(analyze().headline(), std::string("All runs failed."));
}

void TestRace::aBudgetInStepsIsKept()
{
    Scenario scenario;
    scenario.stop.steps = 9000;
    const StopSpec stop = withDefaultRaceConditions(scenario).stop;
    QCOMPARE(stop.epochs, 0.0);
    QCOMPARE(stop.steps, std::uint64_t(9000));
}

void TestRace::anInterruptedRaceComparesEqualSeeds()
{
    RaceRun stopped = ended("easgd", 2, 11, 10, 0.8);
    stopped.outcome = RunState::stopped;
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 30, 0.8), ended("easgd", 1, 20, 10, 0.8),
                                         ended("gosgd", 2, 40, 30, 0.8), stopped});
    QVERIFY(race.standings[0].runs == 1);
    QVERIFY(race.standings[1].runs == 1);
    QCOMPARE(race.headline(), std::string("Gossip (GoSGD) was the fastest: 80 % after 10.0 s, 2 times as fast as "
                                          "Elastic server (EASGD), with 3 times its traffic."));
    QVERIFY(race.containsSentence("One seed only: what others would give is not known."));
}

void TestRace::thereIsNoWinnerUntilEveryProtocolHasRun()
{
    RaceRun stopped = ended("isolated", 1, 5, 0, 0.8);
    stopped.outcome = RunState::stopped;
    const RaceAnalysis race = analyzeRuns({"gosgd", "isolated"}, {ended("gosgd", 1, 10, 30, 0.8), stopped});
    QCOMPARE(race.headline(), std::string("Nothing is decided yet: only 1 of 2 protocols came to the end of a run."));
    QVERIFY(race.verdict.time.order.empty());
    QVERIFY(race.verdict.tradeOffs.empty());
    QVERIFY(race.verdict.otherWinners.empty());
}

void TestRace::equalTimesAreATie()
{
    const RaceAnalysis race =
        analyzeRuns({"gosgd", "easgd"}, {ended("gosgd", 1, 10, 0, 0.8), ended("easgd", 1, 10, 0, 0.8)});
    QCOMPARE(race.headline(),
             std::string("Gossip (GoSGD) and Elastic server (EASGD) were equally fast: 80 % after 10.0 s."));
    QCOMPARE(race.verdict.traffic.tiedWithFirst, (Names{"easgd"}));  // No division by zero traffic.
    QVERIFY(race.containsSentence(
        "Least traffic until then: Gossip (GoSGD) with 0 B, but Elastic server (EASGD) (0 B) is within "
        "the spread of the seeds."));
    const RaceAnalysis silent =
        analyzeRuns({"gosgd", "isolated"}, {ended("gosgd", 1, 10, 2000, 0.8), ended("isolated", 1, 20, 0, 0.8)});
    QCOMPARE(
        silent.headline(),
        std::string("Gossip (GoSGD) was the fastest: 80 % after 10.0 s, 2 times as fast as No exchange (isolated)."));
    QVERIFY(silent.containsSentence(
        "Gossip (GoSGD) lost neither in traffic nor in final accuracy."));  // Protocols without traffic do not count.
    QCOMPARE(silent.verdict.traffic.order, (Names{"gosgd"}));
    const RaceAnalysis alone = analyzeRuns({"isolated"}, {ended("isolated", 1, 20, 0, 0.8)});
    QVERIFY(alone.verdict.traffic.order.empty());
}

void TestRace::reasonsComeFromWaitingAndBusyLinks()
{
    RaceRun waits = ended("allreduce", 1, 40, 3000, 0.8);
    waits.waitedS = 60.0;
    RaceRun busy = ended("easgd", 1, 30, 3000, 0.8);
    busy.bottleneckShare = 0.97;
    RaceRun winner = ended("gosgd", 1, 10, 3000, 0.8);
    winner.waitedS = 1.0;
    const RaceAnalysis race = analyzeRuns({"gosgd", "easgd", "allreduce"}, {winner, busy, waits});
    QVERIFY(race.containsSentence(
        "All in step (all-reduce) lost 60 % of its time waiting for others, Gossip (GoSGD) lost 1 %."));
    QVERIFY(race.containsSentence("With Elastic server (EASGD) the server's line was in use for 97 % of the time."));
    winner.waitedS = 50.0;
    QVERIFY(analyzeRuns({"gosgd", "allreduce"}, {winner, waits}).verdict.reasons.empty());
}

void TestRace::divergedOrStoppedRunsHaveNoMetrics()
{
    RaceRun diverged = ended("easgd", 1, 5, 100, 0.1);
    diverged.outcome = RunState::failed;
    diverged.target.reset();
    RaceRun wild = ended("gosgd", 3, 20, 100, 0.8);
    // The parameters are close to overflowing.
    wild.curve.back().consensusDistance = std::numeric_limits<double>::quiet_NaN();
    RaceRun stopped = ended("gosgd", 2, 5, 100, 0.9);
    stopped.outcome = RunState::stopped;
    RaceRun queued = ended("easgd", 2, 5, 100, 0.9);
    queued.state = RaceRun::State::queued;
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

void TestRace::runsThatEndedEarlyAreDone()
{
    RaceRun running;
    running.progress = 0.5;
    RaceRun stopped = ended("gosgd", 1, 1.0, 1, 0.5);  // Reached the target early.
    stopped.progress = 0.1;
    QCOMPARE(raceFractionDone({running, stopped}), 0.75);
    QCOMPARE(raceFractionDone({}), 0.0);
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
                const Result<Scenario> own = raceScenario(*scenario, protocol.id, 2);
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
#include "test_race.moc"
