// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "engine/core/text/csv_splitter.h"
#include "engine/core/text/format.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/cifar_files.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/programs.h"

#include <QDir>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtTest>
#include <sys/types.h>

#include <cmath>
#include <csignal>
#include <memory>

namespace test_cli {

using namespace gossip::test;

namespace {

/// Returns the rows of a CSV file without the header and an incomplete last line, or nothing if any row has the wrong
/// number of fields.
QList<QByteArrayList> rowsOf(const QString& path)
{
    QByteArrayList lines = contentOf(path).split('\n');
    lines.removeLast();  // The last element is empty or an incomplete line.
    QList<QByteArrayList> rows;
    for (const QByteArray& line : lines) {
        QByteArrayList& row = rows.emplaceBack();
        for (const std::string& cell : gossip::splitCsvLine(line.toStdString()).cells) {
            row << QByteArray::fromStdString(cell);
        }
        if (rows.last().size() != rows.first().size()) {
            return {};
        }
    }
    return rows.mid(1);
}

}  // namespace

/// Tests the command-line program: running scenarios, error messages, exit codes and the files that it writes.
class TestCli : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void badInputIsOneSentenceAndExitTwo_data();
    void badInputIsOneSentenceAndExitTwo();
    void badDataIsOneSentenceAndExitTwo_data();
    void badDataIsOneSentenceAndExitTwo();
    void foldersThatCannotTakeARunAreRefused();
    void aFullDiskIsReportedAndFailsTheRun();
    void aFailedRunSuggestsAFix();
    void aModelThatCallsEverythingGoodGetsAWarning();
    void lessonsAreListedAndValidated();
    void aRunIsExportedAsCsvWithoutAnIncompleteLine();
    void helpAndVersionContainNoBuildPaths();
    void listsAreComplete_data();
    void listsAreComplete();
    void topologiesListTheirSpectralGap();
    void aRunReportsItsExpectedTraffic();
    void terminalSummaryAndCsvAgree();
    void aRunReportsTheAccuracyLimitOfOneSite();
    void aRingExchangesWithNeighborsOnly();
    void effectsOfLostMessagesAreReported();
    void aFullStandardOutputIsNotSuccess();
    void aScenarioThatLinksToItselfIsRefused();
    void aRunWhoseFolderIsRemovedFails();
    void aShortRunWritesEveryFile();
    void croppedImagesTrainFromFolderAndArchive_data();
    void croppedImagesTrainFromFolderAndArchive();
    void jsonOutputEqualsTheSummaryFile();
    void settingsAndSeedReachTheScenario();
    void shippedScenariosAreReadableByName();
    void interruptStopsCleanlyWithEverythingWritten_data();
    void interruptStopsCleanlyWithEverythingWritten();
    void killLeavesWhatWasRecordedReadable();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder->filePath(name); }
    /// Starts the small run without an end and waits until its metrics.csv has some rows.
    void startEndless(QProcess& process);

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCli::initTestCase()
{
    QVERIFY2(QFile::exists(program()), "build the target gossiplab-cli first");
}

void TestCli::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    idxfiles::write(QDir(m_folder->path()), QStringLiteral("small.json"), kSmallRun);
    QVERIFY(QDir::setCurrent(m_folder->path()));
}

