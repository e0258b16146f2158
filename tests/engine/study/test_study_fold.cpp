// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that a fold of a study, run by itself, is the study's fold: the same scores, traffic and model.
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "datasets/inference/predictor.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/learning/scores/detection.h"
#include "engine/report/study/study_page.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/run.h"
#include "engine/study/study_driver.h"
#include "engine/study/study_fold.h"
#include "engine/study/study_network.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/random_backbone.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <random>
#include <set>

namespace test_study_fold {

using namespace gossip;

namespace {

constexpr double kRate = 0.1;

template <class T>
T valueOf(Result<T> result)
{
    if (!result) {
        qFatal("%s", result.error().str().c_str());
    }
    return std::move(*result);
}

/// Two sites with different nominal values. A fifth of the rows are defective, and overlap with the good ones.
QByteArray overlappingTable()
{
    std::mt19937 random(1);
    std::normal_distribution<double> noise;
    QByteArray text = "site,width,weight,class\n";
    for (int row = 0; row < 600; ++row) {
        const bool isDefect = row % 5 == 0;
        const int site = row % 2;
        text += site == 0 ? "A," : "B,";
        text += QByteArray::number(10.0 * site + noise(random) + (isDefect ? 2.0 : 0.0)) + ',';
        text += QByteArray::number(noise(random)) + (isDefect ? ",NG\n" : ",OK\n");
    }
    return text;
}

/// Returns the scores of the first fold in \p column of the study's scores.csv, by the name of the sample.
std::map<std::string, double> scoresOfFirstFold(const std::string& folder, const QByteArray& column)
{
    QFile file(QString::fromStdString(folder + "/scores.csv"));
    static_cast<void>(file.open(QIODevice::ReadOnly));
    const QList<QByteArray> header = file.readLine().trimmed().split(',');
    std::map<std::string, double> scores;
    while (!file.atEnd()) {
        const QList<QByteArray> cells = file.readLine().trimmed().split(',');
        if (cells[header.indexOf("fold")] == "1") {
            scores[cells.front().toStdString()] = cells[header.indexOf(column)].toDouble();
        }
    }
    return scores;
}

}  // namespace

class TestStudyFold : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void theThresholdIsPerSiteAndTheWorstViewDecides();
    void aReplayMatchesItsFold_data();
    void aReplayMatchesItsFold();
    void theExportRejectsWhatTheRunCounted();
    void otherWorkersAndSplitsKeepTheTestSamples();
    void trainingAloneSharesNothing();
    void aValidationSetComesFromTheTrainingSamples();
    void theTimeOnANetworkFollowsItsBottleneck();

private:
    [[nodiscard]] std::string path(const QString& name) const { return m_folder.filePath(name).toStdString(); }
    /// Returns the study that is kept in the folder \p name, and runs it if it is not there yet.
    Study studyNamed(const QString& name);
    [[nodiscard]] Scenario changedFold(const QString& name, const Settings& settings);

    QTemporaryDir m_folder;
};

void TestStudyFold::initTestCase()
{
    using user_files::images;
    user_files::write(m_folder.filePath("parts"), images("A/good", 50, 1, 60) + images("A/dent", 15, 2, 63) +
                                                      images("B/good", 50, 3, 70) + images("B/crack", 15, 4, 74));
    user_files::write(m_folder.path(), {{"rows.csv", overlappingTable()}});
    test::writeRandomBackbone(path("backbone.safetensors"));
}

Study TestStudyFold::studyNamed(const QString& name)
{
    if (isStudyFolder(path(name))) {
        return *readStudy(path(name));
    }
    Settings settings{"dataset.path=" + path("parts"), "dataset.import.levels=[site,class]"};
    if (name == "table") {
        settings = {"dataset.path=" + path("rows.csv")};
    } else if (name == "one site") {
        settings.back() = "dataset.import.levels=[ignore,class]";
    } else if (name == "backbone") {
        settings.push_back("model.backbone=" + path("backbone.safetensors"));
    }
    Scenario proposal = inspectDataset(ScenarioDocument().with(settings)->scenario())->report.proposal;
    proposal.stop = {.steps = 60};
    return valueOf(runStudy(
        {.folder = path(name), .scenario = proposal, .falseAlarmRate = kRate, .load = [](const Scenario& scenario) {
             return datasets::loadForTraining(scenario);
         }}));
}

