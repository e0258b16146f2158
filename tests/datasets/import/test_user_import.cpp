// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "datasets/catalog/inspect.h"
#include "datasets/import/frozen_test_set.h"
#include "datasets/import/import.h"
#include "datasets/import/shortcut_detection.h"
#include "datasets/import/split.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/scenario/parser.h>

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
#include <thread>
#include <utility>

namespace test_user_import {

using namespace gossip;
using namespace gossip::datasets;
using user_files::File;
using user_files::Files;

namespace {

using Kind = DataWarning::Kind;

std::size_t countOf(const ImportReport& report, Split part)
{
    return std::size_t(std::count_if(report.samples.begin(), report.samples.end(),
                                     [part](const SampleReport& each) { return each.part == part; }));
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
    return {images.names.begin(), images.names.end()};
}

/// Maps each image name to its split, or to the reason why it was excluded.
std::map<std::string, std::string> splitsByName(const ImportReport& report)
{
    std::map<std::string, std::string> found;
    for (const SampleReport& sample : report.samples) {
        found[sample.name] = sample.part == Split::excluded     ? sample.reason.str()
                             : sample.part == Split::test       ? "test"
                             : sample.part == Split::validation ? "validation"
                                                                : "training";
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
    void loadingGivesTheSameData();
    void theUploadIsTheSizeOfTheSourceFiles();
    void givenSplitsAreKeptAndLeaksExcluded();
    void aSingleClassTrainingSplitIsRedrawn();
    void classesAreMergedAndLeftOut();
    void limitsKeepTheProportions();
    void excludedSamplesAreNotReportedAgain();
    void lotsStayOnOneSide_data();
    void lotsStayOnOneSide();
    void lotsInBothSplitsAreReported_data();
    void lotsInBothSplitsAreReported();
    void duplicatesAndLabelConflictsAreReported();
    void labelConflictsAreFoundAmongUsedImages();
    void aRareColorDefectKeepsItsColor();
    void unusableDatasetsGiveOneError_data();
    void unusableDatasetsGiveOneError();
    void aFrozenTestSetKeepsItsMembers();
    void aLaterValidationShareKeepsTheFrozenTestSet();
    void aTinyDatasetHasNoValidationSet();
    void aLimitKeepsTheFrozenTestSet();
    void aMovedFolderKeepsItsTestSet();
    void concurrentFreezesLoseNoTestImages();
    void filesMayChangeWhileTheyAreRead_data();
    void filesMayChangeWhileTheyAreRead();
    void aReplacedFileWithTheOldSizeAndDateIsReadAgain();
    void shortcutFeaturesAreDetected_data();
    void shortcutFeaturesAreDetected();
    void proposalsAreScenariosThatStart();
    void theReportIsCsvAndJson();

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
          user_files::images("B/ng", 10, 4) + Files{{"A/ok/broken.png", "no picture"}, {"logo.png", "x"}});
    const ImportResult import = inspected({"dataset.split.validation_share=0.1"});
    const ImportReport& report = import.report;
    const Dataset& data = *import.data;
    QCOMPARE(report.samples.size(), std::size_t(72));
    QCOMPARE(countOf(report, Split::excluded), std::size_t(2));
    QCOMPARE(data.test.count(), std::size_t(14));       // 20 % of 50 and of 20
    QCOMPARE(data.validation.count(), std::size_t(7));  // 10 %
    QCOMPARE(data.train.count(), std::size_t(49));
    QVERIFY(data.classNames == (std::vector<std::string>{"ng", "ok"}));
    QVERIFY(data.groupNames == (std::vector<std::string>{"A", "B"}));
    QCOMPARE(report.goodClass, std::string("ok"));
    std::set<std::pair<Split, std::size_t>> seen;
    for (const SampleReport& sample : report.samples) {
        if (sample.part == Split::excluded) {
            QVERIFY(!sample.reason.text.empty());
            continue;
        }
        const LabeledSamples& part = sample.part == Split::training     ? data.train
                                     : sample.part == Split::validation ? data.validation
                                                                        : data.test;
        QVERIFY(seen.emplace(sample.part, sample.indexInSplit).second);
        QCOMPARE(part.names[sample.indexInSplit], sample.name);
        QCOMPARE(int(part.labels[sample.indexInSplit]), sample.label);
        QCOMPARE(int(part.groups[sample.indexInSplit]), sample.group);
        QCOMPARE(data.classNames[std::size_t(sample.label)], sample.foundClass);
        QCOMPARE(part.pixels.size(), part.count() * data.shape.size());
    }
    QCOMPARE(warningTextOf(report, Kind::unreadable),
             QStringLiteral("Images that could not be read: 1 of 71. The other 70 are used"));
}

void TestUserImport::loadingGivesTheSameData()
{
    write(user_files::images("ok", 12, 1) + user_files::images("ng", 12, 2));
    const ImportResult import = inspected();
    const auto loaded = load(scenario().dataset);
    QVERIFY2(loaded, loaded ? "" : loaded.error().str().c_str());
    QCOMPARE((*loaded)->id, std::string("data"));
    QCOMPARE(import.data->id, std::string("data"));
    QVERIFY((*loaded)->train.names == import.data->train.names);
    QVERIFY((*loaded)->train.pixels == import.data->train.pixels);
    QVERIFY((*loaded)->test.names == import.data->test.names);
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
            for (const std::string& name : split->names) {
                expected += std::uint64_t(QFile(m_folder->filePath(QString::fromStdString("data/" + name))).size());
            }
        }
        QVERIFY(expected > 0);
        QCOMPARE(data->sourceBytes, expected);
    }
    spec.path = m_folder->filePath(QStringLiteral("rows.csv")).toStdString();
    QVERIFY(std::abs(double((*load(spec))->sourceBytes) - 0.8 * double(table.size())) <= 20.0);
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
    const ImportResult mixed = inspected({"dataset.split.kind=random"});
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
    QVERIFY(warningTextOf(import.report, Kind::assumed).startsWith("The training set has only one class"));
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
    write(user_files::images("a", 75, 1) + user_files::images("b", 25, 2));
    const ImportResult import = inspected({"dataset.train_limit=40", "dataset.test_limit=8"});
    QCOMPARE(import.data->train.count(), std::size_t(40));
    QCOMPARE(import.report.classes[0].training, std::size_t(30));
    QCOMPARE(import.report.classes[0].test, std::size_t(6));
    QCOMPARE(countOf(import.report, Split::excluded), std::size_t(52));
}

