// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/experiment.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_model.h"
#include "engine/run/scenario/parser.h"

#include <QTemporaryDir>
#include <QtTest>
#include <nlohmann/json.hpp>

#include <array>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <random>
#include <set>

namespace test_study {

using namespace gossip;

namespace {

constexpr int kSites = 3;  // There are as many kinds of defects, and as many columns.
using SiteSizes = std::array<int, kSites>;

/// Describes a table in which half of the rows are good, and a defect of kind k has a higher value in column k.
struct Table {
    double signal = 6.0;                ///< In standard deviations of the noise.
    int sitesWithOneKind = 0;           ///< This many sites, from the last, have seen only their own kind.
    bool areTestsOfAllKinds = false;    ///< If true, all kinds occur in the test parts of these sites too.
    SiteSizes sizes = {240, 240, 240};  ///< For training, and again for validation.
    SiteSizes testSizes = {240, 240, 240};
    bool isLastSiteInverted = false;
    const char* firstClass = "good";
    bool hasSites = true;
    bool hasTestSites = true;
};

LabeledSamples makeSplit(const Table& table, bool isTest, std::mt19937& random)
{
    LabeledSamples split;
    std::normal_distribution<float> noise;
    for (int site = 0; site < kSites; ++site) {
        const bool hasOneKind = site >= kSites - table.sitesWithOneKind && !(isTest && table.areTestsOfAllKinds);
        for (int i = 0; i < (isTest ? table.testSizes : table.sizes)[std::size_t(site)]; ++i) {
            const int kind = hasOneKind ? site : i / 2 % kSites;
            const bool isDefect = i % 2 == 1;
            const bool looksDefective = isDefect != (table.isLastSiteInverted && site == kSites - 1);
            split.labels.push_back(std::uint16_t(isDefect ? 1 + kind : 0));
            if (table.hasSites && (table.hasTestSites || !isTest)) {
                split.groups.push_back(std::uint16_t(site));
            }
            for (int column = 0; column < kSites; ++column) {
                split.values.push_back(noise(random) + (looksDefective && column == kind ? float(table.signal) : 0.0F));
            }
        }
    }
    return split;
}

DatasetPtr makeTable(const Table& table)
{
    auto data = std::make_shared<Dataset>();
    data->id = "table";
    data->shape = {kSites, 1, 1};
    data->classNames = {table.firstClass, "dent", "crack", "stain"};
    data->groupNames = table.hasSites ? std::vector<std::string>{"A", "B", "C"} : std::vector<std::string>();
    std::mt19937 random(1);
    data->train = makeSplit(table, false, random);
    data->validation = makeSplit(table, false, random);
    data->test = makeSplit(table, true, random);
    return data;
}

Scenario tableScenario(const Table& table, const std::vector<std::string>& settings = {})
{
    const std::string sites = R"("dataset": {"partition": {"kind": "sites"}},
        "workers": {"count": 3, "step_jitter": 0.2, "groups": {"A": [0], "B": [1], "C": [2]}},)";
    const std::string recipe = R"("model": {"id": "softmax"}, "stop": {"steps": 600},
        "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.3, "schedule": {"kind": "linear"}},
        "protocol": {"id": "gosgd-rr", "probability": 0.5}, "evaluation": {"metric": "balanced_accuracy"})";
    const Result<Scenario> scenario =
        parseScenario("{" + (table.hasSites ? sites : R"("workers": {"count": 1},)") + recipe + "}", settings);
    if (!scenario) {
        qFatal("%s", scenario.error().str().c_str());
    }
    return studyScenario(*scenario);
}

struct Options {
    std::vector<std::string> settings = {};
    std::vector<std::uint64_t> seeds = {};
    DataDoubts doubts = {};
    bool resume = false;
};

nlohmann::json readJson(const std::string& path)
{
    std::ifstream file(path);
    return nlohmann::json::parse(file);
}

Proportion pooledErrors(const StudyArmResult& arm)
{
    Proportion sum{0, 0};
    for (const StudySiteResult& site : arm.bySite) {
        sum.count += site.errors.count;
        sum.total += site.errors.total;
    }
    return sum;
}

