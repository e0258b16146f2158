// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "engine/core/text/csv_splitter.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/support/programs.h"

#include <QDir>
#include <QTemporaryDir>
#include <QtTest>

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <unistd.h>

#include <csignal>
#include <memory>

namespace test_cli_process {

using namespace gossip::test;

#ifdef GOSSIP_SANITIZERS
constexpr bool kSanitizers = true;  // Sanitizers start their own threads.
#else
constexpr bool kSanitizers = false;
#endif

/// Tests the command-line program in unusual environments: closed streams, broken pipes, signals, resource limits,
/// locales, paths that are not UTF-8, and locations other than the build folder.
class TestCliProcess : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void closedStreamDescriptorsAreNotReused_data();
    void closedStreamDescriptorsAreNotReused();
    void aBrokenPipeDoesNotEndTheRun();
    void aSuspendedProcessStopsItsClock();
    void aStudySavesDespiteARepeatedSigterm();
    void sigtermWorksWhileReadingTheScenario();
    void refusedThreadsAreOneSentence_data();
    void refusedThreadsAreOneSentence();
    void everyLocaleReadsAndPrintsTheSame();
    void pathsOfAnyBytesWorkFromStartToResume();
    void aRunResumesOnAnotherProcessor();
    void aTildeIsTheHomeFolder();
    void modelsDoNotContainTheDataPath();
    void noFileContainsTheHomePath();
    void installedItFindsItsScenariosWithoutTheSources();
    void tasksThatMpiHasNotConnectedAreRefused();

private:
    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestCliProcess::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    idxfiles::write(QDir(m_folder->path()), QStringLiteral("small.json"), kSmallRun);
    QVERIFY(QDir::setCurrent(m_folder->path()));
}

void TestCliProcess::closedStreamDescriptorsAreNotReused_data()
{
    QTest::addColumn<QString>("closed");
    for (const char* closed : {"<&-", ">&-", "2>&-", "<&- >&- 2>&-"}) {
        QTest::newRow(closed) << closed;
    }
}

void TestCliProcess::closedStreamDescriptorsAreNotReused()
{
    QFETCH(QString, closed);
    QCOMPARE(shell(QStringLiteral("exec \"$0\" run small.json --out r ") + closed).code, 0);
    for (const char* name : {"metrics.csv", "workers.csv", "events.csv"}) {
        const QByteArrayList lines = contentOf(QStringLiteral("r/%1").arg(name)).split('\n');
        QVERIFY(lines.size() > 2);
        QVERIFY(lines.last().isEmpty());
        for (const QByteArray& line : lines.first(lines.size() - 1)) {
            const auto cells = gossip::splitCsvLine(line.toStdString()).cells;
            QCOMPARE(std::ssize(cells), lines.first().count(',') + 1);  // No message may be mixed into the rows.
        }
    }
    QCOMPARE(jsonFile(QStringLiteral("r/summary.json")).value(QStringLiteral("outcome")).toString(),
             QStringLiteral("finished"));
}

void TestCliProcess::aBrokenPipeDoesNotEndTheRun()
{
    // The reader closes the pipe after the first line of progress.
    const Ended ended = shell(QStringLiteral("{ \"$0\" run small.json --out r; echo $? > code; } 2>&1 | head -1"));
    QCOMPARE(ended.out.count(QLatin1Char('\n')), 1);
    QTRY_COMPARE_WITH_TIMEOUT(contentOf(QStringLiteral("code")), QByteArray("0\n"), kPatienceMs);
    QCOMPARE(jsonFile(QStringLiteral("r/summary.json")).value(QStringLiteral("outcome")).toString(),
             QStringLiteral("finished"));
}

void TestCliProcess::aSuspendedProcessStopsItsClock()
{
    QProcess process;
    process.start(program(), {"run", "small.json", "--out", "r", "--quiet", "--set", R"(stop={"seconds": 1000})",
                              "--set", "workers.step_ms=10"});
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(QStringLiteral("r/metrics.csv")).count('\n') > 3, kPatienceMs);
    const auto pid = pid_t(process.processId());
    ::kill(pid, SIGSTOP);
    // Elapsed real time is under test: the run must not count the time for which its process is suspended.
    QTest::qSleep(3000);
    ::kill(pid, SIGCONT);
    ::kill(pid, SIGINT);
    QVERIFY(process.waitForFinished(kPatienceMs));
    const QJsonObject summary = jsonFile(QStringLiteral("r/summary.json"));
    const double countedS =
        summary.value(QStringLiteral("final")).toObject().value(QStringLiteral("time_s")).toDouble();
    QVERIFY(countedS > 0.0);
    QVERIFY2(summary.value(QStringLiteral("wall_seconds")).toDouble() - countedS > 2.5,
             qPrintable(QString::number(countedS)));
}

