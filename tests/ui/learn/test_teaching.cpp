// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the features around the lessons: the student's locked window and the teacher's page.
#include "datasets/catalog/lesson_catalog.h"
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/message_bar.h"
#include "ui/learn/classroom_panel.h"
#include "ui/learn/guess_histogram.h"
#include "ui/learn/guess_mark.h"
#include "ui/learn/lesson_bar.h"
#include "ui/plot/divergence_chart.h"

#include <gossip/model_io/provenance.h>

#include <QApplication>
#include <QTimer>

#include <cmath>

namespace test_teaching {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;

gossip::Lesson lessonCalled(const char* id)
{
    return *gossip::datasets::findLesson(id);
}

}  // namespace

class TestTeaching : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void firstGuessesReachTheTeacher();
    void aLockedWindowHasNoWayOut();
    void nothingRunsBeforeItsGuess();
    void anUnwritableFolderIsReported();
    void sheetsAreWrittenOrCancelled();
    void aDroppedLessonStandsBesideTheOthers();
    void aGuessIsDrawn();
    void thePredictedLineIsThatOfTheRing();
    void cleanup() { m_rig.close(); }

private:
    template <class Widget = QAbstractButton>
    Widget* find(const char* name = nullptr)
    {
        return m_rig.window->findChild<Widget*>(QString::fromLatin1(name));
    }
    void answerAndRun(int answer);

    std::optional<QTemporaryDir> m_folder;
    WindowRig m_rig;
};

void TestTeaching::init()
{
    m_folder.emplace();
    m_rig.open();
}

void TestTeaching::answerAndRun(int answer)
{
    QTRY_COMPARE(m_rig.workspace().run()->phase(), RunSession::Phase::idle);
    m_rig.window->findChildren<QAbstractButton*>(QStringLiteral("lessonAnswer"))[answer]->click();
    m_rig.workspace().run()->setPace(0.0);
    find("lessonRun")->click();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestTeaching::firstGuessesReachTheTeacher()
{
    m_rig.window->lockTo(lessonCalled("03-push"), m_folder->path());
    answerAndRun(2);
    find("lessonAgain")->click();
    answerAndRun(0);  // A second attempt.
    find("lessonNext")->click();
    answerAndRun(1);
    find("lessonNext")->click();
    QCOMPARE(find("lessonNext")->text(), QStringLiteral("Next student"));
    find("lessonNext")->click();
    answerAndRun(1);

    m_rig.open();
    dropFiles(*m_rig.window, {m_folder->path()});
    const auto& tally = find<ClassroomPanel>()->tally();
    QTRY_VERIFY_WITH_TIMEOUT(tally, kPatienceMs);
    QCOMPARE(tally->students, 2);
    QCOMPARE(tally->confirmed, 1);
    QCOMPARE(tally->steps[0].counts, (std::vector{0, 1, 1}));
    QCOMPARE(tally->steps[1].counts, (std::vector{0, 1, 0}));
    QTRY_VERIFY(find<GuessHistogram>()->isVisible());
    QVERIFY(find<QLineEdit>("classCommand")->text().startsWith(QStringLiteral("gossiplab --lesson 03-push --locked")));
}

void TestTeaching::aLockedWindowHasNoWayOut()
{
    MainWindow& window = *m_rig.window;
    window.lockTo(lessonCalled("03-push"), m_folder->path());
    QVERIFY(!window.acceptDrops());
    QVERIFY(!window.actions().undo->isEnabled());
    answerAndRun(0);
    QStringList asked;
    QTimer watch;
    connect(&watch, &QTimer::timeout, [&asked] {
        if (QWidget* dialog = QApplication::activeModalWidget()) {
            asked << dialog->windowTitle();
            dialog->close();
        }
    });
    watch.start(10);
    for (const char* keys : {"Ctrl+1", "Ctrl+3", "Ctrl+5", "Ctrl+6", "Ctrl+7", "Ctrl+I", "F6", "Ctrl+N", "Ctrl+O",
                             "Ctrl+Shift+O", "Ctrl+S", "Ctrl+E", "F11"}) {
        QTest::keySequence(&window, QKeySequence(QLatin1String(keys)));
        QVERIFY2(find<LessonBar>()->isVisible(), keys);
    }
    window.actions().advanced->trigger();
    for (const Page page : {Page::run, Page::prepare}) {
        window.setPage(page);
        for (const char* name : {"page1", "page3", "page5", "page6", "page7", "toResults", "lessonClose", "ownData",
                                 "exampleList", "saveFromPrepare", "browse"}) {
            QVERIFY2(!find<QWidget>(name)->isVisible(), name);
        }
    }
    gossip::Scenario renamed = m_rig.workspace().document()->scenario();
    renamed.name = "mine";
    m_rig.workspace().document()->setScenario(renamed);
    QVERIFY(!find<LessonBar>()->isHidden());
    QVERIFY(window.close());
    QCOMPARE(asked, QStringList());
}

void TestTeaching::nothingRunsBeforeItsGuess()
{
    m_rig.window->lockTo(lessonCalled("04-one-machine"), m_folder->path());
    m_rig.workspace().start();
    m_rig.workspace().step();
    QVERIFY(!m_rig.workspace().run()->isActive());
    QVERIFY(!find("lessonRun")->isEnabled());
    QTest::keyClick(find<GuessMark>(), Qt::Key_Up);
    m_rig.workspace().step();  // Stepping counts as an intervention.
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::paused, kPatienceMs);
    m_rig.workspace().run()->setPace(0.0);
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QVERIFY(find<LessonBar>()->text().startsWith(QStringLiteral("You changed this run")));
}

