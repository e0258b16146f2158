// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/random_fault_log.h"
#include "tests/support/faults.h"
#include "tests/support/run_files.h"
#include "tests/support/simulated_rig.h"

#include <QTest>

#include <algorithm>
#include <format>
#include <tuple>

namespace test_random_faults {

using namespace gossip;
using namespace gossip::test;

/// Tests dropouts, busy spells and switch-offs in whole runs.
class TestRandomFaults : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theyTakeTheirShareOfTheTime_data();
    void theyTakeTheirShareOfTheTime();
    void aShortRunMeetsTheirShareAtEveryLength_data();
    void aShortRunMeetsTheirShareAtEveryLength();
    void shortBusySpellsCostTheirShareOfTheSteps();
    void theyBeginAndEndWithTheirSetting();
    void theSilenceGrowsWithTheRoundTrip();
    void theyFollowFromTheSeedAndTheWorker();
    void theLiveClockMeetsTheSameOnes();
    void aShortDropoutDelaysMessagesInOrder_data();
    void aShortDropoutDelaysMessagesInOrder();
    void reconnectingEndsADropoutAtOnce();
    void peersGiveASiteUpOnlyAfterItsSilence();
    void aLongDropoutLosesNoWeight();
    void aSiteThatWasGivenUpTakesTheOthersModel();
    void aStalledRunStillEnds();
    void resumingAndRepeatingGiveTheSameBytes_data();
    void resumingAndRepeatingGiveTheSameBytes();
};

namespace {

Scenario walkWith(const Settings& settings)
{
    return scenarioFrom(R"({"workload": "random-walk", "workload_options": {"dimension": 8}, "clock": "simulated",
        "workers": {"count": 4, "step_ms": 100, "groups": {"A": [0, 1], "B": [2], "C": [3]}},
        "protocol": {"probability": 0.5}, "network": {"latency_ms": 5}, "stop": {"seconds": 10000}})",
                        settings);
}

Scenario trainingWith(Settings settings)
{
    settings.insert(settings.begin(),
                    {"workload=training", R"(dataset={"id": "stripes"})", "model.id=softmax", "training.batch=2",
                     "evaluation.samples=20", "evaluation.every_s=2", "evaluation.goal=0", "stop.seconds=30"});
    return walkWith(settings);
}

/// Returns the random faults that have begun.
std::vector<Intervention> randomFaultsIn(const std::vector<Event>& events)
{
    std::vector<Intervention> faults;
    for (const Event& event : events) {
        if (event.intervention && event.intervention->isRandom && event.phase == Event::Phase::begins) {
            faults.push_back(*event.intervention);
        }
    }
    return faults;
}

std::vector<Intervention> randomFaultsOf(const Settings& settings, double seconds)
{
    SimulatedRig rig(walkWith(settings));
    rig.runTo(seconds);
    return randomFaultsIn(rig.listener.events);
}

std::vector<Event> eventsOf(const Scenario& scenario)
{
    const std::unique_ptr<Run> run = startRun(scenario, {.folder = {}, .threads = 1});
    run->wait();
    RunUpdate update;
    run->drain(update);
    return update.delta.events;
}

/// Returns the messages from worker 0 to worker 3 in the order of their delivery.
std::vector<MessageTrace> deliveredToC(const SimulatedRig& rig)
{
    std::vector<MessageTrace> traces = rig.listener.traces;
    std::erase_if(traces, [](const MessageTrace& each) {
        return each.from != 0 || each.to != 3 || each.status != MessageStatus::delivered;
    });
    return traces;
}

}  // namespace

void TestRandomFaults::theyTakeTheirShareOfTheTime_data()
{
    QTest::addColumn<Settings>("settings");
    QTest::addColumn<int>("kind");
    QTest::addColumn<double>("share");
    QTest::addColumn<double>("meanS");
    QTest::newRow("dropouts") << Settings{"sites.A.dropouts=0.1"} << int(InterventionKind::dropout) << 0.1 << 2.0;
    QTest::newRow("mostly down") << Settings{"sites.A.dropouts=0.8", "network.dropout_s=7"}
                                 << int(InterventionKind::dropout) << 0.8 << 7.0;
    QTest::newRow("busy") << Settings{"sites.A.pc=busy"} << int(InterventionKind::slow) << 0.3 << 3.0;
    QTest::newRow("switched off") << Settings{"sites.A.pc=switched-off"} << int(InterventionKind::crash) << 0.2 << 5.0;
}

