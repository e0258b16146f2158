// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "datasets/import/image_checks/shortcut_detection.h"
#include "datasets/import/import.h"
#include "datasets/proposal/import_export.h"
#include "datasets/proposal/inspect.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/sample_names.h"
#include "tests/datasets/support/user_files.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QtTest>
#include <sys/stat.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <map>
#include <random>
#include <set>
#include <utility>

namespace test_user_import {

using namespace gossip;
using namespace gossip::datasets;
using user_files::File;
using user_files::Files;

namespace {

using Kind = DataWarning::Kind;

constexpr const char* kSitesAndClasses = R"(dataset.import.levels=["site", "class"])";

std::size_t countOf(const ImportReport& report, Split part)
{
    return std::size_t(std::count_if(report.samples.begin(), report.samples.end(),
                                     [part](const Sample& each) { return each.split == part; }));
}

/// Returns the report's message of the given kind, or an empty string.
QString warningTextOf(const ImportReport& report, Kind kind)
{
    const auto found = std::find_if(report.warnings.begin(), report.warnings.end(),
                                    [kind](const DataWarning& each) { return each.kind == kind; });
    return found == report.warnings.end() ? QString() : QString::fromStdString(found->text.str());
}

std::set<std::string> namesOf(const LabeledSamples& images)
{
    const std::vector<std::string> names = test::sampleNames(images);
    return {names.begin(), names.end()};
}

/// Maps each image name to its split, or to the reason why it was excluded.
std::map<std::string, std::string> splitsByName(const ImportReport& report)
{
    const std::map<Split, std::string> splitNames{
        {Split::training, "training"}, {Split::validation, "validation"}, {Split::test, "test"}};
    std::map<std::string, std::string> found;
    for (const Sample& sample : report.samples) {
        found[sample.name] = sample.split == Split::excluded ? sample.reason.str() : splitNames.at(sample.split);
    }
    return found;
}

}  // namespace

/// Tests importing user images: the split into training and test images, the warnings, and the proposed scenario.
class TestUserImport : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void everyImageIsInExactlyOneSplit();
    void earlierResultsAreNotData();
    void loadingGivesTheSameData();
    void theUploadIsTheSizeOfTheSourceFiles();
    void givenSplitsAreKeptAndLeaksExcluded();
    void aSingleClassTrainingSplitIsRedrawn();
    void classesAreMergedAndLeftOut();
    void limitsKeepTheProportions();
    void excludedSamplesAreNotReportedAgain();
    void duplicatesAndLabelConflictsAreReported();
    void labelConflictsAreFoundAmongUsedImages();
    void aRareColorDefectKeepsItsColor();
    void aTinyDatasetHasNoValidationSet();
    void filesMayChangeWhileTheyAreRead_data();
    void filesMayChangeWhileTheyAreRead();
    void aReplacedFileWithTheOldSizeAndDateIsReadAgain();
    void shortcutFeaturesAreDetected_data();
    void shortcutFeaturesAreDetected();
    void proposalsAreScenariosThatStart();
    void theReportIsCsvAndJson();
    void unusableDatasetsAreRefusedWithARemedy();
    void theSplitDoesNotDependOnTheHomeFolderOrEarlierRuns();
    void partsAreNumberedAndStayOnOneSide();
    void aChangedRoleReadsNoFileAgain();
    void theSummaryDescribesTheSites();
    void aSiteThatOnlyTestsIsNamed();
    void everyChoiceOfTheGoodClassClosesItsQuestion();
    void examplesComeFromTheOriginalFiles();
    void aBlankSiteCellCostsOnlyItsRow();

private:
    [[nodiscard]] Scenario scenario(const std::vector<std::string>& settings = {}) const
    {
        Result<Scenario> made = parseScenario("{}", settings);
        if (!made) {
            qFatal("%s", made.error().str().c_str());
        }
        made->dataset.path = m_folder->filePath(QStringLiteral("data")).toStdString();
        return *made;
    }
    void write(const Files& files) const { user_files::write(m_folder->filePath(QStringLiteral("data")), files); }
    /// Inspects the dataset and aborts the test if that fails.
    [[nodiscard]] ImportResult inspected(const std::vector<std::string>& settings = {}) const
    {
        Result<ImportResult> import = inspectDataset(scenario(settings));
        if (!import) {
            qFatal("%s", import.error().str().c_str());
        }
        return *import;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestUserImport::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
}

void TestUserImport::everyImageIsInExactlyOneSplit()
{
    write(user_files::images("A/ok", 30, 1) + user_files::images("A/ng", 10, 2) + user_files::images("B/ok", 20, 3) +
          user_files::images("B/ng", 10, 4) + Files{{"A/ok/broken.png", "no image"}, {"logo.png", "x"}});
    const ImportResult import = inspected({"dataset.split.validation_share=0.1", kSitesAndClasses});
    const ImportReport& report = import.report;
    const Dataset& data = *import.data;
    QCOMPARE(report.samples.size(), std::size_t(72));
    QCOMPARE(countOf(report, Split::excluded), std::size_t(2));
    QCOMPARE(data.train.count() + data.validation.count() + data.test.count(), std::size_t(70));
    QVERIFY(data.validation.count() > 0);
    QVERIFY(data.classNames == (std::vector<std::string>{"ng", "ok"}));
    QVERIFY(data.groupNames == (std::vector<std::string>{"A", "B"}));
    QCOMPARE(report.goodClass, std::string("ok"));
    std::set<std::pair<Split, std::size_t>> seen;
    for (const Sample& sample : report.samples) {
        if (sample.split == Split::excluded) {
            QVERIFY(!sample.reason.text.empty());
            continue;
        }
        const LabeledSamples& heldOut = sample.split == Split::validation ? data.validation : data.test;
        const LabeledSamples& part = sample.split == Split::training ? data.train : heldOut;
        QVERIFY(seen.emplace(sample.split, sample.indexInSplit).second);
        QCOMPARE(part.origins[sample.indexInSplit].name, sample.name);
        QCOMPARE(int(part.labels[sample.indexInSplit]), sample.label);
        QCOMPARE(data.groupNames[part.groups[sample.indexInSplit]], sample.site);
        QCOMPARE(std::ranges::count(part.origins, part.origins[sample.indexInSplit].part, &SampleOrigin::part), 1);
        QCOMPARE(data.classNames[std::size_t(sample.label)], sample.foundClass);
        QCOMPARE(part.pixels.size(), part.count() * data.shape.size());
    }
    QVERIFY(warningTextOf(report, Kind::unusedSamples).startsWith("Samples that cannot be used: 2 of 72,"));
    QVERIFY(report.classes[1].bySite == (std::vector<std::size_t>{30, 20}));
}

void TestUserImport::earlierResultsAreNotData()
{
    Files files{{"A/scenario.json", "{}"}};
    for (const char* name : {"study/scenario.json", "study/study.json", "study/scores.csv", "old/run/scenario.json",
                             "old/run/metrics.csv", "race/experiment.json", "race/runs.csv", "race/runs/1/x.csv"}) {
        files = files + Files{{name, "sample,score\na,1\n"}};
    }
    QByteArray rows = "width,result\n";
    for (int row = 0; row < 40; ++row) {
        rows += QByteArray::number(row % 7) + (row % 2 == 0 ? ",ok\n" : ",ng\n");
    }
    write(files + Files{{"A/parts.csv", rows}});
    QCOMPARE(inspected({}).report.samples.size(), std::size_t(40));
}

void TestUserImport::loadingGivesTheSameData()
{
    write(user_files::images("ok", 12, 1) + user_files::images("ng", 12, 2));
    const ImportResult import = inspected();
    const auto loaded = load(scenario().dataset);
    QVERIFY2(loaded, loaded ? "" : loaded.error().str().c_str());
    QCOMPARE((*loaded)->id, std::string("data"));
    QCOMPARE(import.data->id, std::string("data"));
    QVERIFY(test::sampleNames((*loaded)->train) == test::sampleNames(import.data->train));
    QVERIFY((*loaded)->train.pixels == import.data->train.pixels);
    QVERIFY(test::sampleNames((*loaded)->test) == test::sampleNames(import.data->test));
}

void TestUserImport::theUploadIsTheSizeOfTheSourceFiles()
{
    const Files files = user_files::images("ok", 20, 1) + user_files::images("ng", 20, 2);
    write(files);
    QByteArray table = "x,class\n";
    for (int row = 0; row < 100; ++row) {
        table += QByteArray::number(row * 1.5) + (row % 2 == 0 ? ",ok\n" : ",ng\n");
    }
    user_files::write(m_folder->path(), {{"all.zip", user_files::zip(files)}, {"rows.csv", table}});
    DatasetSpec spec = scenario({"dataset.split.validation_share=0.1"}).dataset;
    for (const char* source : {"data", "data", "all.zip"}) {  // The second import uses the cache.
        spec.path = m_folder->filePath(QLatin1String(source)).toStdString();
        const DatasetPtr data = *load(spec);
        std::uint64_t expected = 0;
        for (const LabeledSamples* split : {&data->train, &data->validation}) {
            for (const std::string& name : test::sampleNames(*split)) {
                expected += std::uint64_t(QFile(m_folder->filePath(QString::fromStdString("data/" + name))).size());
            }
        }
        QVERIFY(expected > 0);
        QCOMPARE(data->import.sourceBytes, expected);
    }
    spec.path = m_folder->filePath(QStringLiteral("rows.csv")).toStdString();
    const DatasetPtr rows = *load(spec);
    const double uploadedShare = 1.0 - double(rows->test.count()) / 100.0;
    QVERIFY(std::abs(double(rows->import.sourceBytes) - uploadedShare * double(table.size())) <= 20.0);
}

void TestUserImport::givenSplitsAreKeptAndLeaksExcluded()
{
    Files files = user_files::images("train/ok", 10, 1) + user_files::images("train/ng", 10, 2) +
                  user_files::images("test/ok", 5, 3) + user_files::images("test/ng", 5, 4);
    files.append(File{"train/ng/again.pgm", files.back().content});
    write(files);
    const ImportResult import = inspected();
    QCOMPARE(import.data->train.count(), std::size_t(20));
    QCOMPARE(import.data->test.count(), std::size_t(10));
    QCOMPARE(splitsByName(import.report)["train/ng/again.pgm"], std::string("a copy of it is in another split"));
    QVERIFY(warningTextOf(import.report, Kind::leak).startsWith("Samples in both the training and the test data: 1."));
    const ImportResult mixed = inspected({R"(dataset.import.levels=["ignore", "class"])"});
    QCOMPARE(mixed.data->test.count() + mixed.data->train.count(), std::size_t(31));  // Duplicates stay together.
    QVERIFY(warningTextOf(mixed.report, Kind::leak).isEmpty());
}

void TestUserImport::aSingleClassTrainingSplitIsRedrawn()
{
    write(user_files::images("train/good", 20, 1) + user_files::images("test/good", 5, 2) +
          user_files::images("test/dent", 10, 3));
    const ImportResult import = inspected();
    QVERIFY(import.report.classes[0].training > 0);
    QVERIFY(import.report.classes[1].training > 0);
    QVERIFY(warningTextOf(import.report, Kind::changedData).contains("fewer than two classes"));
}

void TestUserImport::classesAreMergedAndLeftOut()
{
    write(user_files::images("good", 20, 1) + user_files::images("dent", 10, 2) + user_files::images("stain", 10, 3) +
          user_files::images("other", 10, 4));
    const ImportResult all = inspected();
    const ImportResult merged = inspected({R"(dataset.import.classes={"NG": ["stain", "dent"], "OK": ["good"]})",
                                           R"(dataset.import.exclude=["good/3.pgm"])"});
    QVERIFY(merged.data->classNames == (std::vector<std::string>{"NG", "OK"}));
    QCOMPARE(merged.report.goodClass, std::string("OK"));
    std::map<std::string, std::string> where = splitsByName(merged.report);
    const std::map<std::string, std::string> before = splitsByName(all.report);
    QCOMPARE(where["other/1.pgm"], std::string("its class is left out"));
    QCOMPARE(where["good/3.pgm"], std::string("excluded manually"));
    for (const auto& [name, place] : before) {  // Merging classes does not change any image's split.
        QVERIFY(name.starts_with("other") || name == "good/3.pgm" || where[name] == place);
    }
    Result<ImportResult> unknown =
        inspectDataset(scenario({R"(dataset.import.classes={"NG": ["dint"], "OK": ["good"]})"}));
    QVERIFY(!unknown);
    QCOMPARE(QString::fromStdString(unknown.error().str()),
             QStringLiteral("dataset.import.classes: there is no class \"dint\" in the data; the classes are \"dent\", "
                            "\"good\", \"other\", "
                            "\"stain\""));
}

void TestUserImport::limitsKeepTheProportions()
{
    write(user_files::images("train/a", 60, 1) + user_files::images("train/b", 20, 2) +
          user_files::images("test/a", 15, 3) + user_files::images("test/b", 5, 4));
    const ImportResult import = inspected({"dataset.train_limit=40", "dataset.test_limit=8"});
    QCOMPARE(import.data->train.count(), std::size_t(40));
    QCOMPARE(import.report.classes[0].training, std::size_t(30));
    QCOMPARE(import.report.classes[0].test, std::size_t(6));
    QCOMPARE(countOf(import.report, Split::excluded), std::size_t(52));
}

void TestUserImport::excludedSamplesAreNotReportedAgain()
{
    write(user_files::images("ok", 10, 1) + user_files::images("ng", 10, 2) +
          Files{{"ok/broken.png", "no image"}, {"ng/broken.png", "none either"}});
    QVERIFY(warningTextOf(inspected().report, Kind::unusedSamples).startsWith("Samples that cannot be used: 2 of 22,"));
    const ImportReport none = inspected({R"(dataset.import.exclude=["ok/broken.png", "ng/broken.png"])"}).report;
    QVERIFY(warningTextOf(none, Kind::unusedSamples).isEmpty());
    QCOMPARE(splitsByName(none)["ok/broken.png"], std::string("excluded manually"));
}

void TestUserImport::duplicatesAndLabelConflictsAreReported()
{
    Files files = user_files::images("a", 20, 1) + user_files::images("b", 20, 2);
    files.append(File{"a/copy.pgm", files[3].content});
    files.append(File{"b/wrong.pgm", files[5].content});
    files.append(File{"c/1.pgm", user_files::image(99)});
    write(files);
    const ImportReport report = inspected().report;
    QVERIFY(warningTextOf(report, Kind::conflict).startsWith("Identical samples in two classes: 1."));
    QVERIFY(warningTextOf(report, Kind::tooFewSamples).contains("only one sample: \"c\""));
    QVERIFY(report.warnings.front().kind == Kind::conflict);
    QCOMPARE(splitsByName(report)["a/copy.pgm"], splitsByName(report)["a/3.pgm"]);
    for (const DataWarning& dataWarning : report.warnings) {
        if (dataWarning.kind == Kind::conflict) {
            QCOMPARE(report.samples[dataWarning.samples[0]].name, std::string("a/5.pgm"));
            QCOMPARE(report.samples[dataWarning.samples[1]].name, std::string("b/wrong.pgm"));
        }
    }
}

void TestUserImport::labelConflictsAreFoundAmongUsedImages()
{
    Files files = user_files::images("a", 20, 1) + user_files::images("b", 20, 2) + user_files::images("c", 20, 3);
    files.append(File{"b/again.pgm", files[3].content});
    files.append(File{"c/again.pgm", files[3].content});
    write(files);
    const ImportReport report = inspected({R"(dataset.import.exclude=["a/3.pgm"])"}).report;
    QVERIFY(warningTextOf(report, Kind::conflict).startsWith("Identical samples in two classes: 1."));
    QVERIFY(report.samples[report.warnings.front().samples[0]].name == "b/again.pgm");
}

void TestUserImport::aRareColorDefectKeepsItsColor()
{
    Files files = user_files::images("a", 30, 1) + user_files::images("b", 30, 2);
    files.append(File{"b/rust.ppm", "P6 16 16 255\n" + QByteArray("\x80\x10\x20").repeated(256)});
    write(files);
    QCOMPARE(inspected().data->shape.channels, 3);
    QCOMPARE(inspected({"dataset.import.color=gray"}).data->shape.channels, 1);
}

void TestUserImport::aTinyDatasetHasNoValidationSet()
{
    write(user_files::images("a", 10, 1) + user_files::images("b", 2, 2));
    const DatasetPtr data = *load(scenario({"dataset.split.validation_share=0.5"}).dataset);
    QCOMPARE(data->validation.count(), std::size_t(0));
    QCOMPARE(test::sampleNames(data->train), test::sampleNames((*load(scenario().dataset))->train));
    QCOMPARE(std::ranges::count(data->train.labels, 1), 1);
}

void TestUserImport::filesMayChangeWhileTheyAreRead_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("sentence");
    const QString changed = QStringLiteral("it was changed while the folder was read; open the folder again");
    QTest::newRow("another image") << user_files::image(77) << changed;
    QTest::newRow("half of it") << user_files::image(5).chopped(100) << changed;
    QTest::newRow("gone") << QByteArray() << QStringLiteral("it cannot be read: No such file or directory");
    QTest::newRow("a pipe, and nobody writes")
        << QByteArray("pipe") << QStringLiteral("it cannot be read: Operation not supported");
}