void TestUserImport::excludedSamplesAreNotReportedAgain()
{
    write(user_files::images("ok", 10, 1) + user_files::images("ng", 10, 2) +
          Files{{"ok/broken.png", "no picture"}, {"ng/broken.png", "none either"}});
    QVERIFY(warningTextOf(inspected().report, Kind::unreadable).startsWith("Images that could not be read: 2 of 22."));
    const ImportReport one = inspected({R"(dataset.import.exclude=["ok/broken.png"])"}).report;
    QCOMPARE(warningTextOf(one, Kind::unreadable),
             QStringLiteral("Images that could not be read: 1 of 21. The other 20 are used"));
    const ImportReport none = inspected({R"(dataset.import.exclude=["ok/broken.png", "ng/broken.png"])"}).report;
    QVERIFY(warningTextOf(none, Kind::unreadable).isEmpty());
    QCOMPARE(splitsByName(none)["ok/broken.png"], std::string("excluded manually"));

    write(Files{{"../rows.csv", "x,class\n5,a\n2,b\n9,a\n4,b\n7,a\n1,b\n8,a,torn\n"}});
    Scenario table = scenario();
    table.dataset.path = m_folder->filePath(QStringLiteral("rows.csv")).toStdString();
    const Result<ImportResult> torn = inspectDataset(table);
    QVERIFY2(torn, torn ? "" : torn.error().str().c_str());
    QVERIFY(!warningTextOf(torn->report, Kind::unreadable).isEmpty());
    table.dataset.import.exclude = {"row 8"};
    const Result<ImportResult> settled = inspectDataset(table);
    QVERIFY(settled);
    QVERIFY(warningTextOf(settled->report, Kind::unreadable).isEmpty());
    QCOMPARE(splitsByName(settled->report)["row 8"], std::string("excluded manually"));
}

