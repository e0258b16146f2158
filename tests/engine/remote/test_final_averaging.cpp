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

/// Hosts whose models are single numbers, joined by a network in which any host can be cut off.
class Hosts {
public:
    struct Part {
        Contribution contribution;
        float value = 0.0F;
    };

    explicit Hosts(const std::vector<Part>& parts)
    {
        for (const Part& part : parts) {
            Host& host = m_hosts.emplace_back(*this, int(m_hosts.size()));
            host.averaging.setOwnContribution(part.contribution, FlatArray(1, part.value));
        }
    }

    void rounds(int count)
    {
        for (; count > 0; --count) {
            for (Host& host : m_hosts) {
                std::vector<FinalAveraging::Peer> peers;
                for (const Host& other : m_hosts) {
                    if (&other != &host && !cutOff.contains(host.index) && !cutOff.contains(other.index)) {
                        peers.push_back({ProcessId(other.index + 1), other.index, other.averaging.status()});
                    }
                }
                if (!asleep.contains(host.index)) {
                    host.averaging.advance(peers, false);
                }
            }
        }
    }
    [[nodiscard]] FinalAveraging& at(int host) { return m_hosts[std::size_t(host)].averaging; }
    /// Returns the common model of a host and the bit mask of its contributors.
    [[nodiscard]] std::pair<float, int> resultOf(int host)
    {
        return {at(host).model().value_or(FlatArray(1, -1.0F)).front(),
                int(at(host).status().contributors.value_or(0))};
    }

    std::set<int> cutOff;
    std::set<int> asleep;  ///< Hosts that are connected and receive, but send nothing.
    const ModelCodec codec{oneNumber(), nullptr};

private:
    struct Host : transport::Wire {
        Host(Hosts& owner, int number) : all(owner), index(number) {}
        void send(ProcessId to, transport::Lane, transport::WireMessage message) override
        {
            const Payload payload = decodeEnvelope(message.header)->payload;
            FinalAveraging& receiver = all.at(int(to) - 1);
            const auto* contribution = std::get_if<Contribution>(&payload);
            QVERIFY(!(contribution ? receiver.handleMessage(index, *contribution, message.body)
                                   : receiver.handleMessage(index, std::get<CommonModel>(payload), message.body)));
        }
        void wake() override {}

        Hosts& all;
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

    std::deque<Host> m_hosts;
};

const std::vector<Hosts::Part> kThreeParts{{{1}, 8.0F}, {{1}, 2.0F}, {{2}, 5.0F}};

}  // namespace

/// Tests that the PCs agree on the final model, whichever of them is absent.
class TestFinalAveraging : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyWorkerCountsTheSame()
    {
        Hosts hosts(kThreeParts);
        hosts.rounds(5);
        for (int host = 0; host < 3; ++host) {
            QCOMPARE(hosts.resultOf(host), std::pair(5.0F, 0b111));
        }
    }

    void theServersModelIsTheResult()
    {
        Hosts hosts({{{1}, 8.0F}, {{1, true}, 2.0F}, {{2}, 5.0F}});
        hosts.rounds(5);
        QCOMPARE(hosts.resultOf(2), std::pair(2.0F, 0b111));
    }

    void anotherHostTakesOverFromACollectorThatDies()
    {
        Hosts hosts(kThreeParts);
        hosts.asleep = {0};
        hosts.rounds(5);
        QVERIFY(!hosts.at(1).isFinished());
        hosts.cutOff = {0};
        hosts.rounds(5);
        QCOMPARE(hosts.resultOf(1), std::pair(4.0F, 0b110));
        QCOMPARE(hosts.resultOf(2), hosts.resultOf(1));
    }

    void aHostThatReturnsLateGetsTheOthersModel()
    {
        Hosts hosts(kThreeParts);
        hosts.asleep = hosts.cutOff = {0};
        hosts.rounds(5);
        hosts.asleep = hosts.cutOff = {};
        hosts.rounds(5);
        QCOMPARE(hosts.resultOf(0), std::pair(4.0F, 0b110));
    }

    void theModelOfAHostThatEndedAloneIsNotAdopted()
    {
        Hosts hosts(kThreeParts);
        hosts.at(0).finishAlone();
        hosts.rounds(5);
        QCOMPARE(hosts.resultOf(0), std::pair(8.0F, 0b001));
        QCOMPARE(hosts.resultOf(2), std::pair(4.0F, 0b110));
    }

    void aHostWithoutAUsableModelStillGetsTheResult()
    {
        Hosts hosts({{{0}, 8.0F}, {{1}, std::numeric_limits<float>::infinity()}, {{2}, 5.0F}});
        hosts.rounds(5);
        QCOMPARE(hosts.resultOf(0), std::pair(5.0F, 0b100));
        QCOMPARE(hosts.resultOf(1), hosts.resultOf(0));
    }

    void malformedAndUnsolicitedModelsChangeNothing()
    {
        Hosts hosts(kThreeParts);
        const MessageBody poison = hosts.codec.encodeModel(FlatArray(1, std::numeric_limits<float>::quiet_NaN()));
        QCOMPARE(hosts.at(0).handleMessage(1, Contribution{1}, poison), kMalformed);
        QVERIFY(!hosts.at(2).handleMessage(1, CommonModel{0b111}, hosts.codec.encodeModel(FlatArray(1, 99.0F))));
        hosts.rounds(5);
        QCOMPARE(hosts.resultOf(2), std::pair(6.0F, 0b101));
    }
};

QTEST_GUILESS_MAIN(TestFinalAveraging)

}  // namespace test_final_averaging

#include "test_final_averaging.moc"
