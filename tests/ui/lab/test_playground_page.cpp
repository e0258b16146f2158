// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/run/decision_map.h"
#include "tests/support/run_files.h"
#include "tests/ui/support/user.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/playground/drawing_dialog.h"
#include "ui/lab/session/lab_session.h"

#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <QtTest>

namespace test_playground_page {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

class TestPlaygroundPage : public QObject {
    Q_OBJECT

    [[nodiscard]] WorkerMap& map() const { return user::control<WorkerMap>(*m_page, "Map of the workers"); }
    [[nodiscard]] bool shows(const QString& text) const { return user::visibleText(*m_page).contains(text); }

    void load(const Settings& settings)
    {
        const QByteArray file = test::contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/playground.json");
        m_lab->load(*test::documentFrom(file.toStdString()).with(settings));
    }
    void runToTheEnd()
    {
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
    }

    /// Returns the share of the confident cells of \p expected whose class has its color in the card of \p worker.
    [[nodiscard]] double agreement(int worker, const DecisionMap& expected) const
    {
        const QImage card = map().grab(map().replicaRect(worker).toRect()).toImage();
        const auto classAt = [&card](const QPoint& at) {
            const QColor color = card.pixelColor(at);
            return color.hsvSaturation() < 25 || color.hsvHue() > 190 ? -1 : int(color.hsvHue() > 100);
        };
        QRect plane;
        for (int y = card.height() / 7; y < card.height(); ++y) {  // The heading has colored text.
            for (int x = 0; x < card.width(); ++x) {
                plane |= classAt({x, y}) < 0 ? QRect() : QRect(x, y, 1, 1);
            }
        }
        double confident = 0.0;
        double agreeing = 0.0;
        for (int cell = 0; cell < int(expected.cells.size()); ++cell) {
            const int lean = expected.cells[std::size_t(cell)] - DecisionMap::kUndecided;
            const int row = cell / expected.side;
            const QPointF at(cell % expected.side + 0.5, row + 0.5);
            if (std::abs(lean) > 12) {
                ++confident;
                const QPoint pixel = (plane.topLeft() + at * plane.width() / expected.side).toPoint();
                agreeing += card.rect().contains(pixel) && classAt(pixel) == int(lean > 0) ? 1.0 : 0.0;
            }
        }
        return agreeing / confident;
    }

    QTemporaryDir m_folder;
    ThemeStore m_themes;
    DatasetLoader m_loader;
    std::unique_ptr<LabSession> m_lab;
    std::unique_ptr<LabPage> m_page;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setOrganizationName("gossiplab");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
        setRunsFolder(m_folder.filePath("runs"));
        m_themes.setChoice(ThemeChoice::light);
        m_lab = std::make_unique<LabSession>(m_loader);
        load({});
        m_page = std::make_unique<LabPage>(*m_lab);
        m_page->resize(1366, 700);
        m_page->show();
    }
    void cleanup()
    {
        m_page.reset();
        m_lab.reset();
        BackgroundJob::waitForPendingWork();
    }

    void theCardsShowTheSelectedRunAtThePickedTime()
    {
        load({"workers.step_ms=2", "stop.seconds=1.5", "evaluation.every_s=0.1", "network.latency_ms=0"});
        m_lab->settings().setRivalProtocol("isolated");
        runToTheEnd();
        const std::vector<LabRunPtr> race = m_lab->history().shownRuns();
        const DecisionMap& together = *race[0]->latest().scored->workers[2].decisionMap;
        const DecisionMap& alone = *race[1]->latest().scored->workers[2].decisionMap;
        QVERIFY(agreement(2, together) > 0.9);
        QVERIFY(agreement(2, alone) < 0.75);
        m_lab->history().select(race[1]);
        QVERIFY(agreement(2, alone) > 0.9);
        QVERIFY(agreement(2, together) < 0.75);

        m_lab->history().select(race[0]);
        for (int step = 0; step < 40; ++step) {
            QTest::keyClick(&user::control<TimeChart>(*m_page, "Accuracy"), Qt::Key_Left);
        }
        QVERIFY(agreement(2, together) < 0.75);
    }

