// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: differential
#include "engine/exchange/network/tcp_connection.h"
#include "engine/exchange/network/transfer_time.h"

#include <QFile>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <vector>

namespace test_tcp_connection {

using namespace gossip;

constexpr double kPacket = 1448.0;

RandomStream packetRandom()
{
    return {1, RandomPurpose::packet, 0};
}

/// Returns the mean time of \p messages over a new connection, each sent \p gapS after the one before has arrived.
double meanTransferS(const Link& link, double bytes, double gapS, int messages)
{
    constexpr int kConnections = 50;
    RandomStream random = packetRandom();
    double sumS = 0.0;
    for (int repeat = 0; repeat < kConnections; ++repeat) {
        TcpConnection connection;
        double nowS = 0.0;
        for (int i = 0; i < messages; ++i) {
            const double deliveredS = connection.send(nowS, bytes, link, random).lastByteS;
            sumS += deliveredS - nowS;
            nowS = deliveredS + gapS;
        }
    }
    return sumS / (kConnections * messages);
}

class TestTcpConnection : public QObject {
    Q_OBJECT
private Q_SLOTS:
    /// The table has the mean times of messages over Linux's TCP with CUBIC, on emulated links.
    void itAgreesWithLinux()
    {
        QFile table(GOSSIP_TEST_DATA "/tcp_measured.csv");
        QVERIFY(table.open(QIODevice::ReadOnly));
        table.readLine();
        std::vector<double> errors;
        double withinFactor = 0.0;
        while (!table.atEnd()) {
            const QList<QByteArray> row = table.readLine().trimmed().split(',');
            const Link link{.latencyMs = 500.0 * row[1].toDouble(),
                            .bandwidthMbps = row[3].toDouble(),
                            .packetLoss = row[2].toDouble()};
            const double modeledS = meanTransferS(link, row[0].toDouble(), row[4].toDouble(), row[5].toInt());
            const double ratio = modeledS / row[6].toDouble();
            errors.push_back(std::abs(ratio - 1.0));
            if (std::max(ratio, 1.0 / ratio) <= 1.5) {
                ++withinFactor;
            }
        }
        QCOMPARE(errors.size(), std::size_t(102));
        std::ranges::sort(errors);
        const double medianError = errors[errors.size() / 2];
        qInfo("The median error is %.1f %%, and %.0f conditions are within a factor of 1.5.", 100.0 * medianError,
              withinFactor);
        QVERIFY(medianError <= 0.1);
        QVERIFY(withinFactor >= 0.9 * double(errors.size()));
    }

    void theWindowDoublesAndShrinksAgainInAPause()
    {
        const Link link{.latencyMs = 50.0};
        RandomStream random = packetRandom();
        TcpConnection connection;
        // The 70 packets leave as 10, 20 and 40 in three round trips.
        QCOMPARE(connection.send(0.0, 70 * kPacket, link, random).lastByteS, 0.25);
        QCOMPARE(connection.send(0.35, 70 * kPacket, link, random).lastByteS, 0.4);
        const double expiryS = connection.expiryS(link);
        QVERIFY(expiryS < 2.0);
        QCOMPARE(connection.send(expiryS + 1e-9, 70 * kPacket, link, random).lastByteS, expiryS + 1e-9 + 0.25);
    }

    void smallMessagesThatWaitSharePackets()
    {
        const Link link{.latencyMs = 50.0};
        RandomStream random = packetRandom();
        TcpConnection connection;
        double deliveredS = 0.0;
        for (int i = 0; i < 100; ++i) {
            deliveredS = connection.send(0.0, 100.0, link, random).lastByteS;
        }
        QCOMPARE(deliveredS, 0.15);  // One packet each would take four round trips.
    }

    void aLongMessageTakesAsLongAsItsParts_data()
    {
        QTest::addColumn<double>("latencyMs");
        QTest::addColumn<double>("packetLoss");
        for (const double latencyMs : {1.0, 20.0, 150.0}) {
            for (const double packetLoss : {0.0, 0.0001, 0.001, 0.01, 0.05}) {
                QTest::addRow("%g ms, %g", latencyMs, packetLoss) << latencyMs << packetLoss;
            }
        }
    }
    /// The parts are small enough to be modeled round by round, whereas the whole goes at the steady rate.
    void aLongMessageTakesAsLongAsItsParts()
    {
        QFETCH(const double, latencyMs);
        QFETCH(const double, packetLoss);
        const Link link{.latencyMs = latencyMs, .bandwidthMbps = 1000.0, .packetLoss = packetLoss};
        constexpr double kPartBytes = 200 * kPacket;
        constexpr int kParts = 10'000;
        RandomStream random = packetRandom();
        TcpConnection inParts;
        double partsS = 0.0;
        for (int part = 0; part < kParts; ++part) {
            partsS = inParts.send(0.0, kPartBytes, link, random).lastByteS;
        }
        const double wholeS = TcpConnection().send(0.0, kParts * kPartBytes, link, random).lastByteS;
        QVERIFY2(std::abs(wholeS / partsS - 1.0) < 0.25, qPrintable(QString::number(wholeS / partsS)));
    }

    void extremeLinksGiveFiniteTimes()
    {
        for (const double latencyMs : {0.0, 60000.0}) {
            for (const double bandwidthMbps : {0.0, 0.001}) {
                for (const double packetLoss : {0.0, 1e-300, 0.999999, 1.0}) {
                    const Link link{.latencyMs = latencyMs, .bandwidthMbps = bandwidthMbps, .packetLoss = packetLoss};
                    for (const double bytes : {64.0, 1e12}) {
                        const double timeS = meanTransferS(link, bytes, 0.0, 2);
                        QVERIFY(timeS >= 0.0);
                        QVERIFY(timeS < kMaxPlannedS);
                    }
                }
            }
        }
    }

    void anEstimateWaitsForTheSlowestMessage()
    {
        Link link{.latencyMs = 20.0, .bandwidthMbps = 1514 * 8e-3};
        QCOMPARE(transferS(link, 10 * kPacket), 0.03);
        QCOMPARE(transferS(link, 10 * kPacket, {.perReplica = 3, .total = 12}), 0.05);
        link.packetLoss = 0.01;
        const double oneS = transferS(link, 100 * kPacket, {.pauseS = 1.5});
        QVERIFY(std::abs(oneS / meanTransferS(link, 100 * kPacket, 1.5, 100) - 1.0) < 0.1);
        QVERIFY(transferS(link, 100 * kPacket, {.total = 12, .pauseS = 1.5}) > 1.3 * oneS);
    }
};

QTEST_GUILESS_MAIN(TestTcpConnection)

}  // namespace test_tcp_connection

#include "test_tcp_connection.moc"
