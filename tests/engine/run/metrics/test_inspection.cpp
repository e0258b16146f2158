// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/inspection.h"
#include "engine/learning/scores/threshold.h"
#include "engine/run/folder/summary_writer.h"
#include "tests/support/seeds.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <random>

namespace test_inspection {

using namespace gossip;

namespace {

struct Piece {
    float score;
    bool isDefect;
};
using ScoredPieces = std::vector<Piece>;

constexpr int kGood = 1;  // The index of the good class among three.

LabeledSamples labelsOf(const ScoredPieces& pieces)
{
    LabeledSamples part;
    for (const Piece& piece : pieces) {
        part.labels.push_back(piece.isDefect ? 2 : kGood);
    }
    return part;
}

/// Returns the predictions in a permuted order, as an evaluation does.
Evaluation predictionsFor(const ScoredPieces& pieces)
{
    Evaluation answers;
    for (std::size_t i = pieces.size(); i-- > 0;) {
        answers.sampleIndices.push_back(std::uint32_t(i));
        answers.probabilities.insert(answers.probabilities.end(),
                                     {0.25F * pieces[i].score, 1.0F - pieces[i].score, 0.75F * pieces[i].score});
    }
    return answers;
}

Inspection inspected(const ScoredPieces& test, const ScoredPieces& validation = {})
{
    Dataset data;
    data.classNames = {"dent", "good", "scratch"};
    data.test = labelsOf(test);
    data.validation = labelsOf(validation);
    return *computeInspection(data, kGood, predictionsFor(test), predictionsFor(validation));
}

/// Returns the scores of a model that is right more often than not.
ScoredPieces randomPieces(std::mt19937& random, int size)
{
    std::uniform_real_distribution<float> share(0.0F, 1.0F);
    ScoredPieces pieces{{0.5F, true}, {0.25F, false}};
    while (int(pieces.size()) < size) {
        const bool isDefect = share(random) < 0.3F;
        const float score = 0.7F * share(random) + (isDefect ? 0.3F : 0.0F);
        pieces.push_back({std::round(score * 64.0F) / 64.0F, isDefect});  // some are equal
    }
    return pieces;
}

InspectionErrors counted(const ScoredPieces& pieces, double threshold)
{
    InspectionErrors wrong;
    for (const Piece& piece : pieces) {
        const bool sortedOut = double(piece.score) >= threshold;
        wrong.misses += piece.isDefect && !sortedOut ? 1 : 0;
        wrong.falseAlarms += !piece.isDefect && sortedOut ? 1 : 0;
    }
    return wrong;
}

bool isNear(double value, double wanted, double within)
{
    return std::abs(value - wanted) <= within;
}

}  // namespace

/// Tests the visual inspection metrics: misses, false alarms, confidence intervals and decision thresholds.
class TestInspection : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void wilsonLimitsSolveTheirEquation();
    void withoutAHitTheLimitIsAsTabulated();
    void theGoodClassIsFoundByItsName();
    void aPieceIsAsDefectiveAsAllOtherClassesTogether();
    void everyPointOfTheCurveCountsRight();
    void theCheapestThresholdIsCheaperThanAllOthers();
    void aLongCurveIsShortAndKeepsWhatMatters();
    void theThresholdIsChosenByOtherImagesThanItIsJudgedBy();
    void byFewPiecesNoThresholdIsChosen();
    void rareDefectsGiveMostlyFalseAlarms();
    void conclusionsDependOnTheSampleSize();
    void thresholdsReadInPercentAndNeverRoundToAnEnd();
    void theSurestMistakesComeFirst();
    void aRunFolderGivesItBack();
    void malformedSummariesGiveNoInspection();
};

/// Wilson's limits solve (p̂ − p)² = z² p (1 − p) / n.
void TestInspection::wilsonLimitsSolveTheirEquation()
{
    constexpr double kSquare = 1.959964 * 1.959964;
    for (const Proportion share :
         {Proportion{1, 7}, Proportion{3, 50}, Proportion{25, 50}, Proportion{999, 1000}, Proportion{7, 7}}) {
        const ConfidenceInterval limits = wilsonInterval(share);
        QVERIFY(limits.low < share.rate());
        QVERIFY((limits.high > share.rate() || share.count == share.total));
        for (const double p : {limits.low, limits.high}) {
            const double distance = share.rate() - p;
            QVERIFY(isNear(distance * distance, kSquare * p * (1.0 - p) / double(share.total), 1e-7));
        }
    }
    const std::pair<std::uint64_t, double> ofNone[] = {{5, 43.4},  {10, 27.8},  {20, 16.1}, {30, 11.4},
                                                       {50, 7.13}, {100, 3.70}, {300, 1.26}};
    for (const auto& [of, percent] : ofNone) {
        QVERIFY(isNear(100.0 * wilsonInterval({0, of}).high, percent, 0.06));
        QCOMPARE(wilsonInterval({0, of}).low, 0.0);
    }
}

