// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the lessons in the window: questions, runs and explanations in both languages, and user-written lessons.
// test_lesson_answers checks the results of their runs.
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/spotlight.h"
#include "ui/learn/guess_mark.h"
#include "ui/learn/learn_page.h"
#include "ui/learn/lesson_bar.h"
#include "ui/learn/lesson_library.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/metric_cards.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"

#include <gossip/scenario/parser.h>

#include <QAbstractButton>
#include <QAccessible>
#include <QApplication>
#include <QDir>
#include <QFile>
#include <QGraphicsOpacityEffect>
#include <QUndoStack>

#include <algorithm>
#include <array>
#include <optional>

namespace test_lessons {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;
constexpr int kNumbers = 0;  ///< a lesson whose first question has answers to choose from
constexpr int kPushSum = 2;
constexpr int kDigits = 3;  ///< one whose first question is answered on the chart
constexpr int kGossip = 5;

}  // namespace

class TestLessons : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { qputenv("XDG_DATA_HOME", m_home.path().toLocal8Bit()); }
    void theCardsBeginTheirLessons();
    void whatAStepPointsAtIsThere();
    void aGuessIsDraggedAndMovedByKeys();
    void anAnswerIsChosenBeforeTheRun();
    void theBarShowsTheErrorAndExplanationThenAdvances();
    void theFormulaGivesWayToTheMeanAndWeights();
    void aLessonContinuesInPresenterMode();
    void theModelAnswerIsOfferedAfterATry();
    void manualInterventionIsReported();
    void startAgainEndsTheRunFirst();
    void oneControlIsLitAndNoneIsLocked();
    void leavingUndoesEverything();
    void whatWasOpenComesBack();
    void theLastLessonContinuesWithAUserDataset();
    void userLessonsAppearAndErrorsAreReported();
    void nothingMovesAndNothingIsCutOff_data();
    void nothingMovesAndNothingIsCutOff();
    void cleanup() { m_rig.close(); }

private:
    void begin(int lesson);
    void runToTheEnd();
    void dragTo(int percent);
    [[nodiscard]] Workspace& workspace() { return m_rig.workspace(); }
    template <class Widget>
    Widget* find(const char* name = "")
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    [[nodiscard]] QList<QPushButton*> cards()
    {
        return m_rig.window->findChildren<QPushButton*>(QStringLiteral("beginLesson"));
    }
    void press(const char* name) { QTest::mouseClick(find<QPushButton>(name), Qt::LeftButton); }
    void choose(int answer)
    {
        m_rig.window->findChildren<QAbstractButton*>(QStringLiteral("lessonAnswer"))[answer]->click();
    }
    [[nodiscard]] LessonBar& bar() { return *find<LessonBar>("lesson"); }
    [[nodiscard]] GuessMark& mark() { return *find<GuessMark>("guess"); }
    [[nodiscard]] bool isRunning() { return workspace().run()->phase() == RunSession::Phase::running; }

    QTemporaryDir m_home;
    const std::vector<gossip::Lesson> m_lessons = readLessons().all;
    WindowRig m_rig;
};

void TestLessons::begin(int lesson)
{
    if (!m_rig.window) {
        m_rig.open();
    }
    m_rig.window->setPage(Page::learn);
    QTest::mouseClick(cards()[lesson], Qt::LeftButton);
    m_rig.redrawCharts();
}

void TestLessons::runToTheEnd()
{
    const RunPage& page = m_rig.window->runPage();
    const auto places = [&page] {
        return QList{page.map()->geometry(), page.accuracyChart()->geometry(), page.strip()->geometry()};
    };
    const auto before = places();
    workspace().run()->setPace(0.0);
    press("lessonRun");
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    processPendingEvents();
    QCOMPARE(places(), before);  // No text changes the layout.
}