void TestCli::badInputIsOneSentenceAndExitTwo_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("reason");
    const auto withSetting = [](const char* setting) { return QStringList{"run", "small.json", "--set", setting}; };
    QTest::newRow("nothing") << QStringList{} << "subcommand is required";
    QTest::newRow("unknown command") << QStringList{"train"} << "Unknown command or option \"train\"";
    QTest::newRow("unknown option") << QStringList{"run", "small.json", "--fast"} << "--fast";
    QTest::newRow("no scenario") << QStringList{"run"} << "SCENARIO is required";
    QTest::newRow("two scenarios") << QStringList{"run", "small.json", "other.json"} << "other.json";
    QTest::newRow("unknown list") << QStringList{"list", "cats"} << "protocols";
    QTest::newRow("missing file") << QStringList{"run", "missing.json"} << "There is no scenario file missing.json";
    QTest::newRow("folder") << QStringList{"run", "."} << ". is a folder";
    QTest::newRow("endless file") << QStringList{"run", "/dev/zero"} << "too large";
    QTest::newRow("unknown key") << withSetting("training.speed=3") << "training.speed";
    QTest::newRow("p = 1.5") << withSetting("protocol.probability=1.5")
                             << "protocol.probability: 1.5 is out of range; it must be between 0 and 1";
    QTest::newRow("no workers") << withSetting("workers.count=0") << "workers.count: 0 is out of range";
    QTest::newRow("a million workers") << withSetting("workers.count=1000000")
                                       << "workers.count: 1000000 is out of range";
    QTest::newRow("more workers than images")
        << withSetting("dataset.train_limit=3") << "3 training samples are too few for 4 workers";
    QTest::newRow("setting without value") << withSetting("training.batch") << "training.batch";
    QTest::newRow("wrong type") << withSetting("training.batch=many") << "training.batch";
    QTest::newRow("unknown protocol") << withSetting("protocol.id=telepathy") << "telepathy";
    QTest::newRow("unknown data set") << withSetting("dataset.id=imagenet") << "imagenet";
    QTest::newRow("crop larger than the images") << withSetting("training.augment.crop=13")
                                                 << "training.augment.crop: 13 is too large for images of 12 × 12 "
                                                    "pixels; it must be between 0 (no cropping) and 12";
    QTest::newRow("file that is no archive")
        << withSetting("dataset.path=small.json") << "small.json holds data in the format JSON";
    QTest::newRow("folder without data") << withSetting("dataset.path=.") << "holds neither images nor tables";
    QTest::newRow("unknown topology") << withSetting("topology.id=web") << "web";
    QTest::newRow("parameter of another topology") << withSetting("topology.degree=4") << "topology.degree";
    QTest::newRow("torus of a prime number")
        << QStringList{"run", "small.json", "--set", "topology.id=torus", "--set", "workers.count=7"}
        << "topology.id: a torus needs rows and columns, which 7 workers cannot form. Use a workers.count that is not "
           "prime, such as "
           "4, 6";
    QTest::newRow("own links without links")
        << withSetting("topology.id=edges") << "topology.edges: there is no path from worker";
    const auto withLinks = [](const char* links) {
        return QStringList{
            "run", "small.json", "--set", "topology.id=edges", "--set", QStringLiteral("topology.edges=") + links};
    };
    QTest::newRow("link to nobody") << withLinks("[[0,1],[1,4]]")
                                    << "topology.edges[1]: worker 4 does not exist; the workers are numbered 0 to 3";
    QTest::newRow("link to itself") << withLinks("[[2,2]]") << "topology.edges[0]: worker 2 cannot be linked to itself";
    QTest::newRow("link of three") << withLinks("[[0,1,2]]") << "is not a link; use [from, to]";
    QTest::newRow("nobody reaches worker 0")
        << withLinks("[[0,1],[1,2],[2,3],[3,1]]") << "topology.edges: there is no path from worker";
    QTest::newRow("odd degree") << QStringList{"run",   "small.json",       "--set", "topology.id=small-world",
                                               "--set", "topology.degree=3"}
                                << "topology.degree: 3 is not allowed for 4 workers";
    QTest::newRow("gap of protocols") << QStringList{"list", "protocols", "--workers", "8"}
                                      << "--workers applies only to list topologies";
    QTest::newRow("gap for nobody") << QStringList{"list", "topologies", "--workers", "0"} << "--workers";
    QTest::newRow("negative seed") << QStringList{"run", "small.json", "--seed", "-1"} << "seed: -1 is not allowed";
    QTest::newRow("seed of letters") << QStringList{"run", "small.json", "--seed", "x"} << "--seed";
    QTest::newRow("threads of a half") << QStringList{"run", "small.json", "--threads", "1.5"}
                                       << "--threads: 1.5 is not allowed; expected an integer from 1 to 1024";
    const auto withSeeds = [](const char* seeds) {
        return QStringList{"compare", "small.json", "--protocols", "gosgd", "--seeds", seeds};
    };
    QTest::newRow("seeds with dots") << withSeeds("1..3") << "--seeds: 1..3 is not allowed; expected seeds or ranges";
    QTest::newRow("seeds backwards") << withSeeds("3-1") << "--seeds: 3-1 is not allowed";
    QTest::newRow("endless seeds") << withSeeds("1-9007199254740991") << "use at most 100 seeds";
    for (const char* threshold : {"nan", "inf", "0,5", "35%", "1e300", "1x", "0x1", " 1"}) {
        QTest::addRow("threshold %s", threshold) << QStringList{"predict", "m.onnx", ".", "--threshold", threshold}
                                                 << QStringLiteral("--threshold: %1 is not allowed").arg(threshold);
    }
    QTest::newRow("no threads") << QStringList{"run", "small.json", "--threads", "0"} << "--threads";
    QTest::newRow("no folder") << QStringList{"run", "small.json", "--out", ""} << "--out";
    QTest::newRow("unknown log level")
        << QStringList{"run", "small.json", "--log-level", "loud"}
        << "--log-level: loud is not allowed; expected debug, info, warning, error or off";
}

void TestCli::badInputIsOneSentenceAndExitTwo()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, reason);
    const Ended ended = cli(arguments);
    QVERIFY2(ended.err.contains(reason), qPrintable(ended.err));
    QVERIFY2(ended.err.startsWith(QStringLiteral("gossiplab-cli: ")), qPrintable(ended.err));
    QCOMPARE(ended.err.count(QLatin1Char('\n')), 1);
    QCOMPARE(ended.code, 2);
    QVERIFY(ended.out.isEmpty());
    QCOMPARE(QDir().entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
             QStringList{QStringLiteral("small.json")});  // No partial run folder is left.
}

