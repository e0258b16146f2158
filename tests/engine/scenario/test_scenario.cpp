// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/keys/keys.h"
#include "engine/scenario/parser.h"
#include "tests/support/random_scenario.h"
#include "tests/support/run_files.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <limits>
#include <set>

namespace test_scenario {

using namespace gossip;
using tests::Json;

namespace {

QString errorTextOf(const Result<Scenario>& result)
{
    return result ? QString() : QString::fromStdString(result.error().str());
}

std::string shipped(const QString& name)
{
    QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

Scenario parsed(std::string_view json)
{
    const Result<Scenario> result = parseScenario(json);
    if (!result) {
        qFatal("refused: %s", result.error().str().c_str());
    }
    return *result;
}

}  // namespace

/// Tests parsing, validating and writing scenarios.
class TestScenario : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anEmptyScenarioHasEveryDefaultOfTheFormat();
    void aRunWithoutStopKeysEnds();
    void givenStopKeysAreTheOnlyOnes();
    void everyValueOfADocumentArrives();
    void refusals_data();
    void refusals();
    void shippedScenariosReadBackAsTheyWereWritten_data();
    void shippedScenariosReadBackAsTheyWereWritten();
    void twoSitesIsTheFirstScenario();
    void randomScenariosReadBackAsTheyWereWritten();
    void settingsReplaceTheValuesOfTheDocument();
    void invalidSettingsAreRefused_data();
    void invalidSettingsAreRefused();
    void singleWorkersAndClassesHaveValuesOfTheirOwn();
    void settingsCanBeOverriddenPerProtocol();
    void anotherProtocolDropsTheOldOnesParameters();
    void lognormalSpeedsAreNumbersThatTheSeedFixes();
    void aScenarioInMemoryIsCheckedToo();
    void everyImportSettingIsRecorded();
};

void TestScenario::anEmptyScenarioHasEveryDefaultOfTheFormat()
{
    const Json expected = Json::parse(R"({
        "schema_version": 2, "name": "untitled", "seed": 1, "workload": "training",
        "workload_options": {"dimension": 60, "start": "random"},
        "dataset": {"id": "fashion-mnist", "path": "", "train_limit": 0, "test_limit": 0,
                    "partition": {"kind": "iid", "alpha": 0.5, "shards_per_worker": 2, "labels_per_worker": 2, "exponent": 1,
                                  "classes": {}}, "label_noise": 0,
                    "import": {"color": "auto", "fit": "pad", "range": "auto", "class_pattern": "", "part_pattern": "",
                               "file_column": "", "label_column": "", "site_column": "", "part_column": "", "product_column": "", "split_column": "",
                               "good_class": "", "skip_masks": "ask", "files_are_sites": "ask", "classes": {}, "exclude": [],
                               "leave_out": [], "missing": "fill", "encoding": "auto", "separator": "auto", "decimal": "auto",
                               "header_row": 0, "sheet": ""},
                    "split": {"test_share": 0.2, "validation_share": 0, "seed": 1, "keep_similar_together": "ask",
                              "time_order": "ask"},
                    "surface": {"count": 3000, "plants": 3, "noise": 0.01, "imbalance": 1}},
        "model": {"id": "lenet5", "init": ""},
        "training": {"batch": 32, "learning_rate": 0.1, "optimizer": "sgd", "momentum": 0, "nesterov": false, "weight_decay": 0,
                     "clip_norm": 2, "label_smoothing": 0, "sampling": "shuffle",
                     "class_weights": "none",
                     "augment": {"crop": 0, "flip": false, "flip_vertical": false, "quarter_turns": false, "shift": 0, "brightness": 0,
                                 "contrast": 0},
                     "schedule": {"kind": "constant", "at_epochs": [], "factor": 0.1, "decay_share": 0.3, "warmup_epochs": 0,
                                  "warmup_share": 0, "epochs": 0}},
        "workers": {"count": 8, "speed": 1, "step_ms": 0, "step_jitter": 0, "names": [], "groups": {}},
        "protocol": {"id": "gosgd", "timeout_s": 1, "adapt": "none", "budget_mb_per_h": 1000,
                     "p_max": 0.5, "p_min": 0.001, "probability": 0.02,
                     "target": 0.05, "tokens": 3},
        "topology": {"id": "complete"},
        "network": {"latency_ms": 0, "jitter_ms": 0, "bandwidth_mbps": 0, "loss": 0, "delivery": "best-effort",
                    "compression": "none", "server_ms": 0},
        "faults": [], "clock": "live",
        "stop": {"epochs": 10, "seconds": 0, "steps": 0, "target_accuracy": 0},
        "recording": {"every_s": 0.5},
        "evaluation": {"every_s": 0, "samples": 500, "goal": 0.8, "metric": "accuracy"},
        "checkpoint": {"every_s": 30}
    })");
    // A stored run without data spells out few defaults, but has this key of version 5.0.
    QCOMPARE(toJson(parsed(R"({"workload": "averaging", "protocol": {"id": "update-gossip", "push_period": 20}})")),
             toJson(parsed(R"({"workload": "averaging", "protocol": {"id": "update-gossip"}})")));
    for (const char* text : {R"({"schema_version": 1})", "{}", R"({"stop": {}, "protocol": {}})"}) {
        // New keys need not be listed above, but a changed default would change the meaning of existing files.
        for (const auto& change : nlohmann::json::diff(expected, nlohmann::json::parse(toJson(parsed(text))))) {
            QVERIFY2(change["op"] == "add", change.dump().c_str());
            QVERIFY2(!change["path"].get<std::string>().ends_with("/-"), change.dump().c_str());
        }
    }
}

