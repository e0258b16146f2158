// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/fake_run.h"
#include "tests/ui/support/waiting.h"
#include "ui/common/mistake_gallery.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/heat_map_view.h"
#include "ui/run/details/class_bars.h"
#include "ui/run/details/detail_drawer.h"
#include "ui/run/details/history_strip.h"
#include "ui/run/details/worker_evaluation_view.h"
#include "ui/run/details/worker_panel.h"
#include "ui/session/run_history.h"
#include "ui/session/workspace.h"

#include <gossip/data/partition.h>

#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>

namespace test_worker_panel {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 20000;

/// Two sites on the generated stripes, each with half of the classes.
gossip::Scenario smallSites(double seconds)
{
    gossip::Scenario scenario;
    scenario.name = "lens";
    scenario.dataset.id = "stripes";
    scenario.model.id = "softmax";
    scenario.workers.count = 4;
    scenario.workers.stepMs = 5.0;
    scenario.workers.groups = {{"A", {0, 1}}, {"B", {2, 3}}};
    scenario.dataset.partition.kind = gossip::PartitionKind::groups;
    scenario.dataset.partition.classes = {{"A", {0, 1}}, {"B", {2, 3}}};
    scenario.protocol.parameters = {{"probability", 0.0}};
    scenario.recordingEveryS = 0.1;
    scenario.evaluation.everyS = 0.2;
    scenario.stop.seconds = seconds;
    const auto checked = gossip::checkScenario(scenario);
    if (!checked) {
        qFatal("%s", checked.error().str().c_str());
    }
    return *checked;
}

}  // namespace

/// Tests the panel that shows the details of one worker.
class TestWorkerPanel : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void barsShowTheImagesOfTheSelectedWorker();
    void theWorkerEvaluationMatchesTheEngine();
    void rowsOfATableAreShownByTheirNumbers();
    void laterEvaluationsFollowTheSelection();
    void aPastMomentHidesLaterEvaluations();
    void historiesHaveGapsWhereTheWorkerWasDown();
    void thinnedHistoriesKeepTheirMeasurements();
    void aStripWritesTheValueAtItsMarker();
    void heatMapsNameTheCellUnderTheKeyboard();
    void everyPartHasANameAndTwoSentencesOfHelp();

private:
    template <class Widget>
    Widget* find()
    {
        return m_drawer->findChild<Widget*>();
    }
    void runToTheEnd(double seconds);

    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_themes;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<RunHistory> m_history;
    std::unique_ptr<DetailDrawer> m_drawer;
};

void TestWorkerPanel::initTestCase()
{
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("test"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath(QStringLiteral("settings")));
    QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
    m_themes = std::make_unique<ThemeStore>();
}

void TestWorkerPanel::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_history = std::make_unique<RunHistory>(m_workspace->run());
    m_drawer = std::make_unique<DetailDrawer>(m_history.get());
    m_drawer->setOpen(true);
    m_drawer->resize(300, 600);
    m_drawer->show();
}

void TestWorkerPanel::cleanup()
{
    m_drawer.reset();
    m_workspace.reset();
}

void TestWorkerPanel::runToTheEnd(double seconds)
{
    m_workspace->document()->setScenario(smallSites(seconds));
    m_workspace->start();
    QTRY_COMPARE_WITH_TIMEOUT(m_workspace->run()->phase(), RunSession::Phase::ended, kPatienceMs);
}

