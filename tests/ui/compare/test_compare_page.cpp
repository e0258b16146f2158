// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/report/comparison_report.h"
#include "engine/scenario/parser.h"
#include "tests/ui/support/python_csv.h"
#include "tests/ui/support/user.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/plot/plot_view.h"
#include "ui/common/recent_files.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/compare_page.h"
#include "ui/compare/compare_session.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_session.h"

#include <QFileInfo>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTableWidget>
#include <QTemporaryDir>

#include <cmath>
#include <tuple>

namespace test_compare_page {

using namespace gossip;
using namespace gossip::ui;

namespace {

Scenario tinyScenario()
{
    return *parseScenario(R"({"schema_version": 1, "name": "tiny", "title": {"en": "Tiny stripes"}, "clock": "live",
        "dataset": {"id": "stripes"}, "model": {"id": "softmax"}, "workers": {"count": 2, "step_ms": 10},
        "protocol": {"id": "gosgd", "probability": 0.5}, "stop": {"steps": 100}})");
}

/// A page on the tiny scenario, with one seed.
struct Rig {
    Rig()
    {
        lab.load(gossip::ScenarioDocument(tinyScenario()));
        session.form().seeds = 1;
        rebuild();
    }

    void rebuild()
    {
        page = std::make_unique<ComparePage>(session, lab);
        page->resize(1366, 680);
        page->show();
    }

    void type(const QString& name, const QString& text) const { user::control<QLineEdit>(*page, name).setText(text); }

    [[nodiscard]] bool waitForResult() const
    {
        const auto isDone = [this] { return session.canExport() && session.result()->isComplete; };
        return QTest::qWaitFor([&] { return isDone() || !failures.isEmpty(); }, user::kPatienceMs) && isDone();
    }

    [[nodiscard]] bool compare() const
    {
        user::click(*page, "Start");
        return waitForResult();
    }

    [[nodiscard]] QTableWidget& table() const { return user::control<QTableWidget>(*page, "Table of the results"); }
    [[nodiscard]] const report::Figure& figure() const
    {
        return user::control<PlotView>(*page, "Chart of the results").figure();
    }

    DatasetLoader loader;
    LabSession lab{loader};
    CompareSession session{loader};
    QSignalSpy failures{&session, &CompareSession::failed};
    std::unique_ptr<ComparePage> page;
};

}  // namespace

class TestComparePage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { setRunsFolder(m_folder.path()); }
    void theDefaultExampleCanBeComparedInEveryWay();
    void protocolsGiveTheVerdictAndTableOfTheEngine();
    void twoSettingsGiveAHeatMapThatFits();
    void equalTrafficIsPlottedAgainstTraffic();
    void theLabsRuleIsComparedWithAnEarlierVersion();
    void theLabsRaceIsSelectedUntilTheUserChoosesOtherwise();
    void aRepeatedRaceEndsAtTheTargetAndItsChartAgrees();
    void runsGoOnIfTheyHaveABudgetOrFaults();
    void tunedSettingsAreShown();
    void aMistakeInTheFormIsExplained();
    void theFormAndTheResultSurviveARebuild();
    void aComparisonCanBeStopped();
    void anEarlierComparisonOpensAndExports();
    void protocolsAreJudgedOnTheSameNetwork();
    void theWorkersOfEveryExampleCanBeVaried();

private:
    ThemeStore m_theme;
    QTemporaryDir m_folder;
};

void TestComparePage::theDefaultExampleCanBeComparedInEveryWay()
{
    using Vary = CompareForm::Vary;
    for (const auto& [vary, variants] : {std::pair(Vary::protocol, 2), {Vary::oneSetting, 3}, {Vary::twoSettings, 9}}) {
        CompareForm form;
        form.vary = vary;
        form.protocols = {"gosgd-rr", "isolated"};
        const Result<ComparisonPlan> plan = planComparison(*comparisonRequest(form, labExamples().front()));
        QVERIFY2(plan, plan ? "" : plan.error().str().c_str());
        QCOMPARE(int(plan->variants.size()), variants);
        QCOMPARE(plan->seeds.size(), std::size_t(10));
        QVERIFY(plan->firstScenario.clock == Clock::simulated);
    }
}

