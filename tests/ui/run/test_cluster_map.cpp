// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/map_rig.h"
#include "ui/run/map/map_layout.h"
#include "ui/run/map/message_animator.h"
#include "ui/run/map/worker_item.h"
#include "ui/session/run_recording.h"

#include <QPainter>
#include <QSignalSpy>
#include <QTest>
#include <QWheelEvent>

#include <algorithm>
#include <set>

namespace test_cluster_map {

using namespace gossip;
using namespace gossip::ui;

namespace {

/// Renders a node in grayscale.
QImage grayImage(WorkerState state, bool started, bool cut)
{
    WorkerItem item(0);
    WorkerAppearance workerAppearance;
    workerAppearance.state = state;
    workerAppearance.started = started;
    workerAppearance.cutOff = cut;
    workerAppearance.showsName = false;
    workerAppearance.accuracy = 0.6;
    workerAppearance.radius = 26;
    item.setAppearance(workerAppearance);
    QImage image(96, 96, QImage::Format_ARGB32_Premultiplied);
    image.fill(theme().panel);
    QPainter painter(&image);
    painter.translate(48, 48);
    item.paint(&painter, nullptr, nullptr);
    painter.end();
    return image.convertToFormat(QImage::Format_Grayscale8);
}

}  // namespace

/// Tests how the map lays out and draws workers, and that their states can be distinguished.
class TestClusterMap : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(m_rig.settings.isValid()); }

    void workersNeverOverlapAndStayInside_data();
    void workersNeverOverlapAndStayInside();
    void groupsStandApart();
    void threeSitesFormATriangle();
    void aRingLeavesSpaceForItsLinks();
    void onlyTheUsersSelectionHasARing();
    void wallSeparatesAndMixedPartsHaveNone();
    void statesDifferWithoutColor();
    void gaugeIsFilledToTheAccuracy();
    void arrowsSelectNeighbors();
    void cutShowsAWallUntilHealed();
    void animationStopsWhenNothingMovesPausesAndHides();
    void faultyLinksAreDrawnUntilRestored();
    void aServerIsANodeWithItsQueue();
    void averagingNodesShowTheirValues_data();
    void averagingNodesShowTheirValues();
    void numbersAreWrittenWhereTheyCanBeRead();
    void theWheelChangesANumberBeforeARunOnly();
    void aPastMomentShowsItsQueueLength();
    void aLargeClusterShowsOnlyTheSelectedLinks();

private:
    MapRig m_rig;
};

void TestClusterMap::workersNeverOverlapAndStayInside_data()
{
    QTest::addColumn<int>("workers");
    QTest::addColumn<int>("groups");
    QTest::addColumn<MapArrangement>("arrangement");
    QTest::addColumn<bool>("server");
    const auto add = [](int workers, int groups, MapArrangement arrangement, bool server) {
        QTest::addRow("%d workers, %d groups, %d, %d", workers, groups, int(arrangement), int(server))
            << workers << groups << arrangement << server;
    };
    for (const int workers : {1, 2, 3, 4, 7, 8, 12, 16, 17, 24, 33, 64, 100, 256}) {
        for (const bool server : {false, true}) {
            for (const int groups : {0, 2, 3, 5}) {
                if (groups <= workers) {
                    add(workers, groups, MapArrangement::automatic, server);
                }
            }
            for (const auto arrangement :
                 {MapArrangement::groups, MapArrangement::ring, MapArrangement::circle, MapArrangement::grid}) {
                add(workers, std::min(2, workers), arrangement, server);
            }
        }
    }
}

void TestClusterMap::workersNeverOverlapAndStayInside()
{
    QFETCH(int, workers);
    QFETCH(int, groups);
    QFETCH(MapArrangement, arrangement);
    QFETCH(bool, server);
    const int nodes = workers + (server ? 1 : 0);
    std::vector<int> groupOf;
    for (int i = 0; groups > 0 && i < workers; ++i) {
        groupOf.push_back(i * groups / workers);
    }
    for (const QSizeF& size : {QSizeF(396, 470), QSizeF(600, 640), QSizeF(900, 800), QSizeF(300, 300)}) {
        const QRectF room(QPointF(12, 48), size);
        const MapLayout layout = layOutMap({workers, server, groupOf, arrangement}, room, 24.0);
        QCOMPARE(layout.centers.size(), std::size_t(nodes));
        const double least =
            arrangement == MapArrangement::ring ? 0.5 : 2.0;  // A ring of many nodes needs small nodes.
        QVERIFY2(layout.radius >= least, qPrintable(QString::number(layout.radius)));
        for (int i = 0; i < nodes; ++i) {
            QVERIFY(room.contains(layout.footprint(i)));
            for (int j = 0; j < i; ++j) {
                QVERIFY(!layout.footprint(i).intersects(layout.footprint(j)));
            }
        }
    }
}