void TestWorkerPanel::barsShowTheImagesOfTheSelectedWorker()
{
    m_drawer->setSelectedWorker(2);
    QVERIFY(!find<ClassBars>()->isVisible());
    runToTheEnd(0.3);
    QTRY_VERIFY(find<ClassBars>()->isVisible());
    const auto counts = gossip::classCounts(m_workspace->run()->scenario(), m_workspace->run()->dataset()->train.labels,
                                            int(m_workspace->run()->dataset()->classNames.size()));
    QVERIFY(bool(counts));
    for (const int worker : {2, 0}) {
        m_drawer->setSelectedWorker(worker);
        QStringList expected;
        for (std::size_t label = 0; label < counts->at(0).size(); ++label) {
            expected << QStringLiteral(": %1").arg(counts->at(std::size_t(worker))[label]);
        }
        const QStringList parts = find<ClassBars>()->accessibleDescription().split(QStringLiteral(", "));
        QCOMPARE(parts.size(), expected.size());
        for (int i = 0; i < parts.size(); ++i) {
            QVERIFY2(parts[i].endsWith(expected[i]), qPrintable(parts[i]));
        }
    }
}

void TestWorkerPanel::theWorkerEvaluationMatchesTheEngine()
{
    runToTheEnd(0.5);
    m_drawer->setSelectedWorker(3);
    WorkerEvaluationView* answers = find<WorkerEvaluationView>();
    auto* button = answers->findChild<QPushButton*>(QStringLiteral("look"));
    QVERIFY(button->isEnabled());
    QTest::mouseClick(button, Qt::LeftButton);
    auto* gallery = answers->findChild<MistakeGallery*>();
    auto* confusion = answers->findChild<HeatMapView*>();
    QTRY_VERIFY_WITH_TIMEOUT(gallery->isVisibleTo(answers), kPatienceMs);
    const auto expected = m_workspace->run()->engineRun()->evaluate(
        {3}, {m_workspace->run()->scenario().evaluation.samples, MistakeGallery::kMaxImages, {}});
    QVERIFY(bool(expected));
    QCOMPARE(gallery->count(), int(expected->mistakes.size()));
    QVERIFY2(gallery->count() > 0, "a worker that never saw half of the classes must be wrong somewhere");
    // The worker can only predict classes that it has seen. The first mistake shown is the engine's first.
    const auto& names = m_workspace->run()->dataset()->classNames;
    QVERIFY(gallery->text(0).contains(QString::fromStdString(names[std::size_t(expected->mistakes[0].truth)])));
    QVERIFY(gallery->text(0).contains(QString::fromStdString(names[std::size_t(expected->mistakes[0].predicted)])));
    for (std::size_t row = 0; row < names.size(); ++row) {
        double sum = 0.0;
        for (const std::uint64_t count : expected->confusion[row]) {
            sum += double(count);
        }
        for (std::size_t column = 0; column < names.size(); ++column) {
            QCOMPARE(confusion->values().cells[row * names.size() + column],
                     double(expected->confusion[row][column]) / sum);
        }
    }
}

void TestWorkerPanel::rowsOfATableAreShownByTheirNumbers()
{
    auto table = std::make_shared<gossip::Dataset>();
    table->shape = {2, 1, 1};
    table->classNames = {"good", "bad"};
    table->test.values = {1.0F, 2.0F, 3.0F, 4.0F};
    table->test.labels = {0, 1};
    table->test.names = {"row 17", "row 18"};
    table->train = table->test;
    MistakeGallery gallery(nullptr);
    gallery.setMistakes({{1, 1, 0}}, table, {QStringLiteral("good"), QStringLiteral("bad")});
    QCOMPARE(gallery.text(0), QStringLiteral("Row 18: bad, predicted as good"));
    gallery.resize(gallery.sizeHint());
    QVERIFY(!gallery.grab().isNull());
}

void TestWorkerPanel::laterEvaluationsFollowTheSelection()
{
    runToTheEnd(0.3);
    m_drawer->setSelectedWorker(0);
    WorkerEvaluationView* answers = find<WorkerEvaluationView>();
    auto* gallery = answers->findChild<MistakeGallery*>();
    processPendingEvents();
    QVERIFY(!answers->isEvaluating());
    QVERIFY(!gallery->isVisibleTo(answers));
    answers->evaluate();
    QTRY_VERIFY_WITH_TIMEOUT(gallery->isVisibleTo(answers), kPatienceMs);
    const QString first = gallery->text(0);
    m_drawer->setSelectedWorker(3);
    QTRY_VERIFY_WITH_TIMEOUT(gallery->isVisibleTo(answers) && gallery->text(0) != first, kPatienceMs);
    m_drawer->setSelectedWorker(0);
    QVERIFY(gallery->isVisibleTo(answers));
    QCOMPARE(gallery->text(0), first);
}

