// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/sweeps.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/report_dialog.h"
#include "ui/compare/sweep_figures.h"
#include "ui/compare/sweep_page.h"
#include "ui/compare/sweep_presentation.h"
#include "ui/compare/sweep_setup.h"
#include "ui/session/scenario_io.h"
#include "ui/session/workspace.h"

#include <gossip/model_io/provenance.h>

#include <QAbstractButton>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFile>
#include <QFileInfo>
#include <QImage>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTabWidget>
#include <QTest>

#include <algorithm>

using namespace gossip::ui;
using gossip::test::planOf;
using gossip::test::rowOf;
using gossip::test::smallSweep;

namespace {

constexpr int kWaitTimeoutMs = 120000;

gossip::Scenario small()
{
    return *gossip::parseScenario(gossip::test::kSmallScenario);
}

/// Two keys with two values each; one setting never reached the target accuracy.
const char* const kFour = R"("keys": {"protocol.probability": [0.1, 1], "network.loss": [0.2, 0]})";
const std::vector<gossip::TrialResult> kRows = {rowOf(0, 9.0, 2e6, 0.7), rowOf(1, 8.0, 2e6, 0.8),
                                                rowOf(2, 5.0, 9e6, 0.7), rowOf(3, 0.0, 0.0, 0.3)};

}  // namespace

/// Tests the page that sets up sweeps and shows their results.
class TestSweepPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void typedValuesAreAListOrARange_data();
    void typedValuesAreAListOrARange();
    void theTableHasOnlyWhatDiffersInOrder();
    void noMeanTimeIsShownIfASeedMissedTheTarget();
    void findingsUseTheLabelsOfKeys();
    void everyChartShowsEverySettingThatItCan_data();
    void everyChartShowsEverySettingThatItCan();
    void theScenarioProposesWhatToVary();
    void anInvalidSweepIsExplainedAndNotStarted();
    void aSweepRunsAndItsCellsOpenTheirRuns();
    void aStoppedSweepCanBeReopenedAndResumed();
    void withoutATargetSettingsAreRankedByAccuracy();
    void cleanup() { m_rig.close(); }

private:
    template <class Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    SweepPage& openSweepPage(const gossip::Scenario& scenario);
    void type(int row, const QString& values);

    QTemporaryDir m_files;
    WindowRig m_rig;
};

SweepPage& TestSweepPage::openSweepPage(const gossip::Scenario& scenario)
{
    m_rig.open();
    m_rig.window->actions().advanced->trigger();
    const QString path = m_files.filePath(QStringLiteral("small.json"));
    QString why;
    if (!writeScenario(scenario, path, &why) || !m_rig.workspace().document()->open(path, &why)) {
        qFatal("%s", qPrintable(why));
    }
    m_rig.window->setPage(Page::compare);
    find<QTabWidget>("compareTabs")->setCurrentIndex(1);
    return *m_rig.window->findChild<SweepPage*>();
}

void TestSweepPage::type(int row, const QString& values)
{
    auto* line = m_rig.window->findChildren<QLineEdit*>(QStringLiteral("searchValues")).at(row);
    line->selectAll();
    QTest::keyClicks(line, values);
}

void TestSweepPage::typedValuesAreAListOrARange_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<bool>("percent");
    QTest::addColumn<QString>("json");
    QTest::newRow("numbers") << QStringLiteral("1, 2.5;3") << false << QStringLiteral("[1, 2.5, 3]");
    QTest::newRow("percent") << QStringLiteral("0.1、7 %、100") << true << QStringLiteral("[0.001, 0.07, 1]");
    QTest::newRow("words") << QStringLiteral("iid, dirichlet") << false << QStringLiteral(R"(["iid", "dirichlet"])");
    QTest::newRow("truth") << QStringLiteral("true, false") << false << QStringLiteral("[true, false]");
    QTest::newRow("range") << QStringLiteral("0 .. 40") << true
                           << QStringLiteral(R"({"from": 0, "to": 0.4, "count": 5})");
    QTest::newRow("wide range") << QStringLiteral("0.01..1 / 7") << false
                                << QStringLiteral(R"({"from": 0.01, "to": 1, "count": 7, "scale": "log"})");
    QTest::newRow("nothing") << QStringLiteral(" , ") << false << QStringLiteral("");
}

void TestSweepPage::typedValuesAreAListOrARange()
{
    QFETCH(QString, typed);
    QFETCH(bool, percent);
    QFETCH(QString, json);
    QCOMPARE(QString::fromStdString(sweepValuesJson(typed, {"key", {}, {}, percent}, 5).value_or("")), json);
}

