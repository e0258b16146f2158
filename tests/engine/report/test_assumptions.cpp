// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that results state the links, the PCs and the faults on which they rest.
#include "datasets/catalog/catalog.h"
#include "engine/report/assumptions.h"
#include "tests/support/report_blocks.h"
#include "tests/support/report_folders.h"

#include <QTest>

namespace test_assumptions {

using namespace gossip;
using namespace gossip::test;

namespace {

QStringList linesOf(const std::vector<LocalizedText>& sentences)
{
    QStringList lines;
    for (const LocalizedText& sentence : sentences) {
        lines << QString::fromStdString(sentence.str());
    }
    return lines;
}

QStringList conditionsWith(const Settings& settings)
{
    return linesOf(report::assumedConditions(scenarioFrom(kSmallScenario, settings), 100.0));
}

/// Returns the small print before the first heading.
QString firstPageOf(const report::Document& document)
{
    std::size_t end = 0;
    while (sentencesOf(BlockSpan(document.blocks).subspan(end, 1), ParagraphKind::heading).empty()) {
        ++end;
    }
    return linesOf(sentencesOf(BlockSpan(document.blocks).first(end), ParagraphKind::note)).join(u' ');
}

const QString kFlawless = "latency 0 ms, bandwidth unlimited, packet loss 0 %, dropouts 0 %, PC: Always on.";

}  // namespace

class TestAssumptions : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everySiteIsStated();
    void sitesThatAreAlikeShareASentence();
    void faultsAreListedUpToTheEnd();
    void aVariedValueIsNotStatedAsFixed();
    void aRunStatesThemFirstAndDrawsAStrip();
    void aComparisonDrawsNoRandomFaultsAndDeniesNone();
    void aRunThatEndsInADropoutCastsNoDoubtOnItsVariant();
};

void TestAssumptions::everySiteIsStated()
{
    QCOMPARE(
        conditionsWith({R"(workers.groups={"Kobe": [0, 1], "Nara": [2], "Oita": [3]})", "sites.Oita.latency_ms=60",
                        "sites.Oita.bandwidth_mbps=5", "sites.Oita.packet_loss=0.01", "sites.Oita.dropouts=0.1",
                        "sites.Oita.pc=switched-off", "network.jitter_ms=2"}),
        QStringList({"Oita: Mobile, latency 60 ms, bandwidth 5 Mbit/s, packet loss 1 %, dropouts 10 %, PC: "
                     "Switched off now and then.",
                     "Kobe, Nara: " + kFlawless,
                     "Jitter: 2 ms; Length of a dropout: 2 s; Time switched off: 20 %; Length of a switch-off: 5 s.",
                     "Reconnecting prolongs each dropout."}));
    QVERIFY(conditionsWith({"network.packet_loss=0.0004"}).at(0).contains("packet loss 0.04 %"));
}

void TestAssumptions::sitesThatAreAlikeShareASentence()
{
    QCOMPARE(conditionsWith({"workers.count=64"}), QStringList("All workers: " + kFlawless));
    const QStringList oneDiffers = conditionsWith({"workers.count=64", "sites.7.latency_ms=9"});
    QCOMPARE(oneDiffers.size(), 2);
    QVERIFY(oneDiffers.at(0).startsWith("Worker 7: latency 9 ms"));
    QCOMPARE(oneDiffers.at(1), "The other 63: " + kFlawless);

    Settings own{"workers.count=64"};
    for (int worker = 0; worker < 64; ++worker) {
        own.push_back("sites." + std::to_string(worker) + ".latency_ms=9");
    }
    const QStringList allOwn = conditionsWith(own);
    QCOMPARE(allOwn.size(), 2);
    QVERIFY(allOwn.at(0).startsWith("All workers: latency 9 ms"));
    QVERIFY(allOwn.at(1).startsWith("A server: latency 0 ms"));
}

void TestAssumptions::faultsAreListedUpToTheEnd()
{
    QCOMPARE(linesOf(report::assumedConditions(crashing(), 3.0)).last(), "At 1.00 s for 1.00 s (1): Crashed.");
    QCOMPARE(report::assumedConditions(crashing(), 0.5).size(), std::size_t(1));
    Scenario many = crashing();
    many.interventions.assign(500, crashing().interventions.front());
    QCOMPARE(linesOf(report::assumedConditions(many, 3.0)).last(), "Later faults and changes: 488.");
}

