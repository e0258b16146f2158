// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/study/measurement.h"

#include <gossip/experiment/experiment.h>
#include <gossip/experiment/study.h>
#include <gossip/experiment/study_page.h>
#include <gossip/scenario/parser.h>

#include <QTemporaryDir>
#include <QtTest>
#include <nlohmann/json.hpp>

#include <cmath>
#include <filesystem>
#include <fstream>
#include <random>

namespace test_study {

using namespace gossip;

namespace {

constexpr int kClasses = 4;  // The good class and one kind of defect per site.
constexpr int kSites = 3;

/// Describes a table in which class k has a higher value in column k.
struct Table {
    double signal = 4.0;           ///< In standard deviations of the noise.
    bool hasDefectsBySite = true;  ///< If true, each site has seen only its own kind of defect.
    const char* firstClass = "good";
    bool hasSites = true;
    int samples = 600;         ///< In each split.
    bool isGoodPlain = false;  ///< If true, no column marks the good class, so that unknown defects are missed.
};

DatasetPtr makeTable(const Table& table)
{
    auto data = std::make_shared<Dataset>();
    data->id = "table";
    data->shape = {kClasses, 1, 1};
    data->classNames = {table.firstClass, "dent", "crack", "stain"};
    data->groupNames = table.hasSites ? std::vector<std::string>{"A", "B", "C"} : std::vector<std::string>();
    std::mt19937 random(1);
    std::normal_distribution<float> noise;
    for (LabeledSamples* split : {&data->train, &data->validation, &data->test}) {
        for (int i = 0; i < table.samples; ++i) {
            const int site = i % kSites;
            const int label = i / kSites % 2 == 0 ? 0 : 1 + (table.hasDefectsBySite ? site : i / 6 % kSites);
            split->labels.push_back(std::uint16_t(label));
            if (table.hasSites) {
                split->groups.push_back(std::uint16_t(site));
            }
            for (int column = 0; column < kClasses; ++column) {
                split->values.push_back(noise(random) + (column == label && !(label == 0 && table.isGoodPlain)
                                                             ? float(table.signal)
                                                             : 0.0F));
            }
        }
    }
    return data;
}

Scenario tableScenario(const Table& table, const std::vector<std::string>& settings = {})
{
    const std::string sites = R"("dataset": {"partition": {"kind": "sites"}},
        "workers": {"count": 3, "step_jitter": 0.2, "groups": {"A": [0], "B": [1], "C": [2]}},)";
    const Result<Scenario> scenario = parseScenario(R"({)" + (table.hasSites ? sites : R"("workers": {"count": 1},)") +
                                                        R"("model": {"id": "softmax"}, "stop": {"steps": 600},
        "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.1, "schedule": {"kind": "linear"}}, "protocol": {"id": "gosgd-rr",
        "probability": 0.5}, "evaluation": {"metric": "balanced_accuracy"}})",
                                                    settings);
    if (!scenario) {
        qFatal("%s", scenario.error().str().c_str());
    }
    return studyScenario(*scenario);
}

std::string joined(const std::vector<LocalizedText>& sentences)
{
    std::string text;
    for (const LocalizedText& sentence : sentences) {
        text += sentence.str() + " ";
    }
    return text;
}

bool mentions(const std::string& text, const char* words)
{
    return text.find(words) != std::string::npos;
}

/// Returns the answers of a model whose logit for the true class of sample i is skill[i] plus noise.
SplitPredictions drawAnswers(std::mt19937& random, const std::vector<double>& skill)
{
    SplitPredictions answers;
    std::normal_distribution noise(0.0, 0.3);
    for (std::size_t i = 0; i < skill.size(); ++i) {
        const auto label = std::uint16_t(i % 2);
        const double score = 1.0 / (1.0 + std::exp((label == 0 ? 1.0 : -1.0) * (skill[i] + noise(random))));
        answers.labels.push_back(label);
        answers.predicted.push_back(score > 0.5 ? 1 : 0);
        answers.defectScores.push_back(score);
    }
    return answers;
}

}  // namespace

