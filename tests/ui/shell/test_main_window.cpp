// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/language.h"
#include "ui/common/message_bar.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/metric_cards.h"
#include "ui/prepare/prepare_page.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <QAbstractButton>
#include <QFile>
#include <QFontInfo>
#include <QFontMetrics>
#include <QLabel>
#include <QMenuBar>
#include <QPointer>
#include <QSettings>
#include <QTest>
#include <QXmlStreamReader>

namespace test_main_window {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;

}  // namespace

/// Tests the main window's navigation, actions and layout.
class TestMainWindow : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }
    void opensAScenarioWithoutADialog();
    void anUnreadableFileIsReportedAndTheFirstExampleOpens();
    void theNameOfAShippedScenarioOpensIt();
    void everyPageIsReachedByRailAndKeys();
    void theRunIsStartedPausedSteppedAndEndedByItsActions();
    void faultButtonsActOnTheSelectedWorkerAndUndoPlaysTheOpposite();
    void slidersActWhileRunningAndEditTheScenarioAtRest();
    void aPartitionShowsTheSitesOwnAccuracy();
    void everyTextFollowsTheLanguageWhileRunning();
    void everyStatusSentenceFitsItsTwoLines();
    void themesChangeColorsAtOnceAndAreKept();
    void anEntryThatIsNotAllowedIsShownInsteadOfARun();
    void aNewScenarioHasNoName();
    void theSmallestSizeFollowsTheScreen();
    void everyTextFollowsTheWindowsSize();

private:
    void startSmallRun();
    [[nodiscard]] Workspace& testWorkspace() { return m_rig.window->workspace(); }
    template <class Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }

    WindowRig m_rig;
};

void TestMainWindow::startSmallRun()
{
    testWorkspace().document()->setScenario(endlessScenario());
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace().run()->phase() == RunSession::Phase::running &&
                                 testWorkspace().run()->latest().status.steps > 8,
                             kPatienceMs);
}

void TestMainWindow::opensAScenarioWithoutADialog()
{
    QVERIFY(QApplication::activeModalWidget() == nullptr);
    QCOMPARE(QString::fromStdString(testWorkspace().document()->scenario().name), QStringLiteral("two-plants"));
    QVERIFY(!m_rig.window->messageBar().isVisible());
    QCOMPARE(m_rig.window->page(), Page::run);
    QVERIFY(find<QAbstractButton>("start")->isEnabled());
    QCOMPARE(m_rig.window->runPage().map()->selectedWorker(), 1);
    QVERIFY(m_rig.window->minimumWidth() <= 1180);
    QVERIFY(m_rig.window->minimumHeight() <= 680);
    m_rig.window->resize(1180, 680);
    QCOMPARE(m_rig.window->size(), QSize(1180, 680));
}

void TestMainWindow::anUnreadableFileIsReportedAndTheFirstExampleOpens()
{
    m_rig.window->openAtStart(QStringLiteral("/no/such/scenario.json"));
    QVERIFY(m_rig.window->messageBar().isVisible());
    QVERIFY(m_rig.window->messageBar().message().contains(QStringLiteral("/no/such/scenario.json")));
    QCOMPARE(QString::fromStdString(testWorkspace().document()->scenario().name), QStringLiteral("three-plants"));
}

void TestMainWindow::theNameOfAShippedScenarioOpensIt()
{
    m_rig.window->openAtStart(QStringLiteral("averaging"));
    QVERIFY(!m_rig.window->messageBar().isVisible());
    QCOMPARE(QString::fromStdString(testWorkspace().scenario().name), QStringLiteral("averaging"));
    QVERIFY(testWorkspace().document()->path().isEmpty());  // Saving will ask for a path.
}

void TestMainWindow::everyPageIsReachedByRailAndKeys()
{
    for (int i = kPageCount - 1; i >= 0; --i) {
        m_rig.window->actions().pages[std::size_t(i)]->trigger();
        QCOMPARE(m_rig.window->page(), Page(i));
        QCOMPARE(m_rig.window->actions().pages[std::size_t(i)]->shortcut(),
                 QKeySequence(QStringLiteral("Ctrl+%1").arg(i + 1)));
        const int other = (i + 2) % kPageCount;
        QTest::mouseClick(find<QAbstractButton>(qPrintable(QStringLiteral("page%1").arg(other + 1))), Qt::LeftButton);
        QCOMPARE(m_rig.window->page(), Page(other));
    }
}

