// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/encrypted_mesh.h"
#include "engine/remote/transport/relay.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <list>

namespace test_relay {

using namespace gossip;
using namespace gossip::transport;

namespace {

constexpr std::size_t kMiB = std::size_t{1} << 20U;
constexpr double kSilentS = 2.0;

WireMessage model(std::size_t bytes)
{
    std::string body(bytes, 's');
    for (std::size_t i = 0; i < bytes; i += 1000) {
        body[i] = char(i / 1000 % 251);
    }
    return {"secret", std::make_shared<const std::string>(std::move(body))};
}

struct Members {
    Members()
    {
        (void)createCluster(net);
        for (const char* name : {"A", "B", "C", "D"}) {
            (void)inviteMember(net, {name, {true, false, false}}, file(name));
        }
    }
    [[nodiscard]] std::string file(const std::string& name) const
    {
        return name == "owner" ? ownerMemberFile(net) : net + "/../" + name + ".member";
    }
    [[nodiscard]] MemberList newestList() const { return MemberFile::read(file("owner"))->list; }

    QTemporaryDir folder;
    std::string net = folder.filePath("plant.net").toStdString();
};

struct Process {
    Process(const Members& members, const std::string& member)
        : name(member),
          file(*MemberFile::read(members.file(member))),
          identity{file.self()->key, randomId()},
          id(deriveProcessId(identity.key, identity.nonce)),
          relay(file, identity.nonce, [this](ProcessId to, Lane lane) {
              const auto found = links.find({to, lane});
              return found == links.end() ? nullptr : &found->second;
          })
    {
        file.list = members.newestList();
        relay.isNode = file.self()->roles.worker;
    }
    /// Returns the name of the relay through which \p other is reached, or an empty string.
    [[nodiscard]] std::string via(const Process& other) const { return relay.peers()[other.id].relay; }

    std::string name;
    MemberFile file;
    ProcessIdentity identity;
    ProcessId id;
    std::map<std::pair<ProcessId, Lane>, Connection> links;
    Relay::Peers direct;
    Relay relay;
    std::vector<WireMessage> inbox;
    std::map<std::string, int> refused;
};

/// Processes on a simulated clock. B and C are connected to A, and the test decides what A really forwards.
struct Network {
    struct Packet {
        Process* from;
        Process* to;
        Lane lane;
        std::shared_ptr<const std::string> bytes;
    };

    Network()
    {
        link(a, b);
        link(a, c);
    }
    Process& add(const std::string& name) { return processes.emplace_back(members, name); }
    void link(Process& one, Process& other)
    {
        for (const auto& ends : {std::pair(&one, &other), std::pair(&other, &one)}) {
            Process* from = ends.first;
            Process* to = ends.second;
            from->direct[to->id] = {to->id, to->name, to->file.self()->roles, to->relay.isNode};
            for (const Lane lane : {Lane::control, Lane::bulk}) {
                const auto sink = [this, from, to, lane](std::string_view frame, const auto& owner) {
                    packets.push_back({from, to, lane, owner ? owner : std::make_shared<const std::string>(frame)});
                    return true;
                };
                Connection& connection = from->links.try_emplace({to->id, lane}, sink).first->second;
                connection.key = to->identity.key;
                connection.nonce = to->identity.nonce;
                connection.peer = {to->id, lane};
            }
        }
    }
    void hand(const Process& from, Process& to, RelayFrame frame, Lane lane = Lane::control)
    {
        Relay::Arrival arrival = to.relay.receive(to.links.at({from.id, lane}), std::move(frame), 32 * kMiB, buffers);
        if (const auto* message = std::get_if<WireMessage>(&arrival.content)) {
            to.inbox.push_back(*message);
        } else if (const auto* refusal = std::get_if<Connection::Rejection>(&arrival.content)) {
            ++to.refused[refusal->reason];
        } else if (const auto* signal = std::get_if<ControlFrame>(&arrival.content)) {
            to.file.list = *MemberList::read(std::get<MemberListUpdate>(*signal).text, to.file.ownerKey);
        }
    }
    void deliver()
    {
        for (auto packet = packets.begin(); packet != packets.end();) {
            if (isStuck(*packet)) {
                ++packet;
                continue;
            }
            Connection& source = packet->to->links.at({packet->from->id, packet->lane});
            auto frame = std::get<RelayFrame>(std::get<ControlFrame>(source.receiveFrame(*packet->bytes, 0, buffers)));
            auto* forwarded = std::get_if<Forwarded>(&frame);
            if (!forwarded || packet->from != &a || passes(*packet, *forwarded)) {
                hand(*packet->from, *packet->to, std::move(frame), packet->lane);
            }
            packet = packets.erase(packet);
        }
    }
    void run(double seconds)
    {
        for (int left = int(std::lround(10 * seconds)); left > 0; --left, ++ticks) {
            for (Process& process : processes) {
                if (ticks % 5 == 0) {
                    process.relay.heartbeat(process.direct);
                }
                process.relay.maintain(process.direct, 0.1 * ticks, kSilentS);
                for (const auto& [peer, info] : process.direct) {
                    process.relay.advertise(process.links.at({peer, Lane::control}));
                }
            }
            deliver();
        }
    }
    /// Runs for up to \p seconds and returns true as soon as C no longer sees B.
    bool losesB(double seconds)
    {
        for (int left = int(10 * seconds); left > 0 && !c.via(b).empty(); --left) {
            run(0.1);
        }
        return c.via(b).empty();
    }
    [[nodiscard]] std::size_t queuedAtA() const
    {
        std::size_t bytes = 0;
        for (const Packet& packet : packets) {
            bytes += packet.from == &a ? packet.bytes->size() : 0;
        }
        return bytes;
    }