void TestUserImport::lotsStayOnOneSide_data()
{
    QTest::addColumn<QString>("place");  // The path of image %3 of class %1 and lot %2.
    QTest::addColumn<bool>("listed");
    QTest::addColumn<QString>("from");
    QTest::newRow("days below classes") << "%1/2024-01-%2/%3.pgm" << false << "folder";
    QTest::newRow("lots below classes") << "%1/lot%2/%3.pgm" << false << "folder";
    QTest::newRow("lots below classes and plants") << "plant %3/%1/lot%2/0.pgm" << false << "folder";
    QTest::newRow("parts as given, mixed anew") << "train/%1/2024-01-%2/%3.pgm" << false << "folder";
    QTest::newRow("a list beside folders") << "%1/lot%2/%3.pgm" << true << "folder";
    QTest::newRow("the usual pattern") << "%1/LOT%2_%3.pgm" << false << "pattern";
}

/// A lot contains good and defective parts. Either all of them are test images or none.
void TestUserImport::lotsStayOnOneSide()
{
    QFETCH(QString, place);
    QFETCH(bool, listed);
    QFETCH(QString, from);
    Files files;
    QByteArray list = "file,label\n";
    std::map<std::string, QString> lotOf;
    for (int i = 0; i < 80; ++i) {
        const QString label = i % 2 == 0 ? QStringLiteral("OK") : QStringLiteral("NG");
        const int site = i / 2 % 4;
        const QString lot = QString::number(10 + i / 8);
        QString name = place.arg(label, lot).replace(QStringLiteral("%3"), QString::number(site));
        name.replace(QStringLiteral("train"), site < 2 ? QStringLiteral("train") : QStringLiteral("test"));
        files.append({name.toUtf8(), user_files::image(i)});
        list += name.toUtf8() + "," + label.toUtf8() + "\n";
        lotOf[name.toStdString()] = place.startsWith(QStringLiteral("plant")) ? lot + QString::number(site) : lot;
    }
    write(files + (listed ? Files{{"labels.csv", list}} : Files()));
    const ImportResult import =
        inspected({"dataset.split.kind=group", "dataset.split.group_from=" + from.toStdString(),
                   from == QStringLiteral("pattern") ? "dataset.split.pattern=^([^_]+)_" : "seed=1"});
    std::map<QString, std::set<Split>> sides;
    for (const SampleReport& sample : import.report.samples) {
        sides[lotOf.at(sample.name)].insert(sample.part);
    }
    for (const auto& [lot, parts] : sides) {
        QVERIFY2(parts.size() == 1, qPrintable(lot));
        QVERIFY2(!parts.contains(Split::excluded), qPrintable(lot));
    }
    QCOMPARE(countOf(import.report, Split::test), std::size_t(16));
    QVERIFY(warningTextOf(import.report, Kind::leak).isEmpty());
}

void TestUserImport::lotsInBothSplitsAreReported_data()
{
    QTest::addColumn<QString>("place");  // The path of image %2 of lot %1.
    QTest::addColumn<QStringList>("settings");
    QTest::addColumn<QString>("lot");
    QTest::newRow("folders") << "2024-01-0%1/%2.pgm" << QStringList() << "2024-01-02";
    QTest::newRow("a pattern") << "LOT%1_%2.pgm"
                               << QStringList{"dataset.split.group_from=pattern", "dataset.split.pattern=^([^_]+)_"}
                               << "LOT2";
    QTest::newRow("a column") << "%1%2.pgm"
                              << QStringList{"dataset.split.group_from=column", "dataset.split.pattern=batch"} << "L2";
    QTest::newRow("kinds of defects are no lots") << "dent/%1%2.pgm" << QStringList() << "";
}