void TestScenario::aRunWithoutStopKeysEnds()
{
    QCOMPARE(parsed("{}").stop.epochs, 10.0);
    for (const char* workload : {"averaging", "random-walk"}) {
        const StopSpec stop = parsed(std::string(R"({"workload": ")") + workload + "\"}").stop;
        QCOMPARE(stop.epochs, 0.0);
        QCOMPARE(stop.steps, std::uint64_t(100000));
    }
}

void TestScenario::givenStopKeysAreTheOnlyOnes()
{
    const StopSpec stop = parsed(R"({"stop": {"seconds": 3}})").stop;
    QCOMPARE(stop.seconds, 3.0);
    QCOMPARE(stop.epochs, 0.0);
    QCOMPARE(parsed(R"({"stop": {"epochs": 0}})").stop.epochs, 0.0);
}

void TestScenario::everyValueOfADocumentArrives()
{
    const Scenario s = parsed(R"({
        "name": "n", "seed": 7, "workload_options": {"dimension": 5}, "title": {"ja": "題"}, "description": {"en": "d"},
        "dataset": {"id": "other", "path": "/data", "train_limit": 10, "test_limit": 11, "label_noise": 0.25,
                    "partition": {"kind": "groups", "alpha": 2, "shards_per_worker": 3, "labels_per_worker": 4, "exponent": 0.5,
                                  "classes": {"Z": [1], "A": [0, 2]}}},
        "model": {"layers": [{"kind": "convolution", "filters": 2, "kernel": 3, "stride": 2, "padding": 1},
                             {"kind": "max-pool", "kernel": 2}, {"kind": "dropout", "rate": 0.25}, {"kind": "linear", "units": 10}]},
        "training": {"batch": 16, "learning_rate": 0.5, "momentum": 0.75, "nesterov": true, "weight_decay": 0.125,
                     "schedule": {"kind": "cosine", "at_epochs": [1, 2], "factor": 0.5, "warmup_epochs": 1, "epochs": 9}},
        "workers": {"count": 3, "speed": [1, 0.5, 2], "step_ms": 5, "step_jitter": 0.5, "names": ["x", "y", "z"], "groups": {"Z": [2], "A": [1, 0]}},
        "protocol": {"id": "gosgd", "probability": 0.25, "timeout_s": 2},
        "network": {"latency_ms": 1, "jitter_ms": 2, "bandwidth_mbps": 3, "loss": 0.5, "delivery": "reliable", "server_ms": 4},
        "faults": [{"at_s": 1, "kind": "partition", "groups": ["Z", [0]], "for_s": 2},
                   {"at_s": 2, "kind": "link", "from": 0, "to": 2, "loss": 1, "bandwidth_mbps": 4},
                   {"at_s": 3, "kind": "slow", "workers": [2, 0], "factor": 4},
                   {"at_s": 4, "kind": "corrupt", "workers": [1], "mode": "noise"},
                   {"at_s": 5, "kind": "probability", "probability": 0.5}],
        "clock": "simulated", "stop": {"epochs": 1, "seconds": 2, "steps": 3, "target_accuracy": 0.5}, "recording": {"every_s": 0.25},
        "evaluation": {"every_s": 4, "samples": 5, "goal": 0.75}, "checkpoint": {"every_s": 12}})");
    QCOMPARE(s.name, std::string("n"));
    QCOMPARE(s.seed, std::uint64_t(7));
    QCOMPARE(s.dimension, 5);
    QCOMPARE(s.title.at("ja"), std::string("題"));
    QCOMPARE(s.description.at("en"), std::string("d"));
    const DatasetSpec& d = s.dataset;
    QVERIFY(d.id == "other");
    QVERIFY(d.path == "/data");
    QVERIFY(d.trainLimit == 10);
    QVERIFY(d.testLimit == 11);
    QVERIFY(d.labelNoise == 0.25);
    const PartitionSpec& p = d.partition;
    QVERIFY(p.kind == PartitionKind::groups);
    QVERIFY(p.alpha == 2);
    QVERIFY(p.shardsPerWorker == 3);
    QVERIFY(p.labelsPerWorker == 4);
    QVERIFY(p.exponent == 0.5);
    QVERIFY((p.classes == Groups{{"Z", {1}}, {"A", {0, 2}}}));
    QVERIFY(s.model.id.empty());
    const std::vector<LayerSpec> layers = {
        {.kind = LayerKind::convolution, .filters = 2, .kernel = 3, .stride = 2, .padding = 1},
        {.kind = LayerKind::maxPool, .kernel = 2, .stride = 2},
        {.kind = LayerKind::dropout, .rate = 0.25},
        {.kind = LayerKind::linear, .units = 10}};
    QVERIFY(s.model.layers == layers);
    const TrainingSpec& t = s.training;
    QVERIFY(t.batch == 16);
    QVERIFY(t.learningRate == 0.5);
    QVERIFY(t.momentum == 0.75);
    QVERIFY(t.nesterov);
    QVERIFY(t.weightDecay == 0.125);
    QVERIFY(t.schedule.kind == Schedule::cosine);
    QVERIFY(t.schedule.factor == 0.5);
    QVERIFY(t.schedule.warmupEpochs == 1);
    QVERIFY(t.schedule.epochs == 9);
    QVERIFY((t.schedule.atEpochs == std::vector<double>{1, 2}));
    const WorkersSpec& w = s.workers;
    QVERIFY(w.count == 3);
    QVERIFY((w.speed == std::vector<double>{1, 0.5, 2}));
    QVERIFY(w.stepMs == 5);
    QVERIFY(w.stepJitter == 0.5);
    QVERIFY((w.groups == Groups{{"Z", {2}}, {"A", {1, 0}}}));
    QCOMPARE(s.workerName(2), std::string("z"));
    QVERIFY((s.groupOfWorker() == std::vector<int>{1, 1, 0}));
    QVERIFY(s.protocol.id == "gosgd");
    QVERIFY(s.protocol.parameters.at("probability") == 0.25);
    QVERIFY(s.protocol.timeoutS == 2);
    const NetworkSpec& n = s.network;
    QVERIFY(n.latencyMs == 1);
    QVERIFY(n.jitterMs == 2);
    QVERIFY(n.bandwidthMbps == 3);
    QVERIFY(n.loss == 0.5);
    QVERIFY(n.delivery == Delivery::reliable);
    QVERIFY(n.serverMs == 4);
    QCOMPARE(s.interventions.size(), std::size_t(5));
    QVERIFY((s.interventions[0].groups == std::vector<std::vector<int>>{{2}, {0}}));
    QVERIFY(s.interventions[0].forS == 2.0);
    QVERIFY(s.interventions[1].from == 0);
    QVERIFY(s.interventions[1].to == 2);
    QVERIFY(s.interventions[1].loss == 1.0);
    QVERIFY(s.interventions[1].bandwidthMbps == 4.0);
    QVERIFY(!s.interventions[1].latencyMs);
    QVERIFY(!s.interventions[1].forS);
    QVERIFY(s.interventions[1].atS == 2.0);
    QVERIFY((s.interventions[2].workers == std::vector<int>{2, 0}));
    QVERIFY(s.interventions[2].factor == 4);
    QVERIFY(s.interventions[3].mode == CorruptMode::noise);
    QVERIFY(s.interventions[4].probability == 0.5);
    QVERIFY(s.interventions[4].workers.empty());
    QVERIFY(s.clock == Clock::simulated);
    QVERIFY(s.stop.epochs == 1);
    QVERIFY(s.stop.seconds == 2);
    QVERIFY(s.stop.steps == 3);
    QVERIFY(s.stop.targetAccuracy == 0.5);
    QVERIFY(s.recordingEveryS == 0.25);
    QVERIFY(s.evaluation.everyS == 4);
    QVERIFY(s.evaluation.samples == 5);
    QVERIFY(s.evaluation.goal == 0.75);
    QVERIFY(s.checkpointEveryS == 12);
}

