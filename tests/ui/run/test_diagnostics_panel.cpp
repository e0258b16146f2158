// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/theme.h"
#include "ui/plot/heat_map_view.h"
#include "ui/run/details/diagnostics_panel.h"
#include "ui/run/details/layer_bars.h"
#include "ui/run/details/trajectory_view.h"
#include "ui/session/run_history.h"
#include "ui/session/workspace.h"

#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QStackedWidget>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <memory>

namespace test_diagnostics_panel {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;

gossip::Scenario endless(int workers)
{
    gossip::Scenario scenario;
    scenario.name = "instruments";
    scenario.dataset.id = "stripes";
    scenario.model.id = "mlp";
    scenario.workers.count = workers;
    scenario.workers.stepMs = 5.0;
    scenario.protocol.parameters = {{"probability", 0.2}};
    scenario.recordingEveryS = 0.1;
    scenario.evaluation.everyS = 0.2;
    scenario.stop.seconds = 600.0;
    return *gossip::checkScenario(scenario);
}

/// Worker i at distance |i − j| from worker j, on a line that grows with time.
gossip::Record recordAt(double timeS, int workers, bool evaluated)
{
    gossip::Record record;
    record.metrics.timeS = timeS;
    gossip::Diagnostics taken;
    taken.timeS = timeS;
    taken.layers = {{"layer0", 100, 0.1 * timeS}, {"layer1", 10, 0.3 * timeS}};
    taken.contraction = 0.9;
    for (int i = 0; i < workers; ++i) {
        taken.workers.push_back(i);
    }
    if (evaluated) {
        auto plane = std::make_shared<gossip::TrajectoryProjection>();
        plane->explainedVariance = 0.75;
        for (double t = 0.0; t <= timeS; t += 1.0) {
            plane->timesS.push_back(t);
            for (int i = 0; i < workers; ++i) {
                plane->points.push_back({float(t), float(i) * 0.1F});
            }
        }
        for (int i = 0; i < workers; ++i) {
            for (int j = 0; j < workers; ++j) {
                taken.distances.push_back(float(std::abs(i - j)) * float(timeS));
                taken.sentPerStep.push_back(i == j ? 0.0F : 0.02F);
                taken.expectedPerStep.push_back(i == j ? 0.0F : 0.025F);
            }
        }
        taken.trajectories = plane;
    }
    record.diagnostics = std::make_shared<const gossip::Diagnostics>(std::move(taken));
    return record;
}

}  // namespace

/// Tests the diagnostics panel and its history.
class TestDiagnosticsPanel : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void diagnosticsAreThereAfterARunThatHidThem();
    void everyDiagnosticShowsItsValues();
    void aPastMomentShowsItsDiagnostics();
    void historiesStayBoundedAndEvenlySpread();
    void theLargeWindowShowsTheSame();
    void everyPartHasANameAndTwoSentencesOfHelp();

private:
    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_themes;
};

void TestDiagnosticsPanel::initTestCase()
{
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("test"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath(QStringLiteral("settings")));
    QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
    m_themes = std::make_unique<ThemeStore>();
}

void TestDiagnosticsPanel::diagnosticsAreThereAfterARunThatHidThem()
{
    Workspace testWorkspace;
    testWorkspace.document()->setScenario(endless(4));
    RunHistory history(testWorkspace.run());
    DiagnosticsPanel panel(&history, 1, nullptr);
    testWorkspace.start();
    QTRY_VERIFY_WITH_TIMEOUT(history.newestS() > 0.5, kPatienceMs);
    testWorkspace.run()->stop();
    QTRY_COMPARE_WITH_TIMEOUT(testWorkspace.run()->phase(), RunSession::Phase::ended, kPatienceMs);
    panel.resize(300, 600);
    panel.show();
    QCOMPARE(panel.findChild<QStackedWidget*>()->currentIndex(), 1);
    // The panel draws the values that the engine reported.
    const auto shown = history.diagnostics().newestEvaluated();
    QCOMPARE(panel.findChildren<HeatMapView*>().front()->values().rows.size(), 4);
    QCOMPARE(shown->layers.size(), std::size_t(3));  // Two hidden layers and the output layer.
}

void TestDiagnosticsPanel::everyDiagnosticShowsItsValues()
{
    Workspace testWorkspace;
    testWorkspace.document()->setScenario(endless(6));
    RunHistory history(testWorkspace.run());
    DiagnosticsPanel panel(&history, 1, nullptr);
    history.reset(testWorkspace.document()->scenario());
    panel.resize(300, 1400);
    panel.show();
    gossip::RunUpdate update;
    update.delta.records = {recordAt(2.0, 6, true), recordAt(2.5, 6, false)};
    Q_EMIT testWorkspace.run()->updated(update);
    const auto maps = panel.findChildren<HeatMapView*>();
    QCOMPARE(maps.size(), 3);
    QVERIFY2(maps[0]->cellText(0, 5).endsWith(QStringLiteral(": 10")), qPrintable(maps[0]->cellText(0, 5)));
    QVERIFY2(maps[1]->cellText(1, 2).contains(QLocale().toString(2.0, 'f', 2)), qPrintable(maps[1]->cellText(1, 2)));
    QVERIFY2(maps[2]->cellText(1, 2).contains(QLocale().toString(2.5, 'f', 2)), qPrintable(maps[2]->cellText(1, 2)));
    QCOMPARE(maps[1]->values().maxValue, maps[2]->values().maxValue);
    QCOMPARE(panel.findChild<LayerBars*>()->accessibleDescription(), QStringLiteral("Layer 1: 0.25, Layer 2: 0.75"));
    QVERIFY(panel.findChild<TrajectoryView*>()->accessibleDescription().contains(QStringLiteral("75")));
    bool agreement = false;
    for (const QLabel* label : panel.findChildren<QLabel*>()) {
        agreement |= label->text().contains(QStringLiteral("0.9000, halves in 6.6 steps"));
    }
    QVERIFY(agreement);
}

