// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/beat_clock.h"

#include <QtTest>

#include <cmath>
#include <functional>

namespace test_beat_clock {

using namespace gossip;

namespace {

/// Clocks whose workers take steps of 10 ms together, and hear each other at once.
struct Clocks {
    explicit Clocks(int count) : clocks(std::size_t(count), BeatClock(count, 0.0))
    {
        for (BeatClock& clock : clocks) {
            clock.start(0.0);
        }
    }

    /// \param isHeard  May change a stamp, given its sender and its receiver.
    void run(int steps, const std::function<bool(int, int, BeatStamp&)>& isHeard)
    {
        for (int step = 0; step < steps; ++step) {
            nowS += 0.01;
            std::vector<int> senders;
            for (int id = 0; id < std::ssize(clocks); ++id) {
                if (at(id).finishStep(nowS)) {
                    at(id).finishBeat(id);
                    senders.push_back(id);
                    waits += int(id == 0 && at(id).isOverdue(1));
                }
            }
            for (const int from : senders) {
                broadcast(from, isHeard);
            }
        }
    }
    void broadcast(int from, const std::function<bool(int, int, BeatStamp&)>& isHeard)
    {
        for (int to = 0; to < std::ssize(clocks); ++to) {
            BeatStamp stamp = at(from).stampFor(to, nowS);
            if (to != from && isHeard(from, to, stamp)) {
                at(to).hear(from, stamp, nowS);
            }
        }
    }
    BeatClock& at(int id) { return clocks[std::size_t(id)]; }
    double beatsOf(int id) { return at(id).stampFor(0, nowS).clock; }

    std::vector<BeatClock> clocks;
    double nowS = 0.0;
    int waits = 0;  ///< The beats after which worker 0 would have missed worker 1.
};

bool always(int, int, BeatStamp&)
{
    return true;
}

}  // namespace

/// Tests the parts of update gossip that judge what peers claim.
class TestBeatClock : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFalseStampStallsNobody()
    {
        const std::vector<std::function<void(BeatStamp&)>> lies = {
            [](BeatStamp& stamp) { stamp.clock = 0.0; },      [](BeatStamp& stamp) { stamp.clock = 1e12; },
            [](BeatStamp& stamp) { stamp.clock += 15.0; },    [](BeatStamp& stamp) { stamp.paceS = 1e6F; },
            [](BeatStamp& stamp) { stamp.paceS = 0.0F; },     [](BeatStamp& stamp) { stamp.echoUs = 1; },
            [](BeatStamp& stamp) { stamp.sentUs = 12345678; }};
        for (const auto& lie : lies) {
            Clocks group(4);
            group.run(1000, [&](int from, int, BeatStamp& stamp) {
                if (from == 3) {
                    lie(stamp);
                }
                return true;
            });
            QCOMPARE(group.waits, 0);
            // A liar can make the beat four times as long, or the clocks a quarter faster.
            QVERIFY(group.beatsOf(0) > 245.0);
            QVERIFY(group.beatsOf(0) < 1251.0);
            QVERIFY(std::abs(group.at(0).leadOver(1)) < 2.0);
            QVERIFY(std::abs(group.at(0).leadOver(3)) < BeatClock::kMaxLead + 2.0);
        }
    }

    void aSilentPeerIsOverdueUntilItIsHeard()
    {
        Clocks group(3);
        const auto withoutLast = [](int from, int, BeatStamp&) { return from != 2; };
        group.run(20, always);
        group.run(3, withoutLast);
        QVERIFY(!group.at(0).isOverdue(2));
        group.run(2, withoutLast);
        QVERIFY(group.at(0).isOverdue(2));
        group.at(0).hearThrough(2, 1, group.at(2).stampFor(1, group.nowS), group.nowS);
        QVERIFY(!group.at(0).isOverdue(2));
    }

    void clocksComeTogether()
    {
        for (const int aheadSteps : {3, 12, 500}) {
            for (const int ahead : {1, 2, 3}) {
                Clocks group(4);
                for (int id = 0; id < ahead; ++id) {
                    group.at(id).start(-0.01 * aheadSteps);
                    for (int step = 1 - aheadSteps; step <= 0; ++step) {
                        group.at(id).finishStep(0.01 * step);
                        group.at(id).finishBeat(id);
                    }
                }
                group.run(60, always);
                QVERIFY(std::abs(group.beatsOf(0) - group.beatsOf(3)) < 0.01);
                // A single clock that is far ahead gives way.
                QCOMPARE(std::lround(group.beatsOf(0)), 60L + (ahead == 1 && aheadSteps == 500 ? 0 : aheadSteps));
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestBeatClock)

}  // namespace test_beat_clock

#include "test_beat_clock.moc"
