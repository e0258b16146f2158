// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/fake_run.h"
#include "ui/common/theme/theme.h"
#include "ui/common/value_slider.h"
#include "ui/run/run_bar.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/fault_editor.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/run/timeline/timeline.h"
#include "ui/session/workspace.h"

#include <gossip/scenario/parser.h>
#include <gossip/spec/fault_kinds.h>

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <memory>
#include <set>

namespace test_timeline {

using namespace gossip;
using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;
constexpr double kEndS = 100.0;

Fault at(double timeS, FaultKind kind, std::vector<int> workers = {}, std::optional<double> forS = {})
{
    Fault fault = fake::faultOf(kind, std::move(workers));
    fault.atS = timeS;
    fault.forS = forS;
    return fault;
}

/// Returns a scenario of eight workers at two sites, with a crash from 20 to 30 s and a straggler from 50 s on.
Scenario planned()
{
    Scenario scenario = fake::twoSites();
    scenario.stop.seconds = kEndS;
    scenario.faults = {at(20, FaultKind::crash, {1}, 10.0), at(50, FaultKind::slow, {5})};
    scenario.faults[1].factor = 4.0;
    return *checkScenario(scenario);
}

Scenario small()
{
    Scenario scenario;
    scenario.name = "small";
    scenario.workload = Workload::averaging;
    scenario.dimension = 8;
    scenario.workers.count = 4;
    scenario.workers.stepMs = 5.0;
    scenario.protocol.parameters = {{"probability", 0.2}};
    scenario.stop.seconds = 600.0;
    return *checkScenario(scenario);
}

}  // namespace

/// Tests displaying and editing the fault timeline, and the controls beside it.
class TestTimeline : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_store.reset(); }
    void entriesAreMovedAndLengthenedByDragging();
    void entriesAreChosenMovedAndDeletedByKeys();
    void everyKindIsPlannedByTheMenu();
    void aClickOnTheLineOffersThePlan();
    void nothingIsEditedWhileARunIsLoaded();
    void pendingFaultsAreEditableDuringARun();
    void anEntryThatActsWhileItIsDraggedHasHappened();
    void aRunsPlanIsEditedAndUndoneInTime();
    void whatHappenedBecomesThePlanWithTheFirstEdit();
    void theEditorKeepsWhatIsNotTouched_data();
    void theEditorKeepsWhatIsNotTouched();
    void theEditorChangesWhatIsTouched();
    void theEditorRefusesWhatTheScenarioWouldNotTake();
    void outOfRangeInputIsReportedNotClamped();
    void theScaleIsFrozenWhileHovered();
    void theScaleIsFrozenWhileItsMenuIsOpen();
    void aSlowStartOrAStandstillDoesNotStretchTheScale();
    void theScaleIsAsLongAsTheScenarioWillTake_data();
    void theScaleIsAsLongAsTheScenarioWillTake();
    void handleAndScaleAgreeWhateverWasRecorded();
    void aShortRunHasAShortTimeline();
    void whatNeverEndedLastsUntilNow();
    void aCrashedWorkerCannotBeSlowed();
    void aDoubleClickEdits();
    void planLinksAndSlidersAreUndoneAtRest();
    void commandsDuringARunCanBeUndone();
    void recordedFaultsAreReplayedByAnotherProtocol();
    void thePaceIsOfferedOnTheSimulatedClockOnly();

private:
    static void drag(Timeline& timeline, const QPoint& from, const QPoint& to);
    static QPoint iconPointAt(const Timeline& timeline, double timeS)
    {
        return {int(timeline.xOf(timeS)), timeline.height() - 38};
    }
    static QPoint lineAt(const Timeline& timeline, double timeS)
    {
        return {int(timeline.xOf(timeS)), timeline.height() - 20};
    }

    QTemporaryDir m_home;
    std::unique_ptr<ThemeStore> m_store;
};

void TestTimeline::initTestCase()
{
    qRegisterMetaType<std::vector<gossip::Fault>>();
    QVERIFY(m_home.isValid());
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_home.path());
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-test"));
    QSettings().setValue(QStringLiteral("runs folder"), m_home.filePath(QStringLiteral("runs")));
    m_store = std::make_unique<ThemeStore>();
}

void TestTimeline::drag(Timeline& timeline, const QPoint& from, const QPoint& to)
{
    QTest::mousePress(&timeline, Qt::LeftButton, {}, from);
    for (int i = 1; i <= 4; ++i) {
        const QPointF there = from + (to - from) * i / 4.0;
        QMouseEvent move(QEvent::MouseMove, there, timeline.mapToGlobal(there), Qt::NoButton, Qt::LeftButton,
                         Qt::NoModifier);
        QCoreApplication::sendEvent(&timeline, &move);
    }
    QTest::mouseRelease(&timeline, Qt::LeftButton, {}, to);
}

