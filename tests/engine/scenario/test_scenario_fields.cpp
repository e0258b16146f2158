// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/command_line.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/parser.h"
#include "tests/support/random_scenario.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <limits>
#include <set>

namespace test_scenario_fields {

using namespace gossip;
using test::contentOf;
using test::scenarioFrom;
using tests::Json;

namespace {

/// Every path of a document that leads to a single value.
void collectPaths(const Json& json, const std::string& path, std::set<std::string>& paths)
{
    for (const auto& [key, value] : json.items()) {
        const std::string where = path.empty() ? key : path + "." + key;
        if (value.is_object()) {
            collectPaths(value, where, paths);
        } else if (!value.is_array()) {
            paths.insert(where);
        }
    }
}

}  // namespace

/// Tests the field-by-field access to a scenario that the form uses.
class TestScenarioFields : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theCommandOfARunStatesWhatDiffersFromItsTuning();
    void theFieldTableCoversEverySimpleKey();
    void fieldsDescribeThemselves();
    void keysAndValuesHaveReadableLabels();
    void fieldsReadAndSetEveryValueAtTheirBounds();
    void aFieldBeyondItsBoundsIsRefusedAndNothingChanges();
    void namesGroupsAndSpeedsFollowTheNumberOfWorkers();
    void faultsSurviveFewerWorkers();
    void aNewWorkloadGetsItsOwnStop();
    void aNewClockGetsItsOwnStepTime();
};

void TestScenarioFields::theFieldTableCoversEverySimpleKey()
{
    std::set<std::string> written;
    collectPaths(Json::parse(toJson(scenarioFrom("{}"))), "", written);
    for (const ParameterInfo& parameter : findProtocol("gosgd")->parameters) {
        written.erase("protocol." + parameter.key);
    }
    // This is omitted while it is empty.
    written.insert("model.backbone");
    written.erase("workers.speed");  // may be a list
    std::set<std::string> fields;
    for (const FieldInfo& field : scenarioFields()) {
        QVERIFY2(fields.insert(field.path).second, field.path.c_str());
    }
    QVERIFY(fields == written);
    QVERIFY(fields.size() > 40);
}

void TestScenarioFields::fieldsDescribeThemselves()
{
    for (const FieldInfo& field : scenarioFields()) {
        QVERIFY2(!field.label.empty(), field.path.c_str());
        QVERIFY2(field.help.size() > field.label.size(), field.path.c_str());
        QVERIFY2(field.help.back() == '.', field.path.c_str());
        const bool choice = field.type == FieldInfo::Type::choice;
        QVERIFY2(choice != field.choices.empty(), field.path.c_str());
        QVERIFY2(choice || field.maximum >= field.minimum, field.path.c_str());
    }
}

void TestScenarioFields::keysAndValuesHaveReadableLabels()
{
    const auto value = [](const char* path, const char* json) { return valueLabel(path, json).str(); };
    QCOMPARE(value("dataset.partition.kind", "\"iid\""), std::string("IID (uniform)"));
    QCOMPARE(value("protocol.id", "\"allreduce\""), std::string("All-reduce SGD"));
    QCOMPARE(value("network.loss", "0.07"), std::string("7 %"));
    QCOMPARE(value("protocol_overrides.gosgd.probability", "0.0005"), std::string("0.05 %"));
    QCOMPARE(value("training.momentum", "0.9"), std::string("0.9"));  // Not a percentage.
    QCOMPARE(value("network.latency_ms", "20"), std::string("20 ms"));
    QCOMPARE(value("network.bandwidth_mbps", "0"), std::string("unlimited"));
    QCOMPARE(keyLabel("protocol.probability").str(), std::string("Gossip probability"));
    QCOMPARE(keyLabel("protocol_overrides.easgd.tau").str(), std::string("EASGD: Local steps τ"));
    QCOMPARE(keyLabel("protocol_overrides.easgd.momentum").str(), std::string("EASGD: Momentum"));
    QCOMPARE(keyLabel("no.such").str(), std::string("no.such"));
    for (const FieldInfo& field : scenarioFields()) {
        QCOMPARE(keyLabel(field.path).str(), field.label);
    }
}

