// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/frozen_test_set.h"
#include "tests/datasets/support/user_files.h"
#include "tests/ui/support/waiting.h"
#include "ui/common/bundled_files.h"
#include "ui/session/workspace.h"

#include <QDir>
#include <QFile>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThread>

namespace test_workspace {

using gossip::ui::bundledPath;
using gossip::ui::RunSession;
using gossip::ui::waitForUpdates;
using gossip::ui::Workspace;

namespace {

constexpr int kWaitTimeoutMs = 20000;

/// Returns a scenario of four workers on the stripes dataset that ends after \p steps steps in total.
gossip::Scenario smallScenario(std::uint64_t steps)
{
    gossip::Scenario scenario;
    scenario.name = "small";
    scenario.dataset.id = "stripes";
    scenario.model.id = "softmax";
    scenario.workers.count = 4;
    scenario.training.batch = 16;
    scenario.protocol.parameters = {{"probability", 0.2}};
    scenario.recordingEveryS = 0.05;
    scenario.evaluation.everyS = 0.1;
    scenario.stop.steps = steps;
    return *gossip::checkScenario(scenario);
}

gossip::Scenario endlessScenario()
{
    gossip::Scenario scenario = smallScenario(0);
    scenario.stop.seconds = 600.0;
    scenario.workers.stepMs = 5.0;
    return scenario;
}

}  // namespace

/// Tests Workspace, which connects the scenario document with the run session.
class TestWorkspace : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void signalsArriveInOrderOnTheGuiThread();
    void readsTheSameDataOnce();
    void aRunOnUserImagesFreezesItsTestSet();
    void pauseHoldsTheWorkersAndStepMovesEveryOneOnce();
    void stopEndsTheRunWithEverythingWritten();
    void stopWhileLoadingReturnsToIdle();
    void aFailedStartIsReportedOnceAndLeavesTheWorkspaceUsable();
    void anUnreadableDatasetKeepsThePreviousRun();
    void commandsReachTheRunAndAreRecorded();
    void survivesItsDestructionAtAnyMomentOfARun();
    void scenariosAreOpenedSavedAndMarked();
    void editingAfterARunReturnsToIdle();

private:
    QTemporaryDir m_folder;
};

void TestWorkspace::initTestCase()
{
    QVERIFY(m_folder.isValid());
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("test"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath(QStringLiteral("settings")));
    QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
}

void TestWorkspace::signalsArriveInOrderOnTheGuiThread()
{
    Workspace workspace;
    workspace.document()->setScenario(smallScenario(400));
    QStringList signalOrder;
    bool allOnGuiThread = true;
    std::size_t rows = 0;
    double newest = 0.0;
    const auto recordSignal = [&](const char* what) {
        allOnGuiThread = allOnGuiThread && QThread::currentThread() == thread();
        if (signalOrder.isEmpty() || signalOrder.last() != QLatin1String(what)) {
            signalOrder << QLatin1String(what);
        }
    };
    connect(
        workspace.run(), &RunSession::loadProgress, this,
        [&] { allOnGuiThread = allOnGuiThread && QThread::currentThread() == thread(); }, Qt::DirectConnection);
    connect(
        workspace.run(), &RunSession::started, this, [&] { recordSignal("started"); }, Qt::DirectConnection);
    connect(
        workspace.run(), &RunSession::updated, this,
        [&](const gossip::RunUpdate& update) {
            recordSignal("updated");
            rows += update.delta.records.size();
            for (const gossip::Record& record : update.delta.records) {
                QVERIFY(record.metrics.timeS >= newest);
                newest = record.metrics.timeS;
            }
        },
        Qt::DirectConnection);
    connect(
        workspace.run(), &RunSession::ended, this,
        [&] {
            recordSignal("ended");
            QVERIFY(workspace.run()->summary() != nullptr);
        },
        Qt::DirectConnection);
    QSignalSpy failed(workspace.run(), &RunSession::failed);
    workspace.start();
    QCOMPARE(workspace.run()->phase(), RunSession::Phase::loading);
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QCOMPARE(signalOrder, QStringList({QStringLiteral("started"), QStringLiteral("updated"), QStringLiteral("ended")}));
    QVERIFY(allOnGuiThread);
    QVERIFY(rows >= 2);
    QVERIFY(workspace.run()->latest().status.steps >= 400);
    QVERIFY(failed.isEmpty());
    QCOMPARE(QString::fromStdString(workspace.run()->summary()->stoppedBy), QStringLiteral("steps"));
    QVERIFY(QFile::exists(workspace.run()->folder() + QStringLiteral("/summary.json")));
    QVERIFY(workspace.run()->folder().startsWith(m_folder.path()));
}

