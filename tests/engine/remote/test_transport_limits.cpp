// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "engine/remote/transport/address.h"
#include "engine/remote/transport/encrypted_mesh.h"

#include <QTemporaryDir>
#include <QTest>

#include <zmq.hpp>

#include <list>

namespace test_transport_limits {

using namespace gossip;
using namespace gossip::transport;

namespace {

constexpr std::size_t kMiB = std::size_t{1} << 20U;

/// The leader A, an honest member, and the member B, which uses its valid key on bare sockets.
struct Rig {
    Rig()
    {
        NodeMembership leader = NodeMembership::create();
        NodeMembership other = NodeMembership::create();
        leader.members = {{"A", leader.ownKey()}, {"B", b.ownKey()}, {"honest", other.ownKey()}};
        node = std::move(*EncryptedMesh::open({.folder = folder, .membership = leader, .port = 0}));
        honest = std::move(*EncryptedMesh::open(
            {.folder = folder, .membership = {other.secret, leader.members, address(), true}, .port = 0}));
    }
    [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(node->port()); }

    /// Opens a connection as B, which never reads.
    Socket& connect(const std::string& routingId = {})
    {
        Socket& socket = sockets.emplace_back(context, zmq::socket_type::dealer);
        socket.configureForNetwork();
        socket.set(zmq::sockopt::rcvhwm, 2);
        socket.set(zmq::sockopt::sndhwm, 0);
        socket.set(zmq::sockopt::reconnect_ivl, -1);
        socket.set(zmq::sockopt::routing_id, routingId);
        socket.set(zmq::sockopt::curve_serverkey, node->ownKey());
        socket.set(zmq::sockopt::curve_publickey, b.ownKey());
        socket.set(zmq::sockopt::curve_secretkey, b.secret);
        socket.connect("tcp://" + address());
        return socket;
    }
    Connection greet(Lane lane = Lane::control, ProcessId nonce = randomId())
    {
        Connection connection(connect(), {});
        connection.send(KeepAlive{nonce, lane, 0});
        return connection;
    }
    bool until(const std::function<bool()>& isDone)
    {
        for (const double endS = steadyS() + 60.0; steadyS() < endS;) {
            node->silentS = honest->silentS = 60.0;  // Only the limits are to close connections.
            received += node->receive(0.002).size();
            honest->receive(0.0);
            if (isDone()) {
                return true;
            }
        }
        return false;
    }
    bool untilRefused(const char* reason)
    {
        return until([&] { return node->refused[reason] > 0; });
    }
    /// ZeroMQ may abort if a socket is closed in the middle of sending a multipart message, so the attacker waits.
    bool untilDisconnected(Socket& attacker)
    {
        return until([&] {
            (void)attacker.receive();
            return attacker.nextEvent().value_or(Socket::Event()).kind == ZMQ_EVENT_DISCONNECTED;
        });
    }
    bool servesTheHonestPeer()
    {
        const std::size_t before = received;
        return until([&] {
            honest->send(node->process(), Lane::bulk, {"hello"});
            return received > before;
        });
    }

    const QTemporaryDir temporary;
    const std::string folder = temporary.filePath("missing").toStdString();  ///< So the meshes save nothing.
    std::unique_ptr<EncryptedMesh> node;
    std::unique_ptr<EncryptedMesh> honest;
    const NodeMembership b = NodeMembership::create();
    zmq::context_t context = makeZmqContext();
    std::list<Socket> sockets;
    std::size_t received = 0;
};

bool isUnderWine()
{
    return qEnvironmentVariableIsSet("WINECONFIGDIR");
}

}  // namespace

/// Tests addresses, and that no member can make the transport hold more than a fixed amount of memory.
class TestTransportLimits : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void addressesHaveOneSpelling()
    {
        for (const auto& [text, expected] : {std::pair("fd77:1::2", "[fd77:1::2]:47800"),
                                             {"[FD77:1:0::2]", "[fd77:1::2]:47800"},
                                             {"[fd77:1::2]:9", "[fd77:1::2]:9"},
                                             {"[fe80::1%eth0]:9", "[fe80::1%eth0]:9"},
                                             {"::ffff:10.0.0.1", "10.0.0.1:47800"},
                                             {"10.0.0.1:09", "10.0.0.1:9"},
                                             {"plant-a.example", "plant-a.example:47800"}}) {
            QCOMPARE(*normalizeAddress(text), expected);
        }
        for (const char* text : {"", "[", "]", "[]", "[]:1", "[a]:1", "[::1]:", "[::1]9", "[::1]:0", "::1:47800",
                                 "fd::1::2", "fd77::1%eth0", "fe80::1%", "fe80::1%a;b", "*:1"}) {
            QVERIFY2(!normalizeAddress(text), text);
        }
    }

