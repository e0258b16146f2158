// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the window explains a failed run and offers a button for each remedy.
#include "tests/ui/support/window_rig.h"
#include "ui/common/message_bar.h"
#include "ui/common/runs_folder.h"
#include "ui/import/import_page.h"
#include "ui/results/failure_panel.h"
#include "ui/run/run_page.h"

#include <gossip/scenario/parser.h>

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QTabWidget>

namespace test_failed_runs {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;

/// Diverges within its first steps.
gossip::Scenario tooFast()
{
    return *gossip::parseScenario(R"({"schema_version": 1, "name": "too-fast", "dataset": {"id": "stripes"},
        "model": {"id": "mlp"}, "workers": {"count": 4}, "clock": "simulated", "stop": {"epochs": 5},
        "training": {"clip_norm": 0, "learning_rate": 100, "momentum": 0.9}})");
}

/// Finishes without having moved.
gossip::Scenario tooSlow()
{
    return *gossip::parseScenario(gossip::toJson(tooFast()), {"training.learning_rate=1e-9", "stop={\"steps\": 8}"});
}

}  // namespace

class TestFailedRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_rig.close(); }
    void aDivergedRunOffersASmallerRateAsOneUndoStep();
    void theReopenedFolderShowsTheSameFailure();
    void aModelThatHasNotLearnedGetsAWarningWithRemedies();
    void aWarningDoesNotLeaveThePreparePage();
    void missingDataLeadToWhereTheyAreFound();
    void aFailureDoesNotLeaveThePreparePage();
    void diagnosticsAreCopiedWithoutPaths();

private:
    [[nodiscard]] Workspace& workspace() { return m_rig.workspace(); }
    [[nodiscard]] FailurePanel* panel() { return m_rig.window->findChild<FailurePanel*>(); }
    /// Returns the visible texts.
    [[nodiscard]] QString texts()
    {
        QString all;
        for (const QLabel* label : panel()->findChildren<QLabel*>()) {
            all += label->isVisible() ? label->text() + QLatin1Char('\n') : QString();
        }
        return all;
    }
    [[nodiscard]] QList<QPushButton*> remedies()
    {
        QList<QPushButton*> buttons = panel()->findChildren<QPushButton*>();
        buttons.removeIf([](const QPushButton* button) { return !button->isVisible(); });
        return buttons;
    }
    [[nodiscard]] bool fails()
    {
        workspace().start();
        return QTest::qWaitFor([this] { return !workspace().run()->isActive() && workspace().run()->failure(); },
                               kPatienceMs);
    }

    WindowRig m_rig;
};

void TestFailedRuns::init()
{
    m_rig.open();
    workspace().document()->setScenario(tooFast());
    QVERIFY(!panel()->isVisible());
}

void TestFailedRuns::aDivergedRunOffersASmallerRateAsOneUndoStep()
{
    QVERIFY(fails());
    QCOMPARE(m_rig.window->page(), Page::results);
    QVERIFY2(texts().contains(QStringLiteral("at a learning rate of 100")), qPrintable(texts()));
    QVERIFY(texts().contains(QDir::toNativeSeparators(workspace().run()->folder())));
    QVERIFY(!m_rig.window->messageBar().isVisible());
    // The inspection results are hidden, because they would claim that a diverged model missed no defect.
    QVERIFY(!m_rig.window->findChild<QTabWidget*>(QStringLiteral("resultTabs"))->isVisible());
    QCOMPARE(remedies().size(), 3);
    QCOMPARE(remedies().first()->text(), QStringLiteral("Try a tenth of the learning rate"));

    QSignalSpy started(workspace().run(), &RunSession::started);
    remedies().first()->click();
    QVERIFY(started.wait(kPatienceMs));
    QCOMPARE(workspace().run()->scenario().training.learningRate, 10.0);
    QCOMPARE(workspace().document()->scenario().training.learningRate, 10.0);
    QCOMPARE(workspace().document()->history()->count(), 1);
    QVERIFY(!panel()->isVisibleTo(panel()->parentWidget()));
    workspace().document()->history()->undo();
    QCOMPARE(gossip::toJson(workspace().document()->scenario()), gossip::toJson(tooFast()));
}