std::uint64_t countMisses(const ModelFile& model, const LabeledSamples& test)
{
    std::uint64_t misses = 0;
    for (std::size_t i = 0; i < test.count(); ++i) {
        const bool passes = defectScore(model.predict(test, i).probabilities, 0) < model.inspection().threshold;
        misses += test.labels[i] != 0 && passes ? 1 : 0;
    }
    return misses;
}

}  // namespace

/// Tests that a study gives the right answer on data whose answer is known.
class TestStudy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_root = std::make_unique<QTemporaryDir>(); }
    void sitesThatLackDefectsOfTheirOwnPartsGainTogether();
    void aGainOnOtherSitesPartsIsNotCreditedToOwnParts();
    void sitesWithEnoughOfTheSameDataCanTrainAlone();
    void aLargeSiteCountsMore();
    void aHardTaskIsNotUsable();
    void aLeakComesBeforeEverythingElse();
    void aSmallTestSetLeavesTheQuestionOpen();
    void aSiteWithInvertedLabelsIsNamed();
    void testSamplesWithoutASiteBelongToTheSitesThatKnowTheirClass();
    void simulatedSitesHaveOneTest();
    void aTestSetWithoutDefectsIsRefused();
    void aSiteWithSeveralWorkersTrainsOneModel();
    void divergedArmsHaveNoResults();
    void pricesChooseTheThresholdsTheScoreAndTheMargin();
    void pageTrialAndExportDecideAlike();
    void anUnfinishedStudyShowsItsFirstResultAndResumesToTheSameEnd();
    void aDamagedFolderIsRefused();

private:
    [[nodiscard]] std::string folder() const { return m_root->filePath(QStringLiteral("study")).toStdString(); }
    Study run(const Table& table, const Options& options = {});

    std::unique_ptr<QTemporaryDir> m_root;
};

Study TestStudy::run(const Table& table, const Options& options)
{
    const DatasetPtr data = makeTable(table);
    const Result<ExperimentPlan> plan =
        planStudy(tableScenario(table, options.settings), data, options.doubts, options.seeds);
    const auto load = [&data](const Scenario&) { return Result<DatasetPtr>(data); };
    const auto experiment =
        plan ? Experiment::start(*plan, load, {.folder = folder(), .resume = options.resume}) : plan.error();
    const std::optional<Error> failure = experiment ? (*experiment)->wait().failure : experiment.error();
    const Result<Study> study = failure ? *failure : readStudy(folder());
    if (!study) {
        qFatal("%s", study.error().str().c_str());
    }
    return *study;
}

void TestStudy::sitesThatLackDefectsOfTheirOwnPartsGainTogether()
{
    const Study study = run({.sitesWithOneKind = 3, .areTestsOfAllKinds = true});
    QVERIFY2(study.verdict == StudyVerdict::together, studyJson(study).c_str());
    QVERIFY(study.isComplete && !study.isProvisional() && study.hasTunedThresholds && !study.disagreeingSite);
    QCOMPARE(study.seeds, (std::vector<std::uint64_t>{1, 2, 3, 4, 5}));
    QCOMPARE(recommendedArm(study), std::optional(StudyArm::gossip));

    const nlohmann::json json = readJson(folder() + "/study.json");
    QCOMPARE(json.at("recommendation").get<std::string>(), "together");
    for (const char* name : {"local", "gossip", "centralized"}) {
        const nlohmann::json& arm = json.at("arms").at(name);
        for (const char* test : {"own", "other"}) {
            const auto meanOf = [&](const char* key) { return arm.at(test).at(key).at("mean").get<double>(); };
            QVERIFY(std::abs(1.0 - (meanOf("missed") + meanOf("false_alarms")) / 2.0 - meanOf("score")) < 1e-9);
            QVERIFY(arm.at(test).at("score").at("low") < arm.at(test).at("score").at("high"));
        }
        QCOMPARE(arm.at("by_site").at("B").at("tested").get<int>(), 120);
    }
    QCOMPARE(json.at("arms").at("local").at("bytes_sent").get<double>(), 0.0);
    QVERIFY(json.at("arms").at("gossip").at("bytes_sent").get<double>() > 0.0);

    const Result<Study> parsed = parseStudyJson(studyJson(study));
    QVERIFY(parsed);
    QCOMPARE(studyJson(*parsed), studyJson(study));
    nlohmann::json damaged = json;
    damaged["disagreeing_site"] = 3;
    QVERIFY(!parseStudyJson(damaged.dump()) && !parseStudyJson("[]"));
}

