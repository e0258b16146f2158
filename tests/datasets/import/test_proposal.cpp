// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the scenario that is proposed for a user dataset: the first run should be good, and a second one identical.
#include "datasets/import/import.h"
#include "datasets/import/proposal.h"
#include "engine/core/philox.h"
#include "engine/run/run.h"
#include "engine/scenario/parser.h"

#include <QTest>

#include <array>
#include <cmath>
#include <memory>
#include <numbers>

namespace test_proposal {

using namespace gossip;

class TestProposal : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theOpenScenarioDoesNotChangeTheRecipe();
    void theBudgetIsInSteps_data();
    void theBudgetIsInSteps();
    void anEmptyClassIsNoImbalance();
    void theDurationIsNearTheMeasuredOne();
    void sitesWithDifferentDefectsLearnFromEachOther();
};

namespace {

Scenario proposed(std::size_t samples, const Scenario& base = {})
{
    Dataset data;
    data.id = "ours";
    data.classNames = {"dent", "good", "empty"};
    for (std::size_t i = 0; i < samples; ++i) {
        data.train.labels.push_back(std::uint16_t(i % 2));
    }
    datasets::ImportReport report;
    report.classes = {{"dent", samples / 2, 0, 0}, {"good", samples / 2, 0, 0}, {"empty", 0, 0, 0}};
    return datasets::proposeScenario(base, report, data);
}

/// Generates three sites with two classes each. A class is a faint pattern of its own period, under a brightness that
/// varies far more from image to image, as on steel strip.
Dataset faintTextures(int imagesPerClass)
{
    constexpr int kSide = 16;
    constexpr std::array kPeriods = {3.0, 5.0, 9.0};
    Dataset data;
    data.id = "textures";
    data.shape = {1, kSide, kSide};
    data.classNames = {"a", "b", "c", "d", "e", "f"};
    data.groupNames = {"A", "B", "C"};
    RandomStream random(1, RandomPurpose::shuffle, 0);
    for (LabeledSamples* split : {&data.train, &data.test}) {
        for (int image = 0; image < 6 * imagesPerClass; ++image) {
            const int label = image % 6;
            const double brightness = 70.0 + 120.0 * random.uniform();
            const double phase = random.uniform();
            for (int pixel = 0; pixel < kSide * kSide; ++pixel) {
                const int along = label % 2 == 0 ? pixel % kSide : pixel / kSide;
                const double wave = std::sin(2.0 * std::numbers::pi * (along / kPeriods[label / 2] + phase));
                split->pixels.push_back(std::uint8_t(brightness + 15.0 * wave + 10.0 * random.uniform()));
            }
            split->labels.push_back(std::uint16_t(label));
            split->groups.push_back(std::uint16_t(label / 2));
        }
    }
    return data;
}

}  // namespace

void TestProposal::theOpenScenarioDoesNotChangeTheRecipe()
{
    Scenario open;  // Stands for the scenario that is open when a folder is dropped.
    open.clock = Clock::live;
    open.workers.stepMs = 30.0;
    open.protocol.id = "easgd";
    open.stop.targetAccuracy = 0.5;
    const Scenario scenario = proposed(1000, open);
    QVERIFY(checkScenario(scenario));
    QCOMPARE(toJson(scenario), toJson(proposed(1000)));
    QVERIFY(scenario.clock == Clock::simulated);
    QCOMPARE(scenario.effectiveTargetAccuracy(), 0.0);
}

void TestProposal::theBudgetIsInSteps_data()
{
    QTest::addColumn<int>("samples");
    QTest::addColumn<int>("steps");
    QTest::newRow("tiny") << 40 << 3000;
    QTest::newRow("small") << 3000 << 3000;
    QTest::newRow("large") << 60000 << 6000;
}

void TestProposal::theBudgetIsInSteps()
{
    QFETCH(int, samples);
    QFETCH(int, steps);
    const Scenario scenario = proposed(std::size_t(samples));
    QCOMPARE(scenario.workers.count, 3);
    QCOMPARE(scenario.stop.epochs, 0.0);
    QCOMPARE(scenario.stop.steps, std::uint64_t(steps));
    QCOMPARE(scenario.protocol.parameters.at("probability") * steps, 1500.0);  // The traffic stays the same.
}

/// The expected CPU-seconds are the measured ones that study_duration.cpp states.
void TestProposal::theDurationIsNearTheMeasuredOne()
{
    Scenario scenario;
    Dataset data;
    const auto isNear = [&](double measured) {
        const double ratio = datasets::estimateStudyCpuSeconds(scenario, data) / measured;
        return ratio > 0.7 && ratio < 1.3;
    };
    scenario.model.backbone = "dinov2-small";
    scenario.stop.steps = 450;
    data.import.hasGivenTest = false;
    data.groupNames = {"A", "B", "C"};
    data.train.labels.resize(663);
    data.shape = {1, 252, 210};
    QVERIFY(isNear(101.0));

    scenario.model = {};
    scenario.model.id = "piecewise-linear";
    scenario.stop.steps = 3000;
    data.train.values.resize(663);
    QVERIFY(isNear(1.7));
    QCOMPARE(datasets::studyDurationText(scenario, data).str(), std::string("Takes less than a minute"));
    scenario.stop.steps *= 1000;
    QVERIFY(datasets::studyDurationText(scenario, data).str().starts_with("Takes about "));
}

void TestProposal::anEmptyClassIsNoImbalance()
{
    QVERIFY(proposed(1000).evaluation.metric == Metric::accuracy);
}

void TestProposal::sitesWithDifferentDefectsLearnFromEachOther()
{
    const auto data = std::make_shared<const Dataset>(faintTextures(20));
    for (const std::uint64_t seed : {1, 2}) {
        Scenario base;
        base.seed = seed;
        const auto run = Run::start(datasets::proposeScenario(base, {}, *data), data, {});
        QVERIFY2(run, run ? "" : run.error().str().c_str());
        const Summary& summary = (*run)->wait();
        QVERIFY(summary.warnings.empty());
        // A site alone knows a third of the classes, and two sites know two thirds.
        QVERIFY2(summary.evaluation->accuracy > 0.9, qPrintable(QString::number(summary.evaluation->accuracy)));
    }
}

QTEST_APPLESS_MAIN(TestProposal)

}  // namespace test_proposal

#include "test_proposal.moc"
