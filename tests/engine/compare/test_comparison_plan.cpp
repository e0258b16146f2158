// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/plan/variant_names.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "tests/support/comparisons.h"
#include "tests/support/run_files.h"

#include <QDir>
#include <QTest>

#include <filesystem>

namespace test_comparison_plan {

using namespace gossip;
using namespace gossip::test;

/// Tests how comparison files become plans.
class TestComparisonPlan : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void variantsAreAllCombinationsThatDiffer();
    void listedVariantsKeepTheirNames();
    void twoVariantsNeverShareAName();
    void everyProtocolGetsItsOwnDelivery();
    void easgdCanBeComparedWithAllProtocols();
    void aSetValueHoldsForAllVariantsEvenIfItIsADefault();
    void randomVariantsStayInTheirRange();
    void aValueForAllProtocolsReplacesTheirOverrides();
    void pathsAreRelativeToTheFile();
    void everyReadyComparisonPlans();
    void badFilesAreRefused_data();
    void badFilesAreRefused();
};

void TestComparisonPlan::variantsAreAllCombinationsThatDiffer()
{
    const ComparisonPlan plan =
        planOf(R"({"scenario": "small", "protocols": ["gosgd", "easgd"], "vary": {"protocol.probability": [0.1, 1]}})");
    QCOMPARE(plan.variants.size(), std::size_t(3));  // EASGD has no probability, and runs once.
    QCOMPARE(plan.seeds, (std::vector<std::uint64_t>{1, 2, 3, 4, 5}));
    QCOMPARE(plan.totalRuns, std::size_t(15));
    QCOMPARE(plan.runs[4].name, std::string("2-gosgd-2"));
    QCOMPARE(trialScenario(plan, plan.runs[4])->protocol.parameters.at("probability"), 1.0);
    QCOMPARE(trialScenario(plan, plan.runs[4])->seed, std::uint64_t(2));
    QCOMPARE(planOf(storedPlanJson(plan, "/nowhere")).specification, plan.specification);
}

void TestComparisonPlan::listedVariantsKeepTheirNames()
{
    const ComparisonPlan plan = planOf(smallComparison(
        R"("variants": [{"name": "plain"}, {"name": "server", "set": {"protocol.tau": 7, "protocol.id": "easgd"}}])"));
    QCOMPARE(plan.variants.at(1).name, std::string("server"));
    QCOMPARE(plan.runs.at(1).name, std::string("easgd-1"));
    QCOMPARE(trialScenario(plan, plan.runs[1])->protocol.parameters.at("tau"), 7.0);
}

void TestComparisonPlan::twoVariantsNeverShareAName()
{
    const auto namesOf = [](const std::string& variants) {
        const ComparisonPlan plan = planOf(storedPlanJson(planOf(smallComparison(variants)), "/nowhere"));
        QStringList names;
        for (const auto& variant : plan.variants) {
            names << QString::fromStdString(compare::variantName(plan, variant).str());
        }
        return names.join("; ");
    };
    QCOMPARE(namesOf(R"("variants": [{"set": {"protocol.id": "gosgd"}},
                                     {"name": "GoSGD", "set": {"protocol.id": "rule"}}])"),
             "GoSGD; GoSGD, Your rule");
    QCOMPARE(namesOf(R"("variants": [{"set": {"protocol.id": "gosgd"}},
                                     {"name": "GoSGD", "set": {"protocol.id": "gosgd", "training.batch": 3}}])"),
             "GoSGD; GoSGD (2)");
    const QStringList rounded = namesOf(R"("vary": {"protocol.probability": [0.100001, 0.100002, 1]})").split("; ");
    QCOMPARE(QSet(rounded.begin(), rounded.end()).size(), 3);
}

void TestComparisonPlan::everyProtocolGetsItsOwnDelivery()
{
    const auto deliveries = [](const std::string& more) {
        const ComparisonPlan plan = planOf(smallComparison(R"("protocols": ["gosgd", "allreduce"])" + more));
        return std::pair(trialScenario(plan, plan.runs[0])->network.delivery,
                         trialScenario(plan, plan.runs[1])->network.delivery);
    };
    QVERIFY(deliveries("") == std::pair(Delivery::protocolDefault, Delivery::protocolDefault));
    QVERIFY(deliveries(R"(, "vary": {"network.delivery": ["best-effort"]})").second == Delivery::bestEffort);
}

