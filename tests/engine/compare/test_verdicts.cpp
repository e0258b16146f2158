// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a verdict describes the runs, on real training.
#include "datasets/catalog/catalog.h"
#include "engine/compare/race.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/comparison_report.h"
#include "engine/report/run_result.h"
#include "tests/support/run_files.h"

#include <QTest>

namespace test_verdicts {

using namespace gossip;
using namespace gossip::test;

class TestVerdicts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aVariantThatLosesTheTargetNeitherWinsNorTies();
    void theUnchangedRuleIsGoSgdAtTheScenariosProbability();
    void aTieNamesAClearDifferenceInTraffic();
    void aVariantOutsideTheBudgetStillHasAResult();
    void aStoppedRunHasNotMissedTheTarget();
    void goSgdAndTheUnchangedRuleTieInEveryExample_data();
    void goSgdAndTheUnchangedRuleTieInEveryExample();
    void everyProtocolRacesItselfWithTheSameSettings_data() { goSgdAndTheUnchangedRuleTieInEveryExample_data(); }
    void everyProtocolRacesItselfWithTheSameSettings();
};

constexpr const char* kDigits = R"({"clock": "simulated", "dataset": {"id": "digits"}, "model": {"id": "softmax"},
    "protocol": {"id": "gosgd", "probability": 0.2}, "workers": {"count": 8, "step_ms": 20},
    "stop": {"seconds": 3, "epochs": 0}, "evaluation": {"every_s": 0.5}})";

Result<DatasetPtr> load(const Scenario& scenario)
{
    return scenario.workload == Workload::training ? datasets::loadForTraining(scenario) : DatasetPtr();
}

ComparisonResult resultOf(const Result<ComparisonPlan>& plan)
{
    if (!plan) {
        qFatal("%s", plan.error().str().c_str());
    }
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    return comparisonResult((*Comparison::start(*plan, load, {.folder = folder}))->wait(), folder);
}

ComparisonResult compared(const ComparisonRequest& request)
{
    return resultOf(planComparison(request, load));
}

bool says(const LocalizedText& text, const char* pattern)
{
    const bool matches = QRegularExpression(pattern).match(QString::fromStdString(text.str())).hasMatch();
    if (!matches) {
        qWarning("The text is: %s", text.str().c_str());
    }
    return matches;
}

std::string ruleWith(const std::string& merge)
{
    return "function after_step()\n if random() < p then send(random_neighbor(), x) end\nend\n"
           "function on_receive(j, x_j)\n" +
           merge + "\nend\n";
}

void TestVerdicts::aVariantThatLosesTheTargetNeitherWinsNorTies()
{
    const ScenarioDocument attacked =
        documentFrom(kDigits, {"stop.seconds=6", "protocol.probability=0.5",
                               R"(faults=[{"at_s": 3, "kind": "corrupt", "workers": [1, 2], "mode": "sign-flip"}])"});
    const NamedRule plain{"plain", ruleWith("x = (x + x_j) / 2")};
    const NamedRule guarded{"guarded", ruleWith("if dot(x, x_j) > 0 then x = (x + x_j) / 2 end")};
    const ComparisonResult result =
        compared({.scenario = attacked, .seeds = {1, 2, 3, 4, 5}, .rules = {plain, guarded}});
    QCOMPARE(result.variants[0].reached, 5);
    QVERIFY(result.variants[0].hasLostTarget);
    QVERIFY(!result.variants[1].hasLostTarget);
    QVERIFY(says(result.verdict, "^guarded wins: it reaches 80 % in .* and keeps it, while plain falls back to"));
    QCOMPARE(report::variantTable(result).rows[0].cells[1].str(), std::string("fell back"));

    const ComparisonResult undefended =
        compared({.scenario = attacked, .protocols = {"gossip-average"}, .seeds = {1, 2, 3}, .rules = {plain}});
    QVERIFY(!undefended.ranksByTime);
    QVERIFY(says(undefended.verdict, "^No variant keeps 80 %"));
}

void TestVerdicts::theUnchangedRuleIsGoSgdAtTheScenariosProbability()
{
    const ScenarioDocument threeDigitsEach =
        documentFrom(kDigits, {"dataset.partition.kind=labels", "dataset.partition.labels_per_worker=3"});
    const ComparisonResult result =
        compared({.scenario = threeDigitsEach, .protocols = {"gosgd", "rule"}, .seeds = {1, 2, 3}});
    QVERIFY(result.variants[0].score->mean > 0.65);  // At the default probability, it is 30 %.
    QCOMPARE(result.variants[1].score->mean, result.variants[0].score->mean);
    QVERIFY(says(result.verdict, "^Too close to call in 3 runs: [^:]*$"));
}

void TestVerdicts::aTieNamesAClearDifferenceInTraffic()
{
    // Variants with names of their own are no sweep.
    const auto withProbabilities = [](const Settings& settings, const std::vector<std::string>& probabilities) {
        std::string variants;
        for (const std::string& p : probabilities) {
            variants += variants.empty() ? "" : ", ";
            variants += "{\"name\": \"p=" + p + ";\", \"set\": {\"protocol.probability\": " + p + "}}";
        }
        const std::string file = "{\"scenario\": " + documentFrom(kDigits, settings).json() +
                                 ", \"seeds\": [1, 2, 3], \"variants\": [" + variants + "]}";
        return resultOf(readComparison(file, ".", {}, load));
    };
    const ComparisonResult result = withProbabilities({"evaluation.goal=0.5", "stop.seconds=2"}, {"1", "0.1"});
    QVERIFY(says(result.verdict, "^Too close to call.* p=0.1; needs less traffic: .*, against .* for p=1;.$"));

    // The sentence on the traffic is about the two variants that were just named, and no third.
    const ComparisonResult four =
        withProbabilities({"evaluation.goal=0", "stop.seconds=2"}, {"0.02", "0.08", "0.2", "1"});
    const auto isNamed = [&four](const VariantResult& variant) {
        return four.verdict.str().find(variant.series.str()) != std::string::npos;
    };
    QVERIFY(says(four.verdict, "needs less traffic"));
    QCOMPARE(std::ranges::count_if(four.variants, isNamed), 2);
}

