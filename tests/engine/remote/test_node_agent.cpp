// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/core/checksum.h"
#include "engine/core/system/files.h"
#include "engine/exchange/network/compression.h"
#include "engine/remote/session/agreement.h"
#include "engine/remote/session/command_log.h"
#include "engine/remote/session/model_codec.h"
#include "engine/remote/transport/encrypted_mesh.h"
#include "engine/run/metrics/outage_tracker.h"
#include "engine/run/run_setup.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/node_thread.h"
#include "tests/support/seeds.h"
#include "tests/support/start_values.h"

#include <QTemporaryDir>
#include <QTest>

#include <cstring>
#include <filesystem>
#include <numeric>

namespace test_node_agent {

using namespace gossip;
using namespace gossip::remote;
using namespace gossip::test;
using namespace gossip::transport;

namespace {

constexpr int kWaitMs = 60000;
const ContinuePredicate kAlways = [] { return true; };

Scenario endless(const std::vector<std::string>& settings = {})
{
    return *parseScenario(R"({"schema_version": 1, "workload": "averaging", "model": {"id": "softmax"},
        "workers": {"count": 4, "step_ms": 10}, "protocol": {"probability": 0.5}, "stop": {"seconds": 600},
        "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.2}})",
                          settings);
}

DatasetPtr images(std::uint32_t count, std::uint32_t brightest)
{
    Dataset set{"secret-set", {1, 4, 4}, {"OK", "NG"}, {}, {}};
    RandomStream random(count, RandomPurpose::noise, 0);
    for (std::uint32_t i = 0; i < count; ++i) {
        set.train.labels.push_back(i % 2);
        set.train.names.push_back("secret-" + std::to_string(i));
        std::generate_n(std::back_inserter(set.train.pixels), 16, [&] { return random.below(brightest); });
    }
    set.test = set.train;
    return std::make_shared<const Dataset>(set);
}

struct Site {
    Site()
    {
        (void)createCluster(net);
        for (const char* name : {"A", "B"}) {
            (void)inviteMember(net, {name, {.observer = true, .controller = true}}, file(name));
        }
    }
    [[nodiscard]] std::string file(const std::string& name) const { return net + "/../" + name + ".member"; }
    [[nodiscard]] std::unique_ptr<NodeAgent> owner(const std::vector<std::string>& peers) const
    {
        auto station =
            std::move(*NodeAgent::open({.memberFile = ownerMemberFile(net), .peers = peers, .beacon = false}));
        (void)QTest::qWaitFor([&] { return station->status().connectedNodes().size() == peers.size(); }, kWaitMs);
        return station;
    }

    QTemporaryDir folder;
    std::string net = folder.filePath("plant.net").toStdString();
};

/// A peer with a member's valid keys that sends arbitrary messages and records all that it receives.
struct Insider {
    Insider(const std::string& file, const NodeThread& node, std::optional<int> port = {})
        : mesh(std::move(*EncryptedMesh::open({file, port, {node.address}})))
    {
        mesh->maxBodyBytes = 1 << 20;
    }
    bool until(const std::function<bool()>& isDone)
    {
        return QTest::qWaitFor(
            [&] {
                for (const EncryptedMesh::ReceivedMessage& arrival : mesh->receive(0.0)) {
                    receivedBytes += arrival.message.header + (arrival.message.body ? *arrival.message.body : "");
                    const Envelope head = *decodeEnvelope(arrival.message.header);
                    newest[head.payload.index()] = arrival.message;
                    run = head.run;
                }
                return isDone();
            },
            kWaitMs);
    }
    void send(const WireMessage& wireMessage)
    {
        for (const auto& [process, contact] : mesh->connectedPeers()) {
            mesh->send(process, Lane::control, wireMessage);
        }
    }
    void sendPayload(const Payload& text) { send({encodeEnvelope({run, text})}); }
    [[nodiscard]] bool has(const Payload& kind) const { return newest.contains(kind.index()); }
    /// Returns a status report from the node that hosts workers 2 and 3.
    static StatusReport report()
    {
        StatusReport statusReport;
        statusReport.stampS = steadyS();
        statusReport.steps.resize(4);
        statusReport.replicas.emplace_back().replica = 2;
        statusReport.replicas.emplace_back().replica = 3;
        return statusReport;
    }