void TestWorkspace::readsTheSameDataOnce()
{
    Workspace workspace;
    workspace.document()->setScenario(smallScenario(20));
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    const gossip::DatasetPtr first = workspace.run()->dataset();
    QVERIFY(first != nullptr);
    const QString folder = workspace.run()->folder();
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QCOMPARE(workspace.run()->dataset().get(), first.get());
    QVERIFY(workspace.run()->folder() != folder);
    gossip::Scenario other = smallScenario(20);
    other.dataset.trainLimit = 200;
    workspace.document()->setScenario(other);
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QVERIFY(workspace.run()->dataset().get() != first.get());
    QCOMPARE(workspace.run()->dataset()->train.count(), std::size_t(200));
}

void TestWorkspace::aRunOnUserImagesFreezesItsTestSet()
{
    const QDir images(m_folder.filePath(QStringLiteral("pictures")));
    user_files::write(images, user_files::images("ng", 20, 1) + user_files::images("ok", 20, 2));
    gossip::Scenario scenario = smallScenario(20);
    scenario.dataset.path = images.path().toStdString();
    Workspace workspace;
    workspace.document()->setScenario(scenario);
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    const std::vector<std::string>& tested = workspace.run()->dataset()->test.names;
    QVERIFY(!tested.empty());
    QCOMPARE(gossip::datasets::loadFrozenTestSet(scenario.dataset).tested,
             std::unordered_set<std::string>(tested.begin(), tested.end()));
}

void TestWorkspace::pauseHoldsTheWorkersAndStepMovesEveryOneOnce()
{
    Workspace workspace;
    workspace.document()->setScenario(endlessScenario());
    workspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(workspace.run()->phase() == RunSession::Phase::running &&
                                 workspace.run()->latest().status.steps > 8,
                             kWaitTimeoutMs);
    workspace.run()->pause();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::paused, kWaitTimeoutMs);
    QVERIFY(waitForUpdates(workspace.run(), 1));
    const std::uint64_t held = workspace.run()->latest().status.steps;
    QVERIFY(waitForUpdates(workspace.run(), 5));
    QCOMPARE(workspace.run()->latest().status.steps, held);
    workspace.step();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->latest().status.steps, held + 4, kWaitTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::paused, kWaitTimeoutMs);
    workspace.run()->resume();
    QTRY_VERIFY_WITH_TIMEOUT(workspace.run()->latest().status.steps > held + 8, kWaitTimeoutMs);
    QCOMPARE(workspace.run()->phase(), RunSession::Phase::running);
}

void TestWorkspace::stopEndsTheRunWithEverythingWritten()
{
    Workspace workspace;
    workspace.document()->setScenario(endlessScenario());
    QSignalSpy ended(workspace.run(), &RunSession::ended);
    workspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(workspace.run()->phase() == RunSession::Phase::running &&
                                 workspace.run()->latest().status.steps > 8,
                             kWaitTimeoutMs);
    workspace.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QCOMPARE(ended.size(), 1);
    QCOMPARE(workspace.run()->summary()->outcome, gossip::RunState::stopped);
    QVERIFY(workspace.run()->summary()->evaluation.has_value());
    for (const char* file : {"scenario.json", "metrics.csv", "workers.csv", "events.csv", "summary.json"}) {
        QVERIFY2(QFile::exists(workspace.run()->folder() + QLatin1Char('/') + QLatin1String(file)), file);
    }
}

void TestWorkspace::stopWhileLoadingReturnsToIdle()
{
    Workspace workspace;
    workspace.document()->setScenario(endlessScenario());
    QSignalSpy started(workspace.run(), &RunSession::started);
    QSignalSpy failed(workspace.run(), &RunSession::failed);
    workspace.start();
    workspace.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::idle, kWaitTimeoutMs);
    QVERIFY(started.isEmpty());
    QVERIFY(failed.isEmpty());
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::running, kWaitTimeoutMs);
}

void TestWorkspace::aFailedStartIsReportedOnceAndLeavesTheWorkspaceUsable()
{
    Workspace workspace;
    gossip::Scenario scenario = smallScenario(20);
    scenario.dataset.id = "fashion-mnist";
    scenario.dataset.path = "/no/such/folder";
    workspace.document()->setScenario(scenario);
    QSignalSpy failed(workspace.run(), &RunSession::failed);
    QSignalSpy started(workspace.run(), &RunSession::started);
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(failed.size(), 1, kWaitTimeoutMs);
    QVERIFY2(failed.first().first().toString().contains(QStringLiteral("/no/such/folder")),
             qPrintable(failed.first().first().toString()));
    QCOMPARE(workspace.run()->phase(), RunSession::Phase::idle);
    QVERIFY(started.isEmpty());
    QVERIFY(workspace.run()->engineRun() == nullptr);
    workspace.document()->setScenario(smallScenario(20));
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QCOMPARE(failed.size(), 1);
}

