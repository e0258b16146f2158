// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/partition.h"
#include "tests/engine/learning/data/labeled_dataset.h"

#include <QTest>

namespace test_class_counts {

using namespace gossip;

/// Tests that the previewed class counts per worker match the partition that a run uses.
class TestClassCounts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void countsMatchThePartitionOfARun();
    void pooledDataAreAllWithOneWorker();
    void anImpossiblePartitionIsRejected();
};

void TestClassCounts::countsMatchThePartitionOfARun()
{
    std::vector<std::uint16_t> labels(1000);
    for (std::size_t i = 0; i < labels.size(); ++i) {
        labels[i] = std::uint16_t((i * i) % 5);  // classes of unequal size
    }
    for (const PartitionKind kind : {PartitionKind::iid, PartitionKind::dirichlet, PartitionKind::shards}) {
        Scenario scenario;
        scenario.dataset.partition.kind = kind;
        const auto counts = classCounts(scenario, test::labeledDataset(labels, 5));
        const auto parts = data::partition(scenario, test::labeledDataset(labels, 5), scenario.workers.count);
        QVERIFY(counts);
        QVERIFY(parts);
        for (std::size_t worker = 0; worker < parts->size(); ++worker) {
            std::vector<std::uint32_t> expected(5, 0);
            for (const std::uint32_t image : (*parts)[worker]) {
                ++expected[labels[image]];
            }
            QCOMPARE((*counts)[worker], expected);
        }
    }
}

void TestClassCounts::pooledDataAreAllWithOneWorker()
{
    Scenario scenario;  // eight workers
    scenario.protocol = {"pooled", {}, {}};
    scenario.dataset.partition.kind = PartitionKind::labels;
    const std::vector<std::uint16_t> labels{0, 1, 2, 2};
    for (const int workers : {8, 1}) {  // A scenario has 8; a loaded run has 1.
        scenario.workers.count = workers;
        QCOMPARE(effectiveWorkerCount(scenario), 1);
        const auto counts = classCounts(scenario, test::labeledDataset(labels, 3));
        QVERIFY(counts);
        QCOMPARE(*counts, (std::vector<std::vector<std::uint32_t>>{{1, 1, 2}}));
    }
}

void TestClassCounts::anImpossiblePartitionIsRejected()
{
    Scenario scenario;  // eight workers
    const std::vector<std::uint16_t> labels{0, 1, 2};
    const auto counts = classCounts(scenario, test::labeledDataset(labels, 3));
    QVERIFY(!counts);
    QVERIFY(!counts.error().str().empty());
}

QTEST_GUILESS_MAIN(TestClassCounts)

}  // namespace test_class_counts

#include "test_class_counts.moc"
