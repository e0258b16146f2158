// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/language.h"
#include "ui/common/message_bar.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/metric_cards.h"
#include "ui/plot/time_axis.h"
#include "ui/run/details/detail_drawer.h"
#include "ui/run/details/event_log_model.h"
#include "ui/run/details/worker_table_model.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/map/worker_item.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/run/timeline/scrub_bar.h"
#include "ui/run/timeline/timeline.h"
#include "ui/session/run_recording.h"
#include "ui/session/run_replay.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QSlider>
#include <QTest>

#include <cmath>

namespace test_recorder {

using namespace gossip::ui;

namespace {

constexpr int kWaitTimeoutMs = 20000;

gossip::Scenario endlessSites()
{
    gossip::Scenario scenario = endlessScenario();
    scenario.evaluation.everyS = 0.1;
    scenario.stop.seconds = 60.0;
    return *gossip::checkScenario(scenario);
}

RunOverview overviewAt(double timeS)
{
    RunOverview overview;
    overview.timeS = timeS;
    return overview;
}

}  // namespace

/// Tests recording a run's history and browsing it in the window.
class TestRecorder : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }
    void aMomentHasWhatWasKnownThenAndNothingLater();
    void anEvaluationBelongsToItsInstantHoweverLateItIsKnown();
    void recordingsOfAnyLengthStayWithinTheirBounds();
    void pausedTimeIsOneMoment();
    void workersOnSeveralPcsAreNamedAfterThem();
    void lookingBackShowsThatMomentEverywhere();
    void theKeyEndAndTheSlidersEndGoBackToLive();
    void aCommandGivenWhileBrowsingHistoryAppliesLive();
    void afterTheEndTheRunCanBeLookedThrough();
    void undoingAPlanEditShowsTheRunsFaultsAgain();
    void aFinishedRunFolderIsShownWithoutRunningIt();
    void afterATimedFaultTheReplayedNetworkIsAsTheSliderHadSetIt();
    void longRunsAreReplayedInFewUpdatesWithNothingLeftOut();

private:
    void start();
    void verifySliderAlignsWithTimeline();
    [[nodiscard]] Workspace& currentWorkspace() { return m_rig.window->workspace(); }
    [[nodiscard]] RunPage& page() { return m_rig.window->runPage(); }
    template <class Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }

    WindowRig m_rig;
};

void TestRecorder::start()
{
    currentWorkspace().document()->setScenario(endlessSites());
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->phase() == RunSession::Phase::running &&
                                 currentWorkspace().run()->latest().status.timeS > 0.8,
                             kWaitTimeoutMs);
}

/// The slider's handle and the timeline show the same time at the same position.
void TestRecorder::verifySliderAlignsWithTimeline()
{
    page().setAdvanced(true);
    processPendingEvents();
    const auto* slider = find<QSlider>("scrub");
    const Timeline* timeline = page().strip()->timeline();
    const double endX = slider->x() + slider->width() - 9.0;  // The handle's half width is 9 px.
    const double nowX = timeline->xOf(page().history()->newestS());
    QVERIFY2(std::abs(endX - nowX) < 2.0, qPrintable(QStringLiteral("%1 %2").arg(endX).arg(nowX)));
}

void TestRecorder::aMomentHasWhatWasKnownThenAndNothingLater()
{
    const gossip::Scenario scenario = gossip::fake::twoSites();
    RunRecording recording;
    QVERIFY(recording.isEmpty());
    for (int i = 0; i <= 100; ++i) {
        auto update = gossip::fake::updateAt(scenario, 0.1 * i, i % 4 == 0);
        if (i == 50) {
            update.delta.events.push_back(gossip::fake::eventOf(5.0, gossip::fake::partitionBetweenSites(scenario)));
        }
        update.status.workers[3].state = i >= 60 ? gossip::WorkerState::crashed : gossip::WorkerState::running;
        recording.add(update, overviewAt(0.1 * i));
    }
    QCOMPARE(recording.newestS(), 10.0);
    const auto before = recording.at(4.95);
    QCOMPARE(before.update.status.timeS, 4.9);
    QCOMPARE(before.overview.timeS, 4.9);
    QVERIFY(before.update.delta.events.empty());
    QCOMPARE(before.update.status.workers[3].state, gossip::WorkerState::running);
    QCOMPARE(before.update.delta.records.size(), std::size_t(2));
    QCOMPARE(before.update.delta.records[0].metrics.timeS, 4.8);  // This is the latest evaluation.
    QVERIFY(before.update.delta.records[0].metrics.testAccuracy.has_value());
    QCOMPARE(before.update.delta.records[1].metrics.timeS, 4.9);
    const auto after = recording.at(7.0);
    QCOMPARE(after.update.delta.events.size(), std::size_t(1));
    QCOMPARE(after.update.status.workers[3].state, gossip::WorkerState::crashed);
    QCOMPARE(recording.at(-5.0).update.status.timeS, 0.0);
    QCOMPARE(recording.at(1e9).update.status.timeS, 10.0);
    recording.reset();
    QVERIFY(recording.isEmpty());
}

