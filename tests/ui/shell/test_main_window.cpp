// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the main window: its pages and menus, what it opens, and how it quits.
#include "engine/compare/result/comparison_result.h"
#include "engine/lessons/lesson_catalog.h"
#include "tests/support/report_folders.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/common/message_bar.h"
#include "ui/common/recent_files.h"
#include "ui/lab/demo/demo_page.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/session/examples.h"
#include "ui/shell/window_sessions.h"

#include <QScrollBar>

namespace test_main_window {

using namespace gossip;
using namespace gossip::ui;
using Page = MainWindow::Page;
using user::kPatienceMs;

class TestMainWindow : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }

    void everyPageIsReachedByItsTabAndItsKey()
    {
        QCOMPARE(window().page(), Page::lab);
        const QStringList tabs = {"Lab", "Your data", "Compare", "Lessons", "Other PCs"};
        for (int index = 0; index < tabs.size(); ++index) {
            user::click(window(), tabs[index]);
            QCOMPARE(window().page(), Page(index));
        }
        QVERIFY(activate());
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        QTRY_COMPARE_WITH_TIMEOUT(window().page(), Page::data, kPatienceMs);
        QVERIFY(user::findIn<QPushButton>(window(), "Choose a folder…") != nullptr);
    }

    void theRunAndThePageSurviveAChangeOfLanguage()
    {
        startRun();
        const LabRunPtr run = m_rig.lab().history().selected();
        user::click(window(), "Compare");
        chooseMenuItem(window(), {"View", "Language", "日本語"});
        QTRY_VERIFY_WITH_TIMEOUT(findMenuItem(window(), {"View"}) == nullptr, kPatienceMs);
        QCOMPARE(window().page(), Page::compare);
        QVERIFY(waitForUpdates(&control(), 2));
        QVERIFY(m_rig.lab().runInProgress() == run);
    }

    void theThemeAndTheSettingsAreKept()
    {
        chooseMenuItem(window(), {"View", "Theme", "Dark"});
        QVERIFY(theme().dark);
        window().open("averaging");
        QCOMPARE(m_rig.lab().settings().setField("seed", "99"), QString());
        m_rig.restart();
        QCOMPARE(m_rig.lab().settings().scenario().name, std::string("averaging"));
        QVERIFY(m_rig.lab().settings().scenario().seed == 99);
        QVERIFY(findMenuItem(window(), {"View", "Theme", "Dark"})->isChecked());
        chooseMenuItem(window(), {"View", "Theme", "Light"});
    }

    void aLessonRunsInTheLabUntilSomethingElseIsOpened()
    {
        window().open("averaging");
        window().setPage(Page::lessons);
        window().beginLesson(*findLesson(lessonFolders().front().string()));
        QCOMPARE(window().page(), Page::lab);
        dropFiles(window(), {bundledPath("scenarios/two-plants.json")});
        QVERIFY(!window().sessions().lessons.isActive());
        QCOMPARE(m_rig.lab().settings().scenario().name, std::string("two-plants"));
    }

    void aLessonIsNotStoredAsTheSettings()
    {
        window().open("two-plants");
        window().beginLesson(*findLesson(lessonFolders().front().string()));
        m_rig.restart();
        QCOMPARE(m_rig.lab().settings().scenario().name, std::string("two-plants"));
    }

    void whatCannotBeOpenedIsExplained()
    {
        const std::string before = m_rig.lab().settings().scenario().name;
        window().open("/no/such/scenario.json");
        QVERIFY2(message().contains("cannot be read"), qPrintable(message()));
        dropFiles(window(), {QStringLiteral(GOSSIP_SOURCE_DIR "/README.md")});
        QVERIFY2(message().contains("cannot be opened"), qPrintable(message()));
        QCOMPARE(m_rig.lab().settings().scenario().name, before);
    }

    void anErrorEndsWithTheNextSuccessOrPage()
    {
        for (const char* next : {"Start", "Compare"}) {
            window().open("/no/such/scenario.json");
            QVERIFY(!message().isEmpty());
            user::click(window(), next);
            QTRY_COMPARE_WITH_TIMEOUT(message(), QString(), kPatienceMs);
        }
    }

    void aDisabledButtonPassesTheFocusToNoOther()
    {
        QVERIFY(activate());
        startRun();
        QPushButton& stop = user::control<QPushButton>(window(), "Stop");
        stop.setFocus();
        stop.click();
        QTRY_VERIFY_WITH_TIMEOUT(!stop.hasFocus(), kPatienceMs);
        QVERIFY(qobject_cast<QAbstractButton*>(QApplication::focusWidget()) == nullptr);
    }

    void recentWorkIsNamedByItsDataAndLocalTime()
    {
        const QString time =
            QDateTime::fromString("2026-01-31T23:59:58Z", Qt::ISODate).toLocalTime().toString("yyyy-MM-dd HH:mm:ss");
        const QList<std::pair<QString, QString>> labels = {
            {"study-部品-20260131T235958Z", "Study of 部品 (" + time + ")"},
            {"line-2-study-20260131T235958Z-2", "Study of line-2 (" + time + ")"},
            {"ring-20260131T235958Z", "ring (" + time + ")"},
            {"study-for-the-board", "study-for-the-board"}};
        const QTemporaryDir folder;
        for (const auto& [name, label] : labels) {
            QVERIFY(QDir(folder.path()).mkdir(name));
            addRecentFile(RecentKind::experiments, folder.filePath(name));
            QVERIFY2(findMenuItem(window(), {"File", "Recent", label}) != nullptr, qPrintable(label));
        }
    }

    void aRunReopensFromRecentAndFromItsFiles()
    {
        startRun();
        const QString folder = control().mainRun().folder;
        user::click(window(), "Stop");
        QTRY_VERIFY_WITH_TIMEOUT(!control().isActive(), kPatienceMs);
        const auto showsRun = [&] {
            return m_rig.lab().history().selected() && m_rig.lab().history().selected()->folder == folder;
        };
        window().open("averaging");
        window().setPage(Page::compare);
        chooseMenuItem(window(), {"File", "Recent", recentFileLabel(folder)});
        QCOMPARE(window().page(), Page::lab);
        QTRY_VERIFY_WITH_TIMEOUT(showsRun(), kPatienceMs);
        window().open("averaging");
        dropFiles(window(), {folder + "/metrics.csv"});
        QTRY_VERIFY_WITH_TIMEOUT(showsRun(), kPatienceMs);

        QVERIFY(QFile::remove(folder + "/summary.json"));  // The run now looks interrupted.
        window().open(folder);
        user::click(window(), "Resume the run");
        QTRY_VERIFY_WITH_TIMEOUT(m_rig.lab().runInProgress() != nullptr, kPatienceMs);
        QVERIFY(showsRun());
    }

    void eachPageKeepsItsOwnWork()
    {
        startRun();
        const QTemporaryDir folder;
        dropFiles(window(), {QString::fromStdString(test::protocolsComparedIn(folder, {"gosgd", "isolated"}, {1}))});
        QCOMPARE(window().page(), Page::compare);
        QTRY_VERIFY_WITH_TIMEOUT(window().sessions().compare.result() != nullptr, kPatienceMs);
        const QTemporaryDir images;
        dropFiles(window(), {images.path()});
        QCOMPARE(window().page(), Page::data);
        QVERIFY(!findMenuItem(window(), {"File", "Export", "Nothing to export on this page"})->isEnabled());
        user::click(window(), "Lab");
        QVERIFY(findMenuItem(window(), {"File", "Export", "Model…"}) != nullptr);
        QVERIFY(m_rig.lab().runInProgress() != nullptr);
        QCOMPARE(m_rig.lab().settings().scenario().name, endlessScenario().name);
    }

    void aFailedRunIsExplained()
    {
        Scenario scenario = endlessScenario();
        scenario.dataset.path = "/no/such/images";
        m_rig.lab().load(gossip::ScenarioDocument(scenario));
        user::click(window(), "Start");
        QTRY_VERIFY_WITH_TIMEOUT(message().contains("/no/such/images"), kPatienceMs);
        window().setPage(MainWindow::Page::data);  // Another PC's request for a study does this.
        QVERIFY(!user::visibleText(window()).contains("/no/such/images"));
    }

    void oneClickAsksWhetherARaceWasLuck()
    {
        m_rig.lab().load(*bundledScenario("playground")->with({"stop.seconds=0.5"}));
        user::click(window(), "Start");
        QTRY_VERIFY_WITH_TIMEOUT(user::findIn<QPushButton>(window(), "Was it luck?"), kPatienceMs);
        user::click(window(), "Was it luck?");
        const CompareSession& compare = window().sessions().compare;
        QTRY_VERIFY_WITH_TIMEOUT(compare.result() && compare.result()->isComplete, kPatienceMs);
        QVERIFY(user::visibleText(window()).contains("GoSGD against Local only"));
        QCOMPARE(compare.result()->plan.runs.size(), 20U);
    }

    void theDemoFillsTheScreenAndPausesTheLab()
    {
        startRun();
        user::click(window(), "Guided demo");
        QVERIFY(window().isFullScreen());
        QVERIFY(user::findIn<QPushButton>(window(), "Your data") == nullptr);
        QTRY_COMPARE_WITH_TIMEOUT(control().phase(), RunSession::Phase::paused, kPatienceMs);
        QVERIFY(activate());
        QTest::keyClick(&window(), Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(window().findChild<DemoPage*>() == nullptr, kPatienceMs);
        QVERIFY(!window().isFullScreen());
        QVERIFY(user::findIn<QPushButton>(window(), "Your data") != nullptr);
    }

    void quittingWaitsForTheFilesOfARun()
    {
        startRun();
        const QString folder = control().mainRun().folder;
        chooseMenuItem(window(), {"File", "Quit"});
        QTRY_VERIFY_WITH_TIMEOUT(!window().isVisible(), kPatienceMs);
        QVERIFY(QFile::exists(folder + "/summary.json"));
    }

    void theLabFitsWithoutScrolling()
    {
        for (const char* language : {"en", "ja"}) {
            m_rig.open(language, {1366, 768});
            for (const int textPx : {13, 14}) {  // The larger size is that of full screen.
                m_rig.themes().setTextSize(textPx);
                processPendingEvents();
                QVERIFY(window().centralWidget()->minimumSizeHint().width() <= 1366);
                QVERIFY(window().centralWidget()->minimumSizeHint().height() <= 768);
                for (const QScrollBar* bar : window().findChild<LabPage*>()->findChildren<QScrollBar*>()) {
                    QVERIFY2(!bar->isVisible(), language);
                }
                QCOMPARE(clippedTexts(&window()).join(u'\n'), QString());
            }
        }
    }

private:
    [[nodiscard]] MainWindow& window() const { return *m_rig.window; }
    [[nodiscard]] RunSession& control() { return m_rig.lab().control(); }
    [[nodiscard]] QString message() const
    {
        const auto* bar = window().findChild<MessageBar*>();
        return bar->isVisible() ? user::visibleText(*bar) : QString();
    }
    /// Shortcuts work only in the active window.
    [[nodiscard]] bool activate() const
    {
        window().activateWindow();
        return QTest::qWaitForWindowActive(&window());
    }
    void startRun()
    {
        m_rig.lab().load(gossip::ScenarioDocument(endlessScenario()));
        user::click(window(), "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_rig.lab().runInProgress() && control().mainRun().latest.status.steps > 8,
                                 kPatienceMs);
    }

    WindowRig m_rig;
};

QTEST_MAIN(TestMainWindow)

}  // namespace test_main_window

#include "test_main_window.moc"
