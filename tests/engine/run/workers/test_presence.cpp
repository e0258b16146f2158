// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/presence.h"
#include "tests/support/digit_runs.h"
#include "tests/support/serial_scheduler.h"
#include "tests/support/simulated_rig.h"

#include <QTest>

#include <format>

namespace test_presence {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr int kSites = 4;

/// Each worker holds one class, so its ratios show whom it misses.
struct OneClassEach : WorkFactory {
    struct Local : LocalWork {
        explicit Local(std::vector<float>& shown) : ratios(shown) {}
        void prepareStep(const StepInput& input) override { ratios.assign_range(input.classRatios); }
        float compute(std::span<const float>, nn::ExecutionSlot*) override { return 0.0F; }
        void apply(std::span<float>) override {}

        std::vector<float>& ratios;
    };
    [[nodiscard]] std::size_t parameterCount() const override { return 8; }
    [[nodiscard]] int samplesPerStep() const override { return 1; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 1; }
    void initialize(int, std::span<float> x) const override { std::ranges::fill(x, 0.0F); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<Local>(ratios[std::size_t(worker)]);
    }
    [[nodiscard]] std::vector<double> classShares(int worker) const override
    {
        std::vector<double> shares(kSites, 0.0);
        shares[std::size_t(worker)] = 1.0;
        return shares;
    }
    /// Returns the numbers of the workers that \p worker has missed in its latest step.
    [[nodiscard]] QString missedBy(int worker) const
    {
        QString missed;
        for (const auto [label, ratio] : std::views::enumerate(ratios[std::size_t(worker)])) {
            missed += ratio < 0.01F ? QString::number(label) : QString();
        }
        return missed;
    }

    mutable std::array<std::vector<float>, kSites> ratios;
};

Scenario sitesWith(const Settings& settings)
{
    Scenario scenario = scenarioFrom(R"({"workload": "random-walk", "workload_options": {"dimension": 8},
        "clock": "simulated", "workers": {"count": 4, "step_ms": 20}, "stop": {"seconds": 100}})",
                                     settings);
    scenario.dataset.partition.kind = PartitionKind::groups;
    return scenario;
}

std::string faultFromOneSecond(const std::string& kind)
{
    return std::format(R"(faults=[{{"at_s": 1, "for_s": 5, "kind": {}}}])", kind);
}

struct SilentTransport final : Transport {
    void send(RoutedMessage&&) override {}
    [[nodiscard]] int queuedCount(int) const override { return 0; }
    [[nodiscard]] double backlogS(int, double) const override { return 0.0; }
};

}  // namespace

