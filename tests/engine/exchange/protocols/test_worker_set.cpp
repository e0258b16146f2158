// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"
#include "engine/exchange/protocols/worker_set.h"

#include <QtTest>

#include <algorithm>
#include <iterator>
#include <set>

namespace test_worker_set {

using namespace gossip;

/// Tests that WorkerSet behaves like std::set, and that its size in bytes does not grow with the workers.
class TestWorkerSet : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void behavesAsAPlainSet();
    void contiguousRangesSerializeToTheSameSize();
    void setsRoundTripAndInvalidOnesAreRefused();
};

void TestWorkerSet::behavesAsAPlainSet()
{
    constexpr int kWorkers = 12;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        RandomStream random(seed, RandomPurpose::noise, 1);
        WorkerSet found;
        std::set<int> plain;
        for (std::uint32_t left = 1 + random.below(2 * kWorkers); left > 0; --left) {
            const auto worker = int(random.below(kWorkers));
            found.insert(worker);
            plain.insert(worker);
        }
        QCOMPARE(found.size(), int(plain.size()));
        WorkerSet ascending;
        for (const int worker : plain) {
            ascending.insert(worker);
            QVERIFY(found.includes(ascending));
            QCOMPARE(ascending.includes(found), ascending.size() == found.size());
        }
        QVERIFY(found == ascending);
        for (int worker = 0; worker < kWorkers; ++worker) {
            const auto next = plain.upper_bound(worker);
            QCOMPARE(found.contains(worker), plain.count(worker) > 0);
            QCOMPARE(found.indexOf(worker), int(std::distance(plain.begin(), plain.lower_bound(worker))));
            QCOMPARE(found.next(worker), next == plain.end() ? *plain.begin() : *next);
        }
    }
}

void TestWorkerSet::contiguousRangesSerializeToTheSameSize()
{
    const auto serializedSizeOf = [](WorkerSet set) {
        Archive out = Archive::forSaving();
        set.serialize(out, 1000);
        return out.finish().size();
    };
    WorkerSet site;
    for (int worker = 400; worker < 900; ++worker) {
        site.insert(worker);
    }
    QCOMPARE(serializedSizeOf(WorkerSet::allWorkers(1000)), serializedSizeOf(WorkerSet::allWorkers(8)));
    QCOMPARE(serializedSizeOf(site), serializedSizeOf(WorkerSet::allWorkers(8)));
    QVERIFY(WorkerSet::allWorkers(8) < site);  // The set with the lowest worker number sorts first.
}

void TestWorkerSet::setsRoundTripAndInvalidOnesAreRefused()
{
    WorkerSet set = WorkerSet::allWorkers(3);
    set.insert(7);
    Archive out = Archive::forSaving();
    set.serialize(out, 8);
    const std::string bytes = out.finish();
    for (const int nodes : {8, 7}) {
        Archive in = Archive::forLoading(bytes);
        WorkerSet loaded;
        loaded.serialize(in, nodes);
        QCOMPARE(bool(in.end()), nodes == 8);
        QCOMPARE(loaded == set, nodes == 8);
    }
    out = Archive::forSaving();
    WorkerSet().serialize(out, 8);
    const std::string emptySetBytes = out.finish();
    Archive in = Archive::forLoading(emptySetBytes);
    WorkerSet loaded;
    loaded.serialize(in, 8);
    QVERIFY(!in.end());
}

QTEST_GUILESS_MAIN(TestWorkerSet)

}  // namespace test_worker_set

#include "test_worker_set.moc"
