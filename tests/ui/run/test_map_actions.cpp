// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/map_rig.h"
#include "ui/run/map/map_commands.h"
#include "ui/run/map/map_layout.h"
#include "ui/run/map/worker_item.h"

#include <QMenu>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <set>

namespace test_map_actions {

using namespace gossip;
using namespace gossip::ui;

namespace {

const std::vector<int> kNoCut(5, 0);  // All nodes are on the same side.

}  // namespace

/// Tests mouse and keyboard actions on the map: faults, partitions, editing links and moving nodes.
class TestMapActions : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(m_rig.settings.isValid()); }

    void keysEmitTheRightCommands();
    void severalAreChosenByMouseAndKeysAndActTogether();
    void movedWorkersKeepTheirPositions();
    void everyArrangementIsReachedByTheMenu();
    void aLineAcrossCutsThePartsOrTheLinks();
    void aLineThatCrossesNothingIsExplained();
    void inexpressiblePartitionsBecomeTotalLinkLoss();
    void isolatingPutsEachAlone();
    void linksAreEditedByMouseAndKeysBeforeARun();
    void corruptSendersAreMarkedAndRestored();
    void anActiveFaultIsNotInjectedAgain();
    void isolatingANodeKeepsExistingPartitions();
    void onlyInjectedSlowdownsCanBeRestored();

private:
    void drag(ClusterMap& map, const QPointF& from, const QPointF& to, Qt::KeyboardModifiers held = {});
    MapRig m_rig;
};

/// Drags with the left button in small steps, as a user does.
void TestMapActions::drag(ClusterMap& map, const QPointF& from, const QPointF& to, Qt::KeyboardModifiers held)
{
    const auto send = [&](QEvent::Type type, const QPointF& scene, Qt::MouseButton button, Qt::MouseButtons buttons) {
        const QPointF at = map.mapFromScene(scene);
        QMouseEvent event(type, at, map.viewport()->mapToGlobal(at), button, buttons, held);
        QCoreApplication::sendEvent(map.viewport(), &event);
    };
    send(QEvent::MouseButtonPress, from, Qt::LeftButton, Qt::LeftButton);
    for (int i = 1; i <= 5; ++i) {
        send(QEvent::MouseMove, from + (to - from) * i / 5.0, Qt::NoButton, Qt::LeftButton);
    }
    send(QEvent::MouseButtonRelease, to, Qt::LeftButton, Qt::NoButton);
}

void TestMapActions::keysEmitTheRightCommands()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    map.selectWorker(3);
    map.apply(fake::updateAt(scenario, 1.0));
    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    const auto last = [&] { return spy.takeFirst().at(0).value<gossip::Fault>(); };

    QTest::keyClick(&map, Qt::Key_K);
    QCOMPARE(spy.size(), 1);
    Fault fault = last();
    QVERIFY(fault.kind == FaultKind::crash);
    QVERIFY(fault.workers == std::vector<int>{3});

    QTest::keyClick(&map, Qt::Key_L);
    fault = last();
    QVERIFY(fault.kind == FaultKind::slow);
    QVERIFY(fault.workers == std::vector<int>{3});
    QVERIFY(fault.factor == 4.0);

    QTest::keyClick(&map, Qt::Key_X);
    fault = last();
    QVERIFY(fault.kind == FaultKind::partition);
    QCOMPARE(fault.groups, (std::vector<std::vector<int>>{{0, 1, 2, 3}, {4, 5, 6, 7}}));

    QTest::keyClick(&map, Qt::Key_R);
    QVERIFY(spy.isEmpty());  // There is no fault to restore.
    RunUpdate update = fake::updateAt(scenario, 2.0);
    update.status.workers[3].state = WorkerState::crashed;
    map.apply(update);
    QTest::keyClick(&map, Qt::Key_R);
    fault = last();
    QVERIFY(fault.kind == FaultKind::rejoin);
    QVERIFY(fault.workers == std::vector<int>{3});
    QTest::keyClick(&map, Qt::Key_K);
    QVERIFY(spy.isEmpty());  // The worker has already crashed.

    map.setScenario(fake::noGroups(5));
    QTest::keyClick(&map, Qt::Key_X);
    fault = last();
    QVERIFY(fault.kind == FaultKind::partition);
    QCOMPARE(fault.groups, (std::vector<std::vector<int>>{{0, 1}}));  // The rest form the second side.
}

