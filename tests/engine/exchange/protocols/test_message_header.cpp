// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/global_average.h"
#include "engine/exchange/protocols/common/pair_exchange.h"
#include "engine/remote/session/model_codec.h"
#include "tests/support/protocol_rig.h"

#include <QTest>

#include <cmath>

namespace test_message_header {

using namespace gossip;
using namespace gossip::test;

namespace {

using Chunk = GlobalAverage::ChunkHeader;
using State = GlobalAverage::StateHeader;
using Pair = PairExchange::Header;

/// Returns what a worker of \p protocol reads of \p header, both from another PC and from a checkpoint.
std::vector<MessageHeader> readBack(const std::string& protocol, const MessageHeader& header)
{
    const Scenario scenario = scenarioOf(protocol, {}, Workload::averaging, 1);
    ArrayPool arrays(std::size_t(scenario.dimension));
    RoutedMessage message;
    message.content = MessageContent::headerOnly;
    message.header = header;

    std::vector<MessageHeader> read;
    const remote::ModelCodec codec(scenario, std::size_t(scenario.dimension));
    if (const auto received = codec.decodeMessage(codec.encodeHeader(message), nullptr, arrays)) {
        read.push_back(received->header);
    }
    Archive out = Archive::forSaving();
    out.setHeaderTypes(headerTypesOf(scenario.protocol));
    out(message);
    const std::string bytes = out.finish();
    Archive in = Archive::forLoading(bytes);
    in.setReplicaCount(kWorkers);
    in.setHeaderTypes(headerTypesOf(scenario.protocol));
    RoutedMessage loaded;
    in(loaded);
    if (in.end()) {
        read.push_back(loaded.header);
    }
    return read;
}

}  // namespace

/// Tests the typed headers of messages.
class TestMessageHeader : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aHeaderKeepsItsTypeAndValues()
    {
        const std::vector<MessageHeader> read = readBack("allreduce", State{7, 3});
        QCOMPARE(read.size(), 2U);
        for (const MessageHeader& header : read) {
            QVERIFY(header.is<State>());
            QVERIFY(header.as<State>().round == 7);
            QVERIFY(header.as<State>().phase == 3);
            QVERIFY(!header.is<Chunk>());
            QVERIFY(header.as<Chunk>().round == 0);
        }
        QVERIFY(readBack("allreduce", {}).at(1).type() == nullptr);
    }

    void aHeaderOutsideItsBoundsIsRefused()
    {
        QCOMPARE(readBack("allreduce", Chunk{Collective::direct, 1, 0, 0.5F}).size(), 2U);
        for (const Chunk& chunk : {Chunk{.collective = Collective::fastest}, Chunk{.collective = Collective(4)},
                                   Chunk{.learningRate = -1.0F}, Chunk{.learningRate = NAN}}) {
            QVERIFY(readBack("allreduce", chunk).empty());
        }
        QVERIFY(readBack("ad-psgd", Pair{PairExchange::Kind(4)}).empty());
    }

    void theStructDecidesWhatAMergeKeeps()
    {
        MessageHeader answers = Pair{PairExchange::Kind::answer, 5};
        for (const std::uint32_t round : {9U, 2U}) {
            answers.merge(Pair{PairExchange::Kind::answer, round});
        }
        QCOMPARE(answers.as<Pair>().round, 9U);
        MessageHeader state = State{5};
        state.merge(State{9});
        QCOMPARE(state.as<State>().round, 5U);
    }
};

QTEST_GUILESS_MAIN(TestMessageHeader)

}  // namespace test_message_header

#include "test_message_header.moc"
