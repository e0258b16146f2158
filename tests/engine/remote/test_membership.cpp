// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/files.h"
#include "engine/remote/session/agreement.h"
#include "engine/remote/session/command_log.h"
#include "engine/remote/session/run_order.h"
#include "engine/remote/transport/encrypted_mesh.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/node_thread.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <limits>
#include <set>

namespace test_membership {

using namespace gossip;
using namespace gossip::remote;
using namespace gossip::test;
using namespace gossip::transport;

namespace {

constexpr int kWaitMs = 60000;
constexpr std::uint64_t kHighest = std::numeric_limits<std::uint64_t>::max();
const ContinuePredicate kAlways = [] { return true; };

Scenario endless()
{
    return *parseScenario(R"({"schema_version": 1, "workload": "averaging", "model": {"id": "softmax"},
        "workers": {"count": 2, "step_ms": 50}, "stop": {"seconds": 600}, "nodes": {"hosts": {"A": [0, 1]}}})");
}

/// Returns a manifest for a run on node A alone.
RunManifest manifestWith(std::uint64_t serial)
{
    RunManifest manifest{serial, toJson(*makeDistributedScenario(endless(), {"A"}))};
    manifest.initialNodes["A"] = 1;
    return manifest;
}

/// A cluster of the node A, the worker W and the controller C. Each member file has a folder of its own, so that lists
/// spread only over the network.
struct Plant {
    Plant()
    {
        (void)createCluster(net);
        invite({"W"});
        invite({"C", {.controller = true}});
        invite({"A"});
    }
    void invite(const Invitation& invitation) const
    {
        std::filesystem::create_directory(folderOf(file(invitation.name)));
        QVERIFY(inviteMember(net, invitation, file(invitation.name)));
    }
    [[nodiscard]] std::string file(const std::string& name) const
    {
        return name == "owner" ? ownerMemberFile(net) : root + "/" + name + "/" + name + ".member";
    }
    [[nodiscard]] MemberList list(const std::string& name = "owner") const
    {
        return MemberFile::read(file(name))->list;
    }
    [[nodiscard]] Issuer issuer(const std::string& name) const
    {
        return {name, Signer(MemberFile::read(file(name))->secret)};
    }
    /// Does what the manual advises for a PC whose list is too old to know the node.
    void copyListTo(const std::string& name) const
    {
        std::filesystem::copy(net + kMemberListFile, folderOf(file(name)),
                              std::filesystem::copy_options::overwrite_existing);
    }
    [[nodiscard]] std::unique_ptr<NodeAgent> owner(const NodeThread& node) const
    {
        auto agent =
            std::move(*NodeAgent::open({.memberFile = file("owner"), .peers = {node.address}, .beacon = false}));
        (void)QTest::qWaitFor([&] { return std::ranges::count(agent->status().connectedNodes(), "A") == 1; }, kWaitMs);
        return agent;
    }

    QTemporaryDir temporary;
    std::string root = temporary.path().toStdString();
    std::string net = root + "/plant.net";
};

/// A member's node with a modified program.
struct Rogue {
    Rogue(const Plant& plant, const std::string& name, const NodeThread& node)
    {
        plant.copyListTo(name);
        mesh = std::move(*EncryptedMesh::open({plant.file(name), 0, {node.address}}));
    }
    /// Sends \p message again and again until \p isDone returns true.
    bool sendUntil(const Envelope& message, const std::function<bool()>& isDone) const
    {
        const std::string header = encodeEnvelope(message);
        return QTest::qWaitFor(
            [&] {
                mesh->receive(0.05);
                for (const auto& [process, peer] : mesh->connectedPeers()) {
                    mesh->send(process, Lane::control, {header});
                }
                return isDone();
            },
            kWaitMs);
    }

    std::unique_ptr<EncryptedMesh> mesh;
};

std::function<bool()> isIn(const NodeThread& node, PcState state)
{
    return [&node, state] { return node.pcMetrics().state == state; };
}

}  // namespace