void TestFailedRuns::theReopenedFolderShowsTheSameFailure()
{
    QVERIFY(fails());
    const QString originalTexts = texts();
    const QString folder = workspace().run()->folder();
    workspace().document()->setScenario(endlessScenario());
    QVERIFY(!panel()->isVisible());  // A remedy applies to one failure only.
    m_rig.window->setPage(Page::run);
    m_rig.window->openAtStart(folder);
    QTRY_VERIFY_WITH_TIMEOUT(panel()->isVisible(), kPatienceMs);
    QCOMPARE(texts(), originalTexts);
    QCOMPARE(remedies().size(), 3);
}

void TestFailedRuns::aModelThatHasNotLearnedGetsAWarningWithRemedies()
{
    workspace().document()->setScenario(tooSlow());
    QVERIFY(fails());
    QCOMPARE(m_rig.window->page(), Page::results);
    const QString originalTexts = texts();
    QVERIFY2(originalTexts.contains(QStringLiteral("The model has not learned: ")), qPrintable(originalTexts));
    QVERIFY(m_rig.window->findChild<QTabWidget*>(QStringLiteral("resultTabs"))->isVisible());
    QVERIFY(m_rig.window->runPage().statusText().contains(QStringLiteral("has not learned")));

    const QString folder = workspace().run()->folder();
    workspace().document()->setScenario(endlessScenario());
    QVERIFY(!panel()->isVisible());
    m_rig.window->openAtStart(folder);
    QTRY_VERIFY_WITH_TIMEOUT(panel()->isVisible(), kPatienceMs);
    QCOMPARE(texts(), originalTexts);

    QSignalSpy started(workspace().run(), &RunSession::started);
    QCOMPARE(remedies().at(1)->text(), QStringLiteral("Train three times as long"));
    remedies().at(1)->click();
    QVERIFY(started.wait(kPatienceMs));
    QCOMPARE(workspace().run()->scenario().stop.steps, 24U);
    workspace().document()->history()->undo();
    QCOMPARE(workspace().document()->scenario().stop.steps, 8U);
}

void TestFailedRuns::aWarningDoesNotLeaveThePreparePage()
{
    workspace().document()->setScenario(tooSlow());
    workspace().start();
    m_rig.window->setPage(Page::prepare);
    QTRY_VERIFY_WITH_TIMEOUT(workspace().run()->failure(), kPatienceMs);
    QCOMPARE(m_rig.window->page(), Page::prepare);
    QVERIFY(m_rig.window->messageBar().isVisible());
    QVERIFY(m_rig.window->messageBar().message().contains(QStringLiteral("has not learned")));
}

void TestFailedRuns::missingDataLeadToWhereTheyAreFound()
{
    gossip::Scenario scenario = tooFast();
    scenario.dataset.path = "/no/such/pictures";
    workspace().document()->setScenario(scenario);
    QVERIFY(fails());
    QVERIFY2(texts().contains(QStringLiteral("/no/such/pictures")), qPrintable(texts()));
    QCOMPARE(remedies().size(), 1);
    remedies().first()->click();
    QCOMPARE(m_rig.window->page(), Page::prepare);
    QVERIFY(m_rig.window->findChild<ImportPage*>()->isVisible());
}

void TestFailedRuns::aFailureDoesNotLeaveThePreparePage()
{
    QSignalSpy started(workspace().run(), &RunSession::started);
    workspace().start();
    QVERIFY(started.wait(kPatienceMs));
    m_rig.window->setPage(Page::prepare);
    QTRY_VERIFY_WITH_TIMEOUT(workspace().run()->failure(), kPatienceMs);
    QCOMPARE(m_rig.window->page(), Page::prepare);
    QTRY_VERIFY(m_rig.window->messageBar().message().contains(QStringLiteral("diverged")));
}

void TestFailedRuns::diagnosticsAreCopiedWithoutPaths()
{
    QVERIFY(fails());
    m_rig.window->actions().diagnostics->trigger();
    const QString copied = QGuiApplication::clipboard()->text();
    for (const char* part : {"oneDNN", "Qt ", "run.ended", "\"name\":\"too-fast\""}) {
        QVERIFY2(copied.contains(QLatin1String(part)), qPrintable(copied));
    }
    QVERIFY2(!copied.contains(QFileInfo(runsFolder()).path()), qPrintable(copied));
    QVERIFY(m_rig.window->messageBar().message().startsWith(QStringLiteral("Copied")));
}

QTEST_MAIN(TestFailedRuns)

}  // namespace test_failed_runs

#include "test_failed_runs.moc"