    Members members;
    std::list<Process> processes;
    Process& a = add("A");
    Process& b = add("B");
    Process& c = add("C");
    std::list<Packet> packets;
    BufferPool buffers;
    int ticks = 0;
    std::function<bool(const Packet&)> isStuck = [](const Packet&) { return false; };
    std::function<bool(const Packet&, Forwarded&)> passes = [](const Packet&, Forwarded&) { return true; };
};

}  // namespace

/// Tests relaying, mostly against a hostile relay. test_nat.py tests whole processes.
class TestRelay : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void messagesArriveAndTheRelayCannotReadThem()
    {
        Network net;
        std::string seen;
        net.passes = [&](const auto&, const Forwarded& frame) {
            seen += frame.box;
            return !SegmentCipher(net.a.file.secret, frame.from.key).open(frame.box);
        };
        net.run(1);
        QCOMPARE(net.b.via(net.c) + net.c.via(net.b), "AA");
        const std::string longHeader(3 * kMiB, 's');
        net.b.relay.send(net.c.id, Lane::bulk, model(100000));
        net.c.relay.send(net.b.id, Lane::control, {longHeader});
        net.deliver();
        QVERIFY(*net.c.inbox.at(0).body == *model(100000).body);
        QVERIFY(net.b.inbox.at(0).header == longHeader);
        QVERIFY(seen.find("secret") == std::string::npos && seen.find("ssssssss") == std::string::npos);
        QVERIFY(!net.losesB(30));
    }

    void aLostOrAlteredSegmentDisconnectsThePeerForAMoment()
    {
        for (const bool alters : {false, true}) {
            Network net;
            net.run(1);
            int count = 0;
            net.passes = [&](const auto&, Forwarded& frame) {
                const bool isHit = ++count == 2;
                frame.box.back() = char(frame.box.back() ^ int(isHit));
                return !isHit || alters;
            };
            net.b.relay.send(net.c.id, Lane::bulk, model(1000));  // Only a keep-alive follows the damaged segment.
            QVERIFY(net.losesB(1));
            QVERIFY(net.c.inbox.empty());
            QCOMPARE(net.c.refused["unreadable"], int(alters));
            net.run(4);
            net.b.relay.send(net.c.id, Lane::bulk, model(1000));
            net.deliver();
            QCOMPARE(net.c.inbox.size(), 1U);
        }
    }

