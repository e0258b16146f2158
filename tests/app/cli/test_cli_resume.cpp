// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "engine/run/folder/run_files.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/support/programs.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <sys/types.h>

#include <csignal>
#include <memory>

namespace test_cli_resume {

using namespace gossip::test;

namespace {

constexpr int kSteps = 4000;

/// A scenario of two seconds on an idle computer: four paced workers train, with frequent checkpoints and messages in
/// flight.
const char* const kScenario =
    R"({"schema_version": 1, "name": "interrupted", "dataset": {"id": "stripes"}, "model": {"id": "softmax"},
    "workers": {"count": 4, "step_ms": 2}, "protocol": {"id": "gosgd", "probability": 0.3}, "network": {"latency_ms": 30, "loss": 0.1},
    "training": {"batch": 8, "learning_rate": 0.05, "momentum": 0.9},
    "faults": [{"at_s": 0.3, "kind": "crash", "workers": [1], "for_s": 0.4}, {"at_s": 0.9, "kind": "partition", "groups": [[0, 1]], "for_s": 0.3}],
    "stop": {"steps": 4000}, "recording": {"every_s": 0.05}, "checkpoint": {"every_s": 0.02},
    "evaluation": {"every_s": 0.3, "samples": 100}})";

void write(const QString& path, const QByteArray& content)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
    file.write(content);
}

QList<QByteArrayList> rowsOf(const QString& path)
{
    QList<QByteArrayList> rows;
    for (const QByteArray& line : contentOf(path).split('\n')) {
        rows << line.split(',');
    }
    rows.removeLast();
    return rows.mid(1);
}

}  // namespace

/// Tests that interrupted runs resume from their latest checkpoint, whenever they were killed.
class TestCliResume : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aKilledRunResumesAndFinishes();
    void aRunKilledInItsFirstSecondsResumes();
    void aRunKilledAgainAndAgainLosesAndRepeatsNothing();
    void aSimulatedRunEndsAsIfNeverInterrupted();
    void oneCommandStartsOrContinues();
    void aStoppedRunResumes();
    void aFinishedRunResumesOnlyWithAHigherLimit();
    void aResumedRunKeepsItsMeasuredStepTime();
    void aFolderIsLockedWhileBeingWritten();
    void onlyOneConcurrentProcessGetsTheFolder();
    void folderStateReflectsHowTheRunEnded();
    void dataThatMovedAreFoundAndOthersRefused();
    void aFailedResumeGivesOneErrorAndExitTwo_data();
    void aFailedResumeGivesOneErrorAndExitTwo();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder->filePath(name); }
    /// Starts the program, lets it run for \p runMs after its first checkpoint, and sends it \p signal.
    void runAndEnd(const QStringList& arguments, int runMs, int signal);
    /// Checks that the files look like those of one uninterrupted run of \p steps steps.
    void checkFiles(int steps);

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCliResume::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    write(at(QStringLiteral("scenario.json")), kScenario);
}

void TestCliResume::runAndEnd(const QStringList& arguments, int runMs, int signal)
{
    QProcess process;
    process.start(program(), arguments);
    QVERIFY(process.waitForStarted());
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(at(QStringLiteral("run/checkpoint/state"))), kPatienceMs);
    if (!process.waitForFinished(runMs)) {
        ::kill(pid_t(process.processId()), signal);
        QVERIFY(process.waitForFinished(kPatienceMs));
    }
}

