// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that Simple mode stays simple, and the Start page with its demo.
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/common/message_bar.h"
#include "ui/data/study/study_screen.h"
#include "ui/prepare/prepare_page.h"
#include "ui/prepare/scenario_list.h"
#include "ui/results/results_page.h"
#include "ui/run/presenter_page.h"

#include <QAbstractSlider>
#include <QDir>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QTabWidget>

#include <algorithm>
#include <array>

namespace test_simple_mode {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;
constexpr int kDemoPatienceMs = 1800000;  // Enough for a build with sanitizers.
constexpr QSize kLaptopWindow(1366, 700);
/// In the order of Page. The run bar counts for every page that shows it.
constexpr std::array<qsizetype, kPageCount> kMaxControls = {4, 15, 2, 9, 7, 14, 13};

/// Returns the visible controls of the window, without the page rail and the menus. A tab widget stands for its bar.
QList<const QWidget*> visibleControls(const MainWindow& window)
{
    QList<const QWidget*> controls;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        const bool isControl = widget->inherits("QAbstractButton") || widget->inherits("QComboBox") ||
                               widget->inherits("QAbstractSpinBox") || widget->inherits("QLineEdit") ||
                               widget->inherits("QSlider") || widget->inherits("QTabWidget") ||
                               widget->inherits("QAbstractItemView");
        if (isControl && widget->isVisible() && !isPartOfAnother(widget) &&
            !window.findChild<PageRail*>()->isAncestorOf(widget)) {
            controls << widget;
        }
    }
    return controls;
}

bool isWhollyInSight(const QWidget* widget)
{
    return widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect();
}

}  // namespace

class TestSimpleMode : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(QStringLiteral("en"), kLaptopWindow); }
    void cleanup() { m_rig.close(); }
    void pagesHaveFewControlsAndPrepareDoesNotScroll_data();
    void pagesHaveFewControlsAndPrepareDoesNotScroll();
    void onlyTheUserChangesTheMode();
    void hiddenSettingsFollowTheVisibleOnes();
    void presenterModeShowsTheCurrentPage();
    void theStartPageComesFirstAndTheLastScenarioIsKept();
    void theDemoEndsOnTheStudyAndLeadsToTheUsersData();

private:
    template <class Widget = QPushButton>
    Widget* find(const char* name = nullptr)
    {
        return m_rig.window->findChild<Widget*>(QString::fromLatin1(name));
    }
    [[nodiscard]] const gossip::Scenario& scenario() { return m_rig.workspace().document()->scenario(); }
    void checkPages(const char* state);

    WindowRig m_rig;
};

void TestSimpleMode::checkPages(const char* state)
{
    static const QRegularExpression jargon(QStringLiteral("\\bseed|frames/s|sum-weight|JSON|シード"),
                                           QRegularExpression::CaseInsensitiveOption);
    for (int page = 0; page < kPageCount; ++page) {
        m_rig.window->setPage(Page(page));
        processPendingEvents();
        const QList<const QWidget*> controls = visibleControls(*m_rig.window);
        const QByteArray where = QByteArray(state) + ", " + PageRail::title(Page(page)).toUtf8();
        qInfo("%s: %d controls", where.constData(), int(controls.size()));
        QVERIFY2(controls.size() <= kMaxControls[std::size_t(page)], where.constData());
        QVERIFY2(std::count_if(controls.begin(), controls.end(),
                               [](const QWidget* control) {
                                   return control->property("role") == QStringLiteral("primary") &&
                                          isWhollyInSight(control);
                               }) == 1,
                 where.constData());
        for (const QLabel* label : m_rig.window->findChildren<QLabel*>()) {
            QVERIFY2(!label->isVisible() || !label->text().contains(jargon), qPrintable(label->text()));
        }
    }
}

void TestSimpleMode::pagesHaveFewControlsAndPrepareDoesNotScroll_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestSimpleMode::pagesHaveFewControlsAndPrepareDoesNotScroll()
{
    QFETCH(QString, language);
    m_rig.open(language, kLaptopWindow);
    checkPages("at first");

    m_rig.window->setPage(Page::prepare);
    const auto* form = find<PreparePage>();
    const auto scrolls = [this, form] {
        const auto areas = find<QStackedWidget>()->findChildren<QScrollArea*>();
        return std::any_of(areas.begin(), areas.end(),
                           [](const QScrollArea* area) {
                               return area->isVisible() &&
                                      area->verticalScrollBar()->maximum() + area->horizontalScrollBar()->maximum() > 0;
                           }) ||
               !form->isVisible();
    };
    for (const QFileInfo& file :
         QDir(bundledPath(QStringLiteral("scenarios"))).entryInfoList({QStringLiteral("*.json")})) {
        QString error;
        QVERIFY(m_rig.workspace().document()->open(file.filePath(), &error));
        processPendingEvents();
        QTRY_VERIFY2(!scrolls(), qPrintable(file.fileName()));
        const auto rows = form->findChildren<FieldEditor*>();
        QVERIFY(std::count_if(rows.begin(), rows.end(), [](const QWidget* row) { return row->isVisible(); }) <= 8);
    }

    gossip::Scenario brief = endlessScenario();
    brief.clock = gossip::Clock::simulated;
    brief.stop.seconds = 2.0;
    m_rig.workspace().document()->setScenario(brief);
    m_rig.workspace().start();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    checkPages("after a run");
}

