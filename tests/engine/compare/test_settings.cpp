// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/keys/keys.h"
#include "tests/support/comparisons.h"
#include "tests/support/random_settings.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"

#include <QTest>

namespace test_settings {

using namespace gossip;
using namespace gossip::test;

/// Tests that a setting means the same wherever it is given.
class TestSettings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFileASettingAndAComparisonAgree();
    void aWrittenFileRepeatsTheRunAndTheComparison();
    void theRuleDecidesEachValue();
    void noOtherParameterPassesBetweenAnyTwoProtocols();
    void aProtocolGetsItsParametersBack();
    void theOrderOfSettingsDoesNotMatter();
    void aComparisonSaysWhichTuningItReplaces();
    void aComparisonSaysWhichVariantsIgnoreASetting();
    void everyProtocolInheritsTheGossipProbability();
    void aNewProbabilityReplacesTheTunedOnes();
    void aStoredPlanStillDescribesItsRuns();
    void aComparisonNamesTheSettingsThatDiffer();
    void aSetProbabilityIsNotReplacedToMatchTraffic();
    void aComparisonWithFaultsGoesOnToItsEnd();
    void onlyAChosenDeliveryReachesTheRivals();
    void aDerivedScenarioKeepsTheRestOfItsDocument();
    void malformedSectionsAreRefused();
};

/// Returns the comparison of \p protocols on the scenario \p json, with its limits unchanged.
Result<ComparisonPlan> comparisonOf(const std::string& json, const Json& protocols, const Settings& settings = {})
{
    const Json file{{"scenario", Json::parse(json)},
                    {"set", settings},
                    {"protocols", protocols},
                    {"seeds", {scenarioFrom(json).seed}},
                    {"equal", "epochs"}};
    return readComparison(file.dump(), ".");
}

std::string notesOf(const ComparisonPlan& plan)
{
    std::string text;
    for (const LocalizedText& note : plan.notes) {
        text += note.str() + "\n";
    }
    return text;
}

void TestSettings::aFileASettingAndAComparisonAgree()
{
    for (int seed = 0; seed < 20 * seeds(20); ++seed) {
        const RandomSettings drawn(seed);
        const std::string expected = toJson(scenarioFrom(drawn.editedFile()));
        QCOMPARE(toJson(scenarioFrom(drawn.file, drawn.all())), expected);
        const Result<ComparisonPlan> plan = comparisonOf(drawn.file, {drawn.protocol}, drawn.values);
        QVERIFY2(plan, plan ? "" : plan.error().str().c_str());
        Scenario compared = scenarioFrom(drawn.editedFile());
        const bool hasFaults = !compared.interventions.empty() || hasRandomFaults(compared);
        if (hasFaults && compared.stop.targetAccuracy > 0.0) {  // See aComparisonWithFaultsGoesOnToItsEnd().
            compared.evaluation.goal = std::exchange(compared.stop.targetAccuracy, 0.0);
        }
        QCOMPARE(toJson(plan->firstScenario), toJson(compared));
    }
}

void TestSettings::aWrittenFileRepeatsTheRunAndTheComparison()
{
    for (int seed = 0; seed < 5 * seeds(20); ++seed) {
        const RandomSettings drawn(seed);
        const ScenarioDocument document = documentFrom(drawn.file, drawn.all());
        const ScenarioDocument written = documentFrom(document.fileText());
        QVERIFY(refuseUnusedChoices(unusedSettings(written.scenario()), written.json(), {}));
        QCOMPARE(toEffectiveJson(written.scenario()), toEffectiveJson(document.scenario()));
        QCOMPARE(written.fileText(), document.fileText());
        for (const ProtocolInfo& rival : protocols()) {
            const Result<ComparisonPlan> before = planComparison({.scenario = document,
                                                                  .protocols = {rival.id},
                                                                  .seeds = {document.scenario().seed},
                                                                  .hasEqualTime = false});
            const Result<ComparisonPlan> after = comparisonOf(written.json(), {rival.id});
            QCOMPARE(bool(after), bool(before));
            if (before) {
                QCOMPARE(toEffectiveJson(after->firstScenario), toEffectiveJson(before->firstScenario));
            }
        }
    }
}

