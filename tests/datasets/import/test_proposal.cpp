// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the scenario that is proposed for a user dataset: the first run should be good, and a second one identical.
#include "datasets/import/proposal.h"

#include <gossip/scenario/parser.h>

#include <QTest>

#include <cmath>

using namespace gossip;

class TestProposal : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theProposedScenarioIsReproducible();
    void smallDatasetsGetMoreEpochs_data();
    void smallDatasetsGetMoreEpochs();
};

namespace {

Scenario proposed(std::size_t samples, const Scenario& base = {})
{
    Dataset data;
    data.id = "ours";
    data.classNames = {"dent", "good"};
    for (std::size_t i = 0; i < samples; ++i) {
        data.train.labels.push_back(std::uint16_t(i % 2));
    }
    datasets::ImportReport report;
    report.classes = {{"dent", samples / 2, 0, 0}, {"good", samples / 2, 0, 0}};
    return datasets::proposeScenario(base, report, data);
}

}  // namespace

void TestProposal::theProposedScenarioIsReproducible()
{
    Scenario live;  // Stands for the scenario that is open when a folder is dropped.
    live.clock = Clock::live;
    live.workers.stepMs = 30.0;
    const Scenario scenario = proposed(1000, live);
    QVERIFY(checkScenario(scenario));
    QVERIFY(scenario.clock == Clock::simulated);
    QVERIFY(!scenario.workers.measureStep);
    QVERIFY(scenario.training.schedule.kind == Schedule::cosine);
}

void TestProposal::smallDatasetsGetMoreEpochs_data()
{
    QTest::addColumn<int>("samples");
    QTest::addColumn<double>("epochs");
    QTest::newRow("tiny") << 40 << 100.0;
    QTest::newRow("small") << 3000 << 40.0;
    QTest::newRow("large") << 60000 << 10.0;
}

void TestProposal::smallDatasetsGetMoreEpochs()
{
    QFETCH(int, samples);
    QFETCH(double, epochs);
    const Scenario scenario = proposed(std::size_t(samples));
    QCOMPARE(scenario.stop.epochs, epochs);
    const double steps = epochs * samples / (scenario.training.batch * scenario.workers.count);
    const double evaluations = steps * scenario.workers.stepMs / 1000.0 / scenario.evaluation.everyS;
    QVERIFY2(evaluations >= 10.0, qPrintable(QString::number(evaluations)));
}

QTEST_APPLESS_MAIN(TestProposal)
#include "test_proposal.moc"
