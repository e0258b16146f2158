// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/core/platform/files.h"
#include "engine/core/platform/folder_lock.h"
#include "engine/core/platform/system_info.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/patience.h"

#include <QtTest>

#ifdef __linux__
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <atomic>
#include <csignal>
#include <thread>
#include <vector>

namespace test_platform {

using namespace gossip;

namespace {

QByteArray content(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("(cannot be opened)");
}

}  // namespace

/// Tests the operating system layer: atomic writes, append-only files, folder locks and thread times.
class TestPlatform : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { QVERIFY(m_folder.isValid()); }
    void atomicWriteReplacesTheWholeContentAndLeavesNothingBeside();
    void failedAtomicWriteKeepsTheOldContent();
    void parallelAtomicWritesAllSucceed();
    void unwritablePlaceIsNamedWithTheCause();
    void appendFileRefusesAnExistingFile();
    void aSecondWriterStopsTheFirst();
    void fullDiskRollsBackAPartialAppend();
    void aLockedFolderIsRefusedAndTheOwnerNamed();
    void aLockEndsWithItsProcessHoweverThatEnds();
    void programsThatAreStartedDoNotInheritALock();
    void lowerPriorityTouchesOnlyTheCallingThread();
    void threadTimeCountsOnlyItsOwnThread();
    void cpuDescriptionIncludesTheCoreCount();

private:
    std::string path(const char* name) const { return m_folder.filePath(QString::fromLatin1(name)).toStdString(); }
    QTemporaryDir m_folder;
};

void TestPlatform::atomicWriteReplacesTheWholeContentAndLeavesNothingBeside()
{
    QTemporaryDir folder;
    const std::string file = folder.filePath(QStringLiteral("a")).toStdString();
    QVERIFY(platform::writeFileAtomically(file, "a long first content"));
    QVERIFY(platform::writeFileAtomically(file, std::string("s\0rt", 4)));
    QCOMPARE(content(QString::fromStdString(file)), QByteArray("s\0rt", 4));
    QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList{QStringLiteral("a")});
}

void TestPlatform::failedAtomicWriteKeepsTheOldContent()
{
#ifdef __linux__
    const std::string file = path("kept");
    QVERIFY(platform::writeFileAtomically(file, "old"));
    {
        const test::FileSizeLimit full(1000);
        const Result<void> result = platform::writeFileAtomically(file, std::string(5000, 'x'));
        QVERIFY(!result);
        QVERIFY2(result.error().str().find("free up space") != std::string::npos, result.error().str().c_str());
    }
    QCOMPARE(content(QString::fromStdString(file)), QByteArray("old"));
    QVERIFY(QDir(m_folder.path()).entryList({QStringLiteral("*.part")}).isEmpty());
#else
    QSKIP("This needs setrlimit().");
#endif
}

void TestPlatform::unwritablePlaceIsNamedWithTheCause()
{
    const Result<void> result = platform::writeFileAtomically(path("missing/file"), "x");
    QVERIFY(!result);
    QCOMPARE(result.error().str(),
             path("missing/file") + ": No such file or directory; its folder does not exist or was removed");
}

void TestPlatform::appendFileRefusesAnExistingFile()
{
    QVERIFY(platform::writeFileAtomically(path("there"), "precious"));
    QVERIFY(!platform::AppendFile::create(path("there")));
    QCOMPARE(content(QString::fromStdString(path("there"))), QByteArray("precious"));
}

void TestPlatform::fullDiskRollsBackAPartialAppend()
{
#ifdef __linux__
    auto file = platform::AppendFile::create(path("rows.csv"));
    QVERIFY(file);
    QVERIFY(file->append(std::string(990, 'a') + "\n"));
    {
        const test::FileSizeLimit full(1000);
        const Result<void> result = file->append("this line fits only in part\n");
        QVERIFY(!result);
        QVERIFY(result.error().str().starts_with(path("rows.csv") + ": "));
    }
    QCOMPARE(content(QString::fromStdString(path("rows.csv"))), QByteArray(990, 'a') + '\n');
    QVERIFY(file->append("after\n"));
    QCOMPARE(content(QString::fromStdString(path("rows.csv"))), QByteArray(990, 'a') + "\nafter\n");
#else
    QSKIP("This needs setrlimit().");
#endif
}

void TestPlatform::aLockedFolderIsRefusedAndTheOwnerNamed()
{
    const std::string folder = m_folder.path().toStdString();
    {
        const auto lock = platform::FolderLock::acquire(folder);
        QVERIFY(lock);
        QVERIFY(platform::FolderLock::isHeld(folder));
        const auto second = platform::FolderLock::acquire(folder);  // A window may hold several locks.
        QVERIFY(!second);
        const QString owner = QStringLiteral("is being written by tests_engine_core (process %1, since 20")
                                  .arg(QCoreApplication::applicationPid());
        QVERIFY2(QString::fromStdString(second.error().str()).contains(owner), second.error().str().c_str());
    }
    QVERIFY(!platform::FolderLock::isHeld(folder));
    QVERIFY(!QFile::exists(m_folder.filePath(QStringLiteral(".lock"))));
    QVERIFY(platform::FolderLock::acquire(folder));
    QVERIFY(!platform::FolderLock::acquire(folder + "/missing"));
}