void TestSweepPage::theTableHasOnlyWhatDiffersInOrder()
{
    const gossip::ExperimentPlan plan = planOf(smallSweep(
        R"("seeds": [1, 2], "protocols": ["gosgd"], "keys": {"training.batch": [8], "network.loss": [0.2, 0]})"));
    const SweepTable table = sweepTable(plan, {rowOf(0, 9.0, 2e6, 0.7), rowOf(1, 7.0, 2e6, 0.8)});
    QCOMPARE(table.axes.size(), std::size_t(1));
    QCOMPARE(table.axes[0].values, (QStringList{QStringLiteral("0 %"), QStringLiteral("20 %")}));
    QCOMPARE(table.points.size(), std::size_t(1));
    QCOMPARE(table.points[0].valueIndices, std::vector<int>{1});
    QCOMPARE(table.points[0].metrics[0]->mean, 8.0);
}

void TestSweepPage::noMeanTimeIsShownIfASeedMissedTheTarget()
{
    const gossip::ExperimentPlan plan = planOf(smallSweep(R"("seeds": [1, 2], "keys": {"network.loss": [0, 0.2]})"));
    const SweepTable table = sweepTable(
        plan, {rowOf(0, 9.0, 2e6, 0.7), rowOf(1, 7.0, 2e6, 0.8), rowOf(2, 1.0, 1e6, 0.7), rowOf(3, 0.0, 0.0, 0.3)});
    QCOMPARE(sweepValue(table.points[0], 0), std::optional(8.0));
    QVERIFY(!sweepValue(table.points[1], 0));
    QVERIFY(sweepValue(table.points[1], 2));
}

void TestSweepPage::findingsUseTheLabelsOfKeys()
{
    const gossip::ExperimentPlan plan = planOf(smallSweep(kFour));
    const SweepSummary summary = sweepSummary(plan, kRows);
    QVERIFY(summary.reasons.size() <= 2);
    const QStringList sentences = QStringList{summary.headline} + summary.reasons + summary.caveats;
    QVERIFY2(sentences.front().contains(QStringLiteral("ossip probability 100 %, message loss 20 %")),
             qPrintable(sentences.front()));
    QVERIFY2(!sentences.join(u' ').contains(QStringLiteral("protocol.")), qPrintable(sentences.join(u'\n')));
}

void TestSweepPage::everyChartShowsEverySettingThatItCan_data()
{
    QTest::addColumn<int>("chart");
    QTest::addColumn<int>("shown");
    QTest::newRow("map") << int(SweepChart::map) << 4;
    QTest::newRow("lines") << int(SweepChart::lines) << 3;  // Time to target, which one missed.
    QTest::newRow("front") << int(SweepChart::front) << 3;
}

void TestSweepPage::everyChartShowsEverySettingThatItCan()
{
    QFETCH(int, chart);
    QFETCH(int, shown);
    PlotView image;
    image.resize(800, 500);
    image.setFigure(sweepFigure(sweepTable(planOf(smallSweep(kFour)), kRows), {SweepChart(chart), 0, 0, 1}));
    image.grab();
    int places = 0;
    for (int point = 0; point < 4; ++point) {
        const QRectF place = image.itemRect(point);
        places += place.isEmpty() ? 0 : 1;
        QVERIFY(place.isEmpty() || QRectF(image.rect()).contains(place));
    }
    QCOMPARE(places, shown);
    QSignalSpy picked(&image, &PlotView::itemActivated);
    QTest::keyClick(&image, Qt::Key_Right);
    QTest::keyClick(&image, Qt::Key_Return);
    QCOMPARE(picked.size(), 1);
}