void TestSettings::theRuleDecidesEachValue()
{
    const char* json = R"({"training": {"learning_rate": 0.2, "momentum": 0.3}, "protocol": {"id": "downpour"},
        "protocol_overrides": {"downpour": {"learning_rate": 0.005, "tau": 7}, "easgd": {"learning_rate": 0.4}}})";
    const ScenarioDocument file = documentFrom(json);
    QCOMPARE(file.scenario().training.batch, 32);
    QCOMPARE(file.scenario().training.momentum, 0.3);
    QCOMPARE(file.scenario().training.learningRate, 0.005);
    QCOMPARE(file.scenario().protocol.parameters.at("tau"), 7.0);
    QCOMPARE(file.with({"protocol.id=gosgd"})->scenario().training.learningRate, 0.2);

    const ScenarioDocument set = *file.with({"training.learning_rate=0.1", "protocol.tau=1"});  // Both are defaults.
    QCOMPARE(set.scenario().training.learningRate, 0.1);
    QCOMPARE(set.scenario().protocol.parameters.at("tau"), 1.0);
    QCOMPARE(set.with({"protocol.id=easgd"})->scenario().training.learningRate, 0.1);
    QCOMPARE(file.with({R"(training={"learning_rate": 0.3})"})->scenario().training.learningRate, 0.3);
}

void TestSettings::noOtherParameterPassesBetweenAnyTwoProtocols()
{
    for (const ProtocolInfo& from : protocols()) {
        Settings settings{"protocol.id=" + from.id, "protocol.timeout_s=7"};
        for (const ParameterInfo& parameter : from.parameters) {
            if (parameter.choices.empty() && parameter.key != "probability") {
                settings.push_back("protocol." + parameter.key + "=" + Json(parameter.maximum).dump());
            }
        }
        const ScenarioDocument edited = documentFrom(R"({"training": {"batch": 1}})", settings);
        for (const ProtocolInfo& to : protocols()) {
            const Scenario plain = scenarioFrom(R"({"training": {"batch": 1}})", {"protocol.id=" + to.id});
            QCOMPARE(toJson(edited.with({"protocol.id=" + to.id})->scenario()) == toJson(plain), &to != &from);
        }
    }
}

void TestSettings::aProtocolGetsItsParametersBack()
{
    const ScenarioDocument easgd = documentFrom(R"({"protocol": {"id": "easgd", "tau": 7, "timeout_s": 3}})");
    const ScenarioDocument other = *easgd.with({"protocol.id=local-sgd", "protocol.tau=2"});
    QCOMPARE(toJson(other.with({"protocol.id=easgd"})->scenario()), toJson(easgd.scenario()));
}

void TestSettings::theOrderOfSettingsDoesNotMatter()
{
    Settings settings{"protocol.id=local-sgd", "protocol.tau=3",  "protocol_overrides.local-sgd.momentum=0.2",
                      "training.momentum=0.5", "workers.count=2", "workers.names=[a,b]"};
    do {
        const Scenario s = scenarioFrom(R"({"workers": {"count": 3, "speed": [1, 2, 3]}})", settings);
        QCOMPARE(s.protocol.parameters.at("tau"), 3.0);
        QCOMPARE(s.training.momentum, 0.2);
        QCOMPARE(s.workers.speed, (std::vector{1.0, 2.0}));
        QCOMPARE(s.workerName(1), std::string("b"));
    } while (std::ranges::next_permutation(settings).found);
    const Settings both{"protocol_overrides.easgd.tau=9", "protocol.tau=3"};
    QCOMPARE(comparisonOf(kSmallScenario, {"easgd"}, both)->firstScenario.protocol.parameters.at("tau"), 9.0);
}

void TestSettings::aComparisonSaysWhichTuningItReplaces()
{
    const ScenarioDocument tuned = documentFrom(kSmallScenario, {"protocol_overrides.easgd.learning_rate=0.01"});
    const std::string expected = "EASGD does not run with its tuned values of: Learning rate.\n";
    QCOMPARE(notesOf(*comparisonOf(tuned.json(), {"gosgd", "easgd"})),
             std::string("Learning rate: 0.05 for GoSGD; 0.01 for EASGD.\n"));
    const ComparisonPlan set = *comparisonOf(tuned.json(), {"gosgd", "easgd"}, {"training.learning_rate=0.2"});
    QCOMPARE(notesOf(set), expected);
    QCOMPARE(notesOf(planOf(storedPlanJson(set, "."))), expected);

    const ScenarioDocument simulated = *tuned.with({"clock=simulated"});
    QCOMPARE(
        notesOf(*planComparison(
            {.scenario = simulated, .protocols = {"easgd"}, .vary = {{"training.learning_rate", {"0.1", "0.2"}}}})),
        expected);
    QCOMPARE(
        notesOf(*planComparison(
            {.scenario = *simulated.with({"training.learning_rate=0.2"}), .protocols = {"easgd"}, .original = tuned})),
        expected);
}