    std::unique_ptr<EncryptedMesh> mesh;
    std::uint64_t run = 0;
    std::string receivedBytes;
    std::map<std::size_t, WireMessage> newest;
};

/// Damages a message and repairs its checksum.
std::string mutated(std::string bytes, RandomStream& random)
{
    constexpr std::uint32_t kKept = 28;  // The format header and the run ID stay intact.
    bytes.resize(bytes.size() - 4);
    do {
        bytes[kKept + random.below(std::uint32_t(bytes.size()) - kKept)] =
            char(std::array<std::uint32_t, 4>{0, 1, 255, random()}[random.below(4)]);
    } while (random.below(3) == 0);
    const std::uint32_t sum = checksum(bytes);
    return bytes.append(reinterpret_cast<const char*>(&sum), 4);
}

/// Signs the log entries in a damaged message, so that the receiver looks at their contents.
std::string signedAgain(const std::string& bytes, const Issuer& issuer)
{
    std::optional<Envelope> envelope = decodeEnvelope(bytes);
    auto* entries = envelope ? std::get_if<LogEntries>(&envelope->payload) : nullptr;
    if (entries == nullptr) {
        return bytes;
    }
    for (LogEntry& entry : *entries) {
        entry = issuer.sign(envelope->run, entry);
    }
    return encodeEnvelope(*envelope);
}

}  // namespace

/// Tests membership, the state that nodes agree on, and NodeAgent on real sockets. test_pcs.py tests whole processes.
class TestNodeAgent : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keyFilesArePrivateAndNeverOverwritten()
    {
        const Site site;
#ifdef __linux__  // Windows has access lists instead, which tests/app/test_wine.sh checks.
        using std::filesystem::perms;
        for (const std::string& path : {site.file("A"), ownerMemberFile(site.net), site.net + "/owner.key"}) {
            QVERIFY(std::filesystem::status(path).permissions() == (perms::owner_read | perms::owner_write));
        }
#endif
        QVERIFY(!createCluster(site.net));
        QVERIFY(!inviteMember(site.net, {"C"}, site.file("A")));
        QVERIFY(!inviteMember(site.net, {"C"}, site.file("nowhere/C")));
        for (const char* name : {"A", "", "../C", "C\x1b", "\xff"}) {
            QVERIFY(!inviteMember(site.net, {name}, site.file("C")));
        }
        for (const char* address : {"a:b", ":1", "a:0", "a:65536", "a;b:1", "a:"}) {
            QVERIFY(!inviteMember(site.net, {.name = "C", .address = address}, site.file("C")));
        }
        QCOMPARE(MemberFile::read(ownerMemberFile(site.net))->list.members.size(), 3U);
    }

    void onlyTheOwnersListCounts()
    {
        const Site site;
        const MemberFile a = *MemberFile::read(site.file("A"));
        QVERIFY(MemberList::read(a.list.text, a.ownerKey));
        QVERIFY(!MemberList::read(MemberFile::read(Site().file("A"))->list.text, a.ownerKey));
        QVERIFY(!MemberList::read("{\"list\":" + std::string(30000, '[') + std::string(30000, ']') + "}", a.ownerKey));
        for (std::size_t i = 0; i < a.list.text.size(); i += 3) {
            std::string altered = a.list.text;
            altered[i] ^= 1;
            QVERIFY(!MemberList::read(altered, a.ownerKey));
        }
    }

