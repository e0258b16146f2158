// SPDX-License-Identifier: GPL-3.0-or-later
// Tests every page in both languages: no text is clipped at any screen size, and every control has a name and a help
// text.
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/map/worker_item.h"
#include "ui/run/run_page.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSlider>
#include <QAbstractSpinBox>
#include <QButtonGroup>
#include <QComboBox>
#include <QGraphicsView>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSet>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace test_every_page {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;
constexpr int kMaxTabs = 250;  // more than any page has controls
constexpr int kSettles = 40;   // Polls of a page before clipping counts as a failure.
constexpr std::array kSizes = {kScreen1920At200, kScreen1366At125,  QSize(1180, 680),
                               QSize(1280, 800), QSize(1920, 1080), QSize(3840, 2160)};

QList<QWidget*> controlsOf(const QWidget* window)
{
    QList<QWidget*> controls;
    for (QWidget* widget : window->findChildren<QWidget*>()) {
        const bool control = qobject_cast<QAbstractButton*>(widget) || qobject_cast<QAbstractSlider*>(widget) ||
                             qobject_cast<QComboBox*>(widget) || qobject_cast<QLineEdit*>(widget) ||
                             qobject_cast<QAbstractSpinBox*>(widget) || qobject_cast<QAbstractItemView*>(widget) ||
                             qobject_cast<QGraphicsView*>(widget) || qobject_cast<QTabWidget*>(widget);
        if (control && !isPartOfAnother(widget)) {
            controls << widget;
        }
    }
    return controls;
}

QString nameOf(const QWidget* widget)
{
    const auto* button = qobject_cast<const QAbstractButton*>(widget);
    return QStringLiteral("%1 \"%2\" %3")
        .arg(QLatin1String(widget->metaObject()->className()), widget->objectName(),
             button ? button->text() : QString());
}

/// Returns a widget's help text. For a slider, that is the text of the control that contains it.
QString explanationOf(const QWidget* widget)
{
    return widget->whatsThis().isEmpty() && widget->parentWidget() ? widget->parentWidget()->whatsThis()
                                                                   : widget->whatsThis();
}

int sentencesOf(const QString& text)
{
    static const QRegularExpression ends(QStringLiteral("[.!?](\\s|$)|[。？！]"));
    return int(text.count(ends));
}

}  // namespace

class TestEveryPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyControlAndActionIsExplained_data() { languages(); }
    void everyControlAndActionIsExplained();
    void everyControlHasAName_data() { languages(); }
    void everyControlHasAName();
    void theTabKeyReachesEveryControl();
    void noTextIsCutOffOnAnyScreen_data() { languages(); }
    void noTextIsCutOffOnAnyScreen();
    void longNamesOfWorkersAreShownWhole();
    void longNamesDoNotOverlapOnTheMap_data();
    void longNamesDoNotOverlapOnTheMap();
    void threeChartsAreReadableInBothModes();
    void cleanupTestCase() { m_rig.close(); }

private:
    static void languages();
    void checkAllPages(const QString& state);
    void checkPage(const QString& state);

    WindowRig m_rig;
    QStringList m_clipped;
};

void TestEveryPage::languages()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestEveryPage::everyControlAndActionIsExplained()
{
    QFETCH(QString, language);
    m_rig.open(language);
    m_rig.window->actions().advanced->trigger();
    QStringList missing;
    const QList<QWidget*> controls = controlsOf(m_rig.window.get());
    QVERIFY(controls.size() > 60);
    for (const QWidget* widget : controls) {
        if (sentencesOf(explanationOf(widget)) < 2) {
            missing << nameOf(widget) + QStringLiteral(": ") + explanationOf(widget);
        }
    }
    for (const QAction* action : m_rig.window->findChildren<QAction*>()) {
        if (action->parent() == m_rig.window.get() && !action->text().isEmpty() &&
            sentencesOf(action->whatsThis()) < 2) {
            missing << QStringLiteral("action \"%1\": %2").arg(action->objectName(), action->whatsThis());
        }
    }
    missing.removeDuplicates();
    QVERIFY2(missing.isEmpty(), qPrintable(missing.join(QLatin1Char('\n'))));
}

void TestEveryPage::everyControlHasAName()
{
    QFETCH(QString, language);
    m_rig.open(language);
    m_rig.window->actions().advanced->trigger();
    QStringList nameless;
    for (const QWidget* widget : controlsOf(m_rig.window.get())) {
        const auto* button = qobject_cast<const QAbstractButton*>(widget);
        if (widget->accessibleName().isEmpty() && (button == nullptr || button->text().isEmpty()) &&
            !qobject_cast<const QTabWidget*>(widget)) {
            nameless << nameOf(widget);
        }
    }
    QVERIFY2(nameless.isEmpty(), qPrintable(nameless.join(QLatin1Char('\n'))));
}