void TestScenario::refusals_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, const QByteArray& json, const QByteArray& expected) {
        QTest::newRow(name) << json << QString::fromUtf8(expected);
    };
#include "tests/engine/scenario/scenario_refusals.inc"
    QByteArrayList ids;
    for (const ProtocolInfo& protocol : protocols()) {
        ids << QByteArray::fromStdString(protocol.id);
    }
    row("unknown protocol", R"({"protocol": {"id": "telepathy"}})",
        R"(protocol.id: "telepathy" is not valid; it must be one of )" + ids.join(", "));
    row("too big", QByteArray(1024 * 1024 + 1, ' '),
        "The scenario is too large: it has 1048577 bytes and the limit is 1048576");
    row("too deep", QByteArray(17, '['),
        "[0][0][0][0][0][0][0][0][0][0][0][0][0][0][0][0]: nested too deeply; the limit is 16 levels");
}

void TestScenario::refusals()
{
    QFETCH(QByteArray, json);
    QFETCH(QString, expected);
    QCOMPARE(errorTextOf(parseScenario(json.toStdString())), expected);
}

void TestScenario::shippedScenariosReadBackAsTheyWereWritten_data()
{
    QTest::addColumn<QString>("name");
    const QStringList files =
        QDir(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios")).entryList({QStringLiteral("*.json")});
    QVERIFY(files.size() >= 5);
    for (const QString& name : files) {
        QTest::newRow(qPrintable(name)) << name;
    }
}

void TestScenario::shippedScenariosReadBackAsTheyWereWritten()
{
    QFETCH(QString, name);
    const Result<Scenario> scenario = parseScenario(shipped(name));
    QCOMPARE(errorTextOf(scenario), QString());
    const std::string written = toJson(*scenario);
    QCOMPARE(toJson(parsed(written)), written);
    for (const char* language : {"en", "ja"}) {
        QVERIFY(!scenario->title.at(language).empty());
        QVERIFY(!scenario->description.at(language).empty());
    }
    const StopSpec& stop = scenario->stop;
    QVERIFY2(stop.epochs > 0 || stop.steps > 0 || stop.seconds > 0, "a shipped scenario ends by itself");
    // Nothing that the file says may be lost or changed by reading it.
    const Json file = Json::parse(shipped(name));
    const Json resolved = Json::parse(test::documentFrom(shipped(name)).fileText());
    Json both = resolved;
    both.merge_patch(file);
    QCOMPARE(nlohmann::json::parse(both.dump()).dump(), nlohmann::json::parse(resolved.dump()).dump());
    QCOMPARE(scenario->name + ".json", name.toStdString());
}

void TestScenario::twoSitesIsTheFirstScenario()
{
    const Scenario s = parsed(shipped(QStringLiteral("two-plants.json")));
    QCOMPARE(s.title.at("en"), std::string("Clothing images at two sites"));
    QCOMPARE(s.title.at("ja"), std::string("2拠点での衣類画像の学習"));
    QVERIFY((s.workers.groups == Groups{{"A", {0, 1, 2, 3}}, {"B", {4, 5, 6, 7}}}));
    QVERIFY((s.dataset.partition.classes == Groups{{"A", {0, 1, 2, 3, 4}}, {"B", {5, 6, 7, 8, 9}}}));
    QCOMPARE(s.workerName(0), std::string("A-1"));
    QCOMPARE(s.workerName(7), std::string("B-4"));
    QVERIFY(s.model.id == "lenet5");
    QVERIFY(s.protocol.id == "gosgd");
    QVERIFY(s.protocol.parameters.at("probability") == 0.1);
    QVERIFY(s.training.batch == 32);
    QVERIFY(s.training.learningRate == 0.1);
    QVERIFY(s.training.momentum == 0.0);
    QVERIFY(s.workers.stepMs == 30);
    QVERIFY(s.stop.epochs == 14);
    QVERIFY(s.training.schedule.kind == Schedule::step);
    QVERIFY(s.training.schedule.atEpochs == std::vector<double>{11});
    QVERIFY(s.training.schedule.factor == 0.1);
}

void TestScenario::randomScenariosReadBackAsTheyWereWritten()
{
    tests::RandomScenario random(20261123);
    std::set<std::string> different;
    for (int i = 0; i < 500; ++i) {
        const std::string json = random.next().dump();
        const Result<Scenario> scenario = parseScenario(json);
        QVERIFY2(scenario, (json + "\n" + (scenario ? "" : scenario.error().str())).c_str());
        const std::string written = toJson(*scenario);
        QCOMPARE(toJson(parsed(written)), written);
        const Result<Scenario> checked = checkScenario(*scenario);
        QCOMPARE(errorTextOf(checked), QString());
        QCOMPARE(toJson(*checked), written);
        different.insert(written);
    }
    QVERIFY(different.size() > 450);
}

void TestScenario::settingsReplaceTheValuesOfTheDocument()
{
    const Result<Scenario> s = parseScenario(shipped(QStringLiteral("two-plants.json")),
                                             {"training.batch=64", "protocol.probability=0.02", "workers.step_ms=0",
                                              "name=other", "faults=[{\"kind\": \"heal\"}]", "faults=[]",
                                              "network.loss=1e-3", "evaluation.goal=0.5", "title.en=a = b"});
    QCOMPARE(errorTextOf(s), QString());
    QCOMPARE(s->training.batch, 64);
    QCOMPARE(s->protocol.parameters.at("probability"), 0.02);
    QCOMPARE(s->workers.stepMs, 0.0);
    QCOMPARE(s->name, std::string("other"));
    QVERIFY(s->interventions.empty());
    QCOMPARE(s->network.loss, 0.001);
    QCOMPARE(s->title.at("en"), std::string("a = b"));
    QCOMPARE(s->training.learningRate, 0.1);
    QCOMPARE(parseScenario("{}", {"protocol.id=isolated"})->protocol.id, std::string("isolated"));
    const Result<Scenario> named =
        parseScenario(R"({"model": {"layers": [{"kind": "linear", "units": 10}]}})", {"model.id=mlp"});
    QCOMPARE(errorTextOf(named), QString());
    QVERIFY(named->model.id == "mlp");
    QVERIFY(named->model.layers.empty());
}

void TestScenario::singleWorkersAndClassesHaveValuesOfTheirOwn()
{
    const Scenario s = parsed(R"({
        "dataset": {"label_noise": {"3": 0.5, "others": 0.25}, "partition": {"kind": "sites"}},
        "workers": {"count": 4, "groups": {"A": [0, 1], "B": [2, 3]}},
        "training": {"class_weights": {"scratch": 5, "傷": 0.5},
                     "augment": {"flip_vertical": true, "quarter_turns": true, "shift": 2, "brightness": 0.125, "contrast": 0.25}},
        "evaluation": {"metric": "balanced_accuracy"}})");
    QVERIFY(s.dataset.labelNoise == 0.25);
    QVERIFY((s.dataset.labelNoiseByWorker == std::map<int, double>{{3, 0.5}}));
    QVERIFY(s.dataset.partition.kind == PartitionKind::sites);
    QVERIFY(s.training.classWeights == ClassWeights::byName);
    QVERIFY((s.training.classWeightsByName == std::map<std::string, double>{{"scratch", 5.0}, {"傷", 0.5}}));
    const AugmentSpec& augment = s.training.augment;
    QVERIFY(augment.flipVertical);
    QVERIFY(augment.quarterTurns);
    QVERIFY(augment.shift == 2);
    QVERIFY(augment.brightness == 0.125);
    QVERIFY(augment.contrast == 0.25);
    QVERIFY(s.evaluation.metric == Metric::balancedAccuracy);
    QCOMPARE(toJson(parsed(toJson(s))), toJson(s));
    // Sets one key at a time, as the form does. A worker with label noise outlasts the others.
    Scenario changed = s;
    QVERIFY(test::setKey(changed, "training.class_weights", "\"balanced\""));
    QVERIFY(changed.training.classWeights == ClassWeights::balanced);
    QVERIFY(changed.training.classWeightsByName.empty());
    QVERIFY(test::setKey(changed, "workers.count", "3"));
    QCOMPARE(changed.dataset.labelNoiseByWorker.size(), s.dataset.labelNoiseByWorker.size());
    QVERIFY(test::setKey(changed, "dataset.label_noise", "0.5"));
    QCOMPARE(fieldValue(changed, "dataset.label_noise"), std::string("0.5"));
}