void TestUserImport::filesMayChangeWhileTheyAreRead()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, sentence);
    const Files files = user_files::images("ng", 20, 1) + user_files::images("ok", 20, 2);
    write(files);
    const std::filesystem::path file = m_folder->filePath(QStringLiteral("data/ok/5.pgm")).toStdString();
    const auto time = std::filesystem::last_write_time(file) - std::chrono::hours(1);
    std::filesystem::last_write_time(file, time);
    bool changed = false;
    // The first file has been read when this is called, the others have only been listed.
    const auto import = inspectDataset(scenario(), [&](double done) {
        if (done > 0.0 && !std::exchange(changed, true)) {
            std::filesystem::remove(file);
            if (content == "pipe") {
                mkfifo(file.c_str(), 0600);
            } else if (!content.isNull()) {
                std::ofstream(file, std::ios::binary).write(content.data(), content.size());
            }
        }
        return true;
    });
    QVERIFY2(import, import ? "" : import.error().str().c_str());
    QCOMPARE(QString::fromStdString(splitsByName(import->report)["ok/5.pgm"]), sentence);
    QCOMPARE(countOf(import->report, Split::excluded), std::size_t(1));
    // The file is restored with its old modification time. The cache must still give its real content.
    std::filesystem::remove(file);
    write({files[25]});
    std::filesystem::last_write_time(file, time);
    const ImportResult next = inspected();
    QCOMPARE(countOf(next.report, Split::excluded), std::size_t(0));
    QVERIFY(QDir(m_folder->filePath(QStringLiteral("cache"))).removeRecursively());
    QVERIFY(next.data->train.pixels == inspected().data->train.pixels);
}

