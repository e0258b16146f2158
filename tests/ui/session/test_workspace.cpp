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

using gossip::ui::bundledPath;
using gossip::ui::RunSession;
using gossip::ui::waitForUpdates;
using gossip::ui::Workspace;

namespace {

constexpr int kPatienceMs = 20000;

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
class TestLab : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void runsAndTellsEverythingInOrderOnTheWindowsThread();
    void readsTheSameDataOnce();
    void aRunOnOwnImagesFreezesItsTestSet();
    void pauseHoldsTheWorkersAndStepMovesEveryOneOnce();
    void stopEndsTheRunWithEverythingWritten();
    void stopWhileReadingDataGoesBackToRest();
    void aFailedStartIsOneSentenceAndLeavesTheLabUsable();
    void whatCannotBeReadLeavesTheLastRunItsName();
    void commandsReachTheRunAndAreRecorded();
    void survivesItsDestructionAtAnyMomentOfARun();
    void scenariosAreOpenedSavedAndMarked();
    void editingAfterARunBringsTheLabToRest();

private:
    QTemporaryDir m_folder;
};

void TestLab::initTestCase()
{
    QVERIFY(m_folder.isValid());
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("test"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath(QStringLiteral("settings")));
    QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
}

void TestLab::runsAndTellsEverythingInOrderOnTheWindowsThread()
{
    Workspace lab;
    lab.document()->setScenario(smallScenario(400));
    QStringList told;
    bool right = true;
    std::size_t rows = 0;
    double newest = 0.0;
    const auto hear = [&](const char* what) {
        right = right && QThread::currentThread() == thread();
        if (told.isEmpty() || told.last() != QLatin1String(what)) {
            told << QLatin1String(what);
        }
    };
    connect(
        lab.run(), &RunSession::loadProgress, this, [&] { right = right && QThread::currentThread() == thread(); },
        Qt::DirectConnection);
    connect(
        lab.run(), &RunSession::started, this, [&] { hear("started"); }, Qt::DirectConnection);
    connect(
        lab.run(), &RunSession::updated, this,
        [&](const gossip::RunUpdate& update) {
            hear("updated");
            rows += update.delta.records.size();
            for (const gossip::Record& record : update.delta.records) {
                QVERIFY(record.metrics.timeS >= newest);
                newest = record.metrics.timeS;
            }
        },
        Qt::DirectConnection);
    connect(
        lab.run(), &RunSession::ended, this,
        [&] {
            hear("ended");
            QVERIFY(lab.run()->summary() != nullptr);
        },
        Qt::DirectConnection);
    QSignalSpy failed(lab.run(), &RunSession::failed);
    lab.start();
    QCOMPARE(lab.run()->phase(), RunSession::Phase::loading);
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(told, QStringList({QStringLiteral("started"), QStringLiteral("updated"), QStringLiteral("ended")}));
    QVERIFY(right);
    QVERIFY(rows >= 2);
    QVERIFY(lab.run()->latest().status.steps >= 400);
    QVERIFY(failed.isEmpty());
    QCOMPARE(QString::fromStdString(lab.run()->summary()->stoppedBy), QStringLiteral("steps"));
    QVERIFY(QFile::exists(lab.run()->folder() + QStringLiteral("/summary.json")));
    QVERIFY(lab.run()->folder().startsWith(m_folder.path()));
}

void TestLab::readsTheSameDataOnce()
{
    Workspace lab;
    lab.document()->setScenario(smallScenario(20));
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    const gossip::DatasetPtr first = lab.run()->dataset();
    QVERIFY(first != nullptr);
    const QString folder = lab.run()->folder();
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(lab.run()->dataset().get(), first.get());
    QVERIFY(lab.run()->folder() != folder);
    gossip::Scenario other = smallScenario(20);
    other.dataset.trainLimit = 200;
    lab.document()->setScenario(other);
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QVERIFY(lab.run()->dataset().get() != first.get());
    QCOMPARE(lab.run()->dataset()->train.count(), std::size_t(200));
}