void TestLessons::dragTo(int percent)
{
    const QPoint from = mark().flag().center();
    const QRectF plot = m_rig.window->runPage().accuracyChart()->chart()->plotArea();
    const QPoint to = from - QPoint(0, qRound((percent - mark().value()) * plot.height() / 100.0));
    QTest::mousePress(&mark(), Qt::LeftButton, {}, from);
    QTest::mouseMove(&mark(), to);
    QTest::mouseRelease(&mark(), Qt::LeftButton, {}, to);
}

void TestLessons::theCardsBeginTheirLessons()
{
    QCOMPARE(m_lessons.size(), std::size_t(10));
    m_rig.open();
    m_rig.window->setPage(Page::learn);
    QCOMPARE(cards().size(), qsizetype(m_lessons.size()));
    for (int i = 0; i < int(m_lessons.size()); ++i) {
        begin(i);
        const gossip::LessonStep& first = m_lessons[std::size_t(i)].steps.front();
        QCOMPARE(m_rig.window->page(), Page::run);
        QVERIFY(bar().isVisible());
        QVERIFY(find<QPushButton>("lessonRun")->isVisible());
        QCOMPARE(mark().isVisible(), first.limits.empty());
        QVERIFY(bar().heading().endsWith(scenarioDescription(first.scenario)));
        QVERIFY(bar().text().startsWith(textInCurrentLanguage(first.question)));
        QCOMPARE(gossip::toJson(workspace().document()->scenario()), gossip::toJson(first.scenario));
        QVERIFY(!workspace().document()->isModified());
        QCOMPARE(workspace().run()->pace(), 1.0);
    }
}

void TestLessons::whatAStepPointsAtIsThere()
{
    m_rig.open();
    for (const gossip::Lesson& lesson : m_lessons) {
        for (const gossip::LessonStep& step : lesson.steps) {
            const QString control = QString::fromStdString(step.control);
            QVERIFY2(control.isEmpty() || m_rig.window->runPage().findChild<QWidget*>(control), qPrintable(control));
        }
    }
}

void TestLessons::aGuessIsDraggedAndMovedByKeys()
{
    begin(kDigits);
    for (const int percent : {30, 92, 4, 55}) {
        dragTo(percent);
        QVERIFY2(std::abs(mark().value() - percent) <= 1, qPrintable(QString::number(mark().value())));
        const QRectF plot = m_rig.window->runPage().accuracyChart()->chart()->plotArea();
        const double onScale =
            100.0 * (plot.bottom() - mark().mapToParent(QPoint(0, mark().flag().bottom() + 1)).y()) / plot.height();
        QVERIFY2(std::abs(onScale - mark().value()) < 1.0,
                 qPrintable(QString::number(onScale)));  // The position matches the value.
    }
    mark().setValue(55);
    mark().setFocus();
    QTest::keyClick(&mark(), Qt::Key_Up);
    QCOMPARE(mark().value(), 56);
    QTest::keyClick(&mark(), Qt::Key_Left);
    QTest::keyClick(&mark(), Qt::Key_Down);
    QCOMPARE(mark().value(), 54);
    QTest::keyClick(&mark(), Qt::Key_PageUp);
    QCOMPARE(mark().value(), 64);
    for (const char* next : {"lessonRun", "lessonAgain", "lessonClose"}) {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QCOMPARE(QApplication::focusWidget()->objectName(), QLatin1String(next));
    }
    QCOMPARE(mark().accessibleName(), QStringLiteral("Your prediction"));
    QAccessibleInterface* spoken = QAccessible::queryAccessibleInterface(&mark());
    QVERIFY(spoken != nullptr);
    QVERIFY(spoken->valueInterface() != nullptr);
    QCOMPARE(spoken->role(), QAccessible::Slider);
    QCOMPARE(spoken->valueInterface()->currentValue().toInt(), 64);
}