void TestTimeline::entriesAreMovedAndLengthenedByDragging()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.setScenario(planned());
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    drag(timeline, iconPointAt(timeline, 20), iconPointAt(timeline, 70));
    QCOMPARE(spy.size(), 1);
    auto plan = spy.takeFirst().at(0).value<std::vector<Fault>>();
    QCOMPARE(plan.size(), std::size_t(2));
    QCOMPARE(plan[0].kind, FaultKind::slow);  // The plan is sorted by time.
    QVERIFY2(std::abs(plan[1].atS - 70.0) < 0.2, qPrintable(QString::number(plan[1].atS)));
    QCOMPARE(plan[1].forS, std::optional(10.0));
    QCOMPARE(plan[1].workers, std::vector<int>{1});

    timeline.setScenario(planned());
    drag(timeline, lineAt(timeline, 30), lineAt(timeline, 45));
    plan = spy.takeFirst().at(0).value<std::vector<Fault>>();
    QCOMPARE(plan[0].atS, 20.0);
    QVERIFY2(std::abs(*plan[0].forS - 25.0) < 0.2, qPrintable(QString::number(*plan[0].forS)));

    timeline.setScenario(planned());
    drag(timeline, iconPointAt(timeline, 20), iconPointAt(timeline, 0) - QPoint(40, 0));
    QCOMPARE(spy.takeFirst().at(0).value<std::vector<Fault>>()[0].atS, 0.0);
    timeline.setScenario(planned());
    QTest::mouseClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 20));
    QVERIFY(spy.isEmpty());  // choosing changes nothing
    QCOMPARE(timeline.currentMark(), 0);
}

void TestTimeline::entriesAreChosenMovedAndDeletedByKeys()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.setScenario(planned());
    QVERIFY(!timeline.accessibleName().isEmpty());
    QVERIFY(timeline.focusPolicy() == Qt::StrongFocus);
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    QTest::keyClick(&timeline, Qt::Key_Right);
    QCOMPARE(timeline.currentMark(), 0);
    QVERIFY(timeline.accessibleDescription().contains(QStringLiteral("A-2")));
    QTest::keyClick(&timeline, Qt::Key_Right);
    QTest::keyClick(&timeline, Qt::Key_Right);
    QCOMPARE(timeline.currentMark(), 1);
    QTest::keyClick(&timeline, Qt::Key_Left, Qt::ControlModifier);
    QCOMPARE(spy.takeFirst().at(0).value<std::vector<Fault>>()[1].atS, 49.0);
    QTest::keyClick(&timeline, Qt::Key_Delete);
    const auto plan = spy.takeFirst().at(0).value<std::vector<Fault>>();
    QCOMPARE(plan.size(), std::size_t(1));
    QCOMPARE(plan[0].kind, FaultKind::crash);
}

void TestTimeline::everyKindIsPlannedByTheMenu()
{
    std::set<FaultKind> seen;
    for (int i = 0;; ++i) {
        Timeline timeline;
        timeline.resize(1000, 52);
        timeline.setScenario(planned());
        timeline.setSelectedWorker(6);
        QSignalSpy spy(&timeline, &Timeline::planEdited);
        const auto menu = timeline.makeMenu(33.0);
        QList<QAction*> offers;
        for (QAction* action : menu->actions()) {
            if (!action->isSeparator() && action->isEnabled()) {
                offers << action;  // Skips the heading.
            }
        }
        if (i >= offers.size()) {
            break;
        }
        offers[i]->trigger();
        const auto plan = spy.takeFirst().at(0).value<std::vector<Fault>>();
        QCOMPARE(plan.size(), std::size_t(3));
        QCOMPARE(plan[1].atS, 33.0);
        seen.insert(plan[1].kind);
        Scenario with = planned();
        with.faults = plan;
        QVERIFY2(checkScenario(with), qPrintable(offers[i]->text()));
        QVERIFY(plan[1].workers.empty() || plan[1].workers == std::vector<int>{6});
    }
    QCOMPARE(seen.size(), gossip::faultKinds().size());
}

void TestTimeline::aClickOnTheLineOffersThePlan()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.show();
    timeline.setScenario(planned());
    QTest::mouseClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 80));
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu != nullptr);
    menu->close();
}

void TestTimeline::nothingIsEditedWhileARunIsLoaded()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.show();
    timeline.setScenario(planned());
    timeline.setEditable(Timeline::Editable::none);
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    QSignalSpy hints(&timeline, &Timeline::hintRequested);
    drag(timeline, iconPointAt(timeline, 20), iconPointAt(timeline, 70));
    QCOMPARE(timeline.marks()[0].fault.atS, 20.0);
    QTest::keyClick(&timeline, Qt::Key_Delete);
    QTest::keyClick(&timeline, Qt::Key_Right, Qt::ControlModifier);
    QTest::mouseDClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 50));
    QTest::mouseClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 80));
    QVERIFY(QApplication::activePopupWidget() == nullptr);
    QVERIFY(spy.isEmpty());
    QCOMPARE(timeline.marks().size(), std::size_t(2));
    QVERIFY2(hints.size() >= 4, qPrintable(QString::number(hints.size())));  // Each attempt gives a hint.
}

