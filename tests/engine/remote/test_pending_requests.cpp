// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/pending_requests.h"

#include <QTest>

#include <map>
#include <vector>

namespace test_pending_requests {

using namespace gossip::remote;
using namespace gossip::transport;

namespace {

/// Loses every message, and notes the second at which it was sent.
struct Rig : Wire {
    void send(ProcessId to, Lane, WireMessage) override { sentS[to].push_back(nowS); }
    void wake() override {}
    void runUntil(int endS)
    {
        for (MessageSender sender{*this}; nowS < endS; ++nowS) {
            requests.sendDue(sender, nowS);
        }
    }

    PendingRequests<int> requests{1.0, 4.0};
    int nowS = 0;
    std::map<ProcessId, std::vector<int>> sentS;
};

}  // namespace

class TestPendingRequests : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRequestIsRepeatedEverMoreSlowlyUntilItIsAnswered()
    {
        Rig rig;
        rig.requests.ask(1, Fence());
        rig.requests.ask(2, Fence());
        rig.runUntil(2);
        rig.requests.accept(1, 10);
        rig.requests.accept(1, 11);
        rig.requests.ask(1, Fence());
        rig.requests.ask(2, Fence());
        rig.runUntil(12);
        QCOMPARE(rig.sentS[1], (std::vector{0, 1}));
        QCOMPARE(rig.sentS[2], (std::vector{0, 1, 3, 7, 11}));
        QVERIFY(!rig.requests.isComplete());
        rig.requests.accept(2, 20);
        QVERIFY(rig.requests.isComplete());
        QCOMPARE(rig.requests.replies(), (std::map<ProcessId, int>{{1, 10}, {2, 20}}));
    }

    void aProcessThatReturnsIsAskedAtOnce()
    {
        Rig rig;
        rig.requests.ask(1, Fence());
        rig.runUntil(5);
        rig.requests.withdrawIf([](ProcessId) { return true; });
        QVERIFY(rig.requests.isComplete());
        rig.requests.ask(1, Fence());
        rig.runUntil(6);
        QCOMPARE(rig.sentS[1], (std::vector{0, 1, 3, 5}));
    }
};

QTEST_GUILESS_MAIN(TestPendingRequests)

}  // namespace test_pending_requests

#include "test_pending_requests.moc"
