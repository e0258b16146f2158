// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/consensus_rate.h"

#include <QTest>

#include <cmath>
#include <limits>

namespace test_consensus_rate {

using namespace gossip;

namespace {

/// Returns the rate measured from these distances. The rows are 12 steps of 4 workers, or 3 rounds, apart.
std::optional<double> rateOf(const std::vector<std::optional<double>>& distances)
{
    metrics::ConsensusRate rate;
    MetricsRow row;
    for (const auto& distance : distances) {
        row.consensusDistance = distance;
        rate.add(row, 4);
        row.steps += 12;
    }
    return rate.perRound();
}

bool isNear(std::optional<double> measured, double expected)
{
    return measured && std::abs(*measured - expected) < 1e-12;
}

}  // namespace

/// Tests measuring the rate of convergence to consensus from a run's records.
class TestConsensusRate : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void countsRoundsNotRows() { QVERIFY(isNear(rateOf({8.0, 4.0, 1.0}), std::sqrt(0.5))); }  // an eighth in six rounds
    void risesOnTheWayCount() { QVERIFY(isNear(rateOf({8.0, 1.0, 2.0}), std::pow(0.25, 1.0 / 6.0))); }
    void endsAtRounding() { QVERIFY(isNear(rateOf({8.0, 1.0, 0.0007, 0.5}), 0.5)); }
    void gapsAreSteppedOver() { QVERIFY(isNear(rateOf({{}, 8.0, {}, 1.0}), std::sqrt(0.5))); }
    void nothingFell()
    {
        const double nan = std::numeric_limits<double>::quiet_NaN();
        QVERIFY(!rateOf({}));
        QVERIFY(!rateOf({1.0}));
        QVERIFY(!rateOf({1.0, 1.0}));
        QVERIFY(!rateOf({1.0, 0.5, 2.0}));
        QVERIFY(!rateOf({0.0, 0.0}));
        QVERIFY(!rateOf({1.0, nan, 0.5}));
        QVERIFY(!rateOf({nan, 0.5}));
        QVERIFY(!rateOf({1.0, 0.0}));
    }
};

QTEST_GUILESS_MAIN(TestConsensusRate)

}  // namespace test_consensus_rate

#include "test_consensus_rate.moc"
