// SPDX-License-Identifier: GPL-3.0-or-later
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <sys/types.h>

#include <csignal>
#include <memory>

namespace test_cli_race {

namespace {

constexpr int kPatienceMs = 60000;

const char* const kSmall =
    R"({"name": "small", "dataset": {"id": "stripes"}, "model": {"id": "mlp"}, "clock": "simulated",
    "workers": {"count": 4}, "protocol": {"probability": 0.2}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.1}, "stop": {"seconds": 1},
    "evaluation": {"every_s": 0.1, "samples": 100, "goal": 0.5}})";

struct Ended {
    int code = -1;
    QString out;
    QString err;
};

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

}  // namespace

/// Tests the `gossiplab-cli race` command.
class TestCliRace : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aRacePrintsItsTableAndWritesItsFolder();
    void aShardIsResumedAndPrintedAgain();
    void aTunedRaceIsShardedInTwoPasses();
    void jsonOutputEqualsTheResultFile();
    void badInputIsOneSentenceAndExitTwo_data();
    void badInputIsOneSentenceAndExitTwo();
    void interruptWritesPartialResults();
    void aRaceWhoseRunsAllDivergeFails();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder->filePath(name); }
    Ended race(const QStringList& arguments);

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCliRace::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    QFile file(at(QStringLiteral("small.json")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(kSmall) > 0);
}

