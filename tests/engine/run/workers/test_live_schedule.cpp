// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/exchange/network/event_format.h"
#include "engine/run/clocks/live_scheduler.h"
#include "tests/support/faults.h"
#include "tests/support/group_rig.h"
#include "tests/support/patience.h"

#include <QtTest>

#include <atomic>
#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <thread>
#include <utility>

namespace test_live_schedule {

using namespace gossip;
using gossip::test::faultOf;

namespace {

/// Counts the steps that compute concurrently.
struct ConcurrencyCounter {
    std::atomic<int> now{0};
    std::atomic<int> most{0};
    int wanted = 1;  ///< Steps wait until this many have run concurrently.
};

/// A listener that is deliberately slow, so that steps would overtake an event unless the scheduler waits for it.
class SlowListener : public test::Listener {
public:
    void onEvent(const Event& event) override
    {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        test::Listener::onEvent(event);
    }
};

/// A listener that posts a command as soon as it receives the first event.
class CommandPostingListener : public test::Listener {
public:
    void onEvent(const Event& event) override
    {
        test::Listener::onEvent(event);
        if (const auto post = std::exchange(command, nullptr)) {
            post();
        }
    }
    std::function<void()> command;
};

using Begin = void (LiveScheduler::*)();
using Wake = std::function<void(LiveScheduler&)>;

/// Steps that take a moment and change nothing.
class CountingWork : public LocalWork {
public:
    explicit CountingWork(ConcurrencyCounter& concurrency) : m_concurrency(concurrency) {}
    void prepareStep(const StepInput&) override {}
    float compute(std::span<const float>, nn::ExecutionSlot*) override
    {
        const int now = ++m_concurrency.now;
        for (int most = m_concurrency.most; most < now && !m_concurrency.most.compare_exchange_weak(most, now);) {}
        // A busy computer may start threads late, so a step waits until the wanted concurrency has been reached once.
        const auto waitDeadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
        do {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        } while (m_concurrency.most < m_concurrency.wanted && std::chrono::steady_clock::now() < waitDeadline);
        --m_concurrency.now;
        return 0.0F;
    }
    void apply(std::span<float>) override {}

private:
    ConcurrencyCounter& m_concurrency;
};

class CountingWorkFactory : public WorkFactory {
public:
    explicit CountingWorkFactory(ConcurrencyCounter& concurrency) : m_concurrency(concurrency) {}
    [[nodiscard]] std::size_t parameterCount() const override { return 16; }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int, std::span<float>) const override {}
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int) const override
    {
        return std::make_unique<CountingWork>(m_concurrency);
    }

private:
    ConcurrencyCounter& m_concurrency;
};

struct Outcome {
    std::vector<std::uint64_t> steps;  ///< Steps made by each worker.
    int mostAtOnce = 0;
};

Outcome runOn(int workers, int threads, std::uint64_t stepsEach)
{
    ConcurrencyCounter concurrency;
    concurrency.wanted = threads;
    Scenario scenario = test::vectorScenario(Workload::averaging, workers, 16, 0.5, 3);
    scenario.stop.steps = stepsEach * std::uint64_t(workers);
    test::Listener listener;
    test::FullLedger ledger(16);
    const std::shared_ptr<const WorkFactory> work = std::make_shared<CountingWorkFactory>(concurrency);
    LiveScheduler live({scenario, work, listener, ledger}, nullptr, {.threads = threads});
    live.start();
    while (!live.ended()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    Outcome outcome;
    for (const WorkerStatus& status : live.group().statuses()) {
        outcome.steps.push_back(status.steps);
    }
    outcome.mostAtOnce = concurrency.most;
    return outcome;
}

}  // namespace

/// Tests the order in which LiveScheduler runs the workers, and on how many threads.
class TestLiveSchedule : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void faultsAtTimeZeroPrecedeTheFirstStep_data();
    void faultsAtTimeZeroPrecedeTheFirstStep();
    void commandsDoNotWaitForOverdueEvents();
    void workersTakeTurns_data();
    void workersTakeTurns();
    void waitingForAStragglerDoesNotSlowItFurther();
    void aSleepingWorkerWakesWhenItsDelayEnds_data();
    void aSleepingWorkerWakesWhenItsDelayEnds();
    void exactlyTheRequestedThreadsAreUsed_data();
    void exactlyTheRequestedThreadsAreUsed();
    void schedulersInOneProcessDoNotShareTheirThreads();
};