    void revokedOrExpiredMembersAreNotAdmitted()
    {
        const Site site;
        QVERIFY(revokeMember(site.net, "A"));
        QVERIFY(!revokeMember(site.net, "owner"));
        QVERIFY(inviteMember(site.net, {"A"}, site.file("again")));
        QVERIFY(inviteMember(site.net, {.name = "第二工場", .days = -1}, site.file("over")));
        const std::vector<std::string> keys = MemberFile::read(ownerMemberFile(site.net))->list.admittedKeys();
        for (const auto& [name, times] : {std::pair("A", 0), {"again", 1}, {"over", 0}, {"B", 1}}) {
            QCOMPARE(std::ranges::count(keys, MemberFile::read(site.file(name))->self()->key), times);
        }
    }

    void aRefusedScenarioNamesTheInvalidKey()
    {
        for (const std::string setting :
             {"workers.count=200", "nodes.silent_s=40", R"(nodes.hosts={"A": [0, 1], "B": [1, 2]})",
              R"(nodes.hosts={"A": [0, 1, 2, 4]})", R"(nodes.hosts={"A": [0, 1, "server"], "B": [2, 3, "server"]})"}) {
            QVERIFY2(
                makeDistributedScenario(endless({setting}), {"A", "B"}).error().str().starts_with(setting.substr(0, 7)),
                setting.c_str());
        }
        const Scenario sent = *makeDistributedScenario(endless({R"(protocol={"id": "easgd"})"}), {"A", "B", "C"});
        QCOMPARE(sent.nodes.hosts, (Groups{{"A", {0, 1, kServerReplica}}, {"B", {2}}, {"C", {3}}}));
        QVERIFY(!Run::start(sent, nullptr, {}));
        Scenario prying = sent;
        prying.dataset.path = "/home";
        QVERIFY(CommandLog::create(1, {1, toJson(sent)}));
        QVERIFY(!CommandLog::create(1, {1, toJson(prying)}));
    }

    void pooledScalingIsThatOfAllImages()
    {
        LabeledSamples all;
        std::vector<DatasetProfile> profiles;
        for (const DatasetPtr& set : {images(30, 60), images(100, 256)}) {
            profiles.push_back(profileDataset(*set, {}));
            all.pixels.insert(all.pixels.end(), set->train.pixels.begin(), set->train.pixels.end());
        }
        all.labels.resize(mergeProfiles(profiles).samples);
        const data::Standardization expected = data::computeStandardization(all, profiles[0].shape);
        QCOMPARE(mergeProfiles(profiles).scaling.mean[0], expected.mean[0]);
        QCOMPARE(mergeProfiles(profiles).scaling.deviation[0], expected.deviation[0]);
        QVERIFY(checkCompatible("A", profiles[0], "B", profiles[1], {0, endless(), true}));
        profiles[1].layout = 1;
        QVERIFY(!checkCompatible("A", profiles[0], "B", profiles[1], {0, endless(), true}));
    }

    void aLogEntryWaitsForItsPredecessor()
    {
        const RunManifest runManifest{1, toJson(*makeDistributedScenario(endless(), {"A"}))};
        const auto issuingLog = *CommandLog::create(1, runManifest);
        const auto cutOff = *CommandLog::create(1, runManifest);
        const MemberFile owner = *MemberFile::read(ownerMemberFile(Site().net));
        issuingLog->setIssuer({"owner", Signer(owner.secret)});
        QVERIFY(issuingLog->issue(1.0, FlowCommand::pause));
        QVERIFY(issuingLog->issue(1.0, FlowCommand::resume));
        for (const std::size_t comes : {1, 0, 1}) {
            QVERIFY(!cutOff->add({issuingLog->signedEntries()[comes]}, owner.list.members));
        }
        QCOMPARE(cutOff->entries().back().id, issuingLog->entries().back().id);
    }

