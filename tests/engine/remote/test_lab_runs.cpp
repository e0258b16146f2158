// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "datasets/catalog/catalog.h"
#include "engine/core/checksum.h"
#include "engine/core/spec/import_spec.h"
#include "engine/exchange/network/compression.h"
#include "engine/remote/session/command_log.h"
#include "engine/remote/session/model_codec.h"
#include "engine/run/metrics/outage_tracker.h"
#include "engine/run/run_setup.h"
#include "engine/scenario/parser.h"
#include "tests/support/pc_rig.h"
#include "tests/support/seeds.h"
#include "tests/support/start_values.h"

#include <cstring>
#include <future>
#include <numeric>

namespace test_lab_runs {

using namespace gossip;
using namespace gossip::remote;
using namespace gossip::test;
using namespace gossip::transport;

namespace {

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
        set.train.origins.push_back({"secret-" + std::to_string(i)});
        std::generate_n(std::back_inserter(set.train.pixels), 16, [&] { return random.below(brightest); });
    }
    set.test = set.train;
    return std::make_shared<const Dataset>(set);
}

/// Returns a status report from the PC that has the workers 2 and 3.
StatusReport reportOfB()
{
    StatusReport report;
    report.stampS = steadyS();
    report.steps.resize(4);
    report.replicas.emplace_back().replica = 2;
    report.replicas.emplace_back().replica = 3;
    return report;
}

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

/// Starts \p scenario on the leader "A" and on one more PC, which may be an insider.
std::unique_ptr<Run> startOn(PcRig& rig, const Scenario& scenario, const RunOptions& options = {})
{
    Node& leader = *rig.nodes.at("A");
    const auto pretend = [&rig](NodeState state) {
        for (const Insider& insider : rig.insiders) {
            insider.sendPayload(Heartbeat{.metrics = {state}, .reachable = {"A", "B"}});
        }
    };
    rig.until([&] { return pretend(NodeState::idle), leader.status().connectedNames().size() == 2; });
    const DatasetPtr data = scenario.workload == Workload::training ? *datasets::load(scenario.dataset) : nullptr;
    auto started = std::async(std::launch::async, [&] { return leader.startRun(scenario, data, options, always); });
    rig.until([&] {
        pretend(NodeState::prepared);
        for (const Insider& insider : rig.insiders) {
            insider.sendPayload(reportOfB());
        }
        return started.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    });
    return std::move(*started.get());
}

}  // namespace