void TestStudy::aGainOnOtherSitesPartsIsNotCreditedToOwnParts()
{
    const Study study = run({.sitesWithOneKind = 3});
    QVERIFY2(study.verdict == StudyVerdict::togetherIfDefectsSpread, studyJson(study).c_str());
    const StudyArmResult& alone = study.arm(StudyArm::local);
    QVERIFY(alone.own.missed->mean < 0.05 && alone.other->missed->mean > 0.5);
    QVERIFY(!study.disagreeingSite);
}

void TestStudy::sitesWithEnoughOfTheSameDataCanTrainAlone()
{
    const Study study = run({});
    QVERIFY2(study.verdict == StudyVerdict::alone, studyJson(study).c_str());
    QCOMPARE(recommendedArm(study), std::optional(StudyArm::local));
    // The later seeds run only the rates that some site has chosen.
    const std::vector<double>& rates = study.arm(StudyArm::local).learningRates;
    QCOMPARE(rates.size(), 3U);
    QCOMPARE(readExperimentFolder(folder())->rows.size(), 9 + 4 * (2 + std::set(rates.begin(), rates.end()).size()));
    QCOMPARE(study.scenario.training.learningRate, 0.3);  // A repetition must try the same rates.
}

void TestStudy::aLargeSiteCountsMore()
{
    const Study study =
        run({.sitesWithOneKind = 2, .areTestsOfAllKinds = true, .sizes = {900, 14, 14}, .testSizes = {900, 30, 30}},
            {.seeds = {1}});
    const StudyArmResult& alone = study.arm(StudyArm::local);
    QCOMPARE(pooledErrors(alone).total, 480U);
    QCOMPARE(alone.own.missed->mean, pooledErrors(alone).rate());
    const double meanOfSites =
        (alone.bySite[0].errors.rate() + alone.bySite[1].errors.rate() + alone.bySite[2].errors.rate()) / kSites;
    QVERIFY2(5.0 * alone.own.missed->mean < meanOfSites, studyJson(study).c_str());
    // The small sites have too few validation samples of their own.
    QVERIFY(!study.hasTunedThresholds);
    QCOMPARE(alone.models[1].threshold, 0.5);
}

void TestStudy::aHardTaskIsNotUsable()
{
    const Study study = run({.signal = 0.7});
    QVERIFY2(study.verdict == StudyVerdict::notUsable, studyJson(study).c_str());
    QVERIFY(!study.isCentralizedUsable && !recommendedArm(study));
}

void TestStudy::aLeakComesBeforeEverythingElse()
{
    const LocalizedText leak{"%1: %2", {"result", LocalizedText{"%1 gives the class away", {"it"}}}};
    const Study study = run({}, {.seeds = {1}, .doubts = {.toFix = {leak}}});
    QCOMPARE(study.verdict, StudyVerdict::checkData);
    QVERIFY(study.data.doubts.toFix.at(0).arguments == leak.arguments);
}

void TestStudy::aSmallTestSetLeavesTheQuestionOpen()
{
    const Study study = run({.signal = 9.0, .testSizes = {8, 8, 8}});
    QVERIFY2(study.verdict == StudyVerdict::open, studyJson(study).c_str());
    QVERIFY(study.samplesToDecide >= 8U && !recommendedArm(study));
}

void TestStudy::aSiteWithInvertedLabelsIsNamed()
{
    const Study study = run({.isLastSiteInverted = true});
    QVERIFY2(study.verdict == StudyVerdict::alone, studyJson(study).c_str());
    QVERIFY(study.ownGain.interval->high < 0.0);
    QCOMPARE(study.disagreeingSite, std::optional<std::size_t>(2));
}

