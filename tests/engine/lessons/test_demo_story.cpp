// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what the guided demo tells its audience, on the simulated clock.
// Labels: long
#include "datasets/catalog/catalog.h"
#include "engine/compare/race.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/lessons/demo.h"
#include "engine/report/demo_report.h"
#include "engine/run/run.h"
#include "engine/scenario/fields.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"

#include <QTest>

#include <algorithm>

namespace test_demo_story {

using namespace gossip;

class TestDemoStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_scenario = bundled(kDemoScenario);
        const auto data = datasets::load(m_scenario.scenario().dataset);
        QVERIFY(data);
        m_data = *data;
    }

    void togetherTheyMissLess()
    {
        for (int seed = 1; seed <= test::seeds(20); ++seed) {
            const auto alone = start(scenarioOf(DemoRun::alone, seed));
            alone->runUntil(60.0);
            const auto together = start(scenarioOf(DemoRun::together, seed));
            together->runUntil(60.0);
            const DemoOutcome before = *demoOutcome(*alone, m_data);
            const DemoOutcome after = *demoOutcome(*together, m_data);
            qInfo("missed %.3f and %.3f, false alarms %.3f and %.3f", before.missed, after.missed, before.falseAlarms,
                  after.falseAlarms);
            QVERIFY(after.missed < 0.5 * before.missed);
            QVERIFY(before.bytesSent == 0);
            QVERIFY(after.bytesSent > 0);

            // The run's own last evaluation is a second source of the answers.
            QCOMPARE(before.examples.size(), 3U);
            for (const auto& [sample, answer] : before.examples) {
                QCOMPARE(int(answer), alone->wait().final.workers[kDemoShownWorker].exampleAnswers.at(sample));
            }
        }
    }

    void aCutHoldsThemBackUntilItEnds()
    {
        for (int seed = 1; seed <= test::seeds(20); ++seed) {
            const auto broken = start(scenarioOf(DemoRun::broken, seed));
            const Intervention cut = broken->scenario().interventions.front();
            const auto accuracyAt = [&](double timeS, int worker) {
                broken->runUntil(timeS);
                return broken->evaluate({worker}, {.samples = 400})->accuracy;
            };
            const double before = accuracyAt(cut.atS, 0);
            const double others = accuracyAt(cut.atS + *cut.forS - 0.1, 0);
            const double cutOff = accuracyAt(cut.atS + *cut.forS - 0.1, kDemoCutWorker);
            const double returned = accuracyAt(30.0, kDemoCutWorker);
            qInfo("before %.2f, the others %.2f, cut off %.2f, returned %.2f", before, others, cutOff, returned);
            QVERIFY(cutOff < before);
            QVERIFY(others > 0.6);
            QVERIFY(returned > 0.9);
        }
    }

    void theEndingStaysTrueWhenGossipLoses()
    {
        const auto says = [](double missed, double falseAlarms, const char* words) {
            const report::DemoEnding ending =
                report::demoEnding({.missed = 0.4}, {.missed = missed, .falseAlarms = falseAlarms});
            return QString::fromStdString(ending.headline.str() + ending.costs.items.back().name.str()).contains(words);
        };
        QVERIFY(says(0.0, 0.0, "find the defects"));
        QVERIFY(says(0.0, 0.0, "the same as alone"));
        QVERIFY(says(0.2, 0.0, "miss fewer defects."));
        QVERIFY(says(0.0, 0.3, "reject more good parts"));
        QVERIFY(says(0.0, 0.3, "against 0 % alone"));
        QVERIFY(says(0.39, 0.0, "did not help"));
        QVERIFY(says(0.6, 0.0, "did not help"));
    }

    void theDemoAndTheFirstExampleTrainAlike()
    {
        const Scenario example = bundled("lab-factories").scenario();
        const Scenario demo = scenarioOf(DemoRun::together, 1).scenario();
        for (const char* key : {"protocol.id", "protocol.probability", "training.learning_rate", "training.batch",
                                "training.running_average", "model.layers"}) {
            QCOMPARE(fieldValue(demo, key), fieldValue(example, key));
        }
        QVERIFY(demo.training.runningAverage);
        QCOMPARE(readDemoRaces(m_scenario)->withLoss.gossip.protocol, example.protocol.id);
    }

    /// Whether the average helps a rival depends on the split, which the user can change with one click.
    void anExampleGivesTheRunningAverageToItsRivalsToo()
    {
        for (const char* name : {"lab-factories", "three-factories", "lab-unreliable-network", "lab-slow-pc"}) {
            for (const std::string rival : {"allreduce", "local-sgd", "diloco", "easgd", "downpour"}) {
                QVERIFY(bundled(name).with({"protocol.id=" + rival})->scenario().training.runningAverage);
            }
        }
    }

    void theLimitOnSpeedFollowsTheRaces()
    {
        DemoRaces races = *readDemoRaces(m_scenario);
        const auto lastLimit = [&races] {
            const report::Section cons = report::gossipProsAndCons(races).back();
            return QString::fromStdString(std::get<report::Paragraph>(cons.blocks.back()).sentences.back().str());
        };
        for (MeasuredRaces* each : {&races.withLoss, &races.withoutLoss}) {
            each->allReduce.winner = each->localSgd.winner = "gosgd";
        }
        QVERIFY(!lastLimit().contains("needed"));
        races.withoutLoss.allReduce.winner = "allreduce";
        races.withoutLoss.allReduce.curve = {{1.2, 0.9}};
        QVERIFY(lastLimit().contains("0 % packet loss, All-reduce needed 1.2 s"));
        races.withLoss.localSgd.winner = "";
        races.withLoss.localSgd.curve = {{2.0, 0.9}};
        QVERIFY(lastLimit().contains("0.7 % packet loss, Local SGD needed 2.0 s"));
    }

    void theChartAgreesWithTheHeadline()
    {
        const auto races = readDemoRaces(m_scenario);
        for (const MeasuredRaces& each : {races->withLoss, races->withoutLoss}) {
            for (const MeasuredRaces::Rival& rival : {each.allReduce, each.localSgd}) {
                QCOMPARE(rival.curve.back().back(), m_scenario.scenario().effectiveTargetAccuracy());
                if (!rival.winner.empty()) {
                    QCOMPARE(each.gossip.timeToTargetS() < rival.timeToTargetS(), isGossip(rival.winner));
                    QCOMPARE(rival.gossipWon > rival.gossipLost, isGossip(rival.winner));
                }
            }
        }
    }

    void aMeanWithMissesIsShownAsALowerBound()
    {
        MeasuredRaces races = readDemoRaces(m_scenario)->withoutLoss;
        const auto lowerBounds = [&races] {
            const auto isBound = [](const report::Line& line) {
                return line.name.str().find("at least") != std::string::npos;
            };
            return std::ranges::count_if(report::measuredRacesFigure(races).lines, isBound);
        };
        QCOMPARE(lowerBounds(), 0);
        --races.updateGossip.reached;
        QCOMPARE(lowerBounds(), 1);
    }

    void theHeadlineFollowsEachVerdict()
    {
        MeasuredRaces races = readDemoRaces(m_scenario)->withLoss;
        const auto says = [&races](const char* againstAllReduce, const char* againstLocalSgd, const char* ending) {
            races.allReduce.winner = againstAllReduce;
            races.localSgd.winner = againstLocalSgd;
            return report::raceHeadline(races).str().ends_with(ending);
        };
        QVERIFY(says("gosgd", "gosgd", "beats All-reduce and Local SGD."));
        QVERIFY(says("gosgd", "", "beats All-reduce but not Local SGD."));
        QVERIFY(says("", "gosgd", "beats Local SGD but not All-reduce."));
        QVERIFY(says("", "", "does not beat All-reduce or Local SGD."));
        QVERIFY(says("allreduce", "gosgd", "beats Local SGD but loses to All-reduce."));
        QVERIFY(says("", "local-sgd", "is close to All-reduce and loses to Local SGD."));
        QVERIFY(says("allreduce", "local-sgd", "loses to All-reduce and Local SGD."));
        QVERIFY(report::raceHeadline(races).str().starts_with("With 150 ms of latency and 0.7 % packet loss"));
    }

    void theRivalSurvivesACutAsWellAsGossip()
    {
        const MeasuredRaces races = readDemoRaces(m_scenario)->withLoss;
        const auto cut = races.typicalRace.with({R"(faults=[{"kind": "partition", "at_s": 1, "groups": [[1]]}])"});
        const auto race = raceScenarios(*cut, races.allReduce.protocol, m_data);
        QVERIFY(race);
        for (const Scenario& side : *race) {
            const auto run = start(ScenarioDocument(side));
            run->runUntil(25.0);
            QVERIFY(run->evaluate({0}, {.samples = 400})->accuracy > 0.7);  // It knows four of the five classes.
        }
    }

private:
    [[nodiscard]] static ScenarioDocument bundled(const std::string& name)
    {
        const QByteArray json = test::contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/" + name + ".json");
        return test::documentFrom(json.toStdString(), {"clock=simulated"});
    }

    [[nodiscard]] ScenarioDocument scenarioOf(DemoRun run, int seed) const
    {
        return *demoScenario(m_scenario, run)->with({"seed=" + std::to_string(seed)});
    }

    [[nodiscard]] std::unique_ptr<Run> start(const ScenarioDocument& document) const
    {
        Scenario scenario = document.scenario();
        scenario.workers.stepJitter = 0.1;  // This keeps the workers out of step, as they are in real time.
        scenario.evaluation.everyS = 100.0;
        return std::move(*Run::start(scenario, m_data, {.folder = {}, .threads = 1, .horizonS = 0.0}));
    }

    ScenarioDocument m_scenario;
    DatasetPtr m_data;
};

QTEST_GUILESS_MAIN(TestDemoStory)

}  // namespace test_demo_story

#include "test_demo_story.moc"