void TestSweepPage::theScenarioProposesWhatToVary()
{
    openSweepPage(small());
    const auto* setup = m_rig.window->findChild<SweepSetup*>();
    QVERIFY2(setup->plan(), qPrintable(setup->errorText()));
    QCOMPARE(setup->plan()->keys, (std::vector<std::string>{"protocol.probability", "network.loss"}));
    QCOMPARE(setup->plan()->runs.size(), std::size_t(27));  // Three seeds by default.
    QTest::mouseClick(find<QAbstractButton>("searchAddKey"), Qt::LeftButton);
    QCOMPARE(setup->plan()->keys.size(), std::size_t(3));
    QVERIFY(find<QLabel>("searchCost")->text().contains(QStringLiteral("81 runs")));
    find<QSpinBox>("searchSeeds")->setValue(1);
    find<QSpinBox>("searchBudget")->setValue(12);
    find<QComboBox>("searchKind")->setCurrentIndex(1);
    type(0, QStringLiteral("1 .. 100"));
    QVERIFY2(setup->plan(), qPrintable(setup->errorText()));
    QCOMPARE(setup->plan()->kind, gossip::SweepKind::random);
    QCOMPARE(setup->plan()->runs.size(), std::size_t(12));
    find<QComboBox>("searchKind")->setCurrentIndex(2);
    QCOMPARE(setup->plan()->kind, gossip::SweepKind::halving);
    QVERIFY(setup->plan()->runs.size() > 12);  // Successive halving starts more, shorter runs.
    find<QComboBox>("searchKind")->setCurrentIndex(0);
    type(0, QStringLiteral("10"));
    type(1, QStringLiteral("0"));
    type(2, QStringLiteral("0.05"));
    // The estimated duration appears before the sweep is started.
    QTRY_VERIFY_WITH_TIMEOUT(find<QLabel>("searchCost")->text().contains(QStringLiteral("about")), kWaitTimeoutMs);
    m_rig.window->setPage(Page::prepare);
    find<QSpinBox>("searchSeeds")->setValue(2);
    QVERIFY(!setup->plan());  // Planning is deferred while the page is hidden.
    m_rig.window->setPage(Page::compare);
    QVERIFY(setup->plan());
    QVERIFY(setup->plan()->seeds.size() == 2);
}

void TestSweepPage::anInvalidSweepIsExplainedAndNotStarted()
{
    openSweepPage(small());
    type(0, QStringLiteral("150"));
    QVERIFY(!find<QAbstractButton>("searchStart")->isEnabled());
    QVERIFY(find<QLabel>("searchCost")->text().contains(QStringLiteral("1.5")));
    auto* key = m_rig.window->findChild<QComboBox*>(QStringLiteral("searchKey"));
    key->lineEdit()->selectAll();
    QTest::keyClicks(key->lineEdit(), QStringLiteral("topology.id"));
    QTest::keyClick(key->lineEdit(), Qt::Key_Return);
    type(0, QStringLiteral("ring, complete"));
    QVERIFY2(find<QAbstractButton>("searchStart")->isEnabled(), qPrintable(find<QLabel>("searchCost")->text()));
    for (QAction* protocol : find<QPushButton>("searchProtocols")->menu()->actions()) {
        protocol->setChecked(false);
    }
    QVERIFY(!find<QAbstractButton>("searchStart")->isEnabled());
    QTest::mouseClick(find<QAbstractButton>("searchAddKey"), Qt::LeftButton);
    QCOMPARE(m_rig.window->findChildren<QLineEdit*>(QStringLiteral("searchValues")).size(), 3);
}

void TestSweepPage::aSweepRunsAndItsCellsOpenTheirRuns()
{
    SweepPage& page = openSweepPage(small());
    find<QSpinBox>("searchSeeds")->setValue(1);
    type(0, QStringLiteral("10, 100"));
    type(1, QStringLiteral("0, 50"));
    QTest::mouseClick(find<QAbstractButton>("searchStart"), Qt::LeftButton);
    QVERIFY(page.sweep().isActive());
    QVERIFY(m_rig.workspace().hasBlocker(Workspace::Blocker::experiment));
    QTRY_VERIFY_WITH_TIMEOUT(!page.sweep().isActive(), kWaitTimeoutMs);
    QCOMPARE(page.sweep().rows().size(), std::size_t(4));
    QVERIFY(page.sweep().rows().front().trainLoss);
    QVERIFY(!m_rig.workspace().hasBlocker(Workspace::Blocker::experiment));
    QCOMPARE(find<QLabel>("searchHeadline")->text(), sweepSummary(*page.sweep().plan(), page.sweep().rows()).headline);
    QVERIFY(find<QLabel>("searchCaveats")->text().endsWith(QStringLiteral("Times are simulated.")));

    const QString png = m_files.filePath(QStringLiteral("a.png"));
    const QString svg = m_files.filePath(QStringLiteral("a.svg"));
    const QString csv = m_files.filePath(QStringLiteral("a.csv"));
    QVERIFY(page.findChild<ExportButton*>()->saveAs(png, "png"));
    QVERIFY(page.findChild<ExportButton*>()->saveAs(svg, "svg"));
    QVERIFY(page.findChild<ExportButton*>()->saveAs(csv, "csv"));
    QVERIFY(QImage(png).width() >= 1600);
    QVERIFY(QFileInfo(svg).size() > 1000);
    for (const QString& image : {png, svg}) {
        const auto origin = gossip::provenanceOf(image.toStdString());
        QVERIFY(origin);
        QVERIFY(origin->scenario.name == "small");
    }
    QFile table(csv);
    QVERIFY(table.open(QIODevice::ReadOnly));
    QCOMPARE(table.readAll().count('\n'), 5);

    find<QAbstractButton>("makeSearchReport")->click();
    auto* report = page.findChild<ReportDialog*>();
    const QString html = m_files.filePath(QStringLiteral("search.html"));
    report->generate(html);
    QTRY_VERIFY_WITH_TIMEOUT(!report->isBusy(), kWaitTimeoutMs);
    QVERIFY2(QFile::exists(html), qPrintable(report->statusText()));
    report->close();

    auto* image = find<PlotView>("sweepChart");
    QTRY_VERIFY(!image->itemRect(2).isEmpty());
    const QPoint cell = image->itemRect(2).center().toPoint();
    QTest::mouseMove(image, cell);
    QTRY_VERIFY(find<QLabel>("searchPointed")->text().contains(QStringLiteral("100 %")));
    QTest::mouseClick(image, Qt::LeftButton, {}, cell);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QCOMPARE(m_rig.window->page(), Page::results);
    QVERIFY(m_rig.workspace().run()->folder().endsWith(QString::fromStdString(page.sweep().plan()->runs[2].name)));
}

