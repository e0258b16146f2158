// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/files.h"
#include "engine/remote/node/audit_log.h"
#include "engine/remote/node/memory_estimate.h"
#include "engine/remote/node/node_agent_impl.h"
#include "engine/remote/node/site_rules.h"
#include "engine/remote/session/agreement.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/node_thread.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>

namespace test_site_policy {

using namespace gossip;
using namespace gossip::remote;
using namespace gossip::test;

namespace {

constexpr int kWaitMs = 60000;

Scenario training(const std::vector<std::string>& settings = {})
{
    const auto scenario = parseScenario(R"({"schema_version": 1, "model": {"id": "softmax"}, "training": {"batch": 8},
        "workers": {"count": 1, "step_ms": 10}, "stop": {"seconds": 600}})",
                                        settings);
    return *makeDistributedScenario(*scenario, {"A"});
}

/// Returns images of which the first \p defects are of the class NG.
DatasetPtr images(std::uint16_t count, std::uint16_t defects)
{
    Dataset set{"secret-set", {1, 4, 4}, {"OK", "NG"}, {}, {}};
    for (std::uint16_t i = 0; i < count; ++i) {
        set.train.labels.push_back(i < defects ? 1 : 0);
        set.train.pixels.insert(set.train.pixels.end(), 16, std::uint8_t(i));
    }
    set.test = set.train;
    return std::make_shared<const Dataset>(set);
}

/// Returns the refusal of the default policy, or an empty string.
std::string samplesRefusal(const DatasetPtr& data, const std::vector<std::string>& settings)
{
    const Result<void> checked = checkSamples("A", {}, *layOutRun(training(settings), "A", true, data));
    return checked ? "" : checked.error().str();
}

std::vector<nlohmann::json> auditLines(const std::string& path)
{
    std::vector<nlohmann::json> lines;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        lines.push_back(nlohmann::json::parse(line, nullptr, false));
    }
    return lines;
}

/// The node A with its own data, and a controller whose program sends whatever it likes.
struct HostileController {
    HostileController()
    {
        (void)createCluster(net);
        (void)inviteMember(net, {"A"}, net + "/../A.member");
        node.emplace(net + "/../A.member", std::vector<std::string>(), images(64, 32));
        agent.emplace(std::move(*transport::EncryptedMesh::open({ownerMemberFile(net), {}, {node->address}})));
        (void)QTest::qWaitFor([this] { return !agent->status().connectedNodes().empty(); }, kWaitMs);
    }
    /// Returns the profile with which the node accepts a proposal.
    DatasetProfile propose(std::uint64_t id, const RunManifest& manifest)
    {
        agent->propose(*CommandLog::create(id, agent->withSignature(id, manifest)));
        (void)QTest::qWaitFor([this] { return !agent->proposals().replies().empty(); }, kWaitMs);
        const ProposalReply reply = agent->proposals().replies().at("A").second;
        agent->propose(nullptr);
        return std::get<DatasetProfile>(reply.profileOrProblem);
    }
    /// Sends a signed run, and returns why the node has not joined it.
    std::string force(std::uint64_t id, RunManifest manifest)
    {
        manifest.initialNodes = {{"A", 1}};
        agent->setNewestRun(*CommandLog::create(id, agent->withSignature(id, manifest)), true);
        (void)QTest::qWaitFor(
            [&] {
                const std::optional<SharedRun> run = node->station->status().run;
                return run && run->id == id && node->pcMetrics().state != PcState::preparing;
            },
            kWaitMs);
        return node->pcMetrics().problem.str();
    }

    QTemporaryDir folder;
    std::string net = folder.filePath("plant.net").toStdString();
    std::optional<NodeThread> node;
    std::optional<NodeAgent::Impl> agent;
};

}  // namespace

