// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/network.h"
#include "tests/support/faults.h"

#include <QTest>

#include <cmath>

namespace test_network {

using namespace gossip;
using gossip::test::activeInterventionsOf;
using gossip::test::faultOf;

/// At this bandwidth, a full packet with its headers takes 1 ms.
constexpr double kPacketPerMsMbps = 1514 * 8e-3;
constexpr std::size_t kPacket = 1448;

NetworkSpec linkWith(double latencyMs, double bandwidthMbps)
{
    return {{.latencyMs = latencyMs, .bandwidthMbps = bandwidthMbps}};
}

/// Returns the time at which a message is delivered if no later one gets in its way.
double deliveryS(Network& network, int from, int to, std::size_t bytes, double nowS)
{
    return network.arrive(from, to, network.depart(from, to, bytes, nowS));
}

/// Tests the link model of Network against closed-form results.
class TestNetwork : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void withoutSettingsAMessageArrivesAtOnce();
    void manyReplicasAreCountedBySender();
    void theServersQueueCountsArrivedButUnhandledMessages();
    void latencyAndBandwidthAddUp();
    void anUplinkSendsOneMessageAtATime();
    void aDownlinkReceivesOneMessageAtATime();
    void aFullWindowQueuesMessages();
    void aBusyReceiverHoldsItsSendersBack();
    void thousandsOfWorkersBufferLittle();
    void aSlowConnectionHoldsUpNoOther();
    void aWorkersSlowLinksShareItsBandwidth();
    void packetLossDelaysButKeepsOrder();
    void totalPacketLossCutsTheLink();
    void idleConnectionsAreForgotten();
    void lossHasItsRateAndStillOccupiesTheUplink();
    void jitterIsHalfNormal();
    void aFaultOfZeroStrengthChangesNothing();
    void aCutLosesOnlyWhatCrossesIt();
    void aLinkFaultTouchesOnlyItsLink();
    void everyMessageIsCounted();
    void trafficCountsAsItCrosses();
    void aBusyDownlinkHoldsTrafficBack();
    void aChangedLinkCarriesTheRestAtItsNewSpeed();
    void busyTimeIsThatOfTheBusiestPart();
};

void TestNetwork::withoutSettingsAMessageArrivesAtOnce()
{
    Network network({}, 2, 1);
    const auto departure = network.depart(0, 1, 1000, 5.0);
    QVERIFY(!departure.lost);
    QCOMPARE(departure.reachS, 5.0);
    QCOMPARE(network.arrive(0, 1, departure), 5.0);
}

void TestNetwork::latencyAndBandwidthAddUp()
{
    Network network(linkWith(20.0, kPacketPerMsMbps), 2, 1);
    QCOMPARE(deliveryS(network, 0, 1, 10 * kPacket, 1.0), 1.03);
}

void TestNetwork::anUplinkSendsOneMessageAtATime()
{
    Network network(linkWith(0.0, kPacketPerMsMbps), 4, 1);
    QCOMPARE(deliveryS(network, 0, 1, 1000 * kPacket, 0.0), 1.0);
    QCOMPARE(deliveryS(network, 0, 2, 1000 * kPacket, 0.0), 2.0);
    QCOMPARE(deliveryS(network, 1, 3, 1000 * kPacket, 0.0), 1.0);  // Another replica's uplink is free.
}

void TestNetwork::aDownlinkReceivesOneMessageAtATime()
{
    Network network(linkWith(0.0, kPacketPerMsMbps), 3, 1);
    QCOMPARE(deliveryS(network, 0, 2, 1000 * kPacket, 0.0), 1.0);
    QCOMPARE(deliveryS(network, 1, 2, 1000 * kPacket, 0.0), 2.0);
}

