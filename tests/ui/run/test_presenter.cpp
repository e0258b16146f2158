// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/waiting.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/metric_cards.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/narrator.h"
#include "ui/run/presenter_page.h"
#include "ui/run/run_page.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFontMetrics>
#include <QMenuBar>
#include <QMouseEvent>
#include <QPointer>
#include <QSettings>
#include <QTest>

namespace test_presenter {

using namespace gossip::ui;

namespace {

constexpr QSize kScreen(1920, 1080);
constexpr int kPatienceMs = 60000;  // Under sanitizers, the final evaluation alone takes over 20 s.

gossip::Scenario scripted()
{
    gossip::Scenario scenario = gossip::fake::twoSites();
    scenario.scenes = {{5.0, 4.0, {{"en", "first"}, {"ja", "最初"}}}, {7.0, 3.0, {{"en", "second"}}}};
    return scenario;
}

RunOverview at(double timeS)
{
    RunOverview overview;
    overview.timeS = timeS;
    overview.workers = 8;
    return overview;
}

}  // namespace

/// Tests the full-screen presenter mode.
class TestPresenter : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_rig.open(); }
    void cleanup() { m_rig.close(); }
    void scenesStandFromTheirTimeUntilTheNextOne();
    void manualFaultsHideTheCaptionsOfAFaultFreeScript();
    void everyTextIsLargeEnoughAndFits_data();
    void everyTextIsLargeEnoughAndFits();
    void workersAreLargeEnoughForProjection();
    void aFinerScreenShowsTheSameShare();
    void faultButtonsAppearWithTheMouseAndAct();
    void faultButtonsCoverNothing_data();
    void faultButtonsCoverNothing();
    void viewsComeBackAfterwards();
    void theWindowCanBeDestroyedWhilePresenting();

private:
    void presentOn(QSize screen);
    void moveMouse();
    [[nodiscard]] PresenterPage& presenter() { return *m_rig.window->findChild<PresenterPage*>(); }

    WindowRig m_rig;
};

/// Resizes the window explicitly, because the platform's screen has a different size.
void TestPresenter::presentOn(QSize screen)
{
    m_rig.window->setPresenterMode(true);
    m_rig.window->setWindowState(Qt::WindowNoState);
    m_rig.window->resize(screen);
    QTRY_COMPARE(presenter().size(), screen);
}