void TestDiagnosticsPanel::aPastMomentShowsItsDiagnostics()
{
    Workspace testWorkspace;
    testWorkspace.document()->setScenario(endless(6));
    RunHistory history(testWorkspace.run());
    DiagnosticsPanel panel(&history, 1, nullptr);
    history.reset(testWorkspace.document()->scenario());
    panel.resize(300, 600);
    panel.show();
    gossip::RunUpdate update;
    for (int t = 1; t <= 10; ++t) {
        update.status.timeS = t;
        update.delta.records = {recordAt(t, 6, true)};
        Q_EMIT testWorkspace.run()->updated(update);
    }
    HeatMapView* distances = panel.findChildren<HeatMapView*>().front();
    QCOMPARE(distances->values().cells[1], 10.0);
    history.lookBack(4.5);
    QCOMPARE(distances->values().cells[1], 4.0);
    history.lookBack(0.5);
    QCOMPARE(panel.findChild<QStackedWidget*>()->currentIndex(), 0);
    history.backToLive();
    QCOMPARE(distances->values().cells[1], 10.0);
}

void TestDiagnosticsPanel::historiesStayBoundedAndEvenlySpread()
{
    DiagnosticsHistory history;
    QVERIFY(history.at(std::nullopt) == nullptr);
    QVERIFY(history.evaluatedAt(3.0) == nullptr);
    for (int t = 0; t < 1000; ++t) {
        history.add(recordAt(t, 2, t % 2 == 0));
    }
    QCOMPARE(history.at(std::nullopt)->timeS, 999.0);
    QCOMPARE(history.evaluatedAt(std::nullopt)->timeS, 998.0);
    QCOMPARE(history.evaluatedAt(0.0)->timeS, 0.0);
    for (int t = 0; t < 1000; t += 7) {
        QVERIFY(t - history.evaluatedAt(t)->timeS <= 4.0 * 1000.0 / DiagnosticsHistory::kMaxEntries);
    }
}

void TestDiagnosticsPanel::theLargeWindowShowsTheSame()
{
    Workspace testWorkspace;
    testWorkspace.document()->setScenario(endless(6));
    RunHistory history(testWorkspace.run());
    DiagnosticsPanel panel(&history, 1, nullptr);
    history.reset(testWorkspace.document()->scenario());
    panel.resize(300, 600);
    panel.show();
    gossip::RunUpdate update;
    update.delta.records = {recordAt(3.0, 6, true)};
    Q_EMIT testWorkspace.run()->updated(update);
    panel.showLarge();
    auto* large = panel.findChild<DiagnosticsPanel*>();
    QVERIFY(large != nullptr);
    QVERIFY(large->isVisible());
    QCOMPARE(large->findChildren<HeatMapView*>().front()->values().cells,
             panel.findChildren<HeatMapView*>().front()->values().cells);
    update.delta.records = {recordAt(4.0, 6, true)};
    Q_EMIT testWorkspace.run()->updated(update);
    QCOMPARE(large->findChildren<HeatMapView*>().front()->values().cells[1], 4.0);
    large->window()->close();
    QTRY_VERIFY(panel.findChild<DiagnosticsPanel*>() == nullptr);
    Q_EMIT testWorkspace.run()->updated(update);
    panel.showLarge();
    QVERIFY(panel.findChild<DiagnosticsPanel*>() != nullptr);
}

void TestDiagnosticsPanel::everyPartHasANameAndTwoSentencesOfHelp()
{
    Workspace testWorkspace;
    RunHistory history(testWorkspace.run());
    DiagnosticsPanel panel(&history, 1, nullptr);
    int parts = 0;
    for (QWidget* part : panel.findChildren<QWidget*>()) {
        const bool own =
            qobject_cast<HeatMapView*>(part) || qobject_cast<LayerBars*>(part) || qobject_cast<TrajectoryView*>(part);
        if (!own && qobject_cast<QPushButton*>(part) == nullptr) {
            continue;
        }
        const QString help = part->whatsThis();
        QVERIFY2(!own || !part->accessibleName().isEmpty(), part->metaObject()->className());
        QCOMPARE(help.count(QStringLiteral(". ")) + 1, 2);
        ++parts;
    }
    QCOMPARE(parts, 6);
}

QTEST_MAIN(TestDiagnosticsPanel)

}  // namespace test_diagnostics_panel

#include "test_diagnostics_panel.moc"