void TestCliResume::checkFiles(int steps)
{
    const QList<QByteArrayList> metrics = rowsOf(at(QStringLiteral("run/metrics.csv")));
    QVERIFY(metrics.size() > 5);
    double before = -1.0;
    qulonglong stepsBefore = 0;
    qulonglong sentBefore = 0;
    for (const QByteArrayList& row : metrics) {
        QCOMPARE(row.size(), 28);
        QVERIFY2(row[0].toDouble() > before, row[0].constData());
        QVERIFY(row[1].toULongLong() >= stepsBefore);
        QVERIFY(row[10].toULongLong() >= sentBefore);
        before = row[0].toDouble();
        stepsBefore = row[1].toULongLong();
        sentBefore = row[10].toULongLong();
    }
    QCOMPARE(stepsBefore, qulonglong(steps));
    const QList<QByteArrayList> workers = rowsOf(at(QStringLiteral("run/workers.csv")));
    QCOMPARE(workers.size(), 4 * metrics.size());
    qulonglong sum = 0;
    for (int i = 0; i < 4; ++i) {
        QCOMPARE(workers[workers.size() - 4 + i][0], metrics.last()[0]);
        sum += workers[workers.size() - 4 + i][2].toULongLong();
    }
    QCOMPARE(sum, qulonglong(steps));
    QMap<QByteArray, int> kinds;
    for (const QByteArrayList& row : rowsOf(at(QStringLiteral("run/events.csv")))) {
        ++kinds[row[1]];
    }
    for (const char* kind : {"started", "crash", "crash-end", "partition", "partition-end", "finished"}) {
        QVERIFY2(kinds[kind] == 1, kind);
    }
    // On a busy PC, the worker can rejoin during the partition, and then fetch a better model after it.
    QVERIFY(kinds["rejoined"] >= 1);
    qulonglong pairs = 0;
    for (const QByteArrayList& row : rowsOf(at(QStringLiteral("run/exchanges.csv")))) {
        pairs += row[2].toULongLong();
    }
    QCOMPARE(pairs, metrics.last()[10].toULongLong());
    const QJsonObject summary = QJsonDocument::fromJson(contentOf(at(QStringLiteral("run/summary.json")))).object();
    QCOMPARE(summary.value(QLatin1String("outcome")).toString(), QStringLiteral("finished"));
}

void TestCliResume::aKilledRunResumesAndFinishes()
{
    runAndEnd({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
               at(QStringLiteral("run")), QStringLiteral("--quiet")},
              600, SIGKILL);
    QVERIFY(!QFile::exists(at(QStringLiteral("run/summary.json"))));
    const Ended resumed = cli({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
                               at(QStringLiteral("run")), QStringLiteral("--resume"), QStringLiteral("--quiet")});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    checkFiles(kSteps);
}