void TestWorkerPanel::aPastMomentHidesLaterEvaluations()
{
    runToTheEnd(0.4);
    m_drawer->setSelectedWorker(1);
    WorkerEvaluationView* answers = find<WorkerEvaluationView>();
    auto* gallery = answers->findChild<MistakeGallery*>();
    answers->evaluate();
    QTRY_VERIFY_WITH_TIMEOUT(gallery->isVisibleTo(answers), kPatienceMs);
    m_history->lookBack(0.1);
    QVERIFY(!gallery->isVisibleTo(answers));
    QVERIFY(!answers->findChild<QPushButton*>(QStringLiteral("look"))->isEnabled());
    m_history->backToLive();
    QVERIFY(gallery->isVisibleTo(answers));
    QVERIFY(answers->findChild<QPushButton*>(QStringLiteral("look"))->isEnabled());
}

void TestWorkerPanel::historiesHaveGapsWhereTheWorkerWasDown()
{
    const gossip::Scenario scenario = gossip::fake::twoSites(4);
    WorkerHistories histories;
    histories.reset(4, gossip::Metric::accuracy);
    for (int i = 0; i < 6; ++i) {
        auto update = gossip::fake::updateAt(scenario, i, i % 2 == 0);
        for (auto& row : update.delta.records[0].workers) {
            row.probability = 0.1 * i + row.worker;
        }
        if (i == 3) {
            update.delta.records[0].workers[2].alive = false;
            update.delta.records[0].workers[2].trainLoss.reset();
        }
        histories.apply(update);
    }
    QCOMPARE(histories.accuracy(2).size(), std::size_t(4));  // three evaluations and the gap
    QVERIFY(std::isnan(histories.accuracy(2)[2].y()));
    QCOMPARE(histories.loss(1).size(), std::size_t(6));
    QVERIFY(std::isnan(histories.loss(2)[3].y()));
    QVERIFY(!std::isnan(histories.loss(1)[3].y()));
    QCOMPARE(float(histories.probability(1)[4].y()), 1.4F);
    QVERIFY(histories.loss(4).empty());
    QVERIFY(histories.loss(-1).empty());
}

void TestWorkerPanel::thinnedHistoriesKeepTheirMeasurements()
{
    constexpr int kWorkers = 1000;
    const gossip::Scenario scenario = gossip::fake::noGroups(kWorkers);
    WorkerHistories histories;
    histories.reset(kWorkers, gossip::Metric::accuracy);
    auto update = gossip::fake::updateAt(scenario, 0.0, false);
    const int records = int(WorkerHistories::kMaxValues / (3 * kWorkers)) + 500;
    for (int i = 0; i < records; ++i) {
        update.delta.records[0].metrics.timeS = i;
        for (auto& row : update.delta.records[0].workers) {
            // The evaluations always fall on records that thinning drops.
            row.testAccuracy = i % 4 == 3 ? std::optional(double(i)) : std::nullopt;
        }
        histories.apply(update);
    }
    QVERIFY(histories.sampleCount() * 3 * kWorkers <= WorkerHistories::kMaxValues);
    QCOMPARE(histories.newestS(), double(records - 1));
    const auto accuracy = histories.accuracy(7);
    QVERIFY2(accuracy.size() > std::size_t(records) / 5, qPrintable(QString::number(accuracy.size())));
    for (const QPointF& point : accuracy) {
        QVERIFY(std::abs(point.x() - point.y()) <= 1.0);
    }
}