void TestClusterMap::groupsStandApart()
{
    const Scenario scenario = fake::twoSites(8);
    const MapLayout layout = layOutMap({8, false, scenario.groupOfWorker()}, QRectF(0, 0, 400, 480), 24.0);
    for (int a = 0; a < 4; ++a) {
        for (int b = 4; b < 8; ++b) {
            QVERIFY(layout.centers[std::size_t(b)].x() - layout.centers[std::size_t(a)].x() >
                    2.0 * layout.radius + 20.0);
        }
    }
    QVERIFY(layout.radius >= 26.0);
}

void TestClusterMap::threeSitesFormATriangle()
{
    for (const QSizeF& size : {QSizeF(400, 330), QSizeF(400, 600)}) {
        const auto at = layOutMap({3, false, {0, 1, 2}}, QRectF(QPointF(), size), 24.0).centers;
        for (std::size_t i = 0; i < 3; ++i) {
            QVERIFY(QLineF(at[i], (at[(i + 1) % 3] + at[(i + 2) % 3]) / 2.0).length() > 100.0);
        }
    }
}

void TestClusterMap::aRingLeavesSpaceForItsLinks()
{
    const MapLayout layout = layOutMap({16, false, {}}, QRectF(0, 0, 400, 250), 24.0);
    QVERIFY(QLineF(layout.centers[0], layout.centers[1]).length() > 2.8 * layout.radius);
}

void TestClusterMap::onlyTheUsersSelectionHasARing()
{
    SmallMap map(fake::twoSites());
    QVERIFY(!map.workerItem(1).appearance().current);
    QCOMPARE(map.highlightedWorker(), -1);
    QTest::mouseClick(map.viewport(), Qt::LeftButton, {}, map.mapFromScene(map.mapLayout().centers[1]));
    QVERIFY(map.workerItem(1).appearance().current);
    QCOMPARE(map.highlightedWorker(), 1);
    QTest::mouseClick(map.viewport(), Qt::LeftButton, {}, QPoint(2, 2));
    QVERIFY(!map.workerItem(1).appearance().current);
}

void TestClusterMap::wallSeparatesAndMixedPartsHaveNone()
{
    const QRectF room(0, 0, 100, 100);
    const auto wall = wallBetween({{10, 10}, {10, 90}}, {{90, 10}, {90, 90}}, room, 10);
    QVERIFY(wall);
    QVERIFY(std::abs(wall->x1() - 50) < 1e-6);
    QVERIFY(std::abs(wall->x2() - 50) < 1e-6);
    QVERIFY(!wallBetween({{10, 10}, {90, 90}}, {{90, 10}, {10, 90}}, room, 1));
    QVERIFY(!wallBetween({{10, 10}}, {{30, 10}}, room, 11));
}

void TestClusterMap::statesDifferWithoutColor()
{
    std::vector<QImage> images{grayImage(WorkerState::running, false, false),
                               grayImage(WorkerState::running, true, true)};
    for (const WorkerState state : {WorkerState::running, WorkerState::slow, WorkerState::crashed,
                                    WorkerState::rejoining, WorkerState::diverged}) {
        images.push_back(grayImage(state, true, false));
    }
    for (std::size_t i = 0; i < images.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            QVERIFY2(differingPixels(images[i], images[j]) > 20, qPrintable(QStringLiteral("%1 and %2").arg(i).arg(j)));
        }
    }
}

void TestClusterMap::gaugeIsFilledToTheAccuracy()
{
    WorkerItem item(0);
    WorkerAppearance workerAppearance;
    workerAppearance.started = true;
    workerAppearance.detailed = false;
    workerAppearance.showsName = false;
    workerAppearance.radius = 40;
    for (const double accuracy : {0.25, 0.5, 0.8}) {
        workerAppearance.accuracy = accuracy;
        item.setAppearance(workerAppearance);
        QImage image(100, 100, QImage::Format_ARGB32_Premultiplied);
        image.fill(Qt::transparent);
        QPainter painter(&image);
        painter.translate(50, 50);
        item.paint(&painter, nullptr, nullptr);
        painter.end();
        int filled = 0;
        for (int y = 0; y < 100; ++y) {
            filled += image.pixelColor(50, y) == theme().gauge;
        }
        QVERIFY2(std::abs(filled - accuracy * 80.0) <= 5.0,
                 qPrintable(QStringLiteral("%1 px for %2").arg(filled).arg(accuracy)));
    }
}

