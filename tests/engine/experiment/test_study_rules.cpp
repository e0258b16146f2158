// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/scorer.h"
#include "engine/experiment/study/verdict.h"

#include <QTemporaryDir>
#include <QtTest>

#include <cmath>
#include <fstream>
#include <random>

namespace test_study_rules {

using namespace gossip;

namespace {

/// Takes the ends of the interval in points.
Estimate between(double low, double high)
{
    return {5, (low + high) / 200.0, ConfidenceInterval{low / 100.0, high / 100.0}};
}

/// Returns a study of two sites with usable models, 100 test defects and no gain in either test.
Study soundStudy()
{
    Study study;
    study.data.sites = {"A", "B"};
    study.data.classes = {"good", "defect"};
    study.data.goodClass = 0;
    study.data.training = {{100, 100}, {100, 100}};
    study.data.test = {100, 100};
    study.seeds = {1, 2, 3, 4, 5};
    study.margin = 0.03;
    study.chanceScore = 0.5;
    for (StudyArmResult& arm : study.arms) {
        arm.own = {between(85, 95), between(5, 15), between(5, 15)};
    }
    study.ownGain = between(-1, 1);
    study.otherGain = between(-1, 1);
    return study;
}

StudyVerdict verdictWith(const Estimate& own, const Estimate& other)
{
    Study study = soundStudy();
    study.ownGain = own;
    study.otherGain = other;
    return study::verdictOf(study);
}

StudyVerdict verdictOfModels(const TestResult& result, const ProductionAssumptions& prices = {})
{
    Study study = soundStudy();
    study.prices = prices;
    for (StudyArmResult& arm : study.arms) {
        arm.own = result;
    }
    return study::verdictOf(study);
}

/// Returns how often each verdict comes out. Scores are normal and in points; the error from the choice of the test
/// samples is the same for all seeds.
std::map<StudyVerdict, double> simulateVerdicts(double gain, double seedDeviation, double testDeviation)
{
    constexpr int kTrials = 4000;
    std::mt19937 random(1);
    std::normal_distribution normal;
    std::map<StudyVerdict, double> shares;
    Study study = soundStudy();
    for (int trial = 0; trial < kTrials; ++trial) {
        const double testError = testDeviation * normal(random);
        SeedValues alone;
        SeedValues together;
        for (const std::uint64_t seed : study.seeds) {
            alone[seed] = (seedDeviation * normal(random) - gain - testError) / 100.0;
            together[seed] = 0.4 * normal(random) / 100.0;
        }
        study.ownGain = pairedDifference(together, alone, std::pow(testDeviation / 100.0, 2.0));
        shares[study::verdictOf(study)] += 1.0 / kTrials;
    }
    return shares;
}

}  // namespace

/// Tests the parts of a study that need no training.
class TestStudyRules : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theGainsDecideAmongTheLastFourVerdicts();
    void aloneNeedsEvidence();
    void aModelMustBeatChanceAndTheLimit();
    void aDivergedArmLeavesTheQuestionOpen();
    void moreSamplesAreAskedForOnlyIfTheyHelp();
    void aTrueGainIsFoundAndAFalseOneIsRare();
    void photosOfOnePartCountAsOne();
    void intervalsCoverWhenPartsHaveSeveralPhotos();
    void aLoneModelIsTunedOnItsOwnSite();
    void exampleImagesAreSmallCopiesOfDefects();
};

void TestStudyRules::theGainsDecideAmongTheLastFourVerdicts()
{
    const Estimate none = between(-1, 1);
    const Estimate large = between(20, 40);
    QCOMPARE(verdictWith(between(0.1, 3), none), StudyVerdict::together);
    QCOMPARE(verdictWith(between(0.1, 2.9), none), StudyVerdict::alone);
    QCOMPARE(verdictWith(between(0, 20), none), StudyVerdict::open);
    QCOMPARE(verdictWith(between(0, 20), large), StudyVerdict::togetherIfDefectsSpread);
    QCOMPARE(verdictWith(between(-9, -2.9), large), StudyVerdict::togetherIfDefectsSpread);
    QCOMPARE(verdictWith(between(-9, -3.1), large), StudyVerdict::alone);
    QCOMPARE(verdictWith({1, 0.3, {}}, {1, 0.3, {}}), StudyVerdict::open);
}

