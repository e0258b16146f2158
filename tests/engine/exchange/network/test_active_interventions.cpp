// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/event_format.h"
#include "tests/support/faults.h"
#include "tests/support/random_fault.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace test_active_interventions {

using namespace gossip;
using test::activeIdsOf;
using test::faultOf;

namespace {

Scenario eightWorkers()
{
    Scenario scenario;
    scenario.workers.count = test::kFaultWorkers;
    scenario.protocol.parameters["probability"] = 0.1;
    return scenario;
}

Intervention timed(Intervention fault, double forS)
{
    fault.forS = forS;
    return fault;
}

Intervention cut(std::vector<int> side)
{
    Intervention fault = faultOf(InterventionKind::partition);
    fault.groups = {std::move(side)};
    return fault;
}

Intervention latency(double ms)
{
    Intervention fault = faultOf(InterventionKind::network);
    fault.latencyMs = ms;
    return fault;
}

int anyReplica(RandomStream& random)
{
    const int replica = int(random.below(test::kFaultWorkers + 1));
    return replica == test::kFaultWorkers ? kServerReplica : replica;
}

/// Returns a fault of one link, of all links of two replicas, or of the whole network.
Intervention randomLinkFault(RandomStream& random)
{
    Intervention fault = faultOf(random.below(4) == 0 ? InterventionKind::network : InterventionKind::link);
    if (fault.kind == InterventionKind::link && random.below(2) == 0) {
        fault.workers = {anyReplica(random), anyReplica(random)};
    } else if (fault.kind == InterventionKind::link) {
        fault.from = anyReplica(random);
        fault.to = anyReplica(random);
    }
    for (auto* setting : {&fault.latencyMs, &fault.jitterMs, &fault.bandwidthMbps, &fault.loss}) {
        *setting = random.below(3) > 0 ? std::optional(random.uniform()) : std::nullopt;
    }
    fault.forS = random.below(2) == 0 ? std::optional(10.0) : std::nullopt;
    return fault;
}

std::array<double, 4> settingsOf(const Link& link)
{
    return {link.latencyMs, link.jitterMs, link.bandwidthMbps, link.loss};
}

/// Reference implementation: computes a link's settings by applying the faults one after the other.
NetworkSpec referenceLinkSettings(const ActiveInterventions& faults, int from, int to)
{
    const auto isOf = [](int name, int replica) {
        return name == (replica == test::kFaultWorkers ? kServerReplica : replica);
    };
    NetworkSpec spec = eightWorkers().network;
    for (const InterventionInstance& each : faults.active()) {
        const Intervention& fault = each.intervention;
        const bool touches = fault.kind == InterventionKind::network ||
                             (fault.workers.empty() && isOf(fault.from, from) && isOf(fault.to, to)) ||
                             std::any_of(fault.workers.begin(), fault.workers.end(),
                                         [&](int name) { return isOf(name, from) || isOf(name, to); });
        if (touches) {
            spec.latencyMs = fault.latencyMs.value_or(spec.latencyMs);
            spec.jitterMs = fault.jitterMs.value_or(spec.jitterMs);
            spec.bandwidthMbps = fault.bandwidthMbps.value_or(spec.bandwidthMbps);
            spec.loss = fault.loss.value_or(spec.loss);
        }
    }
    return spec;
}

/// Returns all effective settings of every worker and link, for comparison.
std::vector<double> effectiveSettings(const ActiveInterventions& faults)
{
    std::vector<double> all(faults.sides().begin(), faults.sides().end());
    for (int a = 0; a <= test::kFaultWorkers; ++a) {
        const auto corruption = faults.corruption(a);
        all.insert(all.end(), {double(faults.isDown(a)), faults.slowFactor(a), corruption ? double(*corruption) : -1.0,
                               faults.probability(a)});
        for (int b = 0; b <= test::kFaultWorkers; ++b) {
            const auto link = settingsOf(faults.link(a, b));
            all.insert(all.end(), link.begin(), link.end());
        }
    }
    return all;
}

/// Like randomFault(), but sometimes affects two workers.
Intervention anyFault(RandomStream& random)
{
    Intervention fault = test::randomFault(random, true, true);
    if (fault.workers.size() == 1 && fault.workers.front() != 7 && random.below(2) == 0) {
        fault.workers.push_back(7);
    }
    return fault;
}

/// Returns what remains of an event after it has been written to a run folder and read back.
Event readBack(const Event& event)
{
    return parseEvent(event.timeS, eventKindName(event), event.subject, event.detail);
}

std::vector<Event> eventsOf(const ActiveInterventions& now, const ActiveInterventions::Change& change)
{
    std::vector<Event> events;
    for (const std::uint64_t id : change.ended) {
        events.push_back(makeInterventionEndEvent(*now.find(id)));
    }
    return events;
}

}  // namespace