void TestClusterMap::arrowsSelectNeighbors()
{
    ClusterMap map;
    map.resize(420, 520);
    QSignalSpy spy(&map, &ClusterMap::workerSelected);
    map.setScenario(fake::twoSites());
    QCOMPARE(map.selectedWorker(), 1);  // Commands always have a target.
    const auto press = [&](Qt::Key key) {
        QTest::keyClick(&map, key);
        return map.selectedWorker();
    };
    QCOMPARE(press(Qt::Key_Left), 0);
    QCOMPARE(press(Qt::Key_Down), 2);
    QCOMPARE(press(Qt::Key_Right), 3);
    QCOMPARE(press(Qt::Key_Right), 6);
    QCOMPARE(press(Qt::Key_Up), 4);
    QCOMPARE(press(Qt::Key_Up), 4);
    QCOMPARE(spy.size(), 6);
    QTest::mouseClick(map.viewport(), Qt::LeftButton, {}, map.mapFromScene(map.mapLayout().centers[7]));
    QCOMPARE(map.selectedWorker(), 7);
    QTest::mouseClick(map.viewport(), Qt::LeftButton, {}, QPoint(2, 2));
    QCOMPARE(map.selectedWorker(), 7);
}

void TestClusterMap::cutShowsAWallUntilHealed()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    map.show();
    RunUpdate update = fake::updateAt(scenario, 31.0);
    fake::injectFault(update, fake::partitionBetweenSites(scenario));
    map.apply(update);
    QCOMPARE(map.backdrop().walls().size(), std::size_t(1));
    QVERIFY(!map.workerItem(0).appearance().cutOff);

    // If no straight line separates the sides of a partition, the smaller side is marked instead.
    Fault mixed = fake::faultOf(FaultKind::partition);
    mixed.groups = {{0, 6}, {1, 2, 3, 4, 5, 7}};
    update = fake::updateAfter(update, scenario, 33.0);
    fake::injectFault(update, mixed);
    map.apply(update);
    QVERIFY(map.workerItem(0).appearance().cutOff);
    QVERIFY(map.workerItem(6).appearance().cutOff);
    QVERIFY(!map.workerItem(1).appearance().cutOff);

    update = fake::updateAfter(update, scenario, 35.0);
    fake::injectFault(update, fake::faultOf(FaultKind::heal));
    map.apply(update);
    QVERIFY(map.backdrop().walls().empty());
    QVERIFY(!map.workerItem(0).appearance().cutOff);

    // An edit that leaves the topology as it is leaves the partition too.
    update = fake::updateAfter(update, scenario, 37.0);
    fake::injectFault(update, fake::partitionBetweenSites(scenario));
    map.apply(update);
    map.setTopology(scenario.topology);
    QCOMPARE(map.backdrop().walls().size(), std::size_t(1));
}

void TestClusterMap::animationStopsWhenNothingMovesPausesAndHides()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    map.show();
    map.apply(fake::updateAt(scenario, 1.0));
    QVERIFY(!map.isAnimating());
    RunUpdate update = fake::updateAt(scenario, 1.1);
    update.delta.messages = {trace(1, 0, 1, MessageStatus::delivered, 0.0),
                             trace(2, 2, 3, MessageStatus::delivered, 5.0)};
    map.apply(update);
    QVERIFY(map.isAnimating());

    update.delta.messages.clear();
    update.status.state = RunState::paused;
    map.apply(update);
    QVERIFY(!map.isAnimating());
    const double where = map.messageAnimator().messages().at(1).progress;
    // Elapsed real time is under test: the animation runs on the wall clock and must ignore it during a pause.
    QTest::qWait(80);
    QCOMPARE(map.messageAnimator().messages().at(1).progress, where);  // The message has not moved.

    update.status.state = RunState::running;
    map.apply(update);
    QTRY_VERIFY(map.messageAnimator().messages().at(0).progress > where);
    map.hide();
    QVERIFY(!map.isAnimating());
    QVERIFY(map.messageAnimator().isEmpty());
    map.show();
    update.delta.messages = {trace(3, 0, 1)};
    map.apply(update);
    QTRY_VERIFY(!map.isAnimating());
    QVERIFY(map.messageAnimator().isEmpty());
}