void TestAssumptions::aVariedValueIsNotStatedAsFixed()
{
    const QStringList lines = linesOf(report::assumedConditions(
        planOf(smallComparison(R"("set": ["sites.3.dropouts=0.5"], "vary": {"network.dropouts": [0, 0.1]})"))));
    QCOMPARE(lines.at(0),
             "All workers: latency 0 ms, bandwidth unlimited, packet loss 0 %, PC: Always on, Dropouts varied.");
    const ComparisonPlan growing =
        planOf(smallComparison(R"("set": ["sites.1.latency_ms=80"], "vary": {"workers.count": [2, 8]})"));
    QVERIFY(linesOf(report::assumedConditions(growing)).contains("All others: " + kFlawless));
    const ComparisonPlan single = planOf(smallComparison(R"("vary": {"network.latency_ms": [7]})"));
    QVERIFY(linesOf(report::assumedConditions(single)).at(0).contains("latency 7 ms"));
}

void TestAssumptions::aRunStatesThemFirstAndDrawsAStrip()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const ScenarioDocument unstable =
        *ScenarioDocument(crashing())
             .with({"faults=[]", "clock=live", "stop.seconds=1", "sites.2.dropouts=0.5", "network.dropout_s=0.1"});
    Intervention byHand;
    byHand.kind = InterventionKind::site;
    byHand.site = "3";
    byHand.latencyMs = 77.0;
    const auto run = startRun(unstable.scenario(), {.folder = folder, .threads = 2});
    run->post(byHand);
    run->wait();

    const report::Document document = *report::buildReport(folder, datasets::infoOf);
    QVERIFY(
        firstPageOf(document).contains("Worker 2: latency 0 ms, bandwidth unlimited, packet loss 0 %, dropouts 50 %"));
    QVERIFY(firstPageOf(document).contains("(3): Site changed: latency 77 ms."));
    QVERIFY(firstPageOf(document).endsWith(linesOf(*report::readAssumedConditions(folder)).join(u' ')));
    const auto chart = std::get<report::LineFigure>(report::mainChartsOf(document).at(0));
    QCOMPARE(chart.faultSpans.size(), std::size_t(1));
    QVERIFY(chart.randomFaults.size() >= 3);
}

void TestAssumptions::aComparisonDrawsNoRandomFaultsAndDeniesNone()
{
    const QTemporaryDir dir;
    const std::string folder =
        comparisonIn(dir, smallComparison(R"("set": ["network.dropout_s=0.1", "sites.1.latency_ms=9", "stop.seconds=1"],
            "vary": {"network.dropouts": [0, 0.5]})"));
    const report::Document document = *report::buildReport(folder, datasets::infoOf);
    QVERIFY(firstPageOf(document).contains("Worker 1: latency 9 ms"));
    QVERIFY(
        linesOf(sentencesOf(document.blocks, ParagraphKind::listItem)).filter("No worker or link failed").isEmpty());
    for (const report::Figure& figure : report::mainChartsOf(document)) {
        QVERIFY(std::get<report::LineFigure>(figure).faultSpans.empty());
        QVERIFY(std::get<report::LineFigure>(figure).randomFaults.empty());
    }
}

void TestAssumptions::aRunThatEndsInADropoutCastsNoDoubtOnItsVariant()
{
    const auto warningsWith = [](const std::string& fault) {
        const QTemporaryDir dir;
        const std::string folder =
            comparisonIn(dir, smallComparison(R"("set": ["stop.steps=0", "stop.seconds=4", )" + fault + "]"));
        return linesOf(warningsOf(*report::buildReport(folder, datasets::infoOf))).filter("final averaging");
    };
    const std::string scheduled = R"("faults=[{\"at_s\": 1, \"kind\": \"dropout\", \"workers\": [1], \"for_s\": 9}]")";
    const std::string random = R"("network.dropouts=0.9", "network.dropout_s=9")";
    QVERIFY(!warningsWith(scheduled).isEmpty());
    QCOMPARE(warningsWith(random), QStringList());
}

QTEST_GUILESS_MAIN(TestAssumptions)

}  // namespace test_assumptions

#include "test_assumptions.moc"