void TestUserImport::shortcutFeaturesAreDetected_data()
{
    // The property in which the two classes differ, by three standard deviations.
    QTest::addColumn<float>("brighter");
    QTest::addColumn<float>("sharper");
    QTest::addColumn<int>("wider");
    QTest::addColumn<double>("later");  // [days]
    QTest::addColumn<QString>("sentence");
    QTest::newRow("nothing") << 0.0F << 1.0F << 0 << 0.0 << QString();
    QTest::newRow("lamp") << 0.15F << 1.0F << 0 << 0.0 << "Brightness alone";
    QTest::newRow("focus") << 0.0F << std::exp(0.9F) << 0 << 0.0 << "Sharpness alone";
    QTest::newRow("camera") << 0.0F << 1.0F << 30 << 0.0 << "Image size alone";
    QTest::newRow("day") << 0.0F << 1.0F << 0 << 30.0 << "The file date alone";
    QTest::newRow("folders copied one after the other") << 0.0F << 1.0F << 0 << 0.001 << QString();
}

void TestUserImport::shortcutFeaturesAreDetected()
{
    constexpr double kDay = 86400e9;  // [ns]
    QFETCH(float, brighter);
    QFETCH(float, sharper);
    QFETCH(int, wider);
    QFETCH(double, later);
    QFETCH(QString, sentence);
    ImportReport report;
    report.classes = {{"a"}, {"b"}};
    std::vector<ImageTraits> all;
    std::mt19937 random(1);
    std::normal_distribution<float> noise;
    for (int i = 0; i < 200; ++i) {
        Sample sample;
        sample.name = std::to_string(i);
        sample.label = i % 2;
        report.samples.push_back(sample);
        // Each image is a little different, whatever its class.
        ImageTraits traits;
        traits.brightness = 0.5F + 0.05F * noise(random) + (i % 2 == 0 ? 0.0F : brighter);
        traits.sharpness = 0.01F * std::exp(0.3F * noise(random)) * (i % 2 == 0 ? 1.0F : sharper);
        traits.height = 200;
        traits.width = int(300.0F + 10.0F * noise(random)) + (i % 2 == 0 ? 0 : wider);
        const double day = std::round(19000.0 + 10.0 * double(noise(random))) + 0.5;
        traits.modifiedNs = std::int64_t(kDay * (day + (i % 2 == 0 ? 0.0 : later)));
        all.push_back(traits);
    }
    const auto found = findShortcut(report, all);
    QCOMPARE(QString::fromUtf8(found ? found->text : "").left(sentence.size()), sentence);
    QCOMPARE(bool(found), !sentence.isEmpty());
    if (found) {
        // Two normal distributions 3 deviations apart: a threshold in the middle is right in 93.3 %.
        QVERIFY2(std::abs(found->balancedAccuracy - 0.933) < 0.05,
                 qPrintable(QString::number(found->balancedAccuracy)));
        QCOMPARE(found->chance, 0.5);
    }
}