void TestRecorder::anEvaluationBelongsToItsInstantHoweverLateItIsKnown()
{
    const gossip::Scenario scenario = gossip::fake::twoSites();
    RunRecording recording;
    for (int i = 0; i <= 40; ++i) {
        auto update = gossip::fake::updateAt(scenario, 0.1 * i);
        update.delta.records[0].metrics.timeS = 0.1 * i - 0.5;  // The evaluation arrives 0.5 s late.
        update.delta.records[0].metrics.testAccuracy = 0.01 * i;
        if (i < 5) {
            update.delta.records.clear();
        }
        recording.add(update, overviewAt(0.1 * i));
    }
    const auto moment = recording.at(2.0);
    QCOMPARE(moment.update.status.timeS, 2.0);
    QCOMPARE(moment.update.delta.records.back().metrics.timeS, 2.0);
    QCOMPARE(moment.overview.accuracy, std::optional(0.25));
}

void TestRecorder::recordingsOfAnyLengthStayWithinTheirBounds()
{
    // With few workers the history is bounded by its length, with many by its memory.
    for (const auto& [workers, updates] : {std::pair(2, 30000), std::pair(10000, 60)}) {
        const gossip::Scenario scenario = gossip::fake::noGroups(workers);
        RunRecording recording;
        auto update = gossip::fake::updateAt(scenario, 0.0);
        for (int i = 0; i < updates; ++i) {
            update.status.timeS = i;
            update.delta.records[0].metrics.timeS = i;
            recording.add(update, overviewAt(i));
            QVERIFY(recording.momentCount() <= RunRecording::kMaxMoments);
            QVERIFY(recording.bytes() <= RunRecording::kMaxBytes || recording.momentCount() <= 2);
        }
        QCOMPARE(recording.newestS(), double(updates - 1));
        // The retained snapshots are evenly spaced, so every time has one nearby.
        double farthest = 0.0;
        for (int t = 0; t < updates; ++t) {
            farthest = std::max(farthest, t - recording.at(t).update.status.timeS);
        }
        QVERIFY2(farthest <= 4.0 * updates / double(recording.momentCount()), qPrintable(QString::number(farthest)));
    }
}

void TestRecorder::workersOnSeveralPcsAreNamedAfterThem()
{
    gossip::Scenario scenario = gossip::fake::noGroups(3);
    scenario.clock = gossip::Clock::distributed;
    scenario.nodes.hosts = {{"osaka", {0}}, {"kyoto", {1, 2}}};
    RunHistory history(currentWorkspace().run());
    history.reset(scenario);
    QCOMPARE(history.scenario().workers.names, (std::vector<std::string>{"osaka", "kyoto-1", "kyoto-2"}));
}

void TestRecorder::pausedTimeIsOneMoment()
{
    const gossip::Scenario scenario = gossip::fake::twoSites();
    RunRecording recording;
    auto update = gossip::fake::updateAt(scenario, 1.0);
    recording.add(update, overviewAt(1.0));
    for (int i = 0; i < 1000; ++i) {
        update.status.workers[0].steps = std::uint64_t(i);
        recording.add(update, overviewAt(1.0));
    }
    QCOMPARE(recording.momentCount(), std::size_t(1));
    QCOMPARE(recording.at(1.0).update.status.workers[0].steps, std::uint64_t(999));
}