void TestRandomFaults::theyTakeTheirShareOfTheTime()
{
    QFETCH(Settings, settings);
    QFETCH(int, kind);
    QFETCH(double, share);
    QFETCH(double, meanS);
    constexpr double kSeconds = 9000.0;
    settings.emplace_back("workers.step_ms=5000");
    SimulatedRig rig(walkWith(settings));
    rig.runTo(kSeconds);
    const std::vector<Intervention> faults = randomFaultsIn(rig.listener.events);
    double sumS = 0.0;
    for (const Intervention& fault : faults) {
        QCOMPARE(int(fault.kind), kind);
        QCOMPARE(fault.workers, (std::vector{0, 1}));
        sumS += *fault.forS;
    }
    QCOMPARE_LT(std::abs(sumS / kSeconds / share - 1.0), 0.1);
    QCOMPARE_LT(std::abs(sumS / double(faults.size()) / meanS - 1.0), 0.1);
    QCOMPARE_LE(rig.group.activeInterventions()->all().size(), std::size_t(3));  // Memory does not grow with them.
}

void TestRandomFaults::aShortRunMeetsTheirShareAtEveryLength_data()
{
    QTest::addColumn<Settings>("settings");
    QTest::addColumn<double>("share");
    for (const double share : {0.2, 0.9}) {
        for (const double lengthS : {0.1, 5.0, 60.0, 86400.0}) {
            const auto add = [&](const char* name, const std::string& shareKey, const std::string& lengthKey,
                                 Settings more) {
                more.append_range(
                    Settings{std::format("{}={}", shareKey, share), std::format("{}={}", lengthKey, lengthS)});
                QTest::addRow("%s, %g, %g s", name, share, lengthS) << more << share;
            };
            add("dropouts", "network.dropouts", "network.dropout_s", {});
            add("busy", "pc.busy_share", "pc.busy_s", {"pc.kind=busy"});
            add("off", "pc.off_share", "pc.off_s", {"pc.kind=switched-off"});
        }
    }
}

void TestRandomFaults::aShortRunMeetsTheirShareAtEveryLength()
{
    QFETCH(Settings, settings);
    QFETCH(double, share);
    constexpr double kSeconds = 4.0;
    constexpr int kSeeds = 200;
    constexpr int kSites = 3;
    settings.append_range(Settings{"workers.step_ms=2000", "seed=1"});
    Scenario scenario = walkWith(settings);
    double sumS = 0.0;
    for (scenario.seed = 1; scenario.seed <= kSeeds; ++scenario.seed) {
        SimulatedRig rig(scenario);
        rig.runTo(kSeconds);
        for (const Intervention& fault : randomFaultsIn(rig.listener.events)) {
            sumS += std::min(*fault.forS, kSeconds - fault.atS);
        }
    }
    // This is three standard deviations if each site is down for either all of a run or none of it.
    QCOMPARE_LT(std::abs(sumS / (kSeconds * kSeeds * kSites) - share), 0.05);
}

/// A spell must not slow the whole of a step that is longer than it.
void TestRandomFaults::shortBusySpellsCostTheirShareOfTheSteps()
{
    SimulatedRig rig(walkWith({"sites.C.pc=busy", "pc.busy_share=0.5", "pc.busy_s=0.1", "workers.step_ms=1000"}));
    rig.runTo(1000.0);
    QCOMPARE_LT(std::abs(double(rig.stepsOf(3)) - 1000.0 * (0.5 + 0.5 / rig.scenario.pc.slowFactor)), 15.0);
}

void TestRandomFaults::theyBeginAndEndWithTheirSetting()
{
    int downDuringIt = 0;
    for (int seed = 1; seed <= 40; ++seed) {
        SimulatedRig rig(
            walkWith({"pc.off_share=0.5", "pc.off_s=3600", "seed=" + std::to_string(seed),
                      R"(faults=[{"at_s": 1, "kind": "site", "site": "C", "pc": "switched-off", "for_s": 2}])"}));
        rig.runTo(2.0);
        downDuringIt += rig.group.isAlive(3) ? 0 : 1;
        rig.runTo(4.0);
        QVERIFY(rig.group.isAlive(3));

        RandomFaultLog log;
        for (const Event& event : rig.listener.events) {
            log.add(event);
        }
        QCOMPARE(log.all().size(), randomFaultsIn(rig.listener.events).size());
        for (const RandomFaultLog::Fault& fault : log.all()) {
            QCOMPARE_LE(fault.untilS, 3.0);
        }
    }
    QCOMPARE_LT(std::abs(downDuringIt - 20), 10);
}

