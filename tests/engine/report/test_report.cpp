// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/report/report.h"
#include "engine/scenario/key_labels.h"
#include "tests/support/report_blocks.h"
#include "tests/support/report_folders.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace test_report {

using namespace gossip;
using namespace gossip::test;

namespace {

report::Document read(const std::string& folder)
{
    Result<report::Document> document = report::buildReport(folder, datasets::infoOf);
    if (!document) {
        qFatal("%s", document.error().str().c_str());
    }
    return std::move(*document);
}

/// Returns true if every table cell belongs to a column.
bool isWhole(const report::Document& document)
{
    bool isWhole = true;
    for (const report::Block& block : document.blocks) {
        if (const auto* table = std::get_if<report::Table>(&block)) {
            isWhole = isWhole && std::all_of(table->rows.begin(), table->rows.end(), [table](const auto& row) {
                          return row.cells.size() == table->columns.size();
                      });
        }
    }
    return isWhole;
}

/// Returns the value that the settings table shows for a key.
std::string valueOf(const report::Table* settings, const char* key)
{
    for (const report::Table::Row& row : settings->rows) {
        if (row.cells.back().str() == key) {
            return row.cells.at(1).str();
        }
    }
    return {};
}

/// Returns the document's sentences, tables and key metrics, and the labels of its target lines, one per line.
QStringList textsOf(const report::Document& document)
{
    QStringList texts;
    const auto add = [&texts](const std::vector<LocalizedText>& more) {
        for (const LocalizedText& text : more) {
            texts << QString::fromStdString(text.str());
        }
    };
    for (const report::MetricGroup::Item& metric : keyMetricsOf(document)) {
        add({metric.name, metric.value, metric.note});
    }
    for (const report::Block& block : document.blocks) {
        if (const auto* paragraph = std::get_if<report::Paragraph>(&block);
            paragraph != nullptr && paragraph->kind != report::Paragraph::Kind::code) {
            add(paragraph->sentences);
        } else if (const auto* table = std::get_if<report::Table>(&block)) {
            for (const report::Table::Column& column : table->columns) {
                add({column.title});
            }
            for (const report::Table::Row& row : table->rows) {
                add(row.cells);
            }
        } else if (const auto* row = std::get_if<report::FigureRow>(&block)) {
            for (const report::Figure& figure : row->figures) {
                if (const auto* lines = std::get_if<report::LineFigure>(&figure);
                    lines != nullptr && lines->targetLine) {
                    add({lines->targetLine->name});
                }
            }
        }
    }
    return texts;
}

QStringList headingsOf(const report::Document& document)
{
    QStringList headings;
    for (const LocalizedText& heading : sentencesOf(document.blocks, ParagraphKind::heading)) {
        headings << QString::fromStdString(heading.str());
    }
    return headings;
}

std::vector<report::FaultSpan> faultSpansOf(const report::Document& document)
{
    return std::get<report::LineFigure>(report::mainChartsOf(document).at(0)).faultSpans;
}

/// Returns a comparison whose runs reach the target accuracy.
std::string easyComparison(const std::string& rest)
{
    std::string scenario = kSmallScenario;
    return smallComparison(rest, scenario.replace(scenario.find("\"goal\": 0.5"), 11, "\"goal\": 0.2"));
}

const char* const kTwoKeys = R"("seeds": [1, 2], "vary": {"protocol.probability": [0.1, 1], "network.loss": [0, 0.5]})";

}  // namespace

/// Tests building report documents from run and comparison folders.
class TestReport : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRunBecomesADocument();
    void anInterruptedRunGetsAWarning();
    void aModelThatHasNotLearnedIsNamedFirst();
    void aFaultInjectedByHandIsReported();
    void aStoppedRunListsOnlyTheFaultsThatHappened();
    void averagingHasNoAccuracy();
    void oneWorkerOrVariantIsNotSpokenOfAsSeveral();
    void aComparisonIsReadBack();
    void aComparisonWithoutParametersIsNotCalledARun();
    void runsThatEndAtTheTargetGetNoAccuracyInterval();
    void damagedComparisonsAreReadAsFarAsTheyGo();
    void twoVariedKeysGiveAHeatMap();
    void anInterruptedComparisonGetsAWarning();
    void theNumberOfVariedKeysDecidesTheChart_data();
    void theNumberOfVariedKeysDecidesTheChart();
    void anUnreachedTargetIsReported();
    void otherFoldersAreRefused();
    void withoutATargetNoneIsMentioned();
    void faultsThatCannotBeReadAreNotDenied();
};