void TestScenario::invalidSettingsAreRefused_data()
{
    QTest::addColumn<QString>("assignment");
    QTest::addColumn<QString>("expected");
    const char* const kNoPath = ": not a valid key path; use key=value, such as training.batch=64";
    for (const char* bad : {"training.batch", "=3", "training..batch=3", ".=1", ""}) {
        QTest::newRow(bad) << bad << QString::fromUtf8(bad) + QLatin1String(kNoPath);
    }
    const auto row = [](const char* assignment, const char* expected) {
        QTest::newRow(assignment) << assignment << expected;
    };
    row("training.batch=0", "training.batch: 0 is out of range; it must be between 1 and 4096");
    row("training.batch=", "training.batch: \"\" is not a whole number; it must be between 1 and 4096");
    row("training.batch=many", "training.batch: \"many\" is not a whole number; it must be between 1 and 4096");
    row("training.batch.x=1", "training.batch.x: training.batch is not a section, so it has no keys");
    row("topology.ib=ring", "topology.ib: unknown key; did you mean id? Valid keys are id");
    row("seed=NaN", "seed: \"NaN\" is not a whole number; it must be between 0 and 9007199254740991");
    row("seed=1e999", "seed: \"1e999\" is not a whole number; it must be between 0 and 9007199254740991");
    row("network={\"loss\": 0, \"loss\": 1}", "network: invalid value: loss: this key appears twice");
}