Scenario TestStudyFold::changedFold(const QString& name, const Settings& settings)
{
    return ScenarioDocument(*firstFoldScenario(studyNamed(name))).with(settings)->scenario();
}

void TestStudyFold::theThresholdIsPerSiteAndTheWorstViewDecides()
{
    // Site 0 has the good scores 0, 1 and 2, of which a new one exceeds the highest with probability 1/4. The last site
    // has no good part. Samples 3 and 4 are views of one part, and the view without the defect scores highest.
    const std::vector<float> scores{0, 1, 2, 2.5F, 1, 1.5F, 10, 9, 20};
    LabeledSamples split{.pixels = {}, .labels = {0, 0, 0, 0, 1, 1, 0, 1, 1}, .groups = {0, 0, 0, 0, 0, 0, 1, 1, 2}};
    std::vector<std::uint32_t> samples;
    std::vector<float> logits;
    for (const std::uint32_t part : {0, 1, 2, 3, 3, 4, 5, 6, 7}) {
        logits.insert(logits.end(), {0.0F, scores[samples.size()]});
        samples.push_back(std::uint32_t(samples.size()));
        split.origins.push_back({.part = part / 5, .viewOf = part});
    }
    const Detection found = detect({.goodClass = 0, .falseAlarmRate = 0.25, .sites = 3}, split, samples, logits);
    QCOMPARE(found.thresholds, (std::vector<std::optional<double>>{2.0, 10.0, std::nullopt}));
    QCOMPARE(found.parts.size(), 7U);
    QCOMPARE(found.parts[3].sample, 3U);
    QCOMPARE(found.parts[3].truth, 1);
    QCOMPARE(found.rate, 1.0 / 3.0);
    QCOMPARE(found.independentDefects, 2U);  // The two defects of site 0 are of one lot.
}

void TestStudyFold::aReplayMatchesItsFold_data()
{
    QTest::addColumn<QByteArray>("column");
    QTest::newRow("backbone") << QByteArray("gossip");
    QTest::newRow("table") << QByteArray("gossip");
    QTest::newRow("from scratch") << QByteArray("gossip");
    QTest::newRow("one site") << QByteArray("centralized");
}

void TestStudyFold::aReplayMatchesItsFold()
{
    QFETCH(QByteArray, column);
    const QString name = QTest::currentDataTag();
    const Study study = studyNamed(name);
    const Scenario fold = changedFold(name, {});
    const DatasetPtr data = valueOf(datasets::loadForTraining(fold));
    const Summary summary = valueOf(Run::start(fold, data, {}))->wait();
    QCOMPARE(double(summary.totalBytes()), *study.bytesSent.front());
    const std::map<std::string, double> expected = scoresOfFirstFold(path(name), column);
    const std::vector<PartAnswer>& parts = summary.evaluation->detection->parts;
    QCOMPARE(parts.size(), expected.size());
    for (const PartAnswer& part : parts) {
        QVERIFY(std::abs(part.score - expected.at(data->test.origins[part.sample].name)) < 1e-4);
    }
    const InspectionErrors errors = inspectionErrorsOf(fold, summary);
    QCOMPARE(1.0 - errors.misses->rate(), *summary.final.metrics.averagedDetectionRate);
    QVERIFY(errors.falseAlarms->rate() <= kRate);
}

