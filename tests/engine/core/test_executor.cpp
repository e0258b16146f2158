// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/core/executor.h"

#include <QtTest>

#include <atomic>
#include <latch>
#include <new>
#include <numeric>
#include <vector>

namespace test_executor {

using gossip::Executor;

class TestExecutor : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tasksStartInOrder()
    {
        std::vector<int> wanted(1000);
        std::iota(wanted.begin(), wanted.end(), 0);
        std::vector<int> seen;
        Executor executor(1);
        for (const int number : wanted) {
            executor.enqueue([&seen, number] { seen.push_back(number); });
        }
        executor.wait();
        QCOMPARE(seen, wanted);
    }

    void executorsDoNotTakeEachOthersThreads()
    {
        std::latch release(1);
        std::atomic<int> running = 0;
        Executor small(1);
        Executor large(3);
        for (Executor* executor : {&small, &large, &large, &large}) {
            executor->enqueue([&] {
                ++running;
                release.wait();
            });
        }
        const bool allRanAtOnce = QTest::qWaitFor([&] { return running == 4; }, 60'000);
        release.count_down();
        QVERIFY(allRanAtOnce);
    }

    void theFirstExceptionReachesTheOwner()
    {
        Executor executor(1);
        executor.enqueue([] { throw std::bad_alloc(); });
        executor.enqueue([] { throw 1; });
        QVERIFY_THROWS_EXCEPTION(std::bad_alloc, executor.wait());
    }
};

QTEST_GUILESS_MAIN(TestExecutor)

}  // namespace test_executor

#include "test_executor.moc"
