// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "tests/support/pc_rig.h"

#include <filesystem>

namespace test_joining {

using namespace gossip;
using namespace gossip::test;
using namespace gossip::transport;

namespace {

/// A leader's door, without sockets.
struct Door {
    Door() { membership.add("A", membership.ownKey()); }

    std::optional<JoinRefusal> knock(std::uint32_t told, const std::string& ip = "10.0.0.2", double nowS = 1.0,
                                     const std::string& name = "B")
    {
        const std::string frame = encodeFrame(KeepAlive{.process = 1, .join = JoinRequest{told, name}});
        return invitation.admit(frame, randomBytes(kKeyBytes), ip, membership, nowS);
    }

    NodeMembership membership = NodeMembership::create();
    Invitation invitation{membership.ownKey(), 0.0};
    const std::uint32_t token = invitation.code().token;
};

std::string withOtherDigit(std::string code, std::size_t place)
{
    code[place] = code[place] == '7' ? '8' : '7';
    return code;
}

bool says(const LocalizedText& text, const char* words)
{
    return text.str().find(words) != std::string::npos;
}

}  // namespace

/// Tests the code, the leader's decision on it, and what happens to PCs that are not members.
class TestJoining : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCodeIsReadHoweverItIsTyped()
    {
        for (const char* typed :
             {"K7QM-3XWP-9TDA-01HF", "k7qm 3xwp 9tda oLhf", "Ｋ７ＱＭー３ＸＷＰー９ＴＤＡー０１ＨＦ"}) {
            QCOMPARE(JoinCode::parse(typed)->text(), "K7QM-3XWP-9TDA-01HF");
        }
        QCOMPARE(JoinCode::parse("ZZZZ-ZZZZ-ZZZZ-ZZZZ")->token, (1U << 20U) - 1);
        for (const char* wrong :
             {"", "K7QM-3XWP-9TDA", "K7QM-3XWP-9TDA-01HF0", "K7QM-3XWP-9TDA-01HU", "K7QM-3XWP-9TDA-01H?"}) {
            QVERIFY2(!JoinCode::parse(wrong), wrong);
        }
    }

    void everyCodeHasItsOwnSaltAndPinsTheKey()
    {
        const Door door;
        const Invitation next(door.membership.ownKey(), 0.0);
        QVERIFY(next.salt() != door.invitation.salt());
        QVERIFY(next.code().fingerprint != door.invitation.code().fingerprint);
        QCOMPARE(fingerprintOf(door.membership.ownKey(), next.salt()), next.code().fingerprint);
        QVERIFY(fingerprintOf(randomBytes(kKeyBytes), next.salt()) != next.code().fingerprint);
    }

    void aCodeEndsAfterFifteenMinutes()
    {
        Door door;
        QVERIFY(!door.knock(door.token, "10.0.0.2", 899.0));
        QVERIFY(door.invitation.whyExpired(899.0).text.empty());
        QVERIFY(door.knock(door.token, "10.0.0.3", 900.0) == JoinRefusal::codeExpired);
        QVERIFY(says(door.invitation.whyExpired(900.0), "15 minutes"));
        QCOMPARE(door.membership.members.size(), 2U);
    }

    void guessingBlocksTheAddressAndThenEndsTheCode()
    {
        Door door;
        for (std::uint32_t guess = 1; guess <= 20; ++guess) {
            const std::string ip = "10.0.1." + std::to_string((guess - 1) / 5);
            QVERIFY(door.invitation.isOpen(1.0));
            QVERIFY(door.knock(door.token ^ guess, ip) == JoinRefusal::wrongCode);
            if (guess % 5 == 0 && guess < 20) {
                QVERIFY(door.knock(door.token, ip) == JoinRefusal::addressBlocked);
            }
        }
        QVERIFY(door.knock(door.token) == JoinRefusal::codeExpired);
        QVERIFY(says(door.invitation.whyExpired(1.0), "20 times"));
        QCOMPARE(door.membership.members.size(), 1U);
    }

    void namesAreUniqueAndHarmless()
    {
        Door door;
        for (const std::string& name : std::vector<std::string>{"a", "Ａ", "../A\x1b[2J", "\xff", "大阪", "A\u200b",
                                                                std::string(99, 'x'), std::string(99, 'x')}) {
            QVERIFY(!door.knock(door.token, "10.0.0.2", 1.0, name));
        }
        QStringList names;
        for (const Member& member : door.membership.members) {
            names << QString::fromStdString(member.name);
        }
        QCOMPARE(names, (QStringList{"A", "a-2", "Ａ-3", "---A-[2J", "PC", "大阪", "A-", QString(32, 'x'),
                                     QString(28, 'x') + "-2"}));
        while (!door.knock(door.token)) {}
        QVERIFY(door.knock(door.token) == JoinRefusal::full);
        QVERIFY(isValidMemberList(door.membership.members));
    }