void TestNetwork::aFullWindowQueuesMessages()
{
    Network network(linkWith(1000.0, 0.0), 3, 1);
    for (std::size_t i = 0; i < kWindowMessages; ++i) {
        network.depart(0, 1, 100, 0.0);
    }
    QCOMPARE(network.queuedCount(0, 0.0), 0);
    QVERIFY(!network.isBackedUp(0, 1, 1, 1.9));  // No message is overdue within a round trip.

    network.depart(0, 1, 100, 0.0);
    QCOMPARE(network.queuedCount(0, 1.9), 1);
    QVERIFY(network.isBackedUp(0, 1, 1000, 1.9));
    QVERIFY(!network.isBackedUp(0, 2, 1, 1.9));
    QCOMPARE(network.queuedCount(0, 2.0), 0);  // The first acknowledgment takes a round trip.
}

void TestNetwork::aBusyReceiverHoldsItsSendersBack()
{
    NetworkSpec spec;
    spec.serverMs = 1000.0;
    Network network(spec, 2, 1, true);
    constexpr int kServer = 2;
    for (std::size_t i = 1; i <= kWindowMessages; ++i) {
        QCOMPARE(deliveryS(network, 0, kServer, 100, 0.0), double(i));
    }
    QCOMPARE(network.depart(0, kServer, 100, 0.0).firstByteS, 1.0);
    QCOMPARE(network.queuedCount(0, 0.5), 1);
}