/// Sends the event directly, because the platform's pointer may already be at that position.
void TestPresenter::moveMouse()
{
    QMouseEvent move(QEvent::MouseMove, QPointF(50, 50), QPointF(50, 50), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
    QApplication::sendEvent(m_rig.window->runPage().map()->viewport(), &move);
}

void TestPresenter::scenesStandFromTheirTimeUntilTheNextOne()
{
    const gossip::Scenario scenario = scripted();
    const auto captionAtTime = [&scenario](double timeS) { return Narrator::sceneCaption(scenario, at(timeS)); };
    QCOMPARE(captionAtTime(4.9), QString());
    QCOMPARE(captionAtTime(5.0), QStringLiteral("first"));
    QCOMPARE(captionAtTime(6.9), QStringLiteral("first"));
    QCOMPARE(captionAtTime(7.0), QStringLiteral("second"));
    QCOMPARE(captionAtTime(9.9), QStringLiteral("second"));
    QCOMPARE(captionAtTime(10.0), QString());
}

void TestPresenter::manualFaultsHideTheCaptionsOfAFaultFreeScript()
{
    gossip::Scenario scenario = scripted();
    RunOverview overview = at(5.0);
    overview.down = {1};
    QCOMPARE(Narrator::sceneCaption(scenario, overview), QString());
    scenario.faults.resize(1);
    QCOMPARE(Narrator::sceneCaption(scenario, overview), QStringLiteral("first"));
    overview.state = gossip::RunState::paused;
    QCOMPARE(Narrator::sceneCaption(scenario, overview), QString());
}

void TestPresenter::everyTextIsLargeEnoughAndFits_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestPresenter::everyTextIsLargeEnoughAndFits()
{
    QFETCH(QString, language);
    m_rig.language().setChoice(language);
    m_rig.window->actions().start->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.window->workspace().run()->latest().status.steps > 0, kPatienceMs);
    m_rig.window->actions().pause->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.window->workspace().run()->phase(), RunSession::Phase::paused, kPatienceMs);
    presentOn(kScreen);
    // Uses a partition, with the longest values that a run of the first example shows.
    gossip::RunUpdate cut = gossip::fake::updateAt(m_rig.window->workspace().document()->scenario(), 72.0);
    cut.status.bytesSent = 12'340'000'000;
    gossip::fake::cutOff(cut, m_rig.window->workspace().document()->scenario(), 0.63, 0.47);
    cut.status.state = gossip::RunState::paused;  // Metrics update immediately when paused.
    gossip::Record& record = cut.delta.records.front();
    for (gossip::GroupRow& site : record.groups) {
        site.balancedAccuracy = site.testAccuracy;
    }
    const auto expected = gossip::scoreOf(record.metrics, gossip::Metric::accuracy);
    QVERIFY(expected < 0.63);
    Q_EMIT m_rig.window->workspace().run()->updated(cut);
    moveMouse();
    QTRY_VERIFY(presenter().findChild<QAbstractButton*>(QStringLiteral("presenterCut"))->isVisible());
    int labels = 0;
    for (const FitLabel* label : presenter().findChildren<FitLabel*>()) {
        ++labels;
        QVERIFY2(label->font().pixelSize() >= 36,
                 qPrintable(QStringLiteral("%1 px: %2").arg(label->font().pixelSize()).arg(label->text())));
        QVERIFY2(label->fontMetrics().horizontalAdvance(label->text()) <= label->width(), qPrintable(label->text()));
        QVERIFY2(label->fontMetrics().height() <= label->height(), qPrintable(label->text()));
    }
    QCOMPARE(labels, 10);
    // The headline is the mean of the sites' own models.
    QCOMPARE(m_rig.window->runPage().metricCards().card(MetricCards::accuracy).valueText(), percentText(expected));
    QCOMPARE(presenter().findChild<FitLabel*>(QStringLiteral("presenterSentence"))->font().pixelSize(), 48);
    for (const QAbstractButton* button : presenter().findChildren<QAbstractButton*>()) {
        if (!button->objectName().startsWith(QLatin1String("presenter"))) {
            continue;
        }
        QVERIFY(button->font().pixelSize() >= 36);
        QVERIFY2(button->width() >= button->sizeHint().width(), qPrintable(button->text()));
    }
}

void TestPresenter::workersAreLargeEnoughForProjection()
{
    presentOn(kScreen);
    const ClusterMap& map = *m_rig.window->runPage().map();
    QVERIFY(presenter().isAncestorOf(&map));
    const double scale = map.transform().m11();
    QVERIFY2(map.mapLayout().radius * scale >= 44.0, qPrintable(QString::number(map.mapLayout().radius * scale)));
    QVERIFY(11.0 * scale >= 35.9);
}

void TestPresenter::aFinerScreenShowsTheSameShare()
{
    presentOn(2 * kScreen);
    QCOMPARE(presenter().findChild<FitLabel*>(QStringLiteral("presenterSentence"))->font().pixelSize(), 2 * 48);
    QVERIFY(m_rig.window->runPage().map()->transform().m11() * 11.0 >= 2 * 35.9);
}

void TestPresenter::faultButtonsAppearWithTheMouseAndAct()
{
    m_rig.window->setPresenterMode(true);
    m_rig.window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.window->workspace().run()->phase(), RunSession::Phase::running, kPatienceMs);
    auto* cut = presenter().findChild<QAbstractButton*>(QStringLiteral("presenterCut"));
    QVERIFY(!cut->isVisible());
    moveMouse();
    QTRY_VERIFY(cut->isVisible());
    const QString before = cut->text();
    QTest::mouseClick(cut, Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.window->workspace().run()->latest().status.islands.size(), std::size_t(2),
                              kPatienceMs);
    QTRY_VERIFY(cut->text() != before);
    QTRY_VERIFY(presenter().statusText().contains(QStringLiteral("Disconnected")));
    m_rig.window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.window->workspace().run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestPresenter::faultButtonsCoverNothing_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("screen");
    for (const char* language : {"en", "ja"}) {
        for (const QSize screen : {QSize(1280, 800), kScreen}) {
            QTest::addRow("%s %d", language, screen.width()) << QString::fromLatin1(language) << screen;
        }
    }
}