    void onlyAControllersManifestStartsARun()
    {
        const Site site;
        QVERIFY(inviteMember(site.net, {"C"}, site.file("C")));
        const NodeThread a(site.file("A"), {});
        Insider worker(site.file("C"), a, 0);
        const auto passOn = [&](const Issuer& issuer) {
            const RunManifest runManifest{1, toJson(*makeDistributedScenario(endless(), {"A"})), false, {}, {{"C", 1}}};
            worker.send({encodeEnvelope({7, issuer.sign(7, runManifest)})});
        };
        QVERIFY(worker.until([&] {
            return passOn({"C", worker.mesh->signer()}), a.pcMetrics().refused.contains("not-allowed");
        }));
        QVERIFY(!a.station->status().run);
        passOn({"B", Signer(MemberFile::read(site.file("B"))->secret)});
        QVERIFY(worker.until([&] { return a.station->status().run.has_value(); }));
    }

    void packedValuesAreThoseOfTheModelledNetwork()
    {
        RandomStream random(1, RandomPurpose::noise, 0);
        for (const Compression compression : {Compression::none, Compression::bf16, Compression::int8}) {
            std::vector<float> values(700);
            std::generate_n(values.begin(), 400, [&] { return float(random.normal()); });
            std::vector<float> come(values.size());
            unpack(*ModelCodec(endless(), nullptr).encodeValues(values, compression), compression, come);
            quantizeInPlace(values, compression);
            QCOMPARE(come, values);
            values[5] = NAN;
            unpack(*ModelCodec(endless(), nullptr).encodeValues(values, compression), compression, come);
            QVERIFY(std::isnan(come[5]));
        }
    }

    void sketchesKeepDistancesWithinAFewPercent()
    {
        const FlatArray ones(20000, 1.0F);
        double squares = 0.0;
        for (int seed = 0; seed < 40; ++seed) {
            const FlatArray sketch =
                ModelCodec(endless({"workload_options.dimension=20000", "seed=" + std::to_string(seed)}), nullptr)
                    .sketch(ones);
            squares +=
                std::pow(std::inner_product(sketch.begin(), sketch.end(), sketch.begin(), 0.0) / 20000 - 1.0, 2) / 40;
        }
        QVERIFY(std::sqrt(squares) < 0.06);
    }

    void whatIsDoneToAnObservedRunIsDoneEverywhere()
    {
        const Site site;
        const NodeThread a(site.file("A"), {});
        const NodeThread b(site.file("B"), {a.address});
        const auto owner = site.owner({a.address, b.address});
        QVERIFY(owner->start(endless(), kAlways));
        const auto run = std::move(*owner->observe(nullptr, {}, {}));
        RunUpdate update;
        const auto now = [&] { return run->drain(update), update.status; };
        QTRY_VERIFY_WITH_TIMEOUT(now().steps > 40, kWaitMs);
        Fault crash;
        crash.workers = {3};
        run->post(crash);
        QTRY_VERIFY_WITH_TIMEOUT(now().workers[3].state == WorkerState::crashed, kWaitMs);
        run->endFaults({now().faults->active().front().id});
        QTRY_VERIFY_WITH_TIMEOUT(now().workers[3].state == WorkerState::running, kWaitMs);
        run->pause();
        std::uint64_t steps = 0;
        while (steps != now().steps) {
            steps = update.status.steps;
            // Nodes do not acknowledge a pause, so poll until their reported step count has stopped changing.
            QTest::qWait(1000);
        }
        QVERIFY(owner->resume(kAlways));
        QTRY_VERIFY_WITH_TIMEOUT(now().steps > steps + 40, kWaitMs);
        run->requestStop();
        const WeightAccount account = *run->wait().weights;
        QVERIFY(account.givenUp > 0.0);
        QVERIFY(std::abs(account.living + account.givenUp - 1.0) < 1e-12);
        QTRY_VERIFY_WITH_TIMEOUT(!owner->status().isRunning, kWaitMs);
    }