void TestScenarioFields::fieldsReadAndSetEveryValueAtTheirBounds()
{
    for (const FieldInfo& field : scenarioFields()) {
        std::vector<std::string> values;
        for (const std::string& choice : field.choices) {
            if (choice != "patch-head") {  // It can be set only together with a backbone.
                values.push_back(Json(choice).dump());
            }
        }
        if (field.type == FieldInfo::Type::integer || field.type == FieldInfo::Type::number) {
            for (const double bound : {field.minimum, field.maximum}) {
                values.push_back(bound == double(std::int64_t(bound)) ? std::to_string(std::int64_t(bound))
                                                                      : Json(bound).dump());
            }
        }
        if (field.type == FieldInfo::Type::boolean) {
            values = {"true", "false"};
        }
        if (field.type == FieldInfo::Type::text) {
            values = {"\"x\"", "\"名前\""};
        }
        // Ten thousand workers are allowed only for a vector workload, here with one value each.
        const bool many = field.path == "workers.count" || field.path.starts_with("workload_options");
        const char* baseJson = R"({"training": {"momentum": 0.5}, "workers": {"count": 2, "groups": {"A": [0, 1]}},
                                               "dataset": {"id": "points", "partition": {"classes": {"A": [1]}}}})";
        if (field.path == "topology.id") {
            baseJson = R"({"workers": {"count": 6}, "topology": {"id": "edges",
                                               "edges": [[0, 1], [1, 2], [2, 3], [3, 4], [4, 5], [5, 0]]}})";
        } else if (field.path == "model.backbone") {
            baseJson = R"({"model": {"id": "patch-head", "backbone": "dinov2-small"}})";
        } else if (many) {
            baseJson = R"({"workload": "averaging", "workload_options": {"dimension": 10}})";
        }
        const Scenario base = scenarioFrom(baseJson);
        for (const std::string& value : values) {
            Scenario scenario = base;
            const Result<void> set = test::setKey(scenario, field.path, value);
            QVERIFY2(set, (field.path + "=" + value + ": " + (set ? "" : set.error().str())).c_str());
            QCOMPARE(fieldValue(scenario, field.path), value);
            QVERIFY(parseScenario(toJson(scenario)));
        }
    }
}

void TestScenarioFields::aFieldBeyondItsBoundsIsRefusedAndNothingChanges()
{
    Scenario scenario = scenarioFrom("{}");
    const std::string before = toJson(scenario);
    for (const FieldInfo& field : scenarioFields()) {
        std::vector<std::string> bad = {"[]", "{}"};
        if (field.type != FieldInfo::Type::text) {  // A text needs no quotation marks.
            bad.insert(bad.end(), {"null", "1 2", "NaN"});
        }
        if (field.type == FieldInfo::Type::integer || field.type == FieldInfo::Type::number) {
            bad.insert(bad.end(), {"\"1\"", "-1e-9", Json(field.maximum * 2 + 1).dump()});
        }
        if (field.type == FieldInfo::Type::integer) {
            bad.emplace_back("1.5");
        }
        if (field.type == FieldInfo::Type::choice) {
            bad.insert(bad.end(), {"\"nonsense\"", "1"});
        }
        for (const std::string& value : bad) {
            const Result<void> set = test::setKey(scenario, field.path, value);
            QVERIFY2(!set, (field.path + "=" + value).c_str());
            QVERIFY2(set.error().str().starts_with(field.path + ": "), set.error().str().c_str());
        }
    }
    QVERIFY(test::setKey(scenario, "training.nothing", "1").error().str().starts_with("training.nothing: unknown key"));
    QCOMPARE(toJson(scenario), before);
}