void TestMapActions::severalAreChosenByMouseAndKeysAndActTogether()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    map.apply(fake::updateAt(scenario, 1.0));
    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    const auto last = [&] { return spy.takeLast().at(0).value<gossip::Fault>(); };
    const auto at = [&](int node) { return map.mapLayout().centers[std::size_t(node)]; };

    // A frame around site A.
    drag(map, at(0) - QPointF(at(0).x() - 4, at(0).y() - 52), at(3) + QPointF(40, 60));
    QCOMPARE(map.selectedNodes(), (std::set<int>{0, 1, 2, 3}));
    QVERIFY(map.workerItem(0).appearance().multiSelected);
    QVERIFY(!map.workerItem(5).appearance().multiSelected);
    QTest::keyClick(&map, Qt::Key_K);
    QCOMPARE(last().workers, (std::vector<int>{0, 1, 2, 3}));
    QTest::keyClick(&map, Qt::Key_X);  // Partitions the selection from the rest.
    Fault fault = last();
    QVERIFY(fault.kind == FaultKind::partition);
    QCOMPARE(fault.groups, (std::vector<std::vector<int>>{{0, 1, 2, 3}, {4, 5, 6, 7}}));

    QTest::mouseClick(map.viewport(), Qt::LeftButton, Qt::ControlModifier, map.mapFromScene(at(6)));
    QCOMPARE(map.selectedNodes(), (std::set<int>{0, 1, 2, 3, 6}));
    QCOMPARE(map.selectedWorker(), 6);
    QTest::mouseClick(map.viewport(), Qt::LeftButton, Qt::ControlModifier, map.mapFromScene(at(2)));
    QCOMPARE(map.selectedNodes(), (std::set<int>{0, 1, 3, 6}));
    QTest::mouseClick(map.viewport(), Qt::LeftButton, {}, map.mapFromScene(at(3)));
    QCOMPARE(map.selectedNodes(), (std::set<int>{3}));
    QTest::keyClick(&map, Qt::Key_Left, Qt::ShiftModifier);
    QCOMPARE(map.selectedNodes(), (std::set<int>{2, 3}));
    QTest::keyClick(&map, Qt::Key_L);
    fault = last();
    QVERIFY(fault.kind == FaultKind::slow);
    QVERIFY(fault.workers == (std::vector<int>{2, 3}));
    QTest::keyClick(&map, Qt::Key_A, Qt::ControlModifier);
    QCOMPARE(map.selectedNodes().size(), std::size_t(8));
    QTest::keyClick(&map, Qt::Key_Escape);
    QCOMPARE(map.selectedNodes(), (std::set<int>{2}));
}

void TestMapActions::movedWorkersKeepTheirPositions()
{
    const Scenario scenario = fake::noGroups(6);
    QPointF put;
    std::vector<QPointF> before;
    {
        SmallMap map(scenario);
        before = map.mapLayout().centers;
        drag(map, before[2], before[2] + QPointF(-60, 30));
        put = map.mapLayout().centers[2];
        QVERIFY(QLineF(put, before[2] + QPointF(-60, 30)).length() < 3.0);
        QCOMPARE(map.mapLayout().centers[1], before[1]);
        QCOMPARE(map.workerItem(2).pos(), put);
        map.apply(fake::updateAt(scenario, 1.0));
        QCOMPARE(map.mapLayout().centers[2], put);
        drag(map, put, QPointF(9999, -9999));  // The node stays inside the view.
        QVERIFY(QRectF(map.viewport()->rect()).contains(map.mapLayout().footprint(2)));
        drag(map, map.mapLayout().centers[2], put);
        QTest::keyClick(&map, Qt::Key_Down, Qt::ControlModifier);
        put = map.mapLayout().centers[2];
    }
    SmallMap again(scenario);
    QVERIFY(QLineF(again.mapLayout().centers[2], put).length() < 1e-6);
    Scenario other = scenario;
    other.name = "another";
    again.setScenario(other);
    QCOMPARE(again.mapLayout().centers, before);
    again.setScenario(scenario);
    again.setArrangement(again.arrangement());
    QCOMPARE(again.mapLayout().centers, before);
}