void TestStudyFold::theExportRejectsWhatTheRunCounted()
{
    const Scenario fold = changedFold("backbone", {});
    const DatasetPtr data = valueOf(datasets::loadForTraining(fold));
    const Summary summary = valueOf(Run::start(fold, data, {.folder = path("exported")}))->wait();
    const Detection& counted = *summary.evaluation->detection;
    QVERIFY(!ModelFile::convert(path("exported/model.onnx"), path("for-no-site.onnx")));
    for (const std::string& site : data->groupNames) {
        QVERIFY(ModelFile::convert(path("exported/model.onnx"), path("for-") + site + ".onnx", {}, site));
    }
    for (const PartAnswer& part : counted.parts) {
        const std::string& site = data->groupNames[data->test.groups[part.sample]];
        const ModelFilePtr model = valueOf(ModelFile::read(path("for-") + site + ".onnx"));
        datasets::Predictor predictor(model, model->inspection());
        predictor.add(path("parts/") + data->test.origins[part.sample].name);
        datasets::SamplePrediction predicted;
        predictor.run([&predicted](const std::vector<datasets::SamplePrediction>& newest, std::size_t) {
            predicted = newest.front();
            return true;
        });
        QVERIFY(predicted.threshold);
        QVERIFY(std::abs(predicted.defectScore - part.score) < 1e-3);
        QCOMPARE(predicted.answer.label, part.predicted);
    }
}

void TestStudyFold::otherWorkersAndSplitsKeepTheTestSamples()
{
    const DatasetPtr original = valueOf(datasets::loadForTraining(changedFold("table", {})));
    for (const char* setting : {"workers.count=1", "workers.count=7", "dataset.partition.kind=iid"}) {
        const Scenario changed = changedFold("table", {setting});
        const DatasetPtr data = valueOf(datasets::loadForTraining(changed));
        QCOMPARE(data->modelInputs().test.values, original->modelInputs().test.values);
        QCOMPARE(valueOf(Run::start(changed, data, {}))->wait().outcome, RunState::finished);
    }
}

void TestStudyFold::trainingAloneSharesNothing()
{
    const Scenario alone = changedFold("backbone", {"protocol.id=isolated"});
    const DatasetPtr data = valueOf(datasets::loadForTraining(alone));
    const std::unique_ptr<Run> run = valueOf(Run::start(alone, data, {}));
    QCOMPARE(run->wait().totalBytes(), 0U);
    const TrainedModel second = valueOf(run->trainedModel({1}));
    QCOMPARE(second.sites().size(), 1U);
    QCOMPARE(second.calibration->site, std::string("B"));
    QVERIFY(second.gaussian()->whitening != data->fold->sites[1].gaussian->whitening);
}

void TestStudyFold::aValidationSetComesFromTheTrainingSamples()
{
    const DatasetPtr whole = valueOf(datasets::loadForTraining(changedFold("backbone", {})));
    const DatasetPtr data =
        valueOf(datasets::loadForTraining(changedFold("backbone", {"dataset.split.validation_share=0.1"})));
    QCOMPARE(data->test.pixels, whole->test.pixels);
    QCOMPARE(data->train.count() + data->validation.count(), whole->train.count());
    QCOMPARE(std::set(data->validation.labels.begin(), data->validation.labels.end()).size(), 3U);
    QVERIFY(data->fold->sites[0].gaussian->scaling.mean != whole->fold->sites[0].gaussian->scaling.mean);
}