    void theLedgerIsExactAtEveryEvaluation()
    {
        const Site site;
        const NodeThread a(site.file("A"), {});
        const NodeThread b(site.file("B"), {a.address});
        const auto owner = site.owner({a.address, b.address});
        QVERIFY(
            owner->start(endless({"workers.step_ms=1", "protocol.probability=1", "evaluation.every_s=0.1"}), kAlways));
        const auto run = std::move(*owner->observe(nullptr, {}, {}));
        const std::vector<double> start = test::startValues(endless());
        const double mean = std::reduce(start.begin(), start.end()) / double(start.size());
        const auto isMean = [mean](std::optional<double> value) { return value && std::abs(*value - mean) < 1e-5; };
        std::vector<Record> weighed;
        QVERIFY(QTest::qWaitFor(
            [&] {
                RunUpdate update;
                run->drain(update);
                std::ranges::copy_if(update.delta.records, std::back_inserter(weighed),
                                     [](const Record& each) { return each.weights.has_value(); });
                // Evaluations go by the clock, so their number does not say how far the workers have come.
                return weighed.size() > 25 && std::ranges::all_of(weighed.back().workers, isMean, &WorkerRow::value);
            },
            kWaitMs));
        run->requestStop();
        QVERIFY(isMean(run->wait().final.metrics.valueMean));
        for (const Record& each : weighed) {
            QVERIFY(each.weights->inFlight > -1e-12);
            QVERIFY(std::abs(each.weights->living + each.weights->inFlight - 1.0) < 1e-12);
            QVERIFY(isMean(each.metrics.valueMean));
        }
    }

    void aPushFromBeyondACutIsNotCountedBeforeIt()
    {
        const Site site;
        const NodeThread a(site.file("A"), {});
        QVERIFY(site.owner({a.address})->start(endless({"nodes.min_peers=1", "protocol.probability=0"}), kAlways));
        Insider b(site.file("B"), a, 0);
        QVERIFY(b.until([&] { return b.has(StatusReport()) && !b.mesh->connectedPeers().empty(); }));
        const ModelCodec codec(endless(), nullptr);
        RoutedMessage message;
        message.from = 2;
        message.count = std::size_t(endless().dimension);
        message.weight = SumWeight(0.125);
        std::uint64_t number = 0;
        for (const auto& cutAndHeld : {std::pair(5U, 0.5), {6U, 0.625}}) {
            b.send({encodeEnvelope({b.run, Push{++number, 1, codec.encodeHeader(message), cutAndHeld.first}}),
                    codec.encodeModel(FlatArray(message.count, 1.0F))});
            SnapshotReply last;
            QVERIFY(b.until([&] {
                b.sendPayload(SnapshotRequest{cutAndHeld.first, false, cutAndHeld.first});
                last = b.has(SnapshotReply())
                           ? std::get<SnapshotReply>(
                                 decodeEnvelope(b.newest[Payload(SnapshotReply()).index()].header)->payload)
                           : last;
                return last.requestId == cutAndHeld.first && last.balance;
            }));
            QCOMPARE(last.balance->held.weight, cutAndHeld.second);
        }
    }

    void outagesLastFromWhenTheyAreNoticed()
    {
        OutageTracker outages(*makeDistributedScenario(endless(), {"A", "network"}));
        for (const Event& event : std::vector<Event>{{1, EventKind::pcUp, "A", ""},
                                                     {2, EventKind::pcSilent, "network", ""},
                                                     {3, EventKind::pcCut, "network", ""},
                                                     {4, EventKind::pcSilent, "network", ""},
                                                     {5, EventKind::pcDead, "network", ""},
                                                     {6, EventKind::pcUp, "network", ""},
                                                     {7, EventKind::pcSilent, "X", ""}}) {
            outages.update(event);
        }
        const std::vector<FaultInstance> all = outages.combinedWith({});
        QCOMPARE(all.size(), 2U);
        QVERIFY(all[0].fault.workers == (std::vector{2, 3}));
        QVERIFY(all[0].fault.atS == 2);
        QVERIFY(all[0].endedS == 6);
        QVERIFY(all[1].fault.kind == FaultKind::partition);
        QVERIFY(all[1].isActive());
    }