void TestNetwork::thousandsOfWorkersBufferLittle()
{
    const auto queuedAfterPushes = [](int workers) {
        Network network(linkWith(0.0, 1.0), workers, 1);
        for (int to = 1; to < 8; ++to) {
            network.depart(0, to, 100'000, 0.0);
        }
        return network.queuedCount(0, 0.0);
    };
    QCOMPARE(queuedAfterPushes(8), 0);
    QCOMPARE(queuedAfterPushes(10'000), 6);
}

void TestNetwork::aSlowConnectionHoldsUpNoOther()
{
    const NetworkSpec spec = linkWith(0.0, kPacketPerMsMbps);
    Network network(spec, 3, 1);
    Intervention slow = faultOf(InterventionKind::link);
    slow.from = 0;
    slow.to = 2;
    slow.bandwidthMbps = kPacketPerMsMbps / 1000.0;
    network.setActiveInterventions(activeInterventionsOf(spec, 3, {slow}));
    const Departure trickling = network.depart(0, 2, 10 * kPacket, 0.0);
    QCOMPARE(deliveryS(network, 0, 1, 10 * kPacket, 0.0), 0.02);
    QCOMPARE(deliveryS(network, 1, 2, 10 * kPacket, 0.0), 0.01);
    QCOMPARE(trickling.reachS, 9.99);
    QCOMPARE(network.arrive(0, 2, trickling), 10.0);
}

void TestNetwork::aWorkersSlowLinksShareItsBandwidth()
{
    Network network({}, 4, 1);
    Intervention slow = faultOf(InterventionKind::link);
    slow.workers = {0};
    slow.bandwidthMbps = kPacketPerMsMbps;
    network.setActiveInterventions(activeInterventionsOf({}, 4, {slow}));
    QCOMPARE(deliveryS(network, 0, 1, 10 * kPacket, 0.0), 0.01);
    QCOMPARE(deliveryS(network, 0, 2, 10 * kPacket, 0.0), 0.02);
    QCOMPARE(deliveryS(network, 1, 0, 10 * kPacket, 0.0), 0.01);
    QCOMPARE(deliveryS(network, 2, 0, 10 * kPacket, 0.0), 0.02);
    QCOMPARE(deliveryS(network, 1, 3, 10 * kPacket, 1.0), 1.0);
}

void TestNetwork::packetLossDelaysButKeepsOrder()
{
    const NetworkSpec spec{{.latencyMs = 10.0, .jitterMs = 30.0, .packetLoss = 0.05}};
    Network network(spec, 2, 1);
    double previousS = 0.0;
    int afterTimer = 0;
    for (int i = 0; i < 1000; ++i) {
        const double nowS = 0.05 * i;
        const Departure departure = network.depart(0, 1, 100, nowS);
        QVERIFY(!departure.lost);
        QVERIFY(departure.reachS >= previousS);
        previousS = departure.reachS;
        if (departure.lastByteS - nowS > 0.2) {
            ++afterTimer;
        }
    }
    QVERIFY2(afterTimer > 25, qPrintable(QString::number(afterTimer)));
}

void TestNetwork::totalPacketLossCutsTheLink()
{
    Network network({{.bandwidthMbps = 1.0, .packetLoss = 1.0}}, 2, 1);
    QVERIFY(network.depart(0, 1, 1'000'000, 0.0).lost);
    QCOMPARE(network.uplinkBusyS(0, 0.0), 0.0);
}

void TestNetwork::idleConnectionsAreForgotten()
{
    const auto savedBytesAfter = [](int peers) {
        Network network({{.latencyMs = 10.0, .packetLoss = 0.1}}, 1500, 1);
        for (int to = 1; to <= peers; ++to) {
            network.depart(0, to, 100'000, 1000.0 * to);
        }
        Archive archive = Archive::forSaving();
        network.serialize(archive);
        return archive.finish().size();
    };
    QCOMPARE(savedBytesAfter(1000), savedBytesAfter(1));
}

void TestNetwork::lossHasItsRateAndStillOccupiesTheUplink()
{
    NetworkSpec spec;
    spec.loss = 0.2;
    spec.bandwidthMbps = kPacketPerMsMbps;
    Network network(spec, 2, 1);
    int lost = 0;
    constexpr int kMessages = 20000;
    for (int i = 0; i < kMessages; ++i) {
        lost += network.depart(0, 1, kPacket, 0.0).lost ? 1 : 0;
    }
    QVERIFY2(std::abs(lost - 0.2 * kMessages) < 5.0 * std::sqrt(kMessages * 0.2 * 0.8),
             qPrintable(QString::number(lost)));
    QVERIFY(std::abs(network.uplinkBusyS(0, 0.0) - kMessages * 0.001) < 1e-6);
}

void TestNetwork::jitterIsHalfNormal()
{
    NetworkSpec spec;
    spec.jitterMs = 10.0;
    Network network(spec, 2, 1);
    double sum = 0.0;
    constexpr int kMessages = 20000;
    for (int i = 0; i < kMessages; ++i) {
        const double delay = network.depart(0, 1, 1, i).lastByteS - i;
        QVERIFY(delay >= 0.0);
        sum += delay;
    }
    QVERIFY(std::abs(sum / kMessages - 0.01 * std::sqrt(2.0 / M_PI)) < 0.0003);
}

void TestNetwork::aFaultOfZeroStrengthChangesNothing()
{
    // A network fault of zero strength does not change later random draws.
    NetworkSpec spec;
    spec.loss = 0.3;
    spec.jitterMs = 5.0;
    Network plain(spec, 2, 9);
    Network faulted(spec, 2, 9);
    Intervention silence = faultOf(InterventionKind::network);
    silence.loss = 0.0;
    for (int i = 0; i < 300; ++i) {
        if (i == 100 || i == 101) {
            faulted.setActiveInterventions(
                activeInterventionsOf(spec, 2, i == 100 ? std::vector{silence} : std::vector<Intervention>()));
        }
        const auto a = plain.depart(0, 1, 100, i);
        const auto b = faulted.depart(0, 1, 100, i);
        QCOMPARE(b.lastByteS, a.lastByteS);
        QVERIFY(i == 100 || b.lost == a.lost);
    }
}

void TestNetwork::aCutLosesOnlyWhatCrossesIt()
{
    Network network({}, 4, 1);
    Intervention cut = faultOf(InterventionKind::partition);
    cut.groups = {{0, 1}};
    network.setActiveInterventions(activeInterventionsOf({}, 4, {cut}));
    QVERIFY(!network.depart(0, 1, 1, 0.0).lost);
    QVERIFY(!network.depart(2, 3, 1, 0.0).lost);
    QVERIFY(network.depart(0, 2, 1, 0.0).lost);
    QVERIFY(network.depart(3, 1, 1, 0.0).lost);
    network.setActiveInterventions(activeInterventionsOf({}, 4, {}));
    QVERIFY(!network.depart(0, 2, 1, 0.0).lost);
}

void TestNetwork::aLinkFaultTouchesOnlyItsLink()
{
    Network network({}, 3, 1);
    Intervention oneWay = faultOf(InterventionKind::link);
    oneWay.from = 0;
    oneWay.to = 1;
    oneWay.latencyMs = 1000.0;
    Intervention allOfReplica = faultOf(InterventionKind::link);
    allOfReplica.workers = {2};
    allOfReplica.latencyMs = 500.0;
    network.setActiveInterventions(activeInterventionsOf({}, 3, {oneWay, allOfReplica}));
    QCOMPARE(network.depart(0, 1, 1, 0.0).lastByteS, 1.0);
    QCOMPARE(network.depart(1, 0, 1, 0.0).lastByteS, 0.0);
    QCOMPARE(network.depart(2, 0, 1, 0.0).lastByteS, 0.5);
    QCOMPARE(network.depart(1, 2, 1, 0.0).lastByteS, 0.5);
}

void TestNetwork::everyMessageIsCounted()
{
    Network network({}, 3, 1);
    for (int i = 0; i < 5; ++i) {
        network.depart(0, 1, 100 + kHeaderBytes, 0.0);
    }
    network.depart(2, 0, 50 + kHeaderBytes, 0.0);
    network.deliver(0, 1);
    network.countLost(0, 1);
    const Network::Totals totals = network.totals();
    QCOMPARE(totals.sent, 6U);
    QCOMPARE(totals.delivered, 1U);
    QCOMPARE(totals.lost, 1U);
    // A message and its receipt are one packet each, and TCP acknowledges both.
    constexpr std::uint64_t kOverhead = 310 + 155 + 4 * 66;
    QCOMPARE(totals.payloadBytes, 550U);
    QCOMPARE(totals.bytes, 550 + 6 * kOverhead);
    const auto rows = network.exchanges();
    QCOMPARE(rows.size(), std::size_t(2));
    QCOMPARE(rows[0].sent, 5U);
    QCOMPARE(rows[0].payloadBytes, 500U);
    QCOMPARE(rows[0].bytes, 500 + 5 * kOverhead);
    QCOMPARE(network.bytesByReplica(), (std::vector<std::uint64_t>{totals.bytes, 500 + 5 * kOverhead, 50 + kOverhead}));
}

void TestNetwork::trafficCountsAsItCrosses()
{
    NetworkSpec spec;
    spec.bandwidthMbps = kPacketPerMsMbps;
    Network network(spec, 2, 1);
    network.depart(0, 1, 1000 * kPacket, 0.0);  // Each takes a second.
    network.depart(0, 1, 1000 * kPacket, 0.0);
    const auto whole = double(network.totals().bytes);
    for (const double nowS : {0.0, 0.25, 1.0, 1.5, 2.0, 3.0}) {
        const std::uint64_t crossed = network.totals(nowS).bytes;
        QVERIFY(std::abs(double(crossed) / whole - std::min(nowS / 2.0, 1.0)) < 0.002);
        QCOMPARE(network.exchanges(nowS).front().bytes, crossed);
        QCOMPARE(network.bytesByReplica(nowS), (std::vector{crossed, crossed}));
    }
}

void TestNetwork::aBusyDownlinkHoldsTrafficBack()
{
    NetworkSpec spec;
    spec.bandwidthMbps = kPacketPerMsMbps;
    Network network(spec, 5, 1);
    for (const int from : {1, 2, 3, 4}) {
        network.arrive(from, 0, network.depart(from, 0, 1000 * kPacket, 0.0));
    }
    const auto whole = double(network.totals().bytes);
    for (const double nowS : {0.5, 1.0, 2.5, 4.0}) {
        QVERIFY(std::abs(double(network.totals(nowS).bytes) / whole - nowS / 4.0) < 0.002);
    }
}

void TestNetwork::aChangedLinkCarriesTheRestAtItsNewSpeed()
{
    NetworkSpec spec;
    spec.bandwidthMbps = kPacketPerMsMbps;
    Network network(spec, 2, 1);
    network.depart(0, 1, 1000 * kPacket, 0.0);
    const auto whole = double(network.totals().bytes);
    spec.bandwidthMbps /= 10.0;
    network.setActiveInterventions(activeInterventionsOf(spec, 2, {}));
    network.cancelAfter(0.5);
    network.replan(0, 1, 1000 * kPacket, 500 * kPacket, 0.5);
    for (const auto& [nowS, share] : {std::pair(0.5, 0.5), {3.0, 0.75}, {6.0, 1.0}}) {
        QVERIFY(std::abs(double(network.totals(nowS).bytes) / whole - share) < 0.002);
    }
}

void TestNetwork::busyTimeIsThatOfTheBusiestPart()
{
    NetworkSpec spec;
    spec.bandwidthMbps = kPacketPerMsMbps;
    spec.latencyMs = 10.0;
    spec.serverMs = 5.0;
    Network network(spec, 2, 1, true);
    const auto first = network.depart(0, 2, kPacket, 0.0);
    const auto second = network.depart(0, 2, 3 * kPacket, 0.0);  // waits for the first: 1 to 4 ms
    QCOMPARE(network.busyByReplica(0.002)[0], 0.002);
    QCOMPARE(network.busyByReplica(1.0)[0], 0.004);
    QCOMPARE(network.busyByReplica(1.0)[2], 0.0);
    QCOMPARE(network.arrive(0, 2, first), 0.016);   // Transfer until 11 ms, then 5 ms of handling.
    QCOMPARE(network.arrive(0, 2, second), 0.021);  // Transfer until 14 ms, then it waits for the server.
    QVERIFY(std::abs(network.busyByReplica(1.0)[2] - 0.010) < 1e-12);    // handling; the downlink only 4 ms
    QVERIFY(std::abs(network.busyByReplica(0.018)[2] - 0.007) < 1e-12);  // 11 to 18 ms, without a pause
    network.depart(1, 0, 7 * kPacket, 0.5);
    QCOMPARE(network.busyByReplica(1.0)[1], 0.007);
}

void TestNetwork::manyReplicasAreCountedBySender()
{
    Network network({}, 2000, 1);
    for (const int to : {1, 2, 1999}) {
        (void)network.depart(0, to, 100 + kHeaderBytes, 0.0);
        network.deliver(0, to);
    }
    const std::vector<ExchangeRow> rows = network.exchanges();
    QCOMPARE(rows.size(), std::size_t(1));
    QVERIFY(rows[0].from == 0);
    QVERIFY(rows[0].to == kAllPeers);
    QVERIFY(rows[0].sent == 3);
    QVERIFY(rows[0].delivered == 3);
    QVERIFY(rows[0].payloadBytes == 300);
}

void TestNetwork::theServersQueueCountsArrivedButUnhandledMessages()
{
    NetworkSpec spec;
    spec.latencyMs = 10.0;
    spec.serverMs = 100.0;
    Network network(spec, 4, 1, true);
    constexpr int kServer = 4;
    for (int worker = 0; worker < 4; ++worker) {
        const auto departure = network.depart(worker, kServer, 1000, 0.0);
        QCOMPARE(network.arrive(worker, kServer, departure), 0.01 + 0.1 * (worker + 1));
    }
    QCOMPARE(network.waitingAtServer(0.05), 4);
    QCOMPARE(network.waitingAtServer(0.15), 3);
    QCOMPARE(network.waitingAtServer(0.409), 1);
    QCOMPARE(network.waitingAtServer(0.42), 0);
    const auto late = network.depart(0, kServer, 1000, 1.0);  // Drops handled messages from the queue.
    QCOMPARE(network.arrive(0, kServer, late), 1.11);
    QCOMPARE(network.waitingAtServer(1.05), 1);
    (void)network.arrive(0, 1, network.depart(0, 1, 1000, 1.0));  // This bypasses the server.
    QCOMPARE(network.waitingAtServer(1.05), 1);
}

QTEST_GUILESS_MAIN(TestNetwork)

}  // namespace test_network

#include "test_network.moc"
