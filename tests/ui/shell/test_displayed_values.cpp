// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that displayed values belong to the run or measurement that is shown, even after the scenario has
// changed.
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/message_bar.h"
#include "ui/common/save_dialog.h"
#include "ui/documents/scenario_files.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/metric_cards.h"
#include "ui/prepare/prepare_page.h"
#include "ui/results/export_panel.h"
#include "ui/results/results_page.h"
#include "ui/run/details/diagnostics_panel.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/session/run_history.h"

#include <gossip/scenario/parser.h>

#include <QDir>
#include <QDoubleSpinBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTimer>
#include <QtTest>

#include <memory>

namespace test_displayed_values {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 120000;

/// Returns a scenario of two simulated seconds in which worker 2 crashes after one second.
gossip::Scenario shortScenario()
{
    gossip::Scenario scenario = endlessScenario();
    scenario.clock = gossip::Clock::simulated;
    scenario.stop.seconds = 2.0;
    scenario.faults = {gossip::fake::faultOf(gossip::FaultKind::crash, {2})};
    scenario.faults[0].atS = 1.0;
    return *gossip::checkScenario(scenario);
}

QMap<QString, QByteArray> filesIn(const QString& folder)
{
    QMap<QString, QByteArray> files;
    for (const QString& name : QDir(folder).entryList(QDir::Files)) {
        QFile file(QDir(folder).filePath(name));
        files[name] = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    return files;
}

}  // namespace

class TestDisplayedValues : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }
    void imagesAreOfTheRunWhateverScenarioIsOpenSince();
    void anEditLeavesTheRunInSight();
    void anOpenedRunIsSavedWithItsFaults();
    void whatCannotBeOpenedEndsNoRun();
    void aValueKeepsTheNameOfItsTime();
    void aHintGoesWhenTheRunBegins();
    void aRunThatEndedPartitionedHasNoAveragedModel();
    void trainingAloneNamesTheEvaluatedWorker();
    void anOpenedRunSaysThatItHasNoDiagnostics();
    void aNameWithoutEndingGetsOne();
    void aMessageLeavesTheTimelineInSight();
    void theModelsButtonsAreScrolledTo();
    void theDefaultCurrencyFollowsTheLanguage();

private:
    [[nodiscard]] Workspace& workspace() { return m_rig.workspace(); }
    template <class Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    /// Opens a scenario without leaving unsaved changes.
    void open(const gossip::Scenario& scenario);
    void runToTheEnd(const gossip::Scenario& scenario);
    void startEndless();
    /// Presses \p button in any message box that opens while the returned timer exists.
    [[nodiscard]] static std::unique_ptr<QTimer> answer(const QString& button);

    WindowRig m_rig;
    QTemporaryDir m_folder;
};

void TestDisplayedValues::open(const gossip::Scenario& scenario)
{
    workspace().document()->setScenario(scenario);
    QString why;
    QVERIFY2(workspace().document()->save(m_folder.filePath(QStringLiteral("own.json")), &why), qPrintable(why));
}

void TestDisplayedValues::runToTheEnd(const gossip::Scenario& scenario)
{
    open(scenario);
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestDisplayedValues::startEndless()
{
    open(endlessScenario());
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::running, kPatienceMs);
}

std::unique_ptr<QTimer> TestDisplayedValues::answer(const QString& button)
{
    auto timer = std::make_unique<QTimer>();
    timer->callOnTimeout([button] {
        if (const auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
            for (QAbstractButton* each : box->buttons()) {
                if (each->text() == button) {
                    return each->click();
                }
            }
        }
    });
    timer->start(10);
    return timer;
}

void TestDisplayedValues::imagesAreOfTheRunWhateverScenarioIsOpenSince()
{
    runToTheEnd(shortScenario());
    auto* exports = m_rig.window->findChild<ExportPanel*>();
    const QString folder = m_folder.filePath(QStringLiteral("charts"));
    exports->exportCharts(folder, QStringLiteral("svg"));
    const QMap<QString, QByteArray> before = filesIn(folder);
    QCOMPARE(before.size(), 4);
    QString why;
    QVERIFY(workspace().document()->replaceWith(bundledPath(QStringLiteral("scenarios/slow-network.json")), &why));
    exports->exportCharts(folder, QStringLiteral("svg"));
    QVERIFY(filesIn(folder) == before);  // No file is overwritten.
    QVERIFY(filesIn(folder + QStringLiteral("-2")) == before);
    for (const QByteArray& image : before) {
        QVERIFY(!image.contains("Start a run"));
    }
}