void TestSweepPage::aStoppedSweepCanBeReopenedAndResumed()
{
    gossip::Scenario longer = small();
    longer.stop.steps = 0;
    longer.stop.epochs = 500.0;
    SweepPage& page = openSweepPage(longer);
    find<QDoubleSpinBox>("searchEpochs")->setValue(500.0);
    find<QSpinBox>("searchSeeds")->setValue(1);
    type(0, QStringLiteral("10, 100"));
    type(1, QStringLiteral("0"));
    QTest::mouseClick(find<QAbstractButton>("searchStart"), Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(page.sweep().phase(), ExperimentController::Phase::running, kWaitTimeoutMs);
    QTest::mouseClick(find<QAbstractButton>("searchPause"), Qt::LeftButton);
    QCOMPARE(page.sweep().phase(), ExperimentController::Phase::paused);
    QTest::mouseClick(find<QAbstractButton>("searchStop"), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!page.sweep().isActive(), kWaitTimeoutMs);
    QVERIFY(page.sweep().canRunRemaining());
    QVERIFY(page.sweep().rows().size() < 2);

    const QString folder = page.sweep().folder();
    SweepPage& other = openSweepPage(small());
    QVERIFY(!find<QAbstractButton>("searchGoOn")->isVisible());
    other.sweep().open(folder);
    QTRY_VERIFY_WITH_TIMEOUT(find<QAbstractButton>("searchGoOn")->isVisible(), kWaitTimeoutMs);
    QTest::mouseClick(find<QAbstractButton>("searchGoOn"), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!other.sweep().isActive() && other.sweep().rows().size() == 2, kWaitTimeoutMs);
    QVERIFY(!other.sweep().canRunRemaining());
}

void TestSweepPage::withoutATargetSettingsAreRankedByAccuracy()
{
    const SweepPage& page = openSweepPage(*gossip::parseScenario(gossip::test::smallWithoutTarget()));
    const std::optional<gossip::ExperimentPlan>& plan = page.findChild<SweepSetup*>()->plan();
    find<QSpinBox>("searchSeeds")->setValue(1);
    QTRY_VERIFY(plan.has_value());
    QCOMPARE(plan->firstScenario.stop.steps, std::uint64_t(200));
    QCOMPARE(plan->firstScenario.stop.epochs, 0.0);
    QCOMPARE(find<QComboBox>("searchGoal")->currentText(), QStringLiteral("highest accuracy"));
    QCOMPARE(find<QComboBox>("searchLimit")->count(), 2);
    const SweepTable table = sweepTable(*plan, {rowOf(0, 0.0, 2e6, 0.7), rowOf(1, 0.0, 2e6, 0.8)});
    QVERIFY(!table.hasTargetMetrics);
    QCOMPARE(table.metrics[std::size_t(objectiveMetricIndex(*plan))].name, QStringLiteral("Final test accuracy"));
    QVERIFY(!table.points[1].isBest);  // One seed supports no winner.
    const gossip::ExperimentPlan repeated = planOf(
        smallSweep(R"("seeds": [1, 2, 3], "keys": {"training.batch": [4, 8]})", gossip::test::smallWithoutTarget()));
    QVERIFY(sweepTable(repeated, gossip::test::withThreeSeeds({rowOf(0, 0.0, 2e6, 0.7), rowOf(1, 0.0, 2e6, 0.8)}))
                .points[1]
                .isBest);
}

QTEST_MAIN(TestSweepPage)
#include "test_sweep_page.moc"
