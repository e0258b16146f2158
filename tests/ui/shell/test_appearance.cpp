// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the first impression of the window: everything is visible, distinguishable and labeled, and leads to a next
// step.
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/bundled_files.h"
#include "ui/plot/fault_strips.h"
#include "ui/plot/metric_cards.h"
#include "ui/prepare/scenario_list.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/timeline.h"
#include "ui/session/workspace.h"
#include "ui/shell/actions.h"

#include <QCheckBox>
#include <QDialog>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>
#include <QTest>
#include <QWheelEvent>

namespace test_appearance {

using namespace gossip;
using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;

double luminance(const QColor& color)
{
    const auto linear = [](double c) { return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4); };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

double contrast(const QColor& a, const QColor& b)
{
    const double high = std::max(luminance(a), luminance(b));
    const double low = std::min(luminance(a), luminance(b));
    return (high + 0.05) / (low + 0.05);
}

/// Returns the largest contrast between the background and any pixel of the check box's indicator.
double boxContrast(QCheckBox& box)
{
    const QImage image = box.grab(QRect(0, 0, 20, box.height())).toImage();
    double most = 1.0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            most = std::max(most, contrast(image.pixelColor(x, y), theme().panel));
        }
    }
    return most;
}

}  // namespace

class TestAppearance : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void helpIsWholeOnASmallScreen_data();
    void helpIsWholeOnASmallScreen();
    void checkBoxesStandOutInBothThemes();
    void arrowsAndTicksCanBeDrawn() { QVERIFY(!QImage(QStringLiteral(":/icons/down_light.svg")).isNull()); }
    void everyPageHasOnePrimaryButton();
    void aPausedRunHasOneResumeButton();
    void theEndLeadsToResults();
    void sitesHaveAFrameAndANameFromTheStart();
    void theRatioToAllReduceStandsBesideTheTraffic();
    void faultsThatOverlapStandInRows();
    void signsOfTheTimelineDoNotCoverEachOther();
    void everyShippedScenarioIsInAGroupAndFound();
    void allClassesAreWholeInTheSmallestWindow();
    void namesStayOnTheMapInPresenterMode();
    void cleanupTestCase() { m_rig.close(); }

private:
    template <typename Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    void runFor(double seconds);

    WindowRig m_rig;
};

/// A simulated run of two sites that ends by itself.
void TestAppearance::runFor(double seconds)
{
    Scenario scenario = endlessScenario();
    scenario.clock = Clock::simulated;
    scenario.stop.seconds = seconds;
    m_rig.workspace().document()->setScenario(scenario);
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestAppearance::helpIsWholeOnASmallScreen_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestAppearance::helpIsWholeOnASmallScreen()
{
    QFETCH(QString, language);
    m_rig.open(language, {1180, 680});
    QTest::mouseClick(find<QAbstractButton>("mapSigns"), Qt::LeftButton);
    auto* legend = find<QWidget>("signLegend");
    QVERIFY(legend != nullptr);
    QVERIFY(legend->screen()->availableGeometry().contains(legend->geometry()));
    legend->close();
    for (QAction* action : {m_rig.window->actions().about, m_rig.window->actions().shortcuts}) {
        action->trigger();
        processPendingEvents();
        auto* dialog = m_rig.window->findChild<QDialog*>();
        QVERIFY(dialog != nullptr);
        QVERIFY2(dialog->width() <= 1180,
                 qPrintable(QStringLiteral("%1×%2").arg(dialog->width()).arg(dialog->height())));
        QVERIFY2(dialog->height() <= 640,
                 qPrintable(QStringLiteral("%1×%2").arg(dialog->width()).arg(dialog->height())));
        QVERIFY(m_rig.window->geometry().contains(dialog->geometry()));
        for (const QLabel* label : dialog->findChildren<QLabel*>()) {
            const int needed = label->wordWrap() ? label->heightForWidth(label->width()) : label->sizeHint().height();
            QVERIFY2(label->height() >= needed, qPrintable(label->text()));
            QVERIFY2((label->wordWrap() || label->width() >= label->sizeHint().width()), qPrintable(label->text()));
        }
        dialog->close();
        QTRY_VERIFY(m_rig.window->findChild<QDialog*>() == nullptr);
    }
}

void TestAppearance::checkBoxesStandOutInBothThemes()
{
    m_rig.open();
    for (const ThemeChoice choice : {ThemeChoice::light, ThemeChoice::dark}) {
        m_rig.themes().setChoice(choice);
        for (const bool checked : {false, true}) {
            QCheckBox box;
            box.setStyleSheet(QStringLiteral("QCheckBox { background: %1; }").arg(theme().panel.name()));
            box.setChecked(checked);
            box.resize(40, 24);
            QVERIFY2(boxContrast(box) >= 3.0, qPrintable(QString::number(boxContrast(box))));
        }
    }
    m_rig.themes().setChoice(ThemeChoice::system);
}

void TestAppearance::everyPageHasOnePrimaryButton()
{
    m_rig.open();
    const auto check = [this](const char* state) {
        for (int page = 0; page < kPageCount; ++page) {
            m_rig.window->setPage(Page(page));
            QStringList leading;
            for (const QPushButton* button : m_rig.window->findChildren<QPushButton*>()) {
                if (button->isVisible() && button->property("role") == QStringLiteral("primary")) {
                    leading << button->text();
                }
            }
            QVERIFY2(leading.size() == 1, qPrintable(QStringLiteral("%1, page %2: %3")
                                                         .arg(QLatin1String(state))
                                                         .arg(page + 1)
                                                         .arg(leading.join(QStringLiteral(", ")))));
        }
    };
    const auto reach = [this](RunSession::Phase phase) {
        QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), phase, kPatienceMs);
    };
    check("at first");
    runFor(2.0);
    check("after a run");
    m_rig.window->setPage(Page::run);
    m_rig.window->runPage().history()->lookBack(1.0);
    check("looking back");

    m_rig.workspace().document()->setScenario(endlessScenario());

    m_rig.window->actions().start->trigger();
    reach(RunSession::Phase::running);
    check("in a run");
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.window->runPage().history()->newestS() > 0.5, kPatienceMs);
    m_rig.window->runPage().history()->lookBack(0.2);
    check("looking back in a run");
    m_rig.window->runPage().history()->backToLive();
    m_rig.window->actions().pause->trigger();
    reach(RunSession::Phase::paused);
    check("in a pause");
    m_rig.window->actions().stop->trigger();
    reach(RunSession::Phase::ended);
}