void TestLab::aRunOnOwnImagesFreezesItsTestSet()
{
    const QDir images(m_folder.filePath(QStringLiteral("pictures")));
    ownfiles::write(images, ownfiles::images("ng", 20, 1) + ownfiles::images("ok", 20, 2));
    gossip::Scenario scenario = smallScenario(20);
    scenario.dataset.path = images.path().toStdString();
    Workspace lab;
    lab.document()->setScenario(scenario);
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    const std::vector<std::string>& tested = lab.run()->dataset()->test.names;
    QVERIFY(!tested.empty());
    QCOMPARE(gossip::datasets::loadFrozenTestSet(scenario.dataset),
             std::unordered_set<std::string>(tested.begin(), tested.end()));
}

void TestLab::pauseHoldsTheWorkersAndStepMovesEveryOneOnce()
{
    Workspace lab;
    lab.document()->setScenario(endlessScenario());
    lab.start();
    QTRY_VERIFY_WITH_TIMEOUT(lab.run()->phase() == RunSession::Phase::running && lab.run()->latest().status.steps > 8,
                             kPatienceMs);
    lab.run()->pause();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::paused, kPatienceMs);
    QVERIFY(waitForUpdates(lab.run(), 1));
    const std::uint64_t held = lab.run()->latest().status.steps;
    QVERIFY(waitForUpdates(lab.run(), 5));
    QCOMPARE(lab.run()->latest().status.steps, held);
    lab.step();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->latest().status.steps, held + 4, kPatienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::paused, kPatienceMs);
    lab.run()->resume();
    QTRY_VERIFY_WITH_TIMEOUT(lab.run()->latest().status.steps > held + 8, kPatienceMs);
    QCOMPARE(lab.run()->phase(), RunSession::Phase::running);
}

void TestLab::stopEndsTheRunWithEverythingWritten()
{
    Workspace lab;
    lab.document()->setScenario(endlessScenario());
    QSignalSpy ended(lab.run(), &RunSession::ended);
    lab.start();
    QTRY_VERIFY_WITH_TIMEOUT(lab.run()->phase() == RunSession::Phase::running && lab.run()->latest().status.steps > 8,
                             kPatienceMs);
    lab.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(ended.size(), 1);
    QCOMPARE(lab.run()->summary()->outcome, gossip::RunState::stopped);
    QVERIFY(lab.run()->summary()->evaluation.has_value());
    for (const char* file : {"scenario.json", "metrics.csv", "workers.csv", "events.csv", "summary.json"}) {
        QVERIFY2(QFile::exists(lab.run()->folder() + QLatin1Char('/') + QLatin1String(file)), file);
    }
}

void TestLab::stopWhileReadingDataGoesBackToRest()
{
    Workspace lab;
    lab.document()->setScenario(endlessScenario());
    QSignalSpy started(lab.run(), &RunSession::started);
    QSignalSpy failed(lab.run(), &RunSession::failed);
    lab.start();
    lab.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::idle, kPatienceMs);
    QVERIFY(started.isEmpty());
    QVERIFY(failed.isEmpty());
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::running, kPatienceMs);
}

void TestLab::aFailedStartIsOneSentenceAndLeavesTheLabUsable()
{
    Workspace lab;
    gossip::Scenario scenario = smallScenario(20);
    scenario.dataset.id = "fashion-mnist";
    scenario.dataset.path = "/no/such/folder";
    lab.document()->setScenario(scenario);
    QSignalSpy failed(lab.run(), &RunSession::failed);
    QSignalSpy started(lab.run(), &RunSession::started);
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(failed.size(), 1, kPatienceMs);
    QVERIFY2(failed.first().first().toString().contains(QStringLiteral("/no/such/folder")),
             qPrintable(failed.first().first().toString()));
    QCOMPARE(lab.run()->phase(), RunSession::Phase::idle);
    QVERIFY(started.isEmpty());
    QVERIFY(lab.run()->engineRun() == nullptr);
    lab.document()->setScenario(smallScenario(20));
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(failed.size(), 1);
}

void TestLab::whatCannotBeReadLeavesTheLastRunItsName()
{
    Workspace lab;
    lab.document()->setScenario(smallScenario(100));
    QSignalSpy ended(lab.run(), &RunSession::ended);
    lab.start();
    QVERIFY(ended.wait(kPatienceMs));
    const QString folder = lab.run()->folder();
    gossip::Scenario unreadable = smallScenario(100);
    unreadable.name = "unreadable";
    unreadable.dataset.path = "/no/such/data";
    lab.document()->setScenario(unreadable);
    QSignalSpy failed(lab.run(), &RunSession::failed);
    lab.start();
    QVERIFY(failed.wait(kPatienceMs));
    QCOMPARE(lab.run()->scenario().name, std::string("small"));
    QVERIFY(lab.run()->scenario().dataset.path.empty());  // Not confused with the other dataset.
    QCOMPARE(lab.run()->folder(), folder);
}

