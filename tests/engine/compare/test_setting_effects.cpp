// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/race.h"
#include "engine/study/study_driver.h"
#include "engine/study/study_training.h"
#include "tests/support/comparisons.h"
#include "tests/support/random_settings.h"

#include <QTest>

namespace test_setting_effects {

using namespace gossip;
using namespace gossip::test;
using Json = nlohmann::ordered_json;

/// A short training in which every setting of the exchange has something to act on: messages are lost, workers are slow
/// and out of step, and one of them crashes and asks a peer for a model, whose answer takes longer than a short
/// timeout.
constexpr const char* kEventful = R"({"clock": "simulated", "dataset": {"id": "stripes", "test_limit": 20},
    "model": {"id": "softmax"}, "training": {"batch": 4}, "workers": {"count": 5, "step_ms": 10, "step_jitter": 0.3},
    "network": {"latency_ms": 8, "loss": 0.2}, "stop": {"seconds": 2.5}, "recording": {"every_s": 0.5},
    "evaluation": {"every_s": 10}, "faults": [{"at_s": 0.3, "kind": "crash", "workers": [1], "for_s": 0.2},
    {"at_s": 0.45, "kind": "link", "workers": [1], "latency_ms": 400, "for_s": 0.5}]})";

/// Tests, from the table of keys, that a value either changes the run or is refused.
class TestSettingEffects : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aValueChangesTheRunOrIsRefused_data();
    void aValueChangesTheRunOrIsRefused();
    void aFileMayKeepValuesForOtherProtocols();
    void aValueThatLosesItsEffectIsLeftOutOfTheFile();
    void aFaultWithoutEffectIsRefused();
    void aTimeoutNeedsAWorkerThatWaits();
    void aRaceSaysWhatOneSideIgnores();
    void aStudyRefusesWhatItCannotUse();
};

/// Returns the refusal of a run of \p json with \p settings, or an empty text.
std::string refusalOf(const std::string& json, const Settings& settings = {})
{
    const Result<void> checked = refuseUnusedChoices(unusedSettings(scenarioFrom(json, settings)), json, settings);
    return checked ? "" : checked.error().str();
}

/// Returns what the workers did in a run.
QByteArray courseOf(const Scenario& scenario)
{
    CsvFiles files = filesOf(scenario, 1);
    return files["metrics.csv"] + files["workers.csv"] + files["exchanges.csv"];
}

void TestSettingEffects::aValueChangesTheRunOrIsRefused_data()
{
    QTest::addColumn<QStringList>("base");
    QTest::addColumn<QStringList>("sections");
    const QStringList exchange{"protocol.",     "topology.",         "network.",
                               "workers.count", "training.momentum", "dataset.partition.kind"};
    for (const ProtocolInfo& protocol : protocols()) {
        QTest::newRow(protocol.id.c_str()) << QStringList{"protocol.id=" + QString(protocol.id.c_str())} << exchange;
    }
    QTest::newRow("training") << QStringList{"protocol.probability=0.3", "dataset.label_noise=0.1"} << QStringList{""};
    QTest::newRow("AdamW") << QStringList{"training.optimizer=adamw"} << QStringList{"training.mom", "training.nes"};
    QTest::newRow("averaging") << QStringList{"workload=averaging"} << QStringList{""};
    QTest::newRow("EASGD with a penalty")
        << QStringList{"protocol.id=easgd", "protocol.rho=1"} << QStringList{"protocol.alpha"};
}

