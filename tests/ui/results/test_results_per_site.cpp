// SPDX-License-Identifier: GPL-3.0-or-later
#include "model_io/model_export.h"
#include "model_io/onnx_reader.h"
#include "tests/support/cluster_results.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/cluster/cluster_result_view.h"
#include "ui/plot/metric_cards.h"
#include "ui/results/prediction_panel.h"
#include "ui/results/results_page.h"

#include <QSignalSpy>

namespace test_results_per_site {

using namespace gossip::ui;
using namespace gossip::test;

namespace {
constexpr int kWaitMs = 60000;
}

/// Tests how the Results page shows a run on several PCs, each with its own data.
class TestResultsPerSite : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSitesComeFirst_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("thisPc");
        QTest::newRow("en") << "en"
                            << "this PC";
        QTest::newRow("ja") << "ja"
                            << "このPC";
    }

    void theSitesComeFirst()
    {
        QFETCH(QString, language);
        QFETCH(QString, thisPc);
        const QTemporaryDir dir;
        const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
        writeObserverFolder(folder);
        writeClusterResult(threeSites(), folder);
        auto model = *gossip::io::fromOnnx(contentOf(folder + "/model.onnx").toStdString(), "model.onnx");
        model.missingSites = threeSites().missingSites();
        QVERIFY(bool(gossip::io::writeModel(model, folder + "/model.onnx")));

        WindowRig rig;
        rig.open(language, {960, 800});
        const auto openFolder = [&] {
            QSignalSpy ended(rig.workspace().run(), &RunSession::ended);
            rig.workspace().run()->open(QString::fromStdString(folder));
            QVERIFY(ended.wait(kWaitMs));
            rig.window->setPage(Page::results);
            processPendingEvents();
        };
        openFolder();
        const auto* page = rig.window->findChild<ResultsPage*>();
        const auto label = [page](const char* name) { return page->findChild<QLabel*>(QLatin1String(name)); };
        const auto* view = page->findChild<ClusterResultView*>();
        const auto* card = page->findChild<MetricCard*>();
        QVERIFY(label("partialModel")->isVisible() && label("partialModel")->text().contains(u"nagoya"));
        const QList<QLabel*> cells = view->findChildren<QLabel*>(QStringLiteral("siteCell"));
        QCOMPARE(cells.size(), 5 * 6);
        QCOMPARE(cells[2 * 6 + 4]->text(), QStringLiteral("30 / 40"));
        QVERIFY(view->mapTo(page, QPoint()).y() < card->mapTo(page, QPoint()).y());
        QVERIFY(card->title().contains(thisPc, Qt::CaseInsensitive));
        QCOMPARE(clippedTexts(page), QStringList());
        QVERIFY(page->width() <= 960);

        const std::string image = dir.filePath(QStringLiteral("part.pgm")).toStdString();
        writeTestFile(image, "P5\n12 12\n255\n" + std::string(144, 'x'));
        page->findChild<PredictionPanel*>()->predictFiles({QString::fromStdString(image)});
        QTRY_VERIFY_WITH_TIMEOUT(label("tryPartialModel")->text().contains(u"nagoya"), kWaitMs);

        // A folder without sites.json has no result per site, but its metrics are one PC's all the same.
        std::filesystem::remove(folder + "/sites.json");
        openFolder();
        QVERIFY(!view->isVisible());
        QVERIFY(label("singlePcNote")->isVisible() && label("singlePcNote")->text().contains(thisPc));
    }
};

QTEST_MAIN(TestResultsPerSite)

}  // namespace test_results_per_site

#include "test_results_per_site.moc"