void TestStudy::testSamplesWithoutASiteBelongToTheSitesThatKnowTheirClass()
{
    const Study study = run({.sitesWithOneKind = 3, .hasTestSites = false}, {.seeds = {1}});
    QVERIFY(study.data.hasUnsitedTestSamples);
    const StudyArmResult& alone = study.arm(StudyArm::local);
    QCOMPARE(alone.bySite[0].errors.total, 120U);
    QCOMPARE(alone.bySite[0].falseAlarms.total, 360U);
    QVERIFY(alone.own.missed->mean < 0.05 && alone.other->missed->mean > 0.5);
}

void TestStudy::simulatedSitesHaveOneTest()
{
    const Study study = run({.firstClass = "scratch", .hasSites = false});
    QVERIFY(study.data.hasSimulatedSites && !study.otherGain);
    const StudyArmResult& alone = study.arm(StudyArm::local);
    QVERIFY(alone.bySite.size() == 3 && !alone.other && !alone.own.missed);
    QCOMPARE(study.chanceScore, 0.25);
    QCOMPARE(recommendedArm(study), std::optional(StudyArm::centralized));
}

void TestStudy::aTestSetWithoutDefectsIsRefused()
{
    QVERIFY(!planStudy(tableScenario({}), makeTable({.testSizes = {1, 1, 1}}), {}));
}

void TestStudy::aSiteWithSeveralWorkersTrainsOneModel()
{
    const Study study =
        run({.sitesWithOneKind = 3},
            {.settings = {"workers.count=5", R"(workers.groups={"A": [0, 3], "B": [1, 4], "C": [2]})"}, .seeds = {1}});
    QCOMPARE(study.data.sites, (std::vector<std::string>{"A", "B", "C"}));
    QCOMPARE(study.data.training[1], (std::vector<std::uint64_t>{120, 0, 120, 0}));
}

void TestStudy::divergedArmsHaveNoResults()
{
    // At each of the rates 30, 9 and 90, this decay multiplies the weights by -8 or more in a step.
    const Study study = run({}, {.settings = {"training.learning_rate=30", "training.weight_decay=1"}, .seeds = {1}});
    QVERIFY(study.arm(StudyArm::local).hasDiverged && study.arm(StudyArm::gossip).hasDiverged);
    QCOMPARE(study.verdict, StudyVerdict::notUsable);
    QVERIFY(!readStudyModels(study, folder(), StudyArm::gossip));
}

void TestStudy::pricesChooseTheThresholdsTheScoreAndTheMargin()
{
    const Study unpriced = run({.signal = 2.5}, {.seeds = {1}});
    QVERIFY(!unpriced.arm(StudyArm::gossip).own.yearlyCost);
    QCOMPARE(unpriced.margin, 0.03);
    ProductionAssumptions prices{
        .defectsPerThousand = 10.0, .missPrice = 50000.0, .falseAlarmPrice = 10.0, .partsPerMonth = 1000.0};
    QVERIFY(setStudyPrices(folder(), prices));
    const Study priced = *readStudy(folder());
    const TestResult& careful = priced.arm(StudyArm::gossip).own;
    const double passingAll = 12000.0 * 0.01 * 50000.0;
    const double rejectingAll = 12000.0 * 0.99 * 10.0;
    const double cost = passingAll * careful.missed->mean + rejectingAll * careful.falseAlarms->mean;
    QVERIFY(std::abs(careful.yearlyCost->mean - cost) < 0.01);
    QCOMPARE(careful.score.mean, 1.0 - cost / (passingAll + rejectingAll));
    QCOMPARE(priced.margin * (passingAll + rejectingAll), 0.06 * rejectingAll);

    prices.missPrice = 50.0;
    const StudyArmResult lenient = readStudy(folder(), prices)->arm(StudyArm::gossip);
    QVERIFY(careful.missed->mean < 0.05 && lenient.own.missed->mean > 0.2);
    QVERIFY(priced.arm(StudyArm::gossip).models[0].threshold < lenient.models[0].threshold);
}

