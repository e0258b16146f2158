// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/comparisons.h"
#include "tests/support/report_folders.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/message_bar.h"
#include "ui/compare/finished_runs_page.h"
#include "ui/compare/finished_runs_presentation.h"
#include "ui/session/workspace.h"

#include <gossip/experiment/experiment.h>
#include <gossip/model_io/provenance.h>

#include <QAbstractButton>
#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QLabel>
#include <QTabWidget>
#include <QTableWidget>
#include <QTest>
#include <QTimer>

#include <algorithm>

namespace test_finished_runs {

using namespace gossip::ui;

namespace {

constexpr int kWaitTimeoutMs = 60000;

gossip::ComparedRun runOf(const char* folder, const std::vector<std::string>& settings)
{
    gossip::ComparedRun run{.folder = folder,
                            .scenario = gossip::test::scenarioFrom(R"({"schema_version": 1})", settings),
                            .records = {},
                            .outcome = gossip::RunState::finished,
                            .testSetId = {},
                            .fileWarnings = {}};
    for (int i = 0; i < 9; ++i) {
        gossip::Record& record = run.records.emplace_back();
        record.metrics.timeS = i;
        record.metrics.testAccuracy = i == 4 ? 0.9 : 0.5;  // One value is an outlier.
        record.metrics.trainLoss = 2.0;
    }
    return run;
}

QStringList namesOf(const std::vector<gossip::ComparedRun>& runs)
{
    return runNames(runs, differingSettings(runs));
}

}  // namespace

/// Tests comparing finished runs in the window.
class TestFinishedRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void runsAreNamedByTheirDifferingSettings();
    void settingsUseTheLabelsOfTheForm();
    void seedsOfOneSettingShareACurve();
    void droppedFoldersStandSideBySide();
    void aFolderOfManyRunsOpensWhereItBelongs();
    void theResultsPageOpensAComparison();
    void allIsLegibleInEveryLanguage_data();
    void allIsLegibleInEveryLanguage();
    void cleanup() { m_rig.close(); }

private:
    template <class Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    FinishedRunsPage& page() { return *m_rig.window->findChild<FinishedRunsPage*>(); }
    void drop(const QStringList& paths) { dropFiles(*m_rig.window, paths); }
    [[nodiscard]] QString message() { return m_rig.window->messageBar().message(); }

    QTemporaryDir m_files;
    QString m_often;
    QString m_rarely;
    WindowRig m_rig;
};

void TestFinishedRuns::initTestCase()
{
    for (const auto& [folder, probability] : {std::pair(&m_often, 0.5), std::pair(&m_rarely, 0.1)}) {
        *folder = QFileInfo(m_files.path()).canonicalFilePath() + QStringLiteral("/p%1").arg(probability);
        gossip::Scenario scenario = gossip::test::crashing();
        scenario.protocol.parameters["probability"] = probability;
        gossip::test::startRun(scenario, {.folder = folder->toStdString(), .threads = 2})->wait();
    }
}

void TestFinishedRuns::runsAreNamedByTheirDifferingSettings()
{
    const auto gossip = runOf("/runs/a", {"protocol.probability=0.1"});
    const auto often = runOf("/runs/b", {"protocol.probability=0.5"});
    const auto ring = runOf("/runs/c", {"protocol.id=allreduce"});
    const auto others = runOf("/runs/d", {"seed=7", "training.batch=8", "network.loss=0.1"});
    QCOMPARE(namesOf({gossip}), QStringList{QStringLiteral("a")});
    QCOMPARE(namesOf({gossip, often}),
             (QStringList{QStringLiteral("Gossip probability 10 %"), QStringLiteral("Gossip probability 50 %")}));
    const QStringList three = namesOf({gossip, often, ring});
    QCOMPARE(three[0], QStringLiteral("GoSGD, gossip probability 10 %"));
    QCOMPARE(three[2], QStringLiteral("All-reduce SGD"));
    QCOMPARE(namesOf({gossip, runOf("/x/a", {"protocol.probability=0.1"})}),
             (QStringList{QStringLiteral("/runs/a"), QStringLiteral("/x/a")}));
    QCOMPARE(namesOf({others, runOf("/x/e", {})}), (QStringList{QStringLiteral("Seed 7"), QStringLiteral("Seed 1")}));
}