void TestMapActions::everyArrangementIsReachedByTheMenu()
{
    SmallMap map(fake::twoSites(12));
    std::vector<std::vector<QPointF>> seen;
    for (int i = 1; i <= 4; ++i) {
        const auto menu = map.makeMenu();
        const QList<QAction*> actions = menu->actions().last()->menu()->actions();
        QCOMPARE(actions.size(), 7);            // Five layouts, a separator and a reset.
        QVERIFY(!actions.last()->isEnabled());  // No node was moved.
        actions[i]->trigger();
        QCOMPARE(map.arrangement(), MapArrangement(i));
        QVERIFY(std::find(seen.begin(), seen.end(), map.mapLayout().centers) == seen.end());
        seen.push_back(map.mapLayout().centers);
    }
    drag(map, map.mapLayout().centers[0], map.mapLayout().centers[0] + QPointF(5, 60));
    const auto menu = map.makeMenu();
    QVERIFY(menu->actions().last()->menu()->actions().last()->isEnabled());
    menu->actions().last()->menu()->actions().last()->trigger();
    QCOMPARE(map.mapLayout().centers, seen.back());
    map.setArrangement(MapArrangement::automatic);
}

void TestMapActions::aLineAcrossCutsThePartsOrTheLinks()
{
    const Scenario scenario = fake::twoSites();  // complete graph
    SmallMap map(scenario);
    QSignalSpy one(&map, &ClusterMap::commandRequested);
    QSignalSpy several(&map, &ClusterMap::commandsRequested);
    const auto at = [&](int node) { return map.mapLayout().centers[std::size_t(node)]; };
    const double middle = (at(1).x() + at(4).x()) / 2.0;
    drag(map, {middle, 40}, {middle, 515}, Qt::ShiftModifier);
    QCOMPARE(one.size(), 1);
    QVERIFY(several.isEmpty());
    const Fault cut = one.takeFirst().at(0).value<Fault>();
    QVERIFY(cut.kind == FaultKind::partition);
    QCOMPARE(cut.groups, (std::vector<std::vector<int>>{{0, 1, 2, 3}, {4, 5, 6, 7}}));

    // A short line between 0 and 2 cuts what it crosses, both ways.
    const QPointF between = (at(0) + at(2)) / 2.0;
    drag(map, between - QPointF(8, 0), between + QPointF(6, 0), Qt::ShiftModifier);
    QVERIFY(one.isEmpty());
    QCOMPARE(several.size(), 1);
    const auto faults = several.takeFirst().at(0).value<std::vector<Fault>>();
    QCOMPARE(faults.size(), std::size_t(2));
    QVERIFY(faults[0].kind == FaultKind::link);
    QVERIFY(faults[0].loss == 1.0);
    QCOMPARE(std::pair(faults[0].from, faults[0].to), std::pair(0, 2));
    QCOMPARE(std::pair(faults[1].from, faults[1].to), std::pair(2, 0));
}

void TestMapActions::aLineThatCrossesNothingIsExplained()
{
    SmallMap map(fake::twoSites());
    QSignalSpy hints(&map, &ClusterMap::hintRequested);
    QSignalSpy one(&map, &ClusterMap::commandRequested);
    drag(map, {6, 40}, {6, 500}, Qt::ShiftModifier);
    QCOMPARE(hints.size(), 1);
    QVERIFY(one.isEmpty());
}