void TestDisplayedValues::anEditLeavesTheRunInSight()
{
    runToTheEnd(shortScenario());
    RunPage& page = m_rig.window->runPage();
    const auto isInSight = [&page] {
        const auto& marks = page.strip()->timeline()->marks();
        return !page.history()->isEmpty() && page.accuracyChart()->table().size() > 3 && marks.size() == 1 &&
               marks[0].past;
    };
    QVERIFY(isInSight());
    m_rig.window->actions().advanced->trigger();
    auto* form = m_rig.window->findChild<PreparePage*>();
    for (const auto& [field, value] : {std::pair("training.batch", "16"), std::pair("workers.count", "6")}) {
        const std::string before = gossip::toJson(workspace().document()->scenario());
        form->editor(field)->enterText(QLatin1String(value));
        QVERIFY(gossip::toJson(workspace().document()->scenario()) != before);
        QVERIFY2(isInSight(), field);
        QVERIFY2(page.statusText().startsWith(QStringLiteral("The run has finished")), qPrintable(page.statusText()));
        QVERIFY(!find<QPushButton>("cut")->isEnabled());
        m_rig.window->actions().undo->trigger();
        QCOMPARE(gossip::toJson(workspace().document()->scenario()), before);
        QVERIFY2(isInSight(), field);
    }
}

void TestDisplayedValues::anOpenedRunIsSavedWithItsFaults()
{
    runToTheEnd(shortScenario());
    workspace().run()->open(workspace().run()->folder());
    QTRY_VERIFY_WITH_TIMEOUT(workspace().run()->engineRun() == nullptr && !workspace().run()->isActive(), kPatienceMs);
    QVERIFY(m_rig.window->actions().saveReplay->isEnabled());
    const QString path = m_folder.filePath(QStringLiteral("replay.json"));
    QString why;
    QVERIFY2(workspace().run()->saveReplay(path, &why), qPrintable(why));
    QVERIFY(workspace().document()->open(path, &why));
    QCOMPARE(workspace().document()->scenario().faults.size(), std::size_t(1));
}

void TestDisplayedValues::whatCannotBeOpenedEndsNoRun()
{
    startEndless();
    auto* files = m_rig.window->findChild<ScenarioFiles*>();
    const QString bad = m_folder.filePath(QStringLiteral("bad.json"));
    QFile file(bad);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(R"({"schema_version": 1, "workers": {"count": -3}})") > 0);
    file.close();
    std::unique_ptr<QTimer> answering = answer(QStringLiteral("Stop and open"));
    files->openPath(bad);
    QVERIFY(waitForUpdates(workspace().run(), 2));  // They would show a stop request.
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::running);
    QTRY_VERIFY(m_rig.window->messageBar().message().contains(QStringLiteral("not a valid scenario")));
    gossip::Scenario edited = workspace().document()->scenario();
    edited.seed = 99;
    workspace().document()->setScenario(edited);
    answering = answer(QStringLiteral("Cancel"));
    files->openPath(bundledPath(QStringLiteral("scenarios/averaging.json")));
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::running);
    QCOMPARE(workspace().document()->scenario().seed, std::uint64_t(99));
}

void TestDisplayedValues::aValueKeepsTheNameOfItsTime()
{
    const gossip::Scenario scenario = gossip::fake::twoSites();
    RunOverviewTracker watch;
    watch.start(scenario, nullptr);
    const auto after = [&](double timeS, bool evaluated, bool cut) {
        gossip::RunUpdate update = gossip::fake::updateAt(scenario, timeS, evaluated);
        if (cut) {
            gossip::fake::cutOff(update, scenario, 0.4, 0.5);
        }
        if (!evaluated) {
            update.delta.records.front().groups.clear();
        }
        watch.apply(update);
        return watch.overview();
    };
    QVERIFY(after(10, true, false).averagedModelAttainable);
    QVERIFY(after(11, false, true).averagedModelAttainable);  // the value is from before the cut
    QVERIFY(!after(12, true, true).averagedModelAttainable);
    const RunOverview repaired = after(13, false, false);
    QVERIFY(!repaired.averagedModelAttainable);
    QVERIFY(repaired.islands.size() == 2);
    QVERIFY(after(14, true, false).averagedModelAttainable);
}

void TestDisplayedValues::aHintGoesWhenTheRunBegins()
{
    open(endlessScenario());
    m_rig.window->runPage().editor()->applyCommand(gossip::fake::faultOf(gossip::FaultKind::crash, {1}));
    QVERIFY(m_rig.window->runPage().statusText().contains(QStringLiteral("No run is in progress")));
    QSignalSpy started(workspace().run(), &RunSession::started);
    m_rig.window->actions().start->trigger();
    QVERIFY(!started.isEmpty() || started.wait(kPatienceMs));
    QVERIFY(!m_rig.window->runPage().statusText().contains(QStringLiteral("No run is in progress")));
}