/// Tests the site policy against a modified program, and the audit log. test_site_limits.py tests whole processes.
class TestSitePolicy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void skippingTheProposalDoesNotSkipThePolicy()
    {
        HostileController hostile;
        const DatasetProfile profile = hostile.propose(9, {1, toJson(training()), true});
        std::uint64_t id = 0;
        for (const auto& [setting, key] : {std::pair("training.batch=1", "policy.min_batch"),
                                           {"stop.steps=1", "policy.min_steps"},
                                           {"stop.epochs=1", "policy.min_steps"},
                                           {"stop.seconds=0.1", "policy.min_steps"},
                                           {"workers.count=9", "policy.min_batch"}}) {
            ++id;
            const std::string why = hostile.force(id, {id, toJson(training({setting})), true, profile});
            QVERIFY2(why.find(key) != std::string::npos, why.c_str());
        }
        QTRY_COMPARE_WITH_TIMEOUT(hostile.node->pcMetrics().refused["site-policy"], id, kWaitMs);
    }

    void theIdOfAProposalDoesNotCarryItsDataIntoAnotherRun()
    {
        HostileController hostile;
        const DatasetProfile profile = hostile.propose(7, {1, toJson(training()), true});
        const std::string why = hostile.force(7, {1, toJson(training({"training.batch=1"})), true, profile});
        QVERIFY2(why.find("policy.min_batch") != std::string::npos, why.c_str());
    }

    void aRunNamesNoFileOfTheNodeAndHasNoControlCharacters()
    {
        const nlohmann::json honest = nlohmann::json::parse(toJson(training()));
        QVERIFY(CommandLog::create(1, {1, honest.dump()}));
        for (const char* change : {R"({"dataset": {"import": {"exclude": ["OK/1.png"]}}})",
                                   R"({"dataset": {"import": {"list": "labels.csv"}}})",
                                   R"({"dataset": {"import": {"corrections": "a.csv"}}})", R"({"name": "a\u001bc"})",
                                   R"({"name": "../../escape"})", R"({"workers": {"count": 100000}})"}) {
            nlohmann::json scenario = honest;
            scenario.merge_patch(nlohmann::json::parse(change));
            QVERIFY2(!CommandLog::create(1, {1, scenario.dump()}), change);
        }
    }

    void weightsMustNotSingleOutSamples()
    {
        // With two defects among n samples and balanced weights, the effective size is 4 / (1/2 + 1/(n - 2)) < 8.
        for (const char* setting : {"training.class_weights=balanced", "training.sampling=balanced",
                                    R"(training.class_weights={"NG": 1000})"}) {
            QVERIFY2(samplesRefusal(images(200, 2), {setting}).ends_with("--set training.sampling=shuffle."), setting);
            QCOMPARE(samplesRefusal(images(200, 9), {setting}), "");
        }
    }

    void aClassMayBeRareButMustNotBeMadeRare()
    {
        QCOMPARE(samplesRefusal(images(40, 2), {}), "");
        QCOMPARE(samplesRefusal(images(40, 2), {"dataset.train_limit=1000"}), "");
        QCOMPARE(samplesRefusal(images(40, 8), {"dataset.train_limit=40"}), "");
        QVERIFY(samplesRefusal(images(40, 2), {"dataset.train_limit=40"}).ends_with("--set dataset.train_limit=0."));
        QVERIFY(samplesRefusal(images(40, 2), {"dataset.split.test_share=0.9"}) != "");
        QVERIFY(samplesRefusal(images(7, 3), {}).starts_with("A has fewer than 8"));
        QCOMPARE(samplesRefusal(images(8, 3), {}), "");
    }

    void usualSchedulesPassButNotThoseThatKeepOneStep()
    {
        const auto passes = [](std::vector<std::string> settings) {
            settings.emplace_back("stop.steps=20");
            return bool(checkRunLength("A", 20, training(settings), 64));
        };
        for (const std::string kind : {"constant", "cosine", "linear", "wsd"}) {
            QVERIFY(passes({"training.schedule.kind=" + kind, "training.schedule.warmup_share=0.1"}));
        }
        QVERIFY(!passes({R"(training.schedule={"kind": "step", "at_epochs": [0.1], "factor": 0})"}));
        QVERIFY(!passes({"training.learning_rate=1", "training.weight_decay=1"}));
    }

    void thePolicyIsReadFromTheNodeFile()
    {
        const QTemporaryDir folder;
        NodeAgentOptions agent{.memberFile = folder.filePath("A.member").toStdString()};
        NodeOptions node;
        const auto with = [&](const std::string& policy) {
            (void)platform::writeFileAtomically(folder.filePath("node.json").toStdString(),
                                                "{\"policy\": " + policy + "}");
            return bool(applyNodeConfigFile(agent, node));
        };
        QVERIFY(with(R"({"controllers": ["B"], "min_batch": 1, "min_steps": 0, "columns": ["x", "y"], )"
                     R"("label_columns": ["z"], "memory_mb": 500, "share_lone_model": true})"));
        QCOMPARE(describePolicy(node.policy).str(),
                 R"(Site policy: controllers "B"; min_batch 1; min_steps 0; )"
                 R"(columns "x", "y"; label_columns "z"; memory_mb 500; share_lone_model true)");
        for (const char* wrong : {"[]", R"({"min_bach": 8})", R"({"min_batch": 0})", R"({"controllers": []})"}) {
            QVERIFY2(!with(wrong), wrong);
        }
    }

    void repeatsAreCountedInOneLine()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("audit.jsonl").toStdString();
        std::ofstream(path) << "{\"torn";
        AuditLog log;
        log.record({"B", "10.0.0.2", "models", "received"}, 0.0);
        QVERIFY(log.open(path));
        for (int second = 1; second <= AuditLog::kWindowS; ++second) {
            log.record({"B", "10.0.0.2", "models", "received"}, second);
            log.closeWindows(second);
        }
        const std::vector<nlohmann::json> lines = auditLines(path);
        QCOMPARE(lines.size(), 3U);
        QVERIFY(lines[1]["address"] == "10.0.0.2" && !lines[1].contains("repeats"));
        QVERIFY(lines[2]["repeats"] == 600);

        std::filesystem::rename(path, path + ".1");
        QVERIFY(log.write({"B", {}, "start", "accepted"}));
        QCOMPARE(auditLines(path).size(), 1U);
        std::filesystem::remove_all(folder.path().toStdString());
        QVERIFY(!log.write({"B", {}, "start", "accepted"}));
    }

    void aFloodIsCountedAndHidesNothingElse()
    {
        constexpr int kFlood = 3600;  // One request per second for an hour.
        const QTemporaryDir folder;
        const std::string path = folder.filePath("audit.jsonl").toStdString();
        {
            AuditLog log;
            QVERIFY(log.open(path));
            for (int i = 0; i < kFlood; ++i) {
                log.record({"B", {}, "proposal", "refused", {{"run", i}}}, i);
                log.closeWindows(i);
            }
            log.record({"B", {}, "models", "received"}, kFlood);
            log.record({"C", {}, "proposal", "refused"}, kFlood);
        }
        const std::vector<nlohmann::json> lines = auditLines(path);
        QVERIFY(lines.size() < 400);
        int requests = 0;
        int others = 0;
        for (const nlohmann::json& line : lines) {
            requests += line.value("repeats", 1);
            others += line["request"] == "models" || line["sender"] == "C" ? 1 : 0;
        }
        QCOMPARE(requests, kFlood + 2);
        QCOMPARE(others, 2);
    }
};

QTEST_GUILESS_MAIN(TestSitePolicy)

}  // namespace test_site_policy

#include "test_site_policy.moc"