void TestInspection::withoutAHitTheLimitIsAsTabulated()
{
    const std::pair<std::uint64_t, double> table[] = {{5, 45.1},  {10, 25.9},  {20, 13.9}, {30, 9.5},
                                                      {50, 5.82}, {100, 2.95}, {300, 0.99}};
    for (const auto& [of, percent] : table) {
        QVERIFY(isNear(100.0 * zeroCountUpperBound(of), percent, 0.06));
        QVERIFY(isNear(std::pow(1.0 - zeroCountUpperBound(of), double(of)), 0.05, 1e-12));
        QCOMPARE(confidenceIntervalOf({0, of}).high, zeroCountUpperBound(of));
    }
    QCOMPARE(zeroCountSampleSize(0.01), 299U);
    QVERIFY(zeroCountUpperBound(299) < 0.01);
    QVERIFY(zeroCountUpperBound(298) > 0.01);
    QCOMPARE(confidenceIntervalOf({1, 50}).high, wilsonInterval({1, 50}).high);
}

void TestInspection::theGoodClassIsFoundByItsName()
{
    const std::vector<std::string> surface{"scratch", "Good", "dent"};
    QCOMPARE(findGoodClass(surface, ""), std::optional(1));
    QCOMPARE(findGoodClass(surface, "dent"), std::optional(2));
    QVERIFY(!findGoodClass(surface, "stain"));
    QCOMPARE(findGoodClass({"Cell", "No-Anomaly"}, ""), std::optional(1));
    QCOMPARE(findGoodClass({"不良", "良品"}, ""), std::optional(1));
    QVERIFY(!findGoodClass({"Sandal", "Sneaker"}, ""));
    QVERIFY(!findGoodClass({"good", "OK"}, ""));  // Ambiguous.
    QVERIFY(!findGoodClass({}, ""));
}

void TestInspection::aPieceIsAsDefectiveAsAllOtherClassesTogether()
{
    const std::vector<float> even{0.25F, 0.5F, 0.25F};
    QCOMPARE(defectScore(even, 1), 0.5);
    const std::vector<float> sure{1e-9F, 1.0F, 2e-9F};
    QVERIFY(isNear(defectScore(sure, 1), 3e-9, 1e-15));  // 1 − p would be 0
    const std::vector<float> broken{NAN, NAN, NAN};
    QCOMPARE(defectScore(broken, 1), 1.0);
}

void TestInspection::everyPointOfTheCurveCountsRight()
{
    std::mt19937 random(1);
    for (int i = 0; i < test::seeds(50); ++i) {
        const ScoredPieces pieces = randomPieces(random, 10 + i);
        const Inspection inspection = inspected(pieces);
        double before = -1.0;
        for (const ThresholdPoint& point : inspection.curve) {
            QVERIFY(point.threshold > before);
            before = point.threshold;
            QVERIFY(point.test == counted(pieces, point.threshold));
            QVERIFY(point.selection == point.test);
        }
        QCOMPARE(inspection.point().threshold, 0.5);
    }
}

void TestInspection::theCheapestThresholdIsCheaperThanAllOthers()
{
    std::mt19937 random(2);
    std::uniform_real_distribution<double> price(0.01, 100.0);
    for (int i = 0; i < test::seeds(100); ++i) {
        const ScoredPieces pieces = randomPieces(random, 400);
        const Inspection inspection = inspected(pieces);
        const ProductionAssumptions terms{1000.0 * price(random) / 101.0, price(random), price(random)};
        const auto costOf = [&](const InspectionErrors& wrong) {  // Returns the cost per 1,000 pieces.
            const double missed = terms.defectsPerThousand * double(wrong.misses) / double(inspection.test.defects);
            const double alarms =
                (1000.0 - terms.defectsPerThousand) * double(wrong.falseAlarms) / double(inspection.test.good);
            return missed * terms.missPrice + alarms * terms.falseAlarmPrice;
        };
        double least = costOf(counted(pieces, 2.0));  // Nothing is rejected.
        if (pieces.end() !=
            std::find_if(pieces.begin(), pieces.end(), [](const Piece& piece) { return piece.score >= 1; })) {
            least = INFINITY;  // No threshold up to 1 passes it.
        }
        for (const Piece& piece : pieces) {
            least = std::min(least, costOf(counted(pieces, piece.score)));
        }
        const ThresholdPoint& found = inspection.curve[lowestCostIndex(inspection, terms)];
        QVERIFY2(costOf(found.test) <= least * (1.0 + 1e-12),
                 qPrintable(QStringLiteral("%1 %2").arg(costOf(found.test)).arg(least)));
    }
}

