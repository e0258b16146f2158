// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/fake_run.h"
#include "ui/common/format.h"
#include "ui/common/prices/price_store.h"
#include "ui/common/report_dialog.h"
#include "ui/common/theme/theme.h"
#include "ui/results/cost_panel.h"
#include "ui/results/export_panel.h"
#include "ui/results/inspection_panel.h"
#include "ui/results/mistakes_panel.h"
#include "ui/results/results_page.h"
#include "ui/results/threshold_chart.h"
#include "ui/session/run_history.h"
#include "ui/session/workspace.h"

#include <gossip/core/format.h>
#include <gossip/model_io/model_file.h>
#include <gossip/model_io/provenance.h>

#include <QApplication>
#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSlider>
#include <QStackedWidget>
#include <QStandardPaths>
#include <QTabWidget>
#include <QTableView>
#include <QTemporaryDir>
#include <QTranslator>
#include <QtTest>

namespace test_results_page {

using namespace gossip::ui;

namespace {

constexpr int kRunMs = 60000;

QString allTexts(const QWidget& page)
{
    QStringList texts;
    for (const auto* label : page.findChildren<QLabel*>()) {
        if (label->isVisibleTo(&page)) {
            texts << label->text();
        }
    }
    return texts.join(QLatin1Char('\n'));
}

}  // namespace

/// Tests the results page and its exports.
class TestResultsPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_theme.reset(); }
    void init();
    void cleanup();

    void emptyPageSaysHowToFillIt();
    void endedRunShowsWhatItsSummarySays();
    void csvExportCopiesEveryFileAndNeverOverwrites();
    void onnxOfAnyWorkerIsWrittenOffTheWindowsThread();
    void exportToAnImpossiblePlaceIsExplained();
    void chartsAreWrittenAsPngAndSvg();
    void metricsAreExportedForOtherPrograms();
    void runningModelIsEvaluatedOnDemand();
    void averagingShowsSpreadInsteadOfAccuracy();
    void pageMayGoWhileAnExportIsUnderWay();
    void anOpenedFolderExportsItsModel();
    void anEndedRunIsReported();
    void noPriceIsInvented();
    void withAGoodClassTheInspectionLeads();
    void theGoodClassIsChosenHereAndCanBeTakenBack();
    void anOpenedFolderStillHasItsCurve();
    void theCostBesideTheSliderFollowsIt();
    void aFailedFinalAveragingIsShown();
    void anOpenedFolderKeepsTheUsersClassName();
    void aWorkerIsComparedWithTheAveragedModel();
    void wronglyLabelledImagesAreLeftOutByTheScenario();
    void eachSiteSeesWhatTheModelIsWorthToIt();
    void imbalancedClassesShowBalancedAccuracy();

private:
    void open(const std::vector<std::string>& overrides);
    void runToTheEnd();
    void waitForExport();
    [[nodiscard]] InspectionPanel* inspection() const { return m_page->findChild<InspectionPanel*>(); }

    std::unique_ptr<ThemeStore> m_theme;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<RunHistory> m_history;
    std::unique_ptr<ResultsPage> m_page;
};

void TestResultsPage::initTestCase()
{
    QStandardPaths::setTestModeEnabled(true);
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-tests"));
    QCoreApplication::setApplicationName(QStringLiteral("results-page"));
    m_theme = std::make_unique<ThemeStore>();
}

void TestResultsPage::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    QSettings().clear();
    QSettings().setValue(QStringLiteral("runs folder"), m_folder->path());
    m_workspace = std::make_unique<Workspace>();
    m_history = std::make_unique<RunHistory>(m_workspace->run());
    open({"stop.epochs=1"});
    m_page = std::make_unique<ResultsPage>(m_history.get(), m_workspace->document());
    m_page->resize(1208, 704);
    m_page->show();
}

void TestResultsPage::cleanup()
{
    m_page.reset();
    m_workspace.reset();
    m_folder.reset();
}

void TestResultsPage::open(const std::vector<std::string>& overrides)
{
    const auto scenario = gossip::parseScenario(R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes"},
        "model": {"id": "softmax"}, "workers": {"count": 2}, "training": {"batch": 16},
        "evaluation": {"every_s": 0.2, "samples": 50}})",
                                                overrides);
    QVERIFY2(bool(scenario), scenario ? "" : scenario.error().str().c_str());
    m_workspace->document()->setScenario(*scenario);
}