void TestComparePage::protocolsGiveTheVerdictAndTableOfTheEngine()
{
    Rig rig;
    QVERIFY(user::visibleText(*rig.page).contains("can be luck"));
    user::click(*rig.page, protocolText("local-sgd"));
    QVERIFY(rig.compare());

    const std::string folder = rig.session.folder().toStdString();
    const ComparisonResult result = comparisonResult(*readComparisonFolder(folder), folder);
    const report::Table table = report::variantTable(result);
    QVERIFY(user::visibleText(*rig.page).contains(engineText(result.verdict)));
    QVERIFY(!user::visibleText(*rig.page).contains("can be luck"));
    QCOMPARE(rig.table().rowCount(), 3);
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        QCOMPARE(rig.table().item(2, int(column))->text(), engineText(table.rows[2].cells[column]));
    }
    QCOMPARE(std::get<report::LineFigure>(rig.figure()).lines.at(2).name.str(), "Local SGD");
    QCOMPARE(recentFiles(RecentKind::experiments).value(0), rig.session.folder());
}

void TestComparePage::twoSettingsGiveAHeatMapThatFits()
{
    Rig rig;
    user::choose(*rig.page, "What to vary", "Two settings");
    rig.type("Values", QStringLiteral("２０、50 %, 100"));
    QVERIFY(rig.compare());
    QCOMPARE(rig.session.result()->plan.firstScenario.protocol.parameters.at("probability"), 0.2);
    QVERIFY(std::holds_alternative<report::HeatMap>(rig.figure()));
    QCOMPARE(rig.table().rowCount(), 9);
    QTRY_VERIFY_WITH_TIMEOUT(!rig.table().verticalScrollBar()->isVisible() &&
                                 !rig.table().horizontalScrollBar()->isVisible(),
                             user::kPatienceMs);
    QCOMPARE(rig.page->size(), QSize(1366, 680));
}

void TestComparePage::equalTrafficIsPlottedAgainstTraffic()
{
    Rig rig;
    user::click(*rig.page, "Equal traffic");
    rig.type("Traffic per run", "0.05");
    QVERIFY(rig.compare());
    QCOMPARE(rig.session.result()->plan.variants.front().trafficBudget, 50000.0);
    QVERIFY(std::get<report::LineFigure>(rig.figure()).x.isBytes);
}

void TestComparePage::theLabsRuleIsComparedWithAnEarlierVersion()
{
    Rig rig;
    const RuleVersion earlier = RuleSession::keep("function on_start() n = 1 end");
    QVERIFY(rig.lab.rules().edit("function on_start() n = 2 end"));
    rig.lab.load(ScenarioDocument(tinyScenario()));
    rig.session.form().protocols = {"gosgd"};
    user::click(*rig.page, "Equal traffic");
    user::click(*rig.page, "Your rule");
    QVERIFY(!user::control<QAbstractButton>(*rig.page, "Equal traffic").isEnabled());
    QVERIFY(user::visibleText(*rig.page).contains("A rule decides for itself"));
    QMenu* others = user::control<QPushButton>(*rig.page, "Other rules").menu();
    Q_EMIT others->aboutToShow();
    const QList<QAction*> items = others->actions();
    (*std::ranges::find(items, earlier.name(), &QAction::text))->trigger();
    QVERIFY(rig.compare());
    const ComparisonPlan& plan = rig.session.result()->plan;
    QCOMPARE(trialScenario(plan, plan.runs.at(1))->protocol.script, "function on_start() n = 2 end");
    QCOMPARE(trialScenario(plan, plan.runs.at(2))->protocol.script, "function on_start() n = 1 end");
    QCOMPARE(rig.table().findItems(earlier.name(), Qt::MatchExactly).size(), 1);
    QCOMPARE(rig.table().item(1, 0)->text(), rig.lab.rules().versionOf(rig.lab.rules().text()).name());
}

void TestComparePage::theLabsRaceIsSelectedUntilTheUserChoosesOtherwise()
{
    Rig rig;
    const auto isSelected = [&](const char* name) {
        return user::control<QAbstractButton>(*rig.page, name).isChecked();
    };
    user::control<QSpinBox>(*rig.page, "Number of seeds").setValue(10);
    QVERIFY(isSelected("GoSGD") && isSelected("All-reduce SGD"));  // The Lab has no rival.
    rig.lab.load(*ScenarioDocument(tinyScenario()).with({"protocol.id=allreduce"}));
    QVERIFY(rig.session.form().protocols == std::vector<std::string>({"allreduce", "gosgd"}));
    rig.lab.load(ScenarioDocument(tinyScenario()));
    rig.lab.settings().setRivalProtocol(kRuleId);
    QVERIFY(isSelected("Your rule") && isSelected("GoSGD") && !isSelected("All-reduce SGD"));
    QVERIFY(user::control<QAbstractButton>(*rig.page, "Repeat this race with 10 seeds").isEnabled());
    user::click(*rig.page, "GoSGD");
    QVERIFY(user::control<QAbstractButton>(*rig.page, "Start").isEnabled());
    rig.rebuild();
    rig.lab.settings().setRivalProtocol("isolated");
    QVERIFY(isSelected("Your rule") && !isSelected("GoSGD") && !isSelected("Local only"));
}

