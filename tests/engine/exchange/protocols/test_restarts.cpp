// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/simulated_scheduler.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/seeds.h"

#include <QTest>

#include <algorithm>
#include <array>

namespace test_restarts {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr double kLearningBeginsS = 1.0;
constexpr double kLearningEndsS = 21.0;
constexpr double kTrained = 0.95;

/// All models start at 0, and steps pull them toward 1, but only for some time. What a stale model undoes afterward is
/// never learned again, so it shows at the end of the run.
struct OneTimeLearning : LocalWork {
    void prepareStep(const StepInput& input) override { nowS = input.timeS; }
    float compute(std::span<const float> x, nn::ExecutionSlot*) override
    {
        gradientPoint.assign(x.begin(), x.end());
        return 0.0F;
    }
    void apply(std::span<float> x) override
    {
        if (nowS < kLearningBeginsS || nowS > kLearningEndsS) {
            return;
        }
        for (std::size_t i = 0; i < x.size(); ++i) {
            const float rate = 0.05F + 0.01F * float(i);  // Sparse protocols send the largest changes, so these differ.
            x[i] += rate * (1.0F - gradientPoint[i]);
        }
    }
    double nowS = 0.0;
    std::vector<float> gradientPoint;
};

struct OneTimeLearningFactory : WorkFactory {
    [[nodiscard]] std::size_t parameterCount() const override { return 4; }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int, std::span<float> x) const override { std::ranges::fill(x, 0.0F); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int) const override
    {
        return std::make_unique<OneTimeLearning>();
    }
};

struct Cluster {
    explicit Cluster(const Scenario& scenario, Archive* saved = nullptr)
        : simulated({scenario, std::make_shared<OneTimeLearningFactory>(), listener, ledger}, nullptr,
                    {.threads = 1, .saved = saved})
    {}
    void runTo(double timeS)
    {
        simulated.start();
        while (toTicks(simulated.now()) < toTicks(timeS) && !simulated.ended()) {
            simulated.advance(timeS);
        }
    }
    /// Returns the lowest value in the model of \p replica, or 0 if it is down.
    [[nodiscard]] double levelOf(int replica)
    {
        FlatArray x;
        simulated.group().copyParameters(replica, x);
        return simulated.group().isAlive(replica) ? double(std::ranges::min(x)) : 0.0;
    }
    [[nodiscard]] double lowestLevel()
    {
        double lowest = 1.0;
        for (int worker = 0; worker < kWorkers; ++worker) {
            lowest = std::min(lowest, levelOf(worker));
        }
        return lowest;
    }

    Listener listener;
    LostWeightLedger ledger;
    SimulatedScheduler simulated;
};

Intervention timed(Intervention fault, double fromS, double untilS)
{
    fault.atS = fromS;
    fault.forS = untilS - fromS;
    return fault;
}

Intervention crash(std::vector<int> workers, double fromS, double untilS)
{
    return timed(faultOf(InterventionKind::crash, std::move(workers)), fromS, untilS);
}

Intervention partition(std::vector<int> side, double fromS, double untilS)
{
    Intervention fault = faultOf(InterventionKind::partition);
    fault.groups = {std::move(side)};
    return timed(fault, fromS, untilS);
}

Scenario trainingOf(const QString& id, std::uint64_t seed = 1)
{
    Scenario scenario = scenarioOf(id.toStdString(), often(id), Workload::averaging, seed, kWorkers, 4);
    if (scenario.protocol.parameters.contains("density")) {
        scenario.protocol.parameters["density"] = 0.75;  // The default is meant for models of thousands of values.
    }
    scenario.workload = Workload::training;
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 20.0;
    scenario.network.latencyMs = 5.0;
    scenario.protocol.timeoutS = 0.05;  // Otherwise, synchronous protocols would learn nothing while a worker is down.
    scenario.stop = {};
    scenario.stop.seconds = 100.0;
    return scenario;
}

/// Some replicas miss all of the learning. They return within one second, amid further crashes and partitions.
std::vector<Intervention> randomOutages(RandomStream& random, bool hasServer)
{
    constexpr double kReturnS = kLearningEndsS + 1.0;
    const auto someTime = [&random] { return kReturnS + 0.125 * random.below(8); };  // Some faults coincide.
    const auto someWorkers = [&random] {
        const int first = int(random.below(kWorkers));
        std::vector<int> workers{first};
        for (int offset = 1; offset < kWorkers - 1; ++offset) {
            if (random.below(2) == 0) {
                workers.push_back((first + offset) % kWorkers);
            }
        }
        return workers;
    };
    std::vector<Intervention> faults;
    for (const int worker : someWorkers()) {
        faults.push_back(crash({worker}, 0.5, someTime()));
    }
    if (hasServer && random.below(2) == 0) {
        faults.push_back(crash({kServerReplica}, 0.5, someTime()));
    }
    for (int i = 0; i < 2; ++i) {
        const double splitS = someTime() - 0.5;
        faults.push_back(partition(someWorkers(), splitS, splitS + 0.75));
        const double crashS = someTime() - 0.5;
        faults.push_back(crash(someWorkers(), crashS, crashS + 0.75));
    }
    std::ranges::stable_sort(faults, {}, &Intervention::atS);
    return faults;
}

}  // namespace