void TestUserImport::proposalsAreScenariosThatStart()
{
    write(user_files::images("A/ok", 200, 1) + user_files::images("A/ng", 20, 2) + user_files::images("B/ok", 100, 3) +
          user_files::images("B/ng", 10, 4));
    Scenario base = scenario({kSitesAndClasses});
    base.title["en"] = "Another story";
    base.workers.count = 3;
    base.interventions.emplace_back();
    base.interventions.back().workers = {2};
    const Result<ImportResult> import = inspectDataset(base);
    QVERIFY2(import, import ? "" : import.error().str().c_str());
    const Scenario& proposal = import->report.proposal;
    QVERIFY(checkScenario(proposal));
    QCOMPARE(proposal.name, std::string("data"));
    QCOMPARE(proposal.dataset.path, base.dataset.path);
    QVERIFY(proposal.title.empty());
    QVERIFY(proposal.interventions.empty());
    QCOMPARE(int(proposal.dataset.partition.kind), int(PartitionKind::sites));
    QCOMPARE(proposal.workers.count, 2);
    QCOMPARE(proposal.workers.groups.size(), std::size_t(2));
    QCOMPARE(proposal.workers.groups[1].first, std::string("B"));
    QCOMPARE(proposal.workers.names[1], std::string("B"));
    QCOMPARE(int(proposal.training.sampling), int(Sampling::balanced));
    QCOMPARE(int(proposal.evaluation.metric), int(Metric::balancedAccuracy));
}

