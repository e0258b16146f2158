// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/site_conditions.h"
#include "engine/scenario/measured_network.h"
#include "engine/scenario/ping_output.h"

#include <QTest>

#include <algorithm>
#include <random>

namespace test_measured_network {

using namespace gossip;

namespace {

Result<ScenarioDocument> documentOn(const MeasuredNetwork& network)
{
    const ScenarioDocument document =
        *ScenarioDocument().with({"workers.step_ms=100", "stop.seconds=40", "evaluation.every_s=1"});
    return document.with(settingsFor(network, document.scenario()));
}

/// Returns what ping prints if the pings in \p pattern that are a dot get an answer.
std::string pingOutput(const std::string& pattern, bool isWindows)
{
    QString text = "Pinging 10.0.0.4 with 32 bytes of data:\n";
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        if (isWindows) {
            text += pattern[i] == '.' ? "10.0.0.4 からの応答: バイト数 =32 時間 =24ms TTL=57\r\n"
                                      : "要求がタイムアウトしました。\r\n";
        } else if (pattern[i] == '.') {
            text += QString("64 bytes from 10.0.0.4: icmp_seq=%1 ttl=57 time=24.0 ms\n").arg(i + 1);
        } else if (i % 2 == 0) {
            text += QString("From 10.0.0.1 icmp_seq=%1 Destination Host Unreachable\n").arg(i + 1);
        }
    }
    const int sent = int(pattern.size());
    const int lost = int(std::ranges::count(pattern, 'x'));
    const QString counts = QString("\nSent = %1, Received = %2, ").arg(sent).arg(sent - lost);
    if (isWindows) {
        text += counts + QString("Lost = %1 (%2% loss),\n").arg(lost).arg(100 * lost / sent) +
                "Minimum = 21ms, Maximum = 35ms, Average = 24ms\n";
    } else {
        text += counts + QString("%1% packet loss, time %2ms\n").arg(100 * lost / sent).arg(500 * (sent - 1)) +
                "rtt min/avg/max/mdev = 21.0/24.0/35.0/1.9 ms\n";
    }
    return text.toStdString();
}

}  // namespace

