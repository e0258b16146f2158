// SPDX-License-Identifier: GPL-3.0-or-later
// Tests closing the window, or opening another document, while a run is in progress.
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/common/message_bar.h"
#include "ui/documents/scenario_files.h"
#include "ui/results/export_panel.h"

#include <QDoubleSpinBox>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QTimer>

namespace test_quitting {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;
constexpr int kDialogPollMs = 200;

}  // namespace

class TestQuitting : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }
    void aRunContinuesIfQuittingIsCancelled();
    void aRunThatMayEndIsWrittenBeforeTheWindowGoes();
    void unsavedEditsAreAskedAboutEvenWhileARunGoesOn();
    void nothingIsAskedWhereNothingIsLost();
    void aModelThatIsBeingWrittenIsFinishedUnasked();
    void anotherScenarioIsOpenedOnceTheRunMayEnd();
    void theEndOfTheSessionSavesUnasked();

private:
    [[nodiscard]] Workspace& workspace() { return m_rig.workspace(); }
    void startRun();
    void answer(const QStringList& buttons);
    void closeAnswering(const QStringList& buttons);

    WindowRig m_rig;
    QStringList m_asked;  ///< The texts of the questions.
};

void TestQuitting::startRun()
{
    workspace().document()->setScenario(endlessScenario());
    QTemporaryDir folder;
    QString why;
    QVERIFY(workspace().document()->save(folder.filePath(QStringLiteral("own.json")), &why));
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(workspace().run()->phase() == RunSession::Phase::running &&
                                 workspace().run()->latest().status.steps > 8,
                             kPatienceMs);
}

/// Presses these buttons in the next message boxes, one in each.
void TestQuitting::answer(const QStringList& buttons)
{
    if (buttons.isEmpty()) {
        return;
    }
    QTimer::singleShot(kDialogPollMs, this, [this, buttons] {
        auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        if (box == nullptr) {
            return answer(buttons);  // No box is open yet.
        }
        m_asked << box->text();
        answer(buttons.mid(1));
        for (QAbstractButton* button : box->buttons()) {
            if (button->text() == buttons.first()) {
                return button->click();
            }
        }
        box->reject();
        QFAIL(qPrintable(buttons.first()));
    });
}

void TestQuitting::closeAnswering(const QStringList& buttons)
{
    m_asked.clear();
    answer(buttons);
    m_rig.window->actions().quit->trigger();
    QCOMPARE(m_asked.size(), buttons.size());
}

void TestQuitting::aRunContinuesIfQuittingIsCancelled()
{
    startRun();
    closeAnswering({QStringLiteral("Keep running")});
    QVERIFY(waitForUpdates(workspace().run(), 2));  // They would show a stop request.
    QVERIFY(m_rig.window->isVisible());
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::running);
}

void TestQuitting::aRunThatMayEndIsWrittenBeforeTheWindowGoes()
{
    startRun();
    m_rig.window->actions().pause->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::paused, kPatienceMs);
    const QString folder = workspace().run()->folder();
    closeAnswering({QStringLiteral("Stop and quit")});
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::ended);
    QVERIFY(QFile::exists(folder + QStringLiteral("/summary.json")));
}

void TestQuitting::unsavedEditsAreAskedAboutEvenWhileARunGoesOn()
{
    startRun();
    gossip::Scenario edited = workspace().document()->scenario();
    edited.seed = 99;
    workspace().document()->setScenario(edited);
    closeAnswering({QStringLiteral("Stop and quit"), QStringLiteral("Cancel")});
    QVERIFY(m_rig.window->isVisible());
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::running);
    closeAnswering({QStringLiteral("Stop and quit"), QStringLiteral("Don't save")});
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
}

void TestQuitting::nothingIsAskedWhereNothingIsLost()
{
    closeAnswering({});
    QVERIFY(!m_rig.window->isVisible());
    m_rig.open();
    startRun();
    workspace().run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    closeAnswering({});
    QVERIFY(!m_rig.window->isVisible());
}

void TestQuitting::aModelThatIsBeingWrittenIsFinishedUnasked()
{
    startRun();
    workspace().run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("model.onnx"));
    m_rig.window->findChild<ExportPanel*>()->exportModel(file);
    closeAnswering({});
    m_rig.close();
    QVERIFY(QFileInfo(file).size() > 0);
}

void TestQuitting::anotherScenarioIsOpenedOnceTheRunMayEnd()
{
    startRun();
    const auto open = [this](const QString& button) {
        answer({button});
        m_rig.window->findChild<ScenarioFiles*>()->openPath(bundledPath(QStringLiteral("scenarios/averaging.json")));
    };
    open(QStringLiteral("Keep running"));
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::running);
    open(QStringLiteral("Stop and open"));
    QTRY_COMPARE_WITH_TIMEOUT(workspace().document()->scenario().name, std::string("averaging"), kPatienceMs);
    QVERIFY(!workspace().run()->isActive());
    QCOMPARE(workspace().run()->summary()->stoppedBy, std::string("user"));
}

void TestQuitting::theEndOfTheSessionSavesUnasked()
{
    startRun();
    gossip::Scenario edited = workspace().document()->scenario();
    edited.seed = 99;
    workspace().document()->setScenario(edited);
    const QString folder = workspace().run()->folder();
    m_rig.window->quitWithoutPrompt();
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QVERIFY(QApplication::activeModalWidget() == nullptr);
    QVERIFY(QFile::exists(folder + QStringLiteral("/summary.json")));
    m_rig.window.reset();
    MainWindow next(m_rig.language());
    next.openAtStart({});
    next.show();
    QVERIFY2(next.messageBar().message().contains(QStringLiteral("had unsaved changes")),
             qPrintable(next.messageBar().message()));
}

QTEST_MAIN(TestQuitting)

}  // namespace test_quitting

#include "test_quitting.moc"