void TestSettingEffects::aValueChangesTheRunOrIsRefused()
{
    QFETCH(QStringList, base);
    QFETCH(QStringList, sections);
    Settings settings;
    for (const QString& each : base) {
        settings.push_back(each.toStdString());
    }
    const ScenarioDocument document = documentFrom(documentFrom(kEventful, settings).fileText());
    const Scenario& scenario = document.scenario();
    const Scenario defaults =
        scenarioFrom("{}", {"protocol.id=" + scenario.protocol.id, "workload=" + fieldValue(scenario, "workload")});
    const QByteArray course = courseOf(scenario);
    // These name, measure or end a run, or choose data that these runs do not load.
    const QRegularExpression isPassive("^(name|protocol.id|clock|stop|evaluation|checkpoint|model.(init|backbone)|"
                                       "dataset.(id|path|test_limit|train_limit|split.(validation|fold)|import.good))");
    QStringList silent;
    for (const FieldInfo& field : editableFields(scenario)) {
        const QString path = QString::fromStdString(field.path);
        const bool isUsed = hasEffect(scenario, field.path);
        if (std::ranges::none_of(sections, [&](const QString& each) { return path.startsWith(each); }) ||
            (isUsed && path.contains(isPassive))) {
            continue;
        }
        const std::string byDefault = fieldValue(defaults, field.path);
        bool wasTried = false;
        bool hasChanged = false;
        for (const std::string& value : otherValues(field, scenario)) {
            const std::string setting = field.path + "=" + value;
            const Result<ScenarioDocument> changed = document.with({setting});
            if (!changed || Json::parse(value) == Json::parse(byDefault) || (isUsed ? hasChanged : wasTried)) {
                continue;
            }
            QCOMPARE(refusalOf(document.json(), {setting}).starts_with(field.path + " has no effect. "), !isUsed);
            const Json file{{"scenario", Json::parse(document.json())}, {"vary", {{field.path, {Json::parse(value)}}}}};
            QVERIFY2(isUsed || !readComparison(file.dump(), "."), setting.c_str());
            // A value that does not fit the data is refused by the run.
            if (Run::start(changed->scenario(), stripes(), {.folder = {}, .threads = 1, .horizonS = 0.0})) {
                wasTried = true;
                hasChanged = courseOf(changed->scenario()) != course;
            }
        }
        if (wasTried && hasChanged != isUsed) {
            silent << path + (isUsed ? " is accepted without effect" : " is refused but has an effect");
        }
        const std::string refusal = isUsed ? "" : refusalOf(document.json(), {field.path + "=" + byDefault});
        QVERIFY2(refusal.empty(), refusal.c_str());
    }
    QVERIFY2(silent.isEmpty(), qPrintable(silent.join("; ")));
}

void TestSettingEffects::aFileMayKeepValuesForOtherProtocols()
{
    QCOMPARE(refusalOf(R"({"protocol": {"id": "isolated"}, "network": {"latency_ms": 20}})"), std::string());
    QCOMPARE(refusalOf("{}", {"protocol_overrides.easgd.tau=3"}), std::string());
    QCOMPARE(refusalOf(R"({"protocol": {"id": "allreduce", "adapt": "none"}})"), std::string());
    QCOMPARE(refusalOf(R"({"clock": "live", "workers": {"step_jitter": 0.1}})"), std::string());
    const char* ring = R"({"topology": {"id": "ring"}})";
    for (const std::string id : {"update-gossip", "allreduce"}) {
        QVERIFY(refusalOf(ring, {"protocol.id=" + id}).starts_with("topology.id has no effect. This protocol"));
        QVERIFY(!refusalOf(documentFrom(ring, {"protocol.id=" + id}).json()).empty());
    }
    QCOMPARE(
        refusalOf(R"({"dataset": {"partition": {"alpha": 0.1}}})"),
        std::string("dataset.partition.alpha has no effect. It applies only if dataset.partition.kind is dirichlet."));
    QVERIFY(!tryPlan(smallComparison(R"("vary": {"protocol_overrides.easgd.tau": [2, 3]})")));
    QVERIFY(!tryPlan(smallComparison(R"("protocols": ["gosgd"], "set": ["protocol.tau=3"])")));
}

void TestSettingEffects::aValueThatLosesItsEffectIsLeftOutOfTheFile()
{
    const char* json = R"({"training": {"momentum": 0.9}, "protocol_overrides": {"diloco": {"momentum": 0.5}}})";
    const Settings adamw{"training.optimizer=adamw"};
    QCOMPARE(refusalOf(json, adamw), std::string());
    const ScenarioDocument document = documentFrom(json, adamw);
    QCOMPARE(document.with({"training.optimizer=sgd"})->scenario().training.momentum, 0.9);
    QCOMPARE(refusalOf(document.fileText(), {"protocol.id=diloco"}), std::string());
    QVERIFY(planComparison({.scenario = *document.with({"clock=simulated"}), .protocols = {"gosgd", "diloco"}}));
}

