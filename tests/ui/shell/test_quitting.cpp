// SPDX-License-Identifier: GPL-3.0-or-later
// Tests closing the window, or opening another document, while a run or a race is in progress.
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/common/message_bar.h"
#include "ui/compare/race_page.h"
#include "ui/documents/scenario_files.h"
#include "ui/results/export_panel.h"

#include <QDoubleSpinBox>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QTimer>

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;
constexpr int kSoonMs = 200;

}  // namespace

class TestLeaving : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }
    void aRunIsAskedAboutAndGoesOnIfThePersonStays();
    void aRunThatMayEndIsWrittenBeforeTheWindowGoes();
    void unsavedEditsAreAskedAboutEvenWhileARunGoesOn();
    void aRaceIsAskedAbout();
    void nothingIsAskedWhereNothingIsLost();
    void aModelThatIsBeingWrittenIsFinishedUnasked();
    void anotherScenarioIsOpenedOnceTheRunMayEnd();
    void theEndOfTheSessionSavesUnasked();

private:
    [[nodiscard]] Workspace& lab() { return m_rig.lab(); }
    void startRun();
    void answer(const QStringList& buttons);
    void closeAnswering(const QStringList& buttons);

    WindowRig m_rig;
    QStringList m_asked;  ///< The texts of the questions.
};

void TestLeaving::startRun()
{
    lab().document()->setScenario(endlessScenario());
    QTemporaryDir folder;
    QString why;
    QVERIFY(lab().document()->save(folder.filePath(QStringLiteral("own.json")), &why));
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(
        lab().run()->phase() == RunSession::Phase::running && lab().run()->latest().status.steps > 8, kPatienceMs);
}

/// Presses these buttons in the next message boxes, one in each.
void TestLeaving::answer(const QStringList& buttons)
{
    if (buttons.isEmpty()) {
        return;
    }
    QTimer::singleShot(kSoonMs, this, [this, buttons] {
        auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        if (box == nullptr) {
            return answer(buttons);  // not yet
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

void TestLeaving::closeAnswering(const QStringList& buttons)
{
    m_asked.clear();
    answer(buttons);
    m_rig.window->actions().quit->trigger();
    QCOMPARE(m_asked.size(), buttons.size());
}

void TestLeaving::aRunIsAskedAboutAndGoesOnIfThePersonStays()
{
    startRun();
    closeAnswering({QStringLiteral("Keep running")});
    QVERIFY(waitForUpdates(lab().run(), 2));  // They would show a stop request.
    QVERIFY(m_rig.window->isVisible());
    QCOMPARE(lab().run()->phase(), RunSession::Phase::running);
}

void TestLeaving::aRunThatMayEndIsWrittenBeforeTheWindowGoes()
{
    startRun();
    m_rig.window->actions().pause->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(lab().run()->phase(), RunSession::Phase::paused, kPatienceMs);
    const QString folder = lab().run()->folder();
    closeAnswering({QStringLiteral("End it and close")});
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QCOMPARE(lab().run()->phase(), RunSession::Phase::ended);
    QVERIFY(QFile::exists(folder + QStringLiteral("/summary.json")));
}

void TestLeaving::unsavedEditsAreAskedAboutEvenWhileARunGoesOn()
{
    startRun();
    gossip::Scenario edited = lab().document()->scenario();
    edited.seed = 99;
    lab().document()->setScenario(edited);
    closeAnswering({QStringLiteral("End it and close"), QStringLiteral("Go back")});
    QVERIFY(m_rig.window->isVisible());
    QCOMPARE(lab().run()->phase(), RunSession::Phase::running);
    closeAnswering({QStringLiteral("End it and close"), QStringLiteral("Do not save")});
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
}

void TestLeaving::aRaceIsAskedAbout()
{
    lab().document()->setScenario(endlessScenario());
    QTemporaryDir folder;
    QString why;
    QVERIFY(lab().document()->save(folder.filePath(QStringLiteral("own.json")), &why));
    RaceController& race = m_rig.window->findChild<RacePage*>()->race();
    m_rig.window->findChild<QDoubleSpinBox*>(QStringLiteral("raceEpochs"))->setValue(500.0);
    m_rig.window->findChild<QPushButton*>(QStringLiteral("raceStart"))->click();
    QTRY_COMPARE_WITH_TIMEOUT(race.phase(), RaceController::Phase::racing, kPatienceMs);
    closeAnswering({QStringLiteral("Keep racing")});
    QVERIFY(m_rig.window->isVisible());
    QVERIFY(race.isActive());
    closeAnswering({QStringLiteral("End it and close")});
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QVERIFY(!race.isActive());
}

void TestLeaving::nothingIsAskedWhereNothingIsLost()
{
    closeAnswering({});
    QVERIFY(!m_rig.window->isVisible());
    m_rig.open();
    startRun();
    lab().run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(lab().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    closeAnswering({});
    QVERIFY(!m_rig.window->isVisible());
}

void TestLeaving::aModelThatIsBeingWrittenIsFinishedUnasked()
{
    startRun();
    lab().run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(lab().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("model.onnx"));
    m_rig.window->findChild<ExportPanel*>()->exportModel(file);
    closeAnswering({});
    m_rig.close();
    QVERIFY(QFileInfo(file).size() > 0);
}

void TestLeaving::anotherScenarioIsOpenedOnceTheRunMayEnd()
{
    startRun();
    const auto open = [this](const QString& button) {
        answer({button});
        m_rig.window->findChild<ScenarioFiles*>()->openPath(bundledPath(QStringLiteral("scenarios/averaging.json")));
    };
    open(QStringLiteral("Keep running"));
    QCOMPARE(lab().run()->phase(), RunSession::Phase::running);
    open(QStringLiteral("End it and open"));
    QTRY_COMPARE_WITH_TIMEOUT(lab().document()->scenario().name, std::string("averaging"), kPatienceMs);
    QVERIFY(!lab().run()->isActive());
    QCOMPARE(lab().run()->summary()->stoppedBy, std::string("user"));
}

void TestLeaving::theEndOfTheSessionSavesUnasked()
{
    startRun();
    gossip::Scenario edited = lab().document()->scenario();
    edited.seed = 99;
    lab().document()->setScenario(edited);
    const QString folder = lab().run()->folder();
    m_rig.window->quitWithoutPrompt();
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QVERIFY(QApplication::activeModalWidget() == nullptr);
    QVERIFY(QFile::exists(folder + QStringLiteral("/summary.json")));
    m_rig.window.reset();
    MainWindow next(m_rig.language());
    next.openAtStart({});
    next.show();
    QVERIFY2(next.messageBar().message().contains(QStringLiteral("changes are still there")),
             qPrintable(next.messageBar().message()));
}

QTEST_MAIN(TestLeaving)
#include "test_quitting.moc"