/// Tests that the stale model of a restarted worker never undoes the training of others.
class TestRestarts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noProtocolLosesTrainingToARestart_data();
    void noProtocolLosesTrainingToARestart();
    void lostRequestsAreRepeated();
    void aLinkInOneDirectionCarriesNoStaleWeight();
    void aWorkerThatIsCutOffTrainsOnItsOwn();
    void aCheckpointKnowsWhichWorkersAreBehind();
};

void TestRestarts::noProtocolLosesTrainingToARestart_data()
{
    QTest::addColumn<QString>("id");
    for (const ProtocolInfo& info : protocols()) {
        if (info.exchanges) {
            QTest::newRow(info.id.c_str()) << QString::fromStdString(info.id);
        }
    }
}

void TestRestarts::noProtocolLosesTrainingToARestart()
{
    QFETCH(QString, id);
    constexpr std::array kTopologies = {"complete", "ring", "star", "exponential"};
    const ProtocolInfo& info = *findProtocol(id.toStdString());
    for (std::uint64_t seed = 1; seed <= 4 * std::uint64_t(seeds(12)); ++seed) {
        Scenario scenario = trainingOf(id, seed);
        if (info.followsTopology) {
            scenario.topology.id = kTopologies[seed % kTopologies.size()];
        }
        RandomStream random(seed, RandomPurpose::link, 1000);
        scenario.interventions = randomOutages(random, info.hasServer);
        Cluster cluster(scenario);
        cluster.runTo(kLearningEndsS + 6.0);
        const double lowest = cluster.lowestLevel();
        QVERIFY2(lowest > kTrained, qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(lowest)));
    }
}

void TestRestarts::lostRequestsAreRepeated()
{
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        Scenario scenario = trainingOf("gosgd", seed);
        scenario.topology.id = "ring";
        scenario.network.loss = 0.7;
        scenario.interventions = {crash({0}, 0.5, 22.0)};
        Cluster cluster(scenario);
        cluster.runTo(30.0);
        QVERIFY(cluster.lowestLevel() > kTrained);
    }
}

void TestRestarts::aLinkInOneDirectionCarriesNoStaleWeight()
{
    Scenario scenario = trainingOf("gosgd");
    scenario.interventions = {crash({0}, 0.5, 22.0)};
    for (int peer = 1; peer < kWorkers; ++peer) {
        Intervention deaf = timed(faultOf(InterventionKind::link), 21.5, 26.0);
        deaf.from = peer;
        deaf.to = 0;
        deaf.loss = 1.0;
        scenario.interventions.push_back(deaf);
    }
    Cluster cluster(scenario);
    cluster.runTo(27.0);
    QVERIFY(cluster.lowestLevel() > kTrained);
}

void TestRestarts::aWorkerThatIsCutOffTrainsOnItsOwn()
{
    Scenario scenario = trainingOf("gosgd");
    scenario.interventions = {partition({0}, 0.25, 50.0), crash({0}, 0.5, 10.0)};
    Cluster cluster(scenario);
    cluster.runTo(20.0);
    QVERIFY(cluster.levelOf(0) > kTrained);
}

void TestRestarts::aCheckpointKnowsWhichWorkersAreBehind()
{
    Scenario scenario = trainingOf("gosgd");
    scenario.interventions = {crash({0}, 0.5, 22.0), partition({0}, 21.5, 22.5)};
    Cluster whole(scenario);
    whole.runTo(22.25);
    const std::string bytes = toBytes(whole.simulated);
    Archive saved = Archive::forLoading(bytes);
    Cluster resumed(scenario, &saved);
    QVERIFY(saved.end());
    whole.runTo(25.0);
    resumed.runTo(25.0);
    QVERIFY(resumed.lowestLevel() > kTrained);
    QVERIFY(toBytes(resumed.simulated) == toBytes(whole.simulated));
}

QTEST_GUILESS_MAIN(TestRestarts)

}  // namespace test_restarts

#include "test_restarts.moc"