/// Tests that a study gives the right answer on data whose answer is known.
class TestStudy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_root = std::make_unique<QTemporaryDir>(); }
    void sitesWithDifferentDefectsGainFromGossip();
    void sitesWithEnoughOfTheSameDataGainNothing();
    void centralizedIsRecommendedWhereGossipFallsShort();
    void nothingIsRecommendedWhereNothingCanBeLearned();
    void oneSeedGivesValuesButNoClaim();
    void aBadLearningRateIsTunedAwayForEveryArm();
    void dataWithoutSitesOrGoodClassAreDividedIntoThree();
    void aSiteWithSeveralWorkersTrainsOneModel();
    void pricesChooseTheThresholdAndGiveACost();
    void thePageExplainsWhatTheRecommendationRestsOn();
    void anUnfinishedStudyShowsItsFirstResultAndResumesToTheSameEnd();
    void aDamagedRunIsRefused();
    void theRecommendationFollowsTheDocumentedRule_data();
    void theRecommendationFollowsTheDocumentedRule();
    void missesAreReadAtEqualFalseAlarmRates();
    void identicalArmsRarelyDifferAndIntervalsCover();

private:
    [[nodiscard]] std::string folder() const { return m_root->filePath(QStringLiteral("study")).toStdString(); }
    Study run(const Table& table, const std::vector<std::string>& settings = {},
              const std::vector<std::uint64_t>& seeds = {}, bool resume = false);

    std::unique_ptr<QTemporaryDir> m_root;
};

Study TestStudy::run(const Table& table, const std::vector<std::string>& settings,
                     const std::vector<std::uint64_t>& seeds, bool resume)
{
    const DatasetPtr data = makeTable(table);
    const Result<ExperimentPlan> plan = planStudy(tableScenario(table, settings), data, {}, seeds);
    const auto load = [&data](const Scenario&) { return Result<DatasetPtr>(data); };
    const auto experiment =
        plan ? Experiment::start(*plan, load, {.folder = folder(), .resume = resume}) : plan.error();
    const std::optional<Error> failure = experiment ? (*experiment)->wait().failure : experiment.error();
    const Result<Study> study = failure ? *failure : readStudy(folder());
    if (!study) {
        qFatal("%s", study.error().str().c_str());
    }
    QTest::qVerify(studyPage(*study).recommendation.size() <= 2, "a recommendation has at most two sentences", "",
                   __FILE__, __LINE__);
    return *study;
}