void TestLiveSchedule::faultsAtTimeZeroPrecedeTheFirstStep_data()
{
    QTest::addColumn<Begin>("begin");
    QTest::newRow("start") << Begin(&LiveScheduler::start);
    QTest::newRow("resume") << Begin(&LiveScheduler::resume);
}

void TestLiveSchedule::faultsAtTimeZeroPrecedeTheFirstStep()
{
    QFETCH(Begin, begin);
    ConcurrencyCounter concurrency;
    Scenario scenario = test::vectorScenario(Workload::averaging, 3, 16, 0.5, 3);
    scenario.stop.steps = 20;
    for (const int worker : {0, 2}) {
        Intervention crash;
        crash.workers = {worker};
        scenario.interventions.push_back(crash);
    }
    SlowListener listener;
    test::FullLedger ledger(16);
    const std::shared_ptr<const WorkFactory> work = std::make_shared<CountingWorkFactory>(concurrency);
    LiveScheduler live({scenario, work, listener, ledger}, nullptr, {.threads = 2});
    (live.*begin)();
    QTRY_VERIFY_WITH_TIMEOUT(live.ended() || live.isPaused(), test::kPatienceMs);
    const std::vector<WorkerStatus> all = live.group().statuses();
    QCOMPARE(all[0].steps, std::uint64_t(0));
    QCOMPARE(all[2].steps, std::uint64_t(0));
    QVERIFY(all[1].steps > 0);
}

void TestLiveSchedule::commandsDoNotWaitForOverdueEvents()
{
    ConcurrencyCounter concurrency;
    Scenario scenario = test::vectorScenario(Workload::averaging, 3, 16, 0.5, 3);
    scenario.interventions.resize(10, faultOf(InterventionKind::heal));  // all at time zero
    CommandPostingListener listener;
    test::FullLedger ledger(16);
    const std::shared_ptr<const WorkFactory> work = std::make_shared<CountingWorkFactory>(concurrency);
    std::promise<LiveScheduler*> made;
    listener.command = [where = made.get_future().share()] {
        where.get()->post({faultOf(InterventionKind::crash, {1})});
    };
    LiveScheduler live({scenario, work, listener, ledger}, nullptr, {.threads = 2});
    made.set_value(&live);
    QTRY_COMPARE_WITH_TIMEOUT(listener.eventsSoFar(), std::size_t(11), test::kPatienceMs);
    QCOMPARE(eventKindName(listener.events[1]), std::string("crash"));
}

void TestLiveSchedule::workersTakeTurns_data()
{
    QTest::addColumn<int>("workers");
    QTest::newRow("8") << 8;
    QTest::newRow("64") << 64;
}

void TestLiveSchedule::workersTakeTurns()
{
    QFETCH(int, workers);
    constexpr std::uint64_t kEach = 5;
    const Outcome outcome = runOn(workers, 1, kEach);
    // With one thread the order does not depend on timing: first come, first served is strict round-robin.
    QCOMPARE(outcome.steps, std::vector<std::uint64_t>(std::size_t(workers), kEach));
}

void TestLiveSchedule::waitingForAStragglerDoesNotSlowItFurther()
{
    // With all-reduce, a straggler that is four times slower makes all workers four times slower. If its slowdown were
    // relative to the workers that wait for it, each round would be longer than the last, and 60 rounds would take
    // days.
    ConcurrencyCounter concurrency;
    Scenario scenario = test::vectorScenario(Workload::averaging, 4, 16, 0.5, 3);
    scenario.protocol.id = "allreduce";
    scenario.protocol.parameters.clear();
    scenario.workers.stepMs = 5.0;
    scenario.interventions = {faultOf(InterventionKind::slow, {0}, 4.0)};
    scenario = *checkScenario(scenario);
    scenario.stop.steps = 60 * 4;
    test::Listener listener;
    test::FullLedger ledger(16);
    const std::shared_ptr<const WorkFactory> work = std::make_shared<CountingWorkFactory>(concurrency);
    LiveScheduler live({scenario, work, listener, ledger}, nullptr, {.threads = 2});
    live.start();
    QTRY_VERIFY_WITH_TIMEOUT(live.ended(), test::kPatienceMs);
    QCOMPARE(live.endReason(), EndReason::limit);
}

