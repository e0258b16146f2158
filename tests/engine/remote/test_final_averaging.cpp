// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/final_averaging.h"

#include <QTest>

#include <deque>
#include <limits>
#include <set>

namespace test_final_averaging {

using namespace gossip;
using namespace gossip::remote;

namespace {

/// Nodes whose models are single numbers, joined by a network in which any node can be cut off.
class Nodes {
public:
    struct Part {
        Contribution contribution;
        float value = 0.0F;
    };

    explicit Nodes(const std::vector<Part>& parts)
    {
        for (const Part& part : parts) {
            TestNode& node = m_nodes.emplace_back(*this, int(m_nodes.size()));
            node.averaging.setOwnContribution(part.contribution, FlatArray(1, part.value));
        }
    }

    void rounds(int count)
    {
        for (; count > 0; --count) {
            for (TestNode& node : m_nodes) {
                std::vector<FinalAveraging::Peer> peers;
                for (const TestNode& other : m_nodes) {
                    if (&other != &node && !cutOff.contains(node.index) && !cutOff.contains(other.index)) {
                        peers.push_back({ProcessId(other.index + 1), other.index, other.averaging.status()});
                    }
                }
                if (!asleep.contains(node.index)) {
                    node.averaging.advance(peers, false);
                }
            }
        }
    }
    [[nodiscard]] FinalAveraging& at(int rank) { return m_nodes[std::size_t(rank)].averaging; }
    /// Returns the common model of a node and the bit mask of its contributors.
    [[nodiscard]] std::pair<float, int> resultOf(int rank)
    {
        return {at(rank).model().value_or(FlatArray(1, -1.0F)).front(),
                int(at(rank).status().contributors.value_or(0))};
    }

    std::set<int> cutOff;
    std::set<int> asleep;  ///< Nodes that are connected and receive, but send nothing.
    const ModelCodec codec{oneNumber(), 1};

private:
    struct TestNode : transport::Wire {
        TestNode(Nodes& owner, int number) : all(owner), index(number) {}
        void send(ProcessId to, transport::Lane, transport::WireMessage message) override
        {
            const Payload payload = decodeEnvelope(message.header)->payload;
            FinalAveraging& receiver = all.at(int(to) - 1);
            const auto* contribution = std::get_if<Contribution>(&payload);
            QVERIFY(!(contribution ? receiver.handleMessage(index, *contribution, message.body)
                                   : receiver.handleMessage(index, std::get<CommonModel>(payload), message.body)));
        }
        void wake() override {}

        Nodes& all;
        const int index;
        MessageSender sender{*this};
        FinalAveraging averaging{sender, all.codec, index};
    };

    static Scenario oneNumber()
    {
        Scenario scenario;
        scenario.dimension = 1;
        return scenario;
    }

    std::deque<TestNode> m_nodes;
};

const std::vector<Nodes::Part> kThreeParts{{{1}, 8.0F}, {{1}, 2.0F}, {{2}, 5.0F}};

}  // namespace

/// Tests that the PCs agree on the final model, whichever of them is absent.
class TestFinalAveraging : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyWorkerCountsTheSame()
    {
        Nodes nodes(kThreeParts);
        nodes.rounds(5);
        for (int rank = 0; rank < 3; ++rank) {
            QCOMPARE(nodes.resultOf(rank), std::pair(5.0F, 0b111));
        }
    }

    void theServersModelIsTheResult()
    {
        Nodes nodes({{{1}, 8.0F}, {{1, true}, 2.0F}, {{2}, 5.0F}});
        nodes.rounds(5);
        QCOMPARE(nodes.resultOf(2), std::pair(2.0F, 0b111));
    }

    void anotherNodeTakesOverFromACollectorThatDies()
    {
        Nodes nodes(kThreeParts);
        nodes.asleep = {0};
        nodes.rounds(5);
        QVERIFY(!nodes.at(1).isFinished());
        nodes.cutOff = {0};
        nodes.rounds(5);
        QCOMPARE(nodes.resultOf(1), std::pair(4.0F, 0b110));
        QCOMPARE(nodes.resultOf(2), nodes.resultOf(1));
    }

    void aNodeThatReturnsLateGetsTheOthersModel()
    {
        Nodes nodes(kThreeParts);
        nodes.asleep = nodes.cutOff = {0};
        nodes.rounds(5);
        nodes.asleep = nodes.cutOff = {};
        nodes.rounds(5);
        QCOMPARE(nodes.resultOf(0), std::pair(4.0F, 0b110));
    }

    void theModelOfANodeThatEndedAloneIsNotAdopted()
    {
        Nodes nodes(kThreeParts);
        nodes.at(0).finishLocally();
        nodes.rounds(5);
        QCOMPARE(nodes.resultOf(0), std::pair(8.0F, 0b001));
        QCOMPARE(nodes.resultOf(2), std::pair(4.0F, 0b110));
    }

    void aNodeWithoutAUsableModelStillGetsTheResult()
    {
        Nodes nodes({{{0}, 8.0F}, {{1}, std::numeric_limits<float>::infinity()}, {{2}, 5.0F}});
        nodes.rounds(5);
        QCOMPARE(nodes.resultOf(0), std::pair(5.0F, 0b100));
        QCOMPARE(nodes.resultOf(1), nodes.resultOf(0));
    }

    void malformedAndUnsolicitedModelsChangeNothing()
    {
        Nodes nodes(kThreeParts);
        const MessageBody poison = nodes.codec.encodeValues(FlatArray(1, std::numeric_limits<float>::quiet_NaN()));
        QCOMPARE(nodes.at(0).handleMessage(1, Contribution{1}, poison), kMalformed);
        QVERIFY(!nodes.at(2).handleMessage(1, CommonModel{0b111}, nodes.codec.encodeValues(FlatArray(1, 99.0F))));
        nodes.rounds(5);
        QCOMPARE(nodes.resultOf(2), std::pair(6.0F, 0b101));
    }
};

QTEST_GUILESS_MAIN(TestFinalAveraging)

}  // namespace test_final_averaging

#include "test_final_averaging.moc"