void TestScenarioFields::namesGroupsAndSpeedsFollowTheNumberOfWorkers()
{
    Scenario s = scenarioFrom(contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/two-plants.json").toStdString());
    QVERIFY(test::setKey(s, "workers.speed", "[1, 1, 1, 1, 1, 1, 1, 0.5]"));
    QVERIFY(test::setKey(s, "workers.count", "10"));
    QVERIFY((s.workers.groups == Groups{{"A", {0, 1, 2, 3, 8}}, {"B", {4, 5, 6, 7, 9}}}));
    QCOMPARE(s.workerName(8), std::string("A-5"));
    QCOMPARE(s.workerName(9), std::string("B-5"));
    QCOMPARE(s.workers.speed.size(), std::size_t(10));
    QVERIFY(test::setKey(s, "workers.count", "5"));
    QVERIFY((s.workers.groups == Groups{{"A", {0, 1, 2}}, {"B", {3, 4}}}));
    QCOMPARE(s.workers.names, (std::vector<std::string>{"A-1", "A-2", "A-3", "B-1", "B-4"}));  // B-4 is slow.
    QVERIFY(test::setKey(s, "workers.count", "1"));
    QVERIFY((s.workers.groups == Groups{{"A", {0}}, {"B", {0}}}));
    QCOMPARE(s.workerName(0), std::string("A+B"));
}

void TestScenarioFields::faultsSurviveFewerWorkers()
{
    Scenario s = scenarioFrom("{}");
    QVERIFY(test::setKey(s, "faults", R"([{"at_s": 1, "kind": "crash", "workers": [2, 7]},
                                           {"at_s": 2, "kind": "partition", "groups": [[0, 1, 2, 3]]}])"));
    QVERIFY(test::setKey(s, "workers.count", "4"));  // The workers 0, 2, 4 and 7 remain.
    QCOMPARE(s.interventions.at(0).workers, (std::vector{1, 3}));
    QCOMPARE(s.interventions.at(1).groups.at(0), (std::vector{0, 1}));
}

void TestScenarioFields::aNewWorkloadGetsItsOwnStop()
{
    const ScenarioDocument averaging = test::documentFrom("{}", {"workload=averaging"});
    QVERIFY(averaging.scenario().stop.epochs == 0.0);
    QVERIFY(averaging.scenario().stop.steps == 100000);
    const StopSpec training = averaging.with({"workload=training"})->scenario().stop;
    QVERIFY(training.epochs == 10.0);
    QVERIFY(training.steps == 0);
    QVERIFY(scenarioFrom(R"({"stop": {"epochs": 3}})", {"workload=averaging"}).stop.steps == 100000);
}

void TestScenarioFields::aNewClockGetsItsOwnStepTime()
{
    QCOMPARE(scenarioFrom(R"({"clock": "simulated"})").workers.stepMs, 10.0);
    QVERIFY(scenarioFrom(R"({"clock": "simulated", "workers": {"step_ms": "measure"}})").workers.measureStep);
    Scenario s = scenarioFrom("{}");
    QVERIFY(test::setKey(s, "clock", "\"simulated\""));
    QCOMPARE(s.workers.stepMs, 10.0);
    QVERIFY(test::setKey(s, "workers.step_ms", "\"measure\""));
    QCOMPARE(fieldValue(s, "workers.step_ms"), std::string("\"measure\""));
    QVERIFY(test::setKey(s, "clock", "\"live\""));
    QVERIFY(s.workers.stepMs == 0.0);
    QVERIFY(!s.workers.measureStep);
    QVERIFY(test::setKey(s, "workers.step_ms", "30"));
    QVERIFY(test::setKey(s, "clock", "\"simulated\""));
    QCOMPARE(s.workers.stepMs, 30.0);
}

void TestScenarioFields::theCommandOfARunStatesWhatDiffersFromItsTuning()
{
    const std::string json = contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/healthy-cluster.json").toStdString();
    const auto commandOf = [&](const Settings& settings) {
        return bundledScenarioCommand(scenarioFrom(json, settings), "run").value_or("");
    };
    const std::string start = "gossiplab-cli run healthy-cluster --set protocol.id=downpour";
    QCOMPARE(commandOf({"protocol.id=downpour"}), start);
    QCOMPARE(commandOf({"protocol.id=downpour", "training.learning_rate=0.05"}),
             start + " --set training.learning_rate=0.05");
}

QTEST_GUILESS_MAIN(TestScenarioFields)

}  // namespace test_scenario_fields

#include "test_scenario_fields.moc"