void TestResultsPage::runToTheEnd()
{
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    QSignalSpy failed(m_workspace->run(), &RunSession::failed);
    m_workspace->start();
    QVERIFY(ended.wait(kRunMs));
    QVERIFY2(failed.isEmpty(), failed.isEmpty() ? "" : qPrintable(failed.first().first().toString()));
}

void TestResultsPage::waitForExport()
{
    QTRY_VERIFY_WITH_TIMEOUT(!m_page->exports()->isBusy(), kRunMs);
}

void TestResultsPage::emptyPageSaysHowToFillIt()
{
    QVERIFY(allTexts(*m_page).contains(QStringLiteral("Start a run to see")));
    for (const auto* button : m_page->findChildren<QPushButton*>()) {
        QVERIFY2(!button->isVisible(), qPrintable(button->text()));
    }
}

void TestResultsPage::endedRunShowsWhatItsSummarySays()
{
    runToTheEnd();
    const gossip::Summary& summary = *m_workspace->run()->summary();
    QVERIFY(summary.evaluation.has_value());
    const QString texts = allTexts(*m_page);
    QVERIFY2(texts.contains(percentText(summary.score)), qPrintable(texts));
    QVERIFY2(texts.contains(byteCountText(summary.final.metrics.bytesSent)), qPrintable(texts));
    QVERIFY(texts.contains(protocolText("gosgd")));
    QVERIFY(texts.contains(QStringLiteral("seed 1")));
    int tables = 0;
    for (const auto* table : m_page->findChildren<QTableView*>()) {
        if (table->objectName() == QLatin1String("tryAnswers")) {
            continue;  // nothing was tried
        }
        ++tables;
        QCOMPARE(std::size_t(table->model()->rowCount()), m_workspace->run()->dataset()->classNames.size());
    }
    QCOMPARE(tables, 2);
}

void TestResultsPage::csvExportCopiesEveryFileAndNeverOverwrites()
{
    runToTheEnd();
    const QString target = m_folder->filePath(QStringLiteral("taken"));
    m_page->exports()->exportCsv(target);
    waitForExport();
    const QStringList source =
        QDir(m_workspace->run()->folder()).entryList({QStringLiteral("*.csv"), QStringLiteral("scenario.json")});
    QVERIFY(source.size() >= 5);
    QCOMPARE(QDir(target).entryList(QDir::Files), source);
    for (const QString& name : source) {
        QFile a(m_workspace->run()->folder() + QLatin1Char('/') + name), b(target + QLatin1Char('/') + name);
        QVERIFY(a.open(QIODevice::ReadOnly));
        QVERIFY(b.open(QIODevice::ReadOnly));
        QCOMPARE(b.readAll(), a.readAll());
    }
    m_page->exports()->exportCsv(target);
    waitForExport();
    QVERIFY2(m_page->exports()->statusText().contains(QStringLiteral("is not empty")),
             qPrintable(m_page->exports()->statusText()));
}

void TestResultsPage::onnxOfAnyWorkerIsWrittenOffTheWindowsThread()
{
    runToTheEnd();
    auto* models = m_page->exports()->findChild<QComboBox*>();
    QCOMPARE(models->count(), 3);  // The averaged model and two workers. Only a validation set gives a best model.
    QList<QByteArray> written;
    for (int choice = 0; choice < models->count(); ++choice) {
        models->setCurrentIndex(choice);
        const QString path = m_folder->filePath(QStringLiteral("model%1.onnx").arg(choice));
        m_page->exports()->exportModel(path);
        QVERIFY(m_page->exports()->isBusy());  // The call returned before the export finished.
        waitForExport();
        QFile file(path);
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(m_page->exports()->statusText()));
        written << file.readAll();
        QVERIFY(written.last().size() > 1000);
    }
    QVERIFY(written[0] != written[1]);
    QVERIFY(written[1] != written[2]);
}

void TestResultsPage::exportToAnImpossiblePlaceIsExplained()
{
    runToTheEnd();
    m_page->exports()->exportModel(QStringLiteral("/proc/nowhere/model.onnx"));
    waitForExport();
    QVERIFY2(m_page->exports()->statusText().contains(QStringLiteral("/proc/nowhere")),
             qPrintable(m_page->exports()->statusText()));
    m_page->exports()->exportCsv(QStringLiteral("/proc/nowhere"));
    waitForExport();
    QVERIFY2(m_page->exports()->statusText().contains(QStringLiteral("/proc/nowhere")),
             qPrintable(m_page->exports()->statusText()));
}