void TestReport::aRunBecomesADocument()
{
    const QTemporaryDir dir;
    const report::Document document = read(runIn(dir, crashing()));
    QCOMPARE(document.title.at("ja"), std::string("1台が故障"));
    QVERIFY(warningsOf(document).empty());
    QVERIFY(!answerOf(document).empty());
    QCOMPARE(keyMetricsOf(document).size(), std::size_t(3));
    QCOMPARE(document.date.size(), std::size_t(10));
    QVERIFY(answerOf(document).size() <= 3);

    QCOMPARE(headingsOf(document), QStringList({"Summary", "Curves", "The final model, by class", "Setup"}));
    const std::vector<report::FaultSpan> faults = faultSpansOf(document);
    QCOMPARE(faults.size(), std::size_t(1));
    QCOMPARE(faults[0].name.str(), std::string("Down: 1"));
    QVERIFY(faults[0].from == 1.0);
    QVERIFY(faults[0].to == 2.0);
    const auto* matrix = firstBlock<report::FigureRow>(sectionOf(document, "The final model, by class"));
    QCOMPARE(std::get<report::HeatMap>(matrix->figures.at(0)).cells.size(), std::size_t(4));
    QVERIFY(isWhole(document));
    const auto* made = firstBlock<report::Table>(sectionOf(document, "Setup"));
    QCOMPARE(valueOf(made, "dataset.partition.kind"), std::string("IID (uniform)"));
    QCOMPARE(valueOf(made, "protocol.probability"), std::string("30 %"));
    QVERIFY(!valueOf(made, "model.id").empty());  // The scenario lists its layers.
    QVERIFY(valueOf(made, "stop.epochs").empty());
    QCOMPARE(textsOf(document).count("Data sent"), 1);
}

void TestReport::anInterruptedRunGetsAWarning()
{
    const QTemporaryDir dir;
    const std::string folder = runIn(dir, crashing());
    QVERIFY(QFile::remove(QString::fromStdString(folder + "/summary.json")));
    const report::Document document = read(folder);
    QCOMPARE(warningsOf(document).size(), std::size_t(1));
    QVERIFY(warningsOf(document)[0].str().find("was interrupted") != std::string::npos);
    QVERIFY(!answerOf(document).empty());
}

void TestReport::aModelThatHasNotLearnedIsNamedFirst()
{
    // An untrained model reaches a target of 1 %.
    const QTemporaryDir dir;
    const Scenario idle = scenarioFrom(toJson(crashing()), {"training.learning_rate=1e-9", "evaluation.goal=0.01"});
    const report::Document document = read(runIn(dir, idle));
    QVERIFY(warningsOf(document).at(0).str().starts_with("The model has not learned: "));
    QVERIFY(answerOf(document).at(0).str().starts_with("The model is not fit for use"));
    QVERIFY(std::ranges::none_of(answerOf(document), [](const LocalizedText& sentence) {
        return sentence.str().find("was reached") != std::string::npos;
    }));
    QCOMPARE(keyMetricsOf(document).at(0).value.str(), std::string("not learned"));

    const std::string comparison = protocolsComparedIn(dir, {"gosgd", "allreduce"}, {1}, crashing(),
                                                       {"protocol_overrides.gosgd.learning_rate=1e-9"});
    const std::vector<LocalizedText> warnings = warningsOf(read(comparison));
    QCOMPARE(warnings.size(), std::size_t(1));
    QVERIFY(warnings[0].str().find("GoSGD") != std::string::npos);
    QVERIFY(warnings[0].str().ends_with("failed to learn in 1 of 1 runs."));

    // Each protocol has its own learning rate, and none is given for all.
    const report::Document compared = read(comparison);
    std::vector<std::string> rates;
    for (const report::Table::Row& row : firstBlock<report::Table>(sectionOf(compared, "Setup"))->rows) {
        if (row.cells.back().str() == "training.learning_rate") {
            rates.push_back(row.cells[0].str() + " " + row.cells[1].str());
        }
    }
    QCOMPARE(rates.size(), std::size_t(2));
    QCOMPARE(rates[0], std::string("GoSGD: Learning rate 1e-09"));
}