/// At a latency of 60 ms, cuts of 1.6 and 3.3 s silence real PCs for about 2 and 5.5 s.
void TestRandomFaults::theSilenceGrowsWithTheRoundTrip()
{
    const auto silenceS = [](const char* latencyMs, const char* forS) {
        SimulatedRig rig(
            walkWith({std::format("network.latency_ms={}", latencyMs),
                      std::format(R"(faults=[{{"at_s": 1, "kind": "dropout", "workers": [3], "for_s": {}}}])", forS)}));
        rig.runTo(1.1);
        return rig.group.activeInterventions()->silenceBetween(0, 3).untilS - 1.0;
    };
    QCOMPARE_LT(std::abs(silenceS("60", "1.6") - 2.0), 0.1);
    QCOMPARE_LT(std::abs(silenceS("60", "3.3") - 5.5), 0.3);
    QCOMPARE_LT(silenceS("5", "3.3"), 4.3);
}

void TestRandomFaults::theyFollowFromTheSeedAndTheWorker()
{
    const auto faultsOfC = [](Settings settings) {
        settings.insert(settings.end(), {"sites.C.dropouts=0.2", "sites.C.pc=switched-off"});
        std::vector<Intervention> faults = randomFaultsOf(settings, 100.0);
        std::erase_if(faults, [](const Intervention& fault) { return fault.workers != std::vector{3}; });
        return faults;
    };
    const std::vector<Intervention> usual = faultsOfC({});
    QCOMPARE_GT(usual.size(), std::size_t(10));
    QVERIFY(faultsOfC({"protocol.id=allreduce"}) == usual);
    QVERIFY(faultsOfC({"protocol.id=easgd", "network.dropouts=0.3", "pc.kind=busy"}) == usual);
    QVERIFY(faultsOfC({"seed=2"}).front().atS != usual.front().atS);
}

void TestRandomFaults::theLiveClockMeetsTheSameOnes()
{
    Settings settings{"network.dropouts=0.3", "network.dropout_s=0.1", "pc.kind=switched-off",
                      "pc.off_s=0.1",         "workers.step_ms=5",     "stop.seconds=1.5"};
    const std::vector<Intervention> simulated = randomFaultsIn(eventsOf(walkWith(settings)));
    settings.emplace_back("clock=live");
    const std::vector<Intervention> live = randomFaultsIn(eventsOf(walkWith(settings)));
    const auto withoutTime = [](const Intervention& fault) { return std::tie(fault.kind, fault.workers, fault.forS); };
    QCOMPARE_GT(simulated.size(), std::size_t(10));
    QVERIFY(std::ranges::equal(live, simulated, {}, withoutTime, withoutTime));
}

void TestRandomFaults::aShortDropoutDelaysMessagesInOrder_data()
{
    QTest::addColumn<QString>("link");
    QTest::newRow("perfect") << R"(network={})";
    QTest::newRow("a transfer is under way") << R"(network={"latency_ms": 5, "bandwidth_mbps": 0.1})";
}

/// TCP tries again after 0.25, 0.75 and 1.75 s, so a dropout of 1 s holds the messages until the third attempt.
void TestRandomFaults::aShortDropoutDelaysMessagesInOrder()
{
    QFETCH(QString, link);
    SimulatedRig rig(walkWith({link.toStdString(), "protocol.probability=1", R"(topology={"id": "ring"})",
                               R"(faults=[{"at_s": 2.01, "kind": "dropout", "workers": [3], "for_s": 1}])"}));
    rig.runTo(6.0);
    const std::vector<MessageTrace> delivered = deliveredToC(rig);
    QVERIFY(std::ranges::is_sorted(delivered, {}, &MessageTrace::sentS));
    const auto firstLate =
        std::ranges::find_if(delivered, [](const MessageTrace& each) { return each.arrivesS > 2.016; });
    QCOMPARE_LT(firstLate->sentS, 3.0);
    QCOMPARE_GE(firstLate->arrivesS, 3.76);
    QCOMPARE_LT(firstLate->arrivesS, 4.0);
    QCOMPARE(rig.group.network().totals().lost, std::uint64_t(0));
    for (int worker = 0; worker < 4; ++worker) {
        QCOMPARE(rig.stepsOf(worker), std::uint64_t(60));
    }
}

void TestRandomFaults::reconnectingEndsADropoutAtOnce()
{
    SimulatedRig rig(walkWith(
        {"protocol.probability=1", R"(topology={"id": "ring"})",
         R"(faults=[{"at_s": 2.05, "kind": "dropout", "workers": [3], "for_s": 100}, {"at_s": 3.55, "kind": "heal"}])"}));
    rig.runTo(4.0);
    const std::vector<MessageTrace> delivered = deliveredToC(rig);
    const auto firstLate = std::ranges::find_if(delivered, [](const MessageTrace& each) { return each.sentS > 2.05; });
    QVERIFY(firstLate != delivered.end());
    QCOMPARE_LT(std::abs(firstLate->arrivesS - 3.555), 0.001);
}