void TestTimeline::pendingFaultsAreEditableDuringARun()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.show();
    const Scenario scenario = planned();
    timeline.setScenario(scenario);
    timeline.setEditable(Timeline::Editable::pending);
    RunUpdate update = fake::updateAt(scenario, 40.0);
    update.delta.events = {fake::eventOf(20.0, scenario.faults[0])};
    timeline.apply(update);
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    QSignalSpy hints(&timeline, &Timeline::hintRequested);
    const auto plan = [&spy] { return spy.takeFirst().at(0).value<std::vector<Fault>>(); };

    drag(timeline, iconPointAt(timeline, 20), iconPointAt(timeline, 70));  // Already applied.
    QTest::keyClick(&timeline, Qt::Key_Delete);
    QTest::mouseClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 30));  // This time has passed.
    QVERIFY(QApplication::activePopupWidget() == nullptr);
    QVERIFY(spy.isEmpty());
    QVERIFY(hints.size() == 3);

    drag(timeline, iconPointAt(timeline, 50), iconPointAt(timeline, 70));
    std::vector<Fault> edited = plan();
    QCOMPARE(edited.size(), std::size_t(1));  // what has happened is no part of the plan
    QVERIFY(edited[0].kind == FaultKind::slow);
    QVERIFY(std::abs(edited[0].atS - 70.0) < 0.2);
    timeline.showPlan(edited);
    QCOMPARE(timeline.marks().size(), std::size_t(2));
    drag(timeline, iconPointAt(timeline, 70), iconPointAt(timeline, 10));  // The fault cannot move into the past.
    edited = plan();
    QVERIFY(edited[0].atS > 40.0);
    QVERIFY(edited[0].atS < 41.0);
    timeline.showPlan(scenario.faults);
    QVERIFY(timeline.marks()[0].past);
    QVERIFY(timeline.marks().size() == 2);

    std::unique_ptr<QMenu> menu = timeline.makeMenu(80.0);
    menu->actions().last()->trigger();
    QCOMPARE(plan().size(), std::size_t(2));
    timeline.showPlan(scenario.faults);
    QTest::mouseClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 50));
    QTest::keyClick(&timeline, Qt::Key_Delete);
    QVERIFY(plan().empty());
}

void TestTimeline::anEntryThatActsWhileItIsDraggedHasHappened()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    const Scenario scenario = planned();
    timeline.setScenario(scenario);
    timeline.setEditable(Timeline::Editable::pending);
    RunUpdate update = fake::updateAt(scenario, 49.0);
    timeline.apply(update);
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    QTest::mousePress(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 50));
    QMouseEvent move(QEvent::MouseMove, iconPointAt(timeline, 80), timeline.mapToGlobal(iconPointAt(timeline, 80)),
                     Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
    QCoreApplication::sendEvent(&timeline, &move);
    QCOMPARE(timeline.marks().size(), std::size_t(1));  // No event reported the crash at 20 s.
    QVERIFY(timeline.marks()[0].fault.atS > 70.0);
    update = fake::updateAt(scenario, 50.1);
    update.delta.events = {fake::eventOf(50.0, scenario.faults[1])};
    timeline.apply(update);
    QTest::mouseRelease(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 80));
    QVERIFY(spy.isEmpty());
    QVERIFY(timeline.marks().back().past);
    QVERIFY(timeline.marks().back().fault.atS == 50.0);
    QCOMPARE(timeline.marks().size(), std::size_t(1));
}

void TestTimeline::aRunsPlanIsEditedAndUndoneInTime()
{
    Workspace testWorkspace;
    Scenario scenario = small();
    scenario.faults = {at(400, FaultKind::crash, {1})};
    testWorkspace.document()->setScenario(*checkScenario(scenario));
    RunEditor edits(&testWorkspace);
    QSignalSpy timelineChanges(testWorkspace.run(), &RunSession::timelineChanged);
    QSignalSpy hints(&edits, &RunEditor::hintRequested);
    testWorkspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace.run()->phase() == RunSession::Phase::running &&
                                 !testWorkspace.run()->latest().status.workers.empty(),
                             kPatienceMs);
    const auto stateOf = [&](int worker) {
        return testWorkspace.run()->latest().status.workers.at(std::size_t(worker)).state;
    };
    const auto planOf = [&] { return testWorkspace.run()->engineRun()->recordedScenario().faults; };

    QVERIFY(edits.setPlannedFaults({at(500, FaultKind::crash, {2})}, QStringLiteral("other")));
    QCOMPARE(planOf().at(0).workers, std::vector<int>{2});
    QCOMPARE(edits.undoText(), QStringLiteral("other"));
    edits.undo();
    QCOMPARE(planOf().at(0).workers, std::vector<int>{1});
    QCOMPARE(testWorkspace.run()->scenario().faults, planOf());
    edits.redo();
    QCOMPARE(planOf().at(0).workers, std::vector<int>{2});
    QVERIFY(!edits.setPlannedFaults({at(500, FaultKind::crash, {77})}, QStringLiteral("nobody")));
    QCOMPARE(hints.size(), 1);
    QCOMPARE(timelineChanges.size(), 3);

    const double nearFutureS = testWorkspace.run()->latest().status.timeS + 0.4;
    QVERIFY(edits.setPlannedFaults({at(nearFutureS, FaultKind::crash, {3})}, QStringLiteral("soon")));
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(3), WorkerState::crashed, kPatienceMs);
    edits.undo();  // The fault has already been applied.
    QCOMPARE(hints.size(), 2);
    QVERIFY(edits.undoText() != QStringLiteral("soon"));
    QCOMPARE(stateOf(2), WorkerState::running);
    QCOMPARE(planOf().size(), std::size_t(1));
    testWorkspace.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QVERIFY(testWorkspace.document()->scenario().faults == scenario.faults);  // The document is unchanged.
}

