// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/programs.h"
#include "tests/support/sweeps.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QtTest>
#include <sys/types.h>

#include <csignal>
#include <memory>

namespace test_cli_sweep {

using namespace gossip::test;

namespace {

/// A sweep of nine runs of a few tenths of a second each, with frequent checkpoints.
const char* const kNineRunSweep =
    R"({"scenario": "small.json", "seeds": [1, 2, 3], "keys": {"protocol.probability": [0.1, 0.5, 1]}})";

}  // namespace

/// Tests the `gossiplab-cli sweep` command.
class TestCliSweep : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aSweepPrintsItsTableAndWritesItsFolder();
    void aDryRunListsTheRunsAndWritesNothing();
    void jsonOutputContainsOnlyJson();
    void interruptPrintsTheResumeCommand();
    void aSweepWhoseRunsAllDivergeFails();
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
    static Ended sweep(const QStringList& arguments)
    {
        return runProgram(program(), QStringList{QStringLiteral("sweep")} + arguments);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCliSweep::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    // A linear model does not learn the stripes, and would get no verdict.
    write(
        "small.json",
        QByteArray::fromStdString(kSmallScenario).replace("softmax", "mlp").replace("\"goal\": 0.5", "\"goal\": 0.2"));
    write("nine.json", kNineRunSweep);
}

void TestCliSweep::aSweepPrintsItsTableAndWritesItsFolder()
{
    const Ended ended = sweep({at("nine.json"), "--out", at("out"), "--jobs", "2"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    for (const char* part : {"time to 20.0 % [s]", "gosgd: protocol.probability 0.5",
                             "Time to target (20 %): ", "n = 3)", "Results in "}) {
        QVERIFY2(ended.out.contains(QLatin1String(part)), qPrintable(ended.out));
    }
    QVERIFY2(ended.err.contains(QStringLiteral("9-gosgd-3: ")), qPrintable(ended.err));
    QCOMPARE(contentOf(at("out/sweep.csv")).count('\n'), 10);
    QVERIFY(!contentOf(at("out/runs/4-gosgd-1/metrics.csv")).isEmpty());
    QCOMPARE(sweep({at("nine.json"), "--out", at("out")}).code, 2);  // It is never overwritten.
    const Ended shown = sweep({at("out")});
    QCOMPARE(shown.code, 0);
    QCOMPARE(shown.out, ended.out);
}

void TestCliSweep::aDryRunListsTheRunsAndWritesNothing()
{
    const Ended ended = sweep({at("nine.json"), "--out", at("out"), "--dry-run", "--shard", "2/3", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
    QVERIFY2(ended.out.contains(QStringLiteral("4-gosgd-1  protocol.probability 0.5\n")), qPrintable(ended.out));
    QVERIFY2(ended.out.contains(QStringLiteral("\nRuns in total: 3\n")), qPrintable(ended.out));
    QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot),
             (QStringList{"nine.json", "small.json"}));
}

void TestCliSweep::jsonOutputContainsOnlyJson()
{
    const Ended ended = sweep({at("nine.json"), "--out", at("out"), "--json", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
    const QJsonObject all = QJsonDocument::fromJson(ended.out.toUtf8()).object();
    QCOMPARE(all["runs"].toArray().size(), 9);
    const QJsonObject last = all["runs"].toArray().last().toObject();
    QCOMPARE(last["keys"].toObject()["protocol.probability"].toDouble(), 1.0);
    QVERIFY(last["test_accuracy"].toDouble() > 0.2);
    QVERIFY(all.contains("best"));
    QVERIFY(!all["order"].toArray().at(0).toObject()["run"].toString().isEmpty());
}

void TestCliSweep::interruptPrintsTheResumeCommand()
{
    write("long.json", R"({"scenario": "small.json", "seeds": [1], "keys": {"stop.steps": [200, 1000000000]}})");
    QProcess process;
    process.start(program(), {"sweep", at("long.json"), "--out", at("out"), "--quiet", "--jobs", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(at("out/runs/2-gosgd-1/metrics.csv")).count('\n') > 3, kProgramTimeoutMs);
    QCOMPARE(::kill(pid_t(process.processId()), SIGINT), 0);
    QVERIFY(process.waitForFinished(kProgramTimeoutMs));
    QCOMPARE(process.exitCode(), 128 + SIGINT);
    const QString out = QString::fromUtf8(process.readAllStandardOutput());
    QVERIFY2(
        out.contains(
            QStringLiteral("1 of 2 runs have finished. To continue: gossiplab-cli sweep %1 --resume").arg(at("out"))),
        qPrintable(out));
    QCOMPARE(contentOf(at("out/sweep.csv")).count('\n'), 2);
}

void TestCliSweep::aSweepWhoseRunsAllDivergeFails()
{
    write("wild.json",
          R"({"scenario": "small.json", "keys": {"training.learning_rate": [100], "training.momentum": [0.99]}})");
    write("small.json", QByteArray::fromStdString(kSmallScenario).replace("softmax", "mlp"));
    const Ended ended = sweep({at("wild.json"), "--out", at("out"), "--quiet"});
    QVERIFY2(ended.code == 1, qPrintable(ended.err + ended.out));
    QVERIFY2(ended.err.contains(QStringLiteral("diverged")), qPrintable(ended.err + ended.out));
    QVERIFY(contentOf(at("out/sweep.csv")).contains(",failed,"));
}

void TestCliSweep::badInputIsOneSentenceAndExitTwo_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("part");
    QTest::newRow("nothing") << QStringList{} << "SPECIFICATION is required";
    QTest::newRow("no file") << QStringList{"none.json"} << "Cannot read the specification";
    QTest::newRow("no specification") << QStringList{"small.json"} << "unknown key";
    QTest::newRow("no sweep") << QStringList{"."} << "has no experiment.json";
    QTest::newRow("shard") << QStringList{"nine.json", "--shard", "3/2"} << "expected K/N";
    QTest::newRow("no shard") << QStringList{"nine.json", "--shard", "2"} << "expected K/N";
    QTest::newRow("workers") << QStringList{"nine.json", "--jobs", "257"} << "257 is not allowed; expected an integer";
    QTest::newRow("folder") << QStringList{"nine.json", "--out", "/proc/no"} << "/proc/no";
    QTest::newRow("no such scenario") << QStringList{"lost.json"} << "There is no scenario file lost";
}

void TestCliSweep::badInputIsOneSentenceAndExitTwo()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, part);
    write("lost.json", R"({"scenario": "lost"})");
    for (QString& argument : arguments) {
        argument = argument.endsWith(u'.') || argument.endsWith(QStringLiteral(".json")) ? at(argument) : argument;
    }
    const Ended ended = sweep(arguments + QStringList{"--quiet"});
    QVERIFY2(ended.code == 2, qPrintable(ended.err + ended.out));
    QVERIFY2(ended.out.isEmpty(), qPrintable(ended.err));
    QVERIFY2(ended.err.contains(part), qPrintable(ended.err));
    QVERIFY2(ended.err.count(u'\n') == 1, qPrintable(ended.err));
}

void TestCliSweep::theHelpsExampleIsASpecification()
{
    const QString help = sweep({"--help"}).out;
    const qsizetype begin = help.indexOf(QStringLiteral("{\"scenario\": \"paper-setting\""));
    const qsizetype end = help.indexOf(QStringLiteral("]}"), begin);
    QVERIFY2(begin > 0, qPrintable(help));
    QVERIFY2(end > begin, qPrintable(help));
    // Runs the example from the help text with a dataset that is always available.
    const QByteArray text = help.mid(begin, end + 2 - begin)
                                .replace(QStringLiteral("paper-setting"), QStringLiteral("small.json"))
                                .toUtf8();
    write("help.json", text);
    const Ended ended = sweep({at("help.json"), "--dry-run", "--json", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QCOMPARE(QJsonDocument::fromJson(ended.out.toUtf8()).object()["runs"].toArray().size(), 36);
}

/// Kills the sweep four times, or GOSSIP_KILLS times, as in test_many_sweep_kills.
void TestCliSweep::killedAgainAndAgainItEndsAsIfNeverKilled()
{
    bool isGiven = false;
    const int wanted = qEnvironmentVariableIntValue("GOSSIP_KILLS", &isGiven);
    const int kills = isGiven ? wanted : 4;
    QByteArray longer = QByteArray::fromStdString(kSmallScenario);
    longer.replace("\"steps\": 200", "\"steps\": " + QByteArray::number(1000 * std::max(4, kills / 2)));
    longer.replace("\"recording\"", "\"checkpoint\": {\"every_s\": 0.02}, \"recording\"");
    write("small.json", longer);
    QVERIFY(sweep({at("nine.json"), "--out", at("whole"), "--quiet"}).code == 0);

    const quint32 seed = QRandomGenerator::global()->generate();
    QRandomGenerator random(seed);
    const QStringList again{"sweep", at("nine.json"), "--out", at("killed"), "--resume", "--quiet", "--jobs", "2"};
    int killed = 0;
    for (int i = 0; killed < kills && i < 3 * kills; ++i) {
        QProcess process;
        process.start(program(), again);
        if (!process.waitForFinished(int(random.bounded(30, 400)))) {
            process.kill();
            QVERIFY(process.waitForFinished(kProgramTimeoutMs));
            ++killed;
        } else {
            QCOMPARE(process.exitCode(), 0);
            QVERIFY(QDir(at("killed")).removeRecursively());  // It finished before all kills; start again.
        }
    }
    QVERIFY(killed == kills);
    const Ended last = runProgram(program(), again);
    QVERIFY2(last.code == 0, qPrintable(last.err));
    QVERIFY2(withoutWallTime(contentOf(at("killed/sweep.csv"))) == withoutWallTime(contentOf(at("whole/sweep.csv"))),
             qPrintable(QStringLiteral("seed %1").arg(seed)));
}

QTEST_GUILESS_MAIN(TestCliSweep)

}  // namespace test_cli_sweep

#include "test_cli_sweep.moc"