void TestComparePage::aRepeatedRaceEndsAtTheTargetAndItsChartAgrees()
{
    Rig rig;
    rig.lab.load(
        *bundledScenario("playground")->with({"stop.seconds=35", "evaluation.every_s=1", "evaluation.goal=0.8"}));
    user::control<QSpinBox>(*rig.page, "Number of seeds").setValue(3);
    user::click(*rig.page, "Repeat this race with 3 seeds");
    QVERIFY(rig.waitForResult());
    const VariantResult& gossip = rig.session.result()->variants.at(0);
    QVERIFY(std::abs(gossip.timeS->mean - gossip.timeToTargetS->mean - 1.0) < 0.1);
    QVERIFY(user::visibleText(*rig.page).contains("while Local only misses it in 3 of 3 runs."));
    QVERIFY(rig.table().item(1, 1)->text().startsWith("ends at "));
    QCOMPARE(rig.table().columnCount(), 4);  // An accuracy at the target would say nothing.
    const std::vector<report::Line>& lines = std::get<report::LineFigure>(rig.figure()).lines;
    QCOMPARE(lines.at(0).points.back().x, gossip.timeToTargetS->mean);
    QCOMPARE(lines.at(0).points.back().y, 0.8);
    QVERIFY(std::ranges::is_sorted(lines.at(0).points, {}, &report::Point::x));
    QVERIFY(lines.at(1).points.back().x <= 1.5 * gossip.timeToTargetS->mean);
}

void TestComparePage::runsGoOnIfTheyHaveABudgetOrFaults()
{
    CompareForm form;
    form.protocols = {"gosgd"};
    const ScenarioDocument calm = labExamples().front();
    const auto stopOf = [&form](const ScenarioDocument& scenario) {
        return comparisonRequest(form, scenario)->scenario.scenario().stop.targetAccuracy;
    };
    QCOMPARE(stopOf(calm), calm.scenario().evaluation.goal);
    QCOMPARE(stopOf(*calm.with({R"(faults=[{"at_s": 30, "kind": "crash", "workers": [1]}])"})), 0.0);
    form.hasEqualTraffic = true;
    QCOMPARE(stopOf(calm), 0.0);
}

void TestComparePage::tunedSettingsAreShown()
{
    Rig rig;
    user::click(*rig.page, "Tune each variant first");
    QVERIFY(rig.compare());
    QVERIFY(user::visibleText(*rig.page).contains("the curves refer to the validation data"));
    for (const TrialResult& row : ComparisonOutcome(*readComparisonFolder(rig.session.folder().toStdString())).rows) {
        QVERIFY(std::abs(row.curve.back().accuracy - *row.validationScore) < 1e-4);
    }
    const int last = rig.table().columnCount() - 1;
    QCOMPARE(rig.table().horizontalHeaderItem(last)->text(), "Learning rate");
    QVERIFY(rig.table().item(0, last - 1)->text().startsWith("Gossip probability "));
}

void TestComparePage::aMistakeInTheFormIsExplained()
{
    Rig rig;
    user::choose(*rig.page, "What to vary", "One setting");
    user::choose(*rig.page, "Setting", "Message loss");
    for (const char* values : {"", "10, much", "10, 150"}) {
        rig.type("Values", values);
        user::click(*rig.page, "Start");
        QCOMPARE(rig.failures.size(), 1);
        QCOMPARE(rig.failures.takeFirst().front().toString(),
                 "Message loss: enter numbers from 0 to 100, separated by commas.");
        QVERIFY(!rig.session.isActive());
    }
}

void TestComparePage::theFormAndTheResultSurviveARebuild()
{
    Rig rig;
    user::choose(*rig.page, "What to vary", "One setting");
    user::choose(*rig.page, "Setting", "Latency");
    rig.type("Values", "1, 5");
    user::control<QSpinBox>(*rig.page, "Number of seeds").setValue(2);
    QCOMPARE(rig.lab.settings().setField("network.loss", "0.5"), QString());
    QCOMPARE(rig.lab.settings().setField("network.latency_ms", "77"), QString());  // The variants replace this value.
    QVERIFY(rig.compare());
    QVERIFY(user::visibleText(*rig.page).contains("GoSGD · loss 50 % · Simulated time"));

    Scenario other = tinyScenario();
    other.title["en"] = "Another";
    rig.lab.load(gossip::ScenarioDocument(other));
    QVERIFY(user::visibleText(*rig.page).contains("From the Lab: Another"));
    rig.rebuild();
    QCOMPARE(user::control<QComboBox>(*rig.page, "Setting").currentText(), "Latency");
    QCOMPARE(user::control<QLineEdit>(*rig.page, "Values").text(), "1, 5");
    QCOMPARE(user::control<QSpinBox>(*rig.page, "Number of seeds").value(), 2);
    QCOMPARE(rig.table().rowCount(), 2);
    QVERIFY(user::visibleText(*rig.page).contains("Tiny stripes"));
}