void TestResultsPage::chartsAreWrittenAsPngAndSvg()
{
    runToTheEnd();
    m_page->exports()->exportCharts(m_folder->path(), QStringLiteral("png"));
    m_page->exports()->exportCharts(m_folder->path(), QStringLiteral("svg"));
    m_page->exports()->exportCharts(m_folder->path(), QStringLiteral("pdf"));
    const QDir folder(m_folder->path());
    const QStringList png = folder.entryList({QStringLiteral("*.png")}),
                      svg = folder.entryList({QStringLiteral("*.svg")});
    QCOMPARE(png.size(), 4);
    QCOMPARE(svg.size(), 4);
    QCOMPARE(folder.entryList({QStringLiteral("*.pdf")}).size(), 4);
    const QImage image(folder.filePath(png.first()));
    QVERIFY(image.width() >= 600);
    QFile drawing(folder.filePath(svg.first()));
    QVERIFY(drawing.open(QIODevice::ReadOnly));
    QVERIFY(drawing.readAll().contains("<svg"));
}

void TestResultsPage::metricsAreExportedForOtherPrograms()
{
    runToTheEnd();
    const QString path = m_folder->filePath(QStringLiteral("figures.xlsx"));
    m_page->exports()->exportFile(path);
    waitForExport();
    QVERIFY2(m_page->exports()->statusText().contains(path), qPrintable(m_page->exports()->statusText()));
    QVERIFY(bool(gossip::provenanceOf(path.toStdString())));
    m_page->exports()->exportFile(m_folder->filePath(QStringLiteral("figures.doc")));
    waitForExport();
    QVERIFY(m_page->exports()->statusText().contains(QStringLiteral(".tfevents")));
}

void TestResultsPage::runningModelIsEvaluatedOnDemand()
{
    open({"stop.seconds=600", "workers.step_ms=5"});
    QSignalSpy started(m_workspace->run(), &RunSession::started);
    QSignalSpy evaluated(m_page->exports(), &ExportPanel::evaluated);
    m_workspace->start();
    QVERIFY(started.wait(kRunMs));
    auto* button = m_page->findChild<QPushButton*>(QStringLiteral("evaluateNow"));
    m_page->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    button->setFocus();
    m_page->exports()->evaluateNow();
    QVERIFY(!button->isEnabled());
    QVERIFY(QApplication::focusWidget() == m_page->exports());  // Not the next field.
    QVERIFY(evaluated.wait(kRunMs));
    QVERIFY(m_workspace->run()->isActive());
    const auto evaluation = evaluated.first().first().value<gossip::Evaluation>();
    QVERIFY(allTexts(*m_page).contains(percentText(evaluation.accuracy)));
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->run()->stop();
    QVERIFY(ended.wait(kRunMs));
}

void TestResultsPage::averagingShowsSpreadInsteadOfAccuracy()
{
    const auto scenario = gossip::parseScenario(
        R"({"schema_version": 1, "workload": "averaging", "workers": {"count": 4}, "stop": {"steps": 2000}})");
    QVERIFY2(bool(scenario), scenario ? "" : scenario.error().str().c_str());
    m_workspace->document()->setScenario(*scenario);
    runToTheEnd();
    for (const auto* table : m_page->findChildren<QTableView*>()) {
        QVERIFY(!table->isVisible());
    }
    const double distance = *m_workspace->run()->summary()->final.metrics.consensusDistance;
    QVERIFY(allTexts(*m_page).contains(QString::fromStdString(gossip::formatDistance(distance))));
}

void TestResultsPage::pageMayGoWhileAnExportIsUnderWay()
{
    runToTheEnd();
    const QString path = m_folder->filePath(QStringLiteral("late.onnx"));
    m_page->exports()->exportModel(path);
    m_page.reset();  // Waits for the export and drops its result.
    m_workspace.reset();
    QVERIFY(QFile::exists(path));
    QCoreApplication::processEvents();
}