void TestVerdicts::aVariantOutsideTheBudgetStillHasAResult()
{
    const ComparisonResult result = compared({.scenario = documentFrom(kDigits),
                                              .protocols = {"gosgd", "allreduce"},
                                              .trafficBudgets = {200e3},
                                              .seeds = {1}});
    QVERIFY(result.variants[1].score);
    QVERIFY(says(result.verdict, "of traffic — GoSGD has no rival under this condition"));
}

void TestVerdicts::aStoppedRunHasNotMissedTheTarget()
{
    const Scenario scenario = scenarioFrom(kDigits, {"evaluation.goal=0.999"});
    const auto timeToTargetText = [&scenario](double stopS) {
        const auto run = std::move(*Run::start(scenario, *load(scenario), {.folder = {}, .horizonS = 0.0}));
        if (run->runUntil(stopS)) {
            run->requestStop();
        }
        return std::get<report::MetricGroup>(report::runMetrics(scenario, run->wait()).front()).items[1].value.str();
    };
    QCOMPARE(timeToTargetText(2.0), std::string("stopped early"));
    QCOMPARE(timeToTargetText(10.0), std::string("not reached"));
}

void TestVerdicts::goSgdAndTheUnchangedRuleTieInEveryExample_data()
{
    QTest::addColumn<QString>("file");
    const QDir examples(GOSSIP_SOURCE_DIR "/resources/scenarios");
    for (const QString& name : examples.entryList({"lab-*.json", "playground.json"})) {
        QTest::newRow(qPrintable(name)) << examples.filePath(name);
    }
}

/// Returns the example as the Lab has it after the user has chosen \p protocol, for two simulated seconds.
ScenarioDocument exampleWith(const QString& file, const std::string& protocol)
{
    const std::string json = contentOf(file.toStdString()).toStdString();
    std::vector<std::string> settings{"clock=simulated", "stop.seconds=2", "protocol.id=" + protocol};
    // An example at full speed would make ten times as many steps as the others, and rounding errors grow with each.
    if (scenarioFrom(json).workers.stepMs == 0.0) {
        settings.emplace_back("workers.step_ms=200");
    }
    return documentFrom(json, settings);
}

/// Returns the accuracy, the consensus distance and the number of messages at every record.
std::vector<double> courseOf(const Scenario& scenario, const DatasetPtr& data)
{
    const auto run = std::move(*Run::start(scenario, data, {}));
    run->wait();
    RunUpdate update;
    run->drain(update);
    std::vector<double> course;
    for (const Record& record : update.delta.records) {
        course.insert(course.end(),
                      {record.metrics.testAccuracy.value_or(0.0), record.metrics.consensusDistance.value_or(0.0),
                       double(record.metrics.messagesSent)});
    }
    return course;
}

void TestVerdicts::goSgdAndTheUnchangedRuleTieInEveryExample()
{
    QFETCH(QString, file);
    // A rule sees a model up to one step later, so test_running_average compares the two with the average.
    const ScenarioDocument example = *exampleWith(file, "gosgd").with({"training.running_average=false"});
    const Result<DatasetPtr> data = load(example.scenario());
    if (!data) {
        QSKIP("The dataset of this example is not installed.");
    }
    const ScenarioDocument afterSlider = *example.with({"protocol.probability=0.37"});
    for (const ScenarioDocument& document : {example, afterSlider}) {
        const auto [goSgd, rule] = *raceScenarios(document, "rule", *data);
        // The rule computes the same mean in three operations, so it rounds differently.
        const auto isSame = [](double a, double b) { return std::abs(a - b) <= 1e-3 * std::max(1.0, std::abs(a)); };
        QVERIFY(std::ranges::equal(courseOf(goSgd, *data), courseOf(rule, *data), isSame));
    }
}

void TestVerdicts::everyProtocolRacesItselfWithTheSameSettings()
{
    QFETCH(QString, file);
    const ScenarioDocument example = documentFrom(contentOf(file.toStdString()).toStdString(), {"clock=simulated"});
    for (const ProtocolInfo& protocol : protocols()) {
        const Result<ScenarioDocument> chosen = example.with({"protocol.id=" + protocol.id});
        for (const std::string other : {"gosgd", "allreduce"}) {
            if (!chosen || other == protocol.id) {
                continue;
            }
            // On the simulated clock, equal scenarios give equal results, whichever side of a race they are on.
            const auto asOwn = raceScenarios(*chosen, other, nullptr);
            const auto asRival = raceScenarios(*example.with({"protocol.id=" + other}), protocol.id, nullptr);
            QCOMPARE(toJson(asRival->back()), toJson(asOwn->front()));
            QCOMPARE(toJson(asRival->front()), toJson(asOwn->back()));
        }
    }
}

QTEST_GUILESS_MAIN(TestVerdicts)

}  // namespace test_verdicts

#include "test_verdicts.moc"