    void passedAddressesAreTranslated()
    {
        QCOMPARE(translatePassedAddress("[fd77::2]:9", "10.0.0.1"), "[fd77::2]:9");
        QCOMPARE(translatePassedAddress("127.0.0.1:9", "fd77::1"), "[fd77::1]:9");
        QCOMPARE(translatePassedAddress("[::1]:9", "10.0.0.1"), "10.0.0.1:9");
        QCOMPARE(translatePassedAddress("[fe80::2%theirs]:9", "fe80::1%ours"), "[fe80::2%ours]:9");
        QCOMPARE(translatePassedAddress("[fe80::2%theirs]:9", "10.0.0.1"), "");
        QCOMPARE(translatePassedAddress("slow-to-look-up.example:9", "10.0.0.1"), "");
    }

    /// An error of one byte per frame would close an honest connection after some days, or let a limit grow.
    void wireBytesAreWhatTheSystemCounts()
    {
        if (isUnderWine()) {
            QSKIP("Wine does not count the bytes of a connection.");
        }
        Rig rig;
        Socket server(rig.context, zmq::socket_type::dealer);
        server.set(zmq::sockopt::curve_server, 1);
        server.set(zmq::sockopt::curve_secretkey, rig.b.secret);
        QVERIFY(server.bind("tcp://127.0.0.1:*"));
        Socket client(rig.context, zmq::socket_type::dealer);
        client.set(zmq::sockopt::curve_serverkey, rig.b.ownKey());
        client.set(zmq::sockopt::curve_publickey, rig.b.ownKey());
        client.set(zmq::sockopt::curve_secretkey, rig.b.secret);
        QVERIFY(client.connect(server.lastEndpoint()));
        std::uint64_t before = 0;
        for (const std::size_t size : {1, 0, 1, 221, 222, 223, 255, 256, 65536}) {
            QVERIFY(client.send({}, std::string(size, 'x')));
            std::vector<zmq::message_t> frames;
            QVERIFY(rig.until([&] { return !(frames = server.receive()).empty(); }));
            const std::uint64_t read = platform::TcpConnection(descriptorOf(frames.back())).bytesRead();
            QVERIFY(before == 0 ? read > 0 : read - before == wireBytesOf(frames.back()));
            before = read;
        }
    }

    void aReconnectionReplacesAConnectionThatStillSeemsOpen()
    {
        constexpr ProcessId kPeer = 7;
        NodeMembership membership = NodeMembership::create();
        const std::string key = NodeMembership::create().ownKey();
        membership.members = {{"A", membership.ownKey()}, {"B", key}};
        zmq::context_t context = makeZmqContext();
        Socket unconnected(context, zmq::socket_type::dealer);
        const double silentS = 60.0;
        ConnectionTable table(membership, silentS);
        const auto openAt = [&](double openedS) {
            Connection& connection = table.add(unconnected, std::to_string(openedS), key);
            connection.peer = KeepAlive{kPeer, Lane::bulk, 0};
            connection.openedS = openedS;
            return &connection;
        };
        const Connection* stale = openAt(0.0);
        const Connection* renewed = openAt(5.0);
        const Connection* slower = openAt(5.1);
        table.send(kPeer, Lane::bulk, {"model"});
        // The socket cannot send, so the connection that was chosen breaks.
        QVERIFY(renewed->isBroken);
        QVERIFY(!stale->isBroken);
        QVERIFY(!slower->isBroken);
    }