void TestScenario::invalidSettingsAreRefused()
{
    QFETCH(QString, assignment);
    QFETCH(QString, expected);
    QCOMPARE(errorTextOf(parseScenario(R"({"training": {"batch": 8}})", {assignment.toStdString()})), expected);
}

void TestScenario::anotherProtocolDropsTheOldOnesParameters()
{
    const std::string sites = shipped(QStringLiteral("two-plants.json"));
    const Result<Scenario> isolated = parseScenario(sites, {"protocol.id=isolated"});
    QCOMPARE(errorTextOf(isolated), QString());
    QVERIFY(isolated->protocol.parameters.empty());
    QCOMPARE(errorTextOf(parseScenario(sites, {"protocol.id=isolated", "protocol.probability=0.1"})),
             QStringLiteral("protocol.probability has no effect. Local only has no such parameter; it is for protocols "
                            "such as gosgd."));
    Scenario form = parsed(sites);
    QVERIFY(test::setKey(form, "protocol.id", "\"pooled\""));
    QCOMPARE(form.protocol.parameters.size(), std::size_t(1));
    QCOMPARE(form.protocol.parameters.at("batch_multiple"), 1.0);
    QVERIFY(test::setKey(form, "protocol.batch_multiple", "8"));
    QCOMPARE(fieldValue(form, "protocol.batch_multiple"), std::string("8"));
}