void TestCliProcess::sigtermWorksWhileReadingTheScenario()
{
    for (const QStringList& command : {QStringList{"run"}, QStringList{"compare", "--protocols", "gosgd"}}) {
        const QString pipe = command.first() + QStringLiteral(".pipe");
        QCOMPARE(::mkfifo(qPrintable(pipe), 0600), 0);
        QProcess process;
        process.start(program(), command + QStringList{"--out", "r", pipe});
        int writer = -1;  // Opens once the pipe has a reader.
        QTRY_VERIFY_WITH_TIMEOUT((writer = ::open(qPrintable(pipe), O_WRONLY | O_NONBLOCK)) >= 0, kPatienceMs);
        ::kill(pid_t(process.processId()), SIGTERM);
        const bool hasExited = process.waitForFinished(kPatienceMs);
        ::close(writer);
        QVERIFY(hasExited);
        QVERIFY(!QFile::exists(QStringLiteral("r")));
    }
}

void TestCliProcess::refusedThreadsAreOneSentence_data()
{
    QTest::addColumn<QString>("clock");
    QTest::newRow("live clock") << "live";
    QTest::newRow("simulated clock") << "simulated";
}

void TestCliProcess::refusedThreadsAreOneSentence()
{
    if (kSanitizers) {
        QSKIP("sanitizers start threads of their own");
    }
    QFETCH(QString, clock);
    // The thread limit does not apply to root, so root switches to a user ID that has no other processes.
    const bool root = ::geteuid() == 0;
    const QString user = root ? QStringLiteral("setpriv --reuid 54321 --regid 54321 --clear-groups ") : QString();
    QVERIFY(QFile::setPermissions(m_folder->path(), QFile::Permissions(0x7777)));
    QCOMPARE(shell(QStringLiteral("\"$0\" --version")).code, 0);  // A broken program is no reason to skip.
    if (shell(user + QStringLiteral("\"$0\" --version")).code != 0) {
        QSKIP("another user cannot start the program here, and root has no limit of threads");
    }
    int refused = 0;
    int done = 0;
    for (int limit = 1; limit <= (root ? 12 : 1); ++limit) {
        const QString folder = QStringLiteral("r%1").arg(limit);
        const Ended ended = shell(QStringLiteral("exec %1prlimit --nproc=%2 \"$0\" run small.json --quiet --threads 2 "
                                                 "--out %3 --set clock=%4 --set stop.steps=50")
                                      .arg(user)
                                      .arg(limit)
                                      .arg(folder, clock));
        if (ended.code == 0) {
            ++done;
            continue;
        }
        ++refused;
        QCOMPARE(ended.err,
                 QStringLiteral("gossiplab-cli: Cannot create another thread: this user is limited to %1 processes and "
                                "threads (ulimit -u). Close other programs, raise the limit, or use fewer threads.\n")
                     .arg(limit));
        QCOMPARE(ended.code, 2);
        QVERIFY(!QFile::exists(folder));
    }
    QVERIFY(refused > 0);
    QVERIFY((done > 0 || !root));
}