    /// The member hears of its connection only after ZeroMQ has closed it and the system has reused the descriptor.
    void aRefusedConnectionDoesNotEndAnother()
    {
        Rig rig;
        Socket refuser(rig.context, zmq::socket_type::router);  // It lacks encryption, so every handshake fails.
        refuser.configureForNetwork();
        QVERIFY(refuser.bind("tcp://127.0.0.1:*"));
        const std::string address = refuser.lastEndpoint().substr(std::string_view("tcp://").size());
        const std::vector<Member> members = {{"A", NodeMembership::create().ownKey()}, {"B", rig.b.ownKey()}};
        const std::unique_ptr<EncryptedMesh> member = std::move(*EncryptedMesh::open(
            {.folder = rig.folder, .membership = {rig.b.secret, members, address, true}, .port = 0}));
        const auto hasEvent = [&refuser](int kind) {
            return refuser.nextEvent().value_or(Socket::Event()).kind == kind;
        };
        const auto hasDialed = [&] {
            member->receive(0.0);
            Socket::waitFor({&refuser}, 0.1);
            return hasEvent(ZMQ_EVENT_ACCEPTED);
        };

        Socket server(rig.context, zmq::socket_type::dealer);
        QVERIFY(server.bind("tcp://127.0.0.1:*"));
        for (int i = 0; i < 8; ++i) {
            rig.sockets.emplace_back(rig.context, zmq::socket_type::dealer).set(zmq::sockopt::reconnect_ivl, -1);
        }
        const auto reachesServer = [&](Socket& bystander) {
            return bystander.send({}, "hello") && rig.until([&] { return !server.receive().empty(); });
        };

        QVERIFY(rig.until([&] { return hasEvent(ZMQ_EVENT_LISTENING); }));
        QVERIFY(rig.until(hasDialed));
        QVERIFY(rig.until([&] { return hasEvent(ZMQ_EVENT_DISCONNECTED); }));
        for (Socket& bystander : rig.sockets) {
            QVERIFY(bystander.connect(server.lastEndpoint()));
            QVERIFY(reachesServer(bystander));
        }
        QVERIFY(rig.until(hasDialed));
        for (Socket& bystander : rig.sockets) {
            QVERIFY(reachesServer(bystander));
        }
    }

    void largeModelsAndHeadersPass()
    {
        Rig rig;
        rig.node->maxBodyBytes = 40 * kMiB;
        QVERIFY(
            rig.until([&] { return !rig.honest->connectedPeers().empty() && !rig.node->connectedPeers().empty(); }));
        const auto model = std::make_shared<const std::string>(rig.node->maxBodyBytes, 'x');
        for (int i = 0; i < 2; ++i) {
            rig.honest->send(rig.node->process(), Lane::bulk, {std::string(3 * kMiB, 'h'), model});
        }
        QVERIFY(rig.until([&] { return rig.received == 2; }));
        QCOMPARE(rig.node->refused["oversized"] + rig.honest->refused["not-reading"], 0U);
    }

    void aShortMultipartMessageIsMalformed()
    {
        Rig rig;
        Connection(rig.connect(), {}).send(KeepAlive{1});
        rig.sockets.back().send(std::vector<std::string>(20, "part"));
        QVERIFY(rig.untilRefused("malformed"));
    }

    /// If the message had been buffered to its end, it would count as malformed instead.
    void aLongMultipartMessageIsCutOff()
    {
        if (isUnderWine()) {
            QSKIP("Wine does not count the bytes of a connection.");
        }
        for (const bool greets : {false, true}) {
            Rig rig;
            if (greets) {
                rig.greet(Lane::control, 1);
                rig.greet(Lane::bulk, 1);
                QVERIFY(rig.until([&] { return rig.node->connectedPeers().size() == 2; }));
            }
            (greets ? rig.sockets.back() : rig.connect()).send(std::vector(200, std::string(kMiB, 'x')));
            QVERIFY(rig.untilRefused("oversized"));
            QVERIFY(rig.untilDisconnected(rig.sockets.back()));
            QVERIFY(rig.servesTheHonestPeer());
            QCOMPARE(rig.node->refused["malformed"], 0U);
        }
    }