void TestEveryPage::theTabKeyReachesEveryControl()
{
    m_rig.open();
    m_rig.workspace().document()->setScenario(endlessScenario());
    m_rig.window->actions().advanced->trigger();
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.workspace().run()->phase() == RunSession::Phase::running &&
                                 m_rig.workspace().run()->latest().status.steps > 50,
                             kPatienceMs);
    m_rig.window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_rig.window.get()));
    QStringList missed;
    for (int page = 0; page < kPageCount; ++page) {
        m_rig.window->setPage(Page(page));
        processPendingEvents();
        QSet<const QWidget*> reached;
        for (int i = 0; i < kMaxTabs; ++i) {
            if (const QWidget* now = QApplication::focusWidget(); now != nullptr) {
                for (; now != nullptr; now = now->parentWidget()) {  // Ancestors count as reached too.
                    reached.insert(now);
                }
            }
            QTest::keyClick(QApplication::focusWidget() != nullptr ? QApplication::focusWidget() : m_rig.window.get(),
                            Qt::Key_Tab);
        }
        const auto groupReached =
            [&reached](const QWidget* widget) {  // Tab enters a group of choices, the arrows go on in it
                const auto* button = qobject_cast<const QAbstractButton*>(widget);
                const QList<QAbstractButton*> group = button != nullptr && button->group() != nullptr
                                                          ? button->group()->buttons()
                                                          : QList<QAbstractButton*>();
                return std::any_of(group.begin(), group.end(),
                                   [&reached](const QWidget* other) { return reached.contains(other); });
            };
        for (const QWidget* widget : controlsOf(m_rig.window.get())) {
            if (widget->isVisible() && widget->isEnabled() && !reached.contains(widget) &&
                !reached.contains(widget->focusProxy()) && !groupReached(widget)) {
                missed << QStringLiteral("page %1: %2").arg(page + 1).arg(nameOf(widget));
            }
        }
    }
    QVERIFY2(missed.isEmpty(), qPrintable(missed.join(QLatin1Char('\n'))));
}

void TestEveryPage::checkPage(const QString& state)
{
    QStringList clipped = clippedTexts(m_rig.window.get());
    for (int i = 0; i < kSettles && !clipped.isEmpty(); ++i) {  // Polls until the layout has caught up.
        QTest::qWait(50);
        clipped = clippedTexts(m_rig.window.get());
    }
    for (const QString& text : clipped) {
        m_clipped << state + text;
    }
}

void TestEveryPage::checkAllPages(const QString& state)
{
    for (const QSize& size : kSizes) {
        m_rig.window->resize(size);
        for (int page = 0; page < kPageCount; ++page) {
            m_rig.window->setPage(Page(page));
            processPendingEvents();
            checkPage(QStringLiteral("%1, %2 px, page %3: ").arg(state).arg(size.width()).arg(page + 1));
        }
    }
    m_rig.window->setPage(Page::run);
}

void TestEveryPage::noTextIsCutOffOnAnyScreen()
{
    QFETCH(QString, language);
    m_rig.open(language);
    m_rig.window->setMinimumSize(1, 1);  // as on a smaller screen
    m_clipped.clear();
    checkAllPages(QStringLiteral("first"));
    m_rig.themes().setChoice(m_rig.themes().theme().dark ? ThemeChoice::light : ThemeChoice::dark);
    checkAllPages(QStringLiteral("in another theme"));
    m_rig.workspace().document()->setScenario(endlessScenario());
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.workspace().run()->phase() == RunSession::Phase::running &&
                                 m_rig.workspace().run()->latest().status.steps > 50,
                             kPatienceMs);
    m_rig.window->actions().advanced->trigger();
    checkAllPages(QStringLiteral("running"));
    m_rig.window->actions().cut->trigger();
    m_rig.window->actions().crash->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->latest().status.islands.size(), std::size_t(2), kPatienceMs);
    // Wait until the charts and cards have been given some records and evaluations with the faults in them.
    const double faultS = m_rig.workspace().run()->latest().status.timeS;
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.workspace().run()->latest().status.timeS > faultS + 0.5, kPatienceMs);
    checkAllPages(QStringLiteral("cut"));
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    checkAllPages(QStringLiteral("ended"));
    // Which closing sentence appears is a matter of chance, and the longest ones wrap onto a third line.
    auto* status = m_rig.window->findChild<QLabel*>(QStringLiteral("now"));
    m_rig.window->resize(kSizes[0]);
    processPendingEvents();
    status->setText(QStringLiteral("The run is over. ").repeated(6) + QStringLiteral("\nSee the results."));
    checkPage(QStringLiteral("a long result: "));
    QVERIFY(status->isVisible() && status->height() >= 3 * status->fontMetrics().height());
    m_clipped.removeDuplicates();
    QVERIFY2(m_clipped.isEmpty(), qPrintable(m_clipped.join(QLatin1Char('\n'))));
}

