// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/faults.h"
#include "tests/support/random_fault.h"
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/window_rig.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/run_editor.h"

#include <QtTest>

namespace test_undo {

using namespace gossip;
using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;
constexpr double kPace = 20.0;
constexpr std::uint64_t kSeed = 11;
constexpr int kActs = 12;
constexpr double kActedS = 0.5;  // Simulated: ten steps; commands apply between steps.

/// Returns a scenario of eight workers that only average, on the simulated clock, until they are stopped.
Scenario endlessAveraging()
{
    const auto scenario = parseScenario(
        R"({"schema_version": 1, "workload": "averaging", "clock": "simulated", "workload_options": {"dimension": 4},
            "workers": {"count": 8, "step_ms": 50, "groups": {"A": [0, 1, 2, 3], "B": [4, 5, 6, 7]}},
            "recording": {"every_s": 1}, "stop": {"seconds": 1000000}})");
    return *scenario;
}

/// Returns all effective settings, for comparison.
std::vector<double> effectiveSettings(const ActiveFaults& faults)
{
    std::vector<double> all(faults.sides().begin(), faults.sides().end());
    for (int a = 0; a < test::kFaultWorkers; ++a) {
        const auto corruption = faults.corruption(a);
        all.insert(all.end(), {double(faults.isDown(a)), faults.slowFactor(a), corruption ? double(*corruption) : -1.0,
                               faults.probability(a)});
        for (int b = 0; b < test::kFaultWorkers; ++b) {
            const NetworkSpec link = faults.link(a, b);
            all.insert(all.end(), {link.latencyMs, link.jitterMs, link.bandwidthMbps, link.loss});
        }
    }
    return all;
}

}  // namespace

/// Tests undoing and redoing faults during a run.
class TestUndo : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_rig.close(); }
    void undoLeavesWhatWasBeforeAndRedoWhatWasAfter();
    void restoreAllLeavesTheScenarioAsItWasWritten();
    void undoingARedundantRejoinCrashesNoWorker();
    void restoringRightAfterAnUndoHealsWhatThatHadCut();
    void movesOfOneSliderAreOneStep();
    void restoringLinksEndsATimedFaultCompletely();
    void restoringIsOfferedWhileThereIsSomethingToRestore();

private:
    [[nodiscard]] RunEditor& edits() { return *m_rig.window->runPage().editor(); }
    [[nodiscard]] const RunStatus& now() { return m_rig.workspace().run()->latest().status; }
    std::vector<double> settledSettings();
    void actAtRandom(RandomStream& random);

    WindowRig m_rig;
};

void TestUndo::init()
{
    m_rig.open();
    m_rig.workspace().document()->setScenario(endlessAveraging());
    m_rig.workspace().run()->setPace(kPace);
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(now().timeS > 0.0, kPatienceMs);
}

/// Returns the effective settings once all posted commands have been applied.
std::vector<double> TestUndo::settledSettings()
{
    QSignalSpy updates(m_rig.workspace().run(), &RunSession::updated);
    updates.wait(kPatienceMs);  // The latest update may be stale.
    const double postedAtS = now().timeS;
    [&] { QTRY_VERIFY_WITH_TIMEOUT(now().timeS > postedAtS + kActedS, kPatienceMs); }();
    return effectiveSettings(*now().faults);
}

/// Injects a random fault by a key on the map, or as the sliders and menus do. Two workers always stay up, so that time
/// advances.
void TestUndo::actAtRandom(RandomStream& random)
{
    const auto randomWorker = [&random] { return int(random.below(test::kFaultWorkers - 2)); };
    const Qt::Key keys[] = {Qt::Key_K, Qt::Key_R, Qt::Key_L, Qt::Key_I, Qt::Key_D, Qt::Key_X, Qt::Key_H};
    const std::uint32_t key = random.below(std::uint32_t(std::size(keys)) + 5);
    if (key < std::size(keys)) {
        ClusterMap* map = m_rig.window->runPage().map();
        map->setSelectedNodes({randomWorker(), randomWorker()});
        return QTest::keyClick(map, keys[key]);
    }
    Fault fault = test::randomFault(random, true);
    fault.forS.reset();  // A timed fault would expire during the test.
    if (!fault.workers.empty()) {
        fault.workers = {randomWorker()};
    }
    edits().applyCommand(fault);
}