    void aLongMultipartMessageIsCutOffOnAnOutgoingConnectionToo()
    {
        if (isUnderWine()) {
            QSKIP("Wine does not count the bytes of a connection.");
        }
        Rig rig;
        Socket server(rig.context, zmq::socket_type::dealer);
        server.set(zmq::sockopt::curve_server, 1);
        server.set(zmq::sockopt::curve_secretkey, rig.b.secret);
        server.configureForNetwork();
        QVERIFY(server.bind("tcp://127.0.0.1:*"));
        const NodeMembership own = NodeMembership::create();
        const NodeMembership ofB{.secret = own.secret,
                                 .members = {{"B", rig.b.ownKey()}, {"A", own.ownKey()}},
                                 .leaderAddress = "127.0.0.1:" + portOf(server.lastEndpoint()),
                                 .isAddressGiven = true};
        rig.node = std::move(*EncryptedMesh::open({.folder = rig.folder, .membership = ofB, .port = 0}));
        QVERIFY(rig.until([&] { return !server.receive().empty(); }));
        server.send(std::vector(200, std::string(kMiB, 'x')));
        QVERIFY(rig.untilRefused("oversized"));
        QVERIFY(rig.untilDisconnected(server));
        QCOMPARE(rig.node->refused["malformed"], 0U);
    }

    void aMemberHasOnlySoManyConnections()
    {
        Rig rig;
        constexpr std::size_t kExtra = 8;
        for (std::size_t i = 0; i < ConnectionTable::kMaxConnectionsPerMember + kExtra; ++i) {
            rig.greet();
        }
        QVERIFY(rig.until([&] { return rig.node->refused["too-many"] == kExtra; }));
        QVERIFY(rig.servesTheHonestPeer());
    }

    void aMemberHasOnlyTwoUnfinishedBodies()
    {
        Rig rig;
        rig.node->maxBodyBytes = kMiB;
        rig.greet(Lane::control, 1);  // Without it, the next heartbeat would close the bulk lanes uncounted.
        rig.greet(Lane::bulk, 1);
        QVERIFY(rig.until([&] { return rig.node->connectedPeers().size() == 2; }));
        for (int i = 0; i < 6; ++i) {
            rig.greet(Lane::bulk, 1).send(MessageStart{"", kMiB});
        }
        QVERIFY(rig.until([&] { return rig.node->refused["too-many"] == 4; }));
        QVERIFY(rig.servesTheHonestPeer());
    }

    void whatIsQueuedForAMemberThatNeverReadsIsLimitedAndFreed()
    {
        for (const bool hasBodies : {false, true}) {
            Rig rig;
            rig.greet(Lane::control, 1);
            rig.greet(Lane::bulk, 1);
            QVERIFY(rig.until([&] { return rig.node->connectedPeers().size() == 2; }));
            auto peers = rig.node->connectedPeers();
            peers.erase(rig.honest->process());
            const auto body = std::make_shared<const std::string>(kMiB, 'x');
            for (int i = 0; i < 200; ++i) {
                rig.node->send(peers.begin()->first, Lane::bulk,
                               hasBodies ? WireMessage{"", body} : WireMessage{*body});
                QVERIFY(body.use_count() < 40);
            }
            QVERIFY(rig.untilRefused("not-reading"));
            QVERIFY(rig.until([&] { return body.use_count() == 1; }));
            QVERIFY(rig.servesTheHonestPeer());
        }
    }

    void connectionsWithTheSameRoutingIdDoNotPileUp()
    {
        Rig rig;
        for (std::uint64_t i = 1; i <= 5; ++i) {
            rig.connect("same").send({"garbage"});
            QVERIFY(rig.until([&] { return rig.node->refused["malformed"] == i; }));  // Each one is read.
        }
        QVERIFY(rig.servesTheHonestPeer());
    }
};

QTEST_GUILESS_MAIN(TestTransportLimits)

}  // namespace test_transport_limits

#include "test_transport_limits.moc"
