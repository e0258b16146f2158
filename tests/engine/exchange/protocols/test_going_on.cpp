// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/update_gossip.h"
#include "engine/scenario/scenario_document.h"
#include "tests/support/multi_node_rig.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"
#include "tests/support/simulated_rig.h"

#include <QTest>

#include <format>
#include <set>

namespace test_going_on {

using namespace gossip;
using namespace gossip::test;
using Kind = UpdateGossip::Kind;

namespace {

/// Each step of worker i adds 1 to value i, until the work ends. A sum thus shows whose training it contains.
struct OwnValueSteps : WorkFactory {
    struct Local : LocalWork {
        Local(int number, double end) : worker(std::size_t(number)), endS(end) {}
        void prepareStep(const StepInput& input) override { isAtWork = input.timeS < endS; }
        float compute(std::span<const float>, nn::ExecutionSlot*) override { return 0.0F; }
        void apply(std::span<float> x) override { x[worker] += isAtWork ? 1.0F : 0.0F; }

        std::size_t worker;
        double endS;
        bool isAtWork = false;
    };
    explicit OwnValueSteps(double end) : endS(end) {}
    [[nodiscard]] std::size_t parameterCount() const override { return 8; }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int, std::span<float> x) const override { std::ranges::fill(x, 0.0F); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<Local>(worker, endS);
    }

    double endS;
};

/// Returns the message with which \p worker answers a request for its state.
RoutedMessage stateOf(WorkerGroup& group, int worker, double nowS)
{
    RoutedMessage request;
    request.from = worker;
    request.to = worker;
    request.content = MessageContent::stateRequest;
    request.senderIncarnation = UINT64_MAX;
    Outbox outbox;
    group.receive(request, nowS, outbox);
    return std::move(outbox.at(0));
}

/// Workers with 20 steps and beats per second.
struct Sites {
    Sites(int workers, const std::string& faults, Settings settings = {}, double workEndS = 1e6)
    {
        settings.insert(settings.begin(),
                        {std::format("workers.count={}", workers), std::format("faults=[{}]", faults)});
        rig.emplace(
            scenarioFrom(R"({"workload": "random-walk", "workload_options": {"dimension": 8}, "clock": "simulated",
            "workers": {"step_ms": 50}, "protocol": {"id": "update-gossip", "density": 1, "beat_ms": 50},
            "network": {"latency_ms": 10}, "stop": {"seconds": 10000}})",
                         settings),
            std::make_shared<OwnValueSteps>(workEndS));
    }
    RoutedMessage stateOf(int worker) { return test_going_on::stateOf(rig->group, worker, rig->simulated.now()); }
    /// Returns the number of beats of \p maker in the sum of \p worker.
    double beatsIn(int worker, int maker)
    {
        return double(stateOf(worker).values()[std::size_t(maker)]) * rig->scenario.workers.count;
    }
    /// Returns the largest difference between the sums of two live workers, in beats.
    double spread()
    {
        double largest = 0.0;
        for (int worker = 1; worker < rig->scenario.workers.count; ++worker) {
            for (int maker = 0; maker < rig->scenario.workers.count && rig->group.isAlive(worker); ++maker) {
                largest = std::max(largest, std::abs(beatsIn(worker, maker) - beatsIn(0, maker)));
            }
        }
        return largest;
    }
    /// Runs to \p untilS, and returns the steps that \p worker has made from \p fromS on.
    double stepsBetween(double fromS, double untilS, int worker)
    {
        rig->runTo(fromS);
        const std::uint64_t before = rig->stepsOf(worker);
        rig->runTo(untilS);
        return double(rig->stepsOf(worker) - before);
    }

    std::optional<SimulatedRig> rig;
};

constexpr double kRounding = 0.05;  // An update that is missing or counts twice makes a difference of about 1.