    void broadcastsAreFewAtFirstAndThenAtMostTwoAMinute()
    {
        BroadcastSchedule schedule;
        std::vector<double> timesS;
        for (double nowS = 100.0; nowS < 700.0; nowS += 0.25) {
            if (schedule.takeTurn(nowS)) {
                timesS.push_back(nowS - 100.0);
            }
        }
        QCOMPARE(std::ranges::count_if(timesS, [](double timeS) { return timeS < 10.0; }), 4);
        QVERIFY(timesS.size() > 20);
        for (std::size_t i = 5; i < timesS.size(); ++i) {
            QVERIFY(timesS[i] - timesS[i - 2] > 60.0);
        }
    }

    void aPcJoinsByCodeAndReturnsWithoutOne()
    {
        PcRig rig;
        const Node& leader = rig.lead("A");
        rig.join("B");
        QVERIFY(rig.join("C").status().isConnected);
        QVERIFY(rig.untilConnected(leader, 3));
        rig.nodes.erase("B");
        QVERIFY(rig.untilConnected(leader, 2));
        QVERIFY(says(leader.status().nodes[1].detailText(), "Gossip Lab is open on B"));
        rig.nodes["B"] = std::move(*Node::join(rig.optionsOf("B"), ""));
        QVERIFY(rig.untilConnected(leader, 3));
        rig.join("C");  // Typing the code again does not make it a second PC.
        QCOMPARE(rememberedNodes(rig.optionsOf("A").folder)->names, (std::vector<std::string>{"A", "B", "C"}));
        QVERIFY(!Node::join(rig.optionsOf("B"), ""));  // The folder is in use.
        QVERIFY(!Node::join(rig.optionsOf("D"), ""));
#ifdef __linux__  // Windows has access lists instead, which tests/app/test_wine.sh checks.
        using std::filesystem::perms;
        for (const char* name : {"A", "B"}) {
            const auto file = std::filesystem::status(NodeMembership::pathIn(rig.optionsOf(name).folder));
            QVERIFY(file.permissions() == (perms::owner_read | perms::owner_write));
        }
#endif
    }

    void aWrongTokenIsRefusedAndCostsNoMembership()
    {
        PcRig rig;
        const Node& leader = rig.lead("A");
        QVERIFY(says(rig.join("B", withOtherDigit(rig.code, 18)).status().problem, "last four characters"));
        QCOMPARE(leader.status().nodes.size(), 1U);
        QVERIFY(!rememberedNodes(rig.optionsOf("B").folder));
        QVERIFY(rig.join("B").status().isConnected);
    }

    void aFalseLeaderGetsNoToken()
    {
        PcRig rig;
        const Insider& impostor = rig.leadAsInsider("A");
        const Door real;
        const NodeStatus status = rig.join("B", real.invitation.code().text()).status();
        QVERIFY(!status.isConnected);
        QVERIFY(says(status.problem, "shows another code"));
        QVERIFY(impostor.board.mesh().refused.empty());  // It has not even been connected to.
        QCOMPARE(impostor.board.mesh().members().size(), 1U);
    }

    void repeatingTheLeadersAnswerGetsNoTokenEither()
    {
        PcRig rig;
        const Door real;
        zmq::context_t context = makeZmqContext();
        Socket impostor(context, zmq::socket_type::router);
        impostor.configureForNetwork();
        impostor.set(zmq::sockopt::curve_server, 1);
        impostor.set(zmq::sockopt::curve_secretkey, NodeMembership::create().secret);
        QVERIFY(impostor.bind("tcp://127.0.0.1:*"));
        const int port = std::stoi(portOf(impostor.lastEndpoint()));
        const Responder responder(port);
        const auto node = std::move(*Node::join(rig.optionsOf("B"), real.invitation.code().text(), loopback(port)));
        int failedHandshakes = 0;
        QVERIFY(rig.until([&] {
            responder.answer({real.membership.ownKey(), real.invitation.salt()});
            failedHandshakes +=
                impostor.nextEvent().value_or(Socket::Event()).kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL;
            return failedHandshakes == 2;
        }));
        QVERIFY(impostor.receive().empty());
        QVERIFY(!node->status().isConnected);
    }

