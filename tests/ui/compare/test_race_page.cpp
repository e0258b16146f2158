// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/race_lanes.h"
#include "tests/support/report_folders.h"
#include "tests/support/sweeps.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/report_dialog.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/protocol_menu.h"
#include "ui/compare/race_page.h"
#include "ui/compare/race_presentation.h"
#include "ui/session/workspace.h"

#include <gossip/protocols/catalog.h>

#include <QAbstractButton>
#include <QComboBox>
#include <QDir>
#include <QDoubleSpinBox>
#include <QFile>
#include <QImage>
#include <QLabel>
#include <QProcess>
#include <QSettings>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>

namespace test_race_page {

using namespace gossip::ui;
using gossip::test::laneOf;
using gossip::test::progressOf;

namespace {

constexpr int kWaitTimeoutMs = 120000;
using LaneState = gossip::TrialResult::State;

/// Returns a scenario whose race takes only seconds.
gossip::Scenario small()
{
    return *gossip::parseScenario(
        R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes"}, "model": {"id": "softmax"},
        "workers": {"count": 4, "step_ms": 10}, "clock": "live", "stop": {"epochs": 2}, "evaluation": {"every_s": 1, "goal": 0.5}})");
}

const std::vector<gossip::report::Bar>& barsOf(const RacePage& page)
{
    return std::get<gossip::report::BarFigure>(page.findChild<PlotView*>("raceBars")->figure()).bars;
}

}  // namespace

/// Tests the page that compares protocols in a race.
class TestRacePage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void aMissedTargetLooksDifferentFromARunInProgress();
    void theFastestIsOnTopAndOthersKeepTheirPlaces();
    void theProtocolPickerStaysOpenAndOffersAll();
    void aLiveScenarioIsRacedInVirtualTimeUnlessAsked();
    void aRaceRunsInThePageSavesAndRepeatsOnTheCommandLine();
    void theScenariosOwnGossipIsSelectedUntilTheUserChooses();
    void anIncompleteRaceIsReopenedAndResumed();
    void aRaceCanBeCanceledAndThePageDestroyed();
    void withoutATargetAllTrainForTheBudgetInSteps();

private:
    template <class Widget>
    Widget* find(const RacePage& page, const char* name)
    {
        return page.findChild<Widget*>(QLatin1String(name));
    }

    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_themes;
};

void TestRacePage::initTestCase()
{
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("test"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath(QStringLiteral("settings")));
    QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
    QSettings().setValue(QStringLiteral("look/theme"), QStringLiteral("light"));
    m_themes = std::make_unique<ThemeStore>();
}

void TestRacePage::aMissedTargetLooksDifferentFromARunInProgress()
{
    const gossip::RaceProgress missed = progressOf({laneOf("isolated", LaneState::ended, 40.0)});
    QVERIFY(missed.state == gossip::RaceProgress::State::missed);
    QVERIFY(missed.seconds == 40.0);
    QVERIFY(missed.reached == 0);
    const gossip::RaceProgress reached = progressOf({laneOf("gosgd", LaneState::ended, 40.0, 9.0)});
    gossip::Scenario simulated = small();
    simulated.clock = gossip::Clock::simulated;
    QCOMPARE(engineText(raceBars({missed, reached}, simulated).x.title), QStringLiteral("Simulated time [s]"));
    const gossip::report::Bar over = raceBars({missed, reached}, small()).bars.at(1);
    QVERIFY(!over.value);
    QCOMPARE(engineText(over.label), QStringLiteral("Target not reached in 40.0 s"));
    QCOMPARE(engineText(over.cells.back()), QStringLiteral("–"));  // There is no traffic up to the target.

    // If all miss the target, the bars rank the final accuracy.
    gossip::RaceProgress better = missed;
    better.accuracy = 0.75;
    const gossip::report::BarFigure accuracies = raceBars({missed, better}, small());
    QCOMPARE(accuracies.bars.at(0).value, std::optional(0.75));
    QCOMPARE(engineText(accuracies.bars.at(0).cells.back()), QStringLiteral("40.0 MB"));

    const auto running = raceBars({progressOf({laneOf("isolated", LaneState::running, 40.0)})}, small());
    QCOMPARE(running.bars.at(0).value, std::optional(40.0));
    QCOMPARE(running.x.maximum, std::optional(50.0));  // The bar has room to grow.
}

