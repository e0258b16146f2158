// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what the guided demo tells its audience, on the simulated clock. Every accuracy is the mean over the models
// that the running workers hold.
#include "datasets/catalog/catalog.h"
#include "engine/experiment/demo.h"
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

constexpr double kGoal = 0.9;
constexpr int kFactoryB = 1;
constexpr int kFactoryC = 2;

/// Returns \p fault, scheduled for the given period.
Fault during(Fault fault, double fromS, double toS)
{
    fault.atS = fromS;
    fault.forS = toS - fromS;
    return fault;
}

Fault gossipWith(double probability)
{
    Fault fault = test::faultOf(FaultKind::probability);
    fault.probability = probability;
    return fault;
}

Fault disconnectB()
{
    Fault fault = test::faultOf(FaultKind::partition);
    fault.groups = {{kFactoryB}};
    return fault;
}

Fault crashC()
{
    return test::faultOf(FaultKind::crash, {kFactoryC});
}

class TestDemoStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios/%1.json").arg(kDemoScenario));
        QVERIFY(file.open(QIODevice::ReadOnly));
        // The jitter keeps the workers out of step, as they are in real time.
        const auto scenario = parseScenario(file.readAll().toStdString(),
                                            {"clock=simulated", "workers.step_jitter=0.1", "evaluation.every_s=2"});
        QVERIFY(scenario);
        m_scenario = *scenario;
        const auto data = datasets::load(m_scenario.dataset);
        QVERIFY(data);
        m_data = *data;
        m_aloneS = double(kDemoAloneSteps) / m_scenario.workers.count * m_scenario.workers.stepMs / 1000.0;
    }

    void togetherTheyLearnMoreAndRecoverFromFaults_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= test::seeds(20); ++seed) {
            QTest::addRow("seed %d", seed) << seed;
        }
    }

    void togetherTheyLearnMoreAndRecoverFromFaults()
    {
        QFETCH(int, seed);
        playDemo(seed, {during(disconnectB(), 54, 66), during(crashC(), 58, 66)}, 82);
        const auto alone = accuracyBetween(m_aloneS - 4, m_aloneS);
        const auto together = accuracyBetween(m_aloneS + 30, 54);
        QVERIFY(alone.max - alone.min < 0.05);
        QVERIFY(together.min > alone.max + 0.25);
        QVERIFY(together.min > kGoal);
        QVERIFY(accuracyBetween(76, 82).min > kGoal);
    }

    /// Too much weight decay shrinks the weights until the training oscillates, which takes minutes to show.
    void theyStayThereForFiveMinutes()
    {
        playDemo(2, {}, m_aloneS + 330);
        QVERIFY(accuracyBetween(m_aloneS + 30, m_aloneS + 330).min > 0.97);
    }

    void theyRecoverFromFaultsOfFiveMinutes()
    {
        playDemo(1, {during(disconnectB(), 40, 350), during(crashC(), 50, 350)}, 400);
        QVERIFY(accuracyBetween(70, 350).max < 0.75);
        QVERIFY(accuracyBetween(390, 400).min > kGoal);
    }

    void everyKnobLowersTheAccuracyForAWhile()
    {
        Fault loss = test::faultOf(FaultKind::network);
        loss.loss = 0.95;
        for (const Fault& knob : {gossipWith(0.02), loss, disconnectB(), crashC()}) {
            Scenario scenario = m_scenario;
            scenario.faults = {during(knob, 34, 46)};
            play(scenario, 60);
            const double before = accuracyBetween(30, 34).min;
            QVERIFY(before > kGoal);
            QVERIFY(accuracyBetween(34, 46).min < before - 0.1);
            QVERIFY(accuracyBetween(54, 60).min > kGoal);
        }
    }

private:
    void play(Scenario scenario, double seconds)
    {
        scenario.stop.seconds = seconds;
        const auto run = Run::start(scenario, m_data, {.folder = {}, .threads = 1});
        QVERIFY2(run, run ? "" : run.error().str().c_str());
        (*run)->wait();
        (*run)->drain(m_update);
    }

    /// Lets the factories train alone and then together, with \p faults.
    void playDemo(int seed, const std::vector<Fault>& faults, double seconds)
    {
        Scenario scenario = demoScenario(m_scenario);
        scenario.seed = std::uint64_t(seed);
        scenario.faults = {during(gossipWith(m_scenario.protocol.parameters.at("probability")), m_aloneS, seconds)};
        scenario.faults.insert(scenario.faults.end(), faults.begin(), faults.end());
        play(scenario, seconds);
    }

    /// Returns the range of the latest run's accuracy in a period, or zeros if it was not evaluated then.
    [[nodiscard]] std::ranges::minmax_result<double> accuracyBetween(double fromS, double toS) const
    {
        std::vector<double> accuracies;
        for (const Record& record : m_update.delta.records) {
            if (record.metrics.testAccuracy && record.metrics.timeS >= fromS && record.metrics.timeS <= toS) {
                accuracies.push_back(*record.metrics.testAccuracy);
            }
        }
        return accuracies.empty() ? std::ranges::minmax_result<double>{} : std::ranges::minmax(accuracies);
    }

    Scenario m_scenario;
    DatasetPtr m_data;
    double m_aloneS = 0.0;
    RunUpdate m_update;
};

QTEST_GUILESS_MAIN(TestDemoStory)

}  // namespace test_demo_story

#include "test_demo_story.moc"