void TestEveryPage::longNamesOfWorkersAreShownWhole()
{
    m_rig.open();
    gossip::Scenario scenario = endlessScenario();
    scenario.workers.names = {"Plant A line 1", "Plant A line 2", "Plant B line 1", "第二工場 検査ライン2号機"};
    m_rig.workspace().document()->setScenario(scenario);
    m_rig.window->actions().advanced->trigger();
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.workspace().run()->phase() == RunSession::Phase::running &&
                                 m_rig.workspace().run()->latest().status.steps > 50,
                             kPatienceMs);
    m_rig.window->actions().crash->trigger();
    m_rig.window->actions().slow->trigger();
    // Wait until the charts and cards have been given some records and evaluations with the faults in them.
    const double faultS = m_rig.workspace().run()->latest().status.timeS;
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.workspace().run()->latest().status.timeS > faultS + 0.5, kPatienceMs);
    const auto cutOff = [this] { return clippedTexts(m_rig.window.get()).join(QLatin1Char('\n')); };
    QTRY_COMPARE(cutOff(), QString());
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestEveryPage::longNamesDoNotOverlapOnTheMap_data()
{
    QTest::addColumn<int>("workers");
    QTest::addColumn<int>("arrangement");
    QTest::addColumn<QSize>("size");
    for (const int workers : {5, 12, 24}) {
        for (const MapArrangement arrangement :
             {MapArrangement::groups, MapArrangement::ring, MapArrangement::circle, MapArrangement::grid}) {
            for (const QSize size : {QSize(1280, 800), QSize(1920, 1080)}) {
                QTest::addRow("%d workers, arrangement %d, %d px", workers, int(arrangement), size.width())
                    << workers << int(arrangement) << size;
            }
        }
    }
}

void TestEveryPage::longNamesDoNotOverlapOnTheMap()
{
    QFETCH(int, workers);
    QFETCH(int, arrangement);
    QFETCH(QSize, size);
    if (m_rig.window == nullptr) {
        m_rig.open();
    }
    m_rig.window->resize(size);
    gossip::Scenario scenario = endlessScenario();
    scenario.workers.count = workers;
    scenario.workers.groups = {{"A", {0, 1}}, {"B", {2, 3, 4}}};
    scenario.workers.names.clear();
    for (int i = 0; i < workers; ++i) {
        scenario.workers.names.push_back(
            (i % 2 == 0 ? "Plant A assembly line " : "第一工場の組立ライン西側の検査装置その") + std::to_string(i));
    }
    scenario.workers.speed.clear();
    const auto checked = gossip::checkScenario(scenario);
    QVERIFY2(checked, checked ? "" : checked.error().str().c_str());
    m_rig.workspace().document()->setScenario(*checked);
    ClusterMap& map = *m_rig.window->runPage().map();
    map.setArrangement(MapArrangement(arrangement));
    processPendingEvents();
    const auto nameOf = [&map](int node) {  // The drawn text, not the available space.
        const WorkerItem& item = map.workerItem(node);
        const double width = std::min(QFontMetricsF(unscaledFont()).horizontalAdvance(item.appearance().name),
                                      item.appearance().maxNameWidth);
        return QRectF(item.pos().x() - width / 2.0, item.pos().y() + item.appearance().radius + 6.0, width, 18.0);
    };
    if (!map.mapLayout().showsNames) {
        QVERIFY2(workers > 5, "The names of five workers must fit on the map in every arrangement.");
        for (int i = 0; i < workers; ++i) {
            QVERIFY(!map.workerItem(i).appearance().showsName);
        }
        return;
    }
    const QRectF all = map.sceneRect();
    for (int i = 0; i < workers; ++i) {
        QVERIFY2(nameOf(i).width() > 0.0, qPrintable(QString::number(i)));
        QVERIFY2(all.contains(nameOf(i)), qPrintable(QString::number(i)));
        for (int j = 0; j < workers; ++j) {
            const QPointF other = map.workerItem(j).pos();
            const double radius = map.mapLayout().radius;
            const bool meets =
                i != j &&
                (nameOf(i).intersects(nameOf(j)) ||
                 nameOf(i).intersects(QRectF(other.x() - radius, other.y() - radius, 2 * radius, 2 * radius)));
            QVERIFY2(!meets, qPrintable(QStringLiteral("%1, %2").arg(i).arg(j)));
        }
    }
}

void TestEveryPage::threeChartsAreReadableInBothModes()
{
    m_rig.open(QStringLiteral("en"), {1366, 700});
    m_rig.window->setPage(Page::run);
    RunPage& page = m_rig.window->runPage();
    for (const bool advanced : {false, true}) {
        page.setAdvanced(advanced);
        m_rig.redrawCharts();
        for (const char* name : {"accuracyChart", "lossChart", "divergenceChart"}) {
            const auto* chart = page.findChild<TimeChart*>(QLatin1String(name));
            QVERIFY2(chart->isVisible(), name);
            QTRY_VERIFY2(chart->chart()->plotArea().width() >= 170 && chart->chart()->plotArea().height() >= 110, name);
        }
        for (const char* name : {"drawerTabs", "latency"}) {
            QCOMPARE(page.findChild<QWidget*>(QLatin1String(name))->isVisible(), advanced);
        }
    }
}

QTEST_MAIN(TestEveryPage)

}  // namespace test_every_page

#include "test_every_page.moc"