void TestReport::aFaultInjectedByHandIsReported()
{
    const QTemporaryDir dir;
    Scenario scenario = crashing();
    const Intervention crash = scenario.interventions.front();
    scenario.interventions.clear();
    scenario.clock = Clock::live;
    scenario.stop = {.seconds = 1.0};
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = startRun(scenario, {.folder = folder, .threads = 2});
    run->post(crash);
    run->wait();
    const report::Document document = read(folder);
    QCOMPARE(faultSpansOf(document).size(), std::size_t(1));
    QCOMPARE(textsOf(document).filter(QStringLiteral("Duration [s]")).size(), 1);
}

void TestReport::aStoppedRunListsOnlyTheFaultsThatHappened()
{
    const QTemporaryDir dir;
    const Scenario scenario = crashing();
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = startRun(scenario, {.folder = folder, .horizonS = 0.0});
    run->runUntil(scenario.interventions.front().atS / 2);
    run->requestStop();
    run->wait();
    const QStringList texts = textsOf(read(folder));
    QCOMPARE(texts.filter(QStringLiteral("Duration [s]")).size(), 0);
    QCOMPARE(texts.filter(QStringLiteral("where it was stopped")).size(), 1);
}

void TestReport::averagingHasNoAccuracy()
{
    const QTemporaryDir dir;
    const report::Document document = read(runIn(
        dir,
        scenarioFrom(R"({"schema_version": 1, "workload": "averaging", "clock": "simulated", "stop": {"steps": 400},
                              "protocol": {"id": "gosgd", "probability": 0.5}, "dataset": {"id": "stripes"}})")));
    QVERIFY(!answerOf(document).empty());
    QVERIFY2(answerOf(document)[0].str().find("The final consensus distance is ") != std::string::npos,
             answerOf(document)[0].str().c_str());
    QCOMPARE(headingsOf(document), QStringList({"Summary", "Curves", "Setup"}));
}

void TestReport::oneWorkerOrVariantIsNotSpokenOfAsSeveral()
{
    const QRegularExpression plural(
        QStringLiteral(R"((?<![\d,.])1 (worker|variant|setting|seed|site)s|local models|Which )"));
    for (const char* setting : {"protocol.id=pooled", "workers.count=1"}) {
        const QTemporaryDir dir;
        const Scenario scenario = scenarioFrom(kSmallScenario, {setting});
        for (const std::string& folder :
             {runIn(dir, scenario), protocolsComparedIn(dir, {scenario.protocol.id}, {1}, scenario)}) {
            const report::Document document = read(folder);
            QStringList texts = textsOf(document);
            texts << QString::fromStdString(document.kind.str()) << QString::fromStdString(document.conditions.str());
            QCOMPARE(texts.filter(plural).join(u'\n'), QString());
        }
        // One model has no consensus distance.
        QCOMPARE(report::mainChartsOf(read(dir.filePath("run").toStdString())).size(), std::size_t(2));
    }
}

void TestReport::aComparisonIsReadBack()
{
    const QTemporaryDir dir;
    const std::string folder = protocolsComparedIn(dir, {"gosgd", "allreduce"}, {1, 2});
    const Result<ComparisonOutcome> there = readComparisonFolder(folder);
    QVERIFY(there);
    const ComparisonResult result = comparisonResult(*there, folder);
    QCOMPARE(QByteArray::fromStdString(comparisonCsv(result)), contentOf(folder + "/comparison.csv"));

    const report::Document document = read(folder);
    QVERIFY(warningsOf(document).empty());
    QCOMPARE(document.kind.str(), std::string("Comparison of 2 variants (synthetic data)"));
    QCOMPARE(answerOf(document).size(), std::size_t(1));
    QVERIFY(answerOf(document)[0].str().starts_with("A winner needs at least three seeds: "));
    QCOMPARE(firstBlock<report::Table>(sectionOf(document, "Results"))->rows.size(), std::size_t(2));
    QCOMPARE(headingsOf(document), QStringList({"Results", "Setup", "Limitations"}));
    QCOMPARE(textsOf(document).filter("Only 2 seeds were run").size(), 1);
    QCOMPARE(textsOf(document).filter(QRegularExpression("test samples.$")).size(), 1);  // Without one run's interval.
}

void TestReport::aComparisonWithoutParametersIsNotCalledARun()
{
    const QTemporaryDir dir;
    const Scenario scenario = scenarioFrom(kSmallScenario, {"protocol.id=isolated"});
    const QStringList texts = textsOf(read(protocolsComparedIn(dir, {"isolated"}, {1}, scenario)));
    QCOMPARE(texts.filter("reproduces the comparison").size(), 1);
    QCOMPARE(texts.filter("repeats the run"), QStringList());
}

void TestReport::runsThatEndAtTheTargetGetNoAccuracyInterval()
{
    const QTemporaryDir dir;
    const std::string race =
        easyComparison(R"("set": ["stop.target_accuracy=0.2"], "protocols": ["gosgd", "allreduce"])");
    QCOMPARE(textsOf(read(comparisonIn(dir, race))).filter("confidence interval is"), QStringList());
}

void TestReport::damagedComparisonsAreReadAsFarAsTheyGo()
{
    const QTemporaryDir dir;
    const std::string folder = protocolsComparedIn(dir, {"gosgd"}, {1, 2});
    for (const char* name : {"/runs.csv", "/runs/gosgd-1/metrics.csv"}) {
        QFile file(QString::fromStdString(folder + name));
        QVERIFY(file.open(QIODevice::Append));
        file.write("no-protocol,1,finished\n");
    }
    const Result<ComparisonOutcome> there = readComparisonFolder(folder);
    QVERIFY(there);
    QCOMPARE(comparisonResult(*there, folder).variants.at(0).runs, 2);
    QVERIFY(!answerOf(read(folder)).empty());
}

void TestReport::twoVariedKeysGiveAHeatMap()
{
    const QTemporaryDir dir;
    const std::string folder = comparisonIn(dir, easyComparison(kTwoKeys));
    const report::Document document = read(folder);
    QCOMPARE(document.kind.str(), std::string("Comparison of 4 variants (synthetic data)"));

    const BlockSpan settings = sectionOf(document, "Results");
    const auto* figures = firstBlock<report::FigureRow>(settings);
    QVERIFY(figures != nullptr);
    const auto& map = std::get<report::HeatMap>(figures->figures.at(0));
    QCOMPARE(map.columnNames.at(1).str(), std::string("100 %"));
    int best = 0;
    for (const auto& row : map.cells) {
        for (const report::HeatMap::Cell& cell : row) {
            best += cell.isBest ? 1 : 0;
        }
    }
    QCOMPARE(best, 0);  // Two seeds support no winner.
    const auto* table = firstBlock<report::Table>(settings);
    QCOMPARE(table->rows.size(), std::size_t(4));
    QVERIFY(isWhole(document));

    QCOMPARE(table->rows[3].cells[0].str(),
             std::string("Gossip probability 100 %, ") + keyLabel("network.loss").str() + " 50 %");
}

void TestReport::anInterruptedComparisonGetsAWarning()
{
    const QTemporaryDir dir;
    const std::string folder = comparisonIn(dir, smallComparison(kTwoKeys));
    const QDir runs(QString::fromStdString(folder + "/runs"));
    const QStringList names = runs.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    QCOMPARE(names.size(), 8);
    QVERIFY(QFile::remove(runs.filePath(names.front() + QStringLiteral("/summary.json"))));
    const report::Document document = read(folder);
    QVERIFY(warningsOf(document).at(0).str().starts_with("This comparison is incomplete"));
    QVERIFY(answerOf(document).at(0).str().find("7 of 8") != std::string::npos);
    for (const QString& name : names) {
        QFile::remove(runs.filePath(name + QStringLiteral("/summary.json")));
    }
    QVERIFY(!report::buildReport(folder, datasets::infoOf));
}

void TestReport::theNumberOfVariedKeysDecidesTheChart_data()
{
    QTest::addColumn<QString>("rest");
    QTest::addColumn<bool>("isMap");
    QTest::newRow("one key") << QStringLiteral(R"("vary": {"training.batch": [8, 16]})") << false;
    QTest::newRow("a key and protocols")
        << QStringLiteral(R"("protocols": ["gosgd", "isolated"], "vary": {"training.batch": [8, 16]})") << false;
    QTest::newRow("a choice and protocols")
        << QStringLiteral(R"("protocols": ["gosgd", "isolated"], "vary": {"training.optimizer": ["sgd", "adamw"]})")
        << true;
    QTest::newRow("three keys")
        << QStringLiteral(R"("vary": {"training.batch": [8, 16], "network.loss": [0, 0.5], "workers.count": [2, 4]})")
        << false;
    QTest::newRow("four things") << QStringLiteral(
                                        R"("protocols": ["gosgd", "isolated"], "vary": {"training.batch": [8, 16],
        "training.momentum": [0, 0.5], "workers.count": [2, 4]})")
                                 << false;
    QTest::newRow("a list") << QStringLiteral(R"("variants": [{"set": {"training.batch": 8, "training.momentum": 0}},
        {"set": {"training.batch": 16, "training.momentum": 0.5}}])")
                            << false;
}