void TestResultsPage::anOpenedFolderExportsItsModel()
{
    runToTheEnd();
    auto* choice = m_page->findChild<QComboBox*>(QStringLiteral("exportModelChoice"));
    choice->setCurrentIndex(choice->count() - 1);  // A local model, which run folders do not store.
    const QString folder = m_workspace->run()->folder();
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->run()->open(folder);
    QVERIFY(ended.wait(kRunMs));
    QVERIFY(m_workspace->run()->engineRun() == nullptr);
    QVERIFY(m_page->findChild<QPushButton*>(QStringLiteral("exportOnnx"))->isEnabled());
    QCOMPARE(choice->count(), 1);
    choice->setCurrentIndex(0);
    const QString taken = m_folder->filePath(QStringLiteral("taken.onnx"));
    m_page->exports()->exportModel(taken);
    waitForExport();
    const auto content = [](const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QVERIFY(!content(taken).isEmpty());
    QCOMPARE(content(taken), content(folder + QStringLiteral("/model.onnx")));
    for (const QString& ending : {QStringLiteral(".json"), QStringLiteral(".py")}) {
        QVERIFY(!content(taken + ending).isEmpty());
        QCOMPARE(content(taken + ending), content(folder + QStringLiteral("/model.onnx") + ending));
    }
}

void TestResultsPage::anEndedRunIsReported()
{
    auto* button = m_page->findChild<QPushButton*>(QStringLiteral("makeReport"));
    runToTheEnd();
    QVERIFY(button->isVisible());
    button->click();
    auto* dialog = m_page->findChild<ReportDialog*>();
    QVERIFY(dialog != nullptr);
    const QString path = m_folder->filePath(QStringLiteral("report.pdf"));
    dialog->generate(path);
    QTRY_VERIFY_WITH_TIMEOUT(!dialog->isBusy(), kRunMs);
    QVERIFY2(QFile::exists(path), qPrintable(dialog->statusText()));
}

void TestResultsPage::noPriceIsInvented()
{
    const auto* panel = m_page->findChild<CostPanel*>();
    const QString texts = panel->texts().join(QLatin1Char('\n'));
    QVERIFY2(!texts.contains(QStringLiteral("USD")), qPrintable(texts));
    PriceStore::setResourcePrices(60.0, 0.0);
    QVERIFY(panel->texts().join(QLatin1Char('\n')).contains(QStringLiteral("USD")));
}

void TestResultsPage::withAGoodClassTheInspectionLeads()
{
    open({"stop.epochs=1", "dataset.import.good_class=rising"});
    runToTheEnd();
    QTRY_VERIFY_WITH_TIMEOUT(inspection()->inspection().has_value(), kRunMs);
    QVERIFY(inspection()->isVisible());
    const gossip::Inspection& counted = *inspection()->inspection();
    QCOMPARE(counted.test.good, m_workspace->run()->dataset()->test.count() / 4);
    auto* threshold = m_page->findChild<QSlider*>(QStringLiteral("threshold"));
    const auto shows = [this](std::uint64_t misses) {
        return allTexts(*inspection())
            .contains(QStringLiteral("%1 of %2").arg(misses).arg(inspection()->inspection()->test.defects));
    };
    QVERIFY(shows(counted.point().test.misses));
    threshold->setValue(threshold->maximum());
    QVERIFY(shows(counted.curve.back().test.misses));
    QCOMPARE(inspection()->rule().threshold, counted.curve.back().threshold);
    QVERIFY(allTexts(*m_page).contains(QStringLiteral("Missed defects: %1 of ").arg(counted.curve.back().test.misses)));
    m_page->findChild<QPushButton*>(QStringLiteral("withoutMiss"))->click();
    QVERIFY(shows(0));

    auto* chart = m_page->findChild<ThresholdChart*>();
    QTest::mouseClick(chart, Qt::LeftButton, {}, chart->positionOf(0).toPoint());
    QCOMPARE(threshold->value(), 0);

    PriceStore::setAssumptions({.missPrice = 1000.0});
    m_page->findChild<QPushButton*>(QStringLiteral("cheapest"))->click();
    QCOMPARE(std::size_t(threshold->value()), gossip::lowestCostIndex(counted, PriceStore::assumptions()));
}

void TestResultsPage::theGoodClassIsChosenHereAndCanBeTakenBack()
{
    runToTheEnd();
    auto* classes = m_page->findChild<QComboBox*>(QStringLiteral("goodClass"));
    QCOMPARE(classes->currentIndex(), -1);
    QVERIFY(!inspection()->inspection());
    Q_EMIT classes->activated(1);
    QCOMPARE(m_workspace->document()->scenario().dataset.import.goodClass, std::string("vertical"));
    QTRY_VERIFY_WITH_TIMEOUT(inspection()->inspection().has_value(), kRunMs);
    QCOMPARE(inspection()->inspection()->goodClass, std::string("vertical"));
    m_workspace->document()->history()->undo();
    QTRY_VERIFY_WITH_TIMEOUT(!inspection()->inspection(), kRunMs);
}

void TestResultsPage::anOpenedFolderStillHasItsCurve()
{
    open({"stop.epochs=1", "dataset.import.good_class=rising"});
    runToTheEnd();
    QTRY_VERIFY_WITH_TIMEOUT(inspection()->inspection().has_value(), kRunMs);
    const auto curve = inspection()->inspection()->curve;
    auto* threshold = m_page->findChild<QSlider*>(QStringLiteral("threshold"));
    threshold->setValue(7);  // The threshold is saved in the model file.
    const std::string model = m_workspace->run()->folder().toStdString() + "/model.onnx";
    const auto kept = [&model] { return (*gossip::ModelFile::read(model))->inspection().threshold; };
    QTRY_COMPARE_WITH_TIMEOUT(kept(), curve[7].threshold, kRunMs);
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->run()->open(m_workspace->run()->folder());
    QVERIFY(ended.wait(kRunMs));
    QVERIFY(m_workspace->run()->engineRun() == nullptr);
    QTRY_VERIFY_WITH_TIMEOUT(inspection()->inspection().has_value(), kRunMs);
    QVERIFY(inspection()->inspection()->curve == curve);
    QCOMPARE(threshold->value(), 7);
    QVERIFY(!m_page->findChild<QComboBox*>(QStringLiteral("goodClass"))->isEnabled());
}

void TestResultsPage::theCostBesideTheSliderFollowsIt()
{
    open({"stop.epochs=1", "dataset.import.good_class=rising"});
    runToTheEnd();
    QTRY_VERIFY_WITH_TIMEOUT(inspection()->inspection().has_value(), kRunMs);
    const auto* cost = m_page->findChild<QLabel*>(QStringLiteral("thresholdCost"));
    auto* threshold = m_page->findChild<QSlider*>(QStringLiteral("threshold"));
    QVERIFY(cost->text().startsWith(QStringLiteral("Enter your prices")));

    threshold->setValue(0);  // Every part is rejected, which makes 900 false alarms among 1,000 parts.
    QVERIFY(allTexts(*inspection()).contains(QStringLiteral("Threshold: 0 %")));
    gossip::ProductionAssumptions line{.defectsPerThousand = 100.0, .missPrice = 50.0, .falseAlarmPrice = 1.0};
    PriceStore::setAssumptions(line);
    QVERIFY2(cost->text().startsWith(QStringLiteral("Cost per 1,000 parts: 900 JPY (in production ")),
             qPrintable(cost->text()));
    line.partsPerMonth = 50.0;
    PriceStore::setAssumptions(line);
    const QString yearly = QStringLiteral("Cost of errors per year: 540 JPY (in production ");
    QVERIFY2(cost->text().startsWith(yearly), qPrintable(cost->text()));
    threshold->setValue(threshold->maximum());
    QVERIFY(!cost->text().startsWith(yearly));
}

void TestResultsPage::aFailedFinalAveragingIsShown()
{
    open({"stop.epochs=1", R"(workers.groups={"A": [0], "B": [1]})"});
    gossip::Scenario scenario = m_workspace->document()->scenario();
    scenario.faults = {gossip::fake::partitionBetweenSites(scenario)};
    scenario.faults[0].atS = 0.0;
    m_workspace->document()->setScenario(scenario);
    runToTheEnd();
    QVERIFY(allTexts(*m_page).contains(QStringLiteral("The final averaging failed")));
}

void TestResultsPage::anOpenedFolderKeepsTheUsersClassName()
{
    QFile table(m_folder->filePath(QStringLiteral("parts.csv")));
    QVERIFY(table.open(QIODevice::WriteOnly));
    table.write("width,height,label\n");
    for (int row = 0; row < 200; ++row) {
        table.write(QByteArray::number(row % 17 + 9 * (row % 2)) + ',' + QByteArray::number(row % 23) +
                    (row % 2 == 0 ? ",good\n" : ",bent\n"));
    }
    table.close();
    open({"stop.epochs=1", "dataset={\"path\": \"" + table.fileName().toStdString() + "\"}"});
    runToTheEnd();
    QTranslator japanese;
    QVERIFY(japanese.load(QStringLiteral(":/i18n/gossiplab_ja.qm")));
    QVERIFY(!japanese.translate("engine", "good").isEmpty());  // A built-in dataset has a class of this name.
    QCoreApplication::installTranslator(&japanese);
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->run()->open(m_workspace->run()->folder());
    QVERIFY(ended.wait(kRunMs));
    QTRY_VERIFY_WITH_TIMEOUT(inspection()->inspection().has_value(), kRunMs);
    QCOMPARE(m_page->findChild<QComboBox*>(QStringLiteral("goodClass"))->currentText(), QStringLiteral("good"));
}

void TestResultsPage::aWorkerIsComparedWithTheAveragedModel()
{
    runToTheEnd();
    QVERIFY(!allTexts(*m_page).contains(QStringLiteral("is correct on")));
    m_page->exports()->findChild<QComboBox*>()->setCurrentIndex(2);  // the first worker
    m_page->exports()->evaluateNow();
    waitForExport();
    QVERIFY2(allTexts(*m_page).contains(QStringLiteral("is correct on")), qPrintable(allTexts(*m_page)));
}

void TestResultsPage::wronglyLabelledImagesAreLeftOutByTheScenario()
{
    runToTheEnd();  // The run uses the scenario's dataset.
    auto data = std::make_shared<gossip::Dataset>();
    data->classNames = {"good", "dent"};
    data->shape = {1, 1, 1};
    gossip::Evaluation answers;
    for (std::uint32_t i = 0; i < 30; ++i) {  // All wrong, with rising confidence.
        data->test.labels.push_back(0);
        data->test.pixels.push_back(0);
        data->test.names.push_back("good/" + std::to_string(i) + ".png");
        answers.sampleIndices.push_back(i);
        answers.probabilities.insert(answers.probabilities.end(), {0.4F - 0.01F * float(i), 0.6F + 0.01F * float(i)});
    }
    MistakesPanel panel(m_workspace->run(), m_workspace->document(), nullptr);
    panel.setEvaluation(answers, data);
    QCOMPARE(panel.count(), std::size_t(30));
    auto* images = panel.findChild<QListWidget*>();
    auto* leaveOut = panel.findChild<QPushButton*>(QStringLiteral("leaveOut"));
    QVERIFY(!leaveOut->isEnabled());
    images->item(0)->setSelected(true);
    images->item(1)->setSelected(true);
    leaveOut->click();
    const auto excluded = [this] { return m_workspace->document()->scenario().dataset.import.exclude; };
    QCOMPARE(excluded(), (std::vector<std::string>{"good/29.png", "good/28.png"}));
    images->item(0)->setSelected(false);
    leaveOut->click();  // Includes the second image again.
    QCOMPARE(excluded(), (std::vector<std::string>{"good/29.png"}));
    m_workspace->document()->history()->undo();
    m_workspace->document()->history()->undo();
    QVERIFY(excluded().empty());
    QCOMPARE(images->count(), 24);
    panel.findChild<QPushButton*>(QStringLiteral("furtherMistakes"))->click();
    QCOMPARE(images->count(), 6);
}

void TestResultsPage::eachSiteSeesWhatTheModelIsWorthToIt()
{
    auto* compare = m_page->findChild<QPushButton*>(QStringLiteral("resultsStudy"));
    runToTheEnd();
    QVERIFY(!compare->isVisible());  // no sites
    open({"stop.epochs=1", "dataset.id=surface", "dataset.surface.count=300", "workers.count=3",
          R"(workers.groups={"A": [0], "B": [1], "C": [2]})", "dataset.partition.kind=sites"});
    runToTheEnd();
    const gossip::Dataset& data = *m_workspace->run()->dataset();
    const auto ofA = std::count(data.test.groups.begin(), data.test.groups.end(), 0);
    const QString scores = m_page->findChild<QLabel*>(QStringLiteral("plantScores"))->text();
    QVERIFY2(scores.contains(QStringLiteral("(of %1), Site B ").arg(ofA)), qPrintable(scores));
    QVERIFY(allTexts(*m_page).contains(QStringLiteral("(synthetic data)")));
    QSignalSpy wanted(m_page.get(), &ResultsPage::studyRequested);
    QVERIFY(compare->isVisible());
    compare->click();
    QCOMPARE(wanted.size(), 1);
}

void TestResultsPage::imbalancedClassesShowBalancedAccuracy()
{
    open({"stop.epochs=1", "dataset.id=surface", "dataset.surface.count=300", "dataset.surface.imbalance=9"});
    runToTheEnd();
    const auto& metrics = m_workspace->run()->summary()->final.metrics;
    QVERIFY(percentText(metrics.balancedAccuracy) != percentText(metrics.testAccuracy));
    const QString texts = allTexts(*m_page);
    QVERIFY2(texts.contains(QStringLiteral("Balanced accuracy: ") + percentText(metrics.balancedAccuracy)),
             qPrintable(texts));
}

QTEST_MAIN(TestResultsPage)

}  // namespace test_results_page

#include "test_results_page.moc"