void TestSettings::aComparisonSaysWhichVariantsIgnoreASetting()
{
    const ComparisonPlan plan =
        planOf(smallComparison(R"("protocols": ["gosgd", "allreduce"], "vary": {"topology.id": ["ring", "star"]})"));
    QCOMPARE(plan.variants.size(), std::size_t(3));
    QCOMPARE(notesOf(plan), std::string("All-reduce SGD does not use: Topology.\n"));
    QCOMPARE(notesOf(planOf(storedPlanJson(plan, "."))), notesOf(plan));
    QCOMPARE(notesOf(planOf(smallComparison(R"("protocols": ["gosgd", "easgd"], "set": ["protocol.tau=3"])"))),
             std::string("GoSGD does not use: Local steps τ.\n"));
    QCOMPARE(notesOf(planOf(smallComparison(
                 R"("set": ["training.momentum=0.5"], "vary": {"training.optimizer": ["sgd", "adamw"]})"))),
             std::string("Some variants of GoSGD do not use: Momentum.\n"));
    // These values are left over from earlier choices, and no variant uses them.
    const auto edited =
        ScenarioDocument::parse(R"({"schema_version": 1, "clock": "simulated", "dataset": {"id": "points",
        "points": {"shape": "spiral"}, "partition": {"kind": "labels", "labels_per_worker": 1}}})");
    const ScenarioDocument back = *edited->with({"dataset.partition.kind=regions"});
    QVERIFY(!unusedSettings(back.scenario()).empty());
    QCOMPARE(notesOf(*planComparison({.scenario = back, .protocols = {"gosgd", "easgd"}})), std::string());
}

double probabilityOf(const Scenario& scenario)
{
    return scenario.protocol.parameters.at("probability");
}

void TestSettings::everyProtocolInheritsTheGossipProbability()
{
    const ScenarioDocument document =
        documentFrom(kSmallScenario, {"protocol_overrides.elastic-gossip.probability=0.7"});
    for (const ProtocolInfo& between : protocols()) {
        const ScenarioDocument saved = documentFrom(document.with({"protocol.id=" + between.id})->fileText());
        for (const std::string id : {"gosgd", "gosgd-rr", "gossip-average", "rule"}) {
            QCOMPARE(probabilityOf(saved.with({"protocol.id=" + id})->scenario()), 0.2);
        }
        QCOMPARE(probabilityOf(saved.with({"protocol.id=elastic-gossip"})->scenario()), 0.7);
    }
}

void TestSettings::aNewProbabilityReplacesTheTunedOnes()
{
    const ScenarioDocument tuned = documentFrom(kSmallScenario, {"protocol_overrides.rule.probability=0.7"});
    QCOMPARE(probabilityOf(tuned.with({"protocol.probability=0.4"})->with({"protocol.id=rule"})->scenario()), 0.4);
}

void TestSettings::aStoredPlanStillDescribesItsRuns()
{
    const ComparisonPlan plan = planOf(smallComparison(R"("protocols": ["rule", "gosgd"])"));
    const ComparisonPlan stored = planOf(storedPlanJson(plan, "."));
    QCOMPARE(probabilityOf(plan.firstScenario), 0.2);
    QCOMPARE(probabilityOf(stored.firstScenario), 0.2);
    QCOMPARE(stored.specification, plan.specification);

    // The runs in a folder of version 3.0 were made with the rival's default, and the result now says so.
    const ComparisonPlan older = planOf(smallComparison(R"("experiment": "comparison", "variants": [
        {"set": {"protocol.id": "rule"}}, {"set": {"protocol.id": "gosgd"}}])"));
    QCOMPARE(probabilityOf(older.firstScenario), 0.02);
    QCOMPARE(notesOf(older), std::string("Gossip probability: 2 % for Your rule; 20 % for GoSGD.\n"));
}