void TestLessons::anAnswerIsChosenBeforeTheRun()
{
    begin(kNumbers);
    const gossip::LessonStep& step = m_lessons[kNumbers].steps[0];
    QVERIFY(!find<QPushButton>("lessonRun")->isEnabled());
    choose(2);
    QVERIFY(find<QPushButton>("lessonRun")->isEnabled());
    runToTheEnd();
    QCOMPARE(bar().heading(), QStringLiteral("Measured: \"%1\". You predicted: \"%2\".")
                                  .arg(textInCurrentLanguage(step.answers[1]), textInCurrentLanguage(step.answers[2])));
    QVERIFY2(!bar().text().contains(QLatin1Char('{')), qPrintable(bar().text()));
    QVERIFY2(bar().text().startsWith(QStringLiteral("4.7 % remains")), qPrintable(bar().text()));
    QVERIFY(bar().text().endsWith(QStringLiteral("Over 20 seeds: median 4.8 %, range 0.8 % to 18 %.")));
    press("lessonAgain");
    QVERIFY(!find<QPushButton>("lessonRun")->isEnabled());  // nothing is chosen any more
    choose(1);
    runToTheEnd();
    QCOMPARE(bar().heading(), QStringLiteral("Correct: \"%1\".").arg(textInCurrentLanguage(step.answers[1])));
    press("lessonNext");
    choose(0);
    runToTheEnd();
    QVERIFY2(bar().text().contains(QStringLiteral("4.7 % with eight")),
             qPrintable(bar().text()));  // From the previous step.
}

void TestLessons::theBarShowsTheErrorAndExplanationThenAdvances()
{
    begin(kDigits);
    const gossip::Lesson& lesson = m_lessons[kDigits];
    for (int i = 0; i < int(lesson.steps.size()); ++i) {
        const gossip::LessonStep& step = lesson.steps[std::size_t(i)];
        QVERIFY(bar().heading().startsWith(QStringLiteral("%1/%2").arg(i + 1).arg(lesson.steps.size())));
        QCOMPARE(gossip::toJson(workspace().document()->scenario()), gossip::toJson(step.scenario));
        QVERIFY(mark().isEnabled());
        QCOMPARE(find<QPushButton>("lessonNext")->isVisible(), step.explanation.empty());
        mark().setValue(2);
        runToTheEnd();
        const int measured = qRound(100.0 * *workspace().run()->summary()->final.metrics.testAccuracy);
        QCOMPARE(bar().heading(),
                 QStringLiteral("%1 points higher than you predicted: %2 %, not 2 %.").arg(measured - 2).arg(measured));
        QCOMPARE(bar().text() == textInCurrentLanguage(step.question), step.explanation.empty());
        QCOMPARE(mark().isEnabled(), step.explanation.empty());  // an open question is tried again
        QCOMPARE(find<QPushButton>("lessonRun")->isVisible(), step.explanation.empty());
        press("lessonNext");
    }
    QCOMPARE(workspace().document()->scenario().name, m_lessons[kDigits + 1].id);
}