void TestLiveSchedule::aSleepingWorkerWakesWhenItsDelayEnds_data()
{
    QTest::addColumn<Wake>("wake");
    QTest::addColumn<std::uint64_t>("steps");
    const auto add = [](const char* name, std::uint64_t steps, const Wake& wake) {
        QTest::newRow(name) << wake << steps;
    };
    add("not slow any more", 2, [](LiveScheduler& live) { live.post({faultOf(InterventionKind::slow, {0}, 1.0)}); });
    add("fault ended", 2, [](LiveScheduler& live) { live.post({EndInterventions{{1}}}); });
    add("crashed and back", 2, [](LiveScheduler& live) {
        live.post({faultOf(InterventionKind::slow, {0}, 1.0)});
        live.post({faultOf(InterventionKind::crash, {0})});
        live.post({faultOf(InterventionKind::rejoin, {0})});
    });
    add("pause", 1, &LiveScheduler::pause);
    add("stop", 1, &LiveScheduler::requestStop);
    add("checkpoint", 1, [](LiveScheduler& live) { live.runQuiesced([] {}); });
}

void TestLiveSchedule::aSleepingWorkerWakesWhenItsDelayEnds()
{
    QFETCH(Wake, wake);
    QFETCH(std::uint64_t, steps);
    ConcurrencyCounter concurrency;
    Scenario scenario = test::vectorScenario(Workload::averaging, 2, 16, 0.5, 3);
    scenario.workers.stepMs = 10.0;
    scenario.interventions = {faultOf(InterventionKind::slow, {0}, 1e5)};  // A step takes about 17 minutes.
    test::Listener listener;
    test::FullLedger ledger(16);
    const std::shared_ptr<const WorkFactory> work = std::make_shared<CountingWorkFactory>(concurrency);
    LiveScheduler live({scenario, work, listener, ledger}, nullptr, {.threads = 2});
    live.start();
    const auto stepsOf = [&](int worker) { return live.group().statuses()[std::size_t(worker)].steps; };
    QTRY_VERIFY_WITH_TIMEOUT(stepsOf(1) > 5, test::kPatienceMs);
    QCOMPARE(stepsOf(0), std::uint64_t(0));  // Its gradient is ready, but a step takes effect only at its end.
    wake(live);
    QTRY_VERIFY_WITH_TIMEOUT(stepsOf(0) >= steps, test::kPatienceMs);
}

void TestLiveSchedule::exactlyTheRequestedThreadsAreUsed_data()
{
    QTest::addColumn<int>("threads");
    for (const int threads : {1, 2, 3, 5}) {
        QTest::addRow("%d", threads) << threads;
    }
}

void TestLiveSchedule::exactlyTheRequestedThreadsAreUsed()
{
    QFETCH(int, threads);
    QCOMPARE(runOn(8, threads, 25).mostAtOnce, threads);  // 8 workers always have work for 5
}

void TestLiveSchedule::schedulersInOneProcessDoNotShareTheirThreads()
{
    ConcurrencyCounter concurrency;
    concurrency.wanted = 2;  // The first step keeps its thread until a step of the other scheduler has begun.
    Scenario scenario = test::vectorScenario(Workload::averaging, 2, 16, 0.5, 3);
    scenario.stop.steps = 1;
    test::Listener listeners[2];
    test::FullLedger firstLedger(16);
    test::FullLedger secondLedger(16);
    const std::shared_ptr<const WorkFactory> work = std::make_shared<CountingWorkFactory>(concurrency);
    LiveScheduler first({scenario, work, listeners[0], firstLedger}, nullptr, {.threads = 1});
    LiveScheduler second({scenario, work, listeners[1], secondLedger}, nullptr, {.threads = 1});
    first.start();
    second.start();
    QTRY_VERIFY_WITH_TIMEOUT(first.ended() && second.ended(), test::kPatienceMs);
    QCOMPARE(concurrency.most.load(), 2);
}

QTEST_GUILESS_MAIN(TestLiveSchedule)

}  // namespace test_live_schedule

#include "test_live_schedule.moc"