void TestMapActions::inexpressiblePartitionsBecomeTotalLinkLoss()
{
    Scenario scenario = fake::noGroups(4);
    scenario.protocol.id = "easgd";
    // The server stays on the side of worker 0, so a partition can disconnect workers 1 and 2.
    QVERIFY(cutOffCommand(scenario, kNoCut, {1, 2}).kind == FaultKind::partition);
    // A partition cannot separate worker 0 from the server.
    const Fault zero = cutOffCommand(scenario, kNoCut, {0});
    QVERIFY(zero.kind == FaultKind::link);
    QVERIFY(zero.loss == 1.0);
    QCOMPARE(zero.workers, std::vector<int>{0});
    QCOMPARE(cutOffCommand(scenario, kNoCut, {4}).workers, std::vector<int>{kServerNode});
    QVERIFY(cutOffCommand(scenario, kNoCut, {0, 4}).kind == FaultKind::partition);

    const std::vector<NodePair> star{{0, 4}, {1, 4}, {2, 4}, {3, 4}};
    const auto one = cutLinksCommands(scenario, kNoCut, star, {{3, 4}});
    QCOMPARE(one.size(), std::size_t(1));
    QCOMPARE(one.front().groups, (std::vector<std::vector<int>>{{0, 1, 2}, {3}}));
    const auto first = cutLinksCommands(scenario, kNoCut, star, {{0, 4}});
    QCOMPARE(first.size(), std::size_t(2));
    QCOMPARE(std::pair(first[0].from, first[0].to), std::pair(0, kServerNode));
}

void TestMapActions::isolatingPutsEachAlone()
{
    const Scenario scenario = fake::noGroups(5);
    QCOMPARE(isolateCommand(scenario, kNoCut, {1, 3}).groups, (std::vector<std::vector<int>>{{1}, {3}, {0, 2, 4}}));
    SmallMap map(scenario);
    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    map.setSelectedNodes({0, 2});
    QTest::keyClick(&map, Qt::Key_I);
    QCOMPARE(spy.takeFirst().at(0).value<Fault>().groups, (std::vector<std::vector<int>>{{0}, {2}, {1, 3, 4}}));
}

void TestMapActions::linksAreEditedByMouseAndKeysBeforeARun()
{
    Scenario scenario = fake::noGroups(5);
    scenario.topology.id = "ring";
    SmallMap map(scenario);
    QSignalSpy edits(&map, &ClusterMap::topologyEdited);
    QSignalSpy hints(&map, &ClusterMap::hintRequested);
    const auto at = [&](int node) { return map.mapLayout().centers[std::size_t(node)]; };
    drag(map, at(0), at(2), Qt::AltModifier);
    QVERIFY(edits.isEmpty());
    QCOMPARE(hints.size(), 1);  // Links are not editable yet.

    map.setLinksEditable(true);
    const auto before = map.mapLayout().centers;
    drag(map, at(0), at(2), Qt::AltModifier);
    QCOMPARE(map.mapLayout().centers, before);
    const auto added = edits.takeFirst().at(0).value<TopologySpec>();
    QCOMPARE(added.id, std::string("edges"));
    QCOMPARE(added.edges.size(), std::size_t(12));  // five links of a ring and one more, both ways
    QVERIFY(std::find(added.edges.begin(), added.edges.end(), std::pair(2, 0)) != added.edges.end());

    map.setTopology(added);
    QVERIFY(map.links().linked(0, 2));
    QVERIFY(!map.links().linked(1, 3));
    QTest::keyClick(&map, Qt::Key_E);  // In link mode, no modifier is needed.
    drag(map, at(0), at(2));
    QCOMPARE(edits.takeFirst().at(0).value<TopologySpec>().edges.size(), std::size_t(10));
    QTest::keyClick(&map, Qt::Key_E);
    map.setSelectedNodes({1, 3});
    QTest::keyClick(&map, Qt::Key_N);
    QCOMPARE(edits.takeFirst().at(0).value<TopologySpec>().edges.size(), std::size_t(14));

    // Removing a link that a worker needs to be reachable is rejected with a message.
    scenario.topology.id = "edges";
    scenario.topology.edges = {{0, 1}, {1, 0}, {1, 2}, {2, 1}, {2, 3}, {3, 2}, {3, 4}, {4, 3}};
    map.setScenario(scenario);
    hints.clear();
    map.setSelectedNodes({3, 4});
    QTest::keyClick(&map, Qt::Key_N);
    QVERIFY(edits.isEmpty());
    QCOMPARE(hints.size(), 1);
}