void TestSettings::aComparisonNamesTheSettingsThatDiffer()
{
    QCOMPARE(notesOf(planOf(smallComparison(R"("protocols": ["gosgd", "rule", "gosgd-rr"])"))), std::string());
    QCOMPARE(notesOf(planOf(smallComparison(R"("vary": {"protocol.probability": [0.1, 0.5]})"))), std::string());
    const char* named = R"("variants": [{"name": "often", "set": {"protocol.probability": 0.5}}, {"name": "usual"}])";
    QCOMPARE(notesOf(planOf(smallComparison(named))),
             std::string("Gossip probability: 50 % for often; 20 % for usual.\n"));
    const char* overruled = R"("vary": {"network.loss": [0, 0.5]},
        "set": ["faults=[{\"at_s\": 0.25, \"kind\": \"network\", \"loss\": 0.1}]"])";
    QCOMPARE(notesOf(planOf(smallComparison(overruled))),
             std::string("Dropped messages: from 0.25 s on, a scheduled change gives all variants the same value.\n"));
}

void TestSettings::aSetProbabilityIsNotReplacedToMatchTraffic()
{
    for (const std::string key : {"protocol.probability", "protocol_overrides.gosgd.probability"}) {
        const auto plan = tryPlan(smallComparison(R"("match_traffic": "1MB", "set": [")" + key + R"(=0.3"])"));
        QCOMPARE(plan.error().str(), std::string("protocol.probability is set in two ways; remove one of them"));
    }
}

void TestSettings::aComparisonWithFaultsGoesOnToItsEnd()
{
    Settings settings{"stop.target_accuracy=0.7"};
    QCOMPARE(comparisonOf(kSmallScenario, {"gosgd"}, settings)->firstScenario.stop.targetAccuracy, 0.7);
    settings.emplace_back(R"(faults=[{"at_s": 0.3, "kind": "crash", "workers": [0]}])");
    const Scenario withFault = comparisonOf(kSmallScenario, {"gosgd"}, settings)->firstScenario;
    QCOMPARE(withFault.stop.targetAccuracy, 0.0);
    QCOMPARE(withFault.effectiveTargetAccuracy(), 0.7);
}

void TestSettings::onlyAChosenDeliveryReachesTheRivals()
{
    const auto deliveryOf = [](const std::string& id, const std::string& json) {
        return scenarioFrom(json, {"protocol.id=" + id}).network.delivery;
    };
    QVERIFY(deliveryOf("allreduce", ScenarioDocument(Scenario()).json()) == Delivery::protocolDefault);
    QVERIFY(deliveryOf("allreduce", toEffectiveJson(Scenario())) == Delivery::protocolDefault);
    QVERIFY(deliveryOf("allreduce", ScenarioDocument().fileText()) == Delivery::protocolDefault);
    QVERIFY(deliveryOf("allreduce", R"({"network": {"delivery": "best-effort"}})") == Delivery::bestEffort);
    const char* chosen =
        R"({"protocol": {"id": "allreduce", "timeout_s": 2}, "network": {"loss": 0.2, "delivery": "reliable"}})";
    QVERIFY(deliveryOf("gosgd", chosen) == Delivery::reliable);
    QVERIFY(deliveryOf("gosgd", documentFrom(chosen).fileText()) == Delivery::reliable);
}

void TestSettings::aDerivedScenarioKeepsTheRestOfItsDocument()
{
    for (int seed = 0; seed < 5 * seeds(20); ++seed) {
        const RandomSettings drawn(seed);
        const ScenarioDocument document = documentFrom(drawn.file, {"protocol_overrides.diloco.tau=77"});
        const Scenario derived = scenarioFrom(drawn.file, drawn.all());
        const ScenarioDocument merged = documentFrom(document.withValuesOf(derived)->json());
        QCOMPARE(toJson(merged.scenario()), toJson(derived));
        if (derived.protocol.id != "diloco") {
            QCOMPARE(Json::parse(merged.json())["protocol_overrides"]["diloco"]["tau"].get<int>(), 77);
        }
    }
}

void TestSettings::malformedSectionsAreRefused()
{
    for (const char* json :
         {R"({"protocol": 1})", R"({"network": []})", R"({"protocol_overrides": 1})",
          R"({"protocol_overrides": {"easgd": []}})", R"({"topology": 1})", R"({"protocol": {"probability": "x"}})"}) {
        QVERIFY2(!parseScenario(json, {"protocol.id=downpour", "protocol.tau=1", "topology.id=ring"}), json);
    }
}

QTEST_GUILESS_MAIN(TestSettings)

}  // namespace test_settings

#include "test_settings.moc"