Ended TestCliRace::race(const QStringList& arguments)
{
    QProcess process;
    process.setWorkingDirectory(m_folder->path());
    process.start(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-cli"), QStringList{QStringLiteral("race")} + arguments);
    if (!process.waitForFinished(kPatienceMs) || process.exitStatus() != QProcess::NormalExit) {
        process.kill();
        process.waitForFinished();
        return {-1, QString(), QStringLiteral("crashed or never ended")};
    }
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
}

void TestCliRace::aRacePrintsItsTableAndWritesItsFolder()
{
    const Ended ended = race({"small.json", "--protocols", "gosgd,easgd", "--seeds", "1,2", "--out", at("out"), "--set",
                              "protocol_overrides.easgd.tau=3"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.out.contains(QStringLiteral("time to 50.0 % [s]")), qPrintable(ended.out));
    QVERIFY2(ended.out.contains(QStringLiteral("GoSGD")), qPrintable(ended.out));
    QVERIFY(!ended.out.contains(QStringLiteral("±")));  // Two seeds give no interval.
    QVERIFY(ended.out.contains(QStringLiteral(" protocol.tau=3")));
    QVERIFY(ended.out.contains(QStringLiteral("4 workers; latency 0 ms, bandwidth unlimited")));
    QVERIFY2(ended.err.contains(QStringLiteral("easgd-2: ")), qPrintable(ended.err));
    QCOMPARE(contentOf(at("out/race.csv")).count('\n'), 5);
    for (const char* name : {"scenario.json", "experiment.json", "standings.csv", "race.json",
                             "runs/gosgd-1/metrics.csv", "runs/easgd-2/summary.json"}) {
        QVERIFY2(!contentOf(at(QStringLiteral("out/") + QLatin1String(name))).isEmpty(), name);
    }
    const auto runScenario = QJsonDocument::fromJson(contentOf(at("out/runs/easgd-1/scenario.json"))).object();
    QCOMPARE(runScenario["protocol"].toObject()["tau"].toInt(), 3);
    QVERIFY(QJsonDocument::fromJson(contentOf(at("out/scenario.json")))
                .object()["protocol_overrides"]
                .toObject()
                .contains(QStringLiteral("easgd")));
    QCOMPARE(race({"small.json", "--protocols", "gosgd", "--out", at("out")}).code, 2);  // It is never overwritten.
}

void TestCliRace::aShardIsResumedAndPrintedAgain()
{
    QCOMPARE(
        race({"small.json", "--protocols", "gosgd,isolated", "--seeds", "1", "--shard", "1/2", "--out", "out"}).code,
        0);
    QCOMPARE(contentOf(at("out/race.csv")).count('\n'), 2);
    const Ended resumed = race({"out", "--resume"});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    QVERIFY2(!resumed.err.contains(QStringLiteral("gosgd-1")), qPrintable(resumed.err));
    QCOMPARE(contentOf(at("out/race.csv")).count('\n'), 3);
    QCOMPARE(race({"out"}).out, resumed.out);
}

void TestCliRace::aTunedRaceIsShardedInTwoPasses()
{
    const QStringList tuned{"small.json", "--protocols", "gosgd", "--tune", "--resume", "--json", "--quiet", "--out"};
    const auto resultOf = [&](const QStringList& rest) {
        return QJsonDocument::fromJson(race(tuned + rest).out.toUtf8()).object();
    };
    // The second shard finds the tuning complete and goes on to its share of the other seeds.
    for (const char* shard : {"1/2", "2/2"}) {
        QCOMPARE(resultOf({"shards", "--shard", shard})["is_complete"], QJsonValue(false));
    }
    const QJsonObject sharded = resultOf({"shards", "--shard", "1/2"});
    QCOMPARE(sharded["is_complete"], QJsonValue(true));
    QCOMPARE(sharded["standings"], resultOf({"whole"})["standings"]);
}

void TestCliRace::jsonOutputEqualsTheResultFile()
{
    const Ended ended = race({"small.json", "--protocols", "gosgd,isolated", "--out", "here", "--json", "--quiet"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
    QCOMPARE(ended.out.toUtf8(), contentOf(at("here/race.json")));
    QCOMPARE(QJsonDocument::fromJson(ended.out.toUtf8()).object()["runs"].toArray().size(),
             6);  // Three seeds by default.
    const Ended named = race({"small.json", "--protocols", "gosgd", "--quiet"});
    QVERIFY2(named.code == 0, qPrintable(named.out));
    QVERIFY2(named.out.contains(QStringLiteral("Results in runs/small-race-")), qPrintable(named.out));
}

void TestCliRace::badInputIsOneSentenceAndExitTwo_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("part");
    QTest::newRow("no protocols") << QStringList{"small.json"} << "--protocols is required";
    QTest::newRow("unknown protocol") << QStringList{"small.json", "--protocols", "gosgd,x"}
                                      << "\"x\" is not valid; it must be one of gosgd,";
    QTest::newRow("empty protocol") << QStringList{"small.json", "--protocols", ""} << "\"\" is not valid";
    QTest::newRow("twice") << QStringList{"small.json", "--protocols", "gosgd,gosgd"} << "\"gosgd\" is listed twice";
    QTest::newRow("seed twice") << QStringList{"small.json", "--protocols", "gosgd", "--seeds", "2,2"}
                                << "2 is listed twice";
    QTest::newRow("no seed") << QStringList{"small.json", "--protocols", "gosgd", "--seeds", "one"} << "one";
    QTest::newRow("negative seed") << QStringList{"small.json", "--protocols", "gosgd", "--seeds", "-1"} << "-1";
    QTest::newRow("no scenario") << QStringList{"nothing.json", "--protocols", "gosgd"} << "nothing.json";
    QTest::newRow("bad override") << QStringList{"small.json", "--protocols", "gosgd", "--set",
                                                 "protocol_overrides.easgd.learning_rate=-1"}
                                  << "protocol_overrides.easgd.learning_rate: -1 is out of range";
    QTest::newRow("no accuracy") << QStringList{"averaging", "--protocols", "gosgd"} << "set workload to training";
    QTest::newRow("no such folder") << QStringList{"small.json", "--protocols", "gosgd", "--out", "/proc/no"}
                                    << "/proc/no";
}

void TestCliRace::badInputIsOneSentenceAndExitTwo()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, part);
    const Ended ended = race(arguments + QStringList{"--quiet"});
    QVERIFY2(ended.code == 2, qPrintable(ended.err + ended.out));
    QVERIFY2(ended.out.isEmpty(), qPrintable(ended.err));
    QVERIFY2(ended.err.contains(part), qPrintable(ended.err));
    QVERIFY2(ended.err.count(u'\n') == 1, qPrintable(ended.err));
}

void TestCliRace::interruptWritesPartialResults()
{
    QProcess process;
    process.start(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-cli"),
                  {"race", at("small.json"), "--protocols", "gosgd,easgd", "--set", "stop.seconds=1e6", "--set",
                   "stop.epochs=0", "--out", at("out")});
    QVERIFY(process.waitForStarted());
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(at("out/runs/gosgd-1/metrics.csv")).count('\n') > 3, kPatienceMs);
    QCOMPARE(kill(pid_t(process.processId()), SIGINT), 0);
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitCode(), 128 + SIGINT);
    QCOMPARE(contentOf(at("out/race.csv")).count('\n'), 1);
    QVERIFY(QFile::exists(at("out/runs/gosgd-1/checkpoint/state")));
    QVERIFY(!QJsonDocument::fromJson(contentOf(at("out/race.json"))).object()["is_complete"].toBool(true));
    QVERIFY(QString::fromUtf8(process.readAllStandardOutput())
                .contains(QStringLiteral("The comparison was stopped before all runs had finished.")));
}

void TestCliRace::aRaceWhoseRunsAllDivergeFails()
{
    const Ended ended = race({"small.json", "--protocols", "gosgd", "--set", "training.learning_rate=100", "--set",
                              "training.momentum=0.99", "--out", at("out"), "--quiet"});
    QVERIFY2(ended.code == 1, qPrintable(ended.err));
    QVERIFY2(ended.err.contains(QStringLiteral("diverged")), qPrintable(ended.err));
    QVERIFY(contentOf(at("out/race.csv")).contains("\ngosgd-1,gosgd,1,failed,"));
}

QTEST_GUILESS_MAIN(TestCliRace)

}  // namespace test_cli_race

#include "test_cli_race.moc"