std::string randomOutage(RandomStream& random, int workers, double atS)
{
    const std::uint32_t one = random.below(std::uint32_t(workers));
    const std::uint32_t other = (one + 1 + random.below(std::uint32_t(workers - 1))) % std::uint32_t(workers);
    const std::array kinds{std::format(R"("crash", "workers": [{}])", one),
                           std::format(R"("crash", "workers": [{}, {}])", one, other),
                           std::format(R"("dropout", "workers": [{}])", one),
                           std::format(R"("partition", "groups": [[{}]])", one),
                           std::format(R"("partition", "groups": [[{}], [{}]])", one, other),
                           std::format(R"("link", "from": {}, "to": {}, "loss": 1)", one, other),
                           std::format(R"("corrupt", "mode": "sign-flip", "workers": [{}])", one),
                           std::format(R"("slow", "factor": 20, "workers": [{}])", one),
                           std::string(R"("network", "loss": 0.4, "jitter_ms": 80)")};
    const double forS = 0.1 * std::pow(150.0, random.uniform());
    return std::format(R"({{"at_s": {:.3f}, "for_s": {:.3f}, "kind": {}}})", atS, forS,
                       kinds[random.below(kinds.size())]);
}

}  // namespace

/// Tests how update gossip goes on during outages, and catches up after them.
class TestGoingOn : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theMajorityGoesOn()
    {
        for (const char* fault :
             {R"("crash", "workers": [2])", R"("dropout", "workers": [2])", R"("partition", "groups": [[2]])"}) {
            for (const double forS : {1.5, 20.0}) {
                Sites sites(3, std::format(R"({{"at_s": 2, "for_s": {}, "kind": {}}})", forS, fault), {}, 25.0);
                QCOMPARE_GE(sites.stepsBetween(2.0, 2.0 + forS, 0), 20.0 * forS - 3.0);
                QCOMPARE_GE(sites.stepsBetween(24.0, 30.0, 2), 118.0);
                QCOMPARE_LT(sites.spread(), kRounding);
                QCOMPARE_GE(sites.beatsIn(2, 0), 495.0);
                // What the minority has trained alone is not added to it.
                QCOMPARE_LT(sites.beatsIn(0, 2), 20.0 * (25.0 - forS) + 12.0);
            }
        }
    }

    void aMinorityWaitsAndThenGoesOnAlone()
    {
        for (const auto& [workers, fault] :
             {std::pair(3, R"("partition", "groups": [[0]])"), std::pair(4, R"("partition", "groups": [[0, 3]])"),
              std::pair(2, R"("dropout", "workers": [1])"), std::pair(3, R"("crash", "workers": [1, 2])")}) {
            for (const char* timeout : {"protocol.timeout_s=1", "protocol.timeout_s=0"}) {
                Sites sites(workers, std::format(R"({{"at_s": 2, "for_s": 30, "kind": {}}})", fault), {timeout}, 40.0);
                QCOMPARE(sites.stepsBetween(3.0, 7.0, 0), 0.0);
                QCOMPARE_GE(sites.stepsBetween(9.0, 29.0, 0), 399.0);
                QCOMPARE_GE(sites.stepsBetween(38.0, 48.0, 0), 199.0);
                QCOMPARE_LT(sites.spread(), kRounding);
            }
        }
    }

    void theHistoryWithMoreUpdatesWinsAndTheLowestWorkerBreaksATie()
    {
        const std::string halves = R"({"at_s": 2, "for_s": 30, "kind": "partition", "groups": [[0, 1]]})";
        for (const bool hasLostOne : {false, true}) {
            Sites sites(4,
                        halves + (hasLostOne ? R"(, {"at_s": 10, "for_s": 15, "kind": "crash", "workers": [1]})" : ""),
                        {}, 32.0);
            sites.rig->runTo(40.0);
            QCOMPARE_LT(sites.spread(), kRounding);
            QCOMPARE_GT(sites.beatsIn(1, hasLostOne ? 2 : 0), 500.0);
            QCOMPARE_LT(sites.beatsIn(1, hasLostOne ? 0 : 2), 60.0);
        }
    }

    void aPcThatHasSaidGoodbyeDoesNotCountAgainstTheMajority()
    {
        Sites sites(2, "", {R"(workers.groups={"A": [0], "B": [1]})", "sites.B.pc=switched-off", "pc.off_share=0.5"});
        QCOMPARE_GE(sites.stepsBetween(0.0, 60.0, 0), 1150.0);
        QCOMPARE_LT(sites.rig->stepsOf(1), 900U);
    }

    void aHolderSuppliesTheLastUpdatesOfADeadSite()
    {
        Sites sites(5, R"({"at_s": 2, "kind": "link", "workers": [4], "loss": 1},
                          {"at_s": 2, "kind": "link", "from": 4, "to": 2, "loss": 0},
                          {"at_s": 2.12, "kind": "crash", "workers": [4]})",
                    {}, 4.0);
        sites.rig->runTo(2.13);
        QCOMPARE_GT(sites.beatsIn(2, 4), sites.beatsIn(0, 4) + 1.5);
        sites.rig->runTo(6.0);
        QCOMPARE_LT(sites.spread(), kRounding);
    }

    void theOthersBridgeALinkThatIsCutForGood()
    {
        Sites sites(3, R"({"at_s": 0, "kind": "link", "from": 1, "to": 2, "loss": 1},
                          {"at_s": 0, "kind": "link", "from": 2, "to": 1, "loss": 1})",
                    {}, 20.0);
        QCOMPARE_GE(sites.stepsBetween(5.0, 25.0, 1), 380.0);
        QCOMPARE_LT(sites.spread(), kRounding);
        QCOMPARE_GE(sites.beatsIn(2, 1), 380.0);
    }

    void allEndWithOneSumAfterRandomOutages()
    {
        for (int seed = 1; seed <= 10 * seeds(30); ++seed) {
            RandomStream random(std::uint64_t(seed), RandomPurpose::link, 1000);
            const int workers = 2 + int(random.below(6));
            std::string faults = randomOutage(random, workers, 0.0);
            for (int count = 0; count < 8; ++count) {
                faults += ", " + randomOutage(random, workers, 20.0 * random.uniform());
            }
            Sites sites(workers, faults,
                        {std::format("seed={}", seed), "workers.step_jitter=0.2",
                         std::format("protocol.beat_ms={}", 50 * random.below(2)),
                         std::format("network.latency_ms={}", random.below(100)),
                         random.below(2) == 0 ? "network.delivery=reliable" : "network.delivery=best-effort",
                         random.below(4) == 0 ? "protocol.prediction=own" : "protocol.prediction=peers"},
                        40.0);
            const double steps = sites.stepsBetween(55.0, 60.0, workers - 1);
            QVERIFY2(steps > 85.0, qPrintable(QString("seed %1: %2 steps").arg(seed).arg(steps)));
            QVERIFY2(sites.spread() < kRounding, qPrintable(QString("seed %1: %2").arg(seed).arg(sites.spread())));
        }
    }

    void aProcessThatRestartsFromAnOldCheckpointEndsInTheCommonHistory()
    {
        for (const bool isAlone : {false, true}) {
            SplitRig rig(scenarioOf("update-gossip", {{"density", 1.0}}, Workload::randomWalk, 1, 3), 3);
            rig.rounds(30);
            Archive checkpoint = Archive::forSaving();
            checkpoint(rig.parts[2]->serial);
            rig.rounds(5);
            rig.cutOff = isAlone ? 2 : -1;
            rig.replace(2, checkpoint.finish());
            rig.join(2);
            rig.rounds(30);
            rig.cutOff = -1;
            rig.rounds(100);
            std::vector<FlatArray> sums;
            std::set<std::uint32_t> histories;
            for (const auto& part : rig.parts) {
                QCOMPARE_GT(part->group.stepsOf(part->rank), 100U);
                const RoutedMessage state = stateOf(part->group, part->rank, part->serial.now());
                sums.emplace_back(std::from_range, state.values());
                histories.insert(state.header.as<UpdateGossip::Header>().history);
            }
            QCOMPARE(histories.size(), 1U);
            QCOMPARE_LT(spread(sums), 1e-3);
        }
    }

    void falseNumbersAndCountsStopNobodyForLong()
    {
        Sites sites(3, "", {}, 20.0);
        sites.rig->runTo(2.0);
        RoutedMessage lie = sites.stateOf(1);
        auto header = lie.header.as<UpdateGossip::Header>();
        Tally tally = *Tally::decode(*lie.rawCode(), 3);
        lie.dropValues();
        lie.to = 0;
        lie.content = MessageContent::encoded;
        const auto tell = [&](Kind kind, std::string code) {
            header.kind = kind;
            lie.header = header;
            lie.code = std::make_shared<const std::string>(std::move(code));
            Outbox outbox;
            RoutedMessage copy;
            std::tie(copy.from, copy.content, copy.header, copy.members, copy.code) =
                std::tie(lie.from, lie.content, lie.header, lie.members, lie.code);
            return sites.rig->group.isValidMessage(copy) && sites.rig->group.receive(copy, 2.0, outbox);
        };
        const std::string update = encodeSparse({.positions = {0}, .values = {1.0F}}, 8);
        header.maker = 1;
        QVERIFY(!tell(Kind::update, update));  // Its number is 0.
        header.number = 1;
        header.maker = 3;
        QVERIFY(!tell(Kind::supplied, update));
        header.maker = 2;
        QVERIFY(!tell(Kind::update, update));
        QVERIFY(!tell(Kind::status, update));
        QVERIFY(!tell(Kind::sum, tally.encode()));
        for (header.number = UpdateChain::kMaxCount - 10'000; header.number < UpdateChain::kMaxCount; ++header.number) {
            QVERIFY(tell(Kind::supplied, update));
        }
        tally.workers[0].applied.count = UpdateChain::kMaxCount;
        QVERIFY(tell(Kind::ask, tally.encode()));

        Archive state = Archive::forSaving();
        sites.rig->group.serialize(state);
        QCOMPARE_LT(state.finish().size(), 50'000U);
        QCOMPARE_GE(sites.stepsBetween(10.0, 25.0, 0), 299.0);
        QCOMPARE_LT(sites.spread(), kRounding);
    }

    void sparseBroadcastCanSkipASilentSiteToo()
    {
        for (const bool skips : {false, true}) {
            Sites sites(3, R"({"at_s": 2, "for_s": 1.5, "kind": "dropout", "workers": [2]})",
                        {std::format(R"(protocol={{"id": "sparse-broadcast", "density": 1, "skip_after_ms": {}}})",
                                     skips ? 100 : 0)},
                        6.0);
            QCOMPARE(sites.stepsBetween(2.1, 3.5, 0) > 18.0, skips);
            QCOMPARE_GT(sites.stepsBetween(6.0, 8.0, 2), 30.0);
            QCOMPARE(sites.spread(), 0.0);
        }
    }

    void theMemoryStaysFlatWhileASiteIsAway()
    {
        Sites sites(4, R"({"at_s": 2, "for_s": 5000, "kind": "dropout", "workers": [3]})");
        const auto bytesAt = [&](double timeS) {
            sites.rig->runTo(timeS);
            Archive state = Archive::forSaving();
            state(sites.rig->simulated);
            return double(state.finish().size());
        };
        const double early = bytesAt(20.0);
        QCOMPARE_LT(bytesAt(200.0), 1.1 * early);
    }
};

QTEST_GUILESS_MAIN(TestGoingOn)

}  // namespace test_going_on

#include "test_going_on.moc"