void TestStudyRules::aloneNeedsEvidence()
{
    Study study = soundStudy();
    study.data.test = {1000, 19};
    QCOMPARE(study::verdictOf(study), StudyVerdict::open);
    study.data.test = {1000, 20};
    study.data.training[1][1] = 0;
    QCOMPARE(study::verdictOf(study), StudyVerdict::alone);
    study.otherGain.reset();
    QCOMPARE(study::verdictOf(study), StudyVerdict::open);
    study.data.training[1][1] = 1;
    QCOMPARE(study::verdictOf(study), StudyVerdict::alone);
}

void TestStudyRules::aModelMustBeatChanceAndTheLimit()
{
    const Estimate few = between(1, 5);
    QCOMPARE(verdictOfModels({between(65, 75), between(50, 66), few}), StudyVerdict::notUsable);
    QCOMPARE(verdictOfModels({between(80, 90), few, between(21, 30)}), StudyVerdict::notUsable);
    QCOMPARE(verdictOfModels({between(80, 90), between(19, 40), few}), StudyVerdict::alone);
    // Without a good class, only chance is a limit.
    QCOMPARE(verdictOfModels({between(48, 58)}), StudyVerdict::notUsable);
    QCOMPARE(verdictOfModels({between(55, 65)}), StudyVerdict::alone);

    // Today's cost of 1,200 a year takes the place of the 20 %.
    const ProductionAssumptions prices{10.0, 100.0, 1.0, 1000.0, 100.0, 0.0};
    const Estimate cheap{5, 1300.0, ConfidenceInterval{1100.0, 1500.0}};
    const Estimate dear{5, 1400.0, ConfidenceInterval{1300.0, 1500.0}};
    QCOMPARE(verdictOfModels({between(80, 90), between(25, 35), few, cheap}, prices), StudyVerdict::alone);
    QCOMPARE(verdictOfModels({between(95, 99), few, few, dear}, prices), StudyVerdict::notUsable);
}

void TestStudyRules::aDivergedArmLeavesTheQuestionOpen()
{
    for (const StudyArm arm : {StudyArm::local, StudyArm::gossip}) {
        Study study = soundStudy();
        study.arms[std::size_t(arm)] = StudyArmResult();
        study.arms[std::size_t(arm)].hasDiverged = true;
        study.ownGain = Estimate();
        study.otherGain.reset();
        QCOMPARE(study::verdictOf(study), StudyVerdict::open);
    }
}

void TestStudyRules::moreSamplesAreAskedForOnlyIfTheyHelp()
{
    Study study = soundStudy();
    study.ownGain = between(-5, 15);  // Half of this width takes four times the 100 defects.
    const std::uint64_t more = study::samplesToDecide(study, between(4, 6)).value_or(0);
    QVERIFY(more >= 300 && more <= 301);
    QVERIFY(!study::samplesToDecide(study, between(-4, 14)));
}

void TestStudyRules::aTrueGainIsFoundAndAFalseOneIsRare()
{
    std::map<StudyVerdict, double> ofTenPoints = simulateVerdicts(10.0, 4.0, 0.9);
    QVERIFY(ofTenPoints[StudyVerdict::together] > 0.95 && ofTenPoints[StudyVerdict::alone] < 0.002);
    QVERIFY(simulateVerdicts(0.0, 4.0, 0.9)[StudyVerdict::together] < 0.04);
    QVERIFY(simulateVerdicts(0.0, 1.0, 2.5)[StudyVerdict::together] < 0.04);
    QVERIFY(simulateVerdicts(0.0, 0.5, 0.8)[StudyVerdict::alone] > 0.85);
}

void TestStudyRules::photosOfOnePartCountAsOne()
{
    const auto widthWith = [](std::uint32_t photosPerPart) {
        study::SampleValues errors;
        std::vector<std::uint16_t> classes;
        std::vector<std::uint32_t> parts;
        for (std::uint32_t photo = 0; photo < 20 * photosPerPart; ++photo) {
            parts.push_back(photo / photosPerPart);
            classes.push_back(std::uint16_t(parts.back() % 2));
            errors.emplace_back(parts.back() < 5 ? 1.0 : 0.0);
        }
        const study::Measurement rate = study::meanOverClasses(errors, classes);
        const Estimate estimate = study::estimateOverSeeds({{1, rate}, {2, rate}, {3, rate}}, classes, parts);
        return estimate.interval->high - estimate.interval->low;
    };
    QVERIFY(std::abs(widthWith(4) - widthWith(1)) < 1e-9);
}