void TestLessons::theFormulaGivesWayToTheMeanAndWeights()
{
    const auto isShown = [this](const QString& text) {
        const QList<QLabel*> labels = bar().findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(),
                           [&text](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
    };
    begin(kPushSum);
    for (const bool hasWeights : {false, true}) {
        QVERIFY(isShown(textInCurrentLanguage(m_lessons[kPushSum].formula)));
        choose(0);
        runToTheEnd();
        QVERIFY(isShown(QStringLiteral("True mean: 12.5")));
        QCOMPARE(isShown(QStringLiteral("Weights w: 0.")), hasWeights);
        QCOMPARE(m_rig.window->runPage().metricCards().card(MetricCards::localModels).title(),
                 hasWeights ? QStringLiteral("Weighted mean") : QStringLiteral("Mean value"));
        press("lessonNext");
    }
}

void TestLessons::aLessonContinuesInPresenterMode()
{
    begin(kPushSum);  // Its first step highlights the map, which presenter mode takes from the Run page.
    const RunPage& page = m_rig.window->runPage();
    m_rig.window->setPresenterMode(true);
    QVERIFY(bar().isVisible());
    QVERIFY(!page.isAncestorOf(&bar()));
    choose(2);
    workspace().run()->setPace(0.0);
    press("lessonRun");
    QTRY_VERIFY_WITH_TIMEOUT(bar().heading().startsWith(QStringLiteral("Correct")), kPatienceMs);
    press("lessonNext");
    QVERIFY(bar().heading().startsWith(QStringLiteral("2/3")));
    m_rig.window->setPresenterMode(false);
    QVERIFY(bar().isVisible());
    QVERIFY(page.isAncestorOf(&bar()));
}

void TestLessons::theModelAnswerIsOfferedAfterATry()
{
    m_rig.open();
    gossip::Lesson lesson = m_lessons[kNumbers];
    lesson.steps = {lesson.steps.back()};
    bar().begin({lesson}, 0);
    m_rig.redrawCharts();
    const auto* notes = find<QPushButton>("lessonNotes");
    QCOMPARE(notes->text(), QStringLiteral("Setup and symbols"));
    workspace().run()->setPace(0.0);
    press("lessonRun");
    QTRY_COMPARE_WITH_TIMEOUT(notes->text(), QStringLiteral("Show explanation"), kPatienceMs);
}

void TestLessons::manualInterventionIsReported()
{
    begin(kDigits);
    press("lessonRun");
    QTRY_VERIFY_WITH_TIMEOUT(isRunning() && workspace().run()->latest().status.steps > 20, kPatienceMs);
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QVERIFY(bar().heading().contains(QStringLiteral("than you predicted")));
    QVERIFY(bar().text().startsWith(QStringLiteral("You changed this run")));
}

void TestLessons::startAgainEndsTheRunFirst()
{
    begin(kDigits);
    press("lessonRun");
    QTRY_VERIFY_WITH_TIMEOUT(isRunning() && workspace().run()->latest().status.steps > 20, kPatienceMs);
    QVERIFY(!mark().isEnabled());
    QVERIFY(!find<QPushButton>("lessonRun")->isEnabled());
    press("lessonAgain");
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::idle, kPatienceMs);
    QVERIFY(mark().isEnabled());
    QVERIFY(find<QPushButton>("lessonRun")->isEnabled());
    QVERIFY(bar().text().startsWith(textInCurrentLanguage(m_lessons[kDigits].steps[0].question)));
}

void TestLessons::oneControlIsLitAndNoneIsLocked()
{
    begin(kGossip);
    auto* lit = find<QWidget>("probability");
    auto* ring = find<Spotlight>("spotlight");
    RunPage& page = m_rig.window->runPage();
    const auto around = [&] { return QRect(lit->mapTo(&page, QPoint()), lit->size()); };
    QVERIFY(ring->isVisible());
    QVERIFY(lit->graphicsEffect() == nullptr);
    for (const QSize size : {QSize(1280, 800), QSize(1600, 900)}) {
        m_rig.window->resize(size);
        QTRY_VERIFY(ring->geometry().contains(around()));
        QVERIFY(ring->width() - lit->width() < 20);
        QVERIFY(ring->height() - lit->height() < 20);
    }
    for (const char* name : {"crash", "slow", "cut", "restore", "latency", "loss", "start", "pause", "stop"}) {
        const auto* other = find<QWidget>(name);
        const auto* effect = qobject_cast<QGraphicsOpacityEffect*>(other->graphicsEffect());
        QVERIFY2(effect != nullptr, name);
        QVERIFY2(effect->opacity() == Spotlight::kDimmedOpacity, name);
    }
    press("start");  // A dimmed control still works.
    QTRY_VERIFY_WITH_TIMEOUT(isRunning() && workspace().run()->latest().status.steps > 20, kPatienceMs);
    press("crash");
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->latest().status.workers[1].state, gossip::WorkerState::crashed,
                              kPatienceMs);
    m_rig.language().setChoice(QStringLiteral("ja"));
    QTRY_VERIFY(ring->geometry().contains(around()));
    QTRY_VERIFY(bar().text().startsWith(QString::fromStdString(m_lessons[kGossip].steps[0].question.at("ja"))));
    QVERIFY(isRunning());
}