void TestRecorder::lookingBackShowsThatMomentEverywhere()
{
    start();
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->latest().status.workers.at(2).steps > 5, kWaitTimeoutMs);
    const double thenS = currentWorkspace().run()->latest().status.timeS;
    page().editor()->applyCommand(gossip::fake::faultOf(gossip::FaultKind::crash, {2}));
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->latest().status.workers.at(2).state,
                              gossip::WorkerState::crashed, kWaitTimeoutMs);
    const double crashedS = currentWorkspace().run()->latest().status.timeS;
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->latest().status.timeS > crashedS + 0.5, kWaitTimeoutMs);
    auto* table = m_rig.window->findChild<WorkerTableModel*>();
    auto* log = m_rig.window->findChild<EventLogModel*>();
    auto* axis = m_rig.window->findChild<TimeAxis*>();
    const auto cardTexts = [this] {
        QStringList all;
        for (const MetricCard* card : m_rig.window->findChildren<MetricCard*>()) {
            for (const QLabel* label : card->findChildren<QLabel*>()) {
                all << label->text();
            }
        }
        return all.join(QLatin1Char('|'));
    };
    QTRY_COMPARE(table->row(2).state, gossip::WorkerState::crashed);
    const int events = log->rowCount();
    QVERIFY(events >= 2);

    page().history()->lookBack(thenS);
    QCOMPARE(page().history()->momentS(), std::optional(thenS));
    QCOMPARE(page().map()->workerItem(2).appearance().state, gossip::WorkerState::running);
    QCOMPARE(table->row(2).state, gossip::WorkerState::running);
    const std::uint64_t steps = currentWorkspace().run()->latest().status.workers[2].steps;
    QVERIFY2(table->row(2).steps > 0, qPrintable(QStringLiteral("%1 of %2").arg(table->row(2).steps).arg(steps)));
    QVERIFY2(table->row(2).steps <= steps, qPrintable(QStringLiteral("%1 of %2").arg(table->row(2).steps).arg(steps)));
    QVERIFY(log->rowCount() < events);
    QCOMPARE(axis->momentS(), std::optional(thenS));
    QVERIFY2(!cardTexts().contains(QStringLiteral("3 / 4")), qPrintable(cardTexts()));
    QVERIFY2(cardTexts().contains(QStringLiteral("4 / 4")), qPrintable(cardTexts()));
    QVERIFY(find<QLabel>("past")->isVisible());
    QVERIFY2(find<QLabel>("past")->text().startsWith(
                 QStringLiteral("Showing %1 s of ").arg(QLocale().toString(thenS, 'f', 1))),
             qPrintable(find<QLabel>("past")->text()));
    QVERIFY(!find<QPushButton>("crash")->isVisible());

    // The run continues while the displayed snapshot stays the same.
    const double wasS = currentWorkspace().run()->latest().status.timeS;
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->latest().status.timeS > wasS + 0.5, kWaitTimeoutMs);
    QCOMPARE(page().map()->workerItem(2).appearance().state, gossip::WorkerState::running);
    QCOMPARE(table->row(2).state, gossip::WorkerState::running);

    page().history()->backToLive();
    QVERIFY(!page().history()->momentS());
    QCOMPARE(page().map()->workerItem(2).appearance().state, gossip::WorkerState::crashed);
    QCOMPARE(table->row(2).state, gossip::WorkerState::crashed);
    QVERIFY(log->rowCount() >= events);
    QVERIFY(!axis->momentS());
    QVERIFY(find<QPushButton>("crash")->isVisible());
}

void TestRecorder::theKeyEndAndTheSlidersEndGoBackToLive()
{
    start();
    auto* slider = find<QSlider>("scrub");
    Actions& actions = m_rig.window->actions();
    QVERIFY(slider->isEnabled());
    QVERIFY(!actions.toLive->isEnabled());
    QCOMPARE(slider->value(), slider->maximum());
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->latest().status.timeS > 3.0,
                             kWaitTimeoutMs);  // The slider grows with time; wait until it is wide enough to click.
    QTest::mouseClick(slider, Qt::LeftButton, {}, QPoint(slider->width() / 2, slider->height() / 2));
    QVERIFY(page().history()->momentS().has_value());
    QVERIFY2(std::abs(*page().history()->momentS() - currentWorkspace().run()->latest().status.timeS / 2) <
                 0.3 * currentWorkspace().run()->latest().status.timeS,
             qPrintable(QString::number(*page().history()->momentS())));
    QVERIFY(actions.toLive->isEnabled());
    actions.toLive->trigger();
    QVERIFY(!page().history()->momentS());
    QCOMPARE(actions.toLive->shortcut(), QKeySequence(Qt::Key_End));
    slider->setFocus();
    QTest::keyClick(slider, Qt::Key_Left);
    QVERIFY(page().history()->momentS().has_value());
    QTest::keyClick(slider, Qt::Key_Home);
    QCOMPARE(page().history()->momentS(), std::optional(0.0));
    slider->setValue(slider->maximum());
    QVERIFY(!page().history()->momentS());
    actions.earlier->trigger();
    QVERIFY(page().history()->momentS().has_value());
    QTest::mouseClick(find<QPushButton>("toLive"), Qt::LeftButton);
    QVERIFY(!page().history()->momentS());
}

