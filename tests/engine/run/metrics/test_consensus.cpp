// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/consensus.h"

#include <QTest>

#include <cmath>
#include <limits>
#include <vector>

namespace test_consensus {

using namespace gossip;

/// Tests the consensus distance of degenerate models.
class TestConsensus : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void brokenModelsDoNotAgree()
    {
        const std::vector<FlatArray> equal{{1.0F, 2.0F}, {1.0F, 2.0F}};
        QCOMPARE(metrics::consensus(equal, equal.front()).relative, 0.0);
        const std::vector<FlatArray> still{{0.0F}, {0.0F}};
        QCOMPARE(metrics::consensus(still, still.front()).relative, 0.0);
        for (const float broken : {std::numeric_limits<float>::quiet_NaN(), std::numeric_limits<float>::infinity()}) {
            const std::vector<FlatArray> models{{1.0F, 2.0F}, {broken, 2.0F}};
            const FlatArray mean = metrics::averageModels(models, std::vector<std::size_t>{0, 1});
            QVERIFY(!std::isfinite(metrics::consensus(models, mean).relative));
        }
    }
};

QTEST_GUILESS_MAIN(TestConsensus)

}  // namespace test_consensus

#include "test_consensus.moc"