void TestStudyFold::theTimeOnANetworkFollowsItsBottleneck()
{
    studyNamed("backbone");
    const auto secondsOn = [this](double roundTripMs, double bandwidthMbps) {
        const MeasuredNetwork network{{.latencyMs = roundTripMs, .bandwidthMbps = bandwidthMbps}, 2, 1.0};
        return valueOf(setStudyNetwork(path("backbone"), network)).network->trainingS;
    };
    QVERIFY(std::abs(secondsOn(0.0, 0.0) - 30 * 0.01) < 0.001);  // Each site makes 30 steps of at least 10 ms.
    // The sum for the Gaussian goes there and back. It has a triangle and the variances of 64 features for each of two
    // blocks.
    constexpr double kSumBits = 2 * (64 * 65 / 2 + 64) * 32;
    QVERIFY(secondsOn(0.0, 0.01) > 2 * kSumBits / 10'000);
    const double slow = secondsOn(800.0, 0.0);
    QVERIFY(slow > 0.9);  // A site may get only 30 steps ahead of the reports of the others.
    const Result<Study> lossy =
        setStudyNetwork(path("backbone"), {{.latencyMs = 20.0, .bandwidthMbps = 10.0, .packetLoss = 0.5}, 2, 1.0});
    QVERIFY(!lossy);
    QVERIFY(lossy.error().str().starts_with("The forecast does not hold"));
    const Study reopened = studyNamed("backbone");
    QCOMPARE(reopened.network->trainingS, slow);
    QCOMPARE(firstFoldScenario(reopened)->network.latencyMs, 400.0);
    const Scenario replay = *firstFoldScenario(reopened);
    const Summary replayed = valueOf(Run::start(replay, valueOf(datasets::loadForTraining(replay)), {}))->wait();
    QVERIFY2(replayed.totalSeconds() > 0.5 * slow, qPrintable(QString("%1 %2").arg(replayed.totalSeconds()).arg(slow)));
    QVERIFY2(replayed.totalSeconds() <= 1.05 * slow,
             qPrintable(QString("%1 %2").arg(replayed.totalSeconds()).arg(slow)));
    QCOMPARE(studyPage(reopened).facts.back().meaning.str(), std::string("for one training on your network"));

    // The study waits for its worst site, and for that site's dropouts.
    MeasuredNetwork uneven{{}, 2, 1.0};
    uneven.sites = {{.name = allSites(reopened.scenario.workers).back().first, .bothWays = {.latencyMs = 800.0}}};
    QCOMPARE(valueOf(setStudyNetwork(path("backbone"), uneven)).network->trainingS, slow);
    uneven.sites.front().bothWays.dropouts = 0.25;
    QVERIFY(valueOf(setStudyNetwork(path("backbone"), uneven)).network->trainingS > slow / 0.75);
    const Study withDropouts = studyNamed("backbone");
    QVERIFY(withDropouts.network->measured == uneven);
    const std::string ofSite =
        uneven.sites.front().name + ": a round trip of 800 ms, 0 % ping loss, ∞ Mbit/s and 25 % dropouts.";
    QVERIFY(std::ranges::any_of(studyPage(withDropouts).evidence, [&ofSite](const auto& topic) {
        return topic.text.str().find(ofSite) != std::string::npos;
    }));
    QVERIFY(hasRandomDropouts(*firstFoldScenario(withDropouts)));
    for (const char* fault : {"network.dropouts=0.1", "pc.kind=switched-off"}) {
        const Scenario faulty = valueOf(ScenarioDocument(reopened.scenario).with({fault})).scenario();
        const Result<Study> refused = runStudy({.folder = path("faulty"), .scenario = faulty});
        QVERIFY(!refused);
        QVERIFY(refused.error().str().starts_with("A study trains without faults"));
    }

    // This is what version 4.0 wrote.
    user_files::write(m_folder.filePath("backbone"),
                      {{"network.json", "{\"round_trip_ms\": 60.0, \"ping_loss\": 0.02, \"bandwidth_mbps\": 20.0, "
                                        "\"step_ms\": 1.0, \"training_s\": 7.5, \"step_with_waits_ms\": 10.0, "
                                        "\"workers\": 2}"}});
    QVERIFY(studyNamed("backbone").network->measured ==
            (MeasuredNetwork{{.latencyMs = 60.0, .bandwidthMbps = 20.0, .packetLoss = 0.02}, 2, 1.0}));
    QCOMPARE(studyNamed("backbone").network->trainingS, 7.5);
    user_files::write(m_folder.filePath("backbone"), {{"network.json", "{\"schema_version\": 3}"}});
    QVERIFY(readStudy(path("backbone")).error().str().find("from a newer version") != std::string::npos);
    user_files::write(m_folder.filePath("backbone"), {{"network.json", "[1"}});
    const Result<Study> damaged = readStudy(m_folder.filePath("backbone").toStdString());
    QVERIFY(!damaged);
    QVERIFY(damaged.error().str().find("network.json is damaged") != std::string::npos);
}

QTEST_GUILESS_MAIN(TestStudyFold)

}  // namespace test_study_fold

#include "test_study_fold.moc"