void TestLessons::leavingUndoesEverything()
{
    m_rig.open();
    workspace().run()->setPace(5.0);
    const int before = m_rig.window->runPage().accuracyChart()->height();
    begin(kGossip);
    press("lessonRun");
    QTRY_VERIFY_WITH_TIMEOUT(isRunning(), kPatienceMs);
    press("lessonClose");
    QVERIFY(!bar().isVisible());
    QVERIFY(!mark().isVisible());
    QVERIFY(!find<Spotlight>("spotlight")->isVisible());
    QCOMPARE(workspace().run()->pace(), 5.0);
    for (const QWidget* widget : m_rig.window->findChildren<QWidget*>()) {
        QVERIFY2(widget->graphicsEffect() == nullptr, qPrintable(widget->objectName()));
    }
    QTRY_COMPARE(m_rig.window->runPage().accuracyChart()->height(), before);
    QVERIFY(isRunning());  // The run continues after leaving the lesson.
    workspace().run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    begin(kNumbers);
    workspace().document()->setScenario(endlessScenario());  // Another scenario ends the lesson.
    QVERIFY(!bar().isVisible());
    QVERIFY(!mark().isVisible());
    QCOMPARE(workspace().run()->pace(), 5.0);
}

void TestLessons::whatWasOpenComesBack()
{
    m_rig.open();
    workspace().document()->setScenario(endlessScenario());
    begin(kNumbers);
    QCOMPARE(workspace().document()->scenario().name, m_lessons[kNumbers].id);
    workspace().document()->history()->undo();
    QCOMPARE(workspace().document()->scenario().name, std::string("small"));
    QVERIFY(workspace().document()->isModified());
    QVERIFY(!bar().isVisible());
}

void TestLessons::theLastLessonContinuesWithAUserDataset()
{
    begin(int(m_lessons.size()) - 1);
    runToTheEnd();
    press("lessonNext");
    gossip::Scenario own = endlessScenario();
    own.clock = gossip::Clock::simulated;
    own.stop.seconds = 1.0;
    workspace().document()->setScenario(own);
    QVERIFY(bar().isVisible());
    QVERIFY(mark().isVisible());
    runToTheEnd();
    QVERIFY(bar().heading().contains(QStringLiteral("you predicted")));
    press("lessonNext");
    QCOMPARE(workspace().document()->scenario().name, own.name);
    QCOMPARE(workspace().run()->phase(), RunSession::Phase::ended);  // This step discusses the run's results.
    QVERIFY(!find<QPushButton>("lessonRun")->isVisible());
    press("lessonNext");
    press("lessonNext");  // The last step returns to the lesson list.
    QCOMPARE(m_rig.window->page(), Page::learn);
    QVERIFY(!bar().isVisibleTo(&m_rig.window->runPage()));
}

void TestLessons::userLessonsAppearAndErrorsAreReported()
{
    for (const char* name : {"mine", "broken"}) {
        const QDir own(userLessonsFolder() + QLatin1Char('/') + QLatin1String(name));
        QVERIFY(own.mkpath(QStringLiteral(".")));
        for (const char* file : {"lesson.json", "scenario.json", "ja.md"}) {
            QVERIFY(QFile::copy(bundledPath(QStringLiteral("lessons/06-gossip/") + QLatin1String(file)),
                                own.filePath(QLatin1String(file))));
        }
    }
    QVERIFY(QFile::remove(userLessonsFolder() + QStringLiteral("/broken/scenario.json")));
    m_rig.open();
    m_rig.window->setPage(Page::learn);
    QCOMPARE(cards().size(), qsizetype(m_lessons.size()) + 1);
    QStringList labelTexts;
    for (const QLabel* label : find<LearnPage>()->findChildren<QLabel*>()) {
        labelTexts << label->text();
    }
    QVERIFY(labelTexts.join(QLatin1Char('\n')).contains(QStringLiteral("broken: scenario.json cannot be read")));
    QTest::mouseClick(cards().last(), Qt::LeftButton);
    QCOMPARE(workspace().document()->scenario().name, std::string("mine"));
    QVERIFY(QDir(userLessonsFolder()).removeRecursively());
    m_rig.window->setPage(Page::learn);  // Reloads the lessons.
    QCOMPARE(cards().size(), qsizetype(m_lessons.size()));
}