void TestFinishedRuns::settingsUseTheLabelsOfTheForm()
{
    const std::vector<RunSetting> settings = differingSettings(
        {runOf("/a", {"network.bandwidth_mbps=100", "seed=20261222", "dataset.partition.kind=dirichlet",
                      R"(faults=[{"at_s": 25, "kind": "crash", "workers": [2], "for_s": 5}])", "protocol.id=isolated"}),
         runOf("/b", {"dataset.partition.alpha=3", "recording.instruments=true"})});
    const auto of = [&settings](const char* path) {
        const auto found = std::find_if(settings.begin(), settings.end(),
                                        [path](const RunSetting& setting) { return setting.path == path; });
        return found != settings.end() ? found->name + u'|' + found->values.join(u'|') : QString();
    };
    QCOMPARE(of("network.bandwidth_mbps"), QStringLiteral("Bandwidth|100 Mbit/s|unlimited"));
    QVERIFY2(of("seed").contains(QStringLiteral("222|1")), qPrintable(of("seed")));
    QVERIFY2(of("dataset.partition.alpha").endsWith(QStringLiteral("|–")), qPrintable(of("dataset.partition.alpha")));
    QCOMPARE(of("faults"), QStringLiteral("Scheduled faults|0:25–0:30 2 down|–"));
    QVERIFY2(of("protocol.probability").startsWith(QStringLiteral("Gossip probability|–|")),
             qPrintable(of("protocol.probability")));
    QCOMPARE(of("recording.instruments"), QStringLiteral("Record diagnostics|no|yes"));
}

void TestFinishedRuns::seedsOfOneSettingShareACurve()
{
    const std::vector<gossip::ComparedRun> runs{runOf("/a", {}), runOf("/b", {"protocol.id=allreduce", "seed=2"}),
                                                runOf("/c", {"seed=2"}), runOf("/d", {"seed=3"})};
    const gossip::Comparison comparison = gossip::compareRuns(runs);
    QCOMPARE(comparison.groupOfRun, (std::vector<std::size_t>{0, 1, 0, 0}));
    const auto lines = curveFigure(namedCurves(runs, comparison), gossip::report::CurveMetric::loss).lines;
    QCOMPARE(lines.size(), std::size_t(2));
    QCOMPARE(engineText(lines[0].name), protocolText("gosgd"));
    QCOMPARE(lines[0].points.at(4).y, 2.0);
    QVERIFY(lines[0].points.at(4).interval);
    QVERIFY(!lines[1].points.at(4).interval);
}

void TestFinishedRuns::droppedFoldersStandSideBySide()
{
    m_rig.open();
    const QString broken = m_files.filePath(QStringLiteral("broken"));
    QVERIFY(QDir().mkpath(broken));
    QVERIFY(QFile::copy(m_often + QStringLiteral("/scenario.json"), broken + QStringLiteral("/scenario.json")));
    drop({m_often, m_rarely, broken});
    QCOMPARE(m_rig.window->page(), Page::compare);
    QTRY_COMPARE_WITH_TIMEOUT(page().runs().size(), std::size_t(2), kWaitTimeoutMs);
    QVERIFY2(message().contains(broken), qPrintable(message()));

    auto* table = find<QTableWidget>("finishedRuns");
    QCOMPARE(table->rowCount(), 2);
    QCOMPARE(table->item(0, 0)->text(), QStringLiteral("Gossip probability 50 %"));
    QCOMPARE(table->item(1, 1)->toolTip(), QDir::toNativeSeparators(m_rarely));
    QVERIFY(table->item(1, table->columnCount() - 1)->text().startsWith(QStringLiteral("finished")));
    auto* differences = find<QTableWidget>("finishedDifferences");
    QCOMPARE(differences->rowCount(), 1);
    QCOMPARE(differences->item(0, 0)->text(), QStringLiteral("Gossip probability"));
    QCOMPARE(differences->item(0, 2)->text(), QStringLiteral("10 %"));
    auto* curves = find<CurvesPanel>("finishedCurves");
    QCOMPARE(curves->view().figureLayout().labels.size(), std::size_t(2));
    const double wholeS = curves->view().figureLayout().x.high;
    curves->findChild<QComboBox*>("curveAxis")->setCurrentIndex(int(gossip::report::CurveAxis::traffic));
    QVERIFY(curves->view().figureLayout().x.high > 100.0 * wholeS);  // The axis now counts bytes.

    const QString png = m_files.filePath(QStringLiteral("chart.png"));
    QVERIFY(page().slide().savePng(png));
    QCOMPARE(gossip::provenanceOf(png.toStdString())->scenario.name, std::string("crashing"));

    drop({m_often});  // Already loaded.
    m_rig.window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_rig.window.get()));
    table->setFocus();
    QTest::keyClick(table, Qt::Key_Down);
    QTest::keyClick(table, Qt::Key_Delete);
    QTRY_COMPARE(page().runs().size(), std::size_t(1));
    QCOMPARE(page().runs()[0].folder, m_often.toStdString());
    QCOMPARE(differences->rowCount(), 0);
    QTest::mouseClick(find<QAbstractButton>("finishedRemove"), Qt::LeftButton);
    QVERIFY(page().runs().empty());
    QVERIFY(!curves->isVisible());
    drop({m_rarely});  // The visible page takes a single folder too.
    QTRY_COMPARE_WITH_TIMEOUT(page().runs().size(), std::size_t(1), kWaitTimeoutMs);
}