void TestCli::badDataIsOneSentenceAndExitTwo_data()
{
    using namespace idxfiles;
    QTest::addColumn<QString>("file");
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("reason");
    const QByteArray packed = gzip(images(40, 6, 5));
    QTest::newRow("cut off gzip") << "train-images-idx3-ubyte.gz" << packed.left(packed.size() / 2)
                                  << "truncated gzip data";
    QTest::newRow("label out of range") << "t10k-labels-idx1-ubyte" << labels(20, 13)
                                        << "label 10 of image 10 is out of range";
    QTest::newRow("counts differ") << "train-labels-idx1-ubyte.gz" << labels(39) << "40 images but";
    QTest::newRow("no IDX file") << "t10k-images-idx3-ubyte" << QByteArray("<!DOCTYPE html>")
                                 << "not an IDX file of images";
}

void TestCli::badDataIsOneSentenceAndExitTwo()
{
    QFETCH(QString, file);
    QFETCH(QByteArray, content);
    QFETCH(QString, reason);
    const QDir data(at(QStringLiteral("data")));
    idxfiles::writeDataset(data);
    idxfiles::write(data, file, content);
    const Ended ended = cli({"run", "small.json", "--set", "dataset.path=data", "--out", "results"});
    QVERIFY2(ended.err.contains(reason), qPrintable(ended.err));
    QVERIFY2(ended.err.contains(file), qPrintable(ended.err));
    QCOMPARE(ended.code, 2);
    QVERIFY(!QFile::exists(QStringLiteral("results")));
    QCOMPARE(cli({"run", "small.json", "--set", "dataset.path=nowhere"}).err,
             QStringLiteral("gossiplab-cli: dataset.path: there is no folder or file %1/nowhere\n")
                 .arg(QDir::currentPath()));
}

void TestCli::foldersThatCannotTakeARunAreRefused()
{
    QVERIFY(QDir().mkdir(QStringLiteral("used")));
    idxfiles::write(QDir(QStringLiteral("used")), QStringLiteral("precious.txt"), "old");
    const Ended used = cli({"run", "small.json", "--quiet", "--out", "used"});
    QCOMPARE(used.code, 2);
    QVERIFY2(used.err.contains(QStringLiteral("used")), qPrintable(used.err));
    QVERIFY2(used.err.count(QLatin1Char('\n')) == 1, qPrintable(used.err));
    QCOMPARE(QDir(QStringLiteral("used")).entryList(QDir::Files), QStringList{QStringLiteral("precious.txt")});
    const Ended unwritable = cli({"run", "small.json", "--quiet", "--out", "small.json/below"});
    QCOMPARE(unwritable.code, 2);
    QVERIFY2(unwritable.err.contains(QStringLiteral("small.json")), qPrintable(unwritable.err));
    QVERIFY2(unwritable.err.count(QLatin1Char('\n')) == 1, qPrintable(unwritable.err));
}

void TestCli::aFullDiskIsReportedAndFailsTheRun()
{
#ifndef Q_OS_UNIX
    QSKIP("needs a shell that limits the size of files");
#endif
    // Files are limited to 8 KiB, so that writing fails as on a full disk. workers.csv soon reaches the limit.
    const Ended ended =
        runProgram(QStringLiteral("bash"), {"-c",
                                            "ulimit -f 8; exec \"$0\" run small.json --quiet --out full "
                                            "--set stop.seconds=20 --set stop.steps=0",
                                            program()});
    QCOMPARE(ended.code, 1);
    QVERIFY2(ended.err.contains(QStringLiteral("full/")), qPrintable(ended.err));
    QVERIFY(rowsOf(QStringLiteral("full/workers.csv")).size() > 10);  // Earlier records are preserved.
}

void TestCli::aFailedRunSuggestsAFix()
{
    const Ended ended =
        cli({"run", "small.json", "--quiet", "--out", "r", "--log-level", "debug", "--set",
             "training.learning_rate=100", "--set", "training.momentum=0.9", "--set", "training.clip_norm=0"});
    QCOMPARE(ended.code, 1);
    const QStringList errorLines = ended.err.split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    QCOMPARE(errorLines.size(), 4);
    QVERIFY2(errorLines[0].contains(QStringLiteral("diverged after ")), qPrintable(errorLines[0]));
    QCOMPARE(errorLines[1],
             QStringLiteral("gossiplab-cli: Try a tenth of the learning rate (--set training.learning_rate=10): "
                            "10 instead of 100."));
    QCOMPARE(jsonFile(QStringLiteral("r/summary.json"))[QStringLiteral("failure")], QJsonValue("diverged"));
    const QByteArray log = contentOf(QStringLiteral("r/log.jsonl"));
    QVERIFY2(log.contains("\"what\":\"evaluation\""), log.constData());
    QVERIFY2(log.contains("\"failure\":\"diverged\""), log.constData());
}