void TestWorkerPanel::aStripWritesTheValueAtItsMarker()
{
    HistoryStrip strip(gossip::report::ColorRole::ink, std::nullopt, nullptr);
    strip.setTexts(QStringLiteral("Loss"), QString(), [](double value) { return QString::number(value); });
    QCOMPARE(strip.shownValue(), QStringLiteral("–"));
    strip.setPoints({{0.0, 3.0}, {1.0, 2.0}, {2.0, NAN}, {3.0, 1.0}}, 3.0);
    QCOMPARE(strip.shownValue(), QStringLiteral("1"));
    strip.setMarker(2.5);
    QCOMPARE(strip.shownValue(), QStringLiteral("2"));
    strip.setMarker(0.5);
    QCOMPARE(strip.accessibleDescription(), QStringLiteral("3"));
    strip.setMarker(std::nullopt);
    QCOMPARE(strip.shownValue(), QStringLiteral("1"));
}

void TestWorkerPanel::heatMapsNameTheCellUnderTheKeyboard()
{
    HeatMapView map(nullptr);
    map.setTexts(
        {}, [](int row, int column) { return QStringLiteral("%1/%2").arg(row).arg(column); },
        [](double v) { return QString::number(v); });
    map.setValues({{QStringLiteral("a"), QStringLiteral("b")},
                   {QStringLiteral("x"), QStringLiteral("y"), QStringLiteral("z")},
                   {1, 2, 3, 4, 5, 6}});
    map.resize(200, map.heightForWidth(200));
    map.show();
    map.setFocus();
    QCOMPARE(map.accessibleDescription(), QStringLiteral("0/0"));
    QTest::keyClick(&map, Qt::Key_Down);
    QTest::keyClick(&map, Qt::Key_Right);
    QTest::keyClick(&map, Qt::Key_Right);
    QTest::keyClick(&map, Qt::Key_Right);
    QCOMPARE(map.accessibleDescription(), QStringLiteral("1/2"));
    QTest::keyClick(&map, Qt::Key_Up);
    QTest::keyClick(&map, Qt::Key_Left);
    QCOMPARE(map.accessibleDescription(), QStringLiteral("0/1"));
    map.setValues({{QStringLiteral("a")}, {QStringLiteral("x")}, {1}});
    QCOMPARE(map.accessibleDescription(), QStringLiteral("0/0"));
    // 256 rows still fit into the width of the drawer.
    QStringList many;
    for (int i = 0; i < 256; ++i) {
        many << QString::number(i);
    }
    map.setValues({many, many, std::vector<double>(256 * 256, 0.5)});
    QVERIFY(map.heightForWidth(270) < 400);
}

void TestWorkerPanel::everyPartHasANameAndTwoSentencesOfHelp()
{
    const auto sentences = [](const QString& text) {
        return text.count(QStringLiteral(". ")) + (text.endsWith(QLatin1Char('.')) ? 1 : 0);
    };
    WorkerPanel* panel = find<WorkerPanel>();
    int parts = 0;
    for (QWidget* part : panel->findChildren<QWidget*>()) {
        const bool own = qobject_cast<HistoryStrip*>(part) || qobject_cast<ClassBars*>(part) ||
                         qobject_cast<MistakeGallery*>(part) || qobject_cast<HeatMapView*>(part);
        if (!own && qobject_cast<QPushButton*>(part) == nullptr) {
            continue;
        }
        QVERIFY2(!own || !part->accessibleName().isEmpty(), part->metaObject()->className());
        QVERIFY2(sentences(part->whatsThis()) == 2, qPrintable(part->accessibleName() + part->whatsThis()));
        ++parts;
    }
    QVERIFY(parts >= 9);
}

QTEST_MAIN(TestWorkerPanel)

}  // namespace test_worker_panel

#include "test_worker_panel.moc"