void TestRacePage::theFastestIsOnTopAndOthersKeepTheirPlaces()
{
    std::vector<gossip::report::Bar> bars;
    const auto order = [&bars] {
        QStringList ids;
        for (const gossip::report::Bar& bar : bars) {
            for (const char* id : {"gosgd", "easgd", "isolated"}) {
                if (engineText(bar.name) == protocolText(id)) {
                    ids << QLatin1String(id);
                }
            }
        }
        return ids.join(QLatin1Char(' '));
    };
    const std::vector<std::string> racers = {"gosgd", "easgd", "isolated"};
    bars = raceBars(gossip::raceProgress(racers, {laneOf("gosgd", LaneState::running, 9.0),
                                                  laneOf("easgd", LaneState::running, 9.0),
                                                  laneOf("isolated", LaneState::running, 9.0)}),
                    small())
               .bars;
    QCOMPARE(order(), QStringLiteral("gosgd easgd isolated"));
    bars = raceBars(gossip::raceProgress(racers, {laneOf("gosgd", LaneState::running, 9.0),
                                                  laneOf("easgd", LaneState::running, 9.0),
                                                  laneOf("isolated", LaneState::running, 9.0, 8.0)}),
                    small())
               .bars;
    QCOMPARE(order(), QStringLiteral("isolated gosgd easgd"));
    bars = raceBars(gossip::raceProgress(racers, {laneOf("gosgd", LaneState::running, 9.0, 7.0),
                                                  laneOf("easgd", LaneState::running, 9.0),
                                                  laneOf("isolated", LaneState::running, 9.0, 8.0)}),
                    small())
               .bars;
    QCOMPARE(order(), QStringLiteral("gosgd isolated easgd"));
}

void TestRacePage::theProtocolPickerStaysOpenAndOffersAll()
{
    ProtocolMenu menu(nullptr);
    menu.retranslate();
    menu.popup({0, 0});
    QVERIFY(QTest::qWaitForWindowExposed(&menu));
    const auto click = [&menu](QAction* action) {
        QTest::mouseClick(&menu, Qt::LeftButton, {}, menu.actionGeometry(action).center());
    };
    QAction* all = menu.actions().front();
    click(all);
    QCOMPARE(menu.checkedIds().size(), gossip::protocols().size());
    click(menu.actions().at(2));
    QCOMPARE(menu.checkedIds().size(), gossip::protocols().size() - 1);
    QVERIFY(!all->isChecked());
    QVERIFY(menu.isVisible());
}

void TestRacePage::aLiveScenarioIsRacedInVirtualTimeUnlessAsked()
{
    Workspace workspace;
    workspace.document()->setScenario(small());
    RacePage page(&workspace);
    QCOMPARE(page.scenario().clock, gossip::Clock::simulated);
    const QString gray = find<QLabel>(page, "raceGrey")->text();
    QVERIFY2(gray.contains(QStringLiteral("Times are simulated.")), qPrintable(gray));
    find<QComboBox>(page, "raceClock")->setCurrentIndex(1);
    QCOMPARE(page.scenario().clock, gossip::Clock::live);
    QVERIFY(find<QLabel>(page, "raceGrey")->text().contains(QStringLiteral("real time")));
    QCOMPARE(gossip::toJson(page.scenario()), gossip::toJson(small()));  // Nothing is added to the user's scenario.
    QVERIFY(page.command().endsWith(QStringLiteral("--seeds 1,2,3")));
    find<QAbstractButton>(page, "raceTune")->click();
    QVERIFY(page.command().endsWith(QStringLiteral(" --tune")));
    gossip::Scenario timed = small();
    timed.stop = {.seconds = 0.25};
    workspace.document()->setScenario(timed);
    QCOMPARE(gossip::toJson(page.scenario()), gossip::toJson(timed));
}