void TestRecorder::aCommandGivenWhileBrowsingHistoryAppliesLive()
{
    start();
    page().history()->lookBack(0.3);
    page().editor()->applyCommand(gossip::fake::faultOf(gossip::FaultKind::crash, {1}));
    QVERIFY(!page().history()->momentS());
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->latest().status.workers.at(1).state,
                              gossip::WorkerState::crashed, kWaitTimeoutMs);
}

void TestRecorder::afterTheEndTheRunCanBeLookedThrough()
{
    start();
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    page().history()->lookBack(0.2);
    QCOMPARE(page().history()->momentS(), std::optional(0.2));
    const QString over = find<QPushButton>("toLive")->text();
    QVERIFY2(over.contains(QStringLiteral("end")), qPrintable(over));
    page().history()->backToLive();
    // Opening another scenario clears the history.
    currentWorkspace().document()->setScenario(gossip::fake::noGroups(3));
    QVERIFY(page().history()->isEmpty());
    QVERIFY(!find<QSlider>("scrub")->isEnabled());
}

void TestRecorder::undoingAPlanEditShowsTheRunsFaultsAgain()
{
    start();
    page().strip()->toggleCrash();
    QTRY_VERIFY_WITH_TIMEOUT(
        currentWorkspace().run()->latest().status.workers.at(std::size_t(page().map()->selectedWorker())).state ==
            gossip::WorkerState::crashed,
        kWaitTimeoutMs);
    currentWorkspace().run()->stop();
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->phase() == RunSession::Phase::ended, kWaitTimeoutMs);
    const auto marks = [this] { return page().strip()->timeline()->marks(); };
    QCOMPARE(marks().size(), std::size_t(1));
    QVERIFY(marks()[0].past);
    verifySliderAlignsWithTimeline();

    gossip::Fault later = marks()[0].fault;
    later.atS = 90.0;  // This is beyond the timeline's end.
    QVERIFY(page().editor()->setPlannedFaults({later}, QStringLiteral("moved")));
    QVERIFY(!marks()[0].past);
    verifySliderAlignsWithTimeline();
    // The run's history can still be browsed, and the run is shown as ended.
    const double end = currentWorkspace().run()->latest().status.timeS;
    page().history()->lookBack(0.3);
    QVERIFY2(find<QLabel>("past")->text().contains(QLocale().toString(0.3, 'f', 1)),
             qPrintable(find<QLabel>("past")->text()));
    QVERIFY2(!find<QLabel>("past")->text().contains(QLocale().toString(0.0, 'f', 1) + QStringLiteral(" s")),
             qPrintable(find<QLabel>("past")->text()));
    QVERIFY(find<QPushButton>("toLive")->text().contains(QStringLiteral("Go to end")));

    m_rig.window->actions().undo->trigger();
    QCOMPARE(marks().size(), std::size_t(1));
    QVERIFY(marks()[0].past);
    QVERIFY(marks()[0].fault.atS < end);
}

void TestRecorder::aFinishedRunFolderIsShownWithoutRunningIt()
{
    start();
    page().editor()->applyCommand(gossip::fake::faultOf(gossip::FaultKind::crash, {2}));
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->latest().status.workers.at(2).state,
                              gossip::WorkerState::crashed, kWaitTimeoutMs);
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    const QString folder = currentWorkspace().run()->folder();
    const double endS = currentWorkspace().run()->summary()->final.metrics.timeS;
    const auto steps = currentWorkspace().run()->summary()->final.metrics.steps;
    const double accuracy = currentWorkspace().run()->summary()->evaluation->accuracy;
    const auto confusion = currentWorkspace().run()->summary()->evaluation->confusion;
    const auto faultMarks = [this] {
        std::vector<std::pair<gossip::FaultKind, bool>> all;
        for (const Timeline::Mark& mark : page().strip()->timeline()->marks()) {
            all.emplace_back(mark.fault.kind, mark.past);
        }
        return all;
    };
    const auto faultMarksBefore = faultMarks();
    QCOMPARE(faultMarksBefore.size(), std::size_t(1));

    cleanup();
    init();
    m_rig.window->openAtStart(folder);
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QVERIFY(currentWorkspace().run()->engineRun() == nullptr);
    QVERIFY(currentWorkspace().run()->hasRun());
    QVERIFY(!m_rig.window->messageBar().isVisible());
    QCOMPARE(faultMarks(), faultMarksBefore);
    QCOMPARE(page().strip()->timeline()->effectEndS(page().strip()->timeline()->marks()[0]), std::optional(endS));
    verifySliderAlignsWithTimeline();
    QCOMPARE(currentWorkspace().run()->latest().status.timeS, endS);
    QCOMPARE(currentWorkspace().run()->latest().status.steps, steps);
    QVERIFY(currentWorkspace().run()->summary() != nullptr);
    QVERIFY(currentWorkspace().run()->summary()->evaluation.has_value());
    QCOMPARE(currentWorkspace().run()->summary()->evaluation->accuracy, accuracy);
    QCOMPARE(currentWorkspace().run()->summary()->evaluation->confusion, confusion);
    QCOMPARE(page().map()->workerItem(2).appearance().state, gossip::WorkerState::crashed);
    QVERIFY(!page().history()->isEmpty());
    page().history()->lookBack(0.2);
    QCOMPARE(page().map()->workerItem(2).appearance().state, gossip::WorkerState::running);
    // Its scenario can be run again.
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(currentWorkspace().run()->engineRun() != nullptr &&
                                 currentWorkspace().run()->latest().status.steps > 0,
                             kWaitTimeoutMs);
}