void TestAppearance::aPausedRunHasOneResumeButton()
{
    m_rig.open();
    m_rig.workspace().document()->setScenario(endlessScenario());
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::running, kPatienceMs);
    m_rig.window->actions().pause->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::paused, kPatienceMs);
    QVERIFY(find<QPushButton>("start")->isEnabled());
    QVERIFY(!find<QPushButton>("pause")->isEnabled());
    QVERIFY(find<QPushButton>("start")->text().startsWith(QStringLiteral("Resume")));
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestAppearance::theEndLeadsToResults()
{
    m_rig.open();
    QVERIFY(!find<QPushButton>("toResults")->isVisible());
    runFor(2.0);
    QVERIFY(find<QPushButton>("toResults")->isVisible());
    QTest::mouseClick(find<QPushButton>("toResults"), Qt::LeftButton);
    QCOMPARE(m_rig.window->page(), Page::results);
}

void TestAppearance::sitesHaveAFrameAndANameFromTheStart()
{
    m_rig.open();
    const ClusterMap& map = *m_rig.window->runPage().map();
    const auto& sites = map.backdrop().siteFrames();
    QCOMPARE(sites.size(), std::size_t(2));
    QCOMPARE(sites[0].name, QStringLiteral("Site A"));
    QVERIFY(!sites[0].frame.intersects(sites[1].frame));
    for (std::size_t site = 0; site < 2; ++site) {
        QVERIFY(map.sceneRect().contains(sites[site].frame));
        for (const int worker : m_rig.workspace().document()->scenario().workers.groups[site].second) {
            QVERIFY(sites[site].frame.contains(map.mapLayout().footprint(worker)));
        }
    }
    m_rig.window->runPage().map()->setArrangement(MapArrangement::ring);  // All workers are on one ring.
    Scenario mixed = m_rig.workspace().document()->scenario();
    mixed.workers.groups = {{"A", {0, 2, 4, 6}}, {"B", {1, 3, 5, 7}}};
    m_rig.workspace().document()->setScenario(*checkScenario(mixed));
    m_rig.window->runPage().map()->setArrangement(MapArrangement::ring);
    QVERIFY(map.backdrop().siteFrames().empty());
}

void TestAppearance::theRatioToAllReduceStandsBesideTheTraffic()
{
    m_rig.open();
    runFor(3.0);
    const MetricCard& card = m_rig.window->runPage().metricCards().card(MetricCards::traffic);
    QVERIFY2(card.ratio().startsWith(QStringLiteral("1/")), qPrintable(card.ratio()));
    const QString unit = card.valueText().section(u' ', 1);
    QVERIFY2(card.note().contains(u' ' + unit), qPrintable(card.valueText() + u'\n' + card.note()));
}