void TestStudy::pageTrialAndExportDecideAlike()
{
    const Table table{.signal = 2.5};
    const Study study = run(table, {.seeds = {1}});
    const DatasetPtr data = makeTable(table);
    const std::string file = m_root->filePath(QStringLiteral("model.onnx")).toStdString();

    const StudyModel together = readStudyModels(study, folder(), StudyArm::gossip)->at(0);
    const OperatingPoint& chosen = together.curve[together.chosenIndex];
    QCOMPARE(chosen.missed, pooledErrors(study.arm(StudyArm::gossip)));
    QCOMPARE(*exportStudyModel(study, together, file), file);
    for (const ModelFilePtr& model : {*loadStudyModel(study, together), *ModelFile::read(file)}) {
        QVERIFY(model->inspection().threshold == chosen.threshold && !model->inspection().isSetByHand);
        QCOMPARE(countMisses(*model, data->test), chosen.missed.count);
    }
    QVERIFY(readJson(file + ".json").at("threshold").get<double>() == chosen.threshold);

    QVERIFY(exportStudyModel(study, together, file, 1.0 / 3.0));
    const InspectionRule byHand = (*ModelFile::read(file))->inspection();
    QVERIFY(byHand.threshold == 1.0 / 3.0 && byHand.isSetByHand);
    QVERIFY(!loadStudyModel(study, together, 1.5));

    const StudyModel lone = readStudyModels(study, folder(), StudyArm::local)->at(1);
    const Result<std::string> path = exportStudyModel(study, lone, file);
    QVERIFY(path && path->ends_with("/model-B.onnx"));
    LabeledSamples ofSite = data->test;
    for (std::size_t i = 0; i < ofSite.count(); ++i) {
        ofSite.labels[i] = ofSite.groups[i] == 1 ? ofSite.labels[i] : std::uint16_t(0);
    }
    QCOMPARE(lone.curve[lone.chosenIndex].missed, study.arm(StudyArm::local).bySite[1].errors);
    QCOMPARE(countMisses(**ModelFile::read(*path), ofSite), lone.curve[lone.chosenIndex].missed.count);
}

void TestStudy::anUnfinishedStudyShowsItsFirstResultAndResumesToTheSameEnd()
{
    const std::string whole = studyJson(run({.signal = 3.0}));
    const ExperimentPlan plan = readExperimentFolder(folder())->plan;
    for (std::size_t i = kStudyArms.size(); i < plan.runs.size(); ++i) {
        std::filesystem::remove_all(trialFolder(folder(), plan.runs[i]));
    }
    const Result<Study> first = readStudy(folder());
    QVERIFY(first && !first->isComplete && first->isProvisional());
    QCOMPARE(first->seeds.size(), 1U);
    QCOMPARE(first->verdict, StudyVerdict::open);
    QVERIFY(first->arm(StudyArm::gossip).own.score.mean > 0.7 && !first->ownGain.interval);
    QCOMPARE(studyJson(run({.signal = 3.0}, {.resume = true})), whole);
}

void TestStudy::aDamagedFolderIsRefused()
{
    namespace fs = std::filesystem;
    const Study study = run({}, {.seeds = {1}});
    const std::string samples = folder() + "/samples.csv";
    const std::uintmax_t size = fs::file_size(samples);
    for (const char* row : {"test,720,,0,0,0\n", "test,720,,4,0,0\n", "test,720,,0,3,0\n", "train,0,,0,0,0\n"}) {
        std::ofstream(samples, std::ios::app) << row;
        QVERIFY2(!readStudy(folder()), row);
        fs::resize_file(samples, size);
    }
    QVERIFY(readStudy(folder()));
    const auto predictionsOf = [&](StudyArm arm) {
        return folder() + "/runs/" + study.arm(arm).models[0].run + "/predictions.csv";
    };
    fs::copy_file(predictionsOf(StudyArm::gossip), predictionsOf(StudyArm::local),
                  fs::copy_options::overwrite_existing);
    QVERIFY(!readStudy(folder()));
}

QTEST_GUILESS_MAIN(TestStudy)

}  // namespace test_study

#include "test_study.moc"