void TestUserImport::theReportIsCsvAndJson()
{
    write(user_files::images("a", 10, 1) + user_files::images("b", 10, 2) +
          Files{{"b/=1,\"x\".pgm", user_files::image(77)}});
    const ImportReport report = inspected().report;
    const QStringList lines = QString::fromStdString(splitAssignmentCsv(report)).split(QLatin1Char('\n'));
    QVERIFY(splitAssignmentCsv(report).starts_with("\xEF\xBB\xBFname,"));  // Excel needs the byte order mark.
    QCOMPARE(lines.size(), 23);
    QCOMPARE(lines.first(), QStringLiteral("name,class,site,part,split,reason"));
    QVERIFY(lines[21].startsWith("\"b/=1,\"\"x\"\".pgm\",b,,,t"));
    const QJsonObject json = QJsonDocument::fromJson(QByteArray::fromStdString(importReportJson(report))).object();
    QCOMPARE(json["samples"].toArray().size(), 21);
    QCOMPARE(json["classes"].toArray()[1].toObject()["name"].toString(), QStringLiteral("b"));
    QVERIFY(parseScenario(QJsonDocument(json["proposal"].toObject()).toJson().toStdString()));
}

void TestUserImport::aReplacedFileWithTheOldSizeAndDateIsReadAgain()
{
    write(user_files::images("ng", 20, 1) + user_files::images("ok", 20, 2));
    const ImportResult before = inspected();
    const std::filesystem::path file = m_folder->filePath(QStringLiteral("data/ok/5.pgm")).toStdString();
    const auto time = std::filesystem::last_write_time(file);
    QTest::qSleep(20);  // File times advance in ticks of up to 10 ms.
    std::fstream(file, std::ios::in | std::ios::out | std::ios::binary).seekp(-4, std::ios::end) << "edit";
    std::filesystem::last_write_time(file, time);
    const ImportResult after = inspected();
    QVERIFY(after.data->train.pixels != before.data->train.pixels ||
            after.data->test.pixels != before.data->test.pixels);
}