/// Tests how ActiveInterventions combines overlapping faults and ends them.
class TestActiveInterventions : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLatestFaultAppliesAndItsEndRestoresTheEarlierOne()
    {
        ActiveInterventions all(eightWorkers(), false);
        all.apply(faultOf(InterventionKind::slow, {3}, 2.0), 1.0);
        const auto four = all.apply(timed(faultOf(InterventionKind::slow, {3}, 4.0), 5.0), 2.0);
        QCOMPARE(all.slowFactor(3), 4.0);
        all.end(four.begun, 7.0);
        QCOMPARE(all.slowFactor(3), 2.0);
        QCOMPARE(all.slowFactor(2), 1.0);
    }

    void theEndOfATimedCutLeavesLaterOnes()
    {
        ActiveInterventions all(eightWorkers(), false);
        const auto first = all.apply(timed(cut({0, 1}), 5.0), 1.0);
        const auto second = all.apply(timed(cut({0, 1, 2}), 5.0), 4.0);
        all.end(first.begun, 6.0);
        QVERIFY(all.isPartitionedBetween(2, 3));
        all.end(second.begun, 9.0);
        QVERIFY(!all.isPartitioned());
    }

    void theEndOfATimedCrashAfterARejoinLeavesALaterCrash()
    {
        ActiveInterventions all(eightWorkers(), false);
        const auto first = all.apply(timed(faultOf(InterventionKind::crash, {2}), 5.0), 1.0);
        all.apply(faultOf(InterventionKind::rejoin, {2}), 2.0);
        QVERIFY(!all.isDown(2));
        all.apply(faultOf(InterventionKind::crash, {2}), 4.0);
        QVERIFY(all.end(first.begun, 6.0).isEmpty());
        QVERIFY(all.isDown(2));
    }

    void everyLinkFollowsItsLatestFaults()
    {
        for (std::uint32_t seed = 1; seed <= 20; ++seed) {
            RandomStream random(seed, RandomPurpose::link, 5);
            ActiveInterventions all(eightWorkers(), true);
            for (int i = 0; i < 100; ++i) {
                all.apply(randomLinkFault(random), double(i));
                all.end({random.below(std::uint32_t(i) + 1)}, double(i));
                for (int from = 0; from <= test::kFaultWorkers; ++from) {
                    for (int to = 0; to <= test::kFaultWorkers; ++to) {
                        QVERIFY2(settingsOf(all.link(from, to)) == settingsOf(referenceLinkSettings(all, from, to)),
                                 qPrintable(QStringLiteral("seed %1, fault %2").arg(seed).arg(i)));
                    }
                }
            }
        }
    }

    void rejoiningSomeWorkersSplitsTheirCrashFault()
    {
        ActiveInterventions all(eightWorkers(), false);
        all.apply(faultOf(InterventionKind::crash, {0, 1, 2}), 1.0);
        all.apply(faultOf(InterventionKind::rejoin, {1}), 3.0);
        QCOMPARE(all.all().size(), std::size_t(2));
        QCOMPARE(all.all()[0].intervention.workers, (std::vector<int>{0, 2}));
        QVERIFY(all.all()[0].isActive());
        QCOMPARE(all.all()[1].intervention.workers, std::vector<int>{1});
        QCOMPARE(all.all()[1].endedS, 3.0);
    }

    void aSliderOutlastsATimedFaultBelowIt()
    {
        ActiveInterventions all(eightWorkers(), false);
        const auto slow = all.apply(timed(latency(50.0), 10.0), 1.0);
        all.apply(latency(50.0), 2.0);  // This fault is permanent.
        all.end(slow.begun, 11.0);
        QCOMPARE(all.network().latencyMs, 50.0);
    }

    void aNetworkSettingCoversSingleLinksToo()
    {
        ActiveInterventions all(eightWorkers(), false);
        Intervention link = faultOf(InterventionKind::link);
        link.from = 0;
        link.to = 1;
        link.loss = 1.0;
        all.apply(link, 1.0);
        QVERIFY(!all.canDeliver(0, 1));
        QVERIFY(all.canDeliver(1, 0));
        QVERIFY(all.canDeliver(0, 2));
        Intervention good = faultOf(InterventionKind::network);
        good.loss = 0.0;
        all.apply(good, 2.0);
        QVERIFY(all.canDeliver(0, 1));
    }

    void aSliderThatIsMovedBackLeavesNoFault()
    {
        ActiveInterventions all(eightWorkers(), false);
        for (int i = 1; i < 100; ++i) {
            all.apply(latency(i), i);
        }
        QCOMPARE(all.active().size(), std::size_t(1));
        all.apply(latency(0.0), 100.0);
        QVERIFY(all.active().empty());
    }

    void theServerIsCutOffWithItsSide()
    {
        ActiveInterventions all(eightWorkers(), true);
        Intervention fault = cut({0, 1});
        all.apply(fault, 1.0);
        QVERIFY(!all.isPartitionedBetween(0, test::kFaultWorkers));  // Unlisted replicas join worker 0's side.
        fault.groups = {{kServerReplica, 5}};
        all.apply(fault, 2.0);
        QVERIFY(all.isPartitionedBetween(0, test::kFaultWorkers));
        QVERIFY(!all.isPartitionedBetween(5, test::kFaultWorkers));
    }

    void endingAllFaultsLeavesTheUndisturbedScenario()
    {
        const std::vector<double> faultFree = effectiveSettings(ActiveInterventions(eightWorkers(), true));
        for (std::uint32_t seed = 1; seed <= 300; ++seed) {
            RandomStream random(seed, RandomPurpose::exchange, 0);
            ActiveInterventions all(eightWorkers(), true);
            for (int i = 1; i <= 30; ++i) {
                for (const InterventionInstance& due : all.active()) {
                    if (due.untilS() <= i) {
                        all.end({due.id}, due.untilS());
                    }
                }
                all.apply(anyFault(random), i);
                ActiveInterventions restored = all;
                restored.end(activeIdsOf(all), i);
                QVERIFY2(effectiveSettings(restored) == faultFree, qPrintable(QStringLiteral("seed %1").arg(seed)));
            }
        }
    }

    void theMostRecentlyEndedFaultsAreKept()
    {
        ActiveInterventions all(eightWorkers(), false);
        const std::uint64_t old = all.apply(faultOf(InterventionKind::crash, {0}), 0.0).begun.front();
        for (std::size_t i = 1; i <= ActiveInterventions::kMaxEnded + 100; ++i) {
            all.end(all.apply(faultOf(InterventionKind::crash, {1}), double(i)).begun, double(i));
        }
        QCOMPARE(all.end({old}, 1e5).ended, std::vector{old});
        QVERIFY(all.find(old));
        QVERIFY(all.find(old)->endedS == 1e5);
        all.apply(faultOf(InterventionKind::crash, {2}), 2e5);
        QCOMPARE(all.all().size(), ActiveInterventions::kMaxEnded + 1);
        QVERIFY(all.find(old));
        QVERIFY(!all.find(old + 1));
    }

    /// A reader of events.csv reconstructs the run's active faults, through starts and ends.
    void faultsAreRebuiltFromTheTextsOfTheirEvents()
    {
        for (std::uint32_t seed = 1; seed <= 200; ++seed) {
            RandomStream random(seed, RandomPurpose::exchange, 2);
            ActiveInterventions all(eightWorkers(), true);
            ActiveInterventions read(eightWorkers(), true);
            for (int i = 1; i <= 40; ++i) {
                const double nowS = i / 3.0;
                std::vector<Event> events;
                for (const InterventionInstance& due : all.active()) {
                    if (due.untilS() <= nowS) {
                        const auto ended = all.end({due.id}, due.untilS());
                        const std::vector<Event> newEvents = eventsOf(all, ended);
                        events.insert(events.end(), newEvents.begin(), newEvents.end());
                    }
                }
                const std::uint32_t what = random.below(8);
                if (what < 7) {
                    const Intervention fault = anyFault(random);
                    const auto change = all.apply(fault, nowS);
                    events.push_back(
                        makeInterventionBeginEvent(fault, nowS, change.begun.empty() ? 0 : change.begun.front()));
                } else {
                    const auto ended = all.end(activeIdsOf(all), nowS);
                    const std::vector<Event> newEvents = eventsOf(all, ended);
                    events.insert(events.end(), newEvents.begin(), newEvents.end());
                }
                for (const Event& event : events) {
                    read.replay(readBack(event));
                }
                QVERIFY2(read.all() == all.all(), qPrintable(QStringLiteral("seed %1, act %2").arg(seed).arg(i)));
            }
        }
    }

    void invalidEventsAreIgnored()
    {
        ActiveInterventions read(eightWorkers(), false);
        for (const auto& [kind, subject, detail] :
             std::vector<std::array<const char*, 3>>{{"crash", "99999", R"({"workers":[99999]})"},
                                                     {"crash-end", "3", R"({"workers":[3],"id":7})"},
                                                     {"link", "0>99", R"({"from":0,"to":99,"loss":1})"},
                                                     {"link", "server>2", R"({"from":"server","to":2,"loss":1})"},
                                                     {"partition", "network", R"({"groups":[[77]]})"},
                                                     {"slow", "3", R"({"workers":[3],"factor":NaN})"}}) {
            read.replay(parseEvent(1.0, kind, subject, detail));
        }
        QVERIFY(!read.isPartitioned());
        QVERIFY(!read.hasLinkFaults());
        QVERIFY(read.slowFactor(3) == 1.0);
        QVERIFY(!read.isDown(3));
    }
};

QTEST_GUILESS_MAIN(TestActiveInterventions)

}  // namespace test_active_interventions

#include "test_active_interventions.moc"