void TestTimeline::whatHappenedBecomesThePlanWithTheFirstEdit()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    const Scenario scenario = planned();
    timeline.setScenario(scenario);
    timeline.setEditable(Timeline::Editable::pending);
    RunUpdate update = fake::updateAt(scenario, 40.0);
    update.delta.events = {fake::eventOf(20.0, scenario.faults[0]),
                           fake::eventOf(35.0, fake::partitionBetweenSites(scenario))};
    timeline.apply(update);
    QCOMPARE(timeline.marks().size(), std::size_t(3));
    QVERIFY(timeline.marks()[0].past);
    QVERIFY(!timeline.marks()[1].past);
    QVERIFY(timeline.marks()[2].past);

    Fault cut = fake::partitionBetweenSites(scenario);
    cut.atS = 35.0;
    timeline.showRecorded({scenario.faults[0], cut, scenario.faults[1]}, 40.0);
    timeline.setEditable(Timeline::Editable::all);
    QVERIFY(timeline.marks()[1].past);
    QVERIFY(!timeline.marks()[2].past);
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    drag(timeline, iconPointAt(timeline, 35), iconPointAt(timeline, 60));
    const auto plan = spy.takeFirst().at(0).value<std::vector<Fault>>();
    QCOMPARE(plan.size(), std::size_t(3));
    QVERIFY(plan[2].kind == FaultKind::partition);
    QVERIFY(std::abs(plan[2].atS - 60.0) < 0.2);
}

void TestTimeline::theEditorKeepsWhatIsNotTouched_data()
{
    QTest::addColumn<QString>("json");
    for (const char* json :
         {R"({"at_s": 1.5, "kind": "crash", "workers": [0, 3], "for_s": 4})",
          R"({"at_s": 1, "kind": "rejoin", "workers": [2]})",
          R"({"at_s": 2, "kind": "slow", "workers": [1], "factor": 2.5})", R"({"at_s": 3, "kind": "heal"})",
          R"({"at_s": 3, "kind": "partition", "groups": [[0, 1], [2, 3], [4, 5]]})",
          R"({"at_s": 3, "kind": "partition", "groups": [[0, 1]], "for_s": 5})",
          R"({"at_s": 3, "kind": "link", "from": 4, "to": 1, "loss": 1})",
          R"({"at_s": 3, "kind": "link", "workers": [4], "latency_ms": 300, "jitter_ms": 20})",
          R"({"at_s": 3, "kind": "network", "bandwidth_mbps": 10, "for_s": 9})",
          R"({"at_s": 3, "kind": "corrupt", "workers": [7], "mode": "noise"})",
          R"({"at_s": 3, "kind": "probability", "probability": 0.25, "workers": [1]})"}) {
        QTest::addRow("%s", json) << QString::fromLatin1(json);
    }
}

void TestTimeline::theEditorKeepsWhatIsNotTouched()
{
    QFETCH(QString, json);
    const auto scenario = parseScenario(R"({"schema_version": 1, "faults": [)" + json.toStdString() + "]}");
    QVERIFY(scenario);
    const FaultEditor editor(*scenario, scenario->faults.front());
    Scenario same = *scenario;
    same.faults = {editor.fault()};
    const auto checked = checkScenario(same);
    QVERIFY(checked);
    QCOMPARE(QString::fromStdString(toJson(*checked)), QString::fromStdString(toJson(*scenario)));
}

void TestTimeline::theEditorChangesWhatIsTouched()
{
    FaultEditor editor(planned(), planned().faults[0]);
    editor.findChild<QDoubleSpinBox*>(QStringLiteral("at"))->setValue(12.5);
    editor.findChild<QCheckBox*>(QStringLiteral("ends"))->setChecked(false);
    auto* nodes = editor.findChild<QListWidget*>(QStringLiteral("nodes"));
    QCOMPARE(nodes->count(), 8);
    nodes->item(7)->setCheckState(Qt::Checked);
    Fault edited = editor.fault();
    QVERIFY(edited.kind == FaultKind::crash);
    QVERIFY(edited.atS == 12.5);
    QVERIFY(!edited.forS);
    QCOMPARE(edited.workers, (std::vector<int>{1, 7}));

    auto* kind = editor.findChild<QComboBox*>(QStringLiteral("kind"));
    kind->setCurrentIndex(kind->findData(int(FaultKind::slow)));
    editor.findChild<QDoubleSpinBox*>(QStringLiteral("factor"))->setValue(8.0);
    edited = editor.fault();
    QVERIFY(edited.kind == FaultKind::slow);
    QVERIFY(edited.factor == 8.0);
    kind->setCurrentIndex(kind->findData(int(FaultKind::network)));
    editor.findChild<QCheckBox*>(QStringLiteral("lossChanges"))->setChecked(true);
    editor.findChild<QDoubleSpinBox*>(QStringLiteral("loss"))->setValue(30.0);
    edited = editor.fault();
    QVERIFY(edited.kind == FaultKind::network);
    QVERIFY(edited.workers.empty());
    QVERIFY(!edited.latencyMs);
    QCOMPARE(*edited.loss, 0.3);
    for (const auto* field : editor.findChildren<QDoubleSpinBox*>()) {
        QVERIFY2(!field->accessibleName().isEmpty(), qPrintable(field->objectName()));
    }

    Scenario served = planned();
    served.protocol.id = "easgd";
    const FaultEditor withServer(served, planned().faults[0]);
    QCOMPARE(withServer.findChild<QListWidget*>(QStringLiteral("nodes"))->count(), 9);
}