void TestCli::aModelThatCallsEverythingGoodGetsAWarning()
{
    user_files::write(QDir(at("parts")), user_files::images("good", 300, 1) + user_files::images("dent", 5, 2));
    idxfiles::write(QDir(m_folder->path()), QStringLiteral("parts.json"),
                    R"({"schema_version": 1, "dataset": {"path": "parts"}, "model": {"id": "mlp"}, "clock": "simulated",
        "workers": {"count": 2, "step_ms": 10}, "stop": {"steps": 200},
        "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.05}})");
    const Ended ended = cli({"run", "parts.json", "--quiet", "--out", "r"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.out.contains(QStringLiteral("not-learned: The model has not learned: it predicts “good” for ")),
             qPrintable(ended.out));
    const QJsonArray warnings = jsonFile(QStringLiteral("r/summary.json"))[QStringLiteral("warnings")].toArray();
    QCOMPARE(warnings.size(), 1);
    QCOMPARE(warnings[0][QStringLiteral("id")], QJsonValue("not-learned"));
    QVERIFY(cli({"export", "r", "r.onnx"}).err.contains(QStringLiteral("not fit for use")));

    QStringList remedies;
    for (auto found = QRegularExpression(QStringLiteral("\\((--set [^)]*)\\)")).globalMatch(ended.out);
         found.hasNext();) {
        remedies << found.next().captured(1);
        const Ended again = cli(QStringList{"run", "parts.json", "--quiet", "--out", QString::number(remedies.size())} +
                                remedies.last().split(QLatin1Char(' ')));
        QVERIFY2(again.code == 0, qPrintable(remedies.last() + again.err));
    }
    QCOMPARE(remedies.value(0), QStringLiteral("--set training.sampling=balanced"));
}

void TestCli::aRunIsExportedAsCsvWithoutAnIncompleteLine()
{
    QCOMPARE(cli({"run", "small.json", "--quiet", "--out", "killed", "--set", "stop.steps=4"}).code, 0);
    QFile metrics(QStringLiteral("killed/metrics.csv"));
    const QByteArray complete = contentOf(metrics.fileName());
    QVERIFY(metrics.open(QIODevice::Append));
    QVERIFY(metrics.write("9.5,1") > 0);
    QVERIFY(metrics.flush());
    QCOMPARE(cli({"export", "killed", "table.csv"}).code, 0);
    QCOMPARE(contentOf(QStringLiteral("table.csv")), complete);
    QCOMPARE(cli({"export", "nowhere", "table.csv"}).code, 2);
}

void TestCli::lessonsAreListedAndValidated()
{
    QVERIFY(cli({"list", "lessons"}).out.contains("04-gossip"));
    QVERIFY(cli({"list", "lessons", GOSSIP_SOURCE_DIR "/resources/lessons/03-push-sum"}).out.contains("is valid"));
    QVERIFY(QDir().mkdir(QStringLiteral("empty-lesson")));
    QCOMPARE(cli({"list", "lessons", "empty-lesson"}).code, 2);
    QCOMPARE(cli({"list", "lessons", "--typical"}).code, 2);
    QVERIFY(cli({"run", "08-rule/attack", "--dry-run"}).out.contains("\"corrupt\""));
    QCOMPARE(cli({"run", "08-rule/none", "--dry-run"}).code, 2);
}

void TestCli::helpAndVersionContainNoBuildPaths()
{
    for (const QStringList& arguments : {QStringList{"--help"}, QStringList{"run", "--help"},
                                         QStringList{"list", "--help"}, QStringList{"--version"}}) {
        const Ended ended = cli(arguments);
        QCOMPARE(ended.code, 0);
        QVERIFY(!ended.out.isEmpty());
        QVERIFY(ended.err.isEmpty());
        QVERIFY2(!ended.out.contains(QStringLiteral(GOSSIP_SOURCE_DIR)), qPrintable(ended.out));
        QVERIFY2(!ended.out.contains(QStringLiteral(GOSSIP_BIN_DIR)), qPrintable(ended.out));
    }
    QVERIFY(cli({"run", "--help"}).out.contains(QStringLiteral("two-plants")));
    QVERIFY(cli({"--version"}).out.contains(QStringLiteral("oneDNN")));
}

void TestCli::listsAreComplete_data()
{
    QTest::addColumn<QString>("kind");
    QTest::addColumn<QStringList>("ids");
    QTest::newRow("protocols") << "protocols" << QStringList{"gosgd", "isolated", "pooled"};
    QTest::newRow("models") << "models" << QStringList{"softmax",   "mlp",         "lenet5",  "easgd-cnn",
                                                       "small-cnn", "compact-cnn", "resnet20"};
    QTest::newRow("topologies") << "topologies"
                                << QStringList{
                                       "complete", "ring",        "torus",       "exponential", "one-peer-exponential",
                                       "star",     "erdos-renyi", "small-world", "edges"};
    QTest::newRow("datasets") << "datasets" << QStringList{"fashion-mnist", "cifar-10", "mnist", "digits",
                                                           "surface",       "stripes",  "points"};
}

void TestCli::listsAreComplete()
{
    QFETCH(QString, kind);
    QFETCH(QStringList, ids);
    const QJsonArray list = QJsonDocument::fromJson(cli({"list", kind, "--json"}).out.toUtf8()).array();
    const QString text = cli({"list", kind}).out;
    QStringList listed;
    for (const QJsonValue& entry : list) {
        listed << entry[QStringLiteral("id")].toString();
        QVERIFY(!entry[QStringLiteral("help")].toString().isEmpty());
        QVERIFY(text.contains(listed.last()));
    }
    for (const QString& id : ids) {
        QVERIFY2(listed.contains(id), qPrintable(id));
    }
}

void TestCli::aRunReportsItsExpectedTraffic()
{
    // Two all-reduce workers make 100 steps each. Each step sends 2 chunks: half of a 40-byte model, and 729 bytes of
    // headers and acknowledgments. The run lasts a second, in which each worker sends 1,814 bytes of heartbeats.
    const char* scenario =
        R"({"schema_version": 1, "workload": "averaging", "workload_options": {"dimension": 10}, "clock": "simulated",
        "workers": {"count": 2, "step_ms": 10}, "protocol": {"id": "allreduce"}, "stop": {"steps": 200}})";
    idxfiles::write(QDir(m_folder->path()), QStringLiteral("two.json"), scenario);
    QCOMPARE(cli({"run", "two.json", "--quiet", "--out", "two"}).code, 0);
    const auto summary = jsonFile(QStringLiteral("two/summary.json"));
    QCOMPARE(summary[QStringLiteral("expected_messages")].toDouble(), 400.0);
    QCOMPARE(summary[QStringLiteral("expected_bytes")].toDouble(), 400.0 * (20 + 729));
    QCOMPARE(summary[QStringLiteral("monitoring_bytes")].toDouble(), 2 * 1814.0);
    QCOMPARE(summary[QStringLiteral("final")][QStringLiteral("payload_bytes")].toDouble(), 400 * 20.0);
}