    void aScenarioMayFixTheScaling()
    {
        const auto prepared = [](const std::string& scaling) {
            return prepareRun(endless({"workload=training", "dataset.scaling=" + scaling}), images(200, 256), 1);
        };
        QCOMPARE(prepared("[[100, 50]]")->data->scaling.mean, std::vector{100.0F});
        QCOMPARE(prepared("[[100, 50]]")->data->scaling.deviation, std::vector{50.0F});
        QVERIFY(
            prepared("[[1, 1], [1, 1]]").error().str().starts_with("dataset.scaling: it has 2 entries but needs 1"));
        for (const std::string wrong : {"[[1, 0]]", "[1, 1]", "[[1e99, 1]]", "7"}) {
            QVERIFY(!parseScenario(toJson(endless()), {"dataset.scaling=" + wrong}));
        }
    }

    void whatDiffersIsNamed()
    {
        zmq::context_t context;
        Socket socket(context, zmq::socket_type::pair);
        QCOMPARE(
            std::get<Connection::Rejection>(Connection(socket, {}).receiveFrame("gossiplab 1.9 \x1b[", 0, {})).version,
            "1.9");
    }

    void aNodeFileFillsInWhatOptionsLeaveOpen()
    {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString();
        NodeAgentOptions station{.memberFile = path + "/A.member", .port = 0};
        NodeOptions node;
        const auto with = [&](const char* text) {
            (void)platform::writeFileAtomically(path + "/node.json", text);
            return applyNodeConfigFile(station, node);
        };
        QVERIFY(with(R"({"data": "pictures", "port": 9, "interface": "lo", "threads": 3, "peers": ["b:1"]})"));
        QCOMPARE(std::filesystem::path(node.dataPath).generic_string(), path + "/pictures");
        QVERIFY(station.port == 0);
        QVERIFY(station.interface == "lo");
        QVERIFY(node.threads == 3);
        QVERIFY(station.peers.size() == 1);
        for (const char* wrong : {"", "[]", R"({"prot": 1})", R"({"port": 70000})", R"({"peers": "b"})"}) {
            QVERIFY(with(wrong).error().str().starts_with((std::filesystem::path(path) / "node.json: ").string()));
        }
    }

    void evenWithTheKeysNoImageNameOrPathIsToBeRead()
    {
        const Site site;
        const DatasetPtr data = images(64, 256);
        const NodeThread a(site.file("A"), {}, data);
        const auto owner = site.owner({a.address});
        QVERIFY(
            owner->start(endless({"workload=training", "nodes.min_peers=1", "dataset.path=/secret-of-the-owner",
                                  R"(dataset.import.exclude=["secret-1"])", "dataset.import.corrections=/secret-2"}),
                         kAlways));
        for (const std::optional<int> port : {std::optional(0), std::optional<int>()}) {
            Insider insider(site.file("B"), a, port);
            QVERIFY(insider.until([&] {
                insider.send({encodeEnvelope({0, Heartbeat()})});  // It names no run, and so is sent the manifest.
                for (const Payload& text : {Payload(Insider::report()), Payload(SnapshotRequest{randomId(), !port})}) {
                    insider.sendPayload(text);
                }
                return insider.has(RunManifest()) && insider.has(StatusReport()) && insider.has(SnapshotReply()) &&
                       (!port || insider.has(ChannelMessage()));
            }));
            QVERIFY(insider.receivedBytes.find("schema_version") != std::string::npos);
            QCOMPARE(insider.receivedBytes.find("secret"), std::string::npos);
            for (auto pixel = data->train.pixels.begin(); pixel != data->train.pixels.end(); pixel += 8) {
                QCOMPARE(insider.receivedBytes.find(std::string(pixel, pixel + 8)), std::string::npos);
            }
        }
    }