/// The source itself assigns lots 1 and 2 to training, and lots 2 and 3 to testing.
void TestUserImport::lotsInBothSplitsAreReported()
{
    QFETCH(QString, place);
    QFETCH(QStringList, settings);
    QFETCH(QString, lot);
    Files files;
    QByteArray list = "file,label,split,batch\n";
    for (int i = 0; i < 40; ++i) {
        const QString part = i < 20 ? QStringLiteral("train") : QStringLiteral("test");
        const QString label = i % 2 == 0 ? QStringLiteral("OK") : QStringLiteral("NG");
        const int number = i < 20 ? 1 + i / 10 : i / 10;
        QString name = part + '/' + label + '/' + place.arg(number).arg(i);
        name.replace(QStringLiteral("OK/dent"), QStringLiteral("OK"));
        files.append({name.toUtf8(), user_files::image(i)});
        list += (name + ',' + label + ',' + part + ",L%1\n").arg(number).toUtf8();
    }
    write(files + (lot == QStringLiteral("L2") ? Files{{"labels.csv", list}} : Files()));
    std::vector<std::string> wanted;
    for (const QString& setting : settings) {
        wanted.push_back(setting.toStdString());
    }
    const ImportReport report = inspected(wanted).report;
    QCOMPARE(countOf(report, Split::test), std::size_t(20));
    const QString sentence =
        QStringLiteral("Parts, lots or days in both the training and the test data: 1, such as %1. Their samples look "
                       "alike, so the test result will be too good. Split by part or lot");
    QCOMPARE(warningTextOf(report, Kind::leak), lot.isEmpty() ? QString() : sentence.arg(lot));
}

void TestUserImport::duplicatesAndLabelConflictsAreReported()
{
    Files files = user_files::images("a", 20, 1) + user_files::images("b", 20, 2);
    files.append(File{"a/copy.pgm", files[3].content});
    files.append(File{"b/wrong.pgm", files[5].content});
    files.append(File{"c/1.pgm", user_files::image(99)});
    files.append(File{"d/", {}});
    write(files);
    const ImportReport report = inspected().report;
    QVERIFY(warningTextOf(report, Kind::copies).startsWith("Samples that are exact copies of another: 1."));
    QVERIFY(warningTextOf(report, Kind::conflict).startsWith("Identical samples in two classes: 1."));
    QVERIFY(warningTextOf(report, Kind::smallClass).startsWith("The class c has only one sample"));
    QCOMPARE(warningTextOf(report, Kind::emptyClass), QStringLiteral("Classes with no images: \"d\""));
    QVERIFY(report.warnings.front().serious);
    QVERIFY(!report.warnings.back().serious);
    QCOMPARE(report.classes.back().name, std::string("d"));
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
    QCOMPARE(inspected({"dataset.import.colour=grey"}).data->shape.channels, 1);
}

void TestUserImport::unusableDatasetsGiveOneError_data()
{
    QTest::addColumn<QStringList>("folders");
    QTest::addColumn<QString>("setting");
    QTest::addColumn<QString>("sentence");
    QTest::newRow("one class")
        << QStringList{"ok"} << "seed=1"
        << "%1 has only one class (ok). Training needs at least two; add samples of another class";
    QTest::newRow("a good class that is not there")
        << QStringList{"ok", "ng"} << "dataset.import.good_class=fine"
        << "dataset.import.good_class: there is no class \"fine\" in the data; the classes are \"ng\", \"ok\"";
    QTest::newRow("one lot")
        << QStringList{"ok", "ng"}
        << R"x(dataset.split={"kind": "group", "group_from": "pattern", "pattern": "(pgm)"})x"
        << "dataset.split: cannot tell which images belong together. Put each part or lot into a "
           "folder of its own below its class, name a column of the list, or set group_from to pattern "
           "and give a pattern that matches the file names";
    QTest::newRow("no lots")
        << QStringList{"ok", "ng"} << "dataset.split.kind=group"
        << "dataset.split: cannot tell which images belong together. Put each part or lot into a "
           "folder of its own below its class, name a column of the list, or set group_from to pattern "
           "and give a pattern that matches the file names";
}