class TestMeasuredNetwork : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void pingCoversBothDirections()
    {
        // If nine in ten packets arrive, 81 in 100 pings are answered.
        const Scenario scenario =
            documentOn(
                {.bothWays = {.latencyMs = 61, .bandwidthMbps = 20, .packetLoss = 0.19}, .workers = 3, .stepMs = 100})
                ->scenario();
        QCOMPARE(scenario.network.latencyMs, 30.5);
        QCOMPARE(scenario.network.packetLoss, 0.1);
        QCOMPARE(scenario.network.bandwidthMbps, 20.0);
        QCOMPARE(scenario.workers.count, 3);
        QCOMPARE(scenario.stop.seconds, 40.0);
        QCOMPARE(measuredNetworkOf(scenario).bothWays.latencyMs, 61.0);
        QCOMPARE(measuredNetworkOf(scenario).bothWays.packetLoss, 0.19);
        QCOMPARE(documentOn({.bothWays = {.packetLoss = 1.0}, .stepMs = 100})->scenario().network.packetLoss, 1.0);
    }

    void slowerStepsGetMoreTime()
    {
        const Scenario scenario = documentOn({.stepMs = 500})->scenario();
        QCOMPARE(scenario.workers.stepMs, 500.0);
        QCOMPARE(scenario.stop.seconds, 200.0);
        QCOMPARE(scenario.evaluation.everyS, 5.0);
    }

    void faultsKeepTheirPlaceInTheRunAndFastStepsDoNotCutItShort()
    {
        const ScenarioDocument slowed =
            *ScenarioDocument().with({"workers.step_ms=100", "stop.seconds=40",
                                      R"(faults=[{"at_s": 20, "kind": "crash", "workers": [0], "for_s": 4}])"});
        const auto withStep = [](const ScenarioDocument& document, double stepMs) {
            const MeasuredNetwork network{.workers = document.scenario().workers.count, .stepMs = stepMs};
            return *document.with(settingsFor(network, document.scenario(), 25.0));
        };
        const ScenarioDocument fast = withStep(slowed, 0.8);
        QCOMPARE(fast.scenario().stop.seconds, 10.0);
        QCOMPARE(fast.scenario().interventions.at(0).atS, 5.0);
        QCOMPARE(fast.scenario().interventions.at(0).forS, std::optional(1.0));
        QVERIFY(withStep(fast, 100.0).scenario().interventions == slowed.scenario().interventions);
        QCOMPARE(withStep(fast, 100.0).scenario().stop.seconds, 40.0);
    }

    void pingIsReadByItsNumbers_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<double>("roundTripMs");
        QTest::addColumn<int>("sent");
        QTest::addColumn<int>("lost");
        QTest::newRow("Windows")
            << "Reply from 10.0.0.4: bytes=32 time=24ms TTL=57\r\nRequest timed out.\r\n\r\nPing statistics for "
               "10.0.0.4:\r\n"
               "    Packets: Sent = 157, Received = 156, Lost = 1 (0% loss),\r\nApproximate round trip times in "
               "milli-seconds:\r\n    Minimum = 21ms, Maximum = 35ms, Average = 24ms\r\n\r\nC:\\Users\\line3>"
            << 24.0 << 157 << 1;
        QTest::newRow("Windows in Japanese")
            << "fe80::1%12 の ping 統計:\n    パケット数: 送信 = 200、受信 = 197、損失 = 3 (1% の損失)、\n"
               "ラウンド トリップの概算時間 (ミリ秒):\n    最小 = 0ms、最大 = 12ms、平均 = 3ms"
            << 3.0 << 200 << 3;
        QTest::newRow("Windows in Russian") << "Пакетов: отправлено = 4, получено = 3, потеряно = 1\n    (25% потерь)\n"
                                               "Минимальное = 41 мсек, Максимальное = 45 мсек, Среднее = 43 мсек"
                                            << 43.0 << 4 << 1;
        QTest::newRow("Windows in Turkish") << "Paket: Giden = 10, Gelen = 9, Kaybolan = 1 (%10 kayıp),\n"
                                               "En Az = 7ms, En Çok = 9ms, Ortalama = 8ms"
                                            << 8.0 << 10 << 1;
        QTest::newRow("Linux")
            << "64 bytes from 10.0.0.4: icmp_seq=300 ttl=57 time=61.0 ms\n--- pc8 ping statistics ---\n"
               "300 packets transmitted, 294 received, +2 errors, 2% packet loss, time 299410ms\n"
               "rtt min/avg/max/mdev = 60.112/61.204/70.001/0.902 ms, pipe 3"
            << 61.204 << 300 << 6;
        QTest::newRow("Linux in German, with a host that adds up")
            << "--- pc8 Ping-Statistiken ---\n4 Pakete übertragen, 4 empfangen, 0% Paketverlust, Zeit 3004ms\n"
               "RTT min/avg/max/mdev = 0,312/0,401/0,520/0,080 ms"
            << 0.401 << 4 << 0;
        QTest::newRow("macOS") << "157 packets transmitted, 156 packets received, 0.6% packet loss\n"
                                  "round-trip min/avg/max/stddev = 4.301/4.960/5.402/nan ms"
                               << 4.96 << 157 << 1;
        QTest::newRow("only the times") << "round-trip min/avg/max/stddev = 4.301/4.960/5.402/0.410 ms" << 4.96 << 0
                                        << 0;
    }

    void pingIsReadByItsNumbers()
    {
        QFETCH(QString, text);
        for (const QString& pasted : {text, text.simplified(), text + "\n" + text}) {
            const Result<PingSummary> ping = readPingOutput(pasted.toStdString());
            QVERIFY(ping);
            QTEST(ping->roundTripMs, "roundTripMs");
            QTEST(ping->counts.value_or(PingSummary::Counts()).sent, "sent");
            QTEST(ping->counts.value_or(PingSummary::Counts()).lost, "lost");
        }
    }

    void theSlowestOfSeveralPingsCounts()
    {
        const std::string fast = pingOutput("....", true);
        const std::string slow =
            "Sent = 50, Received = 49, Lost = 1 (2% loss),\nMinimum = 180ms, Maximum = 185ms, Average = 182ms\n";
        const std::string silent = "20 packets transmitted, 0 received, 100% packet loss\n";
        for (const std::string& text :
             {slow + fast, fast + slow, silent + slow + pingOutput("....", false), slow + silent}) {
            const Result<PingSummary> ping = readPingOutput(text);
            QCOMPARE(ping->roundTripMs, 182.0);
            QCOMPARE(ping->counts->sent, 50);
            QCOMPARE(ping->counts->lost, 1);
        }
    }

    void anErrorFromARouterIsNoAnswer()
    {
        const std::string top = "C:\\Users\\a>ping 10.0.0.4\r\nPinging 10.0.0.4 with 32 bytes of data:\r\n";
        const std::string answer = "Reply from 10.0.0.4: bytes=32 time=24ms TTL=57\r\n";
        const std::string refusal = "10.0.0.1 からの応答: 宛先ホストに到達できません。\r\n";
        const std::string counts =
            "\r\nPing statistics for 10.0.0.4:\r\nSent = 3, Received = 3, Lost = 0 (0% loss),\r\n";
        const std::string times = "Minimum = 24ms, Maximum = 24ms, Average = 24ms";
        QCOMPARE(readPingOutput(top + answer + refusal + answer + counts + times)->counts->lost, 1);
        QVERIFY(readPingOutput(top + refusal + refusal + refusal + counts).error().str().starts_with("None of the 3"));
    }

    void longRunsOfUnansweredPingsAreDropouts()
    {
        const std::string calm(45, '.');
        const std::string pattern = calm + "x" + calm + "xxxxxxxxxxxx" + calm + "x" + calm + "xxxxxx";  // 200 pings
        const std::string earlier = pingOutput(calm + std::string(50, 'x') + calm, false);
        const auto onLinux = readPingOutput(earlier + pingOutput(pattern, false))->dropouts;
        QVERIFY(onLinux);
        QCOMPARE(onLinux->count, 2);
        QCOMPARE(onLinux->seconds, 9.0);  // It has pinged twice a second.
        QCOMPARE(onLinux->share, 18.0 / 200.0);
        QCOMPARE(onLinux->otherLoss, 2.0 / 182.0);

        const auto onWindows = readPingOutput(pingOutput(pattern, true))->dropouts;
        QVERIFY(onWindows);
        QCOMPARE(onWindows->count, 2);
        QCOMPARE(onWindows->share, 90.0 / 280.0);  // Each lost ping takes five seconds.
        QCOMPARE(onWindows->otherLoss, 2.0 / 182.0);
    }

    void independentLossIsRarelyTakenForDropouts()
    {
        std::mt19937 random(7);
        for (const unsigned percent : {1U, 5U, 20U}) {
            int mistaken = 0;
            for (int trial = 0; trial < 100; ++trial) {
                std::string pattern(300, '.');
                std::ranges::generate(pattern, [&] { return random() % 100 < percent ? 'x' : '.'; });
                mistaken += readPingOutput(pingOutput(pattern, trial % 2 == 0))->dropouts ? 1 : 0;
            }
            QVERIFY2(mistaken <= 15, qPrintable(QString("%1 at %2 %").arg(mistaken).arg(percent)));
        }
    }

    void eachSiteHasItsOwnPingAndKeepsItsPc()
    {
        const ScenarioDocument document =
            *ScenarioDocument().with({"workers.count=3", R"(workers.names=["A", "B", "C"])", "sites.C.pc=slow"});
        MeasuredNetwork network = measuredNetworkOf(document.scenario());
        network.bothWays.latencyMs = 10.0;
        network.sites = {{.name = "C", .bothWays = {.latencyMs = 120.0, .packetLoss = 0.19, .dropouts = 0.1}},
                         {.name = "gone", .bothWays = {.latencyMs = 1.0}}};
        const Scenario scenario = document.with(settingsFor(network, document.scenario()))->scenario();
        QVERIFY(conditionsOf(scenario, "C") ==
                (SiteConditions{{.latencyMs = 60.0, .packetLoss = 0.1, .dropouts = 0.1}, PcKind::slow}));
        QCOMPARE(conditionsOf(scenario, "A").latencyMs, 5.0);
        QCOMPARE(measuredNetworkOf(scenario).sites.at(0).bothWays.latencyMs, std::optional(120.0));
        QCOMPARE(scenario.workers.stepMs, 0.0);  // A run at full speed stays one.
    }

    void otherTextsAreRefused()
    {
        for (const char* text :
             {"", "%", "1/", "[  5]   0.00-10.00  sec   112 MBytes  94.1 Mbits/sec",
              "Reply from 10.0.0.4: bytes=32 time=120ms TTL=57",
              "2027/01/04 Sent = 4, Received = 4, Lost = 0 (0% loss)", "01/04/2027 12:00",
              "  1    <1 ms    <1 ms    <1 ms  192.0.2.1\r\n  2   181 ms   183 ms   182 ms  192.0.2.7",
              "64 bytes: time=21 ms\n64 bytes: time=35 ms\n64 bytes: time=24 ms"}) {
            const Result<PingSummary> ping = readPingOutput(text);
            QVERIFY2(!ping, text);
            QVERIFY2(ping.error().str().starts_with("This is not the end"), text);
        }
        const Result<PingSummary> silent = readPingOutput("20 packets transmitted, 0 received, 100% packet loss");
        QVERIFY(silent.error().str().starts_with("None of the 20 pings was answered"));
    }

    void impossibleValuesAreRefused()
    {
        QVERIFY(!documentOn({.bothWays = {.latencyMs = -1}, .stepMs = 100}));
        QVERIFY(!documentOn({.bothWays = {.packetLoss = 1.5}, .stepMs = 100}));
        QVERIFY(!documentOn({.bothWays = {.packetLoss = -0.1}, .stepMs = 100}));
    }
};

QTEST_APPLESS_MAIN(TestMeasuredNetwork)

}  // namespace test_measured_network

#include "test_measured_network.moc"
