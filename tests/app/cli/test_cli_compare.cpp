// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "tests/support/comparisons.h"
#include "tests/support/programs.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QtTest>
#include <sys/types.h>

#include <array>
#include <csignal>
#include <memory>

namespace test_cli_compare {

using namespace gossip::test;

namespace {

/// A comparison of nine runs of a few tenths of a second each, with frequent checkpoints.
const char* const kNineRunComparison =
    R"({"scenario": "small.json", "seeds": [1, 2, 3], "vary": {"protocol.probability": [0.1, 0.5, 1]}})";

}  // namespace

/// Tests the `gossiplab-cli compare` command.
class TestCliCompare : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aComparisonPrintsItsTableAndWritesItsFolder();
    void aDryRunListsTheRunsAndWritesNothing();
    void optionsAndReadyComparisonsArePlanned();
    void timeIsSimulatedUnlessTheLiveClockIsAskedFor();
    void processesShareATunedComparisonAndSurviveAKill();
    void aFolderWithoutLocksIsRefused();
    void jsonOutputContainsOnlyJson();
    void interruptPrintsTheResumeCommand();
    void aComparisonWhoseRunsAllDivergeFails();
    void badInputIsOneSentenceAndExitTwo_data();
    void badInputIsOneSentenceAndExitTwo();
    void theHelpsExampleIsASpecification();
    void killedAgainAndAgainItEndsAsIfNeverKilled();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder->filePath(name); }
    void write(const QString& name, const QByteArray& content)
    {
        QFile file(at(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(content) == content.size());
    }
    static Ended compare(const QStringList& arguments)
    {
        return runProgram(program(), QStringList{QStringLiteral("compare")} + arguments);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCliCompare::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    // A linear model does not learn the stripes, and would get no verdict.
    write(
        "small.json",
        QByteArray::fromStdString(kSmallScenario).replace("softmax", "mlp").replace("\"goal\": 0.5", "\"goal\": 0.3"));
    write("nine.json", kNineRunComparison);
}

void TestCliCompare::aComparisonPrintsItsTableAndWritesItsFolder()
{
    const Ended ended = compare({at("nine.json"), "--out", at("out"), "--jobs", "2"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    for (const char* part : {"Time to 30 % [s]", "Gossip probability 50 %", "Gossip probability — GoSGD reaches 30 % ",
                             "All workers: latency 0 ms", "confidence interval", "Results in "}) {
        QVERIFY2(ended.out.contains(QString::fromUtf8(part)), qPrintable(ended.out));
    }
    QVERIFY2(ended.err.contains(QStringLiteral("3-gosgd-3: ")), qPrintable(ended.err));
    QCOMPARE(contentOf(at("out/runs.csv")).count('\n'), 10);
    QVERIFY(!contentOf(at("out/runs/2-gosgd-1/metrics.csv")).isEmpty());
    const QByteArray table = contentOf(at("out/runs.csv"));
    QCOMPARE(compare({at("nine.json"), "--out", at("out")}).out, ended.out);  // A late process finds nothing to do.
    QCOMPARE(contentOf(at("out/runs.csv")), table);
    const Ended shown = compare({at("out")});
    QCOMPARE(shown.code, 0);
    QCOMPARE(shown.out, ended.out);

    const Ended changed = compare({at("out"), "--resume", "--set", "workers.count=3"});
    QVERIFY2(changed.code == 2, qPrintable(changed.err));
    QVERIFY2(changed.err.contains("whose settings cannot be changed"), qPrintable(changed.err));
}

void TestCliCompare::aDryRunListsTheRunsAndWritesNothing()
{
    const Ended ended = compare({at("nine.json"), "--dry-run", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
    QVERIFY2(ended.out.contains(QStringLiteral("2-gosgd-1  protocol.probability 0.5\n")), qPrintable(ended.out));
    QVERIFY2(ended.out.contains(QStringLiteral("\nRuns in total: 9\n")), qPrintable(ended.out));
    QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot),
             (QStringList{"nine.json", "small.json"}));
}

void TestCliCompare::optionsAndReadyComparisonsArePlanned()
{
    const Ended grid = compare({at("small.json"), "--protocols", "gosgd,easgd", "--vary",
                                "network.compression=none,int8", "--match-traffic", "1MB,2MB", "--dry-run"});
    QVERIFY2(grid.out.contains("\nRuns in total: 40\n"), qPrintable(grid.out + grid.err));
    const Ended ready = compare({"paper-consensus", "--seeds", "1", "--dry-run"});
    QVERIFY2(ready.out.contains("\nRuns in total: 4\n"), qPrintable(ready.out + ready.err));
    QVERIFY(runProgram(program(), {"list", "comparisons"}).out.contains("paper-cifar-10"));
}

void TestCliCompare::timeIsSimulatedUnlessTheLiveClockIsAskedFor()
{
    const QStringList tiny{"averaging", "--protocols", "gosgd", "--seeds", "1", "--set", "stop.steps=16", "--out"};
    QVERIFY(compare(tiny + QStringList{at("a")}).out.contains(", simulated time"));
    QVERIFY(compare(tiny + QStringList{at("b"), "--set", "clock=live"}).out.contains(", live clock"));
}

void TestCliCompare::processesShareATunedComparisonAndSurviveAKill()
{
    const QStringList tuned{"compare", at("small.json"), "--protocols", "gosgd,allreduce", "--seeds", "1-3",
                            "--tune",  "--jobs",         "1",           "--quiet",         "--out"};
    QCOMPARE(cli(tuned + QStringList{at("alone")}).code, 0);
    std::array<QProcess, 3> processes;
    for (QProcess& process : processes) {
        process.start(program(), tuned + QStringList{at("shared")});
    }
    QTRY_VERIFY_WITH_TIMEOUT(QDir(at("shared/runs")).exists(), kPatienceMs);
    processes[0].kill();
    for (QProcess& process : processes) {
        QTRY_VERIFY_WITH_TIMEOUT(process.state() == QProcess::NotRunning, kPatienceMs);
        QVERIFY2(&process == &processes[0] || process.exitCode() == 0, process.readAllStandardError().constData());
    }
    QVERIFY(!contentOf(at("alone/comparison.csv")).isEmpty());
    QCOMPARE(resultFiles(at("shared")), resultFiles(at("alone")));
}

void TestCliCompare::aFolderWithoutLocksIsRefused()
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert("LD_PRELOAD", GOSSIP_BIN_DIR "/no_file_locks.so");
    environment.insert("ASAN_OPTIONS", "verify_asan_link_order=0");
    const Ended ended = cli({"compare", at("nine.json"), "--out", at("out"), "--quiet"}, environment);
    QVERIFY2(ended.code == 2, qPrintable(ended.err));
    QVERIFY2(ended.err.contains("without working file locks"), qPrintable(ended.err));
    QVERIFY(!QDir(at("out/runs")).exists());
}

void TestCliCompare::jsonOutputContainsOnlyJson()
{
    const Ended ended = compare({at("nine.json"), "--out", at("out"), "--json", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
    const QJsonObject all = QJsonDocument::fromJson(ended.out.toUtf8()).object();
    QCOMPARE(all["variants"].toArray().size(), 3);
    const QJsonObject last = all["variants"].toArray().last().toObject();
    QCOMPARE(last["protocol.probability"].toDouble(), 1.0);
    QVERIFY(last["score"].toDouble() > 0.2);
    QVERIFY(last["score_low"].toDouble() < last["score"].toDouble());
    QVERIFY(all.contains("best"));
}

void TestCliCompare::interruptPrintsTheResumeCommand()
{
    write("long.json", R"({"scenario": "small.json", "seeds": [1], "vary": {"stop.steps": [200, 1000000000]}})");
    QProcess process;
    process.start(program(), {"compare", at("long.json"), "--out", at("out"), "--quiet", "--jobs", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(at("out/runs/2-gosgd-1/metrics.csv")).count('\n') > 3, kPatienceMs);
    QCOMPARE(::kill(pid_t(process.processId()), SIGINT), 0);
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitCode(), 128 + SIGINT);
    const QString out = QString::fromUtf8(process.readAllStandardOutput());
    QVERIFY2(out.contains(QStringLiteral("1 of 2 runs have finished.\nTo continue: gossiplab-cli compare %1 --resume")
                              .arg(at("out"))),
             qPrintable(out));
    QCOMPARE(contentOf(at("out/runs.csv")).count('\n'), 2);
}

void TestCliCompare::aComparisonWhoseRunsAllDivergeFails()
{
    write("wild.json",
          R"({"scenario": "small.json", "vary": {"training.learning_rate": [100], "training.momentum": [0.99]}})");
    write("small.json", QByteArray::fromStdString(kSmallScenario).replace("softmax", "mlp"));
    const Ended ended = compare({at("wild.json"), "--out", at("out"), "--quiet"});
    QVERIFY2(ended.code == 1, qPrintable(ended.err + ended.out));
    QVERIFY2(ended.err.contains(QStringLiteral("diverged")), qPrintable(ended.err + ended.out));
    QVERIFY(contentOf(at("out/runs.csv")).contains(",failed,"));
}

void TestCliCompare::badInputIsOneSentenceAndExitTwo_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("part");
    QTest::newRow("nothing") << QStringList{} << "SCENARIO is required";
    QTest::newRow("no file") << QStringList{"none.json"} << "There is no scenario file";
    QTest::newRow("nothing varies") << QStringList{"small.json"} << "Say what to compare";
    QTest::newRow("no comparison") << QStringList{"."} << "is a folder";
    QTest::newRow("no values") << QStringList{"small.json", "--vary", "network.loss"} << "expected KEY=a,b,c";
    QTest::newRow("no protocol") << QStringList{"small.json", "--protocols", "gosdg"} << "gosdg";
    QTest::newRow("workers") << QStringList{"nine.json", "--jobs", "257"} << "257 is not allowed; expected an integer";
    QTest::newRow("folder") << QStringList{"nine.json", "--out", "/proc/no"} << "/proc/no";
    QTest::newRow("no such scenario") << QStringList{"lost.json"} << "There is no scenario file lost";
}

void TestCliCompare::badInputIsOneSentenceAndExitTwo()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, part);
    write("lost.json", R"({"scenario": "lost"})");
    for (QString& argument : arguments) {
        argument = argument.endsWith(u'.') || argument.endsWith(QStringLiteral(".json")) ? at(argument) : argument;
    }
    const Ended ended = compare(arguments + QStringList{"--quiet"});
    QVERIFY2(ended.code == 2, qPrintable(ended.err + ended.out));
    QVERIFY2(ended.out.isEmpty(), qPrintable(ended.err));
    QVERIFY2(ended.err.contains(part), qPrintable(ended.err));
    QVERIFY2(ended.err.count(u'\n') == 1, qPrintable(ended.err));
}

void TestCliCompare::theHelpsExampleIsASpecification()
{
    const QString help = compare({"--help"}).out;
    const qsizetype begin = help.indexOf(QStringLiteral("{\"scenario\": \"paper-setting\""));
    const qsizetype end = help.indexOf(QStringLiteral("]}"), begin);
    QVERIFY2(begin > 0, qPrintable(help));
    QVERIFY2(end > begin, qPrintable(help));
    // Runs the example from the help text with a dataset that is always available.
    const QByteArray text = help.mid(begin, end + 2 - begin)
                                .replace(QStringLiteral("paper-setting"), QStringLiteral("small.json"))
                                .toUtf8();
    write("help.json", text);
    const Ended ended = compare({at("help.json"), "--dry-run", "--json", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QCOMPARE(QJsonDocument::fromJson(ended.out.toUtf8()).object()["runs"].toArray().size(), 6);
}

/// Kills the comparison four times, or GOSSIP_KILLS times, as in test_many_comparison_kills.
void TestCliCompare::killedAgainAndAgainItEndsAsIfNeverKilled()
{
    bool isGiven = false;
    const int wanted = qEnvironmentVariableIntValue("GOSSIP_KILLS", &isGiven);
    const int kills = isGiven ? wanted : 4;
    QByteArray longer = QByteArray::fromStdString(kSmallScenario);
    longer.replace("\"steps\": 200", "\"steps\": " + QByteArray::number(1000 * std::max(4, kills / 2)));
    longer.replace("\"recording\"", "\"checkpoint\": {\"every_s\": 0.02}, \"recording\"");
    write("small.json", longer);
    QVERIFY(compare({at("nine.json"), "--out", at("whole"), "--quiet"}).code == 0);

    const quint32 seed = QRandomGenerator::global()->generate();
    QRandomGenerator random(seed);
    const QStringList again{"compare", at("nine.json"), "--out", at("killed"), "--resume", "--quiet", "--jobs", "2"};
    int killed = 0;
    for (int i = 0; killed < kills && i < 3 * kills; ++i) {
        QProcess process;
        process.start(program(), again);
        if (!process.waitForFinished(int(random.bounded(30, 400)))) {
            process.kill();
            QVERIFY(process.waitForFinished(kPatienceMs));
            ++killed;
        } else {
            QCOMPARE(process.exitCode(), 0);
            QVERIFY(QDir(at("killed")).removeRecursively());  // It finished before all kills; start again.
        }
    }
    QVERIFY(killed == kills);
    const Ended last = runProgram(program(), again);
    QVERIFY2(last.code == 0, qPrintable(last.err));
    QVERIFY2(contentOf(at("killed/runs.csv")) == contentOf(at("whole/runs.csv")),
             qPrintable(QStringLiteral("seed %1").arg(seed)));
}

QTEST_GUILESS_MAIN(TestCliCompare)

}  // namespace test_cli_compare

#include "test_cli_compare.moc"
