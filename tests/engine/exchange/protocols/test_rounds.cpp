// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/run/clocks/simulated_scheduler.h"
#include "tests/engine/exchange/protocols/matrix_forms.h"
#include "tests/support/group_rig.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>

namespace test_rounds {

using namespace gossip;
using namespace gossip::test;

namespace {

/// The values at the start of every step, indexed by [worker][step][element].
using Trajectories = std::vector<std::vector<std::vector<float>>>;

/// Wraps a workload and records the points at which gradients are computed.
class Recorded : public WorkFactory {
public:
    Recorded(const Scenario& scenario, Trajectories& trajectories)
        : m_inner(makeWorkFactory(scenario, nullptr, nullptr)),
          m_trajectories(trajectories)
    {
        m_trajectories.resize(std::size_t(scenario.workers.count));
    }
    [[nodiscard]] std::size_t parameterCount() const override { return m_inner->parameterCount(); }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int worker, std::span<float> x) const override { m_inner->initialize(worker, x); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<Local>(m_inner->makeLocal(worker), m_trajectories[std::size_t(worker)]);
    }

private:
    class Local : public LocalWork {
    public:
        Local(std::unique_ptr<LocalWork> inner, Trajectories::value_type& trajectory)
            : m_inner(std::move(inner)),
              m_trajectory(trajectory)
        {}
        void prepareStep(const StepInput& input) override { m_inner->prepareStep(input); }
        float compute(std::span<const float> x, nn::ExecutionSlot* slot) override
        {
            m_trajectory.emplace_back(x.begin(), x.end());
            return m_inner->compute(x, slot);
        }
        void apply(std::span<float> x) override { m_inner->apply(x); }

    private:
        std::unique_ptr<LocalWork> m_inner;
        Trajectories::value_type& m_trajectory;
    };

    std::shared_ptr<const WorkFactory> m_inner;
    Trajectories& m_trajectories;
};

struct Outcome {
    Trajectories trajectories;
    Rows last;                        ///< the parameters at the end
    std::optional<double> meanMoved;  ///< As reported by the engine.
    double timeS = 0.0;               ///< Simulated duration of the run.
};

/// Runs a vector workload on the simulated clock until every worker has made \p steps steps or the time is up.
Outcome run(const Scenario& scenario, std::size_t steps, double longestS)
{
    Outcome outcome;
    Listener listener;
    const auto work = std::make_shared<Recorded>(scenario, outcome.trajectories);
    FullLedger ledger(work->parameterCount());
    SimulatedScheduler simulated({scenario, work, listener, ledger}, nullptr, {.threads = 1});
    const WorkerGroup& group = simulated.group();
    simulated.start();
    const auto areDone = [&] {
        return std::all_of(outcome.trajectories.begin(), outcome.trajectories.end(),
                           [steps](const auto& trajectory) { return trajectory.size() > steps; });
    };
    for (double untilS = 0.1; untilS < longestS && !areDone(); untilS += 0.1) {
        while (toTicks(simulated.now()) < toTicks(untilS) && !simulated.ended()) {
            simulated.advance(untilS);
        }
    }
    outcome.timeS = simulated.now();
    outcome.meanMoved = group.meanDrift();
    FlatArray x;
    for (int worker = 0; worker < group.workers(); ++worker) {
        group.copyParameters(worker, x);
        outcome.last.emplace_back(x.begin(), x.end());
    }
    return outcome;
}

Scenario lockstep(const std::string& protocol, const std::string& topology, std::uint64_t seed, int workers)
{
    Scenario scenario =
        scenarioOf(protocol, often(QString::fromStdString(protocol)), Workload::randomWalk, seed, workers, 5);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    scenario.protocol.timeoutS = 0.0;
    scenario.topology.id = topology;
    for (const ParameterInfo& parameter : findTopology(topology)->parameters) {
        scenario.topology.parameters[parameter.key] = parameter.defaultValue;
    }
    return scenario;
}

/// Adds every fault that workers without a timeout can survive: late, lost and reordered messages, uneven step times,
/// and temporary link failures. It adds no crashes.
void disturb(Scenario& scenario, RandomStream& random)
{
    scenario.network.latencyMs = 30.0 * random.uniform();
    scenario.network.jitterMs = 60.0 * random.uniform();
    scenario.network.loss = 0.4 * random.uniform();
    scenario.network.bandwidthMbps = random.below(2) == 0 ? 0.0 : 0.2 * random.uniform() + 0.05;
    scenario.workers.stepJitter = random.uniform();
    for (int i = 0; i < 6; ++i) {
        Intervention fault;
        fault.atS = random.uniform();
        fault.forS = 0.5 * random.uniform();
        fault.kind = random.below(4) == 0 ? InterventionKind::partition : InterventionKind::link;
        if (fault.kind == InterventionKind::partition) {
            fault.groups = {{0, 1}};
        } else {
            fault.workers = {int(random.below(std::uint32_t(scenario.workers.count)))};
            fault.loss = 1.0;
        }
        scenario.interventions.push_back(fault);
    }
}

Rows meanOf(const Rows& rows)
{
    return product({std::vector<double>(rows.size(), 1.0 / double(rows.size()))}, rows);
}

double distance(const std::vector<double>& a, const std::vector<double>& b)
{
    double sum = 0.0;
    for (std::size_t i = 0; i < a.size(); ++i) {
        sum += (a[i] - b[i]) * (a[i] - b[i]);
    }
    return std::sqrt(sum);
}

Rows firstOf(const Trajectories& trajectories)
{
    Rows rows;
    for (const auto& trajectory : trajectories) {
        rows.emplace_back(trajectory.front().begin(), trajectory.front().end());
    }
    return rows;
}

/// x ← W x, written down from the definition of Metropolis weights on a ring: a third of each.
Rows ringMixed(const Rows& x)
{
    Rows mixed = x;
    const std::size_t n = x.size();
    for (std::size_t i = 0; i < n; ++i) {
        for (std::size_t c = 0; c < x[i].size(); ++c) {
            mixed[i][c] = (x[(i + n - 1) % n][c] + x[i][c] + x[(i + 1) % n][c]) / 3.0;
        }
    }
    return mixed;
}

}  // namespace

