// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/demo.h"
#include "tests/ui/support/user.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/plot/plot_view.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/demo/demo_page.h"
#include "ui/lab/session/examples.h"
#include "ui/report/pdf_report.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <cmath>

namespace test_demo {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

/// Gives the demo as an impatient presenter would. test_demo_story checks its numbers over many seeds.
/// A scene is real training, which takes minutes under a sanitizer.
constexpr int kSceneMs = 600000;

class TestDemo : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theStoryUnfolds()
    {
        const QTemporaryDir folder;
        QCoreApplication::setOrganizationName("gossiplab");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
        setRunsFolder(folder.filePath("runs"));
        const ThemeStore themes;
        DatasetLoader loader;
        Scenario scenario = bundledScenario(kDemoScenario)->scenario();
        scenario.clock = Clock::simulated;
        const DemoRaces races = *readDemoRaces();
        DemoPage page(loader, ScenarioDocument(scenario), races);
        DemoSession& demo = page.session();
        LabSession& lab = demo.lab(DemoRun::together);
        lab.control().setPace(10.0);
        for (const DemoRun side : kFailingRuns) {
            demo.lab(side).control().setPace(3.0);
        }
        page.resize(1366, 768);
        page.show();
        const auto score = [&lab] { return lab.history().selected()->curves().score.newest()->y(); };
        const auto wrongTiles = [&lab] {
            std::ptrdiff_t count = 0;
            for (const WorkerRow& worker : lab.history().selected()->latest().scored->workers) {
                count += std::ranges::count_if(worker.exampleAnswers, [&lab](const auto& answer) {
                    return answer.second != lab.shownDataset()->test.labels[answer.first];
                });
            }
            return count;
        };

        QVERIFY(user::visibleText(page).contains("Synthetic images"));
        user::click(page, "Next (Space)");
        user::click(page, "Next (Space)");
        QTRY_VERIFY_WITH_TIMEOUT(demo.outcome(DemoRun::alone) && demo.outcome(DemoRun::together), kSceneMs);
        QVERIFY(demo.outcome(DemoRun::together)->missed < demo.outcome(DemoRun::alone)->missed);
        QTRY_VERIFY_WITH_TIMEOUT(score() > 90.0 && wrongTiles() == 0, kSceneMs);

        const auto shows = [&page](const QString& text) { return user::visibleText(page).contains(text); };
        user::click(page, "Next (Space)");
        QTRY_VERIFY_WITH_TIMEOUT(shows("The server is down. No factory can learn from another."), kSceneMs);
        QTRY_VERIFY_WITH_TIMEOUT(shows("Factory A and Factory C still learn from each other."), kSceneMs);
        for (const DemoRun side : kFailingRuns) {
            demo.lab(side).control().setPace(0.0);
        }
        QTRY_COMPARE_WITH_TIMEOUT(user::visibleText(page).count("All learn from each other again."), 2, kSceneMs);
        QVERIFY(!lab.control().isActive());  // The scenes hold still.

        user::click(page, "Next (Space)");
        QVERIFY(shows("One ordinary PC per factory"));
        user::click(page, "Next (Space)");
        const QString headline = engineText(troubleVerdict(races.table).front());
        for (const char* words : {"needs no server", "Fashion-MNIST", "do not trust", "The next step", "round-robin"}) {
            QVERIFY2(shows(words), words);
        }
        QVERIFY(!shows("Synthetic images"));
        QVERIFY(!user::control<QAbstractButton>(page, "Next (Space)").isEnabled());
        auto& table = user::control<PlotView>(page, "Why gossip");
        QTest::mouseClick(&table, Qt::LeftButton, {}, table.itemRect(int(Trouble::none)).center().toPoint());
        QVERIFY(shows("Nothing goes wrong"));
        demo.shownLab().control().setPace(0.0);
        user::click(page, "Run again");
        QVERIFY(demo.shownLab().settings().scenario().seed != demo.typicalRace().scenario().seed);
        QTRY_VERIFY_WITH_TIMEOUT(shows("this race") || !demo.raceFailure().isEmpty(), kSceneMs);
        if (demo.raceFailure().isEmpty()) {
            const auto timeS = [&demo](std::size_t side) {
                const std::optional<Transfer> spent = demo.shownLab().history().runs()[side]->toTarget();
                return spent ? spent->seconds : HUGE_VAL;
            };
            QCOMPARE(shows("gossip lost this race"), timeS(0) > timeS(1));
            QCOMPARE(shows("gossip won this race"), timeS(0) < timeS(1));
        } else {
            QVERIFY(shows("Fashion-MNIST"));
        }
        user::click(page, "Back");
        QVERIFY(shows(headline));  // One race does not change it.
        table.setCurrentItem(int(kTroubles.size()));
        QTest::keyClick(&table, Qt::Key_Return);
        QCOMPARE(demo.scene(), DemoSession::Scene::breakIt);

        user::click(page, "5 The result");
        QVERIFY(shows("Together, the factories find"));
        QVERIFY(shows("slowed for viewing"));
        QVERIFY(shows(byteCountText(lab.history().selected()->summary->final.metrics.bytesSent)));
        QVERIFY(!shows("do not trust"));
        QSignalSpy saved(&demo, &DemoSession::handoutFinished);
        demo.saveHandout(folder.filePath("missing/handout.pdf"));
        QVERIFY(saved.wait(kPatienceMs));
        QVERIFY(shows("Cannot write"));
        for (const char* language : {"en", "ja"}) {
            const QByteArray pdf =
                renderPdf(report::demoHandout(scenario, *demo.ending(), races), ReportLanguage(language), "{}");
            QCOMPARE(pdf.count("/Type /Page\n"), 1);
        }
        const QSignalSpy ownData(&page, &DemoPage::ownDataRequested);
        user::click(page, "Try your own images");
        QCOMPARE(ownData.size(), 1);
        QVERIFY(!QFile::exists(runsFolder()));
    }
};

QTEST_MAIN(TestDemo)

}  // namespace test_demo

#include "test_demo.moc"