    void aMemberIsHeldToItsRoleAndTheWireFormat()
    {
        const Site site;
        const NodeThread a(site.file("A"), {});
        QVERIFY(site.owner({a.address})->start(endless({"nodes.evaluation=local"}), kAlways, {.withoutAbsent = true}));
        QTRY_VERIFY_WITH_TIMEOUT(a.pcMetrics().state == PcState::running, kWaitMs);
        QVERIFY(inviteMember(site.net, {"guest", {.worker = false, .observer = true}}, site.file("guest")));
        Insider guest(site.file("guest"), a);
        QVERIFY(guest.until([&] { return guest.run != 0 && !guest.mesh->connectedPeers().empty(); }));
        guest.sendPayload(LogEntries{{1, 0.0, FlowCommand::stop}});
        guest.sendPayload(RunManifest());
        guest.sendPayload(SnapshotRequest{1, true});
        guest.sendPayload(Push());
        guest.send({"rubbish"});
        guest.send({encodeEnvelope({guest.run + 1, Push()})});
        guest.send({"", std::make_shared<const std::string>(1 << 20, 'x')});
        const std::string expected = "malformed 1, not-allowed 4, other-scenario 1, oversized 1";
        QVERIFY2(guest.until([&] { return formatRejections(a.pcMetrics()).starts_with(expected); }),
                 formatRejections(a.pcMetrics()).c_str());
        QVERIFY(a.pcMetrics().state == PcState::running);
        QVERIFY(!guest.has(SnapshotReply()));
    }

    /// A node that hosts workers is trusted, so its damaged messages may end the run. They must not crash a node or an
    /// observer.
    void mutatedMessagesCrashNoNode()
    {
        for (int seed = 1; seed <= seeds(4); ++seed) {
            const Site site;
            const NodeThread a(site.file("A"), {});
            const auto owner = site.owner({a.address});
            QVERIFY(owner->start(endless({"nodes.min_peers=1", "nodes.dead_after_s=2", "stop={\"steps\": 1e12}"}),
                                 kAlways));
            const auto run = std::move(*owner->observe(nullptr, {}, {.folder = site.net + "/seen"}));
            Insider rogue(site.file("B"), a, 0);
            QVERIFY(rogue.until([&] { return rogue.run != 0 && rogue.mesh->connectedPeers().size() == 2; }));
            RandomStream random(std::uint64_t(seed), RandomPurpose::noise, 0);
            Fault fault;
            fault.kind = FaultKind(2 * seed);
            fault.workers = {1};
            fault.forS = 0.1;
            StatusReport detailed = Insider::report();
            detailed.balance = WeightBalance{0.5, {0.5}, 0.0, {{1, {0.1}}}};
            detailed.details = ObserverDetails{
                {{2, 0}}, {0, 0, 0, 0}, {{2, {0.5, 0.5}}}, 0, {{0.0, EventKind::rejoined, "", ""}}, {{}}};
            detailed.details->events.front().worker = 2;
            int rounds = 0;
            QVERIFY(rogue.until([&] {
                detailed.stampS = steadyS();
                for (const Payload& text :
                     std::vector<Payload>{Insider::report(), detailed, Heartbeat(), SnapshotRequest(),
                                          SnapshotReply{1, 2}, Ack{5, {4}}, Offer{1}, Grant{1}, Push{1, 1, "x"},
                                          LogEntries{{random(), 0.0, fault}, {random(), 0.0, EndFaults{{1}}}}}) {
                    for (int again = 0; again < 3; ++again) {
                        rogue.send({signedAgain(mutated(encodeEnvelope({rogue.run, text}), random),
                                                {"B", rogue.mesh->signer()})});
                    }
                }
                return ++rounds > 100;
            }));
            QVERIFY(rogue.until([&] { return a.pcMetrics().refused["malformed"] > 100; }));
            rogue.mesh.reset();
            run->requestStop();
            QVERIFY(run->wait().outcome != RunState::failed);
        }
    }
};

QTEST_GUILESS_MAIN(TestNodeAgent)

}  // namespace test_node_agent

#include "test_node_agent.moc"