/// Tests that synchronous protocols compute the same values on any network, which can only delay them.
class TestRounds : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void delaysAndRetransmissionsChangeNoStep_data();
    void delaysAndRetransmissionsChangeNoStep();
    void lateMessagesLeaveTheMeanAlone_data();
    void lateMessagesLeaveTheMeanAlone();
    void skippedNeighborsMoveTheMeanAsReported_data();
    void skippedNeighborsMoveTheMeanAsReported();
    void allWorkersResumeAfterCrashesWithoutATimeout_data();
    void allWorkersResumeAfterCrashesWithoutATimeout();
};

void TestRounds::delaysAndRetransmissionsChangeNoStep_data()
{
    QTest::addColumn<QString>("protocol");
    QTest::addColumn<QString>("topology");
    for (const char* protocol : {"d-psgd", "gossip-pga", "choco", "push-sum"}) {
        for (const char* topology :
             {"complete", "ring", "star", "torus", "small-world", "exponential", "one-peer-exponential"}) {
            QTest::addRow("%s, %s", protocol, topology) << protocol << topology;
        }
    }
    QTest::newRow("allreduce") << "allreduce"
                               << "complete";
    QTest::newRow("local-sgd") << "local-sgd"
                               << "complete";
}

void TestRounds::delaysAndRetransmissionsChangeNoStep()
{
    QFETCH(QString, protocol);
    QFETCH(QString, topology);
    constexpr std::size_t kSteps = 40;
    for (std::uint64_t seed = 1; seed <= std::uint64_t(seeds(20)); ++seed) {
        RandomStream random(seed, RandomPurpose::noise, 77);
        const int workers = topology == "torus" ? 9 : 5 + int(random.below(5));
        Scenario scenario = lockstep(protocol.toStdString(), topology.toStdString(), seed, workers);
        const Outcome calm = run(scenario, kSteps, 10.0);
        disturb(scenario, random);
        const Outcome rough = run(scenario, kSteps, 1000.0);
        QVERIFY(rough.timeS > calm.timeS);
        for (std::size_t worker = 0; worker < calm.trajectories.size(); ++worker) {
            QVERIFY(calm.trajectories[worker].size() > kSteps);
            QVERIFY2(rough.trajectories[worker].size() > kSteps,
                     qPrintable(QStringLiteral("seed %1: worker %2 stands still").arg(seed).arg(worker)));
            for (std::size_t step = 0; step <= kSteps; ++step) {
                QVERIFY2(rough.trajectories[worker][step] == calm.trajectories[worker][step],
                         qPrintable(
                             QStringLiteral("seed %1: step %2 of worker %3 differs").arg(seed).arg(step).arg(worker)));
            }
        }
    }
}