void TestTeaching::anUnwritableFolderIsReported()
{
    m_rig.window->lockTo(lessonCalled("03-push"), QStringLiteral("/dev/null/class"));
    answerAndRun(0);
    QTRY_VERIFY(m_rig.window->messageBar().isVisible());
    QVERIFY(m_rig.window->messageBar().message().startsWith(QStringLiteral("Your predictions could not be submitted")));
}

void TestTeaching::sheetsAreWrittenOrCancelled()
{
    m_rig.window->setPage(Page::learn);
    const QString path = m_folder->filePath(QStringLiteral("sheet.pdf"));
    for (const auto sheet : {ClassroomPanel::Sheet::worksheet, ClassroomPanel::Sheet::answers}) {
        find<ClassroomPanel>()->writeSheet(sheet, path);
        QTRY_VERIFY_WITH_TIMEOUT(find("classAnswers")->isEnabled(), kPatienceMs);
        QCOMPARE(gossip::provenanceOf(path.toStdString())->scenario.name, "01-averages");
        QVERIFY(QFile::remove(path));
    }
    gossip::Lesson endless = lessonCalled("03-push");
    endless.steps[0].scenario.stop.seconds = 1e6;
    find<ClassroomPanel>()->setLessons({endless});
    find<ClassroomPanel>()->writeSheet(ClassroomPanel::Sheet::answers, path);
    find("classCancel")->click();
    QTRY_VERIFY_WITH_TIMEOUT(find("classAnswers")->isEnabled(), kPatienceMs);
    QVERIFY(!QFile::exists(path));
}

void TestTeaching::aDroppedLessonStandsBesideTheOthers()
{
    const QString mine = m_folder->filePath(QStringLiteral("mine"));
    std::filesystem::copy(lessonCalled("03-push").folder, mine.toStdString());
    for (const QString& dropped : {mine, m_folder->path()}) {
        dropFiles(*m_rig.window, {dropped});
        QCOMPARE(m_rig.window->page(), Page::learn);
        const auto cards = m_rig.window->findChildren<QPushButton*>(QStringLiteral("beginLesson"));
        QCOMPARE(cards.size(), 11);
        cards.last()->click();
        QCOMPARE(m_rig.workspace().document()->scenario().name, "mine");
    }
}

void TestTeaching::aGuessIsDrawn()
{
    gossip::Lesson lesson = lessonCalled("08-failures");
    std::erase_if(lesson.steps, [](const gossip::LessonStep& step) { return !step.isDrawn; });
    m_rig.window->beginLesson(lesson);
    m_rig.redrawCharts();
    auto* mark = find<GuessMark>();
    QTest::mousePress(mark, Qt::LeftButton, {}, {0, mark->height() - 1});
    QTest::mouseMove(mark, {mark->width() / 2, 0});
    QTest::mouseMove(mark, {mark->width() * 3 / 4, mark->height() / 2});
    QTest::mouseRelease(mark, Qt::LeftButton);
    QCOMPARE(mark->curve()[0], 0);
    QVERIFY(std::abs(mark->curve()[10] - 50) <= 2);
    QCOMPARE(mark->curve()[20], 100);
    QVERIFY(std::abs(mark->value() - 50) <= 1);
    QTest::keyClick(mark, Qt::Key_PageDown);
    QVERIFY(std::abs(mark->curve()[35] - 40) <= 1);
    QVERIFY(mark->curve()[20] == 100);
}

void TestTeaching::thePredictedLineIsThatOfTheRing()
{
    m_rig.window->beginLesson(lessonCalled("02-topologies"));
    answerAndRun(0);
    const std::vector<QStringList> rows = find<DivergenceChart>("divergenceChart")->table();
    const qsizetype column = rows.front().indexOf(QStringLiteral("predicted_distance"));
    const double left = rows.back()[column].toDouble() / rows[1][column].toDouble();
    QVERIFY(std::abs(left - std::pow(1.0 - 0.0332, 20.0)) < 0.01);
    QCOMPARE(rows[1][column], rows[1][column - 1]);
    QVERIFY(rows.back()[column - 1].toDouble() < rows.back()[column].toDouble());  // as the lesson says
}

QTEST_MAIN(TestTeaching)

}  // namespace test_teaching

#include "test_teaching.moc"