    void cardsNeverOverlapOrLeaveTheMap()
    {
        for (const char* setting : {"topology.id=complete", "topology.id=star", "topology.id=torus",
                                    "protocol.id=easgd", "protocol.id=pooled"}) {
            for (int workers = 1; workers <= DecisionMap::kMaxWorkers; workers += workers < 17 ? 1 : 47) {
                const Result<ScenarioDocument> edited =
                    m_lab->settings().experiment().with({"workers.count=" + std::to_string(workers), setting});
                if (!edited) {
                    continue;  // Not every number of workers forms a torus.
                }
                m_lab->settings().setDocument(*edited);
                QCOMPARE(map().shape(), MapLayout::Shape::boundaryCard);
                const int replicas = effectiveWorkerCount(m_lab->settings().scenario()) +
                                     int(m_lab->settings().scenario().protocol.id == "easgd");
                for (int a = 0; a < replicas; ++a) {
                    QVERIFY2(QRectF(map().rect()).contains(map().replicaRect(a)), setting);
                    QVERIFY2(map().replicaRect(a).width() > 20.0, setting);
                    for (int b = 0; b < a; ++b) {
                        QVERIFY2(!map().replicaRect(a).intersects(map().replicaRect(b)), setting);
                    }
                }
            }
        }
    }

    void aClickEnlargesACardAndAimsTheFaultButtonsAtIt()
    {
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress(), kPatienceMs);
        const QRectF small = map().replicaRect(4);
        QTest::mouseClick(&map(), Qt::LeftButton, {}, small.center().toPoint());
        QVERIFY(map().replicaRect(4).width() > 1.5 * small.width());
        user::click(*m_page, "Disconnect");
        QTRY_VERIFY_WITH_TIMEOUT(map().describe(4).front().contains("disconnected"), kPatienceMs);
        user::click(*m_page, "Show all workers");
        QVERIFY(!map().enlargedWorker());
    }

    void aNewRuleRacesTheProtocolThatItReplaces()
    {
        user::choose(*m_page, "Protocol", "Your rule");
        QCOMPARE(m_lab->settings().rivalProtocol(), std::string("gosgd"));
        QCOMPARE((RuleVersion{m_lab->rules().text(), 2}.name()), "Your rule, version 2");
        QCOMPARE((RuleVersion{"-- Token account (Danner 2018)\nn = 0", 3}.name()), "Token account, version 3");
    }

    void otherPointsStartTheRunAnew()
    {
        user::choose(*m_page, "Split", "By class");
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress(), kPatienceMs);
        user::click(*m_page, "Rings");
        const auto runsTheChoice = [this] {
            const DatasetSpec& dataset = m_lab->shownScenario().dataset;
            return dataset.points.shape == PointsShape::rings && dataset.partition.kind == PartitionKind::labels;
        };
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress() && runsTheChoice(), kPatienceMs);
        QVERIFY(!user::control<QPushButton>(*m_page, "Spiral").isChecked());
    }

    void aDrawingCanBeUsedOnceItHasBothColors()
    {
        user::click(*m_page, "Draw…");
        auto& dialog = *m_page->findChild<DrawingDialog*>();
        auto& canvas = user::control<PointCanvas>(dialog, "Drawing");
        const auto stroke = [&canvas](int y) {
            QTest::mousePress(&canvas, Qt::LeftButton, {}, {50, y});
            QTest::mouseMove(&canvas, {300, y});
            QTest::mouseRelease(&canvas, Qt::LeftButton, {}, {300, y});
        };
        stroke(80);
        const std::vector<LabeledPoint> yellow = dialog.points();
        QVERIFY(std::ranges::all_of(yellow, [](const LabeledPoint& point) { return point.y > 0.4; }));
        QVERIFY(user::visibleText(dialog).contains("green has 0"));
        QVERIFY(!user::control<QPushButton>(dialog, "Use these points").isEnabled());
        user::click(dialog, "Erase");
        stroke(80);
        QVERIFY(dialog.points().size() < yellow.size() / 4);
        user::click(dialog, "Undo");
        QVERIFY(dialog.points() == yellow);
        user::click(dialog, "Green");
        stroke(320);
        const std::vector<LabeledPoint> both = dialog.points();
        user::click(dialog, "Use these points");
        QVERIFY(m_lab->settings().scenario().dataset.points.drawn == both);
        QVERIFY(user::control<QPushButton>(*m_page, "Draw…").isChecked());
    }

    void aFileWithOneColorOrTooFewPointsGetsAHint()
    {
        load({"dataset.points.shape=drawn", "dataset.points.drawn=[[0, 0, 0]]"});
        QTRY_VERIFY_WITH_TIMEOUT(shows("Draw at least 10 points of each color"), kPatienceMs);
        load({"dataset.train_limit=4"});
        QTRY_VERIFY_WITH_TIMEOUT(shows("too few for 6 workers"), kPatienceMs);
    }
};

QTEST_MAIN(TestPlaygroundPage)

}  // namespace test_playground_page

#include "test_playground_page.moc"