void TestUndo::undoLeavesWhatWasBeforeAndRedoWhatWasAfter()
{
    RandomStream random(kSeed, RandomPurpose::noise, 0);
    std::vector<double> before = settledSettings();
    for (int i = 0; i < kActs; ++i) {
        QSignalSpy steps(&edits(), &RunEditor::changed);
        actAtRandom(random);
        if (steps.isEmpty()) {
            continue;  // there was nothing to do
        }
        const std::vector<double> after = settledSettings();
        edits().undo();
        QCOMPARE(settledSettings(), before);
        edits().redo();
        QCOMPARE(settledSettings(), after);
        before = after;
    }
}

void TestUndo::restoreAllLeavesTheScenarioAsItWasWritten()
{
    RandomStream random(kSeed, RandomPurpose::noise, 1);
    const std::vector<double> faultFree = settledSettings();
    for (int round = 0; round < 4; ++round) {
        for (int i = 0; i < kActs / 2; ++i) {
            actAtRandom(random);
        }
        const std::vector<double> withFaults = settledSettings();
        m_rig.window->actions().restore->trigger();
        QCOMPARE(settledSettings(), faultFree);
        QVERIFY(now().faults->active().empty());
        QTRY_VERIFY_WITH_TIMEOUT(
            std::all_of(now().workers.begin(), now().workers.end(),
                        [](const WorkerStatus& worker) { return worker.state == WorkerState::running; }),
            kPatienceMs);
        m_rig.window->actions().undo->trigger();
        QCOMPARE(settledSettings(), withFaults);
    }
}

void TestUndo::undoingARedundantRejoinCrashesNoWorker()
{
    edits().applyCommand(fake::faultOf(FaultKind::rejoin, {3}));
    settledSettings();
    edits().undo();
    settledSettings();
    QVERIFY(!now().faults->isDown(3));
    QVERIFY(now().workers[3].state == WorkerState::running);
}

void TestUndo::restoringRightAfterAnUndoHealsWhatThatHadCut()
{
    edits().applyCommand(fake::partitionBetweenSites(m_rig.workspace().run()->scenario()));
    edits().applyCommand(fake::faultOf(FaultKind::heal));
    settledSettings();
    edits().undo();  // This restores the partition.
    edits().restoreAll();
    settledSettings();
    QVERIFY(!now().faults->isPartitioned());
    QVERIFY(now().islands.size() == 1);
}

void TestUndo::movesOfOneSliderAreOneStep()
{
    const std::vector<double> faultFree = settledSettings();
    Fault loss = fake::faultOf(FaultKind::network);
    for (const double share : {0.1, 0.2, 0.3}) {
        loss.loss = share;
        edits().applyCommand(loss);
    }
    settledSettings();
    QCOMPARE(now().network.loss, 0.3);
    edits().undo();
    QCOMPARE(settledSettings(), faultFree);
    QVERIFY(!edits().canUndo());
}

void TestUndo::restoringLinksEndsATimedFaultCompletely()
{
    const std::vector<double> faultFree = settledSettings();
    Fault dead = fake::faultOf(FaultKind::link, {2});
    dead.loss = 1.0;
    dead.forS = 1e5;
    edits().applyCommand(dead);
    const std::vector<double> withFaults = settledSettings();
    QVERIFY(withFaults != faultFree);
    QTest::keyClick(m_rig.window->runPage().map(), Qt::Key_H);
    QCOMPARE(settledSettings(), faultFree);
    QVERIFY(now().faults->active().empty());
    edits().undo();
    QCOMPARE(settledSettings(), withFaults);
}

void TestUndo::restoringIsOfferedWhileThereIsSomethingToRestore()
{
    const QAction* action = m_rig.window->actions().restore;
    const auto* button = m_rig.window->findChild<QPushButton*>(QStringLiteral("restore"));
    settledSettings();
    QVERIFY(!action->isEnabled());
    QVERIFY(!button->isEnabled());
    edits().applyCommand(fake::faultOf(FaultKind::crash, {3}));
    QVERIFY(action->isEnabled());
    QVERIFY(button->isEnabled());  // Enabled before the fault is applied.
    settledSettings();
    QVERIFY(action->isEnabled());
    QVERIFY(button->isEnabled());
    edits().restoreAll();
    settledSettings();
    QVERIFY(!action->isEnabled());
    QVERIFY(!button->isEnabled());
}

QTEST_MAIN(TestUndo)

}  // namespace test_undo

#include "test_undo.moc"