void TestReport::theNumberOfVariedKeysDecidesTheChart()
{
    QFETCH(QString, rest);
    QFETCH(bool, isMap);
    const QTemporaryDir dir;
    const report::Document document = read(comparisonIn(dir, easyComparison(rest.toStdString())));
    const BlockSpan settings = sectionOf(document, "Results");
    const auto* figures = firstBlock<report::FigureRow>(settings);
    QVERIFY(figures != nullptr);
    QCOMPARE(std::holds_alternative<report::HeatMap>(figures->figures.at(0)), isMap);
    QVERIFY(isWhole(document));
}

void TestReport::anUnreachedTargetIsReported()
{
    const QTemporaryDir dir;
    const report::Document document =
        read(comparisonIn(dir, smallComparison(R"("vary": {"stop.steps": [8, 16], "network.loss": [0, 0.5]})")));
    const BlockSpan settings = sectionOf(document, "Results");
    const auto& map = std::get<report::HeatMap>(firstBlock<report::FigureRow>(settings)->figures.at(0));
    QCOMPARE(map.title.str(), std::string("Accuracy"));
    QCOMPARE(firstBlock<report::Table>(settings)->rows.at(0).cells.at(1).str(), std::string("not reached"));
}

void TestReport::otherFoldersAreRefused()
{
    const QTemporaryDir dir;
    QVERIFY(!report::buildReport(dir.path().toStdString(), datasets::infoOf));
    QVERIFY(!report::buildReport("/nowhere", datasets::infoOf));
}