void TestUserImport::unusableDatasetsGiveOneError()
{
    QFETCH(QStringList, folders);
    QFETCH(QString, setting);
    QFETCH(QString, sentence);
    for (int i = 0; i < folders.size(); ++i) {
        write(user_files::images(folders[i].toUtf8(), 5, i));
    }
    const Scenario asked = scenario({setting.toStdString()});
    const Result<ImportResult> import = inspectDataset(asked);
    QVERIFY(!import);
    QCOMPARE(QString::fromStdString(import.error().str()),
             sentence.replace(QStringLiteral("%1"), QString::fromStdString(asked.dataset.path)));
}

void TestUserImport::aFrozenTestSetKeepsItsMembers()
{
    write(user_files::images("a", 50, 1) + user_files::images("b", 50, 2));
    const Scenario asked = scenario();
    const auto first = load(asked.dataset);
    QVERIFY(first);
    QVERIFY(loadFrozenTestSet(asked.dataset).tested.empty());
    QVERIFY(freezeTestSet(asked.dataset, **first));
    write(user_files::images("a/new", 60, 5) + user_files::images("b/new", 60, 6));
    const ImportResult later = inspected();
    const std::set<std::string> now = namesOf(later.data->test);
    for (const std::string& name : (*first)->test.names) {
        QVERIFY2(now.contains(name), name.c_str());
    }
    QVERIFY(now.size() > (*first)->test.count());
    for (const std::string& name : (*first)->train.names) {  // A model that is trained further has seen these.
        QVERIFY2(!now.contains(name), name.c_str());
    }
    QVERIFY(
        loadFrozenTestSet(scenario({"dataset.split.seed=2"}).dataset).tested.empty());  // A new seed has no frozen set.
    // A damaged file is treated as missing.
    const QDir kept(m_folder->filePath(QStringLiteral("share/gossiplab/tested")));
    QCOMPARE(kept.entryList(QDir::Files).size(), 1);
    idxfiles::write(kept, kept.entryList(QDir::Files).first(), "{\"subject\": 3, \"names");
    QVERIFY(loadFrozenTestSet(asked.dataset).tested.empty());
}

void TestUserImport::aLaterValidationShareKeepsTheFrozenTestSet()
{
    write(user_files::images("a", 30, 1) + user_files::images("b", 30, 2));
    const DatasetPtr first = *load(scenario().dataset);
    QVERIFY(freezeTestSet(scenario().dataset, *first));
    write(user_files::images("a/new", 60, 5));
    const DatasetSpec validated = scenario({"dataset.split.validation_share=0.2"}).dataset;
    const DatasetPtr later = *load(validated);
    QVERIFY(later->validation.count() > 0);
    QVERIFY(std::ranges::includes(namesOf(later->test), namesOf(first->test)));
    QCOMPARE(later->test.names, (*load(scenario().dataset))->test.names);
}

void TestUserImport::aTinyDatasetHasNoValidationSet()
{
    write(user_files::images("a", 10, 1) + user_files::images("b", 2, 2));
    const DatasetPtr data = *load(scenario({"dataset.split.validation_share=0.5"}).dataset);
    QCOMPARE(data->validation.count(), std::size_t(0));
    QCOMPARE(data->train.names, (*load(scenario().dataset))->train.names);
    QCOMPARE(std::ranges::count(data->train.labels, 1), 1);
}

