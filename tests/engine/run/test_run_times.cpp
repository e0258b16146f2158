// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/checkpoint/checkpoint.h"
#include "engine/run/time_left.h"

#include <QTest>

namespace test_run_times {

using gossip::RunState;
using gossip::RunStatus;
using gossip::StopSpec;
using gossip::TimeLeft;

namespace {

RunStatus statusAt(double epochs, std::uint64_t steps, RunState state = RunState::running)
{
    RunStatus now;
    now.state = state;
    now.epochs = epochs;
    now.steps = steps;
    return now;
}

TimeLeft::Clock::time_point at(int seconds)
{
    return TimeLeft::Clock::time_point(std::chrono::seconds(seconds));
}

}  // namespace

/// Tests the estimate of a run's remaining time, and the interval between checkpoints.
class TestRunTimes : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theNearestLimitCounts();
    void earlierProgressAndPausesAreIgnored();
    void withoutALimitThereIsNoEstimate();
    void aKilledRunLosesHalfAtMost();
};

void TestRunTimes::theNearestLimitCounts()
{
    StopSpec stop;
    stop.epochs = 10.0;
    stop.steps = 1000;
    TimeLeft left(stop);
    left.update(statusAt(0.0, 0), at(100));
    QVERIFY(!left.seconds());
    left.update(statusAt(2.0, 500), at(110));
    QCOMPARE(*left.seconds(), 10.0);  // The step limit decides; the epoch limit would take 40 s.
}

void TestRunTimes::earlierProgressAndPausesAreIgnored()
{
    StopSpec stop;
    stop.epochs = 10.0;
    TimeLeft left(stop);
    left.update(statusAt(6.0, 0), at(0));  // The run was resumed at epoch 6.
    left.update(statusAt(7.0, 0), at(10));
    left.update(statusAt(7.0, 0, RunState::paused), at(1000));
    QCOMPARE(*left.seconds(), 30.0);
}

void TestRunTimes::withoutALimitThereIsNoEstimate()
{
    TimeLeft left;
    left.update(statusAt(0.0, 0), at(0));
    left.update(statusAt(1.0, 100), at(10));
    QVERIFY(!left.seconds());
}

void TestRunTimes::aKilledRunLosesHalfAtMost()
{
    double lastS = 0.0;
    while (lastS < 100.0) {
        const double nextS = lastS + gossip::checkpointDelayS(30.0, lastS);
        QVERIFY(nextS <= 2.0 || nextS <= 2.0 * lastS);
        QVERIFY(nextS - lastS <= 30.0);
        lastS = nextS;
    }
    QCOMPARE(gossip::checkpointDelayS(0.5, 0.0), 0.5);  // A shorter interval is respected.
}

QTEST_APPLESS_MAIN(TestRunTimes)

}  // namespace test_run_times

#include "test_run_times.moc"