void TestReport::withoutATargetNoneIsMentioned()
{
    const QTemporaryDir dir;
    Scenario scenario = crashing();
    scenario.evaluation.goal = 0.0;
    scenario.evaluation.metric = Metric::balancedAccuracy;
    scenario.interventions.clear();
    scenario.stop = {.steps = 120};
    // A linear model does not learn the stripes, and would get no verdict.
    const std::string varied = QByteArray::fromStdString(smallWithoutTarget()).replace("softmax", "mlp").toStdString();
    const QRegularExpression mention(QStringLiteral("goal|target|reach|fastest|time to|^0 epochs"),
                                     QRegularExpression::CaseInsensitiveOption);
    for (const auto& [folder, answer] :
         {std::pair(runIn(dir, scenario), "The mean balanced accuracy of the workers' own models is "),
          std::pair(protocolsComparedIn(dir, {"gosgd", "isolated", "pooled"}, {1}, scenario), " balanced accuracy is "),
          std::pair(comparisonIn(dir, smallComparison(R"("vary": {"training.batch": [4, 8]})", varied)),
                    " accuracy is ")}) {
        const report::Document document = read(folder);
        const QStringList texts = textsOf(document);
        QCOMPARE(texts.filter(mention).join(u'\n'), QString());
        QVERIFY2(!texts.filter(QLatin1String(answer)).isEmpty(), answer);
        QVERIFY(!keyMetricsOf(document).empty() || isComparisonFolder(folder));
        QVERIFY(isWhole(document));
    }
}

void TestReport::faultsThatCannotBeReadAreNotDenied()
{
    const QTemporaryDir dir;
    const std::string folder = protocolsComparedIn(dir, {"gosgd"}, {1});
    QFile events(QString::fromStdString(folder + "/runs/gosgd-1/events.csv"));
    QVERIFY(events.open(QIODevice::WriteOnly));
    events.write("time_s,kind,subject,detail\n");
    events.flush();
    QVERIFY(textsOf(read(folder)).join(' ').contains("No worker or link failed"));
    events.write("0,crash,1,for_s=5;id=1\n");
    events.close();
    for (const std::string& each : {folder, folder + "/runs/gosgd-1"}) {
        const QString text = textsOf(read(each)).join(' ');
        QVERIFY(text.contains("They took place"));
        QVERIFY(!text.contains("No worker or link failed"));
    }
}

QTEST_GUILESS_MAIN(TestReport)

}  // namespace test_report

#include "test_report.moc"