void TestTimeline::theEditorRefusesWhatTheScenarioWouldNotTake()
{
    FaultEditor editor(planned(), planned().faults[0]);
    const auto* apply = editor.findChild<QPushButton*>(QStringLiteral("apply"));
    QVERIFY(apply->isEnabled());
    auto* nodes = editor.findChild<QListWidget*>(QStringLiteral("nodes"));
    nodes->item(1)->setCheckState(Qt::Unchecked);  // No worker is selected.
    QVERIFY(!apply->isEnabled());
    QVERIFY(!editor.findChild<QLabel*>(QStringLiteral("why"))->text().isEmpty());
    nodes->item(2)->setCheckState(Qt::Checked);
    QVERIFY(apply->isEnabled());
}

void TestTimeline::outOfRangeInputIsReportedNotClamped()
{
    Fault fault = at(10, FaultKind::network);
    fault.loss = 0.1;
    FaultEditor editor(planned(), fault);
    editor.show();
    auto* loss = editor.findChild<QDoubleSpinBox*>(QStringLiteral("loss"));
    loss->setFocus();
    loss->selectAll();
    QTest::keyClicks(loss, QStringLiteral("150"));
    const auto* apply = editor.findChild<QPushButton*>(QStringLiteral("apply"));
    QVERIFY(!apply->isEnabled());
    const QString why = editor.findChild<QLabel*>(QStringLiteral("why"))->text();
    QVERIFY2(why.contains(QStringLiteral("0–100 %")), qPrintable(why));
    QVERIFY2(why.contains(QStringLiteral("150")), qPrintable(why));
    loss->selectAll();
    QTest::keyClicks(loss, QStringLiteral("15"));
    QVERIFY(apply->isEnabled());
    QCOMPARE(editor.fault().loss, std::optional(0.15));
}

void TestTimeline::theScaleIsFrozenWhileHovered()
{
    Scenario scenario = planned();
    scenario.stop.seconds = 0.0;
    scenario.stop.epochs = 10.0;
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.setScenario(scenario);
    timeline.setEditable(Timeline::Editable::pending);
    const auto at = [](double timeS, double epochs) {
        RunUpdate update;
        update.status.timeS = timeS;
        update.status.epochs = epochs;
        return update;
    };
    timeline.apply(at(5.0, 0.4));
    const double before = timeline.endS();
    timeline.setAttribute(Qt::WA_UnderMouse);
    timeline.apply(at(20.0, 1.2));  // ten epochs will take 170 s
    QCOMPARE(timeline.endS(), before);
    timeline.setAttribute(Qt::WA_UnderMouse, false);
    timeline.apply(at(20.1, 1.2));
    QVERIFY(timeline.endS() > before);
}

void TestTimeline::theScaleIsFrozenWhileItsMenuIsOpen()
{
    Scenario scenario = planned();
    scenario.stop.seconds = 0.0;
    scenario.stop.epochs = 10.0;
    scenario.faults.clear();
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.show();
    timeline.setScenario(scenario);
    timeline.setEditable(Timeline::Editable::pending);
    RunUpdate update;
    update.status.timeS = 2.0;
    timeline.apply(update);
    const double before = timeline.endS();
    QTest::mouseClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 22));
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu != nullptr);
    timeline.setAttribute(Qt::WA_UnderMouse, false);  // the pointer is on the menu
    update.status.timeS = 12.0;
    update.status.epochs = 1.1;  // ten epochs will take nearly two minutes
    timeline.apply(update);
    QCOMPARE(timeline.endS(), before);
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    menu->actions().last()->trigger();
    const auto plan = spy.takeFirst().at(0).value<std::vector<Fault>>();
    QVERIFY2(std::abs(plan.front().atS - 22.0) < 0.2, qPrintable(QString::number(plan.front().atS)));
    menu->close();
    timeline.apply(update);
    QVERIFY(timeline.endS() > before);
}

