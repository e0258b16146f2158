// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "datasets/import/import.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/parser.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/seeds.h"

#include <QTest>

namespace test_recent_protocols {

using namespace gossip;
using namespace gossip::test;

namespace {

using Settings = std::vector<std::string>;

template <class Number>
std::string set(const std::string& key, Number value)
{
    return key + "=" + QString::number(value).toStdString();
}

/// Adds latency, reordering and retransmission to the settings, without timeouts.
Settings onUnreliableLinks(Settings settings, int seed)
{
    settings.insert(settings.end(), {set("seed", seed), "workers.step_jitter=0.5", "network.jitter_ms=15",
                                     "network.loss=0.2", "protocol.timeout_s=0", "stop.seconds=25"});
    return settings;
}

template <class Of>
double meanOver(int workers, const Of& of)
{
    double sum = 0.0;
    for (int worker = 0; worker < workers; ++worker) {
        sum += of(worker);
    }
    return sum / workers;
}

}  // namespace

/// Tests DiLoCo and the traffic budget against their closed-form properties.
class TestRecentProtocols : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void dilocoFollowsItsOuterOptimizer();
    void dilocoWorkersAgreeAgainAfterFaults();
    void aBudgetIsNeverExceeded();
};

void TestRecentProtocols::dilocoFollowsItsOuterOptimizer()
{
    constexpr int kTau = 3;
    for (int seed = 1; seed <= seeds(6); ++seed) {
        const int workers = 5 + seed;
        const Settings settings = {"protocol.id=diloco", set("workers.count", workers), set("protocol.tau", kTau),
                                   "protocol.outer_momentum=0.6"};
        const DriftingRig rig(onUnreliableLinks(settings, seed));
        double theta = meanOver(workers, [](int worker) { return driftOf(worker, -1, 0); });
        double velocity = 0.0;
        for (int step = 0; step < 10 * kTau; step += kTau) {  // torch.optim.SGD(lr=0.7, momentum=0.6)
            const double gradient =
                -kTau * meanOver(workers * kTau, [&](int k) { return driftOf(k / kTau, step + k % kTau, 0); });
            velocity = 0.6 * velocity + gradient;
            theta -= 0.7 * (gradient + 0.6 * velocity);
            const double mean = meanOver(workers, [&](int worker) { return rig.at(worker, step + kTau); });
            QVERIFY2(std::abs(mean - theta) < 1e-4, toJson(rig.scenario).c_str());
        }
    }
}

/// It is not enough that all workers step again: those that were separated must also return to the same round.
void TestRecentProtocols::dilocoWorkersAgreeAgainAfterFaults()
{
    for (int seed = 1; seed <= seeds(5); ++seed) {
        const DriftingRig rig(
            {"workload=averaging", "protocol.id=diloco", set("seed", seed), "stop.seconds=40",
             "workers.step_jitter=0.3", "network.jitter_ms=3", "protocol.timeout_s=1",
             R"(faults=[{"at_s": 0, "kind": "partition", "groups": [[0, 1, 2]], "for_s": 6}, {"at_s": 0, "kind": "slow", "workers": [1], "factor": 9, "for_s": 7},
                           {"at_s": 0.3, "kind": "crash", "workers": [4], "for_s": 7}])"});
        for (const std::vector<FlatArray>& course : rig.held) {
            QVERIFY2(course.size() > 2000,
                     qPrintable(QStringLiteral("seed %1, %2 steps").arg(seed).arg(course.size())));
            QVERIFY2(squaredDistance(course.back(), rig.held[0].back()) < 1e-4,
                     qPrintable(QStringLiteral("seed %1, %2 steps").arg(seed).arg(course.size())));
        }
    }
}

void TestRecentProtocols::aBudgetIsNeverExceeded()
{
    constexpr double kPerSecond = 5.0;  // Each message is 785 bytes of traffic.
    for (int seed = 1; seed <= seeds(5); ++seed) {
        const DriftingRig rig(
            {set("seed", seed), "protocol.adapt=tokens", "protocol.budget_mb_per_h=14.13",
             set("protocol.probability", seed % 2 == 0 ? 1.0 : 0.001), "workers.step_jitter=1", "stop.seconds=20",
             R"(faults=[{"at_s": 5, "kind": "crash", "workers": [1, 2, 3, 4, 5, 6, 7], "for_s": 4}])"});
        QCOMPARE(expectedTraffic(rig.scenario, 12).messages, kPerSecond * 0.01);
        std::map<int, std::vector<double>> times;
        for (const MessageTrace& each : rig.sent()) {
            if (!each.request) {
                times[each.from].push_back(each.sentS);
            }
        }
        QVERIFY(double(times[0].size()) > 0.85 * kPerSecond * 20.0);  // The budget is used for any p.
        for (const auto& [worker, sentS] : times) {
            for (std::size_t last = 0; last < sentS.size(); ++last) {
                QVERIFY(double(last + 1) <= kPerSecond * sentS[last] + 1e-9);
                for (std::size_t first = 0; first < last; ++first) {
                    QVERIFY(double(last - first + 1) <= kPerSecond * (sentS[last] - sentS[first]) + 3.0 + 1e-9);
                }
            }
        }
    }
    QVERIFY(!parseScenario("{}", {"protocol.adapt=tokens", "network.delivery=reliable"}));
}

QTEST_GUILESS_MAIN(TestRecentProtocols)

}  // namespace test_recent_protocols

#include "test_recent_protocols.moc"