void TestRacePage::aRaceRunsInThePageSavesAndRepeatsOnTheCommandLine()
{
    Workspace workspace;
    workspace.document()->setScenario(small());
    RacePage page(&workspace);
    page.resize(1180, 700);
    page.show();
    find<QSpinBox>(page, "raceSeeds")->setValue(1);
    const QString command = page.command();
    QTest::mouseClick(find<QAbstractButton>(page, "raceStart"), Qt::LeftButton);
    QVERIFY(page.race().isActive());
    QTRY_VERIFY_WITH_TIMEOUT(!page.race().isActive(), kWaitTimeoutMs);
    const auto& result = page.result();
    QVERIFY(result);
    QVERIFY(result->isComplete);
    QCOMPARE(find<QLabel>(page, "raceHeadline")->text(), engineText(result->verdict.headline));
    QVERIFY(find<QLabel>(page, "raceSettings")->text().contains(QStringLiteral("gossip probability")));
    QCOMPARE(barsOf(page).size(), std::size_t(4));

    const QString png = m_folder.filePath(QStringLiteral("race.png")),
                  svg = m_folder.filePath(QStringLiteral("race.svg"));
    const QString csv = m_folder.filePath(QStringLiteral("race.csv"));
    QVERIFY(page.findChild<ExportButton*>()->saveAs(png, "png"));
    QVERIFY(page.findChild<ExportButton*>()->saveAs(svg, "svg"));
    QVERIFY(page.findChild<ExportButton*>()->saveAs(csv, "csv"));
    QVERIFY(QImage(png).width() >= 1600);
    QFile svgFile(svg), csvFile(csv);
    QVERIFY(svgFile.open(QIODevice::ReadOnly));
    const QString drawing = QString::fromUtf8(svgFile.readAll());
    // No protocol reaches the target in two epochs, so the bars show accuracy instead of time.
    QVERIFY(drawing.contains(QStringLiteral("Accuracy at the end of training")));
    QVERIFY(!drawing.contains(engineText(result->verdict.headline)));
    QVERIFY(csvFile.open(QIODevice::ReadOnly));
    const QList<QByteArray> rows = csvFile.readAll().trimmed().split('\n');
    QCOMPARE(rows.size(), 5);
    for (const QByteArray& row : rows) {
        QCOMPARE(row.count(','), rows.front().count(','));
    }
    QVERIFY(!page.findChild<ExportButton*>()->saveAs(QStringLiteral("/no/such/folder/x.png"), "png"));

    auto* button = find<QPushButton>(page, "makeRaceReport");
    QVERIFY(button->isVisible());
    button->click();
    auto* report = page.findChild<ReportDialog*>();
    report->generate(m_folder.filePath(QStringLiteral("race-report.pdf")));
    QTRY_VERIFY_WITH_TIMEOUT(!report->isBusy(), kWaitTimeoutMs);
    QVERIFY2(QFile::exists(m_folder.filePath(QStringLiteral("race-report.pdf"))), qPrintable(report->statusText()));

    // The same race from the command line gives bit-identical times.
    QProcess shell;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"),
                       QStringLiteral(GOSSIP_BIN_DIR ":") + environment.value(QStringLiteral("PATH")));
    shell.setProcessEnvironment(environment);
    shell.setWorkingDirectory(m_folder.path());
    shell.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command + QStringLiteral(" --out again")});
    QVERIFY(shell.waitForFinished(kWaitTimeoutMs));
    QVERIFY2(shell.exitCode() == 0, shell.readAllStandardError().constData());
    const QString own = page.race().folder();
    const QStringList files = QDir(own).entryList({QStringLiteral("*.csv")}, QDir::Files);
    QVERIFY(!files.isEmpty());
    for (const QString& name : files) {
        QFile one(own + QLatin1Char('/') + name), two(m_folder.filePath(QStringLiteral("again/") + name));
        QVERIFY(one.open(QIODevice::ReadOnly));
        QVERIFY(two.open(QIODevice::ReadOnly));
        QCOMPARE(gossip::test::withoutWallTime(one.readAll()), gossip::test::withoutWallTime(two.readAll()));
    }
}

void TestRacePage::theScenariosOwnGossipIsSelectedUntilTheUserChooses()
{
    Workspace workspace;
    RacePage page(&workspace);
    QCOMPARE(std::ranges::count(page.selectedProtocols(), "gosgd-rr"), 0);
    gossip::Scenario inTurn = small();
    inTurn.protocol.id = "gosgd-rr";
    workspace.document()->setScenario(inTurn);
    QCOMPARE(std::ranges::count(page.selectedProtocols(), "gosgd-rr"), 1);
    QCOMPARE(std::ranges::count(page.selectedProtocols(), "gosgd"), 1);
    QCOMPARE(page.selectedProtocols().size(), std::size_t(5));
    const std::vector<std::string> chosen = {"gosgd-rr", "pooled"};
    page.findChild<ProtocolMenu*>()->setCheckedIds(chosen);
    workspace.document()->setScenario(small());
    QCOMPARE(page.selectedProtocols(), chosen);
}

