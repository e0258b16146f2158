// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what the guided demo tells its audience, on the simulated clock.
#include "datasets/catalog/catalog.h"
#include "engine/experiment/demo.h"
#include "engine/experiment/race.h"
#include "engine/run/run.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/faults.h"
#include "tests/support/seeds.h"

#include <QFile>
#include <QTest>

#include <algorithm>
#include <vector>

namespace test_demo_story {

using namespace gossip;

class TestDemoStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios/%1.json").arg(kDemoScenario));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto scenario = ScenarioDocument::parse(file.readAll().toStdString(), {"clock=simulated"});
        QVERIFY(scenario);
        m_scenario = *scenario;
        const auto data = datasets::load(m_scenario.scenario().dataset);
        QVERIFY(data);
        m_data = *data;
    }

    void togetherTheyMissLessAndOutlastACut()
    {
        for (int seed = 1; seed <= test::seeds(20); ++seed) {
            const auto alone = start(scenarioOf(DemoRun::alone, seed));
            alone->runUntil(15.0);
            const auto together = start(scenarioOf(DemoRun::together, seed));
            together->runUntil(15.0);
            const double missed = demoErrors(*together)->missed;
            const double missedAlone = demoErrors(*alone)->missed;
            const auto accuracyAt = [&](double timeS, int worker) {
                together->runUntil(timeS);
                return together->evaluate({worker}, {.samples = 400})->accuracy;
            };
            const double before = accuracyAt(25.0, 0);
            Fault cut = test::faultOf(FaultKind::partition);
            cut.groups = {{1}};
            cut.forS = 15.0;
            together->post(cut);
            const double drop = before - accuracyAt(40.0, 0);
            const double returned = accuracyAt(46.0, 1);
            qInfo("missed %.3f, alone %.3f, drop %.3f, returned %.3f", missed, missedAlone, drop, returned);
            QVERIFY(missed < 0.5 * missedAlone && drop < 0.05 && returned > 0.9);
        }
    }

    void thePresenterCanTalkForFiveMinutes()
    {
        const auto together = start(scenarioOf(DemoRun::together, 1));
        for (int minute = 1; minute <= 5; ++minute) {
            together->runUntil(60.0 * minute);
            QVERIFY(together->evaluate({minute % 3}, {.samples = 400})->accuracy > 0.95);
        }
    }

    void gossipUsuallyWinsOnTheBadNetwork()
    {
        int wins = 0;
        for (int seed = 1; seed <= test::seeds(20); ++seed) {
            const auto race = raceScenarios(scenarioOf(DemoRun::badRace, seed), kDemoRival, m_data);
            QVERIFY(race);
            std::vector<double> timesS;
            for (Scenario side : *race) {
                side.stop.targetAccuracy = side.evaluation.goal;
                timesS.push_back(
                    (*Run::start(side, m_data, {.folder = {}, .threads = 1}))->wait().timeToTargetS.value_or(30.0));
            }
            qInfo("%.1f s against %.1f s", timesS[0], timesS[1]);
            wins += timesS[0] < timesS[1] ? 1 : 0;
        }
        QVERIFY(2 * wins >= test::seeds(20));
    }

private:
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
