// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/checksum.h"
#include "engine/exchange/protocols/gossip/update_history.h"
#include "tests/support/seeds.h"

#include <QTest>

#include <algorithm>
#include <array>

namespace test_update_history {

using namespace gossip;

namespace {

constexpr int kMakers = 4;
constexpr std::size_t kSize = 16;

/// Updates that each add a whole number to one value, so that their sums are exact in any order.
struct Updates {
    void make(int maker, std::uint32_t position, float value)
    {
        std::vector<UpdateChain::Update>& made = byMaker[std::size_t(maker)];
        const std::uint32_t digest = made.empty() ? 0 : checksum(*made.back().code, made.back().previousDigest);
        const SparseVector update{.positions = {position}, .values = {value}};
        made.push_back({std::make_shared<const std::string>(encodeSparse(update, kSize)), digest, {}});
        sum[position] += value / kMakers;
    }
    void deliver(UpdateHistory& history, int maker, std::uint32_t number) const
    {
        history.announce(maker, number);
        history.add(maker, number, byMaker[std::size_t(maker)][number - 1], true);
    }

    std::array<std::vector<UpdateChain::Update>, kMakers> byMaker;
    FlatArray sum = FlatArray(kSize, 0.0F);
};

UpdateHistory newHistory()
{
    UpdateHistory history(kMakers);
    history.begin(FlatArray(kSize, 0.0F));
    return history;
}

Tally tallyOf(const UpdateHistory& history)
{
    Tally tally;
    for (int maker = 0; maker < kMakers; ++maker) {
        tally.workers.push_back({.applied = history.chainOf(maker).applied()});
    }
    return tally;
}

}  // namespace

/// Tests that the sum of update gossip holds each update exactly once.
class TestUpdateHistory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSumIsExactWhateverTheOrderAndTheMerges()
    {
        constexpr std::uint32_t kCount = 20;
        for (int seed = 1; seed <= test::seeds(50); ++seed) {
            RandomStream random(std::uint64_t(seed), RandomPurpose::link, 0);
            Updates updates;
            for (std::uint32_t made = 0; made < kMakers * kCount; ++made) {
                updates.make(int(made % kMakers), random.below(kSize), float(1 + random.below(9)));
            }
            std::array histories{newHistory(), newHistory(), newHistory()};
            while (histories[0].updateCount() < std::uint64_t{kMakers} * kCount) {
                UpdateHistory& receiver = histories[random.below(3)];
                updates.deliver(receiver, int(random.below(kMakers)), 1 + random.below(kCount));
                const UpdateHistory sender = histories[random.below(3)];
                const std::uint64_t before = receiver.updateCount();
                if (random.below(20) == 0 && receiver.merge(sender.model().sum(), tallyOf(sender))) {
                    QCOMPARE_GE(receiver.updateCount(), std::max(before, sender.updateCount()));
                }
            }
            QVERIFY(std::ranges::equal(histories[0].model().sum(), updates.sum));
        }
    }

    void aSumThatLacksMoreThanTheLogHoldsIsRefused()
    {
        Updates updates;
        UpdateHistory ahead = newHistory();
        const UpdateHistory behind = newHistory();
        for (std::uint32_t number = 1; number <= UpdateChain::kLeastLogged + 1; ++number) {
            QVERIFY(ahead.merge(behind.model().sum(), tallyOf(behind)));
            updates.make(0, 0, 1.0F);
            updates.deliver(ahead, 0, number);
        }
        QVERIFY(!ahead.merge(behind.model().sum(), tallyOf(behind)));
        QVERIFY(std::ranges::equal(ahead.model().sum(), updates.sum));
    }

    void aNumberThatIsUsedTwiceIsFoundOut()
    {
        Updates first;
        Updates second;
        first.make(2, 0, 1.0F);
        second.make(2, 1, 1.0F);
        second.make(2, 2, 1.0F);
        UpdateHistory one = newHistory();
        UpdateHistory other = newHistory();
        first.deliver(one, 2, 1);
        second.deliver(one, 2, 2);
        QVERIFY(std::ranges::equal(one.model().sum(), first.sum));
        second.deliver(other, 2, 1);
        QVERIFY(other.contradicts(tallyOf(one), 2));
        second.deliver(other, 2, 2);
        QVERIFY(other.contradicts(tallyOf(one), 2));
        QVERIFY(!other.merge(one.model().sum(), tallyOf(one)));
    }

    void aTallyOfAnotherLengthIsRefused()
    {
        const std::string code = tallyOf(newHistory()).encode();
        QVERIFY(Tally::decode(code, kMakers));
        QVERIFY(!Tally::decode(code, kMakers - 1));
        QVERIFY(!Tally::decode(code, kMakers + 1));
        Tally endless = tallyOf(newHistory());
        endless.workers[0].applied.count = UpdateChain::kMaxCount + 1;
        QVERIFY(!Tally::decode(endless.encode(), kMakers));
    }
};

QTEST_GUILESS_MAIN(TestUpdateHistory)

}  // namespace test_update_history

#include "test_update_history.moc"
