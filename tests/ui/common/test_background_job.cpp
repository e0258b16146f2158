// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "tests/support/patience.h"
#include "ui/common/background_job.h"

#include <QSignalSpy>
#include <QTest>

#include <latch>
#include <memory>
#include <numeric>
#include <stop_token>
#include <thread>
#include <vector>

namespace test_background_job {

using gossip::ui::BackgroundJob;

namespace {

void waitForStop(const std::stop_token& stop)
{
    while (!stop.stop_requested()) {
        std::this_thread::yield();
    }
}

}  // namespace

class TestBackgroundJob : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void callbacksArriveInOrderOnTheGuiThread();
    void tasksAreQueuedAndOutliveTheirJob();
    void aStoppedTaskStillCompletes();
    void startCancelableDiscardsTheRunningTask();
    void startCancelableDoesNotWaitForTheRunningTask();
    void aCompletionMayStartTheNextTask();
    void destructionStopsAndDiscards();
};

void TestBackgroundJob::callbacksArriveInOrderOnTheGuiThread()
{
    constexpr int kPosts = 10000;
    const std::thread::id gui = std::this_thread::get_id();
    std::thread::id worker = gui;
    std::vector<int> received;
    const auto receive = [&](int number) { received.push_back(std::this_thread::get_id() == gui ? number : -1); };
    BackgroundJob job;
    const QSignalSpy busy(&job, &BackgroundJob::busyChanged);
    job.start([&] {
        worker = std::this_thread::get_id();
        for (int i = 0; i < kPosts; ++i) {
            job.post([&, i] { receive(i); });
        }
        return [&] { receive(kPosts); };
    });
    QVERIFY(job.isBusy());
    QTRY_VERIFY_WITH_TIMEOUT(!job.isBusy(), gossip::test::kPatienceMs);
    std::vector<int> expected(kPosts + 1);
    std::iota(expected.begin(), expected.end(), 0);
    QCOMPARE(received, expected);
    QVERIFY(worker != gui);
    QCOMPARE(busy.size(), 2);
}

void TestBackgroundJob::tasksAreQueuedAndOutliveTheirJob()
{
    std::latch released(1);
    std::vector<int> written;
    auto job = std::make_unique<BackgroundJob>();
    for (const int file : {1, 2, 3}) {
        job->start([&, file, post = job->poster()] {
            released.wait();
            written.push_back(file);
            post([] { QFAIL("The job is gone."); });
            return [] { QFAIL("The job is gone."); };
        });
    }
    job.reset();
    QVERIFY(BackgroundJob::hasPendingWork());
    released.count_down();
    BackgroundJob::waitForPendingWork();
    QCOMPARE(written, (std::vector{1, 2, 3}));
    QVERIFY(!BackgroundJob::hasPendingWork());
    QCoreApplication::processEvents();
}

void TestBackgroundJob::aStoppedTaskStillCompletes()
{
    bool completed = false;
    BackgroundJob job;
    const QString error = job.startCancelable([&](const std::stop_token& stop) {
        waitForStop(stop);
        return [&] { completed = true; };
    });
    QCOMPARE(error, QString());
    job.requestStop();
    QTRY_VERIFY_WITH_TIMEOUT(completed, gossip::test::kPatienceMs);
}

void TestBackgroundJob::startCancelableDiscardsTheRunningTask()
{
    QStringList calls;
    BackgroundJob job;
    job.startCancelable([&](const std::stop_token& stop) {
        job.post([&] { calls << QStringLiteral("old progress"); });
        waitForStop(stop);
        return [&] { calls << QStringLiteral("old"); };
    });
    job.startCancelable([&](const std::stop_token&) { return [&] { calls << QStringLiteral("new"); }; });
    QTRY_VERIFY_WITH_TIMEOUT(!job.isBusy(), gossip::test::kPatienceMs);
    QCOMPARE(calls, QStringList{QStringLiteral("new")});
}

void TestBackgroundJob::startCancelableDoesNotWaitForTheRunningTask()
{
    std::latch released(1);
    bool completed = false;
    BackgroundJob job;
    job.startCancelable([&](const std::stop_token&) {
        released.wait();
        return nullptr;
    });
    job.startCancelable([&](const std::stop_token&) { return [&] { completed = true; }; });
    released.count_down();
    QTRY_VERIFY_WITH_TIMEOUT(completed, gossip::test::kPatienceMs);
}

void TestBackgroundJob::aCompletionMayStartTheNextTask()
{
    bool completed = false;
    BackgroundJob job;
    const auto second = [&] { return [&] { completed = true; }; };
    job.start([&] { return [&] { job.start(second); }; });
    QTRY_VERIFY_WITH_TIMEOUT(completed, gossip::test::kPatienceMs);
}

void TestBackgroundJob::destructionStopsAndDiscards()
{
    bool returned = false;
    bool completed = false;
    auto job = std::make_unique<BackgroundJob>();
    job->startCancelable([&](const std::stop_token& stop) {
        waitForStop(stop);
        returned = true;
        return [&] { completed = true; };
    });
    job.reset();
    QVERIFY(returned);
    QCoreApplication::processEvents();
    QVERIFY(!completed);
}

QTEST_GUILESS_MAIN(TestBackgroundJob)

}  // namespace test_background_job

#include "test_background_job.moc"