void TestTimeline::aSlowStartOrAStandstillDoesNotStretchTheScale()
{
    Scenario scenario = planned();
    scenario.stop.seconds = 0.0;
    scenario.stop.epochs = 10.0;
    scenario.faults.clear();
    Timeline timeline;
    timeline.setScenario(scenario);
    timeline.setEditable(Timeline::Editable::pending);
    std::vector<double> ends{timeline.endS()};
    const auto go = [&](double fromS, double toS, double fromEpoch, double toEpoch) {
        const bool stands = fromEpoch == toEpoch;
        for (double timeS = fromS; timeS < toS; timeS += 0.1) {
            RunUpdate update;
            update.status.timeS = timeS;
            update.status.epochs = fromEpoch + (toEpoch - fromEpoch) * (timeS - fromS) / (toS - fromS);
            update.status.standstillS = stands ? timeS - fromS + 0.1 : 0.0;
            timeline.apply(update);
            if (timeline.endS() != ends.back()) {
                ends.push_back(timeline.endS());
            }
        }
    };
    go(0.0, 15.0, 0.0, 0.3);   // at this pace it would take eight minutes
    go(15.0, 50.0, 0.3, 5.0);  // the rest at 7.5 s an epoch
    go(50.0, 70.0, 5.0, 5.0);  // All wait for a crashed worker.
    go(70.0, 105.0, 5.0, 10.0);
    QStringList all;
    for (const double endS : ends) {
        all << QString::number(endS);
    }
    const bool isSensible = *std::max_element(ends.begin(), ends.end()) <= 200.0 && ends.size() <= 5;
    QVERIFY2(isSensible, qPrintable(all.join(QStringLiteral(", "))));
    QVERIFY2(ends.back() >= 105.0, qPrintable(all.join(QStringLiteral(", "))));
    QVERIFY2(ends.back() <= 150.0, qPrintable(all.join(QStringLiteral(", "))));
}

void TestTimeline::theScaleIsAsLongAsTheScenarioWillTake_data()
{
    QTest::addColumn<QString>("json");
    QTest::addColumn<double>("endS");
    QTest::newRow("epochs")
        << R"("dataset": {"id": "fashion-mnist"}, "workers": {"step_ms": 30}, "stop": {"epochs": 14})"
        << 100.0;  // 14 × 60,000 images ÷ (8 × 32) × 30 ms
    QTest::newRow("steps") << R"("workload": "averaging", "workers": {"step_ms": 30}, "stop": {"steps": 8000})" << 30.0;
    QTest::newRow("the first of two") << R"("workload": "averaging", "workers": {"step_ms": 30},
                                            "stop": {"steps": 8000, "seconds": 1000})"
                                      << 30.0;
    QTest::newRow("a late fault") << R"("workload": "averaging", "workers": {"step_ms": 30}, "stop": {"steps": 8000},
                                        "faults": [{"at_s": 44, "kind": "heal"}])"
                                  << 50.0;
    QTest::newRow("nobody knows") << R"("workload": "averaging", "stop": {"steps": 8000})" << 60.0;
}

void TestTimeline::theScaleIsAsLongAsTheScenarioWillTake()
{
    QFETCH(QString, json);
    QFETCH(double, endS);
    const auto scenario = parseScenario(R"({"schema_version": 1, )" + json.toStdString() + "}");
    QVERIFY2(scenario, scenario ? "" : scenario.error().str().c_str());
    Timeline timeline;
    timeline.setScenario(*scenario);
    QCOMPARE(timeline.endS(), endS);
}

void TestTimeline::handleAndScaleAgreeWhateverWasRecorded()
{
    FaultControls strip;
    strip.resize(1180, 112);
    strip.show();
    const Timeline& timeline = *strip.timeline();
    const auto* slider = strip.findChild<QSlider*>(QStringLiteral("scrub"));
    const auto check = [&](double momentS, const char* when) {
        strip.setMoment(momentS);
        constexpr double kHandle = 18.0;
        const double share = double(slider->value()) / slider->maximum();
        const double x = slider->mapTo(&strip, QPoint()).x() + kHandle / 2 + share * (slider->width() - kHandle);
        const double asked = timeline.mapTo(&strip, QPoint()).x() + timeline.xOf(momentS);
        QVERIFY2(std::abs(x - asked) < 1.5,
                 qPrintable(QStringLiteral("%1: %2 px, not %3").arg(QLatin1String(when)).arg(x).arg(asked)));
    };
    Scenario scenario = small();
    scenario.stop.seconds = 3.0;  // and the run was resumed with a later end
    for (const double newestS : {2.4, 9.7, 21.8, 130.0}) {
        strip.setRecordedUntil(0.0);
        strip.setScenario(scenario);
        strip.apply(fake::updateAt(scenario, newestS));
        strip.setRecordedUntil(newestS);
        check(0.9 * newestS, "after the run");
        strip.setScenario(scenario);  // an edit of the plan
        check(0.9 * newestS, "after an edit");
    }
}

void TestTimeline::aShortRunHasAShortTimeline()
{
    Scenario scenario = small();
    scenario.stop.seconds = 2.0;
    Timeline timeline;
    timeline.setScenario(scenario);
    QCOMPARE(timeline.endS(), 2.0);
    scenario.name = "as long as it takes";
    scenario.stop.seconds = 0.0;
    timeline.setScenario(scenario);
    QCOMPARE(timeline.endS(), 60.0);
    RunUpdate end;
    end.status.timeS = 2.4;
    end.status.state = RunState::finished;
    timeline.apply(end);
    QCOMPARE(timeline.endS(), 3.0);
}