void TestScenario::settingsCanBeOverriddenPerProtocol()
{
    const Result<Scenario> s =
        parseScenario(R"({"protocol_overrides": {"eamsgd": {"momentum": 0.5}}})",
                      {"protocol_overrides.easgd.learning_rate=0.05", "protocol_overrides.easgd.nesterov=true",
                       "protocol_overrides.easgd.tau=7", "protocol_overrides.allreduce.timeout_s=3"});
    QCOMPARE(errorTextOf(s), QString());
    QVERIFY(s->training.learningRate == 0.1);  // None of them is for the selected protocol.
    const QString unknown = errorTextOf(parseScenario(R"({"protocol_overrides": {"easgb": {}}})"));
    QVERIFY2(unknown.startsWith(
                 QStringLiteral("protocol_overrides.easgb: unknown key; did you mean easgd? Valid keys are gosgd, ")),
             qPrintable(unknown));
    // A name must not mean two things.
    for (const ProtocolInfo& protocol : protocols()) {
        for (const ParameterInfo& parameter : protocol.parameters) {
            QVERIFY2(!std::set<std::string>({"learning_rate", "momentum", "nesterov", "weight_decay", "timeout_s"})
                          .contains(parameter.key),
                     parameter.key.c_str());
        }
    }
}

void TestScenario::lognormalSpeedsAreNumbersThatTheSeedFixes()
{
    const char* const kJson =
        R"({"seed": 3, "workers": {"count": 1000, "speed": {"kind": "lognormal", "sigma": 0.5}}})";
    const Scenario s = parsed(kJson);
    QCOMPARE(s.workers.speed.size(), std::size_t(1000));
    QVERIFY(s.workers.speed == parsed(kJson).workers.speed);
    QVERIFY(s.workers.speed != parseScenario(kJson, {"seed=4"})->workers.speed);
    double sum = 0.0;
    double squares = 0.0;
    for (const double speed : s.workers.speed) {
        sum += std::log(speed);
        squares += std::log(speed) * std::log(speed);
    }
    // Five standard errors of the mean and of the deviation of 1000 draws.
    QVERIFY(std::abs(sum / 1000) < 5 * 0.5 / std::sqrt(1000.0));
    QVERIFY(std::abs(std::sqrt(squares / 1000) - 0.5) < 5 * 0.5 / std::sqrt(2000.0));
}