void TestAppearance::faultsThatOverlapStandInRows()
{
    const std::vector<FaultBand> bands{{FaultKind::crash, 2, 1.0, 5.0},
                                       {FaultKind::crash, 5, 3.0, 8.0},
                                       {FaultKind::partition, -1, 4.0, 9.0},
                                       {FaultKind::slow, 1, 8.5, INFINITY}};
    const std::vector<ChartFaultStrip> stretches = layOutFaultStrips(bands, 20.0);
    QCOMPARE(stretches.size(), std::size_t(3));
    QCOMPARE(stretches[0].workers, (std::vector<int>{2, 5}));  // Same kind: one span.
    QCOMPARE(stretches[0].endS, 8.0);
    QCOMPARE(stretches[1].row, 1);
    QCOMPARE(stretches[2].row, 0);  // the first row is free again
    QCOMPARE(stretches[2].endS, 20.0);
}

void TestAppearance::signsOfTheTimelineDoNotCoverEachOther()
{
    m_rig.open();
    Scenario scenario = endlessScenario();
    for (const double atS : {10.0, 10.2, 10.4, 11.0, 400.0}) {
        Fault fault = fake::faultOf(FaultKind::crash, {0});
        fault.atS = atS;
        scenario.faults.push_back(fault);
    }
    Timeline timeline;
    timeline.resize(900, 56);
    timeline.setScenario(scenario);
    std::vector<double> places = timeline.iconPositions();
    QCOMPARE(places[4], timeline.xOf(400.0));  // An isolated icon is not shifted.
    std::sort(places.begin(), places.end());
    for (std::size_t i = 1; i < places.size(); ++i) {
        QVERIFY(places[i] - places[i - 1] >= 16.0);
    }
}

void TestAppearance::everyShippedScenarioIsInAGroupAndFound()
{
    m_rig.open();
    m_rig.window->actions().advanced->trigger();
    m_rig.window->setPage(Page::prepare);
    auto* list = m_rig.window->findChild<ScenarioList*>();
    const auto shown = [list] {
        int cards = 0;
        for (int row = 0; row < list->count(); ++row) {
            cards += !list->item(row)->isHidden() && list->item(row)->flags().testFlag(Qt::ItemIsEnabled);
        }
        return cards;
    };
    const auto shipped = QDir(bundledPath(QStringLiteral("scenarios"))).entryList({QStringLiteral("*.json")}).size();
    QCOMPARE(shown(), int(shipped));
    find<QLineEdit>("findScenario")->setText(QStringLiteral("clothing two SITES"));
    QCOMPARE(shown(), 1);
    find<QLineEdit>("findScenario")->clear();
    QCOMPARE(shown(), int(shipped));
}

void TestAppearance::allClassesAreWholeInTheSmallestWindow()
{
    m_rig.open(QStringLiteral("en"), {1180, 680});
    Scenario scenario = m_rig.workspace().document()->scenario();
    scenario.clock = Clock::simulated;
    scenario.model.id = "softmax";
    scenario.dataset.trainLimit = 2000;
    scenario.stop.epochs = 1.0;
    m_rig.workspace().document()->setScenario(*checkScenario(scenario));
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
    m_rig.window->setPage(Page::results);
    processPendingEvents();
    for (const char* name : {"scoreTable", "confusionTable"}) {
        const auto* table = find<QTableView>(name);
        const int last = table->model()->rowCount() - 1;
        QCOMPARE(last, 9);
        const int bottom = table->rowViewportPosition(last) + table->rowHeight(last);
        QVERIFY2(
            bottom <= table->viewport()->height(),
            qPrintable(
                QStringLiteral("%1: %2 of %3").arg(QLatin1String(name)).arg(bottom).arg(table->viewport()->height())));
    }
}

void TestAppearance::namesStayOnTheMapInPresenterMode()
{
    m_rig.open(QStringLiteral("ja"), {1280, 800});
    m_rig.window->setPresenterMode(true);
    m_rig.window->setWindowState(Qt::WindowNoState);
    m_rig.window->resize(1280, 800);
    QTRY_VERIFY(m_rig.window->runPage().map()->mapLayout().showsNames);
    QVERIFY(m_rig.window->runPage().map()->backdrop().siteFrames().size() == 2);
    m_rig.window->setPresenterMode(false);
    m_rig.window->setWindowState(Qt::WindowNoState);
    m_rig.window->resize(1280, 768);
    const RunPage& page = m_rig.window->runPage();  // The page must fit into the window.
    QTRY_COMPARE(page.height(), page.parentWidget()->height());
}

QTEST_MAIN(TestAppearance)

}  // namespace test_appearance

#include "test_appearance.moc"
