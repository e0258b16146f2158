// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/demo.h"
#include "tests/ui/support/user.h"
#include "ui/common/display_text.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/demo/demo_page.h"
#include "ui/lab/session/examples.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>

namespace test_demo {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

/// Gives the demo as an impatient presenter would. test_demo_story checks its numbers over many seeds.
/// A scene is real training, which takes minutes under a sanitizer.
constexpr int kSceneMs = 10 * kPatienceMs;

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
        DemoPage page(loader, ScenarioDocument(scenario));
        DemoSession& demo = page.session();
        LabSession& lab = demo.lab(DemoRun::together);
        lab.control().setPace(10.0);
        page.resize(1366, 768);
        page.show();
        const auto score = [&lab] { return lab.selected()->curves().score.newest()->y(); };
        const auto wrongTiles = [&lab] {
            std::ptrdiff_t count = 0;
            for (const WorkerRow& worker : lab.selected()->latest().scored->workers) {
                count += std::ranges::count_if(worker.exampleAnswers, [&lab](const auto& answer) {
                    return answer.second != lab.shownDataset()->test.labels[answer.first];
                });
            }
            return count;
        };

        QVERIFY(user::visibleText(page).contains("Synthetic images"));
        user::click(page, "Next (Space)");
        user::click(page, "Next (Space)");
        QTRY_VERIFY_WITH_TIMEOUT(demo.errors(DemoRun::alone) && demo.errors(DemoRun::together), kSceneMs);
        QVERIFY(demo.errors(DemoRun::together)->missed < demo.errors(DemoRun::alone)->missed);
        QTRY_VERIFY_WITH_TIMEOUT(score() > 90.0 && wrongTiles() == 0, kSceneMs);

        user::click(page, "Next (Space)");
        user::click(page, "Cut the link to Factory B");
        user::click(page, "Stop the PC of Factory C");
        QTRY_VERIFY_WITH_TIMEOUT(user::visibleText(page).contains("No factory waits"), kSceneMs);
        user::click(page, "Reconnect Factory B");
        user::click(page, "Restart the PC of Factory C");
        QTRY_VERIFY_WITH_TIMEOUT(score() > 90.0, kSceneMs);

        user::click(page, "Next (Space)");
        QTRY_VERIFY_WITH_TIMEOUT(user::visibleText(page).contains("sent so far"), kSceneMs);
        user::click(page, "Cut the link to Factory B");
        QTRY_VERIFY_WITH_TIMEOUT(!demo.lab(DemoRun::badRace).selected()->faults().empty(), kSceneMs);
        user::click(page, "Back");
        QCOMPARE(demo.scene(), DemoSession::Scene::breakIt);

        user::click(page, "6 The result");
        QTRY_VERIFY_WITH_TIMEOUT(!user::visibleText(page).contains("Still training"), kSceneMs);
        const LabRunPtr rival = demo.decided(DemoRun::badRace).back();
        QVERIFY(rival->faults().empty());  // The race with the cut does not count.
        QVERIFY(user::visibleText(page).contains("Synchronous: " + byteCountText(rival->toTarget()->bytes)));
        const QSignalSpy ownData(&page, &DemoPage::ownDataRequested);
        user::click(page, "Try your own images");
        QCOMPARE(ownData.size(), 1);
        QVERIFY(!QFile::exists(runsFolder()));
    }
};

QTEST_MAIN(TestDemo)

}  // namespace test_demo

#include "test_demo.moc"