void TestSettingEffects::aFaultWithoutEffectIsRefused()
{
    const auto refusal = [](const std::string& protocol, const std::string& fault) {
        return refusalOf("{}", {"protocol.id=" + protocol, "faults=[{" + fault + "}]"});
    };
    const std::string often = R"("kind": "probability", "probability": 0.5)";
    QCOMPARE(refusal("gosgd", often), std::string());
    QCOMPARE(refusal("allreduce", often),
             std::string("faults[0] has no effect. This protocol has no gossip probability."));
    QVERIFY(!refusalOf(R"({"stop": {"seconds": 1}})", {R"(faults=[{"at_s": 2, "kind": "heal"}])"}).empty());
    const std::string server = R"("kind": "crash", "workers": ["server"])";
    QCOMPARE(refusal("easgd", server), std::string());
    QVERIFY(refusal("gosgd", server).ends_with("has no server."));
    QVERIFY(refusal("isolated", R"("kind": "network", "loss": 0.5)").ends_with("sends no messages."));
}

void TestSettingEffects::aTimeoutNeedsAWorkerThatWaits()
{
    for (const ProtocolInfo& protocol : protocols()) {
        const ScenarioDocument calm = documentFrom(kEventful, {"faults=[]", "protocol.id=" + protocol.id});
        const Scenario hasty = calm.with({"protocol.timeout_s=0.001"})->scenario();
        QVERIFY2(hasEffect(hasty, "protocol.timeout_s") == (courseOf(hasty) != courseOf(calm.scenario())),
                 protocol.id.c_str());
    }
}

void TestSettingEffects::aRaceSaysWhatOneSideIgnores()
{
    const auto racers = raceScenarios(documentFrom(kSmallScenario, {"topology.id=ring"}), "allreduce", stripes());
    const std::vector<LocalizedText> notes = raceNotes(*racers);
    QCOMPARE(notes.size(), std::size_t(1));
    QCOMPARE(notes.front().str(), std::string("All-reduce SGD does not use: Topology."));
    QCOMPARE(raceNotes(*raceScenarios(documentFrom(kSmallScenario), "update-gossip", stripes())).at(0).str(),
             std::string("Update gossip sends to all peers and relays nothing."));
}

void TestSettingEffects::aStudyRefusesWhatItCannotUse()
{
    const QTemporaryDir dir;
    for (const std::string setting :
         {"protocol.id=allreduce", "protocol.id=sparse-broadcast", R"(faults=[{"kind": "crash", "workers": [1]}])"}) {
        const Result<Study> study = runStudy(
            {.folder = dir.filePath("study").toStdString(), .scenario = scenarioFrom(kSmallScenario, {setting})});
        QVERIFY(!study);
        QVERIFY(study.error().str().starts_with(keyOfSetting(setting) + ": a study"));
    }
    const Result<Study> ofInventedSites =
        runStudy({.folder = dir.filePath("invented").toStdString(),
                  .scenario = scenarioFrom(
                      kSmallScenario, {"workers.count=2", R"(workers.groups={"X": [0], "Y": [1]})",
                                       R"(dataset.partition={"kind": "groups", "classes": {"X": [0], "Y": [1]}})"}),
                  .load = [](const Scenario&) { return stripes(); }});
    QVERIFY(!ofInventedSites);
    QVERIFY(ofInventedSites.error().str().find("name no site “X”") != std::string::npos);

    for (const std::string setting :
         {"training.batch=8", "protocol_overrides.gosgd.learning_rate=0.2", R"(stop={"steps": 50})"}) {
        QVERIFY2(refuseUnusedChoices(unusedInStudy(scenarioFrom(kSmallScenario, {setting})), kSmallScenario, {setting}),
                 setting.c_str());
    }
    for (const std::string setting :
         {"evaluation.goal=0.9", "dataset.split.validation_share=0.2", "nodes.silent_s=5", "stop.seconds=3",
          "dataset.split.test_share=0.2", R"(dataset.split={"test_share": 0.2})", "network.latency_ms=0",
          "protocol_overrides.easgd.tau=3", "protocol_overrides.gosgd.probability=0.3"}) {
        const Scenario scenario = scenarioFrom(kSmallScenario, {setting});
        QVERIFY2(!refuseUnusedChoices(unusedInStudy(scenario), kSmallScenario, {setting}), setting.c_str());
        QVERIFY(refuseUnusedChoices(unusedInStudy(scenario), toJson(scenario), {}));
    }
}

QTEST_GUILESS_MAIN(TestSettingEffects)

}  // namespace test_setting_effects

#include "test_setting_effects.moc"