void TestRounds::lateMessagesLeaveTheMeanAlone_data()
{
    QTest::addColumn<QString>("file");
    QTest::newRow("one message lost") << "late-message-d-psgd";
    QTest::newRow("jitter alone") << "jitter-d-psgd";
}

/// Compares with a naive loop that uses no engine code.
void TestRounds::lateMessagesLeaveTheMeanAlone()
{
    QFETCH(QString, file);
    const QByteArray json = contentOf(std::string(GOSSIP_TEST_DATA) + "/cases/" + file.toStdString() + ".json");
    const Scenario scenario = scenarioFrom(json.toStdString());
    const Outcome outcome = run(scenario, 1000, scenario.stop.seconds);
    Rows x = firstOf(outcome.trajectories);
    const std::vector<double> mean = meanOf(x).front();
    double spread = 0.0;
    for (const std::vector<double>& row : x) {
        spread = std::max(spread, distance(row, mean));
    }
    QVERIFY(distance(meanOf(outcome.last).front(), mean) < 1e-6 * spread);
    for (std::size_t step = 1; step < 30; ++step) {
        x = ringMixed(x);
        for (std::size_t worker = 0; worker < x.size(); ++worker) {
            const std::vector<float>& found = outcome.trajectories[worker].at(step);
            QVERIFY2(distance(x[worker], {found.begin(), found.end()}) < 1e-5 * spread,
                     qPrintable(QStringLiteral("step %1 of worker %2").arg(step).arg(worker)));
        }
    }
}

void TestRounds::skippedNeighborsMoveTheMeanAsReported_data()
{
    QTest::addColumn<QString>("protocol");
    for (const char* protocol : {"d-psgd", "gossip-pga", "choco"}) {
        QTest::newRow(protocol) << protocol;
    }
}

void TestRounds::skippedNeighborsMoveTheMeanAsReported()
{
    QFETCH(QString, protocol);
    Scenario scenario = lockstep(protocol.toStdString(), "ring", 1, 8);
    scenario.workload = Workload::averaging;
    if (protocol == "choco") {
        scenario.protocol.parameters["compressor"] = 0.0;
    }
    scenario.protocol.timeoutS = 0.03;
    QVERIFY(!run(scenario, 50, 10.0).meanMoved);
    scenario.network.latencyMs = 5.0;
    scenario.network.jitterMs = 20.0;
    const Outcome outcome = run(scenario, 300, 100.0);
    const double moved = distance(meanOf(firstOf(outcome.trajectories)).front(), meanOf(outcome.last).front());
    qInfo("moved by %.5f, told %.5f", moved, outcome.meanMoved.value_or(0.0));
    QVERIFY(moved > 1e-3);
    QVERIFY(outcome.meanMoved);
    QVERIFY(std::abs(*outcome.meanMoved - moved) < 1e-3 * moved);
}

void TestRounds::allWorkersResumeAfterCrashesWithoutATimeout_data()
{
    QTest::addColumn<QString>("protocol");
    for (const char* protocol : {"d-psgd", "gossip-pga", "choco", "push-sum"}) {
        QTest::newRow(protocol) << protocol;
    }
}

void TestRounds::allWorkersResumeAfterCrashesWithoutATimeout()
{
    QFETCH(QString, protocol);
    // With these two seeds, a message from around a crash is overtaken in CHOCO-SGD and in push-sum.
    std::set<std::uint64_t> chosen{42, 79};
    for (int seed = 1; seed <= seeds(60); ++seed) {
        chosen.insert(std::uint64_t(seed));
    }
    for (const std::uint64_t seed : chosen) {
        Scenario scenario = scenarioOf(protocol.toStdString(), often(protocol), Workload::averaging, seed);
        scenario.protocol.timeoutS = 0.0;
        scenario.topology.id = std::array{"complete", "ring", "exponential", "one-peer-exponential"}[seed % 4];
        const QString trouble = surviveRandomFaults(scenario, 200);
        QVERIFY2(trouble.isEmpty(), qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(trouble)));
    }
}

QTEST_GUILESS_MAIN(TestRounds)

}  // namespace test_rounds

#include "test_rounds.moc"