void TestMapActions::corruptSendersAreMarkedAndRestored()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    map.selectWorker(4);
    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    QTest::keyClick(&map, Qt::Key_D);
    const Fault broken = spy.takeFirst().at(0).value<Fault>();
    QVERIFY(broken.kind == FaultKind::corrupt);
    QVERIFY(broken.workers == std::vector<int>{4});
    QVERIFY(broken.mode == CorruptMode::nan);
    RunUpdate update = fake::updateAt(scenario, 1.0);
    fake::injectFault(update, broken);
    map.apply(update);
    QVERIFY(map.workerItem(4).appearance().corrupt);
    QTest::keyClick(&map, Qt::Key_R);
    const Fault back = spy.takeFirst().at(0).value<Fault>();
    QVERIFY(back.kind == FaultKind::rejoin);
    QVERIFY(back.workers == std::vector<int>{4});
    fake::injectFault(update, back);
    map.apply(update);
    QVERIFY(!map.workerItem(4).appearance().corrupt);
}

void TestMapActions::anActiveFaultIsNotInjectedAgain()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    for (const Qt::Key key : {Qt::Key_K, Qt::Key_L, Qt::Key_X, Qt::Key_I, Qt::Key_D}) {
        RunUpdate update = fake::updateAt(scenario, 1.0);
        map.apply(update);
        map.setSelectedNodes({3});
        QTest::keyClick(&map, key);
        QVERIFY2(spy.size() == 1, qPrintable(QKeySequence(key).toString()));
        const Fault fault = spy.takeFirst().at(0).value<Fault>();
        fake::injectFault(update, fault);
        update.status.workers[3].state = fault.kind == FaultKind::crash ? WorkerState::crashed : WorkerState::running;
        map.apply(update);
        QTest::keyClick(&map, key);
        QVERIFY2(spy.isEmpty(), qPrintable(QKeySequence(key).toString()));
    }
}

void TestMapActions::isolatingANodeKeepsExistingPartitions()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    QSignalSpy spy(&map, &ClusterMap::commandRequested);
    RunUpdate update = fake::updateAt(scenario, 1.0);
    fake::injectFault(update, fake::partitionBetweenSites(scenario));
    for (const int node : {1, 6}) {
        map.apply(update);
        map.setSelectedNodes({node});
        QTest::keyClick(&map, Qt::Key_I);
        fake::injectFault(update, spy.takeFirst().at(0).value<Fault>());
    }
    const ActiveFaults& now = *update.status.faults;
    QVERIFY(now.isPartitionedBetween(1, 0));
    QVERIFY(now.isPartitionedBetween(6, 7));
    QVERIFY(now.isPartitionedBetween(0, 7));
    QVERIFY(!now.isPartitionedBetween(0, 2));
    QVERIFY(!now.isPartitionedBetween(5, 7));
}

void TestMapActions::onlyInjectedSlowdownsCanBeRestored()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    const auto can = [&map](const QString& text) {
        const auto menu = map.makeMenu();
        const QList<QAction*> all = menu->actions();
        return std::any_of(all.begin(), all.end(),
                           [&text](const QAction* action) { return action->text() == text && action->isEnabled(); });
    };
    RunUpdate update = fake::updateAt(scenario, 1.0);
    update.status.workers[2].state = WorkerState::slow;  // Slow by configuration, not by a fault.
    map.apply(update);
    map.setSelectedNodes({2});
    QVERIFY(!can(QStringLiteral("Restore speed")));
    fake::injectFault(update, fake::faultOf(FaultKind::slow, {2}, 4.0));
    update.status.workers[2].state = WorkerState::waiting;
    map.apply(update);
    QVERIFY(can(QStringLiteral("Restore speed")));
}

QTEST_MAIN(TestMapActions)

}  // namespace test_map_actions

#include "test_map_actions.moc"