void TestFinishedRuns::aFolderOfManyRunsOpensWhereItBelongs()
{
    const QString protocols =
        QString::fromStdString(gossip::test::protocolsComparedIn(m_files, {"gosgd", "isolated"}, {1}));
    const QString search = m_files.filePath(QStringLiteral("search"));
    auto started = gossip::Experiment::start(
        gossip::test::planOf(gossip::test::smallComparison(R"("vary": {"protocol.probability": [0.1, 1]})")),
        [](const gossip::Scenario&) -> gossip::Result<gossip::DatasetPtr> { return gossip::test::stripes(); },
        {.folder = search.toStdString(), .threads = 2});
    QVERIFY2(bool(started), started ? "" : started.error().str().c_str());
    QVERIFY((*started)->wait().isComplete);

    m_rig.open();
    drop({search});
    QVERIFY(m_rig.window->page() == Page::compare);
    QTRY_COMPARE_WITH_TIMEOUT(page().runs().size(), std::size_t(2), kWaitTimeoutMs);
    m_rig.window->setPage(Page::run);
    drop({protocols});
    QVERIFY(m_rig.window->page() == Page::compare);
    QCOMPARE(m_rig.workspace().document()->scenario().name, std::string("crashing"));
}

void TestFinishedRuns::theResultsPageOpensAComparison()
{
    m_rig.open();
    m_rig.window->actions().advanced->trigger();
    m_rig.workspace().run()->open(m_often);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    m_rig.window->setPage(Page::results);
    QTimer::singleShot(0, this, [this] {
        auto* dialog = m_rig.window->findChild<QFileDialog*>();
        dialog->setDirectory(m_files.path());
        dialog->selectFile(m_rarely);
        QMetaObject::invokeMethod(dialog, "accept");
    });
    QTest::mouseClick(find<QAbstractButton>("compareWithRuns"), Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(page().runs().size(), std::size_t(2), kWaitTimeoutMs);
    QVERIFY(page().isVisible());
    QTest::keyClick(find<QTableWidget>("finishedRuns"), Qt::Key_Down);
    QTest::keyClick(find<QTableWidget>("finishedRuns"), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->folder(), m_rarely, kWaitTimeoutMs);
    QCOMPARE(m_rig.window->page(), Page::results);
}

void TestFinishedRuns::allIsLegibleInEveryLanguage_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestFinishedRuns::allIsLegibleInEveryLanguage()
{
    QFETCH(QString, language);
    m_rig.open(language);
    drop({m_often, m_rarely});
    QTRY_COMPARE_WITH_TIMEOUT(page().runs().size(), std::size_t(2), kWaitTimeoutMs);
    QTRY_VERIFY2(clippedTexts(m_rig.window.get()).isEmpty(), qPrintable(clippedTexts(m_rig.window.get()).join(u'\n')));
    const auto* table = find<QTableWidget>("finishedRuns");
    QTRY_VERIFY(table->viewport()->height() >= table->rowViewportPosition(1) + table->rowHeight(1));
}

QTEST_MAIN(TestFinishedRuns)

}  // namespace test_finished_runs

#include "test_finished_runs.moc"