void TestStudy::sitesWithDifferentDefectsGainFromGossip()
{
    const Study study = run({.signal = 5.0, .isGoodPlain = true});
    QVERIFY2(study.recommendation == StudyRecommendation::gossip, studyJson(study).c_str());
    QVERIFY(study.isComplete && study.isTuned);
    QCOMPARE(study.seeds, (std::vector<std::uint64_t>{1, 2, 3}));
    // A site knows two of the four classes and cannot tell the other two apart, so it stays between 50 and 75 %.
    for (const double score : study.arm(StudyArm::local).scoreBySite) {
        QVERIFY2(score > 0.45 && score < 0.78, studyJson(study).c_str());
    }
    QVERIFY(study.arm(StudyArm::gossip).score.interval->low > 0.9);
    QVERIFY(study.arm(StudyArm::centralized).score.interval->low > 0.9);
    // Each site finds its own kind of defect alone, and the page must not hide that.
    QVERIFY(*study.arm(StudyArm::local).onKnownClasses < 0.02 && study.arm(StudyArm::local).missRate->mean > 0.2);
    QVERIFY(mentions(joined(studyPage(study).warnings), "have never seen"));
    Study harmful = study;
    harmful.arms[std::size_t(StudyArm::gossip)].onKnownClasses = 0.25;
    QVERIFY(mentions(joined(studyPage(harmful).warnings), "than with gossip (25.0 %)"));
    QCOMPARE(study.arm(StudyArm::local).bytesSent, 0.0);
    QVERIFY(study.arm(StudyArm::gossip).bytesSent > 0.0);

    std::ifstream file(folder() + "/study.json");
    const nlohmann::json json = nlohmann::json::parse(file);
    QCOMPARE(json["recommendation"].get<std::string>(), "gossip");
    QCOMPARE(json["metric"].get<std::string>(), "balanced_accuracy");
    QCOMPARE(json["arms"]["centralized"]["settings"]["training"]["batch"].get<int>(), 3 * 8);
    const nlohmann::json& local = json["arms"]["local"];
    const auto bySite = local["by_site"].get<std::map<std::string, double>>();
    QCOMPARE(local["score"]["mean"].get<double>(), (bySite.at("A") + bySite.at("B") + bySite.at("C")) / 3.0);

    // The study's scores come from the predictions, and must be those that the runs themselves report.
    for (const StudyArmResult& arm : study.arms) {
        double sum = 0.0;
        for (const std::string& name : arm.runNames) {
            std::ifstream summary(folder() + "/runs/" + name + "/summary.json");
            sum += nlohmann::json::parse(summary)["score"].get<double>();
        }
        QVERIFY(std::abs(arm.score.mean - sum / 3.0) < 1e-6);
    }
}

void TestStudy::sitesWithEnoughOfTheSameDataGainNothing()
{
    const Study study = run({.signal = 3.0, .hasDefectsBySite = false, .samples = 1800});
    QVERIFY2(study.recommendation == StudyRecommendation::local, studyJson(study).c_str());
    QVERIFY(mentions(studyPage(study).headline.str(), "no clear gain"));
    QVERIFY(!mentions(joined(studyPage(study).warnings), "cannot rule out"));
    Study uncertain = study;
    uncertain.gossipOverLocal.interval->high = 0.22;
    QVERIFY(mentions(joined(studyPage(uncertain).warnings), "cannot rule out a large gain"));
}

void TestStudy::centralizedIsRecommendedWhereGossipFallsShort()
{
    const Study study = run({.signal = 2.5}, {"protocol.probability=0.003", "model.id=mlp"});
    QVERIFY2(study.recommendation == StudyRecommendation::centralized, studyJson(study).c_str());
    QVERIFY(mentions(joined(studyPage(study).recommendation), "must then leave their sites"));
}

void TestStudy::nothingIsRecommendedWhereNothingCanBeLearned()
{
    const Study study = run({.signal = 0.0, .hasDefectsBySite = false});
    QVERIFY2(study.recommendation == StudyRecommendation::notLearned, studyJson(study).c_str());
    QVERIFY(!studyPage(study).recommended);
}

void TestStudy::oneSeedGivesValuesButNoClaim()
{
    const Study study = run({}, {}, {7});
    QCOMPARE(study.recommendation, StudyRecommendation::inconclusive);
    const StudyPage page = studyPage(study);
    QVERIFY(mentions(joined(page.recommendation), "variance is unknown"));
    for (const StudyPage::Row& row : page.rows) {
        QVERIFY(std::ranges::none_of(row.cells, [](const StudyPage::Cell& cell) { return cell.bounds.has_value(); }));
    }
}

void TestStudy::aBadLearningRateIsTunedAwayForEveryArm()
{
    const Study study = run({.signal = 2.0, .hasDefectsBySite = false},
                            {"training.learning_rate=0.0005", "protocol_overrides.pooled.learning_rate=0"});
    for (const StudyArmResult& arm : study.arms) {
        QCOMPARE(arm.scenario.training.learningRate, 0.0015);
    }
    QCOMPARE(study.scenario.training.learningRate, 0.0005);  // A repetition must try the same rates.
}