void TestClusterMap::faultyLinksAreDrawnUntilRestored()
{
    using State = MapBackdrop::LinkState;
    ClusterMap map;
    map.resize(600, 600);
    const Scenario scenario = fake::noGroups(24);  // Only the selected worker's links are drawn.
    map.setScenario(scenario);
    map.selectWorker(1);
    const auto count = [&](State state) {
        return std::count_if(map.backdrop().links().begin(), map.backdrop().links().end(),
                             [state](const auto& link) { return link.state == state; });
    };
    Fault link = fake::faultOf(FaultKind::link);
    link.from = 7;
    link.to = 9;
    link.loss = 1.0;
    Fault slow = link;
    slow.from = 8;
    slow.loss.reset();
    slow.latencyMs = 300.0;
    RunUpdate update = fake::updateAt(scenario, 1.0);
    fake::injectFault(update, link);
    fake::injectFault(update, slow);
    map.apply(update);
    QCOMPARE(count(State::cut), 1);
    QCOMPARE(count(State::slow), 1);
    QCOMPARE(count(State::normal), 23);

    QSignalSpy restored(&map, &ClusterMap::restoreRequested);
    QTest::keyClick(&map, Qt::Key_H);
    const auto ended = restored.takeFirst().at(0).value<std::vector<std::uint64_t>>();
    QCOMPARE(ended.size(), std::size_t(2));
    update = fake::updateAfter(update, scenario, 2.0);
    auto since = std::make_shared<ActiveFaults>(*update.status.faults);
    since->end(ended, 2.0);
    update.status.faults = since;
    map.apply(update);
    QCOMPARE(count(State::cut) + count(State::slow), 0);
}

void TestClusterMap::aServerIsANodeWithItsQueue()
{
    Scenario scenario = fake::noGroups(6);
    scenario.protocol.id = "easgd";
    SmallMap map(scenario);
    map.show();
    QCOMPARE(map.mapLayout().centers.size(), std::size_t(7));
    RunUpdate update = fake::updateAt(scenario, 1.0);
    update.status.server = ServerStatus{true, 5};
    update.delta.messages = {trace(1, 2, 6, MessageStatus::inFlight, 5.0),
                             trace(2, 6, 2, MessageStatus::inFlight, 5.0)};
    map.apply(update);
    const WorkerAppearance workerAppearance = map.workerItem(6).appearance();
    QVERIFY(workerAppearance.server);
    QVERIFY(workerAppearance.queueLength == 5);
    QVERIFY(!map.workerItem(2).appearance().server);
    QCOMPARE(workerAppearance.accuracy, *update.delta.records.front().metrics.averagedAccuracy);
    QCOMPARE(map.messageAnimator().messages().size(), std::size_t(2));
    QCOMPARE(map.backdrop().links().size(), std::size_t(6));  // All links lead to the server.

    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    QSignalSpy selected(&map, &ClusterMap::workerSelected);
    QTest::mouseClick(map.viewport(), Qt::LeftButton, {}, map.mapFromScene(map.mapLayout().centers[6]));
    QCOMPARE(map.selectedNodes(), std::set<int>{6});
    QVERIFY(selected.isEmpty());
    QVERIFY(map.selectedWorker() == 1);  // The selected worker is unchanged.
    QTest::keyClick(&map, Qt::Key_L);
    QVERIFY(spy.isEmpty());  // A server cannot be slowed down.
    QTest::keyClick(&map, Qt::Key_K);
    QCOMPARE(spy.takeFirst().at(0).value<Fault>().workers, std::vector<int>{kServerNode});
    update.status.server->alive = false;
    map.apply(update);
    QVERIFY(map.workerItem(6).appearance().state == WorkerState::crashed);
}

void TestClusterMap::averagingNodesShowTheirValues_data()
{
    QTest::addColumn<int>("workers");
    QTest::newRow("a few") << 8;
    QTest::newRow("a crowd") << 64;
}