void TestWorkspace::anUnreadableDatasetKeepsThePreviousRun()
{
    Workspace workspace;
    workspace.document()->setScenario(smallScenario(100));
    QSignalSpy ended(workspace.run(), &RunSession::ended);
    workspace.start();
    QVERIFY(ended.wait(kWaitTimeoutMs));
    const QString folder = workspace.run()->folder();
    gossip::Scenario unreadable = smallScenario(100);
    unreadable.name = "unreadable";
    unreadable.dataset.path = "/no/such/data";
    workspace.document()->setScenario(unreadable);
    QSignalSpy failed(workspace.run(), &RunSession::failed);
    workspace.start();
    QVERIFY(failed.wait(kWaitTimeoutMs));
    QCOMPARE(workspace.run()->scenario().name, std::string("small"));
    QVERIFY(workspace.run()->scenario().dataset.path.empty());  // Not confused with the other dataset.
    QCOMPARE(workspace.run()->folder(), folder);
}

void TestWorkspace::commandsReachTheRunAndAreRecorded()
{
    Workspace workspace;
    workspace.document()->setScenario(endlessScenario());
    std::vector<gossip::Event> events;
    connect(workspace.run(), &RunSession::updated, this, [&](const gossip::RunUpdate& update) {
        events.insert(events.end(), update.delta.events.begin(), update.delta.events.end());
    });
    workspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(workspace.run()->phase() == RunSession::Phase::running &&
                                 workspace.run()->latest().status.steps > 8,
                             kWaitTimeoutMs);
    gossip::Fault crash;
    crash.kind = gossip::FaultKind::crash;
    crash.workers = {2};
    workspace.run()->post(crash);
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->latest().status.workers.at(2).state, gossip::WorkerState::crashed,
                              kWaitTimeoutMs);
    const auto isCrash = [](const gossip::Event& event) {
        return event.fault && event.fault->kind == gossip::FaultKind::crash;
    };
    QTRY_COMPARE_WITH_TIMEOUT(std::count_if(events.begin(), events.end(), isCrash), 1, kWaitTimeoutMs);
    QString why;
    const QString replay = m_folder.filePath(QStringLiteral("replay.json"));
    QVERIFY2(workspace.run()->saveReplay(replay, &why), qPrintable(why));
    Workspace again;
    QVERIFY2(again.document()->open(replay, &why), qPrintable(why));
    QCOMPARE(again.document()->scenario().faults.size(), std::size_t(1));
    QCOMPARE(again.document()->scenario().faults.front().workers, std::vector<int>{2});
}

void TestWorkspace::survivesItsDestructionAtAnyMomentOfARun()
{
    for (int round = 0; round < 20; ++round) {
        Workspace workspace;
        workspace.document()->setScenario(endlessScenario());
        workspace.start();
        QTest::qWait(7 * round);  // Deliberately destroys it at a different moment each time, from loading to training.
    }
}

void TestWorkspace::scenariosAreOpenedSavedAndMarked()
{
    Workspace workspace;
    QString why;
    QVERIFY(!workspace.document()->open(QStringLiteral("/no/such/file.json"), &why));
    QVERIFY(why.contains(QStringLiteral("/no/such/file.json")));
    QVERIFY2(workspace.document()->open(bundledPath(QStringLiteral("scenarios/two-plants.json")), &why),
             qPrintable(why));
    QVERIFY(workspace.document()->path().isEmpty());
    QVERIFY(!workspace.document()->isModified());
    gossip::Scenario edited = workspace.document()->scenario();
    workspace.document()->setScenario(edited);
    QVERIFY(!workspace.document()->isModified());
    edited.training.batch = 48;
    workspace.document()->setScenario(edited);
    QVERIFY(workspace.document()->isModified());
    const QString path = m_folder.filePath(QStringLiteral("saved.json"));
    QVERIFY2(workspace.document()->save(path, &why), qPrintable(why));
    QVERIFY(!workspace.document()->isModified());
    Workspace other;
    QVERIFY2(other.document()->open(path, &why), qPrintable(why));
    QCOMPARE(other.document()->scenario().training.batch, 48);
    QCOMPARE(other.document()->path(), path);
    QVERIFY(!workspace.document()->save(QStringLiteral("/no/such/folder/x.json"), &why));
    QCOMPARE(workspace.document()->path(), path);
}

void TestWorkspace::editingAfterARunReturnsToIdle()
{
    Workspace workspace;
    workspace.document()->setScenario(smallScenario(20));
    workspace.start();
    QTRY_COMPARE_WITH_TIMEOUT(workspace.run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    workspace.document()->setScenario(smallScenario(40));
    QCOMPARE(workspace.run()->phase(), RunSession::Phase::idle);
    QVERIFY(workspace.run()->summary() != nullptr);
    QVERIFY(workspace.run()->engineRun() != nullptr);
}

QTEST_GUILESS_MAIN(TestWorkspace)

}  // namespace test_workspace

#include "test_workspace.moc"