void TestComparePage::aComparisonCanBeStopped()
{
    Rig rig;
    QCOMPARE(rig.lab.settings().setField("stop.steps", "100000000"), QString());
    user::click(*rig.page, "Start");
    QTRY_VERIFY_WITH_TIMEOUT(user::visibleText(*rig.page).contains("0 of 2 runs"), user::kPatienceMs);
    user::click(*rig.page, "Stop");
    QTRY_VERIFY_WITH_TIMEOUT(!rig.session.isActive(), user::kPatienceMs);
    QVERIFY(user::control<QAbstractButton>(*rig.page, "Start").isEnabled());
    QVERIFY(rig.failures.isEmpty());
}

void TestComparePage::anEarlierComparisonOpensAndExports()
{
    Rig earlier;
    QVERIFY(earlier.compare());
    Rig rig;
    rig.session.open(earlier.session.folder());
    QVERIFY(rig.waitForResult());
    QCOMPARE(rig.table().rowCount(), 2);
    for (const char* name : {"a.pdf", "a.csv", "a.xlsx", "a.png", "a.svg"}) {
        const QString path = m_folder.filePath(name);
        rig.session.exportTo(path);
        QTRY_VERIFY_WITH_TIMEOUT(user::visibleText(*rig.page).contains(path), user::kPatienceMs);
        QVERIFY(QFileInfo(path).size() > 0);
    }
    const QList<test::CsvRow> runs = test::readCsvWithPython(m_folder.filePath("a.csv"));
    QCOMPARE(runs.size(), 2);
    for (const VariantResult& shown : rig.session.result()->variants) {
        const auto isOwn = [&shown](const test::CsvRow& run) {
            return run["variant"].toStdString() == shown.name.str();
        };
        const auto run = std::find_if(runs.begin(), runs.end(), isOwn);
        QVERIFY(run != runs.end());
        QCOMPARE((*run)["accuracy"].toDouble(), shown.score->mean);
        QCOMPARE((*run)["bytes_sent"].toDouble(), shown.bytesSent->mean);
    }
    QVERIFY(!test::readCsvWithPython(m_folder.filePath("a.curves.csv")).isEmpty());

    rig.session.open(m_folder.filePath("missing"));
    QTRY_COMPARE_WITH_TIMEOUT(rig.failures.size(), 1, user::kPatienceMs);
    QCOMPARE(rig.session.folder(), earlier.session.folder());
}

void TestComparePage::protocolsAreJudgedOnTheSameNetwork()
{
    Rig rig;
    for (const auto& [choice, network, x] : {std::tuple("Protocol and latency", "Latency 150 ms — ", 150.0),
                                             {"Protocol and message loss", "Message loss 30 % — ", 30.0}}) {
        const auto earlier = rig.session.result();
        user::choose(*rig.page, "What to vary", choice);
        user::click(*rig.page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(rig.session.result() != earlier, user::kPatienceMs);
        QVERIFY(rig.waitForResult());
        QVERIFY(rig.session.result()->verdict.str().starts_with(network));
        const std::vector<report::Line>& lines = std::get<report::LineFigure>(rig.figure()).lines;
        QCOMPARE(lines.size(), std::size_t(2));
        QCOMPARE(lines[1].name.str(), "All-reduce SGD");
        QCOMPARE(lines[1].points.at(2).x, x);
    }
}

void TestComparePage::theWorkersOfEveryExampleCanBeVaried()
{
    CompareForm form;
    form.vary = CompareForm::Vary::oneSetting;
    form.settings[0] = {"workers.count", "2, 4, 8"};
    for (const ScenarioDocument& example : labExamples()) {
        const Result<ComparisonPlan> plan = planComparison(*comparisonRequest(form, example));
        QVERIFY2(plan, plan ? "" : plan.error().str().c_str());
        QCOMPARE(plan->firstScenario.workers.count, 2);
    }
}

QTEST_MAIN(TestComparePage)

}  // namespace test_compare_page

#include "test_compare_page.moc"