void TestTimeline::whatNeverEndedLastsUntilNow()
{
    const Scenario scenario = planned();
    Timeline timeline;
    timeline.setScenario(scenario);
    QVERIFY(!timeline.effectEndS(timeline.marks()[1]));  // The fault has no planned end.
    RunUpdate update = fake::updateAt(scenario, 10.0);
    fake::injectFault(update, at(10, FaultKind::crash, {0}));
    fake::injectFault(update, at(10, FaultKind::crash, {2}));
    timeline.apply(update);
    RunUpdate later = fake::updateAfter(update, scenario, 14.0);
    fake::injectFault(later, at(14, FaultKind::rejoin, {2}));
    timeline.apply(later);
    timeline.apply(fake::updateAfter(later, scenario, 18.0));
    timeline.showRecorded(
        {at(10, FaultKind::crash, {0}), at(10, FaultKind::crash, {2}), at(14, FaultKind::rejoin, {2})}, 18.0);
    QCOMPARE(timeline.effectEndS(timeline.marks()[0]), std::optional(18.0));
    QCOMPARE(timeline.effectEndS(timeline.marks()[1]), std::optional(14.0));
    QVERIFY(!timeline.effectEndS(timeline.marks()[2]));
}

void TestTimeline::aCrashedWorkerCannotBeSlowed()
{
    const Scenario scenario = planned();
    FaultControls strip;
    strip.setScenario(scenario);
    RunUpdate update = fake::updateAt(scenario, 10.0);
    strip.apply(update);
    const auto* slow = strip.findChild<QPushButton*>(QStringLiteral("slow"));
    QVERIFY(slow->isEnabled());
    update.status.workers[0].state = WorkerState::crashed;
    strip.apply(update);
    QVERIFY(!slow->isEnabled());
    QSignalSpy commands(&strip, &FaultControls::commandRequested);
    QSignalSpy hints(&strip, &FaultControls::hintRequested);
    strip.toggleSlowdown();  // as the menu does
    QVERIFY(commands.isEmpty());
    QVERIFY(hints.count() == 1);
    strip.setSelectedWorker(1);
    QVERIFY(slow->isEnabled());
}

void TestTimeline::aDoubleClickEdits()
{
    Timeline timeline;
    timeline.resize(1000, 52);
    timeline.show();
    timeline.setScenario(planned());
    QSignalSpy spy(&timeline, &Timeline::planEdited);
    QTest::mouseDClick(&timeline, Qt::LeftButton, {}, iconPointAt(timeline, 20));
    auto* editor = timeline.window()->findChild<FaultEditor*>();
    QVERIFY(editor != nullptr);
    QVERIFY(editor->isVisible());
    editor->findChild<QDoubleSpinBox*>(QStringLiteral("at"))->setValue(25.0);
    QTest::mouseClick(editor->findChild<QPushButton*>(QStringLiteral("apply")), Qt::LeftButton);
    QCOMPARE(spy.size(), 1);
    QCOMPARE(spy.takeFirst().at(0).value<std::vector<Fault>>()[0].atS, 25.0);
}

void TestTimeline::planLinksAndSlidersAreUndoneAtRest()
{
    Workspace testWorkspace;
    testWorkspace.document()->setScenario(small());
    RunEditor edits(&testWorkspace);
    QVERIFY(!edits.canUndo());
    QVERIFY(edits.setPlannedFaults({at(3, FaultKind::crash, {1})}, QStringLiteral("one")));
    QCOMPARE(testWorkspace.document()->scenario().faults.size(), std::size_t(1));
    QCOMPARE(edits.undoText(), QStringLiteral("one"));
    TopologySpec ring;
    ring.id = "ring";
    edits.setTopology(ring);
    QCOMPARE(testWorkspace.document()->scenario().topology.id, std::string("ring"));
    Fault loss = fake::faultOf(FaultKind::network);
    for (const double share : {0.1, 0.2, 0.3}) {
        loss.loss = share;
        edits.applyCommand(loss);
    }
    QCOMPARE(testWorkspace.document()->scenario().network.loss, 0.3);
    edits.undo();
    QCOMPARE(testWorkspace.document()->scenario().network.loss, 0.0);  // one drag of a slider is one step
    edits.undo();
    QCOMPARE(testWorkspace.document()->scenario().topology.id, std::string("complete"));
    QCOMPARE(testWorkspace.document()->scenario().faults.size(), std::size_t(1));
    edits.undo();
    QVERIFY(testWorkspace.document()->scenario().faults.empty());
    QVERIFY(!edits.canUndo());
    edits.redo();
    QCOMPARE(testWorkspace.document()->scenario().faults.size(), std::size_t(1));

    QSignalSpy hints(&edits, &RunEditor::hintRequested);
    QVERIFY(
        !edits.setPlannedFaults({at(3, FaultKind::crash, {77})}, QStringLiteral("nobody")));  // there is no such worker
    QCOMPARE(hints.size(), 1);
    QCOMPARE(testWorkspace.document()->scenario().faults.size(), std::size_t(1));
    edits.applyCommand(fake::faultOf(FaultKind::crash, {1}));  // No run is active.
    QCOMPARE(hints.size(), 2);

    Scenario other = small();
    other.workers.count = 3;
    testWorkspace.document()->setScenario(other);  // changed elsewhere: the history of the plan does not fit any more
    QVERIFY(!edits.canUndo());
    QVERIFY(!edits.canRedo());
}