void TestUserImport::unusableDatasetsAreRefusedWithARemedy()
{
    write(user_files::images("ok", 5, 1) + Files{{"ng/1.png", "no image"}});
    const Result<ImportResult> single = inspectDataset(scenario());
    QVERIFY(!single);
    const QString why = QString::fromStdString(single.error().str());
    QVERIFY2(why.contains("ng/1.png"), qPrintable(why));
    QVERIFY2(!why.contains("Add samples"), qPrintable(why));
    write(user_files::images("ng", 5, 2));
    const Result<ImportResult> unknown = inspectDataset(scenario({"dataset.import.good_class=fine"}));
    QVERIFY(!unknown);
    QVERIFY(unknown.error().str().ends_with(R"(the classes are "ng", "ok")"));
}

void TestUserImport::theSplitDoesNotDependOnTheHomeFolderOrEarlierRuns()
{
    QByteArray table = "x,y,class\n";
    for (int row = 0; row < 300; ++row) {
        table += QByteArray::number(row * 37 % 101) + ".5," + QByteArray::number(row * 53 % 89) +
                 (row % 3 == 0 ? ".5,ng\n" : ".5,ok\n");
    }
    write({{"rows.csv", table}});
    const std::set<std::string> first = namesOf(inspected().data->test);
    QVERIFY(namesOf(inspected({"dataset.split.test_share=0.4"}).data->test) != first);
    QVERIFY(namesOf(inspected().data->test) == first);
    QVERIFY(!QDir(m_folder->filePath("share")).exists());
    qputenv("XDG_DATA_HOME", m_folder->filePath("other").toUtf8());
    Scenario moved = scenario();
    moved.dataset.path = m_folder->filePath("moved").toStdString();
    std::filesystem::rename(scenario().dataset.path, moved.dataset.path);
    QVERIFY(namesOf((*load(moved.dataset))->test) == first);
}