void TestMainWindow::theRunIsStartedPausedSteppedAndEndedByItsActions()
{
    Actions& actions = m_rig.window->actions();
    QVERIFY(!actions.pause->isEnabled());
    QVERIFY(!actions.stop->isEnabled());
    startSmallRun();
    QVERIFY(!actions.start->isEnabled());
    actions.pause->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->phase(), RunSession::Phase::paused, kPatienceMs);
    QVERIFY(waitForUpdates(testWorkspace().run(), 1));
    const std::uint64_t held = testWorkspace().run()->latest().status.steps;
    actions.step->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->latest().status.steps, held + 4, kPatienceMs);
    actions.start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->phase(), RunSession::Phase::running, kPatienceMs);
    actions.stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    QVERIFY(find<QAbstractButton>("toResults")->isVisible());
    QTest::mouseClick(find<QAbstractButton>("toResults"), Qt::LeftButton);
    QCOMPARE(m_rig.window->page(), Page::results);
}

void TestMainWindow::faultButtonsActOnTheSelectedWorkerAndUndoPlaysTheOpposite()
{
    startSmallRun();
    const auto click = [this](const char* name) { QTest::mouseClick(find<QAbstractButton>(name), Qt::LeftButton); };
    const auto stateOf = [this](int worker) {
        return testWorkspace().run()->latest().status.workers.at(std::size_t(worker)).state;
    };
    m_rig.window->runPage().map()->selectWorker(2);
    click("crash");
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), gossip::WorkerState::crashed, kPatienceMs);
    QTRY_VERIFY(find<QAbstractButton>("crash")->isChecked());
    m_rig.window->runPage().map()->selectWorker(1);
    QVERIFY(!find<QAbstractButton>("crash")->isChecked());
    click("slow");
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(1), gossip::WorkerState::slow, kPatienceMs);
    click("cut");
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->latest().status.islands.size(), std::size_t(2), kPatienceMs);
    QTRY_VERIFY(m_rig.window->runPage().statusText().contains(QStringLiteral("Disconnected")));
    m_rig.window->actions().undo->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->latest().status.islands.size(), std::size_t(1), kPatienceMs);
    m_rig.window->actions().undo->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(1), gossip::WorkerState::running, kPatienceMs);
    m_rig.window->actions().redo->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(1), gossip::WorkerState::slow, kPatienceMs);
    m_rig.window->actions().restore->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(1), gossip::WorkerState::running, kPatienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), gossip::WorkerState::running, kPatienceMs);
}

void TestMainWindow::slidersActWhileRunningAndEditTheScenarioAtRest()
{
    gossip::Fault loss;
    loss.kind = gossip::FaultKind::network;
    loss.loss = 0.3;
    testWorkspace().document()->setScenario(endlessScenario());
    m_rig.window->runPage().editor()->applyCommand(loss);
    QCOMPARE(testWorkspace().document()->scenario().network.loss, 0.3);
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(testWorkspace().run()->phase() == RunSession::Phase::running &&
                                 testWorkspace().run()->latest().status.steps > 8,
                             kPatienceMs);
    QCOMPARE(testWorkspace().run()->latest().status.network.loss, 0.3);
    loss.loss = 0.6;
    m_rig.window->runPage().editor()->applyCommand(loss);
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace().run()->latest().status.network.loss, 0.6, kPatienceMs);
    QCOMPARE(testWorkspace().document()->scenario().network.loss, 0.3);
}