void TestLab::commandsReachTheRunAndAreRecorded()
{
    Workspace lab;
    lab.document()->setScenario(endlessScenario());
    std::vector<gossip::Event> events;
    connect(lab.run(), &RunSession::updated, this, [&](const gossip::RunUpdate& update) {
        events.insert(events.end(), update.delta.events.begin(), update.delta.events.end());
    });
    lab.start();
    QTRY_VERIFY_WITH_TIMEOUT(lab.run()->phase() == RunSession::Phase::running && lab.run()->latest().status.steps > 8,
                             kPatienceMs);
    gossip::Fault crash;
    crash.kind = gossip::FaultKind::crash;
    crash.workers = {2};
    lab.run()->post(crash);
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->latest().status.workers.at(2).state, gossip::WorkerState::crashed,
                              kPatienceMs);
    const auto isCrash = [](const gossip::Event& event) {
        return event.fault && event.fault->kind == gossip::FaultKind::crash;
    };
    QTRY_COMPARE_WITH_TIMEOUT(std::count_if(events.begin(), events.end(), isCrash), 1, kPatienceMs);
    QString why;
    const QString replay = m_folder.filePath(QStringLiteral("replay.json"));
    QVERIFY2(lab.run()->saveReplay(replay, &why), qPrintable(why));
    Workspace again;
    QVERIFY2(again.document()->open(replay, &why), qPrintable(why));
    QCOMPARE(again.document()->scenario().faults.size(), std::size_t(1));
    QCOMPARE(again.document()->scenario().faults.front().workers, std::vector<int>{2});
}

void TestLab::survivesItsDestructionAtAnyMomentOfARun()
{
    for (int round = 0; round < 20; ++round) {
        Workspace lab;
        lab.document()->setScenario(endlessScenario());
        lab.start();
        QTest::qWait(7 * round);  // Deliberately destroys it at a different moment each time, from loading to training.
    }
}

void TestLab::scenariosAreOpenedSavedAndMarked()
{
    Workspace lab;
    QString why;
    QVERIFY(!lab.document()->open(QStringLiteral("/no/such/file.json"), &why));
    QVERIFY(why.contains(QStringLiteral("/no/such/file.json")));
    QVERIFY2(lab.document()->open(bundledPath(QStringLiteral("scenarios/two-plants.json")), &why), qPrintable(why));
    QVERIFY(lab.document()->path().isEmpty());
    QVERIFY(!lab.document()->isModified());
    gossip::Scenario edited = lab.document()->scenario();
    lab.document()->setScenario(edited);
    QVERIFY(!lab.document()->isModified());
    edited.training.batch = 48;
    lab.document()->setScenario(edited);
    QVERIFY(lab.document()->isModified());
    const QString path = m_folder.filePath(QStringLiteral("saved.json"));
    QVERIFY2(lab.document()->save(path, &why), qPrintable(why));
    QVERIFY(!lab.document()->isModified());
    Workspace other;
    QVERIFY2(other.document()->open(path, &why), qPrintable(why));
    QCOMPARE(other.document()->scenario().training.batch, 48);
    QCOMPARE(other.document()->path(), path);
    QVERIFY(!lab.document()->save(QStringLiteral("/no/such/folder/x.json"), &why));
    QCOMPARE(lab.document()->path(), path);
}

void TestLab::editingAfterARunBringsTheLabToRest()
{
    Workspace lab;
    lab.document()->setScenario(smallScenario(20));
    lab.start();
    QTRY_COMPARE_WITH_TIMEOUT(lab.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    lab.document()->setScenario(smallScenario(40));
    QCOMPARE(lab.run()->phase(), RunSession::Phase::idle);
    QVERIFY(lab.run()->summary() != nullptr);
    QVERIFY(lab.run()->engineRun() != nullptr);
}

QTEST_GUILESS_MAIN(TestLab)
#include "test_workspace.moc"