void TestScenario::aScenarioInMemoryIsCheckedToo()
{
    QVERIFY(checkScenario(Scenario()));
    Scenario s;
    s.training.learningRate = std::numeric_limits<double>::quiet_NaN();
    QCOMPARE(errorTextOf(checkScenario(s)),
             QStringLiteral("training.learning_rate: NaN is not a number; it must be between 0 and 100"));
    s = {};
    s.name = "\xff";
    QCOMPARE(errorTextOf(checkScenario(s)),
             QStringLiteral("name: the text is not valid UTF-8; file and folder names must also be UTF-8"));
    s = {};
    s.workers.groups = {{"A", {0}}, {"A", {1}}};
    QCOMPARE(errorTextOf(checkScenario(s)), QStringLiteral("workers.groups.A: this key appears twice"));
    s = {};
    s.seed = std::numeric_limits<std::uint64_t>::max();
    QCOMPARE(errorTextOf(checkScenario(s)),
             QStringLiteral("seed: 18446744073709551615 is out of range; it must be between 0 and 9007199254740991"));
    s = {};
    s.interventions.resize(1);
    QCOMPARE(errorTextOf(checkScenario(s)),
             QStringLiteral("faults[0].workers: the list is empty; it must contain at least one number"));
}

void TestScenario::everyImportSettingIsRecorded()
{
    const std::string json = R"({"dataset": {"path": "/parts"}})";
    const std::string unchanged = toJson(*parseScenario(json));
    for (const gossip::scenario::Key& key : gossip::scenario::keys()) {
        if (!key.info.path.starts_with("dataset.import.")) {
            continue;
        }
        std::vector<std::string> values = key.info.choices;
        values.insert(values.end(), {"2", "true", R"(["class"])", "(a)", "[16, 32]", "[0, 0, 0.5, 0.5]",
                                     R"({"a": "b"})", R"({"a": ["b"]})", R"({"a": 1})"});
        bool isTried = false;
        for (const std::string& value : values) {
            const Result<Scenario> changed = parseScenario(json, {key.info.path + "=" + value});
            if (changed && toJson(*changed) != unchanged) {
                isTried = true;
                QCOMPARE(toJson(*parseScenario(toEffectiveJson(*changed))), toJson(*changed));
            }
        }
        QVERIFY2(isTried, key.info.path.c_str());
    }
}

QTEST_GUILESS_MAIN(TestScenario)

}  // namespace test_scenario

#include "test_scenario.moc"
