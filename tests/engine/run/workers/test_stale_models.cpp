// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/link_backlog.h"
#include "tests/support/digit_runs.h"

#include <QTest>

namespace test_stale_models {

using namespace gossip;
using namespace gossip::test;

/// Tests that gossip of whole models queues no old ones.
class TestStaleModels : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aModelDoesNotWaitLongOnANarrowLink()
    {
        for (const QString protocol : {"gosgd", "gosgd-rr", "gossip-average"}) {
            // A model takes 30 steps to send, and may wait for 25. With one more in the queue, it would be 85 steps
            // old.
            const Summary end =
                runOnDigits("network.bandwidth_mbps=0.08 protocol.probability=1 protocol.id=" + protocol);
            QCOMPARE_GT(end.final.metrics.messagesDelivered, 25U);
            QVERIFY2(*end.final.metrics.stalenessMean < 85.0,
                     qPrintable(QString::number(*end.final.metrics.stalenessMean)));
        }
    }

    void aLongWideLinkCarriesEveryPush()
    {
        for (const QString protocol : {"gosgd", "gosgd-rr"}) {
            const Summary end =
                runOnDigits("network.latency_ms=100 network.bandwidth_mbps=100 workers.step_ms=30 workers.count=2 "
                            "protocol.probability=1 protocol.id=" +
                            protocol);
            // TCP is still slow during its first round trips.
            QCOMPARE_GT(double(end.final.metrics.messagesSent), 0.98 * double(end.final.metrics.steps));
        }
    }

    void aRealLinkIsJudgedByItsAcknowledgments()
    {
        remote::LinkBacklog link;
        link.setRoundTrip(0.2);
        link.onSent(1000, 0.0);
        QCOMPARE(link.seconds(0.1), 0.0);
        QCOMPARE(link.seconds(0.7), 0.5);  // Its speed is not known yet, but the acknowledgment is so late.
        link.onAcknowledged(2.2);
        QCOMPARE(link.seconds(2.2), 0.0);
        link.onSent(1000, 3.0);
        link.onSent(500, 3.0);
        QCOMPARE(link.seconds(3.5), 2.5);
        link.clear();
        QCOMPARE(link.seconds(3.5), 0.0);
    }
};

QTEST_GUILESS_MAIN(TestStaleModels)

}  // namespace test_stale_models

#include "test_stale_models.moc"