/// Tests member lists, signed commands and the order of runs. test_members.py tests the commands as processes.
class TestMembership : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anInvitationIsForAWorkerOnly()
    {
        const Plant plant;
        const Roles worker = MemberFile::read(plant.file("W"))->self()->roles;
        const Roles owner = MemberFile::read(plant.file("owner"))->self()->roles;
        QVERIFY(worker.worker && !worker.observer && !worker.controller);
        QVERIFY(!owner.worker && owner.observer && owner.controller);
    }

    void forksNeverReplaceEachOtherAndTheOwnerUnitesThem()
    {
        const Plant plant;
        std::filesystem::copy(plant.net, plant.root + "/backup");
        QVERIFY(revokeMember(plant.net, "W"));
        plant.invite({"D"});
        std::filesystem::remove_all(plant.net);
        std::filesystem::rename(plant.root + "/backup", plant.net);
        for (const char* name : {"E", "F", "G"}) {
            plant.invite({name});
        }
        MemberFile d = *MemberFile::read(plant.file("D"));
        MemberListKeeper atD(d, plant.file("D"));
        QVERIFY(plant.list().version > d.list.version);
        QVERIFY(!atD.adopt(plant.list()));
        QVERIFY(atD.fork() == ListFork::unresolved);

        MemberFile owner = *MemberFile::read(plant.file("owner"));
        MemberListKeeper atOwner(owner, plant.file("owner"));
        QVERIFY(atOwner.adopt(d.list));
        QVERIFY(atOwner.fork() == ListFork::merged);
        QVERIFY(atD.adopt(*readMemberList(plant.net, owner.ownerKey)));
        QVERIFY(atD.fork() == ListFork::none);
        std::set<std::string> active;
        for (const Member& member : plant.list("D").members) {
            active.insert(member.revoked ? "not " + member.name : member.name);
        }
        QCOMPARE(active, (std::set<std::string>{"owner", "not W", "C", "A", "D", "E", "F", "G"}));
    }

    void aKeyThatWasIssuedTwiceIsRevokedByTheMerge()
    {
        MemberList list = Plant().list();
        MemberList fork = list;
        fork.members.back().name = "visitor";
        list.merge(fork);
        QVERIFY(list.members.back().revoked);
        QVERIFY(includesMembers(list.members, fork.members));
    }

    void unknownKeysAreLimitedInNumberAndTime()
    {
        NewcomerGate gate;
        const auto admitted = [&gate](int tries, const auto& keyOf, const auto& hostOf) {
            int count = 0;
            for (int i = 0; i < tries; ++i) {
                count += gate.admit(keyOf(i), hostOf(i), 0.0);
            }
            return count;
        };
        const auto same = [](int) { return std::string("x"); };
        const auto different = [](int i) { return std::to_string(i); };
        QCOMPARE(admitted(100, same, same), 4);
        QCOMPARE(admitted(100, different, same), 1);
        QCOMPARE(admitted(100, different, different), 7);
        QCOMPARE(gate.expire({}, 2.0), 0U);
        QCOMPARE(gate.expire({}, 4.0), 8U);
        QVERIFY(!gate.isWaiting("0") && !gate.admit("0", "x", 4.0));
        gate.expire({}, 11.0);
        QVERIFY(gate.admit("new", "x", 11.0));
    }

    void onlyKeysThatTheOwnerSignedAreIntroduced()
    {
        const Plant plant;
        MemberFile old = *MemberFile::read(plant.file("W"));
        const MemberFile a = *MemberFile::read(plant.file("A"));
        MemberFile forged = a;
        forged.secret = std::string(32, 'x');
        for (const MemberFile& file : {forged, *MemberFile::read(Plant().file("A")), old, a, a}) {
            QCOMPARE(makeIntroduction(file).find(publicKeyOf(file.secret)), std::string::npos);
            takeIntroduction(makeIntroduction(file), old);
        }
        takeIntroduction("short", old);
        QCOMPARE(old.list.introducedKeys, std::vector{a.self()->key});
    }

    void aRevokedMemberWithANewKeyLearnsNothing()
    {
        const Plant plant;
        const NodeThread a(plant.file("A"), {});
        MemberFile forged{std::string(32, 'x'), Signer(std::string(32, 'y')).verifier(), plant.list()};
        forged.list.members.push_back({"X", publicKeyOf(forged.secret), {}, {}, {}});
        forged.list.sign(Signer(std::string(32, 'y')));
        QVERIFY(forged.write(plant.root + "/X.member"));
        const auto mesh = std::move(*EncryptedMesh::open({plant.root + "/X.member", {}, {a.address}}));
        std::size_t messages = 0;
        QVERIFY(QTest::qWaitFor(
            [&] { return messages += mesh->receive(0.05).size(), a.pcMetrics().refused.contains("not-a-member"); },
            kWaitMs));
        QCOMPARE(messages, 0U);
        QVERIFY(!mesh->refused.contains("malformed"));  // The true list would not have matched the forged owner's key.
    }

    void aWorkerCannotCommand()
    {
        const Plant plant;
        const NodeThread a(plant.file("A"), {});
        const auto owner = plant.owner(a);
        QVERIFY(owner->start(endless(), kAlways));
        const std::uint64_t run = owner->status().run->id;
        const Rogue worker(plant, "W", a);
        const LogEntry stop{1, 0.0, FlowCommand::stop};
        LogEntry altered = plant.issuer("owner").sign(run, LogEntry{1, 0.0, FlowCommand::resume});
        altered.command = FlowCommand::reached;
        for (const LogEntry& entry :
             {stop, plant.issuer("W").sign(run, stop), Issuer{"owner", worker.mesh->signer()}.sign(run, stop),
              Issuer{"owner", plant.issuer("C").signer}.sign(run, stop), plant.issuer("owner").sign(run + 1, stop),
              altered}) {
            const auto log = *CommandLog::create(run, manifestWith(1));
            QCOMPARE(log->add({entry}, plant.list().members), kNotAllowed);
            const std::uint64_t before = a.pcMetrics().refused["not-allowed"];
            QVERIFY(worker.sendUntil({run, LogEntries{entry}},
                                     [&] { return a.pcMetrics().refused["not-allowed"] > before; }));
        }
        QVERIFY(a.pcMetrics().state == PcState::running);
        QVERIFY(worker.sendUntil({run, LogEntries{plant.issuer("C").sign(run, stop)}}, isIn(a, PcState::ended)));
    }

    void aWorkerCannotStartAnOldRunAgain()
    {
        const Plant plant;
        const Envelope old{7, plant.issuer("owner").sign(7, manifestWith(1))};
        {
            const NodeThread a(plant.file("A"), {});
            QVERIFY(Rogue(plant, "W", a).sendUntil(old, isIn(a, PcState::running)));
            QVERIFY(plant.owner(a)->stop(kAlways));
            QVERIFY(QTest::qWaitFor(isIn(a, PcState::ended), kWaitMs));
        }
        const NodeThread a(plant.file("A"), {});
        QVERIFY(Rogue(plant, "W", a).sendUntil(old, isIn(a, PcState::refused)));
        QVERIFY(plant.owner(a)->start(endless(), kAlways));
        QVERIFY(QTest::qWaitFor(isIn(a, PcState::running), kWaitMs));
    }

    void theCommandsOfARevokedControllerHaveNoEffectAndBlockNothing()
    {
        const Plant plant;
        QVERIFY(revokeMember(plant.net, "C"));
        const auto log = *CommandLog::create(7, manifestWith(1));
        QVERIFY(!log->add({plant.issuer("C").sign(7, LogEntry{1, 0.0, FlowCommand::stop}),
                           plant.issuer("owner").sign(7, LogEntry{2, 0.0, FlowCommand::pause, 1})},
                          plant.list().members));
        QVERIFY(!log->isStopped());
        QCOMPARE(log->entries().size(), 1U);
        QVERIFY(log->isPaused());
    }

    void aFullLogFitsIntoAMessageAndStillTakesAStop()
    {
        const Plant plant;
        const auto log = *CommandLog::create(7, manifestWith(1));
        log->setIssuer(plant.issuer("C"));
        for (const std::size_t size : {30000, 300, 0}) {
            EndFaults filler;
            filler.faultIds.resize(size);
            while (log->issue(0.0, filler)) {}
        }
        QVERIFY(encodeEnvelope({7, log->signedEntries()}).size() < Socket::kMaxFrameBytes * 3 / 4);
        const Issuer owner = plant.issuer("owner");
        log->add({owner.sign(7, LogEntry{1, 0.0, EndFaults{std::vector<std::uint64_t>(100)}}),
                  owner.sign(7, LogEntry{2, 0.0, FlowCommand::stop})},
                 plant.list().members);
        QVERIFY(log->isStopped());
        QVERIFY(log->issue(0.0, FlowCommand::stop).error().str().starts_with("This run has reached the limit of"));
    }

    void theOwnerStopsARunWhoseManifestItCannotVerify()
    {
        const Plant plant;
        std::filesystem::copy(plant.net, plant.root + "/backup");
        plant.invite({"D", {.controller = true}});
        const NodeThread a(plant.file("A"), {});
        QVERIFY(
            Rogue(plant, "D", a).sendUntil({7, plant.issuer("D").sign(7, manifestWith(1))}, isIn(a, PcState::running)));
        std::filesystem::remove_all(plant.net);
        std::filesystem::rename(plant.root + "/backup", plant.net);
        plant.invite({"E"});
        std::filesystem::remove(plant.net + kOwnerKeyFile);  // So the fork is not merged, and D stays unknown.
        const auto owner = plant.owner(a);
        QVERIFY(!owner->status().run);
        QVERIFY(owner->stop(kAlways));
        QVERIFY(QTest::qWaitFor(isIn(a, PcState::ended), kWaitMs));
    }

    void aForgedSerialBlocksNoLaterRun()
    {
        const Plant plant;
        const NodeThread a(plant.file("A"), {});
        const Rogue controller(plant, "C", a);
        const Envelope forged{kHighest, plant.issuer("C").sign(kHighest, manifestWith(kHighest))};
        QVERIFY(controller.sendUntil(forged, isIn(a, PcState::running)));
        for (int round = 0; round < 2; ++round) {
            const auto owner = plant.owner(a);
            QVERIFY(owner->stop(kAlways));
            QVERIFY(owner->start(endless(), kAlways));
            QVERIFY(QTest::qWaitFor(isIn(a, PcState::running), kWaitMs));
            int repeats = 0;
            QVERIFY(controller.sendUntil(forged,
                                         [&] { return !controller.mesh->connectedPeers().empty() && ++repeats > 5; }));
            QCOMPARE(a.station->status().run->id, owner->status().run->id);
            QVERIFY(owner->status().run->id != kHighest);
        }
    }

    void runsThatKnowNothingOfEachOtherGoByPlausibleSerials()
    {
        constexpr double kNowS = 1e9;
        const auto startedAt = [](double hours) {
            return RunManifest{std::uint64_t(1e3 * (kNowS + 3600 * hours)), {}};
        };
        const auto replaces = [](const RunManifest& offered, const RunManifest& current, bool isActive) {
            return replacesRun({1, offered}, {2, current}, isActive, kNowS);
        };
        for (const bool isActive : {false, true}) {
            QVERIFY(replaces(startedAt(0), startedAt(-1), isActive));
            QVERIFY(!replaces(startedAt(-1), startedAt(0), isActive));
            QVERIFY(!replaces(startedAt(30), startedAt(0), isActive));
            QCOMPARE(replaces(startedAt(0), startedAt(30), isActive), !isActive);
            for (const double hours : {-30.0, 30.0}) {
                RunManifest later = startedAt(hours);
                later.earlierRuns = {2};
                QVERIFY(replaces(later, startedAt(-hours), isActive));
                QVERIFY(!replacesRun({2, startedAt(-hours)}, {1, later}, isActive, kNowS));
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestMembership)

}  // namespace test_membership

#include "test_membership.moc"
