// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/programs.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <QtTest>

#include <unistd.h>

namespace test_program {

using namespace gossip::test;

/// Tests the desktop program as a separate process.
class TestProgram : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void closedStreamDescriptorsAreNotReused();
    void refusedThreadsAreOneSentence();
    void helpAndVersionNeedNoDisplay();
    void librariesInTheCurrentFolderAreIgnored();
    void sigtermShutsDownCleanly();

private:
    const QString m_window = QStringLiteral(GOSSIP_BIN_DIR "/gossiplab");
    QTemporaryDir m_home;
};

void TestProgram::initTestCase()
{
    QVERIFY2(QFile::exists(m_window), "build the target gossiplab first");
    qputenv("HOME", m_home.path().toLocal8Bit());
    qputenv("XDG_CONFIG_HOME", m_home.path().toLocal8Bit());
}

void TestProgram::closedStreamDescriptorsAreNotReused()
{
    if (!QFile::exists(QStringLiteral("/proc/self/fd"))) {
        QSKIP("there is no /proc here that tells a process's files");
    }
    QProcess process;
    process.start(QStringLiteral("bash"),
                  {QStringLiteral("-c"), QStringLiteral("exec \"$0\" averaging <&- >&- 2>&-"), m_window});
    QVERIFY(process.waitForStarted());
    const auto file = [&process](const QString& name) {
        return QFileInfo(QStringLiteral("/proc/%1/%2").arg(process.processId()).arg(name)).symLinkTarget();
    };
    QTRY_COMPARE_WITH_TIMEOUT(file(QStringLiteral("exe")), QFileInfo(m_window).canonicalFilePath(), kPatienceMs);
    for (int stream = 0; stream <= 2; ++stream) {
        QTRY_COMPARE_WITH_TIMEOUT(file(QStringLiteral("fd/%1").arg(stream)), QStringLiteral("/dev/null"), kPatienceMs);
    }
    process.kill();
    process.waitForFinished();
}

void TestProgram::refusedThreadsAreOneSentence()
{
    // The thread limit does not apply to root.
    const QString user =
        ::geteuid() == 0 ? QStringLiteral("setpriv --reuid 54321 --regid 54321 --clear-groups ") : QString();
    QCOMPARE(shell(QStringLiteral("\"$0\" --version"), m_window).code, 0);  // A broken program is no reason to skip.
    if (shell(user + QStringLiteral("\"$0\" --version"), m_window).code != 0) {
        QSKIP("another user cannot start the program here, and root has no limit of threads");
    }
    // LeakSanitizer needs a thread of its own at exit, which the limit refuses.
    const Ended ended =
        shell(user + QStringLiteral("env ASAN_OPTIONS=detect_leaks=0 prlimit --nproc=1 \"$0\""), m_window);
    QCOMPARE(ended.code, 1);
    QVERIFY2(ended.err.startsWith(QStringLiteral("gossiplab: Cannot create another thread")), qPrintable(ended.err));
    QVERIFY2(ended.err.count(QLatin1Char('\n')) == 1, qPrintable(ended.err));
}

void TestProgram::helpAndVersionNeedNoDisplay()
{
    for (const char* option : {"--help", "--version"}) {
        const Ended ended =
            shell(QStringLiteral("env -u DISPLAY QT_QPA_PLATFORM=xcb \"$0\" ") + QLatin1String(option), m_window);
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QVERIFY2(ended.out.contains(QStringLiteral("gossiplab")), qPrintable(ended.err));
    }
}

void TestProgram::librariesInTheCurrentFolderAreIgnored()
{
    const QTemporaryDir folder;
    QVERIFY(QFile(folder.filePath("libstdc++.so.6")).open(QIODevice::WriteOnly));
    for (const QString& path : {m_window, program()}) {
        const Ended ended = runProgram("env", {"--chdir", folder.path(), path, "--version"});
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
    }
}

void TestProgram::sigtermShutsDownCleanly()
{
    const QString settings = m_home.filePath(QStringLiteral("gossiplab/gossiplab.conf"));
    QFile::remove(settings);
    QProcess process;
    process.start(m_window, {QStringLiteral("averaging")});
    QVERIFY(process.waitForStarted());
    // The signal handlers are installed before the window stores the Lab's settings.
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(settings), kPatienceMs);
    process.terminate();
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitStatus(), QProcess::NormalExit);
    QCOMPARE(process.exitCode(), 0);
}

QTEST_GUILESS_MAIN(TestProgram)

}  // namespace test_program

#include "test_program.moc"