/// All-reduce tries again after its timeout of 1 s, and then waits twice as long. By then, the site has been silent for
/// 2 s.
void TestRandomFaults::peersGiveASiteUpOnlyAfterItsSilence()
{
    const auto stepsBy = [](double seconds, const char* fault) {
        SimulatedRig rig(
            walkWith({"protocol.id=allreduce", "network.latency_ms=0", std::string("faults=[") + fault + "]"}));
        rig.runTo(seconds);
        return rig.stepsOf(0);
    };
    constexpr auto kDropout = R"({"at_s": 1.05, "kind": "dropout", "workers": [3], "for_s": 10})";
    QCOMPARE(stepsBy(4.05, kDropout), std::uint64_t(11));
    QCOMPARE(stepsBy(6.15, kDropout), std::uint64_t(31));
    QCOMPARE(stepsBy(6.15, R"({"at_s": 1.05, "kind": "partition", "groups": [[3]]})"), std::uint64_t(51));
}

/// Unlike a partition, which loses the pushes that cross it.
void TestRandomFaults::aLongDropoutLosesNoWeight()
{
    SimulatedRig rig(walkWith({"network.dropouts=0.4", "network.dropout_s=6"}));
    rig.runTo(200.0);
    QCOMPARE_GT(randomFaultsIn(rig.listener.events).size(), std::size_t(30));
    QCOMPARE(rig.ledger.weight, 0.0);
}

void TestRandomFaults::aSiteThatWasGivenUpTakesTheOthersModel()
{
    const auto rejoinsAfter = [](const char* dropout) {
        return std::ranges::count(
            eventsOf(trainingWith({std::string(R"(faults=[{"at_s": 3, "kind": "dropout", )") + dropout + "}]"})),
            EventKind::rejoined, &Event::kind);
    };
    QCOMPARE(rejoinsAfter(R"("workers": [3], "for_s": 5)"), 1);
    QCOMPARE(rejoinsAfter(R"("workers": [3], "for_s": 1)"), 0);
    QCOMPARE(rejoinsAfter(R"("workers": [0, 1], "for_s": 5)"), 0);  // Equal sides merge.
}

void TestRandomFaults::aStalledRunStillEnds()
{
    const Scenario scenario =
        walkWith({"protocol.id=allreduce", "protocol.timeout_s=0", R"(stop={"steps": 100000})", "network.dropouts=0.5",
                  "pc.kind=busy", R"(faults=[{"at_s": 1, "kind": "crash", "workers": [2]}])"});
    QCOMPARE(startRun(scenario, {.folder = {}, .threads = 1})->wait().outcome, RunState::stalled);
}

void TestRandomFaults::resumingAndRepeatingGiveTheSameBytes_data()
{
    QTest::addColumn<std::string>("protocol");
    for (const ProtocolInfo& protocol : protocols()) {
        QTest::newRow(protocol.id.c_str()) << protocol.id;
    }
}

/// The user changes two sites by hand, and stops the run every few seconds.
void TestRandomFaults::resumingAndRepeatingGiveTheSameBytes()
{
    QFETCH(std::string, protocol);
    const Scenario scenario = trainingWith({"protocol.id=" + protocol, "sites.C.dropouts=0.4", "sites.C.latency_ms=60",
                                            "sites.C.packet_loss=0.01", "sites.B.pc=switched-off", "pc.off_s=2"});
    Intervention ofA = faultOf(InterventionKind::site);
    ofA.site = "A";
    ofA.pc = PcKind::busy;
    Intervention ofAll = faultOf(InterventionKind::network);
    ofAll.dropouts = 0.2;
    const QTemporaryDir dir;
    const std::string folder = dir.filePath("run").toStdString();
    for (int stop = 1; stop <= 11; ++stop) {
        const double untilS = 2.5 * stop + 0.01;
        const auto run =
            startRun(scenario, {.folder = folder, .threads = 1, .resume = stop > 1, .horizonS = untilS - 0.3});
        QVERIFY(run->runUntil(untilS - 0.3));
        if (stop == 3 || stop == 6) {
            run->post(stop == 3 ? ofA : ofAll);
        }
        QVERIFY(run->runUntil(untilS));
        run->requestStop();
        run->wait();
    }
    const Summary summary = startRun(scenario, {.folder = folder, .threads = 1, .resume = true})->wait();
    QCOMPARE(summary.outcome, RunState::finished);
    const Scenario saved = *readFolderScenario(folder);
    QCOMPARE(saved.interventions.size(), std::size_t(2));
    const CsvFiles repeated = filesOf(saved, 2);
    for (const auto& [name, content] : csvFiles(folder)) {
        // Only the events tell of the stops.
        QVERIFY2(name == "events.csv" || repeated.at(name) == content, name.c_str());
    }
}

QTEST_GUILESS_MAIN(TestRandomFaults)

}  // namespace test_random_faults

#include "test_random_faults.moc"