void TestUserImport::partsAreNumberedAndStayOnOneSide()
{
    for (int lot = 0; lot < 20; ++lot) {
        write(user_files::images("lot" + QByteArray::number(lot) + "/ok", 2, 2 * lot) +
              user_files::images("lot" + QByteArray::number(lot) + "/ng", 2, 2 * lot + 1));
    }
    const DatasetPtr data = inspected({R"(dataset.import.levels=["part", "class"])"}).data;
    std::set<std::uint32_t> trained;
    std::ranges::transform(data->train.origins, std::inserter(trained, trained.end()), &SampleOrigin::part);
    QCOMPARE(4 * trained.size(), data->train.count());
    QCOMPARE(data->test.origins.size(), data->test.count());
    QVERIFY(std::ranges::none_of(data->test.origins,
                                 [&trained](const SampleOrigin& each) { return trained.contains(each.part); }));
}

void TestUserImport::aChangedRoleReadsNoFileAgain()
{
    write(user_files::images("A/ok", 10, 1) + user_files::images("B/ng", 10, 2) + user_files::images("B/ok", 10, 3));
    const Scenario withSites = scenario({kSitesAndClasses});
    const DatasetPtr fresh = *load(withSites.dataset);
    Importer importer;
    QVERIFY(importer.inspect(scenario({R"(dataset.import.levels=["ignore", "class"])"})));
    for (const char* folder : {"data/A", "data/B", "cache"}) {
        QVERIFY(QDir(m_folder->filePath(folder)).removeRecursively());
    }
    const Result<ImportResult> again = importer.inspect(withSites);
    QVERIFY(again);
    QVERIFY(again->data->train.pixels == fresh->train.pixels);
    QVERIFY(again->data->groupNames == fresh->groupNames);
    QVERIFY(!importer.inspect(scenario({kSitesAndClasses, "dataset.import.good_class=missing"})));
    QCOMPARE(importer.layout().levels.size(), std::size_t(2));
}