void TestSimpleMode::onlyTheUserChangesTheMode()
{
    const auto* form = find<PreparePage>();
    m_rig.window->resize(2560, 1440);
    processPendingEvents();
    QVERIFY(m_rig.window->actions().simple->isChecked());
    QVERIFY(form->editor("seed") == nullptr);
    find<QAbstractButton>("advancedMode")->click();
    m_rig.window->resize(kLaptopWindow);
    processPendingEvents();
    QVERIFY(m_rig.window->actions().advanced->isChecked());
    QVERIFY(form->editor("seed") != nullptr);
}

void TestSimpleMode::hiddenSettingsFollowTheVisibleOnes()
{
    const auto* form = find<PreparePage>();
    const auto choices = [form](const char* path) { return qobject_cast<QComboBox*>(form->editor(path)->editor()); };
    QCOMPARE(choices("protocol.id")->count(), 5);

    gossip::Scenario limited = scenario();
    limited.stop = {.epochs = 2.0};
    limited.stop.seconds = 15.0;
    m_rig.workspace().document()->setScenario(limited);
    form->editor("stop.epochs")->enterText(QStringLiteral("6"));
    QCOMPARE(scenario().stop.epochs, 6.0);
    QCOMPARE(scenario().stop.seconds, 45.0);
    form->editor("stop.epochs")->enterText(QStringLiteral("0"));
    QVERIFY(!form->firstError().isEmpty());

    m_rig.window->openAtStart(QStringLiteral("three-plants"));
    QCOMPARE(choices("protocol.id")->count(), 6);
    form->editor("stop.steps")->enterText(QStringLiteral("600"));
    QCOMPARE(scenario().evaluation.everyS, 0.0);  // The interval follows the length of the run by itself.
    Q_EMIT choices("dataset.id")->activated(choices("dataset.id")->findData(QStringLiteral("fashion-mnist")));
    QCOMPARE(scenario().dataset.id, std::string("fashion-mnist"));
    QVERIFY(scenario().dataset.partition.kind == gossip::PartitionKind::groups);  // These images have no sites.
}

void TestSimpleMode::presenterModeShowsTheCurrentPage()
{
    MainWindow& window = *m_rig.window;
    window.setPage(Page::results);
    window.setPresenterMode(true);
    QVERIFY(find<ResultsPage>()->isVisible() && !find<PageRail>()->isVisible());
    window.setPage(Page::run);
    QVERIFY(find<PresenterPage>()->isVisible());
    window.setPage(Page::prepare);
    QVERIFY(find<PreparePage>()->isVisible() && window.isFullScreen());
    QTest::keyClick(find<PreparePage>(), Qt::Key_Escape);
    QVERIFY(find<PageRail>()->isVisible() && !window.isFullScreen());
    QCOMPARE(window.page(), Page::prepare);
}

void TestSimpleMode::theStartPageComesFirstAndTheLastScenarioIsKept()
{
    Q_EMIT find<ScenarioList>()->chosen(bundledPath(QStringLiteral("scenarios/straggler.json")));
    m_rig.restart();
    QCOMPARE(m_rig.window->page(), Page::start);
    QCOMPARE(scenario().name, std::string("straggler"));
    find("startLessons")->click();
    QCOMPARE(m_rig.window->page(), Page::learn);
    m_rig.window->actions().openData->trigger();
    QVERIFY(find("importFolder")->isVisible());
}

void TestSimpleMode::theDemoEndsOnTheStudyAndLeadsToTheUsersData()
{
    m_rig.window->setPage(Page::start);
    find("startDemo")->click();
    QCOMPARE(m_rig.window->page(), Page::run);
    QCOMPARE(scenario().dataset.id, std::string("surface"));
    QTRY_VERIFY(m_rig.window->messageBar().isVisible());
    const StudySession& session = find<StudyScreen>()->session();
    QTRY_VERIFY_WITH_TIMEOUT(session.hasResults() && !session.isActive() && !session.isOutdated(), kDemoPatienceMs);
    QCOMPARE(m_rig.window->page(), Page::study);
    QVERIFY(!m_rig.window->messageBar().isVisible() && !m_rig.workspace().document()->isModified());
    QVERIFY(session.study()->gossipOverLocal.mean > 0.0);
    processPendingEvents();
    QVERIFY(isWhollyInSight(find("studyTryData")));
    QCOMPARE(find("studyTryData")->property("role").toString(), QStringLiteral("primary"));
    find("studyTryData")->click();
    QVERIFY(find("importFolder")->isVisible());
}

QTEST_MAIN(TestSimpleMode)

}  // namespace test_simple_mode

#include "test_simple_mode.moc"