void TestInspection::aLongCurveIsShortAndKeepsWhatMatters()
{
    std::mt19937 random(4);
    std::uniform_real_distribution<float> share(0.0F, 1.0F);
    ScoredPieces pieces;
    for (int i = 0; i < 20000; ++i) {
        pieces.push_back({share(random), i % 2 == 0});  // Random scores.
    }
    const Inspection inspection = inspected(pieces);
    QVERIFY2(inspection.curve.size() <= 250, qPrintable(QString::number(inspection.curve.size())));
    QCOMPARE(inspection.curve.front().threshold, 0.0);
    QCOMPARE(inspection.curve.front().test.falseAlarms, 10000U);
    QVERIFY(inspection.curve.back().test.falseAlarms < 200);
}

void TestInspection::theThresholdIsChosenByOtherImagesThanItIsJudgedBy()
{
    ScoredPieces validation;
    ScoredPieces test;
    for (int i = 0; i < 40; ++i) {  // Separable between 0.2 and 0.4; test defects score lower.
        validation.push_back({0.2F, false});
        validation.push_back({0.4F, true});
        test.push_back({0.1F, false});
        test.push_back({i < 10 ? 0.25F : 0.35F, true});
    }
    const Inspection inspection = inspected(test, validation);
    QVERIFY((inspection.validation == std::optional(PieceCounts{40, 40})));
    const ThresholdPoint& point = inspection.point();
    QVERIFY(isNear(point.threshold, 0.3, 1e-6));
    QVERIFY((point.selection == InspectionErrors{0, 0}));
    QVERIFY((point.test == InspectionErrors{10, 0}));
    QCOMPARE(inspection.misses(point), (Proportion{10, 40}));
    QCOMPARE(inspection.rule().goodClass, std::string("good"));
}

void TestInspection::byFewPiecesNoThresholdIsChosen()
{
    const ScoredPieces test{{0.1F, false}, {0.3F, true}};
    ScoredPieces validation(30, {0.1F, false});
    validation.insert(validation.end(), 29, {0.3F, true});
    QVERIFY(!inspected(test, validation).validation);
    QCOMPARE(inspected(test, validation).point().threshold, 0.5);
    validation.push_back({0.3F, true});
    QVERIFY(inspected(test, validation).validation.has_value());
    QVERIFY(isNear(inspected(test, validation).point().threshold, 0.2, 1e-6));

    Dataset data;  // A test set without defects gives no inspection.
    data.classNames = {"dent", "good", "scratch"};
    data.test = labelsOf({{0.1F, false}});
    QVERIFY(!computeInspection(data, kGood, predictionsFor({{0.1F, false}})));
}

void TestInspection::rareDefectsGiveMostlyFalseAlarms()
{
    const PieceCounts tried{100, 100};
    const InspectionErrors wrong{5, 5};  // 95 % found, 5 % false alarms
    const auto share = [&](double defects) {
        const ProductionForecast line = forecastProduction(tried, wrong, {defects, 0.0, 0.0});
        return (line.defects - line.missed) / line.rejected();
    };
    QVERIFY(isNear(share(500.0), 0.95, 0.001));
    QVERIFY(isNear(share(10.0), 0.16, 0.002));
    QVERIFY(isNear(share(1.0), 0.019, 0.0005));
    const ProductionForecast view = forecastProduction(tried, wrong, {10.0, 100.0, 2.0});
    QVERIFY(isNear(view.rejected(), 9.5 + 49.5, 1e-9));
    QVERIFY(isNear(view.cost, 0.5 * 100.0 + 49.5 * 2.0, 1e-9));
    QCOMPARE(forecastProduction({30, 70}, {0, 0}, {}).defects, 300.0);  // Defaults to the test set's rate.
}

void TestInspection::conclusionsDependOnTheSampleSize()
{
    const auto sentences = [](int defects, int missed, int good) {
        ScoredPieces pieces(std::size_t(good), {0.1F, false});
        pieces.insert(pieces.end(), std::size_t(defects - missed), {0.9F, true});
        pieces.insert(pieces.end(), std::size_t(missed), {0.2F, true});
        const Inspection inspection = inspected(pieces);
        QStringList conclusionTexts;
        for (const LocalizedText& sentence : inspectionConclusions(inspection)) {
            conclusionTexts << QString::fromStdString(sentence.str());
        }
        return conclusionTexts;
    };
    QVERIFY(sentences(50, 0, 100).front().contains(QStringLiteral("as high as 5.8 %")));
    QVERIFY(sentences(298, 0, 100).front().contains(QStringLiteral("below 1.0 % takes about 300 defects")));
    QVERIFY(sentences(299, 0, 100).front().contains(QStringLiteral("is below 1.0 % (95 % confidence)")));
    QVERIFY(sentences(29, 1, 100).front().startsWith(QStringLiteral("Only 29 defects were tested")));
    QCOMPARE(sentences(30, 0, 30).size(), 3);
    QCOMPARE(sentences(30, 1, 30).size(), 2);
    QVERIFY(sentences(30, 1, 30)[0].startsWith(QStringLiteral("The current threshold is the default, 50 %.")));
    QVERIFY(sentences(30, 1, 30).back().contains(QStringLiteral("Retraining gives a different model")));
    QVERIFY(sentences(30, 1, 29).front().startsWith(QStringLiteral("Only 29 good parts were tested")));
}