void TestTimeline::commandsDuringARunCanBeUndone()
{
    Workspace testWorkspace;
    testWorkspace.document()->setScenario(small());
    RunEditor edits(&testWorkspace);
    QVERIFY(edits.setPlannedFaults({at(500, FaultKind::crash, {1})}, QStringLiteral("far away")));
    testWorkspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace.run()->phase() == RunSession::Phase::running, kPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!testWorkspace.run()->latest().status.workers.empty(), kPatienceMs);
    const auto stateOf = [&](int worker) {
        return testWorkspace.run()->latest().status.workers.at(std::size_t(worker)).state;
    };
    QVERIFY(!edits.canUndo());  // Earlier plan edits cannot be undone during a run.
    edits.applyCommand(fake::faultOf(FaultKind::crash, {2}));
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), WorkerState::crashed, kPatienceMs);
    Fault link = fake::faultOf(FaultKind::link);
    link.from = 0;
    link.to = 1;
    link.loss = 1.0;
    edits.applyCommands({link, fake::faultOf(FaultKind::crash, {3})});
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(3), WorkerState::crashed, kPatienceMs);
    edits.undo();
    QTRY_VERIFY_WITH_TIMEOUT(stateOf(3) == WorkerState::running && stateOf(2) == WorkerState::crashed, kPatienceMs);
    edits.undo();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), WorkerState::running, kPatienceMs);
    edits.redo();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), WorkerState::crashed, kPatienceMs);
    edits.restoreAll();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), WorkerState::running, kPatienceMs);
    QVERIFY(!edits.canRedo());
    testWorkspace.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(edits.undoText(), QStringLiteral("far away"));
}

void TestTimeline::recordedFaultsAreReplayedByAnotherProtocol()
{
    Workspace testWorkspace;
    Scenario scenario = small();
    scenario.clock = Clock::simulated;
    scenario.stop.seconds = 2.0;
    testWorkspace.document()->setScenario(*checkScenario(scenario));
    testWorkspace.run()->setPace(2.0);
    RunEditor edits(&testWorkspace);
    testWorkspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace.run()->phase() == RunSession::Phase::running, kPatienceMs);
    edits.applyCommand(fake::faultOf(FaultKind::crash, {2}));
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    const std::vector<Fault> happened = testWorkspace.run()->engineRun()->recordedScenario().faults;
    QCOMPARE(happened.size(), std::size_t(1));
    QVERIFY(edits.setPlannedFaults(happened, QStringLiteral("again")));
    Scenario other = testWorkspace.document()->scenario();
    other.protocol = {};
    other.protocol.id = "elastic-gossip";
    testWorkspace.document()->setScenario(*checkScenario(other));
    testWorkspace.run()->setPace(0.0);
    testWorkspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace.run()->phase() == RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(testWorkspace.run()->latest().status.workers.at(2).state, WorkerState::crashed);
    QCOMPARE(testWorkspace.run()->engineRun()->recordedScenario().faults.at(0).atS, happened[0].atS);
    QVERIFY(testWorkspace.run()->latest().status.workers.at(2).steps <
            testWorkspace.run()->latest().status.workers.at(1).steps);
}

void TestTimeline::thePaceIsOfferedOnTheSimulatedClockOnly()
{
    Workspace testWorkspace;
    RunBar bar(&testWorkspace);
    bar.resize(1280, 48);
    bar.show();
    testWorkspace.document()->setScenario(small());
    auto* pace = bar.findChild<ValueSlider*>(QStringLiteral("pace"));
    QVERIFY(!pace->isVisible());
    Scenario scenario = small();
    scenario.clock = Clock::simulated;
    testWorkspace.document()->setScenario(*checkScenario(scenario));
    QVERIFY(pace->isVisible());
    auto* slider = pace->findChild<QSlider*>();
    QVERIFY(!slider->accessibleName().isEmpty());
    QCOMPARE(testWorkspace.run()->pace(), 0.0);
    slider->setValue(slider->minimum());
    QTRY_COMPARE(testWorkspace.run()->pace(), 0.1);
    testWorkspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace.run()->phase() == RunSession::Phase::running, kPatienceMs);
    const double beforeS = testWorkspace.run()->latest().status.timeS;
    // Elapsed real time is under test: the pace limits the simulated time per real second.
    QTest::qWait(1000);
    const double passedS = testWorkspace.run()->latest().status.timeS - beforeS;
    QVERIFY2(passedS < 0.5, qPrintable(QString::number(passedS)));  // a tenth of real time
    slider->setValue(slider->maximum());
    QTRY_COMPARE(testWorkspace.run()->pace(), 0.0);
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace.run()->latest().status.timeS > beforeS + 5.0, kPatienceMs);
    testWorkspace.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace.run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

QTEST_MAIN(TestTimeline)

}  // namespace test_timeline

#include "test_timeline.moc"