void TestComparisonPlan::easgdCanBeComparedWithAllProtocols()
{
    ComparisonRequest request;
    request.scenario = documentFrom(
        contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/healthy-cluster.json").toStdString(), {"protocol.id=easgd"});
    for (const ProtocolInfo& protocol : protocols()) {
        request.protocols.push_back(protocol.id);
    }
    const Result<ComparisonPlan> plan = planComparison(request);
    QVERIFY2(plan, plan ? "" : plan.error().str().c_str());
    QCOMPARE(plan->variants.size(), protocols().size());
}

void TestComparisonPlan::aSetValueHoldsForAllVariantsEvenIfItIsADefault()
{
    const ComparisonPlan plan = planOf(smallComparison(
        R"("set": ["protocol.id=downpour", "protocol.tau=1"], "protocols": ["local-sgd", "downpour"])"));
    QCOMPARE(plan.firstScenario.protocol.parameters.at("tau"), 1.0);
}

void TestComparisonPlan::randomVariantsStayInTheirRange()
{
    const std::string file =
        smallComparison(R"("random": 6, "vary": {"protocol.probability": {"from": 0.01, "to": 0.5, "scale": "log"}})");
    const ComparisonPlan plan = planOf(file);
    QCOMPARE(plan.variants.size(), std::size_t(6));
    for (const Trial& run : plan.runs) {
        const double probability = trialScenario(plan, run)->protocol.parameters.at("probability");
        QVERIFY(probability >= 0.01);
        QVERIFY(probability <= 0.5);
    }
    QCOMPARE(planOf(file).specification, plan.specification);
}

void TestComparisonPlan::aValueForAllProtocolsReplacesTheirOverrides()
{
    const std::string start =
        R"("set": ["protocol_overrides.easgd.learning_rate=0.01"], "vary": {"protocol.id": ["easgd"])";
    QCOMPARE(planOf(smallComparison(start + "}")).firstScenario.training.learningRate, 0.01);
    QCOMPARE(
        planOf(smallComparison(start + R"(, "training.learning_rate": [0.2]})")).firstScenario.training.learningRate,
        0.2);
}

void TestComparisonPlan::pathsAreRelativeToTheFile()
{
    const ComparisonPlan plan = planOf(smallComparison(R"("vary": {"dataset.path": ["a", "b"]})"));
    QCOMPARE(plan.firstScenario.dataset.path, std::filesystem::absolute("/nowhere/a").generic_string());
}

void TestComparisonPlan::everyReadyComparisonPlans()
{
    const auto bundled = [](const std::string& name) -> Result<ScenarioText> {
        const std::string folder = GOSSIP_SOURCE_DIR "/resources/scenarios";
        return ScenarioText{contentOf(folder + "/" + name + ".json").toStdString(), folder};
    };
    const QFileInfoList files =
        QDir(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/comparisons")).entryInfoList(QDir::Files);
    QVERIFY(files.size() >= 2);
    for (const QFileInfo& file : files) {
        const Result<ComparisonPlan> plan =
            readComparison(contentOf(file.filePath().toStdString()).toStdString(), file.path().toStdString(), bundled);
        QVERIFY2(plan, plan ? "" : plan.error().str().c_str());
        QVERIFY(plan->variants.size() > 1);
        QVERIFY(contentOf(file.filePath().toStdString()).contains("\"description\""));
    }
}

void TestComparisonPlan::badFilesAreRefused_data()
{
    QTest::addColumn<QString>("rest");
    QTest::addColumn<QString>("part");
    const auto row = [](const char* rest, const char* part) { QTest::newRow(rest) << QString(rest) << QString(part); };
    row(R"("keys": {})", "unknown key");
    row(R"("vary": {"seed": [1, 2]})", "seed is set in two ways");
    row(R"("protocols": ["gosgd"], "vary": {"protocol.id": ["easgd"]})", "protocol.id is set in two ways");
    row(R"("tune": true, "vary": {"training.learning_rate": [0.1]})", "is set in two ways");
    row(R"("vary": {"network.loss": [0, 7]})", "network.loss: 7 is out of range");
    row(R"("vary": {"network.loss": [0, 0]})", "is listed twice");
    row(R"("vary": {"network.loss": {"from": 0, "to": 1}})", "add a count");
    row(R"("vary": {"evaluation.goal": [0.5, 0.6]})", "decides how results are measured");
    row(R"("vary": {"network.loss": {"from": 0, "to": 1, "count": 600}, "training.batch": [1, 2]})",
        "the limit is 1000");
    row(R"("set": ["protocol.id=allreduce"], "protocols": ["gosgd"])", "protocol.id is set in two ways");
    row(R"("set": ["network.loss=0.1"], "vary": {"network.loss": [0.2]})", "network.loss is set in two ways");
    row(R"("vary": {"protocol.probability": [0.1], "protocol_overrides.gosgd.probability": [0.2]})", "in two ways");
    row(R"("match_traffic": "much")", "100MB");
    row(R"("match_traffic": "1MB", "protocols": ["allreduce"])", "none of these protocols has an exchange rate");
    row(R"("match_traffic": "1MB", "vary": {"protocol.probability": [0.1]})", "is set in two ways");
}

void TestComparisonPlan::badFilesAreRefused()
{
    QFETCH(QString, rest);
    QFETCH(QString, part);
    const Result<ComparisonPlan> plan = tryPlan(smallComparison(rest.toStdString()));
    QVERIFY(!plan);
    QVERIFY2(QString::fromStdString(plan.error().str()).contains(part), plan.error().str().c_str());
}

QTEST_GUILESS_MAIN(TestComparisonPlan)

}  // namespace test_comparison_plan

#include "test_comparison_plan.moc"