void TestCliResume::aRunKilledInItsFirstSecondsResumes()
{
    const QStringList rarely{QStringLiteral("--set"), QStringLiteral("checkpoint.every_s=3600"),
                             QStringLiteral("--quiet"), QStringLiteral("--set")};
    runAndEnd(QStringList{QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
                          at(QStringLiteral("run"))} +
                  rarely + QStringList{QStringLiteral("stop.steps=10000000")},
              0, SIGKILL);
    const Ended resumed =
        cli(QStringList{QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume")} + rarely +
            QStringList{QStringLiteral("stop.steps=8000")});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    checkFiles(8000);
}

void TestCliResume::aRunKilledAgainAndAgainLosesAndRepeatsNothing()
{
    runAndEnd({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
               at(QStringLiteral("run")), QStringLiteral("--quiet")},
              50, SIGKILL);
    for (int kill = 0; kill < 15 && !QFile::exists(at(QStringLiteral("run/summary.json"))); ++kill) {
        // Kills at a different moment each time. With a checkpoint every 20 ms, some kills interrupt the writing of
        // one.
        runAndEnd(
            {QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume"), QStringLiteral("--quiet")},
            90 + 23 * kill, SIGKILL);
    }
    const Ended resumed =
        cli({QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume"), QStringLiteral("--quiet")});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    checkFiles(kSteps);
}

void TestCliResume::aSimulatedRunEndsAsIfNeverInterrupted()
{
    const auto run = [this](const char* folder) {
        return QStringList{QStringLiteral("run"),
                           at(QStringLiteral("scenario.json")),
                           QStringLiteral("--out"),
                           at(QLatin1String(folder)),
                           QStringLiteral("--quiet"),
                           QStringLiteral("--set"),
                           QStringLiteral("clock=simulated"),
                           QStringLiteral("--set"),
                           QStringLiteral("workers.step_jitter=0.3"),
                           QStringLiteral("--set"),
                           QStringLiteral("network.bandwidth_mbps=50"),
                           QStringLiteral("--set"),
                           QStringLiteral("stop.steps=60000"),
                           QStringLiteral("--threads"),
                           QStringLiteral("2")};
    };
    const Ended whole = cli(run("whole"));
    QVERIFY2(whole.code == 0, qPrintable(whole.err));
    runAndEnd(run("run"), 30, SIGKILL);
    const QStringList again{QStringLiteral("run"),     at(QStringLiteral("run")),   QStringLiteral("--resume"),
                            QStringLiteral("--quiet"), QStringLiteral("--threads"), QStringLiteral("1")};
    int kills = 1;
    for (; kills < 8 && !QFile::exists(at(QStringLiteral("run/summary.json"))); ++kills) {
        runAndEnd(again, 60 + 37 * kills, SIGKILL);
    }
    QVERIFY(kills > 2);
    const Ended resumed = cli(again);
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    for (const char* name : {"metrics.csv", "workers.csv", "exchanges.csv", "events.csv", "groups.csv"}) {
        QVERIFY2(contentOf(at(QStringLiteral("run/") + QLatin1String(name))) ==
                     contentOf(at(QStringLiteral("whole/") + QLatin1String(name))),
                 name);
    }
}

void TestCliResume::aStoppedRunResumes()
{
    runAndEnd({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
               at(QStringLiteral("run")), QStringLiteral("--quiet")},
              500, SIGINT);
    QVERIFY(QFile::exists(at(QStringLiteral("run/summary.json"))));
    const Ended resumed =
        cli({QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume"), QStringLiteral("--quiet")});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    checkFiles(kSteps);
    QVERIFY(!contentOf(at(QStringLiteral("run/events.csv"))).contains("stopped"));
}

void TestCliResume::aFinishedRunResumesOnlyWithAHigherLimit()
{
    const QStringList again{QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume"),
                            QStringLiteral("--quiet")};
    const Ended first = cli({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
                             at(QStringLiteral("run")), QStringLiteral("--quiet")});
    QVERIFY2(first.code == 0, qPrintable(first.err));
    const QByteArray metrics = contentOf(at(QStringLiteral("run/metrics.csv")));
    const QByteArray summary = contentOf(at(QStringLiteral("run/summary.json")));
    const Ended finished = cli({"run", at("scenario.json"), "--out", at("run"), "--resume", "--quiet"});
    QCOMPARE(finished.code, 0);  // A batch job that is queued again repeats its command.
    QVERIFY2(finished.out.contains(QLatin1String("finished: ")), qPrintable(finished.out));
    QVERIFY(!finished.out.contains("0 threads"));
    QVERIFY(contentOf(at(QStringLiteral("run/summary.json"))) == summary);
    QVERIFY2(finished.err.contains(QLatin1String("is finished")), qPrintable(finished.err));
    QVERIFY(contentOf(at(QStringLiteral("run/metrics.csv"))) == metrics);  // untouched
    QVERIFY(QFile::remove(at(QStringLiteral("run/summary.json"))));        // Simulates a kill just before the end.
    const Ended completed = cli(again);
    QVERIFY2(completed.code == 0, qPrintable(completed.err));
    checkFiles(kSteps);
    const Ended longer = cli({QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume"),
                              QStringLiteral("--set"), QStringLiteral("stop.steps=4500")});
    QVERIFY2(longer.code == 0, qPrintable(longer.err));
    QVERIFY2(!longer.err.contains(QLatin1String("crash")), qPrintable(longer.err));  // It was reported before.
    checkFiles(4500);
}

void TestCliResume::aResumedRunKeepsItsMeasuredStepTime()
{
    const auto run = [this](const char* steps, const QStringList& more) {
        return QStringList{QStringLiteral("run"),
                           at(QStringLiteral("scenario.json")),
                           QStringLiteral("--out"),
                           at(QStringLiteral("run")),
                           QStringLiteral("--quiet"),
                           QStringLiteral("--set"),
                           QStringLiteral("clock=simulated"),
                           QStringLiteral("--set"),
                           QStringLiteral("workers.step_ms=measure"),
                           QStringLiteral("--set"),
                           QLatin1String("stop.steps=") + QLatin1String(steps)} +
               more;
    };
    const auto stepMs = [this] {
        const QJsonObject scenario =
            QJsonDocument::fromJson(contentOf(at(QStringLiteral("run/scenario.json")))).object();
        return scenario[QLatin1String("workers")].toObject()[QLatin1String("step_ms")].toDouble();
    };
    const Ended first = cli(run("1000", {}));
    QVERIFY2(first.code == 0, qPrintable(first.err));
    const double measured = stepMs();
    QVERIFY(measured > 0.0);
    const Ended longer = cli(run("2000", {QStringLiteral("--resume")}));
    QVERIFY2(longer.code == 0, qPrintable(longer.err));
    QCOMPARE(stepMs(), measured);
    const QList<QByteArrayList> metrics = rowsOf(at(QStringLiteral("run/metrics.csv")));
    QCOMPARE(metrics.last()[1].toInt(), 2000);
}

void TestCliResume::aFolderIsLockedWhileBeingWritten()
{
    const QString folder = at(QStringLiteral("run"));
    const QStringList run{
        QStringLiteral("run"),   at(QStringLiteral("scenario.json")),  QStringLiteral("--out"),  folder,
        QStringLiteral("--set"), QStringLiteral("stop.steps=1000000"), QStringLiteral("--quiet")};
    QStringList compare = run + QStringList{QStringLiteral("--protocols"), QStringLiteral("gosgd,isolated")};
    compare[0] = QStringLiteral("compare");
    for (const QStringList& command : {run, compare}) {
        QDir(folder).removeRecursively();
        QProcess first;
        first.start(program(), command);
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(folder + QStringLiteral("/scenario.json")), kPatienceMs);
        const QString owner =
            QStringLiteral("is being written by gossiplab-cli (process %1, since ").arg(first.processId());
        for (const QStringList& second : {run, run + QStringList{QStringLiteral("--resume")}}) {
            const Ended refused = cli(second);
            QCOMPARE(refused.code, 2);
            // A comparison has no single owner, because further processes may join it.
            QVERIFY2(command == compare || refused.err.contains(owner), qPrintable(refused.err));
        }
        if (command == run) {
            QCOMPARE(cli(compare).code, 2);
        }
        first.kill();
        QVERIFY(first.waitForFinished());
        const Ended free = cli(run);
        QVERIFY2(free.err.contains(QLatin1String("is not empty")), qPrintable(free.err));
    }
}

void TestCliResume::onlyOneConcurrentProcessGetsTheFolder()
{
    constexpr int kPrograms = 8;
    std::vector<std::unique_ptr<QProcess>> programs;
    for (int i = 0; i < kPrograms; ++i) {
        programs.push_back(std::make_unique<QProcess>());
        programs.back()->start(program(),
                               {QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
                                at(QStringLiteral("run")), QStringLiteral("--quiet"), QStringLiteral("--seed"),
                                QString::number(i), QStringLiteral("--set"), QStringLiteral("clock=simulated")});
    }
    QList<int> winners;
    for (int i = 0; i < kPrograms; ++i) {
        QVERIFY(programs[std::size_t(i)]->waitForFinished(kPatienceMs));
        const QByteArray errorOutput = programs[std::size_t(i)]->readAllStandardError();
        if (programs[std::size_t(i)]->exitCode() == 0) {
            winners << i;
        } else {
            QVERIFY2(errorOutput.contains("is being written by") || errorOutput.contains("is not empty"),
                     errorOutput.constData());
        }
    }
    QCOMPARE(winners.size(), 1);
    const auto json = [this](const char* name) {
        return QJsonDocument::fromJson(contentOf(at(QStringLiteral("run/") + QLatin1String(name)))).object();
    };
    QCOMPARE(json("scenario.json").value(QLatin1String("seed")).toInt(), winners.front());
    QCOMPARE(json("summary.json").value(QLatin1String("seed")).toInt(), winners.front());
    checkFiles(kSteps);
}

void TestCliResume::folderStateReflectsHowTheRunEnded()
{
    const std::string folder = at(QStringLiteral("run")).toStdString();
    QCOMPARE(gossip::runFolderState(folder), gossip::RunFolderState::none);
    QProcess process;
    process.start(program(), {QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
                              at(QStringLiteral("run")), QStringLiteral("--quiet"), QStringLiteral("--set"),
                              QStringLiteral("checkpoint.every_s=0")});
    QTRY_COMPARE_WITH_TIMEOUT(gossip::runFolderState(folder), gossip::RunFolderState::beingWritten, kPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(at(QStringLiteral("run/metrics.csv"))).count('\n') > 3, kPatienceMs);
    process.kill();
    QVERIFY(process.waitForFinished());
    QCOMPARE(gossip::runFolderState(folder), gossip::RunFolderState::unsaved);
    QVERIFY(gossip::readRunFolder(folder)->records.size() >= 3);  // The records are still readable.

    QVERIFY(QDir(at(QStringLiteral("run"))).removeRecursively());
    runAndEnd({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
               at(QStringLiteral("run")), QStringLiteral("--quiet")},
              50, SIGKILL);
    QCOMPARE(gossip::runFolderState(folder), gossip::RunFolderState::interrupted);
    const Ended resumed =
        cli({QStringLiteral("run"), at(QStringLiteral("run")), QStringLiteral("--resume"), QStringLiteral("--quiet")});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    QCOMPARE(gossip::runFolderState(folder), gossip::RunFolderState::finished);
}

void TestCliResume::dataThatMovedAreFoundAndOthersRefused()
{
    const auto run = [](const QStringList& what) {
        return cli(QStringList{QStringLiteral("run")} + what +
                   QStringList{QStringLiteral("--quiet"), QStringLiteral("--set"), QStringLiteral("clock=simulated")});
    };
    idxfiles::writeDataset(QDir(at(QStringLiteral("here"))));
    const auto place = [this](const char* name) {
        return QStringList{QStringLiteral("--set"), QStringLiteral("dataset.path=") + at(QLatin1String(name))};
    };
    const Ended first =
        run(QStringList{at(QStringLiteral("scenario.json")), QStringLiteral("--out"), at(QStringLiteral("run")),
                        QStringLiteral("--set"), QStringLiteral("stop.steps=500")} +
            place("here"));
    QVERIFY2(first.code == 0, qPrintable(first.err));
    QVERIFY(QDir().rename(at(QStringLiteral("here")), at(QStringLiteral("there"))));
    idxfiles::writeDataset(QDir(at(QStringLiteral("others"))));
    idxfiles::write(QDir(at(QStringLiteral("others"))), QStringLiteral("train-images-idx3-ubyte.gz"),
                    idxfiles::gzip(idxfiles::images(40, 6, 5).replace(16, 1, "x")));
    const QStringList again{at(QStringLiteral("run")), QStringLiteral("--resume"), QStringLiteral("--set"),
                            QStringLiteral("stop.steps=800")};
    const Ended refused = run(again + place("others"));
    QCOMPARE(refused.code, 2);
    QVERIFY2(refused.err.contains(QLatin1String("training data: 40 (CRC ")), qPrintable(refused.err));
    const Ended resumed = run(again + place("there"));
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    QCOMPARE(rowsOf(at(QStringLiteral("run/metrics.csv"))).last()[1].toInt(), 800);
}

void TestCliResume::aFailedResumeGivesOneErrorAndExitTwo_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("sentence");
    const QString resume = QStringLiteral("--resume");
    QTest::newRow("no folder") << QStringList{QStringLiteral("scenario.json"), resume}
                               << QStringLiteral("needs the run folder");
    QTest::newRow("two folders") << QStringList{QStringLiteral("run"), resume, QStringLiteral("--out"),
                                                QStringLiteral("run")}
                                 << QStringLiteral("needs the run folder");
    QTest::newRow("no run") << QStringList{QStringLiteral("empty"), resume} << QStringLiteral("scenario");
    QTest::newRow("no checkpoint") << QStringList{QStringLiteral("scenario.json"), resume, QStringLiteral("--out"),
                                                  QStringLiteral("foreign")}
                                   << QStringLiteral("no checkpoint");
    QTest::newRow("other seed") << QStringList{QStringLiteral("run"), resume, QStringLiteral("--seed"),
                                               QStringLiteral("99")}
                                << "used a different seed";
    QTest::newRow("other rate") << QStringList{QStringLiteral("run"), resume, QStringLiteral("--set"),
                                               QStringLiteral("training.learning_rate=0.5")}
                                << "used a different training.learning_rate";
    QTest::newRow("damaged") << QStringList{QStringLiteral("damaged"), resume} << QStringLiteral("damaged");
    QTest::newRow("torn") << QStringList{QStringLiteral("torn"), resume} << QStringLiteral("damaged");
    QTest::newRow("other version") << QStringList{QStringLiteral("newer"), resume}
                                   << QStringLiteral("format version 200");
    QTest::newRow("lines gone") << QStringList{QStringLiteral("short"), resume} << QStringLiteral("shorter");
}

void TestCliResume::aFailedResumeGivesOneErrorAndExitTwo()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, sentence);
    QDir().mkdir(at(QStringLiteral("empty")));
    QDir().mkdir(at(QStringLiteral("foreign")));
    write(at(QStringLiteral("foreign/metrics.csv")), "precious");
    runAndEnd({QStringLiteral("run"), at(QStringLiteral("scenario.json")), QStringLiteral("--out"),
               at(QStringLiteral("run")), QStringLiteral("--quiet")},
              100, SIGKILL);
    const QByteArray state = contentOf(at(QStringLiteral("run/checkpoint/state")));
    QVERIFY(state.size() > 1000);
    QByteArray flipped = state;
    flipped[flipped.size() / 2] = char(flipped[flipped.size() / 2] ^ 1);
    QByteArray newer = state;
    newer[16] = char(200);
    const QList<std::pair<QString, QByteArray>> broken{{QStringLiteral("damaged"), flipped},
                                                       {QStringLiteral("torn"), state.left(state.size() / 2)},
                                                       {QStringLiteral("newer"), newer},
                                                       {QStringLiteral("short"), state}};
    for (const auto& [name, content] : broken) {
        QDir().mkpath(at(name + QStringLiteral("/checkpoint")));
        for (const char* file : {"scenario.json", "metrics.csv", "workers.csv", "events.csv", "groups.csv"}) {
            QVERIFY(QFile::copy(at(QStringLiteral("run/") + QLatin1String(file)),
                                at(name + QLatin1Char('/') + QLatin1String(file))));
        }
        write(at(name + QStringLiteral("/checkpoint/state")), content);
    }
    write(at(QStringLiteral("short/metrics.csv")), "time_s\n");
    QStringList full{QStringLiteral("run")};
    for (const QString& argument : arguments) {
        full << (QFile::exists(at(argument)) ? at(argument) : argument);
    }
    const Ended ended = cli(full);
    QVERIFY2(ended.code == 2, qPrintable(ended.err));
    QVERIFY2(ended.err.contains(sentence), qPrintable(ended.err));
    QCOMPARE(ended.err.count(QLatin1Char('\n')), 1);
}

void TestCliResume::oneCommandStartsOrContinues()
{
    const QStringList command{"run", at("scenario.json"), "--out", at("run"), "--resume", "--quiet"};
    runAndEnd(command, 0, SIGKILL);
    // Simulates a kill while the first checkpoint is being written.
    QVERIFY(QFile::rename(at("run/checkpoint/state"), at("run/checkpoint/state.0.part")));
    write(at("run/notes.txt"), "precious");
    QCOMPARE(cli(command).code, 2);
    QVERIFY(QFile::exists(at("run/metrics.csv")));
    QVERIFY(QFile::remove(at("run/notes.txt")));
    runAndEnd(command, 100, SIGKILL);
    write(at("run/checkpoint/state.1.part"), "torn");
    const Ended resumed = cli(command);
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    checkFiles(kSteps);
    QCOMPARE(QDir(at("run/checkpoint")).entryList(QDir::Files), QStringList{"state"});
}

QTEST_GUILESS_MAIN(TestCliResume)

}  // namespace test_cli_resume

#include "test_cli_resume.moc"