void TestStudy::dataWithoutSitesOrGoodClassAreDividedIntoThree()
{
    const Study study = run({.firstClass = "scratch", .hasSites = false}, {}, {1});
    QCOMPARE(study.arm(StudyArm::local).scoreBySite.size(), 3U);
    const StudyPage page = studyPage(study);
    QCOMPARE(page.rows.front().label.str(), "Balanced accuracy");
    QVERIFY(mentions(joined(page.warnings), "3 simulated sites"));
}

void TestStudy::aSiteWithSeveralWorkersTrainsOneModel()
{
    const Study study = run({}, {"workers.count=5", R"(workers.groups={"A": [0, 3], "B": [1, 4], "C": [2]})"}, {1});
    QCOMPARE(study.data.sites, (std::vector<std::string>{"A", "B", "C"}));
    QCOMPARE(study.data.training[1], (std::vector<std::uint64_t>{100, 0, 100, 0}));
}

void TestStudy::pricesChooseTheThresholdAndGiveACost()
{
    const Study unpriced = run({.signal = 2.0});
    QVERIFY(!unpriced.usesCheapestThreshold && !unpriced.arm(StudyArm::gossip).yearlyCost);
    ProductionAssumptions prices{
        .defectsPerThousand = 10.0, .missPrice = 50000.0, .falseAlarmPrice = 10.0, .partsPerMonth = 1000.0};
    QVERIFY(setStudyPrices(folder(), prices));
    const StudyArmResult careful = readStudy(folder())->arm(StudyArm::gossip);
    QCOMPARE(careful.yearlyCost->mean,
             12000.0 * (0.01 * careful.missRate->mean * 50000.0 + 0.99 * careful.falseAlarmRate.mean * 10.0));
    QVERIFY(mentions(joined(studyEvidence(*readStudy(folder()))), "1,000 parts per month, of which 1 % are defective"));
    prices.todaysMonthlyCost = 1.0;
    prices.todaysMissRate = 0.0;
    QVERIFY(mentions(joined(studyPage(*readStudy(folder(), prices)).recommendation), "Do not replace"));
    QCOMPARE(studyPage(*readStudy(folder(), prices)).recommendation.size(), 2U);
    prices.missPrice = 50.0;
    const StudyArmResult lenient = readStudy(folder(), prices)->arm(StudyArm::gossip);
    QVERIFY(careful.missRate->mean < 0.05 && lenient.missRate->mean > 0.2);
    QVERIFY(careful.rule->threshold < lenient.rule->threshold);
}

void TestStudy::thePageExplainsWhatTheRecommendationRestsOn()
{
    Study study = run({});
    study.recommendation = StudyRecommendation::centralized;
    study.prices = {.defectsPerThousand = 10.0, .missPrice = 50000.0, .falseAlarmPrice = 10.0, .partsPerMonth = 1000.0};
    study.prices.todaysMonthlyCost = 8000.0;
    study.prices.todaysMissRate = 0.0;
    study.data.warnings = {{"Brightness gives the class away", {}}};
    study.gossipOverLocal = pairedDifference({{1, 0.2}, {2, 0.21}, {3, 0.22}}, {{1, 0.0}, {2, 0.0}, {3, 0.0}});
    for (StudyArmResult& arm : study.arms) {
        arm.missRate->mean = arm.falseAlarmRate.mean = 0.0;
        arm.yearlyCost = Estimate();
        arm.yearlyCost->interval = ConfidenceInterval{0.0, 1e6};
    }
    const StudyPage page = studyPage(study);
    QVERIFY(mentions(page.headline.str(), "kind of defect"));
    QVERIFY(mentions(joined(page.recommendation), "If the data must stay on site"));
    for (const char* words : {"Brightness gives", "short (600 steps)", "A saving is not yet certain"}) {
        QVERIFY2(mentions(joined(page.warnings), words), words);
    }
    QCOMPARE(*page.rows.back().cells.front().value, 96000.0);
    QVERIFY(mentions(joined(studyEvidence(study)), "per month for inspection"));

    study.scenario.stop.steps = 3000;
    study.arms[std::size_t(StudyArm::gossip)].missRate->mean = 0.1;
    study.arms.front().yearlyCost->interval.reset();
    const StudyPage other = studyPage(study);
    QVERIFY(!mentions(other.headline.str(), "kind of defect") && !mentions(joined(other.warnings), "short"));
    QVERIFY(!other.rows[other.rows.size() - 2].cells.front().value);
}