void TestMainWindow::aPartitionShowsTheSitesOwnAccuracy()
{
    MetricCards cardsWidget;
    cardsWidget.resize(1200, 100);  // Narrow cards shorten their titles.
    cardsWidget.show();
    cardsWidget.start(endlessScenario(), nullptr);
    RunOverview overview;
    overview.workers = 4;
    overview.accuracy = 0.8;
    overview.averagedAccuracy = 0.85;
    overview.averagedModelAttainable = true;
    overview.state = gossip::RunState::paused;  // shown at once
    cardsWidget.apply(overview);
    const auto texts = [&cardsWidget] {
        QStringList all;
        for (const QLabel* label : cardsWidget.findChildren<QLabel*>()) {
            all << label->text();
        }
        return all;
    };
    QVERIFY(texts().contains(QStringLiteral("Averaged model 85.0 %")));
    overview.averagedModelAttainable = false;
    overview.accuracy = 0.55;
    overview.islands = {{1.0, "A", {0, 1}, 0.63}, {1.0, "B", {2, 3}, 0.47}};
    cardsWidget.apply(overview);
    QVERIFY(!texts().contains(QStringLiteral("Averaged model 85.0 %")));
    QCOMPARE(cardsWidget.card(MetricCards::accuracy).valueText(), QStringLiteral("55.0 %"));
    QVERIFY2(texts().join(QLatin1Char('|')).contains(QStringLiteral("A alone 63.0 %\nB alone 47.0 %")),
             qPrintable(texts().join(QLatin1Char('|'))));
    QVERIFY(!texts().contains(QStringLiteral("80.0 %")));
}

void TestMainWindow::everyTextFollowsTheLanguageWhileRunning()
{
    startSmallRun();
    const auto texts = [this] {
        QMap<const QObject*, QString> all;
        for (const QAbstractButton* button : m_rig.window->findChildren<QAbstractButton*>()) {
            if (button->isVisible() && !button->text().isEmpty()) {
                all[button] = button->text();
            }
        }
        for (const QAction* action : m_rig.window->findChildren<QAction*>()) {
            if (action->objectName() != QLatin1String("language") && action->parent() == m_rig.window.get()) {
                all[action] = action->text();
            }
        }
        return all;
    };
    const auto english = texts();
    m_rig.language().setChoice(QStringLiteral("ja"));
    QTRY_COMPARE(find<QAbstractButton>("cut")->text(), QStringLiteral("切断"));
    const auto japanese = texts();
    for (auto it = english.begin(); it != english.end(); ++it) {
        if (japanese.contains(it.key())) {
            QVERIFY2(japanese.value(it.key()) != it.value(), qPrintable(it.value()));
        }
    }
    QTRY_VERIFY(m_rig.window->runPage().statusText().contains(QStringLiteral("台")));
    QCOMPARE(testWorkspace().run()->phase(), RunSession::Phase::running);
    m_rig.language().setChoice(QStringLiteral("en"));
    QTRY_COMPARE(find<QAbstractButton>("cut")->text(), QStringLiteral("Disconnect"));
}

void TestMainWindow::everyStatusSentenceFitsItsTwoLines()
{
    constexpr int kWidth = 392;  // px: the map's panel without its margins
    QStringList tooWide;
    int lines = 0;
    const QFontMetrics metrics(uiFont(14));
    QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/i18n/gossiplab_ja.ts"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QXmlStreamReader xml(&file);
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) {
            continue;
        }
        const bool text = xml.name() == QLatin1String("source") || xml.name() == QLatin1String("translation");
        if (xml.name() == QLatin1String("name")) {
            context = xml.readElementText();
        }
        if (!text || (!context.endsWith(QLatin1String("Narrator")) && !context.endsWith(QLatin1String("RunPage")))) {
            continue;
        }
        const QString whole = xml.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
        for (QString line : whole.split(QLatin1Char('\n'))) {
            line.replace(QLatin1String("%1"), QLatin1String("86 %"))
                .replace(QLatin1String("%2"), QLatin1String("0:48"));
            ++lines;
            if (metrics.horizontalAdvance(line) > kWidth) {
                tooWide << QStringLiteral("%1 px: %2").arg(metrics.horizontalAdvance(line)).arg(line);
            }
        }
    }
    QVERIFY(lines > 60);
    QVERIFY2(tooWide.isEmpty(), qPrintable(tooWide.join(QLatin1Char('\n'))));
}

void TestMainWindow::themesChangeColorsAtOnceAndAreKept()
{
    m_rig.window->actions().themes[std::size_t(ThemeChoice::dark)]->trigger();
    QVERIFY(theme().dark);
    QCOMPARE(QApplication::palette().color(QPalette::Window), theme().background);
    QVERIFY(qApp->styleSheet().contains(theme().panel.name()));
    QVERIFY(!qApp->styleSheet().contains(QLatin1Char('@')));
    m_rig.window->actions().themes[std::size_t(ThemeChoice::light)]->trigger();
    QVERIFY(!theme().dark);
    QVERIFY(QApplication::palette().color(QPalette::Window).lightness() > 200);
    QCOMPARE(QSettings().value(QStringLiteral("look/theme")).toString(), QStringLiteral("light"));
}