void TestPresenter::faultButtonsCoverNothing()
{
    QFETCH(QString, language);
    QFETCH(QSize, screen);
    m_rig.language().setChoice(language);
    presentOn(screen);
    processPendingEvents();
    const ClusterMap& map = *m_rig.window->runPage().map();
    const QRect before(map.mapTo(&presenter(), QPoint()), map.size());
    moveMouse();
    auto* cut = presenter().findChild<QAbstractButton*>(QStringLiteral("presenterCut"));
    QTRY_VERIFY(cut->isVisible());
    processPendingEvents();
    const auto placeOf = [this](const QWidget& widget) {
        return QRect(widget.mapTo(&presenter(), QPoint()), widget.size());
    };
    QCOMPARE(placeOf(map), before);  // nothing moves
    QList<QRect> taken{placeOf(map), placeOf(*m_rig.window->runPage().accuracyChart())};
    for (const FitLabel* label : presenter().findChildren<FitLabel*>()) {
        taken << placeOf(*label);
    }
    int buttons = 0;
    for (const QAbstractButton* button : presenter().findChildren<QAbstractButton*>()) {
        if (!button->objectName().startsWith(QLatin1String("presenter"))) {
            continue;
        }
        ++buttons;
        const QRect place = placeOf(*button);
        QVERIFY2(presenter().rect().contains(place), qPrintable(button->text()));
        QVERIFY2(button->width() >= button->fontMetrics().horizontalAdvance(button->text()) + 16,
                 qPrintable(button->text()));
        for (const QRect& other : taken) {
            QVERIFY2(!place.intersects(other), qPrintable(button->text()));
        }
        taken << place;
    }
    QCOMPARE(buttons, 3);
    m_rig.language().setChoice(language == QLatin1String("en") ? QStringLiteral("ja")
                                                               : QStringLiteral("en"));  // The buttons are visible.
    processPendingEvents();
    QVERIFY(cut->width() >= cut->fontMetrics().horizontalAdvance(cut->text()) + 16);
}

void TestPresenter::viewsComeBackAfterwards()
{
    RunPage& page = m_rig.window->runPage();
    m_rig.window->setWindowState(Qt::WindowNoState);
    m_rig.window->resize(1280, 800);
    QTRY_COMPARE(m_rig.window->size(), QSize(1280, 800));
    processPendingEvents();
    const QSize map = page.map()->size();
    const QSize chart = page.accuracyChart()->size();
    m_rig.window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_rig.window.get()));
    QTest::keyClick(m_rig.window.get(), Qt::Key_F11);
    QVERIFY(presenter().isVisible());
    QVERIFY(!m_rig.window->menuBar()->isVisible());
    QVERIFY(m_rig.window->windowState().testFlag(Qt::WindowFullScreen));
    QTest::keyClick(page.map(), Qt::Key_Escape);
    QVERIFY(!presenter().isVisible());
    QVERIFY(m_rig.window->menuBar()->isVisible());
    QVERIFY(!m_rig.window->actions().presenter->isChecked());
    QVERIFY(page.isAncestorOf(page.map()));
    QVERIFY(page.isAncestorOf(page.accuracyChart()));
    QVERIFY(page.map()->isVisible());
    QVERIFY(page.accuracyChart()->isVisible());
    m_rig.window->setWindowState(Qt::WindowNoState);
    m_rig.window->resize(1280, 800);
    QTRY_COMPARE(page.map()->size(), map);
    QTRY_COMPARE(page.accuracyChart()->size(), chart);
    QCOMPARE(page.map()->transform().m11(), 1.0);
}

void TestPresenter::theWindowCanBeDestroyedWhilePresenting()
{
    m_rig.window->setPresenterMode(true);
    const QPointer<ClusterMap> map = m_rig.window->runPage().map();
    const QPointer<AccuracyChart> chart = m_rig.window->runPage().accuracyChart();
    m_rig.window.reset();  // Both views are deleted exactly once.
    QVERIFY(map.isNull());
    QVERIFY(chart.isNull());
}

QTEST_MAIN(TestPresenter)

}  // namespace test_presenter

#include "test_presenter.moc"