void TestStudy::anUnfinishedStudyShowsItsFirstResultAndResumesToTheSameEnd()
{
    const std::string whole = studyJson(run({}));
    const ExperimentPlan plan = readExperimentFolder(folder())->plan;
    QCOMPARE(plan.runs.size(), 15U);
    for (std::size_t i = kStudyArms.size(); i < plan.runs.size(); ++i) {
        std::filesystem::remove_all(trialFolder(folder(), plan.runs[i]));
    }
    const Result<Study> first = readStudy(folder());
    QVERIFY(first && !first->isComplete && !first->isTuned);
    QCOMPARE(first->seeds.size(), 1U);
    QVERIFY(mentions(studyPage(*first).headline.str(), "First result"));
    QCOMPARE(studyJson(run({}, {}, {}, true)), whole);
}

void TestStudy::aDamagedRunIsRefused()
{
    const Study study = run({}, {}, {1});
    std::filesystem::copy_file(study.arm(StudyArm::gossip).runFolder + "/predictions.csv",
                               study.arm(StudyArm::local).runFolder + "/predictions.csv",
                               std::filesystem::copy_options::overwrite_existing);
    QVERIFY(!readStudy(folder()));
}

void TestStudy::theRecommendationFollowsTheDocumentedRule_data()
{
    // A gain of 0 is not significant, and all others are. The statuses are those of local, gossip and centralized.
    QTest::addColumn<QString>("statuses");
    QTest::addColumn<double>("gossipOverLocal");
    QTest::addColumn<double>("centralizedOverGossip");
    QTest::addColumn<double>("centralizedOverLocal");
    QTest::addColumn<double>("missRateChange");
    QTest::addColumn<StudyRecommendation>("expected");
    using enum StudyRecommendation;
    QTest::newRow("a tiny lead of centralized") << "LLL" << 0.2 << 0.01 << 0.21 << 0.0 << gossip;
    QTest::newRow("gossip is worse") << "LLL" << -0.1 << 0.1 << 0.0 << 0.0 << local;
    QTest::newRow("gossip misses more") << "LLL" << 0.1 << 0.0 << 0.1 << 0.1 << inconclusive;
    QTest::newRow("gossip only misses fewer") << "LLL" << 0.0 << 0.0 << 0.0 << -0.1 << inconclusive;
    QTest::newRow("gossip is somewhere between") << "LLL" << 0.0 << 0.0 << 0.1 << 0.0 << inconclusive;
    QTest::newRow("sites alone learn nothing") << "NLL" << 0.4 << 0.0 << 0.4 << 0.0 << gossip;
    QTest::newRow("gossip diverged") << "LDL" << 0.0 << 0.0 << 0.1 << 0.0 << centralized;
    QTest::newRow("gossip learned nothing") << "LNL" << -0.4 << 0.4 << 0.0 << 0.0 << inconclusive;
    QTest::newRow("the baseline diverged") << "DLL" << 0.0 << 0.0 << 0.0 << 0.0 << inconclusive;
}