void TestPlatform::aLockEndsWithItsProcessHoweverThatEnds()
{
#ifdef __linux__
    const std::string folder = m_folder.path().toStdString();
    const pid_t child = fork();
    if (child == 0) {
        const auto lock = platform::FolderLock::acquire(folder);
        for (;;) {
            pause();
        }
    }
    QTRY_VERIFY_WITH_TIMEOUT(platform::FolderLock::isHeld(folder), test::kPatienceMs);
    QVERIFY(!platform::FolderLock::acquire(folder));
    QCOMPARE(kill(child, SIGKILL), 0);
    QCOMPARE(waitpid(child, nullptr, 0), child);
    QVERIFY(QFile::exists(m_folder.filePath(QStringLiteral(".lock"))));
    QVERIFY(!platform::FolderLock::isHeld(folder));
    QVERIFY(platform::FolderLock::acquire(folder));
#else
    QSKIP("This needs fork().");
#endif
}

void TestPlatform::programsThatAreStartedDoNotInheritALock()
{
#ifdef __linux__
    const std::string folder = m_folder.path().toStdString();
    std::string name = "sleep", seconds = "60";
    char* const arguments[] = {name.data(), seconds.data(), nullptr};
    pid_t program = 0;
    {
        const auto lock = platform::FolderLock::acquire(folder);
        // Avoids QProcess: after its vfork, ThreadSanitizer mistakes this process for the child and forbids new
        // threads.
        QCOMPARE(posix_spawnp(&program, name.c_str(), nullptr, nullptr, arguments, environ), 0);
    }
    QVERIFY(platform::FolderLock::acquire(folder));
    QCOMPARE(kill(program, SIGKILL), 0);
    QCOMPARE(waitpid(program, nullptr, 0), program);
#else
    QSKIP("This needs posix_spawn().");
#endif
}

void TestPlatform::lowerPriorityTouchesOnlyTheCallingThread()
{
#ifdef __linux__
    const int before = getpriority(PRIO_PROCESS, 0);
    int inThread = -100;
    std::thread([&] {
        platform::lowerThreadPriority();
        platform::lowerThreadPriority();
        inThread = getpriority(PRIO_PROCESS, 0);
    }).join();
    QCOMPARE(inThread, std::max(4, before));
    QCOMPARE(getpriority(PRIO_PROCESS, 0), before);
#else
    QSKIP("This needs getpriority().");
#endif
}

void TestPlatform::threadTimeCountsOnlyItsOwnThread()
{
    const double start = platform::threadCpuSeconds();
    double inThread = 0.0;
    std::thread([&] {
        while (platform::threadCpuSeconds() < 0.05) {}
        inThread = platform::threadCpuSeconds();
    }).join();
    QVERIFY(inThread >= 0.05);
    QVERIFY(platform::threadCpuSeconds() - start < 0.05);
}

void TestPlatform::cpuDescriptionIncludesTheCoreCount()
{
    const int cores = platform::coreCount();
    QVERIFY(cores >= 1);
    QVERIFY(cores <= int(std::thread::hardware_concurrency()));
    const QString name = QString::fromStdString(platform::cpuDescription());
    QVERIFY2(QRegularExpression(QStringLiteral("^\\S.*, %1 cores?$").arg(cores)).match(name).hasMatch(),
             qPrintable(name));
}

void TestPlatform::parallelAtomicWritesAllSucceed()
{
    constexpr int kBytes = 100000;
    std::atomic<int> failures = 0;
    std::vector<std::jthread> writers;
    for (const char letter : {'a', 'b', 'c', 'd'}) {
        writers.emplace_back([this, letter, &failures] {
            for (int round = 0; round < 20; ++round) {
                failures += platform::writeFileAtomically(path("shared"), std::string(kBytes, letter)) ? 0 : 1;
            }
        });
    }
    writers.clear();
    QCOMPARE(int(failures), 0);
    const QByteArray written = content(QString::fromStdString(path("shared")));
    QVERIFY(written == QByteArray(kBytes, written.front()));
}

void TestPlatform::aSecondWriterStopsTheFirst()
{
    auto first = platform::AppendFile::create(path("contested.csv"));
    QVERIFY(first);
    QVERIFY(first->append("header\n"));
    const platform::FileMark checkpoint = first->mark();
    QVERIFY(first->append("first\n"));
    auto second = platform::AppendFile::resume(path("contested.csv"), checkpoint);
    QVERIFY(second);
    const Result<void> refused = first->append("late\n");
    QVERIFY(!refused);
    QVERIFY(refused.error().str().find("another program is writing") != std::string::npos);
    QVERIFY(!first->sync());
    QVERIFY(second->append("second\n"));
    QCOMPARE(content(QString::fromStdString(path("contested.csv"))), QByteArray("header\nsecond\n"));
}

QTEST_GUILESS_MAIN(TestPlatform)

}  // namespace test_platform

#include "test_platform.moc"