/// Tests that workers find out which sites are absent, and keep their classes.
class TestPresence : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSiteIsMissedWhileItsTrainingCannotArrive_data()
    {
        QTest::addColumn<Settings>("settings");
        QTest::addColumn<QString>("missedByFirst");
        QTest::addColumn<QString>("missedBySecond");
        const std::string crash = faultFromOneSecond(R"("crash", "workers": [3])");
        QTest::newRow("crash") << Settings{crash} << "3"
                               << "3";
        QTest::newRow("dropout") << Settings{faultFromOneSecond(R"("dropout", "workers": [1])")} << "1"
                                 << "023";
        QTest::newRow("partition") << Settings{faultFromOneSecond(R"("partition", "groups": [[0, 2]])")} << "13"
                                   << "02";
        QTest::newRow("cut with a way around")
            << Settings{faultFromOneSecond(R"("link", "from": 1, "to": 0, "loss": 1)")} << ""
            << "";
        QTest::newRow("broken ring") << Settings{"topology.id=ring", faultFromOneSecond(R"("crash", "workers": [2])")}
                                     << "2"
                                     << "2";
        QTest::newRow("broken directed ring")
            << Settings{R"(topology={"id": "edges", "edges": [[0, 1], [1, 2], [2, 3], [3, 0]]})", crash} << "123"
            << "23";
        QTest::newRow("with a server") << Settings{"protocol.id=easgd", crash} << "3"
                                       << "3";
        QTest::newRow("all-reduce") << Settings{"protocol.id=allreduce", crash} << "3"
                                    << "3";
        QTest::newRow("local only") << Settings{"protocol.id=isolated", crash} << ""
                                    << "";
        QTest::newRow("no exchanges") << Settings{"protocol.probability=0", crash} << ""
                                      << "";
    }
    void aSiteIsMissedWhileItsTrainingCannotArrive()
    {
        QFETCH(Settings, settings);
        const auto work = std::make_shared<OneClassEach>();
        SimulatedRig rig(sitesWith(settings), work);
        rig.runTo(1.7);  // No heartbeat is overdue yet.
        QVERIFY(work->ratios[0].empty());
        rig.runTo(5.9);
        QTEST(work->missedBy(0), "missedByFirst");
        QTEST(work->missedBy(1), "missedBySecond");
        rig.runTo(9.0);
        QVERIFY(work->ratios[0].empty());
        QVERIFY(work->ratios[1].empty());
    }

    void withoutTheirServerWorkersAreAlone()
    {
        const auto work = std::make_shared<OneClassEach>();
        SimulatedRig rig(sitesWith({"protocol.id=downpour", faultFromOneSecond(R"("crash", "workers": ["server"])")}),
                         work);
        rig.runTo(5.9);
        QCOMPARE(work->missedBy(2), "013");
    }

    void aSecondPartitionDoesNotBringAnAbsentSiteBack()
    {
        const auto work = std::make_shared<OneClassEach>();
        SimulatedRig rig(sitesWith({R"(faults=[{"at_s": 1, "kind": "partition", "groups": [[3]]},
                                               {"at_s": 3, "kind": "partition", "groups": [[2], [3]]}])"}),
                         work);
        rig.runTo(3.5);
        QCOMPARE(work->missedBy(0), "3");
        QCOMPARE_LT(std::abs(work->ratios[0][0] - 4.0F / 3.0F), 1e-3F);
        rig.runTo(3.8);
        QCOMPARE(work->missedBy(0), "23");
    }

    void aRealPcGoesByItsOwnHeartbeatsAndTheReportsOfOthers()
    {
        const auto work = std::make_shared<OneClassEach>();
        Listener listener;
        FullLedger ledger(work->parameterCount());
        SilentTransport transport;
        SerialScheduler serial({sitesWith({}), work, listener, ledger, {{0, 1, 2, 3}, 0, &transport}});
        ReplicaDirectory directory = serial.group().directory();
        for (int rank = 1; rank < kSites; ++rank) {
            directory.updateProxy({.replica = rank, .statistics = {}, .weight = {}, .probability = {}}, 0, 0.0);
        }
        const auto missedAfter = [&](int rank, std::uint64_t missedRanks) {
            directory.setMissedRanks(rank, missedRanks);
            serial.round(nullptr);
            return work->missedBy(0);
        };
        QCOMPARE(missedAfter(0, 0b1100), "");  // As behind a firewall, the second PC still hears the other two.
        QCOMPARE(missedAfter(1, 0b1000), "3");
        QCOMPARE(missedAfter(0, 0b1110), "123");
        QCOMPARE(missedAfter(0, 0b0000), "");
    }

    void theLossIsThatOfShiftedLogits()
    {
        constexpr std::size_t kClasses = 3;
        const std::vector ratios{2.0F, 0.5F, 0.001F};
        const std::vector<std::uint16_t> labels{1};
        nn::useOneThread();
        const auto net = *nn::Net::compile({.layers = {{.kind = LayerKind::linear, .units = kClasses}},
                                            .input = {1, 1, 1},
                                            .batch = 1,
                                            .labelSmoothing = 0.2});
        nn::ExecutionSlot slot(net);
        slot.trainingInput()[0] = 0.0F;
        const FlatArray x{0.0F, 0.0F, 0.0F, 0.3F, -1.0F, 4.0F};  // The logits are the last three.
        FlatArray gradient(x.size());
        const float loss = slot.gradient(x, gradient, labels, {}, ratios);

        const std::array odds{2.0 * std::exp(0.3), 0.5 * std::exp(-1.0), 0.001 * std::exp(4.0)};
        const std::array targets{0.2 * 2.0 / 2.501, 0.8 + 0.2 * 0.5 / 2.501, 0.2 * 0.001 / 2.501};
        double expected = 0.0;
        for (std::size_t label = 0; label < kClasses; ++label) {
            const double probability = odds[label] / (odds[0] + odds[1] + odds[2]);
            QCOMPARE_LT(std::abs(double(gradient[kClasses + label]) - (probability - targets[label])), 1e-6);
            expected -= targets[label] * std::log(probability);
        }
        QCOMPARE_LT(std::abs(double(loss) - expected), 1e-5);
    }

    void withoutFaultsTheSettingChangesNothing()
    {
        for (const QString protocol : {"protocol.id=gosgd", "protocol.id=update-gossip", "protocol.id=allreduce"}) {
            QCOMPARE(runOnDigits(protocol + " network.latency_ms=20").final.metrics.testLoss,
                     runOnDigits(protocol + " network.latency_ms=20 training.remember_absent_sites=false")
                         .final.metrics.testLoss);
        }
    }

    void theOthersKeepTheClassesOfACrashedSite()
    {
        for (const QString protocol :
             {"protocol.id=gosgd protocol.probability=0.5", "protocol.id=update-gossip", "protocol.id=allreduce",
              "protocol.id=local-sgd protocol.tau=2", "protocol.id=downpour"}) {
            const QString settings = protocol +
                                     " training.label_smoothing=0.1 training.learning_rate=0.1 training.momentum=0"
                                     " training.running_average=true workers.step_ms=25 stop.steps=0 ";
            const QString crash = R"(stop.seconds=15 faults=[{"at_s":5,"kind":"crash","workers":[1]}])";
            const double before = *runOnDigits(settings + "stop.seconds=5").score;
            QCOMPARE_GT(*runOnDigits(settings + crash).score, before - 0.03);
            QCOMPARE_LT(*runOnDigits(settings + crash + " training.remember_absent_sites=false").score, before - 0.08);
        }
    }

    void theOthersStillLearnTheirOwnClasses()
    {
        const QString settings = R"(protocol.probability=0.5 faults=[{"at_s":0,"kind":"crash","workers":[1]}])";
        QCOMPARE_GT(*runOnDigits(settings).score,
                    *runOnDigits(settings + " training.remember_absent_sites=false").score - 0.03);
    }
};

QTEST_GUILESS_MAIN(TestPresence)

}  // namespace test_presence

#include "test_presence.moc"