void TestUserImport::theSummaryDescribesTheSites()
{
    write(user_files::images("A/ok", 10, 1) + user_files::images("A/dent", 10, 2) + user_files::images("B/pit", 10, 3));
    QCOMPARE(inspected({kSitesAndClasses}).report.summary.str(),
             std::string("2 sites, 2 kinds of defects. No site has seen all of them."));
    QVERIFY(inspected({R"(dataset.import.levels=["ignore", "class"])"})
                .report.summary.str()
                .ends_with("not divided into sites."));
}

void TestUserImport::aSiteThatOnlyTestsIsNamed()
{
    write(user_files::images("A/train/ok", 9, 1) + user_files::images("B/train/ng", 9, 2) +
          user_files::images("C/test/ok", 9, 3) + user_files::images("C/test/ng", 9, 4));
    const ImportReport report = inspected({R"(dataset.import.levels=["site", "split", "class"])"}).report;
    QVERIFY(warningTextOf(report, Kind::tooFewSamples).contains("is training data: \"C\""));
}

void TestUserImport::everyChoiceOfTheGoodClassClosesItsQuestion()
{
    write(user_files::images("0", 20, 1) + user_files::images("1", 10, 2));
    const ImportReport report = inspected().report;
    QCOMPARE(report.questions.size(), std::size_t(1));
    const Question& question = report.questions.front();
    QVERIFY(question.kind == Question::Kind::goodClass);
    QVERIFY(!question.isSafe);
    std::vector<std::string> chosen;
    for (const Question::Choice& choice : question.choices) {
        const ImportReport answered = inspected(choice.settings).report;
        QVERIFY(answered.questions.empty());
        chosen.push_back(answered.goodClass);
    }
    QVERIFY(chosen == (std::vector<std::string>{"", "0", "1"}));
}

void TestUserImport::examplesComeFromTheOriginalFiles()
{
    write(user_files::wideImages("good", 3, false) + user_files::images("pit", 3, 1));
    const ImportResult import = inspected({"dataset.import.size=[16,16]"});
    const std::vector<std::size_t> samples{5, 0, 99};
    const std::vector<ExampleImage> examples = readExamples(import, samples, 113);
    QCOMPARE(examples[0].shape, (ImageShape{1, 113, 113}));
    QCOMPARE(examples[1].shape, (ImageShape{1, 46, 113}));
    QCOMPARE(examples[1].pixels.size(), examples[1].shape.size());
    QVERIFY(examples[2].pixels.empty());
}

void TestUserImport::aBlankSiteCellCostsOnlyItsRow()
{
    QByteArray table = "site,x,class\n";
    for (int row = 0; row < 200; ++row) {
        if (row != 7) {
            table += row < 100 ? "Osaka" : "Nagoya";
        }
        table += ',' + QByteArray::number(row * 37 % 211) + (row % 3 == 0 ? ".5,ng\n" : ".5,ok\n");
    }
    write({{"rows.csv", table}});
    const ImportReport report = inspected().report;
    QVERIFY(report.sites == (std::vector<std::string>{"Nagoya", "Osaka"}));
    QCOMPARE(warningTextOf(report, Kind::unusedSamples),
             QString("Samples that cannot be used: 1 of 200, such as row 9 (it has no site; write it into every row)"));
}

QTEST_GUILESS_MAIN(TestUserImport)

}  // namespace test_user_import

#include "test_user_import.moc"