void TestInspection::thresholdsReadInPercentAndNeverRoundToAnEnd()
{
    const std::pair<double, std::string> table[] = {
        {0.0, "0 %"},         {0.5, "50 %"},           {0.1, "10 %"},          {0.3521, "35.2 %"}, {0.9, "90 %"},
        {1.2e-5, "0.0012 %"}, {0.999987, "99.9987 %"}, {2.5e-11, "2.5e-09 %"}, {1.0, "100 %"}};
    for (const auto& [threshold, text] : table) {
        QCOMPARE(formatThreshold(threshold), text);
    }
    for (int exponent = 1; exponent <= 53; ++exponent) {
        QVERIFY(QByteArray::fromStdString(formatThreshold(std::exp2(-exponent))).chopped(2).toDouble() > 0.0);
        QVERIFY(QByteArray::fromStdString(formatThreshold(1.0 - std::exp2(-exponent))).chopped(2).toDouble() < 100.0);
    }
}

void TestInspection::theSurestMistakesComeFirst()
{
    LabeledSamples images;
    images.labels = {0, 1, 0, 1, 0};
    Evaluation answers;
    answers.sampleIndices = {4, 3, 2, 1, 0};
    answers.probabilities = {0.4F, 0.6F, 0.1F, 0.9F, 0.05F, 0.95F, 0.6F, 0.4F, NAN, NAN};
    const std::vector<ConfidentMistake> found = mistakesByConfidence(answers, images);
    QCOMPARE(found.size(), std::size_t(3));
    QCOMPARE(found[0].mistake, (Mistake{2, 0, 1}));
    QCOMPARE(found[0].probability, 0.95F);
    QCOMPARE(found[1].mistake, (Mistake{4, 0, 1}));
    QCOMPARE(found[2].mistake, (Mistake{1, 1, 0}));
}

void TestInspection::aRunFolderGivesItBack()
{
    std::mt19937 random(5);
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    QVERIFY(!readInspection(folder));
    for (const ScoredPieces& validation : {ScoredPieces(), randomPieces(random, 300)}) {
        const Inspection inspection = inspected(randomPieces(random, 200), validation);
        QFile file(dir.filePath(QStringLiteral("summary.json")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(summaryJson({}, {}, {}, inspection).c_str());
        file.close();
        const auto read = readInspection(folder);
        QVERIFY(read.has_value());
        QCOMPARE(read->goodClass, inspection.goodClass);
        QVERIFY(read->test == inspection.test);
        QVERIFY(read->validation == inspection.validation);
        QVERIFY(read->curve == inspection.curve);
        QCOMPARE(read->selectedIndex, inspection.selectedIndex);
    }
}

void TestInspection::malformedSummariesGiveNoInspection()
{
    const QTemporaryDir dir;
    const QByteArray whole =
        QByteArray::fromStdString(summaryJson({}, {}, {}, inspected({{0.1F, false}, {0.3F, true}})));
    const auto read = [&dir](const QByteArray& text) {
        QFile file(dir.filePath(QStringLiteral("summary.json")));
        return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() && file.flush() &&
               readInspection(dir.path().toStdString()).has_value();
    };
    QVERIFY(read(whole));
    const std::pair<QByteArray, QByteArray> changes[] = {{"\"good_class\": \"good\"", "\"good_class\": 7"},
                                                         {"\"threshold\": 0.5", "\"threshold\": 0.75"},
                                                         {"\"defects\": 1,", "\"defects\": 0,"},
                                                         {"\"defects\": 1,", "\"defects\": -1,"},
                                                         {"\"curve\"", "\"curves\""},
                                                         {"\"tested\"", "\"testing\""}};
    for (const auto& [from, to] : changes) {
        QByteArray changed = whole;
        changed.replace(from, to);
        QVERIFY2(changed != whole, from.constData());
        QVERIFY2(!read(changed), from.constData());
    }
    QVERIFY(!read(whole.left(whole.size() / 2)));
    QVERIFY(!read("[]"));
}

QTEST_GUILESS_MAIN(TestInspection)

}  // namespace test_inspection

#include "test_inspection.moc"