void TestRacePage::anIncompleteRaceIsReopenedAndResumed()
{
    const QTemporaryDir dir;
    const QString folder = QString::fromStdString(gossip::test::raceIn(dir, {"easgd", "gosgd"}, {1}));
    QVERIFY(QDir(folder + QStringLiteral("/runs/gosgd-1")).removeRecursively());
    Workspace workspace;
    RacePage page(&workspace);
    page.show();
    page.open(folder);
    QTRY_VERIFY_WITH_TIMEOUT(page.result(), kWaitTimeoutMs);
    QVERIFY(!page.result()->isComplete);
    QCOMPARE(barsOf(page).size(), std::size_t(2));
    auto* resume = find<QAbstractButton>(page, "raceResume");
    QVERIFY(resume->isVisible());
    resume->click();
    QVERIFY(workspace.hasBlocker(Workspace::Blocker::experiment));
    QTRY_VERIFY_WITH_TIMEOUT(page.result(), kWaitTimeoutMs);
    QVERIFY(page.result()->isComplete);
    QVERIFY(!resume->isVisible());
    QVERIFY(!workspace.hasBlocker(Workspace::Blocker::experiment));
}

void TestRacePage::aRaceCanBeCanceledAndThePageDestroyed()
{
    Workspace workspace;
    gossip::Scenario scenario = small();
    scenario.stop.epochs = 500.0;
    workspace.document()->setScenario(scenario);
    auto page = std::make_unique<RacePage>(&workspace);
    page->show();
    find<QDoubleSpinBox>(*page, "raceEpochs")->setValue(500.0);
    QTest::mouseClick(find<QAbstractButton>(*page, "raceStart"), Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(page->race().phase(), ExperimentController::Phase::running, kWaitTimeoutMs);
    QVERIFY(!find<QAbstractButton>(*page, "raceProtocols")->isEnabled());
    QTRY_VERIFY_WITH_TIMEOUT(
        !page->race().progress().active.empty() && page->race().progress().active.front().steps > 0, kWaitTimeoutMs);
    QTest::mouseClick(find<QAbstractButton>(*page, "raceCancel"), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!page->race().isActive(), kWaitTimeoutMs);
    QVERIFY(!page->result()->isComplete);
    QTest::mouseClick(find<QAbstractButton>(*page, "raceStart"), Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(page->race().phase(), ExperimentController::Phase::running, kWaitTimeoutMs);
    page.reset();  // Destroy the page during a comparison.
    QVERIFY(!workspace.run()->isActive());
}

void TestRacePage::withoutATargetAllTrainForTheBudgetInSteps()
{
    Workspace workspace;
    RacePage page(&workspace);
    gossip::Scenario scenario = small();
    scenario.evaluation.goal = 0.0;
    scenario.stop = {.steps = 4000};
    workspace.document()->setScenario(scenario);
    QCOMPARE(page.scenario().stop.steps, std::uint64_t(4000));
    QCOMPARE(page.scenario().stop.epochs, 0.0);
    auto* budget = find<QDoubleSpinBox>(page, "raceEpochs");
    QCOMPARE(budget->suffix(), QStringLiteral(" steps"));
    budget->setValue(80.0);
    find<QSpinBox>(page, "raceSeeds")->setValue(1);
    page.start();
    QTRY_VERIFY_WITH_TIMEOUT(page.result(), kWaitTimeoutMs);
    QCOMPARE(page.result()->runs.front().steps, std::uint64_t(80));
    QVERIFY(find<QLabel>(page, "raceHeadline")->text().startsWith(QStringLiteral("Final accuracy: ")));
    QCOMPARE(engineText(barsOf(page).front().name), protocolText(page.result()->verdict.quality.order.front()));
    const auto* bars = find<PlotView>(page, "raceBars");
    QVERIFY(!(bars->accessibleName() + bars->accessibleDescription()).contains("target", Qt::CaseInsensitive));
}

QTEST_MAIN(TestRacePage)

}  // namespace test_race_page

#include "test_race_page.moc"