void TestRecorder::afterATimedFaultTheReplayedNetworkIsAsTheSliderHadSetIt()
{
    gossip::RunFiles files;
    files.scenario = gossip::fake::twoSites();
    for (int i = 0; i <= 6; ++i) {
        files.records.push_back(gossip::fake::updateAt(files.scenario, i).delta.records.front());
    }
    gossip::Fault slider = gossip::fake::faultOf(gossip::FaultKind::network);
    slider.latencyMs = 100.0;
    gossip::Fault timed = gossip::fake::faultOf(gossip::FaultKind::network);
    timed.loss = 0.5;
    timed.forS = 2.0;
    files.events = {gossip::fake::eventOf(0.5, slider), gossip::fake::eventOf(2.5, timed),
                    gossip::fake::eventOf(4.5, gossip::fake::faultOf(gossip::FaultKind::network))};
    files.events.back().phase = gossip::Event::Phase::ends;
    files.events.back().id = 2;
    RunReplay replay(files, gossip::RunState::finished);
    gossip::RunUpdate update;
    std::vector<std::pair<double, double>> seen;
    while (replay.next(update)) {
        seen.emplace_back(update.status.network.latencyMs, update.status.network.loss);
    }
    const std::vector<std::pair<double, double>> expected = {{0, 0},     {100, 0}, {100, 0}, {100, 0.5},
                                                             {100, 0.5}, {100, 0}, {100, 0}};
    QCOMPARE(seen, expected);
}

void TestRecorder::longRunsAreReplayedInFewUpdatesWithNothingLeftOut()
{
    gossip::RunFiles files;
    files.scenario = gossip::fake::twoSites();
    constexpr int kRecords = 9999;
    for (int i = 0; i < kRecords; ++i) {
        files.records.push_back(gossip::fake::updateAt(files.scenario, i).delta.records.front());
        if (i % 100 == 0) {
            files.events.push_back(
                {i + 0.5, gossip::EventKind::fault, "3", {}, gossip::fake::faultOf(gossip::FaultKind::slow, {3}, 4.0)});
        }
    }
    files.events.push_back({1e6, gossip::EventKind::stopped, "run", {}, {}});
    const std::size_t events = files.events.size();
    RunReplay replay(files, gossip::RunState::stopped);
    gossip::RunUpdate update;
    std::size_t updates = 0;
    std::size_t replayedEvents = 0;
    double nextS = 0.0;
    while (replay.next(update)) {
        ++updates;
        for (const gossip::Record& record : update.delta.records) {
            QCOMPARE(record.metrics.timeS, nextS++);
        }
        for (const gossip::Event& event : update.delta.events) {
            QVERIFY(event.timeS <= update.status.timeS || event.timeS == 1e6);
        }
        replayedEvents += update.delta.events.size();
        QCOMPARE(update.status.timeS, nextS - 1);
    }
    QCOMPARE(nextS, double(kRecords));
    QCOMPARE(replayedEvents, events);
    QVERIFY(updates <= RunReplay::kMaxUpdates + 1);
    QCOMPARE(update.status.state, gossip::RunState::stopped);
}

QTEST_MAIN(TestRecorder)

}  // namespace test_recorder

#include "test_recorder.moc"