void TestStudy::theRecommendationFollowsTheDocumentedRule()
{
    QFETCH(QString, statuses);
    QFETCH(double, gossipOverLocal);
    QFETCH(double, centralizedOverGossip);
    QFETCH(double, centralizedOverLocal);
    QFETCH(double, missRateChange);
    QFETCH(StudyRecommendation, expected);
    const auto difference = [](double gain) {
        return pairedDifference({{1, gain - 0.001}, {2, gain}, {3, gain + 0.001}}, {{1, 0.0}, {2, 0.0}, {3, 0.0}});
    };
    Study study;
    study.isComplete = true;
    study.seeds = {1, 2, 3};
    for (std::size_t arm = 0; arm < study.arms.size(); ++arm) {
        study.arms[arm].status = StudyArmResult::Status(QStringLiteral("LND").indexOf(statuses[qsizetype(arm)]));
    }
    study.gossipOverLocal = difference(gossipOverLocal);
    study.centralizedOverGossip = difference(centralizedOverGossip);
    study.centralizedOverLocal = difference(centralizedOverLocal);
    study.missRateChange = difference(missRateChange);
    QCOMPARE(recommend(study), expected);
}

void TestStudy::missesAreReadAtEqualFalseAlarmRates()
{
    SplitPredictions test;
    for (int i = 1; i <= 40; ++i) {
        test.labels.push_back(0);
        test.defectScores.push_back(i / 100.0);
    }
    for (const double score : {0.1, 0.38, 0.385, 0.9}) {
        test.labels.push_back(1);
        test.defectScores.push_back(score);
    }
    // Two of the 40 good pieces may be rejected, so a score must exceed 0.38.
    const study::InspectionMeasurements rates = study::measureAtCommonFalseAlarmRate(test, 0);
    QCOMPARE(rates.falseAlarms.value, 0.05);
    QCOMPARE(rates.misses.value, 0.5);
}

void TestStudy::identicalArmsRarelyDifferAndIntervalsCover()
{
    constexpr int kTrials = 600;
    constexpr std::size_t kSamples = 160;
    std::mt19937 random(5);
    std::normal_distribution skill(1.0, 1.0);
    // Both arms are equally good, but each finds other samples hard, and does so with every seed.
    const auto drawArm = [&](std::size_t samples, study::MeasurementsBySeed& scores,
                             study::MeasurementsBySeed& misses) {
        std::vector<double> skills(samples);
        std::ranges::generate(skills, [&] { return skill(random); });
        SplitPredictions answers;
        for (std::uint64_t seed = 1; seed <= 3; ++seed) {
            answers = drawAnswers(random, skills);
            scores[seed] = study::measureScore(answers, Metric::balancedAccuracy);
            misses[seed] = study::measureAtCommonFalseAlarmRate(answers, 0).misses;
        }
        return answers.labels;
    };
    std::array<study::MeasurementsBySeed, 2> truth;
    drawArm(60000, truth[0], truth[1]);
    std::array<int, 2> falseClaims{};
    std::array<int, 2> covered{};
    for (int trial = 0; trial < kTrials; ++trial) {
        std::array<study::MeasurementsBySeed, 2> first;
        std::array<study::MeasurementsBySeed, 2> second;
        const std::vector<std::uint16_t> labels = drawArm(kSamples, first[0], first[1]);
        drawArm(kSamples, second[0], second[1]);
        for (std::size_t rate = 0; rate < 2; ++rate) {
            falseClaims[rate] += study::differenceOverSeeds(first[rate], second[rate], labels).isSignificant ? 1 : 0;
            const ConfidenceInterval interval = *study::estimateOverSeeds(first[rate], labels).interval;
            const double actual = truth[rate].at(1).value;
            covered[rate] += interval.low <= actual && actual <= interval.high ? 1 : 0;
        }
    }
    for (std::size_t rate = 0; rate < 2; ++rate) {
        qInfo("false claims %.3f, coverage %.3f", double(falseClaims[rate]) / kTrials, double(covered[rate]) / kTrials);
        QVERIFY(falseClaims[rate] < kTrials * 0.06);
        QVERIFY(covered[rate] > kTrials * 0.93);
    }
}

QTEST_GUILESS_MAIN(TestStudy)

}  // namespace test_study

#include "test_study.moc"