void TestClusterMap::averagingNodesShowTheirValues()
{
    QFETCH(int, workers);
    Scenario scenario = fake::noGroups(workers);
    scenario.workload = Workload::averaging;
    scenario.start = StartPattern::ramp;
    SmallMap map(scenario);
    map.show();
    const auto last = std::size_t(workers) - 1;
    const auto pixel = [&map](std::size_t node) {  // Samples a pixel beside the digits.
        const QPointF edge = map.mapLayout().centers[node] + QPointF(0, 0.78 * map.mapLayout().radius);
        return map.grab().toImage().pixelColor(map.mapFromScene(edge));
    };
    QCOMPARE(map.workerItem(int(last)).appearance().value, 100.0);  // before anything runs
    QCOMPARE(pixel(0), theme().heat.front());
    QCOMPARE(pixel(last), theme().heat.back());

    RunUpdate update = fake::updateAt(scenario, 1.0, false);
    update.delta.records.front().workers[0].value = 50.0;
    update.delta.records.front().workers[last].value = 0.0;
    map.apply(update);
    QCOMPARE(map.workerItem(0).appearance().value, 50.0);
    QCOMPARE(map.workerItem(0).appearance().accuracy, 0.5);  // The position within the value range.
    QCOMPARE(pixel(last), theme().heat.front());
}

void TestClusterMap::numbersAreWrittenWhereTheyCanBeRead()
{
    const auto drawn = [](double value, double radius) {
        WorkerItem item(0);
        WorkerAppearance workerAppearance;
        workerAppearance.started = true;
        workerAppearance.showsName = false;
        workerAppearance.accuracy = 0.0;
        workerAppearance.value = value;
        workerAppearance.radius = radius;
        item.setAppearance(workerAppearance);
        QImage image(120, 120, QImage::Format_ARGB32_Premultiplied);
        image.fill(theme().panel);
        QPainter painter(&image);
        painter.translate(60, 60);
        item.paint(&painter, nullptr, nullptr);
        painter.end();
        return image.convertToFormat(QImage::Format_Grayscale8);
    };
    for (const double radius : {13.0, 40.0}) {  // The radii for 64 and for 8 workers.
        QVERIFY(differingPixels(drawn(12.5, radius), drawn(99.0, radius)) > 10);
    }
    QCOMPARE(differingPixels(drawn(-0.001, 40.0), drawn(0.0, 40.0)), 0);  // No negative zero.
}

void TestClusterMap::theWheelChangesANumberBeforeARunOnly()
{
    Scenario scenario = fake::noGroups(4);
    scenario.workload = Workload::averaging;
    SmallMap map(scenario);
    map.setLinksEditable(true);
    map.show();
    QSignalSpy turned(&map, &ClusterMap::valueStepped);
    const auto turn = [&map](int angle) {
        const QPoint at = map.mapFromScene(map.mapLayout().centers[2]);
        QWheelEvent event(at, map.viewport()->mapToGlobal(at), {}, {0, angle}, {}, {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(map.viewport(), &event);
    };
    turn(120);
    turn(-120);
    QCOMPARE(turned.size(), 2);
    QCOMPARE(turned[0], (QVariantList{2, 1}));
    QCOMPARE(turned[1], (QVariantList{2, -1}));
    map.apply(fake::updateAt(scenario, 1.0, false));
    turn(120);
    QCOMPARE(turned.size(), 2);
}

void TestClusterMap::aPastMomentShowsItsQueueLength()
{
    Scenario scenario = fake::noGroups(6);
    scenario.protocol.id = "easgd";
    SmallMap map(scenario);
    RunRecording recording;
    for (const auto& [timeS, waiting] : {std::pair(1.0, 2), std::pair(2.0, 5)}) {
        RunUpdate update = fake::updateAt(scenario, timeS);
        update.status.server = ServerStatus{waiting > 2, waiting};
        recording.add(update, {});
        map.apply(update);
    }
    QCOMPARE(map.workerItem(6).appearance().queueLength, 5);
    map.showMoment(recording.at(1.0).update);
    QCOMPARE(map.workerItem(6).appearance().queueLength, 2);
    QVERIFY(map.workerItem(6).appearance().state == WorkerState::crashed);
}

void TestClusterMap::aLargeClusterShowsOnlyTheSelectedLinks()
{
    SmallMap map(fake::noGroups(16));
    QCOMPARE(map.backdrop().links().size(), std::size_t(120));
    map.setScenario(fake::noGroups(17));
    QVERIFY(map.backdrop().links().empty());
    map.selectWorker(1);
    QCOMPARE(map.backdrop().links().size(), std::size_t(16));
    Scenario ring = fake::noGroups(40);
    ring.topology.id = "ring";
    map.setScenario(ring);
    QCOMPARE(map.backdrop().links().size(), std::size_t(40));  // A sparse topology is drawn completely.
}

QTEST_MAIN(TestClusterMap)

}  // namespace test_cluster_map

#include "test_cluster_map.moc"
