// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/gossip_by_hand.h"

#include <QTest>

#include <cmath>

namespace test_gossip_by_hand {

using gossip::GossipByHand;
using Rule = GossipByHand::Rule;

constexpr GossipByHand::Values kUsual{0.0, 4.0, 8.0, 20.0};

void playToAgreement(GossipByHand& gossip)
{
    while (!gossip.agreedValue() && gossip.turns() < 1000) {
        gossip.moveAtRandom();
    }
}

class TestGossipByHand : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void fourAveragesSuffice()
    {
        GossipByHand gossip(Rule::average, kUsual, 1);
        for (const auto& [from, to] : {std::pair(0U, 1U), std::pair(2U, 3U), std::pair(0U, 2U), std::pair(1U, 3U)}) {
            QVERIFY(!gossip.agreedValue());
            gossip.move(from, to);
            QCOMPARE(gossip.sumOf(gossip.holdings()), 32.0);
        }
        QCOMPARE(gossip.agreedValue(), std::optional(8.0));
        gossip.undo();
        QCOMPARE(gossip.holdings()[3].value, 14.0F);
    }

    void plainPushesRarelyFindTheMean()
    {
        int hits = 0;
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            GossipByHand gossip(Rule::push, kUsual, seed);
            playToAgreement(gossip);
            QVERIFY(gossip.agreedValue());
            hits += gossip.agreesOnTrueMean() ? 1 : 0;
        }
        QVERIFY(hits < 5);
    }

    /// The oracle is push-sum as Kempe, Dobra and Gehrke state it, which passes on halves of a sum and of a weight.
    void weightedPushesArePushSum()
    {
        GossipByHand gossip(Rule::weightedPush, kUsual, 7);
        for (int tick = 0; tick < 10; ++tick) {
            gossip.tick(0.5);
        }
        gossip.move(3, 0, /*isLost=*/true);
        GossipByHand::Values sums = kUsual;
        GossipByHand::Values weights{1.0, 1.0, 1.0, 1.0};
        for (const GossipByHand::Move& move : gossip.moves()) {
            for (GossipByHand::Values* each : {&sums, &weights}) {
                (*each)[move.from] /= 2.0;
                (*each)[move.to] += move.isLost ? 0.0 : (*each)[move.from];
            }
        }
        QVERIFY(gossip.moves().size() > 10);
        for (std::size_t worker = 0; worker < sums.size(); ++worker) {
            QCOMPARE(gossip.holdings()[worker].weight.value(), weights[worker]);
            QVERIFY(std::abs(double(gossip.holdings()[worker].value) - sums[worker] / weights[worker]) < 1e-5);
        }
    }

    void theShownSumNeverMoves_data()
    {
        QTest::addColumn<GossipByHand::Values>("start");
        QTest::newRow("usual") << kUsual;
        QTest::newRow("negative") << GossipByHand::Values{-7.25, 0.004, -999.99, 3.0};
        QTest::newRow("huge") << GossipByHand::Values{100'000.0, 99'999.0, -3.5, 100'000.0};
        QTest::newRow("a mean between two steps") << GossipByHand::Values{0.0, 0.0, 0.0, 0.02};
    }

    void theShownSumNeverMoves()
    {
        QFETCH(GossipByHand::Values, start);
        for (const Rule rule : {Rule::average, Rule::weightedPush}) {
            for (std::uint64_t seed = 1; seed <= 100; ++seed) {
                GossipByHand gossip(rule, start, seed);
                playToAgreement(gossip);
                QVERIFY(gossip.agreesOnTrueMean());
                for (const GossipByHand::Move& move : gossip.moves()) {
                    QCOMPARE(gossip.sumOf(move.after), gossip.sumOf(gossip.start()));
                }
            }
        }
    }

    void aWeightSurvivesThousandsOfHalvings()
    {
        GossipByHand gossip(Rule::weightedPush, kUsual, 1);
        for (int push = 0; push < 3000; ++push) {
            gossip.move(0, 1);
        }
        gossip.move(1, 0);
        QVERIFY(std::isfinite(gossip.holdings()[0].value));
        QCOMPARE(gossip.sumOf(gossip.holdings()), 32.0);
    }
};

QTEST_APPLESS_MAIN(TestGossipByHand)

}  // namespace test_gossip_by_hand

#include "test_gossip_by_hand.moc"