void TestCliProcess::everyLocaleReadsAndPrintsTheSame()
{
    const Ended made = shell(QStringLiteral("localedef -i de_DE -f UTF-8 ./de_DE.UTF-8"));
    if (!QFile::exists(QStringLiteral("de_DE.UTF-8/LC_NUMERIC"))) {
        QSKIP(qPrintable("no German locale can be made here (package locales): " + made.err));
    }
    QProcessEnvironment german = QProcessEnvironment::systemEnvironment();
    german.insert(QStringLiteral("LOCPATH"), m_folder->path());
    german.insert(QStringLiteral("LC_ALL"), QStringLiteral("de_DE.UTF-8"));
    QCOMPARE(runProgram(QStringLiteral("bash"), {"-c", "printf %.1f 1,5"}, german).out, QStringLiteral("1,5"));
    QProcessEnvironment plain = QProcessEnvironment::systemEnvironment();
    plain.insert(QStringLiteral("LC_ALL"), QStringLiteral("C"));
    const QStringList run{"run", "averaging", "--set", "clock=simulated", "--set", "stop.seconds=2.5", "--out"};
    const Ended first = cli(run + QStringList{"c"}, plain);
    const Ended second = cli(run + QStringList{"d"}, german);
    QVERIFY2(first.code == 0, qPrintable(second.err));
    QVERIFY2(second.code == 0, qPrintable(second.err));
    QCOMPARE(QString(second.out).replace(QStringLiteral(" d\n"), QStringLiteral(" c\n")), first.out);
    QCOMPARE(contentOf(QStringLiteral("d/metrics.csv")), contentOf(QStringLiteral("c/metrics.csv")));
    for (const QStringList& arguments :
         {QStringList{"export", "c", "c.pdf", "--language", "en"},
          QStringList{"export", "c", "c.onnx", "--threshold", "0,5"},
          QStringList{"list", "topologies", "--workers", "8"}, QStringList{"run", "missing.json"}}) {
        const Ended there = cli(arguments, german);
        const Ended here = cli(arguments, plain);
        QCOMPARE(there.out, here.out);
        QCOMPARE(there.err, here.err);
        QCOMPARE(there.code, here.code);
    }
}

void TestCliProcess::pathsOfAnyBytesWorkFromStartToResume()
{
    // The folder name is "café" in Latin-1, which is not valid UTF-8.
    const Ended ended = shell(QStringLiteral("set -e; mkdir $'caf\\xe9'; cp small.json $'caf\\xe9/s.json'; "
                                             "\"$0\" run $'caf\\xe9/s.json' --quiet --out $'caf\\xe9/r'; "
                                             "\"$0\" run $'caf\\xe9/r' --resume --quiet --set stop.steps=500; "
                                             "\"$0\" export $'caf\\xe9/r' $'caf\\xe9/r.xlsx'; "
                                             "cp $'caf\\xe9/r/metrics.csv' .; rm -r $'caf\\xe9'"));
    if (ended.err.startsWith(QStringLiteral("mkdir:")) &&
        ended.err.contains(QStringLiteral("Invalid or incomplete multibyte"))) {
        QSKIP("this file system takes UTF-8 only");
    }
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QByteArrayList rows = contentOf(QStringLiteral("metrics.csv")).split('\n');
    QVERIFY(rows[rows.size() - 2].split(',')[1].toInt() >= 500);
}

void TestCliProcess::aRunResumesOnAnotherProcessor()
{
    // The kernels of the two processors block these filters differently.
    const Ended ended = shell(QStringLiteral(
        "\"$0\" run small.json --quiet --out same --clock simulated --set stop.steps=40 "
        "--set protocol.id=update-gossip --set 'model={\"layers\": [{\"kind\": \"convolution\", \"filters\": 20, "
        "\"kernel\": 3}, {\"kind\": \"linear\", \"units\": 4}]}' && cp -r same other && "
        "\"$0\" run same --resume --quiet --set stop.steps=48 && "
        "ONEDNN_MAX_CPU_ISA=SSE41 \"$0\" run other --resume --quiet --set stop.steps=48"));
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const auto lossOf = [this](const QString& run) {
        return jsonFile(m_folder->filePath(run + "/summary.json"))["final"].toObject()["test_loss"].toDouble();
    };
    QCOMPARE_LT(std::abs(lossOf("other") / lossOf("same") - 1.0), 1e-3);
}

void TestCliProcess::aTildeIsTheHomeFolder()
{
    idxfiles::writeDataset(QDir(m_folder->filePath(QStringLiteral("parts"))));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("HOME"), m_folder->path());
    const Ended ended = cli({"run", "small.json", "--quiet", "--out", "r", "--set", "dataset.path=~/parts", "--set",
                             "training.batch=4", "--set", "stop.steps=8"},
                            environment);
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
}