void TestLessons::nothingMovesAndNothingIsCutOff_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("size");
    for (const QString& language : {QStringLiteral("en"), QStringLiteral("ja")}) {
        for (const QSize size : {QSize(1180, 680), QSize(1920, 1080)}) {  // the narrowest, and the largest text
            QTest::newRow(qPrintable(QStringLiteral("%1 %2").arg(language).arg(size.width()))) << language << size;
        }
    }
}

void TestLessons::nothingMovesAndNothingIsCutOff()
{
    QFETCH(QString, language);
    QFETCH(QSize, size);
    m_rig.open(language, size);
    QStringList cut;
    const auto check = [&cut](const QWidget* widget, const QString& text) {
        const auto* label = qobject_cast<const QLabel*>(widget);
        const bool wraps = label != nullptr && label->wordWrap();
        const QRect room(0, 0, widget->width(), wraps ? 10000 : widget->height());
        const QRect needed = QFontMetrics(widget->font()).boundingRect(room, wraps ? Qt::TextWordWrap : 0, text);
        if (needed.width() > widget->width() || needed.height() > widget->height()) {
            cut << QStringLiteral("%1×%2 > %3×%4: %5")
                       .arg(needed.width())
                       .arg(needed.height())
                       .arg(widget->width())
                       .arg(widget->height())
                       .arg(text);
        }
    };
    std::optional<int> barHeight;
    for (const gossip::Lesson& lesson : m_lessons) {
        for (const gossip::LessonStep& step : lesson.steps) {
            gossip::Lesson alone = lesson;
            alone.steps = {step};
            bar().begin({alone}, 0);
            processPendingEvents();
            const QList<QLabel*> labels = bar().findChildren<QLabel*>();
            const int body = labels.last()->parentWidget()->height();
            QTRY_VERIFY(bar().height() > body + labels.first()->height());  // laid out
            for (const QLabel* label : labels) {
                check(label, label->text());
            }
            for (const QAbstractButton* button : bar().findChildren<QAbstractButton*>()) {
                if (button->isVisible() && button->width() < button->sizeHint().width()) {
                    cut << button->text();
                }
            }
            // Uses the longest closing text, which includes the median and range.
            const QString typical =
                step.typical ? QLatin1Char(' ') + engineText(gossip::describeTypicalResult(step)) : QString();
            const std::string why = gossip::fillPlaceholders(textInCurrentLanguage(step.explanation).toStdString(),
                                                             [](const std::string&) { return std::string("88.8 %"); });
            for (const QLabel* label : labels) {
                if (label->wordWrap()) {
                    const QRect room(0, 0, label->width(), 10000);
                    const int high = QFontMetrics(label->font())
                                         .boundingRect(room, Qt::TextWordWrap, QString::fromStdString(why) + typical)
                                         .height();
                    if (high > label->parentWidget()->height()) {
                        cut << QStringLiteral("%1 > %2: ").arg(high).arg(label->parentWidget()->height()) +
                                   QString::fromStdString(why);
                    }
                }
            }
            QCOMPARE(bar().height(), barHeight.value_or(bar().height()));
            barHeight = bar().height();
        }
    }
    QVERIFY2(cut.isEmpty(), qPrintable(cut.join(QLatin1Char('\n'))));
}

QTEST_MAIN(TestLessons)

}  // namespace test_lessons

#include "test_lessons.moc"