void TestDisplayedValues::aRunThatEndedPartitionedHasNoAveragedModel()
{
    gossip::Scenario scenario = shortScenario();
    scenario.faults = {gossip::fake::partitionBetweenSites(scenario)};
    scenario.faults[0].atS = 1.0;
    runToTheEnd(scenario);
    QVERIFY(m_rig.window->runPage().metricCards().card(MetricCards::traffic).ratio().isEmpty());
    QStringList texts;
    for (const QLabel* label : m_rig.window->findChild<ResultsPage*>()->findChildren<QLabel*>()) {
        texts << label->text();
    }
    const QString all = texts.join(QLatin1Char('\n'));
    QVERIFY2(all.contains(QStringLiteral("(Partial average, ")), qPrintable(all));
    QVERIFY2(!all.contains(QStringLiteral("(Averaged model, ")), qPrintable(all));
}

void TestDisplayedValues::trainingAloneNamesTheEvaluatedWorker()
{
    gossip::Scenario scenario = shortScenario();
    scenario.protocol = {"isolated", {}, {}};
    runToTheEnd(scenario);
    QString all;
    for (const QLabel* label : m_rig.window->findChild<ResultsPage*>()->findChildren<QLabel*>()) {
        all += label->text() + QLatin1Char('\n');
    }
    QVERIFY2(all.contains(QString::fromStdString("are those of worker " + scenario.workerName(0))), qPrintable(all));
    QVERIFY2(!all.contains(QStringLiteral("Partial")) && !all.contains(QStringLiteral("(Averaged model")),
             qPrintable(all));
}

void TestDisplayedValues::anOpenedRunSaysThatItHasNoDiagnostics()
{
    runToTheEnd(shortScenario());
    RunHistory history(workspace().run());
    history.reset(shortScenario());
    DiagnosticsPanel panel(&history, 1, nullptr);
    panel.show();
    QSignalSpy ended(workspace().run(), &RunSession::ended);
    workspace().run()->open(QString(workspace().run()->folder()));
    QVERIFY(ended.wait(kPatienceMs));
    QString shown;
    for (const QLabel* label : panel.findChildren<QLabel*>()) {
        shown += label->isVisible() ? label->text() : QString();
    }
    QVERIFY2(shown.startsWith(QStringLiteral("Run folders do not store diagnostics")), qPrintable(shown));
}

void TestDisplayedValues::aNameWithoutEndingGetsOne()
{
    const QString typed = m_folder.filePath(QStringLiteral("taken"));
    QTimer::singleShot(300, this, [typed] {
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        QVERIFY(dialog != nullptr);
        dialog->findChild<QLineEdit*>()->setText(typed);
        QMetaObject::invokeMethod(dialog, "accept");
    });
    const QString path = askWhereToSave(m_rig.window.get(), QStringLiteral("title"), typed + QStringLiteral(".onnx"),
                                        QStringLiteral("ONNX model (*.onnx)"));
    QCOMPARE(path, typed + QStringLiteral(".onnx"));
}

void TestDisplayedValues::aMessageLeavesTheTimelineInSight()
{
    m_rig.window->actions().advanced->trigger();  // Simple mode has no timeline.
    m_rig.window->setPage(Page::run);
    const auto* timeline = m_rig.window->runPage().strip()->timeline();
    for (const int height : {760, 768, 784, 800}) {
        m_rig.window->messageBar().hide();
        m_rig.window->resize(1280, height);
        processPendingEvents();
        QVERIFY(timeline->isVisible());
        m_rig.window->messageBar().showError(QStringLiteral("Something went wrong."));
        processPendingEvents();
        QVERIFY2(timeline->isVisible(), qPrintable(QString::number(height)));
        QCOMPARE(m_rig.window->height(), height);
    }
}

void TestDisplayedValues::theModelsButtonsAreScrolledTo()
{
    runToTheEnd(shortScenario());
    m_rig.window->resize(1180, 680);
    m_rig.window->actions().exportModel->trigger();
    QCOMPARE(m_rig.window->page(), Page::results);
    QTRY_VERIFY(!find<QPushButton>("exportOnnx")->visibleRegion().isEmpty());
}

void TestDisplayedValues::theDefaultCurrencyFollowsTheLanguage()
{
    m_rig.open(QStringLiteral("ja"));
    const QString yen = find<QLineEdit>("priceCurrency")->text();
    m_rig.language().setChoice(QStringLiteral("en"));
    QTRY_COMPARE(find<QLineEdit>("priceCurrency")->text(), QStringLiteral("USD"));
    QVERIFY(yen != QStringLiteral("USD"));
}

QTEST_MAIN(TestDisplayedValues)

}  // namespace test_displayed_values

#include "test_displayed_values.moc"