void TestCliProcess::modelsDoNotContainTheDataPath()
{
    idxfiles::writeDataset(QDir(m_folder->filePath(QStringLiteral("home of Ms Suzuki/parts"))));
    const Ended ended =
        cli({"run", "small.json", "--quiet", "--out", "r", "--set", "dataset.path=home of Ms Suzuki/parts", "--set",
             "training.batch=4", "--set", "stop.steps=8"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QByteArray model = contentOf(QStringLiteral("r/model.onnx"));
    QVERIFY(model.contains("\"path\":\"parts\""));
    QVERIFY(!model.contains("Suzuki"));
}

void TestCliProcess::noFileContainsTheHomePath()
{
    const QString home = m_folder->filePath(QStringLiteral("home of Ms Suzuki"));
    idxfiles::writeDataset(QDir(home + QStringLiteral("/parts")));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("HOME"), home);
    QFile scenario(m_folder->filePath(QStringLiteral("own.json")));
    QVERIFY(scenario.open(QIODevice::WriteOnly));
    scenario.write(
        R"({"schema_version": 1, "dataset": {"path": "~/parts"}, "model": {"id": "mlp"}, "clock": "simulated",
        "workers": {"count": 2}, "training": {"batch": 4}, "stop": {"steps": 8}})");
    scenario.close();
    for (const QStringList& arguments :
         {QStringList{"run", "own.json", "--out", "r", "--quiet"},
          {"run", "r/scenario.json", "--out", "again", "--quiet"},
          {"run", "r", "--resume", "--set", "stop.steps=12", "--quiet"},
          {"compare", "own.json", "--protocols", "gosgd,easgd", "--seeds", "1-3", "--out", "compare", "--quiet"}}) {
        const Ended ended = cli(arguments, environment);
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
    }
    int files = 0;
    for (const char* folder : {"r", "again", "compare"}) {
        QDirIterator each(m_folder->filePath(QLatin1String(folder)), QDir::Files | QDir::Hidden,
                          QDirIterator::Subdirectories);
        for (; each.hasNext(); ++files) {
            QVERIFY2(!contentOf(each.next()).contains("Suzuki"), qPrintable(each.filePath()));
        }
    }
    QVERIFY(files > 30);
}

void TestCliProcess::installedItFindsItsScenariosWithoutTheSources()
{
    const Ended installed = runProgram(
        QStringLiteral("cmake"), {"--install", GOSSIP_BIN_DIR "/..", "--prefix", "there", "--component", "command"});
    QVERIFY2(installed.code == 0, qPrintable(installed.err + installed.out));
    QVERIFY(QDir(QStringLiteral("there/share/gossiplab/lessons/04-gossip")).exists(QStringLiteral("ja.md")));
    QVERIFY(QDir().rename(QStringLiteral("there"), QStringLiteral("elsewhere")));
    const QString moved = QStringLiteral("elsewhere/bin/gossiplab-cli");
    QVERIFY(!contentOf(moved).contains(GOSSIP_SOURCE_DIR "/resources"));
    QVERIFY(runProgram(moved, {"run", "--help"}).out.contains(QStringLiteral("two-plants")));
    const Ended ended = runProgram(
        moved, {"run", "averaging", "--quiet", "--out", "r", "--set", "clock=simulated", "--set", "stop.steps=10"});
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    QVERIFY(QDir(QStringLiteral("elsewhere/share")).removeRecursively());
    QCOMPARE(runProgram(moved, {"run", "averaging"}).code, 2);
}

void TestCliProcess::aStudySavesDespiteARepeatedSigterm()
{
    QProcess process;
    process.start(program(), {"study", "small.json", "--out", "r", "--quiet", "--set", "stop.steps=1000000"});
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists("r/study.json"), kPatienceMs);
    const auto pid = pid_t(process.processId());
    ::kill(pid, SIGTERM);
    QTest::qSleep(2);  // Signals that arrive together count as one.
    ::kill(pid, SIGTERM);
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitCode(), 128 + SIGTERM);
    QVERIFY(process.readAllStandardError().contains("--resume"));
}

void TestCliProcess::tasksThatMpiHasNotConnectedAreRefused()
{
    for (const char* name : {"PMI_SIZE", "MV2_COMM_WORLD_SIZE", "SLURM_STEP_NUM_TASKS"}) {
        const QTemporaryDir dir;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(name, "2");
        const QStringList command{"run", "averaging", "--set", "stop.steps=8", "-o", dir.filePath("run")};
        const Ended refused = cli(command, environment);
        QCOMPARE(refused.code, 2);
        QVERIFY(refused.err.contains("OpenMPI's mpirun"));
        QVERIFY(refused.err.contains("--no-mpi"));
        QCOMPARE(cli(command + QStringList{"--no-mpi"}, environment).code, 0);
    }
}

QTEST_GUILESS_MAIN(TestCliProcess)

}  // namespace test_cli_process

#include "test_cli_process.moc"