void TestCli::terminalSummaryAndCsvAgree()
{
    // The classes overlap, so that there are errors to count.
    user_files::write(QDir(at("parts")), user_files::images("good", 400, 1) + user_files::images("dent", 300, 2, 64));
    idxfiles::write(QDir(m_folder->path()), QStringLiteral("parts.json"),
                    R"({"schema_version": 1, "dataset": {"path": "parts"}, "model": {"id": "mlp"}, "clock": "simulated",
        "protocol": {"id": "gosgd", "probability": 0.1}, "workers": {"count": 4, "step_ms": 10},
        "stop": {"steps": 200}, "training": {"batch": 8, "learning_rate": 0.05}})");
    const Ended ended = cli({"run", "parts.json", "--quiet", "--out", "r"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QString out = ended.out.simplified();
    const auto summary = jsonFile(QStringLiteral("r/summary.json"));

    const qsizetype column =
        contentOf(QStringLiteral("r/metrics.csv")).split('\n').first().split(',').indexOf("bytes_sent");
    const double bytes = rowsOf(QStringLiteral("r/metrics.csv")).last().at(column).toDouble();
    QVERIFY(summary[QStringLiteral("final_averaging")][QStringLiteral("bytes")].toDouble() > 0.0);
    QCOMPARE(summary[QStringLiteral("final")][QStringLiteral("bytes_sent")].toDouble(), bytes);
    QVERIFY2(out.contains(QString::fromStdString("Data sent " + gossip::formatBytes(bytes))), qPrintable(out));

    const QJsonValue inspection = summary[QStringLiteral("inspection")];
    for (const auto& [label, key] :
         {std::pair("Missed defects", "misses"), std::pair("False alarms", "false_alarms")}) {
        const QJsonValue errors = inspection[QLatin1String(key)];
        const QString row = QStringLiteral("%1 %2 of %3 ")
                                .arg(QLatin1String(label))
                                .arg(errors[QStringLiteral("count")].toInt())
                                .arg(errors[QStringLiteral("of")].toInt());
        QVERIFY2(out.contains(row), qPrintable(row + u'\n' + out));
    }
    const int good = summary["class_names"][0] == "good" ? 0 : 1;
    QCOMPARE(inspection["misses"]["count"], summary["confusion_matrix"][1 - good][good]);
    QCOMPARE(inspection["false_alarms"]["count"], summary["confusion_matrix"][good][1 - good]);
}

void TestCli::aRunReportsTheAccuracyLimitOfOneSite()
{
    const QString groups = QStringLiteral("workers.groups={\"A\": [0, 1], \"B\": [2, 3]}");
    const QString classes =
        QStringLiteral("dataset.partition={\"kind\": \"groups\", \"classes\": {\"A\": [0, 1], \"B\": [2, 3]}}");
    const Ended ended = cli({"run", "small.json", "--quiet", "--out", "apart", "--set", groups, "--set", classes});
    QVERIFY2(ended.out.contains(QStringLiteral("Single-site limit   50.0 %")), qPrintable(ended.out + ended.err));
    QVERIFY(!cli({"run", "small.json", "--quiet", "--out", "mixed"}).out.contains(QStringLiteral("Single-site limit")));
}

void TestCli::topologiesListTheirSpectralGap()
{
    // Closed forms: ring (2/3)(1 − cos(2π/16)), star 1/16, torus 4 × 4 and exponential 0.4.
    const QMap<QString, double> expected{{"complete", 1.0},
                                         {"ring", 0.0507469783},
                                         {"torus", 0.4},
                                         {"exponential", 0.4},
                                         {"one-peer-exponential", 0.1339745962},
                                         {"star", 0.0625}};
    int compared = 0;
    for (const QJsonValue& entry :
         QJsonDocument::fromJson(cli({"list", "topologies", "--workers", "16", "--json"}).out.toUtf8()).array()) {
        const QString id = entry[QStringLiteral("id")].toString();
        const QJsonValue gap = entry[QStringLiteral("spectral_gap")];
        if (expected.contains(id)) {
            QVERIFY2(std::abs(gap.toDouble() - expected[id]) < 1e-9, qPrintable(id));
            ++compared;
        }
        QVERIFY2(id == QStringLiteral("edges") ? gap.isUndefined() : gap.toDouble() > 0.0, qPrintable(id));
    }
    QCOMPARE(compared, expected.size());
    QVERIFY(cli({"list", "topologies", "--workers", "16"})
                .out.contains(
                    QStringLiteral("Spectral gap with 16 workers and 32 links: 0.0507 (D-PSGD), 0.0332 (GoSGD)")));
    QVERIFY(
        cli({"list", "topologies", "--workers", "13"}).out.contains(QStringLiteral("a torus needs rows and columns")));
}

void TestCli::aRingExchangesWithNeighborsOnly()
{
    const Ended ended =
        cli({"run", "averaging", "--quiet", "--out", "r", "--set", "topology.id=ring", "--set", "workers.step_ms=2",
             "--set", "stop.steps=3200", "--set", "protocol.probability=0.1", "--set", "recording.every_s=0.05"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const auto rows = rowsOf(QStringLiteral("r/exchanges.csv"));
    QCOMPARE(rows.size(), 16);  // eight workers, two neighbors each
    for (const QByteArrayList& row : rows) {
        const int places = std::abs(row[0].toInt() - row[1].toInt());
        QVERIFY2(places == 1 || places == 7, row.join(',').constData());
    }
    const QJsonValue topology = jsonFile(QStringLiteral("r/summary.json"))[QStringLiteral("topology")];
    QVERIFY(std::abs(topology[QStringLiteral("spectral_gap")].toDouble() - 0.1103950386) < 1e-9);
    const double predicted = topology[QStringLiteral("predicted_contraction_per_round")].toDouble();
    QVERIFY(std::abs(predicted - std::pow(1.0 - 0.110395038647, 0.1)) < 1e-9);
    // 400 rounds shrink the distance to about a hundredth. test_topology_runs checks the exact rate.
    const double measured = topology[QStringLiteral("measured_contraction_per_round")].toDouble();
    QVERIFY2(measured > 0.9, qPrintable(QString::number(measured)));
    QVERIFY2(measured < 1.0, qPrintable(QString::number(measured)));
}

void TestCli::effectsOfLostMessagesAreReported()
{
    const auto endOf = [](const char* protocol, const char* loss) {
        return cli({"run", "averaging", "--quiet", "--out", QUuid::createUuid().toString(), "--set", "clock=simulated",
                    "--set", "stop.steps=800", "--set", QStringLiteral("protocol.id=%1").arg(QLatin1String(protocol)),
                    "--set", "network.delivery=best-effort", "--set",
                    QStringLiteral("network.loss=%1").arg(QLatin1String(loss))})
            .out;
    };
    QVERIFY(endOf("ad-psgd", "0.3").contains(QStringLiteral("updated only one side")));
    QVERIFY(endOf("gosgd", "0.3").contains(QStringLiteral("Push-sum weight")));
    QVERIFY(!endOf("ad-psgd", "0").contains(QStringLiteral("updated only one side")));
    QVERIFY(!endOf("gosgd", "0").contains(QStringLiteral("Push-sum weight")));
}

void TestCli::aFullStandardOutputIsNotSuccess()
{
    if (!QFile::exists(QStringLiteral("/dev/full"))) {
        QSKIP("there is no /dev/full here");
    }
    for (const char* arguments : {"list models", "--version", "--help", "run --help"}) {
        const Ended ended = runProgram(QStringLiteral("sh"),
                                       {"-c", QStringLiteral("exec \"$0\" %1 > /dev/full").arg(arguments), program()});
        QVERIFY2(ended.code == 1, arguments);
        QVERIFY(ended.err.contains(QStringLiteral("standard output")));
    }
}

void TestCli::aScenarioThatLinksToItselfIsRefused()
{
    QVERIFY(QFile::link(QStringLiteral("loop.json"), QStringLiteral("loop.json")));
    const Ended ended = cli({"run", "loop.json"});
    QCOMPARE(ended.code, 2);
    QVERIFY2(ended.err.startsWith(QStringLiteral("gossiplab-cli: Cannot read the scenario loop.json: ")),
             qPrintable(ended.err));
}

void TestCli::aRunWhoseFolderIsRemovedFails()
{
    QProcess process;
    startEndless(process);
    QDir(at(QStringLiteral("r"))).removeRecursively();
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitCode(), 1);
    QVERIFY(QString::fromUtf8(process.readAllStandardError()).contains(QStringLiteral("removed")));
}

void TestCli::aShortRunWritesEveryFile()
{
    const Ended ended = cli({"run", "small.json", "--out", "deep/results"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QDir results(QStringLiteral("deep/results"));
    for (const char* name : {"scenario.json", "metrics.csv", "workers.csv", "exchanges.csv", "events.csv", "groups.csv",
                             "log.jsonl", "summary.json", "model.onnx"}) {
        QVERIFY2(results.exists(QString::fromLatin1(name)), name);
    }
    QVERIFY(gossip::parseScenario(contentOf(results.filePath(QStringLiteral("scenario.json"))).toStdString()));
    const auto metrics = rowsOf(results.filePath(QStringLiteral("metrics.csv")));
    QVERIFY(metrics.size() >= 2);
    QCOMPARE(metrics.first()[0], QByteArray("0"));
    QVERIFY(metrics.last()[1].toInt() >= 400);
    QCOMPARE(rowsOf(results.filePath(QStringLiteral("workers.csv"))).size(), metrics.size() * 4);
    QVERIFY(ended.out.contains(QStringLiteral("deep/results")));
    QVERIFY(ended.out.contains(QStringLiteral("The mean accuracy of the workers' own models is ")));
    QVERIFY(!ended.err.contains(QLatin1Char('\r')));  // Progress is rewritten only on a terminal.
}

void TestCli::croppedImagesTrainFromFolderAndArchive_data()
{
    QTest::addColumn<QString>("path");
    QTest::newRow("folder") << "cifar-10-batches-bin";
    QTest::newRow("archive") << "cifar-10-binary.tar.gz";
}

void TestCli::croppedImagesTrainFromFolderAndArchive()
{
    QFETCH(QString, path);
    // The path is relative to the scenario's file, not to where the program is started.
    const QDir data(at(QStringLiteral("elsewhere")));
    cifarfiles::writeFolder(QDir(data.filePath(QStringLiteral("cifar-10-batches-bin"))));
    idxfiles::write(data, QStringLiteral("cifar-10-binary.tar.gz"),
                    idxfiles::gzip(cifarfiles::tar(cifarfiles::wholeSet())));
    const QString scenario = idxfiles::write(data, QStringLiteral("colour.json"),
                                             QStringLiteral(R"({"schema_version": 1, "dataset": {"path": "%1"},
        "model": {"id": "easgd-cnn"}, "training": {"batch": 4, "learning_rate": 0.01, "augment": {"crop": 28, "flip": true}},
        "workers": {"count": 2}, "stop": {"steps": 8}})")
                                                 .arg(path)
                                                 .toUtf8());
    const Ended ended = cli({"run", scenario, "--quiet", "--out", "r"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QJsonObject recorded = jsonFile(QStringLiteral("r/scenario.json"));
    QCOMPARE(recorded[QStringLiteral("dataset")][QStringLiteral("path")].toString(), data.filePath(path));
    QCOMPARE(recorded[QStringLiteral("training")][QStringLiteral("augment")][QStringLiteral("crop")].toInt(), 28);
    const QJsonObject summary = jsonFile(QStringLiteral("r/summary.json"));
    QCOMPARE(summary[QStringLiteral("classes")].toArray().size(), 10);
    QVERIFY(QFile::exists(QStringLiteral("r/model.onnx")));
    QVERIFY2(contentOf(QStringLiteral("r/summary.json")).contains("351946"),
             "the paper's network for 28 x 28 has 351,946 parameters");
}

void TestCli::jsonOutputEqualsTheSummaryFile()
{
    const Ended ended = cli({"run", "small.json", "--json", "--quiet", "--out", "r"});
    QCOMPARE(ended.code, 0);
    QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
    const QJsonObject printed = QJsonDocument::fromJson(ended.out.toUtf8()).object();
    QVERIFY(printed.size() > 5);
    QCOMPARE(printed, jsonFile(QStringLiteral("r/summary.json")));
}

void TestCli::settingsAndSeedReachTheScenario()
{
    QCOMPARE(cli({"run", "--set", "protocol.probability=0.5", "small.json", "--set", "name=changed", "--seed", "77",
                  "--quiet", "--out", "r"})
                 .code,
             0);
    const QJsonObject scenario = jsonFile(QStringLiteral("r/scenario.json"));
    QCOMPARE(scenario[QStringLiteral("protocol")][QStringLiteral("probability")].toDouble(), 0.5);
    QCOMPARE(scenario[QStringLiteral("name")].toString(), QStringLiteral("changed"));
    QCOMPARE(scenario[QStringLiteral("seed")].toInt(), 77);
    QCOMPARE(cli({"run", "small.json", "--quiet"}).code, 0);
    QCOMPARE(QDir(QStringLiteral("runs")).entryList({QStringLiteral("small-*")}).size(), 1);
}

void TestCli::shippedScenariosAreReadableByName()
{
    const QDir shipped(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios"));
    const QFileInfoList files = shipped.entryInfoList({QStringLiteral("*.json")});
    QVERIFY(files.size() >= 5);
    for (const QFileInfo& file : files) {
        // The scenario parses, and is then rejected because of its data or output folder, so nothing is trained.
        const Ended ended = cli({"run", file.completeBaseName(), "--set", "workload=training", "--set",
                                 "dataset.path=nowhere", "--quiet", "--out", "small.json/x"});
        QCOMPARE(ended.code, 2);
        QVERIFY2(ended.err.contains(QStringLiteral("small.json")) ||
                     ended.err.contains(QStringLiteral("no folder or file")),
                 qPrintable(ended.err));
    }
}

void TestCli::startEndless(QProcess& process)
{
    process.start(program(), {"run", "small.json", "--out", "r", "--set", "stop.steps=0", "--set", "stop.seconds=600"});
    QTRY_VERIFY_WITH_TIMEOUT(rowsOf(QStringLiteral("r/metrics.csv")).size() > 8, kPatienceMs);
}

void TestCli::interruptStopsCleanlyWithEverythingWritten_data()
{
    QTest::addColumn<int>("signal");
    QTest::newRow("Ctrl-C") << SIGINT;
    QTest::newRow("request to end") << SIGTERM;
}

void TestCli::interruptStopsCleanlyWithEverythingWritten()
{
    QFETCH(int, signal);
    QProcess process;
    startEndless(process);
    QCOMPARE(::kill(pid_t(process.processId()), signal), 0);
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitStatus(), QProcess::NormalExit);
    QCOMPARE(process.exitCode(), 128 + signal);
    QCOMPARE(jsonFile(QStringLiteral("r/summary.json"))[QStringLiteral("outcome")].toString(),
             QStringLiteral("stopped"));
    QVERIFY(QFile::exists(QStringLiteral("r/model.onnx")));
    QVERIFY(contentOf(QStringLiteral("r/metrics.csv")).endsWith('\n'));
}

void TestCli::killLeavesWhatWasRecordedReadable()
{
    QProcess process;
    startEndless(process);
    const auto before = rowsOf(QStringLiteral("r/metrics.csv")).size();
    process.kill();  // signal 9
    QVERIFY(process.waitForFinished(kPatienceMs));
    QVERIFY(gossip::parseScenario(contentOf(QStringLiteral("r/scenario.json")).toStdString()));
    const auto metrics = rowsOf(QStringLiteral("r/metrics.csv"));
    QVERIFY(metrics.size() >= before);
    const auto workers = rowsOf(QStringLiteral("r/workers.csv"));
    QVERIFY(workers.size() >= before * 4 - 4);  // The kill may fall between the two files' writes.
    QVERIFY(!rowsOf(QStringLiteral("r/events.csv")).isEmpty());
    double last = -1.0;
    for (const QByteArrayList& row : metrics) {
        QVERIFY(row[0].toDouble() >= last);
        last = row[0].toDouble();
    }
    QVERIFY(!QFile::exists(QStringLiteral("r/summary.json")));  // Marks the run as interrupted.
}

QTEST_GUILESS_MAIN(TestCli)

}  // namespace test_cli

#include "test_cli.moc"