    void nothingCanBeReplayedRedirectedOrReflected()
    {
        Network net;
        Process& secondC = net.add("C");  // It has the same key as C.
        net.link(net.a, secondC);
        std::vector<Forwarded> recorded;
        net.passes = [&](const Network::Packet& packet, const Forwarded& frame) {
            if (packet.to == &net.c) {
                recorded.push_back(frame);
            }
            return true;
        };
        net.run(1);
        net.b.relay.send(net.c.id, Lane::control, {"stop"});
        net.deliver();
        net.passes = [](const auto&, const auto&) { return true; };
        const auto replay = [&] {
            for (const Forwarded& frame : recorded) {
                net.hand(net.a, net.c, frame);
                net.hand(net.a, secondC, frame);
                net.hand(net.a, net.b, Forwarded{net.c.identity, frame.box});
                net.run(0.1);
            }
        };
        replay();
        QVERIFY(net.c.refused["replayed"] > 0 && secondC.refused["unreadable"] > 0 && net.b.refused["unreadable"] > 0);
        QCOMPARE(net.c.via(net.b), "A");
        net.passes = [](const auto&, const auto&) { return false; };
        QVERIFY(net.losesB(3));
        replay();
        QCOMPARE(net.c.via(net.b), "");
        QCOMPARE(net.c.inbox.size() + secondC.inbox.size() + net.b.inbox.size(), 1U);
    }

    void aRelayCannotSpeakForAnotherProcess()
    {
        Network net;
        net.run(1);
        // The relay is even told the tunnel's state, so that only its key is wrong.
        net.passes = [&](const Network::Packet& packet, Forwarded& frame) {
            Segment segment = *SegmentCipher(net.b.file.secret, net.c.identity.key).open(frame.box);
            frame.box = SegmentCipher(net.a.file.secret, packet.to->identity.key).seal(segment);
            net.hand(net.a, *packet.to, Forwarded{{net.a.identity.key, frame.from.nonce}, frame.box});
            return true;
        };
        net.b.relay.send(net.c.id, Lane::control, {"stop"});
        QVERIFY(net.losesB(3));
        QVERIFY(net.c.inbox.empty() && net.c.relay.peers().empty());
    }

    void savedUpKeepAlivesDoNotKeepAPeerAlive()
    {
        Network net;
        net.run(1);
        std::list<Forwarded> saved;
        net.passes = [&](const Network::Packet& packet, const Forwarded& frame) {
            if (packet.to == &net.c) {
                saved.push_back(frame);
            }
            return packet.to != &net.c;
        };
        // C hears from B once a second, but what it hears is older and older.
        double lastedS = 0.0;
        for (; lastedS < 60.0 && !net.losesB(1); ++lastedS) {
            net.hand(net.a, net.c, saved.front());
            saved.pop_front();
        }
        QVERIFY(lastedS > 2 * kSilentS && lastedS < 8 * kSilentS);
    }

    void aRelayThatForwardsNothingIsReplacedForGood()
    {
        Network net;
        Process& d = net.add("D");
        net.link(d, net.b);
        net.link(d, net.c);
        net.run(1);
        QCOMPARE(net.c.via(net.b), "A");
        net.passes = [](const auto&, const auto&) { return false; };
        net.run(4);
        QCOMPARE(net.b.via(net.c) + net.c.via(net.b), "DD");
        net.passes = [](const auto&, const auto&) { return true; };
        net.hand(net.a, net.c, Unreachable{net.b.id});
        QVERIFY(!net.losesB(10));
        QCOMPARE(net.c.via(net.b), "D");
    }

    void rolesAndRevocationApplyEndToEnd()
    {
        Network net;
        Process& owner = net.add("owner");
        net.link(net.a, owner);
        net.run(1);
        const PeerInfo seen = net.c.relay.peers().at(owner.id);
        QVERIFY(seen.name == "owner" && seen.roles.controller && !seen.isNode);
        QVERIFY(!net.c.relay.peers().at(net.b.id).roles.controller && net.c.relay.peers().at(net.b.id).isNode);
        QVERIFY(revokeMember(net.members.net, "B"));
        owner.file.list = net.members.newestList();  // The relay ignores the new list.
        QVERIFY(net.losesB(1));
        net.b.relay.send(net.c.id, Lane::control, {"stop"});
        net.run(5);
        QVERIFY(net.c.inbox.empty());
        QCOMPARE(net.c.via(net.b) + net.c.via(owner), "A");
    }

    void aStuckBulkLaneNeitherFillsTheRelayNorSilencesThePeer()
    {
        Network net;
        net.run(1);
        net.isStuck = [&](const Network::Packet& packet) { return packet.to == &net.c && packet.lane == Lane::bulk; };
        net.b.relay.send(net.c.id, Lane::bulk, model(12 * kMiB));
        net.b.relay.send(net.c.id, Lane::control, {"small"});
        QVERIFY(!net.losesB(30));
        QCOMPARE(net.c.inbox.size(), 1U);
        QVERIFY(net.queuedAtA() < 2 * kMiB);
        net.isStuck = [](const auto&) { return false; };
        net.deliver();
        QCOMPARE(net.c.inbox.at(1).body->size(), 12 * kMiB);
    }