void TestStudyRules::intervalsCoverWhenPartsHaveSeveralPhotos()
{
    constexpr int kTrials = 600;
    std::vector<std::uint16_t> classes;
    std::vector<std::uint32_t> parts;
    for (std::uint32_t photo = 0; photo < 240; ++photo) {
        parts.push_back(photo / 4);
        classes.push_back(std::uint16_t(parts.back() % 2));
    }
    std::mt19937 random(5);
    std::normal_distribution normal;
    // Both arms err on a quarter of the photos. Each finds other parts hard, and does so with every seed.
    const auto drawArm = [&] {
        std::vector<double> difficulty(parts.back() + 1);
        std::ranges::generate(difficulty, [&] { return normal(random); });
        study::MeasurementsBySeed rates;
        for (std::uint64_t seed = 1; seed <= kStudySeeds; ++seed) {
            study::SampleValues errors;
            for (const std::uint32_t part : parts) {
                errors.emplace_back(0.96 * difficulty[part] + 0.28 * normal(random) > 0.6745 ? 1.0 : 0.0);
            }
            rates[seed] = study::meanOverClasses(errors, classes);
        }
        return rates;
    };
    int falseClaims = 0;
    int covered = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
        const study::MeasurementsBySeed first = drawArm();
        falseClaims += study::differenceOverSeeds(first, drawArm(), classes, parts).isSignificant ? 1 : 0;
        const ConfidenceInterval interval = *study::estimateOverSeeds(first, classes, parts).interval;
        covered += interval.low <= 0.25 && 0.25 <= interval.high ? 1 : 0;
    }
    QVERIFY2(falseClaims < kTrials * 0.075, qPrintable(QString::number(falseClaims)));
    QVERIFY2(covered > kTrials * 0.92, qPrintable(QString::number(covered)));
}

void TestStudyRules::aLoneModelIsTunedOnItsOwnSite()
{
    // Site A has just enough samples, which a threshold of 0.25 separates. Site B lacks one defect, and has higher
    // scores that 50 % does not separate.
    study::StudySamples samples;
    SplitPredictions answers;
    for (std::uint32_t i = 0; i < 31; ++i) {
        answers.labels.push_back(std::uint16_t(i % 2));
        answers.defectScores.push_back((i < 16 ? 0.125 : 0.625) + 0.25 * (i % 2));
        samples.validation.sites.emplace_back(i / 16);
        samples.validation.parts.push_back(i);
    }
    samples.validation.labels = answers.labels;
    samples.test = samples.validation;
    StudyData data = soundStudy().data;
    data.test = {16, 15};
    const study::Scorer scorer(data, samples);
    QCOMPARE(scorer.chooseThreshold(answers, 0), std::optional(0.25));
    QCOMPARE(scorer.validationError(answers, 0), 0.0);
    QVERIFY(!scorer.chooseThreshold(answers, 1));
    QCOMPARE(scorer.validationError(answers, 1), 0.5);
}

void TestStudyRules::exampleImagesAreSmallCopiesOfDefects()
{
    Dataset data;
    data.shape = {3, 224, 100};
    data.test.labels = {0, 1, 1};
    for (const int brightness : {10, 20, 30}) {
        data.test.pixels.insert(data.test.pixels.end(), data.shape.size(), std::uint8_t(brightness));
    }
    Study study = soundStudy();
    const std::vector<std::size_t> copied = study::samplesToCopy(study.data, study::samplesOf(data, {}).test);
    QCOMPARE(copied, (std::vector<std::size_t>{1, 2}));
    study.foundOnlyTogether = {2};
    study.stillMissed = {1};

    const QTemporaryDir root;
    const std::string folder = root.path().toStdString();
    std::ofstream(folder + "/images.bin", std::ios::binary) << study::imagesFile(data, copied);
    for (const StudyImages& images : {studyImages(study, data), readStudyImages(study, folder)}) {
        QVERIFY(images.foundOnlyTogether.at(0).shape == (ImageShape{3, 112, 50}));
        QVERIFY(images.foundOnlyTogether.at(0).pixels == std::vector<std::uint8_t>(3 * 112 * 50, 30));
        QCOMPARE(int(images.stillMissed.at(0).pixels.back()), 20);
    }
    std::ofstream(folder + "/images.bin", std::ios::binary) << "1 3 100000 100000\n";
    QVERIFY(readStudyImages(study, folder).stillMissed.empty());
}

QTEST_GUILESS_MAIN(TestStudyRules)

}  // namespace test_study_rules

#include "test_study_rules.moc"