void TestUserImport::aLimitKeepsTheFrozenTestSet()
{
    write(user_files::images("a", 50, 1) + user_files::images("b", 50, 2));
    const Scenario asked = scenario({"dataset.test_limit=8"});
    const auto first = load(asked.dataset);
    QVERIFY(first);
    QVERIFY(freezeTestSet(asked.dataset, **first));
    write(user_files::images("a/new", 300, 5));
    const ImportResult later = inspected({"dataset.test_limit=8"});
    QVERIFY(namesOf(later.data->test) == namesOf((*first)->test));
}

void TestUserImport::aMovedFolderKeepsItsTestSet()
{
    write(user_files::images("a", 50, 1) + user_files::images("b", 50, 2));
    Scenario asked = scenario();
    const auto first = load(asked.dataset);
    QVERIFY(first);
    Dataset judged;  // Has test images that a new split would not draw.
    judged.test.names.assign((*first)->train.names.begin(), (*first)->train.names.begin() + 10);
    QVERIFY(freezeTestSet(asked.dataset, judged));
    const std::unordered_set<std::string_view> present(judged.test.names.begin(), judged.test.names.end());
    const std::filesystem::path place = m_folder->filePath(QStringLiteral("elsewhere/data")).toStdString();
    asked.dataset.path = place.string();
    QVERIFY(loadFrozenTestSet(asked.dataset, present).tested.empty());  // The old folder exists, so this is other data.
    std::filesystem::create_directory(place.parent_path());
    std::filesystem::rename(scenario().dataset.path, place);
    QVERIFY(loadFrozenTestSet(asked.dataset, {"a/1.pgm", "b/other.pgm"}).tested.empty());
    const auto later = load(asked.dataset);
    QVERIFY(later);
    const std::set<std::string> now = namesOf((*later)->test);
    for (const std::string& name : judged.test.names) {
        QVERIFY2(now.contains(name), name.c_str());
    }
}

void TestUserImport::concurrentFreezesLoseNoTestImages()
{
    const DatasetSpec spec = scenario().dataset;
    constexpr int kPrograms = 8;
    std::vector<std::thread> programs;
    for (int i = 0; i < kPrograms; ++i) {
        programs.emplace_back([&spec, i] {
            Dataset data;
            data.test.names = {"common", std::to_string(i)};
            if (!freezeTestSet(spec, data)) {
                qWarning("not written");
            }
        });
    }
    for (std::thread& program : programs) {
        program.join();
    }
    QCOMPARE(loadFrozenTestSet(spec).tested.size(), std::size_t(kPrograms + 1));
}

void TestUserImport::filesMayChangeWhileTheyAreRead_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("sentence");
    const QString changed = QStringLiteral("it was changed while the folder was read; open the folder again");
    QTest::newRow("another picture") << user_files::image(77) << changed;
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
    report.classNames = {"a", "b"};
    std::vector<ImageTraits> all;
    std::mt19937 random(1);
    std::normal_distribution<float> noise;
    for (int i = 0; i < 200; ++i) {
        SampleReport sample;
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
    Scenario base = scenario();
    base.title["en"] = "Another story";
    base.workers.count = 3;
    base.faults.emplace_back();
    base.faults.back().workers = {2};
    const Result<ImportResult> import = inspectDataset(base);
    QVERIFY2(import, import ? "" : import.error().str().c_str());
    const Scenario& proposal = import->report.proposal;
    QVERIFY(checkScenario(proposal));
    QCOMPARE(proposal.name, std::string("data"));
    QCOMPARE(proposal.dataset.path, base.dataset.path);
    QVERIFY(proposal.title.empty());
    QVERIFY(proposal.faults.empty());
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
    QCOMPARE(lines.first(), QStringLiteral("name,class,group,part,reason"));
    QVERIFY(lines[21].startsWith("\"b/=1,\"\"x\"\".pgm\",b,,t"));
    const QJsonObject json = QJsonDocument::fromJson(QByteArray::fromStdString(toJson(report))).object();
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

QTEST_GUILESS_MAIN(TestUserImport)

}  // namespace test_user_import

#include "test_user_import.moc"