    void aRemovedPcLosesEveryConnectionAndTheCodeEnds()
    {
        PcRig rig;
        const Node& leader = rig.lead("A");
        const Node& removed = rig.join("B");
        const Insider& witness = rig.joinAsInsider("C");
        QVERIFY(rig.until([&] { return witness.connected() == 2; }));
        QVERIFY(!removeNode("A", rig.optionsOf("A").folder));
        QVERIFY(!removeNode("C", rig.optionsOf("B").folder));
        QVERIFY(removeNode("B", rig.optionsOf("A").folder));
        QVERIFY(rig.until([&] { return removed.status().needsCode && witness.connected() == 1; }));
        QVERIFY(says(removed.status().problem, "A has removed this PC"));
        QVERIFY(rig.until([&] { return says(leader.status().whyCodeExpired, "a PC was removed"); }));
        QVERIFY(says(rig.join("B").status().problem, "This code has expired"));
    }

    void aRemovedPcThatKeepsDialingIsNotLetInByAMember()
    {
        PcRig rig;
        rig.lead("A");
        const int port = rig.join("B").status().port;
        rig.join("C");
        QVERIFY(rig.until([&] { return NodeMembership::read(rig.optionsOf("C").folder)->members.size() == 3; }));
        // B must have heard of C, or its two PCs below would not show that it has heard of the removal.
        QVERIFY(rig.until([&] { return rig.nodes["B"]->status().nodes.size() == 3; }));
        NodeMembership stolen = *NodeMembership::read(rig.optionsOf("C").folder);
        QVERIFY(removeNode("C", rig.optionsOf("A").folder));
        rig.nodes.erase("C");
        QVERIFY(rig.until([&] { return rig.nodes["B"]->status().nodes.size() == 2; }));
        std::swap(stolen.members[0], stolen.members[1]);  // So it dials B instead of the leader.
        stolen.leaderAddress = loopback(port);
        const Insider& rogue = rig.insiders.emplace_back(MeshOptions{.folder = {}, .membership = stolen, .port = 0});
        QVERIFY(rig.until([&] { return rig.hasAudited("B", {"127.0.0.1", "connection", "not-a-member"}); }));
        QCOMPARE(rogue.connected(), 0U);
    }

    void aStrangerMaySendOneSmallFrame()
    {
        PcRig rig;
        EncryptedMesh& leader = rig.leadAsInsider("A").board.mesh();
        const std::uint32_t token = leader.invitation.code().token;
        const auto greeting = [](std::uint32_t told, std::size_t nameBytes) {
            return encodeFrame(KeepAlive{.process = 1, .join = JoinRequest{told, std::string(nameBytes, 'x')}});
        };
        for (const std::string& first : {greeting(token ^ 1U, 1), greeting(token, 600), std::string("garbage")}) {
            const NodeMembership stranger = NodeMembership::create();
            zmq::context_t context = makeZmqContext();
            Socket socket(context, zmq::socket_type::dealer);
            socket.configureForNetwork();
            socket.set(zmq::sockopt::reconnect_ivl, -1);
            socket.set(zmq::sockopt::curve_serverkey, leader.ownKey());
            socket.set(zmq::sockopt::curve_publickey, stranger.ownKey());
            socket.set(zmq::sockopt::curve_secretkey, stranger.secret);
            socket.connect("tcp://" + rig.address);
            socket.send({}, first);
            socket.send({}, greeting(token, 1));
            QVERIFY(rig.until([&] {
                (void)socket.receive();
                return socket.nextEvent().value_or(Socket::Event()).kind == ZMQ_EVENT_DISCONNECTED;
            }));
            QCOMPARE(leader.members().size(), 1U);
        }
    }

    void aCopyOfAPcIsToldToTakeAnotherName()
    {
        PcRig rig;
        const Node& leader = rig.lead("A");
        const Node& original = rig.join("B");
        QVERIFY(rig.untilConnected(leader, 2));
        std::filesystem::create_directory(rig.optionsOf("copy").folder);
        std::filesystem::copy(NodeMembership::pathIn(rig.optionsOf("B").folder), rig.optionsOf("copy").folder);
        rig.nodes["copy"] = std::move(*Node::join(rig.optionsOf("copy"), ""));
        QVERIFY(rig.until([&] { return says(rig.nodes["copy"]->status().problem, "Another PC is connected as B"); }));
        QVERIFY(original.status().isConnected);
        QCOMPARE(rig.join("copy").status().self, "copy");
        QVERIFY(rig.untilConnected(leader, 3));
    }

    void anotherVersionIsRecognized()
    {
        QVERIFY(isOfOtherVersion("gossiplab 8.23 \x1b["));
        QVERIFY(!isOfOtherVersion(encodeFrame(KeepAlive())));
        QVERIFY(!isOfOtherVersion("garbage"));
    }
};

QTEST_GUILESS_MAIN(TestJoining)

}  // namespace test_joining

#include "test_joining.moc"