    void aSenderThatIgnoresTheWindowCannotFillTheRelay()
    {
        Network net;
        for (int left = 300; left > 0; --left) {
            net.hand(net.b, net.a, ForwardRequest{net.c.id, std::string(Segment::kMaxBytes, 'x')});
        }
        QVERIFY(net.queuedAtA() <= Relay::kMaxQueuedBytesPerPair && net.a.refused["relay-full"] > 100);
        net.deliver();
        net.hand(net.b, net.a, ForwardRequest{net.c.id, std::string(kMiB, 'x')});
        QVERIFY(net.packets.empty() && net.a.refused["oversized"] == 1);
        net.run(1);
        QCOMPARE(net.c.via(net.b), "A");
    }

    void aReceiverThatNeverAcknowledgesCannotFillTheSender()
    {
        Tunnel tunnel(1, 0.0);
        for (int left = 1000; left > 0; --left) {
            tunnel.connection(Lane::control).send(MessageStart{std::string(Segment::kMaxBytes, 'x')});
        }
        QVERIFY(tunnel.hasFailed(0.0, kSilentS));
    }

    void aDirectConnectionTakesOverWithoutLossAndThenCostsNothing()
    {
        Network net;
        net.run(1);
        net.b.relay.send(net.c.id, Lane::bulk, model(3 * kMiB));
        net.link(net.b, net.c);
        net.run(5);
        QCOMPARE(net.c.inbox.size(), 1U);
        QVERIFY(net.b.relay.peers().empty() && net.c.relay.peers().empty());
        int sent = 0;
        net.isStuck = [&sent](const auto&) { return ++sent < 0; };
        net.run(10);
        QCOMPARE(sent, 0);
    }

    /// B and C call from 127.0.0.1 but listen on other addresses, so that, as behind NAT, nobody can call them back.
    void aLargeModelPassesARealNodeThatIsInNoRun()
    {
        if (std::ranges::count(localAddresses(""), "::1", &LocalAddress::ip) == 0) {
            QSKIP("this system has no IPv6 loopback address");
        }
        const Members members;
        const auto a = std::move(*EncryptedMesh::open({members.file("A"), 0}));
        // B and C call over IPv6 but listen only on IPv4, so nobody can call them back.
        const std::string address = "[::1]:" + std::to_string(a->port());
        const auto b = std::move(*EncryptedMesh::open({members.file("B"), 0, {address}, false, "127.0.0.2"}));
        auto c = std::move(*EncryptedMesh::open({members.file("C"), 0, {address}, false, "127.0.0.3"}));
        a->silentS = b->silentS = c->silentS = 20.0;
        c->maxBodyBytes = 12 * kMiB;
        std::vector<EncryptedMesh::ReceivedMessage> arrivals;
        const auto until = [&](const std::function<bool()>& isDone) {
            for (const double endS = steadyS() + 60.0; !isDone() && steadyS() < endS;) {
                (void)a->receive(0.002);
                (void)b->receive(0.0);
                if (c) {
                    std::ranges::move(c->receive(0.0), std::back_inserter(arrivals));
                }
            }
            return isDone();
        };
        QVERIFY(until([&] { return b->connectedPeers().contains(c->process()); }));
        b->send(c->process(), Lane::bulk, model(12 * kMiB + 1));
        b->send(c->process(), Lane::bulk, model(12 * kMiB));
        QVERIFY(until([&] { return !arrivals.empty(); }));
        QVERIFY(*arrivals[0].message.body == *model(12 * kMiB).body);
        QCOMPARE(arrivals[0].from.name + " via " + arrivals[0].from.relay, "B via A");
        QCOMPARE(c->refused["oversized"], 1U);
        const double goneS = steadyS();
        c.reset();
        QVERIFY(until([&] { return b->connectedPeers().size() == 1; }));
        QVERIFY(steadyS() - goneS < b->silentS / 2);  // The relay reports it.
    }
};

QTEST_GUILESS_MAIN(TestRelay)

}  // namespace test_relay

#include "test_relay.moc"