/// Tests runs of the Lab on real sockets, and what a modified program can do to them. test_pcs.py tests whole
/// processes.
class TestLabRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void packedValuesAreThoseOfTheModelledNetwork()
    {
        RandomStream random(1, RandomPurpose::noise, 0);
        for (const Compression compression : {Compression::none, Compression::bf16, Compression::int8}) {
            std::vector<float> values(700);
            std::generate_n(values.begin(), 400, [&] { return float(random.normal()); });
            std::vector<float> come(values.size());
            unpack(*ModelCodec(endless(), std::size_t(endless().dimension)).encodeValues(values, compression),
                   compression, come);
            quantizeInPlace(values, compression);
            QCOMPARE(come, values);
            values[5] = NAN;
            unpack(*ModelCodec(endless(), std::size_t(endless().dimension)).encodeValues(values, compression),
                   compression, come);
            QVERIFY(std::isnan(come[5]));
        }
    }

    void sketchesKeepDistancesWithinAFewPercent()
    {
        const FlatArray ones(20000, 1.0F);
        double squares = 0.0;
        for (int seed = 0; seed < 40; ++seed) {
            const FlatArray sketch =
                ModelCodec(endless({"workload_options.dimension=20000", "seed=" + std::to_string(seed)}), 20000)
                    .sketch(ones);
            squares +=
                std::pow(std::inner_product(sketch.begin(), sketch.end(), sketch.begin(), 0.0) / 20000 - 1.0, 2) / 40;
        }
        QVERIFY(std::sqrt(squares) < 0.06);
    }

    void whatIsDoneToTheLeadersRunIsDoneEverywhere()
    {
        PcRig rig;
        rig.lead("A");
        const Node& member = rig.join("B");
        const std::unique_ptr<Run> run = startOn(rig, endless());
        RunUpdate update;
        const auto now = [&] { return run->drain(update), update.status; };
        QTRY_VERIFY_WITH_TIMEOUT(now().steps > 40, kWaitMs);
        Intervention crash;
        crash.workers = {3};
        run->post(crash);
        QTRY_VERIFY_WITH_TIMEOUT(now().workers[3].state == WorkerState::crashed, kWaitMs);
        run->endInterventions({now().interventions->active().front().id});
        QTRY_VERIFY_WITH_TIMEOUT(now().workers[3].state == WorkerState::running, kWaitMs);
        run->pause();
        std::uint64_t steps = 0;
        while (steps != now().steps) {
            steps = update.status.steps;
            // Nodes do not acknowledge a pause, so poll until their reported step count has stopped changing.
            QTest::qWait(1000);
        }
        run->resume();
        QTRY_VERIFY_WITH_TIMEOUT(now().steps > steps + 40, kWaitMs);
        run->requestStop();
        const WeightAccount account = *run->wait().weights;
        QVERIFY(account.givenUp > 0.0);
        QVERIFY(std::abs(account.living + account.givenUp - 1.0) < 1e-12);
        QTRY_VERIFY_WITH_TIMEOUT(member.joinedRun()->run->hasEnded(), kWaitMs);
        QCOMPARE(member.joinedRun()->workers, (std::vector{2, 3}));
    }

    void aPcThatDropsOutDuringTheStartIsNamedAndTheOthersRun()
    {
        PcRig rig;
        Node& leader = rig.lead("A");
        rig.join("B");
        rig.join("C");
        QVERIFY(rig.untilConnected(leader, 3));
        rig.nodes.erase("C");
        const auto run =
            leader.startRun(endless({R"(nodes.hosts={"A": [0, 1], "B": [2], "C": [3]})"}), nullptr, {}, always);
        QVERIFY(run);
        RunUpdate update;
        std::set<std::string> silent;
        QVERIFY(rig.until([&] {
            (*run)->drain(update);
            for (const Event& event : update.delta.events) {
                if (event.kind == EventKind::nodeSilent) {
                    silent.insert(event.subject);
                }
            }
            return update.status.workers[2].steps > 10 && !silent.empty();
        }));
        QVERIFY(silent == std::set<std::string>{"C"});
    }

    void aRunFinishesWithoutItsLeader()
    {
        PcRig rig;
        rig.lead("A");
        const Node& member = rig.join("B");
        const std::unique_ptr<Run> run = startOn(rig, endless({"stop.seconds=3"}));
        rig.nodes.erase("A");
        QTRY_VERIFY_WITH_TIMEOUT(member.joinedRun() && member.joinedRun()->run->hasEnded(), kWaitMs);
        QVERIFY(member.joinedRun()->run->wait().outcome == RunState::finished);
    }

    void theLedgerIsExactAtEveryEvaluation()
    {
        PcRig rig;
        rig.lead("A");
        rig.join("B");
        const std::unique_ptr<Run> run =
            startOn(rig, endless({"workers.step_ms=1", "protocol.probability=1", "evaluation.every_s=0.1"}));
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

    /// The running averages of these workers are several times closer to each other than the models that train.
    void theObserverTestsRunningAveragesButMeasuresTheLatestModels()
    {
        struct Means {
            double accuracy = 0.0;
            double divergence = 0.0;
        };
        const auto meansWith = [](const std::string& average) {
            PcRig rig;
            rig.lead("A");
            rig.join("B");
            const std::unique_ptr<Run> run =
                startOn(rig, endless({"workload=training", "dataset.id=digits", "dataset.partition.kind=labels",
                                      "dataset.partition.labels_per_worker=3", "protocol.probability=0.1",
                                      "stop.steps=2000", "training.running_average=" + average}));
            run->wait();
            RunUpdate update;
            run->drain(update);
            std::vector<Record>& records = update.delta.records;
            std::erase_if(records, [](const Record& each) {
                return each.metrics.steps < 1000 || !each.metrics.testAccuracy || !each.metrics.consensusDistance;
            });
            Means means;
            for (const Record& each : records) {
                means.accuracy += *each.metrics.testAccuracy / double(records.size());
                means.divergence += *each.metrics.consensusDistance / double(records.size());
            }
            return means;
        };
        const Means plain = meansWith("false");
        const Means averaging = meansWith("true");
        qInfo("accuracy %.2f and %.2f, divergence %.3g and %.3g", plain.accuracy, averaging.accuracy, plain.divergence,
              averaging.divergence);
        QVERIFY(averaging.accuracy > plain.accuracy);
        QVERIFY(averaging.divergence > 0.4 * plain.divergence);
    }

    /// The insider is the leader, so that it can take cuts, and has the workers 2 and 3.
    void aPushFromBeyondACutIsNotCountedBeforeIt()
    {
        PcRig rig;
        Insider& b = rig.leadAsInsider("B");
        rig.join("A");
        const Scenario scenario = *makeDistributedScenario(endless({"protocol.probability=0"}), {"A", "B"});
        RunManifest manifest{toJson(scenario)};
        QVERIFY(rig.until([&] { return b.connected() == 1; }));
        manifest.initialNodes = {{"A", b.board.mesh().connectedPeers().begin()->first}};
        b.run = 7;
        QVERIFY(rig.until([&] {
            return b.sendPayload(manifest),
                   b.latest<StatusReport>() && b.latest<StatusReport>()->phase == SessionPhase::running;
        }));
        const ModelCodec codec(endless(), std::size_t(endless().dimension));
        RoutedMessage message;
        message.from = 2;
        message.count = std::size_t(endless().dimension);
        message.weight = SumWeight(0.125);
        std::uint64_t number = 0;
        for (const auto& cutAndHeld : {std::pair(5U, 0.5), {6U, 0.625}}) {
            b.send({encodeEnvelope({b.run, Push{++number, 1, codec.encodeHeader(message), cutAndHeld.first}}),
                    codec.encodeValues(FlatArray(message.count, 1.0F))});
            QVERIFY(rig.until([&] {
                b.sendPayload(SnapshotRequest{cutAndHeld.first, false, cutAndHeld.first}, true);
                const auto* last = b.latest<SnapshotReply>();
                return last && last->requestId == cutAndHeld.first && last->balance;
            }));
            QCOMPARE(b.latest<SnapshotReply>()->balance->held.weight, cutAndHeld.second);
        }
    }

    void outagesLastFromWhenTheyAreNoticed()
    {
        OutageTracker outages(*makeDistributedScenario(endless(), {"A", "network"}));
        for (const Event& event : std::vector<Event>{{1, EventKind::nodeUp, "A", ""},
                                                     {2, EventKind::nodeSilent, "network", ""},
                                                     {3, EventKind::nodeCut, "network", ""},
                                                     {4, EventKind::nodeSilent, "network", ""},
                                                     {5, EventKind::nodeDead, "network", ""},
                                                     {6, EventKind::nodeUp, "network", ""},
                                                     {7, EventKind::nodeSilent, "X", ""}}) {
            outages.update(event);
        }
        const std::vector<InterventionInstance> all = outages.combinedWith({});
        QCOMPARE(all.size(), 2U);
        QVERIFY(all[0].intervention.workers == (std::vector{2, 3}));
        QVERIFY(all[0].intervention.atS == 2);
        QVERIFY(all[0].endedS == 6);
        QVERIFY(all[1].intervention.kind == InterventionKind::partition);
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

    void aMemberItselfRefusesWhatIsNotABuiltInExample()
    {
        PcRig rig;
        Insider& leader = rig.leadAsInsider("A");
        const Node& member = rig.join("B");
        const Scenario harmless = *makeDistributedScenario(endless({"workload=training", "dataset.id=digits"}), {"B"});
        const std::vector<std::pair<std::function<void(Scenario&)>, std::string>> attacks{
            {[](Scenario& s) { s.dataset.path = "/home"; }, "only in a study"},
            {[](Scenario& s) { s.dataset.import->corrections = "/etc/passwd"; }, "dataset.import.corrections"},
            {[](Scenario& s) { s.dataset.import->exclude = {"secret.png"}; }, "dataset.import.exclude"},
            {[](Scenario& s) { s.model = {.id = "patch-head", .layers = {}, .backbone = "/home/model.safetensors"}; },
             "model.backbone"},
            {[](Scenario& s) {
                 s = *makeDistributedScenario(endless({"workload_options.dimension=390000", "workers.count=128",
                                                       R"(protocol={"id": "d-psgd"})"}),
                                              {"B"});
             },
             "memory"}};
        for (const auto& [attack, words] : attacks) {
            Scenario scenario = harmless;
            attack(scenario);
            ++leader.run;
            // It skips the proposal, and claims that the run is one of a study.
            const RunManifest manifest{toJson(scenario), {}, {{"B", 1}}, true};
            const std::uint64_t id = leader.run;
            QVERIFY2(rig.until([&, &expected = words] {
                leader.send({encodeEnvelope({id, manifest})});
                const auto* told = leader.latest<Heartbeat>();
                return told && told->metrics.state == NodeState::refused &&
                       told->metrics.problem.str().find(expected) != std::string::npos;
            }),
                     words.c_str());
            QVERIFY(!member.joinedRun());
        }
        QVERIFY(rig.hasAudited("B", {"start", "refused", "only in a study"}));
    }

    void onlyTheLeaderCommandsAndGetsModels()
    {
        PcRig rig;
        const Node& leader = rig.lead("A");
        Insider& rogue = rig.joinAsInsider("B");
        const std::unique_ptr<Run> run = startOn(rig, endless());
        const std::uint64_t id = rogue.run;
        rogue.newest.clear();
        rogue.sendPayload(SnapshotRequest{1, true}, true);
        rogue.sendPayload(SnapshotRequest{1, true});
        rogue.sendPayload(LogEntries{{1, 0.0, FlowCommand::stop}});
        rogue.send({encodeEnvelope({id + 1, RunManifest{toJson(run->scenario()), {}, {{"A", 1}}}})});
        rogue.send({"garbage"});
        QVERIFY(rig.until([&] {
            return rig.hasAudited("A", {"\"B\"", "not-allowed"}) && rig.hasAudited("A", {"malformed"});
        }));
        QCOMPARE(leader.joinedRun()->id, id);
        QVERIFY(!leader.joinedRun()->run->hasEnded());
        QVERIFY(!rogue.latest<SnapshotReply>());
        rig.insiders.clear();
    }

    /// A PC that has workers is trusted, so its damaged messages may end the run. They must not crash another PC.
    void mutatedMessagesCrashNoPc()
    {
        for (int seed = 1; seed <= seeds(4); ++seed) {
            PcRig rig;
            rig.lead("A");
            const Insider& rogue = rig.joinAsInsider("B");
            const std::unique_ptr<Run> run = startOn(rig, endless({"nodes.dead_after_s=2", "stop={\"steps\": 1e12}"}),
                                                     {.folder = rig.optionsOf("seen").folder});
            RandomStream random(std::uint64_t(seed), RandomPurpose::noise, 0);
            StatusReport detailed = reportOfB();
            detailed.balance = WeightBalance{0.5, {0.5}, 0.0, {{1, {0.1}}}};
            detailed.details =
                ObserverDetails{{{2, 0}}, {{2, {0.5, 0.5}}}, 0, {{0.0, EventKind::rejoined, "", ""}}, {{}}};
            detailed.details->events.front().worker = 2;
            int rounds = 0;
            QVERIFY(rig.until([&] {
                detailed.stampS = steadyS();
                for (const Payload& payload :
                     std::vector<Payload>{reportOfB(), detailed, Heartbeat(), SnapshotRequest(), SnapshotReply{1, 2},
                                          Ack{5, {4}}, Offer{1}, Grant{1}, Push{1, 1, "x"}, StudyShare()}) {
                    for (int again = 0; again < 3; ++again) {
                        rogue.send({mutated(encodeEnvelope({rogue.run, payload}), random)});
                    }
                }
                return ++rounds > 100;
            }));
            QVERIFY(rig.until([&] { return rig.hasAudited("A", {"malformed"}); }));
            rig.insiders.clear();
            run->requestStop();
            QVERIFY(run->wait().outcome != RunState::failed);
        }
    }

    void mutatedMessagesOfTheLeaderCrashNoMember()
    {
        for (int seed = 1; seed <= seeds(4); ++seed) {
            PcRig rig;
            Insider& leader = rig.leadAsInsider("B");
            const Node& member = rig.join("A");
            const RunManifest manifest{
                toJson(*makeDistributedScenario(endless({"nodes.dead_after_s=2"}), {"A", "B"})), {}, {{"A", 1}}};
            leader.run = 7;
            QVERIFY(rig.until([&] { return leader.sendPayload(manifest), member.joinedRun().has_value(); }));
            RandomStream random(std::uint64_t(seed), RandomPurpose::noise, 0);
            Intervention fault;
            fault.kind = InterventionKind(2 * seed);
            fault.workers = {1};
            fault.forS = 0.1;
            const LeaderHeartbeat heartbeat{
                {{"A", {}, {NodeState::running, 0.5, {"%1", {"x"}}}, {"B"}}},
                StudyOffer{1, leader.board.mesh().members(), StudyRecipe::pretrained, 0.05}};
            int rounds = 0;
            QVERIFY(rig.until([&] {
                for (const Payload& payload :
                     std::vector<Payload>{heartbeat, StudyShares(), SnapshotRequest(), reportOfB(),
                                          LogEntries{{random(), 0.0, fault}, {random(), 0.0, EndInterventions{{1}}}}}) {
                    leader.send({mutated(encodeEnvelope({leader.run, payload}), random)}, rounds % 2 == 0);
                }
                for (const ClusterNodeStatus& pc : member.status().nodes) {
                    (void)(pc.stateText().str() + pc.detailText().str());
                }
                return ++rounds > 200;
            }));
            QVERIFY(rig.until([&] { return rig.hasAudited("A", {"malformed"}); }));
            rig.insiders.clear();
        }
    }
};

QTEST_GUILESS_MAIN(TestLabRuns)

}  // namespace test_lab_runs

#include "test_lab_runs.moc"