void TestMainWindow::anEntryThatIsNotAllowedIsShownInsteadOfARun()
{
    m_rig.window->actions().advanced->trigger();
    auto* page = m_rig.window->findChild<PreparePage*>();
    page->editor("training.batch")->enterText(QStringLiteral("0"));
    for (QAction* action :
         {m_rig.window->actions().start, m_rig.window->actions().step, m_rig.window->actions().save}) {
        m_rig.window->actions().pages[std::size_t(Page::run)]->trigger();
        m_rig.window->messageBar().hide();
        action->trigger();
        QCOMPARE(testWorkspace().run()->phase(), RunSession::Phase::idle);
        QCOMPARE(m_rig.window->page(), Page::prepare);
        QVERIFY(m_rig.window->messageBar().message().contains(page->firstError()));
    }
}

void TestMainWindow::aNewScenarioHasNoName()
{
    m_rig.window->actions().newScenario->trigger();
    QVERIFY(m_rig.window->windowTitle().contains(QStringLiteral("Untitled")));
    QVERIFY(!testWorkspace().document()->isModified());
    QVERIFY(testWorkspace().document()->path().isEmpty());
}

void TestMainWindow::theSmallestSizeFollowsTheScreen()
{
    const QSize screen = m_rig.window->screen()->availableGeometry().size();
    QVERIFY(m_rig.window->minimumWidth() <= screen.width());
    QVERIFY(m_rig.window->minimumHeight() <= screen.height());
    m_rig.window->setMinimumSize(1, 1);  // as on a smaller screen
    for (const char* language : {"en", "ja"}) {
        m_rig.language().setChoice(QLatin1String(language));
        for (const QSize size : {kScreen1366At125, kScreen1920At200}) {  // Everything fits or scrolls.
            m_rig.window->resize(size);
            processPendingEvents();
            const QSize least = m_rig.window->centralWidget()->minimumSizeHint();
            const int below = m_rig.window->menuBar()->height();
            QVERIFY2(
                least.width() <= size.width(),
                qPrintable(QStringLiteral("%1 × %2 of %3").arg(least.width()).arg(least.height()).arg(size.width())));
            QVERIFY2(
                least.height() <= size.height() - below,
                qPrintable(QStringLiteral("%1 × %2 of %3").arg(least.width()).arg(least.height()).arg(size.width())));
        }
    }
}

void TestMainWindow::everyTextFollowsTheWindowsSize()
{
    m_rig.window->actions().advanced->trigger();
    const auto textSizes = [this](const QSize& size) {
        m_rig.window->resize(size);
        processPendingEvents();
        QList<std::pair<QPointer<const QWidget>, int>> all;  // some pages make their widgets anew when they are shown
        for (int page = 0; page < kPageCount; ++page) {
            m_rig.window->setPage(Page(page));
            for (const QWidget* widget : m_rig.window->findChildren<QWidget*>()) {
                if (widget->isVisible() && (widget->inherits("QLabel") || widget->inherits("QPushButton"))) {
                    all.emplaceBack(widget, QFontInfo(widget->font()).pixelSize());
                }
            }
        }
        return all;
    };
    for (const ThemeChoice choice : {ThemeChoice::dark, ThemeChoice::light}) {  // Each change restyles all widgets.
        m_rig.themes().setChoice(choice);
        const auto usual = textSizes({1280, 800});
        const auto large = textSizes({3840, 2160});
        QStringList stuck;
        int compared = 0;
        for (const auto& [widget, before] : usual) {
            for (const auto& [same, after] : large) {
                if (widget.isNull() || widget != same) {
                    continue;
                }
                ++compared;
                if (after < 1.4 * before) {
                    stuck << QStringLiteral("%1 px: %2").arg(before).arg(widget->property("text").toString());
                }
            }
        }
        QVERIFY(compared > 100);
        QVERIFY2(stuck.isEmpty(), qPrintable(stuck.join(u'\n')));
    }
    m_rig.open();  // The next window keeps the settings.
    QCOMPARE(QFontInfo(find<QWidget>("cut")->font()).pixelSize(), 13);
}

QTEST_MAIN(TestMainWindow)

}  // namespace test_main_window

#include "test_main_window.moc"
