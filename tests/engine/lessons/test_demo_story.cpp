// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what the guided demo tells its audience, on the simulated clock.
// Labels: long
#include "datasets/catalog/catalog.h"
#include "engine/compare/race.h"
#include "engine/core/json/json_document.h"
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

    void bothSidesRecoverFromTheirFailure()
    {
        for (int seed = 1; seed <= test::seeds(20); ++seed) {
            for (const DemoRun side : kFailingRuns) {
                const auto run = start(scenarioOf(side, seed));
                const Intervention crash = run->scenario().interventions.front();
                const auto accuracyAt = [&](double timeS) {
                    run->runUntil(timeS);
                    return (run->evaluate({0}, {.samples = 400})->accuracy +
                            run->evaluate({2}, {.samples = 400})->accuracy) /
                           2.0;
                };
                const double before = accuracyAt(crash.atS);
                const double meanwhile = accuracyAt(crash.atS + *crash.forS - 0.1);
                const double returned = accuracyAt(run->scenario().stop.seconds);
                qInfo("before %.2f, meanwhile %.2f, returned %.2f", before, meanwhile, returned);
                QVERIFY(meanwhile > before - 0.15);
                QVERIFY(returned > 0.9);
            }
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
        QCOMPARE(demo.protocol.id, "gosgd");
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

    void eachCellHasAProtocolOfItsCampAndTheFastestIsShaded()
    {
        const DemoRaces races = *readDemoRaces();
        QCOMPARE(races.table.rows.size(), kTroubles.size());
        for (const TroubleTable::Row& row : races.table.rows) {
            for (const Camp camp : kCamps) {
                QVERIFY(campOf(row.of(camp)->protocol) == camp);
            }
            const auto timeOf = [](const auto& cell) { return *cell->standing.timeToTargetS; };
            QVERIFY(std::ranges::min(row.cells, {}, timeOf)->isBest);
        }
    }

    void theLiveRacesHaveTheSettingsThatWereMeasured()
    {
        const DemoRaces races = *readDemoRaces();
        const Json rows = Json::parse(test::contentOf(GOSSIP_SOURCE_DIR "/resources/demo/races.json"))["rows"];
        for (std::size_t i = 0; i < races.table.rows.size(); ++i) {
            const TroubleTable::Row& row = races.table.rows[i];
            const auto racers = raceScenarios(races.typicalRaces[i], row.bestRival(Quality::score)->protocol, {});
            QVERIFY(racers);
            for (const Scenario& racer : *racers) {
                const Json& measured = rows[troubleId(row.trouble)][campId(*campOf(racer.protocol.id))]["set"];
                for (const auto& item : measured.items()) {
                    if (!item.key().ends_with(".every_s")) {
                        QVERIFY2(Json::parse(fieldValue(racer, item.key())) == item.value(), item.key().c_str());
                    }
                }
            }
        }
    }

    void theHeadlineFollowsTheMeasurements()
    {
        DemoRaces races = *readDemoRaces();
        for (TroubleTable::Row& row : races.table.rows) {
            row.cells[std::size_t(Camp::gossip)]->isBest = false;
        }
        const report::WhyGossip why = report::whyGossip(races);
        QVERIFY(why.headline.str().starts_with("Gossip needs no server, but loses when nothing goes wrong, on lossy"));
        QCOMPARE(why.table.rows.size(), kTroubles.size() + 1);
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
